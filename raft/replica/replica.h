/* One replica of one Raft group: libraft 0.22's classic API behind the few calls that the node needs.
 * It takes any raft_io (libuv's on a node, an in-memory one in the simulator) and touches no event loop.
 *
 * Threading: the loop's thread. No upcall happens inside the call that caused it, except that
 * replica_start() may restore the snapshot from the disk. The upcalls come from these places:
 *   apply, snapshot, restore      the raft_io's callbacks; apply also replica_poll()
 *   the steps of snapshots        replica_step_snapshot(), and then restore too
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
#include "proto/cluster/report.h"
#include "raft/replica/lease.h"
#include "raft/roster/configuration_step.h"

/* Upcalls. They must not call replica_propose or replica_barrier: propose in the next turn, after
 * replica_poll. */
struct replica_ops {
    /* Apply a committed entry, on every replica, in log order. @entry is borrowed until return. */
    void (*apply)(void *data, uint64_t index, struct bytes entry);
    /* Append the whole replicated state to @out. It must be at least one byte, and must not begin with LZ4's
     * magic (04 22 4d 18), because libraft would then try to decompress it. */
    void (*snapshot)(void *data, struct buf *out);
    /* Optional: snapshot() only begins, and each step does about @work of the rest, until one returns true.
     * In between, may_apply says whether @entry can be applied, or must wait with all later entries. */
    bool (*snapshot_step)(void *data, uint64_t work);
    bool (*may_apply)(void *data, struct bytes entry);
    /* Optional, and only under a raft_host: snapshot() and its steps set only the length and the first bytes
     * of @out, and snapshot_fill writes the rest on another thread. */
    void (*snapshot_fill)(void *data);
    /* Called on the loop's thread after snapshot_fill, or when the replica closes before the last step. */
    void (*snapshot_release)(void *data);
    /* Only under a raft_host, on any thread: is @snapshot as snapshot() made it, on this node or another? */
    bool (*snapshot_is_intact)(struct bytes snapshot);
    /* Optional: prepare the restore of a leader's @snapshot by about @work, and leave the state as it is.
     * When a step returns true, restore follows with the same bytes. No entry is applied in between. */
    bool (*restore_step)(void *data, struct bytes snapshot, uint64_t work);
    /* Replace the whole state by @snapshot (borrowed). Any result but OK makes replica_start fail, or, after
     * the start, ends the process. */
    enum status (*restore)(void *data, struct bytes snapshot);
    /* This replica leads @term, and a barrier of that term has been applied: the node may now serve
     * requests. */
    void (*leader_ready)(void *data, uint64_t term);
    /* Leadership has ended, for example because of another leader, a transfer or replica_close. Entries that
     * were proposed and not applied may or may not be committed later. Called once for each leader_ready. */
    void (*leader_ended)(void *data);
    /* A barrier of replica_barrier() has been applied. Barriers that are pending at leader_ended get no
     * call. */
    void (*barrier_done)(void *data, uint64_t token);
    /* Optional: a transfer to @node_id is planned. Returns a log index, and the host puts off the transfer
     * until prepared_index returns that index on that node; 0: it need not wait. */
    uint64_t (*prepare_transfer)(void *data, uint64_t node_id);
    uint64_t (*prepared_index)(void *data);
    /* Optional: a transfer begins. Finish the requests that have begun, and begin no others. Each poll calls
     * this until it returns true, which it must if @give_up, or until leader_ended. */
    bool (*finish_requests)(void *data, bool give_up);
    /* Optional: fill in the part of @out that does not come from Raft. */
    void (*report)(void *data, struct group_report *out);
};

struct replica;

struct replica_config {
    uint32_t group;
    uint64_t node_id;
    const char *address; /* this node's peer address; borrowed until replica_init returns */
    unsigned election_timeout_ms;
    unsigned heartbeat_ms;
    /* A snapshot is due when the log since the last snapshot is larger than this, and larger than that
     * snapshot. */
    uint64_t snapshot_log_bytes;
    bool short_log; /* to save memory, only half of the last snapshot's size counts for that */
    /* How many entries stay in the log after a snapshot, for slow followers. Fewer stay if they would take
     * more than about half of snapshot_log_bytes. */
    unsigned snapshot_trailing;
    /* How many unacknowledged entries may be on their way to a follower; 0: libraft's default of 32. Keep
     * fewer proposals pending than this. Beyond the limit, libraft sends an empty message for each proposal
     * and answer. */
    unsigned max_inflight;
    /* After a start, each poll applies about this many bytes of the log that was on disk; 0: all at once. */
    uint64_t replay_slice_bytes;
    /* The work of one step of a snapshot or a restore; not 0 if the ops have such steps. */
    uint64_t snapshot_step_work;
    /* replica_step_snapshot does one such step, and more until this time has passed. */
    unsigned snapshot_turn_ms;
    /* In a new cluster, this replica delays its first election by this time, so that another replica wins. */
    unsigned first_election_delay_ms;
    unsigned seed;               /* random on a node, from the schedule in the simulator */
    uint64_t start_delay_ms;     /* no lease for this long after replica_start; one election timeout */
    const struct logger *logger; /* may be NULL */
    /* The lease's clock, in milliseconds. It must go on while the machine is suspended. The simulator's is
     * virtual. */
    uint64_t (*now_ms)(void *data);
    void *now_data;
    /* Frees a snapshot's memory. If this is NULL, free() is used. */
    void (*free_snapshot)(struct replica *r, void *block, size_t len);
};

struct replica {
    struct raft raft;
    struct raft_fsm fsm;
    struct replica_config config;
    const struct replica_ops *ops;
    void *data;
    struct lease lease;
    struct replica_private *p; /* see replica_private.h */
};

/* A node and the address of its peer port. */
struct replica_peer {
    uint64_t id;
    const char *address;
};

/* Prepare @r on @io (borrowed until closed). @ops and @data are borrowed.
 * On failure the message is in replica_errmsg(), and @r holds nothing: do not close it. */
enum status replica_init(struct replica *r, const struct replica_config *config, struct raft_io *io,
    const struct replica_ops *ops, void *data);

/* Load the log and start. If the log is empty, first write a configuration in which all @peers are voters.
 * Without peers an empty log stays empty, until a leader or replica_found fills it.
 * INVALID: @n_peers is 1. After a crash, a sole voter could use one index and term for two different entries.
 * On failure the message is in replica_errmsg(), and replica_close must still be called. */
enum status replica_start(struct replica *r, const struct replica_peer *peers, unsigned n_peers);
/* Bootstrap a group: write a configuration in which all @peers are voters. Call this after replica_start,
 * once it is certain that the cluster is new. Does nothing if the replica has an entry or has met a leader.
 * The configuration is durable when stored_index in replica_info is above 0. */
void replica_found(struct replica *r, const struct replica_peer *peers, unsigned n_peers);

/* Notice changes of role, and begin or end leadership. Call this after each turn of the loop. */
void replica_poll(struct replica *r);
/* False: replica_poll can wait for the next tick. */
bool replica_needs_poll(const struct replica *r);
/* Do committed entries or a snapshot wait to be applied? Then the loop should not block. */
bool replica_replaying(const struct replica *r);
/* Is a snapshot from the leader stored, but not yet restored? */
bool replica_restoring(const struct replica *r);
/* Go on with a snapshot that is being taken or restored. False: there is none. Call this in each turn of the
 * loop, before replica_poll, and do not let the loop block after true. */
bool replica_step_snapshot(struct replica *r);

/* Propose @entry, an encoded log entry (log_entry.h), which is copied. *@index_out (may be NULL) gets its
 * index.
 * OK: either the entry will be applied, or leader_ended will be called.
 * NOT_LEADER (also while a transfer is prepared) and NO_SPACE: nothing has happened. */
enum status replica_propose(struct replica *r, struct bytes entry, uint64_t *index_out);

/* Like replica_propose, but never NO_SPACE. For small entries that are needed when the disk is nearly full,
 * because they allow the log to be trimmed. */
enum status replica_propose_essential(struct replica *r, struct bytes entry, uint64_t *index_out);

/* Propose a barrier, an entry without content that renews the lease. ops->barrier_done(@token) follows,
 * unless leadership ends first. */
enum status replica_barrier(struct replica *r, uint64_t token);

/* Is this replica certainly the only leader? Then a value that was read before the call may be returned as
 * linearizable. */
bool replica_lease_valid(struct replica *r);

/* Transfer leadership to @node_id, or with 0 to the voter that has most of the log.
 * OK: the transfer is being prepared. replica_ops.finish_requests gets an election timeout, at most 1 s; then
 * proposals are refused. When all pending entries have been applied, so that no outcome is unknown,
 * leadership ends and the target is told to start an election. If that takes longer than another election
 * timeout, the transfer is given up and this node stays the leader. The transfer is over when
 * replica_transferring() is false; replica_info() then names the leader.
 * NOT_LEADER: this node is not a ready leader. UNAVAILABLE: another transfer is under way. INVALID: there is
 * no such other voter. */
enum status replica_transfer(struct replica *r, uint64_t node_id);
bool replica_transferring(const struct replica *r);

/* ---- Members: see configuration_step.h ---- */

/* Whenever this replica leads, replica_poll changes the configuration step by step towards @target
 * (copied). */
void replica_set_target(struct replica *r, const struct configuration_target *target);
/* Fill @view. Return the next change of the configuration, or what that change waits for. Changes nothing. */
struct configuration_step replica_nodes(struct replica *r, struct configuration_view *view);
/* The role of @node_id in the newest configuration of this replica's log. */
enum configuration_role replica_role_of(const struct replica *r, uint64_t node_id);
/* Write the ids of the voters in that configuration to @ids, and return their number. */
unsigned replica_voters(const struct replica *r, uint64_t ids[LIMIT_REPLICAS]);

/* ---- Groups that move and split: see roster_groups.c ---- */

/* From now on, take no part in the election of a log that ends before @floor, and follow no leader of an
 * earlier term. */
void replica_set_floor(struct replica *r, struct log_floor floor);

/* A snapshot that a node makes for its own replica. */
struct replica_seed {
    struct log_floor at;
    uint32_t voters[LIMIT_REPLICAS];
    unsigned n_voters;
    struct buf snapshot;
    bool campaigns; /* the replica starts an election as soon as it can */
};
/* Install @seed as if a leader had sent it, and take over its snapshot. The term and the vote stay, unless
 * the seed's term is higher. False: the replica is busy with a snapshot, and nothing has happened. Do not
 * call this from inside a callback of libraft. */
bool replica_seed(struct replica *r, struct replica_seed *seed);
/* For a replica that will be seeded in @term, which no leader has had: apply the whole log, as if it were
 * committed. Call this until it returns true, and not from inside a callback of libraft. */
bool replica_apply_whole_log(struct replica *r, uint64_t term);
/* While @hold is true, the replica begins no snapshot. May be called inside libraft. */
void replica_hold_snapshots(struct replica *r, bool hold);
/* As the ready leader, propose a barrier unless an entry is in flight. No upcall follows. */
void replica_renew_lease(struct replica *r);
/* See group_report.leader_id. */
uint64_t replica_leader_in_contact(struct replica *r);
void replica_report(struct replica *r, struct group_report *out);

/* ---- A replica that may have forgotten votes and entries: see roster.h ---- */

enum replica_vote {
    REPLICA_VOTE_FULL,       /* the default */
    REPLICA_VOTE_NONE,       /* the replica takes no part in elections */
    REPLICA_VOTE_FOR_OTHERS, /* the replica votes, but is never a candidate */
};
/* Set how the replica takes part in elections. Unless @vote is REPLICA_VOTE_FULL, the replica follows only
 * the leaders that replica_follow_after allows, until it has caught up. REPLICA_VOTE_NONE also resets the
 * progress of catching up, and ends leadership. Do not call this from inside a callback of libraft. */
void replica_set_vote(struct replica *r, enum replica_vote vote);
/* If this replica leads, end its term. Do not call this from inside a callback of libraft. */
void replica_resign(struct replica *r);
/* Accept @node_id as the leader in terms above @term. Only the first call for a node counts. */
void replica_follow_after(struct replica *r, uint64_t node_id, uint64_t term);
/* The term up to which this replica ignores @node_id as the leader. 0: the replica has caught up, or
 * replica_follow_after has not named a term for that node. */
uint64_t replica_ignored_term(const struct replica *r, uint64_t node_id);
/* Has this replica stored and applied the log of a leader that replica_follow_after allows? It needs all
 * entries that the leader had at its election, and all that were committed when the leader reached it. */
bool replica_caught_up(const struct replica *r);
/* A candidate counts a vote only within this many election timeouts after it has asked for the vote. */
enum { REPLICA_VOTE_TIMEOUTS = 2 };

/* Take a snapshot soon, and keep only a few of the entries that it covers: this frees the log's memory. */
void replica_compact(struct replica *r);
/* Has @r taken @snapshot itself, rather than received it from a leader? */
bool replica_owns_snapshot(const struct replica *r, const struct raft_snapshot *snapshot);

/* While a replica is @patient, it waits this much longer than an election timeout: as a follower for its
 * leader, and as the leader for a quorum. The lease does not change. */
enum { REPLICA_PATIENCE_MS = 2000 };
void replica_set_patient(struct replica *r, bool patient);

/* Say whether the disk is nearly full. While it is, replica_propose answers NO_SPACE. */
void replica_set_disk_low(struct replica *r, bool low);

/* A replica's role and progress, as the node's status reports them. */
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
/* Up to this index the log is committed and on this node's disk: neither a crash nor a leader can undo it. */
uint64_t replica_kept_index(struct replica *r);
/* As leader: the last log index known to be on @node_id's disk, 0 if not known. */
uint64_t replica_match_index(struct replica *r, uint64_t node_id);
/* Milliseconds since this replica last heard from a leader, which is how stale its state can be. 0 while it
 * leads under a valid lease. The time counts from the replica's start if it has never heard from a leader, or
 * is still applying its stored log or a snapshot. */
uint64_t replica_contact_age_ms(struct replica *r);
/* Has this replica heard from a leader within an election timeout, and does its log reach the highest commit
 * index that a leader has sent? */
bool replica_keeps_up(struct replica *r);
const char *replica_errmsg(struct replica *r);

/* Refuse everything from now on. @cb fires once, when libraft has finished with the raft_io. If this replica
 * was a ready leader, leader_ended is called before. */
void replica_close(struct replica *r, void (*cb)(struct replica *r));

#endif
