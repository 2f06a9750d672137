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

struct bytes score_print(double score, char room[SCORE_TEXT_BYTES])
{
    if (isinf(score)) {
        return bytes_from_text(score < 0 ? "-Infinity" : "Infinity");
    }
    if (score_is_exact_integer(score) && (score != 0 || !signbit(score))) {
        return bytes_of(room, (size_t)snprintf(room, SCORE_TEXT_BYTES, "%lld", (long long)score));
    }
    int digits = 15, len;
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
