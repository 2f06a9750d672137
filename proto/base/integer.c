#include "proto/base/integer.h"

bool integer_parse_digits(struct bytes text, uint64_t max, uint64_t *out)
{
    if (text.len == 0) {
        return false;
    }
    enum { SAFE_DIGITS = 19 }; /* so many cannot overflow */
    uint64_t number = 0;
    for (size_t i = 0; i < text.len; i++) {
        unsigned digit = (unsigned)text.data[i] - '0'; /* a character below '0' becomes a huge number */
        if (digit > 9 || (i >= SAFE_DIGITS && number > (UINT64_MAX - digit) / 10)) {
            return false;
        }
        number = number * 10 + digit;
    }
    if (number > max) {
        return false;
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

char *integer_print_before(char *end, int64_t number)
{
    uint64_t rest = number < 0 ? 0 - (uint64_t)number : (uint64_t)number;
    do {
        *--end = (char)('0' + rest % 10);
        rest /= 10;
    } while (rest > 0);
    if (number < 0) {
        *--end = '-';
    }
    return end;
}

struct bytes integer_print(int64_t number, char room[INTEGER_CHARS_MAX])
{
    const char *end = room + INTEGER_CHARS_MAX,
               *begin = integer_print_before(room + INTEGER_CHARS_MAX, number);
    return bytes_of(begin, (size_t)(end - begin));
}
