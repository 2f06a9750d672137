/* The nodes' statuses, combined for the whole cluster. */
#ifndef WB_TOOLS_WBCLIENT_STATUS_VIEW_H
#define WB_TOOLS_WBCLIENT_STATUS_VIEW_H

#include <jansson.h>

#include "rpc/client/wbcache.h"

/* A group's status, and the node that reported it. */
struct view {
    const struct wbcache_node_status *node;
    const struct wbcache_group_status *group; /* NULL: there is no leader */
};
/* The status of @group from its leader. If several nodes claim to lead, the newest term counts: an old
 * leader may not know yet that it was replaced. */
struct view status_leader(const struct wbcache_status *status, uint32_t group);
/* The cluster's number of groups: the highest that a node knows. 0 if no node answered. */
uint32_t status_group_count(const struct wbcache_status *status);
/* How many groups have a leader that serves clients. */
uint32_t status_ready_groups(const struct wbcache_status *status);
/* The number of applied log entries that PostgreSQL does not have yet. */
uint64_t status_lag(const struct wbcache_group_status *g);
/* What an operator should know or do about the group's last database error; "" if there is no advice for that
 * class of error. */
const char *status_advice(const struct wbcache_group_status *g);
/* The details of the replica of @group on status->nodes[@node]; NULL when it reported none. */
const struct wbcache_group_details *status_replica(
    const struct wbcache_status *status, size_t node, uint32_t group);
/* How many groups @node, an element of status->nodes, has a replica of. */
uint32_t status_groups_held(const struct wbcache_status *status, const struct wbcache_node_status *node);
/* The width of a column with the nodes' client addresses. */
int status_address_width(const struct wbcache_status *status);
/* The number of dirty keys of @group that the flush has set aside because their rows are locked. 0 if the
 * group has no leader. */
uint64_t status_set_aside(const struct wbcache_status *status, uint32_t group);
/* The state of upgrades, from the leader of group 0. NULL if there is no leader, or the leader is too old to
 * report it. */
const struct wbcache_upgrade_status *status_upgrade(const struct wbcache_status *status);

/* ---- status_json.c ---- */

/* The whole status, or the flush settings, as a JSON object that the caller releases. */
json_t *status_json(const struct wbcache_status *status);
json_t *settings_json(const struct wbcache_flush_settings *settings);
void json_set_u64(json_t *object, const char *name, uint64_t value);

/* The counts of table wb.dropped: the highest that any node has read in the last seconds. */
struct dropped_counts {
    bool known;
    uint64_t dropped, in_doubt;
};
struct dropped_counts status_dropped(const struct wbcache_status *status);

#endif
