/* The states of a call, as drawn in client.h: a call is sent on a connection, may wait to be retried, and
 * ends with a result. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"
#include "rpc/client/call_rules.h"
#include "rpc/client/client.h"

enum { ID_PLACE_BITS = 24, FREE_BODY_BYTES = 4096 };

static struct call_traits call_traits_of(const struct call *call)
{
    return (struct call_traits){.write = call->kind == CALL_WRITE || call->kind == CALL_ADMIN_ONCE,
        .once = call->session != 0,
        .perhaps_done = call->perhaps_done};
}

/* ---- Memory ---- */

struct call *client_call_new(struct wbcache *cache, enum call_kind kind, enum call_owner owner)
{
    struct list *node = list_pop_front(&cache->free_calls);
    struct call *call = node != NULL ? list_entry(node, struct call, link) : calloc(1, sizeof *call);
    if (call == NULL) {
        return NULL;
    }
    struct buf body = call->body;
    buf_clear(&body);
    *call = (struct call){.kind = kind, .owner = owner, .node = CLUSTER_MAP_NO_NODE, .body = body};
    list_init(&call->link);
    list_init(&call->deadline_link);
    list_init(&call->session_link);
    return call;
}

static void call_release_response(struct call *call)
{
    if (call->response != NULL) {
        wbrpc__response__free_unpacked(call->response, NULL);
        call->response = NULL;
    }
}

static void call_release(struct call *call)
{
    call_release_response(call);
    if (call->replicated != NULL) {
        wbrpc__response__free_unpacked(call->replicated, NULL);
        call->replicated = NULL;
    }
}

void client_call_free(struct wbcache *cache, struct call *call)
{
    CHECK(call->state == CALL_IDLE || call->state == CALL_DONE);
    call_release(call);
    list_remove(&call->link);
    call->state = CALL_IDLE;
    if (call->body.cap > FREE_BODY_BYTES) {
        buf_deinit(&call->body);
    }
    list_push_front(&cache->free_calls, &call->link);
}

static bool call_acquire_place(struct wbcache *cache, struct call *call)
{
    if (cache->n_free_places == 0) {
        uint32_t more = cache->n_places == 0 ? 64 : cache->n_places * 2;
        if (more > UINT32_C(1) << ID_PLACE_BITS) {
            return false;
        }
        struct call **places = realloc(cache->places, more * sizeof *places);
        if (places == NULL) {
            return false;
        }
        cache->places = places;
        uint32_t *free_places = realloc(cache->free_places, more * sizeof *free_places);
        if (free_places == NULL) {
            return false;
        }
        cache->free_places = free_places;
        for (uint32_t i = more; i > cache->n_places; i--) {
            cache->places[i - 1] = NULL;
            cache->free_places[cache->n_free_places++] = i - 1;
        }
        cache->n_places = more;
    }
    call->place = cache->free_places[--cache->n_free_places];
    cache->places[call->place] = call;
    return true;
}

static void call_release_place(struct wbcache *cache, struct call *call)
{
    cache->places[call->place] = NULL;
    cache->free_places[cache->n_free_places++] = call->place;
}

static struct call *call_by_id(const struct wbcache *cache, uint64_t id)
{
    uint64_t place = id & ((UINT64_C(1) << ID_PLACE_BITS) - 1);
    struct call *call = place < cache->n_places ? cache->places[place] : NULL;
    bool current = call != NULL && call->state == CALL_ON_CONN && call->generation == id >> ID_PLACE_BITS;
    return current ? call : NULL;
}

/* ---- States ---- */

static void call_move(struct wbcache *cache, struct call *call, enum call_state to)
{
    static const bool allowed[4][4] = {
        [CALL_IDLE] = {[CALL_WAITING] = true, [CALL_ON_CONN] = true},
        [CALL_WAITING] = {[CALL_ON_CONN] = true, [CALL_DONE] = true},
        [CALL_ON_CONN] = {[CALL_WAITING] = true, [CALL_DONE] = true},
    };
    CHECK(allowed[call->state][to]);
    list_remove(&call->link);
    call->state = to;
    if (to == CALL_WAITING) {
        call->conn = NULL;
        list_push_back(&cache->waiting, &call->link);
    } else if (to == CALL_ON_CONN) {
        list_push_back(&call->conn->calls, &call->link);
    } else {
        list_remove(&call->deadline_link);
        list_remove(&call->session_link);
        call_release_place(cache, call);
        if (call->owner == CALL_OF_BLOCKING) {
            cache->blocking--;
        }
        if (call->owner == CALL_PIPELINED) {
            list_push_back(&cache->done, &call->link);
        }
    }
}

void client_call_finish(struct wbcache *cache, struct call *call, int code, const char *message)
{
    call->code = code;
    if (message != NULL) {
        snprintf(call->message, sizeof call->message, "%s", message);
    }
    if (call->kind == CALL_TOPOLOGY) {
        cache->conns[call->node].asking = false;
    }
    if (call->kind == CALL_WAIT && code == WBCACHE_TIMEOUT) {
        /* A wait changes nothing, so its timeout only means that the flush was not seen in time. */
        call->code = code = WBCACHE_NOT_FLUSHED;
    }
    /* An earlier attempt was answered NOT_FLUSHED, so the write is done, whatever a later attempt
     * returned. */
    if (call->replicated != NULL && code != WBCACHE_OK && code != WBCACHE_QUARANTINED) {
        call_release_response(call);
        call->code = code = WBCACHE_NOT_FLUSHED;
        call->response = call->replicated;
        call->replicated = NULL;
    }
    call_move(cache, call, CALL_DONE);
    if (call->kind == CALL_SESSION) {
        client_session_opened(cache, call, code, call->response);
    }
    if (call->owner == CALL_INTERNAL) {
        client_call_free(cache, call);
    }
}

static void call_enter_deadlines(struct wbcache *cache, struct call *call)
{
    struct list *after = cache->by_deadline.prev; /* usually the newest call has the latest deadline */
    while (after != &cache->by_deadline &&
           list_entry(after, struct call, deadline_link)->deadline_ms > call->deadline_ms) {
        after = after->prev;
    }
    list_insert_before(&call->deadline_link, after->next);
}

int client_call_begin(struct wbcache *cache, struct call *call, uint64_t now_ms)
{
    CHECK(call->state == CALL_IDLE);
    if (call->body.failed || !call_acquire_place(cache, call)) {
        return WBCACHE_NOMEM;
    }
    call->due_ms = now_ms;
    call->refusal = WBCACHE_OK;
    call->topologies_before = cache->topologies;
    call_enter_deadlines(cache, call);
    if (call->owner == CALL_OF_BLOCKING) {
        cache->blocking++;
    }
    call_move(cache, call, CALL_WAITING);
    return WBCACHE_OK;
}

/* Retry @call after @pause_ms; @code is its result if the deadline passes first. */
static void call_wait_again(
    struct wbcache *cache, struct call *call, int code, const char *why, uint64_t pause_ms, uint64_t now_ms)
{
    call->refusal = code;
    call->refused_by = call->conn->node;
    call->due_ms = now_ms + pause_ms;
    call->seeks_leader = true;
    if (why != NULL) {
        snprintf(call->message, sizeof call->message, "%s", why);
    }
    call_move(cache, call, CALL_WAITING);
}

/* ---- Sending ---- */

uint32_t client_call_group(const struct wbcache *cache, const struct call *call)
{
    return call->by_group ? call->group : cluster_map_group(&cache->map, call->slot);
}

/* The deadline to send to the node. If the node may hold the request until the deadline, it gets a slightly
 * earlier one, so that its answer reaches us before our own deadline. */
static uint32_t call_time_for_node(const struct call *call, uint64_t now_ms)
{
    enum { RETURN_MS = 60 };
    uint64_t left_ms = call->deadline_ms > now_ms ? call->deadline_ms - now_ms : 1;
    if (call->patient) {
        left_ms -= left_ms / 4 < RETURN_MS ? left_ms / 4 : RETURN_MS;
    }
    return left_ms > UINT32_MAX ? UINT32_MAX : (uint32_t)left_ms;
}

static bool call_send(struct wbcache *cache, struct call *call, struct client_conn *conn, uint64_t now_ms)
{
    call->generation = ++cache->generation;
    uint64_t id = call->generation << ID_PLACE_BITS | call->place;
    call->groups_known = cache->map.group_count;
    struct request_once once;
    bool numbered = client_session_once(cache, call, &once);
    if (!client_conn_queue(conn, id, call_time_for_node(call, now_ms), call->groups_known,
            numbered ? &once : NULL, buf_bytes(&call->body), now_ms)) {
        client_call_finish(cache, call, WBCACHE_NOMEM, "out of memory");
        return false;
    }
    call->conn = conn;
    call->end_offset = conn->stream_queued;
    call_move(cache, call, CALL_ON_CONN);
    return true;
}

/* Rate a node for a call that any node can answer; higher is better. The order is: a follower; the leader,
 * which has more work; a node that has refused this call; a node that is not usable yet; a node that is
 * down. */
static unsigned call_node_suitability(const struct call *call, const struct client_conn *conn, int leader)
{
    if (!client_conn_usable(conn)) {
        return conn->phase == CONN_DOWN ? 0 : 1;
    }
    if (call->refusal != WBCACHE_OK && call->refused_by == conn->node) {
        return 2;
    }
    return conn->node == leader ? 3 : 4;
}

/* Choose the holder of @group with the best rating; equal ones take turns. */
static struct client_conn *call_route_anywhere(struct wbcache *cache, const struct call *call, uint32_t group)
{
    int leader = cluster_map_leader(&cache->map, group);
    struct client_conn *found = NULL;
    for (unsigned i = 0; i < cache->n_conns; i++) {
        struct client_conn *conn = &cache->conns[(cache->stale_turn + i) % cache->n_conns];
        if (cache->map.nodes[conn->node].address[0] == '\0' ||
            !cluster_map_holds(&cache->map, group, conn->node)) {
            continue;
        }
        if (found == NULL ||
            call_node_suitability(call, conn, leader) > call_node_suitability(call, found, leader)) {
            found = conn;
        }
    }
    return found;
}

/* Connect to all holders of @group, so that stale reads can go to the followers. */
static void connect_to_holders(struct wbcache *cache, uint32_t group, uint64_t now_ms)
{
    for (unsigned i = 0; i < cache->n_conns; i++) {
        if (cache->map.nodes[i].member && cluster_map_holds(&cache->map, group, (int)i)) {
            client_conn_start(cache, &cache->conns[i], now_ms);
        }
    }
}

struct client_conn *client_call_route(struct wbcache *cache, const struct call *call)
{
    if (call->node != CLUSTER_MAP_NO_NODE) {
        return &cache->conns[call->node];
    }
    if (cache->map.group_count == 0 || client_call_group(cache, call) >= cache->map.group_count) {
        return NULL;
    }
    uint32_t group = client_call_group(cache, call);
    if (call->stale) {
        return call_route_anywhere(cache, call, group);
    }
    int leader = cluster_map_leader(&cache->map, group);
    return leader == CLUSTER_MAP_NO_NODE ? NULL : &cache->conns[leader];
}

/* Should the pause of @call end as soon as its group has another leader? Yes if the last attempt found no
 * working leader; not after OVERLOADED, for example. */
static bool call_seeks_leader(const struct call *call)
{
    return call->node == CLUSTER_MAP_NO_NODE && call->seeks_leader;
}

/* The map has changed: end the pauses of calls whose group has another leader now. */
static void calls_wake_for_new_leaders(struct wbcache *cache, uint64_t now_ms)
{
    list_for_each (it, tmp, &cache->waiting) {
        struct call *call = list_entry(it, struct call, link);
        if (call->due_ms > now_ms && call_seeks_leader(call)) {
            const struct client_conn *leader = client_call_route(cache, call);
            if (leader != NULL && leader->node != call->refused_by) {
                call->due_ms = now_ms;
            }
        }
    }
}

/* End @call if TLS was refused on @conn and no other node can take the call: the call is for this node only,
 * or is still routed here after a newer Topology answer, or all nodes have failed. A write that may have been
 * executed keeps waiting, to learn its outcome. */
static bool call_end_if_tls_refused(struct wbcache *cache, struct call *call, const struct client_conn *conn)
{
    if (conn->tls_refusal[0] == '\0' || call->perhaps_done) {
        return false;
    }
    bool certain = call->node != CLUSTER_MAP_NO_NODE || cache->topologies > call->topologies_before;
    if (!certain && client_tls_refusal_of_cluster(cache) == NULL) {
        return false;
    }
    client_call_finish(cache, call, WBCACHE_TLS_REFUSED, conn->tls_refusal);
    return true;
}

static void call_dispatch(struct wbcache *cache, struct call *call, uint64_t now_ms)
{
    if (call->stale && cache->map.group_count > 0) {
        connect_to_holders(cache, client_call_group(cache, call), now_ms);
    }
    if (call->state != CALL_WAITING) {
        return; /* connecting failed at once, and has ended the call */
    }
    struct client_conn *conn = client_call_route(cache, call);
    if (conn == NULL) {
        cache->leader_missed = true;
        if (call->refusal == WBCACHE_OK) {
            call->refusal = WBCACHE_UNAVAILABLE;
            snprintf(call->message, sizeof call->message, "no node is known to lead the key's group");
        }
        return;
    }
    client_conn_check_rested(cache, conn, now_ms);
    client_conn_start(cache, conn, now_ms);
    if (call->state != CALL_WAITING) {
        return; /* connecting failed at once, and no other node can answer the call */
    }
    if (client_conn_usable(conn)) {
        if (client_session_ready(cache, call, now_ms)) {
            if (call->stale) {
                cache->stale_turn = (unsigned)conn->node + 1;
            }
            call_send(cache, call, conn, now_ms);
            return;
        }
        struct call *opening = cache->sessions[client_call_group(cache, call)].opening;
        if (opening != NULL && opening->state == CALL_WAITING && opening->due_ms <= now_ms) {
            call_dispatch(cache, opening, now_ms);
        }
        return;
    }
    if (call_end_if_tls_refused(cache, call, conn)) {
        return;
    }
    bool connecting = conn->phase == CONN_CONNECTING || conn->phase == CONN_HELLO;
    if (call->node == CLUSTER_MAP_NO_NODE &&
        (!connecting || conn->failures > 0 || now_ms - conn->phase_since_ms >= CLIENT_HELLO_LATE_MS)) {
        cache->leader_missed = true;
        call->refusal = WBCACHE_UNAVAILABLE;
        snprintf(call->message, sizeof call->message, "the %s %.90s cannot be reached: %s",
            call->stale ? "node" : "leader", cache->map.nodes[conn->node].address,
            client_conn_trouble(conn, "it does not answer"));
    }
}

void client_calls_dispatch(struct wbcache *cache, uint64_t now_ms)
{
    struct list turn;
    list_init(&turn);
    list_splice_back(&turn, &cache->waiting);
    cache->leader_missed = cache->map.group_count == 0 || cache->wants_topology;
    /* Each call returns to its place in `waiting` before it is handled, so that the order is kept. */
    struct list *node;
    while ((node = list_pop_front(&turn)) != NULL) {
        struct call *call = list_entry(node, struct call, link);
        list_push_back(&cache->waiting, &call->link);
        if (call->deadline_ms <= now_ms) {
            continue; /* client_calls_expire will end it */
        }
        if (call->due_ms <= now_ms) {
            call_dispatch(cache, call, now_ms);
        } else if (call_seeks_leader(call)) {
            cache->leader_missed = true;
        }
    }
}

void client_ask_topology(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms)
{
    if (conn->asking || conn->phase < CONN_HELLO) {
        return;
    }
    struct call *call = client_call_new(cache, CALL_TOPOLOGY, CALL_INTERNAL);
    if (call == NULL) {
        return;
    }
    Wbrpc__Topology question = WBRPC__TOPOLOGY__INIT;
    request_body(&call->body, WBRPC__REQUEST__OP_TOPOLOGY, &question.base);
    call->node = conn->node;
    call->deadline_ms = now_ms + CLIENT_TOPOLOGY_DEADLINE_MS;
    if (call->body.failed || !call_acquire_place(cache, call)) {
        client_call_free(cache, call);
        return;
    }
    call_enter_deadlines(cache, call);
    call_move(cache, call, CALL_WAITING);
    conn->asking = call_send(cache, call, conn, now_ms);
}

/* ---- Answers and lost connections ---- */

static void call_follow_redirect(
    struct wbcache *cache, struct call *call, const Wbrpc__Response *response, uint64_t now_ms)
{
    uint32_t group = client_call_group(cache, call);
    call->stale = false; /* a follower redirects a stale read if only the leader can load the row */
    int leader = CLUSTER_MAP_NO_NODE;
    if (response->leader != NULL && response->leader[0] != '\0') {
        leader = cluster_map_redirect(&cache->map, group, response->leader);
        client_sync_conns(cache);
    }
    uint64_t pause_ms = 0;
    if (leader == CLUSTER_MAP_NO_NODE || leader == call->conn->node ||
        ++call->redirects > CLIENT_REDIRECTS_MAX) {
        /* There is no leader yet, or two nodes redirect to each other: an election is in progress. */
        cluster_map_forget(&cache->map, group, call->conn->node);
        cluster_map_forget(&cache->map, group, leader);
        call->redirects = 0;
        pause_ms = backoff_ms(
            call->attempts++, CLIENT_RETRY_MIN_MS, CLIENT_ELECTION_RETRY_MAX_MS, client_random(cache));
    }
    int code = call->perhaps_done ? WBCACHE_UNKNOWN : WBCACHE_NOT_LEADER;
    call_wait_again(cache, call, code, response->message, pause_ms, now_ms);
    call->seeks_leader = true;
}

static void call_retry_after_pause(
    struct wbcache *cache, struct call *call, int code, const Wbrpc__Response *response, uint64_t now_ms)
{
    uint32_t status = response->status;
    /* These answers may mean that the leader is changing: retry sooner, and look for the new leader. */
    bool election = status == STATUS_UNAVAILABLE || status == STATUS_SHUTTING_DOWN ||
                    status == STATUS_UNKNOWN || status == STATUS_NOT_FLUSHED;
    uint64_t pause_ms = backoff_ms(call->attempts++, CLIENT_RETRY_MIN_MS,
        election ? CLIENT_ELECTION_RETRY_MAX_MS : CLIENT_RETRY_MAX_MS, client_random(cache));
    if (response->has_retry_after_ms && response->retry_after_ms > 0) {
        pause_ms = response->retry_after_ms;
    }
    if (call->stale && call->node == CLUSTER_MAP_NO_NODE && ++call->redirects <= CLIENT_REDIRECTS_MAX) {
        /* Retry a stale read without a pause: another node may be able to answer. */
        call_wait_again(cache, call, code, response->message, 0, now_ms);
        return;
    }
    if (status == STATUS_SHUTTING_DOWN && call->node == CLUSTER_MAP_NO_NODE) {
        cluster_map_forget(&cache->map, client_call_group(cache, call), call->conn->node);
    } else if (call->node == CLUSTER_MAP_NO_NODE) {
        cluster_map_unconfirm(&cache->map, client_call_group(cache, call), call->conn->node);
    }
    call->redirects = 0;
    bool hopeless = now_ms + pause_ms >= call->deadline_ms;
    if (hopeless && status == STATUS_OVERLOADED && call->kind != CALL_SESSION) {
        /* Give up now: the next attempt would come after the deadline. */
        client_call_finish(cache, call, code, response->message);
        return;
    }
    call_wait_again(cache, call, code, response->message, pause_ms, now_ms);
    call->seeks_leader = election;
}

/* @call's session has expired: retry the call in a new session. The first time this happens at once, so that
 * the call keeps its order among the writes of the old session. If the new session expires too, pause
 * first. */
static void call_retry_in_new_session(
    struct wbcache *cache, struct call *call, int code, const Wbrpc__Response *response, uint64_t now_ms)
{
    uint64_t pause_ms = 0;
    if (call->renumbered) {
        pause_ms =
            backoff_ms(call->attempts++, CLIENT_RETRY_MIN_MS, CLIENT_RETRY_MAX_MS, client_random(cache));
    }
    call->renumbered = true;
    client_session_expired(cache, call);
    call_wait_again(cache, call, code, response->message, pause_ms, now_ms);
    call->seeks_leader = false;
}

static void call_topology_answered(
    struct wbcache *cache, struct call *call, int code, const Wbrpc__Response *response, uint64_t now_ms)
{
    if (code == WBCACHE_OK && response->topology != NULL &&
        cluster_map_learn(&cache->map, response->topology) == STATUS_OK) {
        client_sync_conns(cache);
        calls_wake_for_new_leaders(cache, now_ms);
        cache->topologies++;
        cache->wants_topology = false;
        if (cache->groups_told == 0) {
            cache->groups_told = cache->map.group_count;
        }
        cache->refresh_at_ms = now_ms + CLIENT_REFRESH_MS;
    }
    /* If a leader is still missing, ask the next node soon: the end of an election is not announced. */
    uint64_t soon_ms =
        now_ms + backoff_ms(0, CLIENT_TOPOLOGY_MAX_MS, CLIENT_TOPOLOGY_MAX_MS, client_random(cache));
    if (cache->ask_at_ms > soon_ms) {
        cache->ask_at_ms = soon_ms;
    }
    client_call_finish(cache, call, code, NULL);
}

static bool call_answer_fits(const struct call *call, int code, const Wbrpc__Response *response)
{
    if (code == WBCACHE_OK && call->kind == CALL_SCAN) {
        return response->scan != NULL;
    }
    bool has_results =
        code == WBCACHE_OK || code == WBCACHE_CONDITION_FAILED ||
        ((code == WBCACHE_NOT_FLUSHED || code == WBCACHE_QUARANTINED) && call->kind == CALL_WRITE);
    return !has_results || response->n_results == call->n_results;
}

/* End @call with the answer's @code. Returns true if the call has taken ownership of @response. */
static bool call_complete(struct wbcache *cache, struct call *call, int code, Wbrpc__Response *response)
{
    if (!call_answer_fits(call, code, response)) {
        client_call_finish(cache, call, call_traits_of(call).write ? WBCACHE_UNKNOWN : WBCACHE_INTERNAL,
            "the node's answer does not fit the request");
        return false;
    }
    call->response = response;
    client_call_finish(cache, call, code, response->message != NULL ? response->message : "");
    return true;
}

/* Keep the first NOT_FLUSHED answer in call->replicated. Returns true if the call has taken ownership of
 * @response. */
static bool call_keep_replicated(struct call *call, Wbrpc__Response *response)
{
    if (response->status != STATUS_NOT_FLUSHED || call->replicated != NULL ||
        !call_answer_fits(call, WBCACHE_NOT_FLUSHED, response)) {
        return false;
    }
    call->replicated = response;
    return true;
}

/* May @response come from a node that is too old for the operation of @call? Such a node does not ask the
 * group. It answers INVALID or, if it has users, that the user lacks a right that has no name. */
static bool call_was_not_understood(const struct call *call, const Wbrpc__Response *response)
{
    if (response->has_group || !client_op_is_on_hash(call->op)) {
        return false;
    }
    return response->status == STATUS_INVALID ||
           (response->status == STATUS_NO_PERMISSION && response->message != NULL &&
               strstr(response->message, " lacks the right for this") != NULL);
}

/* Was @call refused only because it was sent with an older number of groups than the map has now? A request
 * with keys that gets CROSS_GROUP is left to its owner, which must divide it. */
static bool call_missed_split(
    const struct wbcache *cache, const struct call *call, const Wbrpc__Response *response)
{
    if (call->groups_known >= cache->map.group_count) {
        return false;
    }
    if (response->status == STATUS_NOT_LEADER && call->node == CLUSTER_MAP_NO_NODE) {
        return response->leader == NULL || response->group != client_call_group(cache, call);
    }
    return response->status == STATUS_CROSS_GROUP && call->by_group;
}

/* Act on @response, the answer to @call. Returns true if the call has taken ownership of @response. */
static bool call_handle_answer(
    struct wbcache *cache, struct call *call, Wbrpc__Response *response, uint64_t now_ms)
{
    if (response->group_count > cache->map.group_count) {
        cluster_map_grow(&cache->map, response->group_count);
        cache->refresh_at_ms = now_ms;
    }
    if (call_missed_split(cache, call, response)) {
        int code = call->perhaps_done ? WBCACHE_UNKNOWN : WBCACHE_UNAVAILABLE;
        call_wait_again(cache, call, code, "the group has split", 0, now_ms);
        return false;
    }
    bool too_old = call_was_not_understood(call, response);
    if (too_old && !call->perhaps_done && client_op_is_row_write(call->op)) {
        char why[CLIENT_MESSAGE_BYTES];
        snprintf(why, sizeof why, "the node %.110s is too old for this operation: upgrade the cluster",
            cache->map.nodes[call->conn->node].address);
        client_call_finish(cache, call, WBCACHE_INVALID, why);
        return false;
    }
    /* The answer of an old node says nothing about an earlier attempt, which a newer leader may have
     * executed. */
    struct call_verdict verdict = call_judge_answer(
        call_traits_of(call), too_old && call->perhaps_done ? STATUS_UNKNOWN : response->status);
    call->perhaps_done = call->perhaps_done || verdict.perhaps_done;
    bool kept = false;
    if (call->kind == CALL_TOPOLOGY) {
        call_topology_answered(cache, call, verdict.code, response, now_ms);
    } else if (verdict.next == CALL_NEXT_REPORT) {
        kept = call_complete(cache, call, verdict.code, response);
    } else if (verdict.next == CALL_NEXT_REDIRECT && call->node == CLUSTER_MAP_NO_NODE) {
        call_follow_redirect(cache, call, response, now_ms);
    } else if (verdict.next == CALL_NEXT_RENUMBER) {
        call_retry_in_new_session(cache, call, verdict.code, response, now_ms);
    } else {
        kept = call_keep_replicated(call, response);
        call_retry_after_pause(cache, call, verdict.code, response, now_ms);
    }
    return kept;
}

enum client_frame client_call_answered(
    struct wbcache *cache, struct client_conn *conn, struct bytes payload, uint64_t now_ms)
{
    Wbrpc__Response *response = wbrpc__response__unpack(NULL, payload.len, payload.data);
    if (response == NULL) {
        return CLIENT_FRAME_INVALID;
    }
    if (response->id == 0 && response->status == STATUS_SHUTTING_DOWN) {
        wbrpc__response__free_unpacked(response, NULL);
        return CLIENT_FRAME_GOODBYE;
    }
    if (response->id == 0 && response->status == STATUS_TLS_REFUSED) {
        wbrpc__response__free_unpacked(response, NULL);
        return CLIENT_FRAME_NEEDS_TLS;
    }
    if (response->id == 0 && response->status == STATUS_OVERLOADED && conn->phase == CONN_HELLO) {
        conn->port_full = true;
    }
    bool kept = false;
    /* Ignore a response that matches no call: the answer to an abandoned attempt, or an error with id 0,
     * which the node sends before it closes the connection. */
    struct call *call = NULL;
    if (client_login_check(cache, conn, response, now_ms)) {
        call = call_by_id(cache, response->id);
    }
    if (call != NULL && call->conn == conn) {
        kept = call_handle_answer(cache, call, response, now_ms);
    }
    if (!kept) {
        wbrpc__response__free_unpacked(response, NULL);
    }
    return CLIENT_FRAME_ANSWER;
}

void client_calls_lost(struct wbcache *cache, struct client_conn *conn, bool failed, uint64_t now_ms)
{
    char why[CLIENT_MESSAGE_BYTES];
    snprintf(why, sizeof why, "connection to %.110s: %s", cache->map.nodes[conn->node].address, conn->error);
    list_for_each (it, tmp, &conn->calls) {
        struct call *call = list_entry(it, struct call, link);
        bool perhaps_received = call->end_offset <= conn->stream_sent && !conn->goodbye;
        struct call_verdict verdict = call_judge_lost(call_traits_of(call), perhaps_received);
        call->perhaps_done = call->perhaps_done || verdict.perhaps_done;
        if (verdict.next == CALL_NEXT_REPORT || call->kind == CALL_TOPOLOGY) {
            client_call_finish(cache, call, verdict.code, why);
        } else {
            call_wait_again(cache, call, verdict.code, why, 0, now_ms);
        }
    }
    list_for_each (it, tmp, &cache->waiting) {
        struct call *call = list_entry(it, struct call, link);
        if (failed && call->node == conn->node && !call_end_if_tls_refused(cache, call, conn)) {
            call->port_full = conn->port_full;
            client_call_finish(cache, call, WBCACHE_UNAVAILABLE, why);
        }
    }
}

void client_calls_recall(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms)
{
    list_for_each (it, tmp, &conn->calls) {
        struct call *call = list_entry(it, struct call, link);
        struct call_traits kin = call_traits_of(call);
        bool repeatable = !kin.write || kin.once;
        if (repeatable && call->node == CLUSTER_MAP_NO_NODE) {
            call->perhaps_done = call->kind == CALL_WRITE; /* the suspect node may still execute it */
            int code = call->perhaps_done ? WBCACHE_UNKNOWN : WBCACHE_UNAVAILABLE;
            call_wait_again(cache, call, code, "the leader does not answer", 0, now_ms);
        }
    }
}

/* ---- Time ---- */

void client_calls_expire(struct wbcache *cache, uint64_t now_ms)
{
    /* Ending one call can end others that wait for its session, so take the first call anew each time. */
    while (!list_empty(&cache->by_deadline)) {
        struct call *call = list_entry(cache->by_deadline.next, struct call, deadline_link);
        if (call->deadline_ms > now_ms) {
            return;
        }
        /* A request that is still in the output buffer counts as sent, because it may yet go out. */
        bool awaiting = call->state == CALL_ON_CONN;
        const char *message = awaiting ? "no answer by the deadline" : NULL;
        /* A wait that has been sent at least once ends as NOT_FLUSHED, even if its node is now
         * unreachable. */
        bool waited = call->kind == CALL_WAIT && call->generation != 0;
        int refusal = waited || call->replicated != NULL ? WBCACHE_NOT_FLUSHED : call->refusal;
        client_call_finish(
            cache, call, call_judge_deadline(call_traits_of(call), awaiting, refusal), message);
    }
}

uint64_t client_calls_next_ms(const struct wbcache *cache, uint64_t now_ms)
{
    uint64_t next_ms = UINT64_MAX;
    if (!list_empty(&cache->by_deadline)) {
        next_ms = list_entry(cache->by_deadline.next, struct call, deadline_link)->deadline_ms;
    }
    list_for_each (it, tmp, &cache->waiting) {
        const struct call *call = list_entry(it, struct call, link);
        if (call->due_ms < next_ms && call->due_ms > now_ms) {
            next_ms = call->due_ms;
        }
    }
    return next_ms;
}

void client_calls_drop(struct wbcache *cache)
{
    struct list *node;
    while ((node = list_pop_front(&cache->by_deadline)) != NULL) {
        struct call *call = list_entry(node, struct call, deadline_link);
        client_call_finish(cache, call, WBCACHE_CLOSED, NULL);
        if (call->owner == CALL_OF_BLOCKING) {
            client_call_free(cache, call);
        }
    }
    while ((node = list_pop_front(&cache->done)) != NULL) {
        client_call_free(cache, list_entry(node, struct call, link));
    }
    while ((node = list_pop_front(&cache->free_calls)) != NULL) {
        struct call *call = list_entry(node, struct call, link);
        buf_deinit(&call->body);
        free(call);
    }
    free(cache->places);
    free(cache->free_places);
}
