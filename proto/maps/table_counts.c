#include "proto/maps/table_counts.h"

#include <string.h>

void table_counts_place(struct table_counts *all, const struct map *map)
{
    unsigned from = 0;
    while (from < 2 * MAPS_MAX && all->mapped[from].map_id != map->def->id) {
        from++;
    }
    if (from == 2 * MAPS_MAX) {
        from = MAPS_MAX + all->displaced++ % MAPS_MAX;
        all->mapped[from] = (struct table_count){.map_id = map->def->id};
    }
    const struct table_count found = all->mapped[from];
    all->mapped[from] = all->mapped[map->index];
    all->mapped[map->index] = found;
}

void table_counts_note_lock(
    struct table_counts *all, const struct map *map, struct bytes key, uint64_t now_ms)
{
    struct table_count *t = table_counts_of(all, map);
    t->locked_until_ms = all->locked_until_ms = now_ms + TABLE_LOCKED_MS;
    t->locked_key_len = (uint8_t)(key.len < sizeof t->locked_key ? key.len : sizeof t->locked_key);
    memcpy(t->locked_key, key.data, t->locked_key_len);
}

static void table_begin_period(struct table_count *t)
{
    t->older = t->newer;
    t->newer = t->total;
}

void table_counts_begin_period(struct table_counts *all, uint64_t now_ms)
{
    all->older_ms = all->newer_ms != 0 ? all->newer_ms : now_ms;
    all->newer_ms = now_ms;
    for (unsigned i = 0; i < 2 * MAPS_MAX; i++) {
        table_begin_period(&all->mapped[i]);
    }
    table_begin_period(&all->others);
}
