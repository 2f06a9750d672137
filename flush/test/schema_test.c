#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/schema.h"
#include "proto/base/bytes.h"
#include "proto/test/test.h"

TEST(names_are_quoted_as_identifiers)
{
    char *text = schema_quoted("we\"ird; DROP", "entry");
    assert_string_equal(text, "\"we\"\"ird; DROP\".\"entry\"");
    free(text);
    text = schema_quoted("wb", NULL);
    assert_string_equal(text, "\"wb\"");
    free(text);
    text = schema_sql(SCHEMA_DELETE, "a\"b");
    assert_string_equal(text, "DELETE FROM \"a\"\"b\".entry WHERE key = ANY ($1)");
    free(text);
}

/* The function's body is a string constant: quotes and backslashes in the schema's name must not end it. */
TEST(a_name_cannot_end_a_function_body)
{
    char *text = schema_sql(SCHEMA_IDENTIFY_SERVER, "o'n\\e");
    const char *body = strstr(text, "DO E'");
    assert_non_null(body);
    body += strlen("DO E'");
    assert_non_null(strstr(body, "\"o''n\\\\e\".server_mark"));
    const char *end = body;
    while (*end != '\0') {
        if (*end == '\\' || (*end == '\'' && end[1] == '\'')) {
            end += 2;
        } else if (*end == '\'') {
            break;
        } else {
            end++;
        }
    }
    assert_string_equal(end, "'");
    free(text);
}

/* The SQL files are written for schema wb, whose channel is wbcache_wb. */
static void assert_no_name_of_the_files(const char *sql)
{
    assert_null(strstr(sql, "wb."));
    assert_null(strstr(sql, "wbcache_wb"));
    assert_null(strstr(sql, "$$"));
}

TEST(every_statement_is_for_the_schema_of_that_name)
{
    for (int i = 0; i < SCHEMA_SQL_COUNT; i++) {
        char *text = schema_sql((enum schema_sql)i, "other");
        assert_true(strlen(text) > 0);
        assert_no_name_of_the_files(text);
        free(text);
    }
    char *text = schema_create_sql("other");
    assert_no_name_of_the_files(text);
    free(text);
}

TEST(the_channel_is_named_after_the_schema)
{
    char *text = schema_channel("wb");
    assert_string_equal(text, "wbcache_wb");
    free(text);
    text = schema_sql(SCHEMA_LISTEN, "o\"n");
    assert_string_equal(text, "LISTEN \"wbcache_o\"\"n\"");
    free(text);
    text = schema_migration_sql(SCHEMA_VERSION - 1, "o'n"); /* a constant within a body, which is one */
    assert_non_null(strstr(text, "pg_notify(E''wbcache_o''''n'', ''*'')"));
    free(text);
}

/* PostgreSQL truncates longer identifiers, and refuses longer channels. Schemas must not share a channel. */
TEST(channels_of_long_names_fit_and_differ)
{
    char a[64], b[64];
    memset(a, 'n', 63);
    a[63] = '\0';
    memcpy(b, a, sizeof b);
    b[62] = 'm';
    char *of_a = schema_channel(a), *of_b = schema_channel(b);
    assert_int_equal(strlen(of_a), 63);
    assert_int_equal(strlen(of_b), 63);
    assert_string_not_equal(of_a, of_b);
    assert_memory_equal(of_a, "wbcache_nnnn", 12);
    free(of_a);
    free(of_b);
    for (int i = 0; i < 62; i += 2) { /* two bytes each: the cut must not divide one */
        memcpy(a + i + 1, "\xc3\xa9", 2);
    }
    a[63] = '\0';
    for (int shift = 0; shift <= 1; shift++) {
        of_a = schema_channel(a + shift);
        assert_true(strlen(of_a) <= 63);
        assert_memory_equal(strrchr(of_a, '_') - 2, "\xc3\xa9", 2);
        free(of_a);
    }
    memset(a, 'x', 55); /* the longest name that is not cut */
    a[55] = '\0';
    of_a = schema_channel(a);
    assert_string_equal(of_a + strlen("wbcache_"), a);
    free(of_a);
}

TEST(every_version_from_the_base_can_be_migrated_and_no_other)
{
    assert_null(schema_migration_sql(SCHEMA_VERSION_BASE - 1, "wb"));
    assert_null(schema_migration_sql(-1, "wb"));
    assert_null(schema_migration_sql(SCHEMA_VERSION, "wb"));
    for (int from = SCHEMA_VERSION_BASE; from < SCHEMA_VERSION; from++) {
        char *text = schema_migration_sql(from, "w'b");
        assert_non_null(strstr(text, "\nBEGIN;\n"));
        assert_non_null(strstr(text, "\nCOMMIT;\n"));
        char last_step[64];
        snprintf(last_step, sizeof last_step, "\"w'b\".meta SET schema_version = %d", SCHEMA_VERSION);
        assert_non_null(strstr(text, last_step));
        assert_no_name_of_the_files(text);
        free(text);
    }
}

/* Databases have been made by these texts, and the later steps rely on their result. Never update a hash:
 * make the change in flush/sql/current/. Comments in the first column are no part of a text. */
TEST(released_steps_do_not_change)
{
    static const uint64_t hashes[] = {[4] = 0xcb6aa7832c96acf4,
        [5] = 0xe3d69cc1715fc59e,
        [6] = 0x30675bfee37dd610,
        [7] = 0x9d3d631c0deb5941,
        [8] = 0x9c280030ff68a370,
        [9] = 0xea57c915fb0b94a0,
        [10] = 0x39bda990147ab52b};
    enum { FIRST_UNRELEASED = sizeof hashes / sizeof hashes[0] };
    assert_true((int)FIRST_UNRELEASED >= (int)SCHEMA_VERSION);
    for (int version = SCHEMA_VERSION_BASE; version < FIRST_UNRELEASED; version++) {
        char *text = schema_step_sql(version, "wb");
        assert_int_equal(bytes_hash(bytes_from_text(text), 0), hashes[version]);
        free(text);
    }
}

TEST(names_of_1_to_63_bytes_are_valid)
{
    char name[65];
    memset(name, 'n', sizeof name);
    name[63] = '\0';
    assert_true(schema_name_valid(name));
    assert_true(schema_name_valid("n"));
    assert_false(schema_name_valid(""));
    name[63] = 'n';
    name[64] = '\0';
    assert_false(schema_name_valid(name));
}
