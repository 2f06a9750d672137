#include "node/group/requests/waits/young_id_wait.h"

#include "node/group/database/change_watch.h"
#include "node/group/requests/transaction_internal.h"
#include "proto/base/integer.h"

enum {
    READ_ATTEMPT_PAUSE_MS = 50,
    WRITE_ATTEMPT_PAUSE_MS = 200,
    FRESH_STEP_MS = 2000, /* a write stays fresh for one to two steps */
    WATCH_SILENCE_MS = 2000,
};

static bool id_is_young(const struct group_context *g, const struct map_field *field, struct bytes text)
{
    const struct id_marks *young = g->siblings->young_ids;
    int64_t id;
    return field->def->sequence != 0 && text.len > 0 && integer_parse(text, &id) &&
           (young == NULL || id_marks_doubt(young, field->def->sequence, id));
}

/* Has the row @key with @value (may be NULL) a young id, as its key or a reference? */
static bool row_has_young_id(const struct group_context *g, struct bytes key, const struct value *value)
{
    const struct map *map = maps_find(g->state.maps, key);
    struct bytes texts[MAP_FIELDS_MAX] = {{0}};
    if (map == NULL) {
        return false;
    }
    if (value != NULL) {
        map_split_value(map, key, value_bytes(value), texts);
    } else if (map->kind->appended || !map_split_key(map, key, texts)) {
        return false;
    }
    for (uint32_t i = 0; i < map->n_fields; i++) {
        if (id_is_young(g, &map->fields[i], texts[i])) {
            return true;
        }
    }
    return false;
}

static bool column_reaches_young_id(
    const struct group_context *g, const struct map *map, uint32_t i, int64_t highest)
{
    const struct id_marks *young = g->siblings->young_ids;
    const uint64_t sequence = i < map->n_fields ? map->fields[i].def->sequence : 0;
    return sequence != 0 && (young == NULL || id_marks_doubt_up_to(young, sequence, highest));
}

void young_id_wait_note_names(struct transaction *t, struct bytes key, const struct bytes *names, size_t n)
{
    const struct map *map = transaction_map(t, key);
    if (map == NULL || transaction_lookup(t, key)->collection == NULL) {
        return;
    }
    for (size_t i = 0; i < n; i++) {
        if (id_is_young(t->context, &map->fields[map->n_keys - 1], names[i])) {
            return;
        }
    }
    t->n_old_reads++;
}

/* A write of a collection counts as a read of only the members that it changes. */
static bool reads_young_member(struct transaction *t, struct bytes key, const struct collection *c)
{
    if (write_set_find(&t->collections, key) != NULL && !t->request->progress.relies_on_copy) {
        return false;
    }
    const bool names_old_members = t->n_reads > 0 && t->n_reads == t->n_old_reads;
    return column_reaches_young_id(t->context, c->map, c->map->n_keys, c->highest_text) ||
           (!names_old_members &&
               column_reaches_young_id(t->context, c->map, c->map->n_keys - 1, c->highest_member));
}

static bool transaction_writes_young_id(const struct transaction *t, bool in_any_column)
{
    for (const struct transaction_write *w = t->writes.all; w < t->writes.all + t->writes.n; w++) {
        const struct map *map = transaction_map(t, w->key);
        const bool is_row = in_any_column && map != NULL && w->type == map->kind->row_type;
        if (row_has_young_id(t->context, w->key, is_row ? w->value : NULL)) {
            return true;
        }
    }
    return false;
}

static bool transaction_reads_young_id(struct transaction *t)
{
    const struct group_request *r = t->request;
    for (uint32_t i = 0; i < r->n; i++) {
        const struct bytes key = request_key(r, i);
        const struct map *map = transaction_map(t, key);
        if (map == NULL || map->kind->appended || !request_reads_key(r, i)) {
            continue;
        }
        const struct key_lookup *k = transaction_lookup(t, key);
        const bool is_row = k->collection == NULL && k->now.type == map->kind->row_type;
        if (row_has_young_id(t->context, key, is_row ? k->now.value : NULL) ||
            (k->collection != NULL && reads_young_member(t, key, k->collection))) {
            return true;
        }
    }
    return t->collections.n > 0 && transaction_writes_young_id(t, false);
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
    if (!w->lacks_contact || r->stale) {
        return false;
    }
    if (!transaction_reads_young_id(t)) {
        w->has_written = w->has_written || transaction_writes_young_id(t, true);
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

/* A write is fresh until an attempt that began after it has found no other server, or until it is too old. */
static void advance_fresh_index(struct young_id_wait *w, bool had_contact, uint64_t now_ms)
{
    struct group_context *g = w->order->context;
    uint64_t stale = g->flush.state == FLUSH_BACKOFF && !server_is_unsettled(g) ? w->attempt_index : 0;
    if (had_contact || !g->leader_ready || now_ms >= w->step_ms + 2 * (uint64_t)FRESH_STEP_MS) {
        stale = w->step_index = g->state.applied_index;
        w->step_ms = now_ms;
    } else if (now_ms >= w->step_ms + FRESH_STEP_MS) {
        stale = w->step_index > stale ? w->step_index : stale;
        w->step_index = g->state.applied_index;
        w->step_ms = now_ms;
    }
    g->fresh_after = stale > g->fresh_after ? stale : g->fresh_after;
}

void young_id_wait_review(struct young_id_wait *w, const struct change_watch *watch)
{
    const struct group_context *g = w->order->context;
    const enum flush_session_state state = g->flush.state;
    if (w->epoch != watch->epoch) {
        w->epoch = watch->epoch;
        w->epoch_ms = watch->groups->now_ms;
    }
    advance_fresh_index(w, !w->lacks_contact, watch->groups->now_ms);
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
        w->attempt_index = g->state.applied_index;
    }
    w->waiting = w->waiting && !list_empty(&w->order->queue->database_waits);
    w->has_written = w->has_written && w->lacks_contact;
    if (w->waiting) {
        flush_session_seek_contact(&g->flush, w->attempt_ms + READ_ATTEMPT_PAUSE_MS);
        group_wake_at(g, g->now_ms + 1);
    } else if (w->has_written && g->flush.state != FLUSH_HALTED && g->flush.state != FLUSH_FENCED) {
        flush_session_seek_contact(&g->flush, w->attempt_ms + WRITE_ATTEMPT_PAUSE_MS);
        group_wake_at(g, g->now_ms + WRITE_ATTEMPT_PAUSE_MS / 4);
    }
}
