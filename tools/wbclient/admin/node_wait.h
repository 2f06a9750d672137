/* Polls the cluster's status until a change of the member list is complete, or a node is ready. */
#ifndef WB_TOOLS_WBCLIENT_NODE_WAIT_H
#define WB_TOOLS_WBCLIENT_NODE_WAIT_H

#include "proto/limits.h"
#include "tools/wbclient/admin/node_view.h"
#include "tools/wbclient/session.h"

enum { NODE_WAIT_DEFAULT_S = 60, NODE_WAIT_MAX_S = 86400 };

enum node_goal {
    NODE_GOAL_NOTICED, /* the leader of group 0 is in contact with exactly the nodes that answer us */
    NODE_GOAL_LISTED,  /* the member list has reached `version` */
    NODE_GOAL_SETTLED, /* LISTED, and every group has the voters that the list names */
    NODE_GOAL_GONE,    /* SETTLED, and node `id` is no longer in the list */
    NODE_GOAL_READY,   /* node `id` and all voters are up to date in every group */
};

struct node_wait {
    enum node_goal goal;
    uint64_t id, version, timeout_ms;
    /* out */
    struct wbcache_status *status;  /* the last status; the caller frees it */
    char why[NODE_VIEW_TEXT_BYTES]; /* why the goal has not been reached */
    bool hopeless;                  /* waiting cannot help: the node is not in the cluster */
    /* Private: each leader's commit index when node `id` first answered. A node is up to date once it has
     * applied this index. The current commit index would be a moving target under load. */
    uint64_t indexes[LIMIT_GROUPS];
};

/* Wait, and return whether the goal was reached. During a long wait, prints the obstacle on standard
 * error. */
bool node_wait_run(struct session *s, struct node_wait *w);

#endif
