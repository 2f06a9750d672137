/* Runs with counters and events: they pass, reach what they are meant to, and find the planted defects. */
#include <string.h>

#include "cluster-tests/sim/sim.h"
#include "proto/test/test.h"

enum { DEFECT_SEEDS_MAX = 1000, REACH_SEEDS = 16 };

static void run(uint64_t seed, enum sim_defect defect, struct sim_result *r)
{
    sim_run(&(struct sim_config){.seed = seed, .counters = true, .node_defect = defect}, r);
    if (r->failed && defect == SIM_SOUND) {
        fail_msg("wbsim --counters --seed %llu: %s", (unsigned long long)seed, r->failure);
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
    SIM_COUNTER_COUNTS(X)
#undef X
    run(REACH_SEEDS, SIM_SOUND, &again);
    assert_int_equal(r.trace_hash, again.trace_hash);
}

/* Check that a seed from @first on fails with @words, and passes without the defect. */
static void assert_caught(uint64_t first, enum sim_defect defect, const char *words)
{
    struct sim_result r;
    for (uint64_t seed = first; seed < first + DEFECT_SEEDS_MAX; seed++) {
        run(seed, defect, &r);
        if (r.failed && strstr(r.failure, words) != NULL) {
            run(seed, SIM_SOUND, &r);
            return;
        }
    }
    fail_msg("none of %d seeds found it", DEFECT_SEEDS_MAX);
}

TEST(an_increment_that_is_dropped_with_an_older_one_is_caught)
{
    assert_caught(14, SIM_ADDITIONS_JOINED, "certainly due");
}

TEST(repeating_all_batches_of_a_row_is_caught)
{
    assert_caught(1, SIM_BATCHES_MERGED, "twice");
}

TEST(repeating_the_last_batch_of_the_database_is_caught)
{
    assert_caught(1, SIM_REWIND_TOO_FAR, "twice");
}

TEST(adding_again_to_an_abandoned_database_is_caught)
{
    assert_caught(14, SIM_FORKS_IGNORED, "twice");
}

TEST(repeating_a_set_that_the_database_has_is_caught)
{
    assert_caught(6, SIM_SET_KEPT, "overwrites the counts of others");
}

TEST(a_load_that_counts_a_batch_twice_is_caught)
{
    assert_caught(2, SIM_LOAD_ADDS_AGAIN, "which it never had");
}

TEST(an_event_that_replaces_one_of_the_old_leader_is_caught)
{
    assert_caught(2, SIM_IDS_REPEATED, "the id is not above");
}
