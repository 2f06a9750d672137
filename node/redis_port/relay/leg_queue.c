#include "node/redis_port/relay/leg_queue.h"

#include <stdlib.h>
#include <string.h>

#include "node/redis_port/keyed.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* The answer to a leg that has written nothing, while an earlier write of its client is in doubt. */
struct held_answer {
    struct relay_message answer;
    uint8_t bytes[]; /* its body and its versions */
};

/* ---- Legs ---- */

/* The arrows of the drawing in lane.h. An answer can return a leg from any state, also late or twice. */
static bool leg_may_move(const struct redis_leg *p, enum redis_leg_state to)
{
    switch (to) {
    case REDIS_LEG_UNSENT:
        return true;
    case REDIS_LEG_SENT:
        return p->state == REDIS_LEG_UNSENT && !p->overtaken;
    case REDIS_LEG_DOUBTFUL:
        return p->state != REDIS_LEG_UNSENT && p->kind == REDIS_LEG_WRITE;
    case REDIS_LEG_ASKED:
        return p->state == REDIS_LEG_DOUBTFUL && p->session != 0;
    case REDIS_LEG_PARKED:
        return p->state == REDIS_LEG_UNSENT && !leg_is_long(p);
    }
    return false;
}

/* Add @change to the counts that include @p in its present state. */
static inline void count_leg(struct leg_queue *q, const struct redis_leg *p, int change)
{
    q->in_state[p->state] += (uint64_t)change;
    if (leg_is_long(p)) {
        return;
    }
    p->flow->n += (uint32_t)change;
    if (p->state == REDIS_LEG_SENT) {
        p->flow->sent += (uint32_t)change;
    } else if (p->state == REDIS_LEG_PARKED) {
        p->flow->parked += (uint32_t)change;
    }
    if (p->flow->parked > 0 && p->flow->parked == p->flow->n) {
        q->round_due = true;
    }
}

void leg_move(struct leg_queue *q, struct redis_leg *p, enum redis_leg_state to)
{
    CHECK(leg_may_move(p, to) && q->in_state[p->state] > 0);
    q->totals->window_bytes -= p->window_bytes;
    q->window_bytes -= p->window_bytes;
    p->window_bytes = 0;
    count_leg(q, p, -1);
    p->state = to;
    count_leg(q, p, 1);
}

static uint64_t leg_key_bits(const struct redis_leg *p)
{
    uint64_t bits = 0;
    for (uint32_t i = 0; i < p->n_keys && bits != UINT64_MAX; i++) {
        bits |= UINT64_C(1) << (bytes_hash(p->keys[i].key, 0) % 64);
    }
    return bits;
}

static bool legs_share_key(const struct redis_leg *a, const struct redis_leg *b)
{
    if ((a->key_bits & b->key_bits) == 0) {
        return false;
    }
    const struct redis_leg *fewer = a->n_keys < b->n_keys ? a : b, *more = fewer == a ? b : a;
    for (uint32_t i = 0; i < fewer->n_keys; i++) {
        if (bsearch(&fewer->keys[i], more->keys, more->n_keys, sizeof *more->keys, redis_compare_key_uses) !=
            NULL) {
            return true;
        }
    }
    return false;
}

void leg_mark_overtaken(struct redis_leg *p, bool scripts_share)
{
    for (struct list *it = p->flow->legs.next; it != &p->flow_link; it = it->next) {
        struct redis_leg *earlier = list_entry(it, struct redis_leg, flow_link);
        if (earlier->state == REDIS_LEG_PARKED && p->state == REDIS_LEG_SENT) {
            continue; /* they are of one round, and the back defers all that must follow a deferred command */
        }
        if (legs_share_key(earlier, p) || (scripts_share && (p->has_script || earlier->has_script))) {
            earlier->overtaken = !leg_is_long(earlier);
        }
    }
}

bool leg_must_follow(const struct redis_leg *p)
{
    for (const struct list *it = p->flow->legs.next; it != &p->flow_link; it = it->next) {
        const struct redis_leg *earlier = list_entry(it, const struct redis_leg, flow_link);
        bool may_share = p->has_script || earlier->has_script || legs_share_key(earlier, p);
        if (earlier->kind == REDIS_LEG_WRITE || (may_share && !leg_is_long(earlier))) {
            return true;
        }
    }
    return false;
}

/* Ignore all answers about the last try of @p. */
static void forget_try(struct leg_queue *q, struct redis_leg *p)
{
    if (p->id != 0) {
        hash_table_remove(&q->totals->by_id, &p->in_table);
        p->id = 0;
    }
    free(p->held);
    p->held = NULL;
}

void leg_hold_answer(struct redis_leg *p, const struct relay_message *answer)
{
    struct bytes body = answer->body, versions = answer->versions;
    free(p->held);
    p->held = xmalloc(sizeof *p->held + body.len + versions.len);
    p->held->answer = *answer;
    p->held->answer.user = (struct bytes){0};
    p->held->answer.body = bytes_of(memcpy(p->held->bytes, body.data, body.len), body.len);
    if (versions.len > 0) {
        p->held->answer.versions.data = memcpy(p->held->bytes + body.len, versions.data, versions.len);
    }
}

void leg_unlink(struct leg_queue *q, struct redis_leg *p)
{
    forget_try(q, p);
    list_remove(&p->link);
    list_remove(&p->numbered);
    list_remove(&p->flow_link);
    count_leg(q, p, -1);
    q->totals->window_bytes -= p->window_bytes;
    q->window_bytes -= p->window_bytes;
    q->totals->legs_n--;
    q->due = true;
}

void leg_finish(struct leg_queue *q, struct redis_leg *p, const struct relay_message *answer)
{
    leg_unlink(q, p);
    p->done(p, answer);
}

void leg_fail(struct leg_queue *q, struct redis_leg *p, const char *reply)
{
    leg_finish(q, p, &(struct relay_message){.decided = false, .body = bytes_from_text(reply)});
}

void leg_fail_late(struct leg_queue *q, struct redis_leg *p)
{
    if (p->kind == REDIS_LEG_WRITE && p->state != REDIS_LEG_UNSENT) {
        leg_mark_overtaken(p, true);
        leg_fail(q, p, "-UNKNOWN no leader has confirmed the write in time; it may still be executed\r\n");
    } else if (p->kind == REDIS_LEG_CLEAR && p->was_sent) {
        leg_fail(q, p, "-UNKNOWN not all keys were deleted, because no leader has answered in time\r\n");
    } else {
        leg_fail(q, p, "-CLUSTERDOWN no leader has answered in time; nothing was done\r\n");
    }
}

void leg_renew(const struct leg_queue *q, struct redis_leg *p, uint64_t from_ms)
{
    uint64_t deadline_ms = from_ms + q->totals->context->config.request_timeout_ms;
    if (deadline_ms > p->deadline_ms) {
        p->deadline_ms = deadline_ms;
    }
}

void leg_return(struct leg_queue *q, struct redis_leg *p)
{
    const struct redis_context *context = q->totals->context;
    if (leg_is_long(p) && p->state == REDIS_LEG_SENT && p->deadline_ms <= context->now_ms) {
        leg_renew(q, p, context->now_ms);
    }
    leg_move(q, p, REDIS_LEG_UNSENT);
    list_remove(&p->numbered);
    q->due = true;
}

/* ---- Rounds ---- */

static bool client_has_room(const struct leg_queue *q, const struct redis_leg *p)
{
    const struct redis_port_config *config = &q->totals->context->config;
    return config->ops->client_has_room(config->data, p->request);
}

bool leg_must_park(const struct leg_queue *q, const struct redis_leg *p)
{
    return !leg_is_long(p) && (p->flow->stopped || (p->flow->sent == 0 && !client_has_room(q, p)));
}

static void park_leg(struct leg_queue *q, struct redis_leg *p)
{
    if (p->flow->parked == 0) {
        list_push_back(&q->parked_flows, &p->flow->link);
    }
    forget_try(q, p);
    leg_move(q, p, REDIS_LEG_PARKED);
    list_remove(&p->link);
}

/* Put the first @n short legs of @flow at the end of the lane, in their order. */
static void release_legs(struct leg_queue *q, struct redis_flow *flow, uint32_t n)
{
    for (struct list *it = flow->legs.next; it != &flow->legs && n > 0; it = it->next) {
        struct redis_leg *p = list_entry(it, struct redis_leg, flow_link);
        if (leg_is_long(p)) {
            continue;
        }
        if (p->state == REDIS_LEG_PARKED) {
            leg_move(q, p, REDIS_LEG_UNSENT);
            leg_renew(q, p, flow->blocked_ms > q->served_ms ? flow->blocked_ms : q->served_ms);
        }
        list_remove(&p->link);
        list_push_back(&q->legs, &p->link);
        n--;
    }
    flow->stopped = flow->deferred = false;
    if (flow->parked == 0) {
        list_remove(&flow->link);
    }
}

static const struct redis_leg *first_short_leg(const struct redis_flow *flow)
{
    const struct list *it = flow->legs.next;
    while (leg_is_long(list_entry(it, const struct redis_leg, flow_link))) {
        it = it->next;
    }
    return list_entry(it, const struct redis_leg, flow_link);
}

void leg_queue_begin_rounds(struct leg_queue *q)
{
    list_for_each (it, next, &q->parked_flows) {
        struct redis_flow *flow = list_entry(it, struct redis_flow, link);
        if (flow->parked < flow->n) {
            continue;
        }
        if (!client_has_room(q, first_short_leg(flow))) {
            flow->blocked_ms = q->totals->context->now_ms;
            continue;
        }
        uint32_t n = flow->deferred ? flow->answered : 2 * flow->released;
        n = n < flow->parked ? n : flow->parked;
        flow->released = n > 0 ? n : 1;
        release_legs(q, flow, flow->released);
    }
    q->round_due = false;
}

/* ---- From the lane ---- */

void leg_link(struct leg_queue *q, struct redis_leg *p)
{
    p->state = REDIS_LEG_UNSENT;
    p->window_bytes = 0;
    p->key_bits = leg_key_bits(p);
    list_init(&p->numbered);
    list_push_back(&q->legs, &p->link);
    p->flow = redis_conn_flow(p->conn, p->group);
    list_push_back(&p->flow->legs, &p->flow_link);
    count_leg(q, p, 1);
    q->totals->legs_n++;
    if (p->flow->parked > 0 && !leg_is_long(p)) {
        park_leg(q, p);
    }
}

bool leg_begin_try(struct leg_queue *q, struct redis_leg *p, uint64_t id)
{
    forget_try(q, p);
    p->id = id;
    p->was_sent = true;
    hash_table_insert(&q->totals->by_id, &p->in_table, id);
    bool opens_round = !leg_is_long(p) && p->flow->sent == 0;
    if (opens_round) {
        p->flow->answered = 0;
    }
    leg_move(q, p, REDIS_LEG_SENT);
    return opens_round;
}

void leg_take_window(struct leg_queue *q, struct redis_leg *p, size_t bytes)
{
    p->window_bytes = bytes;
    q->window_bytes += bytes;
    q->totals->window_bytes += bytes;
}

void leg_stop_flow(struct leg_queue *q, struct redis_leg *p)
{
    p->flow->stopped = true;
    park_leg(q, p);
}

void leg_defer(struct leg_queue *q, struct redis_leg *p)
{
    p->overtaken = false; /* the group has kept the later legs that have run off its keys */
    p->flow->deferred = true;
    leg_return(q, p);
    leg_stop_flow(q, p);
}

void leg_queue_unpark(struct leg_queue *q, enum unparking which)
{
    list_for_each (it, next, &q->parked_flows) {
        struct redis_flow *flow = list_entry(it, struct redis_flow, link);
        if (which == UNPARK_ALL || first_short_leg(flow)->conn->closed) {
            release_legs(q, flow, UINT32_MAX);
        }
    }
}

/* ---- The queue ---- */

void leg_queue_settle(struct leg_queue *q)
{
    list_for_each (it, next, &q->legs) {
        struct redis_leg *p = list_entry(it, struct redis_leg, link);
        if (leg_must_follow(p)) {
            forget_try(q, p);
        } else if (p->held != NULL) {
            struct held_answer *held = p->held;
            p->held = NULL;
            leg_finish(q, p, &held->answer);
            free(held);
        }
    }
}

void leg_queue_init(struct leg_queue *q, struct leg_totals *totals)
{
    *q = (struct leg_queue){.totals = totals};
    list_init(&q->legs);
    list_init(&q->parked_flows);
}
