/* Runs with a key filter: they pass, reach what they are meant to, and find the planted defects. */
#include "cluster-tests/sim/test/seeds.h"

TEST(the_seeds_pass_and_reach_every_count)
{
    struct sim_result sum;
    assert_seeds_pass((struct sim_config){.filter = true}, 1, 8, &sum);
    SIM_FILTER_COUNTS(ASSERT_REACHED)
}

static void assert_caught(uint64_t first, enum sim_defect defect, const char *words)
{
    assert_defect_caught((struct sim_config){.filter = true, .node_defect = defect}, first, words);
}

TEST(an_evicted_key_that_the_filter_lacks_is_caught)
{
    assert_caught(5, SIM_DROPS_UNFILTERED, "filter denies");
}

TEST(a_filter_that_outlives_a_restored_snapshot_is_caught)
{
    assert_caught(51, SIM_RESTORE_FILTERED, "filter denies");
}

TEST(a_filter_that_outlives_a_rewind_is_caught)
{
    assert_caught(20, SIM_REWIND_FILTERED, "filter denies");
}
