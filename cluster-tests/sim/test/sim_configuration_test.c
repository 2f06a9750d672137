/* libraft's faults with configurations (raft/libraft/replica_configuration.c). Each case runs with our
 * answer, and without it. */
#include <string.h>

#include "cluster-tests/sim/sim_defects.h"
#include "cluster-tests/sim/test/replica_world.h"

enum { ENTRIES_MAX = 8, SEEDS = 10 };

/* Send node 1 entries. In @kinds a digit is a configuration of so many voters, a dot a barrier. */
static void append(struct world *w, struct raft_append_entries head, const char *kinds)
{
    struct raft_entry entries[ENTRIES_MAX] = {0};
    head.n_entries = (unsigned)strlen(kinds);
    for (unsigned i = 0; i < head.n_entries; i++) {
        struct raft_configuration c;
        raft_configuration_init(&c);
        for (unsigned node = 0; node < (kinds[i] == '.' ? 1 : (unsigned)kinds[i] - '0'); node++) {
            assert_int_equal(raft_configuration_add(&c, node + 1, sim_io_address(node), RAFT_VOTER), 0);
        }
        entries[i] =
            (struct raft_entry){.term = head.term, .type = kinds[i] == '.' ? RAFT_BARRIER : RAFT_CHANGE};
        assert_int_equal(raft_configuration_encode(&c, &entries[i].buf), 0);
        raft_configuration_close(&c);
    }
    head.entries = sim_entries_copy(entries, head.n_entries);
    for (unsigned i = 0; i < head.n_entries; i++) {
        raft_free(entries[i].buf.base);
    }
    head.prev_log_term = head.prev_log_index == 1 ? 1 : 2;
    struct raft_message message = {
        .type = RAFT_APPEND_ENTRIES, .server_id = 2, .server_address = "n2", .append_entries = head};
    sim_io_receive(&w->servers[1].io, &message);
    world_run_for(w, 50);
}

static struct raft_append_entries head_of(raft_term term, raft_index previous, raft_index commit)
{
    return (struct raft_append_entries){.term = term, .prev_log_index = previous, .leader_commit = commit};
}

TEST(a_configuration_amid_other_entries_has_its_own_index)
{
    for (int bare = 0; bare <= 1; bare++) {
        struct world w = {0};
        sim_defect_set(bare ? SIM_PLAIN_RECV : SIM_SOUND);
        world_begin(&w, 3, 1);
        const struct raft *raft = &w.servers[1].replica.raft;

        append(&w, head_of(2, 1, 1), "..4..");
        assert_int_equal(raft->configuration_uncommitted_index, bare ? 2 : 4);
        assert_int_equal(raft->last_stored, 6);

        append(&w, head_of(2, 6, 6), "");
        assert_int_equal(raft->configuration_uncommitted_index, bare ? 2 : 0);
        world_end(&w);
    }
}

/* With the commit index 1 the leader has restarted, and does not know that the first change is committed. */
TEST(a_truncation_takes_back_only_the_last_change)
{
    for (int bare = 0; bare <= 1; bare++) {
        for (raft_index commit = 1; commit <= 2; commit++) {
            struct world w = {0};
            sim_defect_set(bare ? SIM_COMMIT_HIDDEN : SIM_SOUND);
            world_begin(&w, 3, 1);
            append(&w, head_of(2, 1, 1), "4");
            append(&w, head_of(2, 2, commit), "5");

            append(&w, head_of(3, 2, commit), ".");

            assert_string_equal(world_roles(&w, 1), bare ? "VVV" : "VVVV");
            world_end(&w);
        }
    }
}

TEST(a_change_that_replaces_another_does_not_commit_it)
{
    struct world w = {0};
    sim_defect_set(SIM_SOUND);
    world_begin(&w, 3, 1);
    append(&w, head_of(2, 1, 1), "4");

    append(&w, head_of(3, 1, 1), ".2");

    assert_string_equal(world_roles(&w, 1), "VV");
    assert_int_equal(raft_commit_index(&w.servers[1].replica.raft), 1);
    world_end(&w);
}

TEST(a_snapshot_after_a_start_has_the_configuration_of_its_index)
{
    for (int bare = 0; bare <= 1; bare++) {
        for (raft_index commit = 2; commit <= 4; commit += 2) {
            struct world w = {0};
            sim_defect_set(bare ? SIM_SNAPSHOT_ANY_TIME : SIM_SOUND);
            world_begin(&w, 3, 1);
            append(&w, head_of(2, 1, 1), ".45");
            world_kill(&w, 1);
            world_start(&w, 1);

            replica_compact(&w.servers[1].replica);
            append(&w, head_of(2, 4, commit), "");
            append(&w, head_of(2, 4, 4), "");

            assert_int_equal(w.servers[1].disk.snapshot_index, bare ? commit : 4);
            assert_int_equal(w.servers[1].disk.configuration_index, bare ? 3 : 4);
            world_end(&w);
        }
    }
}

static void step_until_roles(struct world *w, unsigned id, const char *roles)
{
    while (strcmp(world_roles(w, id), roles) != 0) {
        world_step(w);
    }
}

/* Kill node 1, heal the network, and end the world. */
static bool elects_next_leader(struct world *w, uint64_t within_ms)
{
    world_kill(w, 1);
    world_run_for(w, 10); /* its last messages are lost */
    sim_net_heal(&w->net);
    world_run_for(w, within_ms);
    bool elected = world_leader(w) != 0;
    world_end(w);
    return elected;
}

TEST(a_standby_that_missed_its_promotion_votes)
{
    for (int bare = 0; bare <= 1; bare++) {
        struct world w = {0};
        sim_defect_set(bare ? SIM_STANDBY_NEVER_VOTES : SIM_SOUND);
        world_begin(&w, 3, 4);
        world_elect(&w, 1);
        world_set_target(&w, "VVVV");
        step_until_roles(&w, 1, "VVVV");

        world_cut_off(&w, 4);
        world_run_for(&w, 50);

        assert_string_equal(world_roles(&w, 4), "VVVs");
        assert_int_equal(elects_next_leader(&w, bare ? 10000 : 1200), !bare);
    }
}

/* The leader dies when only the demoted voter could have got the entry. That takes a result on its way. */
static bool survives_demotion(uint64_t seed)
{
    struct world w = {.seed = seed, .writes = true};
    world_begin(&w, 4, 4);
    world_elect(&w, 1);
    world_run_for(&w, 100);
    world_set_target(&w, "VVVs");
    step_until_roles(&w, 1, "VVVp");
    world_cut_off(&w, 2);
    world_cut_off(&w, 3);
    world_run_for(&w, 50);
    return elects_next_leader(&w, 4000);
}

TEST(a_voter_hears_of_its_demotion_only_after_the_commit)
{
    for (int bare = 0; bare <= 1; bare++) {
        sim_defect_set(bare ? SIM_SPARE_IS_FED : SIM_SOUND);
        unsigned survived = 0;
        for (uint64_t seed = 0; seed < SEEDS; seed++) {
            survived += survives_demotion(seed);
        }
        assert_int_equal(survived == SEEDS, !bare);
    }
}

TEST(a_standby_gets_no_entry_of_a_leader_that_has_committed_none)
{
    for (int bare = 0; bare <= 1; bare++) {
        struct world w = {.writes = true};
        sim_defect_set(bare ? SIM_SPARE_IS_FED : SIM_SOUND);
        world_begin(&w, 3, 4);
        world_set_target(&w, "VVVs");
        world_elect(&w, 2);
        world_run_for(&w, 200);
        assert_int_equal(replica_transfer(&w.servers[2].replica, 1), STATUS_OK);
        while (raft_state(&w.servers[1].replica.raft) != RAFT_LEADER) {
            world_step(&w);
        }

        world_cut_off(&w, 2);
        world_cut_off(&w, 3);
        world_run_for(&w, 200);

        const struct sim_disk *disk = &w.servers[4].disk;
        assert_int_equal(disk->entries[disk->n - 1].term == w.servers[1].disk.term, bare);
        world_end(&w);
    }
}
