/* For tests: a pg_flusher with a loop of its own, which records its events and waits for them. */
#ifndef WB_FLUSH_FLUSHER_PROBE_H
#define WB_FLUSH_FLUSHER_PROBE_H

#include "flush/flush_batch.h"
#include "flush/pg/flush/pg_flusher.h"
#include "flush/pg/test/test_database.h"

enum probe_event {
    PROBE_NOTHING,
    PROBE_INSPECTED,
    PROBE_CLAIMED,
    PROBE_ACQUIRED,
    PROBE_COMMITTED,
    PROBE_ISOLATED,
    PROBE_HEARTBEAT,
    PROBE_FAILED
};

enum { PROBE_FAULTS_MAX = 16 };
struct probe_fault {
    char key[64];
    char sqlstate[6];
    char message[512];
};

struct probe {
    uv_loop_t loop;
    struct pg_flusher *flusher;
    unsigned events; /* the number of events that have fired */
    unsigned seen;   /* ... and that probe_next has returned */
    enum probe_event kinds[64];
    uint64_t batches[64];                        /* of COMMITTED and ISOLATED */
    int64_t clock_us;                            /* of the newest COMMITTED or HEARTBEAT */
    struct probe_fault faults[PROBE_FAULTS_MAX]; /* of the newest ISOLATED */
    uint32_t n_faults;                           /* may be more than PROBE_FAULTS_MAX */
    uint32_t locked_rows;                        /* of the newest `timed` */
    int64_t held_us;
    char exact[64];              /* of the newest `stored`: its first bits, as 0 and 1 */
    uint32_t duplicates;         /* likewise */
    bool in_call;                /* inside a call, where no event may fire */
    bool disconnect_in_next;     /* disconnect in the next event */
    void (*in_next)(void *data); /* called in the next event, once; or NULL */
    void *in_next_data;
    struct flush_inspected inspected;
    struct fence_row row;
    struct flush_error error;
};

/* @dsn, @limits (may be NULL): as in pg_flusher_config. */
void probe_open(struct probe *p, const char *dsn, uint32_t group, const struct pg_limits *limits);
/* The same in another schema than wb. */
void probe_open_schema(
    struct probe *p, const char *dsn, uint32_t group, const struct pg_limits *limits, const char *schema);
/* Drop the schema wb, and open a flusher that has claimed a new one for the cluster 1 and acquired the
 * fence of @group in term 1. Returns the identity. */
struct flush_identity probe_open_fresh(
    struct probe *p, const char *dsn, uint32_t group, const struct pg_limits *limits);
/* Close the flusher, and check that no event fires and that the loop has no handle left. */
void probe_close(struct probe *p);

/* Run @loop until *@count is at least @wanted. The test fails after a minute. */
void run_until(uv_loop_t *loop, const unsigned *count, unsigned wanted);

/* Return the next event; run the loop until it fires. */
enum probe_event probe_next(struct probe *p);
/* Check that the next event is the commit of @batch. */
void probe_assert_committed(struct probe *p, uint64_t batch);
/* Check that the next event is a failure of this class, with @words in its message. */
void probe_assert_failed(struct probe *p, enum flush_error_class class, const char *words);
/* Run one turn of the loop without waiting. */
void probe_turn(struct probe *p);
/* Run the loop until @n backends wait for a lock. */
void probe_run_until_blocked(struct probe *p, int n);

void probe_inspect(struct probe *p, const struct flush_identity *id);
void probe_claim(struct probe *p, const struct flush_identity *id, enum flush_inspection expected,
    const struct flush_identity *expected_id);
/* Acquire the fence. The first function only begins; the second waits until the fence is acquired. */
void probe_start_acquire(struct probe *p, const struct flush_identity *id, uint64_t term);
void probe_acquire(struct probe *p, const struct flush_identity *id, uint64_t term);
/* Build a batch of @rows and send it. */
void probe_send(struct probe *p, uint64_t id, uint64_t predecessor, struct flush_row *rows, uint32_t n);
/* Send an isolating batch, and check that the next event reports @refused rows. */
void probe_isolate(
    struct probe *p, uint64_t id, uint64_t predecessor, struct flush_row *rows, uint32_t n, uint32_t refused);
/* @copy may be NULL. */
void probe_finish(
    struct probe *p, const struct flush_heartbeat *heartbeat, const struct flush_quarantine *copy);
void probe_heartbeat(struct probe *p, const struct flush_heartbeat *heartbeat,
    const struct flush_quarantine *copy, uint64_t last_batch);
void probe_disconnect(struct probe *p);

/* Replace the schema wb by one of SCHEMA_VERSION_BASE, with the fence rows of cluster 1. */
void probe_create_base_schema(void);

/* The identity of a cluster of 3 groups, whose ID consists of 16 bytes @name. */
struct flush_identity probe_cluster(uint8_t name, uint32_t group, uint64_t version_base);
/* The row "@key" -> "@value". */
struct flush_row probe_row(const char *key, const char *value, uint64_t version);

#endif
