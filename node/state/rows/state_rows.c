/* The masks of changed columns of mapped rows. A write adds to state_row.changed; a batch moves that to
 * `batched`; a completed flush moves that to `kept`; a rewind moves it back to `changed`. */
#include "node/state/rows/state_rows.h"

#include <stdio.h>

#include "node/state/rows/state_collections.h"
#include "node/state/state_internal.h"
#include "proto/base/check.h"

/* The SQLSTATE of a row that this code refuses, without asking the database. */
#define SQLSTATE_MISFIT "WB005"

void state_row_attach(struct state *s, struct state_entry *e)
{
    e->pin->row = pool_alloc(s->memory.rows);
    *e->pin->row = (struct state_row){
        .mark = e->pin->row->mark, .entry = e, .map = maps_find_of_mapped(s->maps, state_entry_key(e))};
    list_init(&e->pin->row->additions);
    list_init(&e->pin->row->reload);
    state_collection_add_row(s, e->pin->row);
    s->memory.bytes += STATE_ROW_BYTES;
}

struct row_extra *state_row_extend(struct state *s, struct state_row *row)
{
    if (row->extra == NULL) {
        s->memory.bytes -= pool_bytes(s->memory.row_extras);
        row->extra = pool_alloc(s->memory.row_extras);
        s->memory.bytes += pool_bytes(s->memory.row_extras);
        *row->extra = (struct row_extra){.mark = row->extra->mark, .row = row};
        list_init(&row->extra->undone);
        list_init(&row->extra->siblings);
    }
    return row->extra;
}

static void row_free_extra(struct state *s, struct state_row *row)
{
    if (row->extra != NULL) {
        list_remove(&row->extra->undone);
        s->memory.bytes -= pool_bytes(s->memory.row_extras);
        pool_free(row->extra);
        s->memory.bytes += pool_bytes(s->memory.row_extras);
    }
}

void state_row_detach(struct state *s, struct state_entry *e)
{
    if (e->pin->row != NULL) {
        state_last_copy_end(s, e->pin->row);
        state_own_copy_end(s, e->pin->row);
        state_additions_give_up(s, e->pin->row);
        list_remove(&e->pin->row->reload);
        state_collection_remove_row(s, e->pin->row);
        row_free_extra(s, e->pin->row);
        pool_free(e->pin->row);
        e->pin->row = NULL;
        s->memory.bytes -= STATE_ROW_BYTES;
    }
}

static void row_want_reload(struct state *s, struct state_row *row)
{
    /* The key of a collection has an entry only if it was written before the mapping. It has no row. */
    if (list_empty(&row->reload) && maps_find_collection(s->maps, state_entry_key(row->entry)) == NULL) {
        list_push_back(&s->reloads, &row->reload);
    }
}

void state_row_request_reload(struct state *s, struct state_row *row, bool incomplete)
{
    if (row->map->kind->read_back) {
        row->needs_reload = true;
        row->incomplete = incomplete;
        row_want_reload(s, row);
    }
}

void state_row_mark_blind(struct state_row *row)
{
    row->needs_reload = row->incomplete = row->blind = true;
}

/* A write with one of these marks may leave out fields that are to get their DEFAULT. */
#define BEGINS_ROW (CHANGED_MADE | CHANGED_DELETED | CHANGED_EXPIRED)

/* The copy of @row has all that the table's row has. So a field that it lacks is NULL. */
static void row_note_complete(const struct state *s, struct state_row *row)
{
    if (s->level >= LEVEL_INSERTED_NULLS && row->entry->has_value && !row->needs_reload &&
        ((row->changed | row->batched) & BEGINS_ROW) == 0) {
        row->nulls = NULLS_ALL;
    }
}

bool state_entry_has_defaults(const struct state_entry *e)
{
    const struct state_row *row = state_entry_row(e);
    if (!e->has_value || row == NULL) {
        return e->has_value && e->mapped;
    }
    return !row->needs_reload && list_empty(&row->reload) &&
           (!state_entry_dirty(e) || (row->nulls & NULLS_ALL) != 0);
}

void state_row_forget_omitted(struct state_row *row)
{
    if (row->extra != NULL) {
        row->extra->past.replaced_in = row->extra->past.omitted = 0;
    }
}

void state_row_clear_omitted(struct state_row *row)
{
    row->nulls |= state_row_past(row)->omitted;
    state_row_forget_omitted(row);
}

/* A whole value with the @changed_columns has replaced a value, in which the fields @nulls were NULL. Its own
 * insert would give the DEFAULT to all fields that it lacks. They are NULL if an earlier write inserts. */
static void row_note_replaced(
    struct state *s, struct state_row *row, uint64_t changed_columns, uint64_t nulls)
{
    const uint64_t columns = row->map->nullable_defaults & ~row->map->once_bits;
    const uint64_t lacking = state_row_lacking_fields(row, columns);
    const uint64_t omitted = lacking & changed_columns;
    const uint64_t left = lacking & nulls & ~changed_columns; /* of `highest` and the like */
    const struct state_batch *b = state_entry_batch(row->entry);
    const uint64_t batch = b != NULL ? b->id : row->flushed_in;
    if ((row->changed & (CHANGED_MADE | CHANGED_BARE)) != 0) {
        row->nulls |= omitted | (left & row->changed);
    } else if ((omitted | left) != 0 && batch != 0) { /* a clean copy has no batch: some replicas lack it */
        struct row_past *past = &state_row_extend(s, row)->past;
        past->replaced_in = batch;
        past->omitted = omitted | left | (past->omitted & ~changed_columns);
    }
}

static void row_note_nulls(struct state *s, struct state_row *row, uint64_t changed_columns)
{
    const uint64_t nulls = nulls_among(row->nulls, row->map->field_bits);
    if ((changed_columns & BEGINS_ROW) != 0 && row->last_copy == NULL) {
        /* A SET has CHANGED_MADE, too, but keeps the expiry of an existing row. */
        row->nulls &= (changed_columns & (CHANGED_DELETES | CHANGED_NEW)) == 0 ? NULLS_EXPIRY : 0;
    }
    if (s->level >= LEVEL_DEFAULTS_AFTER_DELETES && row->had_value && row->entry->has_value &&
        (changed_columns & (CHANGED_MADE | CHANGED_DELETED)) == CHANGED_MADE) {
        row_note_replaced(s, row, changed_columns, nulls);
    } else if ((changed_columns & BEGINS_ROW) != 0 && row->last_copy == NULL) {
        state_row_forget_omitted(row);
    }
    if ((changed_columns & CHANGED_CLEARS) != 0 && row->entry->has_value) {
        /* The mask also has the bits of other commands in the log entry. */
        const uint64_t spared = s->level >= LEVEL_ONCE_NOT_CLEARED ? row->map->once_bits : 0;
        row->nulls |= changed_columns & row->map->field_bits & ~spared;
    }
    if ((changed_columns & CHANGED_EXPIRY) != 0 && row->map->def->expires_by_default &&
        s->level >= LEVEL_REMOVED_EXPIRIES && row->entry->has_value && !row->entry->expires) {
        row->nulls |= NULLS_EXPIRY;
    }
}

uint64_t state_row_lacking_fields(const struct state_row *row, uint64_t columns)
{
    const struct map *map = row->map;
    columns &= map->field_bits;
    const struct value *value = columns != 0 ? state_entry_sent_value(row->entry) : NULL;
    if (value == NULL || (row->entry->has_value && row->entry->type != map->kind->row_type)) {
        return 0;
    }
    struct bytes texts[MAP_FIELDS_MAX];
    map_split_value(map, state_entry_key(row->entry), value_bytes(value), texts);
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        columns &= texts[i].data != NULL ? ~map->fields[i].bit : UINT64_MAX;
    }
    return columns;
}

/* A write with a value and the mark of a delete names all columns: see state_remake.h. */
static void row_note_unnamed(struct state *s, struct state_row *row, uint64_t changed_columns)
{
    if (row->entry->has_value && row->extra != NULL) {
        row->extra->past.unnamed &= (changed_columns & CHANGED_DELETES) != 0 ? 0 : ~changed_columns;
    } else if (!row->entry->has_value && s->level >= LEVEL_DEFAULTS_AFTER_DELETES &&
               map_deletes_rows(row->map)) {
        state_row_extend(s, row)->past.unnamed = row->map->computed_bits & row->map->field_bits;
    }
}

/* A load has found no row. Unless the flush inserts the whole copy, the unchanged fields of the copy are now
 * those of a new row: see find_unloaded_row. */
static void row_note_missing(struct state_row *row)
{
    uint64_t unflushed = row->changed | row->batched;
    if ((unflushed & CHANGED_MADE) == 0) {
        row->nulls = nulls_among(row->nulls, unflushed & row->map->field_bits) | (row->nulls & NULLS_EXPIRY);
    }
}

void state_apply_merged_row(struct state *s, struct bytes key)
{
    const struct state_entry *e = state_find(s, key);
    if (e != NULL && state_entry_row(e) != NULL && state_entry_flushed(e) != NULL) {
        row_note_complete(s, state_entry_row(e));
    }
}

void state_apply_revived(struct state *s, struct bytes key)
{
    const struct state_entry *e = state_find(s, key);
    if (state_entry_present(e) && state_entry_row(e) != NULL) {
        state_entry_row(e)->revived = true;
    }
}

void state_apply_changed_columns(struct state *s, struct bytes key, uint64_t changed_columns)
{
    struct state_entry *e = state_find(s, key);
    if (e != NULL && !e->mapped && (changed_columns & ~(CHANGED_NEW | CHANGED_COUNTED)) == 0) {
        e->pin->created = e->pin->created || (changed_columns & CHANGED_NEW) != 0;
        e->pin->counted = e->pin->created && (changed_columns & CHANGED_COUNTED) != 0;
        if (key_is_inner(key)) {
            e->pin->had_no_row = false; /* the write was blind */
        }
        return;
    }
    CHECK(e != NULL && state_entry_row(e) != NULL &&
          "a write is evaluated under the mappings with which it applies");
    struct state_row *row = state_entry_row(e);
    if (changed_columns == CHANGED_CLEARS) {
        row_note_missing(row);
        return;
    }
    row_note_nulls(s, row, changed_columns);
    row_note_unnamed(s, row, changed_columns);
    if (e->has_value) {
        state_additions_note_omitted(s, row, changed_columns);
    }
    changed_columns &= ~CHANGED_CLEARS;
    if (e->has_value && (row->changed | row->batched) != 0) {
        changed_columns &= ~CHANGED_EXPIRED; /* a script's blind SET that other writes have overtaken */
    }
    bool being_stored =
        s->level >= LEVEL_REMAKES && state_entry_batch(e) != NULL && (row->flags & PAST_STORING) != 0;
    if ((changed_columns & CHANGED_EXPIRED) != 0 && !being_stored &&
        ((row->changed | row->batched) & CHANGED_UNCHECKED) != 0) {
        /* Send nothing, and reload the row. The expired value was written before this mapping existed, and
         * never reached the table, so its expiry must not delete the row that the table may have. */
        row->changed = row->batched = 0;
        e->pin->created = false;
        state_additions_give_up(s, row);
        state_order_forget(row);
        state_row_request_reload(s, row, true);
        return;
    }
    if ((changed_columns & CHANGED_DELETED) != 0 && e->pin->created &&
        ((row->changed | row->batched) & CHANGED_UNCHECKED) != 0) {
        /* The key was created before this mapping existed, but the delete is meant for the table's row. */
        row->changed &= ~(CHANGED_NEW | CHANGED_UNCHECKED);
        row->batched &= ~(CHANGED_NEW | CHANGED_UNCHECKED);
        e->pin->created = false;
    }
    if ((changed_columns & CHANGED_DELETES) != 0 && row->last_copy == NULL) {
        changed_columns |= row->map->sum_bits; /* if the key is written again, its counters are set */
    }
    if (row->map->kind->appended) {
        state_addition_append(s, row, bytes_of(NULL, 0), 0, 0);
    }
    if (!e->has_value) {
        struct row_extra *extra = state_row_extend(s, row);
        extra->past.made_ms = 0;
        extra->deleted_stamp_ms = s->stamp_ms;
    } else if (row->map->def->sql_created != NULL && s->level >= LEVEL_ROW_BIRTHS &&
               state_row_past(row)->made_ms == 0 && (changed_columns & (CHANGED_MADE | CHANGED_BARE)) != 0) {
        state_row_extend(s, row)->past.made_ms = s->stamp_ms;
    }
    if (changed_columns != 0) {
        state_row_note_command(s, row);
    }
    state_remake_written(s, row, changed_columns);
    state_order_written(s, row, changed_columns);
    /* Tie a delete of an already queued key, so that the writes queued since go into the same batch. The key
     * keeps its old place, so the delete would otherwise overtake those writes, and could cascade to their
     * rows. */
    if ((changed_columns & CHANGED_DELETED) != 0 && state_entry_queued(e) &&
        e->pin->queued.first_dirty < s->applied_index &&
        (map_has_dependents(row->map) || s->level < LEVEL_UNTIED_DELETES)) {
        state_tie(s, e);
    }
}

void state_apply_row_gone(struct state *s, struct bytes key)
{
    const struct state_entry *e = state_find(s, key);
    if (state_entry_present(e) && state_entry_row(e) != NULL) {
        state_row_give_up(s, e, NULL);
    }
}

void state_row_give_up(struct state *s, const struct state_entry *e, const char *detail)
{
    if (state_entry_flushed(e) != NULL && e->pin->row->kept != 0) {
        state_count_trimmed(
            s, e->pin->flushed, 1, LOSS_DROPPED); /* a rewind cannot write these columns again */
    }
    state_give_up(s, e, DROP_ALL_COLUMNS, DROP_DELETED, detail);
    e->pin->row->changed = e->pin->row->batched = e->pin->row->kept = 0;
    state_additions_give_up(s, e->pin->row);
    state_order_forget(e->pin->row);
}

/* The counters of @row to which a flush adds. */
static uint64_t row_summed_counters(const struct state_row *row)
{
    struct sums sums;
    state_row_sums(row, &sums);
    return sums.counters;
}

static uint64_t columns_of_table(const struct map *map)
{
    return map->field_bits | (map->def->sql_expires != NULL ? CHANGED_EXPIRY : 0);
}

uint64_t state_row_columns_of_new_life(const struct state_entry *e)
{
    const uint64_t all = columns_of_table(e->pin->row->map);
    bool gets_default = e->pin->row->map->def->expires_by_default && state_entry_expires_at_ms(e) == 0 &&
                        (e->pin->row->nulls & (NULLS_ALL | NULLS_EXPIRY)) == 0;
    return gets_default ? all & ~CHANGED_EXPIRY : all;
}

/* Has @e had no flush since the last rewind? Its copy may then be all that is left of its row. */
static bool entry_was_dirty_at_rewind(const struct state *s, const struct state_entry *e)
{
    const struct state_pin *pin = e->pin;
    const uint64_t rewound_ms = s->rewinds.stamp_ms;
    return (state_entry_batch(e) != NULL && pin->batched.dirty_stamp_ms <= rewound_ms) ||
           (state_entry_queued(e) && pin->queued.dirty_stamp_ms <= rewound_ms) ||
           (pin->aside != NULL && pin->aside->dirty_stamp_ms <= rewound_ms) ||
           (pin->quarantine != NULL && pin->quarantine->dirty_stamp_ms <= rewound_ms);
}

uint64_t state_row_stale_fields(
    const struct state *s, const struct map *map, const struct state_row *row, uint64_t changed_columns)
{
    if (!map_builds_on_row(map) || map->kind->appended || map->kind->row_type != VALUE_HASH ||
        s->level < LEVEL_DEFAULTS_AFTER_DELETES ||
        (changed_columns & (CHANGED_MADE | CHANGED_UNCHECKED)) != CHANGED_MADE ||
        (row != NULL && entry_was_dirty_at_rewind(s, row->entry))) {
        return 0;
    }
    uint64_t bounds = 0;
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        bounds |= map->fields[i].merge->adds ? 0 : map->fields[i].bit & map->sum_bits;
    }
    return CHANGED_MADE | (bounds & ~changed_columns);
}

bool state_row_may_insert(const struct state_row *row, uint64_t changed_columns)
{
    return (changed_columns & CHANGED_MADE) != 0 ||
           ((changed_columns & CHANGED_BARE) != 0 && state_entry_flushed(row->entry) == NULL);
}

bool state_entry_is_to_be_inserted(const struct state_entry *e)
{
    const struct state_row *row = e != NULL ? state_entry_row(e) : NULL;
    return row != NULL && state_entry_sent_value(e) != NULL &&
           state_row_may_insert(row, row->changed | row->batched);
}

static uint64_t write_to_send(uint64_t changed_columns, uint64_t all)
{
    if ((changed_columns & (CHANGED_BARE | CHANGED_MADE)) == CHANGED_BARE) {
        return (changed_columns & (all | CHANGED_NEW)) | CHANGED_BARE | CHANGED_MADE;
    }
    return changed_columns & (all | CHANGED_MADE | CHANGED_NEW);
}

uint64_t state_row_last_writes(const struct state_entry *e)
{
    const struct state_row *row = e->pin->row;
    return row->last_copy != NULL
               ? write_to_send(row->batched | row_summed_counters(row), columns_of_table(row->map))
               : 0;
}

/* The mask with which the value of @e is sent, if the row is no remake. @all: the columns of its table. */
static uint64_t value_to_send(const struct state_entry *e, uint64_t all)
{
    const struct state_row *row = e->pin->row;
    uint64_t changed_columns = row->batched | row_summed_counters(row);
    /* If a transaction wrote the key after deleting it, the delete is not sent. All columns are sent instead,
     * so that none keeps its old value. Counters have their bits already, unless the database has the
     * delete. */
    if ((changed_columns & CHANGED_DELETES) != 0) {
        const bool keeps_expiry = row->map->def->expires_by_default && state_entry_expires_at_ms(e) != 0 &&
                                  (changed_columns & CHANGED_EXPIRY) == 0;
        const uint64_t spared = row->map->sum_bits | (keeps_expiry ? CHANGED_EXPIRY : 0);
        changed_columns &= ~CHANGED_EXPIRY; /* it may be that of the deleted row */
        changed_columns |= state_row_columns_of_new_life(e) & ~spared;
    }
    /* After a rewind, the mask has the delete and the bits of the deleted row, even if the database has the
     * new row, with the DEFAULTs that it has computed. */
    if ((changed_columns & CHANGED_MADE) != 0 && map_deletes_rows(row->map)) {
        changed_columns &=
            ~state_row_lacking_fields(row, state_row_past(row)->unnamed & row->map->computed_bits);
    }
    return write_to_send(changed_columns, all);
}

uint64_t state_row_to_send(const struct state_entry *e)
{
    const struct map *map = e->pin->row->map;
    if (map->kind->appended) {
        return state_row_has_due_addition(e->pin->row) ? CHANGED_MADE : 0;
    }
    uint64_t changed_columns = e->pin->row->batched;
    uint64_t all = columns_of_table(map);
    bool deleted = (changed_columns & CHANGED_DELETES) != 0;
    if (state_row_is_remake(e->pin->row)) {
        bool only_expired = ((changed_columns & CHANGED_DELETES) == CHANGED_EXPIRED ||
                                state_row_past(e->pin->row)->remake.expired_by_ms != 0) &&
                            !state_row_deletes_again(e->pin->row);
        return state_row_columns_of_new_life(e) | CHANGED_MADE |
               (only_expired ? CHANGED_EXPIRED : CHANGED_DELETED);
    }
    if (e->has_value) {
        return value_to_send(e, all);
    }
    if (!deleted) {
        return 0; /* others have deleted the row, or the delete is older than the mapping */
    }
    if ((changed_columns & CHANGED_NEW) != 0 && e->pin->row->last_copy == NULL) {
        return 0; /* we never inserted it, so a row with this key belongs to another program */
    }
    /* CHANGED_EXPIRED deletes a row only if its own expiry column has passed. If the expiry was changed since
     * the last flush, that column is out of date, so the delete must be unconditional. */
    if ((changed_columns & (CHANGED_DELETED | CHANGED_EXPIRY)) != 0) {
        return CHANGED_DELETED;
    }
    return map->def->sql_expires != NULL ? CHANGED_EXPIRED : 0;
}

const char *state_row_misfit(const struct state_entry *e)
{
    const struct map *map = e->pin->row->map;
    struct bytes texts[MAP_FIELDS_MAX];
    if (!e->has_value) {
        return NULL;
    }
    if (e->type != map->kind->row_type) {
        return "the value has another type";
    }
    if (state_entry_value_len(e) > map->kind->row_bytes_max) {
        return "the value is too large for a row";
    }
    if (state_entry_expires_at_ms(e) != 0 && map->def->sql_expires == NULL) {
        return "there is no column for the expiry";
    }
    bool unknown =
        map_split_value(map, state_entry_key(e), value_bytes(state_entry_value(e)), texts).data != NULL;
    return unknown ? "there is no column for one of the fields" : NULL;
}

/* Has @row a sum from the time when its column was a counter? */
static bool row_adds_to_no_counter(const struct state_row *row)
{
    struct sums sums;
    state_row_sums(row, &sums);
    for (uint32_t i = row->map->n_keys; sums.counters != 0 && i < row->map->n_fields; i++) {
        const struct map_field *field = &row->map->fields[i];
        const struct sum *sum = sums_find(&sums, field->bit);
        if (sum != NULL && !field->merge->adds && sum_adds(sum)) {
            return true;
        }
    }
    return false;
}

bool state_event_precedes_rewind(const struct state *s, const struct state_entry *e)
{
    struct bytes stream;
    uint64_t stamp_ms;
    return s->level >= LEVEL_EVENT_ORDER && state_entry_is_event(e) &&
           map_split_event_key(e->pin->row->map, state_entry_key(e), &stream, &stamp_ms) &&
           stamp_ms <= s->rewinds.stamp_ms;
}

/* Why @e must not be sent with the mask @changed_columns, or NULL. Only a write from before the current
 * mapping can be refused here: the leader has checked all others. */
static const char *row_refusal(const struct state *s, const struct state_entry *e, uint64_t changed_columns)
{
    const Wbmap__Map *def = e->pin->row->map->def;
    if (!def->writes || ((changed_columns & CHANGED_DELETES) != 0 && !def->deletes) ||
        ((changed_columns & CHANGED_MADE) != 0 && !def->creates)) {
        return "writes, creates or deletes is false";
    }
    if (e->has_value && (e->pin->row->batched & CHANGED_REFUSED) != 0) {
        return state_event_precedes_rewind(s, e)
                   ? "after a restore or failover, the table may already have this event; drop it from the "
                     "quarantine, and insert it from wb.dropped if the table lacks it"
                   : "it meant another row, or has a field of reads; drop it from the quarantine";
    }
    if (state_entry_sent_value(e) != NULL && row_adds_to_no_counter(e->pin->row)) {
        return "it adds to a column that is no longer in adds; put the column back, or set the field";
    }
    if ((e->pin->row->batched & CHANGED_UNCHECKED) != 0) {
        return state_row_misfit(e);
    }
    return NULL;
}

/* Move the mask of @e into its batch, or put @e into quarantine if it cannot be sent. The messages become
 * replicated state, so their text can change only with the feature level. */
static void row_begin_flush(struct state *s, struct state_entry *e)
{
    INVARIANT(e->pin->row->batched == 0 && "a row is in one batch at a time");
    const Wbmap__Map *def = e->pin->row->map->def;
    e->pin->row->batched = e->pin->row->changed;
    e->pin->row->changed = 0;
    state_remake_begun(e->pin->row);
    if (state_row_is_remake(e->pin->row)) {
        e->pin->row->batched |= e->pin->row->map->sum_bits; /* the row is made from the copy */
    }
    state_additions_close(s, e->pin->row);
    uint64_t changed_columns = state_row_to_send(e);
    state_order_begun(s, e->pin->row, changed_columns);
    if (changed_columns == 0) {
        return;
    }
    const char *refusal = row_refusal(s, e, changed_columns);
    if (def->broken != NULL) {
        state_apply_quarantine(s, e->pin->batch->id, state_entry_key(e),
            def->broken_sqlstate != NULL ? def->broken_sqlstate : SQLSTATE_MISFIT, def->broken);
    } else if (refusal != NULL) {
        char message[2 * STATE_FAULT_MESSAGE_MAX];
        snprintf(message, sizeof message,
            "the write is older than the mapping to %s, and does not fit it: %s", def->sql_table, refusal);
        state_apply_quarantine(s, e->pin->batch->id, state_entry_key(e), SQLSTATE_MISFIT, message);
    }
}

void state_rows_begin_flush(struct state *s, struct state_batch *b)
{
    if (b == NULL || maps_count(s->maps) == 0) {
        return;
    }
    list_for_each (link, tmp, &b->places) {
        if (state_entry_row(state_batch_entry(link)) != NULL) {
            row_begin_flush(s, state_batch_entry(link));
        }
    }
    state_remake_assign_rounds(s, b);
}

void state_row_flushed(struct state *s, struct state_row *row, bool exact)
{
    INVARIANT(state_entry_batch(row->entry) != NULL);
    /* A new row that was deleted before its flush leaves nothing to undo, unless the delete is soft. */
    bool sent = (row->batched & CHANGED_NEW) == 0 || (row->flags & (PAST_STORING | PAST_DELETING)) != 0;
    /* A rewind would write the kept columns from the copy. While a key is busy, its copy must therefore
     * follow what others write to them, even if it is blind. */
    bool keeps_others = (row->kept & ~row->batched) != 0;
    const bool is_deleted_since = s->level >= LEVEL_LAST_COPIES && (row->changed & CHANGED_DELETES) != 0;
    if (state_entry_sends_nothing(s, row->entry) || is_deleted_since) { /* its writes may be given up */
        state_dropped_flushed(s, row->entry);
    }
    if (state_row_past(row)->remake.batched != 0 && state_row_past(row)->remake.expired_by_ms != 0 &&
        s->level >= LEVEL_BLIND_EXPIRIES) {
        state_flushed_count_trimmed(s, state_entry_batch(row->entry)->id); /* see state_remake.h */
    }
    if ((row->batched & CHANGED_DELETES) != 0) {
        state_last_copy_end_if_hard(s, row);
    }
    row->missing = false;
    /* If the key was written again after a flushed delete, its copy still lacks the computed DEFAULTs. */
    const bool leaves_no_row = (row->flags & PAST_ENDING) != 0 && s->level >= LEVEL_DEFAULTS_AFTER_DELETES;
    state_order_flushed(s, row);
    if (sent) {
        row->kept |= row->batched & ~(CHANGED_UNCHECKED | CHANGED_REFUSED | CHANGED_MADE | CHANGED_NEW |
                                        CHANGED_BARE | row->map->sum_bits);
    }
    state_additions_store(s, row);
    const bool has_sent_copy = row->own_copy == NULL;
    if (own_copy_is_needed(row->map, row->batched) || !own_copy_is_needed(row->map, row->changed)) {
        state_own_copy_end(s, row);
    }
    row->batched = 0;
    if (row->extra != NULL) {
        row->extra->past.remake.batched = row->extra->past.remake.expired_by_ms = 0;
    }
    if (exact && has_sent_copy) {
        if (!leaves_no_row) {
            row_note_complete(s, row);
        }
    } else if ((!row->blind || keeps_others) && row->map->kind->read_back) {
        /* Block the copy until the reload. A key that was written again is exempt, or a busy key would never
         * be usable; the leader merges the loaded row into its copy. */
        if (!state_entry_queued(row->entry)) {
            row->needs_reload = true;
        }
        row_want_reload(s, row);
    }
}

void state_row_rewound(struct state *s, struct state_entry *e, bool undone)
{
    struct state_row *row = state_entry_row(e);
    if (row == NULL) {
        return;
    }
    state_own_copy_end(s, row);
    state_last_copy_end_if_hard(s, row);
    if (state_entry_flushed(e) == NULL && (row->changed & CHANGED_BARE) == 0) {
        row_note_complete(s, row); /* it was loaded, and then only updated */
    }
    if (undone && (row->kept & row->changed & row->map->field_bits) != 0) {
        state_row_extend(s, row)->overwritten_at = s->applied_index;
    }
    if (undone) {
        state_remake_put_back(row, row->kept);
        row->kept = 0;
    }
    if (state_entry_sent_value(e) != NULL && row->map->def->creates) {
        /* After a rewind, a missing row must be inserted again. But increments must not bring back a row
         * that this database has marked as deleted; if a command has done so, an addition says so. */
        bool may_only_add = row->blind || row->map->sum_bits != 0;
        row->changed |= may_only_add && state_row_guards_revival(s, row) ? CHANGED_BARE : CHANGED_MADE;
        if ((row->changed & (CHANGED_MADE | CHANGED_EXPIRED)) == CHANGED_EXPIRED && row->last_copy != NULL) {
            row->changed |= CHANGED_EXPIRY; /* else the inserted row would escape its delete, and live on */
        }
    }
}

void state_apply_reload(struct state *s, struct bytes key, uint64_t old_version, struct value *value,
    uint64_t version, uint64_t expires_at_ms)
{
    struct state_entry *e = state_find(s, key);
    if (e == NULL || state_entry_row(e) == NULL || state_entry_dirty(e) || e->version != old_version ||
        (value == NULL && e->has_value)) {
        value_unref(value);
        state_apply_forget(s, key, old_version);
        return;
    }
    if (value != NULL && !e->has_value) {
        /* After an expiry, the row was most likely never deleted, because its expiry had been extended. */
        bool only_expired = (e->pin->row->kept & CHANGED_DELETES) == CHANGED_EXPIRED;
        if (s->level >= LEVEL_LOSS_CAUSES && state_row_past(e->pin->row)->deleted_us != 0 && !only_expired) {
            state_count_trimmed(s, e->pin->flushed, 1, LOSS_DROPPED);
        }
        e->pin->row->kept = 0; /* the row exists again, so a rewind must not repeat our delete */
        state_additions_give_up(s, e->pin->row);
        state_order_forget(e->pin->row);
    }
    uint8_t type = value != NULL ? e->pin->row->map->kind->row_type : e->type;
    e = state_assign(s, e, type, value, version, expires_at_ms);
    e->loaded = true;
    row_note_complete(s, e->pin->row);
    list_remove(&e->pin->row->reload);
    INVARIANT(e->pin->row->own_copy == NULL);
    INVARIANT((e->pin->row->changed | e->pin->row->batched) == 0 && "a reload replaces no unflushed write");
}
