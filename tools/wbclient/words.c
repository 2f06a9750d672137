#include "tools/wbclient/words.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/utf8.h"

void words_init(struct words *w)
{
    buf_init(&w->text);
    w->items = NULL;
    w->count = 0;
}

void words_deinit(struct words *w)
{
    buf_deinit(&w->text);
    free(w->items);
    words_init(w);
}

static bool words_is_blank(uint8_t c)
{
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

int words_hex_digit(uint8_t c)
{
    if (c >= '0' && c <= '9') {
        return c - '0';
    }
    c |= 0x20;
    return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

/* Parse an escape; *@at is just after the backslash. Like the next three functions, returns NULL or what is
 * wrong. */
static const char *words_parse_escape(struct bytes line, size_t *at, struct buf *out)
{
    static const char names[] = "nrt\\\"";
    static const char values[] = "\n\r\t\\\"";
    if (*at == line.len) {
        return "the line ends after a backslash";
    }
    uint8_t c = line.data[(*at)++];
    for (size_t i = 0; i < sizeof names - 1; i++) {
        if (c == (uint8_t)names[i]) {
            buf_append_u8(out, (uint8_t)values[i]);
            return NULL;
        }
    }
    if (c != 'x') {
        return "unknown escape: inside double quotes use \\xNN, \\n, \\r, \\t, \\\\ or \\\"";
    }
    int high = *at < line.len ? words_hex_digit(line.data[*at]) : -1;
    int low = *at + 1 < line.len ? words_hex_digit(line.data[*at + 1]) : -1;
    if (high < 0 || low < 0) {
        return "\\x needs two hexadecimal digits";
    }
    *at += 2;
    buf_append_u8(out, (uint8_t)(high << 4 | low));
    return NULL;
}

/* Parse a quoted part; *@at is just after the opening quote. */
static const char *words_parse_quoted(struct bytes line, size_t *at, uint8_t quote, struct buf *out)
{
    while (*at < line.len) {
        uint8_t c = line.data[(*at)++];
        if (c == quote) {
            return NULL;
        }
        if (c == '\\' && quote == '"') {
            const char *problem = words_parse_escape(line, at, out);
            if (problem != NULL) {
                return problem;
            }
        } else {
            buf_append_u8(out, c);
        }
    }
    return "a quote is not closed";
}

/* Parse a word; *@at is at its first byte. */
static const char *words_parse_word(struct bytes line, size_t *at, struct buf *out)
{
    while (*at < line.len && !words_is_blank(line.data[*at])) {
        uint8_t c = line.data[(*at)++];
        if (c != '"' && c != '\'') {
            buf_append_u8(out, c);
            continue;
        }
        const char *problem = words_parse_quoted(line, at, c, out);
        if (problem != NULL) {
            return problem;
        }
    }
    return NULL;
}

static const char *words_parse_line(struct words *w, struct bytes line)
{
    size_t at = 0;
    for (;;) {
        while (at < line.len && words_is_blank(line.data[at])) {
            at++;
        }
        if (at == line.len || line.data[at] == '#') {
            return NULL;
        }
        if (w->count == WORDS_MAX) {
            return "too many words in one line: mget, mset and mdel take at most 4096 keys";
        }
        size_t from = w->text.len;
        const char *problem = words_parse_word(line, &at, &w->text);
        if (problem != NULL) {
            return problem;
        }
        /* Store only the length, because w->text may still be reallocated. words_split sets the pointers. */
        w->items[w->count++] = bytes_of(NULL, w->text.len - from);
        buf_append_u8(&w->text, 0);
    }
}

const char *words_split(struct words *w, struct bytes line)
{
    w->count = 0;
    buf_clear(&w->text);
    if (w->items == NULL) {
        w->items = xcalloc(WORDS_MAX, sizeof *w->items);
    }
    const char *problem = words_parse_line(w, line);
    if (problem == NULL && w->text.failed) {
        problem = "out of memory";
    }
    if (problem != NULL) {
        w->count = 0;
        return problem;
    }
    const uint8_t *p = w->text.data;
    for (size_t i = 0; i < w->count; i++) {
        w->items[i].data = p;
        p += w->items[i].len + 1;
    }
    return NULL;
}

struct bytes words_trim(struct bytes b)
{
    while (b.len > 0 && words_is_blank(b.data[0])) {
        b = bytes_of(b.data + 1, b.len - 1);
    }
    while (b.len > 0 && words_is_blank(b.data[b.len - 1])) {
        b.len--;
    }
    return b;
}

bool words_next_item(struct bytes *list, struct bytes *item)
{
    if (list->data == NULL) {
        return false;
    }
    const uint8_t *comma = memchr(list->data, ',', list->len);
    size_t len = comma != NULL ? (size_t)(comma - list->data) : list->len;
    *item = words_trim(bytes_of(list->data, len));
    *list = comma != NULL ? bytes_of(comma + 1, list->len - len - 1) : bytes_of(NULL, 0);
    return true;
}

bool words_is_utf8(struct bytes b)
{
    size_t n = 1;
    for (size_t i = 0; i < b.len && n > 0; i += n) {
        n = utf8_character_bytes(b.data + i, b.len - i);
    }
    return n > 0;
}

/* The length in bytes of the character at @p. Returns 0 if the character is invalid or invisible, or changes
 * the direction of the text. */
static size_t words_visible_bytes(const uint8_t *p, size_t left)
{
    size_t n = utf8_character_bytes(p, left);
    uint32_t c = n > 1 ? p[0] & (0x7FU >> n) : p[0];
    for (size_t i = 1; i < n; i++) {
        c = c << 6 | (p[i] & 0x3FU);
    }
    bool hidden = c < 0x20 || (c >= 0x7f && c <= 0xa0) || (c >= 0x200b && c <= 0x200f) ||
                  (c >= 0x2028 && c <= 0x202e) || (c >= 0x2060 && c <= 0x206f) || c == 0xfeff;
    return hidden ? 0 : n;
}

void words_quote(struct buf *out, struct bytes b)
{
    static const char hex[] = "0123456789abcdef";
    buf_append_u8(out, '"');
    for (size_t i = 0; i < b.len; i++) {
        uint8_t c = b.data[i];
        size_t visible = words_visible_bytes(b.data + i, b.len - i);
        if (c == '"' || c == '\\') {
            buf_append_u8(out, '\\');
            buf_append_u8(out, c);
        } else if (visible > 0) {
            buf_append(out, b.data + i, visible);
            i += visible - 1;
        } else {
            buf_append(out, "\\x", 2);
            buf_append_u8(out, (uint8_t)hex[c >> 4]);
            buf_append_u8(out, (uint8_t)hex[c & 15]);
        }
    }
    buf_append_u8(out, '"');
}

bool words_harmless(struct bytes b)
{
    for (size_t i = 0; i < b.len; i++) {
        uint8_t c = b.data[i];
        bool control = (c < 0x20 && c != '\n' && c != '\t') || c == 0x7f;
        /* The control characters U+0080 to U+009F are 0xc2 0x80 to 0xc2 0x9f in UTF-8. */
        bool high_control = c == 0xc2 && i + 1 < b.len && b.data[i + 1] >= 0x80 && b.data[i + 1] < 0xa0;
        if (control || high_control) {
            return false;
        }
    }
    return true;
}

const char *words_behind_name(const char *message, const char *name)
{
    size_t len = strlen(name);
    for (const char *at = strstr(message, name); at != NULL; at = strstr(at + 1, name)) {
        bool begins = at == message || (at - message >= 2 && at[-2] == ':' && at[-1] == ' ');
        if (begins && at[len] == ':' && at[len + 1] == ' ' && at[len + 2] != '\0') {
            return at + len + 2;
        }
    }
    return message;
}
