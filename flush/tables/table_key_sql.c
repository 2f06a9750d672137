/* The statements of table_write_sql.h that write no fields: deletes, and probes for locks and orphans. */
#include "flush/tables/table_drop_sql.h"
#include "flush/tables/table_sql.h"
#include "flush/tables/table_statement.h"

/* ---- Deletes ---- */

#define MARKS_EXPIRY "r.e = 'infinity'::timestamptz" /* flush_table_row.marks_expiry */

static void put_soft_delete(struct buf *out, const Wbmap__Map *def)
{
    buf_printf(out, "UPDATE %s AS t SET ", def->sql_table);
    statement_version_and_bumps(out, def);
    if (def->sql_expires != NULL) {
        /* Whole seconds, because a timestamp(0) would round the present up into the future. */
        buf_printf(out, "%s = CASE WHEN " MARKS_EXPIRY " THEN ", def->sql_expires);
        table_sql_expiry_value(out, def, "pg_catalog.date_trunc('second', pg_catalog.now())");
        buf_printf(out, " ELSE t.%s END, ", def->sql_expires);
    }
    buf_printf(out, "%s = pg_catalog.now() FROM r WHERE ", def->sql_deleted);
}

char *table_write_delete_sql(const struct map *map, const char *schema)
{
    const Wbmap__Map *def = map->def;
    struct buf sql = {0}, *out = &sql;
    statement_rows(out, map, true, INTEGERS_TEXT);
    buf_printf(out, ",\ndone AS (");
    if (def->sql_deleted == NULL) {
        buf_printf(out, "DELETE FROM %s AS t USING r WHERE ", def->sql_table);
    } else {
        put_soft_delete(out, def);
    }
    statement_key_matches(out, map);
    buf_printf(out, " AND coalesce(");
    if (def->sql_deleted != NULL) {
        /* The key may have been revived without a flush, so an expiry also marks a row that has a mark. */
        buf_printf(out, MARKS_EXPIRY " OR t.%s IS NULL AND ", def->sql_deleted);
    }
    /* A delete with a time applies only if the row has expired in the table as well. Without an expiry
     * column, it never applies. */
    buf_printf(out, "(r.e IS NULL");
    if (def->sql_expires != NULL) {
        buf_printf(out, " OR ");
        table_sql_expires_before(out, def, "r.e");
    }
    buf_printf(out, ")");
    if (def->sql_deleted == NULL) {
        buf_printf(out, ", false) RETURNING r.n, true AS exact)");
    } else {
        buf_printf(out, ", false) RETURNING r.n, t.%s IS NOT NULL AS exact)", def->sql_deleted);
    }
    buf_printf(out,
        ",\nunwritten AS (SELECT *, 'skipped' AS reason FROM r WHERE " SOME_ROWS_NOT_DONE
        " AND CASE WHEN coalesce(" MARKS_EXPIRY ", true) AND NOT n = ANY (SELECT n FROM done)"
        " THEN EXISTS (SELECT FROM %s AS t WHERE ",
        def->sql_table);
    statement_live_row_matches(out, map);
    buf_printf(out, " FOR NO KEY UPDATE) END)");
    statement_result_begin(out, map->def->time_zone, EXACT_ROWS);
    if (def->records_drops) {
        table_drop_sql(out, map, schema, true);
    }
    buf_printf(out,
        " UNION ALL SELECT n FROM r WHERE CASE WHEN NOT n = ANY (SELECT n FROM done)"
        " THEN NOT EXISTS (SELECT FROM %s AS t WHERE ",
        def->sql_table);
    statement_live_row_matches(out, map);
    buf_printf(out, " OFFSET 0) END");
    return statement_result_end(out);
}

/* ---- Probes ---- */

/* Append a statement up to the WHERE clause that chooses among rows with their first @n fields. */
static void put_probe_begin(struct buf *out, const struct map *map, uint32_t n)
{
    buf_printf(out, "WITH r AS NOT MATERIALIZED (SELECT pg_catalog.unnest($1::int4[]) AS n");
    statement_field_arrays(out, map, n, 2, INTEGERS_TEXT);
    buf_printf(out, ")");
    statement_result_begin(out, NULL, "SELECT n FROM r");
}

char *table_write_orphans_sql(const struct map *map)
{
    struct buf sql = {0}, *out = &sql;
    put_probe_begin(out, map, map->kind->appended ? map->n_fields : map->n_keys);
    buf_printf(out, " WHERE %s", map->def->sql_is_orphan);
    return statement_result_end(out);
}

char *table_write_lock_sql(const struct map *map, bool deletes)
{
    struct buf sql = {0}, *out = &sql;
    put_probe_begin(out, map, map->n_keys);
    buf_printf(out, " WHERE CASE WHEN EXISTS (SELECT FROM %s AS t WHERE ", map->def->sql_table);
    statement_key_matches(out, map);
    buf_printf(out, " FOR %s SKIP LOCKED) THEN false ELSE EXISTS (SELECT FROM %s AS t WHERE ",
        deletes ? "UPDATE" : "NO KEY UPDATE", map->def->sql_table);
    statement_key_matches(out, map);
    buf_printf(out, " OFFSET 0) END");
    return statement_result_end(out);
}
