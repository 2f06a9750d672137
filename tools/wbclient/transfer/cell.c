#include "tools/wbclient/transfer/cell.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

#include "proto/base/decimal.h"
#include "proto/base/scan.h"
#include "proto/maps/map_types.h"
#include "proto/maps/maps.h"
#include "tools/wbclient/words.h"

#define DIGITS "0123456789"

enum {
    SHEET_DIGITS_MAX = 11, /* a spreadsheet shows, and saves, a longer number as 1.23457E+11 */
    /* a whole number written like 12.0 was probably a double, which keeps only this many digits */
    DOUBLE_DIGITS_MAX = 15,
};

/* One conversion. */
struct cell {
    const struct cell_style *style;
    const Wbmap__Field *field;
    struct bytes text; /* without the blanks around it */
    struct buf *out;
    char *why;
};

__attribute__((format(printf, 2, 3))) static bool cell_refuse(const struct cell *c, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(c->why, CELL_WHY_BYTES, format, args);
    va_end(args);
    return false;
}

static bool cell_keep(const struct cell *c)
{
    buf_clear(c->out);
    buf_append(c->out, c->text.data, c->text.len);
    return true;
}

/* Handle a text of an unknown form: refuse it in a table's row, and pass it on in other records. */
static bool cell_is_unknown(const struct cell *c, const char *why)
{
    if (c->style->of_row) {
        return cell_refuse(c, "%s", why);
    }
    return cell_keep(c);
}

static bool cell_has(struct bytes text, char c)
{
    return text.len > 0 && memchr(text.data, c, text.len) != NULL;
}

static bool cell_is_word(struct bytes text, const char *word)
{
    return scan_word(&text, word) && text.len == 0;
}

/* ---- Numbers ---- */

static size_t number_take_digits(struct bytes *rest, struct buf *out)
{
    const uint8_t *first = rest->data;
    size_t n = scan_all_of(rest, DIGITS);
    buf_append(out, first, n);
    return n;
}

/* The thousands separator at the start of @rest, or NULL. */
static const char *number_find_group_mark(struct bytes rest, char decimal)
{
    const char *const marks[] = {decimal == '.' ? "," : ".", " ", "'", "\u00a0", "\u202f", "\u2019"};
    for (size_t i = 0; i < sizeof marks / sizeof *marks; i++) {
        if (bytes_begin_with(rest, bytes_from_text(marks[i]))) {
            return marks[i];
        }
    }
    return NULL;
}

/* Read @rest as a number with the decimal mark @decimal, and write it to @out in PostgreSQL's form: with the
 * mark ',', "1.234,5" becomes "1234.5". Returns false if @rest is no such number. */
static bool number_read(struct bytes rest, char decimal, struct buf *out)
{
    buf_clear(out);
    if (scan_word(&rest, "\u2212") || scan_sign(&rest)) {
        buf_append_u8(out, '-');
    }
    bool leading_zero = rest.len > 0 && rest.data[0] == '0';
    size_t digits = number_take_digits(&rest, out);
    const char *mark =
        digits >= 1 && digits <= 3 && !leading_zero ? number_find_group_mark(rest, decimal) : NULL;
    while (mark != NULL && scan_word(&rest, mark)) {
        if (number_take_digits(&rest, out) != 3) {
            return false;
        }
    }
    if (scan_one_of(&rest, decimal == '.' ? "." : ",")) {
        buf_append_u8(out, '.');
        number_take_digits(&rest, out);
    }
    buf_append(out, rest.data, rest.len);
    struct decimal d;
    return (rest.len == 0 || (mark == NULL && scan_lower(rest.data[0]) == 'e')) &&
           decimal_parse(buf_bytes(out), &d);
}

static bool number_is_special(struct bytes text)
{
    scan_sign(&text);
    return cell_is_word(text, "nan") || cell_is_word(text, "inf") || cell_is_word(text, "infinity");
}

/* Choose between the two readings of the cell: @point with a decimal point, @comma with a decimal comma. An
 * impossible reading is NULL. Returns NULL if the cell is refused. */
static const struct buf *number_choose(
    const struct cell *c, bool whole, const struct buf *point, const struct buf *comma)
{
    if (point == NULL && c->style->point_usual && c->style->decimal == 0) {
        /* Refuse a cell such as "1,5" in a format that implies decimal points. The file evidently has decimal
         * commas, so "1.234" in another row would silently be read as a fraction instead of 1234. */
        cell_refuse(c, "has a decimal comma, or points between thousands: give --decimal ,");
        return NULL;
    }
    if (point == NULL || comma == NULL) {
        return point != NULL ? point : comma;
    }
    if (bytes_equal(buf_bytes(point), buf_bytes(comma)) ||
        (c->style->point_usual && !whole && cell_has(c->text, '.'))) {
        return point;
    }
    cell_refuse(c, "can be %.*s (--decimal .) or %.*s (--decimal ,): give one of these options",
        words_shown(buf_bytes(point)), (const char *)point->data, words_shown(buf_bytes(comma)),
        (const char *)comma->data);
    return NULL;
}

/* Write @plain, a result of number_read, to c->out. @whole: the column is an integer. For a column of an
 * exact type, refuses a number that the exporting program has probably rounded, such as 1.23457E+11. */
static bool number_write(const struct cell *c, bool whole, struct bytes plain)
{
    struct decimal d;
    int64_t number;
    (void)decimal_parse(plain, &d);
    bool exact_type = whole || (c->field->type_oid == MAP_TYPE_NUMERIC && c->style->of_row);
    bool rounded = cell_has(plain, 'E') || (cell_has(plain, 'e') && cell_has(plain, '.'));
    bool by_sheet = rounded && d.weight > SHEET_DIGITS_MAX && (int64_t)d.n < d.weight;
    bool by_double = whole && (cell_has(plain, '.') || cell_has(plain, 'e')) && d.weight > DOUBLE_DIGITS_MAX;
    if (exact_type && d.n > 0 && (by_sheet || by_double)) {
        return cell_refuse(c, "may have lost its last digits: save the column as text, with all digits");
    }
    if (!whole) {
        buf_append(c->out, plain.data, plain.len);
    } else if (decimal_to_integer(&d, &number)) {
        buf_printf(c->out, "%" PRId64, number);
    } else {
        return cell_refuse(c, "is no whole number of 64 bits");
    }
    return true;
}

static bool cell_convert_number(const struct cell *c, bool whole)
{
    struct buf point = {0}, comma = {0};
    bool by_point = c->style->decimal != ',' && number_read(c->text, '.', &point);
    bool by_comma = c->style->decimal != '.' && number_read(c->text, ',', &comma);
    bool good;
    if (by_point || by_comma) {
        const struct buf *plain = number_choose(c, whole, by_point ? &point : NULL, by_comma ? &comma : NULL);
        good = plain != NULL && number_write(c, whole, buf_bytes(plain));
    } else if (!whole && number_is_special(c->text)) {
        good = cell_keep(c);
    } else if (c->style->decimal != 0) {
        good = cell_refuse(c, "is no number with the decimal mark '%c'", c->style->decimal);
    } else {
        good = cell_is_unknown(c, "is no number");
    }
    buf_deinit(&point);
    buf_deinit(&comma);
    return good;
}

/* ---- Dates ---- */

struct date {
    int year, month, day;
};

static bool date_exists(struct date d)
{
    return d.month >= 1 && d.month <= 12 && d.day >= 1 && d.day <= map_days_of_month(d.year, d.month);
}

/* Parse up to 8 digits into *@out. Returns how many digits there were. */
static size_t date_take_number(struct bytes *rest, int *out)
{
    size_t n = 0;
    *out = 0;
    for (int digit; n < 8 && (digit = scan_digit(rest, 10)) >= 0; n++) {
        *out = *out * 10 + digit;
    }
    return n;
}

/* Whether the text has an English month name and a four-digit year, as in 4-Mar-2026. PostgreSQL cannot
 * misread such a date. */
static bool date_is_in_words(struct bytes rest)
{
    static const char *const months[] = {
        "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"};
    bool month = false, year = false;
    while (rest.len > 0) {
        size_t before = rest.len;
        for (size_t i = 0; i < sizeof months / sizeof *months; i++) {
            if (scan_word(&rest, months[i])) {
                month = true;
            }
        }
        if (scan_all_of(&rest, DIGITS) == 4) {
            year = true;
        }
        if (rest.len == before) {
            rest = bytes_of(rest.data + 1, rest.len - 1);
        }
    }
    return month && year;
}

/* Write @d as YYYY-MM-DD, then @time, the text that followed the date. For a date column, a time of midnight
 * is dropped. */
static bool date_write(const struct cell *c, struct date d, struct bytes time)
{
    if (!date_exists(d)) {
        return cell_is_unknown(c, "is no day of the calendar");
    }
    buf_printf(c->out, "%04d-%02d-%02d", d.year, d.month, d.day);
    struct bytes after_midnight = time;
    scan_all_of(&after_midnight, " t0:.");
    if (c->field->type_oid != MAP_TYPE_DATE || after_midnight.len > 0) {
        buf_append(c->out, time.data, time.len);
    }
    return true;
}

static bool date_write_year_last(const struct cell *c, const int numbers[3], struct bytes time)
{
    struct date dmy = {numbers[2], numbers[1], numbers[0]}, mdy = {numbers[2], numbers[0], numbers[1]};
    if (c->style->date_order != CELL_ORDER_UNKNOWN) {
        struct date said = c->style->date_order == CELL_DAY_FIRST ? dmy : mdy;
        if (!date_exists(said)) {
            return cell_refuse(c, "is no day of the calendar in the order of --date-order");
        }
        return date_write(c, said, time);
    }
    if (date_exists(dmy) && date_exists(mdy) && dmy.day != mdy.day) {
        return cell_refuse(c,
            "can be %04d-%02d-%02d (--date-order dmy) or %04d-%02d-%02d (--date-order mdy): give one of "
            "these options",
            dmy.year, dmy.month, dmy.day, mdy.year, mdy.month, mdy.day);
    }
    return date_write(c, date_exists(dmy) ? dmy : mdy, time);
}

static bool cell_convert_date(const struct cell *c)
{
    struct bytes rest = c->text;
    int numbers[3] = {0};
    size_t digits[3] = {date_take_number(&rest, &numbers[0])};
    if (digits[0] == 8 && (rest.len == 0 || scan_lower(rest.data[0]) == 't' || rest.data[0] == ' ')) {
        return date_write(
            c, (struct date){numbers[0] / 10000, numbers[0] / 100 % 100, numbers[0] % 100}, rest);
    }
    for (size_t i = 1; i < 3 && digits[i - 1] > 0 && scan_all_of(&rest, "-/. ") > 0; i++) {
        digits[i] = date_take_number(&rest, &numbers[i]);
    }
    if (digits[2] == 0 || (rest.len > 0 && rest.data[0] == ':')) {
        bool known = date_is_in_words(c->text) || cell_is_word(c->text, "infinity") ||
                     cell_is_word(c->text, "-infinity");
        if (!known) {
            return cell_is_unknown(c, "is no date such as 2026-01-31");
        }
        return cell_keep(c);
    }
    if (digits[0] >= 4) {
        return date_write(c, (struct date){numbers[0], numbers[1], numbers[2]}, rest);
    }
    if (digits[2] != 4) {
        return cell_refuse(c, "does not tell its year: save dates with four digits for the year");
    }
    return date_write_year_last(c, numbers, rest);
}

/* ---- Other types ---- */

/* PostgreSQL prints a bytea as \x and hexadecimal digits; a field of a hash has the bytes themselves. */
static bool cell_convert_bytea(const struct cell *c)
{
    struct bytes rest = c->text;
    bool good = scan_word(&rest, "\\x") || rest.len == 0;
    while (good && rest.len > 0) {
        int high = scan_digit(&rest, 16), low = scan_digit(&rest, 16);
        good = high >= 0 && low >= 0;
        buf_append_u8(c->out, (uint8_t)(high * 16 + low));
    }
    if (!good) {
        return cell_refuse(c, "is no bytea: write \\x, and two hexadecimal digits for each byte");
    }
    return true;
}

static bool cell_convert_to_lower(const struct cell *c, struct bytes text)
{
    for (size_t i = 0; i < text.len; i++) {
        buf_append_u8(c->out, scan_lower(text.data[i]));
    }
    return true;
}

/* Spell a cell as a part of a key. @text is the untrimmed cell, because blanks matter in text keys. */
static bool cell_convert_key_text(const struct cell *c, struct bytes text)
{
    switch (c->field->key_type) {
    case WBMAP__FIELD__KEY_TYPE__UUID:
        return cell_convert_to_lower(c, c->text);
    case WBMAP__FIELD__KEY_TYPE__CITEXT:
        return cell_convert_to_lower(c, text);
    case WBMAP__FIELD__KEY_TYPE__BYTEA:
        scan_word(&text, "\\x");
        return cell_convert_to_lower(c, text);
    case WBMAP__FIELD__KEY_TYPE__CHAR:
        while (text.len > 0 && text.data[text.len - 1] == ' ') {
            text.len--;
        }
        break;
    default:
        break;
    }
    buf_append(c->out, text.data, text.len);
    return true;
}

bool cell_convert(const struct cell_style *style, const Wbmap__Field *field, struct bytes text,
    struct buf *out, char why[CELL_WHY_BYTES])
{
    const struct cell c = {.style = style, .field = field, .text = scan_trim(text), .out = out, .why = why};
    buf_clear(out);
    switch (field->type_oid) {
    case MAP_TYPE_INT2:
    case MAP_TYPE_INT4:
    case MAP_TYPE_INT8:
        return cell_convert_number(&c, true);
    case MAP_TYPE_FLOAT4:
    case MAP_TYPE_FLOAT8:
    case MAP_TYPE_NUMERIC:
        return cell_convert_number(&c, false);
    case MAP_TYPE_DATE:
    case MAP_TYPE_TIMESTAMP:
    case MAP_TYPE_TIMESTAMPTZ:
        return cell_convert_date(&c);
    default:
        break;
    }
    if (field->role == WBMAP__FIELD__ROLE__KEY) {
        return cell_convert_key_text(&c, text);
    }
    if (field->type_oid == MAP_TYPE_BYTEA && style->of_row) {
        return cell_convert_bytea(&c);
    }
    buf_append(out, text.data, text.len);
    return true;
}

bool cell_may_be_empty(const Wbmap__Field *field)
{
    static const char *const types[] = {"text", "character varying", "bpchar", "bytea", "bit varying"};
    if (field->sql_type == NULL) {
        return true; /* a broken mapping has no types */
    }
    for (size_t i = 0; i < sizeof types / sizeof *types; i++) {
        if (strcmp(field->sql_type, types[i]) == 0) {
            return true;
        }
    }
    const char *schema_end = strrchr(field->sql_type, '.');
    return strcmp(schema_end != NULL ? schema_end + 1 : field->sql_type, "citext") == 0;
}
