/* A node's Redis port, as node/process/node_redis.c runs it in the product. */
#include "cluster-tests/sim/workloads/sim_relay.h"

#include <stdlib.h>

#include "cluster-tests/sim/workloads/sim_scale.h"
#include "node/group/group_private.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"

enum {
    LOOK_NS = 30 * 1000,
    OTHER_KEYS_MAX = 8,
    SPLIT_GROUPS_MIN = 7,
    SCALING_MAX_US = 10000 * 1000,
    TICK_MAX_US = 40 * 1000,
    STOP_MAX_US = 300 * 1000,
    SPLIT_STRIKE_PERMILLE = 700,
    STALL_MAX_US = 800 * 1000,
};

/* The port times scripts by the real clocks. Here they advance with each look, so that a seed replays. */
static uint64_t script_clock_ns;

__typeof__(clock_boot_ns) __wrap_clock_boot_ns, __wrap_clock_thread_ns;
uint64_t __wrap_clock_boot_ns(void)
{
    script_clock_ns += LOOK_NS;
    return script_clock_ns;
}

uint64_t __wrap_clock_thread_ns(void)
{
    return script_clock_ns;
}

/* ---- What a port can ask ---- */

static struct group *port_group(void *data, uint32_t group)
{
    return ((struct sim_node *)data)->replicas[group].group;
}

/* As raft_host_leader. */
static uint64_t port_leader_id(void *data, uint32_t group)
{
    struct sim_node *n = data;
    struct replica_info info = {0};
    if (!sim_node_runs(n)) {
        return 0;
    }
    if (n->replicas[group].held) {
        replica_info(&n->replicas[group].replica, &info);
    }
    if (info.leader_id != 0 && info.term >= n->roster.groups[group].term) {
        return info.leader_id;
    }
    return roster_hearsay_leader(&n->roster, group, sim_node_now_ms(n));
}

static int port_leader(void *data, uint32_t group)
{
    return (int)port_leader_id(data, group) - 1;
}

static void port_view(void *data, struct redis_node_view *out)
{
    struct sim_node *n = data;
    struct sim_relay *relay = n->sim->relay;
    *out = (struct redis_node_view){.nodes = relay->view_nodes,
        .n_nodes = SIM_NODES_MAX,
        .self = n->index,
        .map = {n->sim->n_born, n->n_groups},
        .leader = relay->view_leader,
        .leader_known = relay->view_leader_known};
}

static uint64_t port_now_us(void *data)
{
    return sim_node_now_ms(data) * 1000;
}

static enum relay_state port_relay_state(void *data, uint64_t node_id)
{
    const struct sim_node *n = data;
    return n->sim->relay->links[n->index][node_id - 1].open[RELAY_FRONT] ? RELAY_OPEN : RELAY_CLOSED;
}

static void port_relay_send(
    void *data, uint64_t node_id, enum relay_side side, struct bytes head, struct bytes body)
{
    struct sim_node *n = data;
    sim_relay_links_send(n, &n->sim->nodes[node_id - 1], side, head, body);
}

static size_t port_unsent_bytes(void *data, uint64_t node_id, enum relay_side side)
{
    return 0;
}

/* In every second run a round (relay/lane.h) has only a few replies, and the clients read in fits. */
static bool has_short_rounds(const struct sim *sim)
{
    return sim->config->seed % 2 == 1;
}

static bool port_client_has_room(void *data, const struct resp_request *request)
{
    struct sim_node *n = data;
    return !has_short_rounds(n->sim) || sim_node_now_ms(n) % 100 >= 10;
}

/* ---- A node's life ---- */

static struct relay_node *relay_node_of(const struct sim_node *n)
{
    return &n->sim->relay->nodes[n->index];
}

static void create_port(struct sim_node *n)
{
    static const struct redis_port_ops ops = {.group = port_group,
        .view = port_view,
        .leader = port_leader,
        .now_us = port_now_us,
        .leader_id = port_leader_id,
        .relay_state = port_relay_state,
        .relay_send = port_relay_send,
        .relay_unsent_bytes = port_unsent_bytes,
        .client_has_room = port_client_has_room};
    struct sim *sim = n->sim;
    struct relay_node *r = relay_node_of(n);
    r->slow_log = (struct slow_log){.map = {sim->n_born, sim->n_born}, .threshold_us = UINT64_MAX};
    r->port = redis_port_create(&(struct redis_port_config){.ops = &ops,
        .data = n,
        .node_id = n->index + 1,
        .group_count = sim->n_born,
        .request_timeout_ms = sim->relay->timeout_ms,
        .leader_wait_ms = sim->relay->leader_wait_ms,
        .slowlog_ms = UINT32_MAX,
        .slow_log = &r->slow_log,
        .script_ms = 1000,
        .client_bytes = sim->relay->client_bytes,
        .round_bytes = has_short_rounds(sim) ? 8 : REDIS_ROUND_BYTES,
        .random_seed = sim_random(&sim->clock, UINT64_MAX)});
}

struct redis_port *sim_relay_awake_port(const struct sim_node *n)
{
    return sim_node_runs(n) && !n->process.paused ? relay_node_of(n)->port : NULL;
}

/* Let the clients of @n send pipelines to each group that may begin to drain for a split in this turn. */
static void aim_at_splits(struct sim_node *n)
{
    struct plain_client *clients = n->sim->relay->clients;
    for (uint32_t g = 0; g < n->n_groups; g++) {
        const struct group *group = n->replicas[g].group;
        const struct splitter *s = &group->splitter;
        if (!s->wanted || splitter_obstacle(s) != SPLIT_POSSIBLE ||
            group_requests_are_held(&group->context) ||
            state_flushed_index(group_state(group)) < s->urgent_index) {
            continue;
        }
        for (struct plain_client *c = clients; c < clients + PLAIN_CLIENTS; c++) {
            if (c->connection.node == n) {
                plain_client_aim(c, g);
            }
        }
    }
}

void sim_relay_begin_turn(struct sim_node *n, uint64_t now_ms)
{
    if (n->sim->relay == NULL) {
        return;
    }
    struct relay_node *r = relay_node_of(n);
    if (r->port == NULL) {
        create_port(n);
    }
    redis_port_set_size(r->port, roster_slot_map(&n->roster).groups, n->roster.n_peers + 1);
    redis_port_answer_early(r->port);
    redis_port_turn(r->port, now_ms);
    if (sim_relay_awake_port(n) != NULL && (!n->sim->faults_over || sim_relay_is_scaling(n->sim))) {
        aim_at_splits(n);
    }
}

uint64_t sim_relay_end_turn(struct sim_node *n, uint64_t wake_ms)
{
    if (n->sim->relay == NULL) {
        return wake_ms;
    }
    redis_port_end_turn(relay_node_of(n)->port);
    uint64_t port_ms = redis_port_wake_ms(relay_node_of(n)->port);
    return port_ms < wake_ms ? port_ms : wake_ms;
}

/* The port stops in the usual way, only to release its memory: nothing that it sends arrives. */
void sim_relay_crashed(struct sim_node *n)
{
    struct sim_relay *relay = n->sim->relay;
    if (relay == NULL || relay_node_of(n)->port == NULL) {
        return;
    }
    struct relay_node *r = relay_node_of(n);
    r->stop_us = 0;
    sim_relay_links_crashed(n);
    redis_port_stop(r->port);
    for (unsigned i = 0; i < relay->n_connections; i++) {
        if (relay->connections[i]->node == n) {
            sim_connection_close(relay->connections[i]);
        }
    }
    redis_port_end_relays(r->port, sim_node_now_ms(n));
    redis_port_turn(r->port, sim_node_now_ms(n));
}

void sim_relay_released(struct sim_node *n)
{
    if (n->sim->relay != NULL && relay_node_of(n)->port != NULL) {
        redis_port_destroy(relay_node_of(n)->port);
        relay_node_of(n)->port = NULL;
    }
}

/* ---- Faults ---- */

static void on_stall_ended(struct sim_event *event)
{
    sim_node_resume(list_entry(event, struct sim_node, recovery));
}

static void stall_node(struct sim_node *n, uint64_t duration_us)
{
    if (sim_relay_awake_port(n) != NULL && !sim_scheduled(&n->recovery)) {
        sim_node_pause(n);
        sim_schedule(&n->sim->clock, &n->recovery, NULL, duration_us, on_stall_ended);
    }
}

/* Stall the leader before it has sent the answers that the split has held back, and perhaps all nodes. */
void sim_relay_split(const struct sim_replica *parent)
{
    struct sim *sim = parent->node->sim;
    if (!sim->config->relay || sim->fault_free || (sim->faults_over && !sim_relay_is_scaling(sim)) ||
        !sim_chance(&sim->clock, SPLIT_STRIKE_PERMILLE)) {
        return;
    }
    sim->result->split_stalls++;
    uint64_t stall_us = sim_between(&sim->clock, STALL_MAX_US / 4, STALL_MAX_US);
    bool stalls_all = sim_chance(&sim->clock, 600);
    if (sim_scheduled(&sim->fault)) { /* a crash would end the commands that the stall is aimed at */
        sim_cancel(&sim->clock, &sim->fault);
        sim_schedule(&sim->clock, &sim->fault, NULL, stall_us + STALL_MAX_US, sim->fault.fire);
    }
    stall_node(parent->node, stall_us);
    for (struct sim_node *n = sim->nodes; stalls_all && n < sim->nodes + sim->n_nodes; n++) {
        stall_node(n, stall_us + sim_random(&sim->clock, STALL_MAX_US));
    }
}

/* As node_hand_over in node/process/node.c. */
static void begin_stop(struct sim_node *n)
{
    struct sim *sim = n->sim;
    struct relay_node *r = relay_node_of(n);
    if (sim_relay_awake_port(n) == NULL || r->stop_us != 0) {
        return;
    }
    sim_trace(sim, "node %u: begins to stop", n->index);
    sim->result->stops++;
    r->stop_us = sim->clock.now_us + sim_between(&sim->clock, 1, STOP_MAX_US);
    redis_port_stop(r->port);
    for (uint32_t g = 0; g < n->n_groups; g++) {
        if (n->replicas[g].held && n->replicas[g].ready_term != 0) {
            (void)replica_transfer(&n->replicas[g].replica, 0); /* it may refuse */
        }
    }
    sim_node_schedule_turn(n);
}

static void on_tick(struct sim_event *event)
{
    struct sim_relay *relay = list_entry(event, struct sim_relay, tick);
    struct sim *sim = relay->sim;
    bool has_faults = sim_scheduled(&sim->fault);
    sim_relay_links_tick(relay);
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        if (relay->nodes[i].stop_us != 0 && (relay->nodes[i].stop_us <= sim->clock.now_us || !has_faults)) {
            sim_faults_crash(sim, &sim->nodes[i]);
        }
    }
    if (has_faults && sim_chance(&sim->clock, relay->stop_permille)) {
        begin_stop(&sim->nodes[sim_draw_node(sim)]);
    }
    sim_schedule(&sim->clock, event, NULL, sim_random(&sim->clock, TICK_MAX_US), on_tick);
}

/* ---- A run ---- */

bool sim_relay_is_scaling(struct sim *sim)
{
    if (sim->scale == NULL || fake_db_clock_us(&sim->db) > sim->faults_over_us + SCALING_MAX_US) {
        return false;
    }
    return sim->n_groups < sim->members->list.placement.groups_wanted;
}

static void add_keys(struct sim *sim)
{
    struct sim_history *h = &sim->history;
    sim->n_keys = h->n_keys = sim->n_keys < OTHER_KEYS_MAX ? sim->n_keys : OTHER_KEYS_MAX;
    for (unsigned k = 0; k < PLAIN_KEYS && sim->config->relay; k++) {
        struct sim_key *key = &h->keys[h->n_keys++];
        *key = (struct sim_key){.kind = k < PLAIN_COUNTERS ? SIM_COUNTER : SIM_LIST};
        snprintf(key->name, sizeof key->name, "plain%u{%u}", k, k / 2);
        key->group = sim_group_of(sim, bytes_from_text(key->name));
    }
}

void sim_relay_start(struct sim *sim)
{
    if (!sim->config->relay && !sim->config->tables) {
        return;
    }
    struct sim_clock *c = &sim->clock;
    struct sim_relay *relay = sim->relay = xcalloc(1, sizeof *relay);
    relay->sim = sim;
    relay->n_clients = sim->config->relay ? PLAIN_CLIENTS : 0;
    script_clock_ns = 0;
    sim->written_once = false;
    sim->n_clients = 2;
    add_keys(sim);
    if (sim->config->relay && sim->scale != NULL && sim->scale->groups < SPLIT_GROUPS_MIN) {
        sim->scale->groups = SPLIT_GROUPS_MIN;
    }
    relay->timeout_ms = sim_chance(c, 300) ? (unsigned)sim_between(c, 200, 1000) : 5000;
    relay->leader_wait_ms = (unsigned)sim_between(c, 50, 1500);
    relay->break_permille = sim_faults_chance(sim, FAULT_RELAY, 15);
    relay->stop_permille = sim_faults_chance(sim, FAULT_STOP, 10);
    relay->client_bytes = sim_chance(c, 200) ? 128 * 1024 : 64 * 1024 * 1024;
    relay->think_max_us = 1000 * sim_between(c, 5, 60);
    list_init(&relay->frames);
    for (unsigned i = 0; i < relay->n_clients; i++) {
        plain_client_init(relay, i);
    }
    sim_schedule(c, &relay->tick, NULL, 0, on_tick);
}

void sim_relay_deinit(struct sim *sim)
{
    struct sim_relay *relay = sim->relay;
    if (relay == NULL) {
        return;
    }
    sim_cancel(&sim->clock, &relay->tick);
    sim_relay_links_deinit(relay);
    for (unsigned i = 0; i < PLAIN_CLIENTS; i++) {
        sim_cancel(&sim->clock, &relay->clients[i].think);
        for (unsigned k = 0; k < PLAIN_OWN_KEYS; k++) {
            buf_deinit(&relay->clients[i].lists[k].value);
        }
    }
    for (unsigned k = 0; k < PLAIN_COUNTERS; k++) {
        buf_deinit(&relay->counters[k].answered);
    }
    free(relay);
}
