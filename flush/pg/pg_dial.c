#include "flush/pg/pg_dial.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/pg/pg_connect_error.h"
#include "flush/pg/pg_dsn.h"
#include "flush/pg/pg_identify.h"
#include "proto/base/alloc.h"
#include "proto/cannot_connect.h"
#include "proto/resolve/name_lookup.h"

enum { MEMORY_MS = 60000 };

/* One pass through a list of @n items, which starts at item @first and wraps around. @begun items were tried
 * or are being tried. */
struct round {
    size_t n, first, begun;
};

struct pg_dial {
    const struct pg_connection_config *config;
    void (*cb)(void *data, const struct pg_dial_result *result);
    void *data;
    struct pg_dial_memory memory; /* a copy of config->memory; zero if there is none, or if it has expired */
    struct pg_dsn_host *hosts;
    char (*addresses)[PG_DIAL_ADDRESS_BYTES]; /* of the current host; one empty text for a unix socket */
    struct round host, address;
    struct name_lookup *lookup; /* NULL unless the current host is being resolved */
    char *dsn;                  /* of the current attempt */
    PGconn *conn;
    struct flush_server server; /* of the current attempt */
    bool read_only;             /* likewise */
    struct {
        PGconn *conn;
        char *dsn;
        struct flush_server server;
    } fallback; /* the first read-only server that was admitted */
    uv_poll_t *poll;
    uv_timer_t timer;         /* the attempt's deadline; or started with 0, for the next step */
    bool waited;              /* an attempt has timed out, or a name could not be resolved */
    struct flush_error error; /* the joined errors of all attempts so far */
};

static void dial_next(uv_timer_t *timer);
static void dial_on_socket(uv_poll_t *poll, int status, int events);

static size_t round_current(const struct round *r)
{
    return (r->first + r->begun - 1) % r->n;
}

static const struct pg_dsn_host *dial_host(const struct pg_dial *d)
{
    return &d->hosts[round_current(&d->host)];
}

static const char *dial_address(const struct pg_dial *d)
{
    return d->addresses[round_current(&d->address)];
}

/* ---- ending ---- */

static void dial_on_poll_closed(uv_handle_t *handle)
{
    free(handle);
}

static void dial_stop_polling(struct pg_dial *d)
{
    if (d->poll != NULL) {
        uv_close((uv_handle_t *)d->poll, dial_on_poll_closed);
        d->poll = NULL;
    }
}

static void dial_hang_up(struct pg_dial *d)
{
    dial_stop_polling(d); /* before libpq closes the descriptor */
    PQfinish(d->conn);
    d->conn = NULL;
}

static void dial_on_timer_closed(uv_handle_t *handle)
{
    struct pg_dial *d = handle->data;
    pg_dsn_hosts_free(d->hosts, d->host.n);
    free(d->addresses);
    free(d->dsn);
    free(d->fallback.dsn);
    free(d);
}

void pg_dial_cancel(struct pg_dial *d)
{
    if (d != NULL) {
        name_lookup_cancel(d->lookup);
        dial_hang_up(d);
        PQfinish(d->fallback.conn);
        uv_close((uv_handle_t *)&d->timer, dial_on_timer_closed);
    }
}

static void dial_finish(struct pg_dial *d)
{
    struct pg_dial_result result = {.conn = d->conn, .dsn = d->dsn, .server = d->server};
    if (d->conn == NULL && d->fallback.conn != NULL) {
        result = (struct pg_dial_result){.conn = d->fallback.conn,
            .dsn = d->fallback.dsn,
            .server = d->fallback.server,
            .read_only = true};
        d->fallback.conn = NULL;
    }
    flush_error_set(
        &result.error, d->error.class, d->error.sqlstate, CANNOT_CONNECT ": %s", d->error.message);
    d->conn = NULL;
    pg_dial_cancel(d);
    d->cb(d->data, &result);
}

static void dial_remember(const struct pg_dial *d)
{
    struct pg_dial_memory *m = d->config->memory;
    if (m == NULL) {
        return;
    }
    m->host = round_current(&d->host);
    memcpy(m->address, dial_address(d), sizeof m->address);
    m->avoid = false;
    if (d->waited) {
        m->until_ms = uv_now(d->config->loop) + MEMORY_MS;
    }
}

void pg_dial_avoid_last(const struct pg_connection_config *config)
{
    if (config->memory != NULL) {
        config->memory->avoid = true;
        config->memory->until_ms = uv_now(config->loop) + MEMORY_MS;
    }
}

void pg_dial_begin_at(struct pg_dial_memory *memory, const struct pg_dial_memory *from, uint64_t now_ms)
{
    *memory = *from;
    memory->avoid = false;
    memory->until_ms = now_ms + MEMORY_MS;
}

/* ---- one address ---- */

/* Rank the errors of several attempts: an error that halts ranks highest, then any other answer of a server,
 * then a server that could not be reached. */
static int error_weight(const struct flush_error *error)
{
    if (error->class == FLUSH_ERROR_HALT) {
        return 2;
    }
    return error->sqlstate[0] != '\0' ? 1 : 0;
}

/* Record the failed attempt, and go on to the next address. The highest-ranking error gives the class, and
 * comes first in the joined message, because the end of the message may be cut off. */
static void dial_fail_attempt(struct pg_dial *d, const struct flush_error *error)
{
    struct flush_error before = d->error;
    bool decides = before.message[0] == '\0' || error_weight(error) > error_weight(&before);
    const struct flush_error *first = decides ? error : &before;
    const struct flush_error *second = decides ? &before : error;
    flush_error_set(&d->error, first->class, first->sqlstate, "%s%s%s", first->message,
        second->message[0] == '\0' ? "" : "; ", second->message);
    dial_hang_up(d);
    uv_timer_start(&d->timer, dial_next, 0, 0);
}

static void dial_fail_by_libpq(struct pg_dial *d)
{
    struct flush_error error;
    bool password_missing = d->conn != NULL && PQconnectionNeedsPassword(d->conn);
    pg_connect_error(d->conn == NULL ? "out of memory" : PQerrorMessage(d->conn), password_missing, &error);
    dial_fail_attempt(d, &error);
}

static void dial_on_deadline(uv_timer_t *timer)
{
    struct pg_dial *d = timer->data;
    struct flush_error error;
    const char *address = dial_address(d);
    const char *detail = "";
    if (PQstatus(d->conn) == CONNECTION_OK) {
        detail = ": it accepts the login, but does not answer (as a pooler without a free connection does)";
    }
    flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL, "%s, port %s could not be connected to within %u ms%s",
        address[0] == '\0' ? PQhost(d->conn) : address, PQport(d->conn), d->config->limits.connect_timeout_ms,
        detail);
    d->waited = true;
    dial_fail_attempt(d, &error);
}

static void dial_poll(struct pg_dial *d, int events)
{
    uv_poll_t *poll = xmalloc(sizeof *poll);
    int rc = uv_poll_init(d->config->loop, poll, PQsocket(d->conn));
    if (rc != 0) {
        free(poll);
        struct flush_error error;
        flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL, "cannot watch the socket: %s", uv_strerror(rc));
        dial_fail_attempt(d, &error);
        return;
    }
    poll->data = d;
    d->poll = poll;
    uv_poll_start(poll, events, dial_on_socket);
}

static void dial_on_admitted(struct pg_dial *d)
{
    if (!d->read_only) {
        dial_remember(d);
        dial_finish(d);
        return;
    }
    if (d->fallback.conn == NULL) {
        d->fallback.conn = d->conn;
        d->fallback.dsn = xstrdup(d->dsn);
        d->fallback.server = d->server;
        d->conn = NULL;
    }
    dial_hang_up(d);
    uv_timer_start(&d->timer, dial_next, 0, 0);
}

/* Read as much of the server's id as has arrived. Once the id is complete, decide on the server. */
static void dial_identify(struct pg_dial *d)
{
    struct flush_error error;
    int unsent = PQflush(d->conn);
    bool readable = unsent >= 0 && PQconsumeInput(d->conn) == 1;
    while (!PQisBusy(d->conn)) {
        PGresult *result = PQgetResult(d->conn);
        if (result == NULL && !readable) {
            break;
        }
        if (result == NULL && pg_identify_admits(&d->config->rule, d->server.id, &error)) {
            dial_on_admitted(d);
            return;
        }
        bool goes_on =
            result != NULL && pg_identify_read(result, &d->config->rule, &d->server, &d->read_only, &error);
        PQclear(result);
        if (!goes_on) {
            dial_fail_attempt(d, &error);
            return;
        }
    }
    if (readable) {
        dial_poll(d, unsent == 1 ? UV_READABLE | UV_WRITABLE : UV_READABLE);
    } else {
        dial_fail_by_libpq(d);
    }
}

static void dial_on_login(struct pg_dial *d)
{
    PQsetErrorVerbosity(d->conn, PQERRORS_DEFAULT);
    if (d->config->rule.servers == NULL) {
        dial_on_admitted(d);
    } else if (PQsetnonblocking(d->conn, 1) == 0 && pg_identify_send(d->conn, &d->config->rule)) {
        dial_identify(d);
    } else {
        dial_fail_by_libpq(d);
    }
}

/* Each step of connecting needs a new poll handle. If encryption was refused, libpq closes its socket and
 * opens another, perhaps with the same descriptor number, which epoll would not notice. */
static void dial_on_socket(uv_poll_t *poll, int status, int events)
{
    struct pg_dial *d = poll->data;
    (void)status; /* PQconnectPoll detects a socket error itself */
    (void)events;
    dial_stop_polling(d);
    if (PQstatus(d->conn) == CONNECTION_OK) {
        dial_identify(d);
        return;
    }
    switch (PQconnectPoll(d->conn)) {
    case PGRES_POLLING_READING:
        dial_poll(d, UV_READABLE);
        return;
    case PGRES_POLLING_WRITING:
        dial_poll(d, UV_WRITABLE);
        return;
    case PGRES_POLLING_OK:
        dial_on_login(d);
        return;
    default:
        dial_fail_by_libpq(d);
    }
}

static void log_notice(void *logger, const PGresult *notice)
{
    log_debug(logger, "database-notice", "message=\"%s\"", PQresultErrorMessage(notice));
}

/* The order matters: the DSN (passed as "dbname") overrides the parameters before it, and is overridden by
 * the parameters after it. */
static PGconn *start_libpq(const struct pg_connection_config *config, const char *dsn)
{
    char user_timeout[16];
    snprintf(user_timeout, sizeof user_timeout, "%u", config->limits.tcp_user_timeout_ms);
    const char *const names[] = {"keepalives", "keepalives_idle", "keepalives_interval", "keepalives_count",
        "tcp_user_timeout", "target_session_attrs", "dbname", "application_name", "client_encoding",
        "target_session_attrs", NULL};
    const char *const values[] = {"1", "5", "2", "3", user_timeout, "primary", dsn, config->application_name,
        "UTF8", config->bare ? "any" : NULL, NULL};
    return PQconnectStartParams(names, values, 1);
}

static void dial_try_address(struct pg_dial *d)
{
    free(d->dsn);
    d->dsn = pg_dsn_for_address(d->config->dsn, dial_host(d), dial_address(d));
    d->conn = start_libpq(d->config, d->dsn);
    if (d->conn == NULL || PQstatus(d->conn) == CONNECTION_BAD) {
        dial_fail_by_libpq(d);
        return;
    }
    PQsetErrorVerbosity(d->conn, PQERRORS_VERBOSE); /* see pg_connect_error.h */
    PQsetNoticeReceiver(d->conn, log_notice, (void *)(uintptr_t)d->config->logger);
    uv_update_time(d->config->loop); /* libpq may have blocked while it read files */
    uv_timer_start(&d->timer, dial_on_deadline, d->config->limits.connect_timeout_ms, 0);
    dial_poll(d, UV_WRITABLE); /* libpq's manual requires this wait before the first PQconnectPoll */
}

/* ---- one host after another ---- */

static void dial_add_address(struct pg_dial *d, const char *address)
{
    if (strcmp(address, d->memory.address) == 0) {
        d->address.first = d->memory.avoid ? d->address.n + 1 : d->address.n;
    }
    d->addresses = xrealloc(d->addresses, (d->address.n + 1) * sizeof *d->addresses);
    snprintf(d->addresses[d->address.n++], sizeof *d->addresses, "%s", address);
}

static void dial_on_resolved(void *data, struct addrinfo *found, const char *cause)
{
    struct pg_dial *d = data;
    d->lookup = NULL;
    if (found == NULL) {
        struct flush_error error;
        flush_error_set(&error, FLUSH_ERROR_OUTAGE, NULL, "the host name \"%s\" cannot be resolved: %s",
            dial_host(d)->name, cause);
        d->waited = true;
        dial_fail_attempt(d, &error);
        return;
    }
    for (const struct addrinfo *a = found; a != NULL; a = a->ai_next) {
        char text[PG_DIAL_ADDRESS_BYTES];
        if (getnameinfo(a->ai_addr, a->ai_addrlen, text, sizeof text, NULL, 0, NI_NUMERICHOST) == 0) {
            dial_add_address(d, text);
        }
    }
    freeaddrinfo(found);
    dial_next(&d->timer);
}

static void dial_next(uv_timer_t *timer)
{
    struct pg_dial *d = timer->data;
    if (d->address.begun == d->address.n) {
        if (d->host.begun == d->host.n) {
            dial_finish(d);
            return;
        }
        d->host.begun++;
        d->address = (struct round){0};
        if (dial_host(d)->address == NULL) {
            d->lookup = name_lookup_start(d->config->loop, dial_host(d)->name, NULL, 0, dial_on_resolved, d);
            return;
        }
        dial_add_address(d, dial_host(d)->address);
    }
    d->address.begun++;
    dial_try_address(d);
}

struct pg_dial *pg_dial_start(const struct pg_connection_config *config,
    void (*cb)(void *data, const struct pg_dial_result *result), void *data)
{
    struct pg_dial *d = xmalloc(sizeof *d);
    *d = (struct pg_dial){.config = config, .cb = cb, .data = data};
    if (config->memory != NULL && uv_now(config->loop) < config->memory->until_ms) {
        d->memory = *config->memory;
    }
    if (pg_dsn_check(config->dsn, d->error.message, sizeof d->error.message)) {
        d->hosts = pg_dsn_hosts(config->dsn, &d->host.n);
        d->host.first = d->memory.avoid ? d->memory.host + 1 : d->memory.host;
    } else {
        d->error.class = FLUSH_ERROR_HALT;
    }
    uv_timer_init(config->loop, &d->timer);
    d->timer.data = d;
    uv_timer_start(&d->timer, dial_next, 0, 0);
    return d;
}
