/* Numbers and words as Redis reads and writes them. Pure. */
#ifndef WB_NODE_REDIS_NUMBER_H
#define WB_NODE_REDIS_NUMBER_H

#include "proto/maps/maps.h"

/* Parse a 64-bit integer in its only valid form: no plus, no spaces, no leading zeros (as string2ll). */
bool redis_parse_integer(struct bytes text, int64_t *out);
/* Parse a cursor of SCAN or HSCAN as Redis does with strtoul: a sign is allowed, a minus negates modulo 2^64,
 * a NUL ends the text, and no digits mean 0. Returns false if it is not a number or too large. */
bool redis_parse_cursor(struct bytes text, uint64_t *out);
/* Parse a long double as Redis' string2ld does. "inf" and hexadecimal numbers are valid; leading spaces, NaN,
 * numbers too large or so small that they become 0, and REDIS_FLOAT_CHARS or more characters are not. */
bool redis_parse_float(struct bytes text, long double *out);
enum { REDIS_FLOAT_CHARS = 5 * 1024 };
/* Write a number as INCRBYFLOAT does: "%.17Lf" without trailing zeros. @out has room for REDIS_FLOAT_CHARS.
 * Returns the length, or 0 if the number is infinite or NaN. */
size_t redis_format_float(long double number, char *out);
/* If @field (may be NULL) is a counter, replace @out and *@len by the text that its column has when
 * @increment is added to @before (data NULL: 0). A long double would show digits that the column never gets.
 * Any other column may round @out, and then true is returned. @out is as for redis_format_float. */
bool redis_format_counter(
    const struct map_field *field, struct bytes before, struct bytes increment, char *out, size_t *len);
/* Return the next pseudo-random number (splitmix64, by Steele, Lea and Flood) from any 64-bit @state. */
uint64_t redis_random_next(uint64_t *state);
/* Return whether @text, a word of a command, equals @word, ignoring case. @word must be in lower case. As in
 * Redis, a NUL ends @text. */
bool redis_word_is(struct bytes text, const char *word);

#endif
