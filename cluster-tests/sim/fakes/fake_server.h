/* What the files of the fake database share: statements on their way to the server, their execution
 * (fake_backend.c: when, fake_transaction.c: the result), and answers on their way back. */
#ifndef WB_SIM_FAKE_SERVER_H
#define WB_SIM_FAKE_SERVER_H

#include "cluster-tests/sim/fakes/fake_db.h"

enum statement_kind {
    STATEMENT_INSPECT,
    STATEMENT_CLAIM,
    STATEMENT_ACQUIRE,
    STATEMENT_BATCH,
    STATEMENT_FINISH, /* ends the isolating batch before it */
    STATEMENT_HEARTBEAT
};
struct statement {
    struct sim_event event; /* its arrival */
    struct list link;
    struct backend *backend;
    enum statement_kind kind;
    struct flush_identity identity;
    struct flush_inspected expected; /* claim */
    uint64_t term;
    bool terminate; /* acquire: terminate the backends in the way */
    uint64_t epoch; /* batch, note */
    struct flush_batch batch;
    bool again;                         /* it replaces the rows of the isolating batch before it */
    struct flush_table_row *table_rows; /* copies of the batch's, in `arena` */
    size_t n_table_rows;
    struct arena arena;
    struct maps *maps;                /* a reference to theirs, or NULL */
    uint64_t generation;              /* of the mappings, as its client knows it */
    struct flush_heartbeat heartbeat; /* finish, note; of an isolating batch, when it is finished */
    bool has_copy;
    struct fake_quarantine_row *copy;
    size_t n_copy;
    uint64_t last_batch; /* note */
    /* at the server */
    int64_t clock_us;
    struct fake_write *writes; /* of a batch; borrow from it, or from hashes */
    size_t n_writes;
    struct buf *hashes;         /* of the upserts of a batch; empty ones for strings */
    struct fake_write *refused; /* of an isolating batch, when it is isolated */
    size_t n_refused;
    struct fake_fault *faults; /* those rows, and the locked ones, until they are reported */
    size_t n_faults;
    bool isolated;  /* its transaction is open: it waits for its client */
    bool committed; /* ... but was committed early, by a defect */
};
struct statement *statement_create(enum statement_kind kind, const struct flush_identity *id);
void statement_free(struct fake_db *db, struct statement *st);

/* The server's side of a connection. */
struct backend {
    struct list link; /* in db->backends */
    struct fake_db *db;
    struct fake_flusher *client; /* NULL: it has disconnected */
    struct list arriving;        /* statements on their way */
    struct list queue;           /* statements received */
    struct statement *current;
    struct sim_event work;       /* the current transaction's end */
    struct sim_event wait_timer; /* its timeout while it waits for a lock or its client */
    struct list wait_link; /* in a lock's waiting, or db.row_waits; linked to itself when it does not wait */
    bool doomed;           /* the connection breaks before the COMMIT of the current transaction */
    uint64_t last_arrival_us;
};
struct backend *backend_create(struct fake_flusher *client);
void backend_detach(struct backend *b); /* its client has disconnected; frees @b when it has no work left */
void backend_die(struct backend *b);
/* Send @statement (heap, taken over) to the server. */
void backend_send(struct backend *b, struct statement *statement);

/* ---- fake_transaction.c ---- */

/* Fill in `writes` from `batch`. */
void statement_decode_batch(struct statement *st);
/* May the current transaction go on? It has its lock. If not, its client gets the error. */
bool transaction_permitted(struct backend *b);
/* Does the current batch need a lock that a client outside the cluster holds? */
bool transaction_meets_lock(const struct backend *b);
/* Answer the current transaction with an error. */
void transaction_fail(
    struct backend *b, enum flush_error_class class, const char *sqlstate, const char *message);
/* End the current transaction. An isolating batch stays open: b->current->isolated is true after it. */
void transaction_end(struct backend *b);

/* ---- Answers ---- */

struct fake_fault {
    struct buf key;
    char sqlstate[6];
    char message[64];
};
/* An answer of the server. Answers reach the client later, in this order, if it is still connected. */
struct answer {
    struct sim_event event;
    struct list link;
    struct fake_flusher *client;
    enum {
        ANSWER_INSPECTED,
        ANSWER_CLAIMED,
        ANSWER_ACQUIRED,
        ANSWER_COMMITTED,
        ANSWER_ISOLATED,
        ANSWER_HEARTBEAT,
        ANSWER_FAILED
    } kind;
    struct flush_inspected inspected;
    struct fence_row row;
    struct fake_sequence sequence;
    uint64_t last_batches[SIM_GROUPS_MAX];
    uint32_t n_last_batches;
    struct fake_schema schema;
    bool has_exact;
    uint8_t exact[FAKE_ROWS / 4]; /* see flusher_events.stored */
    uint64_t batch;
    int64_t clock_us;
    struct fake_fault *faults; /* heap */
    size_t n_faults;
    bool lock_timeout; /* failed */
    struct flush_error error;
};
/* @content is copied; what it owns is taken over. */
void fake_flusher_answer(struct fake_flusher *client, const struct answer *content);
void fake_faults_free(struct fake_fault *faults, size_t n);

uint64_t fake_db_latency(struct fake_db *db);
void fake_error(
    struct flush_error *error, enum flush_error_class class, const char *sqlstate, const char *message);

#endif
