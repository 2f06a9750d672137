/* Waits until a change of a node is complete, or a node is ready. */
#ifndef WB_TOOLS_WBCLIENT_NODE_WAIT_H
#define WB_TOOLS_WBCLIENT_NODE_WAIT_H

#include "proto/limits.h"
#include "tools/wbclient/admin/node_view.h"
#include "tools/wbclient/session.h"

enum { NODE_WAIT_DEFAULT_S = 60, NODE_WAIT_MAX_S = 86400 };

enum node_goal {
    NODE_GOAL_NOTICED, /* the leader of group 0 hears the same nodes as we do */
    NODE_GOAL_LISTED,  /* the list has `version` */
    NODE_GOAL_SETTLED, /* ... and the groups have followed it */
    NODE_GOAL_GONE,    /* ... and it does not have the node */
    NODE_GOAL_READY,
};

struct node_wait {
    enum node_goal goal;
    uint64_t id, version, timeout_ms;
    /* out */
    struct wbcache_status *status;  /* the last one; the caller frees it */
    char why[NODE_VIEW_TEXT_BYTES]; /* what is in the way */
    bool hopeless;
    /* private: each leader's commit index when the node first answered */
    uint64_t indexes[LIMIT_GROUPS];
};

/* Returns whether the goal was reached. Says on standard error what a long wait is for. */
bool node_wait_run(struct session *s, struct node_wait *w);

#endif
