/* The scores of sorted sets: doubles that are not NaN. Pure. */
#ifndef WB_PROTO_SCORES_H
#define WB_PROTO_SCORES_H

#include <math.h>
#include <string.h>

#include "proto/base/buf.h"

enum { SCORE_BYTES = 8, SCORE_TEXT_BYTES = 32 };

/* A member of a set or a sorted set. In a set all scores are 0. */
struct set_member {
    struct bytes name;
    double score;
};

/* The order of a sorted set: by score, then by the bytes of the name. */
static inline int set_member_compare(struct set_member a, struct set_member b)
{
    if (a.score != b.score) {
        return a.score < b.score ? -1 : 1;
    }
    return bytes_compare(a.name, b.name);
}

/* A score is encoded as its IEEE 754 bits, little endian. */
static inline void score_store(uint8_t out[SCORE_BYTES], double score)
{
    uint64_t bits;
    memcpy(&bits, &score, sizeof bits);
    store_le64(out, bits);
}
static inline double score_load(const uint8_t in[SCORE_BYTES])
{
    uint64_t bits = load_le64(in);
    double score;
    memcpy(&score, &bits, sizeof score);
    return score;
}

/* Unlike ==, this tells 0 from -0, which are printed differently. */
static inline bool score_is_same(double a, double b)
{
    return a == b && !signbit(a) == !signbit(b);
}

/* Print @score for PostgreSQL, with few digits that are read back as the same double: 10, 0.1, 1e+30 or
 * Infinity. A whole number up to 2^53 has no exponent. */
struct bytes score_print(double score, char room[SCORE_TEXT_BYTES]);
/* The same for many scores, such as all of a value: one that needs an exponent has up to 17 digits. */
struct bytes score_print_quickly(double score, char room[SCORE_TEXT_BYTES]);
/* Print @score like "%.17g", as Redis does. */
struct bytes score_print_17(double score, char room[SCORE_TEXT_BYTES]);
/* Parse a number as PostgreSQL prints it. False: @text is no number, is NaN, or is too large for a double. */
bool score_parse(struct bytes text, double *out);
/* Is @score a whole number between -2^53 and 2^53? Beyond those, a double cannot hold each whole number. */
bool score_is_exact_integer(double score);

#endif
