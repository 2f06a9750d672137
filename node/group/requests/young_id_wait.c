#include "node/group/requests/young_id_wait.h"

#include "node/group/database/change_watch.h"
#include "node/group/requests/transaction_internal.h"
#include "proto/base/integer.h"

enum {
    ATTEMPT_PAUSE_MS = 50,
    WATCH_SILENCE_MS = 2000,
};

/* Has the row @key with @value (may be NULL) a young id, as its key or a reference? The key of a collection
 * stands for @any_member, or for none. */
static bool row_has_young_id(
    const struct group_context *g, struct bytes key, const struct value *value, bool any_member)
{
    const struct id_marks *young = g->siblings->young_ids;
    const struct map *map = maps_find(g->state.maps, key);
    struct bytes texts[MAP_FIELDS_MAX] = {{0}};
    if (map == NULL || map->kind->appended || !map_split_key(map, key, texts)) {
        return false;
    }
    if (value != NULL) {
        map_split_value(map, key, value_bytes(value), texts);
    }
    for (uint32_t i = 0; i < map->n_fields; i++) {
        const uint64_t sequence = map->fields[i].def->sequence;
        int64_t id;
        if (sequence != 0 && (texts[i].len > 0 && integer_parse(texts[i], &id)
                                     ? young == NULL || id_marks_doubt(young, sequence, id)
                                     : any_member)) {
            return true;
        }
    }
    return false;
}

/* A write of a collection counts as a read of only the members that it changes. */
static bool transaction_reads_young_id(struct transaction *t)
{
    const struct group_request *r = t->request;
    for (uint32_t i = 0; i < r->n; i++) {
        const struct bytes key = request_key(r, i);
        const struct map *map = transaction_map(t, key);
        const struct key_lookup *k = transaction_lookup(t, key);
        const bool is_row = map != NULL && k->collection == NULL && k->now.type == map->kind->row_type;
        const bool any_member = k->collection != NULL &&
                                (write_set_find(&t->collections, key) == NULL || r->progress.relies_on_copy);
        if (request_reads_key(r, i) &&
            row_has_young_id(t->context, key, is_row ? k->now.value : NULL, any_member)) {
            return true;
        }
    }
    for (uint32_t i = 0; i < t->writes.n && t->collections.n > 0; i++) {
        if (row_has_young_id(t->context, t->writes.all[i].key, NULL, false)) {
            return true;
        }
    }
    return false;
}

/* Has the flush reached a server whose ids the log has not judged? */
static bool server_is_unsettled(const struct group_context *g)
{
    return g->flush.ids.incarnation != 0 && g->state.id_marks.incarnation != 0 &&
           g->flush.ids.incarnation != g->state.id_marks.incarnation;
}

bool young_id_wait_if_needed(struct young_id_wait *w, struct transaction *t)
{
    struct group_request *r = t->request;
    const struct group_context *g = w->order->context;
    if (!w->lacks_contact || r->stale || !transaction_reads_young_id(t)) {
        return false;
    }
    if (r->progress.number > w->passed_number) {
        w->waiting = true;
        request_order_postpone(w->order, r, REQUEST_WAIT_DATABASE, &w->order->queue->database_waits);
        return true;
    }
    if (g->flush.state != FLUSH_SETTLING && server_is_unsettled(g)) {
        request_finish(r, STATUS_DATABASE_DOWN,
            "another server may have given this id to a new row: see `wbclient status`");
        return true;
    }
    return false;
}

/* A resting flush does not notice the end of its server, but the watch does. And while a flush waits for a
 * lock, the watch shows that the server is still the same. Without a watch, silence tells nothing. */
static bool has_contact(const struct young_id_wait *w, const struct change_watch *watch)
{
    const struct flush_session *s = &w->order->context->flush;
    const uint64_t now_ms = watch->groups->now_ms;
    const bool same_epoch = !watch->failed && s->contact.confirmed_ms >= w->epoch_ms;
    if (flush_session_has_contact(s, now_ms) || (watch->epoch == 0 && !s->contact.lost)) {
        return s->state == FLUSH_ACTIVE || same_epoch;
    }
    return same_epoch && watch->epoch != 0 && watch->answered_ms > s->contact.lost_ms &&
           now_ms < watch->answered_ms + WATCH_SILENCE_MS;
}

void young_id_wait_review(struct young_id_wait *w, const struct change_watch *watch)
{
    const struct group_context *g = w->order->context;
    const enum flush_session_state state = g->flush.state;
    if (w->epoch != watch->epoch) {
        w->epoch = watch->epoch;
        w->epoch_ms = watch->groups->now_ms;
    }
    w->lacks_contact =
        g->state.level >= LEVEL_ID_DOUBTS && maps_have_sequence(g->state.maps) && !has_contact(w, watch);
    const uint64_t passed = w->passed_number;
    if (state == FLUSH_HALTED || state == FLUSH_FENCED) { /* more attempts would not help */
        w->passed_number = w->order->queue->last_number;
    } else if (state == FLUSH_BACKOFF && w->attempt_number > passed) {
        w->passed_number = w->attempt_number;
    }
    if (w->waiting && (!w->lacks_contact || w->passed_number != passed)) {
        w->waiting = false;
        request_queue_review_database_waits(w->order->queue);
    }
}

void young_id_wait_hurry(struct young_id_wait *w)
{
    struct group_context *g = w->order->context;
    if (w->attempt != g->flush.acquisitions) {
        w->attempt = g->flush.acquisitions;
        w->attempt_ms = g->now_ms;
        w->attempt_number = w->order->queue->last_number;
    }
    w->waiting = w->waiting && !list_empty(&w->order->queue->database_waits);
    if (w->waiting) {
        flush_session_seek_contact(&g->flush, w->attempt_ms + ATTEMPT_PAUSE_MS);
        group_wake_at(g, g->now_ms + 1);
    }
}
