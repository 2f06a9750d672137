/* Test the pages of mapped collections against a real server: texts, paging, sizes and query plans. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/load/test/table_load_probe.h"
#include "proto/base/clock.h"
#include "proto/test/test.h"

static struct table_load_probe t;
static uint32_t n_pages;  /* of the load that is under way */
static struct buf cursor; /* the last `after` */
static uint64_t n_members;

/* A page reads as "[ann=1 bo=2]", followed by "+" if there is another one, and by "!" if it is too large. */
static void on_pages(void *data, const struct load_page *pages)
{
    buf_append_u8(&t.text, ' ');
    for (const struct load_page *page = pages; page < pages + n_pages; page++) {
        buf_append_u8(&t.text, '[');
        for (uint32_t i = 0; i < page->n && i < 20; i++) {
            struct field member = page->members[i];
            buf_printf(&t.text, "%s%.*s=%.*s", i == 0 ? "" : " ",
                (int)(member.name.len < 40 ? member.name.len : 40), member.name.data,
                (int)(member.value.len < 9 ? member.value.len : 9), member.value.data);
        }
        buf_printf(&t.text, "]%s%s", page->after.data != NULL ? "+" : "", page->too_large ? "!" : "");
        n_members += page->n;
        if (page->after.data != NULL) {
            buf_clear(&cursor);
            buf_append(&cursor, page->after.data, page->after.len);
        }
    }
}

static const char *load_pages(const char *keys, struct bytes after, uint32_t rows_max)
{
    struct bytes all[16];
    n_pages = 0;
    do {
        all[n_pages] = bytes_of(keys, strcspn(keys, "|"));
        keys += all[n_pages++].len;
    } while (*keys++ != '\0');
    const struct map *map = maps_find_collection(t.maps, all[0]);
    assert_non_null(map);
    t.w.on_pages = on_pages;
    pg_loader_ops.load_members(t.w.loader, 0, &t.w.id, map, all, n_pages, after, rows_max);
    return table_load_answer(&t);
}

/* @keys are separated by "|". */
static const char *first_pages(const char *keys, uint32_t rows_max)
{
    return load_pages(keys, bytes_of(NULL, 0), rows_max);
}

static const char *next_page(const char *key, uint32_t rows_max)
{
    return load_pages(key, buf_bytes(&cursor), rows_max);
}

static int set_up(void **state)
{
    table_load_open(&t, "postgres", "");
    return 0;
}

static int tear_down(void **state)
{
    table_load_close(&t);
    buf_deinit(&cursor);
    return 0;
}

TEST_WITH(several_collections_come_with_one_fence_row, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TABLE b (g int, p text, s numeric NOT NULL, PRIMARY KEY (g, p));"
        "INSERT INTO b VALUES (1, 'bo', 2.50), (1, '', -1), (1, 'cy', 'NaN'), (2, 'ann', 1e100000);"
        "SELECT wb.map('b:<g>', 'b', members => 'p', score => 's');"
        "UPDATE wb.flush_state SET last_batch = 7");
    assert_string_equal(first_pages("b:2|b:3|b:1", 2), "[ann=100000000][][=-1 bo=2.50]+");
    assert_true(t.w.answers[0].result.fence_found);
    assert_int_equal(t.w.answers[0].result.last_batch, 7);
    assert_int_equal(t.w.answers[0].result.maps_generation, t.maps->generation);
    assert_string_equal(next_page("b:1", 2), "[cy=NaN]");
    assert_string_equal(first_pages("b:1", 1), "[=-1]+");
    assert_string_equal(next_page("b:1", 2), "[bo=2.50 cy=NaN]+");
    assert_string_equal(next_page("b:1", 2), "[]");
    assert_string_equal(table_load(&t, "{b:1}:bo"), "{b:1}:bo{g=1,p=bo,s=2.50}");
    table_load_sql(&t, "ALTER TABLE b RENAME s TO t");
    assert_string_equal(first_pages("b:1", 1), "maps 42703");
}

static void check_every_type_of_key(bool partitioned)
{
    /* A type, and two of its values in their order, spelled as in a key. */
    static const char *const types[][3] = {{"int2", "9", "10"}, {"int4", "-2", "-1"}, {"int8", "9", "10"},
        {"text", "a", "b"}, {"varchar(3)", "a", "b"}, {"char(3)", "a", "b"}, {"citext", "a", "b"},
        {"uuid", "00000000-0000-0000-0000-00000000000a", "00000000-0000-0000-0000-00000000000b"},
        {"date", "2026-01-02", "2026-02-01"}, {"kind", "view", "click"}, {"a_kind", "view", "click"},
        {"timestamp", "2026-01-01 00:00:00", "2026-01-01 00:00:00.5"},
        {"timestamptz", "2026-01-01 00:00:00+00", "2026-01-01 00:00:00.5+00"}, {"inet", "9.0.0.1", "::1"},
        {"bytea", "0a", "ff"}};
    enum { TYPES = sizeof types / sizeof types[0] };
    struct buf sql = {0};
    buf_printf(&sql, "CREATE EXTENSION citext; CREATE TYPE kind AS ENUM ('view', 'click');"
                     "CREATE DOMAIN a_kind AS kind;");
    for (int i = 0; i < TYPES; i++) {
        const char *hex = strcmp(types[i][0], "bytea") == 0 ? "\\x" : "";
        buf_printf(&sql, "CREATE TABLE t%d (g %s, p %s, PRIMARY KEY (g, p))", i, types[i][0], types[i][0]);
        if (partitioned) {
            buf_printf(&sql,
                " PARTITION BY LIST (g); CREATE TABLE t%d_1 PARTITION OF t%d FOR VALUES IN ('%s%s');"
                "CREATE TABLE t%d_2 PARTITION OF t%d DEFAULT",
                i, i, hex, types[i][2], i, i);
        }
        buf_printf(&sql,
            ";"
            "WITH v (v) AS (VALUES ('%s%s'::%s), ('%s%s'::%s)) INSERT INTO t%d SELECT * FROM v, v AS w;"
            "SELECT wb.map('t%d:<g>', 't%d', members => 'p');",
            hex, types[i][2], types[i][0], hex, types[i][1], types[i][0], i, i, i);
    }
    table_load_map(&t, (const char *)sql.data);
    buf_deinit(&sql);
    for (int i = 0; i < TYPES; i++) {
        char key[64], page[64];
        snprintf(key, sizeof key, "t%d:%s", i, types[i][2]);
        snprintf(page, sizeof page, "[%s=]+", types[i][1]);
        assert_string_equal(first_pages(key, 1), page);
        assert_string_equal(first_pages(key, 1), page); /* now the loader knows of the partitions */
        snprintf(page, sizeof page, "[%s=]", types[i][2]);
        assert_string_equal(next_page(key, 2), page);
    }
}

TEST_WITH(every_type_of_key_can_be_a_placeholder_and_a_member, set_up, tear_down)
{
    check_every_type_of_key(false);
}

TEST_WITH(every_type_of_key_can_choose_a_partition, set_up, tear_down)
{
    check_every_type_of_key(true);
}

/* A statement that opens a partition locks its index, and so has to wait for a REINDEX. */
TEST_WITH(pages_of_few_collections_open_no_other_partition, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TABLE h (g int, p text, v text, PRIMARY KEY (g, p)) PARTITION BY LIST (g);"
        "DO $$ BEGIN FOR i IN 1..64 LOOP"
        " EXECUTE format('CREATE TABLE h%s PARTITION OF h FOR VALUES IN (%1$s)', i); END LOOP; END $$;"
        "INSERT INTO h VALUES (1, 'a', 'x'), (1, 'b', 'y'), (2, 'c', 'z');"
        "SELECT wb.map('h:<g>', 'h', members => 'p', value => 'v')");
    assert_string_equal(first_pages("h:1", 1), "[a=x]+");
    assert_string_equal(next_page("h:1", 2), "[b=y]");
    assert_string_equal(first_pages("h:3", 2), "[]");
    table_load_sql(&t, "BEGIN; REINDEX INDEX h9_pkey");
    assert_string_equal(first_pages("h:1|h:2", 3), "[a=x b=y][]+");
    assert_string_equal(next_page("h:2", 3), "[c=z]");
    assert_string_equal(first_pages("h:1", 1), "[a=x]+");
    assert_string_equal(next_page("h:1", 2), "[b=y]");
    table_load_sql(&t, "ROLLBACK");
}

TEST_WITH(paging_goes_on_past_rows_that_are_no_members, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TABLE h (p text PRIMARY KEY, v bytea, gone timestamptz);"
        "INSERT INTO h VALUES ('a', NULL, NULL), ('b', 'x', now()), (repeat('c', 1021), 'x', NULL),"
        " (repeat('d', 100000), 'x', NULL), (repeat('e', 1020), '', NULL), ('f', 'raw', NULL);"
        "CREATE TABLE s (p date PRIMARY KEY, gone timestamptz);"
        "INSERT INTO s VALUES ('-infinity', NULL), ('0001-01-01 BC', NULL), ('2026-01-01', now()),"
        " ('2026-01-02', NULL);"
        "SELECT wb.map('h', 'h', members => 'p', value => 'v', deletes => 'gone'),"
        " wb.map('{s}', 's', members => 'p', deletes => 'gone')");
    assert_string_equal(first_pages("h", 3), "[]+");
    assert_string_equal(next_page("h", 3), "[eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee= f=raw]");
    assert_string_equal(first_pages("{s}", 1), "[]+");
    assert_string_equal(next_page("{s}", 1), "[]+");
    assert_string_equal(next_page("{s}", 3), "[2026-01-02=]");
}

TEST_WITH(the_values_of_hashes_are_bounded, set_up, tear_down)
{
    table_load_map(&t,
        "CREATE TABLE h (g int, p int, v text, PRIMARY KEY (g, p));"
        "INSERT INTO h VALUES (1, 1, 'a'), (2, 1, repeat('b', 1048575)), (2, 2, 'b'), (2, 3, 'b');"
        "CREATE TABLE j (p int PRIMARY KEY, v jsonb); INSERT INTO j VALUES (1, '[1]');"
        "INSERT INTO j SELECT 2, to_jsonb(repeat('j', 1048576));"
        "SELECT wb.map('h:<g>', 'h', members => 'p', value => 'v'), wb.map('j', 'j', members => 'p',"
        " value => 'v')");
    assert_string_equal(first_pages("h:1|h:2", 3), "[1=a][]!");
    assert_string_equal(first_pages("h:1|h:2|h:3|h:4|h:5|h:6|h:7|h:8|h:9", 2), "[1=a][]+[][][][][][][]");
    assert_string_equal(next_page("h:2", 2), "[1=bbbbbbbbb 2=b]+");
    assert_string_equal(next_page("h:2", 2), "[3=b]");
    assert_string_equal(first_pages("j", 1), "[1=[1]]+");
    assert_string_equal(next_page("j", 1), "[]!");
}

TEST_WITH(what_cannot_be_converted_harms_only_its_collection, set_up, tear_down)
{
    execute("CREATE DATABASE win TEMPLATE template0 ENCODING 'win1252' LOCALE 'C'");
    table_load_close(&t);
    table_load_open(&t, "win", "");
    table_load_map(&t, "CREATE TABLE s (g text, p text, PRIMARY KEY (g, p)); "
                       "INSERT INTO s VALUES ('ä', '€');"
                       "SELECT wb.map('s:<g>', 's', members => 'p')");
    assert_string_equal(first_pages("s:ä|s:ж", 9), "[]+[]+");
    assert_true(t.w.answers[0].result.fence_found);
    assert_string_equal(next_page("s:ä", 9), "[€=]");
    assert_string_equal(next_page("s:ж", 9), "row 22P05");
}

/* Fill the table g, which was made by @create, with 10,000 rows: before @analyze, or if that is NULL, after
 * the first load. Three pages must not read much more than their rows. */
static void check_pages_follow_the_index(const char *create, const char *analyze)
{
    table_load_sql(&t, create);
    table_load_map(&t, "CREATE INDEX ON g (p); CREATE INDEX ON g (b, s); CREATE INDEX ON g (b);"
                       "CREATE INDEX ON g (a, p);"
                       "SELECT wb.map('g:<a>:<b>', 'g', members => 'p', value => 's', watch => false)");
    const char *fill = "INSERT INTO g SELECT 'x', n / 5000, n, n FROM generate_series(9999, 0, -1) AS n";
    if (analyze != NULL) {
        execute(fill);
        execute(analyze);
    }
    table_load_end_backends();
    execute("SELECT pg_stat_reset()");
    if (analyze == NULL) {
        assert_string_equal(first_pages("g:x:1", 10), "[]");
        execute(fill);
    }
    n_members = 0;
    first_pages("g:x:1", 10);
    next_page("g:x:1", 2000);
    next_page("g:x:1", 10);
    assert_int_equal(n_members, 2020);
    table_load_end_backends();
    /* The page of a hash is read twice. The planner may look at the ends of an index. Before PostgreSQL 15,
     * the counters arrive late. */
    const char *tuples = "SELECT sum(idx_tup_read) FROM pg_stat_user_indexes WHERE schemaname = 'public'";
    for (uint64_t until_ms = clock_boot_ms() + 20000; number(tuples) < 4040;) {
        assert_true(clock_boot_ms() < until_ms);
    }
    assert_in_range(number(tuples), 4040, 4100);
    assert_int_equal(number("SELECT sum(seq_scan) FROM pg_stat_user_tables WHERE schemaname = 'public'"), 0);
}

#define TABLE_G "CREATE TABLE g (a varchar, b int, p varchar COLLATE \"POSIX\", s int, PRIMARY KEY (b, a, p))"

TEST_WITH(pages_follow_the_index_of_a_table_that_was_empty, set_up, tear_down)
{
    check_pages_follow_the_index(TABLE_G " WITH (autovacuum_enabled = off)", NULL);
}

TEST_WITH(pages_follow_the_index_when_others_seem_as_good, set_up, tear_down)
{
    check_pages_follow_the_index(TABLE_G " WITH (autovacuum_enabled = off)", "VACUUM ANALYZE g");
}

TEST_WITH(pages_follow_the_indexes_of_partitions, set_up, tear_down)
{
    check_pages_follow_the_index(TABLE_G
        " PARTITION BY HASH (p);"
        "CREATE TABLE g0 PARTITION OF g FOR VALUES WITH (MODULUS 2, REMAINDER 0);"
        "CREATE TABLE g1 PARTITION OF g FOR VALUES WITH (MODULUS 2, REMAINDER 1)",
        "ANALYZE g");
}

int main(void)
{
    return test_run_all(start_server, destroy_server);
}
