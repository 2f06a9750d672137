/* Runs with scripts: they pass, reach what they are meant to, and find the planted defects. */
#include "cluster-tests/sim/sim.h"
#include "proto/test/test.h"

enum { DEFECT_SEEDS_MAX = 200, REACH_SEEDS = 4 };

static void run(uint64_t seed, enum sim_defect defect, struct sim_result *r)
{
    sim_run(&(struct sim_config){.seed = seed, .scripts = true, .node_defect = defect}, r);
    if (r->failed && defect == SIM_SOUND) {
        fail_msg("wbsim --scripts --seed %llu: %s", (unsigned long long)seed, r->failure);
    }
}

TEST(the_seeds_pass_reach_every_count_and_repeat)
{
    struct sim_result r, again, sum = {0};
    for (uint64_t seed = 1; seed <= REACH_SEEDS; seed++) {
        run(seed, SIM_SOUND, &r);
        sim_result_add(&sum, &r);
    }
#define X(name, text) assert_true(sum.name > 0);
    SIM_SCRIPT_COUNTS(X)
#undef X
    run(REACH_SEEDS, SIM_SOUND, &again);
    assert_int_equal(r.trace_hash, again.trace_hash);
}

static void assert_caught(enum sim_defect defect)
{
    for (uint64_t seed = 1; seed <= DEFECT_SEEDS_MAX; seed++) {
        struct sim_result r;
        run(seed, defect, &r);
        if (r.failed) {
            run(seed, SIM_SOUND, &r);
            return;
        }
    }
    fail_msg("none of %d seeds found %s", DEFECT_SEEDS_MAX, sim_defect_name(defect));
}

TEST(a_key_that_is_used_without_its_load_is_caught)
{
    assert_caught(SIM_KEYS_UNLOADED);
}

TEST(a_draft_that_forgets_its_reads_is_caught)
{
    assert_caught(SIM_DRAFT_FORGETS);
}
