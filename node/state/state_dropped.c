#include "node/state/state_dropped.h"

#include <inttypes.h>

#include "proto/fields_json.h"
#include "node/state/state_internal.h"
#include "node/state/state_split.h"
#include "proto/base/check.h"
#include "proto/base/integer.h"
#include "proto/maps/map_types.h"

static const char *const reason_words[] = {
    [DROP_ORPHAN] = "orphan",
    [DROP_DUPLICATE] = "duplicate",
    [DROP_MISSING] = "missing",
    [DROP_DELETED] = "deleted",
    [DROP_OPERATOR] = "operator",
    [DROP_MAPPING] = "mapping",
    [DROP_IN_DOUBT] = "in doubt",
    [DROP_INCOMPLETE] = "incomplete",
    [DROP_ERASED] = "erased",
};

/* ---- A record ---- */

struct bytes dropped_key(struct bytes key, uint64_t serial, struct inner_key *room)
{
    uint64_t hash = bytes_hash(key, serial);
    return inner_key_make(
        INNER_DROPPED, large_id_make(slot_of(key), hash >> 56, hash), (uint32_t)serial & 0xfffffff, room);
}

static void json_begin_member(struct buf *out, const char *name)
{
    if (out->data[out->len - 1] != '{') {
        buf_append_u8(out, ',');
    }
    fields_json_append_text(bytes_from_text(name), false, out);
    buf_append_u8(out, ':');
}

static void json_add_text(struct buf *out, const char *name, struct bytes text)
{
    json_begin_member(out, name);
    fields_json_append_text(text, false, out);
}

/* The key's columns, and the fields that @w sets. A write that may insert the row sets all that it has. */
static void record_add_fields(struct buf *out, const struct dropped_write *w)
{
    struct bytes texts[MAP_FIELDS_MAX];
    map_split_value(w->map, w->key, w->value != NULL ? value_bytes(w->value) : bytes_of(NULL, 0), texts);
    buf_printf(out, ",\"fields\":{");
    for (uint32_t i = 0; i < w->map->n_fields && (i < w->map->n_keys || w->value != NULL); i++) {
        const struct map_field *field = &w->map->fields[i];
        bool named = (w->changed_columns & field->bit) != 0;
        bool inserted = (w->changed_columns & CHANGED_MADE) != 0 && (field->bit & ~w->map->sum_bits) != 0;
        if (texts[i].data != NULL && (i < w->map->n_keys || named || inserted)) {
            json_begin_member(out, field->def->name);
            fields_json_append_text(texts[i], field->bit != 0 && field->def->type_oid == MAP_TYPE_BYTEA, out);
        } else if (named && !w->map->kind->appended) {
            json_begin_member(out, field->def->name);
            buf_printf(out, "null");
        }
    }
    buf_printf(out, "}");
}

/* A counter of `nonnegative` that falls and rises again also has a least result. A following text has the
 * value with which it has come. */
static void record_add_sums(struct buf *out, const struct dropped_write *w)
{
    buf_printf(out, ",\"sums\":{");
    for (uint32_t i = w->map->n_keys; i < w->map->n_fields && w->value != NULL; i++) {
        const struct map_field *field = &w->map->fields[i];
        const struct sum *sum = sums_find(&w->sums, field->bit);
        char room[SUM_TEXT_BYTES];
        if (sum == NULL) {
            continue;
        }
        struct bytes text = sum_print(field, sum, room);
        if (text.data != NULL) {
            json_begin_member(out, field->def->name);
            fields_json_append_text(text, sum->followed != 0 && field->def->type_oid == MAP_TYPE_BYTEA, out);
        }
        if (sum->followed != 0 || (field->merge->adds && sum->bound_kind != BOUND_NONE &&
                                      amount_compare(sum->bound, sum->added) > 0 &&
                                      amount_compare(sum->bound, (struct amount){0}) > 0)) {
            struct buf name = {0};
            buf_printf(&name, ">%s", field->def->name);
            json_add_text(out, (const char *)name.data, sum_print_bound(field, sum, room));
            buf_deinit(&name);
        }
    }
    buf_printf(out, "}");
}

/* Only the ids that are certainly older than the failover are left out. */
static void record_add_doubted(struct buf *out, const struct dropped_write *w)
{
    struct bytes texts[MAP_FIELDS_MAX];
    map_split_value(w->map, w->key, w->value != NULL ? value_bytes(w->value) : bytes_of(NULL, 0), texts);
    json_begin_member(out, "doubted");
    buf_printf(out, "{");
    for (uint32_t i = 0; i < w->map->n_fields; i++) {
        const struct map_field *field = &w->map->fields[i];
        int64_t id;
        if (field->def->sequence != 0 && (field->followed != NULL || !integer_parse(texts[i], &id) ||
                                             id_marks_doubt(w->doubts, field->def->sequence, id))) {
            json_begin_member(out, field->def->name);
            buf_printf(out, "true");
        }
    }
    buf_printf(out, "}");
}

/* The absent fields that an insert leaves NULL, as in table_value_of_new_row. Others get their DEFAULT. */
static void record_add_nulls(struct buf *out, const struct dropped_write *w)
{
    struct bytes texts[MAP_FIELDS_MAX];
    map_split_value(w->map, w->key, value_bytes(w->value), texts);
    json_begin_member(out, "nulls");
    buf_printf(out, "{");
    for (uint32_t i = w->map->n_keys; i < w->map->n_fields; i++) {
        const struct map_field *field = &w->map->fields[i];
        const uint64_t inserted_by = field->bit | (field->merge->adds ? 0 : CHANGED_MADE);
        if (texts[i].data == NULL && nulls_among(w->row->nulls, field->bit) != 0 &&
            (w->changed_columns & inserted_by) != 0) {
            json_begin_member(out, field->def->name);
            buf_printf(out, "true");
        }
    }
    buf_printf(out, "}");
}

static void record_add_evidence(struct buf *out, const struct dropped_write *w)
{
    buf_printf(out, ",\"evidence\":{");
    if (w->doubts != NULL) {
        record_add_doubted(out, w);
    } else if (w->row_goes_on) {
        buf_printf(out, "\"row_goes_on\":true");
    }
    if (w->value != NULL && !w->map->kind->appended) {
        record_add_nulls(out, w);
    }
    if (w->map->def->sql_created != NULL && state_row_past(w->row)->made_ms != 0) {
        json_begin_member(out, "made_ms");
        buf_printf(out, "%" PRIu64, state_row_past(w->row)->made_ms);
    }
    buf_printf(out, "}");
}

/* A value that is no row: as in wb.entry, unless it is larger than any row. */
static void record_add_whole_value(struct buf *out, const struct dropped_write *w)
{
    if (w->value->len > LIMIT_EVENT_BYTES || value_type_is_large(w->type)) {
        return;
    }
    json_begin_member(out, "fields");
    if (w->type == VALUE_STRING) {
        fields_json_append_text(value_bytes(w->value), false, out);
    } else {
        fields_json_append(w->type, value_bytes(w->value), out);
    }
}

struct value *dropped_value(const struct dropped_write *w, struct bytes record_key, uint64_t stamp_ms)
{
    struct buf json = {0};
    buf_printf(&json, "{\"dropped_at\":%" PRIu64 ",\"reason\":\"%s\",\"deleted\":%s", stamp_ms,
        reason_words[w->reason],
        (w->value == NULL && w->reason != DROP_INCOMPLETE) || w->remakes ? "true" : "false");
    json_add_text(&json, "id", record_key);
    json_add_text(&json, "key", w->key);
    if (w->detail != NULL) {
        json_add_text(&json, "detail", bytes_from_text(w->detail));
    }
    bool sets_expiry =
        w->map != NULL && w->map->def->sql_expires != NULL && (w->changed_columns & CHANGED_EXPIRY) != 0;
    if (w->value != NULL && (sets_expiry || (w->map == NULL && w->expires_at_ms != 0))) {
        buf_printf(&json, ",\"expires_at\":%" PRIu64, w->expires_at_ms);
    }
    if (w->map != NULL) {
        json_add_text(&json, "mapping", bytes_from_text(w->map->def->pattern));
        record_add_sums(&json, w);
    }
    if (w->map != NULL && (w->changed_columns & CHANGED_UNCHECKED) == 0) {
        record_add_fields(&json, w);
        if (w->row != NULL) {
            record_add_evidence(&json, w);
        }
    } else if (w->value != NULL) {
        record_add_whole_value(&json, w);
    }
    buf_printf(&json, "}");
    CHECK(!json.failed);
    struct value *value = value_create(buf_bytes(&json));
    buf_deinit(&json);
    return value;
}

/* ---- The writes of a key ---- */

enum drop_part { PART_ALL, PART_SENT, PART_UNSENT };

/* Set the changes of @w to a @part of those of @row, as far as they concern the @columns. False: there are
 * none. */
static bool select_changes(const struct state *s, const struct state_row *row, enum drop_part part,
    uint64_t columns, struct dropped_write *w)
{
    const struct map *map = row->map;
    uint64_t changed = part == PART_SENT ? row->batched : row->changed;
    if (w->value == NULL) {
        /* An expiry is no client's write. But an unflushed EXPIRE is one, and has led to this delete. */
        if ((changed & CHANGED_EXPIRED) != 0 && (changed & CHANGED_EXPIRY) != 0 &&
            s->level >= LEVEL_EXPIRY_RECORDS) {
            changed |= CHANGED_DELETED;
        }
        /* This database lacks the insert that the delete cancels, but the old primary may have it. */
        if (w->reason == DROP_IN_DOUBT && s->level >= LEVEL_CANCELLED_DELETE_RECORDS) {
            changed &= ~CHANGED_NEW;
        }
        w->changed_columns = changed & (columns | CHANGED_NEW);
        return (w->changed_columns & (CHANGED_DELETED | CHANGED_NEW)) == CHANGED_DELETED;
    }
    if (map->kind->appended) {
        changed |= CHANGED_MADE;
    } else if ((changed & CHANGED_DELETES) != 0) {
        changed |= map->field_bits & ~map->sum_bits;
    }
    if (s->level >= LEVEL_RECORD_EVIDENCE && !map->kind->appended) {
        if ((changed & CHANGED_DELETES) != 0) { /* the bit may be that of the deleted row */
            changed &= ~CHANGED_EXPIRY;
            changed |= state_row_columns_of_new_life(row->entry) & CHANGED_EXPIRY;
        } else if ((changed & columns & CHANGED_MADE) != 0 && !row->blind && w->expires_at_ms != 0) {
            changed |= CHANGED_EXPIRY; /* an insert has the expiry of the copy */
        }
    }
    const bool adds_set_member = (changed & columns & CHANGED_MADE) != 0 &&
                                 map->kind->key_type == VALUE_SET && s->level >= LEVEL_MEMBER_RECORDS;
    if (row->blind) {
        columns &= ~CHANGED_MADE; /* the other fields of the copy are only defaults */
    }
    w->changed_columns = changed & columns;
    w->remakes = (w->changed_columns & (CHANGED_DELETED | CHANGED_NEW)) == CHANGED_DELETED &&
                 map->field_bits != 0 && (state_row_follows_delete(row) || state_row_deletes_again(row));
    if (part == PART_SENT) {
        state_row_sent_sums(row, &w->sums);
    } else {
        state_row_due_sums(row, part == PART_UNSENT, &w->sums);
    }
    w->sums.counters &= columns & ~(changed | row->changed);
    return ((w->changed_columns | w->sums.counters) != 0 || adds_set_member) &&
           (!map->kind->appended || state_row_has_due_addition(row));
}

struct state_entry *state_add_record(struct state *s, const struct dropped_write *w, uint64_t serial)
{
    struct inner_key room;
    struct bytes key = dropped_key(w->key, serial, &room);
    state_apply_write(s, 0, key, VALUE_STRING, dropped_value(w, key, s->stamp_ms - w->earlier_ms), 0);
    s->records_made++;
    return state_find(s, key);
}

bool state_apply_erasure(struct state *s, struct bytes key)
{
    if (s->level < LEVEL_ERASURES || !state_owns_key(s, key)) {
        return false;
    }
    struct dropped_write w = {.reason = DROP_ERASED, .key = key};
    if (maps_find_collection(s->maps, key) == NULL && maps_find_stream(s->maps, key) == NULL) {
        w.map = maps_find(s->maps, key);
    }
    state_add_record(s, &w, s->applied_index);
    return true;
}

void state_give_up(struct state *s, const struct state_entry *e, uint64_t columns, enum drop_reason reason,
    const char *detail)
{
    if (s->level < LEVEL_DROP_RECORDS || !state_entry_dirty(e)) {
        return;
    }
    if (e->pin->row != NULL && columns == DROP_ALL_COLUMNS) {
        state_last_copy_give_up(s, e->pin->row, reason, detail);
    }
    const struct state_row *row = e->pin->row; /* also of a key that has just lost its mapping */
    struct dropped_write w = {.reason = reason,
        .detail = detail,
        .key = state_entry_key(e),
        .map = row != NULL ? row->map : NULL,
        .type = e->type,
        .value = state_entry_value(e),
        .expires_at_ms = state_entry_expires_at_ms(e)};
    if (s->level >= LEVEL_RECORD_EVIDENCE) {
        w.doubts = reason == DROP_IN_DOUBT ? &s->id_marks : NULL;
        w.row = row;
        w.row_goes_on = columns != DROP_ALL_COLUMNS;
    }
    const struct state_batch *batch = state_entry_batch(e);
    bool may_have_two_owners = reason == DROP_IN_DOUBT && row != NULL && (row->flags & PAST_WRITTEN) != 0;
    bool in_parts = row != NULL && (batch != NULL || (may_have_two_owners && !row->map->kind->appended));
    if (in_parts && select_changes(s, row, PART_SENT, columns, &w)) {
        /* An operator applies this record first, so it is the one that inserts a missing row. */
        for (uint32_t i = row->map->n_keys; batch == NULL && i < row->map->n_fields; i++) {
            const struct map_field *field = &row->map->fields[i];
            w.changed_columns |= field->merge->only_inserted ? row->changed & field->bit : 0;
        }
        w.earlier_ms = s->stamp_ms > 0 ? 1 : 0;
        struct state_entry *record = state_add_record(s, &w, batch != NULL ? batch->id : s->applied_index);
        w.earlier_ms = 0;
        if (batch != NULL) {
            state_tie(s, record); /* that keeps the record in the queue until the batch has ended */
        }
    }
    if (may_have_two_owners) {
        w.detail =
            "has writes that were never flushed: this may be for the old row, for a new one, or for both";
    }
    if (row == NULL || select_changes(s, row, in_parts ? PART_UNSENT : PART_ALL, columns, &w)) {
        state_add_record(s, &w, e->version + (s->applied_index << 32));
    }
}

void state_dropped_flushed(struct state *s, const struct state_entry *e)
{
    struct inner_key room;
    struct state_entry *record =
        state_find(s, dropped_key(state_entry_key(e), state_entry_batch(e)->id, &room));
    if (record != NULL && state_entry_queued(record)) {
        state_before_change(s, record);
        record = state_assign(s, record, VALUE_STRING, NULL, record->version, 0);
        CHECK(!record->has_value);
        state_flushed_count_trimmed(s, state_entry_batch(e)->id); /* a rewind cannot repeat these writes */
    }
}
