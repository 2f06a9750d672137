#include "proto/fields_json.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/utf8.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/limits.h"
#include "proto/scores.h"

static const char digits[] = "0123456789abcdef";

static bool json_text_is_hex(struct bytes text)
{
    return text.len >= 2 && text.data[0] == '\\' && text.data[1] == 'x';
}

/* ---- To JSON ---- */

static bool json_is_text(struct bytes b)
{
    for (size_t i = 0; i < b.len;) {
        size_t n = utf8_character_bytes(b.data + i, b.len - i);
        if (n == 0 || b.data[i] == 0) {
            return false;
        }
        i += n;
    }
    return true;
}

static bool json_char_is_plain(uint8_t c)
{
    return c >= 0x20 && c != '"' && c != '\\';
}

static void json_append_escape(uint8_t c, struct buf *out)
{
    if (c >= 0x20) {
        buf_append_u8(out, '\\');
        buf_append_u8(out, c);
        return;
    }
    const char escape[] = {'\\', 'u', '0', '0', digits[c >> 4], digits[c & 15]};
    buf_append(out, escape, sizeof escape);
}

/* Characters above ASCII are not escaped: not every encoding of a database supports \u for them. */
static void json_append_text(struct bytes text, struct buf *out)
{
    for (size_t i = 0; i < text.len;) {
        size_t from = i;
        while (i < text.len && json_char_is_plain(text.data[i])) {
            i++;
        }
        if (i > from) {
            buf_append(out, text.data + from, i - from);
        }
        if (i < text.len) {
            json_append_escape(text.data[i++], out);
        }
    }
}

static void json_append_hex(struct bytes b, struct buf *out)
{
    static const char beginning[] = "\\\\x"; /* \x, escaped for JSON */
    size_t len = sizeof beginning - 1 + 2 * b.len;
    uint8_t *to = buf_reserve(out, len);
    if (to == NULL) {
        return;
    }
    memcpy(to, beginning, sizeof beginning - 1);
    to += sizeof beginning - 1;
    for (size_t i = 0; i < b.len; i++) {
        *to++ = (uint8_t)digits[b.data[i] >> 4];
        *to++ = (uint8_t)digits[b.data[i] & 15];
    }
    out->len += len;
}

void fields_json_append_text(struct bytes b, bool in_hex, struct buf *out)
{
    buf_append_u8(out, '"');
    if (!in_hex && json_is_text(b)) {
        json_append_text(b, out);
    } else {
        json_append_hex(b, out);
    }
    buf_append_u8(out, '"');
}

static void json_append_string(struct bytes b, struct buf *out)
{
    fields_json_append_text(b, json_text_is_hex(b), out);
}

void fields_json_append(uint8_t type, struct bytes encoded, struct buf *out)
{
    struct field field;
    char room[SCORE_TEXT_BYTES];
    uint8_t before = type == VALUE_LIST ? '[' : '{';
    for (size_t at = 0; fields_next(encoded, &at, &field); before = ',') {
        buf_append_u8(out, before);
        json_append_string(field.name, out);
        if (type == VALUE_ZSET) {
            CHECK(field.value.len == SCORE_BYTES);
            field.value = score_print_quickly(score_load(field.value.data), room);
        }
        if (type != VALUE_LIST) {
            buf_append_u8(out, ':');
            json_append_string(field.value, out);
        }
    }
    CHECK(before == ','); /* a value has at least one field */
    buf_append_u8(out, type == VALUE_LIST ? ']' : '}');
}

/* ---- From texts ---- */

/* Return the value of a hexadecimal digit, or 16 if @c is not such a digit. */
static unsigned json_hex_digit(uint8_t c)
{
    if (c >= '0' && c <= '9') {
        return (unsigned)c - '0';
    }
    if (c >= 'a' && c <= 'f') {
        return (unsigned)c - 'a' + 10;
    }
    if (c >= 'A' && c <= 'F') {
        return (unsigned)c - 'A' + 10;
    }
    return 16;
}

/* Decode \x and hexadecimal digits into @room, which has space for half of @text. Other texts are returned as
 * they are. */
static struct bytes json_decode_text(struct bytes text, uint8_t *room)
{
    if (!json_text_is_hex(text) || text.len % 2 != 0) {
        return text;
    }
    for (size_t i = 2; i < text.len; i += 2) {
        unsigned high = json_hex_digit(text.data[i]), low = json_hex_digit(text.data[i + 1]);
        if (high > 15 || low > 15) {
            return text;
        }
        room[i / 2 - 1] = (uint8_t)(high << 4 | low);
    }
    return bytes_of(room, text.len / 2 - 1);
}

/* Add the field @name of a value of @type. @room is as in json_decode_text. False: @text is no score. */
static bool json_add_field(uint8_t type, struct bytes name, struct bytes text, uint8_t *room, struct buf *out)
{
    if (type != VALUE_ZSET) {
        fields_add(
            out, name, value_type_has_members(type) ? bytes_of(NULL, 0) : json_decode_text(text, room));
        return true;
    }
    double score;
    if (!score_parse(text, &score)) {
        return false;
    }
    uint8_t encoded[SCORE_BYTES];
    score_store(encoded, score);
    fields_add(out, name, bytes_of(encoded, sizeof encoded));
    return true;
}

bool fields_json_read(uint8_t type, const struct bytes *texts, uint32_t n, struct buf *out)
{
    size_t longest = 0;
    for (size_t i = 0; i < 2 * (size_t)n; i++) {
        longest = texts[i].len > longest ? texts[i].len : longest;
    }
    uint8_t *rooms[2] = {xmalloc(longest / 2 + 1), xmalloc(longest / 2 + 1)};
    bool may_repeat = type == VALUE_SET; /* the names of a set may come from an array */
    bool good = n > 0;
    fields_begin(out);
    for (size_t i = 0; i < n && good; i++) {
        struct bytes name = json_decode_text(texts[2 * i], rooms[0]);
        if (name.data == rooms[0]) {
            may_repeat = true;
        }
        good = json_add_field(type, name, texts[2 * i + 1], rooms[1], out) &&
               out->len <= LIMIT_LARGE_VALUE_BYTES;
    }
    fields_end(out, n);
    free(rooms[0]);
    free(rooms[1]);
    if (good && !out->failed && type == VALUE_ZSET) {
        fields_sort_by_score(out);
    }
    return good && !out->failed && (!may_repeat || fields_valid_as(type, buf_bytes(out)));
}
