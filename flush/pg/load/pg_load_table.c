#include "flush/pg/load/pg_load_table.h"

#include <stdlib.h>

#include "flush/pg/pg_result.h"
#include "flush/pg/pg_time.h"
#include "flush/tables/table_read.h"
#include "proto/base/alloc.h"

_Static_assert(4 + MAP_KEY_FIELDS_MAX <= PG_PARAMS_MAX, "each column of a key is a parameter");

/* ---- Parameters ---- */

void pg_load_table_prepare(
    const struct pg_load_request *r, struct pg_connection *c, const char *name, const char *fence)
{
    Oid types[PG_PARAMS_MAX] = {PG_OID_INT4_ARRAY, PG_OID_UUID, PG_OID_INT4, PG_OID_INT4};
    int n = 4;
    for (uint32_t i = 0; i < r->map->n_keys; i++) {
        types[n++] = PG_OID_TEXT_ARRAY;
    }
    char *sql =
        r->flat ? table_read_flat_load_sql(r->map, fence) : table_read_load_sql(r->map, fence, r->single);
    pg_connection_prepare(c, name, sql, types, n);
    free(sql);
}

void pg_load_table_add_keys(
    const struct pg_load_request *r, uint32_t n, struct buf *arrays, uint32_t n_arrays, struct pg_params *ps)
{
    struct bytes *keys = pg_load_request_first_keys(r, n), parts[MAP_KEY_FIELDS_MAX];
    for (uint32_t k = 0; k < n_arrays; k++) {
        pg_array_begin(&arrays[k], PG_OID_TEXT, n, false);
    }
    for (uint32_t i = 0; i < n; i++) {
        CHECK(map_split_key(r->map, keys[i], parts));
        for (uint32_t k = 0; k < n_arrays; k++) {
            pg_array_bytes(&arrays[k], parts[k]);
        }
    }
    for (uint32_t k = 0; k < n_arrays; k++) {
        CHECK(!arrays[k].failed);
        pg_params_bytes(ps, PG_OID_TEXT_ARRAY, buf_bytes(&arrays[k]));
    }
    free(keys);
}

void pg_load_table_send_keys(
    struct pg_load_request *r, struct pg_connection *c, const char *name, uint32_t keys_max)
{
    pg_load_request_ask_for(r, r->unreadable ? 1 : keys_max);
    struct buf columns[MAP_KEY_FIELDS_MAX] = {0};
    struct pg_params ps = {.n = 0};
    pg_load_request_add_identity(r, &ps);
    pg_params_int4(&ps, r->value_bytes_max);
    pg_load_table_add_keys(r, r->unreadable ? 0 : r->asked, columns, r->map->n_keys, &ps);
    pg_connection_execute(c, name, &ps);
    for (uint32_t k = 0; k < r->map->n_keys; k++) {
        buf_deinit(&columns[k]);
    }
}

void pg_load_table_send_list(const struct pg_load_request *r, struct pg_connection *c, const char *fence)
{
    struct bytes parts[MAP_KEY_FIELDS_MAX];
    struct pg_params ps = {.n = 0};
    bool after = map_split_key(r->map, buf_bytes(&r->keys), parts);
    pg_load_request_add_identity(r, &ps);
    pg_params_int8(&ps, r->keys_max);
    for (uint32_t k = 0; after && k < r->map->n_keys; k++) {
        pg_params_bytes(&ps, PG_OID_TEXT, parts[k]);
    }
    char *sql = table_read_list_sql(r->map, fence, after);
    pg_connection_query(c, sql, &ps);
    free(sql);
}

void pg_load_table_send_expired(const struct pg_load_request *r, struct pg_connection *c,
    const struct pg_expired_place *last, bool reads_ctid)
{
    struct pg_params ps = {.n = 0};
    pg_params_time(&ps, pg_time_from_unix_ms(r->before_ms));
    pg_params_int8(&ps, pg_load_request_search_rows(r, last));
    bool after = r->goes_on && last->known;
    if (after) {
        pg_load_request_add_place(r, last, &ps);
    }
    char *sql = table_read_expired_sql(r->map, after, reads_ctid);
    pg_connection_query(c, sql, &ps);
    free(sql);
}

/* ---- Results ---- */

static void table_answer_texts(const PGresult *result, int i, int column, uint32_t n, struct bytes *texts)
{
    for (uint32_t k = 0; k < n; k++) {
        if (!pg_result_bytes(result, i, column + (int)k, &texts[k])) {
            texts[k] = (struct bytes){0};
        }
    }
}

/* Build the key of row @i from its texts, which begin at @column. The result is empty if the row has no
 * key. */
static struct bytes table_answer_key(
    struct pg_load_answer *a, const struct map *map, const PGresult *result, int i, int column)
{
    struct bytes parts[MAP_KEY_FIELDS_MAX];
    struct buf *key = &a->built[a->n_built++];
    table_answer_texts(result, i, column, map->n_keys, parts);
    return map_join_key(map, parts, key) ? buf_bytes(key) : (struct bytes){0};
}

/* Fill @row, except for its key and value. Returns the value of the column TABLE_READ_USABLE. */
static bool table_answer_row(const struct map *map, const PGresult *result, int i, struct load_row *row)
{
    int64_t number;
    bool usable;
    row->type = map->kind->row_type;
    if (pg_result_int8(result, i, TABLE_READ_VERSION, &number) && number > 0) {
        row->version = (uint64_t)number;
    }
    if (pg_result_int8(result, i, TABLE_READ_EXPIRES, &number)) {
        row->expires_at_ms = pg_time_to_unix_ms(number);
    }
    return pg_result_bool(result, i, TABLE_READ_USABLE, &usable) && usable;
}

/* Add row @i to the answer. The server has measured only the texts, and in its own encoding. So the assembled
 * value is measured again, against the limit for a value and against the *@room that is left in the
 * answer. */
static void table_answer_add_loaded(struct pg_load_answer *a, const struct pg_load_request *r,
    const PGresult *result, int i, struct bytes key, size_t *room)
{
    const struct map *map = r->map;
    struct load_row row = {.key = key};
    struct buf *value = &a->built[a->n_built++];
    bool sent = table_answer_row(map, result, i, &row);
    pg_result_bool(result, i, TABLE_READ_TEXTS + (int)(map->n_fields - map->n_keys), &row.hidden);
    const bool is_null =
        sent && map->kind->row_type == VALUE_STRING && pg_result_is_null(result, i, TABLE_READ_TEXTS);
    if (sent && !is_null && (!row.hidden || map->keeps_columns)) {
        struct bytes texts[MAP_FIELDS_MAX];
        CHECK(map_split_key(map, key, texts));
        table_answer_texts(result, i, TABLE_READ_TEXTS, map->n_fields - map->n_keys, texts + map->n_keys);
        map_join_value(map, texts, value);
    }
    const bool needs_more_room = map->keeps_columns && !sent && r->value_bytes_max < LIMIT_VALUE_BYTES;
    if ((row.hidden && !needs_more_room) || is_null) {
        row.value = value->len > 0 ? buf_bytes(value) : row.value;
        a->null_rows[a->result.null_rows_n++] = row;
        return;
    }
    /* If the server has left the value out although this key was allowed LIMIT_VALUE_BYTES, it never fits. */
    bool too_long = sent ? value->len > LIMIT_VALUE_BYTES : r->value_bytes_max == LIMIT_VALUE_BYTES;
    if (too_long) {
        a->bad[a->result.bad_n++] = key;
    } else if (!sent || value->len > *room) {
        buf_deinit(value);
        a->left_out++;
        pg_load_answer_add_later(a, key);
    } else {
        *room -= value->len;
        row.value = value->len == 0 ? bytes_from_text("") : buf_bytes(value);
        a->rows[a->result.n++] = row;
    }
}

static bool table_answer_read_load(
    struct pg_load_answer *a, const struct pg_load_request *r, const PGresult *result, int n)
{
    struct bytes *keys = pg_load_request_first_keys(r, r->asked);
    size_t room = PG_LOAD_ANSWER_BYTES;
    uint32_t reported = r->unreadable ? (uint32_t)n + 1 : (uint32_t)n;
    bool good = reported <= r->asked;
    if (r->unreadable) {
        a->bad[a->result.bad_n++] = keys[0];
    }
    for (int i = 0; good && i < n; i++) {
        struct bytes key = {0};
        int64_t number;
        if (r->flat) {
            key = table_answer_key(a, r->map, result, i, PQnfields(result) - 1);
        } else if (pg_result_int8(result, i, TABLE_READ_NUMBER, &number) && number >= 1 &&
                   number <= r->asked) {
            key = keys[number - 1];
        }
        good = key.len > 0;
        if (good) {
            table_answer_add_loaded(a, r, result, i, key, &room);
        }
    }
    a->absent = r->asked - a->result.n - a->result.bad_n - a->left_out;
    free(keys);
    return good;
}

/* The statement filters out most rows that have no key, but not all: the text of an inet may contain the
 * literal that follows it in the key. Such rows are skipped here, and the next page begins after the last row
 * that has a key. */
static bool table_answer_read_list(
    struct pg_load_answer *a, const struct pg_load_request *r, const PGresult *result, int n)
{
    struct bytes last = {0};
    for (int i = 0; i < n; i++) {
        struct load_row row = {.key = table_answer_key(a, r->map, result, i, TABLE_READ_TEXTS)};
        if (row.key.len == 0) {
            continue;
        }
        last = row.key;
        if (table_answer_row(r->map, result, i, &row)) {
            a->rows[a->result.n++] = row;
        }
    }
    if (n == 0 || (uint32_t)n < r->keys_max) {
        return true;
    }
    pg_load_answer_add_later(a, last);
    return last.len > 0;
}

static bool table_answer_read_expired(struct pg_load_answer *a, const struct map *map, const PGresult *result)
{
    for (int i = 0; i < PQntuples(result); i++) {
        struct bytes key = table_answer_key(a, map, result, i, 1);
        if (!pg_result_bool(result, i, 0, &a->result.in_recovery)) {
            return false;
        }
        if (key.len > 0) {
            pg_load_answer_add_later(a, key);
        }
    }
    return true;
}

bool pg_load_table_read(struct pg_load_answer *a, const struct pg_load_request *r, const PGresult *result)
{
    *a = (struct pg_load_answer){0};
    pg_load_answer_reserve(a, (size_t)PQntuples(result) + 1, r->n - r->asked);
    if (r->kind == PG_LOAD_EXPIRED) {
        return table_answer_read_expired(a, r->map, result);
    }
    if (!pg_load_answer_read_fence(result, &a->result)) {
        return false;
    }
    int n = pg_result_is_null(result, 0, TABLE_READ_NUMBER) ? 0 : PQntuples(result);
    if (r->kind == PG_LOAD_LIST) {
        return table_answer_read_list(a, r, result, n);
    }
    return table_answer_read_load(a, r, result, n);
}
