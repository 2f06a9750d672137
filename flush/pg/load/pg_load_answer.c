#include "flush/pg/load/pg_load_answer.h"

#include <stdlib.h>

#include "proto/fields_json.h"
#include "flush/pg/pg_params.h"
#include "flush/pg/pg_result.h"
#include "flush/pg/pg_time.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* The columns of SCHEMA_LOAD. */
enum {
    LOAD_IN_RECOVERY,
    LOAD_LAST_BATCH,
    LOAD_MAPS,
    LOAD_KEY,
    LOAD_VALUE_BYTES,
    LOAD_VALUE,
    LOAD_VERSION,
    LOAD_EXPIRES,
    LOAD_TYPE,
    LOAD_FIELDS
};
static const Oid load_types[] = {PG_OID_BOOL, PG_OID_INT8, PG_OID_INT8, PG_OID_BYTEA, PG_OID_INT4,
    PG_OID_BYTEA, PG_OID_INT8, PG_OID_TIMESTAMPTZ, PG_OID_INT4, PG_OID_TEXT_ARRAY};

/* The columns of SCHEMA_LIST, after the first four of SCHEMA_LOAD. */
enum { LIST_EXPIRES = LOAD_KEY + 1, LIST_TYPE };
static const Oid list_types[] = {
    PG_OID_BOOL, PG_OID_INT8, PG_OID_INT8, PG_OID_BYTEA, PG_OID_TIMESTAMPTZ, PG_OID_INT4};

/* The columns of SCHEMA_LIST_KEYS, after the first three of SCHEMA_LOAD. */
enum { KEYS_LAST_BATCHES = LOAD_MAPS + 1, KEYS_KEYS };
static const Oid keys_types[] = {
    PG_OID_BOOL, PG_OID_INT8, PG_OID_INT8, PG_OID_INT8_ARRAY, PG_OID_BYTEA_ARRAY};

/* The columns of SCHEMA_FIND_EXPIRED. */
enum { EXPIRED_IN_RECOVERY, EXPIRED_KEY };
static const Oid expired_types[] = {PG_OID_BOOL, PG_OID_BYTEA, PG_OID_TIMESTAMPTZ, PG_OID_TID};

static bool has_types(const PGresult *result, const Oid *types, int n)
{
    if (PQnfields(result) != n) {
        return false;
    }
    for (int i = 0; i < n; i++) {
        if (PQftype(result, i) != types[i]) {
            return false;
        }
    }
    return true;
}

static bool read_expiry(const PGresult *result, int row, int column, uint64_t *expires_at_ms)
{
    int64_t time;
    *expires_at_ms = 0;
    if (pg_result_is_null(result, row, column)) {
        return true;
    }
    if (!pg_result_int8(result, row, column, &time)) {
        return false;
    }
    *expires_at_ms = pg_time_to_unix_ms(time);
    return true;
}

static bool read_type(const PGresult *result, int row, int column, uint8_t *type)
{
    int32_t number;
    if (!pg_result_int4(result, row, column, &number) || number < VALUE_STRING || number > VALUE_LARGE_LIST) {
        return false;
    }
    *type = (uint8_t)number;
    return true;
}

/* Add the key of a row whose value was too long for this answer. */
static void add_left_out(struct pg_load_answer *a, struct bytes key)
{
    a->left_out++;
    pg_load_answer_add_later(a, key);
}

static void add_bad_row(struct pg_load_answer *a, struct bytes key)
{
    a->bad[a->result.bad_n++] = key;
}

/* Read the value of a string, which was limited to @bytes_max. Returns false if a correct server cannot have
 * sent this row. */
static bool read_string_row(
    struct pg_load_answer *a, const PGresult *result, int i, uint32_t bytes_max, struct load_row *row)
{
    int32_t bytes;
    if (!pg_result_int4(result, i, LOAD_VALUE_BYTES, &bytes) || bytes > LIMIT_LARGE_VALUE_BYTES) {
        add_bad_row(a, row->key);
        return true;
    }
    if (bytes < 0 || ((uint32_t)bytes > bytes_max && !pg_result_is_null(result, i, LOAD_VALUE))) {
        return false;
    }
    if ((uint32_t)bytes > bytes_max) {
        add_left_out(a, row->key);
        return true;
    }
    if (!pg_result_bytes(result, i, LOAD_VALUE, &row->value) || row->value.len != (size_t)bytes) {
        return false;
    }
    a->rows[a->result.n++] = *row;
    return true;
}

static bool read_be32(struct bytes *from, uint32_t *out)
{
    if (from->len < 4) {
        return false;
    }
    *out = load_be32(from->data);
    *from = bytes_of(from->data + 4, from->len - 4);
    return true;
}

/* Read a binary array of @type without NULLs (see array_send in PostgreSQL). It has *@n elements if @width is
 * 1, else *@n rows of @width. Returns all elements, malloc'd for the caller and borrowing from @array, or
 * NULL if this is not such an array. */
static struct bytes *read_array(struct bytes array, Oid type, uint32_t width, uint32_t *n)
{
    uint32_t dimensions, nulls, its_type, its_width = 1, lower;
    if (!read_be32(&array, &dimensions) || !read_be32(&array, &nulls) || !read_be32(&array, &its_type) ||
        its_type != type) {
        return NULL;
    }
    *n = 0;
    if (dimensions == 0) {
        return xcalloc(1, sizeof(struct bytes));
    }
    if (dimensions != (width == 1 ? 1 : 2) || !read_be32(&array, n) || !read_be32(&array, &lower)) {
        return NULL;
    }
    if (dimensions == 2 && (!read_be32(&array, &its_width) || !read_be32(&array, &lower))) {
        return NULL;
    }
    if (its_width != width || *n > array.len / 4 / width) {
        return NULL;
    }
    struct bytes *elements = xcalloc((size_t)width * *n + 1, sizeof *elements);
    for (size_t i = 0; i < (size_t)width * *n; i++) {
        uint32_t len;
        if (!read_be32(&array, &len) || len > array.len) { /* NULL has the length UINT32_MAX */
            free(elements);
            return NULL;
        }
        elements[i] = bytes_of(array.data, len);
        array = bytes_of(array.data + len, array.len - len);
    }
    return elements;
}

/* Read the fields of @row, which were limited to @bytes_max: the server sends an empty array in place of
 * longer fields. Returns false if a correct server cannot have sent this row. */
static bool read_fields_row(
    struct pg_load_answer *a, const PGresult *result, int i, uint32_t bytes_max, struct load_row *row)
{
    struct bytes array;
    if (!pg_result_is_null(result, i, LOAD_VALUE_BYTES) || pg_result_is_null(result, i, LOAD_FIELDS)) {
        add_bad_row(a, row->key);
        return true;
    }
    uint32_t n;
    if (!pg_result_bytes(result, i, LOAD_FIELDS, &array)) {
        return false;
    }
    struct bytes *texts = read_array(array, PG_OID_TEXT, 2, &n);
    if (texts == NULL) {
        return false;
    }
    struct buf *hash = &a->built[a->n_built++];
    if (n == 0 && bytes_max < PG_LOAD_FIELDS_BYTES_MAX) {
        add_left_out(a, row->key);
    } else if (!fields_json_read(row->type, texts, n, hash)) {
        CHECK(!hash->failed);
        buf_deinit(hash);
        add_bad_row(a, row->key);
    } else {
        row->value = buf_bytes(hash);
        a->rows[a->result.n++] = *row;
    }
    free(texts);
    return true;
}

/* Read one row, whose content may be anything: the constraints may have been dropped, and rows written by
 * hand. Returns false if a correct server cannot have sent this row. */
static bool read_load_row(struct pg_load_answer *a, const PGresult *result, int i, uint32_t value_bytes_max,
    uint32_t fields_bytes_max)
{
    struct load_row row = {0};
    int64_t version;
    if (!pg_result_bytes(result, i, LOAD_KEY, &row.key) ||
        !read_expiry(result, i, LOAD_EXPIRES, &row.expires_at_ms)) {
        return false;
    }
    if (!pg_result_int8(result, i, LOAD_VERSION, &version) || version < 1 ||
        !read_type(result, i, LOAD_TYPE, &row.type)) {
        add_bad_row(a, row.key);
        return true;
    }
    row.version = (uint64_t)version;
    if (row.type != VALUE_STRING) {
        return read_fields_row(a, result, i, fields_bytes_max, &row);
    }
    return read_string_row(a, result, i, value_bytes_max, &row);
}

bool pg_load_answer_read_fence(const PGresult *result, struct load_result *out)
{
    int64_t last_batch, maps;
    if (!pg_result_bool(result, 0, LOAD_IN_RECOVERY, &out->in_recovery)) {
        return false;
    }
    out->fence_found = pg_result_int8(result, 0, LOAD_LAST_BATCH, &last_batch);
    if (out->fence_found && last_batch < 0) {
        return false; /* as an unsigned number it would be above all batches */
    }
    out->maps_generation = pg_result_int8(result, 0, LOAD_MAPS, &maps) ? (uint64_t)maps : 0;
    out->last_batch = out->fence_found ? (uint64_t)last_batch : 0;
    return true;
}

void pg_load_answer_reserve(struct pg_load_answer *a, size_t n, uint32_t later_more)
{
    a->rows = xcalloc(n, sizeof *a->rows);
    a->null_rows = xcalloc(n, sizeof *a->null_rows);
    a->bad = xcalloc(n, sizeof *a->bad);
    a->later = xcalloc(n + later_more, sizeof *a->later);
    a->built = xcalloc(2 * n, sizeof *a->built); /* a key and a value */
    a->result.rows = a->rows;
    a->result.null_rows = a->null_rows;
    a->result.bad = a->bad;
    a->result.later = a->later;
}

bool pg_load_answer_read(struct pg_load_answer *a, const PGresult *result, uint32_t asked,
    uint32_t value_bytes_max, uint32_t fields_bytes_max, uint32_t later_more)
{
    struct load_result *out = &a->result;
    int n = PQntuples(result);
    *a = (struct pg_load_answer){.absent = asked};
    if (!has_types(result, load_types, sizeof load_types / sizeof load_types[0]) ||
        !pg_load_answer_read_fence(result, out)) {
        return false;
    }
    /* No key was found: the only row has just the fence columns. */
    bool none = pg_result_is_null(result, 0, LOAD_KEY);
    if (none && n != 1) {
        return false;
    }
    pg_load_answer_reserve(a, (size_t)n, later_more);
    for (int i = 0; i < n && !none; i++) {
        if (!read_load_row(a, result, i, value_bytes_max, fields_bytes_max)) {
            return false;
        }
    }
    uint32_t there = out->n + out->bad_n + out->later_n;
    a->absent = there < asked ? asked - there : 0; /* without a primary key, the table may have a key twice */
    return true;
}

static int compare_row_keys(const void *a, const void *b)
{
    return bytes_compare(((const struct load_row *)a)->key, ((const struct load_row *)b)->key);
}

bool pg_list_answer_read(struct pg_load_answer *a, const PGresult *result)
{
    *a = (struct pg_load_answer){0};
    if (!has_types(result, list_types, sizeof list_types / sizeof list_types[0]) ||
        !pg_load_answer_read_fence(result, &a->result)) {
        return false;
    }
    int n = pg_result_is_null(result, 0, LOAD_KEY) ? 0 : PQntuples(result);
    a->rows = xcalloc((size_t)n + 1, sizeof *a->rows);
    for (int i = 0; i < n; i++) {
        struct load_row *row = &a->rows[i];
        if (!pg_result_bytes(result, i, LOAD_KEY, &row->key) || row->key.len > LIMIT_KEY_BYTES ||
            !read_expiry(result, i, LIST_EXPIRES, &row->expires_at_ms) ||
            !read_type(result, i, LIST_TYPE, &row->type)) {
            return false;
        }
    }
    qsort(a->rows, (size_t)n, sizeof *a->rows, compare_row_keys); /* SQL promises no order after a join */
    a->result.rows = a->rows;
    a->result.n = (uint32_t)n;
    return true;
}

static struct bytes *read_array_column(const PGresult *result, int column, Oid type, uint32_t *n)
{
    struct bytes array;
    return pg_result_bytes(result, 0, column, &array) ? read_array(array, type, 1, n) : NULL;
}

bool pg_keys_answer_read(struct pg_load_answer *a, const PGresult *result, uint32_t group_count)
{
    *a = (struct pg_load_answer){0};
    if (!has_types(result, keys_types, sizeof keys_types / sizeof keys_types[0]) ||
        !pg_load_answer_read_fence(result, &a->result)) {
        return false;
    }
    uint32_t n_batches = 0, n_keys = 0;
    struct bytes *batches = read_array_column(result, KEYS_LAST_BATCHES, PG_OID_INT8, &n_batches);
    struct bytes *keys = read_array_column(result, KEYS_KEYS, PG_OID_BYTEA, &n_keys);
    bool good = batches != NULL && keys != NULL;
    a->result.last_batches = a->last_batches = xcalloc((size_t)n_batches + 1, sizeof *a->last_batches);
    a->result.n_last_batches = n_batches;
    a->result.fence_found = a->result.fence_found && n_batches >= group_count;
    for (uint32_t i = 0; good && a->result.fence_found && i < n_batches; i++) {
        good = batches[i].len == sizeof(uint64_t);
        a->last_batches[i] = good ? load_be64(batches[i].data) : 0;
    }
    if (good) {
        a->result.rows = a->rows = xcalloc((size_t)n_keys + 1, sizeof *a->rows);
        for (; a->result.n < n_keys; a->result.n++) {
            a->rows[a->result.n].key = keys[a->result.n];
        }
    }
    free(batches);
    free(keys);
    return good;
}

void pg_load_answer_deinit(struct pg_load_answer *a)
{
    for (uint32_t i = 0; i < a->n_built; i++) {
        buf_deinit(&a->built[i]);
    }
    free(a->built);
    free(a->rows);
    free(a->null_rows);
    free(a->later);
    free(a->bad);
    free(a->last_batches);
    free(a->pages);
    free(a->members);
}

void pg_load_answer_add_later(struct pg_load_answer *a, struct bytes key)
{
    a->later[a->result.later_n++] = key;
}

bool pg_expired_answer_read(const PGresult *result, struct bytes **keys, uint32_t *n, bool *in_recovery)
{
    int rows = PQntuples(result);
    bool recovers = false;
    if (!has_types(result, expired_types, sizeof expired_types / sizeof expired_types[0]) ||
        (rows > 0 && !pg_result_bool(result, 0, EXPIRED_IN_RECOVERY, &recovers))) {
        return false;
    }
    struct bytes *found = xcalloc((size_t)rows + 1, sizeof *found);
    for (int i = 0; i < rows; i++) {
        if (!pg_result_bytes(result, i, EXPIRED_KEY, &found[i])) {
            free(found);
            return false;
        }
    }
    *keys = found;
    *n = (uint32_t)rows;
    *in_recovery = recovers;
    return true;
}
