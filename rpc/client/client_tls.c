/* TLS of the client library. The handshake is the first part of the phase HELLO: requests wait in `out` until
 * the node's certificate is verified. */
#include <stdio.h>

#include "proto/frame.h"
#include "rpc/client/client.h"

enum { ENCRYPT_BYTES = 4 * TLS_RECORD_BYTES };

bool client_tls_begin(struct wbcache *cache, struct client_conn *conn, const char *host)
{
    if (cache->access.tls == NULL) {
        return true;
    }
    conn->tls =
        tls_stream_connect(cache->access.tls, client_access_server_name(&cache->access, host), &conn->wire);
    return conn->tls != NULL;
}

void client_tls_end(struct client_conn *conn)
{
    tls_stream_destroy(conn->tls);
    conn->tls = NULL;
    buf_deinit(&conn->wire);
}

void client_tls_refused(struct wbcache *cache, struct client_conn *conn, const char *why, uint64_t now_ms)
{
    snprintf(conn->tls_refusal, sizeof conn->tls_refusal, "%.64s: %.234s",
        cache->map.nodes[conn->node].address, why);
    client_conn_lose(cache, conn, why, true, now_ms);
}

const char *client_tls_refusal_of_cluster(const struct wbcache *cache)
{
    const char *refusal = NULL;
    for (unsigned i = 0; i < cache->n_conns; i++) {
        const struct client_conn *conn = &cache->conns[i];
        if (cache->map.nodes[i].address[0] == '\0') {
            continue;
        }
        if (conn->failures == 0) {
            return NULL;
        }
        if (refusal == NULL && conn->tls_refusal[0] != '\0') {
            refusal = conn->tls_refusal;
        }
    }
    return refusal;
}

/* Is @received a plain-text refusal? A node that has too many connections, or that closes one before our
 * first byte, answers without TLS. That must not be mistaken for a node that has no TLS.
 * Sets conn->port_full. */
static bool node_turns_away(struct client_conn *conn, struct bytes received)
{
    struct bytes payload;
    size_t len;
    Wbrpc__Response *response = frame_parse(received, received.len, &payload, &len) == STATUS_OK
                                    ? wbrpc__response__unpack(NULL, payload.len, payload.data)
                                    : NULL;
    uint32_t status = response != NULL ? response->status : STATUS_OK;
    wbrpc__response__free_unpacked(response, NULL);
    conn->port_full = status == STATUS_OVERLOADED;
    return status == STATUS_OVERLOADED || status == STATUS_SHUTTING_DOWN || status == STATUS_TIMEOUT;
}

void client_tls_received(
    struct wbcache *cache, struct client_conn *conn, struct bytes records, uint64_t now_ms)
{
    bool in_handshake = !tls_stream_established(conn->tls);
    enum status status = tls_stream_receive(conn->tls, records, &conn->in.buf, &conn->wire);
    /* CLOSED needs no action here: the socket's end of file follows, and closes the connection. */
    if (status == STATUS_OK || status == STATUS_CLOSED) {
        if (in_handshake && tls_stream_established(conn->tls)) {
            /* Restart the connect timeout: the handshake stands still while the application is busy outside
             * the library, and that may have used up the time. */
            conn->phase_since_ms = now_ms;
        }
        return;
    }
    /* Try to send the TLS alert, so that the node can log the reason. */
    (void)send(conn->fd, conn->wire.data, conn->wire.len, MSG_NOSIGNAL);
    if (in_handshake && node_turns_away(conn, records)) {
        client_conn_lose(cache, conn, "the node has too many connections, or is stopping", true, now_ms);
    } else if (status == STATUS_INVALID) {
        client_tls_refused(cache, conn, tls_stream_error(conn->tls), now_ms);
    } else {
        client_conn_lose(cache, conn, tls_stream_error(conn->tls), true, now_ms);
    }
}

size_t client_tls_encrypt(struct client_conn *conn, struct bytes text)
{
    text.len = text.len < ENCRYPT_BYTES ? text.len : ENCRYPT_BYTES;
    return tls_stream_send(conn->tls, text, &conn->wire) == STATUS_OK ? text.len : 0;
}
