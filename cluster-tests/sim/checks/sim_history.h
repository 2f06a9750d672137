/* What the simulated cluster has promised so far, and the checks that it keeps these promises.
 *
 * The first replica that applies an entry adds it to the history; every other replica must then agree.
 * From the log follows what the database may hold (sim_check_database.c), and what a client may be
 * answered (sim_check_results.c). The first broken promise is kept as a message, and ends the run.
 *
 * There are six kinds of keys, so that the log can be checked without the clients:
 *   plain     set to values that are different each time, and deleted
 *   counter   only incremented
 *   list      texts that are different each time are appended, and it is deleted
 *   expiring  as plain, with expiries that are set, changed and removed
 *   hash      its fields are set to values that are different each time, and removed
 *   account   two neighbouring keys are a pair. Transactions move amounts between them: the sum stays zero */
#ifndef WB_SIM_HISTORY_H
#define WB_SIM_HISTORY_H

#include "cluster-tests/sim/fakes/fake_db.h"
#include "cluster-tests/sim/sim_outcome.h"
#include "node/group/requests/native/operation.h"
#include "node/state/state.h"
#include "proto/log.pb-c.h"

enum { SIM_KEYS_MAX = 32, SIM_KEY_BYTES = 16, SIM_VALUE_BYTES = 32 };

enum sim_key_kind { SIM_PLAIN, SIM_COUNTER, SIM_LIST, SIM_EXPIRING, SIM_HASH, SIM_ACCOUNT };

/* One write of one key in the log. */
struct sim_record {
    uint64_t index;
    uint64_t version;
    struct value *value; /* a reference; NULL: a delete */
    uint8_t type;        /* enum value_type */
    uint64_t expires_at_ms;
    uint64_t serial; /* of the value, or of the last text of a list; 0: a delete, a counter */
    /* The leader evaluated the write between these two times. */
    uint64_t after_ms, stamp_ms;
    int64_t known_us; /* when a client first saw it, by the database's clock; 0: never */
};

struct sim_key {
    char name[SIM_KEY_BYTES];
    enum sim_key_kind kind;
    bool is_free; /* it gets all commands, so only its way from the log to the database is checked */
    uint32_t group;
    struct sim_record *records; /* by version */
    size_t n, capacity;
    uint64_t floor;        /* a read that starts now must not return an older version */
    bool gone;             /* and a client saw that the key was absent after the version before */
    uint64_t acknowledged; /* the newest version that a client saw */
    uint64_t removed; /* the newest entry in which a transaction deleted it, perhaps before another write */
    /* in the database */
    uint64_t db_version;     /* the present version, also of a delete */
    uint64_t db_most;        /* the highest version that it ever had */
    bool repeated;           /* two batches have written one version */
    uint64_t batch;          /* the newest one that wrote the key, ... */
    uint64_t batch_stamp_ms; /* ... and the stamp of its FLUSHED entry; 0: none yet */
    uint64_t counted;        /* this version was counted as lost, though the database may have it */
    uint64_t excused;        /* versions up to this one may be missing: counted as lost, or dropped */
    bool lost;               /* some were lost: reads may return older values */
    /* Of a pair's first account: the last log index at which the database had no half of a move. */
    uint64_t whole_index;
    uint64_t cut_index; /* of a pair's first account: the newest move that a batch was allowed to split */
    /* in quarantine */
    bool quarantined;
    uint64_t quarantine_index; /* the newest log index at which it was */
    uint64_t dropped_index;    /* the last one at which an operator has dropped it from the quarantine */
    uint64_t refused_batch;    /* the newest batch whose row was put there by the log */
    /* How many requests may have deleted the key, or written its value again with another expiry; and how
     * many such writes the log has without another explanation. */
    uint64_t deletes_asked, deletes, rewrites_asked, rewrites;
};

/* What clients knew when a request began: its result must not be older. */
struct sim_before {
    uint64_t floor;
    bool gone;
    uint64_t acknowledged;
    uint64_t stamp_ms; /* of the newest entry of the group's log */
    uint64_t index;    /* likewise */
};

/* The first replica's state at one log index. */
struct sim_point {
    uint64_t entry_hash; /* 0: not applied yet */
    uint64_t state_hash;
    uint64_t flushed_index;
    uint64_t applied_us; /* by the first replica; 0: not known */
};

struct sim_group_history {
    struct sim_point *points; /* by log index */
    size_t n;
    uint64_t newest; /* the newest index */
    uint64_t flushed_index;
    bool has_split;     /* both sides of a split count the rows that retention had dropped before */
    bool unseeded;      /* it has split off at `newest`, and no replica has had that state yet */
    uint64_t many_keys; /* entries with more than one write */
    uint64_t version_base;
    uint64_t term;     /* of the newest entry */
    uint64_t stamp_ms; /* of the newest entry */
    uint64_t after_ms; /* the writes of the next entry were evaluated after this */
    /* what the log says about the flush */
    uint64_t last_batch;
    uint64_t batch_stamp_ms; /* of the entry that said so */
    uint64_t rewinds, lost;
    bool rewound;            /* the database went back in time before */
    uint64_t travel_index;   /* the newest log index at which it had just been replaced, or was recovering */
    uint64_t cut_batch;      /* the newest batch that was allowed to split transactions */
    bool cut_at_old_level;   /* a leader may go on with that after the level has risen */
    uint32_t level_at_begin; /* of the newest batch's entry */
    bool begun_at_old_level; /* the leader may have proposed that batch before the level rose */
    uint64_t lost_unchecked; /* lost rows that were counted before they could be identified */
    bool check_losses_later; /* ... which is still the case */
    uint64_t quarantines, drops, losses;
    int64_t fresh_us;         /* fresh_as_of, as the database has it */
    struct sim_outcomes once; /* also of the groups that have split off; these have none of their own */
};

struct sim_history {
    const struct fake_db *db;  /* NULL: there is none */
    bool retention_is_by_time; /* the memory limit does not shorten it */
    bool forces_cuts;          /* the simulator itself makes the leaders cut their batches */
    bool has_table;            /* the log also has mapped rows or large values, with their own checks */
    bool travelled;            /* the database went back in time at least once */
    struct sim_key keys[SIM_KEYS_MAX];
    unsigned n_keys;
    struct sim_group_history groups[SIM_GROUPS_MAX];
    uint32_t n_born;
    bool *refused;         /* by serial: a client was answered that it was not written */
    uint64_t *written_at;  /* by serial: the index of its write */
    uint64_t *followed_by; /* by serial of an account: the move that began from it */
    uint64_t serials, serials_capacity;
    uint64_t writes, acknowledged, reads, flushed_rows, flush_waits, expired;
    bool failed;
    char failure[4096];
};

void sim_history_init(struct sim_history *h, unsigned n_keys, uint32_t group_count);
void sim_history_deinit(struct sim_history *h);

/* Draw the serial number of a new value. Values are unique. */
uint64_t sim_history_serial(struct sim_history *h);
/* Write the value with this number for a key of @kind (for a list: the text to append) to @out, which has
 * SIM_VALUE_BYTES. Returns its length. */
size_t sim_value_text(enum sim_key_kind kind, uint64_t serial, char *out);

/* Write an account's value, with @amount and the serial number of the write, to @out. */
size_t sim_account_text(int64_t amount, uint64_t serial, char *out);
struct sim_account {
    int64_t amount;
    uint64_t serial; /* 0: the account is absent */
};
struct sim_account sim_account_read(struct bytes value);
/* Did one move write both accounts of a pair, @a and @b? Empty: the account is absent. */
bool sim_accounts_match(struct bytes a, struct bytes b);
/* Parse "value-N". Returns N, or 0 for any other text. */
uint64_t sim_value_serial(struct bytes text);
/* The other account of the pair. */
unsigned sim_history_partner(const struct sim_history *h, unsigned key);

/* ---- The log ---- */

/* Check @entry, which a replica of @group has applied at @index with @state as the result. */
void sim_history_applied(
    struct sim_history *h, uint32_t group, uint64_t index, struct bytes entry, const struct state *state);
/* Check @state, to which a replica was restored from a snapshot. */
void sim_history_restored(struct sim_history *h, uint32_t group, const struct state *state);

/* Note that @offshoot has split off by the entry that @origin has just applied. Call it before
 * sim_history_applied. */
void sim_history_split(struct sim_history *h, uint32_t offshoot, const struct state *origin);

/* ---- The database (sim_check_database.c) ---- */

/* Check a batch at its COMMIT. */
void sim_history_check_commit(struct sim_history *h, const struct fake_commit *commit);
/* Count the pairs of accounts of the group of which the database has half of a move after @commit. That is
 * allowed after a quarantine, after time travel, and for a batch that the log allowed to split
 * transactions; else the check fails. */
unsigned sim_history_check_pairs(struct sim_history *h, const struct fake_commit *commit);
/* Check the fence row of @group after a change: its freshness and its quarantine count must be true. */
void sim_history_check_fence(struct sim_history *h, uint32_t group);
/* Copy the version of each key in the database to @versions, of n_keys. */
void sim_history_copy_versions(const struct sim_history *h, uint64_t *versions);
/* Note that the database was replaced by the copy made with @versions. */
void sim_history_database_replaced(struct sim_history *h, const uint64_t *versions);
/* Check what @state says about the database, after @entry was applied for the first time. */
void sim_history_check_database(struct sim_history *h, uint32_t group, uint64_t index,
    const Wblog__Entry *entry, const struct state *state);
/* Check the losses of a rewind whose database was away when it applied. Call it before a replica answers: the
 * database may be back, and give it an older row, before the next entry. */
void sim_history_check_late_losses(struct sim_history *h, uint32_t group, const struct state *state);

/* ---- Requests ---- */

/* What is known of @key now, at the start of a request. */
struct sim_before sim_history_before(const struct sim_history *h, unsigned key);
/* Note @op, which a client is about to send. */
void sim_history_request_sent(struct sim_history *h, unsigned key, const struct operation *op);

/* ---- Results (sim_check_results.c) ---- */

/* Check the @result of @op, which began at @before. */
void sim_history_check_update(struct sim_history *h, unsigned key, const struct operation *op,
    const struct sim_before *before, const struct operation_result *result);
/* Check a write of a transaction, whose entry is at @index: it was to write @value (no data: a delete).
 * Another write of the same entry may have replaced it. Returns the write, if it is in the log. */
const struct sim_record *sim_history_check_transaction_write(
    struct sim_history *h, unsigned key, uint64_t index, uint64_t serial, struct bytes value);
/* Note that a transaction of the entry at @index, which is about to be applied, has deleted @key. The log
 * may have only a later write of that entry. */
void sim_history_transaction_deleted(struct sim_history *h, unsigned key, uint64_t index);
/* Check a read of @key by a transaction. @known: the version is known, which it is not for a write of an
 * open entry. */
void sim_history_check_transaction_read(struct sim_history *h, unsigned key, const struct sim_before *before,
    bool found, bool known, uint64_t version, struct bytes value);
/* Check a transaction that was to write only if @key still had the version @noted (0: absent), and wrote
 * at @index. */
void sim_history_check_watch(struct sim_history *h, unsigned key, uint64_t index, uint64_t noted);
/* Check a failed condition of @op. */
void sim_history_check_failed_condition(struct sim_history *h, unsigned key, const struct operation *op,
    const struct sim_before *before, const struct operation_result *result);
/* Note that a client was answered that its value @serial was not written. */
void sim_history_value_refused(struct sim_history *h, unsigned key, uint64_t serial);
/* Check a read. @value.data is NULL if it did not return the value. */
void sim_history_check_read(struct sim_history *h, unsigned key, const struct sim_before *before, bool found,
    uint64_t version, struct bytes value);
/* Check the answer whether @key exists. */
void sim_history_check_exists(
    struct sim_history *h, unsigned key, const struct sim_before *before, bool found);
/* Check a stale read as of @stamp_ms: it must have been true at some time. */
void sim_history_check_stale_read(
    struct sim_history *h, unsigned key, uint64_t stamp_ms, bool found, uint64_t version, struct bytes value);
/* Check the end of a wait for the flush of @group. @befores are those of all keys when it began. */
void sim_history_check_flush_wait(struct sim_history *h, uint32_t group, const struct sim_before *befores);
/* Check an answer that @version of @key is in the database. After a wait for a log index, which began at
 * @before, the key may be in quarantine instead; a write's own answer (@before NULL) would say so. */
void sim_history_check_flushed(
    struct sim_history *h, unsigned key, const struct sim_before *before, uint64_t version);
/* Check an answer that some of @keys are in quarantine. */
void sim_history_check_quarantined(
    struct sim_history *h, const unsigned *keys, unsigned n, const struct sim_before *befores);
/* Check that the id of the new @session was not given out before. */
void sim_history_session_opened(struct sim_history *h, uint32_t group, uint64_t session);
/* Add the outcome of a session's request, in the entry at @index. */
void sim_history_add_outcome(struct sim_history *h, uint32_t group, uint64_t session, uint64_t sequence,
    uint64_t index, uint32_t status);
/* Note that a client was answered that its request was not done, and never will be. */
void sim_history_request_refused(struct sim_history *h, uint32_t group, uint64_t session, uint64_t sequence);

/* ---- Queries ---- */

/* The newest write of @key, or NULL. */
const struct sim_record *sim_history_newest(const struct sim_history *h, unsigned key);
/* The first and the last write of @key by the entry at @index; NULL: it has none. */
const struct sim_record *sim_history_first_at(const struct sim_key *key, uint64_t index);
const struct sim_record *sim_history_last_at(const struct sim_key *key, uint64_t index);
/* The newest write of @key with an index below @index, or NULL. */
const struct sim_record *sim_history_newest_before(const struct sim_key *key, uint64_t index);
/* How many keys of @group are in quarantine. */
unsigned sim_history_quarantine_size(const struct sim_history *h, uint32_t group);
/* The key with that name, or NULL. */
struct sim_key *sim_history_key(struct sim_history *h, struct bytes name);
/* Parse a counter's value. */
int64_t sim_history_number(struct bytes value);
const struct sim_record *sim_history_version(const struct sim_key *key, uint64_t version);
/* Was @r a value that has certainly expired? */
static inline bool sim_record_expired(const struct sim_record *r, uint64_t stamp_ms)
{
    return r->value != NULL && r->expires_at_ms != 0 && r->expires_at_ms <= stamp_ms;
}

void sim_history_fail(struct sim_history *h, const char *format, ...) __attribute__((format(printf, 2, 3)));

#endif
