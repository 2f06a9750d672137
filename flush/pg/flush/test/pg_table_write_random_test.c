/* Write random rows to tables with odd names and types on a real server, and compare with a model: no name
 * and no value may become SQL. WBCACHE_TEST_SEED is the first seed, WBCACHE_TEST_ROUNDS their number. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/flush/test/write_probe.h"
#include "proto/test/seed.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

enum { FIELDS = 6, KEYS = 8, BATCHES = 8 };
enum { EXPIRES = FIELDS, VERSION, GONE, COUNTER, SCHEMA, TABLE, ENUM, NAMES }; /* behind the fields' names */

static const struct type {
    const char *sql;
    const char *sent; /* NULL: any text, which is stored as it is */
    const char *stored;
    const char *bad;
} types[] = {
    {"text", NULL, NULL, "\xc3"}, {"varchar(70)", NULL, NULL, "\xff'"}, {"int", "007", "7", "1); --"},
    {"numeric(10,2)", "3", "3.00", "1e20"}, {"bool", "yes", "true", "'"},
    {"float8", "0.12345678901234560", "0.1234567890123456", ""},
    {"timestamptz", "1/5/2026 10:00", "2026-05-01 10:00:00+00", "$1"}, {"interval", "P1D", "1 day", "\\"},
    {"jsonb", "{\"'\":1}", "{\"'\": 1}", "{"}, {"json", "[ 1]", "[ 1]", "]"},
    {"text[]", "{ NULL,\"'\"}", "{NULL,'}", "a"}, {"bytea[]", "{a}", "{\"\\\\x61\"}", "{"},
    {"char(5)", "ab ", "ab", "abcdef"}, {"inet", "10.0.0.1", "10.0.0.1/32", "%s"},
    {"point", "1,2", "(1,2)", ")"}, {"tsquery", "a", "'a'", "a b &"}, /* a bad one raises 42601 */
    {NULL, "it's", "it's", "IT'S"},                                   /* an enum with an odd name */
};

struct row {
    bool exists;
    bool marked; /* by a soft delete */
    const char *texts[FIELDS];
};

static struct {
    unsigned random;
    PGconn *conn;
    struct arena arena;
    const char *names[NAMES];
    const struct type *types[FIELDS];
    const char *defaults[FIELDS];
    bool soft;
    struct row rows[KEYS];
} model;

static unsigned draw(size_t n)
{
    return (unsigned)rand_r(&model.random) % (unsigned)n;
}

__attribute__((format(printf, 1, 2))) static const char *text_of(const char *format, ...)
{
    char text[8192];
    va_list args;
    va_start(args, format);
    size_t size = (size_t)vsnprintf(text, sizeof text, format, args) + 1;
    va_end(args);
    assert_true(size <= sizeof text);
    return memcpy(arena_alloc(&model.arena, size), text, size);
}

static const char *odd_text(void)
{
    static const char *const pieces[] = {"t", "r", "n", "m", "e", "v", "d", "c0", "c1", "done", "made",
        "missing", "exact", "select", "NULL", "\"", "'", "\\", "\\x41", "$1", "$$", "%s", "%n", "--", "/*",
        ";", ")", ", ", "wb.", "\n", "\xc3\xa9", "{", "'; DROP TABLE x"};
    const char *text = "";
    for (unsigned n = draw(2) == 0 ? 1 : 3; n > 0; n--) {
        text = text_of("%s%s", text, pieces[draw(COUNT(pieces))]);
    }
    return text;
}

static const char *escaped(char *(*escape)(PGconn *, const char *, size_t), const char *text)
{
    char *quoted = escape(model.conn, text, strlen(text));
    const char *copy = text_of("%s", quoted);
    PQfreemem(quoted);
    return copy;
}

static const char *literal(const char *text)
{
    return text == NULL ? "NULL" : escaped(PQescapeLiteral, text);
}

static const char *name(unsigned i)
{
    return escaped(PQescapeIdentifier, model.names[i]);
}

static void draw_names(void)
{
    for (unsigned i = 0; i < NAMES;) {
        model.names[i] = odd_text();
        bool taken = false;
        for (unsigned k = 0; k < i; k++) {
            taken = taken || strcmp(model.names[k], model.names[i]) == 0;
        }
        i += !taken;
    }
}

static void create_table(void)
{
    draw_names();
    const char *table = text_of("%s.%s", name(SCHEMA), name(TABLE)), *columns = "", *fields = "";
    const char *own = text_of("%s.%s", name(SCHEMA), name(ENUM));
    for (unsigned i = 1; i < FIELDS; i++) {
        const struct type *type = model.types[i] = &types[draw(3) == 0 ? 0 : draw(COUNT(types))];
        const char *initial = type->sent == NULL ? odd_text() : type->stored;
        model.defaults[i] = draw(2) == 0 ? NULL : initial;
        columns = text_of("%s, %s %s DEFAULT %s", columns, name(i), type->sql == NULL ? own : type->sql,
            literal(model.defaults[i]));
        fields = text_of("%s%s%s", fields, i == 1 ? "" : ",", literal(model.names[i]));
    }
    model.soft = draw(2) == 0;
    const char *options = model.soft ? text_of(", deletes => %s", literal(model.names[GONE])) : "";
    if (draw(2) == 0) {
        options = text_of("%s, expires => %s, version => %s, bumps => ARRAY[%s]", options,
            literal(model.names[EXPIRES]), literal(model.names[VERSION]), literal(model.names[COUNTER]));
    }
    write_open(
        text_of("CREATE SCHEMA %s; CREATE TYPE %s AS ENUM ('it''s'); CREATE TABLE %s (%s text PRIMARY KEY"
                "%s, %s timestamptz, %s bigint, %s timestamptz, %s int);"
                "SELECT wb.map(%s, %s, fields => ARRAY[%s]%s)",
            name(SCHEMA), own, table, name(0), columns, name(EXPIRES), name(VERSION), name(GONE),
            name(COUNTER), literal(text_of("k:<%s>", model.names[0])), literal(table), fields, options));
    for (unsigned i = 0; i < KEYS; i++) {
        model.rows[i] = (struct row){.texts = {text_of("%u%s", i, odd_text())}};
    }
}

static bool same(const char *a, const char *b)
{
    return a == NULL || b == NULL ? a == b : strcmp(a, b) == 0;
}

static const char *draw_value(const struct type *type, bool may_be_bad)
{
    if (draw(5) == 0) {
        return may_be_bad && draw(2) == 0 ? type->bad : NULL;
    }
    if (type->sent == NULL) {
        return odd_text();
    }
    return draw(4) == 0 ? type->sent : type->stored;
}

/* Add a write of @row to the batch and to the model. Returns '1' (exact), '0', or 'x' (refused). */
static char add_write(struct row *row, struct bytes key, bool may_refuse)
{
    const struct map *map = &write_maps()->all[0];
    struct bytes texts[FIELDS] = {bytes_from_text(row->texts[0])};
    bool made = draw(3) > 0, whole = made && !row->exists, refused = false;
    struct row after = {.exists = row->exists || made, .texts = {row->texts[0]}};
    bool exact = after.exists;
    uint64_t changed_columns = made ? CHANGED_MADE : 0;
    for (unsigned i = 1; i < FIELDS; i++) {
        const struct type *type = model.types[i];
        bool is_named = i == 1 || draw(3) > 0, used = is_named || whole;
        const char *sent = draw_value(type, !used || (may_refuse && after.exists));
        const char *stored = sent == NULL || type->sent == NULL ? sent : type->stored;
        changed_columns |= is_named ? map->fields[i].bit : 0;
        texts[i] = sent == NULL ? bytes_of(NULL, 0) : bytes_from_text(sent);
        after.texts[i] = used ? stored : row->texts[i];
        if (sent == NULL && whole && !row->marked) {
            after.texts[i] = model.defaults[i];
        }
        refused = refused || (used && sent == type->bad);
        exact = exact && same(after.texts[i], sent);
    }
    struct buf value = {0};
    map_join_value(map, texts, &value);
    write_add(key, buf_bytes(&value), changed_columns);
    buf_deinit(&value);
    if (refused) {
        return 'x';
    }
    *row = after.exists ? after : *row;
    return exact ? '1' : '0';
}

static void write_batch(void)
{
    char results[KEYS + 1] = "";
    bool isolate = draw(3) == 0;
    uint32_t faults = 0;
    for (unsigned i = 0; i < KEYS; i++) {
        struct row *row = &model.rows[i];
        const char *key = text_of("k:%s", row->texts[0]);
        if (draw(5) == 0) {
            write_delete(key);
            row->marked = row->marked || (row->exists && model.soft);
            row->exists = false;
            results[i] = '1';
        } else {
            results[i] = add_write(row, bytes_from_text(key), isolate);
        }
    }
    if (!isolate) {
        write_commit(results);
        return;
    }
    write_isolate(NULL);
    for (unsigned i = 0; i < KEYS; i++) {
        if (results[i] == 'x') {
            assert_string_equal(writer.faults[faults++].key, text_of("k:%s", model.rows[i].texts[0]));
        }
    }
    assert_int_equal(writer.n_faults, faults);
    write_finish();
}

static void compare_table(void)
{
    const char *columns = name(0);
    for (unsigned i = 1; i < FIELDS; i++) {
        columns = text_of("%s, %s::text", columns, name(i));
    }
    PGresult *result = PQexec(model.conn, text_of("SELECT %s FROM %s.%s WHERE %s IS NULL ORDER BY 1", columns,
                                              name(SCHEMA), name(TABLE), name(GONE)));
    assert_string_equal(PQresultErrorMessage(result), "");
    int n = 0;
    for (const struct row *row = model.rows; row < model.rows + KEYS; row++) {
        for (int i = 0; i < FIELDS && row->exists; i++) {
            const char *found = PQgetisnull(result, n, i) ? NULL : PQgetvalue(result, n, i);
            assert_string_equal(literal(found), literal(row->texts[i]));
        }
        n += row->exists;
    }
    assert_int_equal(PQntuples(result), n);
    PQclear(result);
}

static unsigned setting(const char *variable, unsigned fallback)
{
    const char *text = getenv(variable);
    return text == NULL ? fallback : (unsigned)strtoul(text, NULL, 10);
}

WRITE_TEST(odd_tables_end_up_as_the_model_says)
{
    unsigned first = (unsigned)test_seed();
    model.conn = PQconnectdb(server.dsn);
    for (unsigned seed = first; seed < first + setting("WBCACHE_TEST_ROUNDS", 15); seed++) {
        print_message("WBCACHE_TEST_SEED=%u\n", seed);
        model.random = seed;
        arena_init(&model.arena);
        create_table();
        for (int i = 0; i < BATCHES; i++) {
            write_batch();
            compare_table();
        }
        execute(text_of("SELECT wb.unmap(pattern) FROM wb.maps; DROP SCHEMA %s CASCADE", name(SCHEMA)));
        arena_deinit(&model.arena);
    }
    PQfinish(model.conn);
}

int main(void)
{
    return test_run_all(write_setup, destroy_server);
}
