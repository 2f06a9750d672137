/* Test connections through a real PgBouncer: Debian's, or the one that PGBOUNCER names. Skipped without
 * one. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "flush/pg/test/connection_probe.h"
#include "flush/pg/test/test_database.h"
#include "proto/test/test.h"

static pid_t pooler;
static char dsn[256], admin_dsn[256];

static void start_pooler(const char *settings)
{
    const char *program = getenv("PGBOUNCER");
    program = program == NULL ? "/usr/sbin/pgbouncer" : program;
    if (access(program, X_OK) != 0) {
        print_message("skipped: %s is not installed\n", program);
        skip();
    }
    char path[128];
    snprintf(path, sizeof path, "%s/pooler.ini", server.dir);
    FILE *f = fopen(path, "w");
    assert_non_null(f);
    fprintf(f,
        "[databases]\npostgres = host=%s user=postgres\n"
        "[pgbouncer]\nunix_socket_dir = %s\nauth_type = any\nadmin_users = postgres\n%s\n",
        server.dir, server.dir, settings);
    fchmod(fileno(f), 0644);
    fclose(f);
    pooler = pg_test_server_spawn(&server, (const char *const[]){program, path, NULL});
    assert_true(pooler > 0);
    snprintf(dsn, sizeof dsn, "%s port=6432", server.dsn);
    snprintf(admin_dsn, sizeof admin_dsn, "%s port=6432 dbname=pgbouncer", server.dsn);
    while (PQping(admin_dsn) != PQPING_OK) {
        assert_int_equal(waitpid(pooler, NULL, WNOHANG), 0);
        usleep(5000);
    }
}

static int stop_pooler(void **state)
{
    if (pooler > 0) {
        kill(pooler, SIGKILL);
        waitpid(pooler, NULL, 0);
    }
    pooler = 0;
    return 0;
}

/* Another client of the pooler, which has run @sql. */
static PGconn *stranger(const char *with, const char *sql)
{
    PGconn *conn = PQconnectdb(with);
    PQclear(PQexec(conn, sql));
    assert_string_equal(PQerrorMessage(conn), "");
    return conn;
}

/* Also makes the pooler open @n sessions. */
static void assert_sessions_untouched(int n)
{
    PGconn *conns[3];
    for (int i = 0; i < n; i++) {
        conns[i] = stranger(dsn,
            "BEGIN; DO $$ BEGIN ASSERT NOT EXISTS (SELECT FROM pg_settings WHERE"
            " source = 'session' AND name NOT IN ('application_name', 'client_encoding')); END $$");
    }
    for (int i = 0; i < n; i++) {
        PQclear(PQexec(conns[i], "COMMIT"));
        PQfinish(conns[i]);
    }
}

TEST_WITH(shared_sessions_are_refused_and_left_untouched, NULL, stop_pooler)
{
    static const struct {
        const char *settings;
        int sessions;
    } pools[] = {
        {"pool_mode = transaction\ndefault_pool_size = 1", 1},
        {"pool_mode = transaction", 1},
        {"pool_mode = transaction", 3},
        {"pool_mode = transaction\nserver_round_robin = 1", 2},
        {"pool_mode = statement", 0},
    };
    for (size_t i = 0; i < sizeof pools / sizeof *pools; i++) {
        start_pooler(pools[i].settings);
        assert_sessions_untouched(pools[i].sessions);
        struct client c;
        assert_false(client_connect(&c, (struct pg_connection_config){.dsn = dsn}));
        client_assert_lost(&c, FLUSH_ERROR_HALT, "pool_mode = session");
        assert_sessions_untouched(pools[i].sessions);
        stop_pooler(NULL);
    }
}

TEST_WITH(session_mode_works_up_to_the_last_session_of_the_pool, NULL, stop_pooler)
{
    start_pooler("pool_mode = session\ndefault_pool_size = 2");
    struct client c[2];
    for (int i = 0; i < 2; i++) {
        client_open_ready(&c[i], dsn);
        client_run(&c[i], "SHOW lock_timeout");
        assert_string_equal(PQgetvalue(c[i].result, 0, 0), "5s");
    }
    client_close(&c[0]);
    client_close(&c[1]);
}

TEST_WITH(a_pooler_that_refuses_the_witness_is_not_trusted, NULL, stop_pooler)
{
    start_pooler("pool_mode = transaction\nmax_client_conn = 1");
    struct client c;
    assert_false(client_connect(&c, (struct pg_connection_config){.dsn = dsn}));
    client_assert_lost(&c, FLUSH_ERROR_OUTAGE, "max_client_conn");
}

TEST_WITH(a_later_change_of_the_mode_is_noticed, NULL, stop_pooler)
{
    start_pooler("pool_mode = session\nserver_round_robin = 1");
    assert_sessions_untouched(3);
    struct client c;
    assert_true(
        client_connect(&c, (struct pg_connection_config){.dsn = dsn, .limits.check_interval_ms = 10}));
    PQfinish(stranger(admin_dsn, "SET pool_mode = 'transaction'"));
    client_assert_lost(&c, FLUSH_ERROR_HALT, "pool_mode = session");
}

int main(void)
{
    return test_run_all(start_server, destroy_server);
}
