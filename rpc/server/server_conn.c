/* One connection of a port: its states (drawn in server_private.h), its input, its timeouts. */
#include <arpa/inet.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "rpc/server/server_private.h"

enum { WORDS_BYTES = 256, GIVEN_UP_MS = 500, TLS_UNREAD_MS = 2000 };

static void server_conn_on_alloc(uv_handle_t *handle, size_t suggested, uv_buf_t *buf);
static void server_conn_on_read(uv_stream_t *stream, ssize_t n, const uv_buf_t *buf);

static void server_conn_move(struct server_conn *conn, enum conn_state to)
{
    CHECK(to > conn->state);
    CHECK(to != CONN_LINGERING || !conn->peer_ended);
    conn->state = to;
}

/* ---- The end ---- */

void server_conn_free_if_done(struct server_conn *conn)
{
    if (conn->closed && conn->requests_pending == 0) {
        free(conn);
    }
}

static void server_conn_on_closed(uv_handle_t *handle)
{
    struct server_conn *conn = handle->data;
    struct server *server = conn->server;
    server->codec->conn_closed(conn);
    conn->closed = true;
    server_tls_deinit(conn);
    conn_input_deinit(&conn->in);
    buf_deinit(&conn->backlog.bytes);
    buf_deinit(&conn->out);
    buf_deinit(&conn->leaving);
    server_conn_recount(conn);
    list_remove(&conn->link);
    server->n_conns--;
    server_conn_free_if_done(conn);
    server_maybe_dismantle(server);
}

void server_conn_close(struct server_conn *conn)
{
    if (conn->state == CONN_CLOSING) {
        return;
    }
    server_conn_move(conn, CONN_CLOSING);
    if (conn->server->finisher == conn) {
        conn->server->finisher = NULL;
    }
    list_remove(&conn->scheduled_link);
    list_remove(&conn->waiting_link);
    list_remove(&conn->handshake_link);
    uv_close((uv_handle_t *)&conn->tcp, server_conn_on_closed);
}

void server_conn_set_reading(struct server_conn *conn, bool reading)
{
    if (conn->reading == reading) {
        return;
    }
    conn->reading = reading;
    server_backlog_stop(conn);
    if (reading && conn->backlog.bytes.cap > 0) {
        server_conn_schedule(conn);
    } else if (reading) {
        uv_read_start((uv_stream_t *)&conn->tcp, server_conn_on_alloc, server_conn_on_read);
    } else {
        uv_read_stop((uv_stream_t *)&conn->tcp);
    }
}

/* Read no more, drop unhandled input, and close once the pending answers are written. */
static void server_conn_end(struct server_conn *conn)
{
    if (conn->state != CONN_SERVING) {
        return;
    }
    server_conn_move(conn, CONN_ENDING);
    server_conn_set_reading(conn, false);
    list_remove(&conn->waiting_link);
    list_remove(&conn->handshake_link);
    conn->frame_begun_ms = 0;
    conn->sent_ms = uv_now(conn->server->loop);
    server_backlog_drop(conn);
    conn_input_clear(&conn->in);
    conn_input_trim(&conn->in, true);
    server_conn_recount(conn);
    server_conn_schedule(conn);
}

static void server_conn_end_with(struct server_conn *conn, enum status status, const char *words)
{
    if (conn->state == CONN_SERVING) {
        conn->last_status = status;
        conn->last_words = words;
        server_conn_end(conn);
    }
}

void server_conn_finish(struct server_conn *conn)
{
    server_conn_end(conn);
}

void server_conn_end_with_goodbye(struct server_conn *conn)
{
    server_conn_end_with(conn, STATUS_SHUTTING_DOWN, "the node closes this connection; nothing was done");
}

/* Copy @words for the log: they may contain a byte that the client sent, which need not be printable. */
static const char *printable_words(const char *words, char out[WORDS_BYTES])
{
    size_t n = 0;
    for (; words[n] != '\0' && n + 1 < WORDS_BYTES; n++) {
        out[n] = words[n];
        if (words[n] < ' ' || words[n] > '~' || words[n] == '"') {
            out[n] = '?';
        }
    }
    out[n] = '\0';
    return out;
}

void server_conn_refuse(struct server_conn *conn, enum status status, const char *words)
{
    struct server *server = conn->server;
    char said[WORDS_BYTES];
    if (server->refusals_logged < SERVER_REFUSALS_LOGGED) {
        server->refusals_logged++;
        server_log(server, LOG_WARN, "client-refused", "conn=%llu status=%s reason=\"%s\" peer=%s",
            (unsigned long long)conn->id, status_name((int)status), printable_words(words, said),
            conn->gate.peer);
    } else {
        server->refusals_silent++;
    }
    server_conn_end_with(conn, status, words);
}

static void server_conn_on_shut_down(uv_shutdown_t *request, int status)
{
    struct server_conn *conn = request->data;
    if (status < 0) {
        server_conn_close(conn);
    }
}

static void server_conn_linger(struct server_conn *conn)
{
    server_conn_move(conn, CONN_LINGERING);
    conn->linger_until_ms = uv_now(conn->server->loop) + SERVER_LINGER_MS;
    conn->shutdown.data = conn;
    if (uv_shutdown(&conn->shutdown, (uv_stream_t *)&conn->tcp, server_conn_on_shut_down) != 0) {
        server_conn_close(conn);
        return;
    }
    server_conn_set_reading(conn, true);
}

/* ---- Input ---- */

/* Has @conn reached one of the limits for a single connection? Then no further request is handled. */
static bool server_conn_is_full(const struct server_conn *conn)
{
    const struct server_limits *limits = &conn->server->limits;
    if (conn->gate.attempt != NULL ||
        (conn->gate.unauthenticated &&
            (conn->requests_pending > 0 || server_conn_unsent(conn) > UNAUTHENTICATED_BYTES_MAX))) {
        return true;
    }
    return conn->requests_pending >= limits->requests_max || conn->frame_bytes > SERVER_REQUEST_BYTES_MAX ||
           server_conn_unsent(conn) + conn->queued_bytes > limits->output_max;
}

bool server_turn_is_full(const struct server *server)
{
    return server->turn_bytes >= SERVER_TURN_BYTES;
}

static void server_conn_count_turn_bytes(struct server_conn *conn, size_t bytes)
{
    struct server *server = conn->server;
    if (conn->turn != server->turn) {
        conn->turn_bytes = 0;
    }
    conn->turn_bytes += bytes;
    conn->turn = server->turn;
    server->turn_bytes += bytes;
}

/* Is this turn of the loop used up, and has @conn had its share of it? */
static bool server_conn_used_its_share(const struct server_conn *conn)
{
    return server_turn_is_full(conn->server) && conn->turn == conn->server->turn &&
           conn->turn_bytes >= SERVER_TURN_SHARE_BYTES;
}

/* Can more input be received: is there free space in the buffer, or may the buffer grow? */
static bool server_conn_may_read(const struct server_conn *conn)
{
    size_t growth = conn_input_growth(&conn->in);
    return growth == 0 || conn->transport == TRANSPORT_HANDSHAKE || server_conn_may_hold(conn, growth);
}

/* Free the buffers that are empty. */
static void server_conn_free_empty_buffers(struct server_conn *conn)
{
    if (conn_input_pending(&conn->in) == 0) { /* the caller may hold a pointer to pending bytes */
        conn_input_trim(&conn->in, true);
    }
    if (conn->out.len == 0) {
        buf_deinit(&conn->out);
    }
    if (conn->wire.len == 0) {
        buf_deinit(&conn->wire);
    }
    if (!conn->writing) {
        buf_deinit(&conn->leaving);
    }
    server_conn_recount(conn);
}

bool server_conn_has_room(struct server_conn *conn, size_t bytes)
{
    if (!server_conn_may_hold(conn, bytes)) {
        server_conn_free_empty_buffers(conn);
    }
    return server_conn_may_hold(conn, bytes);
}

static void server_conn_on_alloc(uv_handle_t *handle, size_t suggested, uv_buf_t *buf)
{
    (void)suggested;
    struct server_conn *conn = handle->data;
    if (conn->state == CONN_LINGERING) {
        *buf = uv_buf_init(conn->server->discard, sizeof conn->server->discard);
        return;
    }
    /* Offer no buffer if the input may not grow: server_conn_on_read then gets UV_ENOBUFS, and stops
     * reading. */
    if (!server_conn_may_read(conn)) {
        *buf = uv_buf_init(NULL, 0);
        return;
    }
    size_t room = 0;
    uint8_t *at = conn_input_room(&conn->in, &room);
    CHECK(at != NULL); /* out of memory: a node stops, see proto/base/alloc.h */
    if (conn->transport == TRANSPORT_TLS) {
        at = (uint8_t *)conn->server->records;
        room =
            server_conn_may_hold(conn, SERVER_RECORDS_BYTES) ? SERVER_RECORDS_BYTES : CONN_INPUT_FIRST_BYTES;
    }
    if (server_turn_is_full(conn->server) && room > SERVER_TURN_SHARE_BYTES) {
        room = SERVER_TURN_SHARE_BYTES;
    }
    *buf = uv_buf_init((char *)at, (unsigned)room);
    server_conn_recount(conn);
}

bool server_conn_may_start(struct server_conn *conn, size_t request_bytes)
{
    /* A small request that ends just beyond the connection's share is taken; the next one then waits. */
    enum { SMALL_REQUEST_BYTES = 4096 };
    return !conn->refusing &&
           (request_bytes <= SMALL_REQUEST_BYTES || server_conn_has_room(conn, request_bytes));
}

/* What the handler allocates for the request in later turns is small, and causes no new measurement. */
void server_conn_charge(struct server_conn *conn, struct server_request *request)
{
    size_t bytes = conn->server->codec->request_bytes(request);
    conn->request_bytes = conn->request_bytes - request->memory_bytes + bytes;
    request->memory_bytes = bytes;
    server_conn_recount(conn);
}

void server_conn_start_request(struct server_conn *conn, struct server_request *request, size_t frame_bytes)
{
    struct server *server = conn->server;
    request->frame_bytes = frame_bytes;
    request->memory_bytes = 0;
    conn->requests_pending++;
    conn->frame_bytes += frame_bytes;
    server_conn_charge(conn, request);
    server->requests_total++;
    server->input_bytes_total += frame_bytes;
    server->in_handler = request;
    server->codec->request_handle(request);
    if (server->in_handler != NULL) {
        server_conn_charge(conn, request);
        server->in_handler = NULL;
    }
}

void server_conn_release(struct server_request *request)
{
    struct server_conn *conn = request->conn;
    conn->requests_pending--;
    conn->frame_bytes -= request->frame_bytes;
    conn->request_bytes -= request->memory_bytes;
    server_conn_recount(conn);
    server_conn_free_if_done(conn);
    server_request_free(request);
}

/* Set frame_begun_ms to the start of an unfinished message, for frame_timeout_ms. It is 0 while
 * server_conn_is_full, because then the server causes the delay. @handled: a message was just handled, so the
 * unfinished message is a new one, and its time starts now. */
static void server_conn_watch_frame(struct server_conn *conn, bool handled)
{
    const struct server_codec *codec = conn->server->codec;
    bool begun = codec->message_begun(conn) || (conn->tls != NULL && tls_stream_record_begun(conn->tls));
    if (!begun || server_conn_is_full(conn) || codec->message_complete(conn)) {
        conn->frame_begun_ms = 0;
    } else if (handled || conn->frame_begun_ms == 0) {
        conn->frame_begun_ms = uv_now(conn->server->loop);
    }
}

/* Handle complete messages until there are none left, or a limit is reached. A handler may close the
 * server. */
static void server_conn_process(struct server_conn *conn)
{
    if (conn->transport == TRANSPORT_HANDSHAKE) {
        return;
    }
    const struct server_codec *codec = conn->server->codec;
    conn->server->received_us = clock_boot_ns() / 1000;
    uint64_t boot_ms = conn->server->received_us / 1000;
    bool handled = false;
    conn->yielded = false;
    if (!server_conn_may_hold(conn, 0)) {
        conn_input_trim(&conn->in, true); /* a small message may lie in the buffer of earlier ones */
        server_conn_recount(conn);
    }
    while (conn->state == CONN_SERVING && !server_conn_is_full(conn) && !server_conn_used_its_share(conn) &&
           (conn->refusing || server_conn_has_room(conn, 0)) && codec->handle_message(conn, boot_ms)) {
        conn->last_frame_ms = uv_now(conn->server->loop);
        server_conn_count_turn_bytes(conn, SERVER_TURN_REQUEST_BYTES);
        server_budget_handled(conn);
        handled = true;
    }
    if (conn->state != CONN_SERVING) {
        return;
    }
    server_conn_watch_frame(conn, handled);
    conn_input_trim(&conn->in, false);
    server_conn_recount(conn);
    bool full = server_conn_is_full(conn);
    /* Unless `full`, a complete message is left over only for lack of memory, or of time in this turn. */
    bool whole = codec->message_complete(conn);
    if (conn->gate.unauthenticated && !full && !whole &&
        conn_input_pending(&conn->in) > UNAUTHENTICATED_BYTES_MAX) {
        server_conn_refuse(
            conn, STATUS_NO_AUTH, "Protocol error: unauthenticated message above 16 KiB; log in first");
        return;
    }
    conn->yielded = !full && server_conn_used_its_share(conn);
    if (conn->yielded) {
        server_conn_set_reading(conn, false);
        server_conn_schedule(conn);
        return;
    }
    bool wait = !full && (whole || (!conn->peer_ended && !server_conn_may_read(conn)));
    server_conn_set_reading(conn, !conn->peer_ended && !full && !wait);
    if (wait) {
        server_conn_wait_for_room(conn);
    } else if (conn->peer_ended && !full) {
        server_conn_end(conn); /* all complete messages are handled */
    }
}

/* Has the client closed its side after it had waited for an answer in vain? It may then send its requests
 * again, so they must not be begun. A client that writes and closes at once has not waited. The times are the
 * kernel's, because this process may have been stopped. @is_unread: input has only just been read. */
static bool server_conn_is_given_up(const struct server_conn *conn, bool is_unread)
{
    uv_os_fd_t fd;
    struct tcp_info info = {0};
    socklen_t len = sizeof info;
    if (conn->server->codec->waited_ms == NULL || conn->omits_answers ||
        (!is_unread && conn->requests_pending == 0) || uv_fileno((const uv_handle_t *)&conn->tcp, &fd) != 0 ||
        getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &len) != 0) {
        return false;
    }
    const bool has_fin = info.tcpi_state == TCP_CLOSE_WAIT;
    if (is_unread && !has_fin && info.tcpi_state != TCP_CLOSE) {
        return false;
    }
    uint64_t waited_ms = conn->requests_pending > 0 ? conn->server->codec->waited_ms(conn) : 0;
    if (is_unread && info.tcpi_last_data_recv > waited_ms) {
        waited_ms = info.tcpi_last_data_recv;
    }
    uint64_t closed_ms = has_fin ? info.tcpi_last_ack_recv : 0;
    /* A TLS client may send close_notify just before it closes, which hides how long it has waited. Its input
     * must not run so late that the ids of its writes are forgotten. */
    if (is_unread && conn->transport == TRANSPORT_TLS && closed_ms > TLS_UNREAD_MS) {
        closed_ms = TLS_UNREAD_MS;
    }
    const uint64_t least_ms = GIVEN_UP_MS + closed_ms;
    return waited_ms >= least_ms && info.tcpi_last_data_sent >= least_ms && server_conn_unsent(conn) == 0;
}

static void server_conn_give_up(struct server_conn *conn)
{
    conn->server->codec->conn_given_up(conn);
    server_conn_close(conn);
}

static void server_conn_on_read(uv_stream_t *stream, ssize_t n, const uv_buf_t *buf)
{
    (void)buf;
    struct server_conn *conn = stream->data;
    if (n == 0 || conn->state == CONN_CLOSING) {
        return;
    }
    if (conn->state == CONN_LINGERING) {
        if (n < 0) {
            server_conn_close(conn);
        }
        return;
    }
    const bool follows_silence = n > 0 && uv_now(conn->server->loop) - conn->received_ms >= GIVEN_UP_MS;
    if ((follows_silence || (n < 0 && n != UV_ENOBUFS)) && server_conn_is_given_up(conn, follows_silence)) {
        server_conn_give_up(conn);
        return;
    }
    if (n == UV_EOF && conn->transport != TRANSPORT_HANDSHAKE) {
        conn->peer_ended = true;
        server_conn_set_reading(conn, false);
    } else if (n < 0 && n != UV_ENOBUFS) {
        server_conn_close(conn);
        return;
    } else if (n > 0) {
        server_tls_received(conn, (size_t)n);
        conn->received_ms = uv_now(conn->server->loop);
        server_conn_count_turn_bytes(conn, (size_t)n);
    }
    server_conn_process(conn);
    if (n > 0 && conn->peer_ended && conn->state != CONN_CLOSING && server_conn_is_given_up(conn, false)) {
        server_conn_give_up(conn); /* TLS has told of the end */
    }
}

/* ---- The client's address and login: see conn_gate.h ---- */

void server_address_text(const struct sockaddr_storage *name, int rc, char *out, size_t len)
{
    char host[INET6_ADDRSTRLEN] = "?";
    const struct sockaddr_in *v4 = (const struct sockaddr_in *)(const void *)name;
    const struct sockaddr_in6 *v6 = (const struct sockaddr_in6 *)(const void *)name;
    if (rc != 0 || (name->ss_family != AF_INET && name->ss_family != AF_INET6)) {
        snprintf(out, len, "?:0");
    } else if (name->ss_family == AF_INET) {
        inet_ntop(AF_INET, &v4->sin_addr, host, sizeof host);
        snprintf(out, len, "%s:%u", host, ntohs(v4->sin_port));
    } else if (IN6_IS_ADDR_V4MAPPED(&v6->sin6_addr)) {
        inet_ntop(AF_INET, v6->sin6_addr.s6_addr + 12, host, sizeof host);
        snprintf(out, len, "%s:%u", host, ntohs(v6->sin6_port));
    } else {
        inet_ntop(AF_INET6, &v6->sin6_addr, host, sizeof host);
        snprintf(out, len, "[%s]:%u", host, ntohs(v6->sin6_port));
    }
}

static bool server_gate_ask(struct server_conn *conn)
{
    const struct gate_keeper *keeper = &conn->server->keeper;
    return keeper->is_unauthenticated != NULL && keeper->is_unauthenticated(keeper->data, &conn->gate.login);
}

static void server_gate_open(struct server_conn *conn)
{
    struct sockaddr_storage name;
    int len = sizeof name;
    int rc = uv_tcp_getpeername(&conn->tcp, (struct sockaddr *)&name, &len);
    server_address_text(&name, rc, conn->gate.peer, sizeof conn->gate.peer);
    conn->gate.unauthenticated = server_gate_ask(conn);
    conn->admitted_ms = uv_now(conn->server->loop);
}

/* Called in each sweep: has the client been unauthenticated for too long? */
static bool server_gate_is_overdue(struct server_conn *conn, uint64_t now_ms)
{
    unsigned frame_ms = conn->server->limits.frame_timeout_ms;
    if (!conn->gate.unauthenticated) {
        conn->admitted_ms = now_ms;
    }
    return now_ms - conn->admitted_ms >=
           (frame_ms > 0 && frame_ms < UNAUTHENTICATED_MS_MAX ? frame_ms : UNAUTHENTICATED_MS_MAX);
}

void server_recheck_logins(struct server *server)
{
    list_for_each (it, tmp, &server->conns) {
        struct server_conn *conn = list_entry(it, struct server_conn, link);
        bool unauthenticated = server_gate_ask(conn);
        if (unauthenticated && !conn->gate.unauthenticated) {
            server_conn_end_with_goodbye(conn); /* clients log in again only on a new connection */
        }
        conn->gate.unauthenticated = unauthenticated;
    }
}

/* ---- Turns ---- */

static bool server_conn_owes_answers(const struct server_conn *conn)
{
    return conn->requests_pending > 0 || conn->wire.len > 0 || conn->out.len > 0 || conn->writing;
}

/* Read from the backlog as from the socket, and turn to the socket when nothing is left. */
static void server_conn_read_backlog(struct server_conn *conn)
{
    while (conn->state == CONN_SERVING && conn->reading && conn->backlog.bytes.cap > 0) {
        uv_buf_t room;
        if (conn->backlog.taken == conn->backlog.bytes.len) {
            server_backlog_drop(conn);
            server_conn_recount(conn);
            uv_read_start((uv_stream_t *)&conn->tcp, server_conn_on_alloc, server_conn_on_read);
            return;
        }
        server_conn_on_alloc((uv_handle_t *)&conn->tcp, 0, &room);
        const size_t n = server_backlog_take(conn, room);
        server_conn_on_read((uv_stream_t *)&conn->tcp, n > 0 ? (ssize_t)n : UV_ENOBUFS, &room);
    }
}

void server_conn_turn(struct server_conn *conn)
{
    server_output_write(conn);
    if (conn->state == CONN_SERVING && !conn->reading) {
        server_conn_process(conn);
    }
    server_conn_read_backlog(conn);
    if (conn->state == CONN_ENDING && conn->last_words != NULL && !server_conn_owes_answers(conn)) {
        conn->server->codec->write_last_words(conn, conn->last_status, conn->last_words);
        conn->last_words = NULL;
        server_output_write(conn);
    }
    if (conn->state == CONN_ENDING && conn->tls != NULL && !server_conn_owes_answers(conn)) {
        tls_stream_shutdown(conn->tls, &conn->wire);
        conn->answer_bytes += conn->wire.len;
        server_output_write(conn);
    }
    if (conn->state == CONN_ENDING && !server_conn_owes_answers(conn)) {
        if (conn->peer_ended) {
            server_conn_close(conn);
        } else {
            server_conn_linger(conn);
        }
    }
}

/* Note whether answers were sent since the last sweep, and free buffers that were not used. */
static void server_conn_sweep_output(struct server_conn *conn, size_t unsent, uint64_t now_ms)
{
    uint64_t sent = conn->answer_bytes - unsent;
    if (unsent > 0 && sent > conn->sent_at_sweep) {
        conn->last_frame_ms = now_ms; /* the client is slow, but it reads */
    }
    if (unsent == 0 || sent > conn->sent_at_sweep) {
        conn->sent_ms = now_ms;
    }
    conn->sent_at_sweep = sent;
    if (now_ms - conn->last_frame_ms >= SERVER_SWEEP_MS && conn->state != CONN_CLOSING) {
        server_conn_free_empty_buffers(conn);
    }
}

bool server_may_end_another(struct server *server)
{
    if (server->ends_swept >= SERVER_CLOSES_PER_SWEEP_MAX) {
        return false;
    }
    server->ends_swept++;
    return true;
}

static void server_conn_sweep_frame(struct server_conn *conn, uint64_t now_ms)
{
    unsigned timeout_ms = conn->server->limits.frame_timeout_ms;
    if (conn->state != CONN_SERVING || timeout_ms == 0 || conn->frame_begun_ms == 0 ||
        now_ms - conn->frame_begun_ms < timeout_ms || !server_may_end_another(conn->server)) {
        return;
    }
    if (conn->wait_begun_ms >= conn->frame_begun_ms) {
        server_conn_refuse(conn, STATUS_OVERLOADED,
            "the node's memory for clients is used up, and this message has waited too long for it; the "
            "connection will be closed");
    } else {
        server_conn_refuse(conn, STATUS_TIMEOUT,
            "a message was begun and not finished in time; the connection will be closed");
    }
}

/* Refuse messages that have waited too long for memory. They hold memory themselves, so connections could
 * otherwise wait for each other for ever. Skip a connection whose refusal would have to wait for earlier
 * answers: the queued refusal would only use more memory. */
static void server_conn_sweep_waiting(struct server_conn *conn, uint64_t now_ms)
{
    bool could_leave = !conn->server->codec->in_order || conn->requests_pending == 0;
    if (!list_empty(&conn->waiting_link) && could_leave && now_ms - conn->wait_begun_ms >= SERVER_STALL_MS) {
        list_remove(&conn->waiting_link);
        conn->refusing = true;
        server_conn_process(conn);
        conn->refusing = false;
    }
}

/* Has the client closed its side? While we do not read, we cannot see its end of file, so we ask the
 * kernel. */
bool server_conn_peer_has_ended(const struct server_conn *conn)
{
    uv_os_fd_t fd;
    struct tcp_info info = {0};
    socklen_t len = sizeof info;
    if (conn->peer_ended) {
        return true;
    }
    return !conn->reading && uv_fileno((const uv_handle_t *)&conn->tcp, &fd) == 0 &&
           getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &len) == 0 &&
           (info.tcpi_state == TCP_CLOSE_WAIT || info.tcpi_state == TCP_CLOSE);
}

/* A client that has closed its side and has received no answer for a while has probably gone. Close the
 * connection, because the pending request may take an hour. */
static void server_conn_sweep_gone(struct server_conn *conn, uint64_t now_ms)
{
    const struct server *server = conn->server;
    unsigned timeout_ms = server->limits.frame_timeout_ms;
    if (server->codec->abandons_requests && timeout_ms > 0 && conn->state < CONN_LINGERING &&
        conn->requests_pending > 0 && now_ms - conn->last_frame_ms >= timeout_ms &&
        server_conn_peer_has_ended(conn) && server_may_end_another(conn->server)) {
        server_conn_close(conn);
    }
}

static void server_conn_sweep_idle(struct server_conn *conn, size_t unsent, uint64_t now_ms)
{
    unsigned idle_ms = conn->server->limits.idle_timeout_ms;
    /* Beyond output_max, pending requests may wait for the client to read. */
    bool waits_for_handler = conn->requests_pending > 0 && unsent <= conn->server->limits.output_max;
    if (idle_ms == 0 || waits_for_handler || conn->state >= CONN_LINGERING ||
        now_ms - conn->last_frame_ms < idle_ms || !server_may_end_another(conn->server)) {
        return;
    }
    server_log(
        conn->server, LOG_DEBUG, "client-idle", "conn=%llu unsent=%zu", (unsigned long long)conn->id, unsent);
    if (conn->state == CONN_SERVING && unsent == 0) {
        server_conn_end_with_goodbye(conn);
    } else {
        server_conn_close(conn);
    }
}

static void server_conn_sweep_unauthenticated(struct server_conn *conn, size_t unsent, uint64_t now_ms)
{
    if (!server_gate_is_overdue(conn, now_ms)) {
        return;
    }
    if (unsent > 0 && server_may_end_another(conn->server)) {
        server_conn_close(conn);
    } else if (conn->state == CONN_SERVING && server_may_end_another(conn->server)) {
        server_conn_end_with_goodbye(conn);
    }
}

void server_conn_sweep(struct server_conn *conn, uint64_t now_ms)
{
    if (conn->state == CONN_LINGERING && now_ms >= conn->linger_until_ms) {
        if (server_may_end_another(conn->server)) {
            server_conn_close(conn);
        }
        return;
    }
    size_t unsent = server_conn_unsent(conn);
    server_conn_sweep_output(conn, unsent, now_ms);
    /* Do not wait for a client that does not read its last answers. */
    if (conn->state == CONN_ENDING && !conn->peer_ended && conn->requests_pending == 0 &&
        now_ms - conn->sent_ms >= SERVER_LINGER_MS) {
        server_conn_close(conn);
        return;
    }
    server_tls_sweep(conn, now_ms);
    server_backlog_sweep(conn, now_ms);
    server_conn_sweep_frame(conn, now_ms);
    server_conn_sweep_waiting(conn, now_ms);
    server_conn_sweep_idle(conn, unsent, now_ms);
    server_conn_sweep_gone(conn, now_ms);
    server_conn_sweep_unauthenticated(conn, unsent, now_ms);
}

/* A client whose machine vanishes sends neither FIN nor RST. Probes end its connection after two minutes. */
static void server_set_keepalive(int fd)
{
    const int on = 1, idle_s = 60, interval_s = 10, probes = 6;
    setsockopt(fd, IPPROTO_TCP, TCP_KEEPIDLE, &idle_s, sizeof idle_s);
    setsockopt(fd, IPPROTO_TCP, TCP_KEEPINTVL, &interval_s, sizeof interval_s);
    setsockopt(fd, IPPROTO_TCP, TCP_KEEPCNT, &probes, sizeof probes);
    setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
}

/* The kernel lets a socket's buffers grow to megabytes, and a cgroup counts them as the node's memory. Keep
 * the receive buffer at its usual first size (the kernel doubles the number), and unsent answers with us. */
static void server_keep_socket_small(int fd)
{
    const int receive_bytes = 64 * 1024, unsent_bytes = 64 * 1024;
    setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &receive_bytes, sizeof receive_bytes);
    setsockopt(fd, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &unsent_bytes, sizeof unsent_bytes);
}

void server_conn_open(struct server *server, int fd)
{
    struct server_conn *conn = xcalloc(1, server->codec->conn_bytes);
    int rc = uv_tcp_init(server->loop, &conn->tcp);
    CHECK(rc == 0); /* uv_tcp_init creates no socket, so it cannot fail */
    conn->tcp.data = conn;
    conn->server = server;
    conn->id = ++server->next_conn_id;
    list_init(&conn->scheduled_link);
    list_init(&conn->waiting_link);
    list_init(&conn->handshake_link);
    list_push_back(&server->conns, &conn->link);
    conn->last_frame_ms = conn->sent_ms = uv_now(server->loop);
    conn_input_init(&conn->in, server->limits.message_bytes_max);
    server->n_conns++;
    rc = uv_tcp_open(&conn->tcp, fd);
    CHECK(rc == 0); /* the socket is ours, and no other handle has it */
    uv_tcp_nodelay(&conn->tcp, 1);
    server_set_keepalive(fd);
    if (server->limits.short_memory_bytes != 0) {
        server_keep_socket_small(fd);
    }
    server_gate_open(conn);
    server->codec->conn_opened(conn);
    server_conn_set_reading(conn, true);
}
