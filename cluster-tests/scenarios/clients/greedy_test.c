/* Greedy clients of one node, which leads a group: they do not read their answers, or a byte a second, or
 * they ask for rows that are larger than the node's memory. What the node holds for them is bounded, and
 * the other clients of the group do not notice them. */
#include "cluster-tests/harness/attackers/siege.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/sql.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "proto/base/status.h"
#include "proto/limits.h"

#define MIB ((uint64_t)1024 * 1024)

enum {
    VALUES = 64, /* in memory */
    VALUE_BYTES = 256 * 1024,
    ROWS = LIMIT_REQUEST_KEYS, /* in PostgreSQL only, each of LIMIT_VALUE_BYTES */
    CONNECTIONS_MAX = 1000,
    NOT_READING = 200,
    ASKERS = 8,
    ASKER_WINDOW = 2,
    ASKER_DEADLINE_MS = 5000,
    /* While answers of megabytes are made as fast as the node can, it is busy, and so are PostgreSQL and the
     * attackers, on the same processors. */
    BUSY_SLACK_US = 500000, /* see siege_window_end */
    FEW_KEYS = 3,           /* values of the largest size that fit in one answer */
    WATCH_MS = 3000,
    AWAIT_MS = 60000,
    CALL_MS = 10000,
};

/* limits.client_bytes and limits.memory_max as they are set below. */
#define CLIENT_BYTES (64 * MIB)
#define MEMORY_MAX   (128 * MIB)
/* Over client_bytes each connection may still hold its share of it (rpc/server/rpc_server.h). */
#define SHARE_BYTES (CLIENT_BYTES / CONNECTIONS_MAX)
/* What grows besides: malloc's pools and what they lose between large buffers that come and go, one answer
 * that is being written, the log in memory. */
#define SLACK_BYTES (48 * MIB)
/* The answers of PostgreSQL that are being read (flush/pg/load/pg_load_request.h), twice: libpq's buffer, and
 * its result. */
#define LOAD_BYTES (16 * MIB)

static void expect_growth(const struct siege *g, uint64_t most)
{
    uint64_t growth = siege_growth_bytes(g);
    say("  the node grew by %" PRIu64 " MiB; allowed: %" PRIu64 " MiB", growth / MIB, most / MIB);
    assert_true(growth <= most);
}

/* Return whether the node lost its leadership because the machine is too busy. Then it answers nothing
 * else. */
static bool leader_was_starved(const struct attack_report *r, const struct siege *g)
{
    return g->busy && r->answers[STATUS_NOT_LEADER] > 0;
}

static bool some_are_ok(const struct attack_report *r, void *data)
{
    return r->answers[STATUS_OK] > 0 || leader_was_starved(r, data);
}

static bool some_are_refused(const struct attack_report *r, void *data)
{
    return r->answers[STATUS_TOO_BIG] + r->answers[STATUS_TIMEOUT] > 0 || leader_was_starved(r, data);
}

/* ---- Unread answers ---- */

static void store_values(struct siege *g)
{
    struct wbcache *cache = cluster_open_cache(&g->scenario->cluster, CALL_MS);
    char *value = xcalloc(1, VALUE_BYTES);
    for (unsigned i = 0; i < VALUES; i++) {
        char key[64];
        int len = snprintf(key, sizeof key, "%s%08u", g->prefix, i);
        assert_int_equal(wbcache_set(cache, key, (size_t)len, value, VALUE_BYTES, NULL), WBCACHE_OK);
    }
    free(value);
    wbcache_close(cache);
}

static void unread_answers_are_bounded(struct siege *g, enum attack_reading reading)
{
    bool slowly = reading == ATTACK_READS_SLOWLY;
    say("%d connections ask for values of %d KiB and read %s", NOT_READING, VALUE_BYTES / 1024,
        slowly ? "a byte a second" : "nothing");
    struct attacker *a = siege_attack(g, &(struct attack){.connections = NOT_READING,
                                             .reading = reading,
                                             .add_more = payload_add_get,
                                             .source = {.keys = VALUES, .keys_per_request = 1},
                                             .turns_per_second = slowly ? NOT_READING : 0});
    siege_expect_steady(g, slowly ? "with slow readers" : "with unread answers", WATCH_MS);
    struct attack_report r = attacker_report(a);
    siege_say_report(&r);
    attacker_stop(a);
    expect_growth(g, CLIENT_BYTES + NOT_READING * SHARE_BYTES + SLACK_BYTES);
    siege_wait_alone(g);
}

/* ---- Misses ---- */

/* Insert the rows. PostgreSQL compresses them, so they need little disk. */
static void store_rows(struct siege *g, const char *prefix)
{
    PGconn *conn = sql_connect_or_fail(g->scenario->cluster.database);
    uint64_t begun_ms = clock_boot_ms();
    sql_run_or_fail(conn,
        "INSERT INTO wb.entry (key, value, version) "
        "VALUES (convert_to('%s00000000', 'UTF8'), convert_to(repeat('x', %d), 'UTF8'), 1)",
        prefix, LIMIT_VALUE_BYTES);
    sql_run_or_fail(conn, /* copies the compressed value */
        "INSERT INTO wb.entry (key, value, version) "
        "SELECT convert_to('%s' || lpad(n::text, 8, '0'), 'UTF8'), value, 1 "
        "FROM wb.entry, generate_series(1, %d) AS n WHERE key = convert_to('%s00000000', 'UTF8')",
        prefix, ROWS - 1, prefix);
    say("  PostgreSQL has %d rows of %d KiB each, after %" PRIu64 " ms", ROWS, LIMIT_VALUE_BYTES / 1024,
        clock_boot_ms() - begun_ms);
    PQfinish(conn);
}

static void misses_are_bounded(struct siege *g, const char *prefix, unsigned keys_per_request)
{
    say("%d connections with %d requests at a time ask for %u of these rows in each", ASKERS, ASKER_WINDOW,
        keys_per_request);
    struct attack attack = {
        .connections = ASKERS,
        .add_more = payload_add_get,
        .source = {.keys = ROWS, .keys_per_request = keys_per_request, .deadline_ms = ASKER_DEADLINE_MS},
        .window = ASKER_WINDOW,
    };
    snprintf(attack.source.prefix, sizeof attack.source.prefix, "%s", prefix);
    struct attacker *a = siege_attack(g, &attack);
    siege_expect_steady(g, "with misses", WATCH_MS);
    uint64_t most = g->resident_bytes_max;
    if (keys_per_request == ROWS) { /* too much for an answer */
        siege_await(g, a, "requests for all rows are refused", AWAIT_MS, some_are_refused, g);
    } else {
        siege_await(g, a, "requests for a few rows are answered", AWAIT_MS, some_are_ok, g);
    }
    g->resident_bytes_max = most > g->resident_bytes_max ? most : g->resident_bytes_max;
    struct attack_report r = attacker_report(a);
    siege_say_report(&r);
    attacker_stop(a);
    /* The values in memory, those that only an unfinished answer holds, and the answers. */
    expect_growth(g, MEMORY_MAX + CLIENT_BYTES + LOAD_BYTES + SLACK_BYTES);
    assert_true(keys_per_request < ROWS || r.answers[STATUS_OK] == 0);
    siege_wait_alone(g);
}

SCENARIO_DEFAULTS(.groups = "3", .elections = true);

SCENARIO(greedy_clients_disturb_no_others)
{
    struct siege g;
    char rows[32];
    const char *const settings[] = {"limits.client_bytes=64MiB", "limits.memory_max=128MiB",
        "limits.connections=1000", SQL_WRITES_ENTRY, NULL};
    siege_begin(&g, *state, settings);
    store_values(&g);
    g.slack_us = BUSY_SLACK_US;
    unread_answers_are_bounded(&g, ATTACK_NEVER_READS);
    unread_answers_are_bounded(&g, ATTACK_READS_SLOWLY);
    snprintf(rows, sizeof rows, "%.*srow:", (int)strcspn(g.prefix, "b"), g.prefix);
    store_rows(&g, rows);
    misses_are_bounded(&g, rows, FEW_KEYS);
    misses_are_bounded(&g, rows, ROWS);
    siege_expect_steady(&g, "after all attacks", WATCH_MS);
    siege_end(&g);
    siege_expect_same_leaders(&g);
    g.scenario->passed = true;
}
