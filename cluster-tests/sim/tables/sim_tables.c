#include "cluster-tests/sim/tables/sim_tables.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/tables/table_ages.h"
#include "cluster-tests/sim/tables/table_clients.h"
#include "cluster-tests/sim/tables/table_copies.h"
#include "cluster-tests/sim/tables/table_records.h"
#include "cluster-tests/sim/tables/table_schema.h"
#include "cluster-tests/sim/tables/table_trouble.h"
#include "cluster-tests/sim/tables/table_watch.h"
#include "cluster-tests/sim/tables/table_writers.h"
#include "cluster-tests/sim/workloads/sim_recover.h"
#include "flush/flush_error.h"
#include "node/group/group_private.h"
#include "node/redis_port/pending.h"
#include "proto/base/alloc.h"
#include "proto/log_entry.h"
#include "proto/pb.h"

enum {
    TICK_MAX_US = 20 * 1000,
    REFUSED_MAX_US = 2000 * 1000,
    REPAIR_PERMILLE = 30, /* in each tick */
    RETRIES_US = 3000 * 1000,
    ARRIVAL_US = 2500 * 1000,
    REFUSED_CHILD_US = 15 * 1000 * 1000,
};

struct sim_tables {
    struct sim *sim;
    struct fake_schema schema; /* the newest one; the database may have gone back to an older one */
    struct table_habits habits;
    struct table_oracle oracle;
    struct table_events events;
    struct table_calls calls;
    struct table_clients clients;
    struct table_writers writers;
    struct sim_event tick;
    unsigned changes[TABLE_CHANGES]; /* their weights */
    unsigned preload_permille, evict_permille, switch_permille;
    uint64_t refused_until_us[FAKE_ROWS];
    uint64_t refusals_us; /* when the database was last replaced, or deletes stopped waiting for a child */
    uint64_t deletes_arrive_us; /* those that have waited for the last child in the quarantine */
    uint64_t lost;              /* all that groups have ever counted */
    bool has_untried_rows;
    char unsettled[SIM_TRACE_BYTES];
};

/* ---- Migrations ---- */

static void trace_table(
    struct sim_tables *t, unsigned table, void (*put_sql)(const struct fake_schema *, unsigned, struct buf *))
{
    struct buf sql = {0};
    put_sql(&t->schema, table, &sql);
    sim_trace(t->sim, "schema: %s%s%s", sql.data, t->schema.tables[table].broken ? " -- broken" : "",
        t->schema.tables[table].unmapped ? " -- and wb.unmap" : "");
    buf_deinit(&sql);
}

/* wb.map refuses keys that are in wb.entry, so the operator deletes those. */
static void publish_schema(struct sim_tables *t)
{
    struct fake_content *content = &t->sim->db.content;
    for (size_t i = content->n_rows; i-- > 0;) {
        int row = fake_row_of_key(buf_bytes(&content->rows[i].key));
        if (row >= 0 && !fake_table_of(&t->schema, (unsigned)row)->unmapped) {
            fake_content_erase(content, buf_bytes(&content->rows[i].key));
        }
    }
    t->calls.reshaped = ++t->schema.generation;
    for (unsigned table = 0; table < FAKE_TABLES; table++) {
        t->sim->db.changes.switches +=
            content->schema.tables[table].max_age_ms != t->schema.tables[table].max_age_ms;
    }
    content->schema = t->schema;
    t->sim->result->mappings++;
    sim_trace(t->sim, "database: its mappings have generation %" PRIu64, t->schema.generation);
}

static void change_table(struct sim_tables *t, unsigned table, enum table_change change)
{
    struct fake_table *def = &t->schema.tables[table];
    bool redefines = change >= CHANGE_MEANING || def->unmapped;
    bool was_broken = def->broken;
    table_schema_change(&t->sim->clock, def, change);
    publish_schema(t);
    trace_table(t, table, fake_schema_map_sql);
    if (redefines) {
        t->calls.redefined[table] = t->schema.generation + def->unmapped;
        table_events_excuse_table(&t->events, table);
    }
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        struct oracle_row *r = &t->oracle.rows[row];
        if (fake_row_table(row) != table || !fake_row_is_possible(&t->schema, row)) {
            continue;
        }
        if (redefines) {
            r->unmodelled = true;
            oracle_doubt(&t->oracle, row, PART_ALL);
        } else if ((was_broken || def->broken) && r->copy == COPY_CERTAIN) {
            r->copy = COPY_AWAITS_CLEAN; /* a broken mapping cannot refresh its rows */
        }
    }
}

void sim_tables_migrate(struct sim *sim)
{
    struct sim_tables *t = sim->tables;
    if (t != NULL && t->schema.generation != 0 && fake_db_table_is_free(&sim->db)) {
        unsigned table = fake_row_table((unsigned)fake_row_of_key(sim_tables_draw_key(sim)));
        change_table(t, table, sim_pick(&sim->clock, t->changes, TABLE_CHANGES));
    }
}

static bool tables_can_be_mapped(const struct sim *sim)
{
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        if (sim->levels[g] < LEVEL_FOLLOWS) {
            return false;
        }
    }
    return fake_db_table_is_free(&sim->db);
}

/* The first table that is broken or unmapped; else FAKE_TABLES. */
static unsigned find_table_to_repair(const struct sim_tables *t)
{
    unsigned table = 0;
    while (table < FAKE_TABLES && !t->schema.tables[table].broken && !t->schema.tables[table].unmapped) {
        table++;
    }
    return table;
}

static bool schema_is_published(const struct sim_tables *t)
{
    return t->schema.generation != 0 && t->sim->db.content.schema.generation == t->schema.generation;
}

static void repair_schema(struct sim_tables *t)
{
    if (find_table_to_repair(t) < FAKE_TABLES) {
        change_table(t, find_table_to_repair(t), CHANGE_NOTHING);
    } else if (!schema_is_published(t)) {
        publish_schema(t);
    }
}

/* Switch a table between triggers and a maximum age. */
static void switch_table(struct sim_tables *t)
{
    struct sim *sim = t->sim;
    const unsigned table = (unsigned)sim_random(&sim->clock, FAKE_TABLES);
    const uint64_t reshaped = t->calls.reshaped;
    if (tables_can_be_mapped(sim) && schema_is_published(t) && find_table_to_repair(t) == FAKE_TABLES &&
        table_ages_redraw(sim, &t->schema, &t->schema.tables[table])) {
        change_table(t, table, CHANGE_NOTHING);
        t->calls.reshaped = reshaped;
        sim->result->age_switches++;
    }
}

/* ---- Other faults ---- */

struct bytes sim_tables_draw_key(struct sim *sim)
{
    const struct sim_tables *t = sim->tables;
    for (;;) {
        unsigned row = (unsigned)sim_random(&sim->clock, (uint64_t)t->habits.ids * FAKE_FAMILY);
        if (fake_row_is_possible(&t->schema, row) || fake_table_of(&t->schema, row)->kind == KIND_STREAM) {
            return fake_row_key(&t->schema, row);
        }
    }
}

void sim_tables_refuse_row(struct sim *sim)
{
    if (sim->tables != NULL) {
        struct bytes key = sim_tables_draw_key(sim);
        sim_trace(sim, "database: refuses %s for a while", key.data);
        sim->tables->refused_until_us[fake_row_of_key(key)] =
            sim->clock.now_us + sim_random(&sim->clock, REFUSED_MAX_US);
        table_trouble_begin(sim, REFUSED_MAX_US);
    }
}

void sim_tables_refuse_table(struct sim *sim, unsigned table, uint64_t duration_us)
{
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        if (fake_row_table(row) == table) {
            sim->tables->refused_until_us[row] = sim->clock.now_us + duration_us;
        }
    }
}

bool sim_tables_refused(struct sim *sim, const struct fake_write *w, struct fake_refusal *out)
{
    *out = (struct fake_refusal){FAKE_AT_STATEMENT, "P0001", "a trigger does not want it"};
    return sim->tables->refused_until_us[fake_row_of_key(w->key)] > sim->clock.now_us;
}

/* Evict the collections of some node, or let it load one, as a log entry Preload does before a hand-over. */
static void disturb_collections(struct sim_tables *t)
{
    struct sim *sim = t->sim;
    unsigned row = (unsigned)fake_row_of_key(sim_tables_draw_key(sim));
    struct sim_replica *s =
        &sim->nodes[sim_random(&sim->clock, sim->n_nodes)].replicas[oracle_group_of(&t->oracle, row)];
    if (!sim_replica_has_group(s) || s->node->process.paused || !s->held) {
        return;
    }
    struct group_context *g = &s->group->context;
    const struct map *map = maps_find_collection(g->state.maps, fake_row_owner_key(row));
    if (map == NULL || map->def->broken != NULL) {
        return;
    }
    if (sim_chance(&sim->clock, t->evict_permille)) {
        group_evict_collections(s->group, sim_random(&sim->clock, 1 + g->collections.bytes));
    } else if (sim_chance(&sim->clock, t->preload_permille) && !g->leader_ready && g->state.claimed) {
        group_wake(g);
        collection_loads_begin(&s->group->collection_loads, fake_row_owner_key(row));
        sim->result->preloads++;
    }
    sim_node_schedule_turn(s->node);
}

/* ---- What happens ---- */

static void on_view_changed(struct table_oracle *o, unsigned ids)
{
    table_calls_view_changed(&list_entry(o, struct sim_tables, oracle)->calls, ids);
}

void sim_tables_leader_ready(const struct sim_replica *s)
{
    struct sim_tables *t = s->node->sim->tables;
    if (t != NULL && !t->sim->faults_over) {
        table_events_check_leader(&t->events, s);
    }
}

void sim_tables_evaluated(const struct sim_node *n, const struct redis_pending *p)
{
    struct sim_tables *t = n->sim->tables;
    struct table_call *call = t != NULL ? table_calls_find(&t->calls, p) : NULL;
    if (call != NULL) {
        table_calls_evaluated(&t->calls, call, &n->replicas[p->group], &p->r, &p->d.request->reply);
    }
}

static void note_refusals(struct sim_tables *t, const Wblog__Quarantine *quarantine)
{
    for (Wblog__Fault **f = quarantine->faults; f < quarantine->faults + quarantine->n_faults; f++) {
        if (fake_row_of_key(pb_bytes((*f)->key)) >= 0) {
            sim_trace(t->sim, "%.*s: batch %" PRIu64 " refuses it: %s", (int)(*f)->key.len, (*f)->key.data,
                quarantine->batch, (*f)->sqlstate);
            oracle_row_refused(&t->oracle, (unsigned)fake_row_of_key(pb_bytes((*f)->key)), quarantine->batch);
            t->sim->result->rows_refused++;
            if (strcmp((*f)->sqlstate, SQLSTATE_UNTRIED) == 0) {
                t->has_untried_rows = true;
                t->sim->result->rows_untried++;
            }
        }
    }
}

void sim_tables_applying(const struct sim_replica *s, uint64_t index, struct bytes entry)
{
    struct sim_tables *t = s->node->sim->tables;
    struct arena arena;
    Wblog__Entry *decoded;
    arena_init(&arena);
    if (t != NULL && log_entry_decode(entry, &arena, &decoded) == STATUS_OK &&
        decoded->command_case == WBLOG__ENTRY__COMMAND_WRITES) {
        table_calls_logged(&t->calls, s->index, index, decoded);
    }
    arena_deinit(&arena);
}

/* Map a table again just after an increment has made one of its keys: the next flush would end that case. */
static void map_behind_increments(
    struct sim_tables *t, const Wblog__Writes *writes, const struct state *state)
{
    for (size_t i = 0; i < writes->n_writes; i++) {
        const struct bytes key = pb_bytes(writes->writes[i]->key);
        const struct state_entry *e = state_find(state, key);
        const int row = e != NULL && e->pinned && e->pin->counted ? fake_row_of_key(key) : -1;
        if (row >= 0 && fake_table_of(&t->schema, (unsigned)row)->unmapped && tables_can_be_mapped(t->sim)) {
            change_table(t, fake_row_table((unsigned)row), CHANGE_NOTHING);
        }
    }
}

void sim_tables_applied(const struct sim_replica *s, const Wblog__Entry *entry)
{
    struct sim *sim = s->node->sim;
    struct sim_tables *t = sim->tables;
    const struct state *state = group_state(s->group);
    if (t == NULL) {
        return;
    }
    if (entry->command_case == WBLOG__ENTRY__COMMAND_QUARANTINE) {
        note_refusals(t, entry->quarantine);
    }
    if (entry->command_case == WBLOG__ENTRY__COMMAND_FORGET && entry->forget->n_keys == 2 &&
        entry->forget->keys[1]->version == FORGET_ANY_VERSION) {
        unsigned row = (unsigned)fake_row_of_key(pb_bytes(entry->forget->keys[1]->key));
        sim_trace(sim, "%s: WB.FORGET", oracle_key(&t->oracle, row));
        t->oracle.rows[row].forgotten = true;
    }
    if (entry->command_case != WBLOG__ENTRY__COMMAND_WRITES || state->aside.n > 0) {
        table_events_note_delays(&t->events, state);
    }
    if (state->lost.rows > sim->history.groups[s->index].lost) {
        t->lost += state->lost.rows - sim->history.groups[s->index].lost;
        if (entry->command_case == WBLOG__ENTRY__COMMAND_QUARANTINE && t->refusals_us != 0) {
            t->refusals_us = sim->clock.now_us; /* a child that has waited behind it gets its attempts now */
        }
    }
    if (maps_have_sequence(state->maps) && state->id_marks.incarnation == 0) {
        sim_history_fail(
            &sim->history, "group %u maps ids of a sequence, but would not notice a failover", s->index);
    }
    table_records_check(&t->oracle, &t->events, entry, state);
    oracle_check_state(&t->oracle, s->index, state);
    if (entry->command_case == WBLOG__ENTRY__COMMAND_WRITES) {
        map_behind_increments(t, entry->writes, state);
    }
}

void sim_tables_committed(struct sim *sim, const struct fake_commit *commit)
{
    struct sim_tables *t = sim->tables;
    if (t == NULL) {
        return;
    }
    if (commit->tables->n > 0) {
        oracle_check_commit(&t->oracle, commit);
        table_events_check_commit(&t->events, commit);
    }
    /* wb.dropped ignores a record that it has. */
    for (const struct fake_record *r = commit->records; r < commit->records + commit->n_records; r++) {
        bool is_new = !sim->db.content.notes.has_record[r->id];
        sim->db.content.notes.has_record[r->id] = true;
        for (unsigned c = 0; c < FAKE_COLUMNS && r->row >= 0 && is_new && !t->oracle.has_returned; c++) {
            if (fake_table_of(&t->schema, (unsigned)r->row)->columns[c].role == ROLE_ADDS) {
                sim->db.content.notes.added[r->row] += r->sums[c];
            }
        }
    }
}

void sim_tables_fence_changed(struct sim *sim, uint32_t group)
{
    if (sim->tables != NULL) {
        sim->tables->oracle.has_fence[group] = true;
    }
}

void sim_tables_database_replaced(struct sim *sim, const struct fake_content *before)
{
    struct sim_tables *t = sim->tables;
    struct fake_changes *c = &sim->db.changes;
    if (t == NULL) {
        return;
    }
    c->last_ended = c->last_id =
        sim_between(&sim->clock, c->last_id / 2, c->last_id); /* ids are used again */
    t->refusals_us = sim->clock.now_us;
    oracle_database_replaced(&t->oracle, before);
    bool is_outdated = sim->db.content.schema.generation == 0;
    for (unsigned table = 0; table < FAKE_TABLES; table++) {
        is_outdated = is_outdated || sim->db.content.schema.generation < t->calls.redefined[table];
    }
    if (is_outdated && t->schema.generation != 0) {
        publish_schema(t); /* at once: a group that has not seen the newest mappings would go on with these */
    }
}

/* ---- Progress ---- */

void sim_tables_check_progress(struct sim *sim)
{
    struct sim_tables *t = sim->tables;
    const unsigned *forms = t != NULL ? t->clients.forms : NULL;
    if (t == NULL || forms[FORM_MULTI] + forms[FORM_SCRIPT] + forms[FORM_SLOW_SCRIPT] > 0) {
        return; /* transactions tie rows together */
    }
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        const struct fake_table *table = fake_table_of(&t->schema, row);
        const struct sim_replica *leader = sim_ready_leader(sim, oracle_group_of(&t->oracle, row));
        uint64_t since_us = oracle_pending_since_us(&t->oracle, row);
        if (table->link != LINK_NONE || fake_table_has_members(table) ||
            !fake_row_is_possible(&t->schema, row) || leader == NULL ||
            !sim_operators_settings_are_default(group_state(leader->group)) ||
            map_has_dependents(maps_find(group_state(leader->group)->maps, fake_row_owner_key(row))) ||
            t->oracle.rows[row].refused_index != 0 ||
            fake_db_key_is_locked(&sim->db, fake_row_owner_key(row))) {
            continue;
        }
        sim->result->rows_passed++;
        if (since_us > sim->fault_free_us && since_us < sim->clock.now_us - ARRIVAL_US) {
            sim_history_fail(&sim->history, "%s: it does not arrive while other rows are locked",
                oracle_key(&t->oracle, row));
        }
    }
}

static void note_refused_children(struct sim_tables *t)
{
    const struct fake_content *db = &t->sim->db.content;
    for (size_t i = 0; i < db->n_quarantine; i++) {
        const int row = fake_row_of_key(buf_bytes(&db->quarantine[i].key));
        if (row >= 0 && fake_table_of(&t->schema, (unsigned)row)->link != LINK_NONE) {
            t->deletes_arrive_us = t->sim->clock.now_us + ARRIVAL_US;
        }
    }
}

bool sim_tables_deletes_may_wait(const struct sim *sim)
{
    const struct sim_tables *t = sim->tables;
    return t != NULL && t->refusals_us != 0 && sim->clock.now_us < t->refusals_us + REFUSED_CHILD_US &&
           sim->clock.now_us < t->deletes_arrive_us;
}

/* ---- The end of the run ---- */

/* May @row stay in quarantine with @sqlstate? A constraint between rows passes their trouble on. */
static bool refusal_has_cause(const struct sim_tables *t, unsigned row, const char *sqlstate)
{
    const struct table_oracle *o = &t->oracle;
    bool is_between_rows = strcmp(sqlstate, SQLSTATE_ORPHAN) == 0 || strcmp(sqlstate, "23505") == 0 ||
                           strcmp(sqlstate, "WB005") == 0;
    if (strcmp(sqlstate, "P0001") == 0 || strcmp(sqlstate, SQLSTATE_MISSING) == 0 ||
        strcmp(sqlstate, SQLSTATE_UNTRIED) == 0) {
        return false;
    }
    for (unsigned other = 0; other < FAKE_ROWS; other++) {
        if ((other == row || is_between_rows) &&
            (o->rows[other].troubled || t->refused_until_us[other] != 0)) {
            return true;
        }
    }
    return !fake_row_is_possible(&t->schema, row) || (o->rows[row].rewound && t->lost > 0) ||
           (is_between_rows && sqlstate_concerns_another_row(sqlstate) &&
               (t->sim->has_skipped_waits || t->has_untried_rows || t->sim->history.travelled));
}

/* An operator drops the rows that PostgreSQL rightly refuses, when the others have had their retries. */
static void drop_refused_rows(struct sim_tables *t)
{
    const struct fake_db *db = &t->sim->db;
    for (size_t i = 0;
        i < db->content.n_quarantine && fake_db_clock_us(db) > t->sim->faults_over_us + RETRIES_US; i++) {
        const struct fake_quarantine_row *q = &db->content.quarantine[i];
        int row = fake_row_of_key(buf_bytes(&q->key));
        if (row >= 0 && refusal_has_cause(t, (unsigned)row, q->sqlstate) && sim_chance(&t->sim->clock, 100)) {
            if (db->content.tuples.all[row].expires_ms != 0) { /* or it would be refused again and again */
                t->sim->db.content.tuples.all[row].expires_ms = 0;
                t->oracle.rows[row].copy = COPY_AWAITS_FLUSH;
                oracle_doubt(&t->oracle, (unsigned)row, PART_ALL);
            }
            sim_operator_drop(t->sim, buf_bytes(&q->key));
        }
    }
}

static const char *judge_end_of_row(struct sim_tables *t, unsigned row)
{
    struct sim *sim = t->sim;
    const struct oracle_row *r = &t->oracle.rows[row];
    const struct fake_tuple *stored = &sim->db.content.tuples.all[row];
    const struct sim_replica *leader = sim_ready_leader(sim, oracle_group_of(&t->oracle, row));
    if (leader == NULL || (row % FAKE_FAMILY == 0 && !table_copies_check(&t->oracle, fake_row_id(row)))) {
        return "its leader still has work";
    }
    if (r->changed_us != 0 && r->changed_us >= table_ages_known_us(leader, row, sim->clock.now_us)) {
        return "its leader need not know of its change yet";
    }
    if (fake_tuple_is_live(stored) && stored->expires_ms != 0 && !(r->troubled && r->refused_index != 0) &&
        r->copy != COPY_AWAITS_FLUSH &&
        stored->expires_ms < sim->history.groups[leader->index].stamp_ms + 2 * t->habits.ttl_max_ms &&
        fake_tuple_is_visible(fake_table_of(&t->schema, row), stored)) {
        return "it has not expired";
    }
    return oracle_pending_since_us(&t->oracle, row) != UINT64_MAX ? "it has unflushed writes" : NULL;
}

const char *sim_tables_find_unsettled(struct sim *sim)
{
    struct sim_tables *t = sim->tables;
    if (t == NULL) {
        return NULL;
    }
    if (!schema_is_published(t) || find_table_to_repair(t) < FAKE_TABLES ||
        !table_clients_are_idle(&t->clients)) {
        return "a client of the tables or a migration still waits";
    }
    for (size_t i = 0; i < sim->db.content.n_quarantine; i++) {
        const struct fake_quarantine_row *q = &sim->db.content.quarantine[i];
        int row = fake_row_of_key(buf_bytes(&q->key));

        if (row >= 0) {
            snprintf(t->unsettled, sizeof t->unsettled, "%s: it is in quarantine (%s) without a cause",
                oracle_key(&t->oracle, (unsigned)row), q->sqlstate);
            return t->unsettled;
        }
    }
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        const char *wrong = fake_row_is_possible(&t->schema, row) ? judge_end_of_row(t, row) : NULL;
        if (wrong != NULL) {
            snprintf(t->unsettled, sizeof t->unsettled, "%s: %s", oracle_key(&t->oracle, row), wrong);
            return t->unsettled;
        }
    }
    return NULL;
}

void sim_tables_compare(struct sim *sim)
{
    struct sim_tables *t = sim->tables;
    if (t == NULL) {
        return;
    }
    const struct table_oracle *o = &t->oracle;
    uint64_t missing = table_events_count_missing(&t->events);
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        if (row % FAKE_MEMBERS == 0 && fake_row_is_possible(&t->schema, row)) {
            table_clients_read(&t->clients, row);
        }
        if (sim->db.content.notes.added[row] > o->rows[row].added && !o->rows[row].unmodelled) {
            sim_history_fail(
                &sim->history, "%s: its row and wb.dropped have got an increment twice", oracle_key(o, row));
        }
    }
    if (o->n_damaged + missing > t->lost) {
        sim_history_fail(&sim->history,
            "%s; %" PRIu64 " rows and %" PRIu64 " events are wrong or missing, but %" PRIu64 " count as lost",
            o->n_damaged > 0 ? o->first_damage : "an event is missing", o->n_damaged, missing, t->lost);
    }
    sim->result->rows_damaged += o->n_damaged + missing;
    sim->result->whole_after_rewind += sim->history.travelled && t->lost == 0;
}

/* ---- The run ---- */

static void on_tables_tick(struct sim_event *event)
{
    struct sim_tables *t = list_entry(event, struct sim_tables, tick);
    struct sim *sim = t->sim;
    if (sim->recover != NULL && sim->recover->begun) {
        return;
    }
    note_refused_children(t);
    if (tables_can_be_mapped(sim) &&
        (t->schema.generation == 0 || sim->fault_free || sim_chance(&sim->clock, REPAIR_PERMILLE))) {
        repair_schema(t);
    }
    if (sim->faults_over) {
        drop_refused_rows(t);
    } else {
        disturb_collections(t);
    }
    if (t->switch_permille != 0 && !sim->faults_over && !sim->fault_free &&
        sim_chance(&sim->clock, t->switch_permille)) {
        switch_table(t);
    }
    for (unsigned id = 0; id < FAKE_IDS; id++) {
        table_copies_check(&t->oracle, id);
    }
    sim_schedule(&sim->clock, event, NULL, sim_random(&sim->clock, TICK_MAX_US), on_tables_tick);
}

/* A real cluster merges its oldest records after half an hour. Replaced as in sim_defects.c. */
static uint32_t records_max = STATE_FLUSHED_MAX;
__typeof__(state_flushed_max) __wrap_state_flushed_max;
uint32_t __wrap_state_flushed_max(void)
{
    return records_max;
}

/* Likewise, a real row joins its additions only after hundreds of failed flushes. */
static uint32_t unstored_max = STATE_UNSTORED_MAX;
__typeof__(state_unstored_max) __wrap_state_unstored_max;
uint32_t __wrap_state_unstored_max(void)
{
    return unstored_max;
}

static void configure_for_tables(struct sim *sim)
{
    struct sim_clock *clock = &sim->clock;
    struct group_config *config = &sim->group_config;
    sim->history.has_table = true;
    sim->n_clients = (unsigned)sim_between(clock, 1, 2); /* the first one only reads */
    config->genesis_level = !sim->mixed && sim_chance(clock, 800) ? level_max() : config->genesis_level;
    config->dirty_bytes_max = sim_chance(clock, 100) ? 8000 : 1000000;
    config->table_batch_rows = 3 * (unsigned)sim_random(clock, 5);
    config->flush.batch_rows *= 4; /* events are not coalesced */
    config->flush.batch_bytes += 1000;
    config->collection_page_rows = (unsigned)sim_between(clock, 1, FAKE_MEMBERS + 1);
    config->collection_flat_bytes = sim_chance(clock, 700) ? (unsigned)sim_between(clock, 1, 40) : 0;
    for (unsigned k = 0; k < FREE_KEYS; k++) {
        struct sim_key *key = &sim->history.keys[sim->history.n_keys++];
        *key = (struct sim_key){.is_free = true};
        snprintf(key->name, sizeof key->name, FREE_KEY_FORMAT, k);
        key->group = sim_group_of(sim, bytes_from_text(key->name));
    }
}

void sim_tables_start(struct sim *sim)
{
    if (!sim->config->tables) {
        return;
    }
    struct sim_clock *clock = &sim->clock;
    struct sim_tables *t = sim->tables = xcalloc(1, sizeof *t);
    t->sim = t->events.sim = sim;
    t->schema = table_schema_draw(clock);
    table_ages_start(sim, &t->schema);
    sim->db.content.schema = t->schema;
    t->habits = table_habits_draw(clock);
    for (unsigned change = 0; change < TABLE_CHANGES; change++) {
        t->changes[change] = change == CHANGE_NOTHING ? 1 : sim_weight(clock, 1);
    }
    t->preload_permille = sim_chance(clock, 600) ? (unsigned)sim_random(clock, 400) : 0;
    t->evict_permille = sim_chance(clock, 600) ? (unsigned)sim_random(clock, 300) : 0;
    if (sim->config->max_age && sim->config->watch && sim_chance(clock, 500)) {
        t->switch_permille = (unsigned)sim_between(clock, 10, 100);
    }
    for (unsigned table = 0; table < FAKE_TABLES; table++) {
        if (t->schema.tables[table].kind != KIND_NONE) {
            trace_table(t, table, fake_schema_table_sql);
            trace_table(t, table, fake_schema_map_sql);
        }
    }
    configure_for_tables(sim);
    table_trouble_start(sim);
    if (sim->group_config.genesis_level == level_max()) {
        publish_schema(t);
    }
    table_writers_fill(sim, &t->schema, &t->habits);
    oracle_init(&t->oracle, sim, &t->schema);
    t->oracle.view_changed = on_view_changed;
    table_calls_init(&t->calls, &t->oracle, &t->events);
    table_clients_start(&t->clients, &t->calls, &t->habits);
    table_writers_start(&t->writers, &t->oracle, &t->habits);
    if (!sim_retains_all(sim) && sim_chance(clock, 300)) {
        records_max = (uint32_t)sim_between(clock, 8, 64);
    }
    if (sim_chance(clock, 300)) {
        unstored_max = (uint32_t)sim_between(clock, 2, 4);
    }
    sim_schedule(clock, &t->tick, NULL, TICK_MAX_US, on_tables_tick);
}

void sim_tables_deinit(struct sim *sim)
{
    struct sim_tables *t = sim->tables;
    if (t != NULL) {
        sim_cancel(&sim->clock, &t->tick);
        sim_cancel(&sim->clock, &t->clients.think);
        sim_cancel(&sim->clock, &t->writers.step);
        table_calls_deinit(&t->calls);
        oracle_deinit(&t->oracle);
        table_trouble_deinit();
        free(t);
        sim->tables = NULL;
        records_max = STATE_FLUSHED_MAX;
        unstored_max = STATE_UNSTORED_MAX;
    }
}
