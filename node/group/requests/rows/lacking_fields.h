/* The fields that the copy of a mapped row lacks, although the table's row may have them. Pure. */
#ifndef WB_NODE_LACKING_FIELDS_H
#define WB_NODE_LACKING_FIELDS_H

#include "node/group/requests/transaction_internal.h"

/* Masks of columns, by what the row may have in them. */
struct lacking_fields {
    uint64_t not_null;
    uint64_t nullable; /* also the expiry */
    uint64_t counted;  /* the copy has only the increments of a counter */
};

/* Those of the @columns that @copy lacks. */
struct lacking_fields find_lacking_fields(
    const struct map *map, struct bytes key, const struct transaction_value *copy, uint64_t columns);
/* May an earlier flush have given the row of @key values that its copy has not loaded yet? */
bool row_awaits_reload(struct transaction *t, struct bytes key);

#endif
