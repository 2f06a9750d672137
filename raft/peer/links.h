/* A node's links. A link is the one connection between two nodes, for all groups and both directions.
 *
 * Either node dials when there is none, so a node that returns does not wait for the others' next attempt.
 * A new connection replaces the old one, which the peer has evidently lost. A node without a vote waits to
 * be dialed.
 *
 * Only the process at the peer's configured address gets a link: one that runs elsewhere on a copy of the
 * folder would vote a second time. So the dial of a process that has not answered there is closed, and this
 * node dials back. A link ends when another process answers there, or its folder is replaced.
 *
 * Without a connection messages are lost, and Raft sends again. Threading: the loop's thread. */
#ifndef WB_RAFT_LINKS_H
#define WB_RAFT_LINKS_H

#include "raft/peer/link_stream.h"
#include "raft/peer/peer_port.h"

struct links;

/* All of it is borrowed until closed. */
struct links_config {
    uv_loop_t *loop;
    uint64_t node_id;
    uint32_t group_count;
    unsigned election_timeout_ms;
    struct peer_port *port;
    struct roster *roster;
    const struct logger *logger;
    /* As in link_stream_ops; the message has its sender. */
    void (*receive)(void *data, uint32_t group, struct raft_message *message);
    bool (*installing)(void *data, uint32_t group);
    raft_term (*term)(void *data, uint32_t group);
    /* At each tick of @node_id while it gets a snapshot, from whichever node. */
    void (*peer_restores)(void *data, uint64_t node_id);
    void *data;
};

struct links *links_create(const struct links_config *config);
/* Have links to the roster's peers, and no others. A link outlives a change of its peer's address. */
void links_follow_roster(struct links *links);

/* See peer_port_ops. */
void links_on_greeting(struct links *links, uint64_t node_id, const struct greeting *greeting);
void links_on_accepted(struct links *links, const struct handshake_hello *hello, struct peer_socket *socket);

/* The trust has changed. Each link serves until one more dial has replaced it, or has failed. */
void links_renew(struct links *links);

/* Does @node_id run a release without links? See group_transport.h. */
bool links_unsupported_by(struct links *links, uint64_t node_id);
/* NULL: @node_id is connected. Else as peer_port_failure. */
const struct peer_failure *links_failure(struct links *links, uint64_t node_id);
/* See link_stream_send. */
void links_send(
    struct links *links, uint32_t group, struct raft_io_send *req, const struct raft_message *message);
/* See raft_host_flush. */
void links_flush(struct links *links);

/* Nodes may ask each other for their status, whose bytes mean nothing here. See link_stream_ops. */
struct links_status_ops {
    void (*write)(void *data, struct buf *out);
    void (*receive)(void *data, uint64_t node_id, struct bytes status);
};
void links_serve_status(struct links *links, const struct links_status_ops *ops, void *data);
/* After links_serve_status. OK: an answer may follow. UNAVAILABLE: there is no link. INVALID: the peer's
 * release cannot be asked. */
enum status links_request_status(struct links *links, uint64_t node_id);

/* The process_id (see struct greeting) at the other end of the link to @node_id; 0: there is no link. */
uint64_t links_peer_process(struct links *links, uint64_t node_id);

/* Dial, and watch the connections. Call it every @tick_ms. */
void links_tick(struct links *links, unsigned tick_ms);
/* The pause between the starts of two attempts to reach a node that has been gone for @gone_ms. */
uint64_t links_pause_ms(uint64_t gone_ms);

/* After peer_port_detach_roster. Nothing is called after it returns; the loop frees @links. */
void links_close(struct links *links);

#endif
