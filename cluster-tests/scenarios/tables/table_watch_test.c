/* What keeps the copies of a mapped table's rows, what drops them, and what the status says meanwhile. */
#include "cluster-tests/harness/tables/app.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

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
                       "SELECT wb.map('item:<id>', 'item', value => 'v', sequence => 'none')",
                      ITEMS));
    assert_string_equal(a->warnings, "");
    assert_int_equal(read_items(a, 0), ITEMS);
    assert_int_equal(read_items(a, 0), 0);
}

/* Each node gets a row of its own, because a read at the leader would bring the change to all. */
APP_TEST(a_follower_does_not_serve_a_retained_copy_that_lacks_a_change)
{
    static const char *const options[] = {"watch => true", "max_age => 0.1"};
    struct app *a = *state;
    load_items(a);
    for (unsigned i = 0; i < 2; i++) {
        app_change(a,
            TEXT("SELECT wb.map('item:<id>', 'item', value => 'v', sequence => 'none', %s, replaces => true)",
                options[i]));
        for (unsigned node = 0; node < a->cluster->nodes; node++) {
            const unsigned id = 1 + 10 * i + node;
            cache(a, TEXT("SET item:%u ours", id), "OK");
            all_flushed(a);
            sql(a, TEXT("UPDATE item SET v = 'new' WHERE id = %u", id), "");
            cache_from_node(a, node, TEXT("GET item:%u", id), "new");
        }
    }
}

/* The nodes may take a second to notice new mappings by themselves, but hear of changes at once. */
APP_TEST(removing_the_triggers_is_reported_as_a_change_of_the_whole_table)
{
    struct app *a = *state;
    load_items(a);
    sql(a,
        "BEGIN; SELECT wb.map('item:<id>', 'item', value => 'v', max_age => 60, replaces => true);"
        "SELECT count(*) FROM wb.change WHERE key IS NULL AND xact = pg_current_xact_id()",
        "1");
    sql(a, "ROLLBACK", "");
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

APP_TEST(a_bulk_change_reaches_rows_and_members_with_unflushed_writes)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE account (id int PRIMARY KEY, used int, page text); "
                  "CREATE TABLE rank (board int, id int, n int NOT NULL DEFAULT 0, PRIMARY KEY (board, id)); "
                  "INSERT INTO account SELECT generate_series(1, 10100), 900; "
                  "INSERT INTO rank SELECT id, 1, used FROM account; "
                  "SELECT wb.map('account:<id>', 'account', '{used, page}'); "
                  "SELECT wb.map('rank:<board>', 'rank', members => 'id', score => 'n', adds => '{n}')");
    app_pause_flush(a, true);
    cache(a, "HSET account:10100 page home", "1");
    cache(a, "ZINCRBY rank:10100 1 1", "901");
    sql(a, "UPDATE account SET used = 0; UPDATE rank SET n = 0", "");
    watch_status_wait_heard(a->cluster);
    cache(a, "HINCRBY account:10100 used 1", "1");
    cache(a, "ZSCORE rank:10100 1", "1");
    app_pause_flush(a, false);
    all_flushed(a);
}

static uint64_t sum_late_ms(struct app *a)
{
    struct wbcache_status *status = cluster_status(a->cluster);
    uint64_t late_ms = 0;
    for (unsigned node = 1; node <= a->cluster->nodes; node++) {
        late_ms += watch_status_of(status, node).late_ms;
    }
    wbcache_status_free(status);
    return late_ms;
}

/* @table has the members, or rows, 1 and 2. SQL turns 2 into 3, and then @command follows. */
struct later_command {
    const char *table, *command, *members;
};

/* False: a node was late, so nothing is promised. */
static bool try_later_command(struct app *a, const struct later_command *c)
{
    sql(a, TEXT("DELETE FROM %s; INSERT INTO %s (m) VALUES (1), (2)", c->table, c->table), "");
    watch_status_wait_heard(a->cluster);
    uint64_t late_ms = sum_late_ms(a);
    cache(
        a, TEXT("EVAL redis.call('EXISTS',unpack(KEYS));return(1) 2 {%s}:1 {%s}:3", c->table, c->table), "1");
    sql(a, TEXT("UPDATE %s SET m = 3 WHERE m = 2", c->table), "");
    cache(a, c->command, "*");
    bool on_time = sum_late_ms(a) == late_ms;
    all_flushed(a);
    if (on_time) {
        sql(a, TEXT("SELECT m FROM %s ORDER BY m", c->table), c->members);
    }
    return on_time;
}

APP_TEST(a_command_just_after_a_change_by_sql_wins)
{
    static const struct later_command commands[] = {
        {"s", "SADD {s}:1 2", "1 2 3"},
        {"s", "SADD {s}:1 2 4", "1 2 3 4"},
        {"s", "SREM {s}:1 1 3", ""},
        {"s", "DEL {s}:1", ""},
        {"s", "EVAL redis.call('SREM',KEYS[1],3);return(redis.call('SADD',KEYS[1],4)) 1 {s}:1", "1 4"},
        {"z", "ZADD {z}:1 0 2 0 4", "1 2 3 4"},
        {"z", "ZREM {z}:1 1 3", ""},
        {"z", "ZREMRANGEBYSCORE {z}:1 0 0", ""},
        {"h", "HSET {h}:1 2 0 4 0", "1 2 3 4"},
        {"h", "HDEL {h}:1 3", "1"},
        {"r", "DEL {r}:1 {r}:3", ""},
    };
    struct app *a = *state;
    app_change(a, "CREATE TABLE s (c int DEFAULT 1, m int, v int NOT NULL DEFAULT 0, PRIMARY KEY (c, m)); "
                  "CREATE TABLE z (LIKE s INCLUDING ALL); CREATE TABLE h (LIKE s INCLUDING ALL); "
                  "CREATE TABLE r (m int PRIMARY KEY, v int); "
                  "SELECT wb.map('{s}:<c>', 's', members => 'm'); "
                  "SELECT wb.map('{z}:<c>', 'z', members => 'm', score => 'v'); "
                  "SELECT wb.map('{h}:<c>', 'h', members => 'm', value => 'v'); "
                  "SELECT wb.map('{r}:<m>', 'r', '{v}', deletes => true)");
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        for (unsigned tries = 1; !try_later_command(a, &commands[i]); tries++) {
            assert_in_range(tries, 1, 100);
        }
    }
}

struct write_after_insert {
    const char *table, *command, *reply, *value;
};

/* False: a node was late, so nothing is promised. */
static bool try_write_after_insert(struct app *a, const struct write_after_insert *w, unsigned id)
{
    watch_status_wait_heard(a->cluster);
    uint64_t late_ms = sum_late_ms(a);
    cache(a, TEXT("EXISTS %s:%u", w->table, id), "0");
    sql(a, TEXT("INSERT INTO %s VALUES (%u, 'sql')", w->table, id), "");
    cache(a, TEXT("%s %s:%u v cache", w->command, w->table, id), "*");
    const bool has_reply = strcmp(a->answer, w->reply) == 0;
    if (sum_late_ms(a) != late_ms) {
        return false;
    }
    assert_true(has_reply);
    flushed(a, TEXT("%s:%u", w->table, id));
    sql(a, TEXT("SELECT v FROM %s WHERE id = %u", w->table, id), w->value);
    return true;
}

APP_TEST(a_write_finds_the_row_that_sql_has_just_inserted_although_a_read_has_missed_it)
{
    static const struct write_after_insert writes[] = {
        {"serial", "HSET", "0", "cache"}, {"fixed", "HSET", "0", "cache"}, {"plain", "HSETNX", "0", "sql"}};
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE serial (id serial PRIMARY KEY, v text); "
        "CREATE TABLE fixed (id int PRIMARY KEY, v text); CREATE TABLE plain (LIKE fixed INCLUDING ALL); "
        "SELECT wb.map('serial:<id>', 'serial', '{v}'); "
        "SELECT wb.map('fixed:<id>', 'fixed', '{v}', creates => false, sequence => 'none'); "
        "SELECT wb.map('plain:<id>', 'plain', '{v}', sequence => 'none')");
    for (size_t i = 0; i < sizeof writes / sizeof *writes; i++) {
        for (unsigned id = 1, on_time = 0; on_time < 5; id++) {
            assert_in_range(id, 1, 100);
            on_time += try_write_after_insert(a, &writes[i], id);
        }
    }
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
