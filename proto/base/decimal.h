/* Decimal numbers as PostgreSQL reads them: 5, -.50, 1e+06, 1_000. Pure. */
#ifndef WB_PROTO_BASE_DECIMAL_H
#define WB_PROTO_BASE_DECIMAL_H

#include "proto/base/bytes.h"

enum { DECIMAL_DIGITS_MAX = 1001 }; /* one more than the highest precision of a numeric column */

/* The number 0.DIGITS * 10^weight. */
struct decimal {
    bool negative;
    int64_t weight;
    /* The number of significant digits; digits beyond DECIMAL_DIGITS_MAX are counted but not stored. */
    size_t n;
    uint8_t digits[DECIMAL_DIGITS_MAX];
};

/* Parse @text, which may have blanks around it. Returns false unless it is a finite decimal number. */
bool decimal_parse(struct bytes text, struct decimal *out);
/* The digit at position @i, which must be below DECIMAL_DIGITS_MAX. 0 beyond the last digit. */
static inline int decimal_digit(const struct decimal *d, size_t i)
{
    return i < d->n ? d->digits[i] : 0;
}
/* Returns false if @d has a fraction, or does not fit into 64 bits. */
bool decimal_to_integer(const struct decimal *d, int64_t *out);

#endif
