/* What the files roster*.c call of each other. */
#ifndef WB_RAFT_ROSTER_PRIVATE_H
#define WB_RAFT_ROSTER_PRIVATE_H

#include "proto/cluster/mode.h"
#include "raft/roster/roster.h"

/* ---- roster.c: greetings, and what they tell about the peers ---- */

/* The index of @node_id in r->peers, or n_peers if it is no peer. */
unsigned roster_position(const struct roster *r, uint64_t node_id);
/* Take the result of @peer's last probe of the database from its ack @answer. */
void roster_note_peer_probe(const struct roster *r, struct roster_peer *peer, const struct greeting *answer,
    uint64_t asked_ms, uint64_t now_ms);

/* ---- roster_nodes.c: the list of members ---- */

static inline const struct cluster_rules *roster_rules(const struct roster *r)
{
    return cluster_rules(&r->copy.members);
}

/* False until the first change of members. Until then the configuration file names the nodes. */
bool roster_has_list(const struct roster *r);
/* Like an assignment, but the unused nodes and replica sets, which are most of a list, are left as they
 * are. */
void roster_copy_list(struct cluster_nodes *to, const struct cluster_nodes *from);
/* Does the list want @node_id to be a voter? @node_id must be in the list. */
bool roster_should_vote(const struct roster *r, uint64_t node_id);
/* Is this node's standing NEW, and does the list mark the node as joining? */
bool roster_is_joining(const struct roster *r);
/* Can this node and the sender of @greeting each run the feature level that the other has reached? */
bool roster_levels_fit(const struct roster *r, const struct greeting *greeting);
/* Tell each replica which configuration the list asks for, and its floor. */
void roster_set_replica_targets(struct roster *r);
/* Rebuild r->peers from the list. What is known about the peers that stay is kept. */
void roster_take_peers_from_list(struct roster *r);
/* Store that this node was removed from the cluster, and call ops->removed. */
void roster_leave_cluster(struct roster *r);

/* ---- roster_groups.c: the replicas of this node ---- */

/* The replica set of @group; NULL: there is no placement, or it has not counted the group. */
const struct replica_set *roster_replica_set(const struct roster *r, uint32_t group);
/* Record in the identity which logs have entries. */
void roster_note_logs(struct roster *r);
/* Has this node opened every replica that it may have had with an earlier folder? */
bool roster_knows_its_groups(const struct roster *r);
void roster_free_seed(struct roster_group *group);
/* Open, seed and drop replicas. */
void roster_poll_groups(struct roster *r);

/* ---- roster_recovery.c ---- */

/* Note which recoveries @peer had not begun when it made its ack @answer to a hello of @asked_ms. */
void roster_note_past_recoveries(
    const struct roster *r, struct roster_peer *peer, const struct greeting *answer, uint64_t asked_ms);
/* Let @replica vote although this node may not, if its @set is that of a new recovery. */
void roster_vote_in_recovery(const struct roster *r, struct replica *replica, const struct replica_set *set);

/* ---- roster_reports.c ---- */

void roster_send_reports(struct roster *r, uint64_t now_ms);

/* ---- roster_vote.c: the right to vote ---- */

bool roster_votes(const struct roster *r);
/* How the replicas of this node take part in elections now. */
enum replica_vote roster_replica_vote(const struct roster *r);
void roster_init_vote(struct roster *r, uint64_t now_ms);
void roster_poll_vote(struct roster *r, uint64_t now_ms);
/* Change the standing if the ack @answer of @node_id shows that this node's folder has replaced a lost
 * folder, or is an older copy. */
void roster_check_own_folder(
    struct roster *r, uint64_t node_id, const struct greeting *answer, uint64_t now_ms);
/* Has the sender of @greeting seen this node's folder at a position where the folder has never been? */
bool roster_is_older_copy(const struct roster *r, const struct greeting *greeting);
/* Remember the position of @peer's folder from its ack @answer. */
void roster_note_sighting(struct roster *r, struct roster_peer *peer, const struct greeting *answer);
/* Tell the replicas in which terms they may follow @peer. @answer is the ack to a hello made at @asked_ms. */
void roster_learn_peer_terms(
    struct roster *r, struct roster_peer *peer, const struct greeting *answer, uint64_t asked_ms);
/* A peer without a vote ignores this node as the leader of group g up to the term @terms[g]. Hand each group
 * that this node leads in such a term to the voter that has most of its log, or have it elect anew. */
void roster_hand_over_for_catch_up(struct roster *r, struct roster_peer *peer, const uint64_t *terms);

#endif
