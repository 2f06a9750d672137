/* Sessions: the library opens one with each group that it writes to, and numbers its writes in it, so that a
 * write can be sent again without being executed again (docs/reference/protocol.md).
 *
 * A group that splits off inherits its origin's sessions. A write that already has a number keeps it, and
 * stays in the origin's list here, so that neither side drops its result. New writes to the offshoot get a
 * new session, so the two sides never use one number for different writes. */
#include <string.h>

#include "proto/base/check.h"
#include "rpc/client/call_rules.h"
#include "rpc/client/client.h"

void client_sessions_init(struct wbcache *cache)
{
    for (unsigned i = 0; i < LIMIT_GROUPS; i++) {
        list_init(&cache->sessions[i].calls);
    }
}

static bool call_needs_session(const struct wbcache *cache, const struct call *call)
{
    return call->kind == CALL_WRITE && !cache->options.no_sessions;
}

static void client_session_open(struct wbcache *cache, uint32_t group, uint64_t now_ms)
{
    struct call *call = client_call_new(cache, CALL_SESSION, CALL_INTERNAL);
    if (call == NULL) {
        return;
    }
    Wbrpc__OpenSession question = WBRPC__OPEN_SESSION__INIT;
    question.group = group;
    request_body(&call->body, WBRPC__REQUEST__OP_OPEN_SESSION, &question.base);
    call->by_group = true;
    call->group = group;
    call->deadline_ms = now_ms + cache->options.deadline_ms;
    if (client_call_begin(cache, call, now_ms) != WBCACHE_OK) {
        client_call_free(cache, call);
        return;
    }
    cache->sessions[group].opening = call;
}

static void call_assign_sequence(struct client_session *session, uint32_t group, struct call *call)
{
    call->session_group = group;
    call->session = session->id;
    call->sequence = ++session->sequence;
    list_push_back(&session->calls, &call->session_link);
}

static void call_clear_sequence(struct call *call)
{
    call->session = 0;
    call->sequence = 0;
}

bool client_session_ready(struct wbcache *cache, struct call *call, uint64_t now_ms)
{
    if (call->node != CLUSTER_MAP_NO_NODE || call->stale || call->kind == CALL_SESSION) {
        return true;
    }
    uint32_t group = client_call_group(cache, call);
    struct client_session *session = &cache->sessions[group];
    if (!call_needs_session(cache, call) || call->session != 0) {
        /* Do not overtake writes that wait for the session to be opened, which takes one round trip. But stop
         * waiting once the opening has been refused or has found no leader. */
        return session->opening == NULL || session->opening->refusal != WBCACHE_OK;
    }
    if (session->id != 0) {
        call_assign_sequence(session, group, call);
        return true;
    }
    if (session->opening == NULL) {
        client_session_open(cache, group, now_ms);
    }
    if (session->opening != NULL && session->opening->refusal != WBCACHE_OK) {
        call->refusal = session->opening->refusal; /* reported if its deadline passes */
        memcpy(call->message, session->opening->message, sizeof call->message);
    }
    return false;
}

bool client_session_once(struct wbcache *cache, struct call *call, struct request_once *once)
{
    if (call->session == 0) {
        return false;
    }
    const struct client_session *session = &cache->sessions[call->session_group];
    if (session->id == call->session) {
        /* The first call in session->calls has the lowest pending sequence number, and may be @call
         * itself. */
        call->first_awaited = list_entry(session->calls.next, struct call, session_link)->sequence;
    }
    *once = (struct request_once){.session = call->session,
        .sequence = call->sequence,
        .first_awaited = call->first_awaited,
        .retry = call->perhaps_done};
    return true;
}

/* The opening of a session has failed with @code. May calls that have time left try to open one again? */
static bool opening_can_be_retried(int code)
{
    const struct call_traits question = {0};
    return code == WBCACHE_TIMEOUT || code == WBCACHE_CLOSED ||
           call_judge_answer(question, (uint32_t)code).next != CALL_NEXT_REPORT;
}

void client_session_opened(
    struct wbcache *cache, struct call *opening, int code, const Wbrpc__Response *response)
{
    struct client_session *session = &cache->sessions[opening->group];
    CHECK(session->opening == opening);
    session->opening = NULL;
    if (code == WBCACHE_OK && response != NULL && response->session != 0) {
        session->id = response->session;
        session->sequence = 0;
        return;
    }
    if (code != WBCACHE_OK && opening_can_be_retried(code)) {
        return; /* the waiting calls try again until their own deadlines */
    }
    list_for_each (it, tmp, &cache->waiting) {
        struct call *call = list_entry(it, struct call, link);
        if (call_needs_session(cache, call) && call->session == 0 &&
            client_call_group(cache, call) == opening->group) {
            client_call_finish(cache, call, code == WBCACHE_OK ? WBCACHE_INTERNAL : code,
                response != NULL ? response->message : NULL);
        }
    }
}

void client_session_expired(struct wbcache *cache, struct call *call)
{
    struct client_session *session = &cache->sessions[call->session_group];
    if (session->id == call->session) {
        session->id = 0;
        /* Waiting calls get new numbers in the next session. Calls that are on a connection will get
         * SESSION_EXPIRED themselves. Calls that may have been executed keep their numbers, and end as
         * UNKNOWN. */
        list_for_each (it, tmp, &session->calls) {
            struct call *other = list_entry(it, struct call, session_link);
            list_remove(it);
            if (other->state == CALL_WAITING && !other->perhaps_done) {
                call_clear_sequence(other);
            }
        }
    }
    list_remove(&call->session_link);
    call_clear_sequence(call);
}
