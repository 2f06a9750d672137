/* Test the schema in a real server: migrations from older versions, and the notifications of changes. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/test/flusher_probe.h"
#include "flush/pg/test/test_database.h"
#include "flush/schema.h"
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

TEST(objects_migrated_by_a_superuser_belong_to_the_nodes_role)
{
    probe_create_base_schema();
    execute("CREATE ROLE careful; ALTER TABLE wb.meta OWNER TO careful");
    migrate_from_the_base("wb");
    assert_text("SELECT relowner::regrole FROM pg_class WHERE oid = 'wb.mapping'::regclass", "careful");
    assert_text("SELECT proowner::regrole FROM pg_proc WHERE proname = 'check_unchanged'", "careful");
    execute("DROP SCHEMA wb CASCADE; DROP ROLE careful");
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
    assert_text("SELECT relname FROM pg_class WHERE relnamespace = 'wb'::regnamespace AND relkind = 'r'"
                " AND relreplident <> 'f' AND pg_get_replica_identity_index(oid) IS NULL",
        "");
    char *wanted = query(probe_catalog_sql);
    probe_create_base_schema();
    migrate_from_the_base("wb");
    assert_text(probe_catalog_sql, wanted);
    free(wanted);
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
    const char *const values[] = {"\"wb\".\"entry\""};
    PGresult *result = PQexecParams(conn, sql, 1, NULL, values, NULL, NULL, 0);
    assert_string_equal(PQgetvalue(result, 0, 0), watched ? "t" : "f");
    PQclear(result);
    free(sql);
    PQfinish(conn);
}

TEST(only_changes_of_others_are_notified)
{
    struct flush_identity id = probe_cluster(1, 0, 0);
    struct probe p;
    execute("DROP SCHEMA IF EXISTS wb CASCADE");
    assert_watched(false);
    claim(&p, &id);
    probe_acquire(&p, &id, 1);
    PGconn *listener = open_listener("wb");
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

int main(void)
{
    return test_run_all(start_server, destroy_server);
}
