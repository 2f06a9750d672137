/* libraft's own connections, one for each group, peer and direction: used only with a peer whose release has
 * no links (links.h). When no such release needs to be supported, what remains of this is a transport that
 * does nothing, for raft_uv_init; links_unsupported_by and send_window go, too. */
#ifndef WB_RAFT_GROUP_TRANSPORT_H
#define WB_RAFT_GROUP_TRANSPORT_H

#include <raft/uv.h>

#include "raft/peer/peer_port.h"

enum { GROUP_TRANSPORT_RETRY_MS = 200 };

struct group_transport {
    struct raft_uv_transport base; /* for raft_uv_init */
    /* private from here on */
    struct peer_port *port;
    uint32_t group;
    raft_uv_accept_cb accept_cb;
    struct given_socket *given; /* to libraft */
    size_t n_given;
    unsigned dials;
    raft_uv_transport_close_cb close_cb; /* not NULL: it closes */
};

/* libraft closes it. Call peer_port_detach_roster before, which ends its dials. */
void group_transport_init(struct group_transport *t, struct peer_port *port, uint32_t group);
/* See peer_port_ops.accepted. */
void group_transport_on_accepted(
    struct group_transport *t, const struct handshake_hello *hello, struct peer_socket *socket);
/* The trust has changed: break all connections. libraft dials again. */
void group_transport_disconnect(struct group_transport *t);

#endif
