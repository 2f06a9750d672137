/* The order in which mapped rows are written again after the database went back in time. Each group writes
 * its rows by itself, with their newest values. The order matters only for deletes that cascade:
 *
 *   - A delete waits until all groups have written their rewrites: the undone rows to which a delete could
 *     cascade. For example, an order may since have been moved away from the customer who is deleted.
 *   - A redelete is a key whose flushed delete was undone, and which has a value. The delete is repeated
 *     before the row is written. A redelete waits only for the rewrites and redeletes that are older than its
 *     delete. Later writes to which a delete could cascade wait for the redelete.
 *
 * Times are those of the database's clock, which all groups share. A row that was flushed both before and
 * after the delete of a redelete has no right place in this order: it is written after the redelete, and is
 * counted in `lost`. Deletes stop waiting for a rewrite that the database keeps refusing, and that rewrite is
 * counted in `lost`, too. */
#ifndef WB_NODE_STATE_ORDER_H
#define WB_NODE_STATE_ORDER_H

#include "node/state/state.h"

/* The times of the earliest rewrite and the earliest redelete that are still to be written. UINT64_MAX: there
 * is none; 0: the time is not known. */
struct state_order {
    uint64_t rewrites_us;
    uint64_t redeletes_us;
};

/* Values of rewrites_us that are later than any redelete, so that only deletes wait: with their transactions,
 * or without them. */
#define ORDER_DELETES_WAIT       (UINT64_MAX - 1)
#define ORDER_DELETES_WAIT_ALONE (UINT64_MAX - 2)

/* Can a delete of one mapped row change another? If not, the order does not matter. */
bool state_order_matters(const struct state *s);
/* Lower the times in *@order to those of the earliest rewrite and redelete in @s. Unless @exact, the search
 * stops at the first rewrite, so rewrites_us only tells whether there is any. */
void state_order_add(const struct state *s, bool exact, struct state_order *order);
/* Set aside those rows of @b, which has just begun, that must wait for the rewrites and redeletes in @order,
 * or for earlier events (state_aside.h). */
void state_apply_order(struct state *s, struct state_batch *b, const struct state_order *order);

/* Is the dirty entry @e a write to a row that a cascading delete could change? So is a soft delete that
 * carries writes (state_last_copy.h). */
bool state_entry_fears_cascade(const struct state_entry *e);
/* May the unflushed writes of @e move its row to another parent, away from such a delete? */
bool state_entry_may_move(const struct state_entry *e);
/* Is @e, which is in a batch, a delete that can cascade? A delete that a redelete only repeats does not
 * count. */
bool state_entry_starts_cascade(const struct state_entry *e);

/* Is @e in its batch without anything to send (see state_row_to_send)? Always false below level 5, where that
 * is not recorded. */
bool state_entry_sends_nothing(const struct state *s, const struct state_entry *e);
/* Has the batch of @e only a reload of its retained row? Then the row stays with the record of its last real
 * flush. Else the loss of this batch would repeat writes that the database has, over those of SQL. */
bool state_entry_keeps_its_record(const struct state *s, const struct state_entry *e);
/* Has a rewind undone a delete of @row, which has been written again since that delete? */
bool state_row_deletes_again(const struct state_row *row);

#endif
