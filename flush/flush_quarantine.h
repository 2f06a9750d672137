/* Build the binary arrays of a group's quarantine copy in the database. Pure. */
#ifndef WB_FLUSH_FLUSH_QUARANTINE_H
#define WB_FLUSH_FLUSH_QUARANTINE_H

#include "flush/flush.h"

/* One array for each column of table quarantine, except group_id. Owned. */
struct flush_quarantine_arrays {
    struct buf keys;        /* bytea[] */
    struct buf deleted;     /* bool[] */
    struct buf values;      /* bytea[]; NULL if deleted, no string, or too long */
    struct buf value_bytes; /* int4[]; NULL if deleted */
    struct buf versions;    /* int8[] */
    struct buf sqlstates;   /* text[] */
    struct buf messages;    /* text[] */
    struct buf attempts;    /* int4[] */
    struct buf since;       /* timestamptz[] */
    struct buf refused_at;  /* timestamptz[] */
    struct buf fields;      /* bytea[], JSON text (fields_json.h); NULL if deleted, a string, or too long */
    struct buf sums;        /* bytea[], JSON text; NULL if there are none, or they are too long */
    struct buf types;       /* text[]; NULL if deleted, a string or a hash */
};

/* The limit for all values and fields of one copy together. A value that would exceed it is left out. The
 * sums have the same limit of their own, so that large values do not crowd them out. */
enum { FLUSH_QUARANTINE_VALUE_BYTES_MAX = 16 * 1024 * 1024 };

/* Use the first FLUSH_QUARANTINE_ROWS_MAX rows of @copy. In texts, bytes that are not UTF-8 become '?',
 * because PostgreSQL would refuse them. */
void flush_quarantine_init(struct flush_quarantine_arrays *a, const struct flush_quarantine *copy);
void flush_quarantine_deinit(struct flush_quarantine_arrays *a);

#endif
