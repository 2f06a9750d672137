/* The statements that update and insert. table_value_sql.h explains the names t and r. */
#include "flush/tables/table_write_sql.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/pg/pg_array.h"
#include "flush/tables/table_drop_sql.h"
#include "flush/tables/table_sql.h"
#include "flush/tables/table_statement.h"
#include "proto/maps/map_types.h"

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
    statement_end_list(out);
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

static void put_when_hidden(struct buf *out, const Wbmap__Map *def)
{
    buf_printf(
        out, " WHEN r.m & %" PRIu64 " <> 0 THEN pg_catalog.now()", def->creates ? TABLE_WRITE_HIDES : 0);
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
        } else if (def->sql_deleted != NULL &&
                   field->initial.data != NULL) { /* an addition has no DEFAULTs */
            buf_printf(out, " WHEN t.%s IS NOT NULL AND r.m & %" PRIu64 "::int8 = %" PRIu64 " THEN ",
                def->sql_deleted, field->bit | TABLE_WRITE_BARE, TABLE_WRITE_BARE);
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
        buf_printf(out, "%s = CASE", def->sql_deleted);
        put_when_hidden(out, def);
        buf_printf(out, " WHEN r.m >= 0 OR t.%s IS NULL THEN NULL WHEN ", def->sql_deleted);
        put_refuse_incomplete(out, schema);
        buf_printf(out, " THEN NULL::timestamptz END, ");
    }
    statement_version_and_bumps(out, def);
}

/* Append the condition that r leaves t alone if t is marked as deleted. A row that its expiry has marked is
 * free for a new count. */
static void put_is_spared(struct buf *out, const Wbmap__Map *def)
{
    buf_printf(out, "(r.m & %" PRIu64 " <> 0", TABLE_WRITE_SPARES);
    if (def->sql_expires != NULL) {
        buf_printf(out, " AND (");
        table_sql_expiry(out, def, def->sql_expires);
        buf_printf(out, " <= now()) IS NOT TRUE OR r.m & %" PRIu64 " = %" PRIu64,
            TABLE_WRITE_BARE | TABLE_WRITE_SPARES, TABLE_WRITE_BARE);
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
        statement_key_matches(out, map);
        buf_printf(out, " OFFSET 0) AS found)");
        return;
    }
    statement_end_list(&set);
    buf_printf(
        out, ",\ndone AS (UPDATE %s AS t SET %.*s\nFROM r WHERE ", def->sql_table, (int)set.len, set.data);
    buf_deinit(&set);
    if (def->sql_deleted != NULL && def->creates) {
        statement_key_matches(out, map);
        buf_printf(out, " AND coalesce(t.%s IS NULL OR r.m & %" PRIu64 " <> 0 AND NOT ", def->sql_deleted,
            CHANGED_MADE);
        put_is_spared(out, def);
        buf_printf(out, ", false)");
    } else {
        statement_live_row_matches(out, map);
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
    statement_version_and_bumps(out, map->def);
    statement_end_list(out);
    buf_printf(out, "\nFROM ");
    statement_sent_rows(out, map, false, INTEGERS_INT8);
    buf_printf(out, " AS r WHERE ");
    statement_key_matches(out, map);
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
    if (def->sql_deleted != NULL) {
        buf_printf(out, "%s, ", def->sql_deleted);
        buf_printf(&values, "CASE");
        put_when_hidden(&values, def);
        buf_printf(&values, " END, ");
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
    statement_end_list(out);
    buf_printf(out, ") OVERRIDING SYSTEM VALUE\nSELECT ");
    buf_append(out, values.data, values.len);
    buf_deinit(&values);
    statement_end_list(out);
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
    statement_live_row_matches(out, map);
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
        if (map->keeps_columns) { /* the fields of `reads` may not be sent */
            table_value_is_unchanged(out, map, schema);
        } else {
            table_value_is_exact(out, map, schema, EXACT_TABLE);
        }
    }
    buf_printf(out, " FROM %s AS t WHERE ", map->def->sql_table);
    statement_live_row_matches(out, map);
    buf_printf(out, ") THEN false");
}

/* Append a WHEN clause to `missing` for a row that the update has spared. */
static void put_keep_spared(struct buf *out, const struct map *map)
{
    if (map->def->sql_deleted != NULL) {
        buf_printf(out, " WHEN EXISTS (SELECT FROM %s AS t WHERE ", map->def->sql_table);
        statement_key_matches(out, map);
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
    statement_live_row_matches(out, map);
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
    statement_key_matches(out, map);
    buf_printf(out,
        " FOR NO KEY UPDATE), CASE WHEN m & %" PRIu64 " = 0 THEN 'deleted' END) AS reason FROM r"
        " WHERE " SOME_ROWS_NOT_DONE " AND NOT n = ANY (SELECT n FROM done)%s)",
        map->def->creates ? 0 : TABLE_WRITE_WAITS, inserts ? " AND NOT n = ANY (SELECT n FROM missing)" : "");
}

/* Begin the result of a statement that updates. No row that it leaves out goes unnoticed. */
static void put_update_result(struct buf *out, const struct map *map, const char *schema, bool inserts)
{
    if (map->def->records_drops) {
        put_unwritten(out, map, schema, inserts);
    }
    statement_result_begin(out, map->def->time_zone, EXACT_ROWS);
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
    statement_rows(out, map, false, INTEGERS_TEXT);
    put_update(out, map, schema);
    put_update_result(out, map, schema, false);
    return statement_result_end(out);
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
    statement_rows(out, map, false, INTEGERS_TEXT);
    buf_printf(out, ",\nmissing AS (SELECT * FROM r WHERE CASE");
    put_refuse_upper_case(out, map, schema);
    put_insert_missing(out, map, schema);
    statement_result_begin(out, map->def->time_zone, "");
    put_exact_inserts(out, map, schema);
    return statement_result_end(out);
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
    statement_rows(out, map, false, INTEGERS_TEXT);
    put_update(out, map, schema);
    put_insert_not_done(out, map, schema);
    put_update_result(out, map, schema, true);
    put_refuse_taken(out, map, schema);
    buf_printf(out, " UNION ALL ");
    put_exact_inserts(out, map, schema);
    return statement_result_end(out);
}

/* Only `done` reads the integers as such. The other queries run if rows are missing, and see the usual r. */
char *table_write_sums_sql(const struct map *map, const char *schema, bool creates)
{
    struct buf sql = {0}, *out = &sql;
    statement_rows(out, map, false, INTEGERS_INT8_TO_TEXT);
    put_update_sums(out, map, schema);
    if (creates) {
        put_insert_not_done(out, map, schema);
    }
    put_update_result(out, map, schema, creates);
    if (creates) {
        buf_printf(out, " UNION ALL ");
        put_exact_inserts(out, map, schema);
    }
    return statement_result_end(out);
}

/* ---- Events ---- */

/* No column is returned, so the role needs no right to read the table. The rows are inserted one by one, in
 * the order of the arrays. So a setting can carry the number of each row to RETURNING, which tells the
 * skipped ones apart. If duplicates are discarded, one that a trigger has skipped is recorded as a duplicate,
 * too. */
char *table_write_append_sql(const struct map *map, const char *schema)
{
    const Wbmap__Map *def = map->def;
    bool skips_duplicates = def->skips_duplicates || def->sql_conflict != NULL;
    struct buf sql = {0}, *out = &sql;
    buf_printf(out, "WITH r AS NOT MATERIALIZED (SELECT pg_catalog.unnest($%u::%s[]) AS e", map->n_fields + 1,
        table_write_stamp_type(map) == PG_OID_INT8 ? "int8" : "timestamptz");
    statement_field_arrays(out, map, map->n_fields, 1, INTEGERS_TEXT);
    buf_printf(out, ", generate_series(1, cardinality($%u)) AS n),\nmade AS (", map->n_fields + 1);
    put_insert_begin(out, map, schema, false);
    if (!skips_duplicates && !def->may_skip_inserts) {
        buf_printf(out, " FROM r)");
        statement_result_begin(out, def->time_zone, "SELECT 0 WHERE false");
        return statement_result_end(out);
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
    statement_result_begin(out, def->time_zone, "");
    buf_printf(out, "SELECT %d FROM unwritten WHERE reason = 'duplicate'", TABLE_WRITE_DUPLICATE);
    if (def->records_drops) {
        table_drop_sql(out, map, schema, false);
    }
    return statement_result_end(out);
}
