/* Look for two troubles of the server that cause no error on this connection (struct pg_checks): the server
 * is too full for a group's flush, or an old snapshot bloats the fence rows. Also read struct pg_counts.
 *
 * A group that gets no connection cannot free one, as other nodes may hold them all. So each
 * loader asks the server whether a flush is locked out, and disconnects if so. These
 * connections ask at random times, so that not all of them leave: once one has left, the server is no longer
 * full. */
#include <stdio.h>
#include <stdlib.h>

#include "flush/flush_error.h"
#include "flush/pg/pg_connection_internal.h"
#include "flush/pg/pg_result.h"
#include "flush/schema.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"

enum { SNAPSHOT_LOG_MS = 10 * 60 * 1000 }; /* the shortest time between two warnings */

struct pg_server_check {
    struct pg_connection *conn;
    const struct pg_connection_config *config;
    unsigned pending; /* statements that are not answered yet */
    bool forbidden;   /* the role may not run a check; repeating it would only fill the server's log */
    bool prepared;
    bool has_counts;    /* the schema is known to have wb.status_counts */
    bool counts_failed; /* the last time */
    uint64_t snapshot_due_ms;
    uv_timer_t timer;
};

static void server_check_ask(uv_timer_t *timer);

static void server_check_end_statement(struct pg_server_check *k)
{
    if (--k->pending == 0) {
        unsigned interval_ms = k->config->limits.check_interval_ms;
        uv_timer_start(
            &k->timer, server_check_ask, pg_connection_next_delay_ms(&interval_ms, interval_ms), 0);
    }
}

static void server_check_log(const struct pg_server_check *k, const struct flush_error *error)
{
    log_warn(k->config->logger, "database-check-failed", "sqlstate=%s message=\"%s\"", error->sqlstate,
        error->message);
}

/* ---- Counts ---- */

static void counts_send(struct pg_server_check *k);

static void counts_read_tables(const PGresult *result, struct pg_counts *c)
{
    for (int row = 0; row < PQntuples(result) && row <= MAPS_MAX; row++) {
        struct pg_table_counts *t = &c->tables[c->n_tables];
        struct bytes pids;
        if (pg_result_bytes(result, row, 8, &pids)) {
            snprintf(t->locking_pids, sizeof t->locking_pids, "%.*s", (int)pids.len, (const char *)pids.data);
        }
        if (pg_result_int8(result, row, 6, &t->map_id) && pg_result_int8(result, row, 7, &t->dropped)) {
            c->n_tables++;
        }
    }
}

static void counts_on_values(void *data, const PGresult *result)
{
    struct pg_server_check *k = data;
    struct pg_counts c = {
        .valid_until_ms = uv_now(k->config->loop) + 3 * (uint64_t)k->config->limits.check_interval_ms};
    k->has_counts = pg_result_int8(result, 0, 0, &c.dropped) && pg_result_int8(result, 0, 1, &c.in_doubt) &&
                    pg_result_int8(result, 0, 2, &c.changes) && pg_result_int8(result, 0, 3, &c.held_by);
    if (k->has_counts) {
        struct pg_site *site = k->config->site;
        struct bytes young, warning;
        if (!pg_result_bytes(result, 0, 4, &young) || !id_marks_decode(young, &site->young_ids)) {
            site->young_ids.n = 0;
        }
        if (pg_result_bytes(result, 0, 5, &warning)) {
            snprintf(c.sequence_warning, sizeof c.sequence_warning, "%.*s", (int)warning.len,
                (const char *)warning.data);
        }
        counts_read_tables(result, &c);
        site->counts = c;
    } else if (!k->counts_failed) {
        struct flush_error error;
        pg_result_error(result, "status_counts", &error);
        server_check_log(k, &error);
    }
    k->counts_failed = !k->has_counts;
    server_check_end_statement(k);
}

static void counts_on_presence(void *data, const PGresult *result)
{
    struct pg_server_check *k = data;
    if (pg_result_bool(result, 0, 0, &k->has_counts) && k->has_counts) {
        counts_send(k);
    }
    server_check_end_statement(k);
}

static void counts_send(struct pg_server_check *k)
{
    char *sql = schema_sql(k->has_counts ? SCHEMA_COUNTS : SCHEMA_HAS_COUNTS, k->config->checks.schema);
    const struct table_counts *tables = k->config->site->tables;
    struct pg_params ps = {.n = 0};
    if (k->has_counts) {
        pg_params_bool(&ps, tables != NULL && clock_boot_ms() < tables->locked_until_ms);
    }
    k->pending++;
    pg_connection_ask(k->conn, sql, &ps, k->has_counts ? counts_on_values : counts_on_presence, k);
    free(sql);
}

/* ---- Troubles ---- */

static void server_check_answered(struct pg_server_check *k, const PGresult *result)
{
    if (!pg_result_ok(result)) {
        struct flush_error error;
        pg_result_error(result, NULL, &error);
        server_check_log(k, &error);
        if (error.class == FLUSH_ERROR_HALT) {
            k->forbidden = true;
        }
    }
    server_check_end_statement(k);
}

static void server_check_on_crowded(void *data, const PGresult *result)
{
    struct pg_server_check *k = data;
    int32_t group;
    if (pg_result_int4(result, 0, 0, &group)) {
        struct flush_error error;
        flush_error_set(&error, FLUSH_ERROR_OUTAGE, SQLSTATE_NO_CONNECTION,
            "the database has no free connection, so this one gives way to the flush of group %d:"
            " raise max_connections, or the CONNECTION LIMIT of the role or database",
            group);
        pg_connection_fail(k->conn, &error);
    }
    server_check_answered(k, result);
}

static void server_check_on_snapshot(void *data, const PGresult *result)
{
    struct pg_server_check *k = data;
    struct bytes holder;
    int32_t age;
    if (pg_result_bytes(result, 0, 0, &holder) && pg_result_int4(result, 0, 1, &age)) {
        k->snapshot_due_ms = uv_now(k->config->loop) + SNAPSHOT_LOG_MS;
        log_warn(k->config->logger, "old-snapshot",
            "holder=\"%.*s\" transactions=%d message=\"it keeps PostgreSQL from removing old versions of the"
            " fence rows: loads and flushes get slower until it ends\"",
            (int)holder.len, (const char *)holder.data, age);
    }
    server_check_answered(k, result);
}

static void server_check_on_prepared(void *data, const PGresult *result)
{
    server_check_answered(data, result);
}

/* Planning these statements costs several times as much as running them. */
static void server_check_send(struct pg_server_check *k, enum schema_sql which,
    const struct pg_params *params, void (*cb)(void *data, const PGresult *result))
{
    const char *name = which == SCHEMA_CROWDED_OUT ? "wb_crowded_out" : "wb_old_snapshot";
    if (!k->prepared) {
        char *sql = schema_sql(which, SCHEMA_DEFAULT_NAME); /* these statements mention no schema */
        pg_connection_prepare(k->conn, name, sql, params->types, params->n);
        k->pending++;
        pg_connection_sync_to(k->conn, server_check_on_prepared, k);
        free(sql);
    }
    pg_connection_execute(k->conn, name, params);
    k->pending++;
    pg_connection_sync_to(k->conn, cb, k);
}

static void server_check_ask(uv_timer_t *timer)
{
    struct pg_server_check *k = timer->data;
    const struct pg_checks *checks = &k->config->checks;
    if (checks->schema != NULL && k->config->site != NULL) {
        counts_send(k);
    }
    if (k->forbidden) {
        return;
    }
    struct pg_params groups = {.n = 0};
    struct pg_cluster_size size = {checks->group_count, k->config->limits.flush_connections};
    if (checks->size != NULL) {
        size = *checks->size;
    }
    pg_params_int4(&groups, size.groups);
    pg_params_int4(&groups, size.flush_connections);
    server_check_send(k, SCHEMA_CROWDED_OUT, &groups, server_check_on_crowded);
    if (checks->schema != NULL && uv_now(k->config->loop) >= k->snapshot_due_ms) {
        struct pg_params schema = {.n = 0};
        pg_params_text(&schema, checks->schema);
        server_check_send(k, SCHEMA_OLD_SNAPSHOT, &schema, server_check_on_snapshot);
    }
    k->prepared = true;
}

struct pg_server_check *pg_server_check_start(
    struct pg_connection *c, const struct pg_connection_config *config)
{
    struct pg_server_check *k = xmalloc(sizeof *k);
    *k = (struct pg_server_check){.conn = c, .config = config};
    uv_timer_init(config->loop, &k->timer);
    k->timer.data = k;
    server_check_ask(&k->timer);
    return k;
}

static void server_check_on_closed(uv_handle_t *handle)
{
    free(handle->data);
}

void pg_server_check_close(struct pg_server_check *k)
{
    if (k != NULL) {
        uv_close((uv_handle_t *)&k->timer, server_check_on_closed);
    }
}
