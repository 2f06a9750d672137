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
 * The list is replicated state of group 0. members_change.h has the rules for changes. A struct members owns
 * no memory, and can be copied by assignment. Pure. */
#ifndef WB_PROTO_MEMBERS_H
#define WB_PROTO_MEMBERS_H

#include "proto/base/buf.h"
#include "proto/limits.h"

enum member_state { MEMBER_JOINING, MEMBER_UP, MEMBER_DRAINED, MEMBER_LEAVING };

enum {
    MEMBER_ADDRESS_BYTES = LIMIT_ADDRESS_BYTES + 1,
    MEMBERS_GONE_MAX = 64,
    MEMBER_ZONE_BYTES = 64,
    MEMBERS_ENCODED_BYTES_MAX = 160 * 1024,
};

struct member {
    uint64_t id; /* 1 to UINT32_MAX */
    enum member_state state;
    bool voter; /* the node should vote; only an UP node can */
    char peer[MEMBER_ADDRESS_BYTES];
    char client[MEMBER_ADDRESS_BYTES];
    char redis[MEMBER_ADDRESS_BYTES]; /* "" if the cluster has no Redis ports */
    char zone[MEMBER_ZONE_BYTES];     /* "": the host of `peer`; see member_same_zone */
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

/* The nodes that hold one group. A node that the row does not name deletes its replica. */
struct placement_row {
    /* The first n_voters should vote, and nodes[0], the home, should lead. The others are leaving the group,
     * and may still vote. A removed node stays here until the planner has replaced it. */
    uint32_t nodes[LIMIT_REPLICAS];
    unsigned n_voters, n_nodes;
    bool moving;      /* the group's configuration may differ from the voters; always set if nodes leave */
    uint64_t version; /* of the list that last changed the set of voters, or made the row */
    /* A committed entry from the end of the last move; zero: no move has ended. Nodes that left the group
     * have forgotten their votes and entries from before it, so only logs that reach it can be elected. */
    struct log_floor floor;
    /* Not 0: the group has lost its majority, and this node gives it a new log at the floor (recovery.h). The
     * end of the move clears both fields. */
    uint32_t seeder;
    bool keeps_log; /* the new log continues that of the seeder; else it begins without keys */
};

struct placement {
    unsigned replicas;      /* voters of each group: 3 or 5. 0: none; see members_are_recovering */
    uint32_t born;          /* the number of groups at the cluster's birth */
    uint32_t n_rows;        /* the groups that the list has counted */
    uint32_t groups_wanted; /* by the operator; n_rows can be higher */
    bool splitting;         /* the group slot_parent(born, n_rows) should split now */
    bool paused;            /* an operator has stopped splits, and moves for balance */
    bool guarded;           /* see placement_awaits_clients */
    /* From the fence rows, for a seeder that has no log at all. Zero until the first recovery. */
    uint8_t cluster_id[CLUSTER_ID_BYTES];
    uint64_t version_base;
    struct placement_row rows[LIMIT_GROUPS];
};

/* More than 100 KiB: keep it off small stacks. */
struct members {
    uint64_t version;                 /* rises by 1 with each change; 0: from a configuration file */
    struct member nodes[LIMIT_NODES]; /* sorted by id */
    unsigned n_nodes;
    /* Removed ids, which are never used again. Only the highest ones are kept, in ascending order. In
     * addition, every id up to gone_floor counts as removed unless it is in `nodes`. */
    uint32_t gone[MEMBERS_GONE_MAX];
    unsigned n_gone;
    uint32_t gone_floor;
    struct placement placement;
};

/* Add a node as an UP voter, like the nodes of a configuration file. @m must be initialised (zero is an empty
 * list), have room, and not contain @id. @redis may be NULL. */
struct member *members_insert(
    struct members *m, uint64_t id, const char *peer, const char *client, const char *redis);
/* Take the listed node @id out, and remember that it is gone. */
void members_erase(struct members *m, uint64_t id);

/* NULL if @id is not listed. */
const struct member *members_find(const struct members *m, uint64_t id);
/* Was @id removed? If an id is neither listed nor removed, a newer list may have added it. */
bool members_is_gone(const struct members *m, uint64_t id);
/* An id above all that were ever used. */
uint64_t members_next_id(const struct members *m);
/* Get the ids of the nodes that should vote, in ascending order, and return their number. From version 1 of
 * the list on there are 3 or 5, but fewer while fewer than 3 nodes are UP, as during the replacement of one
 * node of three. */
unsigned members_target_voters(const struct members *m, uint64_t out[LIMIT_NODES]);
static inline bool members_are_placed(const struct members *m)
{
    return m->placement.replicas != 0;
}
/* A list without a placement has rows only from a recovery (recovery.h) until all groups have a leader again.
 * It then has `born` rows, which are empty for the groups that went on, cluster_id and version_base; all else
 * in the placement is 0. These rows give groups their seeds and floors, and do not say who holds a group. */
static inline bool members_are_recovering(const struct members *m)
{
    return !members_are_placed(m) && m->placement.born != 0;
}
/* The rows of the placement, or of such a recovery. */
static inline uint32_t members_count_rows(const struct members *m)
{
    return members_are_placed(m) ? m->placement.n_rows : m->placement.born;
}
/* Does @row name @id, as a voter or as a node that is leaving? */
bool placement_row_names(const struct placement_row *row, uint64_t id);
/* Should node @id have a replica of @group? Without a placement, each node should. False for a group that the
 * placement has not counted yet. */
bool members_node_holds(const struct members *m, uint64_t id, uint32_t group);
/* The name of @node's zone, borrowed from @node. Nodes of one zone may fail together. */
struct bytes member_zone(const struct member *node);
bool member_same_zone(const struct member *a, const struct member *b);
/* Has @text 1 to MEMBER_ZONE_BYTES - 1 letters, digits and ".-_"? */
bool member_zone_is_valid(const char *text);
/* "joining", "up", "drained", "leaving" */
const char *member_state_name(enum member_state state);
/* Is @text a HOST:PORT or [IPV6]:PORT that the list may hold? Stricter than address_parse: the host must not
 * be empty, and may contain only letters, digits and ".-_" (in brackets: ":.%"); the port must not begin with
 * 0. */
bool member_address_is_valid(const char *text);

/* Append at most MEMBERS_ENCODED_BYTES_MAX bytes. Equal lists give equal bytes. */
void members_encode(const struct members *m, struct buf *out);
/* False, and *@out is not set, unless @encoded is a valid list of at least one node. */
bool members_decode(struct bytes encoded, struct members *out);

#endif
