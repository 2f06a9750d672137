/* The time of day by the clocks of most nodes. Keys expire by it, so one wrong clock must not move it ahead.
 * Pure; all zeros at first. */
#ifndef WB_RAFT_CLUSTER_CLOCK_H
#define WB_RAFT_CLUSTER_CLOCK_H

#include <stdbool.h>
#include <stdint.h>

#include "proto/limits.h"

/* This node's own clock is used if it is so near: it is known without the delay of a message. */
enum { CLUSTER_CLOCK_TOLERANCE_MS = 2000 };

struct cluster_clock {
    uint64_t node_ids[LIMIT_NODES];
    uint64_t offsets_ms[LIMIT_NODES]; /* the peer's wall clock less this node's monotonic one */
    unsigned n_peers;                 /* whose clocks are known */
};

/* The clock of the peer @node_id showed @wall_ms between the monotonic times @asked_ms and @now_ms. */
void cluster_clock_sample(
    struct cluster_clock *c, uint64_t node_id, uint64_t wall_ms, uint64_t asked_ms, uint64_t now_ms);
void cluster_clock_forget(struct cluster_clock *c, uint64_t node_id);

/* The median of the known clocks; of two in the middle, the earlier. 0: no peer's is known. */
uint64_t cluster_clock_wall_ms(const struct cluster_clock *c, uint64_t own_wall_ms, uint64_t now_ms);

#endif
