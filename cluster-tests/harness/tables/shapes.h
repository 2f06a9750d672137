/* One mapped table of each shape for which applications buffer writes, and random writes to these tables and
 * their twins (twins.h). Rows that both SQL and the cache write get only writes whose order does not matter;
 * rows from SHAPES_OWN on are written by the cache alone, with any command. Threading: the test's main
 * thread. */
#ifndef WB_CLUSTER_TESTS_SHAPES_H
#define WB_CLUSTER_TESTS_SHAPES_H

#include "cluster-tests/harness/tables/twins.h"

enum { SHAPES_OWN = 100000 };

struct shapes {
    struct twins twins;
    unsigned calls; /* of shapes_write */
};

/* Create, fill and map the tables. */
void shapes_init(struct shapes *s, struct app *a);
void shapes_deinit(struct shapes *s);
/* Write to each table @n times, with one write or a few in a MULTI. The rows are a few old ones, the new
 * ones of the last call, and new ones. */
void shapes_write(struct shapes *s, unsigned n);
/* Expect that each table has the rows of its twin. */
void shapes_expect_rows(struct shapes *s);
/* Expect that reads through the cache give the values of the twins, flushed or not. */
void shapes_expect_reads(struct shapes *s);

#endif
