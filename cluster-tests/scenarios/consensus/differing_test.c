/* A node that stores wrong values is named in the logs and by `wbclient status`, as a follower and as a
 * leader; what they advise ends it. */
#include "cluster-tests/harness/scenario.h"

#include <stdio.h>
#include <string.h>

#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/verify.h"

enum { ODD = 2, KEYS = 12 /* some in each group */, AWAIT_MS = 60000 };

/* Leaders are spread, so the node leads one group and follows in the others. */
static void expect_odd_node_named(struct cluster *c)
{
    program_wbclient_wait(c, "status",
        WORDS("REPLICAS DIFFER: group 0 at index ", "reported by node 2 against leader",
            "Node 2 is the odd one: a majority", "reported by nodes 1, 3 against leader 2",
            "Node 2 is the odd one: all its followers", "move its data folder aside"));
}

/* Write other keys until the node has the wrong values in its snapshots. Its log has the right ones. */
static void write_until_snapshots(struct scenario *s)
{
    struct cluster *c = &s->cluster;
    long place = cluster_log_place(c, ODD);
    struct ledger *other = ledger_create("other", KEYS);
    s->load = load_start(&(struct load_config){.cluster = c->addresses,
        .ledger = other,
        .groups = c->groups,
        .shared_keys = true,
        .value_bytes = 8192,
        .writes_per_second = 300});
    for (unsigned group = 0; group < c->groups; group++) {
        char event[32];
        snprintf(event, sizeof event, " snapshot group=%u ", group);
        cluster_log_wait(c, ODD, place, WORDS(event));
    }
    scenario_stop_load(s);
    ledger_destroy(other);
}

SCENARIO_DEFAULTS(.groups = "3");

SCENARIO(a_replica_that_differs_is_named_until_its_folder_is_emptied)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(
        c, &(struct cluster_options){.settings = {"raft.state_check_ms=500", "flush.age_ms=3600000",
                                         "raft.spread_stable_ms=500", "raft.snapshot_log_bytes=262144"}});
    cluster_stop_node(c, ODD);
    cluster_start_node(c, ODD, &(struct cluster_options){.wbnode = WBNODE_WRONG_VALUE});
    cluster_wait_compared(c);

    say("node 2 flips a bit in some values");
    s->ledger = ledger_create("wrong", KEYS);
    write_each(c, s->ledger, AWAIT_MS);
    cluster_log_wait(c, ODD, 0, WORDS(" replicas-differ ", "group=", "index=", "move its data folder aside"));
    cluster_log_wait(c, 1, 0, WORDS(" replicas-differ ", "leader=2 "));
    write_until_snapshots(s);
    expect_odd_node_named(c);

    say("a restart without the defect does not help");
    cluster_stop_node(c, ODD);
    cluster_start_node(c, ODD, &(struct cluster_options){.wbnode = WBNODE});
    cluster_log_wait(c, ODD, cluster_log_place(c, ODD), WORDS(" replicas-differ "));

    say("an empty folder does");
    cluster_stop_node(c, ODD);
    cluster_empty_folder(c, ODD);
    cluster_start_again(c, NULL);
    cluster_wait_compared(c);
    verify_all(c, s->ledger);
    char output[8192];
    program_wbclient(c, WORDS("status"), output, sizeof output); /* not 0 while a leader moves */
    assert_non_null(strstr(output, "leader"));
    assert_null(strstr(output, "DIFFER"));
    s->passed = true;
}
