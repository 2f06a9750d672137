#include "cluster-tests/sim/workloads/sim_large.h"

#include <stdlib.h>

#include "node/group/group_private.h"
#include "node/state/state_large.h"
#include "proto/base/alloc.h"

enum {
    TICK_MAX_US = 30 * 1000,
    REFUSED_MAX_US = 1000 * 1000,
    SOON_MS = 20000, /* keys that expire within this time must be deleted before the end */
    SWEEP_MAX_US = 30 * 1000 * 1000,
};

/* ---- Functions in the place of the product's: see sim_defects.c ---- */

__typeof__(state_large_withhold) __real_state_large_withhold, __wrap_state_large_withhold;
void __wrap_state_large_withhold(struct state *s)
{
    if (!sim_defect_is_on(SIM_HEADS_REWOUND)) {
        __real_state_large_withhold(s);
    }
}

__typeof__(state_large_order_queue) __real_state_large_order_queue, __wrap_state_large_order_queue;
void __wrap_state_large_order_queue(struct state *s, uint32_t rows)
{
    if (!sim_defect_is_on(SIM_CUTS_UNORDERED)) {
        __real_state_large_order_queue(s, rows);
    }
}

__typeof__(large_anchor_decode) __real_large_anchor_decode, __wrap_large_anchor_decode;
bool __wrap_large_anchor_decode(struct bytes encoded, struct large_anchor *out)
{
    bool decoded = __real_large_anchor_decode(encoded, out);
    if (decoded && sim_defect_is_on(SIM_OWNER_MISREAD)) {
        out->owner = bytes_of(out->owner.data + 1, out->owner.len - 1);
    }
    return decoded;
}

__typeof__(tree_compare) __real_tree_compare, __wrap_tree_compare;
void __wrap_tree_compare(
    const struct tree *a, const struct tree *b, void (*differs)(void *, double), void *data)
{
    if (!sim_defect_is_on(SIM_REMOVAL_UNWRITTEN) || b->count + 1 != a->count) {
        __real_tree_compare(a, b, differs, data);
    }
}

/* ---- Faults ---- */

bool sim_large_refused(struct sim *sim, const struct fake_write *w, struct fake_refusal *out)
{
    enum { REFUSED_ONE_IN = 10 };
    const struct sim_large *l = sim->large;
    *out = (struct fake_refusal){FAKE_AT_STATEMENT, "23514", "new row violates check constraint"};
    return l != NULL && !sim->faults_over && l->refused_until_us > sim->clock.now_us &&
           bytes_hash(w->key, l->refused_until_us) % REFUSED_ONE_IN == 0;
}

static void disturb_large_values(struct sim_large *l)
{
    struct sim *sim = l->sim;
    struct sim_clock *clock = &sim->clock;
    if (!sim->fault_free && l->refuses && sim_chance(clock, 6)) {
        l->refused_until_us = clock->now_us + sim_random(clock, REFUSED_MAX_US);
        sim_trace(sim, "database: refuses some rows of large values");
    }
    struct sim_replica *s = sim_ready_leader(sim, (uint32_t)sim_random(clock, sim->n_groups));
    if (s == NULL || !sim_node_runs(s->node) || s->node->process.paused) {
        return;
    }
    if (sim_chance(clock, l->evict_permille)) {
        group_evict_collections(s->group, sim_random(clock, 1 + s->group->context.collections.bytes));
    }
    if (l->cuts) {
        s->group->context.flush.limits.cut = !sim->fault_free; /* cut batches are too small to keep up */
    }
    if (sim_chance(clock, l->sweep_permille)) {
        s->group->sweep.due_ms = 1; /* few leaders last through the pause between two passes */
        group_wake(&s->group->context);
    }
    sim_node_schedule_turn(s->node);
}

/* ---- The run ---- */

static void on_large_tick(struct sim_event *event)
{
    struct sim_large *l = list_entry(event, struct sim_large, tick);
    struct sim *sim = l->sim;
    if (sim->faults_over) {
        for (uint32_t g = 0; g < sim->n_groups && l->cuts; g++) {
            if (sim_ready_leader(sim, g) != NULL) {
                sim_ready_leader(sim, g)->group->context.flush.limits.cut = false;
            }
        }
    } else {
        disturb_large_values(l);
    }
    for (unsigned i = 0; i < LARGE_CLIENTS; i++) {
        large_client_turn(&l->clients[i]);
    }
    sim_schedule(&sim->clock, event, NULL, sim_random(&sim->clock, TICK_MAX_US), on_large_tick);
}

static void configure_for_large_values(struct sim *sim)
{
    enum { MORE = 16 }; /* rows and bytes than in a plain run */
    struct sim_clock *clock = &sim->clock;
    struct group_config *config = &sim->group_config;
    sim->history.has_table = true;
    sim->n_clients = 1; /* it only reads */
    sim->mixed = false;
    sim->group_memory_bytes = sim_chance(clock, 200) ? sim_between(clock, 10000, 100000) : UINT64_MAX;
    sim->replica_config.snapshot_log_bytes *= MORE;
    config->genesis_level =
        config->genesis_level > LEVEL_COLLECTIONS ? config->genesis_level : LEVEL_COLLECTIONS;
    config->large_line_bytes = (uint32_t)sim_between(clock, 600, 1500);
    config->collection_page_rows = (uint32_t)sim_between(clock, 2, 20);
    config->dirty_bytes_max = 1000000;
    config->dirty_entries_max = sim_chance(clock, 300) ? 120 : config->dirty_entries_max;
    config->flush.batch_rows *= sim->large->cuts ? 2 : MORE;
    config->flush.batch_bytes = (config->flush.batch_bytes + 200) * MORE;
    if (!sim_retains_all(sim) && sim_chance(clock, 700)) { /* buckets leave memory */
        config->retention_ms = sim_between(clock, 1, 500);
    }
}

void sim_large_start(struct sim *sim)
{
    static const struct large_content absent;
    if (!sim->config->large) {
        return;
    }
    struct sim_clock *clock = &sim->clock;
    struct sim_large *l = sim->large = xcalloc(1, sizeof *l);
    l->sim = sim;
    l->evict_permille = sim_chance(clock, 700) ? (unsigned)sim_random(clock, 300) : 0;
    l->sweep_permille = sim_chance(clock, 800) ? (unsigned)sim_random(clock, 300) : 0;
    l->cuts = sim->history.forces_cuts = sim_chance(clock, 400);
    l->refuses = sim_chance(clock, 400);
    l->moments = xmalloc(sizeof *l->moments);
    arena_init(&l->contents);
    for (unsigned i = 0; i < LARGE_KEYS; i++) {
        l->moments[0].all[i] = &absent;
        l->clients[i].large = l;
    }
    configure_for_large_values(sim);
    sim_trace(sim, "the line is at %u bytes", sim->group_config.large_line_bytes);
    sim_schedule(clock, &l->tick, NULL, TICK_MAX_US, on_large_tick);
}

void sim_large_deinit(struct sim *sim)
{
    struct sim_large *l = sim->large;
    if (l == NULL) {
        return;
    }
    sim_cancel(&sim->clock, &l->tick);
    arena_deinit(&l->contents);
    free(l->moments);
    free(l->proposals);
    free(l->lives);
    free(l);
    sim->large = NULL;
}

/* ---- The end of the run ---- */

const char *sim_large_find_unsettled(struct sim *sim)
{
    for (unsigned i = 0; sim->large != NULL && i < LARGE_KEYS; i++) {
        const uint32_t group = sim_group_of(sim, large_key(i));
        const struct sim_replica *leader = sim_ready_leader(sim, group);
        const struct fake_row *row = fake_db_find(&sim->db, large_key(i));
        if (leader == NULL || group_state(leader->group)->quarantine.n > 0) {
            return "a group has no leader, or rows in quarantine,";
        }
        /* After a loss the leader may have a newer copy than the row, and that copy decides. */
        const bool is_shadowed =
            (sim->large->lost >> i & 1) != 0 && state_find(group_state(leader->group), large_key(i)) != NULL;
        if (row != NULL && !is_shadowed && row->expires_at_ms != 0 &&
            row->expires_at_ms < sim->history.groups[group].stamp_ms + SOON_MS) {
            return "a key of large values has not expired";
        }
        if (sim->large->clients[i].state != LARGE_CLIENT_IDLE) {
            return "a client of large values still waits";
        }
    }
    return NULL;
}

static void evict_trees_of_leaders(struct sim *sim)
{
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        struct sim_replica *s = sim_ready_leader(sim, g);
        group_evict_collections(s->group, UINT64_MAX);
        sim_node_schedule_turn(s->node);
    }
}

/* The sweep spares a copy for a minute, unless its tree is evicted. */
static void await_sweep(struct sim *sim)
{
    evict_trees_of_leaders(sim);
    const uint64_t end_us = sim->clock.now_us + SWEEP_MAX_US;
    while (sim_large_find_orphan(sim->large) != NULL && sim->clock.now_us < end_us &&
           sim_run_until(sim, sim->clock.now_us + 10 * TICK_MAX_US)) {
    }
    const struct fake_row *orphan = sim_large_find_orphan(sim->large);
    if (orphan != NULL) {
        sim_history_fail(&sim->history, "the sweep has left the row %.*s, which belongs to no head",
            (int)orphan->key.len, (const char *)orphan->key.data);
    }
}

void sim_large_compare(struct sim *sim)
{
    struct sim_large *l = sim->large;
    /* A leader may still have the whole tree of a head whose backup lacks parts. Only a load notices that. */
    if (l != NULL && l->lost != 0 && l->whole.was_torn && sim_settle(sim)) {
        evict_trees_of_leaders(sim);
    }
    for (unsigned key = 0; l != NULL && key < LARGE_KEYS; key++) {
        const struct fake_row *row = fake_db_find(&sim->db, large_key(key));
        const uint8_t type = row != NULL ? value_type_seen(row->type) : VALUE_STRING;
        large_client_read_last(&l->clients[key], key, type != VALUE_STRING ? type : VALUE_SET);
    }
    if (l == NULL || !sim_settle(sim)) {
        return;
    }
    await_sweep(sim);
    for (unsigned key = 0; key < LARGE_KEYS && sim_settle(sim); key++) {
        sim_large_check_rows(l, key);
    }
}
