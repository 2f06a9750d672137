#include "flush/flush_plan.h"
#include "proto/test/test.h"

static const struct flush_settings settings = {.age_ms = 500, .batch_rows = 1000};

static bool due(struct flush_demand demand, uint64_t first_dirty, uint64_t stamp, uint64_t now)
{
    if (demand.dirty_bytes_max == 0) {
        demand.dirty_bytes_max = 1000;
        demand.dirty_entries_max = 100;
    }
    return flush_plan_row_due(&settings, &demand, first_dirty, stamp, now);
}

TEST(a_row_is_due_at_the_flush_age)
{
    struct flush_demand none = {0};
    assert_false(due(none, 7, 10000, 10000));
    assert_false(due(none, 7, 10000, 10499));
    assert_true(due(none, 7, 10000, 10500));
    assert_false(due(none, 7, 10000, 9000)); /* a stamp in the future is not due */
}

TEST(a_row_that_a_request_waits_for_is_due_at_once)
{
    struct flush_demand demand = {.upto_index = 7};
    assert_true(due(demand, 7, 10000, 10000));
    assert_false(due(demand, 8, 10000, 10000));
}

TEST(all_rows_are_due_when_half_of_the_budget_is_used)
{
    struct flush_demand bytes = {.dirty_bytes = 500, .dirty_bytes_max = 1000, .dirty_entries_max = 100};
    assert_false(due(bytes, 7, 10000, 10000));
    bytes.dirty_bytes = 501;
    assert_true(due(bytes, 7, 10000, 10000));
    struct flush_demand entries = {.dirty_entries = 51, .dirty_bytes_max = 1000, .dirty_entries_max = 100};
    assert_true(due(entries, 7, 10000, 10000));
}

TEST(rows_near_the_flush_age_go_with_older_ones)
{
    const struct flush_demand demand = {.dirty_entries = 10};
    assert_int_equal(flush_plan_along_ms(&settings, &demand), 375);
    struct flush_settings at_once = {.age_ms = 0}, soon = {.age_ms = 1};
    assert_int_equal(flush_plan_along_ms(&at_once, &demand), 0);
    assert_int_equal(flush_plan_along_ms(&soon, &demand), 1);
}

TEST(few_rows_all_go_with_the_oldest)
{
    const struct flush_settings few = {.age_ms = 500, .few_rows = 10};
    assert_int_equal(flush_plan_along_ms(&few, &(struct flush_demand){.dirty_entries = 9}), 0);
    assert_int_equal(flush_plan_along_ms(&few, &(struct flush_demand){.dirty_entries = 10}), 375);
}

TEST(a_batch_locks_as_many_rows_as_fit_into_its_time)
{
    assert_int_equal(flush_plan_locked_rows(2000, 20000, 40), 4000);
    assert_int_equal(flush_plan_locked_rows(2000, 80000, 40), 1000);
    assert_int_equal(flush_plan_locked_rows(2000, 1, 40), 8000);
    assert_int_equal(flush_plan_locked_rows(2000, INT64_MAX, 40), 500);
    assert_int_equal(flush_plan_locked_rows(2000, 0, 40), 500);
    assert_int_equal(flush_plan_locked_rows(2000, -1, 40), 500);
    assert_int_equal(flush_plan_locked_rows(1, 1000, 40), 500);
}
