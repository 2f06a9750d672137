/* What a status says about the list of nodes, and about who votes. */
#ifndef WB_TOOLS_WBCLIENT_NODE_VIEW_H
#define WB_TOOLS_WBCLIENT_NODE_VIEW_H

#include "tools/wbclient/admin/status_view.h"

enum { NODE_VIEW_TEXT_BYTES = 200 };

bool node_ids_have(struct wbcache_node_ids set, uint64_t id);
/* NULL: node @id is not listed. */
const struct wbcache_member *node_view_member(const struct wbcache_status *status, uint64_t id);
bool node_view_is_joining(const struct wbcache_status *status, uint64_t id);
/* NULL: node @id did not answer. */
const struct wbcache_node_status *node_view_answer(const struct wbcache_status *status, uint64_t id);
/* The details of @group from its leader; NULL: it has no ready one. */
const struct wbcache_group_details *node_view_leader(const struct wbcache_status *status, uint32_t group);
/* In how many groups node @id votes, as their most advanced replicas say. */
uint32_t node_view_votes(const struct wbcache_status *status, uint64_t id);
/* "voter" if it votes anywhere, else "standby". */
const char *node_view_role(const struct wbcache_status *status, uint64_t id);
/* Has every group the voters that the list names? If not, @why names the first obstacle. */
bool node_view_settled(const struct wbcache_status *status, char why[NODE_VIEW_TEXT_BYTES]);

#endif
