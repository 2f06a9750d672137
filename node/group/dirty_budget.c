#include "node/group/dirty_budget.h"

enum { STUCK_DIVISOR = 4 };

/* One of the budget's two limits: that of bytes, or that of keys. */
struct budget_use {
    uint64_t max, all, of_table, of_largest_table;
};

/* What a single table leaves of the limit @max. */
static uint64_t budget_reserve(uint64_t max)
{
    return max / (BUDGET_SHARE_FACTOR + 1);
}

/* A table can exceed its share: by a rewind, when the budget shrinks, or by a burst of writes, which count
 * for no table until they apply. That excess takes no room from other tables, so the budget itself can be
 * exceeded by its reserve. */
static bool budget_use_allows(struct budget_use use, uint64_t more)
{
    const uint64_t share_max = use.max - budget_reserve(use.max);
    const uint64_t excess = use.of_largest_table > share_max ? use.of_largest_table - share_max : 0;
    const uint64_t after = use.all - excess + more;
    return more == 0 || (after <= use.max && use.of_table <= BUDGET_SHARE_FACTOR * (use.max - after));
}

static uint64_t table_stuck_keys(const struct state *s, uint32_t table)
{
    return s->quarantine.of_table[table] + s->aside.waiting_rows[table];
}

/* A key that is in a batch, and also queued or in quarantine, counts twice. */
static uint64_t table_dirty_keys(const struct state *s, uint32_t table)
{
    return s->flush.tables[table].n + table_stuck_keys(s, table);
}

bool dirty_budget_is_nearly_full(const struct group_context *g, uint64_t bytes, uint64_t entries)
{
    if (maps_count(g->state.maps) == 0) {
        return group_over_budget(g, bytes, entries);
    }
    return group_over_budget(g, bytes + budget_reserve(g->config.dirty_bytes_max) + 1,
        entries + budget_reserve(g->config.dirty_entries_max) + 1);
}

bool dirty_budget_has_room(const struct group_context *g, uint32_t table, uint64_t bytes, uint64_t entries)
{
    const struct state *s = &g->state;
    if (!dirty_budget_is_nearly_full(g, bytes, entries)) {
        return true;
    }
    if (maps_count(s->maps) == 0) {
        return false; /* the only table has the whole budget */
    }
    struct budget_use of_bytes = {.max = g->config.dirty_bytes_max,
        .all = s->flush.dirty_bytes + g->overlay.bytes,
        .of_table = s->flush.table_bytes[table]};
    struct budget_use of_keys = {.max = g->config.dirty_entries_max,
        .all = g->overlay.newest_writes.links,
        .of_table = table_dirty_keys(s, table)};
    for (uint32_t i = 0; i < STATE_TABLES; i++) {
        of_keys.all += table_dirty_keys(s, i);
        if (table_dirty_keys(s, i) > of_keys.of_largest_table) {
            of_keys.of_largest_table = table_dirty_keys(s, i);
        }
        if (s->flush.table_bytes[i] > of_bytes.of_largest_table) {
            of_bytes.of_largest_table = s->flush.table_bytes[i];
        }
    }
    return budget_use_allows(of_bytes, bytes) && budget_use_allows(of_keys, entries);
}

bool dirty_budget_table_is_stuck(const struct group_context *g, const struct map *map)
{
    const struct state *s = &g->state;
    const uint64_t keys = table_stuck_keys(s, map->index);
    const uint64_t bytes =
        keys == 0 ? 0 : s->flush.table_bytes[map->index] / table_dirty_keys(s, map->index) * keys;
    return keys > g->config.dirty_entries_max / STUCK_DIVISOR ||
           bytes > g->config.dirty_bytes_max / STUCK_DIVISOR;
}
