#include "tools/wbclient/top/text.h"

#include <langinfo.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <wchar.h>

#include "proto/base/alloc.h"

enum { RAW_BYTES = 8192, INDENT = 2, ESCAPE_COLUMNS = 4, CHARACTER_BYTES_MAX = 4 };

void top_text_init(struct top_text *t, unsigned columns)
{
    columns = columns < TOP_COLUMNS_MIN ? TOP_COLUMNS_MIN : columns;
    *t = (struct top_text){.columns = columns < TOP_COLUMNS_MAX ? columns : TOP_COLUMNS_MAX,
        .utf8 = strcmp(nl_langinfo(CODESET), "UTF-8") == 0};
}

void top_text_deinit(struct top_text *t)
{
    for (size_t i = 0; i < t->n; i++) {
        free(t->lines[i].text);
    }
    free(t->lines);
}

/* Returns the width in columns of the character at @raw, and sets *@bytes to its length. Returns 0 if its
 * first byte must be escaped. Characters without a width are escaped too, because some of them reverse the
 * direction of the text. */
static unsigned printable_width(const struct top_text *t, const char *raw, size_t *bytes)
{
    wchar_t c = 0;
    *bytes = mbrtowc(&c, raw, strnlen(raw, CHARACTER_BYTES_MAX), &(mbstate_t){0});
    bool valid = *bytes <= CHARACTER_BYTES_MAX && (t->utf8 || c <= '~');
    return valid && wcwidth(c) > 0 ? (unsigned)wcwidth(c) : 0;
}

/* Add one line with as much of @raw as fits. With @words, break at a blank if possible. Returns the rest of
 * @raw. */
static const char *add_line(
    struct top_text *t, enum top_style style, const char *raw, unsigned indent, bool words)
{
    char *line = xmalloc((size_t)t->columns * CHARACTER_BYTES_MAX + 1);
    size_t len = indent, len_at_blank = 0, bytes;
    const char *behind_blank = NULL;
    memset(line, ' ', indent);
    for (unsigned columns = indent; *raw != '\0';) {
        if (words && *raw == ' ') {
            len_at_blank = len;
            behind_blank = raw + 1;
        }
        unsigned width = printable_width(t, raw, &bytes);
        columns += width > 0 ? width : ESCAPE_COLUMNS;
        if (columns > t->columns) {
            break;
        }
        if (width > 0) {
            memcpy(line + len, raw, bytes);
            len += bytes;
            raw += bytes;
        } else {
            len += (size_t)snprintf(line + len, ESCAPE_COLUMNS + 1, "\\x%02x", (unsigned char)*raw++);
        }
    }
    bool at_blank = *raw != '\0' && behind_blank != NULL && len_at_blank > INDENT;
    line[at_blank ? len_at_blank : len] = '\0';
    t->lines = xrealloc(t->lines, (t->n + 1) * sizeof *t->lines);
    t->lines[t->n++] = (struct top_line){style, line};
    return at_blank ? behind_blank : raw;
}

void top_text_line(struct top_text *t, enum top_style style, const char *format, ...)
{
    char raw[RAW_BYTES];
    va_list args;
    va_start(args, format);
    vsnprintf(raw, sizeof raw, format, args);
    va_end(args);
    add_line(t, style, raw, 0, false);
}

void top_text_paragraph(struct top_text *t, enum top_style style, const char *format, ...)
{
    char raw[RAW_BYTES];
    va_list args;
    va_start(args, format);
    vsnprintf(raw, sizeof raw, format, args);
    va_end(args);
    for (const char *rest = raw; *rest != '\0';) {
        rest = add_line(t, style, rest, rest == raw ? 0 : INDENT, true);
    }
}
