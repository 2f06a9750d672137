/* Creates, changes, moves and frees entries (state_entry.h), counts them and their memory, and keeps the heap
 * of expiries. */
#include <stdlib.h>
#include <string.h>

#include "node/state/state_internal.h"
#include "node/state/state_table.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* glibc's malloc hands out blocks whose size is a multiple of UNIT_BYTES, and uses MALLOC_OWN_BYTES of each
 * block itself. */
enum { UNIT_BYTES = 16, MALLOC_OWN_BYTES = 8 };

static size_t malloc_bytes(size_t bytes)
{
    return (bytes + MALLOC_OWN_BYTES + UNIT_BYTES - 1) / UNIT_BYTES * UNIT_BYTES;
}

static bool value_fits_inside(size_t key_len, size_t value_len)
{
    return key_len <= STATE_INSIDE_BYTES_MAX && value_len <= STATE_INSIDE_BYTES_MAX;
}

static size_t entry_size(size_t key_len, bool has_value, size_t value_len, bool expires)
{
    size_t size = entry_value_offset(key_len, expires);
    if (has_value && value_fits_inside(key_len, value_len)) {
        size += sizeof(struct value) + value_len;
    } else if (has_value) {
        size += sizeof(struct entry_outside);
    }
    return (size + POOL_ALIGN - 1) / POOL_ALIGN * POOL_ALIGN;
}

static size_t entry_size_with(size_t key_len, const struct value *value, uint64_t expires_at_ms)
{
    return entry_size(
        key_len, value != NULL, value != NULL ? value->len : 0, value != NULL && expires_at_ms != 0);
}

size_t state_entry_size(const struct state_entry *e)
{
    return entry_size(
        e->key_len, e->has_value, state_entry_value_len(e), (e->has_value && e->expires) || e->null_row);
}

static struct state_entry *entry_alloc(struct state *s, size_t size)
{
    CHECK(size <= STATE_ENTRY_BYTES_MAX);
    struct pool **pool = &s->memory.entry_pools[size / POOL_ALIGN];
    if (*pool == NULL) {
        *pool = pool_create(size);
    }
    return pool_alloc(*pool);
}

uint64_t state_memory_of_key(size_t key_len, bool has_value, size_t value_len)
{
    size_t bytes = entry_size(key_len, has_value, value_len, false);
    if (has_value && !value_fits_inside(key_len, value_len)) {
        bytes += malloc_bytes(value_alloc_bytes(value_len));
    }
    return bytes;
}

uint64_t state_entry_bytes(const struct state_entry *e)
{
    size_t bytes = state_entry_size(e);
    if (e->has_value && !e->value_inside) {
        bytes += malloc_bytes(value_alloc_bytes(state_entry_value_len(e)));
    }
    return bytes;
}

/* ---- Expiry ----
 *
 * Entries that expire are in a binary heap, the earliest first. Each entry knows its index in the heap, so a
 * change costs O(log n) and needs no search. Nothing expires here: the leader looks at the top of the heap
 * and proposes deletes. */

enum { HEAP_CAP_MIN = 64 };

uint64_t state_expiring_bytes(const struct state *s)
{
    return s->keys.expiring_cap == 0 ? 0
                                     : state_alloc_bytes(s->keys.expiring_cap * sizeof s->keys.expiring[0]);
}

/* For a large array, realloc remaps its pages and copies nothing. */
static void heap_resize(struct state *s, uint32_t cap)
{
    s->memory.bytes -= state_expiring_bytes(s);
    s->keys.expiring = xrealloc(s->keys.expiring, cap * sizeof s->keys.expiring[0]);
    s->keys.expiring_cap = cap;
    s->memory.bytes += state_expiring_bytes(s);
}

static void heap_free(struct state *s)
{
    s->memory.bytes -= state_expiring_bytes(s);
    free(s->keys.expiring);
    s->keys.expiring = NULL;
    s->keys.expiring_cap = 0;
}

static void heap_set(struct state *s, uint32_t at, struct state_entry *e)
{
    s->keys.expiring[at] = e;
    entry_expiry_part(e)->place = at;
}

/* Put @e at index @at, which is free, and move it up or down until the heap is in order. */
static void heap_sift(struct state *s, uint32_t at, struct state_entry *e)
{
    while (at > 0) {
        uint32_t parent = (at - 1) / 2;
        if (state_entry_expires_at_ms(s->keys.expiring[parent]) <= state_entry_expires_at_ms(e)) {
            break;
        }
        heap_set(s, at, s->keys.expiring[parent]);
        at = parent;
    }
    for (;;) {
        uint64_t child = 2 * (uint64_t)at + 1;
        if (child + 1 < s->keys.expiring_n && state_entry_expires_at_ms(s->keys.expiring[child + 1]) <
                                                  state_entry_expires_at_ms(s->keys.expiring[child])) {
            child++;
        }
        if (child >= s->keys.expiring_n ||
            state_entry_expires_at_ms(s->keys.expiring[child]) >= state_entry_expires_at_ms(e)) {
            break;
        }
        heap_set(s, at, s->keys.expiring[child]);
        at = (uint32_t)child;
    }
    heap_set(s, at, e);
}

static void heap_add(struct state *s, struct state_entry *e)
{
    if (s->keys.expiring_n == s->keys.expiring_cap) {
        CHECK(s->keys.expiring_cap <= UINT32_MAX / 2);
        heap_resize(s, s->keys.expiring_cap == 0 ? HEAP_CAP_MIN : 2 * s->keys.expiring_cap);
    }
    s->keys.expiring_n++;
    heap_sift(s, s->keys.expiring_n - 1, e);
}

static void heap_remove(struct state *s, struct state_entry *e)
{
    uint32_t at = entry_expiry_part(e)->place;
    struct state_entry *last = s->keys.expiring[--s->keys.expiring_n];
    if (last != e) {
        heap_sift(s, at, last);
    }
    if (s->keys.expiring_n == 0) {
        heap_free(s);
    } else if (s->keys.expiring_cap > HEAP_CAP_MIN && s->keys.expiring_n <= s->keys.expiring_cap / 4) {
        /* Halving leaves the array half full, so the next resize is far off in both directions. */
        heap_resize(s, s->keys.expiring_cap / 2);
    }
}

static void entry_clear_expiry(struct state *s, struct state_entry *e)
{
    if (e->expires) {
        heap_remove(s, e);
        s->keys.expiring_in[state_entry_database(e)]--;
        e->expires = false;
    }
}

/* The expiry may overwrite the start of the value, so the caller must store the value afterwards. */
static void entry_set_expiry(struct state *s, struct state_entry *e, uint64_t expires_at_ms)
{
    entry_expiry_part(e)->at_ms = expires_at_ms;
    if (e->expires) {
        heap_sift(s, entry_expiry_part(e)->place, e);
    } else {
        e->expires = true;
        heap_add(s, e);
        s->keys.expiring_in[state_entry_database(e)]++;
    }
}

struct state_entry *state_next_expiring(const struct state *s)
{
    return s->keys.expiring_n > 0 ? s->keys.expiring[0] : NULL;
}

/* ---- Pins ---- */

void state_pin(struct state *s, struct state_entry *e)
{
    CHECK(!e->pinned && list_empty(&e->link));
    s->memory.bytes -= pool_bytes(s->memory.pins);
    struct state_pin *pin = pool_alloc(s->memory.pins);
    s->memory.bytes += pool_bytes(s->memory.pins);
    *pin = (struct state_pin){.mark = pin->mark, .entry = e};
    list_init(&pin->queued.link);
    list_init(&pin->batched.link);
    list_init(&pin->retained);
    e->pin = pin;
    e->pinned = true;
}

void state_unpin(struct state *s, struct state_entry *e)
{
    if (!e->pinned) {
        return;
    }
    state_row_detach(s, e);
    for (int i = 0; i < STATE_AHEAD; i++) {
        if (s->flush.recent[i] == e->pin) {
            s->flush.recent[i] = NULL;
        }
    }
    s->memory.bytes -= pool_bytes(s->memory.pins);
    pool_free(e->pin);
    s->memory.bytes += pool_bytes(s->memory.pins);
    e->pinned = false;
    list_init(&e->link);
}

/* ---- Adding and removing ---- */

static struct state_entry *entry_create(struct state *s, struct bytes key, size_t size)
{
    CHECK(key.len <= LIMIT_KEY_BYTES);
    struct state_entry *e = entry_alloc(s, size);
    *e = (struct state_entry){
        .mark = e->mark, .key_len = (unsigned)key.len, .hash = state_table_hash(s->table, key)};
    if (key.len > 0) {
        memcpy(e->key, key.data, key.len);
    }
    list_init(&e->link);
    state_classify(s, e);
    s->memory.bytes -= state_table_bytes(s->table);
    state_table_insert(s->table, e);
    s->memory.bytes += state_table_bytes(s->table) + state_entry_bytes(e);
    return e;
}

struct state_entry *state_add(
    struct state *s, struct bytes key, const struct value *value, uint64_t expires_at_ms)
{
    s->keys.entries++;
    return entry_create(s, key, entry_size_with(key.len, value, expires_at_ms));
}

struct state_entry *state_add_absence(struct state *s, struct bytes key, bool null_row)
{
    struct state_entry *e = entry_create(s, key, entry_size(key.len, false, 0, null_row));
    s->memory.bytes -= state_entry_bytes(e);
    e->null_row = null_row;
    s->memory.bytes += state_entry_bytes(e);
    e->absent = true;
    list_push_back(&s->keys.absent, &e->link);
    s->keys.absences++;
    return e;
}

/* Free @e, whose value is @value. If the value is inside the entry, the allocation lives until the value's
 * last reference is gone. */
static void entry_release(struct state_entry *e, struct value *value)
{
    if (!e->value_inside) {
        pool_free(e);
    }
    value_unref(value);
}

static void entry_drop(struct state *s, struct state_entry *e)
{
    CHECK(state_entry_evictable(e));
    struct value *value = state_entry_value(e);
    if (e->has_value) {
        state_clean_leave(s, e);
    }
    state_unpin(s, e);     /* a tombstone may still have its pin */
    list_remove(&e->link); /* an absence is in state.keys.absent */
    s->memory.bytes -= state_table_bytes(s->table) + state_entry_bytes(e);
    state_table_remove(s->table, e);
    s->memory.bytes += state_table_bytes(s->table);
    entry_clear_expiry(s, e);
    if (e->absent) {
        s->keys.absences--;
    } else {
        s->keys.entries--;
    }
    if (e->has_value) {
        s->keys.present--;
    }
    if (e->has_value && e->unlisted) {
        s->keys.unlisted--;
    } else if (e->has_value) {
        s->keys.listed_in[state_entry_database(e)]--;
    }
    entry_release(e, value);
}

void state_drop(struct state *s, struct state_entry *e)
{
    if (!e->absent && !e->mapped && s->drops.dropped != NULL) {
        s->drops.dropped(s->drops.data, state_entry_key(e));
    }
    entry_drop(s, e);
}

static void entry_destroy(void *unused, struct state_entry *e)
{
    if (e->pinned) {
        free(e->pin->quarantine);
        free(e->pin->aside);
        if (e->pin->row != NULL) {
            list_for_each (link, tmp, &e->pin->row->additions) {
                state_addition_free_memory(list_entry(link, struct state_addition, link));
            }
            row_copy_destroy(e->pin->row->last_copy);
            row_copy_destroy(e->pin->row->own_copy);
            if (e->pin->row->extra != NULL) {
                pool_free(e->pin->row->extra);
            }
            pool_free(e->pin->row);
        }
        pool_free(e->pin);
    }
    entry_release(e, state_entry_value(e));
}

void state_entries_free_all(struct state *s)
{
    state_table_each(s->table, entry_destroy, NULL);
}

bool state_entries_free_some(struct state *s, uint32_t n)
{
    /* Begin with the newest keys of the queue, which lie at the end of the heap. If they were freed last,
     * malloc would return the memory of all keys to the system in one call. */
    for (; n > 0 && !list_empty(&s->flush.queue); n--) {
        struct state_entry *e = state_queue_entry(s->flush.queue.prev);
        list_remove(s->flush.queue.prev);
        state_table_remove(s->table, e);
        entry_destroy(NULL, e);
    }
    return state_table_drain(s->table, n, entry_destroy, NULL);
}

void state_release_if_clean(struct state *s, struct state_entry *e)
{
    if (state_entry_clean(e)) {
        state_clean_enter(s, e);
    } else if (state_entry_evictable(e)) {
        entry_drop(s, e); /* the tombstone is flushed, and no longer needed */
    }
}

/* ---- New content ---- */

/* Copy @old, without its value, to a new record of @size bytes, and redirect all pointers from @old to the
 * copy. */
static struct state_entry *entry_move(struct state *s, struct state_entry *old, size_t size)
{
    struct state_entry *e = entry_alloc(s, size);
    struct pool_mark mark = e->mark;
    memcpy(e, old, entry_value_offset(old->key_len, old->expires || old->null_row));
    e->mark = mark;
    state_table_replace(s->table, old, e);
    if (e->expires) {
        s->keys.expiring[entry_expiry_part(e)->place] = e;
    }
    if (!e->pinned) {
        list_insert_before(&e->link, &old->link);
        list_remove(&old->link);
        return e;
    }
    e->pin->entry = e;
    if (e->pin->quarantine != NULL) {
        e->pin->quarantine->entry = e;
    }
    if (e->pin->row != NULL) {
        e->pin->row->entry = e;
    }
    return e;
}

static struct state_entry *entry_set_content(
    struct state *s, struct state_entry *e, struct value *value, uint64_t expires_at_ms)
{
    struct value *old = state_entry_value(e);
    size_t old_size = old != NULL ? state_entry_size(e) : pool_record_bytes(e); /* see state_add */
    if (expires_at_ms == 0) {
        entry_clear_expiry(s, e);
    }
    size_t size = entry_size_with(e->key_len, value, expires_at_ms);
    /* Move the entry if its size changes, or if others still refer to the old value inside it. */
    if (size != old_size || (old != NULL && e->value_inside && old->refs > 1)) {
        struct state_entry *moved = entry_move(s, e, size);
        entry_release(e, old);
        e = moved;
    } else if (!e->value_inside) {
        value_unref(old);
    }
    if (expires_at_ms != 0) {
        entry_set_expiry(s, e, expires_at_ms);
    }
    e->has_value = value != NULL;
    e->value_inside = value != NULL && value_fits_inside(e->key_len, value->len);
    if (value == NULL) {
        return e;
    }
    if (e->value_inside) {
        value_embed(e, entry_value_offset(e->key_len, e->expires), value_bytes(value));
        value_unref(value);
    } else {
        *(struct entry_outside *)entry_value_part(e) = (struct entry_outside){value, value->len};
    }
    return e;
}

struct state_entry *state_assign(struct state *s, struct state_entry *e, uint8_t type, struct value *value,
    uint64_t version, uint64_t expires_at_ms)
{
    if (e->absent) {
        e->absent = false;
        list_remove(&e->link);
        s->keys.absences--;
        s->keys.entries++;
    }
    if (e->maps_epoch != s->maps_epoch) {
        state_classify(s, e);
    }
    if (state_entry_row(e) != NULL) {
        e->pin->row->needs_reload = e->pin->row->incomplete = e->pin->row->blind = e->pin->row->missing =
            false;
        e->pin->row->revived = false;
        if (value == NULL) {
            state_own_copy_end(s, e->pin->row);
        } else if (e->pin->row->last_copy != NULL) {
            state_last_copy_end(s, e->pin->row);
        }
    }
    /* These two differences may be negative: unsigned addition wraps to the right sum. */
    uint64_t longer = (uint64_t)(value != NULL ? value->len : 0) - state_entry_value_len(e);
    uint64_t appeared = (uint64_t)(value != NULL) - e->has_value;
    if (state_entry_dirty(e)) {
        state_add_dirty_bytes(s, e, longer);
    }
    if (state_entry_flushed(e) != NULL) {
        s->retained.bytes += longer;
    }
    s->keys.present += appeared;
    if (e->unlisted) {
        s->keys.unlisted += appeared;
    } else {
        s->keys.listed_in[state_entry_database(e)] += appeared;
    }
    e->maybe_changed = false;
    e->doubt_epoch = s->doubt_epoch;
    e->loaded = false;
    e->type = type;
    e->version = version;
    s->memory.bytes -= state_entry_bytes(e);
    e->null_row = false;
    e = entry_set_content(s, e, value, value != NULL ? expires_at_ms : 0); /* a tombstone does not expire */
    s->memory.bytes += state_entry_bytes(e);
    return e;
}

/* ---- Compaction ---- */

static void entry_relocate(void *data, void *record)
{
    struct state *s = data;
    struct state_entry *old = record;
    if (!state_table_has(s->table, old)) {
        return; /* only references to the value inside keep this record */
    }
    struct value *value = state_entry_value(old);
    struct state_entry *e = entry_move(s, old, state_entry_size(old));
    if (old->value_inside) {
        value_embed(e, entry_value_offset(e->key_len, e->expires), value_bytes(value));
        value_unref(value);
        return;
    }
    if (value != NULL) {
        *(struct entry_outside *)entry_value_part(e) = (struct entry_outside){value, value->len};
    }
    pool_free(old);
}

void state_entries_compact(struct state *s)
{
    enum { MOVES_ENOUGH = 2048 };
    uint32_t moves = 0;
    for (size_t i = 0; i < STATE_ENTRY_SIZES; i++) {
        struct pool *pool = s->memory.entry_pools[i];
        while (pool != NULL && moves < MOVES_ENOUGH && pool_is_sparse(pool)) {
            moves += pool_empty_block(pool, entry_relocate, s);
        }
    }
}
