/* One attempt to reach a peer: resolve, connect, run the opening. A shell on libuv. */
#ifndef WB_RAFT_PEER_CONNECT_H
#define WB_RAFT_PEER_CONNECT_H

#include <uv.h>

#include "raft/peer/peer_socket.h"

struct peer_connect;

struct peer_connect_result {
    struct peer_socket socket;                 /* accepted, and now yours; without a stream on failure */
    struct handshake_ack ack;                  /* what the peer answered, when `error` is empty */
    char error[PEER_OPENING_DETAIL_BYTES];     /* why it was not reached, or not trusted */
    bool distrusted;                           /* it was reached, and this node refused it */
    char tls_error[PEER_OPENING_DETAIL_BYTES]; /* why TLS failed, even if a weaker way succeeded */
};

/* Pointers are borrowed until `done`. */
struct peer_connect_config {
    uv_loop_t *loop;
    const struct handshake_self *self;
    const struct peer_trust *trust;
    uint64_t peer_id;
    unsigned timeout_ms; /* for each connection: to connect, again for TLS and the proof, again for the ack */
    void (*make_hello)(void *data, struct handshake_hello *out);
    /* Fires exactly once, never inside a call; the object is gone after it. */
    void (*done)(void *data, struct peer_connect_result *result);
    void *data;
};

struct peer_connect *peer_connect_start(const struct peer_connect_config *config, const char *address);

/* Give up. `done` still fires, with a socket only if the ack had arrived. */
void peer_connect_cancel(struct peer_connect *c);

#endif
