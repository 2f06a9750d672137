/* Mapped tables when a leader is replaced inside its flush, and when the database is restored. */
#include "cluster-tests/harness/tables/app.h"

#include "cluster-tests/harness/group_sums.h"
#include "cluster-tests/harness/postgres/pg_copy.h"
#include "cluster-tests/harness/program.h"

static void run_or_fail(struct app *a, const char *const *argv)
{
    if (program_run(argv, a->answer, sizeof a->answer) != 0) {
        fail_msg("%s: %s", argv[0], a->answer);
    }
}

APP_TEST(watch_holds_across_dump_and_restore)
{
    struct app *a = *state;
    app_map_users(a);
    cache(a, "WATCH user:42", "OK");

    say("the database is replaced by its dump");
    const char *dsn = a->cluster->database, *dump = TEXT("%s/dump", a->cluster->dir);
    char pg_dump[256], pg_restore[256];
    pg_copy_find_program("pg_dump", pg_dump, sizeof pg_dump);
    pg_copy_find_program("pg_restore", pg_restore, sizeof pg_restore);
    sql(a, "CREATE DATABASE restored", "");
    run_or_fail(a, WORDS(pg_dump, "--format=custom", "--no-sync", "--file", dump, dsn));
    run_or_fail(
        a, WORDS(pg_restore, "--single-transaction", "--dbname", TEXT("%s dbname=restored", dsn), dump));
    PGconn *admin = sql_connect_or_fail(TEXT("%s dbname=postgres", dsn));
    sql_run_or_fail(admin, "ALTER DATABASE wbcache ALLOW_CONNECTIONS false");
    sql_run_or_fail(admin, "DROP DATABASE wbcache WITH (FORCE)");
    sql_run_or_fail(admin, "ALTER DATABASE restored RENAME TO wbcache");
    PQfinish(admin);
    app_reconnect(a);
    app_settle(a);

    forgotten(a, "user:42");
    cache_soon(a, "EXISTS user:42", "1");
    transaction(a, "user:42", WORDS("HINCRBY user:42 visits 1"), "4");
    flushed(a, "user:42");
    sql(a, "UPDATE users SET city = 'Bergen' RETURNING visits", "4");
    cache_soon(a, "HGET user:42 city", "Bergen");
}

static void restore(struct app *a, const char *backup)
{
    cluster_pg_stop(a->cluster, true);
    pg_copy_swap(a->cluster, TEXT("after-%s", backup), backup);
    cluster_pg_start(a->cluster);
    app_reconnect(a);
}

static void replace_the_leader_inside_its_flush(struct app *a)
{
    struct cluster *c = a->cluster;
    unsigned group = app_group_of(a, "user:42"), old = cluster_leader(c, group);
    PGconn *locker = sql_connect_or_fail(c->database);
    sql_make_writers_patient(locker, "users", 2000);
    app_settle(a);
    sql_run_or_fail(locker, "BEGIN; SELECT FROM users WHERE id = 42 FOR UPDATE");
    cache(a, "HSET user:42 city Older visits 4", "0");
    sql_soon(a, "SELECT backend_xid FROM pg_stat_activity WHERE wait_event = 'transactionid'", "[1-9]*");
    const char *outcome = TEXT("SELECT pg_xact_status('%s')", a->answer);
    say("node %u is stopped while its transaction waits for the row", old);
    cluster_pause(c, old);
    a->redis.node = cluster_other_leader(c, group, old) - 1;
    cache(a, "HSET user:42 city Newer", "0");
    sql_soon(a, outcome, "aborted");
    PQfinish(locker);
    flushed(a, "user:42");
    sql(a, "SELECT city, visits, xmin FROM users WHERE id = 42", "Newer|4|*");
    const char *row = TEXT("%s", a->answer);

    say("node %u continues", old);
    cluster_resume(c, old);
    cluster_wait_caught_up(c, old);
    app_settle(a);
    sql(a, "SELECT city, visits, xmin FROM users WHERE id = 42", row);
}

APP_TEST(flushed_rows_survive_a_stopped_leader_and_an_older_database)
{
    struct app *a = *state;
    app_create_users(a);
    app_change(
        a, "INSERT INTO users (id, name) VALUES (1, 'Gone'), (2, 'Other'), (3, 'Both'); " MAP_USERS(""));
    pg_copy_create(a->cluster, "backup");
    sql(a, "UPDATE users SET mail = id || '@x', secret = 'later'", "");
    cache(a, "HSET user:100 name Early", "1");
    flushed(a, "user:100");
    replace_the_leader_inside_its_flush(a);

    cache(a, "DEL user:1", "1");
    cache(a, "HSET user:3 city Rome", "1");
    for (unsigned id = 101; id < 110; id++) {
        cache(a, TEXT("HSET user:%u name New price %u", id, id), "2");
    }
    all_flushed(a);
    for (unsigned id = 100; id < 110; id++) {
        cache(a, TEXT("HEXISTS user:%u created_at", id), "1");
    }
    sql(a, "UPDATE users SET name = 'Renamed' WHERE id = 3", "");
    cache_soon(a, "HGET user:3 name", "Renamed");
    static const char new_rows[] = "SELECT * FROM users WHERE id >= 100 ORDER BY id";
    sql(a, new_rows, "100|Early|* 109|New|*");
    const char *as_they_were = TEXT("%s", a->answer);

    struct group_sums before;
    group_sums_wait(a->cluster, &before);
    restore(a, "backup");
    group_sums_wait_rewound(a->cluster, &before, APP_WAIT_MS);
    group_sums_wait_recovered(a->cluster, APP_WAIT_MS);
    app_settle(a);
    sql(a, new_rows, as_they_were);
    sql(a, "SELECT id, name, city, visits, mail, secret FROM users WHERE id < 100 ORDER BY id",
        "2|Other|NULL|0|NULL|NULL 3|Both|Rome|0|NULL|NULL 42|Ann|Newer|4|NULL|s");
    sql(a, "SELECT recovering::int, lost, quarantined FROM wb.freshness", "0|0|0");
    cache_soon(a, "HMGET user:42 city mail", "Newer nil");
}

#define MAP_PLANS(fields)                                                                                    \
    "SELECT wb.map('plan:<id>', 'plan', fields => '{" fields "}', adds => '{credit}', replaces => true)"

APP_TEST(an_insert_does_not_turn_null_into_the_default)
{
    static const char plans[] = "SELECT id, seats, ends IS NULL, credit FROM plan ORDER BY id";
    struct app *a = *state;
    app_change(a, "CREATE TABLE plan (id int PRIMARY KEY, name text, seats int DEFAULT 5,"
                  " ends timestamptz DEFAULT now(), credit int DEFAULT 9, price numeric(4, 2));" MAP_PLANS(
                      "seats, ends, name"));

    say("fields are removed before the first flush, and then the mapping numbers them anew");
    app_pause_flush(a, true);
    cache(a, "HSET plan:1 name a ends 2030-01-01", "2");
    cache(a, "HDEL plan:1 seats ends credit", "3");
    transaction(a, "plan:2", WORDS("HSET plan:2 name b", "HDEL plan:2 seats"), "1 1");
    cache(a, "HSET plan:3 ends 2030-01-01", "1");
    cache(a, "HDEL plan:3 seats ends", "2");
    cache(a, "DEL plan:3", "1");
    cache(a, "HSET plan:3 name c", "1");
    sql(a, MAP_PLANS("price, name, ends, seats"), "plan*");
    pg_copy_create(a->cluster, "no-plans");
    app_reconnect(a);
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, plans, "1|NULL|t|NULL 2|NULL|f|9 3|5|f|9");

    say("the application's rows are flushed exactly, reloaded, not flushed, and loaded while dirty");
    sql(a, "INSERT INTO plan SELECT generate_series(4, 7), 'd', NULL, NULL, NULL", "");
    app_settle(a);
    cache(a, "HSET plan:4 name e", "0");
    cache(a, "HSET plan:5 price 1", "1");
    cache(a, "WB.ADD plan:7 credit 1", "OK");
    all_flushed(a);
    cache_soon(a, "HGET plan:5 price", "1.00");
    app_pause_flush(a, true);
    cache(a, "HSET plan:6 name f", "0");
    cache(a, "WB.ADD plan:7 name g", "OK");
    cache(a, "HGET plan:7 seats", "nil");

    struct group_sums before;
    group_sums_wait(a->cluster, &before);
    restore(a, "no-plans");
    group_sums_wait_rewound(a->cluster, &before, APP_WAIT_MS);
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, plans, "1|NULL|t|NULL 2|NULL|f|9 3|5|f|9 4|NULL|t|9 5|NULL|t|9 6|NULL|t|9 7|NULL|t|10");
}

APP_TEST(a_load_of_a_missing_row_does_not_turn_a_computed_default_into_null)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE plan (id int PRIMARY KEY, name text, ends timestamptz DEFAULT now(),"
                  " credit int DEFAULT 9 + 0 * random());" MAP_PLANS("name, ends"));
    pg_copy_create(a->cluster, "empty");
    cache(a, "HSET plan:1 name a", "1");
    cache(a, "HSET plan:2 name c", "1");
    all_flushed(a);
    cache_soon(a, "HGET plan:2 credit", "9");
    cache_soon(a, "HEXISTS plan:1 ends", "1");
    app_pause_flush(a, true);
    cache(a, "WB.ADD plan:1 name d", "OK");
    sql(a, "DELETE FROM plan WHERE id = 1", "");
    cache_soon(a, "HEXISTS plan:1 ends", "0");
    restore(a, "empty");
    cache_soon(a, "HGET plan:2 credit", "nil");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "SELECT id, name, ends IS NULL, credit FROM plan ORDER BY id", "1|d|f|9 2|c|f|9");
}

APP_TEST(a_database_from_before_the_mapping_halts_the_flush_until_it_is_mapped_again)
{
    struct app *a = *state;
    app_create_users(a);
    pg_copy_create(a->cluster, "unmapped");
    app_change(a, MAP_USERS(""));
    cache(a, "HSET user:42 city Bergen", "0");
    cache(a, "HSET user:50 name Bo", "1");
    all_flushed(a);

    restore(a, "unmapped");
    for (unsigned group = 0; group < a->cluster->groups; group++) {
        cluster_wait_flush_state(a->cluster, group, "halted", APP_WAIT_MS);
    }
    program_wbclient_wait(a->cluster, "status", WORDS("mappings of generation", "wbclient maps --sql"));
    cache(a, "SET cart tea", "OK");
    sql(a, "SELECT id, city, (SELECT count(*) FROM wb.entry) FROM users", "42|Oslo|0");

    char calls[APP_TEXT_BYTES];
    program_wbclient_or_fail(a->cluster, WORDS("maps", "--sql"), calls, sizeof calls);
    app_change(a, calls);
    all_flushed(a);
    sql(a, "SELECT id, name, city FROM users ORDER BY id", "42|Ann|Bergen 50|Bo|NULL");
    sql(a, "SELECT convert_from(key, 'UTF8') FROM wb.entry", "cart");
    sql(a, "SELECT lost FROM wb.freshness", "0");
}

APP_TEST(what_a_new_mapping_cannot_write_again_counts_as_lost)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE r (id int PRIMARY KEY, v int, w int, n int, ends timestamptz);"
                  "INSERT INTO r SELECT generate_series(1, 4), 1, 1, 1; CREATE TABLE e (v int, w int);"
                  "SELECT wb.map('r:<id>', 'r', '{v, w}', nonnegative => '{n}', expires => 'ends'),"
                  " wb.map('e', 'e', appends => '{v, w}')");
    pg_copy_create(a->cluster, "wider");
    cache(a, "HSET r:1 v 7", "0");
    cache(a, "HINCRBY r:2 n -5", "0");
    cache(a, "EXPIRE r:3 9999", "1");
    cache(a, "HSET r:4 w 7", "0");
    cache(a, "XADD e * v 7 w 7", "*-*");
    all_flushed(a);
    const char *calls = "SELECT wb.map('r:<id>', 'r', '{w}', once => '{v}', adds => '{n}', replaces => true),"
                        " wb.map('e', 'e', appends => '{w}', replaces => true)";
    app_change(a, calls);
    char again[APP_TEXT_BYTES];
    program_wbclient_or_fail(a->cluster, WORDS("maps", "--sql"), again, sizeof again);
    restore(a, "wider");
    app_change(a, again);
    all_flushed(a);
    sql(a, "SELECT min(n), max(w) FROM r", "1|7");
    sql_soon(a, "SELECT lost FROM wb.freshness", "4");
}

int main(int argc, char **argv)
{
    struct app app = {.settings = {"flush.lock_timeout_ms=2000"}};
    return app_main(&app, argc, argv);
}
