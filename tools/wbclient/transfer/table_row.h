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
    const struct map *map;          /* the mapping of the key; NULL for an ordinary key */
    const struct map *missed;       /* the mapping that an ordinary key was probably meant for, or NULL */
    const char *read_only;          /* a field that was left out because it is mapped read-only, or NULL */
    struct buf nulls_over_defaults; /* those of record.nulls whose DEFAULT an HDEL must remove */
    const char *keeps_default;      /* one of record.nulls whose DEFAULT no command can remove, or NULL */
    char problem[1024];
    /* private */
    struct buf key, value, nulls, cell;
};

/* Fit @record in place; its new bytes are valid until the next call. Returns RECORD_READ if the record may be
 * written, and RECORD_REFUSED with `problem` if not. Returns RECORD_FATAL with `problem` if the mapping
 * cannot write one of the columns, because every further row would fail too. */
enum record_result table_row_fit(struct table_row *t, struct record *record);
void table_row_deinit(struct table_row *t);

/* Can @field be NULL, although a new row that lacks it gets a DEFAULT? */
static inline bool table_row_default_hides_null(const struct map_field *field)
{
    const Wbmap__Field *def = field->def;
    return def->role == WBMAP__FIELD__ROLE__WRITTEN && !def->not_null && def->sql_default != NULL;
}

/* Is @field in `follows`, or the field that those follow? HDEL clears such fields only all together. */
static inline bool table_row_is_in_reading(const struct map *map, const struct map_field *field)
{
    return field->merge->follows || map_following_bits(map, field->bit) != 0;
}

#endif
