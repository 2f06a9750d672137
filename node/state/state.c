/* The core of the cache state: creation, look-ups, writes, the feature level, clean copies and scans.
 * README.md says where the rest is. */
#include "node/state/state.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/rows/state_collections.h"
#include "node/state/state_internal.h"
#include "node/state/state_table.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* ---- Init and deinit ---- */

/* The list heads in struct state. A list's elements point back at its head, so state_move cannot just copy
 * it. */
static const size_t list_offsets[] = {offsetof(struct state, flush.queue),
    offsetof(struct state, flush.batches), offsetof(struct state, keys.absent),
    offsetof(struct state, quarantine.rows), offsetof(struct state, aside.all),
    offsetof(struct state, aside.waiting), offsetof(struct state, retained.batches),
    offsetof(struct state, reloads), offsetof(struct state, rewinds.rewrites),
    offsetof(struct state, rewinds.redeletes), offsetof(struct state, retained.additions),
    offsetof(struct state, sibling_rows)};
enum { STATE_LISTS = sizeof list_offsets / sizeof list_offsets[0] };

static struct list *state_list(struct state *s, size_t i)
{
    return (struct list *)((uintptr_t)s + list_offsets[i]);
}

static void state_init_lists(struct state *s)
{
    for (size_t i = 0; i < STATE_LISTS; i++) {
        list_init(state_list(s, i));
    }
}

void state_init(struct state *s, uint64_t hash_seed)
{
    *s = (struct state){.level = LEVEL_MIN};
    state_init_lists(s);
    sessions_init(&s->sessions);
    s->sessions.hash_seed = hash_seed;
    write_ids_init(&s->write_ids, hash_seed);
    s->memory.evict = evict_create();
    s->memory.pins = pool_create(sizeof(struct state_pin));
    s->memory.rows = pool_create(sizeof(struct state_row));
    s->memory.row_extras = pool_create(sizeof(struct row_extra));
    s->memory.small_additions = pool_create(sizeof(struct state_addition) + STATE_SMALL_SUMS_BYTES);
    s->table = state_table_create(hash_seed);
    s->memory.bytes = state_table_bytes(s->table) + evict_bytes(s->memory.evict);
}

void state_deinit(struct state *s)
{
    sessions_deinit(&s->sessions);
    write_ids_deinit(&s->write_ids);
    evict_destroy(s->memory.evict);
    free(s->keys.expiring);
    state_entries_free_all(s);
    state_collections_free_all(s);
    pool_release(s->memory.pins);
    pool_release(s->memory.rows);
    pool_release(s->memory.row_extras);
    pool_release(s->memory.small_additions);
    for (size_t i = 0; i < STATE_ENTRY_SIZES; i++) {
        pool_release(s->memory.entry_pools[i]);
    }
    state_table_destroy(s->table);
    list_for_each (link, tmp, &s->flush.batches) {
        free(list_entry(link, struct state_batch, link));
    }
    state_flushed_free_all(s);
    maps_unref(s->maps);
    free(s->members);
    *s = (struct state){0};
    state_init_lists(s);
}

void state_move(struct state *to, struct state *from)
{
    *to = *from;
    state_init_lists(to);
    for (size_t i = 0; i < STATE_LISTS; i++) {
        list_splice_back(state_list(to, i), state_list(from, i));
    }
    sessions_move(&to->sessions, &from->sessions);
    write_ids_move(&to->write_ids, &from->write_ids);
}

static struct state_entry *fetch_entry(struct state_entry *e)
{
    if (e != NULL) {
        state_prefetch((uintptr_t)e, STATE_FETCH_WHOLE_BYTES);
    }
    return e;
}

/* Prefetch what a read or a write of @e needs in addition to @e. */
static void fetch_neighbours(const struct state_entry *e)
{
    state_prefetch((uintptr_t)state_entry_value(e), 1);
    if (e->pinned) {
        state_prefetch((uintptr_t)e->pin, offsetof(struct state_pin, batched));
    } else {
        state_prefetch((uintptr_t)e->link.prev, 1);
        state_prefetch((uintptr_t)e->link.next, 1);
    }
}

void state_fetch(const struct state *s, const struct bytes *keys, uint32_t n)
{
    CHECK(n <= STATE_FETCH_MAX);
    uint32_t hashes[STATE_FETCH_MAX];
    struct state_entry *heads[STATE_FETCH_MAX];
    for (uint32_t i = 0; i < n; i++) {
        hashes[i] = state_table_hash(s->table, keys[i]);
        state_table_fetch_bucket(s->table, keys[i], hashes[i]);
    }
    for (uint32_t i = 0; i < n; i++) {
        heads[i] = fetch_entry(state_table_head(s->table, keys[i], hashes[i]));
    }
    enum { CHAIN_STEPS = 3 }; /* few chains are longer */
    for (int step = 0; step < CHAIN_STEPS; step++) {
        for (uint32_t i = 0; i < n; i++) {
            if (heads[i] != NULL && heads[i]->hash == hashes[i]) {
                fetch_neighbours(heads[i]);
                heads[i] = NULL;
            } else if (heads[i] != NULL) {
                heads[i] = fetch_entry(heads[i]->next_in_bucket);
            }
        }
    }
}

struct state_entry *state_find(const struct state *s, struct bytes key)
{
    return state_table_find(s->table, key, state_table_hash(s->table, key));
}

/* ---- Applying the log ---- */

void state_apply_begin(struct state *s, uint64_t index, uint64_t stamp_ms)
{
    CHECK(index > s->applied_index && "the log applies in order");
    s->applied_index = index;
    if (stamp_ms > s->stamp_ms) {
        s->stamp_ms = stamp_ms;
    }
    write_ids_apply_time(&s->write_ids, s->stamp_ms);
    state_entries_compact(s);
}

bool state_apply_genesis(
    struct state *s, const uint8_t cluster_id[CLUSTER_ID_BYTES], uint32_t group_count, uint64_t version_base)
{
    CHECK(group_count >= 1 && group_count <= LIMIT_GROUPS);
    if (s->born) {
        return false;
    }
    s->born = true;
    memcpy(s->cluster_id, cluster_id, CLUSTER_ID_BYTES);
    s->group_count = group_count;
    s->version_base = version_base;
    return true;
}

bool state_apply_claimed(struct state *s)
{
    CHECK(s->born && "only a cluster with an id can have claimed a database");
    if (s->claimed && !s->unproven) {
        return false;
    }
    s->unproven = false;
    s->claimed = true;
    return true;
}

uint64_t state_apply_write(struct state *s, uint32_t ordinal, struct bytes key, uint8_t type,
    struct value *value, uint64_t expires_at_ms)
{
    CHECK(s->applied_index > 0 && ordinal <= UINT16_MAX);
    /* The leader rejects larger ones before it proposes them; state_restore would reject them, too. */
    CHECK(key.len <= LIMIT_KEY_BYTES && (value == NULL || value->len <= LIMIT_LARGE_VALUE_BYTES));
    struct state_entry *e = state_find(s, key);
    bool was_dirty = e != NULL && state_entry_dirty(e), had_value = state_entry_present(e);
    if (e == NULL) {
        /* Add an entry even for a delete: the database may have the row although this replica has no copy. */
        e = state_add(s, key, value, expires_at_ms);
    } else {
        if (state_entry_clean(e)) {
            state_clean_leave(s, e);
        }
        if (e->has_value) {
            state_touch(e); /* the first write does not count as a use; see evict_touch */
        }
    }
    uint64_t version = state_version(s, s->applied_index, ordinal);
    e = state_assign(s, e, type, value, version, expires_at_ms);
    if (!e->pinned) {
        state_pin(s, e);
    }
    e->pin->counted = false; /* unless the write has the mark */
    if (!was_dirty) {
        e->pin->had_no_row = !had_value;
    }
    if (!e->has_value && !e->pin->created) {
        e->pin->had_no_row = false;
    }
    if (e->mapped && state_entry_row(e) == NULL) {
        state_row_attach(s, e);
    }
    if (e->mapped) {
        state_entry_row(e)->had_value = had_value;
    }
    if (state_entry_quarantine(e) != NULL) {
        s->quarantine.changes++; /* the value in quarantine has changed */
        if (state_entry_quarantine(e)->withheld) {
            s->lost.incomplete.repaired_index = s->applied_index;
            state_quarantine_leave(s, e);
        }
    }
    /* If the key is set aside, queue it again: this write may be tied to keys in the queue. */
    state_aside_resume(s, e);
    /* Queue the key, unless it is in quarantine: then the new value waits there. But while a retry of the key
     * is in flight, queue it like any other key in a batch. */
    if (!state_entry_queued(e) && (state_entry_quarantine(e) == NULL || state_entry_batch(e) != NULL)) {
        state_enqueue(s, e, s->applied_index, s->stamp_ms);
    }
    return version;
}

void state_apply_tie(struct state *s, struct bytes key)
{
    struct state_entry *e = state_find(s, key);
    if (e != NULL && state_entry_queued(e)) {
        state_tie(s, e);
    }
}

void state_apply_span(struct state *s, struct bytes key)
{
    struct state_entry *e = state_find(s, key);
    if (e != NULL && e->tied) {
        e->pin->spans_slots = true;
    }
}

/* ---- The feature level, and what depends on it ---- */

/* This bit is set in all session ids from level 2 on, and in none of level 1. It is bit 62, so that ids stay
 * positive as signed numbers. */
#define SESSION_OF_CLUSTER (UINT64_C(1) << 62)

void state_apply_level(struct state *s, uint32_t level)
{
    if (!s->level_held && level > s->level) {
        s->level = level;
        state_quarantine_recount(s);
    }
}

void state_apply_level_hold(struct state *s, bool held)
{
    s->level_held = held;
}

bool state_apply_nodes(struct state *s, struct bytes encoded)
{
    struct cluster_nodes next;
    CHECK(cluster_nodes_decode(encoded, &next) && "a committed list of nodes can be decoded");
    if (s->level < LEVEL_NODES || next.version != (s->members != NULL ? s->members->version : 0) + 1) {
        return false;
    }
    if (s->members == NULL) {
        s->members = xcalloc(1, sizeof next);
    }
    *s->members = next;
    return true;
}

void state_apply_hash(struct state *s, struct bytes entry)
{
    if (s->level >= LEVEL_STATE_CHECKS) {
        s->log_hash = bytes_hash(entry, s->log_hash);
    }
}

/* A client can outlive its cluster, and log indexes begin again in the next cluster. So that an old session
 * id is not valid there, ids count from the cluster's random id. version_base would not do: it repeats if the
 * database was emptied or restored. */
uint64_t state_session_id(const struct state *s, uint32_t ordinal)
{
    uint64_t id = s->applied_index << 16 | state_session_ordinal(s, ordinal);
    if (s->level < LEVEL_CLUSTER_SESSIONS) {
        return id;
    }
    return SESSION_OF_CLUSTER | (load_le64(s->cluster_id) + id) % SESSION_OF_CLUSTER;
}

uint64_t state_session_index(const struct state *s, uint64_t id)
{
    if (id / SESSION_OF_CLUSTER == 1) {
        id = (id - load_le64(s->cluster_id)) % SESSION_OF_CLUSTER;
    }
    return id >> 16;
}

/* ---- Clean copies and absences ----
 *
 * They are local to this replica. Whenever no function of state.h is running, state.memory.evict holds
 * exactly the entries that have a value and are neither dirty nor retained. Absences are evicted last, the
 * oldest first. */

void state_clean_enter(struct state *s, struct state_entry *e)
{
    CHECK(state_entry_clean(e));
    state_unpin(s, e);
    uint64_t bytes = state_entry_bytes(e);
    s->memory.bytes -= evict_bytes(s->memory.evict);
    evict_add(s->memory.evict, e, bytes);
    s->memory.bytes += evict_bytes(s->memory.evict);
    s->memory.clean_bytes += bytes;
}

void state_clean_leave(struct state *s, struct state_entry *e)
{
    CHECK(state_entry_clean(e));
    uint64_t bytes = state_entry_bytes(e);
    s->memory.bytes -= evict_bytes(s->memory.evict);
    evict_remove(s->memory.evict, e, bytes);
    s->memory.bytes += evict_bytes(s->memory.evict);
    s->memory.clean_bytes -= bytes;
}

void state_put_clean(struct state *s, struct bytes key, uint8_t type, struct value *value, uint64_t version,
    uint64_t expires_at_ms)
{
    CHECK(value != NULL);
    struct state_entry *e = state_find(s, key);
    if (e != NULL && !e->absent) {
        value_unref(value);
        return;
    }
    if (e == NULL) {
        e = state_add(s, key, value, expires_at_ms);
    }
    e = state_assign(s, e, type, value, version, expires_at_ms);
    e->loaded = true;
    state_clean_enter(s, e);
}

static struct state_entry *oldest_absence(const struct state *s)
{
    return list_entry(s->keys.absent.next, struct state_entry, link);
}

static void limit_absences(struct state *s)
{
    if (s->keys.absences > STATE_ABSENCES_MAX) {
        state_drop(s, oldest_absence(s));
    }
}

void state_put_absent(struct state *s, struct bytes key)
{
    if (state_find(s, key) == NULL) {
        state_add_absence(s, key, false);
        limit_absences(s);
    }
}

void state_put_null_row(struct state *s, struct bytes key, uint64_t expires_at_ms)
{
    if (state_find(s, key) == NULL) {
        entry_expiry_part(state_add_absence(s, key, true))->at_ms = expires_at_ms;
        limit_absences(s);
    }
}

void state_forget(struct state *s, struct state_entry *e)
{
    state_drop(s, e);
}

/* Choose the next entry to evict. Choosing can change the memory that the policy itself takes. */
static struct state_entry *evict_next(struct state *s)
{
    s->memory.bytes -= evict_bytes(s->memory.evict);
    struct state_entry *e = evict_choose(s->memory.evict, state_entry_bytes);
    s->memory.bytes += evict_bytes(s->memory.evict);
    return e;
}

uint64_t state_evict(struct state *s, uint64_t bytes)
{
    uint64_t evicted = 0;
    /* Count the entries' own memory, not state.memory.bytes: the table may shrink, or grow for a moment,
     * while it is resized. So the work of a call is bounded by @bytes. */
    uint64_t freed = 0;
    while (freed < bytes) {
        struct state_entry *e = evict_next(s);
        if (e == NULL) {
            if (list_empty(&s->keys.absent)) {
                break;
            }
            e = oldest_absence(s);
        }
        freed += state_entry_bytes(e);
        state_drop(s, e);
        evicted++;
    }
    state_entries_compact(s);
    return evicted;
}

void state_touch(struct state_entry *e)
{
    evict_touch(e);
}

/* ---- Scans ---- */

struct scan_filter {
    const struct state *state;
    void (*visit)(void *data, const struct state_entry *e);
    void *data;
};

static void visit_if_present(void *data, const struct state_entry *e)
{
    const struct scan_filter *p = data;
    if (state_entry_present(e) && !e->unlisted && !state_entry_outdated(p->state, e)) {
        p->visit(p->data, e);
    }
}

uint64_t state_scan(const struct state *s, uint64_t cursor, uint32_t steps,
    void (*visit)(void *data, const struct state_entry *e), void *data)
{
    return state_scan_databases(s, 0, cursor, steps, visit, data);
}

uint64_t state_scan_databases(const struct state *s, uint32_t skipped, uint64_t cursor, uint32_t steps,
    void (*visit)(void *data, const struct state_entry *e), void *data)
{
    struct scan_filter p = {.state = s, .visit = visit, .data = data};
    return state_table_scan_databases(s->table, skipped, cursor, steps, visit_if_present, &p);
}

uint32_t state_flushed_max(void)
{
    return STATE_FLUSHED_MAX;
}

uint32_t state_unstored_max(void)
{
    return STATE_UNSTORED_MAX;
}
