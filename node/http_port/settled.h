/* Decides the probe /settled: may the next node be restarted? The rules are those of `wbclient ready`
 * (tools/wbclient/admin/node_wait.c), applied to the statuses that this node gets every second.
 *
 * A follower's commit index ends where its own log ends, so only the leader knows how far behind a follower
 * is. And in a busy cluster a follower is always a little behind. So each tick notes the leaders' commit
 * indexes as a goal, and a node is up to date if its next status has reached that goal.
 * Pure; times are monotonic. */
#ifndef WB_NODE_SETTLED_H
#define WB_NODE_SETTLED_H

#include "proto/client.pb-c.h"
#include "proto/members.h"

enum { SETTLED_STATUS_AGE_MAX_MS = 2000 }; /* an older status proves nothing */

/* What this node knows now; all pointers are borrowed. */
struct settled_view {
    const struct members *list;
    unsigned self; /* index into the list */
    uint32_t group_count;
    struct settled_node {
        const Wbrpc__StatusReply *status; /* has all groups. NULL: none from a process that is connected */
        uint64_t heard_ms;
    } nodes[LIMIT_NODES]; /* in the order of the list */
    uint64_t now_ms;
};

/* Begins zeroed. */
struct settled {
    struct settled_goal {
        uint64_t noted_ms;
        uint64_t indexes[LIMIT_GROUPS]; /* 0: the group had no ready leader */
    } newest, previous;
};

/* Note a new goal. Call it before each round of requests for the nodes' statuses. */
void settled_tick(struct settled *s, const struct settled_view *view);
/* If false, append the reason to @why: a sentence that has no keys, names or addresses. */
bool settled_check(const struct settled *s, const struct settled_view *view, struct buf *why);

#endif
