/* One Raft group on one node. As leader it evaluates requests (request.h), packs their writes into log
 * entries, answers clients, loads misses from the database, and drives the flush. Every replica applies
 * committed entries to its cache state. Pure: the group reaches everything outside through struct group_env,
 * and is called back through group_on_*; time is an argument.
 *
 * A node calls group_turn through group_host.h, after each turn of its event loop. group_turn evaluates
 * requests, proposes log entries, and sends loads. */
#ifndef WB_NODE_GROUP_H
#define WB_NODE_GROUP_H

#include "flush/flush_session.h"
#include "flush/loader.h"
#include "node/group/near_limits.h"
#include "node/group/request.h"
#include "node/state/state.h"
#include "proto/base/status.h"
#include "proto/group_counters.h"
#include "proto/cluster/report.h"

struct group;

/* How far the log has come, for the measurement of where requests spend their time. */
struct group_log_progress {
    uint64_t now_us;                                 /* boot time */
    uint64_t last_index, stored_index, commit_index; /* stored: on this node's disk */
};

/* The group @offshoot splits off, and begins with these voters. */
struct group_split {
    uint32_t offshoot;
    uint32_t voters[LIMIT_REPLICAS];
    unsigned n_voters;
};

/* What a group needs from its node. None of these may call back into the group. */
struct group_env {
    void *data;
    /* See replica_propose, and replica_propose_essential when @essential. */
    enum status (*propose)(void *data, struct bytes entry, bool essential, uint64_t *index);
    enum status (*barrier)(void *data, uint64_t token); /* see replica_barrier */
    bool (*lease_valid)(void *data);
    void (*random)(void *data, void *out, unsigned len);
    /* Milliseconds since this replica last heard from the group's leader; 0 when it leads itself. */
    uint64_t (*contact_age_ms)(void *data);
    /* Call group_identity for this node's replica of group 0. */
    bool (*group0_identity)(void *data, struct flush_identity *out);
    /* Is this replica in contact with its leader, and has it applied nearly all that is committed? May be
     * NULL, which means yes. */
    bool (*keeps_up)(void *data);
    /* Called before work that may take as long as an election timeout. May be NULL. */
    void (*announce_work)(void *data);
    /* May be NULL: then group_request.waits is not measured. */
    struct group_log_progress (*log_progress)(void *data);
    /* Called while @split applies: does this node need the offshoot's first snapshot? NULL means no. If so,
     * seed follows at once, and takes over @snapshot, the offshoot's state at the log index @index. @leads:
     * this node leads the origin. */
    bool (*wants_seed)(void *data, const struct group_split *split);
    void (*seed)(
        void *data, const struct group_split *split, uint64_t index, struct buf *snapshot, bool leads);
    /* The newest report of the leader of @group, which this node does not hold; NULL: none is known. Borrowed
     * until the end of the turn. The function may be NULL. */
    const struct group_report *(*leader_report)(void *data, uint32_t group);
    /* May be NULL, which means all zeros. */
    struct last_heard (*last_heard)(void *data, uint32_t group);
    /* Pass @message to group_host_on_round of @node_id, or for 0 of all nodes, this one included. The message
     * may get lost. The function may be NULL. */
    void (*send_round)(void *data, uint64_t node_id, struct bytes message);
    const struct flusher_ops *flusher;
    void *flusher_data;
    const struct loader_ops *loader;
    void *loader_data;
};

struct group_config {
    uint32_t group;
    uint32_t group_count; /* at the cluster's birth */
    uint64_t node_id;
    bool adopt;        /* the node runs with the bare flag --adopt: see flush_session_claim.c */
    bool flush_only;   /* for a rescue: no clients, no expiry, and loads only for large_repair.h */
    bool quorum_reads; /* every read waits for a barrier: the lease is not trusted */
    struct flush_settings flush;
    unsigned table_batch_rows; /* rows of mapped tables in one batch; 0: by the time of the last batch */
    uint64_t dirty_bytes_max;
    uint64_t dirty_entries_max;
    size_t transaction_bytes_max; /* what one transaction may write; 0: LIMIT_TRANSACTION_BYTES */
    size_t filler_bytes;          /* see propose_fillers; 0: LIMIT_VALUE_BYTES */
    unsigned entry_target_bytes;  /* target size of a log entry; 0: LIMIT_ENTRY_TARGET_BYTES */
    unsigned gather_ms;           /* the longest group-commit delay (commit_delay.h); 0: none */
    unsigned entries_in_flight;   /* log entries that may be proposed and not applied; 0: the default */
    unsigned change_bytes_min;    /* smaller values are always logged whole; 0: VALUE_TRAILER_FROM_BYTES */
    /* Limits that a leader sets for all replicas through the log. */
    uint64_t sessions_max; /* see sessions.h; 0: set none of these limits */
    uint64_t session_bytes_max;
    uint64_t write_id_ms, write_id_bytes; /* see write_ids.h; 0: set neither */
    uint64_t retention_ms; /* how long flushed keys are kept in case the database goes back in time */
    uint64_t retention_bytes;
    /* back-off of the retries of a refused row; 0: 1 s and 5 min */
    unsigned quarantine_retry_min_ms, quarantine_retry_max_ms;
    unsigned expiry_sweep_ms;      /* how often the database is searched for expired rows; 0: never */
    const uint8_t *new_cluster_id; /* the id if the cluster is new; NULL: a random one. Never freed */
    uint32_t genesis_level;        /* the feature level of a new cluster; 0: LEVEL_MIN */
    unsigned state_check_ms;       /* how often the replicas compare their states; 0: never */
    /* The key filter of the node: see database/key_filter.h. */
    bool sole_writer;                                    /* no other program writes to wb.entry */
    uint64_t key_filter_bytes_min, key_filter_bytes_max; /* at least 1; both 0: there is no filter */
    unsigned key_page_rows;                              /* 0: the default */
    /* Mapped collections and large values: see collections/collections.h. 0: the defaults. */
    uint64_t collection_bytes_max;
    uint32_t collection_flat_bytes, collection_page_rows;
    uint32_t large_line_bytes;
    uint64_t hash_seed;
    uint32_t random_seed; /* for the flush's jitter */
};

struct group *group_create(const struct group_config *config, const struct group_env *env);
/* No request may be pending: call group_on_leader_ended before. */
void group_destroy(struct group *group);

/* Say whether this node has a replica of the group; after group_create it has. Without one, the state is that
 * of a new group, and every request is answered NOT_LEADER, also a stale one. Do not call this inside a turn,
 * or while the replica is open. */
void group_set_held(struct group *group, bool held);
bool group_is_held(const struct group *group);
/* Replace the budgets of the configuration: dirty_*_max, sessions_max, and the bytes of the limits. */
void group_set_budgets(struct group *group, const struct group_config *budgets);
/* As leader, work towards @split from the next turn on, until it has applied or leadership ends; NULL: give
 * that up. Call this again whenever the list may have changed, and on a new leader. A split that has already
 * applied is ignored. */
void group_want_split(struct group *group, const struct group_split *split);
/* How many groups this one knows to exist: its youngest offshoot or itself, and all before. 0 before
 * Genesis. */
uint32_t group_groups_known(const struct group *group);
/* This number changes when the cursors of scans and of `verify` become invalid: at a split, and when the node
 * ceases to hold the group. A listing (struct key_listing) that has begun before is answered INVALID. */
uint32_t group_cursor_epoch(const struct group *group);
/* Fill in the part of @out that does not come from Raft. */
void group_report(const struct group *group, struct group_report *out);
/* Do rows of this leader wait for another group (node/state/rows/state_order.h)? If so, set *@other. */
bool group_awaits_other(const struct group *group, uint32_t *other);

/* Accept @request, to finish it later. If its keys no longer belong to this group when it is evaluated, it is
 * answered NOT_LEADER, and has not run. So is a request about all keys, such as a scan, if the group splits
 * while it waits. Its keys must have belonged to this group, keys and values must be within the limits: the
 * caller has checked that. */
void group_submit(struct group *group, struct group_request *request);

/* Do everything that is due. Returns the time at which the next turn is due even without an event
 * (UINT64_MAX: none). @wall_ms is the median of the nodes' wall clocks (0: not known yet), @now_ms the boot
 * time. */
uint64_t group_turn(struct group *group, uint64_t now_ms, uint64_t wall_ms);

/* As leader, propose the feature level @level, unless it is in force, another Level is in flight, or an
 * operator holds the upgrade back. Every node must be able to run @level. Call this right after
 * group_turn. */
void group_raise_level(struct group *group, uint32_t level);
/* As leader of group 0, propose @next as the list of nodes, unless another list is in flight. @next takes
 * effect only if its version directly follows that of the present list. Call this right after group_turn. */
void group_propose_nodes(struct group *group, const struct cluster_nodes *next);
/* True for some seconds after an operator has allowed the upgrade, or after the cluster was created. The
 * level then rises without the usual wait. */
bool group_upgrade_is_urgent(const struct group *group);
/* Return the version of the SQL schema that this leader found when it last acquired the fence. *@epoch is the
 * epoch of that acquisition, or 0 if this node does not hold the fence. */
int group_schema_version(const struct group *group, uint64_t *epoch);

/* The last comparison of this replica's state with a leader's. */
struct group_comparison {
    uint64_t index; /* 0: there was none */
    uint64_t leader_id;
    uint64_t digest, leader_digest;
};
const struct group_comparison *group_comparison(const struct group *group);

/* Memory that counts against memory_max. */
uint64_t group_memory(const struct group *group);
/* Evict about @bytes of clean entries, and of mapped collections that are not in use. The second function
 * evicts collections even if they are in use. Do not call these inside a turn. */
void group_evict(struct group *group, uint64_t bytes);
void group_evict_collections(struct group *group, uint64_t bytes);
/* As leader, have @node_id load the large mapped collections that are in use. Returns a log index, which that
 * node's group_prepared_index returns when it has done so; 0: there is nothing to wait for. */
uint64_t group_prepare_transfer(struct group *group, uint64_t node_id);
uint64_t group_prepared_index(const struct group *group);
/* Before a hand-over: hold new requests back until the earlier reads and writes are answered. Else a read
 * that waits could be refused after a later write of its connection has run, and could not be repeated.
 * Call this until it returns true, which it does at once if @give_up, or until leadership ends. */
bool group_finish_requests(struct group *group, bool give_up);

/* Invalidate this replica's clean copies of @key, or of all keys: another program may have changed the rows.
 * Do not call these inside a turn. */
void group_invalidate_key(struct group *group, struct bytes key);
void group_invalidate_all(struct group *group);
/* Like group_invalidate_all, for the rows and collections of the mapping @map_id, or with 0 for wb.entry. */
void group_invalidate_table(struct group *group, uint64_t map_id);
/* For a new leader that watches: invalidate all copies at once, except those of mapped collections. */
void group_doubt_copies(struct group *group);

/* Make all keys of the quarantine due for a retry now. */
void group_retry_all(struct group *group);

/* Called by the replica; see struct replica_ops in raft/replica/replica.h. @now_ms as in group_turn; 0 while
 * the log is replayed from disk. */
void group_on_apply(struct group *group, uint64_t index, struct bytes entry, uint64_t now_ms);
bool group_may_apply(struct group *group, struct bytes entry);
struct snapshot_writer; /* node/state/snapshots/snapshot_writer.h has the steps that follow */
void group_begin_snapshot(struct group *group, struct snapshot_writer *writer, struct buf *out);
bool group_prepare_restore(struct group *group, struct bytes snapshot, uint64_t work);
enum status group_on_restore(struct group *group, struct bytes snapshot);
void group_on_leader_ready(struct group *group, uint64_t term, uint64_t now_ms);
void group_on_leader_ended(struct group *group);
void group_on_barrier(struct group *group, uint64_t token);

/* Set the flusher's data pointer, if the flusher is created after the group. Call this before the leader is
 * ready. */
void group_set_flusher(struct group *group, void *flusher_data);
/* Likewise for the loader. */
void group_set_loader(struct group *group, void *loader_data);
/* Events for the flusher and for the loader, and the data pointers to pass with them. */
const struct flusher_events *group_flusher_events(void);
void *group_flusher_events_data(struct group *group);
extern const struct loader_events group_loader_events; /* data: the group */
/* Get the identity under which the group is known in the database. False until the cluster is set up: until
 * the log entries Genesis and Claimed have applied. */
bool group_identity(const struct group *group, struct flush_identity *out);

/* See flush_session_allow_takeover; only for group 0. */
void group_allow_takeover(struct group *group, const uint8_t cluster_id[CLUSTER_ID_BYTES], uint64_t until_ms);

struct group_info {
    bool leader_ready, born, claimed;
    /* group_info leaves Raft's counters, such as `term`, at 0. */
#define MEMBER(field, metric, help) uint64_t field;
    GROUP_COUNTERS(MEMBER, MEMBER, MEMBER)
#undef MEMBER
    const char *flush_state;
    const char *flush_error; /* "" when there is none */
    const char *flush_error_class, *flush_error_sqlstate;
    struct flush_settings settings; /* in force */
    uint32_t rows_per_second;
    bool paused, recovering;
    int64_t fresh_as_of_us; /* published by this leader, and flushed; 0: nothing yet */
    uint64_t clean_bytes;   /* of entries; see also collection_bytes */
    uint64_t collection_bytes;
    uint64_t skipped_waits;             /* see group_context.skipped_waits */
    const uint64_t *incremented_fields; /* see group_context.incremented_fields */
    struct near_limit near_limits[NEAR_LIMITS_MAX];
    uint32_t n_near_limits;
    struct flush_server server; /* all zero unless the flush is connected */
};
void group_info(const struct group *group, uint64_t now_ms, struct group_info *out);
/* Move the clock of the group's log timestamps forward to @wall_ms, however far; never back. That clock may
 * have stood still while the group had no leader. */
void group_advance_clock(struct group *group, uint64_t now_ms, uint64_t wall_ms);
/* Is the flush connected to the database, and does it hold the fence? */
bool group_flushes(const struct group *group);
/* Are more than three quarters of the dirty budget used? */
bool group_budget_is_short(const struct group *group);
/* Does this node lead the group, and is it ready? */
bool group_leads(const struct group *group);
/* The group's state, to read between turns. */
const struct state *group_state(const struct group *group);

#endif
