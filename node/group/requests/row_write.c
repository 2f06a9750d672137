#include "node/group/requests/row_write.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

#include "node/group/requests/column_text.h"
#include "node/group/requests/key_spelling.h"
#include "proto/base/alloc.h"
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
    if (!def->writes) {
        return row_refuse(w, "the key is a row of %s, which is mapped with writes => false", def->sql_table);
    }
    if (w->expires && def->sql_expires == NULL) {
        return row_refuse(
            w, "the key is a row of %s, and cannot expire: wb.map needs expires => 'column'", def->sql_table);
    }
    if (w->value == NULL) {
        return def->deletes ||
               row_refuse(w,
                   "the key is a row of %s, which is mapped with deletes => false; WB.FORGET drops the copy",
                   def->sql_table);
    }
    if (w->type != map_value_type(w->map)) {
        return row_refuse(w, "the key is a row of %s, and must be a %s", def->sql_table,
            def->is_string ? "string" : "hash");
    }
    return w->old != NULL || w->null_row || def->creates ||
           row_refuse(w, "%s has no such row, and is mapped with creates => false", def->sql_table);
}

/* A field of the key may be set to what it is, so that a hash can be written back as it was read. */
static bool row_check_key_field(struct row_write *w, const struct map_field *field, bool required)
{
    struct bytes parts[MAP_KEY_FIELDS_MAX], text;
    map_split_key(w->map, w->key, parts);
    bool found = w->value != NULL && fields_find(value_bytes(w->value), field->name, &text);
    return (found ? bytes_equal(text, parts[field - w->map->fields]) : !required) ||
           row_refuse(w, "the field \"%s\" is part of the key of %s, and cannot be changed", field->def->name,
               w->map->def->sql_table);
}

static bool row_name_changed(struct row_write *w)
{
    const struct transaction_change *change = w->change;
    w->named = (change->string ? w->map->field_bits : 0) | (change->expiry ? NAMED_EXPIRY : 0);
    unsigned checked_keys = 0;
    for (size_t i = 0; i < change->n_fields && !w->map->def->is_string; i++) {
        const struct map_field *field = map_find_field(w->map, change->fields[i * change->step]);
        if (field == NULL) {
            continue; /* refused later if it was set */
        }
        if (field->def->role == WBMAP__FIELD__ROLE__READ) {
            return row_refuse(w, "the field \"%s\" of %s is mapped in reads, and cannot be written",
                field->def->name, w->map->def->sql_table);
        }
        unsigned key_bit = field->bit == 0 ? 1U << (field - w->map->fields) : 0;
        if ((key_bit & ~checked_keys) != 0 && !row_check_key_field(w, field, true)) {
            return false;
        }
        checked_keys |= key_bit;
        w->named |= field->bit;
    }
    return true;
}

static bool row_name_all(struct row_write *w)
{
    w->named = w->map->field_bits | NAMED_EXPIRY;
    for (uint32_t i = 0; i < w->map->n_keys && w->type == VALUE_HASH; i++) {
        if (!row_check_key_field(w, &w->map->fields[i], false)) {
            return false;
        }
    }
    return true;
}

/* Give the hash the form that a load would: the mapping's order, the key's fields, constant defaults. */
static bool row_complete_hash(struct row_write *w)
{
    const struct map *map = w->map;
    struct bytes texts[MAP_FIELDS_MAX];
    struct bytes unknown = map_split_value(map, w->key, value_bytes(w->value), texts);
    if (unknown.data != NULL) {
        return row_refuse_unknown(w, unknown);
    }
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        if (w->change != NULL && w->old == NULL && texts[i].data == NULL) {
            texts[i] = field->initial;
        } else if (w->change == NULL && field->bit == 0 &&
                   (w->old == NULL || !fields_find(value_bytes(w->old), field->name, &texts[i]))) {
            texts[i] = bytes_of(NULL, 0); /* an import has the fields of `reads`, but cannot set them */
        }
    }
    struct buf hash = {0};
    map_join_value(map, texts, &hash);
    if (!bytes_equal(buf_bytes(&hash), value_bytes(w->value))) {
        value_unref(w->value);
        w->value = value_create(buf_bytes(&hash));
    }
    buf_deinit(&hash);
    return w->value->len <= LIMIT_VALUE_BYTES ||
           row_refuse(w, "a row of %s can have at most %d bytes", map->def->sql_table, LIMIT_VALUE_BYTES);
}

/* The types of a broken mapping are not known. */
static bool row_check_text(struct row_write *w, const struct map_field *field, struct bytes text)
{
    char needs[COLUMN_NEEDS_BYTES];
    return w->map->def->broken != NULL || column_may_hold(field->def, text, needs) ||
           row_refuse(w, "the %s \"%s\" of %s takes %s%s", field->bit == 0 ? "key's column" : "field",
               field->def->name, w->map->def->sql_table, needs,
               text.len == 0 && w->type == VALUE_HASH ? "; for NULL, delete the field" : "");
}

/* Check what the write names, and the key of a new row. */
static bool row_check_texts(struct row_write *w)
{
    const struct map *map = w->map;
    struct bytes texts[MAP_FIELDS_MAX];
    char refusal[LIMIT_REFUSAL_BYTES + 1];
    bool makes_row = w->old == NULL && !w->null_row;
    if (makes_row && key_is_misleading(map->owner, map, w->key, refusal)) {
        return row_refuse(w, "%s", refusal);
    }
    map_split_value(map, w->key, value_bytes(w->value), texts);
    for (uint32_t i = 0; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        bool checked = i < map->n_keys ? makes_row : (w->named & field->bit) != 0;
        if (checked && texts[i].data != NULL && !row_check_text(w, field, texts[i])) {
            return false;
        }
    }
    return true;
}

bool row_write_check(struct row_write *w)
{
    if (!row_check_rights(w) || !(w->change != NULL ? row_name_changed(w) : row_name_all(w))) {
        return false;
    }
    if (w->value == NULL) {
        w->named = NAMED_DELETED;
        return true;
    }
    /* A change of a copy must not bring back a row that others have deleted. */
    if (w->map->def->creates && (w->old == NULL || w->change == NULL)) {
        w->named |= NAMED_MADE;
    }
    if (w->absent && w->map->def->creates && w->map->def->key_has_sequence) {
        w->named |= NAMED_NEW;
    }
    return (w->type != VALUE_HASH || row_complete_hash(w)) && row_check_texts(w);
}

/* ---- Native operations ---- */

/* An increment that makes a hash counts from the field's default. */
static enum status row_add_default(const struct map *map, struct operation *op)
{
    struct bytes name, text;
    size_t at = 0;
    int64_t initial;
    if (!operation_next_field(op, &at, &name) || !map_initial_text(map, name, &text)) {
        return STATUS_OK;
    }
    if (!map_parse_integer(map, name, text, &initial)) {
        return STATUS_NOT_A_NUMBER;
    }
    return __builtin_add_overflow(op->delta, initial, &op->delta) ? STATUS_OUT_OF_RANGE : STATUS_OK;
}

static bool row_check_operation(struct row_write *w, const struct operation *op)
{
    bool hash = op->kind == OPERATION_HASH;
    if (op->kind == OPERATION_SET || op->kind == OPERATION_DEL || (hash && op->hash == HASH_REPLACE)) {
        bool accepted = row_write_check(w);
        w->named &= op->keep_expiry && !op->expires ? ~NAMED_EXPIRY : UINT64_MAX;
        return accepted;
    }
    struct bytes *names = xmalloc(((hash ? fields_count(op->value) : 0) + 1) * sizeof *names);
    struct transaction_change change = {.string = op->kind == OPERATION_INCR || op->kind == OPERATION_APPEND,
        .expiry = op->kind == OPERATION_EXPIRE || op->expires,
        .fields = names,
        .step = 1};
    for (size_t at = 0; operation_next_field(op, &at, &names[change.n_fields]);) {
        change.n_fields++;
    }
    w->change = &change;
    bool accepted = row_write_check(w);
    w->change = NULL;
    free(names);
    return accepted;
}

enum status row_write_operation(struct row_write *w, const struct operation *op,
    const struct transaction_value *now, uint64_t stamp_ms, struct operation_effect *effect,
    struct operation_result *result)
{
    struct operation adapted = *op;
    adapted.map = w->map;
    bool hash = op->kind == OPERATION_HASH;
    enum status status =
        hash && op->hash == HASH_INCR && now->value == NULL ? row_add_default(w->map, &adapted) : STATUS_OK;
    if (status == STATUS_OK) {
        status = operation_evaluate(&adapted, now, stamp_ms, effect, result);
    }
    if (status == STATUS_OK && effect->kind == EFFECT_NONE && hash && now->value != NULL) {
        /* The row may have the fields that the copy lacks. */
        *effect = (struct operation_effect){.kind = EFFECT_WRITE,
            .value = value_ref(now->value),
            .type = now->type,
            .expires_at_ms = now->expires_at_ms};
    }
    if (status != STATUS_OK || effect->kind == EFFECT_NONE) {
        return status;
    }
    w->key = op->key;
    w->old = now->value;
    w->type = effect->type;
    w->expires = op->expires;
    w->value = effect->kind == EFFECT_WRITE ? effect->value : NULL;
    if (!row_check_operation(w, op)) {
        operation_result_clear(result);
        status = STATUS_INVALID;
    } else if (w->absent && op->condition != CONDITION_NONE && (w->named & NAMED_MADE) != 0) {
        w->named |= NAMED_NEW;
    }
    effect->value = w->value;
    return status;
}
