/* Time travel: the database is replaced by an older copy, and perhaps by the newer one again later. */
#include "cluster-tests/sim/sim_collections.h"
#include "cluster-tests/sim/sim_counters.h"
#include "cluster-tests/sim/sim_shop.h"
#include "cluster-tests/sim/sim_table.h"

enum { COPY_MAX_US = 500 * 1000 };

static void copy_database(struct sim *sim, struct sim_copy *copy)
{
    fake_content_deinit(&copy->content);
    fake_content_copy(&copy->content, &sim->db.content);
    sim_history_copy_versions(&sim->history, copy->versions);
    copy->made = true;
    copy->made_us = sim->clock.now_us;
}

static bool may_fork(const struct sim *sim)
{
    if (sim->counters != NULL) {
        return sim->counters->forks;
    }
    if (sim->collections != NULL) {
        return sim->collections->forks;
    }
    return sim->shop == NULL || sim->config->forks;
}

static void replace_database(struct sim *sim, const struct sim_copy *copy)
{
    sim_counters_replacing_database(sim, &copy->content);
    fake_db_become(&sim->db, &copy->content);
    sim_history_database_replaced(&sim->history, copy->versions);
    sim_table_database_replaced(sim);
    sim_shop_database_replaced(sim);
    sim_collections_database_replaced(sim);
    sim->result->travels++;
    for (unsigned i = 0; i < SIM_COPIES && !may_fork(sim); i++) {
        sim->copies[i].made = sim->copies[i].made && sim->copies[i].made_us <= copy->made_us;
    }
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        sim_trace(sim, "database: group %u is at batch %llu now", g,
            (unsigned long long)sim->db.content.fences[g].last_batch);
    }
}

/* Does the database belong to the cluster yet? Copies are made only after that. */
static bool database_is_claimed(const struct sim *sim)
{
    for (uint32_t g = 0; g < sim->n_born; g++) {
        if (!sim->db.content.fences[g].present) {
            return false;
        }
    }
    return true;
}

static void on_copy(struct sim_event *event)
{
    struct sim *sim = list_entry(event, struct sim, copying);
    if (database_is_claimed(sim)) {
        copy_database(sim, &sim->copies[sim_random(&sim->clock, SIM_COPIES)]);
    }
    sim_schedule(&sim->clock, &sim->copying, NULL, sim_between(&sim->clock, 1000, COPY_MAX_US), on_copy);
}

void sim_travel_start(struct sim *sim)
{
    if (sim->travels) {
        sim_schedule(&sim->clock, &sim->copying, NULL, COPY_MAX_US, on_copy);
    }
}

bool sim_travel(struct sim *sim, bool standby)
{
    const struct sim_copy *copy = &sim->copies[sim_random(&sim->clock, SIM_COPIES)];
    bool returns = may_fork(sim) && sim->primary.made && sim_chance(&sim->clock, 300);
    if (!sim->travels || sim->db.standby || (!copy->made && !returns)) {
        return false;
    }
    if (returns) {
        sim_trace(sim, "database: the old primary returns");
        replace_database(sim, &sim->primary);
        return true;
    }
    copy_database(sim, &sim->primary);
    sim_trace(sim, standby ? "database: a standby answers" : "database: it goes back in time");
    replace_database(sim, copy);
    fake_db_set_standby(&sim->db, standby);
    return true;
}

void sim_travel_end_standby(struct sim *sim)
{
    if (!sim->db.standby) {
        return;
    }
    bool promoted = !may_fork(sim) || sim_chance(&sim->clock, 500);
    sim_trace(sim, promoted ? "database: the standby is promoted" : "database: the primary is back");
    if (!promoted) {
        replace_database(sim, &sim->primary);
    }
    fake_db_set_standby(&sim->db, false);
}

void sim_travel_stop(struct sim *sim)
{
    sim_cancel(&sim->clock, &sim->copying);
    sim_travel_end_standby(sim);
}

void sim_travel_deinit(struct sim *sim)
{
    sim_cancel(&sim->clock, &sim->copying);
    for (unsigned i = 0; i < SIM_COPIES; i++) {
        fake_content_deinit(&sim->copies[i].content);
    }
    fake_content_deinit(&sim->primary.content);
}
