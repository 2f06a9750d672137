/* A node's relay connections, which carry clients' commands to a leader, and the answers back. This module
 * sees only frames of opaque bytes; node/redis_port says what they mean.
 *
 * A node with plain clients dials each peer, with the TLS and the authentication of a link (links.h). So two
 * nodes have up to two relay connections, one dialed by each. They are apart from the link, because a reply
 * of 32 MiB would hold back the heartbeats there, and cause an election.
 *
 * Frames arrive in order, and at most once. Threading: the loop's thread. */
#ifndef WB_RAFT_RELAYS_H
#define WB_RAFT_RELAYS_H

#include "proto/relay_side.h"
#include "raft/peer/peer_port.h"

struct links;
struct relays;

/* No callback fires inside relays_serve, relays_send or relays_flush. A callback must not close the host. */
struct relays_ops {
    /* A connection that this node has dialed is ready for frames. */
    void (*opened)(void *data, uint64_t node_id);
    /* @frame is borrowed until return. Return false if it is malformed: the connection is then closed. */
    bool (*receive)(void *data, uint64_t node_id, enum relay_side side, struct bytes frame);
    /* A connection has ended, and nothing more of it will be received. If a new connection replaces it, this
     * call precedes everything of the new one. */
    void (*closed)(void *data, uint64_t node_id, enum relay_side side);
};

/* Accept relay connections from now on. If @dials, also keep one open to each peer that has a link. */
void relays_serve(struct relays *relays, bool dials, const struct relays_ops *ops, void *data);

/* The state of the connection that this node dials to @node_id. */
enum relay_state relays_state(struct relays *relays, uint64_t node_id);
/* Queue one frame, which is a copy of @head followed by @body, and not empty. Without an open connection the
 * frame is dropped. */
void relays_send(
    struct relays *relays, uint64_t node_id, enum relay_side side, struct bytes head, struct bytes body);
/* The bytes of frames that are queued on a connection, and that the kernel has not taken yet. */
size_t relays_unsent_bytes(struct relays *relays, uint64_t node_id, enum relay_side side);
/* Write the queued frames, with one system call for each connection if they are small. Without this
 * call they are written in the next turn of the loop, which then does not sleep. */
void relays_flush(struct relays *relays);

/* ---- For the host ---- */

/* All pointers are borrowed until relays_close. */
struct relays_config {
    uv_loop_t *loop;
    unsigned election_timeout_ms;
    struct peer_port *port;
    struct links *links;
    const struct roster *roster;
    const struct logger *logger;
};

struct relays *relays_create(const struct relays_config *config);
/* Take the peers from the roster, and close the connections of other nodes. Call links_follow_roster
 * first. */
void relays_follow_roster(struct relays *relays);
/* The peer @node_id has a new link. */
void relays_on_link(struct relays *relays, uint64_t node_id);
/* The trust (peer_trust.h) has changed: close all connections, and dial again. */
void relays_renew(struct relays *relays);
/* Repeat failed dials, send pings, and close silent connections. Call this every @tick_ms.
 * For @patience_ms see relay_stream_tick. */
void relays_tick(struct relays *relays, unsigned tick_ms, unsigned patience_ms);
/* Write what the sockets take at once, and close them. Call peer_port_detach_roster first. No callback fires
 * in or after this call, and later frames are dropped. */
void relays_close(struct relays *relays);
/* Call this when the peer port has closed, because all dials have ended then. Accepts NULL. */
void relays_destroy(struct relays *relays);

#endif
