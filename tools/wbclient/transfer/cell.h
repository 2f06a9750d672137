/* From a cell of a file to the text that a column of a mapped table takes. Pure.
 *
 * Spreadsheets write numbers and dates by the customs of a country. A text with one reading is converted. A
 * text with two readings is refused, because PostgreSQL would silently choose one. Lengths, ranges and all
 * other types are left to the nodes and to PostgreSQL. */
#ifndef WB_TOOLS_WBCLIENT_CELL_H
#define WB_TOOLS_WBCLIENT_CELL_H

#include "proto/base/buf.h"
#include "proto/maps.pb-c.h"

enum { CELL_WHY_BYTES = 256 };
enum cell_date_order { CELL_ORDER_UNKNOWN, CELL_DAY_FIRST, CELL_MONTH_FIRST };

struct cell_style {
    char decimal;                    /* '.' or ',', as the user has said; 0: not said */
    enum cell_date_order date_order; /* as the user has said */
    bool point_usual;                /* the format has decimal points: JSON, or CSV with commas */
    /* The cell is of a table's row: forms that we do not know are refused, and bytea is hexadecimal. In
     * other records such texts are passed on as they are. */
    bool of_row;
};

/* Replace the content of @out by @text as @field takes it; for a field of the key, as the key spells it.
 * False: @why says what is wrong, as the end of a sentence that begins with the text. */
bool cell_convert(const struct cell_style *style, const Wbmap__Field *field, struct bytes text,
    struct buf *out, char why[CELL_WHY_BYTES]);
/* Is the empty text a value of @field's type? */
bool cell_may_be_empty(const Wbmap__Field *field);

#endif
