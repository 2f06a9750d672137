/* Each call becomes a request:
 *
 *     waiting -> sent -> answered
 *        \         \--> failed, or waiting again if the session has ended
 *         \-----------> failed
 *
 * PostgreSQL answers in the order of sending. If no value fits in the answer to a load
 * (PG_LOAD_ANSWER_BYTES), or the server cannot convert a row to UTF-8, the loader sends the request again
 * with half of its keys, and reports the other keys in load_result.later. The loader keeps that smaller limit
 * for the next loads, and doubles the limit after each answer in which everything fits. */
#include "flush/pg/load/pg_loader.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/pg/load/pg_load_answer.h"
#include "flush/pg/load/pg_load_request.h"
#include "flush/pg/load/pg_loader_internal.h"
#include "flush/pg/pg_result.h"
#include "flush/schema.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "proto/base/list.h"

enum { BAD_ROWS_LOG_MS = 10000 }; /* the shortest time between two warnings about bad rows */

static void loader_on_report(uv_timer_t *timer);

/* ---- failed requests ---- */

void loader_fail_request(struct pg_loader *l, struct pg_load_request *r, const struct flush_error *error)
{
    r->error = *error;
    list_remove(&r->link);
    list_push_back(&l->failed, &r->link);
    if (!l->client.closing) {
        uv_timer_start(&l->report, loader_on_report, 0, 0);
    }
}

static void loader_fail_requests(struct pg_loader *l, struct list *requests, const struct flush_error *error)
{
    list_for_each (it, next, requests) {
        loader_fail_request(l, list_entry(it, struct pg_load_request, link), error);
    }
}

/* Fire the events of the requests in `failed`. Requests that fail during these events are reported in the
 * loop's next turn. */
static void loader_report_failed(struct pg_loader *l)
{
    struct list now;
    list_init(&now);
    list_splice_back(&now, &l->failed);
    for (struct list *node; (node = list_pop_front(&now)) != NULL;) {
        struct pg_load_request *r = list_entry(node, struct pg_load_request, link);
        enum pg_load_kind kind = r->kind;
        uint64_t token = r->token;
        struct flush_error error = r->error;
        pg_load_request_free(r);
        if (kind != PG_LOAD_EXPIRED) {
            l->events->load_failed(l->data, token, &error);
        } else {
            l->events->expired_found(l->data, token, NULL, 0);
        }
    }
}

static void loader_on_report(uv_timer_t *timer)
{
    loader_report_failed(timer->data);
}

/* ---- down and up ---- */

static void loader_disconnect(struct pg_loader *l)
{
    pg_client_disconnect(&l->client);
    l->set_up = false;
    loader_forget_tables(l);
    pg_watcher_disconnected(l->watcher);
}

void loader_go_down(struct pg_loader *l, const struct flush_error *error)
{
    loader_disconnect(l);
    if (l->state != LOADER_DOWN) {
        log_warn(l->client.config.logger, "loader-down", "class=%s sqlstate=%s message=\"%s\"",
            flush_error_class_name(error->class), error->sqlstate, error->message);
    }
    pg_watcher_log_failure(l->watcher, error);
    l->state = LOADER_DOWN;
    l->error = *error;
    loader_fail_requests(l, &l->sent, error);
    loader_fail_requests(l, &l->held, error);
    loader_fail_requests(l, &l->watching, error);
    loader_fail_requests(l, &l->waiting, error);
    pg_client_reconnect_later(&l->client);
}

/* The error is fatal, or the session has lost its prepared statements (26000). */
bool loader_error_ends_session(const PGresult *result, const struct flush_error *error)
{
    const char *severity = PQresultErrorField(result, PG_DIAG_SEVERITY_NONLOCALIZED);
    return severity == NULL || strcmp(severity, "ERROR") != 0 || strcmp(error->sqlstate, "26000") == 0;
}

/* A request is repeated only once, because the request itself may be what ends sessions. */
static void loader_repeat_requests(
    struct pg_loader *l, struct list *requests, const struct flush_error *error)
{
    list_for_each (it, next, requests) {
        struct pg_load_request *r = list_entry(it, struct pg_load_request, link);
        if (r->repeated) {
            loader_fail_request(l, r, error);
            continue;
        }
        r->repeated = true;
        r->limited = r->refused = false;
        list_remove(&r->link);
        list_push_back(&l->waiting, &r->link);
    }
}

void loader_lose_session(struct pg_loader *l, const struct flush_error *error)
{
    bool gave_way = strcmp(error->sqlstate, SQLSTATE_NO_CONNECTION) == 0;
    if (l->state != LOADER_UP || error->class == FLUSH_ERROR_HALT || gave_way) {
        loader_go_down(l, error);
        return;
    }
    log_info(l->client.config.logger, "loader-reconnects", "sqlstate=%s message=\"%s\"", error->sqlstate,
        error->message);
    loader_disconnect(l);
    l->state = LOADER_FIRST;
    loader_repeat_requests(l, &l->sent, error);
    loader_repeat_requests(l, &l->held, error);
    loader_repeat_requests(l, &l->watching, error);
    pg_client_reconnect_later(&l->client);
}

static void loader_go_down_damaged(struct pg_loader *l)
{
    struct flush_error error;
    flush_error_set(&error, FLUSH_ERROR_HALT, NULL,
        "table entry (key bytea, value bytea, version bigint, expires_at timestamptz,"
        " fields jsonb) or flush_state is not as this version makes it: do not change these tables by hand");
    loader_go_down(l, &error);
}

/* Disconnect from a standby: the next connection may reach another server of the DSN. */
void loader_go_down_in_recovery(struct pg_loader *l)
{
    struct flush_error error;
    flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL,
        "the server is a standby or still recovering: looking for a primary;"
        " check the address if it stays so");
    loader_go_down(l, &error);
}

static void loader_send_request(struct pg_loader *l, struct pg_load_request *r)
{
    if (r->map != NULL) {
        loader_add_table_request(l, r);
        return;
    }
    list_remove(&r->link);
    list_push_back(r->kind == PG_LOAD_CHANGES ? &l->watching : &l->sent, &r->link);
    if (r->kind == PG_LOAD_CHANGES) {
        pg_watcher_send(l->watcher, l->client.conn);
    } else if (r->kind == PG_LOAD_EXPIRED) {
        pg_load_request_send_search(r, l->client.conn, l->find_limit, &l->found);
    } else {
        pg_load_request_send(r, l->client.conn, l->keys_per_load);
    }
}

static void loader_on_ready(void *data)
{
    struct pg_loader *l = data;
    pg_load_request_prepare(l->client.conn, (const char *const *)l->sql);
    pg_connection_query(l->client.conn, l->sql[SCHEMA_IN_RECOVERY], NULL);
    pg_connection_sync(l->client.conn);
}

/* Call once the statements are prepared and the server has proved to be a primary. A mere connection is not
 * enough: the server may lack our tables, or be a standby. */
static void loader_go_up(struct pg_loader *l)
{
    log_info(l->client.config.logger, "loader-up", "backend=%d", pg_connection_backend_pid(l->client.conn));
    l->set_up = true;
    l->state = LOADER_UP;
    pg_client_reset_backoff(&l->client);
    list_for_each (it, next, &l->waiting) {
        loader_send_request(l, list_entry(it, struct pg_load_request, link));
    }
}

static void loader_on_setup_result(struct pg_loader *l, const PGresult *result)
{
    struct flush_error error;
    bool in_recovery = true;
    if (!pg_result_ok(result)) {
        pg_result_error(result, "load", &error);
        loader_go_down(l, &error);
        return;
    }
    if (PQresultStatus(result) == PGRES_COMMAND_OK) {
        return; /* the result of a prepare; the last result is that of SCHEMA_IN_RECOVERY */
    }
    if (!pg_result_bool(result, 0, 0, &in_recovery) || in_recovery) {
        loader_go_down_in_recovery(l);
    } else {
        loader_go_up(l);
    }
}

static void loader_on_lost(void *data, const struct flush_error *error)
{
    loader_lose_session(data, error);
}

/* ---- results of loads ---- */

void loader_key_as_hex(struct bytes key, char *out, size_t size)
{
    size_t at = (size_t)snprintf(out, size, "\\x");
    for (size_t i = 0; i < key.len && at + 3 <= size; i++) {
        at += (size_t)snprintf(out + at, size - at, "%02x", key.data[i]);
    }
}

static void loader_log_bad_rows(struct pg_loader *l, const struct load_result *result)
{
    if (result->bad_n == 0) {
        return;
    }
    uint64_t now_ms = clock_boot_ms();
    l->bad_rows += result->bad_n;
    if (l->bad_rows_logged_ms != 0 && now_ms - l->bad_rows_logged_ms < BAD_ROWS_LOG_MS) {
        return;
    }
    char text[136];
    loader_key_as_hex(result->bad[0], text, sizeof text);
    log_warn(l->client.config.logger, "row-not-ours",
        "count=%" PRIu64
        " key=%s key_bytes=%zu message=\"this row of table entry cannot be read (no value, one above %d"
        " bytes, fields that are empty or do not fit the type, or no version above 0):"
        " somebody wrote it by hand; correct or delete it\"",
        l->bad_rows, text, result->bad[0].len, LIMIT_LARGE_VALUE_BYTES);
    l->bad_rows = 0;
    l->bad_rows_logged_ms = now_ms;
}

bool loader_adapt_load_size(
    uint32_t *keys_per_load, const struct pg_load_request *r, const struct pg_load_answer *a)
{
    if (a->left_out == 0) {
        if (r->asked == *keys_per_load && *keys_per_load < LIMIT_REQUEST_KEYS) {
            *keys_per_load =
                *keys_per_load > LIMIT_REQUEST_KEYS / 2 ? LIMIT_REQUEST_KEYS : 2 * *keys_per_load;
        }
        return true;
    }
    if (a->absent + a->result.n + a->result.bad_n > 0) {
        return true;
    }
    CHECK(r->asked > 1); /* a single key may use the whole answer */
    *keys_per_load = *keys_per_load < r->asked / 2 ? *keys_per_load : r->asked / 2;
    return false;
}

/* The event `loaded` may close the loader. That is safe, because the loader is freed only later, from the
 * loop. */
static void loader_on_load_answer(struct pg_loader *l, struct pg_load_request *r, const PGresult *result)
{
    struct pg_load_answer answer;
    bool list = r->kind != PG_LOAD_KEYS;
    bool good;
    if (r->kind == PG_LOAD_LIST) {
        good = pg_list_answer_read(&answer, result);
    } else if (r->kind == PG_LOAD_LIST_KEYS) {
        good = pg_keys_answer_read(&answer, result, r->id.group_count);
    } else {
        good = pg_load_answer_read(
            &answer, result, r->asked, r->value_bytes_max, r->fields_bytes_max, r->n - r->asked);
    }
    if (!good) {
        loader_go_down_damaged(l);
    } else if (!list && !answer.result.in_recovery &&
               !loader_adapt_load_size(&l->keys_per_load, r, &answer)) {
        loader_send_request(l, r);
    } else {
        list_remove(&r->link);
        if (answer.result.in_recovery) {
            loader_go_down_in_recovery(l);
        } else {
            loader_log_bad_rows(l, &answer.result);
        }
        pg_load_request_add_unsent(r, &answer);
        l->events->loaded(l->data, r->token, &answer.result);
        pg_load_request_free(r);
    }
    pg_load_answer_deinit(&answer);
}

/* Handle a row that the server cannot send, because another application has written text that cannot be
 * converted to UTF-8. Load half as many keys each time, until the bad key fails alone. Other loads are not
 * affected, as each load ends with a sync. */
static void loader_on_row_error(
    struct pg_loader *l, struct pg_load_request *r, const struct flush_error *error)
{
    if (r->asked <= 1) {
        loader_fail_request(l, r, error);
        return;
    }
    l->keys_per_load = l->keys_per_load < r->asked / 2 ? l->keys_per_load : r->asked / 2;
    loader_send_request(l, r);
}

static void loader_on_load_result(struct pg_loader *l, struct pg_load_request *r, const PGresult *result)
{
    struct flush_error error;
    if (pg_result_ok(result)) {
        loader_on_load_answer(l, r, result);
        return;
    }
    pg_result_error(result, "load", &error);
    if (error.class == FLUSH_ERROR_ROW) {
        loader_on_row_error(l, r, &error);
    } else if (loader_error_ends_session(result, &error)) {
        loader_lose_session(l, &error);
    } else {
        loader_go_down(l, &error);
    }
}

/* ---- results of searches for expired rows ---- */

static void loader_log_find_error(struct pg_loader *l, struct pg_load_request *r, const PGresult *result)
{
    struct flush_error error;
    if (r->refused) {
        return; /* the second result only repeats that the first was an error */
    }
    r->refused = true;
    pg_result_error(result, "expired rows", &error);
    if (!l->find_error_logged) {
        l->find_error_logged = true;
        log_warn(l->client.config.logger, "find-expired-failed", "class=%s sqlstate=%s message=\"%s\"",
            flush_error_class_name(error.class), error.sqlstate, error.message);
    }
}

static void loader_finish_find(
    struct pg_loader *l, struct pg_load_request *r, const struct bytes *keys, uint32_t n)
{
    uint64_t token = r->token;
    list_remove(&r->link);
    pg_load_request_free(r);
    l->events->expired_found(l->data, token, keys, n);
}

/* Handle one of the two results of a search. A failed search affects no load, because syncs separate it from
 * the loads. */
static void loader_on_find_result(struct pg_loader *l, struct pg_load_request *r, const PGresult *result)
{
    bool good = pg_result_ok(result);
    if (!good) {
        loader_log_find_error(l, r, result);
    }
    if (!r->limited) {
        r->limited = true;
        return;
    }
    if (!good) {
        loader_finish_find(l, r, NULL, 0);
        return;
    }
    struct bytes *keys;
    uint32_t n;
    bool in_recovery;
    l->find_error_logged = false;
    if (!pg_expired_answer_read(result, &keys, &n, &in_recovery)) {
        loader_go_down_damaged(l);
        return;
    }
    if (in_recovery) {
        loader_go_down_in_recovery(l); /* this also ends the search */
    } else {
        pg_load_request_note_place(r, result, &l->found);
        loader_finish_find(l, r, keys, n);
    }
    free(keys);
}

static void loader_on_result(void *data, PGresult *result)
{
    struct pg_loader *l = data;
    if (!l->set_up) {
        loader_on_setup_result(l, result);
    } else {
        CHECK(!list_empty(&l->sent)); /* pg_connection gives each statement one result */
        struct pg_load_request *r = list_entry(l->sent.next, struct pg_load_request, link);
        if (r->map != NULL) {
            loader_on_table_result(l, r, result);
        } else if (r->kind != PG_LOAD_EXPIRED) {
            loader_on_load_result(l, r, result);
        } else {
            loader_on_find_result(l, r, result);
        }
    }
    PQclear(result);
}

/* ---- changes by others ---- */

/* An error of the watcher's statements does not concern loads, unless the session has lost its prepared
 * statements. */
static void loader_on_changes(
    void *data, const struct changes_answer *answer, const struct flush_error *error)
{
    struct pg_loader *l = data;
    CHECK(!list_empty(&l->watching));
    struct pg_load_request *r = list_entry(l->watching.next, struct pg_load_request, link);
    if (answer == NULL && strcmp(error->sqlstate, "26000") == 0) {
        loader_lose_session(l, error);
        return;
    }
    if (answer == NULL) {
        loader_fail_request(l, r, error);
        return;
    }
    list_remove(&r->link);
    l->events->loaded(l->data, r->token, &(struct load_result){.changes = answer});
    pg_load_request_free(r);
}

static void loader_on_notified(void *data, const char *channel, const char *payload)
{
    struct pg_loader *l = data;
    if (pg_watcher_on_notified(l->watcher, channel, payload) && l->events->changes_notified != NULL) {
        l->events->changes_notified(l->data);
    }
}

/* ---- create and close ---- */

/* The requests that pg_loader_close has failed get their events here, because the timer `report` is
 * closed. */
static void loader_free(void *owner)
{
    struct pg_loader *l = owner;
    loader_report_failed(l);
    for (int i = 0; i < SCHEMA_SQL_COUNT; i++) {
        free(l->sql[i]);
    }
    pg_watcher_destroy(l->watcher);
    free(l);
}

static const struct pg_connection_events connection_events = {
    .ready = loader_on_ready,
    .result = loader_on_result,
    .notified = loader_on_notified,
    .lost = loader_on_lost,
};

static void loader_add_request(struct pg_loader *l, struct pg_load_request *r)
{
    CHECK(!l->client.closing);
    if (l->state == LOADER_DOWN) {
        struct flush_error error;
        flush_error_set(&error, FLUSH_ERROR_OUTAGE, l->error.sqlstate, "%s", l->error.message);
        loader_fail_request(l, r, &error);
        return;
    }
    list_push_back(&l->waiting, &r->link);
    if (l->state == LOADER_UP) {
        loader_send_request(l, r);
    } else if (l->state == LOADER_IDLE) {
        l->state = LOADER_FIRST;
        pg_client_connect(&l->client);
    }
}

static void loader_load(
    void *loader, uint64_t token, const struct flush_identity *id, const struct bytes *keys, uint32_t n)
{
    loader_add_request(loader, pg_load_request_keys(token, id, keys, n));
}

static void loader_find_expired(void *loader, uint64_t token, struct expired_page page)
{
    loader_add_request(loader, pg_load_request_expired(token, page));
}

static void loader_list(
    void *loader, uint64_t token, const struct flush_identity *id, const struct load_range *range)
{
    loader_add_request(loader, pg_load_request_list(token, id, range));
}

static void loader_list_keys(
    void *loader, uint64_t token, const struct flush_identity *id, struct bytes first, uint32_t rows_max)
{
    struct pg_load_request *r =
        pg_load_request_list(token, id, &(struct load_range){.first = first, .rows_max = rows_max});
    r->kind = PG_LOAD_LIST_KEYS;
    loader_add_request(loader, r);
}

static void loader_read_changes(void *loader, uint64_t token, const struct changes_question *question)
{
    struct pg_loader *l = loader;
    CHECK(list_empty(&l->watching));
    pg_watcher_set_question(l->watcher, question);
    loader_add_request(l, pg_load_request_create(PG_LOAD_CHANGES, token));
}

static void loader_load_table(void *loader, uint64_t token, const struct flush_identity *id,
    const struct map *map, const struct bytes *keys, uint32_t n)
{
    loader_add_request(loader, pg_load_request_for_table(pg_load_request_keys(token, id, keys, n), map));
}

static void loader_find_expired_in_table(
    void *loader, uint64_t token, const struct map *map, struct expired_page page)
{
    struct pg_load_request *r = pg_load_request_expired(token, page);
    loader_add_request(loader, pg_load_request_for_table(r, map));
}

static void loader_list_table(void *loader, uint64_t token, const struct flush_identity *id,
    const struct map *map, struct bytes after, uint32_t rows_max)
{
    struct bytes parts[MAP_KEY_FIELDS_MAX];
    struct load_range range = {.first = after, .rows_max = rows_max};
    struct pg_load_request *r = pg_load_request_for_table(pg_load_request_list(token, id, &range), map);
    if (after.len == 0 || map_split_key(map, after, parts)) {
        loader_add_request(loader, r);
        return;
    }
    struct flush_error error;
    flush_error_set(&error, FLUSH_ERROR_ROW, NULL,
        "%s: the listing cannot continue behind a key of another mapping: start it again",
        map->def->sql_table);
    loader_fail_request(loader, r, &error);
}

static void loader_load_members(void *loader, uint64_t token, const struct flush_identity *id,
    const struct map *map, const struct bytes *keys, uint32_t n, struct bytes after, uint32_t rows_max)
{
    CHECK(n > 0 && rows_max > 0 && (after.data == NULL || n == 1));
    struct pg_load_request *r = pg_load_request_for_table(pg_load_request_keys(token, id, keys, n), map);
    r->kind = PG_LOAD_MEMBERS;
    r->rows_max = rows_max;
    buf_append(&r->after, after.data, after.len);
    CHECK(!r->after.failed);
    loader_add_request(loader, r);
}

const struct loader_ops pg_loader_ops = {.load = loader_load,
    .find_expired = loader_find_expired,
    .list = loader_list,
    .list_keys = loader_list_keys,
    .read_changes = loader_read_changes,
    .load_table = loader_load_table,
    .find_expired_in_table = loader_find_expired_in_table,
    .list_table = loader_list_table,
    .load_members = loader_load_members};

struct pg_loader *pg_loader_create(
    uv_loop_t *loop, const struct pg_loader_config *config, const struct loader_events *events, void *data)
{
    const char *schema = config->schema == NULL ? SCHEMA_DEFAULT_NAME : config->schema;
    if (!schema_name_valid(schema)) {
        return NULL;
    }
    struct pg_loader *l = xcalloc(1, sizeof *l);
    char name[64];
    /* By this name, the functions of every schema version tell whether the node watches. */
    snprintf(name, sizeof name, "wbcache node=%" PRIu64 " %sloads", config->node_id,
        config->watch.watches ? "watch " : "");
    for (int i = 0; i < SCHEMA_SQL_COUNT; i++) {
        l->sql[i] = schema_sql((enum schema_sql)i, schema);
    }
    const struct pg_connection_config connection = {.loop = loop,
        .dsn = config->dsn,
        .site = config->site,
        .application_name = name,
        .setup_sql = l->sql[SCHEMA_LOAD_SETUP],
        .limits = config->limits,
        .checks = {.group_count = config->group_count, .size = config->size, .schema = schema},
        .rule = {.servers = config->servers, .schema = schema, .loads = true},
        .logger = config->logger};
    pg_client_init(&l->client, &connection, &connection_events, l, loader_free);
    unsigned limit_ms = config->limits.statement_timeout_ms;
    if (limit_ms == 0 || limit_ms > PG_LOADER_FIND_TIMEOUT_MS) {
        limit_ms = PG_LOADER_FIND_TIMEOUT_MS;
    }
    snprintf(l->find_limit, sizeof l->find_limit, "%ums", limit_ms);
    l->events = events;
    l->data = data;
    pg_client_set_backoff(&l->client, config->backoff_min_ms, config->backoff_max_ms);
    l->keys_per_load = LIMIT_REQUEST_KEYS;
    list_init(&l->waiting);
    list_init(&l->sent);
    list_init(&l->failed);
    list_init(&l->held);
    list_init(&l->watching);
    l->watcher = pg_watcher_create(&config->watch, schema, config->logger, loader_on_changes, l);
    list_init(&l->tables);
    pg_client_init_timer(&l->client, &l->lock_retry);
    pg_client_init_timer(&l->client, &l->report);
    return l;
}

void pg_loader_close(struct pg_loader *l, void (*cb)(void *data), void *data)
{
    struct flush_error error;
    flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL, "the node is shutting down");
    loader_disconnect(l);
    pg_client_close(&l->client, cb, data);
    loader_fail_requests(l, &l->waiting, &error);
    loader_fail_requests(l, &l->sent, &error);
    loader_fail_requests(l, &l->held, &error);
    loader_fail_requests(l, &l->watching, &error);
}

void pg_loader_wake(struct pg_loader *l)
{
    pg_client_reconnect_now(&l->client);
}

void pg_loader_rest(struct pg_loader *l)
{
    if (l->state == LOADER_UP && list_empty(&l->sent) && list_empty(&l->held) && list_empty(&l->watching)) {
        loader_disconnect(l);
        l->state = LOADER_IDLE;
    }
}

void pg_loader_follow_servers(struct pg_loader *l)
{
    pg_client_follow_servers(&l->client);
}
