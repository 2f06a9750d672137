/* Test the table of flush_error.c against a real server: create each cause, check the class, SQLSTATE and
 * message that a flusher reports, remove the cause, and check that the same flusher continues. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "flush/flush_error.h"
#include "flush/pg/test/flusher_probe.h"
#include "flush/pg/test/test_database.h"
#include "proto/base/alloc.h"
#include "proto/test/test.h"

static const struct flush_identity id = {.cluster_id = {1}, .group_count = 3};

/* Open a flusher as the role `careful`, which owns the schema but is no superuser, so that rights and
 * limits apply to it. */
static void open_as_careful(struct probe *p, const struct pg_limits *limits)
{
    char dsn[256];
    snprintf(dsn, sizeof dsn, "%s user=careful password=right", server.dsn);
    execute("DROP SCHEMA IF EXISTS wb CASCADE; CREATE SCHEMA wb AUTHORIZATION careful");
    probe_open(p, dsn, 0, NULL); /* a short statement_timeout could end the creation of the schema */
    probe_claim(p, &id, FLUSH_DB_EMPTY, NULL);
    assert_int_equal(probe_next(p), PROBE_CLAIMED);
    probe_close(p);
    probe_open(p, dsn, 0, limits);
    probe_acquire(p, &id, 1);
}

/* Send the rows "k" -> "v" and "l" -> "w". */
static void send_two(struct probe *p, uint64_t batch, uint64_t predecessor)
{
    struct flush_row rows[] = {probe_row("k", "v", batch), probe_row("l", "w", batch)};
    probe_send(p, batch, predecessor, rows, 2);
}

static void assert_failed(
    struct probe *p, enum flush_error_class class, const char *sqlstate, const char *message)
{
    assert_int_equal(probe_next(p), PROBE_FAILED);
    if (p->error.class != class || strcmp(p->error.sqlstate, sqlstate) != 0 ||
        strstr(p->error.message, message) == NULL) {
        fail_msg("%s %s: %s", flush_error_class_name(p->error.class), p->error.sqlstate, p->error.message);
    }
}

/* Check that the failed batch has written nothing, and that the same flusher writes the next one. */
static void continue_after_error(struct probe *p, uint64_t batch, uint64_t predecessor)
{
    probe_start_acquire(p, &id, 1);
    if (probe_next(p) != PROBE_ACQUIRED) {
        fail_msg("%s %s: %s", flush_error_class_name(p->error.class), p->error.sqlstate, p->error.message);
    }
    assert_true(p->row.last_batch == predecessor);
    send_two(p, batch, predecessor);
    probe_assert_committed(p, batch);
    char sql[128];
    snprintf(
        sql, sizeof sql, "SELECT count(*) FROM wb.entry WHERE version = %llu", (unsigned long long)batch);
    assert_int_equal(number(sql), 2);
}

/* ---- errors that SQL can cause ---- */

#define TRIGGER(body)                                                                                        \
    "CREATE FUNCTION wb.t() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN " body " RETURN NEW; END $$;"       \
    "CREATE TRIGGER t BEFORE INSERT OR UPDATE ON wb.entry FOR EACH ROW EXECUTE FUNCTION wb.t()"
#define RAISE(code)  TRIGGER("RAISE EXCEPTION USING ERRCODE = '" code "', MESSAGE = 'made for the test';")
#define DROP_TRIGGER "DROP FUNCTION wb.t() CASCADE"

#define VIOLATES(what) "a row violates a constraint (" what ")"
#define LEFT_OUT       "the message is left out"

static const struct {
    const char *name, *make, *unmake;
    enum flush_error_class class;
    const char *sqlstate, *message;
} causes[] = {
    /* ROW */
    {"check", "ALTER TABLE wb.entry ADD CONSTRAINT c CHECK (value <> 'w')",
        "ALTER TABLE wb.entry DROP CONSTRAINT c", FLUSH_ERROR_ROW, "23514", VIOLATES("constraint \"c\"")},
    {"not null", "ALTER TABLE wb.entry ADD COLUMN more int NOT NULL", "ALTER TABLE wb.entry DROP COLUMN more",
        FLUSH_ERROR_ROW, "23502", VIOLATES("column \"more\"")},
    {"foreign key",
        "CREATE TABLE wb.owner (value bytea PRIMARY KEY); ALTER TABLE wb.entry ADD CONSTRAINT c"
        " FOREIGN KEY (value) REFERENCES wb.owner; GRANT SELECT ON wb.owner TO careful",
        "ALTER TABLE wb.entry DROP CONSTRAINT c", FLUSH_ERROR_ROW, "23503", VIOLATES("constraint \"c\"")},
    {"unique", "CREATE UNIQUE INDEX u ON wb.entry (length(key))", "DROP INDEX wb.u", FLUSH_ERROR_ROW, "23505",
        VIOLATES("constraint \"u\"")},
    {"exclusion", "ALTER TABLE wb.entry ADD CONSTRAINT c EXCLUDE (length(key) WITH =)",
        "ALTER TABLE wb.entry DROP CONSTRAINT c", FLUSH_ERROR_ROW, "23P01", VIOLATES("constraint \"c\"")},
    {"deferred",
        "ALTER TABLE wb.entry ADD CONSTRAINT c UNIQUE (expires_at) DEFERRABLE INITIALLY DEFERRED;"
        "CREATE FUNCTION wb.t() RETURNS trigger LANGUAGE plpgsql AS"
        " $$ BEGIN NEW.expires_at := 'infinity'; RETURN NEW; END $$;"
        "CREATE TRIGGER t BEFORE INSERT ON wb.entry FOR EACH ROW EXECUTE FUNCTION wb.t()",
        "ALTER TABLE wb.entry DROP CONSTRAINT c;" DROP_TRIGGER, FLUSH_ERROR_ROW, "23505",
        VIOLATES("constraint \"c\"")},
    {"out of range",
        "ALTER TABLE wb.entry ADD COLUMN n smallint GENERATED ALWAYS AS (length(value) * 40000) STORED",
        "ALTER TABLE wb.entry DROP COLUMN n", FLUSH_ERROR_ROW, "22003", "a value does not fit its type"},
    {"no text",
        "ALTER TABLE wb.entry ADD COLUMN n int GENERATED ALWAYS AS (encode(value, 'escape')::int) STORED",
        "ALTER TABLE wb.entry DROP COLUMN n", FLUSH_ERROR_ROW, "22P02", "a value does not fit its type"},
    {"raised", TRIGGER("RAISE EXCEPTION 'no % here', encode(NEW.key, 'escape');"), DROP_TRIGGER,
        FLUSH_ERROR_ROW, "P0001", LEFT_OUT},
    {"too many rows", TRIGGER("NEW.version := (SELECT g FROM generate_series(1, 2) AS g);"), DROP_TRIGGER,
        FLUSH_ERROR_ROW, "21000", LEFT_OUT},
    {"no case", TRIGGER("CASE NEW.value WHEN 'x' THEN NULL; END CASE;"), DROP_TRIGGER, FLUSH_ERROR_ROW,
        "20000", LEFT_OUT},
    {"no return",
        "CREATE FUNCTION wb.t() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NULL; END $$;"
        "CREATE TRIGGER t BEFORE INSERT OR UPDATE ON wb.entry FOR EACH ROW EXECUTE FUNCTION wb.t()",
        DROP_TRIGGER, FLUSH_ERROR_ROW, "2F005", LEFT_OUT},
    {"trigger that commits", TRIGGER("COMMIT;"), DROP_TRIGGER, FLUSH_ERROR_ROW, "2D000", LEFT_OUT},
    {"too big for an index",
        TRIGGER("NEW.value := (SELECT string_agg(sha512(g::text::bytea), '') FROM generate_series(1, 300)"
                " AS g);") "; CREATE INDEX big ON wb.entry (value)",
        "DROP INDEX wb.big;" DROP_TRIGGER "; TRUNCATE wb.entry", FLUSH_ERROR_ROW, "54000", LEFT_OUT},
    /* TRANSIENT */
    {"in use", TRIGGER("TRUNCATE wb.entry;"), DROP_TRIGGER, FLUSH_ERROR_TRANSIENT, "55006", "active queries"},
    {"statement timeout", TRIGGER("PERFORM pg_sleep(30);"), DROP_TRIGGER, FLUSH_ERROR_TRANSIENT, "57014",
        "canceling statement due to statement timeout"},
    /* HALT */
    {"permission", "REVOKE ALL ON wb.entry FROM careful; ALTER TABLE wb.entry OWNER TO postgres",
        "ALTER TABLE wb.entry OWNER TO careful; GRANT ALL ON wb.entry TO careful", FLUSH_ERROR_HALT, "42501",
        "permission denied for table entry"},
    {"no table", "ALTER TABLE wb.entry RENAME TO away", "ALTER TABLE wb.away RENAME TO entry",
        FLUSH_ERROR_HALT, "42P01", "relation \"wb.entry\" does not exist"},
    {"no column", "ALTER TABLE wb.entry RENAME COLUMN expires_at TO away",
        "ALTER TABLE wb.entry RENAME COLUMN away TO expires_at", FLUSH_ERROR_HALT, "42703",
        "column \"expires_at\""},
    {"no function", "ALTER FUNCTION wb.flush_advance RENAME TO away",
        "ALTER FUNCTION wb.away RENAME TO flush_advance", FLUSH_ERROR_HALT, "42883",
        "function wb.flush_advance"},
    {"no such function in a trigger", TRIGGER("PERFORM nothing_of_that_name();"), DROP_TRIGGER,
        FLUSH_ERROR_HALT, "42883", "nothing_of_that_name"},
    {"not supported", RAISE("0A000"), DROP_TRIGGER, FLUSH_ERROR_HALT, "0A000", LEFT_OUT},
    {"corrupted", RAISE("XX001"), DROP_TRIGGER, FLUSH_ERROR_HALT, "XX001", LEFT_OUT},
    /* OUTAGE */
    {"no room for a temporary file",
        TRIGGER("PERFORM FROM generate_series(1, 1000000);") "; ALTER FUNCTION wb.t SET temp_file_limit = 0"
                                                             " SECURITY DEFINER",
        DROP_TRIGGER, FLUSH_ERROR_OUTAGE, "53400", "temp_file_limit"},
    /* ROW, since a trigger has only chosen the code */
    {"serialization, as raised", RAISE("40001"), DROP_TRIGGER, FLUSH_ERROR_ROW, "P0001", "SQLSTATE 40001"},
    {"disk full, as raised", RAISE("53100"), DROP_TRIGGER, FLUSH_ERROR_ROW, "P0001", LEFT_OUT},
    /* ROW, since they are not known to be anything else */
    {"an unknown code", RAISE("ZZ123"), DROP_TRIGGER, FLUSH_ERROR_ROW, "ZZ123", LEFT_OUT},
    {"an extension's error", RAISE("XX000"), DROP_TRIGGER, FLUSH_ERROR_ROW, "XX000", LEFT_OUT},
    {"unknown in its class", RAISE("53999"), DROP_TRIGGER, FLUSH_ERROR_ROW, "53999", LEFT_OUT},
};

TEST(refused_statements_have_the_right_class_and_message)
{
    const struct pg_limits limits = {.statement_timeout_ms = 3000};
    for (size_t i = 0; i < sizeof causes / sizeof causes[0]; i++) {
        struct probe p;
        print_message("    %s\n", causes[i].name);
        open_as_careful(&p, strcmp(causes[i].name, "statement timeout") == 0 ? &limits : NULL);
        execute(causes[i].make);
        send_two(&p, 2, 0);
        assert_failed(&p, causes[i].class, causes[i].sqlstate, causes[i].message);
        assert_memory_equal(p.error.message, "batch 2: ", 9);
        assert_int_equal(number("SELECT max(last_batch) FROM wb.flush_state"), 0);
        execute(causes[i].unmake);
        continue_after_error(&p, 3, 0);
        probe_close(&p);
    }
}

/* ---- locks ---- */

TEST(a_lock_held_by_others_is_a_transient_error)
{
    const struct pg_limits limits = {.lock_timeout_ms = 100};
    struct probe p;
    open_as_careful(&p, &limits);
    PGconn *holder = PQconnectdb(server.dsn);
    PQclear(PQexec(holder, "BEGIN; LOCK TABLE wb.entry IN SHARE MODE"));
    send_two(&p, 2, 0);
    assert_failed(&p, FLUSH_ERROR_TRANSIENT, "55P03", "canceling statement due to lock timeout");
    PQfinish(holder);
    continue_after_error(&p, 3, 0);
    probe_close(&p);
}

/* The other session holds "l" and wants "k", which the flush holds while it waits for "l". */
TEST(a_deadlock_is_a_transient_error)
{
    struct probe p;
    open_as_careful(&p, NULL);
    send_two(&p, 2, 0);
    probe_assert_committed(&p, 2);
    execute("ALTER ROLE careful SET deadlock_timeout = '2s'"); /* the shorter one becomes the victim */
    probe_acquire(&p, &id, 1);
    PGconn *other = PQconnectdb(server.dsn);
    PQclear(
        PQexec(other, "SET deadlock_timeout = '1h'; BEGIN; UPDATE wb.entry SET version = 1 WHERE key = 'l'"));
    send_two(&p, 3, 2);
    probe_run_until_blocked(&p, 1);
    assert_int_equal(PQsendQuery(other, "UPDATE wb.entry SET version = 1 WHERE key = 'k'"), 1);
    enum probe_event event = probe_next(&p);
    if (event == PROBE_FAILED && strcmp(p.error.sqlstate, "40P01") != 0) {
        fail_msg("%s: %s", p.error.sqlstate, p.error.message);
    }
    assert_int_equal(event, PROBE_FAILED);
    assert_int_equal(p.error.class, FLUSH_ERROR_TRANSIENT);
    assert_non_null(strstr(p.error.message, "deadlock detected"));
    PQfinish(other);
    continue_after_error(&p, 4, 2);
    probe_close(&p);
    execute("ALTER ROLE careful RESET deadlock_timeout");
}

/* ---- the server ---- */

TEST(a_shutdown_during_a_batch_is_an_outage)
{
    for (int immediate = 0; immediate <= 1; immediate++) {
        struct probe p;
        open_as_careful(&p, NULL);
        /* A lock would not do: the server could end its holder before our backend, which could then
         * commit. */
        execute(TRIGGER("PERFORM pg_sleep(30);"));
        send_two(&p, 2, 0);
        while (number("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'") < 1) {
            probe_turn(&p);
        }
        if (immediate) {
            pg_test_server_kill(&server);
            assert_int_equal(probe_next(&p), PROBE_FAILED); /* with or without a FATAL message */
            assert_int_equal(p.error.class, FLUSH_ERROR_OUTAGE);
        } else {
            pg_test_server_stop(&server);
            assert_failed(
                &p, FLUSH_ERROR_OUTAGE, "57P01", "terminating connection due to administrator command");
        }
        probe_start_acquire(&p, &id, 1);
        assert_failed(&p, FLUSH_ERROR_OUTAGE, "", "cannot connect to the database");
        assert_int_equal(pg_test_server_restart(&server), 0);
        execute(DROP_TRIGGER);
        continue_after_error(&p, 3, 0);
        probe_close(&p);
    }
}

/* The setting changes while the session is open: a flusher checks it only when it inspects, claims or
 * acquires. */
TEST(a_server_that_becomes_read_only_is_an_outage)
{
    struct probe p;
    open_as_careful(&p, NULL);
    execute("ALTER SYSTEM SET default_transaction_read_only = on");
    execute("SELECT pg_reload_conf()");
    uint64_t last = 0;
    enum probe_event event;
    do { /* until the backend has reloaded the configuration */
        send_two(&p, last + 1, last);
        event = probe_next(&p);
        last += event == PROBE_COMMITTED;
        assert_true(last < 1000000);
    } while (event == PROBE_COMMITTED);
    p.seen--;
    assert_failed(&p, FLUSH_ERROR_OUTAGE, "25006", "in a read-only transaction");
    probe_start_acquire(&p, &id, 1);
    probe_assert_failed(&p, FLUSH_ERROR_OUTAGE, "read-only");
    execute("ALTER SYSTEM RESET default_transaction_read_only");
    execute("SELECT pg_reload_conf()");
    do { /* likewise */
        probe_start_acquire(&p, &id, 1);
    } while (probe_next(&p) != PROBE_ACQUIRED);
    p.events = p.seen = 0;
    continue_after_error(&p, last + 1, last);
    probe_close(&p);
}

TEST(a_server_without_a_free_connection_is_an_outage)
{
    struct probe p;
    open_as_careful(&p, NULL);
    probe_disconnect(&p);
    execute("ALTER ROLE careful CONNECTION LIMIT 0");
    probe_start_acquire(&p, &id, 1);
    assert_failed(&p, FLUSH_ERROR_OUTAGE, "53300", "too many connections for role \"careful\"");
    execute("ALTER ROLE careful CONNECTION LIMIT -1");
    continue_after_error(&p, 2, 0);
    probe_close(&p);
}

/* Uses a tablespace on a file system of 4 MB, which needs the right to mount one. */
TEST(a_full_disk_is_an_outage)
{
    struct probe p;
    char dir[128], sql[512], owner[64];
    snprintf(dir, sizeof dir, "%s/small", server.dir);
    struct stat of_server;
    assert_int_equal(stat(server.dir, &of_server), 0);
    assert_int_equal(mkdir(dir, 0700), 0);
    snprintf(owner, sizeof owner, "size=4m,mode=0700,uid=%u,gid=%u", (unsigned)of_server.st_uid,
        (unsigned)of_server.st_gid);
    if (mount("none", dir, "tmpfs", 0, owner) != 0) {
        print_message("skipped: this user may not mount a small file system\n");
        rmdir(dir);
        skip();
    }
    open_as_careful(&p, NULL);
    snprintf(sql, sizeof sql, "CREATE TABLESPACE small LOCATION '%s'", dir);
    execute(sql);
    execute("GRANT CREATE ON TABLESPACE small TO careful");
    execute(
        "ALTER TABLE wb.entry SET TABLESPACE small; ALTER TABLE wb.entry ALTER value SET STORAGE EXTERNAL");
    uint8_t *value = xcalloc(1, LIMIT_VALUE_BYTES);
    struct flush_row rows[8];
    static const char *const keys[] = {"a", "b", "c", "d", "e", "f", "g", "h"};
    for (int i = 0; i < 8; i++) {
        rows[i] = probe_row(keys[i], "", 1);
        rows[i].value = bytes_of(value, LIMIT_VALUE_BYTES);
    }
    probe_send(&p, 2, 0, rows, 8);
    assert_failed(&p, FLUSH_ERROR_OUTAGE, "53100", "No space left on device");
    assert_int_equal(mount("none", dir, "tmpfs", MS_REMOUNT, "size=64m"), 0); /* the operator enlarges it */
    continue_after_error(&p, 3, 0);
    probe_close(&p);
    free(value);
    execute("DROP SCHEMA wb CASCADE");
    execute("CHECKPOINT");
    execute("DROP TABLESPACE small");
    assert_int_equal(umount(dir), 0);
    assert_int_equal(rmdir(dir), 0);
}

/* ---- authentication ---- */

static void write_hba(const char *text)
{
    char path[128];
    snprintf(path, sizeof path, "%s/data/pg_hba.conf", server.dir);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    fputs(text, file);
    assert_int_equal(fclose(file), 0);
    execute("SELECT pg_reload_conf()");
}

TEST(a_wrong_password_needs_an_operator)
{
    struct probe p, q;
    char dsn[256];
    open_as_careful(&p, NULL);
    probe_disconnect(&p);
    execute("ALTER ROLE postgres SET password_encryption = 'scram-sha-256'"); /* the default from 14 on */
    write_hba("local all careful scram-sha-256\nlocal all all trust\n");
    snprintf(dsn, sizeof dsn, "%s user=careful password=wrong", server.dsn);
    probe_open(&q, dsn, 0, NULL);
    do { /* until the server has reloaded the file */
        probe_start_acquire(&q, &id, 1);
    } while (probe_next(&q) != PROBE_FAILED);
    q.seen--;
    assert_failed(&q, FLUSH_ERROR_HALT, "28P01", "password authentication failed for user \"careful\"");
    execute("ALTER ROLE careful PASSWORD 'wrong'");
    continue_after_error(&q, 2, 0);
    probe_close(&q);
    execute("ALTER ROLE careful PASSWORD 'right'");
    continue_after_error(&p, 3, 2);
    probe_disconnect(&p);
    write_hba("local all careful reject\nlocal all all trust\n");
    do {
        probe_start_acquire(&p, &id, 1);
    } while (probe_next(&p) != PROBE_FAILED);
    p.seen--;
    assert_failed(&p, FLUSH_ERROR_HALT, "28000", "pg_hba.conf rejects connection");
    write_hba("local all all trust\n");
    do {
        probe_start_acquire(&p, &id, 1);
    } while (probe_next(&p) != PROBE_ACQUIRED);
    continue_after_error(&p, 4, 3);
    probe_close(&p);
}

TEST(a_missing_database_needs_an_operator)
{
    struct probe p;
    char dsn[256];
    snprintf(dsn, sizeof dsn, "%s dbname=nosuch", server.dsn);
    probe_open(&p, dsn, 0, NULL);
    probe_inspect(&p, &id);
    assert_failed(&p, FLUSH_ERROR_HALT, "3D000", "database \"nosuch\" does not exist");
    execute("CREATE DATABASE nosuch");
    probe_claim(&p, &id, FLUSH_DB_EMPTY, NULL);
    assert_int_equal(probe_next(&p), PROBE_CLAIMED);
    probe_close(&p);
    execute("DROP DATABASE nosuch WITH (FORCE)");
}

static int start(void **state)
{
    if (pg_test_server_start(&server) != 0) {
        return -1;
    }
    execute("CREATE ROLE careful LOGIN PASSWORD 'right'");
    return 0;
}

static int stop(void **state)
{
    char dir[128];
    snprintf(dir, sizeof dir, "%s/small", server.dir);
    pg_test_server_kill(&server);
    umount(dir); /* if its test has failed */
    pg_test_server_destroy(&server);
    return 0;
}

int main(void)
{
    return test_run_all(start, stop);
}
