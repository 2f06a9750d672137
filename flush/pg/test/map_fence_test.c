/* Test the mappings that come with the fence, in a real server: their content, changes and locks. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include "flush/pg/test/catalog_probe.h"
#include "flush/schema.h"
#include "flush/tables/table_write_sql.h"
#include "proto/test/test.h"

#define MAP          "SELECT wb.map('u:<id>', 'users', '{*}', replaces => true);"
#define REMAP        "SELECT wb.map('u:<id>', 'users', '{*}', listed => true, replaces => true);"
#define BEGIN_COMMIT "SET CONSTRAINTS ALL IMMEDIATE" /* what COMMIT does first */
#define ALTER        "ALTER TABLE users "

static void send_batch(struct probe *p)
{
    struct flush_row row = probe_row("k", "v", 1);
    probe_send(p, p->row.last_batch + 1, p->row.last_batch, &row, 1);
    p->row.last_batch++;
}

/* Valid until the next call. */
static const char *check_sql(const struct maps *maps)
{
    static char sql[256];
    snprintf(sql, sizeof sql,
        "SET LOCAL ROLE nodes;"
        "SELECT wb.check_unchanged(%" PRIu64 ", '{%" PRIu64 "}', '{%" PRId64 "}')",
        maps->generation, maps->all[0].def->id, (int64_t)maps->all[0].def->facts);
    return sql;
}

TEST_WITH(a_connection_from_before_the_migration_notices_each_generation, catalog_reset, NULL)
{
    struct probe *p = &catalog_flusher;
    catalog_run("DROP SCHEMA wb CASCADE; SET ROLE nodes");
    char *sql = schema_step_sql(SCHEMA_VERSION_BASE, "wb");
    catalog_run(sql);
    free(sql);
    catalog_run("RESET ROLE; CREATE FUNCTION wb.map_mine() RETURNS int RETURN 1;"
                "INSERT INTO wb.flush_state VALUES (0, repeat('01', 16)::uuid, 3, 0, 0, 0, 0)");
    assert_null(catalog_acquire());
    sql = schema_migration_sql(4, "wb");
    catalog_run(sql);
    free(sql);
    assert_text("SELECT array_agg(proname) FROM pg_proc"
                " WHERE pronamespace = 'wb'::regnamespace AND proowner <> 'nodes'::regrole",
        "{map_mine}");
    assert_text("SELECT readable_from FROM wb.meta", "5");
    const char *const calls[][2] = {{MAP, "f"}, {REMAP, "f"}, {"SELECT wb.unmap('u:<id>')", ""}};
    for (int i = 0; i < 3; i++) {
        uint64_t before = maps_generation(p->row.maps);
        send_batch(p);
        probe_assert_committed(p, p->row.last_batch);
        catalog_run(calls[i][0]);
        assert_string_equal(catalog_run("SELECT acquired FROM wb.maps"), calls[i][1]);
        send_batch(p);
        probe_assert_failed(p, FLUSH_ERROR_MAPS, "mappings have changed");
        assert_true(maps_generation(catalog_acquire()) > before);
        assert_string_equal(catalog_run("SELECT count(*) FROM wb.maps WHERE NOT acquired"), "0");
    }
    assert_text("SELECT readable_from FROM wb.meta", "6");
}

TEST_WITH(fields_have_their_types_and_constant_defaults, catalog_reset, NULL)
{
    static const struct {
        const char *definition, *type, *initial;
    } columns[] = {
        {"numeric(10,2) DEFAULT 3", "numeric", "3.00"},
        {"bigint DEFAULT -1", "bigint", "-1"},
        {"char(5) DEFAULT 'ab'", "bpchar", "ab"},
        {"bool DEFAULT 'yes'", "boolean", "true"},
        {"bytea DEFAULT '\\xff'", "bytea", "\xff"},
        {"text DEFAULT ''", "text", ""},
        {"code", "character varying", "x"},
        {"varchar(3)[] DEFAULT ARRAY['a']", "character varying[]", "{a}"},
        {"mood DEFAULT 'ok'", "public.mood", "ok"},
        {"timestamptz DEFAULT '2026-05-01 10:00+02'", "timestamp with time zone", "2026-05-01 08:00:00+00"},
        {"date DEFAULT current_date", "date", NULL},
        {"date DEFAULT 'now'::text::date", "date", NULL},
        {"uuid DEFAULT gen_random_uuid()", "uuid", NULL},
        {"int2 DEFAULT 99999", "smallint", NULL},
    };
    enum { N = sizeof columns / sizeof columns[0] };
    catalog_run("CREATE DOMAIN code AS varchar(3) DEFAULT 'x'; CREATE TYPE mood AS ENUM ('ok')");
    char sql[2048] = "CREATE TABLE t (id int PRIMARY KEY";
    for (int i = 0; i < N; i++) {
        size_t len = strlen(sql);
        snprintf(sql + len, sizeof sql - len, ", c%d %s%s", i, columns[i].definition, i == N - 1 ? ")" : "");
    }
    catalog_run(sql);
    catalog_run("SELECT wb.map('t:<id>', 't', '{*}')");
    const struct maps *maps = catalog_acquire();
    for (int i = 0; i < N; i++) {
        const Wbmap__Field *field = maps->all[0].def->fields[i + 1];
        assert_string_equal(field->sql_type, columns[i].type);
        assert_non_null(field->sql_default);
        assert_int_equal(field->has_initial, columns[i].initial != NULL);
        assert_true(
            columns[i].initial == NULL || bytes_equal(bytes_of(field->initial.data, field->initial.len),
                                              bytes_from_text(columns[i].initial)));
    }
    catalog_run(check_sql(maps)); /* in a session with other settings */
}

TEST_WITH(all_arguments_arrive_and_the_call_recreates_them, catalog_reset, NULL)
{
    catalog_run(
        ALTER "ADD gone timestamptz, ADD seen timestamp, ADD g int GENERATED ALWAYS AS (1) STORED,"
              " ADD i int GENERATED ALWAYS AS IDENTITY; CREATE TABLE page (k text PRIMARY KEY, body text);"
              "ALTER TABLE line ADD FOREIGN KEY (owner) REFERENCES users DEFERRABLE;"
              "CREATE TRIGGER t AFTER UPDATE ON line EXECUTE FUNCTION suppress_redundant_updates_trigger();"
              "SELECT wb.map('l:<owner>:<no>', 'line', '{}', deletes => false),"
              " wb.map('p:<k>', 'page', value => 'body', writes => false),"
              " wb.map('u:<id>!', 'users', '{x=name, *}', '{n}', creates => false, deletes => 'gone',"
              " expires => 'at', version => 'big', bumps => '{n, seen}', listed => true)");
    struct maps *maps = maps_ref(catalog_acquire());
    const Wbmap__Map *page = maps->all[0].def, *users = maps->all[1].def, *line = maps->all[2].def;
    assert_true(page->is_string && !page->writes && !page->creates && !page->deletes && !page->deferrable);
    assert_true(line->creates && !line->deletes && !line->listed && line->deferrable && line->after_triggers);
    assert_true(
        users->writes && !users->creates && users->deletes && users->listed && !users->after_triggers);
    assert_string_equal(users->sql_table, "public.users");
    assert_int_equal(users->table_oid, number("SELECT 'users'::regclass::oid"));
    assert_string_equal(users->sql_expires, "at");
    assert_string_equal(users->sql_version, "big");
    assert_string_equal(users->sql_deleted, "gone");
    assert_string_equal(users->sql_counters[0], "n");
    assert_string_equal(users->sql_clocks[0], "seen");
    assert_string_equal(users->fields[1]->name, "x");
    assert_string_equal(users->fields[1]->sql_column, "name");
    assert_int_equal(users->fields[1]->type_oid, PG_OID_TEXT);
    assert_true(users->fields[0]->not_null && users->fields[2]->generated && users->fields[3]->identity);
    assert_int_equal(maps->all[1].field_bits, CHANGED_FIRST_FIELD);
    catalog_run("SELECT wb.unmap(pattern) FROM wb.mapping");
    for (int i = 0; i < 3; i++) {
        catalog_run(maps->all[i].def->sql_call);
    }
    const struct maps *again = catalog_acquire();
    for (int i = 0; i < 3; i++) {
        assert_true(again->all[i].hash == maps->all[i].hash);
    }
    maps_unref(maps);
}

TEST_WITH(sequences_cascades_and_references_arrive, catalog_reset, NULL)
{
    catalog_run(
        ALTER "ALTER name TYPE varchar(3), ADD boss bigint REFERENCES users;"
              "CREATE TABLE note (id serial PRIMARY KEY, a int, b bigint, hidden bigint REFERENCES users,"
              " FOREIGN KEY (b, a) REFERENCES line ON DELETE SET NULL);" MAP
              "SELECT wb.map('l:<no>:<owner>', 'line', '{}'), wb.map('n:<id>', 'note', '{a, b}')");
    const struct maps *maps = catalog_acquire();
    const Wbmap__Map *line = maps->all[0].def, *users = maps->all[1].def, *note = maps->all[2].def;
    assert_true(note->key_has_sequence && !users->key_has_sequence);
    assert_true(line->deletes_cascade && !users->deletes_cascade && !note->deletes_cascade);
    assert_true(users->fields[1]->typmod == 3 + 4 && !users->fields[2]->has_typmod);
    assert_true(line->n_references == 0 && users->n_references == 1 && note->n_references == 1);
    assert_true(users->references[0]->parent == users->id && users->references[0]->fields[0] == 5);
    assert_true(note->references[0]->parent == line->id && note->references[0]->n_fields == 2);
    assert_true(note->references[0]->fields[0] == 1 && note->references[0]->fields[1] == 2);
    catalog_run(
        "CREATE TRIGGER t BEFORE DELETE ON users EXECUTE FUNCTION suppress_redundant_updates_trigger()");
    assert_true(catalog_acquire()->all[1].def->deletes_cascade);
}

TEST_WITH(the_lock_statement_names_the_rows_that_others_hold, catalog_reset, NULL)
{
    catalog_run(MAP "INSERT INTO users VALUES (1), (2), (3)");
    const struct map *map = &catalog_acquire()->all[0];
    PGconn *holder = PQconnectdb(server.dsn);
    PQclear(PQexec(holder, "BEGIN; UPDATE users SET n = 1 WHERE id = 1;"
                           "SELECT FROM users WHERE id = 2 FOR KEY SHARE"));
    for (int deletes = 0; deletes <= 1; deletes++) {
        char *lock = table_write_lock_sql(map, deletes), sql[2048];
        snprintf(
            sql, sizeof sql, "DEALLOCATE ALL; PREPARE p AS %s; EXECUTE p('{5,6,7,8}', '{1,2,3,4}')", lock);
        assert_string_equal(catalog_run(sql), deletes ? "{5,6}" : "{5}");
        free(lock);
    }
    PQfinish(holder);
}

static const struct {
    const char *sql, *broken;
} changes[] = {
    {ALTER "ALTER name TYPE varchar(4)", ""},
    {ALTER "ALTER n TYPE int USING n + 1", ""},
    {"TRUNCATE users", ""},
    {ALTER "ALTER n SET DEFAULT 1", ""},
    {ALTER "ALTER n SET NOT NULL", ""},
    {ALTER "ADD FOREIGN KEY (big) REFERENCES users", ""},
    {"ALTER TABLE line ADD FOREIGN KEY (owner) REFERENCES users DEFERRABLE", ""},
    {"CREATE TRIGGER t AFTER UPDATE ON users EXECUTE FUNCTION suppress_redundant_updates_trigger()", ""},
    {"SELECT wb.forget('u:<id>')", ""},
    {ALTER "RENAME name TO other", "42703"},
    {ALTER "DROP id", "42703"},
    {ALTER "ALTER id TYPE int", "42804"},
    {ALTER "DROP CONSTRAINT users_pkey", "42P10"},
    {ALTER "SET UNLOGGED", "55000"},
    {ALTER "ENABLE ROW LEVEL SECURITY", "42501"},
    {"REVOKE DELETE ON users FROM nodes", "42501"},
    {"REVOKE ALL ON SCHEMA public FROM nodes", "42501"},
    {"CREATE RULE r AS ON DELETE TO users DO INSTEAD NOTHING", "0A000"},
    {"DO $$ BEGIN EXECUTE format('" ALTER "ADD x text DEFAULT %L', repeat('x', 260000)); END $$;" ALTER
     "DROP n;" ALTER "RENAME x TO n",
        "54000"},
    {"DROP SCHEMA public CASCADE", "42P01"},
};

TEST_WITH(the_facts_change_with_the_table_and_only_then, catalog_reset, NULL)
{
    catalog_run(ALTER "ALTER name TYPE varchar(3);" MAP);
    struct maps *maps = maps_ref(catalog_acquire());
    catalog_run("VACUUM ANALYZE users");
    catalog_run("REINDEX TABLE CONCURRENTLY users");
    catalog_run("CREATE INDEX ON users (n);" ALTER "ADD unmapped int DEFAULT 1");
    assert_true(maps_equal(maps, catalog_acquire()));
    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        catalog_run("BEGIN");
        catalog_run(changes[i].sql);
        catalog_run("SET LOCAL ROLE nodes");
        struct maps *changed = catalog_read();
        const Wbmap__Map *def = changed->all[0].def;
        assert_string_equal(def->broken == NULL ? "" : def->broken_sqlstate, changes[i].broken);
        assert_int_equal(def->fields[1]->number, def->has_table_oid ? 2 : 0);
        catalog_run(check_sql(changed));
        catalog_expect(check_sql(maps), "WB004 table public.users has changed");
        catalog_run("ROLLBACK");
        maps_unref(changed);
    }
    catalog_run(ALTER "DROP n");
    assert_string_equal(catalog_acquire()->all[0].def->broken_sqlstate, "42703");
    catalog_expect("SELECT broken FROM wb.maps", "has no column \"n\"");
    catalog_expect("SELECT severity || message FROM wb.check_maps()", "ERRORfield \"n\"");
    maps_unref(maps);
}

/* Valid until the next call. */
static const char *check_altered_sql(const struct map *map, uint64_t facts, bool widely)
{
    static char sql[256];
    snprintf(sql, sizeof sql,
        "SET LOCAL ROLE nodes;"
        "SELECT wb.check_altered(%" PRIu64 ", '{%" PRIu64 "}', '{%" PRId64 "}', '{%" PRIu32 "}', '%d')",
        map->owner->generation, map->def->id, (int64_t)facts, map->def->table_oid, widely);
    return sql;
}

static void expect_heartbeat_to_notice(const struct map *map, const char *change)
{
    catalog_run(check_altered_sql(map, map->def->facts, true));
    catalog_run("BEGIN");
    catalog_run(change);
    catalog_expect(check_altered_sql(map, map->def->facts, true), "WB004");
    catalog_run("ROLLBACK");
}

TEST_WITH(a_session_checks_each_table_once_until_it_changes, catalog_reset, NULL)
{
    catalog_run(ALTER "ALTER name TYPE varchar(3);" MAP
                      "CREATE TYPE mood AS ENUM ('ok'); CREATE DOMAIN moods AS mood[];"
                      "CREATE TABLE t (id int PRIMARY KEY, m moods) PARTITION BY RANGE (id);"
                      "CREATE TABLE part PARTITION OF t DEFAULT PARTITION BY RANGE (id);"
                      "CREATE TABLE leaf PARTITION OF part DEFAULT; SELECT wb.map('t:<id>', 't', '{*}')");
    const struct maps *maps = catalog_acquire();
    const struct map *users = maps_find(maps, bytes_from_text("u:1")),
                     *t = maps_find(maps, bytes_from_text("t:1"));
    catalog_expect(check_altered_sql(users, 0, false), "WB004");
    catalog_run(check_altered_sql(users, users->def->facts, false));
    catalog_run(check_altered_sql(t, t->def->facts, false));
    catalog_run(check_altered_sql(users, 0, false)); /* wrong facts pass, so they were not compared */
    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        expect_heartbeat_to_notice(users, changes[i].sql);
    }
    expect_heartbeat_to_notice(t, "ALTER TYPE mood ADD VALUE 'sad'");
    expect_heartbeat_to_notice(t, "ALTER DOMAIN moods SET NOT NULL");
    expect_heartbeat_to_notice(t, "TRUNCATE leaf");
    expect_heartbeat_to_notice(t, "ALTER TABLE part DETACH PARTITION leaf");
}

TEST_WITH(heartbeats_check_each_mapping_in_full_in_its_turn, catalog_reset, NULL)
{
    struct probe *p = &catalog_flusher;
    catalog_run(
        "CREATE SEQUENCE s; GRANT USAGE ON s TO nodes;" ALTER "ALTER n SET DEFAULT nextval('s');" MAP);
    catalog_acquire();
    for (int i = 1; i < 10; i++) {
        probe_heartbeat(p, &(struct flush_heartbeat){0}, NULL, p->row.last_batch);
        assert_int_equal(probe_next(p), PROBE_HEARTBEAT);
    }
    catalog_run("ALTER SEQUENCE s RENAME TO other");
    probe_heartbeat(p, &(struct flush_heartbeat){0}, NULL, p->row.last_batch);
    probe_assert_failed(p, FLUSH_ERROR_MAPS, "users has changed");
}

TEST_WITH(a_locked_table_stops_only_a_change_of_its_mapping, catalog_reset, NULL)
{
    catalog_run(ALTER "ADD s serial, ALTER n SET DEFAULT 1, ADD g int GENERATED ALWAYS AS (n) STORED;"
                      "GRANT USAGE ON users_s_seq TO nodes;" MAP);
    PGconn *holder = PQconnectdb(server.dsn);
    PQclear(PQexec(holder, "BEGIN; DROP TABLE users"));
    const struct maps *maps = catalog_acquire();
    assert_null(maps->all[0].def->broken);
    catalog_expect(MAP, "unchanged");
    catalog_expect(REMAP, "55P03 a transaction has held users");
    catalog_run("SET lock_timeout = '5s'; TABLE wb.maps; SELECT wb.check_maps()");
    catalog_run(check_sql(maps));
    PQfinish(holder);
}

/* The session is a batch that has locked its table, but not yet its fence row. */
TEST_WITH(a_change_waits_for_a_batch_without_holding_the_fence_rows, catalog_reset, NULL)
{
    const char *const calls[] = {MAP, ALTER "RENAME n TO m;" MAP, "SELECT wb.unmap('u:<id>')"};
    PGconn *admin = PQconnectdb(server.dsn);
    catalog_run("ALTER FUNCTION wb.map RESET lock_timeout; ALTER FUNCTION wb.unmap RESET lock_timeout");
    for (int i = 0; i < 3; i++) {
        catalog_run("BEGIN; LOCK users IN ROW EXCLUSIVE MODE");
        assert_true(PQsendQuery(admin, calls[i]));
        probe_run_until_blocked(&catalog_flusher, 1);
        catalog_run("LOCK wb.flush_state IN ROW EXCLUSIVE MODE NOWAIT; COMMIT");
        for (PGresult *result; (result = PQgetResult(admin)) != NULL; PQclear(result)) {
            assert_string_equal(PQresultErrorMessage(result), "");
        }
    }
    catalog_run(
        "ALTER FUNCTION wb.map SET lock_timeout = '2s'; ALTER FUNCTION wb.unmap SET lock_timeout = '2s'");
    PQfinish(admin);
}

TEST_WITH(a_batch_and_an_acquire_that_wait_for_a_change_see_it, catalog_reset, NULL)
{
    struct probe *p = &catalog_flusher;
    struct flush_identity id = probe_cluster(1, 0, 0);
    catalog_acquire();
    catalog_run("BEGIN;" MAP);
    send_batch(p);
    probe_assert_committed(p, p->row.last_batch);
    catalog_run(BEGIN_COMMIT);
    send_batch(p);
    probe_run_until_blocked(p, 1);
    catalog_run("COMMIT");
    probe_assert_failed(p, FLUSH_ERROR_MAPS, "");
    catalog_run("BEGIN;" ALTER "RENAME name TO other;" MAP BEGIN_COMMIT);
    probe_start_acquire(p, &id, 1);
    probe_run_until_blocked(p, 1);
    catalog_run("COMMIT");
    assert_int_equal(probe_next(p), PROBE_ACQUIRED);
    assert_string_equal(p->row.maps->all[0].def->fields[1]->sql_column, "other");
}

TEST_WITH(the_session_has_fixed_settings_only_with_mappings, catalog_reset, NULL)
{
    catalog_run("CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS"
                " $$ BEGIN RAISE USING CONSTRAINT = to_timestamp(0); END $$;"
                "CREATE TRIGGER f BEFORE INSERT ON wb.entry EXECUTE FUNCTION f()");
    catalog_acquire();
    send_batch(&catalog_flusher);
    probe_assert_failed(&catalog_flusher, FLUSH_ERROR_ROW, "01.01.1970 09:00:00 JST");
    catalog_run(MAP);
    catalog_acquire();
    send_batch(&catalog_flusher);
    probe_assert_failed(&catalog_flusher, FLUSH_ERROR_ROW, "1970-01-01 00:00:00+00");
}

static void run_program(const char *const argv[])
{
    int status = -1;
    assert_true(waitpid(pg_test_server_spawn(&server, argv), &status, 0) > 0);
    assert_int_equal(status, 0);
}

TEST_WITH(mappings_survive_dump_and_restore, catalog_reset, NULL)
{
    catalog_run(ALTER "DROP name;" MAP);
    uint64_t generation = catalog_acquire()->generation;
    run_program((const char *[]){"pg_dump", "-Fc", "--no-sync", "-f", "dump", server.dsn, NULL});
    catalog_run("DROP SCHEMA wb, public CASCADE; CREATE SCHEMA public");
    run_program((const char *[]){"pg_restore", "-1", "-d", server.dsn, "dump", NULL});
    const struct maps *maps = catalog_acquire();
    assert_true(maps->generation == generation);
    assert_null(maps->all[0].def->broken);
    assert_int_equal(maps->all[0].def->fields[1]->number, 2);
    catalog_run("INSERT INTO users VALUES (1)");
    assert_string_equal(catalog_reported(), "* u:1 ");
    catalog_run(ALTER "RENAME n TO m");
    assert_false(catalog_acquire()->all[0].def->fields[1]->has_number); /* 3 is another column now */
}

TEST_WITH(a_table_that_was_cloned_by_a_dump_gets_triggers_of_its_own, catalog_reset, NULL)
{
    catalog_run("CREATE SCHEMA one; CREATE TABLE one.t (id int PRIMARY KEY) PARTITION BY RANGE (id);"
                "CREATE TABLE one.part PARTITION OF one.t DEFAULT; GRANT USAGE ON SCHEMA one TO nodes;"
                "GRANT ALL ON one.t TO nodes; SELECT wb.map('a:<id>', 'one.t', '{}')");
    run_program((const char *[]){"pg_dump", "-Fc", "--no-sync", "-n", "one", "-f", "dump", server.dsn, NULL});
    catalog_run("ALTER SCHEMA one RENAME TO two");
    catalog_expect("SELECT wb.map('b:<id>', 'two.t', '{}')", "triggers of another mapping");
    run_program((const char *[]){"pg_restore", "-1", "-d", server.dsn, "dump", NULL});
    catalog_run("SELECT wb.map('b:<id>', 'two.t', '{}')");
    catalog_reported();
    catalog_run("INSERT INTO one.t VALUES (1); INSERT INTO two.t VALUES (2)");
    assert_string_equal(catalog_reported(), "a:1 b:2 ");
    catalog_run("DROP SCHEMA one, two CASCADE");
}

/* The batch has passed the fence before unmap commits, and gets the table afterwards. */
TEST_WITH(the_check_of_a_table_without_triggers_notices_unmap, catalog_reset, NULL)
{
    catalog_run("SELECT wb.map('u:<id>', 'users', '{*}', watch => false)");
    const struct map *users = &catalog_acquire()->all[0];
    catalog_run(check_altered_sql(users, users->def->facts, false));
    catalog_run("SELECT wb.unmap('u:<id>')");
    catalog_expect(check_altered_sql(users, users->def->facts, false), "WB004");
}

TEST_WITH(a_move_takes_the_value_that_a_running_batch_writes, catalog_reset, NULL)
{
    PGconn *admin = PQconnectdb(server.dsn);
    catalog_run("INSERT INTO wb.entry VALUES ('u:1', 'old', 1), ('u:2', 'old', 1);"
                "ALTER FUNCTION wb.map RESET lock_timeout");
    catalog_run("BEGIN; UPDATE wb.entry SET value = 'new'; DELETE FROM wb.entry WHERE key = 'u:2'");
    assert_true(PQsendQuery(admin, "SELECT wb.map('u:<id>', 'users', value => 'name', moves => true)"));
    probe_run_until_blocked(&catalog_flusher, 1);
    catalog_run("COMMIT");
    for (PGresult *result; (result = PQgetResult(admin)) != NULL; PQclear(result)) {
        assert_string_equal(PQresultErrorMessage(result), "");
    }
    PQfinish(admin);
    catalog_run("ALTER FUNCTION wb.map SET lock_timeout = '2s'");
    assert_text("SELECT string_agg(id || name, ' ') FROM users", "1new");
}

#define ODD        "W\"'%s\\ $$ $body$"
#define ODD_QUOTED "\"W\"\"'%s\\ $$ $body$\""

TEST_WITH(odd_names_stay_names, catalog_reset, NULL)
{
    struct probe p;
    struct flush_identity id = probe_cluster(1, 0, 0);
    probe_open_schema(&p, server.dsn, 0, NULL, ODD);
    probe_claim(&p, &id, FLUSH_DB_EMPTY, NULL);
    assert_int_equal(probe_next(&p), PROBE_CLAIMED);
    catalog_run("SELECT setval($q$" ODD_QUOTED ".change_lease$q$, -1); SET standard_conforming_strings = off;"
                "LISTEN \"wbcache_W\"\"'%s\\ $$ $body$\";"
                "CREATE TABLE " ODD_QUOTED " (" ODD_QUOTED " text PRIMARY KEY,"
                " \"select\" int, \"a=b\" int, \"*\" int, \"NULL\" int, \"{,\\\"\" }\" int);"
                "INSERT INTO " ODD_QUOTED ".entry VALUES ('%s''k''', NULL, 1, NULL, '{\"select\":1}');"
                "SELECT " ODD_QUOTED ".map($q$%s'<" ODD ">$q$, $q$" ODD_QUOTED "$q$, '{*}', moves => true)");
    assert_string_equal(catalog_reported(), "%s'k' * ");
    catalog_run("UPDATE " ODD_QUOTED " SET \"select\" = 1; SELECT " ODD_QUOTED ".check_maps()");
    assert_string_equal(catalog_reported(), "");
    probe_acquire(&p, &id, 1);
    const struct map *map = &p.row.maps->all[0];
    uint64_t hash = map->hash;
    assert_string_equal(map->def->fields[0]->name, ODD);
    assert_string_equal(map->def->fields[0]->sql_column, ODD_QUOTED);
    assert_string_equal(map->def->fields[1]->sql_column, "\"select\"");
    catalog_run(map->def->sql_call);
    probe_acquire(&p, &id, 1);
    assert_true(p.row.maps->all[0].hash == hash);
    probe_close(&p);
}

int main(void)
{
    return test_run_all(catalog_start, catalog_stop);
}
