/* The order in which mapped rows are written again after the database went back in time. Each group writes
 * its rows by itself, with their newest values. That is harmless but for deletes that cascade:
 *
 *   - A delete waits until all groups have written their rewrites: the undone rows to which a delete could
 *     cascade. One of them may have been moved away from the deleted row.
 *   - A remake is a key that was deleted, flushed, and made anew. Its delete is done again. It waits only for
 *     the rewrites that were flushed before that delete; all later writes of such tables wait for the remake.
 *
 * Times are those of the database's clock, which all groups share. A row that was flushed both before and
 * after the delete of a remake has no right place: it comes after, and is counted in `lost`. So is a rewrite
 * that the database keeps refusing, when deletes stop waiting for it. */
#ifndef WB_NODE_STATE_ORDER_H
#define WB_NODE_STATE_ORDER_H

#include "node/state/state.h"

/* What is still to be written again: the times of the earliest; UINT64_MAX: nothing; 0: not known. */
struct state_order {
    uint64_t rewrites_us;
    uint64_t remakes_us;
};

/* Can a delete of one mapped row change another? If not, the order does not matter. */
bool state_order_matters(const struct state *s);
/* Lower the times of *@order to those of @s. Unless @exact, rewrites_us only tells whether there is any. */
void state_order_add(const struct state *s, bool exact, struct state_order *order);
/* Set aside the rows of @b, which has just begun, that must come after @order. */
void state_apply_order(struct state *s, struct state_batch *b, const struct state_order *order);

/* Is the dirty @e a write to a row that cascades can reach? */
bool state_entry_fears_cascade(const struct state_entry *e);
/* Is @e, which is in a batch, a delete that can cascade? A remake is none. */
bool state_entry_starts_cascade(const struct state_entry *e);

/* Is @e in a batch that sends nothing for it? Below level 5 that is not known. */
bool state_entry_sends_nothing(const struct state *s, const struct state_entry *e);

#endif
