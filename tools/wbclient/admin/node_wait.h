/* Polls the cluster's status until a change of the member list is complete, or a node is ready. */
#ifndef WB_TOOLS_WBCLIENT_NODE_WAIT_H
#define WB_TOOLS_WBCLIENT_NODE_WAIT_H

#include "proto/cluster/cluster_nodes_change.h"
#include "tools/wbclient/admin/node_view.h"
#include "tools/wbclient/session.h"

enum { NODE_WAIT_DEFAULT_S = 60, NODE_WAIT_MAX_S = 86400 };

enum node_goal {
    NODE_GOAL_NOTICED, /* the leader of group 0 is in contact with exactly the nodes that answer us */
    NODE_GOAL_LISTED,  /* the member list has reached `version` */
    NODE_GOAL_DRAINED, /* LISTED; groups have the voters that it names, or the nodes `ids` hold no group */
    NODE_GOAL_GONE,    /* DRAINED, and the nodes `ids` are no longer in the list */
    NODE_GOAL_SCALED,  /* LISTED; groups have the voters that it names, and no split or move is left */
    NODE_GOAL_SERVING, /* LISTED; each group has a leader that flushes */
    NODE_GOAL_READY,   /* the nodes `ids` and all voters are up to date in every group that they hold */
};

struct node_wait {
    enum node_goal goal;
    struct node_ids ids;
    uint64_t version;
    /* 0: NODE_WAIT_DEFAULT_S. Under a placement that time begins again with each new list, because each step
     * of a split or move makes one. */
    uint64_t timeout_ms;
    /* out */
    struct wbcache_status *status;  /* the last status; the caller frees it */
    char why[NODE_VIEW_TEXT_BYTES]; /* why the goal has not been reached */
    bool hopeless;                  /* waiting cannot help: a node is unknown, or scaling is paused */
    /* Private: each leader's commit index when an awaited node first answered. A node is up to date once it
     * has applied this index. The current commit index would be a moving target under load. */
    uint64_t indexes[LIMIT_GROUPS];
};

/* If @args begin with --timeout SECONDS or --no-wait, and @w has neither yet, store that in @w. Returns the
 * number of words that the option takes up, or 0. */
size_t node_wait_option(const struct bytes *args, size_t n, struct node_wait *w);
/* Wait, and return whether the goal was reached. During a long wait, prints the obstacle on standard
 * error. */
bool node_wait_run(struct session *s, struct node_wait *w);
/* Like node_wait_run, after a change of the list. Returns an exit code; a failure has been printed. */
int node_wait_for_change(struct session *s, struct node_wait *w);
/* Print that a change of the list has failed with @code. Returns the exit code. */
int node_wait_report_failed_change(struct session *s, int code);

#endif
