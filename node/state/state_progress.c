#include "node/state/state_progress.h"

#include <stdlib.h>

#include "node/state/state_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* ---- Making a record ---- */

static uint64_t hash_of_key(const struct state_entry *e)
{
    return bytes_hash(state_entry_key(e), 0) | 1;
}

static struct progress_place name_place(const struct state_entry *e, const struct dirty_place *place)
{
    return (struct progress_place){hash_of_key(e), place->first_dirty, place->dirty_stamp_ms};
}

static struct progress_place name_oldest_write(const struct state_entry *e)
{
    const struct state_pin *pin = e->pin;
    if (pin->quarantine != NULL) {
        return (struct progress_place){
            hash_of_key(e), pin->quarantine->first_dirty, pin->quarantine->dirty_stamp_ms};
    }
    if (pin->aside != NULL) {
        return (struct progress_place){hash_of_key(e), pin->aside->first_dirty, pin->aside->dirty_stamp_ms};
    }
    return name_place(e, pin->batch != NULL ? &pin->batched : &pin->queued);
}

static uint64_t hash_of_basis(const struct state *s)
{
    const struct timeline *t = &s->timeline;
    const uint64_t words[] = {s->rewinds.n, s->rewinds.stamp_ms, t->n, t->n > 0 ? t->newest[t->n - 1] : 0,
        t->n > 0 ? t->resumed[t->n - 1] : 0, maps_generation(s->maps), s->slots.index};
    uint8_t encoded[sizeof words];
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        store_le64(encoded + i * sizeof *words, words[i]);
    }
    return bytes_hash(bytes_of(encoded, sizeof encoded), 0) ^ s->flush.reordered_index;
}

/* Returns whether more keys may be added. */
static bool add_skipped(struct progress *p, const struct state_entry *e)
{
    if (state_entry_batch(e) == NULL && p->n_skipped++ < PROGRESS_SKIPPED_MAX) {
        p->skipped[p->n_skipped - 1] = name_oldest_write(e);
    }
    return p->n_skipped <= PROGRESS_SKIPPED_MAX;
}

void state_progress_make(const struct state *s, const struct state_batch *b, struct progress *out)
{
    CHECK(b->link.next == &s->flush.batches);
    *out = (struct progress){.batch = b->id,
        .term = b->term,
        .rows = b->rows,
        .basis = hash_of_basis(s),
        .steady_from = s->flush.steady_from,
        .next.first_dirty = s->applied_index + 1};
    if (!list_empty(&s->flush.queue)) {
        const struct state_entry *head = state_queue_entry(s->flush.queue.next);
        out->next = name_place(head, &head->pin->queued);
    }
    list_for_each (link, tmp, &s->aside.all) {
        if (!add_skipped(out, list_entry(link, struct state_aside, link)->pin->entry)) {
            return;
        }
    }
    list_for_each (link, tmp, &s->quarantine.rows) {
        if (!add_skipped(out, list_entry(link, struct state_quarantine, link)->entry)) {
            return;
        }
    }
}

/* ---- Judging the dirty keys ---- */

enum key_fate {
    KEY_DUE,        /* the database has none of its unflushed writes, and no later ones */
    KEY_BATCH_DONE, /* the database has its batch in flight; writes since then are due */
    KEY_WRITTEN,    /* the database has all its writes that were acknowledged, and perhaps later ones */
    KEY_UNDECIDED,
};

enum place_fate { PLACE_TAKEN, PLACE_LEFT, PLACE_UNKNOWN };

struct judged_key {
    struct state_pin *pin;
    enum key_fate fate;
};

struct judgement {
    const struct state *state;
    const struct progress *record;
    const struct state_batch *own; /* the record's batch, if the log has it */
    const struct list *next;       /* the link of the place record->next, if the log has it */
    bool passed;                   /* the walk over all places has reached `next` */
    struct judged_key *keys;       /* each dirty key once */
    size_t n;
};

static bool places_equal(struct progress_place a, struct progress_place b)
{
    return a.key_hash == b.key_hash && a.first_dirty == b.first_dirty && a.dirty_stamp_ms == b.dirty_stamp_ms;
}

static void find_next_place(struct judgement *j)
{
    list_for_each (link, tmp, &j->state->flush.batches) {
        const struct state_batch *b = list_entry(link, struct state_batch, link);
        list_for_each (place, tmp_place, &b->places) {
            const struct state_entry *e = state_batch_entry(place);
            if (!b->retry && places_equal(name_place(e, &e->pin->batched), j->record->next)) {
                j->next = place;
            }
        }
    }
    list_for_each (place, tmp, &j->state->flush.queue) {
        const struct state_entry *e = state_queue_entry(place);
        if (places_equal(name_place(e, &e->pin->queued), j->record->next)) {
            j->next = place;
        }
    }
}

/* Call this for each place of the batches and the queue, in their order. */
static enum place_fate judge_place(struct judgement *j, const struct dirty_place *place)
{
    if (j->next != NULL) {
        j->passed = j->passed || &place->link == j->next;
        return j->passed ? PLACE_LEFT : PLACE_TAKEN;
    }
    return place->first_dirty < j->record->next.first_dirty ? PLACE_TAKEN : PLACE_UNKNOWN;
}

static const struct progress_place *find_skipped(const struct progress *p, const struct state_entry *e)
{
    uint64_t hash = p->n_skipped > 0 ? hash_of_key(e) : 0;
    for (size_t i = 0; i < progress_listed(p); i++) {
        if (p->skipped[i].key_hash == hash) {
            return &p->skipped[i];
        }
    }
    return NULL;
}

/* The log has the record's batch, and may only lack the rows that have left it. */
static enum key_fate judge_by_own_batch(const struct judgement *j, const struct state_entry *e)
{
    const struct state_batch *b = state_entry_batch(e);
    if (b == NULL || b->id > j->own->id) {
        return KEY_DUE;
    }
    if (b != j->own || b->rows == j->record->rows) {
        return KEY_BATCH_DONE;
    }
    if (find_skipped(j->record, e) != NULL) {
        return KEY_DUE;
    }
    return j->record->n_skipped > PROGRESS_SKIPPED_MAX ? KEY_UNDECIDED : KEY_BATCH_DONE;
}

/* Is the place of @e in its batch at or behind j->next? */
static bool batch_place_is_left(const struct judgement *j, const struct state_entry *e)
{
    const struct dirty_place *place = &e->pin->batched;
    return j->next != NULL && (&place->link == j->next || place->first_dirty > j->record->next.first_dirty);
}

/* Judge a key whose last place has the fate @last. A key without a place counts as taken. */
static enum key_fate judge_by_places(
    const struct judgement *j, const struct state_entry *e, enum place_fate last)
{
    const struct progress *p = j->record;
    const struct state_batch *b = state_entry_batch(e);
    bool two_places = b != NULL && state_entry_queued(e);
    if (two_places && last == PLACE_LEFT && b->term == p->term && b->id >= p->steady_from &&
        b->id < p->batch) {
        return KEY_BATCH_DONE;
    }
    /* The place of a key that is marked tells little: the entry that has set it aside may be uncommitted. */
    bool marked = e->pin->quarantine != NULL || e->pin->aside != NULL;
    if (!marked && last == PLACE_LEFT && (!two_places || batch_place_is_left(j, e))) {
        return KEY_DUE;
    }
    struct progress_place oldest = name_oldest_write(e);
    const struct progress_place *skipped = find_skipped(p, e);
    if (skipped != NULL && places_equal(*skipped, oldest)) {
        return KEY_DUE;
    }
    if (skipped != NULL) {
        return skipped->first_dirty > state_entry_written(j->state, e) ? KEY_WRITTEN : KEY_UNDECIDED;
    }
    bool taken = last == PLACE_TAKEN && (!marked || oldest.first_dirty < p->next.first_dirty);
    return taken && p->n_skipped <= PROGRESS_SKIPPED_MAX ? KEY_WRITTEN : KEY_UNDECIDED;
}

static void judge_key(struct judgement *j, const struct state_entry *e, enum place_fate last)
{
    enum key_fate fate = j->own != NULL ? judge_by_own_batch(j, e) : judge_by_places(j, e, last);
    j->keys[j->n++] = (struct judged_key){e->pin, fate};
}

/* Judge the keys that are in a batch, and not queued. */
static void judge_batches(struct judgement *j)
{
    list_for_each (link, tmp, &j->state->flush.batches) {
        const struct state_batch *b = list_entry(link, struct state_batch, link);
        list_for_each (place, tmp_place, &b->places) {
            const struct state_entry *e = state_batch_entry(place);
            enum place_fate fate = b->retry ? PLACE_TAKEN : judge_place(j, &e->pin->batched);
            if (!state_entry_queued(e)) {
                judge_key(j, e, fate);
            }
        }
    }
}

/* The caller frees j->keys. */
static void judge_keys(struct judgement *j, const struct state *s, const struct progress *p)
{
    CHECK(state_progress_fits(s, p));
    const struct state_batch *own = state_batch_find(s, p->batch);
    *j = (struct judgement){.state = s, .record = p, .own = own != NULL && own->term == p->term ? own : NULL};
    j->keys = xcalloc(state_unflushed_entries(s) + s->quarantine.n + 1, sizeof *j->keys);
    find_next_place(j);
    judge_batches(j);
    list_for_each (link, tmp, &s->flush.queue) {
        const struct state_entry *e = state_queue_entry(link);
        judge_key(j, e, judge_place(j, &e->pin->queued));
    }
    list_for_each (link, tmp, &s->aside.waiting) {
        judge_key(j, list_entry(link, struct state_aside, waiting)->pin->entry, PLACE_TAKEN);
    }
    list_for_each (link, tmp, &s->quarantine.rows) {
        const struct state_entry *e = list_entry(link, struct state_quarantine, link)->entry;
        if (state_entry_batch(e) == NULL) {
            judge_key(j, e, PLACE_TAKEN);
        }
    }
}

bool state_progress_fits(const struct state *s, const struct progress *p)
{
    return s->level >= LEVEL_FLUSH_PROGRESS && p->batch > 1 && p->batch > state_newest_flushed(s) &&
           p->batch > s->flush.last_batch && p->basis == hash_of_basis(s);
}

void state_progress_visit_undecided(const struct state *s, const struct progress *p,
    void (*visit)(void *data, const struct state_entry *e), void *data)
{
    struct judgement j;
    judge_keys(&j, s, p);
    for (size_t i = 0; i < j.n; i++) {
        if (j.keys[i].fate == KEY_UNDECIDED) {
            visit(data, j.keys[i].pin->entry);
        }
    }
    free(j.keys);
}

/* ---- Settling ---- */

/* Flush those rows of @b that the database has. */
static void store_done_rows(struct state *s, const struct judgement *j, const struct state_batch *b)
{
    struct retained_batch *f = NULL;
    for (size_t i = 0; i < j->n; i++) {
        if (j->keys[i].fate != KEY_BATCH_DONE || j->keys[i].pin->batch != b) {
            continue;
        }
        if (f == NULL) {
            f = state_flushed_add(s, b->id, b->first_dirty, b->dirty_stamp_ms, s->stamp_ms);
            f->ancestor = true;
        }
        state_batch_store(s, f, j->keys[i].pin->entry, false);
    }
}

/* Forget @e, which is in no batch, and does not wait. */
static void drop_outdated_key(struct state *s, struct state_entry *e)
{
    if (state_entry_queued(e)) {
        state_aside_leave(s, e);
        state_unqueue(s, e);
    }
    if (state_entry_quarantine(e) != NULL) {
        state_quarantine_leave(s, e);
    }
    if (state_entry_flushed(e) != NULL) {
        state_unretain_lost(s, e);
    }
    if (e->has_value) {
        state_clean_enter(s, e);
    }
    state_drop(s, e);
}

/* Batches that the log lacks may have written any retained key again. And a client that repeats a write of
 * these batches must not find that it is still to be done. */
static void drop_what_batches_outdate(struct state *s)
{
    list_for_each (link, tmp, &s->retained.batches) {
        list_for_each (place, tmp_place, &list_entry(link, struct retained_batch, link)->places) {
            if (!state_entry_dirty(state_retained_entry(place))) {
                drop_outdated_key(s, state_retained_entry(place));
            }
        }
    }
    uint64_t hash_seed = s->sessions.hash_seed;
    sessions_deinit(&s->sessions);
    sessions_init(&s->sessions);
    s->sessions.hash_seed = hash_seed;
}

void state_apply_progress(struct state *s, const struct progress *p)
{
    struct judgement j;
    judge_keys(&j, s, p);
    bool lacks_batches = j.own == NULL;
    s->flush.database_clock_us = s->stamp_ms * 1000; /* the best guess of when these batches were committed */
    list_for_each (link, tmp, &s->flush.batches) {
        store_done_rows(s, &j, list_entry(link, struct state_batch, link));
    }
    if (state_newest_flushed(s) != p->batch) {
        state_flushed_add(s, p->batch, 1, 0, s->stamp_ms)->ancestor = true;
    }
    struct retained_batch *newest = list_entry(s->retained.batches.prev, struct retained_batch, link);
    s->flush.last_batch = p->batch;
    /* The queue loses keys from its middle, so later records must not fit other copies of this log. */
    s->rewinds.stamp_ms = s->stamp_ms > s->rewinds.stamp_ms ? s->stamp_ms : s->rewinds.stamp_ms + 1;
    s->flush.newest_batch = p->batch > s->flush.newest_batch ? p->batch : s->flush.newest_batch;
    state_apply_flush_abort(s, 0);
    state_aside_resume_all(s);
    for (size_t i = 0; i < j.n; i++) {
        if (j.keys[i].fate == KEY_WRITTEN || j.keys[i].fate == KEY_UNDECIDED) {
            drop_outdated_key(s, j.keys[i].pin->entry);
            state_count_trimmed(s, newest, 1, LOSS_DROPPED);
        }
    }
    free(j.keys);
    if (lacks_batches) {
        /* If the database goes back, a loss is reported, although its size is not known. */
        state_count_trimmed(s, newest, 1, LOSS_DROPPED);
        drop_what_batches_outdate(s);
    }
    state_trim(s);
}
