/* What increments add to the counters of one mapped row (docs/guides/counters.md). A counter is a field of
 * `adds`, and is named by its bit, map_field.bit. Sums are exact: they have 18 decimals, and cannot overflow.
 * Pure.
 *
 * The encoding, for the log and snapshots, has for each counter, lowest bit first:
 *
 *   one byte    the bit's position, plus 64 if `high` follows, plus 128 if `fraction` follows
 *   low, high   varints: the two halves of sum.whole, zigzag-encoded
 *   fraction    a varint */
#ifndef WB_PROTO_SUMS_H
#define WB_PROTO_SUMS_H

#include "proto/maps/maps.h"

enum {
    SUM_DECIMALS = 18,
    SUM_INCREMENT_DIGITS = 20, /* the most digits that one increment has before the point */
    SUM_TEXT_BYTES = 64,
    SUMS_BITS = 64,
    SUMS_BYTES_MAX = SUMS_BITS * 31, /* encoded */
};

/* The number whole + fraction / 10^18. The fraction is below 10^18, so -0.25 is -1 + 0.75. */
struct sum {
    __int128 whole;
    uint64_t fraction;
};

/* To begin without sums, set `counters` to 0; the array needs no initialisation. */
struct sums {
    uint64_t counters;        /* the bits of the counters that have a sum, even if that is 0 */
    struct sum of[SUMS_BITS]; /* by the position of the bit */
};

/* How many decimals the column of @field stores, at most SUM_DECIMALS. -2 for numeric(5,-2). */
int sum_decimals_of(const Wbmap__Field *field);
/* Parse an increment. False: @text is no finite decimal number, has more than SUM_INCREMENT_DIGITS before the
 * point, or has more than @decimals after it. */
bool sum_parse(struct bytes text, int decimals, struct sum *out);
/* Print @sum exactly, without an exponent, into @room. */
struct bytes sum_print(struct sum sum, char room[SUM_TEXT_BYTES]);
/* The text that the column of @field has when @sum is added to its @text; data NULL counts as 0. The result
 * is in @room, or is @text if that is no finite number. It has only the precision of a double if @text has
 * more digits than a sum. */
struct bytes sum_add_to_text(
    const Wbmap__Field *field, struct bytes text, struct sum sum, char room[SUM_TEXT_BYTES]);

/* The sum of the counter @bit, or NULL. */
static inline const struct sum *sums_find(const struct sums *sums, uint64_t bit)
{
    return (sums->counters & bit) != 0 ? &sums->of[__builtin_ctzll(bit)] : NULL;
}
void sums_add(struct sums *sums, uint64_t bit, struct sum sum);
/* Add the @encoded sums. False: they are malformed, and only some were added. */
bool sums_add_encoded(struct sums *sums, struct bytes encoded);
/* Encode @sums into @room. Without counters the result is empty. */
struct bytes sums_encode(const struct sums *sums, uint8_t room[SUMS_BYTES_MAX]);
/* Add the encoded sums @more to *@sums, which are empty or were made by this function in @arena. */
void sums_join(struct bytes *sums, struct bytes more, struct arena *arena);
/* Replace the content of @out by a hash (proto/fields.h) with the name and the sum of each counter of @map
 * that has a sum. @out becomes empty if there is none. */
void sums_to_fields(const struct sums *sums, const struct map *map, struct buf *out);

#endif
