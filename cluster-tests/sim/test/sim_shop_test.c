/* Runs with tables that the application uses, too: they pass, reach what they are meant to, and find the
 * planted defects. */
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/sim.h"
#include "proto/base/alloc.h"
#include "proto/test/test.h"

enum { DEFECT_SEEDS_MAX = 300, REACH_FIRST = 12, REACH_SEEDS = 4 };

static struct sim_result *run(uint64_t seed, struct sim_config config)
{
    struct sim_result *r = xmalloc(sizeof *r);
    config.seed = seed;
    config.shop = true;
    sim_run(&config, r);
    if (r->failed && config.defect == FAKE_DB_SOUND && config.node_defect == SIM_SOUND) {
        fail_msg("wbsim --shop --seed %llu: %s", (unsigned long long)seed, r->failure);
    }
    return r;
}

TEST(the_seeds_pass_and_reach_every_count)
{
    struct sim_result sum = {0};
    for (uint64_t seed = REACH_FIRST; seed < REACH_FIRST + REACH_SEEDS; seed++) {
        struct sim_result *r = run(seed, (struct sim_config){.forks = seed % 2 == 0});
        sim_result_add(&sum, r);
        free(r);
    }
#define X(name, text) assert_true(sum.name > 0);
    SIM_SHOP_COUNTS(X)
#undef X
}

/* A second rewind reaches further back; a row with nothing to send is in a batch that fails at COMMIT. */
TEST(seeds_of_rare_situations_pass)
{
    free(run(1582, (struct sim_config){0}));
    free(run(3587, (struct sim_config){0}));
}

/* Check that a seed from @first on fails with @words, and passes without the defect. */
static void assert_caught(uint64_t first, struct sim_config defect, const char *words)
{
    for (uint64_t seed = first; seed < first + DEFECT_SEEDS_MAX; seed++) {
        struct sim_result *r = run(seed, defect);
        bool caught = r->failed && strstr(r->failure, words) != NULL;
        free(r);
        if (caught) {
            free(run(seed, (struct sim_config){0}));
            return;
        }
    }
    fail_msg("none of %d seeds found it", DEFECT_SEEDS_MAX);
}

TEST(overwriting_an_insert_of_the_application_is_caught)
{
    assert_caught(1, (struct sim_config){.defect = FAKE_DB_NEW_OVERWRITES}, "the application has inserted");
}

TEST(a_delete_that_overtakes_a_move_is_caught)
{
    assert_caught(1, (struct sim_config){.defect = FAKE_DB_CASCADES_UNORDERED}, "with its unmapped columns");
}

TEST(a_delete_that_is_not_done_again_is_caught)
{
    assert_caught(23, (struct sim_config){.defect = FAKE_DB_DELETE_JOINED}, "has outlived its delete");
}

TEST(a_transaction_that_a_lock_splits_is_caught)
{
    assert_caught(12, (struct sim_config){.node_defect = SIM_LOCK_SPLITS}, "half of a move");
}
