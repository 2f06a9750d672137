/* The table of the pages in runs with merges, and what a flush does to it. A plain value. The keys are those
 * of fake_counters.h; there are no streams. */
#ifndef WB_SIM_FAKE_MERGES_H
#define WB_SIM_FAKE_MERGES_H

#include "cluster-tests/sim/fakes/fake_table.h"

#define MERGED_NULL INT64_MIN
enum { MERGED_TEXT_BYTES = 32, MERGED_SECONDS = 24 * 3600 };

enum merged_column {
    MERGED_VISITS, /* adds; DEFAULT 7 */
    MERGED_COST,   /* adds; numeric(18,2), here in thousandths */
    MERGED_STOCK,  /* nonnegative; DEFAULT 5 */
    MERGED_LAST,   /* highest; a timestamp, here in seconds of the first day of 1970 */
    MERGED_LOW,    /* lowest; DEFAULT 9999, above all that is written. Or it follows MERGED_LAST */
    MERGED_ORIGIN, /* once */
    MERGED_COLUMNS
};

struct merged_row {
    bool exists;
    bool hidden; /* it is marked as deleted */
    int64_t columns[MERGED_COLUMNS];
    uint64_t expires_ms; /* 0: never */
};

/* A flush_table_row that borrows nothing. */
struct merged_write {
    struct merged_row sent; /* the copy */
    bool follows;           /* MERGED_LOW has a following sum, whose bound is a time */
    int64_t following;      /* the text of that sum */
    uint64_t changed_columns, expired_by_ms;
    uint64_t later_delete; /* the mask of a soft delete that follows this write; or 0 */
    int64_t added[MERGED_COLUMNS], bounds[MERGED_COLUMNS]; /* of the sums; MERGED_NULL: there is none */
};

static inline bool merged_row_is_live(const struct merged_row *row)
{
    return row->exists && !row->hidden;
}

/* Would a load return the same for @a and @b? */
bool merged_rows_look_equal(const struct merged_row *a, const struct merged_row *b);
/* A row with the DEFAULT of each column. */
struct merged_row merged_row_of_defaults(void);
/* @hash has no data if there is no row. */
struct merged_row merged_row_of_hash(struct bytes hash, uint64_t expires_ms);
/* Add the fields of the @columns that are not NULL to the hash @out. Returns their number. */
uint32_t merged_add_fields(const int64_t columns[MERGED_COLUMNS], struct buf *out);
/* Write the hash that a load returns to the empty @out. */
void merged_row_load(unsigned id, const struct merged_row *row, struct buf *out);

/* The caller owns the reference. */
struct maps *fake_merges_maps(const struct fake_catalog *catalog);

/* Aborts if @row breaks the contract of flush.h. */
struct merged_write merged_write_of(const struct flush_table_row *row);
/* Do what the statements of flush/tables/table_write_sql.c do. */
void merged_write_apply(const struct merged_write *w, struct merged_mapping mapping, struct merged_row *row);

#endif
