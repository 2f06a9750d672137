/* Decides when the move of a group has ended, so that the nodes which have left it may delete their replicas.
 * Pure. */
#ifndef WB_RAFT_MOVE_END_H
#define WB_RAFT_MOVE_END_H

#include "proto/cluster/report.h"

/* What one node says of its replica; all zero if it says nothing. */
struct surveyed_replica {
    struct group_report report;
    uint64_t list_version;
};

/* @leader has applied its configuration. @replicas are those of replica set->nodes, in that order.
 *
 * The leader's word alone is not enough. It may have been deposed by a leader that has gone on changing the
 * configuration. And if it dies, the next leader goes by its own list: with an older one, it would bring a
 * leaving node back just while that node deletes its log. */
bool move_may_end(const struct replica_set *set, const struct group_report *leader,
    const struct surveyed_replica *replicas);

#endif
