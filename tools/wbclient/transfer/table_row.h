/* Converts a record to the form that its key's mapped table expects: the key's spelling, the names of fields,
 * and the texts of numbers and dates (cell.h). Pure. */
#ifndef WB_TOOLS_WBCLIENT_TABLE_ROW_H
#define WB_TOOLS_WBCLIENT_TABLE_ROW_H

#include "proto/maps/maps.h"
#include "tools/wbclient/transfer/cell.h"
#include "tools/wbclient/transfer/record.h"

/* To begin, zero it and set the first two fields. */
struct table_row {
    const struct maps *maps; /* borrowed; NULL if no table is mapped */
    struct cell_style style;
    /* results */
    const struct map *map;    /* the mapping of the key; NULL for an ordinary key */
    const struct map *missed; /* the mapping that an ordinary key was probably meant for, or NULL */
    const char *read_only;    /* a field that was left out because it is mapped read-only, or NULL */
    bool null_over_default;   /* an empty cell belongs to a nullable column that has a DEFAULT */
    char problem[1024];
    /* private */
    struct buf key, value, nulls, cell;
};

/* Fit @record in place; its new bytes are valid until the next call. Returns RECORD_READ if the record may be
 * written, and RECORD_REFUSED with `problem` if not. Returns RECORD_FATAL with `problem` if the mapping
 * cannot write one of the columns, because every further row would fail too. */
enum record_result table_row_fit(struct table_row *t, struct record *record);
void table_row_deinit(struct table_row *t);

#endif
