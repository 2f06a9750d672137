/* The member step on real replicas, mostly under writes. replica_world.h explains the letters. */
#include <string.h>

#include "cluster-tests/sim/test/replica_world.h"

static struct configuration_step step_of(struct world *w, unsigned id)
{
    struct configuration_view view;
    return replica_nodes(&w->servers[id].replica, &view);
}

static uint64_t configuration_index(struct world *w, unsigned id)
{
    struct configuration_view view;
    replica_nodes(&w->servers[id].replica, &view);
    return view.index;
}

static void move_to(struct world *w, const char *roles)
{
    world_set_target(w, roles);
    world_settle(w);
}

/* Check that node 1 goes through just these configurations, each followed by a blank, and commits writes all
 * the time. */
static void assert_way(struct world *w, const char *target, const char *expected)
{
    char way[256] = "";
    uint64_t index = configuration_index(w, 1), writes = w->n_writes, written_ms = world_now_ms(w);
    world_set_target(w, target);
    for (uint64_t end_ms = written_ms + 2000; world_now_ms(w) < end_ms; world_step(w)) {
        if (configuration_index(w, 1) != index) {
            index = configuration_index(w, 1);
            snprintf(way + strlen(way), sizeof way - strlen(way), "%s ", world_roles(w, 1));
        }
        written_ms = w->n_writes != writes ? world_now_ms(w) : written_ms;
        writes = w->n_writes;
        assert_true(world_now_ms(w) < written_ms + 100);
    }
    assert_string_equal(way, expected);
}

static void begin_under_writes(struct world *w, unsigned n_founders, unsigned n_nodes)
{
    w->writes = true;
    world_begin(w, n_founders, n_nodes);
    world_elect(w, 1);
}

TEST(a_living_voter_goes_after_the_promotion_and_a_dead_one_before)
{
    struct world w = {.snapshot_log_bytes = 2000};
    begin_under_writes(&w, 3, 5);
    assert_way(&w, "VVsV", "VVVp VVVs VVVV VVpV VVsV ");

    world_kill(&w, 2);
    world_run_for(&w, 400);
    assert_way(&w, "V-sVV", "VVsVp VVsVs V-sVs V-sVV ");
    world_end(&w);
}

TEST(two_dead_of_five_are_drained_and_the_living_keep_their_votes)
{
    struct world w = {0};
    begin_under_writes(&w, 5, 6);
    world_kill(&w, 4);
    world_kill(&w, 5);

    assert_way(&w, "VVVsss", "VVVVVp VVVVVs VVVpVs VVVsVs VVVsps VVVsss ");
    world_end(&w);
}

TEST(a_target_that_keeps_only_the_dead_is_not_followed)
{
    struct world w = {0};
    begin_under_writes(&w, 5, 3);

    assert_way(&w, "V--VV", "");

    assert_int_equal(step_of(&w, 1).wait, CONFIG_WAIT_SILENT);
    world_end(&w);
}

TEST(a_dead_voter_is_replaced_among_nine_servers)
{
    struct world w = {0};
    begin_under_writes(&w, 3, 10);
    move_to(&w, "VVVssssss");
    world_kill(&w, 3);

    assert_way(&w, "VV-ssssssV", "VV-ssssss VV-ssssssp VV-sssssss VV-ssssssV ");
    world_end(&w);
}

TEST(a_leader_with_an_older_list_removes_no_newer_server)
{
    struct world w = {0};
    begin_under_writes(&w, 3, 4);
    move_to(&w, "VVV");
    move_to(&w, "VVVs");

    w.target.version = 0;
    assert_way(&w, "VVV", "");

    assert_int_equal(step_of(&w, 1).wait, CONFIG_WAIT_LIST);
    world_end(&w);
}

TEST(a_leader_changes_nothing_before_it_has_committed_in_its_term)
{
    struct world w = {0};
    world_begin(&w, 3, 3);
    world_elect(&w, 2);
    assert_int_equal(replica_transfer(&w.servers[2].replica, 1), STATUS_OK);
    while (raft_state(&w.servers[1].replica.raft) != RAFT_LEADER) {
        world_step(&w);
    }

    world_cut_off(&w, 1);
    world_set_target(&w, "VVVs");
    world_run_for(&w, 1000);

    assert_string_equal(world_roles(&w, 1), "VVV");
    world_end(&w);
}

TEST(a_standby_that_dies_in_its_promotion_does_not_block_other_changes)
{
    struct world w = {0};
    begin_under_writes(&w, 3, 4);
    move_to(&w, "VVVs");
    world_run_for(&w, 100);
    world_kill(&w, 4);
    world_run_for(&w, 20);
    world_set_target(&w, "VVVV");
    world_run_for(&w, 50);
    assert_int_equal(w.servers[1].replica.raft.leader_state.promotee_id, 4);

    assert_way(&w, "VVV", "VVV ");
    world_end(&w);
}

/* A node with a late list answers from its old replica, and then deletes that. */
TEST(a_standby_that_has_lost_its_log_is_still_promoted)
{
    struct world w = {0};
    begin_under_writes(&w, 3, 4);
    move_to(&w, "VVVs");
    world_run_for(&w, 100);
    world_kill(&w, 4);
    sim_disk_deinit(&w.servers[4].disk);
    sim_disk_init(&w.servers[4].disk);
    world_start(&w, 4);

    move_to(&w, "VVVV");

    assert_string_equal(world_roles(&w, 4), "VVVV");
    world_end(&w);
}

TEST(a_follower_that_lagged_restarts_from_its_snapshot_with_the_right_voters)
{
    struct world w = {0};
    begin_under_writes(&w, 5, 6);
    world_kill(&w, 5);
    world_cut_off(&w, 2);
    assert_way(&w, "VVVV-V", "VVVVVp VVVVVs VVVVVV VVVV-V ");
    sim_net_heal(&w.net);
    world_run_for(&w, 3000);

    replica_compact(&w.servers[2].replica);
    world_run_for(&w, 100);
    assert_true(w.servers[2].disk.start_index > configuration_index(&w, 1));
    world_kill(&w, 2);
    world_start(&w, 2);

    assert_string_equal(world_roles(&w, 2), "VVVV-V");
    assert_int_equal(configuration_index(&w, 2), configuration_index(&w, 1));
    world_end(&w);
}

/* Node 4 takes the place of the leader or of a follower. */
static void move_with_crash(uint64_t seed, const char *crash_at, const char *target)
{
    struct world w = {.seed = seed, .snapshot_log_bytes = seed % 3 * 1000};
    begin_under_writes(&w, 3, 4);
    world_set_target(&w, target);
    unsigned leader;
    while ((leader = world_leader(&w)) == 0 || strcmp(world_roles(&w, leader), crash_at) != 0) {
        world_step(&w);
    }
    assert_int_equal(replica_role_of(&w.servers[leader].replica, leader), CONFIG_VOTER);
    world_run_for(&w, sim_random(&w.clock, 4));
    world_cut_off(&w, leader);
    world_kill(&w, leader);
    while (world_leader(&w) == 0) { /* one failure is borne at each moment */
        world_step(&w);
    }
    sim_net_heal(&w.net);
    world_start(&w, leader);
    world_settle(&w);
    w.writes = false;
    while (w.servers[4].applied != w.n_writes) {
        world_step(&w);
    }
    assert_string_equal(world_roles(&w, 4), target);
    world_end(&w);
}

TEST(a_move_ends_though_the_leader_dies_after_any_of_its_entries)
{
    for (uint64_t seed = 0; seed < 100; seed++) {
        const char *entries[] = {"VVVp", "VVVs", "VVVV", seed % 2 == 0 ? "-VVV" : "VV-V"};
        for (unsigned i = 0; i < 4; i++) {
            move_with_crash(seed, entries[i], entries[3]);
        }
    }
}

TEST(a_server_that_returns_by_a_snapshot_without_it_stays_and_votes)
{
    struct world w = {0};
    begin_under_writes(&w, 4, 4);
    move_to(&w, "VVV");
    world_run_for(&w, 1000);
    replica_compact(&w.servers[1].replica);
    world_run_for(&w, 100);

    world_set_target(&w, "VV-V");
    while (!w.servers[4].restored) {
        world_step(&w);
    }
    assert_string_equal(world_roles(&w, 4), "VVV");
    world_settle(&w);

    world_kill(&w, 1);
    world_elect(&w, 2);
    world_end(&w);
}

TEST(a_removed_voter_that_asks_for_votes_changes_no_term)
{
    struct world w = {0};
    begin_under_writes(&w, 4, 4);
    raft_term term = w.servers[1].disk.term;

    assert_way(&w, "VVV", "VVV ");

    assert_int_equal(raft_state(&w.servers[4].replica.raft), RAFT_CANDIDATE);
    assert_int_equal(w.servers[1].disk.term, term);
    world_end(&w);
}

TEST(standbys_uphold_neither_commits_nor_lease_nor_leadership)
{
    struct world w = {0};
    begin_under_writes(&w, 5, 5);
    move_to(&w, "VVVss");
    assert_true(replica_lease_valid(&w.servers[1].replica));

    world_cut_off(&w, 2);
    world_cut_off(&w, 3);
    world_run_for(&w, 10);
    uint64_t writes = w.n_writes;
    world_run_for(&w, WORLD_ELECTION_MS * 9 / 10 - 10);
    assert_true(w.servers[1].leads);
    assert_false(replica_lease_valid(&w.servers[1].replica));
    world_run_for(&w, 2000);

    assert_int_equal(world_leader(&w), 0);
    assert_int_equal(w.n_writes, writes);
    world_end(&w);
}

/* world_step checks the leases. */
TEST(a_leader_that_is_cut_off_amid_changes_has_no_lease_when_the_next_writes)
{
    for (uint64_t ms = 0; ms < 100; ms += 2) {
        struct world w = {.seed = ms};
        begin_under_writes(&w, 3, 5);
        world_set_target(&w, "VssVV");
        world_run_for(&w, ms);
        assert_true(replica_lease_valid(&w.servers[1].replica));

        world_cut_off(&w, 1);
        while (w.n_writes <= w.servers[1].applied) {
            world_step(&w);
        }
        world_end(&w);
    }
}

TEST(replicas_that_are_founded_after_their_start_write_the_bootstrap_entry)
{
    const struct replica_peer peers[] = {{1, "n1"}, {2, "n2"}, {3, "n3"}};
    struct world w = {0};
    world_begin(&w, 3, 1);
    world_start(&w, 2);
    world_start(&w, 3);

    replica_found(&w.servers[2].replica, peers, 3);
    replica_found(&w.servers[2].replica, peers, 2); /* too late */
    world_kill(&w, 1);
    world_elect(&w, 2); /* with the vote of node 3, which has no configuration */

    for (unsigned id = 2; id <= 3; id++) {
        const struct sim_disk_entry *first = w.servers[1].disk.entries, *other = w.servers[id].disk.entries;
        assert_int_equal(other->term, first->term);
        assert_true(bytes_equal(buf_bytes(&other->data), buf_bytes(&first->data)));
    }
    world_end(&w);
}
