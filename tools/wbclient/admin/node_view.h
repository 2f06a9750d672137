/* Questions about the member list and the voters, answered from the cluster's status. */
#ifndef WB_TOOLS_WBCLIENT_NODE_VIEW_H
#define WB_TOOLS_WBCLIENT_NODE_VIEW_H

#include "proto/cluster/cluster_nodes.h"
#include "tools/wbclient/admin/status_view.h"

enum { NODE_VIEW_TEXT_BYTES = 640 };

bool node_ids_have(struct wbcache_node_ids set, uint64_t id);
/* The newest member list, which the caller frees; NULL if the nodes are too old to have one. */
struct cluster_nodes *node_view_list(const struct wbcache_status *status);
/* The entry of node @id in the member list, or NULL. */
const struct wbcache_member *node_view_member(const struct wbcache_status *status, uint64_t id);
bool node_view_is_joining(const struct wbcache_status *status, uint64_t id);
/* The status of node @id, or NULL if the node did not answer. */
const struct wbcache_node_status *node_view_answer(const struct wbcache_status *status, uint64_t id);
/* The details of @group as its leader reports them, or NULL if the group has no ready leader. */
const struct wbcache_group_details *node_view_leader(const struct wbcache_status *status, uint32_t group);
/* The number of groups in which node @id votes. Each group's voters are taken from the replica with the
 * highest commit index. */
uint32_t node_view_votes(const struct wbcache_status *status, uint64_t id);
/* Whether the list gives node @id a replica of @group, and of how many groups it does. */
bool node_view_holds(const struct wbcache_status *status, uint64_t id, uint32_t group);
uint32_t node_view_held_groups(const struct wbcache_status *status, uint64_t id);
/* "voter" if node @id votes in any group, else "standby". */
const char *node_view_role(const struct wbcache_status *status, uint64_t id);
/* Whether every group has a ready leader and exactly the voters that the member list names. If not, @why
 * describes the first obstacle. */
bool node_view_settled(const struct wbcache_status *status, char why[NODE_VIEW_TEXT_BYTES]);
/* Whether the cluster is settled, and its placement has no split or move left to do. If not, @why describes
 * the progress and its first obstacle. */
bool node_view_scaled(const struct wbcache_status *status, char why[NODE_VIEW_TEXT_BYTES]);

#endif
