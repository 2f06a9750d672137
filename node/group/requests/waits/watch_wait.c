#include "node/group/requests/waits/watch_wait.h"

#include "node/group/database/change_watch.h"

enum {
    QUESTION_PAUSE_MS = 4, /* limits what repeated commands cost the database */
    ROUND_MAX_MS = 250,
};

bool watch_wait_if_needed(struct watch_wait *w, struct group_request *r)
{
    if (!r->progress.relies_on_copy || !w->enabled || r->progress.number <= w->ended_number) {
        return false;
    }
    struct request_queue *queue = w->order->queue;
    if (w->from_ms == 0) {
        w->from_ms = queue->context->now_ms + 1; /* a question of this millisecond may be older than @r */
        w->give_up_ms = w->from_ms + ROUND_MAX_MS;
    }
    if (r->deadline_ms != 0 && r->deadline_ms < w->give_up_ms + ROUND_MAX_MS) {
        w->give_up_ms = w->from_ms + WATCH_PROMISE_MS;
    }
    request_order_postpone(w->order, r, REQUEST_WAIT_DATABASE, &queue->database_waits);
    return true;
}

void watch_wait_review(struct watch_wait *w, const struct change_watch *watch)
{
    const struct group_context *g = w->order->context;
    bool hears = watch->hears && watch->triggers.on_tables && watch->known_ms != 0;
    bool reflected = watch->known_ms >= w->from_ms && !changed_members_are_pending(&g->changed_members);
    if (w->from_ms != 0 && (reflected || !hears || watch->groups->now_ms > w->give_up_ms)) {
        w->ended_number = w->awaited_number;
        w->missed_ms = reflected ? 0 : w->from_ms;
        w->from_ms = 0;
        request_queue_review_database_waits(w->order->queue);
    }
    if (watch->known_ms >= w->missed_ms) {
        w->missed_ms = 0;
    }
    w->enabled = hears && w->missed_ms == 0;
}

void watch_wait_hurry(struct watch_wait *w, struct change_watch *watch)
{
    if (w->from_ms == 0) {
        return;
    }
    if (watch->asked_ms < w->from_ms) {
        w->awaited_number = w->order->queue->last_number;
        uint64_t allowed_ms = watch->asked_ms + QUESTION_PAUSE_MS;
        change_watch_ask_from(watch, allowed_ms > w->from_ms ? allowed_ms : w->from_ms);
    }
    group_wake_at(w->order->context, watch->groups->now_ms + 1);
}
