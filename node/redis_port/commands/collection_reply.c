/* Scores and members in replies. Redis prints a score with "%.17g". The C library needs half a microsecond
 * for that, which is too long for a large reply, so all but tiny and huge scores are printed here. */
#include <stdio.h>
#include <stdlib.h>

#include "node/redis_port/commands/collection.h"
#include "node/redis_port/commands/database.h"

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

struct bytes collection_score_text(double score, char room[SCORE_TEXT_BYTES])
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

void collection_reply_score(struct resp_writer *out, double score)
{
    char room[SCORE_TEXT_BYTES];
    if (isnan(score)) {
        resp_null(out);
    } else {
        resp_double(out, collection_score_text(score, room));
    }
}

void collection_reply_members(
    struct redis_call *c, const struct set_member *members, uint32_t n, bool with_scores)
{
    bool pairs = with_scores && c->out->protocol >= 3;
    resp_array(c->out, with_scores && !pairs ? 2 * (size_t)n : n);
    for (uint32_t i = 0; i < n; i++) {
        if (pairs) {
            resp_array(c->out, 2);
        }
        resp_bulk(c->out, members[i].name);
        if (with_scores) {
            collection_reply_score(c->out, members[i].score);
        }
    }
}

void collection_reply_key(struct redis_call *c, struct bytes key)
{
    resp_bulk(c->out, c->plain ? redis_database_strip(key) : key);
}
