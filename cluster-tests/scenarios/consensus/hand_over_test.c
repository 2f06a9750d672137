/* Nodes are restarted in turn, as by an operator: leaders hand their groups over, and no write's outcome
 * is unknown. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>

#include "cluster-tests/harness/verify.h"

enum {
    KEYS = 1000,
    WRITES = 300,
    AWAIT_MS = 30000,
    GAP_MAX_MS = 700,
    SPREAD_MS = 2500, /* in which leaders return to a restarted node */
};

/* Restart @node under load. Returns the longest time without a write in any group. */
static uint64_t restart_node(struct scenario *s, unsigned node)
{
    struct cluster *c = &s->cluster;
    assert_true(load_await(s->load, -1, WRITES, AWAIT_MS));
    load_watch_gaps(s->load);
    say("node %u is asked to stop", node);
    cluster_stop_node(c, node);
    assert_true(load_await(s->load, -1, WRITES, AWAIT_MS));
    cluster_restart(c, node);
    cluster_wait_ready(c);
    cluster_wait_caught_up(c, node);
    assert_true(load_await(s->load, -1, WRITES, AWAIT_MS));
    pass_ms(SPREAD_MS);
    struct load_numbers n = load_numbers(s->load);
    uint64_t gap_ms = load_longest_gap_ms(s->load);
    say("  it is back; longest time without a write in any group %" PRIu64 " ms; so far %" PRIu64
        " unknown, %" PRIu64 " refused %s",
        gap_ms, n.unknown, n.refused, n.error);
    return gap_ms;
}

SCENARIO_DEFAULTS(.rounds = 3, .groups = "3");

SCENARIO(a_rolling_restart_leaves_no_write_unknown)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, &(struct cluster_options){.settings = {"raft.spread_stable_ms=1000"}});
    s->ledger = ledger_create("hand", KEYS);
    s->load = load_start(&(struct load_config){.cluster = c->addresses,
        .ledger = s->ledger,
        .groups = c->groups,
        .writes_per_second = load_rate(3000)});
    for (unsigned round = 0; round < s->options.rounds; round++) {
        unsigned tries = 0;
        while (restart_node(s, 1 + round % c->nodes) >= GAP_MAX_MS && test_is_timed()) {
            scenario_measure_again(&tries, "the longest time without a write while a node is restarted");
        }
    }
    struct load_numbers n = load_numbers(s->load);
    scenario_stop_load(s);
    verify_all(c, s->ledger);
    assert_int_equal(n.unknown, 0);
    assert_int_equal(n.refused, 0);
    s->passed = true;
}
