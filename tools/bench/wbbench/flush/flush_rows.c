#include "tools/bench/wbbench/flush/flush_rows.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/slot.h"
#include "tools/bench/wbbench/keys.h"

static void name_key(uint8_t out[FLUSH_KEY_BYTES], uint32_t number, bool mapped)
{
    char text[FLUSH_KEY_BYTES + 1];
    int len = snprintf(text, sizeof text, "%s%010" PRIu32, mapped ? FLUSH_TABLE_PREFIX : FLUSH_KEY_PREFIX,
        mapped ? FLUSH_FIRST_ID + number : number);
    CHECK(len == FLUSH_KEY_BYTES);
    memcpy(out, text, FLUSH_KEY_BYTES);
}

/* Fill r->by_group with a counting sort, which keeps the write order within each group. */
static void sort_by_group(struct flush_rows *r)
{
    uint32_t *next = xmalloc(r->groups * sizeof *next);
    memcpy(next, r->group_first, r->groups * sizeof *next);
    for (uint32_t i = 0; i < r->n; i++) {
        uint32_t number = r->order[i];
        r->by_group[next[r->group_of[number]]++] = number;
    }
    free(next);
}

void flush_rows_init(struct flush_rows *r, uint32_t n, uint32_t groups, bool mapped)
{
    CHECK(n > 0 && n <= UINT32_C(1) << 31 && groups > 0);
    r->n = n;
    r->mapped = mapped;
    r->groups = groups;
    r->keys = xmalloc((size_t)n * sizeof *r->keys);
    r->group_of = xmalloc((size_t)n * sizeof *r->group_of);
    r->order = xmalloc((size_t)n * sizeof *r->order);
    r->by_group = xmalloc((size_t)n * sizeof *r->by_group);
    r->group_first = xcalloc((size_t)groups + 1, sizeof *r->group_first);
    for (uint32_t i = 0; i < n; i++) {
        name_key(r->keys[i], i, mapped);
        r->order[i] = i;
        r->group_of[i] = slot_group(slot_of(bytes_of(r->keys[i], FLUSH_KEY_BYTES)), groups);
        r->group_first[r->group_of[i] + 1]++;
    }
    for (uint32_t g = 0; g < groups; g++) {
        r->group_first[g + 1] += r->group_first[g];
    }
    sort_by_group(r);
}

/* The Fisher-Yates shuffle. */
void flush_rows_shuffle(struct flush_rows *r, uint64_t seed)
{
    struct keys random;
    keys_init(&random, UINT32_C(1) << 31, KEYS_UNIFORM, 0, seed);
    for (uint32_t i = r->n - 1; i > 0; i--) {
        uint32_t j = (uint32_t)(keys_random(&random) * ((double)i + 1));
        uint32_t t = r->order[i];
        r->order[i] = r->order[j];
        r->order[j] = t;
    }
    sort_by_group(r);
}

void flush_rows_deinit(struct flush_rows *r)
{
    free(r->keys);
    free(r->group_of);
    free(r->order);
    free(r->by_group);
    free(r->group_first);
}

void flush_rows_value(uint32_t mark, uint8_t *out, size_t len)
{
    CHECK(len >= FLUSH_MARK_BYTES);
    char text[FLUSH_MARK_BYTES + 1];
    snprintf(text, sizeof text, "%08" PRIx32, mark);
    memcpy(out, text, FLUSH_MARK_BYTES);
    uint32_t random = mark | 1;
    for (size_t i = FLUSH_MARK_BYTES; i < len; i++) {
        random = random * UINT32_C(1664525) + UINT32_C(1013904223);
        out[i] = (uint8_t)(random >> 24);
    }
}

/* ---- arrays: as PostgreSQL's array_recv reads them ---- */

enum { OID_BYTEA = 17, OID_INT8 = 20, OID_INT4 = 23, OID_TEXT = 25, OID_TIMESTAMPTZ = 1184 };

void flush_arrays_init(struct flush_arrays *a)
{
    *a = (struct flush_arrays){0};
}

void flush_arrays_deinit(struct flush_arrays *a)
{
    for (int i = 0; i < FLUSH_COLUMNS; i++) {
        buf_deinit(&a->columns[i]);
    }
}

/* Write the header of an array: one dimension, whether it has NULLs, the type, the length, the first
 * index. */
static void begin_array(struct buf *b, uint32_t type, uint32_t n, bool has_nulls)
{
    buf_clear(b);
    buf_append_be32(b, 1);
    buf_append_be32(b, has_nulls ? 1 : 0);
    buf_append_be32(b, type);
    buf_append_be32(b, n);
    buf_append_be32(b, 1);
}

static int compare_row_numbers(const void *a, const void *b)
{
    uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
    return x < y ? -1 : x > y;
}

static void append_bytes_element(struct buf *b, struct bytes element)
{
    buf_append_be32(b, (uint32_t)element.len);
    buf_append(b, element.data, element.len);
}

static void append_int8_element(struct buf *b, uint64_t element)
{
    buf_append_be32(b, 8);
    buf_append_be64(b, element);
}

static void append_table_row(struct buf *columns, uint32_t number, struct bytes value)
{
    append_int8_element(&columns[0], FLUSH_FIRST_ID + number);
    append_bytes_element(&columns[1], bytes_of(value.data, FLUSH_MARK_BYTES));
    append_bytes_element(&columns[2], bytes_from_text(FLUSH_CITY));
    buf_append_be32(&columns[3], 4);
    buf_append_be32(&columns[3], number);
    append_int8_element(&columns[4], FLUSH_FIRST_ID + number);
    append_int8_element(&columns[5], FLUSH_SEEN_US);
}

void flush_arrays_build(struct flush_arrays *a, const struct flush_rows *r, uint32_t *numbers, uint32_t n,
    struct bytes value, uint64_t version)
{
    static const uint32_t entry_types[] = {OID_BYTEA, OID_BYTEA, OID_INT8, OID_TIMESTAMPTZ};
    static const uint32_t table_types[] = {OID_INT8, OID_TEXT, OID_TEXT, OID_INT4, OID_INT8, OID_TIMESTAMPTZ};
    CHECK(n > 0);
    qsort(numbers, n, sizeof *numbers, compare_row_numbers);
    a->n = r->mapped ? FLUSH_COLUMNS : 4;
    for (int i = 0; i < a->n; i++) {
        begin_array(&a->columns[i], r->mapped ? table_types[i] : entry_types[i], n, !r->mapped && i == 3);
    }
    for (uint32_t i = 0; i < n; i++) {
        if (r->mapped) {
            append_table_row(a->columns, numbers[i], value);
            continue;
        }
        append_bytes_element(&a->columns[0], bytes_of(r->keys[numbers[i]], FLUSH_KEY_BYTES));
        append_bytes_element(&a->columns[1], value);
        append_int8_element(&a->columns[2], version);
        buf_append_be32(&a->columns[3], UINT32_MAX); /* a length of -1 is NULL */
    }
    for (int i = 0; i < a->n; i++) {
        CHECK(!a->columns[i].failed);
    }
}
