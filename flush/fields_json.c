#include "flush/fields_json.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/utf8.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/limits.h"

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

static void json_append_string(struct bytes b, struct buf *out)
{
    buf_append_u8(out, '"');
    if (!json_text_is_hex(b) && json_is_text(b)) {
        json_append_text(b, out);
    } else {
        json_append_hex(b, out);
    }
    buf_append_u8(out, '"');
}

void fields_json_append(struct bytes encoded, struct buf *out)
{
    struct field field;
    uint8_t before = '{';
    for (size_t at = 0; fields_next(encoded, &at, &field); before = ',') {
        buf_append_u8(out, before);
        json_append_string(field.name, out);
        buf_append_u8(out, ':');
        json_append_string(field.value, out);
    }
    CHECK(before == ','); /* a hash has at least one field */
    buf_append_u8(out, '}');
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

bool fields_json_read(const struct bytes *texts, uint32_t n, struct buf *out)
{
    size_t longest = 0;
    for (size_t i = 0; i < 2 * (size_t)n; i++) {
        longest = texts[i].len > longest ? texts[i].len : longest;
    }
    uint8_t *rooms[2] = {xmalloc(longest / 2 + 1), xmalloc(longest / 2 + 1)};
    bool decoded = false; /* a name was hexadecimal, so it may duplicate another name */
    fields_begin(out);
    for (size_t i = 0; i < n && out->len <= LIMIT_VALUE_BYTES; i++) {
        struct bytes name = json_decode_text(texts[2 * i], rooms[0]);
        if (name.data == rooms[0]) {
            decoded = true;
        }
        fields_add(out, name, json_decode_text(texts[2 * i + 1], rooms[1]));
    }
    fields_end(out, n);
    free(rooms[0]);
    free(rooms[1]);
    if (out->failed || n == 0 || out->len > LIMIT_VALUE_BYTES) {
        return false;
    }
    return !decoded || fields_valid(buf_bytes(out));
}
