/* One relay connection (relays.h), from the end of its handshake to its close.
 *
 * Frames collect in one buffer while a second buffer is written, so queued bytes are never moved to the
 * front. The second buffer is encrypted and written in slices, and only a few slices in each turn of the
 * loop.
 *
 * Threading: the loop's thread. */
#ifndef WB_RAFT_RELAY_STREAM_H
#define WB_RAFT_RELAY_STREAM_H

#include "proto/relay_side.h"
#include "raft/peer/peer_socket.h"

struct relay_stream;

/* The callbacks fire only from the loop, and inside relay_stream_tick. */
struct relay_stream_config {
    enum relay_side side;
    unsigned silence_ms; /* the stream breaks when nothing arrives for this long; equal at both ends */
    /* @frame is borrowed until return, and not empty. False: the frame is malformed. */
    bool (*receive)(void *data, struct bytes frame);
    /* The stream has closed itself. @bad_frame: the cause is a frame, and not the network. @why lives until
     * the call returns. */
    void (*broken)(void *data, const char *why, bool bad_frame);
    void *data;
};

/* Takes @socket. */
struct relay_stream *relay_stream_open(const struct relay_stream_config *config, struct peer_socket *socket);

/* Queue a frame. Without a call of relay_stream_flush, the frame is written in the next turn of the loop. */
void relay_stream_send(struct relay_stream *s, struct bytes head, struct bytes body);
size_t relay_stream_unsent_bytes(const struct relay_stream *s);
void relay_stream_flush(struct relay_stream *s);

/* Call this every @tick_ms. The peer's silence is counted in ticks, so that a stall of this process does not
 * count as silence. The peer may be silent for @patience_ms longer than usual. */
void relay_stream_tick(struct relay_stream *s, unsigned tick_ms, unsigned patience_ms);

/* Write what the socket takes at once, and close. No callback follows the return. The loop frees @s later. */
void relay_stream_close(struct relay_stream *s);

#endif
