/* The planner: it decides which nodes hold and lead each group, and when a group splits. The leader of
 * group 0 runs it, and proposes each list that it makes. Pure. */
#ifndef WB_PROTO_PLACEMENT_H
#define WB_PROTO_PLACEMENT_H

#include "proto/cluster/cluster_nodes_change.h"

/* What the planner remembers between calls, to space its changes. Begins as zero. */
struct placement_pace {
    uint64_t split_ms, home_ms; /* when it last asked for a split, and last gave a group a new home */
};

/* False: placement_advance has nothing to do, whatever the view. The exception is a split that took place
 * after the list had withdrawn its request: also call placement_advance if more groups exist than @m has
 * replica sets. Without a placement, this is cluster_nodes_in_transition. With one it takes microseconds for
 * a dozen nodes, but up to milliseconds at the limits: keep the result until the list changes. */
bool placement_in_transition(const struct cluster_nodes *m);
/* The split of a single group ends transactions over several slots for ever. Unless the operator has forced
 * it, that split waits while any node sees such clients (@cross_slot). Does it wait now? */
bool placement_awaits_clients(const struct placement *placement, bool cross_slot);
/* Make the next change that needs no operator. Returns true, with the new list in *@next, if one is due;
 * otherwise *@next is undefined. @next must not be @m. @now_ms is monotonic. Without a placement, this is
 * cluster_nodes_advance. */
bool placement_advance(const struct cluster_nodes *m, const struct cluster_nodes_view *view,
    struct placement_pace *pace, uint64_t now_ms, struct cluster_nodes *next);

/* For cluster_nodes_change: give @m, which has no placement and at least @replicas UP nodes, a replica set of
 * @version for each group of @view. */
void placement_begin(
    struct cluster_nodes *m, const struct cluster_nodes_view *view, unsigned replicas, uint64_t version);

/* Give the next group, which has split off, a replica set of the version of @next. */
void placement_count_offshoot(struct cluster_nodes *next);

/* Write what @m still has to do, such as "6 of 12 groups; group 0 is splitting". Returns false, and writes
 * "", if there is nothing. */
bool placement_describe(const struct cluster_nodes *m, char text[LIMIT_REFUSAL_BYTES]);

/* What the planner will do, and how the cluster will look then. Only nodes that are UP by then count. */
struct placement_forecast {
    unsigned splits;
    unsigned moves; /* replicas that are copied to another node */
    unsigned nodes, zones;
    unsigned holds_least, holds_most, leads_least, leads_most; /* groups of one node */
    unsigned slots_most;                                       /* that one node holds, of SLOT_COUNT */
};

/* Run the planner to its end, as after a NODES_SCALE with @groups and @replicas (0: as it is), with all
 * nodes joined and healthy. @born is the number of groups if @m has no placement. False: that change would be
 * refused. Allocates, and takes about a second at the limits. */
bool placement_forecast(const struct cluster_nodes *m, uint32_t born, uint32_t groups, unsigned replicas,
    struct placement_forecast *out);

#endif
