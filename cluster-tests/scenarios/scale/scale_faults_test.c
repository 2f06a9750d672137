/* Leaders die at each step of moves and splits, a node misses splits, and one loses its folder.
 *
 *     scale_faults_test --rounds 100 */
#include <inttypes.h>

#include "cluster-tests/harness/clients/witnesses.h"
#include "cluster-tests/harness/scaling.h"
#include "proto/base/clock.h"

enum { SPLITS_OF_A_CLUSTER = 12, WRITES_FOR_A_SNAPSHOT = 400, SCALE_MS = 30000, AWAIT_MS = 90000 };

SCENARIO_DEFAULTS(.rounds = 6, .elections = true);

/* A node that holds a group, at random. */
static unsigned draw_holder(struct scenario *s)
{
    struct wbcache_status *status = cluster_status(&s->cluster);
    assert_non_null(status);
    const struct wbcache_group_nodes *row =
        wbcache_group_nodes(status, scenario_random(s, s->cluster.groups));
    unsigned node = (unsigned)row->voters.ids[scenario_random(s, (unsigned)row->voters.n)];
    wbcache_status_free(status);
    return node;
}

SCENARIO(moves_end_although_their_leaders_die)
{
    static const char *const steps[] = {"add", "standby", "voter", "remove"};
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    scaling_start(c, "2");
    cluster_grow(c, 5);
    cluster_scale(c, 2);
    struct witnesses *w = witnesses_start(s, 2);
    for (unsigned round = 0; round < s->options.rounds; round++) {
        const char *step = steps[round % (sizeof steps / sizeof *steps)];
        unsigned drained = draw_holder(s);
        say("round %u: node %u is drained, and a leader dies after the entry '%s'", round + 1, drained, step);
        scaling_doom_leader(c, step, false);
        members_expect(c, 0, "*", "node drain %u --no-wait", drained);
        unsigned dead = scaling_await_death(c);
        uint64_t died_ms = clock_boot_ms();
        witnesses_await(w);
        cluster_restart(c, dead);
        scaling_await_rest(c);
        say("  at rest %" PRIu64 " ms after the death", clock_boot_ms() - died_ms);
        members_expect(c, 0, "*is up*", "node undrain %u", drained);
        witnesses_judge(w);
    }
    cluster_wait_compared(c);
    witnesses_end(w);
    s->passed = true;
}

static void kill_in_a_split(struct scenario *s, struct witnesses *w, unsigned round, bool all)
{
    static const char *const steps[] = {"split-wanted", "split-applied", "split-seeded"};
    enum { STEPS = sizeof steps / sizeof *steps };
    struct cluster *c = &s->cluster;
    say("round %u: %s at '%s'", round + 1, all ? "all nodes die" : "the leader dies", steps[round % STEPS]);
    scaling_doom_leader(c, steps[round % STEPS], all);
    struct wbcache *cache = cluster_open_cache(c, SCALE_MS);
    (void)wbcache_scale(cache, c->groups + 1, 0, NULL); /* the answer may be lost with the nodes */
    wbcache_close(cache);
    scaling_await_death(c);
    if (all) {
        for (unsigned node = 1; node <= c->nodes; node++) {
            cluster_kill(c, node); /* returns when the process is gone */
        }
    } else {
        witnesses_await(w);
    }
    cluster_start_again(c, NULL);
    c->groups++;
    scaling_await_rest(c);
    cluster_wait_compared(c);
    witnesses_judge(w);
}

static void kill_in_splits(struct scenario *s, bool all)
{
    struct cluster *c = &s->cluster;
    for (unsigned round = 0; round < s->options.rounds;) {
        cluster_end(c, false);
        scaling_start(c, "1");
        cluster_scale(c, 1);
        struct witnesses *w = witnesses_start(s, SPLITS_OF_A_CLUSTER);
        do {
            kill_in_a_split(s, w, round++, all);
        } while (round < s->options.rounds && round % SPLITS_OF_A_CLUSTER != 0);
        witnesses_end(w);
    }
}

SCENARIO(splits_end_although_the_leader_dies)
{
    struct scenario *s = *state;
    kill_in_splits(s, false);
    s->passed = true;
}

SCENARIO(splits_end_although_all_nodes_die)
{
    struct scenario *s = *state;
    kill_in_splits(s, true);
    s->passed = true;
}

SCENARIO(a_node_that_missed_two_splits_returns_by_snapshots)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    scaling_start(c, "1");
    cluster_scale(c, 1);
    struct witnesses *w = witnesses_start(s, 4);
    cluster_kill(c, 3);
    members_expect(c, 4, "*do not answer: 3.*", "scale --groups 3");
    members_expect(c, 0, "*", "scale --groups 3 --force --no-wait");
    c->groups = 3;
    cluster_wait_ready(c);
    assert_true(load_await(s->load, -1, WRITES_FOR_A_SNAPSHOT, AWAIT_MS));
    long place = cluster_log_place(c, 3);
    cluster_restart(c, 3);
    scaling_await_rest(c);
    cluster_wait_compared(c);
    long started = cluster_log_wait(c, 3, place, WORDS(" started "));
    assert_true(cluster_log_find(c, 3, started, WORDS(" restored ", "group=0 ")) >= 0);
    say("node 3 is needed for each majority");
    cluster_kill(c, 1);
    witnesses_await(w);
    witnesses_end(w);
    s->passed = true;
}

SCENARIO(an_emptied_node_gets_its_groups_and_its_votes_back)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    scaling_start(c, "2");
    cluster_grow(c, 6);
    cluster_scale(c, 6);
    struct witnesses *w = witnesses_start(s, 6);
    for (unsigned round = 0; round < s->options.rounds; round++) {
        unsigned emptied = 1 + (unsigned)((s->options.seed + round) % 6);
        say("round %u: node %u loses its folder", round + 1, emptied);
        cluster_kill(c, emptied);
        cluster_empty_folder(c, emptied);
        witnesses_await(w);
        cluster_restart(c, emptied);
        members_expect(c, 0, "*is a voter*", "ready %u", emptied);
        say("another zone fails, so its votes are needed");
        unsigned first_of_zone = 1 + emptied % 3;
        cluster_kill(c, first_of_zone);
        cluster_kill(c, first_of_zone + 3);
        witnesses_await(w);
        cluster_start_again(c, NULL);
        scaling_await_rest(c);
        witnesses_judge(w);
    }
    cluster_wait_compared(c);
    witnesses_end(w);
    s->passed = true;
}
