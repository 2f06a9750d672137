#include "proto/scores.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "proto/base/integer.h"

bool score_is_exact_integer(double score)
{
    return score >= -0x1p53 && score <= 0x1p53 && score == (double)(int64_t)score;
}

/* Print @digits with a point before the last @decimals of them, at the end of @room. */
static struct bytes score_print_fixed(
    bool negative, uint64_t digits, int decimals, char room[SCORE_TEXT_BYTES])
{
    char *end = room + SCORE_TEXT_BYTES - 1, *at = end;
    *end = '\0';
    for (int i = 0; digits > 0 || i <= decimals; i++, digits /= 10) {
        if (i == decimals && i > 0) {
            *--at = '.';
        }
        *--at = (char)('0' + digits % 10);
    }
    if (negative) {
        *--at = '-';
    }
    return bytes_of(at, (size_t)(end - at));
}

/* A flush prints all scores of a sorted set, so usual scores avoid snprintf and strtod. Whole numbers up to
 * 2^53 and powers of ten up to 1e22 are exact, so their quotient is the double that strtod would read. */
struct bytes score_print(double score, char room[SCORE_TEXT_BYTES])
{
    if (isinf(score)) {
        return bytes_from_text(score < 0 ? "-Infinity" : "Infinity");
    }
    double size = fabs(score), power = 1;
    bool usual = size == 0 || (size >= 1e-4 && size <= 0x1p53);
    for (int decimals = 0; usual && size * power <= 0x1p53; decimals++) {
        uint64_t whole = (uint64_t)(size * power);
        for (uint64_t near = whole; near <= whole + 1; near++) {
            if ((double)near / power == size) {
                return score_print_fixed(signbit(score) != 0, near, decimals, room);
            }
        }
        power *= 10;
    }
    int digits = usual ? 17 : 15, len;
    do {
        len = snprintf(room, SCORE_TEXT_BYTES, "%.*g", digits, score);
    } while (digits++ < 17 && strtod(room, NULL) != score);
    return bytes_of(room, (size_t)len);
}

bool score_parse(struct bytes text, double *out)
{
    enum { NUMBER_BYTES_MAX = 1024 };
    int64_t whole;
    if (integer_parse(text, &whole)) {
        *out = (double)whole;
        return true;
    }
    char number[NUMBER_BYTES_MAX + 1], *end;
    if (text.len == 0 || text.len > NUMBER_BYTES_MAX || text.data[0] <= ' ') {
        return false;
    }
    memcpy(number, text.data, text.len);
    number[text.len] = '\0';
    errno = 0;
    *out = strtod(number, &end);
    return end == number + text.len && !isnan(*out) && !(isinf(*out) && errno == ERANGE);
}
