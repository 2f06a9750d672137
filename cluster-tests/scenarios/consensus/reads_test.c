/* Reads write nothing to the log while the leader has a lease. When it has run out, a barrier renews it:
 * without writes, constant reading costs at most one log entry for each lease and group, and no reading
 * costs nothing. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

#include "cluster-tests/harness/verify.h"
#include "proto/base/clock.h"
#include "proto/slot.h"

enum {
    KEYS = 300,
    WAIT_MS = 60000,
    PIPELINE = 32,
    READERS_MAX = 8,
    READS_MIN = 2000,        /* else the test proves nothing */
    LONG_ELECTION_MS = 5000, /* a lease long enough to read under it for a while */
    LONG_READING_MS = 2000,
    ELECTION_MS = 300, /* the default */
};

/* As in raft/replica/lease.c: a tenth is the margin. */
static uint64_t lease_ms(unsigned election_timeout_ms)
{
    return election_timeout_ms - election_timeout_ms / 10;
}

/* ---- Readers ---- */

struct reader {
    const char *addresses;
    const struct ledger *ledger;
    atomic_bool stop;
    atomic_uint_fast64_t reads;
    atomic_uint_fast64_t failures; /* results other than OK */
    pthread_t thread;
};

static void *read_all_the_time(void *data)
{
    struct reader *r = data;
    struct wbcache *cache = NULL;
    if (wbcache_open(&cache, r->addresses, NULL) != WBCACHE_OK) {
        atomic_fetch_add(&r->failures, 1);
    }
    for (uint32_t key = 0; !atomic_load(&r->stop) || wbcache_pending(cache) > 0;) {
        while (!atomic_load(&r->stop) && wbcache_pending(cache) < PIPELINE) {
            char name[LEDGER_KEY_BYTES];
            size_t len = ledger_key(r->ledger, key, name);
            wbcache_send_get(cache, name, len, NULL);
            key = (key + 1) % KEYS;
        }
        struct wbcache_reply reply;
        if (wbcache_receive(cache, &reply, 100) == WBCACHE_OK) {
            atomic_fetch_add(reply.result.code == WBCACHE_OK ? &r->reads : &r->failures, 1);
        }
    }
    wbcache_close(cache);
    return NULL;
}

static void readers_start(struct reader *readers, unsigned n, struct scenario *s)
{
    for (unsigned i = 0; i < n; i++) {
        readers[i] = (struct reader){.addresses = s->cluster.addresses, .ledger = s->ledger};
        assert_int_equal(pthread_create(&readers[i].thread, NULL, read_all_the_time, &readers[i]), 0);
    }
}

static uint64_t readers_reads(struct reader *readers, unsigned n)
{
    uint64_t reads = 0;
    for (unsigned i = 0; i < n; i++) {
        reads += atomic_load(&readers[i].reads);
    }
    return reads;
}

static void readers_await(struct reader *readers, unsigned n, uint64_t more)
{
    for (uint64_t target = readers_reads(readers, n) + more; readers_reads(readers, n) < target;) {
        pass_ms(1);
    }
}

/* Stop the readers, and expect that every read was OK. */
static void readers_stop(struct reader *readers, unsigned n)
{
    for (unsigned i = 0; i < n; i++) {
        atomic_store(&readers[i].stop, true);
    }
    uint64_t failures = 0;
    for (unsigned i = 0; i < n; i++) {
        pthread_join(readers[i].thread, NULL);
        failures += atomic_load(&readers[i].failures);
    }
    assert_int_equal(failures, 0);
}

/* ---- The log ---- */

/* The fence heartbeat, which tells SQL readers how fresh the database is, needs a lease, too: none during
 * this test. */
#define NO_HEARTBEAT "flush.note_ms=60000"
/* Each one adds two log entries. */
#define NO_STATE_CHECKS "raft.state_check_ms=0"

/* The logs of the groups' leaders. */
struct log_states {
    uint64_t asked_ms, answered_ms; /* boot time */
    struct log_state {
        uint64_t term, last, commit, applied, writes, batches;
    } groups[LOAD_GROUPS_MAX];
};

static void log_states_of(struct cluster *c, struct log_states *out)
{
    *out = (struct log_states){.asked_ms = clock_boot_ms()};
    cluster_wait_ready(c);
    struct wbcache_status *status = cluster_status(c);
    assert_non_null(status);
    for (unsigned group = 0; group < c->groups; group++) {
        const struct wbcache_group_status *g = cluster_leader_of(status, group, NULL);
        assert_non_null(g);
        out->groups[group] = (struct log_state){
            .term = g->term,
            .last = g->last_index,
            .commit = g->commit_index,
            .applied = g->applied_index,
            .writes = g->writes_applied,
            .batches = g->batches_flushed,
        };
    }
    wbcache_status_free(status);
    out->answered_ms = clock_boot_ms();
}

static bool same_terms(struct cluster *c, const struct log_states *before, const struct log_states *after)
{
    for (unsigned group = 0; group < c->groups; group++) {
        if (before->groups[group].term != after->groups[group].term) {
            return false;
        }
    }
    return true;
}

static void expect_same_logs(
    struct cluster *c, const struct log_states *before, const struct log_states *after)
{
    for (unsigned group = 0; group < c->groups; group++) {
        assert_memory_equal(&before->groups[group], &after->groups[group], sizeof before->groups[group]);
    }
}

/* Write a key of each group. The newest entry of each log was proposed after this call began, and renewed the
 * lease. */
static void renew_leases(struct scenario *s)
{
    bool written[LOAD_GROUPS_MAX] = {false};
    unsigned n = 0;
    for (uint32_t key = 0; n < s->cluster.groups; key++) {
        char name[LEDGER_KEY_BYTES];
        size_t len = ledger_key(s->ledger, key, name);
        unsigned group = slot_group(slot_of(bytes_of(name, len)), s->cluster.groups);
        if (!written[group]) {
            assert_int_equal(write_one(&s->cluster, s->ledger, key, 10000, NULL, 0), WBCACHE_OK);
            written[group] = true;
            n++;
        }
    }
    cluster_wait_clean(&s->cluster, WAIT_MS);
}

/* ---- The tests ---- */

/* Read under one lease, and expect that no log moves. False: the leases ran out, or a leader was replaced. */
static bool read_under_one_lease(struct scenario *s)
{
    struct cluster *c = &s->cluster;
    struct reader readers[READERS_MAX];
    struct log_states before, after;
    uint64_t renewed_ms = clock_boot_ms();
    renew_leases(s);
    log_states_of(c, &before);
    readers_start(readers, READERS_MAX, s);
    readers_await(readers, READERS_MAX, READS_MIN);
    uint64_t read_ms = clock_boot_ms() - before.answered_ms;
    pass_ms(read_ms >= LONG_READING_MS ? 0 : (unsigned)(LONG_READING_MS - read_ms));
    uint64_t reads = readers_reads(readers, READERS_MAX);
    log_states_of(c, &after);
    readers_stop(readers, READERS_MAX);
    if (after.answered_ms - renewed_ms >= lease_ms(LONG_ELECTION_MS) || !same_terms(c, &before, &after)) {
        return false;
    }
    expect_same_logs(c, &before, &after);
    say("%" PRIu64 " reads under one lease, and no log moved", reads);
    return true;
}

SCENARIO_DEFAULTS(.seconds = 2, .groups = "3", .elections = true);

SCENARIO(reads_under_a_lease_write_nothing_to_the_log)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(
        c, &(const struct cluster_options){.settings = {"raft.election_timeout_ms=5000",
                                               "raft.spread_stable_ms=0", NO_HEARTBEAT, NO_STATE_CHECKS}});
    s->ledger = ledger_create("still", KEYS);
    write_each(c, s->ledger, WAIT_MS);
    cluster_wait_clean(c, WAIT_MS);
    for (unsigned tries = 0; !read_under_one_lease(s);) {
        scenario_measure_again(&tries, "reads that end before the lease does");
    }
    s->passed = true;
}

/* Read with @n readers for @seconds, and expect at most one barrier for each lease. False: a leader was
 * replaced. */
static bool read_for(struct scenario *s, unsigned n, unsigned seconds)
{
    struct cluster *c = &s->cluster;
    struct reader readers[READERS_MAX];
    struct log_states before, after;
    readers_start(readers, n, s);
    readers_await(readers, n, READS_MIN);
    log_states_of(c, &before);
    uint64_t reads_before = readers_reads(readers, n);
    pass_ms(seconds * 1000);
    uint64_t reads = readers_reads(readers, n) - reads_before;
    log_states_of(c, &after);
    readers_stop(readers, n);
    if (!same_terms(c, &before, &after)) {
        return false;
    }
    uint64_t took_ms = after.answered_ms - before.asked_ms;
    uint64_t allowed = took_ms / lease_ms(ELECTION_MS) + 1;
    say("%u readers, %" PRIu64 " reads in %" PRIu64 " ms", n, reads, took_ms);
    assert_true(reads >= READS_MIN);
    for (unsigned group = 0; group < c->groups; group++) {
        const struct log_state *b = &before.groups[group], *a = &after.groups[group];
        say("  group %u: %" PRIu64 " entries; %" PRIu64 " barriers are allowed", group, a->last - b->last,
            allowed);
        assert_int_equal(a->writes, b->writes); /* so all new entries are barriers */
        assert_int_equal(a->batches, b->batches);
        assert_true(a->last - b->last <= allowed);
    }
    return true;
}

static void read_for_or_fail(struct scenario *s, unsigned n, unsigned seconds)
{
    for (unsigned tries = 0; !read_for(s, n, seconds);) {
        scenario_measure_again(&tries, "reads without a new leader");
        cluster_wait_ready(&s->cluster);
        cluster_wait_clean(&s->cluster, WAIT_MS);
    }
}

SCENARIO(without_writes_reads_cost_one_barrier_for_each_lease)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, &(const struct cluster_options){
                         .settings = {"raft.spread_stable_ms=0", NO_HEARTBEAT, NO_STATE_CHECKS}});
    s->ledger = ledger_create("reads", KEYS);
    write_each(c, s->ledger, WAIT_MS);
    cluster_wait_clean(c, WAIT_MS);
    read_for_or_fail(s, 1, s->options.seconds);
    read_for_or_fail(s, READERS_MAX, s->options.seconds);

    struct log_states before, after;
    log_states_of(c, &before);
    pass_ms(4 * ELECTION_MS);
    log_states_of(c, &after);
    expect_same_logs(c, &before, &after);
    say("without reads no log moves");
    verify_all(c, s->ledger);
    s->passed = true;
}
