/* The watch itself, on a table that a test changes by hand. */
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/postgres/row_watch.h"
#include "cluster-tests/harness/sql.h"
#include "flush/pg/test/pg_test_server.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "proto/test/test.h"

struct table {
    struct pg_test_server server;
    PGconn *conn;
    struct ledger *ledger;
    struct row_watch *watch;
};

static int group_setup(void **state)
{
    struct table *t = xcalloc(1, sizeof *t);
    *state = t;
    return pg_test_server_start(&t->server);
}

static int group_teardown(void **state)
{
    struct table *t = *state;
    pg_test_server_destroy(&t->server);
    free(t);
    return 0;
}

static int setup(void **state)
{
    struct table *t = *state;
    t->conn = sql_connect_or_fail(t->server.dsn);
    sql_run_or_fail(t->conn, "DROP SCHEMA IF EXISTS wb CASCADE; CREATE SCHEMA wb;"
                             " CREATE TABLE wb.entry (key bytea PRIMARY KEY, value bytea NOT NULL,"
                             " version bigint NOT NULL, expires_at timestamptz)");
    t->ledger = ledger_create("w", 3);
    ledger_keep_history(t->ledger);
    t->watch = row_watch_start(t->server.dsn, t->ledger, 1, true);
    return 0;
}

static int teardown(void **state)
{
    struct table *t = *state;
    PQfinish(t->conn);
    ledger_destroy(t->ledger);
    return 0;
}

static void put(struct table *t, int key, int version)
{
    sql_run_or_fail(t->conn,
        "INSERT INTO wb.entry (key, value, version) VALUES (convert_to('w:0000000%d', 'UTF8'), 'x', %d)"
        " ON CONFLICT (key) DO UPDATE SET version = excluded.version",
        key, version);
    row_watch_await(t->watch);
}

TEST_WITH(growing_versions_are_no_error, setup, teardown)
{
    struct table *t = *state;
    put(t, 0, 10);
    put(t, 0, 20);
    put(t, 1, 5);
    struct row_watch_numbers n = row_watch_stop(t->watch);
    assert_int_equal(n.changes, 3);
    assert_int_equal(n.went_back, 0);
    assert_int_equal(n.failures, 0);
}

TEST_WITH(a_decreasing_version_is_detected, setup, teardown)
{
    struct table *t = *state;
    put(t, 0, 20);
    put(t, 0, 10);
    struct row_watch_numbers n = row_watch_stop(t->watch);
    assert_int_equal(n.went_back, 1); /* and seen once, although it stays so */
    assert_non_null(strstr(n.problem, "w:00000000 went from version 20 to 10"));
}

TEST_WITH(a_deleted_row_is_detected, setup, teardown)
{
    struct table *t = *state;
    put(t, 2, 20);
    sql_run_or_fail(t->conn, "DELETE FROM wb.entry");
    row_watch_await(t->watch);
    struct row_watch_numbers n = row_watch_stop(t->watch);
    assert_int_equal(n.went_back, 1);
    assert_non_null(strstr(n.problem, "w:00000002 went from version 20 to 0"));
}

TEST_WITH(the_age_of_a_row_is_that_of_its_oldest_missing_write, setup, teardown)
{
    struct table *t = *state;
    uint64_t now_ms = clock_boot_ms();
    ledger_acknowledge(t->ledger, 0, ledger_mark(t->ledger, 1, now_ms), 10, 0, now_ms - 90000);
    put(t, 0, 10);
    struct row_watch_numbers n = row_watch_stop(t->watch);
    uint64_t lacked_ms = n.age_max_ms; /* the first reading may have come before the row */
    assert_true(lacked_ms == 0 || lacked_ms >= 90000);

    ledger_acknowledge(t->ledger, 0, ledger_mark(t->ledger, 1, now_ms), 20, 10, now_ms - 40000);
    ledger_acknowledge(t->ledger, 0, ledger_mark(t->ledger, 1, now_ms), 30, 20, now_ms - 10);
    t->watch = row_watch_start(t->server.dsn, t->ledger, 1, true);
    row_watch_await(t->watch);
    n = row_watch_stop(t->watch);
    assert_in_range(n.age_max_ms, 40000, 80000);
}

TEST_WITH(a_missing_table_is_empty_but_a_missing_server_is_a_failure, setup, teardown)
{
    struct table *t = *state;
    sql_run_or_fail(t->conn, "DROP SCHEMA wb CASCADE");
    row_watch_await(t->watch);
    struct row_watch_numbers n = row_watch_stop(t->watch);
    assert_true(n.readings > 0);
    assert_int_equal(n.failures, 0);
    t->watch = row_watch_start("host=/nonexistent", t->ledger, 1, true);
    row_watch_await(t->watch);
    n = row_watch_stop(t->watch);
    assert_int_equal(n.readings, 0);
    assert_true(n.failures > 0);
}

int main(void)
{
    return test_run_all(group_setup, group_teardown);
}
