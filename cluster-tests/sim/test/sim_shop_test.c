/* Runs with tables that the application uses, too: they pass, reach what they are meant to, and find the
 * planted defects. */
#include "cluster-tests/sim/test/seeds.h"

TEST(the_seeds_pass_and_reach_every_count)
{
    struct sim_result r, sum = {0};
    for (uint64_t seed = 14; seed <= 17; seed++) {
        assert_seeds_pass((struct sim_config){.shop = true, .forks = seed % 2 == 0}, seed, seed, &r);
        sim_result_add(&sum, &r);
    }
    SIM_SHOP_COUNTS(ASSERT_REACHED)
}

/* A second rewind reaches further back; a row with nothing to send is in a batch that fails at COMMIT. */
TEST(seeds_of_rare_situations_pass)
{
    struct sim_result r;
    assert_seeds_pass((struct sim_config){.shop = true}, 1582, 1582, &r);
    assert_seeds_pass((struct sim_config){.shop = true}, 3587, 3587, &r);
}

static void assert_caught(uint64_t first, struct sim_config defect, const char *words)
{
    defect.shop = true;
    assert_defect_caught(defect, first, words);
}

TEST(overwriting_an_insert_of_the_application_is_caught)
{
    assert_caught(1, (struct sim_config){.defect = FAKE_DB_NEW_OVERWRITES}, "the application has inserted");
}

TEST(a_delete_that_overtakes_a_move_is_caught)
{
    assert_caught(5, (struct sim_config){.defect = FAKE_DB_CASCADES_UNORDERED}, "with its unmapped columns");
}

TEST(a_delete_that_is_not_done_again_is_caught)
{
    assert_caught(54, (struct sim_config){.defect = FAKE_DB_DELETE_JOINED}, "has outlived its delete");
}

TEST(a_return_to_a_server_that_was_left_is_caught)
{
    assert_caught(
        1, (struct sim_config){.forks = true, .node_defect = SIM_SERVERS_FORGOTTEN}, "which it has left");
}

TEST(a_list_of_servers_that_stays_on_its_node_is_caught)
{
    assert_caught(
        1, (struct sim_config){.forks = true, .node_defect = SIM_SERVERS_UNLOGGED}, "which it has left");
}

TEST(a_cascade_to_a_document_of_the_new_folder_is_caught)
{
    assert_caught(21, (struct sim_config){.node_defect = SIM_CASCADE_UNAWAITED}, "no loss is counted");
}

TEST(a_transaction_that_a_lock_splits_is_caught)
{
    assert_caught(120, (struct sim_config){.node_defect = SIM_LOCK_SPLITS}, "half of a move");
}
