/* A node that PostgreSQL refuses hands its group over, and gets it back when it is let in again. While
 * PostgreSQL is away for all nodes, and when it returns, no group moves. */
#include <stdio.h>

#include "cluster-tests/harness/scenario.h"
#include "cluster-tests/harness/sql.h"

enum { NODE = 2, GROUP = 1 /* whose home it is */, WAIT_MS = 30000, STABLE_MS = 300 };

static bool is_at_home(struct cluster *c, void *data)
{
    return cluster_leader(c, GROUP) == NODE;
}

static void wait_for_all_to_log(struct cluster *c, const long *places, const char *event)
{
    for (unsigned node = 1; node <= c->nodes; node++) {
        cluster_log_wait(c, node, places[node], WORDS(event));
    }
}

SCENARIO_DEFAULTS(.rounds = 1, .groups = "3");

SCENARIO(groups_move_only_to_where_the_database_is)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, &(const struct cluster_options){.settings = {"raft.spread_stable_ms=300"}});
    PGconn *sql = sql_connect_or_fail(c->database);
    sql_run_or_fail(sql, "CREATE ROLE other LOGIN SUPERUSER PASSWORD 'right'");
    char setting[sizeof c->database + 64];
    snprintf(setting, sizeof setting, "database=%s user=other password=right", c->database);
    cluster_stop_node(c, NODE);
    cluster_start_node(c, NODE, &(const struct cluster_options){.settings = {setting}});
    cluster_wait(c, "the group is at home", WAIT_MS, is_at_home, NULL);
    cluster_wait_flush_state(c, GROUP, "active", WAIT_MS);

    say("the password of node %d is wrong from now on; its connection for loads stays open", NODE);
    long place = cluster_log_place(c, NODE);
    sql_run_or_fail(sql, "ALTER ROLE other PASSWORD 'changed'");
    sql_run_or_fail(sql, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                         " WHERE usename = 'other' AND application_name LIKE '%%group=%%'");
    cluster_log_wait(c, NODE, place, WORDS("database-unreachable", "28P01"));
    cluster_other_leader(c, GROUP, NODE);
    cluster_wait_flush_state(c, GROUP, "active", WAIT_MS);
    place = cluster_log_place(c, NODE);
    pass_ms(4 * STABLE_MS);
    assert_int_equal(cluster_log_find(c, NODE, place, WORDS("gate-open")), -1);

    say("the password is right again");
    sql_run_or_fail(sql, "ALTER ROLE other PASSWORD 'right'");
    PQfinish(sql);
    cluster_wait(c, "the group is at home again", WAIT_MS, is_at_home, NULL);

    say("PostgreSQL stops, and starts again");
    long places[CLUSTER_NODES_MAX + 1] = {0};
    for (unsigned node = 1; node <= c->nodes; node++) {
        places[node] = cluster_log_place(c, node);
    }
    cluster_pg_stop(c, false);
    wait_for_all_to_log(c, places, "database-unreachable");
    cluster_pg_start(c);
    wait_for_all_to_log(c, places, "database-reachable");
    for (unsigned node = 1; node <= c->nodes; node++) {
        assert_int_equal(cluster_log_find(c, node, places[node], WORDS("spread group=")), -1);
    }
    s->passed = true;
}
