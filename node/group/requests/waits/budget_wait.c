#include "node/group/requests/waits/budget_wait.h"

static bool flush_will_make_room(const struct budget_wait *w, uint64_t within_ms)
{
    struct group_context *g = w->order->context;
    if (within_ms == 0 || group_flush_error(g) != NULL || g->state.control.paused) {
        return false;
    }
    if (state_unflushed_entries(&g->state) == 0) {
        return g->overlay.newest_writes.links > 0; /* else the quarantine has taken the budget */
    }
    return g->now_ms < w->moved_ms + within_ms ||
           group_stamp(g) < state_oldest_dirty_stamp_ms(&g->state) + within_ms;
}

const struct group_request *budget_wait_preferred(const struct budget_wait *w)
{
    const struct list *waiting = &w->order->queue->over_budget;
    if (list_empty(waiting)) {
        return NULL;
    }
    const struct group_request *r = list_entry(waiting->next, struct group_request, link);
    return w->order->context->now_ms + r->patience_ms / 2 < r->deadline_ms ? r : NULL;
}

bool budget_wait_yield(struct budget_wait *w, struct group_request *r)
{
    if (!budget_wait_begin(w, r)) {
        return false;
    }
    w->has_yielders = true;
    return true;
}

bool budget_wait_begin(struct budget_wait *w, struct group_request *r)
{
    if (!flush_will_make_room(w, r->patience_ms)) {
        return false;
    }
    request_order_postpone(w->order, r, REQUEST_WAIT_BUDGET, &w->order->queue->over_budget);
    return true;
}

bool budget_wait_large(struct budget_wait *w, struct group_request *r, uint64_t bytes)
{
    const struct group_context *g = w->order->context;
    if (w->large_bytes == 0 || w->large_bytes + bytes <= g->config.dirty_bytes_max / 4 ||
        g->now_ms + r->patience_ms / 2 >= r->deadline_ms || !budget_wait_begin(w, r)) {
        return false;
    }
    w->has_yielders = true;
    return true;
}

void budget_wait_note_large(struct budget_wait *w, uint64_t bytes)
{
    w->large_bytes += bytes;
    w->large_seq = w->order->context->overlay.open->seq;
    w->large_index = 0;
}

static void forget_flushed_large_writes(struct budget_wait *w)
{
    struct group_context *g = w->order->context;
    if (w->large_index == 0 && overlay_newest_upto(&g->overlay, w->large_seq) == NULL) {
        w->large_index = g->state.applied_index;
    }
    if (w->large_index != 0 && state_passed_index(&g->state) >= w->large_index) {
        w->large_bytes = 0;
    }
}

void budget_wait_turn(struct budget_wait *w)
{
    const struct group_context *g = w->order->context;
    struct list *waiting = &w->order->queue->over_budget;
    bool moved = w->last_batch != g->state.flush.last_batch || w->term != g->term;
    if (moved) {
        w->last_batch = g->state.flush.last_batch;
        w->term = g->term;
        w->moved_ms = g->now_ms;
    }
    if (w->large_bytes > 0) {
        forget_flushed_large_writes(w);
    }
    const bool yielding_ends = w->has_yielders && budget_wait_preferred(w) == NULL;
    if (list_empty(waiting) ||
        (!moved && !yielding_ends &&
            flush_will_make_room(w, list_entry(waiting->next, struct group_request, link)->patience_ms))) {
        return;
    }
    w->has_yielders = false;
    /* The requests return to their places by age, so they need not be blockers. */
    list_for_each (it, next, waiting) {
        list_remove(&list_entry(it, struct group_request, link)->blocking);
    }
    request_queue_end_loads(w->order->queue, waiting);
}
