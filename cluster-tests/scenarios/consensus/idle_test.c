/* A cluster with nothing to do does nothing. With --groups N it only measures. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>

#include "cluster-tests/harness/verify.h"

/* An idle node wakes up some 100 times a second: 20 heartbeats in each of three groups, and their timers.
 * The bound is on that and not on the CPU time, which depends on the machine. */
enum { KEYS = 100, WAIT_MS = 30000, WAKEUPS_PER_SECOND_MAX = 200, SPINNING_PER_CENT = 20 };

static const char *groups; /* --groups */

static bool leaders_are_spread(struct cluster *c, void *data)
{
    struct wbcache_status *status = cluster_status(c);
    unsigned led[CLUSTER_NODES_MAX + 1] = {0}, node = 0;
    bool spread = status != NULL;
    for (unsigned group = 0; spread && group < c->groups; group++) {
        spread = cluster_leader_of(status, group, &node) != NULL && ++led[node] <= c->groups / c->nodes + 1;
    }
    wbcache_status_free(status);
    return spread;
}

SCENARIO_DEFAULTS(.seconds = 5, .groups = "3", .elections = true);

SCENARIO(an_idle_node_sleeps)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, &(struct cluster_options){.groups = groups});
    if (groups != NULL) {
        cluster_wait(c, "spread leaders", 4 * WAIT_MS, leaders_are_spread, NULL);
    }
    s->ledger = ledger_create("idle", KEYS);
    write_each(c, s->ledger, WAIT_MS);
    cluster_wait_clean(c, WAIT_MS);
    pass_ms(5000); /* leaders may be spread now */
    cluster_wait_clean(c, WAIT_MS);
    wbcache_close(c->control); /* the last client */
    c->control = NULL;

    unsigned seconds = s->options.seconds == 0 ? 1 : s->options.seconds;
    say("everything is flushed, and there are no clients for %u s", seconds);
    uint64_t cpu_ms[CLUSTER_NODES_MAX + 1];
    uint64_t wakeups[CLUSTER_NODES_MAX + 1];
    for (unsigned node = 1; node <= c->nodes; node++) {
        cpu_ms[node] = process_cpu_ms(c->pids[node]);
        wakeups[node] = process_wakeups(c->pids[node]);
    }
    pass_ms(seconds * 1000);
    for (unsigned node = 1; node <= c->nodes; node++) {
        uint64_t used_ms = process_cpu_ms(c->pids[node]) - cpu_ms[node];
        uint64_t woken = process_wakeups(c->pids[node]) - wakeups[node];
        say("  node %u woke up %" PRIu64 " times a second and used %" PRIu64 ".%" PRIu64 " %% of a core",
            node, woken / seconds, used_ms / seconds / 10, used_ms / seconds % 10);
        if (groups == NULL) {
            assert_in_range(woken, 1, (uint64_t)seconds * WAKEUPS_PER_SECOND_MAX);
            assert_in_range(used_ms, 0, (uint64_t)seconds * 10 * SPINNING_PER_CENT);
        }
    }
    verify_all(c, s->ledger);
    s->passed = true;
}

int main(int argc, char **argv)
{
    groups = scenario_take_option(&argc, argv, "--groups");
    return scenario_main(argc, argv);
}
