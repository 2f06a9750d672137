/* The steps of a transcript: each asks a question, writes the answer as one line, and compares it. */
#include "cluster-tests/harness/tables/app.h"

#include <fnmatch.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/group_sums.h"
#include "proto/base/clock.h"

enum { POLL_MS = 10, ITEMS_MAX = 64, ITEM_BYTES = 256 };

const char *transcript_format(char *out, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    int len = vsnprintf(out, APP_TEXT_BYTES, format, args);
    va_end(args);
    assert_in_range(len, 0, APP_TEXT_BYTES - 1);
    return out;
}

static void answer_append(struct app *a, const char *separator, const char *text)
{
    size_t len = strlen(a->answer);
    assert_true(len + strlen(separator) + strlen(text) < sizeof a->answer);
    stpcpy(stpcpy(a->answer + len, separator), text);
}

/* @ask appends to a->answer. With @soon it is repeated. */
static void step(struct app *a, const char *label, void (*ask)(struct app *a, const char *question),
    const char *question, const char *expected, bool soon)
{
    uint64_t start_ms = clock_boot_ms();
    for (;;) {
        a->answer[0] = '\0';
        ask(a, question);
        uint64_t took_ms = clock_boot_ms() - start_ms;
        if (fnmatch(expected, a->answer, FNM_NOESCAPE) == 0) {
            say("%s %s -> %s%s", label, question, a->answer,
                soon ? TEXT(" (after %" PRIu64 " ms)", took_ms) : "");
            return;
        }
        if (!soon || took_ms > APP_WAIT_MS) {
            fail_msg("%s %s\n    gives: %s\n expected: %s", label, question, a->answer, expected);
        }
        pass_ms(POLL_MS);
    }
}

/* ---- The Redis port ---- */

struct items {
    char text[ITEMS_MAX][ITEM_BYTES];
    size_t n;
};

static void items_add(struct items *items, struct reply r)
{
    if (r.type == '*' && !r.null) {
        for (uint32_t i = 0; i < r.children; i++) {
            items_add(items, reply_next(&r.inside));
        }
        return;
    }
    struct bytes text = r.null ? bytes_from_text("nil") : r.text;
    assert_true(items->n < ITEMS_MAX);
    snprintf(items->text[items->n++], ITEM_BYTES, "%.*s", (int)text.len, (const char *)text.data);
}

static int items_compare(const void *left, const void *right)
{
    return strcmp(left, right);
}

static struct reply send_command(struct app *a, const char *command)
{
    char copy[APP_TEXT_BYTES], *rest = copy;
    const char *words[REDIS_ASK_WORDS_MAX + 1] = {0};
    snprintf(copy, sizeof copy, "%s", command);
    for (unsigned n = 0; rest != NULL && n < REDIS_ASK_WORDS_MAX; n++) {
        words[n] = strsep(&rest, " ");
    }
    return redis_ask(&a->redis, words);
}

static void ask_cache(struct app *a, const char *command)
{
    struct items items = {0};
    items_add(&items, send_command(a, command));
    bool pairs = strncmp(command, "HGETALL", 7) == 0;
    if (pairs) {
        qsort(items.text, items.n / 2, 2 * sizeof items.text[0], items_compare);
    }
    for (size_t i = 0; i < items.n; i++) {
        answer_append(a, i == 0 ? "" : pairs && i % 2 == 1 ? "=" : " ", items.text[i]);
    }
}

void cache(struct app *a, const char *command, const char *expected)
{
    step(a, "C", ask_cache, command, expected, false);
}

void cache_soon(struct app *a, const char *command, const char *expected)
{
    step(a, "C", ask_cache, command, expected, true);
}

void cache_from_node(struct app *a, unsigned node, const char *command, const char *expected)
{
    a->redis.node = node;
    redis_ask_expect(&a->redis, WORDS("READONLY"), "+OK");
    step(a, TEXT("C at node %u:", node + 1), ask_cache, command, expected, true);
    redis_client_drop(&a->redis.client, node);
}

void cache_on_each_node(struct app *a, const char *command, const char *expected)
{
    for (unsigned node = 0; node < a->cluster->nodes; node++) {
        cache_from_node(a, node, command, expected);
        assert_int_equal(a->redis.node, node);
    }
}

static void scan_node(struct app *a, const char *arguments, struct items *items)
{
    char cursor[32] = "0";
    do {
        struct reply r = send_command(a, TEXT("SCAN %s%s", cursor, arguments));
        assert_int_equal(r.children, 2);
        struct bytes next = reply_next(&r.inside).text;
        snprintf(cursor, sizeof cursor, "%.*s", (int)next.len, (const char *)next.data);
        items_add(items, reply_next(&r.inside));
    } while (strcmp(cursor, "0") != 0);
}

static void ask_leaders(struct app *a, const char *command)
{
    struct items items = {0};
    bool asked[CLUSTER_NODES_MAX] = {0};
    int64_t sum = 0, count;
    for (unsigned group = 0; group < a->cluster->groups; group++) {
        a->redis.node = cluster_leader(a->cluster, group) - 1;
        if (asked[a->redis.node]) {
            continue;
        }
        asked[a->redis.node] = true;
        if (strncmp(command, "SCAN", 4) == 0) {
            scan_node(a, command + 4, &items);
            continue;
        }
        struct reply r = send_command(a, command);
        if (r.type == ':' && reply_number(&r, &count)) {
            sum += count;
        } else if (!r.null && r.type != '+') {
            items_add(&items, r);
        }
    }
    if (strcmp(command, "DBSIZE") == 0) {
        answer_append(a, "", TEXT("%" PRId64, sum));
    }
    qsort(items.text, items.n, sizeof items.text[0], items_compare);
    for (size_t i = 0; i < items.n; i++) {
        answer_append(a, i == 0 ? "" : " ", items.text[i]);
    }
}

void cache_on_leaders(struct app *a, const char *command, const char *expected)
{
    step(a, "C at all leaders:", ask_leaders, command, expected, false);
}

void transaction(struct app *a, const char *key, const char *const *commands, const char *expected)
{
    a->redis.node = cluster_leader(a->cluster, app_group_of(a, key)) - 1;
    cache(a, "MULTI", "OK");
    for (; *commands != NULL; commands++) {
        cache(a, *commands, "QUEUED");
    }
    cache(a, "EXEC", expected);
}

/* ---- SQL ---- */

static void ask_sql(struct app *a, const char *statements)
{
    PGresult *result = PQexec(a->conn, statements);
    if (PQresultStatus(result) == PGRES_FATAL_ERROR) {
        const char *sqlstate = PQresultErrorField(result, PG_DIAG_SQLSTATE);
        answer_append(a, "ERROR ",
            sqlstate == NULL ? PQerrorMessage(a->conn)
                             : TEXT("%s %s", sqlstate, PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY)));
    }
    for (int row = 0; row < PQntuples(result); row++) {
        answer_append(a, row > 0 ? " " : "", "");
        for (int column = 0; column < PQnfields(result); column++) {
            answer_append(a, column > 0 ? "|" : "",
                PQgetisnull(result, row, column) ? "NULL" : PQgetvalue(result, row, column));
        }
    }
    PQclear(result);
}

void sql(struct app *a, const char *statements, const char *expected)
{
    step(a, "S", ask_sql, statements, expected, false);
}

void sql_soon(struct app *a, const char *statements, const char *expected)
{
    step(a, "S", ask_sql, statements, expected, true);
}

/* ---- Where a key is ---- */

void flushed(struct app *a, const char *key)
{
    cache_soon(a, TEXT("WB.WAITFLUSH %s 1000", key), "1");
}

static void ask_to_forget(struct app *a, const char *key)
{
    struct wbcache_key_state state;
    ask_cache(a, TEXT("WB.FORGET %s", key));
    assert_int_equal(wbcache_key_status(a->library, key, strlen(key), &state), WBCACHE_OK);
    answer_append(a, "", state.in_memory ? ", but it is in memory" : "");
}

void forgotten(struct app *a, const char *key)
{
    step(a, "C WB.FORGET", ask_to_forget, key, "1", true);
    for (unsigned node = 1; node <= a->cluster->nodes; node++) {
        cluster_wait_caught_up(a->cluster, node);
    }
}

static void ask_quarantine(struct app *a, const char *key)
{
    struct wbcache_quarantined row;
    send_command(a, TEXT("WB.WAITFLUSH %s 10", key)); /* a waiting client hastens the flush */
    int code = wbcache_quarantine_get(a->library, key, strlen(key), &row);
    answer_append(
        a, "", code == WBCACHE_OK ? TEXT("%s %s", row.sqlstate, row.message) : wbcache_code_name(code));
}

void quarantined(struct app *a, const char *key, const char *expected)
{
    step(a, "in quarantine:", ask_quarantine, key, expected, true);
}

void all_flushed(struct app *a)
{
    uint64_t start_ms = clock_boot_ms();
    wbcache_flush(a->library); /* only to hasten it */
    group_sums_wait_quarantined(a->cluster, 0, APP_WAIT_MS);
    say("nothing is dirty or in quarantine (after %" PRIu64 " ms)", clock_boot_ms() - start_ms);
}

static int append_differences(void *data, const struct wbcache_verify *verify)
{
    struct app *a = data;
    for (size_t i = 0; i < verify->n && strlen(a->answer) < ITEM_BYTES; i++) {
        const struct wbcache_difference *d = &verify->differences[i];
        answer_append(
            a, a->answer[0] == '\0' ? "" : " ", TEXT("%.*s", (int)d->key_len, (const char *)d->key));
    }
    return WBCACHE_OK;
}

static void ask_verify(struct app *a, const char *key)
{
    struct wbcache_verify verify = {0};
    send_command(a, TEXT("EXISTS %s", key));
    if (wbcache_verify_all(a->library, &verify, append_differences, a) != WBCACHE_OK) {
        answer_append(a, "", wbcache_errmsg(a->library));
    } else if (verify.compared == 0) {
        answer_append(a, "", "nothing was compared");
    }
}

void verified(struct app *a, const char *key, const char *differing)
{
    step(a, "verify, after a read of", ask_verify, key, differing, true);
}
