/* Older copies of a data folder are noticed, and nothing else is taken for one. */
#include <stdlib.h>
#include <string.h>

#include "proto/test/test.h"
#include "raft/raft_host_private.h"
#include "raft/test/test_cluster.h"

/* ---- The history alone ---- */

static bool lacks(const struct folder_history *h, uint64_t start_ms, uint64_t entries)
{
    return folder_history_lacks(h, (struct folder_position){.start_ms = start_ms, .entries = entries}, 90);
}

TEST(a_folder_lacks_foreign_starts_and_entries_that_the_next_start_did_not_find)
{
    struct folder_history h = {0};
    folder_history_add(&h, 1000, 0, false);
    folder_history_add(&h, 3000, 50, false);
    assert_false(lacks(&h, 0, 0) || lacks(&h, 1000, 50) || lacks(&h, 3000, 90));
    assert_true(lacks(&h, 1000, 51) && lacks(&h, 3000, 91));
    assert_true(lacks(&h, 500, 0) && lacks(&h, 2000, 0) && lacks(&h, 4000, 0));
    folder_history_add(&h, 5000, 70, false);
    assert_int_equal(folder_history_entries_after(&h, (struct folder_position){.start_ms = 2000}), 50);
    assert_int_equal(folder_history_entries_after(&h, (struct folder_position){.start_ms = 6000}), 70);
}

TEST(many_starts_and_a_clock_that_goes_back_raise_no_alarm)
{
    enum { STARTS = 3 * FOLDER_HISTORY_STARTS };
    struct folder_history h = {0};
    uint64_t told_ms[STARTS];
    for (unsigned i = 0; i < STARTS; i++) {
        folder_history_add(&h, i % 3 == 0 ? 1000 * i : 7, i, i == 5);
        told_ms[i] = h.starts[0].start_ms;
        for (unsigned j = 0; j <= i; j++) {
            assert_false(lacks(&h, told_ms[j], j + 1));
        }
    }
    /* A start that is no longer in the history does not hide missing entries. */
    assert_true(lacks(&h, told_ms[10], STARTS));
}

/* ---- Hosts with real folders ---- */

static struct roster *roster_of(struct test_node *n)
{
    return raft_host_roster(n->host);
}

/* Run the shell @command with the folder of @n in $dir. */
static void on_folder(const struct test_node *n, const char *command)
{
    char line[512];
    snprintf(line, sizeof line, "dir='%s'; %s", n->dir, command);
    assert_int_equal(system(line), 0);
}

static void copy_folder(const struct test_node *n)
{
    on_folder(n, "cp -a \"$dir\" \"$dir.copy\"");
}

static void restore_folder(const struct test_node *n)
{
    on_folder(n, "rm -r \"$dir\" && mv \"$dir.copy\" \"$dir\"");
}

static bool has_seen(struct test_node *witness, struct test_node *n)
{
    struct roster *r = roster_of(witness);
    struct roster_peer *peer = &r->peers[r->peers[0].node_id == n->id ? 0 : 1];
    peer->greet_ms = 0; /* else it greets every ten seconds */
    return peer->seen.position.start_ms == roster_of(n)->history.starts[0].start_ms &&
           peer->seen.position.entries == raft_last_index(&raft_host_replica(n->host, 0)->raft);
}

static void append_entries(struct test_cluster *c, unsigned n, uint64_t total)
{
    test_propose(c, 0, n, 64);
    TEST_WAIT(c, test_applied(c, 0, total));
}

/* Returns the leader. */
static struct test_node *open_with_entries(struct test_cluster *c)
{
    test_cluster_open(c, 1);
    test_cluster_open_nodes(c);
    append_entries(c, 10, 10);
    return test_leader(c, 0);
}

static void expect_no_doubt(struct test_cluster *c)
{
    for (unsigned i = 0; i < TEST_NODES; i++) {
        assert_false(test_logged(&c->nodes[i], "writes-in-doubt"));
    }
}

TEST(a_restored_node_elects_no_witness_that_lacks_a_write)
{
    struct test_cluster c;
    struct test_node *leader = open_with_entries(&c), *n = test_other(&c, leader),
                     *witness = test_other(&c, n);
    test_node_close(n);
    copy_folder(n);
    test_node_open(n);
    TEST_WAIT(&c, has_seen(witness, n));
    test_node_close(witness);
    append_entries(&c, 1, 11);
    test_node_close(leader);
    test_node_close(n);

    restore_folder(n);
    test_node_open(n); /* a start more than the witness has seen must not hide it */
    test_node_close(n);
    test_node_open(n);
    test_node_open(witness);
    TEST_WAIT(&c, test_standing(n) == STANDING_CATCHING_UP);
    assert_true(test_logged(n, "folder-restored"));
    test_node_open(leader);
    TEST_WAIT(&c, test_standing(n) == STANDING_VOTER && test_applied(&c, 0, 11));
    expect_no_doubt(&c);
    test_cluster_close(&c);
}

TEST(a_copy_of_a_running_node_is_noticed_by_its_entries_and_catches_up)
{
    struct test_cluster c;
    struct test_node *leader = open_with_entries(&c), *n = test_other(&c, leader);
    copy_folder(n);
    append_entries(&c, 5, 15);
    TEST_WAIT(&c, has_seen(leader, n) && has_seen(test_other(&c, n), n));
    test_node_close(n);
    restore_folder(n);
    test_node_open(n);
    TEST_WAIT(&c, test_standing(n) == STANDING_CATCHING_UP);
    TEST_WAIT(&c, test_standing(n) == STANDING_VOTER && test_applied(&c, 0, 15));
    expect_no_doubt(&c);
    test_cluster_close(&c);
}

TEST(a_copy_that_is_noticed_too_late_is_reported_by_both_sides)
{
    struct test_cluster c;
    struct test_node *leader = open_with_entries(&c), *n = test_other(&c, leader),
                     *behind = test_other(&c, n);
    test_node_close(behind);
    copy_folder(n);
    append_entries(&c, 5, 15);
    const struct host_group *group = &leader->host->groups[0];
    TEST_WAIT(&c, has_seen(leader, n) && group->folder.mark_index == group->replica.raft.last_stored);
    test_node_close(leader);
    test_node_close(n);

    restore_folder(n);
    test_node_open(n);
    test_node_open(behind);
    TEST_WAIT(&c, test_leader(&c, 0) != NULL);
    if (test_leader(&c, 0) != n) { /* so that a leader has to give up its vote */
        assert_int_equal(replica_transfer(raft_host_replica(behind->host, 0), n->id), STATUS_OK);
    }
    TEST_WAIT(&c, test_leader(&c, 0) == n);
    test_node_open(leader);
    TEST_WAIT(&c, test_standing(n) == STANDING_CATCHING_UP);
    TEST_WAIT(&c, test_standing(n) == STANDING_VOTER && test_applied(&c, 0, 10));
    assert_non_null(strstr(roster_of(n)->doubt, "acknowledged writes may be lost"));
    assert_non_null(strstr(roster_of(leader)->doubt, "acknowledged writes in them are lost"));
    assert_true(test_logged(n, "writes-in-doubt") && test_logged(leader, "writes-in-doubt"));
    test_cluster_close(&c);
}

TEST(a_truncation_and_a_power_cut_of_all_nodes_raise_no_alarm)
{
    struct test_cluster c;
    struct test_node *old = open_with_entries(&c), *a = test_other(&c, old), *b = test_other(&c, a);
    TEST_WAIT(&c, has_seen(a, old) && has_seen(b, old) && has_seen(old, a) && has_seen(old, b));
    test_node_close(a);
    test_node_close(b);
    test_propose(&c, 0, 8, 64); /* never committed */
    struct raft *raft = &raft_host_replica(old->host, 0)->raft;
    TEST_WAIT(&c, raft->last_stored == raft_last_index(raft));
    test_node_close(old);
    test_node_open(a);
    test_node_open(b);
    append_entries(&c, 1, 11);
    test_node_open(old);
    TEST_WAIT(&c, test_applied(&c, 0, 11) && has_seen(a, old) && has_seen(b, old) && has_seen(old, a));

    for (unsigned i = 0; i < TEST_NODES; i++) {
        test_node_close(&c.nodes[i]);
    }
    on_folder(old, ": >\"$dir/peers\"; rm -f \"$dir/group-0/stored\""); /* these are not synced */
    on_folder(b, "printf torn | dd of=\"$dir/peers\" bs=1 seek=30 conv=notrunc status=none");
    test_cluster_open_nodes(&c);
    TEST_WAIT(&c, test_applied(&c, 0, 11) && has_seen(a, old) && has_seen(b, old) && has_seen(old, a));
    for (unsigned i = 0; i < TEST_NODES; i++) {
        assert_false(test_logged(&c.nodes[i], "folder-restored"));
    }
    expect_no_doubt(&c);
    test_cluster_close(&c);
}
