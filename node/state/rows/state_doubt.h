/* After a failover, a write to an id that its sequence may give out again (proto/id_marks.h) must not reach
 * the next row with that id. Nor may the write stay under its key, where that row's clients would read it and
 * build on it. So it is given up into wb.dropped, where it waits for an operator. Pure. */
#ifndef WB_NODE_STATE_DOUBT_H
#define WB_NODE_STATE_DOUBT_H

#include "node/state/state.h"

/* Must state.id_marks follow the database? @next (may be NULL) are the mappings that will be logged next. The
 * marks are logged first, so that no row is written without marks. */
bool state_guards_ids(const struct state *s, const struct maps *next);

/* Give up the dirty rows whose key, or a reference that they write, is in a range of state.id_marks. No batch
 * may be in flight. @given_up is called with the key of each.
 *
 * The application may reach a new primary a moment before the leader does, and write to its new rows. So if
 * all such rows were first written after the index @fresh_after (0: none), nothing shows that an id was lost.
 * They then count as written after the reconnection, and stay. */
void state_apply_doubt(struct state *s, enum id_doubt doubt, uint64_t fresh_after,
    void (*given_up)(void *data, struct bytes key), void *data);

#endif
