/* The simulator in each of its modes: some seeds pass, together they reach all that the mode counts, and the
 * same seed gives the same run. A simulator whose faults do not happen proves nothing. seeds.txt has the
 * planted defects and the rare cases. */
#include <inttypes.h>
#include <string.h>

#include "cluster-tests/sim/sim.h"
#include "proto/test/test.h"

/* For a list of counts in sim.h, where `sum` is a sim_result. */
#define ASSERT_REACHED(name, text) assert_reached(#name, sum.name);

static void assert_reached(const char *name, uint64_t count)
{
    bool may_be_none = strcmp(name, "too_hard") == 0 || strcmp(name, "terminated") == 0;
    if (count == 0 && !may_be_none) {
        fail_msg("no seed has reached the count %s", name);
    }
}

/* Check that @seed passes in a run like @mode, and add its counts to @sum. Returns the hash of its trace. */
static uint64_t run_seed(struct sim_config mode, uint64_t seed, struct sim_result *sum)
{
    struct sim_result r;
    mode.seed = seed;
    sim_run(&mode, &r);
    if (r.failed) {
        fail_msg("seed %" PRIu64 " fails: %s", seed, r.failure);
    }
    sim_result_add(sum, &r);
    return r.trace_hash;
}

/* The same for the seeds from @first to @last. Also check that they differ, and that @first repeats. */
static void run_seeds(struct sim_config mode, uint64_t first, uint64_t last, struct sim_result *sum)
{
    uint64_t hash = run_seed(mode, first, sum);
    for (uint64_t seed = first + 1; seed <= last; seed++) {
        assert_int_not_equal(run_seed(mode, seed, sum), hash);
    }
    assert_int_equal(run_seed(mode, first, &(struct sim_result){0}), hash);
}

TEST(plain_runs_reach_every_kind_of_fault)
{
    enum { SEEDS = 30 };
    struct sim_result sum = {0};
    run_seeds((struct sim_config){0}, 1, SEEDS, &sum);
    run_seeds((struct sim_config){.names_faults = true, .faults = 1U << FAULT_TRAVEL}, 1, 15, &sum);
    SIM_COUNTS(ASSERT_REACHED)
    assert_true(sum.acknowledged > 1000);
    assert_true(sum.reads > 1000);
    assert_true(sum.leaderships > 2 * SEEDS);
    assert_true(sum.crashes > SEEDS);
    assert_true(sum.checked > 5 * sum.too_hard); /* about one key in ten is too hard */
}

TEST(minutes_with_frequent_outages_of_the_database_pass)
{
    struct sim_result sum = {0};
    run_seed((struct sim_config){.outage_minutes = 3}, 2, &sum);
    assert_true(sum.virtual_ms >= 3 * 60 * 1000);
    assert_true(sum.fault_free_periods > 0);
}

TEST(runs_with_mapped_tables_reach_every_count)
{
    struct sim_result sum = {0};
    run_seeds((struct sim_config){.tables = true, .watch = true}, 1, 80, &sum);
    SIM_TABLE_COUNTS(ASSERT_REACHED)
    SIM_WATCH_COUNTS(ASSERT_REACHED)
    /* An oracle that excuses most of what happens would find little. */
    assert_true(sum.rows_judged > 2 * sum.rows_unjudged && sum.replies_judged > sum.replies_unjudged);
}

TEST(runs_with_ids_reach_every_count)
{
    struct sim_result sum = {0};
    run_seeds((struct sim_config){.tables = true, .ids = true}, 1, 4, &sum);
    SIM_ID_COUNTS(ASSERT_REACHED)
}

TEST(runs_with_a_bad_table_reach_every_count)
{
    struct sim_result sum = {0};
    run_seeds((struct sim_config){.tables = true, .bad_table = true}, 20, 31, &sum);
    SIM_BAD_TABLE_COUNTS(ASSERT_REACHED)
}

TEST(runs_with_a_maximum_age_reach_every_count)
{
    struct sim_result sum = {0};
    run_seeds((struct sim_config){.tables = true, .watch = true, .max_age = true}, 1, 12, &sum);
    SIM_MAX_AGE_COUNTS(ASSERT_REACHED)
    assert_true(sum.replies_judged > sum.replies_unjudged);
}

TEST(runs_with_large_values_reach_every_count)
{
    struct sim_result sum = {0};
    run_seeds((struct sim_config){.large = true}, 1, 8, &sum);
    SIM_LARGE_COUNTS(ASSERT_REACHED)
    assert_true(sum.rewinds > 0 && sum.entries_refused > 0 && sum.snapshots_installed > 0);
}

TEST(runs_with_a_key_filter_reach_every_count)
{
    struct sim_result sum = {0};
    run_seeds((struct sim_config){.filter = true}, 1, 8, &sum);
    SIM_FILTER_COUNTS(ASSERT_REACHED)
}

TEST(runs_with_scripts_reach_every_count)
{
    struct sim_result sum = {0};
    run_seeds((struct sim_config){.scripts = true}, 1, 4, &sum);
    SIM_SCRIPT_COUNTS(ASSERT_REACHED)
}

TEST(runs_with_member_changes_reach_every_count)
{
    enum { SEEDS = 120 };
    struct sim_result sum = {0};
    run_seeds((struct sim_config){.members = true, .lean = true}, 1, SEEDS, &sum);
    SIM_MEMBER_COUNTS(ASSERT_REACHED)
    assert_true(sum.caught_up > 0 && sum.snapshots_installed > 0 && sum.acknowledged > SEEDS);
}

TEST(runs_with_moves_and_splits_reach_every_count)
{
    enum { SEEDS = 20 };
    struct sim_result sum = {0};
    run_seeds((struct sim_config){.scale = true, .lean = true}, 1, SEEDS, &sum);
    run_seed((struct sim_config){.scale = true}, 1, &sum);
    run_seed((struct sim_config){.scale = true}, 2, &sum);
    SIM_SCALE_COUNTS(ASSERT_REACHED)
    assert_true(sum.caught_up > 0 && sum.snapshots_installed > 0 && sum.acknowledged > SEEDS);
}

TEST(runs_with_the_plain_port_reach_every_count)
{
    enum { SCALED_SEEDS_MAX = 40 };
    struct sim_result sum = {0};
    run_seeds((struct sim_config){.relay = true, .lean = true}, 1, 10, &sum);
    run_seed((struct sim_config){.relay = true, .members = true, .steps = 25}, 1, &sum);
    run_seed((struct sim_config){.relay = true, .members = true, .steps = 25}, 2, &sum);
    for (uint64_t seed = 1; seed <= SCALED_SEEDS_MAX && sum.split_stalls == 0; seed++) {
        run_seed((struct sim_config){.relay = true, .lean = true, .scale = true}, seed, &sum);
    }
    SIM_RELAY_COUNTS(ASSERT_REACHED)
    assert_true(sum.moves > 0 && sum.plain_doubted < sum.plain_done / 4);
}

TEST(runs_with_a_recovery_reach_every_count)
{
    struct sim_result sum = {0};
    run_seeds((struct sim_config){.recover = true, .scale = true, .lean = true}, 1, 20, &sum);
    SIM_RECOVER_COUNTS(ASSERT_REACHED)
    assert_true(
        sum.recoveries > sum.recoveries_unscaled && sum.recoveries_unscaled > sum.recoveries_from_file);
}
