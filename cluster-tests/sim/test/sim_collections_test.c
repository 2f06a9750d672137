/* Runs with mapped collections: they pass, reach what they are meant to, and find the planted defects. */
#include "cluster-tests/sim/test/seeds.h"

TEST(the_seeds_pass_reach_every_count_and_repeat)
{
    struct sim_result sum;
    assert_seeds_pass((struct sim_config){.collections = true}, 1, 10, &sum);
    SIM_COLLECTION_COUNTS(ASSERT_REACHED)
    assert_true(sum.rewinds > 0 && sum.mappings > 0 && sum.snapshots_installed > 0 && sum.lost_answers > 0);
    assert_seed_repeats((struct sim_config){.collections = true}, 1);
}

/* The log refuses a write of a row whose Reload is in flight, and whose notification has come meanwhile. */
TEST(a_refused_write_does_not_leave_an_outdated_reload_in_memory)
{
    struct sim_result r;
    assert_seeds_pass((struct sim_config){.collections = true}, 50911485, 50911485, &r);
}

static void assert_caught(uint64_t first, enum sim_defect defect, const char *words)
{
    assert_defect_caught((struct sim_config){.collections = true, .node_defect = defect}, first, words);
}

TEST(a_load_that_leaves_out_dirty_rows_is_caught)
{
    assert_caught(1, SIM_DIRTY_NOT_PATCHED, "not linearizable");
}

TEST(a_copy_that_ignores_stale_members_is_caught)
{
    assert_caught(1, SIM_STALE_IGNORED, "differs from its table");
}

TEST(a_copy_that_outlives_a_rewind_is_caught)
{
    assert_caught(37, SIM_COPIES_REWOUND, "differs from its table");
}

TEST(a_copy_that_outlives_a_change_of_all_rows_is_caught)
{
    assert_caught(10, SIM_COPIES_UNSWEPT, "differs from its table");
}
