/* One attempt to reach a peer: resolve its name, connect, and run the connection setup (peer_setup.h).
 * Threading: the loop's thread. */
#ifndef WB_RAFT_PEER_CONNECT_H
#define WB_RAFT_PEER_CONNECT_H

#include <uv.h>

#include "raft/peer/peer_socket.h"

struct peer_connect;

struct peer_connect_result {
    struct peer_socket socket; /* the callback takes it; `stream` is NULL unless the peer has accepted */
    struct handshake_ack ack;  /* what the peer answered, when `error` is empty */
    char error[PEER_SETUP_DETAIL_BYTES]; /* why the peer was not reached, or not trusted */
    bool distrusted;                     /* the peer was reached, and this node refused it */
    /* Why TLS failed, even if a weaker security mode then succeeded. */
    char tls_error[PEER_SETUP_DETAIL_BYTES];
};

/* Pointers are borrowed until `done`. */
struct peer_connect_config {
    uv_loop_t *loop;
    const struct handshake_self *self;
    const struct peer_trust *trust;
    uint64_t peer_id;
    /* The limit for each of three phases: connecting, TLS with authentication, and waiting for the ack. */
    unsigned timeout_ms;
    void (*make_hello)(void *data, struct handshake_hello *out);
    /* Fires exactly once, and never inside a call of this module. The peer_connect is freed afterwards. */
    void (*done)(void *data, struct peer_connect_result *result);
    void *data;
};

struct peer_connect *peer_connect_start(const struct peer_connect_config *config, const char *address);

/* Give up. `done` still fires, and has a socket only if the ack had arrived already. */
void peer_connect_cancel(struct peer_connect *c);

#endif
