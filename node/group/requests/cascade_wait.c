#include "node/group/requests/cascade_wait.h"

#include "node/group/requests/transaction_internal.h"
#include "node/state/rows/state_remake.h"

/* Why the delete @e will not be flushed soon, or NULL. */
static const char *find_delete_obstacle(const struct group_context *g, const struct state_entry *e)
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

static void wait_for_delete(struct request_order *o, struct group_request *r, const struct state_entry *e)
{
    const char *obstacle = find_delete_obstacle(o->context, e);
    if (obstacle != NULL) {
        group_explain_refusal(r,
            "a delete in %s cascades, so its key can be written again only after the flush, but %s",
            state_entry_row(e)->map->def->sql_table, obstacle);
        request_finish(r, STATUS_DATABASE_DOWN, r->progress.refusal);
        return;
    }
    if (state_entry_queued(e) && e->pin->queued.first_dirty > o->queue->cascades_index) {
        o->queue->cascades_index = e->pin->queued.first_dirty;
    }
    r->progress.follows_cascade = true;
    request_order_postpone(o, r, REQUEST_WAIT_CASCADE, &o->queue->cascades);
}

static bool is_pending_cascade(struct transaction *t, const struct pending_write *w)
{
    const struct map *map = w->value == NULL ? transaction_map(t, w->key) : NULL;
    return map != NULL && map_starts_cascades(map);
}

bool cascade_wait_if_needed(struct request_order *o, struct transaction *t)
{
    const struct state *s = &t->context->state;
    if (maps_count(s->maps) == 0 || s->level < LEVEL_CASCADE_WAITS) {
        return false;
    }
    for (const struct transaction_write *w = t->writes.all; w < t->writes.all + t->writes.n; w++) {
        if (w->value == NULL) {
            continue;
        }
        const struct key_lookup *k = transaction_lookup(t, w->key);
        if (k->pending != NULL && is_pending_cascade(t, k->pending)) {
            request_order_postpone(o, t->request, REQUEST_WAIT_OVERLAY, &k->pending->proposal->readers);
            return true;
        }
        if (k->pending == NULL && state_entry_awaits_cascade(k->entry)) {
            wait_for_delete(o, t->request, k->entry);
            return true;
        }
    }
    return false;
}
