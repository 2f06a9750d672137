#include "node/group/requests/rows/lacking_fields.h"

struct lacking_fields find_lacking_fields(
    const struct map *map, struct bytes key, const struct transaction_value *copy, uint64_t columns)
{
    struct lacking_fields lacking = {.nullable = copy->expires_at_ms == 0 ? columns & CHANGED_EXPIRY : 0};
    struct bytes texts[MAP_FIELDS_MAX];
    map_split_value(map, key, value_bytes(copy->value), texts);
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        if (texts[i].data == NULL) {
            *(field->def->not_null ? &lacking.not_null : &lacking.nullable) |= field->bit & columns;
        } else if (field->merge->adds) {
            lacking.counted |= field->bit & columns;
        }
    }
    return lacking;
}

/* May the unflushed writes of @key build on a copy that was never reloaded? The row's request for a reload is
 * in no snapshot, and ends with its retention, even while a write is on its way through the log. */
static bool writes_may_lack_reload(struct transaction *t, struct bytes key)
{
    const struct key_lookup *k = transaction_lookup(t, key);
    const struct state_entry *e = k->entry;
    if (!state_entry_present(e)) {
        return k->pending != NULL;
    }
    if (!state_entry_dirty(e) || transaction_row_has_defaults(t, key)) {
        return false;
    }
    const struct dirty_place *oldest = state_entry_batch(e) != NULL ? &e->pin->batched : &e->pin->queued;
    return e->pin->had_no_row || (oldest->first_dirty != 0 && oldest->first_dirty <= t->context->ready_index);
}

bool row_awaits_reload(struct transaction *t, struct bytes key)
{
    const struct state_entry *e = transaction_lookup(t, key)->entry;
    return writes_may_lack_reload(t, key) ||
           (state_entry_present(e) && state_entry_row(e) != NULL && !list_empty(&state_entry_row(e)->reload));
}
