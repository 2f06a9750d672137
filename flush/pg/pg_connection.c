/* libpq in pipeline mode returns results in the order of sending, without saying which statement they answer.
 * So the connection keeps a queue of the answers that it expects. With the queue it separates the owner's
 * results from those of its own checks, and detects an answer that arrives out of order. */
#include "flush/pg/pg_connection.h"

#include <inttypes.h>
#include <openssl/ssl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/pg/pg_connection_internal.h"
#include "flush/pg/pg_dial.h"
#include "flush/pg/pg_identify.h"
#include "flush/pg/pg_link.h"
#include "flush/pg/pg_result.h"
#include "flush/sql_qualify.h"
#include "proto/base/alloc.h"
#include "proto/base/buf.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "proto/base/list.h"

enum connection_state {
    CONNECTION_CONNECTING,
    CONNECTION_SETTING_UP, /* results are those of checks and settings, not the owner's */
    CONNECTION_READY,
    CONNECTION_FAILED, /* `lost` has fired or will fire */
    CONNECTION_CLOSED  /* by the owner; some handles may still be open */
};

/* An answer that the server still has to send. A question is a statement of pg_connection_ask. */
enum { EXPECT_RESULT, EXPECT_SYNC, EXPECT_QUESTION_RESULT, EXPECT_QUESTION_SYNC };

/* A call of pg_connection_ask. */
struct question {
    struct list link; /* in pg_connection.questions */
    void (*cb)(void *data, const PGresult *result);
    void *data;
    PGresult *result; /* kept until the sync */
};

/* How often the server checks, while it runs a statement or waits for a lock, that this client still
 * exists. */
#define CLIENT_CHECK_MS "2000"

enum {
    LINK_CHECK_MS = 1000, /* between two looks at the link while an answer is due */
    SILENCE_MS = 3000,    /* a longer wait for an answer is a reason to look for another server */
};

struct pg_connection {
    struct pg_connection_config config; /* its texts are owned; no limit is 0 */
    const struct pg_connection_events *events;
    void *data;
    enum connection_state state;
    struct pg_dial *dial; /* NULL unless connecting */
    struct pg_pooler_check *pooler_check;
    struct pg_server_check *server_check;
    struct list site_link; /* in pg_site.connections, or in no list */
    struct list questions; /* oldest first */
    PGconn *conn;
    struct flush_server server;
    bool read_only;
    bool pooled;
    unsigned link_timeout_ms; /* for pg_link_is_dead */
    uint64_t quiet_since_ms;  /* while an answer is due: when the wait began, by the loop's clock */
    /* NULL if the socket is not polled; on the heap, as each descriptor needs a new handle. */
    uv_poll_t *poll;
    int poll_events; /* what `poll` waits for */
    /* Runs while an answer is due. Also started with a delay of 0, to fire `lost` or to call
     * connection_process() from the loop. */
    uv_timer_t timer;
    bool process_due;         /* the timer calls connection_process() */
    unsigned handles;         /* libuv handles that have not finished closing */
    struct buf expected;      /* a byte for each statement and sync without an answer, oldest first */
    bool optional;            /* during connection setup: an error in the current pipeline is tolerated */
    struct flush_error error; /* valid in state CONNECTION_FAILED */
    void (*close_cb)(void *data);
    void *close_data;
};

static void connection_on_timer(uv_timer_t *timer);
static void connection_on_socket(uv_poll_t *poll, int status, int events);

/* ---- the configuration ---- */

struct pg_connection_config pg_connection_config_copy(const struct pg_connection_config *from)
{
    struct pg_connection_config copy = *from;
    copy.dsn = xstrdup(from->dsn);
    copy.application_name = xstrdup(from->application_name);
    copy.setup_sql = from->setup_sql == NULL ? NULL : xstrdup(from->setup_sql);
    copy.checks.schema = from->checks.schema == NULL ? NULL : xstrdup(from->checks.schema);
    copy.rule.schema = from->rule.schema == NULL ? NULL : xstrdup(from->rule.schema);
    return copy;
}

void pg_connection_config_free(struct pg_connection_config *copy)
{
    free((void *)(uintptr_t)copy->dsn); /* the field is const for configurations that only borrow the text */
    free((void *)(uintptr_t)copy->application_name);
    free((void *)(uintptr_t)copy->setup_sql);
    free((void *)(uintptr_t)copy->checks.schema);
    free((void *)(uintptr_t)copy->rule.schema);
}

/* ---- the site ---- */

void pg_site_init(struct pg_site *site, const char *dsn)
{
    *site = (struct pg_site){.dsn = xstrdup(dsn)};
    list_init(&site->connections);
}

void pg_site_deinit(struct pg_site *site)
{
    free(site->dsn);
}

bool pg_site_uses_pooler(const struct pg_site *site)
{
    list_for_each (it, next, &site->connections) {
        if (list_entry(it, struct pg_connection, site_link)->pooled) {
            return true;
        }
    }
    return false;
}

void pg_site_leave_pooler(struct pg_site *site)
{
    struct flush_error error;
    flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL,
        "the pooler gives out no new sessions, as during its PAUSE, so this session was ended");
    list_for_each (it, next, &site->connections) {
        struct pg_connection *c = list_entry(it, struct pg_connection, site_link);
        if (c->pooled) {
            pg_connection_fail(c, &error);
        }
    }
}

static bool connection_is_silent(const struct pg_connection *c)
{
    return c->state == CONNECTION_READY && c->expected.len > 0 && c->config.memory != NULL &&
           uv_now(c->config.loop) >= c->quiet_since_ms + SILENCE_MS;
}

bool pg_site_find_silent(const struct pg_site *site, struct pg_dial_memory *start)
{
    list_for_each (it, next, &site->connections) {
        const struct pg_connection *c = list_entry(it, struct pg_connection, site_link);
        if (connection_is_silent(c)) {
            if (start != NULL) {
                pg_dial_begin_at(start, c->config.memory, uv_now(c->config.loop));
            }
            return true;
        }
    }
    return false;
}

/* Whether the writable server @found can have taken the place of @old: it is a promoted standby, or has
 * started from the same files. A server with another system identifier is no sign of a failover. */
static bool server_replaces(struct flush_server found, struct flush_server old)
{
    if (server_id_is_start(found.id) || server_id_is_start(old.id)) {
        return found.started_s != old.started_s;
    }
    return found.id.system == old.id.system &&
           (found.id.timeline != old.id.timeline || found.started_s != old.started_s);
}

void pg_site_leave_silent(struct pg_site *site, const struct pg_connection *probe)
{
    uint64_t now_ms = uv_now(probe->config.loop);
    list_for_each (it, next, &site->connections) {
        struct pg_connection *c = list_entry(it, struct pg_connection, site_link);
        if (connection_is_silent(c) && !probe->read_only && server_replaces(probe->server, c->server)) {
            struct flush_error error;
            flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL,
                "the database has not answered for %" PRIu64 " ms, and another server is the primary now",
                now_ms - c->quiet_since_ms);
            pg_connection_fail(c, &error);
            pg_dial_begin_at(c->config.memory, probe->config.memory, now_ms);
        }
    }
}

/* ---- handles ---- */

static void question_free(struct question *q)
{
    list_remove(&q->link);
    PQclear(q->result);
    free(q);
}

static void connection_on_handle_closed(struct pg_connection *c)
{
    c->handles--;
    if (c->handles == 0 && c->state == CONNECTION_CLOSED) {
        void (*cb)(void *data) = c->close_cb;
        void *data = c->close_data;
        list_for_each (it, next, &c->questions) {
            question_free(list_entry(it, struct question, link));
        }
        pg_connection_config_free(&c->config);
        buf_deinit(&c->expected);
        free(c);
        if (cb != NULL) {
            cb(data);
        }
    }
}

static void connection_on_timer_closed(uv_handle_t *handle)
{
    connection_on_handle_closed(handle->data);
}

static void connection_on_poll_closed(uv_handle_t *handle)
{
    struct pg_connection *c = handle->data;
    free(handle);
    connection_on_handle_closed(c);
}

static void connection_stop_polling(struct pg_connection *c)
{
    if (c->poll != NULL) {
        uv_close((uv_handle_t *)c->poll, connection_on_poll_closed);
        c->poll = NULL;
    }
}

/* Update the loop's clock first: libpq may have blocked since the loop read it. */
static void connection_set_timer(struct pg_connection *c, unsigned delay_ms)
{
    uv_update_time(c->config.loop);
    uv_timer_start(&c->timer, connection_on_timer, delay_ms, 0);
}

/* ---- failing and closing ---- */

void pg_connection_fail(struct pg_connection *c, const struct flush_error *error)
{
    if (c->state == CONNECTION_FAILED || c->state == CONNECTION_CLOSED) {
        return;
    }
    if (c->state == CONNECTION_SETTING_UP) {
        pg_dial_avoid_last(&c->config);
    }
    if (c->config.site != NULL && strcmp(error->sqlstate, SQLSTATE_NO_CONNECTION) == 0) {
        c->config.site->refused_ms = uv_now(c->config.loop);
    }
    c->error = *error;
    c->state = CONNECTION_FAILED;
    connection_stop_polling(c);
    connection_set_timer(c, 0);
}

static void connection_fail_by_libpq(struct pg_connection *c, const char *what)
{
    struct flush_error error;
    const char *detail = PQerrorMessage(c->conn);
    flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL, "%s: %s", what,
        detail[0] == '\0' ? "the connection is gone" : detail);
    pg_connection_fail(c, &error);
}

void pg_connection_close(struct pg_connection *c)
{
    if (c != NULL) {
        pg_connection_close_then(c, NULL, NULL);
    }
}

void pg_connection_close_then(struct pg_connection *c, void (*cb)(void *data), void *data)
{
    CHECK(c->state != CONNECTION_CLOSED);
    c->state = CONNECTION_CLOSED;
    c->close_cb = cb;
    c->close_data = data;
    list_remove(&c->site_link);
    connection_stop_polling(c); /* before libpq closes the descriptor */
    PQfinish(c->conn);
    c->conn = NULL;
    uv_close((uv_handle_t *)&c->timer, connection_on_timer_closed);
    /* The dial and the checks are not counted in c->handles: their handles close in the same turn of the loop
     * as the timer. */
    pg_dial_cancel(c->dial);
    pg_pooler_check_close(c->pooler_check);
    pg_server_check_close(c->server_check);
}

/* ---- polling the socket ---- */

static void connection_poll(struct pg_connection *c, int events)
{
    int fd = PQsocket(c->conn);
    if (c->poll != NULL && events == c->poll_events) {
        return; /* uv_poll_start would make two system calls, even for the same events */
    }
    if (c->poll == NULL) {
        uv_poll_t *poll = xmalloc(sizeof *poll);
        int rc = uv_poll_init(c->config.loop, poll, fd);
        if (rc != 0) {
            free(poll);
            struct flush_error error;
            flush_error_set(
                &error, FLUSH_ERROR_OUTAGE, NULL, "cannot watch the database's socket: %s", uv_strerror(rc));
            pg_connection_fail(c, &error);
            return;
        }
        poll->data = c;
        c->poll = poll;
        c->handles++;
    }
    c->poll_events = events;
    uv_poll_start(c->poll, events, connection_on_socket);
}

static bool session_is_open(const struct pg_connection *c)
{
    return c->state == CONNECTION_SETTING_UP || c->state == CONNECTION_READY;
}

/* Whether OpenSSL holds input that libpq has not fetched. libpq may read only 8 KiB of a TLS record of 16
 * KiB, and no socket event announces the rest. PostgreSQL sends no such records, but proxies do. */
static bool connection_has_decrypted_input(const struct pg_connection *c)
{
    const SSL *ssl = PQsslStruct(c->conn, "OpenSSL");
    return ssl != NULL && SSL_pending(ssl) > 0;
}

/* Write what libpq has buffered, and poll for writability if some of it remains. A failed write does not fail
 * the connection: the server's last messages must still be read, and reading will detect the end. */
static void connection_flush(struct pg_connection *c)
{
    bool more = PQflush(c->conn) == 1;
    bool bad = PQstatus(c->conn) == CONNECTION_BAD;
    if (bad) {
        connection_stop_polling(c); /* UNTESTED: libpq has closed the socket under our handle */
    } else {
        connection_poll(c, UV_READABLE | (more ? UV_WRITABLE : 0));
    }
    /* Process buffered input by the timer: when a write fails or would block, PQflush also reads, and no
     * socket event will announce that input. */
    bool results = more && c->state == CONNECTION_READY && c->expected.len > 0 && !PQisBusy(c->conn);
    if (session_is_open(c) && (bad || results || connection_has_decrypted_input(c))) {
        c->process_due = true;
        connection_set_timer(c, 0);
    }
}

/* Set the timer for the next look at the link, or for the deadline of the answer if that comes first. Returns
 * false if the deadline has passed. */
static bool connection_wait_for_answer(struct pg_connection *c)
{
    const struct pg_limits *limits = &c->config.limits;
    unsigned limit_ms = c->state == CONNECTION_READY ? limits->answer_timeout_ms : limits->connect_timeout_ms;
    uint64_t waited_ms = uv_now(c->config.loop) - c->quiet_since_ms;
    if (waited_ms >= limit_ms) {
        return false;
    }
    uint64_t left_ms = limit_ms - waited_ms;
    uv_timer_start(&c->timer, connection_on_timer, left_ms < LINK_CHECK_MS ? left_ms : LINK_CHECK_MS, 0);
    return true;
}

/* Call when something has arrived, or the first answer becomes due. */
static void connection_restart_answer_timer(struct pg_connection *c)
{
    if (c->expected.len > 0) {
        uv_update_time(c->config.loop);
        c->quiet_since_ms = uv_now(c->config.loop);
        connection_wait_for_answer(c);
    } else {
        uv_timer_stop(&c->timer);
    }
}

/* ---- connecting ---- */

void pg_connection_set_up(struct pg_connection *c, bool pooled)
{
    c->pooled = pooled;
    if (c->config.site != NULL) {
        list_push_back(&c->config.site->connections, &c->site_link);
    }
    if (c->config.checks.group_count > 0) {
        c->server_check = pg_server_check_start(c, &c->config);
    }
    /* Without client_connection_check_interval, a backend whose client has gone keeps its locks until its
     * statement ends. The setting needs PostgreSQL 14 and is not supported on every platform. It gets a
     * pipeline of its own, so that its failure does not abort the other settings. */
    c->optional = true;
    pg_connection_query(c,
        "SELECT CASE WHEN pg_catalog.current_setting('client_connection_check_interval', true) IS NOT NULL"
        " THEN pg_catalog.set_config('client_connection_check_interval', '" CLIENT_CHECK_MS "ms', false) END",
        NULL);
    pg_connection_sync(c);
    /* These settings are not sent as options of the startup message: poolers refuse unknown options, and the
     * settings must override those of the DSN and the role. A flushed write must survive a crash of the
     * server, so synchronous_commit = off is changed to on; any other value is kept.
     * connection_on_notice needs warnings. The last two limits would end a healthy session. */
    int version = PQserverVersion(c->conn);
    char sql[1024];
    snprintf(sql, sizeof sql,
        "SELECT pg_catalog.set_config('lock_timeout', '%ums', false),"
        " pg_catalog.set_config('statement_timeout', '%ums', false),"
        " pg_catalog.set_config('idle_in_transaction_session_timeout', '%ums', false),"
        " pg_catalog.set_config('synchronous_commit', CASE WHEN now = 'off' THEN 'on' ELSE now END, false),"
        " pg_catalog.set_config('client_min_messages', 'notice', false)%s%s"
        " FROM pg_catalog.current_setting('synchronous_commit') AS now",
        c->config.limits.lock_timeout_ms, c->config.limits.statement_timeout_ms,
        c->config.limits.idle_in_transaction_ms,
        version >= 140000 ? ", pg_catalog.set_config('idle_session_timeout', '0', false)" : "",
        version >= 170000 ? ", pg_catalog.set_config('transaction_timeout', '0', false)" : "");
    pg_connection_query(c, sql, NULL);
    if (c->config.setup_sql != NULL) {
        pg_connection_query(c, c->config.setup_sql, NULL);
    }
    pg_connection_sync(c);
}

/* If somebody cancels a COMMIT that waits for a synchronous standby, the COMMIT succeeds with a warning,
 * although only the primary may have the transaction. The warning has no SQLSTATE of its own, and its text
 * depends on the server's language. Failing makes the owner ask again, in a transaction that waits too. */
static void connection_on_notice(void *data, const PGresult *notice)
{
    struct pg_connection *c = data;
    const char *function = PQresultErrorField(notice, PG_DIAG_SOURCE_FUNCTION);
    log_debug(c->config.logger, "database-notice", "message=\"%s\"", PQresultErrorMessage(notice));
    if (function != NULL && strcmp(function, "SyncRepWaitForLSN") == 0) {
        struct flush_error error;
        flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL,
            "a COMMIT was interrupted while it waited for a synchronous standby, and does not count yet");
        pg_connection_fail(c, &error);
    }
}

static void connection_on_dialed(void *data, const struct pg_dial_result *result)
{
    struct pg_connection *c = data;
    c->dial = NULL;
    c->conn = result->conn;
    c->server = result->server;
    c->read_only = result->read_only;
    c->link_timeout_ms = pg_link_take_timeout(PQsocket(c->conn));
    if (c->conn == NULL) {
        pg_connection_fail(c, &result->error);
    } else if (PQsetnonblocking(c->conn, 1) != 0 || PQenterPipelineMode(c->conn) != 1) {
        connection_fail_by_libpq(c, "cannot use the connection");
    } else if (c->config.bare) {
        c->state = CONNECTION_READY;
        c->events->ready(c->data);
    } else {
        c->state = CONNECTION_SETTING_UP;
        PQsetNoticeReceiver(c->conn, connection_on_notice, c);
        c->pooler_check = pg_pooler_check_start(c, &c->config, result->dsn);
    }
}

unsigned pg_connection_next_delay_ms(unsigned *backoff_ms, unsigned max_ms)
{
    uint32_t random;
    random_bytes(&random, sizeof random);
    unsigned half = *backoff_ms / 2;
    unsigned delay_ms = half + random % (*backoff_ms - half + 1);
    *backoff_ms = *backoff_ms > max_ms / 2 ? max_ms : *backoff_ms * 2;
    return delay_ms;
}

static unsigned limit_or_default(unsigned value, unsigned fallback)
{
    return value == 0 ? fallback : value;
}

struct pg_limits pg_limits_with_defaults(const struct pg_limits *given)
{
    struct pg_limits limits = {
        .connect_timeout_ms = limit_or_default(given->connect_timeout_ms, 5000),
        .lock_timeout_ms = limit_or_default(given->lock_timeout_ms, 5000),
        .statement_timeout_ms = limit_or_default(given->statement_timeout_ms, 30000),
        .idle_in_transaction_ms = limit_or_default(given->idle_in_transaction_ms, 15000),
        .tcp_user_timeout_ms = limit_or_default(given->tcp_user_timeout_ms, 10000),
        .check_interval_ms = limit_or_default(given->check_interval_ms, 5000),
        .flush_connections = limit_or_default(given->flush_connections, INT32_MAX),
    };
    unsigned cancelled_ms = limits.statement_timeout_ms + 5000;
    limits.answer_timeout_ms =
        limit_or_default(given->answer_timeout_ms, cancelled_ms > 45000 ? cancelled_ms : 45000);
    return limits;
}

struct pg_connection *pg_connection_open(
    const struct pg_connection_config *config, const struct pg_connection_events *events, void *data)
{
    struct pg_connection *c = xcalloc(1, sizeof *c);
    struct pg_connection_config current = *config;
    if (config->site != NULL) {
        current.dsn = config->site->dsn;
    }
    c->config = pg_connection_config_copy(&current);
    c->events = events;
    c->data = data;
    c->config.limits = pg_limits_with_defaults(&config->limits);
    list_init(&c->questions);
    list_init(&c->site_link);
    c->state = CONNECTION_CONNECTING;
    buf_init(&c->expected);
    uv_timer_init(c->config.loop, &c->timer);
    c->timer.data = c;
    c->handles = 1;
    c->dial = pg_dial_start(&c->config, connection_on_dialed, c);
    return c;
}

/* ---- results ---- */

static void connection_on_setting_result(struct pg_connection *c, PGresult *result)
{
    bool synced = PQresultStatus(result) == PGRES_PIPELINE_SYNC;
    if (synced && c->optional) {
        c->optional = false;
    } else if (synced) {
        c->state = CONNECTION_READY;
        c->events->ready(c->data);
    } else if (!pg_result_ok(result)) {
        struct flush_error error;
        pg_result_error(result, "cannot set up the session", &error);
        if (!c->optional || error.class == FLUSH_ERROR_OUTAGE) {
            pg_connection_fail(c, &error);
        }
    }
    PQclear(result);
}

/* Fail the connection because a statement's result arrived where a sync was expected, or the reverse. Going
 * on would give a statement the answer to another. This happens, for example, if the server sends a last
 * error between the result of a COMMIT and its sync, and closes the session. */
static void connection_fail_unexpected_result(struct pg_connection *c, PGresult *result)
{
    struct flush_error error;
    ExecStatusType status = PQresultStatus(result);
    if (status == PGRES_PIPELINE_SYNC || pg_result_ok(result)) {
        flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL,
            "the database, or a pooler before it, gave an answer out of turn (%s)", PQresStatus(status));
    } else {
        pg_result_error(result, "the session", &error);
    }
    PQclear(result);
    pg_connection_fail(c, &error);
}

static void connection_on_question_result(struct pg_connection *c, PGresult *result)
{
    struct question *q = list_entry(c->questions.next, struct question, link);
    if (q->result != NULL) {
        PQclear(result); /* this is the result of the sync */
        q->cb(q->data, q->result);
        question_free(q);
        return;
    }
    q->result = result;
    if (!pg_result_ok(result)) {
        struct flush_error error;
        pg_result_error(result, "the session", &error);
        const char *severity = PQresultErrorField(result, PG_DIAG_SEVERITY_NONLOCALIZED);
        if (error.class == FLUSH_ERROR_OUTAGE && (severity == NULL || strcmp(severity, "ERROR") != 0)) {
            /* Fail now, with the server's message: the sync may never be answered. */
            pg_connection_fail(c, &error);
        }
    }
}

static void connection_on_result(struct pg_connection *c, PGresult *result)
{
    uint8_t due = c->expected.data[0];
    bool sync_is_due = due == EXPECT_SYNC || due == EXPECT_QUESTION_SYNC;
    buf_consume(&c->expected, 1);
    if (sync_is_due != (PQresultStatus(result) == PGRES_PIPELINE_SYNC)) {
        connection_fail_unexpected_result(c, result);
    } else if (due == EXPECT_QUESTION_RESULT || due == EXPECT_QUESTION_SYNC) {
        connection_on_question_result(c, result);
    } else if (c->state == CONNECTION_SETTING_UP) {
        connection_on_setting_result(c, result);
    } else if (PQresultStatus(result) == PGRES_PIPELINE_SYNC) {
        PQclear(result);
        if (c->events->synced != NULL) {
            c->events->synced(c->data);
        }
    } else {
        c->events->result(c->data, result);
    }
}

/* Pass on the results that are complete. In pipeline mode libpq returns a NULL after each statement's
 * result, and none after a sync's. PQisBusy parses the input, so a notice may fail the connection there. */
static void connection_read_results(struct pg_connection *c)
{
    unsigned nulls = 0;
    while (session_is_open(c) && c->expected.len > 0 && !PQisBusy(c->conn) && session_is_open(c)) {
        PGresult *result = PQgetResult(c->conn);
        if (result != NULL) {
            nulls = 0;
            connection_on_result(c, result);
        } else if (++nulls > 2) {
            break; /* libpq has no result; PQstatus says whether the connection has ended */
        }
    }
}

static void connection_read_notifications(struct pg_connection *c)
{
    PGnotify *n;
    while (c->state == CONNECTION_READY && (n = PQnotifies(c->conn)) != NULL) {
        if (c->events->notified != NULL) {
            c->events->notified(c->data, n->relname, n->extra);
        }
        PQfreemem(n);
    }
}

void pg_connection_check_server(struct pg_connection *c)
{
    struct flush_error error;
    if (session_is_open(c) && !pg_identify_admits(&c->config.rule, c->server.id, &error)) {
        pg_connection_fail(c, &error);
    }
}

/* Read, pass on what has arrived, and write. Events may close @c, but only the loop frees it. */
static void connection_process(struct pg_connection *c)
{
    bool readable;
    do {
        readable = PQconsumeInput(c->conn) == 1;
    } while (readable && connection_has_decrypted_input(c));
    if (PQsocket(c->conn) < 0) {
        /* UNTESTED: stop before an event can reuse the closed descriptor's number. */
        connection_stop_polling(c);
    }
    pg_connection_check_server(c);
    connection_read_results(c); /* even after a failure: the result of a COMMIT may have arrived before it */
    if (!session_is_open(c)) {
        return;
    }
    if (c->expected.len == 0) {
        (void)PQisBusy(c->conn); /* parses notices, and the error with which a server closes a session */
    }
    connection_read_notifications(c);
    if (!session_is_open(c)) {
        return;
    }
    if (!readable || PQstatus(c->conn) == CONNECTION_BAD) {
        connection_fail_by_libpq(c, "lost the connection to the database");
        return;
    }
    c->process_due = false;
    connection_restart_answer_timer(c);
    connection_flush(c);
}

static void connection_on_socket(uv_poll_t *poll, int status, int events)
{
    struct pg_connection *c = poll->data;
    (void)events;
    if (status < 0) {
        connection_stop_polling(c); /* libuv has stopped the handle */
    }
    connection_process(c);
}

static void connection_on_timer(uv_timer_t *timer)
{
    struct pg_connection *c = timer->data;
    if (c->state == CONNECTION_FAILED) {
        struct flush_error error = c->error; /* a copy, because `lost` may close @c */
        c->events->lost(c->data, &error);
        return;
    }
    if (c->process_due && session_is_open(c)) {
        connection_process(c);
        return;
    }
    struct flush_error error;
    if (pg_link_is_dead(PQsocket(c->conn), c->link_timeout_ms)) {
        flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL,
            "lost the connection to the database: its host has acknowledged nothing for %u ms",
            c->link_timeout_ms);
    } else if (connection_wait_for_answer(c)) {
        return;
    } else if (c->state == CONNECTION_READY) {
        flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL, "the database has not answered for %u ms",
            c->config.limits.answer_timeout_ms);
    } else {
        flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL,
            "the database could not be connected to within %u ms: it accepts the login, but does not answer"
            " (as a pooler without a free connection does)",
            c->config.limits.connect_timeout_ms);
    }
    pg_connection_fail(c, &error);
}

/* ---- sending ---- */

/* Add @answer to the queue of expected answers. @ok is the result of libpq's call to send; if it is 0, the
 * connection fails instead. */
static void connection_expect(struct pg_connection *c, uint8_t answer, int ok)
{
    if (!ok) {
        connection_fail_by_libpq(c, "cannot send to the database");
        return;
    }
    buf_append_u8(&c->expected, answer);
    CHECK(!c->expected.failed);
    if (c->expected.len == 1) {
        connection_restart_answer_timer(c);
    }
}

static const struct pg_params no_params = {.n = 0};

void pg_connection_query(struct pg_connection *c, const char *sql, const struct pg_params *params)
{
    if (!session_is_open(c)) {
        return; /* `lost` will fire */
    }
    const struct pg_params *ps = params == NULL ? &no_params : params;
    char *qualified = sql_qualify(sql);
    connection_expect(c, EXPECT_RESULT,
        PQsendQueryParams(c->conn, qualified, ps->n, ps->types, ps->values, ps->lengths, ps->formats, 1));
    free(qualified);
}

void pg_connection_prepare(
    struct pg_connection *c, const char *name, const char *sql, const Oid *types, int n)
{
    if (!session_is_open(c)) {
        return;
    }
    char *qualified = sql_qualify(sql);
    connection_expect(c, EXPECT_RESULT, PQsendPrepare(c->conn, name, qualified, n, types));
    free(qualified);
}

void pg_connection_execute(struct pg_connection *c, const char *name, const struct pg_params *params)
{
    if (!session_is_open(c)) {
        return;
    }
    const struct pg_params *ps = params == NULL ? &no_params : params;
    connection_expect(
        c, EXPECT_RESULT, PQsendQueryPrepared(c->conn, name, ps->n, ps->values, ps->lengths, ps->formats, 1));
}

void pg_connection_request_results(struct pg_connection *c)
{
    if (session_is_open(c) && !PQsendFlushRequest(c->conn)) {
        connection_fail_by_libpq(c, "cannot send to the database");
    }
}

void pg_connection_sync(struct pg_connection *c)
{
    if (!session_is_open(c)) {
        return;
    }
    connection_expect(c, EXPECT_SYNC, PQpipelineSync(c->conn));
    if (session_is_open(c)) {
        connection_flush(c);
    }
}

void pg_connection_ask(struct pg_connection *c, const char *sql, const struct pg_params *params,
    void (*cb)(void *data, const PGresult *result), void *data)
{
    pg_connection_query(c, sql, params);
    pg_connection_sync_to(c, cb, data);
}

void pg_connection_sync_to(
    struct pg_connection *c, void (*cb)(void *data, const PGresult *result), void *data)
{
    pg_connection_sync(c);
    if (session_is_open(c)) {
        c->expected.data[c->expected.len - 2] = EXPECT_QUESTION_RESULT;
        c->expected.data[c->expected.len - 1] = EXPECT_QUESTION_SYNC;
        struct question *q = xmalloc(sizeof *q);
        *q = (struct question){.cb = cb, .data = data};
        list_push_back(&c->questions, &q->link);
    }
}

struct flush_server pg_connection_server(const struct pg_connection *c)
{
    return c->server;
}

const struct pg_limits *pg_connection_limits(const struct pg_connection *c)
{
    return &c->config.limits;
}

int pg_connection_backend_pid(const struct pg_connection *c)
{
    return c->conn == NULL ? 0 : PQbackendPID(c->conn);
}
