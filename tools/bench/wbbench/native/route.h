/* The load's view of the cluster: the known nodes, and the leader of each group. Pure. */
#ifndef WB_TOOLS_WBBENCH_ROUTE_H
#define WB_TOOLS_WBBENCH_ROUTE_H

#include "proto/client.pb-c.h"
#include "tools/bench/wbbench/node_list.h"

enum { ROUTE_NONE = NODE_NONE };

struct route {
    struct node_list nodes;
    uint32_t group_count; /* 0: no topology yet */
    uint32_t groups_at_birth;
    int8_t leaders[LIMIT_GROUPS]; /* an index in nodes, or ROUTE_NONE */
};

/* Start with the nodes in @cluster and no leaders. Returns false if node_list_init refuses the list. */
bool route_init(struct route *r, const char *cluster);
/* Record the leaders in a topology reply. Returns false if the reply's number of groups is invalid, or if its
 * number at birth differs from an earlier reply's. */
bool route_learn(struct route *r, const Wbrpc__TopologyReply *reply);
/* A node has said that there are @group_count groups. A new group is assumed to have its parent's leader. */
void route_grow(struct route *r, uint32_t group_count);
/* The group of @key. route_learn must have succeeded before. */
uint32_t route_group(const struct route *r, struct bytes key);
/* Mark the leader as unknown in every group that @node leads. Call it when @node cannot be reached. */
void route_forget_node(struct route *r, int node);

#endif
