/* A connection between two nodes, as the peer port hands it over after the ack. Whoever takes one owns its
 * parts, not the struct. Threading: the loop's thread. */
#ifndef WB_RAFT_PEER_SOCKET_H
#define WB_RAFT_PEER_SOCKET_H

#include <uv.h>

#include "raft/peer/peer_opening.h"

struct peer_socket {
    uv_stream_t *stream;    /* from raft_malloc; not reading */
    struct tls_stream *tls; /* NULL: plain text */
    struct buf input;       /* what has arrived behind the ack, decrypted */
    enum peer_way way;
    enum peer_proof proof;
};

/* Write the output of @o. Its ends take turns with small messages, so a socket that does not take all at once
 * counts as broken: false. */
bool peer_socket_write_opening(uv_stream_t *stream, struct peer_opening *o);
/* Takes @stream, and from @o what outlives it. */
struct peer_socket peer_socket_take(uv_stream_t *stream, struct peer_opening *o);

int peer_socket_fd(const struct peer_socket *socket);
/* Free all but the stream, and return that. */
uv_stream_t *peer_socket_strip(struct peer_socket *socket);
void peer_socket_close(struct peer_socket *socket);

#endif
