/* Decides when the keys of the quarantine are tried again. Only the leader plans that, and only in memory.
 * Pure. */
#ifndef WB_NODE_QUARANTINE_RETRY_H
#define WB_NODE_QUARANTINE_RETRY_H

#include "node/group/database/aside.h"

struct quarantine_retries {
    struct group_context *context;
    struct retry_plan *plan; /* only on a leader with keys in quarantine; else NULL */
};

/* The time until a retry of @q is due; 0: now. */
uint64_t quarantine_retry_in_ms(struct quarantine_retries *rs, const struct state_quarantine *q);
/* Is any quarantined key due for a retry? If not, the group wakes when one is. Call this only when a batch
 * could begin. */
bool quarantine_retries_due(struct quarantine_retries *rs);
/* Propose a batch of at most @rows_max keys that are due. Any status but OK: try again later. */
enum status quarantine_retries_propose(struct quarantine_retries *rs, struct aside *aside, uint32_t rows_max);
/* Propose to discard some of the rows that were given up. */
void quarantine_retries_discard(struct quarantine_retries *rs);
/* Make all keys of the quarantine due now. */
void quarantine_retries_force(struct quarantine_retries *rs);

/* Before a group applies the Flushed entry of @batch, call this for every group of the node: their
 * quarantined rows may wait for a parent row in @batch. @own: @batch belongs to the group of @rs. */
void quarantine_retries_on_flushed(struct quarantine_retries *rs, const struct state_batch *batch, bool own);
/* Call this when anything but a write may have made keys due, or has emptied the quarantine. */
void quarantine_retries_review(struct quarantine_retries *rs);
/* Free the plan. Call this when leadership ends. */
void quarantine_retries_end(struct quarantine_retries *rs);

#endif
