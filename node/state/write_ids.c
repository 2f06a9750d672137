/* The index is a hash table with linear probing. A slot has 32 bits of the hash, the low 16 bits of a chunk's
 * number, and the offset of the record; 0 is an empty slot. Forgetting a chunk leaves its slots behind, so
 * that it takes no time. They go when the table is rebuilt, which is before their numbers are used again. */
#include "node/state/write_ids.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/varint.h"

enum {
    CHUNK_BYTES = 1 << 16, /* no record begins beyond this offset */
    CHUNKS_MAX = 1 << 15,
    CHUNKS_OF_WINDOW = 64, /* a chunk spans at most this part of the window */
    CHUNKS_OF_BYTES = 16,  /* and ends when it has this part of bytes_max */
    RECORD_HEAD_BYTES = 20,
    /* What counts against bytes_max beside the records: fixed numbers, so that all replicas agree. */
    INDEX_BYTES = 24,
    CHUNK_HEAD_BYTES = 128,
    SLOTS_MIN = 64,
};

/* ---- Records and chunks ---- */

static bool take_write_id_record(struct bytes *in, struct write_id_record *out)
{
    uint64_t len;
    if (in->len < RECORD_HEAD_BYTES) {
        return false;
    }
    out->id = (struct write_id){load_le64(in->data), load_le64(in->data + 8)};
    out->fingerprint = load_le32(in->data + 16);
    struct bytes rest = bytes_of(in->data + RECORD_HEAD_BYTES, in->len - RECORD_HEAD_BYTES);
    if (!varint_read(&rest, &len) || len > rest.len) {
        return false;
    }
    out->reply = bytes_of(rest.data, len);
    *in = bytes_of(rest.data + len, rest.len - len);
    return true;
}

static struct write_id_chunk **chunk_by_number(const struct write_ids *w, uint64_t number)
{
    return &w->by_number[number & (w->by_number_cap - 1)];
}

static struct write_id_chunk *newest_id_chunk(const struct write_ids *w)
{
    return w->first_number == w->end_number ? NULL : *chunk_by_number(w, w->end_number - 1);
}

static bool id_chunk_has_expired(const struct write_ids *w, const struct write_id_chunk *c, uint64_t stamp_ms)
{
    const uint64_t since_ms = c->last_stamp_ms > w->renewed_ms ? c->last_stamp_ms : w->renewed_ms;
    return stamp_ms > since_ms && stamp_ms - since_ms > w->window_ms;
}

static void forget_oldest_id_chunk(struct write_ids *w)
{
    struct write_id_chunk *c = list_entry(list_pop_front(&w->chunks), struct write_id_chunk, link);
    w->first_number++;
    w->n -= c->n;
    w->bytes -= CHUNK_HEAD_BYTES + write_id_chunk_records(c).len + (uint64_t)c->n * INDEX_BYTES;
    value_unref(c->sealed);
    buf_deinit(&c->open);
    free(c);
}

/* ---- The index ---- */

static uint32_t write_id_hash(const struct write_ids *w, struct write_id id)
{
    return (uint32_t)bytes_hash(bytes_of(&id, sizeof id), w->hash_seed) | 1;
}

/* Slots are in the order of their hashes, so a rebuild writes the new table from front to back. */
static size_t home_slot(const struct write_ids *w, uint64_t hash)
{
    return (size_t)(hash * w->slots_cap >> 32);
}

static size_t next_slot(const struct write_ids *w, size_t at)
{
    return at + 1 < w->slots_cap ? at + 1 : 0;
}

/* The number of the chunk of @slot. From end_number on, the chunk is forgotten. */
static uint64_t slot_chunk_number(const struct write_ids *w, uint64_t slot)
{
    return w->first_number + (uint16_t)((slot >> 16) - w->first_number);
}

static void place_id_slot(struct write_ids *w, uint64_t slot)
{
    size_t at = home_slot(w, slot >> 32);
    while (w->slots[at] != 0) {
        at = next_slot(w, at);
    }
    w->slots[at] = slot;
    w->slots_used++;
}

static void rebuild_id_index(struct write_ids *w)
{
    uint64_t *old = w->slots;
    const size_t old_cap = w->slots_cap;
    w->slots_cap = SLOTS_MIN + (size_t)w->n * (INDEX_BYTES / sizeof *w->slots);
    w->slots = xcalloc(w->slots_cap, sizeof *w->slots);
    w->slots_used = 0;
    w->rebuilt_at_number = w->first_number;
    for (size_t i = 0; i < old_cap; i++) {
        if (old[i] != 0 && slot_chunk_number(w, old[i]) < w->end_number) {
            place_id_slot(w, old[i]);
        }
    }
    free(old);
    INVARIANT(w->slots_used == w->n);
}

/* The newest chunk has got a record of @bytes at @offset. */
static void index_id_record(struct write_ids *w, struct write_id id, size_t offset, size_t bytes)
{
    INVARIANT(offset < CHUNK_BYTES);
    if (w->slots_used >= w->slots_cap / 3 * 2) {
        rebuild_id_index(w);
    }
    place_id_slot(
        w, (uint64_t)write_id_hash(w, id) << 32 | ((w->end_number - 1) & UINT16_MAX) << 16 | offset);
    newest_id_chunk(w)->n++;
    w->n++;
    w->bytes += bytes + INDEX_BYTES;
}

static struct write_id_chunk *begin_id_chunk(struct write_ids *w, uint64_t stamp_ms)
{
    struct write_id_chunk *last = newest_id_chunk(w), *c = xcalloc(1, sizeof *c);
    if (last != NULL) {
        last->sealed = value_create(buf_bytes(&last->open));
        c->open = last->open;
        last->open = (struct buf){0};
        buf_clear(&c->open);
    }
    if (w->end_number - w->rebuilt_at_number > UINT16_MAX) {
        rebuild_id_index(w);
    }
    c->first_stamp_ms = c->last_stamp_ms = stamp_ms;
    list_push_back(&w->chunks, &c->link);
    w->bytes += CHUNK_HEAD_BYTES;
    if (++w->end_number - w->first_number > w->by_number_cap) {
        w->by_number_cap = w->by_number_cap == 0 ? 1 : 2 * w->by_number_cap;
        w->by_number = xrealloc(w->by_number, w->by_number_cap * sizeof(struct write_id_chunk *));
        uint64_t number = w->first_number;
        list_for_each (it, next, &w->chunks) {
            *chunk_by_number(w, number++) = list_entry(it, struct write_id_chunk, link);
        }
    }
    *chunk_by_number(w, w->end_number - 1) = c;
    return c;
}

bool write_ids_find(
    const struct write_ids *w, struct write_id id, uint64_t stamp_ms, struct write_id_record *out)
{
    if (w->n == 0) {
        return false;
    }
    const uint32_t hash = write_id_hash(w, id);
    for (size_t at = home_slot(w, hash); w->slots[at] != 0; at = next_slot(w, at)) {
        const uint64_t slot = w->slots[at];
        if (slot >> 32 != hash || slot_chunk_number(w, slot) >= w->end_number) {
            continue;
        }
        const struct write_id_chunk *c = *chunk_by_number(w, slot_chunk_number(w, slot));
        const struct bytes records = write_id_chunk_records(c);
        struct bytes rest = bytes_of(records.data + (uint16_t)slot, records.len - (uint16_t)slot);
        CHECK(take_write_id_record(&rest, out));
        if (out->id.session == id.session && out->id.sequence == id.sequence &&
            !id_chunk_has_expired(w, c, stamp_ms)) {
            return true;
        }
    }
    return false;
}

uint64_t write_ids_cover_ms(const struct write_ids *w, uint64_t stamp_ms)
{
    const uint64_t since_cut_ms = stamp_ms > w->cut_stamp_ms ? stamp_ms - w->cut_stamp_ms : 0;
    return w->cut_stamp_ms != 0 && since_cut_ms < w->window_ms ? since_cut_ms : w->window_ms;
}

/* ---- Applying the log ---- */

bool write_ids_apply_limits(struct write_ids *w, uint64_t window_ms, uint64_t bytes_max)
{
    if (window_ms == 0 || bytes_max == 0 || bytes_max > WRITE_IDS_BYTES_MAX) {
        return false;
    }
    w->limits_set = true;
    w->window_ms = window_ms;
    w->bytes_max = bytes_max;
    return true;
}

void write_ids_apply_term(struct write_ids *w, uint64_t term, uint64_t stamp_ms)
{
    if (w->n == 0) {
        w->renewed_ms = 0;
    } else if (term != w->term) {
        w->renewed_ms = stamp_ms;
    }
    w->term = term;
}

void write_ids_apply_forget(struct write_ids *w)
{
    while (!list_empty(&w->chunks)) {
        forget_oldest_id_chunk(w);
    }
    rebuild_id_index(w);
}

void write_ids_apply_time(struct write_ids *w, uint64_t stamp_ms)
{
    while (!list_empty(&w->chunks)) {
        const struct write_id_chunk *c = list_entry(w->chunks.next, struct write_id_chunk, link);
        if (!id_chunk_has_expired(w, c, stamp_ms)) {
            if (w->bytes <= w->bytes_max && w->end_number - w->first_number < CHUNKS_MAX) {
                return;
            }
            w->cut_stamp_ms = c->last_stamp_ms;
        }
        forget_oldest_id_chunk(w);
        if (w->n < w->slots_cap / 16 && w->slots_cap > SLOTS_MIN) {
            rebuild_id_index(w);
        }
    }
}

void write_ids_apply_record(struct write_ids *w, const struct write_id_record *record, uint64_t stamp_ms)
{
    struct write_id_chunk *c = newest_id_chunk(w);
    INVARIANT(c == NULL || stamp_ms >= c->last_stamp_ms);
    if (c == NULL || c->open.len >= CHUNK_BYTES || c->open.len >= w->bytes_max / CHUNKS_OF_BYTES ||
        stamp_ms - c->first_stamp_ms > w->window_ms / CHUNKS_OF_WINDOW) {
        c = begin_id_chunk(w, stamp_ms);
    }
    const size_t offset = c->open.len;
    uint8_t *at = buf_reserve(&c->open, RECORD_HEAD_BYTES + VARINT_BYTES_MAX + record->reply.len);
    CHECK(at != NULL);
    store_le64(at, record->id.session);
    store_le64(at + 8, record->id.sequence);
    store_le32(at + 16, record->fingerprint);
    c->open.len += (size_t)(varint_write(at + RECORD_HEAD_BYTES, record->reply.len) - at);
    buf_append(&c->open, record->reply.data, record->reply.len);
    c->last_stamp_ms = stamp_ms;
    index_id_record(w, record->id, offset, c->open.len - offset);
    if (w->bytes > w->bytes_max || offset == 0) {
        write_ids_apply_time(w, stamp_ms);
    }
}

bool write_ids_restore_chunk(
    struct write_ids *w, uint64_t first_stamp_ms, uint64_t last_stamp_ms, struct bytes records)
{
    const struct write_id_chunk *last = newest_id_chunk(w);
    if (records.len == 0 || last_stamp_ms < first_stamp_ms || w->end_number - w->first_number >= CHUNKS_MAX ||
        (last != NULL && first_stamp_ms < last->last_stamp_ms)) {
        return false;
    }
    struct write_id_chunk *c = begin_id_chunk(w, first_stamp_ms);
    c->last_stamp_ms = last_stamp_ms;
    buf_append(&c->open, records.data, records.len);
    CHECK(!c->open.failed);
    for (struct bytes rest = records; rest.len > 0;) {
        const size_t offset = records.len - rest.len;
        struct write_id_record record;
        if (offset >= CHUNK_BYTES || !take_write_id_record(&rest, &record)) {
            return false;
        }
        index_id_record(w, record.id, offset, records.len - rest.len - offset);
    }
    return true;
}

/* ---- Init and deinit ---- */

void write_ids_init(struct write_ids *w, uint64_t hash_seed)
{
    *w = (struct write_ids){.window_ms = WRITE_IDS_WINDOW_MS_DEFAULT,
        .bytes_max = WRITE_IDS_BYTES_DEFAULT,
        .hash_seed = hash_seed};
    list_init(&w->chunks);
}

void write_ids_deinit(struct write_ids *w)
{
    while (!list_empty(&w->chunks)) {
        forget_oldest_id_chunk(w);
    }
    free(w->by_number);
    free(w->slots);
    write_ids_init(w, w->hash_seed);
}

void write_ids_move(struct write_ids *to, struct write_ids *from)
{
    *to = *from;
    list_init(&to->chunks);
    list_splice_back(&to->chunks, &from->chunks);
}
