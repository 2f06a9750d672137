/* Runs with member changes: they pass, reach what they are meant to, and find the planted defects. */
#include "cluster-tests/sim/test/seeds.h"

enum { REACH_SEEDS = 120 };

TEST(the_same_seed_gives_the_same_run)
{
    for (uint64_t seed = 1; seed <= 5; seed++) {
        assert_seed_repeats((struct sim_config){.members = true, .lean = true}, seed);
    }
}

TEST(the_seeds_pass_and_reach_every_count)
{
    struct sim_result sum;
    assert_seeds_pass((struct sim_config){.members = true, .lean = true}, 1, REACH_SEEDS, &sum);
    SIM_MEMBER_COUNTS(ASSERT_REACHED)
    assert_true(sum.caught_up > 0 && sum.snapshots_installed > 0 && sum.acknowledged > REACH_SEEDS);
}

static void assert_caught(uint64_t first, enum sim_defect defect, const char *words)
{
    assert_defect_caught(
        (struct sim_config){.members = true, .lean = true, .node_defect = defect}, first, words);
}

TEST(the_faults_of_bare_libraft_are_caught)
{
    assert_caught(1, SIM_PLAIN_RECV, "wrong configuration");
    assert_caught(1, SIM_COMMIT_HIDDEN, "wrong configuration");
    assert_caught(1, SIM_SNAPSHOT_ANY_TIME, "wrong configuration");
    assert_caught(52, SIM_STANDBY_NEVER_VOTES, "elects no leader");
}
