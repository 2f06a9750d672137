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

/* ---- 17 digits ----
 *
 * The C library needs half a microsecond for "%.17g", which is too long for a large reply or a flush. So all
 * but tiny and huge scores are printed here. */

enum { SCORE_DIGITS = 17 };
#define SCORE_DIGITS_END UINT64_C(100000000000000000) /* the least number with more digits */

/* Return @size * 10^@power, rounded to a whole number as printf does: exactly, and a half to even. */
static uint64_t scale_score(double size, int power)
{
    int twos;
    unsigned __int128 number = (uint64_t)(frexp(size, &twos) * 0x1p53), divisor = 1;
    twos += power - 53; /* each 10 is a 2 and a 5 */
    number <<= twos > 0 ? twos : 0;
    divisor <<= twos < 0 ? -twos : 0;
    for (; power > 0; power--) {
        number *= 5;
    }
    for (; power < 0; power++) {
        divisor *= 5;
    }
    uint64_t whole = (uint64_t)(number / divisor);
    unsigned __int128 twice_rest = 2 * (number - whole * divisor);
    return twice_rest > divisor || (twice_rest == divisor && whole % 2 != 0) ? whole + 1 : whole;
}

/* Write @digits / 10^@decimals without trailing zeros, ending before @end. Returns where the text begins. */
static char *print_decimals_before(char *end, uint64_t digits, int decimals)
{
    for (; decimals > 0 && digits % 10 == 0; decimals--) {
        digits /= 10;
    }
    do {
        *--end = (char)('0' + digits % 10);
        digits /= 10;
        if (--decimals == 0) {
            *--end = '.';
        }
    } while (digits > 0 || decimals >= 0);
    return end;
}

/* Like print_decimals_before, for a @size from 10^-14 to 10^40. Beyond those, scale_score would overflow. */
static char *print_rounded_before(char *end, double size)
{
    int twos;
    frexp(size, &twos);
    int exponent = (int)((twos - 1) * 0.30102999566 + 20) - 20; /* floor(log10(size)), or one less */
    uint64_t digits = scale_score(size, SCORE_DIGITS - 1 - exponent);
    if (digits >= SCORE_DIGITS_END) {
        exponent++;
        digits = scale_score(size, SCORE_DIGITS - 1 - exponent);
    }
    if (exponent >= -4 && exponent < SCORE_DIGITS) {
        return print_decimals_before(end, digits, SCORE_DIGITS - 1 - exponent);
    }
    *--end = (char)('0' + abs(exponent) % 10);
    *--end = (char)('0' + abs(exponent) / 10);
    *--end = exponent < 0 ? '-' : '+';
    *--end = 'e';
    return print_decimals_before(end, digits, SCORE_DIGITS - 1);
}

struct bytes score_print_17(double score, char room[SCORE_TEXT_BYTES])
{
    double size = fabs(score);
    char *end = room + SCORE_TEXT_BYTES, *begin;
    if (size < (double)SCORE_DIGITS_END && size == (double)(int64_t)size) {
        begin = print_decimals_before(end, (uint64_t)size, 0);
    } else if (size >= 1e-14 && size <= 1e40) {
        begin = print_rounded_before(end, size);
    } else {
        return bytes_of(room, (size_t)snprintf(room, SCORE_TEXT_BYTES, "%.17g", score));
    }
    if (signbit(score)) {
        *--begin = '-';
    }
    return bytes_of(begin, (size_t)(end - begin));
}

/* ---- Few digits ---- */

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

static bool score_is_usual(double score)
{
    return score == 0 || (fabs(score) >= 1e-4 && fabs(score) <= 0x1p53);
}

/* Usual scores avoid snprintf and strtod. Whole numbers up to 2^53 and powers of ten up to 1e22 are exact, so
 * their quotient is the double that strtod would read. */
struct bytes score_print_quickly(double score, char room[SCORE_TEXT_BYTES])
{
    if (isinf(score)) {
        return bytes_from_text(score < 0 ? "-Infinity" : "Infinity");
    }
    double size = fabs(score), power = 1;
    for (int decimals = 0; score_is_usual(score) && size * power <= 0x1p53; decimals++) {
        uint64_t whole = (uint64_t)(size * power);
        for (uint64_t near = whole; near <= whole + 1; near++) {
            if ((double)near / power == size) {
                return score_print_fixed(signbit(score) != 0, near, decimals, room);
            }
        }
        power *= 10;
    }
    return score_print_17(score, room);
}

struct bytes score_print(double score, char room[SCORE_TEXT_BYTES])
{
    for (int digits = 15; digits < SCORE_DIGITS && !score_is_usual(score) && !isinf(score); digits++) {
        int len = snprintf(room, SCORE_TEXT_BYTES, "%.*g", digits, score);
        if (strtod(room, NULL) == score) {
            return bytes_of(room, (size_t)len);
        }
    }
    return score_print_quickly(score, room);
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
