/* One Raft group on one node. As leader it evaluates requests, packs their writes into log entries, answers
 * clients, loads misses from the database, and drives the flush; every replica applies committed entries to
 * its cache state. Pure: it reaches everything outside through struct group_env, and is called back through
 * group_on_*; time is an argument.
 *
 * The states of a request, from group_submit to `done`:
 *
 *   state         what it waits for                              next
 *   READY         the next turn, to be evaluated                 done, or one of the states below
 *   WAIT_LOAD     keys that must be loaded from the database     READY
 *   WAIT_APPLY    the log entry with its writes                  done; WAIT_FLUSH for level FLUSHED
 *   WAIT_OVERLAY  a log entry in flight whose writes it saw      done; WAIT_LEASE without a valid lease;
 *                                                                READY if it must be evaluated again
 *   WAIT_LEASE    a barrier that proves that we still lead       READY, and then done
 *   WAIT_FLUSH    F, the flushed index                           done
 *   WAIT_ADMIN    see group_admin.h                              READY or done
 *   PAUSED        group_resume: see transaction_pause            READY
 *
 * An answer without a write is computed once, when the request is evaluated, in the order of the requests of
 * its connection. It is sent when the writes that it saw have applied, and under the lease.
 *
 * Each request finishes exactly once, never inside group_submit. A write that may be in the log finishes with
 * OK when its entry applies, or with UNKNOWN when leadership ends or its deadline passes.
 *
 * A node calls group_turn through group_host.h. Only there are entries proposed, loads sent, and
 * requests finished that wait for no event. */
#ifndef WB_NODE_GROUP_H
#define WB_NODE_GROUP_H

#include "flush/flush_session.h"
#include "flush/loader.h"
#include "node/group/requests/operation.h"
#include "node/latency/latency.h"
#include "node/state/state.h"
#include "proto/base/status.h"

struct group;

/* What a request asks for. A new kind also needs:
 *   - a case in evaluate_request, and in prefetch_keys if it has keys (group_request.c)
 *   - an end in each state in which it can wait: when its deadline passes, and when leadership ends (group.c)
 *   - a place in the simulator's load (cluster-tests/sim/sim_op.c) */
enum group_op {
    GROUP_READ,
    GROUP_UPDATE,
    GROUP_TRANSACTION,
    GROUP_SCAN,
    GROUP_WAIT,
    GROUP_OPEN_SESSION,
    GROUP_ADMIN,
};
enum group_level { GROUP_REPLICATED, GROUP_FLUSHED };

/* The position of a listing of all keys, see group_list.c. Zero it to begin. Valid on one replica only. */
struct key_listing {
    enum { LISTING_NEW, LISTING_MEMORY, LISTING_ROWS, LISTING_DONE } pass;
    uint32_t from_len;
    uint32_t table; /* LISTING_ROWS: 0 for wb.entry, else 1 + the index of a mapping */
    uint32_t maps_changes;
    uint64_t applied_index, flushed_index, rewinds, stamp_ms; /* when it began */
    uint64_t cursor;                                          /* LISTING_MEMORY: see state_scan */
    uint8_t from[LIMIT_KEY_BYTES + 1];                        /* LISTING_ROWS: where the next page begins */
};

/* How many of its bytes a copy needs. */
static inline size_t listing_bytes(const struct key_listing *at)
{
    return offsetof(struct key_listing, from) + at->from_len;
}

/* One step over the keys in memory, or, with `listing`, over all keys. */
struct group_scan {
    uint64_t cursor; /* in and out; see state_scan */
    struct bytes prefix;
    uint32_t looks;
    /* out: for each key its length (4 bytes, little endian) and its bytes; the owner frees it */
    struct buf keys;
    uint32_t n;
    /* only for all keys */
    struct key_listing *listing;               /* in and out, instead of `cursor` */
    uint32_t skipped_types;                    /* a bit for each enum value_type */
    bool without_tables;                       /* do not go through mapped tables, even listed ones */
    uint32_t examined;                         /* out: rows, or places of the table */
    uint64_t token, last_batch, flushed_index; /* private: when the database was asked */
};

/* Add @key to the result, if it has the prefix. */
void group_scan_add(struct group_scan *scan, struct bytes key);
/* Return the key at the offset *@at of @scan->keys, and move on to the next. */
static inline struct bytes group_scan_next_key(const struct group_scan *scan, size_t *at)
{
    struct bytes key = bytes_of(scan->keys.data + *at + 4, load_le32(scan->keys.data + *at));
    *at += 4 + key.len;
    return key;
}

struct group_admin; /* see group_admin.h */
struct group_request;
struct transaction; /* see transaction.h */

/* Evaluates a transaction. OK: apply its writes. AGAIN: it needs a version that is not known yet; it is
 * called again when it is. Any other status: apply nothing, and answer the request with this status. */
typedef enum status group_evaluate(struct group_request *request, struct transaction *t);

/* A request, embedded in the caller's struct. What its pointers refer to must stay valid and unchanged until
 * `done`. */
struct group_request {
    enum group_op op;
    uint64_t conn_id;     /* a connection's reads see its writes, in the order submitted */
    uint64_t deadline_ms; /* boot time; 0: none */
    uint32_t n; /* keys of a read or a transaction, operations of an update: 1 to LIMIT_REQUEST_KEYS */
    /* read, scan */
    bool stale;               /* answer from this replica's memory, leader or not */
    bool inspect;             /* return type, length and expiry, but no value */
    uint8_t type;             /* without `inspect`: a value of another enum value_type is WRONG_TYPE */
    const struct bytes *keys; /* read; transaction: all different */
    /* transaction */
    group_evaluate *evaluate;
    /* for each key: it is only written, so its old value need not be known; NULL: none is */
    const bool *blind;
    bool open_keys; /* its function may add keys, and pause; `keys` are sorted */
    bool read_only; /* it writes nothing; a stale transaction must be read-only */
    struct group_scan *scan;
    struct group_admin *admin; /* admin */
    /* update: all operations are executed, in their order, or none */
    const struct operation *operations;
    enum group_level level;
    uint64_t session; /* 0: none */
    uint64_t sequence, first_awaited;
    bool retry;
    bool tagged; /* see sessions_claim */
    /* wait: until F is at least this; 0: until everything applied now is flushed */
    uint64_t wait_index;
    /* read, update: n of them, initially zero; the owner releases their references after `done`. transaction:
     * NULL */
    struct operation_result *results;
    void (*done)(struct group_request *request);
    /* the answer */
    enum status status;  /* the results are set with OK, NOT_FLUSHED, CONDITION_FAILED and QUARANTINED */
    const char *message; /* NULL, or the cause; only valid inside `done` */
    /* update: the log index of the write (0: nothing was written); wait: F; open session: its id */
    uint64_t index;
    unsigned retry_after_ms; /* OVERLOADED, UNAVAILABLE */
    uint64_t stamp_ms;       /* read: the time at which expiries were checked */
    uint64_t age_ms;         /* stale: time since the last contact with the leader */
    /* Each submission adds to it. Not valid until `done`. */
    struct latency_waits waits;
    /* private */
    struct group *group;
    int where;
    struct added_keys *added; /* see group_keys.c; NULL: none */
    char *refusal;            /* see group_explain_refusal; malloc'd, or NULL */
    struct list link;         /* in the list that `where` names */
    struct list live;         /* in group.live */
    struct list load_waits;   /* the loads that it waits for */
    /* in group.blockers, while later requests of its connection could overtake it: see group_wait_misses
     * and group_wait_again */
    struct list blockers;
    uint64_t number;     /* rises with each request */
    bool loaded;         /* it has waited for a load */
    bool missed;         /* it was counted as a miss, so it is no hit */
    bool load_for_order; /* it waits for loads only to keep the order of its connection */
    /* results and status are set: it only waits for writes to apply, or for the lease */
    bool answered;
    bool lease_proved;        /* a barrier that was proposed after it was evaluated has applied */
    uint64_t flush_index;     /* WAIT_FLUSH: wait until F is at least this */
    bool refused;             /* WAIT_FLUSH: it is flushed, except for a key that is in quarantine */
    uint64_t refused_changes; /* state.quarantine_changes when that was found */
};

struct group_log_progress {
    uint64_t now_us;                                 /* boot time */
    uint64_t last_index, stored_index, commit_index; /* stored: on this node's disk */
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
    /* Get the identity of group 0, if this node's replica of it has applied Genesis and Claimed. */
    bool (*group0_identity)(void *data, struct flush_identity *out);
    /* Is this replica in contact with its leader, and has it applied about all that is committed? NULL:
     * yes. */
    bool (*keeps_up)(void *data);
    /* Only for group_request.waits. NULL: they are not measured. */
    struct group_log_progress (*log_progress)(void *data);
    const struct flusher_ops *flusher;
    void *flusher_data;
    const struct loader_ops *loader;
    void *loader_data;
};

struct group_config {
    uint32_t group;
    uint32_t group_count;
    uint64_t node_id;
    bool adopt;
    bool flush_only;   /* for a rescue: the leader expires and loads nothing */
    bool quorum_reads; /* every read waits for a barrier: the lease is not trusted */
    struct flush_settings flush;
    unsigned table_batch_rows; /* rows of mapped tables in one batch; 0: no limit of their own */
    uint64_t dirty_bytes_max;
    uint64_t dirty_entries_max;
    unsigned entry_target_bytes; /* target size of a log entry; 0: LIMIT_ENTRY_TARGET_BYTES */
    unsigned gather_ms;          /* see gather.h; 0: entries never wait */
    unsigned entries_in_flight;  /* log entries that may be proposed and not applied; 0: the default */
    unsigned change_bytes_min;   /* smaller values are always logged whole; 0: VALUE_LARGE_BYTES */
    /* Limits that a leader sets for all replicas through the log. */
    uint64_t sessions_max; /* see sessions.h; 0: set none of these limits */
    uint64_t session_bytes_max;
    uint64_t retention_ms; /* how long flushed keys are kept in case the database goes back in time */
    uint64_t retention_bytes;
    /* back-off of the retries of a refused row; 0: 1 s and 5 min */
    unsigned quarantine_retry_min_ms, quarantine_retry_max_ms;
    unsigned expiry_sweep_ms; /* how often the database is searched for expired rows; 0: never */
    uint32_t genesis_level;   /* the feature level of a new cluster; 0: LEVEL_MIN */
    unsigned state_check_ms;  /* how often the replicas compare their states; 0: never */
    uint64_t hash_seed;
    uint32_t random_seed; /* for the flush's jitter */
};

struct group *group_create(const struct group_config *config, const struct group_env *env);
/* No request may be pending: call group_on_leader_ended before. */
void group_destroy(struct group *g);

/* Accept @request, to finish it later. Its keys must belong to this group, keys and values must be within the
 * limits: the caller has checked that. */
void group_submit(struct group *g, struct group_request *request);

/* Let the paused @r be evaluated again, and the requests behind it. */
void group_resume(struct group_request *r);
/* The message of their TIMEOUT. */
extern const char group_paused_too_long[];

/* Give the submitted @r a sentence, cut at LIMIT_REFUSAL_BYTES. It becomes the message if @r finishes, now or
 * later, with INVALID and no other message. */
void group_explain_refusal(struct group_request *r, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Do everything that is due. Returns the time at which the next turn is due even without an event
 * (UINT64_MAX: none). @wall_ms is the wall clock of most nodes (0: not known yet), @now_ms the boot time. */
uint64_t group_turn(struct group *g, uint64_t now_ms, uint64_t wall_ms);

/* As leader, propose the feature level @level, unless it is in force, proposed or held. Every node must be
 * able to run it. Call this right after group_turn. */
void group_raise_level(struct group *g, uint32_t level);
/* As leader of group 0, propose @next as the list of nodes, unless another one is in flight. It takes effect
 * only if it has the next version. Call this right after group_turn. */
void group_propose_members(struct group *g, const struct members *next);
/* Should the level rise without the usual wait? An operator has just said so, or the cluster is new. */
bool group_upgrade_is_urgent(const struct group *g);
/* The version of the SQL schema when this leader last acquired the fence, and the fence's *@epoch then (0: it
 * does not hold the fence). */
int group_schema_version(const struct group *g, uint64_t *epoch);

/* The last comparison of this replica's state with a leader's. */
struct group_comparison {
    uint64_t index; /* 0: there was none */
    uint64_t leader_id;
    uint64_t digest, leader_digest;
};
const struct group_comparison *group_comparison(const struct group *g);

/* Memory that counts against memory_max. */
uint64_t group_memory(const struct group *g);
/* Free @bytes of it by evicting clean entries, as far as there are any. Do not call this inside a turn. */
void group_evict(struct group *g, uint64_t bytes);

/* Invalidate this replica's clean copies of @key, or of all keys: another program may have changed the rows.
 * Do not call these inside a turn. */
void group_invalidate_key(struct group *g, struct bytes key);
void group_invalidate_all(struct group *g);

/* Called by the replica; see struct replica_ops in raft/replica/replica.h. @now_ms as in group_turn; 0 while
 * the log is replayed from disk. */
void group_on_apply(struct group *g, uint64_t index, struct bytes entry, uint64_t now_ms);
enum status group_on_restore(struct group *g, struct bytes snapshot);
void group_on_leader_ready(struct group *g, uint64_t term, uint64_t now_ms);
void group_on_leader_ended(struct group *g);
void group_on_barrier(struct group *g, uint64_t token);

/* Set the flusher's data pointer, if the flusher is created after the group. Call this before the leader is
 * ready. */
void group_set_flusher(struct group *g, void *flusher_data);
/* Events for the flusher and for the loader, and the data pointers to pass with them. */
const struct flusher_events *group_flusher_events(void);
void *group_flusher_events_data(struct group *g);
extern const struct loader_events group_loader_events; /* data: the group */
/* Get the identity of the group's database. False until Genesis and Claimed have applied. */
bool group_identity(const struct group *g, struct flush_identity *out);

struct group_info {
    bool leader_ready, born, claimed;
    uint64_t applied_index, flushed_index, last_batch;
    uint64_t dirty_entries, dirty_bytes, oldest_dirty_ms;
    uint32_t batches_in_flight;
    uint64_t entries, bytes;
    const char *flush_state;
    const char *flush_error; /* "" when there is none */
    const char *flush_error_class, *flush_error_sqlstate;
    uint64_t flush_error_ms;        /* how long ago it began */
    struct flush_settings settings; /* in force */
    uint32_t rows_per_second;
    bool paused, recovering;
    uint64_t quarantined, retained, retained_bytes, retained_batches, rewinds, lost, lost_ms;
    int64_t fresh_as_of_us; /* what this leader published last; 0: nothing yet */
    uint64_t rows_flushed, batches_flushed, writes_applied, loads, hits, misses, flush_failures, fenced,
        epoch;
    uint64_t evicted, expired, expiring, sessions, session_results, session_bytes, clean_bytes;
};
void group_info(const struct group *g, uint64_t now_ms, struct group_info *out);
/* Move the group's time to @wall_ms if that is ahead. It may have stood still while the cluster did. */
void group_advance_clock(struct group *g, uint64_t now_ms, uint64_t wall_ms);
/* Is the wall clock further from the group's stamps than stamp.h corrects? Then the nodes' clocks need
 * attention; *@offset_ms is how far the wall clock is ahead. False while the age of the stamps is unknown. */
bool group_clock_is_off(const struct group *g, uint64_t now_ms, uint64_t wall_ms, int64_t *offset_ms);
/* Is the flush connected to the database, and does it hold the fence? */
bool group_flushes(const struct group *g);
/* Are more than three quarters of the dirty budget used? */
bool group_budget_is_short(const struct group *g);
/* Does this node lead the group, and is it ready? */
bool group_leads(const struct group *g);
/* The group's state, to read between turns. */
const struct state *group_state(const struct group *g);

#endif
