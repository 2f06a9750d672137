/* What writes do to the merged columns of one mapped row (map_merge.h). A sum adds an amount to its column,
 * and then keeps the result within a bound:
 *
 *   adds          column + 3
 *   nonnegative   greatest(column + 3, 0)
 *   highest       greatest(column, '2027-01-05'); lowest alike
 *
 * Two sums join to one that does what both do in their order. So the result does not depend on which writes
 * share a flush. A column is named by its bit, map_field.bit. Pure.
 *
 * The encoding, for the log and snapshots, has these parts for each column, lowest bit first:
 *
 *   the added amount, whose tag is the bit's position
 *   from level 6 on, a bound: an amount with the tag 2 + enum bound_kind, plus 2 for a time
 *
 * An amount is
 *
 *   one byte    the tag, plus 64 if `high` follows, plus 128 if `fraction` follows
 *   low, high   varints: the two halves of amount.whole, zigzag-encoded
 *   fraction    a varint
 *   finer       from level 6 on, unless it is 0: the byte 1, and a varint
 *   inexact     likewise: the byte 2, and the double's bits as a varint */
#ifndef WB_PROTO_SUMS_H
#define WB_PROTO_SUMS_H

#include "proto/maps/amount.h"
#include "proto/maps/maps.h"

enum {
    SUM_INCREMENT_DIGITS = 20, /* the most digits that one increment has before the point */
    SUM_TEXT_BYTES = AMOUNT_TEXT_BYTES,
    SUMS_BITS = 64,
    SUMS_BYTES_MAX = SUMS_BITS * 2 * 53, /* encoded */
};

struct sum {
    struct amount added;
    struct amount bound;
    enum bound_kind bound_kind;
    bool is_time; /* the bound is one */
};

/* To begin without sums, set `counters` to 0; the array needs no initialisation. */
struct sums {
    uint64_t counters;        /* the bits of the columns that have a sum, even if that adds 0 */
    struct sum of[SUMS_BITS]; /* by the position of the bit */
};

/* Make the sum of one write of @text to @field: of an increment, or of a value that is compared. The number
 * is rounded as the column rounds. @wide: LEVEL_WIDE_SUMS is in force. False: @text is no finite number or
 * time, or has more than SUM_INCREMENT_DIGITS before the point, and the column is no floating-point one. */
bool sum_parse(const struct map_field *field, struct bytes text, bool wide, struct sum *out);
/* Is the bound of @sum, if it has one, of the kind and type that @field takes? */
bool sum_bound_fits(const struct map_field *field, const struct sum *sum);
/* The text of the bound of @sum, for the column of @field. */
struct bytes sum_print_bound(const struct map_field *field, const struct sum *sum, char room[SUM_TEXT_BYTES]);
/* The bound if @field is compared, and else the added amount. */
struct bytes sum_print(const struct map_field *field, const struct sum *sum, char room[SUM_TEXT_BYTES]);
/* The text that the column of @field has when @sum is applied to its @text, whose data is NULL for NULL. The
 * result is in @room, or is @text. It has only the precision of a double if @text has more digits than an
 * amount. */
struct bytes sum_apply(
    const struct map_field *field, struct bytes text, const struct sum *sum, char room[SUM_TEXT_BYTES]);

/* The sum of the column @bit, or NULL. */
static inline const struct sum *sums_find(const struct sums *sums, uint64_t bit)
{
    return (sums->counters & bit) != 0 ? &sums->of[__builtin_ctzll(bit)] : NULL;
}
/* Join @sum, of a later write, to the sum of the column @bit. */
void sums_add(struct sums *sums, uint64_t bit, const struct sum *sum);
/* Join the @encoded sums of later writes. False: they are malformed, and only some were joined. */
bool sums_add_encoded(struct sums *sums, struct bytes encoded);
/* Join the @encoded sums of earlier writes, which are well-formed. */
void sums_add_earlier(struct sums *sums, struct bytes encoded);
/* Encode @sums into @room. Without columns the result is empty. */
struct bytes sums_encode(const struct sums *sums, uint8_t room[SUMS_BYTES_MAX]);
/* Join the encoded sums @more to *@sums, which are empty or were made by this function in @arena. */
void sums_join(struct bytes *sums, struct bytes more, struct arena *arena);
/* Replace the content of @out by a hash (proto/fields.h) with one @part of @sums, by the names of the
 * fields of @map: the added amounts for BOUND_NONE, and else the bounds of that kind. @out becomes empty if
 * no field has that part. */
void sums_to_fields(const struct sums *sums, const struct map *map, enum bound_kind part, struct buf *out);

#endif
