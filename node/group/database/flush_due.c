#include "node/group/database/flush_due.h"

enum {
    COUNT_EVERY_MS = 5, /* how often due rows are counted while a batch is in flight */
    /* A row is overdue when its age exceeds twice the flush age plus this. Its batch then begins even if it
     * is not full and another batch is in flight. */
    OVERDUE_MS = 100,
    BEHIND_MS = 100,       /* the flush has fallen behind when a row has been due for this long */
    MANY_REFUSED_ROWS = 8, /* in a small batch: a search would give up early in a large one */
    BURST_DIVISOR = 10,    /* under the rate limit, a batch has at most the rows of a tenth of a second */
};

/* How many of @batch_rows the operators' rate limit allows now. */
static uint32_t rows_within_rate(struct flush_due *d, uint32_t batch_rows)
{
    struct group_context *g = d->context;
    const struct state_control *c = &g->state.control;
    if (!c->has_rows_per_second || c->rows_per_second == 0) {
        d->tokens_ms = 0;
        return batch_rows;
    }
    double burst = c->rows_per_second < BURST_DIVISOR ? 1 : (double)c->rows_per_second / BURST_DIVISOR;
    if (d->tokens_ms == 0) {
        d->tokens_ms = g->now_ms;
        d->tokens = 0;
    }
    d->tokens += (double)c->rows_per_second * (double)(g->now_ms - d->tokens_ms) / 1000.0;
    if (d->tokens > burst) {
        d->tokens = burst;
    }
    d->tokens_ms = g->now_ms;
    if (d->tokens < 1) {
        group_wake_at(g, g->now_ms + 1 + (uint64_t)((1 - d->tokens) * 1000.0 / c->rows_per_second));
        return 0;
    }
    return d->tokens < batch_rows ? (uint32_t)d->tokens : batch_rows;
}

void flush_due_on_sent(struct flush_due *d, uint32_t rows)
{
    if (d->context->state.control.has_rows_per_second) {
        d->tokens -= rows;
    }
}

/* Would the session begin a batch now if rows were due? */
static bool flush_can_begin_batch(const struct group_context *g, const struct flush_view *view)
{
    const struct flush_session *s = &g->flush;
    if ((s->state != FLUSH_ACTIVE && s->state != FLUSH_RESTING) || g->state.control.paused) {
        return false;
    }
    if (s->pacing.begin_pending || s->isolation.batch != 0) {
        return false; /* a batch is about to begin, or the bad rows of one are being searched */
    }
    if (view->n_in_flight > 0 && g->state.flush.tied > 0) {
        return false; /* the rows of a transaction wait for the earlier batches */
    }
    return view->n_in_flight < s->settings.in_flight;
}

static uint32_t table_rows_allowed(const struct group_context *g, unsigned locked_ms)
{
    uint32_t fixed = g->config.table_batch_rows;
    return fixed != 0 ? fixed : flush_session_locked_rows(&g->flush, g->now_ms, locked_ms);
}

static bool queue_has_several_tables(const struct state *s)
{
    const uint32_t first = state_entry_table(state_queue_entry(s->flush.queue.next));
    return s->flush.tables[first].n < s->flush.queued + s->flush.batched;
}

/* Does the flush of @e count as locking a row? Not if its table is likely to refuse it while other tables
 * wait: a search costs about as many tries in a large batch as in a small one. */
static bool entry_locks_row(
    const struct group_context *g, const struct state_entry *e, const struct flush_view *view)
{
    const struct state_row *row = state_entry_row(e);
    if (row == NULL || state_entry_is_event(e) || row->map->def->broken != NULL) {
        return false;
    }
    if (!view->several_tables || g->config.table_batch_rows != 0 ||
        g->state.quarantine.of_table[row->map->index] < MANY_REFUSED_ROWS) {
        return true;
    }
    const struct flush_limits *last = &g->flush.limits;
    return map_rows_must_keep_order(row->map) ? !last->gave_up : last->refused < MANY_REFUSED_ROWS;
}

/* Count the due rows at the front of the queue, up to @rows_max. */
static void count_queue_front(
    struct group_context *g, const struct flush_demand *demand, uint32_t rows_max, struct flush_view *view)
{
    const struct flush_settings *settings = &g->flush.settings;
    /* Once the first row is due by its age, somewhat younger rows go along with it. */
    struct flush_settings row_settings = *settings;
    uint64_t stamp = group_stamp(g), bytes = 0;
    uint32_t table_rows = 0;
    const uint32_t usual_rows_max = table_rows_allowed(g, FLUSH_LOCKED_MS);
    uint32_t table_rows_max = usual_rows_max;
    list_for_each (it, next, &g->state.flush.queue) {
        const struct state_entry *e = state_queue_entry(it);
        const struct dirty_place *place = &state_entry_pin(e)->queued;
        state_entry_fetch_ahead(e);
        if (state_entry_batch(e) != NULL) {
            return; /* an older value of the key is still in flight */
        }
        uint64_t due_ms = place->dirty_stamp_ms + settings->age_ms;
        if (view->rows_due == 0 && stamp >= due_ms) {
            row_settings.age_ms = (unsigned)flush_plan_along_ms(settings, demand);
        }
        if (!flush_plan_row_due(&row_settings, demand, place->first_dirty, place->dirty_stamp_ms, stamp)) {
            if (view->n_in_flight == 0) {
                group_wake_at(g, g->now_ms + (due_ms > stamp ? due_ms - stamp : 1));
            }
            return;
        }
        if (view->rows_due == 0) {
            view->overdue = stamp > due_ms + settings->age_ms + OVERDUE_MS;
            bool behind = stamp > due_ms + BEHIND_MS || flush_plan_budget_is_half_used(demand);
            if (behind && settings->age_max_ms != 0) {
                table_rows_max = table_rows_allowed(g, FLUSH_LOCKED_BEHIND_MS);
            }
        }
        bool locks_row = entry_locks_row(g, e, view);
        if (locks_row && state_entry_row(e)->map->def->after_triggers) {
            table_rows_max = usual_rows_max;
        }
        if (table_rows >= table_rows_max) {
            view->due_full = true;
            return;
        }
        view->rows_due++;
        bytes += (uint64_t)e->key_len + state_entry_value_len(e);
        bool table_rows_full = locks_row && ++table_rows == table_rows_max;
        if (view->rows_due >= rows_max || bytes >= settings->batch_bytes || table_rows_full) {
            view->due_full = true;
            return;
        }
    }
}

struct flush_demand flush_due_demand(const struct group_context *g, uint64_t urgent_index)
{
    return (struct flush_demand){.upto_index = urgent_index,
        .dirty_bytes = g->state.flush.dirty_bytes,
        .dirty_bytes_max = g->config.dirty_bytes_max,
        .dirty_entries = state_unflushed_entries(&g->state),
        .dirty_entries_max = g->config.dirty_entries_max};
}

void flush_due_count(struct flush_due *d, uint64_t urgent_index, struct flush_view *view)
{
    struct group_context *g = d->context;
    if (!flush_can_begin_batch(g, view)) {
        return;
    }
    if (view->n_in_flight > 0 && g->now_ms < d->counted_ms + COUNT_EVERY_MS) {
        group_wake_at(g, d->counted_ms + COUNT_EVERY_MS);
        return;
    }
    d->counted_ms = g->now_ms;
    if (g->state.quarantine.n > 0 && quarantine_retries_due(d->retries)) {
        view->retries_due = 1;
    }
    uint32_t rows_max = g->flush.settings.batch_rows;
    if (!list_empty(&g->state.flush.queue)) {
        rows_max = rows_within_rate(d, rows_max);
        view->several_tables = queue_has_several_tables(&g->state);
    }
    if (rows_max == 0) {
        view->rate_limited = true;
        return;
    }
    const struct flush_demand demand = flush_due_demand(g, urgent_index);
    count_queue_front(g, &demand, rows_max, view);
}
