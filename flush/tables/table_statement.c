#include "flush/tables/table_statement.h"

#include <string.h>

#include "flush/pg/pg_array.h"
#include "flush/tables/table_sql.h"
#include "proto/maps/map_types.h"

void statement_end_list(struct buf *out)
{
    out->len -= strlen(", ");
}

uint32_t table_write_field_type(const struct map_field *field)
{
    Wbmap__Field__KeyType key = field->def->key_type;
    if (field->def->role != WBMAP__FIELD__ROLE__KEY) {
        return field->def->type_oid == PG_OID_BYTEA ? PG_OID_BYTEA : PG_OID_TEXT;
    }
    bool integer = key == WBMAP__FIELD__KEY_TYPE__INT2 || key == WBMAP__FIELD__KEY_TYPE__INT4 ||
                   key == WBMAP__FIELD__KEY_TYPE__INT8;
    return integer ? PG_OID_INT8 : PG_OID_TEXT;
}

uint32_t table_write_stamp_type(const struct map *map)
{
    return map->def->stamps_type == MAP_TYPE_INT8 ? PG_OID_INT8 : PG_OID_TIMESTAMPTZ;
}

bool table_write_is_integer(const struct map_field *field)
{
    uint32_t type = field->def->type_oid;
    return field->def->role != WBMAP__FIELD__ROLE__KEY &&
           (type == MAP_TYPE_INT2 || type == MAP_TYPE_INT4 || type == MAP_TYPE_INT8);
}

bool table_write_has_sums_sql(const struct map *map)
{
    return map->sum_bits != 0 && map->def->sql_deleted == NULL && map->kind->columns != MAP_COLUMNS_SCORE;
}

bool table_write_needs_bitmap_scan(const struct map *map)
{
    return map->n_keys > 1;
}

/* Append the column of r whose name is @letter and @i, from the array in parameter @param. */
static void put_array(
    struct buf *out, uint32_t param, uint32_t type, enum integers integers, char letter, uint32_t i)
{
    const char *name = type == PG_OID_TEXT ? "text" : "bytea";
    if (type == PG_OID_INT8 || integers != INTEGERS_TEXT) {
        name = "int8";
    }
    buf_printf(out, ", pg_catalog.unnest($%u::%s[])%s AS %c%u", param, name,
        integers == INTEGERS_INT8_TO_TEXT ? "::text" : "", letter, i);
}

uint32_t statement_field_arrays(
    struct buf *out, const struct map *map, uint32_t n, uint32_t param, enum integers integers)
{
    for (uint32_t i = 0; i < n; i++) {
        const struct map_field *field = &map->fields[i];
        put_array(out, param++, table_write_field_type(field), table_value_integers(field, integers), 'c', i);
    }
    return param;
}

void statement_sent_rows(struct buf *out, const struct map *map, bool deletes, enum integers integers)
{
    buf_printf(out, "(SELECT pg_catalog.unnest($1::int4[]) AS n, pg_catalog.unnest($2::%s",
        deletes ? "timestamptz[]) AS e" : "int8[]) AS m");
    uint32_t param = statement_field_arrays(out, map, deletes ? map->n_keys : map->n_fields, 3, integers);
    if (map->def->sql_expires != NULL && !deletes) {
        buf_printf(out, ", pg_catalog.unnest($%u::timestamptz[]) AS e", param++);
    }
    for (uint32_t i = map->n_keys; i < map->n_fields && !deletes; i++) {
        if (map->fields[i].merge->adds) {
            put_array(out, param++, PG_OID_TEXT, table_value_integers(&map->fields[i], integers), 's', i);
        } else if (map->fields[i].merge->follows) {
            put_array(out, param++, table_write_field_type(&map->fields[i]), INTEGERS_TEXT, 's', i);
        }
        if (merge_sends_bound(map->fields[i].merge)) {
            put_array(out, param++, PG_OID_TEXT, INTEGERS_TEXT, 'b', i);
        }
    }
    if (!deletes && table_value_needs_nulls(map)) {
        buf_printf(out, ", pg_catalog.unnest($%u::int8[]) AS nulls", param++);
    }
    if (map->def->sql_created != NULL && !deletes) {
        buf_printf(out, ", pg_catalog.unnest($%u::timestamptz[]) AS made", param++);
    }
    if (map->def->sql_version != NULL && (!deletes || map->def->sql_deleted != NULL)) {
        buf_printf(out, ", pg_catalog.unnest($%u::int8[]) AS v", param);
    }
    buf_printf(out, ")");
}

void statement_rows(struct buf *out, const struct map *map, bool deletes, enum integers integers)
{
    buf_printf(out, "WITH r AS NOT MATERIALIZED ");
    statement_sent_rows(out, map, deletes, integers);
}

void statement_key_matches(struct buf *out, const struct map *map)
{
    bool any = !table_write_needs_bitmap_scan(map);
    for (uint32_t i = 0; i < map->n_keys; i++) {
        buf_printf(out, "%s", i == 0 ? "" : " AND ");
        table_sql_key_matches(out, map->fields[i].def, table_value_sent(i).text, any);
    }
}

void statement_live_row_matches(struct buf *out, const struct map *map)
{
    statement_key_matches(out, map);
    if (map->def->sql_deleted != NULL) {
        buf_printf(out, " AND coalesce(t.%s IS NULL, false)", map->def->sql_deleted);
    }
}

void statement_version_and_bumps(struct buf *out, const Wbmap__Map *def)
{
    if (def->sql_version != NULL) {
        buf_printf(out, "%s = r.v, ", def->sql_version);
    }
    for (size_t i = 0; i < def->n_sql_counters; i++) {
        buf_printf(out, "%s = (coalesce(t.%s, 0) + 1), ", def->sql_counters[i], def->sql_counters[i]);
    }
    for (size_t i = 0; i < def->n_sql_clocks; i++) {
        buf_printf(out, "%s = pg_catalog.now(), ", def->sql_clocks[i]);
    }
}

void statement_result_begin(struct buf *out, const char *time_zone, const char *select)
{
    static const char *const settings[] = {"enable_seqscan", "enable_indexscan", "enable_bitmapscan",
        "enable_nestloop", "jit", "plan_cache_mode"};
    buf_printf(out, "\nSELECT CASE WHEN ARRAY[");
    for (size_t i = 0; i < sizeof settings / sizeof settings[0]; i++) {
        buf_printf(out, "pg_catalog.set_config('%s', NULL, true), ", settings[i]);
    }
    if (time_zone != NULL) {
        buf_printf(out, "pg_catalog.set_config('TimeZone', ");
        table_sql_literal(out, time_zone);
        buf_printf(out, ", true), ");
    }
    statement_end_list(out);
    buf_printf(out, "] IS NOT NULL\nTHEN ARRAY(%s", select);
}

char *statement_result_end(struct buf *out)
{
    buf_printf(out, ") END");
    return (char *)out->data; /* the caller takes over the memory of the buf */
}
