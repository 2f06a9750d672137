/* Puts the section `peers` in force, and warns if the peer port is a way round the users' passwords. */
#include "node/process/listen.h"
#include "node/process/node_internal.h"

void node_set_peers(struct node *n, const struct config *config)
{
    raft_host_set_trust(n->raft, &config->peers);
    peer_trust_deinit(&n->peers);
    peer_trust_copy(&n->peers, &config->peers);
    if (config->n_users > 0 && !config->peers.requires_proof &&
        !listen_is_loopback(raft_host_listener(n->raft))) {
        log_warn(n->logger, "peer-port-unprotected",
            "detail=\"the peer port listens beyond loopback and asks for no proof: whoever reaches it can "
            "read and change all keys without a password (docs/peers.md)\"");
    }
}
