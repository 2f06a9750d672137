/* A fake PostgreSQL, as far as the flush depends on it: server processes that outlive their clients, a
 * lock on each fence row, transactions that take effect at the moment of their COMMIT, and answers that
 * can be lost after it.
 *
 * A transaction locks its group's fence row (and waits for its holder), checks the row, works for a while,
 * changes the rows, and unlocks. A server process whose client has gone still runs what it received, or
 * part of it; so acquiring the fence waits for the pending COMMIT of an old leader. The transaction of an
 * isolating batch stays open, with its lock, until its client ends it or the server's timeout has passed.
 *
 * Everything stored is one value (fake_content.h). It can be copied, and replaced by an older copy: then
 * the database has gone back in time. */
#ifndef WB_SIM_FAKE_DB_H
#define WB_SIM_FAKE_DB_H

#include "cluster-tests/sim/fakes/fake_changes.h"
#include "cluster-tests/sim/fakes/fake_content.h"
#include "cluster-tests/sim/sim_clock.h"
#include "flush/flusher.h"
#include "flush/loader.h"

enum { FAKE_LOCKED_ROWS_MAX = 4 };

struct backend;

/* The lock on a group's fence row. */
struct fake_lock {
    struct backend *holder;
    struct list waiting; /* backends, in the order of arrival */
    bool foreign;        /* a client outside the cluster holds it */
    bool foreign_waits;  /* ... or gets it next */
};

/* One row that a transaction writes. */
struct fake_write {
    struct bytes key, value; /* the value of a hash: fields (see fields.h) */
    uint8_t type;            /* enum value_type */
    bool deleted;
    uint64_t version; /* 0 for a delete: the statement names keys only */
    uint64_t expires_at_ms;
};

/* Why the database refuses a row. */
struct fake_refusal {
    enum {
        FAKE_AT_STATEMENT,
        FAKE_AT_COMMIT,  /* a deferred constraint; an isolating batch finds it */
        FAKE_COMMIT_ONLY /* only the COMMIT finds it */
    } when;
    const char *sqlstate; /* of class row; both are constants */
    const char *message;
};

/* The COMMIT of a batch. Borrowed. */
struct fake_commit {
    uint32_t group;
    uint64_t batch;
    const struct fake_write *writes;
    size_t n;
    const struct fake_write *refused; /* rows of the batch that were left out */
    size_t n_refused;
    const struct fake_flush *tables;
    const struct fake_record *records;
    size_t n_records;
};

/* Planted defects of the database or the fence, for tests of the checks. wbsim --defect NAME switches one
 * on. */
enum fake_db_defect {
    FAKE_DB_SOUND,
    FAKE_DB_NO_FENCE,           /* flushes are not checked against the fence row */
    FAKE_DB_LOSES_COMMITS,      /* some COMMITs are answered, but write nothing */
    FAKE_DB_ACQUIRE_SKIPS_LOCK, /* the fence is acquired before a pending transaction commits */
    FAKE_DB_SKIPS_BAD_ROWS,     /* a batch commits without its refused rows, and the flush is not told */
    FAKE_DB_COMMITS_ISOLATED,   /* an isolating batch commits before its bad rows are in the log */
    FAKE_DB_HIDES_FAULTS,       /* an isolating batch leaves out its bad rows, and reports none */
    /* only in runs with mapped tables */
    FAKE_DB_NEW_OVERWRITES,     /* a new row is written as an upsert */
    FAKE_DB_CASCADES_UNORDERED, /* nodes are not told that deletes cascade, and write them again at once */
    FAKE_DB_DELETE_JOINED,      /* a delete that is done again, and the insert after it, become an update */
    /* only in runs with splits */
    FAKE_DB_FENCES_LATE,  /* an offshoot's fence row is copied only when the offshoot acquires it */
    FAKE_DB_FENCES_EMPTY, /* an offshoot's fence row begins without a batch */
    FAKE_DB_DEFECTS
};
/* The name for wbsim --defect, as "no-fence"; NULL for FAKE_DB_SOUND. */
const char *fake_db_defect_name(enum fake_db_defect defect);

struct fake_db {
    struct sim_clock *clock;
    struct fake_content content;
    struct fake_changes changes;            /* no part of a copy, as its table is unlogged */
    struct fake_lock locks[SIM_GROUPS_MAX]; /* of the fence rows */
    struct list backends;
    struct list loads;     /* under way at the server */
    struct list row_waits; /* backends that wait for rows, with their fence row's lock */
    int64_t restores;      /* each one starts another server */
    struct server_id id;   /* all zero: the server does not tell it */
    bool down;
    bool standby;     /* it answers as a server in recovery */
    bool rows_locked; /* a client outside the cluster has locked all tables, */
    struct fake_text locked_keys[FAKE_LOCKED_ROWS_MAX]; /* ... or these rows */
    unsigned n_locked_keys;
    int64_t clock_offset_us;  /* the server's clock is ahead of the true time; it is only ever set forward */
    uint64_t lock_timeout_us; /* for waiting for a lock */
    uint64_t idle_timeout_us; /* for waiting for the client within a transaction */
    enum fake_db_defect defect;
    bool gives_up;       /* a hurried batch gives up on a table at its first refused row */
    bool keeps_progress; /* false: the fence rows are as under release 0.3, without the records of batches */
    /* Chances of faults for each statement. */
    unsigned cut_permille;       /* the connection breaks: before, during, or after the COMMIT */
    unsigned transient_permille; /* a deadlock, or a statement timeout */
    unsigned slow_permille;      /* it lasts up to slow_max_us, and may end with a timeout */
    uint64_t slow_max_us;
    uint64_t latency_min_us, latency_max_us; /* of the network, one way */
    uint64_t connect_us;                     /* until a new connection of a flusher is open */
    uint64_t work_min_us, work_max_us;       /* of a transaction */
    size_t load_bytes_max; /* the limit for all values of one load's result; the other keys come later */
    /* Is @write refused at the moment? NULL: no row ever is. */
    bool (*refuses)(void *data, const struct fake_write *write, struct fake_refusal *out);
    void *refuses_data;
    /* Called at each COMMIT of a batch, before the rows change; may be NULL. */
    void (*on_commit)(void *data, const struct fake_commit *commit);
    /* Called after each COMMIT that changed @group's fence row or quarantine copy; may be NULL. */
    void (*on_changed)(void *data, uint32_t group);
    /* Does a new connection of a node with @servers end at this server? NULL: always. */
    bool (*on_dial)(void *data, const struct servers *servers);
    void *on_data;
    void (*on_try)(const struct fake_flush *flush); /* see sim_config.on_try */
    bool hid_refusal[SIM_GROUPS_MAX];               /* a row was refused that isolation could not find */
    uint64_t commits, lost_answers, fences_acquired, fence_waits, refused;
    uint64_t isolations, faults, commit_refusals, heartbeats, lock_timeouts, terminated, slot_waits;
    uint64_t yields, rows_yielded, sent_again, rows_taken, member_pages, buckets_loaded, fences_copied;
};

void fake_db_init(struct fake_db *db, struct sim_clock *clock);
/* All flushers and loaders must be deinited before. */
void fake_db_deinit(struct fake_db *db);
/* Kill the server, or start it again. Transactions without a COMMIT are lost; nobody can connect while it
 * is down. */
void fake_db_set_down(struct fake_db *db, bool down);
/* Make it a standby, or not. Existing connections break. */
void fake_db_set_standby(struct fake_db *db, bool standby);
/* Replace everything stored by a copy of @content. Existing connections break. */
void fake_db_become(struct fake_db *db, const struct fake_content *content);
/* Lock @group's fence row from outside the cluster as soon as it is free, or unlock it. */
void fake_db_lock_fence(struct fake_db *db, uint32_t group, bool lock);
/* Lock all tables, or unlock them and all their rows. Transactions that have written to them go on. */
void fake_db_lock_rows(struct fake_db *db, bool lock);
/* Lock the row of @key, in whichever table it is. */
void fake_db_lock_key(struct fake_db *db, struct bytes key);
bool fake_db_key_is_locked(const struct fake_db *db, struct bytes key);
/* Can another program write or alter the mapped table now? An isolating batch keeps it locked. */
bool fake_db_table_is_free(const struct fake_db *db);
/* The server's clock_timestamp(), in microseconds since 1970. */
int64_t fake_db_clock_us(const struct fake_db *db);
/* The true time, likewise, which the clocks of nodes and servers deviate from. */
uint64_t fake_db_true_us(const struct sim_clock *clock);
/* Is @key one of those that the simulator maps to a table? */
bool fake_db_key_is_mapped(struct bytes key);
/* Is @key one of those of sim_large.h, or an inner key? */
bool fake_db_key_is_of_large(struct bytes key);
/* NULL when there is no such row. */
const struct fake_row *fake_db_find(const struct fake_db *db, struct bytes key);

/* ---- Client side: a flusher (see flush/flusher.h) ---- */

/* The limited number of connections that the flushers of a node share. */
struct fake_slots {
    unsigned free;
    struct list waiting; /* of fake_flusher.slot_link */
};
void fake_slots_init(struct fake_slots *slots, unsigned connections);

struct fake_flusher {
    struct fake_db *db;
    struct sim_process *process; /* the node's process */
    const struct flusher_events *events;
    void *events_data;
    struct backend *backend; /* NULL: not connected */
    uint64_t epoch;          /* acquired on this connection; 0: none */
    struct flush_identity identity;
    uint64_t generation; /* of the mappings, when the fence was acquired */
    uint64_t last_answer_us;
    struct list answers; /* on their way to this client */
    unsigned under_way;  /* calls without an answer */
    bool heartbeat_sent;
    uint64_t yielding_batch; /* the last batch, if it yields; else 0 */
    enum { FAKE_NOT_ISOLATING, FAKE_ISOLATING, FAKE_ISOLATED, FAKE_FINISHING } isolating;
    bool lock_timed_out;      /* the last acquisition's: the next one terminates the backends in its way */
    struct fake_slots *slots; /* NULL: no limit */
    const struct servers *servers; /* the node's list, for fake_db.on_dial; may be NULL */
    bool has_slot;
    uint64_t first_batch_us;   /* on this connection; 0: none yet */
    bool must_release;         /* before its next batch */
    struct list slot_link;     /* in slots->waiting */
    struct statement *pending; /* sent as soon as there is a free slot */
};
extern const struct flusher_ops fake_flusher_ops; /* data: the fake_flusher */
/* @slots may be NULL; it outlives the flusher. */
void fake_flusher_init(struct fake_flusher *f, struct fake_db *db, struct fake_slots *slots,
    struct sim_process *process, const struct flusher_events *events, void *events_data);
/* Disconnect: the process has ended. The server goes on with what it has received. */
void fake_flusher_deinit(struct fake_flusher *f);

/* ---- Client side: a loader (see flush/loader.h) ---- */

struct fake_loader {
    struct fake_db *db;
    struct sim_process *process;
    const struct loader_events *events;
    void *events_data;
    struct list loads;
    struct list searches;
    const struct servers *servers; /* the node's list; NULL: any server will do */
    uint64_t switches;             /* of fake_changes, in the last answer */
};
extern const struct loader_ops fake_loader_ops; /* data: the fake_loader */
void fake_loader_init(struct fake_loader *l, struct fake_db *db, struct sim_process *process,
    const struct loader_events *events, void *events_data);
void fake_loader_deinit(struct fake_loader *l);

#endif
