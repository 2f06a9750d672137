#include "node/group/requests/waits/flush_waiters.h"

#include "node/state/state_recovery.h"
#include "proto/base/check.h"

void flush_waiters_init(struct flush_waiters *w, const struct state *state)
{
    *w = (struct flush_waiters){.state = state};
    list_init(&w->requests);
}

static void flush_waiters_add(struct flush_waiters *w, struct group_request *r, uint64_t index)
{
    r->progress.flush_index = index;
    r->progress.round = 0;
    if (index > w->upto_index) {
        w->upto_index = index;
    }
    request_move(r, REQUEST_WAIT_FLUSH, &w->requests);
}

void flush_waiters_evaluate(struct flush_waiters *w, struct group_request *r)
{
    /* Wait for the lease first: without it, applied_index may lack writes that another leader has
     * acknowledged. */
    if (!request_wait_for_lease(r)) {
        flush_waiters_add(w, r, r->wait_index != 0 ? r->wait_index : w->state->applied_index);
    }
}

static bool request_has_written(const struct group_request *r)
{
    if (r->status != STATUS_OK) {
        return false;
    }
    if (r->op == GROUP_TRANSACTION) {
        return true;
    }
    /* Check the results: a retried update logs its outcome even if it writes nothing. */
    for (uint32_t i = 0; i < r->n; i++) {
        if (r->results[i].written) {
            return true;
        }
    }
    return false;
}

void flush_waiters_add_or_finish(struct flush_waiters *w, struct group_request *r, uint64_t index)
{
    bool wrote = request_has_written(r);
    r->index = wrote ? index : 0;
    if (wrote && r->durability == GROUP_FLUSHED) {
        flush_waiters_add(w, r, index);
    } else {
        request_finish(r, r->status, NULL);
    }
}

/* The key that the @i'th operation of the update @r has written. For an event, it is in @room. */
static struct bytes update_written_key(
    const struct group_request *r, uint32_t i, uint8_t room[LIMIT_KEY_BYTES])
{
    if (r->update.operations[i].kind != OPERATION_APPEND_ROW || r->results[i].value == NULL) {
        return request_key(r, i);
    }
    return map_join_event_key(request_key(r, i), value_bytes(r->results[i].value), room);
}

/* Find a key of the update @r that is in quarantine; NULL: there is none. Sets *@retried if such a key is
 * being retried, or has a newer value that will be. */
static const struct state_quarantine *request_find_refused(
    const struct state *s, const struct group_request *r, bool *retried)
{
    if (r->op != GROUP_UPDATE || s->quarantine.n == 0) {
        return NULL;
    }
    const struct state_quarantine *refused = NULL;
    for (uint32_t i = 0; i < r->n; i++) {
        uint8_t room[LIMIT_KEY_BYTES];
        const struct bytes key = update_written_key(r, i, room);
        for (const struct state_quarantine *q = NULL; (q = state_next_refusal(s, key, q)) != NULL;) {
            refused = q;
            if (state_entry_batch(q->entry) != NULL || q->refused_version != q->entry->version) {
                *retried = true;
            }
        }
    }
    return refused;
}

/* Is a write that @r waits for set aside, because its row is locked? An update waits only for its own
 * keys, unless one is a large value, whose buckets it does not know. */
static bool request_waits_for_aside(const struct state *s, const struct group_request *r)
{
    uint64_t index = r->progress.flush_index;
    if (index <= state_flushed_index(s)) {
        return false;
    }
    if (r->op != GROUP_UPDATE) {
        return true;
    }
    for (uint32_t i = 0; i < r->n; i++) {
        uint8_t room[LIMIT_KEY_BYTES];
        const struct state_entry *e = state_find(s, update_written_key(r, i, room));
        if (e != NULL && (state_entry_is_head(e) ||
                             (state_entry_aside(e) != NULL && state_entry_aside(e)->first_dirty <= index))) {
            return true;
        }
    }
    return false;
}

/* The flush has tried all writes up to the index of @r. Finish @r, unless one of them will be tried again. */
static void answer_flush_waiter(
    const struct flush_waiters *w, struct flush_rounds *rounds, struct group_request *r)
{
    const struct state *s = w->state;
    struct request_progress *p = &r->progress;
    bool nothing_new = p->in_quarantine && p->quarantine_changes == s->quarantine.changes;
    if (nothing_new || s->quarantine.withheld > 0 || request_waits_for_aside(s, r)) {
        return;
    }
    bool retried = false;
    const struct state_quarantine *refused = request_find_refused(s, r, &retried);
    p->in_quarantine = retried;
    p->quarantine_changes = s->quarantine.changes;
    const bool may_be_refused = refused != NULL || r->op == GROUP_WAIT;
    if (retried || (may_be_refused && rounds != NULL && w->retries_refused(rounds, r))) {
        return;
    }
    if (r->op == GROUP_WAIT) {
        r->index = state_flushed_index(s);
        INVARIANT(r->index >= p->flush_index);
    }
    if (refused != NULL) {
        request_finish(r, STATUS_QUARANTINED, refused->message);
    } else if (r->op == GROUP_WAIT && r->wait_index != 0 && state_may_have_lost(s, r->wait_index)) {
        request_finish(r, STATUS_LOST, NULL);
    } else {
        request_finish(r, STATUS_OK, NULL);
    }
}

void flush_waiters_answer(struct flush_waiters *w, struct flush_rounds *rounds)
{
    if (list_empty(&w->requests)) {
        return;
    }
    uint64_t passed_index = state_passed_index(w->state), upto_index = 0;
    list_for_each (it, next, &w->requests) {
        struct group_request *r = list_entry(it, struct group_request, link);
        if (r->progress.flush_index <= passed_index) {
            answer_flush_waiter(w, rounds, r);
        } else if (r->progress.flush_index > upto_index) {
            upto_index = r->progress.flush_index;
        }
    }
    w->upto_index = upto_index;
}

void flush_waiters_fail_key(struct flush_waiters *w, struct bytes key)
{
    list_for_each (it, next, &w->requests) {
        struct group_request *r = list_entry(it, struct group_request, link);
        for (uint32_t i = 0; r->op == GROUP_UPDATE && i < r->n; i++) {
            uint8_t room[LIMIT_KEY_BYTES];
            if (bytes_equal(update_written_key(r, i, room), key)) {
                request_finish(r, STATUS_QUARANTINED,
                    "the write was dropped from the quarantine, or is in doubt: see wb.dropped");
                break;
            }
        }
    }
}
