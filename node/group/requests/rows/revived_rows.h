/* A soft-deleted row that comes back keeps its columns of `once` and `reads`, but the cache has no copy of
 * such a row. So the new copy has a mark, which later writes hand on, and requests for its key wait until a
 * load is merged (row_order.h). The transaction that brings the row back, and then reads it, gets these
 * columns from a load of its own. While the table is away, a command that needs these columns is refused.
 * Pure. */
#ifndef WB_NODE_REVIVED_ROWS_H
#define WB_NODE_REVIVED_ROWS_H

#include "node/group/requests/transaction_internal.h"

/* May the key of @k be absent because its row of @map is soft-deleted, by a command or by its expiry? */
bool lookup_may_hide_row(const struct map *map, const struct key_lookup *k);
/* May the newest copy in @k lack the kept columns? See state_row.revived. */
bool lookup_shows_revived_copy(const struct key_lookup *k);
/* Is one of the fields names[0], names[step], ... a kept column? @names NULL stands for all fields. */
bool revived_names_have_kept_field(const struct map *map, const struct bytes *names, size_t n, size_t step);
/* Replace the @texts of the kept columns by those of @hidden, the value of the soft-deleted row @key. */
void revived_row_keep_texts(
    const struct map *map, struct bytes key, struct bytes hidden, struct bytes *texts);
/* The value of @copy with the kept columns of the value @from. NULL: that is @copy, or too large. */
struct value *revived_row_with_columns(
    const struct map *map, struct bytes key, const struct value *copy, struct bytes from);

/* @t reads its write @own. If that brings back the row of @k, add the kept columns. False: the row must be
 * loaded first. @was_absent: @t has found no row, even if the key was evicted since. */
bool revived_row_complete(
    struct transaction *t, struct transaction_write *own, const struct key_lookup *k, bool was_absent);
/* Remove those columns again before @t is logged. If SQL removes the soft-deleted row before the flush, the
 * insert must not have them. */
void revived_rows_finish(struct transaction *t);
/* If @load has found a row that is soft-deleted, or will be by the flush, give its value to the waiting
 * requests that have asked for one. */
void revived_rows_on_load(const struct group_context *g, const struct load *load);

#endif
