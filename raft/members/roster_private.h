/* Shared by the files roster*.c. */
#ifndef WB_RAFT_ROSTER_PRIVATE_H
#define WB_RAFT_ROSTER_PRIVATE_H

#include "raft/members/roster.h"

bool roster_votes(const struct roster *r);
/* n_peers: @node_id is no peer. */
unsigned roster_position(const struct roster *r, uint64_t node_id);
/* Go on as a node that has just started with an emptied folder. */
void roster_give_up_vote(struct roster *r, uint64_t now_ms);
/* False until the first change of members: the configuration file names the nodes. */
bool roster_has_list(const struct roster *r);
/* @node_id must be in the list. */
bool roster_should_vote(const struct roster *r, uint64_t node_id);
bool roster_is_joining(const struct roster *r);
bool roster_levels_fit(const struct roster *r, const struct greeting *greeting);
void roster_set_replica_targets(struct roster *r);
void roster_take_peers_from_list(struct roster *r);
void roster_leave_cluster(struct roster *r);

/* roster_history.c */
void roster_count_kept_entries(struct roster *r);
void roster_note_sighting(struct roster *r, struct roster_peer *peer, const struct greeting *answer);
/* Has the sender of @greeting seen this node's folder where it has never been? */
bool roster_is_older_copy(const struct roster *r, const struct greeting *greeting);
void roster_handle_older_copy(
    struct roster *r, uint64_t node_id, struct folder_position seen, uint64_t now_ms);

/* roster_database.c */
void roster_note_peer_probe(const struct roster *r, struct roster_peer *peer, const struct greeting *answer,
    uint64_t asked_ms, uint64_t now_ms);

#endif
