#include "proto/maps/key_spelling.h"

#include <stdio.h>

#include "proto/base/check.h"
#include "proto/base/scan.h"

#define DIGITS     "0123456789"
#define HEX_DIGITS DIGITS "abcdef"

enum { SHOWN_KEY_BYTES = 160, MINUTES_PER_DAY = 24 * 60 };

/* Each spell_* function writes a text in the form that PostgreSQL would print, for example 7 for 007. It
 * returns false if the text does not even look like a value of the type, such as "cart" for an integer.
 * map_is_key_text checks whether the column can hold the value. */
struct spelling {
    char text[LIMIT_KEY_BYTES + MAP_INET_BYTES];
    size_t len;
};

static void spelling_add_lower(struct spelling *s, struct bytes text)
{
    CHECK(s->len + text.len <= sizeof s->text);
    for (size_t i = 0; i < text.len; i++) {
        s->text[s->len++] = (char)scan_lower(text.data[i]);
    }
}

static bool spell_as(struct bytes text, struct spelling *s)
{
    memcpy(s->text, text.data, text.len);
    s->len = text.len;
    return true;
}

/* Take digits from @rest, and add them without their leading zeros. */
static bool spell_digits(struct bytes *rest, struct spelling *s)
{
    size_t zeros = scan_all_of(rest, "0");
    const uint8_t *first = rest->data;
    size_t digits = scan_all_of(rest, DIGITS);
    spelling_add_lower(s, digits == 0 ? bytes_from_text("0") : bytes_of(first, digits));
    return zeros + digits > 0;
}

static bool spell_integer(struct bytes rest, struct spelling *s)
{
    bool negative = scan_sign(&rest);
    struct bytes significant = rest;
    scan_all_of(&significant, "0");
    spelling_add_lower(s, bytes_from_text(negative && significant.len > 0 ? "-" : ""));
    return spell_digits(&rest, s) && rest.len == 0;
}

static bool spell_uuid(struct bytes rest, struct spelling *s)
{
    bool braces = scan_one_of(&rest, "{");
    for (int i = 0; i < 32; i++) {
        if (i > 0) {
            scan_one_of(&rest, "-");
        }
        int digit = scan_digit(&rest, 16);
        if (digit < 0) {
            return false;
        }
        if (i == 8 || i == 12 || i == 16 || i == 20) {
            s->text[s->len++] = '-';
        }
        s->text[s->len++] = HEX_DIGITS[digit];
    }
    return (!braces || scan_one_of(&rest, "}")) && rest.len == 0;
}

static bool spell_bytea(struct bytes rest, struct spelling *s)
{
    scan_word(&rest, "\\x");
    struct bytes digits = rest;
    if (scan_all_of(&rest, HEX_DIGITS) % 2 != 0 || rest.len > 0) {
        return false;
    }
    spelling_add_lower(s, digits);
    return true;
}

/* PostgreSQL accepts leading zeros in an IPv4 address, such as 010.0.0.1, but our parser does not. So they
 * are removed first. */
static bool spell_inet(struct bytes rest, struct spelling *s)
{
    char printed[MAP_INET_BYTES];
    while (rest.len > 0 && s->len < MAP_INET_BYTES) {
        bool in_number = s->len > 0 && strchr(":./", s->text[s->len - 1]) == NULL;
        if (in_number || rest.len == 1 || rest.data[0] != '0' || strchr(DIGITS, rest.data[1]) == NULL) {
            s->text[s->len++] = (char)rest.data[0];
        }
        rest = bytes_of(rest.data + 1, rest.len - 1);
    }
    return map_spell_inet(bytes_of(s->text, s->len), printed) && spell_as(bytes_from_text(printed), s);
}

static bool spell_label(struct bytes text, const Wbmap__Field *def, struct spelling *s)
{
    for (size_t i = 0; i < def->n_labels; i++) {
        struct bytes label = bytes_from_text(def->labels[i]);
        size_t same = 0;
        while (same < text.len && same < label.len &&
               scan_lower(text.data[same]) == scan_lower(label.data[same])) {
            same++;
        }
        if (same == text.len && same == label.len) {
            return spell_as(label, s);
        }
    }
    /* Treat any other text without a colon as a label, too: ALTER TYPE may add it as a label later, and a row
     * with that label would then hide an ordinary key of the same name. */
    return memchr(text.data, ':', text.len) == NULL && spell_as(text, s);
}

/* A text that is too long for the column and has a colon is not meant as a row. For example, user:42:cart is
 * an ordinary key beside the rows user:{id}. */
static bool spell_char(struct bytes text, const Wbmap__Field *def, struct spelling *s)
{
    while (text.len > 0 && text.data[text.len - 1] == ' ') {
        text.len--;
    }
    bool too_long = def->has_typmod && text.len + MAP_TYPMOD_OFFSET > def->typmod;
    return !(too_long && memchr(text.data, ':', text.len) != NULL) && spell_as(text, s);
}

/* ---- Dates and times ---- */

struct moment {
    int year, month, day, hour, minute, second;
    struct bytes fraction; /* with its point, or empty */
    int east_minutes;
};

static bool moment_read_number(struct bytes *rest, int digits_min, int digits_max, int *out)
{
    int n = 0;
    *out = 0;
    for (int digit; n < digits_max && (digit = scan_digit(rest, 10)) >= 0; n++) {
        *out = *out * 10 + digit;
    }
    return n >= digits_min;
}

static bool moment_is_on_a_day(const struct moment *m)
{
    return m->month >= 1 && m->month <= 12 && m->day >= 1 && m->day <= map_days_of_month(m->year, m->month);
}

/* Read a date such as 2024-1-31 or 20240131. The form without separators counts only if the day exists. */
static bool moment_read_date(struct bytes *rest, struct moment *m)
{
    if (!moment_read_number(rest, 4, 4, &m->year)) {
        return false;
    }
    if (!scan_one_of(rest, "-/.")) {
        return moment_read_number(rest, 2, 2, &m->month) && moment_read_number(rest, 2, 2, &m->day) &&
               moment_is_on_a_day(m);
    }
    return moment_read_number(rest, 1, 2, &m->month) && scan_one_of(rest, "-/.") &&
           moment_read_number(rest, 1, 2, &m->day);
}

static bool moment_read_time(struct bytes *rest, struct moment *m)
{
    if (scan_all_of(rest, " t") == 0 || !moment_read_number(rest, 1, 2, &m->hour) ||
        !scan_one_of(rest, ":") || !moment_read_number(rest, 1, 2, &m->minute)) {
        return false;
    }
    if (!scan_one_of(rest, ":")) {
        return true;
    }
    bool has_second = moment_read_number(rest, 1, 2, &m->second);
    m->fraction = bytes_of(rest->data, 0);
    if (scan_one_of(rest, ".")) {
        m->fraction.len = 1 + scan_all_of(rest, DIGITS);
    }
    while (m->fraction.len > 0 && strchr("0.", m->fraction.data[m->fraction.len - 1]) != NULL) {
        m->fraction.len--;
    }
    return has_second;
}

static bool moment_read_zone(struct bytes *rest, struct moment *m)
{
    int hours, minutes;
    scan_all_of(rest, " ");
    if (rest->len == 0 || scan_word(rest, "z") || scan_word(rest, "utc") || scan_word(rest, "gmt")) {
        return true;
    }
    bool west = rest->data[0] == '-';
    if (!scan_one_of(rest, "+-") || !moment_read_number(rest, 1, 2, &hours)) {
        return false;
    }
    bool colon = scan_one_of(rest, ":");
    if (!moment_read_number(rest, colon ? 1 : 0, 2, &minutes)) {
        return false;
    }
    m->east_minutes = (west ? -1 : 1) * (hours * 60 + minutes);
    return hours < 24 && minutes < 60;
}

static void moment_move_to_utc(struct moment *m)
{
    int minutes = m->hour * 60 + m->minute - m->east_minutes + MINUTES_PER_DAY;
    m->hour = minutes % MINUTES_PER_DAY / 60;
    m->minute = minutes % 60;
    m->day += minutes / MINUTES_PER_DAY - 1;
    if (m->day == 0) {
        if (--m->month == 0) {
            m->month = 12;
            m->year--;
        }
        m->day = map_days_of_month(m->year, m->month);
    } else if (m->day > map_days_of_month(m->year, m->month)) {
        if (++m->month > 12) {
            m->month = 1;
            m->year++;
        }
        m->day = 1;
    }
}

/* Like PostgreSQL, a date ignores the time, and a timestamp without time zone ignores the offset. */
static bool spell_moment(struct bytes rest, Wbmap__Field__KeyType type, struct spelling *s)
{
    struct moment m = {0};
    bool zoned = type == WBMAP__FIELD__KEY_TYPE__TIMESTAMPTZ;
    if (!moment_read_date(&rest, &m) ||
        (rest.len > 0 && !(moment_read_time(&rest, &m) && moment_read_zone(&rest, &m))) || rest.len > 0) {
        return false;
    }
    if (zoned && moment_is_on_a_day(&m) && m.hour < 24 && m.minute < 60) {
        moment_move_to_utc(&m);
    }
    s->len = (size_t)snprintf(s->text, sizeof s->text, "%04d-%02d-%02d", m.year, m.month, m.day);
    if (type != WBMAP__FIELD__KEY_TYPE__DATE) {
        s->len += (size_t)snprintf(
            s->text + s->len, sizeof s->text - s->len, " %02d:%02d:%02d", m.hour, m.minute, m.second);
        spelling_add_lower(s, m.fraction);
        spelling_add_lower(s, bytes_from_text(zoned ? "+00" : ""));
    }
    return true;
}

/* ---- Keys ---- */

static bool spell_part(struct bytes text, const Wbmap__Field *def, struct spelling *s)
{
    s->len = 0;
    switch (def->key_type) {
    case WBMAP__FIELD__KEY_TYPE__INT2:
    case WBMAP__FIELD__KEY_TYPE__INT4:
    case WBMAP__FIELD__KEY_TYPE__INT8:
        return spell_integer(scan_trim(text), s);
    case WBMAP__FIELD__KEY_TYPE__UUID:
        return spell_uuid(scan_trim(text), s);
    case WBMAP__FIELD__KEY_TYPE__DATE:
    case WBMAP__FIELD__KEY_TYPE__TIMESTAMPTZ:
    case WBMAP__FIELD__KEY_TYPE__TIMESTAMP:
        return spell_moment(scan_trim(text), def->key_type, s);
    case WBMAP__FIELD__KEY_TYPE__INET:
        return spell_inet(scan_trim(text), s);
    case WBMAP__FIELD__KEY_TYPE__BYTEA:
        return spell_bytea(scan_trim(text), s);
    case WBMAP__FIELD__KEY_TYPE__ENUM:
        return spell_label(text, def, s);
    case WBMAP__FIELD__KEY_TYPE__CHAR:
        return spell_char(text, def, s);
    case WBMAP__FIELD__KEY_TYPE__CITEXT:
        spelling_add_lower(s, text);
        return true;
    default:
        return spell_as(text, s);
    }
}

static bool key_part_is_meant(const struct map *map, uint32_t i, struct bytes text)
{
    struct spelling s;
    return spell_part(text, map->fields[i].def, &s);
}

bool key_part_means(const struct map *map, uint32_t i, struct bytes text, struct bytes part)
{
    struct spelling s;
    return text.len <= LIMIT_KEY_BYTES && spell_part(text, map->fields[i].def, &s) &&
           bytes_equal(bytes_of(s.text, s.len), part);
}

/* Explain why a text cannot be part of a key although it is spelled as PostgreSQL prints it. */
static const char *key_type_misfit(Wbmap__Field__KeyType type)
{
    switch (type) {
    case WBMAP__FIELD__KEY_TYPE__ENUM:
        return "is no label of that column's enum";
    case WBMAP__FIELD__KEY_TYPE__TEXT:
    case WBMAP__FIELD__KEY_TYPE__CITEXT:
        return "is not UTF-8, or contains NUL";
    default:
        return "is out of range for that column";
    }
}

static void key_explain_spelling(const struct map *map, const struct bytes *given, char *refusal)
{
    struct spelling spelled[MAP_KEY_FIELDS_MAX];
    struct bytes parts[MAP_KEY_FIELDS_MAX];
    memcpy(parts, given, map->n_keys * sizeof *parts);
    for (uint32_t i = 0; i < map->n_keys; i++) {
        if (map_is_key_text(map, i, parts[i])) {
            continue;
        }
        CHECK(spell_part(parts[i], map->fields[i].def, &spelled[i]));
        parts[i] = bytes_of(spelled[i].text, spelled[i].len);
        if (!map_is_key_text(map, i, parts[i])) {
            snprintf(refusal, LIMIT_REFUSAL_BYTES + 1, "the key looks like a row of %s, but its \"%s\" %s",
                map->def->sql_table, map->fields[i].def->name, key_type_misfit(map->fields[i].def->key_type));
            return;
        }
    }
    struct buf key = {0};
    if (map_join_key(map, parts, &key)) {
        size_t shown = key.len < SHOWN_KEY_BYTES ? key.len : SHOWN_KEY_BYTES;
        while (shown < key.len && (key.data[shown] & 0xc0) == 0x80) {
            shown--;
        }
        snprintf(refusal, LIMIT_REFUSAL_BYTES + 1, "the key looks like a row of %s: spell it \"%.*s%s\"",
            map->def->sql_table, (int)shown, (const char *)key.data, shown < key.len ? "..." : "");
    } else {
        snprintf(refusal, LIMIT_REFUSAL_BYTES + 1,
            "the key looks like a row of %s, but one of its texts contains the separator that follows it; "
            "map the table with a separator that no text contains",
            map->def->sql_table);
    }
    buf_deinit(&key);
}

bool key_is_misleading(
    const struct maps *maps, const struct map *map, struct bytes key, char refusal[LIMIT_REFUSAL_BYTES + 1])
{
    struct bytes parts[MAP_KEY_FIELDS_MAX];
    if (map != NULL) {
        struct bytes collection, member;
        if (map_split_member_key(map, key, &collection, &member)) { /* a member may contain anything */
            key = collection;
            map = map_pattern(map);
        }
        bool ambiguous = map->n_keys > 1 && map_count_splits(map, key, map_is_key_text, parts) > 1;
        if (ambiguous && refusal != NULL) {
            snprintf(refusal, LIMIT_REFUSAL_BYTES + 1,
                "the key splits into the columns of %s in more than one way, so no row is made for it; "
                "map the table with a separator that no text contains",
                map->def->sql_table);
        }
        return ambiguous;
    }
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        map = map_pattern(&maps->all[i]);
        if (bytes_begin_with(key, map->prefix) && map_count_splits(map, key, key_part_is_meant, parts) > 0) {
            if (refusal != NULL) {
                key_explain_spelling(map, parts, refusal);
            }
            return true;
        }
    }
    return false;
}
