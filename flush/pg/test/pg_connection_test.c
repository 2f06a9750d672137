/* Test a pg_connection against a real server: errors while connecting, the session's settings,
 * notifications. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/pg_result.h"
#include "flush/pg/test/connection_probe.h"
#include "flush/pg/test/test_database.h"
#include "proto/test/test.h"

/* Write pg_hba.conf before the server starts, so that no test has to wait for a reload. */
static int start_server_with_roles(void **state)
{
    if (pg_test_server_start(&server) != 0) {
        return -1;
    }
    execute("CREATE ROLE alice LOGIN PASSWORD 'wonder'; CREATE ROLE mallory LOGIN; CREATE ROLE plain LOGIN;"
            " CREATE ROLE crowd LOGIN CONNECTION LIMIT 0");
    execute("REVOKE EXECUTE ON FUNCTION pg_catalog.current_setting(text, boolean) FROM PUBLIC");
    pg_test_server_stop(&server);
    char path[sizeof server.dir + 32];
    snprintf(path, sizeof path, "%s/data/pg_hba.conf", server.dir);
    FILE *f = fopen(path, "w");
    if (f == NULL) {
        return -1;
    }
    fputs("local all alice scram-sha-256\nlocal all mallory reject\nlocal all all trust\n", f);
    fclose(f);
    return pg_test_server_restart(&server);
}

/* ---- errors while connecting ---- */

static struct flush_error connect_and_fail(const char *dsn)
{
    struct client c;
    client_open(&c, dsn, &client_events);
    while (!c.lost) {
        client_turn(&c);
    }
    assert_false(c.ready);
    struct flush_error error = c.error;
    client_close(&c);
    assert_null(strstr(error.message, "LOCATION"));
    if (error.sqlstate[0] != '\0') {
        assert_null(strstr(error.message, error.sqlstate));
    }
    return error;
}

TEST(a_refused_connection_has_the_servers_sqlstate_and_its_class)
{
    const struct {
        const char *dsn, *sqlstate, *words;
        enum flush_error_class class;
    } rows[] = {
        {"user=alice password=blunder", "28P01", "password authentication failed", FLUSH_ERROR_HALT},
        {"user=alice", "", "no password supplied", FLUSH_ERROR_HALT},
        {"user=mallory", "28000", "pg_hba.conf rejects connection", FLUSH_ERROR_HALT},
        {"user=nobody", "28000", "role \"nobody\" does not exist", FLUSH_ERROR_HALT},
        {"user=postgres dbname=none", "3D000", "database \"none\" does not exist", FLUSH_ERROR_HALT},
        {"user=postgres options='-c work_mem=much'", "22023", "work_mem", FLUSH_ERROR_HALT},
        {"user=alice password=won der", "", "malformed", FLUSH_ERROR_HALT},
        {"user=crowd", "53300", "too many connections for role", FLUSH_ERROR_OUTAGE},
        {"user=postgres target_session_attrs=standby", "", "not in hot standby mode", FLUSH_ERROR_OUTAGE},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char dsn[256];
        snprintf(dsn, sizeof dsn, "dbname=postgres host=%s %s", server.dir, rows[i].dsn);
        struct flush_error error = connect_and_fail(dsn);
        assert_string_equal(error.sqlstate, rows[i].sqlstate);
        assert_int_equal(error.class, rows[i].class);
        if (strstr(error.message, rows[i].words) == NULL) {
            fail_msg("%s: %s", rows[i].dsn, error.message);
        }
    }
}

TEST(a_connection_waits_longer_than_the_statement_timeout)
{
    const unsigned timeouts_ms[] = {0, 100, 45000, 60000, 24 * 3600 * 1000};
    for (size_t i = 0; i < sizeof timeouts_ms / sizeof timeouts_ms[0]; i++) {
        struct pg_limits limits =
            pg_limits_with_defaults(&(struct pg_limits){.statement_timeout_ms = timeouts_ms[i]});
        assert_true(limits.answer_timeout_ms > limits.statement_timeout_ms);
        assert_true(limits.answer_timeout_ms > limits.idle_in_transaction_ms);
    }
}

TEST(if_no_server_accepts_a_servers_own_error_sets_the_class)
{
    char dsn[256];
    snprintf(dsn, sizeof dsn, "host=/nowhere,%s user=postgres dbname=none", server.dir);
    struct flush_error error = connect_and_fail(dsn);
    assert_string_equal(error.sqlstate, "3D000");
    assert_int_equal(error.class, FLUSH_ERROR_HALT);
    assert_non_null(strstr(error.message, "/nowhere"));
    snprintf(dsn, sizeof dsn, "host=%s,/nowhere user=postgres dbname=postgres target_session_attrs=standby",
        server.dir);
    error = connect_and_fail(dsn);
    assert_string_equal(error.sqlstate, "");
    assert_int_equal(error.class, FLUSH_ERROR_OUTAGE);
    snprintf(dsn, sizeof dsn, "host=/nowhere,%s user=postgres dbname=postgres", server.dir);
    struct client c;
    client_open_ready(&c, dsn);
    client_close(&c);
}

TEST(a_stopping_or_stopped_server_is_an_outage)
{
    PGconn *guest = PQconnectdb(server.dsn);
    assert_int_equal(PQstatus(guest), CONNECTION_OK);
    kill(server.pid, SIGTERM); /* a smart shutdown, which waits for the guest */
    while (PQping(server.dsn) == PQPING_OK) {
    }
    struct flush_error error = connect_and_fail(server.dsn);
    PQfinish(guest);
    pg_test_server_stop(&server);
    assert_string_equal(error.sqlstate, "57P03");
    assert_int_equal(error.class, FLUSH_ERROR_OUTAGE);
    error = connect_and_fail(server.dsn);
    assert_string_equal(error.sqlstate, "");
    assert_int_equal(error.class, FLUSH_ERROR_OUTAGE);
    assert_int_equal(pg_test_server_restart(&server), 0);
}

/* ---- the session ---- */

TEST(errors_are_not_verbose_after_connecting)
{
    struct client c;
    client_open_ready(&c, server.dsn);
    client_run(&c, "SELECT 1 / 0");
    assert_string_equal(PQresultErrorField(c.result, PG_DIAG_SQLSTATE), "22012");
    assert_null(strstr(PQresultErrorMessage(c.result), "22012"));
    client_close(&c);
}

TEST(a_backend_stops_its_statement_when_its_client_has_gone)
{
    struct client c;
    client_open_ready(&c, server.dsn);
    client_run(&c, "SELECT pg_catalog.pg_advisory_lock(7)");
    pg_connection_query(c.conn, "SELECT pg_catalog.pg_sleep(3600)", NULL);
    pg_connection_sync(c.conn);
    while (number("SELECT count(*) FROM pg_stat_activity WHERE state = 'active'"
                  " AND query LIKE '%pg_sleep(3600)' AND"
                  " application_name = 'connection test'") != 1) {
        uv_run(&c.loop, UV_RUN_NOWAIT);
    }
    client_close(&c);
    /* Its lock is released long before the hour has passed. */
    execute("SET lock_timeout = '50s'; SELECT pg_catalog.pg_advisory_lock(7)");
}

TEST(a_server_that_cannot_detect_a_lost_client_is_accepted)
{
    struct client c;
    char dsn[256];
    snprintf(dsn, sizeof dsn, "host=%s dbname=postgres user=plain", server.dir);
    client_open_ready(&c, dsn); /* this role may not read the setting */
    client_run(&c, "SELECT pg_catalog.current_setting('client_connection_check_interval')");
    assert_string_equal(PQgetvalue(c.result, 0, 0), "0");
    client_run(&c, "SELECT pg_catalog.current_setting('lock_timeout')");
    assert_string_equal(PQgetvalue(c.result, 0, 0), "5s");
    client_close(&c);
}

/* ---- notifications ---- */

TEST(notifications_arrive_while_idle_and_between_results)
{
    struct client c;
    client_open_ready(&c, server.dsn);
    client_run(&c, "LISTEN news");
    execute("NOTIFY news, 'one'");
    while (c.notified < 1) {
        client_turn(&c);
    }
    assert_string_equal(c.notification, "news=one");
    execute("NOTIFY news");
    while (c.notified < 2) {
        client_turn(&c);
    }
    assert_string_equal(c.notification, "news=");
    /* Send ten notifications while statements are pending. */
    pg_connection_query(c.conn, "SELECT 1", NULL);
    pg_connection_sync(c.conn);
    execute("DO $$ BEGIN FOR i IN 1..10 LOOP PERFORM pg_notify('news', i::text); END LOOP; END $$");
    pg_connection_query(c.conn, "SELECT 2", NULL);
    pg_connection_sync(c.conn);
    while (c.notified < 12 || c.synced < 3) {
        client_turn(&c);
    }
    assert_string_equal(c.notification, "news=10");
    assert_int_equal(c.notified, 12);
    client_close(&c);
}

TEST(the_notified_event_may_close_the_connection)
{
    struct client c;
    client_open_ready(&c, server.dsn);
    client_run(&c, "LISTEN news");
    c.close_at = 2;
    execute("DO $$ BEGIN FOR i IN 1..10 LOOP PERFORM pg_notify('news', i::text); END LOOP; END $$");
    while (!c.closed) {
        client_turn(&c);
    }
    assert_int_equal(c.notified, 2);
    client_close(&c);
}

TEST(the_notified_event_is_optional)
{
    struct client c;
    struct pg_connection_events events = client_events;
    events.notified = NULL;
    client_open(&c, server.dsn, &events);
    while (!c.ready) {
        client_turn(&c);
    }
    client_run(&c, "LISTEN news");
    execute("NOTIFY news, 'one'");
    client_run(&c, "SELECT 1");
    assert_int_equal(c.notified, 0);
    client_close(&c);
}

TEST(a_session_overrides_the_time_limits_of_its_role)
{
    char dsn[256];
    execute("CREATE ROLE hasty LOGIN;"
            "DO $$ DECLARE n text; BEGIN FOR n IN SELECT name FROM pg_settings WHERE name IN"
            " ('idle_session_timeout', 'transaction_timeout', 'idle_in_transaction_session_timeout',"
            " 'statement_timeout', 'lock_timeout')"
            " LOOP EXECUTE format('ALTER ROLE hasty SET %I = 77777', n); END LOOP; END $$");
    snprintf(dsn, sizeof dsn, "%s user=hasty", server.dsn);
    struct client c;
    client_open_ready(&c, dsn);
    client_run(&c, "SELECT coalesce(string_agg(name, ' '), '') FROM pg_settings WHERE setting = '77777'");
    assert_string_equal(PQgetvalue(c.result, 0, 0), "");
    client_close(&c);
}

int main(void)
{
    return test_run_all(start_server_with_roles, destroy_server);
}
