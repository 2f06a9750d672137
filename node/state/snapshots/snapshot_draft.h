/* Encoded parts of a snapshot that lack their larger values. Values are immutable, so the draft only holds
 * references to them, and another thread can copy them while the state goes on changing. */
#ifndef WB_NODE_SNAPSHOT_DRAFT_H
#define WB_NODE_SNAPSHOT_DRAFT_H

#include "node/state/state.h"

struct snapshot_draft {
    struct buf *out;
    bool has_values;    /* the encoder copies all values into `out`, and takes no references */
    struct buf values;  /* references to the values, each with its offset in `out` */
    size_t value_bytes; /* the sum of the values' lengths */
    /* NULL, or a seed (of an offshoot, or of a recovery) is encoded: it has the fields of `offshoot` that are
     * not lists, and only the keys in its slots. */
    const struct state *offshoot;
};

/* Note that the bytes of @value are to be inserted at @at. @at points into the output, behind the positions
 * of earlier values. */
void snapshot_draft_add_value(struct snapshot_draft *draft, const uint8_t *at, struct value *value);
/* The hash that the output would have with its values. */
uint64_t snapshot_draft_hash(const struct snapshot_draft *draft);
/* Write the output with its values to @to. Any thread may call this. */
void snapshot_draft_copy(const struct snapshot_draft *draft, uint8_t *to);
/* Drop the references, on the state's thread. */
void snapshot_draft_deinit(struct snapshot_draft *draft);

#endif
