/* Events in a row leave the nodes' memory flat, and all arrive. --rounds is their number in thousands.
 * A burst that does make it grow gives that memory back. */
#include "cluster-tests/harness/tables/app.h"

#include <inttypes.h>

#include "cluster-tests/harness/clients/redis_bulk.h"
#include "cluster-tests/harness/tables/visitors.h"

enum { STEP_EVENTS = 20000, SLACK_BYTES = 4 << 20 };

SCENARIO_DEFAULTS(.rounds = 1000);

static uint64_t largest_node_bytes(const struct cluster *c)
{
    uint64_t largest = 0;
    for (unsigned node = 1; node <= c->nodes; node++) {
        uint64_t bytes = process_resident_bytes(c->pids[node]);
        assert_true(bytes > 0);
        largest = bytes > largest ? bytes : largest;
    }
    return largest;
}

APP_TEST(memory_does_not_grow_with_the_number_of_events)
{
    struct app *a = *state;
    unsigned steps = a->scenario->options.rounds * 1000 / STEP_EVENTS;
    assert_true(steps >= 20);
    app_change(a, VISITORS_TABLES "; " VISITORS_MAPS);
    uint64_t peak[2] = {0}; /* of the first third, and of the rest */
    for (unsigned step = 0; step < steps; step++) {
        /* Half of the events have one stream, and half have a new stream each. */
        redis_bulk(a->cluster, "XADD views:{1} * visit #", step * STEP_EVENTS, STEP_EVENTS / 2);
        redis_bulk(
            a->cluster, "XADD views:{#} * visit #", step * STEP_EVENTS + STEP_EVENTS / 2, STEP_EVENTS / 2);
        assert_int_equal(wbcache_flush(a->library), WBCACHE_OK);
        uint64_t bytes = largest_node_bytes(a->cluster), *part = &peak[step >= steps / 3];
        *part = bytes > *part ? bytes : *part;
        if ((step + 1) % (steps / 10) == 0) {
            say("%u events: the largest node has %" PRIu64 " KiB", (step + 1) * STEP_EVENTS, bytes >> 10);
        }
    }
    say("at most %" PRIu64 " KiB in the first third, and %" PRIu64 " KiB later", peak[0] >> 10,
        peak[1] >> 10);
    assert_true(peak[1] <= peak[0] + peak[0] / 10 + SLACK_BYTES);
    sql(a, "SET statement_timeout = 0; SELECT count(*), count(DISTINCT visit) FROM page_view",
        TEXT("%u|%u", steps * STEP_EVENTS, steps * STEP_EVENTS));
}

APP_TEST(the_memory_of_a_burst_is_returned_while_its_last_rows_are_retained)
{
#ifdef __SANITIZE_ADDRESS__
    skip(); /* the sanitizer's allocator ignores malloc_trim */
#endif
    enum { BURST_EVENTS = 300000, POLL_MS = 100 };
    struct app *a = *state;
    app_change(a, VISITORS_TABLES "; " VISITORS_MAPS);
    app_pause_flush(a, true);
    redis_bulk(a->cluster, "XADD views:{#} * visit #", 0, BURST_EVENTS);
    const uint64_t peak = largest_node_bytes(a->cluster), bound = peak / 4 * 3;
    app_pause_flush(a, false);
    all_flushed(a);
    for (unsigned ms = 0; ms < APP_WAIT_MS && largest_node_bytes(a->cluster) > bound; ms += POLL_MS) {
        pass_ms(POLL_MS);
    }
    say("%" PRIu64 " KiB at the peak, then %" PRIu64 " KiB", peak >> 10,
        largest_node_bytes(a->cluster) >> 10);
    assert_true(largest_node_bytes(a->cluster) <= bound);
}

int main(int argc, char **argv)
{
    /* What is bounded reaches its bound early. memory_max stays large, so that eviction hides nothing. */
    struct app a = {.settings = {"flush.retention_bytes=2MiB", "raft.snapshot_log_bytes=2MiB",
                        "limits.session_bytes=1MiB"}};
    return app_main(&a, argc, argv);
}
