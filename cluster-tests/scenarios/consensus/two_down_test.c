/* Two of three nodes are down: calls end with a clear error by their deadline, and nothing is
 * acknowledged. With one more node, the cluster works again. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <string.h>

#include "cluster-tests/harness/verify.h"
#include "proto/base/clock.h"

enum {
    KEYS = 60,
    DEADLINE_MS = 800,
    OVERDUE_MAX_MS = 1500,
    WRITE_MS = 10000, /* the deadline while there is a quorum */
    WAIT_MS = 30000,
};

static bool is_clear_error(int code)
{
    return code == WBCACHE_UNAVAILABLE || code == WBCACHE_TIMEOUT || code == WBCACHE_UNKNOWN ||
           code == WBCACHE_NOT_LEADER;
}

/* Write or read @key, and expect a clear error. Returns how long that took. */
static uint64_t try_without_quorum(struct scenario *s, uint32_t key, bool write, bool show)
{
    const char *what = write ? "write" : "read";
    char message[256] = "";
    uint64_t begun_ms = clock_boot_ms();
    int code = write ? write_one(&s->cluster, s->ledger, key, DEADLINE_MS, message, sizeof message)
                     : read_one(&s->cluster, s->ledger, key, DEADLINE_MS, NULL);
    uint64_t took_ms = clock_boot_ms() - begun_ms;
    if (show) {
        say("  a %s gets %s after %" PRIu64 " ms: %s", what, wbcache_code_name(code), took_ms, message);
    }
    if (!is_clear_error(code)) {
        fail_msg("a %s without a quorum was answered with %s", what, wbcache_code_name(code));
    }
    return took_ms;
}

static void expect_error_in_time(struct scenario *s, uint32_t key, bool write, bool show)
{
    unsigned tries = 0;
    while (try_without_quorum(s, key, write, show) > DEADLINE_MS + OVERDUE_MAX_MS && test_is_timed()) {
        scenario_measure_again(&tries, "the time until a call without a quorum ends");
    }
}

static bool no_group_has_a_leader(struct cluster *c, void *data)
{
    (void)data;
    struct wbcache_status *status = cluster_status(c);
    bool none = true;
    for (unsigned group = 0; status != NULL && group < c->groups; group++) {
        none = none && cluster_leader_of(status, group, NULL) == NULL;
    }
    wbcache_status_free(status);
    return none;
}

static void expect_no_acknowledgements(struct scenario *s)
{
    expect_error_in_time(s, 0, true, true); /* before the last node has noticed */
    cluster_wait(&s->cluster, "no node claims to lead", WAIT_MS, no_group_has_a_leader, NULL);
    for (uint32_t key = 1; key <= 3; key++) {
        expect_error_in_time(s, key, true, key == 1);
        expect_error_in_time(s, key, false, key == 1);
    }
}

SCENARIO_DEFAULTS(.elections = true);

SCENARIO(nothing_is_acknowledged_while_two_nodes_are_dead)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, NULL);
    s->ledger = ledger_create("down", KEYS);
    write_each(c, s->ledger, WRITE_MS);
    unsigned alone = 1 + scenario_random(s, c->nodes);
    say("only node %u is left, the others are killed", alone);
    for (unsigned node = 1; node <= c->nodes; node++) {
        if (node != alone) {
            cluster_kill(c, node);
        }
    }
    expect_no_acknowledgements(s);
    unsigned first = alone % c->nodes + 1;
    say("node %u returns", first);
    cluster_restart(c, first);
    cluster_wait_ready(c);
    write_each(c, s->ledger, WRITE_MS);
    verify_all(c, s->ledger);
    unsigned second = first % c->nodes + 1;
    say("node %u returns as well", second);
    cluster_restart(c, second);
    cluster_wait_caught_up(c, second);
    verify_all(c, s->ledger);
    s->passed = true;
}

SCENARIO(nothing_is_acknowledged_while_two_nodes_are_stopped)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, NULL);
    s->ledger = ledger_create("stopped", KEYS);
    write_each(c, s->ledger, WRITE_MS);
    unsigned alone = 1 + scenario_random(s, c->nodes);
    say("only node %u runs, the others are stopped", alone);
    for (unsigned node = 1; node <= c->nodes; node++) {
        if (node != alone) {
            cluster_pause(c, node);
        }
    }
    expect_no_acknowledgements(s);
    say("both continue");
    for (unsigned node = 1; node <= c->nodes; node++) {
        if (node != alone) {
            cluster_resume(c, node);
        }
    }
    cluster_wait_ready(c);
    write_each(c, s->ledger, WRITE_MS);
    verify_all(c, s->ledger);
    s->passed = true;
}
