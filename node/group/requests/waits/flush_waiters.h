/* Requests that wait until PostgreSQL has their writes: GROUP_WAIT, and writes with GROUP_FLUSHED. Pure. */
#ifndef WB_NODE_FLUSH_WAITERS_H
#define WB_NODE_FLUSH_WAITERS_H

#include "node/group/requests/queue/request_queue.h"

struct flush_rounds;

struct flush_waiters {
    /* Set by the rounds. The flush may have refused a row only because it has overtaken another. Must @r go
     * on waiting, for a round that tries such rows again? */
    bool (*retries_refused)(struct flush_rounds *rounds, struct group_request *r);
    const struct state *state;
    struct list requests;
    uint64_t upto_index; /* the highest index that a request waits for; writes up to it are due at once */
};

void flush_waiters_init(struct flush_waiters *w, const struct state *state);
/* Evaluate @r, a GROUP_WAIT. */
void flush_waiters_evaluate(struct flush_waiters *w, struct group_request *r);
/* The log entry @index, which has the writes or the outcome of @r, has applied. Finish @r with r->status, or
 * let it wait for the flush if it asks for that. */
void flush_waiters_add_or_finish(struct flush_waiters *w, struct group_request *r, uint64_t index);
/* Finish the requests whose writes are flushed or in quarantine. Without @rounds, none waits for a round. */
void flush_waiters_answer(struct flush_waiters *w, struct flush_rounds *rounds);
/* Fail the requests that wait for @key: an operator has dropped its value from the quarantine. */
void flush_waiters_fail_key(struct flush_waiters *w, struct bytes key);

#endif
