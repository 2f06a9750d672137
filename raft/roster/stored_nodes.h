/* The list of nodes as a data folder stores it, outside its logs. The list itself is replicated in
 * group 0, but a node needs its peers' addresses before it can apply any entry. Pure. The file's format:
 *
 *   hash of the rest (8 bytes), cluster tag (8), removed (1), the list as cluster_nodes_encode writes it, if
 * any */
#ifndef WB_RAFT_STORED_NODES_H
#define WB_RAFT_STORED_NODES_H

#include "proto/cluster/cluster_nodes.h"

enum {
    STORED_NODES_HEAD_BYTES = 17,
    STORED_NODES_BYTES_MAX = STORED_NODES_HEAD_BYTES + NODES_ENCODED_BYTES_MAX,
};

struct stored_nodes {
    /* A part of the cluster's id; 0: not known yet. Lists are accepted only from nodes with the same tag. So
     * a leftover node of an earlier cluster with the same name and addresses cannot pass its list on to this
     * one. */
    uint64_t cluster_tag;
    bool removed; /* this node was removed from the cluster */
    struct cluster_nodes
        members; /* the newest committed list that this node has seen; version 0 is not stored */
};

void stored_nodes_encode(const struct stored_nodes *copy, struct buf *out);
/* False: @input is damaged. */
bool stored_nodes_parse(struct bytes input, struct stored_nodes *out);

#endif
