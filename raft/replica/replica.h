/* One replica of one Raft group: libraft 0.22's classic API behind the few calls that the node needs.
 * It takes any raft_io (libuv's on a node, an in-memory one in the simulator) and touches no event loop.
 *
 * Threading: the loop's thread. Nothing calls back from inside the call that caused it, except that
 * replica_start() may restore the snapshot on disk. Where the upcalls come from:
 *   apply, snapshot, restore      the raft_io's callbacks; apply also replica_poll()
 *   leader_ready, barrier_done    replica_poll()
 *   leader_ended                  replica_poll(); or just before the first entry or snapshot of another
 *                                 leader is applied; at the latest just before the callback of
 *                                 replica_close()
 *
 * An in-memory raft_io must not call back from inside append, snapshot_put, snapshot_get or close. */
#ifndef WB_RAFT_REPLICA_H
#define WB_RAFT_REPLICA_H

#include <raft.h>

#include "proto/base/buf.h"
#include "proto/base/log.h"
#include "proto/base/status.h"
#include "raft/replica/lease.h"
#include "raft/members/configuration_step.h"

/* Upcalls. None may call replica_propose or replica_barrier: do that in the next turn, after replica_poll. */
struct replica_ops {
    /* Apply a committed entry, on every replica, in log order. @entry is borrowed until return. */
    void (*apply)(void *data, uint64_t index, struct bytes entry);
    /* Append the whole replicated state to @out: at least one byte, and not beginning with LZ4's magic (04 22
     * 4d 18), which the library would take for its own compression. */
    void (*snapshot)(void *data, struct buf *out);
    /* Both or neither, and only under a raft_host: snapshot() gives @out its length and first bytes, and
     * snapshot_fill writes the rest on another thread. snapshot_filled follows on the loop's thread. */
    void (*snapshot_fill)(void *data);
    void (*snapshot_filled)(void *data);
    /* Replace the whole state by @snapshot (borrowed). Anything but OK ends the process: it is corrupt. */
    enum status (*restore)(void *data, struct bytes snapshot);
    /* This replica leads @term, and a barrier of that term has applied: it may serve. */
    void (*leader_ready)(void *data, uint64_t term);
    /* Leadership has ended: another leader, a transfer, closing. The outcome of pending entries is unknown.
     * Called once for each leader_ready. */
    void (*leader_ended)(void *data);
    /* A barrier of replica_barrier() has applied. Not called for barriers that leader_ended has ended. */
    void (*barrier_done)(void *data, uint64_t token);
};

struct replica;

struct replica_config {
    uint32_t group;
    uint64_t node_id;
    const char *address; /* our peer address, as in the configuration; borrowed until replica_init returns */
    unsigned election_timeout_ms;
    unsigned heartbeat_ms;
    /* A snapshot is due when the log since the last one is larger than this, and than the last snapshot. */
    uint64_t snapshot_log_bytes;
    /* Entries kept after a snapshot, for slow followers; at most half of snapshot_log_bytes. */
    unsigned snapshot_trailing;
    /* Entries in flight to a follower; 0: libraft's default of 32. Keep fewer proposed: beyond it libraft
     * sends an empty message for each proposal and each answer. */
    unsigned max_inflight;
    /* Of the log that was on disk at the start, one poll applies about so many bytes; 0: all. */
    uint64_t replay_slice_bytes;
    /* In a new cluster it waits so much longer for its first election, so that another replica wins. */
    unsigned first_election_delay_ms;
    unsigned seed;               /* random on a node, from the schedule in the simulator */
    uint64_t start_delay_ms;     /* after replica_start no lease for so long: an election timeout */
    const struct logger *logger; /* may be NULL */
    /* Boot-time milliseconds, as lease.h wants them (virtual in the simulator). */
    uint64_t (*now_ms)(void *data);
    void *now_data;
    /* Frees a snapshot's memory. NULL: free() does. */
    void (*free_snapshot)(struct replica *r, void *block, size_t len);
};

struct replica {
    struct raft raft;
    struct raft_fsm fsm;
    struct replica_config config;
    const struct replica_ops *ops;
    void *data;
    struct lease lease;
    struct replica_private *p; /* for replica*.c */
};

/* A peer for the bootstrap configuration. */
struct replica_peer {
    uint64_t id;
    const char *address;
};

/* Prepare @r on @io (borrowed until closed). @ops and @data are borrowed.
 * On failure the message is in replica_errmsg(), and @r holds nothing: do not close it. */
enum status replica_init(struct replica *r, const struct replica_config *config, struct raft_io *io,
    const struct replica_ops *ops, void *data);

/* When the log is pristine, write the first configuration: all of @peers as voters. Then load and start.
 * Without peers a pristine log stays empty, until a leader or replica_found fills it.
 * INVALID: one peer (a sole voter could use an index and term twice after a crash).
 * On failure the message is in replica_errmsg(); still call replica_close. */
enum status replica_start(struct replica *r, const struct replica_peer *peers, unsigned n_peers);
/* Write the first configuration after the start, once it is certain that the cluster is new. Does nothing if
 * the replica has an entry or has met a leader. It is durable when replica_info's stored_index is above 0. */
void replica_found(struct replica *r, const struct replica_peer *peers, unsigned n_peers);

/* Notice changes of role, and begin or end leadership. Call it after each turn of the loop. */
void replica_poll(struct replica *r);
/* False: replica_poll can wait for the next tick. */
bool replica_needs_poll(const struct replica *r);
/* Do committed entries wait for the next poll? Then the loop should not block. */
bool replica_replaying(const struct replica *r);

/* Propose @entry, an encoded log entry (log_entry.h), which is copied. *@index_out (may be NULL) gets its
 * index. OK: it will apply, or leader_ended is called.
 * NOT_LEADER (also while a transfer is prepared), NO_SPACE: nothing happened. */
enum status replica_propose(struct replica *r, struct bytes entry, uint64_t *index_out);

/* The same for a small entry that is needed when the disk is nearly full, because it lets the log be trimmed:
 * never NO_SPACE. */
enum status replica_propose_essential(struct replica *r, struct bytes entry, uint64_t *index_out);

/* Propose a barrier; ops->barrier_done(@token) follows unless leadership ends. It renews the lease. */
enum status replica_barrier(struct replica *r, uint64_t token);

/* Is this replica certainly the only leader? Then a value that was read before the call may be returned as
 * linearizable. */
bool replica_lease_valid(struct replica *r);

/* Transfer leadership to @node_id (0: to the voter that holds most of the log). OK: the transfer is prepared.
 * From now on nothing is proposed. When everything proposed has applied, so that no outcome is unknown,
 * leadership ends and the target is told to start an election. If that takes longer than an election timeout,
 * the transfer is given up and this node stays the leader. The transfer is over when replica_transferring()
 * is false; replica_info() then tells the leader.
 * NOT_LEADER: this node is not a ready leader. UNAVAILABLE: another transfer is under way. INVALID: no such
 * other voter. */
enum status replica_transfer(struct replica *r, uint64_t node_id);
bool replica_transferring(const struct replica *r);

/* ---- Members: see configuration_step.h ---- */

/* Whenever this replica leads, replica_poll takes the configuration towards @target (copied). */
void replica_set_target(struct replica *r, const struct member_target *target);
/* Fill @view, and return the next change or what it waits for. Changes nothing. */
struct member_step replica_members(struct replica *r, struct member_view *view);
/* By the newest configuration in this replica's log. */
enum member_role replica_role_of(const struct replica *r, uint64_t node_id);

/* ---- A replica that may have forgotten votes and entries: see roster.h ---- */

enum replica_vote {
    REPLICA_VOTE_FULL,       /* the default */
    REPLICA_VOTE_NONE,       /* it takes no part in elections */
    REPLICA_VOTE_FOR_OTHERS, /* it votes, but is never a candidate */
};
/* Without the full vote a replica ignores all leaders but those that replica_follow_after allows, until it
 * has caught up. NONE begins that anew, and ends leadership. Not from inside a call of libraft. */
void replica_set_vote(struct replica *r, enum replica_vote vote);
/* Follow @node_id in terms above @term. Only the first call for a node counts. */
void replica_follow_after(struct replica *r, uint64_t node_id, uint64_t term);
/* The term up to which it ignores @node_id as leader; 0: none, or not decided yet. */
uint64_t replica_ignored_term(const struct replica *r, uint64_t node_id);
/* Has it stored all that such a leader had when it was elected, and had committed when they met? */
bool replica_caught_up(const struct replica *r);
/* A vote counts for so many election timeouts after it was asked for. */
enum { REPLICA_VOTE_TIMEOUTS = 2 };

/* Take a snapshot soon, and keep only a few entries behind it: this frees the memory of the log. */
void replica_compact(struct replica *r);
/* Has @r made @snapshot, rather than received it? */
bool replica_owns_snapshot(const struct replica *r, const struct raft_snapshot *snapshot);

/* With @low, replica_propose answers NO_SPACE: the disk is nearly full. */
void replica_set_disk_low(struct replica *r, bool low);

/* What status reports. */
struct replica_info {
    const char *role; /* "leader", "follower", "candidate", "unavailable" */
    bool leader;
    bool leader_ready;
    uint64_t leader_id; /* 0 when not known */
    uint64_t term;
    uint64_t last_index;
    uint64_t stored_index; /* on this node's disk */
    uint64_t commit_index;
    uint64_t applied_index;
};
void replica_info(struct replica *r, struct replica_info *out);
/* Up to this index the log is committed and on this node's disk: no crash or leader takes that back. */
uint64_t replica_kept_index(struct replica *r);
/* As leader: the last log index known to be on @node_id's disk, 0 if not known. */
uint64_t replica_match_index(struct replica *r, uint64_t node_id);
/* Milliseconds since this replica last heard from a leader, or since its start if it never did; 0 when it
 * leads under a valid lease. Its state can be as old as that. */
uint64_t replica_contact_age_ms(struct replica *r);
/* Does its log have all that was committed an election timeout ago, by the word of a leader? */
bool replica_keeps_up(struct replica *r);
const char *replica_errmsg(struct replica *r);

/* Refuse everything from now on. @cb fires once, when raft has let go of @io, and after leader_ended if this
 * replica was a ready leader. */
void replica_close(struct replica *r, void (*cb)(struct replica *r));

#endif
