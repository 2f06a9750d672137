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

/* The schema of version 2. Version 1 had no index entry_expires_at. */
static const char version_2[] =
    "DROP SCHEMA IF EXISTS wb CASCADE; CREATE SCHEMA wb;"
    "CREATE TABLE wb.entry (key bytea PRIMARY KEY, value bytea NOT NULL, version bigint NOT NULL,"
    " expires_at timestamptz);"
    "CREATE INDEX entry_expires_at ON wb.entry (expires_at) WHERE expires_at IS NOT NULL;"
    "CREATE TABLE wb.flush_state (group_id int PRIMARY KEY, cluster_id uuid NOT NULL,"
    " group_count int NOT NULL,"
    " version_base bigint NOT NULL, term bigint NOT NULL, epoch bigint NOT NULL, last_batch bigint NOT NULL,"
    " fresh_as_of timestamptz) WITH (fillfactor = 25);"
    "CREATE TABLE wb.meta (schema_version int NOT NULL);"
    "CREATE UNIQUE INDEX meta_has_one_row ON wb.meta ((true));"
    "CREATE FUNCTION wb.flush_advance(p_group int, p_cluster uuid, p_group_count int, p_epoch bigint,"
    " p_predecessor bigint, p_batch bigint) RETURNS void LANGUAGE plpgsql AS $$ BEGIN END $$;"
    "INSERT INTO wb.meta VALUES (2);"
    "INSERT INTO wb.flush_state SELECT g, '01010101-0101-0101-0101-010101010101', 3, 0, 4, 5, 6"
    " FROM generate_series(0, 2) AS g";
/* The parts of the schema of version 3 that have changed since; schema_sql creates the others. */
static const char version_3[] =
    "DROP SCHEMA IF EXISTS wb CASCADE; CREATE SCHEMA wb;"
    "CREATE TABLE wb.entry (key bytea PRIMARY KEY, value bytea NOT NULL, version bigint NOT NULL,"
    " expires_at timestamptz);"
    "CREATE TABLE wb.quarantine (key bytea PRIMARY KEY, group_id int NOT NULL, deleted boolean NOT NULL,"
    " value bytea, value_bytes int, version bigint NOT NULL, sqlstate text NOT NULL, message text NOT NULL,"
    " attempts int NOT NULL, since timestamptz NOT NULL, refused_at timestamptz NOT NULL);"
    "CREATE FUNCTION wb.flush_isolate(p_keys bytea[], p_values bytea[], p_versions bigint[],"
    " p_expires timestamptz[],"
    " p_deleted bytea[], p_refusals text, p_bad boolean, p_handful int, OUT tries int, OUT bad_keys bytea[],"
    " OUT bad_states text[], OUT bad_messages text[]) LANGUAGE plpgsql AS $$ BEGIN END $$";
static const char version_3_rows[] =
    "INSERT INTO wb.meta VALUES (3);"
    "INSERT INTO wb.flush_state SELECT g, '01010101-0101-0101-0101-010101010101', 3, 0, 4, 5, 6"
    " FROM generate_series(0, 2) AS g;"
    "INSERT INTO wb.quarantine VALUES ('refused', 0, false, 'bad', 3, 9, '23514', 'no', 1, now(), now())";
static const char to_version_1[] =
    "DROP INDEX wb.entry_expires_at; TRUNCATE wb.meta; INSERT INTO wb.meta VALUES (1)";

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

/* Create the schema of version @from, with two rows. */
static void create_version(int from)
{
    static const enum schema_sql as_now[] = {SCHEMA_CREATE_EXPIRY_INDEX, SCHEMA_CREATE_STATE,
        SCHEMA_CREATE_QUARANTINE_INDEX, SCHEMA_CREATE_FRESHNESS, SCHEMA_CREATE_META, SCHEMA_CREATE_META_INDEX,
        SCHEMA_CREATE_ADVANCE, SCHEMA_CREATE_CHANGED, SCHEMA_CREATE_WATCH};
    if (from < 3) {
        execute(version_2);
    } else {
        execute(version_3);
        for (size_t i = 0; i < sizeof as_now / sizeof as_now[0]; i++) {
            char *sql = schema_sql(as_now[i], "wb");
            execute(sql);
            free(sql);
        }
        execute(version_3_rows);
    }
    if (from == 1) {
        execute(to_version_1);
    }
    execute("INSERT INTO wb.entry VALUES ('old', 'its value', 5, '2100-01-01'), ('empty', '', 6, NULL)");
}

static void must_name_the_migration(struct probe *p, const char *version)
{
    probe_assert_failed(p, FLUSH_ERROR_HALT, version);
    assert_non_null(strstr(p->error.message, "wbnode --config FILE --migration"));
}

TEST(an_older_schema_halts_until_it_is_migrated)
{
    struct flush_identity id = probe_cluster(1, 0, 0);
    struct probe p;
    execute("DROP SCHEMA IF EXISTS wb CASCADE");
    claim(&p, &id);
    char *wanted = query(probe_catalog_sql);
    assert_non_null(strstr(wanted, "comment wb.freshness"));
    for (int from = 1; from < SCHEMA_VERSION_BASE; from++) {
        char words[32];
        snprintf(words, sizeof words, "has version %d,", from);
        probe_disconnect(&p);
        create_version(from);
        probe_inspect(&p, &id);
        must_name_the_migration(&p, words);
        probe_claim(&p, &id, FLUSH_DB_OURS, &id);
        must_name_the_migration(&p, words);
        probe_start_acquire(&p, &id, 9);
        must_name_the_migration(&p, words);
        assert_int_equal(number("SELECT sum(term + epoch) FROM wb.flush_state"), 27);
        /* The migration for another version fails, and changes nothing. */
        char *sql = schema_migration_sql(from == 1 ? 3 : from - 1, "wb"),
             *before = query("SELECT count(*) FROM pg_proc"), *after;
        assert_false(migrate(sql));
        after = query("SELECT count(*) FROM pg_proc");
        assert_string_equal(after, before);
        free(after);
        free(before);
        free(sql);
        sql = schema_migration_sql(from, "wb");
        execute(sql);
        char *made = query(probe_catalog_sql);
        assert_string_equal(made, wanted);
        free(made);
        assert_false(migrate(sql)); /* a second time */
        free(sql);
        assert_int_equal(number("SELECT count(*) FROM wb.entry WHERE fields IS NULL AND version = 5"
                                " AND (key, value, expires_at) = ('old', 'its value', '2100-01-01')"),
            1);
        assert_int_equal(number("SELECT count(*) FROM wb.entry WHERE value = ''"), 1);
        assert_int_equal(number("SELECT count(*) FROM wb.quarantine WHERE value = 'bad'"), from == 3 ? 1 : 0);
        probe_acquire(&p, &id, 9);
        assert_int_equal(p.row.last_batch, 6);
        struct flush_row rows[] = {probe_row("k", "v", 1), hash_row("old", 7)};
        probe_send(&p, 7, 6, rows, 2);
        probe_assert_committed(&p, 7);
        assert_int_equal(
            number("SELECT count(*) FROM wb.entry WHERE value IS NULL AND fields = '{\"f\": \"1\"}'"), 1);
    }
    free(wanted);
    probe_close(&p);
}

TEST(objects_migrated_by_a_superuser_belong_to_the_nodes_role)
{
    struct flush_identity id = probe_cluster(1, 0, 0);
    for (int from = 2; from < SCHEMA_VERSION_BASE; from++) {
        struct probe p;
        char dsn[256];
        create_version(from);
        execute("CREATE ROLE careful LOGIN; ALTER TABLE wb.entry OWNER TO careful;"
                "ALTER TABLE wb.flush_state OWNER TO careful; ALTER TABLE wb.meta OWNER TO careful;"
                "GRANT USAGE ON SCHEMA wb TO careful");
        char *sql = schema_migration_sql(from, "wb");
        execute(sql);
        free(sql);
        snprintf(dsn, sizeof dsn, "%s user=careful", server.dsn);
        probe_open(&p, dsn, 0, NULL);
        probe_acquire(&p, &id, 9);
        struct flush_row rows[] = {probe_row("k", "v", 1), hash_row("h", 2)};
        probe_isolate(&p, 7, 6, rows, 2, 0);
        struct flush_quarantined shown = {.key = rows[1].key,
            .value = rows[1].value,
            .type = VALUE_HASH,
            .sqlstate = "23514",
            .message = "no"};
        probe_finish(&p, &(struct flush_heartbeat){0}, &(struct flush_quarantine){.rows = &shown, .n = 1});
        probe_assert_committed(&p, 7);
        probe_close(&p);
        execute("DROP SCHEMA wb CASCADE; DROP ROLE careful");
    }
}

TEST(a_schema_of_any_name_is_migrated)
{
    static const char name[] = "we\"i'r\\d %s $x$ @~ \xc3\xa9";
    for (int from = 2; from < SCHEMA_VERSION_BASE; from++) {
        create_version(from);
        execute("DROP SCHEMA IF EXISTS \"we\"\"i'r\\d %s $x$ @~ \xc3\xa9\" CASCADE;"
                "ALTER SCHEMA wb RENAME TO \"we\"\"i'r\\d %s $x$ @~ \xc3\xa9\"");
        char *sql = schema_migration_sql(from, name);
        execute(sql);
        free(sql);
        struct flush_identity id = probe_cluster(1, 0, 0);
        struct probe p;
        probe_open_schema(&p, server.dsn, 0, NULL, name);
        probe_acquire(&p, &id, 9);
        probe_close(&p);
    }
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
    for (int from = SCHEMA_VERSION_BASE; from >= 1; from--) {
        if (from == SCHEMA_VERSION_BASE) {
            probe_create_base_schema();
        } else {
            create_version(from);
        }
        char *sql = schema_migration_sql(from, "wb");
        execute(sql);
        free(sql);
        assert_text(probe_catalog_sql, wanted);
    }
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
    assert_notified(listener, "* ");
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
