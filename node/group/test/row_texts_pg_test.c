/* Compare what nodes decide on the texts of keys and fields with what a real server does. The texts are
 * random; WB_SEED chooses others. */
#include <libpq-fe.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "flush/pg/test/test_database.h"
#include "proto/test/maps_test_draft.h"

#define KEY_TYPE(name) WBMAP__FIELD__KEY_TYPE__##name

static PGconn *conn;
static struct draft d;

/* mutants(): the texts, and each with up to three pieces inserted, replaced or removed. */
static const char functions_sql[] =
    "SET TimeZone = UTC; SET DateStyle = ISO; SET jit = off; SET client_min_messages = error;"
    " CREATE EXTENSION citext;"
    " CREATE TYPE mood AS ENUM ('ok', 'OK', 'so so');"
    " CREATE FUNCTION pick(a text[]) RETURNS text LANGUAGE sql"
    " AS 'SELECT a[1 + floor(random() * cardinality(a))]';"
    " CREATE FUNCTION mutants(texts text[], pieces text[], n int) RETURNS SETOF text LANGUAGE plpgsql AS $$"
    " DECLARE s text; BEGIN RETURN QUERY SELECT unnest(texts); FOR i IN 1 .. n LOOP s := pick(texts);"
    " FOR k IN 0 .. i % 3 LOOP s := overlay(s PLACING pick(pieces) FROM 1 + (random() * length(s))::int"
    " FOR random()::int); END LOOP; RETURN NEXT s; END LOOP; END $$";

static PGresult *run(const char *format, ...) __attribute__((format(printf, 1, 2)));
static PGresult *run(const char *format, ...)
{
    char sql[4096];
    va_list args;
    va_start(args, format);
    vsnprintf(sql, sizeof sql, format, args);
    va_end(args);
    PGresult *result = PQexec(conn, sql);
    if (PQresultStatus(result) == PGRES_FATAL_ERROR) {
        fail_msg("%s: %s", sql, PQerrorMessage(conn));
    }
    return result;
}

static int set_up(void **state)
{
    const char *given = getenv("WB_SEED");
    unsigned long seed = given == NULL ? 1 : strtoul(given, NULL, 10);
    printf("WB_SEED=%lu\n", seed);
    if (start_server(state) != 0) {
        return -1;
    }
    conn = PQconnectdb(server.dsn);
    PQclear(run("%s; SELECT setseed(sin(%lu))", functions_sql, seed));
    return 0;
}

static int tear_down(void **state)
{
    PQfinish(conn);
    return destroy_server(state);
}

/* Describe a column of @type in @field, and create stored(s): @printed of the value v that the column has
 * when a flush has written s (@read of it); NULL if that fails. */
static void use_type(Wbmap__Field *field, const char *type, const char *read, const char *printed)
{
    static char base[64];
    PGresult *result = run("DROP TABLE IF EXISTS t; CREATE TABLE t (v %s); SELECT atttypid, atttypmod,"
                           " format_type(atttypid, -1) FROM pg_attribute"
                           " WHERE attrelid = 't'::regclass AND attnum = 1",
        type);
    long typmod = strtol(PQgetvalue(result, 0, 1), NULL, 10);
    snprintf(base, sizeof base, "%s", PQgetvalue(result, 0, 2));
    field->has_type_oid = true;
    field->type_oid = (uint32_t)strtoul(PQgetvalue(result, 0, 0), NULL, 10);
    field->has_typmod = typmod >= 0;
    field->typmod = (uint32_t)typmod;
    field->sql_type = base;
    PQclear(result);
    PQclear(run("CREATE OR REPLACE FUNCTION stored(s text) RETURNS text LANGUAGE plpgsql AS $$"
                " DECLARE v %s; BEGIN v := (%s)::%s; RETURN %s;"
                " EXCEPTION WHEN data_exception THEN RETURN NULL; END $$",
        type, read, base, printed));
}

/* ---- Keys ---- */

#define TIMES(zone)                                                                                               \
    "SELECT round((random() * 315537897599)::numeric, i % 7) * interval '1 s' + timestamp '0001-01-01' || '" zone \
    "' FROM generate_series(1, 100) i"
#define IN_YEARS(text) "CASE WHEN v >= '0001-01-01' AND v < '10000-01-01' THEN " text " END"

static const struct key_case {
    Wbmap__Field__KeyType key_type;
    const char *type, *values, *read, *printed;
} key_cases[] = {
    {KEY_TYPE(CHAR), "char(3)", "VALUES (''), ('a'), (' a'), ('abc'), ('äö€')", "s", "v::text"},
    {KEY_TYPE(ENUM), "mood", "VALUES ('ok'), ('OK'), ('so so')", "s", "v::text"},
    {KEY_TYPE(TIMESTAMPTZ), "timestamptz", TIMES("+00"), "s", IN_YEARS("v::text")},
    {KEY_TYPE(TIMESTAMPTZ), "timestamptz(0)", TIMES("+00"), "s", IN_YEARS("v::text")},
    {KEY_TYPE(TIMESTAMP), "timestamp", TIMES(""), "s", IN_YEARS("v::text")},
    {KEY_TYPE(TIMESTAMP), "timestamp(3)", TIMES(""), "s", IN_YEARS("v::text")},
    {KEY_TYPE(INET), "inet", "VALUES ('0.0.0.0/0'), ('10.1.20.255'), ('1.2.3.4/31')", "s", "format('%s', v)"},
    {KEY_TYPE(INET), "inet",
        "SELECT format('%s', (string_agg(pick('{0,0,0,0,1,ffff,a0}'), ':') || pick('{\"\",/64}'))::inet)"
        " FROM generate_series(0, 7999) i GROUP BY i / 8",
        "s", "format('%s', v)"},
    {KEY_TYPE(BYTEA), "bytea", "VALUES (''), ('00'), ('09afff')", "'\\x' || s", "encode(v, 'hex')"},
    {KEY_TYPE(CITEXT), "citext", "VALUES (''), ('az@[`{')", "s", "lower(v::text COLLATE \"C\")"},
};

static void keys_have_exactly_the_spellings_that_the_server_prints(void **state)
{
    (void)state;
    static char ok[] = "ok", upper[] = "OK", so_so[] = "so so", *labels[] = {ok, upper, so_so};
    for (const struct key_case *c = key_cases; c < key_cases + sizeof key_cases / sizeof *c; c++) {
        draft_init(&d, 1, 0, 0);
        d.fields[0].key_type = c->key_type;
        d.fields[0].labels = labels;
        d.fields[0].n_labels = 3;
        use_type(&d.fields[0], c->type, c->read, c->printed);
        struct maps *maps = maps_create(&d.message);
        PGresult *result = run("SELECT 'k:' || s, stored(s) = s FROM mutants(ARRAY(%s),"
                               " '{\"\",\" \",0,1,3,6,9,-,+,/,:,.,a,f,A,Z,g,T,ä}', 2000) s",
            c->values);
        int keys = 0;
        for (int row = 0; row < PQntuples(result); row++) {
            const char *key = PQgetvalue(result, row, 0);
            bool is_key = maps_find(maps, bytes_from_text(key)) != NULL;
            if (is_key != (*PQgetvalue(result, row, 1) == 't')) {
                fail_msg("%s: the server disagrees on '%s'", c->type, key);
            }
            keys += is_key;
        }
        assert_in_range(keys, 3, PQntuples(result) - 3);
        PQclear(result);
        maps_unref(maps);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(keys_have_exactly_the_spellings_that_the_server_prints),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
