/* The last release is upgraded under load, node by node, to a build with one more feature level than today's
 * (harness/next_level.c). No write is lost, refused or unknown, and the replicas never differ. A table that
 * the old release has mapped stays in use. Skipped if the clone lacks the commit of such a release. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/sql.h"
#include "cluster-tests/harness/verify.h"
#include "flush/schema.h"
#include "proto/level.h"

enum {
    KEYS = 120,
    VALUE_BYTES = 4096,
    WRITES_AWAY = 200, /* in each group: more than the log keeps, so snapshots pass between the releases */
    AWAIT_MS = 60000,
    GAP_MAX_MS = 700,  /* a failover */
    RISE_MS = 2500,    /* in which the level would rise if nothing prevented it */
    SILENCE_MS = 3100, /* after which a stopped node no longer counts as answering */
    OUTPUT_BYTES = 16384,
    SKIPPED = 77,
};

static char last_wbnode[PATH_MAX];

struct release {
    const char *name;
    char wbnode[PATH_MAX];
    uint32_t level;
    int64_t schema_version;
};

struct upgrade {
    struct scenario *scenario;
    struct cluster *cluster;
    struct release old, next;
    uint64_t longest_gap_ms; /* of the restarts that count */
    unsigned counts;         /* calls of count_in_table */
};

/* ---- What is in force ---- */

static int64_t stored_schema_version(struct cluster *c)
{
    PGconn *conn = sql_connect_or_fail(c->database);
    int64_t version = sql_number_or_fail(conn, "SELECT schema_version FROM wb.meta");
    PQfinish(conn);
    return version;
}

/* Is every replica that answers at one level, which is *@data? 0 becomes the highest that a node can run. */
static bool level_is(struct cluster *c, void *data)
{
    uint32_t *level = data;
    struct wbcache_status *status = cluster_status(c);
    bool all = status != NULL;
    for (size_t i = 0; all && i < status->n_nodes; i++) {
        for (size_t g = 0; all && g < status->nodes[i].n_groups; g++) {
            *level = *level != 0 ? *level : wbcache_node_details(status, i)->level_max;
            all = wbcache_group_details(status, i, g)->level == *level;
        }
    }
    wbcache_status_free(status);
    return all;
}

static void expect_in_force(struct cluster *c, struct release *r)
{
    cluster_wait(c, "all replicas are at the expected level", AWAIT_MS, level_is, &r->level);
    assert_int_equal(stored_schema_version(c), r->schema_version);
    say("  level %" PRIu32 ", schema version %" PRId64, r->level, r->schema_version);
}

static void expect_blocked(struct upgrade *u, unsigned node, const char *why)
{
    char words[64];
    snprintf(words, sizeof words, ": node %u %s", node, why);
    program_wbclient_wait(u->cluster, "status", WORDS("the upgrade is blocked", words));
    expect_in_force(u->cluster, &u->old);
}

/* ---- The mapped table ---- */

static bool mapping_is_acquired(struct cluster *c, void *conn)
{
    (void)c;
    return sql_number_or_fail(conn, "SELECT count(*) FROM wb.maps WHERE acquired") == 1;
}

static void map_table(struct cluster *c)
{
    PGconn *conn = sql_connect_or_fail(c->database);
    sql_run_or_fail(conn, "CREATE TABLE counter (id int PRIMARY KEY, n int);"
                          "SELECT wb.map('counter:<id>', 'counter', value => 'n')");
    cluster_wait(c, "all groups have read the mapping", AWAIT_MS, mapping_is_acquired, conn);
    PQfinish(conn);
}

/* Update row 0, and insert a new one. */
static void count_in_table(struct upgrade *u)
{
    char key[32], output[OUTPUT_BYTES];
    snprintf(key, sizeof key, "counter:%u", ++u->counts);
    program_wbclient_or_fail(u->cluster, WORDS("incr", "counter:0"), output, sizeof output);
    program_wbclient_or_fail(u->cluster, WORDS("incr", key), output, sizeof output);
}

static void expect_counts_in_table(struct upgrade *u)
{
    char output[OUTPUT_BYTES];
    program_wbclient_or_fail(u->cluster, WORDS("flush"), output, sizeof output);
    PGconn *conn = sql_connect_or_fail(u->cluster->database);
    assert_int_equal(sql_number_or_fail(conn, "SELECT n FROM counter WHERE id = 0"), u->counts);
    assert_int_equal(sql_number_or_fail(conn, "SELECT count(*) FROM counter WHERE n = 1"), u->counts);
    PQfinish(conn);
}

/* ---- Restarts ---- */

/* Returns the longest time without a write in any group. */
static uint64_t restart_as(struct upgrade *u, unsigned node, const struct release *r)
{
    struct load *load = u->scenario->load;
    load_watch_gaps(load);
    cluster_stop_node(u->cluster, node);
    assert_true(load_await(load, -1, WRITES_AWAY, AWAIT_MS));
    count_in_table(u);
    cluster_start_node(u->cluster, node, &(struct cluster_options){.wbnode = r->wbnode});
    cluster_wait_compared(u->cluster);
    uint64_t gap_ms = load_longest_gap_ms(load);
    say("  node %u runs the %s release; longest time without a write %" PRIu64 " ms", node, r->name, gap_ms);
    return gap_ms;
}

static void switch_release(struct upgrade *u, unsigned node, const struct release *to)
{
    unsigned tries = 0;
    uint64_t gap_ms;
    while ((gap_ms = restart_as(u, node, to)) >= GAP_MAX_MS && test_is_timed()) {
        restart_as(u, node, to == &u->old ? &u->next : &u->old);
        scenario_measure_again(&tries, "the longest time without a write while a node changes its release");
    }
    u->longest_gap_ms = gap_ms > u->longest_gap_ms ? gap_ms : u->longest_gap_ms;
}

/* ---- The steps ---- */

static void start_old_release(struct upgrade *u)
{
    snprintf(u->old.wbnode, sizeof u->old.wbnode, "%s", last_wbnode);
    say("the old release is %s", u->old.wbnode);
    cluster_start(u->cluster,
        &(struct cluster_options){.wbnode = u->old.wbnode,
            .settings = {"raft.upgrade_wait_ms=500", "raft.state_check_ms=200", "raft.spread_stable_ms=1000",
                "raft.snapshot_log_bytes=262144", "raft.snapshot_trailing=64"}});
    cluster_wait(u->cluster, "the cluster is at its highest level", AWAIT_MS, level_is, &u->old.level);
    cluster_wait_flush_state(u->cluster, 0, "active", AWAIT_MS);
    u->old.schema_version = stored_schema_version(u->cluster);
}

static void go_half_way_and_back(struct upgrade *u)
{
    struct cluster *c = u->cluster;
    unsigned first = cluster_leader(c, 0), second = first % 3 + 1, third = second % 3 + 1;
    say("two nodes are upgraded, the leader of group 0 first; PostgreSQL is restarted between them");
    switch_release(u, first, &u->next);
    cluster_pg_restart(c, false);
    switch_release(u, second, &u->next);
    expect_blocked(u, third, "runs an older release");
    say("they go back");
    switch_release(u, first, &u->old);
    switch_release(u, second, &u->old);
    program_wbclient_wait(c, "upgrade", WORDS("current"));
    expect_in_force(c, &u->old);
}

static void upgrade_under_hold(struct upgrade *u)
{
    struct cluster *c = u->cluster;
    char output[OUTPUT_BYTES];
    say("all nodes are upgraded under a hold");
    program_wbclient_or_fail(c, WORDS("upgrade", "hold"), output, sizeof output);
    for (unsigned i = 0, node = cluster_leader(c, 0); i < c->nodes; i++, node = node % c->nodes + 1) {
        switch_release(u, node, &u->next);
    }
    unsigned leader = cluster_leader(c, 0);
    say("node %u, leader of group 0, is killed and started again", leader);
    cluster_kill(c, leader);
    cluster_other_leader(c, 0, leader);
    cluster_start_again(c, NULL);
    pass_ms(RISE_MS);
    program_wbclient_wait(c, "status", WORDS("the upgrade is held"));
    expect_in_force(c, &u->old);
    say("it can still go back");
    switch_release(u, leader, &u->old);
    switch_release(u, leader, &u->next);
}

static void release_hold_without(struct upgrade *u, unsigned node)
{
    char output[OUTPUT_BYTES];
    say("the hold is released while node %u is down", node);
    cluster_stop_node(u->cluster, node);
    pass_ms(SILENCE_MS);
    int code = program_wbclient(u->cluster, WORDS("upgrade", "go", "--timeout", "1"), output, sizeof output);
    assert_int_equal(code, 4);
    expect_blocked(u, node, "does not answer");
}

static void expect_one_rise(struct upgrade *u, unsigned node, long place)
{
    for (unsigned group = 0; group < u->cluster->groups; group++) {
        char event[32], level[32];
        snprintf(event, sizeof event, " level group=%u ", group);
        snprintf(level, sizeof level, "level=%" PRIu32 "\n", u->next.level);
        long risen = cluster_log_wait(u->cluster, node, place, WORDS(event, level));
        assert_int_equal(cluster_log_find(u->cluster, node, place, WORDS(event)), risen);
        assert_int_equal(cluster_log_find(u->cluster, node, risen, WORDS(event)), -1);
    }
}

static void rise_after_the_schema(struct upgrade *u, unsigned stopped)
{
    struct cluster *c = u->cluster;
    unsigned witness = stopped % c->nodes + 1;
    long place = cluster_log_place(c, witness);
    say("node %u is back, but a reader's lock delays the migration", stopped);
    PGconn *reader = sql_connect_or_fail(c->database);
    sql_run_or_fail(reader, "BEGIN; LOCK wb.flush_state IN ACCESS SHARE MODE");
    load_watch_gaps(u->scenario->load);
    cluster_start_again(c, NULL);
    program_wbclient_wait(c, "status", WORDS("the upgrade is migrating", "MIGRATION FAILED"));
    cluster_wait(c, "all replicas are at the old level", AWAIT_MS, level_is, &u->old.level);

    say("the reader ends");
    count_in_table(u);
    PQfinish(reader);
    expect_in_force(c, &u->next);
    count_in_table(u);
    cluster_wait_compared(c);
    expect_one_rise(u, witness, place);
    program_wbclient_wait(c, "upgrade", WORDS("current"));
    /* Not judged: on a busy machine it could not be measured again. */
    say("  longest time without a write %" PRIu64 " ms", load_longest_gap_ms(u->scenario->load));
}

static void expect_old_release_refused(struct upgrade *u, unsigned node)
{
    char config[192], in_force[32], own[32], output[OUTPUT_BYTES];
    snprintf(config, sizeof config, "%s/node-%u.conf", u->cluster->dir, node);
    snprintf(in_force, sizeof in_force, "feature level %" PRIu32, u->next.level);
    snprintf(own, sizeof own, "levels %d to %" PRIu32, LEVEL_MIN, u->old.level);
    int code = program_run(WORDS("timeout", "60", u->old.wbnode, "--config", config), output, sizeof output);
    const char *words = strstr(output, in_force);
    if (code != 1 || words == NULL || strstr(words, own) == NULL) {
        fail_msg("the old release ended with %d: %s", code, output);
    }
    say("  exit code 1: ... %.*s", (int)strcspn(words, "\n"), words);
}

static void refuse_old_release(struct upgrade *u, unsigned node)
{
    struct cluster *c = u->cluster;
    for (unsigned emptied = 0; emptied < 2; emptied++) {
        say("node %u cannot go back with %s folder", node, emptied ? "an empty" : "its");
        cluster_stop_node(c, node);
        if (emptied) {
            cluster_empty_folder(c, node);
        }
        expect_old_release_refused(u, node);
        cluster_start_again(c, NULL);
        cluster_wait_compared(c);
    }
}

SCENARIO_DEFAULTS(.rounds = 1, .groups = "3");

SCENARIO(a_rolling_upgrade_loses_and_refuses_nothing)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    struct upgrade u = {
        .scenario = s,
        .cluster = c,
        .old = {.name = "old"},
        .next = {"next", WBNODE_NEXT, level_max() + 1, SCHEMA_VERSION + 1},
    };
    start_old_release(&u);
    map_table(c);
    struct ledger *early = ledger_create("early", KEYS); /* never overwritten */
    write_each(c, early, AWAIT_MS);
    s->ledger = ledger_create("upgrade", KEYS);
    s->load = load_start(&(struct load_config){.cluster = c->addresses,
        .ledger = s->ledger,
        .groups = c->groups,
        .value_bytes = VALUE_BYTES,
        .deadline_ms = AWAIT_MS,
        .writes_per_second = load_rate(900)});
    assert_true(load_await(s->load, -1, WRITES_AWAY, AWAIT_MS));
    for (unsigned round = 0; round < s->options.rounds; round++) {
        go_half_way_and_back(&u);
    }
    upgrade_under_hold(&u);
    unsigned stopped = 1 + scenario_random(s, c->nodes);
    release_hold_without(&u, stopped);
    rise_after_the_schema(&u, stopped);
    refuse_old_release(&u, 1 + scenario_random(s, c->nodes));

    scenario_stop_load(s);
    say("longest time without a write while a node changed its release: %" PRIu64 " ms", u.longest_gap_ms);
    assert_int_equal(ledger_totals(s->ledger).unknown + ledger_totals(s->ledger).refused, 0);
    verify_all(c, s->ledger);
    verify_all(c, early);
    ledger_destroy(early);
    expect_counts_in_table(&u);
    for (unsigned node = 1; node <= c->nodes; node++) {
        assert_true(cluster_log_find(c, node, 0, WORDS(" restored ")) >= 0);
        assert_true(cluster_log_find(c, node, 0, WORDS(" replicas-differ ")) < 0);
    }
    s->passed = true;
}

int main(int argc, char **argv)
{
    char output[OUTPUT_BYTES];
    int code = program_run(WORDS(LAST_WBNODE, WB_BUILD_DIR), output, sizeof output);
    if (code != 0) {
        fputs(output, stdout);
        return code == SKIPPED ? SKIPPED : 1;
    }
    for (char *rest = output, *line; (line = strsep(&rest, "\n")) != NULL && rest != NULL;) {
        snprintf(last_wbnode, sizeof last_wbnode, "%s", line); /* the last line, after any warnings */
    }
    return scenario_main(argc, argv);
}
