/* A standby that lags is promoted, and its sequence gives the ids of lost rows to new ones. */
#include "cluster-tests/harness/tables/app.h"

#include <stdio.h>
#include <string.h>

#include "cluster-tests/harness/postgres/pg_copy.h"
#include "cluster-tests/harness/program.h"

#define SIGN_UP(who) "INSERT INTO customer (login) SELECT '" who "' FROM generate_series(1, 60)"
#define LAST_MARK    "SELECT unused FROM wb.sequence_mark ORDER BY ordinal DESC LIMIT 1"
#define REPAIR                                                                                               \
    "SELECT outcome, needs FROM wb.apply_dropped(ARRAY(SELECT id FROM wb.dropped),"                          \
    " assume => '{free id, not deleted, only added}') ORDER BY 1, 2"

/* Customer 1 and tag 1 are old. The application chooses the ids of tags itself. */
static void map_customers(struct app *a)
{
    app_change(a,
        "TRUNCATE wb.dropped;"
        "CREATE TABLE customer (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, login text,"
        " address text CHECK (address <> 'bad'), credit int NOT NULL DEFAULT 0);"
        "CREATE TABLE wish (customer bigint REFERENCES customer, item text, PRIMARY KEY (customer, item));"
        "CREATE TABLE payment (id serial, customer bigint REFERENCES customer, cents int, at timestamptz);"
        "CREATE TABLE tag (id serial PRIMARY KEY, name text);"
        "INSERT INTO customer (login) VALUES ('old'); INSERT INTO tag VALUES (1);"
        "SELECT wb.map('customer:<id>', 'customer', fields => '{address}', adds => '{credit}'),"
        " wb.map('wishes:<customer>', 'wish', members => 'item'),"
        " wb.map('tag:<id>', 'tag', fields => '{name}'),"
        " wb.map('payments', 'payment', appends => '{customer, cents}', stamps => 'at')");
    sql_soon(a, LAST_MARK, "*\"after\": 1,*");
}

static void start_standby(struct app *a, const char *standby)
{
    struct cluster *c = a->cluster;
    cluster_pg_stop(c, true);
    pg_copy_swap(c, TEXT("before-%s", standby), standby);
    FILE *signal = fopen(TEXT("%s/pg/data/standby.signal", c->dir), "w");
    assert_true(signal != NULL && fclose(signal) == 0);
    cluster_pg_start(c);
    app_reconnect(a);
}

/* Run @statement on the promoted @standby before the nodes can connect. */
static void promote(struct app *a, const char *standby, const char *statement)
{
    struct cluster *c = a->cluster;
    start_standby(a, standby);
    for (unsigned node = 1; node <= c->nodes; node++) {
        cluster_pause(c, node);
    }
    sql(a, "SELECT pg_promote()", "t");
    sql(a, statement, "");
    for (unsigned node = 1; node <= c->nodes; node++) {
        cluster_resume(c, node);
    }
    cache(a, "HGET customer:50 address", "[!h]*"); /* anything but the lost customer's "home" */
    /* Wait for the loader. The key is mapped, since the key filter answers for others during an outage. */
    static unsigned never_read = 1000;
    cache_soon(a, TEXT("EXISTS tag:%u", never_read++), "0");
}

static void write_for(struct app *a, unsigned id)
{
    cache(a, TEXT("HSET customer:%u address home", id), "1");
    cache(a, TEXT("WB.ADD customer:%u credit 100", id), "OK");
    cache(a, TEXT("SADD wishes:%u bike", id), "1");
    cache(a, TEXT("XADD payments * customer %u cents 5", id), "*-*");
}

static void expect_only_the_old_customers_data(struct app *a)
{
    app_settle(a);
    all_flushed(a);
    sql(a, "SELECT id, address, credit FROM customer WHERE address IS NOT NULL OR credit > 0", "1|home|100");
    sql(a, "SELECT customer FROM wish UNION ALL SELECT customer FROM payment", "1 1");
    sql(a, "SELECT lost FROM wb.freshness", "0");
}

APP_TEST(no_write_reaches_the_next_row_with_its_id)
{
    struct app *a = *state;
    map_customers(a);
    pg_copy_create(a->cluster, "lagging");
    sql(a, SIGN_UP("lost"), "");
    write_for(a, 1);
    write_for(a, 50);
    cache(a, "DEL customer:51", "1");
    cache(a, "HSET tag:50 name own", "1");
    all_flushed(a);
    cache(a, "HSET customer:52 address bad", "1");
    quarantined(a, "customer:52", "23514 *");
    app_pause_flush(a, true);
    cache(a, "WB.ADD customer:50 credit 3", "OK");
    promote(a, "lagging", SIGN_UP("next"));
    app_pause_flush(a, false);
    expect_only_the_old_customers_data(a);
    sql(a, "SELECT count(*) FROM customer WHERE id BETWEEN 50 AND 52 AND login = 'next'", "3");
    cache_on_each_node(a, "HMGET customer:50 address credit", "nil 0");
    cache(a, "SMEMBERS wishes:50", "");
    cache(a, "HINCRBY customer:52 credit 1", "1");
    sql(a, "SELECT name FROM tag WHERE id = 50", "own");
    sql(a, "SELECT key FROM wb.dropped WHERE reason = 'in doubt' ORDER BY key COLLATE \"C\"",
        "customer:50 customer:50 customer:51 customer:52 {payments}:* {wishes:50}:bike");
    sql(a, "SELECT sums ->> 'credit', detail FROM wb.dropped WHERE key = 'customer:50' ORDER BY 1",
        "100|sent before * unless the old server still ran * 3|* never flushed*");
}

APP_TEST(an_id_that_has_lost_against_the_copy_is_in_doubt_too)
{
    struct app *a = *state;
    map_customers(a);
    app_change(a, "CREATE TABLE bid (lot int PRIMARY KEY, top int, customer bigint REFERENCES customer);"
                  "INSERT INTO bid VALUES (1, 1, 1);"
                  "SELECT wb.map('bid:<lot>', 'bid', highest => '{top}', follows => '{customer}')");
    pg_copy_create(a->cluster, "bidding");
    sql(a, SIGN_UP("lost") "; UPDATE bid SET top = 9", "");
    app_pause_flush(a, true);
    cache(a, "HSET bid:1 top 5 customer 50", "0");
    promote(a, "bidding", SIGN_UP("next"));
    app_pause_flush(a, false);
    app_settle(a);
    all_flushed(a);
    sql(a, "TABLE bid", "1|1|1");
    sql(a, "SELECT key, reason FROM wb.dropped", "bid:1|in doubt");
}

APP_TEST(the_two_records_of_a_key_are_applied_in_their_order)
{
    struct app *a = *state;
    map_customers(a);
    app_change(a, "SELECT wb.map('customer:<id>', 'customer', once => '{address}', nonnegative => '{credit}',"
                  " replaces => true)");
    pg_copy_create(a->cluster, "ordered");
    sql(a, "SELECT setval('customer_id_seq', 60)", "60");
    cache(a, "WB.ADD customer:9 credit -50 address first", "OK");
    all_flushed(a);
    app_pause_flush(a, true);
    cache(a, "WB.ADD customer:9 credit 5", "OK");
    promote(a, "ordered", "SELECT");
    app_pause_flush(a, false);
    app_settle(a);
    all_flushed(a);
    sql(a, "SELECT count(DISTINCT dropped_at) FROM wb.dropped", "2");
    sql(a, "SELECT string_agg(wb.dropped_sql(d), '; ' ORDER BY dropped_at) FROM wb.dropped AS d", "*");
    sql(a, TEXT("%s; SELECT address, credit FROM customer WHERE id = 9", a->answer), "first|5");
}

APP_TEST(no_row_is_inserted_above_the_sequence_although_no_batch_was_lost)
{
    struct app *a = *state;
    map_customers(a);
    app_pause_flush(a, true);
    pg_copy_create(a->cluster, "idle");
    sql(a, SIGN_UP("lost"), "");
    write_for(a, 1);
    write_for(a, 50);
    promote(a, "idle", "SELECT");
    app_pause_flush(a, false);
    expect_only_the_old_customers_data(a);

    say("an operator wants customer 50 back");
    sql(a, REPAIR, "applied|{} applied|{} applied|{}");
    sql(a, SIGN_UP("next"), "");
    cache_soon(a, "HMGET customer:50 address credit", "home 100");
    cache_soon(a, "SMEMBERS wishes:50", "bike");
    sql(a, "SELECT cents, at BETWEEN now() - interval '1h' AND now() FROM payment WHERE customer = 50",
        "5|t");
}

APP_TEST(the_repair_gives_a_stranger_nothing_and_the_ledger_balances)
{
    struct app *a = *state;
    map_customers(a);
    app_change(a, "CREATE TABLE friend (a bigint REFERENCES customer, b bigint REFERENCES customer,"
                  " PRIMARY KEY (a, b)); SELECT wb.map('friends:<a>', 'friend', members => 'b')");
    pg_copy_create(a->cluster, "repaired");
    sql(a, SIGN_UP("lost") ";" SIGN_UP("lost"), "");
    write_for(a, 50);
    write_for(a, 120);
    cache(a, "SADD friends:1 120", "1");
    all_flushed(a);
    promote(a, "repaired", SIGN_UP("next"));
    app_settle(a);
    cache(a, "WB.ADD customer:50 credit 1", "OK");
    all_flushed(a);
#define APPLIED "applied|{} "
#define DOUBTED "unsure|{\"same id\"}"
    sql(a, REPAIR, APPLIED APPLIED APPLIED APPLIED DOUBTED " " DOUBTED " " DOUBTED);
    sql(a,
        "SELECT DISTINCT present ->> 'login' FROM wb.apply_dropped(ARRAY(SELECT id FROM wb.dropped), true)",
        "next");
    sql(a, "SELECT id, address, credit FROM customer WHERE credit > 0 ORDER BY id", "50|NULL|1 120|home|100");
    sql(a, "SELECT customer FROM wish UNION ALL SELECT customer FROM payment", "120 120");

    say("the lost customer 50 signs up again, and gets her writes");
    sql(a, "INSERT INTO customer (login) VALUES ('again') RETURNING id", "121");
    sql(a,
        "UPDATE wb.own_dropped SET evidence = evidence - 'row', fields = fields"
        " || jsonb_build_object(CASE WHEN fields ? 'id' THEN 'id' ELSE 'customer' END, '121');"
        "SELECT DISTINCT outcome FROM wb.apply_dropped(ARRAY(SELECT id FROM wb.dropped),"
        " assume => '{same id, not deleted, only added}')",
        "applied");
    sql(a, "SELECT sum(credit), (SELECT sum(cents) FROM payment) FROM customer", "201|10");
}

APP_TEST(an_overwritten_field_counts_as_lost_and_a_retry_ahead_of_the_sequence_is_told)
{
    struct app *a = *state;
    map_customers(a);
    pg_copy_create(a->cluster, "third");
    sql(a, SIGN_UP("lost"), "");
    write_for(a, 50);
    all_flushed(a);
    app_pause_flush(a, true);
    cache(a, "HSET customer:50 address next", "0");
    promote(a, "third", "SELECT");
    app_pause_flush(a, false);
    sql_soon(a, "SELECT lost FROM wb.freshness", "1");
    cache(a, "WB.WAITFLUSH payments 0", "*LOST *");
    cache(a, "WB.WAITFLUSH wishes:50 0", "*LOST *");
    write_for(a, 1);
    flushed(a, "payments");
    flushed(a, "wishes:1");

    cache(a, "WB.ADD customer:55 credit 1", "OK");
    sql_soon(a, "SELECT substring(message, 'SELECT setval.*') FROM wb.check_maps() WHERE message ~ 'setval'",
        "SELECT *");
    sql(a, TEXT("%s; " SIGN_UP("next"), a->answer), "");
}

APP_TEST(an_erased_row_is_deleted_again_after_a_failover)
{
    struct app *a = *state;
    map_customers(a);
    pg_copy_create(a->cluster, "unerased");
    assert_int_equal(
        program_wbclient(a->cluster, WORDS("erase", "customer:1"), a->answer, sizeof a->answer), 0);
    promote(a, "unerased", "SELECT");
    sql_soon(a, "SELECT count(*) FROM customer", "0");
}

APP_TEST(fewer_rights_only_widen_the_doubt)
{
    struct app *a = *state;
    static const char after[] =
        "SET LOCAL ROLE reader; SELECT after FROM wb.map_unused_ids('customer_id_seq', "
        "'customer', 'id', wb.map_may_probe('customer', 'id', 'reader'::regrole))";
    map_customers(a);
    sql(a,
        "CREATE ROLE reader; GRANT USAGE ON SCHEMA wb, public TO reader; SELECT setval('customer_id_seq', 9)",
        "9");
    sql(a, after, "-9223372036854775807");
    sql(a, TEXT("GRANT SELECT (id) ON customer TO reader; %s", after), "1");
    sql(a, TEXT("GRANT SELECT ON customer_id_seq TO reader; %s", after), "9");
}

static uint64_t flush_failures(struct cluster *c)
{
    struct wbcache_status *status = cluster_status(c);
    const struct wbcache_group_status *leader = cluster_leader_of(status, 0, NULL);
    uint64_t failures = leader != NULL ? leader->flush_failures : 0;
    wbcache_status_free(status);
    return failures;
}

APP_TEST(only_young_ids_wait_for_an_attempt_to_connect)
{
    enum { READS = 30 };
    struct app *a = *state;
    map_customers(a);
    app_change(a, "CREATE TABLE login (name text PRIMARY KEY, customer bigint REFERENCES customer);"
                  "CREATE TABLE rank (customer bigint PRIMARY KEY REFERENCES customer, points int NOT NULL);"
                  "SELECT wb.map('login:<name>', 'login', value => 'customer'),"
                  " wb.map('ranks', 'rank', members => 'customer', score => 'points')");
    sql(a, SIGN_UP("young"), "");
    sql_soon(a, LAST_MARK, "*\"after\": 61,*");
    cluster_pg_restart(a->cluster, false); /* a loader that connects reads the young ids first */
    cache_soon(a, "EXISTS tag:999", "0");
    app_reconnect(a);
    sql(a, "INSERT INTO tag VALUES (999)", "");
    cache_soon(a, "EXISTS tag:999", "1"); /* the watch is back, and has dropped all copies for the restart */
    app_pause_flush(a, true);
    write_for(a, 1);
    write_for(a, 50);
    cache(a, "SET login:x 50", "OK");
    cache(a, "ZADD ranks 1 1", "1");
    cache(a, "ZREM ranks 2", "0"); /* waits for the watch, which may drop them once more */
    cluster_pg_stop(a->cluster, true);
    uint64_t before = flush_failures(a->cluster);
    for (int i = 0; i < READS; i++) {
        cache(a, "HGET customer:1 address", "home");
        cache(a, "WB.ADD customer:50 credit 1", "OK");
        cache(a, "ZINCRBY ranks 1 1", "[1-9]*");
        cache(a, "ZCARD ranks", "1");
    }
    assert_true(flush_failures(a->cluster) < before + READS / 2);
    for (int i = 0; i < READS; i++) {
        cache(a, "HGET customer:50 address", "home");
        cache(a, "GET login:x", "50");
        cache(a, "ZINCRBY ranks 1 50", "[1-9]*");
        cache(a, "ZSCORE ranks 50", "[1-9]*");
        cache(a, "ZCARD ranks", "2");
    }
    assert_true(flush_failures(a->cluster) >= before + 5 * (uint64_t)READS);
    before = flush_failures(a->cluster);
    for (int i = 0; i < READS; i++) {
        cache(a, "ZSCORE ranks 1", "[1-9]*");
    }
    assert_true(flush_failures(a->cluster) < before + READS / 2);
    cluster_pg_start(a->cluster);
    app_reconnect(a);
    app_pause_flush(a, false);

    say("ids settle in two steps of five minutes");
    sql(a,
        "SELECT m -> 'settled', wb.map_next_mark(m, '{\"after\": 12}') -> 'settled',"
        " wb.map_next_mark(m || '{\"at\": 0}', '{\"after\": 12}') -> 'settled'"
        " FROM wb.map_next_mark('{\"settled\": 1, \"next\": 5, \"at\": 0}', '{\"after\": 9}') AS m",
        "5|5|9");
}

static bool has_flush_failures(struct cluster *c, void *goal)
{
    return flush_failures(c) >= *(uint64_t *)goal;
}

APP_TEST(a_crash_with_asynchronous_commits_doubts_even_ids_above_a_stray_row)
{
    struct app *a = *state;
    sql(a, "CREATE ROLE hasty; ALTER ROLE hasty SET synchronous_commit = off", "");
    map_customers(a);
    sql(a, "INSERT INTO customer (id) OVERRIDING SYSTEM VALUE VALUES (70);" SIGN_UP("kept"), "");
    sql_soon(a, LAST_MARK, "*\"before\": 70,*");
    cluster_pg_stop(a->cluster, true);
    cache(a, "WB.ADD customer:50 credit 7", "OK");
    cache(a, "WB.ADD customer:80 credit 7", "OK");
    uint64_t goal =
        flush_failures(a->cluster) + 2; /* else the write could be for a row of the restarted server */
    cluster_wait(a->cluster, "an attempt to connect fails after the write", 60000, has_flush_failures, &goal);
    cluster_pg_start(a->cluster);
    app_reconnect(a);
    sql_soon(a, "SELECT key, reason FROM wb.dropped", "customer:80|in doubt");
    sql(a, "DROP ROLE hasty", "");
}

APP_TEST(a_restart_puts_nothing_in_doubt)
{
    struct app *a = *state;
    map_customers(a);
    cluster_pg_stop(a->cluster, true);
    cache(a, "WB.ADD customer:500 credit 7", "OK");
    cluster_pg_start(a->cluster);
    app_reconnect(a);
    all_flushed(a);
    sql(a, "SELECT credit, (SELECT count(*) FROM wb.dropped) FROM customer WHERE id = 500", "7|0");
}

/* The last test, as it ends the cluster. */
APP_TEST(a_rescue_tells_of_the_ids_in_doubt)
{
    struct app *a = *state;
    map_customers(a);
    pg_copy_create(a->cluster, "last");
    sql(a, SIGN_UP("lost"), "");
    write_for(a, 50);
    cluster_wait_caught_up(a->cluster, 1);
    for (unsigned node = 1; node <= a->cluster->nodes; node++) {
        cluster_kill(a->cluster, node);
    }
    start_standby(a, "last");
    sql(a, "SELECT pg_promote()", "t");
    sql(a, SIGN_UP("next"), "");
    const char *config = TEXT("%s/node-1.conf", a->cluster->dir);
    assert_int_equal(
        program_run(WORDS(WBNODE, "--config", config, "--rescue"), a->answer, sizeof a->answer), 4);
    assert_non_null(strstr(a->answer, "in doubt"));
    sql(a, "SELECT sum(credit), (SELECT count(DISTINCT key) FROM wb.dropped) FROM customer", "0|3");
}

int main(int argc, char **argv)
{
    struct app app = {0};
    return app_main(&app, argc, argv);
}
