/* Test what is read from mapped tables: texts, keys, sizes, encodings and query plans. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/load/pg_load_request.h"
#include "flush/pg/load/test/table_load_probe.h"
#include "proto/test/test.h"

static struct table_load_probe t;
static const struct loader_answer *const answer = &t.w.answers[0];

static int set_up(void **state)
{
    table_load_open(&t, "postgres", "");
    return 0;
}

static int tear_down(void **state)
{
    table_load_close(&t);
    return 0;
}

TEST_WITH(a_row_is_a_hash_without_its_nulls, set_up, tear_down)
{
    table_load_map(&t, "CREATE TABLE u (name text, id int8 PRIMARY KEY, city text, secret text);"
                       " INSERT INTO u VALUES ('Ann', 1, '', 's'), (NULL, -2, NULL, 's');"
                       " SELECT wb.map('u:<id>', 'u', fields => '{name}', reads => '{town=city}');"
                       " UPDATE wb.flush_state SET last_batch = 7");
    assert_string_equal(table_load(&t, "u:1 u:3 u:-2"), "u:1{id=1,name=Ann,town=} u:-2{id=-2}");
    assert_string_equal(table_load(&t, "u:3"), "");
    assert_true(answer->result.fence_found);
    assert_int_equal(answer->result.last_batch, 7);
    assert_int_equal(answer->result.maps_generation, t.maps->generation);
    pg_loader_ops.load_table(t.w.loader, 0, &t.w.id, t.maps->all, NULL, 0);
    assert_string_equal(table_load_answer(&t), "");
    t.w.id = probe_cluster(2, 0, 0);
    assert_string_equal(table_load(&t, "u:3"), "");
    assert_false(answer->result.fence_found);
}

TEST_WITH(texts_do_not_depend_on_the_settings_of_the_server, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TYPE mood AS ENUM ('ok'); CREATE DOMAIN blob AS bytea;"
        " CREATE TABLE v (id date PRIMARY KEY, a varchar(9), b json, c bytea, d int, e numeric(10,2),"
        " f bool, g float8, h timestamptz, i jsonb, j int[], k uuid, l mood, m char(5), n interval,"
        " o bytea[], p blob);"
        " INSERT INTO v VALUES ('2026-5-1', '\\x41', '[ 1]', '\\xff41', '007', 3, 'yes', 0.1::float8 + 0.2,"
        " '2026-05-01T10:00:00+02:00', '{\"b\":1,\"a\":2}', '{1, 2}', repeat('A', 32)::uuid, 'ok', 'ab',"
        " '1 day 2 hours', '{A}', 'raw');"
        " SELECT wb.map('v:<id>', 'v', fields => '{*}');"
        " ALTER ROLE postgres SET TimeZone = 'America/New_York'; ALTER ROLE postgres SET DateStyle = German;"
        " ALTER ROLE postgres SET IntervalStyle = iso_8601; ALTER ROLE postgres SET bytea_output = escape;"
        " ALTER ROLE postgres SET extra_float_digits = -3");
    assert_string_equal(table_load(&t, "v:2026-05-01"),
        "v:2026-05-01{id=2026-05-01,a=\\x41,b=[ 1],c=\377A,d=7,e=3.00,f=true,g=0.30000000000000004,"
        "h=2026-05-01 08:00:00+00,i={\"a\": 2, \"b\": 1},j={1,2},k=aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa,"
        "l=ok,m=ab,n=1 day 02:00:00,o={\"\\\\x41\"},p=raw}");
    assert_string_equal(table_load_list(&t, "v:2026-04-30", 9), "v:2026-05-01");
    table_load_sql(&t, "ALTER ROLE postgres RESET ALL");
}

TEST_WITH(odd_names_stay_names, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TABLE \"A\"\" %s\\$$\" (\"select\" text, wb int2, \"a\"\"'b\" text, \"%n\\\" text,"
        " t text, c0 text, fits text, \"Until $1\" timestamptz, PRIMARY KEY (\"select\", wb));"
        " INSERT INTO \"A\"\" %s\\$$\" VALUES ('\"{,', 1, 'q', 'p', 't', 'c', 'f', '2001-01-01');"
        " SELECT wb.map('%s<select>''\\%<wb>', '\"A\"\" %s\\$$\"',"
        " fields => ARRAY['a\"''b', '%n\\', 't', 'c0', 'fits'], expires => 'Until $1')");
    assert_string_equal(
        table_load(&t, "%s\"{,'\\%1"), "%s\"{,'\\%1{select=\"{,,wb=1,a\"'b=q,%n\\=p,t=t,c0=c,fits=f}");
    assert_string_equal(table_load_list(&t, "%s'\\%0", 9), "%s\"{,'\\%1");
    assert_string_equal(table_load_expired(&t, 9), "%s\"{,'\\%1");
}

TEST_WITH(timestamps_without_a_zone_are_in_utc, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TABLE z (id int PRIMARY KEY, v text, e timestamp, d timestamp);"
        " INSERT INTO z VALUES (1, 'a', '1970-01-01 00:00:05', NULL), (2, 'b', NULL, '2000-01-01');"
        " SELECT wb.map('z:<id>', 'z', value => 'v', expires => 'e', deletes => 'd')");
    assert_string_equal(table_load(&t, "z:1 z:2"), "z:1=a");
    assert_int_equal(answer->expires_at_ms, 5000);
    assert_string_equal(table_load_expired(&t, 9), "z:1");
}

/* The search is for the time before 2020-01-01 00:00 UTC. This zone then has 00:30, and goes back from 01:00
 * to 00:00 half an hour later. */
TEST_WITH(a_local_expiry_follows_summer_time_and_is_never_early, set_up, tear_down)
{
    table_load_map(&t, "CREATE TABLE z (id int PRIMARY KEY, e timestamp, v timestamptz DEFAULT 'epoch');"
                       " INSERT INTO z VALUES (1, '2019-12-31 23:59'), (2, '2020-01-01 00:10');"
                       " SELECT wb.map('z:<id>', 'z', value => 'v', expires => 'e',"
                       " time_zone => 'WIN0:30SUM,J200,J1/1')");
    const uint64_t new_year_ms = 1577836800000;
    assert_string_equal(table_load(&t, "z:1"), "z:1=1970-01-01 00:00:00+00");
    assert_int_equal(answer->expires_at_ms, new_year_ms - 31 * UINT64_C(60000));
    table_load(&t, "z:2");
    assert_int_equal(answer->expires_at_ms, new_year_ms + 40 * UINT64_C(60000));
    assert_string_equal(table_load_expired(&t, 9), "z:1");
}

TEST_WITH(a_bigint_expires_only_if_it_looks_like_milliseconds, set_up, tear_down)
{
    table_load_map(&t, "CREATE TABLE z (id int PRIMARY KEY, v text DEFAULT 'v', e bigint);"
                       " INSERT INTO z (id, e) VALUES (1, 1500000000123), (2, 1500000000), (3, -1),"
                       " (4, 9223372036854775807), (5, 1577836800000);"
                       " SELECT wb.map('z:<id>', 'z', value => 'v', expires => 'e')");
    assert_string_equal(table_load(&t, "z:1"), "z:1=v");
    assert_int_equal(answer->expires_at_ms, 1500000000123);
    for (char key[] = "z:2"; key[2] <= '4'; key[2]++) {
        assert_non_null(strstr(table_load(&t, key), "=v"));
        assert_int_equal(answer->expires_at_ms, 0);
    }
    assert_string_equal(table_load_expired(&t, 9), "z:1");
}

static const char *next_expired(void)
{
    struct expired_page page = {.before_ms = 1577836800000, .keys_max = 2, .goes_on = true};
    pg_loader_ops.find_expired_in_table(t.w.loader, 0, t.maps->all, page);
    return table_load_answer(&t);
}

TEST_WITH(a_search_goes_on_behind_its_last_row, set_up, tear_down)
{
    static const char *const expiries[] = {"to_timestamp(i / 4 + 0.5)", "1500000000123 + i / 4",
        "'2019-07-01'::timestamp + i / 4 * '1 us'::interval"};
    for (size_t i = 0; i < sizeof expiries / sizeof expiries[0]; i++) {
        char sql[512];
        snprintf(sql, sizeof sql,
            "CREATE TABLE z%zu AS SELECT i AS id, %s AS e FROM generate_series(1, 5) AS i;"
            "ALTER TABLE z%zu ADD PRIMARY KEY (id); CREATE INDEX ON z%zu (e);"
            "SELECT wb.map('z:<id>', 'z%zu', '{}', expires => 'e', replaces => true, time_zone => '%s')",
            i, expiries[i], i, i, i, "Europe/Berlin");
        table_load_map(&t, sql);
        assert_string_equal(table_load_expired(&t, 2), "z:1 z:2");
        assert_string_equal(next_expired(), "z:3 z:4");
        assert_string_equal(next_expired(), "z:5");
    }
}

/* Page through the expired rows of @map, or of wb.entry. Returns their number. */
static unsigned count_expired(const struct map *map)
{
    struct expired_page page = {.before_ms = 1577836800000, .keys_max = 1000};
    for (unsigned found = 0;; page.goes_on = true) {
        if (map == NULL) {
            pg_loader_ops.find_expired(t.w.loader, 0, page);
        } else {
            pg_loader_ops.find_expired_in_table(t.w.loader, 0, map, page);
        }
        unsigned n = 0;
        for (const char *at = table_load_answer(&t); *at != '\0'; at++) {
            n += *at == ':';
        }
        found += n;
        if (n == 0 || n % page.keys_max != 0) {
            return found;
        }
    }
}

TEST_WITH(rows_of_one_instant_cost_a_few_index_reads_each, set_up, tear_down)
{
    enum { ROWS = 20500 };
    table_load_map(&t,
        "CREATE TABLE z AS SELECT i AS id, to_timestamp(9) AS e FROM generate_series(1, 20500) i;"
        "ALTER TABLE z ADD PRIMARY KEY (id); CREATE INDEX z_e ON z (e);"
        "INSERT INTO wb.entry SELECT convert_to('k:' || id, 'UTF8'), 'v', 1, e FROM z;"
        "SELECT wb.map('z:<id>', 'z', '{}', expires => 'e')");
    assert_int_equal(count_expired(NULL), ROWS);
    assert_int_equal(count_expired(t.maps->all), ROWS);
    table_load_end_backends();
    assert_in_range(
        number("SELECT idx_tup_read FROM pg_stat_user_indexes WHERE indexrelname = 'z_e'"), ROWS, 3 * ROWS);
    assert_in_range(
        number("SELECT idx_tup_read FROM pg_stat_user_indexes WHERE indexrelname = 'entry_expires_at'"), ROWS,
        3 * ROWS);
}

TEST_WITH(with_rights_on_columns_a_search_goes_on_behind_its_last_expiry, set_up, tear_down)
{
    table_load_close(&t);
    table_load_open(&t, "postgres", "user=reader");
    table_load_map(&t, "CREATE TABLE z (id int PRIMARY KEY, e timestamptz); CREATE INDEX ON z (e);"
                       "INSERT INTO z SELECT i, to_timestamp(i / 4) FROM generate_series(1, 5) AS i;"
                       "SELECT wb.map('z:<id>', 'z', '{}', expires => 'e'); CREATE ROLE reader LOGIN;"
                       "GRANT USAGE ON SCHEMA wb, public TO reader; GRANT SELECT (id, e) ON z TO reader");
    assert_string_equal(table_load_expired(&t, 2), "z:1 z:2");
    assert_string_equal(next_expired(), "z:4 z:5");
}

TEST_WITH(keys_may_be_chars_enums_and_timestamps, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TYPE kind AS ENUM ('view', 'click');"
        "CREATE TABLE k (c char(3), e kind, z timestamptz(1), s timestamp, v text, PRIMARY KEY (c, e, z, s));"
        "INSERT INTO k SELECT 'a', e, '2026-05-01 10:00:00.5+02', s, 'x' FROM unnest(enum_range(NULL::kind))"
        " AS e, unnest('{2026-05-01 10:00, infinity}'::timestamp[]) AS s;"
        "SELECT wb.map('k:<c>:<e>:<z>:<s>', 'k', value => 'v')");
    const char *first = "k:a:view:2026-05-01 08:00:00.5+00:2026-05-01 10:00:00";
    const struct bytes key = bytes_from_text(first);
    pg_loader_ops.load_table(t.w.loader, 0, &t.w.id, t.maps->all, &key, 1);
    assert_non_null(strstr(table_load_answer(&t), "=x"));
    /* The probe shows 40 bytes of a key. */
    assert_string_equal(table_load_list(&t, first, 9), "k:a:click:2026-05-01 08:00:00.5+00:2026-");
}

TEST_WITH(keys_may_be_bytes_addresses_and_domains_over_enums, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TYPE kind AS ENUM ('view'); CREATE DOMAIN a_kind AS kind;"
        "CREATE TABLE k (e a_kind DEFAULT 'view', b bytea, i inet, t timestamptz, PRIMARY KEY (e, b, i));"
        "INSERT INTO k (b, i, t) VALUES ('\\x0aff', '10.0.0.1', '2001-01-01'), ('\\x0aff', 'F::01/64', NULL),"
        " (repeat('x', 600)::bytea, '::', '2000-01-01');"
        "SELECT wb.map('k:<b>:<i>:<e>', 'k', '{}', expires => 't')");
    assert_string_equal(table_load(&t, "k:0aff:10.0.0.1:view k:0a:10.0.0.1:view"),
        "k:0aff:10.0.0.1:view{b=0aff,i=10.0.0.1,e=view}");
    assert_string_equal(table_load_list(&t, "k:0aff:10.0.0.1:view", 9), "k:0aff:f::1/64:view");
    assert_string_equal(table_load_expired(&t, 1), "k:0aff:10.0.0.1:view");
}

TEST_WITH(a_key_may_have_eight_columns, set_up, tear_down)
{
    table_load_map(&t, "CREATE DOMAIN code AS varchar(2) CHECK (VALUE <> 'no');"
                       " CREATE TABLE w (a int2, b int4, c int8, d code, e text, f int, g int, h int,"
                       " PRIMARY KEY (h, g, f, e, d, c, b, a)) PARTITION BY HASH (a);"
                       " CREATE TABLE w0 PARTITION OF w FOR VALUES WITH (MODULUS 2, REMAINDER 0);"
                       " CREATE TABLE w1 PARTITION OF w FOR VALUES WITH (MODULUS 2, REMAINDER 1);"
                       " INSERT INTO w VALUES (1, 2, 3, 'ab', '', 6, 7, 8);"
                       " SELECT wb.map('w<a>:<b>:<c>:<d>:<e>:<f>:<g>:<h>', 'w', fields => '{}')");
    assert_string_equal(
        table_load(&t, "w1:2:3:abc::6:7:8 w1:2:3:no::6:7:8 w1:2:3:ab::6:7:8 w1:2:3:ab::6:7:9"),
        "w1:2:3:ab::6:7:8{a=1,b=2,c=3,d=ab,e=,f=6,g=7,h=8}");
    assert_string_equal(table_load_list(&t, "w1:2:3:ab::6:7:7", 9), "w1:2:3:ab::6:7:8");
}

TEST_WITH(versions_expiry_and_deleted_rows, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TABLE s (id int PRIMARY KEY, v text, n int8, e timestamptz, d timestamptz);"
        " INSERT INTO s VALUES (1, 'a', 5, '1970-01-01 00:00:02.0039Z', NULL), (2, '', -1, 'infinity', NULL),"
        " (3, NULL, 1, '1960-01-01', NULL), (4, 'd', 1, '1960-01-01', now()),"
        " (5, 'e', NULL, '1969-01-01', NULL);"
        " SELECT wb.map('s:<id>', 's', value => 'v', version => 'n', expires => 'e', deletes => 'd')");
    assert_string_equal(table_load(&t, "s:1 s:2 s:3 s:4 s:5"), "s:1=a s:2= s:5=e");
    assert_int_equal(answer->version_sum, 5);
    assert_int_equal(answer->expires_at_ms, 1);
    assert_string_equal(table_load(&t, "s:2"), "s:2=");
    assert_int_equal(answer->expires_at_ms, 0);
    assert_string_equal(table_load_list(&t, "", 1), "s:1 later:s:1");
    assert_int_equal(answer->expires_at_ms, 2003);
    assert_int_equal(answer->result.maps_generation, t.maps->generation);
    assert_string_equal(table_load_list(&t, "s:2", 2), "later:s:4");
    assert_string_equal(table_load_list(&t, "s:4", 2), "s:5");
    assert_string_equal(table_load_list(&t, "s:5", 2), "");
    assert_string_equal(table_load_list(&t, "s:x", 2), "row ");
    assert_string_equal(table_load_expired(&t, 2), "s:5 s:1");
}

TEST_WITH(rows_without_a_key_clog_neither_searches_nor_lists, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TABLE k (a text, b date, v text, e timestamptz DEFAULT '2001-01-01', PRIMARY KEY (a, b));"
        " INSERT INTO k VALUES ('a::b', '2026-01-01'), ('a:', '2026-01-01'), ('a', 'infinity'),"
        " ('a', '0001-01-01 BC'), ('a', '10000-01-01'), (repeat('a', 1011), '2026-01-01');"
        " INSERT INTO k VALUES ('x:y', '2026-01-01', '', '2002-01-01'),"
        " ('z', '2026-01-01', repeat('v', 1048570), DEFAULT);"
        " SELECT wb.map('k:<a>::<b>', 'k', fields => '{v}', expires => 'e')");
    assert_string_equal(table_load(&t, "k:z::2026-01-01"), "bad:k:z::2026-01-01");
    assert_string_equal(table_load_expired(&t, 1), "k:x:y::2026-01-01");
    assert_string_equal(table_load_list(&t, "", 1), "k:x:y::2026-01-01 later:k:x:y::2026-01-01");
}

/* Load the keys @prefix1 to @prefix@n, and those that are `later` again. */
static void load_all(const char *prefix, uint32_t n, uint32_t rows, uint32_t bad)
{
    static char texts[LIMIT_REQUEST_KEYS][16];
    static struct bytes keys[LIMIT_REQUEST_KEYS];
    for (uint32_t i = 0; i < n; i++) {
        snprintf(texts[i], sizeof texts[i], "%s%u", prefix, i + 1);
        keys[i] = bytes_from_text(texts[i]);
    }
    while (n > 0) {
        pg_loader_ops.load_table(t.w.loader, 0, &t.w.id, maps_find(t.maps, keys[0]), keys, n);
        table_load_answer(&t);
        assert_false(answer->failed);
        assert_true(answer->value_bytes <= PG_LOAD_ANSWER_BYTES && answer->result.later_n < n);
        rows -= answer->result.n;
        bad -= answer->result.bad_n;
        n = answer->result.later_n;
        for (size_t i = 0, at = 0; i < n; at += 4 + keys[i++].len) {
            keys[i] = bytes_of(t.w.later.data + at + 4, load_be32(t.w.later.data + at));
        }
    }
    assert_int_equal(rows, 0);
    assert_int_equal(bad, 0);
}

TEST_WITH(answers_are_bounded, set_up, tear_down)
{
    table_load_map(&t, "CREATE TABLE s (id int PRIMARY KEY, v text); CREATE TABLE h (LIKE s INCLUDING ALL);"
                       " INSERT INTO s SELECT g, repeat('v', 1048576 + g / 20) FROM generate_series(1, 21) g;"
                       " INSERT INTO h SELECT g, repeat('v', 2048) FROM generate_series(1, 4096) g;"
                       " SELECT wb.map('s:<id>', 's', value => 'v'), wb.map('h:<id>', 'h', fields => '{v}')");
    load_all("s:", 30, 19, 2);
    load_all("h:", 4096, 4096, 0); /* the texts fit into one answer, the hashes do not */
}

static void reopen_in_encoding(const char *encoding)
{
    char sql[128];
    snprintf(sql, sizeof sql, "CREATE DATABASE %s TEMPLATE template0 ENCODING '%s' LOCALE 'C'", encoding,
        encoding);
    execute(sql);
    table_load_close(&t);
    table_load_open(&t, encoding, "");
    table_load_map(&t,
        "CREATE TABLE s (id text PRIMARY KEY, v text, e timestamptz DEFAULT '2001-01-01');"
        " INSERT INTO s VALUES ('ä', '€', '2002-01-01'), (repeat('à', 512), 'too long a key', DEFAULT);"
        " SELECT wb.map('s:<id>', 's', value => 'v', expires => 'e')");
}

TEST_WITH(what_cannot_be_converted_harms_only_its_key, set_up, tear_down)
{
    reopen_in_encoding("win1252");
    assert_string_equal(table_load_list(&t, "", 9), "s:ä");
    assert_string_equal(table_load_expired(&t, 1), "s:ä");
    table_load_sql(&t, "INSERT INTO s VALUES ('2', E'\\x81'), ('3', 'v'), ('4', repeat('€', 400000))");
    assert_string_equal(table_load(&t, "s:ä s:ж"), "s:ä=€ later:s:ж");
    assert_string_equal(table_load(&t, "s:ж s:ä"), "later:s:ä bad:s:ж");
    assert_true(answer->result.fence_found);
    load_all("s:", 9, 1, 2);
}

TEST_WITH(a_database_without_an_encoding_is_read_as_it_is, set_up, tear_down)
{
    reopen_in_encoding("sql_ascii");
    table_load_sql(&t, "INSERT INTO s VALUES (E'a\\xff', ''), (E'a\\xed\\xa0\\x80', '');"
                       " INSERT INTO s VALUES ('€😀', E'\\xff', NULL)");
    assert_string_equal(table_load(&t, "s:ä s:€😀"), "s:ä=€ s:€😀=\xff");
    assert_string_equal(table_load_list(&t, "", 9), "s:ä s:€😀");
    assert_string_equal(table_load_expired(&t, 1), "s:ä");
}

TEST_WITH(only_indexes_are_used_whatever_the_statistics_say, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TABLE g (a varchar COLLATE \"POSIX\", b int, v text, e timestamptz, d timestamptz,"
        " PRIMARY KEY (b, a)) WITH (autovacuum_enabled = off);"
        " CREATE INDEX ON g (e); CREATE INDEX ON g (a); CREATE INDEX ON g (v, b);"
        " INSERT INTO g VALUES ('x', 0, 'v', '2001-01-01'); ANALYZE g;"
        " SELECT wb.map('g:<a>:<b>', 'g', value => 'v', expires => 'e', deletes => 'd')");
    table_load_end_backends();
    execute("SELECT pg_stat_reset()");
    assert_string_equal(table_load(&t, "g:x:0"), "g:x:0=v");
    execute("INSERT INTO g SELECT 'x', n, 'v', '2010-01-01' FROM generate_series(20000, 1, -1) n");
    load_all("g:x:", 100, 100, 0);
    assert_string_equal(table_load_list(&t, "", 1), "g:x:0 later:g:x:0");
    assert_string_equal(table_load_list(&t, "g:x:9998", 2), "g:x:9999 g:x:10000 later:g:x:10000");
    assert_string_equal(table_load_expired(&t, 1), "g:x:0");
    table_load_end_backends();
    assert_int_equal(number("SELECT seq_scan FROM pg_stat_user_tables WHERE relname = 'g'"), 0);
    assert_in_range(
        number("SELECT sum(idx_tup_read) FROM pg_stat_user_indexes WHERE relname = 'g'"), 100, 200);
    assert_in_range(
        number("SELECT idx_scan FROM pg_stat_user_indexes WHERE indexrelname = 'g_pkey'"), 100, 200);
}

TEST_WITH(one_scan_finds_all_integer_keys_unless_the_table_has_partitions, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TABLE f (id int PRIMARY KEY, v text, d timestamptz) WITH (autovacuum_enabled = off);"
        " CREATE INDEX ON f (d, id); INSERT INTO f VALUES (0, 'v'); ANALYZE f;"
        " CREATE TABLE p (id int PRIMARY KEY, v text) PARTITION BY HASH (id);"
        " CREATE TABLE p0 PARTITION OF p FOR VALUES WITH (MODULUS 2, REMAINDER 0);"
        " CREATE TABLE p1 PARTITION OF p FOR VALUES WITH (MODULUS 2, REMAINDER 1);"
        " SELECT wb.map('f:<id>', 'f', value => 'v', deletes => 'd'), wb.map('p:<id>', 'p', value => 'v')");
    table_load_end_backends();
    execute("SELECT pg_stat_reset()");
    assert_string_equal(table_load(&t, "f:0 f:-1"), "f:0=v");
    assert_string_equal(table_load(&t, "f:0 f:-1"), "f:0=v");
    execute("INSERT INTO f SELECT generate_series(1, 20000), 'v'");
    load_all("f:", 100, 100, 0);
    execute("UPDATE f SET v = NULL WHERE id = 1; UPDATE f SET d = now() WHERE id = 2;"
            " UPDATE f SET v = repeat('v', 1048577) WHERE id = 3");
    assert_string_equal(table_load(&t, "f:4 f:2 f:1 f:0"), "f:0=v f:4=v"); /* in the order of the index */
    assert_string_equal(table_load(&t, "f:3"), "bad:f:3");
    load_all("p:", 1, 0, 0);
    load_all("p:", 100, 0, 0);
    table_load_end_backends();
    assert_int_equal(number("SELECT seq_scan FROM pg_stat_user_tables WHERE relname = 'f'"), 0);
    assert_in_range(
        number("SELECT sum(idx_tup_read) FROM pg_stat_user_indexes WHERE relname = 'f'"), 110, 120);
    assert_int_equal(
        number("SELECT sum(idx_scan) FROM pg_stat_user_tables WHERE relname IN ('p0', 'p1')"), 101);
}

TEST_WITH(a_load_reads_only_the_partition_of_its_key, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TABLE p (id varchar COLLATE \"POSIX\" PRIMARY KEY, v text) PARTITION BY HASH (id);"
        " CREATE TABLE p0 PARTITION OF p FOR VALUES WITH (MODULUS 2, REMAINDER 0);"
        " CREATE TABLE p1 PARTITION OF p FOR VALUES WITH (MODULUS 2, REMAINDER 1);"
        " INSERT INTO p SELECT generate_series(1, 50), 'v'; SELECT wb.map('p:<id>', 'p', value => 'v')");
    table_load_end_backends();
    execute("SELECT pg_stat_reset()");
    load_all("p:", 100, 50, 0);
    table_load_end_backends();
    assert_text("SELECT (sum(seq_scan), sum(idx_scan), sum(idx_tup_fetch)) FROM pg_stat_user_tables"
                " WHERE schemaname = 'public'",
        "(0,100,50)");
}

/* A statement that opens a partition locks its index, and so has to wait for a REINDEX. */
TEST_WITH(a_load_of_few_keys_opens_no_other_partition, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TABLE p (site text, day date, v text, PRIMARY KEY (site, day)) PARTITION BY RANGE (day);"
        " DO $$ BEGIN FOR i IN 1..64 LOOP EXECUTE format("
        "  'CREATE TABLE p%s PARTITION OF p FOR VALUES FROM (%L) TO (%L)',"
        "  i, date '2019-12-31' + i, date '2020-01-01' + i); END LOOP; END $$;"
        " INSERT INTO p VALUES ('a', '2020-01-01', 'one'), ('b', '2020-01-02', 'two');"
        " SELECT wb.map('p:<site>:<day>', 'p', value => 'v')");
    assert_string_equal(table_load(&t, "p:a:2020-01-01"), "p:a:2020-01-01=one");
    assert_string_equal(table_load(&t, "p:a:2020-01-02 p:a:2020-01-01 p:b:2020-01-02"),
        "p:a:2020-01-01=one p:b:2020-01-02=two");
    assert_string_equal(table_load(&t, "p:a:1999-01-01"), "");
    table_load_sql(&t, "BEGIN; REINDEX INDEX p9_pkey");
    assert_string_equal(table_load(&t, "p:b:2020-01-02"), "p:b:2020-01-02=two");
    assert_string_equal(
        table_load(&t, "p:a:2020-01-01 p:b:2020-01-02"), "p:a:2020-01-01=one later:p:b:2020-01-02");
    table_load_sql(&t, "ROLLBACK");
}

TEST_WITH(a_row_with_a_citext_has_one_key_in_lower_case, set_up, tear_down)
{
    execute("CREATE DATABASE unicode TEMPLATE template0 LOCALE 'C.UTF-8'");
    table_load_close(&t);
    table_load_open(&t, "unicode", "");
    table_load_map(&t, "CREATE SCHEMA \"x.Y\"; CREATE EXTENSION citext SCHEMA \"x.Y\";"
                       " CREATE TABLE c (id \"x.Y\".citext COLLATE \"C\" PRIMARY KEY, v text DEFAULT 'v');"
                       " INSERT INTO c VALUES ('ann'), ('Bo'), ('cy'), ('Éva');"
                       " SELECT wb.map('c:<id>', 'c', value => 'v', listed => true)");
    assert_string_equal(table_load(&t, "c:bo c:Éva c:éva"), "c:bo=v c:éva=v");
    assert_string_equal(table_load_list(&t, "c:ann", 9), "c:bo c:cy c:éva");
    table_load_sql(&t, "SELECT wb.unmap('c:<id>'); INSERT INTO wb.entry VALUES ('c:Éva', '', 1)");
    PQclear(PQexec(t.conn, "SELECT wb.map('c:<id>', 'c', value => 'v', moves => true)"));
    assert_non_null(strstr(PQerrorMessage(t.conn), "must be in lower case"));
}

/* Values at the edges, each also with one character inserted, replaced or removed; and many dates. */
static const char spellings_sql[] =
    "CREATE TABLE spelling AS SELECT overlay(s PLACING c FROM at FOR n) AS s"
    " FROM unnest('{0,-1,32767,-32768,2147483647,-2147483648,9223372036854775807,-9223372036854775808,"
    "0001-01-01,9999-12-31,01234567-89ab-cdef-0123-456789abcdef}'::text[]) s,"
    " unnest('{\"\",\" \",0,8,9,-,+,_,/,:,a,A,g}'::text[]) c, generate_series(1, length(s) + 1) at,"
    " generate_series(0, 1) n"
    " UNION SELECT y || to_char(m, '\"-\"FM00') || to_char(d, '\"-\"FM00')"
    " FROM unnest('{1900,2000,2023,2024}'::text[]) y, generate_series(0, 13) m, generate_series(27, 32) d;"
    " CREATE FUNCTION is_printed(s text, type text) RETURNS bool LANGUAGE plpgsql AS $$ DECLARE p text; BEGIN"
    " EXECUTE format('SELECT %L::%s::text', s, type) INTO p;"
    " RETURN p = s AND (type <> 'date' OR length(s) = 10);" /* only the years 1 to 9999 have keys */
    " EXCEPTION WHEN data_exception THEN RETURN false; END $$";

TEST_WITH(keys_have_exactly_the_spellings_that_the_server_prints, set_up, tear_down)
{
    static const char *const types[] = {"int2", "int4", "int8", "uuid", "date", "text"};
    table_load_sql(&t, spellings_sql);
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        char sql[256];
        snprintf(sql, sizeof sql,
            "CREATE TABLE t%zu (id %s PRIMARY KEY, v text); SELECT wb.map('%s:<id>', 't%zu', value => 'v')",
            i, types[i], types[i], i);
        table_load_map(&t, sql);
        PGresult *result = PQexecParams(t.conn, "SELECT $1 || ':' || s, is_printed(s, $1) FROM spelling", 1,
            NULL, &types[i], NULL, NULL, 0);
        assert_true(PQntuples(result) > 2000);
        for (int row = 0; row < PQntuples(result); row++) {
            const char *key = PQgetvalue(result, row, 0);
            if ((maps_find(t.maps, bytes_from_text(key)) != NULL) != (*PQgetvalue(result, row, 1) == 't')) {
                fail_msg("the server disagrees on '%s'", key);
            }
        }
        PQclear(result);
    }
}

int main(void)
{
    return test_run_all(start_server, destroy_server);
}
