/* Runs with tables that the application uses, too: they pass, reach what they are meant to, and find the
 * planted defects. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "cluster-tests/sim/sim.h"
#include "proto/base/alloc.h"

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

static void the_seeds_pass_and_reach_every_count(void **state)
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
static void seeds_of_rare_situations_pass(void **state)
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

static void overwriting_an_insert_of_the_application_is_caught(void **state)
{
    assert_caught(1, (struct sim_config){.defect = FAKE_DB_NEW_OVERWRITES}, "the application has inserted");
}

static void a_delete_that_overtakes_a_move_is_caught(void **state)
{
    assert_caught(1, (struct sim_config){.defect = FAKE_DB_CASCADES_UNORDERED}, "with its unmapped columns");
}

static void a_delete_that_is_not_done_again_is_caught(void **state)
{
    assert_caught(23, (struct sim_config){.defect = FAKE_DB_DELETE_JOINED}, "has outlived its delete");
}

static void a_transaction_that_a_lock_splits_is_caught(void **state)
{
    assert_caught(12, (struct sim_config){.node_defect = SIM_LOCK_SPLITS}, "half of a move");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_seeds_pass_and_reach_every_count),
        cmocka_unit_test(seeds_of_rare_situations_pass),
        cmocka_unit_test(overwriting_an_insert_of_the_application_is_caught),
        cmocka_unit_test(a_delete_that_overtakes_a_move_is_caught),
        cmocka_unit_test(a_delete_that_is_not_done_again_is_caught),
        cmocka_unit_test(a_transaction_that_a_lock_splits_is_caught),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
