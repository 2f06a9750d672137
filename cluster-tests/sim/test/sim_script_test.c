/* Runs with scripts: they pass, reach what they are meant to, and find the planted defects. */
#include "cluster-tests/sim/test/seeds.h"

TEST(the_seeds_pass_reach_every_count_and_repeat)
{
    struct sim_result sum;
    assert_seeds_pass((struct sim_config){.scripts = true}, 1, 4, &sum);
    SIM_SCRIPT_COUNTS(ASSERT_REACHED)
    assert_seed_repeats((struct sim_config){.scripts = true}, 4);
}

TEST(a_node_stops_while_a_stale_script_is_ready_to_go_on)
{
    struct sim_result r;
    assert_seeds_pass((struct sim_config){.scripts = true}, 899963018, 899963018, &r);
}

static void assert_caught(uint64_t first, enum sim_defect defect)
{
    assert_defect_caught((struct sim_config){.scripts = true, .node_defect = defect}, first, "");
}

TEST(a_key_that_is_used_without_its_load_is_caught)
{
    assert_caught(8, SIM_KEYS_UNLOADED);
}

TEST(a_draft_that_forgets_its_reads_is_caught)
{
    assert_caught(1, SIM_DRAFT_FORGETS);
}
