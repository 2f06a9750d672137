/* Test how connections tell servers apart, as an ordinary role, and pass over those that were left. */
#include <stdio.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/pg/test/connection_probe.h"
#include "flush/pg/test/test_database.h"
#include "proto/test/test.h"

static struct pg_test_server second;
static struct servers known;

static void prepare_server(void)
{
    execute("CREATE ROLE nodes LOGIN; CREATE SCHEMA wb AUTHORIZATION nodes; SET ROLE nodes;"
            "CREATE TABLE wb.server_mark (system_id bigint, timeline bigint, mark integer,"
            " PRIMARY KEY (system_id, timeline))");
}

static int start_servers(void **state)
{
    if (start_server(state) != 0) {
        return -1;
    }
    prepare_server();
    second = server;
    if (start_server(state) != 0) {
        return -1;
    }
    prepare_server();
    return 0;
}

static int destroy_servers(void **state)
{
    pg_test_server_destroy(&second);
    return destroy_server(state);
}

/* Connect to the hosts @a and @b, in this order. */
static bool connect_to(
    struct client *c, const struct pg_test_server *a, const struct pg_test_server *b, bool loads)
{
    char dsn[256];
    snprintf(dsn, sizeof dsn, "host=%s,%s user=nodes dbname=postgres", a->dir, b->dir);
    return client_connect(c, (struct pg_connection_config){
                                 .dsn = dsn, .rule = {.servers = &known, .schema = "wb", .loads = loads}});
}

static struct server_id first_admitted(
    const struct pg_test_server *a, const struct pg_test_server *b, bool loads)
{
    struct client c;
    if (!connect_to(&c, a, b, loads)) {
        fail_msg("%s", c.error.message);
    }
    struct server_id id = pg_connection_server(c.conn).id;
    client_close(&c);
    return id;
}

static void assert_same_server(struct server_id a, struct server_id b)
{
    assert_memory_equal(&a, &b, sizeof a);
}

TEST(a_restart_keeps_the_id_and_a_promotion_changes_it_at_once)
{
    known = (struct servers){0};
    struct server_id before = first_admitted(&server, &server, false);
    assert_int_equal(before.system, number("SELECT system_identifier FROM pg_control_system()"));
    assert_int_not_equal(before.mark, 0);
    pg_test_server_kill(&server);
    assert_int_equal(pg_test_server_restart(&server), 0);
    assert_same_server(first_admitted(&server, &server, false), before);

    execute("COPY (SELECT WHERE false) TO PROGRAM 'touch standby.signal'");
    pg_test_server_stop(&server);
    assert_int_equal(pg_test_server_restart(&server), 0);
    execute("SELECT pg_promote()");
    struct server_id after = first_admitted(&server, &server, false);
    assert_int_equal(after.system, before.system);
    assert_int_equal(after.timeline, before.timeline + 1);
}

TEST(a_server_that_was_left_is_passed_over_and_its_connections_end)
{
    struct client c;
    known = (struct servers){0};
    struct server_id old = first_admitted(&second, &second, false);
    struct server_id current = first_admitted(&server, &server, false);
    servers_enter(&known, old);
    assert_same_server(first_admitted(&server, &second, false), current);
    assert_same_server(first_admitted(&server, &second, true), old);

    assert_true(connect_to(&c, &second, &server, true));
    servers_enter(&known, current);
    pg_connection_query(c.conn, "SELECT 1", NULL);
    pg_connection_sync(c.conn);
    while (!c.lost && c.result == NULL) {
        client_turn(&c);
    }
    assert_null(c.result);
    client_assert_lost(&c, FLUSH_ERROR_OUTAGE, "has left this server");

    assert_same_server(first_admitted(&second, &server, false), current);
    assert_false(connect_to(&c, &second, &second, false));
    assert_string_equal(c.error.sqlstate, SQLSTATE_SERVER_LEFT);
    client_assert_lost(&c, FLUSH_ERROR_OUTAGE, "wbclient flush use-server");
}

TEST(a_server_that_lacks_the_table_is_used)
{
    known = (struct servers){0};
    execute("ALTER SCHEMA wb RENAME TO away");
    struct server_id unmarked = first_admitted(&server, &server, false);
    assert_true(unmarked.system != 0 && unmarked.mark == 0);
    execute("ALTER SCHEMA away RENAME TO wb");
}

static void execute_on_second(const char *sql)
{
    struct pg_test_server first = server;
    server = second;
    execute(sql);
    server = first;
}

/* The servers may be copies of one template, so the one with the earlier timeline is left. */
static void assert_follows_the_writable_server(void)
{
    struct client loads;
    known = (struct servers){0};
    struct server_id old = first_admitted(&second, &server, false);
    struct server_id next = first_admitted(&server, &second, false);
    servers_enter(&known, old);
    execute_on_second("ALTER ROLE nodes SET default_transaction_read_only = on");
    assert_same_server(first_admitted(&second, &second, false), old);
    assert_same_server(first_admitted(&second, &server, false), next);
    assert_true(connect_to(&loads, &second, &server, true));
    assert_same_server(pg_connection_server(loads.conn).id, old);

    servers_enter(&known, next);
    assert_int_equal(servers_judge(&known, old), SERVER_LEFT);
    pg_connection_check_server(loads.conn);
    client_assert_lost(&loads, FLUSH_ERROR_OUTAGE, "has left this server");
    execute_on_second("ALTER ROLE nodes RESET default_transaction_read_only");
    assert_same_server(first_admitted(&second, &server, true), next);
}

TEST(a_read_only_server_is_the_last_choice)
{
    assert_follows_the_writable_server();
    assert_false(server_id_is_start(known.all[0].id));
}

TEST(servers_that_hide_their_ids_are_told_apart_by_their_starts)
{
    execute("REVOKE ALL ON FUNCTION pg_control_system() FROM PUBLIC");
    execute_on_second("REVOKE ALL ON FUNCTION pg_current_wal_lsn() FROM PUBLIC");
    assert_follows_the_writable_server();
    assert_true(server_id_is_start(known.all[0].id));
    execute("GRANT ALL ON FUNCTION pg_control_system() TO PUBLIC");
    execute_on_second("GRANT ALL ON FUNCTION pg_current_wal_lsn() TO PUBLIC");
    assert_same_server(first_admitted(&second, &server, false), known.all[0].id);
}

int main(void)
{
    return test_run_all(start_servers, destroy_servers);
}
