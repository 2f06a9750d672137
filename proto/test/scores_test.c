/* Scores: their texts, their encoding and their order. */
#include "proto/scores.h"

#include <float.h>

#include "proto/test/seed.h"
#include "proto/test/test.h"

static void assert_read_back(double score)
{
    char room[SCORE_TEXT_BYTES];
    double parsed;
    assert_true(score_parse(score_print(score, room), &parsed));
    assert_true(score_is_same(parsed, score));
}

TEST(scores_are_printed_with_few_digits)
{
    static const struct {
        double score;
        const char *text;
    } rows[] = {{0, "0"}, {-0.0, "-0"}, {10, "10"}, {-0.1, "-0.1"},
        {0.30000000000000004, "0.30000000000000004"}, {1e15, "1000000000000000"},
        {0x1p53, "9007199254740992"}, {1e30, "1e+30"}, {-DBL_MAX, "-1.7976931348623157e+308"},
        {0.0001, "0.0001"}, {1e-5, "1e-05"}, {-1.005, "-1.005"}, {1798236000.123456, "1798236000.123456"},
        {0x1p52 + 1, "4503599627370497"}, {INFINITY, "Infinity"}, {-INFINITY, "-Infinity"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char room[SCORE_TEXT_BYTES];
        assert_true(bytes_equal(score_print(rows[i].score, room), bytes_from_text(rows[i].text)));
        assert_read_back(rows[i].score);
    }
}

TEST(any_score_is_read_back_from_its_text_and_its_bytes)
{
    unsigned seed = (unsigned)test_seed();
    assert_read_back(DBL_TRUE_MIN);
    for (unsigned round = 0; round < 5000; round++) {
        uint8_t bytes[SCORE_BYTES], stored[SCORE_BYTES];
        for (size_t i = 0; i < SCORE_BYTES; i++) {
            bytes[i] = (uint8_t)rand_r(&seed);
        }
        assert_read_back(rand_r(&seed) / (double)(round + 1));
        assert_read_back(rand_r(&seed) / -1e7);
        if (!isnan(score_load(bytes))) {
            assert_read_back(score_load(bytes));
            score_store(stored, score_load(bytes));
            assert_memory_equal(stored, bytes, SCORE_BYTES);
        }
    }
    assert_true(score_load((const uint8_t[]){0, 0, 0, 0, 0, 0, 0xf0, 0x3f}) == 1);
}

TEST(texts_that_are_no_scores_are_refused)
{
    static const char *const texts[] = {"", " 1", "1 ", "1x", "-", "e5", "NaN", "-nan", "1e309", "-1e309"};
    char digits[1025];
    double score;
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        assert_false(score_parse(bytes_from_text(texts[i]), &score));
    }
    assert_false(score_parse(bytes_of("1\0", 2), &score));
    memset(digits, '0', sizeof digits);
    digits[1] = '.';
    assert_true(score_parse(bytes_of(digits, sizeof digits - 1), &score));
    assert_false(score_parse(bytes_of(digits, sizeof digits), &score));
}

TEST(whole_numbers_are_exact_up_to_two_to_the_53)
{
    assert_true(
        score_is_exact_integer(0x1p53) && score_is_exact_integer(-0x1p53) && score_is_exact_integer(0));
    assert_false(score_is_exact_integer(0x1p53 + 2) || score_is_exact_integer(-0x1p53 - 2));
    assert_false(
        score_is_exact_integer(0.5) || score_is_exact_integer(INFINITY) || score_is_exact_integer(NAN));
}

TEST(members_are_ordered_by_score_and_then_by_name)
{
    const struct set_member ordered[] = {{bytes_from_text("z"), -INFINITY}, {bytes_from_text(""), 0},
        {bytes_from_text("a"), -0.0}, {bytes_from_text("ab"), 0}, {bytes_from_text("\xff"), -0.0},
        {bytes_from_text("a"), 1}};
    for (size_t i = 0; i < sizeof ordered / sizeof *ordered; i++) {
        for (size_t k = 0; k < sizeof ordered / sizeof *ordered; k++) {
            int order = set_member_compare(ordered[i], ordered[k]);
            assert_true((order < 0) == (i < k) && (order == 0) == (i == k));
        }
    }
}
