/* What writes do to the merged columns of one mapped row (map_merge.h). A sum adds an amount to its column,
 * and then keeps the result within a bound:
 *
 *   adds          column + 3
 *   nonnegative   greatest(column + 3, 0)
 *   highest       greatest(column, '2027-01-05'); lowest alike
 *   follows       CASE WHEN followed > '2027-01-05' THEN column ELSE 'text' END
 *
 * Two sums join to one that does what both do in their order. So the result does not depend on which writes
 * share a flush. A column is named by its bit, map_field.bit. Pure.
 *
 * The encoding, for the log and snapshots, has these parts for each column, lowest bit first. Following
 * columns come before all others, because they are joined with the followed column as it was before.
 *
 *   the added amount, whose tag is the bit's position
 *   from level 6 on, a bound: an amount with the tag 2 + enum bound_kind, plus 2 for a time
 *   from level 7 on, if the column follows: the byte 0, the position of the followed bit as a byte, a varint
 *   that is 0 for NULL and else 1 + the length of the text, and the text
 *
 * From level 8 on, the byte 64 and a varint may follow the last column: sums.inserted.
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
    SUMS_BYTES_MAX = SUMS_BITS * 2 * 64, /* encoded, without the texts */
};

struct sum {
    struct amount added;
    struct amount bound;
    enum bound_kind bound_kind;
    bool is_time; /* the bound is one */
    /* If the column follows: the position of the followed bit, for which the bound is; else 0. */
    uint8_t followed;
    struct bytes text; /* if the column follows. Borrowed from what was decoded or added; no data: NULL */
};

/* Does @sum stem from increments, and not from values that are compared? */
static inline bool sum_adds(const struct sum *sum)
{
    return sum->bound_kind == BOUND_NONE || amount_compare(sum->added, (struct amount){0}) != 0;
}

struct sums {
    uint64_t counters; /* the bits of the columns that have a sum, even if that adds 0 */
    /* What the first write that may insert the row does to map.default_bounds: CHANGED_MADE, and the bits of
     * those columns that it leaves to their DEFAULT. An insert compares their bounds with the DEFAULT, and
     * stores other bounds as they are. 0: there is no such write. */
    uint64_t inserted;
    struct sum of[SUMS_BITS]; /* by the position of the bit */
};

/* The array needs no initialisation. */
static inline void sums_init(struct sums *sums)
{
    sums->counters = sums->inserted = 0;
}

/* Memory for sums_encode, which needs no initialisation. Call sums_room_deinit after each use. */
struct sums_room {
    uint8_t *allocated; /* only for long texts */
    uint8_t fixed[SUMS_BYTES_MAX];
};

/* Make the sum of one write of @text to @field: of an increment, or of a value that is compared. The number
 * is rounded as the column rounds. @wide: LEVEL_WIDE_SUMS is in force. False: @text is no finite number or
 * time, or has more than SUM_INCREMENT_DIGITS before the point, and the column is no floating-point one. */
bool sum_parse(const struct map_field *field, struct bytes text, bool wide, struct sum *out);
/* Might a column of a wider type keep more of @text than @sum, which sum_parse has made of it? */
bool sum_is_rounded(const struct map_field *field, struct bytes text, const struct sum *sum);
/* The sum of writing @text to the following @field. @lead is the command's sum for the followed field. */
struct sum sum_following(const struct map_field *field, struct bytes text, const struct sum *lead);
/* Does the text of @sum reach the following @field, in a row whose followed column has @followed_text? */
bool sum_wins(const struct map_field *field, const struct sum *sum, struct bytes followed_text);
/* Does the DEFAULT of @field, or of the field that it follows, beat the bound of @sum? */
bool sum_loses_to_default(const struct map_field *field, const struct sum *sum);
/* Is the bound of @sum, if it has one, of the kind and type that @field takes? */
bool sum_bound_fits(const struct map_field *field, const struct sum *sum);
/* The text of the bound of @sum, for the column of @field or the one that it follows. */
struct bytes sum_print_bound(const struct map_field *field, const struct sum *sum, char room[SUM_TEXT_BYTES]);
/* The bound if @field is compared, the text if it follows, and else the added amount. */
struct bytes sum_print(const struct map_field *field, const struct sum *sum, char room[SUM_TEXT_BYTES]);
/* The text that the column of @field has when @sum is applied to its @text, whose data is NULL for NULL. The
 * result is in @room, or is @text. It has only the precision of a double if @text has more digits than an
 * amount. Not for a field that follows. */
struct bytes sum_apply(
    const struct map_field *field, struct bytes text, const struct sum *sum, char room[SUM_TEXT_BYTES]);

/* @text, or in @room the number that the column of @field makes of it, if that is another number. */
struct bytes map_round_text(const struct map_field *field, struct bytes text, char room[SUM_TEXT_BYTES]);

/* The sum of the column @bit, or NULL. */
static inline const struct sum *sums_find(const struct sums *sums, uint64_t bit)
{
    return (sums->counters & bit) != 0 ? &sums->of[__builtin_ctzll(bit)] : NULL;
}
/* Does an insert give @field its DEFAULT, although the field has a sum? See sums.inserted. */
bool sums_insert_default(const struct sums *sums, const struct map_field *field);
/* Join @sum, of a later write, to the sum of the column @bit. */
void sums_add(struct sums *sums, uint64_t bit, const struct sum *sum);
/* Join the @encoded sums of later writes. False: they are malformed, and only some were joined. */
bool sums_add_encoded(struct sums *sums, struct bytes encoded);
/* Join the sums of @earlier writes, which are changed, too. */
void sums_add_earlier(struct sums *sums, struct sums *earlier);
/* Encode @sums into @room. Without columns and `inserted`, the result is empty. */
struct bytes sums_encode(const struct sums *sums, struct sums_room *room);
void sums_room_deinit(struct sums_room *room);
/* Join the encoded sums @more to *@sums, which are empty or were made by this function in @arena. */
void sums_join(struct bytes *sums, struct bytes more, struct arena *arena);
/* Replace the content of @out by a hash (proto/fields.h) with one @part of @sums, by the names of the
 * fields of @map: for BOUND_NONE the added amounts, and the following texts with "=" before their names;
 * else the bounds of that kind. @out becomes empty if no field has that part. */
void sums_to_fields(const struct sums *sums, const struct map *map, enum bound_kind part, struct buf *out);

#endif
