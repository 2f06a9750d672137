/* Fit a record to the mapped table of its key: the key's spelling, the names of fields, and the texts of
 * numbers and dates (cell.h). Pure. */
#ifndef WB_TOOLS_WBCLIENT_TABLE_ROW_H
#define WB_TOOLS_WBCLIENT_TABLE_ROW_H

#include "proto/maps.h"
#include "tools/wbclient/transfer/cell.h"
#include "tools/wbclient/transfer/record.h"

/* To begin, zero it and set the first two fields. */
struct table_row {
    const struct maps *maps; /* the caller's; NULL: none */
    struct cell_style style;
    /* results */
    const struct map *map;    /* of the key; NULL: it is an ordinary one */
    const struct map *missed; /* the ordinary key's hash was probably meant for this table */
    const char *read_only;    /* a field of `reads` that was left out, or NULL */
    bool null_over_default;   /* a NULL is for a column that an insert would give its DEFAULT */
    char problem[1024];
    /* its own */
    struct buf key, value, nulls, cell;
};

/* READ: @record may be written; what was changed in it is valid until the next call. REFUSED: see `problem`.
 * FATAL: the same for a column that the mapping lacks, which the next rows would have, too. */
enum record_result table_row_fit(struct table_row *t, struct record *record);
void table_row_deinit(struct table_row *t);

#endif
