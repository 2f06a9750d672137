/* Checks the promise of node/group/database/change_watch.h, and has the planted defects of the watch. */
#include <inttypes.h>

#include "cluster-tests/sim/workloads/sim_watch.h"
#include "node/group/group_private.h"

enum { LATE_MAX_US = 1000 * 1000 }; /* without faults, but with bulk transactions and slow sweeps */

/* ---- Copies ---- */

/* The virtual time up to which @n claims to know all commits. Its lag begins with its first answer, which
 * tells it of the triggers; it claims nothing until the lag has moved on from there. */
static uint64_t known_until_us(const struct sim_node *n)
{
    uint64_t first_ms = n->sim->watch->nodes[n->index].first_ms, now_ms = sim_node_now_ms(n);
    uint64_t known_ms = now_ms - change_watch_lag_ms(&n->host.watch, now_ms);
    if (n->host.siblings.watch_rests) { /* the reported lag is then that for requests, which wait */
        known_ms = n->host.watch.known_ms;
    }
    bool claims = first_ms != 0 && n->host.watch.known_ms != 0 && known_ms > first_ms;
    return claims ? (known_ms - n->boot_offset_ms) * 1000 : 0;
}

bool sim_watch_is_behind(const struct sim_node *n)
{
    return n->sim->watch != NULL && known_until_us(n) <= n->sim->watch->changed_us;
}

/* When the last version of @row that equals @copy was outdated. 0: the row has never been like that. */
static uint64_t copy_outdated_us(const struct watched_row *row, const struct map *map, struct fake_user copy)
{
    struct fake_table table = {.catalog.maps_extra = fake_column_field(map, COLUMN_EXTRA) != NULL};
    for (size_t i = row->n; i > 0; i--) {
        table.users[0] = row->versions[i - 1].user;
        if (fake_table_has(&table, 0, &copy)) {
            return row->versions[i - 1].outdated_us;
        }
    }
    return 0;
}

/* The same for the columns of the dirty copy @e that no unflushed write has set. UINT64_MAX also if the row
 * has never been like that: PostgreSQL converts what it stores. */
static uint64_t dirty_outdated_us(
    const struct watched_row *row, const struct map *map, const struct state_entry *e)
{
    static const enum fake_column columns[] = {
        COLUMN_NAME, COLUMN_CITY, COLUMN_NOTE, COLUMN_EXTRA, COLUMN_BORN};
    struct fake_user copy = user_of_value(state_entry_value(e), 0);
    uint64_t ours = state_entry_row(e)->changed | state_entry_row(e)->batched, earliest_us = UINT64_MAX;
    for (size_t c = 0; c < sizeof columns / sizeof *columns; c++) {
        const struct map_field *field = fake_column_field(map, columns[c]);
        size_t i = field != NULL && (ours & field->bit) == 0 ? row->n : 0;
        while (i > 0 &&
               !fake_text_equal(row->versions[i - 1].user.columns[columns[c]], copy.columns[columns[c]])) {
            i--;
        }
        if (i > 0 && row->versions[i - 1].outdated_us < earliest_us) {
            earliest_us = row->versions[i - 1].outdated_us;
        }
    }
    return earliest_us;
}

static void check_copy(const struct sim_replica *s, unsigned id)
{
    struct sim *sim = s->node->sim;
    struct watched_row *row = &sim->watch->rows[id];
    const struct map *map = maps_find(group_state(s->group)->maps, fake_user_key(id));
    struct key_lookup k;
    key_lookup(&s->group->context, fake_user_key(id), VIEW_NEWEST, 0, &k);
    if (map == NULL || k.entry == NULL) {
        return;
    }
    if (map->def->broken != NULL) {
        row->broken_us = sim->clock.now_us;
    }
    bool dirty = state_entry_dirty(k.entry);
    if (s->node->host.siblings.watch_rests) {
        sim->result->copies_at_rest++;
    }
    if (k.state == KEY_NOT_LOADED || k.pending != NULL || state_entry_needs_reload(k.entry) ||
        (dirty && (k.state != KEY_PRESENT || row_kind_of(id) != ROW_PERMANENT))) {
        return;
    }
    struct fake_user copy = user_of_value(state_entry_value(k.entry), state_entry_expires_at_ms(k.entry));
    uint64_t outdated_us = dirty ? dirty_outdated_us(row, map, k.entry) : copy_outdated_us(row, map, copy);
    uint64_t known_us = known_until_us(s->node);
    if (outdated_us >= known_us) {
        sim->result->copies_within_lag += outdated_us != UINT64_MAX;
    } else if (!dirty || outdated_us > row->broken_us) { /* a broken mapping cannot refresh its rows */
        sim_table_trace_row(sim->table, "the cache has", id, &copy);
        sim_table_trace_row(sim->table, "the database has", id, &sim->db.content.table.users[id]);
        sim_history_fail(&sim->history,
            "user:%u: the copy of node %u lacks a commit at %" PRIu64 " us, but its lag begins at %" PRIu64
            " us",
            id, s->node->index, outdated_us, known_us);
    }
}

void sim_watch_check_copies(struct sim_node *n)
{
    struct sim *sim = n->sim;
    if (sim->watch == NULL) {
        return;
    }
    if (change_watch_lag_ms(&n->host.watch, sim_node_now_ms(n)) <= WATCH_PROMISE_MS) {
        sim->watch->nodes[n->index].on_time_us = sim->clock.now_us;
    }
    for (unsigned id = 0; id < FAKE_USERS; id++) {
        const struct sim_replica *s = &n->replicas[sim->table->rows[id].group];
        if (s->ready_term != 0 && sim_replica_has_group(s)) {
            check_copy(s, id);
        }
    }
}

void sim_watch_check_lags(struct sim *sim)
{
    for (unsigned i = 0; sim->watch != NULL && i < sim->n_nodes; i++) {
        const struct sim_node *n = &sim->nodes[i];
        if (sim_node_runs(n) && change_watch_lag_ms(&n->host.watch, sim_node_now_ms(n)) > WATCH_PROMISE_MS &&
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
