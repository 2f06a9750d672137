/* When the keys of the quarantine are tried again. Only the leader plans that, and only in memory. Pure. */
#ifndef WB_NODE_GROUP_RETRY_H
#define WB_NODE_GROUP_RETRY_H

#include "node/group/group.h"

struct retry_plan;

/* The time until a retry of @q is due; 0: now. */
uint64_t group_retry_in_ms(struct group *g, const struct state_quarantine *q);
/* Is any quarantined key due for a retry? If not, the group wakes when one is. */
bool group_any_retry_due(struct group *g);
/* Propose a batch of at most @rows_max keys that are due. False: try again later. */
bool group_propose_retry(struct group *g, uint32_t rows_max);

/* Make all keys of the quarantine due now. */
void group_retry_all(struct group *g);

/* Call this on every replica before a Flushed of @batch applies: rows of any group may wait for its rows. */
void group_retry_note_flushed(struct group *g, const struct state_batch *batch);
/* Call this when anything but a write may have made keys due, or has emptied the quarantine. */
void group_retry_review(struct group *g);
/* Free the plan. Call this when leadership ends. */
void group_retry_end(struct group *g);

#endif
