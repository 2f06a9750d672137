/* Before a planned change of leader, the next leader loads the large collections that are in use, so that
 * their commands do not pause. The leader names them in a Preload entry. The next leader then reports that
 * entry's index in its greetings (raft/peer/greeting.h). Pure. */
#ifndef WB_NODE_PRELOAD_H
#define WB_NODE_PRELOAD_H

#include "node/group/collections/collection_loads.h"

struct preload {
    struct collection_loads *loads;
    uint64_t index; /* of the last Preload for this node */
};

/* See group_prepare_transfer and group_prepared_index. */
uint64_t preload_propose(struct preload *p, uint64_t node_id);
uint64_t preload_done_index(const struct preload *p);
void preload_on_applied(struct preload *p, const Wblog__Entry *entry);
/* Drop a follower's collections when it has not become leader in time. */
void preload_turn(struct preload *p);

#endif
