/* The cluster as clients of Redis Cluster see it: each slot has a master, and every other node is a replica
 * of one master. CLUSTER SLOTS, SHARDS and NODES all use these functions, so that they agree.
 *
 * A node that leads groups is the master of their slots. Nodes that lead no group are shown as replicas,
 * assigned to the masters in rotation, although every node really follows all groups. During an election the
 * slots of a group stay with its last leader, so every slot always has a master. Under a placement a node is
 * the replica only of a master whose groups it all holds; if there is none, it is a master without slots.
 *
 * Clients list keys by asking all masters that they know, and learn of a new master only through MOVED. So a
 * restarted node that is about to get its group back is shown as a master in advance. A master needs at least
 * one slot, so the node is shown with one slot of that group, the "advance slot", and redirects commands for
 * that slot to the real leader. There are no advance slots under a placement. Pure. */
#ifndef WB_NODE_REDIS_CLUSTER_VIEW_H
#define WB_NODE_REDIS_CLUSTER_VIEW_H

#include "node/redis_port/commands/local/node_view.h"

/* Write the NUL-terminated id under which Redis clients know a node. The id depends only on the cluster's
 * name and @node_id, so all nodes agree on it and it never changes. */
void cluster_view_node_id(const char *cluster_name, uint64_t node_id, char out[REDIS_NODE_ID_CHARS + 1]);

/* Adjacent slots with the same master. */
struct cluster_range {
    unsigned master; /* index into view->nodes */
    uint16_t first, last;
};

enum { CLUSTER_RANGES_MAX = LIMIT_GROUPS + 2 * LIMIT_NODES };

/* Return the advance slot of @node, or -1 if the node is not shown as a master in advance. */
int cluster_view_advance_slot(const struct redis_node_view *view, unsigned node);
/* List all slots in order. @out has room for CLUSTER_RANGES_MAX ranges. Returns their number. */
unsigned cluster_view_ranges(const struct redis_node_view *view, struct cluster_range *out);
/* By index into view->nodes. */
struct cluster_roles {
    unsigned master[LIMIT_NODES]; /* the node itself if it is a master */
    unsigned led[LIMIT_NODES];    /* how many groups the node leads */
    bool has_slots[LIMIT_NODES];
};

void cluster_view_roles(const struct redis_node_view *view, struct cluster_roles *out);
/* Return the master of @node. This takes as long as cluster_view_roles. */
unsigned cluster_view_master(const struct redis_node_view *view, unsigned node);
/* Return the node with this id (in lower case), or n_nodes. */
unsigned cluster_view_find(const struct redis_node_view *view, struct bytes id);
/* Return whether this node reaches a majority of the voters, counting itself. */
bool cluster_view_majority(const struct redis_node_view *view);

/* ---- Whose keys a node lists ---- */

/* Of indexes into redis_node_view.nodes. */
struct node_set {
    uint8_t bits[LIMIT_NODES / 8];
};

static inline void node_set_add(struct node_set *set, unsigned node)
{
    set->bits[node / 8] |= (uint8_t)(1U << node % 8);
}

static inline bool node_set_has(const struct node_set *set, unsigned node)
{
    return (set->bits[node / 8] >> node % 8 & 1) != 0;
}

/* What a client is believed to know: the cluster as it was when the client connected or last asked for the
 * slot map, and the nodes that MOVED has sent it to since. */
struct client_map {
    struct node_set masters; /* the nodes that the client knows as masters of slots */
    struct group_set here;   /* the groups that the client believes this node to lead */
    uint32_t groups;         /* how many groups there were when `here` was set */
};

struct client_map cluster_view_client_map(const struct redis_node_view *view);
bool cluster_view_holds(const struct redis_node_view *view, unsigned node, uint32_t group);
/* Return whether SCAN, KEYS, DBSIZE and RANDOMKEY on this node cover @group. A master covers the groups that
 * it leads, and after READONLY a replica covers those of its master. With only one group, every node that
 * holds the group covers it, because a client may still take a former leader for the master. */
bool cluster_view_shows(const struct redis_node_view *view, uint32_t group, bool readonly);
/* Return whether the client with @map still expects the keys of @group from this node: the group was led
 * here, and has moved to a node that the client does not know as a master and so would not ask. */
bool cluster_view_expected_here(
    const struct redis_node_view *view, const struct client_map *map, uint32_t group);

#endif
