/* Exactly once, and linearizable: many clients execute all operations on a few hot and some cold keys
 * while leaders are killed, stopped and restarted. They record every call and its result in a history,
 * which must be linearizable for each key.
 *
 *     promises_test --rounds 5000 --seed 1 --history all.jsonl
 *
 * Round n has the seed S + n: `--seed S+n --rounds 1` repeats its operations and faults, but not their
 * exact timing. --history FILE writes the histories of all rounds, for wbcheck. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/clients/callers.h"
#include "cluster-tests/harness/faults.h"
#include "cluster-tests/harness/round_judge.h"
#include "proto/base/clock.h"

enum {
    CALLERS = 14,
    HASTY = 3,
    SLEEPY = 3,
    COUNTERS = 6,
    HOT_COUNTERS = 2,
    KEYS = 18,
    HOT_OTHERS = 2,
    PAUSE_MEAN_MS = 15,
    FAULTS_MS = 2000,
    PATIENT_DEADLINE_MS = 20000,
    READER_DEADLINE_MS = 30000,
    HISTORY_BYTES_MAX = 64 * 1024 * 1024,
    READER = 1000, /* in the history, the client that reads all keys after a round */
    SAY_EVERY = 10,
};

static const char *history_path; /* --history */

struct promises {
    struct scenario *s;
    struct callers *callers;
    struct faults faults;
    struct wbcache *reader;
    struct round_judge judge;
};

/* ---- One round ---- */

static void make_keys(struct callers_keys *keys, uint64_t seed)
{
    *keys = (struct callers_keys){
        .counters = COUNTERS, .all = KEYS, .hot_counters = HOT_COUNTERS, .hot_others = HOT_OTHERS};
    for (unsigned i = 0; i < KEYS; i++) {
        snprintf(keys->names[i], sizeof keys->names[i], "%s%u-%016" PRIx64, i < COUNTERS ? "counter" : "any",
            i, seed);
    }
}

/* Read @key as one more client of the history. Returns its value, if that is a number; 0 when there is
 * none. */
static int64_t read_key(struct promises *p, struct history *h, const char *key)
{
    size_t event;
    const struct history_arg arg = {0};
    struct bytes name = bytes_from_text(key);
    if (history_begin(h, READER, HISTORY_GET, name, &arg, clock_boot_ns(), &event) != STATUS_OK) {
        round_judge_fail(&p->judge, h, "the history is full");
    }
    void *value = NULL;
    size_t value_len = 0;
    uint64_t version = 0;
    int code = wbcache_get(p->reader, key, name.len, &value, &value_len, &version);
    struct history_result result = {.outcome = HISTORY_OK,
        .found = code == WBCACHE_OK,
        .value = bytes_of(value, value_len),
        .version = version};
    if (code == WBCACHE_OK || code == WBCACHE_NOT_FOUND) {
        history_end(h, event, &result, clock_boot_ns());
    } else {
        history_end_failed(h, event);
        round_judge_fail(&p->judge, h, wbcache_errmsg(p->reader));
    }
    int64_t number = code == WBCACHE_OK ? strtoll(value, NULL, 10) : 0; /* a 0 byte follows the value */
    free(value);
    return number;
}

static void run_round(struct promises *p, uint64_t seed)
{
    p->judge.seed = seed;
    struct callers_keys keys;
    make_keys(&keys, seed);
    struct history h;
    history_init(&h, HISTORY_BYTES_MAX);
    callers_start(p->callers, seed, &keys);
    faults_run(&p->faults, seed, FAULTS_MS);
    faults_heal(&p->faults);
    enum status status = callers_stop(p->callers, &h);
    struct callers_numbers n = callers_numbers(p->callers);
    if (status != STATUS_OK || n.wrong > 0) {
        round_judge_fail(&p->judge, &h, n.wrong > 0 ? n.error : "a history is full");
    }
    int64_t numbers[KEYS];
    for (unsigned i = 0; i < KEYS; i++) {
        numbers[i] = read_key(p, &h, keys.names[i]);
    }
    for (unsigned i = 0; i < COUNTERS; i++) {
        round_judge_counter(&p->judge, &h, keys.names[i], numbers[i]);
    }
    round_judge_history(&p->judge, &h);
    history_deinit(&h);
}

/* ---- All rounds ---- */

static void say_numbers(const struct promises *p, unsigned rounds)
{
    struct callers_numbers n = callers_numbers(p->callers);
    say("  %u rounds: %" PRIu64 " operations judged, %" PRIu64 " answered (%" PRIu64
        " of them late), %" PRIu64 " not done, %" PRIu64 " unknown",
        rounds, p->judge.operations, n.answered, n.slow, n.not_done, n.unknown);
    say("    %" PRIu64 " kills, %" PRIu64 " pauses, %" PRIu64 " hand-overs, %" PRIu64
        " times without a quorum; a patient client waited %" PRIu64 " ms at most",
        p->faults.kills, p->faults.pauses, p->faults.hand_overs, p->faults.no_quorum, n.slowest_ms);
}

static void expect_enough_happened(const struct promises *p, unsigned rounds)
{
    struct callers_numbers n = callers_numbers(p->callers);
    for (unsigned op = 0; op < HISTORY_OPS; op++) {
        say("  %s: %" PRIu64, history_op_word((enum history_op)op), n.asked[op]);
        assert_true(n.asked[op] > 0);
    }
    say("  %" PRIu64 " of %" PRIu64 " counters are exactly the acknowledged sum; %" PRIu64
        " steps of the checker",
        p->judge.counters_exact, p->judge.counters, p->judge.steps);
    /* Else the test proves nothing. */
    assert_true(p->faults.kills + p->faults.pauses + p->faults.hand_overs >= rounds);
    assert_true(n.slow > 0);
    /* The library retries until the deadline, which is longer than every fault. */
    assert_int_equal(n.unknown_of_patient, 0);
}

static void run_rounds(struct promises *p)
{
    struct scenario *s = p->s;
    p->reader = cluster_open_cache(&s->cluster, READER_DEADLINE_MS);
    round_judge_open(&p->judge, &s->cluster, history_path);
    say("%u rounds: %d clients on %d keys, and faults for %d ms", s->options.rounds, CALLERS, KEYS,
        FAULTS_MS);
    for (unsigned round = 0; round < s->options.rounds; round++) {
        run_round(p, s->options.seed + round);
        if ((round + 1) % SAY_EVERY == 0 || round + 1 == s->options.rounds) {
            say_numbers(p, round + 1);
        }
    }
    expect_enough_happened(p, s->options.rounds);
}

SCENARIO_DEFAULTS(.rounds = 8, .groups = "3", .elections = true);

SCENARIO(every_key_is_linearizable_under_faults)
{
    struct scenario *s = *state;
    /* Frequent snapshots, so that sessions are restored from them; leaders that are soon spread again, by
     * transfers under load; an early flush, so that restarted nodes must load rows. */
    cluster_start(&s->cluster,
        &(struct cluster_options){.settings = {"raft.snapshot_log_bytes=262144", "raft.snapshot_trailing=64",
                                      "raft.spread_stable_ms=1000", "flush.age_ms=50"}});
    struct promises p = {.s = s};
    faults_init(&p.faults, &s->cluster);
    p.callers = callers_create(&(struct callers_config){.cluster = s->cluster.addresses,
        .callers = CALLERS,
        .hasty = HASTY,
        .sleepy = SLEEPY,
        .patient_deadline_ms = PATIENT_DEADLINE_MS,
        .pause_mean_ms = PAUSE_MEAN_MS,
        .history_bytes_max = HISTORY_BYTES_MAX});
    run_rounds(&p);
    callers_destroy(p.callers);
    wbcache_close(p.reader);
    round_judge_close(&p.judge);
    s->passed = true;
}

int main(int argc, char **argv)
{
    history_path = scenario_take_option(&argc, argv, "--history");
    return scenario_main(argc, argv);
}
