/* How the tables of a group share its dirty budget. The table wb.entry counts as one of them. Pure.
 *
 * A table may grow while it has at most BUDGET_SHARE_FACTOR times the room that stays free, in keys and in
 * bytes. So a single table can take 16/17 of the budget, the next one 16/17 of the rest, and so on, and a
 * table with few dirty keys finds room until the budget is full. */
#ifndef WB_NODE_DIRTY_BUDGET_H
#define WB_NODE_DIRTY_BUDGET_H

#include "node/group/group_context.h"

enum { BUDGET_SHARE_FACTOR = 16 };

/* The number of the table of @map, which is NULL for wb.entry. */
static inline uint32_t dirty_budget_table_of(const struct map *map)
{
    return map != NULL ? map->index : STATE_TABLE_ENTRY;
}

/* False: every table has room for @bytes and @entries more. Cheaper than dirty_budget_has_room. */
bool dirty_budget_is_nearly_full(const struct group_context *g, uint64_t bytes, uint64_t entries);
/* May @table take @bytes and @entries more? */
bool dirty_budget_has_room(const struct group_context *g, uint32_t table, uint64_t bytes, uint64_t entries);
/* Do the refused and the locked rows of @map's table fill a quarter of the budget? Then the flush will not
 * make room for that table soon. */
bool dirty_budget_table_is_stuck(const struct group_context *g, const struct map *map);

#endif
