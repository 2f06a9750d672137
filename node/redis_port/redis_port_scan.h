/* SCAN and KEYS: walks that list all keys, including the keys that are only in the database. */
#ifndef WB_NODE_REDIS_PORT_SCAN_H
#define WB_NODE_REDIS_PORT_SCAN_H

#include "node/redis_port/redis_port_walk.h"

void redis_dispatch_scan(struct redis_walks *walks, struct redis_dispatch *d);
void redis_dispatch_keys(struct redis_walks *walks, struct redis_dispatch *d);

#endif
