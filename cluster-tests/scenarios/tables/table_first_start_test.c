/* wb.map on tables that are in use: it reads no row, however many there are (--rows N), holds nobody up for
 * long, and refuses what the cache could not keep its promises on. */
#include "cluster-tests/harness/tables/app.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/clock.h"

enum { MISSES = 10000, AT_ONCE = 500 };

static uint64_t rows = 1000000;

APP_TEST(unlogged_tables_views_and_row_security_are_refused_with_the_reason)
{
    struct app *a = *state;
    app_create_users(a);
    sql(a, "ALTER TABLE users SET UNLOGGED; " MAP_USERS(""),
        "ERROR * public.users is UNLOGGED: after a crash it is empty, while the fence row says that "
        "everything is there");
    sql(a, "CREATE VIEW v AS TABLE users; SELECT wb.map('v:<id>', 'v', fields => '{name}')",
        "ERROR * public.v is a view: map its table");
    sql(a, "ALTER TABLE users ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY; " MAP_USERS(""),
        "ERROR * public.users has row-level security, and role shop is subject to it: hidden rows would "
        "read as absent; give it BYPASSRLS, or "
        "CREATE POLICY wbcache ON public.users FOR ALL TO shop USING (true)");
    sql(a, "REVOKE UPDATE ON users FROM shop; " MAP_USERS(""),
        "ERROR * role shop lacks UPDATE on public.users*");
}

static double ms_since(uint64_t start_ns)
{
    return (double)(clock_boot_ns() - start_ns) / 1e6;
}

APP_TEST(behind_an_open_transaction_map_gives_up_and_lets_others_write)
{
    struct app *a = *state;
    app_create_users(a);
    PGconn *writer = sql_connect_or_fail(a->cluster->database);
    PGconn *mapper = sql_connect_or_fail(a->cluster->database);
    sql_run_or_fail(writer, "BEGIN; UPDATE users SET city = 'Bergen'");
    uint64_t start_ns = clock_boot_ns();
    assert_int_equal(PQsendQuery(mapper, MAP_USERS("")), 1);
    sql_soon(a,
        TEXT("SELECT query <> '' AND (wait_event_type = 'Lock' OR state = 'idle') "
             "FROM pg_stat_activity WHERE pid = %d",
            PQbackendPID(mapper)),
        "t");
    sql_soon(a, "INSERT INTO users (id, name) VALUES (1, 'Bo')", "");
    PGresult *result = PQgetResult(mapper);
    say("wb.map ended after %.0f ms", ms_since(start_ns));
    assert_true(ms_since(start_ns) >= 1900);
    assert_non_null(strstr(PQresultErrorMessage(result), "for 2 s: nothing was changed"));
    PQclear(result);
    PQfinish(mapper);
    PQfinish(writer);
    sql(a, "SELECT count(*) FROM wb.maps", "0");
    sql(a, "SELECT count(*) FROM pg_trigger WHERE tgrelid = 'users'::regclass", "0");
}

/* A session reports its statistics at the latest when it ends. */
static void end_the_sql_session(struct app *a)
{
    int pid = PQbackendPID(a->conn);
    app_reconnect(a);
    sql_soon(a, TEXT("SELECT count(*) FROM pg_stat_activity WHERE pid = %d", pid), "0");
}

static void read_rows_all_over_the_table(struct app *a)
{
    uint64_t start_ns = clock_boot_ns();
    for (unsigned i = 1; i <= MISSES; i++) {
        const char *key = TEXT("user:%" PRIu64, rows / MISSES * i);
        const struct wbcache_op op = {.kind = WBCACHE_OP_HGETALL, .key = key, .key_len = strlen(key)};
        assert_int_equal(wbcache_send_fields(a->library, &op, NULL, 0, NULL), WBCACHE_OK);
        for (unsigned pending = i % AT_ONCE == 0 ? AT_ONCE : 0; pending > 0; pending--) {
            struct wbcache_reply reply;
            assert_int_equal(wbcache_receive(a->library, &reply, APP_WAIT_MS), WBCACHE_OK);
            assert_int_equal(reply.result.code, WBCACHE_OK);
            assert_true(reply.result.found);
        }
    }
    say("%d misses took %.0f ms", MISSES, ms_since(start_ns));
}

APP_TEST(a_large_table_is_mapped_read_and_written_without_a_scan)
{
    struct app *a = *state;
    assert_true(rows >= MISSES);
    sql(a,
        TEXT("SET statement_timeout = 0; "
             "CREATE TABLE users AS SELECT id, 'N' || id AS name, 0 AS visits "
             "FROM (SELECT generate_series(1, %" PRIu64 "::bigint) AS id) AS ids; "
             "ALTER TABLE users ADD PRIMARY KEY (id)",
            rows),
        "");
    end_the_sql_session(a);
    static const char scans[] = "SELECT seq_scan FROM pg_stat_user_tables WHERE relname = 'users'";
    sql(a, scans, "[1-9]*");
    const char *for_the_index = TEXT("%s", a->answer);

    uint64_t start_ns = clock_boot_ns();
    sql(a, "SELECT wb.map('user:<id>', 'users', fields => '{name, visits}')", "user:<id> *");
    double map_ms = ms_since(start_ns);
    app_settle(a);
    start_ns = clock_boot_ns();
    cache(a, "HGET user:4242 name", "N4242");
    say("%" PRIu64 " rows: wb.map took %.1f ms, the first read %.1f ms", rows, map_ms, ms_since(start_ns));
    read_rows_all_over_the_table(a);
    cache(a, "HINCRBY user:1 visits 1", "1");
    cache(a, "HSET user:0 name New", "1");
    cache(a, "DEL user:2", "1");
    all_flushed(a);

    say("all sessions end, and report what they have read");
    for (unsigned node = 1; node <= a->cluster->nodes; node++) {
        cluster_kill(a->cluster, node);
    }
    app_reconnect(a);
    sql_soon(a, "SELECT count(*) FROM pg_stat_activity WHERE usename = 'shop'", "1");
    sql(a, scans, for_the_index);
    sql(a, "SELECT idx_tup_read FROM pg_stat_user_indexes WHERE relname = 'users'", "[1-9]*");
    assert_in_range(strtoul(a->answer, NULL, 10), MISSES, 2 * MISSES);
    sql(a, "SELECT count(*) FROM wb.entry", "0");
}

int main(int argc, char **argv)
{
    struct app app = {.plain_role = true};
    const char *option = scenario_take_option(&argc, argv, "--rows");
    rows = option == NULL ? rows : strtoull(option, NULL, 10);
    return app_main(&app, argc, argv);
}
