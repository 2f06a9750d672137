/* Counters and events while PostgreSQL is away or refuses them: each waits, delays no other key, and arrives
 * once. --rounds is the number of cold rows. --seconds is the least time for which PostgreSQL is away, and
 * also has the overflowed row refused 500 times. */
#include "cluster-tests/harness/tables/app.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/clients/redis_bulk.h"
#include "cluster-tests/harness/group_sums.h"
#include "cluster-tests/harness/tables/visitors.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"

enum { EVENTS = 10000, EVENT_BYTES_MAX = 1048576 };

SCENARIO_DEFAULTS(.rounds = 3000);

/* ---- PostgreSQL is away ---- */

#define SELECTS_OF_THE_TABLES                                                                                \
    "SELECT coalesce(sum(calls), 0) FROM pg_stat_statements WHERE query ~ '^SELECT .*public\"?[.]\"?page'"

static bool nothing_is_retained(struct cluster *c, void *data)
{
    (void)data;
    struct wbcache_status *status = cluster_status(c);
    bool nothing = status != NULL;
    for (unsigned group = 0; nothing && group < c->groups; group++) {
        const struct wbcache_group_status *g = cluster_leader_of(status, group, NULL);
        nothing = g != NULL && g->dirty_entries + g->retained == 0;
    }
    wbcache_status_free(status);
    return nothing;
}

APP_TEST(cold_rows_and_events_are_accepted_without_postgresql_and_never_loaded)
{
    struct app *a = *state;
    unsigned rows = a->scenario->options.rounds;
    sql(a, "ALTER SYSTEM SET shared_preload_libraries = pg_stat_statements", "");
    cluster_pg_restart(a->cluster, false);
    app_reconnect(a);
    app_change(
        a, TEXT("CREATE EXTENSION pg_stat_statements; " VISITORS_TABLES "; "
                "INSERT INTO page SELECT i, 100 FROM generate_series(0, %u - 1, 2) AS i; " VISITORS_MAPS,
               rows));
    sql(a, "SELECT FROM pg_stat_statements_reset()", "");

    say("PostgreSQL is stopped; %u rows are added to, of which every second exists", rows);
    cluster_pg_stop(a->cluster, false); /* which saves pg_stat_statements */
    uint64_t back_ns = clock_boot_ns() + a->scenario->options.seconds * UINT64_C(1000000000);
    redis_bulk(a->cluster, "WB.ADD page:{#} visits 1", 0, rows);
    redis_bulk(a->cluster, "XADD views:{#} * visit #", 0, rows);
    cache(a, "HGET page:{0} visits", "DATABASEDOWN*");
    pass_until_ns(back_ns);
    cluster_pg_start(a->cluster);
    app_reconnect(a);
    cluster_wait(a->cluster, "all is flushed, and its retention has ended", VISITORS_WAIT_MS,
        nothing_is_retained, NULL);
    sql(a, "SELECT count(*), bool_and(visits = CASE id % 2 WHEN 0 THEN 101 ELSE 1 END) FROM page",
        TEXT("%u|t", rows));
    sql(a,
        "SELECT count(*), count(DISTINCT visit), bool_and(visit = page AND at < pg_postmaster_start_time())"
        " FROM page_view",
        TEXT("%u|%u|t", rows, rows));
    sql(a, SELECTS_OF_THE_TABLES, "0");
    say("a read does load");
    cache_soon(a, "HGET page:{2} visits", "101");
    sql(a, SELECTS_OF_THE_TABLES, "[1-9]*");
}

/* ---- An overflow ---- */

static uint32_t attempts_of_page(struct app *a)
{
    struct wbcache_quarantined row;
    assert_int_equal(wbcache_quarantine_get(a->library, "page:7", 6, &row), WBCACHE_OK);
    return row.attempts;
}

/* Increment the refused row, and have it refused again. Returns the bytes that then wait in its group. */
static uint64_t increment_and_retry(struct app *a, const char *command, unsigned increments)
{
    redis_bulk(a->cluster, command, 0, increments);
    uint32_t before = attempts_of_page(a);
    for (uint64_t until_ms = clock_boot_ms() + APP_WAIT_MS; attempts_of_page(a) == before; pass_ms(5)) {
        assert_true(clock_boot_ms() < until_ms);
        assert_int_equal(wbcache_quarantine_retry(a->library, NULL, 0, NULL), WBCACHE_OK);
    }
    struct wbcache_status *status = cluster_status(a->cluster);
    assert_non_null(status);
    const struct wbcache_group_status *g = cluster_group(status, 1, app_group_of(a, "page:7"));
    assert_non_null(g);
    uint64_t bytes = g->dirty_bytes;
    wbcache_status_free(status);
    return bytes;
}

/* Each refusal leaves one more sum waiting, but never more than 257. Only a long run gets that far. */
static void add_a_thousand(struct app *a)
{
    unsigned tries = a->scenario->options.seconds > 0 ? 500 : 10;
    uint64_t bytes[500];
    for (unsigned i = 0; i < tries; i++) {
        const char *command = i % 2 == 0 ? "HINCRBY page:7 visits 1" : "WB.ADD page:7 visits 1";
        bytes[i] = increment_and_retry(a, command, 1000 / tries);
    }
    if (tries == 500) {
        say("%" PRIu64 " bytes wait after 100 refusals, %" PRIu64 " after 350, %" PRIu64 " after 500",
            bytes[99], bytes[349], bytes[499]);
        assert_true(bytes[499] <= bytes[349] + bytes[349] / 20);
    }
}

APP_TEST(an_overflowed_counter_is_exact_once_its_column_is_wider)
{
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE page (id int PRIMARY KEY, visits int); INSERT INTO page VALUES (7, 2147483600), (8, 0);"
        "SELECT wb.map('page:<id>', 'page', adds => '{visits}')");
    cache(a, "HINCRBY page:7 visits 100", "2147483700");
    quarantined(a, "page:7", "22003 *");
    add_a_thousand(a);
    cache(a, "HGET page:7 visits", "2147484700");
    cache(a, "WB.ADD page:8 visits 1", "OK");
    sql_soon(a, "SELECT visits FROM page ORDER BY id", "2147483600 1");
    sql_soon(a, "SELECT sums FROM wb.quarantine", "*visits*1100*");
    sql(a, "UPDATE page SET visits = visits + 5 WHERE id = 7", "");
    app_change(a, "ALTER TABLE page ALTER visits TYPE bigint");
    all_flushed(a);
    sql(a, "SELECT visits FROM page ORDER BY id", "2147484705 1");
    cache_soon(a, "HGET page:7 visits", "2147484705");
    sql_soon(a, "SELECT count(*) FROM wb.quarantine", "0");
}

/* ---- A missing partition ---- */

/* Flush a row that waits in its group behind EVENTS events of @day. Returns how long that took. */
static uint64_t flush_behind_events(struct app *a, unsigned day)
{
    app_pause_flush(a, true);
    redis_bulk(a->cluster, TEXT("XADD log:{1} * day %u n #", day), 0, EVENTS);
    cache(a, TEXT("WB.ADD other:{1}:%u n 1", day), "OK");
    sql(a, "SELECT setval('inserts', 1)", "1");
    uint64_t start_ms = clock_boot_ms();
    app_pause_flush(a, false);
    sql_soon(a, TEXT("SELECT n FROM other WHERE day = %u", day), "1");
    return clock_boot_ms() - start_ms;
}

APP_TEST(events_without_a_partition_wait_and_hold_up_no_other_key)
{
    struct app *a = *state;
    /* A sequence counts the statements, because a rollback does not reset it. */
    app_change(a, "CREATE TABLE log (site int, day int, n int) PARTITION BY LIST (day);"
                  "CREATE TABLE log_1 PARTITION OF log FOR VALUES IN (1); CREATE SEQUENCE inserts;"
                  "CREATE FUNCTION count_it() RETURNS trigger LANGUAGE plpgsql"
                  " AS $$BEGIN PERFORM nextval('public.inserts'); RETURN NULL; END$$;"
                  "CREATE TRIGGER count_it BEFORE INSERT ON log EXECUTE FUNCTION count_it();"
                  "CREATE TABLE other (site int, day int, n int, inserts bigint DEFAULT nextval('inserts'),"
                  " PRIMARY KEY (site, day));"
                  "SELECT wb.map('log:{<site>}', 'log', appends => '{day, n}');"
                  "SELECT wb.map('other:{<site>}:<day>', 'other', adds => '{n}')");
    uint64_t good_ms = flush_behind_events(a, 1);
    all_flushed(a);
    uint64_t refused_ms = flush_behind_events(a, 2);
    int64_t inserts = sql_number_or_fail(a->conn, "SELECT inserts FROM other WHERE day = 2");
    say("the other key waited %" PRIu64 " ms behind good events, and %" PRIu64 " ms (%.1f times) and %" PRId64
        " statements behind refused ones",
        good_ms, refused_ms, (double)refused_ms / (double)good_ms, inserts);
    assert_in_range(inserts, 0, EVENTS / 10);
    group_sums_wait_quarantined(a->cluster, EVENTS, VISITORS_WAIT_MS);
    cache(a, "XADD log:{1} * day 1 n -1", "*-*");
    sql_soon(a, "SELECT count(*) FROM log", TEXT("%d", EVENTS + 1));

    app_change(a, "CREATE TABLE log_2 PARTITION OF log FOR VALUES IN (2)");
    group_sums_wait_quarantined(a->cluster, 0, VISITORS_WAIT_MS);
    sql(a, "SELECT count(*), count(DISTINCT n) FROM log_2", TEXT("%d|%d", EVENTS, EVENTS));
    sql_soon(a, "SELECT count(*) FROM wb.quarantine", "0");
}

/* ---- The largest event ---- */

APP_TEST(an_event_of_one_mebibyte_arrives_whole_and_a_larger_one_is_refused)
{
    struct app *a = *state;
    app_change(a, "CREATE TABLE mail (subject text, body text); "
                  "SELECT wb.map('mail', 'mail', appends => '{subject, body}')");
    char *body = xcalloc(1, EVENT_BYTES_MAX);
    for (unsigned i = 0; i < EVENT_BYTES_MAX - 1; i++) {
        body[i] = "ab\"\\{},\n"[i % 8];
    }
    struct wbcache_field fields[] = {{"subject", 7, "Lx", 2}, {"body", 4, body, EVENT_BYTES_MAX - 1}};
    assert_int_equal(wbcache_append_row(a->library, "mail", 4, fields, 2, NULL), WBCACHE_TOO_BIG);
    fields[0].value_len = 1;
    assert_int_equal(wbcache_append_row(a->library, "mail", 4, fields, 2, NULL), WBCACHE_OK);
    struct reply r = redis_ask(&a->redis, WORDS("XADD", "mail", "*", "subject", "Rx", "body", body));
    assert_true(reply_is_error_of(&r, "ERR"));
    say("%.*s", (int)r.text.len, (const char *)r.text.data);
    assert_int_equal(
        redis_ask(&a->redis, WORDS("XADD", "mail", "*", "subject", "R", "body", body)).type, '$');
    free(body);
    all_flushed(a);
    sql(a, "SELECT subject, body = left(repeat(E'ab\"\\\\{},\\n', 131072), -1) FROM mail ORDER BY 1",
        "L|t R|t");
}

int main(int argc, char **argv)
{
    struct app a = {
        .settings = {"flush.retention_s=1", "flush.age_ms=20", "flush.quarantine_retry_max_ms=4000"}};
    return app_main(&a, argc, argv);
}
