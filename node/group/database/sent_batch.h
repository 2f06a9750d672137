/* Turns a batch of the state into rows, and gives them to the flush session. Pure. */
#ifndef WB_NODE_SENT_BATCH_H
#define WB_NODE_SENT_BATCH_H

#include "node/group/group_context.h"

/* The rows of the newest batch, kept while a large one is encoded in steps, or if they may have to be sent
 * again without their locked rows. They are copies, because clients can write the keys meanwhile. All zero:
 * there are none. */
struct sent_batch {
    struct flush_table_row *rows; /* one for each key of the batch; `map` is NULL for a row of wb.entry */
    uint32_t n;
    struct arena arena;    /* the keys of `rows` */
    struct value **values; /* references to their values, in the arena */
    uint32_t n_values;
    struct flush_row *encoding; /* owned: the rows of wb.entry, until `encoded` is sent */
    struct flush_batch encoded;
    uint64_t id, predecessor;
    bool retry;
    uint64_t sent_ms;
};

void sent_batch_deinit(struct sent_batch *b);
/* Begin to encode @batch, whose FlushBegin has applied; NULL: there was nothing to flush. */
void sent_batch_begin(struct sent_batch *b, struct group_context *g, struct state_batch *batch);
/* Call this right afterwards, and in each turn: encode some rows, and send the batch when it is complete.
 * Returns the number of rows that were sent from the queue. */
uint32_t sent_batch_step(struct sent_batch *b, struct group_context *g);
/* Send those rows again that are still in @batch. */
void sent_batch_repeat(struct sent_batch *b, struct group_context *g, const struct state_batch *batch);

#endif
