/* A follower that missed more than the log keeps gets a snapshot, and writes continue meanwhile.
 * With --snapshot-mb N it measures instead what a snapshot of that size, in large values, costs the clients.
 * With --snapshot-keys N the snapshot has that many small keys. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "cluster-tests/harness/clients/filler.h"
#include "cluster-tests/harness/clients/steady.h"
#include "cluster-tests/harness/verify.h"

enum {
    KEYS = 1500,
    VALUE_BYTES = 4096,
    PIPELINE = 8,
    WRITES_AWAY = 3000, /* in each group: 12 MB of values, against a log of a quarter of a megabyte */
    AWAIT_MS = 60000,
    GAP_MAX_MS = 2000,
};

/* Return whether every group has the same state on all nodes. Fails when two states differ at the same
 * index. */
static bool replicas_agree(struct cluster *c, void *data)
{
    (void)data;
    struct wbcache_status *status = cluster_status(c);
    bool all = status != NULL;
    for (unsigned group = 0; all && group < c->groups; group++) {
        const struct wbcache_group_status *first = cluster_group(status, 1, group);
        for (unsigned node = 2; all && node <= c->nodes; node++) {
            const struct wbcache_group_status *g = cluster_group(status, node, group);
            all = first != NULL && g != NULL && g->applied_index == first->applied_index;
            if (all && (g->state_hash == 0 || g->state_hash != first->state_hash)) {
                fail_msg("group %u at index %" PRIu64 ": node 1 has state hash %" PRIx64 ", node %u %" PRIx64,
                    group, g->applied_index, first->state_hash, node, g->state_hash);
            }
        }
    }
    wbcache_status_free(status);
    return all;
}

/* Expect that @node restored a snapshot of every group after it had started: an earlier one is from its
 * own disk, a later one from the leader. */
static void expect_snapshots_installed(struct cluster *c, unsigned node, long place)
{
    long started = cluster_log_find(c, node, place, (const char *const[]){" started ", NULL});
    assert_true(started >= 0);
    for (unsigned group = 0; group < c->groups; group++) {
        char which[32];
        snprintf(which, sizeof which, "group=%u ", group);
        if (cluster_log_find(c, node, started, (const char *const[]){" restored ", which, NULL}) < 0) {
            fail_msg(
                "the log of node %u does not say that a snapshot of group %u was installed", node, group);
        }
    }
}

/* Kill @node until more is written than the log keeps, and start it again. Returns the longest time without a
 * write in any group while it catches up. */
static uint64_t leave_behind(struct scenario *s, unsigned node)
{
    struct cluster *c = &s->cluster;
    say("node %u is killed; more is written than the log keeps", node);
    cluster_kill(c, node);
    assert_true(load_await(s->load, -1, WRITES_AWAY, AWAIT_MS));
    cluster_wait_ready(c);

    say("node %u is started again", node);
    load_watch_gaps(s->load);
    long place = cluster_log_place(c, node);
    cluster_restart(c, node);
    cluster_wait_caught_up(c, node);
    uint64_t gap_ms = load_longest_gap_ms(s->load);
    say("  it has caught up; meanwhile the slowest write took %" PRIu64
        " ms, the longest time without a write was %" PRIu64 " ms",
        load_numbers(s->load).latency_max_ms, gap_ms);
    expect_snapshots_installed(c, node, place);
    return gap_ms;
}

static unsigned long snapshot_mb;   /* not 0: only measure, with a snapshot after so much log */
static unsigned long snapshot_keys; /* not 0: of so many small keys */

SCENARIO(a_follower_far_behind_catches_up_by_snapshot)
{
    struct scenario *s = *state;
    if (!scenario_applies(s, snapshot_mb == 0)) {
        return;
    }
    struct cluster *c = &s->cluster;
    cluster_start(c, &(struct cluster_options){
                         .settings = {"raft.snapshot_log_bytes=262144", "raft.snapshot_trailing=64"}});
    s->ledger = ledger_create("behind", KEYS);
    s->load = load_start(&(struct load_config){.cluster = c->addresses,
        .ledger = s->ledger,
        .groups = c->groups,
        .pipeline = PIPELINE,
        .value_bytes = VALUE_BYTES,
        .writes_per_second = 4000});
    assert_true(load_await(s->load, -1, 200, AWAIT_MS));
    unsigned tries = 0;
    while (leave_behind(s, 1 + scenario_random(s, c->nodes)) >= GAP_MAX_MS && test_is_timed()) {
        scenario_measure_again(&tries, "the longest time without a write while a node catches up");
    }
    scenario_stop_load(s);
    cluster_wait_clean(c, AWAIT_MS);
    cluster_wait(c, "all replicas have the same state at the same index", AWAIT_MS, replicas_agree, NULL);
    verify_all(c, s->ledger);
    s->passed = true;
}

/* ---- The measurement ---- */

enum { SNAPSHOT_MB_MAX = 2000, QUIET_MS = 5000, WINDOW_MS = 3000 };

enum { SMALL_VALUE_BYTES = 40, SMALL_KEYS_PER_LOG_MB = 10000 };

static struct filler *start_writing_to_group_0(
    struct cluster *c, const char *prefix, unsigned pipeline, bool small)
{
    struct filler_config config = {.cluster = c->addresses,
        .prefix = prefix,
        .keys = (uint32_t)(small ? snapshot_keys : snapshot_mb * 1000000 / VALUE_BYTES),
        .value_bytes = small ? SMALL_VALUE_BYTES : VALUE_BYTES,
        .threads = 1,
        .pipeline = pipeline,
        .deadline_ms = AWAIT_MS};
    struct filler *filler = filler_create(&config);
    filler_write(filler);
    return filler;
}

static void fill_group_0(struct cluster *c)
{
    struct filler *filler =
        start_writing_to_group_0(c, "{b}", snapshot_keys != 0 ? 1024 : 128, snapshot_keys != 0);
    struct filler_numbers numbers = filler_join(filler);
    filler_destroy(filler);
    if (numbers.outcomes[FILLER_OVERLOADED] + numbers.outcomes[FILLER_REFUSED] > 0) {
        fail_msg("writes were refused: %s", numbers.error);
    }
}

static void say_latencies(struct steady *steady, const char *when)
{
    struct steady_numbers n = steady_window(steady);
    say("%s: %" PRIu64 " writes, p50 %" PRIu64 " us, p99 %" PRIu64 ", max %" PRIu64 "; reads p99 %" PRIu64
        "; %" PRIu64 " failed",
        when, n.writes.calls, n.writes.p50_us, n.writes.p99_us, n.writes.max_us, n.reads.p99_us, n.failed);
    assert_int_equal(n.wrong, 0);
}

/* Node 1 leads group 0. Its snapshot is due an eighth of the log later, and that of node 2 another eighth. */
static void measure_while_snapshots_are_made(struct cluster *c, struct steady *steady)
{
    struct filler *filler = start_writing_to_group_0(c, "{b}more", 1, false);
    pass_ms(WINDOW_MS);
    say_latencies(steady, "beside one writer of large values");
    for (unsigned node = 1; node <= 2; node++) {
        while (cluster_log_find(c, node, 0, WORDS(" snapshot ", "group=0 ")) < 0) {
            bool ended;
            filler_progress(filler, &ended);
            assert_false(ended);
            steady_window(steady);
            pass_ms(100);
        }
        pass_ms(WINDOW_MS);
        say_latencies(
            steady, node == 1 ? "while node 1 makes its snapshot" : "while node 2 makes its snapshot");
    }
    filler_destroy(filler);
}

SCENARIO(measure_what_a_snapshot_costs_the_clients)
{
    struct scenario *s = *state;
    if (!scenario_applies(s, snapshot_mb != 0)) {
        return;
    }
    struct cluster *c = &s->cluster;
    char log_bytes[64];
    snprintf(log_bytes, sizeof log_bytes, "raft.snapshot_log_bytes=%lu", snapshot_mb * 1000000);
    cluster_start(c,
        &(struct cluster_options){.settings = {log_bytes, "limits.memory_max=200000000000",
                                      "limits.dirty_bytes=10000000000", "limits.dirty_entries=100000000"}});
    say("node 3 and PostgreSQL stop; %lu MB are written to group 0, and stay dirty", snapshot_mb);
    cluster_kill(c, 3);
    cluster_pg_stop(c, false);
    fill_group_0(c);
    struct steady *steady = steady_start(&(struct steady_config){
        .cluster = c->addresses, .group = 0, .threads = 16, .calls_per_second = 1000});
    measure_while_snapshots_are_made(c, steady);
    pass_ms(QUIET_MS); /* the files are written */
    steady_window(steady);
    pass_ms(QUIET_MS);
    say_latencies(steady, "alone");
    long place = cluster_log_place(c, 3);
    pid_t leader = c->pids[cluster_leader(c, 0)];
    struct process_times from = process_times(leader);
    cluster_restart(c, 3);
    cluster_log_wait(c, 3, place, WORDS(" restored ", "group=0 "));
    cluster_wait_caught_up(c, 3);
    say_latencies(steady, "while node 3 catches up");
    struct process_times to = process_times(leader);
    say("meanwhile the leader's loop ran for %" PRIu64 " ms, and waited %" PRIu64 " ms for a processor",
        (to.run_ns - from.run_ns) / 1000000, (to.wait_ns - from.wait_ns) / 1000000);
    steady_stop(steady);
    s->passed = true;
}

int main(int argc, char **argv)
{
    const char *mb = scenario_take_option(&argc, argv, "--snapshot-mb");
    const char *keys = scenario_take_option(&argc, argv, "--snapshot-keys");
    if (keys != NULL) {
        snapshot_keys = strtoul(keys, NULL, 10);
        snapshot_mb = snapshot_keys / SMALL_KEYS_PER_LOG_MB;
    } else if (mb != NULL) {
        snapshot_mb = strtoul(mb, NULL, 10);
    }
    if ((mb != NULL || keys != NULL) && (snapshot_mb < 10 || snapshot_mb > SNAPSHOT_MB_MAX)) {
        fprintf(stderr, "--snapshot-mb takes 10 to %d, and --snapshot-keys %d to %d\n", SNAPSHOT_MB_MAX,
            10 * SMALL_KEYS_PER_LOG_MB, SNAPSHOT_MB_MAX * SMALL_KEYS_PER_LOG_MB);
        return 2;
    }
    return scenario_main(argc, argv);
}
