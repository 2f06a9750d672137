/* PostgreSQL goes back in time: its data folder is copied under load, the server is killed, and starts
 * with the older copy. The cluster notices, writes again what the copy lacks, and the database ends equal
 * to the cache. This also holds when a leader dies at the same moment, when it happens again before the
 * recovery has ended, when the newer data returns, and when the database was stopped for longer than
 * flushed rows are retained. time_travel_loss_test.c is about rows that are retained for too short a time. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <stdio.h>

#include "cluster-tests/harness/postgres/bad_rows.h"
#include "cluster-tests/harness/group_sums.h"
#include "cluster-tests/harness/postgres/pg_copy.h"
#include "cluster-tests/harness/sql.h"
#include "cluster-tests/harness/verify.h"

enum {
    KEYS = 2000,
    WRITES = 300,
    ONCE = 300,
    ROUNDS_MAX = 1000,
    AWAIT_MS = 40000,
    AWAY_S = 8,
    RETENTION_S = 6
};

/* The load writes its keys again and again. The keys of @once are written only once, after a copy: only
 * the recovery can bring them back. */
struct traveller {
    struct scenario *scenario;
    struct ledger *once;
    uint32_t written; /* keys of @once */
    PGconn *conn;     /* NULL, or to the running server */
};

static void start(struct traveller *t, struct scenario *s, const char *prefix, const char *setting)
{
    cluster_start(&s->cluster, &(struct cluster_options){.settings = {"raft.spread_stable_ms=0", setting}});
    s->ledger = ledger_create(prefix, KEYS);
    s->load = load_start(&(struct load_config){.cluster = s->cluster.addresses,
        .ledger = s->ledger,
        .groups = s->cluster.groups,
        .writes_per_second = load_rate(3000)});
    assert_true(load_await(s->load, -1, WRITES, AWAIT_MS));
    unsigned copies = s->options.rounds < ROUNDS_MAX ? s->options.rounds : ROUNDS_MAX;
    *t = (struct traveller){.scenario = s, .once = ledger_create("once", (copies + 2) * ONCE)};
}

static bool once_written_rows_exist(struct cluster *c, void *data)
{
    struct traveller *t = data;
    if (t->conn == NULL) {
        t->conn = sql_connect_or_fail(c->database);
    }
    return sql_number_or_fail(t->conn, "SELECT count(*) FROM wb.entry WHERE key LIKE 'once:%%'") ==
           t->written;
}

static void wait_for_once_written_rows(struct traveller *t)
{
    cluster_wait(&t->scenario->cluster, "the keys that were written once are in PostgreSQL", AWAIT_MS,
        once_written_rows_exist, t);
}

/* Copy the data, and flush newer writes to every group. */
static void copy_and_write(struct traveller *t, const char *name)
{
    struct scenario *s = t->scenario;
    struct cluster *c = &s->cluster;
    pg_copy_create(c, name);
    struct group_sums then;
    group_sums_wait(c, &then);
    bad_rows_write(c, t->once, t->written, ONCE);
    t->written += ONCE;
    assert_true(load_await(s->load, -1, WRITES, AWAIT_MS));
    wait_for_once_written_rows(t);
    pass_ms(scenario_random(s, 900)); /* anywhere in the flush's period */
    struct group_sums now;
    group_sums_wait(c, &now);
    for (unsigned group = 0; group < c->groups; group++) {
        assert_true(now.flushed_index[group] > then.flushed_index[group]);
    }
}

enum victims { NO_NODE, A_LEADER, ALL_NODES };

/* Kill PostgreSQL, and start it with the copy @name; its newer data is kept as @away. Kill nodes at the
 * same moment, and start them again. Returns when every group has noticed. */
static void go_back_in_time(struct traveller *t, const char *away, const char *name, enum victims victims)
{
    struct scenario *s = t->scenario;
    struct cluster *c = &s->cluster;
    struct group_sums before;
    group_sums_wait(c, &before);
    unsigned leader = cluster_leader(c, scenario_random(s, c->groups));
    PQfinish(t->conn);
    t->conn = NULL;
    if (victims == ALL_NODES) {
        cluster_kill_everything(c);
    } else {
        cluster_pg_stop(c, true);
    }
    if (victims == A_LEADER) {
        cluster_kill(c, leader);
    }
    pg_copy_swap(c, away, name);
    if (victims == ALL_NODES) {
        cluster_start_again(c, NULL);
    } else {
        cluster_pg_start(c);
    }
    group_sums_wait_rewound(c, &before, AWAIT_MS);
    say("  every group has noticed");
    if (victims == A_LEADER) {
        cluster_restart(c, leader);
    }
}

static void expect_recovery(struct traveller *t)
{
    struct scenario *s = t->scenario;
    struct cluster *c = &s->cluster;
    scenario_stop_load(s);
    group_sums_wait_recovered(c, AWAIT_MS);
    wait_for_once_written_rows(t);
    pg_copy_wait_loads(c);
    verify_all(c, t->once);
    verify_all(c, s->ledger);
    struct group_sums sums;
    group_sums_wait(c, &sums);
    assert_int_equal(sums.lost, 0);
    assert_int_equal(sql_number_or_fail(t->conn, "SELECT lost FROM wb.freshness"), 0);
    PQfinish(t->conn);
    ledger_destroy(t->once);
}

/* Expect @line in the log of a leader of every group. */
static void expect_in_the_logs(struct cluster *c, const char *line)
{
    for (unsigned group = 0; group < c->groups; group++) {
        char name[32];
        snprintf(name, sizeof name, "group=%u ", group);
        bool found = false;
        for (unsigned node = 1; node <= c->nodes; node++) {
            found = found || cluster_log_find(c, node, 0, (const char *const[]){line, name, NULL}) >= 0;
        }
        assert_true(found);
    }
}

SCENARIO_DEFAULTS(.rounds = 3, .groups = "3", .elections = true);

SCENARIO(an_older_database_is_brought_up_to_date)
{
    struct scenario *s = *state;
    struct traveller t;
    start(&t, s, "older", NULL);
    for (unsigned round = 1; round <= s->options.rounds && round <= ROUNDS_MAX; round++) {
        char copy[32];
        char away[32];
        snprintf(copy, sizeof copy, "copy-%u", round);
        snprintf(away, sizeof away, "away-%u", round);
        static const char *const names[] = {"no node", "a leader", "every node"};
        enum victims victims = (enum victims)((round - 1) % 3);
        say("round %u: PostgreSQL starts with an older copy; %s is killed with it", round, names[victims]);
        copy_and_write(&t, copy);
        go_back_in_time(&t, away, copy, victims);
        wait_for_once_written_rows(&t);
        assert_true(load_await(s->load, -1, WRITES, AWAIT_MS));
    }
    expect_recovery(&t);
    expect_in_the_logs(&s->cluster, "database-back-in-time");
    expect_in_the_logs(&s->cluster, "database-recovered");
    s->passed = true;
}

SCENARIO(the_database_may_go_back_again_during_the_recovery)
{
    struct scenario *s = *state;
    struct traveller t;
    start(&t, s, "chain", NULL);
    copy_and_write(&t, "oldest");
    copy_and_write(&t, "older");
    say("PostgreSQL starts with the newer of two copies, and at once with the older one");
    go_back_in_time(&t, "newest", "older", NO_NODE);
    go_back_in_time(&t, "half-written", "oldest", NO_NODE);
    group_sums_wait_recovered(&s->cluster, AWAIT_MS);
    wait_for_once_written_rows(&t);
    say("PostgreSQL starts with the data that it had at first");
    go_back_in_time(&t, "written-again", "newest", NO_NODE);
    assert_true(load_await(s->load, -1, WRITES, AWAIT_MS));
    expect_recovery(&t);
    s->passed = true;
}

SCENARIO(retained_rows_are_kept_while_the_database_is_away)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    char retention[48];
    snprintf(retention, sizeof retention, "flush.retention_s=%d", RETENTION_S);
    struct traveller t;
    start(&t, s, "away", retention);
    copy_and_write(&t, "copy");
    struct group_sums before;
    group_sums_wait(c, &before);
    PQfinish(t.conn);
    t.conn = NULL;
    say("PostgreSQL is stopped for %d s; flushed rows are retained for %d s", AWAY_S, RETENTION_S);
    cluster_pg_stop(c, true);
    pg_copy_swap(c, "newest", "copy");
    pass_ms(AWAY_S * 1000);
    cluster_pg_start(c);
    group_sums_wait_rewound(c, &before, AWAIT_MS);
    assert_true(load_await(s->load, -1, WRITES, AWAIT_MS));
    expect_recovery(&t);
    s->passed = true;
}
