/* A connection's output: answers are collected, and written once in each turn of the loop. */
#include "proto/base/check.h"
#include "rpc/server/server_private.h"

size_t server_conn_unsent(const struct server_conn *conn)
{
    size_t leaving = conn->writing ? uv_stream_get_write_queue_size((const uv_stream_t *)&conn->tcp) : 0;
    return conn->out.len + conn->wire.len + leaving;
}

void server_output_begin(struct server_conn *conn)
{
    if (server_conn_unsent(conn) == 0) {
        conn->sent_ms = uv_now(conn->server->loop); /* start the timer for a client that does not read */
    }
}

void server_output_added(struct server_conn *conn, size_t bytes)
{
    conn->server->output_bytes_total += bytes;
    CHECK(!conn->out.failed); /* out of memory: a node stops, see proto/base/alloc.h */
    conn->answer_bytes += bytes;
    server_conn_recount(conn);
    server_conn_schedule(conn);
}

bool server_output_has_room(struct server_conn *conn, size_t size)
{
    if (size > SERVER_SHORT_ANSWER_BYTES && !server_conn_may_hold(conn, size)) {
        server_output_write(conn);
    }
    return size <= SERVER_SHORT_ANSWER_BYTES || server_conn_may_hold(conn, size);
}

/* ---- Writing ---- */

static void empty_output_buffer(struct buf *b)
{
    if (b->cap > SERVER_OUTPUT_KEEP_BYTES) {
        buf_deinit(b);
    } else {
        buf_clear(b);
    }
}

static void server_output_on_written(uv_write_t *write, int status)
{
    struct server_conn *conn = write->data;
    conn->writing = false;
    if (status < 0) {
        server_conn_close(conn);
        return;
    }
    empty_output_buffer(&conn->leaving);
    conn->last_frame_ms = uv_now(conn->server->loop);
    server_conn_recount(conn);
    server_conn_schedule(conn);
}

/* Let libuv write what follows the first @sent bytes of @ready, once the socket is writable. */
static bool server_output_write_rest(struct server_conn *conn, struct buf *ready, size_t sent)
{
    struct buf empty = conn->leaving;
    buf_move(&conn->leaving, ready);
    buf_move(ready, &empty);
    buf_clear(ready);
    uv_buf_t rest = {.base = (char *)conn->leaving.data + sent, .len = conn->leaving.len - sent};
    conn->write.data = conn;
    conn->writing =
        uv_write(&conn->write, (uv_stream_t *)&conn->tcp, &rest, 1, server_output_on_written) == 0;
    return conn->writing;
}

/* Write @ready, which is `out` or `wire`. False: the connection is broken. */
static bool server_output_send(struct server_conn *conn, struct buf *ready)
{
    uv_buf_t all = {.base = (char *)ready->data, .len = ready->len};
    int n = uv_try_write((uv_stream_t *)&conn->tcp, &all, 1);
    if (n < 0 && n != UV_EAGAIN) {
        return false;
    }
    size_t sent = n < 0 ? 0 : (size_t)n;
    if (sent < ready->len) {
        return server_output_write_rest(conn, ready, sent);
    }
    empty_output_buffer(ready);
    return true;
}

void server_output_write(struct server_conn *conn)
{
    if (conn->writing || conn->out.len + conn->wire.len == 0 || conn->state >= CONN_LINGERING) {
        return;
    }
    struct buf *ready = &conn->out;
    if (conn->transport >= TRANSPORT_HANDSHAKE) {
        server_tls_encrypt(conn);
        empty_output_buffer(&conn->out);
        ready = &conn->wire;
    }
    if (conn->state != CONN_CLOSING && ready->len > 0 && !server_output_send(conn, ready)) {
        server_conn_close(conn);
    }
    server_conn_recount(conn);
}
