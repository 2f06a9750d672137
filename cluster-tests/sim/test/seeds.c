#include "cluster-tests/sim/test/seeds.h"

#include <inttypes.h>
#include <string.h>

enum { DEFECT_SEEDS_MAX = 1500 };

static void run_passing_seed(struct sim_config mode, uint64_t seed, struct sim_result *r)
{
    mode.seed = seed;
    mode.defect = FAKE_DB_SOUND;
    mode.node_defect = SIM_SOUND;
    sim_run(&mode, r);
    if (r->failed) {
        fail_msg("seed %" PRIu64 " fails without a defect: %s", seed, r->failure);
    }
}

void assert_seeds_pass(struct sim_config mode, uint64_t first, uint64_t last, struct sim_result *sum)
{
    *sum = (struct sim_result){0};
    for (uint64_t seed = first; seed <= last; seed++) {
        struct sim_result r;
        run_passing_seed(mode, seed, &r);
        sim_result_add(sum, &r);
    }
}

void assert_seed_repeats(struct sim_config mode, uint64_t seed)
{
    struct sim_result one, two;
    run_passing_seed(mode, seed, &one);
    run_passing_seed(mode, seed, &two);
    assert_int_equal(one.trace_hash, two.trace_hash);
}

void assert_defect_caught(struct sim_config mode, uint64_t first, const char *words)
{
    for (mode.seed = first; mode.seed < first + DEFECT_SEEDS_MAX; mode.seed++) {
        struct sim_result r;
        sim_run(&mode, &r);
        if (r.failed && strstr(r.failure, words) != NULL) {
            print_message("seed %" PRIu64 ": %s\n", mode.seed, r.failure);
            run_passing_seed(mode, mode.seed, &r);
            return;
        }
    }
    fail_msg("none of %d seeds found it", DEFECT_SEEDS_MAX);
}
