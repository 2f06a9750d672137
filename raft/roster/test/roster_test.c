/* Who may vote, and who is refused: hosts with real folders and sockets. */
#include <string.h>

#include "proto/test/test.h"
#include "raft/test/test_cluster.h"

/* Returns the leader. */
static struct test_node *open_with_entries(struct test_cluster *c)
{
    test_cluster_open(c, 1);
    test_cluster_open_nodes(c);
    TEST_WAIT(c, test_leader(c, 0) != NULL);
    struct test_node *leader = test_leader(c, 0);
    test_propose(c, 0, 10, 64);
    TEST_WAIT(c, test_applied(c, 0, 10));
    return leader;
}

/* Restart @n with an empty folder, and keep the old one; or, with @back, with the old one again. */
static void swap_folder(struct test_node *n, bool back)
{
    char aside[sizeof n->dir + 8];
    snprintf(aside, sizeof aside, "%s.aside", n->dir);
    test_node_close(n);
    if (back) {
        test_node_wipe(n);
    }
    assert_int_equal(back ? rename(aside, n->dir) : rename(n->dir, aside), 0);
    test_node_open(n);
}

TEST(a_new_cluster_waits_for_all_nodes)
{
    struct test_cluster c;
    test_cluster_open(&c, 1);
    test_node_open(&c.nodes[0]);
    test_node_open(&c.nodes[1]);
    TEST_WAIT(&c, test_logged(&c.nodes[0], "the cluster is new; no answer from node 3"));
    assert_false(test_logged(&c.nodes[0], "candidate") || test_logged(&c.nodes[1], "candidate"));
    test_node_open(&c.nodes[2]);
    TEST_WAIT(&c, test_leader(&c, 0) != NULL);
    test_cluster_close(&c);
}

TEST(an_emptied_node_catches_up_from_a_new_leader_and_its_old_folder_is_refused)
{
    struct test_cluster c;
    struct test_node *leader = open_with_entries(&c), *n = test_other(&c, leader);
    swap_folder(n, false);
    TEST_WAIT(&c, test_standing(n) == STANDING_VOTER);
    assert_int_equal(n->groups[0].count, 10);
    assert_true(leader->groups[0].times_ended > 0);
    assert_true(test_logged(n, "no-vote standing=catching-up") && test_logged(n, "reason=caught-up"));
    assert_true(test_logged(leader, "peer-emptied"));

    swap_folder(n, true);
    TEST_WAIT(&c, strstr(n->refused, "has since run with another data folder") != NULL);
    test_cluster_close(&c);
}

static struct test_node *empty_the_majority(struct test_cluster *c)
{
    struct test_node *survivor = open_with_entries(c), *a = test_other(c, survivor), *b = test_other(c, a);
    test_node_close(survivor);
    swap_folder(a, false);
    swap_folder(b, false);
    test_node_open(survivor);
    TEST_WAIT(c, test_logged(survivor, "majority-emptied") && test_logged(a, "majority-emptied"));
    assert_null(test_leader(c, 0));
    return survivor;
}

TEST(an_emptied_majority_goes_on_when_a_folder_is_back)
{
    struct test_cluster c;
    struct test_node *a = test_other(&c, empty_the_majority(&c));
    swap_folder(a, true);
    TEST_WAIT(&c, test_standing(test_other(&c, a)) == STANDING_VOTER && test_applied(&c, 0, 10));
    assert_string_equal(a->refused, "");
    test_cluster_close(&c);
}

TEST(an_emptied_majority_that_accepts_the_loss_elects_the_survivor)
{
    struct test_cluster c;
    struct test_node *a = test_other(&c, empty_the_majority(&c));
    c.config.accept_loss = true;
    test_node_close(a);
    test_node_open(a);
    TEST_WAIT(&c, test_standing(test_other(&c, a)) == STANDING_VOTER && test_applied(&c, 0, 10));
    assert_true(test_logged(a, "loss-accepted"));
    test_cluster_close(&c);
}

static uint64_t known_leader(struct test_node *n)
{
    struct replica_info info;
    replica_info(raft_host_replica(n->host, 0), &info);
    return info.leader_id;
}

TEST(the_first_message_of_a_new_folder_replaces_the_old_one)
{
    struct test_cluster c;
    struct test_node *n = test_other(&c, open_with_entries(&c));
    uint64_t old_id = raft_host_roster(n->host)->identity.folder_id;
    swap_folder(n, false);
    TEST_WAIT(&c, n->groups[0].count > 0 && known_leader(n) != 0);
    struct roster *leader = raft_host_roster(c.nodes[known_leader(n) - 1].host);
    assert_false(roster_on_message(leader, n->id, old_id));
    test_cluster_close(&c);
}

TEST(the_survivor_is_elected_again_if_it_restarts_before_the_others_have_caught_up)
{
    struct test_cluster c;
    struct test_node *survivor = empty_the_majority(&c), *a = test_other(&c, survivor);
    c.config.accept_loss = true;
    test_node_close(a);
    test_node_open(a);
    TEST_WAIT(&c, known_leader(a) == survivor->id);
    test_node_close(survivor);
    test_node_open(survivor);
    TEST_WAIT(&c, test_standing(a) == STANDING_VOTER && test_applied(&c, 0, 10));
    test_cluster_close(&c);
}

TEST(two_voters_elect_the_one_with_the_longer_log_though_its_term_is_lower)
{
    struct test_cluster c;
    struct test_node *longer = open_with_entries(&c), *shorter = test_other(&c, longer);
    struct test_node *third = test_other(&c, shorter);
    test_node_close(shorter);
    TEST_WAIT(&c, test_leader(&c, 0) != NULL);
    test_propose(&c, 0, 1, 64);
    TEST_WAIT(&c, test_applied(&c, 0, 11));
    test_node_close(third);
    test_node_close(longer);
    test_node_open(shorter);
    raft_host_replica(shorter->host, 0)->raft.current_term += 10; /* as after elections without a winner */
    test_node_open(longer);
    TEST_WAIT(&c, test_applied(&c, 0, 11));
    test_cluster_close(&c);
}

TEST(a_node_that_cannot_run_the_level_is_refused_with_both_levels)
{
    struct test_cluster c;
    struct test_node *leader = open_with_entries(&c), *n = test_other(&c, leader);
    test_node_close(n);
    assert_true(roster_reach_level(raft_host_roster(leader->host), 2));
    c.config.level_max = 1;
    test_node_open(n);
    TEST_WAIT(&c, strstr(n->refused, "feature level 2, and this wbnode can run levels 1 to 1") != NULL);
    assert_true(test_logged(leader, "level=2 level_max=2 peer_level=1 peer_level_max=1"));
    assert_string_equal(leader->refused, "");
    test_cluster_close(&c);
}
