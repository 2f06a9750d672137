/* The simulator itself: the same seed gives the same run, the runs reach every kind of fault, and all
 * planted defects are found. (The test wbsim_seeds runs seeds without defects.) */
#include <string.h>

#include "cluster-tests/sim/test/seeds.h"

enum { REACH_SEEDS = 30 };

TEST(the_same_seed_gives_the_same_run)
{
    for (uint64_t seed = 1; seed <= 5; seed++) {
        assert_seed_repeats((struct sim_config){0}, seed);
    }
}

TEST(different_seeds_give_different_runs)
{
    struct sim_result one, two;
    sim_run(&(struct sim_config){.seed = 1}, &one);
    sim_run(&(struct sim_config){.seed = 2}, &two);
    assert_int_not_equal(one.trace_hash, two.trace_hash);
}

static void assert_reached(const char *what, uint64_t count)
{
    bool may_be_none = strcmp(what, "too_hard") == 0 || strcmp(what, "terminated") == 0;
    if (count == 0 && !may_be_none) {
        fail_msg("no seed up to %d reached this: %s", REACH_SEEDS, what);
    }
}

/* Check that the faults happen: a simulator without them proves nothing. */
TEST(the_seeds_reach_every_kind_of_fault)
{
    struct sim_result sum;
    assert_seeds_pass((struct sim_config){0}, 1, REACH_SEEDS, &sum);
#define X(name, text) assert_reached(#name, sum.name);
    SIM_COUNTS(X)
#undef X
    assert_true(sum.acknowledged > 1000);
    assert_true(sum.reads > 1000);
    assert_true(sum.leaderships > 2 * REACH_SEEDS);
    assert_true(sum.crashes > REACH_SEEDS);
    assert_true(sum.checked > 5 * sum.too_hard); /* about one key in ten is too hard */
}

static void assert_caught_from(uint64_t seed, struct sim_config config)
{
    assert_defect_caught(config, seed, "");
}

static void assert_caught(struct sim_config config)
{
    assert_caught_from(1, config);
}

TEST(a_database_without_a_fence_is_caught)
{
    assert_caught_from(6, (struct sim_config){.defect = FAKE_DB_NO_FENCE});
}

TEST(a_database_that_loses_commits_is_caught)
{
    assert_caught((struct sim_config){.defect = FAKE_DB_LOSES_COMMITS});
}

TEST(acquiring_the_fence_before_a_pending_commit_is_caught)
{
    assert_caught_from(42, (struct sim_config){.defect = FAKE_DB_ACQUIRE_SKIPS_LOCK});
}

TEST(a_database_that_skips_bad_rows_is_caught)
{
    assert_caught((struct sim_config){.defect = FAKE_DB_SKIPS_BAD_ROWS});
}

TEST(a_commit_before_its_bad_rows_are_in_the_log_is_caught)
{
    assert_caught((struct sim_config){.defect = FAKE_DB_COMMITS_ISOLATED});
}

TEST(unreported_bad_rows_are_caught)
{
    assert_caught((struct sim_config){.defect = FAKE_DB_HIDES_FAULTS});
}

TEST(a_rewind_that_forgets_what_is_in_flight_is_caught)
{
    assert_caught((struct sim_config){.node_defect = SIM_REWIND_FORGETS});
}

TEST(a_retention_that_runs_during_an_outage_is_caught)
{
    assert_caught_from(16, (struct sim_config){.node_defect = SIM_TRIMS_AWAY});
}

TEST(an_unproved_fresh_as_of_is_caught)
{
    /* The defect shows only while a new leader acknowledges writes and the old leader still has the fence. */
    assert_caught_from(
        77, (struct sim_config){.lean = true, .slow_connects = true, .node_defect = SIM_FRESH_UNPROVED});
}

/* Run some minutes of virtual time with frequent outages of the database. */
TEST(minutes_of_outages_pass)
{
    struct sim_result r;
    assert_seeds_pass((struct sim_config){.outage_minutes = 3}, 2, 2, &r);
    assert_true(r.virtual_ms >= 3 * 60 * 1000);
    assert_true(r.fault_free_periods > 0);
}

TEST(reads_without_a_lease_are_caught)
{
    assert_caught_from(40, (struct sim_config){.node_defect = SIM_NO_LEASE});
}

TEST(retries_that_execute_again_are_caught)
{
    assert_caught((struct sim_config){.node_defect = SIM_SESSIONS_IGNORED});
}

TEST(a_first_attempt_executed_after_its_retry_was_refused_is_caught)
{
    assert_caught_from(79, (struct sim_config){.node_defect = SIM_REFUSALS_FORGOTTEN});
}

TEST(expiry_by_the_clock_of_one_node_is_caught)
{
    assert_caught_from(45, (struct sim_config){.node_defect = SIM_LOCAL_EXPIRY});
}

TEST(an_unproved_answer_that_saw_a_write_in_flight_is_caught)
{
    assert_caught_from(828, (struct sim_config){.node_defect = SIM_CAPTURES_UNPROVED});
}

TEST(a_load_that_outlives_a_write_is_caught)
{
    assert_caught_from(776, (struct sim_config){.node_defect = SIM_LOADS_LIVE});
}

TEST(a_transaction_in_two_entries_is_caught)
{
    assert_caught((struct sim_config){.node_defect = SIM_TRANSACTIONS_SPLIT});
}

TEST(a_change_whose_base_is_removed_is_caught)
{
    assert_caught_from(12, (struct sim_config){.node_defect = SIM_BASE_UNGUARDED});
}

TEST(a_transaction_split_by_the_flush_is_caught)
{
    assert_caught((struct sim_config){.node_defect = SIM_UNTIED});
}

TEST(a_request_that_overtakes_another_of_its_connection_is_caught)
{
    assert_caught((struct sim_config){.node_defect = SIM_OVERTAKING});
}

TEST(a_write_replaced_after_its_version_was_returned_is_caught)
{
    assert_caught_from(3, (struct sim_config){.node_defect = SIM_TOLD_REPLACED});
}

TEST(a_wiped_node_that_votes_at_once_is_caught)
{
    assert_caught((struct sim_config){.node_defect = SIM_WIPED_VOTES});
}

TEST(a_wiped_node_that_follows_any_leader_is_caught)
{
    assert_caught_from(79, (struct sim_config){.node_defect = SIM_WIPED_FOLLOWS_ANY});
}

TEST(a_level_that_rises_without_all_nodes_is_caught)
{
    assert_caught_from(8, (struct sim_config){.node_defect = SIM_LEVEL_WITHOUT_ALL});
}
