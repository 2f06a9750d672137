/* The Redis port: commands parsed by resp_parser.h, on the machinery of server_private.h.
 *
 * Happy path: input arrives -> the parser finds a command -> its bytes move to the request -> the handler
 * answers, now or later -> the reply waits in its request until the replies to all earlier commands are
 * there -> it is appended to the output.
 *
 * A request keeps its command's bytes, because it outlives the input buffer. A small command is copied,
 * which costs far less than its system calls; for a big one the request gets the input buffer itself. */
#include "rpc/server/resp_server.h"

#include <stdlib.h>
#include <string.h>

#include "proto/address.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/prefetch.h"
#include "proto/base/clock.h"
#include "rpc/codec/resp_parser.h"
#include "rpc/codec/resp_writer.h"
#include "rpc/server/server_private.h"

enum {
    DETACH_BYTES_MIN = 8 * 1024, /* shorter commands are copied */
    MOVE_BYTES_MIN = 16 * 1024,  /* shorter replies are copied */
    REPLY_KEEP_BYTES = 4 * 1024, /* in a request that is kept for reuse */
};

struct resp_server {
    struct server base;
    struct resp_server_config config; /* a copy; `address`, which was only borrowed, is NULL */
};

struct resp_conn {
    struct server_conn base;
    struct resp_parser parser;
    struct list order; /* owned_request.order: requests whose replies are not sent, the oldest first */
    void *client;
    bool muted; /* a reply with close_after was sent: nothing follows it */
    uint64_t opened_ms, active_ms;
};

struct owned_request {
    struct resp_request r;
    struct server_request base;
    struct list order;
    struct buf input;    /* the memory that args point into, unless they were copied to the arena */
    size_t queued_bytes; /* the size of the reply, while it waits for earlier replies */
    bool answered;
    bool refused; /* answered by the server, without the handler */
    bool too_big; /* the reason for that */
};

static struct owned_request *owned_request_of(struct server_request *request)
{
    return list_entry(request, struct owned_request, base);
}

static struct resp_conn *resp_conn_of(struct server_conn *conn)
{
    return (struct resp_conn *)(void *)conn;
}

static struct resp_server *resp_server_of(struct server *server)
{
    return (struct resp_server *)(void *)server;
}

/* ---- Replies ---- */

static void resp_report_error(const struct resp_server *server, struct bytes reply)
{
    if (server->config.on_error != NULL) {
        server->config.on_error(server->config.data, reply);
    }
}

static void resp_put_reply(struct resp_conn *conn, struct owned_request *owned)
{
    struct buf *reply = &owned->r.reply, *out = &conn->base.out;
    size_t len = reply->len;
    if (len == 0 || conn->muted) {
        conn->base.omits_answers = true;
        return;
    }
    server_output_begin(&conn->base);
    if (out->len == 0 && len >= MOVE_BYTES_MIN) {
        buf_deinit(out);
        buf_move(out, reply);
    } else {
        buf_append(out, reply->data, len);
    }
    server_output_added(&conn->base, len);
}

/* Send the replies up to the first command that is not answered yet. */
static void resp_send_in_order(struct resp_conn *conn)
{
    while (!list_empty(&conn->order)) {
        struct owned_request *first = list_entry(conn->order.next, struct owned_request, order);
        if (!first->answered) {
            return;
        }
        list_remove(&first->order);
        conn->base.queued_bytes -= first->queued_bytes;
        resp_put_reply(conn, first);
        if (first->r.close_after) {
            conn->muted = true;
        }
        server_conn_release(&first->base);
    }
}

/* Replace a reply that is too long by an error. A command that may have changed something must not be
 * reported as refused: its error says that the outcome is unknown. */
static void resp_replace_reply(struct owned_request *owned, const char *why)
{
    struct resp_writer w = {.out = &owned->r.reply, .protocol = 2};
    buf_deinit(w.out);
    if (owned->r.read_only) {
        resp_error_of(&w, "OOM %s", why);
    } else {
        resp_error_of(&w, "UNKNOWN the outcome is unknown: %s", why);
    }
    resp_report_error(owned->r.server, buf_bytes(w.out));
}

/* Replace the reply by an error if there is no room for it. May close the connection, if a write finds it
 * broken. */
static void resp_limit_reply(struct resp_conn *conn, struct owned_request *owned)
{
    struct buf *reply = &owned->r.reply;
    CHECK(!reply->failed); /* out of memory: a node stops, see proto/base/alloc.h */
    if (reply->len > RESP_REPLY_BYTES_MAX) {
        resp_replace_reply(owned, "the reply is longer than 512 MiB");
    } else if (!server_output_has_room(&conn->base, reply->len)) {
        resp_replace_reply(owned, "the node's memory for clients has no room for so long a reply");
    }
}

/* Replies mostly come in the order of the commands. Prefetch the memory of the command after @request, and
 * the struct of the command after that. */
static void resp_prefetch_next(const struct resp_request *request)
{
    const struct owned_request *owned = (const struct owned_request *)(const void *)request;
    const struct list *end = &resp_conn_of(owned->base.conn)->order;
    if (owned->order.next == end) {
        return;
    }
    const struct owned_request *next = list_entry(owned->order.next, struct owned_request, order);
    arena_prefetch(&next->r.arena);
    prefetch_bytes(next->r.reply.data, 1);
    prefetch_bytes(list_entry(next->order.next, struct owned_request, order), sizeof *next);
}

void resp_reply(struct resp_request *request)
{
    struct owned_request *owned = (struct owned_request *)(void *)request;
    struct resp_conn *conn = resp_conn_of(owned->base.conn);
    struct server *server = owned->base.server;
    CHECK(!owned->answered);
    resp_prefetch_next(request);
    if (server->in_handler == &owned->base) {
        server->in_handler = NULL;
    }
    if (conn->base.state != CONN_CLOSING) {
        resp_limit_reply(conn, owned);
    }
    if (conn->base.state == CONN_CLOSING) {
        list_remove(&owned->order);
        server_conn_release(&owned->base);
        return;
    }
    owned->answered = true;
    if (owned->r.close_after) {
        server_conn_finish(&conn->base);
    }
    if (conn->order.next == &owned->order) {
        server_conn_schedule(&conn->base); /* the connection may be able to read again, or to end */
        resp_send_in_order(conn);
    } else {
        owned->queued_bytes = owned->r.reply.len;
        conn->base.queued_bytes += owned->queued_bytes;
        server_conn_charge(&conn->base, &owned->base);
    }
}

bool resp_request_has_room(const struct resp_request *request)
{
    const struct owned_request *owned = (const struct owned_request *)(const void *)request;
    const struct resp_conn *conn = request->conn;
    if (conn == NULL) {
        return true;
    }
    size_t queued_bytes = conn->order.next == &owned->order ? 0 : conn->base.queued_bytes;
    return server_conn_unsent(&conn->base) + queued_bytes <= conn->base.server->limits.output_max;
}

/* ---- Commands ---- */

/* Move the first @len bytes of the input, which the arguments of @owned point into, to @owned. */
static void resp_keep_command(
    struct resp_conn *conn, struct owned_request *owned, struct bytes input, size_t len)
{
    struct conn_input *in = &conn->base.in;
    conn_input_consume(in, len);
    /* Give a big command the input buffer itself, unless the command fills less than a third of it. */
    if (len >= DETACH_BYTES_MIN && in->buf.cap / 3 <= len) {
        conn_input_detach(in, &owned->input);
        return;
    }
    uint8_t *copy = arena_alloc(&owned->r.arena, len);
    memcpy(copy, input.data, len);
    for (uint32_t i = 0; i < owned->r.n; i++) {
        uintptr_t at = (uintptr_t)owned->r.args[i].data, begin = (uintptr_t)input.data;
        if (at >= begin && at - begin < len) { /* an argument outside the input is in the arena already */
            owned->r.args[i].data = copy + (at - begin);
        }
    }
}

/* Prefetch the memory of the next free request, and the struct of the request after that. */
static void resp_prefetch_free_requests(struct server *server)
{
    if (server->n_free_requests >= 2) {
        struct owned_request *next = list_entry(server->free_requests.next, struct owned_request, base.link);
        arena_prefetch(&next->r.arena);
        prefetch_bytes(next->r.reply.data, 1);
        prefetch_bytes(list_entry(next->base.link.next, struct owned_request, base.link), sizeof *next);
    }
}

static struct owned_request *resp_request_new(struct resp_conn *conn, uint64_t boot_ms)
{
    struct owned_request *owned = owned_request_of(server_request_new(&conn->base));
    resp_prefetch_free_requests(conn->base.server);
    owned->r.received_ms = boot_ms;
    owned->r.received_us = conn->base.server->received_us;
    owned->r.conn = conn;
    owned->r.gate = &conn->base.gate;
    owned->r.client = conn->client;
    owned->r.server = resp_server_of(conn->base.server);
    owned->r.close_after = owned->r.read_only = false;
    owned->answered = owned->refused = owned->too_big = false;
    owned->queued_bytes = 0;
    return owned;
}

static void resp_start_request(struct resp_conn *conn, struct owned_request *owned, size_t frame_bytes)
{
    conn->active_ms = owned->r.received_ms;
    list_push_back(&conn->order, &owned->order);
    server_conn_start_request(&conn->base, &owned->base, frame_bytes);
}

static void resp_refuse_too_big(struct resp_conn *conn, struct owned_request *owned)
{
    struct resp_writer w = {.out = &owned->r.reply, .protocol = 2};
    resp_error_of(&w,
        "ERR command '%.*s' is too long: at most %zu bytes with its arguments; it was not executed "
        "(it has %zu bytes; at most %d arguments are possible)",
        (int)owned->r.args[0].len, (const char *)owned->r.args[0].data, conn->parser.command_bytes_max,
        conn->parser.skipped, RESP_COMMAND_ARGS_MAX);
    owned->refused = owned->too_big = true;
    resp_start_request(conn, owned, 0);
}

static void resp_accept_command(
    struct resp_conn *conn, struct owned_request *owned, struct bytes input, size_t len)
{
    if (server_conn_may_start(&conn->base, sizeof *owned + owned->r.arena.bytes)) {
        resp_keep_command(conn, owned, input, len);
        resp_start_request(conn, owned, len);
        return;
    }
    struct resp_writer w = {.out = &owned->r.reply, .protocol = 2};
    conn_input_consume(&conn->base.in, len);
    resp_error(&w, "OOM the node's memory for clients is used up; nothing was done; try again later");
    owned->refused = true;
    resp_start_request(conn, owned, 0);
}

static bool resp_message_complete(struct server_conn *base)
{
    struct resp_conn *conn = resp_conn_of(base);
    bool whole = resp_parser_whole(&conn->parser, conn_input_rest(&base->in));
    base->codec_bytes = resp_parser_bytes(&conn->parser);
    return whole;
}

/* Discard what has been received of a command that is too big. */
static void resp_skip_too_big(struct resp_conn *conn)
{
    struct arena arena; /* stays empty, because no command is returned */
    struct bytes *args;
    uint32_t n;
    size_t consumed;
    arena_init(&arena);
    resp_parse(&conn->parser, conn_input_rest(&conn->base.in), &arena, &consumed, &args, &n);
    conn_input_consume(&conn->base.in, consumed);
}

static bool resp_handle_message(struct server_conn *base, uint64_t boot_ms)
{
    struct resp_conn *conn = resp_conn_of(base);
    if (!resp_message_complete(base)) {
        if (conn->parser.skipping) {
            resp_skip_too_big(conn);
        }
        return false;
    }
    struct owned_request *owned = resp_request_new(conn, boot_ms);
    struct bytes input = conn_input_rest(&base->in);
    size_t consumed;
    switch (resp_parse(&conn->parser, input, &owned->r.arena, &consumed, &owned->r.args, &owned->r.n)) {
    case RESP_COMMAND:
        resp_accept_command(conn, owned, input, consumed);
        return true;
    case RESP_TOO_BIG:
        conn_input_consume(&base->in, consumed);
        resp_refuse_too_big(conn, owned);
        return true;
    case RESP_EMPTY:
        conn_input_consume(&base->in, consumed);
        server_request_free(&owned->base);
        return true;
    case RESP_BROKEN:
    case RESP_MORE: /* cannot happen: the command was complete */
        break;
    }
    server_request_free(&owned->base);
    CHECK(conn->parser.error != NULL);
    server_conn_refuse(base, STATUS_INVALID, conn->parser.error);
    return false;
}

static bool resp_message_begun(const struct server_conn *base)
{
    const struct resp_conn *conn = (const struct resp_conn *)(const void *)base;
    return conn_input_pending(&base->in) > 0 || conn->parser.skipping;
}

/* ---- Connections open and close ---- */

static void resp_conn_opened(struct server_conn *base)
{
    struct resp_conn *conn = resp_conn_of(base);
    const struct resp_server_config *config = &resp_server_of(base->server)->config;
    struct sockaddr_storage name;
    char local[ADDRESS_TEXT_BYTES];
    int len = sizeof name;
    int rc = uv_tcp_getsockname(&base->tcp, (struct sockaddr *)&name, &len);
    server_address_text(&name, rc, local, sizeof local);
    list_init(&conn->order);
    resp_parser_init(&conn->parser, config->command_bytes_max);
    conn->opened_ms = conn->active_ms = clock_boot_ms();
    conn->client = config->on_open(config->data, conn, base->id, base->gate.peer, local);
}

static void resp_conn_closed(struct server_conn *base)
{
    struct resp_conn *conn = resp_conn_of(base);
    const struct resp_server_config *config = &resp_server_of(base->server)->config;
    list_for_each (it, tmp, &conn->order) {
        struct owned_request *owned = list_entry(it, struct owned_request, order);
        owned->r.conn = NULL;
        owned->r.client = NULL;
        if (owned->answered) { /* its reply was waiting for an earlier one, and can no longer be sent */
            list_remove(it);
            server_conn_release(&owned->base);
        }
    }
    base->queued_bytes = 0;
    base->codec_bytes = 0;
    resp_parser_deinit(&conn->parser);
    config->on_close(config->data, conn->client);
}

static uint64_t resp_conn_waited_ms(const struct server_conn *base)
{
    const struct list *order = &((const struct resp_conn *)(const void *)base)->order;
    CHECK(!list_empty(order));
    return clock_boot_ms() - list_entry(order->next, const struct owned_request, order)->r.received_ms;
}

static void resp_conn_given_up(struct server_conn *base)
{
    const struct resp_server_config *config = &resp_server_of(base->server)->config;
    if (config->on_abandoned != NULL) {
        config->on_abandoned(config->data, resp_conn_of(base)->client);
    }
}

/* Report only errors in the client's own input. Like Redis, we write nothing when closing an idle connection
 * or shutting down, because a client would take those bytes for the reply to its next command. */
static void resp_write_last_words(struct server_conn *base, enum status status, const char *words)
{
    size_t before = base->out.len;
    struct resp_writer w = {.out = &base->out, .protocol = 2};
    if (resp_conn_of(base)->muted || status == STATUS_SHUTTING_DOWN) {
        return;
    }
    server_output_begin(base);
    if (status == STATUS_INVALID) {
        resp_error(&w, words); /* the parser's text already begins with "ERR" */
    } else {
        resp_error_of(&w, "%s %s", status == STATUS_OVERLOADED ? "OOM" : "ERR", words);
    }
    resp_report_error(
        resp_server_of(base->server), bytes_of(base->out.data + before, base->out.len - before));
    server_output_added(base, base->out.len - before);
}

static void resp_write_refusal(struct buf *out)
{
    struct resp_writer w = {.out = out, .protocol = 2};
    resp_error(&w, "ERR max number of clients reached");
}

/* ---- Requests ---- */

static struct server_request *resp_request_create(void)
{
    struct owned_request *owned = xcalloc(1, sizeof *owned);
    arena_init(&owned->r.arena);
    buf_init(&owned->r.reply);
    buf_init(&owned->input);
    list_init(&owned->order);
    return &owned->base;
}

static void resp_request_reset(struct server_request *base)
{
    struct owned_request *owned = owned_request_of(base);
    arena_reset(&owned->r.arena);
    if (owned->r.arena.bytes > SERVER_ARENA_KEEP_BYTES) {
        arena_deinit(&owned->r.arena);
    }
    buf_clear(&owned->r.reply);
    if (owned->r.reply.cap > REPLY_KEEP_BYTES) {
        buf_deinit(&owned->r.reply);
    }
    buf_deinit(&owned->input);
}

static void resp_request_destroy(struct server_request *base)
{
    struct owned_request *owned = owned_request_of(base);
    arena_deinit(&owned->r.arena);
    buf_deinit(&owned->r.reply);
    buf_deinit(&owned->input);
    free(owned);
}

static size_t resp_request_bytes(const struct server_request *base)
{
    const struct owned_request *owned = list_entry(base, const struct owned_request, base);
    return sizeof *owned + owned->r.arena.bytes + owned->r.reply.cap + owned->input.cap;
}

static void resp_request_handle(struct server_request *base)
{
    struct owned_request *owned = owned_request_of(base);
    const struct resp_server_config *config = &owned->r.server->config;
    if (!owned->refused) {
        config->on_request(config->data, &owned->r);
        return;
    }
    if (config->on_refused != NULL) {
        config->on_refused(config->data, owned->r.client);
    }
    if (owned->too_big && config->on_too_big != NULL) {
        config->on_too_big(config->data, &owned->r);
        return;
    }
    resp_report_error(owned->r.server, buf_bytes(&owned->r.reply));
    resp_reply(&owned->r);
}

static const struct server_codec resp_codec = {
    .log_prefix = "redis-",
    .in_order = true,
    .abandons_requests = true,
    .reads_ahead = true,
    .conn_bytes = sizeof(struct resp_conn),
    .conn_opened = resp_conn_opened,
    .conn_closed = resp_conn_closed,
    .waited_ms = resp_conn_waited_ms,
    .conn_given_up = resp_conn_given_up,
    .handle_message = resp_handle_message,
    .message_begun = resp_message_begun,
    .message_complete = resp_message_complete,
    .write_last_words = resp_write_last_words,
    .write_refusal = resp_write_refusal,
    .request_create = resp_request_create,
    .request_reset = resp_request_reset,
    .request_destroy = resp_request_destroy,
    .request_bytes = resp_request_bytes,
    .request_handle = resp_request_handle,
};

/* ---- What the node calls ---- */

void resp_conn_info(const struct resp_conn *conn, struct resp_conn_info *out)
{
    const struct server_conn *base = &conn->base;
    uv_os_fd_t fd = -1;
    uv_fileno((const uv_handle_t *)&base->tcp, &fd);
    *out = (struct resp_conn_info){
        .id = base->id,
        .client = conn->client,
        .fd = fd,
        .opened_ms = conn->opened_ms,
        .active_ms = conn->active_ms,
        .input_bytes = conn_input_pending(&base->in) + base->frame_bytes,
        .input_free_bytes = base->in.buf.cap - base->in.buf.len,
        .output_bytes = server_conn_unsent(base) + base->queued_bytes,
        .output_buffer_bytes = base->out.cap,
        .memory_bytes = sizeof *conn + base->held,
    };
}

void resp_server_each(const struct resp_server *server,
    void (*visit)(void *data, const struct resp_conn_info *info), void *data)
{
    list_for_each (it, tmp, &server->base.conns) {
        const struct server_conn *conn = list_entry(it, const struct server_conn, link);
        if (conn->state < CONN_LINGERING) {
            struct resp_conn_info info;
            resp_conn_info((const struct resp_conn *)(const void *)conn, &info);
            visit(data, &info);
        }
    }
}

void resp_conn_push(struct resp_conn *conn, struct bytes frames)
{
    struct server_conn *base = &conn->base;
    if (server_conn_unsent(base) > base->server->limits.output_max) {
        server_conn_close(base);
    } else if (base->state == CONN_SERVING) {
        server_output_begin(base);
        buf_append(&base->out, frames.data, frames.len);
        server_output_added(base, frames.len);
    }
}

void resp_conn_close(struct resp_conn *conn, bool after_replies)
{
    if (after_replies) {
        server_conn_finish(&conn->base);
    } else {
        server_conn_close(&conn->base);
    }
}

void resp_server_recheck_logins(struct resp_server *server)
{
    server_recheck_logins(&server->base);
}

void resp_server_write_early(struct resp_server *server)
{
    server_write_early(&server->base);
}

struct server_info resp_server_info(const struct resp_server *server)
{
    return server_get_info(&server->base);
}

void resp_server_close(struct resp_server *server, unsigned grace_ms, void (*cb)(void *data), void *data)
{
    server_close(&server->base, grace_ms, cb, data);
}

enum status resp_server_start(uv_loop_t *loop, const struct resp_server_config *config,
    struct resp_server **out, char *errmsg, size_t errmsg_len)
{
    CHECK(config->on_open != NULL && config->on_request != NULL && config->on_close != NULL);
    CHECK(config->command_bytes_max > 0);
    struct resp_server *server = xcalloc(1, sizeof *server);
    server->config = *config;
    server->base.keeper = config->keeper;
    server->config.address = NULL;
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
        .message_bytes_max = config->command_bytes_max,
    };
    enum status status = server_start(
        &server->base, loop, &resp_codec, &limits, config->logger, config->address, errmsg, errmsg_len);
    if (status == STATUS_OK) {
        *out = server;
    }
    return status;
}
