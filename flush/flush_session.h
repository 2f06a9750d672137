/* What a leader does with the database, for one group and one term. Pure: the caller reports what the
 * database and the log did; the session calls the flusher, and returns commands to propose.
 *
 *   OFF --start--> CLAIMING --claimed--> ACQUIRING --acquired--> SETTLING --settled--> ACTIVE
 *                    ^  ^                                                                |
 *                    |  +--- rows or a heartbeat are due --- RESTING <--- others wait ---+
 *                    |
 *                    +--- after a delay --- BACKOFF, FENCED, HALTED <--- failure --- any state but OFF
 *
 *   CLAIMING   A new cluster: inspect whose database it is, propose the genesis, and claim the fence rows.
 *   ACQUIRING  The fence row gets this leader's term and a new epoch, which excludes older connections.
 *   SETTLING   The fence row's last_batch decides every batch in flight: FLUSHED up to it, ABORT for the
 *              rest; REWIND if the database went back in time; then MAPS if the mappings have changed. No
 *              batch begins before these have applied.
 *   ACTIVE     Batches are sent, several in one pipeline. After a batch with a bad row they are sent one by
 *              one and isolating, until one has no bad row. The bad rows are in the log, as quarantine,
 *              before their batch commits. After a lock of others, batches are isolating for a while, too:
 *              locked rows are set aside in the log, and what remains of their batch is sent again.
 *   RESTING    Other groups have the connection until something is due. Their heartbeats serve it, too.
 *
 * Invariant: a batch is sent only in ACTIVE. So the fence row decides every batch in the log that this
 * connection has not sent. */
#ifndef WB_FLUSH_FLUSH_SESSION_H
#define WB_FLUSH_FLUSH_SESSION_H

#include "flush/flush_plan.h"
#include "flush/flusher.h"

enum flush_session_state {
    FLUSH_OFF,
    FLUSH_CLAIMING,
    FLUSH_ACQUIRING,
    FLUSH_SETTLING,
    FLUSH_ACTIVE,
    FLUSH_RESTING,
    FLUSH_BACKOFF,
    FLUSH_FENCED,
    FLUSH_HALTED,
};
const char *flush_session_state_name(enum flush_session_state state);

/* How often a halted group tries again: so it notices the operator's repair without a restart. */
enum { FLUSH_HALTED_RETRY_MS = 5000 };

/* A command for the log. They must be proposed in order. */
enum flush_command_kind {
    FLUSH_COMMAND_GENESIS,
    FLUSH_COMMAND_CLAIMED,
    FLUSH_COMMAND_BEGIN,
    FLUSH_COMMAND_FLUSHED,
    FLUSH_COMMAND_ABORT,
    FLUSH_COMMAND_RETRY,      /* BEGIN with quarantined keys: the caller knows which are due */
    FLUSH_COMMAND_QUARANTINE, /* of @batch: the session's faults from @first, @n of them */
    FLUSH_COMMAND_REWIND,     /* the fence row names @batch */
    FLUSH_COMMAND_MAPS,       /* the session's mappings */
    FLUSH_COMMAND_SET_ASIDE,  /* as QUARANTINE, for faults that are locks */
};
struct flush_command {
    enum flush_command_kind kind;
    struct flush_identity identity; /* GENESIS */
    uint32_t rows_max;              /* BEGIN, RETRY */
    uint64_t bytes_max;             /* BEGIN */
    bool cut;                       /* BEGIN: the batch may cut transactions */
    uint64_t batch;                 /* FLUSHED; ABORT: this one and all later ones */
    uint64_t predecessor;           /* FLUSHED */
    int64_t clock_us;               /* FLUSHED: the server's, during the batch or later */
    uint32_t first, n; /* QUARANTINE, SET_ASIDE; n 0: all rows of the batch, with the session's last error */
};

/* The replicated state, as it is now. */
struct flush_view {
    bool born, claimed;
    struct flush_identity identity; /* when born */
    uint64_t last_batch;
    uint64_t newest_batch;                   /* the newest one that ever began */
    uint64_t newest_flushed;                 /* the newest one that was ever flushed */
    uint64_t in_flight[FLUSH_IN_FLIGHT_MAX]; /* batch ids, oldest first */
    uint32_t n_in_flight;
    uint32_t commands_pending; /* proposed in this term, and not applied */
    uint32_t retries_due;      /* quarantined keys to try now */
    const struct maps *maps;
    uint32_t level;
    uint64_t applied_index, flushed_index;
    uint64_t quarantine_changes; /* changes whenever the quarantine may have changed */
    bool lease_valid;            /* the lease is valid: no other node can be leader now */
    bool rate_limited;           /* the operators' rate limit allows no row now */
    /* At the front of the queue, before a key that is still in a batch; at most one batch. */
    uint32_t rows_due;
    bool overdue;                 /* the first of them has waited for much longer than it should */
    bool due_full;                /* they fill a batch, by rows or bytes */
    bool group0_known;            /* this node knows that group 0 of this cluster is born and claimed: */
    struct flush_identity group0; /* its identity (the group number is of no importance) */
};

/* ---- The parts of a session ---- */

enum { FLUSH_COMMANDS_MAX = 2 * FLUSH_IN_FLIGHT_MAX + 4 };

/* The commands that are to be proposed: a ring. */
struct flush_commands {
    struct flush_command ring[FLUSH_COMMANDS_MAX];
    uint32_t head, n;
};

/* How the database becomes this cluster's. */
struct flush_claim {
    uint64_t since_ms;
    bool inspected;
    struct flush_inspected database; /* when inspected */
    uint64_t foreign_since_ms; /* when this term first found another cluster's database; 0: it has not */
    bool fence_claimed;        /* the fence rows are written */
    bool genesis_proposed, claimed_proposed;
};

/* When to try again after a failure. */
struct flush_backoff {
    uint64_t retry_at_ms;
    unsigned delay_ms;         /* the last one, before jitter; 0: no failure since a batch was written */
    uint64_t suspect_after_ms; /* flush_session_suspect does nothing before */
    uint64_t maps_after_ms;    /* changed mappings are not read before */
};

/* The batch that began last, and the one that was sent last. */
struct flush_pacing {
    bool begin_pending;     /* a BEGIN has not applied */
    bool isolate;           /* the batch that began last is to be isolated */
    bool yields, contended; /* see flush_batch */
    bool retry;             /* it is one of quarantined keys */
    uint32_t rows_asked;
    uint32_t rows_sent;
    bool longer;                   /* more rows were sent than asked, to keep transactions whole */
    uint32_t batches_before_retry; /* as long as other rows are due */
};

/* What failures teach about the next batches. */
struct flush_limits {
    bool isolate;                /* send them isolating, until one has no fault */
    bool cut;                    /* they may cut transactions, to find a row that only COMMIT refuses */
    uint32_t rows_max;           /* at most, unless transactions make it longer; 0: as the settings say */
    uint32_t retry_rows_max;     /* the same, for quarantined keys */
    bool lock_met;               /* since the last batch began */
    uint64_t contended_until_ms; /* see flush_batch.contended */
    unsigned single_slow;        /* how many batches of one row took too long in a row */
    uint64_t condemned;          /* a batch of one row that cannot be written; 0: none */
};

/* A row that the database refused. Owned by the session. */
struct flush_session_fault {
    char *key;
    uint32_t key_len;
    char sqlstate[6];
    char *message;
};

/* The batch whose bad rows the database finds. Its transaction stays open until the faults are in the log. */
struct flush_isolation {
    uint64_t batch; /* 0: none */
    bool isolated;  /* the faults are known: */
    struct flush_session_fault *faults;
    uint32_t n_faults, n_proposed, n_applied;
    bool locked;    /* they are locks, and the batch is sent again without their rows */
    bool finishing; /* its COMMIT was sent */
};

/* At a moment when this node was certainly the leader, every write that was acknowledged before @clock_us,
 * by the server's clock, was at or below @index. */
struct flush_sample {
    int64_t clock_us;
    uint64_t index;
};
enum { FLUSH_SAMPLES_MAX = 64 };

/* How fresh the database is. */
struct flush_freshness {
    struct flush_sample samples[FLUSH_SAMPLES_MAX]; /* ordered by time and by index */
    uint32_t n_samples;
    int64_t clock_us; /* received, and becomes a sample with the next valid lease; 0: none */
};

/* The fence heartbeat, and the quarantine copy, which goes with it or with a batch. */
struct flush_heartbeat_state {
    uint64_t due_ms;
    bool pending;
    bool answered;           /* one has succeeded; the owner of the session resets this */
    bool copied;             /* the database has a quarantine copy of this term: */
    uint64_t copied_changes; /* quarantine_changes at that time */
    uint64_t copy_after_ms;
};

/* When the connection is given to other groups. */
struct flush_rest {
    uint64_t active_since_ms;
    uint64_t epoch;    /* when it was given away, and nothing has failed since; 0: it was not */
    int64_t server_us; /* see flush_resting; 0: no heartbeat was confirmed since */
    uint64_t sample_at_ms;
};

/* What flusher_events.stored said of a batch. */
struct flush_stored {
    uint64_t batch;
    struct buf exact;
};

struct flush_session {
    /* Set by flush_session_init. */
    struct flush_settings settings;
    const struct flusher_ops *flusher;
    void *flusher_data;
    uint32_t group;
    uint32_t group_count;
    bool adopt;      /* group 0 of a new cluster may claim another cluster's database */
    uint32_t random; /* for jitter */

    /* These survive a term. */
    struct flush_error last_error; /* message "": the last attempt succeeded */
    uint64_t error_since_ms;
    uint64_t error_cleared_ms; /* when the error seemed over, and no batch was written since; 0: never */
    uint64_t failures, fenced_count;
    int schema_version;                              /* as found when the fence was last acquired; 0 before */
    struct maps *maps;                               /* the same; a reference */
    struct flush_stored stored[FLUSH_IN_FLIGHT_MAX]; /* a ring */
    uint32_t stored_at;
    struct flush_shared shared; /* of the last heartbeat; owns its rows */

    /* One term. */
    enum flush_session_state state;
    uint64_t now_ms;
    uint64_t term;
    uint8_t new_cluster_id[CLUSTER_ID_BYTES]; /* for a genesis */
    uint64_t epoch;                           /* of the fence; 0: not acquired */
    uint64_t fence_batch;                     /* last_batch of the fence row */
    uint64_t sent_batch;                      /* the newest one that was sent in this epoch, or fence_batch */
    int64_t acquired_us;                      /* the server's clock when the fence was acquired */
    uint64_t *last_batches;                   /* of fence_row, at that time; owned; NULL: not known */
    uint64_t acquisitions;                    /* how often the session began to acquire the fence */
    bool calling;                             /* the flusher has not answered inspect, claim or acquire */
    int64_t published_us;                     /* the newest fresh_as_of that was published; 0: none */
    struct flush_commands commands;
    struct flush_claim claim;
    struct flush_backoff backoff;
    struct flush_pacing pacing;
    struct flush_limits limits;
    struct flush_isolation isolation;
    struct flush_freshness freshness;
    struct flush_heartbeat_state heartbeat;
    struct flush_rest rest;
};

/* ---- Calls ---- */

/* The state is OFF after it. @flusher is borrowed. */
void flush_session_init(struct flush_session *s, const struct flush_settings *settings, uint32_t group,
    uint32_t group_count, bool adopt, uint32_t random, const struct flusher_ops *flusher, void *flusher_data);
/* Free what the session owns. It must be OFF. */
void flush_session_deinit(struct flush_session *s);

/* The leader of @term is ready. @new_cluster_id is random, and used if the cluster is to be born. */
void flush_session_start(
    struct flush_session *s, uint64_t term, const uint8_t new_cluster_id[CLUSTER_ID_BYTES], uint64_t now_ms);
/* The leadership has ended. Commands that were not proposed are dropped. */
void flush_session_stop(struct flush_session *s);

/* Do what is due. Call it after every event, and at the time that it returns (UINT64_MAX: no time). */
uint64_t flush_session_turn(struct flush_session *s, const struct flush_view *view, uint64_t now_ms);

/* The next command to propose, or NULL. Remove it once it is proposed. */
const struct flush_command *flush_session_command(const struct flush_session *s);
void flush_session_pop(struct flush_session *s);

/* This leader's BEGIN has applied, and moved rows into @batch, or none (@begun is false). If it returns
 * true, build the batch behind *@predecessor and give it to flush_session_send. Otherwise the batch is
 * settled later. */
bool flush_session_begun(struct flush_session *s, uint64_t batch, bool begun, uint64_t *predecessor);
void flush_session_send(struct flush_session *s, struct flush_batch *batch);

/* @n more of the faults of @batch have applied. */
void flush_session_quarantined(struct flush_session *s, uint64_t batch, uint32_t n);
/* The same for locks. If it returns true, give what remains of the batch to flush_session_send, with the
 * values that it had. */
bool flush_session_set_aside(struct flush_session *s, uint64_t batch, uint32_t n);
/* Could that happen to the batch that has just begun? */
bool flush_session_may_send_again(const struct flush_session *s);
/* Is the COMMIT of an isolated batch due? Its faults have applied. */
bool flush_session_finish_due(const struct flush_session *s);
/* Is a fence heartbeat due? */
bool flush_session_heartbeat_due(const struct flush_session *s, const struct flush_view *view);
/* Must the next of them contain the quarantine, which is at @changes? */
bool flush_session_copy_outdated(const struct flush_session *s, uint64_t changes);
/* Send what is due. @copy is the quarantine at @changes; NULL unless it must be sent. */
void flush_session_finish(struct flush_session *s, const struct flush_heartbeat *heartbeat,
    const struct flush_quarantine *copy, uint64_t changes);
void flush_session_heartbeat(struct flush_session *s, const struct flush_heartbeat *heartbeat,
    const struct flush_quarantine *copy, uint64_t changes);
/* The newest sampled time at which every acknowledged write was at or below @index; 0: none. It counts as
 * published. */
int64_t flush_session_fresh(struct flush_session *s, uint64_t index);

/* Fill *@out for the resting @s, to go with the heartbeat of @sender; its quarantine is at @changes.
 * False: it needs a connection of its own. */
bool flush_session_join(struct flush_session *s, const struct flush_session *sender,
    struct flush_heartbeat heartbeat, uint64_t changes, struct flush_resting *out);
/* That heartbeat has committed. @s may be in any state by now. */
void flush_session_joined(
    struct flush_session *s, const struct flush_shared *shared, const struct flush_resting *row);

/* Acquire the fence again: something indicates that the database is not at the batch where it should be. Does
 * nothing if that was done in the last few seconds. */
void flush_session_suspect(struct flush_session *s, const char *why);

/* Acquire the fence again, if the session is idle, to learn the last batches of the other groups. */
void flush_session_refresh(struct flush_session *s, const struct flush_view *view);
/* Find out now, not with the next heartbeat, whether the mappings have changed. */
void flush_session_check_maps(struct flush_session *s);
/* Which rows of @batch are stored as they were sent; empty if that is not known. */
struct bytes flush_session_exact(const struct flush_session *s, uint64_t batch);

/* The flusher's events; their data pointer is the session. */
extern const struct flusher_events flush_session_events;

#endif
