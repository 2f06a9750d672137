/* One non-blocking connection of the client library: bytes out, frames in, and its health. */
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "proto/limits.h"
#include "rpc/client/call_rules.h"
#include "rpc/client/client.h"

enum { OUT_KEEP_BYTES = 256 * 1024 };

void client_conn_init(struct client_conn *conn, int node)
{
    *conn = (struct client_conn){.node = node, .fd = -1};
    buf_init(&conn->out);
    /* Add 64 KiB, because a status answer, which covers all groups, can exceed the limit for requests. */
    conn_input_init(&conn->in, LIMIT_LARGE_FRAME_BYTES + 64 * 1024);
    list_init(&conn->calls);
}

static void client_conn_reset(struct client_conn *conn)
{
    if (conn->fd >= 0) {
        close(conn->fd);
        conn->fd = -1;
    }
    if (conn->addresses != NULL) {
        freeaddrinfo(conn->addresses);
        conn->addresses = NULL;
    }
    conn->trying = NULL;
    conn->phase = CONN_DOWN;
    buf_clear(&conn->out);
    client_tls_end(conn);
    conn_input_clear(&conn->in);
    conn->out_sent = 0;
    conn->stream_sent = 0;
    conn->stream_queued = 0;
    conn->blocked = false;
    conn->asking = false;
    conn->suspect = false;
    conn->goodbye = false;
    conn->port_full = false;
    conn->silent_since_ms = 0;
}

static void client_conn_end_resolver(struct client_conn *conn)
{
    resolver_destroy(conn->resolver);
    conn->resolver = NULL;
}

void client_conn_deinit(struct client_conn *conn)
{
    client_conn_reset(conn);
    client_conn_end_resolver(conn);
    buf_deinit(&conn->out);
    conn_input_deinit(&conn->in);
}

bool client_conn_usable(const struct client_conn *conn)
{
    return conn->phase == CONN_READY && !conn->suspect;
}

void client_conn_lose(
    struct wbcache *cache, struct client_conn *conn, const char *why, bool failed, uint64_t now_ms)
{
    if (conn->phase == CONN_DOWN) {
        return;
    }
    snprintf(conn->error, sizeof conn->error, "%s",
        conn->port_full ? "its client port is full (limits.connections, or open files)" : why);
    conn->retry_at_ms = now_ms;
    if (failed) {
        conn->retry_at_ms += backoff_ms(
            conn->failures, CLIENT_RECONNECT_MIN_MS, CLIENT_RECONNECT_MAX_MS, client_random(cache));
        conn->failures++;
        cluster_map_set_unreachable(&cache->map, conn->node, true);
    }
    cache->ask_at_ms = now_ms; /* if a leader is missing now, look for it at once */
    client_calls_lost(cache, conn, failed, now_ms);
    client_conn_reset(conn);
}

/* Handle a node's goodbye. On an idle connection that is normal, and the next call connects again. If calls
 * are pending, the node is probably stopping: look for another leader, and pause before reconnecting to this
 * node. */
static void client_conn_on_goodbye(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms)
{
    bool busy = conn->phase == CONN_HELLO || !list_empty(&conn->calls);
    conn->goodbye = true;
    client_conn_lose(cache, conn, "the node closed it", busy, now_ms);
    if (busy) {
        conn->retry_at_ms = now_ms + CLIENT_GOODBYE_MS;
    }
}

/* ---- Connecting ---- */

static void client_conn_send_hello(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms)
{
    freeaddrinfo(conn->addresses);
    conn->addresses = NULL;
    conn->trying = NULL;
    conn->phase = CONN_HELLO;
    conn->last_io_ms = now_ms;
    if (cache->login.len == 0 || client_conn_queue(conn, CLIENT_LOGIN_ID, CLIENT_TOPOLOGY_DEADLINE_MS, 0,
                                     NULL, buf_bytes(&cache->login), now_ms)) {
        client_ask_topology(cache, conn, now_ms);
    }
    if (!conn->asking) {
        client_conn_lose(cache, conn, "out of memory", true, now_ms);
        return;
    }
    client_conn_flush(cache, conn, now_ms);
}

/* Try the addresses from conn->trying on, until a connection is made or in progress. */
static void client_conn_try_addresses(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms)
{
    int error = EADDRNOTAVAIL;
    for (; conn->trying != NULL; conn->trying = conn->trying->ai_next) {
        const struct addrinfo *a = conn->trying;
        conn->fd = socket(a->ai_family, a->ai_socktype | SOCK_NONBLOCK | SOCK_CLOEXEC, a->ai_protocol);
        if (conn->fd < 0) {
            error = errno;
            continue;
        }
        int on = 1, unsent = CLIENT_UNSENT_BYTES;
        setsockopt(conn->fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
        setsockopt(conn->fd, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &unsent, sizeof unsent);
        setsockopt(conn->fd, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
        if (connect(conn->fd, a->ai_addr, a->ai_addrlen) == 0) {
            client_conn_send_hello(cache, conn, now_ms);
            return;
        }
        if (errno == EINPROGRESS) {
            return;
        }
        error = errno;
        close(conn->fd);
        conn->fd = -1;
    }
    client_conn_lose(cache, conn, strerror(error), true, now_ms);
}

static void client_conn_on_resolved(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms)
{
    const char *error;
    conn->trying = conn->addresses = resolver_take(conn->resolver, &error);
    client_conn_end_resolver(conn);
    if (conn->addresses == NULL) {
        client_conn_lose(cache, conn, error, true, now_ms);
        return;
    }
    conn->phase_since_ms = now_ms;
    client_conn_try_addresses(cache, conn, now_ms);
}

/* Find the node's socket addresses. An IP address is converted at once; only a name needs a resolver
 * thread. */
static void client_conn_resolve(
    struct wbcache *cache, struct client_conn *conn, const struct address *address, uint64_t now_ms)
{
    if (conn->resolver != NULL && resolver_is_for(conn->resolver, address->host, address->port)) {
        return;
    }
    client_conn_end_resolver(conn);
    struct addrinfo *found, hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICHOST | AI_NUMERICSERV};
    if (getaddrinfo(address->host, address->port, &hints, &found) == 0) {
        conn->trying = conn->addresses = found;
        client_conn_try_addresses(cache, conn, now_ms);
        return;
    }
    conn->resolver = resolver_start(address->host, address->port, 0);
    if (conn->resolver == NULL) {
        client_conn_lose(cache, conn, strerror(errno), true, now_ms);
    }
}

void client_conn_start(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms)
{
    if (conn->phase != CONN_DOWN || now_ms < conn->retry_at_ms) {
        return;
    }
    const char *text = cache->map.nodes[conn->node].address;
    struct address address;
    conn->phase = CONN_CONNECTING;
    conn->phase_since_ms = now_ms;
    conn->tls_refusal[0] = '\0';
    if (address_parse(bytes_of(text, strlen(text)), &address) != STATUS_OK) {
        /* The address is empty: a scan still refers to a node that has been dropped from the map. */
        client_conn_lose(cache, conn, "the node has left the cluster", true, now_ms);
        return;
    }
    if (!client_tls_begin(cache, conn, address.host)) {
        client_conn_lose(cache, conn, "out of memory", true, now_ms);
        return;
    }
    client_conn_resolve(cache, conn, &address, now_ms);
}

static void client_conn_on_connected(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms)
{
    int error = 0;
    socklen_t len = sizeof error;
    if (getsockopt(conn->fd, SOL_SOCKET, SO_ERROR, &error, &len) != 0) {
        error = errno;
    }
    if (error == 0) {
        client_conn_send_hello(cache, conn, now_ms);
        return;
    }
    close(conn->fd);
    conn->fd = -1;
    conn->trying = conn->trying->ai_next;
    if (conn->trying == NULL) {
        client_conn_lose(cache, conn, strerror(error), true, now_ms);
    } else {
        client_conn_try_addresses(cache, conn, now_ms);
    }
}

/* The node has shown a sign of life: restart the timer for the pending answers. */
static void client_conn_restart_silence(struct client_conn *conn, uint64_t now_ms)
{
    if (!list_empty(&conn->calls)) {
        conn->silent_since_ms = now_ms;
    }
}

/* ---- Receiving ---- */

/* The node has answered: it is alive. */
static void client_conn_note_alive(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms)
{
    conn->last_io_ms = now_ms;
    conn->suspect = false;
    conn->silent_since_ms = 0;
    if (conn->failures > 0 || cache->map.nodes[conn->node].unreachable) {
        conn->failures = 0;
        cluster_map_set_unreachable(&cache->map, conn->node, false);
    }
}

static void client_conn_handle_frames(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms)
{
    struct bytes payload;
    enum status s = STATUS_OK;
    while (conn->phase >= CONN_HELLO && (s = conn_input_next(&conn->in, &payload)) == STATUS_OK) {
        client_conn_note_alive(cache, conn, now_ms);
        errno = 0; /* protobuf-c does not say why unpacking failed, so errno tells us about ENOMEM */
        switch (client_call_answered(cache, conn, payload, now_ms)) {
        case CLIENT_FRAME_ANSWER:
            break;
        case CLIENT_FRAME_GOODBYE:
            client_conn_on_goodbye(cache, conn, now_ms);
            return;
        case CLIENT_FRAME_NEEDS_TLS:
            client_tls_refused(cache, conn, "the node requires TLS: connect with TLS", now_ms);
            return;
        case CLIENT_FRAME_INVALID:
            client_conn_lose(cache, conn,
                errno == ENOMEM ? "out of memory" : "the node sent an invalid message", true, now_ms);
            return;
        }
        if (conn->phase == CONN_HELLO) {
            conn->phase = CONN_READY;
        }
    }
    if (s == STATUS_TOO_BIG) {
        client_conn_lose(cache, conn, "the node sent a message of an invalid length", true, now_ms);
    }
}

static void client_conn_receive(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms)
{
    while (conn->phase >= CONN_HELLO) {
        size_t room;
        uint8_t *at = conn_input_room(&conn->in, &room);
        if (at == NULL) {
            client_conn_lose(cache, conn, "out of memory", true, now_ms);
            return;
        }
        uint8_t records[TLS_RECORD_BYTES];
        if (conn->tls != NULL) {
            at = records;
            room = sizeof records;
        }
        ssize_t n = recv(conn->fd, at, room, 0);
        if (n < 0 && errno == EINTR) {
            continue;
        }
        if (n < 0) {
            if (errno != EAGAIN && errno != EWOULDBLOCK) {
                client_conn_lose(cache, conn, strerror(errno), true, now_ms);
            }
            return;
        }
        if (n == 0) {
            /* A node may close an idle connection; with calls pending it is a failure. */
            bool busy = conn->phase == CONN_HELLO || !list_empty(&conn->calls);
            client_conn_lose(cache, conn, "closed by the node", busy, now_ms);
            return;
        }
        if (conn->tls != NULL) {
            client_tls_received(cache, conn, bytes_of(records, (size_t)n), now_ms);
        } else {
            conn_input_received(&conn->in, (size_t)n);
        }
        client_conn_handle_frames(cache, conn, now_ms);
        client_conn_restart_silence(conn, now_ms);
        if ((size_t)n < room) {
            return; /* there is no more input: save a system call */
        }
    }
}

/* ---- Sending ---- */

bool client_conn_queue(struct client_conn *conn, uint64_t id, uint32_t deadline_ms, uint32_t groups_known,
    const struct request_once *once, struct bytes body, uint64_t now_ms)
{
    size_t before = conn->out.len;
    request_frame(&conn->out, id, deadline_ms, groups_known, once, body);
    if (conn->out.failed) {
        conn->out.failed = false;
        conn->out.len = before;
        return false;
    }
    conn->stream_queued += conn->out.len - before;
    if (conn->silent_since_ms == 0) {
        conn->silent_since_ms = now_ms;
    }
    return true;
}

static bool client_conn_has_output(const struct client_conn *conn)
{
    return conn->wire.len > 0 ||
           (conn->out_sent < conn->out.len && (conn->tls == NULL || tls_stream_established(conn->tls)));
}

/* Send some output; returns what send(2) returns. With TLS, a request counts as sent once it is encrypted. */
static ssize_t client_conn_send(struct client_conn *conn)
{
    struct bytes rest = bytes_of(conn->out.data + conn->out_sent, conn->out.len - conn->out_sent);
    size_t taken = 0;
    ssize_t n;
    if (conn->tls == NULL) {
        n = send(conn->fd, rest.data, rest.len, MSG_NOSIGNAL);
        taken = n > 0 ? (size_t)n : 0;
    } else if (conn->wire.len == 0 && (taken = client_tls_encrypt(conn, rest)) == 0) {
        errno = conn->wire.failed ? ENOMEM : EPROTO;
        n = -1;
    } else {
        n = send(conn->fd, conn->wire.data, conn->wire.len, MSG_NOSIGNAL);
        buf_consume(&conn->wire, n > 0 ? (size_t)n : 0);
    }
    conn->out_sent += taken;
    conn->stream_sent += taken;
    return n;
}

void client_conn_flush(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms)
{
    while (conn->phase >= CONN_HELLO && client_conn_has_output(conn)) {
        ssize_t n = client_conn_send(conn);
        if (n < 0 && errno == EINTR) {
            continue;
        }
        if (n < 0) {
            conn->blocked = true;
            if (errno != EAGAIN && errno != EWOULDBLOCK) {
                const char *why = strerror(errno);
                /* Read before closing: the node may have sent answers or a goodbye. */
                client_conn_receive(cache, conn, now_ms);
                client_conn_lose(cache, conn, why, true, now_ms);
            }
            return;
        }
        conn->last_io_ms = now_ms;
        /* Only output that was blocked proves that the node reads: the kernel accepts the first bytes even
         * for a stopped node. */
        if (conn->blocked) {
            conn->blocked = false;
            client_conn_restart_silence(conn, now_ms);
        }
        if (conn->out_sent >= OUT_KEEP_BYTES && conn->out_sent >= conn->out.len / 2) {
            buf_consume(&conn->out, conn->out_sent);
            conn->out_sent = 0;
        }
    }
    if (conn->out_sent > 0 && conn->out_sent == conn->out.len) {
        conn->out_sent = 0;
        if (conn->out.cap > OUT_KEEP_BYTES) {
            buf_deinit(&conn->out);
        } else {
            buf_clear(&conn->out);
        }
    }
}

void client_conn_check_rested(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms)
{
    char byte;
    if (conn->phase != CONN_READY || now_ms - conn->last_io_ms < CLIENT_STALE_MS) {
        return;
    }
    ssize_t n = recv(conn->fd, &byte, 1, MSG_PEEK | MSG_DONTWAIT);
    if (n == 0) {
        client_conn_lose(cache, conn, "closed by the node", false, now_ms);
    } else if (n > 0) {
        client_conn_receive(cache, conn, now_ms); /* perhaps a goodbye */
    } else if (n < 0 && errno != EAGAIN && errno != EWOULDBLOCK && errno != EINTR) {
        client_conn_lose(cache, conn, strerror(errno), true, now_ms);
    }
}

struct pollfd client_conn_events(const struct client_conn *conn)
{
    if (conn->phase == CONN_DOWN) {
        return (struct pollfd){.fd = -1};
    }
    if (conn->resolver != NULL) {
        return (struct pollfd){.fd = resolver_fd(conn->resolver), .events = POLLIN};
    }
    if (conn->phase == CONN_CONNECTING) {
        return (struct pollfd){.fd = conn->fd, .events = POLLOUT};
    }
    return (struct pollfd){
        .fd = conn->fd, .events = client_conn_has_output(conn) ? POLLIN | POLLOUT : POLLIN};
}

void client_conn_on_events(struct wbcache *cache, struct client_conn *conn, short revents, uint64_t now_ms)
{
    if (conn->resolver != NULL) {
        client_conn_on_resolved(cache, conn, now_ms);
        return;
    }
    if (conn->phase == CONN_CONNECTING) {
        client_conn_on_connected(cache, conn, now_ms);
        return;
    }
    /* Receive first: if the node has answered and closed, a failing send would lose its answer. */
    if ((revents & (POLLIN | POLLERR | POLLHUP)) != 0) {
        client_conn_receive(cache, conn, now_ms);
    }
    if ((revents & POLLOUT) != 0) {
        client_conn_flush(cache, conn, now_ms);
    }
}

/* ---- Time ---- */

static uint64_t client_conn_timeout_ms(const struct wbcache *cache, const struct client_conn *conn)
{
    bool logs_in = conn->phase == CONN_HELLO && cache->login.len > 0;
    return (uint64_t)cache->options.connect_timeout_ms + (logs_in ? CLIENT_LOGIN_MS : 0);
}

static const char *client_conn_why_late(const struct client_conn *conn)
{
    if (conn->resolver != NULL) {
        return "the name server does not answer";
    }
    return conn->phase == CONN_HELLO ? "connected, but it does not answer" : "no connection in time";
}

const char *client_conn_trouble(const struct client_conn *conn, const char *silence)
{
    if (conn->error[0] != '\0') {
        return conn->error;
    }
    return conn->resolver != NULL ? client_conn_why_late(conn) : silence;
}

void client_conn_tick(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms)
{
    if (conn->phase == CONN_CONNECTING || conn->phase == CONN_HELLO) {
        if (now_ms - conn->phase_since_ms >= client_conn_timeout_ms(cache, conn)) {
            client_conn_lose(cache, conn, client_conn_why_late(conn), true, now_ms);
        }
        return;
    }
    if (conn->phase != CONN_READY || conn->silent_since_ms == 0) {
        return;
    }
    uint64_t silent_ms = now_ms - conn->silent_since_ms;
    uint64_t suspect_ms = client_suspect_ms(cache);
    if (silent_ms >= suspect_ms / 2 && !conn->suspect) {
        /* A slow call, or one that waits for the database, does not mean that the node is dead: send a
         * request that it answers at once. */
        client_ask_topology(cache, conn, now_ms);
        client_conn_flush(cache, conn, now_ms);
    }
    if (conn->phase == CONN_READY && silent_ms >= suspect_ms && !conn->suspect) {
        conn->suspect = true;
        cluster_map_set_unreachable(&cache->map, conn->node, true);
        cache->ask_at_ms = now_ms;
        client_calls_recall(cache, conn, now_ms);
    }
    if (conn->suspect && list_empty(&conn->calls)) {
        client_conn_lose(cache, conn, "it does not answer", true, now_ms);
    }
}

uint64_t client_conn_next_ms(const struct wbcache *cache, const struct client_conn *conn, uint64_t now_ms)
{
    uint64_t suspect_ms = client_suspect_ms(cache);
    uint64_t late_ms = conn->phase_since_ms + CLIENT_HELLO_LATE_MS;
    uint64_t timeout_ms = conn->phase_since_ms + client_conn_timeout_ms(cache, conn);
    switch (conn->phase) {
    case CONN_CONNECTING:
    case CONN_HELLO:
        return late_ms > now_ms && late_ms < timeout_ms ? late_ms : timeout_ms;
    case CONN_READY:
        if (conn->silent_since_ms == 0 || conn->suspect) {
            return UINT64_MAX; /* nothing to do but wait for an answer, or for the calls' deadlines */
        }
        return conn->silent_since_ms + (conn->asking ? suspect_ms : suspect_ms / 2);
    default:
        return conn->retry_at_ms > now_ms && !list_empty(&cache->waiting) ? conn->retry_at_ms : UINT64_MAX;
    }
}
