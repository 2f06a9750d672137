/* Leader balancing: decides which node should lead which group, and plans the next single transfer. Pure.
 * proto/cluster/README.md has the other reasons for which leadership moves.
 *
 * Each group has a home: with n voters, the home of group g is voter g % n. A group should be led by its
 * home. While the home is away, any voter may lead the group, as long as the numbers of groups that the
 * voters lead differ by at most one. Standbys get no groups, so they join and leave without a transfer.
 *
 * Under a placement the list names each group's home, and a group whose home is away stays where it is.
 *
 * Each node plans only for the groups that it leads, from what it sees itself. Two nodes may see the cluster
 * differently for a moment. These waits limit the cost to one needless transfer:
 * - The target must have answered without a break for stable_ms.
 * - This node must have led the group for stable_ms. The group may just have come from a node that is
 *   stopping and still answers.
 * - A pause follows each transfer, and a longer pause follows a failed one.
 *
 * A node that is low on disk space counts as away. It gives its groups, without waiting for stable_ms, to
 * peers that have space, and keeps them if there is no such peer. A node that has lost the database gives its
 * groups away in that way too, but only to peers that are proven to reach the database. */
#ifndef WB_RAFT_SPREAD_H
#define WB_RAFT_SPREAD_H

#include <stdbool.h>
#include <stdint.h>

#include "proto/limits.h"

/* A target that lacks more entries would stall the group while it catches up. */
enum { SPREAD_LAG_MAX_ENTRIES = 64 };

struct spread_config {
    uint64_t self_id;
    uint32_t group_count; /* may rise at any time */
    uint64_t stable_ms;   /* see above */
    uint64_t break_ms;    /* a peer that is silent for longer has had a break */
    /* The pause between two transfers by this node. After a failed transfer the group waits several times as
     * long. */
    uint64_t cooldown_ms;
};

enum spread_database {
    SPREAD_DATABASE_PRESUMED, /* nothing says that the node has lost the database */
    SPREAD_DATABASE_PROVEN,   /* the node reaches the database while this node does not */
    SPREAD_DATABASE_LOST,
};

struct spread_peer {
    uint64_t id;
    uint64_t heard_ms; /* 0: never */
    uint64_t since_ms; /* the first sign of life after the last break */
    bool disk_low;
    enum spread_database database;
};

struct spread {
    struct spread_config config;
    unsigned n_peers;  /* including this node */
    unsigned n_voters; /* the first n_voters peers are those that should vote */
    struct spread_peer peers[LIMIT_NODES];
    uint64_t next_ms; /* no transfer for balance begins before this time */
    struct {
        /* After a failed transfer, the group is not tried again before this time. */
        uint64_t not_before_ms;
        unsigned failures; /* failed transfers in a row */
        uint64_t led_term; /* the last term in which this node led the group; 0: none */
        uint64_t led_since_ms;
    } groups[LIMIT_GROUPS];
};

/* A group as this node sees it. */
struct spread_view {
    uint64_t home_id;   /* by the placement; 0: there is none */
    uint64_t leader_id; /* 0: not known */
    bool ours;          /* this node is the ready leader, and no transfer is under way */
    uint64_t last_index;
    /* The last index that each node has stored, in the order of the nodes' ids in spread_set_nodes. Set only
     * if `ours`. */
    uint64_t match[LIMIT_NODES];
    /* For each node: it is no voter in the group's configuration. Set only if `ours`. */
    bool standby[LIMIT_NODES];
    uint64_t tried_id; /* the target of a hand-over that has failed; 0: none */
};

struct spread_move {
    uint32_t group;
    uint64_t target_id;
};

/* @ids has all nodes, including this one, in the same order on every node. All of them count as voters. 1 <=
 * @n <= LIMIT_NODES. */
void spread_init(struct spread *s, const struct spread_config *config, const uint64_t *ids, unsigned n);
/* Replace the nodes. The first @n_voters of @ids are voters. What is known about nodes that stay is kept. */
void spread_set_nodes(struct spread *s, const uint64_t *ids, unsigned n, unsigned n_voters);

/* The node @id was last heard from at @heard_ms. A time older than the known one is ignored. */
void spread_heard(struct spread *s, uint64_t id, uint64_t heard_ms);
/* @id must answer for stable_ms again before it is given a group. */
void spread_set_unstable(struct spread *s, uint64_t id);

/* Say whether the node @id, which may be this node, is low on disk space. When it has space again, it must
 * answer for stable_ms before it is given a group. */
void spread_set_disk_low(struct spread *s, uint64_t id, bool low);
/* Say whether the node @id reaches the database. After a loss, it must again answer for stable_ms. */
void spread_set_database(struct spread *s, uint64_t id, enum spread_database database);

/* This node is the ready leader of @group in @term. Its leadership counts from the first call for that
 * term. */
void spread_led(struct spread *s, uint32_t group, uint64_t term, uint64_t now_ms);

/* Has the peer @id been heard from within break_ms? False for this node. */
bool spread_answers(const struct spread *s, uint64_t id, uint64_t now_ms);

/* The target for a hand-over before a stop: among the voters that answer, the one that has most of the log of
 * @view; 0 if none answers. A peer without the database is chosen only if there is no healthy peer, and a
 * peer that is low on disk space only if there is no other at all. Of equally healthy peers, view->tried_id
 * comes last: a peer that restores a snapshot has the log, but cannot lead. */
uint64_t spread_best_follower(const struct spread *s, const struct spread_view *view, uint64_t now_ms);

/* Set @out to the transfer that should be tried now; false if there is none. @views has group_count elements.
 * This call changes nothing: call spread_tried when you try the transfer. */
bool spread_plan(
    const struct spread *s, const struct spread_view *views, uint64_t now_ms, struct spread_move *out);

/* A transfer has been tried: the pause begins. */
void spread_tried(struct spread *s, uint64_t now_ms);
/* The transfer of @group has ended. @succeeded: the target is now the leader. */
void spread_ended(struct spread *s, uint32_t group, bool succeeded, uint64_t now_ms);

#endif
