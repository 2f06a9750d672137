/* Many more keys than memory_max holds: the nodes stay within their limits, and every key is readable.
 * Without PostgreSQL, writes end in OVERLOADED when the dirty budget is full; nothing acknowledged is
 * lost, and everything is flushed when PostgreSQL is back.
 *
 * --keys N and --memory MIB make the long form: `bounded_test --keys 10000000 --memory 64`. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/clients/asker.h"
#include "cluster-tests/harness/clients/filler.h"
#include "cluster-tests/harness/sql.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"

enum {
    VALUE_BYTES = 32,
    LARGE_VALUE_BYTES = 1000, /* fills the budget of dirty_bytes before that of dirty_entries */
    THREADS = 2,
    PIPELINE = 512,
    DEADLINE_MS = 60000, /* the library retries while the budget is full */
    SHORT_DEADLINE_MS = 3000,
    CALL_MS = 10000,
    CLEAN_MS = 600000,
    SAMPLE_MS = 50,
    SAY_EVERY_MS = 10000,
    SMALL_KEYS = 100,
    MIB = 1024 * 1024,
    PROGRAM_BYTES = 20 * MIB, /* a node without keys has 17 to 20 MiB resident */
    REQUESTS_BYTES = 2 * MIB, /* twice what THREADS * PIPELINE requests of LARGE_VALUE_BYTES hold */
    LOAD_BYTES = 2 * MIB,     /* an answer of PostgreSQL with that many keys: libpq's buffer and its result */
};

/* Return how many bytes docs/operate/sizing.md ("Memory") allows the process of a node, term by term:
 *
 *   - the program and its libraries;
 *   - the keys, up to memory_max;
 *   - the requests of the clients, and an answer of PostgreSQL for each group;
 *   - the log of each group: 1.5 times snapshot_log_bytes or the last snapshot, whichever is larger;
 *   - two snapshots of each group, each as large as the dirty keys: one is taken while another is sent to
 *     a follower, which falls behind when the machine is busy;
 *   - a quarter of all that for the allocator, whose slack depends on how the threads are scheduled. */
static uint64_t resident_max(uint64_t memory_max, unsigned groups)
{
    uint64_t snapshot = memory_max / 2 / groups; /* the default of dirty_bytes */
    uint64_t log = snapshot < MIB ? MIB : snapshot;
    uint64_t held = memory_max + REQUESTS_BYTES + groups * (LOAD_BYTES + log + log / 2 + 2 * snapshot);
    return PROGRAM_BYTES + held + held / 4;
}

static struct bounded_options {
    uint32_t keys;
    uint64_t memory_max;
} bounded_options;

struct bounded {
    struct scenario *scenario;
    struct filler *filler; /* both are created by the test, and destroyed by the teardown */
    struct filler *clean;
};

static int setup(void **state)
{
    struct bounded *b = xcalloc(1, sizeof *b);
    scenario_setup(state);
    b->scenario = *state;
    *state = b;
    return 0;
}

static int teardown(void **state)
{
    struct bounded *b = *state;
    filler_destroy(b->filler);
    filler_destroy(b->clean);
    void *scenario = b->scenario;
    free(b);
    return scenario_teardown(&scenario);
}

/* ---- Watching memory ---- */

struct watch {
    struct cluster *cluster;
    uint64_t memory_max;
    uint64_t begun_ms, said_ms, cache_asked_ms;
    /* The highest values, by node. */
    uint64_t resident[CLUSTER_NODES_MAX + 1];
    uint64_t cache[CLUSTER_NODES_MAX + 1]; /* counted against memory_max by the node */
};

static void watch_start(struct watch *w, struct scenario *s, uint64_t memory_max)
{
    *w = (struct watch){.cluster = &s->cluster, .memory_max = memory_max, .begun_ms = clock_boot_ms()};
    w->said_ms = w->begun_ms;
    for (unsigned node = 1; node <= s->cluster.nodes; node++) {
        w->resident[node] = process_resident_bytes(s->cluster.pids[node]);
    }
    say("  resident at the start: %" PRIu64 ", %" PRIu64 ", %" PRIu64 " KiB", w->resident[1] / 1024,
        w->resident[2] / 1024, w->resident[3] / 1024);
}

static void watch_sample(struct watch *w)
{
    struct cluster *c = w->cluster;
    uint64_t now_ms = clock_boot_ms();
    for (unsigned node = 1; node <= c->nodes; node++) {
        w->resident[node] = process_peak_resident_bytes(c->pids[node]);
    }
    if (now_ms - w->cache_asked_ms >= 1000) {
        w->cache_asked_ms = now_ms;
        struct wbcache_status *status = cluster_status(c);
        for (unsigned node = 1; status != NULL && node <= c->nodes; node++) {
            const struct wbcache_node_status *n = cluster_node(status, node);
            if (n != NULL && n->cache_bytes > w->cache[node]) {
                w->cache[node] = n->cache_bytes;
            }
        }
        wbcache_status_free(status);
    }
}

static void watch_end(const struct watch *w)
{
    uint64_t allowed = resident_max(w->memory_max, w->cluster->groups);
    for (unsigned node = 1; node <= w->cluster->nodes; node++) {
        say("  node %u: at most %" PRIu64 " KiB resident, %" PRIu64 " KiB counted; memory_max %" PRIu64
            " KiB, allowed %" PRIu64 " KiB",
            node, w->resident[node] / 1024, w->cache[node] / 1024, w->memory_max / 1024, allowed / 1024);
    }
    for (unsigned node = 1; node <= w->cluster->nodes; node++) {
        assert_in_range(w->resident[node], 1, allowed);
        /* A node evicts after it has applied entries: it may be over the limit by what one turn of its loop
         * applied. Without eviction it would hold several times memory_max. */
        assert_in_range(w->cache[node], 1, w->memory_max + w->memory_max / 4);
    }
}

/* Watch until the filler has ended. */
static struct filler_numbers watch_filler(struct watch *w, struct filler *f, const char *what)
{
    uint64_t begun_ms = clock_boot_ms();
    bool ended = false;
    while (!ended) {
        pass_ms(SAMPLE_MS);
        watch_sample(w);
        uint64_t n = filler_progress(f, &ended);
        uint64_t now_ms = clock_boot_ms();
        if (now_ms - w->said_ms >= SAY_EVERY_MS) {
            w->said_ms = now_ms;
            say("  %" PRIu64 " keys %s; at most resident so far: %" PRIu64 ", %" PRIu64 ", %" PRIu64 " KiB",
                n, what, w->resident[1] / 1024, w->resident[2] / 1024, w->resident[3] / 1024);
        }
    }
    uint64_t took_ms = clock_boot_ms() - begun_ms;
    uint64_t n = filler_progress(f, NULL);
    say("  %" PRIu64 " keys %s in %" PRIu64 " ms: %" PRIu64 "/s", n, what, took_ms,
        n * 1000 / (took_ms == 0 ? 1 : took_ms));
    return filler_join(f);
}

/* ---- The cluster ---- */

static void start(struct scenario *s, uint64_t memory_max)
{
    char setting[64];
    snprintf(setting, sizeof setting, "limits.memory_max=%" PRIu64, memory_max);
    cluster_start(&s->cluster, &(struct cluster_options){.settings = {setting}});
}

static struct filler *make_filler(
    struct scenario *s, const char *prefix, uint32_t keys, unsigned value_bytes, unsigned deadline_ms)
{
    return filler_create(&(struct filler_config){.cluster = s->cluster.addresses,
        .prefix = prefix,
        .keys = keys,
        .value_bytes = value_bytes,
        .threads = THREADS,
        .pipeline = PIPELINE,
        .deadline_ms = deadline_ms});
}

struct sums {
    uint64_t evicted, loads, misses;              /* by all nodes since they were started */
    uint64_t entries, dirty_entries, dirty_bytes; /* in the leaders' memory */
};

static struct sums sums_of(struct cluster *c)
{
    struct sums sums = {0};
    cluster_wait_ready(c);
    struct wbcache_status *status = cluster_status(c);
    assert_non_null(status);
    for (unsigned group = 0; group < c->groups; group++) {
        const struct wbcache_group_status *leader = cluster_leader_of(status, group, NULL);
        assert_non_null(leader);
        sums.entries += leader->entries;
        sums.dirty_entries += leader->dirty_entries;
        sums.dirty_bytes += leader->dirty_bytes;
        for (unsigned node = 1; node <= c->nodes; node++) {
            const struct wbcache_group_status *g = cluster_group(status, node, group);
            assert_non_null(g);
            sums.evicted += g->evicted;
            sums.loads += g->loads;
            sums.misses += g->misses;
        }
    }
    wbcache_status_free(status);
    return sums;
}

static void expect_all_acknowledged(const struct filler_numbers *n, uint32_t keys)
{
    if (n->outcomes[FILLER_ACKNOWLEDGED] != keys) {
        fail_msg("%" PRIu64 " of %" PRIu32 " keys were acknowledged, %" PRIu64 " OVERLOADED, %" PRIu64
                 " refused, %" PRIu64 " unknown: %s",
            n->outcomes[FILLER_ACKNOWLEDGED], keys, n->outcomes[FILLER_OVERLOADED],
            n->outcomes[FILLER_REFUSED], n->outcomes[FILLER_UNKNOWN], n->error);
    }
}

static void expect_all_read(const struct filler_numbers *n)
{
    if (n->read != n->outcomes[FILLER_ACKNOWLEDGED] || n->missing + n->wrong + n->failed > 0) {
        fail_msg("of %" PRIu64 " acknowledged keys %" PRIu64 " were read back; %" PRIu64
                 " are missing, %" PRIu64 " wrong, %" PRIu64 " not answered: %s",
            n->outcomes[FILLER_ACKNOWLEDGED], n->read, n->missing, n->wrong, n->failed, n->error);
    }
}

/* ---- More keys than memory ---- */

TEST_WITH(more_keys_than_memory_holds_stay_readable, setup, teardown)
{
    struct bounded *b = *state;
    struct scenario *s = b->scenario;
    const struct bounded_options *o = &bounded_options;
    struct cluster *c = &s->cluster;
    start(s, o->memory_max);
    struct watch watch;
    watch_start(&watch, s, o->memory_max);
    struct filler *f = b->filler = make_filler(s, "key", o->keys, VALUE_BYTES, DEADLINE_MS);
    say("%" PRIu32 " keys with %d bytes each are written to nodes with memory_max %" PRIu64 " MiB", o->keys,
        VALUE_BYTES, o->memory_max / MIB);
    filler_write(f);
    struct filler_numbers n = watch_filler(&watch, f, "written");
    expect_all_acknowledged(&n, o->keys);
    cluster_wait_clean(c, CLEAN_MS);
    watch_sample(&watch);
    struct sums before = sums_of(c);
    say("all is flushed; the leaders hold %" PRIu64 " of the keys; now all are read", before.entries);
    assert_true(before.entries < o->keys / 4 * 3 && before.evicted > 0);
    filler_read(f);
    n = watch_filler(&watch, f, "read");
    expect_all_read(&n);
    struct sums after = sums_of(c);
    say("  every key had its value; %" PRIu64 " misses in %" PRIu64 " SELECTs", after.misses - before.misses,
        after.loads - before.loads);
    assert_true(after.misses - before.misses >= o->keys / 2); /* the others were in memory */
    watch_end(&watch);

    PGconn *conn = sql_connect_or_fail(c->database);
    assert_int_equal(sql_number_or_fail(conn, "SELECT count(*) FROM wb.entry"), o->keys);
    assert_int_equal(sql_number_or_fail(
                         conn, "SELECT count(*) FROM wb.entry WHERE value <> " FILLER_SQL_VALUE, VALUE_BYTES),
        0);
    PQfinish(conn);
    say("  PostgreSQL has every key with its value");
    s->passed = true;
}

/* ---- No database ---- */

struct row_check {
    struct filler *filler;
    uint64_t acknowledged, unknown; /* rows of such keys */
    uint64_t refused, wrong;
};

/* Keys of the filler only; rows come in the keys' order, and so do the numbers in names of one length. */
static void check_row(void *data, const struct sql_entry *entry)
{
    struct row_check *r = data;
    if (entry->key.len < 5 || memcmp(entry->key.data, "full:", 5) != 0) {
        return;
    }
    uint32_t key = (uint32_t)strtoul((const char *)entry->key.data + 5, NULL, 10);
    enum filler_outcome outcome = filler_outcome(r->filler, key);
    r->wrong += !filler_is_value(r->filler, key, entry->value.data, entry->value.len);
    r->acknowledged += outcome == FILLER_ACKNOWLEDGED;
    r->unknown += outcome == FILLER_UNKNOWN;
    r->refused += outcome == FILLER_OVERLOADED || outcome == FILLER_REFUSED;
}

static void expect_rows(struct cluster *c, struct filler *f, const struct filler_numbers *n)
{
    struct row_check r = {.filler = f};
    PGconn *conn = sql_connect_or_fail(c->database);
    assert_true(sql_entries(conn, check_row, &r));
    PQfinish(conn);
    say("  PostgreSQL has %" PRIu64 " of %" PRIu64 " acknowledged keys", r.acknowledged,
        n->outcomes[FILLER_ACKNOWLEDGED]);
    assert_int_equal(r.acknowledged, n->outcomes[FILLER_ACKNOWLEDGED]);
    assert_int_equal(r.wrong, 0);
    assert_int_equal(r.refused, 0);
}

/* Expect that each group refuses a new key at once, and returns when to try again. */
static void expect_hints(struct cluster *c)
{
    for (unsigned group = 0; group < c->groups; group++) {
        struct asker asker;
        struct arena arena;
        char key[ASKER_KEY_BYTES];
        char *value = xcalloc(1, LARGE_VALUE_BYTES + 1);
        memset(value, 'x', LARGE_VALUE_BYTES);
        asker_init(&asker, c, group);
        arena_init(&arena);
        Wbrpc__Request *request = asker_set(&arena, asker_key(&asker, "new", key), value);
        const Wbrpc__Response *answer =
            raw_client_receive(&asker.client, asker_send(&asker, request), SHORT_DEADLINE_MS);
        assert_non_null(answer);
        assert_int_equal(answer->status, WBCACHE_OVERLOADED);
        assert_true(answer->has_retry_after_ms && answer->retry_after_ms > 0);
        say("  group %u: OVERLOADED, retry after %u ms: %s", group, (unsigned)answer->retry_after_ms,
            answer->message == NULL ? "" : answer->message);
        asker_deinit(&asker);
        arena_deinit(&arena);
        free(value);
    }
}

static size_t small_key(unsigned i, char out[FILLER_KEY_BYTES])
{
    return (size_t)snprintf(out, FILLER_KEY_BYTES, "small:%u", i);
}

/* Write keys that stay dirty, to be deleted (the even ones) or overwritten while the budget is full. */
static void write_small_keys(struct cluster *c)
{
    struct wbcache *cache = cluster_open_cache(c, CALL_MS);
    for (unsigned i = 0; i < SMALL_KEYS; i++) {
        char key[FILLER_KEY_BYTES];
        size_t len = small_key(i, key);
        assert_int_equal(wbcache_set(cache, key, len, "first", 5, NULL), WBCACHE_OK);
    }
    wbcache_close(cache);
}

static void expect_small_keys_can_be_changed(struct cluster *c)
{
    struct wbcache *cache = cluster_open_cache(c, CALL_MS);
    for (unsigned i = 0; i < SMALL_KEYS; i++) {
        char key[FILLER_KEY_BYTES];
        size_t len = small_key(i, key);
        bool existed = false;
        int code = i % 2 == 0 ? wbcache_del(cache, key, len, &existed)
                              : wbcache_set(cache, key, len, "later", 5, NULL);
        if (code != WBCACHE_OK) {
            fail_msg("%s of a dirty key: %s", i % 2 == 0 ? "delete" : "overwrite", wbcache_errmsg(cache));
        }
        assert_true(i % 2 == 1 || existed);
    }
    wbcache_close(cache);
}

static void expect_evicted_key_is_not_absent(struct wbcache *cache, uint32_t clean_keys)
{
    int code = WBCACHE_OK;
    for (uint32_t i = 0; i < clean_keys && code == WBCACHE_OK; i++) {
        char key[32];
        void *value = NULL;
        size_t len = (size_t)snprintf(key, sizeof key, "clean:%08" PRIu32, i);
        code = (int)wbcache_get(cache, key, len, &value, &len, NULL);
        free(value);
    }
    assert_int_equal(code, WBCACHE_DATABASE_DOWN);
}

TEST_WITH(a_full_budget_without_a_database_loses_nothing, setup, teardown)
{
    struct bounded *b = *state;
    struct scenario *s = b->scenario;
    const struct bounded_options *o = &bounded_options;
    struct cluster *c = &s->cluster;
    start(s, o->memory_max);
    struct watch watch;
    watch_start(&watch, s, o->memory_max);
    /* Memory is full of clean keys, which must be evicted. */
    uint32_t clean_keys = (uint32_t)(o->memory_max / LARGE_VALUE_BYTES);
    b->clean = make_filler(s, "clean", clean_keys, LARGE_VALUE_BYTES, DEADLINE_MS);
    filler_write(b->clean);
    struct filler_numbers n = watch_filler(&watch, b->clean, "written");
    expect_all_acknowledged(&n, clean_keys);
    cluster_wait_clean(c, CLEAN_MS);
    say("PostgreSQL is stopped; more is written than the budget allows");
    cluster_pg_stop(c, false);
    write_small_keys(c);
    /* Half of memory_max may be dirty; this is half as much again. */
    uint32_t keys = (uint32_t)(o->memory_max / 4 * 3 / LARGE_VALUE_BYTES);
    struct filler *f = b->filler = make_filler(s, "full", keys, LARGE_VALUE_BYTES, SHORT_DEADLINE_MS);
    filler_write(f);
    n = watch_filler(&watch, f, "tried");
    struct sums full = sums_of(c);
    say("  %" PRIu64 " acknowledged, %" PRIu64 " OVERLOADED, %" PRIu64 " otherwise refused, %" PRIu64
        " unknown; dirty: %" PRIu64 " keys, %" PRIu64 " KiB",
        n.outcomes[FILLER_ACKNOWLEDGED], n.outcomes[FILLER_OVERLOADED], n.outcomes[FILLER_REFUSED],
        n.outcomes[FILLER_UNKNOWN], full.dirty_entries, full.dirty_bytes / 1024);
    assert_true(n.outcomes[FILLER_OVERLOADED] > keys / 10);
    /* The others are timeouts: on a busy machine, some deadlines end before the node has answered. */
    assert_true(n.outcomes[FILLER_REFUSED] + n.outcomes[FILLER_UNKNOWN] < n.outcomes[FILLER_OVERLOADED]);
    assert_in_range(full.dirty_bytes, o->memory_max / 4, o->memory_max / 2);
    expect_hints(c);

    say("acknowledged keys are read, and small ones are deleted and overwritten");
    filler_read(f);
    struct filler_numbers read = watch_filler(&watch, f, "read");
    expect_all_read(&read);
    expect_small_keys_can_be_changed(c);
    struct wbcache *cache = cluster_open_cache(c, CALL_MS);
    void *value = NULL;
    size_t len;
    assert_int_equal(wbcache_get(cache, "nowhere", 7, &value, &len, NULL), WBCACHE_NOT_FOUND);
    expect_evicted_key_is_not_absent(cache, clean_keys);
    watch_sample(&watch);

    say("PostgreSQL is started again");
    cluster_pg_start(c);
    cluster_wait_clean(c, CLEAN_MS);
    say("  everything is flushed");
    watch_sample(&watch);
    watch_end(&watch);
    expect_rows(c, f, &n);
    PGconn *conn = sql_connect_or_fail(c->database);
    assert_int_equal(
        sql_number_or_fail(conn, "SELECT count(*) FROM wb.entry WHERE key LIKE 'small:%%'"), SMALL_KEYS / 2);
    assert_int_equal(
        sql_number_or_fail(conn, "SELECT count(*) FROM wb.entry WHERE value = 'later'"), SMALL_KEYS / 2);
    PQfinish(conn);

    say("the refused keys are written");
    wbcache_close(cache);
    for (unsigned round = 0; round < 3 && n.outcomes[FILLER_ACKNOWLEDGED] < keys; round++) {
        filler_write(f);
        n = watch_filler(&watch, f, "written");
    }
    expect_all_acknowledged(&n, keys);
    s->passed = true;
}

int main(int argc, char **argv)
{
    struct bounded_options *o = &bounded_options;
    const char *memory = scenario_take_option(&argc, argv, "--memory");
    const char *keys = scenario_take_option(&argc, argv, "--keys");
    o->memory_max = (memory == NULL ? 16 : strtoull(memory, NULL, 10)) * MIB;
    /* By default about four times what memory holds. */
    o->keys = (uint32_t)(keys == NULL ? o->memory_max / 56 : strtoull(keys, NULL, 10));
    return scenario_main(argc, argv);
}
