/* A remake is a mapped key that was deleted, or has expired, and was then written again, while the database
 * still has its old row. The batch deletes that row and inserts a new one, so the result does not depend on
 * when the flush comes. A transaction that deletes a key and writes it again logs one write with a value;
 * that is no remake, but an update of all columns.
 *
 * If the delete can cascade, there is no remake: the second write waits until the delete is flushed
 * (requests/rounds/row_order.h). Other foreign keys would refuse the delete, so a child that is written after
 * the delete should reach the database after the remake:
 *
 *   - In one batch, the rows get rounds. Each round writes, parents first, and then deletes, children first.
 *     A child is in the round of its parent's insert. A delete is in no round before that of an older child,
 *     which may have been moved away from the deleted row. Without remakes, all rows are in round 0.
 *   - A child whose parent is remade by a later batch, or by another group, is refused as if the parent were
 *     missing. The child then waits for its parent in the quarantine.
 *
 * While the database is away, a SET cannot load its row to see whether it has expired. The SET then has
 * CHANGED_EXPIRED, and is a remake whose delete applies only if the row had expired at the time of the SET.
 * Whether it applied is not known, so a rewind does not repeat that delete, but counts the row as lost.
 *
 * A key whose flushed delete a rewind has undone is no remake, but a redelete: see state_order.h. */
#ifndef WB_NODE_STATE_REMAKE_H
#define WB_NODE_STATE_REMAKE_H

#include "node/state/rows/state_rows.h"

/* Has the key of @row a value, and an earlier delete that no batch has stored yet? */
static inline bool state_row_follows_delete(const struct state_row *row)
{
    return row->entry->has_value &&
           (state_row_past(row)->remake.deleted | state_row_past(row)->remake.batched) != 0;
}

/* Does the batch that @row has just entered delete the row, and then insert it? */
bool state_row_is_remake(const struct state_row *row);

/* Is @e (may be NULL) a delete that can cascade, and that the database has not seen yet? */
bool state_entry_awaits_cascade(const struct state_entry *e);

/* Must a child that was written with @version wait, because its parent @e (may be NULL) is yet to be remade,
 * or because the parent's earlier delete would cascade to the child? @inserts: the write may insert the
 * child, and does not only repeat an undone flush. @same_group: the child is in a batch of the parent's
 * group. Versions of two groups cannot be compared. */
bool state_remake_holds_child(const struct state_entry *e, uint64_t version, bool inserts, bool same_group);

#endif
