/* Retention: records of the batches that are in the database, each with the keys that no later batch wrote.
 * When the database goes back to a time before a batch, that batch's keys become dirty again, with their
 * newest values.
 *
 * Time and memory limit what is kept. The oldest rows are forgotten first, and only when a batch is flushed
 * or the leader has just heard from the database, so that nothing is forgotten while the database is
 * unreachable. A record stays after its rows are forgotten, and counts them, so that a rewind can report how
 * many rows are lost. */
#include <stdlib.h>

#include "node/state/state_internal.h"
#include "node/state/state_large.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

static struct retained_batch *record_of(struct list *link)
{
    return list_entry(link, struct retained_batch, link);
}

static void record_free(struct state *s, struct retained_batch *f)
{
    CHECK(list_empty(&f->places));
    if (s->retained.trimming == f) {
        s->retained.trimming = NULL;
    }
    list_remove(&f->link);
    s->retained.n_batches--;
    s->memory.bytes -= STATE_FLUSHED_BYTES;
    free(f);
}

void state_count_lost(struct state *s, uint64_t n, uint32_t causes)
{
    if (n == 0) {
        return;
    }
    s->lost.rows += n;
    s->lost.stamp_ms = s->stamp_ms;
    if (s->level >= LEVEL_LOSS_CAUSES) {
        s->lost.causes |= causes;
    }
}

void state_count_trimmed(const struct state *s, struct retained_batch *f, uint64_t n, enum loss_cause cause)
{
    f->trimmed += n;
    f->trimmed_until = 0;
    if (s->level >= LEVEL_LOSS_CAUSES) {
        f->trimmed_causes |= cause;
    }
}

/* Merge the two oldest records into one, which has the id of the newer and the rows of both. */
static void records_merge_oldest(struct state *s)
{
    struct retained_batch *oldest = record_of(s->retained.batches.next), *next = record_of(oldest->link.next);
    list_for_each (link, tmp, &next->places) {
        struct state_entry *e = state_retained_entry(link);
        e->pin->flushed = oldest;
        list_remove(link);
        list_push_back(&oldest->places, link);
    }
    if (s->level < LEVEL_LOSS_CAUSES || oldest->trimmed == 0 || next->trimmed > 0 || oldest->undone ||
        next->undone) {
        oldest->trimmed_until = 0;
    } else if (oldest->trimmed_until == 0) {
        oldest->trimmed_until = oldest->id;
    }
    oldest->id = next->id;
    oldest->stamp_ms = next->stamp_ms;
    oldest->ancestor = next->ancestor;
    /* The trimmed rows of an undone record were counted as lost when it was undone. If the merged record is
     * not undone, leave them out, or the next rewind would count them again. */
    if (oldest->undone == next->undone) {
        oldest->trimmed += next->trimmed;
        oldest->trimmed_causes |= next->trimmed_causes;
    } else if (oldest->undone) {
        oldest->trimmed = next->trimmed;
        oldest->trimmed_causes = next->trimmed_causes;
    }
    oldest->undone = oldest->undone && next->undone;
    if (next->first_dirty < oldest->first_dirty) {
        oldest->first_dirty = next->first_dirty;
        oldest->dirty_stamp_ms = next->dirty_stamp_ms;
    }
    if (s->retained.trimming == next) {
        s->retained.trimming = oldest;
    }
    record_free(s, next);
}

struct retained_batch *state_flushed_add(
    struct state *s, uint64_t id, uint64_t first_dirty, uint64_t dirty_stamp_ms, uint64_t stamp_ms)
{
    struct retained_batch *f = xcalloc(1, sizeof *f);
    f->id = id;
    f->first_dirty = first_dirty;
    f->dirty_stamp_ms = dirty_stamp_ms;
    f->stamp_ms = stamp_ms;
    list_init(&f->places);
    list_push_back(&s->retained.batches, &f->link);
    s->retained.n_batches++;
    s->memory.bytes += STATE_FLUSHED_BYTES;
    return f;
}

void state_retain(struct state *s, struct retained_batch *f, struct state_entry *e)
{
    if (state_entry_flushed(e) != NULL) {
        state_unretain(s, e);
    }
    e->pin->flushed = f;
    list_push_back(&f->places, &e->pin->retained);
    s->retained.n++;
    s->retained.bytes += state_entry_weight(e) + STATE_RETAINED_BYTES;
}

void state_unretain(struct state *s, struct state_entry *e)
{
    CHECK(state_entry_flushed(e) != NULL);
    list_remove(&e->pin->retained);
    e->pin->flushed = NULL;
    e->maybe_changed = false;
    s->retained.n--;
    s->retained.bytes -= state_entry_weight(e) + STATE_RETAINED_BYTES;
}

void state_unretain_lost(struct state *s, struct state_entry *e)
{
    state_count_trimmed(s, e->pin->flushed, 1, LOSS_DROPPED);
    state_unretain(s, e);
    if (e->pin->row != NULL) {
        state_additions_release_stored(s, e->pin->row);
    }
}

void state_flushed_count_trimmed(struct state *s, uint64_t batch)
{
    struct list *link = s->retained.batches.prev;
    CHECK(link != &s->retained.batches);
    while (link->prev != &s->retained.batches && record_of(link->prev)->id >= batch) {
        link = link->prev;
    }
    state_count_trimmed(s, record_of(link), 1, LOSS_DROPPED);
}

static bool record_expired(const struct state *s, const struct retained_batch *f, uint64_t stamp_ms)
{
    return stamp_ms > f->stamp_ms && stamp_ms - f->stamp_ms > s->retained.max_ms;
}

static uint64_t retained_items(const struct state *s)
{
    return s->retained.n + s->retained.n_additions;
}

/* Does @f retain neither keys nor additions? All earlier records must be empty. */
static bool record_is_empty(const struct state *s, const struct retained_batch *f)
{
    return list_empty(&f->places) && state_additions_oldest_batch(s) > f->id;
}

/* Forget the keys of @f, the oldest first, and then the additions of rows that later batches wrote again: all
 * of them if @f is too old, else until the memory limit is met. Stop when @retained_min items are left. */
static void record_trim(struct state *s, struct retained_batch *f, uint64_t retained_min)
{
    while (!record_is_empty(s, f) && retained_items(s) > retained_min &&
           (record_expired(s, f, s->stamp_ms) || s->retained.bytes > s->retained.max_bytes)) {
        s->retained.cut_stamp_ms = f->stamp_ms;
        if (list_empty(&f->places)) {
            state_count_trimmed(s, f, state_additions_trim_batch(s), LOSS_RETENTION);
            continue;
        }
        struct state_entry *e = state_retained_entry(f->places.next);
        state_entry_fetch_ahead(e);
        bool dirty = state_entry_dirty(e);
        /* The copy may differ from the row; or no command reads it, as with events and members. */
        bool useless = e->maybe_changed || key_is_inner_of(state_entry_key(e), INNER_DROPPED) ||
                       state_entry_needs_reload(e) ||
                       (state_entry_row(e) != NULL && !map_allows(state_entry_row(e)->map, MAP_USE_VALUE));
        bool refused = state_entry_quarantine(e) != NULL;
        state_unretain(s, e);
        /* Count the row as one that a rewind would lose, unless the key is dirty and will be written whole
         * anyway. A quarantined key counts, because it may be discarded. A mapped row counts, because only
         * its changed columns are written. */
        if (!dirty || refused || state_entry_row(e) != NULL) {
            state_count_trimmed(s, f, 1, LOSS_RETENTION);
        }
        if (state_entry_row(e) != NULL) {
            state_before_change(s, e);
            e->pin->row->kept = 0;
            if (((e->pin->row->changed | e->pin->row->batched) & CHANGED_DELETES) == 0) {
                state_last_copy_end(s, e->pin->row);
            }
            state_additions_release_stored(s, e->pin->row);
            state_order_trimmed(e->pin->row);
        }
        if (!dirty) {
            if (useless && e->has_value) {
                state_clean_enter(s, e);
                state_drop(s, e);
            } else {
                state_release_if_clean(s, e);
            }
        }
    }
}

/* The record at which trimming continues. All records before it have no keys. */
static struct list *trimming_link(const struct state *s)
{
    return s->retained.trimming != NULL ? &s->retained.trimming->link : s->retained.batches.next;
}

static void records_trim(struct state *s, uint64_t retained_min)
{
    for (struct list *link = trimming_link(s); link != &s->retained.batches; link = link->next) {
        s->retained.trimming = record_of(link);
        record_trim(s, s->retained.trimming, retained_min);
        if (!record_is_empty(s, s->retained.trimming)) {
            break;
        }
    }
}

void state_trim(struct state *s)
{
    while (s->retained.n_batches > state_flushed_max()) {
        records_merge_oldest(s);
    }
    records_trim(s, 0);
}

void state_apply_trim(struct state *s, uint64_t last_batch, uint32_t rows_max)
{
    if (last_batch == s->flush.last_batch) {
        records_trim(s, retained_items(s) > rows_max ? retained_items(s) - rows_max : 0);
    }
}

bool state_trim_due(const struct state *s, uint64_t stamp_ms)
{
    for (struct list *link = trimming_link(s); link != &s->retained.batches; link = link->next) {
        if (!record_is_empty(s, record_of(link))) {
            return record_expired(s, record_of(link), stamp_ms);
        }
    }
    return false;
}

/* Examine the records later than @batch: set @oldest to the oldest write in them, and count their rows that
 * are no longer remembered as lost. False: there are no such records. */
static bool records_after(struct state *s, uint64_t batch, struct dirty_place *oldest)
{
    bool any = false;
    for (struct list *link = s->retained.batches.prev; link != &s->retained.batches; link = link->prev) {
        const struct retained_batch *f = record_of(link);
        if (f->id <= batch) {
            break;
        }
        if (!any || f->first_dirty < oldest->first_dirty) {
            oldest->first_dirty = f->first_dirty;
            oldest->dirty_stamp_ms = f->dirty_stamp_ms;
        }
        if (!f->undone) {
            state_count_lost(s, f->trimmed, f->trimmed_causes);
        }
        any = true;
    }
    return any;
}

/* A database of another fork can also lack batches before its last one, @batch. Count their trimmed rows. */
static void records_count_other_fork(struct state *s, uint64_t batch)
{
    list_for_each (link, tmp, &s->retained.batches) {
        const struct retained_batch *f = record_of(link);
        if (f->id <= batch && timeline_has(&s->timeline, s->flush.last_batch, f->id) &&
            !timeline_has(&s->timeline, batch, f->id)) {
            state_count_lost(s, f->trimmed, f->trimmed_causes);
        }
    }
}

/* The point to which the database went back. */
struct rewind {
    uint64_t batch;
    struct dirty_place oldest; /* the oldest write that the database may lack */
};

static void entry_rewound(struct state *s, struct state_entry *e, const struct rewind *to, bool undone)
{
    if (state_entry_row(e) != NULL) {
        state_order_rewound(s, e->pin->row, to->batch, undone);
    }
}

/* Make all keys of @f dirty again, at the head of the queue. Keep the record: the database that had this
 * batch may be put back, and may then go back in time once more. */
static void record_undo(struct state *s, struct retained_batch *f, const struct rewind *to)
{
    f->undone = true;
    while (!list_empty(&f->places)) {
        struct state_entry *e = state_retained_entry(f->places.prev);
        state_count_lost(s, state_row_lacks_last_copy(s, state_entry_row(e)) ? 1 : 0, LOSS_DROPPED);
        state_row_rewound(s, e, true);
        entry_rewound(s, e, to, true);
        state_unretain(s, e);
        if (state_entry_quarantine(e) != NULL) {
            /* The key's newest value is in quarantine, so it is not queued. An operator may discard that
             * value, so a later rewind must count the row as lost. */
            state_count_trimmed(s, f, 1, LOSS_DROPPED);
            continue;
        }
        bool tied = state_large_undo(s, e) || e->tied;
        if (state_entry_queued(e)) {
            state_unqueue(s, e);
        }
        state_enqueue_before(s, e, s->flush.queue.next, to->oldest.first_dirty, to->oldest.dirty_stamp_ms);
        if (tied) {
            state_tie(s, e);
        }
    }
}

/* Is @row (may be NULL) queued only by a merged load, so that the database lacks none of its writes? */
static bool row_needs_no_rewrite(const struct state *s, const struct state_row *row, const struct rewind *to)
{
    return s->level >= LEVEL_RELOADS_STAY_UNSENT && row != NULL && row->changed == 0 &&
           !state_row_has_due_addition(row) &&
           row_lives_at(&state_row_past(row)->lives, &s->timeline, to->batch) == LIFE_CURRENT;
}

/* Lower first_dirty of all dirty keys to the oldest write of the undone batches. Those batches may have had
 * older values of any of these keys, and no record says of which keys. */
static void dirty_backdate(struct state *s, const struct rewind *to)
{
    const struct dirty_place *oldest = &to->oldest;
    list_for_each (link, tmp, &s->aside.all) {
        struct state_aside *a = list_entry(link, struct state_aside, link);
        if (a->first_dirty > oldest->first_dirty) {
            a->first_dirty = oldest->first_dirty;
            a->dirty_stamp_ms = oldest->dirty_stamp_ms;
        }
    }
    list_for_each (link, tmp, &s->quarantine.rows) {
        struct state_quarantine *q = list_entry(link, struct state_quarantine, link);
        state_row_rewound(s, q->entry, false);
        if (q->first_dirty > oldest->first_dirty) {
            q->first_dirty = oldest->first_dirty;
            q->dirty_stamp_ms = oldest->dirty_stamp_ms;
        }
    }
    list_for_each (link, tmp, &s->flush.queue) {
        struct state_entry *e = state_queue_entry(link);
        if (!row_needs_no_rewrite(s, state_entry_row(e), to)) {
            state_row_rewound(s, e, false);
        }
        if (e->pin->queued.first_dirty <= oldest->first_dirty) {
            continue;
        }
        e->pin->queued.first_dirty = oldest->first_dirty;
        e->pin->queued.dirty_stamp_ms = oldest->dirty_stamp_ms;
    }
}

/* Undo the batches that the database lacks.
 *
 * The database's last batch may itself be one that an earlier rewind has undone: the operator has put the
 * newer database back. Then the database has the older undone batches again, too. */
static void records_rewind(struct state *s, const struct rewind *to)
{
    struct list *link = s->retained.batches.prev;
    for (; link != &s->retained.batches && record_of(link)->id > to->batch; link = link->prev) {
        if (!record_of(link)->undone) {
            record_undo(s, record_of(link), to);
        }
    }
    if (link == &s->retained.batches || !record_of(link)->undone) {
        return;
    }
    for (; link != &s->retained.batches; link = link->prev) {
        record_of(link)->undone = false;
    }
}

/* Make the rows of the batches after @last_batch dirty again. */
static void rows_rewind(struct state *s, uint64_t last_batch)
{
    uint64_t before = state_passed_index(s);
    state_apply_flush_abort(s, 0);
    state_aside_resume_all(s);
    struct rewind to = {.batch = last_batch};
    bool any = records_after(s, last_batch, &to.oldest);
    if (any && !list_empty(&s->flush.queue) &&
        state_queue_entry(s->flush.queue.next)->pin->queued.first_dirty < to.oldest.first_dirty) {
        to.oldest = state_queue_entry(s->flush.queue.next)->pin->queued; /* the queue must stay sorted */
    }
    if (s->level >= LEVEL_RECOUNTED_LOSSES) {
        records_count_other_fork(s, last_batch);
    }
    records_rewind(s, &to);
    if (any) {
        dirty_backdate(s, &to);
    }
    if (any && s->level >= LEVEL_EVENT_ORDER && s->maps != NULL && s->maps->any_appends) {
        state_sort_queued_events(s); /* a batch may have had them in any order, since the flush sorts it */
    }
    list_for_each (link, tmp, &s->flush.queue) {
        entry_rewound(s, state_queue_entry(link), &to, false);
    }
    list_for_each (link, tmp, &s->quarantine.rows) {
        entry_rewound(s, list_entry(link, struct state_quarantine, link)->entry, &to, false);
    }
    if (last_batch < s->flush.last_batch) {
        s->rewinds.n++;
        s->rewinds.recover_index = before > s->rewinds.recover_index ? before : s->rewinds.recover_index;
    }
    if (s->level >= LEVEL_TIMELINES) {
        s->rewinds.stamp_ms = s->stamp_ms;
        timeline_fork(&s->timeline, s->flush.newest_batch, last_batch);
    }
    s->flush.last_batch = last_batch;
}

/* Update retained_batch.ancestor for a database whose last batch is @batch. Returns whether @batch is an
 * ancestor of the database before it. If not, nothing is known about the new database's past. */
static bool records_rewind_ancestors(struct state *s, uint64_t batch)
{
    bool is_ancestor = false;
    for (struct list *link = s->retained.batches.prev; link != &s->retained.batches && !is_ancestor;
        link = link->prev) {
        is_ancestor = record_of(link)->id == batch && record_of(link)->ancestor;
        record_of(link)->ancestor = is_ancestor;
    }
    return is_ancestor;
}

/* Put an empty record for @batch before the record that has @merged that batch with later ones. */
static struct retained_batch *records_add_before(
    struct state *s, struct retained_batch *merged, uint64_t batch)
{
    struct retained_batch *f =
        state_flushed_add(s, batch, merged->first_dirty, merged->dirty_stamp_ms, merged->stamp_ms);
    list_remove(&f->link);
    list_insert_before(&f->link, &merged->link);
    s->retained.trimming = record_of(s->retained.batches.next);
    return f;
}

/* A rewind may have undone a merged record whose earlier additions stay stored, or are stored again. They
 * need a record that is not undone, to be counted in when they are trimmed. */
static void records_cover_additions(struct state *s)
{
    if (s->retained.n_additions == 0) {
        return;
    }
    const uint64_t newest = list_entry(s->retained.additions.prev, struct state_addition, stored)->stored_in;
    const uint64_t from = s->level >= LEVEL_RECOUNTED_LOSSES ? newest : 0;
    struct list *link = s->retained.batches.next;
    while (link->next != &s->retained.batches && record_of(link)->id < from) {
        link = link->next;
    }
    if (record_of(link)->id > s->flush.last_batch) {
        records_add_before(s, record_of(link), s->flush.last_batch);
    }
}

/* Decide the additions of all dirty rows, after rows_rewind. */
static void additions_rewind(struct state *s)
{
    bool is_ancestor = records_rewind_ancestors(s, s->flush.last_batch);
    list_for_each (link, tmp, &s->flush.queue) {
        if (state_entry_row(state_queue_entry(link)) != NULL) {
            state_additions_rewind(
                s, state_entry_row(state_queue_entry(link)), s->flush.last_batch, is_ancestor);
        }
    }
    list_for_each (link, tmp, &s->quarantine.rows) {
        struct state_row *row = state_entry_row(list_entry(link, struct state_quarantine, link)->entry);
        if (row != NULL) {
            state_additions_rewind(s, row, s->flush.last_batch, is_ancestor);
        }
    }
    if (!is_ancestor && s->level >= LEVEL_ADDITIONS_FOLLOW_FORKS) {
        state_additions_sort(s); /* some may be stored again */
    }
    records_cover_additions(s);
}

/* The oldest record may have merged batches that are long past with batches after @batch. Its trimmed rows
 * get a record of their own if the database still has all of them. If it may have some, both records count
 * them: a later rewind can go further back. */
static void records_spare_old_rows(struct state *s, struct retained_batch *merged, uint64_t batch)
{
    const bool has_all = merged->trimmed_until != 0 && merged->trimmed_until <= batch;
    const bool may_have_some = s->level >= LEVEL_RECOUNTED_LOSSES && merged->trimmed > 0 && !merged->undone &&
                               merged->first_dirty < batch;
    if (!has_all && !may_have_some) {
        return;
    }
    struct retained_batch *past = records_add_before(s, merged, batch);
    past->trimmed = merged->trimmed;
    past->trimmed_causes = merged->trimmed_causes;
    past->trimmed_until = merged->trimmed_until < batch ? merged->trimmed_until : 0;
    if (has_all) {
        merged->trimmed = merged->trimmed_until = 0;
        merged->trimmed_causes = 0;
    }
}

/* Likewise for the mapped rows of @merged that the database has. SQL may have changed or deleted them since
 * their flush, so they must not be written again. */
static void records_spare_stored_rows(struct state *s, struct retained_batch *merged, uint64_t batch)
{
    list_for_each (link, tmp, &merged->places) {
        struct state_entry *e = state_retained_entry(link);
        const uint64_t flushed_in = state_entry_row(e) != NULL ? e->pin->row->flushed_in : 0;
        if (flushed_in != 0 && timeline_surely_has(&s->timeline, batch, flushed_in)) {
            struct retained_batch *first = record_of(s->retained.batches.next);
            e->pin->flushed = first != merged ? first : records_add_before(s, merged, batch);
            list_remove(link);
            list_push_back(&e->pin->flushed->places, link);
        }
    }
}

/* Was @batch aborted? Then it has committed on a server that the cluster left before it heard the answer. Of
 * a batch in a merged record that is not known. */
static bool batch_was_aborted(const struct state *s, uint64_t batch)
{
    for (struct list *link = s->retained.batches.prev; link != &s->retained.batches; link = link->prev) {
        if (record_of(link)->id <= batch) {
            return record_of(link)->id < batch;
        }
    }
    return batch > 0 && s->retained.n_batches < state_flushed_max();
}

/* Count the row of @e as lost if it was inserted or deleted lately. */
static void entry_count_doubtful(struct state *s, const struct state_entry *e)
{
    struct state_row *row = state_entry_row(e);
    if (row != NULL && !row->map->kind->appended &&
        (state_row_past(row)->lives.n > 0 ||
            (row->changed & (CHANGED_NEW | CHANGED_DELETED | CHANGED_EXPIRED)) != 0)) {
        state_count_lost(s, 1, LOSS_RETURNED);
        state_order_returned(s, row);
    }
}

/* The database has an aborted batch, of which no row has a record. So any insert or delete may meet another
 * row than it expects. */
static void rows_count_doubtful(struct state *s)
{
    list_for_each (link, tmp, &s->flush.queue) {
        entry_count_doubtful(s, state_queue_entry(link));
    }
    list_for_each (link, tmp, &s->quarantine.rows) {
        entry_count_doubtful(s, list_entry(link, struct state_quarantine, link)->entry);
    }
}

/* A database with an undone batch may have what an earlier rewind has lost, and lack what was built on
 * that. */
uint64_t state_rewind_loses_from(const struct state *s, uint64_t last_batch)
{
    uint64_t from = s->applied_index;
    bool loses = false;
    struct list *link = s->retained.batches.prev;
    for (; link != &s->retained.batches && record_of(link)->id > last_batch; link = link->prev) {
        const struct retained_batch *f = record_of(link);
        from = f->first_dirty < from ? f->first_dirty : from;
        loses = loses || (!f->undone && (f->trimmed_causes & LOSS_RETENTION) != 0 &&
                             (f->trimmed_until == 0 || f->trimmed_until > last_batch));
    }
    const bool returns =
        link != &s->retained.batches && (!record_of(link)->ancestor || record_of(link)->id != last_batch);
    return loses || (returns && s->lost.rows > 0) ? from : 0;
}

bool state_apply_rewind(struct state *s, uint64_t last_batch)
{
    if (last_batch == s->flush.last_batch || last_batch > s->flush.newest_batch) {
        return false;
    }
    const bool may_lack_buckets = state_rewind_loses_from(s, last_batch) != 0;
    /* After a rewind, the database may be replaced by one that has only some of the undone batches. Move
     * forward to the newest of them first, so that the others are undone again, and the group recovers. That
     * step names no real database, so additions ignore it. Below level 5 it is a log entry of its own. */
    if (s->level >= LEVEL_PARTIAL_RETURNS && last_batch > s->flush.last_batch &&
        last_batch < state_newest_flushed(s)) {
        rows_rewind(s, state_newest_flushed(s));
    }
    bool aborted = s->level >= LEVEL_LOSS_CAUSES && batch_was_aborted(s, last_batch);
    if (!list_empty(&s->retained.batches) && record_of(s->retained.batches.next)->id > last_batch) {
        struct retained_batch *merged = record_of(s->retained.batches.next);
        records_spare_old_rows(s, merged, last_batch);
        records_spare_stored_rows(s, merged, last_batch);
    }
    rows_rewind(s, last_batch);
    additions_rewind(s);
    if (aborted) {
        rows_count_doubtful(s);
    }
    if (may_lack_buckets) {
        state_large_withhold(s);
    }
    return true;
}

uint64_t state_newest_flushed(const struct state *s)
{
    return list_empty(&s->retained.batches) ? 0 : record_of(s->retained.batches.prev)->id;
}

bool state_recovering(const struct state *s)
{
    return state_flushed_index(s) < s->rewinds.recover_index || s->quarantine.withheld > 0;
}

void state_apply_control(struct state *s, const struct state_control *control)
{
    s->control = *control;
}

void state_apply_loss_acknowledged(struct state *s, uint64_t rows)
{
    s->lost.rows -= rows < s->lost.rows ? rows : s->lost.rows;
    if (s->lost.rows == 0) {
        s->lost.stamp_ms = 0;
        s->lost.causes = 0;
    }
}

void state_apply_servers(struct state *s, struct bytes encoded)
{
    CHECK(servers_merge_encoded(&s->servers, encoded));
}

void state_apply_retention(struct state *s, uint64_t retention_ms, uint64_t retention_bytes)
{
    s->retained.has_limits = true;
    s->retained.max_ms = retention_ms;
    s->retained.max_bytes = retention_bytes;
}

bool state_apply_forget(struct state *s, struct bytes key, uint64_t version)
{
    struct state_entry *e = state_find(s, key);
    if (e == NULL || state_entry_dirty(e) || e->version != version) {
        return false;
    }
    if (state_entry_flushed(e) != NULL) {
        state_unretain_lost(s, e);
        if (e->has_value) {
            state_clean_enter(s, e);
        }
    }
    state_drop(s, e);
    return true;
}

void state_flushed_free_all(struct state *s)
{
    list_for_each (link, tmp, &s->retained.batches) {
        free(record_of(link));
    }
    list_init(&s->retained.batches);
}
