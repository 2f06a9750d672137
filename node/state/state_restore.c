/* Reads a snapshot (snapshot_format.h) into a new state, which replaces the old one only if all is well. A
 * checksum guards against damage. Lengths, indexes and the order of the lists are checked as well; the masks
 * of mapped rows are taken as they are. */
#include <string.h>

#include "node/state/snapshot_format.h"
#include "node/state/state_internal.h"
#include "node/state/state_table.h"
#include "proto/base/alloc.h"
#include "proto/pb.h"
#include "proto/snapshot.pb-c.h"

static bool snapshot_has_magic(struct bytes raw)
{
    return raw.len >= HEADER_BYTES && memcmp(raw.data, snapshot_magic, sizeof snapshot_magic) == 0;
}

static bool snapshot_is_intact(struct bytes raw)
{
    return snapshot_has_magic(raw) && load_le64(raw.data + LENGTH_AT) == raw.len - HEADER_BYTES &&
           load_le64(raw.data + HASH_AT) ==
               bytes_hash(bytes_of(raw.data + HEADER_BYTES, raw.len - HEADER_BYTES), 0);
}

static bool read_scalars(struct state *s, const Wbsnap__Snapshot *m)
{
    bool born = m->has_cluster_id;
    const Wbsnap__Flush *f = m->flush;
    if ((bool)m->has_group_count != born || (bool)m->has_version_base != born ||
        f->last_batch > f->newest_batch || f->newest_batch > m->applied_index ||
        (bool)f->has_retention_ms != (bool)f->has_retention_bytes || f->recover_index > m->applied_index ||
        f->lost_stamp_ms > m->stamp_ms) {
        return false;
    }
    if (born &&
        (m->cluster_id.len != CLUSTER_ID_BYTES || m->group_count < 1 || m->group_count > LIMIT_GROUPS)) {
        return false;
    }
    if (m->has_claimed && !(m->claimed && born)) {
        return false;
    }
    if (m->has_members && m->level >= LEVEL_MEMBERS) {
        s->members = xcalloc(1, sizeof *s->members);
        if (!members_decode(pb_bytes(m->members), s->members)) {
            return false;
        }
    }
    if (m->has_maps && m->level >= LEVEL_TABLES) {
        s->maps = maps_decode(pb_bytes(m->maps));
    }
    s->applied_index = m->applied_index;
    s->stamp_ms = m->stamp_ms;
    s->level = m->level;
    s->level_held = m->level_held;
    s->log_hash = m->log_hash;
    s->last_batch = f->last_batch;
    s->newest_batch = f->newest_batch;
    s->recover_index = f->recover_index;
    s->rewinds = f->rewinds;
    s->rewound_stamp_ms = f->rewound_stamp_ms;
    if (f->n_fork_newest != f->n_fork_resumed) {
        return false;
    }
    for (size_t i = 0; i < f->n_fork_newest; i++) {
        timeline_fork(&s->timeline, f->fork_newest[i], f->fork_resumed[i]);
    }
    s->lost = f->lost;
    s->lost_stamp_ms = f->lost_stamp_ms;
    s->retention_set = f->has_retention_ms;
    s->retention_ms = f->retention_ms;
    s->retention_bytes = f->retention_bytes;
    s->control = (struct state_control){
        .paused = f->has_paused && f->paused,
        .has_rows_per_second = f->has_rows_per_second,
        .rows_per_second = f->rows_per_second,
        .has_batch_rows = f->has_batch_rows,
        .batch_rows = f->batch_rows,
        .has_batch_bytes = f->has_batch_bytes,
        .batch_bytes = f->batch_bytes,
        .has_age_ms = f->has_age_ms,
        .age_ms = f->age_ms,
    };
    s->claimed = m->has_claimed;
    s->born = born;
    if (born) {
        memcpy(s->cluster_id, m->cluster_id.data, CLUSTER_ID_BYTES);
        s->group_count = m->group_count;
        s->version_base = m->version_base;
    }
    return true;
}

/* May a place with @first_dirty and @stamp_ms follow @last in a list ordered by age? If so, store both in
 * @last. */
static bool place_follows(
    const struct state *s, struct dirty_place *last, uint64_t first_dirty, uint64_t stamp_ms)
{
    if (first_dirty == 0 || first_dirty < last->first_dirty || first_dirty > s->applied_index ||
        stamp_ms < last->dirty_stamp_ms || stamp_ms > s->stamp_ms ||
        (first_dirty == last->first_dirty && stamp_ms != last->dirty_stamp_ms)) {
        return false;
    }
    last->first_dirty = first_dirty;
    last->dirty_stamp_ms = stamp_ms;
    return true;
}

static void read_past(struct state *s, struct state_row *row, const Wbsnap__Past *m)
{
    row->past = (struct row_past){.deleted_us = m->deleted_us,
        .previous_in = m->previous_in,
        .flushed_us = m->flushed_us,
        .since_us = m->since_us,
        .flags = m->flags};
    for (size_t i = 0; i < m->n_lives; i++) {
        row->past.lives.steps[row->past.lives.n++] = m->lives[i];
    }
    state_order_list(s, row);
}

static bool read_additions(struct state *s, struct state_row *row, const Wbsnap__Entry *m)
{
    for (size_t i = 0; i < m->n_additions; i++) {
        const Wbsnap__Addition *a = m->additions[i], *before = i > 0 ? m->additions[i - 1] : NULL;
        struct sums sums;
        sums.counters = 0;
        if (!sums_add_encoded(&sums, pb_bytes(a->sums)) ||
            ((sums.counters | a->set) & ~row->map->field_bits) != 0 || a->first_sent > s->newest_batch ||
            a->stored_in > s->last_batch) {
            return false;
        }
        if (before != NULL &&
            (before->first_sent == 0 ||
                (a->stored_in != 0 && (before->stored_in == 0 || before->stored_in > a->stored_in)))) {
            return false;
        }
        state_addition_append(s, row, pb_bytes(a->sums), a->first_sent, a->stored_in)->set = a->set;
    }
    return true;
}

/* Add the entry that @m describes. NULL: it is invalid, or its key exists already. */
static struct state_entry *read_entry(struct state *s, const Wbsnap__Entry *m)
{
    struct bytes key = pb_bytes(m->key);
    if (key.len > LIMIT_KEY_BYTES || m->type > UINT8_MAX || m->version == 0 || state_find(s, key) != NULL) {
        return NULL;
    }
    if (m->past != NULL && m->past->n_lives > ROW_LIVES_MAX) {
        return NULL;
    }
    if ((m->has_value && m->value.len > LIMIT_EVENT_BYTES) || (!m->has_value && m->has_expires_at_ms)) {
        return NULL;
    }
    struct value *value = m->has_value ? value_create(pb_bytes(m->value)) : NULL;
    struct state_entry *e = state_add(s, key, value, m->expires_at_ms);
    e = state_assign(s, e, (uint8_t)m->type, value, m->version, m->expires_at_ms);
    state_pin(s, e);
    if (e->mapped) {
        state_row_attach(s, e);
        e->pin->row->changed = m->changed;
        e->pin->row->batched = m->batched;
        e->pin->row->kept = m->kept;
        if (m->past != NULL) {
            read_past(s, e->pin->row, m->past);
        }
        if (m->needs_reload == 3) {
            state_row_mark_blind(e->pin->row);
        } else if (m->needs_reload != 0) {
            state_row_request_reload(s, state_entry_row(e), m->needs_reload == 2);
        }
        if (!read_additions(s, e->pin->row, m)) {
            return NULL;
        }
    }
    return e;
}

static bool read_queue(struct state *s, const Wbsnap__Snapshot *m)
{
    struct dirty_place last = {0};
    for (size_t i = 0; i < m->n_queue; i++) {
        const Wbsnap__Entry *entry = m->queue[i];
        if (!entry->has_first_dirty || !entry->has_dirty_stamp_ms ||
            !place_follows(s, &last, entry->first_dirty, entry->dirty_stamp_ms)) {
            return false;
        }
        struct state_entry *e = read_entry(s, entry);
        if (e == NULL) {
            return false;
        }
        state_enqueue(s, e, entry->first_dirty, entry->dirty_stamp_ms);
        if (entry->has_tied && entry->tied) {
            state_tie(s, e);
        }
    }
    return true;
}

/* Get the entry for @place of batch @id. Either @place includes the entry, or the key was written after the
 * batch began, and the entry was read with the queue. NULL: the snapshot is invalid. */
static struct state_entry *read_place_entry(struct state *s, const Wbsnap__Place *place, uint64_t id)
{
    if (place->entry == NULL) {
        struct state_entry *e = state_find(s, pb_bytes(place->key));
        return e != NULL && state_entry_batch(e) == NULL && e->pin->queued.first_dirty > id ? e : NULL;
    }
    if (!bytes_equal(pb_bytes(place->key), pb_bytes(place->entry->key)) ||
        place->first_dirty != place->entry->first_dirty ||
        place->dirty_stamp_ms != place->entry->dirty_stamp_ms) {
        return NULL;
    }
    return read_entry(s, place->entry);
}

static bool read_batch(struct state *s, const Wbsnap__Batch *m, struct dirty_place *last)
{
    struct state_batch *b = state_batch_add(s, m->id);
    b->retry = m->has_retry && m->retry;
    for (size_t i = 0; i < m->n_places; i++) {
        const Wbsnap__Place *place = m->places[i];
        struct dirty_place any = {0};
        if (place->first_dirty >= m->id ||
            !place_follows(s, b->retry ? &any : last, place->first_dirty, place->dirty_stamp_ms)) {
            return false;
        }
        struct state_entry *e = read_place_entry(s, place, m->id);
        if (e == NULL) {
            return false;
        }
        state_batch_push(s, b, e, place->first_dirty, place->dirty_stamp_ms);
        e->tied_batched = place->has_tied && place->tied;
    }
    if (m->first_dirty == 0 || m->first_dirty >= m->id || (b->rows > 0 && m->first_dirty > b->first_dirty)) {
        return false;
    }
    b->first_dirty = m->first_dirty;
    b->dirty_stamp_ms = m->dirty_stamp_ms;
    return true;
}

static bool read_batches(struct state *s, const Wbsnap__Snapshot *m)
{
    struct dirty_place last = {0};
    uint64_t id = s->last_batch;
    for (size_t i = 0; i < m->n_batches; i++) {
        const Wbsnap__Batch *batch = m->batches[i];
        if (batch->id <= id || batch->id > s->newest_batch || !read_batch(s, batch, &last)) {
            return false;
        }
        id = batch->id;
    }
    if (m->n_queue == 0) {
        return true;
    }
    /* The queue continues the order of the batches. */
    return place_follows(s, &last, m->queue[0]->first_dirty, m->queue[0]->dirty_stamp_ms);
}

/* The entry of @key. If @m is given, create the entry from it. Otherwise an earlier list of the snapshot must
 * have made it, as a dirty entry. NULL: the snapshot is invalid. */
static struct state_entry *read_other_entry(struct state *s, struct bytes key, const Wbsnap__Entry *m)
{
    if (m == NULL) {
        struct state_entry *e = state_find(s, key);
        return e != NULL && state_entry_dirty(e) ? e : NULL;
    }
    if (!bytes_equal(key, pb_bytes(m->key)) || m->has_first_dirty || m->has_dirty_stamp_ms) {
        return NULL;
    }
    return read_entry(s, m);
}

static bool read_quarantine(struct state *s, const Wbsnap__Snapshot *m)
{
    for (size_t i = 0; i < m->n_quarantine; i++) {
        const Wbsnap__Quarantined *q = m->quarantine[i];
        struct state_entry *e = read_other_entry(s, pb_bytes(q->key), q->entry);
        if (e == NULL || state_entry_quarantine(e) != NULL ||
            (q->entry == NULL && (state_entry_batch(e) == NULL || !e->pin->batch->retry)) ||
            q->first_dirty == 0 || q->first_dirty > s->applied_index || q->dirty_stamp_ms > s->stamp_ms ||
            q->refused_stamp_ms > s->stamp_ms || q->attempts == 0 || strlen(q->sqlstate) > 5 ||
            strlen(q->message) > STATE_FAULT_MESSAGE_MAX) {
            return false;
        }
        struct state_quarantine *mark = state_quarantine_enter(
            s, e, q->first_dirty, q->dirty_stamp_ms, q->sqlstate, bytes_of(q->message, strlen(q->message)));
        mark->refused_stamp_ms = q->refused_stamp_ms;
        mark->refused_version = q->refused_version;
        mark->attempts = q->attempts;
    }
    list_for_each (link, tmp, &s->batches) {
        struct state_batch *b = list_entry(link, struct state_batch, link);
        list_for_each (place, tmp2, &b->places) {
            if (b->retry != (state_entry_quarantine(state_batch_entry(place)) != NULL)) {
                return false;
            }
        }
    }
    return true;
}

static bool read_aside(struct state *s, const Wbsnap__Snapshot *m)
{
    struct dirty_place last = {0};
    size_t n_waiting = 0;
    for (size_t i = 0; i < m->n_aside; i++) {
        const Wbsnap__Aside *a = m->aside[i];
        struct state_entry *e = read_other_entry(s, pb_bytes(a->key), a->entry);
        if (e == NULL || state_entry_aside(e) != NULL || state_entry_quarantine(e) != NULL ||
            !place_follows(s, &last, a->first_dirty, a->dirty_stamp_ms) || a->index > s->applied_index) {
            return false;
        }
        struct state_aside *mark = state_aside_enter(s, e, a->first_dirty, a->dirty_stamp_ms);
        mark->index = a->index;
        mark->tied = a->tied;
        if (a->entry != NULL) {
            n_waiting++;
        }
    }
    for (size_t i = 0; i < m->n_waiting; i++) {
        struct state_entry *e = state_find(s, pb_bytes(m->waiting[i]));
        if (e == NULL || state_entry_aside(e) == NULL || state_entry_waiting(e) || state_entry_queued(e) ||
            state_entry_batch(e) != NULL) {
            return false;
        }
        state_aside_wait(s, e->pin->aside);
    }
    return n_waiting == m->n_waiting;
}

static bool read_flushed(struct state *s, const Wbsnap__Snapshot *m)
{
    uint64_t id = 0;
    for (size_t i = 0; i < m->n_flushed; i++) {
        const Wbsnap__Flushed *f = m->flushed[i];
        if (f->id <= id || f->id > s->newest_batch || f->first_dirty == 0 || f->first_dirty >= f->id ||
            f->dirty_stamp_ms > s->stamp_ms || f->stamp_ms > s->stamp_ms) {
            return false;
        }
        id = f->id;
        struct retained_batch *to =
            state_flushed_add(s, f->id, f->first_dirty, f->dirty_stamp_ms, f->stamp_ms);
        to->trimmed = f->trimmed;
        to->undone = f->has_undone && f->undone;
        to->ancestor = f->ancestor;
        if ((to->undone && f->n_retained > 0) || (!to->undone && f->id > s->last_batch)) {
            return false;
        }
        for (size_t r = 0; r < f->n_retained; r++) {
            struct state_entry *e = read_other_entry(s, pb_bytes(f->retained[r]->key), f->retained[r]->entry);
            if (e == NULL || state_entry_flushed(e) != NULL) {
                return false;
            }
            state_retain(s, to, e);
        }
    }
    state_additions_sort(s);
    return s->stored_additions == 0 ||
           list_entry(s->additions.prev, struct state_addition, stored)->stored_in <= id;
}

/* Could one of the applied log entries have opened the session @id? */
static bool session_was_opened(const struct state *s, uint64_t id)
{
    uint64_t opened = state_session_index(s, id);
    return opened > 0 && opened <= s->applied_index;
}

static bool read_sessions(struct state *s, const Wbsnap__Snapshot *m)
{
    if (m->has_sessions_max || m->has_session_bytes_max) {
        if (m->sessions_max == 0 || m->session_bytes_max == 0) {
            return false; /* one is missing or invalid */
        }
        sessions_apply_limits(&s->sessions, m->sessions_max, m->session_bytes_max);
    }
    for (size_t i = 0; i < m->n_sessions; i++) {
        const Wbsnap__Session *session = m->sessions[i];
        if (!session_was_opened(s, session->id) ||
            !sessions_restore_session(&s->sessions, session->id, session->floor)) {
            return false;
        }
    }
    for (size_t i = 0; i < m->n_outcomes; i++) {
        const Wbsnap__Outcome *o = m->outcomes[i];
        struct bytes results = o->has_results ? pb_bytes(o->results) : bytes_of(NULL, 0);
        if (o->index < state_session_index(s, o->session) || o->index > s->applied_index ||
            !sessions_restore_result(&s->sessions, o->session, o->sequence, o->index, o->status, results)) {
            return false;
        }
    }
    return true;
}

/* Fill the empty @s from @message. On false, @s is incomplete, and only good for state_deinit. */
static bool read_message(struct state *s, struct bytes message, struct arena *arena)
{
    const Wbsnap__Snapshot *m =
        (const Wbsnap__Snapshot *)pb_unpack(&wbsnap__snapshot__descriptor, message, arena);
    return m != NULL && read_scalars(s, m) && read_queue(s, m) && read_batches(s, m) && read_sessions(s, m) &&
           read_quarantine(s, m) && read_aside(s, m) && read_flushed(s, m);
}

uint32_t state_snapshot_level(struct bytes snapshot)
{
    uint32_t format = snapshot_has_magic(snapshot) ? snapshot.data[FORMAT_AT] : 0;
    return format > FORMAT_ABOVE_LEVEL ? format - FORMAT_ABOVE_LEVEL : 0;
}

enum status state_restore(struct state *s, struct bytes snapshot)
{
    uint32_t level = state_snapshot_level(snapshot);
    if (snapshot_has_magic(snapshot) && (level < LEVEL_MIN || level > level_max())) {
        return STATUS_HALTED;
    }
    if (!snapshot_is_intact(snapshot)) {
        return STATUS_CORRUPT;
    }
    struct state fresh;
    state_init(&fresh, s->table->seed);
    struct arena arena;
    arena_init(&arena);
    struct bytes message = bytes_of(snapshot.data + HEADER_BYTES, snapshot.len - HEADER_BYTES);
    bool ok = read_message(&fresh, message, &arena);
    arena_deinit(&arena);
    /* The new state must have the snapshot's hash. That shows that nothing was read wrongly or skipped, such
     * as an unknown field. */
    if (!ok || fresh.level != level || state_hash(&fresh) != load_le64(snapshot.data + HASH_AT)) {
        state_deinit(&fresh);
        return STATUS_CORRUPT;
    }
    state_deinit(s);
    state_move(s, &fresh);
    return STATUS_OK;
}
