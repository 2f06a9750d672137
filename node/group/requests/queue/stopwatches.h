/* Measures where requests spend their time. The group has one stopwatch for each kind of wait: disk, quorum,
 * database. A request subtracts the stopwatch's reading when its wait begins, and adds the reading when the
 * wait ends. So all requests of a turn share one reading of the clock, and a request that is answered from
 * memory needs none. Pure.
 *
 * The disk's stopwatch runs while the oldest uncommitted log entry is not on this node's disk, and the
 * quorum's from then until that entry commits. A write that waits behind that entry is charged to the same
 * cause. */
#ifndef WB_NODE_STOPWATCHES_H
#define WB_NODE_STOPWATCHES_H

#include "node/group/group.h"

struct stopwatches {
    const struct group_env *env;
    struct latency_waits elapsed;
    struct group_log_progress seen; /* when the stopwatches were last advanced */
    bool fresh;                     /* `elapsed` is up to date; cleared when a turn begins or ends */
};

/* Charge @r for its present state, which it is about to leave for @next. */
void stopwatches_charge(struct stopwatches *s, struct group_request *r, enum request_state next);
/* Add the time since the last call to the stopwatches that ran. */
void stopwatches_advance(struct stopwatches *s);

#endif
