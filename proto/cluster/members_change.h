/* The rules by which the list of nodes (members.h) changes. The leader of group 0 applies them, and passes in
 * its current view of the cluster for each decision. Pure. */
#ifndef WB_PROTO_MEMBERS_CHANGE_H
#define WB_PROTO_MEMBERS_CHANGE_H

#include "proto/cluster/members.h"

struct member_ids {
    uint64_t ids[LIMIT_NODES];
    unsigned n;
};

bool member_ids_has(const struct member_ids *set, uint64_t id);
/* Does nothing if @set is full. */
void member_ids_add(struct member_ids *set, uint64_t id);

/* A group's Raft configuration, as the deciding node's replica has it. */
struct members_group {
    bool current; /* the configuration is committed, and the replica leads or keeps up with a leader */
    struct member_ids voters, standbys;
    uint64_t applied_index; /* only without a placement */
    /* The rest is set only under a placement. The fields above are then from the leader's report too. */
    uint64_t leader_id; /* 0: none is known */
    /* Not zero: the move of this row may end, with this floor. All voters of the row have a list with the
     * row, and the same configuration, which has exactly those voters, and which the leader has applied. */
    struct log_floor settled;
    bool flush_fails; /* the leader cannot write to the database */
    bool may_split;   /* see group_report.split_obstacle */
};

struct members_view {
    struct member_ids answering; /* the nodes that answer, including the deciding node */
    /* The answering nodes that may vote. A node that still catches up from an empty data folder may not. */
    struct member_ids able;
    const struct members_group *groups;
    uint32_t group_count;  /* the length of `groups`: under a placement, n_rows */
    uint32_t groups_known; /* the groups that exist; above n_rows after a split that is not counted yet */
    struct member_ids disk_low;
    bool cross_slot; /* see roster_sees_cross_slot */
};

/* The numbers are those of client.proto. */
enum members_action {
    MEMBERS_ADD = 1,
    MEMBERS_DRAIN,
    MEMBERS_UNDRAIN,
    MEMBERS_REMOVE,
    MEMBERS_REPLACE,
    MEMBERS_MOVE,  /* to other addresses */
    MEMBERS_SCALE, /* begin a placement, or change its numbers */
    MEMBERS_PAUSE,
    MEMBERS_RESUME,
};

struct members_change {
    enum members_action action;
    uint64_t id;
    uint64_t new_id;                   /* REPLACE */
    const char *peer, *client, *redis; /* ADD, REPLACE, MOVE; NULL: keep the address of node @id */
    const char *zone;                  /* likewise */
    uint32_t groups, replicas;         /* SCALE; 0: as it is. A new placement has 3 replicas by default */
    bool guarded;                      /* SCALE with groups: see placement_awaits_clients */
};

enum members_verdict {
    MEMBERS_CHANGED,   /* *next has the next version */
    MEMBERS_UNCHANGED, /* the list has the change already; *next is the present list */
    MEMBERS_REFUSED,   /* @why has the cause, and what to do */
    MEMBERS_NOT_NOW,   /* like REFUSED, but a retry after an election will probably succeed */
};

/* Decide on an operator's @change, whose fields are unchecked input. @next must not be @m. */
enum members_verdict members_change(const struct members *m, const struct members_change *change,
    const struct members_view *view, struct members *next, char why[LIMIT_REFUSAL_BYTES]);

/* How many voters the groups of a list without a placement should have: 3 or 5. */
unsigned members_voters_wanted(const struct members *m);
/* Choose that many of the UP nodes as voters. Prefer the nodes that are @able to vote now, then the present
 * voters, then low ids. Under a placement all UP nodes are chosen, and the rows say where they vote. */
void members_choose_voters(struct members *m, const struct member_ids *able);

/* Is a node JOINING or LEAVING, or is members_are_recovering true? Else members_advance has nothing to do. */
bool members_in_transition(const struct members *m);
/* Make one change that needs no operator: a recovery ends, a JOINING node becomes UP, or a LEAVING node is
 * erased. Returns true, with the new list in *@next, if such a change is due. */
bool members_advance(const struct members *m, const struct members_view *view, struct members *next);

#endif
