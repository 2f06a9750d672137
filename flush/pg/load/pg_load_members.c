/* A load_page.after is AFTER_MARK and the text of the page's last member, or is only AFTER_NOTHING: the
 * collection is to be loaded from its start, but alone. */
#include "flush/pg/load/pg_load_members.h"

#include <stdlib.h>

#include "flush/pg/load/pg_load_table.h"
#include "flush/pg/pg_result.h"
#include "flush/tables/table_read.h"
#include "proto/base/alloc.h"

#define AFTER_MARK    ">"
#define AFTER_NOTHING "^"

bool pg_load_members_continues(const struct pg_load_request *r)
{
    return r->after.len > 0 && r->after.data[0] == AFTER_MARK[0];
}

/* ---- Parameters ---- */

void pg_load_members_prepare(
    const struct pg_load_request *r, struct pg_connection *c, const char *name, const char *fence)
{
    Oid types[PG_PARAMS_MAX] = {PG_OID_INT4_ARRAY, PG_OID_UUID, PG_OID_INT4, PG_OID_INT4, PG_OID_INT4};
    int n = 5;
    for (uint32_t i = 0; i < table_read_members_arrays(r->map); i++) {
        types[n++] = PG_OID_TEXT_ARRAY;
    }
    if (pg_load_members_continues(r)) {
        types[n++] = PG_OID_TEXT;
    }
    char *sql = table_read_members_sql(r->map, fence, pg_load_members_continues(r), r->single);
    pg_connection_prepare(c, name, sql, types, n);
    free(sql);
}

void pg_load_members_send(struct pg_load_request *r, struct pg_connection *c, const char *name)
{
    pg_load_request_ask_for(r, r->single ? 1 : r->n);
    uint32_t n = r->unreadable ? 0 : r->asked, n_arrays = table_read_members_arrays(r->map);
    struct buf arrays[MAP_KEY_FIELDS_MAX] = {0};
    struct pg_params ps = {.n = 0};
    pg_load_request_add_identity(r, &ps);
    pg_params_int4(&ps, r->rows_max);
    pg_params_int4(&ps, r->value_bytes_max);
    pg_load_table_add_keys(r, n, arrays, n_arrays, &ps);
    if (pg_load_members_continues(r)) {
        pg_params_bytes(&ps, PG_OID_TEXT, bytes_of(r->after.data + 1, r->after.len - 1));
    }
    pg_connection_execute(c, name, &ps);
    for (uint32_t k = 0; k < n_arrays; k++) {
        buf_deinit(&arrays[k]);
    }
}

/* ---- The result ---- */

/* The elements of an array of one dimension that have not been read yet (pg_array.h). */
struct elements {
    struct bytes rest;
    uint32_t n;
};

/* An array that is NULL has no elements. */
static struct elements elements_of(const PGresult *result, int row, int column)
{
    struct bytes array;
    if (!pg_result_bytes(result, row, column, &array) || array.len < PG_ARRAY_HEADER_BYTES) {
        return (struct elements){0};
    }
    struct bytes rest = bytes_of(array.data + PG_ARRAY_HEADER_BYTES, array.len - PG_ARRAY_HEADER_BYTES);
    return (struct elements){.rest = rest, .n = load_be32(array.data + 12)};
}

/* The data of *@out is NULL for SQL's NULL. Returns false if the array ends too early. */
static bool elements_next(struct elements *e, struct bytes *out)
{
    if (e->rest.len < 4) {
        return false;
    }
    uint32_t len = load_be32(e->rest.data);
    *out = len == UINT32_MAX ? bytes_of(NULL, 0) : bytes_of(e->rest.data + 4, len);
    if (out->len > e->rest.len - 4) {
        return false;
    }
    e->rest = bytes_of(e->rest.data + 4 + out->len, e->rest.len - 4 - out->len);
    return true;
}

/* Read row @i of the @result, which is that of the collection @key, into @page. The members go to @room. */
static bool members_read_page(struct pg_load_answer *a, const struct pg_load_request *r,
    const PGresult *result, int i, struct bytes key, struct field *room, struct load_page *page)
{
    const struct map *map = r->map;
    struct elements names = elements_of(result, i, TABLE_MEMBERS_NAMES);
    struct elements texts = elements_of(result, i, TABLE_MEMBERS_TEXTS);
    size_t before_member = key.len + (map->def->braced ? sizeof "{}:" : sizeof ":") - 1;
    struct field row = {.value = bytes_from_text("")};
    bool fits;
    if (!pg_result_bool(result, i, TABLE_MEMBERS_FIT, &fits)) {
        return false;
    }
    if (!fits && r->value_bytes_max < LIMIT_VALUE_BYTES) {
        return true; /* the page stays as it is: to be loaded alone */
    }
    *page = (struct load_page){.members = room, .too_large = !fits};
    for (uint32_t k = 0; k < names.n; k++) {
        if (!elements_next(&names, &row.name) || (texts.n > 0 && !elements_next(&texts, &row.value))) {
            return false;
        }
        if (row.name.data != NULL && row.value.data != NULL &&
            before_member + row.name.len <= LIMIT_KEY_BYTES &&
            map_is_key_text(map, map->n_keys - 1, row.name)) {
            room[page->n++] = row;
        }
    }
    /* NULLs come last, in a column that has just lost its NOT NULL. */
    if (names.n == r->rows_max && row.name.data != NULL) {
        struct buf *after = &a->built[a->n_built++];
        buf_append_u8(after, AFTER_MARK[0]);
        buf_append(after, row.name.data, row.name.len);
        CHECK(!after->failed);
        page->after = buf_bytes(after);
    }
    return true;
}

bool pg_load_members_read(struct pg_load_answer *a, const struct pg_load_request *r, const PGresult *result)
{
    int n = r->unreadable ? 0 : (int)r->asked;
    size_t n_members = 0;
    *a = (struct pg_load_answer){0};
    pg_load_answer_reserve(a, r->n, 0);
    if (!pg_load_answer_read_fence(result, &a->result) || (n > 0 && PQntuples(result) != n)) {
        return false;
    }
    for (int i = 0; i < n; i++) {
        uint32_t rows = elements_of(result, i, TABLE_MEMBERS_NAMES).n;
        if (rows > r->rows_max) {
            return false;
        }
        n_members += rows;
    }
    a->members = xmalloc((n_members + 1) * sizeof *a->members);
    a->result.pages = a->pages = xmalloc(r->n * sizeof *a->pages);
    for (uint32_t i = 0; i < r->n; i++) {
        a->pages[i] = (struct load_page){.members = a->members, .after = bytes_from_text(AFTER_NOTHING)};
    }
    struct bytes *keys = pg_load_request_first_keys(r, r->n);
    struct field *room = a->members;
    bool good = true;
    for (int i = 0; good && i < n; i++) {
        int64_t number;
        good = pg_result_int8(result, i, TABLE_READ_NUMBER, &number) && number >= 1 && number <= n &&
               members_read_page(a, r, result, i, keys[number - 1], room, &a->pages[number - 1]);
        room += elements_of(result, i, TABLE_MEMBERS_NAMES).n;
    }
    free(keys);
    return good;
}
