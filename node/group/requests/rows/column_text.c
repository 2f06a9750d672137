#include "node/group/requests/rows/column_text.h"

#include <errno.h>
#include <inttypes.h>
#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/decimal.h"
#include "proto/base/integer.h"
#include "proto/base/scan.h"
#include "proto/base/utf8.h"
#include "proto/maps/map_types.h"

enum { NUMERIC_WEIGHT_MAX = 131072 }; /* digits before the point */

__attribute__((format(printf, 2, 3))) static bool column_needs(char *needs, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(needs, COLUMN_NEEDS_BYTES, format, args);
    va_end(args);
    return false;
}

static bool text_is_word(struct bytes text, const char *word)
{
    return scan_word(&text, word) && text.len == 0;
}

/* ---- Numbers ---- */

/* Read a whole number without a sign; UINT64_MAX stands for all larger numbers. Other bases than 10, and
 * underscores, are accepted from PostgreSQL 16 on. */
static bool text_read_magnitude(struct bytes rest, uint64_t *out)
{
    if (integer_parse_digits(rest, UINT64_MAX, out)) {
        return true;
    }
    int base = 10;
    if (scan_word(&rest, "0x")) {
        base = 16;
    } else if (scan_word(&rest, "0o")) {
        base = 8;
    } else if (scan_word(&rest, "0b")) {
        base = 2;
    }
    bool first = true;
    for (*out = 0; first || rest.len > 0; first = false) {
        if (!first || base != 10) {
            scan_one_of(&rest, "_");
        }
        int digit = scan_digit(&rest, base);
        if (digit < 0) {
            return false;
        }
        if (__builtin_mul_overflow(*out, base, out) || __builtin_add_overflow(*out, digit, out)) {
            *out = UINT64_MAX;
        }
    }
    return true;
}

static bool column_holds_integer(struct bytes text, int64_t max, char *needs)
{
    struct bytes rest = scan_trim(text);
    uint64_t magnitude, limit = scan_sign(&rest) ? (uint64_t)max + 1 : (uint64_t)max;
    return (text_read_magnitude(rest, &magnitude) && magnitude <= limit) ||
           column_needs(needs, "an integer from %" PRId64 " to %" PRId64, -max - 1, max);
}

/* PostgreSQL parses floats with strtof and strtod, too. It accepts a tiny number that only loses precision,
 * although these functions report a range error for it. */
static bool column_holds_float(struct bytes text, bool single, char *needs)
{
    text = scan_trim(text);
    char *copy = xcalloc(text.len + 1, 1), *end;
    if (text.len > 0) {
        memcpy(copy, text.data, text.len);
    }
    errno = 0;
    double number = single ? (double)strtof(copy, &end) : strtod(copy, &end);
    bool in_range = errno != ERANGE || (fpclassify(number) != FP_ZERO && !isinf(number));
    bool whole = text.len > 0 && end == copy + text.len;
    free(copy);
    return (whole && in_range) ||
           column_needs(needs, "a number in the range of %s", single ? "real" : "double precision");
}

/* Whether @d, when it is rounded to @scale digits behind the point, has more than @precision digits. */
static bool decimal_overflows(const struct decimal *d, int precision, int scale)
{
    if (d->n == 0 || d->weight != precision - scale) {
        return d->n > 0 && d->weight > precision - scale;
    }
    size_t nines = 0;
    while (nines < (size_t)precision && decimal_digit(d, nines) == 9) {
        nines++;
    }
    return nines == (size_t)precision && decimal_digit(d, nines) >= 5;
}

static bool column_holds_numeric(const Wbmap__Field *field, struct bytes text, char *needs)
{
    int precision = (int)((field->typmod - MAP_TYPMOD_OFFSET) >> 16), scale = map_numeric_scale(field);
    bool limited = field->has_typmod && precision < DECIMAL_DIGITS_MAX, fits;
    struct bytes rest = scan_trim(text);
    struct decimal d;
    uint64_t magnitude;
    if (decimal_parse(text, &d)) {
        fits =
            limited ? !decimal_overflows(&d, precision, scale) : d.n == 0 || d.weight <= NUMERIC_WEIGHT_MAX;
    } else if (text_is_word(rest, "nan")) {
        fits = true;
    } else {
        scan_sign(&rest);
        fits = text_read_magnitude(rest, &magnitude) ||
               (!limited && (text_is_word(rest, "inf") || text_is_word(rest, "infinity")));
    }
    return fits || (limited ? column_needs(needs, "a number in the range of numeric(%d,%d)", precision, scale)
                            : column_needs(needs, "a number"));
}

/* ---- Other types ---- */

static bool text_is_bool(struct bytes text)
{
    static const char *const words[] = {"1", "0", "t", "tr", "tru", "true", "f", "fa", "fal", "fals", "false",
        "y", "ye", "yes", "n", "no", "on", "of", "off"};
    text = scan_trim(text);
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (text_is_word(text, words[i])) {
            return true;
        }
    }
    return false;
}

static bool text_is_uuid(struct bytes rest)
{
    bool braces = scan_one_of(&rest, "{");
    for (int i = 0; i < 32; i++) {
        if (i > 0 && i % 4 == 0) {
            scan_one_of(&rest, "-");
        }
        if (scan_digit(&rest, 16) < 0) {
            return false;
        }
    }
    return (!braces || scan_one_of(&rest, "}")) && rest.len == 0;
}

static bool column_holds_bits(const Wbmap__Field *field, struct bytes rest, char *needs)
{
    bool hex = !scan_one_of(&rest, "b") && scan_one_of(&rest, "x"), exact = field->type_oid == MAP_TYPE_BIT;
    size_t bits = hex ? 4 * scan_all_of(&rest, "0123456789abcdef") : scan_all_of(&rest, "01");
    if (!field->has_typmod) {
        return rest.len == 0 || column_needs(needs, "bits");
    }
    return (rest.len == 0 && (exact ? bits == field->typmod : bits <= field->typmod)) ||
           column_needs(needs, "%s%" PRIu32 " bits", exact ? "" : "at most ", field->typmod);
}

/* PostgreSQL silently cuts off blanks beyond a column's length. That is accepted for a field, but not for a
 * key column, where the row would get another key. */
static bool column_holds_length(const Wbmap__Field *field, struct bytes text, char *needs)
{
    size_t characters = 0;
    while (field->role != WBMAP__FIELD__ROLE__KEY && text.len > 0 && text.data[text.len - 1] == ' ') {
        text.len--;
    }
    for (size_t i = 0; field->has_typmod && i < text.len; i++) {
        characters += (text.data[i] & 0xc0) != 0x80;
    }
    return !field->has_typmod || characters + MAP_TYPMOD_OFFSET <= field->typmod ||
           column_needs(needs, "at most %" PRIu32 " characters", field->typmod - MAP_TYPMOD_OFFSET);
}

static bool column_holds_no_empty_text(const Wbmap__Field *field)
{
    static const uint32_t types[] = {MAP_TYPE_JSON, MAP_TYPE_JSONB, MAP_TYPE_CIDR, MAP_TYPE_INET,
        MAP_TYPE_DATE, MAP_TYPE_TIME, MAP_TYPE_TIMETZ, MAP_TYPE_TIMESTAMP, MAP_TYPE_TIMESTAMPTZ,
        MAP_TYPE_INTERVAL};
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        if (field->type_oid == types[i]) {
            return true;
        }
    }
    size_t len = field->sql_type == NULL ? 0 : strlen(field->sql_type);
    return len > 2 && strcmp(field->sql_type + len - 2, "[]") == 0;
}

static bool text_is_utf8_without_nul(struct bytes text)
{
    for (size_t at = 0, len; at < text.len; at += len) {
        len = utf8_character_bytes(text.data + at, text.len - at);
        if (len == 0 || text.data[at] == 0) {
            return false;
        }
    }
    return true;
}

bool column_may_hold(const Wbmap__Field *field, struct bytes text, char needs[COLUMN_NEEDS_BYTES])
{
    if (field->type_oid != MAP_TYPE_BYTEA && !text_is_utf8_without_nul(text)) {
        return column_needs(needs, "UTF-8 without NUL");
    }
    switch (field->type_oid) {
    case MAP_TYPE_INT2:
        return column_holds_integer(text, INT16_MAX, needs);
    case MAP_TYPE_INT4:
        return column_holds_integer(text, INT32_MAX, needs);
    case MAP_TYPE_INT8:
        return column_holds_integer(text, INT64_MAX, needs);
    case MAP_TYPE_FLOAT4:
    case MAP_TYPE_FLOAT8:
        return column_holds_float(text, field->type_oid == MAP_TYPE_FLOAT4, needs);
    case MAP_TYPE_NUMERIC:
        return column_holds_numeric(field, text, needs);
    case MAP_TYPE_BOOL:
        return text_is_bool(text) || column_needs(needs, "true or false");
    case MAP_TYPE_UUID:
        return text_is_uuid(text) || column_needs(needs, "a uuid");
    case MAP_TYPE_BIT:
    case MAP_TYPE_VARBIT:
        return column_holds_bits(field, text, needs);
    case MAP_TYPE_CHAR:
    case MAP_TYPE_VARCHAR:
        return column_holds_length(field, text, needs);
    default:
        return scan_trim(text).len > 0 || !column_holds_no_empty_text(field) ||
               column_needs(needs, "no empty text");
    }
}
