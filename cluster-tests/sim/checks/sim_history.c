/* Adds the log to the history as the first replica applies it, and compares the other replicas with it. */
#include "cluster-tests/sim/checks/sim_history.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/state/values/value_change.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/fields.h"
#include "proto/log_entry.h"
#include "proto/pb.h"
#include "proto/slot.h"

enum { RETAINED_FEW = 16, WHOLE_HASH_EVERY = 64 };

void sim_history_init(struct sim_history *h, unsigned n_keys, uint32_t group_count)
{
    static const enum sim_key_kind kinds[] = {SIM_PLAIN, SIM_COUNTER, SIM_EXPIRING, SIM_LIST, SIM_ACCOUNT,
        SIM_ACCOUNT, SIM_HASH, SIM_PLAIN, SIM_EXPIRING, SIM_PLAIN, SIM_COUNTER, SIM_HASH};
    CHECK(n_keys <= SIM_KEYS_MAX);
    memset(h, 0, sizeof *h);
    h->n_keys = n_keys;
    h->n_born = group_count;
    for (unsigned k = 0; k < n_keys; k++) {
        struct sim_key *key = &h->keys[k];
        key->kind = kinds[k % (sizeof kinds / sizeof *kinds)];
        if (key->kind == SIM_ACCOUNT && k % 2 == 0 && k + 1 == n_keys) {
            key->kind = SIM_PLAIN; /* an account needs a partner */
        }
        if (key->kind == SIM_ACCOUNT) {
            snprintf(key->name, sizeof key->name, "key%u{pair%u}", k, k / 2);
        } else {
            snprintf(key->name, sizeof key->name, "key%u", k);
        }
        key->group = slot_group(slot_of(bytes_from_text(key->name)), group_count);
    }
    for (unsigned g = 0; g < SIM_GROUPS_MAX; g++) {
        sim_outcomes_init(&h->groups[g].once);
    }
}

void sim_history_deinit(struct sim_history *h)
{
    for (unsigned k = 0; k < h->n_keys; k++) {
        for (size_t i = 0; i < h->keys[k].n; i++) {
            value_unref(h->keys[k].records[i].value);
        }
        free(h->keys[k].records);
    }
    for (unsigned g = 0; g < SIM_GROUPS_MAX; g++) {
        free(h->groups[g].points);
        sim_outcomes_deinit(&h->groups[g].once);
    }
    free(h->refused);
    free(h->written_at);
    free(h->followed_by);
}

void sim_history_fail(struct sim_history *h, const char *format, ...)
{
    if (h->failed) {
        return; /* only the first failure counts */
    }
    h->failed = true;
    va_list args;
    va_start(args, format);
    vsnprintf(h->failure, sizeof h->failure, format, args);
    va_end(args);
}

uint64_t sim_history_serial(struct sim_history *h)
{
    uint64_t serial = ++h->serials;
    if (serial >= h->serials_capacity) {
        uint64_t old = h->serials_capacity, capacity = old == 0 ? 1024 : 2 * old;
        h->refused = xrealloc(h->refused, capacity * sizeof *h->refused);
        h->written_at = xrealloc(h->written_at, capacity * sizeof *h->written_at);
        memset(h->refused + old, 0, (capacity - old) * sizeof *h->refused);
        memset(h->written_at + old, 0, (capacity - old) * sizeof *h->written_at);
        h->followed_by = xrealloc(h->followed_by, capacity * sizeof *h->followed_by);
        memset(h->followed_by + old, 0, (capacity - old) * sizeof *h->followed_by);
        h->serials_capacity = capacity;
    }
    return serial;
}

size_t sim_value_text(enum sim_key_kind kind, uint64_t serial, char *out)
{
    return (size_t)snprintf(
        out, SIM_VALUE_BYTES, kind == SIM_LIST ? "%" PRIu64 ";" : "value-%" PRIu64, serial);
}

int64_t sim_history_number(struct bytes value)
{
    char copy[SIM_VALUE_BYTES] = "";
    memcpy(copy, value.data, value.len < sizeof copy ? value.len : sizeof copy - 1);
    return strtoll(copy, NULL, 10);
}

size_t sim_account_text(int64_t amount, uint64_t serial, char *out)
{
    return (size_t)snprintf(out, SIM_VALUE_BYTES, "%" PRId64 "/%" PRIu64, amount, serial);
}

struct sim_account sim_account_read(struct bytes value)
{
    struct sim_account account = {0};
    const uint8_t *slash = value.len == 0 ? NULL : memchr(value.data, '/', value.len);
    if (slash != NULL) {
        size_t before = (size_t)(slash - value.data);
        account.amount = sim_history_number(bytes_of(value.data, before));
        account.serial = (uint64_t)sim_history_number(bytes_of(slash + 1, value.len - before - 1));
    }
    return account;
}

/* A move draws the serial numbers of its accounts one after another. */
bool sim_accounts_match(struct bytes a, struct bytes b)
{
    struct sim_account one = sim_account_read(a), two = sim_account_read(b);
    return one.amount + two.amount == 0 && (one.serial == 0 ? two.serial == 0 : two.serial == one.serial + 1);
}

uint64_t sim_value_serial(struct bytes text)
{
    char expected[SIM_VALUE_BYTES];
    size_t prefix = strlen("value-");
    uint64_t serial = text.len <= prefix
                          ? 0
                          : (uint64_t)sim_history_number(bytes_of(text.data + prefix, text.len - prefix));
    size_t len = sim_value_text(SIM_PLAIN, serial, expected);
    return bytes_equal(text, bytes_of(expected, len)) ? serial : 0;
}

unsigned sim_history_partner(const struct sim_history *h, unsigned k)
{
    CHECK(h->keys[k].kind == SIM_ACCOUNT);
    return k ^ 1;
}

struct sim_key *sim_history_key(struct sim_history *h, struct bytes name)
{
    for (unsigned k = 0; k < h->n_keys; k++) {
        if (bytes_equal(bytes_from_text(h->keys[k].name), name)) {
            return &h->keys[k];
        }
    }
    return NULL;
}

const struct sim_record *sim_history_version(const struct sim_key *key, uint64_t version)
{
    for (size_t i = key->n; i > 0; i--) {
        if (key->records[i - 1].version == version) {
            return &key->records[i - 1];
        }
    }
    return NULL;
}

const struct sim_record *sim_history_newest_before(const struct sim_key *key, uint64_t index)
{
    for (size_t i = key->n; i > 0; i--) {
        if (key->records[i - 1].index < index) {
            return &key->records[i - 1];
        }
    }
    return NULL;
}

const struct sim_record *sim_history_first_at(const struct sim_key *key, uint64_t index)
{
    const struct sim_record *first = NULL;
    for (size_t i = key->n; i > 0 && key->records[i - 1].index >= index; i--) {
        first = key->records[i - 1].index == index ? &key->records[i - 1] : first;
    }
    return first;
}

const struct sim_record *sim_history_last_at(const struct sim_key *key, uint64_t index)
{
    const struct sim_record *last = sim_history_newest_before(key, index + 1);
    return last != NULL && last->index == index ? last : NULL;
}

const struct sim_record *sim_history_newest(const struct sim_history *h, unsigned key)
{
    return sim_history_newest_before(&h->keys[key], UINT64_MAX);
}

struct sim_before sim_history_before(const struct sim_history *h, unsigned k)
{
    const struct sim_key *key = &h->keys[k];
    return (struct sim_before){.floor = key->floor,
        .gone = key->gone,
        .acknowledged = key->acknowledged,
        .stamp_ms = h->groups[key->group].stamp_ms,
        .index = h->groups[key->group].newest};
}

/* A set or an expire with an expiry in the past deletes the key. */
void sim_history_request_sent(struct sim_history *h, unsigned k, const struct operation *op)
{
    struct sim_key *key = &h->keys[k];
    key->deletes_asked += op->kind == OPERATION_DEL || op->expires;
    key->rewrites_asked += op->kind == OPERATION_EXPIRE;
}

/* ---- The log ---- */

/* Check that no other write has the value @serial of the write at @index. */
static void check_serial(struct sim_history *h, struct sim_key *key, const struct sim_record *before,
    uint64_t serial, uint64_t index)
{
    if (serial == 0 || serial > h->serials) {
        sim_history_fail(h,
            "%s: what is in the log at %" PRIu64 " is no value that a client could have written", key->name,
            index);
        return;
    }
    if (h->refused[serial]) {
        sim_history_fail(h,
            "%s: a client was answered that value %" PRIu64
            " was not written: refused, yet it is in the log at %" PRIu64,
            key->name, serial, index);
    }
    if (h->written_at[serial] == 0) {
        h->written_at[serial] = index;
        return;
    }
    bool rewritten = before != NULL && before->serial == serial && key->rewrites < key->rewrites_asked;
    key->rewrites += rewritten;
    if (!rewritten) {
        sim_history_fail(h, "%s: value %" PRIu64 " was executed twice, at %" PRIu64 " and %" PRIu64,
            key->name, serial, h->written_at[serial], index);
    }
}

/* Check a list: it has new texts at its end, one or those of several transactions of one entry. If the
 * entry deleted the list and began it anew, all texts are new. */
static void check_list(
    struct sim_history *h, struct sim_key *key, const struct sim_record *before, struct sim_record *record)
{
    struct bytes value = value_bytes(record->value);
    size_t at = before != NULL && before->value != NULL ? before->value->len : 0;
    bool kept = at < value.len && (at == 0 || memcmp(value.data, before->value->data, at) == 0);
    if (!kept && key->deletes == key->deletes_asked) {
        at = value.len;
    } else if (!kept) {
        key->deletes++;
        at = 0;
    }
    while (at < value.len) {
        const uint8_t *end = memchr(value.data + at, ';', value.len - at);
        size_t len = end == NULL ? value.len - at : (size_t)(end - value.data) + 1 - at;
        char expected[SIM_VALUE_BYTES];
        record->serial = (uint64_t)sim_history_number(bytes_of(value.data + at, len));
        size_t expected_len = sim_value_text(SIM_LIST, record->serial, expected);
        bool is_one = bytes_equal(bytes_of(expected, expected_len), bytes_of(value.data + at, len));
        check_serial(h, key, before, is_one ? record->serial : 0, record->index);
        at += len;
    }
    if (record->serial == 0) {
        check_serial(h, key, before, 0, record->index);
    }
}

/* Check a hash: each field is unchanged or has a new value, and missing ones were removed by a request. */
static void check_hash(struct sim_history *h, struct sim_key *key, const struct sim_record *before,
    const struct sim_record *record)
{
    struct bytes value = value_bytes(record->value), found;
    struct bytes old =
        before == NULL || before->value == NULL ? bytes_of(NULL, 0) : value_bytes(before->value);
    struct field field;
    if (record->type != VALUE_HASH || !fields_valid(value)) {
        check_serial(h, key, before, 0, record->index);
        return;
    }
    for (size_t at = 0; fields_next(value, &at, &field);) {
        if (old.len == 0 || !fields_find(old, field.name, &found) || !bytes_equal(found, field.value)) {
            check_serial(h, key, NULL, sim_value_serial(field.value), record->index);
        }
    }
    for (size_t at = 0; old.len > 0 && fields_next(old, &at, &field);) {
        if (!fields_find(value, field.name, &found) && key->deletes_asked == 0) {
            sim_history_fail(
                h, "%s: a field is gone at %" PRIu64 ", which no request removed", key->name, record->index);
        }
    }
}

/* Check the value of @record, by the kind of its key. */
static void check_value(
    struct sim_history *h, struct sim_key *key, const struct sim_record *before, struct sim_record *record)
{
    struct bytes value = value_bytes(record->value);
    switch (key->kind) {
    case SIM_COUNTER:
        return;
    case SIM_LIST:
        check_list(h, key, before, record);
        return;
    case SIM_HASH:
        check_hash(h, key, before, record);
        return;
    case SIM_ACCOUNT:
        record->serial = sim_account_read(value).serial;
        break;
    case SIM_PLAIN:
    case SIM_EXPIRING:
        record->serial = sim_value_serial(value);
        break;
    }
    check_serial(h, key, before, record->serial, record->index);
}

/* Check a delete: a request asked for it, or the key had expired. */
static void check_delete(struct sim_history *h, struct sim_key *key, const struct sim_record *before,
    const struct sim_record *record)
{
    if (before != NULL && sim_record_expired(before, record->stamp_ms)) {
        h->expired++;
    } else if (key->deletes++ == key->deletes_asked) {
        sim_history_fail(h,
            "%s: it is deleted at %" PRIu64 ", though it has not expired, and no request deleted it",
            key->name, record->index);
    }
}

/* Check @record and add it to @key. Its value's reference is taken over. */
static void add_record(struct sim_history *h, struct sim_key *key, struct sim_record *record)
{
    const struct sim_record *before = key->n == 0 ? NULL : &key->records[key->n - 1];
    if (before != NULL && before->version >= record->version) {
        sim_history_fail(h, "%s: version %" PRIu64 " is written after version %" PRIu64, key->name,
            record->version, before->version);
    }
    if (key->lost || key->is_free) {
        /* After a loss, its base may be older than the write before it. */
    } else if (record->value == NULL) {
        check_delete(h, key, before, record);
    } else {
        check_value(h, key, before, record);
    }
    if (key->n == key->capacity) {
        key->capacity = key->capacity == 0 ? 64 : 2 * key->capacity;
        key->records = xrealloc(key->records, key->capacity * sizeof *key->records);
    }
    CHECK(key->records != NULL);
    key->records[key->n++] = *record;
    h->writes++;
}

/* Check that the entry at @index has whole moves only. */
static void check_pairs(struct sim_history *h, uint32_t group, uint64_t index)
{
    for (unsigned k = 0; k < h->n_keys; k++) {
        const struct sim_record *one = sim_history_newest(h, k);
        if (h->keys[k].kind != SIM_ACCOUNT || h->keys[k].group != group || k % 2 != 0) {
            continue;
        }
        unsigned partner = sim_history_partner(h, k);
        const struct sim_record *two = sim_history_newest(h, partner);
        bool written = (one != NULL && one->index == index) || (two != NULL && two->index == index);
        struct bytes none = bytes_of(NULL, 0);
        if (written && !h->keys[k].lost && !h->keys[partner].lost &&
            !sim_accounts_match(one == NULL || one->value == NULL ? none : value_bytes(one->value),
                two == NULL || two->value == NULL ? none : value_bytes(two->value))) {
            sim_history_fail(h,
                "%s and %s: the entry at %" PRIu64
                " has half of a transaction: their sum is not zero after it",
                h->keys[k].name, h->keys[partner].name, index);
        }
    }
}

/* The base of a change is taken from the history, not from any replica. */
static struct value *written_value(
    struct sim_history *h, const struct sim_key *key, uint64_t index, const Wblog__Write *w)
{
    if (!w->has_change) {
        return w->has_value ? value_create(pb_bytes(w->value)) : NULL;
    }
    const struct sim_record *before = sim_history_newest_before(key, index + 1);
    if (before != NULL) {
        uint64_t first = before->index == index ? h->groups[key->group].version_base + (index << 16) : 0;
        struct value_base base = {.value = before->value, .version = before->version - first};
        struct value_change change;
        if (value_change_decode(base, pb_bytes(w->change), &change)) {
            return value_create_spliced(value_bytes(base.value), change.splices, change.n);
        }
    }
    sim_history_fail(h, "%s: the change at %" PRIu64 " is not one of the write before it", key->name, index);
    return NULL;
}

static void add_writes(
    struct sim_history *h, uint32_t group, uint64_t index, uint64_t stamp_ms, const Wblog__Writes *writes)
{
    struct sim_group_history *g = &h->groups[group];
    g->many_keys += writes->n_writes > 1;
    for (size_t i = 0; i < writes->n_writes; i++) {
        const Wblog__Write *w = writes->writes[i];
        struct sim_key *key = sim_history_key(h, pb_bytes(w->key));
        if (fake_db_key_is_mapped(pb_bytes(w->key)) || fake_db_key_is_of_large(pb_bytes(w->key))) {
            continue;
        }
        CHECK(key != NULL);
        if (key->group != group) {
            sim_history_fail(h, "%s: group %" PRIu32 " writes it at %" PRIu64 ", but it has split off",
                key->name, group, index);
        }
        struct sim_record record = {.index = index,
            .version = g->version_base + (index << 16 | i),
            .value = written_value(h, key, index, w),
            .type = (uint8_t)w->type,
            .expires_at_ms = w->has_expires_at_ms ? w->expires_at_ms : 0,
            .after_ms = g->after_ms,
            .stamp_ms = stamp_ms};
        add_record(h, key, &record);
    }
    check_pairs(h, group, index);
    for (size_t i = 0; i < writes->n_outcomes; i++) {
        const Wblog__Outcome *o = writes->outcomes[i];
        if (!outcome_is_of_write_id(o->session)) {
            sim_history_add_outcome(h, group, o->session, o->sequence, index, o->status);
        }
    }
}

/* Check the entry's stamp, and note from which time on the next one's writes may be evaluated. */
static void check_stamp(
    struct sim_history *h, struct sim_group_history *g, uint64_t index, const Wblog__Entry *entry)
{
    if (entry->stamp_ms < g->stamp_ms) {
        sim_history_fail(h, "the stamp goes back at %" PRIu64 ", from %" PRIu64 " to %" PRIu64, index,
            g->stamp_ms, (uint64_t)entry->stamp_ms);
    }
    if (entry->term != g->term) {
        g->term = entry->term;
        g->after_ms = g->stamp_ms;
    }
    g->stamp_ms = entry->stamp_ms;
}

/* Is this entry of writes an empty one before a large entry? That one's writes were evaluated earlier. */
static bool is_filler(const Wblog__Entry *entry)
{
    return entry->proposal == 0 && entry->writes->n_writes == 0 && entry->writes->n_outcomes == 0;
}

static void add_entry(
    struct sim_history *h, uint32_t group, uint64_t index, struct bytes raw, const struct state *state)
{
    struct sim_group_history *g = &h->groups[group];
    struct arena arena;
    arena_init(&arena);
    Wblog__Entry *entry;
    if (log_entry_decode(raw, &arena, &entry) != STATUS_OK) {
        sim_history_fail(h, "the entry at %" PRIu64 " cannot be decoded", index);
        arena_deinit(&arena);
        return;
    }
    check_stamp(h, g, index, entry);
    if (entry->command_case == WBLOG__ENTRY__COMMAND_GENESIS && g->version_base == 0) {
        g->version_base = entry->genesis->version_base;
    } else if (entry->command_case == WBLOG__ENTRY__COMMAND_WRITES && !is_filler(entry)) {
        add_writes(h, group, index, entry->stamp_ms, entry->writes);
        g->after_ms = entry->stamp_ms;
    }
    sim_history_check_database(h, group, index, entry, state);
    arena_deinit(&arena);
}

static struct sim_point *point_at(struct sim_group_history *g, uint64_t index)
{
    if (index >= g->n) {
        size_t n = g->n == 0 ? 1024 : g->n;
        while (n <= index) {
            n *= 2;
        }
        g->points = xrealloc(g->points, n * sizeof *g->points);
        memset(g->points + g->n, 0, (n - g->n) * sizeof *g->points);
        g->n = n;
    }
    return &g->points[index];
}

/* A change of one of the two always changes the result. */
static uint64_t mix(uint64_t hash, uint64_t number)
{
    return ((hash << 23 | hash >> 41) ^ number) * 0x9e3779b97f4a7c15u;
}

static uint64_t mix_retained_batch(uint64_t hash, const struct retained_batch *b)
{
    hash = mix(mix(mix(hash, b->id), b->first_dirty), b->dirty_stamp_ms);
    return mix(mix(hash, b->stamp_ms), b->trimmed << 1 | b->undone);
}

/* Most of state_hash's time goes into thousands of retained batches that have no keys left. They stay for the
 * whole run, and so does a difference in one: it is enough to hash them now and then. */
static uint64_t hash_replica_state(const struct sim_history *h, const struct state *state)
{
    if (state->retained.n_batches < RETAINED_FEW || state->applied_index % WHOLE_HASH_EVERY == 0) {
        return state_hash(state);
    }
    struct list *flushed = (struct list *)(uintptr_t)&state->retained.batches, saved = *flushed;
    list_init(flushed); /* hidden from state_hash */
    uint64_t hash = mix(state_hash(state), state->retained.n_batches);
    *flushed = saved;
    for (unsigned k = 0; k < h->n_keys; k++) {
        const struct state_entry *e = state_find(state, bytes_from_text(h->keys[k].name));
        if (e != NULL && state_entry_flushed(e) != NULL) {
            hash = mix(mix(mix(mix_retained_batch(hash, state_entry_flushed(e)), e->version),
                           state_entry_expires_at_ms(e)),
                e->type);
            hash = e->has_value ? bytes_hash(value_bytes(state_entry_value(e)), hash) : hash;
        }
    }
    return hash;
}

static void check_replica_state(struct sim_history *h, uint32_t group, const struct sim_point *point,
    uint64_t index, const struct state *state)
{
    if (hash_replica_state(h, state) != point->state_hash) {
        sim_history_fail(
            h, "group %" PRIu32 ": two replicas have different states at index %" PRIu64, group, index);
    }
    if (state_flushed_index(state) != point->flushed_index) {
        sim_history_fail(h,
            "group %" PRIu32 ": two replicas have different flushed indexes at index %" PRIu64, group, index);
    }
}

void sim_history_applied(
    struct sim_history *h, uint32_t group, uint64_t index, struct bytes entry, const struct state *state)
{
    struct sim_group_history *g = &h->groups[group];
    struct sim_point *point = point_at(g, index);
    uint64_t hash = bytes_hash(entry, 0) | 1;
    if (state->applied_index != index) {
        sim_history_fail(h, "group %" PRIu32 ": index %" PRIu64 " was applied, the state says %" PRIu64,
            group, index, state->applied_index);
    }
    if (point->entry_hash != 0) {
        if (point->entry_hash != hash) {
            sim_history_fail(
                h, "group %" PRIu32 ": two replicas applied different entries at %" PRIu64, group, index);
        }
        check_replica_state(h, group, point, index, state);
        return;
    }
    if (index <= g->newest) {
        sim_history_fail(h,
            "group %" PRIu32 ": a command appeared at %" PRIu64 " after %" PRIu64 " was applied", group,
            index, g->newest);
    }
    g->newest = index;
    *point = (struct sim_point){.entry_hash = hash,
        .state_hash = hash_replica_state(h, state),
        .flushed_index = state_flushed_index(state)};
    add_entry(h, group, index, entry, state);
}

void sim_history_split(struct sim_history *h, uint32_t offshoot, const struct state *origin)
{
    struct sim_group_history *g = &h->groups[offshoot];
    h->groups[slot_origin(h->n_born, offshoot)].has_split = true;
    *g = h->groups[slot_origin(h->n_born, offshoot)];
    g->points = NULL;
    g->n = 0;
    g->newest = origin->applied_index;
    g->stamp_ms = origin->stamp_ms;
    g->unseeded = true;
    g->term = g->many_keys = g->quarantines = g->drops = g->losses = g->lost = 0;
    g->after_ms = g->stamp_ms;
    g->fresh_us = 0;
    sim_outcomes_init(&g->once);
    for (struct sim_key *key = h->keys; key < h->keys + h->n_keys; key++) {
        key->group =
            slot_map_group((struct slot_map){h->n_born, offshoot + 1}, slot_of(bytes_from_text(key->name)));
        const struct sim_record *r = sim_history_newest_before(key, UINT64_MAX);
        if (key->group == offshoot && r != NULL && !key->quarantined && r->version > key->db_most &&
            r->version > key->excused) {
            sim_history_fail(
                h, "%s: splits off before its write at %" PRIu64 " is flushed", key->name, r->index);
        }
    }
}

void sim_history_restored(struct sim_history *h, uint32_t group, const struct state *state)
{
    struct sim_group_history *g = &h->groups[group];
    struct sim_point *point = point_at(g, state->applied_index);
    if (state->applied_index == 0) {
        return;
    }
    if (g->unseeded && state->applied_index == g->newest) {
        g->unseeded = false;
        g->stamp_ms = state->stamp_ms;
        *point = (struct sim_point){.entry_hash = 1,
            .state_hash = hash_replica_state(h, state),
            .flushed_index = state_flushed_index(state)};
    }
    if (point->entry_hash == 0) {
        sim_history_fail(h, "group %" PRIu32 ": a snapshot of index %" PRIu64 ", which no replica applied",
            group, state->applied_index);
        return;
    }
    check_replica_state(h, group, point, state->applied_index, state);
}
