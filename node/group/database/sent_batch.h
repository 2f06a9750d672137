/* Turns a batch of the state into rows, and gives them to the flush session. Pure. */
#ifndef WB_NODE_SENT_BATCH_H
#define WB_NODE_SENT_BATCH_H

#include "node/group/group_context.h"

/* The rows of the newest batch, kept if they may have to be sent again without their locked rows. They are
 * copies, because clients can write the keys meanwhile. All zero: there are none. */
struct sent_batch {
    struct flush_table_row *rows; /* one for each key of the batch; `map` is NULL for a row of wb.entry */
    uint32_t n;
    struct arena arena; /* the keys and values of `rows` */
    uint64_t predecessor;
    uint64_t sent_ms;
};

void sent_batch_deinit(struct sent_batch *b);
/* Send @batch, whose FlushBegin has applied; NULL: there was nothing to flush. Returns the number of rows
 * sent. */
uint32_t sent_batch_begin(struct sent_batch *b, struct group_context *g, struct state_batch *batch);
/* Send those rows again that are still in @batch. */
void sent_batch_repeat(struct sent_batch *b, struct group_context *g, const struct state_batch *batch);

#endif
