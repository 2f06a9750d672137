/* A leader that was stopped with SIGSTOP, and continues after another one was elected, never answers a
 * read with an old value: one that is older than what the new leader acknowledged before the read was
 * sent.
 *
 * There are two ways, in turn. In the first, the leader is busy with reads when it is stopped, and finds
 * more of them when it continues. But it also finds the new leader's messages, which make it step down. So
 * in the second way, its peers crash while it is stopped. They elect a leader after their restart, and
 * cannot connect to the old one before it continues. Only the lease then keeps it from answering: a node
 * without the lease check returns old values. */
#include <inttypes.h>
#include <signal.h>

#include "cluster-tests/harness/clients/old_leader.h"
#include "cluster-tests/harness/scenario.h"

enum {
    CONNECTIONS = 48,
    READS_BEFORE = 400, /* on each connection */
    READS_MEANWHILE = 4,
    BUSY_MAX_MS = 40, /* how long the leader answers these reads before it is stopped */
    WAIT_MS = 4000,
    TRIES_MAX = 20,
};

/* Else the leader may change between finding it and asking it. */
#define NO_SPREADING "raft.spread_stable_ms=0"

static void stop_a_busy_leader(struct scenario *s, struct old_leader *o, unsigned leader)
{
    old_leader_ask(o, READS_BEFORE);
    pass_ms(scenario_random(s, BUSY_MAX_MS));
    assert_int_equal(kill(o->cluster->pids[leader], SIGSTOP), 0);
}

static void stop_a_leader_and_crash_its_peers(struct cluster *c, unsigned leader)
{
    assert_int_equal(kill(c->pids[leader], SIGSTOP), 0);
    for (unsigned node = 1; node <= c->nodes; node++) {
        if (node != leader) {
            assert_int_equal(kill(c->pids[node], SIGKILL), 0);
        }
    }
    for (unsigned node = 1; node <= c->nodes; node++) {
        if (node != leader) {
            cluster_restart(c, node);
        }
    }
}

/* Returns the number of old answers. */
static uint64_t replace_the_leader(struct scenario *s, struct old_leader *o, bool crash_peers)
{
    struct cluster *c = o->cluster;
    uint64_t asked_before = o->asked, ok_before = o->ok, old_before = o->old;
    old_leader_write(o, 0);
    unsigned leader = cluster_leader(c, o->group);
    cluster_refresh(c); /* the tool compares start times, so the pids are those of the nodes */
    old_leader_connect(o, leader, CONNECTIONS);
    old_leader_ask(o, 1);
    old_leader_receive(o, WAIT_MS);
    if (crash_peers) {
        stop_a_leader_and_crash_its_peers(c, leader);
    } else {
        stop_a_busy_leader(s, o, leader);
    }
    old_leader_write(o, leader);
    old_leader_ask(o, READS_MEANWHILE);
    assert_int_equal(kill(c->pids[leader], SIGCONT), 0);
    old_leader_receive(o, WAIT_MS);
    old_leader_disconnect(o);
    say("  node %u was stopped%s, and replaced: %" PRIu64 " reads, %" PRIu64
        " answered with a value, %" PRIu64 " with an old one",
        leader, crash_peers ? ", its peers crashed" : "", o->asked - asked_before, o->ok - ok_before,
        o->old - old_before);
    assert_true(o->ok > ok_before); /* while it led */
    old_leader_expect_recovery(o, leader);
    return o->old - old_before;
}

SCENARIO_DEFAULTS(.rounds = 2, .elections = true);

SCENARIO(a_replaced_leader_never_returns_an_old_value)
{
    struct scenario *s = *state;
    cluster_start(&s->cluster, &(const struct cluster_options){.settings = {NO_SPREADING}});
    struct old_leader o;
    old_leader_init(&o, &s->cluster, scenario_random(s, s->cluster.groups));
    for (unsigned round = 0; round < s->options.rounds; round++) {
        if (replace_the_leader(s, &o, round % 2 == 1) > 0) {
            fail_msg("%s", o.problem);
        }
    }
    s->passed = true;
}

SCENARIO(without_the_lease_check_a_replaced_leader_returns_old_values)
{
    struct scenario *s = *state;
    cluster_start(&s->cluster,
        &(const struct cluster_options){.wbnode = WBNODE_WITHOUT_LEASE, .settings = {NO_SPREADING}});
    struct old_leader o;
    old_leader_init(&o, &s->cluster, scenario_random(s, s->cluster.groups));
    unsigned tries = 0;
    while (replace_the_leader(s, &o, true) == 0) {
        if (++tries == TRIES_MAX) {
            fail_msg("no old value was seen in %u tries: the test proves nothing", tries);
        }
    }
    say("as expected: %s", o.problem);

    say("with quorum_reads it does not matter that the lease never ends, as on a paused virtual machine");
    for (unsigned node = 1; node <= s->cluster.nodes; node++) {
        cluster_kill(&s->cluster, node);
    }
    cluster_start_again(&s->cluster, &(const struct cluster_options){.settings = {"quorum_reads=true"}});
    for (unsigned round = 0; round < 2; round++) {
        assert_int_equal(replace_the_leader(s, &o, true), 0);
    }
    s->passed = true;
}
