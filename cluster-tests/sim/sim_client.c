/* Clients: they send bursts of requests for few keys to the last known leader. Most of those that write
 * have a session with each group. */
#include <stdlib.h>

#include "cluster-tests/sim/sim_internal.h"

#define YEAR_MS (UINT64_C(365) * 24 * 3600 * 1000)
enum {
    THINK_MAX_US = 20 * 1000,
    READER_THINK_MAX_US = 4 * 1000,
    LEAN_THINK_MAX_US = 300 * 1000,
    WAITING_MAX = 3, /* the most unanswered requests with which it sends new ones */
    SESSION_PERMILLE = 800,
    SLOW_THINK_FACTOR = 10,
};

/* Open a session with @group. Some requests are sent before it is open, without a session. */
static void open_session(struct sim_client *c, uint32_t group)
{
    struct sim *sim = c->sim;
    unsigned key = 0;
    while (sim->history.keys[key].group != group) {
        if (++key == sim->n_keys) {
            return; /* no key belongs to the group */
        }
    }
    sim_op_start(sim_op_create(sim, SIM_OPEN, &key, 1), c, c->leader[group]);
}

static void send_burst(struct sim_client *c)
{
    struct sim *sim = c->sim;
    for (uint32_t g = 0; c->has_sessions && g < sim->n_groups; g++) {
        if (c->sessions[g].id == 0 && !c->sessions[g].opening) {
            open_session(c, g);
        }
    }
    for (uint64_t left = sim_between(&sim->clock, 1, c->reader ? 2 : SIM_BURST_MAX); left > 0; left--) {
        unsigned node;
        struct sim_op *op = sim_request_draw(c, &node);
        if (op != NULL) {
            sim_op_start(op, c, node);
        }
    }
}

static void on_think(struct sim_event *event)
{
    struct sim_client *c = list_entry(event, struct sim_client, think);
    struct sim *sim = c->sim;
    if (sim->faults_over) {
        return;
    }
    bool acts = sim_act_begins(sim, ACT_REQUESTS);
    uint64_t most_us = c->reader ? READER_THINK_MAX_US : THINK_MAX_US;
    most_us = sim->config->lean ? LEAN_THINK_MAX_US : most_us;
    if (sim->config->outage_minutes != 0 || sim->history.has_table) {
        most_us *= SLOW_THINK_FACTOR;
    }
    sim_schedule(&sim->clock, &c->think, NULL, sim_between(&sim->clock, 100, most_us), on_think);
    if (acts && c->waiting <= (c->reader ? 0 : WAITING_MAX)) {
        send_burst(c);
    }
}

void sim_client_init(struct sim *sim, unsigned index)
{
    struct sim_client *c = &sim->clients[index];
    c->sim = sim;
    c->index = index;
    c->reader = index == 0;
    c->has_sessions = !c->reader && sim_chance(&sim->clock, SESSION_PERMILLE);
    for (uint32_t g = 0; g < SIM_GROUPS_MAX; g++) {
        list_init(&c->sessions[g].awaited);
    }
    sim_schedule(&sim->clock, &c->think, NULL, sim_between(&sim->clock, 1, THINK_MAX_US), on_think);
}

void sim_client_deinit(struct sim_client *c)
{
    free(c->scan);
}

/* The first leader of a group stamps from 1970 on until it knows a peer's clock. The jump to the true time
 * then ends the retention of all that was flushed. */
static bool group_is_set_up(const struct state *state)
{
    return state->stamp_ms > YEAR_MS;
}

struct sim_replica *sim_client_draw_replica(struct sim *sim, uint32_t group, bool any)
{
    struct sim_replica *s = sim_ready_leader(sim, group);
    if (any || sim_chance(&sim->clock, 50)) {
        s = &sim->nodes[sim_random(&sim->clock, sim->n_nodes)].replicas[group];
    }
    bool usable = s != NULL && sim_replica_has_group(s) && !s->node->process.paused &&
                  group_is_set_up(group_state(s->group));
    return usable ? s : NULL;
}
