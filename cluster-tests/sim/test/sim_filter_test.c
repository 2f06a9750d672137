/* Runs with a key filter: they pass, reach what they are meant to, and find the planted defects. */
#include <string.h>

#include "cluster-tests/sim/sim.h"
#include "proto/test/test.h"

enum { DEFECT_SEEDS_MAX = 1000, REACH_SEEDS = 8 };

static void run(uint64_t seed, enum sim_defect defect, struct sim_result *r)
{
    sim_run(&(struct sim_config){.seed = seed, .filter = true, .node_defect = defect}, r);
    if (r->failed && defect == SIM_SOUND) {
        fail_msg("wbsim --filter --seed %llu: %s", (unsigned long long)seed, r->failure);
    }
}

TEST(the_seeds_pass_and_reach_every_count)
{
    struct sim_result r, sum = {0};
    for (uint64_t seed = 1; seed <= REACH_SEEDS; seed++) {
        run(seed, SIM_SOUND, &r);
        sim_result_add(&sum, &r);
    }
#define X(name, text) assert_true(sum.name > 0);
    SIM_FILTER_COUNTS(X)
#undef X
}

/* Check that a seed from @first on finds a wrong "absent", and passes without the defect. */
static void assert_caught(uint64_t first, enum sim_defect defect)
{
    struct sim_result r;
    for (uint64_t seed = first; seed < first + DEFECT_SEEDS_MAX; seed++) {
        run(seed, defect, &r);
        if (r.failed &&
            (strstr(r.failure, "filter denies") != NULL || strstr(r.failure, "is absent") != NULL)) {
            run(seed, SIM_SOUND, &r);
            return;
        }
    }
    fail_msg("none of %d seeds found it", DEFECT_SEEDS_MAX);
}

TEST(an_evicted_key_that_the_filter_lacks_is_caught)
{
    assert_caught(5, SIM_DROPS_UNFILTERED);
}

TEST(a_filter_that_outlives_a_restored_snapshot_is_caught)
{
    assert_caught(51, SIM_RESTORE_FILTERED);
}

TEST(a_filter_that_outlives_a_rewind_is_caught)
{
    assert_caught(20, SIM_REWIND_FILTERED);
}
