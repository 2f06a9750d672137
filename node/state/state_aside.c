/* Takes rows out of a batch to wait, and queues them again: see state_aside.h. When a row leaves its batch,
 * the rows of its transaction leave with it, and so do two kinds of rows of the same slot: later deletes that
 * could cascade to it, and, if it is an event, later events. A row that moves to another parent holds the
 * later deletes of all slots. */
#include "node/state/state_aside.h"

#include <stdlib.h>

#include "node/state/state_internal.h"
#include "node/state/state_large.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/slot.h"

/* Rows that are tied across slots wait as if they shared this slot. */
enum { SEVERAL_SLOTS = SLOT_COUNT };

/* ---- Marks ---- */

struct state_aside *state_aside_enter(
    struct state *s, struct state_entry *e, uint64_t first_dirty, uint64_t dirty_stamp_ms)
{
    CHECK(e->pin->aside == NULL && e->pin->quarantine == NULL);
    if (!state_entry_dirty(e)) {
        state_add_dirty_bytes(s, e, state_entry_weight(e));
    }
    struct state_aside *a = e->pin->aside = xmalloc(sizeof *a);
    *a = (struct state_aside){.pin = e->pin,
        .first_dirty = first_dirty,
        .dirty_stamp_ms = dirty_stamp_ms,
        .slot = slot_of(state_entry_key(e))};
    list_init(&a->waiting);
    struct list *before = &s->aside.all; /* search from the end, where a new mark usually belongs */
    while (before->prev != &s->aside.all &&
           list_entry(before->prev, struct state_aside, link)->first_dirty > first_dirty) {
        before = before->prev;
    }
    list_insert_before(&a->link, before);
    s->aside.n++;
    s->memory.bytes += STATE_ASIDE_BYTES;
    return a;
}

void state_aside_leave(struct state *s, struct state_entry *e)
{
    CHECK(state_entry_batch(e) != NULL || state_entry_queued(e));
    if (e->pin->aside != NULL) {
        list_remove(&e->pin->aside->link);
        free(e->pin->aside);
        e->pin->aside = NULL;
        s->aside.n--;
        s->memory.bytes -= STATE_ASIDE_BYTES;
    }
}

void state_aside_wait(struct state *s, struct state_aside *a)
{
    list_push_back(&s->aside.waiting, &a->waiting);
    s->aside.n_waiting++;
    s->aside.waiting_rows[state_entry_table(a->pin->entry)]++;
}

/* ---- Resuming ---- */

static uint16_t aside_slot_of_ties(const struct state_aside *a)
{
    return a->pin->spans_slots ? SEVERAL_SLOTS : a->slot;
}

/* The mark at @link in state.aside.waiting, if it is tied and has this @index and @slot; else NULL. */
static struct state_aside *aside_tied_at(struct state *s, struct list *link, uint64_t index, uint16_t slot)
{
    struct state_aside *a = link == &s->aside.waiting ? NULL : list_entry(link, struct state_aside, waiting);
    return a != NULL && a->tied && a->index == index && aside_slot_of_ties(a) == slot ? a : NULL;
}

static void aside_enqueue(struct state *s, struct state_aside *a)
{
    struct state_entry *e = a->pin->entry;
    list_remove(&a->waiting);
    s->aside.n_waiting--;
    s->aside.waiting_rows[state_entry_table(e)]--;
    if (!state_entry_queued(e)) {
        state_enqueue(s, e, s->applied_index, s->stamp_ms);
    }
    if (a->tied) {
        state_tie(s, e);
    }
    a->index = s->applied_index;
    a->tied = false;
}

void state_aside_resume(struct state *s, struct state_entry *e)
{
    if (!state_entry_waiting(e)) {
        return;
    }
    struct state_aside *a = e->pin->aside;
    if (!a->tied) {
        aside_enqueue(s, a);
        return;
    }
    uint64_t index = a->index;
    uint16_t slot = aside_slot_of_ties(a);
    struct list *before = a->waiting.prev;
    while (aside_tied_at(s, before, index, slot) != NULL) {
        before = before->prev;
    }
    while ((a = aside_tied_at(s, before->next, index, slot)) != NULL) {
        aside_enqueue(s, a);
    }
}

void state_aside_resume_all(struct state *s)
{
    while (!list_empty(&s->aside.waiting)) {
        aside_enqueue(s, list_entry(s->aside.waiting.next, struct state_aside, waiting));
    }
}

void state_apply_resume(struct state *s, struct bytes key)
{
    struct state_entry *e = state_find(s, key);
    if (e != NULL) {
        state_aside_resume(s, e);
    }
}

/* ---- Setting aside ---- */

/* A row of the batch that may have to be set aside (`leaves`). `place` is its position in the batch. */
struct candidate {
    struct state_entry *entry;
    uint32_t place;
    uint16_t slot;
    bool tied, leaves, for_order;
    bool behind; /* an event that should come after one that is set aside */
};

/* Tied rows that may share a transaction, directly or through others, form a bundle. An array of these
 * structs, by the rows' places, is a union-find forest; the flags are valid in its roots. */
struct bundle {
    uint32_t parent;
    uint64_t oldest_child; /* log index of its oldest write that a cascade could reach; UINT64_MAX: none */
    bool spans_slots, leaves, behind, waited;
};

static struct bundle *bundle_of(struct bundle *all, uint32_t place)
{
    while (all[place].parent != place) {
        all[place].parent = all[all[place].parent].parent;
        place = all[place].parent;
    }
    return &all[place];
}

/* By slot; within a slot the tied rows first; then in the order of the batch. */
static int compare_candidates(const void *a, const void *b)
{
    const struct candidate *x = a, *y = b;
    if (x->slot != y->slot) {
        return x->slot < y->slot ? -1 : 1;
    }
    if (x->tied != y->tied) {
        return x->tied ? -1 : 1;
    }
    return x->place < y->place ? -1 : 1;
}

/* Bundle the tied rows of each slot, or @across_slots those of transactions over several slots. These must be
 * in the order of the batch. A transaction is one log entry, so two rows can share one only if their spans in
 * the log, from first_dirty to state_entry_reach, overlap. */
static void bundle_overlapping_rows(const struct state *s, const struct candidate *rows, uint32_t n,
    bool across_slots, struct bundle *bundles)
{
    const struct candidate *first = NULL;
    uint64_t reach = 0;
    for (const struct candidate *row = rows; row < rows + n; row++) {
        const struct state_pin *pin = row->entry->pin;
        if (!row->tied || (across_slots && !pin->spans_slots)) {
            continue;
        }
        if (first == NULL || pin->batched.first_dirty > reach ||
            (!across_slots && row->slot != first->slot)) {
            first = row;
            reach = pin->batched.first_dirty;
        }
        uint32_t root = bundle_of(bundles, first->place)->parent;
        bundle_of(bundles, row->place)->parent = root;
        if (state_entry_reach(s, row->entry) > reach) {
            reach = state_entry_reach(s, row->entry);
        }
    }
}

static uint64_t oldest_write(const struct state_entry *e)
{
    return e->pin->aside != NULL ? e->pin->aside->first_dirty : e->pin->batched.first_dirty;
}

/* Sorts @rows, which are in the order of the batch, by slot. The caller frees the result. */
static struct bundle *bundle_tied_rows(const struct state *s, struct candidate *rows, uint32_t n)
{
    struct bundle *bundles = xmalloc(n * sizeof *bundles);
    for (uint32_t i = 0; i < n; i++) {
        bundles[i] = (struct bundle){.parent = i, .oldest_child = UINT64_MAX};
    }
    bundle_overlapping_rows(s, rows, n, true, bundles);
    qsort(rows, n, sizeof *rows, compare_candidates);
    bundle_overlapping_rows(s, rows, n, false, bundles);
    for (const struct candidate *row = rows; row < rows + n; row++) {
        struct bundle *b = bundle_of(bundles, row->place);
        if (state_entry_fears_cascade(row->entry) && oldest_write(row->entry) < b->oldest_child) {
            b->oldest_child = oldest_write(row->entry);
        }
    }
    return bundles;
}

/* A bundle leaves as a whole: if one of its rows leaves, or if one is `behind` and none has waited before. */
static void add_tied_rows(struct candidate *rows, uint32_t n, struct bundle *bundles)
{
    for (const struct candidate *row = rows; row < rows + n; row++) {
        struct bundle *b = bundle_of(bundles, row->place);
        if (row->tied) {
            b->spans_slots = b->spans_slots || row->entry->pin->spans_slots;
            b->leaves = b->leaves || row->leaves;
            b->behind = b->behind || row->behind;
            b->waited = b->waited || row->entry->pin->aside != NULL;
        }
    }
    for (struct candidate *row = rows; row < rows + n; row++) {
        const struct bundle *b = bundle_of(bundles, row->place);
        if (b->leaves || (b->behind && !b->waited)) {
            row->leaves = true;
        }
    }
}

/* Move the leaving bundles that span slots to SEVERAL_SLOTS, so that their rows wait side by side. */
static void gather_bundles(const struct state *s, struct candidate *rows, uint32_t n, struct bundle *bundles)
{
    for (struct candidate *row = rows; row < rows + n; row++) {
        if (row->leaves && bundle_of(bundles, row->place)->spans_slots) {
            state_before_change(s, row->entry);
            row->entry->pin->spans_slots = true;
            row->slot = SEVERAL_SLOTS;
        }
    }
    qsort(rows, n, sizeof *rows, compare_candidates);
}

/* A delete must not overtake an older write that is set aside, if it could cascade to that write's row. Mark
 * such deletes among @rows (of one slot) as leaving, and return whether any was marked. @oldest is the log
 * index of the oldest such write in other slots or outside of the batch.
 *
 * @bundles is NULL unless another transaction with a delete is set aside. That one may wait for this delete's
 * bundle, if the bundle has an even older write. So the delete then leaves its bundle, and waits alone. */
static bool add_later_deletes(
    const struct state *s, struct candidate *rows, uint32_t n, uint64_t oldest, struct bundle *bundles)
{
    bool more = false;
    for (uint32_t i = 0; i < n; i++) {
        const struct state_entry *e = rows[i].entry;
        if (rows[i].leaves && state_entry_fears_cascade(e) && oldest_write(e) < oldest) {
            oldest = oldest_write(e);
        }
    }
    for (uint32_t i = 0; i < n; i++) {
        const struct state_entry *e = rows[i].entry;
        if (!rows[i].leaves && state_entry_starts_cascade(e) && oldest <= state_entry_written(s, e)) {
            rows[i].leaves = more = true;
            if (bundles != NULL && bundle_of(bundles, rows[i].place)->oldest_child <= oldest) {
                rows[i].tied = false;
            }
        }
    }
    return more;
}

/* The log index of the oldest move that is set aside outside of @b; UINT64_MAX: there is none. */
static uint64_t oldest_move_outside(const struct state *s, const struct state_batch *b)
{
    list_for_each (link, tmp, &s->aside.all) {
        const struct state_aside *a = list_entry(link, struct state_aside, link);
        if (a->pin->batch != b && state_entry_may_move(a->pin->entry)) {
            return a->first_dirty;
        }
    }
    return UINT64_MAX;
}

/* Lower @oldest to the log index of the oldest move that leaves. */
static uint64_t oldest_leaving_move(const struct candidate *rows, uint32_t n, uint64_t oldest)
{
    for (const struct candidate *row = rows; row < rows + n; row++) {
        if (row->leaves && state_entry_may_move(row->entry) && oldest_write(row->entry) < oldest) {
            oldest = oldest_write(row->entry);
        }
    }
    return oldest;
}

bool state_aside_has_tied(const struct state *s, const struct state_batch *outside_of,
    bool (*is_sought)(const struct state_entry *e))
{
    list_for_each (link, tmp, &s->aside.all) {
        const struct state_aside *a = list_entry(link, struct state_aside, link);
        const struct state_entry *e = a->pin->entry;
        if ((a->tied || e->tied || e->tied_batched) && (outside_of == NULL || a->pin->batch != outside_of) &&
            is_sought(e)) {
            return true;
        }
    }
    return false;
}

/* Find the set-aside writes outside of @b to which a delete could cascade. Returns an array with the log
 * index of the oldest one in each slot; 0: none. The caller frees the array. NULL: @b has no cascading
 * delete. */
static uint64_t *oldest_writes_by_slot(const struct state *s, const struct state_batch *b)
{
    bool deletes = false;
    list_for_each (link, tmp, &b->places) {
        if (state_entry_starts_cascade(state_batch_entry(link))) {
            deletes = true;
            break;
        }
    }
    if (!deletes) {
        return NULL;
    }
    uint64_t *oldest = xcalloc(SLOT_COUNT, sizeof *oldest);
    for (struct list *link = s->aside.all.prev; link != &s->aside.all; link = link->prev) {
        const struct state_aside *a = list_entry(link, struct state_aside, link);
        if (a->pin->batch != b && state_entry_fears_cascade(a->pin->entry)) {
            oldest[a->slot] = a->first_dirty;
        }
    }
    return oldest;
}

/* Which events of a slot are set aside, and in no batch. */
enum slot_events { NO_EVENTS, TIED_EVENTS, UNTIED_EVENTS };

/* Returns an enum slot_events for each slot, in an array that the caller frees, and sets state_aside.behind
 * for the events of @b. NULL: no mapping has events. */
static uint8_t *waiting_events_by_slot(const struct state *s, const struct state_batch *b)
{
    if (s->maps == NULL || !s->maps->any_appends) {
        return NULL;
    }
    uint8_t *waiting = xcalloc(SLOT_COUNT, sizeof *waiting);
    list_for_each (link, tmp, &s->aside.all) {
        struct state_aside *a = list_entry(link, struct state_aside, link);
        if (!list_empty(&a->waiting) && waiting[a->slot] >= (a->tied ? TIED_EVENTS : UNTIED_EVENTS)) {
            continue; /* nothing new: the list can be long, so do not fetch the entry */
        }
        if (a->pin->batch == b) {
            a->behind = waiting[a->slot] == UNTIED_EVENTS;
        } else if (a->pin->batch == NULL && state_entry_is_event(a->pin->entry) &&
                   waiting[a->slot] != UNTIED_EVENTS) {
            waiting[a->slot] = a->tied || a->pin->entry->tied ? TIED_EVENTS : UNTIED_EVENTS;
        }
    }
    return waiting;
}

/* Mark the events among @rows (of one slot) that are behind an event which leaves, or which is @waiting
 * already. Returns whether any was marked. An event that a rewind has undone is exempt, as deletes wait for
 * it. */
static bool add_later_events(
    const struct state *s, struct candidate *rows, uint32_t n, enum slot_events waiting)
{
    uint64_t first = UINT64_MAX, first_untied = UINT64_MAX; /* the lowest versions that leave */
    for (uint32_t i = 0; i < n; i++) {
        const struct state_entry *e = rows[i].entry;
        if (rows[i].leaves && state_entry_is_event(e)) {
            first = e->version < first ? e->version : first;
            /* The first mark must pass, even if an older level has left the marks out of order. */
            const bool holds_marks =
                !rows[i].tied && !(rows[i].behind && e->pin->aside != NULL && s->level >= LEVEL_EVENT_ORDER);
            first_untied = holds_marks && e->version < first_untied ? e->version : first_untied;
        }
    }
    bool more = false;
    for (uint32_t i = 0; i < n; i++) {
        const struct state_entry *e = rows[i].entry;
        if (rows[i].leaves || rows[i].behind || !state_entry_is_event(e) ||
            state_row_is_awaited(e->pin->row)) {
            continue;
        }
        if (e->pin->aside != NULL ? e->pin->aside->behind || e->version > first_untied
                                  : waiting != NO_EVENTS || e->version > first) {
            rows[i].behind = more = true;
            rows[i].leaves = !rows[i].tied;
        }
    }
    return more;
}

/* Move the leaving rows among @rows, which are of one slot, from their batch to state.aside.waiting. */
static void set_slot_aside(struct state *s, struct candidate *rows, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (rows[i].leaves) {
            struct state_aside *a = rows[i].entry->pin->aside;
            a->index = s->flush.steady_from = s->applied_index;
            a->tied = rows[i].tied;
            a->for_order = rows[i].for_order;
            state_batch_leave(s, rows[i].entry);
            state_large_undo(s, rows[i].entry);
            state_aside_wait(s, a);
        }
    }
    for (uint32_t i = 0; i < n; i++) {
        if (rows[i].leaves && state_entry_queued(rows[i].entry)) {
            state_aside_resume(s, rows[i].entry); /* written since the batch began: it cannot wait */
        }
    }
}

/* Decide which other rows must leave together with the rows that leave. Sorts @rows by slot. */
static void add_dependent_rows(
    const struct state *s, const struct state_batch *b, struct candidate *rows, uint32_t n)
{
    uint64_t *oldest = oldest_writes_by_slot(s, b);
    uint8_t *events = waiting_events_by_slot(s, b);
    struct bundle *bundles = bundle_tied_rows(s, rows, n);
    const bool orders_moves = oldest != NULL && s->level >= LEVEL_CASCADES_AFTER_MOVES;
    const bool may_untie = orders_moves && state_aside_has_tied(s, b, state_entry_starts_cascade);
    uint64_t oldest_move = orders_moves ? oldest_move_outside(s, b) : UINT64_MAX;
    for (bool more = true; more;) {
        add_tied_rows(rows, n, bundles);
        more = false;
        oldest_move = orders_moves ? oldest_leaving_move(rows, n, oldest_move) : UINT64_MAX;
        for (uint32_t first = 0, end = 0; first < n; first = end) {
            uint16_t slot = rows[first].slot;
            while (end < n && rows[end].slot == slot) {
                end++;
            }
            uint64_t before = oldest != NULL && oldest[slot] != 0 ? oldest[slot] : UINT64_MAX;
            before = oldest_move < before ? oldest_move : before;
            if (add_later_deletes(s, &rows[first], end - first, before, may_untie ? bundles : NULL) ||
                (events != NULL && add_later_events(s, &rows[first], end - first, events[slot]))) {
                more = true;
            }
        }
    }
    gather_bundles(s, rows, n, bundles);
    free(bundles);
    free(events);
    free(oldest);
}

/* Has the mark at @link the first_dirty of the event @a, and is it no event on the other side of @a? */
static bool aside_may_pass(
    const struct state *s, const struct list *link, const struct state_aside *a, bool forwards)
{
    const struct state_aside *other = list_entry(link, const struct state_aside, link);
    return link != &s->aside.all && other->first_dirty == a->first_dirty &&
           (!state_entry_is_event(other->pin->entry) ||
               (other->pin->entry->version < a->pin->entry->version) == forwards);
}

/* Events share a first_dirty within a log entry, and after a rewind. Put the new mark @a into their order.
 * The search begins at the mark @near, which may be NULL. */
static void aside_place_event(struct state *s, struct state_aside *a, const struct state_aside *near)
{
    struct list *before = a->link.next;
    list_remove(&a->link);
    if (near != NULL && near->first_dirty == a->first_dirty) {
        before = near->link.next;
    }
    while (aside_may_pass(s, before->prev, a, false)) {
        before = before->prev;
    }
    while (aside_may_pass(s, before, a, true)) {
        before = before->next;
    }
    list_insert_before(&a->link, before);
}

static void set_rows_aside(struct state *s, struct candidate *rows, uint32_t n)
{
    struct state_entry **by_place = xcalloc(n, sizeof(struct state_entry *));
    for (uint32_t i = 0; i < n; i++) {
        if (rows[i].leaves) {
            by_place[rows[i].place] = rows[i].entry;
        }
    }
    const struct state_aside *last_event = NULL;
    /* Create the marks in the batch's order, so that state_aside_enter need not search far for their
     * places. */
    for (uint32_t i = 0; i < n; i++) {
        struct state_entry *e = by_place[i];
        if (e != NULL && e->pin->aside == NULL) {
            state_aside_enter(s, e, e->pin->batched.first_dirty, e->pin->batched.dirty_stamp_ms);
            if (state_entry_is_event(e) && s->level >= LEVEL_EVENT_ORDER) {
                aside_place_event(s, e->pin->aside, last_event);
                last_event = e->pin->aside;
            }
        }
    }
    free(by_place);
    for (uint32_t first = 0, i = 1; i <= n; i++) {
        if (i == n || rows[i].slot != rows[first].slot) {
            set_slot_aside(s, &rows[first], i - first);
            first = i;
        }
    }
}

void state_aside_select(struct state *s, struct state_batch *b,
    bool (*waits)(struct state *s, struct state_entry *e, const void *data), const void *data, bool for_order)
{
    if (b->retry || b->rows == 0) {
        list_for_each (link, tmp, &b->places) {
            if (waits(s, state_batch_entry(link), data)) {
                state_quarantine_postpone(s, state_batch_entry(link));
            }
        }
        return;
    }
    struct candidate *rows = xmalloc(b->rows * sizeof *rows);
    uint32_t n = 0;
    list_for_each (link, tmp, &b->places) {
        struct state_entry *e = state_batch_entry(link);
        /* Ignore the tie of a row that a rewind has undone. Deletes wait for such a row; if it were tied to
         * one of them, each would wait for the other. */
        bool unties = for_order && state_entry_row(e) != NULL && state_row_is_awaited(e->pin->row);
        rows[n] = (struct candidate){.entry = e,
            .place = n,
            .slot = slot_of(state_entry_key(e)),
            .tied = e->tied_batched && !unties,
            .leaves = waits(s, e, data)};
        rows[n].for_order = for_order && rows[n].leaves;
        n++;
    }
    add_dependent_rows(s, b, rows, n);
    set_rows_aside(s, rows, n);
    free(rows);
}

/* Could the delete @e cascade before an earlier move: one in the queue, or the *@oldest_move that is set
 * aside? Only retries pass the queue, and tied rows whose batch was cut. */
static bool delete_overtakes(struct state *s, struct state_entry *e, const void *oldest_move)
{
    if (!(e->tied_batched || state_entry_quarantine(e) != NULL) || !state_entry_starts_cascade(e)) {
        return false;
    }
    const uint64_t written = state_entry_written(s, e);
    return *(const uint64_t *)oldest_move <= written ||
           (!list_empty(&s->flush.queue) &&
               state_queue_entry(s->flush.queue.next)->pin->queued.first_dirty <= written);
}

void state_aside_hold_early_deletes(struct state *s, struct state_batch *b)
{
    if (s->level < LEVEL_CASCADES_AFTER_MOVES || s->maps == NULL || !s->maps->any_movable) {
        return;
    }
    /* In other batches, add_later_deletes decides. */
    const uint64_t oldest_move = b->retry ? oldest_move_outside(s, b) : UINT64_MAX;
    list_for_each (link, tmp, &b->places) {
        if (delete_overtakes(s, state_batch_entry(link), &oldest_move)) {
            state_aside_select(s, b, delete_overtakes, &oldest_move, false);
            return;
        }
    }
}

struct key_list {
    const struct bytes *keys;
    size_t n;
};

static int compare_keys(const void *a, const void *b)
{
    return bytes_compare(*(const struct bytes *)a, *(const struct bytes *)b);
}

static bool key_is_in_list(struct state *s, struct state_entry *e, const void *data)
{
    const struct key_list *list = data;
    struct bytes key = state_entry_key(e);
    return bsearch(&key, list->keys, list->n, sizeof key, compare_keys) != NULL;
}

void state_apply_set_aside(struct state *s, uint64_t batch, struct bytes *keys, size_t n)
{
    struct state_batch *b = state_batch_find(s, batch);
    if (b != NULL && n > 0 && s->level >= LEVEL_SET_ASIDE) {
        qsort(keys, n, sizeof *keys, compare_keys);
        state_aside_select(s, b, key_is_in_list, &(struct key_list){keys, n}, false);
    }
}
