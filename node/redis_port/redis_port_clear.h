/* FLUSHDB and FLUSHALL: a walk that lists the keys of this node's groups and deletes them by ordinary writes,
 * no faster than the flush frees the dirty budget. After the listing of a group comes a scan of its memory,
 * which finds cached copies of rows that another program has deleted in the database. */
#ifndef WB_NODE_REDIS_PORT_CLEAR_H
#define WB_NODE_REDIS_PORT_CLEAR_H

#include "node/redis_port/redis_port_walk.h"

void redis_dispatch_flushdb(struct redis_walks *walks, struct redis_dispatch *d);

#endif
