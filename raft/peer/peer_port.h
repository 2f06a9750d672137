/* The one TCP port on which a node talks to its peers, and the handshake (handshake.h) of each connection
 * from or to them. A shell on libuv; the loop's thread.
 *
 * A stranger on the port is closed: when its opening (peer_opening.h) is refused, after HANDSHAKE_TIMEOUT_MS,
 * or when more than PENDING_MAX connections wait. Until then neither the roster nor the ops hear of it. */
#ifndef WB_RAFT_PEER_PORT_H
#define WB_RAFT_PEER_PORT_H

#include <uv.h>

#include "raft/peer/peer_socket.h"
#include "raft/members/roster.h"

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
    const struct replica_peer *peers; /* all nodes with ourselves; borrowed until replaced or closed */
    unsigned n_peers;
    const char *listen_address;     /* NULL: our own in @peers; borrowed during the call */
    const struct peer_trust *trust; /* NULL: no TLS, no proof; copied */
    uint32_t group_count;
    uint32_t election_timeout_ms;
    struct roster *roster;       /* makes and judges greetings; ready before the loop runs */
    const struct logger *logger; /* may be NULL; borrowed until closed */
};

/* Listen. On failure @errmsg says why, and a handle may still be closing:
 * run the loop once more before closing it. */
enum status peer_port_open(
    const struct peer_port_config *config, struct peer_port **out, char *errmsg, size_t len);

struct peer_port_ops {
    /* The roster has accepted this greeting, of a hello or of an ack. */
    void (*greeted)(void *data, uint64_t node_id, const struct greeting *greeting);
    /* A peer's peer_port_dial has arrived. Takes @socket. */
    void (*accepted)(void *data, const struct handshake_hello *hello, struct peer_socket *socket);
};

/* Accept peers from now on. All groups must have started: a greeting tells their terms. */
void peer_port_serve(struct peer_port *port, const struct peer_port_ops *ops, void *data);

/* Takes @socket. If that is NULL, the attempt has failed and @greeting is not set. */
typedef void (*peer_port_dial_cb)(void *data, struct peer_socket *socket, const struct greeting *greeting);
/* Open the connection of @group, or with HANDSHAKE_NO_GROUP a link. @cb fires once, never inside the call. */
void peer_port_dial(struct peer_port *port, const struct replica_peer *peer, uint32_t group,
    peer_port_dial_cb cb, void *data);

struct peer_failure {
    char text[PEER_OPENING_DETAIL_BYTES]; /* "": none */
    bool refused;                         /* the peer was reached, and one of the two refused the other */
};
/* Why the last dial to @node_id failed. Borrowed until the loop runs again. */
const struct peer_failure *peer_port_failure(struct peer_port *port, uint64_t node_id);

/* See roster_ops.greet. */
void peer_port_greet(struct peer_port *port, uint64_t node_id);
/* Stop using the roster and the ops, and let all dials fail: the replicas are about to close. */
void peer_port_detach_roster(struct peer_port *port);

/* Replace those of the config. */
void peer_port_set_peers(struct peer_port *port, const struct replica_peer *peers, unsigned n_peers);
/* @trust is copied. True: it differs from the last one, and all handshakes in progress fail. */
bool peer_port_set_trust(struct peer_port *port, const struct peer_trust *trust);

/* The listening socket, borrowed. */
int peer_port_listener(const struct peer_port *port);

/* Connections that have not finished their handshake. */
unsigned peer_port_pending(const struct peer_port *port);

/* Stop listening and close what is pending. The roster must be detached. @cb fires once, when all handles
 * are closed; the port is gone after it. */
void peer_port_close(struct peer_port *port, void (*cb)(void *data), void *data);

#endif
