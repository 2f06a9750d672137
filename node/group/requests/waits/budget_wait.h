/* Slows clients down to the pace of the flush. A write with group_request.patience_ms that finds the dirty
 * budget full waits for the next flushed batch, and the later requests of its connection wait behind it. No
 * write waits while the flush has an error, is paused, or has not moved for that long. Pure. */
#ifndef WB_NODE_BUDGET_WAIT_H
#define WB_NODE_BUDGET_WAIT_H

#include "node/group/requests/queue/request_order.h"

struct budget_wait {
    struct request_order *order;
    /* The flush counts as moving when a batch is flushed, and when a term begins. */
    uint64_t last_batch, term, moved_ms;
    bool has_yielders; /* some requests wait only for the sake of an older one */
    /* Of the large writes since all were flushed; the proposal of the last, and an index not before it. */
    uint64_t large_bytes, large_seq, large_index;
};

/* Let @r, for which the dirty budget has no room, wait. False: @r must be refused. */
bool budget_wait_begin(struct budget_wait *w, struct group_request *r);
/* The oldest waiter, if younger writes leave the room to it; else NULL. They do so only in the first half of
 * its time, because the room may never suffice. */
const struct group_request *budget_wait_preferred(const struct budget_wait *w);
/* The dirty budget has room for @r. True: @r waits nevertheless, lest that waiter, a larger write, starve. */
bool budget_wait_yield(struct budget_wait *w, struct group_request *r);
/* Make the waiting requests ready if the flush has moved or stopped. Call this before the evaluations. */
void budget_wait_turn(struct budget_wait *w);

/* A write above LIMIT_SMALL_TRANSACTION_BYTES has several copies on its way. So while the flush works, such
 * writes get only a quarter of the budget. True: @r, which has @bytes, waits, for at most half of its
 * time. */
bool budget_wait_large(struct budget_wait *w, struct group_request *r, uint64_t bytes);
/* Such a write is in the open entry. */
void budget_wait_note_large(struct budget_wait *w, uint64_t bytes);

#endif
