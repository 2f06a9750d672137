/* Two more tables of the application, and their mappings. A plain value.
 *
 *   page:{<n>}   has the counter `visits`, and the plain field `mark`
 *   views:{<n>}  is a stream in the slot of that page. An event's `mark` is the number of its command
 *
 * The ids of pages and streams are one range. */
#ifndef WB_SIM_FAKE_COUNTERS_H
#define WB_SIM_FAKE_COUNTERS_H

#include "cluster-tests/sim/fakes/fake_merges.h"

enum {
    COUNTER_PAGES = 12,
    PAGES_PER_STREAM = 4,
    COUNTER_STREAMS = COUNTER_PAGES / PAGES_PER_STREAM,
    COUNTER_KEYS = COUNTER_PAGES + COUNTER_STREAMS,
    COUNTER_COMMANDS_MAX = 4096,
    COUNTER_KEY_BYTES = 64,
    PAGE_DEFAULT_VISITS = 7,
};

struct fake_page {
    bool exists;
    int64_t visits;
    uint32_t mark; /* 0: NULL */
};

struct fake_counters {
    struct fake_page pages[COUNTER_PAGES];
    /* By the number of a command: the tables have its effect. Only sim_check_counters.c sets this. */
    bool has[COUNTER_COMMANDS_MAX];
    struct merged_row merged[COUNTER_PAGES]; /* the pages in runs with merges */
    /* The newest command of each that was flushed, by its position. Only sim_check_merges.c sets this. */
    uint32_t positions[COUNTER_PAGES];
};

/* A flush_table_row that borrows nothing. The members of fake_collections.h use it, too: their score or
 * value is `visits`. */
struct counter_write {
    char key[COUNTER_KEY_BYTES];
    unsigned id;           /* of the page, or of the event's stream */
    struct fake_page sent; /* the copy; an event has only its mark */
    bool sets_visits, sets_mark, deletes, inserts, bare, awaits_row;
    int64_t sum; /* 0: none */
    uint64_t version;
    uint32_t place;
    struct merged_write merged; /* in runs with merges, instead of the copy, the flags and the sum */
};

static inline bool counter_is_stream(unsigned id)
{
    return id >= COUNTER_PAGES;
}

static inline bool fake_pages_equal(struct fake_page a, struct fake_page b)
{
    return a.exists == b.exists && a.visits == b.visits && a.mark == b.mark;
}

struct fake_text counter_key(unsigned id);
/* The id of a page or a stream, or that of an event's stream. -1: @key is none of these. */
int counter_id(struct bytes key);
/* @hash has no data if there is no row. */
struct fake_page fake_page_of_hash(struct bytes hash);
/* Write the hash that a load returns to the empty @out. */
void fake_page_load(unsigned id, struct fake_page page, struct buf *out);

/* The caller owns the reference. */
struct maps *fake_counters_maps(const struct fake_catalog *catalog);

/* Aborts if @row breaks the contract of flush.h. */
struct counter_write counter_write_of(const struct fake_catalog *catalog, const struct flush_table_row *row);
/* Sort @writes into the order in which events are inserted. */
void counter_writes_sort(struct counter_write *writes, size_t n);
void fake_page_apply(struct fake_page *page, const struct counter_write *w);

#endif
