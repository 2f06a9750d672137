#include "cluster-tests/harness/tables/app.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/group_sums.h"
#include "cluster-tests/harness/program.h"
#include "flush/pg/test/pg_proxy.h"
#include "proto/slot.h"

static struct app *program_app;

static void app_note_warning(void *data, const PGresult *notice)
{
    struct app *a = data;
    size_t len = strlen(a->warnings);
    snprintf(a->warnings + len, sizeof a->warnings - len, "%s", PQresultErrorMessage(notice));
}

void app_reconnect(struct app *a)
{
    PQfinish(a->conn);
    a->conn = NULL;
    a->conn = sql_connect_or_fail(a->cluster->database);
    PQsetNoticeReceiver(a->conn, app_note_warning, a);
    sql_run_or_fail(a->conn, "SET TimeZone = 'UTC'; SET jit = off; SET statement_timeout = %d", APP_WAIT_MS);
}

void app_migrate(struct app *a, const char *wbnode)
{
    enum { ATTEMPTS = 10, SCRIPT_BYTES = 2 << 20 };
    static char script[SCRIPT_BYTES];
    const char *config = TEXT("%s/node-1.conf", a->cluster->dir);
    for (int attempt = 1;; attempt++) {
        char version[16];
        sql_text_or_fail(a->conn, version, sizeof version, "SELECT schema_version FROM wb.meta");
        assert_int_equal(
            program_run(WORDS(wbnode, "--config", config, "--migration", version), script, sizeof script), 0);
        PQclear(PQexec(a->conn, script));
        if (attempt == ATTEMPTS || strstr(PQerrorMessage(a->conn), "due to lock timeout") == NULL) {
            assert_string_equal(PQerrorMessage(a->conn), "");
            return;
        }
        say("  the migration from version %s has met a lock", version);
        PQclear(PQexec(a->conn, "ROLLBACK"));
    }
}

/* Start @c for its PostgreSQL alone, and create a database of an ordinary role there. */
static void app_start_plain_database(struct cluster *c, char *dsn, size_t dsn_len)
{
    cluster_start(c, &(struct cluster_options){.no_wait = true});
    for (unsigned node = 1; node <= c->nodes; node++) {
        cluster_kill(c, node);
    }
    PGconn *conn = sql_connect_or_fail(c->database);
    sql_run_or_fail(conn, "CREATE ROLE shop LOGIN PASSWORD 'shop'");
    sql_run_or_fail(conn, "CREATE DATABASE shop OWNER shop");
    snprintf(dsn, dsn_len, "host=127.0.0.1 port=%s user=shop password=shop dbname=shop", PQport(conn));
    PQfinish(conn);
    conn = sql_connect_or_fail(TEXT("%s dbname=shop", c->database));
    sql_run_or_fail(conn, "ALTER SCHEMA public OWNER TO shop"); /* so it is from PostgreSQL 15 on */
    PQfinish(conn);
}

/* Start PostgreSQL, then the proxy, and then the nodes. */
static void app_start_proxied(struct app *a, struct cluster_options options)
{
    cluster_start(a->cluster, &(struct cluster_options){.wbnode = "true", .no_wait = true});
    PGconn *conn = sql_connect_or_fail(a->cluster->database);
    a->proxy = pg_proxy_start(NULL, (uint16_t)strtoul(PQport(conn), NULL, 10));
    PQfinish(conn);
    assert_non_null(a->proxy);
    unsigned n = 0;
    while (options.settings[n] != NULL) {
        n++;
    }
    options.settings[n] = TEXT("database=%s port=%u", a->cluster->database, pg_proxy_port(a->proxy));
    cluster_start_again(a->cluster, &options);
}

static void app_start(struct app *a)
{
    void *state;
    scenario_setup(&state);
    a->scenario = state;
    a->cluster = &a->scenario->cluster;
    /* Leaders stay also on a busy machine: MULTI and WATCH do not survive a change. */
    struct cluster_options options = {.wbnode = a->wbnode,
        .settings = {"raft.spread_stable_ms=0", "redis.request_timeout_ms=14000", "flush.note_ms=100",
            "flush.retry_max_ms=500", a->unwatched ? "watch=false" : "watch=true", a->settings[0],
            a->settings[1], a->settings[2], a->settings[3], a->settings[4], a->settings[5]}};
    char dsn[128];
    if (a->plain_role) {
        app_start_plain_database(a->cluster, dsn, sizeof dsn);
        options.database = dsn;
        a->cluster = &a->scenario->other;
    }
    if (a->proxied) {
        app_start_proxied(a, options);
    } else {
        cluster_start(a->cluster, &options);
    }
    a->library = cluster_open_cache(a->cluster, APP_WAIT_MS);
}

/* Give up what the test before has left in quarantine. */
static bool app_is_clean(struct cluster *c, void *data)
{
    struct app *a = data;
    struct wbcache_quarantine list = {0};
    while (!list.done && wbcache_quarantine_list(a->library, &list) == WBCACHE_OK) {
        if (list.n > 0) {
            const char *key = TEXT("%.*s", (int)list.rows[0].key_len, (const char *)list.rows[0].key);
            wbcache_quarantine_drop(a->library, &(struct wbcache_key){key, strlen(key)}, 1, NULL);
        }
    }
    struct group_sums sums;
    return group_sums(c, &sums) && sums.dirty + sums.quarantined == 0;
}

/* Can every group load a key that it has not heard of? Not at once after PostgreSQL was away. */
static bool app_can_load(struct cluster *c, void *data)
{
    struct app *a = data;
    for (unsigned group = 0; group < c->groups;) {
        const char *key = TEXT("probe:%u", scenario_random(a->scenario, 1000000));
        bool exists;
        if (wbcache_exists(a->library, key, strlen(key), &exists) != WBCACHE_OK) {
            return false;
        }
        group += app_group_of(a, key) == group;
    }
    return true;
}

static void app_delete_key(void *data, const struct sql_entry *entry)
{
    struct app *a = data;
    assert_int_equal(wbcache_del(a->library, entry->key.data, entry->key.len, NULL), WBCACHE_OK);
}

int app_setup(void **state)
{
    struct app *a = program_app;
    *state = a;
    if (a->scenario == NULL) {
        app_start(a);
        redis_ask_init(&a->redis, a->cluster);
    }
    assert_non_null(a->library);
    for (unsigned node = 0; node < a->cluster->nodes; node++) {
        redis_client_drop(&a->redis.client, node);
    }
    app_reconnect(a);
    for (unsigned group = 0; group < a->cluster->groups; group++) {
        assert_int_equal(wbcache_flush_control(a->library, group, NULL, true, NULL), WBCACHE_OK);
    }
    cluster_wait(a->cluster, "nothing of the test before is dirty", APP_WAIT_MS, app_is_clean, a);
    cluster_wait(a->cluster, "every group loads", APP_WAIT_MS, app_can_load, a);
    assert_true(sql_entries(a->conn, app_delete_key, a));
    assert_int_equal(wbcache_flush(a->library), WBCACHE_OK);
    sql_run_or_fail(a->conn, "SELECT wb.unmap(pattern) FROM wb.maps");
    sql_run_or_fail(a->conn, "DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    app_settle(a); /* a group that saw only the next wb.map would keep its retained rows */
    return 0;
}

int app_main(struct app *a, int argc, char **argv)
{
    program_app = a;
    int code = scenario_main(argc, argv);
    PQfinish(a->conn);
    wbcache_close(a->library);
    redis_ask_deinit(&a->redis);
    if (a->scenario != NULL) {
        void *state = a->scenario;
        a->scenario->passed = code == 0;
        scenario_teardown(&state);
    }
    pg_proxy_stop(a->proxy);
    return code;
}

/* a->answer is a time. */
static bool app_is_fresh(struct cluster *c, void *data)
{
    (void)c;
    struct app *a = data;
    return sql_number_or_fail(a->conn, "SELECT (fresh_as_of > '%s')::int FROM wb.freshness", a->answer) == 1;
}

void app_settle(struct app *a)
{
    sql_text_or_fail(a->conn, a->answer, sizeof a->answer, "SELECT clock_timestamp()");
    cluster_wait(a->cluster, "every group has flushed since the change", APP_WAIT_MS, app_is_fresh, a);
}

void app_change(struct app *a, const char *statements)
{
    say("S %s", statements);
    a->warnings[0] = '\0';
    sql_run_or_fail(a->conn, "%s", statements);
    app_settle(a);
}

void app_create_users(struct app *a)
{
    sql_run_or_fail(a->conn,
        "CREATE TABLE users (id bigint PRIMARY KEY, name text NOT NULL, city text, "
        "visits int NOT NULL DEFAULT 0, price numeric(10,2), mail text UNIQUE, secret text, "
        "created_at timestamptz NOT NULL DEFAULT now()); "
        "INSERT INTO users VALUES (42, 'Ann', 'Oslo', 3, NULL, NULL, 's', '" ANN_CREATED_AT "')");
}

void app_map_users(struct app *a)
{
    app_create_users(a);
    app_change(a, MAP_USERS(""));
}

void app_pause_flush(struct app *a, bool paused)
{
    const struct wbcache_flush_settings change = {.has_paused = true, .paused = paused};
    for (unsigned group = 0; group < a->cluster->groups; group++) {
        assert_int_equal(wbcache_flush_control(a->library, group, &change, false, NULL), WBCACHE_OK);
    }
    say("the flush is %s", paused ? "paused" : "resumed");
}

unsigned app_group_of(struct app *a, const char *key)
{
    const struct slot_map map = {.born = a->cluster->groups_at_birth, .groups = a->cluster->groups};
    return slot_map_group(map, slot_of(bytes_from_text(key)));
}
