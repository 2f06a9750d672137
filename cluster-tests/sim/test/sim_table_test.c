/* Runs with a mapped table: they pass, reach what they are meant to, and find the planted defects. */
#include "cluster-tests/sim/test/seeds.h"

TEST(the_seeds_pass_reach_every_count_and_repeat)
{
    struct sim_result sum;
    assert_seeds_pass((struct sim_config){.tables = true}, 1, 12, &sum);
    SIM_TABLE_COUNTS(ASSERT_REACHED)
    assert_seed_repeats((struct sim_config){.tables = true}, 1);
}

/* A rewind under a blind SET; the expiry of a value from before the mapping, while its batch is in flight. */
TEST(seeds_of_rare_expiries_pass)
{
    struct sim_result r;
    assert_seeds_pass((struct sim_config){.tables = true}, 364310511, 364310511, &r);
    assert_seeds_pass((struct sim_config){.tables = true}, 364311684, 364311684, &r);
}

static void assert_caught(uint64_t first, enum sim_defect defect, const char *words)
{
    assert_defect_caught((struct sim_config){.tables = true, .node_defect = defect}, first, words);
}

TEST(a_row_that_outlives_its_delete_is_caught)
{
    assert_caught(1, SIM_DELETE_FORGOTTEN, "before its delete");
}

TEST(writing_all_columns_is_caught)
{
    assert_caught(1, SIM_NAMES_ALL, "no command has named");
}

TEST(bringing_back_a_deleted_row_is_caught)
{
    assert_caught(1, SIM_ALWAYS_MADE, "no command made it");
}

TEST(an_abort_that_forgets_columns_is_caught)
{
    assert_caught(1, SIM_ABORT_FORGETS, "does not store");
}

TEST(a_copy_that_is_not_restated_is_caught)
{
    assert_caught(1, SIM_NOT_RESTATED, "the copy differs");
}

TEST(a_rewind_that_forgets_columns_is_caught)
{
    assert_caught(10, SIM_KEPT_NOT_REWOUND, "user:");
}

TEST(merging_an_old_row_is_caught)
{
    assert_caught(114, SIM_MERGES_OLD_ROW, "user:");
}

TEST(naming_columns_of_a_deleted_row_is_caught)
{
    assert_caught(133, SIM_GONE_STAYS_NAMED, "no command has named");
}
