/* A libFuzzer target for the sums of counters. Build and run with tools/fuzz.
 *
 * The input is read as encoded sums, as an increment or a bound, and as the text of a column. What is
 * accepted must stay the same when it is written and read again. */
#include "proto/base/check.h"
#include "proto/maps/map_types.h"
#include "proto/maps/sums.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static bool amounts_are_equal(struct amount a, struct amount b)
{
    return a.whole == b.whole && a.fraction == b.fraction && a.finer == b.finer && a.inexact == b.inexact;
}

static bool sums_are_equal(const struct sum *a, const struct sum *b)
{
    return amounts_are_equal(a->added, b->added) && amounts_are_equal(a->bound, b->bound) &&
           a->bound_kind == b->bound_kind && a->is_time == b->is_time && a->followed == b->followed &&
           bytes_equal(a->text, b->text) && (a->text.data == NULL) == (b->text.data == NULL);
}

static void check_encoding(struct bytes input, const struct map_field *field)
{
    struct sums sums = {0}, again = {0};
    struct sums_room room;
    char text[SUM_TEXT_BYTES];
    if (!sums_add_encoded(&sums, input)) {
        return;
    }
    CHECK(sums_add_encoded(&again, sums_encode(&sums, &room)) && again.counters == sums.counters);
    CHECK(again.inserted == sums.inserted);
    for (uint64_t rest = sums.counters; rest != 0; rest &= rest - 1) {
        int position = __builtin_ctzll(rest);
        CHECK(sums_are_equal(&sums.of[position], &again.of[position]));
        CHECK(sums.of[position].followed != 0 ||
              sum_print(field, &sums.of[position], text).len < SUM_TEXT_BYTES);
        CHECK(sum_apply(field, bytes_from_text("1"), &sums.of[position], text).len < SUM_TEXT_BYTES);
    }
    CHECK(sums_add_encoded(&again, input));
    sums_room_deinit(&room);
}

static void check_text(struct bytes text, const struct map_field *field)
{
    struct sum sum, again;
    char room[SUM_TEXT_BYTES];
    bool floats = field->def->type_oid == MAP_TYPE_FLOAT4 || field->def->type_oid == MAP_TYPE_FLOAT8;
    if (!sum_parse(field, text, true, &sum)) {
        sum = (struct sum){.added = {.whole = -1, .fraction = 1}};
    } else if (!floats && sum_parse(field, sum_print(field, &sum, room), true, &again)) {
        CHECK(sums_are_equal(&sum, &again)); /* rounding may have made it too large to be read again */
    }
    struct bytes result = sum_apply(field, text, &sum, room);
    CHECK(result.data == text.data || (result.len > 0 && result.len < SUM_TEXT_BYTES));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const uint32_t types[] = {MAP_TYPE_INT8, MAP_TYPE_NUMERIC, MAP_TYPE_FLOAT4, MAP_TYPE_FLOAT8,
        MAP_TYPE_NUMERIC, MAP_TYPE_DATE, MAP_TYPE_TIMESTAMP, MAP_TYPE_TIMESTAMPTZ};
    if (size == 0) {
        return 0;
    }
    Wbmap__Field def = WBMAP__FIELD__INIT;
    def.role = WBMAP__FIELD__ROLE__WRITTEN;
    def.type_oid = types[data[0] % 8];
    def.adds = data[0] % 8 < 4;
    def.merge = def.adds ? data[0] / 8 % 2 : WBMAP__FIELD__MERGE__HIGHEST + data[0] / 8 % 2;
    def.has_typmod = data[0] >= 128;
    def.typmod = data[0] / 4U % 32;
    const struct map_field field = {.def = &def, .merge = map_merge_of(&def)};
    check_encoding(bytes_of(data, size), &field);
    check_text(bytes_of(data + 1, size - 1), &field);
    return 0;
}
