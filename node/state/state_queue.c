/* The queue of dirty keys, the batches in flight, and the flushed index.
 *
 * The invariant: the keys of the batches in flight, oldest batch first, followed by the keys of the queue,
 * are ordered by first_dirty. A write appends the newest index, a batch takes the head of the queue, an abort
 * returns the newest batches to the head. So the flushed index is known from the heads of two lists, without
 * a search.
 *
 * A key that is written while it is in a batch has two places (struct dirty_place): the older one in the
 * batch, and one in the queue with the index of the new write.
 *
 * A batch of keys from the quarantine is outside this order: the flushed index has already passed them. Keys
 * that are set aside hold the flushed index back, through a list of their own. */
#include <stdlib.h>

#include "node/state/rows/state_order.h"
#include "node/state/state_internal.h"
#include "node/state/state_large.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

static void place_set(struct dirty_place *place, uint64_t first_dirty, uint64_t dirty_stamp_ms)
{
    CHECK(place->first_dirty == 0 && first_dirty != 0);
    place->first_dirty = first_dirty;
    place->dirty_stamp_ms = dirty_stamp_ms;
}

static void place_leave(struct dirty_place *place)
{
    CHECK(place->first_dirty != 0);
    list_remove(&place->link);
    place->first_dirty = 0;
    place->dirty_stamp_ms = 0;
}

static void table_add_place(struct state *s, const struct state_entry *e, uint64_t dirty_stamp_ms)
{
    struct table_places *places = &s->flush.tables[state_entry_table(e)];
    if (places->n++ == 0 || dirty_stamp_ms < places->since_ms) {
        places->since_ms = dirty_stamp_ms;
    }
}

static void table_add_bytes(struct state *s, const struct state_entry *e)
{
    const struct state_row *row = state_entry_row(e);
    s->flush.table_bytes[state_entry_table(e)] +=
        state_entry_weight(e) + (row != NULL ? state_additions_dirty_bytes(row) : 0);
}

void state_recount_tables(struct state *s)
{
    memset(s->flush.tables, 0, sizeof s->flush.tables);
    memset(s->flush.table_bytes, 0, sizeof s->flush.table_bytes);
    list_for_each (link, tmp, &s->flush.queue) {
        const struct state_entry *e = state_queue_entry(link);
        table_add_place(s, e, e->pin->queued.dirty_stamp_ms);
        table_add_bytes(s, e);
    }
    list_for_each (link, tmp, &s->quarantine.rows) {
        table_add_bytes(s, list_entry(link, struct state_quarantine, link)->entry);
    }
}

/* Make @pin the prefetch target of the pin that was queued STATE_AHEAD steps earlier. */
static void recent_push(struct state *s, struct state_pin *pin)
{
    struct state_pin **place = &s->flush.recent[s->flush.recent_at++ % STATE_AHEAD];
    if (*place != NULL) {
        (*place)->pin_ahead = (uintptr_t)pin;
        (*place)->entry_ahead = (uintptr_t)pin->entry;
    }
    *place = pin;
}

/* ---- Queue and batches ---- */

void state_enqueue_before(struct state *s, struct state_entry *e, struct list *position, uint64_t first_dirty,
    uint64_t dirty_stamp_ms)
{
    if (!state_entry_dirty(e)) {
        state_add_dirty_bytes(s, e, state_entry_weight(e));
    }
    place_set(&e->pin->queued, first_dirty, dirty_stamp_ms);
    e->maybe_changed = false;
    list_insert_before(&e->pin->queued.link, position);
    s->flush.queued++;
    table_add_place(s, e, dirty_stamp_ms);
}

void state_enqueue(struct state *s, struct state_entry *e, uint64_t first_dirty, uint64_t dirty_stamp_ms)
{
    state_enqueue_before(s, e, &s->flush.queue, first_dirty, dirty_stamp_ms);
    recent_push(s, e->pin);
}

void state_tie(struct state *s, struct state_entry *e)
{
    if (!e->tied) {
        e->tied = true;
        s->flush.tied++;
    }
}

void state_unqueue(struct state *s, struct state_entry *e)
{
    if (s->writer != NULL) {
        snapshot_writer_pass(s->writer, e);
    }
    place_leave(&e->pin->queued);
    s->flush.queued--;
    s->flush.tables[state_entry_table(e)].n--;
    if (e->tied) {
        e->tied = false;
        s->flush.tied--;
    }
    if (!state_entry_dirty(e)) {
        state_remove_dirty_bytes(s, e, state_entry_weight(e));
    }
}

struct queued_event {
    uint64_t version;
    struct list *link;
};

static int compare_queued_events(const void *a, const void *b)
{
    const struct queued_event *x = a, *y = b;
    return x->version < y->version ? -1 : x->version > y->version;
}

void state_sort_queued_events(struct state *s)
{
    struct list **places = xcalloc(s->flush.queued + 1, sizeof *places); /* NULL for an event */
    struct queued_event *events = xcalloc(s->flush.queued + 1, sizeof *events);
    size_t n = 0, n_events = 0;
    list_for_each (link, tmp, &s->flush.queue) {
        const struct state_entry *e = state_queue_entry(link);
        INVARIANT(s->writer == NULL && e->pin->queued.first_dirty ==
                                           state_queue_entry(s->flush.queue.next)->pin->queued.first_dirty);
        if (state_entry_is_event(e)) {
            events[n_events++] = (struct queued_event){e->version, link};
        } else {
            places[n] = link;
        }
        n++;
    }
    qsort(events, n_events, sizeof *events, compare_queued_events);
    for (size_t i = 0, next = 0; i < n; i++) {
        struct list *link = places[i] != NULL ? places[i] : events[next++].link;
        list_remove(link);
        list_push_back(&s->flush.queue, link);
    }
    free(events);
    free(places);
}

struct state_batch *state_batch_add(struct state *s, uint64_t id)
{
    struct state_batch *b = xcalloc(1, sizeof *b);
    b->id = id;
    list_init(&b->places);
    list_push_back(&s->flush.batches, &b->link);
    s->flush.batch_count++;
    s->memory.bytes += STATE_BATCH_BYTES;
    return b;
}

void state_batch_push(struct state *s, struct state_batch *b, struct state_entry *e, uint64_t first_dirty,
    uint64_t dirty_stamp_ms)
{
    if (!state_entry_dirty(e)) {
        state_add_dirty_bytes(s, e, state_entry_weight(e));
    }
    if (list_empty(&b->places) || first_dirty < b->first_dirty) {
        b->first_dirty = first_dirty;
        b->dirty_stamp_ms = dirty_stamp_ms;
    }
    if (e->pin->aside != NULL && e->pin->aside->first_dirty < b->first_dirty) {
        b->first_dirty = e->pin->aside->first_dirty;
        b->dirty_stamp_ms = e->pin->aside->dirty_stamp_ms;
    }
    place_set(&e->pin->batched, first_dirty, dirty_stamp_ms);
    list_push_back(&b->places, &e->pin->batched.link);
    e->pin->batch = b;
    b->rows++;
    b->bytes += state_entry_weight(e);
    s->flush.batched++;
    table_add_place(s, e, dirty_stamp_ms);
}

void state_batch_leave(struct state *s, struct state_entry *e)
{
    place_leave(&e->pin->batched);
    if (e->tied_batched) { /* a store to the flags would delay their next load until all earlier stores end */
        e->tied_batched = false;
    }
    if (state_entry_row(e) != NULL) {
        state_remake_leave_batch(e->pin->row);
    }
    e->pin->batch->rows--;
    e->pin->batch = NULL;
    s->flush.batched--;
    s->flush.tables[state_entry_table(e)].n--;
    if (!state_entry_dirty(e)) {
        state_remove_dirty_bytes(s, e, state_entry_weight(e));
    }
}

static void batch_free(struct state *s, struct state_batch *b)
{
    CHECK(list_empty(&b->places) && b->rows == 0);
    list_remove(&b->link);
    s->flush.batch_count--;
    s->memory.bytes -= STATE_BATCH_BYTES;
    free(b);
}

static struct state_batch *first_batch(const struct state *s)
{
    return list_empty(&s->flush.batches) ? NULL : list_entry(s->flush.batches.next, struct state_batch, link);
}

static struct state_batch *last_batch(const struct state *s)
{
    return list_empty(&s->flush.batches) ? NULL : list_entry(s->flush.batches.prev, struct state_batch, link);
}

uint64_t state_entry_reach(const struct state *s, const struct state_entry *e)
{
    uint64_t written = state_entry_written(s, e);
    return e->pin->aside != NULL && e->pin->aside->index > written ? e->pin->aside->index : written;
}

/* ---- Applying the log ---- */

static uint32_t whole_limit_factor(const struct state *s)
{
    return s->level >= LEVEL_LARGE_WRITES ? 2 : 1;
}

/* Count the rows from the head of the queue that form a batch which splits no transaction.
 *
 * A transaction that wrote a tied key has a log index of at most the key's reach (state_entry_reach). So all
 * keys of that transaction have a first_dirty of at most that reach, and the queue is ordered by first_dirty.
 * Thus the batch may end before a row whose first_dirty is above the reach of all tied rows so far.
 *
 * Returns 0 if such a batch would be too large. */
static uint32_t whole_rows(const struct state *s, uint32_t rows_max, uint64_t bytes_max)
{
    uint32_t rows = 0, whole = 0;
    uint64_t bytes = 0, reach = 0, times = whole_limit_factor(s);
    list_for_each (link, tmp, &s->flush.queue) {
        const struct state_entry *e = state_queue_entry(link);
        state_entry_fetch_ahead(e);
        if (e->pin->queued.first_dirty > reach) {
            whole = rows;
        }
        bytes += state_entry_weight(e);
        if (whole > 0 && (rows >= rows_max || bytes > bytes_max)) {
            return whole;
        }
        if (rows > 0 && (rows >= times * STATE_WHOLE_ROWS_MAX || bytes > times * STATE_WHOLE_BYTES_MAX)) {
            return whole;
        }
        rows++;
        if (e->tied && state_entry_reach(s, e) > reach) {
            reach = state_entry_reach(s, e);
        }
    }
    return rows;
}

static struct state_batch *begin_batch(struct state *s, uint32_t rows_max, uint64_t bytes_max)
{
    struct state_batch *newest = last_batch(s);
    CHECK(s->applied_index > s->flush.last_batch && (newest == NULL || s->applied_index > newest->id));
    struct state_batch *b = NULL;
    list_for_each (link, tmp, &s->flush.queue) {
        struct state_entry *e = state_queue_entry(link);
        state_entry_fetch_ahead(e);
        /* A key can be in only one batch at a time, so this batch ends here. */
        if (e->pin->batch != NULL || rows_max == 0) {
            break;
        }
        if (b != NULL && (b->rows >= rows_max || b->bytes + state_entry_weight(e) > bytes_max)) {
            break;
        }
        if (b == NULL) {
            b = state_batch_add(s, s->applied_index);
        }
        if (e->pin->row != NULL) {
            state_prefetch((uintptr_t)e->pin->row, sizeof *e->pin->row); /* for state_rows_begin_flush */
        }
        struct dirty_place place = e->pin->queued;
        bool tied = e->tied;
        state_unqueue(s, e);
        state_batch_push(s, b, e, place.first_dirty, place.dirty_stamp_ms);
        e->tied_batched = tied;
        if (key_is_part(state_entry_key(e))) {
            e->pin->created = false; /* now, since a write during the batch may set it again */
        }
    }
    if (b != NULL) {
        s->flush.newest_batch = b->id;
    }
    state_rows_begin_flush(s, b);
    return b;
}

struct state_batch *state_apply_flush_begin_cut(struct state *s, uint32_t rows_max, uint64_t bytes_max)
{
    state_large_order_queue(s, rows_max);
    return begin_batch(s, rows_max, bytes_max);
}

struct state_batch *state_apply_flush_begin(struct state *s, uint32_t rows_max, uint64_t bytes_max)
{
    if (s->flush.tied == 0 || rows_max == 0) {
        return begin_batch(s, rows_max, bytes_max);
    }
    if (!list_empty(&s->flush.batches)) {
        return begin_batch(
            s, 0, 0); /* a transaction may have a key in a batch in flight: wait for that batch */
    }
    const uint32_t rows = whole_rows(s, rows_max, bytes_max), times = whole_limit_factor(s);
    return rows > 0 ? begin_batch(s, rows, UINT64_MAX)
                    : state_apply_flush_begin_cut(
                          s, times * STATE_WHOLE_ROWS_MAX, (uint64_t)times * STATE_WHOLE_BYTES_MAX);
}

bool state_flush_begin_reorders(const struct state *s, uint32_t rows_max, uint64_t bytes_max, bool cut)
{
    if (cut) {
        return state_large_needs_order(s, rows_max);
    }
    return s->flush.tied > 0 && whole_rows(s, rows_max, bytes_max) == 0 &&
           state_large_needs_order(s, whole_limit_factor(s) * STATE_WHOLE_ROWS_MAX);
}

struct state_batch *state_apply_flush_retry(struct state *s, const struct bytes *keys, uint32_t n)
{
    struct state_batch *b = NULL;
    for (uint32_t i = 0; i < n; i++) {
        struct state_entry *e = state_find(s, keys[i]);
        if (e == NULL || state_entry_quarantine(e) == NULL || e->pin->batch != NULL ||
            state_entry_withheld(e)) {
            continue;
        }
        if (b == NULL) {
            b = state_batch_add(s, s->applied_index);
            b->retry = true;
            s->flush.newest_batch = b->id;
        }
        e->pin->quarantine->retry_now = false;
        state_batch_push(s, b, e, e->pin->quarantine->first_dirty, e->pin->quarantine->dirty_stamp_ms);
    }
    state_rows_begin_flush(s, b);
    return b;
}

void state_batch_store(struct state *s, struct retained_batch *f, struct state_entry *e, bool exact)
{
    const bool keeps_record = state_entry_keeps_its_record(s, e);
    if (state_entry_row(e) != NULL) {
        state_before_change(s, e);
        state_row_flushed(s, state_entry_row(e), exact);
    }
    if (e->pin->created && !(state_entry_queued(e) && key_is_part(state_entry_key(e)))) {
        state_before_change(s, e);
        e->pin->created = e->pin->counted = false;
    }
    if (!state_entry_queued(e)) {
        e->pin->spans_slots = false;
    }
    e->pin->had_no_row = false;
    state_aside_leave(s, e);
    state_batch_leave(s, e);
    if (e->pin->quarantine != NULL) {
        state_quarantine_leave(s, e);
    }
    if (!keeps_record) {
        state_retain(s, f, e);
    }
}

bool state_apply_flushed(struct state *s, uint64_t batch, uint64_t predecessor, struct bytes exact)
{
    struct state_batch *b = first_batch(s);
    if (b == NULL || b->id != batch || predecessor != s->flush.last_batch) {
        return false;
    }
    struct retained_batch *f = state_flushed_add(s, b->id, b->first_dirty, b->dirty_stamp_ms, s->stamp_ms);
    f->ancestor = s->level >= LEVEL_TIMELINES;
    state_cascade_to_orphans(s, b);
    size_t place = 0;
    list_for_each (link, tmp, &b->places) {
        struct state_entry *e = state_batch_entry(link);
        state_entry_fetch_ahead(e);
        state_batch_store(s, f, e, state_row_is_exact(exact, place++));
    }
    s->flush.last_batch = batch;
    batch_free(s, b);
    state_trim(s);
    return true;
}

/* Was @e deleted while it was in its batch? In its older place, that delete must be tied, as in
 * state_apply_changed_columns. */
static bool delete_would_overtake(const struct state *s, const struct state_entry *e)
{
    const struct state_row *row = state_entry_row(e);
    return s->level >= LEVEL_CASCADES_AFTER_MOVES && row != NULL && (row->changed & CHANGED_DELETES) != 0 &&
           map_has_dependents(row->map);
}

/* Return the places of @b to the head of the queue, the last one first to keep their order. Quarantined keys
 * just leave the batch. */
static void abort_batch(struct state *s, struct state_batch *b)
{
    s->flush.steady_from = s->applied_index;
    while (!list_empty(&b->places)) {
        struct state_entry *e = state_batch_entry(b->places.prev);
        struct dirty_place place = e->pin->batched;
        bool tied = e->tied || e->tied_batched || delete_would_overtake(s, e);
        if (state_entry_queued(e)) {
            state_unqueue(s, e); /* it was written again: keep only the older place */
        }
        if (state_entry_row(e) != NULL) {
            state_order_aborted(s, state_entry_row(e));
        }
        state_batch_leave(s, e);
        state_large_undo(s, e);
        if (e->pin->quarantine == NULL) {
            state_enqueue_before(s, e, s->flush.queue.next, place.first_dirty, place.dirty_stamp_ms);
            if (tied) {
                state_tie(s, e);
            }
        }
    }
    batch_free(s, b);
}

bool state_apply_flush_abort(struct state *s, uint64_t from_batch)
{
    bool aborted = false;
    for (struct state_batch *b = last_batch(s); b != NULL && b->id >= from_batch; b = last_batch(s)) {
        abort_batch(s, b);
        aborted = true;
    }
    return aborted;
}

/* ---- Queries ---- */

static const struct dirty_place *oldest_queued(const struct state *s)
{
    return list_empty(&s->flush.queue) ? NULL : &state_queue_entry(s->flush.queue.next)->pin->queued;
}

/* The oldest unflushed write in the batches and the queue, or NULL. Batches of retries do not count. */
static const struct dirty_place *oldest_place(const struct state *s)
{
    list_for_each (link, tmp, &s->flush.batches) {
        const struct state_batch *b = list_entry(link, struct state_batch, link);
        if (!b->retry && !list_empty(&b->places)) {
            return &state_batch_entry(b->places.next)->pin->batched;
        }
    }
    return oldest_queued(s);
}

static const struct state_aside *oldest_aside(const struct state *s)
{
    return list_empty(&s->aside.all) ? NULL : list_entry(s->aside.all.next, struct state_aside, link);
}

/* Lower @index to just before the oldest unflushed write of @aside (may be NULL). */
static uint64_t index_below(uint64_t index, const struct state_aside *aside)
{
    return aside != NULL && aside->first_dirty <= index ? aside->first_dirty - 1 : index;
}

uint64_t state_passed_index(const struct state *s)
{
    const struct dirty_place *oldest = oldest_place(s);
    return oldest != NULL ? oldest->first_dirty - 1 : s->applied_index;
}

uint64_t state_flushed_index(const struct state *s)
{
    return index_below(state_passed_index(s), oldest_aside(s));
}

uint64_t state_flushed_index_after_batches(const struct state *s)
{
    const struct dirty_place *oldest = oldest_queued(s);
    uint64_t index = oldest != NULL ? oldest->first_dirty - 1 : s->applied_index;
    list_for_each (link, tmp, &s->aside.all) {
        const struct state_aside *aside = list_entry(link, struct state_aside, link);
        if (aside->pin->batch == NULL) {
            return index_below(index, aside);
        }
    }
    return index;
}

uint64_t state_retried(const struct state *s)
{
    uint64_t n = 0;
    list_for_each (link, tmp, &s->flush.batches) {
        const struct state_batch *b = list_entry(link, struct state_batch, link);
        if (b->retry) {
            n += b->rows;
        }
    }
    return n;
}

uint64_t state_oldest_place_stamp_ms(const struct state *s)
{
    const struct dirty_place *oldest = oldest_place(s);
    return oldest != NULL ? oldest->dirty_stamp_ms : s->stamp_ms;
}

uint64_t state_oldest_dirty_stamp_ms(const struct state *s)
{
    const struct dirty_place *oldest = oldest_place(s);
    const struct state_aside *aside = oldest_aside(s);
    if (aside != NULL && (oldest == NULL || aside->first_dirty < oldest->first_dirty)) {
        return aside->dirty_stamp_ms;
    }
    return oldest != NULL ? oldest->dirty_stamp_ms : 0;
}

struct state_batch *state_batch_find(const struct state *s, uint64_t id)
{
    list_for_each (link, tmp, &s->flush.batches) {
        struct state_batch *b = list_entry(link, struct state_batch, link);
        if (b->id == id) {
            return b;
        }
    }
    return NULL;
}

bool state_is_flushed(const struct state *s)
{
    return s->flush.queued == 0 && s->flush.batch_count == 0 && s->aside.n == 0;
}
