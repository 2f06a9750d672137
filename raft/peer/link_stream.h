/* One connection of a link (links.h), from the end of its handshake to its close.
 *
 * Messages collect in an output buffer, which is written before the loop sleeps. Bulk data waits outside that
 * buffer: entries in a link_queue, and snapshots in a list. Each write adds about 64 KiB of entries and one
 * piece of a snapshot to the buffer. The kernel is told to accept only little data that it cannot send at
 * once (peer_socket_tune). So a heartbeat or a vote waits behind a few pieces at most.
 *
 * Threading: the loop's thread. */
#ifndef WB_RAFT_LINK_STREAM_H
#define WB_RAFT_LINK_STREAM_H

#include <uv.h>

#include "raft/peer/link_queue.h"
#include "raft/peer/peer_socket.h"

enum { LINK_PIECES_IN_FLIGHT = 16 }; /* the most pieces of snapshots that may be unacknowledged */

struct link_stream;

struct link_stream_ops {
    /* Takes the payload of @message. */
    void (*receive)(void *data, uint32_t group, struct raft_message *message);
    /* Is @group still storing the snapshot that it has received? */
    bool (*installing)(void *data, uint32_t group);
    /* The peer has called link_stream_tell_restoring. */
    void (*peer_restores)(void *data);
    /* The peer has called link_stream_tell_busy. May be NULL. */
    void (*peer_is_busy)(void *data);
    /* The stream has closed itself. @why lives until the call returns. */
    void (*broken)(void *data, const char *why);
    /* The current term of @group. Snapshots and entries of earlier terms that still wait are dropped. */
    raft_term (*term)(void *data, uint32_t group);
    /* Append this node's status to @out, or nothing. Called at most once for each tick. May be NULL. */
    void (*write_status)(void *data, struct buf *out);
    /* The answer to link_stream_request_status, borrowed until return. */
    void (*on_status)(void *data, struct bytes status);
    /* The peer has called link_stream_send_opaque; borrowed until return. May be NULL. */
    void (*on_opaque)(void *data, enum link_kind kind, struct bytes body);
};

struct link_stream_config {
    uint32_t group_count; /* a frame of a higher group is malformed */
    unsigned silence_ms;  /* the stream breaks when nothing arrives for this long; equal at both ends */
    const struct link_stream_ops *ops;
    void *data;
    bool peer_supports_parts;
};

/* Takes @socket. */
struct link_stream *link_stream_open(const struct link_stream_config *config, struct peer_socket *socket);

/* For all messages but snapshots, @req->cb fires inside the call: the message was copied, or is lost. A
 * snapshot's payload is borrowed instead. Its callback fires when the peer has installed or dropped the
 * snapshot, or when the stream closes. A group may send only one snapshot at a time. */
void link_stream_send(
    struct link_stream *s, uint32_t group, struct raft_io_send *req, const struct raft_message *message);

/* Is a snapshot arriving on @s, or being installed? */
bool link_stream_receives_snapshot(const struct link_stream *s);
/* Tell the peer that this node is receiving a snapshot, so that the peer hands it no group for now. */
void link_stream_tell_restoring(struct link_stream *s);
/* Send LINK_BUSY at once, unless the socket is full. Calls no callback, so any callback may call this. */
void link_stream_tell_busy(struct link_stream *s);

/* Ask the peer for its status. The answer goes to ops->on_status. */
void link_stream_request_status(struct link_stream *s);

/* @report is copied, or lost if the peer does not read. */
void link_stream_send_opaque(struct link_stream *s, enum link_kind kind, struct bytes body);

/* Write what waits, as far as the socket takes it. Call this in each turn, before the loop sleeps. */
void link_stream_flush(struct link_stream *s);

/* Call this every @tick_ms. The peer's silence is counted in ticks, so that a stall of this process does not
 * count as silence. */
void link_stream_tick(struct link_stream *s, unsigned tick_ms);

/* Write what the socket takes at once, and close. No callback follows the return. The loop frees @s later. */
void link_stream_close(struct link_stream *s);

#endif
