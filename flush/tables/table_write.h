/* A batch with rows of mapped tables, divided into its statements: the tables' writes (parents first), the
 * writes and deletes of table entry, the tables' deletes (children first), the writes of rows that were among
 * these deletes. Any selection of its rows can be
 * turned into parameters, as isolation needs it. Pure. */
#ifndef WB_FLUSH_TABLE_WRITE_H
#define WB_FLUSH_TABLE_WRITE_H

#include "flush/flush.h"

/* The rows of one statement. */
struct table_part {
    const struct map *map; /* NULL: table entry */
    bool deletes;
    bool final; /* nothing in the batch changes its rows after the statement has returned them */
    uint32_t n_params;
    uint32_t *types; /* of each parameter's elements */
};

struct table_write_row {
    const struct table_part *part;
    struct bytes key;
    struct bytes *elements; /* one for each parameter; data is NULL for NULL */
};

struct table_write {
    struct table_write_row *rows; /* by statement, then by key */
    uint32_t n_rows;
    struct table_part *parts;
    uint32_t n_parts;
    const struct map *tables[MAPS_MAX]; /* by oid: the order of locks */
    uint32_t n_tables;
    uint32_t places; /* above that of each row */
    bool deferrable; /* some table is */
    struct arena arena;
};

/* @maps (may be NULL) equals the mappings of @batch, and is borrowed. The rows are copied if the batch is
 * isolating, and else borrowed. */
void table_write_init(struct table_write *w, const struct flush_batch *batch, const struct maps *maps);
void table_write_deinit(struct table_write *w);

/* Where the arrays of a part's keys are among its parameters. */
uint32_t table_part_first_key(const struct table_part *part);
/* Append the array for parameter @param of @n rows of one part. @rows are indexes of w->rows. */
void table_write_param(
    const struct table_write *w, const uint32_t *rows, uint32_t n, uint32_t param, struct buf *out);

#endif
