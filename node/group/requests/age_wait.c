#include "node/group/requests/age_wait.h"

#include "node/group/requests/transaction_internal.h"

enum {
    RETRY_MS = 10, /* after a load that has failed, or has met the flush of its row */
    TRIES_MIN = 8, /* before a request gives up a row that its loads do not confirm */
};

static bool lookup_has_unflushed_writes(const struct key_lookup *k)
{
    return k->pending != NULL || state_entry_dirty(k->entry);
}

/* Is the copy of the @i'th key of @t, a row of @map, too old for @t? */
static bool copy_is_too_old(struct transaction *t, uint32_t i, const struct map *map)
{
    struct group_context *g = t->context;
    const struct group_request *r = t->request;
    const struct bytes key = request_key(r, i);
    const struct key_lookup *k = transaction_lookup(t, key);
    if (key_must_load(k) || (!g->leader_ready && k->entry->pinned)) {
        return false; /* a blind write uses no copy, and only the leader can change a replicated one */
    }
    const bool creates =
        k->state == KEY_ABSENT && !lookup_has_unflushed_writes(k) && write_set_find(&t->writes, key) != NULL;
    const bool needs_newest =
        creates || r->progress.relies_on_aged_copy || (transaction_is_refused(t) && !request_is_read_only(r));
    if (!needs_newest && k->state == KEY_PRESENT && request_only_adds(r, i, map) && !map->insert_differs &&
        !addition_needs_row(map, k)) {
        return false;
    }
    const struct copy_age *age = copy_ages_use(g, key);
    return age == NULL || (age->sent.last_request < r->progress.number &&
                              (needs_newest || g->now_ms >= age->sent.ms + age->max_age_ms));
}

/* A long queue of loads is no reason to give up, as long as answers come. */
static bool table_answers(const struct group_context *g, const struct map *map)
{
    const uint64_t since_ms = g->ages.silent_since_ms[map->index];
    return !group_table_is_away(g, map) && (since_ms == 0 || g->now_ms < since_ms + AGE_WAIT_MAX_MS);
}

struct old_copies {
    bool any;
    bool any_loading;
};

static struct old_copies load_old_copies(struct transaction *t)
{
    struct loads *loads = &t->context->loads;
    struct group_request *r = t->request;
    const uint32_t loads_before = loads->n;
    struct old_copies old = {0};
    for (uint32_t i = 0; i < r->n; i++) {
        const struct map *map = transaction_map(t, request_key(r, i));
        if (!map_has_max_age(map) || !copy_is_too_old(t, i, map)) {
            continue;
        }
        old.any = true;
        if (table_answers(t->context, map)) {
            loads_start(loads, request_key(r, i));
            old.any_loading = true;
        }
    }
    if (loads->n > loads_before && r->progress.age_loads < TRIES_MIN) {
        r->progress.age_loads++;
    }
    return old;
}

void age_wait_start_loads(const struct age_wait *w, struct transaction *t)
{
    if (w->review_at_ms != 0) {
        load_old_copies(t);
    }
}

bool age_wait_if_needed(struct age_wait *w, struct transaction *t)
{
    struct group_context *g = t->context;
    struct group_request *r = t->request;
    const struct old_copies old =
        maps_have_max_age(g->state.maps) ? load_old_copies(t) : (struct old_copies){0};
    if (old.any_loading && r->progress.age_wait_end_ms == 0) {
        r->progress.age_wait_end_ms = g->now_ms + AGE_WAIT_MAX_MS;
    }
    if (old.any_loading && (g->now_ms < r->progress.age_wait_end_ms || r->progress.age_loads < TRIES_MIN)) {
        w->review_at_ms = w->review_at_ms != 0 ? w->review_at_ms : g->now_ms + RETRY_MS;
        group_wake_at(g, w->review_at_ms);
        request_order_postpone(w->order, r, REQUEST_WAIT_DATABASE, &w->order->queue->database_waits);
        return true;
    }
    if (old.any && !r->stale && g->siblings != NULL) {
        g->siblings->old_copies_used++;
        g->siblings->old_copy_used_ms = g->now_ms;
    }
    return false;
}

void age_wait_review(struct age_wait *w)
{
    struct group_context *g = w->order->context;
    if (w->review_at_ms != 0 && (g->now_ms >= w->review_at_ms || w->confirmations != g->ages.confirmations)) {
        w->review_at_ms = 0;
        request_queue_review_database_waits(w->order->queue);
    } else if (w->review_at_ms != 0) {
        group_wake_at(g, w->review_at_ms);
    }
    w->confirmations = g->ages.confirmations;
}
