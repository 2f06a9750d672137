/* Write arrays of one dimension in PostgreSQL's binary format, element by element. Pure.
 * For the format see array_recv and array_send in PostgreSQL's src/backend/utils/adt/arrayfuncs.c. */
#ifndef WB_FLUSH_PG_ARRAY_H
#define WB_FLUSH_PG_ARRAY_H

#include <stdbool.h>

#include <string.h>

#include "proto/base/buf.h"

/* The object IDs of the elements' types, from PostgreSQL's pg_type.dat. */
enum {
    PG_OID_BOOL = 16,
    PG_OID_BYTEA = 17,
    PG_OID_INT8 = 20,
    PG_OID_INT4 = 23,
    PG_OID_TEXT = 25,
    PG_OID_TIMESTAMPTZ = 1184
};

enum { PG_ARRAY_HEADER_BYTES = 20 };

/* Write the header: the number of dimensions, whether there are NULLs, the element's type; then the
 * dimension's length and lower bound. An empty array has no dimension. */
static inline void pg_array_begin(struct buf *b, uint32_t type, uint32_t n, bool has_nulls)
{
    buf_append_be32(b, n == 0 ? 0 : 1);
    buf_append_be32(b, has_nulls ? 1 : 0);
    buf_append_be32(b, type);
    if (n > 0) {
        buf_append_be32(b, n);
        buf_append_be32(b, 1);
    }
}

static inline void pg_array_bytes(struct buf *b, struct bytes element)
{
    uint8_t *at = buf_reserve(b, 4 + element.len);
    if (at == NULL) {
        return;
    }
    store_be32(at, (uint32_t)element.len);
    if (element.len > 0) {
        memcpy(at + 4, element.data, element.len);
    }
    b->len += 4 + element.len;
}

/* Begin an element that is appended in pieces. Returns the element's position, for pg_array_end_element. */
static inline size_t pg_array_begin_element(struct buf *b)
{
    size_t at = b->len;
    buf_append_be32(b, 0);
    return at;
}

static inline void pg_array_end_element(struct buf *b, size_t at)
{
    if (!b->failed) {
        store_be32(b->data + at, (uint32_t)(b->len - at - 4));
    }
}

static inline void pg_array_int8(struct buf *b, int64_t v)
{
    buf_append_be32(b, 8);
    buf_append_be64(b, (uint64_t)v);
}

static inline void pg_array_int4(struct buf *b, uint32_t v)
{
    buf_append_be32(b, 4);
    buf_append_be32(b, v);
}

static inline void pg_array_bool(struct buf *b, bool v)
{
    buf_append_be32(b, 1);
    buf_append_u8(b, v ? 1 : 0);
}

static inline void pg_array_null(struct buf *b)
{
    buf_append_be32(b, UINT32_MAX); /* a length of -1 */
}

#endif
