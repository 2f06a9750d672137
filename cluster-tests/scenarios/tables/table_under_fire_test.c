/* The application writes its columns and rows of a table, and the cache its own at full speed, while leaders
 * are killed and PostgreSQL restarts. Nobody loses a change.
 *
 * All changes are increments, so one that was overwritten stays missing. The application records each of its
 * own in a journal, in the same transaction. */
#include "cluster-tests/harness/tables/app.h"

#include <stdio.h>

#include "cluster-tests/harness/postgres/sql_worker.h"
#include "cluster-tests/harness/random.h"
#include "cluster-tests/harness/tables/counters.h"

enum { SHARED_ROWS = 2000, HOT_ROWS = 10, WRITERS = 3 };

struct writer {
    const char *column;
    unsigned first_id; /* of SHARED_ROWS rows */
    char dsn[512];
    uint64_t random;
    unsigned committed;
    struct sql_worker worker;
};

static bool writer_step(void *data, PGconn *conn)
{
    struct writer *w = data;
    unsigned among = random_below(&w->random, 2) == 0 ? HOT_ROWS : SHARED_ROWS;
    char statement[256];
    snprintf(statement, sizeof statement,
        "WITH u AS (UPDATE account SET %s = %s + 1 WHERE id = %u RETURNING id) "
        "INSERT INTO journal SELECT id, '%s' FROM u",
        w->column, w->column, w->first_id + random_below(&w->random, among), w->column);
    PGresult *result = PQexec(conn, statement);
    bool committed = PQresultStatus(result) == PGRES_COMMAND_OK;
    PQclear(result);
    w->committed += committed;
    sql_worker_sleep(&w->worker, committed ? 1 : 50);
    return committed;
}

static void expect_the_writers_changes(struct app *a, const struct writer *w)
{
    sql(a, TEXT("SELECT count(*) >= %u FROM journal WHERE name = '%s'", w->committed, w->column), "t");
    sql(a,
        TEXT("SELECT id, %s, n FROM account "
             "LEFT JOIN (SELECT id, count(*) AS n FROM journal WHERE name = '%s' GROUP BY id) j USING (id) "
             "WHERE id >= %u AND %s IS DISTINCT FROM coalesce(n, 0) LIMIT 10",
            w->column, w->column, w->first_id, w->column),
        "");
}

/* Wait until the cache and each writer have changed the table again. */
static void await_progress(struct app *a, struct counters *hits)
{
    sql(a, "SELECT coalesce(max(no), 0) FROM journal", "[0-9]*");
    sql_soon(a, TEXT("SELECT count(*) >= 100 FROM journal WHERE no > %s GROUP BY name", a->answer), "t t t");
    counters_await(hits, 5000);
    app_settle(a);
    pass_ms(scenario_random(a->scenario, 100)); /* anywhere in the flush's period */
}

SCENARIO_DEFAULTS(.rounds = 2);

APP_TEST(neither_the_application_nor_the_cache_loses_a_change)
{
    struct app *a = *state;
    struct cluster *c = a->cluster;
    app_change(a, TEXT("CREATE TABLE account (id int PRIMARY KEY, label text, secret text, "
                       "hits bigint DEFAULT 0, balance bigint DEFAULT 0, audits bigint DEFAULT 0); "
                       "INSERT INTO account SELECT i, 'l' || i, 's' || i FROM generate_series(1, %d) i; "
                       "CREATE TABLE journal (id int, name text, no bigserial PRIMARY KEY); "
                       "SELECT wb.map('account:<id>', 'account', fields => '{label, hits, balance}')",
                      2 * SHARED_ROWS));
    /* Static: the threads outlive a test that fails. */
    static struct writer writers[WRITERS] = {
        {.column = "balance", .first_id = 1},            /* mapped, but never named */
        {.column = "audits", .first_id = 1},             /* not mapped */
        {.column = "hits", .first_id = SHARED_ROWS + 1}, /* the cache's column, in other rows */
    };
    for (struct writer *w = writers; w < writers + WRITERS; w++) {
        w->random = 1 + scenario_random(a->scenario, 1000000);
        snprintf(w->dsn, sizeof w->dsn, "%s", c->database);
        sql_worker_start(&w->worker, w->dsn, writer_step, w);
    }
    struct counters *hits = counters_start(
        a, &(struct counters_config){.prefix = "account:", .field = "hits", .keys = SHARED_ROWS});
    await_progress(a, hits);

    for (unsigned round = 1; round <= a->scenario->options.rounds; round++) {
        unsigned leader = cluster_leader(c, scenario_random(a->scenario, c->groups));
        say("round %u: node %u, a leader, is killed", round, leader);
        cluster_kill(c, leader);
        if (round % 3 != 2) { /* else both faults come at once */
            await_progress(a, hits);
        }
        say("round %u: PostgreSQL %s", round, round % 2 == 1 ? "crashes" : "is restarted");
        cluster_pg_restart(c, round % 2 == 1);
        app_reconnect(a);
        cluster_restart(c, leader);
        cluster_wait_caught_up(c, leader);
        await_progress(a, hits);
    }

    for (struct writer *w = writers; w < writers + WRITERS; w++) {
        sql_worker_stop(&w->worker);
    }
    counters_stop(hits);
    all_flushed(a);
    counters_expect(hits, TEXT("SELECT id, hits FROM account WHERE id <= %d", SHARED_ROWS));
    for (const struct writer *w = writers; w < writers + WRITERS; w++) {
        expect_the_writers_changes(a, w);
    }
    sql(a, "SELECT count(*) FROM account WHERE label = 'l' || id AND secret = 's' || id",
        TEXT("%d", 2 * SHARED_ROWS));
    sql(a, "SELECT count(*) FROM wb.entry", "0");
    verified(a, "account:1", "");
    cluster_wait_compared(c);
}

int main(int argc, char **argv)
{
    struct app app = {
        .settings = {"raft.election_timeout_ms=600", "flush.age_ms=50", "raft.state_check_ms=500"}};
    return app_main(&app, argc, argv);
}
