#include "flush/tables/table_sql.h"

#include <string.h>

#include "proto/maps/map_types.h"

/* A number of milliseconds since 1970 counts as an expiry only from 1973 to the last second of 9999. A
 * smaller number may be a marker such as 0 or -1, or may be in seconds; read as milliseconds, it would have
 * the row deleted too early. */
#define EXPIRY_MS_MIN   "100000000000"
#define EXPIRY_MS_NEVER "253402300799000"

void table_sql_literal(struct buf *out, const char *text)
{
    buf_printf(out, "E'");
    for (const char *c = text; *c != '\0'; c++) {
        if (*c == '\'' || *c == '\\') {
            buf_append_u8(out, (uint8_t)*c);
        }
        buf_append_u8(out, (uint8_t)*c);
    }
    buf_printf(out, "'");
}

/* ---- Keys ---- */

void table_sql_key_text(struct buf *out, const Wbmap__Field *key, const char *column)
{
    switch (key->key_type) {
    case WBMAP__FIELD__KEY_TYPE__BYTEA:
        buf_printf(out, "encode(t.%s::bytea, 'hex')", column);
        break;
    case WBMAP__FIELD__KEY_TYPE__INET: /* a cast to text would add /32 */
        buf_printf(out, "abbrev(t.%s::inet)", column);
        break;
    case WBMAP__FIELD__KEY_TYPE__CITEXT: /* citext compares by the default collation, too */
        buf_printf(out, "lower(t.%s::text COLLATE \"default\")", column);
        break;
    default:
        buf_printf(out, "t.%s::text", column);
    }
}

/* Cast an enum or citext column to its base type, in case the column is a domain. A domain over an enum has
 * no operators. For a domain over citext, other roles could create operators in the extension's schema, which
 * PostgreSQL would prefer to the extension's own. */
void table_sql_key_column(struct buf *out, const Wbmap__Field *key, const char *column)
{
    buf_printf(out, "t.%s", column);
    if (key->key_type == WBMAP__FIELD__KEY_TYPE__ENUM || key->key_type == WBMAP__FIELD__KEY_TYPE__CITEXT) {
        buf_printf(out, "::%s", key->sql_type);
    }
}

void table_sql_key_value(struct buf *out, const Wbmap__Field *key, const char *text)
{
    if (key->key_type == WBMAP__FIELD__KEY_TYPE__BYTEA) {
        buf_printf(out, "decode(%s, 'hex')", text);
    } else if (key->key_type == WBMAP__FIELD__KEY_TYPE__TEXT) {
        buf_printf(out, "%s", text); /* no cast: an array of varchar would prevent partition pruning */
    } else {
        buf_printf(out, "%s::%s", text, key->sql_type);
    }
}

/* The operators of citext are in the schema of that type. The operators of pg_catalog would compare a citext
 * as text, with case. */
void table_sql_key_operator(struct buf *out, const Wbmap__Field *key, const char *name)
{
    const char *dot = key->key_type == WBMAP__FIELD__KEY_TYPE__CITEXT ? strrchr(key->sql_type, '.') : NULL;
    if (dot != NULL) {
        buf_printf(out, " OPERATOR(%.*s.%s) ", (int)(dot - key->sql_type), key->sql_type, name);
    } else {
        buf_printf(out, " OPERATOR(pg_catalog.%s) ", name);
    }
}

void table_sql_key_matches(struct buf *out, const Wbmap__Field *key, const char *text, bool any)
{
    table_sql_key_column(out, key, key->sql_column);
    table_sql_key_operator(out, key, "=");
    buf_printf(out, "%s", any ? "ANY (ARRAY[" : "");
    table_sql_key_value(out, key, text);
    buf_printf(out, "%s", any ? "])" : "");
    if (key->key_type == WBMAP__FIELD__KEY_TYPE__CITEXT) {
        buf_printf(out, " AND ");
        table_sql_is_lower_case(out, text);
    }
}

void table_sql_is_lower_case(struct buf *out, const char *text)
{
    buf_printf(out, "lower(%s) = %s", text, text);
}

/* ---- Scores ---- */

void table_sql_same_score(struct buf *out, const Wbmap__Field *score, const char *column, const char *text)
{
    if (score->type_oid == MAP_TYPE_NUMERIC || score->type_oid == MAP_TYPE_FLOAT8) {
        buf_printf(out, "t.%s::%s = %s::%s", column, score->sql_type, text, score->sql_type);
    } else if (score->type_oid == MAP_TYPE_FLOAT4) { /* a load reads 0.1 by its text, not as 0.10000000149 */
        buf_printf(out, "t.%s::text::float8 = %s::float8", column, text);
    } else { /* an integer has only one text */
        buf_printf(out, "t.%s::text COLLATE \"C\" = %s", column, text);
    }
}

/* ---- Expiry ---- */

static bool expiry_is_local(const Wbmap__Map *def)
{
    return def->expires_type == MAP_TYPE_TIMESTAMP && def->time_zone != NULL;
}

/* Begin a conversion between timestamp and timestamptz in the mapping's zone. If a local time occurs twice,
 * as at the end of summer time, PostgreSQL takes the later instant, so no row expires too early. */
static void begin_in_zone(struct buf *out, const Wbmap__Map *def)
{
    buf_printf(out, "timezone(");
    table_sql_literal(out, def->time_zone);
    buf_printf(out, ", ");
}

/* coalesce makes the statement fail if the column was altered to an unrelated type, which a plain cast might
 * convert silently. Milliseconds are added separately because to_timestamp takes a float, which is exact only
 * for whole seconds. */
void table_sql_expiry(struct buf *out, const Wbmap__Map *def, const char *column)
{
    if (def->expires_type == MAP_TYPE_INT8) {
        buf_printf(out,
            "CASE WHEN t.%s >= " EXPIRY_MS_MIN " AND t.%s < " EXPIRY_MS_NEVER
            " THEN to_timestamp(t.%s::int8 / 1000) + (t.%s::int8 %% 1000 * '1 ms'::interval) END",
            column, column, column, column);
    } else if (expiry_is_local(def)) {
        begin_in_zone(out, def);
        buf_printf(out, "coalesce(t.%s, NULL::timestamp)::timestamp)", column);
    } else {
        buf_printf(out, "coalesce(t.%s, NULL::timestamptz)::timestamptz", column);
    }
}

void table_sql_expiry_value(struct buf *out, const Wbmap__Map *def, const char *time)
{
    if (def->expires_type == MAP_TYPE_INT8) {
        buf_printf(out,
            "CASE WHEN %s IS NOT NULL THEN least(greatest(extract(epoch FROM %s) * 1000, " EXPIRY_MS_MIN
            "), " EXPIRY_MS_NEVER ")::int8 END",
            time, time);
    } else if (expiry_is_local(def)) {
        begin_in_zone(out, def);
        buf_printf(out, "%s)", time);
    } else {
        buf_printf(out, "%s", time);
    }
}

void table_sql_expires_before(struct buf *out, const Wbmap__Map *def, const char *time)
{
    buf_printf(out, "t.%s < ", def->sql_expires);
    table_sql_expiry_value(out, def, time);
    if (def->expires_type == MAP_TYPE_INT8) {
        buf_printf(out, " AND t.%s >= " EXPIRY_MS_MIN, def->sql_expires);
    } else if (expiry_is_local(def)) { /* also compare as timestamptz: local times can repeat */
        buf_printf(out, " AND ");
        table_sql_expiry(out, def, def->sql_expires);
        buf_printf(out, " < %s", time);
    }
}
