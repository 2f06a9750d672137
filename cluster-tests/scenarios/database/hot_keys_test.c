/* Keys that are written again and again at full speed: the writes are coalesced to few rows, and no row
 * gets too old, neither theirs nor those of other keys. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <stdlib.h>

#include "cluster-tests/harness/postgres/row_watch.h"
#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/verify.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"

enum {
    KEYS = 100,
    THREADS = 3,
    PIPELINE = 128,
    FLUSH_AGE_MS = 500,
    /* A flush of a few dozen rows takes milliseconds, but it shares the processors with the load. */
    ONE_FLUSH_MS = 500,
    SLACK_MS = 1000,
    WRITES_PER_ROW_MIN = 10, /* a slow machine writes each key 20 times a second */
    AWAIT_MS = 30000,
};

/* For the test with other keys beside the hot ones. */
enum {
    HOT_KEYS = 5000,
    OTHER_KEYS = 100000,
    KEYS_PER_CALL = 1000,
    READ_EVERY_MS = 400,
    DRAINS = 4, /* how much slower the flush may be beside the load and the readers */
    READING_MS = 2000,
    DRAIN_MS_MAX = 120000,
};

struct counters {
    uint64_t asked_ms, answered_ms; /* boot time */
    uint64_t writes_applied;
    uint64_t rows_flushed;
    uint64_t terms; /* their sum: the same leaders as long as it stays */
};

/* Return the sums of the leaders' counters, which begin at the start of each node. */
static struct counters leaders_counters(struct cluster *c)
{
    cluster_wait_ready(c);
    struct counters sum = {.asked_ms = clock_boot_ms()};
    struct wbcache_status *status = cluster_status(c);
    assert_non_null(status);
    for (unsigned group = 0; group < c->groups; group++) {
        const struct wbcache_group_status *g = cluster_leader_of(status, group, NULL);
        assert_non_null(g);
        sum.writes_applied += g->writes_applied;
        sum.rows_flushed += g->rows_flushed;
        sum.terms += g->term;
    }
    wbcache_status_free(status);
    sum.answered_ms = clock_boot_ms();
    return sum;
}

/* Watch the load on the hot keys. Returns the age of the oldest write that the table lacked; UINT64_MAX
 * when a leader was replaced meanwhile, so that the counters say nothing. */
static uint64_t watch_hot_keys(struct scenario *s)
{
    struct cluster *c = &s->cluster;
    struct counters before = leaders_counters(c);
    struct row_watch *watch = row_watch_start(c->database, s->ledger, 20, true);
    pass_ms(s->options.seconds * 1000);
    struct row_watch_numbers seen = row_watch_stop(watch);
    struct counters after = leaders_counters(c);
    uint64_t writes = after.writes_applied - before.writes_applied;
    uint64_t rows = after.rows_flushed - before.rows_flushed;
    uint64_t took_ms = after.answered_ms - before.asked_ms;
    say("  %" PRIu64 " readings of the table: the oldest missing write was %" PRIu64 " ms old; %" PRIu64
        " rows went back %s",
        seen.readings, seen.age_max_ms, seen.went_back, seen.problem);
    assert_true(seen.readings > 0);
    assert_int_equal(seen.went_back, 0);
    if (before.terms != after.terms) {
        return UINT64_MAX;
    }
    say("  %" PRIu64 " writes applied and %" PRIu64 " rows flushed in %" PRIu64 " ms", writes, rows, took_ms);
    /* Each key is flushed once in FLUSH_AGE_MS, however often it is written. */
    assert_in_range(rows, 1, KEYS * (took_ms / FLUSH_AGE_MS + 2));
    assert_true(writes >= rows * WRITES_PER_ROW_MIN);
    return seen.age_max_ms;
}

SCENARIO_DEFAULTS(.seconds = 6);

SCENARIO(hot_keys_are_coalesced_and_flushed_in_time)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    /* Leaders are not moved, so that their counters can be compared. */
    cluster_start(c, &(struct cluster_options){.settings = {"flush.age_ms=500", "raft.spread_stable_ms=0"}});
    s->ledger = ledger_create("hot", KEYS);
    ledger_keep_history(s->ledger);
    s->load = load_start(&(struct load_config){.cluster = c->addresses,
        .ledger = s->ledger,
        .groups = c->groups,
        .threads = THREADS,
        .pipeline = PIPELINE,
        .shared_keys = true,
        .deadline_ms = 10000});
    assert_true(load_await(s->load, -1, 1000, AWAIT_MS));
    say("%d keys are written at full speed by %d threads for %u s", KEYS, THREADS, s->options.seconds);
    unsigned tries = 0;
    while (watch_hot_keys(s) > FLUSH_AGE_MS + ONE_FLUSH_MS + SLACK_MS) {
        scenario_measure_again(&tries, "the age of a hot key's row");
    }
    scenario_stop_load(s);
    verify_all(c, s->ledger);
    s->passed = true;
}

static bool age_is(struct cluster *c, void *data)
{
    struct wbcache_status *status = cluster_status(c);
    const struct wbcache_group_status *g = status != NULL ? cluster_leader_of(status, 0, NULL) : NULL;
    bool equal = g != NULL && g->settings.age_ms == *(uint32_t *)data;
    wbcache_status_free(status);
    return equal;
}

SCENARIO(the_flush_age_follows_the_load_through_a_failover)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c,
        &(struct cluster_options){.groups = "1", .settings = {"flush.age_ms=100", "flush.age_max_ms=200"}});
    s->ledger = ledger_create("warm", 1000);
    s->load = load_start(&(struct load_config){.cluster = c->addresses,
        .ledger = s->ledger,
        .groups = c->groups,
        .threads = 1,
        .pipeline = PIPELINE,
        .shared_keys = true,
        .deadline_ms = 10000});
    program_wbclient_wait(c, "status", WORDS("group 0: the flush age is 200 ms", "writes become one row"));
    unsigned leader = cluster_leader(c, 0);
    cluster_kill(c, leader);
    cluster_wait(c, "the next leader's longest age", AWAIT_MS, age_is, &(uint32_t){200});
    cluster_restart(c, leader);

    struct wbcache *cache = cluster_open_cache(c, AWAIT_MS);
    const struct wbcache_flush_settings fixed = {.has_age_ms = true, .age_ms = 150}, none = {0};
    struct wbcache_flush_state now;
    assert_int_equal(wbcache_flush_control(cache, 0, &fixed, false, &now), WBCACHE_OK);
    assert_int_equal(now.settings.age_ms, 150);
    assert_int_equal(wbcache_flush_control(cache, 0, &none, true, NULL), WBCACHE_OK);
    wbcache_close(cache);
    cluster_wait(c, "the longest age again", AWAIT_MS, age_is, &(uint32_t){200});

    scenario_stop_load(s);
    cluster_wait(c, "the shortest age", AWAIT_MS, age_is, &(uint32_t){100});
    verify_all(c, s->ledger);
    s->passed = true;
}

/* Write every key of @l once. */
static void write_all(struct wbcache *cache, struct ledger *l)
{
    struct wbcache_item items[KEYS_PER_CALL];
    struct mark marks[KEYS_PER_CALL];
    uint64_t before[KEYS_PER_CALL];
    char(*names)[LEDGER_KEY_BYTES] = xcalloc(KEYS_PER_CALL, sizeof *names);
    char(*values)[LEDGER_VALUE_BYTES_MIN] = xcalloc(KEYS_PER_CALL, sizeof *values);
    assert_int_equal(ledger_keys(l) % KEYS_PER_CALL, 0);
    for (uint32_t first = 0; first < ledger_keys(l); first += KEYS_PER_CALL) {
        for (uint32_t i = 0; i < KEYS_PER_CALL; i++) {
            before[i] = ledger_version(l, first + i);
            marks[i] = ledger_mark(l, LOAD_THREADS_MAX, clock_boot_ms());
            ledger_value(l, first + i, marks[i], values[i], sizeof values[i]);
            items[i] = (struct wbcache_item){.key = names[i],
                .key_len = ledger_key(l, first + i, names[i]),
                .value = values[i],
                .value_len = sizeof values[i]};
        }
        if (wbcache_mset(cache, items, KEYS_PER_CALL) != WBCACHE_OK) {
            fail_msg("mset: %s", wbcache_errmsg(cache));
        }
        uint64_t now_ms = clock_boot_ms();
        for (uint32_t i = 0; i < KEYS_PER_CALL; i++) {
            ledger_acknowledge(l, first + i, marks[i], items[i].version, before[i], now_ms);
        }
    }
    free(values);
    free(names);
}

static void pause_flush(struct cluster *c, struct wbcache *cache, bool paused)
{
    const struct wbcache_flush_settings change = {.has_paused = true, .paused = paused};
    for (unsigned group = 0; group < c->groups; group++) {
        if (wbcache_flush_control(cache, group, &change, false, NULL) != WBCACHE_OK) {
            fail_msg("flush control: %s", wbcache_errmsg(cache));
        }
    }
}

/* Return how long it takes to flush every key once, without any other load. */
static uint64_t measure_drain_ms(
    struct cluster *c, struct wbcache *cache, struct ledger *hot, struct ledger *others)
{
    pause_flush(c, cache, true);
    write_all(cache, hot);
    write_all(cache, others);
    uint64_t start_ms = clock_boot_ms();
    pause_flush(c, cache, false);
    assert_int_equal(wbcache_flush(cache), WBCACHE_OK);
    return clock_boot_ms() - start_ms;
}

static void say_ages(const char *which, const struct row_watch_numbers *seen)
{
    say("  %s: %" PRIu64 " readings, the oldest missing write was %" PRIu64 " ms old; %" PRIu64
        " rows went back %s",
        which, seen->readings, seen->age_max_ms, seen->went_back, seen->problem);
}

SCENARIO(hot_keys_do_not_delay_the_flush_of_others)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, &(struct cluster_options){.settings = {"flush.age_ms=500", "raft.spread_stable_ms=0"}});
    struct ledger *others = ledger_create("others", OTHER_KEYS);
    s->ledger = ledger_create("hot", HOT_KEYS);
    struct wbcache *cache = cluster_open_cache(c, DRAIN_MS_MAX);
    ledger_keep_history(s->ledger);
    ledger_keep_history(others);
    uint64_t drain = measure_drain_ms(c, cache, s->ledger, others);
    uint64_t age_max_ms = FLUSH_AGE_MS + DRAINS * drain + READING_MS;
    say("%d keys are written at full speed, %d others once; all of them are flushed in %" PRIu64
        " ms without load",
        HOT_KEYS, OTHER_KEYS, drain);

    struct row_watch *hot_watch = row_watch_start(c->database, s->ledger, READ_EVERY_MS, true);
    struct row_watch *others_watch = row_watch_start(c->database, others, READ_EVERY_MS, true);
    s->load = load_start(&(struct load_config){.cluster = c->addresses,
        .ledger = s->ledger,
        .groups = c->groups,
        .threads = THREADS,
        .pipeline = PIPELINE,
        .shared_keys = true,
        .deadline_ms = 10000});
    assert_true(load_await(s->load, -1, 1000, AWAIT_MS));
    uint64_t start_ms = clock_boot_ms();
    write_all(cache, others);
    uint64_t written_ms = clock_boot_ms() - start_ms;
    /* Long enough for a row that is never flushed to get too old. */
    uint64_t rest_ms = age_max_ms + READING_MS;
    pass_ms((unsigned)(rest_ms > s->options.seconds * 1000 ? rest_ms : s->options.seconds * 1000));
    uint64_t hot_writes = load_numbers(s->load).acknowledged;
    struct row_watch_numbers hot_seen = row_watch_stop(hot_watch);
    struct row_watch_numbers others_seen = row_watch_stop(others_watch);
    say("  the others were written within %" PRIu64 " ms, beside %" PRIu64 " writes to the hot ones",
        written_ms, hot_writes);
    say_ages("hot", &hot_seen);
    say_ages("others", &others_seen);
    say("  flush age %d ms + drain %" PRIu64 " ms; the bound here is %" PRIu64 " ms", FLUSH_AGE_MS, drain,
        age_max_ms);
    scenario_stop_load(s);
    assert_true(hot_seen.readings > 0 && others_seen.readings > 0);
    assert_true(hot_seen.age_max_ms <= age_max_ms);
    assert_true(others_seen.age_max_ms <= age_max_ms);
    assert_int_equal(hot_seen.went_back + others_seen.went_back, 0);
    verify_all(c, s->ledger);
    verify_all(c, others);
    wbcache_close(cache);
    ledger_destroy(others);
    s->passed = true;
}
