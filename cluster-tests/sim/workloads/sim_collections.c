#include "cluster-tests/sim/workloads/sim_collections.h"

#include <stdlib.h>

#include "node/group/group_private.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    ENDLESS_RETENTION_MS = 24 * 3600 * 1000,
    REFUSED_MAX_US = 2000 * 1000,
    CORRECTION_US = 1000 * 1000, /* for stale members, when no fault is left */
    READ_BACK_US = 3000 * 1000,
    FOREIGN_VALUE_MAX = 1000,
    PAGE_ROWS = 3,
    ALL_TABLES = (1 << COLLECTION_KINDS) - 1,
};

static bool nodes_watch(const struct sim_collections *c)
{
    return c->foreign_permille > 0;
}

unsigned sim_collections_draw_row(struct sim_collections *c)
{
    struct sim_clock *clock = &c->sim->clock;
    unsigned id = sim_chance(clock, 500) ? c->hot : (unsigned)sim_random(clock, COLLECTIONS);
    return id * COLLECTION_MEMBERS + (unsigned)sim_random(clock, COLLECTION_MEMBERS);
}

/* ---- Other programs ---- */

static void notify_of_tables(struct group *group, unsigned kinds)
{
    if (kinds == ALL_TABLES) {
        group_invalidate_all(group);
        return;
    }
    for (unsigned kind = 0; kind < COLLECTION_KINDS; kind++) {
        if ((kinds >> kind & 1) != 0) {
            group_invalidate_table(group, kind + 1);
        }
    }
}

static void deliver_member_notifications(struct sim_collections *c, struct sim_node *n)
{
    for (uint32_t g = 0; c->unnotified_tables[n->index] != 0 && sim_node_runs(n) && g < n->n_groups; g++) {
        notify_of_tables(n->replicas[g].group, c->unnotified_tables[n->index]);
        sim_node_schedule_turn(n);
    }
    c->unnotified_tables[n->index] = 0;
    for (unsigned id = 0; id < COLLECTIONS; id++) {
        struct collection_facts *facts = &c->facts[id];
        for (unsigned m = 0; facts->unnotified[n->index] >> m != 0 && sim_node_runs(n); m++) {
            if ((facts->unnotified[n->index] >> m & 1) != 0) {
                group_host_invalidate_key(
                    &n->host, bytes_from_text(c->row_keys[id * COLLECTION_MEMBERS + m].chars));
                sim_node_schedule_turn(n);
            }
        }
        facts->unnotified[n->index] = 0;
    }
}

static int32_t draw_foreign_value(struct sim_collections *c, unsigned id)
{
    return collection_kind_of(id) == KIND_SET ? 0
                                              : 2 * (int32_t)sim_random(&c->sim->clock, FOREIGN_VALUE_MAX);
}

/* Insert, update or delete a row. A statement of very many rows is notified as "all rows". */
static void write_member_in_sql(struct sim_collections *c)
{
    struct sim *sim = c->sim;
    unsigned id = sim_collections_draw_row(c) / COLLECTION_MEMBERS;
    unsigned member = (unsigned)sim_between(&sim->clock, FIRST_SHARED_MEMBER, COLLECTION_MEMBERS - 1);
    struct fake_collection *table = &sim->db.content.collections[id];
    if (fake_collection_has(table, member) && sim_chance(&sim->clock, 400)) {
        fake_collection_remove(table, member);
    } else {
        fake_collection_put(table, member, draw_foreign_value(c, id));
    }
    bool all = sim_chance(&sim->clock, 30);
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        if (all) {
            c->unnotified_tables[i] |= 1U << collection_kind_of(id);
        } else {
            c->facts[id].unnotified[i] |= 1U << member;
        }
    }
    sim->result->foreign_members++;
    sim_collections_trace(c, id, all ? "another program writes all rows" : "another program writes", table);
}

static void map_collections(struct sim_collections *c)
{
    struct fake_catalog *catalog = &c->sim->db.content.table.catalog;
    catalog->generation = ++c->generation;
    catalog->facts = c->generation / 2; /* every second time, the definitions change */
    catalog->first_column = (unsigned)sim_random(&c->sim->clock, COLLECTION_KINDS);
    c->sim->result->mappings++;
    sim_trace(c->sim, "tables: mapped in generation %llu", (unsigned long long)c->generation);
}

bool sim_collections_refused(struct sim *sim, const struct fake_write *w, struct fake_refusal *out)
{
    int row = member_row_id(w->key);
    *out = (struct fake_refusal){FAKE_AT_STATEMENT, "23514", "new row violates check constraint"};
    return sim->collections != NULL && row >= 0 && !sim->faults_over &&
           sim->collections->refused_until_us[row] > sim->clock.now_us;
}

void sim_collections_database_replaced(struct sim *sim)
{
    struct sim_collections *c = sim->collections;
    for (unsigned i = 0; c != NULL && nodes_watch(c) && i < SIM_NODES_MAX; i++) {
        c->unnotified_tables[i] = ALL_TABLES; /* the watchers connect again */
    }
}

/* ---- Nodes and operators ---- */

void sim_collections_leader_ready(const struct sim_replica *s)
{
    const struct sim_collections *c = s->node->sim->collections;
    if (c != NULL && nodes_watch(c)) {
        group_doubt_copies(s->group); /* as node/process/node_group.c does */
    }
}

void sim_collections_split(const struct sim_replica *parent, uint32_t child)
{
    struct sim_collections *c = parent->node->sim->collections;
    if (c == NULL) {
        return;
    }
    for (unsigned id = 0; id < COLLECTIONS; id++) {
        struct fake_text key = collection_key(id);
        c->facts[id].group = sim_group_of(c->sim, bytes_from_text(key.chars));
    }
    c->known[child] = c->known[parent->index];
}

bool sim_collections_log_is_full(struct sim *sim)
{
    if (sim->collections == NULL || sim->faults_over || sim->fault_free ||
        !sim_chance(&sim->clock, sim->collections->log_full_permille)) {
        return false;
    }
    sim->result->entries_refused++;
    return true;
}

/* Make a follower load the collection @key, as a log entry Preload does before a hand-over. */
static void preload_collection_now(struct group *group, struct bytes key)
{
    group_wake(&group->context);
    if (!group->context.leader_ready && group->context.state.claimed) {
        collection_loads_begin(&group->collection_loads, key);
    }
}

static void preload_on_follower(struct sim_collections *c)
{
    struct sim *sim = c->sim;
    unsigned id = sim_collections_draw_row(c) / COLLECTION_MEMBERS;
    struct sim_node *n = &sim->nodes[sim_random(&sim->clock, sim->n_nodes)];
    struct sim_replica *s = &n->replicas[c->facts[id].group];
    if (sim_replica_has_group(s) && !n->process.paused && s->ready_term == 0) {
        struct fake_text key = collection_key(id);
        sim_trace(sim, "%s: node %u preloads it", key.chars, n->index);
        preload_collection_now(s->group, bytes_from_text(key.chars));
        sim_node_schedule_turn(n);
        sim->result->preloads++;
    }
}

static void evict_copies(struct sim_collections *c)
{
    enum { COPY_BYTES = 300 };
    struct sim *sim = c->sim;
    struct sim_node *n = &sim->nodes[sim_random(&sim->clock, sim->n_nodes)];
    for (uint32_t g = 0; sim_node_runs(n) && !n->process.paused && g < n->n_groups; g++) {
        group_evict_collections(n->replicas[g].group, sim_random(&sim->clock, COLLECTIONS * COPY_BYTES));
        sim_node_schedule_turn(n);
    }
}

static void drop_refused_member(struct sim_collections *c)
{
    struct sim *sim = c->sim;
    struct sim_replica *s = sim_ready_leader(sim, (uint32_t)sim_random(&sim->clock, sim->n_groups));
    if (s == NULL || !sim_node_runs(s->node) || s->node->process.paused) {
        return;
    }
    const struct list *quarantine = &group_state(s->group)->quarantine.rows;
    if (!list_empty(quarantine)) {
        int row = member_row_id(
            state_entry_key(list_entry(quarantine->next, struct state_quarantine, link)->entry));
        sim_operator_drop(s, bytes_from_text(c->row_keys[row].chars));
    }
}

/* ---- The run ---- */

static void disturb_collections(struct sim_collections *c)
{
    struct sim *sim = c->sim;
    struct sim_clock *clock = &sim->clock;
    if (sim_chance(clock, 20)) {
        c->hot = (unsigned)sim_random(clock, COLLECTIONS);
    }
    if (sim_chance(clock, c->foreign_permille) && fake_db_table_is_free(&sim->db)) {
        write_member_in_sql(c);
    }
    if (sim_chance(clock, c->preload_permille)) {
        preload_on_follower(c);
    }
    if (sim_chance(clock, c->evict_permille)) {
        evict_copies(c);
    }
    if (sim->fault_free) {
        return;
    }
    if (sim_chance(clock, 15)) {
        unsigned row = sim_collections_draw_row(c);
        c->refused_until_us[row] = clock->now_us + sim_random(clock, REFUSED_MAX_US);
        sim_trace(sim, "database: refuses %s", c->row_keys[row].chars);
    }
    if (sim->operated && sim_chance(clock, 30)) {
        drop_refused_member(c);
    }
    if (sim_chance(clock, c->map_permille) && fake_db_table_is_free(&sim->db)) {
        map_collections(c);
    }
}

static void on_collections_tick(struct sim_event *event)
{
    struct sim_collections *c = list_entry(event, struct sim_collections, tick);
    struct sim *sim = c->sim;
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        if (!sim->nodes[i].process.paused && sim_chance(&sim->clock, c->notify_permille)) {
            deliver_member_notifications(c, &sim->nodes[i]);
        }
    }
    if (sim->db.content.table.catalog.generation < c->generation && fake_db_table_is_free(&sim->db)) {
        map_collections(c); /* the database has gone back to before a wb.map */
    }
    if (sim->faults_over) { /* the last reads must find the copies that the run has left */
        sim->group_memory_bytes = UINT64_MAX;
        sim->evict_permille = 0;
    } else {
        disturb_collections(c);
    }
    sim_collections_check_copy(c, sim_collections_draw_row(c) / COLLECTION_MEMBERS);
    for (unsigned i = 0; i < COLLECTION_CLIENTS; i++) {
        collection_client_turn(&c->clients[i]);
    }
    sim_schedule(&sim->clock, event, NULL, sim_random(&sim->clock, c->tick_max_us), on_collections_tick);
}

static void configure_for_collections(struct sim *sim)
{
    struct sim_clock *clock = &sim->clock;
    struct group_config *config = &sim->group_config;
    sim->db.content.table.catalog = (struct fake_catalog){.generation = 1, .has_collections = true};
    sim->history.has_table = true;
    sim->n_clients = 1; /* it only reads */
    sim->mixed = false;
    sim->travels = sim_chance(clock, 800);
    config->genesis_level = LEVEL_COLLECTIONS;
    config->dirty_bytes_max = sim_chance(clock, 100) ? 4000 : 1000000;
    config->table_batch_rows = 3 * (unsigned)sim_random(clock, 5);
    config->flush.batch_rows *= 4;
    config->flush.batch_bytes += 1000;
    config->collection_page_rows = PAGE_ROWS;
    config->collection_flat_bytes = sim_chance(clock, 700) ? (unsigned)sim_between(clock, 1, 100) : 0;
    if (sim_chance(clock, 500)) {
        config->retention_ms = ENDLESS_RETENTION_MS;
        config->retention_bytes = UINT32_MAX;
    } else if (sim_chance(clock, 500)) { /* rows leave memory during a load, and rewinds lose some */
        config->retention_ms = sim_between(clock, 1, 50);
    }
}

static void fill_collection(struct sim_collections *c, unsigned id)
{
    struct sim *sim = c->sim;
    struct fake_text key = collection_key(id);
    c->facts[id].group = sim_group_of(sim, bytes_from_text(key.chars));
    c->facts[id].predictable = (1U << (nodes_watch(c) ? FIRST_SHARED_MEMBER : ROUNDED_MEMBER)) - 1;
    unsigned permille = (unsigned)sim_random(&sim->clock, 1000);
    for (unsigned m = 0; m < COLLECTION_MEMBERS; m++) {
        c->row_keys[id * COLLECTION_MEMBERS + m] = member_row_key(id * COLLECTION_MEMBERS + m);
        if (sim_chance(&sim->clock, permille)) {
            fake_collection_put(&c->moments[0].all[id], m, draw_foreign_value(c, id));
        }
    }
    sim->db.content.collections[id] = c->moments[0].all[id];
    sim_collections_trace(c, id, "begins with", &c->moments[0].all[id]);
}

void sim_collections_start(struct sim *sim)
{
    if (!sim->config->collections) {
        return;
    }
    struct sim_clock *clock = &sim->clock;
    struct sim_collections *c = sim->collections = xcalloc(1, sizeof *c);
    c->sim = sim;
    c->generation = 1;
    c->forks = sim_chance(clock, 500);
    c->foreign_permille = sim_chance(clock, 650) ? (unsigned)sim_between(clock, 10, 300) : 0;
    c->notify_permille = sim_chance(clock, 500) ? 1000 : 100;
    c->preload_permille = sim_chance(clock, 600) ? (unsigned)sim_random(clock, 400) : 0;
    c->evict_permille = sim_chance(clock, 600) ? (unsigned)sim_random(clock, 200) : 0;
    c->map_permille = sim_chance(clock, 300) ? 3 : 0;
    c->log_full_permille = sim_chance(clock, 500) ? (unsigned)sim_random(clock, 60) : 0;
    c->tick_max_us = sim_chance(clock, 300) ? 8 * 1000 : 30 * 1000;
    for (unsigned id = 0; id < COLLECTIONS; id++) {
        fill_collection(c, id);
    }
    for (unsigned i = 0; i < COLLECTION_CLIENTS; i++) {
        c->clients[i].collections = c;
    }
    configure_for_collections(sim);
    sim_trace(sim, "nodes %s; abandoned databases %s", nodes_watch(c) ? "watch" : "do not watch",
        c->forks ? "may return" : "never return");
    sim_schedule(clock, &c->tick, NULL, c->tick_max_us, on_collections_tick);
}

void sim_collections_deinit(struct sim *sim)
{
    struct sim_collections *c = sim->collections;
    if (c == NULL) {
        return;
    }
    for (unsigned i = 0; i < COLLECTION_CLIENTS; i++) {
        CHECK(c->clients[i].state != COLLECTION_CLIENT_WAITS);
    }
    sim_cancel(&sim->clock, &c->tick);
    free(c->proposals);
    free(c);
    sim->collections = NULL;
}

/* ---- The end of the run ---- */

static bool collection_clients_are_idle(const struct sim_collections *c)
{
    for (unsigned i = 0; i < COLLECTION_CLIENTS; i++) {
        if (c->clients[i].state != COLLECTION_CLIENT_IDLE) {
            return false;
        }
    }
    return true;
}

const char *sim_collections_find_unsettled(struct sim *sim)
{
    const struct sim_collections *c = sim->collections;
    if (c == NULL) {
        return NULL;
    }
    for (unsigned id = 0; id < COLLECTIONS; id++) {
        const struct sim_replica *leader = sim_ready_leader(sim, c->facts[id].group);
        if (leader == NULL || group_state(leader->group)->quarantine.n > 0) {
            return "a group has no leader, or members in quarantine,";
        }
        if (maps_generation(group_state(leader->group)->maps) != c->generation) {
            return "a group lacks the last mappings";
        }
        if (c->unnotified_tables[leader->node->index] != 0 ||
            c->facts[id].unnotified[leader->node->index] != 0) {
            return "a notification is under way";
        }
    }
    return collection_clients_are_idle(c) ? NULL : "a client of collections still waits";
}

void sim_collections_compare(struct sim *sim)
{
    struct sim_collections *c = sim->collections;
    if (c == NULL || !sim_run_until(sim, sim->clock.now_us + CORRECTION_US)) {
        return;
    }
    for (unsigned id = 0; id < COLLECTIONS; id++) {
        sim_collections_expect(c, id, c->facts[id].predictable, &sim->db.content.collections[id],
            &c->moments[c->newest].all[id], "no loss is counted, but the table ends with");
        collection_client_read_last(&c->clients[id], id);
    }
    uint64_t end_us = sim->clock.now_us + READ_BACK_US;
    while (!collection_clients_are_idle(c) && sim->clock.now_us < end_us &&
           sim_run_until(sim, sim->clock.heap[0]->at_us)) {
    }
    if (!collection_clients_are_idle(c)) {
        sim_history_fail(&sim->history, "reads of collections are not answered at the end");
    }
}
