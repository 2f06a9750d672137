/* Values and their numbers. */
#include "cluster-tests/history/linear_value.h"
#include "proto/test/test.h"

TEST(equal_bytes_have_equal_numbers)
{
    struct linear_values v;
    linear_values_init(&v);
    uint32_t ab = linear_value_append(&v, linear_value_of(&v, bytes_from_text("a")), bytes_from_text("b"));
    uint32_t abc = linear_value_append(&v, ab, bytes_from_text("c"));
    uint32_t bc = linear_value_of(&v, bytes_from_text("bc"));
    assert_int_equal(linear_value_of(&v, bytes_from_text("abc")), abc);
    assert_int_equal(
        linear_value_append(&v, linear_value_of(&v, bytes_from_text("a")), bytes_from_text("bc")), abc);
    assert_int_not_equal(abc, bc);
    uint32_t empty = linear_value_append(&v, LINEAR_ABSENT, bytes_from_text(""));
    assert_int_not_equal(empty, LINEAR_ABSENT);
    assert_int_equal(linear_value_append(&v, abc, bytes_from_text("")), abc);
    assert_int_equal(linear_value_of_number(&v, -12), linear_value_of(&v, bytes_from_text("-12")));
    linear_values_deinit(&v);
}

TEST(only_canonical_numbers_are_numbers)
{
    static const struct {
        const char *text;
        bool is_number;
        int64_t number;
    } rows[] = {
        {"0", true, 0},
        {"-1", true, -1},
        {"9223372036854775807", true, INT64_MAX},
        {"-9223372036854775808", true, INT64_MIN},
        {"9223372036854775808", false, 0},
        {"", false, 0},
        {"-", false, 0},
        {"-0", false, 0},
        {"+1", false, 0},
        {"01", false, 0},
        {" 1", false, 0},
        {"1 ", false, 0},
        {"99999999999999999999", false, 0},
        {"100000000000000000000000", false, 0},
        {"1x", false, 0},
    };
    struct linear_values v;
    linear_values_init(&v);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        const struct linear_value *value = &v.items[linear_value_of(&v, bytes_from_text(rows[i].text))];
        assert_int_equal(value->is_number, rows[i].is_number);
        assert_true(!value->is_number || value->number == rows[i].number);
    }
    assert_false(v.items[linear_value_of(&v, bytes_of("1\0", 2))].is_number);
    linear_values_deinit(&v);
}
