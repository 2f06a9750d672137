#include "rpc/server/http_server.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "rpc/server/server_private.h"

struct http_server {
    struct server base;
    struct http_server_config config;
};

struct http_exchange {
    struct http_request r;
    struct server_request base;
};

struct http_conn {
    struct server_conn base;
    struct http_exchange *pending; /* the request that awaits its reply, or NULL */
    struct http_scan scan;         /* of the request at the front of the input */
};

static const struct http_server_config *http_config_of(const struct server *server)
{
    return &((const struct http_server *)server)->config;
}

static struct http_exchange *http_exchange_of(struct server_request *request)
{
    return list_entry(request, struct http_exchange, base);
}

/* ---- Replies ---- */

static void http_conn_send(
    struct server_conn *conn, const struct http_head *head, const struct http_reply *reply)
{
    size_t start = conn->out.len;
    server_output_begin(conn);
    http_reply_write(head, reply, &conn->out);
    server_output_added(conn, conn->out.len - start);
    if (!head->keep_alive) {
        server_conn_finish(conn);
    }
}

void http_server_reply(struct http_request *request, const struct http_reply *reply)
{
    struct server_request *base = &((struct http_exchange *)request)->base;
    struct server_conn *conn = base->conn;
    if (conn->state != CONN_CLOSING) {
        http_conn_send(conn, &request->head, reply);
    }
    if (conn->server->in_handler == base) {
        conn->server->in_handler = NULL;
    }
    ((struct http_conn *)conn)->pending = NULL;
    server_conn_release(base);
}

static void http_write_last_words(struct server_conn *conn, enum status status, const char *words)
{
    if (status == STATUS_TLS_REFUSED && conn->server->limits.tls->policy.mode == TLS_REQUIRED) {
        words = "this port requires https://\n";
    }
    if (status != STATUS_SHUTTING_DOWN) { /* an idle connection just ends */
        http_conn_send(conn, &(struct http_head){0},
            &(struct http_reply){
                .code = status == STATUS_TIMEOUT ? 408 : 400, .body = bytes_from_text(words)});
    }
}

static void http_write_refusal(struct buf *out)
{
    http_reply_write(&(struct http_head){0},
        &(struct http_reply){.code = 503, .body = bytes_from_text("too many connections\n")}, out);
}

/* ---- Input ---- */

static bool http_message_complete(struct server_conn *conn)
{
    return http_head_is_complete(&((struct http_conn *)conn)->scan, conn_input_rest(&conn->in));
}

static bool http_handle_message(struct server_conn *conn, uint64_t boot_ms)
{
    struct http_head head;
    if (!http_message_complete(conn) || !http_head_parse(conn_input_rest(&conn->in), &head)) {
        return false;
    }
    if (head.refusal != 0) {
        http_conn_send(
            conn, &head, &(struct http_reply){.code = head.refusal, .body = bytes_from_text(head.why)});
        return false;
    }
    conn_input_consume(&conn->in, head.len);
    struct http_conn *own = (struct http_conn *)conn;
    own->scan = (struct http_scan){0};
    own->pending = http_exchange_of(server_request_new(conn));
    own->pending->r = (struct http_request){.head = head, .peer = conn->gate.peer};
    server_conn_start_request(conn, &own->pending->base, head.len);
    return true;
}

static bool http_message_begun(const struct server_conn *conn)
{
    return conn_input_pending(&conn->in) > 0;
}

/* ---- The rest of the codec ---- */

/* Near the limit, close the oldest connection, so that idle clients cannot lock a health check out. */
static void http_conn_opened(struct server_conn *conn)
{
    /* Leave room for one turn's accepts, because a closed connection still counts until the turn ends. */
    if (conn->server->n_conns + SERVER_ACCEPTS_PER_TURN_MAX <= HTTP_CONNECTIONS_MAX) {
        return;
    }
    list_for_each (it, next, &conn->server->conns) {
        struct server_conn *oldest = list_entry(it, struct server_conn, link);
        if (oldest != conn && oldest->state != CONN_CLOSING) {
            server_conn_close(oldest);
            return;
        }
    }
}

static void http_conn_closed(struct server_conn *conn)
{
    struct http_exchange *pending = ((struct http_conn *)conn)->pending;
    if (pending != NULL) {
        const struct http_server_config *config = http_config_of(conn->server);
        config->on_abandoned(config->data, &pending->r);
        server_conn_release(&pending->base);
    }
}

static struct server_request *http_exchange_create(void)
{
    struct http_exchange *exchange = xmalloc(sizeof *exchange);
    return &exchange->base;
}

static void http_exchange_reset(struct server_request *request)
{
}

static void http_exchange_destroy(struct server_request *request)
{
    free(http_exchange_of(request));
}

static size_t http_exchange_bytes(const struct server_request *request)
{
    return sizeof(struct http_exchange);
}

static void http_exchange_handle(struct server_request *request)
{
    const struct http_server_config *config = http_config_of(request->server);
    config->on_request(config->data, &http_exchange_of(request)->r);
}

static const struct server_codec http_codec = {
    .log_prefix = "http-",
    .in_order = true,
    .abandons_requests = true,
    .conn_bytes = sizeof(struct http_conn),
    .conn_opened = http_conn_opened,
    .conn_closed = http_conn_closed,
    .handle_message = http_handle_message,
    .message_begun = http_message_begun,
    .message_complete = http_message_complete,
    .write_last_words = http_write_last_words,
    .write_refusal = http_write_refusal,
    .request_create = http_exchange_create,
    .request_reset = http_exchange_reset,
    .request_destroy = http_exchange_destroy,
    .request_bytes = http_exchange_bytes,
    .request_handle = http_exchange_handle,
};

/* ---- What the node calls ---- */

enum status http_server_start(uv_loop_t *loop, const struct http_server_config *config,
    struct http_server **out, char *errmsg, size_t errmsg_len)
{
    const struct server_limits limits = {
        .connections_max = HTTP_CONNECTIONS_MAX,
        .requests_max = 1,
        .output_max = 0, /* the next request waits until the reply has left */
        .client_bytes_max = 32 * 1024 * 1024,
        .idle_timeout_ms = 90 * 1000,
        .frame_timeout_ms = 10 * 1000,
        .message_bytes_max = HTTP_HEAD_BYTES_MAX,
        .tls = config->tls,
    };
    struct http_server *server = xcalloc(1, sizeof *server);
    server->config = *config;
    enum status status = server_start(
        &server->base, loop, &http_codec, &limits, config->logger, config->address, errmsg, errmsg_len);
    if (status == STATUS_OK) {
        *out = server;
    }
    return status;
}

int http_server_listener(const struct http_server *server)
{
    return server->base.listen_fd;
}

void http_server_close(struct http_server *server, void (*cb)(void *data), void *data)
{
    server_close(&server->base, 0, cb, data);
}
