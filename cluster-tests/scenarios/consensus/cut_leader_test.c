/* A leader that is cut off from the other nodes, but not from its clients, never answers a read with an
 * old value: it stops answering before another leader can acknowledge a write. A node without the lease
 * check does return old values, which proves that the test would find them. Needs root, because each node
 * runs in its own network namespace.
 *
 * There are two ways, in turn. The leader is cut off and read all the time, while the others elect a new
 * one and write there. Or it is stopped with SIGSTOP before it is cut off, and continued when there is a
 * new leader. */
#include <inttypes.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>

#include "cluster-tests/harness/netns.h"
#include "cluster-tests/harness/clients/old_leader.h"
#include "cluster-tests/harness/scenario.h"

enum {
    CONNECTIONS = 6,
    UNANSWERED_MAX = 4, /* reads on each connection */
    STEADY_MS = 300,
    TURN_MS = 5,
    WRITES_AFTER = 40, /* by the new leader while the old one is read */
    BETWEEN_WRITES_MS = 20,
    WAIT_MS = 4000,
    TRIES_MAX = 20,
    EXIT_SKIPPED = 77,
};

struct reader {
    struct old_leader *o;
    atomic_bool stop;
    pthread_t thread;
};

static bool node_keeps_up(const struct old_leader *o)
{
    for (unsigned i = 0; i < o->n_connections; i++) {
        if (pinned_waiting(o->connections[i]) >= UNANSWERED_MAX) {
            return false;
        }
    }
    return true;
}

static void *read_all_the_time(void *data)
{
    struct reader *r = data;
    while (!atomic_load(&r->stop)) {
        if (node_keeps_up(r->o)) {
            old_leader_ask(r->o, 1);
        }
        pinned_poll(r->o->connections, r->o->n_connections, TURN_MS);
    }
    old_leader_receive(r->o, WAIT_MS);
    return NULL;
}

static void cut_the_leader(struct old_leader *o, unsigned leader)
{
    struct reader r = {.o = o};
    assert_int_equal(pthread_create(&r.thread, NULL, read_all_the_time, &r), 0);
    pass_ms(STEADY_MS);
    cluster_cut(o->cluster, leader);
    for (unsigned i = 0; i < WRITES_AFTER; i++) {
        old_leader_write(o, leader);
        pass_ms(BETWEEN_WRITES_MS);
    }
    atomic_store(&r.stop, true);
    pthread_join(r.thread, NULL);
}

static void stop_and_cut_the_leader(struct old_leader *o, unsigned leader)
{
    struct cluster *c = o->cluster;
    cluster_refresh(c); /* the tool compares start times, so the pid is that of the node */
    old_leader_ask(o, 1);
    old_leader_receive(o, WAIT_MS);
    assert_int_equal(kill(c->pids[leader], SIGSTOP), 0);
    cluster_cut(c, leader);
    old_leader_write(o, leader);
    old_leader_ask(o, 1);
    assert_int_equal(kill(c->pids[leader], SIGCONT), 0);
    old_leader_receive(o, WAIT_MS);
}

/* Returns false when no read was answered: leaders are spread over the nodes again after one came back, so
 * it may have led no longer. */
static bool replace_once(struct old_leader *o, bool stopped)
{
    uint64_t asked_before = o->asked, ok_before = o->ok, old_before = o->old;
    old_leader_write(o, 0);
    unsigned leader = cluster_leader(o->cluster, o->group);
    old_leader_connect(o, leader, CONNECTIONS);
    if (stopped) {
        stop_and_cut_the_leader(o, leader);
    } else {
        cut_the_leader(o, leader);
    }
    old_leader_disconnect(o);
    bool answered = o->ok > ok_before;
    say("  node %u was %scut off and replaced: %" PRIu64 " reads, %" PRIu64 " answered with a value, %" PRIu64
        " with an old one",
        leader, stopped ? "stopped, " : "", o->asked - asked_before, o->ok - ok_before, o->old - old_before);
    cluster_heal(o->cluster, leader);
    old_leader_expect_recovery(o, leader);
    return answered;
}

/* Returns the number of old answers. */
static uint64_t replace_the_leader(struct old_leader *o, bool stopped)
{
    uint64_t old_before = o->old;
    for (unsigned tries = 0; !replace_once(o, stopped); tries++) {
        assert_in_range(tries, 0, TRIES_MAX);
    }
    return o->old - old_before;
}

static void start(struct scenario *s, struct old_leader *o, const char *wbnode)
{
    cluster_start(&s->cluster, &(const struct cluster_options){.netns = true, .wbnode = wbnode});
    netns_enter(s->cluster.netns);
    old_leader_init(o, &s->cluster, scenario_random(s, s->cluster.groups));
}

static int leave_and_tear_down(void **state)
{
    netns_leave();
    return scenario_teardown(state);
}

SCENARIO_DEFAULTS(.rounds = 2, .elections = true);

TEST_WITH(an_isolated_leader_never_returns_an_old_value, scenario_setup, leave_and_tear_down)
{
    struct scenario *s = *state;
    struct old_leader o;
    start(s, &o, NULL);
    for (unsigned round = 0; round < s->options.rounds; round++) {
        if (replace_the_leader(&o, round % 2 == 1) > 0) {
            fail_msg("%s", o.problem);
        }
    }
    s->passed = true;
}

/* The leader is stopped in every try. One that is only cut off rarely returns an old value, even without
 * the lease check: libraft's leader steps down an election timeout after it last heard from a majority,
 * and the followers need about as long to elect another one. */
TEST_WITH(without_the_lease_check_an_isolated_leader_returns_old_values, scenario_setup, leave_and_tear_down)
{
    struct scenario *s = *state;
    struct old_leader o;
    start(s, &o, WBNODE_WITHOUT_LEASE);
    unsigned tries = 0;
    while (replace_the_leader(&o, true) == 0) {
        if (++tries == TRIES_MAX) {
            fail_msg("no old value was seen in %u tries: the test proves nothing", tries);
        }
    }
    say("as expected: %s", o.problem);
    s->passed = true;
}

int main(int argc, char **argv)
{
    char why[160];
    if (!netns_available(why, sizeof why)) {
        printf("skipped: %s\n", why);
        return EXIT_SKIPPED;
    }
    return scenario_main(argc, argv);
}
