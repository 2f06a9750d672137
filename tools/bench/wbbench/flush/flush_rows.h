/* The rows of `wbbench flush`: their keys, their groups, and the order in which they are written. Also
 * encodes a batch of rows as PostgreSQL's binary arrays, for the peer. Pure. */
#ifndef WB_TOOLS_WBBENCH_FLUSH_ROWS_H
#define WB_TOOLS_WBBENCH_FLUSH_ROWS_H

#include "proto/base/buf.h"

enum {
    FLUSH_KEY_BYTES = 16, /* the prefix and ten digits: keys sort as their numbers do */
    FLUSH_MARK_BYTES = 8, /* a value begins with a mark that tells which round wrote it */
};
#define FLUSH_KEY_PREFIX "bench:"

/* The mapped table. Row N has the id FLUSH_FIRST_ID + N, the mark as its name, N as its visits, and its id as
 * its balance. `city` and `seen` are the constants below. */
#define FLUSH_TABLE_PREFIX "bench-"
#define FLUSH_TABLE_COLUMNS                                                                                  \
    "id int8 PRIMARY KEY, name text, city text, visits int4, balance int8, seen timestamptz"
#define FLUSH_CITY    "Frankfurt am Main"
#define FLUSH_SEEN    "2030-01-01 00:00:00+00"
#define FLUSH_SEEN_US INT64_C(946771200000000) /* FLUSH_SEEN in microseconds since 2000 */
enum { FLUSH_FIRST_ID = 1000000000, FLUSH_COLUMNS = 6 };

struct flush_rows {
    uint32_t n;
    uint32_t groups;
    bool mapped;                      /* rows of the mapped table, not of the table `entry` */
    uint8_t (*keys)[FLUSH_KEY_BYTES]; /* indexed by row number */
    uint32_t *group_of;               /* indexed by row number */
    uint32_t *order;                  /* the row numbers in the order in which they are written */
    uint32_t *by_group;               /* the row numbers by group, and in write order within a group */
    uint32_t *group_first;            /* each group's first index in by_group; the last element is n */
};

/* @n is 1 to 2^31, and @groups at least 1. The write order is ascending until the first shuffle. */
void flush_rows_init(struct flush_rows *r, uint32_t n, uint32_t groups, bool mapped);
/* Choose a new random write order from @seed. In a fixed order, each round would update the same batches as
 * the round before. PostgreSQL's pages would then have only live or only dead rows, unlike those of a real
 * database. */
void flush_rows_shuffle(struct flush_rows *r, uint64_t seed);
void flush_rows_deinit(struct flush_rows *r);

/* Make the value for all rows of one round: @mark in hexadecimal, then incompressible bytes up to @len. @len
 * is at least FLUSH_MARK_BYTES. */
void flush_rows_value(uint32_t mark, uint8_t *out, size_t len);

struct flush_arrays {
    /* One array for each column: those of the mapped table, or key, value, version and expires_at. */
    struct buf columns[FLUSH_COLUMNS];
    int n; /* the number of columns in use */
};
void flush_arrays_init(struct flush_arrays *a);
void flush_arrays_deinit(struct flush_arrays *a);
/* Encode the @n rows listed in @numbers into @a, replacing its content. Sorts @numbers in place. */
void flush_arrays_build(struct flush_arrays *a, const struct flush_rows *r, uint32_t *numbers, uint32_t n,
    struct bytes value, uint64_t version);

#endif
