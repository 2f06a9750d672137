/* The cluster's time of day: the median of the nodes' wall clocks. Keys expire by this time, so a single
 * wrong clock must not be able to move it forward. Pure. A zeroed struct is ready for use. */
#ifndef WB_RAFT_CLUSTER_CLOCK_H
#define WB_RAFT_CLUSTER_CLOCK_H

#include <stdbool.h>
#include <stdint.h>

#include "proto/limits.h"

/* Use the local clock if it is within this distance of the median. The local clock is more exact, because it
 * is read without the delay of a message. */
enum { CLUSTER_CLOCK_TOLERANCE_MS = 2000 };

struct cluster_clock {
    uint64_t node_ids[LIMIT_NODES];
    uint64_t offsets_ms[LIMIT_NODES]; /* the peer's wall clock minus this node's monotonic clock */
    unsigned n_peers;                 /* the number of peers whose clocks are known */
};

/* The clock of the peer @node_id showed @wall_ms between the monotonic times @asked_ms and @now_ms. */
void cluster_clock_sample(
    struct cluster_clock *c, uint64_t node_id, uint64_t wall_ms, uint64_t asked_ms, uint64_t now_ms);
void cluster_clock_forget(struct cluster_clock *c, uint64_t node_id);

/* The median of the known clocks, or @own_wall_ms if that is within the tolerance. With an even number of
 * clocks, the earlier of the two in the middle is the median. 0: no peer's clock is known. */
uint64_t cluster_clock_wall_ms(const struct cluster_clock *c, uint64_t own_wall_ms, uint64_t now_ms);

#endif
