#include "tools/wbclient/transfer/table_row.h"

#include <stdarg.h>
#include <string.h>

#include "proto/fields.h"
#include "tools/wbclient/words.h"

enum { NAMES_BYTES = 700 };

__attribute__((format(printf, 2, 3))) static bool row_refuse(struct table_row *t, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(t->problem, sizeof t->problem, format, args);
    va_end(args);
    return false;
}

/* Convert @text into t->cell. */
static bool row_convert_cell(struct table_row *t, const struct map_field *field, struct bytes text)
{
    char why[CELL_WHY_BYTES];
    if (cell_convert(&t->style, field->def, text, &t->cell, why)) {
        return true;
    }
    return row_refuse(t, "%s: \"%.*s\" %s", field->def->name, words_shown(text),
        text.len > 0 ? (const char *)text.data : "", why);
}

/* ---- Keys ---- */

/* Whether @text could be meant for placeholder @i of @map's pattern, even if it is misspelled. user:abc and
 * user:8.0 could be meant as user:<id>. user:42:cart could not, because the colon shows that it is a
 * different kind of key. */
static bool key_part_has_shape(const struct map *map, uint32_t i, struct bytes text)
{
    Wbmap__Field__KeyType type = map->fields[i].def->key_type;
    return type == WBMAP__FIELD__KEY_TYPE__TIMESTAMP || type == WBMAP__FIELD__KEY_TYPE__TIMESTAMPTZ ||
           memchr(text.data, ':', text.len) == NULL || map_is_key_text(map, i, text);
}

/* Whether --pattern has built the key just as @map's pattern would. If so, @parts are set to the original
 * cells. Splitting the key to get them would not be safe: a cell may contain the separator. */
static bool key_is_of_cells(const struct map *map, const struct record *record, struct bytes *parts)
{
    struct buf key = {0};
    struct field cell;
    if (record->key_cells.len == 0 || fields_count(record->key_cells) != map->n_keys) {
        return false;
    }
    buf_append(&key, map->prefix.data, map->prefix.len);
    for (size_t i = 0, at = 0; fields_next(record->key_cells, &at, &cell); i++) {
        parts[i] = cell.value;
        buf_append(&key, cell.value.data, cell.value.len);
        buf_append(&key, map->fields[i].suffix.data, map->fields[i].suffix.len);
    }
    bool same = bytes_equal(buf_bytes(&key), record->key);
    buf_deinit(&key);
    return same;
}

/* Respell the key's @parts as @map does (007 becomes 7), join them into the key of @record, and set
 * t->map. */
static bool key_respell(
    struct table_row *t, const struct map *map, struct record *record, struct bytes *parts)
{
    struct bytes key = record->key;
    struct buf spelled[MAP_KEY_FIELDS_MAX] = {0};
    bool good = true;
    for (uint32_t i = 0; good && i < map->n_keys; i++) {
        good = row_convert_cell(t, &map->fields[i], parts[i]);
        buf_move(&spelled[i], &t->cell);
        parts[i] = buf_bytes(&spelled[i]);
    }
    if (good && !map_join_key(map, parts, &t->key)) {
        good = row_refuse(t, "no row of %s can have the key \"%.*s\"; see Keys in docs/guides/tables.md",
            map->def->sql_table, words_shown(key), (const char *)key.data);
    }
    for (uint32_t i = 0; i < map->n_keys; i++) {
        buf_deinit(&spelled[i]);
    }
    if (good) {
        t->map = map;
        record->key = buf_bytes(&t->key);
    }
    return good;
}

static bool map_has_all_fields(const struct map *map, const struct record *record)
{
    struct field field;
    for (size_t at = 0; record->type == VALUE_HASH && fields_next(record->value, &at, &field);) {
        if (map_find_field(map, field.name) == NULL) {
            return false;
        }
    }
    return record->type == VALUE_HASH && map->kind->row_type == VALUE_HASH;
}

/* Whether every part is either valid for @map or ends in ".0". */
static bool key_has_fraction_zero(const struct map *map, const struct bytes *parts)
{
    for (uint32_t i = 0; i < map->n_keys; i++) {
        bool fraction = parts[i].len > 2 && memcmp(parts[i].data + parts[i].len - 2, ".0", 2) == 0;
        if (!fraction && !map_is_key_text(map, i, parts[i])) {
            return false;
        }
    }
    return true;
}

/* Handle a key that matches no mapping as it is spelled, but resembles one. In a row of a table, user:007 is
 * corrected to user:7. Any other record may come from an export, where user:007 is a separate key that must
 * not overwrite user:7. So in those records only the ".0" that data frames append is corrected, as in
 * user:8.0. Returns false if the record is refused. */
static bool row_fit_similar_key(struct table_row *t, struct record *record)
{
    struct bytes key = record->key, parts[MAP_KEY_FIELDS_MAX];
    for (uint32_t i = 0; i < maps_count(t->maps); i++) {
        const struct map *map = &t->maps->all[i];
        if (map_allows(map, MAP_USE_MEMBERS) && record->is_row &&
            map_count_splits(map_pattern(map), key, key_part_has_shape, parts) > 0) {
            t->map = map; /* the record is refused like the keys that are spelled correctly */
            return true;
        }
        if ((!record->is_row && !map_has_all_fields(map, record)) ||
            map_count_splits(map, key, key_part_has_shape, parts) == 0) {
            continue;
        }
        if ((record->is_row || key_has_fraction_zero(map, parts)) && key_respell(t, map, record, parts)) {
            t->missed = NULL;
            return true;
        }
        t->missed = map;
    }
    return t->missed == NULL || !record->is_row;
}

/* Find the mapping of the record's key, and set t->map or t->missed. Returns false if the record is
 * refused. */
static bool row_fit_key(struct table_row *t, struct record *record)
{
    struct bytes parts[MAP_KEY_FIELDS_MAX] = {0};
    t->map = t->missed = NULL;
    for (uint32_t i = 0; i < maps_count(t->maps); i++) {
        if (key_is_of_cells(&t->maps->all[i], record, parts)) {
            return key_respell(t, &t->maps->all[i], record, parts);
        }
    }
    t->map = maps_find(t->maps, record->key);
    return t->map != NULL || row_fit_similar_key(t, record);
}

/* ---- Names ---- */

/* Whether @name matches the column @sql_name, which may be NULL or in double quotes. */
static bool name_is_column(struct bytes name, const char *sql_name)
{
    if (sql_name == NULL) {
        return false;
    }
    struct bytes column = bytes_from_text(sql_name);
    return record_names_match(
        name, column.len > 2 && sql_name[0] == '"' ? bytes_of(sql_name + 1, column.len - 2) : column);
}

/* Find the field for the cell @name. In a row of a table, similar names and column names match too: a
 * spreadsheet says "First Name" for first_name, and a dump names the columns, not the fields. */
static const struct map_field *row_find_field(const struct table_row *t, struct bytes name)
{
    const struct map_field *found = map_find_field(t->map, name);
    for (uint32_t i = 0; t->style.of_row && found == NULL && i < t->map->n_fields; i++) {
        const struct map_field *field = &t->map->fields[i];
        if (record_names_match(name, field->name) || name_is_column(name, field->def->sql_column)) {
            found = field;
        }
    }
    return found;
}

/* Refuse a row that has columns which the mapping cannot write. The message lists all such columns. */
static bool row_check_columns(struct table_row *t, const struct record *record)
{
    const Wbmap__Map *def = t->map->def;
    const struct bytes hashes[] = {record->value, record->nulls};
    char names[NAMES_BYTES] = "";
    struct field cell;
    for (size_t i = 0; i < 2; i++) {
        for (size_t at = 0; fields_next(hashes[i], &at, &cell);) {
            const struct map_field *field = row_find_field(t, cell.name);
            if (field != NULL && field->def->role != WBMAP__FIELD__ROLE__READ) {
                continue;
            }
            if (name_is_column(cell.name, def->sql_expires)) {
                return row_refuse(t, "the column \"%.*s\" is the expiry of %s: name it with --expires",
                    words_shown(cell.name), (const char *)cell.name.data, def->sql_table);
            }
            size_t used = strlen(names);
            snprintf(names + used, sizeof names - used, ",%.*s", words_shown(cell.name),
                (const char *)cell.name.data);
            for (char *c = names + used; *c != '\0' && (c = strpbrk(c + 1, "',")) != NULL;) {
                *c = ' '; /* a comma or an apostrophe would break the suggested --ignore '...' */
            }
        }
    }
    if (names[0] == '\0') {
        return true;
    }
    return row_refuse(t,
        "the mapping of %s cannot write some columns (see `wbclient maps`): rename them in the file, "
        "or leave them out with --ignore '%s'",
        def->sql_table, names + 1);
}

/* ---- Fields ---- */

static bool row_add_null(struct table_row *t, const struct map_field *field)
{
    const Wbmap__Field *def = field->def;
    if (def->role != WBMAP__FIELD__ROLE__WRITTEN) {
        return true;
    }
    if (t->style.of_row && def->not_null && def->sql_default == NULL) {
        return row_refuse(
            t, "%s is empty, but that column of %s is NOT NULL", def->name, t->map->def->sql_table);
    }
    bool in_reading = table_row_is_in_reading(t->map, field);
    if (table_row_default_hides_null(field) && (in_reading || field->merge->only_inserted)) {
        t->keeps_default = def->name;
    }
    if (table_row_default_hides_null(field) && !in_reading) {
        record_hash_add(&t->nulls_over_defaults, field->name, bytes_of(NULL, 0));
    }
    record_hash_add(&t->nulls, field->name, bytes_of(NULL, 0));
    return true;
}

static bool row_add_text(struct table_row *t, const struct map_field *field, struct bytes text)
{
    if (field->def->role == WBMAP__FIELD__ROLE__READ) {
        t->read_only = field->def->name;
        return true;
    }
    if (t->style.of_row && words_trim(text).len == 0 && !cell_may_be_empty(field->def)) {
        return row_add_null(t, field);
    }
    if (!row_convert_cell(t, field, text)) {
        return false;
    }
    record_hash_add(&t->value, field->name, buf_bytes(&t->cell));
    return true;
}

/* Fill t->value and t->nulls. */
static bool row_fit_fields(struct table_row *t, const struct record *record)
{
    const struct bytes hashes[] = {record->value, record->nulls};
    bool seen[MAP_FIELDS_MAX] = {0};
    struct field cell;
    for (size_t i = 0; i < 2; i++) {
        bool null = i == 1;
        for (size_t at = 0; fields_next(hashes[i], &at, &cell);) {
            const struct map_field *field = row_find_field(t, cell.name);
            if (field == NULL) {
                if (!null) { /* keep the unknown field: the node refuses it with a better message */
                    record_hash_add(&t->value, cell.name, cell.value);
                }
                continue;
            }
            if (seen[field - t->map->fields]) {
                return row_refuse(t, "the field \"%s\" is given twice", field->def->name);
            }
            seen[field - t->map->fields] = true;
            bool added;
            if (null) {
                added = row_add_null(t, field);
            } else {
                added = row_add_text(t, field, cell.value);
            }
            if (!added) {
                return false;
            }
        }
    }
    return true;
}

static bool row_fit_hash(struct table_row *t, struct record *record)
{
    const struct map *map = t->map;
    if (!row_fit_fields(t, record)) {
        return false;
    }
    if (map->kind->row_type == VALUE_STRING) {
        const struct map_field *field = &map->fields[map->n_keys];
        record->type = VALUE_STRING;
        record->nulls = bytes_of(NULL, 0);
        if (!fields_find(buf_bytes(&t->value), field->name, &record->value)) {
            return row_refuse(t, "%s is empty or missing, and is the value of the key", field->def->name);
        }
        return true;
    }
    if (t->value.len == 0) {
        /* A write needs at least one field, so write the first key column, with its value from the key. */
        struct bytes parts[MAP_KEY_FIELDS_MAX];
        map_split_key(map, record->key, parts);
        record_hash_add(&t->value, map->fields[0].name, parts[0]);
    }
    record->value = buf_bytes(&t->value);
    record->nulls = buf_bytes(&t->nulls);
    return true;
}

static bool row_fit_value(struct table_row *t, struct record *record)
{
    if (t->map == NULL) {
        if (record->is_row && record->value.len == 0) {
            return row_refuse(t, "the row has nothing but its key, and a hash needs a field");
        }
        return true;
    }
    if (record->is_row || (record->type == VALUE_HASH && t->map->kind->row_type == VALUE_HASH)) {
        return row_fit_hash(t, record);
    }
    if (record->type == VALUE_STRING && t->map->kind->row_type == VALUE_STRING) {
        if (!row_convert_cell(t, &t->map->fields[t->map->n_keys], record->value)) {
            return false;
        }
        record->value = buf_bytes(&t->cell);
    }
    return true; /* if the record's type does not fit the mapping, the node refuses it */
}

enum record_result table_row_fit(struct table_row *t, struct record *record)
{
    t->style.of_row = record->is_row;
    t->style.point_usual = !record->is_row || record->delimiter == 0 || record->delimiter == ',';
    t->read_only = t->keeps_default = NULL;
    buf_clear(&t->nulls_over_defaults);
    buf_clear(&t->value);
    buf_clear(&t->nulls);
    if (!row_fit_key(t, record)) {
        return RECORD_REFUSED;
    }
    if (t->map != NULL && !map_allows(t->map, MAP_USE_IMPORT)) {
        const char *table = t->map->def->sql_table;
        if (map_allows(t->map, MAP_USE_EVENT)) {
            row_refuse(t, "%s takes events, which import does not write: use \\copy in psql, or XADD", table);
        } else {
            row_refuse(t,
                "the rows of %s are members of collections, which import does not write: use \\copy in psql",
                table);
        }
        return record->is_row ? RECORD_FATAL : RECORD_REFUSED;
    }
    if (t->map != NULL && record->is_row && !row_check_columns(t, record)) {
        return RECORD_FATAL;
    }
    bool good = row_fit_value(t, record);
    if (t->value.failed || t->nulls.failed || t->nulls_over_defaults.failed || t->cell.failed) {
        good = row_refuse(t, "out of memory");
    }
    return good ? RECORD_READ : RECORD_REFUSED;
}

void table_row_deinit(struct table_row *t)
{
    buf_deinit(&t->key);
    buf_deinit(&t->value);
    buf_deinit(&t->nulls);
    buf_deinit(&t->nulls_over_defaults);
    buf_deinit(&t->cell);
}
