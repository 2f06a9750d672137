#include "node/group/requests/rounds/round_work.h"

#include "node/group/database/change_watch.h"
#include "node/state/rows/state_order.h"
#include "node/state/state_aside.h"
#include "proto/base/check.h"

enum {
    OUTAGE_MS = 1000,       /* a shorter one is only a new connection */
    WATCH_MAX_MS = 1000,    /* a watch that is later is not waited for */
    WATCH_PAUSE_MS = 2,     /* limits what rounds cost the database */
    LOCKED_MAX_MS = 1000,   /* nor are rows that others keep locked for longer */
    PIPELINE_SKEW_MS = 500, /* younger rows are not settled: a pipeline may still bring what they need */
    LOOK_AGAIN_MS = 50,
};

bool round_work_is_stopped(const struct group_context *g)
{
    const enum flush_error_class class = g->flush.last_error.class;
    return g->state.control.paused ||
           (group_flush_error(g) != NULL && g->now_ms >= g->flush.error_since_ms + OUTAGE_MS &&
               (class == FLUSH_ERROR_OUTAGE || class == FLUSH_ERROR_HALT || class == FLUSH_ERROR_FENCED));
}

/* After a refused row, the flush connects again and checks all mappings, which can take seconds. That is no
 * outage, and ends with an error of another class if it becomes one. */
static bool flush_reconnects_after_refusal(const struct group_context *g)
{
    return group_flush_error(g) != NULL && g->flush.last_error.class == FLUSH_ERROR_ROW &&
           g->flush.state == FLUSH_ACQUIRING;
}

struct round_work round_work_begin(struct group_context *g)
{
    return (struct round_work){.begun_ms = g->now_ms,
        .stamp_ms = group_stamp(g),
        .seq = g->overlay.last_seq,
        .progress_ms = g->now_ms};
}

void round_work_begin_pass(const struct group_context *g, struct round_work *w, uint32_t number)
{
    w->pass = (struct round_pass){.number = number, .older_batch = g->state.flush.newest_batch};
    w->progress_ms = g->now_ms;
}

/* ---- Refused rows ---- */

static bool refusal_concerns_work(const struct state_quarantine *q, const struct round_work *w)
{
    return q->first_dirty <= w->index && state_entry_row(q->entry) != NULL &&
           sqlstate_concerns_another_row(q->sqlstate);
}

uint32_t round_work_count_refused(const struct group_context *g, const struct round_work *w)
{
    uint32_t n = 0;
    list_for_each (it, next, &g->state.quarantine.rows) {
        n += refusal_concerns_work(list_entry(it, struct state_quarantine, link), w);
    }
    return n;
}

void round_work_settle(struct group_context *g, const struct round_work *w)
{
    if (w->index >= g->settled_index && !w->is_cut_short) {
        g->settled_index = w->index;
        g->settled_stamp_ms = w->stamp_ms;
    }
}

static bool refusal_is_hopeful(
    const struct group_context *g, const struct state_quarantine *q, const struct round_work *w)
{
    if (!w->is_thorough && q->dirty_stamp_ms + PIPELINE_SKEW_MS < g->settled_stamp_ms &&
        g->state.rewinds.stamp_ms < g->settled_stamp_ms &&
        state_entry_written(&g->state, q->entry) <= g->settled_index) {
        return false;
    }
    return q->dirty_stamp_ms + HOPEFUL_AGE_MS > w->stamp_ms || q->attempts < HOPEFUL_ATTEMPTS ||
           q->refused_stamp_ms >= w->stamp_ms;
}

/* May @e move a stored row to another parent, or change its unique values? */
static bool entry_may_relink_row(const struct state_entry *e)
{
    const struct state_row *row = state_entry_row(e);
    const uint64_t changed = row->changed | row->batched;
    const bool is_new = state_entry_is_event(e) || ((changed & CHANGED_MADE) != 0 && e->pin->had_no_row);
    return !is_new && (state_entry_may_move(e) || (e->has_value && (changed & row->map->unique_bits) != 0));
}

static bool refusals_need_thorough_round(const struct group_context *g, const struct round_work *w)
{
    list_for_each (it, next, &g->state.quarantine.rows) {
        const struct state_quarantine *q = list_entry(it, struct state_quarantine, link);
        if (q->dirty_stamp_ms + HOPEFUL_AGE_MS > w->stamp_ms && refusal_concerns_work(q, w) &&
            entry_may_relink_row(q->entry)) {
            return true;
        }
    }
    return false;
}

/* Count the rows that may only have overtaken another. With @retries, count only those that the pass has not
 * tried, and have them tried. The quarantine is in the order of the refusals. */
static uint64_t count_hopeful_rows(struct group_context *g, const struct round_work *w, bool retries)
{
    struct list *head = &g->state.quarantine.rows;
    uint64_t n = 0;
    for (struct list *it = head->prev; it != head; it = it->prev) {
        struct state_quarantine *q = list_entry(it, struct state_quarantine, link);
        if (q->refused_stamp_ms + HOPEFUL_AGE_MS < w->stamp_ms) {
            break;
        }
        const bool awaits_round = g->cascades_wait && state_entry_starts_cascade(q->entry);
        /* Each attempt that meets a lock postpones the row. */
        const bool stays_locked = q->refused_stamp_ms > w->pass.from_stamp_ms + LOCKED_MAX_MS;
        const bool is_tried =
            awaits_round || (q->refused_stamp_ms > w->pass.from_stamp_ms && (!q->postponed || stays_locked));
        if (!refusal_is_hopeful(g, q, w) || !refusal_concerns_work(q, w)) {
            continue;
        }
        if (retries && is_tried) {
            if (q->postponed && stays_locked) {
                g->skipped_waits++;
            }
            continue;
        }
        n++;
        const bool pauses = q->postponed && group_stamp(g) < q->refused_stamp_ms + LOOK_AGAIN_MS;
        if (retries && !pauses && !q->retry_now && state_entry_batch(q->entry) == NULL) {
            q->retry_now = true;
            g->state.quarantine.changes++;
        }
    }
    return n;
}

/* Returns round_work.left for a later pass. */
static uint64_t retry_hopeful_rows(struct group_context *g, struct round_work *w)
{
    struct round_pass *pass = &w->pass;
    if (pass->from_stamp_ms == 0 && state_batch_find(&g->state, pass->older_batch) != NULL) {
        return UINT64_MAX;
    }
    if (pass->from_stamp_ms == 0) {
        pass->from_stamp_ms = g->state.stamp_ms;
    } else if (pass->seen_changes == g->state.quarantine.changes &&
               g->now_ms < pass->seen_ms + LOOK_AGAIN_MS) {
        return w->left;
    }
    const uint64_t left = count_hopeful_rows(g, w, true);
    pass->seen_changes = g->state.quarantine.changes;
    pass->seen_ms = g->now_ms;
    return left;
}

/* ---- Flushing and reflecting ---- */

static void note_cut_short(struct group_context *g, struct round_work *w)
{
    if (!w->is_cut_short) {
        w->is_cut_short = true;
        g->skipped_waits++;
    }
}

static bool rows_are_briefly_locked(struct group_context *g, const struct round_work *w)
{
    const struct state *s = &g->state;
    return state_flushed_index(s) < w->index && g->now_ms < w->begun_ms + LOCKED_MAX_MS &&
           list_entry(s->aside.all.prev, struct state_aside, link)->dirty_stamp_ms + LOCKED_MAX_MS >
               group_stamp(g);
}

/* After a new connection or leader, rows are set aside until all groups have looked for a rewind. */
static uint64_t count_rows_that_await_order(const struct state *s, const struct round_work *w)
{
    uint64_t n = 0;
    for (const struct list *it = s->aside.all.next; it != &s->aside.all; it = it->next) {
        const struct state_aside *a = list_entry(it, const struct state_aside, link);
        if (a->first_dirty > w->index) {
            break;
        }
        n += a->for_order && (w->awaits_deletes || state_entry_fears_cascade(a->pin->entry));
    }
    return n;
}

static bool cascade_can_reach_dirty_rows(const struct state *s)
{
    for (uint32_t i = 0; i < maps_count(s->maps); i++) {
        if (s->maps->all[i].def->cascades && s->flush.tables[i].n + s->aside.waiting_rows[i] > 0) {
            return true;
        }
    }
    return false;
}

bool round_work_holds_move(const struct group_context *g)
{
    return g->cascades_wait && state_aside_has_tied(&g->state, NULL, state_entry_may_move) &&
           state_aside_has_tied(&g->state, NULL, state_entry_starts_cascade);
}

/* Is a write set aside that may move a child to another parent? */
static bool move_is_set_aside(const struct group_context *g, const struct round_work *w)
{
    list_for_each (it, next, &g->state.aside.all) {
        const struct state_aside *a = list_entry(it, const struct state_aside, link);
        if (a->first_dirty <= w->index && state_entry_may_move(a->pin->entry)) {
            return true;
        }
    }
    return false;
}

bool round_work_has_hopeful_rows(struct group_context *g, uint64_t index)
{
    return count_hopeful_rows(g, &(struct round_work){.index = index, .stamp_ms = group_stamp(g)}, false) > 0;
}

enum round_answer round_work_flush(struct group_context *g, struct round_work *w)
{
    if (w->index == 0 && overlay_newest_upto(&g->overlay, w->seq) != NULL) {
        return ROUND_GOES_ON;
    }
    if (w->index == 0) {
        w->index = g->state.applied_index;
    }
    const uint64_t passed = state_passed_index(&g->state);
    const bool is_flushed = state_flushed_index(&g->state) >= w->index;
    if (round_work_is_stopped(g) && is_flushed) {
        return ROUND_DONE;
    }
    if (round_work_is_stopped(g)) {
        note_cut_short(g, w);
        return cascade_can_reach_dirty_rows(&g->state) ? ROUND_STOPPED : ROUND_DONE;
    }
    uint64_t left = passed < w->index ? w->index - passed : count_rows_that_await_order(&g->state, w);
    if (left == 0 && w->pass.number > 0) {
        left = retry_hopeful_rows(g, w);
    }
    if (left != w->left ||
        (flush_reconnects_after_refusal(g) && g->now_ms >= w->progress_ms + LOOK_AGAIN_MS)) {
        w->left = left;
        w->progress_ms = g->now_ms;
    }
    if (left != 0 || rows_are_briefly_locked(g, w)) {
        return ROUND_GOES_ON;
    }
    if (!is_flushed) {
        INVARIANT(passed >= w->index && g->state.aside.n > 0 && "only rows that are set aside remain");
        note_cut_short(g, w);
    }
    w->is_thorough = w->is_thorough || refusals_need_thorough_round(g, w);
    if (move_is_set_aside(g, w)) {
        return round_work_holds_move(g) ? ROUND_HELD : ROUND_STOPPED;
    }
    return count_hopeful_rows(g, w, false) > 0 ? ROUND_REFUSED : ROUND_DONE;
}

enum round_answer round_work_reflect(
    struct group_context *g, struct round_work *w, struct change_watch *watch)
{
    if (watch == NULL || !watch->triggers.on_tables || watch->known_ms == 0) {
        return ROUND_DONE;
    }
    const bool may_reconnect = watch->failed && g->now_ms < watch->answered_ms + ROUND_LATE_MS;
    if (g->now_ms > w->begun_ms + WATCH_MAX_MS || (!watch->hears && !may_reconnect)) {
        note_cut_short(g, w);
        return ROUND_DONE;
    }
    /* A question of the watch from the same millisecond may be older than the commit. */
    const uint64_t from_ms = w->begun_ms + 1, allowed_ms = watch->asked_ms + WATCH_PAUSE_MS;
    if (watch->asked_ms < from_ms && watch->hears) {
        change_watch_ask_from(watch, allowed_ms > from_ms ? allowed_ms : from_ms);
    }
    const bool reflects = watch->known_ms >= from_ms && !changed_members_are_pending(&g->changed_members);
    return reflects ? ROUND_DONE : ROUND_GOES_ON;
}
