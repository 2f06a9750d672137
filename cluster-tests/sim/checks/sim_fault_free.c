/* Periods without faults, in which clients go on writing. At their end the flush must have caught up, and the
 * database must say that it is fresh. In runs with mapped tables, rows may stay locked throughout: then the
 * others must have arrived. */
#include "cluster-tests/sim/tables/sim_tables.h"
#include "cluster-tests/sim/tables/table_trouble.h"
#include "cluster-tests/sim/tables/table_watch.h"
#include "cluster-tests/sim/workloads/sim_scale.h"

enum {
    PERIOD_US = 8000 * 1000,
    /* For a batch that waits for the previous one in a cluster that has just recovered. */
    AGE_SLACK_MS = 1500,
    NEW_GROUP_US = 3000 * 1000, /* for a group that has split off to elect its first leader, and to flush */
    REST_MS = 5000,             /* a group that shares its connection sends fewer heartbeats */
};

/* The time since the first entry after @index has applied. Unlike the group's own time, this does not jump
 * when the leader hears of a clock that was set. UINT64_MAX: not known. */
static uint64_t age_after_index_ms(const struct sim *sim, uint32_t group, uint64_t index)
{
    const struct sim_group_history *log = &sim->history.groups[group];
    const uint64_t applied_us = index + 1 < log->n ? log->points[index + 1].applied_us : 0;
    return applied_us != 0 ? (sim->clock.now_us - applied_us) / 1000 : UINT64_MAX;
}

static void check_group_is_fresh(struct sim *sim, uint32_t group)
{
    struct sim_replica *leader = sim_ready_leader(sim, group);
    const struct fake_fence *fence = &sim->db.content.fences[group];
    struct group_info info;
    if (leader == NULL) {
        sim_history_fail(&sim->history, "group %u has no leader after a time without faults", group);
        return;
    }
    if (!sim_operators_settings_are_default(group_state(leader->group))) {
        return; /* an operator's request arrived late */
    }
    if (sim_tables_deletes_may_wait(sim)) {
        return;
    }
    group_info(leader->group, sim_node_now_ms(leader->node), &info);
    const struct flush_settings *flush = &sim->group_config.flush;
    uint64_t flush_age_ms = flush->age_max_ms > flush->age_ms ? flush->age_max_ms : flush->age_ms;
    if (info.oldest_dirty_ms > flush_age_ms + AGE_SLACK_MS &&
        age_after_index_ms(sim, group, info.flushed_index) > flush_age_ms + AGE_SLACK_MS) {
        sim_history_fail(&sim->history,
            "group %u: after a time without faults the oldest write that the database does not have is of "
            "%llu ms "
            "ago (flush %s: %s)",
            group, (unsigned long long)info.oldest_dirty_ms, info.flush_state, info.flush_error);
    }
    uint64_t age_ms = (uint64_t)(fake_db_clock_us(&sim->db) - fence->fresh_as_of_us) / 1000;
    uint64_t most_ms = flush_age_ms + 2 * flush->note_ms + REST_MS + AGE_SLACK_MS;
    if (fence->recovering || age_ms > most_ms) {
        sim_history_fail(&sim->history,
            "group %u: after a time without faults the database says that it is fresh as of %llu ms ago, %s",
            group, (unsigned long long)age_ms, fence->recovering ? "and recovering" : "and well");
    }
}

/* Check that no key is left in quarantine whose rows the database accepts: each must be retried, however
 * many there are. */
static void check_quarantine(struct sim *sim)
{
    for (unsigned k = 0; k < sim->n_keys; k++) {
        const struct sim_key *key = &sim->history.keys[k];
        struct sim_replica *leader = sim_ready_leader(sim, key->group);
        if (key->quarantined && sim->rules[k].until_us <= sim->fault_free_us && leader != NULL &&
            sim_operators_settings_are_default(group_state(leader->group))) {
            sim_history_fail(&sim->history,
                "%s is still in quarantine after a time without faults, in which the database would have "
                "accepted it",
                key->name);
        }
    }
}

static void on_fair_end(struct sim_event *event)
{
    struct sim *sim = list_entry(event, struct sim, fault_free_end);
    sim->fault_free = false;
    if (sim_members_majority_is_lost(sim)) {
        sim->faults_left = 0;
        return;
    }
    sim_roster_check_all_vote(sim);
    table_watch_check_lags(sim);
    if (sim->db.n_locked_keys > 0) {
        sim_tables_check_progress(sim);
        fake_db_lock_rows(&sim->db, false);
    } else {
        for (uint32_t g = 0; g < sim->n_groups; g++) {
            if (sim->scale == NULL || sim->scale->of[g].split_us + NEW_GROUP_US <= sim->clock.now_us) {
                check_group_is_fresh(sim, g);
            }
        }
        check_quarantine(sim);
    }
    sim->result->fault_free_periods++;
    sim->db.cut_permille = sim->saved_cut_permille;
    sim->db.transient_permille = sim->saved_transient_permille;
    sim->db.slow_permille = sim->saved_slow_permille;
    sim->db.connect_us = sim->saved_connect_us;
    sim_faults_continue(sim);
}

void sim_fault_free_begin(struct sim *sim)
{
    sim_trace(sim, "a time without faults");
    sim->fault_free = true;
    sim->fault_free_us = sim->clock.now_us;
    sim->saved_cut_permille = sim->db.cut_permille;
    sim->saved_transient_permille = sim->db.transient_permille;
    sim->saved_slow_permille = sim->db.slow_permille;
    sim->saved_connect_us = sim->db.connect_us;
    sim_faults_heal(sim);
    if (sim->tables != NULL && sim_chance(&sim->clock, 400)) {
        sim_faults_lock_rows(sim);
    }
    table_trouble_begin(sim, PERIOD_US + sim->db.slow_max_us);
    sim_schedule(&sim->clock, &sim->fault_free_end, NULL, PERIOD_US + sim->db.slow_max_us, on_fair_end);
}
