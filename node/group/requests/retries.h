/* Exactly once. The outcome of a request is in the log beside its writes, so any leader can answer a retry.
 * request.h has three ways to name a request: struct group_update, group_once and group_write_ids. Pure. */
#ifndef WB_NODE_RETRIES_H
#define WB_NODE_RETRIES_H

#include "node/group/requests/open_entry.h"

struct retries {
    struct group_context *context;
    struct open_entry *entry;
    struct buf outcome_buf;
};

/* How many bytes of a transaction's reply are logged. */
struct kept_replies {
    size_t of_session, of_id;
};

static inline bool request_has_session(const struct group_request *r)
{
    return r->op == GROUP_UPDATE && r->update.session != 0;
}

/* Must the outcome of @r, whose function has returned @status, be logged although it has written nothing? A
 * delayed other try may still arrive, and must then get the same answer instead of being executed. */
static inline bool retries_need_log(const struct group_request *r, enum status status)
{
    if (r->op != GROUP_TRANSACTION) {
        return request_has_session(r) && r->update.retry;
    }
    const struct group_write_ids *w = r->transaction.write_ids;
    return status == STATUS_OK && w != NULL && w->n > 0 && !w->stay_free;
}

/* The function of the transaction @r is about to run, maybe for the second time. */
static inline void retries_before_function(struct group_request *r)
{
    const struct group_write_ids *w = r->transaction.write_ids;
    for (uint32_t i = 0; w != NULL && i < w->n_events; i++) {
        if (w->events[i].is_new) {
            w->events[i] = (struct group_event_id){.id = w->events[i].id};
        }
    }
}

/* Answer @r, or let it wait, if it must not be executed now. False: execute it. */
bool retries_answer(struct retries *rs, struct group_request *r, enum evaluated *out);
/* Answer @r, which has a foreign key (foreign.h): with its result if it is a retry that ran before the split,
 * else with NOT_LEADER. */
void retries_refuse_foreign(struct retries *rs, struct group_request *r);

/* Add the outcomes of @r to @need. A reply is left out rather than let @need exceed @bytes_max. */
struct kept_replies retries_add_need(
    const struct group_request *r, size_t bytes_max, struct entry_need *need);
/* Add them to the open entry. */
void retries_log(struct retries *rs, const struct group_request *r, struct kept_replies kept);

#endif
