/* table_value_sql.h explains the names t and r, which all statements use. */
#include "flush/tables/table_write_sql.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/pg/pg_array.h"
#include "flush/tables/table_drop_sql.h"
#include "flush/tables/table_sql.h"
#include "flush/tables/table_value_sql.h"
#include "proto/maps/map_types.h"

#define EXACT_ROWS         "SELECT n FROM done WHERE exact"
#define SOME_ROWS_NOT_DONE "(SELECT pg_catalog.count(*) FROM done) < pg_catalog.cardinality($1)"

/* Each item of a list is written with ", " after it. Remove that separator after the last item. */
static void end_list(struct buf *out)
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

/* ---- Parts of several statements ---- */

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

/* Append the columns of r for the first @n fields, whose arrays begin at parameter @param. Returns the number
 * of the next parameter. */
static uint32_t put_field_arrays(
    struct buf *out, const struct map *map, uint32_t n, uint32_t param, enum integers integers)
{
    for (uint32_t i = 0; i < n; i++) {
        const struct map_field *field = &map->fields[i];
        put_array(out, param++, table_write_field_type(field), table_value_integers(field, integers), 'c', i);
    }
    return param;
}

/* Append the query for the sent rows, in parentheses. unnest is cheaper in the select list than in FROM,
 * where it first copies the elements. */
static void put_sent_rows(struct buf *out, const struct map *map, bool deletes, enum integers integers)
{
    buf_printf(out, "(SELECT pg_catalog.unnest($1::int4[]) AS n, pg_catalog.unnest($2::%s",
        deletes ? "timestamptz[]) AS e" : "int8[]) AS m");
    uint32_t param = put_field_arrays(out, map, deletes ? map->n_keys : map->n_fields, 3, integers);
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
    if (map->def->sql_created != NULL && !deletes) {
        buf_printf(out, ", pg_catalog.unnest($%u::timestamptz[]) AS made", param++);
    }
    if (map->def->sql_version != NULL && (!deletes || map->def->sql_deleted != NULL)) {
        buf_printf(out, ", pg_catalog.unnest($%u::int8[]) AS v", param);
    }
    buf_printf(out, ")");
}

/* Begin a statement with the definition of r. */
static void put_rows(struct buf *out, const struct map *map, bool deletes, enum integers integers)
{
    buf_printf(out, "WITH r AS NOT MATERIALIZED ");
    put_sent_rows(out, map, deletes, integers);
}

/* Append the condition that t has the key of r. Even with sequential scans off, the planner would read a
 * whole index for a merge join if it believes the table tiny; "= ANY" rules out a merge join. But with
 * several key columns, ANY may use only the first column of the index. Such keys get a bitmap scan instead,
 * which never reads a whole index, and costs a tenth more. */
static void put_key_matches(struct buf *out, const struct map *map)
{
    bool any = !table_write_needs_bitmap_scan(map);
    for (uint32_t i = 0; i < map->n_keys; i++) {
        buf_printf(out, "%s", i == 0 ? "" : " AND ");
        table_sql_key_matches(out, map->fields[i].def, table_value_sent(i).text, any);
    }
}

/* Append the condition that t has the key of r and is not marked as deleted. Here and below, coalesce around
 * a condition keeps the planner from choosing another index for it. */
static void put_live_row_matches(struct buf *out, const struct map *map)
{
    put_key_matches(out, map);
    if (map->def->sql_deleted != NULL) {
        buf_printf(out, " AND coalesce(t.%s IS NULL, false)", map->def->sql_deleted);
    }
}

/* Append the assignments that every update makes: the version, counters that grow by one, and clocks. */
static void put_version_and_bumps(struct buf *out, const Wbmap__Map *def)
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

/* Begin the statement's final SELECT. Before it runs any WITH query, this SELECT undoes
 * SCHEMA_TABLE_SETTINGS, and sets @time_zone unless that is NULL. The statement itself is already planned by
 * then, but the queries of triggers and foreign keys are planned with the normal settings. */
static void put_result_begin(struct buf *out, const char *time_zone, const char *select)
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
    end_list(out);
    buf_printf(out, "] IS NOT NULL\nTHEN ARRAY(%s", select);
}

static char *put_result_end(struct buf *out)
{
    buf_printf(out, ") END");
    return (char *)out->data; /* the caller takes over the memory of the buf */
}

/* ---- Writes ---- */

static bool is_field(const Wbmap__Map *def, const char *column)
{
    for (size_t i = 0; i < def->n_fields; i++) {
        if (strcmp(def->fields[i]->sql_column, column) == 0) {
            return true;
        }
    }
    return false;
}

/* Append the columns of t that a load reads, under the names that they have in r. The column that marks a
 * soft delete is named d. */
static void put_stored(struct buf *out, const struct map *map)
{
    for (uint32_t i = 0; i < map->n_fields; i++) {
        buf_printf(out, "t.%s AS c%u, ", map->fields[i].def->sql_column, i);
    }
    const char *columns[] = {map->def->sql_expires, map->def->sql_version, map->def->sql_deleted};
    for (size_t i = 0; i < 3; i++) {
        if (columns[i] != NULL) {
            buf_printf(out, "t.%s AS %c, ", columns[i], "evd"[i]);
        }
    }
    end_list(out);
}

/* Begin a WHEN clause that takes effect if @bit is among the changed columns, or if the row is marked as
 * deleted: a revived row must not keep old values in mapped columns. */
static void put_when_named(struct buf *out, const Wbmap__Map *def, uint64_t bit)
{
    buf_printf(out, " WHEN r.m & %" PRIu64 "::int8 <> 0", bit);
    if (def->sql_deleted != NULL) {
        buf_printf(out, " OR t.%s IS NOT NULL", def->sql_deleted);
    }
    buf_printf(out, " THEN ");
}

static void put_refuse_incomplete(struct buf *out, const char *schema)
{
    buf_printf(out, "%s.map_refuse_row('22021', 'a field is not valid UTF-8, or has a NUL byte')", schema);
}

static void put_assignments(struct buf *out, const struct map *map, const char *schema)
{
    const Wbmap__Map *def = map->def;
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        if (field->bit == 0 || field->merge->only_inserted) {
            continue;
        }
        buf_printf(out, "%s = CASE", field->def->sql_column);
        if (def->sql_deleted != NULL &&
            merge_has_sums(map->fields[i].merge)) { /* a revived row counts anew */
            buf_printf(out, " WHEN t.%s IS NOT NULL THEN ", def->sql_deleted);
            table_value_of_new_row(out, map, schema, i);
        }
        if (merge_has_sums(map->fields[i].merge)) {
            buf_printf(out, " WHEN ");
            table_value_has_sum(out, map, i);
            buf_printf(out, " THEN ");
            table_value_merged(out, map, schema, i, INTEGERS_TEXT);
        }
        put_when_named(out, def, field->bit);
        table_value_of_text(out, map, schema, i, table_value_sent(i).text, field->def->not_null);
        buf_printf(out, " ELSE t.%s::%s END, ", field->def->sql_column, field->def->sql_type);
    }
    if (def->sql_expires != NULL) {
        buf_printf(out, "%s = CASE", def->sql_expires);
        put_when_named(out, def, CHANGED_EXPIRY);
        table_value_of_expiry(out, map);
        buf_printf(out, " ELSE t.%s END, ", def->sql_expires);
    }
    if (def->sql_deleted != NULL) {
        buf_printf(out, "%s = CASE WHEN r.m >= 0 OR t.%s IS NULL THEN NULL WHEN ", def->sql_deleted,
            def->sql_deleted);
        put_refuse_incomplete(out, schema);
        buf_printf(out, " THEN NULL::timestamptz END, ");
    }
    put_version_and_bumps(out, def);
}

/* Append the condition that r leaves t alone if t is marked as deleted. A row that its expiry has marked is
 * free for a new count. */
static void put_is_spared(struct buf *out, const Wbmap__Map *def)
{
    buf_printf(out, "(r.m & %" PRIu64 " <> 0", TABLE_WRITE_SPARES);
    if (def->sql_expires != NULL) {
        buf_printf(out, " AND (");
        table_sql_expiry(out, def, def->sql_expires);
        buf_printf(out, " <= now()) IS NOT TRUE");
    }
    buf_printf(out, ")");
}

/* Append the query `done`, which updates the rows that exist, and returns their places. If the mapping has no
 * column to update, `done` only looks the rows up. */
static void put_update(struct buf *out, const struct map *map, const char *schema)
{
    const Wbmap__Map *def = map->def;
    struct buf set = {0};
    put_assignments(&set, map, schema);
    if (set.len == 0) {
        buf_printf(out, ",\ndone AS (SELECT r.n, found.exact FROM r, LATERAL (SELECT ");
        table_value_is_exact(out, map, schema, EXACT_TABLE);
        buf_printf(out, " AS exact FROM %s AS t WHERE ", def->sql_table);
        put_key_matches(out, map);
        buf_printf(out, " OFFSET 0) AS found)");
        return;
    }
    end_list(&set);
    buf_printf(
        out, ",\ndone AS (UPDATE %s AS t SET %.*s\nFROM r WHERE ", def->sql_table, (int)set.len, set.data);
    buf_deinit(&set);
    if (def->sql_deleted != NULL && def->creates) {
        put_key_matches(out, map);
        buf_printf(out, " AND coalesce(t.%s IS NULL OR r.m & %" PRIu64 " <> 0 AND NOT ", def->sql_deleted,
            CHANGED_MADE);
        put_is_spared(out, def);
        buf_printf(out, ", false)");
    } else {
        put_live_row_matches(out, map);
    }
    buf_printf(out, "\nRETURNING r.n, ");
    table_value_is_exact(out, map, schema, EXACT_TABLE);
    buf_printf(out, " AS exact)");
}

/* Like put_update, for table_write_sums_sql. It names the same columns, so that the same triggers with
 * UPDATE OF fire. */
static void put_update_sums(struct buf *out, const struct map *map, const char *schema)
{
    buf_printf(out, ",\ndone AS (UPDATE %s AS t SET ", map->def->sql_table);
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const Wbmap__Field *def = map->fields[i].def;
        if (map->fields[i].bit == 0 || map->fields[i].merge->only_inserted) {
            continue;
        }
        if (!merge_has_sums(map->fields[i].merge)) {
            buf_printf(out, "%s = t.%s, ", def->sql_column, def->sql_column);
            continue;
        }
        buf_printf(out, "%s = CASE WHEN ", def->sql_column);
        table_value_has_sum(out, map, i);
        buf_printf(out, " THEN ");
        table_value_merged(out, map, schema, i, INTEGERS_INT8);
        buf_printf(out, " ELSE t.%s::%s END, ", def->sql_column, def->sql_type);
    }
    if (map->def->sql_expires != NULL) {
        buf_printf(out, "%s = t.%s, ", map->def->sql_expires, map->def->sql_expires);
    }
    put_version_and_bumps(out, map->def);
    end_list(out);
    buf_printf(out, "\nFROM ");
    put_sent_rows(out, map, false, INTEGERS_INT8);
    buf_printf(out, " AS r WHERE ");
    put_key_matches(out, map);
    buf_printf(out, "\nRETURNING r.n, ");
    table_value_is_exact(out, map, schema, EXACT_INT8);
    buf_printf(out, " AS exact)");
}

static bool is_inserted(const struct map *map, uint32_t i, bool with_identities)
{
    const Wbmap__Field *field = map->fields[i].def;
    return !field->generated && (with_identities || i < map->n_keys || !field->identity) &&
           !table_value_is_column(field, map->def->sql_expires) &&
           !table_value_is_column(field, map->def->sql_version) &&
           !table_value_is_column(field, map->def->sql_deleted);
}

/* Add @column and its @value to an INSERT. Do nothing if @column is NULL, or is a mapped field, whose value
 * comes from table_value_of_new_row. */
static void put_filled(
    struct buf *columns, struct buf *values, const Wbmap__Map *def, const char *column, const char *value)
{
    if (column != NULL && !is_field(def, column)) {
        buf_printf(columns, "%s, ", column);
        buf_printf(values, "%s, ", value);
    }
}

/* Append an INSERT up to the end of its select list. Without @with_identities, it leaves out the identity
 * columns that are not of the key. */
static void put_insert_begin(struct buf *out, const struct map *map, const char *schema, bool with_identities)
{
    const Wbmap__Map *def = map->def;
    struct buf values = {0};
    buf_printf(out, "INSERT INTO %s AS t (", def->sql_table);
    for (uint32_t i = 0; i < map->n_fields; i++) {
        if (is_inserted(map, i, with_identities)) {
            buf_printf(out, "%s, ", map->fields[i].def->sql_column);
            table_value_of_new_row(&values, map, schema, i);
            buf_printf(&values, ", ");
        }
    }
    if (def->sql_expires != NULL) {
        buf_printf(out, "%s, ", def->sql_expires);
        table_value_of_expiry(&values, map);
        buf_printf(&values, ", ");
    }
    if (def->sql_version != NULL) {
        buf_printf(out, "%s, ", def->sql_version);
        buf_printf(&values, "r.v, ");
    }
    put_filled(
        out, &values, def, def->sql_stamps, "r.e"); /* a timestamp is converted in the mapping's zone */
    for (size_t i = 0; i < def->n_sql_clocks; i++) {
        put_filled(out, &values, def, def->sql_clocks[i], "now()");
    }
    for (size_t i = 0; i < def->n_sql_zeroed; i++) {
        put_filled(out, &values, def, def->sql_zeroed[i], "0");
    }
    put_filled(out, &values, def, def->sql_created, CREATED_AT);
    end_list(out);
    buf_printf(out, ") OVERRIDING SYSTEM VALUE\nSELECT ");
    buf_append(out, values.data, values.len);
    buf_deinit(&values);
    end_list(out);
}

/* Append a query that inserts rows of `missing`: with @with_identities the rows that have a value for each
 * identity column, otherwise the remaining rows. ON CONFLICT is not used, because it costs a third more. If
 * another application inserts the same row at this moment, the batch fails with 23505, and the isolating
 * batch after it updates the row. */
static void put_insert(struct buf *out, const struct map *map, const char *schema, bool with_identities)
{
    buf_printf(out, ",\n%s AS (", with_identities ? "made" : "numbered");
    put_insert_begin(out, map, schema, with_identities);
    buf_printf(out, " FROM missing AS r WHERE %s(true", with_identities ? "" : "NOT ");
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        if (map->fields[i].def->identity) {
            buf_printf(out, " AND %s IS NOT NULL", table_value_sent_for_new_row(map, i).text);
        }
    }
    buf_printf(out, ")\nRETURNING ");
    put_stored(out, map);
    buf_printf(out, ")");
}

/* Refuse a row that the cache created as new (CHANGED_NEW) if the update has found another application's row
 * under its key. The subquery sees the table as it was before the update. It ignores rows that did not exist
 * for clients: rows marked as deleted, and a string mapping's rows whose value is NULL. */
static void put_refuse_taken(struct buf *out, const struct map *map, const char *schema)
{
    buf_printf(out,
        " UNION ALL SELECT n FROM r WHERE CASE WHEN m & %" PRIu64
        " = 0 OR NOT n = ANY (SELECT n FROM done) THEN false WHEN EXISTS (SELECT FROM %s AS t WHERE ",
        CHANGED_NEW, map->def->sql_table);
    put_live_row_matches(out, map);
    if (map->kind->row_type == VALUE_STRING) {
        buf_printf(out, " AND coalesce(t.%s IS NOT NULL, false)", map->fields[map->n_keys].def->sql_column);
    }
    buf_printf(out,
        " OFFSET 0) THEN %s.map_refuse_row('" SQLSTATE_TAKEN
        "', 'the cache made this key as a new row, but others have inserted a row with the same key; "
        "drop the key from the quarantine to keep their row') END",
        schema);
}

/* Append WHEN clauses to `missing` that refuse a citext key which is not in lower case. Such a key matches no
 * row, and inserting it would create the row of its lower-case twin. */
static void put_refuse_upper_case(struct buf *out, const struct map *map, const char *schema)
{
    for (uint32_t i = 0; i < map->n_keys; i++) {
        if (map->fields[i].def->key_type == WBMAP__FIELD__KEY_TYPE__CITEXT) {
            buf_printf(out, " WHEN NOT ");
            table_sql_is_lower_case(out, table_value_sent(i).text);
            buf_printf(out,
                " THEN %s.map_refuse_row('22023', 'a citext in a key must be in lower case: "
                "drop this key from the quarantine, and spell it as lower() does')",
                schema);
        }
    }
}

/* Append the condition that the table has a trigger that can skip updates. In tgtype, 19 means BEFORE UPDATE
 * FOR EACH ROW. */
static void put_has_update_trigger(struct buf *out, const struct map *map)
{
    buf_printf(out,
        "EXISTS (SELECT FROM pg_catalog.pg_trigger WHERE tgrelid = '%" PRIu32 "' AND tgtype & 19 = 19)",
        map->def->table_oid);
}

/* Append a WHEN clause to `missing` for a row that is absent from `done` only because a trigger has skipped a
 * needless update: the row already has the sent values, or is bare or merged, so that its copy says nothing.
 * A row that adds something is never such a row, even if it happens to equal its copy. */
static void put_keep_skipped(struct buf *out, const struct map *map, const char *schema)
{
    buf_printf(out, " WHEN ");
    put_has_update_trigger(out, map);
    buf_printf(out, " AND m & %" PRIu64 " = 0 AND (SELECT ", TABLE_WRITE_ADDS);
    if (map->needs_old_texts) {
        buf_printf(out, "true");
    } else {
        buf_printf(out, "r.m & %" PRIu64 " <> 0 OR ", TABLE_WRITE_BARE);
        table_value_is_exact(out, map, schema, EXACT_TABLE);
    }
    buf_printf(out, " FROM %s AS t WHERE ", map->def->sql_table);
    put_live_row_matches(out, map);
    buf_printf(out, ") THEN false");
}

/* Append a WHEN clause to `missing` for a row that the update has spared. */
static void put_keep_spared(struct buf *out, const struct map *map)
{
    if (map->def->sql_deleted != NULL) {
        buf_printf(out, " WHEN EXISTS (SELECT FROM %s AS t WHERE ", map->def->sql_table);
        put_key_matches(out, map);
        buf_printf(out, " AND coalesce(t.%s IS NOT NULL AND ", map->def->sql_deleted);
        put_is_spared(out, map->def);
        buf_printf(out, ", false) OFFSET 0) THEN false");
    }
}

/* Refuse a row whose sums a trigger has dropped by skipping the update. A partition can have triggers of its
 * own. With the lock, the subquery does not find a row that others have deleted during the statement. */
static void put_refuse_skipped_sums(struct buf *out, const struct map *map, const char *schema)
{
    if (map->sum_bits == 0) {
        return;
    }
    buf_printf(out, " UNION ALL SELECT n FROM r WHERE " SOME_ROWS_NOT_DONE " AND (");
    put_has_update_trigger(out, map);
    buf_printf(out,
        " OR (SELECT relkind = 'p' FROM pg_catalog.pg_class WHERE oid = '%" PRIu32 "'))"
        " AND CASE WHEN m & %" PRIu64 " = 0 OR n = ANY (SELECT n FROM done) THEN false"
        " WHEN EXISTS (SELECT FROM %s AS t WHERE ",
        map->def->table_oid, TABLE_WRITE_ADDS, map->def->sql_table);
    put_live_row_matches(out, map);
    buf_printf(out,
        " FOR NO KEY UPDATE) THEN %s.map_refuse_row('" SQLSTATE_SWALLOWED
        "', 'a trigger skipped the update that adds to the counters of this row') END",
        schema);
}

/* Append the query `unwritten` (table_drop_sql.h): the rows that were neither updated nor, if the statement
 * @inserts, inserted. The reason of a row that waits is NULL. */
static void put_unwritten(struct buf *out, const struct map *map, const char *schema, bool inserts)
{
    buf_printf(out, ",\nunwritten AS MATERIALIZED (SELECT *, coalesce((SELECT CASE");
    if (map->def->sql_deleted != NULL) {
        buf_printf(out, " WHEN t.%s IS NOT NULL THEN 'deleted'", map->def->sql_deleted);
    }
    buf_printf(out, " WHEN ");
    table_value_is_unchanged(out, map, schema);
    buf_printf(out, " THEN '' ELSE 'skipped' END FROM %s AS t WHERE ", map->def->sql_table);
    put_key_matches(out, map);
    buf_printf(out,
        " FOR NO KEY UPDATE), CASE WHEN m & %" PRIu64 " = 0 THEN 'deleted' END) AS reason FROM r"
        " WHERE " SOME_ROWS_NOT_DONE " AND NOT n = ANY (SELECT n FROM done)%s)",
        TABLE_WRITE_WAITS, inserts ? " AND NOT n = ANY (SELECT n FROM missing)" : "");
}

/* Begin the result of a statement that updates. No row that it leaves out goes unnoticed. */
static void put_update_result(struct buf *out, const struct map *map, const char *schema, bool inserts)
{
    if (map->def->records_drops) {
        put_unwritten(out, map, schema, inserts);
    }
    put_result_begin(out, map->def->time_zone, EXACT_ROWS);
    put_refuse_skipped_sums(out, map, schema);
    if (map->def->records_drops) {
        buf_printf(out,
            " UNION ALL SELECT n | %d FROM unwritten WHERE CASE WHEN reason IS NOT NULL THEN false"
            " WHEN current_setting('" TABLE_WRITE_ISOLATING "', true) = 'on' THEN true"
            " ELSE %s.map_refuse_row('" SQLSTATE_MISSING "', '" TABLE_WRITE_MISSING_TEXT "') END",
            TABLE_WRITE_MISSING, schema);
        table_drop_sql(out, map, schema, false);
    }
}

char *table_write_update_sql(const struct map *map, const char *schema)
{
    struct buf sql = {0}, *out = &sql;
    put_rows(out, map, false, INTEGERS_TEXT);
    put_update(out, map, schema);
    put_update_result(out, map, schema, false);
    return put_result_end(out);
}

/* Whether rows without a value for an identity column need a second INSERT, which omits the column, so that
 * the server numbers them. Calling nextval instead would need a privilege on the sequence. */
static bool has_identity_field(const struct map *map)
{
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        if (map->fields[i].def->identity) {
            return true;
        }
    }
    return false;
}

/* End the CASE of `missing`, and insert its rows. */
static void put_insert_missing(struct buf *out, const struct map *map, const char *schema)
{
    buf_printf(out, " WHEN m >= 0 THEN true ELSE ");
    put_refuse_incomplete(out, schema);
    buf_printf(out, " END)");
    put_insert(out, map, schema, true);
    if (has_identity_field(map)) {
        put_insert(out, map, schema, false);
    }
}

/* Append a SELECT of the places of the inserted rows that are exact. A FULL JOIN cannot become a nested loop,
 * however few rows the planner expects. */
static void put_exact_inserts(struct buf *out, const struct map *map, const char *schema)
{
    buf_printf(out, "SELECT r.n FROM missing AS r FULL JOIN %s AS t ON true",
        has_identity_field(map) ? "(TABLE made UNION ALL TABLE numbered)" : "made");
    for (uint32_t i = 0; i < map->n_keys; i++) {
        char name[16];
        snprintf(name, sizeof name, "c%u", i);
        buf_printf(out, " AND ");
        table_sql_key_column(out, map->fields[i].def, name);
        table_sql_key_operator(out, map->fields[i].def, "=");
        table_value_of_new_row(out, map, schema, i);
    }
    buf_printf(out,
        "\nWHERE CASE WHEN t.c0 IS NULL THEN %s.map_refuse_row('" SQLSTATE_SWALLOWED
        "', 'a trigger skipped the new row, or its key was stored differently') ELSE ",
        schema);
    table_value_is_exact(out, map, schema, EXACT_RENAMED);
    buf_printf(out, " END");
}

char *table_write_insert_sql(const struct map *map, const char *schema)
{
    struct buf sql = {0}, *out = &sql;
    put_rows(out, map, false, INTEGERS_TEXT);
    buf_printf(out, ",\nmissing AS (SELECT * FROM r WHERE CASE");
    put_refuse_upper_case(out, map, schema);
    put_insert_missing(out, map, schema);
    put_result_begin(out, map->def->time_zone, "");
    put_exact_inserts(out, map, schema);
    return put_result_end(out);
}

/* Append the queries that insert the rows which `done` has not found, if they are to be inserted. */
static void put_insert_not_done(struct buf *out, const struct map *map, const char *schema)
{
    buf_printf(out,
        ",\nmissing AS (SELECT * FROM r"
        " WHERE " SOME_ROWS_NOT_DONE " AND CASE WHEN m & %" PRIu64
        " = 0 OR n = ANY (SELECT n FROM done) THEN false",
        CHANGED_MADE);
    put_refuse_upper_case(out, map, schema);
    put_keep_spared(out, map);
    put_keep_skipped(out, map, schema);
    put_insert_missing(out, map, schema);
}

/* The statement updates the rows that exist (`done`), inserts the rest (`missing`, `made`), and returns the
 * places of the exact rows. Its subqueries with ANY cannot become nested loops. */
char *table_write_sql(const struct map *map, const char *schema)
{
    struct buf sql = {0}, *out = &sql;
    put_rows(out, map, false, INTEGERS_TEXT);
    put_update(out, map, schema);
    put_insert_not_done(out, map, schema);
    put_update_result(out, map, schema, true);
    put_refuse_taken(out, map, schema);
    buf_printf(out, " UNION ALL ");
    put_exact_inserts(out, map, schema);
    return put_result_end(out);
}

/* Only `done` reads the integers as such. The other queries run if rows are missing, and see the usual r. */
char *table_write_sums_sql(const struct map *map, const char *schema, bool creates)
{
    struct buf sql = {0}, *out = &sql;
    put_rows(out, map, false, INTEGERS_INT8_TO_TEXT);
    put_update_sums(out, map, schema);
    if (creates) {
        put_insert_not_done(out, map, schema);
    }
    put_update_result(out, map, schema, creates);
    if (creates) {
        buf_printf(out, " UNION ALL ");
        put_exact_inserts(out, map, schema);
    }
    return put_result_end(out);
}

/* ---- Events ---- */

/* No column is returned, so the role needs no right to read the table. The rows are inserted one by one, in
 * the order of the arrays. So a setting can carry the number of each row to RETURNING, which tells the
 * skipped ones apart. */
char *table_write_append_sql(const struct map *map, const char *schema)
{
    const Wbmap__Map *def = map->def;
    bool skips_duplicates = def->skips_duplicates || def->sql_conflict != NULL;
    struct buf sql = {0}, *out = &sql;
    buf_printf(out, "WITH r AS NOT MATERIALIZED (SELECT pg_catalog.unnest($%u::%s[]) AS e", map->n_fields + 1,
        table_write_stamp_type(map) == PG_OID_INT8 ? "int8" : "timestamptz");
    put_field_arrays(out, map, map->n_fields, 1, INTEGERS_TEXT);
    buf_printf(out, ", generate_series(1, cardinality($%u)) AS n),\nmade AS (", map->n_fields + 1);
    put_insert_begin(out, map, schema, false);
    if (!skips_duplicates && !def->may_skip_inserts) {
        buf_printf(out, " FROM r)");
        put_result_begin(out, def->time_zone, "SELECT 0 WHERE false");
        return put_result_end(out);
    }
    buf_printf(out, " FROM r WHERE set_config('wbcache.event', r.n::text, true) IS NOT NULL");
    if (skips_duplicates) {
        buf_printf(out, " ON CONFLICT %s DO NOTHING", def->sql_conflict != NULL ? def->sql_conflict : "");
    }
    buf_printf(out,
        " RETURNING current_setting('wbcache.event')::int4 AS n),"
        "\nunwritten AS (SELECT *, '%s' AS reason FROM r"
        " WHERE (SELECT count(*) FROM made) < cardinality($%u) AND NOT n = ANY (SELECT n FROM made))",
        skips_duplicates ? "duplicate" : "skipped", map->n_fields + 1);
    put_result_begin(out, def->time_zone, "");
    buf_printf(out, "SELECT %d FROM unwritten WHERE reason = 'duplicate'", TABLE_WRITE_DUPLICATE);
    if (def->records_drops) {
        table_drop_sql(out, map, schema, false);
    }
    return put_result_end(out);
}

/* ---- Deletes ---- */

char *table_write_delete_sql(const struct map *map, const char *schema)
{
    const Wbmap__Map *def = map->def;
    struct buf sql = {0}, *out = &sql;
    put_rows(out, map, true, INTEGERS_TEXT);
    if (def->sql_deleted == NULL) {
        buf_printf(out, ",\ndone AS (DELETE FROM %s AS t USING r WHERE ", def->sql_table);
    } else {
        buf_printf(out, ",\ndone AS (UPDATE %s AS t SET ", def->sql_table);
        put_version_and_bumps(out, def);
        buf_printf(out, "%s = pg_catalog.now() FROM r WHERE ", def->sql_deleted);
    }
    put_live_row_matches(out, map);
    /* A delete for expiry (r.e is not NULL) applies only if the row has expired in the table as well. Without
     * an expiry column, it never applies. */
    buf_printf(out, " AND coalesce(r.e IS NULL");
    if (def->sql_expires != NULL) {
        buf_printf(out, " OR ");
        table_sql_expires_before(out, def, "r.e");
    }
    if (def->sql_deleted == NULL) {
        buf_printf(out, ", false) RETURNING r.n, true AS exact)");
    } else {
        buf_printf(out, ", false) RETURNING r.n, t.%s IS NOT NULL AS exact)", def->sql_deleted);
    }
    buf_printf(out,
        ",\nunwritten AS (SELECT *, 'skipped' AS reason FROM r WHERE " SOME_ROWS_NOT_DONE
        " AND CASE WHEN e IS NULL AND NOT n = ANY (SELECT n FROM done)"
        " THEN EXISTS (SELECT FROM %s AS t WHERE ",
        def->sql_table);
    put_live_row_matches(out, map);
    buf_printf(out, " FOR NO KEY UPDATE) END)");
    put_result_begin(out, map->def->time_zone, EXACT_ROWS);
    if (def->records_drops) {
        table_drop_sql(out, map, schema, true);
    }
    buf_printf(out,
        " UNION ALL SELECT n FROM r WHERE CASE WHEN NOT n = ANY (SELECT n FROM done)"
        " THEN NOT EXISTS (SELECT FROM %s AS t WHERE ",
        def->sql_table);
    put_live_row_matches(out, map);
    buf_printf(out, " OFFSET 0) END");
    return put_result_end(out);
}

/* ---- Probes ---- */

/* Append a statement up to the WHERE clause that chooses among rows with their first @n fields. */
static void put_probe_begin(struct buf *out, const struct map *map, uint32_t n)
{
    buf_printf(out, "WITH r AS NOT MATERIALIZED (SELECT pg_catalog.unnest($1::int4[]) AS n");
    put_field_arrays(out, map, n, 2, INTEGERS_TEXT);
    buf_printf(out, ")");
    put_result_begin(out, NULL, "SELECT n FROM r");
}

char *table_write_orphans_sql(const struct map *map)
{
    struct buf sql = {0}, *out = &sql;
    put_probe_begin(out, map, map->kind->appended ? map->n_fields : map->n_keys);
    buf_printf(out, " WHERE %s", map->def->sql_is_orphan);
    return put_result_end(out);
}

char *table_write_lock_sql(const struct map *map, bool deletes)
{
    struct buf sql = {0}, *out = &sql;
    put_probe_begin(out, map, map->n_keys);
    buf_printf(out, " WHERE CASE WHEN EXISTS (SELECT FROM %s AS t WHERE ", map->def->sql_table);
    put_key_matches(out, map);
    buf_printf(out, " FOR %s SKIP LOCKED) THEN false ELSE EXISTS (SELECT FROM %s AS t WHERE ",
        deletes ? "UPDATE" : "NO KEY UPDATE", map->def->sql_table);
    put_key_matches(out, map);
    buf_printf(out, " OFFSET 0) END");
    return put_result_end(out);
}
