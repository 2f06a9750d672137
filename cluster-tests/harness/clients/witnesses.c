#include "cluster-tests/harness/clients/witnesses.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/clients/callers.h"
#include "cluster-tests/harness/clients/redis_ask.h"
#include "cluster-tests/harness/members.h"
#include "cluster-tests/harness/round_judge.h"
#include "cluster-tests/harness/sql.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    LEDGER_KEYS = 1000,
    WRITES_PER_SECOND = 300,
    WRITES_AWAITED = 5, /* in each group */
    CALLERS = 6,
    CALLER_COUNTERS = 12,
    CALLER_KEYS = 24,
    PLAIN_CLIENTS = 3, /* one on each of the first nodes */
    PLAIN_COUNTERS = 32,
    PAUSE_MS = 20,
    DEADLINE_MS = 60000,
    HISTORY_BYTES_MAX = 64 * 1024 * 1024,
};

/* Only one client increments a counter, so the client knows what each answer may be. */
struct plain_counter {
    char key[32];
    int64_t last;    /* the newest answer */
    int64_t answers; /* increments that were answered with a number */
    int64_t doubts;  /* the others, which may have been executed */
};

struct plain_client {
    struct witnesses *all;
    pthread_t thread;
    unsigned port; /* index into all->plain_ports */
    struct plain_counter counters[PLAIN_COUNTERS];
    char wrong[128]; /* the first answer that is not allowed */
};

struct witnesses {
    struct scenario *s;
    char addresses[sizeof((struct cluster *)NULL)->addresses]; /* a copy, which no other thread rewrites */
    struct callers *callers;
    struct callers_keys keys;
    struct round_judge judge;
    char plain_ports[PLAIN_CLIENTS][WIRE_ADDRESS_BYTES];
    struct plain_client plain[PLAIN_CLIENTS];
    atomic_bool stopping;
    atomic_uint_fast64_t plain_failures;
};

/* ---- Clients of the plain ports ---- */

static bool counter_may_be(const struct plain_counter *counter, int64_t value)
{
    return value >= counter->last && value >= counter->answers && value <= counter->answers + counter->doubts;
}

static void plain_increment(struct plain_client *client, struct wire *wire, struct plain_counter *counter)
{
    char command[64];
    snprintf(command, sizeof command, "INCR %s\r\n", counter->key);
    struct reply reply = {0};
    bool replied = wire_send(wire, bytes_from_text(command)) && wire_receive(wire, &reply);
    int64_t value;
    if (!replied || !reply_number(&reply, &value)) {
        say("  plain port, %s: %.*s", counter->key, replied ? (int)reply.text.len : (int)strlen(wire->error),
            replied ? (const char *)reply.text.data : wire->error);
        counter->doubts++;
        client->all->plain_failures++;
        if (!replied) {
            wire_close(wire);
        }
        return;
    }
    counter->answers++;
    if ((value == counter->last || !counter_may_be(counter, value)) && client->wrong[0] == '\0') {
        snprintf(client->wrong, sizeof client->wrong,
            "%s is %" PRId64 " after %" PRId64 " answered increments", counter->key, value, counter->answers);
    }
    counter->last = value;
}

static void *run_plain_client(void *data)
{
    struct plain_client *client = data;
    struct wire wire = {.fd = -1};
    for (unsigned i = 0; !client->all->stopping; i++) {
        if (wire.fd >= 0 || wire_open(&wire, client->all->plain_ports[client->port])) {
            plain_increment(client, &wire, &client->counters[i % PLAIN_COUNTERS]);
        } else {
            client->port = (client->port + 1) % PLAIN_CLIENTS;
        }
        pass_ms(PAUSE_MS);
    }
    wire_close(&wire);
    return NULL;
}

static void start_plain_clients(struct witnesses *w)
{
    char addresses[REDIS_ASK_ADDRESSES_BYTES], *rest = addresses;
    redis_ask_plain_addresses(&w->s->cluster, addresses);
    for (unsigned i = 0; i < PLAIN_CLIENTS; i++) {
        snprintf(w->plain_ports[i], sizeof w->plain_ports[i], "%s", strsep(&rest, ","));
    }
    for (unsigned i = 0; i < PLAIN_CLIENTS; i++) {
        struct plain_client *client = &w->plain[i];
        client->all = w;
        client->port = i;
        for (unsigned j = 0; j < PLAIN_COUNTERS; j++) {
            snprintf(client->counters[j].key, sizeof client->counters[j].key, "plain:%u:%u", j, i);
        }
        CHECK(pthread_create(&client->thread, NULL, run_plain_client, client) == 0);
    }
}

/* The clients have stopped, and their writes are flushed. */
static void judge_plain_clients(struct witnesses *w)
{
    PGconn *conn = sql_connect_or_fail(w->s->cluster.database);
    int64_t answers = 0;
    for (unsigned i = 0; i < PLAIN_CLIENTS; i++) {
        assert_string_equal(w->plain[i].wrong, "");
        for (unsigned j = 0; j < PLAIN_COUNTERS; j++) {
            const struct plain_counter *counter = &w->plain[i].counters[j];
            int64_t row = sql_number_or_fail(
                conn, "SELECT convert_from(value, 'UTF8') FROM wb.entry WHERE key = '%s'", counter->key);
            if (counter->answers == 0 || !counter_may_be(counter, row)) {
                fail_msg("the row of %s is %" PRId64 " after %" PRId64 " answered increments", counter->key,
                    row, counter->answers);
            }
            answers += counter->answers;
        }
    }
    PQfinish(conn);
    say("  the rows have all %" PRId64 " increments of the plain ports; %" PRIu64 " more had no clear answer",
        answers, (uint64_t)w->plain_failures);
}

/* ---- Callers ---- */

static void start_history(struct witnesses *w)
{
    w->judge.seed = w->s->options.seed + scenario_random(w->s, 1000000000);
    w->keys = (struct callers_keys){
        .counters = CALLER_COUNTERS, .all = CALLER_KEYS, .hot_counters = 6, .hot_others = 6};
    for (unsigned i = 0; i < CALLER_KEYS; i++) {
        snprintf(w->keys.names[i], sizeof w->keys.names[i], "caller%u-%" PRIu64, i, w->judge.seed);
    }
    callers_start(w->callers, w->judge.seed, &w->keys);
}

static void end_history(struct witnesses *w)
{
    struct history h;
    history_init(&h, HISTORY_BYTES_MAX);
    enum status status = callers_stop(w->callers, &h);
    struct callers_numbers n = callers_numbers(w->callers);
    if (status != STATUS_OK || n.wrong > 0) {
        round_judge_fail(&w->judge, &h, n.wrong > 0 ? n.error : "a history is full");
    }
    struct wbcache *cache = cluster_open_cache(&w->s->cluster, DEADLINE_MS);
    for (unsigned i = 0; i < CALLER_COUNTERS; i++) {
        const char *key = w->keys.names[i];
        void *value = NULL;
        size_t len;
        int code = wbcache_get(cache, key, strlen(key), &value, &len, NULL);
        assert_true(code == WBCACHE_OK || code == WBCACHE_NOT_FOUND);
        round_judge_counter(&w->judge, &h, key, value != NULL ? strtoll(value, NULL, 10) : 0);
        free(value);
    }
    wbcache_close(cache);
    round_judge_history(&w->judge, &h);
    history_deinit(&h);
}

/* ---- All together ---- */

struct witnesses *witnesses_start(struct scenario *s, unsigned groups)
{
    struct witnesses *w = xcalloc(1, sizeof *w);
    w->s = s;
    memcpy(w->addresses, s->cluster.addresses, sizeof w->addresses);
    s->ledger = ledger_create("scale", LEDGER_KEYS);
    s->load = load_start(&(struct load_config){.cluster = w->addresses,
        .ledger = s->ledger,
        .groups = groups,
        .threads = groups,
        .deadline_ms = DEADLINE_MS,
        .writes_per_second = WRITES_PER_SECOND});
    w->callers = callers_create(&(struct callers_config){.cluster = w->addresses,
        .callers = CALLERS,
        .sleepy = 1,
        .patient_deadline_ms = DEADLINE_MS,
        .pause_mean_ms = 2 * PAUSE_MS,
        .history_bytes_max = HISTORY_BYTES_MAX});
    round_judge_open(&w->judge, &s->cluster, NULL);
    start_history(w);
    start_plain_clients(w);
    assert_true(load_await(s->load, -1, WRITES_AWAITED, DEADLINE_MS));
    load_watch_gaps(s->load);
    return w;
}

void witnesses_await(struct witnesses *w)
{
    assert_true(load_await(w->s->load, -1, WRITES_AWAITED, DEADLINE_MS));
    say("  longest time without a write in any group: %" PRIu64 " ms", load_longest_gap_ms(w->s->load));
    load_watch_gaps(w->s->load);
}

void witnesses_judge(struct witnesses *w)
{
    end_history(w);
    start_history(w);
}

uint64_t witnesses_plain_failures(struct witnesses *w)
{
    return w->plain_failures;
}

void witnesses_end(struct witnesses *w)
{
    w->stopping = true;
    for (unsigned i = 0; i < PLAIN_CLIENTS; i++) {
        pthread_join(w->plain[i].thread, NULL);
    }
    end_history(w);
    say("  %" PRIu64 " operations are linearizable, %" PRIu64 " of them with an unknown outcome; %" PRIu64
        " of %" PRIu64 " counters are exactly the acknowledged sum",
        w->judge.operations, w->judge.unknown, w->judge.counters_exact, w->judge.counters);
    members_verify_load(w->s);
    judge_plain_clients(w);
    for (unsigned node = 1; node <= w->s->cluster.nodes; node++) {
        assert_true(cluster_log_find(&w->s->cluster, node, 0, WORDS("replicas-differ")) < 0);
        assert_true(cluster_log_find(&w->s->cluster, node, 0, WORDS("Sanitizer")) < 0);
    }
    callers_destroy(w->callers);
    round_judge_close(&w->judge);
    ledger_destroy(w->s->ledger);
    w->s->ledger = NULL;
    free(w);
}
