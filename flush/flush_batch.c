#include "flush/flush_batch.h"

#include <stdlib.h>
#include <string.h>

#include "proto/fields_json.h"
#include "flush/pg/pg_array.h"
#include "flush/pg/pg_time.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

static void batch_append_expiry(struct buf *b, uint64_t expires_at_ms)
{
    if (expires_at_ms == 0) {
        pg_array_null(b);
    } else {
        pg_array_int8(b, pg_time_from_unix_ms(expires_at_ms));
    }
}

/* Append a string to the values, and any other type to the fields. */
static void batch_append_value(struct flush_batch *b, const struct flush_row *row)
{
    if (row->type != VALUE_STRING) {
        if (row->type == VALUE_HASH) {
            pg_array_null(&b->values);
        } else {
            pg_array_bytes(&b->values, bytes_from_text(value_type_stored_name(row->type)));
            b->has_types = true;
        }
        size_t at = pg_array_begin_element(&b->fields);
        fields_json_append(row->type, row->value, &b->fields);
        pg_array_end_element(&b->fields, at);
        return;
    }
    pg_array_bytes(&b->values, row->value);
    if (b->hashes > 0) {
        pg_array_null(&b->fields);
    }
}

/* A row to sort. `head` holds the eight bytes of its key that follow the prefix which all keys of the batch
 * share. These bytes decide nearly every comparison without reading the keys, which are scattered in
 * memory. */
struct sorted_row {
    uint64_t head; /* big endian; padded with zeros if the key is shorter */
    const struct flush_row *row;
};

static int batch_compare_rows(const void *a, const void *b)
{
    const struct sorted_row *x = a, *y = b;
    if (x->head != y->head) {
        return x->head < y->head ? -1 : 1;
    }
    return bytes_compare(x->row->key, y->row->key);
}

/* The length of the prefix that all keys share. */
static size_t batch_common_prefix(const struct flush_row *rows, uint32_t n)
{
    struct bytes first = rows[0].key;
    size_t common = first.len;
    for (uint32_t i = 1; i < n && common > 0; i++) {
        struct bytes key = rows[i].key;
        size_t same = 0;
        size_t most = key.len < common ? key.len : common;
        while (same < most && key.data[same] == first.data[same]) {
            same++;
        }
        common = same;
    }
    return common;
}

static uint64_t batch_key_head(struct bytes key, size_t skip)
{
    uint8_t head[8] = {0};
    size_t len = key.len - skip < sizeof head ? key.len - skip : sizeof head;
    if (len > 0) {
        memcpy(head, key.data + skip, len);
    }
    return load_be64(head);
}

/* Sort the rows by key. The caller frees the result. */
static struct sorted_row *batch_sort_rows(const struct flush_row *rows, uint32_t n)
{
    struct sorted_row *sorted = xmalloc(((size_t)n + 1) * sizeof *sorted);
    size_t skip = n == 0 ? 0 : batch_common_prefix(rows, n);
    for (uint32_t i = 0; i < n; i++) {
        sorted[i] = (struct sorted_row){.head = batch_key_head(rows[i].key, skip), .row = &rows[i]};
    }
    if (n > 1) {
        qsort(sorted, n, sizeof *sorted, batch_compare_rows);
    }
    return sorted;
}

void flush_batch_init(struct flush_batch *b)
{
    *b = (struct flush_batch){0};
    buf_init(&b->keys);
    buf_init(&b->values);
    buf_init(&b->versions);
    buf_init(&b->expires);
    buf_init(&b->fields);
    buf_init(&b->news);
    buf_init(&b->deleted);
}

void flush_batch_deinit(struct flush_batch *b)
{
    buf_deinit(&b->keys);
    buf_deinit(&b->values);
    buf_deinit(&b->versions);
    buf_deinit(&b->expires);
    buf_deinit(&b->fields);
    buf_deinit(&b->news);
    buf_deinit(&b->deleted);
    buf_deinit(&b->dropped);
    free(b->sorted);
    b->sorted = NULL;
}

void flush_batch_add_dropped(struct flush_batch *b, const struct flush_row *record)
{
    enum { COUNT_AT = 12 }; /* see pg_array_begin */
    if (record->deleted) {
        return;
    }
    if (b->n_dropped++ == 0) {
        pg_array_begin(&b->dropped, PG_OID_BYTEA, 1, false);
    }
    pg_array_bytes(&b->dropped, record->value);
    CHECK(!b->dropped.failed);
    store_be32(b->dropped.data + COUNT_AT, b->n_dropped);
}

/* Allocate each array once: a batch may have tens of megabytes. */
static void batch_reserve(struct flush_batch *b, const struct flush_row *rows, uint32_t n)
{
    size_t keys = PG_ARRAY_HEADER_BYTES, values = PG_ARRAY_HEADER_BYTES, deleted = PG_ARRAY_HEADER_BYTES;
    size_t fields = PG_ARRAY_HEADER_BYTES; /* a lower bound: the JSON text may be longer */
    for (uint32_t i = 0; i < n; i++) {
        if (rows[i].deleted) {
            deleted += 4 + rows[i].key.len;
        } else {
            bool hash = rows[i].type != VALUE_STRING;
            keys += 4 + rows[i].key.len;
            values += 4 + (hash ? 0 : rows[i].value.len);
            fields += 4 + (hash ? rows[i].value.len : 0);
        }
    }
    buf_reserve(&b->keys, keys);
    buf_reserve(&b->values, values);
    buf_reserve(&b->deleted, deleted);
    if (b->hashes > 0) {
        buf_reserve(&b->fields, fields);
    }
    buf_reserve(&b->versions, PG_ARRAY_HEADER_BYTES + (size_t)b->upserts * 12);
    buf_reserve(&b->expires, PG_ARRAY_HEADER_BYTES + (size_t)b->upserts * 12);
}

/* A plain INSERT saves a third of an upsert. But it is a statement of its own, which reads all arrays. */
static void batch_mark_new_rows(struct flush_batch *b, const struct sorted_row *sorted, uint32_t n)
{
    enum { NEW_ROWS_MIN = 32, NEW_SHARE_DIVISOR = 3 };
    uint32_t new_rows = 0;
    for (uint32_t i = 0; i < n; i++) {
        new_rows += sorted[i].row->is_new && !sorted[i].row->deleted;
    }
    if (new_rows < NEW_ROWS_MIN || new_rows < b->upserts / NEW_SHARE_DIVISOR) {
        return;
    }
    pg_array_begin(&b->news, PG_OID_BOOL, b->upserts, false);
    for (uint32_t i = 0; i < n; i++) {
        if (!sorted[i].row->deleted) {
            pg_array_bool(&b->news, sorted[i].row->is_new);
        }
    }
    CHECK(!b->news.failed);
}

void flush_batch_begin(struct flush_batch *b, const struct flush_row *rows, uint32_t n)
{
    CHECK(b->keys.len == 0 && b->deleted.len == 0);
    /* Sorting has two benefits: the server writes neighbouring index entries one after the other, and two
     * transactions that write the same rows lock them in the same order. */
    struct sorted_row *sorted = batch_sort_rows(rows, n);
    b->sorted = sorted;
    b->n_built = 0;
    b->upserts = 0;
    b->hashes = 0;
    b->deletes = 0;
    bool expires_has_nulls = false;
    for (uint32_t i = 0; i < n; i++) {
        /* Keys must be distinct: ON CONFLICT cannot update a row twice, and a key must not be both upserted
         * and deleted. */
        const struct flush_row *row = sorted[i].row;
        CHECK(
            i == 0 || sorted[i - 1].head != sorted[i].head || !bytes_equal(sorted[i - 1].row->key, row->key));
        if (row->deleted) {
            b->deletes++;
        } else {
            b->upserts++;
            if (row->type != VALUE_STRING) {
                b->hashes++;
            }
            if (row->expires_at_ms == 0) {
                expires_has_nulls = true;
            }
        }
    }
    batch_reserve(b, rows, n);
    pg_array_begin(&b->keys, PG_OID_BYTEA, b->upserts, false);
    pg_array_begin(&b->values, PG_OID_BYTEA, b->upserts, b->hashes > 0);
    pg_array_begin(&b->versions, PG_OID_INT8, b->upserts, false);
    pg_array_begin(&b->expires, PG_OID_TIMESTAMPTZ, b->upserts, expires_has_nulls);
    bool mixed = b->hashes > 0 && b->hashes < b->upserts;
    pg_array_begin(&b->fields, PG_OID_BYTEA, b->hashes > 0 ? b->upserts : 0, mixed);
    pg_array_begin(&b->deleted, PG_OID_BYTEA, b->deletes, false);
    batch_mark_new_rows(b, sorted, n);
}

bool flush_batch_step(struct flush_batch *b, size_t bytes)
{
    const uint32_t n = b->upserts + b->deletes;
    for (size_t done = 0; b->n_built < n && done < bytes; b->n_built++) {
        const struct flush_row *row = b->sorted[b->n_built].row;
        done += row->key.len + row->value.len;
        if (row->deleted) {
            pg_array_bytes(&b->deleted, row->key);
        } else {
            pg_array_bytes(&b->keys, row->key);
            batch_append_value(b, row);
            pg_array_int8(&b->versions, (int64_t)row->version);
            batch_append_expiry(&b->expires, row->expires_at_ms);
        }
    }
    CHECK(!b->keys.failed && !b->values.failed && !b->versions.failed && !b->expires.failed &&
          !b->fields.failed && !b->deleted.failed);
    if (b->n_built == n) {
        free(b->sorted);
        b->sorted = NULL;
    }
    return b->n_built == n;
}

void flush_batch_build(
    struct flush_batch *b, uint64_t id, uint64_t predecessor, const struct flush_row *rows, uint32_t n)
{
    b->id = id;
    b->predecessor = predecessor;
    flush_batch_begin(b, rows, n);
    flush_batch_step(b, SIZE_MAX);
}
