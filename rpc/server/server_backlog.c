/* Many clients send a whole pipeline before they read. If the server stopped reading at its limits, both
 * would wait for ever. So while the answers of a connection are stuck, its input is read into a *backlog*,
 * which later stands in for the socket. */
#include <string.h>

#include "proto/base/check.h"
#include "rpc/server/server_private.h"

enum { READ_BYTES = 64 * 1024, STUCK_MS = 100, GIVE_UP_MS = 5000 };

/* The buffer grows by doubling, and must leave room for other connections. */
static bool backlog_may_grow(const struct server_conn *conn)
{
    const size_t most = conn->server->limits.client_bytes_max;
    return conn->backlog.bytes.cap - conn->backlog.bytes.len >= READ_BYTES ||
           conn->server->held + conn->backlog.bytes.cap + READ_BYTES <= most / 4 * 3;
}

static void backlog_on_alloc(uv_handle_t *handle, size_t suggested, uv_buf_t *buf)
{
    (void)suggested;
    struct server_conn *conn = handle->data;
    uint8_t *at = backlog_may_grow(conn) ? buf_reserve(&conn->backlog.bytes, READ_BYTES) : NULL;
    CHECK(!conn->backlog.bytes.failed);
    *buf = uv_buf_init((char *)at, at != NULL ? READ_BYTES : 0);
    server_conn_recount(conn);
}

void server_backlog_stop(struct server_conn *conn)
{
    if (conn->backlog.filling) {
        conn->backlog.filling = false;
        uv_read_stop((uv_stream_t *)&conn->tcp);
    }
}

/* The socket reports its end again when the backlog is used up. */
static void backlog_on_read(uv_stream_t *stream, ssize_t n, const uv_buf_t *buf)
{
    (void)buf;
    struct server_conn *conn = stream->data;
    if (n >= 0) {
        conn->backlog.bytes.len += (size_t)n;
        return;
    }
    server_backlog_stop(conn);
    if (n == UV_ENOBUFS && uv_now(conn->server->loop) - conn->sent_ms >= GIVE_UP_MS) {
        server_conn_refuse(conn, STATUS_OVERLOADED,
            "the client sends more than limits.client_bytes allows, and reads no reply: "
            "use shorter pipelines");
        server_conn_close(conn);
    } else if (n != UV_ENOBUFS && n != UV_EOF) {
        server_conn_close(conn);
    }
}

void server_backlog_sweep(struct server_conn *conn, uint64_t now_ms)
{
    if (conn->server->codec->reads_ahead && conn->state == CONN_SERVING && !conn->reading &&
        !conn->peer_ended && !conn->backlog.filling && !conn->gate.unauthenticated &&
        now_ms - conn->sent_ms >= STUCK_MS && !server_conn_peer_has_ended(conn)) {
        conn->backlog.filling = true;
        uv_read_start((uv_stream_t *)&conn->tcp, backlog_on_alloc, backlog_on_read);
    }
}

void server_backlog_drop(struct server_conn *conn)
{
    server_backlog_stop(conn);
    buf_deinit(&conn->backlog.bytes);
    conn->backlog.taken = 0;
}

size_t server_backlog_take(struct server_conn *conn, uv_buf_t to)
{
    struct server_backlog *b = &conn->backlog;
    const size_t n = b->bytes.len - b->taken < to.len ? b->bytes.len - b->taken : to.len;
    if (n > 0) {
        memcpy(to.base, b->bytes.data + b->taken, n);
    }
    b->taken += n;
    return n;
}
