#include "cluster-tests/harness/tables/visitors.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/clients/redis_ask.h"
#include "cluster-tests/harness/group_sums.h"
#include "cluster-tests/harness/scenario.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"

enum { THREADS = 20, RETRY_MS = 20, WORD_BYTES = 32, LINE_BYTES = 256 };

struct visitor {
    struct visitors *all;
    unsigned number;
    pthread_t thread;
    struct wbcache *cache;
    struct redis_client redis;
    PGconn *conn;
    char error[2 * LINE_BYTES];
};

/* Values of visitors.moment. */
struct event_times {
    uint64_t sent, acknowledged;
};

struct visitors {
    struct cluster *cluster;
    struct visitors_options options;
    struct visitor threads[THREADS];
    struct event_times *events; /* by visit */
    _Atomic uint64_t moment;
    _Atomic unsigned avoided;
    _Atomic bool stopping;

    pthread_mutex_t mutex; /* guards what follows */
    pthread_cond_t wake;
    unsigned admitted, begun, acknowledged;
    const char *error; /* of the first thread that has failed */
};

static struct visitors *running_visitors;

/* The ways to increment, in turn. */
enum visit_kind { VISIT_HINCRBY, VISIT_ADD, VISIT_MULTI };

static enum visit_kind kind_of_visit(const struct visitors *v, unsigned visit)
{
    return (enum visit_kind)(visit / v->options.pages % (v->options.plain ? 3 : 2));
}

/* ---- The threads ---- */

static int call_library(struct visitor *t, unsigned visit, bool event)
{
    char key[WORD_BYTES], number[WORD_BYTES];
    size_t key_len =
        (size_t)snprintf(key, sizeof key, "%s:{%u}", event ? "views" : "page", visit % t->all->options.pages);
    if (event) {
        size_t len = (size_t)snprintf(number, sizeof number, "%u", visit);
        return wbcache_append_row(
            t->cache, key, key_len, &(struct wbcache_field){"visit", 5, number, len}, 1, NULL);
    }
    if (kind_of_visit(t->all, visit) == VISIT_ADD) {
        return wbcache_add(t->cache, key, key_len, &(struct wbcache_field){"visits", 6, "1", 1}, 1, NULL);
    }
    return wbcache_hincr(t->cache, key, key_len, "visits", 6, 1, NULL, NULL);
}

static bool write_by_library(struct visitor *t, unsigned visit, bool event)
{
    int code;
    while ((code = call_library(t, visit, event)) == WBCACHE_DATABASE_DOWN && !t->all->stopping) {
        pass_ms(RETRY_MS);
    }
    if (code != WBCACHE_OK) {
        snprintf(t->error, sizeof t->error, "visit %u: %s: %s", visit, wbcache_code_name(code),
            wbcache_errmsg(t->cache));
    }
    return code == WBCACHE_OK;
}

/* Send @lines, and receive the reply to each. *@last gets the last one. */
static bool exchange_lines(struct visitor *t, const char *lines, struct reply *last)
{
    unsigned node = t->number % t->redis.nodes;
    if (node + 1 == t->all->avoided) {
        node = (node + 1) % t->redis.nodes;
    }
    bool ok =
        redis_client_connect(&t->redis, node) && redis_client_send(&t->redis, node, bytes_from_text(lines));
    for (const char *end = strchr(lines, '\n'); ok && end != NULL; end = strchr(end + 1, '\n')) {
        ok = redis_client_receive(&t->redis, node, VISITORS_WAIT_MS, last);
    }
    return ok;
}

static bool has_error(struct reply r)
{
    for (uint32_t i = 0; i < r.children; i++) {
        if (has_error(reply_next(&r.inside))) {
            return true;
        }
    }
    return r.null || reply_is_error(&r);
}

static bool write_by_plain_port(struct visitor *t, unsigned visit, bool event)
{
    char lines[LINE_BYTES];
    unsigned page = visit % t->all->options.pages;
    enum visit_kind kind = kind_of_visit(t->all, visit);
    if (kind == VISIT_MULTI) {
        snprintf(lines, sizeof lines,
            "MULTI\r\nHINCRBY page:{%u} visits 1\r\nXADD views:{%u} * visit %u audit t\r\n"
            "HINCRBY page:{%u} audited 1\r\nEXEC\r\n",
            page, page, visit, page);
    } else if (event) {
        snprintf(lines, sizeof lines, "XADD views:{%u} * visit %u\r\n", page, visit);
    } else {
        snprintf(
            lines, sizeof lines, "%s page:{%u} visits 1\r\n", kind == VISIT_ADD ? "WB.ADD" : "HINCRBY", page);
    }
    struct reply r = {0};
    for (;; pass_ms(RETRY_MS)) {
        if (!exchange_lines(t, lines, &r)) {
            snprintf(t->error, sizeof t->error, "no reply to %s", lines);
            return false;
        }
        if (!has_error(r)) {
            return true;
        }
        if (!reply_is_error_of(&r, "DATABASEDOWN") || t->all->stopping) {
            snprintf(
                t->error, sizeof t->error, "%s%.*s", lines, (int)r.whole.len, (const char *)r.whole.data);
            return false;
        }
    }
}

static bool increment_in_sql(struct visitor *t, unsigned visit)
{
    char statement[LINE_BYTES];
    snprintf(statement, sizeof statement, "UPDATE page SET visits = visits + 1 WHERE id = %u",
        visit % t->all->options.pages);
    PGresult *result = PQexec(t->conn, statement);
    bool ok = strcmp(PQcmdTuples(result), "1") == 0;
    PQclear(result);
    if (!ok) {
        snprintf(t->error, sizeof t->error, "%s: %s", statement, PQerrorMessage(t->conn));
    }
    return ok;
}

static bool make_visit(struct visitor *t, unsigned visit)
{
    struct visitors *v = t->all;
    bool (*write)(struct visitor *, unsigned, bool) =
        v->options.plain ? write_by_plain_port : write_by_library;
    if (kind_of_visit(v, visit) != VISIT_MULTI && !write(t, visit, false)) {
        return false;
    }
    v->events[visit].sent = ++v->moment;
    if (!write(t, visit, true)) {
        return false;
    }
    v->events[visit].acknowledged = ++v->moment;
    return !v->options.also_in_sql || increment_in_sql(t, visit);
}

static void *visitor_run(void *data)
{
    struct visitor *t = data;
    struct visitors *v = t->all;
    pthread_mutex_lock(&v->mutex);
    while (!v->stopping && v->error == NULL) {
        if (v->begun == v->admitted) {
            pthread_cond_wait(&v->wake, &v->mutex);
            continue;
        }
        unsigned visit = v->begun++;
        pthread_mutex_unlock(&v->mutex);
        bool ok = make_visit(t, visit);
        pthread_mutex_lock(&v->mutex);
        if (ok) {
            v->acknowledged++;
        } else if (v->error == NULL) {
            v->error = t->error;
        }
    }
    pthread_mutex_unlock(&v->mutex);
    return NULL;
}

/* ---- The test's calls ---- */

struct visitors *visitors_start(struct cluster *c, const struct visitors_options *options)
{
    if (running_visitors != NULL) {
        visitors_stop(running_visitors);
    }
    char addresses[REDIS_ASK_ADDRESSES_BYTES];
    if (options->plain) {
        redis_ask_plain_addresses(c, addresses);
    }
    struct visitors *v = xcalloc(1, sizeof *v);
    v->cluster = c;
    v->options = *options;
    v->events = xcalloc(options->visits_max, sizeof *v->events);
    pthread_mutex_init(&v->mutex, NULL);
    pthread_cond_init(&v->wake, NULL);
    for (unsigned i = 0; i < THREADS; i++) {
        struct visitor *t = &v->threads[i];
        *t = (struct visitor){.all = v, .number = i};
        if (options->plain) {
            redis_client_init(&t->redis, addresses, false);
        } else {
            t->cache = cluster_open_cache(c, VISITORS_WAIT_MS);
        }
        if (options->also_in_sql) {
            t->conn = sql_connect_or_fail(c->database);
        }
        assert_int_equal(pthread_create(&t->thread, NULL, visitor_run, t), 0);
    }
    running_visitors = v;
    return v;
}

void visitors_stop(struct visitors *v)
{
    pthread_mutex_lock(&v->mutex);
    v->stopping = true;
    pthread_cond_broadcast(&v->wake);
    pthread_mutex_unlock(&v->mutex);
    for (unsigned i = 0; i < THREADS; i++) {
        struct visitor *t = &v->threads[i];
        pthread_join(t->thread, NULL);
        wbcache_close(t->cache);
        redis_client_deinit(&t->redis);
        PQfinish(t->conn);
    }
    pthread_cond_destroy(&v->wake);
    pthread_mutex_destroy(&v->mutex);
    free(v->events);
    free(v);
    running_visitors = NULL;
}

void visitors_avoid(struct visitors *v, unsigned node)
{
    v->avoided = node;
}

void visitors_admit(struct visitors *v, unsigned n)
{
    assert_in_range(v->admitted + n, 0, v->options.visits_max);
    pthread_mutex_lock(&v->mutex);
    v->admitted += n;
    pthread_cond_broadcast(&v->wake);
    pthread_mutex_unlock(&v->mutex);
}

unsigned visitors_admitted(struct visitors *v)
{
    return v->admitted; /* only this thread changes it */
}

void visitors_await(struct visitors *v, unsigned left)
{
    unsigned before = 0;
    for (uint64_t progress_ms = clock_boot_ms();; pass_ms(2)) {
        pthread_mutex_lock(&v->mutex);
        unsigned acknowledged = v->acknowledged;
        const char *error = v->error;
        pthread_mutex_unlock(&v->mutex);
        if (error != NULL) {
            fail_msg("%s", error);
        }
        if (v->admitted - acknowledged <= left) {
            return;
        }
        if (acknowledged > before) {
            before = acknowledged;
            progress_ms = clock_boot_ms();
        } else if (clock_boot_ms() - progress_ms > VISITORS_WAIT_MS) {
            fail_msg("only %u of %u visits are acknowledged", acknowledged, v->admitted);
        }
    }
}

static bool nothing_is_dirty(struct cluster *c, void *data)
{
    (void)data;
    struct group_sums sums;
    return group_sums(c, &sums) && sums.dirty == 0 && sums.recovering == 0;
}

void visitors_flush(struct visitors *v, unsigned n)
{
    visitors_admit(v, n);
    visitors_await(v, 0);
    cluster_wait(v->cluster, "all visits are flushed", VISITORS_WAIT_MS, nothing_is_dirty, NULL);
}

static void expect_events_in_order(struct visitors *v, PGconn *conn)
{
    PGresult *rows = PQexec(conn, "SELECT visit, page FROM page_view ORDER BY id");
    assert_int_equal(PQntuples(rows), v->admitted);
    uint64_t *last_sent = xcalloc(v->options.pages, sizeof *last_sent); /* by page, of the rows so far */
    for (int i = 0; i < PQntuples(rows); i++) {
        unsigned visit = (unsigned)strtoul(PQgetvalue(rows, i, 0), NULL, 10), page = visit % v->options.pages;
        assert_in_range(visit, 0, v->admitted - 1);
        assert_int_equal(strtoul(PQgetvalue(rows, i, 1), NULL, 10), page);
        const struct event_times *event = &v->events[visit];
        if (event->acknowledged < last_sent[page]) {
            fail_msg("visit %u was acknowledged before an event with a lower identity was sent", visit);
        }
        if (event->sent > last_sent[page]) {
            last_sent[page] = event->sent;
        }
    }
    free(last_sent);
    PQclear(rows);
}

void visitors_expect_exact(struct visitors *v, PGconn *conn, unsigned others)
{
    int64_t sum = sql_number_or_fail(conn, "SELECT sum(visits) FROM page");
    int64_t events = sql_number_or_fail(conn, "SELECT count(*) FROM page_view");
    int64_t distinct = sql_number_or_fail(conn, "SELECT count(DISTINCT visit) FROM page_view");
    say("  %u visits: the counters say %" PRId64 "; %" PRId64 " events, of which %" PRId64 " are distinct",
        v->admitted, sum, events, distinct);
    assert_int_equal(distinct, v->admitted);
    expect_events_in_order(v, conn);
    for (unsigned page = 0; page < v->options.pages; page++) {
        unsigned visits = (v->admitted + v->options.pages - 1 - page) / v->options.pages;
        assert_int_equal(sql_number_or_fail(conn, "SELECT visits FROM page WHERE id = %u", page),
            visits * (v->options.also_in_sql ? 2 : 1) + others);
    }
    struct group_sums sums;
    group_sums_wait(v->cluster, &sums);
    assert_int_equal(sums.lost, 0);
    assert_int_equal(sums.quarantined, 0);
}
