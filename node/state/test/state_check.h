/* Checks the invariants of a cache state, for tests and for the simulator. */
#ifndef WB_NODE_STATE_CHECK_H
#define WB_NODE_STATE_CHECK_H

#include "node/state/state.h"

/* Abort, naming the broken rule, unless all invariants hold: consistent links in all lists, the order of
 * first_dirty over batches and queue, all counts and byte sums, each dirty entry in the table, the heap of
 * expiries, exactly the clean entries known to the eviction policy, and the flushed index recomputed from all
 * entries. Costs a pass over the whole table. Pure; changes nothing. */
void state_check_invariants(const struct state *s);

static inline bool sessions_known(const struct sessions *s, uint64_t id)
{
    list_for_each (link, next, &s->by_use) {
        if (list_entry(link, struct session, by_use)->id == id) {
            return true;
        }
    }
    return false;
}

#endif
