/* Divide a batch with rows of mapped tables into its statements. They come in rounds, each in this order:
 *
 *   1. writes to mapped tables, parent tables first;
 *   2. writes and deletes in table entry, in round 0;
 *   3. deletes from mapped tables, child tables first.
 *
 * Later rounds insert the rows of keys that a client has deleted and written again, and write what depends on
 * those rows. Any subset of the rows can be turned into parameters, as isolation requires. Pure. */
#ifndef WB_FLUSH_TABLE_WRITE_H
#define WB_FLUSH_TABLE_WRITE_H

#include "flush/flush.h"

/* A part of a batch: one statement, which writes or deletes rows of one table. */
struct table_part {
    const struct map *map; /* NULL: table entry */
    bool deletes;
    bool has_nulls; /* table_value_needs_nulls */
    bool creates;   /* some row is to be inserted if it is missing */
    bool all_new;   /* no row may exist yet, and the batch is not isolating: a plain INSERT will do */
    bool only_sums; /* the batch is not isolating, and table_write_sums_sql will do */
    bool final;     /* no later statement or trigger of the batch can change these rows */
    uint32_t n_params;
    uint32_t *types; /* of each parameter's elements */
};

struct table_write_row {
    const struct table_part *part;
    struct bytes key;
    uint64_t rank;  /* for sorting: an event's version; a key's first column if that is an integer; else 0 */
    uint32_t place; /* only of a mapped row that is no event */
    bool awaits_parent, awaits_row; /* see flush_table_row */
    struct bytes *elements;         /* one for each parameter; data is NULL for NULL */
};

struct table_write {
    struct table_write_row *rows; /* sorted by statement, then by key; events by version */
    uint32_t n_rows;
    /* For the delete before an insert, and the write before a soft delete: the index of that second step.
     * Else 0. */
    uint32_t *followers;
    struct table_part *parts;
    uint32_t n_parts;
    const struct map *tables[MAPS_MAX]; /* the batch's tables, sorted by oid: the order of locking */
    uint32_t n_tables;
    uint32_t places; /* one more than the highest flush_table_row.place */
    bool deferrable; /* a table of the batch has deferrable constraints */
    struct arena arena;
};

/* @maps (may be NULL) must equal the mappings of @batch, and is borrowed. The rows of an isolating batch are
 * copied, because further tries need them later; other rows are borrowed. */
void table_write_init(struct table_write *w, const struct flush_batch *batch, const struct maps *maps);
void table_write_deinit(struct table_write *w);

/* Return the index of the part's first parameter that holds a key column. */
uint32_t table_part_first_key(const struct table_part *part);
/* Append the array for parameter @param, with an element for each of the @n @rows. @rows are indexes into
 * w->rows, and all belong to one part. */
void table_write_param(
    const struct table_write *w, const uint32_t *rows, uint32_t n, uint32_t param, struct buf *out);

#endif
