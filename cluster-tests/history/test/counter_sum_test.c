#include "cluster-tests/history/counter_sum.h"
#include "proto/test/test.h"

static int setup(void **state)
{
    static struct history h;
    history_init(&h, 1 << 20);
    *state = &h;
    return 0;
}

static int teardown(void **state)
{
    history_deinit(*state);
    return 0;
}

static size_t begin(struct history *h, const char *key, int64_t delta)
{
    size_t event;
    const struct history_arg arg = {.delta = delta};
    assert_int_equal(history_begin(h, 1, HISTORY_INCR, bytes_from_text(key), &arg, 10, &event), STATUS_OK);
    return event;
}

static void acknowledged(struct history *h, const char *key, int64_t delta)
{
    const struct history_result result = {.outcome = HISTORY_OK};
    history_end(h, begin(h, key, delta), &result, 20);
}

static void unknown(struct history *h, const char *key, int64_t delta)
{
    history_end_unknown(h, begin(h, key, delta));
}

static struct counter_sum sum_of_k(const struct history *h, int64_t value)
{
    return counter_sum(h, bytes_from_text("k"), value);
}

TEST_WITH(without_unknown_increments_the_value_must_be_the_sum, setup, teardown)
{
    struct history *h = *state;
    acknowledged(h, "k", 5);
    acknowledged(h, "k", -2);
    acknowledged(h, "another", 100);
    history_end_failed(h, begin(h, "k", 50));
    struct counter_sum sum = sum_of_k(h, 3);
    assert_true(sum.exact && sum.possible);
    assert_int_equal(sum.acknowledged, 3);
    assert_int_equal(sum.acknowledged_count, 2);
    assert_false(sum_of_k(h, 5).possible);   /* one lost */
    assert_false(sum_of_k(h, 8).possible);   /* one done twice */
    assert_false(sum_of_k(h, 53).possible);  /* one that was refused */
    assert_false(sum_of_k(h, 103).possible); /* another key's */
}

TEST_WITH(each_unknown_increment_may_have_happened_once, setup, teardown)
{
    struct history *h = *state;
    acknowledged(h, "k", 10);
    unknown(h, "k", 7);
    unknown(h, "k", -3);
    for (int64_t value = -10; value < 40; value++) {
        struct counter_sum sum = sum_of_k(h, value);
        assert_int_equal(sum.possible, value == 10 || value == 17 || value == 7 || value == 14);
        assert_int_equal(sum.exact, value == 10);
    }
    assert_int_equal(sum_of_k(h, 10).unknown_count, 2);
}

TEST_WITH(a_failed_increment_adds_nothing, setup, teardown)
{
    struct history *h = *state;
    const struct history_result result = {.outcome = HISTORY_OUT_OF_RANGE};
    history_end(h, begin(h, "k", 9), &result, 20);
    assert_true(sum_of_k(h, 0).exact);
    assert_false(sum_of_k(h, 9).possible);
}

TEST_WITH(with_huge_unknown_deltas_only_the_bounds_are_checked, setup, teardown)
{
    struct history *h = *state;
    unknown(h, "k", 1000000);
    assert_true(sum_of_k(h, 1000000).possible);
    assert_true(sum_of_k(h, 999).possible);
    assert_false(sum_of_k(h, 1000001).possible);
    assert_false(sum_of_k(h, -1).possible);
}
