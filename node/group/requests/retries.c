#include "node/group/requests/retries.h"

#include <string.h>

#include "node/group/requests/outcome.h"
#include "node/group/requests/rounds/row_order.h"
#include "proto/base/check.h"

/* The most that a result takes in a log entry, without its value. */
enum { OUTCOME_RESULT_BYTES = 48 };

/* ---- Updates with a session ---- */

/* Give @r the @status and the @results of its first try. False: @results are not those of a request with as
 * many operations, and @r was refused. */
static bool take_first_outcome(
    struct group_request *r, enum status status, struct bytes results, uint64_t first_version)
{
    if (!outcome_decode(results, first_version, r->results, r->n)) {
        request_finish(r, STATUS_INVALID, "another request had this sequence number before");
        return false;
    }
    r->status = status;
    return true;
}

/* Let the retry @r be answered together with its @first try, which is in flight. */
static void join_first_try(struct retries *rs, struct group_request *r, struct pending_outcome *first)
{
    if (!take_first_outcome(r, first->status, first->results, 0)) {
        return;
    }
    /* The retry may come over a new connection, whose later reads must see the first try's writes. */
    for (uint32_t i = 0; i < r->n; i++) {
        struct pending_write *w = overlay_find(&rs->context->overlay, request_key(r, i));
        if (w != NULL) {
            pending_write_show(w, r->conn_id);
        }
    }
    request_move(r, REQUEST_WAIT_APPLY, &first->proposal->writers);
}

/* Answer the retry @r with its @known result. A committed outcome never changes, so this needs no lease. */
static void answer_from_session(
    struct retries *rs, struct group_request *r, const struct session_result *known)
{
    if (take_first_outcome(r, (enum status)known->status, bytes_of(known->data, known->len),
            state_version(&rs->context->state, known->index, 0)) &&
        !row_order_hold_repeated_answer(rs->entry->rounds, r, known->index)) {
        flush_waiters_add_or_finish(rs->entry->flush_waiters, r, known->index);
    }
}

/* Answer @r if its sequence number was executed before, or its session has expired. False: @r is new. */
static bool answer_retry(struct retries *rs, struct group_request *r)
{
    struct state *s = &rs->context->state;
    const struct group_update *u = &r->update;
    if (outcome_is_of_write_id(u->session) ||
        !sessions_claim(&s->sessions, u->session, u->sequence, u->tagged)) {
        request_answer(r, STATUS_SESSION_EXPIRED, NULL);
        return true;
    }
    struct pending_outcome *first = overlay_find_outcome(&rs->context->overlay, u->session, u->sequence);
    if (first != NULL) {
        join_first_try(rs, r, first);
        return true;
    }
    const struct session_result *known = NULL;
    switch (sessions_look(&s->sessions, u->session, u->sequence, &known)) {
    case SESSION_NEW:
        return false;
    case SESSION_DONE:
        answer_from_session(rs, r, known);
        return true;
    case SESSION_EXPIRED:
        break;
    }
    request_answer(r, STATUS_SESSION_EXPIRED, NULL);
    return true;
}

void retries_refuse_foreign(struct retries *rs, struct group_request *r)
{
    const struct state *s = &rs->context->state;
    const struct session_result *known = NULL;
    /* Only the offshoot knows whether its key is flushed, or in quarantine. */
    if (!request_has_session(r) || r->durability == GROUP_FLUSHED ||
        sessions_look(&s->sessions, r->update.session, r->update.sequence, &known) != SESSION_DONE ||
        known->index > s->slots.index) {
        request_abort(r, STATUS_NOT_LEADER, NULL);
        return;
    }
    request_clear_results(r);
    answer_from_session(rs, r, known);
}

static size_t outcome_bytes_max(const struct group_request *r)
{
    size_t bytes = (size_t)r->n * OUTCOME_RESULT_BYTES;
    for (uint32_t i = 0; i < r->n; i++) {
        if (r->results[i].value != NULL) {
            bytes += r->results[i].value->len;
        }
    }
    return bytes;
}

static void log_outcome(struct retries *rs, const struct group_request *r)
{
    buf_clear(&rs->outcome_buf);
    outcome_encode(r->results, r->n, &rs->outcome_buf);
    overlay_add_outcome(&rs->context->overlay, r->update.session, r->update.sequence, r->update.first_awaited,
        r->status, buf_bytes(&rs->outcome_buf));
}

/* ---- Transactions with a session ---- */

static enum session_verdict look_up_sequence(
    struct state *s, const struct group_once *once, const struct session_result **known)
{
    if (!sessions_claim(&s->sessions, once->session, once->sequence, true)) {
        return SESSION_EXPIRED;
    }
    return sessions_look(&s->sessions, once->session, once->sequence, known);
}

/* Refuse the try @r if a question has cancelled it, or if its session has expired. */
static bool refuse_cancelled_try(struct retries *rs, struct group_request *r)
{
    const struct group_once *once = r->transaction.once;
    const struct session_result *known;
    enum session_verdict verdict = look_up_sequence(&rs->context->state, once, &known);
    if (verdict == SESSION_EXPIRED) {
        request_finish(r, STATUS_SESSION_EXPIRED, NULL);
    } else if (verdict == SESSION_DONE ||
               overlay_find_outcome(&rs->context->overlay, once->session, once->sequence) != NULL) {
        request_finish(r, STATUS_CONDITION_FAILED, NULL);
    } else {
        return false;
    }
    return true;
}

static void log_once(
    struct retries *rs, const struct group_once *once, enum status status, size_t reply_bytes)
{
    overlay_add_outcome(&rs->context->overlay, once->session, once->sequence, once->first_awaited, status,
        bytes_of(once->reply->data, reply_bytes));
}

static enum evaluated answer_question(struct retries *rs, struct group_request *r)
{
    const struct group_once *once = r->transaction.once;
    struct overlay *overlay = &rs->context->overlay;
    struct pending_outcome *in_flight = overlay_find_outcome(overlay, once->session, once->sequence);
    if (in_flight != NULL) {
        buf_append(once->reply, in_flight->results.data, in_flight->results.len);
        r->status = in_flight->status;
        request_move(r, REQUEST_WAIT_APPLY, &in_flight->proposal->writers);
        return EVALUATED;
    }
    const struct session_result *known = NULL;
    switch (look_up_sequence(&rs->context->state, once, &known)) {
    case SESSION_DONE:
        buf_append(once->reply, known->data, known->len);
        r->status = (enum status)known->status;
        if (!row_order_hold_repeated_answer(rs->entry->rounds, r, known->index)) {
            request_finish(r, r->status, NULL);
        }
        break;
    case SESSION_EXPIRED:
        request_answer(r, STATUS_SESSION_EXPIRED, NULL);
        break;
    case SESSION_NEW:
        if (!open_entry_make_room(
                rs->entry, (struct entry_need){.items = 1, .bytes = OUTCOME_RESULT_BYTES})) {
            return NO_ROOM;
        }
        r->status = STATUS_CONDITION_FAILED;
        log_once(rs, once, r->status, 0);
        request_move(r, REQUEST_WAIT_APPLY, &overlay->open->writers);
        break;
    }
    return EVALUATED;
}

/* ---- Transactions with write ids ---- */

static bool wait_for_first_try(struct retries *rs, struct group_request *r, struct write_id id)
{
    struct pending_outcome *in_flight = overlay_find_outcome(&rs->context->overlay, id.session, id.sequence);
    if (in_flight != NULL) {
        request_order_postpone(rs->entry->order, r, REQUEST_WAIT_OVERLAY, &in_flight->proposal->readers);
    }
    return in_flight != NULL;
}

/* No id expires before the first entry of this leader, because that entry renews them all. */
static bool find_first_try(struct group_context *g, struct write_id id, struct write_id_record *out)
{
    const struct write_ids *w = &g->state.write_ids;
    return write_ids_find(w, id, w->term == g->term ? group_stamp(g) : 0, out);
}

/* Answer @r if it has an id that is known, or let it wait for a first try that is in flight. */
static bool answer_repeat(struct retries *rs, struct group_request *r)
{
    struct group_context *g = rs->context;
    const struct group_write_ids *w = r->transaction.write_ids;
    struct write_id_record first;
    if (g->state.level < LEVEL_WRITE_IDS) {
        request_finish(r, STATUS_INVALID, "write ids need feature level 8: see `wbclient upgrade`");
        return true;
    }
    for (const struct write_id *id = w->ids; id < w->ids + w->n; id++) {
        if (wait_for_first_try(rs, r, *id)) {
            return true;
        }
        if (find_first_try(g, *id, &first)) {
            w->repeat(r, &first);
            r->status = STATUS_OK;
            if (!row_order_hold_repeated_answer(rs->entry->rounds, r, g->state.applied_index)) {
                request_finish(r, STATUS_OK, NULL);
            }
            return true;
        }
    }
    for (struct group_event_id *event = w->events; event < w->events + w->n_events; event++) {
        if (wait_for_first_try(rs, r, event->id)) {
            return true;
        }
        *event = (struct group_event_id){.id = event->id};
        if (find_first_try(g, event->id, &first) && first.reply.len <= sizeof event->reply) {
            event->reply_len = (uint8_t)first.reply.len;
            memcpy(event->reply, first.reply.data, first.reply.len);
        }
    }
    return false;
}

static void log_write_id(struct retries *rs, struct write_id id, uint32_t fingerprint, struct bytes reply)
{
    INVARIANT(outcome_is_of_write_id(id.session));
    overlay_add_outcome(&rs->context->overlay, id.session, id.sequence, fingerprint, STATUS_OK, reply);
}

/* The first id is logged last, so that it is forgotten last. */
static void log_write_ids(struct retries *rs, const struct group_write_ids *w, size_t reply_bytes)
{
    for (const struct group_event_id *event = w->events; event < w->events + w->n_events; event++) {
        if (event->is_new) {
            log_write_id(rs, event->id, 0, bytes_of(event->reply, event->reply_len));
        }
    }
    for (uint32_t i = w->n; i-- > 0;) {
        log_write_id(rs, w->ids[i], w->fingerprint, bytes_of(w->reply->data, i == 0 ? reply_bytes : 0));
    }
}

/* ---- Any request ---- */

bool retries_answer(struct retries *rs, struct group_request *r, enum evaluated *out)
{
    *out = EVALUATED;
    if (r->op != GROUP_TRANSACTION) {
        return request_has_session(r) && answer_retry(rs, r);
    }
    const struct group_once *once = r->transaction.once;
    if (once != NULL && once->is_question) {
        *out = answer_question(rs, r);
        return true;
    }
    return (once != NULL && refuse_cancelled_try(rs, r)) ||
           (r->transaction.write_ids != NULL && answer_repeat(rs, r));
}

/* Add @outcomes to @need. One has the @reply. Returns how many bytes of it are kept: all, or none. */
static size_t add_need_of_reply(
    const struct buf *reply, uint32_t outcomes, size_t kept_max, size_t bytes_max, struct entry_need *need)
{
    need->items += outcomes;
    need->bytes += (size_t)outcomes * OUTCOME_RESULT_BYTES;
    if (reply->len > kept_max || need->bytes + reply->len > bytes_max) {
        return 0;
    }
    need->bytes += reply->len;
    return reply->len;
}

struct kept_replies retries_add_need(const struct group_request *r, size_t bytes_max, struct entry_need *need)
{
    struct kept_replies kept = {0};
    if (request_has_session(r)) {
        need->items++;
        need->bytes += outcome_bytes_max(r);
    }
    if (r->op != GROUP_TRANSACTION) {
        return kept;
    }
    const struct group_write_ids *w = r->transaction.write_ids;
    if (w != NULL) {
        need->items += w->n_events;
        need->bytes += w->n_events * (OUTCOME_RESULT_BYTES + sizeof w->events->reply);
    }
    if (w != NULL && w->n > 0) {
        kept.of_id = add_need_of_reply(w->reply, w->n, WRITE_ID_REPLY_BYTES_MAX, bytes_max, need);
    }
    if (r->transaction.once != NULL) {
        kept.of_session =
            add_need_of_reply(r->transaction.once->reply, 1, GROUP_KEPT_REPLY_BYTES_MAX, bytes_max, need);
    }
    return kept;
}

void retries_log(struct retries *rs, const struct group_request *r, struct kept_replies kept)
{
    if (request_has_session(r)) {
        log_outcome(rs, r);
    }
    if (r->op == GROUP_TRANSACTION && r->transaction.write_ids != NULL) {
        log_write_ids(rs, r->transaction.write_ids, kept.of_id);
    }
    if (r->op == GROUP_TRANSACTION && r->transaction.once != NULL) {
        log_once(rs, r->transaction.once, r->status, kept.of_session);
    }
}
