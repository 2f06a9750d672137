#include "node/group/requests/waits/type_wait.h"

enum {
    TABLE_CHECK_MAX_MS = 4000, /* new mappings cost PostgreSQL some 200 ms of processor time */
    TABLE_CHECK_EXTRA_MS = 5,  /* counted for each check; limits the heartbeats of a fast database */
    SHARE_DIVISOR = 20,        /* checks take at most a twentieth of the time */
    SAVED_MAX_MS = 40000,      /* how long an unused share is kept */
};

bool type_wait_if_needed(struct type_wait *w, struct group_request *r)
{
    if (!r->progress.relies_on_type || r->progress.number <= w->ended_number ||
        (w->from_ms == 0 && !w->enabled)) {
        return false;
    }
    struct request_queue *queue = w->order->queue;
    const uint64_t now_ms = queue->context->now_ms;
    if (w->from_ms == 0) {
        w->from_ms = now_ms + 1; /* a heartbeat of this millisecond may be older than @r */
        w->give_up_ms = now_ms + TABLE_CHECK_MAX_MS;
        w->maps_changes = queue->context->maps_changes;
    }
    if (r->deadline_ms > now_ms && (now_ms + r->deadline_ms) / 2 < w->give_up_ms) {
        w->give_up_ms = (now_ms + r->deadline_ms) / 2;
    }
    request_order_postpone(w->order, r, REQUEST_WAIT_DATABASE, &queue->database_waits);
    return true;
}

static void end_table_check(struct type_wait *w, uint64_t now_ms)
{
    const uint64_t end_ms = now_ms < w->give_up_ms ? now_ms : w->give_up_ms;
    if (w->next_ms + SAVED_MAX_MS < now_ms) {
        w->next_ms = now_ms - SAVED_MAX_MS;
    }
    if (w->maps_changes == w->order->context->maps_changes) {
        w->next_ms += (end_ms + TABLE_CHECK_EXTRA_MS - w->from_ms) * SHARE_DIVISOR;
    }
    w->ended_number = w->awaited_number;
    w->from_ms = 0;
    request_queue_review_database_waits(w->order->queue);
}

void type_wait_review(struct type_wait *w, uint64_t now_ms)
{
    const struct flush_session *s = &w->order->context->flush;
    if (w->from_ms != 0 && s->heartbeat.checked_ms >= w->from_ms) {
        end_table_check(w, now_ms);
    } else if (w->from_ms != 0 && (s->contact.lost || now_ms >= w->give_up_ms)) {
        w->awaited_number = w->order->queue->last_number;
        end_table_check(w, now_ms);
    }
    w->enabled = flush_session_has_contact(s, now_ms) && now_ms >= w->next_ms;
}

void type_wait_hurry(struct type_wait *w)
{
    struct group_context *g = w->order->context;
    if (w->from_ms == 0) {
        return;
    }
    if (!g->flush.heartbeat.pending || g->flush.heartbeat.sent_ms < w->from_ms) {
        w->awaited_number = w->order->queue->last_number;
        flush_session_seek_contact(&g->flush, w->from_ms);
    }
    group_wake_at(g, g->now_ms + 1);
}
