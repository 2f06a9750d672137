/* What each table has not got yet, for the status. Takes a bounded time, however long the queue is. Pure. */
#ifndef WB_NODE_STATE_BACKLOG_H
#define WB_NODE_STATE_BACKLOG_H

#include "node/state/state.h"

struct table_backlog {
    uint64_t dirty_keys, quarantined;
    uint64_t oldest_dirty_ms; /* an upper bound */
    bool has_aside;
};

/* Add the backlogs of @s to @sums, whose indexes are those of @maps. @oldest_dirty_ms is the age of
 * state_oldest_dirty_stamp_ms. */
void state_add_backlogs(const struct state *s, uint64_t oldest_dirty_ms, const struct maps *maps,
    struct table_backlog sums[STATE_TABLES]);

#endif
