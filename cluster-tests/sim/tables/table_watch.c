#include "cluster-tests/sim/tables/table_watch.h"

#include <stdlib.h>

#include "cluster-tests/sim/workloads/sim_members.h"
#include "node/group/group_private.h"
#include "node/state/state_table.h"
#include "proto/base/alloc.h"

enum { LATE_MAX_US = 1000 * 1000 }; /* without faults, but with bulk transactions */

struct watching_node {
    uint64_t first_ms;           /* of its first answer, by its clock */
    uint64_t epoch, unseen_from; /* after its last answer; the lowest id that it had not seen */
    bool has_failed;             /* its last question */
    uint64_t on_time_us;         /* its last turn with a lag within the promise */
};

struct table_watch {
    uint32_t rows_max;
    struct watching_node nodes[SIM_NODES_MAX];
};

/* ---- Sweeps of several turns, although there are few keys; made as in sim_defects.c ---- */

static uint32_t sweep_steps; /* in one turn; 0: as in the product */
static bool sweeping;        /* slowly, which is a fault like others */

__typeof__(invalidation_turn) __real_invalidation_turn, __wrap_invalidation_turn;
void __wrap_invalidation_turn(struct invalidation *inv)
{
    sweeping = sweep_steps != 0 && !((struct sim_replica *)inv->context->env.data)->node->sim->fault_free;
    __real_invalidation_turn(inv);
    sweeping = false;
}

__typeof__(state_table_scan) __real_state_table_scan, __wrap_state_table_scan;
uint64_t __wrap_state_table_scan(const struct state_table *t, uint64_t cursor, uint32_t steps,
    void (*visit)(void *data, const struct state_entry *e), void *data)
{
    return __real_state_table_scan(t, cursor, sweeping ? sweep_steps : steps, visit, data);
}

/* ---- The run ---- */

void table_watch_start(struct sim *sim)
{
    if (sim->config->watch) {
        sim->watch = xcalloc(1, sizeof *sim->watch);
        sim->watch->rows_max = (uint32_t)sim_between(&sim->clock, 2, WATCH_ROWS_MAX);
        sweep_steps = (uint32_t)sim_random(&sim->clock, 3);
        sim->db.changes.has_triggers = true;
    }
}

void table_watch_deinit(struct sim *sim)
{
    sweep_steps = 0;
    free(sim->watch);
}

void table_watch_boot(struct sim_node *n)
{
    if (n->sim->watch != NULL) {
        n->host.watch.mode = WATCH_CHANGES;
        n->host.watch.rows_max = n->sim->watch->rows_max;
        n->host.watch.rest_after_ms = 10U << n->sim->watch->rows_max;
        n->sim->watch->nodes[n->index] = (struct watching_node){0};
    }
}

/* ---- The lag ---- */

/* The lag begins with the node's first answer, which tells it of the triggers. The node claims nothing until
 * the lag has moved on from there. */
uint64_t table_watch_known_us(const struct sim_node *n)
{
    if (n->sim->watch == NULL) {
        return UINT64_MAX;
    }
    uint64_t first_ms = n->sim->watch->nodes[n->index].first_ms, now_ms = sim_node_now_ms(n);
    uint64_t known_ms = now_ms - change_watch_lag_ms(&n->host.watch, now_ms);
    if (n->host.siblings.watch_rests) { /* the reported lag is then that for requests, which wait */
        known_ms = n->host.watch.known_ms;
    }
    bool claims = first_ms != 0 && n->host.watch.known_ms != 0 && known_ms > first_ms;
    return claims ? (known_ms - n->boot_offset_ms) * 1000 : 0;
}

void table_watch_end_turn(struct sim_node *n)
{
    if (n->sim->watch != NULL &&
        change_watch_lag_ms(&n->host.watch, sim_node_now_ms(n)) <= WATCH_PROMISE_MS) {
        n->sim->watch->nodes[n->index].on_time_us = n->sim->clock.now_us;
    }
}

/* Nobody tells a removed node of a new database server. */
void table_watch_check_lags(struct sim *sim)
{
    for (unsigned i = 0; sim->watch != NULL && i < sim->n_nodes; i++) {
        const struct sim_node *n = &sim->nodes[i];
        if (sim_node_runs(n) && sim_node_is_member(n) &&
            change_watch_lag_ms(&n->host.watch, sim_node_now_ms(n)) > WATCH_PROMISE_MS &&
            sim->watch->nodes[i].on_time_us + LATE_MAX_US < sim->clock.now_us) {
            sim_history_fail(&sim->history, "node %u: its watch stays late in a time without faults", i);
        }
    }
}

/* ---- Answers. The linker puts these functions in the place of the product's, as in sim_defects.c ---- */

static bool dropped_all;

__typeof__(group_invalidate_all) __real_group_invalidate_all, __wrap_group_invalidate_all;
void __wrap_group_invalidate_all(struct group *group)
{
    dropped_all = true;
    __real_group_invalidate_all(group);
}

static void count_answer(
    struct sim_result *counts, const struct watching_node *last, const struct changes_answer *a)
{
    if (a->epoch == 0) {
        counts->answers_unrecorded++;
    } else if (last->has_failed && !dropped_all) {
        counts->failures_borne++;
    }
    for (uint32_t i = 0; i < a->n_recorded; i++) {
        if (a->recorded[i].key.data == NULL) {
            counts->whole_tables++;
        }
    }
}

/* Check that @n has had a reason to drop all copies for the answer @a, which is NULL after a failure. */
static void check_drop(struct sim_node *n, const struct changes_answer *a)
{
    struct sim *sim = n->sim;
    const struct watching_node *last = &sim->watch->nodes[n->index];
    sim_trace(sim, "node %u: drops all copies", n->index);
    if (a != NULL && (a->missed || a->epoch != last->epoch)) {
        sim->result->drops_for_epoch++;
    } else if (a != NULL && a->complete_from > last->unseen_from) {
        sim->result->drops_for_gap++;
    } else if (a != NULL && a->n_recorded == sim->watch->rows_max) {
        sim->result->drops_for_size++;
    } else {
        sim_history_fail(
            &sim->history, "node %u drops all copies, although the record lacks nothing", n->index);
    }
}

static struct changes_answer plant_defects(struct change_watch *w, struct changes_answer a)
{
    if (sim_defect_is_on(SIM_ABOVE_LAST_ID)) {
        a.ended.n_open = 0;
    } else if (sim_defect_is_on(SIM_GAP_IGNORED)) {
        a.complete_from = 0;
    } else if (sim_defect_is_on(SIM_EPOCH_IGNORED)) {
        w->epoch = a.epoch;
    }
    return a;
}

__typeof__(change_watch_on_answer) __real_change_watch_on_answer, __wrap_change_watch_on_answer;
void __wrap_change_watch_on_answer(struct change_watch *w, const struct changes_answer *answer)
{
    struct sim_node *n = list_entry(w, struct sim_node, host.watch);
    struct sim *sim = n->sim;
    if (sim->watch == NULL) {
        __real_change_watch_on_answer(w, answer);
        return;
    }
    struct watching_node *last = &sim->watch->nodes[n->index];
    struct changes_answer taken = answer != NULL ? plant_defects(w, *answer) : (struct changes_answer){0};
    if (taken.n_recorded > 0 && taken.recorded[0].xact < w->seen.next) {
        sim->result->commits_overtaken++;
    }
    dropped_all = false;
    __real_change_watch_on_answer(w, answer != NULL ? &taken : NULL);
    if (dropped_all) {
        check_drop(n, answer);
    } else if (taken.n_recorded == sim->watch->rows_max) {
        sim->result->answers_full++;
    }
    if (answer != NULL) {
        count_answer(sim->result, last, answer);
        if (answer->missed) {
            last->first_ms = sim_node_now_ms(n);
        }
        last->epoch = answer->epoch;
        last->unseen_from = w->seen.n_open > 0 ? w->seen.open[0] : w->seen.next;
    }
    last->has_failed = answer == NULL;
}
