/* Release 0.3, whose triggers notify, is upgraded node by node while SQL changes two mapped tables. Leaders
 * of both releases miss no change. The nodes' role, which is no superuser, has mapped table ours: the upgrade
 * ends its notifications. Another role has mapped table theirs, which waits for wb.upgrade_triggers. Skipped
 * if the clone lacks the release's commit. */
#include "cluster-tests/harness/tables/app.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/postgres/sql_worker.h"
#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/tables/watch_status.h"

#define RELEASE        "ecedc5d"
#define RELEASE_FOLDER WB_BUILD_DIR "/released/" RELEASE

enum { ROWS = 15, CHANGES = 5, OUTPUT_BYTES = 1 << 20, SKIPPED = 77 }; /* rows are in all groups */

static char output[OUTPUT_BYTES];

/* ---- A thread that changes the rows from 1 on, and waits until the cache shows the change ---- */

struct changer {
    struct sql_worker worker;
    char dsn[512];
    struct wbcache *cache;
    atomic_uint seen; /* changes; also the value of the rows, unless `unseen` */
    bool unseen;
};

static bool cache_shows(struct wbcache *cache, const char *table, unsigned expected)
{
    bool all = true;
    for (unsigned id = 1; all && id <= ROWS; id++) {
        char key[32];
        void *value = NULL;
        size_t len = (size_t)snprintf(key, sizeof key, "%s:%u", table, id);
        all = wbcache_get(cache, key, len, &value, &len, NULL) == WBCACHE_OK &&
              strtoul(value, NULL, 10) == expected;
        free(value);
    }
    return all;
}

static bool changer_step(void *data, PGconn *conn)
{
    struct changer *c = data;
    unsigned next = c->seen + 1;
    if (!c->unseen) {
        char statements[128];
        snprintf(statements, sizeof statements,
            "UPDATE ours SET n = %u WHERE id > 0; UPDATE theirs SET n = %u WHERE id > 0", next, next);
        PGresult *result = PQexec(conn, statements);
        c->unseen = PQresultStatus(result) == PGRES_COMMAND_OK;
        PQclear(result);
    } else if (cache_shows(c->cache, "ours", next) && cache_shows(c->cache, "theirs", next)) {
        c->unseen = false;
        c->seen = next;
    }
    sql_worker_sleep(&c->worker, 10);
    return true;
}

/* ---- What must hold at each step ---- */

struct upgrade {
    struct app *app;
    struct changer changer;
    unsigned wanted; /* changes that the changer must have seen */
    PGconn *clerk;   /* the other role */
    PGconn *slow;    /* has a transaction open during each step, which changes row 0 */
    unsigned steps;
};

static bool changes_are_seen(struct cluster *c, void *data)
{
    (void)c;
    const struct upgrade *u = data;
    return u->changer.seen >= u->wanted;
}

static void begin_step(struct upgrade *u, const char *what)
{
    say("%s", what);
    sql_run_or_fail(
        u->slow, "BEGIN; UPDATE ours SET n = n + 1 WHERE id = 0; UPDATE theirs SET n = n + 1 WHERE id = 0");
}

static void end_step(struct upgrade *u)
{
    struct app *a = u->app;
    cluster_wait(a->cluster, "each node leads a group", APP_WAIT_MS, cluster_each_node_leads, NULL);
    u->wanted = u->changer.seen + CHANGES;
    cluster_wait(a->cluster, "the cache shows each change", APP_WAIT_MS, changes_are_seen, u);
    cache_soon(a, "GET ours:0", TEXT("%u", u->steps));
    cache_soon(a, "GET theirs:0", TEXT("%u", u->steps));
    sql_run_or_fail(u->slow, "COMMIT");
    u->steps++;
    cache_soon(a, "GET ours:0", TEXT("%u", u->steps));
    cache_soon(a, "GET theirs:0", TEXT("%u", u->steps));
}

/* Does a change of @table send a notification? A session gets its own before its statement returns. */
static bool notifies(PGconn *conn, const char *table)
{
    sql_run_or_fail(conn, "LISTEN wbcache_wb");
    sql_run_or_fail(conn, "UPDATE %s SET n = n + 1 WHERE id = -1", table);
    sql_run_or_fail(conn, "UNLISTEN *");
    bool own = false;
    for (PGnotify *n; (n = PQnotifies(conn)) != NULL; PQfreemem(n)) {
        own = own || n->be_pid == PQbackendPID(conn);
    }
    return own;
}

static bool no_triggers_are_old(struct cluster *c, void *data)
{
    (void)data;
    struct wbcache_status *status = cluster_status(c);
    bool all = true;
    for (unsigned node = 1; node <= c->nodes; node++) {
        struct watch_status w = watch_status_of(status, node);
        all = all && w.tables && !w.old_triggers;
    }
    wbcache_status_free(status);
    return all;
}

/* ---- The steps ---- */

static void map_table(PGconn *conn, const char *table)
{
    sql_run_or_fail(conn,
        "CREATE TABLE %s (id int PRIMARY KEY, n int); INSERT INTO %s SELECT generate_series(-1, %d), 0; "
        "GRANT ALL ON %s TO shop; SELECT wb.map('%s:<id>', '%s', value => 'n')",
        table, table, ROWS, table, table, table);
}

static void map_under_the_release(struct upgrade *u)
{
    struct app *a = u->app;
    program_wbclient_or_fail(a->cluster, WORDS("upgrade", "go"), output, sizeof output);
    program_wbclient_or_fail(a->cluster, WORDS("upgrade", "hold"), output, sizeof output);
    u->slow = sql_connect_or_fail(a->cluster->database);
    u->clerk = sql_connect_or_fail(TEXT("%s dbname=shop", a->scenario->cluster.database));
    sql_run_or_fail(u->clerk, "CREATE ROLE clerk IN ROLE shop; SET ROLE clerk");
    map_table(a->conn, "ours");
    map_table(u->clerk, "theirs");
    app_settle(a);
    snprintf(u->changer.dsn, sizeof u->changer.dsn, "%s", a->cluster->database);
    u->changer.cache = cluster_open_cache(a->cluster, 0);
    sql_worker_start(&u->changer.worker, u->changer.dsn, changer_step, &u->changer);
}

static void upgrade_node(struct upgrade *u, unsigned node)
{
    begin_step(u, TEXT("node %u is upgraded", node));
    cluster_stop_node(u->app->cluster, node);
    cluster_start_node(u->app->cluster, node, &(struct cluster_options){.wbnode = WBNODE});
    end_step(u);
}

static void migrate_by_hand(struct upgrade *u)
{
    struct app *a = u->app;
    begin_step(u, "the nodes' role migrates the schema by hand, while nodes 2 and 3 have the old release");
    sql(a, "SELECT schema_version FROM wb.meta", "7");
    app_migrate(a, WBNODE);
    app_settle(a);
    end_step(u);
}

static void raise_level(struct upgrade *u)
{
    struct app *a = u->app;
    assert_true(notifies(a->conn, "ours")); /* a node may still go back */
    begin_step(u, "the level rises");
    program_wbclient_or_fail(a->cluster, WORDS("upgrade", "go"), output, sizeof output);
    sql_soon(a, "SELECT count(*) FROM wb.change_state", "1");
    end_step(u);
    assert_false(notifies(a->conn, "ours"));
}

static void upgrade_triggers(struct upgrade *u)
{
    struct app *a = u->app;
    program_wbclient_wait(a->cluster, "status", WORDS("OLD TRIGGERS", "SELECT wb.upgrade_triggers();"));
    sql(a, "SELECT wb.upgrade_triggers()", "some are left: * theirs:<id> (role clerk)");
    assert_true(notifies(a->conn, "theirs"));
    begin_step(u, "the other role upgrades its triggers");
    sql_run_or_fail(u->clerk, "SELECT wb.upgrade_triggers()");
    cluster_wait(a->cluster, "no node knows of old triggers", APP_WAIT_MS, no_triggers_are_old, NULL);
    end_step(u);
    assert_false(notifies(a->conn, "theirs"));
}

SCENARIO_DEFAULTS(.groups = "3", .old_release = true);

APP_TEST(no_change_is_missed_during_the_upgrade)
{
    static struct upgrade u; /* the thread outlives a test that fails */
    u.app = *state;
    map_under_the_release(&u);
    upgrade_node(&u, 1);
    migrate_by_hand(&u);
    upgrade_node(&u, 2);
    upgrade_node(&u, 3);
    raise_level(&u);
    upgrade_triggers(&u);
    sql_worker_stop(&u.changer.worker);
    say("the cache has shown each of %u changes", u.changer.seen);
    wbcache_close(u.changer.cache);
    PQfinish(u.slow);
    PQfinish(u.clerk);
}

static bool notifications_have_ended(struct cluster *c, void *conn)
{
    (void)c;
    return !notifies(conn, "ours");
}

SCENARIO(notifications_end_although_no_node_watches)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, &(struct cluster_options){.wbnode = RELEASE_FOLDER "/wbnode"});
    program_wbclient_or_fail(c, WORDS("upgrade", "go"), output, sizeof output);
    PGconn *conn = sql_connect_or_fail(c->database);
    sql_run_or_fail(conn, "CREATE ROLE shop");
    map_table(conn, "ours");
    for (unsigned node = 1; node <= c->nodes; node++) {
        assert_true(notifies(conn, "ours"));
        cluster_stop_node(c, node);
        cluster_start_node(c, node, &(struct cluster_options){.wbnode = WBNODE});
    }
    program_wbclient_or_fail(c, WORDS("upgrade", "go"), output, sizeof output);
    cluster_wait(c, "the table's trigger no longer notifies", APP_WAIT_MS, notifications_have_ended, conn);
    PQfinish(conn);
    s->passed = true;
}

int main(int argc, char **argv)
{
    int code = program_run(WORDS(BUILD_RELEASE, RELEASE, RELEASE_FOLDER, "wbnode"), output, sizeof output);
    fputs(output, stdout);
    if (code != 0) {
        return code == SKIPPED ? SKIPPED : 1;
    }
    struct app app = {.plain_role = true,
        .wbnode = RELEASE_FOLDER "/wbnode",
        .settings = {"raft.upgrade_wait_ms=500", "raft.spread_stable_ms=300"}};
    return app_main(&app, argc, argv);
}
