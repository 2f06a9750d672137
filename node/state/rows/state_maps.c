/* What a change of the mappings does to the entries. Dirty and retained ones are replicated, and are
 * converted at once. Clean ones can be many millions: they become outdated, and are dropped step by step.
 * In the table, "given up" means that the retention ends, and a rewind counts the row as lost.
 *
 *   the key's table    a dirty entry                                      a retained one
 *   stays              keeps the fields that are still mapped             keeps them, too
 *   is new             writes the fields it has; a delete is dropped      is given up
 *                      if it was created as a new key, it only inserts,
 *                      unless it has only increments: those are added
 *   is another one     goes to the quarantine; a delete is dropped        is given up
 *   is wb.entry again  goes there as a whole                              is given up
 *
 * What does not reach the table for which it was written is recorded (state_dropped.h); below level 7, sums
 * for a column that is no longer written count in state.lost.rows. Additions follow their counters. If a
 * row's table changes, its sums become fields such as "+visits", which no mapping has: the text of a counter
 * in the copy must never be written as the counter's value. */
#include <stdlib.h>
#include <string.h>

#include "node/state/rows/state_collections.h"
#include "node/state/state_internal.h"
#include "node/state/state_table.h"
#include "proto/base/check.h"
#include "proto/fields.h"

void state_classify(struct state *s, struct state_entry *e)
{
    const struct map *map = maps_find(s->maps, state_entry_key(e));
    if (e->unlisted && e->has_value) {
        s->keys.unlisted--;
    } else if (e->has_value) {
        s->keys.listed_in[state_entry_database(e)]--;
    }
    e->maps_epoch = s->maps_epoch;
    e->mapped = map != NULL;
    e->unlisted = map != NULL ? !map->def->listed : key_is_inner(state_entry_key(e));
    if (e->unlisted && e->has_value) {
        s->keys.unlisted++;
    } else if (e->has_value) {
        s->keys.listed_in[state_entry_database(e)]++;
    }
}

/* Does a key mean the same row under both mappings? A renamed table still counts as the same table if its
 * mapping has the same id. */
static bool maps_share_rows(const struct map *from, const struct map *to)
{
    const Wbmap__Map *a = from->def, *b = to->def;
    bool same = from->n_keys == to->n_keys && from->kind->appended == to->kind->appended &&
                (strcmp(a->sql_table, b->sql_table) == 0 ||
                    (a->id == b->id && (a->table_oid == 0 || a->table_oid == b->table_oid)));
    for (uint32_t i = 0; same && i < to->n_keys; i++) {
        same = bytes_equal(from->fields[i].name, to->fields[i].name) ||
               a->fields[i]->number == b->fields[i]->number;
    }
    return same && bytes_equal(from->prefix, to->prefix) && from->kind->row_type == to->kind->row_type;
}

/* The field of @from that has become field @i of @to: the one with the same name, or else the one of the same
 * column. NULL: the field is new. */
static const struct map_field *field_before(const struct map *from, const struct map *to, uint32_t i)
{
    if (to->kind->row_type == VALUE_STRING) {
        return &from->fields[from->n_keys];
    }
    const struct map_field *found = map_find_field(from, to->fields[i].name);
    for (uint32_t k = 0; found == NULL && k < from->n_fields; k++) {
        const struct map_field *field = &from->fields[k];
        if (field->def->number != 0 && field->def->number == to->fields[i].def->number &&
            from->def->table_oid == to->def->table_oid && map_find_field(to, field->name) == NULL) {
            found = field;
        }
    }
    return found;
}

/* Replace the value of @row by one with the fields @texts. The entry may move. If the new value would be too
 * large, keep the old one, and mark it CHANGED_UNCHECKED so that the flush checks whether it fits. */
static void row_set_texts(struct state *s, struct state_row *row, const struct bytes *texts)
{
    struct state_entry *e = row->entry;
    const struct map *map = row->map;
    struct buf value = {0};
    map_join_value(map, texts, &value);
    if (value.len <= map->kind->row_bytes_max) {
        /* The converted copy is no fresher than the old one. */
        bool maybe_changed = e->maybe_changed;
        unsigned doubt_epoch = e->doubt_epoch;
        row->entry = state_assign(s, e, e->type, value_create(buf_bytes(&value)), e->version,
            map->def->sql_expires != NULL ? state_entry_expires_at_ms(e) : 0);
        row->entry->maybe_changed = maybe_changed;
        row->entry->doubt_epoch = doubt_epoch;
    } else {
        row->changed |= CHANGED_UNCHECKED;
    }
    buf_deinit(&value);
}

/* A mask with both a delete and a later write means "send all columns". Replace the delete by the bits of the
 * old mapping's columns, so that columns which the new mapping adds are not sent. Counters have their bits
 * already, or in an addition. */
static void row_spell_out_delete(const struct state_entry *e, uint64_t *changed_columns)
{
    const struct map *map = e->pin->row->map;
    if (e->has_value && (*changed_columns & CHANGED_DELETES) != 0) {
        *changed_columns =
            (*changed_columns & ~CHANGED_DELETES) | (map->field_bits & ~map->sum_bits) | CHANGED_EXPIRY;
    }
    if (map->def->sql_expires == NULL) {
        *changed_columns &= ~CHANGED_EXPIRY;
    }
}

/* Bring the counters of @row, whose masks are those of its new mapping, into the form of state_additions.h. A
 * column that was no counter before was set by each write, and by a delete. */
static void row_convert_counters(struct state *s, struct state_row *row, const struct field_change *changes)
{
    uint64_t sum_bits = row->map->sum_bits;
    state_additions_convert(s, row, changes);
    if ((row->changed & CHANGED_DELETES) != 0 && row->last_copy == NULL) {
        row->changed |= sum_bits;
    }
    if ((row->kept & CHANGED_DELETES) != 0 && row->last_copy == NULL) {
        row->kept |= sum_bits;
    }
    if ((row->kept & sum_bits) != 0) {
        /* The id of a merged record is later than the row's flush. */
        const uint64_t batch = row->flushed_in != 0 ? row->flushed_in : row->entry->pin->flushed->id;
        state_additions_note_set(s, row, row->kept & sum_bits, batch);
        row->kept &= ~sum_bits;
    }
}

/* Might the new field of @change make something else of a write than the old one would have? A write that the
 * old field compares with the row can be set instead only if the copy, which has @text, knows that row. */
static bool write_needs_old_merge(
    const struct state_row *row, struct field_change change, const struct sum *due, struct bytes text)
{
    const struct map_merge *from = change.from->merge, *to = change.to->merge;
    if (due != NULL && state_field_change_drops_floor(change, due)) {
        struct sum count;
        bool is_known = !row->blind && text.data != NULL && sum_parse(change.from, text, true, &count);
        return !is_known || amount_compare(count.added, due->bound) == 0;
    }
    return row->blind && !to->only_inserted && (due == NULL || !sum_adds(due)) &&
           (from->only_inserted || (due != NULL && merge_compares(from) && !merge_has_sums(to)));
}

/* Give up the unflushed writes of @e that the mapping @to cannot make. Returns the old bits of those that
 * write_needs_old_merge has found. */
static uint64_t row_give_up_unmapped_fields(
    struct state *s, const struct state_entry *e, const struct map *to)
{
    const struct state_row *row = e->pin->row;
    const struct map *from = row->map;
    uint64_t unmapped = from->field_bits | (to->def->sql_expires == NULL ? CHANGED_EXPIRY : 0), unfit = 0;
    struct sums sums;
    struct bytes texts[MAP_FIELDS_MAX];
    state_row_sums(row, &sums);
    map_split_value(from, state_entry_key(e),
        e->has_value ? value_bytes(state_entry_value(e)) : bytes_of(NULL, 0), texts);
    for (uint32_t i = to->n_keys; i < to->n_fields && s->level >= LEVEL_DROP_RECORDS; i++) {
        const struct field_change change = {field_before(from, to, i), &to->fields[i]};
        if (change.from == NULL) {
            continue;
        }
        const struct sum *due = sums_find(&sums, change.from->bit);
        /* A row that exists does not get a write of `once`. Increments wait in quarantine instead. */
        bool may_be_ignored = change.to->merge->only_inserted && !change.from->merge->only_inserted &&
                              (row->changed & CHANGED_NEW) == 0 && (due == NULL || !sum_adds(due));
        if (write_needs_old_merge(row, change, due, texts[change.from - from->fields])) {
            unfit |= change.from->bit;
        } else if (!may_be_ignored && state_field_change_keeps(change, due)) {
            unmapped &= ~change.from->bit;
        }
    }
    state_give_up(
        s, e, unmapped, DROP_MAPPING, "the new mapping does not write these fields in the same way");
    return unfit;
}

static void row_convert_own_copy(struct state *s, struct state_row *row, const struct map *to)
{
    struct bytes before[MAP_FIELDS_MAX], texts[MAP_FIELDS_MAX];
    const struct row_copy now = {state_entry_expires_at_ms(row->entry), state_entry_value(row->entry)};
    const struct row_copy old = own_copy_restore(
        row->map, state_entry_key(row->entry), *row->own_copy, now, row->changed | CHANGED_MADE);
    map_split_value(row->map, state_entry_key(row->entry), value_bytes(old.value), before);
    CHECK(map_split_key(to, state_entry_key(row->entry), texts));
    for (uint32_t i = to->n_keys; i < to->n_fields; i++) {
        const struct map_field *field = field_before(row->map, to, i);
        texts[i] = field != NULL ? before[field - row->map->fields] : bytes_of(NULL, 0);
    }
    struct buf value = {0};
    map_join_value(to, texts, &value);
    const uint64_t expires_at_ms = to->def->sql_expires != NULL ? old.expires_at_ms : 0;
    state_own_copy_keep(s, row, (struct row_copy){expires_at_ms, value_create(buf_bytes(&value))});
    buf_deinit(&value);
    value_unref(old.value);
}

/* Convert the value and the masks of @e to the mapping @to, under which its key means the same row. */
static void row_convert(struct state *s, struct state_entry *e, const struct map *to)
{
    if (e->pin->row->own_copy != NULL) {
        row_convert_own_copy(s, e->pin->row, to);
    }
    uint64_t deletes = state_row_follows_delete(e->pin->row) ? e->pin->row->changed & CHANGED_DELETES : 0;
    row_spell_out_delete(e, &e->pin->row->changed);
    e->pin->row->changed |= deletes; /* a remake takes nothing from the old row, not even the new columns */
    row_spell_out_delete(e, &e->pin->row->kept);
    uint64_t unfit = row_give_up_unmapped_fields(s, e, to);
    uint64_t converted = to->def->sql_expires != NULL ? CHANGED_FLAGS : CHANGED_FLAGS & ~CHANGED_EXPIRY;
    const struct state_row old = *e->pin->row;
    uint64_t unnamed = 0, omitted = 0;
    struct state_row *row = e->pin->row;
    struct bytes before[MAP_FIELDS_MAX], texts[MAP_FIELDS_MAX];
    struct bytes value = e->has_value ? value_bytes(state_entry_value(e)) : bytes_of(NULL, 0);
    map_split_value(old.map, state_entry_key(e), value, before);
    CHECK(map_split_key(to, state_entry_key(e), texts));
    bool incomplete = old.incomplete;
    struct field_change changes[SUMS_BITS] = {0};
    row->map = to;
    state_collection_remove_row(s, row);
    state_collection_add_row(s, row);
    row->changed &= CHANGED_FLAGS; /* keep the flags; the bits of fields are translated below */
    row->kept &= CHANGED_FLAGS;
    row->nulls &= NULLS_EXPIRY;
    for (uint32_t i = to->n_keys; i < to->n_fields; i++) {
        const struct map_field *field = field_before(old.map, to, i);
        if (field == NULL) {
            texts[i] = bytes_of(NULL, 0);
            incomplete = true;
            continue;
        }
        texts[i] = before[field - old.map->fields];
        if ((field->bit & unfit) != 0) {
            incomplete = true;
            continue;
        }
        if ((old.nulls & (field->bit | NULLS_ALL)) != 0) {
            row->nulls |= to->fields[i].bit;
        }
        unnamed |= (state_row_past(row)->unnamed & field->bit) != 0 ? to->fields[i].bit : 0;
        omitted |= (state_row_past(row)->omitted & field->bit) != 0 ? to->fields[i].bit : 0;
        if (field->bit != 0) {
            changes[__builtin_ctzll(field->bit)] = (struct field_change){field, &to->fields[i]};
        }
        if (!state_field_change_keeps((struct field_change){field, &to->fields[i]}, NULL)) {
            continue;
        }
        converted |= to->fields[i].merge->only_inserted && !field->merge->only_inserted ? 0 : field->bit;
        if ((old.changed & field->bit) != 0) {
            row->changed |= to->fields[i].bit;
        }
        if ((old.kept & field->bit) != 0) {
            row->kept |= to->fields[i].bit;
        }
    }
    if (row->extra != NULL) {
        row->extra->past.unnamed = unnamed;
        row->extra->past.omitted = omitted;
    }
    if ((old.kept & ~converted) != 0 && s->level >= LEVEL_DROP_RECORDS) {
        state_count_trimmed(s, e->pin->flushed, 1, LOSS_DROPPED); /* a rewind cannot write these again */
    }
    row_convert_counters(s, row, changes);
    if (e->has_value) {
        row_set_texts(s, row, texts);
    }
    row->revived = old.revived;
    if (old.blind) {
        state_row_mark_blind(row);
    } else {
        state_row_request_reload(s, row, incomplete);
    }
}

static char sum_mark(const struct map_field *field)
{
    if (!merge_compares(field->merge)) {
        return field->merge->follows ? '=' : '+';
    }
    return field->merge->bound == BOUND_AT_LEAST ? '>' : '<';
}

/* The dirty row @e is leaving its table. Make its value say what its additions would have done. The entry may
 * move. */
static struct state_entry *row_spell_out_additions(struct state *s, struct state_entry *e)
{
    const struct state_row *row = e->pin->row;
    const struct map *map = row->map;
    if (map->kind->appended && !state_row_has_due_addition(row) && (row->changed & CHANGED_UNCHECKED) == 0) {
        return state_assign(
            s, e, VALUE_STRING, NULL, e->version, 0); /* the event must not be inserted again */
    }
    if (!e->has_value || (row->changed & CHANGED_UNCHECKED) != 0) {
        return e;
    }
    struct sums sums;
    state_row_sums(row, &sums);
    /* The other fields of a blind copy are only defaults. */
    uint64_t omitted = ((row->blind ? map->field_bits : map->sum_bits) & ~row->changed) | sums.counters;
    if (omitted == 0) {
        return e;
    }
    struct bytes texts[MAP_FIELDS_MAX];
    struct buf value = {0}, name = {0};
    uint32_t count = 0;
    map_split_value(map, state_entry_key(e), value_bytes(state_entry_value(e)), texts);
    fields_begin(&value);
    for (uint32_t i = 0; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        const struct sum *sum = sums_find(&sums, field->bit);
        char room[SUM_TEXT_BYTES];
        if (sum != NULL) {
            buf_clear(&name);
            buf_printf(&name, "%c%s", sum_mark(field), field->def->name);
            fields_add(&value, buf_bytes(&name), sum_print(field, sum, room));
            count++;
        } else if ((omitted & field->bit) == 0 && texts[i].data != NULL) {
            fields_add(&value, field->name, texts[i]);
            count++;
        }
    }
    fields_end(&value, count);
    CHECK(!value.failed && !name.failed);
    if (value.len <= LIMIT_EVENT_BYTES) {
        e = state_assign(
            s, e, VALUE_HASH, value_create(buf_bytes(&value)), e->version, state_entry_expires_at_ms(e));
    }
    buf_deinit(&value);
    buf_deinit(&name);
    return e;
}

/* @row was state_pin.counted. Make it what a WB.ADD of its numbers would have made. False, and no change: it
 * has other fields than counters, or its table's row may have expired, which only a load can tell. */
static bool row_adopt_increments(struct state *s, struct state_row *row)
{
    const struct map *map = row->map;
    if (!map_allows(map, MAP_USE_ADD) || map->collections != NULL || map->def->sql_expires != NULL ||
        state_row_misfit(row->entry) != NULL) {
        return false;
    }
    struct bytes texts[MAP_FIELDS_MAX];
    char rooms[MAP_FIELDS_MAX][SUM_TEXT_BYTES];
    struct sums sums;
    sums_init(&sums);
    map_split_value(map, state_entry_key(row->entry), value_bytes(state_entry_value(row->entry)), texts);
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        struct sum sum;
        if (texts[i].data == NULL) {
            texts[i] = field->initial;
        } else if (field->merge->adds && sum_parse(field, texts[i], true, &sum)) {
            sums_add(&sums, field->bit, &sum);
            texts[i] = sum_apply(field, field->initial, &sum, rooms[i]);
        } else {
            return false;
        }
    }
    if (sums.counters == 0) {
        return false;
    }
    const uint64_t marks = map_marks(map, MAP_WRITE_ADD);
    if (marks != 0 && map->default_bounds != 0) {
        sums.inserted = CHANGED_MADE | (map->default_bounds & ~sums.counters);
    }
    row->entry->pin->created = false;
    row_set_texts(s, row, texts);
    struct sums_room room;
    if (marks != 0) {
        state_apply_changed_columns(s, state_entry_key(row->entry), marks);
    }
    state_apply_sums(s, state_entry_key(row->entry), sums_encode(&sums, &room), true);
    sums_room_deinit(&room);
    return true;
}

/* Turn the dirty entry @e into a row of the mapping that now covers its key. @refused: it was written for
 * another table, and must not reach this one. A delete gets an empty mask, because it was not meant for this
 * table. */
static void row_adopt(struct state *s, struct state_entry *e, bool refused)
{
    state_row_attach(s, e);
    struct state_row *row = e->pin->row;
    struct bytes texts[MAP_FIELDS_MAX];
    if (maps_find_collection(s->maps, state_entry_key(e)) != NULL) {
        refused = true; /* only its members can be rows */
    }
    const bool counted = e->pin->counted && e->has_value;
    e->pin->counted = false;
    if (counted && !refused && row_adopt_increments(s, row)) {
        return;
    }
    if (e->has_value && row->map->kind->appended) {
        struct bytes stream;
        uint64_t stamp_ms;
        /* While the event had no mapping, a database may have come back that has it. */
        if (!map_split_event_key(row->map, state_entry_key(e), &stream, &stamp_ms) ||
            state_event_precedes_rewind(s, e)) {
            refused = true;
        }
        /* Under an earlier mapping, any batch may have carried the event. */
        state_addition_append(s, row, bytes_of(NULL, 0), s->flush.newest_batch > 0 ? 1 : 0, 0);
    }
    if (e->has_value) {
        row->changed = CHANGED_MADE;
        if (state_entry_expires_at_ms(e) != 0) {
            row->changed |= CHANGED_EXPIRY;
        }
        if (state_row_misfit(e) != NULL) {
            row->changed |= CHANGED_UNCHECKED;
        }
        if (refused) {
            row->changed |= CHANGED_UNCHECKED | CHANGED_REFUSED;
        }
    }
    if (e->has_value && e->type == row->map->kind->row_type) {
        map_split_value(row->map, state_entry_key(e), value_bytes(state_entry_value(e)), texts);
        for (uint32_t i = row->map->n_keys; i < row->map->n_fields; i++) {
            uint64_t bit = row->map->fields[i].bit;
            if (texts[i].data != NULL && bit != 0) {
                row->changed |= bit;
            } else if (texts[i].data != NULL) {
                row->changed |= CHANGED_UNCHECKED | CHANGED_REFUSED; /* the field is read-only */
            }
        }
        if ((row->changed & CHANGED_UNCHECKED) == 0) {
            row_set_texts(s, row, texts);
        }
    }
    if (row->entry->pin->created && row->changed != 0 && !row->map->kind->appended) {
        row->changed |= CHANGED_NEW | CHANGED_UNCHECKED;
    }
    state_row_request_reload(s, row, true);
}

/* Can a last copy (state_last_copy.h) be sent under @to as it is? */
static bool maps_share_fields(const struct map *from, const struct map *to)
{
    bool same = from->n_fields == to->n_fields &&
                (from->def->sql_deleted == NULL) == (to->def->sql_deleted == NULL) &&
                (from->def->sql_expires == NULL) == (to->def->sql_expires == NULL);
    for (uint32_t i = 0; same && i < to->n_fields; i++) {
        same = bytes_equal(from->fields[i].name, to->fields[i].name) &&
               from->fields[i].bit == to->fields[i].bit && from->fields[i].merge == to->fields[i].merge;
    }
    return same;
}

/* Adapt the dirty or retained entry @e to the current mappings. It may move, or be freed. */
static void entry_remap(struct state *s, struct state_entry *e)
{
    const struct map *from = e->pin->row != NULL ? e->pin->row->map : NULL;
    const struct map *to = maps_find(s->maps, state_entry_key(e));
    state_classify(s, e);
    if (from == NULL && to == NULL) {
        return;
    }
    if (from != NULL && to != NULL && from->hash == to->hash) {
        e->pin->row->map = to;
        return;
    }
    if (state_entry_quarantine(e) != NULL) {
        e->pin->quarantine->refused_version = 0; /* as if the key was written since: it is retried soon */
    }
    bool shared = from != NULL && to != NULL && maps_share_rows(from, to);
    if (shared && !e->has_value && s->level >= LEVEL_DROP_RECORDS && to->def->broken == NULL) {
        /* A delete that was to mark its row must not remove it. */
        shared = from->def->sql_deleted == NULL || to->def->sql_deleted != NULL;
    }
    if (from != NULL && (!shared || !maps_share_fields(from, to))) {
        state_last_copy_give_up(
            s, e->pin->row, DROP_MAPPING, "the row was deleted, and its mapping has changed");
    }
    if (shared && state_row_misfit(e) == NULL && maps_find_collection(s->maps, state_entry_key(e)) == NULL) {
        row_convert(s, e, to);
    } else if (!state_apply_forget(s, state_entry_key(e), e->version)) {
        if (state_entry_flushed(e) != NULL) {
            state_unretain_lost(s, e);
        }
        if (!e->has_value) {
            state_give_up(s, e, DROP_ALL_COLUMNS, DROP_MAPPING, "this delete was sent under another mapping");
        } else if (to == NULL && (e->pin->row->changed & CHANGED_UNCHECKED) == 0) {
            state_give_up(
                s, e, DROP_ALL_COLUMNS, DROP_MAPPING, "unmapped: the write is in table entry instead");
        }
        if (from != NULL) {
            e = row_spell_out_additions(s, e);
        }
        state_row_detach(s, e);
        if (to != NULL) {
            row_adopt(s, e, from != NULL && !shared);
        }
    }
}

static bool maps_have_definition(const struct maps *maps, uint64_t hash)
{
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        if (maps->all[i].hash == hash) {
            return true;
        }
    }
    return false;
}

/* Must the clean copies be dropped when @new replaces @old? Not if the only difference is that mappings have
 * become broken: their rows cannot be loaded, so the old copies are better than none. */
static bool maps_outdate_copies(const struct maps *old, const struct maps *new)
{
    if (maps_generation(old) != maps_generation(new) || maps_count(old) != maps_count(new)) {
        return true;
    }
    for (uint32_t i = 0; i < maps_count(new); i++) {
        if (new->all[i].def->broken == NULL && !maps_have_definition(old, new->all[i].hash)) {
            return true;
        }
    }
    return false;
}

void state_apply_maps(struct state *s, struct maps *maps)
{
    CHECK(s->flush.batch_count == 0 && "mappings change when the fence has settled all batches");
    state_aside_resume_all(s);
    struct maps *old = s->maps;
    s->maps = maps;
    if (maps_outdate_copies(old, maps)) {
        s->maps_epoch++;
    }
    list_for_each (link, tmp, &s->flush.queue) {
        entry_remap(s, state_queue_entry(link));
    }
    list_for_each (link, tmp, &s->quarantine.rows) {
        entry_remap(s, list_entry(link, struct state_quarantine, link)->entry);
    }
    state_quarantine_recount(s);
    list_for_each (record, next_record, &s->retained.batches) {
        list_for_each (link, tmp, &list_entry(record, struct retained_batch, link)->places) {
            struct state_entry *e = state_retained_entry(link);
            if (!state_entry_dirty(e)) {
                entry_remap(s, e);
            }
        }
    }
    state_additions_sort(s);
    state_recount_tables(s);
    s->quarantine.changes++;
    maps_unref(old);
}

void state_outdate_copies(struct state *s)
{
    CHECK(s->flush.batch_count == 0 && s->aside.n_waiting == 0);
    s->maps_epoch++;
    list_for_each (link, tmp, &s->flush.queue) {
        state_queue_entry(link)->maps_epoch = s->maps_epoch;
    }
    list_for_each (link, tmp, &s->quarantine.rows) {
        list_entry(link, struct state_quarantine, link)->entry->maps_epoch = s->maps_epoch;
    }
    list_for_each (record, next_record, &s->retained.batches) {
        list_for_each (link, tmp, &list_entry(record, struct retained_batch, link)->places) {
            state_retained_entry(link)->maps_epoch = s->maps_epoch;
        }
    }
}

static void collect_address(void *addresses, const struct state_entry *e)
{
    uintptr_t address = (uintptr_t)e;
    buf_append(addresses, &address, sizeof address);
}

uint64_t state_drop_outdated(struct state *s, uint64_t cursor, uint32_t steps)
{
    struct buf addresses = {0};
    cursor = state_table_scan(s->table, cursor, steps, collect_address, &addresses);
    CHECK(!addresses.failed);
    for (size_t at = 0; at < addresses.len; at += sizeof(uintptr_t)) {
        uintptr_t address;
        memcpy(&address, addresses.data + at, sizeof address);
        struct state_entry *e = (struct state_entry *)address;
        if (state_entry_outdated(s, e)) {
            state_drop(s, e);
        } else {
            e->maps_epoch = s->maps_epoch;
        }
    }
    buf_deinit(&addresses);
    if (cursor == 0) {
        s->has_foreign = false;
    }
    return cursor;
}
