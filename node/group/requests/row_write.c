#include "node/group/requests/row_write.h"

#include <stdarg.h>
#include <stdio.h>
#include <strings.h>

#include "node/group/requests/column_text.h"
#include "node/group/requests/key_spelling.h"
#include "proto/fields.h"

enum { SHOWN_NAME_BYTES = 64 };

__attribute__((format(printf, 2, 3))) static bool row_refuse(struct row_write *w, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(w->refusal, sizeof w->refusal, format, args);
    va_end(args);
    value_unref(w->value);
    w->value = NULL;
    return false;
}

static bool row_refuse_unknown(struct row_write *w, struct bytes name)
{
    const struct map *map = w->map;
    const char *text = (const char *)name.data;
    int shown = name.len < SHOWN_NAME_BYTES ? (int)name.len : SHOWN_NAME_BYTES;
    for (uint32_t i = 0; i < map->n_fields; i++) {
        if (map->fields[i].name.len == name.len &&
            strncasecmp(map->fields[i].def->name, text, name.len) == 0) {
            return row_refuse(w, "no column of %s is mapped to the field \"%.*s\"; did you mean \"%s\"?",
                map->def->sql_table, shown, text, map->fields[i].def->name);
        }
    }
    return row_refuse(w, "no column of %s is mapped to the field \"%.*s\"; `wbclient maps` lists the fields",
        map->def->sql_table, shown, text);
}

static bool row_check_rights(struct row_write *w)
{
    const Wbmap__Map *def = w->map->def;
    if (map_allows(w->map, MAP_USE_EVENT)) {
        return row_refuse(w, "the key is a stream of rows for %s, and takes only XADD", def->sql_table);
    }
    if (!def->writes) {
        return row_refuse(w, "the key is a row of %s, which is mapped with writes => false", def->sql_table);
    }
    if (w->sets_expiry && def->sql_expires == NULL) {
        return row_refuse(
            w, "the key is a row of %s, and cannot expire: wb.map needs expires => 'column'", def->sql_table);
    }
    if (w->value == NULL) {
        if (def->deletes) {
            return true;
        }
        return row_refuse(w,
            "the key is a row of %s, which is mapped with deletes => false; WB.FORGET drops the copy",
            def->sql_table);
    }
    if (w->type != w->map->kind->row_type) {
        return row_refuse(w, "the key is a row of %s, and must be a %s", def->sql_table,
            value_type_name(w->map->kind->row_type));
    }
    if (w->old == NULL && !w->null_row && !def->creates) {
        return row_refuse(w, "%s has no such row, and is mapped with creates => false", def->sql_table);
    }
    return true;
}

static bool row_refuse_key_field(struct row_write *w, const struct map_field *field)
{
    return row_refuse(w, "the field \"%s\" is part of the key of %s, and cannot be changed", field->def->name,
        w->map->def->sql_table);
}

static bool row_refuse_read_field(struct row_write *w, const struct map_field *field)
{
    return row_refuse(w, "the field \"%s\" of %s is mapped in reads, and cannot be written", field->def->name,
        w->map->def->sql_table);
}

/* A field that is part of the key, such as `id` of user:7, may be written only with its present value. So a
 * hash can be written back as it was read. @required: the field may not be missing either. */
static bool row_check_key_field(struct row_write *w, const struct map_field *field, bool required)
{
    struct bytes parts[MAP_KEY_FIELDS_MAX], text;
    map_split_key(w->map, w->key, parts);
    bool found = w->value != NULL && fields_find(value_bytes(w->value), field->name, &text);
    bool unchanged = found ? bytes_equal(text, parts[field - w->map->fields]) : !required;
    return unchanged || row_refuse_key_field(w, field);
}

static bool row_mark_changed_columns(struct row_write *w)
{
    const struct transaction_change *change = w->change;
    w->changed_columns = change->string ? w->map->field_bits : 0;
    unsigned checked_keys = 0;
    for (size_t i = 0; i < change->n_fields && w->map->kind->row_type == VALUE_HASH; i++) {
        const struct map_field *field = map_find_field(w->map, change->fields[i * change->step]);
        if (field == NULL) {
            continue; /* row_complete_hash refuses an unknown field, unless it was only deleted */
        }
        if (field->def->role == WBMAP__FIELD__ROLE__READ) {
            return row_refuse_read_field(w, field);
        }
        unsigned key_bit = field->bit == 0 ? 1U << (field - w->map->fields) : 0;
        if ((key_bit & ~checked_keys) != 0 && !row_check_key_field(w, field, true)) {
            return false;
        }
        checked_keys |= key_bit;
        w->changed_columns |= field->bit;
    }
    return true;
}

/* Add the increment @text to the sum of the counter @field. Nothing is rounded: the result would depend on
 * which increments share a flush. */
static bool row_add_increment(struct row_write *w, const struct map_field *field, struct bytes text)
{
    struct sum sum;
    int decimals = w->map->def->broken != NULL ? SUM_DECIMALS : sum_decimals_of(field->def);
    if (sum_parse(text, decimals, &sum)) {
        sums_add(w->sums, field->bit, sum);
        return true;
    }
    char needs[COLUMN_NEEDS_BYTES] = "a whole number";
    if (decimals > 0) {
        snprintf(needs, sizeof needs, "a number with at most %d decimals", decimals);
    } else if (decimals < 0) {
        snprintf(needs, sizeof needs, "a multiple of 1e%d", -decimals);
    }
    return row_refuse(w, "an increment of \"%s\" in %s must be %s, between -1e%d and 1e%d", field->def->name,
        w->map->def->sql_table, needs, SUM_INCREMENT_DIGITS, SUM_INCREMENT_DIGITS);
}

/* If the write increments a counter, the column is added to instead of changed. */
static bool row_mark_increment(struct row_write *w)
{
    uint64_t bit = w->changed_columns & w->map->counter_bits;
    if (bit == 0 || w->change->increment.data == NULL) {
        return true;
    }
    const struct map_field *field = w->map->fields;
    while (field->bit != bit) {
        field++;
    }
    w->changed_columns &= ~bit;
    return row_add_increment(w, field, w->change->increment);
}

static bool row_mark_all_columns(struct row_write *w)
{
    w->changed_columns = w->map->field_bits;
    for (uint32_t i = 0; i < w->map->n_keys && w->type == VALUE_HASH; i++) {
        if (!row_check_key_field(w, &w->map->fields[i], false)) {
            return false;
        }
    }
    return true;
}

static bool row_check_size(struct row_write *w)
{
    return w->value->len <= LIMIT_VALUE_BYTES ||
           row_refuse(w, "a row of %s can have at most %d bytes", w->map->def->sql_table, LIMIT_VALUE_BYTES);
}

/* Check that the column of @field can hold @text. Anything passes if the mapping is broken: its types are not
 * known. */
static bool row_check_text(struct row_write *w, const struct map_field *field, struct bytes text)
{
    char needs[COLUMN_NEEDS_BYTES];
    if (w->map->def->broken != NULL || column_may_hold(field->def, text, needs)) {
        return true;
    }
    return row_refuse(w, "the %s \"%s\" of %s takes %s%s", field->bit == 0 ? "key's column" : "field",
        field->def->name, w->map->def->sql_table, needs,
        text.len == 0 && w->type == VALUE_HASH ? "; for NULL, delete the field" : "");
}

/* Check the @texts of the changed columns and, for a new row, those of the key. */
static bool row_check_texts(struct row_write *w, const struct bytes *texts)
{
    const struct map *map = w->map;
    char refusal[LIMIT_REFUSAL_BYTES + 1];
    bool makes_row = w->old == NULL && !w->null_row;
    if (makes_row && key_is_misleading(map->owner, map, w->key, refusal)) {
        return row_refuse(w, "%s", refusal);
    }
    for (uint32_t i = 0; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        bool checked = i < map->n_keys ? makes_row : (w->changed_columns & field->bit) != 0;
        if (checked && texts[i].data != NULL && !row_check_text(w, field, texts[i])) {
            return false;
        }
    }
    return true;
}

/* Give the hash the form that a load would: the mapping's order, the key's fields, constant defaults. Then
 * check the result. */
static bool row_complete_hash(struct row_write *w)
{
    const struct map *map = w->map;
    bool is_partial = transaction_change_is_partial(w->change);
    struct bytes texts[MAP_FIELDS_MAX];
    struct bytes unknown = map_split_value(map, w->key, value_bytes(w->value), texts);
    if (unknown.data != NULL) {
        return row_refuse_unknown(w, unknown);
    }
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        if (is_partial && w->old == NULL && texts[i].data == NULL) {
            texts[i] = field->initial;
        } else if (!is_partial && field->bit == 0 &&
                   (w->old == NULL || !fields_find(value_bytes(w->old), field->name, &texts[i]))) {
            /* Ignore a read-only field that the client sent, so that a hash can be written back as read. */
            texts[i] = bytes_of(NULL, 0);
        }
    }
    struct buf hash = {0};
    map_join_value(map, texts, &hash);
    struct value *given = value_ref(w->value); /* `texts` point into it */
    if (!bytes_equal(buf_bytes(&hash), value_bytes(w->value))) {
        value_unref(w->value);
        w->value = value_create(buf_bytes(&hash));
    }
    buf_deinit(&hash);
    bool accepted = row_check_size(w) && row_check_texts(w, texts);
    value_unref(given);
    return accepted;
}

bool row_write_check(struct row_write *w)
{
    bool is_partial = transaction_change_is_partial(w->change);
    if (!row_check_rights(w)) {
        return false;
    }
    bool accepted =
        is_partial ? row_mark_changed_columns(w) && row_mark_increment(w) : row_mark_all_columns(w);
    if (!accepted) {
        return false;
    }
    if (w->change == NULL || w->change->expiry) {
        w->changed_columns |= CHANGED_EXPIRY;
    }
    if (w->value == NULL) {
        w->changed_columns = map_marks(w->map, MAP_WRITE_DELETE);
        return true;
    }
    enum map_write write = MAP_WRITE_PUT;
    if (w->absent) {
        write = MAP_WRITE_CREATE;
    } else if (w->old != NULL && is_partial) {
        write = MAP_WRITE_CHANGE;
    }
    w->changed_columns |= map_marks(w->map, write);
    if (w->type == VALUE_HASH) {
        return row_complete_hash(w);
    }
    struct bytes texts[MAP_FIELDS_MAX];
    map_split_value(w->map, w->key, value_bytes(w->value), texts);
    return row_check_texts(w, texts);
}

/* ---- Writes that are made from a list of fields ---- */

/* Put the @n fields of @pairs into @texts, which has the key's columns. Increments go into w->sums. */
static bool row_take_pairs(struct row_write *w, const struct bytes *pairs, size_t n, struct bytes *texts)
{
    const struct map *map = w->map;
    for (size_t i = 0; i < n; i++) {
        const struct map_field *field = map_find_field(map, pairs[2 * i]);
        struct bytes text = pairs[2 * i + 1].len > 0 ? pairs[2 * i + 1] : bytes_from_text("");
        if (field == NULL) {
            return row_refuse_unknown(w, pairs[2 * i]);
        }
        if (field->def->role == WBMAP__FIELD__ROLE__READ) {
            return row_refuse_read_field(w, field);
        }
        if (field->def->role == WBMAP__FIELD__ROLE__KEY) {
            if (!bytes_equal(text, texts[field - map->fields])) {
                return row_refuse_key_field(w, field);
            }
        } else if ((field->bit & map->counter_bits) != 0) {
            if (!row_add_increment(w, field, text)) {
                return false;
            }
        } else if ((w->changed_columns & field->bit) != 0) {
            return row_refuse(w, "the field \"%s\" is given twice", field->def->name);
        } else {
            texts[field - map->fields] = text;
            w->changed_columns |= field->bit;
        }
    }
    return true;
}

static void row_make_value(struct row_write *w, const struct bytes *texts)
{
    struct buf value = {0};
    map_join_value(w->map, texts, &value);
    w->value = value_create(buf_bytes(&value));
    buf_deinit(&value);
}

bool row_write_add(struct row_write *w, const struct bytes *pairs, size_t n)
{
    const struct map *map = w->map;
    struct bytes texts[MAP_FIELDS_MAX];
    struct bytes old = w->old != NULL ? value_bytes(w->old) : bytes_of(NULL, 0);
    if (!map->def->writes || w->type != map->kind->row_type ||
        map_split_value(map, w->key, old, texts).data != NULL) {
        return row_refuse(w, "the key is a row of %s, which %s", map->def->sql_table,
            map->def->writes ? "its earlier value does not fit: see `wbclient quarantine list`"
                             : "is mapped with writes => false");
    }
    for (uint32_t i = map->n_keys; w->old == NULL && i < map->n_fields; i++) {
        texts[i] = w->null_row ? bytes_of(NULL, 0) : map->fields[i].initial;
    }
    if (!row_take_pairs(w, pairs, n, texts)) {
        return false;
    }
    char rooms[MAP_WRITTEN_FIELDS_MAX][SUM_TEXT_BYTES];
    for (uint32_t i = map->n_keys, used = 0; i < map->n_fields; i++) {
        const struct sum *sum = sums_find(w->sums, map->fields[i].bit);
        if (sum != NULL) {
            texts[i] = sum_add_to_text(map->fields[i].def, texts[i], *sum, rooms[used++]);
        }
    }
    w->changed_columns |= map_marks(map, MAP_WRITE_ADD);
    row_make_value(w, texts);
    return row_check_size(w) && row_check_texts(w, texts);
}

bool row_write_event(struct row_write *w, const struct bytes *pairs, size_t n)
{
    const struct map *map = w->map;
    struct bytes texts[MAP_FIELDS_MAX];
    size_t bytes = 0;
    map_split_value(map, w->key, bytes_of(NULL, 0), texts);
    if (!row_take_pairs(w, pairs, n, texts)) {
        return false;
    }
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        bytes += texts[i].len;
    }
    if (bytes <= LIMIT_VALUE_BYTES) {
        row_make_value(w, texts);
    }
    if (w->value == NULL || w->value->len > LIMIT_EVENT_BYTES) {
        return row_refuse(w,
            "an event can have at most %d bytes of values, and %d with its names and its key",
            LIMIT_VALUE_BYTES, LIMIT_EVENT_BYTES);
    }
    w->changed_columns |= map_marks(map, MAP_WRITE_PUT);
    return row_check_texts(w, texts);
}
