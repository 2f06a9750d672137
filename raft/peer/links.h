/* A node's links. A link is the single connection between two nodes, for all groups and both directions.
 *
 * Either node dials when there is no link, so a node that returns need not wait for the others' next attempt.
 * A new connection replaces the old one, because the peer would not dial if it still had the old one. A node
 * without a vote makes no periodic attempts, but waits to be dialed.
 *
 * Only the process that answers at the peer's configured address gets a link. A second process that runs
 * elsewhere on a copy of the peer's folder would vote a second time. So a connection from a process that has
 * not answered at that address yet is closed, and this node dials the address itself. A link ends when
 * another process answers at the address, or when the peer's folder is replaced.
 *
 * Without a link messages are lost, and Raft sends them again. Threading: the loop's thread. */
#ifndef WB_RAFT_LINKS_H
#define WB_RAFT_LINKS_H

#include "raft/peer/link_stream.h"
#include "raft/peer/peer_port.h"

struct links;

/* All pointers are borrowed until links_close. */
struct links_config {
    uv_loop_t *loop;
    uint64_t node_id;
    unsigned election_timeout_ms;
    struct peer_port *port;
    struct roster *roster;
    const struct logger *logger;
    /* See link_stream_ops for these three. Here the message has its server_id and server_address set. */
    void (*receive)(void *data, uint32_t group, struct raft_message *message);
    bool (*installing)(void *data, uint32_t group);
    raft_term (*term)(void *data, uint32_t group);
    /* Called about once for each tick while the peer @node_id receives a snapshot, from any node. */
    void (*peer_restores)(void *data, uint64_t node_id);
    /* A peer has called links_tell_busy. */
    void (*peer_is_busy)(void *data);
    /* The peer @node_id has a new link. */
    void (*connected)(void *data, uint64_t node_id);
    /* Called at the end of links_flush, which runs at least once before the loop sleeps. */
    void (*flushed)(void *data);
    void *data;
};

struct links *links_create(const struct links_config *config);
/* Add and drop links, so that there is one for each peer in the roster. A connected link stays when its
 * peer's address changes. */
void links_follow_roster(struct links *links);

/* See peer_port_ops. */
void links_on_greeting(struct links *links, uint64_t node_id);
void links_on_accepted(struct links *links, const struct handshake_hello *hello, struct peer_socket *socket);

/* The trust (peer_trust.h) has changed, so each connected peer is dialed again. The old connection serves
 * until that dial has replaced it, and is closed if the dial fails. */
void links_renew(struct links *links);

/* Why there is no link to @node_id: see peer_port_failure. NULL: the peer is connected. */
const struct peer_failure *links_failure(struct links *links, uint64_t node_id);
/* See link_stream_send. */
void links_send(
    struct links *links, uint32_t group, struct raft_io_send *req, const struct raft_message *message);
/* See roster_ops.send_report. */
void links_send_report(struct links *links, uint64_t node_id, struct bytes report);
/* The leaders of groups exchange the messages of rounds, whose bytes the links only carry. Node 0 stands for
 * all peers. Without a link, the message is dropped. */
typedef void links_on_round(void *data, uint64_t node_id, struct bytes message);
void links_serve_rounds(struct links *links, links_on_round *on_round, void *data);
void links_send_round(struct links *links, uint64_t node_id, struct bytes message);
/* See raft_host_announce_work. */
void links_tell_busy(struct links *links);
/* See raft_host_flush. */
void links_flush(struct links *links);

/* Nodes can ask each other for their status. The links only carry its bytes. See write_status and on_status
 * in link_stream_ops. */
struct links_status_ops {
    void (*write)(void *data, struct buf *out);
    void (*receive)(void *data, uint64_t node_id, struct bytes status);
};
void links_serve_status(struct links *links, const struct links_status_ops *ops, void *data);
/* Ask @node_id for its status; call links_serve_status first. OK: an answer may follow. UNAVAILABLE: there is
 * no link. */
enum status links_request_status(struct links *links, uint64_t node_id);

/* The process_id (see struct greeting) at the other end of the link to @node_id; 0: there is no link. */
uint64_t links_peer_process(struct links *links, uint64_t node_id);

/* Dial the peers without a link, and end connections that are silent. Call this every @tick_ms. */
void links_tick(struct links *links, unsigned tick_ms);
/* The pause between the starts of two attempts to reach a node that has been gone for @gone_ms. */
uint64_t links_pause_ms(uint64_t gone_ms);

/* Call peer_port_detach_roster first. No callback follows the return. The loop frees @links later. */
void links_close(struct links *links);

#endif
