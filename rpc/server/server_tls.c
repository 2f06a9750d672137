/* TLS between a connection's socket and its buffers `in` and `out`. The codecs see nothing of it.
 *
 * A client's first byte shows whether it uses TLS. One step of a handshake costs as much as a hundred
 * requests, so steps are deferred: when handshake input arrives, the connection stops reading and joins a
 * queue. Each turn of the loop spends about SERVER_HANDSHAKE_TURN_US on queued handshakes. */
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "rpc/server/server_private.h"

static const struct tls_policy *policy_of(const struct server_conn *conn)
{
    return &conn->server->limits.tls->policy;
}

static void server_tls_move(struct server_conn *conn, enum conn_transport to)
{
    struct port_tls *tls = conn->server->limits.tls;
    if (conn->transport == TRANSPORT_PLAIN) {
        tls->plain_connections--;
    } else if (conn->transport == TRANSPORT_TLS) {
        tls->tls_connections--;
    }
    if (to == TRANSPORT_PLAIN) {
        tls->plain_connections++;
    } else if (to == TRANSPORT_TLS) {
        tls->tls_connections++;
    }
    if (conn->transport == TRANSPORT_HANDSHAKE && conn->tls != NULL) {
        conn->server->handshakes_open--;
    }
    conn->transport = to;
}

void server_tls_deinit(struct server_conn *conn)
{
    server_tls_move(conn, TRANSPORT_UNKNOWN);
    tls_stream_destroy(conn->tls);
    conn->tls = NULL;
    conn->tls_bytes = 0;
    server_budget_set_tls_apart(conn, 0);
    buf_deinit(&conn->wire);
}

/* ---- Input ---- */

static void server_tls_decrypt(struct server_conn *conn, struct bytes received)
{
    size_t before = conn->wire.len;
    server_output_begin(conn);
    enum status status = tls_stream_receive(conn->tls, received, &conn->in.buf, &conn->wire);
    conn->tls_bytes = tls_stream_bytes(conn->tls);
    if (conn->wire.len > before) {
        conn->answer_bytes += conn->wire.len - before;
        server_conn_schedule(conn);
    }
    if (status == STATUS_CLOSED) {
        conn->peer_ended = true;
    } else if (status != STATUS_OK) {
        server_conn_refuse(conn, STATUS_TLS_REFUSED, tls_stream_error(conn->tls));
    }
}

static void server_tls_choose_transport(struct server_conn *conn)
{
    enum { TLS_SECOND_BYTE = 3 };
    struct bytes first = conn_input_rest(&conn->in);
    enum tls_mode mode = policy_of(conn)->mode;
    bool hello = first.data[0] == TLS_FIRST_BYTE;
    if (hello && mode != TLS_OFF) {
        server_tls_move(conn, TRANSPORT_HANDSHAKE);
        conn->last_frame_ms = uv_now(conn->server->loop);
    } else if (hello && first.len > 1 && first.data[1] == TLS_SECOND_BYTE) {
        server_conn_refuse(
            conn, STATUS_TLS_REFUSED, "TLS is off on this node: set its tls mode, or connect without TLS");
    } else if (mode == TLS_REQUIRED) {
        server_conn_refuse(conn, STATUS_TLS_REFUSED, "this node requires TLS: connect with TLS (--tls)");
    } else {
        server_tls_move(conn, TRANSPORT_PLAIN);
    }
}

void server_tls_received(struct server_conn *conn, size_t len)
{
    struct server *server = conn->server;
    if (conn->transport == TRANSPORT_TLS) {
        server_tls_decrypt(conn, bytes_of(server->records, len));
        return;
    }
    conn_input_received(&conn->in, len);
    if (conn->transport == TRANSPORT_UNKNOWN) {
        server_tls_choose_transport(conn);
    }
    if (conn->transport == TRANSPORT_HANDSHAKE) {
        server_conn_set_reading(conn, false);
        conn->frame_begun_ms = 0; /* the client waits for us, so it has not stalled */
        list_push_back(conn->tls == NULL ? &server->hellos : &server->handshakes, &conn->handshake_link);
    }
}

/* ---- Handshakes ---- */

static void server_tls_continue_handshake(struct server_conn *conn)
{
    struct buf received = {0};
    conn_input_consume(&conn->in, conn_input_pending(&conn->in));
    conn_input_detach(&conn->in, &received);
    server_tls_decrypt(conn, buf_bytes(&received));
    buf_deinit(&received);
    server_conn_recount(conn);
    if (conn->state != CONN_SERVING) {
        return;
    }
    if (tls_stream_established(conn->tls)) {
        server_tls_move(conn, TRANSPORT_TLS);
        server_budget_set_tls_apart(conn, conn->tls_bytes);
        server_conn_recount(conn);
        server_conn_schedule(conn); /* to handle requests that came with the handshake, and to read on */
    } else if (conn->peer_ended) {
        server_conn_close(conn);
    } else {
        conn->frame_begun_ms = conn->received_ms = uv_now(conn->server->loop);
        server_conn_set_reading(conn, true);
    }
}

static void server_tls_begin_handshake(struct server_conn *conn)
{
    const struct tls_policy *policy = policy_of(conn);
    /* Skip a client that has already given up: time spent on it would make the next clients give up too. */
    if (policy->mode == TLS_OFF || server_conn_peer_has_ended(conn)) {
        server_conn_close(conn);
        return;
    }
    if (server_budget_tls_is_full(conn->server)) { /* the port has filled since it accepted @conn */
        server_note_full(conn->server);
        server_conn_close(conn);
        return;
    }
    conn->tls = tls_stream_accept(policy->context, policy->client_certificates);
    CHECK(conn->tls != NULL); /* out of memory: a node stops, see proto/base/alloc.h */
    conn->server->handshakes_open++;
    server_tls_continue_handshake(conn);
}

static bool server_tls_may_begin(const struct server *server)
{
    size_t max = server->limits.client_bytes_max;
    return !list_empty(&server->hellos) &&
           (max == 0 || server->held <= max || server->handshakes_open < SERVER_HANDSHAKES_OVER_BUDGET);
}

bool server_tls_has_work(const struct server *server)
{
    return !list_empty(&server->handshakes) || server_tls_may_begin(server);
}

static struct server_conn *pop_handshake(struct list *queue)
{
    return list_entry(list_pop_front(queue), struct server_conn, handshake_link);
}

void server_tls_turn(struct server *server)
{
    if (!server_tls_has_work(server)) {
        return;
    }
    uint64_t until_ns = clock_boot_ns() + SERVER_HANDSHAKE_TURN_US * UINT64_C(1000);
    do { /* alternate, so that begun handshakes, which hold memory, do not wait for all new ones */
        if (!list_empty(&server->handshakes)) {
            server_tls_continue_handshake(pop_handshake(&server->handshakes));
        }
        if (server_tls_may_begin(server)) {
            server_tls_begin_handshake(pop_handshake(&server->hellos));
        }
    } while (server_tls_has_work(server) && clock_boot_ns() < until_ns);
}

/* ---- Output ---- */

void server_tls_encrypt(struct server_conn *conn)
{
    size_t before = conn->wire.len;
    /* During the handshake nothing can be encrypted, so last words in `out` are dropped. */
    if (conn->transport == TRANSPORT_TLS &&
        tls_stream_send(conn->tls, buf_bytes(&conn->out), &conn->wire) != STATUS_OK) {
        server_conn_close(conn);
    }
    conn->answer_bytes = conn->answer_bytes - conn->out.len + (conn->wire.len - before);
}

/* ---- Time ---- */

static bool server_tls_lacks_what_is_required(const struct server_conn *conn)
{
    const struct tls_policy *policy = policy_of(conn);
    return (conn->transport == TRANSPORT_PLAIN && policy->mode == TLS_REQUIRED) ||
           (conn->transport == TRANSPORT_TLS && policy->client_certificates == TLS_REQUIRED &&
               !tls_stream_peer_certified(conn->tls));
}

void server_tls_sweep(struct server_conn *conn, uint64_t now_ms)
{
    if (conn->state != CONN_SERVING) {
        return;
    }
    unsigned timeout_ms = conn->server->limits.frame_timeout_ms;
    bool awaited = conn->transport == TRANSPORT_HANDSHAKE ||
                   (conn->transport == TRANSPORT_UNKNOWN && policy_of(conn)->mode == TLS_REQUIRED);
    bool late =
        awaited && now_ms - conn->last_frame_ms >= (timeout_ms > 0 ? timeout_ms : SERVER_HANDSHAKE_MS);
    if (late && server_may_end_another(conn->server)) {
        server_conn_refuse(conn, STATUS_TIMEOUT, "no TLS handshake in time; the connection will be closed");
    } else if (server_tls_lacks_what_is_required(conn) && server_may_end_another(conn->server)) {
        server_conn_end_with_goodbye(conn);
    }
}
