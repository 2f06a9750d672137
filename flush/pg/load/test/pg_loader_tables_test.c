/* Test loads while mapped tables, mappings and the schema change, or are locked. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/load/test/table_load_probe.h"
#include "flush/schema.h"
#include "proto/base/clock.h"
#include "proto/test/maps_create.h"
#include "proto/test/test.h"

#define LOADER_BACKEND                                                                                       \
    "FROM pg_stat_activity WHERE application_name LIKE '%loads' ORDER BY backend_start DESC"

static struct table_load_probe t;
static const struct loader_answer *const answer = &t.w.answers[0];

static int set_up(void **state)
{
    table_load_open(&t, "postgres", "user=reader");
    table_load_map(&t,
        "DROP ROLE IF EXISTS reader; CREATE ROLE reader LOGIN;"
        " CREATE TABLE a (id int PRIMARY KEY, v text, e timestamptz); CREATE TABLE b (LIKE a INCLUDING ALL);"
        " INSERT INTO a VALUES (1, '1', '2001-01-01'); INSERT INTO b VALUES (1, '2');"
        " SELECT wb.map('a:<id>', 'a', value => 'v', expires => 'e'), wb.map('b:<id>', 'b', value => 'v');"
        " GRANT USAGE ON SCHEMA wb, public TO reader;"
        " GRANT SELECT ON ALL TABLES IN SCHEMA wb, public TO reader");
    return 0;
}

static int tear_down(void **state)
{
    table_load_close(&t);
    return 0;
}

static void assert_generation_of_entries(uint64_t generation)
{
    struct load_range range = {bytes_from_text("a"), bytes_from_text("z"), 9};
    assert_false(loader_probe_one(&t.w, "key")->failed);
    assert_int_equal(answer->result.maps_generation, generation);
    pg_loader_ops.list(t.w.loader, 0, &t.w.id, &range);
    assert_string_equal(table_load_answer(&t), "");
    assert_int_equal(answer->result.maps_generation, generation);
}

TEST_WITH(a_connection_from_before_the_migration_sees_the_first_mapping, set_up, tear_down)
{
    probe_create_base_schema();
    table_load_sql(&t, "GRANT pg_read_all_data TO reader");
    for (int version = SCHEMA_VERSION_BASE + 1; version <= SCHEMA_VERSION; version++) {
        assert_generation_of_entries(0);
        char *step = schema_step_sql(version, "wb");
        table_load_sql(&t, step);
        free(step);
    }
    assert_generation_of_entries(0);
    table_load_map(&t, "SELECT wb.map('a:<id>', 'a', value => 'v')");
    assert_generation_of_entries(t.maps->generation);
}

TEST_WITH(a_table_that_changes_fails_alone, set_up, tear_down)
{
    static const char *const steps[][2] = {
        {"ALTER TABLE a RENAME v TO w", "maps 42703"}, /* before the statement is prepared */
        {"ALTER TABLE a RENAME w TO v", "a:1=1"},
        {"ALTER TABLE a ADD x int, ALTER v TYPE varchar(9) COLLATE \"POSIX\"", "a:1=1"},
        {"ALTER TABLE a ALTER v TYPE numeric(9, 1) USING 1, ALTER e TYPE timestamptz(0)", "a:1=1.0"},
        {"ALTER TABLE a ALTER id TYPE text", "maps 42883"},
        {"ALTER TABLE a ALTER id TYPE int8 USING 1", "a:1=1.0"},
        {"ALTER TABLE a ENABLE ROW LEVEL SECURITY", "halt 42501"},
        {"ALTER TABLE a DISABLE ROW LEVEL SECURITY", "a:1=1.0"},
        {"REVOKE SELECT ON a FROM reader", "halt 42501"},
        {"DROP TABLE a", "maps 42P01"},
    };
    assert_string_equal(table_load(&t, "b:1"), "b:1=2");
    int64_t backend = number("SELECT pid " LOADER_BACKEND);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        table_load_sql(&t, steps[i][0]);
        assert_string_equal(table_load(&t, "a:1"), steps[i][1]);
        if (answer->failed) {
            assert_non_null(strstr(answer->error.message, "public.a: "));
            assert_string_equal(table_load_list(&t, "a:0", 9), steps[i][1]);
        }
        assert_string_equal(table_load(&t, "b:1"), "b:1=2");
    }
    assert_string_equal(table_load_expired(&t, 9), "");
    assert_generation_of_entries(t.maps->generation);
    assert_int_equal(number("SELECT pid " LOADER_BACKEND), backend);
}

/* Lock table a, and start @n loads of it, which a load of table b overtakes. */
static void start_locked_loads(unsigned n)
{
    table_load_sql(&t, "BEGIN; LOCK a");
    for (unsigned token = 1; token <= n; token++) {
        table_load_start(&t, token, "a:1");
    }
    assert_string_equal(table_load(&t, "b:1"), "b:1=2");
}

TEST_WITH(a_short_lock_is_waited_out, set_up, tear_down)
{
    for (int prepared = 0; prepared < 2; prepared++) {
        start_locked_loads(100);
        table_load_sql(&t, "COMMIT");
        loader_probe_run(&t.w, t.w.events + 100);
        for (unsigned token = 1; token <= 100; token++) {
            assert_string_equal(t.w.answers[token].value, "1");
        }
    }
}

TEST_WITH(a_long_lock_fails_the_loads_of_its_table, set_up, tear_down)
{
    assert_string_equal(table_load(&t, "a:1"), "a:1=1");
    uint64_t start_ms = clock_boot_ms();
    start_locked_loads(500);
    loader_probe_run(&t.w, t.w.events + 500);
    assert_true(clock_boot_ms() - start_ms >= PG_LOADER_LOCK_PATIENCE_MS);
    assert_non_null(strstr(t.w.answers[500].error.message, "public.a has been locked"));
    assert_string_equal(table_load(&t, "a:1"), "transient 55P03");
    table_load_sql(&t, "COMMIT");
    assert_string_equal(table_load(&t, "a:1"), "a:1=1");
}

TEST_WITH(held_loads_end_with_the_connection_and_with_the_loader, set_up, tear_down)
{
    start_locked_loads(3);
    execute("SELECT pg_terminate_backend(pid) " LOADER_BACKEND);
    loader_probe_run(&t.w, t.w.events + 3);
    assert_true(t.w.answers[3].failed);
    table_load_sql(&t, "COMMIT");
    loader_probe_one_until_up(&t.w, "key");
    start_locked_loads(3);
    table_load_close(&t);
    assert_int_equal(t.w.answers[3].events, 2);
    table_load_open(&t, "postgres", "");
}

TEST_WITH(a_search_that_takes_too_long_is_not_repeated_soon, set_up, tear_down)
{
    table_load_sql(&t,
        "CREATE SEQUENCE tries; ALTER TABLE a RENAME TO old;"
        " CREATE VIEW a AS SELECT * FROM old WHERE pg_sleep(100 * nextval('tries')) IS NOT NULL;"
        " GRANT ALL ON a, tries TO reader");
    for (unsigned token = 1; token <= 5; token++) {
        pg_loader_ops.find_expired_in_table(
            t.w.loader, token, t.maps->all, (struct expired_page){.before_ms = UINT64_MAX, .keys_max = 9});
    }
    table_load_start(&t, 0, "b:1");
    loader_probe_run(&t.w, 6);
    assert_string_equal(answer->value, "2");
    assert_int_equal(number("SELECT last_value FROM tries"), 1);
}

TEST_WITH(two_generations_are_loaded_side_by_side, set_up, tear_down)
{
    table_load_start(&t, 1, "b:1");
    table_load_map(&t, "SELECT wb.map('b:<id>', 'b', fields => '{v}', replaces => true)");
    table_load_start(&t, 2, "b:1");
    loader_probe_run(&t.w, 2);
    assert_string_equal(t.w.answers[1].value, "2");
    assert_int_equal(t.w.answers[1].result.maps_generation, t.maps->generation);
    assert_int_equal(t.w.answers[2].type, VALUE_HASH);
}

/* A view in the table's place shows the loader's own session. */
TEST_WITH(prepared_statements_are_bounded_and_not_compiled, set_up, tear_down)
{
    table_load_sql(&t,
        "DROP TABLE a; CREATE VIEW a AS SELECT 1 AS id, count(*) || current_setting('jit') AS v, now() AS e"
        " FROM pg_prepared_statements WHERE name LIKE 'wb_table%'; GRANT SELECT ON a TO reader");
    Wbmap__Map def = *t.maps->all[0].def, *defs = &def;
    Wbmap__Maps message = WBMAP__MAPS__INIT;
    struct bytes key = bytes_from_text("a:1");
    message.generation = message.n_maps = 1;
    message.maps = &defs;
    for (unsigned i = 0; i < PG_LOADER_TABLES_MAX + 20; i++) {
        def.id = i % (PG_LOADER_TABLES_MAX + 10);
        struct maps *maps = maps_create(&message);
        pg_loader_ops.load_table(t.w.loader, 0, &t.w.id, maps->all, &key, 1);
        maps_unref(maps);
        char expected[32];
        snprintf(
            expected, sizeof expected, "a:1=%uoff", i < PG_LOADER_TABLES_MAX ? i + 1 : PG_LOADER_TABLES_MAX);
        assert_string_equal(table_load_answer(&t), expected);
    }
}

int main(void)
{
    return test_run_all(start_server, destroy_server);
}
