/* A snapshot that lacks its larger values and its checksum. Values are immutable, so the draft only holds
 * references to them, and another thread can copy them in while the state goes on changing. */
#ifndef WB_NODE_SNAPSHOT_DRAFT_H
#define WB_NODE_SNAPSHOT_DRAFT_H

#include "node/state/state.h"

struct snapshot_draft {
    struct buf *out;
    size_t start;       /* the offset in `out` at which the message begins, behind the header */
    struct buf values;  /* references to the values, each with its offset in `out` */
    size_t value_bytes; /* the sum of the values' lengths */
};

/* Like state_snapshot, but its time depends on the number of keys, not on the size of their values. @out has
 * its final length at once, and must be left alone until the draft is completed. */
void state_snapshot_begin(const struct state *s, struct buf *out, struct snapshot_draft *draft);
/* Copy the values into the output, and fill in the header. Call this once, on any thread. */
void snapshot_draft_complete(const struct snapshot_draft *draft);
/* Drop the references, on the state's thread. */
void snapshot_draft_deinit(struct snapshot_draft *draft);

/* ---- For the encoder ---- */

/* Begin a draft whose message starts at the current end of @out. */
void snapshot_draft_init(struct snapshot_draft *draft, struct buf *out);
/* Note that the bytes of @value are to be inserted at @at. @at points into the output, behind the positions
 * of earlier values. */
void snapshot_draft_add_value(struct snapshot_draft *draft, const uint8_t *at, struct value *value);
/* The hash that the message encoded so far would have with its values. */
uint64_t snapshot_draft_hash(const struct snapshot_draft *draft);

#endif
