/* Runs with a mapped table: they pass, reach what they are meant to, and find the planted defects. */
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/sim.h"
#include "proto/base/alloc.h"
#include "proto/test/test.h"

enum { DEFECT_SEEDS_MAX = 200, REACH_SEEDS = 6 };

static struct sim_result *run(uint64_t seed, enum sim_defect defect)
{
    struct sim_result *r = xmalloc(sizeof *r);
    sim_run(&(struct sim_config){.seed = seed, .tables = true, .node_defect = defect}, r);
    if (r->failed && defect == SIM_SOUND) {
        fail_msg("wbsim --tables --seed %llu: %s", (unsigned long long)seed, r->failure);
    }
    return r;
}

TEST(the_same_seed_gives_the_same_run)
{
    struct sim_result *one = run(1, SIM_SOUND), *two = run(1, SIM_SOUND);
    assert_int_equal(one->trace_hash, two->trace_hash);
    free(one);
    free(two);
}

TEST(the_seeds_pass_and_reach_every_count)
{
    struct sim_result sum = {0};
    for (uint64_t seed = 1; seed <= REACH_SEEDS; seed++) {
        struct sim_result *r = run(seed, SIM_SOUND);
        sim_result_add(&sum, r);
        free(r);
    }
#define X(name, text) assert_true(sum.name > 0);
    SIM_TABLE_COUNTS(X)
#undef X
}

/* Check that a seed from @first on fails with @words, and passes without the defect. */
static void assert_caught(uint64_t first, enum sim_defect defect, const char *words)
{
    for (uint64_t seed = first; seed < first + DEFECT_SEEDS_MAX; seed++) {
        struct sim_result *r = run(seed, defect);
        bool caught = r->failed && strstr(r->failure, words) != NULL;
        free(r);
        if (caught && seed > REACH_SEEDS) {
            free(run(seed, SIM_SOUND));
        }
        if (caught) {
            return;
        }
    }
    fail_msg("none of %d seeds found it", DEFECT_SEEDS_MAX);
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
    assert_caught(3, SIM_KEPT_NOT_REWOUND, "user:");
}

TEST(merging_an_old_row_is_caught)
{
    assert_caught(62, SIM_MERGES_OLD_ROW, "user:");
}

TEST(naming_columns_of_a_deleted_row_is_caught)
{
    assert_caught(130, SIM_GONE_STAYS_NAMED, "no command has named");
}
