/* Converts a cell of an imported file to the text that a column of a mapped table takes. Pure.
 *
 * Spreadsheets write numbers and dates by the customs of a country. A text with only one possible meaning,
 * such as 31.01.2026, is converted. An ambiguous text, such as 03/04/2026, is refused, because PostgreSQL
 * would silently choose one meaning. Lengths, ranges and all other types are checked by the nodes and by
 * PostgreSQL. */
#ifndef WB_TOOLS_WBCLIENT_CELL_H
#define WB_TOOLS_WBCLIENT_CELL_H

#include "proto/base/buf.h"
#include "proto/maps.pb-c.h"

enum { CELL_WHY_BYTES = 256 };
enum cell_date_order { CELL_ORDER_UNKNOWN, CELL_DAY_FIRST, CELL_MONTH_FIRST };

struct cell_style {
    char decimal;                    /* '.' or ',' from --decimal; 0: not given */
    enum cell_date_order date_order; /* from --date-order */
    bool point_usual;                /* the file's format implies decimal points: JSON, or CSV with commas */
    /* True if the file is a table with a column for each field; false for records like those of an export. If
     * true, a number or date of an unknown form is refused, and a bytea is decoded from hexadecimal. If
     * false, these texts are passed on unchanged. */
    bool of_row;
};

/* Convert @text for @field, and replace the content of @out by the result. For a key field, the result is
 * spelled as in a key. On failure returns false, and @why says what is wrong, such as "is no number"; the
 * caller prints it after @text. */
bool cell_convert(const struct cell_style *style, const Wbmap__Field *field, struct bytes text,
    struct buf *out, char why[CELL_WHY_BYTES]);
/* Whether the empty string is a valid value of @field's type. */
bool cell_may_be_empty(const Wbmap__Field *field);

#endif
