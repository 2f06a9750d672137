/* Increments through the cache and in SQL meet in ten rows, and events are appended beside them, while
 * leaders are killed and connections to PostgreSQL are cut. The sums are exact, each event is there once and
 * in order, and no PostgreSQL transaction has only a part of a MULTI.
 *
 * Each round has 2000 visits, one killed leader, one connection that is cut when PostgreSQL has answered
 * COMMIT, and one that is cut before COMMIT has reached PostgreSQL. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>

#include "cluster-tests/harness/tables/visitors.h"
#include "flush/pg/test/pg_proxy.h"
#include "proto/slot.h"

enum { PAGES = 10, ROUND_VISITS = 2000, FAULT_VISITS = 500 };

struct storm {
    struct scenario *scenario;
    struct cluster *cluster;
    struct pg_proxy *proxy; /* between the nodes and PostgreSQL */
    PGconn *conn;
    struct visitors *visitors;
    unsigned group; /* which the round's faults hit */
    struct pg_fault fault;
    uint16_t armed_port;
};

/* ---- The cluster ---- */

static bool maps_are_acquired(struct cluster *c, void *conn)
{
    /* Without fence heartbeats, only a flush makes a group look at the mappings. */
    struct wbcache *cache = cluster_open_cache(c, VISITORS_WAIT_MS);
    for (const char *key = "abcdefghijklmnopqrstuvwxyz"; *key != '\0'; key++) {
        assert_int_equal(wbcache_set(cache, key, 1, "", 0, NULL), WBCACHE_OK);
    }
    assert_int_equal(wbcache_flush(cache), WBCACHE_OK);
    wbcache_close(cache);
    return sql_number_or_fail(conn, "SELECT count(*) FROM wb.maps WHERE acquired") == 2;
}

static void start_with_proxy(struct storm *t, const char *groups)
{
    struct cluster *c = t->cluster;
    cluster_start(c, &(struct cluster_options){.groups = groups, .wbnode = "true", .no_wait = true});
    t->conn = sql_connect_or_fail(c->database);
    t->proxy = pg_proxy_start(NULL, (uint16_t)strtoul(PQport(t->conn), NULL, 10));
    assert_non_null(t->proxy);
    char database[600];
    snprintf(database, sizeof database, "database=%s port=%u", c->database, pg_proxy_port(t->proxy));
    /* There are no fence heartbeats, so each COMMIT is that of a batch. Batches are small, so that many end
     * near a MULTI. */
    cluster_start_again(c, &(struct cluster_options){.wbnode = WBNODE,
                               .settings = {database, "flush.note_ms=60000", "flush.age_ms=20",
                                   "flush.batch_rows=20", "flush.retry_max_ms=200", "raft.spread_stable_ms=0",
                                   "raft.election_timeout_ms=600", "raft.state_check_ms=500",
                                   "raft.snapshot_log_bytes=262144", "redis.request_timeout_ms=60000"}});
    sql_run_or_fail(t->conn,
        VISITORS_TABLES "; INSERT INTO page SELECT generate_series(0, %d - 1);"
                        "CREATE TABLE audit (tx bigint DEFAULT txid_current(), page int, added bigint);"
                        "CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN"
                        " INSERT INTO public.audit (page, added) VALUES (NEW.id, NEW.audited - OLD.audited);"
                        " RETURN NULL; END$$;"
                        "CREATE TRIGGER audit AFTER UPDATE ON page FOR EACH ROW"
                        " WHEN (NEW.audited <> OLD.audited) EXECUTE FUNCTION audit();" VISITORS_MAPS,
        PAGES);
    cluster_wait(c, "all groups have read the mappings", VISITORS_WAIT_MS, maps_are_acquired, t->conn);
}

/* ---- Faults ---- */

/* Arm the fault on the group's flush connection, and again whenever an election has replaced that. */
static bool fault_has_fired(struct cluster *c, void *data)
{
    (void)c;
    struct storm *t = data;
    uint16_t port = (uint16_t)sql_number_or_fail(t->conn,
        "SELECT client_port FROM pg_stat_activity WHERE application_name || ' ' LIKE '%%group=%u %%'"
        " ORDER BY backend_start DESC LIMIT 1",
        t->group);
    if (t->armed_port != 0 && pg_proxy_status(t->proxy).fired) {
        return true;
    }
    if (port != 0 && port != t->armed_port) {
        pg_proxy_arm_port(t->proxy, port, &t->fault);
        visitors_admit(t->visitors, t->armed_port == 0 ? FAULT_VISITS : PAGES);
        t->armed_port = port;
    }
    return false;
}

static void cause_under_load(struct storm *t, struct pg_fault fault)
{
    t->fault = fault;
    t->armed_port = 0;
    cluster_wait(t->cluster, "the connection is cut", VISITORS_WAIT_MS, fault_has_fired, t);
}

static const struct pg_fault lost_answer = {
    .place = PG_FAULT_AFTER_TAG, .from = PG_SERVER, .tag = "COMMIT", .drop = true, .cut = true};

static pid_t doomed_pid;

/* In the proxy's thread. */
static void kill_doomed(uint8_t *message, size_t len)
{
    (void)message;
    (void)len;
    kill(doomed_pid, SIGKILL);
}

static void kill_a_leader(struct storm *t, bool at_commit)
{
    unsigned leader = cluster_leader(t->cluster, t->group);
    visitors_avoid(t->visitors, leader);
    doomed_pid = t->cluster->pids[leader];
    assert_true(doomed_pid > 0);
    if (at_commit) {
        struct pg_fault fault = lost_answer;
        fault.edit = kill_doomed;
        cause_under_load(t, fault);
    } else {
        visitors_admit(t->visitors, FAULT_VISITS);
        visitors_await(t->visitors, FAULT_VISITS - scenario_random(t->scenario, FAULT_VISITS / 2));
        kill_doomed(NULL, 0);
    }
    cluster_other_leader(t->cluster, t->group, leader);
    visitors_await(t->visitors, 0);
    cluster_restart(t->cluster, leader);
    cluster_wait_caught_up(t->cluster, leader);
    visitors_flush(t->visitors, 0);
    say("  node %u, leader of group %u, was killed %s", leader, t->group,
        at_commit ? "between COMMIT and its answer" : "at a random moment");
}

static void storm_round(struct storm *t, unsigned round)
{
    char key[32];
    snprintf(key, sizeof key, "page:{%u}", scenario_random(t->scenario, PAGES));
    t->group = slot_group(slot_of(bytes_from_text(key)), t->cluster->groups);
    say("round %u", round);
    kill_a_leader(t, round % 2 == 1);
    cause_under_load(t, lost_answer);
    visitors_flush(t->visitors, 0);
    cause_under_load(t, (struct pg_fault){.place = PG_FAULT_AFTER_MESSAGE,
                            .from = PG_CLIENT,
                            .position = 2 + scenario_random(t->scenario, 6),
                            .cut = true});
    visitors_flush(t->visitors, round * ROUND_VISITS - visitors_admitted(t->visitors));
}

/* ---- The tests ---- */

static void expect_whole_transactions(struct storm *t)
{
    int64_t audited = sql_number_or_fail(t->conn, "SELECT sum(audited) FROM page");
    assert_true(audited > visitors_admitted(t->visitors) / 4);
    assert_int_equal(
        sql_number_or_fail(t->conn,
            "SELECT count(*) FROM (SELECT tx, page, sum(added) AS n FROM audit GROUP BY 1, 2) AS a"
            " FULL JOIN (SELECT tx, page, count(*) AS n FROM page_view WHERE audit GROUP BY 1, 2) AS e"
            " USING (tx, page) WHERE a.n IS DISTINCT FROM e.n"),
        0);
    say("  each of %" PRId64 " MULTIs had its increment and its event in one transaction", audited);
}

static void run_storm(struct scenario *s, const char *groups, bool plain)
{
    struct storm t = {.scenario = s, .cluster = &s->cluster};
    start_with_proxy(&t, groups);
    t.visitors = visitors_start(t.cluster, &(struct visitors_options){.pages = PAGES,
                                               .visits_max = s->options.rounds * ROUND_VISITS,
                                               .plain = plain,
                                               .also_in_sql = true});
    for (unsigned round = 1; round <= s->options.rounds; round++) {
        storm_round(&t, round);
    }
    visitors_expect_exact(t.visitors, t.conn, 0);
    if (plain) {
        expect_whole_transactions(&t);
    }
    for (unsigned node = 1; node <= t.cluster->nodes; node++) {
        assert_true(cluster_log_find(t.cluster, node, 0, WORDS(" replicas-differ ")) < 0);
    }
    visitors_stop(t.visitors);
    PQfinish(t.conn);
    cluster_end(t.cluster, s->options.keep);
    pg_proxy_stop(t.proxy);
    s->passed = true;
}

SCENARIO_DEFAULTS(.rounds = 2);

SCENARIO(visits_through_the_library_count_once)
{
    run_storm(*state, "3", false);
}

SCENARIO(visits_through_the_plain_port_count_once)
{
    run_storm(*state, "1", true);
}
