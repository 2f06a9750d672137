/* The clock of node 2 is an hour ahead, and it becomes the leader of a group in which nobody writes. */
#include "cluster-tests/harness/scenario.h"

#include "cluster-tests/harness/program.h"

enum { SKEWED = 2, WAIT_MS = 60000, NOT_FOUND = 1 };

static int wbclient_get(struct cluster *c, const char *key)
{
    char output[256];
    return program_wbclient(c, (const char *const[]){"get", key, NULL}, output, sizeof output);
}

static void set_with_expiry(struct cluster *c, const char *key, const char *seconds)
{
    char output[256];
    program_wbclient_or_fail(
        c, (const char *const[]){"--flushed", "set", key, "v", "ex", seconds, NULL}, output, sizeof output);
}

/* Group 1 has the keys with the tag {c}, and is at home on node 2. */
static bool skewed_node_leads(struct cluster *c, void *data)
{
    return cluster_leader(c, 1) == SKEWED;
}

SCENARIO_DEFAULTS(.rounds = 1, .groups = "3");

SCENARIO(one_wrong_clock_expires_nothing_and_a_real_stop_does)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(
        c, &(struct cluster_options){.wbnode = WBNODE_SKEWED, .settings = {"raft.spread_stable_ms=500"}});
    cluster_stop_node(c, SKEWED);
    set_with_expiry(c, "{c}long", "1800");
    cluster_restart(c, SKEWED);
    cluster_wait_caught_up(c, SKEWED);
    say("node 2 starts again, and finds no entry that is newer than its own log");
    cluster_restart(c, SKEWED);
    cluster_wait(c, "node 2 leads group 1", WAIT_MS, skewed_node_leads, NULL);
    assert_int_equal(wbclient_get(c, "{c}long"), 0);
    set_with_expiry(c, "{c}short", "2");

    say("all nodes are away for longer than the short key lives; then two start, and the third");
    for (unsigned node = 1; node <= c->nodes; node++) {
        cluster_kill(c, node);
    }
    pass_ms(2000);
    for (unsigned node = 1; node <= c->nodes; node++) {
        cluster_restart(c, node);
        if (node >= SKEWED) {
            cluster_wait(c, "node 2 leads group 1", WAIT_MS, skewed_node_leads, NULL);
            assert_int_equal(wbclient_get(c, "{c}short"), NOT_FOUND);
            assert_int_equal(wbclient_get(c, "{c}long"), 0);
        }
    }
    cluster_log_wait(c, SKEWED, 0, (const char *const[]){"clock-off", "peers=", NULL});
    s->passed = true;
}
