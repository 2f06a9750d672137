/* Reads a snapshot (snapshot_format.h) into a new state, which replaces the old one only if all is well. A
 * checksum guards against damage. Lengths, indexes, the order of the lists, and the encoding of sets, sorted
 * sets and lists are checked as well; the masks of mapped rows are taken as they are. */
#include "node/state/snapshots/state_restore.h"

#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#include "node/state/snapshots/snapshot_format.h"
#include "node/state/state_internal.h"
#include "node/state/state_table.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/varint.h"
#include "proto/fields.h"
#include "proto/pb.h"
#include "proto/snapshot.pb-c.h"

/* The lists of a snapshot, in the order in which they are read. */
enum { QUEUE, BATCHES, SESSIONS, OUTCOMES, QUARANTINE, ASIDE, WAITING, FLUSHED, WRITE_IDS, LISTS };

enum restore_phase {
    RESTORE_INDEXING,  /* compute the checksum, find the lists, and collect the other fields */
    RESTORE_READING,   /* decode and add one element at a time */
    RESTORE_VERIFYING, /* encode the new state, and compare */
    RESTORE_ENDED,
};

struct state_restore {
    struct state state; /* the new one; after a successful state_restore_finish, the old one */
    enum restore_phase phase;
    enum status status;
    struct bytes snapshot;
    struct bytes rest; /* the part of the message that is not yet indexed, or verified */
    XXH3_state_t *hasher;
    struct buf buffer;         /* the fields outside the lists; later a piece of the new encoding */
    struct bytes lists[LISTS]; /* the elements that are not yet read, with tags and lengths */
    unsigned list;             /* the one that is being read */
    struct arena arena;
    struct dirty_place last; /* of the list that is being read */
    uint64_t last_id;
    uint64_t n_waiting;
    struct snapshot_walk walk;
};

static bool snapshot_has_magic(struct bytes raw)
{
    return raw.len >= HEADER_BYTES && memcmp(raw.data, snapshot_magic, sizeof snapshot_magic) == 0;
}

static bool read_slots(struct state *s, const Wbsnap__Slots *m)
{
    if (!s->claimed || s->level < LEVEL_SPLITS || m->groups <= s->group_count || m->groups > LIMIT_GROUPS ||
        m->group >= m->groups || m->index > s->applied_index) {
        return false;
    }
    s->slots = state_slots_of(s, m->group, m->groups, m->index);
    return true;
}

static bool read_scalars(struct state *s, const Wbsnap__Snapshot *m)
{
    bool born = m->has_cluster_id;
    const Wbsnap__Flush *f = m->flush;
    if ((bool)m->has_group_count != born || (bool)m->has_version_base != born ||
        f->last_batch > f->newest_batch || f->newest_batch > m->applied_index ||
        (bool)f->has_retention_ms != (bool)f->has_retention_bytes || f->recover_index > m->applied_index ||
        f->lost_stamp_ms > m->stamp_ms || f->incomplete_key.len > LIMIT_KEY_BYTES) {
        return false;
    }
    if (born &&
        (m->cluster_id.len != CLUSTER_ID_BYTES || m->group_count < 1 || m->group_count > LIMIT_GROUPS)) {
        return false;
    }
    if (m->has_claimed && !(m->claimed && born)) {
        return false;
    }
    if (m->has_members && m->level >= LEVEL_NODES) {
        s->members = xcalloc(1, sizeof *s->members);
        if (!cluster_nodes_decode(pb_bytes(m->members), s->members)) {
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
    s->flush.last_batch = f->last_batch;
    s->flush.newest_batch = f->newest_batch;
    s->rewinds.recover_index = f->recover_index;
    s->rewinds.n = f->rewinds;
    s->rewinds.stamp_ms = f->rewound_stamp_ms;
    if (f->n_fork_newest != f->n_fork_resumed || !servers_merge_encoded(&s->servers, pb_bytes(f->servers)) ||
        (f->has_id_marks && !id_marks_decode(pb_bytes(f->id_marks), &s->id_marks))) {
        return false;
    }
    for (size_t i = 0; i < f->n_fork_newest; i++) {
        timeline_fork(&s->timeline, f->fork_newest[i], f->fork_resumed[i]);
    }
    s->flush.reordered_index = f->reordered_index;
    s->lost.rows = f->lost;
    s->lost.stamp_ms = f->lost_stamp_ms;
    s->lost.causes = f->lost_causes;
    s->lost.incomplete.repaired_index = f->repaired_index;
    s->lost.incomplete.key_len = (uint32_t)f->incomplete_key.len;
    if (f->incomplete_key.len > 0) {
        memcpy(s->lost.incomplete.key, f->incomplete_key.data, f->incomplete_key.len);
    }
    s->discarded.orphans = f->discarded_orphans;
    s->discarded.duplicates = f->discarded_duplicates;
    s->retained.has_limits = f->has_retention_ms;
    s->retained.max_ms = f->retention_ms;
    s->retained.max_bytes = f->retention_bytes;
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
    s->unproven = f->unproven && s->claimed;
    s->born = born;
    if (born) {
        memcpy(s->cluster_id, m->cluster_id.data, CLUSTER_ID_BYTES);
        s->group_count = m->group_count;
        s->version_base = m->version_base;
    }
    if (m->has_sessions_max || m->has_session_bytes_max) {
        if (m->sessions_max == 0 || m->session_bytes_max == 0) {
            return false; /* one is missing or invalid */
        }
        sessions_apply_limits(&s->sessions, m->sessions_max, m->session_bytes_max);
    }
    s->write_ids.cut_stamp_ms = m->write_id_cut_ms;
    s->write_ids.term = m->write_id_term;
    s->write_ids.renewed_ms = m->write_id_renewed_ms;
    if (m->has_write_id_ms && !write_ids_apply_limits(&s->write_ids, m->write_id_ms, m->write_id_bytes)) {
        return false;
    }
    return m->slots == NULL || read_slots(s, m->slots);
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
    static const struct row_past none;
    struct row_past past = {.deleted_us = m->deleted_us,
        .previous_in = m->previous_in,
        .flushed_us = m->flushed_us,
        .since_us = m->since_us,
        .made_ms = m->made_ms,
        .unnamed = m->unnamed,
        .expired_in = m->expired_in,
        .replaced_in = m->replaced_in,
        .omitted = m->omitted,
        .remake = {.deleted = m->deleted,
            .batched = m->batched,
            .delete_round = m->delete_round,
            .write_round = m->write_round,
            .expired_by_ms = m->expired_by_ms}};
    row->flags = m->flags;
    row->flushed_in = m->flushed_in;
    row->nulls = m->nulls;
    row->commanded = m->has_commanded ? m->commanded : row->entry->version;
    for (size_t i = 0; i < m->n_lives; i++) {
        past.lives.steps[past.lives.n++] = m->lives[i];
    }
    if (memcmp(&past, &none, sizeof past) != 0) {
        state_row_extend(s, row)->past = past;
    }
    state_order_list(s, row);
}

static bool read_additions(struct state *s, struct state_row *row, const Wbsnap__Entry *m)
{
    for (size_t i = 0; i < m->n_additions; i++) {
        const Wbsnap__Addition *a = m->additions[i], *before = i > 0 ? m->additions[i - 1] : NULL;
        struct sums sums;
        sums_init(&sums);
        if (!sums_add_encoded(&sums, pb_bytes(a->sums)) ||
            ((sums.counters | (a->set & ~(CHANGED_MADE | CHANGED_DELETES))) & ~row->map->field_bits) != 0 ||
            a->first_sent > s->flush.newest_batch || a->stored_in > s->flush.last_batch ||
            (a->undone_in != 0 && a->undone_in < a->first_sent)) {
            return false;
        }
        if (before != NULL &&
            (before->first_sent == 0 ||
                (a->stored_in != 0 && (before->stored_in == 0 || before->stored_in > a->stored_in)))) {
            return false;
        }
        struct state_addition *added =
            state_addition_append(s, row, pb_bytes(a->sums), a->first_sent, a->stored_in);
        added->set = a->set;
        added->undone_in = a->undone_in;
    }
    return true;
}

static bool read_last_copy(struct state *s, struct state_row *row, const Wbsnap__Entry *m)
{
    if (m->has_value || (row->map->def->sql_deleted == NULL && row->map->def->sql_expires == NULL) ||
        m->last_copy.len > row->map->kind->row_bytes_max ||
        ((row->changed | row->batched | row->kept) & CHANGED_DELETES) == 0) {
        return false;
    }
    state_last_copy_keep(
        s, row, (struct row_copy){m->last_expires_at_ms, value_create(pb_bytes(m->last_copy))});
    return true;
}

static bool read_own_copy(struct state *s, struct state_row *row, const Wbsnap__Entry *m)
{
    if (!m->has_value || m->own_copy.len > LIMIT_LARGE_VALUE_BYTES) {
        return false;
    }
    state_own_copy_keep(s, row, (struct row_copy){m->own_expires_at_ms, value_create(pb_bytes(m->own_copy))});
    return true;
}

/* Add the entry that @m describes. NULL: it is invalid, or its key exists already. */
static struct state_entry *read_entry(struct state *s, const Wbsnap__Entry *m)
{
    struct bytes key = pb_bytes(m->key);
    if (key.len > LIMIT_KEY_BYTES || m->type > UINT8_MAX || m->version == 0 || state_find(s, key) != NULL) {
        return NULL;
    }
    if (!state_owns_key(s, key) || (m->past != NULL && m->past->n_lives > ROW_LIVES_MAX)) {
        return NULL;
    }
    if ((m->has_value && m->value.len > LIMIT_LARGE_VALUE_BYTES) || (!m->has_value && m->has_expires_at_ms)) {
        return NULL;
    }
    if (m->has_value && m->type > VALUE_HASH && !fields_valid_as((uint8_t)m->type, pb_bytes(m->value))) {
        return NULL;
    }
    struct value *value = m->has_value ? value_create(pb_bytes(m->value)) : NULL;
    struct state_entry *e = state_add(s, key, value, m->expires_at_ms);
    e = state_assign(s, e, (uint8_t)m->type, value, m->version, m->expires_at_ms);
    state_pin(s, e);
    e->pin->created = m->created;
    e->pin->counted = m->counted && m->created && !e->mapped;
    e->pin->spans_slots = m->spans_slots;
    if (e->mapped) {
        state_row_attach(s, e);
        e->pin->row->changed = m->changed;
        e->pin->row->batched = m->batched;
        e->pin->row->kept = m->kept;
        e->pin->row->revived = m->revived;
        if (m->past != NULL) {
            read_past(s, e->pin->row, m->past);
        }
        if (m->needs_reload == 3) {
            state_row_mark_blind(e->pin->row);
        } else if (m->needs_reload != 0) {
            state_row_request_reload(s, state_entry_row(e), m->needs_reload == 2);
        }
        if (!read_additions(s, e->pin->row, m) || (m->has_last_copy && !read_last_copy(s, e->pin->row, m)) ||
            (m->has_own_copy && !read_own_copy(s, e->pin->row, m))) {
            return NULL;
        }
    }
    return e;
}

static bool read_queued(struct state *s, const Wbsnap__Entry *m, struct dirty_place *last)
{
    if (!m->has_first_dirty || !m->has_dirty_stamp_ms ||
        !place_follows(s, last, m->first_dirty, m->dirty_stamp_ms)) {
        return false;
    }
    struct state_entry *e = read_entry(s, m);
    if (e == NULL) {
        return false;
    }
    state_enqueue(s, e, m->first_dirty, m->dirty_stamp_ms);
    if (m->has_tied && m->tied) {
        state_tie(s, e);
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

static bool read_batch(struct state *s, const Wbsnap__Batch *m, struct dirty_place *last, uint64_t *last_id)
{
    if (m->id <= *last_id || m->id <= s->flush.last_batch || m->id > s->flush.newest_batch) {
        return false;
    }
    *last_id = m->id;
    struct state_batch *b = state_batch_add(s, m->id);
    b->retry = m->has_retry && m->retry;
    b->term = m->term;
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

/* Does the queue continue the order of the batches, which ends with @last? */
static bool queue_follows(const struct state *s, struct dirty_place *last)
{
    if (list_empty(&s->flush.queue)) {
        return true;
    }
    const struct dirty_place *first = &state_queue_entry(s->flush.queue.next)->pin->queued;
    return place_follows(s, last, first->first_dirty, first->dirty_stamp_ms);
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

static bool read_quarantined(struct state *s, const Wbsnap__Quarantined *q)
{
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
    return true;
}

/* Are the rows of the batches of retries in quarantine, and no rows of other batches? */
static bool retries_fit_quarantine(const struct state *s)
{
    list_for_each (link, tmp, &s->flush.batches) {
        struct state_batch *b = list_entry(link, struct state_batch, link);
        list_for_each (place, tmp2, &b->places) {
            if (b->retry != (state_entry_quarantine(state_batch_entry(place)) != NULL)) {
                return false;
            }
        }
    }
    return true;
}

static bool read_aside(struct state *s, const Wbsnap__Aside *a, struct dirty_place *last, uint64_t *n_waiting)
{
    struct state_entry *e = read_other_entry(s, pb_bytes(a->key), a->entry);
    if (e == NULL || state_entry_aside(e) != NULL || state_entry_quarantine(e) != NULL ||
        !place_follows(s, last, a->first_dirty, a->dirty_stamp_ms) || a->index > s->applied_index) {
        return false;
    }
    struct state_aside *mark = state_aside_enter(s, e, a->first_dirty, a->dirty_stamp_ms);
    mark->index = a->index;
    mark->tied = a->tied;
    if (a->entry != NULL) {
        (*n_waiting)++;
    }
    return true;
}

static bool read_waiting(struct state *s, struct bytes key)
{
    struct state_entry *e = state_find(s, key);
    if (e == NULL || state_entry_aside(e) == NULL || state_entry_waiting(e) || state_entry_queued(e) ||
        state_entry_batch(e) != NULL) {
        return false;
    }
    state_aside_wait(s, e->pin->aside);
    return true;
}

static bool read_flushed(struct state *s, const Wbsnap__Flushed *f, uint64_t *last_id)
{
    if (f->id <= *last_id || f->id > s->flush.newest_batch || f->first_dirty == 0 ||
        f->first_dirty >= f->id || f->dirty_stamp_ms > s->stamp_ms || f->stamp_ms > s->stamp_ms) {
        return false;
    }
    if (f->trimmed_until != 0 && (f->trimmed_until <= f->first_dirty || f->trimmed_until >= f->id)) {
        return false;
    }
    *last_id = f->id;
    struct retained_batch *to = state_flushed_add(s, f->id, f->first_dirty, f->dirty_stamp_ms, f->stamp_ms);
    to->trimmed = f->trimmed;
    to->trimmed_causes = f->trimmed_causes;
    to->trimmed_until = f->trimmed_until;
    to->undone = f->has_undone && f->undone;
    to->ancestor = f->ancestor;
    if ((to->undone && f->n_retained > 0) || (!to->undone && f->id > s->flush.last_batch)) {
        return false;
    }
    for (size_t r = 0; r < f->n_retained; r++) {
        struct state_entry *e = read_other_entry(s, pb_bytes(f->retained[r]->key), f->retained[r]->entry);
        if (e == NULL || state_entry_flushed(e) != NULL) {
            return false;
        }
        state_retain(s, to, e);
    }
    return true;
}

/* Could one of the applied log entries have opened the session @id? */
static bool session_was_opened(const struct state *s, uint64_t id)
{
    uint64_t opened = state_session_index(s, id);
    return opened > 0 && opened <= s->applied_index;
}

static bool read_session(struct state *s, const Wbsnap__Session *m)
{
    return session_was_opened(s, m->id) && sessions_restore_session(&s->sessions, m->id, m->floor);
}

static bool read_outcome(struct state *s, const Wbsnap__Outcome *o)
{
    struct bytes results = o->has_results ? pb_bytes(o->results) : bytes_of(NULL, 0);
    return o->index >= state_session_index(s, o->session) && o->index <= s->applied_index &&
           sessions_restore_result(&s->sessions, o->session, o->sequence, o->index, o->status, results);
}

static bool read_write_id_chunk(struct state *s, const Wbsnap__WriteIdChunk *m)
{
    return s->level >= LEVEL_WRITE_IDS && m->last_stamp_ms <= s->stamp_ms &&
           write_ids_restore_chunk(&s->write_ids, m->first_stamp_ms, m->last_stamp_ms, pb_bytes(m->records));
}

/* ---- The phases. Each function does about @work, and returns false if the snapshot is invalid. ---- */

/* The lists in wbsnap.Snapshot. The elements of WAITING are plain bytes. */
static const struct {
    uint64_t number;
    const ProtobufCMessageDescriptor *type;
} list_fields[LISTS] = {
    [QUEUE] = {8, &wbsnap__entry__descriptor},
    [BATCHES] = {9, &wbsnap__batch__descriptor},
    [SESSIONS] = {10, &wbsnap__session__descriptor},
    [OUTCOMES] = {11, &wbsnap__outcome__descriptor},
    [QUARANTINE] = {14, &wbsnap__quarantined__descriptor},
    [ASIDE] = {21, &wbsnap__aside__descriptor},
    [WAITING] = {22, NULL},
    [FLUSHED] = {15, &wbsnap__flushed__descriptor},
    [WRITE_IDS] = {24, &wbsnap__write_id_chunk__descriptor},
};

/* Take the first protobuf field from @in. *@content is empty for a varint. False: the field is invalid. */
static bool take_field(struct bytes *in, uint64_t *number, struct bytes *content)
{
    enum { VARINT, EIGHT_BYTES, DELIMITED };
    uint64_t tag, len = 8;
    if (!varint_read(in, &tag) || tag % 8 > DELIMITED || (tag % 8 != EIGHT_BYTES && !varint_read(in, &len))) {
        return false;
    }
    if (tag % 8 == VARINT) {
        len = 0;
    }
    if (len > in->len) {
        return false;
    }
    *number = tag / 8;
    *content = bytes_of(in->data, len);
    *in = bytes_of(in->data + len, in->len - len);
    return true;
}

/* Add @field to its list, whose elements must be neighbours, or else to the other fields. */
static bool index_field(struct state_restore *r, uint64_t number, struct bytes field)
{
    for (unsigned i = 0; i < LISTS; i++) {
        struct bytes *list = &r->lists[i];
        if (list_fields[i].number == number) {
            *list = bytes_of(list->len > 0 ? list->data : field.data, list->len + field.len);
            return list->data + list->len == field.data + field.len;
        }
    }
    buf_append(&r->buffer, field.data, field.len);
    return !r->buffer.failed;
}

static bool restore_index(struct state_restore *r, uint64_t work)
{
    const uint8_t *start = r->rest.data;
    while (r->rest.len > 0 && (uint64_t)(r->rest.data - start) < work) {
        struct bytes before = r->rest, content;
        uint64_t number;
        if (!take_field(&r->rest, &number, &content) ||
            !index_field(r, number, bytes_of(before.data, before.len - r->rest.len))) {
            return false;
        }
    }
    XXH3_64bits_update(r->hasher, start, (size_t)(r->rest.data - start));
    if (r->rest.len > 0) {
        return true;
    }
    if (XXH3_64bits_digest(r->hasher) != load_le64(r->snapshot.data + HASH_AT)) {
        return false;
    }
    r->phase = RESTORE_READING;
    const void *m = pb_unpack(&wbsnap__snapshot__descriptor, buf_bytes(&r->buffer), &r->arena);
    return m != NULL && read_scalars(&r->state, m) && r->state.level == state_snapshot_level(r->snapshot);
}

static bool read_element(struct state_restore *r, struct bytes encoded)
{
    struct state *s = &r->state;
    if (r->list == WAITING) {
        return read_waiting(s, encoded);
    }
    arena_reset(&r->arena);
    const void *m = pb_unpack(list_fields[r->list].type, encoded, &r->arena);
    if (m == NULL) {
        return false;
    }
    switch (r->list) {
    case QUEUE:
        return read_queued(s, m, &r->last);
    case BATCHES:
        return read_batch(s, m, &r->last, &r->last_id);
    case SESSIONS:
        return read_session(s, m);
    case OUTCOMES:
        return read_outcome(s, m);
    case QUARANTINE:
        return read_quarantined(s, m);
    case ASIDE:
        return read_aside(s, m, &r->last, &r->n_waiting);
    case WRITE_IDS:
        return read_write_id_chunk(s, m);
    default:
        return read_flushed(s, m, &r->last_id);
    }
}

/* Check what can be checked only when a whole list has been read. */
static bool read_end_of_list(struct state_restore *r)
{
    struct state *s = &r->state;
    switch (r->list) {
    case BATCHES:
        return queue_follows(s, &r->last);
    case QUARANTINE:
        return retries_fit_quarantine(s);
    case WAITING:
        return r->n_waiting == s->aside.n_waiting;
    case FLUSHED:
        state_additions_sort(s);
        return s->retained.n_additions == 0 ||
               list_entry(s->retained.additions.prev, struct state_addition, stored)->stored_in <= r->last_id;
    default:
        return true;
    }
}

static struct bytes snapshot_message(struct bytes snapshot)
{
    return bytes_of(snapshot.data + HEADER_BYTES, snapshot.len - HEADER_BYTES);
}

static bool restore_read(struct state_restore *r, uint64_t work)
{
    enum { READING_FACTOR = 4 }; /* reading an element takes this much longer than encoding it */
    for (uint64_t done = 0; r->list < LISTS && done < work;) {
        uint64_t number;
        struct bytes element;
        if (take_field(&r->lists[r->list], &number, &element)) {
            if (!read_element(r, element)) {
                return false;
            }
            done += READING_FACTOR * snapshot_encoding_work(element.len);
        } else {
            if (!read_end_of_list(r)) {
                return false;
            }
            r->list++;
            r->last = (struct dirty_place){0};
            r->last_id = 0;
        }
    }
    if (r->list == LISTS) {
        r->phase = RESTORE_VERIFYING;
        r->rest = snapshot_message(r->snapshot);
    }
    return true;
}

/* The new state must have the snapshot's encoding. That shows that nothing was read wrongly or skipped, such
 * as an unknown field. */
static bool restore_verify(struct state_restore *r, uint64_t work)
{
    enum { WORK_MAX = 4 << 20 }; /* so that the buffer stays small */
    buf_clear(&r->buffer);
    struct snapshot_draft draft = {.out = &r->buffer, .has_values = true};
    bool ended = snapshot_walk_step(&r->walk, &r->state, &draft, work < WORK_MAX ? work : WORK_MAX);
    size_t len = r->buffer.len;
    if (len > r->rest.len || !bytes_equal(buf_bytes(&r->buffer), bytes_of(r->rest.data, len))) {
        return false;
    }
    r->rest = bytes_of(r->rest.data + len, r->rest.len - len);
    if (ended) {
        r->phase = RESTORE_ENDED;
    }
    return !ended || r->rest.len == 0;
}

uint32_t state_snapshot_level(struct bytes snapshot)
{
    uint32_t format = snapshot_has_magic(snapshot) ? snapshot.data[FORMAT_AT] : 0;
    return format > FORMAT_ABOVE_LEVEL ? format - FORMAT_ABOVE_LEVEL : 0;
}

/* The level in the @message of a snapshot; 0: the message is malformed. */
static uint64_t level_of_message(struct bytes message)
{
    enum { LEVEL_FIELD = 16 };
    while (message.len > 0) {
        struct bytes field = message, content;
        uint64_t number, tag, level;
        if (!take_field(&message, &number, &content)) {
            return 0;
        }
        if (number == LEVEL_FIELD) {
            return varint_read(&field, &tag) && varint_read(&field, &level) ? level : 0;
        }
    }
    return 1;
}

/* The checksum does not cover the format's number, so that is compared with the level in the message. */
bool state_snapshot_is_intact(struct bytes snapshot)
{
    if (state_snapshot_level(snapshot) == 0) {
        return false;
    }
    struct bytes message = snapshot_message(snapshot);
    return load_le64(snapshot.data + LENGTH_AT) == message.len &&
           load_le64(snapshot.data + HASH_AT) == bytes_hash(message, 0) &&
           level_of_message(message) == state_snapshot_level(snapshot);
}

struct state_restore *state_restore_begin_empty(const struct state *s)
{
    struct state_restore *r = xcalloc(1, sizeof *r);
    state_init(&r->state, s->table->seed);
    arena_init(&r->arena);
    r->phase = RESTORE_ENDED;
    return r;
}

struct state_restore *state_restore_begin(const struct state *s, struct bytes snapshot)
{
    struct state_restore *r = state_restore_begin_empty(s);
    r->phase = RESTORE_INDEXING;
    r->snapshot = snapshot;
    r->hasher = XXH3_createState();
    CHECK(r->hasher != NULL);
    XXH3_64bits_reset(r->hasher);
    uint32_t level = state_snapshot_level(snapshot);
    if (snapshot_has_magic(snapshot) && (level < LEVEL_MIN || level > level_max())) {
        r->phase = RESTORE_ENDED;
        r->status = STATUS_HALTED;
    } else if (!snapshot_has_magic(snapshot) ||
               load_le64(snapshot.data + LENGTH_AT) != snapshot.len - HEADER_BYTES) {
        r->phase = RESTORE_ENDED;
        r->status = STATUS_CORRUPT;
    } else {
        r->rest = snapshot_message(snapshot);
    }
    return r;
}

bool state_restore_step(struct state_restore *r, uint64_t work)
{
    bool valid = true;
    switch (r->phase) {
    case RESTORE_INDEXING:
        valid = restore_index(r, work);
        break;
    case RESTORE_READING:
        valid = restore_read(r, work);
        break;
    case RESTORE_VERIFYING:
        valid = restore_verify(r, work);
        break;
    case RESTORE_ENDED:
        break;
    }
    if (!valid) {
        r->phase = RESTORE_ENDED;
        r->status = STATUS_CORRUPT;
    }
    return r->phase == RESTORE_ENDED;
}

enum status state_restore_finish(struct state_restore *r, struct state *s)
{
    CHECK(s->writer == NULL);
    while (!state_restore_step(r, UINT64_MAX)) {
    }
    if (r->status == STATUS_OK) {
        struct state old;
        state_move(&old, s);
        state_move(s, &r->state);
        state_move(&r->state, &old);
    }
    return r->status;
}

bool state_restore_release(struct state_restore *r)
{
    enum { SLICE_ENTRIES = 2048 };
    return state_entries_free_some(&r->state, SLICE_ENTRIES);
}

void state_restore_destroy(struct state_restore *r)
{
    if (r != NULL) {
        state_deinit(&r->state);
        arena_deinit(&r->arena);
        buf_deinit(&r->buffer);
        XXH3_freeState(r->hasher);
        free(r);
    }
}

enum status state_restore(struct state *s, struct bytes snapshot)
{
    struct state_restore *r = state_restore_begin(s, snapshot);
    enum status status = state_restore_finish(r, s);
    state_restore_destroy(r);
    return status;
}
