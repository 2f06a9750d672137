#include "cluster-tests/harness/tables/counters.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/random.h"
#include "proto/base/alloc.h"

enum { HOT_KEYS = 10, PIPELINE = 256, RECEIVE_MS = 100 };

struct counter {
    unsigned acknowledged, unknown, stored;
};

struct counters {
    struct counters_config config;
    struct app *app;
    pthread_t thread;
    atomic_bool stopping;
    atomic_uint acknowledged;
    unsigned awaited;
    /* The thread's, while it runs. */
    struct wbcache *cache;
    uint64_t random;
    unsigned unknown, refused;
    int refusal;
    struct counter of[]; /* by the key's number */
};

static bool counters_send(struct counters *c)
{
    unsigned among = random_below(&c->random, 2) == 0 ? HOT_KEYS : c->config.keys;
    unsigned number = 1 + random_below(&c->random, among);
    char key[64];
    size_t len = (size_t)snprintf(key, sizeof key, "%s%u", c->config.prefix, number);
    const struct wbcache_op op = {.kind = WBCACHE_OP_HINCR, .key = key, .key_len = len, .delta = 1};
    const struct wbcache_field field = {.name = c->config.field, .name_len = strlen(c->config.field)};
    return wbcache_send_fields(c->cache, &op, &field, 1, &c->of[number]) == WBCACHE_OK;
}

static void counters_record(struct counters *c, const struct wbcache_reply *reply)
{
    struct counter *counter = reply->tag;
    if (reply->result.code == WBCACHE_OK) {
        counter->acknowledged++;
        c->acknowledged++;
    } else if (reply->result.code == WBCACHE_UNKNOWN) {
        counter->unknown++;
        c->unknown++;
    } else {
        c->refused++;
        c->refusal = reply->result.code;
    }
}

static void *counters_run(void *data)
{
    struct counters *c = data;
    unsigned pending = 0, pending_max = c->config.pause_ms > 0 ? 1 : PIPELINE;
    while (!c->stopping || pending > 0) {
        while (!c->stopping && pending < pending_max && counters_send(c)) {
            pending++;
        }
        struct wbcache_reply reply;
        for (unsigned ms = RECEIVE_MS; wbcache_receive(c->cache, &reply, ms) == WBCACHE_OK; ms = 0) {
            counters_record(c, &reply);
            pending--;
        }
        pass_ms(c->config.pause_ms);
    }
    return NULL;
}

struct counters *counters_start(struct app *a, const struct counters_config *config)
{
    struct counters *c = xcalloc(1, sizeof *c + (config->keys + 1) * sizeof c->of[0]);
    c->config = *config;
    c->app = a;
    c->random = a->scenario->options.seed | 1;
    c->cache = cluster_open_cache(a->cluster, APP_WAIT_MS);
    assert_int_equal(pthread_create(&c->thread, NULL, counters_run, c), 0);
    say("a client increments %s of %u keys %s*", config->field, config->keys, config->prefix);
    return c;
}

static bool counters_have_advanced(struct cluster *cluster, void *data)
{
    (void)cluster;
    struct counters *c = data;
    return c->acknowledged >= c->awaited;
}

void counters_await(struct counters *c, unsigned n)
{
    c->awaited = c->acknowledged + n;
    cluster_wait(c->app->cluster, "increments are acknowledged", APP_WAIT_MS, counters_have_advanced, c);
}

void counters_stop(struct counters *c)
{
    c->stopping = true;
    pthread_join(c->thread, NULL);
    wbcache_close(c->cache);
    say("increments of %s*: %u acknowledged, %u unknown, %u refused %s", c->config.prefix,
        (unsigned)c->acknowledged, c->unknown, c->refused,
        c->refused > 0 ? wbcache_code_name(c->refusal) : "");
}

void counters_expect(struct counters *c, const char *query)
{
    PGresult *result = PQexec(c->app->conn, query);
    assert_string_equal(PQresultErrorMessage(result), "");
    for (int row = 0; row < PQntuples(result); row++) {
        unsigned long number = strtoul(PQgetvalue(result, row, 0), NULL, 10);
        assert_in_range(number, 1, c->config.keys);
        c->of[number].stored = (unsigned)strtoul(PQgetvalue(result, row, 1), NULL, 10);
    }
    PQclear(result);
    for (unsigned number = 1; number <= c->config.keys; number++) {
        const struct counter *k = &c->of[number];
        if (k->stored < k->acknowledged || k->stored > k->acknowledged + k->unknown) {
            fail_msg("%s%u: PostgreSQL has %u, but %u increments were acknowledged and %u are unknown",
                c->config.prefix, number, k->stored, k->acknowledged, k->unknown);
        }
    }
    say("S %s -> every acknowledged increment", query);
    free(c);
}
