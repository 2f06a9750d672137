#include "flush/pg/test/connection_probe.h"

#include <string.h>

#include "proto/test/test.h"

/* Each event stops the loop, which would otherwise wait for the next one. */
static struct client *event(void *data)
{
    struct client *c = data;
    uv_stop(&c->loop);
    return c;
}

static void on_ready(void *data)
{
    event(data)->ready = true;
}

static void on_result(void *data, PGresult *result)
{
    struct client *c = event(data);
    PQclear(c->result);
    c->result = result;
}

static void on_synced(void *data)
{
    event(data)->synced++;
}

static void on_closed(void *data)
{
    event(data)->closed = true;
}

static void on_notified(void *data, const char *channel, const char *payload)
{
    struct client *c = event(data);
    snprintf(c->notification, sizeof c->notification, "%s=%s", channel, payload);
    c->notified++;
    if (c->notified == c->close_at) {
        pg_connection_close_then(c->conn, on_closed, c);
        c->conn = NULL;
    }
}

static void on_lost(void *data, const struct flush_error *error)
{
    struct client *c = event(data);
    c->lost = true;
    c->error = *error;
}

const struct pg_connection_events client_events = {
    .ready = on_ready, .result = on_result, .synced = on_synced, .notified = on_notified, .lost = on_lost};

static void on_watchdog(uv_timer_t *timer)
{
    (void)timer;
    fail_msg("nothing happened for 20 s");
}

static void client_start(
    struct client *c, struct pg_connection_config config, const struct pg_connection_events *with)
{
    *c = (struct client){0};
    assert_int_equal(uv_loop_init(&c->loop), 0);
    uv_timer_init(&c->loop, &c->watchdog);
    uv_timer_start(&c->watchdog, on_watchdog, 20 * 1000, 0);
    config.loop = &c->loop;
    config.application_name = "connection test";
    config.limits.statement_timeout_ms = 10 * 60 * 1000;
    c->conn = pg_connection_open(&config, with, c);
}

void client_open(struct client *c, const char *dsn, const struct pg_connection_events *with)
{
    client_start(c, (struct pg_connection_config){.dsn = dsn}, with);
}

void client_turn(struct client *c)
{
    uv_run(&c->loop, UV_RUN_DEFAULT);
}

void client_close(struct client *c)
{
    if (c->conn != NULL) {
        pg_connection_close_then(c->conn, on_closed, c);
    }
    while (!c->closed) {
        client_turn(c);
    }
    uv_close((uv_handle_t *)&c->watchdog, NULL);
    uv_run(&c->loop, UV_RUN_DEFAULT);
    assert_int_equal(uv_loop_close(&c->loop), 0);
    PQclear(c->result);
}

bool client_connect(struct client *c, struct pg_connection_config config)
{
    client_start(c, config, &client_events);
    while (!c->ready && !c->lost) {
        client_turn(c);
    }
    return c->ready;
}

void client_open_ready(struct client *c, const char *dsn)
{
    if (!client_connect(c, (struct pg_connection_config){.dsn = dsn})) {
        fail_msg("%s", c->error.message);
    }
}

void client_assert_lost(struct client *c, enum flush_error_class class, const char *words)
{
    while (!c->lost) {
        client_turn(c);
    }
    if (c->error.class != class || strstr(c->error.message, words) == NULL) {
        fail_msg("class %d: %s", c->error.class, c->error.message);
    }
    client_close(c);
}

void client_run(struct client *c, const char *sql)
{
    unsigned before = c->synced;
    pg_connection_query(c->conn, sql, NULL);
    pg_connection_sync(c->conn);
    while (c->synced == before) {
        assert_false(c->lost);
        client_turn(c);
    }
}
