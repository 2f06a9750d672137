/* A command creates a row, and another program inserts the same key before the flush. A reload then merges
 * that program's columns into the copy. If the program deletes its row again, the flush must insert only what
 * commands have written. So from level 8 on, the row keeps its *own copy*, which is the copy from before the
 * first such merge. An insert takes the unchanged columns from there, and those of `once`.
 *
 * The own copy ends with the flush of the insert, with a delete, or with a rewind. */
#ifndef WB_NODE_STATE_OWN_COPY_H
#define WB_NODE_STATE_OWN_COPY_H

#include "node/state/state.h"
#include "proto/maps/maps.h"

/* An earlier copy of a row. */
struct row_copy {
    uint64_t expires_at_ms;
    struct value *value;
};

/* The memory of @copy, which may be NULL. */
uint64_t row_copy_bytes(const struct row_copy *copy);
/* Free @copy, which may be NULL, and release its value. */
void row_copy_destroy(struct row_copy *copy);

/* Call this before a reload replaces the value of the dirty @key. */
void state_apply_own_copy(struct state *s, struct bytes key);
/* Replace the own copy of @row. The reference to the value of @copy passes to the row. */
void state_own_copy_keep(struct state *s, struct state_row *row, struct row_copy copy);
/* End the own copy of @row, if there is one. */
void state_own_copy_end(struct state *s, struct state_row *row);

/* Would an insert with the @changed_columns take a column from the copy that a reload can replace? */
bool own_copy_is_needed(const struct map *map, uint64_t changed_columns);
/* The own copy for the @copy of @key, whose unflushed writes have the @changed_columns. It lacks the `once`
 * columns that they do not name: those may be of a row that SQL has deleted. The caller owns its value. */
struct row_copy own_copy_make(
    const struct map *map, struct bytes key, struct row_copy copy, uint64_t changed_columns);
/* The copy @now of @key, with the columns that an insert with the @changed_columns takes from @own. The
 * caller owns the value of the result. */
struct row_copy own_copy_restore(const struct map *map, struct bytes key, struct row_copy own,
    struct row_copy now, uint64_t changed_columns);
/* The copy that the flush of @row, whose key has a value, is to send. The caller owns its value. */
struct row_copy state_row_copy_to_send(const struct state_row *row);

#endif
