/* Counts the rows that are due, from which session_plan (flush/flush_session.c) decides to begin a batch. The
 * count depends on the rows' age, the requests that wait for them, the dirty budget and the operators' rate
 * limit. flush/flush_plan.h has the rule for one row. Pure. */
#ifndef WB_NODE_FLUSH_DUE_H
#define WB_NODE_FLUSH_DUE_H

#include "node/group/database/quarantine_retry.h"

struct flush_due {
    struct group_context *context;
    struct quarantine_retries *retries;
    uint64_t counted_ms; /* when the due rows were last counted */
    /* The rate limit is a token bucket. */
    double tokens;      /* rows that may be sent now */
    uint64_t tokens_ms; /* when `tokens` was computed; 0: there is no limit */
};

struct flush_demand flush_due_demand(const struct group_context *g, uint64_t urgent_index);
/* Set the members of @view that say what is due. Rows up to the log index @urgent_index are due at once. If a
 * batch could begin, none is in flight and no row is due, the group wakes when the first row is due. */
void flush_due_count(struct flush_due *d, uint64_t urgent_index, struct flush_view *view);
/* Count @rows of the queue, which were sent, against the rate limit. */
void flush_due_on_sent(struct flush_due *d, uint32_t rows);

#endif
