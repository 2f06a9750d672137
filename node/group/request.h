/* A request to a group: what a port fills in, submits with group_submit, and reads in the `done` callback.
 *
 * The states of a request, from group_submit to `done`:
 *
 *   state         what it waits for                                     next
 *   READY         the next turn, to be evaluated                        any state
 *   WAIT_LOAD     rows that are being read from the database            READY
 *   WAIT_APPLY    the log entry with its writes                         WAIT_FLUSH, with GROUP_FLUSHED
 *   WAIT_OVERLAY  the log entry of a write that the request has read    READY
 *   WAIT_LEASE    a barrier that proves that this node still leads      READY
 *   WAIT_FLUSH    a round (requests/rounds/row_order.h); the flushed index     DONE
 *   WAIT_DATABASE a flush (requests/rounds/row_order.h), the watch, or a check READY
 *   WAIT_BUDGET   room in the dirty budget: see requests/waits/budget_wait.h  READY
 *   WAIT_ADMIN    see admin/group_admin.h                               READY
 *   PAUSED        group_resume: see transaction_pause                   READY
 *
 * Any state can end in DONE. request_set_state (requests/queue/request_queue.c) checks each move.
 *
 * A request that writes nothing is evaluated in the order of its connection's requests. Its answer is then
 * kept until the writes that it has read have applied, and the leader's lease is valid. The answer is
 * computed again only if the log refuses one of those writes.
 *
 * Each request finishes exactly once, never inside group_submit. A write that may be in the log finishes with
 * OK when its entry applies, or with UNKNOWN when leadership ends or its deadline passes. With GROUP_FLUSHED
 * the write then waits for the flush, and may end with NOT_FLUSHED or QUARANTINED. */
#ifndef WB_NODE_REQUEST_H
#define WB_NODE_REQUEST_H

#include "node/group/requests/native/operation.h"
#include "node/latency/latency.h"
#include "node/state/write_ids.h"
#include "proto/base/list.h"
#include "proto/base/status.h"
#include "proto/inner_key.h"
#include "proto/limits.h"

struct group_admin; /* see admin/group_admin.h */
struct group_request;
struct transaction; /* see requests/transaction.h */

/* The kinds of requests. Most new commands are a GROUP_TRANSACTION. A new kind needs a case in
 * evaluate_request (group.c), and a place in the simulator's load (cluster-tests/sim/sim_op.c). */
enum group_op {
    GROUP_READ,        /* a read of the native protocol */
    GROUP_UPDATE,      /* a write of the native protocol */
    GROUP_TRANSACTION, /* a Redis command, a MULTI block or a script */
    GROUP_SCAN,
    GROUP_WAIT, /* for the flush */
    GROUP_OPEN_SESSION,
    GROUP_ADMIN,
};

/* When a write is answered: once a quorum has it, or once PostgreSQL has it. */
enum group_durability { GROUP_REPLICATED, GROUP_FLUSHED };

enum request_state {
    REQUEST_READY,
    REQUEST_WAIT_LOAD,
    REQUEST_WAIT_APPLY,
    REQUEST_WAIT_OVERLAY,
    REQUEST_WAIT_LEASE,
    REQUEST_WAIT_FLUSH,
    REQUEST_WAIT_DATABASE,
    REQUEST_WAIT_BUDGET,
    REQUEST_WAIT_ADMIN,
    REQUEST_PAUSED,
    REQUEST_DONE,
};

/* ---- What each kind of request has of its own ---- */

struct group_read {
    bool inspect; /* return type, length and expiry, but no value */
    uint8_t type; /* without `inspect`: a value of another enum value_type is WRONG_TYPE */
    bool members; /* in place of `type`: a set, a sorted set or a list */
    /* For a request with one key: */
    bool page;      /* in place of `type`: any type but a string, from `cursor` on; see PageRead */
    bool has_field; /* only `field` of the hash is wanted, so the result may lack the others */
    uint64_t cursor;
    struct bytes field;
};

struct group_update {
    const struct operation *operations; /* `n` of them; all are executed, in their order, or none */
    /* Exactly once (node/state/sessions.h): a retry with the same session and sequence gets the first
     * answer. */
    uint64_t session;                 /* 0: none */
    uint64_t sequence, first_awaited; /* first_awaited: the lowest sequence that the client still waits for */
    bool retry;                       /* the client has sent this sequence number before */
    bool tagged;                      /* `sequence` contains a tag of the client's user: see sessions_claim */
};

/* The function of a transaction. OK: apply its writes. AGAIN: call the function again later; it has paused,
 * or needs the version of a write that has no log index yet. Any other status: apply nothing, and answer with
 * this status. */
typedef enum status group_evaluate(struct group_request *request, struct transaction *t);

/* Exactly once for a transaction, whose whole result is the bytes of its reply. Each sequence number of a
 * session is tried at most once. If the answer is lost, a *question* with the same number finds out what
 * happened:
 *
 *   status             of the try                      of the question
 *   OK                 it has run                      the try has written; `reply` is its reply, or is empty
 *                                                      if that was too long to keep
 *   CONDITION_FAILED   a question has cancelled it     the try has written nothing, and never will
 *   SESSION_EXPIRED    it has not run                  nobody can tell any more
 *
 * A question cancels a try by an outcome in the log. So the answer stays true even if the try is still under
 * way, for example in the socket of a paused leader that is later elected again. */
struct group_once {
    uint64_t session;
    uint64_t sequence, first_awaited; /* with a tag, as in a tagged group_update */
    struct buf *reply;                /* where the function composes the reply */
    bool is_question;                 /* the request has no keys and no function */
};
enum { GROUP_KEPT_REPLY_BYTES_MAX = 4096 };

/* The id of one event of a transaction (XADD with IDMP). Before the function runs, the group sets the reply
 * if it knows the id. Otherwise the function adds the event, and sets the reply and `is_new`. */
struct group_event_id {
    struct write_id id;
    bool is_new;
    uint8_t reply_len, reply[54];
};

/* Exactly once by ids that the client has chosen (write_ids.h). If the group knows one of them, the function
 * is not called. Otherwise the ids are logged with the reply, also if the function has written nothing. */
struct group_write_ids {
    const struct write_id *ids;    /* all different; the reply is kept with the first */
    struct group_event_id *events; /* all different; each stands only for its event */
    uint32_t n, n_events;
    uint64_t user_hash; /* for the function */
    uint32_t fingerprint;
    const struct buf *reply; /* where the function composes the reply */
    bool stay_free;          /* set by the function: unless it has written, the ids are not logged */
    /* Compose the reply of a repeat. The request then ends with OK. */
    void (*repeat)(struct group_request *request, const struct write_id_record *first);
};

struct group_transaction {
    group_evaluate *evaluate;
    const struct group_once *once;     /* NULL: no session */
    struct group_write_ids *write_ids; /* NULL: none */
    /* For each key: true if the key is only written, so it need not be loaded. NULL: all keys are read. */
    const bool *blind;
    bool open_keys; /* the function may add keys, and pause; `keys` must be sorted */
    bool read_only; /* the function writes nothing; required for a stale request */
};

/* The position of a listing of all keys (requests/listing/scan.c). Zero it to begin. Valid on one replica
 * only. */
struct key_listing {
    enum { LISTING_NEW, LISTING_MEMORY, LISTING_ROWS, LISTING_DONE } pass;
    uint32_t from_len;
    uint32_t table; /* LISTING_ROWS: 0 for wb.entry, else 1 + the index of a mapping */
    /* The state of the group when the listing began. */
    uint32_t maps_changes, cursor_epoch;
    uint64_t applied_index, flushed_index, rewinds, stamp_ms;
    uint64_t cursor;                   /* LISTING_MEMORY: see state_scan */
    uint8_t from[LIMIT_KEY_BYTES + 1]; /* LISTING_ROWS: the key at which the next page begins */
};

/* How many bytes of @at are in use, and must be copied to save it. */
static inline size_t listing_bytes(const struct key_listing *at)
{
    return offsetof(struct key_listing, from) + at->from_len;
}

/* One step over the keys in memory or, with `listing`, over all keys, including those only in the
 * database. */
struct group_scan {
    uint64_t cursor; /* in and out; see state_scan */
    struct bytes prefix;
    uint32_t skipped_databases; /* a bit for each key_database whose keys are neither wanted nor examined */
    uint32_t looks;             /* about how many keys to examine */
    /* out: for each key its length (4 bytes, little endian) and its bytes; the owner frees the buffer */
    struct buf keys;
    uint32_t n;
    /* only for a listing of all keys */
    struct key_listing *listing; /* in and out, instead of `cursor` */
    uint32_t skipped_types;      /* a bit for each enum value_type */
    bool without_tables;         /* skip all mapped tables, even those mapped as `listed` */
    uint32_t examined;           /* out: rows of the database, or steps of state_scan */
    /* private: the token of the query for a page of rows, and the flush's position when the query was sent */
    uint64_t token, last_batch, flushed_index;
};

/* Add @key to the result, if it has the prefix. */
static inline void group_scan_add(struct group_scan *scan, struct bytes key)
{
    if (!bytes_begin_with(key, scan->prefix)) {
        return;
    }
    uint8_t len[4];
    store_le32(len, (uint32_t)key.len);
    buf_append(&scan->keys, len, sizeof len);
    buf_append(&scan->keys, key.data, key.len);
    scan->n++;
}

/* Return the key at the offset *@at of @scan->keys, and move on to the next. */
static inline struct bytes group_scan_next_key(const struct group_scan *scan, size_t *at)
{
    struct bytes key = bytes_of(scan->keys.data + *at + 4, load_le32(scan->keys.data + *at));
    *at += 4 + key.len;
    return key;
}

/* ---- The request ---- */

/* The requests that a group makes itself have values of `conn_id` from this one on. */
#define GROUP_OWN_CONN_ID (UINT64_C(1) << 62)

enum { LARGE_TRIES_MAX = 32 };

enum {
    ROW_LOADS_MAX = 3, /* that are usable; a row that is refused or locked never gets its DEFAULTs */
    ROW_WAITS_MAX = 8, /* after which a request waits only for a row that is sure to be inserted */
};

/* What must happen first, if a function has decided on something that only the database knows. */
enum row_need { ROW_NEEDS_NOTHING, ROW_NEEDS_LOAD, ROW_NEEDS_INSERT /* and then a load */ };

/* It is embedded in the caller's struct. What its pointers refer to must stay valid and unchanged until
 * `done` is called. */
struct group_request {
    /* Set by the caller. */
    enum group_op op;
    enum group_durability durability;
    uint64_t conn_id;     /* a connection's reads see its writes, in the order submitted */
    uint64_t deadline_ms; /* boot time; 0: none */
    /* Not 0: the request's time does not run while the group works through earlier requests. When one of them
     * succeeds, the deadline is renewed to this long from then. The request also waits for the dirty
     * budget. */
    uint32_t patience_ms;
    /* read, transaction, scan: answer from this replica's memory, leader or not. The group clears this if
     * only the leader can know a key's value. */
    bool stale;
    bool own;                 /* the leader has made it, for a large value */
    bool is_withdrawn;        /* may be set at any time: unless the request has run, it ends with TIMEOUT */
    uint32_t n;               /* keys or operations: 1 to LIMIT_REQUEST_KEYS; 0 for kinds without keys */
    const struct bytes *keys; /* read, transaction; those of a transaction are all different */
    /* read, update: `n` results, initially zero; the caller releases their values after `done`. Else NULL. */
    struct operation_result *results;
    union { /* by `op` */
        struct group_read read;
        struct group_update update;
        struct group_transaction transaction;
        struct group_scan *scan;
        uint64_t wait_index; /* the flushed index to wait for; 0: everything that has applied by now */
        struct group_admin *admin;
    };
    void (*done)(struct group_request *request);
    void (*renewed)(struct group_request *request); /* `deadline_ms` has moved; needed with `patience_ms` */

    /* The answer. */
    enum status status;  /* `results` are set with OK, NOT_FLUSHED, CONDITION_FAILED and QUARANTINED */
    const char *message; /* NULL, or the cause; only valid inside `done` */
    /* A write: its log index, or 0 if nothing was written. A wait: the flushed index. A new session: its
     * id. */
    uint64_t index;
    unsigned retry_after_ms;    /* OVERLOADED, UNAVAILABLE */
    uint64_t stamp_ms;          /* the time at which the expiries of its keys were checked */
    uint64_t age_ms;            /* stale: time since the last contact with the leader */
    struct latency_waits waits; /* valid in `done`; a request that is submitted again keeps adding to it */

    /* Private to the group. */
    struct request_progress {
        struct request_queue *queue;
        enum request_state state;
        uint64_t number;          /* rises with each request */
        struct added_keys *added; /* keys that its function has found; NULL: none */
        char *refusal;            /* see group_explain_refusal; malloc'd, or NULL */
        uint8_t loads;            /* how often it has waited for loads; it stops counting at a few */
        bool checks_maps;         /* without `loads`: it waits for a load, to notice new mappings */
        bool writes_member;     /* it has written the key of a member, and so needs the member's collection */
        bool needs_rows;        /* it cannot add to rows that are not loaded */
        bool awaits_tree;       /* its function needs the tree of a large value: see large_read.h */
        bool missed;            /* it was counted as a cache miss */
        bool load_for_order;    /* it goes on if its load fails: it needs no row, e.g. only keeps order */
        bool follows_cascade;   /* row_order.c has held it up; it stays a blocker during a load */
        bool relies_on_copy;    /* see transaction_rely_on_copy */
        bool goes_by_aged_copy; /* see transaction_go_by_copy */
        bool relies_on_type;    /* a column's type has rounded or refused a value: see type_wait.h */
        bool answered;          /* its answer is computed, and waits for writes to apply or for the lease */
        bool lease_proved;      /* a barrier that was proposed after its evaluation has applied */
        bool exceeds_share; /* WAIT_BUDGET: the budget has room, but not for full_table (dirty_budget.h) */
        uint8_t full_table;
        bool in_quarantine; /* WAIT_FLUSH: a key of it is in quarantine, and will be retried */
        /* How often it has waited for a tree or for buckets, and staged a value. Eviction could undo that for
         * ever. So from LARGE_TRIES_MAX on, a wait gets no more time, and staging is refused. */
        uint8_t large_waits, stagings;
        uint8_t age_loads; /* how often it has started loads of old copies; it stops counting at a few */
        uint64_t age_wait_end_ms; /* see age_wait.h; 0: it has not waited */
        uint32_t keys_counted;    /* as hits or loads of their tables */
        uint32_t writes_made;     /* see transaction_writes_made */
        /* See row_order.h. */
        uint8_t row_need;         /* enum row_need */
        bool loads_without_flush; /* with `row_need`: see transaction_need_kept_columns */
        bool loads_rows;          /* it loads its mapped rows before its next evaluation */
        uint8_t row_loads;        /* how often it has done so */
        uint32_t row_waits;       /* how often `row_need` has made it wait, for a flush or for a load */
        bool holds_answer;        /* its answer waits for the flush of its writes */
        bool cascades, moves;     /* by its writes: see cascade_guards.h */
        bool has_thorough_round;  /* `round` is thorough: see round_work.h */
        uint64_t round;           /* the ROUND_FLUSH that it needs; 0: none so far */
        uint64_t deleted_table;   /* with holds_answer: the id of the only mapping that it has deleted from */
        uint64_t flush_index;     /* WAIT_FLUSH: the flushed index that it waits for */
        uint64_t quarantine_changes;   /* state.quarantine.changes when `in_quarantine` was set */
        struct write_set *hidden_rows; /* see revived_rows.h; NULL: it has asked for none */
        struct large_id awaited_tree;
        uint32_t awaited_first, awaited_end; /* unless equal: it needs only these buckets of that tree */
    } progress;
    struct list link;       /* in the list of its state */
    struct list live;       /* in request_queue.live */
    struct list load_waits; /* of struct load_wait: the loads that it waits for */
    struct list blocking;   /* in request_order.blockers, or empty */
    struct list related;    /* in request_order.parents, .children or .held_answers, or empty */
};

/* The @i'th key of a read, an update or a transaction. */
static inline struct bytes request_key(const struct group_request *r, uint32_t i)
{
    return r->op == GROUP_UPDATE ? r->update.operations[i].key : r->keys[i];
}

/* Is @r a read, or a transaction that writes nothing? */
static inline bool request_is_read_only(const struct group_request *r)
{
    return r->op == GROUP_READ || (r->op == GROUP_TRANSACTION && r->transaction.read_only);
}

static inline bool request_has_open_keys(const struct group_request *r)
{
    return r->op == GROUP_TRANSACTION && r->transaction.open_keys;
}

/* Is it worth renewing @deadline_ms at @now_ms? Only after an eighth of @patience_ms, so that most requests
 * are never renewed, and the others seldom. */
static inline bool deadline_wants_renewal(uint64_t deadline_ms, uint64_t patience_ms, uint64_t now_ms)
{
    return patience_ms != 0 && deadline_ms + patience_ms / 8 < now_ms + patience_ms;
}

/* Make the paused @r ready again, together with the later requests of its connection. */
void group_resume(struct group_request *r);
/* The message with which a paused request times out. */
extern const char group_paused_too_long[];

/* Store a reason for refusing the submitted @r, cut at LIMIT_REFUSAL_BYTES. The reason becomes r->message if
 * @r finishes, now or later, with INVALID and no other message. */
void group_explain_refusal(struct group_request *r, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

#endif
