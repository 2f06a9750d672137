/* The copy of the list of members that a data folder keeps outside its logs. The list itself is replicated in
 * group 0, but a node needs its peers' addresses before it can apply any entry. Pure. The file's format:
 *
 *   hash of the rest (8 bytes), cluster tag (8), removed (1), the list as members_encode writes it, if any */
#ifndef WB_RAFT_MEMBERS_COPY_H
#define WB_RAFT_MEMBERS_COPY_H

#include "proto/cluster/members.h"

enum {
    MEMBERS_COPY_HEAD_BYTES = 17,
    MEMBERS_COPY_BYTES_MAX = MEMBERS_COPY_HEAD_BYTES + MEMBERS_ENCODED_BYTES_MAX,
};

struct members_copy {
    /* A part of the cluster's id; 0: not known yet. Lists are accepted only from nodes with the same tag. So
     * a leftover node of an earlier cluster with the same name and addresses cannot pass its list on to this
     * one. */
    uint64_t cluster_tag;
    bool removed;           /* this node was removed from the cluster */
    struct members members; /* the newest committed list that this node has seen; version 0 is not stored */
};

void members_copy_encode(const struct members_copy *copy, struct buf *out);
/* False: @input is damaged. */
bool members_copy_parse(struct bytes input, struct members_copy *out);

#endif
