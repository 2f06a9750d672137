/* Builds lines of a limited width that are safe to show on a terminal, whatever bytes they were made from.
 * The character set is that of LC_CTYPE. */
#ifndef WB_TOOLS_WBCLIENT_TOP_TEXT_H
#define WB_TOOLS_WBCLIENT_TOP_TEXT_H

#include <stdbool.h>
#include <stddef.h>

enum top_style { TOP_PLAIN, TOP_HEADING, TOP_GOOD, TOP_WARNING, TOP_BAD, TOP_CHART };

enum { TOP_COLUMNS_MIN = 20, TOP_COLUMNS_MAX = 400 };

struct top_text {
    unsigned columns;
    bool utf8; /* if false, all lines are ASCII */
    struct top_line {
        enum top_style style;
        char *text;
    } *lines;
    size_t n;
};

/* @columns is clamped to the range from TOP_COLUMNS_MIN to TOP_COLUMNS_MAX. */
void top_text_init(struct top_text *t, unsigned columns);
void top_text_deinit(struct top_text *t);
/* Add one line, cut at the width. What cannot be printed becomes \xNN. */
void top_text_line(struct top_text *t, enum top_style style, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Like top_text_line, but text that does not fit continues on indented lines. */
void top_text_paragraph(struct top_text *t, enum top_style style, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#endif
