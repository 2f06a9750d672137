/* Patterns. Each row was checked with a redis-server 7.0.15. */
#include <string.h>

#include "node/redis_port/commands/glob.h"
#include "proto/test/test.h"

struct row {
    const char *pattern, *text;
    bool match;
};

static void check_rows(const struct row *rows, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (redis_glob(bytes_from_text(rows[i].pattern), bytes_from_text(rows[i].text)) != rows[i].match) {
            fail_msg("'%s' should %smatch '%s'", rows[i].pattern, rows[i].match ? "" : "not ", rows[i].text);
        }
    }
}

TEST(ordinary_bytes_match_themselves)
{
    const struct row rows[] = {
        {"abc", "abc", true},
        {"abc", "abd", false},
        {"abc", "ab", false},
        {"ab", "abc", false},
        {"abc", "ABC", false},
        {"^a$", "a", false},
        {"a]", "a]", true},
        {"a-b", "a-b", true},
    };
    check_rows(rows, sizeof rows / sizeof rows[0]);
}

TEST(star_matches_any_text_and_question_mark_any_byte)
{
    const struct row rows[] = {
        {"*", "a", true},
        {"**", "abc", true},
        {"a*", "a", true},
        {"a***", "a", true},
        {"*a", "a", true},
        {"*a", "ba", true},
        {"*a", "ab", false},
        {"a*c", "abbc", true},
        {"a*c", "acb", false},
        {"*ab*ab*", "abab", true},
        {"*ab*ab*", "aba", false},
        {"*aab", "aaaab", true},
        {"a*b*c", "axbxbxc", true},
        {"h?llo", "hello", true},
        {"h?llo", "hllo", false},
        {"?", "ab", false},
        {"*?", "a", true},
        {"?*?", "a", false},
        {"?*?", "ab", true},
    };
    check_rows(rows, sizeof rows / sizeof rows[0]);
}

TEST(class_matches_one_of_its_bytes)
{
    const struct row rows[] = {
        {"h[ae]llo", "hello", true},
        {"h[ae]llo", "hillo", false},
        {"h[^e]llo", "hallo", true},
        {"h[^e]llo", "hello", false},
        {"[a-c]", "b", true},
        {"[a-c]", "d", false},
        {"[c-a]", "b", true},
        {"[^a-c]", "b", false},
        {"[^a-c]", "d", true},
        {"[a-cx]", "x", true},
        {"[a-]", "-", false}, /* a range from ] to a, in an unclosed class */
        {"[a-]", "^", true},
        {"[a-]", "b", false},
        {"[-a]", "-", true},
        {"[a^]", "^", true},
        {"[]", "a", false},
        {"[^]", "a", true},
        {"[]a]", "a]", false},
        {"[\\]]", "]", true},
        {"[\\a]", "a", true},
        {"[\\a]", "\\", false},
        {"*[ab]c*", "xxbcx", true},
    };
    check_rows(rows, sizeof rows / sizeof rows[0]);
}

TEST(unclosed_class_ends_with_the_pattern)
{
    const struct row rows[] = {
        {"[", "[", false},
        {"[a", "a", true},
        {"[a", "b", false},
        {"[^", "x", true},
        {"[^a", "a", false},
        {"[^a", "b", true},
        {"[a\\", "a", true},
        {"[a\\", "\\", true},
        {"[a-", "-", true},
        {"[a-c", "b", true},
        {"[ab*", "*", true},
        {"[a-]b", "]", true},
    };
    check_rows(rows, sizeof rows / sizeof rows[0]);
}

TEST(backslash_escapes_the_next_byte)
{
    const struct row rows[] = {
        {"\\*", "*", true},
        {"\\*", "a", false},
        {"\\?a", "?a", true},
        {"\\[a]", "[a]", true},
        {"\\a", "a", true},
        {"\\\\", "\\", true},
        {"\\", "\\", true},
        {"a\\", "a\\", true},
        {"*\\*", "ab*", true},
        {"*\\*", "ab", false},
    };
    check_rows(rows, sizeof rows / sizeof rows[0]);
}

TEST(only_the_empty_pattern_matches_the_empty_text)
{
    const struct row rows[] = {
        {"", "", true},
        {"", "a", false},
        {"*", "", false},
        {"**", "", false},
        {"?", "", false},
        {"a", "", false},
        {"[^a]", "", false},
    };
    check_rows(rows, sizeof rows / sizeof rows[0]);
}

TEST(ranges_compare_signed_bytes)
{
    const struct row rows[] = {
        {"[\x01-\x7f]", "a", true},
        {"[\x01-\x7f]", "\x80", false},
        {"[\x01-\xff]", "a", false},
        {"[\x01-\xff]", "\xff", true},
        {"[\x80-\xff]", "\x90", true},
        {"?\xe4", "a\xe4", true},
    };
    check_rows(rows, sizeof rows / sizeof rows[0]);
    assert_true(redis_glob(bytes_of("a\0*", 3), bytes_of("a\0b", 3)));
    assert_false(redis_glob(bytes_of("a\0", 2), bytes_of("a", 1)));
    assert_true(redis_glob(bytes_of("[\0]", 3), bytes_of("\0", 1)));
}

/* If every star tried all choices of those before it, this test would not end. */
TEST(many_stars_do_not_multiply_the_time)
{
    static char pattern[401], text[4096];
    for (size_t i = 0; i < 400; i += 2) {
        memcpy(pattern + i, "*a", 2);
    }
    pattern[400] = 'b';
    memset(text, 'a', sizeof text);
    assert_false(redis_glob(bytes_of(pattern, 401), bytes_of(text, sizeof text)));
    text[sizeof text - 1] = 'b';
    assert_true(redis_glob(bytes_of(pattern, 401), bytes_of(text, sizeof text)));
}

TEST(matching_stops_at_the_limit_of_steps)
{
    static char pattern[1003], text[1000];
    memset(pattern, 'x', sizeof pattern);
    memcpy(pattern, "*[", 2);
    memcpy(pattern + 1001, "]b", 2);
    memset(text, 'a', sizeof text);
    /* each byte of the text is compared with up to 999 of the pattern */
    uint64_t steps = 2100 * 1000;
    assert_false(redis_glob_within(bytes_of(pattern, 1003), bytes_of(text, 1000), &steps));
    assert_in_range(steps, 1000 * 1000, 1200 * 1000);
    text[998] = 'x';
    text[999] = 'b';
    assert_true(redis_glob_within(bytes_of(pattern, 1003), bytes_of(text, 1000), &steps));
    assert_false(redis_glob_within(bytes_of(pattern, 1003), bytes_of(text, 1000), &steps));
    assert_int_equal(steps, 0);
    assert_true(redis_glob(bytes_of(pattern, 1003), bytes_of(text, 1000)));
}
