#include "cluster-tests/sim/workloads/sim_scale.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"

enum {
    SCALE_NODES_MAX = 12,
    SPLIT_STRIKE_MAX_US = 30 * 1000,
    SLEEP_AFTER_MAX_US = 100 * 1000,
    PLAN_EVERY_MAX_US = 50 * 1000,
    UNCOUNTED_MAX_US = 4000 * 1000,
    DEAF_MAX_US = 1000 * 1000,
    SLOW_SEED_US = 400 * 1000,
    SLEEP_MAX_US = 5000 * 1000,
};

/* ---- The operator ---- */

bool sim_scale_draw_change(struct sim *sim, struct cluster_nodes_change *out)
{
    const struct placement *p = &sim->members->list.placement;
    if (sim->scale == NULL || sim->scale->groups == 0 || sim->levels[0] < LEVEL_SCALING) {
        return false;
    }
    bool wants_more = p->groups_wanted < sim->scale->groups || p->replicas == 0;
    if (sim_chance(&sim->clock, wants_more ? 300 : 20)) {
        uint32_t groups = (uint32_t)sim_between(&sim->clock, sim->n_groups, sim->scale->groups);
        if (sim_chance(&sim->clock, 30)) {
            sim->scale->replicas = sim->scale->replicas == 3 ? 5 : 3;
        }
        *out = (struct cluster_nodes_change){
            .action = NODES_SCALE, .groups = groups, .replicas = sim->scale->replicas};
        return true;
    }
    if (sim_chance(&sim->clock, p->paused ? 300 : 10)) {
        *out = (struct cluster_nodes_change){.action = p->paused ? NODES_RESUME : NODES_PAUSE};
        return true;
    }
    return false;
}

const char *sim_scale_zone(const struct sim *sim, uint64_t id)
{
    if (sim->scale == NULL || sim->scale->zones == 0 || sim->levels[0] < LEVEL_SCALING) {
        return NULL;
    }
    return sim_io_address((unsigned)id % sim->scale->zones); /* the host of a founder */
}

/* ---- Moves ---- */

bool sim_scale_plans_now(struct sim *sim)
{
    if (sim->clock.now_us < sim->scale->plan_us) {
        return false;
    }
    sim->scale->plan_us = sim->clock.now_us + sim_random(&sim->clock, PLAN_EVERY_MAX_US);
    return true;
}

static void trace_replica_set(struct sim *sim, uint32_t group, const struct replica_set *set)
{
    char text[SIM_TRACE_BYTES] = "";
    for (size_t i = 0, at = 0; i < set->n_nodes; i++) {
        at += (size_t)snprintf(
            text + at, sizeof text - at, i < set->n_voters ? " %u" : " (%u)", set->nodes[i] - 1);
    }
    sim_trace(sim, "group %" PRIu32 ": row%s%s, floor %" PRIu64 "/%" PRIu64, group, text,
        set->moving ? ", moving" : "", set->floor.term, set->floor.index);
}

/* Keep a node down for long, so that it comes back with an old list and an old configuration. */
static void on_sleep(struct sim_event *event)
{
    struct sim_scale *scale = list_entry(event, struct sim_scale, sleep);
    struct sim *sim = scale->sim;
    if (sim_scheduled(&sim->fault) && sim_node_runs(scale->sleeper)) {
        sim->result->sleepers++;
        sim_node_crash(scale->sleeper);
        sim_faults_start_later(scale->sleeper, sim_random(&sim->clock, SLEEP_MAX_US));
    }
}

static void put_to_sleep(struct sim_node *n)
{
    struct sim_scale *scale = n->sim->scale;
    if (scale->sleeper == NULL || (sim_node_runs(scale->sleeper) && !sim_scheduled(&scale->sleep))) {
        scale->sleeper = n;
        sim_schedule(
            &n->sim->clock, &scale->sleep, NULL, sim_random(&n->sim->clock, SLEEP_AFTER_MAX_US), on_sleep);
    }
}

static void deafen(struct sim_node *n)
{
    struct sim *sim = n->sim;
    uint64_t *until_us = &sim->scale->deaf_until_us[n->index];
    if (sim_scheduled(&sim->fault) && *until_us < sim->clock.now_us) {
        sim_trace(sim, "network: node %u receives reports late", n->index);
        *until_us = sim->clock.now_us + sim_random(&sim->clock, DEAF_MAX_US);
    }
}

static struct sim_node *draw_node_of_set(struct sim *sim, const struct replica_set *set)
{
    return &sim->nodes[set->nodes[sim_random(&sim->clock, set->n_nodes)] - 1];
}

void sim_scale_list_applied(struct sim *sim, const struct cluster_nodes *list)
{
    const struct placement *before = &sim->members->list.placement, *now = &list->placement;
    if (before->replicas != 0 && sim_chance(&sim->clock, 60)) {
        sim->scale->old_list = sim->members->list;
    }
    sim->result->placements += before->replicas == 0 && now->replicas != 0;
    for (uint32_t g = 0; g < now->n_replica_sets; g++) {
        const struct replica_set *old = &before->replica_sets[g], *set = &now->replica_sets[g];
        if (g < before->n_replica_sets && old->moving == set->moving && old->version == set->version) {
            continue;
        }
        trace_replica_set(sim, g, set);
        if (!set->moving) {
            sim->result->moves++;
            sim_scale_check_move(sim, g, set);
        }
        sim->scale->of[g].last_process = sim->processes_started;
        for (unsigned i = 0; i < set->n_voters; i++) {
            bool returns =
                !replica_set_names(old, set->nodes[i]) && (sim->scale->of[g].left >> (set->nodes[i] - 1) & 1);
            sim->result->replicas_returned += returns;
        }
        if (set->moving && sim_chance(&sim->clock, sim->scale->sleep_permille)) {
            put_to_sleep(draw_node_of_set(sim, set));
        }
        if (set->moving && sim_chance(&sim->clock, sim->scale->deaf_permille)) {
            deafen(draw_node_of_set(sim, set));
        }
    }
}

void sim_scale_age_list(struct sim_node *n)
{
    const struct sim_scale *scale = n->sim->scale;
    if (scale != NULL && cluster_nodes_find(&scale->old_list, n->index + 1) != NULL &&
        sim_chance(&n->sim->clock, 500)) {
        n->copy.members = scale->old_list;
    }
}

/* ---- Splits ---- */

void sim_scale_want_splits(struct sim_node *n)
{
    for (uint32_t g = 0; n->sim->scale != NULL && g < n->n_groups; g++) {
        struct group_split split = {0};
        const struct replica_set *set = roster_split_is_due(&n->roster, g, &split.offshoot);
        if (set != NULL) {
            split.n_voters = set->n_voters;
            memcpy(split.voters, set->nodes, sizeof split.voters);
        }
        group_want_split(n->replicas[g].group, set != NULL ? &split : NULL);
    }
}

/* Crash some or all of the nodes that should have the offshoot. */
static void on_split_strike(struct sim_event *event)
{
    struct sim_scale *scale = list_entry(event, struct sim_scale, strike);
    struct sim *sim = scale->sim;
    unsigned permille = sim_chance(&sim->clock, 500) ? 1000 : 500;
    for (struct sim_node *n = sim->nodes; sim_scheduled(&sim->fault) && n < sim->nodes + sim->n_nodes; n++) {
        if (sim_members_is_voter(&n->replicas[scale->struck]) && sim_chance(&sim->clock, permille)) {
            sim_faults_crash(sim, n);
        }
    }
}

static void on_split_wipe(struct sim_event *event)
{
    struct sim_scale *scale = list_entry(event, struct sim_scale, strike);
    struct sim *sim = scale->sim;
    uint32_t origin = slot_origin(sim->n_born, scale->struck);
    if (sim_scheduled(&sim->fault)) {
        sim_faults_wipe(sim, draw_node_of_set(sim, &sim->members->list.placement.replica_sets[origin]));
    }
}

/* Crash nodes before or after their seeds are on disk, or wipe one while the list has not counted
 * @offshoot. */
static void strike_at_split(struct sim *sim, uint32_t offshoot)
{
    struct sim_scale *scale = sim->scale;
    struct sim_clock *c = &sim->clock;
    bool wipes = sim_chance(c, 300);
    sim->result->split_strikes++;
    scale->struck = offshoot;
    scale->slow_seeds = !wipes && sim_chance(c, 600);
    if (wipes) {
        scale->plan_us = c->now_us + sim_random(c, UNCOUNTED_MAX_US);
    }
    uint64_t most_us = wipes || scale->slow_seeds ? SLOW_SEED_US / 2 : SPLIT_STRIKE_MAX_US;
    sim_schedule(c, &scale->strike, NULL, sim_random(c, most_us), wipes ? on_split_wipe : on_split_strike);
}

void sim_scale_split(const struct sim_replica *origin)
{
    struct sim *sim = origin->node->sim;
    struct sim_scale *scale = sim->scale;
    uint32_t offshoot = sim->n_groups++;
    uint64_t index = group_state(origin->group)->applied_index;
    sim_trace(sim, "group %" PRIu32 ": at %" PRIu64 " group %" PRIu32 " splits off", origin->index, index,
        offshoot);
    sim->result->splits++;
    scale->of[offshoot].split_index = index;
    scale->of[offshoot].split_us = sim->clock.now_us;
    sim_history_split(&sim->history, offshoot, group_state(origin->group));
    sim->levels[offshoot] = sim->levels[origin->index];
    sim->db.hid_refusal[offshoot] = sim->db.hid_refusal[origin->index];
    sim->members->committed[offshoot] = (struct sim_committed){.scanned_index = index,
        .newest = {.index = index, .voters = sim->members->committed[origin->index].newest.voters}};
    for (unsigned i = 0; i < sim->n_clients; i++) {
        if (sim_chance(&sim->clock, 500)) {
            sim->clients[i].sessions[origin->index].id = 0; /* both sides open sessions at the same indexes */
        }
    }
    if (sim_scheduled(&sim->fault) && !sim_scheduled(&scale->strike) &&
        sim_chance(&sim->clock, scale->strike_permille)) {
        strike_at_split(sim, offshoot);
    }
}

void sim_scale_opened(struct sim_replica *s)
{
    const struct sim_scale *scale = s->node->sim->scale;
    if (sim_scheduled(&scale->strike) && scale->struck == s->index && scale->slow_seeds &&
        sim_scheduled(&s->node->sim->fault)) {
        s->io.disk_max_us = SLOW_SEED_US;
        if (scale->loses_seeds) {
            s->io.disk_min_us = SLOW_SEED_US / 2;
            s->io.loses_all = true;
        }
    }
}

void sim_scale_seeded(struct sim_replica *origin, uint32_t offshoot)
{
    struct sim *sim = origin->node->sim;
    sim_trace(sim, "node %u group %" PRIu32 ": has a seed", origin->node->index, offshoot);
    sim->result->seeds++;
    origin->compacts = sim_chance(&sim->clock, 700) || sim->scale->loses_seeds;
}

bool sim_scale_seed_replaces_log(const struct sim_replica *offshoot)
{
    const struct sim *sim = offshoot->node->sim;
    if (sim->config->node_defect != SIM_SEEDS_AGAIN || offshoot->index < sim->n_born) {
        return false;
    }
    const struct sim_disk *origin = &offshoot->node->replicas[slot_origin(sim->n_born, offshoot->index)].disk;
    uint64_t index = sim->scale->of[offshoot->index].split_index;
    return origin->snapshot_index < index && index < sim_disk_next_index(origin);
}

/* ---- A run ---- */

void sim_scale_start(struct sim *sim)
{
    if (!sim->config->scale) {
        return;
    }
    struct sim_clock *c = &sim->clock;
    struct sim_scale *scale = sim->scale = xcalloc(1, sizeof *scale);
    bool large = sim_chance(c, 100);
    scale->sim = sim;
    scale->groups = large ? SIM_GROUPS_MAX : sim->n_born + (uint32_t)sim_random(c, 4);
    scale->replicas = sim_chance(c, 100) ? 5 : 3;
    scale->zones = sim_chance(c, 300) ? 3 : 0;
    scale->strike_permille = (unsigned)sim_random(c, 700);
    scale->sleep_permille = (unsigned)sim_random(c, 300);
    scale->deaf_permille = sim_chance(c, 500) ? 0 : 300;
    scale->loses_seeds = sim->config->seed % 4 == 2;
    sim->members->size = large ? SCALE_NODES_MAX : (unsigned)sim_between(c, 4, 7);
    sim->members->strike_permille /= 3; /* there are more changes */
    sim_links_start(sim);
}

void sim_scale_deinit(struct sim *sim)
{
    if (sim->scale != NULL) {
        sim_cancel(&sim->clock, &sim->scale->strike);
        sim_cancel(&sim->clock, &sim->scale->sleep);
        sim_links_deinit(sim);
        free(sim->scale);
    }
}
