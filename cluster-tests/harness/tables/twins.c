#include "cluster-tests/harness/tables/twins.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/clock.h"
#include "proto/slot.h"

enum { WORDS_MAX = 24, RETRY_MS = 20, NO_SUCH_CALL = -1000 };

void twins_init(struct twins *t, struct app *a)
{
    char addresses[REDIS_ASK_ADDRESSES_BYTES];
    *t = (struct twins){.app = a};
    redis_ask_plain_addresses(a->cluster, addresses);
    redis_client_init(&t->plain, addresses, false);
    sql_run_or_fail(a->conn, "CREATE SCHEMA twin; CREATE TABLE twin.replayed AS SELECT 0 AS bytes");
}

void twins_deinit(struct twins *t)
{
    redis_client_deinit(&t->plain);
    buf_deinit(&t->journal);
    buf_deinit(&t->queued_commands);
    buf_deinit(&t->queued_statements);
}

/* ---- Writes ---- */

/* @words: the command's name, its key, and pairs of names and values; XADD has its * before the pairs. */
static int call_library(struct wbcache *cache, const char *const *words)
{
    const char *name = words[0], *key = words[1];
    if (key == NULL) {
        return NO_SUCH_CALL;
    }
    struct wbcache_field fields[WORDS_MAX / 2];
    size_t n = 0;
    for (const char *const *pair = words + (strcmp(name, "XADD") == 0 ? 3 : 2);
        pair[0] != NULL && pair[1] != NULL; pair += 2) {
        fields[n++] = (struct wbcache_field){pair[0], strlen(pair[0]), pair[1], strlen(pair[1])};
    }
    if (strcmp(name, "WB.ADD") == 0) {
        return wbcache_add(cache, key, strlen(key), fields, n, NULL);
    }
    if (strcmp(name, "XADD") == 0) {
        return wbcache_append_row(cache, key, strlen(key), fields, n, NULL);
    }
    if (strncmp(key, "cart:", 5) == 0) {
        return NO_SUCH_CALL; /* the library writes no collection */
    }
    if (strcmp(name, "HSET") == 0) {
        return wbcache_hset(cache, key, strlen(key), fields, n, NULL, NULL);
    }
    if (strcmp(name, "HINCRBY") == 0 && n == 1) {
        return wbcache_hincr(cache, key, strlen(key), fields[0].name, fields[0].name_len,
            strtoll(fields[0].value, NULL, 10), NULL, NULL);
    }
    if (strcmp(name, "INCRBY") == 0 && words[2] != NULL) {
        return wbcache_incr(cache, key, strlen(key), strtoll(words[2], NULL, 10), NULL, NULL);
    }
    if (strcmp(name, "DEL") == 0) {
        return wbcache_del(cache, key, strlen(key), NULL);
    }
    return NO_SUCH_CALL;
}

/* The number of a node that runs, from 0. */
static unsigned pick_node(struct app *a)
{
    for (;;) {
        unsigned node = scenario_random(a->scenario, a->cluster->nodes);
        if (a->cluster->pids[node + 1] != 0) {
            return node;
        }
    }
}

/* Send @lines, and return the reply to the last one. */
static struct reply ask_plain_port(struct twins *t, const char *lines)
{
    struct reply reply = {0};
    unsigned node = pick_node(t->app);
    bool ok =
        redis_client_connect(&t->plain, node) && redis_client_send(&t->plain, node, bytes_from_text(lines));
    for (const char *end = strchr(lines, '\n'); ok && end != NULL; end = strchr(end + 1, '\n')) {
        ok = redis_client_receive(&t->plain, node, APP_WAIT_MS, &reply);
    }
    if (!ok) {
        fail_msg("%s: no reply", lines);
    }
    return reply;
}

/* False: nothing was done, because PostgreSQL is away. */
static bool is_accepted(struct reply reply, const char *command)
{
    if (reply_is_error_of(&reply, "DATABASEDOWN")) {
        return false;
    }
    bool refused = reply_is_error(&reply);
    for (uint32_t i = 0; i < reply.children; i++) {
        struct reply part = reply_next(&reply.inside);
        refused = refused || reply_is_error(&part);
    }
    if (refused) {
        fail_msg("%s: %.*s", command, (int)reply.whole.len, (const char *)reply.whole.data);
    }
    return true;
}

static bool try_transaction(struct twins *t, const char *commands)
{
    return is_accepted(ask_plain_port(t, TEXT("MULTI\r\n%sEXEC\r\n", commands)), commands);
}

static bool try_command(struct twins *t, const char *command)
{
    struct app *a = t->app;
    char copy[APP_TEXT_BYTES], *rest = copy;
    const char *words[WORDS_MAX + 1] = {0};
    transcript_format(copy, "%s", command);
    for (unsigned n = 0; rest != NULL && n < WORDS_MAX; n++) {
        words[n] = strsep(&rest, " ");
    }
    unsigned way = scenario_random(a->scenario, 3);
    int code = way == 0 ? call_library(a->library, words) : NO_SUCH_CALL;
    if (code != NO_SUCH_CALL) {
        if (code != WBCACHE_OK && code != WBCACHE_DATABASE_DOWN) {
            fail_msg("%s, by the library: %s", command, wbcache_errmsg(a->library));
        }
        return code == WBCACHE_OK;
    }
    /* While a node is dead, the cluster port may redirect to it. */
    bool all_run = a->cluster->pids[1] != 0 && a->cluster->pids[2] != 0 && a->cluster->pids[3] != 0;
    return is_accepted(
        way == 1 && all_run ? redis_ask(&a->redis, words) : ask_plain_port(t, TEXT("%s\r\n", command)),
        command);
}

/* Repeat @attempt with @commands until they are accepted. Then add @statements to the journal. */
static void send_commands(struct twins *t, bool (*attempt)(struct twins *t, const char *commands),
    const char *commands, const char *statements)
{
    uint64_t sent_ms = clock_wall_ms();
    while (!attempt(t, commands)) {
        assert_true(clock_wall_ms() < sent_ms + APP_WAIT_MS);
        pass_ms(RETRY_MS);
    }
    buf_printf(&t->journal, "SET LOCAL twin.during = '[%" PRIu64 ",%" PRIu64 "]'; %s", sent_ms,
        clock_wall_ms(), statements);
}

static void send_queued(struct twins *t)
{
    if (t->queued_commands.len > 0) {
        send_commands(t, try_transaction, (const char *)t->queued_commands.data,
            (const char *)t->queued_statements.data);
    }
    buf_clear(&t->queued_commands);
    buf_clear(&t->queued_statements);
}

void twins_use_transactions(struct twins *t, bool on)
{
    send_queued(t);
    t->queues = on;
}

void twins_by_cache(struct twins *t, const char *command, const char *statement)
{
    if (!t->queues) {
        send_commands(t, try_command, command, TEXT("%s; -- %s\n", statement, command));
        return;
    }
    const char *key = command + strcspn(command, " ") + 1;
    unsigned slot = slot_of(bytes_of(key, strcspn(key, " ")));
    if (slot != t->queued_slot) {
        send_queued(t);
    }
    t->queued_slot = slot;
    buf_printf(&t->queued_statements, "%s; -- %s: %s\n", statement,
        t->queued_commands.len == 0 ? "MULTI" : "the same MULTI", command);
    buf_printf(&t->queued_commands, "%s\r\n", command);
}

void twins_by_sql(struct twins *t, const char *statement)
{
    if (t->sql == TWINS_SQL_RESTS) {
        return;
    }
    send_queued(t);
    PGresult *result = PQexec(t->app->conn, statement);
    if (PQresultStatus(result) == PGRES_FATAL_ERROR) {
        fail_msg("%s: %s", statement, PQresultErrorMessage(result));
    }
    PQclear(result);
    buf_printf(&t->journal, "%s%s;\n", t->sql == TWINS_SQL_LOST ? "-- lost: " : "", statement);
}

void twins_by_either(struct twins *t, const char *command, const char *statement)
{
    if (scenario_random(t->app->scenario, 4) == 0 && t->sql != TWINS_SQL_RESTS) {
        twins_by_sql(t, statement);
    } else {
        twins_by_cache(t, command, statement);
    }
}

/* ---- Comparisons ---- */

/* The result of the last of @statements. Free it with PQclear. */
static PGresult *run(struct twins *t, const char *statements)
{
    PGresult *result = PQexec(t->app->conn, statements);
    if (PQresultStatus(result) == PGRES_FATAL_ERROR) {
        fail_msg("%s", PQresultErrorMessage(result));
    }
    return result;
}

void twins_replay(struct twins *t)
{
    FILE *file = fopen(TEXT("%s/twin.sql", t->app->cluster->dir), "w");
    assert_non_null(file);
    assert_int_equal(fwrite(t->journal.data, 1, t->journal.len, file), t->journal.len);
    assert_int_equal(fclose(file), 0);
    size_t done = (size_t)sql_number_or_fail(t->app->conn, "TABLE twin.replayed");
    struct buf statements = {0};
    buf_printf(&statements, "SET LOCAL search_path = twin; UPDATE replayed SET bytes = %zu; %.*s",
        t->journal.len, (int)(t->journal.len - done), (const char *)t->journal.data + done);
    PQclear(run(t, (const char *)statements.data));
    buf_deinit(&statements);
}

unsigned twins_count_differences(struct twins *t, const char *query)
{
    PGresult *rows =
        run(t, TEXT("CREATE TEMP TABLE mapped ON COMMIT DROP AS %s; "
                    "SET LOCAL search_path = twin; CREATE TEMP TABLE plain ON COMMIT DROP AS %s; "
                    "SELECT m::text, 'mapped' FROM (TABLE mapped EXCEPT ALL TABLE plain) m UNION ALL "
                    "SELECT p::text, 'twin' FROM (TABLE plain EXCEPT ALL TABLE mapped) p ORDER BY 1",
                   query, query));
    int n = PQntuples(rows);
    for (int row = 0; row < n; row++) {
        say("%s: only the %s table has %s", strstr(query, "FROM"), PQgetvalue(rows, row, 1),
            PQgetvalue(rows, row, 0));
    }
    PQclear(rows);
    return (unsigned)n;
}

void twins_expect_reads(struct twins *t, const char *query)
{
    PGresult *rows = run(t, TEXT("SET LOCAL search_path = twin; %s", query));
    assert_true(PQntuples(rows) > 0);
    for (int row = 0; row < PQntuples(rows); row++) {
        cache_soon(
            t->app, PQgetvalue(rows, row, 0), PQgetisnull(rows, row, 1) ? "nil" : PQgetvalue(rows, row, 1));
    }
    PQclear(rows);
}
