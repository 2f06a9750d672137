/* What one node has done for each mapping, and for all other keys together. Its groups and their flushes
 * count here; the status reads it. Pure; times are boot times. */
#ifndef WB_PROTO_TABLE_COUNTS_H
#define WB_PROTO_TABLE_COUNTS_H

#include "proto/maps/maps.h"

enum {
    TABLE_COUNTS_PERIOD_MS = 5000,
    TABLE_LOCKED_KEY_BYTES = 129, /* one more than is shown, so that a cut is noticed */
    TABLE_LOCKED_MS = 10000,      /* for so long a lock counts after the flush has met it */
};

/* As in TableWork of client.proto. */
struct table_work {
    uint64_t writes, rows_written, hits, loads, flush_us;
};

struct table_count {
    uint64_t map_id;
    struct table_work total;
    struct table_work older, newer; /* `total` at the beginning of the last two periods */
    uint64_t locked_until_ms;
    uint8_t locked_key_len, locked_key[TABLE_LOCKED_KEY_BYTES];
};

/* Begins zeroed. */
struct table_counts {
    /* By map.index. The second half keeps the counts of mappings that another has displaced: for a moment
     * after a change, the groups of a node differ in their mappings. */
    struct table_count mapped[2 * MAPS_MAX];
    struct table_count others;
    unsigned displaced;
    uint64_t older_ms, newer_ms; /* the beginning of the last two periods */
    uint64_t locked_until_ms;    /* the latest of all tables */
};

/* For table_counts_of: bring the counts of @map to its index. */
void table_counts_place(struct table_counts *all, const struct map *map);

/* @map is NULL for keys without a mapping. The result is valid until the next call. */
static inline struct table_count *table_counts_of(struct table_counts *all, const struct map *map)
{
    if (map == NULL) {
        return &all->others;
    }
    if (all->mapped[map->index].map_id != map->def->id) {
        table_counts_place(all, map);
    }
    return &all->mapped[map->index];
}

/* Another transaction keeps the row of @key locked. */
void table_counts_note_lock(
    struct table_counts *all, const struct map *map, struct bytes key, uint64_t now_ms);

static inline bool table_counts_period_is_over(const struct table_counts *all, uint64_t now_ms)
{
    return now_ms >= all->newer_ms + TABLE_COUNTS_PERIOD_MS;
}
void table_counts_begin_period(struct table_counts *all, uint64_t now_ms);

#endif
