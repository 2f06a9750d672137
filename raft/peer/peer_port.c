/* An incoming connection is accepted, and its bytes go to the connection setup (peer_setup.h) until that has
 * a hello. The hello is judged and the ack is written. If the ack accepts a link or a relay connection,
 * the socket is handed over. Every incoming connection ends in incoming_close().
 *
 * For an outgoing connection, peer_connect.h does the work, and the roster then judges the ack. */
#include "raft/peer/peer_port.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "proto/base/list.h"
#include "proto/limits.h"
#include "raft/peer/handshake.h"
#include "raft/peer/peer_address.h"
#include "raft/peer/peer_connect.h"
#include "raft/peer/peer_log.h"

enum {
    BACKLOG = 128,
    PENDING_OF_A_CROWD = 16, /* an address with this many connections in their setup counts as a flood */
    TLS_READS_PER_TURN = 8,  /* each read may cost a TLS signature */
};

struct outgoing {
    struct list link;
    struct peer_port *port;
    peer_port_dial_cb cb; /* NULL: the connection only exchanges greetings */
    void *data;
    bool opens_relay;
    /* When the hello was made. */
    uint64_t asked_ms;
    uint64_t peer_id;
    struct peer_connect *connect;
    bool cancelled; /* ignore the result, although the dial may have succeeded just before */
};

struct incoming {
    struct list link; /* in peer_port.pending during the setup */
    struct peer_port *port;
    uv_stream_t *stream; /* NULL once it is handed over */
    struct peer_setup setup;
    uv_timer_t timer;
    char from[INET6_ADDRSTRLEN];
};

struct peer_port {
    struct peer_port_config config;
    struct handshake_self self;
    struct handshake_node nodes[LIMIT_NODES];
    uv_tcp_t listener;
    const struct peer_port_ops *ops; /* NULL before peer_port_serve, and once detached */
    void *data;
    peer_port_accept_cb relay_accepted; /* NULL before peer_port_serve_relays */
    void *relay_data;
    struct list pending; /* of incoming, oldest first */
    unsigned pending_count;
    struct list dialing; /* of outgoing */
    unsigned open;       /* the listener, and the outgoing and incoming connections that are not freed yet */
    bool closing;
    struct peer_trust trust;
    struct peer_log log;
    uint64_t turn_ms;
    unsigned turn_reads; /* reads of incoming connections in the turn of the loop that began at turn_ms */
    char chunk[PEER_SETUP_READ_BYTES];
    void (*close_cb)(void *data);
    void *close_data;
};

/* ---- Closing of the port ---- */

static void port_handle_closed(struct peer_port *port)
{
    CHECK(port->open > 0);
    if (--port->open > 0) {
        return;
    }
    void (*cb)(void *) = port->close_cb;
    void *data = port->close_data;
    peer_trust_deinit(&port->trust);
    free(port);
    if (cb != NULL) {
        cb(data);
    }
}

/* ---- Incoming ---- */

static void incoming_closed_cb(uv_handle_t *timer)
{
    struct incoming *in = timer->data;
    struct peer_port *port = in->port;
    free(in);
    port_handle_closed(port);
}

static void incoming_close(struct incoming *in)
{
    list_remove(&in->link);
    in->port->pending_count--;
    if (in->stream != NULL) {
        peer_socket_close_stream(in->stream);
    }
    peer_setup_deinit(&in->setup);
    uv_close((uv_handle_t *)&in->timer, incoming_closed_cb);
}

/* Is the sender a node of this cluster? An unknown sender or address is not refused at once, because the
 * hello may bring a newer list of members that names the sender at that address. So the roster sees the
 * greeting first, and the hello is then judged again. */
static enum handshake_verdict judge_sender(const struct peer_port *port, const struct handshake_hello *hello)
{
    enum handshake_verdict verdict = handshake_judge(&port->self, hello);
    if (verdict != HANDSHAKE_ACCEPTED && verdict != HANDSHAKE_SENDER && verdict != HANDSHAKE_ADDRESS) {
        return verdict;
    }
    if (port->ops == NULL) {
        return HANDSHAKE_NOT_READY;
    }
    struct greeting greeting = hello->greeting;
    const struct cluster_node *sender = cluster_nodes_find(&greeting.members, hello->sender_id);
    /* Ignore the greeting's list of members if the hello is only a query (nodes_query.h), or if the list
     * does not name the sender at the hello's address. */
    if (hello->target_id == HANDSHAKE_ANY_NODE || sender == NULL ||
        strcmp(sender->peer, hello->address) != 0) {
        greeting.members.version = 0;
    }
    verdict = roster_admit(port->config.roster, hello->sender_id, &greeting, clock_boot_ms());
    if (verdict != HANDSHAKE_ACCEPTED) {
        return verdict;
    }
    return handshake_judge(&port->self, hello);
}

static void judge_hello(
    const struct peer_port *port, const struct handshake_hello *hello, struct handshake_ack *ack)
{
    ack->verdict = judge_sender(port, hello);
    if (ack->verdict != HANDSHAKE_ACCEPTED) {
        return;
    }
    if (hello->target_id == HANDSHAKE_ANY_NODE) {
        roster_greeting(port->config.roster, hello->sender_id, &ack->greeting);
        return;
    }
    roster_on_hello(port->config.roster, hello->sender_id, &hello->greeting, clock_boot_ms(), ack);
    if (ack->verdict == HANDSHAKE_ACCEPTED) {
        port->ops->greeted(port->data, hello->sender_id);
    }
}

static bool relay_is_welcome(const struct peer_port *port, const struct handshake_hello *hello)
{
    return port->relay_accepted != NULL &&
           roster_is_at_address(port->config.roster, hello->sender_id, hello->greeting.process_id);
}

static void incoming_on_hello(struct incoming *in)
{
    struct peer_port *port = in->port;
    struct peer_setup *o = &in->setup;
    judge_hello(port, &o->hello, &o->ack);
    const struct greeting *greeting = &o->hello.greeting;
    bool stays = o->ack.verdict == HANDSHAKE_ACCEPTED && o->hello.target_id != HANDSHAKE_ANY_NODE &&
                 (greeting->opens_link || greeting->opens_relay);
    bool too_early = stays && greeting->opens_relay && !relay_is_welcome(port, &o->hello);
    if (too_early) { /* usual while a node starts, so it is not logged */
        o->ack.verdict = HANDSHAKE_NOT_READY;
        stays = false;
    }
    peer_setup_answer(o);
    bool written = peer_socket_write_setup(in->stream, o);
    if (o->ack.verdict != HANDSHAKE_ACCEPTED && !too_early) {
        peer_log_refused_here(&port->log, in->from, o);
    } else if (written && stays) {
        struct peer_socket socket = peer_socket_take(in->stream, o);
        in->stream = NULL;
        if (greeting->opens_relay) {
            port->relay_accepted(port->relay_data, &o->hello, &socket);
        } else {
            log_debug(port->config.logger, "peer-accepted", "peer=%" PRIu64, o->peer_id);
            port->ops->accepted(port->data, &o->hello, &socket);
        }
    }
    incoming_close(in);
}

/* Many TLS handshakes at once must not delay heartbeats, so each turn of the loop allows only a few reads. If
 * libuv gets an empty buffer, it tries the read again in a later turn. */
static void incoming_alloc_cb(uv_handle_t *handle, size_t suggested, uv_buf_t *buf)
{
    struct peer_port *port = ((struct incoming *)handle->data)->port;
    uint64_t now_ms = uv_now(handle->loop);
    if (port->turn_ms != now_ms) {
        port->turn_ms = now_ms;
        port->turn_reads = 0;
    }
    port->turn_reads++;
    bool waits = port->trust.tls != NULL && port->turn_reads > TLS_READS_PER_TURN;
    *buf = uv_buf_init(port->chunk, waits ? 0 : sizeof port->chunk);
}

static void incoming_read_cb(uv_stream_t *stream, ssize_t n, const uv_buf_t *buf)
{
    struct incoming *in = stream->data;
    if (n == 0 || n == UV_ENOBUFS) {
        return;
    }
    if (n < 0) {
        incoming_close(in);
        return;
    }
    enum peer_setup_state state = peer_setup_receive(&in->setup, bytes_of(buf->base, (size_t)n));
    if (state == PEER_SETUP_HAS_HELLO) {
        incoming_on_hello(in);
        return;
    }
    if (state == PEER_SETUP_REFUSED) {
        peer_log_refused_here(&in->port->log, in->from, &in->setup);
    }
    if (!peer_socket_write_setup(stream, &in->setup) || state == PEER_SETUP_REFUSED) {
        incoming_close(in);
    }
}

static void incoming_timeout_cb(uv_timer_t *timer)
{
    incoming_close(timer->data);
}

/* Too many connections are in their setup: close the oldest. If the address @from of the newest connection
 * has many of them, close the oldest from that address instead, so that a flood does not push out real
 * peers. */
static void make_room_for(struct peer_port *port, const char *from)
{
    struct list *oldest_alike = NULL;
    unsigned alike = 0;
    list_for_each (node, tmp, &port->pending) {
        if (strcmp(list_entry(node, struct incoming, link)->from, from) != 0) {
            continue;
        }
        if (alike == 0) {
            oldest_alike = node;
        }
        alike++;
    }
    peer_log_dropped(&port->log, PEER_PORT_PENDING_MAX);
    struct list *dropped = alike >= PENDING_OF_A_CROWD ? oldest_alike : port->pending.next;
    incoming_close(list_entry(dropped, struct incoming, link));
}

static bool remote_name(const uv_tcp_t *tcp, char *out, size_t len)
{
    struct sockaddr_storage address;
    int address_len = sizeof address;
    return uv_tcp_getpeername(tcp, (struct sockaddr *)&address, &address_len) == 0 &&
           uv_ip_name((struct sockaddr *)&address, out, len) == 0;
}

static void connection_cb(uv_stream_t *listener, int status)
{
    struct peer_port *port = listener->data;
    if (status != 0) {
        peer_log_accept_failed(&port->log, uv_strerror(status));
        return;
    }
    uv_tcp_t *tcp = xmalloc(sizeof *tcp);
    CHECK(uv_tcp_init(port->config.loop, tcp) == 0);
    struct incoming *in = xcalloc(1, sizeof *in);
    in->port = port;
    in->stream = (uv_stream_t *)tcp;
    peer_setup_accept(&in->setup, &port->self, &port->trust);
    CHECK(uv_timer_init(port->config.loop, &in->timer) == 0);
    tcp->data = in->timer.data = in;
    port->open++;
    list_push_back(&port->pending, &in->link);
    port->pending_count++;
    if (uv_accept(listener, in->stream) != 0 || !remote_name(tcp, in->from, sizeof in->from) ||
        uv_read_start(in->stream, incoming_alloc_cb, incoming_read_cb) != 0) {
        incoming_close(in);
        return;
    }
    peer_socket_tune(tcp);
    CHECK(uv_timer_start(&in->timer, incoming_timeout_cb, PEER_PORT_HANDSHAKE_TIMEOUT_MS, 0) == 0);
    if (port->pending_count > PEER_PORT_PENDING_MAX) {
        make_room_for(port, in->from);
    }
}

static void close_pending(struct peer_port *port)
{
    list_for_each (node, tmp, &port->pending) {
        incoming_close(list_entry(node, struct incoming, link));
    }
}

/* ---- Outgoing ---- */

/* Have both sides accepted each other? */
static bool outgoing_accepted(const struct outgoing *out, struct peer_connect_result *result)
{
    struct peer_port *port = out->port;
    if (out->cancelled || port->ops == NULL) {
        return false;
    }
    bool has_accepted_us = result->error[0] == '\0' && result->ack.verdict == HANDSHAKE_ACCEPTED;
    if (has_accepted_us && !result->ack.greeting.supports_link) {
        snprintf(result->error, sizeof result->error, "%s", handshake_verdict_text(HANDSHAKE_VERSION));
        result->distrusted = true;
    }
    if (!out->opens_relay) {
        peer_log_dialed(&port->log, out->peer_id, result);
    }
    if (result->error[0] != '\0') {
        return false;
    }
    return roster_on_ack(port->config.roster, out->peer_id, &result->ack, out->asked_ms, clock_boot_ms()) ==
           HANDSHAKE_ACCEPTED;
}

static void outgoing_done_cb(void *data, struct peer_connect_result *result)
{
    struct outgoing *out = data;
    struct peer_port *port = out->port;
    list_remove(&out->link);
    bool accepted = outgoing_accepted(out, result);
    if (accepted) {
        port->ops->greeted(port->data, out->peer_id);
    }
    if (result->socket.stream != NULL && (!accepted || out->cb == NULL)) {
        peer_socket_close(&result->socket);
    }
    if (out->cb != NULL) {
        out->cb(out->data, accepted ? &result->socket : NULL, &result->ack.greeting);
    } else if (port->ops != NULL) {
        roster_greeted(port->config.roster, out->peer_id, accepted);
    }
    free(out);
    port_handle_closed(port);
}

/* The hello is made just before it is sent, not when the dial begins. The time from asked_ms to the ack is
 * then one round trip, which bounds the error in reading the peer's clock. */
static void outgoing_make_hello(void *data, struct handshake_hello *hello)
{
    struct outgoing *out = data;
    const struct handshake_self *self = &out->port->self;
    *hello = (struct handshake_hello){
        .cluster_hash = self->cluster_hash,
        .sender_id = self->node_id,
        .target_id = out->peer_id,
        .group_count = self->group_count,
        .group = HANDSHAKE_NO_GROUP,
        .election_timeout_ms = self->election_timeout_ms,
    };
    snprintf(hello->address, sizeof hello->address, "%s", handshake_find_node(self, self->node_id)->address);
    roster_greeting(out->port->config.roster, out->peer_id, &hello->greeting);
    hello->greeting.opens_link = out->cb != NULL && !out->opens_relay;
    hello->greeting.opens_relay = out->opens_relay;
    out->asked_ms = clock_boot_ms();
}

static void outgoing_start(const struct outgoing *wanted, const char *address)
{
    struct peer_port *port = wanted->port;
    struct outgoing *out = xmalloc(sizeof *out);
    *out = *wanted;
    const struct peer_connect_config config = {
        .loop = port->config.loop,
        .self = &port->self,
        .trust = &port->trust,
        .peer_id = out->peer_id,
        .timeout_ms = PEER_PORT_CONNECT_TIMEOUT_MS,
        .make_hello = outgoing_make_hello,
        .done = outgoing_done_cb,
        .data = out,
    };
    out->connect = peer_connect_start(&config, address);
    list_push_back(&port->dialing, &out->link);
    port->open++;
}

void peer_port_dial(struct peer_port *port, const struct replica_peer *peer, peer_port_dial_cb cb, void *data)
{
    outgoing_start(
        &(struct outgoing){.port = port, .cb = cb, .data = data, .peer_id = peer->id}, peer->address);
}

void peer_port_dial_relay(struct peer_port *port, uint64_t node_id, peer_port_dial_cb cb, void *data)
{
    const struct outgoing out = {
        .port = port, .cb = cb, .data = data, .peer_id = node_id, .opens_relay = true};
    outgoing_start(&out, handshake_find_node(&port->self, node_id)->address);
}

void peer_port_greet(struct peer_port *port, uint64_t node_id)
{
    const struct replica_peer peer = {
        .id = node_id, .address = handshake_find_node(&port->self, node_id)->address};
    peer_port_dial(port, &peer, NULL, NULL);
}

static void cancel_dials(struct peer_port *port)
{
    list_for_each (node, tmp, &port->dialing) {
        struct outgoing *out = list_entry(node, struct outgoing, link);
        out->cancelled = true;
        peer_connect_cancel(out->connect);
    }
}

void peer_port_detach_roster(struct peer_port *port)
{
    port->ops = NULL;
    cancel_dials(port);
}

const struct peer_failure *peer_port_failure(struct peer_port *port, uint64_t node_id)
{
    return peer_log_failure(&port->log, node_id);
}

void peer_port_set_peers(struct peer_port *port, const struct replica_peer *peers, unsigned n_peers)
{
    CHECK(n_peers <= LIMIT_NODES);
    for (unsigned i = 0; i < n_peers; i++) {
        port->nodes[i] = (struct handshake_node){.id = peers[i].id, .address = peers[i].address};
    }
    port->self.n_nodes = n_peers;
    CHECK(handshake_find_node(&port->self, port->self.node_id) != NULL);
    peer_log_forget(&port->log);
}

bool peer_port_set_trust(struct peer_port *port, const struct peer_trust *trust)
{
    bool changed = !peer_trust_equal(&port->trust, trust);
    if (changed) {
        close_pending(port);
        cancel_dials(port);
        peer_log_forget(&port->log);
    }
    peer_trust_deinit(&port->trust);
    peer_trust_copy(&port->trust, trust);
    return changed;
}

/* ---- Opening and closing ---- */

static void listener_closed_cb(uv_handle_t *handle)
{
    port_handle_closed(handle->data);
}

/* Resolve the host in @address, and bind to the first result that is an address of this machine. */
static int bind_to(struct peer_port *port, const struct address *address)
{
    struct addrinfo hints = {.ai_family = AF_UNSPEC, .ai_socktype = SOCK_STREAM, .ai_flags = AI_PASSIVE};
    uv_getaddrinfo_t resolve;
    int rv = uv_getaddrinfo(port->config.loop, &resolve, NULL, address->host, address->port, &hints);
    if (rv != 0) {
        return rv;
    }
    rv = UV_EADDRNOTAVAIL;
    for (struct addrinfo *a = resolve.addrinfo; a != NULL && rv != 0; a = a->ai_next) {
        rv = uv_tcp_bind(&port->listener, a->ai_addr, 0);
    }
    uv_freeaddrinfo(resolve.addrinfo);
    return rv;
}

static enum status listen_on_own_address(struct peer_port *port, char *errmsg, size_t len)
{
    const char *text = port->config.listen_address;
    if (text == NULL) {
        text = handshake_find_node(&port->self, port->self.node_id)->address;
    }
    struct address address;
    if (!peer_address_parse(text, &address)) {
        snprintf(errmsg, len, "this node's peer address \"%s\" is not HOST:PORT", text);
        return STATUS_INVALID;
    }
    int rv = bind_to(port, &address);
    if (rv == 0) {
        rv = uv_listen((uv_stream_t *)&port->listener, BACKLOG, connection_cb);
    }
    if (rv != 0) {
        snprintf(errmsg, len,
            "cannot listen for peers on %s: %s; it must be an address of this machine, on a "
            "free port (see peer_listen)",
            text, uv_strerror(rv));
        return STATUS_IO;
    }
    return STATUS_OK;
}

enum status peer_port_open(
    const struct peer_port_config *config, struct peer_port **out, char *errmsg, size_t len)
{
    struct peer_port *port = xcalloc(1, sizeof *port);
    port->config = *config;
    port->config.cluster = NULL;
    port->self = (struct handshake_self){
        .cluster_hash = handshake_cluster_hash(config->cluster),
        .node_id = config->node_id,
        .group_count = config->group_count,
        .election_timeout_ms = config->election_timeout_ms,
        .nodes = port->nodes,
        .members = &config->roster->copy.members,
    };
    peer_port_set_peers(port, config->peers, config->n_peers);
    if (config->trust != NULL) {
        peer_trust_copy(&port->trust, config->trust);
    }
    port->log = (struct peer_log){.logger = config->logger, .self = &port->self, .roster = config->roster};
    list_init(&port->pending);
    list_init(&port->dialing);
    CHECK(uv_tcp_init(config->loop, &port->listener) == 0);
    port->listener.data = port;
    port->open = 1;
    enum status status = listen_on_own_address(port, errmsg, len);
    if (status != STATUS_OK) {
        peer_port_close(port, NULL, NULL);
        return status;
    }
    *out = port;
    return STATUS_OK;
}

void peer_port_serve(struct peer_port *port, const struct peer_port_ops *ops, void *data)
{
    port->ops = ops;
    port->data = data;
}

void peer_port_serve_relays(struct peer_port *port, peer_port_accept_cb cb, void *data)
{
    port->relay_accepted = cb;
    port->relay_data = data;
}

int peer_port_listener(const struct peer_port *port)
{
    uv_os_fd_t fd;
    CHECK(uv_fileno((const uv_handle_t *)&port->listener, &fd) == 0);
    return fd;
}

void peer_port_close(struct peer_port *port, void (*cb)(void *data), void *data)
{
    CHECK(!port->closing);
    port->closing = true;
    port->close_cb = cb;
    port->close_data = data;
    uv_close((uv_handle_t *)&port->listener, listener_closed_cb);
    close_pending(port);
}
