/* A run with a mapped table, and what other programs do to that table: writes, ALTER TABLE and wb.map. */
#include "cluster-tests/sim/workloads/sim_table.h"

#include <stdlib.h>

#include "cluster-tests/sim/workloads/sim_watch.h"
#include "node/group/group_private.h"
#include "proto/base/alloc.h"

enum { REPAIR_MAX_US = 800 * 1000, EXPIRE_MAX_MS = 3000, READ_BACK_US = 3000 * 1000, ALL_ROWS = FAKE_USERS };

/* ---- Notifications ---- */

struct notification {
    struct sim_event event;
    struct list link;
    struct sim_node *node;
    unsigned id; /* or ALL_ROWS */
};

static void notification_free(struct notification *n)
{
    sim_cancel(&n->node->sim->clock, &n->event);
    list_remove(&n->link);
    free(n);
}

static void on_notified(struct sim_event *event)
{
    struct notification *n = list_entry(event, struct notification, event);
    for (uint32_t g = 0; sim_node_runs(n->node) && n->id == ALL_ROWS && g < n->node->n_groups; g++) {
        group_invalidate_all(n->node->replicas[g].group);
    }
    if (sim_node_runs(n->node) && n->id != ALL_ROWS) {
        group_host_invalidate_key(&n->node->host, fake_user_key(n->id));
    }
    notification_free(n);
}

static void notify_nodes(struct sim_table *t, unsigned id)
{
    struct sim_clock *clock = &t->sim->clock;
    for (unsigned i = 0; t->watched && t->sim->watch == NULL && i < t->sim->n_nodes; i++) {
        struct notification *n = xcalloc(1, sizeof *n);
        n->node = &t->sim->nodes[i];
        n->id = id;
        list_push_back(&t->notifications, &n->link);
        sim_schedule(clock, &n->event, &n->node->process, sim_random(clock, t->notify_max_us), on_notified);
    }
}

void sim_table_leader_ready(const struct sim_replica *s)
{
    const struct sim_table *t = s->node->sim->table;
    if (t != NULL && t->watched && t->sim->watch == NULL) {
        group_doubt_copies(s->group); /* as change_watch_on_leader_ready does */
    }
}

/* ---- Other writers ---- */

static void insert_user(struct sim_table *t, struct fake_user *user)
{
    user->exists = true;
    for (unsigned c = 0; c < COLUMN_EXPIRES; c++) {
        if (c != COLUMN_PRICE) {
            user->columns[c] = fake_text_of(c == COLUMN_VISITS ? 0 : ++t->serial);
        }
    }
}

static void write_user(struct sim_table *t, unsigned id)
{
    static const enum fake_column columns[] = {
        COLUMN_NAME, COLUMN_CITY, COLUMN_NOTE, COLUMN_EXTRA, COLUMN_BORN};
    struct sim_clock *clock = &t->sim->clock;
    struct fake_user *user = &t->sim->db.content.table.users[id];
    struct sim_row *row = &t->rows[id];
    const struct sim_group_history *g = &t->sim->history.groups[row->group];
    if (row_kind_of(id) == ROW_SHARED && sim_chance(clock, 500)) {
        row->superseded = g->newest;
        if (!user->exists) {
            insert_user(t, user);
        } else if (sim_chance(clock, 600)) {
            *user = (struct fake_user){0};
        } else {
            user->columns[COLUMN_EXPIRES] = fake_text_of(g->stamp_ms + sim_between(clock, 1, EXPIRE_MAX_MS));
        }
    } else if (user->exists) {
        user->columns[columns[sim_random(clock, sizeof columns / sizeof *columns)]] =
            fake_text_of(++t->serial);
    } else {
        return;
    }
    row->changed_by_others = true;
    t->sim->result->foreign_writes++;
    sim_table_trace_row(t, "another program writes", id, user);
    notify_nodes(t, id);
}

unsigned sim_table_write_as_other(struct sim_table *t)
{
    struct sim_clock *clock = &t->sim->clock;
    unsigned id = sim_chance(clock, 300) ? t->hot_row : (unsigned)sim_random(clock, FAKE_USERS);
    write_user(t, id);
    return id;
}

static void on_write(struct sim_event *event)
{
    struct sim_table *t = list_entry(event, struct sim_table, writing);
    struct sim_clock *clock = &t->sim->clock;
    if (t->sim->faults_over) {
        return;
    }
    if (fake_db_table_is_free(&t->sim->db)) {
        sim_table_write_as_other(t);
    }
    sim_schedule(clock, event, NULL, sim_between(clock, 100, t->write_max_us), on_write);
}

/* ---- ALTER TABLE and wb.map ---- */

static bool mapping_needs_repair(const struct sim_table *t)
{
    const struct fake_catalog *catalog = &t->sim->db.content.table.catalog;
    return catalog->generation == 0 || catalog->generation < t->mapped.generation || catalog->broken;
}

static void map_table(struct sim_table *t)
{
    struct sim_clock *clock = &t->sim->clock;
    t->mapped.generation++;
    if (sim_chance(clock, 700)) {
        t->mapped.facts = ++t->serial;
        t->mapped.first_column = (unsigned)sim_random(clock, COLUMN_EXPIRES);
        t->mapped.renamed ^= 1U << sim_random(clock, COLUMNS);
        t->mapped.maps_extra = t->mapped.maps_extra || sim_chance(clock, 300);
    }
    t->sim->db.content.table.catalog = t->mapped;
    t->sim->result->mappings++;
    sim_trace(t->sim, "table: mapped in generation %llu", (unsigned long long)t->mapped.generation);
}

static void alter_table(struct sim_table *t)
{
    struct sim *sim = t->sim;
    struct fake_catalog *catalog = &sim->db.content.table.catalog;
    bool quiet = sim->faults_over || sim->fault_free;
    if (mapping_needs_repair(t) || (!quiet && sim_chance(&sim->clock, 400))) {
        map_table(t);
    } else if (!quiet) {
        catalog->facts = ++t->serial;
        catalog->broken = sim_chance(&sim->clock, 600);
        sim->result->tables_broken += catalog->broken;
        sim_trace(sim, "table: altered%s", catalog->broken ? ", which breaks its mapping" : "");
    }
}

static void on_alter(struct sim_event *event);

static void schedule_alter(struct sim_table *t)
{
    struct sim_clock *clock = &t->sim->clock;
    uint64_t most_us = mapping_needs_repair(t) ? REPAIR_MAX_US : t->alter_max_us;
    sim_cancel(clock, &t->altering);
    sim_schedule(clock, &t->altering, NULL, sim_between(clock, 100, most_us), on_alter);
}

static void on_alter(struct sim_event *event)
{
    struct sim_table *t = list_entry(event, struct sim_table, altering);
    if (t->sim->levels[0] >= LEVEL_TABLES && fake_db_table_is_free(&t->sim->db)) {
        alter_table(t);
    }
    schedule_alter(t);
}

void sim_table_database_replaced(struct sim *sim)
{
    struct sim_table *t = sim->table;
    if (t == NULL) {
        return;
    }
    for (unsigned id = 0; id < FAKE_USERS; id++) {
        t->rows[id].changed_by_others = true;
    }
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        sim_table_excuse_losses(t, g);
    }
    if (t->mapped.generation != 0 && sim->db.content.table.catalog.generation == 0) {
        map_table(t); /* at once: a group that has not seen the mapping would write the keys to wb.entry */
    }
    schedule_alter(t);
    notify_nodes(t, ALL_ROWS); /* their watchers connect again */
}

/* ---- The run ---- */

void sim_table_start(struct sim *sim)
{
    if (!sim->config->tables) {
        return;
    }
    struct sim_clock *clock = &sim->clock;
    struct sim_table *t = sim->table = xcalloc(1, sizeof *t);
    t->sim = sim;
    t->watched = sim_chance(clock, 600);
    t->notify_max_us = sim_chance(clock, 500) ? 2000 : 300 * 1000;
    t->write_max_us = sim_chance(clock, 500) ? 30 * 1000 : 500 * 1000;
    t->alter_max_us = sim_chance(clock, 500) ? 2000 * 1000 : 20 * 1000 * 1000;
    list_init(&t->notifications);
    for (unsigned id = 0; id < FAKE_USERS; id++) {
        t->rows[id] = (struct sim_row){.group = sim_group_of(sim, fake_user_key(id)),
            .wishes = xcalloc(1, sizeof(struct row_wish)),
            .n = 1};
        if (row_kind_of(id) == ROW_PERMANENT || sim_chance(clock, 500)) {
            insert_user(t, &sim->db.content.table.users[id]);
        }
    }
    sim->history.has_table = true;
    sim->n_clients = 2;
    sim->mixed = false;
    sim->group_config.genesis_level = LEVEL_OF_GENESIS;
    sim->group_config.dirty_bytes_max = 1000000; /* at the end, refused rows are mended by writes */
    sim->group_config.table_batch_rows = (unsigned)sim_random(clock, 5);
    sim_schedule(clock, &t->writing, NULL, t->write_max_us, on_write);
    schedule_alter(t);
    sim_table_clients_start(t);
}

void sim_table_split(const struct sim_replica *parent, uint32_t child)
{
    struct sim_table *t = parent->node->sim->table;
    if (t == NULL) {
        return;
    }
    for (unsigned id = 0; id < FAKE_USERS; id++) {
        t->rows[id].group = sim_group_of(t->sim, fake_user_key(id));
    }
    t->rewound[child] = t->rewound[parent->index];
    t->lossy[child] = t->lossy[parent->index];
    t->doubtful[child] = t->doubtful[parent->index];
}

void sim_table_deinit(struct sim *sim)
{
    struct sim_table *t = sim->table;
    if (t == NULL) {
        return;
    }
    sim_cancel(&sim->clock, &t->writing);
    sim_cancel(&sim->clock, &t->altering);
    list_for_each (it, next, &t->notifications) {
        notification_free(list_entry(it, struct notification, link));
    }
    sim_table_clients_deinit(t);
    for (unsigned id = 0; id < FAKE_USERS; id++) {
        free(t->rows[id].wishes);
    }
    free(t);
    sim->table = NULL;
}

/* Without notifications, the cache cannot know what others did after its last flush of the row. */
static bool copy_may_differ(const struct sim_table *t, unsigned id)
{
    return !t->watched && t->rows[id].changed_by_others;
}

void sim_table_check_copies(struct sim_table *t)
{
    for (unsigned id = 0; id < FAKE_USERS; id++) {
        const struct sim_replica *s = sim_ready_leader(t->sim, t->rows[id].group);
        if (s == NULL || copy_may_differ(t, id) || !list_empty(&t->notifications) ||
            sim_watch_is_behind(s->node) || !sim_leader_is_informed(s)) {
            continue;
        }
        struct key_lookup k;
        key_lookup(&s->group->context, fake_user_key(id), VIEW_NEWEST, 0, &k);
        const struct state_entry *e = k.entry;
        if (k.state != KEY_NOT_LOADED && k.pending == NULL && !state_entry_dirty(e) &&
            !state_entry_needs_reload(e)) {
            struct fake_user copy = user_of_value(state_entry_value(e), state_entry_expires_at_ms(e));
            sim_table_check_copy(t, id, &copy);
        }
    }
}

bool sim_table_settled(struct sim *sim)
{
    const struct sim_table *t = sim->table;
    const struct fake_table *table = &sim->db.content.table;
    for (unsigned id = 0; t != NULL && id < FAKE_USERS; id++) {
        const struct sim_replica *leader = sim_ready_leader(sim, t->rows[id].group);
        if (leader == NULL || sim_watch_is_behind(leader->node) || t->rows[id].in_quarantine ||
            (table->users[id].columns[COLUMN_EXPIRES].chars[0] != '\0' && !copy_may_differ(t, id))) {
            return false;
        }
        const struct state *state = group_state(leader->group);
        if (maps_generation(state->maps) != t->mapped.generation || !list_empty(&state->reloads)) {
            return false;
        }
    }
    return t == NULL || (!mapping_needs_repair(t) && t->pending == 0 && list_empty(&t->notifications));
}

void sim_table_compare(struct sim *sim)
{
    struct sim_table *t = sim->table;
    if (t == NULL) {
        return;
    }
    for (unsigned id = 0; id < FAKE_USERS; id++) {
        if (!copy_may_differ(t, id)) {
            sim_table_read_back(t, id, sim_ready_leader(sim, t->rows[id].group));
        }
    }
    uint64_t end_us = sim->clock.now_us + READ_BACK_US;
    while (t->pending > 0 && sim->clock.now_us < end_us && sim_run_until(sim, sim->clock.heap[0]->at_us)) {
    }
    if (t->pending > 0) {
        sim_history_fail(&sim->history, "reads of mapped rows are not answered at the end");
    }
}
