/* Test the schema in a real server: migrations, the notifications of changes, and view entry_text. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/test/flusher_probe.h"
#include "flush/pg/test/test_database.h"
#include "flush/schema.h"
#include "proto/base/buf.h"
#include "proto/test/test.h"

static void claim(struct probe *p, const struct flush_identity *id)
{
    probe_open(p, server.dsn, 0, NULL);
    probe_claim(p, id, FLUSH_DB_EMPTY, NULL);
    assert_int_equal(probe_next(p), PROBE_CLAIMED);
}

/* Return the row of a hash with one field. */
static struct flush_row hash_row(const char *key, uint64_t version)
{
    static const char fields[] = "\1\0\0\0\1f\1"
                                 "1";
    return (struct flush_row){.key = bytes_from_text(key),
        .value = bytes_of(fields, sizeof fields - 1),
        .type = VALUE_HASH,
        .version = version};
}

/* ---- migration ---- */

/* Execute @sql as psql does. False if it fails, which some tests expect. */
static bool migrate(const char *sql)
{
    PGconn *conn = PQconnectdb(server.dsn);
    PGresult *result = PQexec(conn, sql);
    bool ok = PQresultStatus(result) == PGRES_COMMAND_OK;
    PQclear(result);
    PQfinish(conn);
    return ok;
}

static void migrate_from_the_base(const char *schema)
{
    char *sql = schema_migration_sql(SCHEMA_VERSION_BASE, schema);
    execute(sql);
    free(sql);
}

TEST(a_schema_below_the_base_is_refused_and_left_as_it_is)
{
    static const char words[] = "is from before the first release, and cannot be migrated";
    struct flush_identity id = probe_cluster(1, 0, 0);
    struct probe p;
    probe_create_base_schema();
    execute("UPDATE wb.meta SET schema_version = 3");
    probe_open(&p, server.dsn, 0, NULL);
    probe_inspect(&p, &id);
    probe_assert_failed(&p, FLUSH_ERROR_HALT, words);
    probe_claim(&p, &id, FLUSH_DB_OURS, &id);
    probe_assert_failed(&p, FLUSH_ERROR_HALT, words);
    probe_start_acquire(&p, &id, 9);
    probe_assert_failed(&p, FLUSH_ERROR_HALT, words);
    probe_close(&p);
    assert_int_equal(number("SELECT sum(term + epoch) FROM wb.flush_state"), 0);
}

TEST(a_migration_keeps_the_rows_and_applies_only_to_its_version)
{
    struct flush_identity id = probe_cluster(1, 0, 0);
    struct probe p;
    probe_create_base_schema();
    execute("INSERT INTO wb.entry VALUES ('old', 'its value', 5, '2100-01-01')");
    char *of_next = schema_migration_sql(SCHEMA_VERSION_BASE + 1, "wb");
    char *of_base = schema_migration_sql(SCHEMA_VERSION_BASE, "wb");
    assert_false(migrate(of_next));
    assert_int_equal(number("SELECT schema_version FROM wb.meta"), SCHEMA_VERSION_BASE);
    assert_true(migrate(of_base));
    assert_false(migrate(of_base)); /* a second time */
    free(of_next);
    free(of_base);
    assert_int_equal(
        number("SELECT count(*) FROM wb.entry"
               " WHERE (key, value, version, expires_at) = ('old', 'its value', 5, '2100-01-01')"),
        1);
    probe_open(&p, server.dsn, 0, NULL);
    probe_acquire(&p, &id, 9);
    assert_int_equal(p.row.schema_version, SCHEMA_VERSION);
    struct flush_row rows[] = {probe_row("k", "v", 1), hash_row("old", 7)};
    probe_send(&p, 7, 0, rows, 2);
    probe_assert_committed(&p, 7);
    probe_close(&p);
}

/* View catalog has a line for each property of schema wb that a migration could get wrong. */
static const char create_catalog[] =
    "CREATE FUNCTION rights(acl aclitem[], kind \"char\", owner regrole) RETURNS text[] LANGUAGE sql AS"
    " 'SELECT owner::text || ARRAY(SELECT unnest(coalesce(acl, acldefault(kind, owner)))::text ORDER BY 1)';"
    "CREATE FUNCTION meta() RETURNS text LANGUAGE sql AS 'SELECT m::text FROM wb.meta AS m';"
    "CREATE VIEW catalog (line) AS"
    " WITH r AS (SELECT * FROM pg_class WHERE relnamespace = to_regnamespace('wb'))"
    " SELECT (relname, relkind, reloptions, relreplident, relrowsecurity, pg_get_viewdef(oid),"
    "  pg_get_indexdef(oid), obj_description(oid, 'pg_class'), rights(relacl, 'r', relowner))::text FROM r"
    " UNION ALL SELECT (relname, attnum, attname, format_type(atttypid, atttypmod), attcollation, attnotnull,"
    "  attstorage, attacl, pg_get_expr(adbin, adrelid), col_description(r.oid, attnum))::text"
    "  FROM r JOIN pg_attribute ON attrelid = r.oid AND attnum > 0"
    "  LEFT JOIN pg_attrdef ON adrelid = r.oid AND adnum = attnum"
    " UNION ALL SELECT (relname, conname, pg_get_constraintdef(k.oid))::text"
    "  FROM r JOIN pg_constraint AS k ON conrelid = r.oid"
    " UNION ALL SELECT (pg_get_triggerdef(t.oid), tgenabled)::text"
    "  FROM r JOIN pg_trigger AS t ON tgrelid = r.oid"
    " UNION ALL SELECT (pg_get_functiondef(oid), obj_description(oid, 'pg_proc'),"
    "  rights(proacl, 'f', proowner))::text FROM pg_proc WHERE pronamespace = to_regnamespace('wb')"
    " UNION ALL SELECT (typname, obj_description(oid, 'pg_type'), rights(typacl, 'T', typowner))::text"
    "  FROM pg_type WHERE typnamespace = to_regnamespace('wb')"
    " UNION ALL SELECT meta()";

static void execute_as(const char *role, const char *sql)
{
    struct buf text = {0};
    buf_printf(&text, "SET ROLE %s; %s", role, sql);
    buf_append_u8(&text, '\0');
    execute((const char *)text.data);
    buf_deinit(&text);
}

/* Replace the schema by one of @version that role nodes has made. */
static void create_released_schema(int version)
{
    execute("DROP SCHEMA IF EXISTS wb CASCADE");
    for (int to = SCHEMA_VERSION_BASE; to <= version; to++) {
        char *step = schema_step_sql(to, "wb");
        execute_as("nodes", step);
        free(step);
    }
}

static void migrate_as(const char *role, int from_version)
{
    char *sql = schema_migration_sql(from_version, "wb");
    execute_as(role, sql);
    free(sql);
}

static void create_new_schema(void)
{
    char *sql = schema_create_sql("wb");
    execute_as("nodes", "DROP SCHEMA IF EXISTS wb CASCADE; CREATE SCHEMA wb");
    execute_as("nodes", sql);
    free(sql);
}

static int create_roles(void **state)
{
    execute("DROP SCHEMA IF EXISTS wb CASCADE; CREATE ROLE nodes; CREATE ROLE app;"
            "GRANT CREATE ON DATABASE postgres TO nodes; GRANT CREATE ON SCHEMA public TO nodes");
    return 0;
}

static int drop_roles(void **state)
{
    execute("DROP OWNED BY nodes, app CASCADE; DROP ROLE nodes, app");
    return 0;
}

static void assert_equals_the_new_schema(void)
{
    assert_text("SELECT string_agg(coalesce('new: ' || n.line, 'migrated: ' || m.line), E'\\n')"
                " FROM new_schema AS n FULL JOIN catalog AS m USING (line)"
                " WHERE n.line IS NULL OR m.line IS NULL",
        "");
}

TEST_WITH(a_schema_migrated_from_any_version_by_any_role_equals_a_new_one, create_roles, drop_roles)
{
    create_new_schema();
    execute_as("nodes", create_catalog);
    execute_as("nodes", "CREATE TABLE new_schema AS TABLE catalog");
    for (int version = SCHEMA_VERSION_BASE; version < SCHEMA_VERSION; version++) {
        create_released_schema(version);
        migrate_as("postgres", version);
        assert_equals_the_new_schema();
    }
    create_released_schema(SCHEMA_VERSION_BASE);
    migrate_as("nodes", SCHEMA_VERSION_BASE);
    assert_equals_the_new_schema();
}

TEST_WITH(a_role_that_was_granted_each_function_can_call_each_after_version_8, create_roles, drop_roles)
{
    execute("ALTER DEFAULT PRIVILEGES FOR ROLE nodes REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC");
    create_released_schema(8);
    execute("GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA wb TO app");
    migrate_as("nodes", 8);
    assert_text(
        "SELECT array_agg(proname ORDER BY proname) FROM pg_proc WHERE pronamespace = 'wb'::regnamespace"
        " AND NOT has_function_privilege('app', oid, 'EXECUTE')",
        "{map_announce,map_commit,map_has_entries,map_sync_trigger_function}"); /* see wb.allow_map */
    assert_text(
        "SELECT array_agg(proname ORDER BY proname) FROM pg_proc WHERE pronamespace = 'wb'::regnamespace"
        " AND has_function_privilege('public', oid, 'EXECUTE')",
        "{entry_bucket,entry_escape,entry_is_part,entry_member_rows,entry_text_rows}");
}

TEST_WITH(a_view_and_a_role_that_called_suggest_still_can_after_version_9, create_roles, drop_roles)
{
    execute("ALTER DEFAULT PRIVILEGES FOR ROLE nodes REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC");
    create_released_schema(9);
    execute_as("nodes", "CREATE TABLE t (id int PRIMARY KEY, n int DEFAULT 0);"
                        "CREATE VIEW advice AS SELECT line FROM wb.suggest(\"table\" => 't') AS line;"
                        "GRANT SELECT ON advice TO app; GRANT USAGE ON SCHEMA wb TO app;"
                        "GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA wb TO app;"
                        "REVOKE EXECUTE ON FUNCTION wb.flush_advance, wb.map_encode, wb.map, wb.check_maps"
                        " FROM app");
    migrate_as("nodes", 9);
    assert_text("SET ROLE app; SELECT count(*) FROM advice WHERE line ~ 'adds => ''{n}'', creates'", "1");
}

TEST_WITH(a_role_that_may_flush_gets_the_tables_of_version_9, create_roles, drop_roles)
{
    create_released_schema(8);
    execute("GRANT UPDATE ON wb.flush_state TO app");
    migrate_as("postgres", 8);
    assert_text(
        "SELECT count(*) FROM unnest('{wb.dropped, wb.dropped_tally, wb.sequence_mark}'::text[]) AS t,"
        " unnest('{SELECT, INSERT, UPDATE, DELETE}'::text[]) AS r"
        " WHERE has_table_privilege('app', t, r)",
        "12");
    assert_text("SELECT has_table_privilege('app', 'wb.mapping', 'UPDATE')", "f");
}

TEST_WITH(mappings_triggers_and_the_objects_of_users_survive_the_last_step, create_roles, drop_roles)
{
    static const char state_sql[] =
        /* without the hash of the facts */
        "SELECT (overlay(e PLACING '' FROM position('\\x9901' IN e) FOR 10),"
        " ARRAY(SELECT r FROM report AS r), wb.map_triggers_state(m),"
        " ARRAY(SELECT (oid, xmin) FROM pg_trigger WHERE tgname !~ 'wbcache_(guard|parts|commit|arrivals)'"
        " ORDER BY oid),"
        " 'calls'::regclass, has_table_privilege('app', 'wb.maps', 'SELECT')) FROM wb.mapping AS m,"
        " wb.map_encode_all() AS all_maps, substr(all_maps, position('t:<id>' IN all_maps)) AS e";
    create_released_schema(SCHEMA_VERSION - 1);
    execute_as("nodes",
        "CREATE TABLE t (id int PRIMARY KEY, n int);"
        "SELECT wb.map('t:<id>', 't', adds => '{n}'), wb.watch(true);"
        "CREATE VIEW report AS SELECT m.*, f.*, severity"
        " FROM wb.maps AS m, wb.freshness AS f, wb.check_maps() AS c WHERE c.pattern IS NOT NULL;"
        "CREATE VIEW calls AS SELECT wb.map('', 't'), wb.unmap(''), wb.forget(''), wb.watch(true);"
        "GRANT SELECT ON wb.maps TO app");
    char *before = query(state_sql);
    assert_non_null(strstr(before, "t:<id>"));
    migrate_as("postgres", SCHEMA_VERSION - 1);
    assert_text(state_sql, before);
    free(before);
}

TEST_WITH(a_mapping_of_version_8_reports_rows_after_its_key_is_widened, create_roles, drop_roles)
{
    create_released_schema(8);
    execute_as("nodes", "CREATE TABLE t (id int PRIMARY KEY); SELECT wb.map('t:<id>', 't', '{}');"
                        "SELECT setval('wb.change_lease', 99999999999)");
    migrate_as("nodes", 8);
    execute("INSERT INTO t VALUES (1); ALTER TABLE t ALTER id TYPE bigint; INSERT INTO t VALUES (2)");
    assert_text("SELECT array_agg(encode(key, 'escape') ORDER BY key) FROM wb.change", "{t:1,t:2}");
}

/* Run what the manual lists for the subscribers of @version. */
static void prepare_subscriber(int version)
{
    char heading[32], line[256];
    snprintf(heading, sizeof heading, "-- version %d\n", version);
    FILE *page = fopen(SQL_PAGE, "r");
    assert_non_null(page);
    struct buf sql = {0};
    bool inside = false;
    while (fgets(line, sizeof line, page) != NULL) {
        if (line[0] == '-' || line[0] == '`') {
            inside = strcmp(line, heading) == 0;
        } else if (inside) {
            buf_printf(&sql, "%s", line);
        }
    }
    fclose(page);
    buf_append_u8(&sql, '\0');
    execute_as("nodes", (const char *)sql.data);
    buf_deinit(&sql);
}

TEST_WITH(the_manual_gives_subscribers_each_column_and_replica_identity, create_roles, drop_roles)
{
    static const char columns_sql[] =
        "SELECT array_agg((relname, attname, atttypid::regtype, relreplident, attnum = ANY (indkey))"
        " ORDER BY relname, attname) FROM pg_class AS c JOIN pg_attribute ON attrelid = c.oid AND attnum > 0"
        " LEFT JOIN pg_index ON indrelid = c.oid AND indisprimary"
        " WHERE relnamespace = 'wb'::regnamespace AND relkind = 'r' AND relpersistence = 'p'";
    char *subscribed[SCHEMA_VERSION + 1];
    create_released_schema(SCHEMA_VERSION_BASE);
    for (int version = SCHEMA_VERSION_BASE + 1; version <= SCHEMA_VERSION; version++) {
        prepare_subscriber(version);
        subscribed[version] = query(columns_sql);
    }
    for (int version = SCHEMA_VERSION_BASE + 1; version <= SCHEMA_VERSION; version++) {
        create_released_schema(version);
        assert_text(columns_sql, subscribed[version]);
        free(subscribed[version]);
    }
}

/* Otherwise a function of version 7 could miss the inner one that it is about to call. */
TEST_WITH(the_step_to_version_8_waits_for_those_who_check_mappings, create_roles, drop_roles)
{
    create_released_schema(7);
    PGconn *loader = PQconnectdb(server.dsn);
    PQclear(PQexec(loader, "BEGIN; SELECT wb.map_facts(m, 0) FROM wb.mapping AS m"));
    char *sql = schema_migration_sql(7, "wb");
    assert_false(migrate(sql));
    PQclear(PQexec(loader, "COMMIT"));
    assert_true(migrate(sql));
    free(sql);
    PQfinish(loader);
}

TEST(a_schema_of_any_name_is_migrated)
{
    static const char name[] = "we\"i'r\\d %s $x$ @~ \xc3\xa9";
    probe_create_base_schema();
    execute("DROP SCHEMA IF EXISTS \"we\"\"i'r\\d %s $x$ @~ \xc3\xa9\" CASCADE;"
            "ALTER SCHEMA wb RENAME TO \"we\"\"i'r\\d %s $x$ @~ \xc3\xa9\"");
    migrate_from_the_base(name);
    struct flush_identity id = probe_cluster(1, 0, 0);
    struct probe p;
    probe_open_schema(&p, server.dsn, 0, NULL, name);
    probe_acquire(&p, &id, 9);
    probe_close(&p);
}

TEST(a_database_that_publishes_all_tables_is_created_and_migrated)
{
    struct probe p;
    execute("ALTER SYSTEM SET wal_level = logical");
    pg_test_server_stop(&server);
    assert_int_equal(pg_test_server_restart(&server), 0);
    execute("CREATE PUBLICATION everything FOR ALL TABLES");
    probe_open_fresh(&p, server.dsn, 0, NULL);
    probe_close(&p);
    assert_text(
        "SELECT relname FROM pg_class WHERE relnamespace = 'wb'::regnamespace AND relkind = 'r'"
        " AND relpersistence = 'p' AND relreplident <> 'f' AND pg_get_replica_identity_index(oid) IS NULL",
        "");
    probe_create_base_schema();
    migrate_from_the_base("wb");
    execute("DROP PUBLICATION everything");
}

/* ---- watch ---- */

static PGconn *open_listener(const char *schema)
{
    PGconn *conn = PQconnectdb(server.dsn);
    char *sql = schema_sql(SCHEMA_LISTEN, schema);
    PGresult *result = PQexec(conn, sql);
    assert_int_equal(PQresultStatus(result), PGRES_COMMAND_OK);
    PQclear(result);
    free(sql);
    return conn;
}

/* Check the payloads since the last call, each followed by a blank. Their transactions have committed, so
 * they arrive with the next answer. */
static void assert_notified(PGconn *conn, const char *expected)
{
    char payloads[512] = "";
    PQclear(PQexec(conn, "SELECT 1"));
    for (PGnotify *n; (n = PQnotifies(conn)) != NULL; PQfreemem(n)) {
        assert_int_equal(strncmp(n->relname, "wbcache_", 8), 0);
        strncat(payloads, n->extra, sizeof payloads - strlen(payloads) - 1);
        strncat(payloads, " ", sizeof payloads - strlen(payloads) - 1);
    }
    assert_string_equal(payloads, expected);
}

static void assert_watched(bool watched)
{
    PGconn *conn = PQconnectdb(server.dsn);
    char *sql = schema_sql(SCHEMA_WATCHED, "wb");
    const char *const values[] = {"wb"};
    PGresult *result = PQexecParams(conn, sql, 1, NULL, values, NULL, NULL, 0);
    assert_int_equal(strcmp(PQgetvalue(result, 0, 0), "0") != 0, watched);
    PQclear(result);
    free(sql);
    PQfinish(conn);
}

TEST(only_changes_of_others_are_notified_to_older_nodes)
{
    struct flush_identity id = probe_cluster(1, 0, 0);
    struct probe p;
    execute("DROP SCHEMA IF EXISTS wb CASCADE");
    assert_watched(false);
    claim(&p, &id);
    probe_acquire(&p, &id, 1);
    PGconn *listener = open_listener("wb");
    execute("SELECT setval('wb.change_lease', -1)");
    execute("INSERT INTO wb.entry VALUES ('zero', '', 1)");
    assert_notified(listener, "");
    assert_watched(false);

    for (int twice = 0; twice < 2; twice++) {
        char *said = query("SELECT wb.watch(true)");
        assert_non_null(strstr(said, "on: "));
        free(said);
        assert_notified(listener, "* ");
        assert_watched(true);
    }
    struct flush_row rows[] = {probe_row("a", "1", 1), probe_row("b", "2", 2)};
    probe_send(&p, 2, 0, rows, 2);
    probe_assert_committed(&p, 2);
    rows[0].deleted = true;
    rows[1].value = bytes_from_text("3");
    probe_isolate(&p, 3, 2, rows, 2, 0);
    probe_finish(&p, &(struct flush_heartbeat){0}, NULL);
    probe_assert_committed(&p, 3);
    assert_notified(listener, "");

    execute("INSERT INTO wb.entry VALUES ('a', '', 1), ('\\x00ff', '', 1)");
    assert_notified(listener, "61 00ff ");
    execute("UPDATE wb.entry SET value = 'x' WHERE key = 'b'");
    assert_notified(listener, "62 ");
    execute("UPDATE wb.entry SET key = 'c' WHERE key = 'b'");
    assert_notified(listener, "62 63 ");
    execute("UPDATE wb.entry SET value = NULL, fields = '{\"f\": 1}' WHERE key = 'c'");
    assert_notified(listener, "63 ");
    execute("UPDATE wb.entry SET fields = fields || '{\"g\": 2}' WHERE key = 'c'");
    assert_notified(listener, "63 ");
    struct flush_row hash = hash_row("h", 4);
    probe_send(&p, 4, 3, &hash, 1);
    probe_assert_committed(&p, 4);
    assert_notified(listener, "");
    execute("DELETE FROM wb.entry WHERE key = 'c'");
    assert_notified(listener, "63 ");
    execute("BEGIN; DELETE FROM wb.entry; ROLLBACK");
    assert_notified(listener, "");
    execute("TRUNCATE wb.entry");
    assert_notified(listener, "*0 ");
    /* Logical replication applies changes in this mode. */
    execute("SET session_replication_role = replica; INSERT INTO wb.entry VALUES ('r', '', 1)");
    assert_notified(listener, "72 ");
    /* Keys that are too long for the cache are not notified; the longest possible one is. */
    execute(
        "INSERT INTO wb.entry VALUES (repeat('x', 1025)::bytea, '', 1), (repeat('y', 8000)::bytea, '', 1)");
    assert_notified(listener, "");
    execute("INSERT INTO wb.entry SELECT repeat('x', 1024)::bytea, '', 1");
    PQclear(PQexec(listener, "SELECT 1"));
    PGnotify *longest = PQnotifies(listener);
    assert_non_null(longest);
    assert_int_equal(strlen(longest->extra), 2048);
    PQfreemem(longest);

    char *said = query("SELECT wb.watch(false)");
    assert_non_null(strstr(said, "off: "));
    free(said);
    assert_notified(listener, "* ");
    assert_watched(false);
    execute("DELETE FROM wb.entry");
    assert_notified(listener, "");
    execute("SELECT wb.watch(false)");
    assert_notified(listener, "* ");
    PQfinish(listener);
    probe_close(&p);
}

/* ---- entry_text ---- */

TEST_WITH(entry_text_shows_text_as_it_is_and_other_bytes_in_hexadecimal, create_roles, drop_roles)
{
    create_new_schema();
    execute("INSERT INTO wb.entry (version, key, value, fields, type) VALUES"
            " (1, 'cart:17', '\\xc3a4', NULL, NULL), (2, '\\xff', '\\x6100', NULL, NULL),"
            " (3, '\\x5c7831', '', NULL, NULL), (4, 'tags', NULL, '{\"red\": \"\"}', 'set')");
    assert_text("SELECT string_agg(concat_ws('|', key, value, fields, type), ' ' ORDER BY version)"
                " FROM wb.entry_text",
        "cart:17|\xc3\xa4 \\xff|\\x6100 \\x5c7831| tags|{\"red\": \"\"}|set");
}

TEST(entry_text_and_dropped_escape_a_character_that_the_encoding_lacks)
{
    char *sql = schema_create_sql("wb");
    execute("CREATE DATABASE latin ENCODING LATIN1 TEMPLATE template0");
    free(query_in("latin", "CREATE SCHEMA wb"));
    free(query_in("latin", sql));
    free(sql);
    char *shown = query_in("latin", "INSERT INTO wb.entry VALUES ('\\xc3a4', '\\xe282ac', 1);"
                                    "SELECT ascii(key) || ' ' || value FROM wb.entry_text");
    assert_string_equal(shown, "228 \\xe282ac");
    free(shown);
    shown = query_in("latin", "SELECT wb.flush_dropped(ARRAY['{\"reason\": \"operator\", "
                              "\"key\": \"\\342\\202\\254\\\\\"\"}'::bytea]); SELECT key FROM wb.dropped");
    assert_string_equal(shown, "\\342\\202\\254\"");
    free(shown);
}

TEST_WITH(entry_text_shows_only_what_its_reader_may_read_of_the_table, create_roles, drop_roles)
{
    static const char keys_sql[] = "SET ROLE app; SELECT array_agg(key ORDER BY key) FROM wb.entry_text";
    create_new_schema();
    execute("INSERT INTO wb.entry VALUES ('a', '', 1), ('b', '', 2); GRANT USAGE ON SCHEMA wb TO app");
    PGconn *conn = PQconnectdb(server.dsn);
    PQclear(PQexec(conn, keys_sql));
    assert_non_null(strstr(PQerrorMessage(conn), "permission denied for table entry"));
    PQfinish(conn);
    execute("GRANT SELECT ON wb.entry TO app");
    assert_text(keys_sql, "{a,b}");
    execute(
        "ALTER TABLE wb.entry ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON wb.entry USING (version = 2)");
    assert_text(keys_sql, "{b}");
}

int main(void)
{
    return test_run_all(start_server, destroy_server);
}
