#include "proto/maps/sums.h"

#include <float.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/decimal.h"
#include "proto/base/integer.h"
#include "proto/base/varint.h"
#include "proto/fields.h"
#include "proto/maps/map_types.h"

/* In the first byte of an encoded amount. */
enum {
    TAG_FOLLOWS = 0,
    TAG_FINER = 1,
    TAG_INEXACT = 2,
    TAG_BOUND = 2,
    TAG_TIME = 2,
    INSERTED = 64, /* a byte of its own: no amount has the tag 0 */
    ENCODED_HIGH = 64,
    ENCODED_FRACTION = 128
};
_Static_assert(
    UINT64_C(1) << (TAG_BOUND + BOUND_AT_MOST + TAG_TIME) < CHANGED_FIRST_FIELD, "tags are no bits");

/* ---- Columns ---- */

static bool column_is_float(const Wbmap__Field *def)
{
    return def->type_oid == MAP_TYPE_FLOAT4 || def->type_oid == MAP_TYPE_FLOAT8;
}

static bool column_is_time(const Wbmap__Field *def)
{
    return def->type_oid == MAP_TYPE_DATE || def->type_oid == MAP_TYPE_TIMESTAMP ||
           def->type_oid == MAP_TYPE_TIMESTAMPTZ;
}

static bool column_has_scale(const Wbmap__Field *def)
{
    return def->type_oid == MAP_TYPE_NUMERIC && def->has_typmod;
}

/* How many decimals the column stores, at most @most. -2 for numeric(5,-2). */
static int column_decimals(const Wbmap__Field *def, int most)
{
    if (def->type_oid == MAP_TYPE_INT2 || def->type_oid == MAP_TYPE_INT4 || def->type_oid == MAP_TYPE_INT8) {
        return 0;
    }
    return column_has_scale(def) && map_numeric_scale(def) < most ? map_numeric_scale(def) : most;
}

/* A timestamp(3) rounds to milliseconds, half away from the year 2000. Times that it makes equal must tie. */
static bool column_parse_time(const Wbmap__Field *def, struct bytes text, struct amount *out)
{
    const int64_t year_2000 = 946684800, last_second = 253402300799;
    if (!amount_parse_time(text, def->type_oid, out)) {
        return false;
    }
    if (def->has_typmod && def->typmod < 6 && out->whole < last_second) {
        uint64_t unit = AMOUNT_ONE;
        for (uint32_t i = 0; i < def->typmod; i++) {
            unit /= 10;
        }
        *out = amount_plus(*out, (struct amount){.fraction = unit / 2 - (out->whole < year_2000 ? 1 : 0)});
        out->fraction -= out->fraction % unit;
    }
    return true;
}

static bool column_parse(const Wbmap__Field *def, struct bytes text, int digits, struct amount *out)
{
    if (column_is_time(def)) {
        return column_parse_time(def, text, out);
    }
    if (column_is_float(def)) {
        return amount_parse_float(text, digits, out);
    }
    return amount_parse(text, digits, column_decimals(def, AMOUNT_DECIMALS), out);
}

/* Add in floating point, and print the fewest digits that give the number again, as PostgreSQL does. */
static struct bytes float_add_to_text(
    bool single, struct bytes text, struct amount added, char room[SUM_TEXT_BYTES])
{
    char old[DECIMAL_DIGITS_MAX + 1], *end;
    if (text.len >= sizeof old) {
        return text;
    }
    snprintf(old, sizeof old, "%.*s", (int)text.len, (const char *)text.data);
    double number = single ? strtof(old, &end) : strtod(old, &end);
    number += strtod((const char *)amount_print(added, 0, room).data, NULL);
    if (single) {
        number = (float)number;
    }
    if (end == old || !isfinite(number)) {
        return text;
    }
    for (int digits = single ? FLT_DIG : DBL_DIG; digits <= DBL_DECIMAL_DIG; digits++) {
        snprintf(room, SUM_TEXT_BYTES, "%.*g", digits, number);
        if ((single ? strtof(room, NULL) : strtod(room, NULL)) == number) {
            break;
        }
    }
    return bytes_from_text(room);
}

static struct bytes column_add_to_text(
    const Wbmap__Field *def, struct bytes text, struct amount added, char room[SUM_TEXT_BYTES])
{
    struct amount old;
    if (column_is_float(def) || !amount_parse(text, AMOUNT_DIGITS_MAX, AMOUNT_DECIMALS, &old)) {
        return float_add_to_text(def->type_oid == MAP_TYPE_FLOAT4, text, added, room);
    }
    /* PostgreSQL prints a numeric with the column's scale; without one, a sum keeps its trailing zeros. A
     * broken mapping has no types, and its column may be an integer. */
    const uint8_t *point = memchr(text.data, '.', text.len);
    int decimals = point == NULL ? 0 : (int)(text.data + text.len - point - 1);
    if (column_has_scale(def)) {
        decimals = column_decimals(def, AMOUNT_DECIMALS);
    }
    return amount_print(amount_plus(old, added), decimals, room);
}

/* Compare the column's @text with @bound. A text that is no amount lies beyond all of them, as do NaN,
 * -Infinity, and the years before 1 and after 9999. */
static int column_compare(const Wbmap__Field *def, struct bytes text, struct amount bound)
{
    struct amount value;
    if (column_parse(def, text, AMOUNT_DIGITS_MAX, &value)) {
        return amount_compare(value, bound);
    }
    bool is_low = text.len > 2 && (text.data[0] == '-' || memcmp(text.data + text.len - 2, "BC", 2) == 0);
    return is_low ? -1 : 1;
}

struct bytes map_round_text(const struct map_field *field, struct bytes text, char room[SUM_TEXT_BYTES])
{
    const Wbmap__Field *def = field->def;
    const bool single = def->type_oid == MAP_TYPE_FLOAT4;
    struct amount exact, rounded;
    if (column_is_float(def) && text.len > (single ? FLT_DIG : DBL_DIG)) {
        return float_add_to_text(single, text, (struct amount){0}, room);
    }
    if (column_has_scale(def) && amount_parse(text, AMOUNT_DIGITS_MAX, AMOUNT_DECIMALS, &exact) &&
        column_parse(def, text, AMOUNT_DIGITS_MAX, &rounded) && amount_compare(exact, rounded) != 0) {
        return amount_print(rounded, column_decimals(def, AMOUNT_DECIMALS), room);
    }
    return text;
}

/* ---- One sum ---- */

bool sum_parse(const struct map_field *field, struct bytes text, bool wide, struct sum *out)
{
    const Wbmap__Field *def = field->def;
    *out = (struct sum){.bound_kind = field->merge->bound};
    if (merge_compares(field->merge)) {
        out->is_time = column_is_time(def);
        char room[SUM_TEXT_BYTES];
        if (def->type_oid == MAP_TYPE_FLOAT4 && column_parse(def, text, AMOUNT_DIGITS_MAX, &out->bound)) {
            text = float_add_to_text(true, text, (struct amount){0}, room); /* numbers that round alike tie */
        }
        return column_parse(def, text, AMOUNT_DIGITS_MAX, &out->bound);
    }
    if (wide) {
        return column_parse(def, text, SUM_INCREMENT_DIGITS, &out->added);
    }
    return amount_parse(
        text, SUM_INCREMENT_DIGITS, column_decimals(def, AMOUNT_FRACTION_DECIMALS), &out->added);
}

bool sum_is_rounded(const struct map_field *field, struct bytes text, const struct sum *sum)
{
    const Wbmap__Field *def = field->def;
    struct amount exact;
    int64_t whole;
    bool parsed;
    if (!merge_compares(field->merge) && column_decimals(def, 0) == 0 && integer_parse(text, &whole)) {
        return false; /* the usual increment */
    }
    if (column_is_time(def)) {
        uint32_t type = def->type_oid == MAP_TYPE_DATE ? MAP_TYPE_TIMESTAMP : def->type_oid;
        parsed = amount_parse_time(text, type, &exact);
    } else if (column_is_float(def)) {
        parsed = amount_parse_float(text, AMOUNT_DIGITS_MAX, &exact);
    } else {
        parsed = amount_parse(text, AMOUNT_DIGITS_MAX, AMOUNT_DECIMALS, &exact);
    }
    return parsed && amount_compare(exact, merge_compares(field->merge) ? sum->bound : sum->added) != 0;
}

struct sum sum_following(const struct map_field *field, struct bytes text, const struct sum *lead)
{
    struct sum sum = *lead;
    sum.followed = (uint8_t)__builtin_ctzll(field->followed->bit);
    sum.text = text;
    return sum;
}

bool sum_bound_fits(const struct map_field *field, const struct sum *sum)
{
    if (sum->followed != 0) {
        field = field->followed;
    }
    if (field == NULL) {
        return false;
    }
    bool type_fits = field->def->type_oid == 0 || sum->is_time == column_is_time(field->def);
    return sum->bound_kind == BOUND_NONE || (sum->bound_kind == field->merge->bound && type_fits);
}

struct bytes sum_print_bound(const struct map_field *field, const struct sum *sum, char room[SUM_TEXT_BYTES])
{
    const Wbmap__Field *def = field->followed != NULL ? field->followed->def : field->def;
    if (sum->is_time) {
        return amount_print_time(
            sum->bound, column_is_time(def) ? def->type_oid : MAP_TYPE_TIMESTAMPTZ, room);
    }
    return column_add_to_text(def, bytes_from_text("0"), sum->bound, room);
}

static bool sum_only_bounds(const struct map_field *field, const struct sum *sum)
{
    return sum->bound_kind != BOUND_NONE && merge_compares(field->merge);
}

struct bytes sum_print(const struct map_field *field, const struct sum *sum, char room[SUM_TEXT_BYTES])
{
    if (sum->followed != 0) {
        return sum->text;
    }
    return sum_only_bounds(field, sum) ? sum_print_bound(field, sum, room)
                                       : amount_print(sum->added, 0, room);
}

/* Does a bound of @kind replace a value whose comparison with it has given @order? */
static bool bound_applies(enum bound_kind kind, int order)
{
    return kind == BOUND_AT_LEAST ? order < 0 : order > 0;
}

bool sum_wins(const struct map_field *field, const struct sum *sum, struct bytes followed_text)
{
    return followed_text.data == NULL ||
           !bound_applies(sum->bound_kind, -column_compare(field->followed->def, followed_text, sum->bound));
}

bool sum_loses_to_default(const struct map_field *field, const struct sum *sum)
{
    const struct map_field *lead = field->followed != NULL ? field->followed : field;
    return merge_compares(lead->merge) && lead->initial.data != NULL &&
           bound_applies(sum->bound_kind, -column_compare(lead->def, lead->initial, sum->bound));
}

struct bytes sum_apply(
    const struct map_field *field, struct bytes text, const struct sum *sum, char room[SUM_TEXT_BYTES])
{
    if (!sum_only_bounds(field, sum)) {
        text =
            column_add_to_text(field->def, text.data != NULL ? text : bytes_from_text("0"), sum->added, room);
    }
    if (sum->bound_kind != BOUND_NONE &&
        (text.data == NULL || bound_applies(sum->bound_kind, column_compare(field->def, text, sum->bound)))) {
        return sum_print_bound(field, sum, room);
    }
    return text;
}

/* ---- The sums of a row ---- */

bool sums_insert_default(const struct sums *sums, const struct map_field *field)
{
    const struct map_field *lead = field->followed != NULL ? field->followed : field;
    const struct sum *sum = sums_find(sums, field->bit);
    return sum != NULL && (sums->inserted & lead->bit) != 0 && sum_loses_to_default(field, sum);
}

static void sums_add_inserted(struct sums *sums, uint64_t inserted)
{
    sums->inserted = sums->inserted != 0 ? sums->inserted : inserted;
}

/* greatest(greatest(x + a, b) + c, d) is greatest(x + (a + c), greatest(b + c, d)). */
void sums_add(struct sums *sums, uint64_t bit, const struct sum *sum)
{
    struct sum *joined = &sums->of[__builtin_ctzll(bit)];
    const struct sum *lead = sum->followed != 0 ? sums_find(sums, UINT64_C(1) << sum->followed) : NULL;
    if (lead != NULL && lead->bound_kind == sum->bound_kind &&
        bound_applies(sum->bound_kind, amount_compare(sum->bound, lead->bound))) {
        return; /* an earlier write beats this text, whatever the row has */
    }
    if ((sums->counters & bit) == 0 || sum->followed != 0 || joined->followed != 0) {
        sums->counters |= bit;
        *joined = *sum;
        return;
    }
    joined->added = amount_plus(joined->added, sum->added);
    if (joined->bound_kind != BOUND_NONE) {
        joined->bound = amount_plus(joined->bound, sum->added);
    }
    if (sum->bound_kind != BOUND_NONE &&
        (joined->bound_kind != sum->bound_kind ||
            bound_applies(sum->bound_kind, amount_compare(joined->bound, sum->bound)))) {
        joined->bound = sum->bound;
        joined->bound_kind = sum->bound_kind;
        joined->is_time = sum->is_time;
    }
}

/* Take the byte @tag and a varint that is not 0, if @rest begins with that byte. */
static bool read_tagged(struct bytes *rest, uint8_t tag, uint64_t *out)
{
    if (rest->len == 0 || rest->data[0] != tag) {
        return true;
    }
    *rest = bytes_of(rest->data + 1, rest->len - 1);
    return varint_read_strict(rest, out) && *out != 0;
}

/* @rest is not empty. */
static bool read_amount(struct bytes *rest, struct amount *out)
{
    uint8_t head = rest->data[0];
    uint64_t low, high = 0, inexact = 0;
    *rest = bytes_of(rest->data + 1, rest->len - 1);
    *out = (struct amount){0};
    if (!varint_read_strict(rest, &low) || ((head & ENCODED_HIGH) != 0 && !varint_read_strict(rest, &high)) ||
        ((head & ENCODED_FRACTION) != 0 && !varint_read_strict(rest, &out->fraction)) ||
        !read_tagged(rest, TAG_FINER, &out->finer) || !read_tagged(rest, TAG_INEXACT, &inexact)) {
        return false;
    }
    __int128 half = (__int128)((unsigned __int128)high << 63 | low >> 1);
    out->whole = low % 2 != 0 ? ~half : half;
    memcpy(&out->inexact, &inexact, sizeof inexact);
    return out->fraction < AMOUNT_ONE && out->finer < AMOUNT_ONE && !isnan(out->inexact);
}

static bool read_following(struct bytes *rest, struct sum *out)
{
    uint64_t len;
    if (rest->len < 2 || rest->data[0] != TAG_FOLLOWS) {
        return true;
    }
    out->followed = rest->data[1];
    *rest = bytes_of(rest->data + 2, rest->len - 2);
    if (out->followed == 0 || out->followed >= SUMS_BITS || !varint_read_strict(rest, &len) ||
        len > rest->len + 1) {
        return false;
    }
    if (len > 0) {
        out->text = bytes_of(rest->data, len - 1);
        *rest = bytes_of(rest->data + out->text.len, rest->len - out->text.len);
    }
    return true;
}

static bool read_sum(struct bytes *rest, struct sum *out)
{
    *out = (struct sum){0};
    if (!read_amount(rest, &out->added)) {
        return false;
    }
    int kind = rest->len == 0 ? 0 : rest->data[0] % SUMS_BITS - TAG_BOUND;
    if (kind <= BOUND_NONE || kind > BOUND_AT_MOST + TAG_TIME) {
        return true;
    }
    out->is_time = kind > BOUND_AT_MOST;
    out->bound_kind = (enum bound_kind)(out->is_time ? kind - TAG_TIME : kind);
    return read_amount(rest, &out->bound) && read_following(rest, out);
}

bool sums_add_encoded(struct sums *sums, struct bytes encoded)
{
    uint64_t seen = CHANGED_FIRST_FIELD - 1;
    for (int previous = 0; encoded.len > 0 && encoded.data[0] != INSERTED;) {
        int position = encoded.data[0] % SUMS_BITS;
        uint64_t bit = UINT64_C(1) << position;
        struct sum sum;
        if ((seen & bit) != 0 || !read_sum(&encoded, &sum)) {
            return false;
        }
        int rank = sum.followed != 0 ? position : SUMS_BITS + position;
        if (rank < previous) {
            return false;
        }
        sums_add(sums, bit, &sum);
        seen |= bit;
        previous = rank;
    }
    uint64_t inserted = 0;
    if (!read_tagged(&encoded, INSERTED, &inserted)) {
        return false;
    }
    sums_add_inserted(sums, inserted);
    return encoded.len == 0;
}

static uint64_t sums_following_bits(const struct sums *sums)
{
    uint64_t bits = 0;
    for (uint64_t rest = sums->counters; rest != 0; rest &= rest - 1) {
        if (sums->of[__builtin_ctzll(rest)].followed != 0) {
            bits |= rest & -rest;
        }
    }
    return bits;
}

static void sums_add_all(struct sums *sums, const struct sums *later)
{
    uint64_t following = sums_following_bits(later);
    for (uint64_t rest = following; rest != 0; rest &= rest - 1) {
        sums_add(sums, rest & -rest, &later->of[__builtin_ctzll(rest)]);
    }
    for (uint64_t rest = later->counters & ~following; rest != 0; rest &= rest - 1) {
        sums_add(sums, rest & -rest, &later->of[__builtin_ctzll(rest)]);
    }
    sums_add_inserted(sums, later->inserted);
}

void sums_add_earlier(struct sums *sums, struct sums *earlier)
{
    sums_add_all(earlier, sums);
    sums_init(sums);
    sums_add_all(sums, earlier);
}

static uint8_t *write_amount(uint8_t *at, int tag, const struct amount *a)
{
    uint8_t *head = at++;
    *head = (uint8_t)tag;
    unsigned __int128 zigzag = (unsigned __int128)a->whole << 1;
    if (a->whole < 0) {
        zigzag = ~zigzag;
    }
    at = varint_write(at, (uint64_t)zigzag);
    if (zigzag >> 64 != 0) {
        *head |= ENCODED_HIGH;
        at = varint_write(at, (uint64_t)(zigzag >> 64));
    }
    if (a->fraction != 0) {
        *head |= ENCODED_FRACTION;
        at = varint_write(at, a->fraction);
    }
    if (a->finer != 0) {
        *at++ = TAG_FINER;
        at = varint_write(at, a->finer);
    }
    if (a->inexact != 0) {
        uint64_t bits;
        memcpy(&bits, &a->inexact, sizeof bits);
        *at++ = TAG_INEXACT;
        at = varint_write(at, bits);
    }
    return at;
}

static uint8_t *write_sum(uint8_t *at, int position, const struct sum *sum)
{
    at = write_amount(at, position, &sum->added);
    if (sum->bound_kind != BOUND_NONE) {
        at = write_amount(at, TAG_BOUND + (int)sum->bound_kind + (sum->is_time ? TAG_TIME : 0), &sum->bound);
    }
    if (sum->followed != 0) {
        *at++ = TAG_FOLLOWS;
        *at++ = sum->followed;
        at = varint_write(at, sum->text.data != NULL ? sum->text.len + 1 : 0);
    }
    if (sum->text.data != NULL) {
        memcpy(at, sum->text.data, sum->text.len);
    }
    return at + sum->text.len;
}

struct bytes sums_encode(const struct sums *sums, struct sums_room *room)
{
    uint64_t following = sums_following_bits(sums);
    const size_t parts = following == 0 ? 0 : (size_t)__builtin_popcountll(sums->counters) + 1;
    size_t most = parts * (SUMS_BYTES_MAX / SUMS_BITS);
    for (uint64_t rest = following; rest != 0; rest &= rest - 1) {
        most += sums->of[__builtin_ctzll(rest)].text.len;
    }
    room->allocated = most > sizeof room->fixed ? xmalloc(most) : NULL;
    uint8_t *begin = room->allocated != NULL ? room->allocated : room->fixed, *at = begin;
    for (uint64_t rest = following; rest != 0; rest &= rest - 1) {
        at = write_sum(at, __builtin_ctzll(rest), &sums->of[__builtin_ctzll(rest)]);
    }
    for (uint64_t rest = sums->counters & ~following; rest != 0; rest &= rest - 1) {
        at = write_sum(at, __builtin_ctzll(rest), &sums->of[__builtin_ctzll(rest)]);
    }
    if (sums->inserted != 0) {
        *at++ = INSERTED;
        at = varint_write(at, sums->inserted);
    }
    return bytes_of(begin, (size_t)(at - begin));
}

void sums_room_deinit(struct sums_room *room)
{
    free(room->allocated);
}

/* The memory of joined sums is a power of two, so that it seldom has to be replaced. */
static size_t sums_capacity(size_t len)
{
    size_t capacity = 16;
    while (capacity < len) {
        capacity *= 2;
    }
    return capacity;
}

void sums_join(struct bytes *sums, struct bytes more, struct arena *arena)
{
    struct sums_room room;
    room.allocated = NULL;
    if (more.len == 0) {
        return;
    }
    if (sums->len > 0) {
        struct sums total;
        sums_init(&total);
        CHECK(sums_add_encoded(&total, *sums) && sums_add_encoded(&total, more));
        more = sums_encode(&total, &room);
    }
    void *memory = (void *)(uintptr_t)sums->data;
    if (sums->len == 0 || more.len > sums_capacity(sums->len)) {
        memory = arena_alloc(arena, sums_capacity(more.len));
    }
    *sums = bytes_of(memcpy(memory, more.data, more.len), more.len);
    sums_room_deinit(&room);
}

void sums_to_fields(const struct sums *sums, const struct map *map, enum bound_kind part, struct buf *out)
{
    uint32_t count = 0;
    buf_clear(out);
    fields_begin(out);
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        const struct sum *sum = sums_find(sums, field->bit);
        char room[SUM_TEXT_BYTES];
        if (sum != NULL && sum->followed != 0) {
            if (part == BOUND_NONE && sum->text.data != NULL) {
                struct buf name = {0};
                buf_printf(&name, "=%s", field->def->name);
                fields_add(out, buf_bytes(&name), sum->text);
                buf_deinit(&name);
                count++;
            }
        } else if (sum != NULL && part == BOUND_NONE && !sum_only_bounds(field, sum)) {
            fields_add(out, field->name, amount_print(sum->added, 0, room));
            count++;
        } else if (sum != NULL && part != BOUND_NONE && sum->bound_kind == part) {
            fields_add(out, field->name, sum_print_bound(field, sum, room));
            count++;
        }
    }
    fields_end(out, count);
    CHECK(!out->failed);
    if (count == 0) {
        buf_clear(out);
    }
}
