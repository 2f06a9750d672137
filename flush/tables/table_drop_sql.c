#include "flush/tables/table_drop_sql.h"

#include <inttypes.h>

#include "flush/tables/table_sql.h"

static void put_key(struct buf *out, const struct map *map)
{
    buf_printf(out, "concat(");
    table_sql_literal(out, map->def->prefix);
    for (uint32_t i = 0; i < map->n_keys; i++) {
        buf_printf(out, ", r.c%u, ", i);
        table_sql_literal(out, map->fields[i].def->suffix != NULL ? map->fields[i].def->suffix : "");
    }
    buf_printf(out, ")");
}

/* Append an object with the key's columns, and the fields that r sets. */
static void put_set_fields(struct buf *out, const struct map *map, bool deletes)
{
    buf_printf(out, "(SELECT jsonb_object_agg(name, sent) FROM (VALUES ('', '', false)");
    for (uint32_t i = 0; i < (deletes ? map->n_keys : map->n_fields); i++) {
        const struct map_field *field = &map->fields[i];
        buf_printf(out, ", (");
        table_sql_literal(out, field->def->name);
        buf_printf(out, ", r.c%u::text, ", i);
        if (i < map->n_keys || map->kind->appended) {
            buf_printf(out, "r.c%u IS NOT NULL", i);
        } else {
            buf_printf(out, "r.m & %" PRIu64 "::int8 <> 0", field->bit);
        }
        if (merge_has_sums(field->merge)) {
            buf_printf(out, " AND r.%c%u IS NULL", field->merge->adds ? 's' : 'b', i);
        }
        buf_printf(out, ")");
    }
    buf_printf(out, ") AS f (name, sent, is_set) WHERE is_set)");
}

static void put_sums(struct buf *out, const struct map *map)
{
    buf_printf(out, "jsonb_strip_nulls(jsonb_object(ARRAY['', NULL");
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        if (merge_has_sums(map->fields[i].merge)) {
            buf_printf(out, ", ");
            table_sql_literal(out, map->fields[i].def->name);
            buf_printf(out, ", r.%c%u::text", merge_sends_operand(map->fields[i].merge) ? 's' : 'b', i);
        }
        if (merge_sends_operand(map->fields[i].merge) && merge_sends_bound(map->fields[i].merge)) {
            buf_printf(out, ", concat('>', ");
            table_sql_literal(out, map->fields[i].def->name);
            if (map->fields[i].merge->follows) {
                buf_printf(out, "), r.b%u", i);
            } else {
                buf_printf(
                    out, "), CASE WHEN r.b%u::numeric > greatest(r.s%u::numeric, 0) THEN r.b%u END", i, i, i);
            }
        }
    }
    buf_printf(out, "]))");
}

void table_drop_sql(struct buf *out, const struct map *map, const char *schema, bool deletes)
{
    buf_printf(out,
        "\nUNION ALL SELECT 0 FROM unwritten AS r WHERE reason <> '' HAVING %s.flush_drop(jsonb_agg("
        "jsonb_build_object('reason', reason, 'deleted', %s, 'mapping', ",
        schema, deletes ? "true" : "false");
    table_sql_literal(out, map->def->pattern);
    buf_printf(out, ", 'key', ");
    put_key(out, map);
    buf_printf(out, ", 'fields', ");
    put_set_fields(out, map, deletes);
    if (!deletes && map->sum_bits != 0) {
        buf_printf(out, ", 'sums', ");
        put_sums(out, map);
    }
    if (!deletes && map->def->sql_expires != NULL) {
        buf_printf(out, ", 'expires_at', CASE WHEN r.m & %" PRIu64 " <> 0 THEN coalesce(r.e, 'infinity') END",
            CHANGED_EXPIRY);
    }
    buf_printf(out, "))) < 0");
}
