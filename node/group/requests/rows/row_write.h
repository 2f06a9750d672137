/* Checks a write to a mapped key, and turns it into a row. It refuses only what no row could hold:
 * constraints, and texts that column_text.h cannot judge, are left to PostgreSQL. Pure. */
#ifndef WB_NODE_ROW_WRITE_H
#define WB_NODE_ROW_WRITE_H

#include "node/group/requests/native/operation.h"
#include "node/group/requests/rows/known_row.h"
#include "proto/limits.h"
#include "proto/maps/sums.h"

struct row_write {
    const struct map *map;
    struct bytes key;
    struct known_row old;
    const struct transaction_change *change; /* NULL: value and expiry are replaced or deleted */
    bool wide_sums;                          /* see sum_parse */
    bool bare_may_be_new;                    /* LEVEL_NEW_BARE_ROWS is in force */
    uint8_t type;
    bool sets_expiry;         /* the write gives the key an expiry, instead of keeping one */
    struct value *value;      /* in and out: a reference, or NULL for a delete */
    uint64_t changed_columns; /* out: CHANGED_* and field bits (proto/maps/maps.h) */
    bool clears;              /* out: the write removes the field of a nullable column from a row */
    uint64_t omitted;         /* out: the fields that a whole value leaves in doubt: see omitted_fields.h */
    struct arena *arena;      /* for the texts in `sums` */
    struct sums *sums;        /* out: gets what the write does to merged columns */
    bool *relies_on_type;     /* out: set if a column's type rounds or refuses a value */
    char refusal[LIMIT_REFUSAL_BYTES + 1];
};

static inline bool row_write_is_partial(const struct row_write *w)
{
    return transaction_change_is_partial(w->change);
}

/* False: the write is refused; `value` is released, and `refusal` says why. */
bool row_write_check(struct row_write *w);
/* These two make `value` from @n names in @pairs, each followed by its text, and return like row_write_check.
 * The first adds to the counters of old.value, and writes its other fields. The second makes an event. */
bool row_write_add(struct row_write *w, const struct bytes *pairs, size_t n);
bool row_write_event(struct row_write *w, const struct bytes *pairs, size_t n);

#endif
