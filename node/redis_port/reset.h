/* WB.RESET, which ends a test of an application: a walk that does what an operator would, until the group has
 * no unflushed write and no copy. It waits for the flush, retries the quarantine, drops what stays there, and
 * forgets all keys. */
#ifndef WB_NODE_REDIS_PORT_RESET_H
#define WB_NODE_REDIS_PORT_RESET_H

#include "node/redis_port/walk.h"

void redis_dispatch_wb_reset(struct redis_walks *walks, struct redis_dispatch *d);

#endif
