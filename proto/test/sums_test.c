/* Tests the sums of counters: their texts, their encoding, and their arithmetic. */
#include "proto/maps/sums.h"

#include <inttypes.h>

#include "proto/fields.h"
#include "proto/maps/map_types.h"
#include "proto/test/maps_test_draft.h"
#include "proto/test/seed.h"
#include "proto/test/test.h"

static struct sum sum_of(const char *text)
{
    struct sum sum;
    assert_true(sum_parse(bytes_from_text(text), SUM_DECIMALS, &sum));
    return sum;
}

static void assert_text(struct bytes text, const char *expected)
{
    if (!bytes_equal(text, bytes_from_text(expected))) {
        fail_msg("%.*s instead of %s", (int)text.len, (const char *)text.data, expected);
    }
}

enum { NO_SCALE = 9999 };

static Wbmap__Field column_of(uint32_t type, int scale)
{
    Wbmap__Field field = WBMAP__FIELD__INIT;
    field.type_oid = type;
    field.has_typmod = scale != NO_SCALE;
    field.typmod = (30U << 16 | ((unsigned)scale & 0x7ff)) + MAP_TYPMOD_OFFSET;
    return field;
}

TEST(an_increment_is_read_exactly_or_refused)
{
    static const struct {
        const char *text;
        int decimals;
        const char *printed; /* NULL: refused */
    } rows[] = {{"5", 0, "5"}, {"+5", 0, "5"}, {"-0", 0, "0"}, {"5.000", 0, "5"}, {"1e3", 0, "1000"},
        {"0e999999", 0, "0"}, {"-.25", 2, "-0.25"}, {"25e-4", 4, "0.0025"}, {"0.004", 2, NULL},
        {"0.5", 0, NULL}, {"300", -2, "300"}, {"0", -2, "0"}, {"350", -2, NULL},
        {"-1e-18", 18, "-0.000000000000000001"}, {"1e-19", 18, NULL}, {"1e-999999", 18, NULL},
        {"-99999999999999999999.999999999999999999", 18, "-99999999999999999999.999999999999999999"},
        {"1e20", 18, NULL}, {"-1e20", 18, NULL}, {"", 18, NULL}, {"NaN", 18, NULL}, {"inf", 18, NULL},
        {"1x", 18, NULL}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct sum sum;
        char room[SUM_TEXT_BYTES];
        if (sum_parse(bytes_from_text(rows[i].text), rows[i].decimals, &sum) != (rows[i].printed != NULL)) {
            fail_msg("%s with %d decimals", rows[i].text, rows[i].decimals);
        }
        if (rows[i].printed != NULL) {
            assert_text(sum_print(sum, room), rows[i].printed);
        }
    }
}

TEST(a_column_has_the_decimals_of_its_type)
{
    static const struct {
        uint32_t type;
        int scale, decimals;
    } rows[] = {{MAP_TYPE_INT2, NO_SCALE, 0}, {MAP_TYPE_INT4, NO_SCALE, 0}, {MAP_TYPE_INT8, NO_SCALE, 0},
        {MAP_TYPE_FLOAT8, NO_SCALE, 18}, {MAP_TYPE_NUMERIC, NO_SCALE, 18}, {MAP_TYPE_NUMERIC, 2, 2},
        {MAP_TYPE_NUMERIC, -2, -2}, {MAP_TYPE_NUMERIC, 25, 18}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        Wbmap__Field field = column_of(rows[i].type, rows[i].scale);
        assert_int_equal(sum_decimals_of(&field), rows[i].decimals);
    }
}

TEST(a_sum_is_added_to_a_text_as_its_column_would)
{
    static const struct {
        uint32_t type;
        int scale;
        const char *text, *sum, *result;
    } rows[] = {{MAP_TYPE_INT4, NO_SCALE, NULL, "-3", "-3"},
        {MAP_TYPE_INT8, NO_SCALE, "9223372036854775807", "1", "9223372036854775808"},
        {MAP_TYPE_NUMERIC, 2, "1.50", "-1.5", "0.00"}, {MAP_TYPE_NUMERIC, 2, NULL, "-0.5", "-0.50"},
        {MAP_TYPE_NUMERIC, -2, "100", "200", "300"}, {MAP_TYPE_NUMERIC, NO_SCALE, "1.500", "1", "2.500"},
        {MAP_TYPE_NUMERIC, NO_SCALE, "1", "0.25", "1.25"}, {MAP_TYPE_NUMERIC, NO_SCALE, "NaN", "1", "NaN"},
        {MAP_TYPE_NUMERIC, NO_SCALE, "9999999999999999999999999999999999999", "1",
            "10000000000000000000000000000000000000"},
        {MAP_TYPE_NUMERIC, NO_SCALE, "1e40", "1", "1e+40"},
        {MAP_TYPE_FLOAT8, NO_SCALE, "0.1", "0.2", "0.30000000000000004"},
        {MAP_TYPE_FLOAT4, NO_SCALE, "0.1", "0.1", "0.2"},
        {MAP_TYPE_FLOAT8, NO_SCALE, "-Infinity", "1", "-Infinity"},
        {0, NO_SCALE, "41", "1", "42"}}; /* a broken mapping */
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        Wbmap__Field field = column_of(rows[i].type, rows[i].scale);
        struct bytes text = rows[i].text != NULL ? bytes_from_text(rows[i].text) : bytes_of(NULL, 0);
        char room[SUM_TEXT_BYTES];
        assert_text(sum_add_to_text(&field, text, sum_of(rows[i].sum), room), rows[i].result);
    }
}

TEST(the_encoding_is_that_of_the_header)
{
    struct sums sums = {0};
    uint8_t room[SUMS_BYTES_MAX];
    assert_int_equal(sums_encode(&sums, room).len, 0);
    sums_add(&sums, 1 << 9, sum_of("-0.999999999999999997"));
    sums_add(&sums, 1 << 7, sum_of("5"));
    sums_add(&sums, 1 << 10, sum_of("9223372036854775809"));
    static const uint8_t expected[] = {7, 10, 9 + 128, 1, 3, 10 + 64, 2, 1};
    struct bytes encoded = sums_encode(&sums, room);
    assert_true(bytes_equal(encoded, bytes_of(expected, sizeof expected)));
    for (size_t len = 0; len <= encoded.len; len++) {
        sums.counters = 0;
        assert_int_equal(
            sums_add_encoded(&sums, bytes_of(room, len)), len == 0 || len == 2 || len == 5 || len == 8);
    }
}

TEST(malformed_sums_are_refused)
{
    static const char *const rows[] = {"\x08\x02\x07\x02", /* not in order */
        "\x07\x02\x07\x02",                                /* a counter twice */
        "\x87\x02\x80\x80\x90\xbb\xba\xd6\xad\xf0\x0d"};   /* a fraction of 10^18 */
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct sums sums = {0};
        assert_false(sums_add_encoded(&sums, bytes_from_text(rows[i])));
    }
}

TEST(the_largest_sums_fit_their_rooms)
{
    struct sums sums = {0};
    uint8_t room[SUMS_BYTES_MAX];
    char text[SUM_TEXT_BYTES];
    struct sum lowest = {.whole = (__int128)((unsigned __int128)1 << 127), .fraction = 999999999999999999};
    for (int i = 0; i < SUMS_BITS; i++) {
        sums_add(&sums, UINT64_C(1) << i, lowest);
    }
    assert_in_range(sums_encode(&sums, room).len, 1, SUMS_BYTES_MAX);
    assert_text(sum_print(lowest, text), "-170141183460469231731687303715884105727.000000000000000001");
}

TEST(sums_become_a_hash_with_the_names_of_their_fields)
{
    static struct draft d;
    draft_init(&d, 1, 3, 0);
    struct maps *maps = maps_create(&d.message);
    struct sums sums = {0};
    struct buf hash = {0};
    struct bytes text;
    sums_add(&sums, maps->all->fields[2].bit, sum_of("-1.5"));
    sums_to_fields(&sums, maps->all, &hash);
    assert_int_equal(fields_count(buf_bytes(&hash)), 1);
    assert_true(fields_find(buf_bytes(&hash), bytes_from_text("f2"), &text));
    assert_text(text, "-1.5");
    sums.counters = 0;
    sums_to_fields(&sums, maps->all, &hash);
    assert_int_equal(hash.len, 0);
    buf_deinit(&hash);
    maps_unref(maps);
}

/* ---- Against written addition, digit by digit ---- */

enum { DIGITS = 44, COUNTERS = 3 };

/* A number of 10^-18, the lowest digit first; a negative one as its ten's complement. */
struct digits {
    int of[DIGITS];
};

static void digits_add(struct digits *to, const struct digits *more, int sign)
{
    for (int i = 0, carry = 0; i < DIGITS; i++) {
        int digit = to->of[i] + sign * more->of[i] + carry + 10;
        to->of[i] = digit % 10;
        carry = digit / 10 - 1;
    }
}

static struct bytes digits_print(const struct digits *number, char room[SUM_TEXT_BYTES])
{
    bool negative = number->of[DIGITS - 1] == 9;
    struct digits size = {0};
    digits_add(&size, number, negative ? -1 : 1);
    int high = DIGITS - 1, low = 0;
    while (high > SUM_DECIMALS && size.of[high] == 0) {
        high--;
    }
    while (low < SUM_DECIMALS && size.of[low] == 0) {
        low++;
    }
    char *at = stpcpy(room, negative ? "-" : "");
    for (int i = high; i >= low; i--) {
        at += sprintf(at, "%s%d", i == SUM_DECIMALS - 1 ? "." : "", size.of[i]);
    }
    return bytes_from_text(room);
}

static unsigned random_below(uint64_t *x, unsigned n)
{
    *x = *x * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (unsigned)(*x >> 33) % n;
}

static struct digits random_increment(uint64_t *x)
{
    struct digits size = {0}, increment = {0};
    unsigned low = random_below(x, 38), high = low + random_below(x, 38 - low), nines = random_below(x, 3);
    for (unsigned i = low; i <= high; i++) {
        size.of[i] = nines == 0 ? 9 : (int)random_below(x, 10);
    }
    digits_add(&increment, &size, random_below(x, 2) == 0 ? 1 : -1);
    return increment;
}

TEST(joined_sums_equal_a_written_addition)
{
    uint64_t x = test_seed();
    print_message("seed %" PRIu64 "\n", x);
    for (int run = 0; run < 300; run++) {
        struct digits totals[COUNTERS] = {0};
        struct bytes joined = {0};
        struct arena arena;
        arena_init(&arena);
        for (int step = 0; step < 30; step++) {
            unsigned counter = random_below(&x, COUNTERS);
            uint64_t bit = CHANGED_FIRST_FIELD << counter * 27;
            struct digits increment = random_increment(&x);
            char text[SUM_TEXT_BYTES], expected[SUM_TEXT_BYTES];
            uint8_t room[SUMS_BYTES_MAX];
            struct sums sums = {0};
            digits_print(&increment, text);
            sums_add(&sums, bit, sum_of(text));
            sums_join(&joined, sums_encode(&sums, room), &arena);
            digits_add(&totals[counter], &increment, 1);
            digits_print(&totals[counter], expected);
            sums.counters = 0;
            assert_true(sums_add_encoded(&sums, joined));
            assert_text(sum_print(*sums_find(&sums, bit), text), expected);
        }
        arena_deinit(&arena);
    }
}
