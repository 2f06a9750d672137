/* What a transaction can know about the DEFAULTs of a mapped row. Constant ones are in the copy at once
 * (row_write.c). PostgreSQL computes the others at the flush, and the copy lacks them until its reload. */
#include "node/group/requests/rows/lacking_fields.h"
#include "node/group/requests/rows/omitted_fields.h"
#include "node/group/requests/rows/revived_rows.h"
#include "node/group/requests/rows/row_write.h"
#include "node/group/requests/transaction_internal.h"

/* Does @own, a write of @t, create its row as an addition or as a new member? Those lack `made`. */
static bool transaction_adds_row(
    struct transaction *t, const struct map *map, const struct transaction_write *own)
{
    const struct key_lookup *k = transaction_lookup(t, own->key);
    const bool adds_member = map->collections != NULL && (own->changed_columns & CHANGED_MADE) != 0 &&
                             !lookup_shows_hidden_row(t, map, k);
    return transaction_found_absent(t, own->key) &&
           (adds_member || (own->changed_columns & CHANGED_BARE) != 0);
}

/* Returns those of the @columns that the row will have although its copy lacks them. */
static uint64_t await_defaults(
    struct transaction *t, const struct map *map, struct bytes key, uint64_t columns, bool needs_values)
{
    struct transaction_value copy = {0};
    if ((columns & map->computed_bits) != 0) {
        transaction_find_copy(t, key, &copy);
    }
    if (copy.value == NULL || copy.type != map->kind->row_type) {
        return 0;
    }
    struct lacking_fields lacking = find_lacking_fields(map, key, &copy, columns & map->computed_bits);
    const struct transaction_write *own = write_set_find(&t->writes, key);
    const uint64_t logged = transaction_unflushed_marks(t, key);
    const uint64_t own_marks = own != NULL ? own->changed_columns : 0;
    const uint64_t named =
        ((logged & CHANGED_DELETES) == 0 ? logged : 0) | ((own_marks & CHANGED_DELETES) == 0 ? own_marks : 0);
    lacking.nullable &= ~named | map->once_bits;
    lacking.counted &= ~named;

    const struct state_entry *e = transaction_lookup(t, key)->entry;
    const bool unloaded =
        transaction_row_is_unborn(t, key) || row_awaits_reload(t, key) ||
        ((logged & CHANGED_BARE) != 0 && e != NULL && !transaction_row_has_defaults(t, key));
    /* A row that comes back, or that a transaction replaces, is updated: it gets NULL where it may. But the
     * sums of a row that comes back start from their DEFAULT. */
    const bool comes_back = lookup_may_hide_row(map, transaction_lookup(t, key));
    const uint64_t reset = (comes_back ? map->sum_bits : 0) | CHANGED_EXPIRY;
    const bool added = own != NULL && !own->blind && transaction_adds_row(t, map, own);
    const bool inserted = own != NULL && (own->made || added)
                              ? !comes_back && (own_marks & CHANGED_DELETES) == 0
                              : (logged & CHANGED_MADE) != 0 &&
                                    ((logged | own_marks) & CHANGED_DELETES) == 0 &&
                                    map->def->sql_deleted == NULL;
    const bool updates_row = transaction_lookup(t, key)->now.value != NULL;
    const uint64_t making = updates_row ? 0 : CHANGED_MADE | CHANGED_BARE;
    const uint64_t maybe = unloaded || (own_marks & making) != 0 ? lacking.nullable : 0;
    const uint64_t sure = lacking.not_null | (inserted ? maybe : maybe & reset);
    if (needs_values ? (lacking.not_null & ~own_marks) != 0 || (unloaded && (maybe | lacking.counted) != 0)
                     : unloaded && (maybe & ~sure) != 0) {
        transaction_need_stored_row(t, key);
    }
    return sure;
}

uint32_t transaction_await_fields(struct transaction *t, struct bytes key, const struct bytes *names,
    size_t n, size_t step, bool needs_values)
{
    const struct map *map = transaction_map(t, key);
    if (n > 0) {
        transaction_show_fields(t, key, names, n, step);
    }
    if (map == NULL || (map->computed_bits | map->nullable_defaults) == 0 ||
        maps_find_collection(map->owner, key) != NULL) {
        return 0;
    }
    const struct transaction_write *own = write_set_find(&t->writes, key);
    if (own != NULL && own->blind) {
        return 0; /* there is no row: see transaction_get */
    }
    uint64_t columns = 0;
    for (size_t i = 0; i < n; i++) {
        const struct map_field *field = map_find_field(map, names[i * step]);
        columns |= field != NULL ? field->bit : 0;
    }
    omitted_fields_await(t, map, key, columns);
    return (uint32_t)__builtin_popcountll(await_defaults(t, map, key, columns, needs_values));
}

void transaction_await_expiry(struct transaction *t, struct bytes key, struct transaction_value *now)
{
    const struct map *map = transaction_map(t, key);
    if (map != NULL && now->value != NULL && await_defaults(t, map, key, CHANGED_EXPIRY, true) != 0) {
        now->expires_at_ms = OPERATION_EXPIRES_AT_MAX_MS;
    }
}

/* May @row bring back a soft-deleted row that unflushed additions have missed? Their bounds must then not be
 * flushed with it. */
static bool write_may_revive_additions(struct transaction *t, const struct row_write *row)
{
    if (!row->old.blind || row->map->def->sql_deleted == NULL || (row->changed_columns & CHANGED_MADE) == 0) {
        return false;
    }
    const struct transaction_write *own = write_set_find(&t->writes, row->key);
    const uint64_t marks =
        transaction_unflushed_marks(t, row->key) | (own != NULL ? own->changed_columns : 0);
    return (marks & (CHANGED_MADE | CHANGED_BARE)) == CHANGED_BARE;
}

/* May unflushed writes of @key insert its row without having sums.inserted? They do if they are from an older
 * level or mapping. *@summed then gets the columns of their sums. */
static bool insert_is_undescribed(struct transaction *t, struct bytes key, uint64_t *summed)
{
    if ((transaction_unflushed_marks(t, key) & (CHANGED_MADE | CHANGED_BARE)) == 0) {
        return false;
    }
    const struct key_lookup *k = transaction_lookup(t, key);
    struct sums sums, due;
    sums_init(&sums);
    if (overlay_add_pending_sums(&t->context->overlay, k->pending, &sums) && k->entry != NULL &&
        state_entry_row(k->entry) != NULL) {
        state_row_due_sums(state_entry_row(k->entry), false, &due);
        sums_add_earlier(&sums, &due);
    }
    *summed = sums.counters;
    return sums.inserted == 0;
}

/* The sums.inserted of a write of @key that may insert its row, and that names the @columns. */
static uint64_t describe_insert(struct transaction *t, struct bytes key, uint64_t columns)
{
    const struct map *map = transaction_map(t, key);
    if (map == NULL || map->default_bounds == 0 || t->context->state.level < LEVEL_BOUNDS_MEET_DEFAULTS) {
        return 0;
    }
    uint64_t left = map->default_bounds & ~columns, summed;
    if (left != 0 && insert_is_undescribed(t, key, &summed)) {
        left &= ~summed;
    }
    return CHANGED_MADE | left;
}

void transaction_join_changes(
    struct transaction *t, struct transaction_write *w, uint64_t changed_columns, struct sums *sums)
{
    const uint64_t marks = transaction_join_marks(t, w, changed_columns, sums->counters);
    if ((marks & (CHANGED_MADE | CHANGED_BARE)) != 0) {
        sums->inserted = describe_insert(t, w->key, marks | sums->counters);
    }
    if ((sums->counters | sums->inserted) != 0) {
        struct sums_room room;
        sums_join(&w->sums, sums_encode(sums, &room), &t->writes.arena);
        sums_room_deinit(&room);
    }
}

/* Has @row a bound that loses against its DEFAULT, but that the insert would store as it is? */
static bool bound_must_follow_insert(struct transaction *t, const struct row_write *row)
{
    const struct map *map = row->map;
    const bool has_bound = (row->sums->counters & map->default_bounds) != 0;
    for (uint32_t i = map->n_keys; has_bound && i < map->n_fields; i++) {
        const struct sum *sum = sums_find(row->sums, map->fields[i].bit);
        if (sum != NULL && sum_loses_to_default(&map->fields[i], sum)) {
            uint64_t summed;
            return transaction_row_is_unborn(t, row->key) && insert_is_undescribed(t, row->key, &summed);
        }
    }
    return false;
}

void transaction_await_merge(struct transaction *t, const struct row_write *row)
{
    const struct map *map = row->map;
    const uint64_t computed = row->sums->counters & map->computed_bits;
    uint64_t compared = 0, added = 0;
    for (uint32_t i = map->n_keys; computed != 0 && i < map->n_fields; i++) {
        compared |= merge_compares(map->fields[i].merge) ? map->fields[i].bit & computed : 0;
        added |= map->fields[i].merge->adds ? map->fields[i].bit & computed : 0;
    }
    /* The flush of a delete would set such a counter from the copy, which lacks its DEFAULT. */
    const bool adds_after_delete = added != 0 && row->old.own != OWN_DELETE &&
                                   (transaction_unflushed_marks(t, row->key) & CHANGED_DELETES) != 0;
    if (adds_after_delete || bound_must_follow_insert(t, row) || write_may_revive_additions(t, row)) {
        transaction_need_stored_row(t, row->key);
    }
    omitted_fields_check_write(t, row);
    await_defaults(t, map, row->key, compared, true);
}
