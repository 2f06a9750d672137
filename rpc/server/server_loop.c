/* The machinery of the ports: starting, the end of a loop turn, sweeping, closing. For one connection see
 * server_conn.c.
 *
 * Happy path: a socket is readable -> server_conn_on_read passes the input to the codec, which calls the
 * handler for each complete message -> the answer, given in this turn or a later one, is appended to the
 * connection's output -> the prepare callback, just before the loop would sleep, writes each connection's
 * output once. A lone connection need not wait for that: see server_write_early. */
#include <stdarg.h>
#include <stdlib.h>

#include "proto/base/check.h"
#include "rpc/server/server_private.h"

enum { SWEEP_MIN_MS = 10, EVENT_BYTES = 64 };

static void server_on_awake(uv_idle_t *idle)
{
    (void)idle; /* while it is active, the loop polls without sleeping */
}

static void server_on_turn_end(uv_prepare_t *prepare)
{
    struct server *server = prepare->data;
    struct list turn, later;
    list_init(&turn);
    list_init(&later);
    server_tls_turn(server);
    list_splice_back(&turn, &server->scheduled);
    uv_idle_stop(&server->awake);
    server->turn++;
    server->turn_bytes = 0;
    struct list *node;
    while ((node = list_pop_front(&turn)) != NULL) {
        struct server_conn *conn = list_entry(node, struct server_conn, scheduled_link);
        if (conn->yielded && conn->state == CONN_SERVING && server_turn_is_full(server)) {
            list_push_back(&later, node);
            server_output_write(conn);
        } else {
            server_conn_turn(conn);
        }
    }
    if (!list_empty(&later) || server_tls_has_work(server)) { /* the postponed connections go first */
        list_splice_front(&server->scheduled, &later);
        uv_idle_start(&server->awake, server_on_awake);
    }
    server_budget_turn(server);
}

void server_write_early(struct server *server)
{
    if (list_empty(&server->scheduled) || server->scheduled.next != server->scheduled.prev) {
        return;
    }
    struct server_conn *conn = list_entry(server->scheduled.next, struct server_conn, scheduled_link);
    if (conn->requests_pending == 0) {
        server_output_write(conn);
    }
}

static void server_log_silent_refusals(struct server *server, uint64_t now_ms)
{
    if (server->refusals_silent > 0) {
        server_log(server, LOG_WARN, "clients-refused",
            "more=%u detail=\"only the first ones are logged one by one\"", server->refusals_silent);
    }
    server->refusals_logged = 0;
    server->refusals_silent = 0;
    server->refusals_since_ms = now_ms;
}

static void server_on_sweep(uv_timer_t *timer)
{
    struct server *server = timer->data;
    uint64_t now = uv_now(server->loop), period_ms = uv_timer_get_repeat(timer);
    server->ends_swept = 0;
    list_for_each (it, tmp, &server->conns) {
        server_conn_sweep(list_entry(it, struct server_conn, link), now);
    }
    server_budget_sweep(server, now);
    server_listen_sweep(server);
    if (now - server->refusals_since_ms >= period_ms) {
        server_log_silent_refusals(server, now);
    }
    if (server->ends_swept == SERVER_CLOSES_PER_SWEEP_MAX) {
        uv_timer_start(timer, server_on_sweep, SERVER_SWEEP_AGAIN_MS, period_ms);
    }
}

void server_conn_schedule(struct server_conn *conn)
{
    struct server *server = conn->server;
    if (conn->state == CONN_CLOSING || !list_empty(&conn->scheduled_link)) {
        return;
    }
    list_push_back(&server->scheduled, &conn->scheduled_link);
    uv_idle_start(&server->awake, server_on_awake);
}

struct server_request *server_request_new(struct server_conn *conn)
{
    struct server *server = conn->server;
    struct list *node = list_pop_front(&server->free_requests);
    struct server_request *request;
    if (node != NULL) {
        server->n_free_requests--;
        request = list_entry(node, struct server_request, link);
    } else {
        request = server->codec->request_create();
        list_init(&request->link);
    }
    server->requests_live++;
    request->server = server;
    request->conn = conn;
    return request;
}

void server_request_free(struct server_request *request)
{
    struct server *server = request->server;
    if (server->n_free_requests < SERVER_FREE_REQUESTS) {
        server->codec->request_reset(request);
        list_push_front(&server->free_requests, &request->link);
        server->n_free_requests++;
    } else {
        server->codec->request_destroy(request);
    }
    server->requests_live--;
    server_maybe_dismantle(server);
}

void server_log(const struct server *server, enum log_level level, const char *event, const char *format, ...)
{
    char name[EVENT_BYTES];
    if (server->logger == NULL || level > server->logger->level) {
        return;
    }
    va_list args;
    va_start(args, format);
    snprintf(name, sizeof name, "%s%s", server->codec->log_prefix, event);
    log_vline(server->logger, level, name, format, args);
    va_end(args);
}

/* ---- Closing ---- */

static void server_on_handle_closed(uv_handle_t *handle)
{
    struct server *server = handle->data;
    CHECK(server->handles_open > 0);
    server->handles_open--;
    if (server->handles_open > 0) {
        return;
    }
    struct list *node;
    while ((node = list_pop_front(&server->free_requests)) != NULL) {
        server->codec->request_destroy(list_entry(node, struct server_request, link));
    }
    if (server->close_cb != NULL) {
        server->close_cb(server->close_data);
    }
    free(server);
}

void server_maybe_dismantle(struct server *server)
{
    if (!server->closing || server->dismantled || server->requests_live > 0 || !list_empty(&server->conns)) {
        return;
    }
    server->dismantled = true;
    uv_close((uv_handle_t *)&server->output_prepare, server_on_handle_closed);
    uv_close((uv_handle_t *)&server->awake, server_on_handle_closed);
    uv_close((uv_handle_t *)&server->sweeper, server_on_handle_closed);
    uv_close((uv_handle_t *)&server->grace, server_on_handle_closed);
}

static void server_close_conns(struct server *server)
{
    list_for_each (it, tmp, &server->conns) {
        server_conn_close(list_entry(it, struct server_conn, link));
    }
}

static void server_on_grace_over(uv_timer_t *timer)
{
    server_close_conns(timer->data);
}

void server_close(struct server *server, unsigned grace_ms, void (*cb)(void *data), void *data)
{
    CHECK(!server->closing);
    server->closing = true;
    server->close_cb = cb;
    server->close_data = data;
    server_listen_close(server, server_on_handle_closed);
    if (grace_ms == 0) {
        server_close_conns(server);
    } else {
        list_for_each (it, tmp, &server->conns) {
            server_conn_end_with_goodbye(list_entry(it, struct server_conn, link));
        }
        uv_timer_start(&server->grace, server_on_grace_over, grace_ms, 0);
    }
    server_maybe_dismantle(server);
}

/* ---- Starting ---- */

static uint64_t server_sweep_period_ms(const struct server_limits *limits)
{
    uint64_t period_ms = SERVER_SWEEP_MS;
    unsigned timeouts[] = {limits->idle_timeout_ms, limits->frame_timeout_ms};
    for (unsigned i = 0; i < 2; i++) {
        if (timeouts[i] > 0 && timeouts[i] / 4 < period_ms) {
            period_ms = timeouts[i] / 4;
        }
    }
    return period_ms < SWEEP_MIN_MS ? SWEEP_MIN_MS : period_ms;
}

static void server_start_handles(struct server *server)
{
    uv_prepare_init(server->loop, &server->output_prepare);
    uv_idle_init(server->loop, &server->awake);
    uv_timer_init(server->loop, &server->sweeper);
    uv_timer_init(server->loop, &server->grace);
    server->output_prepare.data = server;
    server->awake.data = server;
    server->sweeper.data = server;
    server->grace.data = server;
    server->handles_open = 5; /* the four above, and the listener */
    uv_prepare_start(&server->output_prepare, server_on_turn_end);
    uv_timer_start(&server->sweeper, server_on_sweep, SWEEP_MIN_MS, server_sweep_period_ms(&server->limits));
}

enum status server_start(struct server *server, uv_loop_t *loop, const struct server_codec *codec,
    const struct server_limits *limits, const struct logger *logger, const char *address, char *errmsg,
    size_t errmsg_len)
{
    server->codec = codec;
    server->loop = loop;
    server->limits = *limits;
    server->logger = logger;
    server->limits.tls = limits->tls != NULL ? limits->tls : &server->no_tls;
    list_init(&server->hellos);
    list_init(&server->handshakes);
    list_init(&server->conns);
    list_init(&server->scheduled);
    list_init(&server->waiting);
    list_init(&server->free_requests);
    enum status status = server_listen(server, address, errmsg, errmsg_len);
    if (status != STATUS_OK) {
        free(server);
        return status;
    }
    server_start_handles(server);
    server_log(server, LOG_INFO, "client-port-open", "address=%s port=%u", address, server->port);
    return STATUS_OK;
}

struct server_info server_get_info(const struct server *server)
{
    struct server_counts counts = {
        .connections = server->n_conns,
        .client_bytes = server->held,
        .connections_total = server->next_conn_id,
        .connections_refused = server->refused_total,
        .requests = server->requests_total,
        .input_bytes = server->input_bytes_total,
        .output_bytes = server->output_bytes_total,
    };
    bool has_refused = uv_now(server->loop) < server->full_until_ms;
    bool full_of_tls = server_budget_tls_is_full(server) || (has_refused && server->full_of_tls);
    bool full = server->n_conns >= server->limits.connections_max || has_refused || full_of_tls;
    return (struct server_info){.listener = server->listen_fd,
        .port = server->port,
        .full = full,
        .full_of_tls = full_of_tls,
        .few_files = server->limits.few_files,
        .counts = counts};
}
