#include "node/group/requests/rows/omitted_fields.h"

#include "node/group/requests/rows/lacking_fields.h"

/* Those of the @added fields whose sum depends on whether it starts from NULL or from the DEFAULT. */
static uint64_t fields_not_from_zero(const struct map *map, uint64_t added)
{
    added &= map->nullable_defaults;
    for (uint32_t i = map->n_keys; added != 0 && i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        if (merge_needs_old_text(field->merge) || bytes_equal(field->initial, bytes_from_text("0"))) {
            added &= ~field->bit;
        }
    }
    return added;
}

/* The fields that are surely NULL if the copy of @key lacks them. */
static uint64_t find_known_nulls(struct transaction *t, const struct map *map, struct bytes key)
{
    const struct key_lookup *k = transaction_lookup(t, key);
    const struct state_row *row = k->entry != NULL ? state_entry_row(k->entry) : NULL;
    const uint64_t newest = k->pending != NULL ? k->pending->changed_columns : 0;
    const bool keeps_nulls = (overlay_changed_columns(&t->context->overlay, k->pending) & CHANGED_MADE) == 0;
    return ((newest & CHANGED_CLEARS) != 0 ? newest & ~map->once_bits : 0) |
           (row != NULL && keeps_nulls ? nulls_among(row->nulls, map->field_bits) : 0);
}

/* The omitted fields on which @row depends. A removal in the same write depends on all, since its mark would
 * clear them all. */
static uint64_t find_needed_fields(const struct row_write *row, const struct transaction_write *own)
{
    if (row_write_is_partial(row) && row->clears) {
        return own->pinned ? 0 : UINT64_MAX;
    }
    if (row->change != NULL && row->change->if_absent) {
        return row->changed_columns;
    }
    const bool increments = row->change != NULL && row->change->increment.data != NULL;
    return fields_not_from_zero(row->map, row->sums->counters | (increments ? row->changed_columns : 0));
}

/* Refuse @row if it depends on a field that a whole value of @t has omitted. @t cannot await its flush. */
static void refuse_after_whole_value(struct transaction *t, const struct row_write *row)
{
    const struct transaction_write *own = write_set_find(&t->writes, row->key);
    if (own == NULL || own->omitted == 0 || own->value == NULL) {
        return;
    }
    const struct transaction_value copy = {.value = own->value};
    const uint64_t needed = own->omitted & find_needed_fields(row, own);
    if (find_lacking_fields(row->map, row->key, &copy, needed).nullable != 0) {
        transaction_refuse(t,
            "a whole value for %s lacks a field with a DEFAULT: change its fields after the transaction",
            row->map->def->sql_table);
    }
}

void omitted_fields_await(struct transaction *t, const struct map *map, struct bytes key, uint64_t columns)
{
    columns &= map->kind->row_type == VALUE_HASH ? map->nullable_defaults : 0;
    if (columns == 0) {
        return;
    }
    const struct transaction_write *own = write_set_find(&t->writes, key);
    const uint64_t own_marks = own != NULL ? own->changed_columns : 0;
    const uint64_t logged = transaction_unflushed_marks(t, key);
    columns &=
        ((logged & CHANGED_MADE) != 0 ? logged : 0) | (row_awaits_reload(t, key) ? ~map->computed_bits : 0);
    columns &= (own_marks & CHANGED_DELETES) == 0 ? ~own_marks & ~find_known_nulls(t, map, key) : 0;
    struct transaction_value copy = {0};
    if (columns != 0) {
        transaction_find_copy(t, key, &copy);
    }
    if (copy.value != NULL && copy.type == VALUE_HASH &&
        find_lacking_fields(map, key, &copy, columns).nullable != 0) {
        transaction_need_stored_row(t, key);
    }
}

void omitted_fields_check_write(struct transaction *t, const struct row_write *row)
{
    refuse_after_whole_value(t, row);
    omitted_fields_await(t, row->map, row->key, fields_not_from_zero(row->map, row->sums->counters));
}
