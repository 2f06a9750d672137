/* Assembles the trees of large values (node/state/values/large_value.h) from their buckets, and writes the
 * buckets of staged values (requests/large_write.c). A tree is a collection (collections.h), for which
 * requests wait as for a key. The work goes in steps. Each step is a transaction of the leader's own, so it
 * sees the newest buckets, and loads those that are not in memory. Pure. */
#ifndef WB_NODE_LARGE_TREES_H
#define WB_NODE_LARGE_TREES_H

#include "node/group/requests/queue/request_queue.h"

struct large_trees {
    struct group_context *context;
    struct request_queue *queue;
    struct list steps; /* one for each collection that is being worked on */
    uint32_t n_steps;
    uint64_t last_conn_id;
};

void large_trees_init(struct large_trees *l, struct request_queue *queue);
/* Call this after request_queue_deinit. */
void large_trees_deinit(struct large_trees *l);
/* Like state_large_owner, but the trees help, and a missing anchor is loaded for the next time. */
struct bytes large_trees_owner(struct group_context *g, struct bytes key);
/* Call this before loads are sent to the database. */
void large_trees_turn(struct large_trees *l);

#endif
