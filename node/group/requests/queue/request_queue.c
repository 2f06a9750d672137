#include "node/group/requests/queue/request_queue.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/group/admin/group_admin.h"
#include "node/group/requests/added_keys.h"
#include "node/group/requests/write_set.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { DEADLINE_CHECK_MS = 25, UNAVAILABLE_RETRY_MS = 50 };

const char group_paused_too_long[] = "a long script of this connection did not finish in time";

void request_queue_init(struct request_queue *q, struct group_context *g)
{
    *q = (struct request_queue){.context = g, .stopwatches.env = &g->env, .first_served = UINT64_MAX};
    list_init(&q->live);
    ready_queue_init(&q->ready);
    list_init(&q->loading);
    list_init(&q->listing);
    list_init(&q->paused);
    list_init(&q->admin);
    list_init(&q->database_waits);
    list_init(&q->over_budget);
    list_init(&q->held);
    list_init(&q->barrier.next);
    list_init(&q->barrier.current);
}

void request_queue_deinit(struct request_queue *q)
{
    request_queue_cancel_loads(q);
    while (!list_empty(&q->live)) {
        struct group_request *r = list_entry(q->live.next, struct group_request, live);
        /* The last turn leaves a stale read ready if its script has just been resumed. */
        CHECK(r->progress.state == REQUEST_PAUSED || r->progress.state == REQUEST_READY);
        request_finish(r, STATUS_SHUTTING_DOWN, NULL);
    }
}

void request_queue_submit(struct request_queue *q, struct group_request *r)
{
    r->status = STATUS_OK;
    r->message = NULL;
    r->index = 0;
    r->retry_after_ms = 0;
    r->age_ms = 0;
    r->progress = (struct request_progress){.queue = q, .state = REQUEST_READY, .number = ++q->last_number};
    list_init(&r->load_waits);
    list_init(&r->blocking);
    list_init(&r->related);
    list_push_back(&q->live, &r->live);
    list_push_back(q->held_from == 0 ? &q->ready.requests : &q->held, &r->link);
}

/* ---- One request ---- */

/* The table of node/group/request.h. */
static bool request_may_move(enum request_state from, enum request_state to)
{
    switch (from) {
    case REQUEST_READY:
        return true;
    case REQUEST_WAIT_LOAD:
    case REQUEST_WAIT_OVERLAY:
    case REQUEST_WAIT_LEASE:
    case REQUEST_WAIT_DATABASE:
    case REQUEST_WAIT_BUDGET:
    case REQUEST_WAIT_ADMIN:
    case REQUEST_PAUSED:
        return to == REQUEST_READY || to == REQUEST_DONE;
    case REQUEST_WAIT_APPLY:
    case REQUEST_WAIT_FLUSH:
        return to == REQUEST_WAIT_FLUSH || to == REQUEST_DONE;
    case REQUEST_DONE:
        return false;
    }
    return false;
}

static void request_set_state(struct group_request *r, enum request_state next)
{
    CHECK(request_may_move(r->progress.state, next));
    stopwatches_charge(&r->progress.queue->stopwatches, r, next);
    r->progress.state = next;
}

void request_move(struct group_request *r, enum request_state next, struct list *list)
{
    request_set_state(r, next);
    list_remove(&r->link);
    list_push_back(list, &r->link);
}

void request_move_behind(struct group_request *r, struct group_request *earlier)
{
    request_set_state(r, earlier->progress.state);
    list_remove(&r->link);
    list_insert_before(&r->link, earlier->link.next);
}

void request_make_ready(struct group_request *r)
{
    request_move(r, REQUEST_READY, &r->progress.queue->ready.requests);
}

void group_resume(struct group_request *r)
{
    struct request_queue *q = r->progress.queue;
    list_for_each (it, next, &q->paused) {
        struct group_request *paused = list_entry(it, struct group_request, link);
        if (paused->conn_id == r->conn_id) {
            request_make_ready(paused);
        }
    }
    group_wake(q->context);
}

void group_explain_refusal(struct group_request *r, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    r->progress.refusal = xrealloc(r->progress.refusal, LIMIT_REFUSAL_BYTES + 1);
    vsnprintf(r->progress.refusal, LIMIT_REFUSAL_BYTES + 1, format, args);
    va_end(args);
}

void request_clear_results(struct group_request *r)
{
    for (uint32_t i = 0; r->results != NULL && i < r->n; i++) {
        operation_result_clear(&r->results[i]);
    }
}

void request_finish(struct group_request *r, enum status status, const char *message)
{
    struct request_queue *q = r->progress.queue;
    request_set_state(r, REQUEST_DONE);
    list_remove(&r->link);
    list_remove(&r->live);
    list_remove(&r->blocking);
    list_remove(&r->related);
    loads_forget_request(r);
    added_keys_drop(r, &q->added_keys_bytes);
    write_set_destroy(r->progress.hidden_rows);
    r->progress.hidden_rows = NULL;
    if (status != STATUS_OK && status != STATUS_NOT_FLUSHED && status != STATUS_CONDITION_FAILED &&
        status != STATUS_QUARANTINED) {
        request_clear_results(r);
    }
    if (status == STATUS_OK && !r->stale && r->op != GROUP_WAIT && r->progress.number < q->first_served) {
        q->first_served = r->progress.number;
    }
    char *refusal = r->progress.refusal; /* `done` may free @r */
    r->status = status;
    r->message = message;
    if (status == STATUS_INVALID && message == NULL) {
        r->message = refusal;
    } else if (status == STATUS_OVERLOADED) {
        r->retry_after_ms = q->context->config.flush.age_ms / 4 + 10;
    } else if (status == STATUS_UNAVAILABLE) {
        r->retry_after_ms = UNAVAILABLE_RETRY_MS;
    }
    r->done(r);
    free(refusal);
}

void request_abort(struct group_request *r, enum status status, const char *message)
{
    if (r->op == GROUP_ADMIN && r->admin->logged) {
        request_finish(r, STATUS_UNKNOWN,
            "no quorum acknowledged the command in time; all or part of it may still be executed");
    } else {
        request_finish(r, status, message);
    }
}

/* End the wait of @r for the flush: its write is replicated, but may not be in the database. */
static void request_end_not_flushed(struct group_request *r)
{
    struct group_context *g = r->progress.queue->context;
    if (r->progress.holds_answer && r->durability != GROUP_FLUSHED) {
        g->skipped_waits++;
        request_finish(r, r->status, NULL);
        return;
    }
    if (r->op == GROUP_WAIT) {
        r->index = state_flushed_index(&g->state);
    }
    if (g->state.control.paused) {
        request_finish(r, STATUS_NOT_FLUSHED, "the flush is paused: `wbclient flush resume` continues it");
    } else {
        request_finish(r, STATUS_NOT_FLUSHED, group_flush_error(g));
    }
}

/* ---- The lease ---- */

bool request_wait_for_lease(struct group_request *r)
{
    struct request_queue *q = r->progress.queue;
    if (r->progress.lease_proved || group_lease_proves_reads(q->context) || q->context->config.flush_only) {
        return false;
    }
    request_move(r, REQUEST_WAIT_LEASE, &q->barrier.next);
    return true;
}

void request_answer(struct group_request *r, enum status status, struct proposal *seen)
{
    r->status = status;
    r->progress.answered = true;
    r->progress.lease_proved = false; /* an earlier barrier proves nothing about this answer */
    if (seen != NULL) {
        request_move(r, REQUEST_WAIT_OVERLAY, &seen->readers);
    } else if (!request_wait_for_lease(r)) {
        request_finish(r, status, r->message);
    }
}

void request_queue_want_barrier(struct request_queue *q)
{
    if (!q->barrier.in_flight) {
        q->barrier.wanted = true;
        group_wake_at(q->context, q->context->now_ms);
    }
}

void request_queue_propose_barrier(struct request_queue *q)
{
    struct group_context *g = q->context;
    struct lease_barrier *b = &q->barrier;
    if (b->in_flight || (list_empty(&b->next) && !b->wanted) || !g->leader_ready) {
        return;
    }
    b->wanted = false;
    if (group_lease_proves_reads(g)) { /* another entry has renewed the lease meanwhile */
        list_for_each (it, next, &b->next) {
            request_make_ready(list_entry(it, struct group_request, link));
        }
        group_wake_at(g, g->now_ms);
        return;
    }
    if (g->env.barrier(g->env.data, b->token + 1) == STATUS_OK) {
        b->token++;
        b->in_flight = true;
        list_splice_back(&b->current, &b->next);
    }
}

void request_queue_on_barrier(struct request_queue *q, uint64_t token)
{
    if (!q->context->leader_ready || token != q->barrier.token) {
        return;
    }
    q->barrier.in_flight = false;
    list_for_each (it, next, &q->barrier.current) {
        struct group_request *r = list_entry(it, struct group_request, link);
        r->progress.lease_proved = true;
        request_make_ready(r);
    }
}

/* ---- Loads ---- */

void request_queue_end_loads(struct request_queue *q, struct list *requests)
{
    list_for_each (it, next, requests) {
        request_set_state(list_entry(it, struct group_request, link), REQUEST_READY);
    }
    ready_queue_merge(&q->ready, requests);
}

void request_queue_fail_load(
    struct request_queue *q, struct load *load, enum status status, const char *message)
{
    struct list ready;
    list_init(&ready);
    while (!list_empty(&load->waits)) {
        struct group_request *r = list_entry(load->waits.next, struct load_wait, of_load)->request;
        if (r->progress.load_for_order) {
            loads_forget_request(r);
            request_move(r, REQUEST_READY, &ready);
        } else {
            request_finish(r, status, message); /* removes it from load->waits */
        }
    }
    ready_queue_merge(&q->ready, &ready);
}

void request_queue_end_collecting(
    struct request_queue *q, struct bytes key, enum status status, const char *message)
{
    struct group_context *g = q->context;
    struct load *load = loads_find(&g->loads, key);
    if (load == NULL || !load->collects) {
        return;
    }
    if (status != STATUS_OK) {
        request_queue_fail_load(q, load, status, message);
    }
    struct list ready;
    list_init(&ready);
    load->invalidated = false; /* only rows are invalidated */
    loads_finish(&g->loads, load, &ready);
    request_queue_end_loads(q, &ready);
    group_wake_at(g, g->now_ms);
}

static bool request_renew(struct group_request *r, uint64_t now_ms)
{
    if (!deadline_wants_renewal(r->deadline_ms, r->patience_ms, now_ms) ||
        r->progress.large_waits == LARGE_TRIES_MAX) {
        return false;
    }
    r->deadline_ms = now_ms + r->patience_ms;
    r->renewed(r);
    return true;
}

void request_queue_renew_collecting(struct request_queue *q, struct bytes key)
{
    struct load *load = loads_find(&q->context->loads, key);
    if (load != NULL) {
        list_for_each (it, next, &load->waits) {
            request_renew(list_entry(it, struct load_wait, of_load)->request, q->context->now_ms);
        }
    }
}

void request_queue_cancel_loads(struct request_queue *q)
{
    list_splice_back(&q->loading, &q->listing);
    list_for_each (it, next, &q->loading) {
        struct group_request *r = list_entry(it, struct group_request, link);
        request_finish(r, r->stale ? STATUS_UNAVAILABLE : STATUS_NOT_LEADER, NULL);
    }
    loads_cancel_all(&q->context->loads);
}

/* ---- All requests ---- */

void request_queue_review_database_waits(struct request_queue *q)
{
    list_for_each (it, next, &q->database_waits) {
        request_make_ready(list_entry(it, struct group_request, link));
    }
}

static void request_time_out(struct group_request *r)
{
    enum request_state state = r->progress.state;
    if (state == REQUEST_WAIT_APPLY) {
        request_finish(
            r, STATUS_UNKNOWN, "no quorum acknowledged the write in time; it may still be executed");
    } else if (state == REQUEST_WAIT_FLUSH) {
        request_end_not_flushed(r);
    } else if (state == REQUEST_WAIT_LOAD && r->progress.large_waits > 0) {
        request_abort(r, STATUS_TIMEOUT, "a large value was not loaded or copied in time: try again");
    } else if (state == REQUEST_WAIT_LOAD || (r->op == GROUP_ADMIN && r->admin->token != 0)) {
        request_abort(r, STATUS_TIMEOUT, "the database did not answer in time");
    } else if (state == REQUEST_WAIT_DATABASE) {
        request_queue_review_database_waits(
            r->progress.queue); /* release the later requests of its connection */
        request_finish(r, STATUS_TIMEOUT,
            r->progress.follows_cascade
                ? "a delete that cascades is flushed apart from the other writes of "
                  "its key, and the database did not finish in time"
                : "the command must follow the flush of earlier writes, which is behind: "
                  "see `wbclient status`");
    } else if (state == REQUEST_WAIT_BUDGET && !request_is_read_only(r)) {
        request_finish(r, STATUS_OVERLOADED, r->progress.refusal);
    } else if (state == REQUEST_PAUSED) {
        group_resume(r); /* release the later requests of its connection */
        request_finish(r, STATUS_TIMEOUT, group_paused_too_long);
    } else {
        request_abort(r, STATUS_TIMEOUT, "the group did not answer in time");
    }
}

static void check_deadlines(struct request_queue *q)
{
    struct group_context *g = q->context;
    if (list_empty(&q->live)) {
        q->first_served = UINT64_MAX;
        return;
    }
    if (g->now_ms >= q->deadline_check_at_ms) {
        q->deadline_check_at_ms = g->now_ms + DEADLINE_CHECK_MS;
        if (group_flush_error(g) != NULL) {
            request_queue_review_database_waits(q); /* no log entry tells of an outage */
        }
        list_for_each (it, next, &q->live) {
            struct group_request *r = list_entry(it, struct group_request, live);
            bool renewed = r->progress.number > q->first_served && request_renew(r, g->now_ms);
            if (!renewed && r->deadline_ms != 0 && r->deadline_ms <= g->now_ms) {
                request_time_out(r);
            }
        }
        q->first_served = UINT64_MAX;
    }
    group_wake_at(g, q->deadline_check_at_ms);
}

void request_queue_end_turn(struct request_queue *q)
{
    check_deadlines(q);
    if (!ready_queue_is_empty(&q->ready) || q->held_from != 0) {
        group_wake_at(q->context, q->context->now_ms + 1);
    }
    if (!list_empty(&q->live)) {
        stopwatches_advance(&q->stopwatches);
    }
    q->stopwatches.fresh = false;
}

/* Is a read or a write from before the hand-over unanswered? One that waits for the flushed index has run. */
static bool has_begun_requests(const struct request_queue *q)
{
    for (const struct list *it = q->live.next; it != &q->live; it = it->next) {
        const struct group_request *r = list_entry(it, const struct group_request, live);
        if (r->progress.number >= q->held_from) {
            break;
        }
        bool has_keys = r->op == GROUP_READ || r->op == GROUP_UPDATE || r->op == GROUP_TRANSACTION;
        if (has_keys && (r->progress.state != REQUEST_WAIT_FLUSH || !list_empty(&r->related))) {
            return true;
        }
    }
    return false;
}

static void release_held_requests(struct request_queue *q)
{
    q->held_from = 0;
    list_splice_back(&q->ready.requests, &q->held);
}

bool request_queue_finish_begun(struct request_queue *q, bool give_up)
{
    if (q->held_from == 0) {
        q->held_from = q->last_number + 1;
    }
    if (!give_up && has_begun_requests(q)) {
        return false;
    }
    release_held_requests(q);
    return true;
}

void request_queue_on_leader_ended(struct request_queue *q)
{
    release_held_requests(q);
    list_for_each (it, next, &q->live) {
        struct group_request *r = list_entry(it, struct group_request, live);
        enum request_state state = r->progress.state;
        if (state == REQUEST_WAIT_APPLY) {
            request_finish(r, STATUS_UNKNOWN,
                "leadership ended before the write was acknowledged; it may still be executed");
        } else if (state == REQUEST_WAIT_FLUSH && r->progress.holds_answer &&
                   r->durability != GROUP_FLUSHED) {
            request_finish(
                r, STATUS_UNKNOWN, "leadership ended before the write was flushed, and could cascade");
        } else if (state == REQUEST_WAIT_FLUSH && r->op != GROUP_WAIT) {
            request_end_not_flushed(r);
        } else if (state != REQUEST_READY && state != REQUEST_WAIT_LOAD) {
            request_abort(r, STATUS_NOT_LEADER, NULL);
        }
    }
    request_queue_cancel_loads(q);
    q->barrier.in_flight = false;
    q->barrier.token++; /* a barrier of the old term is ignored */
}
