#include "node/group/requests/waits/age_wait.h"

#include "node/group/requests/transaction_internal.h"

enum {
    RETRY_MS = 10, /* after a load that has failed, or has met the flush of its row */
    TRIES_MIN = 8, /* before a request gives up a row that its loads do not confirm */
};

/* What a copy is to a request. Each is worse than the one before. */
enum copy_verdict {
    COPY_FITS,
    COPY_IS_OLD,   /* it will do if no load can be had */
    COPY_MISLEADS, /* a write that goes by it could undo a change by SQL */
};

/* Does it depend on copies what @t writes, or whether it writes? */
static bool transaction_goes_by_copies(const struct transaction *t)
{
    return !request_is_read_only(t->request) &&
           (t->request->progress.goes_by_aged_copy || transaction_is_refused(t));
}

/* Should the write @w to the row of @k know whether the row exists, although it can do without? */
static bool write_prefers_newest(struct transaction *t, const struct map *map, const struct key_lookup *k,
    const struct transaction_write *w)
{
    const bool is_dirty = k->pending != NULL || state_entry_dirty(k->entry);
    /* If SQL has deleted the row, an addition would insert it with the unflushed updates of the old one. */
    const bool joins_updates = is_dirty && (w->changed_columns & CHANGED_BARE) != 0 &&
                               (transaction_unflushed_marks(t, w->key) & (CHANGED_MADE | CHANGED_BARE)) == 0;
    const bool creates = k->state == KEY_ABSENT && !is_dirty;
    return creates || joins_updates || t->request->durability == GROUP_FLUSHED ||
           map->def->sql_expires != NULL;
}

/* Judge the copy of the @i'th key of @t, a row of @map. */
static enum copy_verdict judge_copy(
    struct transaction *t, uint32_t i, const struct map *map, bool goes_by_copy)
{
    struct group_context *g = t->context;
    const struct group_request *r = t->request;
    const struct bytes key = request_key(r, i);
    const struct key_lookup *k = transaction_lookup(t, key);
    if (k->pending == NULL && k->entry == NULL) {
        return COPY_FITS; /* a blind write needs none */
    }
    const struct transaction_write *w = write_set_find(&t->writes, key);
    if (w != NULL) {
        /* SQL may have expired the row. A change of some columns would then be deleted with it. */
        goes_by_copy = goes_by_copy || (map->def->sql_expires != NULL && request_reads_key(r, i));
        /* SQL may have deleted the row. The flush would then insert it with the copy's `once` values. */
        goes_by_copy = goes_by_copy || (k->state != KEY_ABSENT && (w->changed_columns & map->once_bits) != 0);
    }
    const bool needs_newest = goes_by_copy || (w != NULL && write_prefers_newest(t, map, k, w));
    if (!needs_newest && k->state != KEY_ABSENT && request_only_adds(r, i, map) && !map->insert_differs &&
        !addition_needs_row(map, k)) {
        return COPY_FITS;
    }
    const struct copy_age *age = copy_ages_use(g, key);
    if (age != NULL && (age->sent.last_request >= r->progress.number ||
                           (!needs_newest && g->now_ms < age->sent.ms + age->max_age_ms))) {
        return COPY_FITS;
    }
    return goes_by_copy ? COPY_MISLEADS : COPY_IS_OLD;
}

/* The worst verdicts on the copies of a request. */
struct old_copies {
    enum copy_verdict loading; /* of those for which it should wait */
    enum copy_verdict others;
};

static struct old_copies load_old_copies(struct transaction *t, bool goes_by_copies)
{
    struct group_context *g = t->context;
    struct group_request *r = t->request;
    const uint32_t loads_before = g->loads.n;
    struct old_copies old = {COPY_FITS, COPY_FITS};
    for (uint32_t i = 0; i < r->n; i++) {
        const struct map *map = transaction_map(t, request_key(r, i));
        const bool has_age = copy_ages_apply_to(g, map) && copy_ages_apply_to_key(g, map, request_key(r, i));
        const enum copy_verdict verdict = has_age ? judge_copy(t, i, map, goes_by_copies) : COPY_FITS;
        if (verdict == COPY_FITS) {
            continue;
        }
        enum copy_verdict *worst = &old.others;
        if (!group_table_is_away(g, map) &&
            (verdict == COPY_MISLEADS || copy_ages_silent_ms(g, map) < AGE_WAIT_MAX_MS)) {
            loads_start(&g->loads, request_key(r, i));
            worst = &old.loading;
        }
        *worst = verdict > *worst ? verdict : *worst;
    }
    if (g->loads.n > loads_before && r->progress.age_loads < TRIES_MIN) {
        r->progress.age_loads++;
    }
    return old;
}

void age_wait_start_loads(const struct age_wait *w, struct transaction *t)
{
    if (w->review_at_ms != 0) {
        load_old_copies(
            t, !request_is_read_only(t->request) && request_order_is_held_up(w->order, t->request));
    }
}

static bool request_has_patience(struct group_request *r, uint64_t now_ms)
{
    if (r->progress.age_wait_end_ms == 0) {
        r->progress.age_wait_end_ms = now_ms + AGE_WAIT_MAX_MS;
    }
    return now_ms < r->progress.age_wait_end_ms || r->progress.age_loads < TRIES_MIN;
}

bool age_wait_if_needed(struct age_wait *w, struct transaction *t)
{
    struct group_context *g = t->context;
    struct group_request *r = t->request;
    if (!copy_ages_apply(g)) {
        return false;
    }
    const struct old_copies old = load_old_copies(t, transaction_goes_by_copies(t));
    if (old.others == COPY_MISLEADS) {
        request_finish(r, STATUS_DATABASE_DOWN,
            "the write depends on a row that cannot be read now, of a table with max_age or a new mapping");
        return true;
    }
    if (old.loading == COPY_MISLEADS || (old.loading == COPY_IS_OLD && request_has_patience(r, g->now_ms))) {
        w->review_at_ms = w->review_at_ms != 0 ? w->review_at_ms : g->now_ms + RETRY_MS;
        group_wake_at(g, w->review_at_ms);
        request_order_postpone(w->order, r, REQUEST_WAIT_DATABASE, &w->order->queue->database_waits);
        return true;
    }
    if ((old.loading == COPY_IS_OLD || old.others == COPY_IS_OLD) && !r->stale && g->siblings != NULL) {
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
