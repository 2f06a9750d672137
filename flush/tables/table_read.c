#include "flush/tables/table_read.h"

#include <stdio.h>

#include "flush/pg/pg_array.h"
#include "flush/tables/table_sql.h"
#include "proto/base/check.h"
#include "proto/limits.h"
#include "proto/maps/map_types.h"

enum {
    OID_VARCHAR = 1043,
    /* A row with a larger stored size counts as above LIMIT_VALUE_BYTES, without converting it to text. */
    STORED_BYTES_MAX = 16 * LIMIT_VALUE_BYTES,
    FIELD_LENGTHS_BYTES = 5, /* the most bytes that a hash needs for the lengths of a name and its value */
    /* A numeric can have 147,455 digits. Cutting its text here changes neither the double that it stands
     * for, nor that it is too large for one. */
    SCORE_DIGITS_MAX = 700,
};

/* Matches valid UTF-8 (RFC 3629, section 4) in a SQL_ASCII database, where each character is one byte. */
static const char utf8_pattern[] = "^(?:[\\x01-\\x7f]|(?:[\\xc2-\\xdf]|\\xe0[\\xa0-\\xbf]|\\xed[\\x80-\\x9f]|"
                                   "(?:[\\xe1-\\xec\\xee\\xef]|\\xf0[\\x90-\\xbf]|[\\xf1-\\xf3][\\x80-\\xbf]|"
                                   "\\xf4[\\x80-\\x8f])[\\x80-\\xbf])[\\x80-\\xbf])*$";

static const char *column_name(const struct map *map, uint32_t i)
{
    return map->fields[i].def->sql_column;
}

/* Is the length of the text of field @i known without making that text? */
static bool field_is_text(const struct map *map, uint32_t i)
{
    uint32_t type = map->fields[i].def->type_oid;
    return type == PG_OID_TEXT || type == OID_VARCHAR || type == PG_OID_BYTEA;
}

/* ---- Expressions on the row t ---- */

/* Append @column as a value of @type, or NULL if @column is NULL. COALESCE makes the statement fail if the
 * column was altered to an unrelated type, which a plain cast might convert silently. */
static void sql_add_typed(struct buf *sql, const char *column, const char *type)
{
    if (column == NULL) {
        buf_printf(sql, "NULL::pg_catalog.%s", type);
    } else {
        buf_printf(sql, "COALESCE(t.%s, NULL::pg_catalog.%s)::pg_catalog.%s", column, type, type);
    }
}

static void sql_add_text(struct buf *sql, const struct map *map, uint32_t i)
{
    if (i < map->n_keys) {
        table_sql_key_text(sql, map->fields[i].def, column_name(map, i));
        buf_printf(sql, " COLLATE pg_catalog.\"C\"");
    } else if (map->fields[i].def->type_oid == PG_OID_BYTEA) {
        sql_add_typed(sql, column_name(map, i), "bytea");
    } else {
        buf_printf(sql, "t.%s::pg_catalog.text COLLATE pg_catalog.\"C\"", column_name(map, i));
    }
}

static void sql_add_texts(struct buf *sql, const struct map *map, uint32_t from, uint32_t to)
{
    for (uint32_t i = from; i < to; i++) {
        buf_printf(sql, ", ");
        sql_add_text(sql, map, i);
        buf_printf(sql, " AS c%u", i);
    }
}

static void sql_add_version_and_expiry(struct buf *sql, const struct map *map)
{
    sql_add_typed(sql, map->def->sql_version, "int8");
    buf_printf(sql, " AS version, ");
    if (map->def->sql_expires != NULL) {
        table_sql_expiry(sql, map->def, map->def->sql_expires);
    } else {
        buf_printf(sql, "NULL::pg_catalog.timestamptz");
    }
    buf_printf(sql, " AS expires");
}

/* Append the condition that row t is not marked as deleted. */
static void sql_add_live(struct buf *sql, const struct map *map)
{
    if (map->def->sql_deleted != NULL) {
        buf_printf(sql, "t.%s IS NULL", map->def->sql_deleted);
    } else {
        buf_printf(sql, "true");
    }
}

/* Append the condition that row t exists for clients: it is live, and the column of a string mapping is not
 * NULL. */
static void sql_add_exists(struct buf *sql, const struct map *map)
{
    sql_add_live(sql, map);
    if (map->kind->row_type == VALUE_STRING) {
        buf_printf(sql, " AND t.%s IS NOT NULL", column_name(map, map->n_keys));
    }
}

/* Append the conditions for the text of key column @i, each followed by AND. The text must be valid UTF-8,
 * and must not contain the literal that follows it in the key: with the pattern "{a}:{b}", a row whose column
 * a is "x:y" has no key. */
static void sql_add_text_is_key_part(struct buf *sql, const struct map *map, uint32_t i)
{
    buf_printf(sql, "(pg_catalog.getdatabaseencoding() <> 'SQL_ASCII' OR ");
    sql_add_text(sql, map, i);
    buf_printf(sql, " ~ ");
    table_sql_literal(sql, utf8_pattern);
    buf_printf(sql, ") AND ");
    if (i + 1 < map->n_keys) {
        buf_printf(sql, "pg_catalog.strpos(");
        sql_add_text(sql, map, i);
        buf_printf(sql, " || ");
        table_sql_literal(sql, map->fields[i].def->suffix);
        buf_printf(sql, ", ");
        table_sql_literal(sql, map->fields[i].def->suffix);
        buf_printf(sql, ") > pg_catalog.length(");
        sql_add_text(sql, map, i);
        buf_printf(sql, ") AND ");
    }
}

/* Append the condition that row t has a key, by the rules of map_join_key. IS TRUE keeps the planner from
 * choosing an index for these conditions. */
static void sql_add_has_key(struct buf *sql, const struct map *map)
{
    size_t literal_bytes = map->prefix.len;
    buf_printf(sql, "(");
    for (uint32_t i = 0; i < map->n_keys; i++) {
        literal_bytes += map->fields[i].suffix.len;
        Wbmap__Field__KeyType type = map->fields[i].def->key_type;
        if (type == WBMAP__FIELD__KEY_TYPE__DATE || type == WBMAP__FIELD__KEY_TYPE__TIMESTAMPTZ ||
            type == WBMAP__FIELD__KEY_TYPE__TIMESTAMP) {
            buf_printf(sql, "t.%s >= '0001-01-01' AND t.%s < '10000-01-01' AND ", column_name(map, i),
                column_name(map, i));
        } else if (type == WBMAP__FIELD__KEY_TYPE__TEXT || type == WBMAP__FIELD__KEY_TYPE__CHAR ||
                   type == WBMAP__FIELD__KEY_TYPE__ENUM || type == WBMAP__FIELD__KEY_TYPE__BYTEA ||
                   type == WBMAP__FIELD__KEY_TYPE__CITEXT) {
            sql_add_text_is_key_part(sql, map, i);
        }
    }
    for (uint32_t i = 0; i < map->n_keys; i++) { /* textsend converts to the client's encoding */
        buf_printf(sql, "pg_catalog.octet_length(pg_catalog.textsend(");
        sql_add_text(sql, map, i);
        buf_printf(sql, ")) + ");
    }
    buf_printf(sql, "%zu <= %d) IS TRUE", literal_bytes, LIMIT_KEY_BYTES);
}

/* Append the condition that the row's value is within LIMIT_VALUE_BYTES. To save converting a large column to
 * text, such a column counts with its stored size, as in SCHEMA_FIND_EXPIRED. */
static void sql_add_value_fits(struct buf *sql, const struct map *map)
{
    bool hash = map->kind->row_type == VALUE_HASH;
    buf_printf(sql, "%d::pg_catalog.int8", hash ? 4 : 0);
    for (uint32_t i = hash ? 0 : map->n_keys; i < map->n_fields; i++) {
        const char *column = column_name(map, i);
        buf_printf(sql, " + CASE WHEN t.%s IS NULL THEN 0", column);
        if (!field_is_text(map, i)) {
            buf_printf(sql,
                " WHEN pg_catalog.pg_column_size(t.%s) > 8192 THEN pg_catalog.pg_column_size(t.%s)", column,
                column);
        }
        buf_printf(sql, " ELSE pg_catalog.octet_length(");
        sql_add_text(sql, map, i);
        buf_printf(sql, ") + %zu END", hash ? map->fields[i].name.len + FIELD_LENGTHS_BYTES : 0);
    }
    buf_printf(sql, " <= %d", LIMIT_VALUE_BYTES);
}

/* ---- Statements ---- */

/* Begin the condition under which a load returns the texts of row t. */
static void sql_add_texts_are_needed(struct buf *sql, const struct map *map)
{
    if (!map->keeps_columns) { /* else some columns of a deleted row survive its undelete */
        sql_add_live(sql, map);
        buf_printf(sql, " AND ");
    }
}

/* Append a query for the texts of row t, which returns no row if they are longer than $4. The stored size is
 * tested first, so that a load of many keys does not convert large rows to text in vain. OFFSET 0 makes the
 * server convert each column only once. */
static void sql_add_bounded_texts(struct buf *sql, const struct map *map)
{
    buf_printf(sql, "SELECT * FROM (SELECT true AS fits");
    sql_add_texts(sql, map, map->n_keys, map->n_fields);
    buf_printf(sql, " WHERE ");
    sql_add_texts_are_needed(sql, map);
    buf_printf(sql, "0::pg_catalog.int8");
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        buf_printf(sql, " + COALESCE(pg_catalog.pg_column_size(t.%s), 0)", column_name(map, i));
    }
    buf_printf(sql, " <= CASE WHEN $4 < %d THEN $4 ELSE %d END OFFSET 0) AS x WHERE 0::pg_catalog.int8",
        LIMIT_VALUE_BYTES, STORED_BYTES_MAX);
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        buf_printf(sql, " + COALESCE(pg_catalog.octet_length(x.c%u), 0)", i);
    }
    buf_printf(sql, " <= $4");
}

/* Append the FROM clause as far as the keys k, whose @n columns are the arrays from parameter @param on. The
 * caller joins to k, and closes the parenthesis. */
static void sql_add_fence_and_keys(struct buf *sql, const char *fence, uint32_t param, uint32_t n)
{
    buf_printf(sql, " FROM (%s) AS f LEFT JOIN (ROWS FROM (", fence);
    for (uint32_t i = 0; i < n; i++) {
        buf_printf(sql, "%spg_catalog.unnest($%u::pg_catalog.text[])", i == 0 ? "" : ", ", param + i);
    }
    buf_printf(sql, ") WITH ORDINALITY AS k (");
    for (uint32_t i = 0; i < n; i++) {
        buf_printf(sql, "c%u, ", i);
    }
    buf_printf(sql, "n)");
}

/* Which of the first @n key fields comes first in the index. */
static uint32_t first_in_index(const struct map *map, uint32_t n)
{
    uint32_t first = 0;
    for (uint32_t i = 1; i < n; i++) {
        if (map->fields[i].def->index_position < map->fields[first].def->index_position) {
            first = i;
        }
    }
    return first;
}

/* Append a WHERE clause: the first @n key columns of row t are those of key k. With @single, that key is read
 * from the arrays that begin at parameter @param. */
static void sql_add_where_key(struct buf *sql, const struct map *map, uint32_t param, uint32_t n, bool single)
{
    buf_printf(sql, " WHERE true");
    for (uint32_t i = 0; i < n; i++) {
        char text[16];
        if (single) {
            snprintf(text, sizeof text, "$%u[1]", param + i);
        } else {
            snprintf(text, sizeof text, "k.c%u", i);
        }
        buf_printf(sql, " AND ");
        table_sql_key_matches(sql, map->fields[i].def, text, i == first_in_index(map, n));
    }
}

/* Append the clauses that find the row for key k, written so that the planner must use the key's index:
 *   - LIMIT 1 forces one look-up for each key.
 *   - ORDER BY the index's first column rules out other indexes, because sorting is turned off. Otherwise the
 *     planner might scan a whole other index of a table that it believes small.
 *   - That column is compared with = ANY, since with a plain = the planner would drop the ORDER BY. */
static void sql_add_look_up(struct buf *sql, const struct map *map, bool single)
{
    sql_add_where_key(sql, map, 5, map->n_keys, single);
    buf_printf(sql, " ORDER BY t.%s LIMIT 1", column_name(map, first_in_index(map, map->n_keys)));
}

static bool field_is_short(const struct map *map, uint32_t i)
{
    switch (map->fields[i].def->type_oid) {
    case MAP_TYPE_BOOL:
    case MAP_TYPE_INT2:
    case MAP_TYPE_INT4:
    case MAP_TYPE_INT8:
    case MAP_TYPE_FLOAT4:
    case MAP_TYPE_FLOAT8:
    case MAP_TYPE_DATE:
    case MAP_TYPE_TIMESTAMP:
    case MAP_TYPE_TIMESTAMPTZ:
    case MAP_TYPE_UUID:
        return true;
    default:
        return false;
    }
}

bool table_read_has_flat_load(const struct map *map)
{
    Wbmap__Field__KeyType key = map->fields[0].def->key_type;
    bool flat =
        map->n_keys == 1 && (key == WBMAP__FIELD__KEY_TYPE__INT2 || key == WBMAP__FIELD__KEY_TYPE__INT4 ||
                                key == WBMAP__FIELD__KEY_TYPE__INT8 || key == WBMAP__FIELD__KEY_TYPE__UUID);
    for (uint32_t i = map->n_keys; flat && i < map->n_fields; i++) {
        flat = field_is_text(map, i) || field_is_short(map, i);
    }
    return flat;
}

/* One scan of the index finds all keys, which saves a fifth. ORDER BY has the purpose that it has in
 * sql_add_look_up, and also makes the server compute `fits` only once. */
char *table_read_flat_load_sql(const struct map *map, const char *fence)
{
    struct buf sql = {0};
    buf_printf(&sql, "SELECT f.*, r.n, r.version, r.expires, r.fits");
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        buf_printf(&sql, ", CASE WHEN r.fits THEN r.c%u END", i);
    }
    buf_printf(&sql, ", NOT r.live, r.c0 FROM (%s) AS f LEFT JOIN (SELECT 1::pg_catalog.int8 AS n, ", fence);
    sql_add_version_and_expiry(&sql, map);
    sql_add_texts(&sql, map, 0, map->n_fields);
    buf_printf(&sql, ", ");
    sql_add_live(&sql, map);
    buf_printf(&sql, " AS live, ");
    sql_add_texts_are_needed(&sql, map);
    buf_printf(&sql, "0::pg_catalog.int8");
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        if (field_is_text(map, i)) {
            buf_printf(&sql, " + COALESCE(pg_catalog.octet_length(");
            sql_add_text(&sql, map, i);
            buf_printf(&sql, "), 0)");
        }
    }
    buf_printf(&sql,
        " <= $4 AS fits FROM %s AS t WHERE t.%s OPERATOR(pg_catalog.=) ANY ($5::%s[])"
        " ORDER BY t.%s) AS r ON true",
        map->def->sql_table, column_name(map, 0), map->fields[0].def->sql_type, column_name(map, 0));
    return (char *)sql.data;
}

/* The test for deleted rows is outside the look-up, so that the planner is not tempted by a partial index on
 * that condition. */
char *table_read_load_sql(const struct map *map, const char *fence, bool single)
{
    struct buf sql = {0};
    buf_printf(&sql, "SELECT f.*, k.n, r.version, r.expires, r.fits");
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        buf_printf(&sql, ", r.c%u", i);
    }
    buf_printf(&sql, ", NOT r.live");
    sql_add_fence_and_keys(&sql, fence, 5, map->n_keys);
    buf_printf(&sql, " JOIN LATERAL (SELECT v.*, ");
    sql_add_version_and_expiry(&sql, map);
    buf_printf(&sql, ", ");
    sql_add_live(&sql, map);
    buf_printf(&sql, " AS live FROM %s AS t LEFT JOIN LATERAL (", map->def->sql_table);
    sql_add_bounded_texts(&sql, map);
    buf_printf(&sql, ") AS v ON true");
    sql_add_look_up(&sql, map, single);
    buf_printf(&sql, ") AS r ON true) ON true");
    return (char *)sql.data;
}

/* Append the key's columns, or with @parameters the parameters that stand for them, in the order of the
 * index. */
static void sql_add_index_order(struct buf *sql, const struct map *map, bool parameters)
{
    const char *comma = "";
    for (uint32_t position = 0; position < MAP_KEY_FIELDS_MAX; position++) {
        for (uint32_t i = 0; i < map->n_keys; i++) {
            if (map->fields[i].def->index_position % MAP_KEY_FIELDS_MAX != position) {
                continue;
            }
            buf_printf(sql, "%s", comma);
            if (parameters) {
                char text[16];
                snprintf(text, sizeof text, "$%u", 5 + i);
                table_sql_key_value(sql, map->fields[i].def, text);
            } else {
                table_sql_key_column(sql, map->fields[i].def, column_name(map, i));
            }
            comma = ", ";
        }
    }
}

char *table_read_list_sql(const struct map *map, const char *fence, bool after)
{
    struct buf sql = {0};
    buf_printf(&sql,
        "SELECT * FROM (%s) AS f LEFT JOIN (SELECT pg_catalog.row_number() OVER (), * FROM (SELECT ", fence);
    sql_add_version_and_expiry(&sql, map);
    buf_printf(&sql, ", ");
    sql_add_exists(&sql, map);
    sql_add_texts(&sql, map, 0, map->n_keys);
    buf_printf(&sql, " FROM %s AS t WHERE ", map->def->sql_table);
    sql_add_has_key(&sql, map);
    if (after) {
        buf_printf(&sql, " AND (");
        sql_add_index_order(&sql, map, false);
        buf_printf(&sql, ")");
        table_sql_key_operator(&sql, map->fields[0].def, ">");
        buf_printf(&sql, "(");
        sql_add_index_order(&sql, map, true);
        buf_printf(&sql, ")");
    }
    buf_printf(&sql, " ORDER BY ");
    sql_add_index_order(&sql, map, false);
    buf_printf(&sql, " LIMIT $4) AS page) AS r ON true ORDER BY %d", TABLE_READ_NUMBER + 1);
    return (char *)sql.data;
}

char *table_read_expired_sql(const struct map *map, bool after, bool reads_ctid)
{
    struct buf sql = {0};
    const char *ctid = reads_ctid ? "t.ctid" : "'(0,1)'::pg_catalog.tid";
    CHECK(map->def->sql_expires != NULL);
    buf_printf(&sql, "SELECT pg_catalog.pg_is_in_recovery()");
    sql_add_texts(&sql, map, 0, map->n_keys);
    buf_printf(&sql, ", ");
    table_sql_expiry(&sql, map->def, map->def->sql_expires);
    buf_printf(&sql, ", %s FROM %s AS t WHERE ", ctid, map->def->sql_table);
    table_sql_expires_before(&sql, map->def, "$1");
    if (after) {
        buf_printf(&sql, " AND t.%s >= ", map->def->sql_expires);
        table_sql_expiry_value(&sql, map->def, "$3");
        buf_printf(&sql, " AND (%s > $4 OR t.%s > ", ctid, map->def->sql_expires);
        table_sql_expiry_value(&sql, map->def, "$3");
        buf_printf(&sql, ")");
    }
    buf_printf(&sql, " AND ");
    sql_add_exists(&sql, map);
    buf_printf(&sql, " AND ");
    sql_add_has_key(&sql, map);
    buf_printf(&sql, " AND ");
    sql_add_value_fits(&sql, map);
    buf_printf(&sql, " ORDER BY t.%s LIMIT $2", map->def->sql_expires);
    return (char *)sql.data;
}

/* ---- Members of collections ---- */

/* Append the clauses from FROM on, for a page of the collection k. As in sql_add_look_up, "= ANY" and the
 * order leave the planner only the key's index: not one on the member alone, which would read all
 * collections. If the key's index does not end with the member, each page sorts the collection's rows. */
static void sql_add_page(struct buf *sql, const struct map *map, bool after, bool single)
{
    uint32_t member = map->n_keys - 1;
    const Wbmap__Field *def = map->fields[member].def;
    buf_printf(sql, " FROM %s AS t", map->def->sql_table);
    sql_add_where_key(sql, map, 6, member, single);
    if (after) {
        char text[16];
        snprintf(text, sizeof text, "$%u", 6 + table_read_members_arrays(map));
        buf_printf(sql, " AND ");
        table_sql_key_column(sql, def, def->sql_column);
        table_sql_key_operator(sql, def, ">");
        table_sql_key_value(sql, def, text);
    }
    if (def->key_type == WBMAP__FIELD__KEY_TYPE__TEXT || def->key_type == WBMAP__FIELD__KEY_TYPE__CHAR ||
        def->key_type == WBMAP__FIELD__KEY_TYPE__BYTEA || def->key_type == WBMAP__FIELD__KEY_TYPE__CITEXT) {
        buf_printf(sql, " AND pg_catalog.octet_length(");
        sql_add_text(sql, map, member);
        buf_printf(sql, ") <= %d", LIMIT_KEY_BYTES);
    }
    buf_printf(sql, " ORDER BY ");
    if (member > 0) {
        uint32_t first = first_in_index(map, member);
        table_sql_key_column(sql, map->fields[first].def, column_name(map, first));
        buf_printf(sql, ", ");
    }
    table_sql_key_column(sql, def, def->sql_column);
    buf_printf(sql, " LIMIT $4");
}

/* Append the text of the score or value of row t, or NULL if the row is marked as deleted. */
static void sql_add_member_text(struct buf *sql, const struct map *map)
{
    buf_printf(sql, "CASE WHEN ");
    sql_add_exists(sql, map);
    buf_printf(sql, " THEN ");
    if (map->kind->columns == MAP_COLUMNS_NONE) {
        buf_printf(sql, "''::pg_catalog.text");
    } else if (map->kind->columns == MAP_COLUMNS_SCORE &&
               map->fields[map->n_keys].def->type_oid == MAP_TYPE_NUMERIC) {
        buf_printf(sql, "pg_catalog.left(");
        sql_add_text(sql, map, map->n_keys);
        buf_printf(sql, ", %d)", SCORE_DIGITS_MAX);
    } else {
        sql_add_text(sql, map, map->n_keys);
    }
    buf_printf(sql, " END");
}

/* Append the condition that the values in the page of a hash have at most $5 bytes. The length of a text is
 * known without fetching it. Other types must be converted, so their stored size is tested first. */
static void sql_add_page_fits(struct buf *sql, const struct map *map, bool after, bool single)
{
    uint32_t type = map->fields[map->n_keys].def->type_oid;
    buf_printf(sql, "CASE");
    if (type != PG_OID_TEXT && type != OID_VARCHAR && type != PG_OID_BYTEA && type != PG_OID_INT4 &&
        type != PG_OID_INT8) {
        buf_printf(sql, " WHEN (SELECT pg_catalog.sum(n) FROM (SELECT CASE WHEN ");
        sql_add_exists(sql, map);
        buf_printf(sql, " THEN pg_catalog.pg_column_size(t.%s) END AS n", column_name(map, map->n_keys));
        sql_add_page(sql, map, after, single);
        buf_printf(sql, ") AS p) > ($5 * %d) THEN false", STORED_BYTES_MAX / LIMIT_VALUE_BYTES);
    }
    buf_printf(sql, " WHEN (SELECT pg_catalog.sum(n) FROM (SELECT pg_catalog.octet_length(");
    sql_add_member_text(sql, map);
    buf_printf(sql, ") AS n");
    sql_add_page(sql, map, after, single);
    buf_printf(sql, ") AS p) > $5 THEN false ELSE true END");
}

/* An element of an array costs both sides less than a row of the result would. */
char *table_read_members_sql(const struct map *map, const char *fence, bool after, bool single)
{
    struct buf sql = {0};
    bool texts = map->kind->columns != MAP_COLUMNS_NONE || map->def->sql_deleted != NULL;
    CHECK(map_allows(map, MAP_USE_MEMBERS));
    buf_printf(&sql, "SELECT f.*, k.n, s.fits, r.*");
    sql_add_fence_and_keys(&sql, fence, 6, table_read_members_arrays(map));
    buf_printf(&sql, " CROSS JOIN LATERAL (SELECT ");
    if (map->kind->key_type == VALUE_HASH) {
        sql_add_page_fits(&sql, map, after, single);
    } else {
        buf_printf(&sql, "true");
    }
    buf_printf(&sql, " AS fits OFFSET 0) AS s CROSS JOIN LATERAL (SELECT pg_catalog.array_agg(p.name), %s",
        texts ? "pg_catalog.array_agg(p.text)" : "NULL::pg_catalog.text[]");
    buf_printf(&sql, " FROM (SELECT ");
    sql_add_text(&sql, map, map->n_keys - 1);
    buf_printf(&sql, " AS name, ");
    sql_add_member_text(&sql, map);
    buf_printf(&sql, " AS text");
    sql_add_page(&sql, map, after, single);
    buf_printf(&sql, ") AS p WHERE s.fits) AS r) ON true");
    return (char *)sql.data;
}
