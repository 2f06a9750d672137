#include "node/group/requests/rounds/flush_rounds.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/rows/state_order.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { ASK_AGAIN_MS = 100 };

struct round_question {
    struct list link; /* in flush_rounds.questions */
    uint64_t node_id;
    struct round_message message;
    struct round_work work;
    uint32_t first_pass;               /* of `work` */
    uint64_t older_guard, older_batch; /* the newest ones when `work` began */
    bool is_open;                      /* it has no final answer yet */
    bool is_new;                       /* the message has come since the last turn */
};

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
    if (group_asks_others(g) || (m->answer != ROUND_NO_ANSWER && m->asker != g->config.group)) {
        g->env.send_round(g->env.data, node_id, round_message_encode(m, room));
    } else {
        flush_rounds_on_message(f, g->config.node_id, m);
    }
}

static enum round_answer advance_flush(struct flush_rounds *f, struct round_work *w)
{
    const enum round_answer answer = round_work_flush(f->order->context, w);
    if (w->index > f->order->queue->urgent_index) {
        f->order->queue->urgent_index = w->index;
    }
    return answer;
}

/* ---- Questions of any group ---- */

static void take_question(struct flush_rounds *f, uint64_t node_id, const struct round_message *m)
{
    list_for_each (it, next, &f->questions) {
        struct round_question *q = list_entry(it, struct round_question, link);
        if (q->message.asker != m->asker || q->message.kind != m->kind) {
            continue;
        }
        if (m->token > q->message.token || (m->token == q->message.token && m->pass >= q->message.pass)) {
            if (m->token == q->message.token && m->guard == 0) {
                cascade_guards_lower(&f->guards, m->asker, q->message.guard); /* the round is late */
            }
            if (m->kind == ROUND_FLUSH && m->token == q->message.token + 1 && m->is_owed == 0) {
                round_work_settle(f->order->context, &q->work);
            }
            q->work = m->token == q->message.token ? q->work : (struct round_work){0};
            q->node_id = node_id;
            q->message = *m;
            q->is_open = q->is_new = true;
        }
        return;
    }
    struct round_question *q = xmalloc(sizeof *q);
    *q = (struct round_question){.node_id = node_id, .message = *m, .is_open = true, .is_new = true};
    list_push_back(&f->questions, &q->link);
}

/* Raise or renew the guard of @q, if it has one. False: the work must not begin yet. */
static bool guard_question(struct flush_rounds *f, struct round_question *q)
{
    struct group_context *g = f->order->context;
    struct round_message m = q->message;
    const bool is_new = q->is_new;
    q->is_new = false;
    if (m.kind != ROUND_FLUSH || m.guard == 0) {
        return true;
    }
    if (is_new) {
        cascade_guards_renew(&f->guards, m.guard);
    }
    if (q->work.begun_ms != 0 || cascade_guards_raise(&f->guards, m.guard, false)) {
        return true;
    }
    if (is_new) {
        m.answerer = g->config.group;
        m.answer = ROUND_GOES_ON;
        send_message(f, q->node_id, &m);
    }
    group_wake_at(g, g->now_ms + 1);
    return false;
}

static enum round_answer advance_question(
    struct flush_rounds *f, struct round_question *q, struct change_watch *watch)
{
    struct group_context *g = f->order->context;
    if (q->message.kind == ROUND_FLUSH) {
        return advance_flush(f, &q->work);
    }
    if (q->message.kind == ROUND_REFLECT) {
        return round_work_reflect(g, &q->work, watch);
    }
    /* The batch may be that of an earlier leader, whose guard is forgotten. */
    const bool may_cascade = cascade_guards_hold_own(&f->guards, q->older_guard) ||
                             state_batch_find(&g->state, q->older_batch) != NULL;
    return may_cascade && !round_work_is_stopped(g) ? ROUND_GOES_ON : ROUND_DONE;
}

/* Without the lease, another leader may have acknowledged writes. */
static void answer_round_question(
    struct flush_rounds *f, struct round_question *q, struct change_watch *watch)
{
    struct group_context *g = f->order->context;
    struct round_message m = q->message;
    if (q->work.begun_ms == 0) {
        q->first_pass = m.pass;
        q->older_guard = f->guards.highest;
        q->older_batch = g->state.flush.newest_batch;
        q->work = round_work_begin(g); /* not before: between turns, the group's clock stands still */
    }
    if (q->work.pass.number != m.pass) {
        round_work_begin_pass(g, &q->work, m.pass);
    }
    const uint64_t left = q->work.left, progress_ms = q->work.progress_ms;
    m.answerer = g->config.group;
    q->work.is_thorough = q->work.is_thorough || m.is_thorough;
    m.answer = advance_question(f, q, watch);
    m.is_thorough = q->work.is_thorough;
    if (m.answer == ROUND_GOES_ON) {
        if (left != 0 && (q->work.left != left || q->work.progress_ms != progress_ms)) {
            send_message(f, q->node_id, &m);
        }
    } else if (m.asker != g->config.group && !g->env.lease_valid(g->env.data)) {
        request_queue_want_barrier(f->order->queue);
    } else {
        m.refused = m.kind == ROUND_FLUSH ? round_work_count_refused(g, &q->work) : 0;
        m.refused = m.pass > 0 && m.pass == q->first_pass ? UINT32_MAX : m.refused;
        q->is_open = false;
        if (m.kind == ROUND_REFLECT) {
            cascade_guards_lower(&f->guards, m.asker, m.guard);
        }
        send_message(f, q->node_id, &m);
    }
    if (q->is_open) {
        group_wake_at(g, g->now_ms + (g->now_ms < q->work.progress_ms + ROUND_LATE_MS ? 1 : ASK_AGAIN_MS));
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
    struct flush_round *round = &f->of[m->kind];
    if (m->answer != ROUND_NO_ANSWER && m->token == round_token(f, m->kind) &&
        m->pass == round->own.pass.number) {
        /* A group repeats its answer as long as the question is repeated. That is no progress. */
        round->heard = round->heard || round->answers[m->answerer] == ROUND_NO_ANSWER;
        if (m->answer != ROUND_GOES_ON && round->answers[m->answerer] == ROUND_NO_ANSWER) {
            round->answers[m->answerer] = (uint8_t)m->answer;
            round->refused += m->refused;
            round->own.is_thorough = round->own.is_thorough || m->is_thorough;
        }
    } else if (m->answer == ROUND_NO_ANSWER && (m->kind == ROUND_REFLECT || m->asker != g->config.group)) {
        take_question(f, node_id, m);
    }
    group_wake(g);
    group_wake_at(g, g->now_ms);
}

bool flush_rounds_work(const struct flush_rounds *f, enum round_kind kind)
{
    const struct group_context *g = f->order->context;
    const struct flush_round *round = &f->of[kind];
    return !round_work_is_stopped(g) &&
           (round->begun == round->ended || g->now_ms < round->own.progress_ms + ROUND_LATE_MS);
}

bool flush_rounds_are_skipped(struct flush_rounds *f, enum round_kind kind)
{
    if (flush_rounds_work(f, kind)) {
        return false;
    }
    if (kind == ROUND_FLUSH) {
        f->owed_round = f->of[kind].begun + 1;
        f->owed_reflection = f->of[ROUND_REFLECT].begun + 1;
    }
    f->order->context->skipped_waits++;
    return true;
}

bool flush_rounds_wait(struct flush_rounds *f, enum round_kind kind, struct group_request *r)
{
    if (flush_rounds_are_skipped(f, kind)) {
        return false;
    }
    request_order_postpone(f->order, r, REQUEST_WAIT_DATABASE, &f->of[kind].waiting);
    return true;
}

static bool wait_for_unguarded_cascades(struct flush_rounds *f, struct group_request *r)
{
    if (!f->knows_guards && group_asks_others(f->order->context)) {
        return flush_rounds_wait(f, ROUND_CASCADES, r);
    }
    return f->of[ROUND_REFLECT].ended < f->owed_reflection && flush_rounds_wait(f, ROUND_REFLECT, r);
}

bool flush_rounds_wait_for_guards(struct flush_rounds *f, struct group_request *r)
{
    const struct request_progress *p = &r->progress;
    if (p->moves && wait_for_unguarded_cascades(f, r)) {
        return true;
    }
    if (p->cascades) {
        return !cascade_guards_admit(&f->guards, p) && flush_rounds_wait(f, ROUND_FLUSH, r);
    }
    if (p->moves && cascade_guards_hold(&f->guards, 0)) {
        request_order_postpone(f->order, r, REQUEST_WAIT_DATABASE, &f->guards.moves);
        return true;
    }
    return false;
}

/* See flush_waiters.retries_refused. */
static bool retry_refused_rows(struct flush_rounds *f, struct group_request *r)
{
    struct group_context *g = f->order->context;
    struct flush_round *round = &f->of[ROUND_FLUSH];
    if (!group_asks_others(g) || !flush_rounds_work(f, ROUND_FLUSH)) {
        return false;
    }
    if (r->progress.round == 0 && round_work_has_hopeful_rows(g, r->progress.flush_index)) {
        r->progress.round = round->begun + 1;
        round->wanted = true;
        group_wake_at(g, g->now_ms);
    }
    return round->ended < r->progress.round;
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
        if (r->progress.state == REQUEST_WAIT_DATABASE) {
            request_make_ready(r);
        } else if (r->index <= index) {
            list_remove(&r->related);
            flush_waiters_add_or_finish(f->flush_waiters, r, r->index);
        }
        group_wake_at(f->order->context, f->order->context->now_ms);
    }
}

static void round_begin_pass(const struct group_context *g, struct flush_round *round, uint32_t number)
{
    round_work_begin_pass(g, &round->own, number);
    round->asked_ms = 0;
    memset(round->answers, ROUND_NO_ANSWER, sizeof round->answers);
    round->flushed = false;
    round->refused_before = number > 0 ? round->refused : UINT64_MAX;
    round->refused = 0;
}

static bool group_holds_cascades(const struct flush_rounds *f)
{
    const struct group_context *g = f->order->context;
    return f->owed_round != 0 && group_asks_others(g) && state_order_matters(&g->state);
}

/* Give the next ROUND_FLUSH a guard, if a cascade may follow it. While another group is stopped, rounds
 * repeat, and their guards would only hold up moves. False: the round must not begin yet. */
static bool guard_next_flush(struct flush_rounds *f)
{
    struct flush_round *round = &f->of[ROUND_FLUSH];
    const struct group_context *g = f->order->context;
    const bool frees_deletes = group_holds_cascades(f) && !f->ended_with_stop && g->state.maps->any_movable;
    bool cascades = f->guards.expiry_wants_permit || frees_deletes, with_move = false;
    list_for_each (it, next, &round->waiting) {
        const struct request_progress *p = &list_entry(it, struct group_request, link)->progress;
        cascades = cascades || p->cascades;
        with_move = with_move || (p->cascades && p->moves);
    }
    round->guard = cascades ? cascade_guards_draw_number(&f->guards) : 0;
    round->follows_guard = cascade_guards_hold(&f->guards, 0);
    return !cascades || cascade_guards_raise(&f->guards, round->guard, with_move);
}

/* The next ROUND_REFLECT flushes all cascades so far. It lowers all guards but that of a running round. */
static void end_permit(struct flush_rounds *f)
{
    const struct flush_round *flush = &f->of[ROUND_FLUSH];
    const bool is_guarding = flush->begun != flush->ended && flush->guard != 0;
    f->of[ROUND_REFLECT].guard = is_guarding ? flush->guard - 1 : cascade_guards_draw_number(&f->guards);
    f->guards.permit = (struct cascade_permit){0};
}

static void round_begin(struct flush_rounds *f, enum round_kind kind)
{
    struct group_context *g = f->order->context;
    struct flush_round *round = &f->of[kind];
    if (kind == ROUND_REFLECT && f->guards.permit.awaits_expiry && g->now_ms < f->guards.permit.until_ms) {
        return;
    }
    if (kind == ROUND_REFLECT) {
        end_permit(f);
    } else if (kind == ROUND_FLUSH && !guard_next_flush(f)) {
        group_wake_at(g, g->now_ms + 1);
        return;
    }
    round->begun++;
    round->wanted = false;
    round->own = round_work_begin(g);
    round->last_request = f->order->queue->last_number;
    round_begin_pass(g, round, 0);
    if (kind == ROUND_FLUSH && f->wants_thorough_round) {
        round->own.is_thorough = true;
        f->wants_thorough_round = false;
        memset(f->new_parents, false, sizeof f->new_parents);
    }
    if (kind == ROUND_CASCADES) {
        round->flushed = true;
        round->answers[g->config.group] = ROUND_DONE;
    }
}

/* The first group that has given this @answer in @round, or LIMIT_GROUPS. */
static uint32_t round_find_answer(
    const struct group_context *g, const struct flush_round *round, enum round_answer answer)
{
    if (!group_asks_others(g)) {
        return round->answers[g->config.group] == answer ? g->config.group : LIMIT_GROUPS;
    }
    const uint8_t *found = memchr(round->answers, (int)answer, g->siblings->n);
    return found != NULL ? (uint32_t)(found - round->answers) : LIMIT_GROUPS;
}

static void note_flush_round_ended(struct flush_rounds *f)
{
    struct group_context *g = f->order->context;
    const struct flush_round *round = &f->of[ROUND_FLUSH];
    if (round->guard != 0) {
        const struct cascade_permit permit = {
            .round = round->ended, .guard = round->guard, .is_used = round->follows_guard};
        cascade_guards_grant_permit(&f->guards, permit, !list_empty(&round->waiting));
    }
    const bool lacked_guard = f->ended_with_stop && round->guard == 0;
    const uint32_t stopped = round_find_answer(g, round, ROUND_STOPPED);
    const uint32_t held = round_find_answer(g, round, ROUND_HELD);
    g->cascades_awaited_group = stopped != LIMIT_GROUPS ? stopped : held;
    g->cascades_wait_alone = held < g->config.group && round_work_holds_move(g);
    f->ended_with_stop = g->cascades_awaited_group != LIMIT_GROUPS;
    if (f->ended_with_stop || lacked_guard) {
        f->owed_round = round->ended + 1;
    } else if (round->ended >= f->owed_round) {
        f->owed_round = 0;
        round_work_settle(g, &round->own);
    }
}

static void round_end(struct flush_rounds *f, enum round_kind kind)
{
    INVARIANT(f->of[kind].begun > f->of[kind].ended);
    struct flush_round *round = &f->of[kind];
    round->ended = round->begun;
    if (kind == ROUND_FLUSH) {
        note_flush_round_ended(f);
    } else if (kind == ROUND_CASCADES) {
        f->knows_guards = true;
        f->owed_reflection = f->of[ROUND_REFLECT].begun + 1;
    }
    round->ended_index = round->own.index;
    round->ended_stamp_ms = round->own.stamp_ms;
    release_requests(f, round, round->ended_index);
}

/* Tell the flush whether cascades must wait. If some may be set aside or in quarantine, begin the round that
 * they wait for. */
static void hold_cascades(struct flush_rounds *f)
{
    struct group_context *g = f->order->context;
    struct flush_round *round = &f->of[ROUND_FLUSH];
    g->cascades_wait = group_holds_cascades(f);
    if (!g->cascades_wait || g->state.aside.n + g->state.quarantine.n == 0) {
        return;
    }
    if (round->begun != round->ended) {
        g->cascades_awaited_group =
            f->ended_with_stop ? g->cascades_awaited_group : round_find_answer(g, round, ROUND_NO_ANSWER);
    } else if (g->now_ms >= round->own.begun_ms + ASK_AGAIN_MS && !round_work_is_stopped(g)) {
        round->wanted = true;
    }
    group_wake_at(g, g->now_ms + ASK_AGAIN_MS);
}

static void round_advance(struct flush_rounds *f, enum round_kind kind)
{
    struct group_context *g = f->order->context;
    struct flush_round *round = &f->of[kind];
    if (round->heard) {
        round->heard = false;
        round->own.progress_ms = g->now_ms;
    }
    if (kind == ROUND_FLUSH && flush_rounds_work(f, kind)) {
        cascade_guards_renew(&f->guards, round->guard);
    } else if (kind == ROUND_FLUSH) {
        cascade_guards_lower(&f->guards, g->config.group, round->guard);
        round->guard = 0;
    }
    round->own.awaits_deletes = kind == ROUND_REFLECT && !f->ended_with_stop;
    const enum round_answer own = round->flushed ? ROUND_NO_ANSWER : advance_flush(f, &round->own);
    round->flushed = own != ROUND_GOES_ON;
    if (kind == ROUND_REFLECT && !round->flushed) {
        return;
    }
    if (kind == ROUND_FLUSH && own != ROUND_NO_ANSWER && own != ROUND_GOES_ON) {
        round->answers[g->config.group] = own == ROUND_REFUSED ? ROUND_REFUSED : ROUND_DONE;
        round->refused += round_work_count_refused(g, &round->own);
    }
    if (round_find_answer(g, round, ROUND_NO_ANSWER) == LIMIT_GROUPS &&
        round->refused != round->refused_before &&
        round_find_answer(g, round, ROUND_REFUSED) != LIMIT_GROUPS) {
        round_begin_pass(g, round, round->own.pass.number + 1);
    }
    if (round_find_answer(g, round, ROUND_NO_ANSWER) == LIMIT_GROUPS) {
        round_end(f, kind);
    } else if (round->asked_ms == 0 || g->now_ms >= round->asked_ms + ASK_AGAIN_MS) {
        round->asked_ms = g->now_ms;
        send_message(f, 0,
            &(struct round_message){.kind = kind,
                .asker = g->config.group,
                .token = round_token(f, kind),
                .pass = round->own.pass.number,
                .is_thorough = round->own.is_thorough,
                .is_owed = f->owed_round != 0 ? 1 : 0,
                .guard = round->guard});
    }
}

static void round_turn(struct flush_rounds *f, enum round_kind kind)
{
    struct group_context *g = f->order->context;
    struct flush_round *round = &f->of[kind];
    if (!list_empty(&round->waiting) && !flush_rounds_work(f, kind)) {
        g->skipped_waits++;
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

void flush_rounds_turn(struct flush_rounds *f, struct change_watch *watch)
{
    struct group_context *g = f->order->context;
    if (!g->leader_ready) {
        return;
    }
    if (f->guards.permit.round != 0 && g->now_ms >= f->guards.permit.until_ms) {
        f->of[ROUND_REFLECT].wanted = true;
    } else if (f->guards.permit.round != 0) {
        group_wake_at(g, f->guards.permit.until_ms);
    }
    round_turn(f, ROUND_REFLECT); /* first, so that a new permit lasts for the next turn's requests */
    round_turn(f, ROUND_FLUSH);
    round_turn(f, ROUND_CASCADES);
    hold_cascades(f);
    list_for_each (it, next, &f->questions) {
        struct round_question *q = list_entry(it, struct round_question, link);
        if (q->is_open && guard_question(f, q)) {
            answer_round_question(f, q, watch);
        }
    }
    cascade_guards_turn(&f->guards);
}

void flush_rounds_init(struct flush_rounds *f, struct request_order *order, struct flush_waiters *waiters)
{
    *f = (struct flush_rounds){.order = order,
        .flush_waiters = waiters,
        .owed_round = 1,
        .owed_reflection = 1,
        .wants_thorough_round = true};
    cascade_guards_init(&f->guards, order->queue);
    waiters->retries_refused = retry_refused_rows;
    list_init(&f->questions);
    for (enum round_kind kind = 0; kind < ROUND_KINDS; kind++) {
        list_init(&f->of[kind].waiting);
    }
}

void flush_rounds_on_leader_ended(struct flush_rounds *f)
{
    list_for_each (it, next, &f->questions) {
        free(list_entry(it, struct round_question, link));
    }
    list_init(&f->questions);
    for (enum round_kind kind = 0; kind < ROUND_KINDS; kind++) {
        f->of[kind].ended = f->of[kind].begun;
        f->of[kind].wanted = false;
    }
    f->owed_round = f->of[ROUND_FLUSH].begun + 1;
    f->owed_reflection = f->of[ROUND_REFLECT].begun + 1;
    f->ended_with_stop = false;
    f->knows_guards = false;
    f->wants_thorough_round = true;
    cascade_guards_clear(&f->guards);
}
