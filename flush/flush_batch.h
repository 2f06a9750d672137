/* Build the binary arrays (flush/pg/pg_array.h) of one batch. Pure. */
#ifndef WB_FLUSH_FLUSH_BATCH_H
#define WB_FLUSH_FLUSH_BATCH_H

#include "flush/flush.h"

void flush_batch_init(struct flush_batch *b);
void flush_batch_deinit(struct flush_batch *b);
/* Write @rows, whose keys are distinct, into the empty @b, sorted by key. The flags and the heartbeat of @b
 * are left unchanged. */
void flush_batch_build(
    struct flush_batch *b, uint64_t id, uint64_t predecessor, const struct flush_row *rows, uint32_t n);
/* The same in steps of about @bytes, without the ids. @rows are borrowed until a step returns true. */
void flush_batch_begin(struct flush_batch *b, const struct flush_row *rows, uint32_t n);
bool flush_batch_step(struct flush_batch *b, size_t bytes);
/* Add the @record of a write that was given up, unless it was taken back, and so is a delete. */
void flush_batch_add_dropped(struct flush_batch *b, const struct flush_row *record);

#endif
