#include "flush/schema.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/buf.h"
#include "proto/base/check.h"

/* The build embeds the files of flush/sql/ (see embed.cmake there). They are written for the schema wb and
 * its channel wbcache_wb; sql_for_schema substitutes the configured names. */
#define FILE_SCHEMA  SCHEMA_DEFAULT_NAME
#define FILE_CHANNEL "wbcache_" FILE_SCHEMA

static const char *const statements[SCHEMA_SQL_COUNT] = {
#include "flush/schema_statements.inc"
};

/* The migration steps, indexed by the version that each one leads to. */
static const char *const steps[SCHEMA_VERSION + 1] = {
#include "flush/schema_steps.inc"
};

static const char current[] = {
#include "flush/schema_current.inc"
};

static const char install[] = {
#include "flush/schema_install.inc"
};

enum { NAME_BYTES_MAX = 63 }; /* NAMEDATALEN - 1: PostgreSQL cuts longer names silently */

static void append_text(struct buf *out, const char *text)
{
    buf_append(out, text, strlen(text));
}

static void append_identifier(struct buf *out, const char *name)
{
    buf_append_u8(out, '"');
    for (const char *c = name; *c != '\0'; c++) {
        if (*c == '"') {
            buf_append_u8(out, '"');
        }
        buf_append_u8(out, (uint8_t)*c);
    }
    buf_append_u8(out, '"');
}

/* Append a string constant that means the same with any setting of standard_conforming_strings. */
static void append_literal(struct buf *out, struct bytes text)
{
    append_text(out, "E'");
    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] == '\'' || text.data[i] == '\\') {
            buf_append_u8(out, text.data[i]);
        }
        buf_append_u8(out, text.data[i]);
    }
    buf_append_u8(out, '\'');
}

static char *text_from_buf(struct buf *b)
{
    buf_append_u8(b, '\0');
    CHECK(!b->failed);
    return (char *)b->data; /* the caller takes over the memory of the buf */
}

static void append_renamed(
    struct buf *out, const char *sql, const char *end, const char *schema, const char *channel);

static void append_renamed_literal(
    struct buf *out, const char *sql, const char *end, const char *schema, const char *channel)
{
    struct buf renamed;
    buf_init(&renamed);
    append_renamed(&renamed, sql, end, schema, channel);
    CHECK(!renamed.failed);
    append_literal(out, buf_bytes(&renamed));
    buf_deinit(&renamed);
}

/* Append the SQL from @sql to @end, replacing wb by @schema and wbcache_wb by @channel. A body in $$ becomes
 * a string constant, so that a schema name that contains $$ cannot end the body. Likewise, a constant such as
 * 'wb.entry' is quoted anew. */
static void append_renamed(
    struct buf *out, const char *sql, const char *end, const char *schema, const char *channel)
{
    static const char word_characters[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_";
    static const char channel_constant[] = "'" FILE_CHANNEL "'", name_constant[] = "'" FILE_SCHEMA ".",
                      body_quote[] = "$$";
    while (sql < end) {
        size_t n = strspn(sql, word_characters);
        if (n == strlen(FILE_SCHEMA) && memcmp(sql, FILE_SCHEMA, n) == 0) {
            append_identifier(out, schema);
        } else if (n == strlen(FILE_CHANNEL) && memcmp(sql, FILE_CHANNEL, n) == 0) {
            append_identifier(out, channel);
        } else if (n > 0) {
            buf_append(out, sql, n);
        } else if (strncmp(sql, channel_constant, strlen(channel_constant)) == 0) {
            n = strlen(channel_constant);
            append_literal(out, bytes_from_text(channel));
        } else if (strncmp(sql, name_constant, strlen(name_constant)) == 0) {
            n = strcspn(sql + 1, "'") + 2;
            append_renamed_literal(out, sql + 1, sql + n - 1, schema, channel);
        } else if (strncmp(sql, body_quote, strlen(body_quote)) == 0) {
            const char *body = sql + strlen("$$\n"), *body_end = strstr(body, body_quote);
            CHECK(body_end != NULL);
            append_renamed_literal(out, body, body_end, schema, channel);
            n = (size_t)(body_end - sql) + strlen(body_quote);
        } else {
            n = 1;
            buf_append_u8(out, (uint8_t)*sql);
        }
        sql += n;
    }
}

static char *sql_for_schema(const char *sql, const char *schema)
{
    CHECK(schema_name_valid(schema));
    char *channel = schema_channel(schema);
    struct buf out;
    buf_init(&out);
    append_renamed(&out, sql, sql + strlen(sql), schema, channel);
    free(channel);
    return text_from_buf(&out);
}

bool schema_name_valid(const char *schema)
{
    size_t len = strnlen(schema, NAME_BYTES_MAX + 1);
    return len > 0 && len <= NAME_BYTES_MAX;
}

char *schema_sql(enum schema_sql which, const char *schema)
{
    CHECK((unsigned)which < SCHEMA_SQL_COUNT);
    return sql_for_schema(statements[which], schema);
}

/* Make one statement of the statements @sql, which run with a safe search_path. */
static char *block_for_schema(const char *sql, const char *schema)
{
    char *renamed = sql_for_schema(sql, schema);
    struct buf body = {0}, out = {0};
    buf_printf(&body, "BEGIN\n%s;\n", statements[SCHEMA_CATALOG_PATH]);
    append_text(&body, renamed);
    append_text(&body, "END");
    CHECK(!body.failed);
    append_text(&out, "DO ");
    append_literal(&out, buf_bytes(&body));
    buf_deinit(&body);
    free(renamed);
    return text_from_buf(&out);
}

char *schema_create_sql(const char *schema)
{
    return block_for_schema(current, schema);
}

char *schema_step_sql(int to_version, const char *schema)
{
    if (to_version < SCHEMA_VERSION_BASE || to_version > SCHEMA_VERSION) {
        return NULL;
    }
    return block_for_schema(steps[to_version], schema);
}

static void append_migration_begin(struct buf *out, int from_version)
{
    char text[512];
    int len = snprintf(text, sizeof text,
        "-- From version %d of the schema to version %d.\n"
        "BEGIN;\n"
        "SET LOCAL lock_timeout = %d;\n"
        "%s;\n"
        "%s;\n"
        "DO $$\n"
        "BEGIN\n"
        "    IF (SELECT schema_version FROM wb.meta) IS DISTINCT FROM %d THEN\n"
        "        RAISE EXCEPTION 'this schema is not of version %d: nothing was changed';\n"
        "    END IF;\n"
        "END\n"
        "$$;\n",
        from_version, from_version + 1, SCHEMA_STEP_LOCK_TIMEOUT_MS, statements[SCHEMA_CATALOG_PATH],
        statements[SCHEMA_MIGRATION_LOCK], from_version, from_version);
    CHECK(len < (int)sizeof text);
    append_text(out, text);
}

char *schema_migration_sql(int from_version, const char *schema)
{
    if (from_version < SCHEMA_VERSION_BASE || from_version >= SCHEMA_VERSION) {
        return NULL;
    }
    struct buf out;
    buf_init(&out);
    for (int version = from_version + 1; version <= SCHEMA_VERSION; version++) {
        append_migration_begin(&out, version - 1);
        append_text(&out, steps[version]);
        append_text(&out, "COMMIT;\n");
    }
    char *text = text_from_buf(&out), *sql = sql_for_schema(text, schema);
    free(text);
    return sql;
}

char *schema_install_sql(const char *schema, const char *nodes_role)
{
    struct buf out = {0};
    append_text(&out, "BEGIN;\nSET LOCAL wbcache.schema = ");
    append_literal(&out, bytes_from_text(schema));
    append_text(&out, ";\nSET LOCAL wbcache.nodes = ");
    append_literal(&out, bytes_from_text(nodes_role));
    append_text(&out, ";\n");
    char *sql = sql_for_schema(install, schema);
    append_text(&out, sql);
    free(sql);
    return text_from_buf(&out);
}

char *schema_channel(const char *schema)
{
    enum { HASH_BYTES = 9 };
    struct buf out;
    buf_init(&out);
    append_text(&out, "wbcache_");
    size_t room = NAME_BYTES_MAX - out.len, len = strlen(schema);
    if (len <= room) {
        append_text(&out, schema);
        return text_from_buf(&out);
    }
    len = room - HASH_BYTES;
    while (len > 0 && ((uint8_t)schema[len] & 0xc0) == 0x80) {
        len--; /* do not cut within a UTF-8 character */
    }
    char hash[HASH_BYTES + 1];
    snprintf(hash, sizeof hash, "_%08x", (unsigned)(bytes_hash(bytes_from_text(schema), 0) & UINT32_MAX));
    buf_append(&out, schema, len);
    append_text(&out, hash);
    return text_from_buf(&out);
}

char *schema_quoted(const char *schema, const char *table)
{
    struct buf out;
    buf_init(&out);
    append_identifier(&out, schema);
    if (table != NULL) {
        buf_append_u8(&out, '.');
        append_identifier(&out, table);
    }
    return text_from_buf(&out);
}
