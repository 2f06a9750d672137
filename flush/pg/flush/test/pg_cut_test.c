/* Test a flusher behind a proxy that cuts the connection at any position of a flush or an acquire, or
 * sends unexpected answers. The flusher must report one failure, and the next acquire must find out which
 * batches are committed. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/test/flusher_probe.h"
#include "flush/pg/test/pg_proxy.h"
#include "flush/pg/test/test_database.h"
#include "proto/base/alloc.h"
#include "proto/test/test.h"

/* A flush sends three messages for each of five statements, and a Sync. The server answers with three
 * messages for each statement, one row, and a ReadyForQuery. */
enum { FLUSH_REQUESTS = 5 * 3 + 1, FLUSH_ANSWERS = 5 * 3 + 2, ROWS = 2, BYTES_STEP = 13, BIG_ROWS = 32 };

static PGconn *observer; /* not through the proxy; kept open, as the tests count very often */

/* A flusher behind the proxy, which holds the fence. */
struct bench {
    struct pg_proxy *proxy;
    struct probe probe;
    struct flush_identity id;
    uint64_t last; /* the last committed batch */
};

/* Count the rows of wb.@table with @version. */
static int64_t count_rows(const char *table, uint64_t version)
{
    char sql[128];
    snprintf(sql, sizeof sql, "SELECT count(*) FROM wb.%s WHERE version = %llu", table,
        (unsigned long long)version);
    PGresult *result = PQexec(observer, sql);
    if (PQresultStatus(result) != PGRES_TUPLES_OK) {
        fail_msg("%s: %s", sql, PQerrorMessage(observer));
    }
    int64_t n = strtoll(PQgetvalue(result, 0, 0), NULL, 10);
    PQclear(result);
    return n;
}

static int open_bench(void **state)
{
    struct bench *b = xcalloc(1, sizeof *b);
    char dsn[PG_PROXY_DSN_BYTES];
    b->proxy = pg_proxy_start(server.dir, 5432);
    assert_non_null(b->proxy);
    pg_proxy_dsn(b->proxy, dsn);
    b->id = probe_open_fresh(&b->probe, dsn, 0, NULL);
    /* Record each version that is committed. */
    execute("CREATE TABLE wb.written (version bigint);"
            "CREATE FUNCTION wb.record_write() RETURNS trigger LANGUAGE plpgsql AS"
            " $$ BEGIN INSERT INTO wb.written VALUES (new.version); RETURN NULL; END $$;"
            "CREATE TRIGGER record_write AFTER INSERT OR UPDATE ON wb.entry"
            " FOR EACH ROW EXECUTE FUNCTION wb.record_write()");
    *state = b;
    return 0;
}

static int close_bench(void **state)
{
    struct bench *b = *state;
    probe_close(&b->probe);
    pg_proxy_stop(b->proxy);
    free(b);
    return 0;
}

/* Send the batch @id: two rows with the version @id, and a row to delete. */
static void send_batch(struct bench *b, uint64_t id, uint64_t predecessor)
{
    struct flush_row rows[] = {probe_row("a", "x", id), probe_row("b", "y", id), probe_row("c", "", id)};
    rows[2].deleted = true;
    probe_send(&b->probe, id, predecessor, rows, 3);
}

/* Run until the flusher fails. Returns the number of batches that it has reported as committed before. */
static unsigned run_until_failure(struct bench *b)
{
    unsigned committed = 0;
    enum probe_event event;
    while ((event = probe_next(&b->probe)) == PROBE_COMMITTED) {
        committed++;
        assert_true(b->probe.batches[b->probe.seen - 1] == b->last + committed);
    }
    assert_int_equal(event, PROBE_FAILED);
    assert_int_equal(b->probe.error.class, FLUSH_ERROR_OUTAGE);
    return committed;
}

/* Consume a failure that has been reported together with the last event. There may be none. */
static void consume_failure(struct bench *b)
{
    if (b->probe.seen < b->probe.events) {
        assert_int_equal(probe_next(&b->probe), PROBE_FAILED);
    }
}

/* Acquire the fence on a new connection. Check that exactly the batches up to its last_batch are
 * committed, each once. */
static void acquire_and_check(struct bench *b, unsigned committed, unsigned sent)
{
    probe_acquire(&b->probe, &b->id, 1);
    assert_int_equal(b->probe.seen, b->probe.events); /* there was only one failure */
    uint64_t committed_now = b->probe.row.last_batch - b->last;
    assert_true(committed_now >= committed && committed_now <= sent);
    for (uint64_t id = b->last + 1; id <= b->last + sent; id++) {
        assert_int_equal(count_rows("written", id), id <= b->last + committed_now ? ROWS : 0);
    }
    b->last += committed_now;
    assert_int_equal(count_rows("entry", b->last), b->last == 0 ? 0 : ROWS);
    b->probe.events = b->probe.seen = 0;
}

/* Flush all batches up to @id that are not committed, as a leader does after a failure. */
static void flush_until(struct bench *b, uint64_t id)
{
    while (b->last < id) {
        send_batch(b, b->last + 1, b->last);
        probe_assert_committed(&b->probe, ++b->last);
        assert_int_equal(count_rows("written", b->last), ROWS);
    }
}

static const struct pg_fault count_only = {.place = PG_FAULT_NOWHERE};

/* ---- the end of a session ---- */

/* The error arrives between the results of the COMMIT and its sync, where it belongs to no statement. */
TEST_WITH(a_fatal_error_after_a_commit_is_one_failure, open_bench, close_bench)
{
    struct bench *b = *state;
    struct buf fatal_error;
    buf_init(&fatal_error);
    pg_message_report(
        &fatal_error, 'E', "FATAL", "57P01", "terminating connection due to administrator command");
    for (unsigned batches = 1; batches <= 3; batches++) {
        struct pg_fault fault = {.place = PG_FAULT_AFTER_TAG,
            .from = PG_SERVER,
            .tag = "COMMIT",
            .say = buf_bytes(&fatal_error),
            .cut = true};
        pg_proxy_arm(b->proxy, &fault);
        for (unsigned i = 0; i < batches; i++) {
            send_batch(b, b->last + i + 1, b->last + i);
        }
        /* On a busy machine the end of the connection may be seen before the result. */
        assert_true(run_until_failure(b) <= 1);
        assert_int_equal(b->probe.error.class, FLUSH_ERROR_OUTAGE);
        /* A later batch may be written after the cut: then libpq reports the lost connection instead. */
        if (batches == 1) {
            assert_string_equal(b->probe.error.sqlstate, "57P01");
        }
        acquire_and_check(b, 1, batches);
    }
    buf_deinit(&fatal_error);
}

/* ---- cuts ---- */

static void cut_flush(struct bench *b, const struct pg_fault *fault)
{
    uint64_t id = b->last + 1;
    pg_proxy_arm(b->proxy, fault);
    send_batch(b, id, b->last);
    unsigned committed = run_until_failure(b);
    assert_true(pg_proxy_status(b->proxy).fired);
    acquire_and_check(b, committed, 1);
    flush_until(b, id);
}

TEST_WITH(a_flush_cut_anywhere_fails_once_and_the_next_acquire_knows_its_outcome, open_bench, close_bench)
{
    struct bench *b = *state;
    for (int side = PG_CLIENT; side <= PG_SERVER; side++) {
        pg_proxy_arm(b->proxy, &count_only);
        flush_until(b, b->last + 1);
        /* The last answer is that of the sync, for which the flusher reports no event. */
        while (pg_proxy_status(b->proxy).messages[PG_SERVER] < FLUSH_ANSWERS) {
            probe_turn(&b->probe);
        }
        uint64_t messages = pg_proxy_status(b->proxy).messages[side];
        uint64_t bytes = pg_proxy_status(b->proxy).bytes[side];
        struct pg_fault fault = {.place = PG_FAULT_AFTER_MESSAGE, .from = side, .cut = true};
        for (fault.position = 1; fault.position <= messages; fault.position++) {
            cut_flush(b, &fault);
        }
        fault.place = PG_FAULT_AFTER_BYTES;
        for (fault.position = 0; fault.position < bytes; fault.position += BYTES_STEP) {
            cut_flush(b, &fault);
        }
    }
}

TEST_WITH(when_pipelined_batches_are_cut_the_first_ones_are_committed, open_bench, close_bench)
{
    struct bench *b = *state;
    enum { BATCHES = 3 };
    struct pg_fault fault = {.place = PG_FAULT_AFTER_MESSAGE, .from = PG_SERVER, .cut = true, .position = 1};
    bool fired = true;
    for (; fired; fault.position++) {
        pg_proxy_arm(b->proxy, &fault);
        for (unsigned i = 0; i < BATCHES; i++) {
            send_batch(b, b->last + i + 1, b->last + i);
        }
        unsigned committed = 0;
        while (committed < BATCHES && probe_next(&b->probe) == PROBE_COMMITTED) {
            committed++;
        }
        fired = committed < BATCHES;
        consume_failure(b);
        acquire_and_check(b, committed, BATCHES);
    }
    assert_true(fault.position > BATCHES * 5 * 3);
}

TEST_WITH(an_acquire_cut_anywhere_fails_once_and_can_be_repeated, open_bench, close_bench)
{
    struct bench *b = *state;
    flush_until(b, 1);
    for (int side = PG_CLIENT; side <= PG_SERVER; side++) {
        pg_proxy_arm_next(b->proxy, &count_only);
        acquire_and_check(b, 0, 0);
        uint64_t messages = pg_proxy_status(b->proxy).messages[side];
        struct pg_fault fault = {.place = PG_FAULT_AFTER_MESSAGE, .from = side, .cut = true};
        for (fault.position = 1; fault.position <= messages; fault.position++) {
            pg_proxy_arm_next(b->proxy, &fault);
            probe_start_acquire(&b->probe, &b->id, 1);
            enum probe_event event = probe_next(&b->probe);
            if (event == PROBE_ACQUIRED) { /* before it has noticed the cut */
                event = probe_next(&b->probe);
            }
            assert_int_equal(event, PROBE_FAILED);
            assert_int_equal(b->probe.error.class, FLUSH_ERROR_OUTAGE);
            acquire_and_check(b, 0, 0);
        }
    }
}

static void reset_connection(void *proxy)
{
    pg_proxy_reset(proxy);
}

/* libpq reads the result of the first COMMIT while it writes the second batch, so no socket event
 * announces it; then a write fails. */
TEST_WITH(a_connection_that_ends_while_a_batch_is_being_sent_fails_once, open_bench, close_bench)
{
    struct bench *b = *state;
    uint8_t *value = xcalloc(1, LIMIT_VALUE_BYTES);
    uint8_t keys[BIG_ROWS];
    struct flush_row rows[BIG_ROWS];
    for (int i = 0; i < BIG_ROWS; i++) {
        keys[i] = (uint8_t)i;
        rows[i] = (struct flush_row){
            .key = bytes_of(&keys[i], 1), .value = bytes_of(value, LIMIT_VALUE_BYTES), .version = 2};
    }
    struct pg_fault ignore_client = {.place = PG_FAULT_AFTER_MESSAGE,
        .from = PG_CLIENT,
        .position = FLUSH_REQUESTS,
        .ignore_client = true};
    pg_proxy_arm(b->proxy, &ignore_client);
    send_batch(b, 1, 0);
    /* More than the socket buffers hold, so it is never completely sent. */
    probe_send(&b->probe, 2, 1, rows, BIG_ROWS);
    b->probe.in_next = reset_connection;
    b->probe.in_next_data = b->proxy;
    assert_int_equal(run_until_failure(b), 1);
    acquire_and_check(b, 1, 1);
    free(value);
}

/* ---- unexpected answers ---- */

TEST_WITH(notices_at_any_position_change_nothing, open_bench, close_bench)
{
    struct bench *b = *state;
    struct buf notice;
    buf_init(&notice);
    pg_message_report(&notice, 'N', "WARNING", "01000", "two\nlines");
    struct pg_fault fault = {.place = PG_FAULT_AFTER_EACH, .from = PG_SERVER, .say = buf_bytes(&notice)};
    pg_proxy_arm(b->proxy, &fault);
    flush_until(b, 3);
    pg_proxy_arm_next(b->proxy, &fault);
    acquire_and_check(b, 0, 0);
    flush_until(b, 4);
    pg_proxy_arm(b->proxy, &count_only);
    buf_deinit(&notice);
}

TEST_WITH(a_commit_answered_with_rollback_is_a_failure, open_bench, close_bench)
{
    struct bench *b = *state;
    struct buf rollback;
    buf_init(&rollback);
    pg_message_complete(&rollback, "ROLLBACK");
    struct pg_fault fault = {.place = PG_FAULT_AFTER_TAG,
        .from = PG_SERVER,
        .tag = "COMMIT",
        .drop = true,
        .say = buf_bytes(&rollback)};
    pg_proxy_arm(b->proxy, &fault);
    send_batch(b, 1, 0);
    probe_assert_failed(&b->probe, FLUSH_ERROR_OUTAGE, "batch 1: the server answered COMMIT with ROLLBACK");
    acquire_and_check(b, 0, 1);
    pg_proxy_arm_next(b->proxy, &fault);
    probe_start_acquire(&b->probe, &b->id, 1);
    probe_assert_failed(&b->probe, FLUSH_ERROR_OUTAGE, "did not commit");
    acquire_and_check(b, 0, 0);
    buf_deinit(&rollback);
}

static void flush_with_fault(struct bench *b, const struct pg_fault *fault)
{
    uint64_t id = b->last + 1;
    pg_proxy_arm(b->proxy, fault);
    send_batch(b, id, b->last);
    bool committed = probe_next(&b->probe) == PROBE_COMMITTED;
    consume_failure(b);
    acquire_and_check(b, committed ? 1 : 0, 1);
    flush_until(b, id);
}

static void acquire_with_fault(struct bench *b, const struct pg_fault *fault)
{
    pg_proxy_arm_next(b->proxy, fault);
    probe_start_acquire(&b->probe, &b->id, 1);
    enum probe_event event = probe_next(&b->probe);
    assert_true(event == PROBE_ACQUIRED || event == PROBE_FAILED);
    consume_failure(b);
    acquire_and_check(b, 0, 0);
}

/* At each position, add a surplus answer or replace the right one. The flusher must neither crash nor
 * report a false commit. */
TEST_WITH(unexpected_answers_never_count_as_success, open_bench, close_bench)
{
    struct bench *b = *state;
    struct buf complete;
    buf_init(&complete);
    pg_message_complete(&complete, "SELECT 1");
    struct pg_fault fault = {.place = PG_FAULT_AFTER_MESSAGE, .from = PG_SERVER, .say = buf_bytes(&complete)};
    for (fault.position = 1; fault.position <= FLUSH_ANSWERS; fault.position++) {
        fault.drop = false;
        flush_with_fault(b, &fault);
        fault.drop = true;
        flush_with_fault(b, &fault);
    }
    pg_proxy_arm_next(b->proxy, &count_only);
    acquire_and_check(b, 0, 0);
    uint64_t messages = pg_proxy_status(b->proxy).messages[PG_SERVER];
    fault.drop = false; /* a missing message would make libpq wait while it connects */
    for (fault.position = 1; fault.position <= messages; fault.position++) {
        acquire_with_fault(b, &fault);
    }
    buf_deinit(&complete);
}

/* Only between statements: within the rows of a result, libpq would leak memory. */
TEST_WITH(an_early_ready_for_query_is_a_failure, open_bench, close_bench)
{
    struct bench *b = *state;
    static const char *const tags[] = {"BEGIN", "SELECT 1", "INSERT 0 2", "DELETE 0"};
    struct buf ready;
    buf_init(&ready);
    pg_message_ready(&ready);
    struct pg_fault fault = {.place = PG_FAULT_AFTER_TAG, .from = PG_SERVER, .say = buf_bytes(&ready)};
    for (size_t i = 0; i < sizeof tags / sizeof tags[0]; i++) {
        fault.tag = tags[i];
        pg_proxy_arm(b->proxy, &fault);
        send_batch(b, b->last + 1, b->last);
        probe_assert_failed(&b->probe, FLUSH_ERROR_OUTAGE, "out of turn");
        acquire_and_check(b, 0, 1);
    }
    for (size_t i = 0; i < 2; i++) { /* the first tags after connecting are those of the session's settings */
        fault.tag = tags[i];
        pg_proxy_arm_next(b->proxy, &fault);
        probe_start_acquire(&b->probe, &b->id, 1);
        assert_int_equal(probe_next(&b->probe), PROBE_FAILED);
        acquire_and_check(b, 0, 0);
    }
    buf_deinit(&ready);
}

TEST_WITH(a_surplus_answer_after_a_commit_is_a_failure, open_bench, close_bench)
{
    struct bench *b = *state;
    struct buf twice;
    buf_init(&twice);
    pg_message_complete(&twice, "COMMIT");
    struct pg_fault fault = {
        .place = PG_FAULT_AFTER_TAG, .from = PG_SERVER, .tag = "COMMIT", .say = buf_bytes(&twice)};
    pg_proxy_arm(b->proxy, &fault);
    send_batch(b, 1, 0);
    send_batch(b, 2, 1);
    assert_int_equal(run_until_failure(b), 1);
    assert_non_null(strstr(b->probe.error.message, "out of turn"));
    acquire_and_check(b, 1, 2);
    buf_deinit(&twice);
}

static int start(void **state)
{
    int rc = start_server(state);
    observer = PQconnectdb(server.dsn);
    return rc;
}

static int stop(void **state)
{
    PQfinish(observer);
    return destroy_server(state);
}

int main(void)
{
    return test_run_all(start, stop);
}
