/* Numbers and words in commands.
 *
 * An integer has exactly one valid text, so parsing and printing it never changes its bytes. Floats are long
 * doubles, parsed by the C library and printed with 17 digits after the point. Redis does the same, so on the
 * same machine wbcache and Redis give the same text. */
#include "node/redis_port/commands/number.h"

#include <ctype.h>
#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/base/integer.h"
#include "proto/maps/sums.h"

bool redis_parse_integer(struct bytes text, int64_t *out)
{
    return integer_parse(text, out);
}

bool redis_parse_cursor(struct bytes text, uint64_t *out)
{
    bool minus = text.len > 0 && text.data[0] == '-';
    bool sign = minus || (text.len > 0 && text.data[0] == '+');
    uint64_t number = 0;
    size_t i = sign ? 1 : 0;
    for (; i < text.len && text.data[i] != '\0'; i++) {
        unsigned digit = (unsigned)text.data[i] - '0'; /* characters below '0' become huge */
        if (digit > 9 || number > (UINT64_MAX - digit) / 10) {
            return false;
        }
        number = number * 10 + digit;
    }
    *out = minus ? 0 - number : number;
    return !sign || i > 1;
}

bool redis_parse_float(struct bytes text, long double *out)
{
    char copy[REDIS_FLOAT_CHARS];
    if (text.len == 0 || text.len >= sizeof copy || isspace(text.data[0])) {
        return false;
    }
    memcpy(copy, text.data, text.len);
    copy[text.len] = '\0';
    char *end;
    errno = 0;
    long double number = strtold(copy, &end);
    if (end != copy + text.len || isnan(number)) { /* a NUL inside the text stops strtold early */
        return false;
    }
    /* Reject a number that is too large, or so small that it became 0. A loss of precision is accepted, and
     * so is a literal "inf". */
    if (errno == ERANGE && (isinf(number) || fpclassify(number) == FP_ZERO)) {
        return false;
    }
    *out = number;
    return true;
}

size_t redis_format_float(long double number, char *out)
{
    if (!isfinite(number)) {
        return 0;
    }
    int printed = snprintf(out, REDIS_FLOAT_CHARS, "%.17Lf", number);
    CHECK(printed > 0 && printed < REDIS_FLOAT_CHARS); /* the largest has 4933 digits before the point */
    size_t len = (size_t)printed;
    while (out[len - 1] == '0') { /* stops at the point */
        len--;
    }
    if (out[len - 1] == '.') {
        len--;
    }
    if (len == 2 && out[0] == '-' && out[1] == '0') {
        out[0] = '0';
        len = 1;
    }
    out[len] = '\0';
    return len;
}

bool redis_format_counter(
    const struct map_field *field, struct bytes before, struct bytes increment, char *out, size_t *len)
{
    struct sum sum;
    if (field == NULL || (field->merge->adds && !sum_parse(field, increment, true, &sum))) {
        return false;
    }
    char room[SUM_TEXT_BYTES];
    struct bytes text = field->merge->adds ? sum_apply(field, before, &sum, room)
                                           : map_round_text(field, bytes_of(out, *len), room);
    if (text.data == before.data || text.data == (const uint8_t *)out) {
        return false;
    }
    memcpy(out, text.data, text.len);
    *len = text.len;
    return !field->merge->adds;
}

uint64_t redis_random_next(uint64_t *state)
{
    uint64_t z = *state += UINT64_C(0x9e3779b97f4a7c15);
    z = (z ^ (z >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ (z >> 27)) * UINT64_C(0x94d049bb133111eb);
    return z ^ (z >> 31);
}

bool redis_word_is(struct bytes text, const char *word)
{
    for (size_t i = 0;; i++) {
        /* Redis compares C strings, so a NUL ends the word. */
        int c = i < text.len ? text.data[i] : '\0';
        c = c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c; /* tolower is a call, and a look-up */
        if (c != (unsigned char)word[i]) {
            return false;
        }
        if (c == '\0') {
            return true;
        }
    }
}
