/* What keeps the copies of a mapped table's rows, what drops them, and what the status says meanwhile. */
#include "cluster-tests/harness/tables/app.h"

#include <signal.h>
#include <stdlib.h>

#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/tables/watch_status.h"

enum { ITEMS = 30, LATE_MS = 1000 }; /* items are in all groups */

static uint64_t count_loads(struct app *a)
{
    struct wbcache_status *status = cluster_status(a->cluster);
    assert_non_null(status);
    uint64_t loads = 0;
    for (size_t node = 0; node < status->n_nodes; node++) {
        for (size_t group = 0; group < status->nodes[node].n_groups; group++) {
            loads += status->nodes[node].groups[group].loads;
        }
    }
    wbcache_status_free(status);
    return loads;
}

/* Read all items, of which the first @changed must be new. Returns how many were not in memory. */
static uint64_t read_items(struct app *a, unsigned changed)
{
    watch_status_wait_heard(a->cluster);
    uint64_t before = count_loads(a);
    for (unsigned id = 1; id <= ITEMS; id++) {
        redis_ask_expect(
            &a->redis, WORDS("GET", TEXT("item:%u", id)), id <= changed ? "$3\r\nnew" : "$3\r\nold");
    }
    return count_loads(a) - before;
}

static void load_items(struct app *a)
{
    app_change(a, TEXT("CREATE TABLE item (id int PRIMARY KEY, v text); "
                       "INSERT INTO item SELECT generate_series(1, %d), 'old'; "
                       "SELECT wb.map('item:<id>', 'item', value => 'v')",
                      ITEMS));
    assert_string_equal(a->warnings, "");
    assert_int_equal(read_items(a, 0), ITEMS);
    assert_int_equal(read_items(a, 0), 0);
}

APP_TEST(a_broken_connection_loses_no_change_and_drops_no_other_copy)
{
    struct app *a = *state;
    load_items(a);
    sql(a, "BEGIN; LOCK wb.change_state", ""); /* no new session reads changes before the commit */
    sql(a,
        "SELECT pg_terminate_backend(pid, 20000) FROM pg_stat_activity "
        "WHERE application_name LIKE 'wbcache node=% watch loads'",
        "t t t");
    sql(a, "UPDATE item SET v = 'new' WHERE id <= 10; COMMIT", "");
    assert_int_equal(read_items(a, 10), 10);
}

/* Do what a node does every 30 s. */
static void renew_and_trim(struct app *a)
{
    watch_status_wait_heard(a->cluster);
    sql(a, "UPDATE wb.change_state SET recorded_until = extract(epoch FROM now()) + 35", "");
    sql_soon(a,
        "SELECT wb.change_keep(true, false); SELECT recorded_until > extract(epoch FROM now()) + 40 "
        "AND trimmed_to = trim_below FROM wb.change_state",
        "t");
}

APP_TEST(a_transaction_that_outlasts_trims_loses_no_change_and_drops_no_other_copy)
{
    struct app *a = *state;
    load_items(a);
    sql(a, "UPDATE item SET v = 'new' WHERE id = 1", "");
    PGconn *slow = sql_connect_or_fail(a->cluster->database);
    sql_run_or_fail(slow, "BEGIN; UPDATE item SET v = 'new' WHERE id = 3");
    sql(a, "UPDATE item SET v = 'new' WHERE id = 2", "");
    for (unsigned round = 0; round < 3; round++) {
        renew_and_trim(a);
    }
    sql(a, "SELECT count(*) FROM wb.change WHERE key = 'item:1'", "0");
    assert_int_equal(read_items(a, 2), 2);
    sql_run_or_fail(slow, "COMMIT");
    PQfinish(slow);
    assert_int_equal(read_items(a, 3), 1);
}

APP_TEST(a_node_that_has_missed_a_trim_drops_its_copies)
{
    struct app *a = *state;
    load_items(a);
    sql(a,
        "UPDATE item SET v = 'new' WHERE id = 1; DELETE FROM wb.change; "
        "UPDATE wb.change_state SET trim_below = (pg_current_xact_id()::text::bigint + 1)::text::xid8",
        "");
    assert_int_equal(read_items(a, 1), ITEMS);
}

APP_TEST(a_server_process_that_hangs_makes_the_watch_late)
{
    struct app *a = *state;
    load_items(a);
    PGconn *conn = sql_connect_or_fail(a->cluster->database);
    PGresult *session = PQexec(conn, "SELECT pid FROM pg_stat_activity WHERE application_name ~ '=1 watch'");
    assert_int_equal(PQntuples(session), 1);
    pid_t pid = (pid_t)strtol(PQgetvalue(session, 0, 0), NULL, 10);
    PQclear(session);
    PQfinish(conn);
    assert_int_equal(kill(pid, SIGSTOP), 0);
    program_wbclient_wait(a->cluster, "status", WORDS("WATCH LATE"));
    cache(a, "GET item:1", "old");
    assert_int_equal(kill(pid, SIGCONT), 0);
    sql(a, "UPDATE item SET v = 'new' WHERE id = 1", "");
    assert_int_equal(read_items(a, 1), 1);
}

APP_TEST(a_lock_on_the_record_is_shown_and_holds_up_no_load)
{
    struct app *a = *state;
    load_items(a);
    sql(a, "BEGIN; LOCK wb.change", "");
    program_wbclient_wait(a->cluster, "status", WORDS("WATCH LOST"));
    cache(a, "EXISTS item:99", "0");
    sql(a, "UPDATE item SET v = 'new' WHERE id = 1; COMMIT", "");
    assert_int_equal(read_items(a, 1), 1);
}

APP_TEST(a_row_with_unflushed_writes_shows_the_change_without_a_flush)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE quota (id int PRIMARY KEY, used int, plan text, note text); "
                  "INSERT INTO quota VALUES (1, 100, 'free'); "
                  "SELECT wb.map('quota:<id>', 'quota', '{plan, note}', adds => '{used}')");
    app_pause_flush(a, true);
    cache(a, "HINCRBY quota:1 used 3", "103");
    cache(a, "HSET quota:1 note ours", "1");
    sql(a, "UPDATE quota SET used = 0, plan = 'paid', note = 'theirs'", "");
    watch_status_wait_heard(a->cluster);
    cache(a, "HMGET quota:1 used plan note", "3 paid ours");
    app_pause_flush(a, false);
    flushed(a, "quota:1");
    sql(a, "SELECT concat_ws(',', used, plan, note) FROM quota", "3,paid,ours");
}

static bool all_show_the_outage(struct cluster *c, void *data)
{
    const struct wbcache_status *before = data;
    struct wbcache_status *status = cluster_status(c);
    bool all = true;
    for (unsigned node = 1; node <= c->nodes; node++) {
        struct watch_status w = watch_status_of(status, node);
        all = all && !w.tables && w.lag_ms > LATE_MS &&
              w.late_ms >= watch_status_of(before, node).late_ms + LATE_MS - WATCH_STATUS_PROMISE_MS;
    }
    wbcache_status_free(status);
    return all;
}

APP_TEST(rows_in_memory_are_read_and_written_during_an_outage)
{
    struct app *a = *state;
    load_items(a);
    struct wbcache_status *before = cluster_status(a->cluster);
    cluster_pg_stop(a->cluster, false);
    cluster_wait(a->cluster, "every node shows its lag", APP_WAIT_MS, all_show_the_outage, before);
    wbcache_status_free(before);
    for (unsigned id = 1; id <= ITEMS; id++) {
        redis_ask_expect(&a->redis, WORDS("GET", TEXT("item:%u", id)), "$3\r\nold");
    }
    cache(a, "APPEND item:1 er", "5");
    cache(a, "GET item:1", "older");
    cluster_pg_start(a->cluster);
    app_reconnect(a);
    flushed(a, "item:1");
    sql(a, "SELECT v FROM item WHERE id = 1", "older");
}

int main(int argc, char **argv)
{
    /* A load that waited for as long as this would fail its test. */
    struct app app = {.settings = {"flush.lock_timeout_ms=50000"}};
    return app_main(&app, argc, argv);
}
