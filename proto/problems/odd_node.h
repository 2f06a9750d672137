/* When replicas of a group differ: which node is the odd one? Pure. */
#ifndef WB_PROTO_PROBLEMS_ODD_NODE_H
#define WB_PROTO_PROBLEMS_ODD_NODE_H

#include <stddef.h>
#include <stdint.h>

/* A node's last comparison of its state with a leader's. */
struct odd_node_report {
    uint64_t node_id;
    uint64_t checked_index; /* 0: none, or the node does not answer */
    uint64_t differs_from;  /* the leader's id; 0: the states were equal */
};

/* Judge the comparison with @leader_id at @index, by the @reports of all @n members. The odd node is the only
 * follower that differs, if a majority has the leader's state; or the leader, if it has several followers
 * and all differ. Returns its id, or 0 when it cannot be told. */
uint64_t odd_node_find(const struct odd_node_report *reports, size_t n, uint64_t index, uint64_t leader_id);

#endif
