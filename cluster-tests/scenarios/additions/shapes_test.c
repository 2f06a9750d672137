/* One table of each shape (shapes.h) is written through all ports and by SQL, while COMMITs get no answer, a
 * leader is killed, and PostgreSQL goes back in time. Each table ends with the rows that the same writes give
 * as single SQL statements. `verify`, an export and a rescue agree. */
#include "cluster-tests/harness/tables/shapes.h"

#include <stdlib.h>

#include "cluster-tests/harness/group_sums.h"
#include "cluster-tests/harness/postgres/pg_copy.h"
#include "cluster-tests/harness/program.h"
#include "flush/pg/test/pg_proxy.h"
#include "proto/base/alloc.h"

enum { WRITES = 12, EXPORT_BYTES = 1 << 20 };

#define GATE       "1234"
#define AT_GATE    "FROM pg_locks JOIN pg_stat_activity USING (pid) WHERE classid = " GATE " AND NOT granted"
#define OPEN_GATES "SELECT pg_advisory_unlock_all()"

SCENARIO_DEFAULTS(.rounds = 1, .groups = "3");

static void expect_exact(struct shapes *s)
{
    struct app *a = s->twins.app;
    group_sums_wait_recovered(a->cluster, APP_WAIT_MS);
    all_flushed(a);
    shapes_expect_rows(s);
    verified(a, "stock:2", "");
}

/* ---- Cases that random writes do not make ---- */

static void expect_refusals(struct app *a)
{
    cache(a, "HINCRBY page:1 views 1", "ERR *marked as deleted*");
    transaction(a, "page:1", WORDS("WB.ADD page:1 views 1", "HINCRBY page:1 views 1"), "*marked as deleted*");
    transaction(a, "page:0", WORDS("DEL page:0", "HINCRBY page:0 views 1"), "*marked as deleted*");
    cache(a, "HSET stock:1 n -1", "ERR *nonnegative*");
    cache(a, "WB.ADD page:1 views 1", "OK");
    cache(a, "HINCRBY page:1 views 1", "ERR *marked as deleted*");
    cache(a, "HINCRBYFLOAT sensor:1 high 1", "ERR *highest*");
}

/* SQL lowers a score after the command, and before its flush. */
static void repeat_a_best_score(struct app *a)
{
    cache(a, "ZADD board:5 70 ann", "1");
    flushed(a, "board:5");
    app_pause_flush(a, true);
    cache(a, "ZADD board:5 70 ann", "0");
    sql(a, "UPDATE board SET points = 0 WHERE game = 5", "");
    app_pause_flush(a, false);
    flushed(a, "board:5");
    sql(a, "SELECT points FROM board WHERE game = 5", "70");
    cache(a, "DEL board:5", "1");
}

/* ---- Batches that wait in COMMIT ---- */

/* The batch of a group waits while the test holds the advisory lock (GATE, group). PostgreSQL does not notice
 * meanwhile that its client has died. */
static void create_gate(struct app *a)
{
    sql_run_or_fail(a->conn,
        "CREATE FUNCTION wait_at_gate() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0 "
        "SET client_connection_check_interval = 0 AS "
        "'BEGIN PERFORM pg_advisory_xact_lock_shared(" GATE ", NEW.group_id); RETURN NULL; END'; "
        "CREATE CONSTRAINT TRIGGER gate AFTER UPDATE ON wb.flush_state INITIALLY DEFERRED FOR EACH ROW "
        "WHEN (NEW.last_batch <> OLD.last_batch) EXECUTE FUNCTION wait_at_gate()");
}

/* Afterwards each group has a batch in COMMIT, and later writes to the rows of that batch. */
static void hold_batches(struct shapes *s)
{
    struct app *a = s->twins.app;
    app_pause_flush(a, true);
    shapes_write(s, WRITES);
    sql(a, "SELECT count(pg_advisory_lock(" GATE ", g)) FROM generate_series(0, 2) g", "3");
    app_pause_flush(a, false);
    sql_soon(a, "SELECT count(*) " AT_GATE, "3");
    s->twins.sql = TWINS_SQL_RESTS; /* the batches have locked their rows */
    shapes_write(s, WRITES / 2);
    s->twins.sql = TWINS_SQL_WRITES;
}

static bool fault_has_fired(struct cluster *c, void *proxy)
{
    (void)c;
    return pg_proxy_status(proxy).fired;
}

/* The batch of @group commits, and its leader gets no answer. */
static void lose_answer(struct app *a, unsigned group)
{
    int64_t port = sql_number_or_fail(a->conn, "SELECT client_port " AT_GATE " AND objid = %u", group);
    assert_true(port > 0);
    pg_proxy_arm_port(a->proxy, (uint16_t)port,
        &(struct pg_fault){
            .place = PG_FAULT_AFTER_TAG, .from = PG_SERVER, .tag = "COMMIT", .drop = true, .cut = true});
    sql(a, TEXT("SELECT pg_advisory_unlock(" GATE ", %u)", group), "t");
    cluster_wait(a->cluster, "the answer to COMMIT is lost", APP_WAIT_MS, fault_has_fired, a->proxy);
}

/* ---- The faults ---- */

static void coalesce(struct shapes *s)
{
    say("many writes share one flush, and are read before it");
    app_pause_flush(s->twins.app, true);
    shapes_write(s, 2 * WRITES);
    shapes_expect_reads(s);
    app_pause_flush(s->twins.app, false);
}

static void lose_commits(struct shapes *s)
{
    struct app *a = s->twins.app;
    say("no leader learns the result of its COMMIT: two batches commit, and one does not");
    hold_batches(s);
    unsigned first = scenario_random(a->scenario, 3);
    lose_answer(a, first);
    lose_answer(a, (first + 1) % 3);
    sql(a, "SELECT pg_terminate_backend(pid, 10000) " AT_GATE "; " OPEN_GATES, "");
    shapes_write(s, WRITES);
}

static void kill_a_leader(struct shapes *s)
{
    struct app *a = s->twins.app;
    say("a leader is killed inside its COMMIT, which then succeeds");
    hold_batches(s);
    unsigned leader = cluster_leader(a->cluster, scenario_random(a->scenario, 3));
    cluster_kill(a->cluster, leader);
    sql(a, OPEN_GATES, "");
    shapes_write(s, WRITES);
    cluster_restart(a->cluster, leader);
    cluster_wait_caught_up(a->cluster, leader);
}

static void rewind_database(struct shapes *s, unsigned round)
{
    struct app *a = s->twins.app;
    struct group_sums before;
    say("PostgreSQL goes back in time, and loses what SQL has written since");
    shapes_write(s, WRITES);
    pg_copy_create(a->cluster, "backup");
    s->twins.sql = TWINS_SQL_LOST;
    shapes_write(s, WRITES);
    all_flushed(a);
    shapes_write(s, WRITES);
    group_sums_wait(a->cluster, &before);
    cluster_pg_stop(a->cluster, true);
    pg_copy_swap(a->cluster, TEXT("given-up-%u", round), "backup");
    cluster_pg_start(a->cluster);
    app_reconnect(a);
    group_sums_wait_rewound(a->cluster, &before, APP_WAIT_MS);
    s->twins.sql = TWINS_SQL_WRITES;
    shapes_write(s, WRITES);
}

/* ---- The operator's tools ---- */

/* Export all listed rows, and compare them with the twins. */
static void expect_export(struct app *a)
{
    const char *path = TEXT("%s/export.jsonl", a->cluster->dir);
    program_wbclient_or_fail(a->cluster, WORDS("export", path), a->answer, sizeof a->answer);
    char *lines = xmalloc(EXPORT_BYTES);
    assert_int_equal(program_run(WORDS("cat", path), lines, EXPORT_BYTES), 0);
    PQclear(PQexecParams(a->conn,
        "CREATE TEMP TABLE file AS SELECT line::jsonb ->> 'key' AS key, line::jsonb -> 'fields' AS fields "
        "FROM regexp_split_to_table($1, '\\n') AS line WHERE line <> ''",
        1, NULL, WORDS(lines), NULL, NULL, 0));
    free(lines);
    sql(a,
        "SELECT * FROM file FULL JOIN (SELECT format('daily:%s:%s', site, country), to_jsonb(d) "
        "FROM twin.daily d WHERE country IS NOT NULL UNION ALL SELECT 'sensor:' || id, to_jsonb(s) "
        "FROM twin.sensor s) AS twin (key, columns) USING (key) WHERE fields IS DISTINCT FROM "
        "(SELECT jsonb_object_agg(c.key, value) FROM jsonb_each_text(jsonb_strip_nulls(columns)) c) LIMIT 5",
        "");
}

static void rescue(struct shapes *s)
{
    struct app *a = s->twins.app;
    char output[4 * APP_TEXT_BYTES];
    say("all nodes die inside their COMMITs, of which two succeed; one folder is rescued");
    hold_batches(s);
    cluster_wait_caught_up(a->cluster, 1);
    for (unsigned node = 1; node <= 3; node++) {
        cluster_kill(a->cluster, node);
    }
    sql(a, "SELECT pg_terminate_backend(min(pid), 10000) " AT_GATE "; " OPEN_GATES, "");
    sql_soon(a, "SELECT count(*) FROM pg_locks WHERE classid = " GATE, "0");
    int code = program_run(WORDS(WBNODE, "--config", TEXT("%s/node-1.conf", a->cluster->dir), "--rescue"),
        output, sizeof output);
    say("%s", output);
    shapes_expect_rows(s);
    say("the rescue gives up nothing: its file has orphans, duplicates and missing rows, and no others");
    assert_int_equal(code, 4);
    code = program_run(WORDS("grep", "-vE", "foreign key|unique constraint|row is missing",
                           TEXT("%s/node-1/not-written.jsonl", a->cluster->dir)),
        output, sizeof output);
    assert_string_equal(output, "");
    assert_int_equal(code, 1);
}

APP_TEST(each_table_ends_like_its_twin)
{
    struct app *a = *state;
    struct shapes s;
    create_gate(a);
    shapes_init(&s, a);
    expect_refusals(a);
    repeat_a_best_score(a);
    for (unsigned round = 1; round <= a->scenario->options.rounds; round++) {
        coalesce(&s);
        shapes_write(&s, WRITES);
        expect_exact(&s);
        lose_commits(&s);
        expect_exact(&s);
        kill_a_leader(&s);
        expect_exact(&s);
        if (round == 1) { /* a rewind also counts each WB.ADD that has found its row hidden */
            sql(a, "SELECT lost FROM wb.freshness", "0");
        }
        rewind_database(&s, round);
        expect_exact(&s);
        shapes_expect_reads(&s);
    }
    program_wbclient_or_fail(a->cluster, WORDS("verify"), a->answer, sizeof a->answer);
    expect_export(a);
    cluster_wait_compared(a->cluster);
    rescue(&s);
    shapes_deinit(&s);
}

int main(int argc, char **argv)
{
    /* An orphan waits for its parent no longer than the longest pause between two retries. */
    struct app a = {.proxied = true,
        .wbnode = WBNODE,
        .settings = {"flush.quarantine_retry_min_ms=100", "flush.quarantine_retry_max_ms=500",
            "flush.age_ms=20", "raft.state_check_ms=500", "raft.snapshot_log_bytes=65536",
            "flush.retention_s=3600"}};
    return app_main(&a, argc, argv);
}
