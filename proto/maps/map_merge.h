/* How a write is merged with the column that the table has at the flush. Each written field of a mapping has
 * one row of the table in map_merge.c; README.md says what commands, reloads, rewinds and the flush make of
 * it. Pure. */
#ifndef WB_PROTO_MAP_MERGE_H
#define WB_PROTO_MAP_MERGE_H

#include <stdbool.h>

#include "proto/maps.pb-c.h"

/* Which results a bound lets pass. These numbers are in the log and in snapshots (sums.h). */
enum bound_kind { BOUND_NONE = 0, BOUND_AT_LEAST = 1, BOUND_AT_MOST = 2 };

struct map_merge {
    const char *name; /* the argument of wb.map */
    bool adds;        /* an increment is added to the column; other commands set the column */
    /* With `adds`, an increment bounds its result by 0. Without, a written value is not set, but is the
     * bound. */
    enum bound_kind bound;
    bool only_inserted; /* no update changes the column */
    bool follows;       /* a text counts only if its command's value for map_field.followed wins or ties */
};

/* NULL if @def names a merge that this build does not know, or one that its role cannot have. */
const struct map_merge *map_merge_of(const Wbmap__Field *def);

/* Do writes reach the column as sums (sums.h)? */
static inline bool merge_has_sums(const struct map_merge *merge)
{
    return merge->adds || merge->bound != BOUND_NONE || merge->follows;
}
/* The parts of a sum that a flush sends: an amount or a text; a bound. */
static inline bool merge_sends_operand(const struct map_merge *merge)
{
    return merge->adds || merge->follows;
}
static inline bool merge_sends_bound(const struct map_merge *merge)
{
    return merge->bound != BOUND_NONE || merge->follows;
}
/* Does a written value count only if it is beyond the column's value? */
static inline bool merge_compares(const struct map_merge *merge)
{
    return !merge->adds && merge->bound != BOUND_NONE;
}
/* Does the result of a written value depend on the row? */
static inline bool merge_needs_old_text(const struct map_merge *merge)
{
    return merge_compares(merge) || merge->only_inserted || merge->follows;
}

#endif
