#include "node/group/requests/cascade_wait.h"

#include "node/group/requests/transaction_internal.h"
#include "node/state/rows/state_remake.h"

/* Why @e will not be flushed soon, in words for a delete; or NULL. */
static const char *find_flush_obstacle(const struct group_context *g, const struct state_entry *e)
{
    const struct state_quarantine *q = state_entry_quarantine(e);
    if (q != NULL && q->refused_version == e->version && state_entry_batch(e) == NULL) {
        return "the delete is in quarantine: see `wbclient quarantine list`";
    }
    if (g->state.control.paused) {
        return "the flush is paused: `wbclient flush resume` continues it";
    }
    if (group_table_is_away(g, state_entry_row(e)->map)) {
        return "the table cannot be written now: see `wbclient status`";
    }
    return NULL;
}

static void hurry_flush(struct request_order *o, const struct state_entry *e)
{
    if (state_entry_queued(e) && e->pin->queued.first_dirty > o->queue->cascades_index) {
        o->queue->cascades_index = e->pin->queued.first_dirty;
    }
}

static void postpone_for_cascade(struct request_order *o, struct group_request *r)
{
    r->progress.follows_cascade = true;
    request_order_postpone(o, r, REQUEST_WAIT_CASCADE, &o->queue->cascades);
}

static void wait_for_delete(struct request_order *o, struct group_request *r, const struct state_entry *e)
{
    const char *obstacle = find_flush_obstacle(o->context, e);
    if (obstacle != NULL) {
        group_explain_refusal(r,
            "a delete in %s cascades, so its key can be written again only after the flush, but %s",
            state_entry_row(e)->map->def->sql_table, obstacle);
        request_finish(r, STATUS_DATABASE_DOWN, r->progress.refusal);
        return;
    }
    hurry_flush(o, e);
    postpone_for_cascade(o, r);
}

/* Let the request of @t wait if a delete of @key, which it writes, has yet to cascade, or to settle. */
static bool wait_for_cascade(struct request_order *o, struct transaction *t, struct bytes key)
{
    struct group_siblings *siblings = t->context->siblings;
    struct group_request *r = t->request;
    const struct key_lookup *k = transaction_lookup(t, key);
    if (k->pending != NULL ? k->pending->value != NULL : k->state == KEY_PRESENT) {
        return false;
    }
    if (k->pending != NULL) {
        request_order_postpone(o, r, REQUEST_WAIT_OVERLAY, &k->pending->proposal->readers);
    } else if (state_entry_awaits_cascade(k->entry)) {
        wait_for_delete(o, r, k->entry);
    } else if (siblings != NULL && recent_cascades_await(&siblings->cascades, key)) {
        postpone_for_cascade(o, r);
    } else {
        return false;
    }
    return true;
}

static bool columns_may_insert(uint64_t changed_columns)
{
    return (changed_columns & (CHANGED_MADE | CHANGED_BARE)) != 0;
}

bool cascade_await_insert(struct request_order *o, const struct state_entry *e)
{
    const struct state_row *row = e != NULL && e->has_value ? state_entry_row(e) : NULL;
    if (row == NULL || !row->map->has_children || !columns_may_insert(row->changed | row->batched) ||
        (state_entry_quarantine(e) != NULL && state_entry_batch(e) == NULL) ||
        find_flush_obstacle(o->context, e) != NULL) {
        return false;
    }
    hurry_flush(o, e);
    return true;
}

/* Let the request of @t wait if the database may not have the row @key yet, which it deletes. Writes that
 * come during the wait do not prolong it. */
static bool wait_for_insert(struct request_order *o, struct transaction *t, struct bytes key)
{
    const struct state *s = &t->context->state;
    struct group_request *r = t->request;
    const struct key_lookup *k = transaction_lookup(t, key);
    if (k->pending != NULL && k->pending->value != NULL && !r->progress.follows_cascade &&
        columns_may_insert(overlay_changed_columns(&t->context->overlay, k->pending))) {
        r->progress.follows_cascade = true;
        request_order_postpone(o, r, REQUEST_WAIT_OVERLAY, &k->pending->proposal->readers);
        return true;
    }
    uint64_t index = r->progress.insert_index != 0 ? r->progress.insert_index : s->applied_index;
    if (!cascade_await_insert(o, k->entry) || state_flushed_index(s) >= index) {
        return false;
    }
    r->progress.insert_index = index;
    postpone_for_cascade(o, r);
    return true;
}

bool cascade_wait_before_expiry(struct request_order *o, struct transaction *t)
{
    const struct maps *maps = t->context->state.maps;
    for (uint32_t i = 0; maps != NULL && maps->any_parents_expire && i < t->request->n; i++) {
        struct bytes key = request_key(t->request, i);
        const struct map *map = transaction_map(t, key);
        if (map != NULL && map->has_children && key_must_expire(transaction_lookup(t, key)) &&
            wait_for_insert(o, t, key)) {
            return true;
        }
    }
    return false;
}

static bool write_must_wait(struct request_order *o, struct transaction *t, const struct transaction_write *w)
{
    const struct map *map = transaction_map(t, w->key);
    if (map == NULL) {
        return false;
    }
    if (request_order_wait_for_related(o, t->request, map, w->value == NULL)) {
        return true;
    }
    return w->value != NULL ? map_starts_cascades(map) && wait_for_cascade(o, t, w->key)
                            : map->has_children && wait_for_insert(o, t, w->key);
}

bool cascade_wait_if_needed(struct request_order *o, struct transaction *t)
{
    const struct state *s = &t->context->state;
    if (maps_count(s->maps) == 0 || s->level < LEVEL_CASCADE_WAITS) {
        return false;
    }
    for (const struct transaction_write *w = t->writes.all; w < t->writes.all + t->writes.n; w++) {
        if (write_must_wait(o, t, w)) {
            return true;
        }
    }
    return false;
}
