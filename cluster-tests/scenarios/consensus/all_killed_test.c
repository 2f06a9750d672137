/* All nodes and PostgreSQL are killed at once, under load: the logs on disk have every acknowledged write. */
#include "cluster-tests/harness/scenario.h"

#include "cluster-tests/harness/verify.h"

enum { KEYS = 3000, WRITES_BEFORE = 500, AWAIT_MS = 30000 };

SCENARIO_DEFAULTS(.rounds = 2, .elections = true);

SCENARIO(acknowledged_writes_survive_when_everything_is_killed)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, NULL);
    s->ledger = ledger_create("all", KEYS);
    for (unsigned round = 1; round <= s->options.rounds; round++) {
        s->load = load_start(&(struct load_config){
            .cluster = c->addresses, .ledger = s->ledger, .groups = c->groups, .writes_per_second = 4000});
        assert_true(load_await(s->load, -1, WRITES_BEFORE, AWAIT_MS));
        pass_ms(scenario_random(s, 700)); /* anywhere in the flush's period */
        say("round %u: all nodes and PostgreSQL are killed at once", round);
        cluster_kill_everything(c);
        scenario_stop_load(s);
        cluster_start_again(c, NULL);
        say("  all started again");
        verify_all(c, s->ledger);
    }
    s->passed = true;
}
