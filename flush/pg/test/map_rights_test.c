/* Test mappings of tables with row-level security: which policies suffice, and that a row which a policy
 * hides later is never taken for absent. */
#include <stdio.h>
#include <string.h>

#include "flush/pg/load/test/table_load_probe.h"
#include "flush/pg/flush/test/write_probe.h"

#define NODE_OWNS_WB                                                                                         \
    "ALTER TABLE wb.meta OWNER TO node; GRANT USAGE ON SCHEMA wb, public TO node;"                           \
    "GRANT ALL ON ALL TABLES IN SCHEMA wb TO node;"
/* Neither the partition, which has no policy, nor the policy for tenants hides rows beside SHOW_ALL. */
#define TABLE                                                                                                \
    "GRANT team TO node; ALTER ROLE node NOBYPASSRLS;"                                                       \
    "CREATE TABLE t (id int PRIMARY KEY, v text, e timestamptz) PARTITION BY HASH (id);"                     \
    "CREATE TABLE part PARTITION OF t FOR VALUES WITH (MODULUS 1, REMAINDER 0);"                             \
    "INSERT INTO t VALUES (1, 'a', '2001-01-01'), (2, 'b', NULL);"                                           \
    "GRANT SELECT (id, v, e), INSERT, UPDATE, DELETE ON t TO node;"                                          \
    "ALTER TABLE t ENABLE ROW LEVEL SECURITY; ALTER TABLE part ENABLE ROW LEVEL SECURITY;"                   \
    "CREATE POLICY tenant ON t USING (v = current_setting('app.tenant', true));"
#define POLICY     "CREATE POLICY p ON t "
#define SECOND     "CREATE POLICY q ON t "
#define SHOW_ALL   POLICY "TO team USING (true);"
#define MAP(more)  "SELECT wb.map('t:<id>', 't', value => 'v'" more ");"
#define NO_DELETES POLICY "FOR SELECT USING (true);" SECOND "FOR UPDATE USING (true);"
#define ADVICE     "CREATE POLICY wbcache ON public.t FOR ALL TO node USING (current_user = 'node')"

/* Each hides rows from a role that SHOW_ALL had shown them to, and is followed by its repair. */
static const char *const narrowings[][2] = {
    {"DROP POLICY p ON t", SHOW_ALL},
    {"ALTER POLICY p ON t USING (id > 1)", "ALTER POLICY p ON t USING (true)"},
    {"ALTER POLICY p ON t TO app", "ALTER POLICY p ON t TO team"},
    {SECOND "AS RESTRICTIVE USING (id > 1)", "DROP POLICY q ON t"},
    {"REVOKE team FROM node", "GRANT team TO node"},
};

static int setup(void **state)
{
    if (write_setup(state) != 0) {
        return -1;
    }
    execute(NODE_OWNS_WB "CREATE ROLE team; CREATE ROLE app IN ROLE node");
    return 0;
}

static void assert_contains(const char *sql, const char *text, const char *words)
{
    if (strstr(text, words) == NULL) {
        fail_msg("%s: \"%s\" lacks \"%s\"", sql, text, words);
    }
}

/* Check the error or the first value of @sql, and roll it back. */
static void assert_says(PGconn *conn, const char *sql, const char *words)
{
    PQclear(PQexec(conn, "BEGIN"));
    PGresult *result = PQexec(conn, sql);
    assert_contains(sql, PQntuples(result) > 0 ? PQgetvalue(result, 0, 0) : PQerrorMessage(conn), words);
    PQclear(result);
    PQclear(PQexec(conn, "ROLLBACK"));
}

WRITE_TEST(only_policies_that_show_all_rows_suffice)
{
    static const char *const calls[][2] = {
        {MAP(""), ADVICE},
        {ADVICE ";" MAP(""), "shows"},
        {MAP(", writes => false"),
            "CREATE POLICY wbcache ON public.t FOR SELECT TO node USING (current_user = 'node')"},
        {SHOW_ALL MAP(""), "shows"},
        {POLICY "TO app USING (true);" MAP(""), ADVICE},
        {POLICY "USING (false);" MAP(""), ADVICE},
        {POLICY "USING (NULL);" MAP(""), ADVICE},
        {POLICY "WITH CHECK (true);" MAP(""), ADVICE},
        {POLICY "AS RESTRICTIVE USING (true);" MAP(""), ADVICE},
        {POLICY "FOR SELECT USING (true);" MAP(", writes => false"), "shows"},
        {POLICY "FOR SELECT USING (true);" MAP(", creates => false, deletes => false"), ADVICE},
        {NO_DELETES MAP(""), ADVICE},
        {NO_DELETES MAP(", deletes => 'e'"), "shows"},
        {NO_DELETES "DROP POLICY tenant ON t;" MAP(", deletes => false"), ADVICE},
        {NO_DELETES "DROP POLICY tenant ON t;" MAP(", deletes => false, creates => false"), "shows"},
        {SHOW_ALL SECOND "AS RESTRICTIVE USING (id > 1);" MAP(""), "the restrictive policy q"},
        {SHOW_ALL SECOND "AS RESTRICTIVE TO app USING (id > 1);" MAP(""), "shows"},
        {SHOW_ALL SECOND "AS RESTRICTIVE USING (true) WITH CHECK (id > 1);" MAP(""), "shows"},
        {SHOW_ALL SECOND "AS RESTRICTIVE FOR DELETE USING (false);" MAP(""), "the restrictive policy q"},
        {SHOW_ALL SECOND "AS RESTRICTIVE FOR DELETE USING (false);" MAP(", deletes => false"), "shows"},
    };
    execute(TABLE);
    PGconn *conn = PQconnectdb(server.dsn);
    for (size_t i = 0; i < sizeof calls / sizeof calls[0]; i++) {
        assert_says(conn, calls[i][0], calls[i][1]);
    }
    PQfinish(conn);
}

WRITE_TEST(a_move_fails_on_a_row_that_is_hidden_from_the_caller)
{
    execute(TABLE SHOW_ALL "ALTER TABLE t OWNER TO app, FORCE ROW LEVEL SECURITY;"
                           "ALTER TABLE part OWNER TO app;"
                           "INSERT INTO wb.entry (key, value, version) VALUES ('t:1', 'moved', 1)");
    PGconn *conn = PQconnectdb(server.dsn);
    PQclear(PQexec(conn, "SELECT wb.allow_map('app')"));
    assert_says(
        conn, "SET ROLE app;" MAP(", watch => false, moves => true") "SELECT v FROM t WHERE id = 1", "moved");
    assert_says(conn,
        SECOND "AS RESTRICTIVE FOR UPDATE TO app USING (false); SET ROLE app;" MAP(
            ", watch => false, moves => true"),
        "key t:1 cannot be moved");
    PQfinish(conn);
}

WRITE_TEST(only_a_call_of_map_accepts_policies_and_keeps_older_nodes_out)
{
    execute(
        TABLE SHOW_ALL "UPDATE wb.meta SET readable_from = 6; ALTER TABLE t DISABLE ROW LEVEL SECURITY;" MAP(
            "") "ALTER TABLE t ENABLE ROW LEVEL SECURITY");
    assert_text("SELECT broken LIKE '%, or map it again with replaces => true' FROM wb.maps", "t");
    assert_text("SELECT readable_from FROM wb.meta", "6");
    write_open_as("node", NULL, MAP(", replaces => true"));
    assert_text("SELECT readable_from FROM wb.meta", "7");
    assert_int_equal(write_maps()->all[0].def->level, 5);
}

WRITE_TEST(rows_are_written_unless_a_check_refuses_them)
{
    write_open_as("node", NULL, TABLE SHOW_ALL SECOND "AS RESTRICTIVE WITH CHECK (v <> 'bad');" MAP(""));
    write_update("t:1", "new");
    write_delete("t:2");
    write_make("t:3", "made");
    write_make("t:4", "bad");
    write_refuse("t:4 42501");
    assert_rows("SELECT id, v FROM t", "(1,new) (3,made)");
}

WRITE_TEST(rows_are_written_under_a_policy_that_names_the_login)
{
    write_open_as("node", NULL, TABLE ADVICE ";" MAP(""));
    write_update("t:1", "new");
    write_commit("1");
    assert_rows("SELECT id, v FROM t", "(1,new) (2,b)");
}

/* The first batch leaves the session with a table that it has checked. */
static void assert_next_batch_notices(const char *change)
{
    write_update("t:1", "before");
    write_commit("1");
    execute(change);
    write_update("t:1", "after");
    write_fail(FLUSH_ERROR_MAPS, "WB004");
    assert_non_null(write_maps()->all[0].def->broken);
    assert_contains(change, write_maps()->all[0].def->broken, "row-level security");
}

WRITE_TEST(no_batch_is_written_once_rows_are_hidden)
{
    write_open_as("node", NULL, TABLE SHOW_ALL MAP(""));
    for (size_t i = 0; i < sizeof narrowings / sizeof narrowings[0]; i++) {
        assert_next_batch_notices(narrowings[i][0]);
        write_open_as("node", NULL, narrowings[i][1]);
    }
    write_open_as("node", NULL, "ALTER ROLE node BYPASSRLS; DROP POLICY p ON t");
    assert_next_batch_notices("ALTER ROLE node NOBYPASSRLS");
}

/* The tests from here on make schema wb anew, so they are the last ones. */
TEST(reads_fail_once_rows_are_hidden)
{
    struct table_load_probe t;
    table_load_open(&t, "postgres", "user=node");
    table_load_map(&t, NODE_OWNS_WB TABLE SHOW_ALL MAP(", expires => 'e'"));
    for (size_t i = 0; i < sizeof narrowings / sizeof narrowings[0]; i++) {
        assert_string_equal(table_load(&t, "t:1 t:9"), "t:1=a");
        assert_string_equal(table_load_list(&t, "t:0", 9), "t:1 t:2");
        assert_string_equal(table_load_expired(&t, 9), "t:1");
        table_load_sql(&t, narrowings[i][0]);
        assert_string_equal(table_load(&t, "t:1"), "halt 42501");
        assert_string_equal(table_load_list(&t, "t:0", 9), "halt 42501");
        table_load_sql(&t, narrowings[i][1]);
    }
    /* Between the check and the read, no policy can change. */
    table_load_sql(&t, "BEGIN; SET LOCAL ROLE node; SELECT wb.map_policies_show_all('t')");
    PGconn *other = PQconnectdb(server.dsn);
    assert_says(other, "SET LOCAL lock_timeout = 1; DROP POLICY p ON t", "lock timeout");
    PQfinish(other);
    table_load_close(&t);
}

TEST(a_mapping_made_without_policies_is_read_without_a_check_and_accepts_none)
{
    struct table_load_probe t;
    table_load_open(&t, "postgres", "user=node");
    table_load_map(
        &t, NODE_OWNS_WB TABLE "ALTER TABLE t DISABLE ROW LEVEL SECURITY;" MAP(", created => 'e'"));
    assert_int_equal(t.maps->all[0].def->level, 5);
    table_load_sql(&t, "DROP FUNCTION wb.map_policies_show_all");
    assert_string_equal(table_load(&t, "t:1"), "t:1=a");
    table_load_sql(&t, "ALTER TABLE t ENABLE ROW LEVEL SECURITY");
    assert_string_equal(table_load(&t, "t:1"), "halt 42501");
    table_load_close(&t);
}

int main(void)
{
    return test_run_all(setup, destroy_server);
}
