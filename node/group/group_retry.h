/* When the keys of the quarantine are tried again. Pure. */
#ifndef WB_NODE_GROUP_RETRY_H
#define WB_NODE_GROUP_RETRY_H

#include "node/group/group.h"

/* When to retry keys of the quarantine: the result of the last walk over it. */
struct retries {
    bool known;       /* valid: only time has passed since */
    uint64_t changes; /* state.quarantine_changes at that time */
    bool due;         /* a retry is due */
    uint64_t next_ms; /* else: when the next one is due */
};

/* Is a retry of @q due? *@in_ms, unless NULL, is set to the time until then (0: now). */
bool group_retry_due(struct group *g, const struct state_quarantine *q, uint64_t *in_ms);
/* Is any quarantined key due for a retry? If not, the group wakes when one is. */
bool group_any_retry_due(struct group *g);
/* Propose a batch of at most @rows_max keys that are due. False: try again later. */
bool group_propose_retry(struct group *g, uint32_t rows_max);

#endif
