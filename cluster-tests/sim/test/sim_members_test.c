/* Runs with member changes: they pass, reach what they are meant to, and find the planted defects. */
#include <string.h>

#include "cluster-tests/sim/sim.h"
#include "proto/test/test.h"

enum { DEFECT_SEEDS_MAX = 1500, REACH_SEEDS = 120 };

static void run(uint64_t seed, enum sim_defect defect, struct sim_result *r)
{
    sim_run(&(struct sim_config){.seed = seed, .members = true, .lean = true, .node_defect = defect}, r);
    if (r->failed && defect == SIM_SOUND) {
        fail_msg("wbsim --members --lean --seed %llu: %s", (unsigned long long)seed, r->failure);
    }
}

TEST(the_same_seed_gives_the_same_run)
{
    for (uint64_t seed = 1; seed <= 5; seed++) {
        struct sim_result one, two;
        run(seed, SIM_SOUND, &one);
        run(seed, SIM_SOUND, &two);
        assert_int_equal(one.trace_hash, two.trace_hash);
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
    SIM_MEMBER_COUNTS(X)
#undef X
    assert_true(sum.caught_up > 0 && sum.snapshots_installed > 0 && sum.acknowledged > REACH_SEEDS);
}

/* Check that a seed from @first on fails with @words, and passes without the defect. */
static void assert_caught(uint64_t first, enum sim_defect defect, const char *words)
{
    for (uint64_t seed = first; seed < first + DEFECT_SEEDS_MAX; seed++) {
        struct sim_result r;
        run(seed, defect, &r);
        if (r.failed && strstr(r.failure, words) != NULL) {
            run(seed, SIM_SOUND, &r);
            return;
        }
    }
    fail_msg("none of %d seeds found %s", DEFECT_SEEDS_MAX, sim_defect_name(defect));
}

TEST(the_faults_of_bare_libraft_are_caught)
{
    assert_caught(1, SIM_PLAIN_RECV, "wrong configuration");
    assert_caught(1, SIM_COMMIT_HIDDEN, "wrong configuration");
    assert_caught(1, SIM_SNAPSHOT_ANY_TIME, "wrong configuration");
    assert_caught(52, SIM_STANDBY_NEVER_VOTES, "elects no leader");
}
