#include "node/state/rows/state_own_copy.h"

#include <stdlib.h>

#include "node/state/state_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

uint64_t row_copy_bytes(const struct row_copy *copy)
{
    return copy == NULL
               ? 0
               : state_alloc_bytes(sizeof *copy) + state_alloc_bytes(value_alloc_bytes(copy->value->len));
}

void row_copy_destroy(struct row_copy *copy)
{
    if (copy != NULL) {
        value_unref(copy->value);
        free(copy);
    }
}

void state_own_copy_end(struct state *s, struct state_row *row)
{
    if (row->own_copy != NULL) {
        s->memory.bytes -= row_copy_bytes(row->own_copy);
        row_copy_destroy(row->own_copy);
        row->own_copy = NULL;
    }
}

void state_own_copy_keep(struct state *s, struct state_row *row, struct row_copy copy)
{
    INVARIANT(row->entry->has_value && row->last_copy == NULL);
    state_own_copy_end(s, row);
    row->own_copy = xmalloc(sizeof copy);
    *row->own_copy = copy;
    s->memory.bytes += row_copy_bytes(row->own_copy);
}

bool own_copy_is_needed(const struct map *map, uint64_t changed_columns)
{
    if ((changed_columns & CHANGED_UNCHECKED) != 0) {
        return false; /* no row is merged into such a value, which may not even be a row */
    }
    return (changed_columns & CHANGED_MADE) != 0 ||
           ((changed_columns & CHANGED_BARE) != 0 && map->once_bits != 0);
}

struct row_copy own_copy_make(
    const struct map *map, struct bytes key, struct row_copy copy, uint64_t changed_columns)
{
    const uint64_t unnamed = (changed_columns & CHANGED_MADE) == 0 ? map->once_bits & ~changed_columns : 0;
    if (unnamed == 0) {
        return (struct row_copy){copy.expires_at_ms, value_create(value_bytes(copy.value))};
    }
    struct bytes texts[MAP_FIELDS_MAX];
    map_split_value(map, key, value_bytes(copy.value), texts);
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        texts[i] = (map->fields[i].bit & unnamed) != 0 ? map->fields[i].initial : texts[i];
    }
    struct buf joined = {0};
    map_join_value(map, texts, &joined);
    copy.value = value_create(buf_bytes(&joined));
    buf_deinit(&joined);
    return copy;
}

void state_apply_own_copy(struct state *s, struct bytes key)
{
    const struct state_entry *e = s->level >= LEVEL_OWN_COPIES ? state_find(s, key) : NULL;
    struct state_row *row = state_entry_present(e) ? state_entry_row(e) : NULL;
    if (row != NULL && row->own_copy == NULL && own_copy_is_needed(row->map, row->changed | row->batched) &&
        (((row->changed | row->batched) & (CHANGED_DELETES | CHANGED_NEW)) == 0 ||
            map_keeps_deleted_columns(row->map))) {
        const struct row_copy copy = {state_entry_expires_at_ms(e), state_entry_value(e)};
        state_own_copy_keep(s, row, own_copy_make(row->map, key, copy, row->changed | row->batched));
    }
}

/* Without CHANGED_MADE, the own copy may be a blind one of an old row, and its other fields mere defaults. */
static bool insert_takes_own_text(const struct map_field *field, struct bytes own, uint64_t changed_columns)
{
    if ((changed_columns & field->bit) != 0) {
        return field->merge->only_inserted && !map_insert_lacks_text(field, own);
    }
    return (changed_columns & CHANGED_MADE) != 0 && !field->merge->adds;
}

struct row_copy own_copy_restore(const struct map *map, struct bytes key, struct row_copy own,
    struct row_copy now, uint64_t changed_columns)
{
    struct bytes texts[MAP_FIELDS_MAX], newer[MAP_FIELDS_MAX];
    if ((changed_columns & (CHANGED_DELETES | CHANGED_NEW)) != 0) { /* the commands replace the whole row */
        changed_columns |= (map->field_bits & ~map->once_bits) | CHANGED_EXPIRY;
    }
    map_split_value(map, key, value_bytes(own.value), texts);
    map_split_value(map, key, value_bytes(now.value), newer);
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        if (!insert_takes_own_text(&map->fields[i], texts[i], changed_columns)) {
            texts[i] = newer[i];
        }
    }
    struct buf joined = {0};
    map_join_value(map, texts, &joined);
    const bool takes_own_expiry = (changed_columns & (CHANGED_MADE | CHANGED_EXPIRY)) == CHANGED_MADE;
    const struct row_copy updated = {
        .expires_at_ms = takes_own_expiry ? own.expires_at_ms : now.expires_at_ms,
        .value = value_create(joined.len <= LIMIT_VALUE_BYTES ? buf_bytes(&joined) : value_bytes(now.value))};
    buf_deinit(&joined);
    return updated;
}

struct row_copy state_row_copy_to_send(const struct state_row *row)
{
    const struct state_entry *e = row->entry;
    struct row_copy now = {state_entry_expires_at_ms(e), state_entry_value(e)};
    CHECK(now.value != NULL);
    if (row->own_copy == NULL) {
        now.value = value_create(value_bytes(now.value));
        return now;
    }
    return own_copy_restore(row->map, state_entry_key(e), *row->own_copy, now, row->changed | row->batched);
}
