/* The client port: protobuf requests in frames, on the machinery of server_private.h. Answers are sent in the
 * order in which the handler gives them; each has the id of its request. */
#include "rpc/server/rpc_server.h"

#include <stdio.h>
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/varint.h"
#include "proto/frame.h"
#include "proto/limits.h"
#include "proto/pb.h"
#include "rpc/codec/request_codec.h"
#include "rpc/server/server_private.h"

enum { RETRY_AFTER_MS = 200, TURNED_AWAY_RETRY_AFTER_MS = 1000 };

struct rpc_server {
    struct server base;
    void (*on_request)(void *data, struct rpc_request *request);
    void (*on_reply)(void *data, const struct rpc_request *request, enum status status);
    void (*on_error)(void *data, const Wbrpc__Request *request, const Wbrpc__Response *response);
    void (*on_close)(void *data, struct conn_gate *gate);
    void *data;
    size_t request_bytes_max;
};

struct port_conn {
    struct server_conn base;
    size_t skip_bytes; /* what is still to come of a request that is too long */
    uint64_t skipped_id;
};

struct port_request {
    struct rpc_request r;
    struct server_request base;
};

static struct port_request *port_request_of(struct server_request *request)
{
    return list_entry(request, struct port_request, base);
}

/* ---- Answers ---- */

/* Append @response to the connection's output. */
static void port_answer(struct server_conn *conn, const Wbrpc__Request *msg, Wbrpc__Response *response)
{
    struct buf *out = &conn->out;
    size_t start = out->len;
    server_output_begin(conn);
    frame_begin(out, 0);
    pb_pack(&response->base, out);
    CHECK(!out->failed); /* out of memory: a node stops, see proto/base/alloc.h */
    store_be32(out->data + start, (uint32_t)(out->len - start - FRAME_HEADER_BYTES));
    server_output_added(conn, out->len - start);
    const struct rpc_server *server = (const struct rpc_server *)(const void *)conn->server;
    if (response->status != STATUS_OK && server->on_error != NULL) {
        server->on_error(server->data, msg, response);
    }
}

/* Append an answer that has only a status and a message; @words is borrowed until return. */
static void port_answer_words(
    struct server_conn *conn, const Wbrpc__Request *msg, uint64_t id, enum status status, const char *words)
{
    Wbrpc__Response response = WBRPC__RESPONSE__INIT;
    response.id = id;
    response.status = status;
    response.message = (char *)(uintptr_t)words;
    if (status == STATUS_OVERLOADED) {
        response.has_retry_after_ms = 1;
        response.retry_after_ms = RETRY_AFTER_MS;
    }
    port_answer(conn, msg, &response);
}

/* Replace an answer that is too long by a status and a message. A write has been executed by now and must not
 * look refused, so its status becomes UNKNOWN. */
static void port_answer_instead(
    struct server_conn *conn, const Wbrpc__Request *msg, enum status status, const char *words)
{
    port_answer_words(conn, msg, msg->id, request_is_write(msg) ? STATUS_UNKNOWN : status, words);
}

static void port_reply(struct server_conn *conn, const Wbrpc__Request *msg, Wbrpc__Response *response)
{
    size_t size = protobuf_c_message_get_packed_size(&response->base);
    response->id = msg->id;
    size_t most = msg->large_answer ? LIMIT_LARGE_FRAME_BYTES : LIMIT_FRAME_BYTES;
    if (size > most - 16) { /* `size` was computed before the id was set */
        char words[LIMIT_REFUSAL_BYTES];
        snprintf(words, sizeof words,
            "the answer is too big for one message: %zu bytes, and the limit is %zu; %sask for fewer keys, "
            "or not for their old values",
            size, most, msg->large_answer ? "" : "upgrade libwbcache, or ");
        port_answer_instead(conn, msg, STATUS_TOO_BIG, words);
        return;
    }
    bool room = server_output_has_room(conn, size) &&
                (size <= SERVER_SHORT_ANSWER_BYTES ||
                    server_conn_unsent(conn) / 4 <= conn->server->limits.output_max);
    if (conn->state == CONN_CLOSING) {
        return;
    }
    if (room) {
        port_answer(conn, msg, response);
    } else {
        port_answer_instead(conn, msg, STATUS_OVERLOADED,
            "the answers to this connection, or to all connections together, are not read fast enough");
    }
}

void rpc_reply(struct rpc_request *request, Wbrpc__Response *response)
{
    struct server_request *base = &((struct port_request *)(void *)request)->base;
    struct server_conn *conn = base->conn;
    if (conn->state != CONN_CLOSING) {
        port_reply(conn, request->msg, response);
        server_conn_schedule(conn);
    }
    const struct rpc_server *server = (const struct rpc_server *)(const void *)base->server;
    if (server->on_reply != NULL) {
        server->on_reply(server->data, request, (enum status)response->status);
    }
    if (conn->server->in_handler == base) {
        conn->server->in_handler = NULL;
    }
    server_conn_release(base);
}

/* ---- Input ---- */

static void port_handle_payload(struct server_conn *conn, struct bytes payload, uint64_t boot_ms)
{
    struct port_request *request = port_request_of(server_request_new(conn));
    request->r.gate = &conn->gate;
    request->r.conn_id = conn->id;
    request->r.received_ms = boot_ms;
    request->r.received_us = conn->server->received_us;
    request->r.context = NULL;
    uint64_t id;
    enum status s = request_decode(payload, &request->r.arena, &request->r.msg, &id);
    bool known = s == STATUS_OK && request->r.msg->op_case != WBRPC__REQUEST__OP__NOT_SET;
    bool fits = server_conn_may_start(conn, sizeof *request + request->r.arena.bytes);
    if (known && fits) {
        server_conn_start_request(conn, &request->base, payload.len);
        return;
    }
    if (known) {
        port_answer_words(conn, NULL, id, STATUS_OVERLOADED,
            "the node's memory for clients is used up; nothing was done; try again later");
    } else if (s == STATUS_OK) {
        port_answer_words(
            conn, NULL, id, STATUS_INVALID, "this node does not know the operation; it may be older");
    } else if (s == STATUS_TOO_BIG) {
        port_answer_words(conn, NULL, id, STATUS_TOO_BIG, "too many keys for one request; send fewer");
    } else {
        server_conn_refuse(conn, STATUS_INVALID, "the message is no request; the connection will be closed");
    }
    server_request_free(&request->base);
}

/* If the input begins with a request above request_bytes_max, skip it from now on. Its id is its first field,
 * as protobuf's encoders write it; without one, the request is received whole. */
static void port_skip_if_too_long(struct port_conn *conn)
{
    enum { ID_TAG = 1 << 3 };
    const size_t most = ((const struct rpc_server *)(const void *)conn->base.server)->request_bytes_max;
    struct bytes rest = conn_input_rest(&conn->base.in), payload;
    size_t frame_bytes;
    if (most == 0 || conn->base.gate.unauthenticated ||
        frame_parse(rest, LIMIT_LARGE_FRAME_BYTES, &payload, &frame_bytes) != STATUS_AGAIN ||
        frame_bytes <= FRAME_HEADER_BYTES + most) {
        return;
    }
    uint64_t tag;
    payload = bytes_of(rest.data + FRAME_HEADER_BYTES, rest.len - FRAME_HEADER_BYTES);
    if (varint_read(&payload, &tag) && tag == ID_TAG && varint_read(&payload, &conn->skipped_id)) {
        conn->skip_bytes = frame_bytes;
    }
}

/* Discard what has arrived of a request that is too long. At its end, answer it and return true. */
static bool port_skip(struct port_conn *conn)
{
    size_t pending = conn_input_pending(&conn->base.in);
    size_t n = pending < conn->skip_bytes ? pending : conn->skip_bytes;
    conn_input_consume(&conn->base.in, n);
    conn->skip_bytes -= n;
    if (conn->skip_bytes > 0) {
        return false;
    }
    char words[LIMIT_REFUSAL_BYTES];
    snprintf(words, sizeof words,
        "the request is too long: the limit is %zu bytes, by limits.client_bytes, which follows the "
        "node's memory",
        ((const struct rpc_server *)(const void *)conn->base.server)->request_bytes_max);
    port_answer_words(&conn->base, NULL, conn->skipped_id, STATUS_TOO_BIG, words);
    return true;
}

static bool port_handle_message(struct server_conn *conn, uint64_t boot_ms)
{
    struct port_conn *own = (struct port_conn *)(void *)conn;
    if (own->skip_bytes > 0) {
        return port_skip(own);
    }
    struct bytes payload;
    enum status s = conn_input_next(&conn->in, &payload);
    if (s == STATUS_OK) {
        port_handle_payload(conn, payload, boot_ms);
    } else if (s == STATUS_TOO_BIG) {
        server_conn_refuse(conn, STATUS_TOO_BIG,
            "a message has no acceptable length (1 byte to 20 MiB); the connection will be closed");
    } else {
        port_skip_if_too_long(own);
    }
    return s == STATUS_OK;
}

static bool port_message_begun(const struct server_conn *conn)
{
    return conn_input_pending(&conn->in) > 0 ||
           ((const struct port_conn *)(const void *)conn)->skip_bytes > 0;
}

static bool port_message_complete(struct server_conn *conn)
{
    const size_t skip_bytes = ((const struct port_conn *)(const void *)conn)->skip_bytes;
    return skip_bytes > 0 ? conn_input_pending(&conn->in) >= skip_bytes : conn_input_whole(&conn->in);
}

/* ---- The rest of the codec ---- */

static void port_conn_opened(struct server_conn *conn)
{
    (void)conn; /* struct port_conn begins as zeros */
}

static void port_conn_closed(struct server_conn *conn)
{
    const struct rpc_server *server = (const struct rpc_server *)(const void *)conn->server;
    if (server->on_close != NULL) {
        server->on_close(server->data, &conn->gate);
    }
}

static void port_write_last_words(struct server_conn *conn, enum status status, const char *words)
{
    port_answer_words(conn, NULL, 0, status, words);
}

static void port_write_refusal(struct buf *out)
{
    Wbrpc__Response response = WBRPC__RESPONSE__INIT;
    response.status = STATUS_OVERLOADED;
    response.message =
        (char *)(uintptr_t)"this node has reached its limit of client connections; use another node";
    response.has_retry_after_ms = 1;
    response.retry_after_ms = TURNED_AWAY_RETRY_AFTER_MS;
    frame_begin(out, protobuf_c_message_get_packed_size(&response.base));
    pb_pack(&response.base, out);
}

static struct server_request *port_request_create(void)
{
    struct port_request *request = xmalloc(sizeof *request);
    arena_init(&request->r.arena);
    return &request->base;
}

static void port_request_reset(struct server_request *base)
{
    struct arena *arena = &port_request_of(base)->r.arena;
    arena_reset(arena);
    if (arena->bytes > SERVER_ARENA_KEEP_BYTES) {
        arena_deinit(arena);
    }
}

static void port_request_destroy(struct server_request *base)
{
    struct port_request *request = port_request_of(base);
    arena_deinit(&request->r.arena);
    free(request);
}

static size_t port_request_bytes(const struct server_request *base)
{
    const struct port_request *request = list_entry(base, const struct port_request, base);
    return sizeof *request + request->r.arena.bytes;
}

static void port_request_handle(struct server_request *base)
{
    const struct rpc_server *server = (const struct rpc_server *)(const void *)base->server;
    server->on_request(server->data, &port_request_of(base)->r);
}

static const struct server_codec client_codec = {
    .log_prefix = "",
    .conn_bytes = sizeof(struct port_conn),
    .conn_opened = port_conn_opened,
    .conn_closed = port_conn_closed,
    .handle_message = port_handle_message,
    .message_begun = port_message_begun,
    .message_complete = port_message_complete,
    .write_last_words = port_write_last_words,
    .write_refusal = port_write_refusal,
    .request_create = port_request_create,
    .request_reset = port_request_reset,
    .request_destroy = port_request_destroy,
    .request_bytes = port_request_bytes,
    .request_handle = port_request_handle,
};

/* ---- What the node calls ---- */

void rpc_server_recheck_logins(struct rpc_server *server)
{
    server_recheck_logins(&server->base);
}

void rpc_server_write_early(struct rpc_server *server)
{
    server_write_early(&server->base);
}

struct server_info rpc_server_info(const struct rpc_server *server)
{
    return server_get_info(&server->base);
}

void rpc_server_close(struct rpc_server *server, unsigned grace_ms, void (*cb)(void *data), void *data)
{
    server_close(&server->base, grace_ms, cb, data);
}

enum status rpc_server_start(uv_loop_t *loop, const struct rpc_server_config *config, struct rpc_server **out,
    char *errmsg, size_t errmsg_len)
{
    CHECK(config->on_request != NULL);
    struct rpc_server *server = xcalloc(1, sizeof *server);
    server->on_request = config->on_request;
    server->on_reply = config->on_reply;
    server->on_error = config->on_error;
    server->on_close = config->on_close;
    server->base.keeper = config->keeper;
    server->data = config->data;
    server->request_bytes_max = config->request_bytes_max;
    struct server_limits limits = {
        .connections_max = config->connections_max,
        .requests_max = config->requests_max,
        .output_max = config->output_max,
        .client_bytes_max = config->client_bytes_max,
        .idle_timeout_ms = config->idle_timeout_ms,
        .frame_timeout_ms = config->frame_timeout_ms,
        .tls = config->tls,
        .short_memory_bytes = config->short_memory_bytes,
        .few_files = config->few_files,
        .message_bytes_max = LIMIT_LARGE_FRAME_BYTES,
    };
    enum status status = server_start(
        &server->base, loop, &client_codec, &limits, config->logger, config->address, errmsg, errmsg_len);
    if (status == STATUS_OK) {
        *out = server;
    }
    return status;
}
