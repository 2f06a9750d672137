/* Histories written by hand: which ones are linearizable, and how a violation is explained. */
#include <stdio.h>
#include <string.h>

#include "cluster-tests/history/test/linear_test_help.h"
#include "proto/test/test.h"

/* Check that the history is not linearizable, and that the explanation contains @words. */
static void assert_explained(const struct script *s, const char *words)
{
    struct linear_report report;
    assert_int_equal(linear_check(&s->history, NULL, &report), LINEAR_NOT_LINEARIZABLE);
    buf_append_u8(&report.explanation, '\0');
    if (strstr((const char *)report.explanation.data, words) == NULL) {
        print_message("%s", (const char *)report.explanation.data);
        fail_msg("it does not say: %s", words);
    }
    linear_report_deinit(&report);
}

TEST_WITH(an_empty_history_is_linearizable, script_setup, script_teardown)
{
    struct script *s = *state;
    assert_linearizable(s);
}

TEST_WITH(sequential_operations_are_linearizable, script_setup, script_teardown)
{
    struct script *s = *state;
    script_get(s, 10, 11, NULL, 0);
    script_set(s, 20, 21, "x", 5);
    script_get(s, 30, 31, "x", 5);
    script_append(s, 40, 41, "yz", 3, 6);
    script_get(s, 50, 51, "xyz", 6);
    script_cas(s, 60, 61, "6", "7", true, 7);
    script_incr(s, 70, 71, -10, -3, 8);
    script_getdel(s, 80, 81, "-3", 9);
    script_getdel(s, 82, 83, NULL, 0);
    script_del(s, 90, 91, false, 0);
    script_incr(s, 100, 101, 4, 4, 10);
    script_del(s, 110, 111, true, 11);
    script_append(s, 120, 121, "a", 1, 12);
    assert_linearizable(s);
}

TEST_WITH(a_read_during_a_write_may_return_the_old_or_the_new_value, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "old", 1);
    script_set(s, 30, 60, "new", 2);
    script_get(s, 31, 40, "new", 2);
    script_get(s, 32, 33, "old", 1);
    assert_linearizable(s);
}

TEST_WITH(a_stale_read_is_not_linearizable, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "old", 0);
    script_set(s, 30, 40, "new", 0);
    script_get(s, 50, 60, "old", 0);
    assert_not_linearizable(s);
}

TEST_WITH(a_read_must_not_return_an_older_value_than_an_earlier_read, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "old", 0);
    script_set(s, 30, 100, "new", 0);
    script_get(s, 40, 50, "new", 0);
    script_get(s, 60, 70, "old", 0);
    assert_not_linearizable(s);
}

TEST_WITH(an_operation_that_starts_when_another_ends_is_concurrent_to_it, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "x", 0);
    script_get(s, 20, 30, NULL, 0);
    assert_linearizable(s);
    script_get(s, 31, 40, NULL, 0);
    assert_not_linearizable(s);
}

TEST_WITH(a_lost_update_is_not_linearizable, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "1", 0);
    script_incr(s, 30, 50, 1, 2, 0);
    script_incr(s, 35, 55, 1, 2, 0);
    assert_not_linearizable(s);
}

TEST_WITH(an_increment_applied_twice_is_not_linearizable, script_setup, script_teardown)
{
    struct script *s = *state;
    script_incr(s, 10, 20, 1, 1, 0);
    script_incr(s, 30, 40, 1, 2, 0);
    script_get(s, 50, 60, "3", 0);
    assert_not_linearizable(s);
}

TEST_WITH(a_deleted_value_must_not_come_back, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "x", 0);
    script_del(s, 30, 40, true, 0);
    script_get(s, 50, 60, NULL, 0);
    assert_linearizable(s);
    script_get(s, 70, 80, "x", 0);
    assert_not_linearizable(s);
}

TEST_WITH(a_value_that_was_never_written_is_not_linearizable, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "x", 0);
    script_get(s, 12, 18, "z", 0);
    assert_not_linearizable(s);
}

TEST_WITH(two_conditions_on_one_version_cannot_both_succeed, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "x", 5);
    script_cas(s, 30, 50, "5", "a", true, 0);
    script_cas(s, 30, 50, "5", "b", false, 6);
    assert_linearizable(s);
    script_cas(s, 30, 50, "5", "c", true, 0);
    assert_not_linearizable(s);
}

TEST_WITH(two_operations_cannot_both_create_a_key, script_setup, script_teardown)
{
    struct script *s = *state;
    script_cas(s, 10, 20, "absent", "a", true, 0);
    script_cas(s, 10, 20, "absent", "b", false, 0);
    script_cas(s, 30, 40, "present", "c", true, 0);
    assert_linearizable(s);
    script_cas(s, 10, 20, "0", "d", true, 0);
    assert_not_linearizable(s);
}

TEST_WITH(a_failed_condition_must_have_been_false, script_setup, script_teardown)
{
    struct script *s = *state;
    script_cas(s, 10, 20, "present", "a", false, 0);
    script_set(s, 30, 40, "x", 5);
    script_cas(s, 50, 60, "absent", "a", false, 5);
    script_cas(s, 50, 60, "4", "a", false, 5);
    script_cas(s, 50, 60, "0", "a", false, 5);
    assert_linearizable(s);
    script_cas(s, 70, 80, "5", "a", false, 5);
    assert_not_linearizable(s);
}

TEST_WITH(a_failed_increment_must_fit_the_value, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "01", 1);
    script_incr_fails(s, 30, 40, 1, HISTORY_NOT_A_NUMBER);
    script_set(s, 50, 60, "9223372036854775807", 2);
    script_incr_fails(s, 70, 80, 1, HISTORY_OUT_OF_RANGE);
    script_incr(s, 90, 91, -1, INT64_MAX - 1, 3);
    assert_linearizable(s);
    script_incr_fails(s, 100, 110, 1, HISTORY_OUT_OF_RANGE);
    assert_not_linearizable(s);
}

TEST_WITH(a_sum_beyond_an_overflow_is_not_linearizable, script_setup, script_teardown)
{
    struct script *s = *state;
    script_incr(s, 10, 20, 2, INT64_MIN, 0);
    assert_not_linearizable(s);
}

TEST_WITH(an_unknown_write_may_have_happened, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 0, "x", 0);
    script_set(s, 15, 16, "y", 0);
    script_get(s, 100, 110, "x", 0);
    script_get(s, 120, 130, "x", 0);
    assert_linearizable(s);
}

TEST_WITH(an_unknown_write_happens_at_most_once, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 0, "x", 0);
    script_get(s, 20, 30, "x", 0);
    script_set(s, 40, 50, "y", 0);
    script_get(s, 60, 70, "x", 0);
    assert_not_linearizable(s);
}

TEST_WITH(an_unknown_write_cannot_happen_before_it_started, script_setup, script_teardown)
{
    struct script *s = *state;
    script_get(s, 10, 20, "x", 0);
    script_set(s, 30, 0, "x", 0);
    assert_not_linearizable(s);
}

TEST_WITH(an_unknown_write_that_was_read_is_not_undone, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "a", 0);
    script_set(s, 30, 0, "b", 0);
    script_get(s, 40, 50, "b", 0);
    script_get(s, 60, 70, "a", 0);
    assert_not_linearizable(s);
}

TEST_WITH(any_number_of_unknown_increments_may_have_happened, script_setup, script_teardown)
{
    struct script *s = *state;
    for (uint64_t i = 0; i < 100; i++) {
        script_incr(s, 10 + i, 0, 1, 0, 0);
    }
    script_incr(s, 200, 210, 1, 41, 0);
    script_get(s, 220, 230, "57", 0);
    script_get(s, 240, 250, "101", 0);
    assert_linearizable(s);
    script_get(s, 260, 270, "102", 0);
    assert_not_linearizable(s);
}

TEST_WITH(unknown_deletes_and_conditions_may_have_happened, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "a", 5);
    script_cas(s, 30, 0, "5", "b", false, 0);
    script_getdel(s, 30, 0, NULL, 0);
    script_append(s, 30, 0, "c", 0, 0);
    script_get(s, 100, 110, "b", 6);
    script_get(s, 120, 130, NULL, 0);
    script_get(s, 140, 150, "c", 8);
    assert_linearizable(s);
    script_get(s, 160, 170, "cc", 0);
    assert_not_linearizable(s);
}

TEST_WITH(unknown_writes_use_up_versions, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "a", 5);
    script_set(s, 30, 0, "b", 0);
    script_append(s, 30, 0, "c", 0, 0);
    script_get(s, 40, 50, "bc", 7); /* b got 6 */
    assert_linearizable(s);
    script_deinit(s);
    script_init(s);
    script_set(s, 10, 20, "a", 5);
    script_set(s, 30, 0, "b", 0);
    script_append(s, 30, 0, "c", 0, 0);
    script_get(s, 40, 50, "bc", 6); /* b has no version between 5 and 6 */
    assert_not_linearizable(s);
}

TEST_WITH(an_operation_without_an_end_is_unknown, script_setup, script_teardown)
{
    struct script *s = *state;
    size_t handle;
    struct history_arg arg = {.value = bytes_from_text("x")};
    assert_int_equal(
        history_begin(&s->history, 1, HISTORY_SET, bytes_from_text("k"), &arg, 5, &handle), STATUS_OK);
    script_get(s, 10, 20, "x", 0);
    assert_linearizable(s);
}

TEST_WITH(keys_are_checked_separately, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "x", 0);
    s->key = "other";
    script_get(s, 30, 40, NULL, 0);
    assert_linearizable(s);
    script_get(s, 50, 60, "x", 0);
    assert_explained(s, "key \"other\" is not linearizable");
}

TEST_WITH(a_read_of_an_older_version_is_not_linearizable, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "a", 7);
    script_set(s, 10, 20, "b", 8);
    script_get(s, 30, 40, "b", 8);
    script_get(s, 50, 60, "a", 7);
    assert_not_linearizable(s);
}

TEST_WITH(a_later_write_must_have_a_newer_version, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "a", 7);
    script_set(s, 30, 40, "b", 6);
    assert_not_linearizable(s);
}

TEST_WITH(a_conditional_write_must_have_a_newer_version, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "a", 7);
    script_cas(s, 15, 40, "7", "b", true, 7);
    assert_not_linearizable(s);
}

TEST_WITH(two_writes_cannot_have_the_same_version, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "a", 7);
    script_set(s, 10, 20, "b", 7);
    assert_not_linearizable(s);
}

TEST_WITH(a_version_has_only_one_value, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "a", 7);
    script_set(s, 10, 20, "b", 8);
    script_get(s, 10, 20, "a", 8);
    assert_not_linearizable(s);
}

TEST_WITH(versions_must_rise_in_the_order_of_the_reads, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 100, "a", 8);
    script_set(s, 10, 100, "b", 7);
    script_get(s, 20, 30, "a", 0);
    script_get(s, 40, 50, "b", 0);
    assert_explained(s, "This operation has no place");
}

TEST_WITH(the_explanation_shows_the_operation_and_its_context, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 1000000, 2000000, "a", 0);
    script_set(s, 3000000, 9000000, "b", 0);
    script_get(s, 4000000, 5000000, "b", 0);
    script_get(s, 6000000, 7000000, "a", 0);
    script_incr(s, 6500000, 0, 1, 0, 0);
    script_get(s, 10000000, 11000000, "b", 0);
    assert_explained(s, "  This operation has no place:\n"
                        "    client 3: get -> \"a\"   [5.000000 ms .. 6.000000 ms]\n"
                        "  The longest order found has 3 operations:\n"
                        "    client 0: set \"a\" -> done   [0.000000 ms .. 1.000000 ms]\n"
                        "    client 1: set \"b\" -> done   [2.000000 ms .. 8.000000 ms]\n"
                        "    client 2: get -> \"b\"   [3.000000 ms .. 4.000000 ms]\n"
                        "  and leaves \"b\"\n"
                        "  Also under way, and not in that order:\n"
                        "    client 4: incr by 1 -> unknown   [5.500000 ms .. ]\n");
}

/* None of the many orders of the unknown ones gives the last length. */
TEST_WITH(a_search_beyond_its_limits_is_too_hard, script_setup, script_teardown)
{
    struct script *s = *state;
    char value[16];
    for (uint64_t i = 0; i < 24; i++) {
        snprintf(value, sizeof value, "%u", 1U << i);
        script_append(s, 10, 0, value, 0, 0);
    }
    script_get(s, 20, 30, "2", 0);
    script_append(s, 40, 50, "x", 1000, 0);
    struct linear_limits steps = {.steps_max = 10000}, memory = {.memory_bytes_max = 100000};
    struct linear_report report;
    assert_int_equal(linear_check(&s->history, &steps, &report), LINEAR_TOO_HARD);
    assert_int_equal(report.keys_too_hard, 1);
    assert_in_range(report.steps, 10000, 11000);
    linear_report_deinit(&report);
    assert_int_equal(linear_check(&s->history, &memory, &report), LINEAR_TOO_HARD);
    linear_report_deinit(&report);
    s->key = "other";
    script_get(s, 20, 30, "2", 0);
    assert_int_equal(linear_check(&s->history, &steps, &report), LINEAR_NOT_LINEARIZABLE);
    assert_int_equal(report.keys_not_linearizable, 1);
    linear_report_deinit(&report);
}

/* The search first takes the two concurrent writes in the wrong order. */
TEST_WITH(a_wrong_turn_behind_many_unknown_writes_is_not_too_hard, script_setup, script_teardown)
{
    struct script *s = *state;
    char value[16];
    for (uint64_t i = 0; i < 24; i++) {
        snprintf(value, sizeof value, "u%u", (unsigned)i);
        script_append(s, 10, 0, value, 0, 0);
    }
    script_set(s, 20, 30, "a", 0);
    script_set(s, 21, 30, "b", 0);
    script_get(s, 40, 50, "a", 0);
    struct linear_limits limits = {.steps_max = 100000};
    struct linear_report report;
    assert_int_equal(linear_check(&s->history, &limits, &report), LINEAR_LINEARIZABLE);
    linear_report_deinit(&report);
}

TEST_WITH(a_thousand_unknown_writes_are_not_too_hard, script_setup, script_teardown)
{
    struct script *s = *state;
    char value[16];
    for (uint64_t i = 0; i < 1000; i++) {
        snprintf(value, sizeof value, "u%u", (unsigned)i);
        script_set(s, 10 + i, 0, value, 0);
        snprintf(value, sizeof value, "%u", (unsigned)i);
        script_set(s, 11 + i, 12 + i, value, 0);
    }
    script_get(s, 5000, 5001, "u17", 0);
    script_get(s, 5002, 5003, "u18", 0);
    struct linear_report report;
    assert_int_equal(linear_check(&s->history, NULL, &report), LINEAR_LINEARIZABLE);
    assert_int_equal(report.unknown, 1000);
    linear_report_deinit(&report);
}

TEST_WITH(an_increment_may_follow_an_unknown_write_of_zero, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "a", 0);
    script_set(s, 30, 0, "0", 0);
    script_incr(s, 40, 50, 5, 5, 0);
    assert_linearizable(s);
}

TEST_WITH(equal_values_with_different_versions_are_different_states, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "y", 5); /* done first, it leaves no room for three more before version 8 */
    script_set(s, 11, 20, "x", 0);
    script_set(s, 12, 20, "x", 0);
    script_get(s, 22, 25, "x", 0);
    script_set(s, 30, 40, "b", 0);
    script_set(s, 50, 60, "w", 8);
    assert_linearizable(s);
}

TEST_WITH(a_condition_may_need_the_version_of_an_unread_append, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "a", 1);
    script_append(s, 30, 0, "bb", 0, 0);
    script_cas(s, 30, 0, "2", "q", false, 0);
    script_append(s, 40, 50, "z", 2, 4);
    script_get(s, 60, 70, "qz", 4);
    assert_linearizable(s);
}

TEST_WITH(an_increment_may_need_an_unread_append, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "1", 1);
    script_append(s, 30, 0, "00", 0, 0);
    script_incr(s, 30, 0, -95, 0, 0);
    script_append(s, 40, 50, "x", 2, 4);
    script_get(s, 60, 70, "5x", 4);
    assert_linearizable(s);
}

TEST_WITH(an_unread_append_may_have_created_the_key, script_setup, script_teardown)
{
    struct script *s = *state;
    script_append(s, 10, 0, "bbb", 0, 0);
    script_cas(s, 10, 0, "present", "q", false, 0);
    script_append(s, 40, 50, "z", 2, 3);
    script_get(s, 60, 70, "qz", 3);
    assert_linearizable(s);
}

TEST_WITH(a_read_without_a_version_may_come_before_the_next_version, script_setup, script_teardown)
{
    struct script *s = *state;
    script_set(s, 10, 20, "a", 1);
    script_append(s, 30, 0, "bbb", 0, 0);
    script_getdel(s, 30, 0, NULL, 0);
    script_get(s, 40, 50, "abbb", 0);
    script_append(s, 60, 70, "z", 1, 9);
    assert_linearizable(s);
}

TEST_WITH(an_empty_value_is_not_an_absent_key, script_setup, script_teardown)
{
    struct script *s = *state;
    script_append(s, 10, 20, "", 0, 0);
    script_cas(s, 30, 40, "absent", "x", false, 0);
    script_incr_fails(s, 50, 60, 1, HISTORY_NOT_A_NUMBER);
    script_get(s, 70, 80, "", 0);
    assert_linearizable(s);
    script_get(s, 90, 91, NULL, 0);
    assert_not_linearizable(s);
}
