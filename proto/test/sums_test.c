/* Tests the sums of counters: their texts, their encoding, and their arithmetic. */
#include "proto/maps/sums.h"

#include <inttypes.h>
#include <stdlib.h>

#include "proto/fields.h"
#include "proto/maps/map_types.h"
#include "proto/test/maps_test_draft.h"
#include "proto/test/seed.h"
#include "proto/test/test.h"

static void assert_text(struct bytes text, const char *expected)
{
    if (!bytes_equal(text, bytes_from_text(expected))) {
        fail_msg("%.*s instead of %s", (int)text.len, (const char *)text.data, expected);
    }
}

enum { NO_SCALE = 9999 };

enum merge { ADDS, NONNEGATIVE, HIGHEST, LOWEST };

/* Valid until the next call. */
static const struct map_field *column_of(uint32_t type, int scale, enum merge merge)
{
    static Wbmap__Field def;
    static struct map_field field;
    wbmap__field__init(&def);
    def.role = WBMAP__FIELD__ROLE__WRITTEN;
    def.type_oid = type;
    def.has_typmod = scale != NO_SCALE;
    def.typmod = (30U << 16 | ((unsigned)scale & 0x7ff)) + MAP_TYPMOD_OFFSET;
    def.adds = merge == ADDS || merge == NONNEGATIVE;
    def.merge = (Wbmap__Field__Merge)merge;
    field = (struct map_field){.def = &def, .merge = map_merge_of(&def)};
    return &field;
}

/* Valid until the next call. */
static const struct sum *sum_for(const struct map_field *field, const char *text)
{
    static struct sum sum;
    assert_true(sum_parse(field, bytes_from_text(text), true, &sum));
    return &sum;
}

static const struct sum *sum_of(const char *text)
{
    return sum_for(column_of(MAP_TYPE_NUMERIC, NO_SCALE, ADDS), text);
}

TEST(an_increment_is_rounded_as_its_column_rounds)
{
    static const struct {
        uint32_t type;
        int scale;
        const char *text, *printed; /* NULL: refused */
    } rows[] = {{MAP_TYPE_INT4, NO_SCALE, "+5", "5"}, {MAP_TYPE_INT4, NO_SCALE, "-0", "0"},
        {MAP_TYPE_INT4, NO_SCALE, "1e3", "1000"}, {MAP_TYPE_INT4, NO_SCALE, "0e999999", "0"},
        {MAP_TYPE_INT8, NO_SCALE, "0.5", "1"}, {MAP_TYPE_INT8, NO_SCALE, "-2.5", "-3"},
        {MAP_TYPE_INT8, NO_SCALE, "0.05", "0"}, {MAP_TYPE_NUMERIC, 2, "59.970000000000006", "59.97"},
        {MAP_TYPE_NUMERIC, 2, "-9.995", "-10"}, {MAP_TYPE_NUMERIC, 2, "0.004", "0"},
        {MAP_TYPE_NUMERIC, 2, "0.005", "0.01"}, {MAP_TYPE_NUMERIC, -2, "350", "400"},
        {MAP_TYPE_NUMERIC, -2, "49", "0"}, {MAP_TYPE_NUMERIC, NO_SCALE, "1e-999999", "0"},
        {MAP_TYPE_NUMERIC, NO_SCALE, "-0.00012749999999999998", "-0.00012749999999999998"},
        {MAP_TYPE_NUMERIC, NO_SCALE, "5e-37", "0.000000000000000000000000000000000001"},
        {MAP_TYPE_NUMERIC, NO_SCALE, "1e20", NULL}, {MAP_TYPE_NUMERIC, NO_SCALE, "", NULL},
        {MAP_TYPE_FLOAT8, NO_SCALE, "1e25", "1.0000000000000001e+25"},
        {MAP_TYPE_FLOAT8, NO_SCALE, "-1e-300", "-1e-300"}, {MAP_TYPE_FLOAT8, NO_SCALE, "1e309", NULL},
        {MAP_TYPE_FLOAT8, NO_SCALE, "NaN", NULL}, {MAP_TYPE_FLOAT8, NO_SCALE, "inf", NULL},
        {MAP_TYPE_FLOAT8, NO_SCALE, "1x", NULL}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct map_field *field = column_of(rows[i].type, rows[i].scale, ADDS);
        struct sum sum;
        char room[SUM_TEXT_BYTES];
        if (sum_parse(field, bytes_from_text(rows[i].text), true, &sum) != (rows[i].printed != NULL)) {
            fail_msg("%s in row %zu", rows[i].text, i);
        }
        if (rows[i].printed != NULL) {
            assert_text(sum_print(field, &sum, room), rows[i].printed);
        }
    }
}

TEST(a_sum_is_rounded_only_if_a_wider_type_would_keep_more)
{
    static const struct {
        uint32_t type;
        int scale;
        enum merge merge;
        const char *exact, *rounded;
    } rows[] = {{MAP_TYPE_INT4, NO_SCALE, ADDS, "7", "0.4"}, {MAP_TYPE_INT8, NO_SCALE, LOWEST, "7.0", "7.5"},
        {MAP_TYPE_NUMERIC, 2, NONNEGATIVE, "-0.250", "-0.251"}, {MAP_TYPE_NUMERIC, -2, ADDS, "300", "350"},
        {MAP_TYPE_NUMERIC, NO_SCALE, ADDS, "0.123456789012345678901", NULL},
        {MAP_TYPE_FLOAT8, NO_SCALE, ADDS, "0.1", NULL}, {MAP_TYPE_FLOAT8, NO_SCALE, ADDS, "1e25", NULL},
        {MAP_TYPE_FLOAT4, NO_SCALE, HIGHEST, "0.1", "16777217"},
        {MAP_TYPE_TIMESTAMPTZ, NO_SCALE, HIGHEST, "2027-01-05T10:00:00.123456+01:00", NULL},
        {MAP_TYPE_DATE, NO_SCALE, HIGHEST, "2027-01-05", "2027-01-05 10:00"}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct map_field *field = column_of(rows[i].type, rows[i].scale, rows[i].merge);
        const char *exact = rows[i].exact, *rounded = rows[i].rounded;
        if (sum_is_rounded(field, bytes_from_text(exact), sum_for(field, exact)) ||
            (rounded != NULL && !sum_is_rounded(field, bytes_from_text(rounded), sum_for(field, rounded)))) {
            fail_msg("row %zu", i);
        }
    }
}

TEST(below_level_6_a_sum_has_only_the_parts_that_older_nodes_read)
{
    const struct map_field *field = column_of(MAP_TYPE_FLOAT8, NO_SCALE, ADDS);
    struct sum sum;
    char room[SUM_TEXT_BYTES];
    assert_true(sum_parse(field, bytes_from_text("0.00012749999999999998"), false, &sum));
    assert_text(sum_print(field, &sum, room), "0.0001275");
    assert_false(sum_parse(field, bytes_from_text("1e25"), false, &sum));
}

TEST(a_bound_replaces_only_a_text_that_is_beyond_it)
{
    static const struct {
        uint32_t type;
        enum merge merge;
        const char *text, *written, *result;
    } rows[] = {{MAP_TYPE_INT4, HIGHEST, "10", "9", "10"}, {MAP_TYPE_INT4, HIGHEST, NULL, "-9", "-9"},
        {MAP_TYPE_INT4, LOWEST, "10", "9", "9"}, {MAP_TYPE_INT4, NONNEGATIVE, "2", "-3", "0"},
        {MAP_TYPE_INT4, NONNEGATIVE, NULL, "3", "3"}, {MAP_TYPE_NUMERIC, HIGHEST, "NaN", "9", "NaN"},
        {MAP_TYPE_FLOAT8, HIGHEST, "-Infinity", "1e300", "1e+300"},
        {MAP_TYPE_FLOAT8, LOWEST, "1e-200", "1e-300", "1e-300"},
        {MAP_TYPE_TIMESTAMPTZ, HIGHEST, "2027-01-05 09:30:00+00", "2027-01-05T10:00:00+01:00",
            "2027-01-05 09:30:00+00"},
        {MAP_TYPE_TIMESTAMPTZ, HIGHEST, "0044-03-15 00:00:00+00 BC", "1969-12-31T23:59:59.5Z",
            "1969-12-31 23:59:59.5+00"},
        {MAP_TYPE_TIMESTAMP, LOWEST, "infinity", "2028-02-29 10:00-08", "2028-02-29 10:00:00"},
        {MAP_TYPE_DATE, HIGHEST, "2027-01-04", "2027-01-05T00:30:00+02:00", "2027-01-05"}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct map_field *field = column_of(rows[i].type, NO_SCALE, rows[i].merge);
        struct bytes text = rows[i].text != NULL ? bytes_from_text(rows[i].text) : bytes_of(NULL, 0);
        char room[SUM_TEXT_BYTES];
        assert_text(sum_apply(field, text, sum_for(field, rows[i].written), room), rows[i].result);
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
        const struct map_field *field = column_of(rows[i].type, rows[i].scale, ADDS);
        struct bytes text = rows[i].text != NULL ? bytes_from_text(rows[i].text) : bytes_of(NULL, 0);
        char room[SUM_TEXT_BYTES];
        assert_text(sum_apply(field, text, sum_for(field, rows[i].sum), room), rows[i].result);
    }
}

TEST(the_encoding_is_that_of_the_header)
{
    struct sums sums = {0};
    struct sums_room room;
    assert_int_equal(sums_encode(&sums, &room).len, 0);
    sums_add(&sums, 1 << 9, sum_of("-0.999999999999999997"));
    sums_add(&sums, 1 << 7, sum_of("5"));
    sums_add(&sums, 1 << 10, sum_of("9223372036854775809"));
    static const uint8_t expected[] = {7, 10, 9 + 128, 1, 3, 10 + 64, 2, 1};
    struct bytes encoded = sums_encode(&sums, &room);
    assert_true(bytes_equal(encoded, bytes_of(expected, sizeof expected)));
    for (size_t len = 0; len <= encoded.len; len++) {
        sums_init(&sums);
        assert_int_equal(sums_add_encoded(&sums, bytes_of(encoded.data, len)),
            len == 0 || len == 2 || len == 5 || len == 8);
    }
}

TEST(a_bound_and_further_decimals_follow_their_amount)
{
    struct sums sums = {0};
    struct sums_room room;
    sums_add(&sums, 1 << 7, sum_of("3e-36"));
    sums_add(&sums, 1 << 8, sum_for(column_of(MAP_TYPE_INT4, NO_SCALE, NONNEGATIVE), "-1"));
    sums_add(&sums, 1 << 9, sum_for(column_of(MAP_TYPE_TIMESTAMP, NO_SCALE, LOWEST), "1970-01-01 00:00:05"));
    static const uint8_t expected[] = {7, 0, 1, 3, 8, 1, 3, 0, 9, 0, 6, 10};
    assert_true(bytes_equal(sums_encode(&sums, &room), bytes_of(expected, sizeof expected)));
}

TEST(following_texts_are_encoded_first_and_keep_their_own_bound)
{
    struct sum lead = {.bound.whole = 5, .bound_kind = BOUND_AT_LEAST}, null = lead, text = lead;
    null.followed = text.followed = 7;
    text.text = bytes_from_text("ab");
    lead.bound.whole = 6;
    struct sums sums = {0}, again = {0};
    struct sums_room room;
    sums_add(&sums, 1 << 8, &text);
    sums_add(&sums, 1 << 9, &null);
    sums_add(&sums, 1 << 7, &lead);
    sums_add(&sums, 1 << 10, &text); /* it loses against the write before */
    static const uint8_t expected[] = {8, 0, 3, 10, 0, 7, 3, 'a', 'b', 9, 0, 3, 10, 0, 7, 0, 7, 0, 3, 12};
    const struct bytes encoded = bytes_of(expected, sizeof expected);
    assert_true(bytes_equal(sums_encode(&sums, &room), encoded));
    assert_true(sums_add_encoded(&again, encoded));
    assert_true(bytes_equal(sums_encode(&again, &room), encoded));
    for (size_t len = 5; len < 9; len++) {
        assert_false(sums_add_encoded(&again, bytes_of(expected, len)));
    }
}

TEST(the_first_write_that_may_insert_the_row_decides_on_its_defaults)
{
    static const uint8_t updates[] = {7, 0, 3, 10}, leaves_column[] = {64, 130, 1},
                         names_column[] = {7, 0, 3, 12, 64, 2}, expected[] = {7, 0, 3, 12, 64, 130, 1};
    struct sums sums = {0};
    struct sums_room room;
    assert_true(sums_add_encoded(&sums, bytes_of(updates, sizeof updates)));
    assert_true(sums_add_encoded(&sums, bytes_of(leaves_column, sizeof leaves_column)));
    assert_true(sums_add_encoded(&sums, bytes_of(names_column, sizeof names_column)));
    assert_true(bytes_equal(sums_encode(&sums, &room), bytes_of(expected, sizeof expected)));
    assert_false(sums_add_encoded(&sums, bytes_from_text("\x40\x02\x07\x02"))); /* not at the end */
    assert_false(sums_add_encoded(&sums, bytes_from_text("\x40")));
}

TEST(malformed_sums_are_refused)
{
    static const char *const rows[] = {"\x08\x02\x07\x02", /* not in order */
        "\x03\x02",                                        /* a bound without its amount */
        "\x07\x02\x03",                                    /* a bound that is cut off */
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
    struct sums_room room;
    char text[SUM_TEXT_BYTES];
    struct amount lowest = {.whole = (__int128)((unsigned __int128)1 << 127),
        .fraction = AMOUNT_ONE - 1,
        .finer = AMOUNT_ONE - 1};
    assert_text(amount_print(lowest, 0, text),
        "-170141183460469231731687303715884105727.000000000000000000000000000000000001");
    lowest.inexact = -1;
    for (int i = 0; i < SUMS_BITS; i++) {
        sums_add(&sums, UINT64_C(1) << i,
            &(struct sum){.added = lowest, .bound = lowest, .bound_kind = BOUND_AT_MOST, .is_time = true});
    }
    assert_in_range(sums_encode(&sums, &room).len, 1, SUMS_BYTES_MAX);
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
    sums_to_fields(&sums, maps->all, BOUND_NONE, &hash);
    assert_int_equal(fields_count(buf_bytes(&hash)), 1);
    assert_true(fields_find(buf_bytes(&hash), bytes_from_text("f2"), &text));
    assert_text(text, "-1.5");
    sums_init(&sums);
    sums_to_fields(&sums, maps->all, BOUND_NONE, &hash);
    assert_int_equal(hash.len, 0);
    buf_deinit(&hash);
    maps_unref(maps);
}

/* ---- Against written addition, digit by digit ---- */

enum { DIGITS = 62, COUNTERS = 3 };

/* A number of 10^-36, the lowest digit first; a negative one as its ten's complement. */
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
    while (high > AMOUNT_DECIMALS && size.of[high] == 0) {
        high--;
    }
    while (low < AMOUNT_DECIMALS && size.of[low] == 0) {
        low++;
    }
    char *at = stpcpy(room, negative ? "-" : "");
    for (int i = high; i >= low; i--) {
        at += sprintf(at, "%s%d", i == AMOUNT_DECIMALS - 1 ? "." : "", size.of[i]);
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
    unsigned low = random_below(x, 56), high = low + random_below(x, 56 - low), nines = random_below(x, 3);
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
            struct sums_room room;
            struct sums sums = {0};
            digits_print(&increment, text);
            sums_add(&sums, bit, sum_of(text));
            sums_join(&joined, sums_encode(&sums, &room), &arena);
            digits_add(&totals[counter], &increment, 1);
            digits_print(&totals[counter], expected);
            sums_init(&sums);
            assert_true(sums_add_encoded(&sums, joined));
            assert_text(amount_print(sums_find(&sums, bit)->added, 0, text), expected);
        }
        arena_deinit(&arena);
    }
}

/* However the writes are grouped, and in whichever order the groups are joined. */
TEST(joined_sums_do_what_their_writes_do_one_by_one)
{
    uint64_t x = test_seed();
    print_message("seed %" PRIu64 "\n", x);
    for (int run = 0; run < 3000; run++) {
        enum merge merge = (enum merge)(run % 4);
        const struct map_field *field = column_of(MAP_TYPE_INT4, NO_SCALE, merge);
        struct sums earlier = {0}, later = {0};
        int first = (int)random_below(&x, 9) - 2, expected = first;
        char text[16], room[SUM_TEXT_BYTES];
        for (unsigned i = 0, split = random_below(&x, 7); i < 6; i++) {
            int n = (int)random_below(&x, 11) - 6;
            int results[] = {expected + n, expected + n < 0 ? 0 : expected + n, n > expected ? n : expected,
                n < expected ? n : expected};
            expected = results[merge];
            snprintf(text, sizeof text, "%d", n);
            sums_add(i < split ? &earlier : &later, CHANGED_FIRST_FIELD, sum_for(field, text));
        }
        sums_add_earlier(&later, &earlier);
        snprintf(text, sizeof text, "%d", first);
        struct bytes result =
            sum_apply(field, bytes_from_text(text), sums_find(&later, CHANGED_FIRST_FIELD), room);
        assert_int_equal(strtol((const char *)result.data, NULL, 10), expected);
    }
}
