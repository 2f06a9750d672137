/* Runs with a recovery: they pass, reach what they are meant to, and find the planted defects. */
#include "cluster-tests/sim/test/seeds.h"

enum { REACH_SEEDS = 20 };

static const struct sim_config recover = {.recover = true, .scale = true, .lean = true};

TEST(the_seeds_pass_and_reach_every_count)
{
    struct sim_result sum;
    assert_seeds_pass(recover, 1, REACH_SEEDS, &sum);
    SIM_RECOVER_COUNTS(ASSERT_REACHED)
    assert_true(
        sum.recoveries > sum.recoveries_unscaled && sum.recoveries_unscaled > sum.recoveries_from_file);
}

/* Each of two emptied nodes waits for an election in which only the other one can vote. */
TEST(two_emptied_nodes_that_lag_in_different_groups_get_their_votes)
{
    struct sim_result r;
    assert_seeds_pass(recover, 234038574, 234038574, &r);
    assert_seeds_pass(recover, 234039120, 234039120, &r);
    assert_true(r.caught_up >= 2);
}

static void assert_caught(uint64_t first, enum sim_defect defect, const char *words)
{
    struct sim_config mode = recover;
    mode.node_defect = defect;
    assert_defect_caught(mode, first, words);
}

TEST(the_defects_of_the_plan_are_caught)
{
    assert_caught(17, SIM_FENCE_UNWATCHED, "leads it and flushes");
    assert_caught(25, SIM_SILENT_IS_EMPTY, "is lost, although it was left");
    assert_caught(8, SIM_SECOND_LOG_SEEDS, "is lost, although it was left");
    assert_caught(1, SIM_FLOOR_WITHOUT_GAP, "have different states");
    assert_caught(88, SIM_TERM_WITHOUT_GAP, "is lost, although it was left");
    assert_caught(31, SIM_FRESH_IGNORED, "must be repeated without another fault");
    assert_caught(2, SIM_EACH_NODE_DECIDES, "have different lists");
    assert_caught(1, SIM_LIST_WITHOUT_GAP, "is used twice");
}

TEST(the_defects_of_seeds_and_votes_are_caught)
{
    assert_caught(1, SIM_LOG_NOT_APPLIED, "is lost, although it was left");
    assert_caught(69, SIM_MISSED_SPLIT_KEPT, "slots of a child");
    assert_caught(3, SIM_EMPTIED_SEEDS, "although it has lost its folder");
    assert_caught(79, SIM_VOTES_IN_OLD_RECOVERY, "whose entries it has forgotten");
}

/* The flush refuses to go on behind a batch that its log lacks, so no row goes back even then. */
TEST(a_survivor_that_keeps_its_keys_behind_the_database_is_caught)
{
    assert_caught(3, SIM_OLD_SURVIVOR_KEPT, "does not serve or flush");
    assert_caught(3, SIM_LATE_BATCH_IGNORED, "does not serve or flush");
}
