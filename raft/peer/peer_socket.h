/* A connection between two nodes, as the peer port hands it over after the ack. A function that "takes" a
 * peer_socket becomes the owner of its stream, TLS session and input, but not of the struct itself.
 * Threading: the loop's thread. */
#ifndef WB_RAFT_PEER_SOCKET_H
#define WB_RAFT_PEER_SOCKET_H

#include <uv.h>

#include "raft/peer/peer_setup.h"

struct peer_socket {
    uv_stream_t *stream;    /* from malloc; not reading */
    struct tls_stream *tls; /* NULL: plain text */
    struct buf input;       /* what has arrived behind the ack, decrypted */
    /* How the peer has authenticated itself. */
    enum peer_proof proof;
};

/* Write and clear the output of @o. False: the socket did not take all of it at once. That counts as a broken
 * connection, because the two ends take turns with small messages during the setup. */
bool peer_socket_write_setup(uv_stream_t *stream, struct peer_setup *o);
/* Make a peer_socket that takes @stream, and the TLS session and unread input of @o. */
struct peer_socket peer_socket_take(uv_stream_t *stream, struct peer_setup *o);

/* Close @stream, which is from malloc, and free it when libuv has finished with it. */
void peer_socket_close_stream(uv_stream_t *stream);
void peer_socket_close(struct peer_socket *socket);

#endif
