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
 *   SETTLING   Propose SERVERS if the server is new. The fence row's last_batch tells which batches in flight
 *              committed. Propose FLUSHED for the batches up to last_batch and ABORT for the rest; REWIND if
 *              the database went back in time; then MAPS if the mappings have changed. No batch begins before
 *              these commands have applied.
 *   ACTIVE     Batches are sent, several in one pipeline. After a batch has failed because of a bad row,
 *              batches are sent one at a time and isolating (the flusher finds and skips the bad rows), until
 *              a batch has no bad row. The log quarantines the bad rows before their batch commits. Batches
 *              are also isolating for a while after another application's lock was met: the log sets the
 *              locked rows aside, and the rest of their batch is sent again.
 *   RESTING    The group has given its connection to other groups, whose heartbeats check its fence row.
 *
 * Invariant: a batch is sent only in ACTIVE, after the acquire has shut out all older connections. So in
 * SETTLING no batch can still commit, and the fence row alone tells which batches are in the database. */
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

/* How often a halted group tries again, so that it notices the operator's repair without a restart. */
enum { FLUSH_HALTED_RETRY_MS = 5000 };

/* The commands that the session asks the caller to propose to the log, in the order given. */
enum flush_command_kind {
    FLUSH_COMMAND_GENESIS,
    FLUSH_COMMAND_CLAIMED,
    FLUSH_COMMAND_BEGIN,
    FLUSH_COMMAND_FLUSHED,
    FLUSH_COMMAND_ABORT,
    FLUSH_COMMAND_RETRY,      /* like BEGIN, for the quarantined keys that the caller finds due */
    FLUSH_COMMAND_QUARANTINE, /* quarantine the @n rows of @batch at isolation.faults[@first] */
    FLUSH_COMMAND_REWIND,     /* the database went back in time: its last batch is @batch */
    FLUSH_COMMAND_MAPS,       /* adopt flush_session.maps, the mappings of the database */
    FLUSH_COMMAND_SET_ASIDE,  /* like QUARANTINE, for rows that other applications have locked */
    FLUSH_COMMAND_SERVERS,    /* store flush_view.servers */
    FLUSH_COMMAND_ID_MARKS,   /* let flush_view.id_marks follow flush_session.ids */
};
struct flush_command {
    enum flush_command_kind kind;
    struct flush_identity identity; /* GENESIS */
    uint32_t rows_max;              /* BEGIN, RETRY */
    uint64_t bytes_max;             /* BEGIN */
    bool cut;                       /* BEGIN: the batch may split a client's transaction */
    uint64_t batch;                 /* FLUSHED: this batch; ABORT: this batch and all later ones */
    bool with_progress;             /* REWIND: by flush_session.progress; see state_recovery.h */
    uint64_t predecessor;           /* FLUSHED */
    int64_t clock_us;               /* FLUSHED: the server's clock, during the batch or later */
    /* QUARANTINE, SET_ASIDE: a range of isolation.faults. If n is 0: all rows of the batch, with
     * limits.condemned_by as their error. */
    uint32_t first, n;
};

/* What the session must know of the group's replicated state. The caller fills it in for each turn. */
struct flush_view {
    /* born: the GENESIS has applied, so the cluster has an identity. claimed: CLAIMED has applied. */
    bool born, claimed;
    bool unproven;                  /* the group was recovered, and its log may be older than the database */
    struct flush_identity identity; /* when born */
    uint64_t last_batch;
    uint64_t newest_batch;   /* the newest batch that ever began */
    uint64_t newest_flushed; /* the newest batch that was ever flushed, even if rewound since */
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
    /* How many rows at the front of the dirty queue are due. The count stops at a key that is still in a
     * batch, and at the size of one batch. */
    uint32_t rows_due;
    bool overdue;                 /* the first due row has been dirty for over twice the flush age */
    bool due_full;                /* the due rows fill a batch, by rows or bytes */
    bool several_tables;          /* the queue has rows of more than one table */
    bool group0_known;            /* this node knows that group 0 of this cluster is born and claimed */
    struct flush_identity group0; /* valid if group0_known; its field `group` is ignored */
    /* The node's list, which the session changes when it reaches a new server; NULL: there is none. */
    struct servers *servers;
    const struct servers *logged_servers; /* the list in this group's state */
    const struct id_marks *id_marks;      /* NULL: the group keeps none */
};

/* ---- The parts of a session ---- */

enum { FLUSH_COMMANDS_MAX = 2 * FLUSH_IN_FLIGHT_MAX + 4 };

/* The commands that are to be proposed: a ring. */
struct flush_commands {
    struct flush_command ring[FLUSH_COMMANDS_MAX];
    uint32_t head, n;
};

/* The progress of the claim, which makes the database this cluster's. */
struct flush_claim {
    uint64_t since_ms;
    bool inspected;
    struct flush_inspected database; /* when inspected */
    uint64_t foreign_since_ms; /* when this term first found another cluster's database; 0: it has not */
    bool fence_claimed;        /* the claim has written the fence rows */
    bool genesis_proposed, claimed_proposed;
};

/* An operator's consent to take the database from one cluster. */
struct flush_takeover {
    uint8_t cluster_id[CLUSTER_ID_BYTES];
    uint64_t until_ms; /* 0: there is no consent */
};

/* When to try again after a failure. */
struct flush_backoff {
    uint64_t retry_at_ms;
    unsigned delay_ms;         /* the last delay, before jitter; 0: no failure since a batch was written */
    uint64_t suspect_after_ms; /* flush_session_suspect does nothing before this time */
    uint64_t maps_after_ms;    /* until this time, a further FLUSH_ERROR_MAPS counts as a failure */
};

/* Facts about the batch that began last, and about the batch that was sent last. */
struct flush_pacing {
    bool begin_pending;              /* a BEGIN has not applied */
    bool isolate;                    /* the batch that began last is to be isolated */
    bool yields, contended, hurried; /* see flush_batch */
    bool retry;                      /* the batch consists of quarantined keys */
    uint32_t rows_asked;
    uint32_t rows_sent;
    uint64_t sent_ms;
    bool longer;                   /* rows_sent > rows_asked, so as not to split a client's transaction */
    uint32_t batches_before_retry; /* ordinary batches to begin before the next retry, if rows are due */
};

/* Restrictions on the next batches, which follow from recent batches and failures. */
struct flush_limits {
    bool isolate;              /* send batches isolating, until one has no fault */
    uint64_t isolate_until_ms; /* and before this time, because rows were missing */
    uint32_t refused;          /* rows of the last isolated batch, unless that was a retry */
    bool gave_up;              /* some of those rows were not tried */
    bool cut;                  /* batches may split transactions, to find a row that only COMMIT refuses */
    uint32_t rows_max;         /* rows in a batch, unless a transaction needs more; 0: as the settings say */
    uint32_t retry_rows_max;   /* like rows_max, for batches of quarantined keys */
    bool lock_met;             /* another application's lock was met since the last batch began */
    uint64_t contended_until_ms; /* see flush_batch.contended */
    uint32_t locked_rows; /* by flusher_events.timed, like held_us; valid before locked_rows_until_ms */
    int64_t held_us;
    uint64_t locked_rows_until_ms;
    unsigned single_slow; /* consecutive batches of a single row that timed out */
    uint64_t condemned;   /* a batch of one row that cannot be written, and will be quarantined; 0: none */
    struct flush_error condemned_by; /* the error of that batch; the reconnect may meet other errors */
};

/* A row that the database refused. Owned by the session. */
struct flush_session_fault {
    char *key;
    uint32_t key_len;
    char sqlstate[6];
    char *message;
};

/* The batch that is being isolated. Its transaction stays open until its faults have applied in the log. */
struct flush_isolation {
    uint64_t batch; /* 0: none */
    bool isolated;  /* the flusher has reported the faults */
    struct flush_session_fault *faults;
    uint32_t n_faults, n_proposed, n_applied;
    bool locked;    /* the faults are locked rows; the batch is sent again without these rows */
    bool finishing; /* the batch's COMMIT was sent */
};

/* States that every write which was acknowledged before @clock_us, by the server's clock, has a log index of
 * at most @index. So once @index is flushed, the database is fresh as of @clock_us. */
struct flush_sample {
    int64_t clock_us;
    uint64_t index;
};
enum { FLUSH_SAMPLES_MAX = 64 };

/* How fresh the database is. */
struct flush_freshness {
    struct flush_sample samples[FLUSH_SAMPLES_MAX]; /* ordered by time and by index */
    uint32_t n_samples;
    bool sampled;     /* since the fence was acquired */
    int64_t clock_us; /* a server time that becomes a sample once the lease is valid; 0: none */
};

/* The samples that were sent as fresh_as_of. Each holds only once the log is flushed up to its index. */
struct flush_published {
    struct flush_sample newest;
    struct flush_sample awaited; /* an older one, so that holds_us advances even if batches always overlap */
    int64_t holds_us;            /* the fresh_as_of for the status; 0: none yet */
};

/* The state of the fence heartbeat and of the quarantine copy. The copy is sent with a heartbeat, or with the
 * COMMIT of an isolated batch. */
struct flush_heartbeat_state {
    uint64_t due_ms, sent_ms;
    uint64_t checked_ms; /* sent_ms of the last one that has succeeded: the mappings were current then */
    bool pending;
    bool answered;           /* a heartbeat has succeeded since the caller last cleared this flag */
    bool copied;             /* the database has a quarantine copy from this term */
    uint64_t copied_changes; /* flush_view.quarantine_changes when that copy was made */
    uint64_t copy_after_ms;
};

/* The state of a rest: the time in FLUSH_RESTING, while other groups use this group's connection slot. */
struct flush_rest {
    uint64_t active_since_ms;
    uint64_t epoch;    /* the fence's epoch when the rest began; 0 after the next acquire or failure */
    int64_t server_us; /* the server's start time; 0 until a shared heartbeat confirms the fence row */
    uint64_t sample_at_ms;
};

/* What flusher_events.stored has reported for a batch. */
struct flush_stored {
    uint64_t batch;
    struct buf exact;
    uint32_t duplicates;
};

/* The last signs of the server on which the session has settled. 0: none in this term. */
struct flush_contact {
    uint64_t confirmed_ms, lost_ms;
    bool lost; /* since it was confirmed */
};

struct flush_session {
    /* Set by flush_session_init. */
    struct flush_settings settings;
    const struct flusher_ops *flusher;
    void *flusher_data;
    uint32_t group;
    uint32_t group_count;
    bool adopt;      /* group 0 of a new cluster may claim the database of a cluster that lacks this flag */
    uint32_t random; /* for jitter */

    /* These fields are kept from one term to the next. */
    struct flush_error last_error; /* message "": the last attempt succeeded */
    uint64_t error_since_ms;
    uint64_t error_cleared_ms; /* when last_error was cleared; 0: never, or a batch has committed since */
    uint64_t failures, fenced_count;
    int schema_version; /* as read when the fence was last acquired; 0 before */
    struct maps *maps;  /* as read when the fence was last acquired; a reference */
    struct flush_stored stored[FLUSH_IN_FLIGHT_MAX]; /* a ring */
    uint32_t stored_at;
    struct flush_takeover takeover;
    struct flush_shared shared; /* the resting groups in our last heartbeat; owns its rows */

    /* These fields describe the current term. */
    enum flush_session_state state;
    uint64_t now_ms;
    uint64_t term;
    uint8_t new_cluster_id[CLUSTER_ID_BYTES]; /* for a genesis */
    uint64_t epoch;                           /* of the fence; 0: not acquired */
    uint64_t fence_batch;                     /* last_batch of the fence row */
    struct progress progress;                 /* of the fence row, when it was acquired */
    uint64_t sent_batch;                      /* the newest batch sent in this epoch, or else fence_batch */
    int64_t acquired_us;                      /* the server's clock when the fence was acquired */
    uint64_t *last_batches;                   /* by fence_row, for LIMIT_GROUPS; owned; NULL: not known */
    uint64_t incarnation;                     /* by fence_row */
    struct id_survey ids;                     /* by fence_row; its rows are in id_rows */
    struct buf id_rows;
    uint32_t n_last_batches;     /* of the fence rows; later groups have their ancestor's */
    uint64_t acquisitions;       /* how often the session began to acquire the fence */
    bool calling;                /* the flusher has not answered inspect, claim or acquire */
    struct flush_server server;  /* on which the fence was last acquired */
    uint64_t servers_at_connect; /* servers.changes when the last acquire began */
    uint64_t servers_proposed;   /* servers.changes at the last SERVERS of this term */
    struct flush_published published;
    struct flush_commands commands;
    struct flush_claim claim;
    struct flush_backoff backoff;
    struct flush_contact contact;
    struct flush_pacing pacing;
    struct flush_limits limits;
    struct flush_isolation isolation;
    struct flush_freshness freshness;
    struct flush_heartbeat_state heartbeat;
    struct flush_rest rest;
};

/* ---- Calls ---- */

/* The session starts in state OFF. @flusher is borrowed. */
void flush_session_init(struct flush_session *s, const struct flush_settings *settings, uint32_t group,
    uint32_t group_count, bool adopt, uint32_t random, const struct flusher_ops *flusher, void *flusher_data);
/* Free what the session owns. The session must be OFF. */
void flush_session_deinit(struct flush_session *s);

/* Call when this node has become the ready leader of @term. @new_cluster_id is random, and becomes the
 * cluster's id if the cluster has none yet. */
void flush_session_start(
    struct flush_session *s, uint64_t term, const uint8_t new_cluster_id[CLUSTER_ID_BYTES], uint64_t now_ms);
/* Call when the leadership has ended. Commands that were not proposed yet are dropped. */
void flush_session_stop(struct flush_session *s);

/* Let a new cluster take over the database of @cluster_id, until @until_ms. */
void flush_session_allow_takeover(
    struct flush_session *s, const uint8_t cluster_id[CLUSTER_ID_BYTES], uint64_t until_ms);

/* Do what is due. Call this after every event, and at the time that it returns (UINT64_MAX: no timer
 * needed). */
uint64_t flush_session_turn(struct flush_session *s, const struct flush_view *view, uint64_t now_ms);

/* Return the next command to propose, or NULL. Call flush_session_pop once the command is proposed. */
const struct flush_command *flush_session_command(const struct flush_session *s);
void flush_session_pop(struct flush_session *s);

/* How many rows of mapped tables a batch that begins at @now_ms may lock (flush_plan_locked_rows). */
uint32_t flush_session_locked_rows(const struct flush_session *s, uint64_t now_ms, unsigned most_ms);

/* Call when this leader's BEGIN has applied. @begun tells whether it moved any rows into @batch. If the
 * result is true, build the batch with *@predecessor and pass it to flush_session_send. Otherwise do not send
 * the batch: the session settles it later. */
bool flush_session_begun(struct flush_session *s, uint64_t batch, bool begun, uint64_t *predecessor);
void flush_session_send(struct flush_session *s, struct flush_batch *batch);

/* Call when the log has quarantined @n more of the faults of @batch. */
void flush_session_quarantined(struct flush_session *s, uint64_t batch, uint32_t n);
/* Call when the log has set aside @n more locked rows of @batch. If the result is true, pass the remaining
 * rows of the batch to flush_session_send again, with the values that they had the first time. */
bool flush_session_set_aside(struct flush_session *s, uint64_t batch, uint32_t n);
/* Whether the batch that has just begun may have to be sent again after flush_session_set_aside. */
bool flush_session_may_send_again(const struct flush_session *s);
/* Whether the COMMIT of an isolated batch is due, because all its faults have applied. */
bool flush_session_finish_due(const struct flush_session *s);
/* Is a fence heartbeat due? */
bool flush_session_heartbeat_due(const struct flush_session *s, const struct flush_view *view);
/* Whether the next heartbeat or finish must carry a quarantine copy. @changes is the current
 * flush_view.quarantine_changes. */
bool flush_session_copy_outdated(const struct flush_session *s, uint64_t changes);
/* Send the COMMIT or the heartbeat that is due. @copy is NULL unless the copy is outdated; @changes is the
 * flush_view.quarantine_changes that the copy reflects. */
void flush_session_finish(struct flush_session *s, const struct flush_heartbeat *heartbeat,
    const struct flush_quarantine *copy, uint64_t changes);
void flush_session_heartbeat(struct flush_session *s, const struct flush_heartbeat *heartbeat,
    const struct flush_quarantine *copy, uint64_t changes);
/* Return the fresh_as_of that holds once the log is flushed up to @index: the time of the newest flush_sample
 * whose index is at most @index, or 0 if there is none. That sample is stored in published.newest. */
int64_t flush_session_fresh(struct flush_session *s, uint64_t index);

/* Fill *@out so that the heartbeat of @sender also checks the fence row of the resting @s. @changes is the
 * current quarantine_changes of @s. Returns false if @s needs a connection of its own. */
bool flush_session_join(struct flush_session *s, const struct flush_session *sender,
    struct flush_heartbeat heartbeat, uint64_t changes, struct flush_resting *out);
/* Call when the shared heartbeat with @row has committed. @s may be in any state by now. */
void flush_session_joined(
    struct flush_session *s, const struct flush_shared *shared, const struct flush_resting *row);

/* Acquire the fence again, because the caller has evidence (@why) that the database is not at the expected
 * batch. Does nothing for a few seconds after such a call, and after the session has changed its server. */
void flush_session_suspect(struct flush_session *s, const char *why);

/* Does the session hold the fence, on flush_session.server? */
bool flush_session_has_server(const struct flush_session *s);

/* If the session is idle, acquire the fence again, which reads every group's last_batch into last_batches. */
void flush_session_refresh(struct flush_session *s, const struct flush_view *view);
/* The schema has been migrated to at least @version. */
static inline void flush_session_note_schema(struct flush_session *s, int version)
{
    if (s->epoch != 0 && s->schema_version < version) {
        s->schema_version = version;
    }
}
/* Has the server on which the session has settled answered lately, and not failed since? */
bool flush_session_has_contact(const struct flush_session *s, uint64_t now_ms);
/* Connect, or send a heartbeat, at @at_ms at the latest. */
void flush_session_seek_contact(struct flush_session *s, uint64_t at_ms);
/* Find out now, not with the next heartbeat, whether the mappings have changed. */
void flush_session_check_maps(struct flush_session *s);
/* What flusher_events.stored has reported for @batch; all zero if that is not known. */
struct flush_outcome flush_session_outcome(const struct flush_session *s, uint64_t batch);

/* The flusher's events; their data pointer is the session. */
extern const struct flusher_events flush_session_events;

#endif
