/* The roster: what a node knows about its peers from their greetings, and whether the node itself may vote.
 *
 * Raft is safe only if no voter forgets its votes and entries. A node with an empty folder may have forgotten
 * some, so it must earn its vote. Its standing changes like this:
 *
 *   NEW ---- every other node answers that it knows no other folder of this node ----> VOTER
 *    |                                                                                   ^
 *    +-- one knows another --> CATCHING_UP ---- every group has caught up (also in NEW) -+
 *
 * A group catches up only from a leader that was elected after the loss of the folder, and so without this
 * node's vote. An earlier leader is unsafe for two reasons: this node's forgotten vote may have elected a
 * successor, and the earlier leader believes that this node still has the entries that it acknowledged. So
 * the node asks each peer for its current terms, and follows that peer only in higher terms. The node repeats
 * these terms in its greetings. A peer that leads in such a term hands the group over, which forces a new
 * election.
 *
 * A replica that has caught up votes for others at once. So if two nodes catch up, and each waits for an
 * election in which only the other could vote, the leader resigns, and is elected again.
 *
 * A voter whose folder turns out to be an older copy (folder_history.h) moves to CATCHING_UP too.
 *
 * Once the cluster has a list of members, only a joining node can become a VOTER without catching up. VOTER
 * means that the node may vote. Each group's configuration decides whether it does vote, or is a standby.
 *
 * The peers are the nodes of the newest list that the log or a greeting has brought. Without a list, they are
 * the nodes of the configuration file.
 *
 * Under a placement (cluster_nodes.h) the roster also decides which replicas the node has (roster_groups.c),
 * and learns of the other groups from the peers' reports (roster_reports.c).
 *
 * The roster does no I/O and reads no clock, so the simulator runs it too. Threading: the loop's thread. */
#ifndef WB_RAFT_ROSTER_H
#define WB_RAFT_ROSTER_H

#include "proto/base/arena.h"
#include "proto/slot.h"
#include "raft/roster/cluster_clock.h"
#include "raft/peer/handshake.h"
#include "raft/roster/stored_nodes.h"
#include "raft/replica/replica.h"

enum { ROSTER_TEXT_BYTES = 512 };

struct roster_ops {
    /* Store @identity durably before returning, or end the process. */
    void (*save)(void *data, const struct identity *identity);
    /* Store @copy durably before returning, or end the process. */
    void (*save_nodes)(void *data, const struct stored_nodes *copy);
    /* Store @history durably before returning, or end the process. */
    void (*save_history)(void *data, const struct folder_history *history);
    /* Store LIMIT_NODES @sightings without waiting for the disk. They may get lost. */
    void (*save_sightings)(void *data, const struct folder_sighting *sightings);
    /* A newer list of members is now in force. May be NULL. */
    void (*nodes_changed)(void *data);
    /* Send a hello with roster_greeting to @node_id, on a connection of its own. Pass the answer to
     * roster_on_ack. Call roster_greeted last, also after a failure, and never inside this call. */
    void (*greet)(void *data, uint64_t node_id);
    /* This node cannot be part of the cluster with its present release or folder, and should end. */
    void (*refused)(void *data, const char *why);
    /* This node was removed from the cluster. It should end, and must not start again. */
    void (*removed)(void *data, const char *why);
    uint64_t (*wall_ms)(void *data);

    /* The rest is called only from roster_poll, and the first two only under a placement. */
    /* Initialise and start the replica of @group, on its folder if one exists. NULL: an earlier replica of
     * the group is still closing. */
    struct replica *(*open_replica)(void *data, uint32_t group);
    /* Close the replica of @group, and then delete its folder. The roster no longer uses the replica. */
    void (*drop_replica)(void *data, uint32_t group);
    /* Send @report on the link to @node_id, if there is one; it goes to that node's roster_on_report. */
    void (*send_report)(void *data, uint64_t node_id, struct bytes report);
};

struct roster_config {
    uint64_t node_id;
    uint64_t process_id; /* see struct greeting */
    /* The nodes of the configuration file, including this one; borrowed until roster_init returns. */
    const struct replica_peer *nodes;
    unsigned n_nodes;
    /* Borrowed until roster_init returns; may be NULL. If it has a list, that list replaces `nodes`. */
    const struct stored_nodes *copy;
    /* Initialised, not started: those for which roster_starts_with is true. The roster keeps the array up to
     * date. NULL: this node does not hold the group. */
    struct replica *replicas[LIMIT_GROUPS];
    uint32_t group_count; /* at the cluster's birth */
    uint32_t level_max;
    unsigned election_timeout_ms;
    bool accept_loss; /* if a majority has lost its folders, vote for a node that has kept its own */
    const struct logger *logger; /* may be NULL */
    const struct roster_ops *ops;
    void *data;
};

struct roster_peer {
    uint64_t node_id;
    uint64_t clock_id; /* the node under whose id the peer's clock counts; 0: it is this node's clock */
    /* The fields from here to answers_since_ms are from the peer's last greeting. */
    uint64_t heard_ms; /* 0: never */
    enum standing standing;
    uint32_t level_max;
    bool disk_low;
    bool database_lost;
    bool leads; /* the peer leads at least one group */
    bool group_emptied;
    uint32_t prepared[LIMIT_GROUPS];
    /* Since when the peer has answered without a break and with this level_max; 0: our last greeting to it
     * failed. */
    uint64_t answers_since_ms;

    /* The id of the process that last answered at the peer's configured address. */
    uint64_t process_id;
    bool greeting;           /* this node is greeting the peer right now */
    uint64_t greet_ms;       /* when this node last began to greet the peer; 0: do so at once */
    bool answered;           /* the peer has answered a greeting that told this node's present standing */
    bool lags[LIMIT_GROUPS]; /* without a vote: by its last hello, it has yet to catch up in the group */
    bool terms_known;        /* the replicas know in which terms they may follow the peer */
    /* Above the floors' terms in the peer's first answer as a voter since started_ms; 0: there was none. */
    uint64_t new_recovery_term;
    bool folder_unused; /* this process has met the peer's only known folder, but never with a vote */
    /* The peer's folder and its position (folder_history.h), as this node last saw them. */
    struct folder_sighting seen;
    /* When the peer first reported a successful probe that began after this node lost the database; 0: it has
     * not. */
    uint64_t database_shown_ms;

    /* From the peer's last report on its present link. */
    struct roster_reported {
        uint64_t at_ms; /* 0: there was none */
        uint64_t first_ms;
        uint64_t list_version;
        uint32_t level;
        struct group_report *held; /* owned */
        uint32_t n_held;
    } reported;
    bool cross_slot;  /* from its last report on any link: a restart does not make its clients harmless */
    uint64_t told_ms; /* when this node last reported to the peer; 0: do so at once */
};

/* What the roster keeps for each group under a placement. */
struct roster_group {
    uint64_t term;                   /* the highest for which a peer has reported a leader */
    uint64_t leader_id, source_id;   /* the leader of that term, or 0, and the peer that says so */
    struct replica_seed *seed;       /* owned; waits for the replica */
    uint64_t own_index;              /* of an offshoot: an index after its seed; 0: none was seen yet */
    uint64_t last_batch, settled_in; /* the last that a leader has reported, on any node */
};

/* What this node's probes of the database have found. */
struct roster_database {
    /* When the last probe began: reached_ms if it succeeded, failed_ms if it failed; otherwise 0. */
    uint64_t reached_ms, failed_ms;
    /* When the first probe in the present run of failures ended; 0: the last probe did not fail. */
    uint64_t lost_ms;
};

/* Hearsay: the peer peer_id says that it hears from leader_id, in the answer to a hello made at asked_ms. */
struct roster_hearsay {
    uint64_t leader_id, peer_id, asked_ms;
};

struct roster {
    struct roster_config config;
    struct identity identity;
    /* The list in force; with version 0 it has the nodes of the configuration file. */
    struct stored_nodes copy;
    struct roster_peer peers[LIMIT_NODES]; /* without this node */
    unsigned n_peers;
    struct cluster_clock clock;
    /* When the roster was initialised, or when this node last gave up its vote. */
    uint64_t started_ms;
    uint64_t standing_ms; /* when the standing last changed */
    uint64_t report_ms;   /* when a missing vote is logged next */
    /* A node that has sent a list of members; 0: none. If set, a cluster exists: do not found a new one. */
    uint64_t list_holder_id;
    /* The voters that have kept their folders are no majority, so no leader can be elected. */
    bool majority_emptied;
    bool group_emptied; /* see struct greeting */
    /* accept_loss has taken effect: the replicas have REPLICA_VOTE_FOR_OTHERS. */
    bool votes_for_others;
    uint64_t settled_in; /* see struct last_heard */
    bool cross_slot;     /* set by the node: see roster_sees_cross_slot */
    bool disk_low;       /* set by the host; while it is true, the peers are greeted often to tell them */
    bool lacks_leader;   /* set by the host; while it is true, the peers are greeted often to get hearsay */
    struct roster_hearsay hearsay[LIMIT_GROUPS];
    struct roster_database database;
    /* The node's list, which greetings spread. Set by the owner after roster_init; borrowed; may be NULL. */
    struct servers *servers;
    uint64_t servers_changes; /* of that list, when the peers were last due for it */
    struct folder_history history;
    /* The committed entries on disk, summed over all groups: `entries` of this folder's position. */
    uint64_t entries_kept;
    uint64_t terms_at_start; /* the sum of all groups' terms at the newest start in `history` */
    /* For operators: why acknowledged writes are lost, or may be lost. "": no reason is known. The text stays
     * until the process ends. */
    char doubt[ROSTER_TEXT_BYTES];

    uint64_t unplaced_report_ms; /* without a placement: when a poll next looks for due reports */

    /* Under a placement. */
    uint32_t groups_known; /* at least config.group_count, also without a placement */
    struct roster_group groups[LIMIT_GROUPS];
    uint32_t reported_level;   /* the highest feature level in a peer's report */
    bool list_confirmed;       /* since started_ms, the list was the newest at some moment */
    bool holds_all_due;        /* the last poll found every replica open that this node should have */
    uint64_t polled_ms;        /* when a poll last did its work */
    uint64_t reports_since_ms; /* when this node began to take reports */
    bool poll_due;             /* the next poll does its work, however soon it comes */
    uint64_t news_hash;        /* of those parts of the last report whose change is told at once */
};

/* All times are monotonic, and above 0. */
void roster_init(
    struct roster *r, const struct roster_config *config, const struct identity *identity, uint64_t now_ms);
void roster_deinit(struct roster *r);
/* Must the node @node_id open a replica of @group before roster_init? @list and @identity are from its
 * folder. */
bool roster_starts_with(const struct cluster_nodes *list, const struct identity *identity, uint64_t node_id,
    uint32_t group_count, uint32_t group);
/* Call this when the replicas have started, and before any greeting. @history and @sightings are what was
 * saved last. @sightings has LIMIT_NODES elements. */
void roster_start(
    struct roster *r, const struct folder_history *history, const struct folder_sighting *sightings);
/* Greet the peers that are due, and change the standing if possible. Once the replicas run, call this after
 * each turn of the loop. */
void roster_poll(struct roster *r, uint64_t now_ms);

/* Group 0 has applied @list. It is ignored if a newer list is known. Do not call this from inside a callback
 * of libraft. */
void roster_set_nodes(struct roster *r, const struct cluster_nodes *list, uint64_t now_ms);
/* Store the cluster's @tag (stored_nodes.h). Calls ops->refused if this node has a list with another tag. */
void roster_set_cluster_tag(struct roster *r, uint64_t tag);
/* Is @node_id, the sender of @greeting, a peer of this cluster? Before answering, adopt the greeting's list
 * of members if that list is newer, names both nodes, and comes with this node's cluster tag. This call never
 * changes the tag: only the log or an ack sets it. roster_on_hello and roster_on_ack call this function
 * too. */
enum handshake_verdict roster_admit(
    struct roster *r, uint64_t node_id, const struct greeting *greeting, uint64_t now_ms);
/* NULL: @node_id is no peer. The pointer is valid until the list changes. */
const struct roster_peer *roster_find_peer(const struct roster *r, uint64_t node_id);
/* The sentence that tells an operator that this node was removed. */
extern const char roster_removed_text[];

/* Make the greeting for a hello to @node_id. */
void roster_greeting(const struct roster *r, uint64_t node_id, struct greeting *out);
/* Answer the hello of @node_id. */
void roster_on_hello(struct roster *r, uint64_t node_id, const struct greeting *greeting, uint64_t now_ms,
    struct handshake_ack *out);
/* Handle the answer to a hello whose greeting was made at @asked_ms. If the peer has refused this node,
 * returns the peer's verdict. Otherwise returns this node's verdict on the peer. */
enum handshake_verdict roster_on_ack(
    struct roster *r, uint64_t node_id, const struct handshake_ack *ack, uint64_t asked_ms, uint64_t now_ms);
/* A Raft message has arrived on a link whose greeting named @folder_id. False: drop the link. */
bool roster_on_message(struct roster *r, uint64_t node_id, uint64_t folder_id);
/* The greeting that ops->greet began has ended. @accepted: both nodes have accepted each other. */
void roster_greeted(struct roster *r, uint64_t node_id, bool accepted);

/* A group has reached the feature level @level, or is about to. False: this node cannot run that level, and
 * ops->refused has been called. */
bool roster_reach_level(struct roster *r, uint32_t level);

/* Report that a leader makes this node cut entries that were committed. May be called inside libraft. */
void roster_on_committed_cut(struct roster *r, uint32_t group, uint64_t first_index, uint64_t last_index);

enum roster_probe { ROSTER_PROBE_REACHED, ROSTER_PROBE_FAILED, ROSTER_PROBE_UNDECIDED };
/* An attempt to connect to the database has ended. */
void roster_note_probe(struct roster *r, enum roster_probe result, uint64_t began_ms, uint64_t now_ms);
/* Should this node probe the database every few seconds? True if this node has lost the database, or a peer
 * that leads a group has. */
bool roster_wants_probe(const struct roster *r, uint64_t now_ms);
/* Is it proven that @peer reaches the database while this node does not? */
bool roster_only_peer_reaches_database(
    const struct roster *r, const struct roster_peer *peer, uint64_t now_ms);

/* A replica counts as lacking a leader when it has heard from none for this many election timeouts. */
enum { ROSTER_SILENT_TIMEOUTS = 2 };
/* The leader of @group according to a peer, for a replica that lacks a leader itself. 0: no peer has named
 * another node as the leader recently. */
uint64_t roster_hearsay_leader(const struct roster *r, uint32_t group, uint64_t now_ms);

/* ---- Groups under a placement ---- */

/* The groups that this node knows to exist. The list may not have counted the youngest yet. */
struct slot_map roster_slot_map(const struct roster *r);
/* The state of a replica knows of @groups groups. Call this after each apply and restore. */
void roster_note_groups(struct roster *r, uint32_t groups);
/* The replica set of @group whose voters should split it now, with the number of the offshoot in *@offshoot.
 * NULL: the list does not ask for that, this node does not lead the group, its configuration is not the
 * replica set, or too few of the replica set's voters have a vote. */
const struct replica_set *roster_split_is_due(struct roster *r, uint32_t group, uint32_t *offshoot);
/* A split applies on this node: does the replica of @offshoot, which begins with @voters, need its seed? */
bool roster_wants_seed(const struct roster *r, uint32_t offshoot, const uint32_t *voters, unsigned n_voters);
/* Take over @seed, whose term is ignored, for the replica of @offshoot. May be called inside libraft. */
void roster_seed(struct roster *r, uint32_t offshoot, const struct replica_seed *seed);

/* A report has arrived on the link to @node_id. False: it is malformed. */
bool roster_on_report(struct roster *r, uint64_t node_id, struct bytes report, uint64_t now_ms);
/* The link to @node_id has begun or ended; @node_id need not be a peer. What the peer has reported is
 * forgotten. */
void roster_on_link(struct roster *r, uint64_t node_id);
/* Does @peer report? Unlike roster_peer_answers, this is reliable at all times. But without a placement, only
 * peers that can run LEVEL_UNPLACED_RECOVERY report. */
bool roster_peer_reports(const struct roster_peer *peer, uint64_t now_ms);
/* What the peer @node_id has last reported of @group; NULL: nothing. Valid until its next report. */
const struct group_report *roster_peer_report(const struct roster *r, uint64_t node_id, uint32_t group);
/* Likewise for the leader of @group, if that is a peer. */
const struct group_report *roster_leader_report(const struct roster *r, uint32_t group);
struct last_heard roster_last_heard(const struct roster *r, uint32_t group);
/* Has any node lately had clients that need a cluster of one group? */
bool roster_sees_cross_slot(const struct roster *r);
/* The highest term of @group that this node's replica has, or that a peer has reported. It never goes
 * back. */
uint64_t roster_group_term(const struct roster *r, uint32_t group);

/* Greet the peer @node_id at the next poll, or when a greeting that is under way has ended. */
void roster_greet_soon(struct roster *r, uint64_t node_id);

/* Is @process_id the process that answered last at the configured address of the peer @node_id? */
bool roster_is_at_address(const struct roster *r, uint64_t node_id, uint64_t process_id);
/* False if @node_id has said that it has no vote. */
bool roster_may_lead(const struct roster *r, uint64_t node_id);
/* Does @peer answer? The result is reliable only while the peer is greeted every second: for example while a
 * node has no vote, has lost the database, or can run a higher level than the one in force. At other times
 * greetings are too rare (see roster_poll). */
bool roster_peer_answers(const struct roster_peer *peer, uint64_t now_ms);
/* If this node or a majority of the nodes has no vote, write a sentence for operators that says why.
 * Otherwise write "". */
void roster_explain(const struct roster *r, char out[ROSTER_TEXT_BYTES]);

#endif
