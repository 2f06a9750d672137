/* Runs with a placement and splits: they pass, reach what they are meant to, and find the planted defects. */
#include "cluster-tests/sim/test/seeds.h"

enum { REACH_SEEDS = 20 };

static const struct sim_config lean = {.scale = true, .lean = true};

TEST(the_same_seed_gives_the_same_run)
{
    assert_seed_repeats(lean, 2);
}

TEST(the_seeds_pass_and_reach_every_count)
{
    struct sim_result sum, busy;
    assert_seeds_pass(lean, 1, REACH_SEEDS, &sum);
    assert_seeds_pass((struct sim_config){.scale = true}, 1, 2, &busy);
    sim_result_add(&sum, &busy);
    SIM_SCALE_COUNTS(ASSERT_REACHED)
    assert_true(sum.caught_up > 0 && sum.snapshots_installed > 0 && sum.acknowledged > REACH_SEEDS);
}

static void assert_passes_with_splits(struct sim_config mode, uint64_t seed)
{
    struct sim_result sum;
    mode.scale = true;
    assert_seeds_pass(mode, seed, seed, &sum);
    assert_true(sum.splits > 0 && sum.moves > 0);
}

TEST(groups_with_mapped_tables_move_and_split)
{
    assert_passes_with_splits((struct sim_config){.counters = true}, 6);
    assert_passes_with_splits((struct sim_config){.collections = true}, 4);
    assert_passes_with_splits((struct sim_config){.shop = true}, 6);
    assert_passes_with_splits((struct sim_config){.tables = true, .steps = 25}, 1);
}

static void assert_caught(uint64_t first, enum sim_defect defect, const char *words)
{
    struct sim_config mode = lean;
    mode.node_defect = defect;
    assert_defect_caught(mode, first, words);
}

TEST(the_defects_of_moves_are_caught)
{
    assert_caught(94, SIM_MOVE_IGNORES_LISTS, "lacks its row");
    assert_caught(29, SIM_MOVE_IGNORES_LOGS, "has other voters");
    assert_caught(10, SIM_NO_FLOOR, "could be elected");
    assert_caught(248, SIM_LIST_UNCONFIRMED, "but lost its folder");
    assert_caught(100, SIM_CHILD_UNSEEN, "but lost its folder");
}

TEST(the_defects_of_splits_are_caught)
{
    assert_caught(17, SIM_SPLITS_DIRTY, "splits off before");
    assert_caught(26, SIM_SEEDS_AGAIN, "could be elected");
    assert_caught(26, SIM_SNAPSHOTS_NOT_HELD, "the child");
    assert_caught(17, SIM_CHILD_COUNTED_LAST, "deletes its replica");
    assert_caught(79, SIM_KEYS_STAY_OWN, "has split off");
    assert_defect_caught(
        (struct sim_config){.scale = true, .node_defect = SIM_SESSION_IDS_SHARED}, 9, "two clients");
}

TEST(the_defects_of_fence_rows_are_caught)
{
    struct sim_config mode = lean;
    mode.defect = FAKE_DB_FENCES_LATE;
    assert_defect_caught(mode, 17, "is halted");
    mode.defect = FAKE_DB_FENCES_EMPTY;
    assert_defect_caught(mode, 2, "never went back");
}
