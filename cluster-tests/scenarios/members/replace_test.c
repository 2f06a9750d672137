/* Dead nodes are replaced under load, and leaders die in the middle of changes. */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "cluster-tests/harness/members.h"

enum { NODES = 4, AWAIT_MS = 90000 };

/* Those that are left when the dead ones have gone. */
static const unsigned survivors[NODES] = {1, 3, 4, 7};
/* Each kind of log entry that changes a group: see dying_leader.c. */
enum change { CHANGE_VOTER, CHANGE_SPARE, CHANGE_STANDBY, CHANGE_ADD, CHANGE_REMOVE, CHANGES };
static const char *const change_names[CHANGES] = {"voter", "spare", "standby", "add", "remove"};
static char die_stem[64];

static void replace_one_of_three(struct scenario *s)
{
    struct cluster *c = &s->cluster;
    say("node 2 dies with its disk");
    cluster_kill(c, 2);
    cluster_empty_folder(c, 2);
    members_await_writes(s);
    say("node 4 takes its place and its addresses");
    members_expect(c, 4, "*node replace*", "node remove 2");
    members_join(c, 2);
    members_await(c, "1 3 4", "");
    members_expect(c, 4, "*never used again*", "node add 2 --peer a:1 --client a:2 --redis a:3");
    members_await_writes(s);
}

static void replace_two_of_five(struct scenario *s)
{
    struct cluster *c = &s->cluster;
    say("nodes 5 and 6 join, and die");
    members_join(c, 0);
    members_join(c, 0);
    members_await(c, "1 3 4 5 6", "");
    cluster_kill(c, 5);
    cluster_kill(c, 6);
    members_await_writes(s);
    say("they are drained, and node 7 joins: no living voter loses its vote");
    members_expect(c, 4, "*does not answer*", "node drain 1");
    members_expect(c, 0, "*the voters are 1, 3, 4\n", "node drain 5");
    members_expect(c, 0, "*the voters are 1, 3, 4\n", "node drain 6");
    members_join(c, 0);
    members_expect(c, 0, "*is gone*", "node remove 5");
    members_expect(c, 0, "*is gone*", "node remove 6");
    members_await(c, "1 3 4", "7");
    for (unsigned node = 1; node <= c->nodes; node++) {
        for (unsigned i = 0; i < NODES; i++) {
            char demoted[48];
            snprintf(demoted, sizeof demoted, "peer=%u from=voter", survivors[i]);
            assert_true(cluster_log_find(c, node, 0, WORDS("member-change", demoted)) < 0);
        }
    }
    members_await_writes(s);
}

static bool one_has_died(struct cluster *c, void *data)
{
    cluster_refresh(c);
    for (unsigned i = 0; i < NODES; i++) {
        if (c->pids[survivors[i]] == 0) {
            *(unsigned *)data = survivors[i];
            return true;
        }
    }
    return false;
}

/* All survivors but the drained one vote. @absent: a further standby, or 0. */
static void await_target(struct cluster *c, unsigned drained_at, unsigned absent)
{
    char voters[48], standbys[32];
    snprintf(voters, sizeof voters, "%u %u %u", survivors[(drained_at + 1) % NODES],
        survivors[(drained_at + 2) % NODES], survivors[(drained_at + 3) % NODES]);
    int len = snprintf(standbys, sizeof standbys, "%u", survivors[drained_at]);
    if (absent != 0) {
        snprintf(standbys + len, sizeof standbys - (size_t)len, " %u", absent);
    }
    members_await(c, voters, standbys);
}

static void kill_leaders_amid_changes(struct scenario *s)
{
    struct cluster *c = &s->cluster;
    unsigned drained_at = NODES - 1;
    for (unsigned round = 0; round < s->options.rounds; round++) {
        enum change change = round % CHANGES;
        unsigned absent = 100 + round / CHANGES, dead = 0;
        say("round %u: a leader dies after the entry '%s'", round + 1, change_names[change]);
        char path[96];
        snprintf(path, sizeof path, "%s.%s", die_stem, change_names[change]);
        assert_int_equal(symlink(c->dir, path), 0);
        if (change == CHANGE_ADD) {
            members_add_absent(c, absent);
        } else if (change == CHANGE_REMOVE) {
            members_expect(c, 0, "*", "node remove %u --no-wait", absent);
        } else {
            members_expect(c, 0, "*", "node undrain %u", survivors[drained_at]);
            drained_at = (drained_at + 1 + scenario_random(s, NODES - 1)) % NODES;
            members_expect(c, 0, "*", "node drain %u --no-wait", survivors[drained_at]);
        }
        cluster_wait(c, "a leader has died", AWAIT_MS, one_has_died, &dead);
        assert_int_not_equal(access(path, F_OK), 0);
        members_await_writes(s);
        cluster_restart(c, dead);
        members_expect(c, 0, "*", "ready %u", dead);
        await_target(c, drained_at, change == CHANGE_ADD ? absent : 0);
    }
}

SCENARIO_DEFAULTS(.rounds = CHANGES, .groups = "3");

SCENARIO(dead_nodes_are_replaced_and_nothing_is_lost)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    snprintf(die_stem, sizeof die_stem, "/tmp/wbcache-test-die-%d", (int)getpid());
    setenv("WBCACHE_TEST_DIE", die_stem, 1);
    /* A node that a busy machine holds up must not count as dead. New nodes get snapshots. */
    cluster_start(c, &(struct cluster_options){.wbnode = WBNODE_DYING,
                         .settings = {"raft.election_timeout_ms=1000", "raft.snapshot_log_bytes=65536",
                             "raft.snapshot_trailing=64", "raft.state_check_ms=500"}});
    members_expect(c, 0, "*", "upgrade go");
    members_start_load(s);
    replace_one_of_three(s);
    replace_two_of_five(s);
    kill_leaders_amid_changes(s);
    members_verify_load(s);
    for (unsigned node = 1; node <= c->nodes; node++) {
        assert_true(cluster_log_find(c, node, 0, WORDS("replicas-differ")) < 0);
    }
    s->passed = true;
}
