/* SCAN and KEYS: walks that list all keys, including the keys that are only in the database. */
#ifndef WB_NODE_REDIS_PORT_SCAN_H
#define WB_NODE_REDIS_PORT_SCAN_H

#include "node/redis_port/walk.h"

void redis_dispatch_scan(struct redis_walks *walks, struct redis_dispatch *d);
void redis_dispatch_keys(struct redis_walks *walks, struct redis_dispatch *d);
/* Return the group whose leader must run a plain client's SCAN with this cursor; 0 for an invalid cursor. Any
 * node can tell. When a group is done, its leader returns a cursor for the beginning of the next group. */
uint32_t redis_scan_group(struct bytes cursor_argument, uint32_t group_count);

#endif
