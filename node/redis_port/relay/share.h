/* Gives the scripts of plain clients to all nodes. A pool behind a load balancer loads a script on one
 * connection and calls it on another, and no client expects to load it again after a failover.
 *
 * A front sends each script that is new to it to all peers, ahead of the command on the same connection. It
 * sends all its shared scripts again on each new relay connection, for a peer that has restarted. */
#ifndef WB_NODE_REDIS_PORT_SHARE_H
#define WB_NODE_REDIS_PORT_SHARE_H

#include "node/redis_port/context.h"
#include "node/redis_port/relay/message.h"

/* Zero it, and set the first three fields. */
struct redis_share {
    struct redis_context *context;
    relay_send_function *send;
    void *data;
    uint64_t peers[LIMIT_NODES]; /* the nodes to which a relay connection is open */
    unsigned n_peers;
};

void redis_share_on_opened(struct redis_share *share, uint64_t node_id);
void redis_share_on_closed(struct redis_share *share, uint64_t node_id);
/* If the command has the text of a script, store and share it. */
void redis_share_script(
    struct redis_share *share, const struct redis_command *command, const struct bytes *args);
/* Tell the peers that a client has sent SCRIPT FLUSH. */
void redis_share_flush(struct redis_share *share);
/* Handle a peer's RELAY_SCRIPT or RELAY_SCRIPT_FLUSH. */
void redis_share_receive(struct redis_share *share, const struct relay_message *m);

#endif
