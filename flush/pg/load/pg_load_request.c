#include "flush/pg/load/pg_load_request.h"

#include <stdlib.h>
#include <string.h>

#include "flush/pg/pg_result.h"
#include "flush/pg/pg_time.h"
#include "flush/schema.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

#define STATEMENT_LOAD    "wb_load"
#define STATEMENT_LIST    "wb_list"
#define STATEMENT_KEYS    "wb_list_keys"
#define STATEMENT_LIMIT   "wb_find_limit"
#define STATEMENT_EXPIRED "wb_find_expired"
#define STATEMENT_TABLE   "wb_begin_table_read"

_Static_assert((int)PG_LOAD_ANSWER_BYTES >= (int)LIMIT_VALUE_BYTES, "one mapped row must fit");

/* Offsets in an array of keys: the number of elements, and the first element, which follows the header. */
enum { ARRAY_COUNT = 12, ARRAY_KEYS = PG_ARRAY_HEADER_BYTES };

static void append_key_array(struct buf *out, const struct bytes *keys, uint32_t n)
{
    pg_array_begin(out, PG_OID_BYTEA, n, false);
    for (uint32_t i = 0; i < n; i++) {
        pg_array_bytes(out, keys[i]);
    }
    CHECK(!out->failed);
}

/* Return the length of the array up to the end of its first @n keys. */
static size_t key_array_bytes(const struct buf *array, uint32_t n)
{
    size_t at = ARRAY_KEYS;
    for (uint32_t i = 0; i < n; i++) {
        at += 4 + (size_t)load_be32(array->data + at);
    }
    return at;
}

struct pg_load_request *pg_load_request_create(enum pg_load_kind kind, uint64_t token)
{
    struct pg_load_request *r = xcalloc(1, sizeof *r);
    r->kind = kind;
    r->token = token;
    list_init(&r->link);
    buf_init(&r->keys);
    return r;
}

static void load_request_set_identity(struct pg_load_request *r, const struct flush_identity *id)
{
    r->id = *id;
    uint32_t n = 1, group;
    for (group = id->group; group >= id->group_count; group = slot_origin(id->group_count, group)) {
        n++;
    }
    pg_array_begin(&r->lineage, PG_OID_INT4, n, false);
    for (group = id->group; group >= id->group_count; group = slot_origin(id->group_count, group)) {
        pg_array_int4(&r->lineage, group);
    }
    pg_array_int4(&r->lineage, group);
    CHECK(!r->lineage.failed);
}

struct pg_load_request *pg_load_request_keys(
    uint64_t token, const struct flush_identity *id, const struct bytes *keys, uint32_t n)
{
    CHECK(n <= LIMIT_REQUEST_KEYS);
    struct pg_load_request *r = pg_load_request_create(PG_LOAD_KEYS, token);
    load_request_set_identity(r, id);
    r->n = n;
    append_key_array(&r->keys, keys, n);
    return r;
}

struct pg_load_request *pg_load_request_list(
    uint64_t token, const struct flush_identity *id, const struct load_range *range)
{
    struct pg_load_request *r = pg_load_request_create(PG_LOAD_LIST, token);
    load_request_set_identity(r, id);
    r->keys_max = range->rows_max;
    r->first_len = range->first.len;
    buf_append(&r->keys, range->first.data, range->first.len);
    buf_append(&r->keys, range->last.data, range->last.len);
    CHECK(!r->keys.failed);
    return r;
}

struct pg_load_request *pg_load_request_expired(uint64_t token, struct expired_page page)
{
    struct pg_load_request *r = pg_load_request_create(PG_LOAD_EXPIRED, token);
    r->before_ms = page.before_ms;
    r->keys_max = page.keys_max;
    r->goes_on = page.goes_on;
    return r;
}

struct pg_load_request *pg_load_request_for_table(struct pg_load_request *r, const struct map *map)
{
    CHECK(map->def->broken == NULL);
    maps_ref(map->owner);
    r->map = map;
    return r;
}

void pg_load_request_free(struct pg_load_request *r)
{
    if (r->map != NULL) {
        maps_unref(r->map->owner);
    }
    buf_deinit(&r->lineage);
    buf_deinit(&r->keys);
    buf_deinit(&r->after);
    free(r);
}

struct bytes *pg_load_request_first_keys(const struct pg_load_request *r, uint32_t n)
{
    struct bytes *keys = xcalloc((size_t)n + 1, sizeof *keys);
    size_t at = ARRAY_KEYS;
    for (uint32_t i = 0; i < n; i++) {
        keys[i] = bytes_of(r->keys.data + at + 4, load_be32(r->keys.data + at));
        at += 4 + keys[i].len;
    }
    return keys;
}

void pg_load_request_prepare(struct pg_connection *c, const char *const *sql)
{
    static const Oid load[] = {
        PG_OID_INT4_ARRAY, PG_OID_UUID, PG_OID_INT4, PG_OID_BYTEA_ARRAY, PG_OID_INT4, PG_OID_INT4};
    static const Oid expired[] = {PG_OID_TIMESTAMPTZ, PG_OID_INT8, PG_OID_INT4, PG_OID_INT4, PG_OID_INT4,
        PG_OID_TIMESTAMPTZ, PG_OID_TID};
    static const Oid list[] = {
        PG_OID_INT4_ARRAY, PG_OID_UUID, PG_OID_INT4, PG_OID_BYTEA, PG_OID_BYTEA, PG_OID_INT4, PG_OID_INT8};
    static const Oid keys[] = {
        PG_OID_INT4_ARRAY, PG_OID_UUID, PG_OID_INT4, PG_OID_BYTEA, PG_OID_INT4, PG_OID_INT8};
    static const Oid limit[] = {PG_OID_TEXT}, table[] = {PG_OID_INT4};
    pg_connection_prepare(c, STATEMENT_LOAD, sql[SCHEMA_LOAD], load, 6);
    pg_connection_prepare(c, STATEMENT_LIST, sql[SCHEMA_LIST], list, 7);
    pg_connection_prepare(c, STATEMENT_KEYS, sql[SCHEMA_LIST_KEYS], keys, 6);
    pg_connection_prepare(c, STATEMENT_LIMIT, sql[SCHEMA_LIMIT_TIME], limit, 1);
    pg_connection_prepare(c, STATEMENT_EXPIRED, sql[SCHEMA_FIND_EXPIRED], expired, 7);
    pg_connection_prepare(c, STATEMENT_TABLE, sql[SCHEMA_BEGIN_TABLE_READ], table, 1);
}

void pg_load_request_begin_table(struct pg_connection *c, unsigned timeout_ms)
{
    struct pg_params ps = {.n = 0};
    pg_params_int4(&ps, timeout_ms);
    pg_connection_execute(c, STATEMENT_TABLE, &ps);
}

void pg_load_request_ask_for(struct pg_load_request *r, uint32_t keys_max)
{
    r->asked = r->n < keys_max ? r->n : keys_max;
    /* A load of a single key never leaves its value out. */
    uint32_t share = r->asked <= 1 ? UINT32_MAX : PG_LOAD_ANSWER_BYTES / r->asked;
    uint32_t largest = r->map != NULL ? LIMIT_VALUE_BYTES : LIMIT_LARGE_VALUE_BYTES;
    r->value_bytes_max = share < largest ? share : largest;
    r->fields_bytes_max = share < PG_LOAD_FIELDS_BYTES_MAX ? share : PG_LOAD_FIELDS_BYTES_MAX;
}

void pg_load_request_add_identity(const struct pg_load_request *r, struct pg_params *ps)
{
    pg_params_bytes(ps, PG_OID_INT4_ARRAY, buf_bytes(&r->lineage));
    pg_params_uuid(ps, r->id.cluster_id);
    pg_params_int4(ps, r->id.group_count);
}

static void load_request_send_keys(struct pg_load_request *r, struct pg_connection *c, uint32_t keys_max)
{
    pg_load_request_ask_for(r, keys_max);
    struct bytes keys = buf_bytes(&r->keys);
    if (r->asked < r->n) {
        store_be32(r->keys.data + ARRAY_COUNT, r->asked);
        keys.len = key_array_bytes(&r->keys, r->asked);
    }
    struct pg_params ps = {.n = 0};
    pg_load_request_add_identity(r, &ps);
    pg_params_bytes(&ps, PG_OID_BYTEA_ARRAY, keys);
    pg_params_int4(&ps, r->value_bytes_max);
    pg_params_int4(&ps, r->fields_bytes_max);
    pg_connection_execute(c, STATEMENT_LOAD, &ps);
    pg_connection_sync(c);
}

static void load_request_send_list(const struct pg_load_request *r, struct pg_connection *c)
{
    struct pg_params ps = {.n = 0};
    pg_load_request_add_identity(r, &ps);
    pg_params_bytes(&ps, PG_OID_BYTEA, bytes_of(r->keys.data, r->first_len));
    if (r->kind == PG_LOAD_LIST) {
        pg_params_bytes(&ps, PG_OID_BYTEA, bytes_of(r->keys.data + r->first_len, r->keys.len - r->first_len));
    }
    pg_params_int4(&ps, LIMIT_KEY_BYTES);
    pg_params_int8(&ps, r->keys_max);
    pg_connection_execute(c, r->kind == PG_LOAD_LIST ? STATEMENT_LIST : STATEMENT_KEYS, &ps);
    pg_connection_sync(c);
}

void pg_load_request_add_place(
    const struct pg_load_request *r, const struct pg_expired_place *last, struct pg_params *ps)
{
    static const struct pg_expired_place start = {.time = INT64_MIN}; /* -infinity */
    const struct pg_expired_place *after = r->goes_on && last->known ? last : &start;
    pg_params_time(ps, after->time);
    pg_params_bytes(ps, PG_OID_TID, bytes_of(after->ctid, sizeof after->ctid));
}

uint32_t pg_load_request_search_rows(const struct pg_load_request *r, const struct pg_expired_place *last)
{
    /* Fewer ties are cheap to read again; more rows would come near the search's time limit. */
    enum { TIES_MIN = 1000, ROWS_MAX = 32 * 1024 };
    if (!r->goes_on || !last->known || last->ties < TIES_MIN) {
        return r->keys_max;
    }
    uint64_t rows = last->ties < ROWS_MAX ? last->ties + r->keys_max : ROWS_MAX;
    if (rows * last->row_bytes > PG_LOAD_ANSWER_BYTES) {
        rows = PG_LOAD_ANSWER_BYTES / last->row_bytes;
    }
    return rows < r->keys_max ? r->keys_max : (uint32_t)(rows - rows % r->keys_max);
}

/* Count the rows at the end of @result that expire at @time. */
static int count_last_ties(const PGresult *result, int64_t time)
{
    int first = PQntuples(result);
    int64_t other;
    while (first > 0 && pg_result_int8(result, first - 1, PQnfields(result) - 2, &other) && other == time) {
        first--;
    }
    return PQntuples(result) - first;
}

void pg_load_request_note_place(
    const struct pg_load_request *r, const PGresult *result, struct pg_expired_place *last)
{
    const struct pg_expired_place before = *last;
    int row = PQntuples(result) - 1, columns = PQnfields(result);
    struct bytes ctid;
    last->known = row >= 0 && pg_result_int8(result, row, columns - 2, &last->time) &&
                  pg_result_bytes(result, row, columns - 1, &ctid) && ctid.len == sizeof last->ctid;
    if (last->known) {
        memcpy(last->ctid, ctid.data, ctid.len);
        last->row_bytes = PQresultMemorySize(result) / (size_t)(row + 1);
        last->ties = (uint64_t)count_last_ties(result, last->time);
        if (r->goes_on && before.known && before.time == last->time) {
            last->ties += before.ties;
        }
    }
}

/* The two statements are one implicit transaction. The sync ends it, and with it the time limit. */
void pg_load_request_send_search(const struct pg_load_request *r, struct pg_connection *c, const char *limit,
    const struct pg_expired_place *last)
{
    struct pg_params time_limit = {.n = 0}, ps = {.n = 0};
    pg_params_text(&time_limit, limit);
    pg_params_time(&ps, pg_time_from_unix_ms(r->before_ms));
    pg_params_int8(&ps, pg_load_request_search_rows(r, last));
    pg_params_int4(&ps, LIMIT_KEY_BYTES);
    pg_params_int4(&ps, LIMIT_LARGE_VALUE_BYTES);
    pg_params_int4(&ps, PG_LOAD_FIELDS_BYTES_MAX);
    pg_load_request_add_place(r, last, &ps);
    pg_connection_execute(c, STATEMENT_LIMIT, &time_limit);
    pg_connection_execute(c, STATEMENT_EXPIRED, &ps);
    pg_connection_sync(c);
}

void pg_load_request_send(struct pg_load_request *r, struct pg_connection *c, uint32_t keys_max)
{
    if (r->kind == PG_LOAD_KEYS) {
        load_request_send_keys(r, c, keys_max);
    } else {
        load_request_send_list(r, c);
    }
}

void pg_load_request_add_unsent(const struct pg_load_request *r, struct pg_load_answer *answer)
{
    if (r->asked == r->n) {
        return;
    }
    size_t at = key_array_bytes(&r->keys, r->asked);
    for (uint32_t i = r->asked; i < r->n; i++) {
        uint32_t len = load_be32(r->keys.data + at);
        pg_load_answer_add_later(answer, bytes_of(r->keys.data + at + 4, len));
        at += 4 + (size_t)len;
    }
}
