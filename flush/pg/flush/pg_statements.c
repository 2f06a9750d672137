#include "flush/pg/flush/pg_statements.h"

#include "flush/flush_quarantine.h"
#include "flush/pg/pg_result.h"
#include "flush/pg/pg_time.h"

void pg_send_advance(struct pg_connection *c, const struct pg_holder *holder, uint64_t predecessor,
    uint64_t batch, const struct flush_heartbeat *heartbeat)
{
    struct pg_params ps = {.n = 0};
    pg_params_int4(&ps, holder->id.group);
    pg_params_uuid(&ps, holder->id.cluster_id);
    pg_params_int4(&ps, holder->id.group_count);
    pg_params_int8(&ps, holder->epoch);
    pg_params_int8(&ps, holder->lock);
    pg_params_int8(&ps, predecessor);
    pg_params_int8(&ps, batch);
    if (heartbeat->fresh_as_of_us == 0) {
        pg_params_null(&ps, PG_OID_TIMESTAMPTZ);
    } else {
        pg_params_time(&ps, pg_time_from_unix_us(heartbeat->fresh_as_of_us));
    }
    pg_params_int8(&ps, heartbeat->quarantined);
    pg_params_int8(&ps, heartbeat->lost);
    pg_params_bool(&ps, heartbeat->recovering);
    if (heartbeat->progress.batch == 0) {
        pg_connection_execute(c, PG_STATEMENT_ADVANCE, &ps);
        return;
    }
    uint8_t room[PROGRESS_BYTES_MAX];
    pg_params_bytes(&ps, PG_OID_BYTEA, progress_encode(&heartbeat->progress, room));
    pg_connection_query(c, holder->advance_sql, &ps); /* an acquire cannot prepare what older schemas lack */
}

static void add_upserts(struct pg_params *ps, const struct flush_batch *b)
{
    pg_params_bytes(ps, PG_OID_BYTEA_ARRAY, buf_bytes(&b->keys));
    pg_params_bytes(ps, PG_OID_BYTEA_ARRAY, buf_bytes(&b->values));
    pg_params_bytes(ps, PG_OID_INT8_ARRAY, buf_bytes(&b->versions));
    pg_params_bytes(ps, PG_OID_TIMESTAMPTZ_ARRAY, buf_bytes(&b->expires));
}

static void send_on_entry(struct pg_connection *c, const struct pg_holder *holder, const char *name,
    enum schema_sql sql, const struct pg_params *ps)
{
    if (holder->unprepared != NULL) {
        pg_connection_query(c, holder->unprepared[sql], ps);
    } else {
        pg_connection_execute(c, name, ps);
    }
}

void pg_send_delete(struct pg_connection *c, const struct pg_holder *holder, const struct pg_params *ps)
{
    send_on_entry(c, holder, PG_STATEMENT_DELETE, SCHEMA_DELETE, ps);
}

void pg_send_upsert(struct pg_connection *c, const struct pg_holder *holder, const struct pg_params *ps)
{
    if (ps->n == 4) { /* only strings: a simpler statement, which costs less */
        send_on_entry(c, holder, PG_STATEMENT_UPSERT, SCHEMA_UPSERT, ps);
    } else if (ps->n == 6) {
        pg_connection_query(c, holder->insert_sql, ps);
    } else if (holder->typed_sql == NULL) {
        send_on_entry(c, holder, PG_STATEMENT_UPSERT_HASHES, SCHEMA_UPSERT_HASHES, ps);
    } else { /* not prepared, because an acquire prepares before it knows the schema's version */
        pg_connection_query(c, holder->typed_sql, ps);
    }
}

int pg_send_rows(struct pg_connection *c, const struct pg_holder *holder, const struct flush_batch *b)
{
    int n = 0;
    if (b->upserts > 0) {
        struct pg_params ps = {.n = 0};
        add_upserts(&ps, b);
        if (b->hashes > 0 || b->news.len > 0) {
            pg_params_bytes(&ps, PG_OID_BYTEA_ARRAY, buf_bytes(&b->fields));
        }
        if (b->news.len > 0) {
            pg_params_bytes(&ps, PG_OID_BOOL_ARRAY, buf_bytes(&b->news));
        }
        pg_send_upsert(c, holder, &ps);
        n++;
    }
    if (b->deletes > 0) {
        struct pg_params ps = {.n = 0};
        pg_params_bytes(&ps, PG_OID_BYTEA_ARRAY, buf_bytes(&b->deleted));
        pg_send_delete(c, holder, &ps);
        n++;
    }
    return n;
}

int pg_send_isolating(
    struct pg_connection *c, const struct flush_batch *b, const char *immediate, const char *refusals)
{
    struct pg_params ps = {.n = 0};
    add_upserts(&ps, b);
    pg_params_bytes(&ps, PG_OID_BYTEA_ARRAY, buf_bytes(&b->fields));
    pg_params_bytes(&ps, PG_OID_BYTEA_ARRAY, buf_bytes(&b->deleted));
    pg_params_text(&ps, refusals);
    pg_connection_query(c, immediate, NULL);
    pg_connection_execute(c, PG_STATEMENT_ISOLATE, &ps);
    return 2;
}

int pg_send_quarantine(
    struct pg_connection *c, const struct pg_holder *holder, const struct flush_quarantine *copy)
{
    if (copy == NULL) {
        return 0;
    }
    struct flush_quarantine_arrays a;
    struct pg_params ps = {.n = 0};
    flush_quarantine_init(&a, copy);
    pg_params_int4(&ps, holder->id.group);
    pg_params_bytes(&ps, PG_OID_BYTEA_ARRAY, buf_bytes(&a.keys));
    pg_connection_execute(c, PG_STATEMENT_QUARANTINE_DELETE, &ps);
    pg_params_bytes(&ps, PG_OID_BOOL_ARRAY, buf_bytes(&a.deleted));
    pg_params_bytes(&ps, PG_OID_BYTEA_ARRAY, buf_bytes(&a.values));
    pg_params_bytes(&ps, PG_OID_INT4_ARRAY, buf_bytes(&a.value_bytes));
    pg_params_bytes(&ps, PG_OID_INT8_ARRAY, buf_bytes(&a.versions));
    pg_params_bytes(&ps, PG_OID_TEXT_ARRAY, buf_bytes(&a.sqlstates));
    pg_params_bytes(&ps, PG_OID_TEXT_ARRAY, buf_bytes(&a.messages));
    pg_params_bytes(&ps, PG_OID_INT4_ARRAY, buf_bytes(&a.attempts));
    pg_params_bytes(&ps, PG_OID_TIMESTAMPTZ_ARRAY, buf_bytes(&a.since));
    pg_params_bytes(&ps, PG_OID_TIMESTAMPTZ_ARRAY, buf_bytes(&a.refused_at));
    pg_params_bytes(&ps, PG_OID_BYTEA_ARRAY, buf_bytes(&a.fields));
    pg_connection_execute(c, PG_STATEMENT_QUARANTINE, &ps);
    int n = 2;
    if (holder->sums_sql != NULL && copy->n > 0) {
        struct pg_params sums = {.n = 0};
        pg_params_bytes(&sums, PG_OID_BYTEA_ARRAY, buf_bytes(&a.keys));
        pg_params_bytes(&sums, PG_OID_BYTEA_ARRAY, buf_bytes(&a.sums));
        pg_params_bytes(&sums, PG_OID_TEXT_ARRAY, buf_bytes(&a.types));
        pg_connection_query(c, holder->sums_sql, &sums);
        n++;
    }
    flush_quarantine_deinit(&a);
    return n;
}

void pg_send_resting(struct pg_connection *c, const struct pg_fence *fence, const struct flush_shared *shared)
{
    enum { NUMBERS = 8, COLUMNS = 10 }; /* the first NUMBERS columns are int8, the rest timestamptz */
    struct buf arrays[COLUMNS] = {{0}};
    for (int k = 0; k < COLUMNS; k++) {
        pg_array_begin(&arrays[k], k < NUMBERS ? PG_OID_INT8 : PG_OID_TIMESTAMPTZ, shared->n, k >= NUMBERS);
    }
    struct flush_identity id = fence->id;
    for (uint32_t i = 0; i < shared->n; i++) {
        const struct flush_resting *r = &shared->rows[i];
        id.group = r->group;
        const int64_t row[COLUMNS] = {r->group, (int64_t)r->term, (int64_t)r->epoch, (int64_t)r->last_batch,
            (int64_t)r->heartbeat.quarantined, (int64_t)r->heartbeat.lost, r->heartbeat.recovering,
            (int64_t)pg_fence_lock(fence->schema, &id), r->server_us, r->heartbeat.fresh_as_of_us};
        for (int k = 0; k < COLUMNS; k++) {
            if (k >= NUMBERS && row[k] == 0) {
                pg_array_null(&arrays[k]);
            } else {
                pg_array_int8(&arrays[k], k < NUMBERS ? row[k] : pg_time_from_unix_us(row[k]));
            }
        }
    }
    struct pg_params ps = {.n = 0};
    pg_params_uuid(&ps, id.cluster_id);
    pg_params_int4(&ps, id.group_count);
    for (int k = 0; k < COLUMNS; k++) {
        CHECK(!arrays[k].failed);
        pg_params_bytes(
            &ps, k < NUMBERS ? PG_OID_INT8_ARRAY : PG_OID_TIMESTAMPTZ_ARRAY, buf_bytes(&arrays[k]));
    }
    pg_connection_query(c, fence->sql[SCHEMA_CONFIRM_RESTING], &ps);
    for (int k = 0; k < COLUMNS; k++) {
        buf_deinit(&arrays[k]);
    }
}

void pg_read_resting(const PGresult *result, struct flush_shared *shared)
{
    for (int i = 0; i < PQntuples(result); i++) {
        int64_t place, started;
        if (pg_result_int8(result, i, 0, &place) && pg_result_int8(result, i, 1, &started) && place >= 1 &&
            place <= shared->n) {
            shared->rows[place - 1].confirmed = true;
            shared->server_us = pg_time_to_unix_us(started);
        }
    }
}
