/* The rules by which the list of nodes (members.h) changes. The leader of group 0 applies them, and passes in
 * its current view of the cluster for each decision. Pure. */
#ifndef WB_PROTO_MEMBERS_CHANGE_H
#define WB_PROTO_MEMBERS_CHANGE_H

#include "proto/members.h"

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
};

struct members_view {
    struct member_ids answering; /* the nodes that answer, including the deciding node */
    /* The answering nodes that may vote. A node that still catches up from an empty data folder may not. */
    struct member_ids able;
    const struct members_group *groups;
    uint32_t group_count;
};

/* The numbers are those of client.proto. */
enum members_action {
    MEMBERS_ADD = 1,
    MEMBERS_DRAIN,
    MEMBERS_UNDRAIN,
    MEMBERS_REMOVE,
    MEMBERS_REPLACE,
    MEMBERS_MOVE, /* to other addresses */
};

struct members_change {
    enum members_action action;
    uint64_t id;
    uint64_t new_id;                   /* REPLACE */
    const char *peer, *client, *redis; /* ADD, REPLACE, MOVE; NULL: keep the address of node @id */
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

/* Is a node JOINING or LEAVING? Otherwise members_advance has nothing to do. */
bool members_in_transition(const struct members *m);
/* Make one change that needs no operator: a JOINING node becomes UP, or a LEAVING node is erased. Returns
 * true, with the new list in *@next, if such a change is due. */
bool members_advance(const struct members *m, const struct members_view *view, struct members *next);

#endif
