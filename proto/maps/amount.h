/* The numbers in sums (sums.h), and their texts. An amount is exact to 36 decimals. A time is its seconds
 * since 1970. Pure. */
#ifndef WB_PROTO_AMOUNT_H
#define WB_PROTO_AMOUNT_H

#include "proto/base/bytes.h"

#define AMOUNT_ONE UINT64_C(1000000000000000000) /* as a fraction */

enum {
    AMOUNT_DECIMALS = 36,
    AMOUNT_FRACTION_DECIMALS = 18,
    AMOUNT_DIGITS_MAX = 37, /* before the point */
    AMOUNT_TEXT_BYTES = 80,
};

/* The number whole + fraction / 10^18 + finer / 10^36 + inexact. Both fractions are below 10^18, so -0.25 is
 * -1 + 0.75. */
struct amount {
    __int128 whole;
    uint64_t fraction, finer;
    double inexact; /* only for a floating-point column: what is too large or too small for the rest */
};

struct amount amount_plus(struct amount a, struct amount b);
/* Negative, 0 or positive, as @a is below, equal to or above @b. */
int amount_compare(struct amount a, struct amount b);

/* Parse a finite decimal number with at most @digits before the point, and round it to @decimals, half away
 * from zero, as PostgreSQL rounds a numeric. */
bool amount_parse(struct bytes text, int digits, int decimals, struct amount *out);
/* The same for a floating-point column: any number in the range of a double, without rounding. */
bool amount_parse_float(struct bytes text, int digits, struct amount *out);
/* Print @a with at least @decimals_min decimals, exactly and without an exponent unless it is inexact. */
struct bytes amount_print(struct amount a, int decimals_min, char room[AMOUNT_TEXT_BYTES]);

/* Parse a time of ISO 8601 in the years 1 to 9999, such as 2027-01-05, 2027-01-05 10:00 or
 * 2027-01-05T10:00:00.5+01:00, as a column of @type_oid does: a date ignores the time of day, a timestamp the
 * offset, and a timestamptz is in UTC without one. */
bool amount_parse_time(struct bytes text, uint32_t type_oid, struct amount *out);
/* Print the time @a as a load returns it from such a column. */
struct bytes amount_print_time(struct amount a, uint32_t type_oid, char room[AMOUNT_TEXT_BYTES]);

#endif
