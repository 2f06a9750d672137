#include "tools/wbclient/args.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "proto/base/scan.h"
#include "proto/base/integer.h"
#include "proto/base/check.h"
#include "tools/wbclient/words.h"

bool args_is(struct bytes word, const char *text)
{
    return word.len == strlen(text) && strncasecmp((const char *)word.data, text, word.len) == 0;
}

bool args_have(const struct bytes *words, size_t n, const char *text)
{
    for (size_t i = 0; i < n; i++) {
        if (args_is(words[i], text)) {
            return true;
        }
    }
    return false;
}

bool args_is_file(struct bytes word)
{
    return word.len == 1 || (word.len > 1 && word.data[0] != '-');
}

/* Parse the digits at the beginning of @word; *@rest is what follows them. */
static bool parse_digits(struct bytes word, uint64_t max, uint64_t *out, struct bytes *rest)
{
    *rest = word;
    size_t digits = scan_all_of(rest, "0123456789");
    return integer_parse_digits(bytes_of(word.data, digits), max, out);
}

bool args_number(struct bytes word, uint64_t max, uint64_t *out)
{
    struct bytes rest;
    uint64_t n;
    if (!parse_digits(word, max, &n, &rest) || rest.len > 0) {
        return false;
    }
    *out = n;
    return true;
}

bool args_ids(struct bytes word, struct node_ids *out)
{
    out->n = 0;
    do {
        uint64_t first, last;
        if (!parse_digits(word, UINT32_MAX, &first, &word) || first == 0) {
            return false;
        }
        last = first;
        if (scan_one_of(&word, "-") && (!parse_digits(word, UINT32_MAX, &last, &word) || last < first)) {
            return false;
        }
        for (uint64_t id = first; id <= last; id++) {
            if (out->n == LIMIT_NODES || node_ids_has(out, id)) {
                return false;
            }
            node_ids_add(out, id);
        }
    } while (scan_one_of(&word, ","));
    return word.len == 0;
}

char *args_add_ports(const char *cluster)
{
    struct buf out = {0};
    struct bytes list = bytes_from_text(cluster);
    for (struct bytes item; words_next_item(&list, &item);) {
        /* Add no port to a bare number such as 7101: a resolver would read the host of "7101:7101" as an IPv4
         * address. */
        uint64_t number;
        bool alone = item.len > 0 && !args_number(item, UINT64_MAX, &number) &&
                     (memchr(item.data, ':', item.len) == NULL || item.data[item.len - 1] == ']');
        buf_append(&out, item.data, item.len);
        buf_printf(&out, "%s%s", alone ? ":" ARGS_DEFAULT_PORT : "", list.data != NULL ? "," : "");
    }
    CHECK(!out.failed);
    return (char *)out.data;
}

/* ---- Settings ---- */

struct unit {
    const char *name;
    uint64_t scale;
};

/* Parse a number and one of @units, such as "4MiB". The unit "" allows a bare number. The scaled result must
 * be at most @max. */
static bool parse_scaled(
    struct bytes word, const struct unit *units, size_t n_units, uint64_t max, uint64_t *out)
{
    struct bytes rest;
    uint64_t n;
    if (!parse_digits(word, max, &n, &rest)) {
        return false;
    }
    for (size_t i = 0; i < n_units; i++) {
        if (args_is(rest, units[i].name) && n <= max / units[i].scale) {
            *out = n * units[i].scale;
            return true;
        }
    }
    return false;
}

static const char *setting_parse_age(struct bytes value, struct wbcache_flush_settings *out)
{
    static const struct unit units[] = {{"", 1}, {"ms", 1}, {"s", 1000}, {"min", 60 * 1000}};
    uint64_t n;
    if (!parse_scaled(value, units, sizeof units / sizeof *units, UINT32_MAX, &n)) {
        return "age must be a time, such as age=500ms or age=2s";
    }
    out->has_age_ms = true;
    out->age_ms = (uint32_t)n;
    return NULL;
}

static const char *setting_parse_batch_rows(struct bytes value, struct wbcache_flush_settings *out)
{
    uint64_t n;
    if (!args_number(value, UINT32_MAX, &n)) {
        return "batch-rows must be a whole number, such as batch-rows=5000";
    }
    out->has_batch_rows = true;
    out->batch_rows = (uint32_t)n;
    return NULL;
}

static const char *setting_parse_batch_bytes(struct bytes value, struct wbcache_flush_settings *out)
{
    static const struct unit units[] = {{"", 1}, {"KiB", 1024}, {"MiB", 1024 * 1024}};
    uint64_t n;
    if (!parse_scaled(value, units, sizeof units / sizeof *units, INT64_MAX, &n)) {
        return "batch-bytes must be a size, such as batch-bytes=4MiB";
    }
    out->has_batch_bytes = true;
    out->batch_bytes = n;
    return NULL;
}

static const char *setting_parse_rate(struct bytes value, struct wbcache_flush_settings *out)
{
    static const struct unit units[] = {{"", 1}, {"/s", 1}};
    uint64_t n = 0;
    if (!args_is(value, "none") &&
        !parse_scaled(value, units, sizeof units / sizeof *units, UINT32_MAX, &n)) {
        return "rate must be a number of rows per second, such as rate=1000/s; rate=none removes the limit";
    }
    out->has_rows_per_second = true;
    out->rows_per_second = (uint32_t)n;
    return NULL;
}

const char *args_setting(struct bytes word, struct wbcache_flush_settings *out)
{
    static const struct {
        const char *name;
        const char *(*parse)(struct bytes value, struct wbcache_flush_settings *out);
    } rows[] = {{"age", setting_parse_age}, {"batch-rows", setting_parse_batch_rows},
        {"batch-bytes", setting_parse_batch_bytes}, {"rate", setting_parse_rate}};
    const uint8_t *sign = word.len > 0 ? memchr(word.data, '=', word.len) : NULL;
    if (sign != NULL) {
        size_t name_len = (size_t)(sign - word.data);
        for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
            if (args_is(bytes_of(word.data, name_len), rows[i].name)) {
                return rows[i].parse(bytes_of(sign + 1, word.len - name_len - 1), out);
            }
        }
    }
    return "a setting is one of age=.., batch-rows=.., batch-bytes=.., rate=..";
}

/* ---- Formatting for people ---- */

struct args_text human_bytes(uint64_t bytes)
{
    static const char *const units[] = {"B", "KiB", "MiB", "GiB", "TiB"};
    struct args_text t;
    double v = (double)bytes;
    size_t unit = 0;
    while (v >= 1024 && unit < sizeof units / sizeof *units - 1) {
        v /= 1024;
        unit++;
    }
    snprintf(t.s, sizeof t.s, unit == 0 || v >= 100 ? "%.0f %s" : "%.1f %s", v, units[unit]);
    return t;
}

struct args_text human_age(uint64_t ms)
{
    struct args_text t;
    uint64_t s = ms / 1000;
    if (s < 10) {
        snprintf(t.s, sizeof t.s, "%" PRIu64 " ms", ms);
    } else if (s < 120) {
        snprintf(t.s, sizeof t.s, "%" PRIu64 " s", s);
    } else if (s < 7200) {
        snprintf(t.s, sizeof t.s, "%" PRIu64 " min", s / 60);
    } else if (s < 172800) {
        snprintf(t.s, sizeof t.s, "%" PRIu64 " h", s / 3600);
    } else {
        snprintf(t.s, sizeof t.s, "%" PRIu64 " d", s / 86400);
    }
    return t;
}

struct args_text human_ms(uint64_t ms)
{
    return ms == 0 ? (struct args_text){"-"} : human_age(ms);
}

struct args_text human_count(uint64_t n)
{
    char digits[24];
    struct args_text t;
    int len = snprintf(digits, sizeof digits, "%" PRIu64, n);
    size_t at = 0;
    for (int i = 0; i < len; i++) {
        if (i > 0 && (len - i) % 3 == 0) {
            t.s[at++] = ',';
        }
        t.s[at++] = digits[i];
    }
    t.s[at] = '\0';
    return t;
}

/* Convert days since 1970 to a date. Source: Howard Hinnant, "chrono-compatible low-level date algorithms",
 * civil_from_days. */
static void date_from_days(uint64_t days, unsigned *year, unsigned *month, unsigned *day)
{
    uint64_t z = days + 719468;
    uint64_t era = z / 146097;
    unsigned of_era = (unsigned)(z - era * 146097);
    unsigned y = (of_era - of_era / 1460 + of_era / 36524 - of_era / 146096) / 365;
    unsigned of_year = of_era - (365 * y + y / 4 - y / 100);
    unsigned shifted = (5 * of_year + 2) / 153;
    *day = of_year - (153 * shifted + 2) / 5 + 1;
    *month = shifted < 10 ? shifted + 3 : shifted - 9;
    *year = (unsigned)(y + era * 400);
    if (*month <= 2) { /* the algorithm's years begin in March */
        ++*year;
    }
}

struct args_text human_time(uint64_t ms)
{
    unsigned year, month, day;
    struct args_text t;
    uint64_t s = ms / 1000;
    date_from_days(s / 86400, &year, &month, &day);
    snprintf(t.s, sizeof t.s, "%u-%02u-%02u %02u:%02u:%02u.%03u UTC", year, month, day,
        (unsigned)(s / 3600 % 24), (unsigned)(s / 60 % 60), (unsigned)(s % 60), (unsigned)(ms % 1000));
    return t;
}
