#include "cluster-tests/sim/workloads/sim_filter.h"

#include "proto/slot.h"

/* The filters are tiny, so that they become too full and too large, and make mistakes. */
void sim_filter_start(struct sim *sim)
{
    if (!sim->config->filter) {
        return;
    }
    struct group_config *c = &sim->group_config;
    c->sole_writer = true;
    c->key_filter_bytes_min = sim_between(&sim->clock, 1, 100);
    c->key_filter_bytes_max = c->key_filter_bytes_min + sim_random(&sim->clock, 100);
    c->key_page_rows = (unsigned)sim_between(&sim->clock, 1, 12);
    if (!sim_retains_all(sim) && sim_chance(&sim->clock, 600)) {
        c->retention_ms = sim_between(&sim->clock, 1, 50); /* only keys that leave memory need the filter */
    }
}

/* Has the database, in @group, just the rows that @state expects? */
static bool database_fits_state(const struct sim *sim, uint32_t group, const struct state *state)
{
    uint64_t batch = sim->db.content.fences[group].last_batch;
    return batch == state->flush.last_batch || state_batch_find(state, batch) != NULL;
}

/* Has @key moved to a group whose split @n has yet to apply, and which has flushed since? That group's log
 * continues the indexes of @state. */
static bool key_is_flushed_after_split(const struct sim_node *n, const struct state *state, struct bytes key)
{
    for (uint32_t offshoot = n->n_groups; offshoot < SIM_GROUPS_MAX; offshoot++) {
        if (n->sim->db.content.fences[offshoot].last_batch > state->applied_index &&
            slot_map_group((struct slot_map){n->sim->n_born, offshoot + 1}, slot_of(key)) == offshoot) {
            n->sim->result->rows_beyond_split++;
            return true;
        }
    }
    return false;
}

void sim_filter_check(struct sim_node *n)
{
    struct sim *sim = n->sim;
    const struct key_filter *filter = &n->host.siblings.filter;
    for (size_t i = 0; sim->config->filter && i < sim->db.content.n_rows; i++) {
        struct bytes key = buf_bytes(&sim->db.content.rows[i].key);
        uint32_t group = slot_map_group((struct slot_map){sim->n_born, n->n_groups}, slot_of(key));
        const struct state *state = group_state(n->replicas[group].group);
        if (!filter->covers[group] || !database_fits_state(sim, group, state) ||
            state_find(state, key) != NULL || key_is_flushed_after_split(n, state, key)) {
            continue;
        }
        sim->result->filtered_rows++;
        if (!bloom_may_have(&filter->keys, key)) {
            sim_history_fail(&sim->history, "node %u: its key filter denies the row %.*s", n->index,
                (int)key.len, (const char *)key.data);
        }
    }
}
