/* The member step: the next single change that takes a group's Raft configuration towards a target. It
 * refuses what could cost the quorum, whatever the target is. Pure.
 *
 *   ABSENT --> SPARE --> STANDBY --> VOTER      each arrow is one log entry,
 *                ^                     |        and so is the way from any role to ABSENT
 *                +---------------------+
 *
 * A voter becomes a standby by way of SPARE, so that it hears of that only after the commit. Otherwise it
 * could be the only survivor with that entry: it would neither be a candidate nor vote for a shorter log. */
#ifndef WB_RAFT_CONFIGURATION_STEP_H
#define WB_RAFT_CONFIGURATION_STEP_H

#include <stdbool.h>
#include <stdint.h>

#include "proto/limits.h"

enum {
    MEMBER_VOTERS_MIN = 3, /* one less while a voter that is gone is replaced */
    MEMBER_LAG_MAX = 64,   /* entries; a server that lacks more is not up to date */
};

enum member_role {
    MEMBER_ABSENT,
    MEMBER_SPARE,   /* is sent nothing */
    MEMBER_STANDBY, /* is sent the log, and counts for no quorum */
    MEMBER_VOTER,
};

/* What the configuration should be. A server that is not named is removed. */
struct member_target {
    uint64_t version; /* of the list of members; 0: there is none, and nothing changes */
    unsigned n_nodes;
    struct member_target_node {
        uint64_t id;
        bool voter;   /* else a standby */
        bool no_vote; /* it says that it takes no part in elections yet (roster.h) */
    } nodes[LIMIT_NODES];
};

/* A group as one replica sees it at one moment. */
struct member_view {
    uint64_t index;     /* of the newest configuration in its log; 0: it has none */
    bool committed;     /* is that one known to be? */
    uint64_t version;   /* the highest of the targets by which its servers were added */
    uint64_t leader_id; /* this replica, if it leads and has committed an entry of its term; else 0 */
    bool busy;          /* with a promotion or a transfer */
    bool just_elected;  /* a server that has not answered may not have had the time */
    uint64_t last_index;
    unsigned n_servers;
    struct member_server {
        uint64_t id;
        enum member_role role;
        bool answers;   /* within the last election timeout; only a leader knows */
        uint64_t match; /* likewise */
    } servers[LIMIT_NODES];
};

enum member_action { MEMBER_DO_NOTHING, MEMBER_DO_ASSIGN, MEMBER_DO_TRANSFER };

enum member_wait {
    MEMBER_SETTLED,       /* the committed configuration is the target, or there is no target */
    MEMBER_WAIT_LEADER,   /* only the leader knows more */
    MEMBER_WAIT_CHANGING, /* a change is due or under way */
    MEMBER_WAIT_LIST,     /* the configuration was made from a newer list than the target */
    MEMBER_WAIT_SILENT,   /* node_id does not answer */
    MEMBER_WAIT_NO_VOTE,  /* node_id takes no part in elections yet */
    MEMBER_WAIT_BEHIND,   /* node_id is not up to date */
    MEMBER_WAIT_TOO_FEW,  /* without node_id there would be too few voters */
};

struct member_step {
    enum member_action action;
    enum member_wait wait;
    uint64_t node_id;      /* gets the role or the leadership, or is waited for; may be 0 */
    enum member_role role; /* to assign */
};

struct member_step member_next_step(const struct member_view *view, const struct member_target *target);

enum member_role member_role_in(const struct member_view *view, uint64_t node_id);
/* One word each, for logs and status. */
const char *member_role_name(enum member_role role);
const char *member_wait_name(enum member_wait wait);

#endif
