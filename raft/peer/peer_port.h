/* The single TCP port on which a node talks to its peers. This module accepts and dials connections, runs
 * their setup (peer_setup.h), and lets the roster judge the greetings. Threading: the loop's thread.
 *
 * The connection of an unauthenticated client is closed when its setup is refused, after
 * PEER_PORT_HANDSHAKE_TIMEOUT_MS, or when more than PEER_PORT_PENDING_MAX connections are in their setup.
 * Neither the roster nor the ops ever hear of such a client. */
#ifndef WB_RAFT_PEER_PORT_H
#define WB_RAFT_PEER_PORT_H

#include <uv.h>

#include "raft/peer/peer_socket.h"
#include "raft/roster/roster.h"

enum {
    PEER_PORT_HANDSHAKE_TIMEOUT_MS = 2000,
    PEER_PORT_CONNECT_TIMEOUT_MS = 1000,
    PEER_PORT_PENDING_MAX = 256,
};

struct peer_port;

struct peer_port_config {
    uv_loop_t *loop;
    uint64_t node_id;
    const char *cluster;              /* borrowed until peer_port_open returns */
    const struct replica_peer *peers; /* all nodes, including this one; borrowed until replaced or closed */
    unsigned n_peers;
    const char *listen_address;     /* NULL: this node's address in `peers`; borrowed during the call */
    const struct peer_trust *trust; /* NULL: no TLS and no authentication; copied */
    uint32_t group_count;
    uint32_t election_timeout_ms;
    struct roster *roster;       /* makes and judges greetings; must be initialised before the loop runs */
    const struct logger *logger; /* may be NULL; borrowed until closed */
};

/* Listen. On failure @errmsg says why. A handle may then still be closing, so run the loop once more before
 * you close the loop. */
enum status peer_port_open(
    const struct peer_port_config *config, struct peer_port **out, char *errmsg, size_t len);

/* A peer has dialed this node, and was accepted. Takes @socket. */
typedef void (*peer_port_accept_cb)(
    void *data, const struct handshake_hello *hello, struct peer_socket *socket);

struct peer_port_ops {
    /* The roster has accepted a greeting of @node_id, in a hello or in an ack. */
    void (*greeted)(void *data, uint64_t node_id);
    peer_port_accept_cb accepted; /* for links */
};

/* Accept peers from now on. All groups must have started, because a greeting contains their terms. */
void peer_port_serve(struct peer_port *port, const struct peer_port_ops *ops, void *data);
/* Also accept relay connections (relays.h), but only from the process that answers at a peer's address. */
void peer_port_serve_relays(struct peer_port *port, peer_port_accept_cb cb, void *data);

/* Takes @socket. If @socket is NULL, the dial has failed and @greeting is not set. */
typedef void (*peer_port_dial_cb)(void *data, struct peer_socket *socket, const struct greeting *greeting);
/* Dial @peer to open a link. @cb fires once, and never inside this call. */
void peer_port_dial(
    struct peer_port *port, const struct replica_peer *peer, peer_port_dial_cb cb, void *data);
/* The same for a relay connection to the peer @node_id. A failure is not logged, and does not show in
 * peer_port_failure. */
void peer_port_dial_relay(struct peer_port *port, uint64_t node_id, peer_port_dial_cb cb, void *data);

struct peer_failure {
    char text[PEER_SETUP_DETAIL_BYTES]; /* "": none */
    bool refused;                       /* the peer was reached, and one of the two refused the other */
};
/* Why the last dial to @node_id failed. Borrowed until the loop runs again. */
const struct peer_failure *peer_port_failure(struct peer_port *port, uint64_t node_id);

/* See roster_ops.greet. */
void peer_port_greet(struct peer_port *port, uint64_t node_id);
/* Stop using the roster and the ops, and let all dials fail: the replicas are about to close. */
void peer_port_detach_roster(struct peer_port *port);

/* Replace the nodes that peer_port_config has named. @peers is borrowed in the same way. */
void peer_port_set_peers(struct peer_port *port, const struct replica_peer *peers, unsigned n_peers);
/* @trust is copied. True: it differs from the trust in force, and all running connection setups now fail. */
bool peer_port_set_trust(struct peer_port *port, const struct peer_trust *trust);

/* The listening socket, borrowed. */
int peer_port_listener(const struct peer_port *port);

/* Stop listening, and close the connections that are in their setup. The roster must be detached. @cb fires
 * once, when all handles are closed and the port has been freed. */
void peer_port_close(struct peer_port *port, void (*cb)(void *data), void *data);

#endif
