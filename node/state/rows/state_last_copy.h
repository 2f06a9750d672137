/* A soft delete leaves its row in the table, so the row must still get the writes before that delete. From
 * level 8 on, a key that is deleted softly while it is dirty or retained keeps its *last copy*. Its batch
 * sends the unflushed writes from that copy, and then the delete; so does the batch after a rewind. The masks
 * and additions are those of any row, except that a flushed delete is noted in state_addition.set.
 *
 * The last copy ends with the retention, or when the key is written again, which sets all columns. If
 * PostgreSQL refuses the writes, they are given up, so that the delete can pass. So are those of a key that
 * was written before its mapping: its value may not fit the table, or may be meant for another row.
 *
 * A hard delete by an expiry leaves its row, too, if SQL has just extended the expiry. So a dirty key that
 * expires also has a last copy, but only until the flush of its delete, or a rewind. */
#ifndef WB_NODE_STATE_LAST_COPY_H
#define WB_NODE_STATE_LAST_COPY_H

#include "node/state/rows/state_own_copy.h"
#include "node/state/state_dropped.h"

/* Call this before a command or an expiry deletes @key with the @delete_marks. */
void state_apply_last_copy(struct state *s, struct bytes key, uint64_t delete_marks);
/* Give @row, which has none, the last @copy. The reference to its value passes to the row. */
void state_last_copy_keep(struct state *s, struct state_row *row, struct row_copy copy);
/* End the last copy of @row, if there is one. Its writes are stored, or need not be. */
void state_last_copy_end(struct state *s, struct state_row *row);
/* The same, unless the mapping has soft deletes. */
void state_last_copy_end_if_hard(struct state *s, struct state_row *row);
/* End it, and record the writes as given up. */
void state_last_copy_give_up(
    struct state *s, struct state_row *row, enum drop_reason reason, const char *detail);
/* @e, a mapped row, has just entered the quarantine. */
void state_last_copy_refused(struct state *s, struct state_entry *e);

/* Has @row (may be NULL) retained writes before a soft delete, but has given up its last copy? */
bool state_row_lacks_last_copy(const struct state *s, const struct state_row *row);

/* What the batch of the mapped @e writes from: its value, or its last copy. NULL: it has neither. */
const struct value *state_entry_sent_value(const struct state_entry *e);

#endif
