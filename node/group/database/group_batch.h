/* Turns a batch of the state into the rows that the flush session sends. Pure. */
#ifndef WB_NODE_GROUP_BATCH_H
#define WB_NODE_GROUP_BATCH_H

#include "node/group/group.h"

/* A copy of the batch that may have to be sent again: its keys can be written meanwhile. */
struct group_batch {
    struct flush_table_row *rows; /* one for each place; `map` is NULL for table entry */
    uint32_t n;
    struct arena arena; /* their keys and values */
    uint64_t predecessor;
    uint64_t sent_ms;
};

void group_batch_deinit(struct group_batch *b);
/* Handle a FlushBegin of ours that has applied; @batch is NULL if there was nothing to flush. */
void group_flush_begun(struct group *g, struct state_batch *batch);
/* Send the rows that @batch still has again. */
void group_send_again(struct group *g, const struct state_batch *batch);

#endif
