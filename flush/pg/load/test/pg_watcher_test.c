/* Test a watcher against a real server. The expected events are written as a transcript: a key for
 * `changed`, "*ID" for `table`, "*" for `all`, and "[on]" (installed), "[listening]" or "[off]" for
 * `state`. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/load/pg_watcher.h"
#include "flush/pg/test/pg_proxy.h"
#include "flush/pg/test/test_database.h"
#include "flush/schema.h"
#include "proto/test/test.h"

/* Create a schema of version 4, whose table entry has no trigger. */
static void create_table(const char *schema)
{
    char *sql = schema_step_sql(SCHEMA_VERSION_BASE, schema);
    execute(sql);
    free(sql);
}

static int reset_table(void **state)
{
    execute("DROP SCHEMA IF EXISTS wb CASCADE");
    create_table("wb");
    return 0;
}

/* ---- a watcher that records its events ---- */

struct listener {
    uv_loop_t loop;
    uv_timer_t watchdog;
    struct pg_watcher *watcher;
    const char *close_at; /* close the watcher in this event; or NULL */
    bool closed;
    char transcript[4096];
};

static void on_closed(void *data)
{
    struct listener *e = data;
    e->closed = true;
    uv_stop(&e->loop);
}

static void record_event(struct listener *e, const char *text, size_t len)
{
    size_t at = strlen(e->transcript);
    assert_true(at + len + 2 < sizeof e->transcript);
    memcpy(e->transcript + at, text, len);
    memcpy(e->transcript + at + len, " ", 2);
    uv_stop(&e->loop);
    if (e->close_at != NULL && strlen(e->close_at) == len && memcmp(e->close_at, text, len) == 0) {
        pg_watcher_close(e->watcher, on_closed, e);
        e->watcher = NULL;
    }
}

static void on_changed(void *data, struct bytes key)
{
    record_event(data, (const char *)key.data, key.len);
}

static void on_table(void *data, uint64_t map_id)
{
    char text[32];
    record_event(data, text, (size_t)snprintf(text, sizeof text, "*%" PRIu64, map_id));
}

static void on_all(void *data)
{
    record_event(data, "*", 1);
}

static void on_state(void *data, bool listening, bool installed)
{
    const char *text = installed ? "[on]" : listening ? "[listening]" : "[off]";
    record_event(data, text, strlen(text));
}

static const struct pg_watcher_events events = {
    .changed = on_changed, .table = on_table, .all = on_all, .state = on_state};

static void on_watchdog(uv_timer_t *timer)
{
    struct listener *e = timer->data;
    fail_msg("nothing more for 20 s after \"%s\"", e->transcript);
}

enum { OFTEN_MS = 20, RARELY_MS = 10 * 60 * 1000 };

static void listener_open_at(
    struct listener *e, const char *dsn, const char *schema, unsigned answer_timeout_ms, unsigned ask_ms)
{
    *e = (struct listener){0};
    assert_int_equal(uv_loop_init(&e->loop), 0);
    uv_timer_init(&e->loop, &e->watchdog);
    e->watchdog.data = e;
    uv_timer_start(&e->watchdog, on_watchdog, 20 * 1000, 0);
    const struct pg_watcher_config config = {.dsn = dsn,
        .schema = schema,
        .node_id = 1,
        .ask_ms = ask_ms,
        .backoff_min_ms = 1,
        .backoff_max_ms = 20,
        .limits = {.answer_timeout_ms = answer_timeout_ms}};
    e->watcher = pg_watcher_create(&e->loop, &config, &events, e);
    assert_non_null(e->watcher);
    assert_string_equal(e->transcript, "");
}

static void listener_open(struct listener *e)
{
    listener_open_at(e, server.dsn, NULL, 0, OFTEN_MS);
}

/* Run until the events are @expected, and clear the transcript. */
static void expect_events(struct listener *e, const char *expected)
{
    while (strlen(e->transcript) < strlen(expected)) {
        uv_run(&e->loop, UV_RUN_DEFAULT);
    }
    assert_string_equal(e->transcript, expected);
    e->transcript[0] = '\0';
}

static void listener_close(struct listener *e)
{
    if (e->watcher != NULL) {
        pg_watcher_close(e->watcher, on_closed, e);
    }
    while (!e->closed) {
        uv_run(&e->loop, UV_RUN_DEFAULT);
    }
    assert_string_equal(e->transcript, "");
    uv_close((uv_handle_t *)&e->watchdog, NULL);
    uv_run(&e->loop, UV_RUN_DEFAULT);
    assert_int_equal(uv_loop_close(&e->loop), 0);
}

static void terminate_watcher(void)
{
    execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
            " WHERE application_name = 'wbcache node=1 watch'");
}

/* ---- notifications ---- */

TEST_WITH(the_keys_of_changed_rows_are_reported, reset_table, NULL)
{
    struct listener e;
    execute("SELECT wb.watch(true)");
    listener_open(&e);
    expect_events(&e, "[on] * ");
    execute("INSERT INTO wb.entry VALUES ('a', '1', 1), ('b', '1', 2)");
    expect_events(&e, "a b ");
    execute("UPDATE wb.entry SET value = '2' WHERE key = 'a'");
    expect_events(&e, "a ");
    execute("UPDATE wb.entry SET key = 'c' WHERE key = 'b'");
    expect_events(&e, "b c ");
    execute("DELETE FROM wb.entry WHERE key = 'c'");
    expect_events(&e, "c ");
    execute("TRUNCATE wb.entry");
    expect_events(&e, "* "); /* the schema is of version 4 */
    execute("SELECT pg_notify('wbcache_wb', '*0')");
    expect_events(&e, "*0 ");
    listener_close(&e);
}

TEST_WITH(keys_of_any_bytes_and_length_are_reported, reset_table, NULL)
{
    struct listener e;
    execute("SELECT wb.watch(true)");
    listener_open(&e);
    expect_events(&e, "[on] * ");
    execute("INSERT INTO wb.entry VALUES ('\\x01ff7f00c3', '1', 1)");
    while (e.transcript[0] == '\0') {
        uv_run(&e.loop, UV_RUN_DEFAULT);
    }
    assert_memory_equal(e.transcript, "\x01\xff\x7f\x00\xc3 ", 6);
    memset(e.transcript, 0, 8);
    /* The longest key of the cache. */
    execute("INSERT INTO wb.entry VALUES (convert_to(repeat('k', 1024), 'UTF8'), '1', 1)");
    char longest[1024 + 2];
    memset(longest, 'k', 1024);
    memcpy(longest + 1024, " ", 2);
    expect_events(&e, longest);
    /* An empty key looks like a notification without a key. */
    execute("INSERT INTO wb.entry VALUES ('', '1', 1)");
    expect_events(&e, "* ");
    listener_close(&e);
}

TEST_WITH(changes_rolled_back_or_flushed_are_not_reported, reset_table, NULL)
{
    struct listener e;
    execute("SELECT wb.watch(true)");
    listener_open(&e);
    expect_events(&e, "[on] * ");
    execute("BEGIN; INSERT INTO wb.entry VALUES ('a', '1', 1); ROLLBACK");
    execute("SET wbcache.flushing = 'on'; INSERT INTO wb.entry VALUES ('b', '1', 1)");
    execute("INSERT INTO wb.entry VALUES ('c', '1', 1)");
    expect_events(&e, "c ");
    listener_close(&e);
}

TEST_WITH(an_invalid_notification_means_any_key, reset_table, NULL)
{
    const char *const payloads[] = {"*", "*-1", "*1x", "xyz", "616", "6G", "6 ", "\xc3\xa4\xc3\xb6"};
    struct listener e;
    char *channel = schema_channel("wb");
    execute("SELECT wb.watch(true)");
    listener_open(&e);
    expect_events(&e, "[on] * ");
    for (size_t i = 0; i < sizeof payloads / sizeof payloads[0]; i++) {
        char sql[256];
        snprintf(sql, sizeof sql, "SELECT pg_notify('%s', '%s')", channel, payloads[i]);
        execute(sql);
        expect_events(&e, "* ");
    }
    char sql[256];
    snprintf(sql, sizeof sql, "SELECT pg_notify('%s', repeat('61', 3999)); SELECT pg_notify('%s', '62')",
        channel, channel);
    execute(sql);
    while (strchr(e.transcript, 'b') == NULL) {
        uv_run(&e.loop, UV_RUN_DEFAULT);
    }
    assert_int_equal(strspn(e.transcript, "a"), 3999); /* the longest possible payload */
    e.transcript[0] = '\0';
    free(channel);
    listener_close(&e);
}

TEST_WITH(a_schema_of_any_name_has_its_own_channel, reset_table, NULL)
{
    const char *const names[] = {"we\"i'r\\d $x$",
        "s3456789012345678901234567890123456789012345678901234567890123",
        "s34567890123456789012345678901234567890123456789012345678901xx"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        char sql[256];
        char *table = schema_quoted(names[i], "entry"), *schema = schema_quoted(names[i], NULL);
        create_table(names[i]);
        snprintf(sql, sizeof sql, "SELECT %s.watch(true)", schema);
        execute(sql);
        struct listener e;
        listener_open_at(&e, server.dsn, names[i], 0, OFTEN_MS);
        expect_events(&e, "[on] * ");
        execute("SELECT wb.watch(true); INSERT INTO wb.entry VALUES ('other', '1', 1); DELETE FROM wb.entry");
        snprintf(sql, sizeof sql, "INSERT INTO %s VALUES ('mine', '1', 1)", table);
        execute(sql);
        expect_events(&e, "mine ");
        listener_close(&e);
        snprintf(sql, sizeof sql, "DROP SCHEMA %s CASCADE", schema);
        execute(sql);
        free(table);
        free(schema);
    }
}

/* ---- is the trigger installed? ---- */

TEST_WITH(installing_or_removing_the_trigger_is_reported_at_once, reset_table, NULL)
{
    struct listener e;
    listener_open_at(&e, server.dsn, NULL, 0, RARELY_MS);
    expect_events(&e, "[listening] ");
    execute("INSERT INTO wb.entry VALUES ('a', '1', 1)");
    /* watch() itself notifies the watcher. Earlier changes may have been missed. */
    execute("SELECT wb.watch(true)");
    expect_events(&e, "* [on] * ");
    execute("SELECT wb.watch(false)");
    expect_events(&e, "* [listening] ");
    listener_close(&e);
}

TEST_WITH(a_trigger_changed_without_a_notification_is_detected, reset_table, NULL)
{
    struct listener e;
    execute("SELECT wb.watch(true)");
    listener_open(&e);
    expect_events(&e, "[on] * ");
    execute("ALTER TABLE wb.entry DISABLE TRIGGER ALL");
    expect_events(&e, "[listening] ");
    execute("INSERT INTO wb.entry VALUES ('missed', '1', 1); ALTER TABLE wb.entry ENABLE TRIGGER ALL");
    expect_events(&e, "[on] * ");
    execute("DROP SCHEMA wb CASCADE");
    expect_events(&e, "[listening] ");
    listener_close(&e);
}

TEST_WITH(the_schema_need_not_exist_yet, reset_table, NULL)
{
    execute("DROP SCHEMA wb CASCADE");
    struct listener e;
    listener_open_at(&e, server.dsn, NULL, 0, RARELY_MS);
    expect_events(&e, "[listening] ");
    create_table("wb");
    execute("SELECT wb.watch(true)");
    expect_events(&e, "* [on] * ");
    listener_close(&e);
}

/* ---- lost connections ---- */

TEST_WITH(after_a_lost_connection_any_key_may_have_changed, reset_table, NULL)
{
    struct listener e;
    execute("SELECT wb.watch(true)");
    listener_open(&e);
    expect_events(&e, "[on] * ");
    for (int i = 0; i < 5; i++) {
        terminate_watcher();
        execute("INSERT INTO wb.entry VALUES ('while away', '1', 1); DELETE FROM wb.entry");
        expect_events(&e, "[off] [on] * ");
        execute("INSERT INTO wb.entry VALUES ('a', '1', 1); DELETE FROM wb.entry");
        expect_events(&e, "a ");
    }
    listener_close(&e);
}

TEST_WITH(the_watcher_connects_when_the_database_starts, reset_table, NULL)
{
    struct listener e;
    execute("SELECT wb.watch(true)");
    pg_test_server_stop(&server);
    listener_open(&e);
    assert_int_equal(pg_test_server_restart(&server), 0);
    expect_events(&e, "[on] * ");
    pg_test_server_kill(&server);
    expect_events(&e, "[off] ");
    assert_int_equal(pg_test_server_restart(&server), 0);
    expect_events(&e, "[on] * ");
    listener_close(&e);
}

TEST_WITH(a_dead_connection_is_detected, reset_table, NULL)
{
    struct listener e;
    struct pg_proxy *proxy = pg_proxy_start(server.dir, 5432);
    assert_non_null(proxy);
    char dsn[PG_PROXY_DSN_BYTES];
    pg_proxy_dsn(proxy, dsn);
    execute("SELECT wb.watch(true)");
    listener_open_at(&e, dsn, NULL, 200, OFTEN_MS);
    expect_events(&e, "[on] * ");
    const struct pg_fault silence = {.place = PG_FAULT_AFTER_MESSAGE,
        .from = PG_CLIENT,
        .position = 1,
        .drop = true,
        .ignore_client = true};
    pg_proxy_arm(proxy, &silence);
    expect_events(&e, "[off] [on] * ");
    assert_true(pg_proxy_status(proxy).fired);
    listener_close(&e);
    pg_proxy_stop(proxy);
}

TEST_WITH(the_watcher_reconnects_after_a_cut_at_any_byte, reset_table, NULL)
{
    struct listener e;
    struct pg_proxy *proxy = pg_proxy_start(server.dir, 5432);
    assert_non_null(proxy);
    char dsn[PG_PROXY_DSN_BYTES];
    pg_proxy_dsn(proxy, dsn);
    execute("SELECT wb.watch(true)");
    bool fired = true;
    for (uint64_t position = 1; fired; position += 7) {
        const struct pg_fault cut = {
            .place = PG_FAULT_AFTER_BYTES, .from = PG_SERVER, .position = position, .cut = true};
        pg_proxy_arm_next(proxy, &cut);
        listener_open_at(&e, dsn, NULL, 0, OFTEN_MS);
        /* The queries continue, so the cut may also come after the first answer. */
        while (!pg_proxy_status(proxy).fired && strcmp(e.transcript, "[on] * ") != 0) {
            uv_run(&e.loop, UV_RUN_ONCE);
        }
        fired = strcmp(e.transcript, "[on] * ") != 0;
        if (fired) {
            expect_events(&e, "[on] * ");
        }
        e.transcript[0] = '\0';
        listener_close(&e);
        assert_true(position < 100000);
    }
    pg_proxy_stop(proxy);
}

/* ---- closing ---- */

TEST_WITH(every_event_may_close_the_watcher, reset_table, NULL)
{
    const char *const moments[] = {"[on]", "*", "b"};
    struct listener e;
    execute("SELECT wb.watch(true)");
    for (size_t i = 0; i < sizeof moments / sizeof moments[0]; i++) {
        listener_open(&e);
        e.close_at = moments[i];
        while (!e.closed) {
            uv_run(&e.loop, UV_RUN_DEFAULT);
            if (strcmp(e.transcript, "[on] * ") == 0) {
                execute("INSERT INTO wb.entry VALUES ('a', '1', 1), ('b', '1', 1), ('c', '1', 1);"
                        " DELETE FROM wb.entry");
            }
        }
        const char *last = strstr(e.transcript, moments[i]);
        assert_non_null(last);
        assert_int_equal(strlen(last), strlen(moments[i]) + 1); /* nothing follows it */
        e.transcript[0] = '\0';
        listener_close(&e);
    }
}

TEST_WITH(a_watcher_can_be_closed_in_any_state, reset_table, NULL)
{
    struct listener e;
    execute("SELECT wb.watch(true)");
    listener_open(&e); /* at once */
    listener_close(&e);
    for (int turns = 1; turns < 30; turns++) {
        listener_open(&e);
        for (int i = 0; i < turns; i++) {
            uv_run(&e.loop, UV_RUN_NOWAIT);
        }
        e.transcript[0] = '\0';
        listener_close(&e);
    }
    listener_open_at(&e, "host=/nowhere", NULL, 0, OFTEN_MS); /* while it waits for the next attempt */
    uv_run(&e.loop, UV_RUN_NOWAIT);
    listener_close(&e);
}

TEST_WITH(an_invalid_schema_name_is_refused, reset_table, NULL)
{
    uv_loop_t loop;
    assert_int_equal(uv_loop_init(&loop), 0);
    const struct pg_watcher_config config = {.dsn = server.dsn, .schema = ""};
    assert_null(pg_watcher_create(&loop, &config, &events, NULL));
    assert_int_equal(uv_loop_close(&loop), 0);
}

TEST_WITH(mapped_tables_are_watched_with_and_without_table_entry, reset_table, NULL)
{
    char *sql = schema_migration_sql(4, "wb");
    execute(sql);
    free(sql);
    execute("CREATE TABLE wb.t (id int PRIMARY KEY); SELECT wb.map('t:<id>', 'wb.t', '{}'), wb.watch(true)");
    struct listener e;
    listener_open(&e);
    expect_events(&e, "[on] * ");
    execute("ALTER TABLE wb.t DISABLE TRIGGER ALL");
    expect_events(&e, "[listening] ");
    execute("ALTER TABLE wb.t ENABLE TRIGGER ALL");
    expect_events(&e, "[on] * ");
    execute("ALTER TABLE wb.t DISABLE TRIGGER ALL; INSERT INTO wb.t VALUES (1);"
            "ALTER TABLE wb.t ENABLE TRIGGER ALL");
    expect_events(&e, "* ");
    execute("DROP TRIGGER wbcache_changed ON wb.entry");
    expect_events(&e, "[listening] ");
    execute("DELETE FROM wb.t");
    expect_events(&e, "t:1 ");
    execute("TRUNCATE wb.t");
    char *truncated = query("SELECT '*' || id || ' ' FROM wb.mapping");
    expect_events(&e, truncated);
    free(truncated);
    terminate_watcher();
    expect_events(&e, "[off] [listening] * ");
    listener_close(&e);
}

int main(void)
{
    return test_run_all(start_server, destroy_server);
}
