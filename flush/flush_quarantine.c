#include "flush/flush_quarantine.h"

#include <stdlib.h>

#include "proto/fields_json.h"
#include "flush/pg/pg_array.h"
#include "flush/pg/pg_time.h"
#include "proto/base/utf8.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* Append @text as an array element, with '?' in place of each byte that is not valid UTF-8. */
static void quarantine_append_text(struct buf *b, const char *text)
{
    struct bytes from = bytes_from_text(text);
    size_t start = b->len;
    pg_array_bytes(b, from);
    uint8_t *at = b->data + start + 4;
    for (size_t i = 0; !b->failed && i < from.len;) {
        size_t n = utf8_character_bytes(at + i, from.len - i);
        if (n == 0) {
            at[i] = '?';
            n = 1;
        }
        i += n;
    }
}

/* What the quarantine copy contains of a row's value. */
enum copied { COPIED_NOTHING, COPIED_VALUE, COPIED_FIELDS };

/* Return the length that the row's value would have in the copy. @room is scratch space. */
static size_t quarantine_value_bytes(const struct flush_quarantined *row, struct buf *room)
{
    if (row->type == VALUE_STRING) {
        return row->value.len;
    }
    buf_clear(room);
    fields_json_append(row->type, row->value, room);
    return room->len;
}

static void quarantine_append_row(
    struct flush_quarantine_arrays *a, const struct flush_quarantined *row, enum copied copied)
{
    pg_array_bytes(&a->keys, row->key);
    pg_array_bool(&a->deleted, row->deleted);
    if (copied == COPIED_VALUE) {
        pg_array_bytes(&a->values, row->value);
    } else {
        pg_array_null(&a->values);
    }
    if (copied == COPIED_FIELDS) {
        size_t at = pg_array_begin_element(&a->fields);
        fields_json_append(row->type, row->value, &a->fields);
        pg_array_end_element(&a->fields, at);
    } else {
        pg_array_null(&a->fields);
    }
    if (row->deleted) {
        pg_array_null(&a->value_bytes);
    } else {
        pg_array_int4(&a->value_bytes, (uint32_t)row->value.len);
    }
    pg_array_int8(&a->versions, (int64_t)row->version);
    quarantine_append_text(&a->sqlstates, row->sqlstate);
    quarantine_append_text(&a->messages, row->message);
    pg_array_int4(&a->attempts, row->attempts > INT32_MAX ? INT32_MAX : row->attempts);
    pg_array_int8(&a->since, pg_time_from_unix_ms(row->since_ms));
    pg_array_int8(&a->refused_at, pg_time_from_unix_ms(row->refused_ms));
}

static void quarantine_init_sums(struct buf *array, const struct flush_quarantined *rows, uint32_t n)
{
    size_t left = FLUSH_QUARANTINE_VALUE_BYTES_MAX;
    struct buf json = {0};
    buf_init(array);
    pg_array_begin(array, PG_OID_BYTEA, n, true);
    for (uint32_t i = 0; i < n; i++) {
        buf_clear(&json);
        if (rows[i].sums.len > 0) {
            fields_json_append(VALUE_HASH, rows[i].sums, &json);
        }
        if (json.len > 0 && json.len <= left) {
            pg_array_bytes(array, buf_bytes(&json));
            left -= json.len;
        } else {
            pg_array_null(array);
        }
    }
    CHECK(!json.failed && !array->failed);
    buf_deinit(&json);
}

static void quarantine_init_types(struct buf *array, const struct flush_quarantined *rows, uint32_t n)
{
    buf_init(array);
    pg_array_begin(array, PG_OID_TEXT, n, true);
    for (uint32_t i = 0; i < n; i++) {
        if (!rows[i].deleted && rows[i].type > VALUE_HASH) {
            pg_array_bytes(array, bytes_from_text(value_type_stored_name(rows[i].type)));
        } else {
            pg_array_null(array);
        }
    }
    CHECK(!array->failed);
}

void flush_quarantine_init(struct flush_quarantine_arrays *a, const struct flush_quarantine *copy)
{
    struct {
        struct buf *array;
        uint32_t type;
    } const arrays[] = {
        {&a->keys, PG_OID_BYTEA},
        {&a->deleted, PG_OID_BOOL},
        {&a->values, PG_OID_BYTEA},
        {&a->value_bytes, PG_OID_INT4},
        {&a->versions, PG_OID_INT8},
        {&a->sqlstates, PG_OID_TEXT},
        {&a->messages, PG_OID_TEXT},
        {&a->attempts, PG_OID_INT4},
        {&a->since, PG_OID_TIMESTAMPTZ},
        {&a->refused_at, PG_OID_TIMESTAMPTZ},
        {&a->fields, PG_OID_BYTEA},
    };
    uint32_t n = copy->n > FLUSH_QUARANTINE_ROWS_MAX ? FLUSH_QUARANTINE_ROWS_MAX : copy->n;
    size_t left = FLUSH_QUARANTINE_VALUE_BYTES_MAX;
    enum copied *copied = xcalloc(n == 0 ? 1 : n, sizeof *copied);
    bool values_null = false, bytes_null = false, fields_null = false;
    struct buf room;
    buf_init(&room);
    for (uint32_t i = 0; i < n; i++) {
        const struct flush_quarantined *row = &copy->rows[i];
        size_t bytes = row->deleted ? 0 : quarantine_value_bytes(row, &room);
        if (!row->deleted && bytes <= left) {
            copied[i] = row->type == VALUE_STRING ? COPIED_VALUE : COPIED_FIELDS;
            left -= bytes;
        }
        if (copied[i] != COPIED_VALUE) {
            values_null = true;
        }
        if (copied[i] != COPIED_FIELDS) {
            fields_null = true;
        }
        if (row->deleted) {
            bytes_null = true;
        }
    }
    CHECK(!room.failed);
    buf_deinit(&room);
    for (size_t i = 0; i < sizeof arrays / sizeof arrays[0]; i++) {
        struct buf *array = arrays[i].array;
        buf_init(array);
        pg_array_begin(array, arrays[i].type, n,
            (array == &a->values && values_null) || (array == &a->value_bytes && bytes_null) ||
                (array == &a->fields && fields_null));
    }
    for (uint32_t i = 0; i < n; i++) {
        quarantine_append_row(a, &copy->rows[i], copied[i]);
    }
    free(copied);
    quarantine_init_sums(&a->sums, copy->rows, n);
    quarantine_init_types(&a->types, copy->rows, n);
    for (size_t i = 0; i < sizeof arrays / sizeof arrays[0]; i++) {
        CHECK(!arrays[i].array->failed);
    }
}

void flush_quarantine_deinit(struct flush_quarantine_arrays *a)
{
    struct buf *const arrays[] = {&a->keys, &a->deleted, &a->values, &a->value_bytes, &a->versions,
        &a->sqlstates, &a->messages, &a->attempts, &a->since, &a->refused_at, &a->fields, &a->sums,
        &a->types};
    for (size_t i = 0; i < sizeof arrays / sizeof arrays[0]; i++) {
        buf_deinit(arrays[i]);
    }
}
