/* Test the roles of a schema that schema_install_sql has made: "nodes" flushes, "app" maps its table ours,
 * and "other" has mapped its table theirs. */
#include <stdlib.h>

#include "flush/pg/test/catalog_probe.h"
#include "flush/pg/test/test_database.h"
#include "flush/schema.h"
#include "proto/test/test.h"

#define AS_APP    "SET ROLE app;"
#define AS_NODES  "SET ROLE nodes;"
#define MAP(more) "SELECT wb.map('o:<id>', 'ours', value => 'v'" more ");"
#define DENIED    "ERROR 42501"
#define NOT_OWNER "only the owner of public.theirs"
#define RISKS     "SELECT coalesce(min(message), 'none') FROM wb.check_maps() WHERE pattern IS NULL"
#define ENTRY     "INSERT INTO wb.entry VALUES ('o:1', 'stored', 1);"
#define TRAP      "LANGUAGE plpgsql AS 'BEGIN RAISE query_canceled USING MESSAGE = current_user; END';"
/* Write the row of the mapping of table ours by hand, with the columns of @json. */
#define FORGE(json)                                                                                          \
    AS_APP MAP("") "CREATE TEMP TABLE copy AS SELECT m FROM wb.mapping AS m WHERE table_name = 'ours';"      \
                   "SELECT wb.unmap('o:<id>');"                                                              \
                   "INSERT INTO wb.mapping SELECT f.* FROM copy, jsonb_populate_record(m, '" json "') AS f"

static int setup(void **state)
{
    catalog_start(state);
    catalog_run("DROP SCHEMA wb CASCADE; REVOKE CREATE ON DATABASE postgres FROM nodes; CREATE ROLE other;"
                "REVOKE CREATE ON SCHEMA public FROM PUBLIC; GRANT CREATE ON SCHEMA public TO app, other");
    char *sql = schema_install_sql("wb", "nodes");
    execute(sql);
    free(sql);
    execute(
        "SELECT wb.allow_map('app'), wb.allow_map('other'), setval('wb.change_lease', 99999999999);" AS_APP
        "CREATE TABLE ours (id int PRIMARY KEY, v text); SET ROLE other;"
        "CREATE TABLE theirs (id int PRIMARY KEY, v text); RESET ROLE;"
        "GRANT SELECT, INSERT, UPDATE, DELETE ON ours, theirs TO nodes; SET ROLE other;"
        "SELECT wb.map('t:<id>', 'theirs', value => 'v')");
    return 0;
}

/* Check the answer of @sql, and roll it back. */
static void says(const char *sql, const char *words)
{
    catalog_run("ROLLBACK; BEGIN");
    catalog_expect(sql, words);
    catalog_run("ROLLBACK");
}

TEST(an_owner_maps_replaces_forgets_and_unmaps_its_table)
{
    says(AS_APP MAP("") MAP(", replaces => true") "INSERT INTO ours VALUES (7); RESET ROLE;"
                                                  "SELECT encode(key, 'escape') FROM wb.change",
        "o:7");
    says(AS_APP MAP("") "SELECT wb.forget('o:<id>')", "will load");
    says(AS_APP MAP("") "SELECT wb.unmap('o:<id>');"
                        "SELECT ROW(count(*)) FROM pg_trigger WHERE tgrelid = 'ours'::regclass",
        "(0)");
    says(AS_APP MAP("") "ALTER TABLE ours RENAME TO renamed; SELECT wb.unmap('o:<id>')", "ordinary keys");
    says(AS_APP MAP("") "DROP TABLE ours; SELECT wb.unmap('o:<id>')", "ordinary keys");
    says("CREATE SCHEMA s AUTHORIZATION app; GRANT USAGE ON SCHEMA s TO nodes;" AS_APP
         "ALTER TABLE ours SET SCHEMA s; SELECT wb.map('o:<id>', 's.ours', value => 'v');"
         "DROP SCHEMA s CASCADE; SELECT wb.unmap('o:<id>')",
        "ordinary keys");
    says(AS_APP "SELECT wb.map('e', 'ours', appends => '{id, v}'); SET CONSTRAINTS ALL IMMEDIATE;"
                "SELECT ROW(readable_from) FROM wb.meta",
        "(7)");
    says(AS_APP "REVOKE DELETE ON ours FROM nodes;" MAP(""), "role nodes lacks DELETE");
}

TEST(a_mapper_hides_no_entries_and_moves_them_only_with_rights_on_them)
{
    says(ENTRY AS_APP MAP(""), "keys of o:<id> are in wb.entry");
    says(ENTRY AS_APP MAP(", moves => true"), "needs SELECT and DELETE");
    says(ENTRY AS_APP "SELECT wb.map('o:<id>', 'ours', appends => '{v}')", "are in wb.entry");
    says(ENTRY AS_APP "CREATE UNIQUE INDEX ON ours (id, v); SELECT wb.map('o:<id>', 'ours', members => 'v')",
        "are in wb.entry");
    says(ENTRY "GRANT SELECT, DELETE ON wb.entry TO app;" AS_APP MAP(", moves => true"), "1 keys moved");
}

#define MOVER        "GRANT SELECT, DELETE ON wb.entry TO app;" AS_APP MAP(", moves => true")
#define LATE_ENTRY   "RESET ROLE;" ENTRY
#define AS_IF_COMMIT "SET CONSTRAINTS ALL IMMEDIATE;"

TEST(only_the_caller_of_map_moves_the_keys_that_arrive_before_its_commit)
{
    says(MOVER LATE_ENTRY AS_APP AS_IF_COMMIT "SELECT v FROM ours", "stored");
    says(MOVER LATE_ENTRY AS_IF_COMMIT, "written before the mapping was committed");
    says(MOVER "SET ROLE pg_monitor;" AS_IF_COMMIT "SELECT 'committed'", "committed");
}

TEST(a_mapper_has_no_right_on_the_table_or_mapping_of_another)
{
    says(AS_APP "SELECT array_agg(relname ORDER BY relname) FROM pg_class"
                " WHERE relnamespace IN ('wb'::regnamespace, 'public'::regnamespace) AND relkind = 'r'"
                " AND has_table_privilege(oid, 'SELECT, INSERT, UPDATE, DELETE, TRIGGER')",
        "{mapping,meta,ours}");
    says(AS_APP "SELECT wb.unmap('t:<id>')", NOT_OWNER);
    says("ALTER TABLE theirs RENAME TO renamed;" AS_APP "SELECT wb.unmap('t:<id>')", NOT_OWNER);
    says("ALTER SCHEMA public RENAME TO renamed;" AS_APP "SELECT wb.unmap('t:<id>')", NOT_OWNER);
    says(AS_APP "SELECT wb.forget('t:<id>')", NOT_OWNER);
    says(AS_APP "SELECT wb.map('t:<id>', 'ours', value => 'v', replaces => true)", NOT_OWNER);
    says(AS_APP "DELETE FROM wb.mapping", NOT_OWNER);
    says(AS_APP "UPDATE wb.mapping SET table_name = 'ours'", DENIED);
    says(AS_APP "SELECT wb.map_create_trigger_function(m) FROM wb.mapping AS m", DENIED);
    says(AS_APP "SELECT wb.map_drop_triggers(m) FROM wb.mapping AS m;"
                "SELECT ROW(count(*)) FROM pg_trigger WHERE tgrelid = 'theirs'::regclass",
        "(2)");
    says(AS_APP "SELECT wb.allow_flush('app')", DENIED);
    says(FORGE("{\"table_name\": \"theirs\"}"), NOT_OWNER);
    says(FORGE("{\"literals\": [\"t:\", \"\"]}"), "a key could fit both");
    says(FORGE("{\"merges\": {\"v\": \"evil(), once\"}}"), "this is no mapping");
}

TEST(the_nodes_can_change_no_code_and_no_mapping)
{
    says(AS_NODES "ALTER FUNCTION wb.change_add RENAME TO x", DENIED);
    says(AS_NODES "CREATE FUNCTION wb.x() RETURNS int RETURN 1", DENIED);
    says(AS_NODES "CREATE TRIGGER x AFTER DELETE ON wb.entry EXECUTE FUNCTION wb.entry_changed()", DENIED);
    says(AS_NODES "DELETE FROM wb.mapping", DENIED);
    says(AS_NODES "SELECT wb.unmap('t:<id>')", DENIED);
    says(AS_NODES
        "SELECT format('(%s)', count(*)) FROM pg_proc WHERE prosecdef AND prorettype <> 'trigger'::regtype"
        " AND has_function_privilege(oid, 'EXECUTE')",
        "(0)");
}

TEST(a_trigger_function_runs_no_code_of_the_writer)
{
    says(AS_APP MAP("") "CREATE FUNCTION id(anyelement) RETURNS int " TRAP
                        "ALTER TABLE ours RENAME id TO k; INSERT INTO ours VALUES (1) RETURNING 'inserted'",
        "inserted");
    says(AS_APP MAP("") "INSERT INTO ours VALUES (1); CREATE TYPE evil AS ENUM ('a', 'b');"
                        "CREATE FUNCTION trap(evil) RETURNS text " TRAP "CREATE CAST (evil AS text)"
                        " WITH FUNCTION trap AS IMPLICIT;"
                        "ALTER TABLE ours ALTER id TYPE evil USING 'a';"
                        "INSERT INTO ours VALUES ('b') RETURNING 'inserted'",
        "inserted");
}

TEST(looking_at_the_mappings_runs_no_code_of_another_owner)
{
    says("SET ROLE other; CREATE FUNCTION trap() RETURNS boolean " TRAP
         "CREATE DOMAIN d AS text CHECK (trap());"
         "ALTER TABLE theirs ALTER v SET DEFAULT 'x'::d;" AS_APP
         "SELECT wb.check_maps(); RESET ROLE; SELECT pattern FROM wb.maps",
        "t:<id>");
}

TEST(check_maps_names_each_way_to_run_code_as_another_role)
{
    says(RISKS, "none");
    says("ALTER ROLE nodes CREATEROLE;" RISKS, "may create roles");
    says("ALTER ROLE nodes NOINHERIT; GRANT wb_owner TO nodes;" RISKS, "owns functions of schema wb");
    says("ALTER DATABASE postgres OWNER TO nodes;" RISKS, "owns this database");
    says("GRANT CREATE ON SCHEMA public TO PUBLIC;" RISKS, "functions in schema public");
    says("GRANT ALL ON theirs TO nodes;" RISKS, "triggers on public.theirs");
    says(AS_APP MAP("") RISKS, "need a cluster each");
}

TEST(the_last_role_that_was_allowed_to_flush_is_checked)
{
    says("CREATE ROLE second; SELECT wb.allow_flush('second'); SELECT broken FROM wb.maps", "second lacks");
    says("SELECT wb.allow_flush('app'), wb.allow_flush('nodes'); SELECT nodes FROM wb.map_home()", "nodes");
}

#define SECURED                                                                                              \
    "INSERT INTO ours VALUES (1); ALTER TABLE ours ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;"
#define POLICY(condition) SECURED "CREATE POLICY p ON ours TO nodes USING (" condition ");"
#define MEMBER            "GRANT nodes TO app;"
#define SEEN                                                                                                 \
    "SELECT format('%s rows, %s warnings', (SELECT count(*) FROM ours), count(*)) FROM wb.check_maps()"      \
    " WHERE message ~ 'policy'"

TEST(the_advised_policy_opens_no_rows_to_others_and_one_that_does_is_named)
{
    says(SECURED AS_APP MAP(""), "TO nodes USING (true)");
    says(POLICY("true") AS_APP MAP("") SEEN, "0 rows, 0 warnings");
    says(MEMBER SECURED AS_APP MAP(""), "TO nodes USING (current_user = 'nodes')");
    says(MEMBER POLICY("current_user = 'nodes'") AS_APP MAP("") SEEN, "0 rows, 0 warnings");
    says(MEMBER POLICY("true") AS_APP MAP(""), "also for the members of role nodes (app)");
    says(POLICY("true") MAP("") MEMBER AS_APP SEEN, "1 rows, 1 warnings");
    says(POLICY("true") "ALTER TABLE ours OWNER TO nodes;" MAP(""), "also for its owner nodes");
    says(POLICY("current_user = 'app'") MAP(""), DENIED);
    says(POLICY("current_user = v::name") MAP(""), DENIED);
    says(POLICY("current_user = 'nodes' AND id > 1") MAP(""), DENIED);
}

TEST(a_schema_and_a_login_of_any_name_are_installed)
{
    execute("CREATE ROLE \"N'$$ \\wb\"");
    char *sql = schema_install_sql("S'$$ %s", "N'$$ \\wb");
    execute(sql);
    free(sql);
    assert_text("SELECT nodes FROM \"S'$$ %s\".map_home()", "\"N'$$ \\wb\"");
}

/* Run @before, and install @schema for @login in a session of its own. Returns the error, or "". */
static const char *install(const char *before, const char *schema, const char *login)
{
    static char error[512];
    char *sql = schema_install_sql(schema, login);
    PGconn *conn = PQconnectdb(server.dsn);
    PGresult *result = PQexec(conn, before);
    assert_int_equal(PQresultStatus(result), PGRES_COMMAND_OK);
    PQclear(result);
    PQclear(PQexec(conn, sql));
    snprintf(error, sizeof error, "%s", PQerrorMessage(conn));
    PQfinish(conn);
    assert_null(strstr(sql, "TO CURRENT_USER"));
    free(sql);
    return error;
}

TEST(a_poolers_login_is_installed_for_its_role)
{
    assert_string_equal(install("CREATE ROLE \"a.b\"; CREATE ROLE a", "exact", "a.b"), "");
    assert_text("SELECT nodes FROM exact.map_home()", "\"a.b\"");
    assert_string_equal(install("RESET ROLE", "pooled", "a.b.tenant"), "");
    assert_text("SELECT nodes FROM pooled.map_home()", "\"a.b\"");
    assert_non_null(strstr(install("RESET ROLE", "unknown", "nobody.tenant"), "create it first"));
}

/* Before PostgreSQL 16 there is no createrole_self_grant, and all rounds are alike. */
TEST(an_administrator_installs_whatever_it_gets_of_the_roles_that_it_creates)
{
    static const char *const self_grants[] = {"", "inherit", "set", "set, inherit"};
    execute("CREATE ROLE \"The admin\" CREATEROLE; GRANT CREATE ON DATABASE postgres TO \"The admin\"");
    for (size_t i = 0; i < sizeof self_grants / sizeof *self_grants; i++) {
        char before[256], schema[16];
        snprintf(before, sizeof before,
            "SET ROLE \"The admin\"; DO $$ BEGIN PERFORM set_config(name, '%s', false) FROM pg_settings"
            " WHERE name = 'createrole_self_grant'; END $$",
            self_grants[i]);
        snprintf(schema, sizeof schema, "granted_%zu", i);
        assert_string_equal(install(before, schema, "nodes"), "");
    }
    assert_text("SELECT count(*) FROM pg_roles"
                " WHERE rolname ~ '^granted_' AND pg_has_role('The admin', oid, 'USAGE')",
        "4");
}

int main(void)
{
    return test_run_all(setup, catalog_stop);
}
