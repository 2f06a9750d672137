#include "proto/base/decimal.h"

#include "proto/base/scan.h"

/* Take the next digit of a run of digits; -1 if there is none. An underscore may separate two digits. */
static int decimal_next_digit(struct bytes *rest, bool first)
{
    struct bytes after = *rest;
    if (!first) {
        scan_one_of(&after, "_");
    }
    int digit = scan_digit(&after, 10);
    if (digit >= 0) {
        *rest = after;
    }
    return digit;
}

/* Append a run of digits to @d, which has *@count digits so far. Leading zeros are not stored: they only
 * lower the weight. Returns how many digits were read. */
static size_t decimal_read_digits(struct bytes *rest, struct decimal *d, size_t *count)
{
    size_t read = 0;
    for (int digit; (digit = decimal_next_digit(rest, read == 0)) >= 0; read++) {
        if (digit == 0 && *count == 0) {
            d->weight--;
            continue;
        }
        if (*count < DECIMAL_DIGITS_MAX) {
            d->digits[*count] = (uint8_t)digit;
        }
        ++*count;
        if (digit != 0) {
            d->n = *count;
        }
    }
    return read;
}

static bool decimal_read_exponent(struct bytes *rest, struct decimal *d)
{
    scan_all_of(rest, SCAN_BLANKS); /* PostgreSQL up to version 15 allows blanks after the "e" */
    bool negative = scan_sign(rest), first = true;
    int64_t exponent = 0;
    for (int digit; (digit = decimal_next_digit(rest, first)) >= 0; first = false) {
        if (exponent < INT32_MAX) { /* stop growing before an overflow */
            exponent = exponent * 10 + digit;
        }
    }
    d->weight += negative ? -exponent : exponent;
    return !first;
}

bool decimal_parse(struct bytes text, struct decimal *out)
{
    struct bytes rest = scan_trim(text);
    size_t count = 0;
    out->negative = scan_sign(&rest);
    out->weight = 0;
    out->n = 0;
    size_t read = decimal_read_digits(&rest, out, &count);
    out->weight += (int64_t)read;
    if (scan_one_of(&rest, ".")) {
        read += decimal_read_digits(&rest, out, &count);
    }
    return read > 0 && (!scan_one_of(&rest, "e") || decimal_read_exponent(&rest, out)) && rest.len == 0;
}

bool decimal_to_integer(const struct decimal *d, int64_t *out)
{
    int64_t number = 0;
    if (d->n > 0 && (int64_t)d->n > d->weight) {
        return false;
    }
    for (int64_t i = 0; d->n > 0 && i < d->weight; i++) {
        int digit = decimal_digit(d, (size_t)i);
        if (__builtin_mul_overflow(number, 10, &number) ||
            __builtin_add_overflow(number, d->negative ? -digit : digit, &number)) {
            return false;
        }
    }
    *out = number;
    return true;
}
