/* Test batches against a real server: what they write, and which events follow. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/pg_time.h"
#include "flush/pg/test/flusher_probe.h"
#include "flush/pg/test/test_database.h"
#include "proto/base/alloc.h"
#include "proto/test/test.h"

static int64_t fence_batch(void)
{
    return number("SELECT last_batch FROM wb.flush_state WHERE group_id = 0");
}

static void send_one(struct probe *p, uint64_t id, uint64_t predecessor, const char *key, const char *value)
{
    struct flush_row row = probe_row(key, value, id << 16);
    probe_send(p, id, predecessor, &row, 1);
}

static void terminate_flusher(void)
{
    /* There may be more than one, as a backend of the last test may still be ending. */
    assert_true(end_backends("wbcache%") >= 1);
}

TEST(a_batch_upserts_and_deletes_rows_and_advances_the_fence)
{
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    struct flush_row rows[] = {probe_row("a", "1", 1), probe_row("b", "2", 2), probe_row("c", "3", 3)};
    probe_send(&p, 10, 0, rows, 3);
    probe_assert_committed(&p, 10);
    struct flush_row more[] = {probe_row("b", "two", 4), probe_row("c", "", 5), probe_row("d", "", 6)};
    more[1].deleted = true;
    more[2].expires_at_ms = UINT64_C(4102444800123); /* 2100 */
    probe_send(&p, 12, 10, more, 3);
    probe_assert_committed(&p, 12);
    /* A batch of deletions, one of them of a missing key; then a batch without rows. */
    struct flush_row gone[] = {probe_row("a", "", 7), probe_row("never", "", 8)};
    gone[0].deleted = gone[1].deleted = true;
    probe_send(&p, 13, 12, gone, 2);
    probe_assert_committed(&p, 13);
    probe_send(&p, 14, 13, NULL, 0);
    probe_assert_committed(&p, 14);
    assert_int_equal(fence_batch(), 14);
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), 2);
    assert_int_equal(
        number("SELECT version FROM wb.entry WHERE key = 'b' AND value = 'two' AND expires_at IS NULL"), 4);
    assert_int_equal(number("SELECT count(*) FROM wb.entry WHERE key = 'd' AND value = ''"
                            " AND expires_at = '2100-01-01 00:00:00.123+00'"),
        1);
    probe_close(&p);
}

static int by_key(const void *a, const void *b)
{
    return bytes_compare(((const struct flush_row *)a)->key, ((const struct flush_row *)b)->key);
}

TEST(thousands_of_different_rows_are_written_correctly)
{
    enum { N = 5000, BIG = LIMIT_VALUE_BYTES };
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    struct flush_row *rows = xcalloc(N, sizeof *rows);
    uint8_t(*keys)[8] = xcalloc(N, sizeof *keys);
    uint8_t *big = xmalloc(BIG);
    for (size_t i = 0; i < BIG; i++) {
        big[i] = (uint8_t)(i * 31);
    }
    for (uint32_t i = 0; i < N; i++) {
        /* Keys with leading and inner zero bytes, not in order. */
        store_be32(keys[i] + 2, i * 2654435761u);
        rows[i] = (struct flush_row){.key = bytes_of(keys[i], 8), .version = i + 1};
        rows[i].value = i == 17      ? bytes_of(big, BIG)
                        : i % 3 == 0 ? bytes_of(NULL, 0)
                                     : bytes_of(keys[i], i % 9);
        rows[i].expires_at_ms = i % 5 == 0 ? PG_TIME_EPOCH_MS + i : 0;
    }
    rows[0].expires_at_ms = UINT64_MAX;
    rows[5].expires_at_ms = 1;
    /* The last millisecond that PostgreSQL can store. */
    rows[10].expires_at_ms = (uint64_t)(PG_TIME_END / 1000) + PG_TIME_EPOCH_MS - 1;
    probe_send(&p, 2, 0, rows, N);
    probe_assert_committed(&p, 2);
    assert_int_equal(number("SELECT count(*) FROM wb.entry WHERE length(key) = 8"), N);
    assert_int_equal(number("SELECT count(*) FROM wb.entry WHERE value = ''"), (N + 2) / 3);
    assert_int_equal(number("SELECT count(*) FROM wb.entry WHERE expires_at IS NOT NULL"), N / 5);
    assert_int_equal(number("SELECT version FROM wb.entry WHERE expires_at = 'infinity'"), 1);
    assert_int_equal(
        number("SELECT version FROM wb.entry WHERE expires_at = '1970-01-01 00:00:00.001+00'"), 6);
    assert_int_equal(
        number("SELECT version FROM wb.entry WHERE expires_at = '294276-12-31 23:59:59.999+00'"), 11);

    PGconn *conn = PQconnectdb(server.dsn);
    PGresult *all = PQexecParams(
        conn, "SELECT key, value, version FROM wb.entry ORDER BY key", 0, NULL, NULL, NULL, NULL, 1);
    assert_int_equal(PQntuples(all), N);
    qsort(rows, N, sizeof *rows, by_key);
    for (int i = 0; i < N; i++) {
        assert_true(
            bytes_equal(rows[i].key, bytes_of(PQgetvalue(all, i, 0), (size_t)PQgetlength(all, i, 0))));
        assert_true(
            bytes_equal(rows[i].value, bytes_of(PQgetvalue(all, i, 1), (size_t)PQgetlength(all, i, 1))));
        assert_true(load_be64((const uint8_t *)PQgetvalue(all, i, 2)) == rows[i].version);
    }
    PQclear(all);
    PQfinish(conn);
    for (uint32_t i = 0; i < N; i++) {
        rows[i].deleted = i % 2 == 0;
    }
    probe_send(&p, 3, 2, rows, N);
    probe_assert_committed(&p, 3);
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), N / 2);
    free(big);
    free(keys);
    free(rows);
    probe_close(&p);
}

TEST(pipelined_batches_commit_in_order)
{
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    for (uint64_t id = 1; id <= 10; id++) {
        send_one(&p, id, id - 1, "hot", "value");
    }
    for (uint64_t id = 1; id <= 10; id++) {
        probe_assert_committed(&p, id);
    }
    assert_int_equal(number("SELECT version FROM wb.entry"), 10 << 16);
    probe_close(&p);
}

TEST(a_batch_with_the_wrong_predecessor_is_refused)
{
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    send_one(&p, 5, 0, "k", "good");
    probe_assert_committed(&p, 5);
    send_one(&p, 9, 6, "k", "bad");
    probe_assert_failed(&p, FLUSH_ERROR_PREDECESSOR, "the last one here is 5");
    assert_int_equal(fence_batch(), 5);
    assert_int_equal(number("SELECT count(*) FROM wb.entry WHERE value = 'good'"), 1);
    probe_close(&p);
}

TEST(when_a_batch_fails_the_next_fails_and_neither_writes_anything)
{
    struct probe p;
    struct flush_identity id = probe_open_fresh(&p, server.dsn, 0, NULL);
    execute("ALTER TABLE wb.entry ADD CHECK (value <> 'poison')");
    send_one(&p, 3, 0, "before", "fine");
    struct flush_row rows[] = {probe_row("x", "fine", 1), probe_row("y", "poison", 2)};
    probe_send(&p, 4, 3, rows, 2);
    send_one(&p, 5, 4, "after", "fine");
    probe_assert_committed(&p, 3);
    probe_assert_failed(&p, FLUSH_ERROR_ROW, "batch 4");
    assert_string_equal(p.error.sqlstate, "23514");
    probe_acquire(&p, &id, 1); /* there was one failure for both batches */
    assert_int_equal(p.row.last_batch, 3);
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), 1);
    probe_close(&p);
}

TEST(a_deferred_constraint_that_fails_at_commit_fails_the_batch)
{
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    execute("CREATE FUNCTION wb.refuse() RETURNS trigger LANGUAGE plpgsql AS"
            " $$ BEGIN RAISE EXCEPTION 'not at commit'; END $$;"
            "CREATE CONSTRAINT TRIGGER refuse AFTER INSERT ON wb.entry DEFERRABLE INITIALLY DEFERRED"
            " FOR EACH ROW EXECUTE FUNCTION wb.refuse()");
    send_one(&p, 3, 0, "k", "v");
    probe_assert_failed(&p, FLUSH_ERROR_ROW, "a row is refused");
    assert_string_equal(p.error.sqlstate, "P0001");
    assert_null(strstr(p.error.message, "not at commit"));
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), 0);
    assert_int_equal(fence_batch(), 0);
    probe_close(&p);
}

TEST(an_old_holder_of_the_fence_changes_nothing)
{
    struct probe old, new;
    struct flush_identity id = probe_open_fresh(&old, server.dsn, 0, NULL);
    send_one(&old, 3, 0, "k", "first");
    probe_assert_committed(&old, 3);
    probe_open(&new, server.dsn, 0, NULL);
    probe_acquire(&new, &id, 2);
    assert_int_equal(new.row.last_batch, 3);
    assert_int_equal(new.row.epoch, 2);
    send_one(&old, 4, 3, "k", "stale");
    probe_assert_failed(&old, FLUSH_ERROR_FENCED, "held by another");
    send_one(&new, 6, 3, "k", "newer");
    probe_assert_committed(&new, 6);
    assert_int_equal(number("SELECT count(*) FROM wb.entry WHERE value = 'newer'"), 1);
    probe_close(&old);
    probe_close(&new);
}

/* The new leader's acquire waits for the old leader's transaction, and then reads its outcome. */
TEST(an_acquire_waits_for_a_running_transaction)
{
    struct probe old, new;
    struct flush_identity id = probe_open_fresh(&old, server.dsn, 0, NULL);
    PGconn *holder = PQconnectdb(server.dsn);
    PQclear(PQexec(holder, "BEGIN; LOCK TABLE wb.entry IN SHARE MODE"));
    send_one(&old, 3, 0, "k", "v");
    probe_run_until_blocked(&old, 1);
    probe_open(&new, server.dsn, 0, NULL);
    probe_start_acquire(&new, &id, 2);
    probe_run_until_blocked(&new, 2);
    assert_int_equal(new.events, 0);
    PQfinish(holder);
    assert_int_equal(probe_next(&new), PROBE_ACQUIRED);
    assert_int_equal(new.row.last_batch, 3);
    probe_assert_committed(&old, 3);
    probe_close(&old);
    probe_close(&new);
}

TEST(a_connection_cut_before_the_commit_writes_nothing)
{
    struct probe p;
    struct flush_identity id = probe_open_fresh(&p, server.dsn, 0, NULL);
    PGconn *holder = PQconnectdb(server.dsn);
    PQclear(PQexec(holder, "BEGIN; LOCK TABLE wb.entry IN SHARE MODE"));
    send_one(&p, 3, 0, "k", "v");
    probe_run_until_blocked(&p, 1);
    terminate_flusher();
    probe_assert_failed(&p, FLUSH_ERROR_OUTAGE, "terminating connection");
    PQfinish(holder);
    probe_acquire(&p, &id, 1);
    assert_int_equal(p.row.last_batch, 0);
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), 0);
    send_one(&p, 4, 0, "k", "v");
    probe_assert_committed(&p, 4);
    probe_close(&p);
}

/* The answer is already in our socket when the connection ends. The flusher reports the commit, then the
 * failure. */
TEST(a_commit_answered_before_the_connection_was_cut_counts)
{
    struct probe p;
    struct flush_identity id = probe_open_fresh(&p, server.dsn, 0, NULL);
    send_one(&p, 3, 0, "k", "v");
    while (fence_batch() != 3) { /* the flusher's loop does not run */
    }
    terminate_flusher();
    probe_assert_committed(&p, 3);
    probe_assert_failed(&p, FLUSH_ERROR_OUTAGE, "lost the connection");
    probe_acquire(&p, &id, 1);
    assert_int_equal(p.row.last_batch, 3);
    probe_close(&p);
}

/* Nothing is pending, but a leader must learn that it has lost its connection. */
TEST(the_loss_of_an_idle_connection_is_reported)
{
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    terminate_flusher();
    probe_assert_failed(&p, FLUSH_ERROR_OUTAGE, "lost the connection");
    probe_close(&p);
}

TEST(a_stopped_server_is_an_outage_until_it_starts_again)
{
    struct probe p;
    struct flush_identity id = probe_open_fresh(&p, server.dsn, 0, NULL);
    send_one(&p, 3, 0, "k", "v");
    probe_assert_committed(&p, 3);
    pg_test_server_stop(&server);
    probe_assert_failed(&p, FLUSH_ERROR_OUTAGE, "");
    for (int i = 0; i < 3; i++) {
        probe_start_acquire(&p, &id, 1);
        probe_assert_failed(&p, FLUSH_ERROR_OUTAGE, "cannot connect to the database");
        assert_null(strchr(p.error.message, '\n'));
    }
    assert_int_equal(pg_test_server_restart(&server), 0);
    probe_acquire(&p, &id, 1);
    assert_int_equal(p.row.last_batch, 3);
    probe_close(&p);
}

TEST(an_invalid_dsn_is_reported_by_an_event)
{
    static const char *const dsns[] = {
        "host=/nowhere port=1", "no such = thing = at all", "dbname=nosuch host=127.0.0.1 port=1"};
    struct flush_identity id = probe_cluster(1, 0, 0);
    for (size_t i = 0; i < sizeof dsns / sizeof dsns[0]; i++) {
        struct probe p;
        bool malformed = i == 1;
        probe_open(&p, dsns[i], 0, NULL);
        probe_inspect(&p, &id);
        probe_assert_failed(
            &p, malformed ? FLUSH_ERROR_HALT : FLUSH_ERROR_OUTAGE, "cannot connect to the database");
        probe_close(&p);
    }
}

/* The listener never accepts: the kernel completes the connection, but no server answers. */
TEST(connecting_to_a_silent_server_times_out)
{
    uv_loop_t loop;
    uv_tcp_t listener;
    struct sockaddr_in address;
    int len = sizeof address;
    assert_int_equal(uv_loop_init(&loop), 0);
    uv_tcp_init(&loop, &listener);
    uv_ip4_addr("127.0.0.1", 0, &address);
    assert_int_equal(uv_tcp_bind(&listener, (struct sockaddr *)&address, 0), 0);
    assert_int_equal(uv_listen((uv_stream_t *)&listener, 5, NULL), 0);
    uv_tcp_getsockname(&listener, (struct sockaddr *)&address, &len);
    char dsn[128];
    snprintf(
        dsn, sizeof dsn, "host=127.0.0.1 port=%d user=postgres dbname=postgres", ntohs(address.sin_port));
    struct pg_limits limits = {.connect_timeout_ms = 50};
    struct flush_identity id = probe_cluster(1, 0, 0);
    struct probe p;
    probe_open(&p, dsn, 0, &limits);
    probe_start_acquire(&p, &id, 1);
    probe_assert_failed(&p, FLUSH_ERROR_OUTAGE, "within 50 ms");
    probe_close(&p);
    uv_close((uv_handle_t *)&listener, NULL);
    uv_run(&loop, UV_RUN_DEFAULT);
    assert_int_equal(uv_loop_close(&loop), 0);
}

TEST(waiting_for_a_frozen_server_times_out)
{
    struct pg_limits limits = {.answer_timeout_ms = 2000};
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, &limits);
    pid_t backend = (pid_t)number("SELECT pid FROM pg_stat_activity WHERE application_name LIKE 'wbcache%'"
                                  " ORDER BY backend_start DESC LIMIT 1");
    assert_true(backend > 1);
    assert_int_equal(kill(backend, SIGSTOP), 0);
    send_one(&p, 3, 0, "k", "v");
    probe_assert_failed(&p, FLUSH_ERROR_OUTAGE, "has not answered for 2000 ms");
    kill(backend, SIGCONT);
    probe_close(&p);
}

TEST(no_earlier_event_fires_after_a_disconnect)
{
    struct probe p;
    struct flush_identity id = probe_open_fresh(&p, server.dsn, 0, NULL);
    /* Disconnect after 0, 1, 2, ... turns of the loop, until the fence is acquired before that. */
    for (int turns = 0; p.events == p.seen; turns++) {
        probe_start_acquire(&p, &id, 1);
        for (int i = 0; i < turns && p.events == p.seen; i++) {
            uv_run(&p.loop, UV_RUN_ONCE);
        }
        if (p.events == p.seen) {
            probe_disconnect(&p);
            end_backends("wbcache%"); /* else the abandoned acquire may commit after the next one */
        }
    }
    assert_int_equal(probe_next(&p), PROBE_ACQUIRED);
    /* Disconnect with pending batches, inside the event of the first one. */
    uint64_t base = p.row.last_batch;
    for (uint64_t i = 1; i <= 5; i++) {
        send_one(&p, base + i, base + i - 1, "k", "v");
    }
    p.disconnect_in_next = true;
    probe_assert_committed(&p, base + 1);
    unsigned before = p.events;
    /* The other batches may still commit. The next acquire finds out. */
    probe_acquire(&p, &id, 1);
    assert_int_equal(p.events, before + 1);
    assert_true(p.row.last_batch >= base + 1 && p.row.last_batch <= base + 5);
    /* Disconnect twice, and inside the events `taken` and `failed`. */
    probe_disconnect(&p);
    probe_disconnect(&p);
    p.disconnect_in_next = true;
    probe_acquire(&p, &id, 1);
    p.disconnect_in_next = true;
    probe_start_acquire(&p, &id, 0);
    probe_assert_failed(&p, FLUSH_ERROR_FENCED, "term 1");
    probe_start_acquire(&p, &id, 1);
    probe_close(&p);
}

TEST(a_flusher_that_never_connected_closes)
{
    struct probe p;
    probe_open(&p, server.dsn, 0, NULL);
    probe_close(&p);
}

TEST(a_session_turns_synchronous_commit_on)
{
    execute("ALTER SYSTEM SET synchronous_commit = off");
    execute("SELECT pg_reload_conf()");
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    /* A trigger records the settings of the flusher's session. */
    execute("CREATE TABLE wb.seen (setting text);"
            "CREATE FUNCTION wb.look() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
            " INSERT INTO wb.seen VALUES"
            " (current_setting('synchronous_commit') || ' ' || current_setting('lock_timeout'));"
            " RETURN NULL; END $$;"
            "CREATE TRIGGER look AFTER INSERT ON wb.entry FOR EACH ROW EXECUTE FUNCTION wb.look()");
    send_one(&p, 3, 0, "k", "v");
    probe_assert_committed(&p, 3);
    char *seen = query("SELECT setting FROM wb.seen");
    assert_string_equal(seen, "on 5s");
    free(seen);
    probe_close(&p);
    execute("ALTER SYSTEM RESET synchronous_commit");
    execute("SELECT pg_reload_conf()");
}

/* Run the loop until a COMMIT waits for a standby, and cancel that wait. */
static void cancel_wait_for_standby(struct probe *p)
{
    while (
        number("SELECT count(pg_cancel_backend(pid)) FROM pg_stat_activity WHERE wait_event = 'SyncRep'") ==
        0) {
        probe_turn(p);
        assert_int_equal(p->events, p->seen);
    }
}

/* The server answers such a COMMIT with success, and with a warning that the role has turned off here. */
TEST(a_commit_that_no_standby_has_confirmed_does_not_count)
{
    char dsn[256];
    snprintf(dsn, sizeof dsn, "%s options=-cclient_min_messages=error", server.dsn);
    struct probe p;
    struct flush_identity id = probe_open_fresh(&p, dsn, 0, NULL);
    execute("ALTER SYSTEM SET synchronous_standby_names = 'missing'");
    probe_disconnect(&p);
    pg_test_server_stop(&server); /* after a mere reload, it is unknown when COMMITs begin to wait */
    assert_int_equal(pg_test_server_restart(&server), 0);
    execute("CHECKPOINT"); /* the checkpointer turns the waiting on */
    probe_start_acquire(&p, &id, 1);
    cancel_wait_for_standby(&p);
    probe_assert_failed(&p, FLUSH_ERROR_OUTAGE, "synchronous standby");
    execute("ALTER SYSTEM RESET synchronous_standby_names");
    execute("SELECT pg_reload_conf()");
    probe_acquire(&p, &id, 1);
    probe_close(&p);
}

int main(void)
{
    return test_run_all(start_server, destroy_server);
}
