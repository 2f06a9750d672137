/* Other writers change the table: the cache shows their changes soon after the commit, and writes that the
 * cache has not flushed yet win. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/sql.h"

enum { KEYS = 30, SEEN_MS = 20000, UNSEEN_MS = 300 };

/* ---- The frame ---- */

struct two_writers {
    struct scenario *scenario;
    struct cluster *cluster;
    struct wbcache *cache;
    PGconn *sql; /* the other writer */
};

static void start(struct two_writers *b, struct scenario *s, const struct cluster_options *options)
{
    *b = (struct two_writers){.scenario = s, .cluster = &s->cluster};
    cluster_start(b->cluster, options);
    b->cache = cluster_open_cache(b->cluster, 0);
    b->sql = sql_connect_or_fail(b->cluster->database);
}

static bool all_watch(struct cluster *c, void *data)
{
    bool wanted = *(const bool *)data, all = true;
    struct wbcache_status *status = cluster_status(c);
    for (unsigned node = 1; status != NULL && node <= c->nodes; node++) {
        for (unsigned group = 0; group < c->groups; group++) {
            const struct wbcache_group_status *g = cluster_group(status, node, group);
            all = all && g != NULL && g->watched == wanted;
        }
    }
    all = all && status != NULL;
    wbcache_status_free(status);
    return all;
}

static void start_with_watch(struct two_writers *b, struct scenario *s)
{
    static const bool yes = true;
    start(b, s, NULL);
    sql_run_or_fail(b->sql, "SELECT wb.watch(true)");
    cluster_wait(b->cluster, "every node watches for changes", SEEN_MS, all_watch, (void *)(uintptr_t)&yes);
}

static void finish(struct two_writers *b)
{
    PQfinish(b->sql);
    wbcache_close(b->cache);
    b->scenario->passed = true;
}

/* ---- The keys, in all groups ---- */

static void set_keys(struct two_writers *b, const char *value)
{
    for (int i = 0; i < KEYS; i++) {
        char key[16];
        int len = snprintf(key, sizeof key, "key:%d", i);
        assert_int_equal(wbcache_set(b->cache, key, (size_t)len, value, strlen(value), NULL), WBCACHE_OK);
    }
}

/* Read key number @i through the cache. "-": there is none; "?": the read failed. */
static void get_key(struct two_writers *b, int i, char out[64])
{
    char key[16];
    int len = snprintf(key, sizeof key, "key:%d", i);
    void *value;
    size_t value_len;
    int code = wbcache_get(b->cache, key, (size_t)len, &value, &value_len, NULL);
    snprintf(out, 64, "%s", code == WBCACHE_OK ? (char *)value : code == WBCACHE_NOT_FOUND ? "-" : "?");
    if (code == WBCACHE_OK) {
        free(value);
    }
}

static unsigned keys_with(struct two_writers *b, const char *value)
{
    unsigned n = 0;
    for (int i = 0; i < KEYS; i++) {
        char is[64];
        get_key(b, i, is);
        n += strcmp(is, value) == 0;
    }
    return n;
}

struct expectation {
    struct two_writers *b;
    const char *value;
};

static bool all_keys_have_value(struct cluster *c, void *data)
{
    (void)c;
    const struct expectation *e = data;
    return keys_with(e->b, e->value) == KEYS;
}

/* Wait until every key is read with @value. */
static void expect_read_soon(struct two_writers *b, const char *value)
{
    struct expectation e = {.b = b, .value = value};
    char what[96];
    snprintf(what, sizeof what, "all keys are read as \"%s\"", value);
    cluster_wait(b->cluster, what, SEEN_MS, all_keys_have_value, &e);
    say("  all keys are read as \"%s\"", value);
}

static void flush(struct two_writers *b)
{
    assert_int_equal(wbcache_flush(b->cache), WBCACHE_OK);
}

static int64_t rows_with(struct two_writers *b, const char *value)
{
    return sql_number_or_fail(b->sql, "SELECT count(*) FROM wb.entry WHERE value = '%s'", value);
}

/* ---- Changes ---- */

SCENARIO_DEFAULTS(.rounds = 4, .seconds = 5);

SCENARIO(changes_by_others_are_seen)
{
    struct two_writers b;
    start_with_watch(&b, *state);
    say("rows that the cluster has just flushed");
    set_keys(&b, "cache");
    flush(&b);
    assert_int_equal(keys_with(&b, "cache"), KEYS);
    sql_run_or_fail(b.sql, "UPDATE wb.entry SET value = 'updated' WHERE key LIKE 'key:%%'");
    expect_read_soon(&b, "updated");
    say("rows that it has read");
    sql_run_or_fail(
        b.sql, "UPDATE wb.entry SET value = 'again', version = version + 1 WHERE key LIKE 'key:%%'");
    expect_read_soon(&b, "again");
    sql_run_or_fail(b.sql, "DELETE FROM wb.entry WHERE key LIKE 'key:%%'");
    expect_read_soon(&b, "-");
    sql_run_or_fail(b.sql,
        "INSERT INTO wb.entry (key, value, version) SELECT convert_to('key:' || n, 'UTF8'), 'inserted', 1"
        " FROM generate_series(0, %d) AS n",
        KEYS - 1);
    expect_read_soon(&b, "inserted");
    sql_run_or_fail(b.sql, "TRUNCATE wb.entry");
    expect_read_soon(&b, "-");
    say("the cache writes to the changed table");
    set_keys(&b, "cache");
    flush(&b);
    assert_int_equal(rows_with(&b, "cache"), KEYS);
    assert_int_equal(keys_with(&b, "cache"), KEYS);
    finish(&b);
}

SCENARIO(unflushed_writes_win)
{
    struct two_writers b;
    start_with_watch(&b, *state);
    set_keys(&b, "old");
    flush(&b);
    say("another client locks the rows, so that the flush waits, and then changes them");
    sql_run_or_fail(b.sql, "BEGIN; SELECT FROM wb.entry FOR UPDATE");
    set_keys(&b, "cache");
    sql_run_or_fail(b.sql, "UPDATE wb.entry SET value = 'theirs' WHERE key LIKE 'key:%%'; COMMIT");
    assert_int_equal(keys_with(&b, "cache"), KEYS);
    flush(&b);
    assert_int_equal(rows_with(&b, "cache"), KEYS);
    assert_int_equal(keys_with(&b, "cache"), KEYS);
    finish(&b);
}

/* Flush and change commit in any order; cache and database agree in the end. */
SCENARIO(changes_during_flushes_leave_cache_and_database_equal)
{
    struct two_writers b;
    start_with_watch(&b, *state);
    set_keys(&b, "old");
    flush(&b);
    unsigned theirs = 0;
    for (unsigned round = 1; round <= b.scenario->options.rounds; round++) {
        char value[64];
        snprintf(value, sizeof value, "cache %u", round);
        set_keys(&b, value);
        pass_ms(scenario_random(b.scenario, 700)); /* anywhere in the flush's period */
        if (round % 4 == 0) {
            unsigned group = scenario_random(b.scenario, b.cluster->groups);
            unsigned node = cluster_leader(b.cluster, group);
            say("round %u: node %u, which leads group %u, is killed", round, node, group);
            cluster_kill(b.cluster, node);
        }
        sql_run_or_fail(b.sql, "UPDATE wb.entry SET value = 'theirs %u' WHERE key LIKE 'key:%%'", round);
        cluster_refresh(b.cluster);
        for (unsigned node = 1; node <= b.cluster->nodes; node++) {
            if (b.cluster->pids[node] == 0) {
                cluster_restart(b.cluster, node);
            }
        }
        cluster_wait_ready(b.cluster);
        flush(&b);
        cluster_wait_clean(b.cluster, SEEN_MS);
        for (int i = 0; i < KEYS; i++) {
            char row[64], is[64];
            sql_text_or_fail(b.sql, row, sizeof row,
                "SELECT convert_from(value, 'UTF8') FROM wb.entry WHERE key = 'key:%d'", i);
            unsigned tries = 0;
            for (get_key(&b, i, is); strcmp(row, is) != 0; get_key(&b, i, is)) {
                if (++tries > SEEN_MS / 20) {
                    fail_msg("round %u: key:%d is \"%s\" in the database and \"%s\" in the cache", round, i,
                        row, is);
                }
                pass_ms(20);
            }
            theirs += strncmp(row, "theirs", 6) == 0;
        }
    }
    say("  after %u rounds, %u of %u rows had been changed last by the other writer",
        b.scenario->options.rounds, theirs, b.scenario->options.rounds * KEYS);
    finish(&b);
}

/* ---- Lost connections, new leaders ---- */

SCENARIO(changes_while_no_node_is_connected_are_seen_afterwards)
{
    struct two_writers b;
    start_with_watch(&b, *state);
    set_keys(&b, "cache");
    flush(&b);
    assert_int_equal(keys_with(&b, "cache"), KEYS);
    say("the watchers' sessions are ended, and the rows are changed");
    int64_t ended = sql_number_or_fail(b.sql, "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity "
                                              "WHERE application_name LIKE 'wbcache%%watch loads'");
    assert_int_equal(ended, b.cluster->nodes);
    sql_run_or_fail(b.sql, "UPDATE wb.entry SET value = 'meanwhile' WHERE key LIKE 'key:%%'");
    expect_read_soon(&b, "meanwhile");
    say("PostgreSQL is restarted, and the rows are changed before the nodes are back");
    PQfinish(b.sql);
    cluster_pg_restart(b.cluster, false);
    b.sql = sql_connect_or_fail(b.cluster->database);
    sql_run_or_fail(b.sql, "UPDATE wb.entry SET value = 'restarted' WHERE key LIKE 'key:%%'");
    expect_read_soon(&b, "restarted");
    finish(&b);
}

SCENARIO(a_new_leader_returns_no_values_from_its_time_as_a_follower)
{
    struct two_writers b;
    start_with_watch(&b, *state);
    const unsigned group = 0;
    unsigned leader = cluster_leader(b.cluster, group), behind = leader % b.cluster->nodes + 1;
    say("node %u, a follower of group %u, is stopped while the cache writes and the other writer changes the "
        "rows",
        behind, group);
    cluster_pause(b.cluster, behind);
    set_keys(&b, "cache");
    flush(&b);
    sql_run_or_fail(b.sql, "UPDATE wb.entry SET value = 'theirs' WHERE key LIKE 'key:%%'");
    cluster_resume(b.cluster, behind);
    cluster_wait_caught_up(b.cluster, behind);
    for (unsigned node = 1; node <= b.cluster->nodes; node++) {
        if (node != behind) {
            say("node %u is killed", node);
            cluster_kill(b.cluster, node);
            expect_read_soon(&b, "theirs");
            cluster_restart(b.cluster, node);
        }
    }
    expect_read_soon(&b, "theirs");
    finish(&b);
}

/* ---- Without watch ---- */

SCENARIO(without_watch_changes_are_not_seen)
{
    struct two_writers b;
    start(&b, *state, &(struct cluster_options){.settings = {"watch=false"}});
    set_keys(&b, "cache");
    flush(&b);
    assert_int_equal(keys_with(&b, "cache"), KEYS);
    sql_run_or_fail(b.sql, "SELECT wb.watch(true)"); /* the triggers are there, but no node watches */
    sql_run_or_fail(b.sql, "UPDATE wb.entry SET value = 'unseen' WHERE key LIKE 'key:%%'");
    pass_ms(UNSEEN_MS);
    assert_int_equal(keys_with(&b, "cache"), KEYS);
    static bool yes = true;
    assert_false(all_watch(b.cluster, &yes));
    assert_int_equal(
        sql_number_or_fail(
            b.sql, "SELECT count(*) FROM pg_stat_activity WHERE application_name LIKE 'wbcache%%watch%%'"),
        0);
    finish(&b);
}

SCENARIO(a_missing_trigger_is_logged)
{
    struct two_writers b;
    start(&b, *state, &(struct cluster_options){.settings = {SQL_WRITES_ENTRY}});
    static bool yes = true, no = false;
    cluster_log_wait(b.cluster, 1, 0, (const char *const[]){"watch-not-installed", "watch(true)", NULL});
    assert_true(all_watch(b.cluster, &no));
    sql_run_or_fail(b.sql, "SELECT wb.watch(true)");
    cluster_wait(b.cluster, "every node watches for changes", SEEN_MS, all_watch, &yes);
    sql_run_or_fail(b.sql, "SELECT wb.watch(false)");
    cluster_wait(b.cluster, "no node watches for changes", SEEN_MS, all_watch, &no);
    finish(&b);
}
