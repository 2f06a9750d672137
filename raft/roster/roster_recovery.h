/* The roster's part in `wbclient recover` (proto/cluster/recovery.h): what it knows of the nodes, and the
 * seeds. */
#ifndef WB_RAFT_ROSTER_RECOVERY_H
#define WB_RAFT_ROSTER_RECOVERY_H

#include "proto/cluster/recovery.h"
#include "raft/roster/roster.h"

/* Fill in all of the zeroed @view that does not come from the database. @own gets the reports of this node.
 * The view borrows them, and the peers' reports until the next one arrives. */
void roster_view_nodes(
    const struct roster *r, struct group_report own[LIMIT_GROUPS], struct recovery_view *view);

/* Append the seed of @group to @out. If its replica set keeps the log, the replica has applied all of it. */
typedef void roster_seed_maker(void *data, const struct roster *r, uint32_t group, struct buf *out);
/* Seed the groups whose replica sets name this node as their seeder. False: call this again in the next turn,
 * as after each new list and each start. Do not call it from inside a callback of libraft. */
bool roster_seed_recovered(struct roster *r, roster_seed_maker *make, void *data);

#endif
