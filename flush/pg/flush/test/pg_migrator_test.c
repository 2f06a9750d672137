/* Test migrations by the cluster, and flushers beside them, in a real server that publishes all its tables.
 * next_schema.c adds the step to version NEXT. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/flush/pg_migrator.h"
#include "flush/pg/test/flusher_probe.h"
#include "flush/pg/test/pg_proxy.h"
#include "flush/schema.h"
#include "proto/test/test.h"

enum { BASE = SCHEMA_VERSION_BASE, NEXT = SCHEMA_VERSION + 1 };

static struct probe probe; /* a flusher; the migrators share its loop */
static struct flush_identity id;

struct run {
    struct pg_migrator *migrator;
    unsigned done, closed;
    int version;
    struct flush_error error; /* message "": none */
};

static void on_done(void *data, int version, const struct flush_error *error)
{
    struct run *r = data;
    r->done++;
    r->version = version;
    r->error = error == NULL ? (struct flush_error){.message = ""} : *error;
}

static void on_closed(void *data)
{
    ((struct run *)data)->closed++;
}

/* @options override those of the server's DSN. */
static void run_start(struct run *r, const char *options, int version)
{
    char dsn[512];
    snprintf(dsn, sizeof dsn, "%s %s", server.dsn, options);
    struct pg_migrator_config config = {.dsn = dsn, .limits.lock_timeout_ms = 600000};
    *r = (struct run){.migrator = pg_migrator_create(&probe.loop, &config, on_done, r)};
    pg_migrator_run(r->migrator, &id, version);
    assert_int_equal(r->done, 0);
}

static void run_close(struct run *r)
{
    unsigned done = r->done;
    pg_migrator_close(r->migrator, on_closed, r);
    assert_int_equal(r->closed, 0);
    run_until(&probe.loop, &r->closed, 1);
    assert_int_equal(r->done, done);
}

/* Wait for success, with retries after lock timeouts, and close. */
static void run_must_reach(struct run *r, int version)
{
    run_until(&probe.loop, &r->done, 1);
    while (r->error.class == FLUSH_ERROR_TRANSIENT && r->done < 10) {
        pg_migrator_run(r->migrator, &id, version);
        run_until(&probe.loop, &r->done, r->done + 1);
    }
    assert_string_equal(r->error.message, "");
    assert_int_equal(r->version, version);
    assert_int_equal(number("SELECT schema_version FROM wb.meta"), version);
    run_close(r);
}

static void must_migrate(const char *options, int version)
{
    struct run r;
    run_start(&r, options, version);
    run_must_reach(&r, version);
}

static void must_fail(const char *options, int found, enum flush_error_class class, const char *words)
{
    struct run r;
    run_start(&r, options, SCHEMA_VERSION);
    run_until(&probe.loop, &r.done, 1);
    run_close(&r);
    assert_non_null(strstr(r.error.message, words));
    assert_int_equal(r.error.class, class);
    assert_int_equal(r.version, found);
}

/* Run @sql, which leaves a transaction open. */
static PGconn *hold(const char *sql)
{
    PGconn *conn = PQconnectdb(server.dsn);
    PQclear(PQexec(conn, sql));
    assert_int_equal(PQtransactionStatus(conn), PQTRANS_INTRANS);
    return conn;
}

static void run_until_blocked(struct run *r, int backends)
{
    while (r->done == 0 && number("SELECT count(*) FROM pg_locks WHERE NOT granted") < backends) {
        probe_turn(&probe);
    }
}

static int setup(void **state)
{
    id = probe_cluster(1, 0, 0);
    probe_create_base_schema();
    probe_open(&probe, server.dsn, 0, NULL);
    return 0;
}

static int teardown(void **state)
{
    probe_close(&probe);
    return 0;
}

TEST_WITH(a_held_lock_ends_a_run_and_the_next_one_goes_on_from_there, setup, teardown)
{
    struct run r;
    PGconn *reader = hold("BEGIN; TABLE wb.flush_state");
    run_start(&r, "", NEXT);
    run_until(&probe.loop, &r.done, 1);
    assert_string_equal(r.error.sqlstate, "55P03");
    assert_int_equal(r.version, 7); /* the step to version 8 is the first that alters this table */
    PQfinish(reader);
    run_must_reach(&r, NEXT);
}

TEST_WITH(a_role_that_may_not_migrate_is_told_who_must, setup, teardown)
{
    static const char words[] = "superuser must run in the database what wbnode --config FILE --migration 4";
    execute("CREATE ROLE reader LOGIN IN ROLE pg_read_all_data;"
            "CREATE ROLE writer LOGIN IN ROLE pg_read_all_data, pg_write_all_data");
    must_fail("user=reader", BASE, FLUSH_ERROR_HALT, words);
    must_fail("user=writer", BASE, FLUSH_ERROR_HALT, words);
    must_migrate("", NEXT);
    must_migrate("user=reader", NEXT);
    struct run r;
    run_start(&r, "user=reader", SCHEMA_VERSION);
    run_must_reach(&r, NEXT);
}

TEST_WITH(only_our_writable_database_is_migrated_and_only_from_the_base, setup, teardown)
{
    must_fail("options=-cdefault_transaction_read_only=on", 0, FLUSH_ERROR_OUTAGE, "read-only");
    must_fail("dbname=template1", 0, FLUSH_ERROR_HALT, "no fence rows");
    id.cluster_id[0]++;
    must_fail("", 0, FLUSH_ERROR_HALT, "no fence rows");
    id.cluster_id[0]--;
    assert_int_equal(number("SELECT schema_version FROM wb.meta"), BASE);
    execute("TRUNCATE wb.meta; INSERT INTO wb.meta VALUES (3)");
    must_fail("", 3, FLUSH_ERROR_HALT, "cannot be migrated");
}

/* The step to NEXT would fail the second time. */
TEST_WITH(concurrent_runs_and_an_operator_apply_each_step_once, setup, teardown)
{
    struct run a, b;
    must_migrate("", SCHEMA_VERSION - 1);
    PGconn *by_hand = hold("BEGIN; LOCK wb.meta IN SHARE UPDATE EXCLUSIVE MODE");
    run_start(&a, "", NEXT);
    run_start(&b, "", NEXT);
    run_until_blocked(&a, 2);
    char *sql = schema_migration_sql(SCHEMA_VERSION - 1, "wb");
    PGresult *result = PQexec(by_hand, strstr(sql, "SET LOCAL"));
    assert_string_equal(PQcmdStatus(result), "COMMIT");
    PQclear(result);
    free(sql);
    PQfinish(by_hand);
    run_must_reach(&a, NEXT);
    run_must_reach(&b, NEXT);
}

TEST_WITH(after_a_cut_connection_the_version_is_unknown_until_the_next_run, setup, teardown)
{
    static const char *const tags[] = {"LOCK TABLE", "DO", "COMMIT"};
    struct pg_proxy *proxy = pg_proxy_start(server.dir, 5432);
    char dsn[PG_PROXY_DSN_BYTES];
    pg_proxy_dsn(proxy, dsn);
    for (size_t i = 0; i < sizeof tags / sizeof tags[0]; i++) {
        probe_create_base_schema();
        pg_proxy_arm_next(proxy,
            &(struct pg_fault){.place = PG_FAULT_AFTER_TAG, .from = PG_SERVER, .tag = tags[i], .cut = true});
        must_fail(dsn, 0, FLUSH_ERROR_OUTAGE, "connection");
        assert_true(pg_proxy_status(proxy).fired);
        must_migrate(dsn, SCHEMA_VERSION);
    }
    pg_proxy_stop(proxy);
}

TEST_WITH(a_flusher_works_before_during_and_after_each_step, setup, teardown)
{
    struct flush_row row = probe_row("k", "v", 1);
    uint64_t batch = 0;
    for (int version = BASE; version <= NEXT; version++) {
        probe_inspect(&probe, &id);
        assert_int_equal(probe_next(&probe), PROBE_INSPECTED);
        probe_claim(&probe, &id, FLUSH_DB_OURS, &id);
        assert_int_equal(probe_next(&probe), PROBE_CLAIMED);
        probe_acquire(&probe, &id, 1);
        assert_int_equal(probe.row.schema_version, version);
        struct run r;
        int wanted = version < NEXT ? version + 1 : NEXT;
        run_start(&r, "", wanted);
        for (bool last = false; !last; batch++) {
            last = r.done > 0;
            probe.events = probe.seen = 0; /* it has room for only a few */
            probe_send(&probe, batch + 1, batch, &row, 1);
            probe_assert_committed(&probe, batch + 1);
        }
        run_must_reach(&r, wanted);
        probe_disconnect(&probe);
    }
}

TEST_WITH(a_flusher_older_than_readable_from_halts, setup, teardown)
{
    must_migrate("", NEXT);
    execute("UPDATE wb.meta SET readable_from = schema_version");
    probe_inspect(&probe, &id);
    probe_assert_failed(&probe, FLUSH_ERROR_HALT, "run the version that fits");
    probe_claim(&probe, &id, FLUSH_DB_OURS, &id);
    probe_assert_failed(&probe, FLUSH_ERROR_HALT, "run the version that fits");
    probe_start_acquire(&probe, &id, 1);
    probe_assert_failed(&probe, FLUSH_ERROR_HALT, "run the version that fits");
    assert_int_equal(number("SELECT sum(term + epoch) FROM wb.flush_state"), 0);
}

TEST_WITH(closing_ends_a_run_without_done, setup, teardown)
{
    struct run r;
    run_start(&r, "", NEXT);
    run_close(&r);
    PGconn *reader = hold("BEGIN; TABLE wb.meta");
    run_start(&r, "", NEXT);
    run_until_blocked(&r, 1);
    run_close(&r);
    PQfinish(reader);
    must_migrate("", NEXT);
}

static int start_publisher(void **state)
{
    assert_int_equal(start_server(state), 0);
    execute("ALTER SYSTEM SET wal_level = logical");
    execute("CREATE PUBLICATION everything FOR ALL TABLES");
    pg_test_server_stop(&server);
    return pg_test_server_restart(&server);
}

int main(void)
{
    return test_run_all(start_publisher, destroy_server);
}
