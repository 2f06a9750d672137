#include "raft/peer/links.h"

#include <inttypes.h>
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/level.h"
#include "proto/base/clock.h"

enum {
    PAUSE_MIN_MS = 100,
    PAUSE_MAX_MS = 3000,
    PAUSE_DIVISOR = 8, /* the pause between dials grows by this fraction of the outage: 1 s after 8 s */
    /* If both nodes dial at once, the peer's connection may arrive after this node's own has become the link.
     * The node whose dial wins (own_dial_wins) therefore closes connections from the peer for this long. */
    CROSSING_MS = 500,
    SILENCE_MIN_MS = 3000,
    SILENCE_TIMEOUTS = 4, /* in election timeouts */
};

struct peer_link {
    struct links *links;
    uint64_t node_id;
    char address[CLUSTER_NODE_ADDRESS_BYTES];
    struct link_stream *stream; /* NULL: not connected */
    uint64_t folder_id;         /* of the peer at the other end of the stream */
    uint64_t process_id;        /* of the peer at the other end of the stream */
    bool dialing;
    bool dropped;               /* the node is no peer any more; this struct is freed when the dial ends */
    bool outdated;              /* the stream was opened before the TLS settings or secrets changed */
    bool renewing;              /* the running dial is meant to replace an outdated stream */
    uint64_t crossing_until_ms; /* see CROSSING_MS; 0: the stream is not from a winning dial */
    uint64_t seen_ms;           /* the peer's last sign of life; used while there is no stream */
    uint64_t dial_ms;           /* when the next dial is due */
};

struct links {
    struct links_config config;
    struct peer_link *peers[LIMIT_NODES]; /* without this node */
    unsigned n_peers;
    uv_prepare_t turn_end;
    const struct links_status_ops *status_ops; /* may be NULL */
    void *status_data;
    links_on_round *on_round; /* may be NULL */
    void *round_data;
    unsigned open; /* counts the handle turn_end and the running dials; the struct is freed at 0 */
};

/* NULL: @node_id is no peer, for example a removed node that a configuration in the log still names. */
static struct peer_link *link_to(struct links *links, uint64_t node_id)
{
    for (unsigned i = 0; i < links->n_peers; i++) {
        if (links->peers[i]->node_id == node_id) {
            return links->peers[i];
        }
    }
    return NULL;
}

static void links_release(struct links *links)
{
    if (--links->open == 0) {
        free(links);
    }
}

/* When two nodes dial each other at the same time, the connection of the node with the lower id is kept. */
static bool own_dial_wins(const struct peer_link *l)
{
    return l->links->config.node_id < l->node_id;
}

/* ---- A connection ---- */

static void link_on_broken(void *data, const char *why)
{
    struct peer_link *l = data;
    const struct links_config *c = &l->links->config;
    log_info(c->logger, "peer-disconnected", "peer=%" PRIu64 " reason=\"%s\"", l->node_id, why);
    roster_on_link(c->roster, l->node_id);
    l->stream = NULL;
    l->outdated = false;
    l->crossing_until_ms = 0;
    l->seen_ms = uv_now(c->loop);
    l->dial_ms = l->seen_ms + (own_dial_wins(l) ? 0 : PAUSE_MIN_MS);
}

static void link_disconnect(struct peer_link *l, const char *why)
{
    if (l->stream != NULL) {
        link_stream_close(l->stream);
        link_on_broken(l, why);
    }
}

static void link_on_message(void *data, uint32_t group, struct raft_message *message)
{
    struct peer_link *l = data;
    const struct links_config *c = &l->links->config;
    if (!roster_on_message(c->roster, l->node_id, l->folder_id)) {
        link_message_release(message);
        link_disconnect(l, handshake_verdict_text(HANDSHAKE_FOLDER));
        return;
    }
    message->server_id = l->node_id;
    message->server_address = l->address;
    c->receive(c->data, group, message);
}

static bool link_group_installs(void *data, uint32_t group)
{
    const struct links_config *c = &((struct peer_link *)data)->links->config;
    return c->installing(c->data, group);
}

static raft_term link_group_term(void *data, uint32_t group)
{
    const struct links_config *c = &((struct peer_link *)data)->links->config;
    return c->term(c->data, group);
}

static void link_on_peer_restores(void *data)
{
    const struct peer_link *l = data;
    l->links->config.peer_restores(l->links->config.data, l->node_id);
}

static void link_on_peer_is_busy(void *data)
{
    const struct links *links = ((struct peer_link *)data)->links;
    links->config.peer_is_busy(links->config.data);
}

static void link_write_status(void *data, struct buf *out)
{
    const struct links *links = ((struct peer_link *)data)->links;
    if (links->status_ops != NULL) {
        links->status_ops->write(links->status_data, out);
    }
}

static void link_on_status(void *data, struct bytes status)
{
    const struct peer_link *l = data;
    l->links->status_ops->receive(l->links->status_data, l->node_id, status);
}

static void link_on_opaque(void *data, enum link_kind kind, struct bytes body)
{
    struct peer_link *l = data;
    const struct links_config *c = &l->links->config;
    if (kind == LINK_ROUND && l->links->on_round != NULL) {
        l->links->on_round(l->links->round_data, l->node_id, body);
    } else if (kind == LINK_REPORT && !roster_on_report(c->roster, l->node_id, body, clock_boot_ms())) {
        link_disconnect(l, "the peer sent a malformed report");
    }
}

void links_send_report(struct links *links, uint64_t node_id, struct bytes report)
{
    const struct peer_link *l = link_to(links, node_id);
    if (l != NULL && l->stream != NULL) {
        link_stream_send_opaque(l->stream, LINK_REPORT, report);
    }
}

void links_serve_rounds(struct links *links, links_on_round *on_round, void *data)
{
    links->on_round = on_round;
    links->round_data = data;
}

void links_send_round(struct links *links, uint64_t node_id, struct bytes message)
{
    for (unsigned i = 0; i < links->n_peers; i++) {
        const struct peer_link *l = links->peers[i];
        if (l->stream != NULL && (node_id == 0 || node_id == l->node_id)) {
            link_stream_send_opaque(l->stream, LINK_ROUND, message);
        }
    }
}

void links_tell_busy(struct links *links)
{
    for (unsigned i = 0; i < links->n_peers; i++) {
        const struct peer_link *l = links->peers[i];
        const struct roster_peer *peer = roster_find_peer(links->config.roster, l->node_id);
        if (l->stream != NULL && peer != NULL && peer->level_max >= LEVEL_LARGE_WRITES) {
            link_stream_tell_busy(l->stream);
        }
    }
}

void links_serve_status(struct links *links, const struct links_status_ops *ops, void *data)
{
    links->status_ops = ops;
    links->status_data = data;
}

uint64_t links_peer_process(struct links *links, uint64_t node_id)
{
    const struct peer_link *l = link_to(links, node_id);
    return l != NULL && l->stream != NULL ? l->process_id : 0;
}

enum status links_request_status(struct links *links, uint64_t node_id)
{
    const struct peer_link *l = link_to(links, node_id);
    if (l == NULL || l->stream == NULL) {
        return STATUS_UNAVAILABLE;
    }
    link_stream_request_status(l->stream);
    return STATUS_OK;
}

static void link_attach(struct peer_link *l, struct peer_socket *socket, const struct greeting *greeting)
{
    static const struct link_stream_ops ops = {
        .receive = link_on_message,
        .installing = link_group_installs,
        .peer_restores = link_on_peer_restores,
        .peer_is_busy = link_on_peer_is_busy,
        .broken = link_on_broken,
        .term = link_group_term,
        .write_status = link_write_status,
        .on_status = link_on_status,
        .on_opaque = link_on_opaque,
    };
    const struct links_config *c = &l->links->config;
    link_disconnect(l, "a newer connection replaces it");
    unsigned silence_ms = SILENCE_TIMEOUTS * c->election_timeout_ms;
    const struct link_stream_config config = {
        .group_count = LIMIT_GROUPS,
        .silence_ms = silence_ms > SILENCE_MIN_MS ? silence_ms : SILENCE_MIN_MS,
        .ops = &ops,
        .data = l,
        .peer_supports_parts = greeting->supports_parts,
    };
    l->stream = link_stream_open(&config, socket);
    l->folder_id = greeting->folder_id;
    l->process_id = greeting->process_id;
    log_info(c->logger, "peer-connected", "peer=%" PRIu64 " tls=%s proof=%s", l->node_id,
        socket->tls != NULL ? "yes" : "no", peer_proof_name(socket->proof));
    roster_on_link(c->roster, l->node_id);
    c->connected(c->data, l->node_id);
}

void links_send(
    struct links *links, uint32_t group, struct raft_io_send *req, const struct raft_message *message)
{
    struct peer_link *l = link_to(links, message->server_id);
    if (l != NULL && l->stream != NULL) {
        link_stream_send(l->stream, group, req, message);
    } else {
        req->cb(req, RAFT_NOCONNECTION);
    }
}

void links_flush(struct links *links)
{
    for (unsigned i = 0; i < links->n_peers; i++) {
        if (links->peers[i]->stream != NULL) {
            link_stream_flush(links->peers[i]->stream);
        }
    }
    links->config.flushed(links->config.data);
}

static void links_turn_end_cb(uv_prepare_t *prepare)
{
    links_flush(prepare->data);
}

/* ---- Dialing and accepting ---- */

void links_on_greeting(struct links *links, uint64_t node_id)
{
    struct peer_link *l = link_to(links, node_id);
    if (!roster_is_at_address(links->config.roster, node_id, l->process_id)) {
        link_disconnect(l, "another process answers at the peer's address");
    }
    l->seen_ms = l->dial_ms = uv_now(links->config.loop);
}

const struct peer_failure *links_failure(struct links *links, uint64_t node_id)
{
    const struct peer_link *l = link_to(links, node_id);
    bool connected = l != NULL && l->stream != NULL;
    return connected ? NULL : peer_port_failure(links->config.port, node_id);
}

static void link_dialed_cb(void *data, struct peer_socket *socket, const struct greeting *greeting)
{
    struct peer_link *l = data;
    l->dialing = false;
    if (socket != NULL && !l->dropped && (l->stream == NULL || l->outdated || own_dial_wins(l))) {
        link_attach(l, socket, greeting);
        l->crossing_until_ms = own_dial_wins(l) ? uv_now(l->links->config.loop) + CROSSING_MS : 0;
    } else if (socket != NULL) {
        peer_socket_close(socket);
    }
    if (l->outdated && l->renewing) {
        link_disconnect(l, "no new connection after the reload of TLS or secrets");
    }
    links_release(l->links);
    if (l->dropped) {
        free(l);
    }
}

uint64_t links_pause_ms(uint64_t gone_ms)
{
    uint64_t pause_ms = PAUSE_MIN_MS + gone_ms / PAUSE_DIVISOR;
    return pause_ms < PAUSE_MAX_MS ? pause_ms : PAUSE_MAX_MS;
}

static void link_dial(struct peer_link *l)
{
    uint64_t now_ms = uv_now(l->links->config.loop);
    l->dialing = true;
    l->renewing = l->outdated;
    l->dial_ms = now_ms + links_pause_ms(now_ms - l->seen_ms);
    l->links->open++;
    const struct replica_peer peer = {.id = l->node_id, .address = l->address};
    peer_port_dial(l->links->config.port, &peer, link_dialed_cb, l);
}

void links_on_accepted(struct links *links, const struct handshake_hello *hello, struct peer_socket *socket)
{
    struct peer_link *l = link_to(links, hello->sender_id);
    if (uv_now(links->config.loop) < l->crossing_until_ms && hello->greeting.process_id == l->process_id) {
        peer_socket_close(socket); /* a simultaneous dial: the peer closes it too, and keeps ours */
        return;
    }
    if (roster_is_at_address(links->config.roster, hello->sender_id, hello->greeting.process_id)) {
        link_attach(l, socket, &hello->greeting);
        return;
    }
    peer_socket_close(socket);
    /* The sender has not answered at the peer's address yet. Find out which process answers there. */
    if (l->stream == NULL && !l->dialing) {
        link_dial(l);
    } else { /* only greet, because a dial would replace a link that may be sound */
        roster_greet_soon(links->config.roster, hello->sender_id);
    }
}

void links_renew(struct links *links)
{
    for (unsigned i = 0; i < links->n_peers; i++) {
        struct peer_link *l = links->peers[i];
        l->outdated = l->stream != NULL;
        l->renewing = false;
        l->crossing_until_ms = l->dial_ms = 0;
    }
}

static bool links_receive_snapshot(const struct links *links)
{
    for (unsigned i = 0; i < links->n_peers; i++) {
        if (links->peers[i]->stream != NULL && link_stream_receives_snapshot(links->peers[i]->stream)) {
            return true;
        }
    }
    return false;
}

void links_tick(struct links *links, unsigned tick_ms)
{
    uint64_t now_ms = uv_now(links->config.loop);
    bool votes = links->config.roster->identity.standing == STANDING_VOTER;
    bool restores = links_receive_snapshot(links);
    for (unsigned i = 0; i < links->n_peers; i++) {
        struct peer_link *l = links->peers[i];
        if (l->outdated && !l->dialing) {
            link_dial(l);
        }
        if (l->stream != NULL) {
            if (restores) {
                link_stream_tell_restoring(l->stream);
            }
            link_stream_tick(l->stream, tick_ms);
        } else if (votes && !l->dialing && now_ms >= l->dial_ms) {
            link_dial(l);
        }
    }
}

/* ---- Create and close ---- */

static void link_drop(struct links *links, unsigned position, const char *why)
{
    struct peer_link *l = links->peers[position];
    links->peers[position] = links->peers[--links->n_peers];
    link_disconnect(l, why);
    l->dropped = true;
    if (!l->dialing) {
        free(l);
    }
}

void links_follow_roster(struct links *links)
{
    const struct roster *roster = links->config.roster;
    for (unsigned i = links->n_peers; i-- > 0;) {
        if (roster_find_peer(roster, links->peers[i]->node_id) == NULL) {
            link_drop(links, i, "it was removed from the cluster");
        }
    }
    for (unsigned i = 0; i < roster->n_peers; i++) {
        const struct cluster_node *node = cluster_nodes_find(&roster->copy.members, roster->peers[i].node_id);
        struct peer_link *l = link_to(links, node->id);
        if (l == NULL) {
            l = links->peers[links->n_peers++] = xmalloc(sizeof *l);
            *l = (struct peer_link){
                .links = links, .node_id = node->id, .seen_ms = uv_now(links->config.loop)};
        }
        snprintf(l->address, sizeof l->address, "%s", node->peer);
    }
}

struct links *links_create(const struct links_config *config)
{
    struct links *links = xmalloc(sizeof *links);
    *links = (struct links){.config = *config, .open = 1};
    CHECK(uv_prepare_init(config->loop, &links->turn_end) == 0);
    links->turn_end.data = links;
    CHECK(uv_prepare_start(&links->turn_end, links_turn_end_cb) == 0);
    return links;
}

static void links_closed_cb(uv_handle_t *handle)
{
    links_release(handle->data);
}

void links_close(struct links *links)
{
    while (links->n_peers > 0) {
        link_drop(links, 0, "this node stops");
    }
    uv_close((uv_handle_t *)&links->turn_end, links_closed_cb);
}
