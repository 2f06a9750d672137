/* Plans the next single change that takes a group's Raft configuration towards a target. Whatever the target
 * is, no change is planned that could cost the quorum. Pure.
 *
 *   ABSENT --> SPARE --> STANDBY --> VOTER      each arrow is one log entry,
 *                ^                     |        and so is the way from any role to ABSENT
 *                +---------------------+
 *
 * A voter is demoted to SPARE first, and only then becomes a standby. A spare is sent nothing, so it learns
 * of its demotion only after the commit. If the server got the entry earlier and the leader then died, it
 * could be the only survivor with that entry. No leader could be elected: the demoted server is no candidate,
 * and refuses to vote for the others because their logs are shorter. */
#ifndef WB_RAFT_CONFIGURATION_STEP_H
#define WB_RAFT_CONFIGURATION_STEP_H

#include <stdbool.h>
#include <stdint.h>

#include "proto/limits.h"
#include "proto/cluster/cluster_nodes_change.h"

enum {
    CONFIG_VOTERS_MIN = 3, /* there is one voter fewer while a lost voter is being replaced */
    CONFIG_LAG_MAX = 64,   /* a server that lacks more entries is not up to date */
};

enum configuration_role {
    CONFIG_ABSENT,
    CONFIG_SPARE,   /* is sent nothing */
    CONFIG_STANDBY, /* is sent the log, and counts for no quorum */
    CONFIG_VOTER,
};

/* What the configuration should be. A server that is not named is removed. */
struct configuration_target {
    uint64_t version;        /* of the list of members; 0: there is none, and nothing changes */
    bool leavers_may_return; /* the servers that are not named are still members of the cluster, ... */
    struct node_ids gone;    /* ... except these */
    unsigned n_nodes;
    struct configuration_target_node {
        uint64_t id;
        bool voter;   /* false: a standby */
        bool no_vote; /* the node says that it takes no part in elections yet (roster.h) */
    } nodes[LIMIT_REPLICAS];
};

/* A group as one replica sees it at one moment. */
struct configuration_view {
    uint64_t index;     /* of the newest configuration in the log; 0: there is none */
    bool committed;     /* that configuration is known to be committed */
    uint64_t version;   /* the highest version among the lists of members that added these servers */
    uint64_t leader_id; /* this replica's id if it is the ready leader; else 0 */
    bool busy;          /* a change of the configuration or a transfer is under way */
    bool just_elected;  /* the election was so recent that a healthy server may not have answered yet */
    uint64_t last_index;
    unsigned n_servers;
    struct configuration_server {
        uint64_t id;
        enum configuration_role role;
        bool answers;   /* has answered within the last election timeout; only the leader knows this */
        uint64_t match; /* the last index that the server has stored; only the leader knows this */
    } servers[LIMIT_REPLICAS];
};

enum configuration_action { CONFIG_DO_NOTHING, CONFIG_DO_ASSIGN, CONFIG_DO_TRANSFER };

enum configuration_wait {
    CONFIG_SETTLED,       /* the committed configuration is the target, or there is no target */
    CONFIG_WAIT_LEADER,   /* this replica is not the ready leader, so it cannot plan the change */
    CONFIG_WAIT_CHANGING, /* a change is due or under way */
    CONFIG_WAIT_LIST,     /* the configuration was made from a newer list than the target */
    CONFIG_WAIT_SILENT,   /* node_id does not answer */
    CONFIG_WAIT_NO_VOTE,  /* node_id takes no part in elections yet */
    CONFIG_WAIT_BEHIND,   /* node_id is not up to date */
    CONFIG_WAIT_TOO_FEW,  /* without node_id there would be too few voters */
};

struct configuration_step {
    enum configuration_action action;
    enum configuration_wait wait;
    uint64_t node_id; /* the node that gets the role or the leadership, or is waited for; may be 0 */
    enum configuration_role role; /* for CONFIG_DO_ASSIGN */
};

struct configuration_step configuration_next_step(
    const struct configuration_view *view, const struct configuration_target *target);

enum configuration_role configuration_role_in(const struct configuration_view *view, uint64_t node_id);
/* One word each, for logs and status. */
const char *configuration_role_name(enum configuration_role role);
const char *configuration_wait_name(enum configuration_wait wait);

#endif
