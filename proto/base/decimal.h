/* Decimal numbers as PostgreSQL reads them: 5, -.50, 1e+06, 1_000. Pure. */
#ifndef WB_PROTO_BASE_DECIMAL_H
#define WB_PROTO_BASE_DECIMAL_H

#include "proto/base/bytes.h"

enum { DECIMAL_DIGITS_MAX = 1001 }; /* one more than the precision of a column can be */

/* The number 0.DIGITS * 10^weight. */
struct decimal {
    bool negative;
    int64_t weight;
    size_t n; /* digits from the first to the last that is not 0; later ones than the array has are lost */
    uint8_t digits[DECIMAL_DIGITS_MAX];
};

/* False: @text is no finite decimal number. It may have blanks around it. */
bool decimal_parse(struct bytes text, struct decimal *out);
/* Digit @i, which is below DECIMAL_DIGITS_MAX. */
static inline int decimal_digit(const struct decimal *d, size_t i)
{
    return i < d->n ? d->digits[i] : 0;
}
/* False: @d has a fraction, or does not fit. */
bool decimal_to_integer(const struct decimal *d, int64_t *out);

#endif
