/* What the function of a request can do beside reading (transaction_read.c): write keys, and add keys.
 * Writes are only collected here. evaluator.c runs the function, and puts its writes into the log. */
#include "node/group/requests/added_keys.h"
#include "proto/maps/key_spelling.h"
#include "node/group/requests/large_write.h"
#include "node/group/requests/rows/row_write.h"
#include "node/group/requests/transaction_internal.h"
#include "node/state/state_dropped.h"
#include "proto/base/check.h"

void transaction_begin(struct transaction *t, struct group_request *r)
{
    /* Set each member instead of zeroing the struct: the write set is large. */
    t->context = r->progress.queue->context;
    t->request = r;
    t->stamp_ms = r->stale ? t->context->state.stamp_ms : group_stamp(t->context);
    t->work = 0;
    t->n_reads = t->n_old_reads = 0;
    t->sees_all_pending = !request_is_read_only(r) || request_has_open_keys(r);
    t->refused = t->lacks_keys = t->paused = false;
    t->too_big = NULL;
    t->unread_table = NULL;
    t->seen = NULL;
    t->has_one_key = r->n == 1 && !request_has_open_keys(r);
    if (t->has_one_key) {
        t->only_key = request_key(r, 0);
        t->only_map = maps_find(t->context->state.maps, t->only_key);
    }
    t->lookup_cached = false;
    t->reads = t->views = NULL;
    t->has_trees = false;
    if (r->n > LIMIT_REQUEST_KEYS) {
        transaction_announce_work(t);
    }
    write_set_init(&t->writes, t->context->config.hash_seed);
    write_set_init(&t->collections, t->context->config.hash_seed);
}

void transaction_deinit(struct transaction *t)
{
    write_set_deinit(&t->writes);
    write_set_deinit(&t->collections);
    write_set_destroy(t->views);
}

uint64_t transaction_now_ms(const struct transaction *t)
{
    return t->stamp_ms;
}

uint64_t transaction_entry_bytes(struct bytes key, const struct value *value)
{
    return state_memory_of_key(key.len, value != NULL, value != NULL ? value->len : 0);
}

uint64_t transaction_work(const struct transaction *t)
{
    return t->work;
}

uint64_t transaction_written_bytes(const struct transaction *t)
{
    return t->writes.value_bytes;
}

/* ---- Writes ---- */

size_t transaction_string_bytes_max(const struct transaction *t, struct bytes key)
{
    bool large = transaction_may_be_large(t) && transaction_map(t, key) == NULL;
    return large ? LIMIT_LARGE_VALUE_BYTES : LIMIT_VALUE_BYTES;
}

static bool transaction_check_string(struct transaction *t, struct bytes key, size_t bytes)
{
    if (bytes <= LIMIT_VALUE_BYTES || bytes <= transaction_string_bytes_max(t, key)) {
        return true;
    }
    transaction_refuse_size(t, "the string has too many bytes", bytes, transaction_string_bytes_max(t, key),
        transaction_string_limit_cause(t, key));
    return false;
}

/* May @key, which has no mapping, get a value? A key like user:007 must not be created beside the rows
 * user:7, but may be written if it exists. */
static bool transaction_check_unmapped(struct transaction *t, struct bytes key)
{
    char refusal[LIMIT_REFUSAL_BYTES + 1];
    if (!key_is_misleading(t->context->state.maps, NULL, key, refusal)) {
        return true;
    }
    struct transaction_value now;
    transaction_get(t, key, &now);
    if (now.value == NULL) {
        transaction_refuse(t, "%s", refusal);
    }
    return now.value != NULL;
}

/* Does a write of @key, which has no mapping, create it? See state_pin.created. */
static bool transaction_creates_key(struct transaction *t, struct bytes key)
{
    return t->context->state.level >= LEVEL_CREATED_KEYS && transaction_lookup(t, key)->state == KEY_ABSENT;
}

/* Call this if a write would be refused, or go to quarantine, in case SQL has just inserted the row of @key,
 * which seems absent. The request then waits for the watch, unless it has itself loaded the row. */
static void transaction_rely_on_absence(struct transaction *t, struct bytes key)
{
    const struct key_lookup *k = transaction_lookup(t, key);
    const bool is_copy = k->pending == NULL && k->entry != NULL && !state_entry_dirty(k->entry);
    const bool is_fresh = t->has_one_key && t->request->progress.loads > 0;
    if (is_copy && !is_fresh && !map_has_max_age(transaction_map(t, key))) {
        t->request->progress.relies_on_copy = true;
    }
}

/* Check the write @row against its key's mapping, and against what is known of the key's row. */
static bool transaction_check_row(struct transaction *t, struct row_write *row)
{
    if (t->reads != NULL && map_builds_on_row(row->map)) {
        transaction_use_key(t, &row->key, false); /* a draft is checked by what it has read */
    }
    row->old = known_row_for_write(t, row->map, row->key, row_write_is_partial(row));
    const bool accepted = row_write_check(row);
    if (row->old.absence == ABSENT_ROW && (!accepted || (row->changed_columns & CHANGED_NEW) != 0)) {
        transaction_rely_on_absence(t, row->key);
    }
    if (!accepted) {
        if (known_row_may_be_gone(t, row->key, &row->old)) {
            transaction_need_stored_row(t, row->key);
        }
        transaction_refuse(t, "%s", row->refusal);
        return false;
    }
    if (row->old.copy != NULL && row->map->needs_old_texts && row->type == VALUE_HASH && row->value != NULL &&
        !row_write_is_partial(row)) {
        transaction_rely_on_copy(t, row->key); /* it keeps columns of the copy, whose row may be gone */
    }
    if ((row->changed_columns & CHANGED_MADE) != 0 && known_row_may_have_expired(t, row->map, row->key)) {
        row->changed_columns |= CHANGED_EXPIRED; /* see state_remake.h */
    }
    return true;
}

/* Is @key that of a member's row in @map (may be NULL)? */
static bool key_is_member(const struct map *map, struct bytes key)
{
    struct bytes collection, member;
    return map_split_member_key(map, key, &collection, &member);
}

/* A write on its way through transaction_update. It owns `value`; NULL deletes the key. */
struct update {
    struct bytes key;
    uint8_t type;
    struct value *value;
    uint64_t expires_at_ms;
    const struct transaction_change *change;
};

/* Check what holds for any key, and give a large value its form. False: the value has been released. */
static bool update_check_value(struct transaction *t, const struct map *map, struct update *u)
{
    if (key_is_inner(u->key)) {
        value_unref(u->value);
        transaction_refuse(t, "keys of this form hold the parts of large values");
        return false;
    }
    if (u->value == NULL) {
        return true;
    }
    if (u->type == VALUE_STRING && !transaction_check_string(t, u->key, u->value->len)) {
        value_unref(u->value);
        return false;
    }
    if (u->type != VALUE_STRING && (u->value = large_shape(t, map, u->key, u->type, u->value)) == NULL) {
        return false;
    }
    if (u->type > VALUE_HASH && t->context->state.level < LEVEL_VALUE_TYPES) {
        value_unref(u->value);
        transaction_refuse(t, "sets, sorted sets and lists need feature level 5: see `wbclient status`");
        return false;
    }
    transaction_add_work(t, u->value->len);
    return true;
}

static bool update_deletes(const struct transaction *t, const struct update *u)
{
    return u->value == NULL || (u->expires_at_ms != 0 && u->expires_at_ms <= t->stamp_ms);
}

/* Put @u into the write set. A value that has already expired becomes a delete. */
static struct transaction_write *update_store(struct transaction *t, struct update *u)
{
    bool put = u->value != NULL;
    if (update_deletes(t, u)) {
        value_unref(u->value);
        *u = (struct update){.key = u->key, .type = VALUE_STRING, .change = u->change};
    } else if (u->expires_at_ms > OPERATION_EXPIRES_AT_MAX_MS) {
        u->expires_at_ms = OPERATION_EXPIRES_AT_MAX_MS;
    }
    struct transaction_write *w = write_set_put(&t->writes, u->key, u->value, u->type, u->expires_at_ms);
    w->put = w->put || put;
    w->partial = transaction_change_is_partial(u->change);
    w->blind = false;
    return w;
}

/* Is the key of @u, which has no mapping, state_pin.counted after @u? */
static bool update_only_counts(struct transaction *t, const struct update *u)
{
    if (u->change == NULL || u->change->increment.data == NULL || u->value == NULL || u->type > VALUE_HASH ||
        t->context->state.level < LEVEL_COUNTED_KEYS) {
        return false;
    }
    const struct transaction_write *own = write_set_find(&t->writes, u->key);
    if (own != NULL) {
        return own->counted;
    }
    const struct key_lookup *k = transaction_lookup(t, u->key);
    if (k->pending != NULL) {
        return k->pending->counted;
    }
    return k->entry != NULL && state_entry_dirty(k->entry) ? k->entry->pin->counted : k->state == KEY_ABSENT;
}

static bool update_unmapped_key(struct transaction *t, struct update *u)
{
    if (!update_check_value(t, NULL, u)) {
        return false;
    }
    bool deletes = update_deletes(t, u);
    if (!deletes && !transaction_check_unmapped(t, u->key)) {
        value_unref(u->value);
        return false;
    }
    uint64_t changed_columns = !deletes && transaction_creates_key(t, u->key) ? CHANGED_NEW : 0;
    const bool counted = !deletes && update_only_counts(t, u);
    struct transaction_write *w = update_store(t, u);
    w->counted = counted;
    transaction_join_marks(t, w, changed_columns, 0);
    return true;
}

void transaction_rely_on_type(struct transaction *t)
{
    t->request->progress.relies_on_type = true;
}

/* The expiry that @row keeps if its absent key is written without one; else 0. The row is still there if its
 * value is NULL, or if @t has only just deleted it. */
static uint64_t find_kept_expiry(struct transaction *t, const struct row_write *row)
{
    if (row->old.absence != ABSENT_VALUE &&
        (row->old.replaced == NULL || !row->map->def->expires_by_default)) {
        return 0;
    }
    const struct key_lookup *k = transaction_lookup(t, row->key);
    return k->now.null_row ? state_entry_row_expires_at_ms(k->entry) : k->now.expires_at_ms;
}

static bool update_mapped_row(struct transaction *t, const struct map *map, struct update *u)
{
    static const struct transaction_change value_only = {.whole = true};
    /* A whole value that comes without an expiry must not clear one that the column's DEFAULT has given. */
    if (u->value != NULL && map->def->expires_by_default && u->expires_at_ms == 0 &&
        (u->change == NULL || (u->change->whole && !u->change->persists))) {
        struct transaction_value old;
        transaction_get(t, u->key, &old);
        u->expires_at_ms = old.expires_at_ms;
        u->change = &value_only;
    }
    if (!update_check_value(t, map, u)) {
        return false;
    }
    struct sums sums;
    sums_init(&sums);
    struct row_write row = {.map = map,
        .key = u->key,
        .change = u->change,
        .type = u->type,
        .sets_expiry = u->expires_at_ms != 0 && (u->change == NULL || u->change->expiry),
        .value = u->value,
        .wide_sums = t->context->state.level >= LEVEL_WIDE_SUMS,
        .bare_may_be_new = t->context->state.level >= LEVEL_NEW_BARE_ROWS,
        .arena = &t->writes.arena,
        .relies_on_type = &t->request->progress.relies_on_type,
        .sums = &sums};
    if (!transaction_check_row(t, &row)) {
        return false;
    }
    if (u->change != NULL && u->change->increment.data != NULL &&
        (row.changed_columns & map->field_bits) != 0) {
        t->context->incremented_fields[map->index] |= row.changed_columns & map->field_bits;
        transaction_go_by_copy(t, u->key); /* the field is no counter, so the flush writes the sum */
    }
    u->value = row.value;
    if (u->expires_at_ms == 0 && (row.changed_columns & CHANGED_EXPIRY) == 0) {
        u->expires_at_ms = find_kept_expiry(t, &row);
    }
    transaction_await_merge(t, &row);
    const bool follows_write = update_deletes(t, u) && transaction_keep_before_delete(t, map, u->key);
    struct transaction_write *w = update_store(t, u);
    uint64_t changed_columns = u->value != NULL ? row.changed_columns : CHANGED_DELETED;
    if (u->value == NULL && map->def->expires_by_default) {
        w->changed_columns &= ~CHANGED_EXPIRY; /* else a later write of @t would look like a PERSIST */
    }
    w->omitted = w->partial && u->value != NULL ? w->omitted & ~changed_columns : row.omitted;
    if (row.omitted != 0 && t->context->state.level >= LEVEL_DEFAULTS_AFTER_DELETES) {
        w->changed_columns &= ~CHANGED_CLEARS; /* an earlier HDEL of @t would miss a row that is gone */
    }
    if (row.clears && t->context->state.level >= LEVEL_INSERTED_NULLS) {
        changed_columns |= CHANGED_CLEARS;
    }
    w->made =
        w->made || (row.old.absence == ABSENT_ROW && (changed_columns & (CHANGED_MADE | CHANGED_BARE)) != 0);
    w->put = w->put || follows_write;
    w->revives = w->revives || (row.old.hidden && row.old.replaced == NULL && u->value != NULL);
    w->blind = row.old.blind && u->value != NULL;
    transaction_join_changes(t, w, changed_columns, &sums);
    return !map_allows(map, MAP_USE_MEMBERS) || transaction_follow_member(t, map, u->key, u->value);
}

bool transaction_update(struct transaction *t, struct bytes key, uint8_t type, struct value *value,
    uint64_t expires_at_ms, const struct transaction_change *change)
{
    CHECK(!request_is_read_only(t->request));
    const struct map *map = transaction_map(t, key);
    if (map_allows(map, MAP_USE_MEMBERS) && !(map_has_member_fields(map) && key_is_member(map, key))) {
        const struct transaction_value to = {.value = value, .type = type, .expires_at_ms = expires_at_ms};
        struct transaction_value old;
        transaction_get(t, key, &old);
        return transaction_update_collection(t, map, key, old.value, &to, change);
    }
    struct update u = {key, type, value, expires_at_ms, change};
    return map != NULL ? update_mapped_row(t, map, &u) : update_unmapped_key(t, &u);
}

bool transaction_has_value(const struct transaction *t, struct bytes key)
{
    const struct transaction_write *w = write_set_find(&t->writes, key);
    return w != NULL && w->value != NULL;
}

void transaction_expect_absent(struct transaction *t, struct bytes key)
{
    struct transaction_write *w = write_set_find(&t->writes, key);
    if (w != NULL && w->made) {
        w->changed_columns |= CHANGED_MADE | CHANGED_NEW;
        transaction_rely_on_absence(t, key);
    }
}

void transaction_put(
    struct transaction *t, struct bytes key, uint8_t type, struct value *value, uint64_t expires_at_ms)
{
    CHECK(value != NULL);
    transaction_update(t, key, type, value, expires_at_ms, NULL);
}

void transaction_delete(struct transaction *t, struct bytes key)
{
    transaction_update(t, key, VALUE_STRING, NULL, 0, NULL);
}

/* ---- Additions ---- */

/* Refuse an addition to @key, which lacks the mapping for it. But wb.map may have been called a moment ago.
 * So the request first waits for one load, which notices new mappings in the database, and then runs
 * again. */
static void transaction_refuse_unmapped(struct transaction *t, struct bytes key, const char *why)
{
    char spelling[LIMIT_REFUSAL_BYTES + 1];
    bool misspelled =
        transaction_map(t, key) == NULL && key_is_misleading(t->context->state.maps, NULL, key, spelling);
    transaction_refuse(t, "%s", misspelled ? spelling : why);
    if (t->reads == NULL && t->request->progress.loads == 0) {
        t->request->progress.checks_maps = t->lacks_keys = true;
    }
}

/* Write the record of the addition @row, which has no row to go to. */
static void transaction_give_up_addition(struct transaction *t, const struct row_write *row)
{
    if (t->context->state.level < LEVEL_DROP_RECORDS) {
        return;
    }
    const struct dropped_write dropped = {.reason = row->old.hidden ? DROP_DELETED : DROP_MISSING,
        .key = row->key,
        .map = row->map,
        .type = row->type,
        .value = row->value,
        .changed_columns = row->changed_columns,
        .sums = *row->sums};
    char id[MAP_EVENT_ID_BYTES];
    struct inner_key room;
    group_next_event_id(t->context, id);
    struct bytes key = dropped_key(row->key, bytes_hash(bytes_from_text(id), 0), &room);
    struct value *record = dropped_value(&dropped, key, t->stamp_ms);
    write_set_put(&t->writes, write_set_copy_key(&t->writes, key), record, VALUE_STRING, 0)->put = true;
}

/* Write the addition @row, whose base is set. */
static bool transaction_write_addition(
    struct transaction *t, struct row_write *row, const struct bytes *pairs, size_t n, uint64_t expires_at_ms)
{
    bool has_no_effect =
        !row->old.blind && !known_row_exists(&row->old) && (row->old.hidden || !row->map->def->creates);
    if (!row_write_add(row, pairs, n)) {
        transaction_refuse(t, "%s", row->refusal);
        return false;
    }
    transaction_add_work(t, row->value->len);
    if (has_no_effect) {
        transaction_give_up_addition(t, row);
        value_unref(row->value);
        return true;
    }
    transaction_await_merge(t, row);
    if (expires_at_ms == 0) {
        expires_at_ms = find_kept_expiry(t, row);
    }
    struct transaction_write *w = write_set_put(&t->writes, row->key, row->value, row->type, expires_at_ms);
    w->put = w->partial = true;
    w->blind = row->old.blind;
    transaction_join_changes(t, w, row->changed_columns, row->sums);
    return !map_allows(row->map, MAP_USE_MEMBERS) ||
           transaction_follow_member(t, row->map, row->key, row->value);
}

/* Why @key, whose mapping is @map (may be NULL), takes no addition; or NULL. */
static const char *addition_refusal(const struct transaction *t, const struct map *map, struct bytes key)
{
    if (map == NULL) {
        return "the key is not a row with counters or fields: wb.map needs adds or fields";
    }
    if (!map_allows(map, MAP_USE_ADD)) {
        return "the key is not a row with counters or fields, but a stream: use XADD";
    }
    bool has_members = map_allows(map, MAP_USE_MEMBERS);
    if (has_members && !key_is_member(map, key)) {
        return "the key is a collection: use ZINCRBY or HINCRBY, or the key of a member";
    }
    if ((has_members || map->sum_bits == 0) && t->context->state.level < LEVEL_MERGES) {
        return "below feature level 6, WB.ADD needs a row with counters: see `wbclient upgrade`";
    }
    return NULL;
}

/* A collection also lacks the rows whose value is NULL, and those that are marked as deleted. Does an
 * addition to such a row of @map differ from one to a missing row? */
static bool absent_member_needs_row(const struct transaction *t, const struct map *map)
{
    if (!map->def->creates) {
        return map_value_is_nullable(map);
    }
    return map->def->sql_deleted != NULL && !group_table_is_away(t->context, map);
}

bool transaction_add(struct transaction *t, struct bytes key, const struct bytes *pairs, size_t n)
{
    CHECK(!request_is_read_only(t->request));
    struct sums sums;
    sums_init(&sums);
    struct row_write row = {.map = transaction_map(t, key),
        .key = key,
        .wide_sums = t->context->state.level >= LEVEL_WIDE_SUMS,
        .arena = &t->writes.arena,
        .relies_on_type = &t->request->progress.relies_on_type,
        .sums = &sums};
    const char *refusal = addition_refusal(t, row.map, key);
    if (refusal != NULL) {
        transaction_refuse_unmapped(t, key, refusal);
        return false;
    }
    if (t->reads != NULL) {
        transaction_use_key(t, &row.key, false); /* a draft is checked by what it has read */
    }
    if (row.map->def->sql_expires != NULL) {
        transaction_go_by_copy(t, key); /* SQL may have expired the row */
    }
    uint64_t expires_at_ms;
    row.old = known_row_for_addition(t, row.map, row.key, &row.type, &expires_at_ms);
    if (row.type == VALUE_STRING && row.old.blind &&
        transaction_lookup(t, row.key)->state == KEY_NOT_LOADED &&
        addition_needs_row(row.map, transaction_lookup(t, row.key))) { /* the request could have been a SET */
        transaction_refuse(t, "the row of %s may have %s, and cannot be read now: use SET",
            row.map->def->sql_table, row.map->def->sql_expires != NULL ? "expired" : "been deleted");
        if (t->reads == NULL && !group_table_is_away(t->context, row.map)) {
            t->request->progress.needs_rows = t->lacks_keys = true;
        }
        return false;
    }
    if (!row.old.blind && known_row_may_be_gone(t, row.key, &row.old)) {
        transaction_need_stored_row(t, row.key);
    }
    struct value *member = NULL;
    if (map_allows(row.map, MAP_USE_MEMBERS) && row.old.blind) {
        row.old.value = member = transaction_member_row(t, row.map, row.key, row.old.value);
        if (member == NULL && absent_member_needs_row(t, row.map) &&
            key_must_load(transaction_lookup(t, row.key))) {
            t->request->progress.needs_rows = t->lacks_keys = true;
        }
        row.old.blind =
            map_has_member_fields(row.map) && (member != NULL || (row.map->def->creates && !row.old.hidden));
    }
    bool accepted = transaction_write_addition(t, &row, pairs, n, expires_at_ms);
    value_unref(member);
    return accepted;
}

bool transaction_append_row(
    struct transaction *t, struct bytes key, const struct bytes *pairs, size_t n, char id[MAP_EVENT_ID_BYTES])
{
    CHECK(!request_is_read_only(t->request));
    struct row_write row = {
        .map = transaction_map(t, key), .key = key, .relies_on_type = &t->request->progress.relies_on_type};
    if (!map_allows(row.map, MAP_USE_EVENT)) {
        transaction_refuse_unmapped(
            t, key, "the key is not a stream of a table: wb.map needs appends => '{column}'");
        return false;
    }
    uint8_t room[LIMIT_KEY_BYTES];
    group_next_event_id(t->context, id);
    struct bytes event = map_join_event_key(key, bytes_from_text(id), room);
    if (key.len > MAP_STREAM_BYTES_MAX) {
        transaction_refuse(t, "the key of a stream can have at most 980 bytes");
        return false;
    }
    if (!map_event_key_is_sound(row.map, key, event)) {
        transaction_refuse(t, "the stream's events can get no keys: its key has stray braces or is that of "
                              "an event, or another pattern covers {stream}:id");
        return false;
    }
    if (!row_write_event(&row, pairs, n)) {
        transaction_refuse(t, "%s", row.refusal);
        return false;
    }
    transaction_add_work(t, row.value->len);
    struct transaction_write *w =
        write_set_put(&t->writes, write_set_copy_key(&t->writes, event), row.value, VALUE_HASH, 0);
    w->put = true;
    w->changed_columns = row.changed_columns;
    return true;
}

/* ---- Keys that the function finds ---- */

bool transaction_use_key(struct transaction *t, struct bytes *key, bool blind)
{
    struct group_request *r = t->request;
    CHECK(request_has_open_keys(r));
    uint32_t at;
    enum added_key added = added_keys_use(r, *key, blind, &r->progress.queue->added_keys_bytes, &at);
    if (added == ADDED_KEY_REFUSED) {
        return false;
    }
    *key = r->keys[at];
    /* A draft never waits for a key: its keys are loaded, and its reads checked, when it is adopted. */
    if (added == ADDED_KEY_NEW && t->reads == NULL &&
        (!state_owns_key(&t->context->state, *key) ||
            !request_order_key_is_ready(t->context, r, at, transaction_lookup(t, *key)))) {
        t->lacks_keys = true;
    }
    return true;
}

bool transaction_lacks_keys(const struct transaction *t)
{
    return t->lacks_keys;
}
