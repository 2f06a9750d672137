/* The keys of a mapping (maps.h). A pattern such as "order:{shop}:{id}" consists of a prefix and of columns,
 * each followed by a literal text, its suffix. A column's value is accepted only in the spelling that
 * PostgreSQL prints: if both "7" and "007" were accepted, one row would have two keys. All replicas must
 * agree on these rules, so they can change only with the feature level.
 *
 * The key_read_* functions read one value from the front of @rest, and set *@len to its length. */
#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/base/integer.h"
#include "proto/base/utf8.h"
#include "proto/inner_key.h"
#include "proto/limits.h"
#include "proto/maps/maps.h"
#include "proto/slot.h"

static bool key_has_at(struct bytes key, size_t at, struct bytes literal)
{
    return at + literal.len <= key.len && bytes_equal(bytes_of(key.data + at, literal.len), literal);
}

static bool key_is_digit(uint8_t c)
{
    return c >= '0' && c <= '9';
}

static bool key_is_hex_digit(uint8_t c)
{
    return key_is_digit(c) || (c >= 'a' && c <= 'f');
}

/* Does @c match one character of a template such as "9999-99-99"? '9' stands for a decimal digit, 'f' for a
 * hexadecimal one, and any other character for itself. */
static bool key_fits_form(uint8_t c, char form)
{
    if (form == '9') {
        return key_is_digit(c);
    }
    if (form == 'f') {
        return key_is_hex_digit(c);
    }
    return c == form;
}

static bool key_read_form(struct bytes rest, const char *form, size_t *len)
{
    *len = strlen(form);
    for (size_t i = 0; i < *len && i < rest.len; i++) {
        if (!key_fits_form(rest.data[i], form[i])) {
            return false;
        }
    }
    return *len <= rest.len;
}

/* Every number of @safe_digits is within @max. */
static bool key_read_integer(struct bytes rest, int64_t max, size_t safe_digits, size_t *len)
{
    size_t sign = rest.len > 0 && rest.data[0] == '-', end = sign;
    while (end < rest.len && key_is_digit(rest.data[end])) {
        end++;
    }
    *len = end;
    if (end > sign && end - sign <= safe_digits) {
        return rest.data[sign] != '0' || end == 1;
    }
    int64_t number;
    return integer_parse(bytes_of(rest.data, end), &number) && number <= max && number >= -max - 1;
}

static int key_two_digits(const uint8_t *at)
{
    return (at[0] - '0') * 10 + at[1] - '0';
}

int map_days_of_month(int year, int month)
{
    static const int days[] = {0, 31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    bool leap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
    return leap && month == 2 ? 29 : days[month];
}

static bool key_read_date(struct bytes rest, size_t *len)
{
    if (!key_read_form(rest, "9999-99-99", len)) {
        return false;
    }
    int year = key_two_digits(rest.data) * 100 + key_two_digits(rest.data + 2);
    int month = key_two_digits(rest.data + 5), day = key_two_digits(rest.data + 8);
    return year >= 1 && month <= 12 && day >= 1 && day <= map_days_of_month(year, month);
}

/* Read a timestamp. PostgreSQL prints a fraction without trailing zeros. A fraction with more digits than the
 * column keeps is refused, because PostgreSQL would round it to the key of another row. */
static bool key_read_time(struct bytes rest, const Wbmap__Field *def, size_t *len)
{
    if (!key_read_date(rest, len) || !key_read_form(rest, "9999-99-99 99:99:99", len) ||
        key_two_digits(rest.data + 11) > 23 || key_two_digits(rest.data + 14) > 59 ||
        key_two_digits(rest.data + 17) > 59) {
        return false;
    }
    size_t digits = 0, digits_max = def->has_typmod && def->typmod < 6 ? def->typmod : 6;
    while (*len + 1 + digits < rest.len && rest.data[*len] == '.' &&
           key_is_digit(rest.data[*len + 1 + digits])) {
        digits++;
    }
    if (digits > digits_max || (digits > 0 && rest.data[*len + digits] == '0')) {
        return false;
    }
    struct bytes zone = bytes_from_text(def->key_type == WBMAP__FIELD__KEY_TYPE__TIMESTAMPTZ ? "+00" : "");
    *len += zone.len + (digits > 0 ? 1 + digits : 0);
    return key_has_at(rest, *len - zone.len, zone);
}

/* Print as PostgreSQL does: by RFC 5952, section 4, except that an address in ::/96 or ::ffff:0:0/96 ends in
 * dotted IPv4 form. Only some C libraries' inet_ntop() does the same. */
static int key_print_ipv6(const uint8_t *address, char *out)
{
    int words[8], gap = 8, gap_words = 1, len = 0;
    for (int i = 0, zeros = 0; i < 8; i++, address += 2) {
        words[i] = address[0] << 8 | address[1];
        zeros = words[i] == 0 ? zeros + 1 : 0;
        if (zeros > gap_words) {
            gap = i + 1 - zeros;
            gap_words = zeros;
        }
    }
    if (gap == 0 && (gap_words == 6 || (gap_words == 5 && words[5] == 0xffff))) {
        return snprintf(out, MAP_INET_BYTES, "::%s%d.%d.%d.%d", gap_words == 5 ? "ffff:" : "", words[6] >> 8,
            words[6] & 255, words[7] >> 8, words[7] & 255);
    }
    for (int i = 0; i < 8; i++) {
        size_t room = MAP_INET_BYTES - (size_t)len;
        if (i == gap) {
            len += snprintf(out + len, room, "::");
        } else if (i < gap || i >= gap + gap_words) {
            len += snprintf(out + len, room, "%s%x", i == 0 || i == gap + gap_words ? "" : ":", words[i]);
        }
    }
    return len;
}

bool map_spell_inet(struct bytes text, char out[MAP_INET_BYTES])
{
    uint8_t address[16];
    if (text.len == 0 || text.len >= MAP_INET_BYTES || memchr(text.data, 0, text.len) != NULL) {
        return false;
    }
    memcpy(out, text.data, text.len);
    out[text.len] = '\0';
    bool v6 = strchr(out, ':') != NULL;
    char *slash = strchr(out, '/');
    int64_t all_bits = v6 ? 128 : 32, bits = all_bits;
    if (slash != NULL) {
        *slash = '\0';
    }
    if ((slash != NULL && !integer_parse(bytes_from_text(slash + 1), &bits)) || bits < 0 || bits > all_bits ||
        inet_pton(v6 ? AF_INET6 : AF_INET, out, address) != 1) {
        return false;
    }
    int len;
    if (v6) {
        len = key_print_ipv6(address, out);
    } else {
        len = snprintf(out, MAP_INET_BYTES, "%d.%d.%d.%d", address[0], address[1], address[2], address[3]);
    }
    if (bits < all_bits) {
        snprintf(out + len, MAP_INET_BYTES - (size_t)len, "/%d", (int)bits);
    }
    return true;
}

/* Read a text column, which ends where its @suffix first occurs. The @last column of a key extends to the
 * suffix at the end of the key instead. With "{a}:{b}", for example, "x:y:z" gives a = "x" and b = "y:z". */
static bool key_read_text(struct bytes rest, struct bytes suffix, bool last, size_t *len)
{
    *len = 0;
    while (*len + suffix.len < rest.len && (last || !key_has_at(rest, *len, suffix))) {
        size_t character = utf8_character_bytes(rest.data + *len, rest.len - *len);
        if (character == 0 || rest.data[*len] == 0) {
            return false;
        }
        *len += character;
    }
    return true;
}

/* A value of char(n) is spelled without its padding blanks, and has at most n characters. */
static bool key_is_char(struct bytes text, const Wbmap__Field *def)
{
    size_t characters = 0;
    for (size_t i = 0; i < text.len; i++) {
        if ((text.data[i] & 0xc0) != 0x80) { /* not a continuation byte of UTF-8 */
            characters++;
        }
    }
    return (text.len == 0 || text.data[text.len - 1] != ' ') &&
           (!def->has_typmod || characters + MAP_TYPMOD_OFFSET <= def->typmod);
}

/* Is @text a label of the enum? A broken mapping may have no labels. Then any text is accepted, so that the
 * mapping's keys do not turn into unmapped keys. */
static bool key_is_label(struct bytes text, const Wbmap__Field *def)
{
    for (size_t i = 0; i < def->n_labels; i++) {
        if (bytes_equal(text, bytes_from_text(def->labels[i]))) {
            return true;
        }
    }
    return def->n_labels == 0;
}

static bool key_is_hex(struct bytes text)
{
    size_t digits = 0;
    while (digits < text.len && key_is_hex_digit(text.data[digits])) {
        digits++;
    }
    return digits == text.len && digits % 2 == 0;
}

static bool key_is_lower_case(struct bytes text)
{
    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] >= 'A' && text.data[i] <= 'Z') {
            return false;
        }
    }
    return true;
}

/* Check the spelling of a value whose end was found by key_read_text. */
static bool key_text_has_type(struct bytes text, const Wbmap__Field *def)
{
    char inet[MAP_INET_BYTES];
    switch (def->key_type) {
    case WBMAP__FIELD__KEY_TYPE__CHAR:
        return key_is_char(text, def);
    case WBMAP__FIELD__KEY_TYPE__ENUM:
        return key_is_label(text, def);
    case WBMAP__FIELD__KEY_TYPE__INET:
        return map_spell_inet(text, inet) && bytes_equal(text, bytes_from_text(inet));
    case WBMAP__FIELD__KEY_TYPE__BYTEA:
        return key_is_hex(text);
    case WBMAP__FIELD__KEY_TYPE__CITEXT:
        return key_is_lower_case(text);
    default:
        return true;
    }
}

static bool key_read_part(struct bytes rest, const struct map_field *field, bool last, size_t *len)
{
    switch (field->def->key_type) {
    case WBMAP__FIELD__KEY_TYPE__INT2:
        return key_read_integer(rest, INT16_MAX, 4, len);
    case WBMAP__FIELD__KEY_TYPE__INT4:
        return key_read_integer(rest, INT32_MAX, 9, len);
    case WBMAP__FIELD__KEY_TYPE__INT8:
        return key_read_integer(rest, INT64_MAX, 18, len);
    case WBMAP__FIELD__KEY_TYPE__UUID:
        return key_read_form(rest, "ffffffff-ffff-ffff-ffff-ffffffffffff", len);
    case WBMAP__FIELD__KEY_TYPE__DATE:
        return key_read_date(rest, len);
    case WBMAP__FIELD__KEY_TYPE__TIMESTAMPTZ:
    case WBMAP__FIELD__KEY_TYPE__TIMESTAMP:
        return key_read_time(rest, field->def, len);
    default:
        return key_read_text(rest, field->suffix, last, len) &&
               key_text_has_type(bytes_of(rest.data, *len), field->def);
    }
}

/* ---- Whole keys ---- */

bool map_is_key_text(const struct map *map, uint32_t i, struct bytes text)
{
    const struct map_field alone = {.def = map->fields[i].def};
    size_t len;
    return key_read_part(text, &alone, true, &len) && len == text.len;
}

unsigned map_count_splits(
    const struct map *map, struct bytes key, map_key_fits *fits, struct bytes parts[MAP_KEY_FIELDS_MAX])
{
    /* Dynamic programming. ways[i][at] counts, up to 2, the ways to split the key so that column i begins at
     * offset `at`. before[i][at] is where column i - 1 begins in the first such way that was found. */
    uint8_t ways[MAP_KEY_FIELDS_MAX + 1][LIMIT_KEY_BYTES + 1];
    uint16_t before[MAP_KEY_FIELDS_MAX + 1][LIMIT_KEY_BYTES + 1];
    if (key.len > LIMIT_KEY_BYTES || !key_has_at(key, 0, map->prefix)) {
        return 0;
    }
    memset(ways[0], 0, key.len + 1);
    ways[0][map->prefix.len] = 1;
    for (uint32_t i = 0; i < map->n_keys; i++) {
        struct bytes suffix = map->fields[i].suffix;
        memset(ways[i + 1], 0, key.len + 1);
        for (size_t next = i + 1 == map->n_keys ? key.len : 0; next <= key.len; next++) {
            if (next < suffix.len || !key_has_at(key, next - suffix.len, suffix)) {
                continue;
            }
            size_t end = next - suffix.len;
            for (size_t at = end + 1; at-- > 0 && ways[i + 1][next] < 2;) {
                if (ways[i][at] > 0 && fits(map, i, bytes_of(key.data + at, end - at))) {
                    if (ways[i + 1][next] == 0) {
                        before[i + 1][next] = (uint16_t)at;
                        ways[i + 1][next] = ways[i][at];
                    } else {
                        ways[i + 1][next] = 2;
                    }
                }
            }
        }
    }
    unsigned count = ways[map->n_keys][key.len];
    for (size_t i = map->n_keys, next = key.len; count > 0 && i > 0; next = before[i--][next]) {
        size_t at = before[i][next];
        parts[i - 1] = bytes_of(key.data + at, next - map->fields[i - 1].suffix.len - at);
    }
    return count;
}

/* The map_key_fits for keys with an inet column before the last one. An address such as "::1" may contain the
 * suffix ":", so the column does not always end at the first ":". All other columns end by their usual
 * rule. */
static bool key_fits_beside_inet(const struct map *map, uint32_t i, struct bytes text)
{
    const struct map_field *field = &map->fields[i];
    bool last = i + 1 == map->n_keys || field->def->key_type == WBMAP__FIELD__KEY_TYPE__INET;
    size_t len;
    return key_read_part(bytes_of(text.data, text.len + field->suffix.len), field, last, &len) &&
           len == text.len;
}

static bool key_read_parts(const struct map *map, struct bytes key, struct bytes parts[MAP_KEY_FIELDS_MAX])
{
    if (!key_has_at(key, 0, map->prefix)) {
        return false;
    }
    size_t at = map->prefix.len;
    for (uint32_t i = 0; i < map->n_keys; i++) {
        const struct map_field *field = &map->fields[i];
        size_t len;
        if (field->def->key_type == WBMAP__FIELD__KEY_TYPE__INET && i + 1 < map->n_keys) {
            return map_count_splits(map, key, key_fits_beside_inet, parts) > 0;
        }
        if (!key_read_part(bytes_of(key.data + at, key.len - at), field, i + 1 == map->n_keys, &len) ||
            !key_has_at(key, at + len, field->suffix)) {
            return false;
        }
        parts[i] = bytes_of(key.data + at, len);
        at += len + field->suffix.len;
    }
    return at == key.len;
}

/* In the key of a braced member, no placeholder has a "}". Else the member "x:following}:y" of
 * "user:a:followers" would also be a row of the pattern "user:<name>:following". */
static bool key_split_by_pattern(
    const struct map *map, struct bytes key, struct bytes parts[MAP_KEY_FIELDS_MAX])
{
    if (!key_read_parts(map, key, parts)) {
        return false;
    }
    if (!map->def->braced || map->collections == NULL) {
        return true;
    }
    CHECK(map->n_keys > 0);
    return memchr(key.data, '}', key.len - parts[map->n_keys - 1].len - strlen("}:")) == NULL;
}

/* ---- Events ---- */

/* The last millisecond of the year 9999. */
#define EVENT_STAMP_MAX_MS UINT64_C(253402300799999)

/* Write "{@outer}:@inner", or without @braces "@outer:@inner". Its data is NULL if it would be too long. */
static struct bytes key_nest(
    struct bytes outer, bool braces, struct bytes inner, uint8_t room[LIMIT_KEY_BYTES])
{
    const struct bytes pieces[] = {
        bytes_from_text(braces ? "{" : ""), outer, bytes_from_text(braces ? "}:" : ":"), inner};
    size_t len = 0;
    for (size_t i = 0; i < sizeof pieces / sizeof pieces[0]; i++) {
        if (pieces[i].len > LIMIT_KEY_BYTES - len) {
            return bytes_of(NULL, 0);
        }
        if (pieces[i].len > 0) {
            memcpy(room + len, pieces[i].data, pieces[i].len);
        }
        len += pieces[i].len;
    }
    return bytes_of(room, len);
}

struct bytes map_join_event_key(struct bytes stream, struct bytes id, uint8_t room[LIMIT_KEY_BYTES])
{
    return key_nest(stream, slot_hashed_part(stream).len == stream.len, id, room);
}

/* Remove @separator and the digits after it from the end of *@key. Returns the digits; none on a mismatch. */
static struct bytes key_cut_digits(struct bytes *key, char separator)
{
    size_t at = key->len;
    while (at > 0 && key->data[at - 1] >= '0' && key->data[at - 1] <= '9') {
        at--;
    }
    if (at == 0 || key->data[at - 1] != separator) {
        return bytes_of(NULL, 0);
    }
    struct bytes digits = bytes_of(key->data + at, key->len - at);
    key->len = at - 1;
    return digits;
}

static bool key_split_event(const struct map *map, struct bytes *key, uint64_t *stamp_ms, struct bytes *parts)
{
    if (!map_allows(map, MAP_USE_EVENT) || key_cut_digits(key, '-').len == 0 ||
        !integer_parse_digits(key_cut_digits(key, ':'), EVENT_STAMP_MAX_MS, stamp_ms)) {
        return false;
    }
    size_t tag_len = slot_hashed_part(*key).len;
    if (tag_len == key->len) {
        return false;
    }
    if (key_split_by_pattern(map, *key, parts)) {
        return true;
    }
    *key = bytes_of(key->data + 1, key->len - 2);
    return tag_len == key->len && key_split_by_pattern(map, *key, parts);
}

bool map_split_event_key(const struct map *map, struct bytes key, struct bytes *stream, uint64_t *stamp_ms)
{
    struct bytes parts[MAP_KEY_FIELDS_MAX];
    *stream = key;
    return key_split_event(map, stream, stamp_ms, parts);
}

uint64_t map_event_stamp_ms(struct bytes key)
{
    uint64_t stamp_ms;
    CHECK(key_cut_digits(&key, '-').len > 0 &&
          integer_parse_digits(key_cut_digits(&key, ':'), EVENT_STAMP_MAX_MS, &stamp_ms));
    return stamp_ms;
}

/* ---- Collections ---- */

bool map_collection_is_sound(const struct map *map, struct bytes collection)
{
    struct bytes parts[MAP_KEY_FIELDS_MAX];
    uint8_t room[LIMIT_KEY_BYTES];
    struct bytes key = key_nest(collection, map->def->braced, bytes_of(NULL, 0), room);
    if (key.data == NULL || !bytes_equal(slot_hashed_part(key), slot_hashed_part(collection)) ||
        !key_split_by_pattern(map->collections, collection, parts)) {
        return false;
    }
    if (map->n_keys == 1) {
        return true;
    }
    /* In the key of a row, the last placeholder ends where its suffix first occurs. */
    uint32_t last = map->n_keys - 2;
    size_t at = (size_t)(parts[last].data - collection.data) + (map->def->braced ? 1 : 0), len;
    return map->fields[last].def->key_type == WBMAP__FIELD__KEY_TYPE__INET ||
           (key_read_part(bytes_of(key.data + at, key.len - at), &map->fields[last], false, &len) &&
               len == parts[last].len);
}

struct bytes map_join_member_key(
    const struct map *map, struct bytes collection, struct bytes member, uint8_t room[LIMIT_KEY_BYTES])
{
    CHECK(map->n_keys > 0);
    struct bytes key = key_nest(collection, map->def->braced, member, room), parts[MAP_KEY_FIELDS_MAX];
    bool splits_again =
        key.data != NULL && key_split_by_pattern(map, key, parts) && parts[map->n_keys - 1].len == member.len;
    return splits_again ? key : bytes_of(NULL, 0);
}

bool map_split_member_key(
    const struct map *map, struct bytes key, struct bytes *collection, struct bytes *member)
{
    struct bytes parts[MAP_KEY_FIELDS_MAX];
    if (map == NULL || map->collections == NULL || !key_split_by_pattern(map, key, parts)) {
        return false;
    }
    size_t brace = map->def->braced ? 1 : 0;
    *member = parts[map->n_keys - 1];
    *collection = bytes_of(key.data + brace, key.len - member->len - 1 - 2 * brace);
    return true;
}

static bool key_split_collection(const struct map *map, struct bytes key, struct bytes *parts)
{
    if (map->collections == NULL || !key_split_by_pattern(map->collections, key, parts)) {
        return false;
    }
    parts[map->n_keys - 1] = bytes_of(key.data + key.len, 0);
    return true;
}

const struct map *maps_find_collection(const struct maps *maps, struct bytes key)
{
    const struct map *map = maps != NULL && maps->any_collections ? maps_find(maps, key) : NULL;
    struct bytes parts[MAP_KEY_FIELDS_MAX];
    return map != NULL && map->collections != NULL && !key_split_by_pattern(map, key, parts) ? map : NULL;
}

/* ---- Any key ---- */

bool map_split_key(const struct map *map, struct bytes key, struct bytes parts[MAP_KEY_FIELDS_MAX])
{
    struct bytes stream = key;
    uint64_t stamp_ms;
    return key_split_event(map, &stream, &stamp_ms, parts) || key_split_by_pattern(map, key, parts) ||
           key_split_collection(map, key, parts);
}

bool map_join_key(const struct map *map, const struct bytes *parts, struct buf *out)
{
    buf_clear(out);
    buf_append(out, map->prefix.data, map->prefix.len);
    for (uint32_t i = 0; i < map->n_keys; i++) {
        buf_append(out, parts[i].data, parts[i].len);
        buf_append(out, map->fields[i].suffix.data, map->fields[i].suffix.len);
    }
    CHECK(!out->failed);
    struct bytes again[MAP_KEY_FIELDS_MAX];
    bool same = out->len <= LIMIT_KEY_BYTES && map_split_key(map, buf_bytes(out), again);
    for (uint32_t i = 0; same && i < map->n_keys; i++) {
        same = again[i].len == parts[i].len;
    }
    return same;
}

/* A quick test, by the first byte of @key, which is not empty. */
static bool key_may_be_of(const struct map *map, struct bytes key)
{
    return key.data[0] == map->prefix.data[0] || (key.data[0] == '{' && map_allows(map, MAP_USE_EVENT)) ||
           (map->collections != NULL && key.data[0] == map->collections->prefix.data[0]);
}

/* Look for @key in the first @n mappings. */
static const struct map *maps_find_among(const struct maps *maps, uint32_t n, struct bytes key)
{
    struct bytes parts[MAP_KEY_FIELDS_MAX];
    for (uint32_t i = 0; i < n && key.len > 0; i++) {
        const struct map *map = &maps->all[i];
        if (key_may_be_of(map, key) && !key_is_inner(key) && map_split_key(map, key, parts)) {
            return map;
        }
    }
    return NULL;
}

const struct map *maps_find(const struct maps *maps, struct bytes key)
{
    return maps_find_among(maps, maps_count(maps), key);
}

const struct map *maps_find_of_mapped(const struct maps *maps, struct bytes key)
{
    uint32_t last = maps_count(maps);
    CHECK(last > 0 && key.len > 0);
    while (!key_may_be_of(&maps->all[--last], key)) {
        CHECK(last > 0);
    }
    const struct map *earlier = maps_find_among(maps, last, key);
    return earlier != NULL ? earlier : &maps->all[last];
}

bool map_event_key_is_sound(const struct map *map, struct bytes stream, struct bytes event)
{
    struct bytes found;
    uint64_t stamp_ms;
    return event.data != NULL && map_split_event_key(map, event, &found, &stamp_ms) &&
           bytes_equal(found, stream) && key_may_be_of(map, event) && !key_is_inner(event) &&
           maps_find_among(map->owner, map->index, event) == NULL &&
           bytes_equal(slot_hashed_part(event), slot_hashed_part(stream));
}

bool maps_is_stream_or_event(const struct maps *maps, struct bytes key)
{
    for (uint32_t i = 0; maps != NULL && maps->any_appends && i < maps->n && key.len > 0; i++) {
        if (map_allows(&maps->all[i], MAP_USE_EVENT) && key_may_be_of(&maps->all[i], key)) {
            return map_allows(maps_find(maps, key), MAP_USE_EVENT);
        }
    }
    return false;
}

const struct map *maps_find_stream(const struct maps *maps, struct bytes key)
{
    const struct map *map = maps_find(maps, key);
    struct bytes stream;
    uint64_t stamp_ms;
    return map_allows(map, MAP_USE_EVENT) && !map_split_event_key(map, key, &stream, &stamp_ms) ? map : NULL;
}
