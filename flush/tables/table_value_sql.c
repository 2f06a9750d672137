#include "flush/tables/table_value_sql.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "flush/pg/pg_array.h"
#include "flush/tables/table_sql.h"
#include "flush/tables/table_write_sql.h"
#include "proto/maps/map_types.h"

struct sent table_value_sent(uint32_t i)
{
    struct sent sent;
    snprintf(sent.text, sizeof sent.text, "r.c%u", i);
    return sent;
}

/* The expression @value, or NULL if the row is bare and @bit is not among its changed columns. Only the
 * statements of mappings with counters know bare rows. */
static struct sent sent_unless_bare(const struct map *map, uint64_t bit, const char *value)
{
    struct sent sent;
    if (map->sum_bits == 0) {
        snprintf(sent.text, sizeof sent.text, "%.16s", value);
    } else {
        snprintf(sent.text, sizeof sent.text,
            "CASE WHEN r.m & %" PRIu64 "::int8 <> %" PRIu64 " THEN %.16s END", bit | TABLE_WRITE_BARE,
            TABLE_WRITE_BARE, value);
    }
    return sent;
}

struct sent table_value_sent_for_new_row(const struct map *map, uint32_t i)
{
    return sent_unless_bare(map, map->fields[i].bit, table_value_sent(i).text);
}

void table_value_has_sum(struct buf *out, const struct map *map, uint32_t i)
{
    buf_printf(out, "r.%c%u IS NOT NULL", map->fields[i].merge->adds ? 's' : 'b', i);
}

enum integers table_value_integers(const struct map_field *field, enum integers integers)
{
    return table_write_is_integer(field) ? integers : INTEGERS_TEXT;
}

static bool is_among(const char *column, char *const *columns, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (strcmp(columns[i], column) == 0) {
            return true;
        }
    }
    return false;
}

bool table_value_is_column(const Wbmap__Field *field, const char *column)
{
    return column != NULL && strcmp(field->sql_column, column) == 0;
}

/* Return the SQL expression that is stored if @field is sent as NULL, or NULL if the field has no default. */
static const char *field_default(const struct map *map, const Wbmap__Field *field)
{
    const Wbmap__Map *def = map->def;
    bool is_value_field = map_value_field(map) != NULL && map_value_field(map)->def == field;
    if (table_value_is_column(field, def->sql_created)) {
        return CREATED_AT;
    }
    if (is_among(field->sql_column, def->sql_clocks, def->n_sql_clocks)) {
        return "now()";
    }
    if (is_among(field->sql_column, def->sql_zeroed, def->n_sql_zeroed) ||
        (field->adds && map->kind->counts_from_zero && is_value_field) ||
        (field->adds && field->not_null && field->sql_default == NULL)) {
        return "0";
    }
    return field->sql_default;
}

/* Whether @field must be converted by a function that runs in UTC, because the mapping's time zone could
 * change the field's text or its meaning. */
static bool needs_utc(const Wbmap__Map *def, const Wbmap__Field *field)
{
    switch (field->type_oid) {
    case MAP_TYPE_TIMESTAMPTZ:
    case MAP_TYPE_TIMESTAMPTZ_ARRAY:
    case MAP_TYPE_TIMETZ:
    case MAP_TYPE_TIMETZ_ARRAY:
    case MAP_TYPE_TSTZRANGE:
    case MAP_TYPE_TSTZRANGE_ARRAY:
    case MAP_TYPE_TSTZMULTIRANGE:
    case MAP_TYPE_TSTZMULTIRANGE_ARRAY:
        return def->time_zone != NULL;
    default: /* a type of the application may contain one of the types above */
        return def->time_zone != NULL && field->type_oid >= MAP_TYPE_BUILT_IN_END &&
               field->role != WBMAP__FIELD__ROLE__KEY;
    }
}

void table_value_of_text(
    struct buf *out, const struct map *map, const char *schema, uint32_t i, const char *text, bool or_default)
{
    const Wbmap__Field *def = map->fields[i].def;
    const char *otherwise = or_default ? field_default(map, def) : NULL;
    buf_printf(out, "%s", otherwise != NULL ? "coalesce(" : "");
    if (needs_utc(map->def, def)) {
        buf_printf(out, "%s.map_from_utc_text(%s, NULL::%s)", schema, text, def->sql_type);
    } else {
        buf_printf(out, "%s::%s", text, def->sql_type);
    }
    if (otherwise != NULL) {
        buf_printf(out, ", (%s)::%s)", otherwise, def->sql_type);
    }
}

/* Append the value @old plus the amount of counter @i, within its bound, calculated in @type. */
static void put_plus_amount(
    struct buf *out, const struct map *map, uint32_t i, const char *old, const char *type)
{
    const struct map_field *field = &map->fields[i];
    if (field->merge->bound == BOUND_NONE) {
        buf_printf(out, "(%s::%s + r.s%u::%s)", old, type, i, type);
    } else {
        buf_printf(out, "greatest(%s::%s + r.s%u::%s, r.b%u::%s)", old, type, i, type, i, type);
    }
    buf_printf(out, "::%s", field->def->sql_type);
}

/* Append the result of the sum of field @i for a value, which is @prefix followed by @base. A counter counts
 * NULL as 0, and only its result has to fit the column. So an amount that may be too long for an int8 is
 * added as a numeric, which is slower. */
static void put_summed(struct buf *out, const struct map *map, uint32_t i, const char *prefix,
    const char *base, enum integers integers)
{
    const struct map_merge *merge = map->fields[i].merge;
    const Wbmap__Field *def = map->fields[i].def;
    if (merge_compares(merge)) {
        buf_printf(out, "%s((%s%s)::%s, r.b%u::%s)", merge->bound == BOUND_AT_LEAST ? "greatest" : "least",
            prefix, base, def->sql_type, i, def->sql_type);
        return;
    }
    struct buf text = {0};
    buf_printf(&text, "coalesce((%s%s)::%s, 0)", prefix, base, def->sql_type);
    const char *old = (const char *)text.data;
    if (def->type_oid == MAP_TYPE_FLOAT4 || def->type_oid == MAP_TYPE_FLOAT8) {
        put_plus_amount(out, map, i, old, "float8");
    } else if (def->type_oid == MAP_TYPE_NUMERIC) {
        put_plus_amount(out, map, i, old, "numeric");
    } else if (table_value_integers(&map->fields[i], integers) == INTEGERS_INT8) {
        put_plus_amount(out, map, i, old, "int8");
    } else {
        buf_printf(out, "CASE WHEN octet_length(r.s%u) <= %d THEN ", i, TABLE_WRITE_INT8_AMOUNT_BYTES);
        put_plus_amount(out, map, i, old, "int8");
        buf_printf(out, " ELSE ");
        put_plus_amount(out, map, i, old, "numeric");
        buf_printf(out, " END");
    }
    buf_deinit(&text);
}

/* NULL stays NULL in a new row, too: the result must not depend on whether the row was flushed before. */
static void put_following_text(struct buf *out, const struct map *map, const char *schema, uint32_t i)
{
    char text[16];
    snprintf(text, sizeof text, "r.s%u", i);
    table_value_of_text(out, map, schema, i, text, map->fields[i].def->not_null);
}

void table_value_merged(
    struct buf *out, const struct map *map, const char *schema, uint32_t i, enum integers integers)
{
    const struct map_field *field = &map->fields[i], *followed = field->followed;
    if (followed == NULL) {
        put_summed(out, map, i, "t.", field->def->sql_column, integers);
        return;
    }
    buf_printf(out, "CASE WHEN t.%s::%s %c r.b%u::%s THEN t.%s::%s ELSE ", followed->def->sql_column,
        followed->def->sql_type, followed->merge->bound == BOUND_AT_LEAST ? '>' : '<', i,
        followed->def->sql_type, field->def->sql_column, field->def->sql_type);
    put_following_text(out, map, schema, i);
    buf_printf(out, " END");
}

static void put_new_value_or_default(struct buf *out, const struct map *map, const char *schema, uint32_t i)
{
    const Wbmap__Field *def = map->fields[i].def;
    if (i < map->n_keys) {
        table_sql_key_value(out, def, table_value_sent(i).text);
    } else if (merge_has_sums(map->fields[i].merge)) {
        const char *initial = field_default(map, def) != NULL ? field_default(map, def) : "NULL";
        buf_printf(out, "CASE WHEN ");
        if (!def->adds) {
            table_value_has_sum(out, map, i);
            buf_printf(out, " AND r.m & %" PRIu64 "::int8 = 0 THEN (%s)::%s WHEN ", map->fields[i].bit,
                initial, def->sql_type);
        }
        table_value_has_sum(out, map, i);
        buf_printf(out, " THEN ");
        if (map->fields[i].followed != NULL) {
            put_following_text(out, map, schema, i);
        } else {
            put_summed(out, map, i, "", def->adds ? initial : "NULL", INTEGERS_TEXT);
        }
        buf_printf(out, " WHEN r.m & %" PRIu64 "::int8 <> 0 THEN ", map->fields[i].bit);
        table_value_of_text(out, map, schema, i, table_value_sent(i).text, true);
        if (!def->adds) { /* after a rewind, the copy may be all that is left of the row */
            buf_printf(out, " WHEN r.m & %" PRIu64 " = 0 THEN ", TABLE_WRITE_BARE);
            table_value_of_text(out, map, schema, i, table_value_sent(i).text, true);
        }
        buf_printf(out, " ELSE (%s)::%s END", initial, def->sql_type);
    } else {
        table_value_of_text(out, map, schema, i, table_value_sent_for_new_row(map, i).text, true);
    }
}

static bool field_needs_nulls(const struct map *map, uint32_t i)
{
    const struct map_field *field = &map->fields[i];
    return i >= map->n_keys && map->def->creates && !map->kind->appended && !field->def->not_null &&
           field_default(map, field->def) != NULL &&
           (field != map_value_field(map) || map_has_member_fields(map));
}

bool table_value_needs_nulls(const struct map *map)
{
    for (uint32_t i = 0; i < map->n_fields; i++) {
        if (field_needs_nulls(map, i)) {
            return true;
        }
    }
    return false;
}

void table_value_of_new_row(struct buf *out, const struct map *map, const char *schema, uint32_t i)
{
    if (!field_needs_nulls(map, i)) {
        put_new_value_or_default(out, map, schema, i);
        return;
    }
    buf_printf(out, "CASE WHEN r.nulls & %" PRIu64 "::int8 = 0 OR %s IS NOT NULL",
        map->fields[i].bit | NULLS_ALL, table_value_sent(i).text);
    if (merge_has_sums(map->fields[i].merge)) {
        buf_printf(out, " OR ");
        table_value_has_sum(out, map, i);
    }
    if (map->fields[i].merge->adds) { /* an unchanged counter is never inserted from the copy */
        buf_printf(out, " OR r.m & %" PRIu64 "::int8 = 0", map->fields[i].bit);
    }
    buf_printf(out, " THEN ");
    put_new_value_or_default(out, map, schema, i);
    buf_printf(out, " END");
}

/* Append the @column of t that holds field @i, converted to the type in which that field is sent. */
static void put_as_sent(
    struct buf *out, const struct map *map, const char *schema, uint32_t i, const char *column)
{
    if (table_write_field_type(&map->fields[i]) != PG_OID_TEXT) {
        buf_printf(out, "t.%s", column);
        return;
    }
    if (needs_utc(map->def, map->fields[i].def)) {
        buf_printf(out, "%s.map_to_utc_text(t.%s)", schema, column);
    } else if (i < map->n_keys) {
        table_sql_key_text(out, map->fields[i].def, column);
    } else {
        buf_printf(out, "t.%s::text", column);
    }
    buf_printf(out, " COLLATE \"C\"");
}

static bool may_hold_interval(const Wbmap__Field *field)
{
    return field->type_oid == MAP_TYPE_INTERVAL || field->type_oid == MAP_TYPE_INTERVAL_ARRAY ||
           (field->type_oid >= MAP_TYPE_BUILT_IN_END && field->role != WBMAP__FIELD__ROLE__KEY);
}

void table_value_is_exact(struct buf *out, const struct map *map, const char *schema, enum exact_form form)
{
    const Wbmap__Map *def = map->def;
    bool renamed = form == EXACT_RENAMED;
    buf_printf(out, "r.m >= 0");
    for (uint32_t i = renamed ? map->n_keys : 0; i < map->n_fields; i++) {
        char name[16];
        snprintf(name, sizeof name, "c%u", i);
        const char *column = renamed ? name : map->fields[i].def->sql_column;
        if (form == EXACT_INT8 && table_write_is_integer(&map->fields[i])) {
            buf_printf(out, " AND coalesce(t.%s::int8 = r.%s, t.%s IS NULL AND r.%s IS NULL)", column, name,
                column, name);
            continue;
        }
        if (may_hold_interval(map->fields[i].def)) { /* a load has this style, but a flush may have another */
            buf_printf(out, " AND current_setting('IntervalStyle') = 'postgres'");
        }
        buf_printf(out, " AND coalesce(");
        /* The spelling of a score shows only in the key of a member that has fields. */
        if (map->kind->columns == MAP_COLUMNS_SCORE && i == map->n_keys && !map_has_member_fields(map)) {
            table_sql_same_score(out, map->fields[i].def, column, table_value_sent(i).text);
            buf_printf(out, ", false)");
            continue;
        }
        put_as_sent(out, map, schema, i, column);
        buf_printf(out, " = r.%s, ", name);
        put_as_sent(out, map, schema, i, column);
        buf_printf(out, " IS NULL AND r.%s IS NULL)", name);
    }
    if (def->sql_expires != NULL) {
        buf_printf(out, " AND date_trunc('milliseconds', coalesce(");
        table_sql_expiry(out, def, renamed ? "e" : def->sql_expires);
        buf_printf(out, ", 'infinity')) = coalesce(r.e, 'infinity')");
    }
    if (def->sql_version != NULL) {
        buf_printf(out, " AND t.%s = r.v", renamed ? "v" : def->sql_version);
    }
    if (def->sql_deleted != NULL) {
        buf_printf(out, " AND t.%s IS NULL", renamed ? "d" : def->sql_deleted);
    }
}

/* Append the DEFAULT of the expiry's column, or NULL if a row with that value would have expired already. */
static void put_expiry_default(struct buf *out, const Wbmap__Map *def)
{
    const char *type = def->expires_type == MAP_TYPE_TIMESTAMP ? "timestamp" : "timestamptz";
    buf_printf(out, "(SELECT t.e FROM (SELECT (%s)::%s AS e) AS t WHERE (", def->sql_expires_default,
        def->expires_type == MAP_TYPE_INT8 ? "int8" : type);
    table_sql_expiry(out, def, "e");
    buf_printf(out, " <= now()) IS NOT TRUE)");
}

void table_value_of_expiry(struct buf *out, const struct map *map)
{
    const Wbmap__Map *def = map->def;
    buf_printf(out, "coalesce(");
    table_sql_expiry_value(out, def, sent_unless_bare(map, CHANGED_EXPIRY, "r.e").text);
    if (def->sql_expires_default != NULL) {
        buf_printf(
            out, ", CASE WHEN r.m & %" PRIu64 " = 0 THEN ", def->expires_by_default ? CHANGED_EXPIRY : 0);
        put_expiry_default(out, def);
        buf_printf(out, " END");
    }
    if (def->expires_not_null) {
        buf_printf(out, ", ");
        table_sql_expiry_value(out, def, "'infinity'::timestamptz");
    }
    buf_printf(out, ")");
}

void table_value_is_unchanged(struct buf *out, const struct map *map, const char *schema)
{
    buf_printf(out, "true");
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        if (field->bit == 0 || field->merge->only_inserted) {
            continue;
        }
        buf_printf(out, " AND (r.m & %" PRIu64 "::int8 = 0", field->bit);
        if (merge_has_sums(field->merge) && !field->merge->adds) {
            buf_printf(out, " AND NOT ");
            table_value_has_sum(out, map, i);
        }
        buf_printf(out, " OR quote_nullable(t.%s::text) = quote_nullable((CASE", field->def->sql_column);
        if (merge_has_sums(map->fields[i].merge)) {
            buf_printf(out, " WHEN ");
            table_value_has_sum(out, map, i);
            buf_printf(out, " THEN ");
            table_value_merged(out, map, schema, i, INTEGERS_TEXT);
        }
        buf_printf(out, " WHEN true THEN ");
        table_value_of_text(out, map, schema, i, table_value_sent(i).text, false);
        buf_printf(out, " END)::text) COLLATE \"C\")");
    }
    if (map->def->sql_expires != NULL) {
        buf_printf(out, " AND (r.m & %" PRIu64 " = 0 OR coalesce(", CHANGED_EXPIRY);
        table_sql_expiry(out, map->def, map->def->sql_expires);
        buf_printf(out, ", 'infinity') = coalesce(r.e, 'infinity'))");
    }
}
