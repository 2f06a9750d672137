#include "proto/base/integer.h"

bool integer_parse_digits(struct bytes text, uint64_t max, uint64_t *out)
{
    if (text.len == 0) {
        return false;
    }
    uint64_t number = 0;
    for (size_t i = 0; i < text.len; i++) {
        unsigned digit = (unsigned)text.data[i] - '0'; /* a character below '0' becomes a huge number */
        if (digit > 9 || digit > max || number > (max - digit) / 10) {
            return false;
        }
        number = number * 10 + digit;
    }
    *out = number;
    return true;
}

bool integer_parse(struct bytes text, int64_t *out)
{
    bool negative = text.len > 0 && text.data[0] == '-';
    struct bytes digits = negative ? bytes_of(text.data + 1, text.len - 1) : text;
    if (digits.len == 0 || (digits.data[0] == '0' && text.len > 1)) { /* "", "-", "-0", "007" */
        return false;
    }
    uint64_t magnitude;
    if (!integer_parse_digits(digits, negative ? (uint64_t)INT64_MAX + 1 : INT64_MAX, &magnitude)) {
        return false;
    }
    /* Negated in two steps, because the magnitude of INT64_MIN does not fit into int64_t. */
    *out = negative ? -(int64_t)(magnitude - 1) - 1 : (int64_t)magnitude;
    return true;
}
