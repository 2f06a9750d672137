/* What a node knows of the other nodes from their greetings, and whether it may vote itself.
 *
 * Raft is safe only if no voter forgets its votes and entries. A node with an empty folder may have:
 *
 *   NEW ---- every other node answers that it knows no other folder of this node ----> VOTER
 *    |                                                                                   ^
 *    +-- one knows another --> CATCHING_UP ---- every group has caught up (also in NEW) -+
 *
 * A group catches up only from a leader that was elected after the loss of the folder, and so without this
 * node. An earlier leader may have been replaced with this node's forgotten vote, and it believes that this
 * node still has its entries. So the node asks each peer for its terms, and follows it only in higher ones.
 * It tells the peer so, which then hands its leadership over.
 *
 * A folder that turns out to be an older copy (folder_history.h) goes to CATCHING_UP, too.
 *
 * With a list of members the upper way is only for a node that joins. VOTER says that a node may vote;
 * whether it does, or is a standby, is up to each group's configuration.
 *
 * The peers are those of the newest list that the log or a greeting has brought, else those of the file.
 *
 * No I/O and no clock of its own: the simulator runs it, too. Threading: the loop's thread. */
#ifndef WB_RAFT_ROSTER_H
#define WB_RAFT_ROSTER_H

#include "raft/members/cluster_clock.h"
#include "raft/peer/handshake.h"
#include "raft/members/members_copy.h"
#include "raft/replica/replica.h"

enum { ROSTER_TEXT_BYTES = 512 };

struct roster_ops {
    /* Store @identity durably before returning, or end the process. */
    void (*save)(void *data, const struct identity *identity);
    /* The same for @copy. */
    void (*save_members)(void *data, const struct members_copy *copy);
    /* The same for @history. */
    void (*save_history)(void *data, const struct folder_history *history);
    /* Store LIMIT_NODES @sightings without waiting for the disk. They may get lost. */
    void (*save_sightings)(void *data, const struct folder_sighting *sightings);
    /* Another list is in force. May be NULL. */
    void (*members_changed)(void *data);
    /* Send roster_greeting to @node_id on a connection of its own. Call roster_greeted when that has ended,
     * later and after roster_on_ack. */
    void (*greet)(void *data, uint64_t node_id);
    /* This node cannot be part of the cluster, and should end. */
    void (*refused)(void *data, const char *why);
    /* The same, for ever. */
    void (*removed)(void *data, const char *why);
    uint64_t (*wall_ms)(void *data);
};

struct roster_config {
    uint64_t node_id;
    uint64_t process_id;              /* see struct greeting */
    const struct replica_peer *nodes; /* of the file, with this one; borrowed until roster_init returns */
    unsigned n_nodes;
    const struct members_copy *copy;        /* likewise; may be NULL. Its list, if any, replaces `nodes` */
    struct replica *replicas[LIMIT_GROUPS]; /* initialised, not started */
    uint32_t group_count;
    uint32_t level_max;
    unsigned election_timeout_ms;
    bool accept_loss; /* if a majority has lost its folders, vote for a node that has kept its own */
    const struct logger *logger; /* may be NULL */
    const struct roster_ops *ops;
    void *data;
};

struct roster_peer {
    uint64_t node_id;
    /* from its last greeting */
    uint64_t heard_ms; /* 0: never */
    enum standing standing;
    uint32_t level_max;
    bool disk_low;
    bool database_lost;
    bool leads; /* some group */
    bool group_emptied;
    uint64_t answers_since_ms; /* without a break, and with this level_max; 0: it failed to answer */
    /* our greetings to it */
    uint64_t process_id; /* of the last ack, and so of the process at the configured address */
    bool greeting;       /* one is under way */
    uint64_t greet_ms;   /* when the last one began */
    bool answered;       /* it has answered one that told our present standing */
    bool terms_known;    /* the replicas know in which terms to follow it */
    struct folder_sighting seen;
    uint64_t database_shown_ms; /* when it first showed a success since this node's failure; 0: it has not */
};

/* What this node's probes of the database have found. */
struct roster_database {
    uint64_t reached_ms, failed_ms; /* when the last probe began, if it had that result; else 0 */
    uint64_t lost_ms;               /* when the first of the failures ended; 0: the last probe did not fail */
};

/* The leader of a group, by the word of a peer that hears from it. */
struct roster_hearsay {
    uint64_t leader_id, peer_id, asked_ms;
};

struct roster {
    struct roster_config config;
    struct identity identity;
    struct members_copy copy;              /* in force; version 0 has the file's ids and peer addresses */
    struct roster_peer peers[LIMIT_NODES]; /* without this node */
    unsigned n_peers;
    struct cluster_clock clock;
    uint64_t started_ms;
    uint64_t standing_ms;    /* when the standing last changed */
    uint64_t report_ms;      /* when a lack of votes is logged next */
    uint64_t list_holder_id; /* a node that has greeted with a list: this process founds no cluster */
    bool majority_emptied;
    bool group_emptied; /* see struct greeting */
    bool votes_for_others;
    bool disk_low;     /* set by the host; greetings tell the peers while it lasts */
    bool lacks_leader; /* set by the host: the peers are asked for hearsay while it lasts */
    struct roster_hearsay hearsay[LIMIT_GROUPS];
    struct roster_database database;
    struct folder_history history;
    uint64_t entries_kept;   /* with the newest start, the position that peers are told */
    uint64_t terms_at_start; /* of all groups together */
    /* For operators: why acknowledged writes are lost or may be. "": no reason is known. It stays until the
     * process ends. */
    char doubt[ROSTER_TEXT_BYTES];
};

/* All times are monotonic, and above 0. */
void roster_init(
    struct roster *r, const struct roster_config *config, const struct identity *identity, uint64_t now_ms);
/* Call it when the replicas have started, before any greeting, with what was saved: @sightings has
 * LIMIT_NODES elements. */
void roster_start(
    struct roster *r, const struct folder_history *history, const struct folder_sighting *sightings);
/* Greet who is due, and change the standing. Call it after each turn of the loop once the replicas run. */
void roster_poll(struct roster *r, uint64_t now_ms);

/* Group 0 has applied @list, which is ignored if a newer one is known. Not from inside a call of libraft. */
void roster_set_members(struct roster *r, const struct members *list, uint64_t now_ms);
/* Group 0 has applied the cluster's id: see members_copy.h. */
void roster_set_cluster_tag(struct roster *r, uint64_t tag);
/* Take the list of @greeting if it is newer, names both nodes and has our tag, which only the log or an ack
 * can give. Then: is its sender @node_id a peer? The functions for hellos and acks begin with this. */
enum handshake_verdict roster_admit(
    struct roster *r, uint64_t node_id, const struct greeting *greeting, uint64_t now_ms);
/* NULL: it is none. Valid until the list changes. */
const struct roster_peer *roster_find_peer(const struct roster *r, uint64_t node_id);
/* For operators. */
extern const char roster_removed_text[];

/* The greeting of a hello to @node_id. */
void roster_greeting(const struct roster *r, uint64_t node_id, struct greeting *out);
/* Answer the hello of @node_id. @for_raft: a replica of it wants to send messages. */
void roster_on_hello(struct roster *r, uint64_t node_id, const struct greeting *greeting, bool for_raft,
    uint64_t now_ms, struct handshake_ack *out);
/* Handle the answer to a hello whose greeting was made at @asked_ms. Returns the peer's verdict, or, if that
 * accepts, ours on the peer. */
enum handshake_verdict roster_on_ack(
    struct roster *r, uint64_t node_id, const struct handshake_ack *ack, uint64_t asked_ms, uint64_t now_ms);
/* A Raft message has arrived on a link whose greeting named @folder_id. False: drop the link. */
bool roster_on_message(struct roster *r, uint64_t node_id, uint64_t folder_id);
/* What ops->greet began has ended. */
void roster_greeted(struct roster *r, uint64_t node_id, bool accepted);

/* A group has reached the feature level @level, or is about to. False, after ops->refused: this node cannot
 * run it. */
bool roster_reach_level(struct roster *r, uint32_t level);

/* A leader makes this node cut entries that were committed. May be called from inside libraft. */
void roster_on_committed_cut(struct roster *r, uint32_t group, uint64_t first_index, uint64_t last_index);

enum roster_probe { ROSTER_PROBE_REACHED, ROSTER_PROBE_FAILED, ROSTER_PROBE_UNDECIDED };
/* An attempt to connect to the database has ended. */
void roster_note_probe(struct roster *r, enum roster_probe result, uint64_t began_ms, uint64_t now_ms);
/* Should this node probe every few seconds? It has lost the database, or a peer that leads has. */
bool roster_wants_probe(const struct roster *r, uint64_t now_ms);
/* Is it proven that @peer reaches the database while this node does not? */
bool roster_only_peer_reaches_database(
    const struct roster *r, const struct roster_peer *peer, uint64_t now_ms);

/* A replica lacks a leader when it has heard from none for so many election timeouts. */
enum { ROSTER_SILENT_TIMEOUTS = 2 };
/* The other node that leads @group, as a peer has said since this node's replica lacks a leader; 0: none. */
uint64_t roster_hearsay_leader(const struct roster *r, uint32_t group, uint64_t now_ms);

/* Greet the peer @node_id at the next poll, or when a greeting that is under way has ended. */
void roster_greet_soon(struct roster *r, uint64_t node_id);

/* Is @process_id the last one that has answered at the configured address of the peer @node_id? */
bool roster_is_at_address(const struct roster *r, uint64_t node_id, uint64_t process_id);
/* False if @node_id has said that it has no vote. */
bool roster_may_lead(const struct roster *r, uint64_t node_id);
/* Does @peer answer? Known only while a node has no vote, or can run a higher level than the one in force:
 * at other times it is asked too rarely. */
bool roster_peer_answers(const struct roster_peer *peer, uint64_t now_ms);
/* Write a sentence for operators if this node or a majority has no vote, else "". */
void roster_explain(const struct roster *r, char out[ROSTER_TEXT_BYTES]);

#endif
