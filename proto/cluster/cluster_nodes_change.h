/* The rules by which the list of nodes (cluster_nodes.h) changes. The leader of group 0 applies them, and
 * passes in its current view of the cluster for each decision. Pure. */
#ifndef WB_PROTO_NODES_CHANGE_H
#define WB_PROTO_NODES_CHANGE_H

#include "proto/cluster/cluster_nodes.h"

struct node_ids {
    uint64_t ids[LIMIT_NODES];
    unsigned n;
};

bool node_ids_has(const struct node_ids *set, uint64_t id);
/* Does nothing if @set is full. */
void node_ids_add(struct node_ids *set, uint64_t id);

/* A group's Raft configuration, as the deciding node's replica has it. */
struct cluster_nodes_group {
    bool current; /* the configuration is committed, and the replica leads or keeps up with a leader */
    struct node_ids voters, standbys;
    uint64_t applied_index; /* only without a placement */
    /* The rest is set only under a placement. The fields above are then from the leader's report too. */
    uint64_t leader_id; /* 0: none is known */
    /* Not zero: the move of this replica set may end, with this floor. All voters of the replica set have a
     * list with the replica set, and the same configuration, which has exactly those voters, and which the
     * leader has applied. */
    struct log_floor settled;
    bool flush_fails; /* the leader cannot write to the database */
    bool may_split;   /* see group_report.split_obstacle */
};

struct cluster_nodes_view {
    struct node_ids answering; /* the nodes that answer, including the deciding node */
    /* The answering nodes that may vote. A node that still catches up from an empty data folder may not. */
    struct node_ids able;
    const struct cluster_nodes_group *groups;
    uint32_t group_count; /* the length of `groups`: under a placement, n_replica_sets */
    uint32_t
        groups_known; /* the groups that exist; above n_replica_sets after a split that is not counted yet */
    struct node_ids disk_low;
    bool cross_slot; /* see roster_sees_cross_slot */
};

/* The numbers are those of client.proto. */
enum cluster_nodes_action {
    NODES_ADD = 1,
    NODES_DRAIN,
    NODES_UNDRAIN,
    NODES_REMOVE,
    NODES_REPLACE,
    NODES_MOVE,  /* to other addresses */
    NODES_SCALE, /* begin a placement, or change its numbers */
    NODES_PAUSE,
    NODES_RESUME,
};

struct cluster_nodes_change {
    enum cluster_nodes_action action;
    uint64_t id;
    uint64_t new_id;                   /* REPLACE */
    const char *peer, *client, *redis; /* ADD, REPLACE, MOVE; NULL: keep the address of node @id */
    const char *zone;                  /* likewise */
    uint32_t groups, replicas;         /* SCALE; 0: as it is. A new placement has 3 replicas by default */
    bool guarded;                      /* SCALE with groups: see placement_awaits_clients */
};

enum cluster_nodes_verdict {
    NODES_CHANGED,   /* *next has the next version */
    NODES_UNCHANGED, /* the list has the change already; *next is the present list */
    NODES_REFUSED,   /* @why has the cause, and what to do */
    NODES_NOT_NOW,   /* like REFUSED, but a retry after an election will probably succeed */
};

/* Decide on an operator's @change, whose fields are unchecked input. @next must not be @m. */
enum cluster_nodes_verdict cluster_nodes_change(const struct cluster_nodes *m,
    const struct cluster_nodes_change *change, const struct cluster_nodes_view *view,
    struct cluster_nodes *next, char why[LIMIT_REFUSAL_BYTES]);

/* Choose cluster_voters_wanted (mode.h) of the UP nodes as voters. Prefer the nodes that are @able to vote
 * now, then the present voters, then low ids. Under a placement every UP node votes, in the groups that it
 * holds. */
void cluster_nodes_choose_voters(struct cluster_nodes *m, const struct node_ids *able);

/* Is a node JOINING or LEAVING, or is cluster_nodes_are_recovering true? Else cluster_nodes_advance has
 * nothing to do. */
bool cluster_nodes_in_transition(const struct cluster_nodes *m);
/* Make one change that needs no operator: a recovery ends, a JOINING node becomes UP, or a LEAVING node is
 * erased. Returns true, with the new list in *@next, if such a change is due. */
bool cluster_nodes_advance(
    const struct cluster_nodes *m, const struct cluster_nodes_view *view, struct cluster_nodes *next);

#endif
