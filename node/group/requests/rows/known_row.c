#include "node/group/requests/rows/known_row.h"

#include "node/group/requests/transaction_internal.h"

/* Is @key absent because its row is marked as deleted, after the writes that @t has made so far? */
static bool row_is_hidden(
    const struct transaction *t, const struct map *map, struct bytes key, const struct key_lookup *k)
{
    const struct transaction_write *own = write_set_find(&t->writes, key);
    if (own != NULL && !own->blind) {
        return own->value == NULL && map->def->sql_deleted != NULL;
    }
    /* A draft goes by what it has read: the copy may have been evicted since. */
    const struct transaction_write *read = t->reads != NULL ? write_set_find(t->reads, key) : NULL;
    return read != NULL ? read->row_state == ROW_HIDDEN : lookup_shows_hidden_row(t, map, k);
}

static const struct value *value_of_row_type(const struct map *map, const struct transaction_value *v)
{
    return v->type == map->kind->row_type ? v->value : NULL;
}

/* What the group knows of @key, which @t has not written. */
static struct known_row know_logged_row(struct transaction *t, struct bytes key, const struct key_lookup *k)
{
    struct known_row row = {.value = k->now.value};
    if (k->state == KEY_NOT_LOADED && transaction_known_read(t, key) == NULL) {
        return row;
    }
    if (k->now.null_row) {
        row.absence = ABSENT_VALUE;
    } else if (row.value == NULL && t->context->state.level >= LEVEL_EXCLUSIVE_INSERTS) {
        row.absence = ABSENT_ROW;
    }
    return row;
}

/* What the transaction's @own write has made of the key of @k. */
static struct known_row know_own_row(
    const struct map *map, const struct transaction_write *own, const struct key_lookup *k)
{
    if (own->value == NULL) {
        return (struct known_row){.own = OWN_DELETE, .replaced = value_of_row_type(map, &k->now)};
    }
    const bool inserts = (own->changed_columns & (CHANGED_MADE | CHANGED_BARE)) != 0;
    return (struct known_row){
        .value = own->blind ? NULL : own->value, .own = inserts ? OWN_INSERT : OWN_NONE_OR_UPDATE};
}

struct known_row known_row_for_write(
    struct transaction *t, const struct map *map, struct bytes key, bool partial)
{
    const struct transaction_write *own = write_set_find(&t->writes, key);
    struct key_lookup k = *transaction_lookup(t, key);
    if (t->reads != NULL) {
        transaction_read_in_draft(t, key, &k.now);
    } else {
        transaction_note_read(t, k.pending);
    }
    struct known_row row = own != NULL ? know_own_row(map, own, &k) : know_logged_row(t, key, &k);
    row.copy = row.value;
    if (row.value != NULL) {
        row.fits = (lookup_marks(t, &k) & CHANGED_UNCHECKED) == 0;
        return row;
    }
    row.hidden = row_is_hidden(t, map, key, &k);
    if (map_builds_on_row(map) && t->reads == NULL && !partial) {
        struct transaction_value copy;
        row.blind = !transaction_find_copy(t, key, &copy);
        row.copy = value_of_row_type(map, &copy);
    }
    return row;
}

/* May another command of @t read @key? */
static bool transaction_reads_key(const struct transaction *t, struct bytes key)
{
    for (uint32_t i = 0; i < t->request->n; i++) {
        if (bytes_equal(request_key(t->request, i), key) && request_reads_key(t->request, i)) {
            return true;
        }
    }
    return request_has_open_keys(t->request); /* a script need not declare the key */
}

struct known_row known_row_for_addition(
    struct transaction *t, const struct map *map, struct bytes key, uint8_t *type, uint64_t *expires_at_ms)
{
    struct key_lookup k = *transaction_lookup(t, key);
    struct transaction_value now;
    if (transaction_known_read(t, key) != NULL) {
        transaction_read_in_draft(t, key, &k.now);
    }
    bool known = transaction_find_copy(t, key, &now), own = now.own;
    if (!own && (known || t->reads != NULL)) {
        known = true;
        transaction_get(t, key, &now);
    }
    if (!own && t->reads == NULL && k.pending == NULL && state_entry_lacks_row(k.entry)) {
        known = false; /* join the additions that wait for the row */
        now = (struct transaction_value){.value = state_entry_value(k.entry), .type = k.entry->type};
    }
    *type = now.value != NULL ? now.type : map->kind->row_type;
    *expires_at_ms = now.expires_at_ms;
    struct known_row row = {.value = now.value,
        .replaced = own && now.value == NULL ? value_of_row_type(map, &k.now) : NULL,
        .absence = now.null_row ? ABSENT_VALUE : NOT_ABSENT,
        .hidden = now.value == NULL && row_is_hidden(t, map, key, &k)};
    if (known && !known_row_exists(&row) && (row.hidden || !map->def->creates)) {
        /* No row is inserted. Unless a client has deleted the row, another program may have made it by now,
         * or have brought it back. */
        known = own || t->reads != NULL ||
                (row.hidden && (t->request->progress.row_loads > 0 || transaction_reads_key(t, key))) ||
                (lookup_marks(t, &k) & CHANGED_DELETES) != 0;
    }
    row.blind = !known;
    return row;
}

bool known_row_may_be_gone(struct transaction *t, struct bytes key, const struct known_row *row)
{
    if (!row->hidden || write_set_find(&t->writes, key) != NULL) {
        return false;
    }
    const struct key_lookup *k = transaction_lookup(t, key);
    return k->state == KEY_ABSENT && (k->pending != NULL || !k->entry->absent) &&
           (lookup_marks(t, k) & CHANGED_DELETES) == 0;
}

bool known_row_may_have_expired(struct transaction *t, const struct map *map, struct bytes key)
{
    if (map->def->sql_expires == NULL || map_starts_cascades(map) ||
        t->context->state.level < LEVEL_REMAKES || write_set_find(&t->writes, key) != NULL ||
        transaction_known_read(t, key) != NULL) {
        return false;
    }
    const struct key_lookup *k = transaction_lookup(t, key);
    if (!key_must_load(k) || k->pending != NULL) {
        return false;
    }
    if (k->entry == NULL || !k->entry->pinned) {
        return true;
    }
    /* Not if our own expiry is in the future: a rewind may still have to write it. */
    uint64_t expires_at_ms = state_entry_expires_at_ms(k->entry);
    return !state_entry_dirty(k->entry) && expires_at_ms != 0 && expires_at_ms <= t->stamp_ms;
}
