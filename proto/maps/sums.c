#include "proto/maps/sums.h"

#include <float.h>
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/base/decimal.h"
#include "proto/base/varint.h"
#include "proto/fields.h"
#include "proto/maps/map_types.h"

#define SUM_ONE UINT64_C(1000000000000000000) /* as a fraction */

/* The most digits before the point that a column's text may have to be added to exactly. */
enum { STORED_DIGITS = 37 };
/* In the first byte of an encoded sum. */
enum { ENCODED_HIGH = 64, ENCODED_FRACTION = 128 };

/* ---- One sum ---- */

/* An overflow would take 10^18 of the largest increments. The arithmetic is unsigned all the same, so that a
 * damaged snapshot causes no undefined behaviour. */
static struct sum sum_plus(struct sum a, struct sum b)
{
    uint64_t fraction = a.fraction + b.fraction;
    unsigned __int128 whole = (unsigned __int128)a.whole + (unsigned __int128)b.whole + fraction / SUM_ONE;
    return (struct sum){.whole = (__int128)whole, .fraction = fraction % SUM_ONE};
}

static struct sum sum_negated(struct sum sum)
{
    return sum_plus((struct sum){.whole = ~sum.whole}, (struct sum){.fraction = SUM_ONE - sum.fraction});
}

int sum_decimals_of(const Wbmap__Field *field)
{
    if (field->type_oid == MAP_TYPE_INT2 || field->type_oid == MAP_TYPE_INT4 ||
        field->type_oid == MAP_TYPE_INT8) {
        return 0;
    }
    bool limited = field->type_oid == MAP_TYPE_NUMERIC && field->has_typmod;
    return limited && map_numeric_scale(field) < SUM_DECIMALS ? map_numeric_scale(field) : SUM_DECIMALS;
}

static bool sum_parse_within(struct bytes text, int digits, int decimals, struct sum *out)
{
    struct decimal d;
    if (!decimal_parse(text, &d) || (d.n > 0 && (d.weight > digits || (int64_t)d.n - d.weight > decimals))) {
        return false;
    }
    struct sum sum = {0};
    for (int64_t i = 0; d.n > 0 && i < d.weight; i++) {
        sum.whole = sum.whole * 10 + decimal_digit(&d, (size_t)i);
    }
    for (int64_t i = d.weight; d.n > 0 && (int64_t)d.n > d.weight && i < d.weight + SUM_DECIMALS; i++) {
        sum.fraction = sum.fraction * 10 + (uint64_t)(i < 0 ? 0 : decimal_digit(&d, (size_t)i));
    }
    *out = d.negative ? sum_negated(sum) : sum;
    return true;
}

bool sum_parse(struct bytes text, int decimals, struct sum *out)
{
    return sum_parse_within(text, SUM_INCREMENT_DIGITS, decimals, out);
}

/* Print @sum with at least @decimals_min decimals. */
static struct bytes sum_print_padded(struct sum sum, int decimals_min, char room[SUM_TEXT_BYTES])
{
    bool negative = sum.whole < 0;
    if (negative) {
        sum = sum_negated(sum);
    }
    char *point = room + SUM_TEXT_BYTES - SUM_DECIMALS - 2, *begin = point, *end = point;
    unsigned __int128 whole = (unsigned __int128)sum.whole;
    do {
        *--begin = (char)('0' + (int)(whole % 10));
        whole /= 10;
    } while (whole > 0);
    if (negative) {
        *--begin = '-';
    }
    if (sum.fraction != 0 || decimals_min > 0) {
        end += snprintf(point, SUM_DECIMALS + 2, ".%018" PRIu64, sum.fraction % SUM_ONE);
        while (end[-1] == '0' && end - point - 1 > decimals_min) {
            end--;
        }
    }
    *end = '\0';
    return bytes_of(begin, (size_t)(end - begin));
}

struct bytes sum_print(struct sum sum, char room[SUM_TEXT_BYTES])
{
    return sum_print_padded(sum, 0, room);
}

/* Add in floating point, and print the fewest digits that give the number again, as PostgreSQL does. */
static struct bytes float_add_to_text(
    bool single, struct bytes text, struct sum sum, char room[SUM_TEXT_BYTES])
{
    char old[DECIMAL_DIGITS_MAX + 1], *end;
    if (text.len >= sizeof old) {
        return text;
    }
    snprintf(old, sizeof old, "%.*s", (int)text.len, (const char *)text.data);
    double number = single ? strtof(old, &end) : strtod(old, &end);
    number += strtod((const char *)sum_print(sum, room).data, NULL);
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

struct bytes sum_add_to_text(
    const Wbmap__Field *field, struct bytes text, struct sum sum, char room[SUM_TEXT_BYTES])
{
    struct sum old;
    if (text.data == NULL) {
        text = bytes_from_text("0");
    }
    if (field->type_oid == MAP_TYPE_FLOAT4 || field->type_oid == MAP_TYPE_FLOAT8 ||
        !sum_parse_within(text, STORED_DIGITS, SUM_DECIMALS, &old)) {
        return float_add_to_text(field->type_oid == MAP_TYPE_FLOAT4, text, sum, room);
    }
    /* PostgreSQL prints a numeric with the column's scale; without one, a sum keeps its trailing zeros. A
     * broken mapping has no types, and its column may be an integer. */
    const uint8_t *point = memchr(text.data, '.', text.len);
    int decimals = point == NULL ? 0 : (int)(text.data + text.len - point - 1);
    if (field->type_oid == MAP_TYPE_NUMERIC && field->has_typmod) {
        decimals = sum_decimals_of(field);
    }
    return sum_print_padded(sum_plus(old, sum), decimals, room);
}

/* ---- The sums of a row ---- */

void sums_add(struct sums *sums, uint64_t bit, struct sum sum)
{
    struct sum *place = &sums->of[__builtin_ctzll(bit)];
    *place = (sums->counters & bit) != 0 ? sum_plus(*place, sum) : sum;
    sums->counters |= bit;
}

bool sums_add_encoded(struct sums *sums, struct bytes encoded)
{
    for (uint64_t previous = 0; encoded.len > 0;) {
        uint8_t head = encoded.data[0];
        uint64_t bit = UINT64_C(1) << head % SUMS_BITS, low, high = 0, fraction = 0;
        encoded = bytes_of(encoded.data + 1, encoded.len - 1);
        if (bit <= previous || !varint_read_strict(&encoded, &low) ||
            ((head & ENCODED_HIGH) != 0 && !varint_read_strict(&encoded, &high)) ||
            ((head & ENCODED_FRACTION) != 0 && !varint_read_strict(&encoded, &fraction)) ||
            fraction >= SUM_ONE) {
            return false;
        }
        __int128 half = (__int128)((unsigned __int128)high << 63 | low >> 1);
        sums_add(sums, bit, (struct sum){.whole = low % 2 != 0 ? ~half : half, .fraction = fraction});
        previous = bit;
    }
    return true;
}

struct bytes sums_encode(const struct sums *sums, uint8_t room[SUMS_BYTES_MAX])
{
    uint8_t *at = room;
    for (uint64_t rest = sums->counters; rest != 0; rest &= rest - 1) {
        uint8_t *head = at++;
        *head = (uint8_t)__builtin_ctzll(rest);
        struct sum sum = sums->of[*head];
        unsigned __int128 zigzag = (unsigned __int128)sum.whole << 1;
        if (sum.whole < 0) {
            zigzag = ~zigzag;
        }
        at = varint_write(at, (uint64_t)zigzag);
        if (zigzag >> 64 != 0) {
            *head |= ENCODED_HIGH;
            at = varint_write(at, (uint64_t)(zigzag >> 64));
        }
        if (sum.fraction != 0) {
            *head |= ENCODED_FRACTION;
            at = varint_write(at, sum.fraction);
        }
    }
    return bytes_of(room, (size_t)(at - room));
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
    uint8_t room[SUMS_BYTES_MAX];
    if (more.len == 0) {
        return;
    }
    if (sums->len > 0) {
        struct sums total;
        total.counters = 0;
        CHECK(sums_add_encoded(&total, *sums) && sums_add_encoded(&total, more));
        more = sums_encode(&total, room);
    }
    void *memory = (void *)(uintptr_t)sums->data;
    if (sums->len == 0 || more.len > sums_capacity(sums->len)) {
        memory = arena_alloc(arena, sums_capacity(more.len));
    }
    *sums = bytes_of(memcpy(memory, more.data, more.len), more.len);
}

void sums_to_fields(const struct sums *sums, const struct map *map, struct buf *out)
{
    uint32_t count = 0;
    buf_clear(out);
    if ((sums->counters & map->field_bits) == 0) {
        return;
    }
    fields_begin(out);
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const struct sum *sum = sums_find(sums, map->fields[i].bit);
        char room[SUM_TEXT_BYTES];
        if (sum != NULL) {
            fields_add(out, map->fields[i].name, sum_print(*sum, room));
            count++;
        }
    }
    fields_end(out, count);
    CHECK(!out->failed);
}
