/* The commands that Redis does not have. WB.FLUSHED tells whether PostgreSQL has the newest value of a key,
 * and WB.WAITFLUSH waits until it has. WB.LAG tells how far the flush of the key's group is behind. WB.FORGET
 * drops the cached copy of a key. */
#ifndef WB_NODE_REDIS_PORT_OWN_H
#define WB_NODE_REDIS_PORT_OWN_H

#include "node/redis_port/pending.h"

void redis_dispatch_flushed(struct redis_pendings *pendings, struct redis_dispatch *d);
void redis_dispatch_waitflush(struct redis_pendings *pendings, struct redis_dispatch *d);
void redis_dispatch_lag(struct redis_pendings *pendings, struct redis_dispatch *d);
void redis_dispatch_forget(struct redis_pendings *pendings, struct redis_dispatch *d);

#endif
