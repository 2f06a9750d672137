/* The list of a cluster's nodes: their ids, their addresses, and which of them should vote. Which nodes
 * really vote is decided by each group's Raft configuration. Each leader changes that configuration step by
 * step until it matches this list: nodes marked `voter` as voters, the other listed nodes as standbys, and
 * nobody else.
 *
 *   add --> JOINING --(has caught up)--> UP <-- drain, undrain --> DRAINED
 *              |                          \------- remove ---------/
 *              | remove                              v
 *              +------------> gone <--(votes nowhere)-- LEAVING      replace: a dead node is gone at once
 *
 * At first each node holds every group. From the first `wbclient scale` on, the list also has a placement,
 * which names the nodes of each group; `voter` then only says that a node is UP.
 *
 * The list is replicated state of group 0. cluster_nodes_change.h has the rules for changes. A struct
 * cluster_nodes owns no memory, and can be copied by assignment. Pure. */
#ifndef WB_PROTO_NODES_H
#define WB_PROTO_NODES_H

#include "proto/base/buf.h"
#include "proto/limits.h"

enum cluster_node_state { NODE_JOINING, NODE_UP, NODE_DRAINED, NODE_LEAVING };

enum {
    CLUSTER_NODE_ADDRESS_BYTES = LIMIT_ADDRESS_BYTES + 1,
    NODES_GONE_MAX = 64,
    NODE_ZONE_BYTES = 64,
    NODES_ENCODED_BYTES_MAX = 160 * 1024,
};

struct cluster_node {
    uint64_t id; /* 1 to UINT32_MAX */
    enum cluster_node_state state;
    bool voter; /* the node should vote; only an UP node can */
    char peer[CLUSTER_NODE_ADDRESS_BYTES];
    char client[CLUSTER_NODE_ADDRESS_BYTES];
    char redis[CLUSTER_NODE_ADDRESS_BYTES]; /* "" if the cluster has no Redis ports */
    char zone[NODE_ZONE_BYTES];             /* "": the host of `peer`; see cluster_node_same_zone */
};

/* A place in a group's log. Of two places the one with the higher term is later, then that with the higher
 * index. */
struct log_floor {
    uint64_t term, index;
};

static inline bool log_floor_is_below(struct log_floor a, struct log_floor b)
{
    return a.term != b.term ? a.term < b.term : a.index < b.index;
}

/* The nodes that hold one group. A node that the replica set does not name deletes its replica. */
struct replica_set {
    /* The first n_voters should vote, and nodes[0], the home, should lead. The others are leaving the group,
     * and may still vote. A removed node stays here until the planner has replaced it. */
    uint32_t nodes[LIMIT_REPLICAS];
    unsigned n_voters, n_nodes;
    bool moving;      /* the group's configuration may differ from the voters; always set if nodes leave */
    uint64_t version; /* of the list that last changed the set of voters, or made the replica set */
    /* A committed entry from the end of the last move; zero: no move has ended. Nodes that left the group
     * have forgotten their votes and entries from before it, so only logs that reach it can be elected. */
    struct log_floor floor;
    /* Not 0: the group has lost its majority, and this node gives it a new log at the floor (recovery.h). The
     * end of the move clears both fields. */
    uint32_t seeder;
    bool keeps_log; /* the new log continues that of the seeder; else it begins without keys */
};

struct placement {
    unsigned replicas;       /* voters of each group: 3 or 5. 0: none; see cluster_nodes_are_recovering */
    uint32_t born;           /* the number of groups at the cluster's birth */
    uint32_t n_replica_sets; /* the groups that the list has counted */
    uint32_t groups_wanted;  /* by the operator; n_replica_sets can be higher */
    bool splitting;          /* the group slot_origin(born, n_replica_sets) should split now */
    bool paused;             /* an operator has stopped splits, and moves for balance */
    bool guarded;            /* see placement_awaits_clients */
    /* From the fence rows, for a seeder that has no log at all. Zero until the first recovery. */
    uint8_t cluster_id[CLUSTER_ID_BYTES];
    uint64_t version_base;
    struct replica_set replica_sets[LIMIT_GROUPS];
};

/* More than 100 KiB: keep it off small stacks. */
struct cluster_nodes {
    uint64_t version;                       /* rises by 1 with each change; 0: from a configuration file */
    struct cluster_node nodes[LIMIT_NODES]; /* sorted by id */
    unsigned n_nodes;
    /* Removed ids, which are never used again. Only the highest ones are kept, in ascending order. In
     * addition, every id up to gone_floor counts as removed unless it is in `nodes`. */
    uint32_t gone[NODES_GONE_MAX];
    unsigned n_gone;
    uint32_t gone_floor;
    struct placement placement;
};

/* Add a node as an UP voter, like the nodes of a configuration file. @m must be initialised (zero is an empty
 * list), have room, and not contain @id. @redis may be NULL. */
struct cluster_node *cluster_nodes_insert(
    struct cluster_nodes *m, uint64_t id, const char *peer, const char *client, const char *redis);
/* Take the listed node @id out, and remember that it is gone. */
void cluster_nodes_erase(struct cluster_nodes *m, uint64_t id);

/* NULL if @id is not listed. */
const struct cluster_node *cluster_nodes_find(const struct cluster_nodes *m, uint64_t id);
/* Was @id removed? If an id is neither listed nor removed, a newer list may have added it. */
bool cluster_nodes_is_gone(const struct cluster_nodes *m, uint64_t id);
/* An id above all that were ever used. */
uint64_t cluster_nodes_next_id(const struct cluster_nodes *m);
/* Get the ids of the nodes that should vote, in ascending order, and return their number. From version 1 of
 * the list on there are 3 or 5, but fewer while fewer than 3 nodes are UP, as during the replacement of one
 * node of three. */
unsigned cluster_nodes_target_voters(const struct cluster_nodes *m, uint64_t out[LIMIT_NODES]);
/* Has @m a placement? This and the next function are for code that reads or writes the placement itself. For
 * what a cluster does differently then, ask cluster_rules (mode.h). */
static inline bool cluster_nodes_are_placed(const struct cluster_nodes *m)
{
    return m->placement.replicas != 0;
}
/* A list without a placement has replica sets only from a recovery (recovery.h) until all groups have a
 * leader again. It then has `born` replica sets, which are empty for the groups that went on, cluster_id and
 * version_base; all else in the placement is 0. These replica sets give groups their seeds and floors, and do
 * not say who holds a group. */
static inline bool cluster_nodes_are_recovering(const struct cluster_nodes *m)
{
    return !cluster_nodes_are_placed(m) && m->placement.born != 0;
}
/* The replica sets of the placement, or of such a recovery. */
static inline uint32_t cluster_nodes_count_sets(const struct cluster_nodes *m)
{
    return cluster_nodes_are_placed(m) ? m->placement.n_replica_sets : m->placement.born;
}
/* Does @set name @id, as a voter or as a node that is leaving? */
bool replica_set_names(const struct replica_set *set, uint64_t id);
/* Should node @id have a replica of @group? Without a placement, each node should. False for a group that the
 * placement has not counted yet. */
bool cluster_node_holds(const struct cluster_nodes *m, uint64_t id, uint32_t group);
/* The name of @node's zone, borrowed from @node. Nodes of one zone may fail together. */
struct bytes cluster_node_zone(const struct cluster_node *node);
bool cluster_node_same_zone(const struct cluster_node *a, const struct cluster_node *b);
/* Has @text 1 to NODE_ZONE_BYTES - 1 letters, digits and ".-_"? */
bool node_zone_is_valid(const char *text);
/* "joining", "up", "drained", "leaving" */
const char *cluster_node_state_name(enum cluster_node_state state);
/* Is @text a HOST:PORT or [IPV6]:PORT that the list may hold? Stricter than address_parse: the host must not
 * be empty, and may contain only letters, digits and ".-_" (in brackets: ":.%"); the port must not begin with
 * 0. */
bool node_address_is_valid(const char *text);

/* Append at most NODES_ENCODED_BYTES_MAX bytes. Equal lists give equal bytes. */
void cluster_nodes_encode(const struct cluster_nodes *m, struct buf *out);
/* False, and *@out is not set, unless @encoded is a valid list of at least one node. */
bool cluster_nodes_decode(struct bytes encoded, struct cluster_nodes *out);

#endif
