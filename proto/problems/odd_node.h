/* When the replicas of a group have different states, find the node whose state is wrong: the odd node.
 * Pure. */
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

/* Judge the comparison with @leader_id at @index from the @reports of all @n members. A follower is odd if it
 * alone differs and a majority has the leader's state. The leader is odd if it has several followers and all
 * of them differ. Returns the odd node's id, or 0 if neither case holds. */
uint64_t odd_node_find(const struct odd_node_report *reports, size_t n, uint64_t index, uint64_t leader_id);

#endif
