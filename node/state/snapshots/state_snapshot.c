/* Writes and hashes the replicated part of a state: see snapshot_format.h. */
#include "node/state/snapshots/state_snapshot.h"

#include <string.h>

#include "node/state/snapshots/snapshot_format.h"
#include "node/state/state_internal.h"
#include "proto/base/check.h"
#include "proto/base/varint.h"
#include "proto/pb.h"
#include "proto/snapshot.pb-c.h"

/* A snapshot can have millions of dirty keys and session results, and is encoded on the event loop. To be
 * fast enough, these elements are encoded by hand, straight into the output. A test compares the result with
 * protobuf-c's encoding.
 *
 * Each size_* function must agree with its put_* function. In their sums, 1 is a field's tag, 2 is a boolean
 * with its tag, and 9 is a fixed64 with its tag. */

/* An estimate of an entry's encoded size without its key and value, used to reserve the output at once. */
enum { ENTRY_FRAMING_BYTES = 48 };

/* Protobuf's wire types: 0 varint, 1 eight bytes, 2 length-delimited. */
static uint8_t *put_tag(uint8_t *at, unsigned number, unsigned wire_type)
{
    return varint_write(at, number << 3 | wire_type); /* one byte if @number is below 16, as size_* assume */
}

static uint8_t *put_field_varint(uint8_t *at, unsigned number, uint64_t v)
{
    return varint_write(put_tag(at, number, 0), v);
}

static uint8_t *put_field_fixed64(uint8_t *at, unsigned number, uint64_t v)
{
    at = put_tag(at, number, 1);
    store_le64(at, v);
    return at + 8;
}

static uint8_t *put_field_bytes(uint8_t *at, unsigned number, struct bytes b)
{
    at = varint_write(put_tag(at, number, 2), b.len);
    if (b.len > 0) {
        memcpy(at, b.data, b.len);
    }
    return at + b.len;
}

static size_t size_field_message(size_t size)
{
    return 1 + varint_size(size) + size;
}

static size_t size_field_bytes(struct bytes b)
{
    return size_field_message(b.len);
}

/* Entries are scattered in memory, so walks prefetch them with state_entry_fetch_ahead, and prefetch their
 * values this many steps ahead. */
enum { VALUES_AHEAD = 4 };

static void fetch_value(const struct state_entry *e)
{
    enum { VALUE_BYTES = 128 };
    state_prefetch((uintptr_t)state_entry_value(e), VALUE_BYTES);
}

/* Encode wbsnap.Past, without the field's tag and length. */
enum { PAST_FIELDS = 5, LATER_FIELDS = 13 };
enum { PAST_BYTES_MAX = (PAST_FIELDS + ROW_LIVES_MAX + LATER_FIELDS) * (2 + VARINT_BYTES_MAX) };
static struct bytes encode_past(const struct state_row *row, uint8_t out[PAST_BYTES_MAX])
{
    const struct row_past *p = state_row_past(row);
    const uint64_t fields[PAST_FIELDS] = {
        row->flags, p->deleted_us, p->previous_in, p->flushed_us, p->since_us};
    uint8_t *at = out;
    for (unsigned i = 0; i < PAST_FIELDS; i++) {
        if (fields[i] != 0) {
            at = put_field_varint(at, i + 1, fields[i]);
        }
    }
    for (size_t i = 0; i < p->lives.n; i++) {
        at = put_field_varint(at, PAST_FIELDS + 1, p->lives.steps[i]);
    }
    const uint64_t later[LATER_FIELDS] = {p->remake.deleted, p->remake.batched, p->remake.delete_round,
        p->remake.write_round, p->remake.expired_by_ms, p->made_ms, row->nulls,
        state_row_version(row) != row->entry->version ? row->commanded : 0, row->flushed_in, p->unnamed,
        p->expired_in, p->replaced_in, p->omitted};
    for (unsigned i = 0; i < LATER_FIELDS; i++) {
        if (later[i] != 0) {
            at = put_field_varint(at, PAST_FIELDS + 2 + i, later[i]);
        }
    }
    return bytes_of(out, (size_t)(at - out));
}

static size_t size_addition(const struct state_addition *a)
{
    return 3 + varint_size(a->first_sent) + varint_size(a->stored_in) + varint_size(a->set) +
           size_field_message(a->len) + (a->undone_in != 0 ? 1 + varint_size(a->undone_in) : 0);
}

static uint8_t *put_addition(uint8_t *at, const struct state_addition *a)
{
    at = varint_write(put_tag(at, 14, 2), size_addition(a));
    at = put_field_varint(at, 1, a->first_sent);
    at = put_field_varint(at, 2, a->stored_in);
    at = put_field_varint(at, 3, a->set);
    at = put_field_bytes(at, 4, state_addition_sums(a));
    return a->undone_in != 0 ? put_field_varint(at, 5, a->undone_in) : at;
}

static size_t size_row_copy(const struct row_copy *copy)
{
    return copy != NULL ? 1 + size_field_message(copy->value->len) + 10 : 0;
}

static size_t size_row(const struct state_row *row)
{
    if (row == NULL) {
        return 0;
    }
    uint8_t room[PAST_BYTES_MAX];
    struct bytes past = encode_past(row, room);
    size_t size = 5 + varint_size(row->changed) + varint_size(row->batched) + varint_size(row->kept) +
                  (past.len > 0 ? size_field_bytes(past) : 0);
    list_for_each (link, tmp, &row->additions) {
        size += size_field_message(size_addition(list_entry(link, struct state_addition, link)));
    }
    return size + size_row_copy(row->last_copy) + size_row_copy(row->own_copy) + (row->revived ? 3 : 0);
}

static uint8_t *put_row(uint8_t *at, const struct state_row *row)
{
    if (row == NULL) {
        return at;
    }
    at = put_field_varint(at, 9, row->changed);
    at = put_field_varint(at, 10, row->batched);
    at = put_field_varint(at, 11, row->kept);
    at = put_field_varint(at, 12, (unsigned)row->needs_reload + row->incomplete + row->blind);
    uint8_t room[PAST_BYTES_MAX];
    struct bytes past = encode_past(row, room);
    if (past.len > 0) {
        at = put_field_bytes(at, 13, past);
    }
    list_for_each (link, tmp, &row->additions) {
        at = put_addition(at, list_entry(link, struct state_addition, link));
    }
    if (row->last_copy != NULL) {
        at = put_field_bytes(at, 17, value_bytes(row->last_copy->value));
        at = put_field_fixed64(at, 18, row->last_copy->expires_at_ms);
    }
    if (row->own_copy != NULL) {
        at = put_field_bytes(at, 19, value_bytes(row->own_copy->value));
        at = put_field_fixed64(at, 20, row->own_copy->expires_at_ms);
    }
    if (row->revived) {
        at = put_field_varint(at, 21, 1);
    }
    return at;
}

/* wbsnap.Entry: @e with its current value, at @place. @place is NULL if the entry has no place, or if that is
 * encoded elsewhere. */
static size_t size_entry(const struct state_entry *e, const struct dirty_place *place)
{
    size_t size = size_field_bytes(state_entry_key(e)) + 9 + size_row(state_entry_row(e));
    if (e->has_value) {
        size += size_field_message(state_entry_value_len(e));
    }
    if (e->type != VALUE_STRING) {
        size += 1 + varint_size(e->type);
    }
    if (e->pin->spans_slots) {
        size += 3;
    }
    if (e->pin->created) {
        size += 2;
    }
    if (e->pin->counted) {
        size += 3;
    }
    if (state_entry_expires_at_ms(e) != 0) {
        size += 9;
    }
    if (place == NULL) {
        return size;
    }
    if (place == &e->pin->queued && e->tied) {
        size += 2;
    }
    return size + 1 + varint_size(place->first_dirty) + 9;
}

static uint8_t *put_entry(
    struct snapshot_draft *draft, uint8_t *at, const struct state_entry *e, const struct dirty_place *place)
{
    at = put_field_bytes(at, 1, state_entry_key(e));
    if (state_entry_value_len(e) > STATE_INSIDE_BYTES_MAX && !draft->has_values) {
        at = varint_write(put_tag(at, 2, 2), state_entry_value_len(e));
        snapshot_draft_add_value(draft, at, state_entry_value(e));
    } else if (e->has_value) {
        at = put_field_bytes(at, 2, value_bytes(state_entry_value(e)));
    }
    if (e->type != VALUE_STRING) {
        at = put_field_varint(at, 3, e->type);
    }
    at = put_field_fixed64(at, 4, e->version);
    if (state_entry_expires_at_ms(e) != 0) {
        at = put_field_fixed64(at, 5, state_entry_expires_at_ms(e));
    }
    if (place != NULL) {
        at = put_field_varint(at, 6, place->first_dirty);
        at = put_field_fixed64(at, 7, place->dirty_stamp_ms);
    }
    if (place == &e->pin->queued && e->tied) {
        at = put_field_varint(at, 8, true);
    }
    at = put_row(at, state_entry_row(e));
    if (e->pin->created) {
        at = put_field_varint(at, 15, true);
    }
    if (e->pin->counted) {
        at = put_field_varint(at, 22, true);
    }
    return e->pin->spans_slots ? put_field_varint(at, 16, true) : at;
}

/* wbsnap.Place. It includes the entry, unless the entry is also in the queue and was encoded there. */
static size_t size_place(const struct state_entry *e)
{
    size_t size = size_field_bytes(state_entry_key(e)) + 1 + varint_size(e->pin->batched.first_dirty) + 9;
    if (!state_entry_queued(e)) {
        size_t entry = size_entry(e, &e->pin->batched);
        size += 1 + varint_size(entry) + entry;
    }
    return size + (e->tied_batched ? 2 : 0);
}

static uint8_t *put_place(struct snapshot_draft *draft, uint8_t *at, const struct state_entry *e)
{
    at = put_field_bytes(at, 1, state_entry_key(e));
    at = put_field_varint(at, 2, e->pin->batched.first_dirty);
    at = put_field_fixed64(at, 3, e->pin->batched.dirty_stamp_ms);
    if (!state_entry_queued(e)) {
        at = varint_write(put_tag(at, 4, 2), size_entry(e, &e->pin->batched));
        at = put_entry(draft, at, e, &e->pin->batched);
    }
    if (e->tied_batched) {
        at = put_field_varint(at, 5, true);
    }
    return at;
}

/* wbsnap.Quarantined includes the entry, unless the entry was encoded with the queue or with a batch. */
static bool quarantined_has_entry(const struct state_entry *e)
{
    return !state_entry_queued(e) && state_entry_batch(e) == NULL;
}

static size_t size_quarantined(const struct state_quarantine *q)
{
    const struct state_entry *e = q->entry;
    return size_field_bytes(state_entry_key(e)) + 1 + varint_size(q->first_dirty) + 9 + 9 + 1 +
           varint_size(q->attempts) + size_field_bytes(bytes_of(q->sqlstate, strlen(q->sqlstate))) +
           size_field_bytes(bytes_of(q->message, strlen(q->message))) + 1 + varint_size(q->refused_version) +
           (quarantined_has_entry(e) ? size_field_message(size_entry(e, NULL)) : 0);
}

static uint8_t *put_quarantined(struct snapshot_draft *draft, uint8_t *at, const struct state_quarantine *q)
{
    const struct state_entry *e = q->entry;
    at = put_field_bytes(at, 1, state_entry_key(e));
    at = put_field_varint(at, 2, q->first_dirty);
    at = put_field_fixed64(at, 3, q->dirty_stamp_ms);
    at = put_field_fixed64(at, 4, q->refused_stamp_ms);
    at = put_field_varint(at, 5, q->attempts);
    at = put_field_bytes(at, 6, bytes_of(q->sqlstate, strlen(q->sqlstate)));
    at = put_field_bytes(at, 7, bytes_of(q->message, strlen(q->message)));
    at = put_field_varint(at, 8, q->refused_version);
    if (quarantined_has_entry(e)) {
        at = varint_write(put_tag(at, 9, 2), size_entry(e, NULL));
        at = put_entry(draft, at, e, NULL);
    }
    return at;
}

/* wbsnap.Retained. It includes the entry, unless the entry is dirty and so is encoded with another list. */
static size_t size_retained(const struct state_entry *e)
{
    return size_field_bytes(state_entry_key(e)) +
           (!state_entry_dirty(e) ? size_field_message(size_entry(e, NULL)) : 0);
}

static uint8_t *put_retained(struct snapshot_draft *draft, uint8_t *at, const struct state_entry *e)
{
    at = put_field_bytes(at, 1, state_entry_key(e));
    if (!state_entry_dirty(e)) {
        at = varint_write(put_tag(at, 2, 2), size_entry(e, NULL));
        at = put_entry(draft, at, e, NULL);
    }
    return at;
}

/* Reserve memory at the end of @out for a field of @size bytes with its tag and length. Call snapshot_commit
 * with the end of what was written. */
static uint8_t *snapshot_reserve(struct buf *out, size_t size)
{
    uint8_t *at = buf_reserve(out, 1 + VARINT_BYTES_MAX + size);
    CHECK(at != NULL);
    return at;
}

static void snapshot_commit(struct buf *out, const uint8_t *end)
{
    out->len = (size_t)(end - out->data);
}

void snapshot_put_scalars(const struct state *s, struct buf *out)
{
    Wbsnap__Snapshot m = WBSNAP__SNAPSHOT__INIT;
    m.applied_index = s->applied_index;
    m.stamp_ms = s->stamp_ms;
    if (s->born) {
        m.has_cluster_id = 1;
        m.cluster_id = pb_borrow(bytes_of(s->cluster_id, CLUSTER_ID_BYTES));
        m.has_group_count = 1;
        m.group_count = s->group_count;
        m.has_version_base = 1;
        m.version_base = s->version_base;
    }
    if (s->claimed) {
        m.has_claimed = 1;
        m.claimed = 1;
    }
    Wbsnap__Flush f = WBSNAP__FLUSH__INIT;
    f.last_batch = s->flush.last_batch;
    f.newest_batch = s->flush.newest_batch;
    f.recover_index = s->rewinds.recover_index;
    f.rewinds = s->rewinds.n;
    f.has_reordered_index = s->flush.reordered_index != 0;
    f.reordered_index = s->flush.reordered_index;
    f.lost = s->lost.rows;
    f.lost_stamp_ms = s->lost.stamp_ms;
    f.has_lost_causes = s->lost.causes != 0;
    f.lost_causes = s->lost.causes;
    f.has_repaired_index = s->lost.incomplete.repaired_index != 0;
    f.repaired_index = s->lost.incomplete.repaired_index;
    f.has_incomplete_key = (s->lost.causes & LOSS_INCOMPLETE) != 0;
    f.incomplete_key = pb_borrow(bytes_of(s->lost.incomplete.key, s->lost.incomplete.key_len));
    f.has_discarded_orphans = s->discarded.orphans != 0;
    f.discarded_orphans = s->discarded.orphans;
    f.has_discarded_duplicates = s->discarded.duplicates != 0;
    f.discarded_duplicates = s->discarded.duplicates;
    f.has_retention_ms = f.has_retention_bytes = s->retained.has_limits;
    f.retention_ms = s->retained.max_ms;
    f.retention_bytes = s->retained.max_bytes;
    f.has_paused = f.paused = s->control.paused;
    f.has_rows_per_second = s->control.has_rows_per_second;
    f.rows_per_second = s->control.rows_per_second;
    f.has_batch_rows = s->control.has_batch_rows;
    f.batch_rows = s->control.batch_rows;
    f.has_batch_bytes = s->control.has_batch_bytes;
    f.batch_bytes = s->control.batch_bytes;
    f.has_age_ms = s->control.has_age_ms;
    f.age_ms = s->control.age_ms;
    f.has_rewound_stamp_ms = s->rewinds.stamp_ms != 0;
    f.rewound_stamp_ms = s->rewinds.stamp_ms;
    struct timeline timeline = s->timeline;
    f.n_fork_newest = f.n_fork_resumed = timeline.n;
    f.fork_newest = timeline.newest;
    f.fork_resumed = timeline.resumed;
    f.has_unproven = f.unproven = s->unproven;
    struct buf servers = {0};
    servers_encode(&s->servers, &servers);
    CHECK(!servers.failed);
    f.has_servers = servers.len > 0;
    f.servers = pb_borrow(buf_bytes(&servers));
    struct buf id_marks = {0};
    id_marks_encode(&s->id_marks, &id_marks);
    CHECK(!id_marks.failed);
    f.has_id_marks = id_marks.len > 0;
    f.id_marks = pb_borrow(buf_bytes(&id_marks));
    m.flush = &f;
    pb_pack(&m.base, out);
    buf_deinit(&id_marks);
    buf_deinit(&servers);
}

/* These two scalars are not in snapshot_put_scalars: protobuf-c orders fields by number, and theirs are 12
 * and 13. */
static void put_session_limits(const struct sessions *s, struct buf *out)
{
    if (s->limits_set) {
        uint8_t *at = snapshot_reserve(out, 2 * (1 + VARINT_BYTES_MAX));
        at = put_field_varint(at, 12, s->sessions_max);
        snapshot_commit(out, put_field_varint(at, 13, s->bytes_max));
    }
}

void snapshot_put_queued(const struct state_entry *e, struct snapshot_draft *draft)
{
    CHECK(e->pin != NULL);
    size_t size = size_entry(e, &e->pin->queued);
    uint8_t *at = snapshot_reserve(draft->out, size);
    at = varint_write(put_tag(at, 8, 2), size);
    snapshot_commit(draft->out, put_entry(draft, at, e, &e->pin->queued));
}

void snapshot_fetch_queued(const struct state *s, struct list *link)
{
    state_entry_fetch_ahead(state_queue_entry(link));
    for (int i = 0; i < VALUES_AHEAD && link != &s->flush.queue; i++) {
        link = link->next;
    }
    if (link != &s->flush.queue) {
        fetch_value(state_queue_entry(link));
    }
}

static void put_batch(const struct state_batch *b, struct snapshot_draft *draft)
{
    size_t size = 1 + varint_size(b->id) + (b->retry ? 2 : 0) + 1 + varint_size(b->first_dirty) + 9;
    if (b->term != 0) {
        size += 1 + varint_size(b->term);
    }
    list_for_each (link, tmp, &b->places) {
        size_t place = size_place(state_batch_entry(link));
        size += 1 + varint_size(place) + place;
    }
    uint8_t *at = snapshot_reserve(draft->out, size);
    at = varint_write(put_tag(at, 9, 2), size);
    at = put_field_varint(at, 1, b->id);
    list_for_each (link, tmp, &b->places) {
        const struct state_entry *e = state_batch_entry(link);
        at = varint_write(put_tag(at, 2, 2), size_place(e));
        at = put_place(draft, at, e);
    }
    if (b->retry) {
        at = put_field_varint(at, 3, 1);
    }
    at = put_field_varint(at, 4, b->first_dirty);
    at = put_field_fixed64(at, 5, b->dirty_stamp_ms);
    snapshot_commit(draft->out, b->term != 0 ? put_field_varint(at, 6, b->term) : at);
}

static bool draft_omits(const struct snapshot_draft *draft, const struct state_entry *e)
{
    return draft->offshoot != NULL && !state_owns_key(draft->offshoot, state_entry_key(e));
}

static void put_quarantine(const struct state_quarantine *q, struct snapshot_draft *draft)
{
    if (draft_omits(draft, q->entry)) {
        return;
    }
    size_t size = size_quarantined(q);
    uint8_t *at = snapshot_reserve(draft->out, size);
    at = varint_write(put_tag(at, 14, 2), size);
    snapshot_commit(draft->out, put_quarantined(draft, at, q));
}

static void put_aside(const struct state_aside *a, struct snapshot_draft *draft)
{
    const struct state_entry *e = a->pin->entry;
    size_t size = size_field_bytes(state_entry_key(e)) + 1 + varint_size(a->first_dirty) + 9 + 1 +
                  varint_size(a->index) + 2 +
                  (state_entry_waiting(e) ? size_field_message(size_entry(e, NULL)) : 0);
    uint8_t *at = snapshot_reserve(draft->out, 1 + size);
    at = varint_write(put_tag(at, 21, 2), size);
    at = put_field_bytes(at, 1, state_entry_key(e));
    at = put_field_varint(at, 2, a->first_dirty);
    at = put_field_fixed64(at, 3, a->dirty_stamp_ms);
    at = put_field_varint(at, 4, a->index);
    at = put_field_varint(at, 5, a->tied);
    if (state_entry_waiting(e)) {
        at = varint_write(put_tag(at, 6, 2), size_entry(e, NULL));
        at = put_entry(draft, at, e, NULL);
    }
    snapshot_commit(draft->out, at);
}

static void put_flushed(const struct retained_batch *f, struct snapshot_draft *draft)
{
    size_t size = 1 + varint_size(f->id) + 1 + varint_size(f->first_dirty) + 9 + 9 + 1 +
                  varint_size(f->trimmed) + (f->undone ? 2 : 0) + (f->ancestor ? 2 : 0);
    if (f->trimmed_causes != 0) {
        size += 1 + varint_size(f->trimmed_causes);
    }
    if (f->trimmed_until != 0) {
        size += 1 + varint_size(f->trimmed_until);
    }
    list_for_each (link, tmp, &f->places) {
        const struct state_entry *e = state_retained_entry(link);
        state_entry_fetch_ahead(e);
        if (!draft_omits(draft, e)) {
            size += size_field_message(size_retained(e));
        }
    }
    uint8_t *at = snapshot_reserve(draft->out, size);
    at = varint_write(put_tag(at, 15, 2), size);
    at = put_field_varint(at, 1, f->id);
    at = put_field_varint(at, 2, f->first_dirty);
    at = put_field_fixed64(at, 3, f->dirty_stamp_ms);
    at = put_field_fixed64(at, 4, f->stamp_ms);
    at = put_field_varint(at, 5, f->trimmed);
    struct list *ahead = f->places.next;
    for (int i = 0; i < VALUES_AHEAD && ahead != &f->places; i++) {
        ahead = ahead->next;
    }
    list_for_each (link, tmp, &f->places) {
        const struct state_entry *e = state_retained_entry(link);
        state_entry_fetch_ahead(e);
        if (ahead != &f->places) {
            fetch_value(state_retained_entry(ahead));
            ahead = ahead->next;
        }
        if (!draft_omits(draft, e)) {
            at = varint_write(put_tag(at, 6, 2), size_retained(e));
            at = put_retained(draft, at, e);
        }
    }
    if (f->undone) {
        at = put_field_varint(at, 7, 1);
    }
    if (f->ancestor) {
        at = put_field_varint(at, 8, 1);
    }
    if (f->trimmed_causes != 0) {
        at = put_field_varint(at, 14, f->trimmed_causes);
    }
    if (f->trimmed_until != 0) {
        at = put_field_varint(at, 15, f->trimmed_until);
    }
    snapshot_commit(draft->out, at);
}

static void put_session(const struct session *session, struct buf *out)
{
    size_t size = 1 + varint_size(session->id) + 1 + varint_size(session->floor);
    uint8_t *at = snapshot_reserve(out, size);
    at = varint_write(put_tag(at, 10, 2), size);
    at = put_field_varint(at, 1, session->id);
    snapshot_commit(out, put_field_varint(at, 2, session->floor));
}

static size_t size_outcome(const struct session_result *r)
{
    return 1 + varint_size(r->session->id) + 1 + varint_size(r->sequence) + 1 + varint_size(r->index) +
           (r->status != 0 ? 1 + varint_size(r->status) : 0) +
           (r->len > 0 ? size_field_bytes(bytes_of(r->data, r->len)) : 0);
}

static void put_outcome(const struct session_result *r, struct buf *out)
{
    size_t size = size_outcome(r);
    uint8_t *at = snapshot_reserve(out, size);
    at = varint_write(put_tag(at, 11, 2), size);
    at = put_field_varint(at, 1, r->session->id);
    at = put_field_varint(at, 2, r->sequence);
    at = put_field_varint(at, 3, r->index);
    if (r->status != 0) {
        at = put_field_varint(at, 4, r->status);
    }
    if (r->len > 0) {
        at = put_field_bytes(at, 5, bytes_of(r->data, r->len));
    }
    snapshot_commit(out, at);
}

static void put_level(const struct state *s, struct buf *out)
{
    uint8_t *at = snapshot_reserve(out, 3 * (2 + VARINT_BYTES_MAX));
    if (s->level >= LEVEL_STATE_CHECKS) {
        at = put_field_varint(at, 16, s->level);
        at = put_field_fixed64(at, 17, s->log_hash);
    }
    if (s->level_held) {
        at = put_field_varint(at, 18, true);
    }
    snapshot_commit(out, at);
}

static void put_members(const struct cluster_nodes *members, struct buf *out)
{
    struct buf encoded;
    buf_init(&encoded);
    cluster_nodes_encode(members, &encoded);
    CHECK(!encoded.failed);
    snapshot_commit(out, put_field_bytes(snapshot_reserve(out, 1 + encoded.len), 20, buf_bytes(&encoded)));
    buf_deinit(&encoded);
}

static void put_settings(const struct state *s, struct buf *out)
{
    put_level(s, out);
    if (s->maps != NULL) {
        uint8_t *at = snapshot_reserve(out, 1 + s->maps->encoded.len);
        snapshot_commit(out, put_field_bytes(at, 19, s->maps->encoded));
    }
    if (s->members != NULL) {
        put_members(s->members, out);
    }
}

static void put_waiting(const struct state_aside *a, struct buf *out)
{
    struct bytes key = state_entry_key(a->pin->entry);
    snapshot_commit(out, put_field_bytes(snapshot_reserve(out, 1 + key.len), 22, key));
}

static void put_slots(const struct state *s, struct buf *out)
{
    if (state_has_split(s)) {
        size_t size =
            3 + varint_size(s->slots.group) + varint_size(s->slots.groups) + varint_size(s->slots.index);
        uint8_t *at = varint_write(put_tag(snapshot_reserve(out, 1 + size), 23, 2), size);
        at = put_field_varint(at, 1, s->slots.group);
        at = put_field_varint(at, 2, s->slots.groups);
        snapshot_commit(out, put_field_varint(at, 3, s->slots.index));
    }
}

static void put_write_id_chunk(const struct write_id_chunk *c, struct snapshot_draft *draft)
{
    const struct bytes records = write_id_chunk_records(c);
    const bool is_copied = c->sealed == NULL || draft->has_values;
    uint8_t *at = snapshot_reserve(draft->out, 1 + 9 + 9 + size_field_bytes(records));
    at = varint_write(put_tag(at, 24, 2), 9 + 9 + size_field_bytes(records));
    at = put_field_fixed64(at, 1, c->first_stamp_ms);
    at = put_field_fixed64(at, 2, c->last_stamp_ms);
    if (is_copied) {
        at = put_field_bytes(at, 3, records);
    } else {
        at = varint_write(put_tag(at, 3, 2), records.len);
        snapshot_draft_add_value(draft, at, c->sealed);
    }
    snapshot_commit(draft->out, at);
}

static void put_write_id_limits(const struct write_ids *w, struct buf *out)
{
    uint8_t *at = snapshot_reserve(out, 5 * (2 + VARINT_BYTES_MAX));
    if (w->limits_set) {
        at = put_field_varint(at, 25, w->window_ms);
        at = put_field_varint(at, 26, w->bytes_max);
    }
    if (w->cut_stamp_ms != 0) {
        at = put_field_fixed64(at, 27, w->cut_stamp_ms);
    }
    if (w->n > 0) {
        at = put_field_varint(at, 28, w->term);
        at = put_field_fixed64(at, 29, w->renewed_ms);
    }
    snapshot_commit(out, at);
}

/* Encode the element @link of the list of @part, or the whole @part if it has no list. */
static void put_element(
    const struct state *s, enum snapshot_part part, struct list *link, struct snapshot_draft *draft)
{
    const struct state *scalars = draft->offshoot != NULL ? draft->offshoot : s;
    switch (part) {
    case PART_SCALARS:
        snapshot_put_scalars(scalars, draft->out);
        break;
    case PART_QUEUE:
        snapshot_fetch_queued(s, link);
        snapshot_put_queued(state_queue_entry(link), draft);
        break;
    case PART_BATCHES:
        put_batch(list_entry(link, struct state_batch, link), draft);
        break;
    case PART_SESSIONS:
        put_session(list_entry(link, struct session, by_use), draft->out);
        break;
    case PART_RESULTS:
        put_outcome(list_entry(link, struct session_result, by_age), draft->out);
        break;
    case PART_SESSION_LIMITS:
        put_session_limits(&s->sessions, draft->out);
        break;
    case PART_QUARANTINE:
        put_quarantine(list_entry(link, struct state_quarantine, link), draft);
        break;
    case PART_FLUSHED:
        put_flushed(list_entry(link, struct retained_batch, link), draft);
        break;
    case PART_SETTINGS:
        put_settings(scalars, draft->out);
        break;
    case PART_ASIDE:
        put_aside(list_entry(link, struct state_aside, link), draft);
        break;
    case PART_WAITING:
        put_waiting(list_entry(link, struct state_aside, waiting), draft->out);
        break;
    case PART_SLOTS:
        put_slots(scalars, draft->out);
        break;
    case PART_WRITE_IDS:
        put_write_id_chunk(list_entry(link, struct write_id_chunk, link), draft);
        break;
    case PART_WRITE_ID_LIMITS:
        put_write_id_limits(&s->write_ids, draft->out);
        break;
    case SNAPSHOT_PARTS:
        break;
    }
}

bool snapshot_walk_step(
    struct snapshot_walk *walk, const struct state *s, struct snapshot_draft *draft, uint64_t work)
{
    const struct list *const lists[SNAPSHOT_PARTS] = {[PART_QUEUE] = &s->flush.queue,
        [PART_BATCHES] = &s->flush.batches,
        [PART_SESSIONS] = &s->sessions.by_use,
        [PART_RESULTS] = &s->sessions.results,
        [PART_QUARANTINE] = &s->quarantine.rows,
        [PART_FLUSHED] = &s->retained.batches,
        [PART_ASIDE] = &s->aside.all,
        [PART_WAITING] = &s->aside.waiting,
        [PART_WRITE_IDS] = &s->write_ids.chunks};
    for (uint64_t done = 0; walk->part < SNAPSHOT_PARTS && done < work;) {
        const struct list *list = lists[walk->part];
        if (list == NULL) {
            put_element(s, walk->part++, NULL, draft);
            continue;
        }
        struct list *link = walk->next != NULL ? walk->next : list->next;
        if (link == list) {
            *walk = (struct snapshot_walk){.part = walk->part + 1};
            continue;
        }
        walk->next = link->next;
        __builtin_prefetch(walk->next);
        size_t before = draft->out->len;
        put_element(s, walk->part, link, draft);
        done += snapshot_encoding_work(draft->out->len - before);
    }
    CHECK(!draft->out->failed);
    return walk->part == SNAPSHOT_PARTS;
}

void snapshot_put_header(const struct state *s, struct buf *out)
{
    uint8_t header[HEADER_BYTES] = {0};
    memcpy(header, snapshot_magic, sizeof snapshot_magic);
    header[FORMAT_AT] = (uint8_t)(s->level + FORMAT_ABOVE_LEVEL);
    buf_append(out, header, sizeof header);
    /* The bytes of sessions and of write ids are more than they take in a snapshot. */
    buf_reserve(out, s->flush.dirty_bytes + s->retained.bytes +
                         (s->flush.queued + s->flush.batched + s->retained.n_batches) * ENTRY_FRAMING_BYTES +
                         s->sessions.bytes + s->write_ids.bytes);
}

void snapshot_seal(uint8_t *data, size_t len)
{
    store_le64(data + LENGTH_AT, len - HEADER_BYTES);
    store_le64(data + HASH_AT, bytes_hash(bytes_of(data + HEADER_BYTES, len - HEADER_BYTES), 0));
}

void snapshot_put_whole(const struct state *s, struct snapshot_draft *draft)
{
    struct buf *out = draft->out;
    size_t start = out->len;
    snapshot_put_header(s, out);
    snapshot_walk_step(&(struct snapshot_walk){0}, s, draft, UINT64_MAX);
    snapshot_seal(out->data + start, out->len - start);
}

void state_snapshot(const struct state *s, struct buf *out)
{
    snapshot_put_whole(s, &(struct snapshot_draft){.out = out, .has_values = true});
}

uint64_t state_hash(const struct state *s)
{
    struct buf message;
    buf_init(&message);
    struct snapshot_draft draft = {.out = &message};
    snapshot_walk_step(&(struct snapshot_walk){0}, s, &draft, UINT64_MAX);
    uint64_t hash = snapshot_draft_hash(&draft);
    snapshot_draft_deinit(&draft);
    buf_deinit(&message);
    return hash;
}

static bool state_is_within(const struct state *s, uint64_t elements_max, uint64_t bytes_max)
{
    uint64_t elements = state_unflushed_entries(s) + s->quarantine.n + s->retained.n_batches + s->retained.n +
                        s->retained.n_additions + s->sessions.count + s->sessions.result_count;
    return elements <= elements_max &&
           s->flush.dirty_bytes + s->retained.bytes + s->sessions.bytes + s->write_ids.bytes <= bytes_max;
}

bool state_hash_is_cheap(const struct state *s)
{
    return state_is_within(s, 10000, 8 << 20);
}

/* All releases must compute the same digest at one feature level, so these limits can change only with the
 * level. */
uint64_t state_digest(const struct state *s)
{
    if (state_is_within(s, 100000, 32 << 20)) {
        return state_hash(s);
    }
    const uint64_t sizes[] = {s->flush.queued, s->flush.batched, s->flush.dirty_bytes, s->quarantine.n,
        s->retained.n_batches, s->retained.n, s->retained.bytes, s->sessions.count,
        s->sessions.bytes + s->write_ids.bytes};
    struct buf summary;
    buf_init(&summary);
    snapshot_put_scalars(s, &summary);
    put_level(s, &summary);
    put_slots(s, &summary);
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
        buf_append_be64(&summary, sizes[i]);
    }
    CHECK(!summary.failed);
    uint64_t digest = bytes_hash(buf_bytes(&summary), 0);
    buf_deinit(&summary);
    return digest;
}
