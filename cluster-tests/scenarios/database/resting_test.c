/* Groups without a connection stay fresh, and notice what happens in the database. */
#include "cluster-tests/harness/scenario.h"

#include <stdio.h>

#include "cluster-tests/harness/sql.h"
#include "cluster-tests/harness/verify.h"

enum { KEYS = 100, WAIT_MS = 60000 };

struct question {
    PGconn *db;
    const char *sql;
};

static bool is_true(struct cluster *c, void *data)
{
    const struct question *q = data;
    return sql_number_or_fail(q->db, "SELECT (%s)::int", q->sql) == 1;
}

static void await_sql(struct cluster *c, PGconn *db, const char *sql)
{
    cluster_wait(c, sql, WAIT_MS, is_true, &(struct question){db, sql});
}

/* Have all groups become fresher while none has acquired its fence? An election begins the wait anew. */
static bool fresh_without_connecting(struct cluster *c, void *db)
{
    sql_run_or_fail(db, "UPDATE seen SET epochs = n, at = now() FROM (SELECT sum(epoch) FROM wb.flush_state)"
                        " AS s (n) WHERE epochs <> n");
    return sql_number_or_fail(db, "SELECT count(*) FROM wb.freshness, seen WHERE fresh_as_of > at"
                                  " AND epochs = (SELECT sum(epoch) FROM wb.flush_state)") == 1;
}

SCENARIO(resting_groups_share_a_heartbeat)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, &(struct cluster_options){.groups = "8",
                         .settings = {"flush.connections=1", "flush.note_ms=200", "flush.expiry_sweep_ms=200",
                             "raft.spread_stable_ms=0"}});
    PGconn *db = sql_connect_or_fail(c->database);
    s->ledger = ledger_create("rest", KEYS);
    write_each(c, s->ledger, WAIT_MS);
    cluster_wait_clean(c, WAIT_MS);
    sql_run_or_fail(db, "CREATE TEMP TABLE seen AS SELECT 0 AS epochs, now() AS at");
    cluster_wait(c, "freshness without connections", WAIT_MS, fresh_without_connecting, db);

    say("the database goes back in time, and no connection breaks");
    sql_run_or_fail(
        db, "LOCK wb.flush_state; UPDATE wb.flush_state SET last_batch = 0; DELETE FROM wb.entry");
    char all_rows[64];
    snprintf(all_rows, sizeof all_rows, "SELECT count(*) = %d FROM wb.entry", KEYS);
    await_sql(c, db, all_rows);

    say("a table with expired rows is mapped");
    sql_run_or_fail(db,
        "CREATE TABLE t (id int PRIMARY KEY, v text, until timestamptz); CREATE INDEX ON t (until);"
        "INSERT INTO t SELECT generate_series(1, 100), 'v', now();"
        "SELECT wb.map('t:<id>', 't', value => 'v', expires => 'until')");
    await_sql(c, db, "SELECT acquired FROM wb.maps");
    await_sql(c, db, "SELECT count(*) = 0 FROM t");
    PQfinish(db);
    verify_all(c, s->ledger);
    s->passed = true;
}
