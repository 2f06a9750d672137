/* Asks other nodes for the list of members before this node starts. The query changes nothing on those
 * nodes. */
#ifndef WB_RAFT_NODES_QUERY_H
#define WB_RAFT_NODES_QUERY_H

#include "raft/roster/stored_nodes.h"
#include "raft/peer/peer_connect.h"

enum { NODES_QUERY_ADDRESSES_MAX = LIMIT_NODES + 1 };

struct cluster_nodes_query {
    /* Set by the caller; pointers are borrowed. */
    struct handshake_self self; /* its `nodes` are not used */
    const struct peer_trust *trust;
    /* The peer ports to ask, as HOST:PORT. The ids of their nodes need not be known. */
    const char *addresses[NODES_QUERY_ADDRESSES_MAX];
    unsigned n_addresses;
    /* What this node knows; the query stores a newer list here, or sets `removed`. */
    struct stored_nodes *copy;

    /* The result for addresses[0]: `error` says why it was not reached. If that is "", `verdict` is its
     * answer. */
    char error[PEER_SETUP_DETAIL_BYTES];
    enum handshake_verdict verdict;
};

/* Ask all addresses at once, and run @loop until each has answered or failed. After the first useful answer,
 * the others get only a fraction of a second more. */
void cluster_nodes_query_run(struct cluster_nodes_query *query, uv_loop_t *loop);

#endif
