#include "cluster-tests/sim/workloads/sim_counters.h"

#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/workloads/sim_merges.h"
#include "node/state/state_aside.h"
#include "node/state/rows/state_rows.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    ENDLESS_RETENTION_MS = 24 * 3600 * 1000,
    REFUSED_MAX_US = 2000 * 1000,
    BLACKOUT_PERMILLE = 5,
    BLACKOUT_BEHIND_MS = 5000,
};

/* ---- Other programs ---- */

static void notify_of_page(struct sim_counters *c, unsigned id)
{
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        c->unnotified[i][id] = true;
    }
}

static void deliver_page_notifications(struct sim_counters *c, struct sim_node *n)
{
    for (unsigned id = 0; id < COUNTER_PAGES; id++) {
        if (c->unnotified[n->index][id] && sim_node_runs(n)) {
            struct fake_text key = counter_key(id);
            group_host_invalidate_key(&n->host, bytes_from_text(key.chars));
            sim_node_schedule_turn(n);
        }
        c->unnotified[n->index][id] = false;
    }
}

/* An UPDATE, or an upsert. Time travel can undo such an insert. That is like a delete by another program,
 * with which increments of the loaded row are rightly discarded; blind additions insert the row again. */
static void add_in_sql(struct sim_counters *c, unsigned id)
{
    struct sim *sim = c->sim;
    if (c->merges) {
        if (sim_merges_write_in_sql(c, id)) {
            notify_of_page(c, id);
        }
        return;
    }
    struct fake_page *page = &sim->db.content.counters.pages[id];
    bool may_insert = id >= (sim->travels ? PAGES_READ : PAGES_RESET);
    if (!fake_db_table_is_free(&sim->db) || (!page->exists && !may_insert)) {
        return;
    }
    fake_page_apply(page, &(struct counter_write){.inserts = true, .sum = FOREIGN_VISITS});
    sim->result->foreign_increments++;
    sim_trace(sim, "page:{%u}: another program adds to it", id);
    notify_of_page(c, id);
}

bool sim_counters_refused(struct sim *sim, const struct fake_write *w, struct fake_refusal *out)
{
    int id = counter_id(w->key);
    if (sim->counters == NULL || id < 0 || sim->faults_over ||
        sim->counters->logs[id].refused_until_us <= sim->clock.now_us) {
        return false;
    }
    *out = (struct fake_refusal){FAKE_AT_STATEMENT, "23514", "new row violates check constraint"};
    if (sim->counters->merges && id >= PAGES_UNSHARED) {
        *out = (struct fake_refusal){
            FAKE_AT_STATEMENT, SQLSTATE_ORPHAN, "insert violates foreign key constraint"};
    }
    return !counter_is_stream((unsigned)id) || bytes_hash(w->key, 0) % 2 == 0;
}

void sim_counters_replacing_database(struct sim *sim, const struct fake_content *content)
{
    struct sim_counters *c = sim->counters;
    if (c == NULL) {
        return;
    }
    memset(c->unnotified, true, sizeof c->unnotified); /* the watchers connect again */
    for (unsigned id = 0; c->merges && id < COUNTER_PAGES; id++) {
        sim_merges_note_return(c, id);
    }
    for (uint32_t g = 0; sim->servers.abandoned_return && g < sim->n_groups; g++) {
        const struct flush_identity id = {.group = g, .group_count = sim->n_born};
        uint64_t batch = fake_content_describing_fence(content, &id)->last_batch;
        if (!fake_fence_has(fake_content_describing_fence(&sim->db.content, &id), batch) &&
            batch > c->doubted[g]) {
            c->doubted[g] = batch;
            sim->result->databases_returned++;
        }
    }
}

/* ---- Leaders and their log ---- */

/* All nodes start again with clocks that are behind. The next leader then repeats the log's last stamp. */
static void on_blackout(struct sim_event *event)
{
    struct sim *sim = list_entry(event, struct sim_counters, blackout)->sim;
    if (sim->faults_over || sim->fault_free) {
        return;
    }
    sim_trace(sim, "all clocks are set back");
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        sim->nodes[i].wall_offset_ms -= BLACKOUT_BEHIND_MS;
        sim_faults_crash(sim, &sim->nodes[i]);
    }
}

static void note_last_event(struct sim_counters *c, unsigned stream)
{
    c->last_stream = stream;
    if (!sim_scheduled(&c->blackout) && sim_chance(&c->sim->clock, BLACKOUT_PERMILLE)) {
        sim_schedule(&c->sim->clock, &c->blackout, NULL, 0, on_blackout);
    }
}

void sim_counters_leader_ready(struct sim_replica *s)
{
    struct sim_counters *c = s->node->sim->counters;
    if (c == NULL) {
        return;
    }
    group_doubt_copies(s->group); /* as node/process/node_group.c does */
    if (!c->merges && c->logs[c->last_stream].group == s->index) {
        counter_client_append(&c->clients[0], c->last_stream);
    }
}

/* The command that has appended the event @e. */
static struct counter_command *command_of_event(struct sim_counters *c, const struct state_entry *e)
{
    return &c->commands[fake_page_of_hash(value_bytes(state_entry_value(e))).mark];
}

static void note_delayed_rows(struct sim_counters *c, const struct state *state)
{
    list_for_each (it, next, &state->aside.all) {
        const struct state_entry *e = list_entry(it, struct state_aside, link)->pin->entry;
        if (state_entry_is_event(e)) {
            command_of_event(c, e)->was_aside = true;
        }
    }
    list_for_each (it, next, &state->quarantine.rows) {
        const struct state_entry *e = list_entry(it, struct state_quarantine, link)->entry;
        c->logs[counter_id(state_entry_key(e))].was_quarantined = true;
        if (state_entry_is_event(e)) {
            command_of_event(c, e)->was_refused = true;
        }
    }
}

static void note_batched_pages(struct sim_counters *c, const struct state *state, uint64_t batch)
{
    for (unsigned id = 0; id < COUNTER_PAGES; id++) {
        struct fake_text key = counter_key(id);
        const struct state_entry *e = state_find(state, bytes_from_text(key.chars));
        if (e != NULL && state_entry_batch(e) != NULL && state_entry_batch(e)->id == batch) {
            c->commands[c->logs[id].commands[c->logs[id].newest]].ends_batch = true;
        }
    }
}

void sim_counters_applied(const struct sim_replica *s, uint64_t index, const Wblog__Entry *entry)
{
    struct sim *sim = s->node->sim;
    struct sim_counters *c = sim->counters;
    if (c == NULL) {
        return;
    }
    size_t kept = 0;
    for (size_t i = 0; i < c->n_proposals; i++) {
        struct counter_proposal p = c->proposals[i];
        const struct counter_command *command = &c->commands[p.command];
        if (p.group != s->index || p.index > index) {
            c->proposals[kept++] = p;
        } else if (p.index == index && p.term == entry->term &&
                   entry->command_case == WBLOG__ENTRY__COMMAND_WRITES) {
            if (c->merges) {
                sim_merges_log(c, &p);
            } else {
                sim_counters_log(c, p.command, index);
            }
            if (command->act == COUNTER_EVENT) {
                note_last_event(c, command->id);
            }
        }
    }
    c->n_proposals = kept;
    for (unsigned id = 0; id < COUNTER_PAGES; id++) {
        if (c->logs[id].group == s->index) {
            c->logs[id].stamp_ms = group_state(s->group)->stamp_ms;
        }
    }
    note_delayed_rows(c, group_state(s->group));
    if (entry->command_case == WBLOG__ENTRY__COMMAND_FLUSH_BEGIN) {
        note_batched_pages(c, group_state(s->group), index);
    } else if (entry->command_case == WBLOG__ENTRY__COMMAND_WRITES) {
        sim_counters_check_ids(c, entry->writes);
    } else if (entry->command_case == WBLOG__ENTRY__COMMAND_DISCARD) {
        sim_merges_note_discard(c, entry->discard);
    }
}

void sim_counters_split(const struct sim_replica *parent, uint32_t child)
{
    struct sim *sim = parent->node->sim;
    struct sim_counters *c = sim->counters;
    if (c == NULL) {
        return;
    }
    for (unsigned id = 0; id < COUNTER_KEYS; id++) {
        struct fake_text key = counter_key(id);
        c->logs[id].group = sim_group_of(sim, bytes_from_text(key.chars));
    }
    for (unsigned i = 0; i < COUNTER_CLIENTS; i++) {
        c->clients[i].sessions[child] = c->clients[i].sessions[parent->index]; /* a retry keeps its session */
    }
    c->doubted[child] = c->doubted[parent->index];
    c->lost_before[child] = c->lost_before[parent->index] + group_state(parent->group)->lost.rows;
}

/* ---- The run ---- */

static void disturb_counters(struct sim_counters *c)
{
    struct sim_clock *clock = &c->sim->clock;
    if (sim_chance(clock, 20)) {
        c->hot_page = (unsigned)sim_random(clock, COUNTER_PAGES);
    }
    if (sim_chance(clock, 100)) {
        add_in_sql(c, sim_chance(clock, 400) ? c->hot_page : (unsigned)sim_random(clock, COUNTER_PAGES));
    }
    bool discards = c->sim->db.content.table.catalog.merged.discards;
    if (!c->sim->fault_free && sim_chance(clock, discards ? 25 : 4)) {
        unsigned id = sim_chance(clock, 400) ? c->hot_page : (unsigned)sim_random(clock, COUNTER_KEYS);
        c->logs[id].refused_until_us = clock->now_us + sim_random(clock, REFUSED_MAX_US);
        sim_trace(c->sim, "database: refuses rows of %s", counter_key(id).chars);
    }
}

static void on_counters_tick(struct sim_event *event)
{
    struct sim_counters *c = list_entry(event, struct sim_counters, tick);
    struct sim *sim = c->sim;
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        if (!sim->nodes[i].process.paused && sim_chance(&sim->clock, c->notify_permille)) {
            deliver_page_notifications(c, &sim->nodes[i]);
        }
    }
    if (sim->faults_over) {
        sim->group_memory_bytes = UINT64_MAX; /* a request ends only when its keys fit in together */
    } else {
        disturb_counters(c);
    }
    for (unsigned i = 0; i < COUNTER_CLIENTS; i++) {
        counter_client_turn(&c->clients[i]);
    }
    sim_schedule(&sim->clock, event, NULL, sim_random(&sim->clock, c->tick_max_us), on_counters_tick);
}

static void configure_for_counters(struct sim *sim)
{
    sim->db.content.table.catalog = (struct fake_catalog){.generation = 1, .has_counters = true};
    sim->history.has_table = true;
    sim->n_clients = 1; /* it only reads, so each counted loss is one of a page or an event */
    sim->travels = sim_chance(&sim->clock, 850);
    sim->mixed = sim->operated = false; /* an operator could acknowledge a loss */
    sim->group_config.genesis_level = LEVEL_ADDITIONS;
    sim->group_config.dirty_bytes_max = sim_chance(&sim->clock, 100) ? 4000 : 1000000;
    sim->group_config.table_batch_rows = (unsigned)sim_random(&sim->clock, 5);
    sim->group_config.flush.batch_rows *= 4; /* events are not coalesced */
    sim->group_config.flush.batch_bytes += 1000;
    if (sim->counters->retains_all) {
        sim->group_config.retention_ms = ENDLESS_RETENTION_MS;
        sim->group_config.retention_bytes = UINT32_MAX;
    }
}

void sim_counters_start(struct sim *sim)
{
    if (!sim->config->counters) {
        return;
    }
    struct sim_clock *clock = &sim->clock;
    struct sim_counters *c = sim->counters = xcalloc(1, sizeof *c);
    c->sim = sim;
    c->merges = sim->config->merges;
    c->forks = sim_chance(clock, 500);
    c->retains_all = sim_chance(clock, c->merges ? 850 : 600);
    c->notify_permille = sim_chance(clock, 500) ? 1000 : 50;
    c->tick_max_us = sim_chance(clock, 300) ? 8 * 1000 : 30 * 1000;
    c->last_stream = COUNTER_PAGES;
    c->n_commands = 1;
    for (unsigned id = 0; id < COUNTER_KEYS; id++) {
        struct fake_text key = counter_key(id);
        c->logs[id].group = sim_group_of(sim, bytes_from_text(key.chars));
        c->logs[id].commands[0] = c->n_commands++;
        if (!counter_is_stream(id) && sim_chance(clock, 600)) {
            sim->db.content.counters.pages[id] = c->commands[c->logs[id].commands[0]].after =
                (struct fake_page){.exists = true, .visits = 100 + id};
        }
    }
    for (unsigned i = 0; i < COUNTER_CLIENTS; i++) {
        c->clients[i].counters = c;
    }
    configure_for_counters(sim);
    if (c->merges) {
        sim_merges_start(c);
    }
    sim_trace(sim, "the retention %s", c->retains_all ? "never ends" : "ends");
    sim_schedule(clock, &c->tick, NULL, c->tick_max_us, on_counters_tick);
}

void sim_counters_deinit(struct sim *sim)
{
    struct sim_counters *c = sim->counters;
    if (c == NULL) {
        return;
    }
    for (unsigned i = 0; i < COUNTER_CLIENTS; i++) {
        CHECK(c->clients[i].step != CLIENT_WAITS);
        operation_result_clear(&c->clients[i].result);
        buf_deinit(&c->clients[i].fields);
    }
    sim_cancel(&sim->clock, &c->tick);
    sim_cancel(&sim->clock, &c->blackout);
    free(c->proposals);
    free(c);
    sim->counters = NULL;
}
