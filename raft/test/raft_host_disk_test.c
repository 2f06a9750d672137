/* Running hosts whose data folders are deleted or damaged. */
#include <stdlib.h>
#include <string.h>

#include "proto/test/test.h"
#include "raft/libraft/internals.h"
#include "raft/raft_host_private.h"
#include "raft/test/test_cluster.h"

static struct test_cluster cluster;

static int open_cluster(void **state)
{
    test_cluster_open(&cluster, 1);
    cluster.config.snapshot_trailing = 8;
    test_cluster_open_nodes(&cluster);
    test_propose(&cluster, 0, 5, 64);
    TEST_WAIT(&cluster, test_applied(&cluster, 0, 5));
    return 0;
}

static int close_cluster(void **state)
{
    test_cluster_close(&cluster);
    return 0;
}

#define CLUSTER_TEST(name) TEST_WITH(name, open_cluster, close_cluster)

/* Run the shell's @script in the data folder of @n. */
static void in_folder(const struct test_node *n, const char *script)
{
    char command[512];
    snprintf(command, sizeof command, "cd '%s' && %s", n->dir, script);
    assert_int_equal(system(command), 0);
}

static struct host_group *group_of(const struct test_node *n)
{
    return &n->host->groups[0];
}

static void prevent_elections(void)
{
    for (unsigned i = 0; i < TEST_NODES; i++) {
        raft_set_election_timeout(&group_of(&cluster.nodes[i])->replica.raft, 20 * 1000);
    }
}

/* ---- Lost folders: see also log_folder_test ---- */

/* Run the loop until @n has told of a loss, with a look at its folder in each turn. */
static void expect_loss(struct test_node *n, const char *words)
{
    TEST_WAIT(&cluster, (n->host->disk_checked_ms = 0, n->refused[0] != '\0'));
    assert_string_equal(n->refused, words);
}

CLUSTER_TEST(a_node_notices_that_its_folder_is_deleted_renamed_or_replaced)
{
    prevent_elections(); /* a node that cannot store a new term aborts */
    in_folder(&cluster.nodes[0], "rm -r \"$PWD\"");
    in_folder(&cluster.nodes[1], "mv \"$PWD\" \"$PWD.moved\"");
    in_folder(&cluster.nodes[2], "mv \"$PWD\" \"$PWD.moved\" && cp -a \"$PWD.moved\" \"$PWD\"");
    expect_loss(&cluster.nodes[0], "the file lock is gone");
    expect_loss(&cluster.nodes[1], "the file lock is gone");
    expect_loss(&cluster.nodes[2], "the file lock was replaced");
}

CLUSTER_TEST(a_node_notices_that_a_part_of_its_folder_is_deleted)
{
    for (unsigned i = 0; i < TEST_NODES; i++) {
        TEST_WAIT(&cluster, replica_kept_index(&group_of(&cluster.nodes[i])->replica) > 0);
    }
    prevent_elections();
    in_folder(&cluster.nodes[0], "rm identity");
    in_folder(&cluster.nodes[1], "rm -r group-0");
    in_folder(&cluster.nodes[2], "rm group-0/open-1");
    expect_loss(&cluster.nodes[0], "the file identity is gone");
    expect_loss(&cluster.nodes[1], "group-0: the folder is gone");
    expect_loss(&cluster.nodes[2], "group-0: the snapshot or segment with the index 1 is gone");
}

/* ---- Damaged snapshots ---- */

enum { COUNT = 35 };
#define DAMAGE_DATA                                                                                          \
    "for f in group-0/snapshot-*[0-9]; do printf x | dd of=$f bs=1 seek=20 conv=notrunc status=none; done"

static struct test_node *leader, *behind;

/* Close a follower, and let the others replace the entries that it lacks by snapshots. */
static void leave_follower_behind(void)
{
    leader = test_leader(&cluster, 0);
    /* The tests damage this leader's snapshot, so a stall of the machine must not cause an election. */
    prevent_elections();
    behind = test_other(&cluster, leader);
    test_node_close(behind);
    test_propose(&cluster, 0, COUNT - 5, 64);
    TEST_WAIT(&cluster, test_applied(&cluster, 0, COUNT));
    struct replica *r = &group_of(leader)->replica;
    replica_compact(r);
    TEST_WAIT(&cluster, libraft_snapshot_index(&r->raft) != 0);
}

static void expect_repair_after(const char *damage)
{
    leave_follower_behind();
    in_folder(leader, damage);

    test_node_open(behind);
    TEST_WAIT(&cluster, test_applied(&cluster, 0, COUNT));

    assert_true(test_logged(leader, "snapshot-damaged"));
    assert_false(test_logged(behind, "snapshot-refused"));
    assert_int_equal(leader->groups[0].snapshots, 2);
    test_node_close(leader);
    test_node_open(leader);
    assert_int_equal(leader->groups[0].restores, 1);
}

CLUSTER_TEST(a_leader_replaces_a_damaged_snapshot_before_it_sends_it)
{
    expect_repair_after(DAMAGE_DATA);
}

CLUSTER_TEST(a_leader_replaces_a_snapshot_with_damaged_metadata)
{
    expect_repair_after("printf x | dd of=$(ls group-0/*.meta) bs=1 seek=40 conv=notrunc status=none");
}

static struct raft_io original;

static int put_damaged(struct raft_io *io, unsigned trailing, struct raft_io_snapshot_put *req,
    const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb cb)
{
    ((uint8_t *)snapshot->bufs[0].base)[20] = 'x';
    return original.snapshot_put(io, trailing, req, snapshot, cb);
}

CLUSTER_TEST(a_leader_whose_disk_damages_each_snapshot_lets_another_node_lead)
{
    leave_follower_behind();
    in_folder(leader, DAMAGE_DATA);
    original = group_of(leader)->io.uv;
    group_of(leader)->io.uv.snapshot_put = put_damaged;

    test_node_open(behind);
    TEST_WAIT(&cluster, test_applied(&cluster, 0, COUNT));

    assert_ptr_not_equal(test_leader(&cluster, 0), leader);
}

/* Damages a snapshot behind the sender's check, as if an earlier release had sent it. */
static int send_damaged(
    struct raft_io *io, struct raft_io_send *req, const struct raft_message *message, raft_io_send_cb cb)
{
    if (message->type == RAFT_INSTALL_SNAPSHOT) {
        ((uint8_t *)message->install_snapshot.data.base)[20] = 'x';
    }
    return original.send(io, req, message, cb);
}

CLUSTER_TEST(a_follower_neither_stores_nor_acknowledges_a_damaged_snapshot)
{
    leave_follower_behind();
    original = group_of(leader)->io.sender.inner;
    group_of(leader)->io.sender.inner.send = send_damaged;

    test_node_open(behind);
    TEST_WAIT(&cluster, test_logged(behind, "snapshot-refused"));

    assert_true(replica_match_index(&group_of(leader)->replica, behind->id) < COUNT);
    in_folder(behind, "! ls group-0 | grep snapshot");
    group_of(leader)->io.sender.inner.send = original.send;
    test_node_close(behind);
    test_node_open(behind);
    TEST_WAIT(&cluster, test_applied(&cluster, 0, COUNT));
}

CLUSTER_TEST(a_node_closes_while_it_checks_a_snapshot)
{
    struct group_io *io = &group_of(&cluster.nodes[0])->io;
    struct raft_message message = {.type = RAFT_INSTALL_SNAPSHOT,
        .install_snapshot = {.last_index = 99, .data = {.base = calloc(1, 8), .len = 8}}};
    group_io_receive(io, &message);
    assert_true(group_io_checks_snapshot(io));
    test_node_close(&cluster.nodes[0]);
    assert_false(test_logged(&cluster.nodes[0], "snapshot-refused"));
}
