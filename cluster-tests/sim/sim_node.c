/* A simulated node, as node/process/node.c is in the product. Its loop turns some time after an event, so
 * that several events are handled in one turn, as under load. */
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/sim_replica.h"
#include "cluster-tests/sim/tables/table_watch.h"
#include "cluster-tests/sim/workloads/sim_filter.h"
#include "cluster-tests/sim/workloads/sim_relay.h"
#include "cluster-tests/sim/workloads/sim_scale.h"
#include "node/group/group_private.h"
#include "proto/base/check.h"

enum {
    TURN_DELAY_MAX_US = 400,
    WAKE_MIN_US = 50,
    EVICT_CALLS_MAX = 8,
};

uint64_t sim_node_now_ms(const struct sim_node *n)
{
    return n->sim->clock.now_us / 1000 + n->boot_offset_ms;
}

bool sim_node_runs(const struct sim_node *n)
{
    return n->alive && !n->crashing && !n->exited;
}

uint64_t sim_wall_ms(const struct sim *sim, int64_t offset_ms)
{
    return fake_db_true_us(&sim->clock) / 1000 + (uint64_t)offset_ms;
}

uint64_t sim_node_wall_ms(struct sim_node *n)
{
    const struct cluster_clock *clock = &n->roster.clock;
    uint64_t now_ms = sim_node_now_ms(n);
    uint64_t wall_ms = cluster_clock_wall_ms(clock, sim_wall_ms(n->sim, n->wall_offset_ms), now_ms);
    for (uint32_t g = 0; clock->n_peers != n->clocks_known && g < n->n_groups; g++) {
        group_advance_clock(n->replicas[g].group, now_ms, wall_ms);
    }
    n->clocks_known = clock->n_peers;
    return wall_ms;
}

static uint64_t node_group_now_ms(void *data)
{
    return sim_node_now_ms(data);
}

/* ---- The loop ---- */

static void on_wake(struct sim_event *event)
{
    (void)event; /* a turn follows every event of this process */
}

/* Check that the flush has not halted: only time travel to before a wb.map needs an operator. */
static void check_not_halted(const struct sim_replica *s)
{
    struct sim *sim = s->node->sim;
    if (s->ready_term == 0) {
        return;
    }
    struct group_info info;
    group_info(s->group, sim_node_now_ms(s->node), &info);
    if (info.leader_ready && strcmp(info.flush_state, "halted") == 0 &&
        !(sim->history.travelled && strstr(info.flush_error, "mappings of generation") != NULL)) {
        sim_history_fail(&sim->history, "node %u group %u: the flush is halted: %s", s->node->index, s->index,
            info.flush_error);
    }
}

/* Evict at random, and when the group is above its limit. One call may not suffice, as the table shrinks
 * step by step. What remains above the limit must be dirty. */
static void evict_entries(struct sim_replica *s)
{
    struct sim *sim = s->node->sim;
    const struct state *state = group_state(s->group);
    uint64_t entries = state->keys.entries + state->keys.absences, most = sim->group_memory_bytes;
    if (sim_chance(&sim->clock, sim->evict_permille)) {
        group_evict(s->group, sim_between(&sim->clock, 1, 2 * group_memory(s->group)));
    }
    for (unsigned calls = 0; group_memory(s->group) > most && calls < EVICT_CALLS_MAX; calls++) {
        group_evict(s->group, group_memory(s->group) - most);
    }
    sim->result->evicted += entries - (state->keys.entries + state->keys.absences);
    if (group_memory(s->group) > most && state->memory.clean_bytes > 0) {
        sim_history_fail(&sim->history,
            "node %u group %u: it has %llu bytes, %llu of them clean, and may have %llu", s->node->index,
            s->index, (unsigned long long)group_memory(s->group),
            (unsigned long long)state->memory.clean_bytes, (unsigned long long)most);
    }
}

static void create_known_groups(struct sim_node *n, uint32_t groups);

static void on_turn(struct sim_event *event)
{
    struct sim_node *n = list_entry(event, struct sim_node, turn);
    struct sim *sim = n->sim;
    uint64_t now_ms = sim_node_now_ms(n);
    uint64_t wall_ms = sim_node_wall_ms(n);
    uint64_t wake_ms = UINT64_MAX;
    for (uint32_t g = 0; g < n->n_groups; g++) {
        struct sim_replica *s = &n->replicas[g];
        if (!s->held) {
            continue;
        }
        bool led = s->ready_term != 0;
        if (replica_step_snapshot(&s->replica)) {
            wake_ms = now_ms;
        }
        replica_poll(&s->replica);
        wake_ms = replica_replaying(&s->replica) ? now_ms : wake_ms;
        s->led_us = led || s->ready_term != 0 ? sim->clock.now_us : s->led_us;
    }
    roster_poll(&n->roster, now_ms);
    sim_roster_check_early_votes(n);
    create_known_groups(n, roster_slot_map(&n->roster).groups);
    sim_scale_want_splits(n);
    for (uint32_t g = 0; g < n->n_groups; g++) {
        sim_history_check_late_losses(&sim->history, g, group_state(n->replicas[g].group));
    }
    sim_relay_begin_turn(n, now_ms);
    uint64_t at_ms = group_host_turn(&n->host, now_ms, wall_ms);
    wake_ms = sim_relay_end_turn(n, at_ms < wake_ms ? at_ms : wake_ms);
    table_watch_end_turn(n);
    sim_level_drive(n, now_ms);
    for (uint32_t g = 0; g < n->n_groups; g++) {
        check_not_halted(&n->replicas[g]);
        evict_entries(&n->replicas[g]);
        sim->has_skipped_waits = sim->has_skipped_waits || n->replicas[g].group->context.skipped_waits > 0;
    }
    sim_filter_check(n);
    sim_cancel(&sim->clock, &n->wake);
    if (wake_ms != UINT64_MAX) {
        uint64_t delay_us = wake_ms > now_ms ? (wake_ms - now_ms) * 1000 : WAKE_MIN_US;
        sim_schedule(&sim->clock, &n->wake, &n->process, delay_us, on_wake);
    }
    sim_members_turn(n, now_ms);
    sim->turned = n;
}

void sim_node_schedule_turn(struct sim_node *n)
{
    if (sim_node_runs(n) && !sim_scheduled(&n->turn)) {
        sim_schedule(
            &n->sim->clock, &n->turn, &n->process, sim_random(&n->sim->clock, TURN_DELAY_MAX_US), on_turn);
    }
}

bool sim_replica_has_group(const struct sim_replica *s)
{
    return sim_node_runs(s->node) && s->index < s->node->n_groups;
}

/* ---- Life and death ---- */

static void node_group_create(struct sim_replica *s)
{
    struct sim_node *n = s->node;
    struct sim *sim = n->sim;
    struct group_config group = sim->group_config;
    group.group = s->index;
    group.node_id = n->index + 1;
    group.hash_seed = sim_random(&sim->clock, UINT64_MAX);
    group.random_seed = (uint32_t)sim_random(&sim->clock, UINT32_MAX);
    const struct group_env env = sim_replica_env(s);
    s->group = group_create(&group, &env);
    group_host_add(&n->host, s->group);
    n->n_groups++;
    fake_flusher_init(&s->flusher, &sim->db, &n->slots, &n->process, group_flusher_events(),
        group_flusher_events_data(s->group));
    fake_loader_init(&s->loader, &sim->db, &n->process, &group_loader_events, s->group);
    s->flusher.servers = s->loader.servers = &n->host.siblings.servers;
}

static void create_known_groups(struct sim_node *n, uint32_t groups)
{
    CHECK(groups <= n->sim->n_groups);
    while (n->n_groups < groups) {
        struct sim_replica *s = &n->replicas[n->n_groups];
        node_group_create(s);
        group_set_held(s->group, false);
    }
}

static void delete_folder(struct sim_replica *s)
{
    sim_disk_deinit(&s->disk);
    sim_disk_init(&s->disk);
}

static void node_group_init_replica(struct sim_replica *s)
{
    struct sim_node *n = s->node;
    struct sim *sim = n->sim;
    sim_io_init(&s->io, &sim->clock, &sim->net, &s->disk, &n->process, s->index, n->index);
    s->io.time_offset_ms = n->boot_offset_ms;
    s->held = true;
    s->kept_unopened = false;
    s->closed = false;
    s->change_index = 0;
    s->ready_term = 0;
    s->led_us = sim->clock.now_us; /* as if it had heard from a leader at its start */
    struct replica_config config = sim->replica_config;
    config.group = s->index;
    config.node_id = n->index + 1;
    config.address = sim_io_address(n->index);
    config.seed = (unsigned)sim_random(&sim->clock, UINT32_MAX);
    config.now_ms = node_group_now_ms;
    config.now_data = n;
    const struct replica_ops *ops = sim_replica_ops(config.snapshot_step_work != 0);
    CHECK(replica_init(&s->replica, &config, &s->io.io, ops, s) == STATUS_OK);
}

static void node_group_start(struct sim_replica *s, const struct replica_peer *peers)
{
    struct sim_node *n = s->node;
    struct sim *sim = n->sim;
    s->starting = true;
    /* Files differ only if members change. Then the roster founds the groups, as in the product. */
    if (replica_start(&s->replica, peers, sim->members != NULL ? 0 : sim->n_nodes) != STATUS_OK) {
        sim_history_fail(&sim->history, "node %u group %u does not start: %s", n->index, s->index,
            replica_errmsg(&s->replica));
    }
    s->starting = false;
}

void sim_node_boot(struct sim_node *n)
{
    CHECK(!n->alive);
    struct sim *sim = n->sim;
    sim_cancel(&sim->clock, &n->recovery);
    if (!sim_members_prepare_start(n)) {
        return;
    }
    sim_level_draw_release(n);
    sim_trace(sim, "node %u: starts, and can run level %u", n->index, n->level_max);
    n->exited = false;
    n->alive = true;
    n->clocks_known = 0;
    n->pace = (struct placement_pace){0};
    n->process_id = ++sim->processes_started;
    n->boot_offset_ms = sim_between(&sim->clock, 1000, 100000);
    group_host_init(&n->host, NULL, NULL);
    table_watch_boot(n);
    fake_slots_init(&n->slots, (unsigned)sim_between(&sim->clock, 1, sim->n_groups));
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        struct sim_replica *s = &n->replicas[g];
        bool starts = roster_starts_with(&n->copy.members, &n->identity, n->index + 1, sim->n_born, g);
        if (n->wiped || (!starts && g < n->copy.members.placement.n_replica_sets) ||
            sim_scale_seed_replaces_log(s)) {
            delete_folder(s); /* like the product, keep the vote of an offshoot that is not counted yet */
        }
        s->kept_unopened = !starts && s->disk.term != 0;
        if (starts) {
            create_known_groups(n, g);
            node_group_create(s);
            node_group_init_replica(s);
        }
    }
    create_known_groups(n, sim->n_born);
    n->wiped = false;
    struct replica_peer peers[LIMIT_NODES];
    sim_roster_start(n, peers, sim_members_draw_file(n, peers));
    for (uint32_t g = 0; g < n->n_groups; g++) {
        if (n->replicas[g].held) {
            node_group_start(&n->replicas[g], peers);
        }
    }
    roster_start(&n->roster, &n->folder_history, n->sightings);
    sim_node_schedule_turn(n);
}

/* Release the memory of a process that has crashed, once all its replicas have closed. */
static void release_if_closed(struct sim_node *n)
{
    for (uint32_t g = 0; g < n->n_groups; g++) {
        if (!n->replicas[g].closed) {
            return;
        }
    }
    uint64_t now_ms = sim_node_now_ms(n);
    for (uint32_t g = 0; g < n->n_groups; g++) {
        struct sim_replica *s = &n->replicas[g];
        group_turn(s->group, now_ms, sim_wall_ms(n->sim, 0)); /* answer the requests that are left */
        fake_loader_deinit(&s->loader);                       /* ... for which it may have started loads */
    }
    for (uint32_t g = 0; g < n->n_groups; g++) {
        struct sim_replica *s = &n->replicas[g];
        group_destroy(s->group);
        s->group = NULL;
        s->held = false;
    }
    n->n_groups = 0;
    sim_relay_released(n);
    roster_deinit(&n->roster);
    n->sim->result->key_scans += n->host.key_scan.scans;
    group_host_deinit(&n->host);
    n->alive = false;
    n->crashing = false;
}

static void node_group_closed(struct replica *r)
{
    struct sim_replica *s = list_entry(r, struct sim_replica, replica);
    s->closed = true;
    sim_io_deinit(&s->io);
    if (s->node->crashing) {
        release_if_closed(s->node);
    } else {
        group_set_held(s->group, false);
        delete_folder(s);
        sim_node_schedule_turn(s->node);
    }
}

struct replica *sim_node_open_replica(void *node, uint32_t group)
{
    struct sim_node *n = node;
    struct sim_replica *s = &n->replicas[group];
    if (!s->closed || n->exited) {
        return NULL;
    }
    sim_trace(n->sim, "node %u group %u: opens, by list %llu", n->index, group,
        (unsigned long long)n->roster.copy.members.version);
    n->sim->result->replicas_opened++;
    create_known_groups(n, group + 1);
    group_set_held(s->group, true);
    node_group_init_replica(s);
    node_group_start(s, NULL);
    sim_scale_opened(s);
    return &s->replica;
}

void sim_node_drop_replica(void *node, uint32_t group)
{
    struct sim_node *n = node;
    struct sim_replica *s = &n->replicas[group];
    if (n->exited) {
        return;
    }
    sim_trace(n->sim, "node %u group %u: is dropped, by list %llu", n->index, group,
        (unsigned long long)n->roster.copy.members.version);
    n->sim->result->replicas_dropped++;
    sim_scale_check_drop(s);
    s->held = false;
    replica_close(&s->replica, node_group_closed);
}

void sim_node_crash(struct sim_node *n)
{
    CHECK(n->alive && !n->crashing);
    struct sim *sim = n->sim;
    sim_trace(sim, "node %u: crashes", n->index);
    sim->result->crashes++;
    n->crashing = true;
    sim_relay_crashed(n);
    sim_cancel(&sim->clock, &n->turn);
    sim_cancel(&sim->clock, &n->wake);
    sim_cancel(&sim->clock, &n->recovery);
    for (uint32_t g = 0; g < n->n_groups; g++) {
        struct sim_replica *s = &n->replicas[g];
        if (s->held && !n->exited) {
            sim_io_crash(&s->io);
        }
        fake_flusher_deinit(&s->flusher);
        fake_loader_deinit(&s->loader);
        if (s->held) {
            replica_close(&s->replica, node_group_closed);
        }
    }
    sim_process_resume(&sim->clock, &n->process);
    release_if_closed(n);
}

void sim_node_exit(struct sim_node *n)
{
    for (uint32_t g = 0; sim_node_runs(n) && g < n->n_groups; g++) {
        if (n->replicas[g].held) {
            sim_io_crash(&n->replicas[g].io);
        }
    }
    n->exited = true;
    n->sim->exited = n;
}

void sim_node_pause(struct sim_node *n)
{
    sim_trace(n->sim, "node %u: pauses", n->index);
    sim_process_pause(&n->process);
}

void sim_node_resume(struct sim_node *n)
{
    sim_trace(n->sim, "node %u: resumes", n->index);
    sim_cancel(&n->sim->clock, &n->recovery);
    sim_process_resume(&n->sim->clock, &n->process);
}

void sim_node_init(struct sim *sim, unsigned index)
{
    struct sim_node *n = &sim->nodes[index];
    n->sim = sim;
    n->index = index;
    sim_process_init(&n->process, n);
    n->identity = identity_of_new_folder(sim_random(&sim->clock, UINT64_MAX));
    n->wall_offset_ms = (int64_t)sim_between(&sim->clock, 0, 4000) - 2000;
    for (uint32_t g = 0; g < SIM_GROUPS_MAX; g++) {
        n->replicas[g].node = n;
        n->replicas[g].closed = true;
        n->replicas[g].index = g;
        sim_disk_init(&n->replicas[g].disk);
    }
}

void sim_node_deinit(struct sim_node *n)
{
    CHECK(!n->alive);
    for (uint32_t g = 0; g < n->sim->n_groups; g++) {
        sim_disk_deinit(&n->replicas[g].disk);
    }
}
