/* The groups of one node, and what they share: the turn, the search for expired rows, the key filter, and the
 * watch. Pure.
 *
 * A turn visits only the groups that are awake. A group sleeps while it has no request, and its flush is off
 * (on a follower) or resting (idle, without a connection). It wakes with any call or event, and at the time
 * that its last turn asked for. It also wakes once a second, so that work that failed without setting a time
 * for its retry is tried again, unless the node does not hold it. */
#ifndef WB_NODE_GROUP_HOST_H
#define WB_NODE_GROUP_HOST_H

#include "node/group/database/change_watch.h"
#include "node/group/database/expiry.h"
#include "node/group/database/key_scan.h"
#include "node/group/group.h"

/* All is private but `memory`, `key_scan`, `watch` and `siblings.servers`. */
struct group_host {
    struct group *groups[LIMIT_GROUPS];
    struct group_siblings siblings;
    struct expiry_search expiry_search;
    struct key_scan key_scan;
    struct change_watch watch;
    uint64_t memory; /* the sum of group_memory, as of each group's last turn */
    void (*turned)(void *data, uint32_t group, uint64_t now_ms);
    void *data;
    uint64_t wake_ms;         /* no sleeping group is due before this time */
    uint64_t servers_changes; /* of siblings.servers, when all groups were last woken for it */
};

/* @turned (may be NULL) is called after each turn of a group. */
void group_host_init(
    struct group_host *host, void (*turned)(void *data, uint32_t group, uint64_t now_ms), void *data);
void group_host_deinit(struct group_host *host);
/* Add each group that is known to exist, in their order, outside a turn. The host does not own them. After
 * one group is destroyed, the others must not be used, only destroyed. */
void group_host_add(struct group_host *host, struct group *group);
/* As group_turn, for all groups. */
uint64_t group_host_turn(struct group_host *host, uint64_t now_ms, uint64_t wall_ms);
void group_host_wake_all(struct group_host *host);
/* As group_invalidate_key, for the group that has @key on this node. */
void group_host_invalidate_key(struct group_host *host, struct bytes key);
/* @node_id, which may be this node, has passed @message to group_env.send_round. */
void group_host_on_round(struct group_host *host, uint64_t node_id, struct bytes message);

#endif
