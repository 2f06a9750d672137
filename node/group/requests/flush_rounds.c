#include "node/group/requests/flush_rounds.h"

#include <stdlib.h>
#include <string.h>

#include "node/group/database/change_watch.h"
#include "proto/base/alloc.h"

enum {
    ASK_AGAIN_MS = 100,
    OUTAGE_MS = 250,      /* a shorter one is only a new connection */
    WATCH_MAX_MS = 1000,  /* a watch that is later is not waited for */
    WATCH_PAUSE_MS = 2,   /* limits what rounds cost the database */
    LOCKED_MAX_MS = 1000, /* nor are rows that others keep locked for longer */
    /* A row that is refused because of another row is tried so often, with these pauses. */
    HOPEFUL_ATTEMPTS = 3,
    HOPEFUL_PAUSE_MS = 40,
    HOPEFUL_AGE_MS = 10000,
    HOPEFUL_ROWS_MAX = 1000,
};

struct round_question {
    struct list link; /* in flush_rounds.questions */
    uint64_t node_id;
    struct round_message message;
    struct round_work work;
};

/* ---- Messages ---- */

struct bytes round_message_encode(const struct round_message *m, uint8_t room[ROUND_MESSAGE_BYTES])
{
    room[0] = (uint8_t)m->kind;
    room[1] = (uint8_t)(m->is_answer + m->goes_on);
    store_be32(room + 2, m->asker);
    store_be32(room + 6, m->answerer);
    store_be32(room + 10, (uint32_t)(m->token >> 32));
    store_be32(room + 14, (uint32_t)m->token);
    return bytes_of(room, ROUND_MESSAGE_BYTES);
}

bool round_message_decode(struct bytes encoded, struct round_message *out)
{
    if (encoded.len != ROUND_MESSAGE_BYTES || encoded.data[0] >= ROUND_KINDS || encoded.data[1] > 2) {
        return false;
    }
    *out = (struct round_message){.kind = encoded.data[0],
        .is_answer = encoded.data[1] != 0,
        .goes_on = encoded.data[1] == 2,
        .asker = load_be32(encoded.data + 2),
        .answerer = load_be32(encoded.data + 6),
        .token = load_be64(encoded.data + 10)};
    return out->asker < LIMIT_GROUPS && out->answerer < LIMIT_GROUPS;
}

/* Nodes of an older release know no rounds. So below their level, only this group takes part. */
static bool group_asks_others(const struct group_context *g)
{
    return g->siblings != NULL && g->siblings->n > 1 && g->state.level >= LEVEL_FLUSH_ROUNDS &&
           g->env.send_round != NULL;
}

static void send_message(struct flush_rounds *f, uint64_t node_id, const struct round_message *m)
{
    const struct group_context *g = f->order->context;
    uint8_t room[ROUND_MESSAGE_BYTES];
    if (group_asks_others(g) || (m->is_answer && m->asker != g->config.group)) {
        g->env.send_round(g->env.data, node_id, round_message_encode(m, room));
    } else {
        flush_rounds_on_message(f, g->config.node_id, m);
    }
}

/* ---- One group's work ---- */

static bool flush_is_stopped(const struct group_context *g)
{
    const enum flush_error_class class = g->flush.last_error.class;
    return g->state.control.paused ||
           (group_flush_error(g) != NULL && g->now_ms >= g->flush.error_since_ms + OUTAGE_MS &&
               (class == FLUSH_ERROR_OUTAGE || class == FLUSH_ERROR_HALT || class == FLUSH_ERROR_FENCED));
}

static struct round_work work_begin(struct group_context *g)
{
    return (struct round_work){.begun_ms = g->now_ms,
        .stamp_ms = group_stamp(g),
        .seq = g->overlay.last_seq,
        .progress_ms = g->now_ms};
}

/* May @q only have overtaken another row? An earlier round may have spent its attempts, even before that
 * other row was written. So a young row is also tried until it fails well after the beginning of @w. */
static bool quarantine_is_hopeful(const struct state_quarantine *q, const struct round_work *w)
{
    const bool is_young = q->dirty_stamp_ms + HOPEFUL_AGE_MS > w->stamp_ms;
    return state_entry_row(q->entry) != NULL && sqlstate_concerns_another_row(q->sqlstate) &&
           (q->attempts < HOPEFUL_ATTEMPTS ||
               (is_young && q->refused_stamp_ms < w->stamp_ms + 2 * (uint64_t)HOPEFUL_PAUSE_MS));
}

/* Has @e a parent, in any group, that is about to be inserted? */
static bool parent_is_on_its_way(
    const struct group_context *g, const struct state_entry *e, const struct round_work *w)
{
    const struct map *map = state_entry_row(e)->map;
    const struct value *value = state_entry_sent_value(e);
    if (value == NULL || map->def->n_references == 0 || (e->has_value && e->type != map->kind->row_type)) {
        return false;
    }
    struct bytes texts[MAP_FIELDS_MAX];
    struct buf key = {0};
    bool found = false;
    map_split_value(map, state_entry_key(e), value_bytes(value), texts);
    for (size_t i = 0; !found && i < map->def->n_references; i++) {
        const struct group_context *owner =
            map_parent_key(map, i, texts, &key) ? group_of_key(g, buf_bytes(&key)) : NULL;
        const struct state_entry *parent = owner != NULL ? state_find(&owner->state, buf_bytes(&key)) : NULL;
        if (parent == NULL || !state_entry_is_to_be_inserted(parent) || parent->pin->aside != NULL ||
            owner->state.control.paused) {
            continue;
        }
        const struct state_quarantine *q = state_entry_quarantine(parent);
        found = parent != e && (q == NULL || quarantine_is_hopeful(q, w));
    }
    buf_deinit(&key);
    return found;
}

/* Have the hopeful rows of @w tried again. Returns the sum of their attempts. With @follows_parents, a child
 * saves its attempts until its parent has passed or failed. */
static uint64_t retry_hopeful_rows(struct group_context *g, const struct round_work *w, bool follows_parents)
{
    struct list *head = &g->state.quarantine.rows, *it = head->prev;
    uint64_t left = 0;
    for (unsigned i = 0; it != head && i < HOPEFUL_ROWS_MAX; it = it->prev, i++) {
        struct state_quarantine *q = list_entry(it, struct state_quarantine, link);
        if (q->first_dirty > w->index || !quarantine_is_hopeful(q, w)) {
            continue;
        }
        left += q->attempts;
        const uint64_t due_ms = q->refused_stamp_ms + (q->attempts > 1 ? HOPEFUL_PAUSE_MS : 0);
        if (!q->retry_now && state_entry_batch(q->entry) == NULL && group_stamp(g) >= due_ms &&
            !(follows_parents && parent_is_on_its_way(g, q->entry, w))) {
            q->retry_now = true;
            g->state.quarantine.changes++;
        }
    }
    return left;
}

static bool rows_are_briefly_locked(struct group_context *g, const struct round_work *w)
{
    const struct state *s = &g->state;
    return state_flushed_index(s) < w->index && g->now_ms < w->begun_ms + LOCKED_MAX_MS &&
           list_entry(s->aside.all.prev, struct state_aside, link)->dirty_stamp_ms + LOCKED_MAX_MS >
               group_stamp(g);
}

static bool work_flush(struct flush_rounds *f, struct round_work *w, enum round_kind kind)
{
    struct group_context *g = f->order->context;
    if (w->index == 0 && overlay_newest_upto(&g->overlay, w->seq) != NULL) {
        return false;
    }
    if (w->index == 0) {
        w->index = g->state.applied_index;
    }
    if (w->index > f->urgent_index) {
        f->urgent_index = w->index;
    }
    const uint64_t passed = state_passed_index(&g->state);
    const uint64_t left =
        passed < w->index ? passed - w->index : retry_hopeful_rows(g, w, kind == ROUND_FLUSH);
    if (left != w->left) {
        w->left = left;
        w->progress_ms = g->now_ms;
    }
    return flush_is_stopped(g) || (left == 0 && !rows_are_briefly_locked(g, w));
}

static bool work_reflect(
    const struct group_context *g, const struct round_work *w, struct change_watch *watch)
{
    if (watch == NULL || !watch->hears || !watch->triggers.on_tables || watch->known_ms == 0 ||
        g->now_ms > w->begun_ms + WATCH_MAX_MS) {
        return true;
    }
    /* A question of the watch from the same millisecond may be older than the commit. */
    const uint64_t from_ms = w->begun_ms + 1, allowed_ms = watch->asked_ms + WATCH_PAUSE_MS;
    if (watch->asked_ms < from_ms) {
        change_watch_ask_from(watch, allowed_ms > from_ms ? allowed_ms : from_ms);
    }
    return watch->known_ms >= from_ms && !changed_members_are_pending(&g->changed_members);
}

/* ---- Questions of any group ---- */

static void round_question_free(struct round_question *q)
{
    list_remove(&q->link);
    free(q);
}

static void take_question(struct flush_rounds *f, uint64_t node_id, const struct round_message *m)
{
    list_for_each (it, next, &f->questions) {
        struct round_question *q = list_entry(it, struct round_question, link);
        if (q->message.asker == m->asker && q->message.kind == m->kind) {
            if (q->message.token >= m->token) {
                return;
            }
            round_question_free(q);
        }
    }
    struct round_question *q = xmalloc(sizeof *q);
    *q = (struct round_question){.node_id = node_id, .message = *m};
    list_push_back(&f->questions, &q->link);
}

/* Without the lease, another leader may have acknowledged writes. */
static void answer_questions(struct flush_rounds *f, struct change_watch *watch)
{
    struct group_context *g = f->order->context;
    list_for_each (it, next, &f->questions) {
        struct round_question *q = list_entry(it, struct round_question, link);
        if (q->work.begun_ms == 0) {
            q->work = work_begin(g); /* not before: between turns, the group's clock stands still */
        }
        const uint64_t left = q->work.left;
        struct round_message answer = q->message;
        answer.is_answer = true;
        answer.answerer = g->config.group;
        answer.goes_on = !(answer.kind == ROUND_FLUSH ? work_flush(f, &q->work, ROUND_FLUSH)
                                                      : work_reflect(g, &q->work, watch));
        if (answer.goes_on) {
            if (left != 0 && q->work.left != left) {
                send_message(f, q->node_id, &answer);
            }
            continue;
        }
        if (q->message.asker != g->config.group && !g->env.lease_valid(g->env.data)) {
            request_queue_want_barrier(f->order->queue);
            continue;
        }
        send_message(f, q->node_id, &answer);
        round_question_free(q);
    }
}

/* ---- This group's rounds ---- */

static uint64_t round_token(const struct flush_rounds *f, enum round_kind kind)
{
    return f->order->context->term << 32 | (f->of[kind].begun & UINT32_MAX);
}

void flush_rounds_on_message(struct flush_rounds *f, uint64_t node_id, const struct round_message *m)
{
    struct group_context *g = f->order->context;
    if (!group_serves(g)) {
        return;
    }
    if (m->is_answer && m->token == round_token(f, m->kind)) {
        f->of[m->kind].answered[m->answerer] |= !m->goes_on;
        f->of[m->kind].heard = true;
    } else if (!m->is_answer && (m->kind == ROUND_REFLECT || m->asker != g->config.group)) {
        take_question(f, node_id, m);
    }
    group_wake(g);
    group_wake_at(g, g->now_ms);
}

bool flush_rounds_work(const struct flush_rounds *f, enum round_kind kind)
{
    const struct group_context *g = f->order->context;
    const struct flush_round *round = &f->of[kind];
    return !flush_is_stopped(g) &&
           (round->begun == round->ended || g->now_ms < round->own.progress_ms + ROUND_LATE_MS);
}

bool flush_rounds_wait(struct flush_rounds *f, enum round_kind kind, struct group_request *r)
{
    if (!flush_rounds_work(f, kind)) {
        return false;
    }
    request_order_postpone(f->order, r, REQUEST_WAIT_CASCADE, &f->of[kind].waiting);
    return true;
}

void flush_rounds_hold_answer(struct flush_rounds *f, struct group_request *r, uint64_t index)
{
    const uint64_t now_ms = f->order->context->now_ms;
    r->index = index;
    if (r->durability != GROUP_FLUSHED && r->deadline_ms > now_ms) {
        r->deadline_ms -= (r->deadline_ms - now_ms) / 2; /* the client must still learn that it has run */
    }
    request_move(r, REQUEST_WAIT_FLUSH, &f->of[ROUND_REFLECT].waiting);
}

/* Let the requests go on, but answers only up to @index. */
static void release_requests(struct flush_rounds *f, struct flush_round *round, uint64_t index)
{
    list_for_each (it, next, &round->waiting) {
        struct group_request *r = list_entry(it, struct group_request, link);
        if (r->progress.state == REQUEST_WAIT_CASCADE) {
            request_make_ready(r);
        } else if (r->index <= index) {
            list_remove(&r->related);
            flush_waiters_add_or_finish(f->flush_waiters, r, r->index);
        }
        group_wake_at(f->order->context, f->order->context->now_ms);
    }
}

static void round_begin(struct flush_rounds *f, enum round_kind kind)
{
    struct group_context *g = f->order->context;
    struct flush_round *round = &f->of[kind];
    round->begun++;
    round->wanted = false;
    round->own = work_begin(g);
    round->last_request = f->order->queue->last_number;
    round->asked_ms = 0;
    memset(round->answered, 0, sizeof round->answered);
    round->flushed = false;
}

static bool round_has_answers(const struct group_context *g, const struct flush_round *round)
{
    return group_asks_others(g) ? memchr(round->answered, false, g->siblings->n) == NULL
                                : round->answered[g->config.group];
}

static void round_advance(struct flush_rounds *f, enum round_kind kind)
{
    struct group_context *g = f->order->context;
    struct flush_round *round = &f->of[kind];
    if (round->heard) {
        round->heard = false;
        round->own.progress_ms = g->now_ms;
    }
    round->flushed = round->flushed || work_flush(f, &round->own, kind);
    if (kind == ROUND_FLUSH) {
        round->answered[g->config.group] = round->flushed;
    } else if (!round->flushed) {
        return;
    }
    if (round_has_answers(g, round)) {
        round->ended = round->begun;
        round->ended_index = round->own.index;
        round->ended_stamp_ms = round->own.stamp_ms;
        release_requests(f, round, round->ended_index);
    } else if (round->asked_ms == 0 || g->now_ms >= round->asked_ms + ASK_AGAIN_MS) {
        round->asked_ms = g->now_ms;
        send_message(f, 0,
            &(struct round_message){.kind = kind, .asker = g->config.group, .token = round_token(f, kind)});
    }
}

void flush_rounds_turn(struct flush_rounds *f, struct change_watch *watch)
{
    struct group_context *g = f->order->context;
    for (enum round_kind kind = 0; kind < ROUND_KINDS; kind++) {
        struct flush_round *round = &f->of[kind];
        if (!list_empty(&round->waiting) && !flush_rounds_work(f, kind)) {
            release_requests(f, round, UINT64_MAX);
        }
        if (round->begun == round->ended && (round->wanted || !list_empty(&round->waiting))) {
            round_begin(f, kind);
        }
        if (round->begun != round->ended) {
            round_advance(f, kind);
            group_wake_at(g, g->now_ms + (flush_rounds_work(f, kind) ? 1 : ASK_AGAIN_MS));
        }
    }
    answer_questions(f, watch);
    if (!list_empty(&f->questions)) {
        const struct round_question *newest = list_entry(f->questions.prev, struct round_question, link);
        group_wake_at(
            g, g->now_ms + (g->now_ms < newest->work.progress_ms + ROUND_LATE_MS ? 1 : ASK_AGAIN_MS));
    }
}

void flush_rounds_init(struct flush_rounds *f, struct request_order *order, struct flush_waiters *waiters)
{
    *f = (struct flush_rounds){.order = order, .flush_waiters = waiters};
    list_init(&f->questions);
    for (enum round_kind kind = 0; kind < ROUND_KINDS; kind++) {
        list_init(&f->of[kind].waiting);
    }
}

void flush_rounds_on_leader_ended(struct flush_rounds *f)
{
    list_for_each (it, next, &f->questions) {
        round_question_free(list_entry(it, struct round_question, link));
    }
    for (enum round_kind kind = 0; kind < ROUND_KINDS; kind++) {
        f->of[kind].ended = f->of[kind].begun;
        f->of[kind].wanted = false;
    }
}
