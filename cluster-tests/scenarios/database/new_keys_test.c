/* The key filter: a new key costs no SELECT, and works while PostgreSQL is away; a key that exists is never
 * taken for new. With --rows N, only the filter of a table of that size is measured. */
#include "cluster-tests/harness/scenario.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/clients/redis_ask.h"
#include "cluster-tests/harness/sql.h"
#include "node/group/database/key_lease.h"
#include "proto/base/clock.h"

enum { AWAIT_MS = 120000, ROWS_DEFAULT = 2500, VISITORS_MIN = 50, MAPPINGS = 2 };

SCENARIO_DEFAULTS(.seconds = 1);

static unsigned old_rows = ROWS_DEFAULT;

static bool filters_are(struct cluster *c, void *data)
{
    struct wbcache_status *status = cluster_status(c);
    bool all = status != NULL;
    for (unsigned node = 0; all && node < c->nodes; node++) {
        for (unsigned group = 0; all && group < c->groups; group++) {
            const struct wbcache_group_details *g = wbcache_group_details(status, node, group);
            all = g != NULL && g->key_filter == *(const uint64_t *)data;
        }
    }
    wbcache_status_free(status);
    return all;
}

static void wait_for_filters(struct cluster *c, uint64_t ready)
{
    cluster_wait(
        c, ready ? "every node has its filter" : "no node has a filter", AWAIT_MS, filters_are, &ready);
}

static uint64_t count_selects(struct cluster *c)
{
    struct wbcache_status *status = cluster_status(c);
    uint64_t selects = 0;
    assert_non_null(status);
    for (size_t node = 0; node < status->n_nodes; node++) {
        for (size_t group = 0; group < status->nodes[node].n_groups; group++) {
            selects += status->nodes[node].groups[group].loads;
        }
    }
    wbcache_status_free(status);
    return selects;
}

static void expect_for(
    struct redis_ask *a, unsigned visitor, const char *family, const char *const *words, const char *reply)
{
    char key[32];
    const char *command[8] = {words[0], key};
    snprintf(key, sizeof key, "%s:%u", family, visitor);
    for (int i = 1; words[i] != NULL; i++) {
        command[i + 1] = words[i];
    }
    redis_ask_expect(a, command, reply);
}

/* Open a session, a cart, a lock and a counter for one new visitor after another, for @ms at least. */
static void receive_visitors(struct redis_ask *a, unsigned *visitors, unsigned ms)
{
    uint64_t until_ms = clock_boot_ms() + ms;
    for (unsigned n = 0; n < VISITORS_MIN || clock_boot_ms() < until_ms; n++) {
        unsigned v = (*visitors)++;
        expect_for(a, v, "session", WORDS("GET"), "$-1");
        expect_for(a, v, "session", WORDS("SET", "s", "NX", "EX", "3600"), "+OK");
        expect_for(a, v, "cart", WORDS("HSET", "apples", "2"), ":1");
        expect_for(a, v, "lock", WORDS("SET", "mine", "NX"), "+OK");
        expect_for(a, v, "lock", WORDS("SET", "yours", "NX"), "$-1");
        expect_for(a, v, "count", WORDS("INCR"), ":1");
        expect_for(a, v, "count", WORDS("INCR"), ":2");
    }
}

static void expect_refused(struct redis_ask *a, const char *key)
{
    struct reply reply = redis_ask(a, WORDS("INCR", key));
    assert_true(bytes_begin_with(reply.whole, bytes_from_text("-DATABASEDOWN")));
}

static void insert_old_rows(PGconn *sql)
{
    sql_run_or_fail(sql,
        "INSERT INTO wb.entry (key, value, version) SELECT ('old:' || n)::bytea, '41', 1"
        " FROM generate_series(1, %u) AS n",
        old_rows);
}

static void start_with_old_rows(struct cluster *c)
{
    cluster_start(c, NULL);
    PGconn *sql = sql_connect_or_fail(c->database);
    insert_old_rows(sql);
    sql_run_or_fail(sql, "VACUUM wb.entry");
    PQfinish(sql);
    for (unsigned node = 1; node <= c->nodes; node++) {
        cluster_kill(c, node);
    }
    say("the nodes start again, and the table has %u rows", old_rows);
    cluster_start_again(c, NULL);
    wait_for_filters(c, 1);
}

/* Ask for @n keys that do not exist, and return how many of them were looked up. */
static uint64_t count_lookups(struct cluster *c, struct redis_ask *a, unsigned n)
{
    static unsigned asked;
    uint64_t selects = count_selects(c);
    for (unsigned i = 0; i < n; i++) {
        expect_for(a, asked++, "{unused}", WORDS("GET"), "$-1");
    }
    return count_selects(c) - selects;
}

static bool filter_answers(struct cluster *c, void *ask)
{
    return count_lookups(c, ask, 100) == 0;
}

SCENARIO(few_new_keys_are_looked_up_in_a_large_table)
{
    enum { KEYS = 50000 };
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    struct redis_ask a;
    if (!scenario_applies(s, old_rows != ROWS_DEFAULT)) {
        return;
    }
    start_with_old_rows(c);
    redis_ask_init(&a, c);
    cluster_wait(c, "new keys cost no SELECT", AWAIT_MS, filter_answers, &a);
    say("the filter is built");
    uint64_t lookups = count_lookups(c, &a, KEYS);
    say("%u of %d new keys were looked up", (unsigned)lookups, KEYS);
    assert_in_range(lookups, 0, KEYS / 100);
    redis_ask_deinit(&a);
    s->passed = true;
}

SCENARIO(new_keys_work_without_the_database_also_after_a_failover)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    struct redis_ask a;
    unsigned visitors = 0;
    if (!scenario_applies(s, old_rows == ROWS_DEFAULT)) {
        return;
    }
    start_with_old_rows(c);
    redis_ask_init(&a, c);
    redis_ask_expect(&a, WORDS("INCR", "old:999"), ":42");

    say("PostgreSQL is stopped for %u s", s->options.seconds);
    cluster_pg_stop(c, false);
    receive_visitors(&a, &visitors, s->options.seconds * 500);
    expect_refused(&a, "old:1");
    unsigned leader = cluster_leader(c, 0);
    say("node %u is killed, and comes back without a filter", leader);
    cluster_kill(c, leader);
    a.node = leader % c->nodes; /* the next node, counted from 0 */
    cluster_wait_ready(c);
    receive_visitors(&a, &visitors, 0);
    cluster_restart(c, leader);
    receive_visitors(&a, &visitors, s->options.seconds * 500);
    expect_refused(&a, "old:2");

    say("PostgreSQL is started again, after %u visitors", visitors);
    cluster_pg_start(c);
    cluster_wait_clean(c, AWAIT_MS);
    PGconn *sql = sql_connect_or_fail(c->database);
    assert_int_equal(4 * visitors,
        sql_number_or_fail(sql,
            "SELECT count(*) FROM wb.entry WHERE CASE split_part(encode(key, 'escape'), ':', 1)"
            " WHEN 'session' THEN value = 's' AND expires_at > now() WHEN 'lock' THEN value = 'mine'"
            " WHEN 'cart' THEN fields = '{\"apples\": \"2\"}' WHEN 'count' THEN value = '2' END"));
    assert_int_equal(
        sql_number_or_fail(sql, "SELECT count(*) FROM wb.entry WHERE value = '41'"), old_rows - 1);
    PQfinish(sql);
    redis_ask_deinit(&a);
    s->passed = true;
}

static bool key_exists(struct cluster *c, void *data)
{
    struct wbcache *cache = cluster_open_cache(c, 0);
    void *value = NULL;
    size_t len;
    int code = wbcache_get(cache, data, strlen(data), &value, &len, NULL);
    free(value);
    wbcache_close(cache);
    return code == WBCACHE_OK;
}

/* No heartbeat or flush may tell the nodes of the mapping first. */
SCENARIO(the_rows_of_a_new_mapping_are_not_taken_for_new_keys)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    struct redis_ask a;
    if (!scenario_applies(s, old_rows == ROWS_DEFAULT)) {
        return;
    }
    cluster_start(c, &(struct cluster_options){.settings = {"flush.note_ms=60000"}});
    wait_for_filters(c, 1);
    PGconn *sql = sql_connect_or_fail(c->database);
    redis_ask_init(&a, c);
    for (unsigned i = 0; i < MAPPINGS; i++) {
        char key[32];
        snprintf(key, sizeof key, "page%u:1", i);
        sql_run_or_fail(sql,
            "CREATE TABLE pages%u (id int PRIMARY KEY, views int);"
            "INSERT INTO pages%u VALUES (1, 41)",
            i, i);
        cluster_wait(c, "a new key costs no SELECT", AWAIT_MS, filter_answers, &a);
        sql_run_or_fail(sql, "SELECT wb.map('page%u:<id>', 'pages%u', value => 'views')", i, i);
        redis_ask_expect(&a, WORDS("INCR", key), ":42");
    }
    cluster_wait(c, "a new key costs no SELECT", AWAIT_MS, filter_answers, &a);

    say("a row of wb.entry that is inserted despite the promise is found after `forget`");
    sql_run_or_fail(sql, "INSERT INTO wb.entry (key, value, version) VALUES ('repaired', '41', 1)");
    struct wbcache *cache = cluster_open_cache(c, 0);
    assert_int_equal(wbcache_forget_key(cache, "repaired", strlen("repaired"), NULL), WBCACHE_OK);
    wbcache_close(cache);
    redis_ask_expect(&a, WORDS("INCR", "repaired"), ":42");
    redis_ask_deinit(&a);
    PQfinish(sql);
    s->passed = true;
}

SCENARIO(with_the_watch_alone_the_filter_holds_until_a_gap)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    struct redis_ask a;
    if (!scenario_applies(s, old_rows == ROWS_DEFAULT)) {
        return;
    }
    cluster_start(c, &(struct cluster_options){.settings = {SQL_WRITES_ENTRY}});
    PGconn *sql = sql_connect_or_fail(c->database);
    redis_ask_init(&a, c);
    say("without the trigger, a new key is looked up");
    redis_ask_expect(&a, WORDS("INCR", "first"), ":1");
    assert_int_equal(count_selects(c), 1);

    say("with the trigger it is not, and a row that another program inserts is found");
    sql_run_or_fail(sql,
        "CREATE TABLE unheard (id int PRIMARY KEY, v text);"
        "SELECT wb.map('unheard:<id>', 'unheard', value => 'v'); ALTER TABLE unheard DISABLE TRIGGER USER");
    sql_run_or_fail(sql, "SELECT wb.watch(true)");
    cluster_wait(c, "a new key costs no SELECT", AWAIT_MS, filter_answers, &a);
    sql_run_or_fail(sql, "INSERT INTO wb.entry (key, value, version) VALUES ('heard', '1', 1)");
    cluster_wait(c, "the row is found", AWAIT_MS, key_exists, (char[]){"heard"});

    say("rows that arrive while the trigger is off are found, too");
    sql_run_or_fail(sql, "SELECT wb.watch(false)");
    wait_for_filters(c, 0);
    insert_old_rows(sql);
    sql_run_or_fail(sql, "SELECT wb.watch(true)");
    wait_for_filters(c, 1);
    redis_ask_expect(&a, WORDS("INCR", "old:7"), ":42");

    say("so is a row whose record is lost");
    sql_run_or_fail(
        sql, "INSERT INTO wb.entry (key, value, version) VALUES ('lost', '1', 1); TRUNCATE wb.change");
    cluster_wait(c, "the row is found", AWAIT_MS, key_exists, (char[]){"lost"});
    cluster_wait(c, "a new key costs no SELECT", AWAIT_MS, filter_answers, &a);
    PQfinish(sql);

    say("without PostgreSQL the nodes cannot know what others insert");
    cluster_pg_stop(c, false);
    pass_ms(KEY_LEASE_MS);
    expect_refused(&a, "unknown");
    redis_ask_deinit(&a);
    s->passed = true;
}

int main(int argc, char **argv)
{
    const char *rows = scenario_take_option(&argc, argv, "--rows");
    if (rows != NULL) {
        old_rows = (unsigned)strtoul(rows, NULL, 10);
    }
    return scenario_main(argc, argv);
}
