/* Test an acquire of a locked fence row against a real server: it ends the group's own frozen backends,
 * and no others. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/test/flusher_probe.h"
#include "flush/pg/test/test_database.h"
#include "proto/test/test.h"

enum { ATTEMPTS_MAX = 40 };

static const struct pg_limits short_limits = {.lock_timeout_ms = 200};

static int64_t count_flushers(void)
{
    return number("SELECT count(*) FROM pg_stat_activity WHERE application_name LIKE 'wbcache%'");
}

/* Leave the leader's transaction open after its flush_advance, which has locked the fence row. */
static void leave_transaction_open(struct probe *p, uint64_t batch, uint64_t predecessor)
{
    struct flush_row row = probe_row("frozen", "v", 1);
    probe_isolate(p, batch, predecessor, &row, 1, 0);
}

static void acquire_must_time_out(struct probe *p, const struct flush_identity *id, uint64_t term)
{
    probe_start_acquire(p, id, term);
    probe_assert_failed(p, FLUSH_ERROR_TRANSIENT, "lock");
    assert_string_equal(p->error.sqlstate, "55P03");
}

/* The first attempt ends the lock's holder. On a slow machine, the holder may outlive the lock timeout. */
static void acquire_from_frozen(struct probe *p, const struct flush_identity *id, uint64_t term)
{
    probe_start_acquire(p, id, term);
    for (unsigned attempts = 1; probe_next(p) != PROBE_ACQUIRED; attempts++) {
        assert_string_equal(p->error.sqlstate, "55P03");
        assert_true(attempts < (test_is_timed() ? 1 : ATTEMPTS_MAX));
        probe_start_acquire(p, id, term);
    }
}

TEST(the_second_acquire_ends_a_frozen_leaders_transaction)
{
    struct probe old, new;
    struct flush_identity id = probe_open_fresh(&old, server.dsn, 0, NULL);
    leave_transaction_open(&old, 2, 0);
    probe_open(&new, server.dsn, 0, &short_limits);
    acquire_must_time_out(&new, &id, 2);
    assert_int_equal(old.events, old.seen); /* the first attempt ends no backend */
    acquire_from_frozen(&new, &id, 2);
    assert_int_equal(new.row.last_batch, 0);
    assert_int_equal(number("SELECT count(*) FROM wb.entry"), 0);
    probe_assert_failed(&old, FLUSH_ERROR_OUTAGE, "");
    struct flush_row row = probe_row("k", "v", 2);
    probe_send(&new, 3, 0, &row, 1);
    probe_assert_committed(&new, 3);
    probe_close(&old);
    probe_close(&new);
}

/* The frozen transaction is an acquire that has updated the row, but has not reached its COMMIT. */
TEST(a_frozen_acquire_is_ended_too)
{
    struct probe old, new;
    struct flush_identity id = probe_open_fresh(&old, server.dsn, 0, NULL);
    execute("CREATE FUNCTION wb.wait() RETURNS trigger LANGUAGE plpgsql AS"
            " $$ BEGIN PERFORM pg_advisory_xact_lock(78); RETURN NULL; END $$;"
            "CREATE TRIGGER wait AFTER UPDATE ON wb.flush_state FOR EACH ROW WHEN (NEW.term = 1)"
            " EXECUTE FUNCTION wb.wait()");
    PGconn *holder = PQconnectdb(server.dsn);
    PQclear(PQexec(holder, "SELECT pg_advisory_lock(78)"));
    probe_start_acquire(&old, &id, 1);
    while (number("SELECT count(*) FROM pg_locks WHERE NOT granted AND locktype = 'advisory'") < 1) {
        probe_turn(&old);
    }
    probe_open(&new, server.dsn, 0, &short_limits);
    acquire_must_time_out(&new, &id, 2);
    acquire_from_frozen(&new, &id, 2);
    assert_int_equal(new.row.epoch, 2);
    probe_assert_failed(&old, FLUSH_ERROR_OUTAGE, "terminating connection");
    PQfinish(holder);
    probe_close(&old);
    probe_close(&new);
}

TEST(locks_of_others_are_waited_for)
{
    struct probe p;
    struct flush_identity id = probe_open_fresh(&p, server.dsn, 0, NULL);
    PGconn *other = PQconnectdb(server.dsn);
    PQclear(PQexec(other, "BEGIN; SELECT * FROM wb.flush_state FOR UPDATE"));
    probe_close(&p);
    probe_open(&p, server.dsn, 0, &short_limits);
    for (int i = 0; i < 3; i++) {
        acquire_must_time_out(&p, &id, 2);
    }
    PQclear(PQexec(other, "COMMIT"));
    assert_int_equal(PQstatus(other), CONNECTION_OK);
    probe_acquire(&p, &id, 2);
    PQfinish(other);
    probe_close(&p);
}

/* Another backend of the group may also wait for the lock, and may be a newer leader's. It does not hold
 * the lock, and its own lock_timeout ends it. */
TEST(a_backend_that_only_waits_is_not_ended)
{
    struct probe first, second;
    struct flush_identity id = probe_open_fresh(&first, server.dsn, 0, NULL);
    PGconn *other = PQconnectdb(server.dsn);
    PQclear(PQexec(other, "BEGIN; SELECT * FROM wb.flush_state FOR UPDATE"));
    /* Long enough for the first one to reach the lock. */
    const struct pg_limits limits = {.lock_timeout_ms = 3000};
    probe_open(&second, server.dsn, 0, &limits);
    acquire_must_time_out(&second, &id, 2); /* from now on it first ends the holders of the lock */
    probe_start_acquire(&first, &id, 3);
    probe_run_until_blocked(&first, 1);
    probe_start_acquire(&second, &id, 2);
    probe_run_until_blocked(&second, 2);
    PQclear(PQexec(other, "COMMIT"));
    assert_int_equal(probe_next(&first), PROBE_ACQUIRED);
    probe_assert_failed(&second, FLUSH_ERROR_FENCED, "term 3");
    PQfinish(other);
    probe_close(&first);
    probe_close(&second);
}

TEST(an_older_leader_ends_no_backend)
{
    struct probe new, old;
    struct flush_identity id = probe_open_fresh(&new, server.dsn, 0, NULL);
    probe_acquire(&new, &id, 5);
    leave_transaction_open(&new, 2, 0);
    probe_open(&old, server.dsn, 0, &short_limits);
    /* It reads the committed row, so its UPDATE matches no row and does not wait for the lock. */
    for (int i = 0; i < 2; i++) {
        probe_start_acquire(&old, &id, 4);
        probe_assert_failed(&old, FLUSH_ERROR_FENCED, "term 5");
    }
    probe_finish(&new, &(struct flush_heartbeat){0}, NULL);
    probe_assert_committed(&new, 2);
    probe_close(&new);
    probe_close(&old);
}

/* The advisory lock's number depends on group, cluster and schema. */
TEST(only_the_groups_own_backends_are_ended)
{
    struct probe group1, other, frozen, new;
    probe_open_fresh(&group1, server.dsn, 1, NULL);
    struct flush_identity mine = probe_cluster(1, 0, 0);
    execute("DROP SCHEMA IF EXISTS wc CASCADE");
    probe_open_schema(&other, server.dsn, 0, NULL, "wc");
    probe_claim(&other, &mine, FLUSH_DB_EMPTY, NULL);
    assert_int_equal(probe_next(&other), PROBE_CLAIMED);
    probe_acquire(&other, &mine, 1);
    probe_open(&frozen, server.dsn, 0, NULL);
    probe_acquire(&frozen, &mine, 1);
    leave_transaction_open(&group1, 2, 0);
    leave_transaction_open(&other, 2, 0);
    struct flush_row row = probe_row("another key", "v", 1);
    probe_isolate(&frozen, 2, 0, &row, 1, 0);
    assert_int_equal(count_flushers(), 3);
    probe_open(&new, server.dsn, 0, &short_limits);
    acquire_must_time_out(&new, &mine, 2);
    acquire_from_frozen(&new, &mine, 2);
    probe_assert_failed(&frozen, FLUSH_ERROR_OUTAGE, "");
    probe_finish(&group1, &(struct flush_heartbeat){0}, NULL);
    probe_assert_committed(&group1, 2);
    probe_finish(&other, &(struct flush_heartbeat){0}, NULL);
    probe_assert_committed(&other, 2);
    probe_close(&group1);
    probe_close(&other);
    probe_close(&frozen);
    probe_close(&new);
}

/* The advisory lock only marks transactions: another session that holds it blocks no flush. */
TEST(others_may_hold_the_groups_advisory_lock)
{
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    leave_transaction_open(&p, 2, 0);
    char sql[256];
    snprintf(sql, sizeof sql,
        "SELECT classid::bigint << 32 | objid::bigint FROM pg_locks WHERE locktype = 'advisory'");
    int64_t lock = number(sql);
    probe_finish(&p, &(struct flush_heartbeat){0}, NULL);
    probe_assert_committed(&p, 2);
    PGconn *other = PQconnectdb(server.dsn);
    snprintf(sql, sizeof sql, "SELECT pg_advisory_lock(%lld)", (long long)lock);
    PQclear(PQexec(other, sql));
    struct flush_row row = probe_row("k", "v", 2);
    probe_send(&p, 3, 2, &row, 1);
    probe_assert_committed(&p, 3);
    PQfinish(other);
    probe_close(&p);
}

/* The statement_timeout may be shorter than the lock_timeout. */
TEST(a_statement_timeout_counts_like_a_lock_timeout)
{
    struct probe old, new;
    struct flush_identity id = probe_open_fresh(&old, server.dsn, 0, NULL);
    leave_transaction_open(&old, 2, 0);
    struct pg_limits limits = {.lock_timeout_ms = 4000, .statement_timeout_ms = 3000};
    probe_open(&new, server.dsn, 0, &limits);
    unsigned attempts = 0;
    do { /* the transaction must be older than the lock_timeout */
        probe_start_acquire(&new, &id, 2);
        attempts++;
        assert_true(attempts < 5);
    } while (probe_next(&new) != PROBE_ACQUIRED);
    assert_true(attempts >= 2);
    assert_string_equal(new.error.sqlstate, "57014");
    probe_close(&old);
    probe_close(&new);
}

int main(void)
{
    return test_run_all(start_server, destroy_server);
}
