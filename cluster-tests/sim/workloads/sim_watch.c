/* A transaction of another program gets its id when it begins, and makes all its writes at its COMMIT. */
#include "cluster-tests/sim/workloads/sim_watch.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/group/database/invalidation.h"
#include "node/state/state_table.h"
#include "proto/base/alloc.h"

enum { MAP_ENTRY, MAP_USERS, MAP_OTHER }; /* ids of mappings */
enum { SHORT_US = 100 * 1000, LONG_US = 3000 * 1000, LAPSE_PERMILLE = 3 };

/* ---- Versions of rows ---- */

static void add_version(struct watched_row *row, const struct fake_user *user)
{
    if ((row->n & (row->n - 1)) == 0) {
        row->versions = xrealloc(row->versions, (2 * row->n + 1) * sizeof *row->versions);
    }
    row->versions[row->n++] = (struct row_version){.user = *user, .outdated_us = UINT64_MAX};
}

static void outdate_versions(struct sim_watch *w, unsigned id)
{
    struct watched_row *row = &w->rows[id];
    w->changed_us = w->sim->clock.now_us;
    for (size_t i = row->n; i > 0 && row->versions[i - 1].outdated_us == UINT64_MAX; i--) {
        row->versions[i - 1].outdated_us = w->changed_us;
    }
    add_version(row, &w->sim->db.content.table.users[id]);
}

void sim_watch_committed(struct sim *sim, const struct fake_commit *commit)
{
    for (unsigned id = 0; sim->watch != NULL && id < FAKE_USERS; id++) {
        if (commit->table->batches[id] != sim->db.content.table.batches[id]) {
            add_version(&sim->watch->rows[id], &commit->table->users[id]);
        }
    }
}

void sim_watch_database_replaced(struct sim *sim)
{
    if (sim->watch == NULL) {
        return;
    }
    struct fake_changes *c = &sim->db.changes;
    c->last_ended = c->last_id =
        sim_between(&sim->clock, c->last_id / 2, c->last_id); /* ids are used again */
    for (unsigned id = 0; id < FAKE_USERS; id++) {
        outdate_versions(sim->watch, id);
    }
}

/* ---- Other programs ---- */

/* Write one row in the transaction @i. Only rows of users really change. */
static void write_row(struct sim_watch *w, unsigned i, bool whole_table)
{
    struct sim *sim = w->sim;
    uint64_t map_id = sim_chance(&sim->clock, 500) ? MAP_USERS : sim_random(&sim->clock, MAP_OTHER + 1);
    struct bytes key = bytes_from_text("other:1");
    if (map_id == MAP_ENTRY) {
        key = bytes_from_text(sim->history.keys[sim_random(&sim->clock, sim->n_keys)].name);
    } else if (map_id == MAP_USERS) {
        unsigned id = sim_table_write_as_other(sim->table);
        key = fake_user_key(id);
        outdate_versions(w, id);
    }
    fake_changes_add(&sim->db.changes, i, map_id, whole_table ? bytes_of(NULL, 0) : key);
}

static void end_transaction(struct sim_watch *w, unsigned i)
{
    struct sim *sim = w->sim;
    struct fake_changes *c = &sim->db.changes;
    bool bulk = sim_chance(&sim->clock, w->bulk_permille),
         whole_tables = bulk && sim_chance(&sim->clock, 700);
    uint64_t rows = sim_random(&sim->clock, bulk && !whole_tables ? 2 * w->rows_max : 3);
    sim_trace(sim, "transaction %" PRIu64 " %s%s%s", c->running[i].id, rows > 0 ? "commits" : "aborts",
        whole_tables ? ", with whole tables" : "", c->running[i].records ? "" : ", without a lease");
    if (rows > 0 && c->epoch != 0 && !c->running[i].records) {
        sim->result->unleased_commits++;
    }
    for (; rows > 0; rows--) {
        write_row(w, i, whole_tables);
    }
    fake_changes_end(c, i);
}

static void on_step(struct sim_event *event)
{
    struct sim_watch *w = list_entry(event, struct sim_watch, step);
    struct sim *sim = w->sim;
    struct sim_clock *clock = &sim->clock;
    struct fake_changes *c = &sim->db.changes;
    if (sim->faults_over) {
        return;
    }
    if (fake_db_table_is_free(&sim->db) && c->n_running < FAKE_XACTS_MAX) {
        fake_changes_begin(c, clock->now_us + sim_random(clock, sim_chance(clock, 50) ? LONG_US : SHORT_US));
    }
    for (unsigned i = c->n_running; i > 0 && fake_db_table_is_free(&sim->db); i--) {
        if (c->running[i - 1].due_us <= clock->now_us) {
            end_transaction(w, i - 1);
        }
    }
    if (c->epoch != 0 && sim_chance(clock, w->trim_permille)) {
        sim_trace(sim, "record: trimmed below %" PRIu64, c->trim_next);
        fake_changes_trim(c);
    }
    if (!sim->fault_free && sim_chance(clock, LAPSE_PERMILLE)) {
        sim_trace(sim, "record: the lease lapses");
        fake_changes_lapse(c);
    }
    sim_schedule(clock, event, NULL, sim_between(clock, 100, w->step_max_us), on_step);
}

/* ---- Sweeps of several turns, although there are few keys; made as in sim_defects.c ---- */

static uint32_t sweep_steps; /* in one turn; 0: as in the product */
static bool sweeping;

__typeof__(invalidation_turn) __real_invalidation_turn, __wrap_invalidation_turn;
void __wrap_invalidation_turn(struct invalidation *inv)
{
    sweeping = true;
    __real_invalidation_turn(inv);
    sweeping = false;
}

__typeof__(state_table_scan) __real_state_table_scan, __wrap_state_table_scan;
uint64_t __wrap_state_table_scan(const struct state_table *t, uint64_t cursor, uint32_t steps,
    void (*visit)(void *data, const struct state_entry *e), void *data)
{
    return __real_state_table_scan(
        t, cursor, sweeping && sweep_steps != 0 ? sweep_steps : steps, visit, data);
}

/* ---- The run ---- */

void sim_watch_start(struct sim *sim)
{
    if (!sim->config->watch) {
        return;
    }
    struct sim_clock *clock = &sim->clock;
    struct sim_watch *w = sim->watch = xcalloc(1, sizeof *w);
    w->sim = sim;
    w->step_max_us = sim_chance(clock, 500) ? 30 * 1000 : 200 * 1000;
    w->trim_permille = sim_chance(clock, 500) ? 10 : 200;
    w->bulk_permille = sim_chance(clock, 500) ? 10 : 150;
    w->rows_max = (uint32_t)sim_between(clock, 2, 8);
    sweep_steps = (uint32_t)sim_random(clock, 3);
    for (unsigned id = 0; id < FAKE_USERS; id++) {
        outdate_versions(w, id);
    }
    sim->db.changes.has_triggers = true;
    sim->table->watched = true;
    sim_cancel(clock, &sim->table->writing);
    sim_schedule(clock, &w->step, NULL, w->step_max_us, on_step);
}

void sim_watch_deinit(struct sim *sim)
{
    if (sim->watch == NULL) {
        return;
    }
    sweep_steps = 0;
    sim_cancel(&sim->clock, &sim->watch->step);
    for (unsigned id = 0; id < FAKE_USERS; id++) {
        free(sim->watch->rows[id].versions);
    }
    free(sim->watch);
    sim->watch = NULL;
}

void sim_watch_boot(struct sim_node *n)
{
    if (n->sim->watch != NULL) {
        n->host.watch.mode = WATCH_CHANGES;
        n->host.watch.rows_max = n->sim->watch->rows_max;
        n->host.watch.rest_after_ms = 10U << n->sim->watch->rows_max;
        n->sim->watch->nodes[n->index] = (struct watching_node){0};
    }
}
