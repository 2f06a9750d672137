/* One connection of a link (links.h), from the end of its handshake to its close.
 *
 * Messages collect in a buffer, which is written before the loop sleeps. Bulk data waits outside that buffer:
 * entries in a link_queue, snapshots one behind the other. Each write takes a piece of both along, and the
 * kernel accepts little that it cannot send (peer_socket_tune). So a heartbeat or a vote waits for a few
 * pieces at most. Threading: the loop's thread. */
#ifndef WB_RAFT_LINK_STREAM_H
#define WB_RAFT_LINK_STREAM_H

#include <uv.h>

#include "raft/peer/link_queue.h"
#include "raft/peer/peer_socket.h"

enum { LINK_PIECES_IN_FLIGHT = 16 }; /* of snapshots, unacknowledged */

struct link_stream;

struct link_stream_ops {
    /* Takes the payload of @message. */
    void (*receive)(void *data, uint32_t group, struct raft_message *message);
    /* Is @group still storing the snapshot that it has received? */
    bool (*installing)(void *data, uint32_t group);
    /* The peer has called link_stream_tell_restoring. */
    void (*peer_restores)(void *data);
    /* The stream has closed itself. @why lives until the call returns. */
    void (*broken)(void *data, const char *why);
    /* The current term of @group. A snapshot of an earlier one is not begun, and entries are dropped. */
    raft_term (*term)(void *data, uint32_t group);
    /* Append this node's status to @out, or nothing. At most once a tick. May be NULL. */
    void (*write_status)(void *data, struct buf *out);
    /* The answer to link_stream_request_status, borrowed until return. */
    void (*on_status)(void *data, struct bytes status);
};

struct link_stream_config {
    uint32_t group_count;
    unsigned silence_ms; /* it breaks when nothing arrives for so long; equal at both ends */
    const struct link_stream_ops *ops;
    void *data;
    bool peer_supports_parts;
};

/* Takes @socket. */
struct link_stream *link_stream_open(const struct link_stream_config *config, struct peer_socket *socket);

/* @req->cb fires inside the call: the message was copied, or is lost. Only a snapshot's payload is borrowed,
 * and its callback waits until the peer is done with it or the stream closes. One at a time for a group. */
void link_stream_send(
    struct link_stream *s, uint32_t group, struct raft_io_send *req, const struct raft_message *message);

/* Is a snapshot arriving on @s, or being installed? */
bool link_stream_receives_snapshot(const struct link_stream *s);
void link_stream_tell_restoring(struct link_stream *s);

void link_stream_request_status(struct link_stream *s);

/* Call it in each turn, before the loop sleeps. */
void link_stream_flush(struct link_stream *s);

/* Call it every @tick_ms. Silence is counted in ticks, so that a stall of this process does not count. */
void link_stream_tick(struct link_stream *s, unsigned tick_ms);

/* Write what the socket takes at once, and close. Nothing is called after it returns; the loop frees @s. */
void link_stream_close(struct link_stream *s);

#endif
