#include "node/group/requests/rounds/cascade_guards.h"

#include <stdlib.h>

#include "node/group/requests/rounds/round_work.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { YIELD_MAX_MS = 50, PERMIT_MAX_MS = 250 /* a delete may first have to load its row again */ };

struct cascade_guard {
    struct list link; /* in cascade_guards.raised */
    uint64_t number, renewed_ms;
    bool with_move;
};

void cascade_guards_init(struct cascade_guards *c, struct request_queue *queue)
{
    *c = (struct cascade_guards){.queue = queue};
    list_init(&c->raised);
    list_init(&c->moves);
}

void cascade_guards_clear(struct cascade_guards *c)
{
    list_for_each (it, next, &c->raised) {
        free(list_entry(it, struct cascade_guard, link));
    }
    list_init(&c->raised);
    c->permit = (struct cascade_permit){0};
}

/* By the log's time, the numbers of a group also rise from one leader to the next. */
uint64_t cascade_guards_draw_number(struct cascade_guards *c)
{
    struct group_context *g = c->queue->context;
    const uint64_t next = c->highest / LIMIT_GROUPS + 1, stamp_ms = group_stamp(g);
    c->highest = (next > stamp_ms ? next : stamp_ms) * LIMIT_GROUPS + g->config.group;
    return c->highest;
}

static struct cascade_guard *find_guard_of_group(struct cascade_guards *c, uint64_t group)
{
    list_for_each (it, next, &c->raised) {
        struct cascade_guard *guard = list_entry(it, struct cascade_guard, link);
        if (guard->number % LIMIT_GROUPS == group) {
            return guard;
        }
    }
    return NULL;
}

static bool guard_must_yield(struct cascade_guards *c, uint64_t number, bool with_move)
{
    bool moves_wait = !list_empty(&c->moves) || c->queue->context->now_ms < c->yield_until_ms;
    list_for_each (it, next, &c->raised) {
        const struct cascade_guard *guard = list_entry(it, struct cascade_guard, link);
        if (guard->number > number) {
            return false;
        }
        moves_wait = moves_wait || with_move || guard->with_move;
    }
    return moves_wait;
}

bool cascade_guards_raise(struct cascade_guards *c, uint64_t number, bool with_move)
{
    CHECK(number != 0);
    if (guard_must_yield(c, number, with_move)) {
        return false;
    }
    struct cascade_guard *guard = find_guard_of_group(c, number % LIMIT_GROUPS);
    if (guard == NULL) {
        guard = xmalloc(sizeof *guard);
        list_push_back(&c->raised, &guard->link);
    }
    guard->number = number;
    guard->with_move = with_move;
    guard->renewed_ms = c->queue->context->now_ms;
    c->highest = number > c->highest ? number : c->highest;
    return true;
}

void cascade_guards_renew(struct cascade_guards *c, uint64_t number)
{
    struct cascade_guard *guard = find_guard_of_group(c, number % LIMIT_GROUPS);
    if (guard != NULL && guard->number == number) {
        guard->renewed_ms = c->queue->context->now_ms;
    }
}

void cascade_guards_lower(struct cascade_guards *c, uint32_t group, uint64_t upto)
{
    struct cascade_guard *guard = find_guard_of_group(c, group);
    if (group == c->queue->context->config.group && upto > c->own_lowered) {
        c->own_lowered = upto;
    }
    if (guard != NULL && guard->number <= upto) {
        list_remove(&guard->link);
        free(guard);
    }
}

bool cascade_guards_hold(const struct cascade_guards *c, uint64_t except)
{
    for (const struct list *it = c->raised.next; it != &c->raised; it = it->next) {
        if (list_entry(it, const struct cascade_guard, link)->number != except) {
            return true;
        }
    }
    return false;
}

bool cascade_guards_hold_own(struct cascade_guards *c, uint64_t upto)
{
    return c->own_lowered < upto && find_guard_of_group(c, c->queue->context->config.group) != NULL;
}

void cascade_guards_turn(struct cascade_guards *c)
{
    struct group_context *g = c->queue->context;
    list_for_each (it, next, &c->raised) {
        struct cascade_guard *guard = list_entry(it, struct cascade_guard, link);
        if (g->now_ms >= guard->renewed_ms + ROUND_LATE_MS) {
            g->skipped_waits++;
            list_remove(&guard->link);
            free(guard);
        }
    }
    if (list_empty(&c->raised) && !list_empty(&c->moves)) {
        list_for_each (it, next, &c->moves) {
            request_make_ready(list_entry(it, struct group_request, link));
        }
        c->yield_until_ms = g->now_ms + YIELD_MAX_MS;
        group_wake_at(g, g->now_ms);
    } else if (ready_queue_is_empty(&c->queue->ready)) {
        c->yield_until_ms = 0;
    }
}

/* ---- Permits ---- */

void cascade_guards_grant_permit(struct cascade_guards *c, struct cascade_permit permit, bool is_awaited)
{
    CHECK(permit.round != 0 && permit.guard != 0);
    c->permit = permit;
    c->permit.awaits_expiry = c->expiry_wants_permit;
    c->permit.until_ms = is_awaited || c->expiry_wants_permit ? c->queue->context->now_ms + PERMIT_MAX_MS : 0;
    c->expiry_wants_permit = c->expiry_has_used_permit = false;
}

bool cascade_guards_admit(struct cascade_guards *c, const struct request_progress *progress)
{
    CHECK(progress->cascades && progress->round != 0);
    if (c->permit.round < progress->round) {
        return false;
    }
    if (progress->moves && (c->permit.is_used || cascade_guards_hold(c, c->permit.guard))) {
        c->permit.until_ms = 0;
        return false;
    }
    return true;
}

void cascade_guards_note_expiry(struct cascade_guards *c)
{
    c->permit.is_used = c->expiry_has_used_permit = true;
    c->permit.until_ms = 0;
}
