/* For tests of a session: the test plays the database and the log. It compares, as text, what the session
 * calls and proposes. */
#ifndef WB_FLUSH_FLUSH_SESSION_TEST_HELP_H
#define WB_FLUSH_FLUSH_SESSION_TEST_HELP_H

#include "flush/flush_session.h"

enum { BATCH_ROWS = 64, RETRY_MIN_MS = 100, RETRY_MAX_MS = 1000, NOTE_MS = 700, START_MS = 50000 };

struct session_fixture {
    struct flush_session s;
    struct flush_view view; /* the replicated state */
    uint64_t now_ms, wake_ms;
    char calls[512]; /* of the flusher, since the last assert_calls */
    bool wanted;     /* another group waits for the connection */
    uint64_t epoch;  /* of the fence row */
    uint64_t incarnation;
    int64_t clock_us; /* the server's: 1000 at first, and 1 more in each answer */
    struct server_id server;
};

/* Start a session of @group, of 3, in term 6; up to 3 batches may be in flight. */
void session_fixture_init(struct session_fixture *f, uint32_t group);
/* The same for group 0, until it is ACTIVE with last batch 0, and the first heartbeat is answered. */
void session_fixture_active(struct session_fixture *f);
void session_fixture_deinit(struct session_fixture *f);

/* Do what a group does: call the session until its state stays, then send the COMMIT or the heartbeat that
 * is due. */
void session_turn(struct session_fixture *f);
void session_pass(struct session_fixture *f, uint64_t ms);

/* Compare the calls of the flusher since the last time: "acquire 6; heartbeat at 5". */
void assert_calls_at(struct session_fixture *f, const char *want, int line);
#define assert_calls(f, want) assert_calls_at(f, want, __LINE__)
/* Propose the commands for the log, and compare them: "BEGIN 64; ABORT 5". */
void assert_proposed_at(struct session_fixture *f, const char *want, int line);
#define assert_proposed(f, want) assert_proposed_at(f, want, __LINE__)
#define assert_state(f, want)                                                                                \
    assert_string_equal(flush_session_state_name((f)->s.state), flush_session_state_name(want))

/* The database answers. Errors of the classes ROW and TRANSIENT come from a batch's rows. */
void on_fence_acquired(struct session_fixture *f, uint64_t last_batch);
void on_heartbeat(struct session_fixture *f);
void on_committed(struct session_fixture *f, uint64_t batch);
void on_failed(
    struct session_fixture *f, enum flush_error_class class, const char *sqlstate, const char *message);
/* @n rows are refused, all with this message. */
void on_isolated(struct session_fixture *f, uint64_t batch, uint32_t n, const char *message);

/* The log applies a BEGIN at index @batch, which moves @rows (0: it finds none). */
void apply_begin(struct session_fixture *f, uint64_t batch, uint32_t rows);
/* The log applies what settles all batches: none is in flight, and @last_batch is the last one. */
void apply_settled(struct session_fixture *f, uint64_t last_batch);

/* @rows are due, and are sent as @batch. */
void begin_and_send(struct session_fixture *f, uint64_t batch, uint32_t rows);
/* After a failure: the session acquires the fence again, and finds @last_batch in the database. */
void reconnect(struct session_fixture *f, uint64_t last_batch);
/* The batch @failed has a bad row. Its rows are sent again, isolating, as @batch. */
void fail_and_isolate(
    struct session_fixture *f, uint64_t last_batch, uint64_t failed, uint64_t batch, uint32_t rows);

#endif
