/* Three nodes and groups become twelve under load. In each round one of three zones is killed. Then the
 * zones are restarted as for an upgrade, and the cluster shrinks to three nodes. The times are printed, not
 * judged.
 *
 *     scale_twelve_test --rounds 10 --minutes 10      the minutes: for how long no list may change */
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/clients/redis_ask.h"
#include "cluster-tests/harness/clients/witnesses.h"
#include "cluster-tests/harness/scaling.h"
#include "proto/base/clock.h"
#include "proto/limits.h"
#include "proto/slot.h"

enum { BORN = 3, NODES = 12, ZONES = 3, AWAIT_MS = 90000 };

SCENARIO_DEFAULTS(.rounds = 3, .seconds = 15, .elections = true);

struct failover {
    unsigned dead_zone;
    struct wire wires[NODES + 1]; /* to the Redis ports of the living nodes */
    int64_t ports[NODES + 1];
    unsigned leaders[NODES]; /* by group */
};

static unsigned zone_of_node(unsigned node)
{
    return (node - 1) % ZONES;
}

static bool living_nodes_lead(struct cluster *c, void *data)
{
    struct failover *f = data;
    struct wbcache_status *status = cluster_status(c);
    bool all = status != NULL;
    for (unsigned group = 0; all && group < NODES; group++) {
        all = cluster_leader_of(status, group, &f->leaders[group]) != NULL &&
              zone_of_node(f->leaders[group]) != f->dead_zone;
    }
    wbcache_status_free(status);
    return all;
}

static bool slots_name_leaders(const struct failover *f, struct wire *wire)
{
    struct reply ranges;
    assert_true(wire_send(wire, bytes_from_text("CLUSTER SLOTS\r\n")));
    assert_true(wire_receive(wire, &ranges));
    int64_t slots = 0;
    for (uint32_t i = 0; i < ranges.children; i++) {
        struct reply range = reply_next(&ranges.inside);
        struct reply first = reply_next(&range.inside), last = reply_next(&range.inside);
        struct reply master = reply_next(&range.inside);
        (void)reply_next(&master.inside); /* the host */
        struct reply port = reply_next(&master.inside);
        int64_t slot = 0, last_slot = 0, number = 0;
        assert_true(
            reply_number(&first, &slot) && reply_number(&last, &last_slot) && reply_number(&port, &number));
        for (; slot <= last_slot; slot++) {
            uint32_t group = slot_map_group((struct slot_map){BORN, NODES}, (uint16_t)slot);
            if (f->ports[f->leaders[group]] == number) {
                slots++;
            }
        }
    }
    return slots == SLOT_COUNT;
}

static bool all_nodes_name_leaders(struct cluster *c, void *data)
{
    struct failover *f = data;
    bool all = living_nodes_lead(c, f);
    for (unsigned node = 1; all && node <= NODES; node++) {
        all = zone_of_node(node) == f->dead_zone || slots_name_leaders(f, &f->wires[node]);
    }
    return all;
}

static void kill_a_zone(struct cluster *c, struct witnesses *w, unsigned zone)
{
    struct failover f = {.dead_zone = zone};
    char addresses[REDIS_ASK_ADDRESSES_BYTES], *rest = addresses;
    redis_ask_addresses(c, addresses);
    for (unsigned node = 1; node <= NODES; node++) {
        const char *address = strsep(&rest, ",");
        f.ports[node] = strtol(strrchr(address, ':') + 1, NULL, 10);
        assert_true(wire_open(&f.wires[node], address));
    }
    cluster_refresh(c);
    uint64_t killed_ms = clock_boot_ms();
    for (unsigned node = 1 + zone; node <= NODES; node += ZONES) {
        assert_true(c->pids[node] > 0 && kill(c->pids[node], SIGKILL) == 0);
    }
    cluster_wait(c, "living nodes lead all groups", AWAIT_MS, living_nodes_lead, &f);
    uint64_t led_ms = clock_boot_ms();
    cluster_wait(c, "CLUSTER SLOTS of each node names the leaders", AWAIT_MS, all_nodes_name_leaders, &f);
    say("  all groups are led after %" PRIu64 " ms, and CLUSTER SLOTS is right %" PRIu64 " ms later",
        led_ms - killed_ms, clock_boot_ms() - led_ms);
    for (unsigned node = 1; node <= NODES; node++) {
        wire_close(&f.wires[node]);
    }
    witnesses_await(w);
    cluster_start_again(c, NULL);
    scaling_await_shares(c, 3);
    witnesses_judge(w);
}

static bool zone_has_ended(struct cluster *c, void *data)
{
    cluster_refresh(c);
    bool all = true;
    for (unsigned node = 1 + *(unsigned *)data; node <= NODES; node += ZONES) {
        all = all && c->pids[node] == 0;
    }
    return all;
}

/* As docs/operate/upgrade.md says: SIGTERM for all nodes of the zone, start them, and wait until they are
 * ready. */
static void restart_a_zone(struct cluster *c, unsigned zone)
{
    cluster_refresh(c);
    uint64_t began_ms = clock_boot_ms();
    for (unsigned node = 1 + zone; node <= NODES; node += ZONES) {
        assert_true(c->pids[node] > 0 && kill(c->pids[node], SIGTERM) == 0);
    }
    cluster_wait(c, "the nodes of the zone have ended", AWAIT_MS, zone_has_ended, &zone);
    uint64_t ended_ms = clock_boot_ms();
    for (unsigned node = 1 + zone; node <= NODES; node += ZONES) {
        cluster_start_node(c, node, NULL);
    }
    members_expect(c, 0, "*", "ready %u,%u,%u,%u", 1 + zone, 4 + zone, 7 + zone, 10 + zone);
    say("  the nodes have ended after %" PRIu64 " ms, and are ready %" PRIu64 " ms later",
        ended_ms - began_ms, clock_boot_ms() - ended_ms);
}

SCENARIO(three_nodes_become_twelve_survive_a_zone_and_become_three)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    scaling_start(c, "3");
    struct witnesses *w = witnesses_start(s, NODES);
    uint64_t began_ms = clock_boot_ms();
    cluster_grow(c, NODES);
    cluster_scale(c, NODES);
    scaling_await_shares(c, 3);
    say("twelve nodes and groups after %" PRIu64 " ms", clock_boot_ms() - began_ms);
    witnesses_await(w);
    assert_int_equal(witnesses_plain_failures(w), 0);
    scaling_await_rest(c);

    say("the list does not change for %u s, nor when zones fail", s->options.seconds);
    uint64_t version = scaling_list_version(c);
    pass_ms(1000 * s->options.seconds);
    witnesses_judge(w);
    for (unsigned round = 0; round < s->options.rounds; round++) {
        say("round %u: zone %u is killed", round + 1, round % ZONES + 1);
        kill_a_zone(c, w, round % ZONES);
    }
    for (unsigned zone = 0; zone < ZONES; zone++) {
        say("zone %u is restarted", zone + 1);
        restart_a_zone(c, zone);
    }
    witnesses_await(w);
    witnesses_judge(w);
    assert_int_equal(scaling_list_version(c), version);

    witnesses_await(w);
    began_ms = clock_boot_ms();
    members_expect(c, 0, "*node 12 is gone*", "node remove 4-12");
    scaling_await_rest(c);
    scaling_await_shares(c, 12);
    say("three nodes after %" PRIu64 " ms", clock_boot_ms() - began_ms);
    witnesses_await(w);
    cluster_wait_compared(c);
    witnesses_end(w);
    s->passed = true;
}
