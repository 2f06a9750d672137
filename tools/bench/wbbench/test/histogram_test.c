#include <stdlib.h>

#include "proto/test/test.h"
#include "tools/bench/wbbench/histogram.h"

static struct histogram h;

static int empty(void **state)
{
    histogram_init(&h);
    return 0;
}

TEST_WITH(an_empty_histogram_says_zero, empty, NULL)
{
    assert_int_equal(histogram_percentile(&h, 50), 0);
    assert_int_equal(histogram_percentile(&h, 100), 0);
    assert_true(histogram_mean(&h) == 0);
}

TEST_WITH(small_values_are_exact, empty, NULL)
{
    for (uint64_t v = 0; v < 256; v++) {
        histogram_add(&h, v);
    }
    for (uint64_t v = 0; v < 256; v++) {
        assert_int_equal(histogram_percentile(&h, 100.0 * (double)(v + 1) / 256.0), v);
    }
    assert_int_equal(h.min, 0);
    assert_int_equal(h.max, 255);
    assert_true(histogram_mean(&h) == 127.5);
}

/* One value alone must come back at most 1 % too large, and never too small. @max hides nothing: a second,
 * larger value keeps the percentile from being cut to it. */
TEST_WITH(any_value_comes_back_within_one_percent, empty, NULL)
{
    uint64_t x = 88172645463325252ULL; /* xorshift64 from a fixed seed */
    for (int i = 0; i < 20000; i++) {
        x ^= x << 13;
        x ^= x >> 7;
        x ^= x << 17;
        uint64_t value = (x >> (i % 62)) & (UINT64_MAX >> 1);
        histogram_init(&h);
        histogram_add(&h, value);
        histogram_add(&h, UINT64_MAX);
        uint64_t got = histogram_percentile(&h, 50);
        assert_true(got >= value);
        assert_true(got - value <= value / 100);
    }
}

TEST_WITH(the_edges_of_powers_of_two_fall_in_order, empty, NULL)
{
    for (unsigned bit = 0; bit < 64; bit++) {
        uint64_t at = (uint64_t)1 << bit;
        uint64_t values[] = {at - 1, at, at | (at - 1)};
        for (size_t i = 0; i < sizeof values / sizeof *values; i++) {
            histogram_init(&h);
            histogram_add(&h, values[i]);
            assert_int_equal(histogram_percentile(&h, 100), values[i]);
            assert_int_equal(h.min, values[i]);
        }
        histogram_init(&h);
        histogram_add(&h, at - 1);
        histogram_add(&h, at);
        assert_true(histogram_percentile(&h, 50) <= histogram_percentile(&h, 100));
        assert_true(histogram_percentile(&h, 50) < at || bit == 0);
    }
}

TEST_WITH(percentiles_cut_where_the_ranks_say, empty, NULL)
{
    for (int i = 0; i < 990; i++) {
        histogram_add(&h, 100);
    }
    for (int i = 0; i < 9; i++) {
        histogram_add(&h, 200);
    }
    histogram_add(&h, 1000000);
    assert_int_equal(histogram_percentile(&h, 0), 100);
    assert_int_equal(histogram_percentile(&h, 50), 100);
    assert_int_equal(histogram_percentile(&h, 99), 100);
    assert_int_equal(histogram_percentile(&h, 99.05), 200);
    assert_int_equal(histogram_percentile(&h, 99.9), 200);
    assert_int_equal(histogram_percentile(&h, 99.95), 1000000);
    assert_int_equal(histogram_percentile(&h, 100), 1000000);
}
