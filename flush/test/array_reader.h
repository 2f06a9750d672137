/* For tests: read PostgreSQL's binary arrays. Written from the description of the format (array_send in
 * src/backend/utils/adt/arrayfuncs.c), not from flush/pg/pg_array.h. Include it behind cmocka.h. */
#ifndef WB_FLUSH_ARRAY_READER_H
#define WB_FLUSH_ARRAY_READER_H

#include "proto/base/buf.h"
#include "proto/test/test.h"

struct array_reader {
    const uint8_t *p;
    size_t left;
};

static inline uint32_t array_read_u32(struct array_reader *r)
{
    assert_true(r->left >= 4);
    uint32_t v = load_be32(r->p);
    r->p += 4;
    r->left -= 4;
    return v;
}

/* Begin to read @array, whose elements must have @type. Returns their number; *@nulls says whether it may
 * contain NULL. */
static inline uint32_t array_read_header(
    struct array_reader *r, const struct buf *array, uint32_t type, bool *nulls)
{
    *r = (struct array_reader){.p = array->data, .left = array->len};
    uint32_t dimensions = array_read_u32(r), flag = array_read_u32(r);
    assert_true(flag <= 1);
    *nulls = flag == 1;
    assert_int_equal(array_read_u32(r), type);
    if (dimensions == 0) {
        assert_int_equal(r->left, 0);
        return 0;
    }
    assert_int_equal(dimensions, 1);
    uint32_t n = array_read_u32(r);
    assert_true(n > 0);
    assert_int_equal(array_read_u32(r), 1); /* the lower bound */
    return n;
}

/* Returns the next element; its data is NULL for NULL. */
static inline struct bytes array_read_element(struct array_reader *r)
{
    uint32_t len = array_read_u32(r);
    if (len == UINT32_MAX) {
        return bytes_of(NULL, 0);
    }
    assert_true(r->left >= len);
    struct bytes element = bytes_of(r->p, len);
    r->p += len;
    r->left -= len;
    return element;
}

#endif
