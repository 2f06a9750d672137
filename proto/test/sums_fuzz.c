/* A libFuzzer target for the sums of counters. Build and run with tools/fuzz.
 *
 * The input is read as encoded sums, as an increment, and as the text of a column. What is accepted must stay
 * the same when it is written and read again. */
#include "proto/base/check.h"
#include "proto/maps/map_types.h"
#include "proto/maps/sums.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static bool sums_are_equal(struct sum a, struct sum b)
{
    return a.whole == b.whole && a.fraction == b.fraction;
}

static void check_encoding(struct bytes input)
{
    struct sums sums = {0}, again = {0};
    uint8_t room[SUMS_BYTES_MAX];
    char text[SUM_TEXT_BYTES];
    if (!sums_add_encoded(&sums, input)) {
        return;
    }
    CHECK(sums_add_encoded(&again, sums_encode(&sums, room)) && again.counters == sums.counters);
    for (uint64_t rest = sums.counters; rest != 0; rest &= rest - 1) {
        int position = __builtin_ctzll(rest);
        CHECK(sums_are_equal(sums.of[position], again.of[position]));
        CHECK(sum_print(sums.of[position], text).len < SUM_TEXT_BYTES);
    }
    CHECK(sums_add_encoded(&again, input));
}

static void check_text(struct bytes text, uint8_t choice)
{
    static const uint32_t types[] = {MAP_TYPE_INT8, MAP_TYPE_NUMERIC, MAP_TYPE_FLOAT4, MAP_TYPE_FLOAT8};
    Wbmap__Field field = WBMAP__FIELD__INIT;
    field.type_oid = types[choice % 4];
    field.has_typmod = choice >= 128;
    field.typmod = choice / 4U % 32;
    struct sum sum = {.whole = -1, .fraction = 1}, again;
    char room[SUM_TEXT_BYTES];
    if (sum_parse(text, sum_decimals_of(&field), &sum)) {
        CHECK(sum_parse(sum_print(sum, room), sum_decimals_of(&field), &again) && sums_are_equal(sum, again));
    }
    struct bytes result = sum_add_to_text(&field, text, sum, room);
    CHECK(result.data == text.data || (result.len > 0 && result.len < SUM_TEXT_BYTES));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    check_encoding(bytes_of(data, size));
    if (size > 0) {
        check_text(bytes_of(data + 1, size - 1), data[0]);
    }
    return 0;
}
