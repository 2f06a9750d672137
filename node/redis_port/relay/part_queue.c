#include "node/redis_port/relay/part_queue.h"

#include <stdlib.h>
#include <string.h>

#include "node/redis_port/keyed.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* The answer to a part that has written nothing, while an earlier write of its client is in doubt. */
struct held_answer {
    struct relay_message answer;
    uint8_t bytes[]; /* its body and its versions */
};

/* ---- Parts ---- */

/* The arrows of the drawing in lane.h. An answer can return a part from any state, also late or twice. */
static bool part_may_move(const struct redis_part *p, enum redis_part_state to)
{
    switch (to) {
    case REDIS_PART_UNSENT:
        return true;
    case REDIS_PART_SENT:
        return p->state == REDIS_PART_UNSENT && !p->overtaken;
    case REDIS_PART_DOUBTFUL:
        return p->state != REDIS_PART_UNSENT && p->kind == REDIS_PART_WRITE;
    case REDIS_PART_ASKED:
        return p->state == REDIS_PART_DOUBTFUL && p->session != 0;
    case REDIS_PART_PARKED:
        return p->state == REDIS_PART_UNSENT && !part_is_long(p);
    }
    return false;
}

/* Add @change to the counts that include @p in its present state. */
static inline void count_part(struct part_queue *q, const struct redis_part *p, int change)
{
    q->in_state[p->state] += (uint64_t)change;
    if (part_is_long(p)) {
        return;
    }
    p->flow->n += (uint32_t)change;
    if (p->state == REDIS_PART_SENT) {
        p->flow->sent += (uint32_t)change;
    } else if (p->state == REDIS_PART_PARKED) {
        p->flow->parked += (uint32_t)change;
    }
    if (p->flow->parked > 0 && p->flow->parked == p->flow->n) {
        q->round_due = true;
    }
}

void part_move(struct part_queue *q, struct redis_part *p, enum redis_part_state to)
{
    CHECK(part_may_move(p, to) && q->in_state[p->state] > 0);
    q->totals->window_bytes -= p->window_bytes;
    q->window_bytes -= p->window_bytes;
    p->window_bytes = 0;
    count_part(q, p, -1);
    p->state = to;
    count_part(q, p, 1);
}

static uint64_t part_key_bits(const struct redis_part *p)
{
    uint64_t bits = 0;
    for (uint32_t i = 0; i < p->n_keys && bits != UINT64_MAX; i++) {
        bits |= UINT64_C(1) << (bytes_hash(p->keys[i].key, 0) % 64);
    }
    return bits;
}

static bool parts_share_key(const struct redis_part *a, const struct redis_part *b)
{
    if ((a->key_bits & b->key_bits) == 0) {
        return false;
    }
    const struct redis_part *fewer = a->n_keys < b->n_keys ? a : b, *more = fewer == a ? b : a;
    for (uint32_t i = 0; i < fewer->n_keys; i++) {
        if (bsearch(&fewer->keys[i], more->keys, more->n_keys, sizeof *more->keys, redis_compare_key_uses) !=
            NULL) {
            return true;
        }
    }
    return false;
}

void part_mark_overtaken(struct redis_part *p, bool scripts_share)
{
    for (struct list *it = p->flow->parts.next; it != &p->flow_link; it = it->next) {
        struct redis_part *earlier = list_entry(it, struct redis_part, flow_link);
        if (earlier->state == REDIS_PART_PARKED && p->state == REDIS_PART_SENT) {
            continue; /* they are of one round, and the back defers all that must follow a deferred command */
        }
        if (parts_share_key(earlier, p) || (scripts_share && (p->has_script || earlier->has_script))) {
            earlier->overtaken = !part_is_long(earlier);
        }
    }
}

bool part_must_follow(const struct redis_part *p)
{
    for (const struct list *it = p->flow->parts.next; it != &p->flow_link; it = it->next) {
        const struct redis_part *earlier = list_entry(it, const struct redis_part, flow_link);
        bool may_share = p->has_script || earlier->has_script || parts_share_key(earlier, p);
        if (earlier->kind == REDIS_PART_WRITE || (may_share && !part_is_long(earlier))) {
            return true;
        }
    }
    return false;
}

/* Ignore all answers about the last try of @p. */
static void forget_try(struct part_queue *q, struct redis_part *p)
{
    if (p->id != 0) {
        hash_table_remove(&q->totals->by_id, &p->in_table);
        p->id = 0;
    }
    free(p->held);
    p->held = NULL;
}

void part_hold_answer(struct redis_part *p, const struct relay_message *answer)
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

void part_unlink(struct part_queue *q, struct redis_part *p)
{
    forget_try(q, p);
    list_remove(&p->link);
    list_remove(&p->numbered);
    list_remove(&p->flow_link);
    count_part(q, p, -1);
    q->totals->window_bytes -= p->window_bytes;
    q->window_bytes -= p->window_bytes;
    q->totals->parts_n--;
    q->due = true;
}

void part_finish(struct part_queue *q, struct redis_part *p, const struct relay_message *answer)
{
    part_unlink(q, p);
    p->done(p, answer);
}

void part_fail(struct part_queue *q, struct redis_part *p, const char *reply)
{
    part_finish(q, p, &(struct relay_message){.decided = false, .body = bytes_from_text(reply)});
}

void part_fail_late(struct part_queue *q, struct redis_part *p)
{
    if (p->kind == REDIS_PART_WRITE && p->state != REDIS_PART_UNSENT) {
        part_mark_overtaken(p, true);
        part_fail(q, p, "-UNKNOWN no leader has confirmed the write in time; it may still be executed\r\n");
    } else if (p->kind == REDIS_PART_CLEAR && p->was_sent) {
        part_fail(q, p, "-UNKNOWN not all keys were deleted, because no leader has answered in time\r\n");
    } else {
        part_fail(q, p, "-CLUSTERDOWN no leader has answered in time; nothing was done\r\n");
    }
}

void part_renew(const struct part_queue *q, struct redis_part *p, uint64_t from_ms)
{
    uint64_t deadline_ms = from_ms + q->totals->context->config.request_timeout_ms;
    if (deadline_ms > p->deadline_ms) {
        p->deadline_ms = deadline_ms;
    }
}

void part_return(struct part_queue *q, struct redis_part *p)
{
    const struct redis_context *context = q->totals->context;
    if (part_is_long(p) && p->state == REDIS_PART_SENT && p->deadline_ms <= context->now_ms) {
        part_renew(q, p, context->now_ms);
    }
    part_move(q, p, REDIS_PART_UNSENT);
    list_remove(&p->numbered);
    q->due = true;
}

/* ---- Rounds ---- */

static bool client_has_room(const struct part_queue *q, const struct redis_part *p)
{
    const struct redis_port_config *config = &q->totals->context->config;
    return config->ops->client_has_room(config->data, p->request);
}

bool part_must_park(const struct part_queue *q, const struct redis_part *p)
{
    return !part_is_long(p) && (p->flow->stopped || (p->flow->sent == 0 && !client_has_room(q, p)));
}

static void park_part(struct part_queue *q, struct redis_part *p)
{
    if (p->flow->parked == 0) {
        list_push_back(&q->parked_flows, &p->flow->link);
    }
    forget_try(q, p);
    part_move(q, p, REDIS_PART_PARKED);
    list_remove(&p->link);
}

/* Put the first @n short parts of @flow at the end of the lane, in their order. */
static void release_parts(struct part_queue *q, struct redis_flow *flow, uint32_t n)
{
    for (struct list *it = flow->parts.next; it != &flow->parts && n > 0; it = it->next) {
        struct redis_part *p = list_entry(it, struct redis_part, flow_link);
        if (part_is_long(p)) {
            continue;
        }
        if (p->state == REDIS_PART_PARKED) {
            part_move(q, p, REDIS_PART_UNSENT);
            part_renew(q, p, flow->blocked_ms > q->served_ms ? flow->blocked_ms : q->served_ms);
        }
        list_remove(&p->link);
        list_push_back(&q->parts, &p->link);
        n--;
    }
    flow->stopped = flow->deferred = false;
    if (flow->parked == 0) {
        list_remove(&flow->link);
    }
}

static const struct redis_part *first_short_part(const struct redis_flow *flow)
{
    const struct list *it = flow->parts.next;
    while (part_is_long(list_entry(it, const struct redis_part, flow_link))) {
        it = it->next;
    }
    return list_entry(it, const struct redis_part, flow_link);
}

void part_queue_begin_rounds(struct part_queue *q)
{
    list_for_each (it, next, &q->parked_flows) {
        struct redis_flow *flow = list_entry(it, struct redis_flow, link);
        if (flow->parked < flow->n) {
            continue;
        }
        if (!client_has_room(q, first_short_part(flow))) {
            flow->blocked_ms = q->totals->context->now_ms;
            continue;
        }
        uint32_t n = flow->deferred ? flow->answered : 2 * flow->released;
        n = n < flow->parked ? n : flow->parked;
        flow->released = n > 0 ? n : 1;
        release_parts(q, flow, flow->released);
    }
    q->round_due = false;
}

/* ---- From the lane ---- */

void part_link(struct part_queue *q, struct redis_part *p)
{
    p->state = REDIS_PART_UNSENT;
    p->window_bytes = 0;
    p->key_bits = part_key_bits(p);
    list_init(&p->numbered);
    list_push_back(&q->parts, &p->link);
    p->flow = redis_conn_flow(p->conn, p->group);
    list_push_back(&p->flow->parts, &p->flow_link);
    count_part(q, p, 1);
    q->totals->parts_n++;
    if (p->flow->parked > 0 && !part_is_long(p)) {
        park_part(q, p);
    }
}

bool part_begin_try(struct part_queue *q, struct redis_part *p, uint64_t id)
{
    forget_try(q, p);
    p->id = id;
    p->was_sent = true;
    hash_table_insert(&q->totals->by_id, &p->in_table, id);
    bool opens_round = !part_is_long(p) && p->flow->sent == 0;
    if (opens_round) {
        p->flow->answered = 0;
    }
    part_move(q, p, REDIS_PART_SENT);
    return opens_round;
}

void part_take_window(struct part_queue *q, struct redis_part *p, size_t bytes)
{
    p->window_bytes = bytes;
    q->window_bytes += bytes;
    q->totals->window_bytes += bytes;
}

void part_stop_flow(struct part_queue *q, struct redis_part *p)
{
    p->flow->stopped = true;
    park_part(q, p);
}

void part_defer(struct part_queue *q, struct redis_part *p)
{
    p->overtaken = false; /* the group has kept the later parts that have run off its keys */
    p->flow->deferred = true;
    part_return(q, p);
    part_stop_flow(q, p);
}

void part_queue_unpark(struct part_queue *q, enum unparking which)
{
    list_for_each (it, next, &q->parked_flows) {
        struct redis_flow *flow = list_entry(it, struct redis_flow, link);
        if (which == UNPARK_ALL || first_short_part(flow)->conn->closed) {
            release_parts(q, flow, UINT32_MAX);
        }
    }
}

/* ---- The queue ---- */

void part_queue_settle(struct part_queue *q)
{
    list_for_each (it, next, &q->parts) {
        struct redis_part *p = list_entry(it, struct redis_part, link);
        if (part_must_follow(p)) {
            forget_try(q, p);
        } else if (p->held != NULL) {
            struct held_answer *held = p->held;
            p->held = NULL;
            part_finish(q, p, &held->answer);
            free(held);
        }
    }
}

void part_queue_init(struct part_queue *q, struct part_totals *totals)
{
    *q = (struct part_queue){.totals = totals};
    list_init(&q->parts);
    list_init(&q->parked_flows);
}
