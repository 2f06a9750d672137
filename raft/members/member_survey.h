/* The view of the cluster from which the leader of group 0 changes the list of nodes. It asks nobody: each
 * node has a replica of each group. */
#ifndef WB_RAFT_MEMBER_SURVEY_H
#define WB_RAFT_MEMBER_SURVEY_H

#include "proto/members_change.h"
#include "raft/members/roster.h"

/* Not to be copied: `view` points into it. */
struct member_survey {
    struct members_view view;
    struct members_group groups[LIMIT_GROUPS];
};

/* False: this node does not lead group 0, or not for long enough to know who is silent. */
bool member_survey_take(const struct roster *roster, struct member_survey *out);

#endif
