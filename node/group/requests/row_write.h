/* Checks a write to a mapped key, and turns it into a row. It refuses only what no row could hold:
 * constraints, and texts that column_text.h cannot judge, are left to PostgreSQL. Pure. */
#ifndef WB_NODE_ROW_WRITE_H
#define WB_NODE_ROW_WRITE_H

#include "node/group/requests/operation.h"
#include "proto/limits.h"
#include "proto/maps.h"

struct row_write {
    const struct map *map;
    struct bytes key;
    const struct value *old;                 /* NULL: the key does not exist, or is not known */
    const struct transaction_change *change; /* NULL: the key is replaced or deleted as a whole */
    bool absent;                             /* the key is known not to exist, and the level has NAMED_NEW */
    bool null_row;                           /* the key does not exist, but its row does: see loader.h */
    uint8_t type;
    bool expires;
    struct value *value; /* in and out: a reference, or NULL for a delete */
    uint64_t named;      /* out */
    char refusal[LIMIT_REFUSAL_BYTES + 1];
};

/* False: it is refused; `value` is released, and `refusal` says why. */
bool row_write_check(struct row_write *w);

/* operation_evaluate for a key of @w->map; the rest of @w but `absent` is zero. INVALID: see @w->refusal. */
enum status row_write_operation(struct row_write *w, const struct operation *op,
    const struct transaction_value *now, uint64_t stamp_ms, struct operation_effect *effect,
    struct operation_result *result);

#endif
