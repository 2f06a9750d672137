/* FLUSHDB and FLUSHALL: a walk that lists the keys of this node's groups and deletes them by ordinary writes,
 * no faster than the flush frees the dirty budget. After listing a group, the walk also scans the group's
 * memory: the listing misses cached keys whose rows another program has deleted. On the plain port, FLUSHDB
 * deletes only the keys of the client's database. */
#ifndef WB_NODE_REDIS_PORT_CLEAR_H
#define WB_NODE_REDIS_PORT_CLEAR_H

#include "node/redis_port/walk.h"

void redis_dispatch_flushdb(struct redis_walks *walks, struct redis_dispatch *d);

#endif
