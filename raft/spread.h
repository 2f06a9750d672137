/* Which group should be led by whom, and which single transfer brings us nearer to it. Pure.
 *
 * Only voters are given groups, so a standby comes and goes without a transfer.
 * Each group has a home: voters[group % n]. A group whose home answers belongs there. A group whose home is
 * away belongs anywhere, as long as the loads differ by at most one. Each node plans for the groups that it
 * leads, from what it sees itself; that two nodes see it differently for a moment costs a transfer, never
 * more, because of the pauses: a peer must have answered without a break for stable_ms, and the group must
 * have been led by us for as long (it may just have come from a node that is stopping and still answers);
 * each transfer is followed by a pause, a failed one by a longer.
 *
 * A node whose disk is low counts as away. It gives its own groups to peers with room without those pauses,
 * and keeps them if there is none. A node that has lost the database does the same, but only with peers that
 * are proven to reach it. */
#ifndef WB_RAFT_SPREAD_H
#define WB_RAFT_SPREAD_H

#include <stdbool.h>
#include <stdint.h>

#include "proto/limits.h"

enum { SPREAD_LAG_MAX_ENTRIES = 64 }; /* a target with more to catch up would hold up the group */

struct spread_config {
    uint64_t self_id;
    uint32_t group_count;
    uint64_t stable_ms; /* a target must have answered, and we must have led the group, for so long without a
                           break */
    uint64_t break_ms;  /* silence for longer is a break */
    /* Between two transfers by this node; a group that failed waits for multiples of it. */
    uint64_t cooldown_ms;
};

enum spread_database {
    SPREAD_DATABASE_PRESUMED, /* nothing says that the node does not reach it */
    SPREAD_DATABASE_PROVEN,   /* the node reaches it while we do not */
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
    unsigned n_peers;  /* with ourselves */
    unsigned n_voters; /* the first of them, which should vote */
    struct spread_peer peers[LIMIT_NODES];
    uint64_t next_ms; /* no transfer before */
    struct {
        uint64_t not_before_ms;
        unsigned failures; /* in a row */
        uint64_t led_term; /* the last term in which we led it, 0 for none */
        uint64_t led_since_ms;
    } groups[LIMIT_GROUPS];
};

/* A group as this node sees it. */
struct spread_view {
    uint64_t leader_id; /* 0: not known */
    bool ours;          /* we lead it, are ready, and it is not being handed over */
    uint64_t last_index;
    uint64_t match[LIMIT_NODES]; /* of each peer, in the order given to spread_init; only when ours */
    bool standby[LIMIT_NODES];   /* likewise: it is no voter in the group's configuration */
};

struct spread_move {
    uint32_t group;
    uint64_t target_id;
};

/* @ids: all nodes, the same order on each of them, ourselves among them. 1 <= @n <= LIMIT_NODES. */
void spread_init(struct spread *s, const struct spread_config *config, const uint64_t *ids, unsigned n);
/* Replace them; at first all are voters. What is known of those that stay is kept. */
void spread_set_nodes(struct spread *s, const uint64_t *ids, unsigned n, unsigned n_voters);

/* @id was last heard from at @heard_ms. An older time than known is ignored. */
void spread_heard(struct spread *s, uint64_t id, uint64_t heard_ms);
/* @id must answer for stable_ms again before it is given a group. */
void spread_set_unstable(struct spread *s, uint64_t id);

/* Whether the disk of @id, which may be ourselves, is low. The end of that counts as the end of a break. */
void spread_set_disk_low(struct spread *s, uint64_t id, bool low);
/* The same for its connection to the database. */
void spread_set_database(struct spread *s, uint64_t id, enum spread_database database);

/* We lead @group in @term and are ready. The first call for a term is its beginning. */
void spread_led(struct spread *s, uint32_t group, uint64_t term, uint64_t now_ms);

/* Has @id (not ourselves) been heard from within break_ms? */
bool spread_answers(const struct spread *s, uint64_t id, uint64_t now_ms);

/* Of the peers that answer, the one that holds most of the log of @view, 0 if none answers: for handing over.
 * One with a low disk is the last choice, one without the database the last but one. */
uint64_t spread_best_follower(const struct spread *s, const struct spread_view *view, uint64_t now_ms);

/* The transfer to try now, if any. @views has group_count elements. Changes nothing: call spread_tried when
 * it began. */
bool spread_plan(
    const struct spread *s, const struct spread_view *views, uint64_t now_ms, struct spread_move *out);

/* A transfer of @group was begun; or it ended, and @group is or is not led by the target. */
void spread_tried(struct spread *s, uint64_t now_ms);
void spread_ended(struct spread *s, uint32_t group, bool succeeded, uint64_t now_ms);

#endif
