/* Collects the view of the cluster on which the leader of group 0 bases its changes to the list of members.
 * Without a placement each node has a replica of every group, and no message is needed. Under a placement the
 * view comes from the nodes' reports. */
#ifndef WB_RAFT_MEMBER_SURVEY_H
#define WB_RAFT_MEMBER_SURVEY_H

#include "proto/cluster/members_change.h"
#include "raft/members/roster.h"

/* Do not copy this struct: `view` points into `groups`. */
struct member_survey {
    struct members_view view;
    struct members_group groups[LIMIT_GROUPS];
};

/* False: this node does not lead group 0, or has not led it for long enough to know which nodes are
 * silent. */
bool member_survey_take(const struct roster *roster, struct member_survey *out);

#endif
