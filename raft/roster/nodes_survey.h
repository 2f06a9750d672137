/* Collects the view of the cluster on which the leader of group 0 bases its changes to the list of members.
 * Without a placement each node has a replica of every group, and no message is needed. Under a placement the
 * view comes from the nodes' reports. */
#ifndef WB_RAFT_NODES_SURVEY_H
#define WB_RAFT_NODES_SURVEY_H

#include "proto/cluster/cluster_nodes_change.h"
#include "raft/roster/roster.h"

/* Do not copy this struct: `view` points into `groups`. */
struct nodes_survey {
    struct cluster_nodes_view view;
    struct cluster_nodes_group groups[LIMIT_GROUPS];
};

/* False: this node does not lead group 0, or has not led it for long enough to know which nodes are
 * silent. */
bool nodes_survey_take(const struct roster *roster, struct nodes_survey *out);

#endif
