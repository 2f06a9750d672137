/* Decides the probes /caught-up (is this node up to date?) and /settled (may the next node be restarted?).
 * The rules are those of `wbclient ready` (tools/wbclient/admin/node_wait.c), applied to the statuses that
 * this node gets every second.
 *
 * The hard part is whether a follower is up to date. Its own commit index does not tell, because that never
 * exceeds the end of its own log. The leader's current commit index does not tell either, because in a busy
 * cluster a follower is always a little behind it. So each tick notes the leaders' commit indexes as a goal,
 * and a node is up to date if its next status has reached that goal.
 * Pure; times are monotonic. */
#ifndef WB_NODE_SETTLED_H
#define WB_NODE_SETTLED_H

#include "proto/client.pb-c.h"
#include "proto/cluster/cluster_nodes.h"

enum { SETTLED_STATUS_AGE_MAX_MS = 2000 }; /* an older status proves nothing */

/* What this node knows now; all pointers are borrowed. */
struct settled_view {
    const struct cluster_nodes *list;
    unsigned self; /* index into the list */
    uint32_t group_count;
    struct settled_node {
        const Wbrpc__StatusReply *status; /* NULL: not connected, or no status since the node's start */
        uint64_t heard_ms;
    } nodes[LIMIT_NODES]; /* in the order of the list */
    uint64_t now_ms;
};

/* The goals of the last two ticks. A node that has not answered since the newest tick is measured against the
 * previous one. Zero the struct to initialise it. */
struct settled {
    struct settled_goal {
        uint64_t noted_ms;
        uint64_t indexes[LIMIT_GROUPS]; /* 0: the group had no ready leader */
    } newest, previous;
};

/* Note a new goal. Call it before each round of requests for the nodes' statuses. */
void settled_tick(struct settled *s, const struct settled_view *view);
/* Return whether the cluster is settled. If not, append the reason to @why. The reason is public, so it
 * contains no keys, names or addresses. */
bool settled_check(const struct settled *s, const struct settled_view *view, struct buf *why);
/* The same for this node alone: other followers may be away, and groups may be changing their voters. */
bool settled_check_self(const struct settled *s, const struct settled_view *view, struct buf *why);

#endif
