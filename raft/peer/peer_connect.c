/* The normal course: resolve the name, unless the address is numeric; connect to its first address; pass
 * bytes to the connection setup until it has the ack; hand over the socket.
 *
 * If the peer does not understand the security mode, the same address is dialed again in the next weaker mode
 * that the trust allows. After any other failure the next address of the name is tried. Every attempt ends in
 * connect_finish(), which closes what is open. When the last handle is closed, finished() calls back. */
#include "raft/peer/peer_connect.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/resolve/name_lookup.h"
#include "raft/peer/peer_address.h"

/* If the name has further addresses, the present one gets only a quarter of the timeout to connect. */
enum { EARLY_ADDRESS_DIVISOR = 4 };

struct peer_connect {
    struct peer_connect_config config;

    uv_timer_t timer;
    struct name_lookup *lookup; /* NULL unless the name is being resolved */
    struct addrinfo *addresses; /* of the resolver; NULL when numeric */
    struct addrinfo *next_address;
    uv_tcp_t *tcp; /* on the heap, because it is handed over; NULL between two connections */
    uv_connect_t connect;
    struct sockaddr_storage address;
    enum peer_security security;
    struct peer_setup setup;
    char chunk[PEER_SETUP_READ_BYTES];

    bool falls_back; /* the next connection goes to the same address, in a weaker security mode */
    bool finishing;
    bool retrying; /* `tcp` is closing, and another connection will follow */
    unsigned open; /* how many of `timer` and `tcp` are not closed yet */
    struct peer_connect_result result;
};

static void connect_to_address(struct peer_connect *c);
static void try_next_address(struct peer_connect *c);

static void finished(struct peer_connect *c)
{
    if (c->addresses != NULL) {
        freeaddrinfo(c->addresses);
    }
    peer_setup_deinit(&c->setup);
    c->config.done(c->config.data, &c->result);
    free(c);
}

static void one_ended(struct peer_connect *c)
{
    CHECK(c->open > 0);
    if (--c->open == 0) {
        finished(c);
    }
}

static void connect_timer_closed_cb(uv_handle_t *handle)
{
    one_ended(handle->data);
}

static void tcp_closed_cb(uv_handle_t *handle)
{
    struct peer_connect *c = handle->data;
    free(handle);
    c->tcp = NULL;
    if (c->retrying && !c->finishing) {
        c->retrying = false;
        c->open--; /* cannot reach 0: the timer is still open */
        if (c->falls_back) {
            connect_to_address(c);
        } else {
            try_next_address(c);
        }
        return;
    }
    one_ended(c);
}

/* End the attempt with the present `result`. If the peer has accepted, the stream moves into the result. */
static void connect_finish(struct peer_connect *c)
{
    if (c->finishing) {
        return;
    }
    c->finishing = true;
    name_lookup_cancel(c->lookup);
    uv_close((uv_handle_t *)&c->timer, connect_timer_closed_cb);
    if (c->tcp == NULL) {
        return;
    }
    if (c->result.error[0] == '\0' && c->result.ack.verdict == HANDSHAKE_ACCEPTED) {
        c->result.socket = peer_socket_take((uv_stream_t *)c->tcp, &c->setup);
        c->open--; /* the stream is handed over; the timer, which is closing, keeps the count above 0 */
        c->tcp = NULL;
    } else if (!c->retrying) {
        uv_close((uv_handle_t *)c->tcp, tcp_closed_cb);
    }
}

static void set_connect_error(struct peer_connect *c, const char *error)
{
    snprintf(c->result.error, sizeof c->result.error, "%s", error);
}

static void connect_fail(struct peer_connect *c, const char *error)
{
    if (!c->finishing) {
        set_connect_error(c, error);
        connect_finish(c);
    }
}

/* Close this connection. tcp_closed_cb then tries a weaker security mode or the next address. */
static void give_up_connection(struct peer_connect *c, const char *error)
{
    set_connect_error(c, error);
    c->retrying = true;
    uv_timer_stop(&c->timer);
    uv_close((uv_handle_t *)c->tcp, tcp_closed_cb);
}

static void fall_back_or_give_up(struct peer_connect *c, const char *error)
{
    if (c->security == PEER_SECURITY_TLS) {
        snprintf(c->result.tls_error, sizeof c->result.tls_error, "%s", error);
    }
    c->falls_back = peer_trust_weaker_security(c->config.trust, &c->security);
    give_up_connection(c, error);
}

static void timeout_cb(uv_timer_t *timer)
{
    struct peer_connect *c = timer->data;
    if (c->next_address != NULL) {
        give_up_connection(c, "no answer in time");
    } else {
        connect_fail(c, "no answer in time");
    }
}

static void advance_setup(struct peer_connect *c)
{
    struct peer_setup *o = &c->setup;
    if (o->state == PEER_SETUP_NEEDS_HELLO) {
        c->config.make_hello(c->config.data, &o->hello);
        peer_setup_say_hello(o);
        CHECK(uv_timer_start(&c->timer, timeout_cb, c->config.timeout_ms, 0) == 0);
    }
    bool written = peer_socket_write_setup((uv_stream_t *)c->tcp, o);
    c->result.distrusted = o->state == PEER_SETUP_REFUSED;
    if (o->state == PEER_SETUP_HAS_ACK) {
        c->result.ack = o->ack;
        set_connect_error(c, "");
        connect_finish(c);
    } else if (o->state == PEER_SETUP_REFUSED && o->ack.verdict == HANDSHAKE_TLS) {
        fall_back_or_give_up(c, o->detail);
    } else if (o->state == PEER_SETUP_REFUSED) {
        give_up_connection(c, o->detail);
    } else if (!written) {
        give_up_connection(c, "the connection broke");
    }
}

static void connect_alloc_cb(uv_handle_t *handle, size_t suggested, uv_buf_t *buf)
{
    struct peer_connect *c = handle->data;
    *buf = uv_buf_init(c->chunk, sizeof c->chunk);
}

static void connect_read_cb(uv_stream_t *stream, ssize_t n, const uv_buf_t *buf)
{
    static const char *const unanswered[] = {
        [PEER_SECURITY_TLS] = "the peer closed the connection without an answer: is its tls.mode off?",
        [PEER_SECURITY_SECRET] =
            "the peer closed the connection: it has ended, or its release has no secrets",
        [PEER_SECURITY_NONE] = "the peer closed the connection without an answer",
    };
    struct peer_connect *c = stream->data;
    if (n > 0) {
        peer_setup_receive(&c->setup, bytes_of(c->chunk, (size_t)n));
        advance_setup(c);
    } else if (n < 0 && c->setup.received_bytes == 0) {
        fall_back_or_give_up(c, unanswered[c->security]);
    } else if (n < 0) {
        give_up_connection(c, "the connection broke");
    }
}

static void connected_cb(uv_connect_t *req, int status)
{
    struct peer_connect *c = req->data;
    if (c->finishing || c->retrying) {
        return;
    }
    if (status == 0) {
        status = uv_read_start((uv_stream_t *)c->tcp, connect_alloc_cb, connect_read_cb);
    }
    if (status != 0) {
        give_up_connection(c, uv_strerror(status));
        return;
    }
    CHECK(uv_timer_start(&c->timer, timeout_cb, c->config.timeout_ms, 0) == 0);
    peer_socket_tune(c->tcp);
    peer_setup_deinit(&c->setup);
    peer_setup_dial(&c->setup, c->config.self, c->config.trust, c->config.peer_id, c->security);
    advance_setup(c);
}

static void connect_to_address(struct peer_connect *c)
{
    unsigned timeout_ms = c->config.timeout_ms / (c->next_address != NULL ? EARLY_ADDRESS_DIVISOR : 1);
    CHECK(uv_timer_start(&c->timer, timeout_cb, timeout_ms, 0) == 0);
    c->falls_back = false;
    c->tcp = xmalloc(sizeof *c->tcp);
    CHECK(uv_tcp_init(c->config.loop, c->tcp) == 0);
    c->tcp->data = c;
    c->open++;
    c->connect.data = c;
    int rv = uv_tcp_connect(&c->connect, c->tcp, (struct sockaddr *)&c->address, connected_cb);
    if (rv != 0) {
        give_up_connection(c, uv_strerror(rv));
    }
}

static void try_next_address(struct peer_connect *c)
{
    struct addrinfo *address = c->next_address;
    if (address == NULL) { /* result.error has the error of the last address */
        connect_finish(c);
        return;
    }
    c->next_address = address->ai_next;
    memcpy(&c->address, address->ai_addr, address->ai_addrlen);
    c->security = peer_trust_best_security(c->config.trust);
    connect_to_address(c);
}

static void resolved_cb(void *data, struct addrinfo *found, const char *error)
{
    struct peer_connect *c = data;
    c->lookup = NULL;
    c->addresses = c->next_address = found;
    if (found == NULL) {
        snprintf(c->result.error, sizeof c->result.error, "its host name cannot be resolved: %s", error);
    }
    try_next_address(c);
}

/* Resolve or connect; whatever fails here ends the attempt in a later turn of the loop. */
static void connect_begin(struct peer_connect *c, const char *address)
{
    struct address parsed;
    if (!peer_address_parse(address, &parsed)) {
        connect_fail(c, "the address is not HOST:PORT");
        return;
    }
    int port = parsed.port_number;
    if (uv_ip4_addr(parsed.host, port, (struct sockaddr_in *)&c->address) == 0 ||
        uv_ip6_addr(parsed.host, port, (struct sockaddr_in6 *)&c->address) == 0) {
        connect_to_address(c);
        return;
    }
    /* The lookup has no timeout, so that a slow name server still works. Lookups do not pile up behind a
     * silent name server, because callers start a new attempt only when this one has ended. */
    c->lookup = name_lookup_start(c->config.loop, parsed.host, parsed.port, AI_ADDRCONFIG, resolved_cb, c);
}

struct peer_connect *peer_connect_start(const struct peer_connect_config *config, const char *address)
{
    struct peer_connect *c = xcalloc(1, sizeof *c);
    c->config = *config;
    c->security = peer_trust_best_security(config->trust);
    set_connect_error(c, "the system refuses the connection");
    CHECK(uv_timer_init(config->loop, &c->timer) == 0);
    c->timer.data = c;
    c->open = 1;
    connect_begin(c, address);
    return c;
}

void peer_connect_cancel(struct peer_connect *c)
{
    connect_fail(c, "cancelled");
}
