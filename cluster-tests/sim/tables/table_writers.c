#include "cluster-tests/sim/tables/table_writers.h"

#include <inttypes.h>

#include "cluster-tests/sim/tables/table_watch.h"

enum { SHORT_US = 100 * 1000, LONG_US = 3000 * 1000, LAPSE_PERMILLE = 3, SIGN_UP_EVERY_US = 1500 * 1000 };

static struct fake_tuple draw_tuple(
    struct sim_clock *clock, const struct table_habits *habits, const struct fake_table *t)
{
    struct fake_tuple tuple = fake_tuple_of_defaults(t);
    tuple.old = true;
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        if (t->columns[c].role != ROLE_UNMAPPED && t->columns[c].role != ROLE_NONNEGATIVE &&
            sim_chance(clock, 900)) {
            tuple.cells[c] = table_value_draw(clock, habits, t, c);
        }
    }
    return tuple;
}

static void store_if_valid(
    struct sim *sim, const struct fake_schema *schema, unsigned row, const struct fake_tuple *tuple)
{
    if (fake_rows_check(&sim->db.content.tuples, schema, row, tuple).sqlstate == NULL) {
        sim->db.content.tuples.all[row] = *tuple;
    }
}

void table_writers_fill(struct sim *sim, const struct fake_schema *schema, const struct table_habits *habits)
{
    unsigned ids = sim->db.content.sequence.next = schema->has_sequence ? 1 : FAKE_IDS;
    for (unsigned table = 0; table < FAKE_TABLES; table++) {
        for (unsigned i = 0; i < ids * FAKE_MEMBERS; i++) {
            unsigned row = fake_row_of(i / FAKE_MEMBERS, table, i % FAKE_MEMBERS);
            if (fake_row_is_possible(schema, row) && sim_chance(&sim->clock, table == 0 ? 850 : 600)) {
                struct fake_tuple tuple = draw_tuple(&sim->clock, habits, &schema->tables[table]);
                tuple.hidden = schema->tables[table].hides && tuple.cells[0] % 3 == 0;
                store_if_valid(sim, schema, row, &tuple);
                sim_trace(sim, "%s: it begins as %s", fake_row_key(schema, row).data,
                    fake_tuple_describe(&sim->db.content.tuples.all[row]).chars);
            }
        }
    }
}

/* ---- Statements ---- */

static void change_row(struct table_writers *w, unsigned row, enum writer_act act)
{
    struct sim *sim = w->oracle->sim;
    const struct fake_schema *schema = w->oracle->schema;
    const struct fake_table *t = fake_table_of(schema, row);
    struct fake_tuple tuple = sim->db.content.tuples.all[row];
    unsigned column = (unsigned)sim_random(&sim->clock, FAKE_COLUMNS);
    while (column > 0 && t->columns[column].role == ROLE_UNMAPPED) {
        column--;
    }
    if (tuple.exists == (act == WRITER_INSERT)) {
        return;
    }
    if (act == WRITER_DELETE) {
        struct fake_rows rows = sim->db.content.tuples;
        if (fake_rows_remove(&rows, schema, row, (bool[FAKE_ROWS]){false}).sqlstate == NULL) {
            sim->db.content.tuples = rows;
        }
        return;
    }
    if (act == WRITER_INSERT) {
        tuple = draw_tuple(&sim->clock, w->habits, t);
    } else if (act == WRITER_UPDATE) {
        tuple.cells[column] = table_value_draw(&sim->clock, w->habits, t, column);
    } else if (act == WRITER_INCREMENT && fake_role_counts(t->columns[column].role)) {
        tuple.cells[column] = (tuple.cells[column] != FAKE_NULL ? tuple.cells[column] : 0) + 100000;
    } else if (act == WRITER_HIDE_OR_SHOW) {
        tuple.hidden = t->hides && !tuple.hidden;
    } else if (act == WRITER_EXPIRE && t->expires &&
               sim->history.groups[oracle_group_of(w->oracle, row)].stamp_ms != 0) {
        tuple.expires_ms = sim->history.groups[oracle_group_of(w->oracle, row)].stamp_ms +
                           sim_between(&sim->clock, 1, 2 * w->habits->ttl_max_ms);
    }
    store_if_valid(sim, schema, row, &tuple);
}

/* Run one statement in the transaction @i, and let the triggers record it. */
static void run_statement(
    struct table_writers *w, unsigned i, unsigned row, enum writer_act act, bool whole_table)
{
    struct sim *sim = w->oracle->sim;
    const struct fake_schema *schema = w->oracle->schema;
    const struct fake_rows before = sim->db.content.tuples;
    if (act == WRITER_ELSEWHERE) {
        struct bytes key = bytes_from_text(sim->history.keys[row % sim->n_keys].name);
        fake_changes_add(&sim->db.changes, i, 0, whole_table ? bytes_of(NULL, 0) : key);
        return;
    }
    change_row(w, row, act);
    for (row = 0; row < FAKE_ROWS; row++) {
        const struct fake_tuple *now = &sim->db.content.tuples.all[row];
        if (fake_row_is_possible(schema, row) && fake_tuples_differ(&before.all[row], now) != 0) {
            sim_trace(sim, "%s: SQL makes it %s", oracle_key(w->oracle, row), fake_tuple_describe(now).chars);
            sim->result->foreign_writes++;
            if (fake_table_of(&sim->db.content.schema, row)->max_age_ms == 0) {
                fake_changes_add(&sim->db.changes, i, fake_row_table(row) + 1,
                    whole_table ? bytes_of(NULL, 0) : fake_row_key(schema, row));
            }
        }
    }
    oracle_others_wrote(w->oracle, &before);
}

static unsigned draw_row(struct table_writers *w)
{
    struct sim *sim = w->oracle->sim;
    unsigned next = sim->db.content.sequence.next, row;
    do {
        row = (unsigned)sim_random(&sim->clock, (uint64_t)(w->ids < next ? w->ids : next) * FAKE_FAMILY);
    } while (!fake_row_is_possible(w->oracle->schema, row) || row % FAKE_MEMBERS >= w->habits->members);
    return row;
}

/* Insert or remove a row that a command is about to insert. */
static void race_with_insert(struct table_writers *w, unsigned i)
{
    struct sim *sim = w->oracle->sim;
    const int row = oracle_find_pending_insert(w->oracle);
    if (row < 0 || fake_row_id((unsigned)row) >= sim->db.content.sequence.next) {
        return;
    }
    enum writer_act act = WRITER_INSERT;
    if (sim->db.content.tuples.all[row].exists) {
        act = sim_chance(&sim->clock, 700) ? WRITER_DELETE : WRITER_HIDE_OR_SHOW;
    }
    run_statement(w, i, (unsigned)row, act, false);
}

/* ---- Transactions ---- */

static void end_transaction(struct table_writers *w, unsigned i)
{
    struct sim *sim = w->oracle->sim;
    struct fake_changes *c = &sim->db.changes;
    struct fake_sequence *sequence = &sim->db.content.sequence;
    bool bulk = sim_chance(&sim->clock, w->bulk_permille),
         whole_tables = bulk && sim_chance(&sim->clock, 700);
    uint64_t statements = sim_random(&sim->clock, bulk && !whole_tables ? 2 * WATCH_ROWS_MAX : 3);
    if (statements > 0 && c->epoch != 0 && !c->running[i].records) {
        sim->result->unleased_commits++;
    }
    for (; statements > 0; statements--) {
        unsigned row = draw_row(w);
        run_statement(w, i, row, sim_pick(&sim->clock, w->acts, WRITER_ACTS), whole_tables);
    }
    if (sequence->next < FAKE_IDS &&
        (sim_random(&sim->clock, SIGN_UP_EVERY_US) < w->step_max_us || sequence->next <= w->highest_id)) {
        w->highest_id = sequence->next > w->highest_id ? sequence->next : w->highest_id;
        sim_trace(sim, "p:{%u}: the sequence gives its id out", sequence->next);
        /* If the cache has made the row ahead of the sequence, the insert fails, and it gets no new owner. */
        const bool is_taken = sim->db.content.tuples.all[fake_row_of(sequence->next, 0, 0)].exists;
        sequence->owners[sequence->next] = is_taken ? UINT32_MAX : ++w->owners;
        run_statement(w, i, fake_row_of(sequence->next++, 0, 0), WRITER_INSERT, false);
    }
    if (w->races && sim_chance(&sim->clock, 500)) {
        race_with_insert(w, i);
    }
    fake_changes_end(c, i);
}

static void on_writers_step(struct sim_event *event)
{
    struct table_writers *w = list_entry(event, struct table_writers, step);
    struct sim *sim = w->oracle->sim;
    struct sim_clock *clock = &sim->clock;
    struct fake_changes *c = &sim->db.changes;
    if (sim->faults_over) {
        return;
    }
    bool acts = sim_act_begins(sim, ACT_SQL);
    sim_schedule(clock, event, NULL, sim_between(clock, 100, w->step_max_us), on_writers_step);
    if (!acts || !fake_db_table_is_free(&sim->db)) {
        return;
    }
    if (c->n_running + 1 < FAKE_XACTS_MAX) { /* one is left for cascades */
        uint64_t most_us = sim_chance(clock, 50) ? LONG_US : sim_chance(clock, 500) ? SHORT_US : 1;
        fake_changes_begin(c, clock->now_us + sim_random(clock, most_us));
    }
    for (unsigned i = c->n_running; i-- > 0;) {
        if (c->running[i].due_us <= clock->now_us) {
            end_transaction(w, i);
        }
    }
    if (c->epoch != 0 && sim_chance(clock, w->trim_permille)) {
        sim_trace(sim, "record: trimmed below %" PRIu64, c->trim_next);
        fake_changes_trim(c);
    }
    if (c->leased && !sim->fault_free && sim_chance(clock, LAPSE_PERMILLE)) {
        sim_trace(sim, "record: the lease lapses");
        fake_changes_lapse(c);
    }
}

void table_writers_start(
    struct table_writers *w, struct table_oracle *oracle, const struct table_habits *habits)
{
    static const unsigned usual[WRITER_ACTS] = {4, 6, 3, 2, 1, 1, 4};
    struct sim_clock *clock = &oracle->sim->clock;
    bool writes = sim_chance(clock, 600);
    *w = (struct table_writers){.oracle = oracle, .habits = habits};
    for (unsigned act = 0; act < WRITER_ACTS && writes; act++) {
        w->acts[act] = sim_weight(clock, usual[act]);
    }
    w->acts[WRITER_ELSEWHERE]++;
    w->ids = (unsigned)sim_between(clock, 1, habits->ids);
    w->step_max_us = sim_chance(clock, 400) ? 40 * 1000 : 300 * 1000;
    w->trim_permille = sim_chance(clock, 500) ? 10 : 200;
    w->bulk_permille = sim_chance(clock, 500) ? 10 : 150;
    w->races = sim_chance(clock, 150);
    sim_schedule(clock, &w->step, NULL, w->step_max_us, on_writers_step);
}
