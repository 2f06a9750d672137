/* Writes dirty keys as JSON lines. Bytes that are not text are written in hexadecimal, in a member
 * NAME_hex. */
#include "node/rescue/rescue_file.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "node/state/rows/state_additions.h"
#include "node/state/rows/state_remake.h"
#include "node/state/state_aside.h"
#include "proto/base/utf8.h"
#include "proto/fields.h"
#include "proto/value_json.h"

/* Is @b UTF-8 without NUL? */
static bool file_bytes_are_text(struct bytes b)
{
    for (size_t at = 0, n; at < b.len; at += n) {
        n = utf8_character_bytes(b.data + at, b.len - at);
        if (n == 0 || b.data[at] == 0) {
            return false;
        }
    }
    return true;
}

static bool file_value_is_text(uint8_t type, struct bytes value)
{
    if (type == VALUE_STRING) {
        return file_bytes_are_text(value);
    }
    struct field field;
    for (size_t at = 0; fields_next(value, &at, &field);) {
        if (!file_bytes_are_text(field.name) || (type == VALUE_HASH && !file_bytes_are_text(field.value))) {
            return false;
        }
    }
    return true;
}

/* Add @value, which is of @type, to @record as @name, or as NAME_hex if @value is not text. */
static void file_set_value(json_t *record, const char *name, uint8_t type, struct bytes value)
{
    bool hex = !file_value_is_text(type, value);
    char full_name[16];
    snprintf(full_name, sizeof full_name, "%s%s", name, hex ? "_hex" : "");
    json_object_set_new(record, full_name, value_json(type, value, hex));
}

/* Is @e an event, a blind copy, or a row whose copy has a merged column that no client has set? An import of
 * the copy would overwrite such columns, and nobody could tell whether the database has an addition. */
static bool entry_needs_a_person(const struct state_entry *e)
{
    const struct state_row *row = state_entry_row(e);
    if (row == NULL || !e->has_value || ((row->changed | row->batched) & CHANGED_UNCHECKED) != 0) {
        return false;
    }
    struct sums sums;
    state_row_sums(row, &sums); /* they may be of a column that has left `adds` */
    return row->map->kind->appended || row->blind ||
           (row->map->sum_bits & ~(row->changed | row->batched)) != 0 || sums.counters != 0;
}

/* Add what clients have set in @e to @record as @name: with @once the fields that only an insert sets, and
 * else the key's columns and the other fields. */
static void file_set_fields(json_t *record, const char *name, const struct state_entry *e, bool once)
{
    const struct map *map = state_entry_row(e)->map;
    struct buf all = {0}, chosen = {0};
    uint64_t changed = state_describe_changes(state_entry_row(e), &all);
    json_t *nulls = json_object();
    uint32_t count = 0;
    fields_begin(&chosen);
    for (const struct map_field *field = map->fields; field < map->fields + map->n_fields; field++) {
        struct bytes text;
        if (field->merge->only_inserted != once) {
            continue;
        }
        if (fields_find(buf_bytes(&all), field->name, &text)) {
            fields_add(&chosen, field->name, text);
            count++;
        } else if ((changed & field->bit) != 0 && !once) {
            json_object_set_new(nulls, field->def->name, json_null());
        }
    }
    fields_end(&chosen, count);
    if (count > 0 || !once) {
        file_set_value(record, name, VALUE_HASH, buf_bytes(&chosen));
        json_object_update(json_object_get(record, name), nulls); /* NAME_hex gets none */
    }
    json_decref(nulls);
    buf_deinit(&chosen);
    buf_deinit(&all);
}

static void file_set_sums(json_t *record, const char *name, const struct state_entry *e, enum bound_kind part)
{
    struct buf hash = {0};
    state_describe_sums(e, part, &hash);
    if (hash.len > 0) {
        file_set_value(record, name, VALUE_HASH, buf_bytes(&hash));
    }
    buf_deinit(&hash);
}

/* Describe the changes of such an entry, with an error that makes an import refuse the line. */
static void file_set_changes(json_t *record, const struct state_entry *e)
{
    const struct map *map = state_entry_row(e)->map;
    const char *error = map->kind->appended ? "an event: see docs/operate/rescue.md"
                                            : "only the changes of a row: see docs/operate/rescue.md";
    json_object_set_new(record, "error", json_string(error));
    file_set_fields(record, "fields", e, false);
    file_set_fields(record, "once", e, true);
    file_set_sums(record, "sums", e, BOUND_NONE);
    file_set_sums(record, "at_least", e, BOUND_AT_LEAST);
    file_set_sums(record, "at_most", e, BOUND_AT_MOST);
    struct bytes stream;
    uint64_t stamp_ms;
    if (map->kind->appended && map_split_event_key(map, state_entry_key(e), &stream, &stamp_ms)) {
        json_object_set_new(record, "stamp_ms", json_integer((json_int_t)stamp_ms));
    }
}

static void file_add_key(FILE *out, const struct state_entry *e, const char *reason)
{
    json_t *record = json_object();
    file_set_value(record, "key", VALUE_STRING, state_entry_key(e));
    if (!e->has_value) {
        json_object_set_new(record, "error", json_string("the key was deleted, or has expired"));
    } else if (entry_needs_a_person(e)) {
        file_set_changes(record, e);
    } else if (value_type_has_members(e->type)) {
        json_object_set_new(record, "type", json_string(value_type_name(e->type)));
        file_set_value(record, "fields", e->type, value_bytes(state_entry_value(e)));
    } else if (e->type != VALUE_STRING) {
        file_set_value(record, "fields", VALUE_HASH, value_bytes(state_entry_value(e)));
    } else {
        file_set_value(record, "value", VALUE_STRING, value_bytes(state_entry_value(e)));
    }
    if (state_entry_row(e) != NULL && state_row_follows_delete(state_entry_row(e)) &&
        state_row_past(state_entry_row(e))->remake.expired_by_ms == 0 && !entry_needs_a_person(e)) {
        json_object_set_new(
            record, "error", json_string("the key was deleted before this write: delete its row first"));
    }
    if (key_is_inner_of(state_entry_key(e), INNER_DROPPED)) {
        json_object_set_new(record, "error", json_string("no key, but a record for wb.dropped"));
    } else if (value_type_is_large(e->type) || key_is_inner(state_entry_key(e))) {
        json_object_set_new(
            record, "error", json_string("a part of a large value: see docs/operate/rescue.md"));
    }
    if (e->has_value && state_entry_expires_at_ms(e) != 0) {
        json_object_set_new(record, "expires_at_ms", json_integer((json_int_t)state_entry_expires_at_ms(e)));
    }
    if (reason == NULL) {
        const struct state_quarantine *q = state_entry_quarantine(e);
        reason = q != NULL ? q->message : "the rescue was not complete";
    }
    file_set_value(record, "reason", VALUE_STRING, bytes_from_text(reason));
    (void)json_dumpf(record, out, JSON_COMPACT);
    putc('\n', out);
    json_decref(record);
}

struct dirty_keys {
    FILE *out;
    const char *reason;
    uint64_t n;
};

static void file_visit_key(void *data, const struct state_entry *e)
{
    struct dirty_keys *keys = data;
    const struct state_row *row = state_entry_row(e);
    if (!e->has_value && row != NULL && ((row->changed | row->batched) & CHANGED_DELETED) == 0) {
        return; /* skip a tombstone that is no client's delete: the next cluster checks the row's expiry */
    }
    if (state_entry_is_event(e) && !state_row_has_due_addition(row)) {
        return; /* the database has it, or a rewind has counted it as lost */
    }
    keys->n++;
    if (keys->out != NULL) {
        file_add_key(keys->out, e, keys->reason);
    }
}

uint64_t rescue_file_add_dirty_keys(FILE *out, const struct state *state, const char *reason)
{
    struct dirty_keys keys = {.out = out, .reason = reason};
    /* A key in a batch can also be in one of the other lists, and is then visited there. */
    list_for_each (it, next, &state->flush.batches) {
        list_for_each (place, next_place, &list_entry(it, struct state_batch, link)->places) {
            const struct state_entry *e = state_batch_entry(place);
            if (!state_entry_queued(e) && state_entry_quarantine(e) == NULL && !state_entry_waiting(e)) {
                file_visit_key(&keys, e);
            }
        }
    }
    list_for_each (it, next, &state->flush.queue) {
        file_visit_key(&keys, state_queue_entry(it));
    }
    list_for_each (it, next, &state->aside.waiting) {
        file_visit_key(&keys, list_entry(it, struct state_aside, waiting)->pin->entry);
    }
    list_for_each (it, next, &state->quarantine.rows) {
        const struct state_entry *e = list_entry(it, struct state_quarantine, link)->entry;
        if (!state_entry_queued(e)) { /* a key that was written during its retry was visited in the queue */
            file_visit_key(&keys, e);
        }
    }
    return keys.n;
}

uint64_t rescue_file_add_undecided_keys(
    FILE *out, const struct state *state, const struct progress *progress, const char *reason)
{
    struct dirty_keys keys = {.out = out, .reason = reason};
    state_progress_visit_undecided(state, progress, file_visit_key, &keys);
    return keys.n;
}
