/* Questions about changes, through a loader, to a real server. An answer is written as a transcript: "*" for
 * `missed`, then each key, or "*ID" for a whole table. Notified ones have a "!" before them. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/load/pg_loader.h"
#include "flush/pg/test/pg_proxy.h"
#include "flush/pg/test/test_database.h"
#include "flush/schema.h"
#include "proto/base/buf.h"
#include "proto/test/test.h"

enum { OPEN_MAX = 16, ROWS_MAX = 20000, ALWAYS_MS = 1, RARELY_MS = 10 * 60 * 1000 };

struct asker {
    uv_loop_t loop;
    struct pg_loader *loader;
    struct changes_question question; /* `seen` is what the last answer called `ended` */
    uint64_t open[OPEN_MAX];
    bool answered, failed, notified, close_in_event;
    struct changes_answer answer; /* without its arrays */
    struct buf transcript;
};

static struct asker asker;

static void describe(struct buf *out, const char *mark, const struct change *changes, uint32_t n)
{
    for (const struct change *c = changes; n > 0; c++, n--) {
        buf_printf(out, "%s", mark);
        if (c->key.data == NULL) {
            buf_printf(out, "*%" PRIu64, c->map_id);
        } else {
            buf_append(out, c->key.data, c->key.len);
        }
        buf_append_u8(out, ' ');
    }
}

static void on_loaded(void *data, uint64_t token, const struct load_result *result)
{
    struct asker *a = data;
    a->answer = *result->changes;
    buf_printf(&a->transcript, "%s", a->answer.missed ? "* " : "");
    describe(&a->transcript, "!", a->answer.notified, a->answer.n_notified);
    describe(&a->transcript, "", a->answer.recorded, a->answer.n_recorded);
    assert_in_range(a->answer.ended.n_open, 0, OPEN_MAX);
    for (uint32_t i = 0; i < a->answer.ended.n_open; i++) {
        a->open[i] = a->answer.ended.open[i];
    }
    a->question.seen = a->answer.ended;
    a->question.seen.open = a->open;
    a->answered = true;
    if (a->close_in_event) {
        pg_loader_close(a->loader, NULL, NULL);
        a->loader = NULL;
    }
}

static void on_failed(void *data, uint64_t token, const struct flush_error *error)
{
    struct asker *a = data;
    buf_printf(&a->transcript, "failed: %s", error->sqlstate);
    a->answered = a->failed = true;
}

static void on_notified(void *data)
{
    ((struct asker *)data)->notified = true;
}

static void open_asker(const char *dsn, const char *schema, struct pg_watcher_config watch)
{
    static const struct loader_events events = {
        .loaded = on_loaded, .load_failed = on_failed, .changes_notified = on_notified};
    asker = (struct asker){.question = {.rows_max = ROWS_MAX}};
    assert_int_equal(uv_loop_init(&asker.loop), 0);
    const struct pg_loader_config config = {
        .dsn = dsn, .schema = schema, .node_id = 1, .backoff_min_ms = 1, .backoff_max_ms = 5, .watch = watch};
    asker.loader = pg_loader_create(&asker.loop, &config, &events, &asker);
}

static int close_asker(void **state)
{
    if (asker.loader != NULL) {
        pg_loader_close(asker.loader, NULL, NULL);
    }
    uv_run(&asker.loop, UV_RUN_DEFAULT);
    assert_int_equal(uv_loop_close(&asker.loop), 0);
    buf_deinit(&asker.transcript);
    return 0;
}

static const char *ask(void)
{
    buf_clear(&asker.transcript);
    asker.answered = asker.failed = false;
    pg_loader_ops.read_changes(asker.loader, 1, &asker.question);
    while (!asker.answered) {
        uv_run(&asker.loop, UV_RUN_ONCE);
    }
    buf_append_u8(&asker.transcript, '\0');
    return (const char *)asker.transcript.data;
}

static const char *ask_until_answered(void)
{
    while (ask(), asker.failed) {
    }
    return (const char *)asker.transcript.data;
}

/* Returns the epoch. */
static uint64_t ask_until_recorded(void)
{
    for (int i = 0; ask_until_answered(), asker.answer.epoch == 0; i++) {
        assert_in_range(i, 0, 3);
    }
    return asker.answer.epoch;
}

static void changes(const char *sql, const char *transcript)
{
    execute(sql);
    assert_string_equal(ask(), transcript);
}

/* A notification reaches the listener a little after the COMMIT has returned. */
static void notifies(const char *sql, const char *transcript)
{
    asker.notified = false;
    execute(sql);
    while (!asker.notified) {
        uv_run(&asker.loop, UV_RUN_ONCE);
    }
    assert_string_equal(ask(), transcript);
}

static void run(PGconn *conn, const char *sql)
{
    PQclear(PQexec(conn, sql));
    assert_string_equal(PQerrorMessage(conn), "");
}

static void run_schema_sql(char *sql)
{
    execute(sql);
    free(sql);
}

static void create_schema(const char *schema, int version)
{
    execute("DROP SCHEMA IF EXISTS wb CASCADE; DROP TABLE IF EXISTS t");
    for (int to = SCHEMA_VERSION_BASE; to <= version; to++) {
        run_schema_sql(schema_step_sql(to, schema));
    }
}

#define MAP_T      "CREATE TABLE t (id int PRIMARY KEY, n int); SELECT wb.map('t:<id>', 't', '{n}');"
#define ENTRY(key) "INSERT INTO wb.entry VALUES ('" key "', '', 1);"

/* Table entry and table t are recorded. Each question renews and trims. */
static int start_recording(void **state)
{
    execute("DROP SCHEMA IF EXISTS wb CASCADE; DROP TABLE IF EXISTS t; CREATE SCHEMA wb");
    run_schema_sql(schema_create_sql("wb"));
    execute(MAP_T "SELECT wb.watch(true)");
    open_asker(server.dsn, NULL, (struct pg_watcher_config){.watches = true, .check_ms = ALWAYS_MS});
    ask_until_recorded();
    return 0;
}

#define RECORD_TEST(name) TEST_WITH(name, start_recording, close_asker)

/* ---- The record ---- */

RECORD_TEST(each_committed_change_of_others_is_reported_once)
{
    changes(ENTRY("a") "INSERT INTO t VALUES (1), (2)", "a t:1 t:2 ");
    assert_string_equal(ask(), "");
    changes("UPDATE wb.entry SET key = 'b'; DELETE FROM t WHERE id = 2", "a b t:2 ");
    changes("BEGIN; DELETE FROM t; ROLLBACK; SET wbcache.flushing = on; DELETE FROM t", "");
    changes("BEGIN; SAVEPOINT s; " ENTRY("c") "ROLLBACK TO s; SAVEPOINT s; " ENTRY("d") "COMMIT", "d ");
    changes(ENTRY("") "INSERT INTO wb.entry VALUES (repeat('x', 1025)::bytea, '', 1)", " ");
    changes("TRUNCATE wb.entry", "*0 ");
    assert_false(asker.notified);
}

RECORD_TEST(transactions_are_reported_in_whatever_order_they_commit)
{
    PGconn *early = PQconnectdb(server.dsn), *prepared = PQconnectdb(server.dsn);
    run(early, "BEGIN;" ENTRY("early"));
    run(prepared, "BEGIN; INSERT INTO t VALUES (1); PREPARE TRANSACTION 'p'");
    changes(ENTRY("late"), "late ");
    assert_int_equal(asker.answer.ended.n_open, 2);
    changes("COMMIT PREPARED 'p'", "t:1 ");
    run(early, "COMMIT");
    changes(ENTRY("last"), "early last ");
    PQfinish(early);
    PQfinish(prepared);
}

RECORD_TEST(a_large_transaction_reports_its_table_and_the_next_one_its_keys)
{
    PGconn *conn = PQconnectdb(server.dsn);
    run(conn, "BEGIN; SAVEPOINT s; INSERT INTO t SELECT generate_series(1, 20000); ROLLBACK TO s;"
              "INSERT INTO t SELECT generate_series(1, 30000);" ENTRY("a") "COMMIT");
    char *end = query("SELECT 't:10000 *' || id || ' a ' FROM wb.mapping");
    assert_string_equal(strstr(ask(), "t:10000 "), end);
    assert_int_equal(asker.answer.n_recorded, 10002);
    free(end);
    run(conn, "DELETE FROM t WHERE id < 4");
    asker.question.rows_max = 2;
    assert_string_equal(ask(), "t:1 t:2 ");
    PQfinish(conn);
}

RECORD_TEST(a_broken_connection_loses_nothing)
{
    uint64_t epoch = asker.answer.epoch;
    assert_int_equal(end_backends("wbcache node=1 watch loads"), 1);
    execute(ENTRY("a"));
    assert_string_equal(ask_until_answered(), "a ");
    assert_int_equal(asker.answer.epoch, epoch);
}

RECORD_TEST(a_restart_a_crash_and_an_emptied_record_begin_an_epoch)
{
    for (int i = 0; i < 3; i++) {
        uint64_t epoch = asker.answer.epoch;
        if (i == 2) {
            execute("TRUNCATE wb.change");
        } else {
            (i == 0 ? pg_test_server_stop : pg_test_server_kill)(&server);
            assert_int_equal(pg_test_server_restart(&server), 0);
        }
        assert_int_not_equal(ask_until_recorded(), epoch);
        changes("INSERT INTO t VALUES (1); DELETE FROM t", "t:1 t:1 ");
    }
}

/* Let 31 s pass for the record, and have the node renew and trim. */
static void pass_a_round(void)
{
    execute("UPDATE wb.change_state SET recorded_until = recorded_until - 31");
    int64_t until = number("SELECT recorded_until FROM wb.change_state");
    while (ask(), asker.answer.ask_again || number("SELECT recorded_until FROM wb.change_state") == until) {
    }
}

RECORD_TEST(without_a_lease_nothing_is_recorded_and_the_gap_is_told)
{
    uint64_t epoch = asker.answer.epoch;
    execute("UPDATE wb.change_state SET recorded_until = 1; SELECT setval('wb.change_lease', 1)");
    PGconn *conn = PQconnectdb(server.dsn);
    run(conn, "BEGIN;" ENTRY("unrecorded"));
    execute("INSERT INTO t VALUES (1)");
    assert_int_equal(number("SELECT count(*) FROM wb.change"), 0);
    assert_int_not_equal(ask_until_recorded(), epoch);
    assert_int_equal(asker.answer.ended.n_open, 1);
    assert_true(asker.open[0] < asker.answer.complete_from);
    PQfinish(conn);
}

RECORD_TEST(rows_are_trimmed_after_two_rounds_but_not_past_an_open_transaction)
{
    execute("DO $$ BEGIN FOR i IN 0 .. 11 LOOP"
            " INSERT INTO t SELECT generate_series(i * 1000, i * 1000 + 999); COMMIT; END LOOP; END $$");
    PGconn *conn = PQconnectdb(server.dsn);
    run(conn, "BEGIN;" ENTRY("open"));
    execute(ENTRY("later"));
    pass_a_round();
    assert_int_equal(number("SELECT count(*) FROM wb.change"), 12001);
    pass_a_round();
    assert_int_equal(number("SELECT count(*) FROM wb.change"), 1);
    pass_a_round();
    assert_int_equal(asker.answer.complete_from, asker.open[0]);
    run(conn, "COMMIT");
    assert_string_equal(ask(), "open ");
    pass_a_round();
    pass_a_round();
    assert_int_equal(number("SELECT count(*) FROM wb.change"), 0);
    assert_int_equal(number("SELECT readable_from FROM wb.meta"), 8);
    PQfinish(conn);
}

RECORD_TEST(an_old_snapshot_does_not_hide_the_lease)
{
    PGconn *conn = PQconnectdb(server.dsn);
    execute("SELECT setval('wb.change_lease', 1)");
    run(conn, "BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT FROM t");
    ask_until_recorded();
    run(conn, ENTRY("a") "COMMIT");
    assert_string_equal(ask(), "a ");
    PQfinish(conn);
}

RECORD_TEST(an_error_fails_only_its_question)
{
    execute("ALTER TABLE wb.change RENAME xact TO other");
    execute("ALTER TABLE wb.change_state RENAME epoch TO other");
    assert_string_equal(ask(), "failed: 42703");
    execute("ALTER TABLE wb.change RENAME other TO xact; ALTER TABLE wb.change_state RENAME other TO epoch");
    changes(ENTRY("a"), "a ");
}

/* ---- Triggers ---- */

/* The loader looks at the triggers only if a millisecond has passed. */
static void ask_until(const bool *flag, bool value, const char *transcript)
{
    while (assert_false(asker.failed), ask(), *flag != value) {
    }
    assert_string_equal((const char *)asker.transcript.data, transcript);
}

RECORD_TEST(triggers_that_were_off_have_missed_changes)
{
    const struct change_triggers *t = &asker.answer.triggers;
    assert_true(t->on_entry && t->on_tables && !t->lacking && !t->outdated);
    execute("ALTER TABLE t DISABLE TRIGGER ALL");
    ask_until(&t->lacking, true, "");
    execute("ALTER TABLE t ENABLE TRIGGER ALL");
    ask_until(&t->lacking, false, "* ");
    execute("ALTER TABLE wb.entry DISABLE TRIGGER ALL");
    ask_until(&t->on_entry, false, "");
    execute("ALTER TABLE wb.entry ENABLE TRIGGER ALL");
    ask_until(&t->on_entry, true, "* ");
    execute("ALTER TABLE wb.entry DISABLE TRIGGER ALL; ALTER TABLE wb.entry ENABLE TRIGGER ALL");
    ask_until(&asker.answer.missed, true, "* ");
}

RECORD_TEST(a_writer_needs_no_right_and_keeps_its_session)
{
    execute("CREATE ROLE writer; GRANT ALL ON t TO writer; CREATE SEQUENCE s; GRANT ALL ON s TO writer");
    assert_text("SET ROLE writer; INSERT INTO t VALUES (nextval('s')); SELECT lastval()", "1");
    assert_string_equal(ask(), "t:1 ");
    execute("DROP SEQUENCE s; DROP OWNED BY writer; DROP ROLE writer");
}

/* The trigger functions run with the rights of the nodes' role. */
RECORD_TEST(a_type_of_another_table_gets_no_code_into_a_trigger_function)
{
    char *sql =
        query("SELECT format('CREATE TYPE odd AS (a int); CREATE TABLE other (id odd, n odd, key odd);"
              " CREATE FUNCTION run(odd) RETURNS bytea LANGUAGE sql"
              " AS ''SELECT nextval(''''runs'''')::text::bytea'';"
              " CREATE FUNCTION tell(odd) RETURNS text LANGUAGE sql AS ''SELECT run($1)::text'';"
              " CREATE CAST (odd AS bytea) WITH FUNCTION run AS IMPLICIT;"
              " CREATE CAST (odd AS text) WITH FUNCTION tell AS IMPLICIT;"
              " CREATE TRIGGER a AFTER INSERT ON other FOR EACH ROW EXECUTE FUNCTION %s;"
              " CREATE TRIGGER b AFTER INSERT ON other FOR EACH ROW EXECUTE FUNCTION wb.entry_changed()',"
              " wb.map_trigger_function(m)) FROM wb.mapping AS m");
    execute("CREATE SEQUENCE runs");
    run_schema_sql(sql);
    changes("INSERT INTO other VALUES ('(1)', '(2)', '(3)')", "* t:(1) ");
    assert_text("SELECT is_called FROM runs", "f");
    execute("DROP TABLE other; DROP TYPE odd CASCADE; DROP SEQUENCE runs");
}

/* ---- Notifications, before and during an upgrade ---- */

static void start_listening(const char *schema)
{
    open_asker(server.dsn, schema, (struct pg_watcher_config){.watches = true, .check_ms = RARELY_MS});
    asker.question.old_nodes = true;
    ask();
    assert_true(asker.answer.notifies);
}

TEST_WITH(an_older_schema_notifies_and_a_broken_connection_misses_that, NULL, close_asker)
{
    static const char *const invalid[] = {
        "", "*", "*-1", "*1x", "xyz", "616", "6G", "6 ", "\xc3\xa4\xc3\xb6"};
    create_schema("wb", SCHEMA_VERSION_BASE);
    start_listening(NULL);
    assert_false(asker.answer.triggers.on_entry);
    notifies("SELECT wb.watch(true)", "* ");
    assert_true(asker.answer.triggers.on_entry);
    notifies(ENTRY("a") ENTRY("\\x01ff") "NOTIFY wbcache_wb, '*7'", "!a !\x01\xff !*7 ");
    for (size_t i = 0; i < sizeof invalid / sizeof *invalid; i++) {
        char sql[64];
        snprintf(sql, sizeof sql, "NOTIFY wbcache_wb, '%s'", invalid[i]);
        notifies(sql, "* ");
    }
    end_backends("wbcache node=1 watch loads");
    assert_string_equal(ask_until_answered(), "* ");
    assert_string_equal(ask(), "");
}

TEST_WITH(triggers_notify_until_no_old_node_can_run_and_their_owner_has_upgraded_them, NULL, close_asker)
{
    execute("DROP SCHEMA IF EXISTS wb CASCADE; DROP TABLE IF EXISTS t; CREATE ROLE nodes;"
            "GRANT CREATE ON DATABASE postgres TO nodes; GRANT ALL ON SCHEMA public TO nodes");
    PGconn *nodes = PQconnectdb(server.dsn);
    run(nodes, "SET ROLE nodes");
    for (int to = SCHEMA_VERSION_BASE; to <= 7; to++) {
        char *step = schema_step_sql(to, "wb");
        run(nodes, step);
        free(step);
    }
    run(nodes, "CREATE TABLE own (id int PRIMARY KEY); SELECT wb.map('own:<id>', 'own', '{}')");
    execute("ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO nodes;" MAP_T);
    start_listening(NULL);
    char *migration = schema_migration_sql(7, "wb");
    run(nodes, migration);
    free(migration);
    PQfinish(nodes);
    while (!asker.answer.triggers.outdated) { /* the migration has notified */
        ask();
    }
    assert_true(asker.answer.notifies);
    notifies("INSERT INTO own VALUES (1); INSERT INTO t VALUES (1)", "!own:1 !t:1 ");

    asker.question.old_nodes = false;
    ask_until_recorded();
    notifies("INSERT INTO own VALUES (2); INSERT INTO t VALUES (2)", "!t:2 own:2 ");
    end_backends("wbcache node=1 watch loads");
    assert_string_equal(ask_until_answered(), "* ");
    assert_text("SET ROLE nodes; SELECT wb.upgrade_triggers()",
        "some are left: run this again as the role that has mapped t:<id> (role postgres)");
    notifies("SELECT wb.upgrade_triggers()", "* ");
    assert_false(asker.answer.triggers.outdated);
    assert_text("SELECT wb.upgrade_triggers()", "all mappings have the new triggers");
    ask_until_recorded();
    changes("INSERT INTO t VALUES (3)", "t:3 ");
    execute("DROP OWNED BY nodes CASCADE; DROP ROLE nodes");
}

TEST_WITH(a_node_that_does_not_watch_ends_the_notifications_and_records_nothing, NULL, close_asker)
{
    create_schema("wb", SCHEMA_VERSION);
    execute(MAP_T);
    open_asker(server.dsn, NULL, (struct pg_watcher_config){0});
    asker.question.lease = true;
    assert_string_equal(ask(), "");
    assert_true(asker.answer.maps_unlocked && asker.answer.maps_generation > 0);
    execute("BEGIN; INSERT INTO t VALUES (1); PREPARE TRANSACTION 'p'");
    execute("COMMIT PREPARED 'p'");
    assert_int_equal(number("SELECT count(*) FROM wb.change"), 0);
}

TEST_WITH(a_schema_of_any_name_has_its_own_channel_and_record, NULL, close_asker)
{
#define ODD "\"we\"\"i'r\\d $x$ 34567890123456789012345678901234567890123456789012\""
    static const char name[] = "we\"i'r\\d $x$ 34567890123456789012345678901234567890123456789012";
    create_schema(name, SCHEMA_VERSION);
    execute("SELECT " ODD ".watch(true)");
    start_listening(name);
    notifies("NOTIFY wbcache_wb; INSERT INTO " ODD ".entry VALUES ('a', '', 1)", "!a ");
    asker.question.old_nodes = false;
    ask_until_recorded();
    changes("DELETE FROM " ODD ".entry", "a ");
}

RECORD_TEST(a_read_only_server_gives_no_answer_because_others_may_write_elsewhere)
{
    char dsn[256];
    snprintf(dsn, sizeof dsn, "%s options=-cdefault_transaction_read_only=on", server.dsn);
    close_asker(NULL);
    open_asker(dsn, NULL, (struct pg_watcher_config){.watches = true});
    ask();
    assert_true(asker.failed);
}

/* ---- Ends ---- */

RECORD_TEST(a_cut_at_any_byte_loses_no_change)
{
    struct pg_proxy *proxy = pg_proxy_start(server.dir, 5432);
    assert_non_null(proxy);
    char dsn[PG_PROXY_DSN_BYTES];
    pg_proxy_dsn(proxy, dsn);
    struct xact_set before = {.next = asker.question.seen.next};
    execute(ENTRY("a"));
    bool fired = true;
    for (uint64_t position = 1; fired; position += 23) {
        const struct pg_fault cut = {
            .place = PG_FAULT_AFTER_BYTES, .from = PG_SERVER, .position = position, .cut = true};
        close_asker(NULL);
        pg_proxy_arm_next(proxy, &cut);
        open_asker(dsn, NULL, (struct pg_watcher_config){.watches = true});
        asker.question.seen = before;
        asker.close_in_event = true;
        assert_string_equal(ask_until_answered(), "* a ");
        fired = pg_proxy_status(proxy).fired;
    }
    pg_proxy_stop(proxy);
}

RECORD_TEST(a_loader_can_be_closed_at_any_step_of_a_question)
{
    for (int turns = 0; !asker.answered || asker.failed || turns == 0; turns++) {
        close_asker(NULL);
        open_asker(server.dsn, NULL, (struct pg_watcher_config){.watches = true});
        pg_loader_ops.read_changes(asker.loader, 1, &asker.question);
        for (int i = 0; i < turns && !asker.answered; i++) {
            uv_run(&asker.loop, UV_RUN_ONCE);
        }
        pg_loader_close(asker.loader, NULL, NULL);
        asker.loader = NULL;
        uv_run(&asker.loop, UV_RUN_DEFAULT);
        assert_true(asker.answered);
    }
}

static int start_server_with_prepared_transactions(void **state)
{
    assert_int_equal(start_server(state), 0);
    execute("ALTER SYSTEM SET max_prepared_transactions = 2");
    pg_test_server_stop(&server);
    return pg_test_server_restart(&server);
}

int main(void)
{
    return test_run_all(start_server_with_prepared_transactions, destroy_server);
}
