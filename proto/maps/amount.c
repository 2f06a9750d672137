#include "proto/maps/amount.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "proto/base/decimal.h"
#include "proto/base/integer.h"
#include "proto/base/scan.h"
#include "proto/maps/map_types.h"
#include "proto/maps/maps.h"

/* ---- Arithmetic ---- */

/* An overflow would take 10^18 of the largest increments. The arithmetic is unsigned all the same, so that a
 * damaged snapshot causes no undefined behaviour. */
struct amount amount_plus(struct amount a, struct amount b)
{
    uint64_t finer = a.finer + b.finer, fraction = a.fraction + b.fraction + finer / AMOUNT_ONE;
    unsigned __int128 whole = (unsigned __int128)a.whole + (unsigned __int128)b.whole + fraction / AMOUNT_ONE;
    double inexact = a.inexact + b.inexact;
    return (struct amount){.whole = (__int128)whole,
        .fraction = fraction % AMOUNT_ONE,
        .finer = finer % AMOUNT_ONE,
        .inexact = isfinite(inexact) ? inexact : INFINITY}; /* processors differ in the bits of a NaN */
}

static struct amount amount_negated(struct amount a)
{
    return amount_plus((struct amount){.whole = ~a.whole, .inexact = -a.inexact},
        (struct amount){.fraction = AMOUNT_ONE - 1 - a.fraction, .finer = AMOUNT_ONE - a.finer});
}

/* Only operations of IEEE 754 are used, so all replicas get the same result. */
static double amount_to_double(struct amount a)
{
    double one = (double)AMOUNT_ONE, inexact = a.inexact;
    bool negative = a.whole < 0;
    if (negative) {
        a = amount_negated(a);
    }
    double size = (double)a.whole + ((double)a.fraction + (double)a.finer / one) / one;
    return negative ? inexact - size : inexact + size;
}

int amount_compare(struct amount a, struct amount b)
{
    if (a.inexact != b.inexact) {
        double x = amount_to_double(a), y = amount_to_double(b);
        return (x > y) - (x < y);
    }
    if (a.whole != b.whole) {
        return a.whole < b.whole ? -1 : 1;
    }
    if (a.fraction != b.fraction) {
        return a.fraction < b.fraction ? -1 : 1;
    }
    return (a.finer > b.finer) - (a.finer < b.finer);
}

/* ---- Numbers ---- */

/* The digits of @d before position @end, from position @begin on; zeros from position @kept on. */
static unsigned __int128 decimal_part(const struct decimal *d, int64_t begin, int64_t end, int64_t kept)
{
    unsigned __int128 part = 0;
    for (int64_t i = begin; begin < kept && begin < (int64_t)d->n && i < end; i++) {
        part = part * 10 + (unsigned)(i < 0 || i >= kept ? 0 : decimal_digit(d, (size_t)i));
    }
    return part;
}

/* The first @kept digits of @d, without its sign. */
static struct amount amount_of_digits(const struct decimal *d, int64_t kept)
{
    int64_t point = d->weight, middle = point + AMOUNT_FRACTION_DECIMALS;
    return (struct amount){.whole = (__int128)decimal_part(d, 0, point, kept),
        .fraction = (uint64_t)decimal_part(d, point, middle, kept),
        .finer = (uint64_t)decimal_part(d, middle, point + AMOUNT_DECIMALS, kept)};
}

static struct amount amount_rounded(struct decimal *d, int decimals)
{
    int64_t kept = d->weight + decimals;
    if (d->n == 0 || kept < 0) {
        return (struct amount){0};
    }
    struct amount a = amount_of_digits(d, kept);
    bool negative = d->negative;
    if (decimal_digit(d, (size_t)kept) >= 5) {
        d->weight = 1 - decimals; /* @d becomes one unit of the last place */
        d->n = d->digits[0] = 1;
        a = amount_plus(a, amount_of_digits(d, 1));
    }
    return negative ? amount_negated(a) : a;
}

bool amount_parse(struct bytes text, int digits, int decimals, struct amount *out)
{
    int64_t whole;
    if (text.len <= (size_t)digits && decimals >= 0 &&
        integer_parse(text, &whole)) { /* the usual increment */
        *out = (struct amount){.whole = whole};
        return true;
    }
    struct decimal d;
    if (!decimal_parse(text, &d) || (d.n > 0 && d.weight > digits)) {
        return false;
    }
    *out = amount_rounded(&d, decimals);
    return true;
}

bool amount_parse_float(struct bytes text, int digits, struct amount *out)
{
    enum { DIGITS_READ = 60 }; /* far more than a double tells apart */
    struct decimal d;
    if (!decimal_parse(text, &d)) {
        return false;
    }
    if (d.n == 0 || (d.weight <= digits && (int64_t)d.n - d.weight <= AMOUNT_DECIMALS)) {
        *out = amount_rounded(&d, AMOUNT_DECIMALS);
        return true;
    }
    char plain[DIGITS_READ + 32];
    int at = snprintf(plain, sizeof plain, "%s.", d.negative ? "-" : "");
    for (size_t i = 0; i < DIGITS_READ; i++) {
        plain[at++] = (char)('0' + decimal_digit(&d, i));
    }
    snprintf(plain + at, sizeof plain - (size_t)at, "e%" PRId64, d.weight);
    double number = strtod(plain, NULL);
    if (!isfinite(number)) {
        return false;
    }
    *out = (struct amount){.inexact = number};
    return true;
}

/* Print the point and the decimals of @a, which is not negative, at @point. Returns their end. */
static char *amount_print_decimals(struct amount a, int decimals_min, char *point)
{
    char *end = point;
    if (a.fraction != 0 || a.finer != 0 || decimals_min > 0) {
        end += snprintf(point, AMOUNT_DECIMALS + 2, ".%018" PRIu64 "%018" PRIu64, a.fraction % AMOUNT_ONE,
            a.finer % AMOUNT_ONE);
        while (end[-1] == '0' && end - point - 1 > decimals_min) {
            end--;
        }
    }
    *end = '\0';
    return end;
}

struct bytes amount_print(struct amount a, int decimals_min, char room[AMOUNT_TEXT_BYTES])
{
    if (a.inexact != 0) {
        double number = amount_to_double(a);
        snprintf(room, AMOUNT_TEXT_BYTES, "%.17g", number);
        return bytes_from_text(isfinite(number) ? room : "1e999"); /* PostgreSQL refuses that overflow */
    }
    bool negative = a.whole < 0;
    if (negative) {
        a = amount_negated(a);
    }
    char *point = room + AMOUNT_TEXT_BYTES - AMOUNT_DECIMALS - 2, *begin = point;
    unsigned __int128 whole = (unsigned __int128)a.whole;
    do {
        *--begin = (char)('0' + (int)(whole % 10));
        whole /= 10;
    } while (whole > 0);
    if (negative) {
        *--begin = '-';
    }
    return bytes_of(begin, (size_t)(amount_print_decimals(a, decimals_min, point) - begin));
}

/* ---- Times ---- */

enum { DAY_S = 86400, YEAR_MAX = 9999, TIME_DECIMALS = 6, OFFSET_HOURS_MAX = 15 };

/* The days from 1970-01-01 to the first day of @year. */
static int64_t days_before_year(int year)
{
    int64_t past = year - 1;
    return past * 365 + past / 4 - past / 100 + past / 400 - 719162;
}

/* Take a number of exactly @digits digits, from 0 to @max. */
static bool scan_number(struct bytes *rest, int digits, int max, int *out)
{
    *out = 0;
    for (int i = 0; i < digits; i++) {
        int digit = scan_digit(rest, 10);
        if (digit < 0) {
            return false;
        }
        *out = *out * 10 + digit;
    }
    return *out <= max;
}

static bool scan_date(struct bytes *rest, int64_t *days)
{
    int year, month, day;
    if (!scan_number(rest, 4, YEAR_MAX, &year) || year == 0 || !scan_one_of(rest, "-") ||
        !scan_number(rest, 2, 12, &month) || month == 0 || !scan_one_of(rest, "-") ||
        !scan_number(rest, 2, map_days_of_month(year, month), &day) || day == 0) {
        return false;
    }
    *days = days_before_year(year) + day - 1;
    while (--month > 0) {
        *days += map_days_of_month(year, month);
    }
    return true;
}

static bool scan_time_of_day(struct bytes *rest, struct amount *out)
{
    int hours, minutes, seconds = 0;
    if (!scan_number(rest, 2, 23, &hours) || !scan_one_of(rest, ":") || !scan_number(rest, 2, 59, &minutes)) {
        return false;
    }
    *out = (struct amount){0};
    if (scan_one_of(rest, ":")) {
        if (!scan_number(rest, 2, 60, &seconds)) {
            return false;
        }
        const uint8_t *point = rest->data;
        if (scan_one_of(rest, ".") &&
            !amount_parse(bytes_of(point, 1 + scan_all_of(rest, "0123456789")), 0, TIME_DECIMALS, out)) {
            return false;
        }
    }
    out->whole += hours * 3600 + minutes * 60 + seconds;
    return true;
}

/* Take all of @rest: nothing, Z, UTC, or an offset such as +01, +0100 or +01:00. */
static bool scan_offset(struct bytes rest, int *offset_s)
{
    int hours = 0, minutes = 0;
    bool west = false;
    scan_all_of(&rest, " ");
    if (rest.len > 0 && (rest.data[0] == '+' || rest.data[0] == '-')) {
        west = scan_sign(&rest);
        if (!scan_number(&rest, 2, OFFSET_HOURS_MAX, &hours) ||
            ((scan_one_of(&rest, ":") || rest.len > 0) && !scan_number(&rest, 2, 59, &minutes))) {
            return false;
        }
    } else if (!scan_word(&rest, "z")) {
        scan_word(&rest, "utc");
    }
    *offset_s = (west ? -60 : 60) * (hours * 60 + minutes);
    return rest.len == 0;
}

bool amount_parse_time(struct bytes text, uint32_t type_oid, struct amount *out)
{
    struct bytes rest = scan_trim(text);
    struct amount time = {0};
    int64_t days;
    int offset_s = 0;
    if (!scan_date(&rest, &days) ||
        (rest.len > 0 &&
            !(scan_one_of(&rest, "t ") && scan_time_of_day(&rest, &time) && scan_offset(rest, &offset_s)))) {
        return false;
    }
    if (type_oid == MAP_TYPE_DATE) {
        time = (struct amount){0};
    }
    time.whole += days * DAY_S - (type_oid == MAP_TYPE_TIMESTAMPTZ ? offset_s : 0);
    if (time.whole < days_before_year(1) * DAY_S || time.whole >= days_before_year(YEAR_MAX + 1) * DAY_S) {
        return false;
    }
    *out = time;
    return true;
}

struct bytes amount_print_time(struct amount a, uint32_t type_oid, char room[AMOUNT_TEXT_BYTES])
{
    uint64_t span_s = (uint64_t)(days_before_year(YEAR_MAX + 1) - days_before_year(1)) * DAY_S;
    uint64_t seconds = ((uint64_t)a.whole - (uint64_t)(days_before_year(1) * DAY_S)) % span_s;
    int64_t day = (int64_t)(seconds / DAY_S) + days_before_year(1);
    int year = (int)(seconds / DAY_S / 366) + 1, month = 1, second = (int)(seconds % DAY_S);
    while (days_before_year(year + 1) <= day) {
        year++;
    }
    for (day -= days_before_year(year); day >= map_days_of_month(year, month); month++) {
        day -= map_days_of_month(year, month);
    }
    char *end = room + snprintf(room, AMOUNT_TEXT_BYTES, "%04d-%02d-%02d", year, month, (int)day + 1);
    if (type_oid != MAP_TYPE_DATE) {
        end += snprintf(end, 16, " %02d:%02d:%02d", second / 3600, second / 60 % 60, second % 60);
        end = amount_print_decimals(a, 0, end);
        snprintf(end, 4, "%s", type_oid == MAP_TYPE_TIMESTAMPTZ ? "+00" : "");
    }
    return bytes_from_text(room);
}
