#include "cluster-tests/sim/tables/table_trouble.h"

#include "cluster-tests/sim/tables/sim_tables.h"
#include "node/group/database/flush_due.h"
#include "node/group/dirty_budget.h"
#include "node/state/rows/state_rows.h"

enum {
    BEGIN_PERMILLE = 500,
    SHARES = 17, /* sizing.md: a table leaves one in so many parts of the budget to the others */
};

static struct sim *troubled; /* for the wrappers, which work as in sim_defects.c; NULL in other runs */

void table_trouble_start(struct sim *sim)
{
    if (!sim->config->bad_table) {
        return;
    }
    troubled = sim;
    sim->db.gives_up = true;
    if (!sim->config->names_faults && !sim->config->lean) {
        sim->fault_weights[FAULT_REFUSAL] += 20 * SIM_WEIGHT_UNIT;
        sim->fault_weights[FAULT_CALM] += 3 * SIM_WEIGHT_UNIT;
    }
    if (!sim->config->large && sim_chance(&sim->clock, 600)) {
        sim->group_config.dirty_entries_max = sim_between(&sim->clock, SHARES, 2 * SHARES);
    }
}

void table_trouble_deinit(void)
{
    troubled = NULL;
}

void table_trouble_begin(struct sim *sim, uint64_t duration_us)
{
    if (troubled == NULL || !sim_chance(&sim->clock, BEGIN_PERMILLE)) {
        return;
    }
    struct bytes key = sim_tables_draw_key(sim);
    sim_trace(sim, "database: refuses all rows of the table of %s for a while", key.data);
    sim_tables_refuse_table(sim, fake_row_table((unsigned)fake_row_of_key(key)), duration_us);
    sim->result->tables_refusing++;
}

/* The only table with dirty keys, by a walk over them; STATE_TABLES if there is none, or if there are
 * several. */
static uint32_t find_only_dirty_table(const struct state *s)
{
    bool is_dirty[STATE_TABLES] = {false};
    list_for_each (it, next, &s->flush.queue) {
        is_dirty[state_entry_table(state_queue_entry(it))] = true;
    }
    list_for_each (batch, next_batch, &s->flush.batches) {
        list_for_each (it, next, &list_entry(batch, struct state_batch, link)->places) {
            is_dirty[state_entry_table(state_batch_entry(it))] = true;
        }
    }
    list_for_each (it, next, &s->quarantine.rows) {
        is_dirty[state_entry_table(list_entry(it, struct state_quarantine, link)->entry)] = true;
    }
    list_for_each (it, next, &s->aside.all) {
        is_dirty[state_entry_table(list_entry(it, struct state_aside, link)->pin->entry)] = true;
    }
    uint32_t only = STATE_TABLES;
    for (uint32_t table = 0; table < STATE_TABLES; table++) {
        if (is_dirty[table] && only != STATE_TABLES) {
            return STATE_TABLES;
        }
        only = is_dirty[table] ? table : only;
    }
    return only;
}

__typeof__(dirty_budget_has_room) __real_dirty_budget_has_room, __wrap_dirty_budget_has_room;
bool __wrap_dirty_budget_has_room(
    const struct group_context *g, uint32_t table, uint64_t bytes, uint64_t entries)
{
    const bool is_full = group_over_budget(g, bytes, entries);
    const bool has_room = sim_defect_is_on(SIM_BUDGET_UNSHARED)
                              ? !is_full
                              : __real_dirty_budget_has_room(g, table, bytes, entries);
    const bool is_small =
        bytes <= g->config.dirty_bytes_max / SHARES && entries <= g->config.dirty_entries_max / SHARES;
    if (troubled == NULL || !is_small || g->overlay.bytes > 0) {
        return has_room;
    }
    const uint32_t filler = find_only_dirty_table(&g->state);
    if (filler != table && filler != STATE_TABLES && !has_room) {
        sim_history_fail(&troubled->history,
            "group %u: table %u has no room, because table %u fills the budget", g->config.group, table,
            filler);
    }
    if (filler == table && !has_room && !is_full) {
        troubled->result->shares_used_up++;
    }
    return has_room;
}

__typeof__(flush_due_count) __real_flush_due_count, __wrap_flush_due_count;
void __wrap_flush_due_count(struct flush_due *d, uint64_t urgent_index, struct flush_view *view)
{
    const struct state_refused *quarantine = &d->context->state.quarantine;
    __real_flush_due_count(d, urgent_index, view);
    if (sim_defect_is_on(SIM_REFUSALS_HOLD_UP) && quarantine->n > quarantine->of_table[STATE_TABLE_ENTRY]) {
        view->rows_due = 0;
    }
}
