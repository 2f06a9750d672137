/* Compare what nodes decide on the texts of keys and fields with what a real server does. The texts are
 * random; WBCACHE_TEST_SEED chooses others. */
#include <libpq-fe.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/test/test_database.h"
#include "node/group/requests/rows/column_text.h"
#include "proto/maps/key_spelling.h"
#include "proto/maps/sums.h"
#include "proto/test/maps_test_draft.h"
#include "proto/test/seed.h"
#include "proto/test/test.h"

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
    unsigned long seed = test_seed();
    printf("WBCACHE_TEST_SEED=%lu\n", seed);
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

#define TIMES(zone)                                                                                          \
    "SELECT round((random() * 315537897599)::numeric, i % 7) * interval '1 s'"                               \
    " + timestamp '0001-01-01' || '" zone "' FROM generate_series(1, 100) i"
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

static struct maps *map_key_type(const struct key_case *c)
{
    static char ok[] = "ok", upper[] = "OK", so_so[] = "so so", *labels[] = {ok, upper, so_so};
    draft_init(&d, 1, 0, 0);
    d.fields[0].key_type = c->key_type;
    d.fields[0].labels = labels;
    d.fields[0].n_labels = 3;
    use_type(&d.fields[0], c->type, c->read, c->printed);
    return maps_create(&d.message);
}

TEST(keys_have_exactly_the_spellings_that_the_server_prints)
{
    for (const struct key_case *c = key_cases; c < key_cases + sizeof key_cases / sizeof *c; c++) {
        struct maps *maps = map_key_type(c);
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

#define MOMENTS                                                                                              \
    "SELECT pick('{2026-5-1,2024/02/29,20240301,2025-12-31,2026-01-01}') || pick('{T,\" \"}') ||"            \
    " pick('{0:5,00:00:00.000,23:59:59.120,9:30:01}') || pick('{\"\",Z,\" UTC\",+00:00,+0530,-8,-03:30}')"   \
    " FROM generate_series(1, 300) UNION VALUES ('2026-5-1'), ('20260501')"

static const struct key_case misspelled_cases[] = {
    {KEY_TYPE(INT4), "int4", "VALUES ('+7'), ('007'), ('-0'), ('-010'), ('00'), (E' 7\\n')", "s", "v::text"},
    {KEY_TYPE(UUID), "uuid",
        "VALUES ('6F1C2A9E-77B0-4C1D-9A3E-5D2B8C4F0E11'), ('{6f1c2a9e-77b0-4c1d-9a3e-5d2b8c4f0e11}'),"
        " (md5(''))",
        "s", "v::text"},
    {KEY_TYPE(DATE), "date", MOMENTS, "s", "v::text"},
    {KEY_TYPE(TIMESTAMPTZ), "timestamptz", MOMENTS, "s", "v::text"},
    {KEY_TYPE(TIMESTAMP), "timestamp(3)", MOMENTS, "s", "v::text"},
    {KEY_TYPE(CHAR), "char(3)", "VALUES ('a '), ('abc  '), (' ')", "s", "v::text"},
    {KEY_TYPE(ENUM), "mood", "VALUES ('So So')", "lower(s)", "v::text"},
    {KEY_TYPE(INET), "inet",
        "VALUES ('010.0.0.01'), ('1.2.3.4/32'), ('2001:0DB8:0:0:0:0:0:0100/128'), ('::FFFF:102:304')", "s",
        "format('%s', v)"},
    {KEY_TYPE(BYTEA), "bytea", "VALUES ('0AFF'), ('\\x0aff')", "'\\x' || ltrim(s, '\\x')",
        "encode(v, 'hex')"},
    {KEY_TYPE(CITEXT), "citext", "VALUES ('Ann@Example.org')", "s", "lower(v::text)"},
};

TEST(a_misspelled_key_is_told_the_spelling_of_its_row)
{
    for (size_t i = 0; i < sizeof misspelled_cases / sizeof misspelled_cases[0]; i++) {
        struct maps *maps = map_key_type(&misspelled_cases[i]);
        PGresult *result = run("SELECT 'k:' || s, format('spell it \"k:%%s\"', stored(s)) FROM (%s) v (s)"
                               " WHERE stored(s) IS DISTINCT FROM s",
            misspelled_cases[i].values);
        assert_true(PQntuples(result) > 0);
        for (int row = 0; row < PQntuples(result); row++) {
            const char *key = PQgetvalue(result, row, 0);
            char refusal[LIMIT_REFUSAL_BYTES + 1] = "";
            if (!key_is_misleading(maps, NULL, bytes_from_text(key), refusal) ||
                strstr(refusal, PQgetvalue(result, row, 1)) == NULL) {
                fail_msg("'%s': expected '%s', got '%s'", key, PQgetvalue(result, row, 1), refusal);
            }
        }
        PQclear(result);
        maps_unref(maps);
    }
}

TEST(other_keys_are_ordinary_or_refused_with_their_reason)
{
    static char ok[] = "ok", *labels[] = {ok};
    static const struct {
        Wbmap__Field__KeyType types[2];
        const char *key, *words; /* NULL: it may be created */
    } cases[] = {{{KEY_TYPE(TEXT), KEY_TYPE(INT2)}, "k:a:42:cart", NULL},
        {{KEY_TYPE(TEXT), KEY_TYPE(INT2)}, "k:a:", NULL},
        {{KEY_TYPE(TEXT), KEY_TYPE(INT2)}, "k:a:settings", NULL},
        {{KEY_TYPE(TEXT), KEY_TYPE(INT2)}, "k:a:7", NULL},
        {{KEY_TYPE(TEXT), KEY_TYPE(INT2)}, "k:a:32768", "\"f1\" is out of range"},
        {{KEY_TYPE(TEXT), KEY_TYPE(INT2)}, "k:a:b:7", "contains the separator"},
        {{KEY_TYPE(TEXT), KEY_TYPE(INT2)}, "k:caf\xe9:7", "\"f0\" is not UTF-8"},
        {{KEY_TYPE(INT2), KEY_TYPE(ENUM)}, "k:1:added", "\"f1\" is no label"},
        {{KEY_TYPE(INT2), KEY_TYPE(ENUM)}, "k:1:added:cart", NULL},
        {{KEY_TYPE(TEXT), KEY_TYPE(TEXT)}, "k:a:b", NULL},
        {{KEY_TYPE(INT2), KEY_TYPE(TEXT)}, "k:1:a:b", NULL},
        {{KEY_TYPE(TEXT), KEY_TYPE(TEXT)}, "k:a:b:c", "more than one way"},
        {{KEY_TYPE(TEXT), KEY_TYPE(TIMESTAMP)}, "k:a:2026-05-01 08:00:00", NULL},
        {{KEY_TYPE(INET), KEY_TYPE(INT4)}, "k:f::1:80", NULL},
        {{KEY_TYPE(INET), KEY_TYPE(TEXT)}, "k:f::1:80:x", "more than one way"},
        {{KEY_TYPE(INT2), KEY_TYPE(DATE)}, "k:1:2026-02-30", "out of range"},
        {{KEY_TYPE(INT2), KEY_TYPE(DATE)}, "k:1:2026-05", NULL},
        {{KEY_TYPE(INT2), KEY_TYPE(DATE)}, "k:1:12345678", NULL},
        {{KEY_TYPE(INT2), KEY_TYPE(DATE)}, "k:01:2026-5-1", "spell it \"k:1:2026-05-01\""}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char refusal[LIMIT_REFUSAL_BYTES + 1] = "";
        struct bytes key = bytes_from_text(cases[i].key);
        draft_init(&d, 2, 0, 0);
        d.fields[0].key_type = cases[i].types[0];
        d.fields[1].key_type = cases[i].types[1];
        d.fields[1].labels = labels;
        d.fields[1].n_labels = 1;
        struct maps *maps = maps_create(&d.message);
        bool refused = key_is_misleading(maps, maps_find(maps, key), key, refusal);
        if (cases[i].words == NULL ? refused : !refused || strstr(refusal, cases[i].words) == NULL) {
            fail_msg("'%s': '%s'", cases[i].key, refusal);
        }
        maps_unref(maps);
    }
}

/* ---- Fields ---- */

#define NUMBERS    "\"\",0,7,\" -1 \",+1_000,0x10,-0o17,0b1,1.5,.5,1e2,NaN,Infinity,-inf,"
#define OF_NUMBERS "\"\",\" \",\"\t\",0,4,5,9,9,-,+,.,_,e,E,x,f,n"
/* What only some versions accept. */
#define VERSIONED "_|0[xob]|inf|e\\s"
#define NONE      "$."

static const struct {
    const char *type, *texts, *pieces;
    const char *doubtful; /* a pattern of texts that may be let through in vain */
} column_cases[] = {
    {"int2", NUMBERS "32767,-32768,0x7fff,-0x8000", OF_NUMBERS, VERSIONED},
    {"int4", NUMBERS "2147483647,-2147483648", OF_NUMBERS, VERSIONED},
    {"int8", NUMBERS "9223372036854775807,-9223372036854775808", OF_NUMBERS, VERSIONED},
    {"float4", NUMBERS "3.4028235e38,1e-45,0x1p3,nan(1)", OF_NUMBERS, NONE},
    {"float8", NUMBERS "1.7976931348623157e308,5e-324", OF_NUMBERS, NONE},
    {"numeric", NUMBERS "1e131071,0e9999", OF_NUMBERS, VERSIONED "|e[-+]?\\d{5}"},
    {"numeric(4,2)", NUMBERS "99.99,-99.994,99.995,0.99994e2,00099", OF_NUMBERS, VERSIONED "|e[-+]?\\d{5}"},
    {"numeric(2,2)", NUMBERS "0.99,.994,9e-1,0.0", OF_NUMBERS, VERSIONED "|e[-+]?\\d{5}"},
    {"bool", "\"\",1,0,true,False,YES,no,on,off", "\"\",\"\",\" \",\"\n\",e,f,o,0", NONE},
    {"uuid", "\"\",6F1C2A9E-77B0-4C1D-9A3E-5D2B8C4F0E11,\"{6f1c2a9e77b04c1d9a3e5d2b8c4f0e11}\"",
        "\"\",\" \",-,-,a,g,\"{\",\"}\"", NONE},
    {"varchar(3)", "\"\",abc,äö€,\"abc  \"", "\"\",\" \",\"\t\",a,€", NONE},
    {"char(3)", "\"\",abc,äö€,\"abc  \"", "\"\",\" \",\"\t\",a,€", NONE},
    {"bit(4)", "\"\",1010,b1010,XF", "\"\",\" \",0,1,2,b,x", NONE},
    {"varbit(4)", "\"\",1010,b1010,XF", "\"\",\" \",0,1,2,b,x", NONE},
    {"timestamptz", "\"\",now", "\"\",\" \"", "\\S"},
    {"interval", "\"\",1", "\"\",\" \"", "\\S"},
    {"jsonb", "\"\",1", "\"\",\" \"", "\\S"},
    {"int[]", "\"\",\"{}\"", "\"\",\" \"", "\\S"},
};

TEST(a_field_is_refused_only_if_the_server_refuses_it)
{
    for (size_t i = 0; i < sizeof column_cases / sizeof column_cases[0]; i++) {
        draft_init(&d, 1, 1, 0);
        use_type(&d.fields[1], column_cases[i].type, "s", "''");
        PGresult *result = run("SELECT s, stored(s) IS NOT NULL, s ~* '%s'"
                               " FROM (SELECT DISTINCT mutants('{%s}', '{%s}', 1500)) v (s)",
            column_cases[i].doubtful, column_cases[i].texts, column_cases[i].pieces);
        int refused = 0;
        for (int row = 0; row < PQntuples(result); row++) {
            char needs[COLUMN_NEEDS_BYTES];
            const char *text = PQgetvalue(result, row, 0);
            bool stored = *PQgetvalue(result, row, 1) == 't', doubtful = *PQgetvalue(result, row, 2) == 't';
            bool passes = column_may_hold(&d.fields[1], bytes_from_text(text), needs);
            if (passes ? !stored && !doubtful : stored) {
                fail_msg("%s: the server %s '%s'", column_cases[i].type, stored ? "stores" : "refuses", text);
            }
            refused += !passes;
        }
        assert_in_range(refused, 1, PQntuples(result) - 1);
        PQclear(result);
    }
}

TEST(a_whole_number_is_counted_on_in_any_form_that_the_server_reads)
{
    draft_init(&d, 1, 1, 0);
    use_type(&d.fields[1], "numeric", "s",
        "CASE WHEN v = trunc(v) AND v BETWEEN -9223372036854775808 AND 9223372036854775807 THEN v::int8 END");
    struct maps *maps = maps_create(&d.message);
    PGresult *result = run("SELECT s, stored(s) FROM mutants('{5.00,-0.0,1e+06,1.5e1,9223372036854775807.0,"
                           "-9223372036854775808.0}', '{\"\",0,1,9,.,-,e}', 1500) s WHERE s !~ 'e.*\\d{5}'");
    for (int row = 0; row < PQntuples(result); row++) {
        int64_t number;
        char printed[32] = "";
        if (map_parse_integer(&maps->all->fields[1], bytes_from_text(PQgetvalue(result, row, 0)), &number)) {
            snprintf(printed, sizeof printed, "%lld", (long long)number);
        }
        assert_string_equal(printed, PQgetvalue(result, row, 1));
    }
    PQclear(result);
    maps_unref(maps);
}

/* ---- Sums ---- */

#define PRICES "'{59.970000000000006,-0.005,1e-7,12749.99999999999998,-99.995}', '{\"\",0,5,9,.,-,e,e-}'"
#define ISO_TIMES                                                                                            \
    "'{2027-01-05T10:00:00Z,2028-02-29 23:59:59.99999951+05:30,0001-01-01 08:00-08,9999-12-31}', "           \
    "'{\"\",0,1,2,3,6,9,.,-,+,:,\" \",T}'"

/* A node may refuse a text that the server reads, but must not read it differently. */
TEST(a_bound_is_the_value_that_its_column_would_store)
{
    static const char *const rows[][2] = {{"numeric(12,2)", PRICES}, {"numeric(30,20)", PRICES},
        {"float8", PRICES}, {"real", PRICES}, {"timestamptz", ISO_TIMES}, {"timestamp", ISO_TIMES},
        {"date", ISO_TIMES}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        draft_init(&d, 1, 1, 0);
        d.fields[1].has_merge = true;
        d.fields[1].merge = WBMAP__FIELD__MERGE__HIGHEST;
        use_type(&d.fields[1], rows[i][0], "s", "v::text");
        struct maps *maps = maps_create(&d.message);
        const struct map_field *field = &maps->all->fields[1];
        /* The server rounds a tie between two microseconds in floating point. */
        PGresult *result = run("SELECT s, stored(s) FROM mutants(%s, 600) s"
                               " WHERE stored(s) IS NOT NULL AND s !~ ':\\d\\d\\.\\d{6}50*(\\D|$)'",
            rows[i][1]);
        int compared = 0;
        for (int row = 0; row < PQntuples(result); row++) {
            struct sum sum;
            char room[SUM_TEXT_BYTES];
            if (sum_parse(field, bytes_from_text(PQgetvalue(result, row, 0)), true, &sum)) {
                PGresult *same = run("SELECT '%s'::%s = '%s'", sum_print(field, &sum, room).data, rows[i][0],
                    PQgetvalue(result, row, 1));
                if (PQgetvalue(same, 0, 0)[0] != 't') {
                    fail_msg("%s as %s: %s", PQgetvalue(result, row, 0), rows[i][0],
                        sum_print(field, &sum, room).data);
                }
                PQclear(same);
                compared++;
            }
        }
        assert_in_range(compared, PQntuples(result) / 3, PQntuples(result));
        PQclear(result);
        maps_unref(maps);
    }
}

int main(void)
{
    return test_run_all(set_up, tear_down);
}
