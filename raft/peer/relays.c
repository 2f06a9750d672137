/* A peer is dialed only while it has a link. The links already find out when a node returns, and they report
 * why a node cannot be reached. */
#include "raft/peer/relays.h"

#include <inttypes.h>
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "raft/peer/links.h"
#include "raft/peer/peer_log.h"
#include "raft/peer/relay_stream.h"

enum {
    DIAL_PAUSE_MS = 50,       /* the least time between the starts of two dials */
    FAILED_DIALS_LOGGED = 20, /* a few dials fail whenever a peer stops or starts */
    SILENCE_TIMEOUTS = 2,     /* in election timeouts */
};

struct relay_end {
    struct relay_peer *peer;
    enum relay_side side;
    struct relay_stream *stream; /* NULL: not connected */
    uint64_t process_id;         /* of the peer at the other end of the stream */
};

struct relay_peer {
    struct relays *relays;
    uint64_t node_id;                /* 0: this element is free */
    struct relay_end ends[2];        /* by enum relay_side */
    uint64_t dialed_id;              /* the node of the running dial, which may outlast node_id; 0: none */
    uint64_t dial_ms;                /* the earliest time for the next dial */
    unsigned failed_dials;           /* in a row */
    uint64_t unsupported_process_id; /* the peer's process, if that runs an older release; else 0 */
    struct peer_log_pause info_pause, warning_pause;
};

struct relays {
    struct relays_config config;
    const struct relays_ops *ops; /* NULL before relays_serve */
    void *data;
    bool dials;
    bool queued;                  /* frames were queued since the last relays_flush */
    unsigned n_used;              /* the elements of `peers` that were ever used */
    uint8_t hints[UINT8_MAX + 1]; /* by the lowest byte of a node id: where to look in `peers` first */
    struct relay_peer peers[LIMIT_NODES];
};

/* NULL: @node_id is no peer. The id 0 finds a free element. */
static struct relay_peer *relay_peer_of(struct relays *relays, uint64_t node_id)
{
    uint8_t *hint = &relays->hints[node_id & UINT8_MAX];
    if (*hint < relays->n_used && relays->peers[*hint].node_id == node_id) {
        return &relays->peers[*hint];
    }
    for (struct relay_peer *p = relays->peers; p < relays->peers + relays->n_used; p++) {
        if (p->node_id == node_id) {
            *hint = (uint8_t)(p - relays->peers);
            return p;
        }
    }
    return NULL;
}

static struct relay_stream *relay_stream_of(struct relays *relays, uint64_t node_id, enum relay_side side)
{
    const struct relay_peer *p = relay_peer_of(relays, node_id);
    return p != NULL ? p->ends[side].stream : NULL;
}

/* ---- A connection ---- */

static void relay_dial_if_due(struct relay_peer *p);

static void relay_log_broken(const struct relay_end *end, const char *why, bool warns)
{
    struct relay_peer *p = end->peer;
    unsigned suppressed;
    if (!peer_log_allowed(warns ? &p->warning_pause : &p->info_pause, &suppressed)) {
        return;
    }
    log_line(p->relays->config.logger, warns ? LOG_WARN : LOG_INFO, "relay-broken",
        "peer=%" PRIu64 " dialer=%s reason=\"%s\" suppressed=%u", p->node_id,
        end->side == RELAY_FRONT ? "self" : "peer", why, suppressed);
}

static void relay_on_broken(void *data, const char *why, bool bad_frame)
{
    struct relay_end *end = data;
    const struct relays *relays = end->peer->relays;
    relay_log_broken(end, why, bad_frame);
    end->stream = NULL;
    relays->ops->closed(relays->data, end->peer->node_id, end->side);
    relay_dial_if_due(end->peer);
}

static void relay_disconnect(struct relay_end *end, const char *why)
{
    if (end->stream != NULL) {
        relay_stream_close(end->stream);
        relay_on_broken(end, why, false);
    }
}

static bool relay_on_frame(void *data, struct bytes frame)
{
    const struct relay_end *end = data;
    const struct relays *relays = end->peer->relays;
    return relays->ops->receive(relays->data, end->peer->node_id, end->side, frame);
}

static void relay_attach(struct relay_end *end, struct peer_socket *socket, const struct greeting *greeting)
{
    relay_disconnect(end, "a newer connection replaces it");
    const struct relay_stream_config config = {
        .side = end->side,
        .silence_ms = SILENCE_TIMEOUTS * end->peer->relays->config.election_timeout_ms,
        .receive = relay_on_frame,
        .broken = relay_on_broken,
        .data = end,
    };
    end->stream = relay_stream_open(&config, socket);
    end->process_id = greeting->process_id;
}

enum relay_state relays_state(struct relays *relays, uint64_t node_id)
{
    if (relay_stream_of(relays, node_id, RELAY_FRONT) != NULL) {
        return RELAY_OPEN;
    }
    const struct relay_peer *p = relay_peer_of(relays, node_id);
    return p != NULL && p->unsupported_process_id != 0 ? RELAY_UNSUPPORTED : RELAY_CLOSED;
}

void relays_send(
    struct relays *relays, uint64_t node_id, enum relay_side side, struct bytes head, struct bytes body)
{
    CHECK(head.len + body.len > 0);
    struct relay_stream *stream = relay_stream_of(relays, node_id, side);
    if (stream != NULL) {
        relay_stream_send(stream, head, body);
        relays->queued = true;
    }
}

size_t relays_unsent_bytes(struct relays *relays, uint64_t node_id, enum relay_side side)
{
    const struct relay_stream *stream = relay_stream_of(relays, node_id, side);
    return stream != NULL ? relay_stream_unsent_bytes(stream) : 0;
}

void relays_flush(struct relays *relays)
{
    if (!relays->queued) {
        return;
    }
    relays->queued = false;
    for (struct relay_peer *p = relays->peers; p < relays->peers + relays->n_used; p++) {
        for (unsigned side = RELAY_FRONT; side <= RELAY_BACK; side++) {
            if (p->ends[side].stream != NULL) {
                relay_stream_flush(p->ends[side].stream);
            }
        }
    }
}

/* ---- Dialing and accepting ---- */

static void relay_dialed_cb(void *data, struct peer_socket *socket, const struct greeting *greeting)
{
    struct relay_peer *p = data;
    bool is_peer = p->dialed_id == p->node_id;
    p->dialed_id = 0;
    if (socket == NULL) {
        if (is_peer && ++p->failed_dials >= FAILED_DIALS_LOGGED) {
            relay_log_broken(&p->ends[RELAY_FRONT], "the peer has a link, but new connections fail", true);
        }
    } else if (!is_peer) {
        peer_socket_close(socket);
    } else if (!greeting->supports_relay) { /* the peer has taken the hello for a mere greeting */
        peer_socket_close(socket);
        p->unsupported_process_id = greeting->process_id;
    } else {
        p->failed_dials = 0;
        relay_attach(&p->ends[RELAY_FRONT], socket, greeting);
        p->relays->ops->opened(p->relays->data, p->node_id);
    }
}

static void relay_dial_if_due(struct relay_peer *p)
{
    const struct relays_config *c = &p->relays->config;
    uint64_t now_ms = uv_now(c->loop);
    if (!p->relays->dials || p->ends[RELAY_FRONT].stream != NULL || p->dialed_id != 0 ||
        now_ms < p->dial_ms || p->unsupported_process_id != 0 ||
        links_peer_process(c->links, p->node_id) == 0) {
        return;
    }
    p->dialed_id = p->node_id;
    p->dial_ms = now_ms + DIAL_PAUSE_MS;
    peer_port_dial_relay(c->port, p->node_id, relay_dialed_cb, p);
}

static void relay_on_accepted(void *data, const struct handshake_hello *hello, struct peer_socket *socket)
{
    relay_attach(&relay_peer_of(data, hello->sender_id)->ends[RELAY_BACK], socket, &hello->greeting);
}

void relays_serve(struct relays *relays, bool dials, const struct relays_ops *ops, void *data)
{
    relays->ops = ops;
    relays->data = data;
    relays->dials = dials;
    peer_port_serve_relays(relays->config.port, relay_on_accepted, relays);
}

void relays_on_link(struct relays *relays, uint64_t node_id)
{
    struct relay_peer *p = relay_peer_of(relays, node_id);
    uint64_t process_id = links_peer_process(relays->config.links, node_id);
    if (p->unsupported_process_id != process_id) {
        p->unsupported_process_id = 0;
    }
    p->dial_ms = 0;
    p->failed_dials = 0;
    for (unsigned side = RELAY_FRONT; side <= RELAY_BACK; side++) {
        if (p->ends[side].process_id != process_id) {
            relay_disconnect(&p->ends[side], "another process answers at the peer's address");
        }
    }
    relay_dial_if_due(p);
}

void relays_renew(struct relays *relays)
{
    for (struct relay_peer *p = relays->peers; p < relays->peers + relays->n_used; p++) {
        for (unsigned side = RELAY_FRONT; side <= RELAY_BACK; side++) {
            relay_disconnect(&p->ends[side], "the TLS settings or secrets have changed");
        }
    }
}

void relays_tick(struct relays *relays, unsigned tick_ms, unsigned patience_ms)
{
    for (struct relay_peer *p = relays->peers; p < relays->peers + relays->n_used; p++) {
        for (unsigned side = RELAY_FRONT; side <= RELAY_BACK; side++) {
            if (p->ends[side].stream != NULL) {
                relay_stream_tick(p->ends[side].stream, tick_ms, patience_ms);
            }
        }
        relay_dial_if_due(p);
    }
}

/* ---- Create and close ---- */

/* Give the element @p, which has no streams, to @node_id. */
static void relay_peer_reset(struct relays *relays, struct relay_peer *p, uint64_t node_id)
{
    *p = (struct relay_peer){
        .relays = relays,
        .node_id = node_id,
        .ends = {{.peer = p, .side = RELAY_FRONT}, {.peer = p, .side = RELAY_BACK}},
        .dialed_id = p->dialed_id,
    };
}

void relays_follow_roster(struct relays *relays)
{
    const struct roster *roster = relays->config.roster;
    for (struct relay_peer *p = relays->peers; p < relays->peers + relays->n_used; p++) {
        if (roster_find_peer(roster, p->node_id) == NULL) {
            relay_disconnect(&p->ends[RELAY_FRONT], "the peer was removed from the cluster");
            relay_disconnect(&p->ends[RELAY_BACK], "the peer was removed from the cluster");
            relay_peer_reset(relays, p, 0);
        }
    }
    for (unsigned i = 0; i < roster->n_peers; i++) {
        if (relay_peer_of(relays, roster->peers[i].node_id) == NULL) {
            struct relay_peer *p = relay_peer_of(relays, 0);
            relay_peer_reset(
                relays, p != NULL ? p : &relays->peers[relays->n_used++], roster->peers[i].node_id);
        }
    }
}

struct relays *relays_create(const struct relays_config *config)
{
    struct relays *relays = xcalloc(1, sizeof *relays);
    relays->config = *config;
    return relays;
}

void relays_close(struct relays *relays)
{
    relays->dials = false;
    for (struct relay_peer *p = relays->peers; p < relays->peers + relays->n_used; p++) {
        for (unsigned side = RELAY_FRONT; side <= RELAY_BACK; side++) {
            if (p->ends[side].stream != NULL) {
                relay_stream_close(p->ends[side].stream);
            }
        }
        relay_peer_reset(relays, p, 0);
    }
}

void relays_destroy(struct relays *relays)
{
    free(relays);
}
