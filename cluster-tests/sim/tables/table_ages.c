#include "cluster-tests/sim/tables/table_ages.h"

#include "cluster-tests/sim/tables/table_watch.h"
#include "node/group/group_private.h"
#include "node/group/requests/transaction_internal.h"

/* See wb.map_set_max_age and wb.map_unseen_cascades. */
static bool table_may_have_max_age(const struct fake_schema *schema, const struct fake_table *t)
{
    const bool parent_deletes = !schema->tables[0].forbids_deletes && !schema->tables[0].hides;
    return (t->kind == KIND_HASH || t->kind == KIND_STRING) &&
           (t->link == LINK_NONE || t->on_delete == ON_DELETE_RESTRICT || !parent_deletes);
}

void table_ages_draw(struct sim *sim, struct fake_schema *schema)
{
    for (struct fake_table *t = schema->tables; t < schema->tables + FAKE_TABLES; t++) {
        if (sim->config->max_age && table_may_have_max_age(schema, t) && sim_chance(&sim->clock, 800)) {
            t->max_age_ms =
                100 * (uint32_t)sim_between(&sim->clock, 1, sim_chance(&sim->clock, 700) ? 3 : 20);
        }
    }
}

uint64_t table_ages_known_us(
    const struct sim_node *n, const struct fake_schema *schema, unsigned row, uint64_t sent_us)
{
    const uint64_t max_age_us = fake_table_of(schema, row)->max_age_ms * UINT64_C(1000);
    if (max_age_us == 0) {
        return table_watch_known_us(n);
    }
    return sent_us > max_age_us ? sent_us - max_age_us : 0;
}

bool table_ages_copy_is_old(const struct group_context *g, const struct fake_schema *schema, unsigned row)
{
    if (fake_table_of(schema, row)->max_age_ms == 0) {
        return false;
    }
    const struct copy_age *age = copy_ages_find(g, fake_row_key(schema, row));
    const struct sim_node *n = ((const struct sim_replica *)g->env.data)->node;
    return age == NULL || sim_node_now_ms(n) >= age->sent.ms + age->max_age_ms;
}

/* The linker puts these functions in the place of the product's, as in sim_defects.c. */

__typeof__(age_wait_if_needed) __real_age_wait_if_needed, __wrap_age_wait_if_needed;
bool __wrap_age_wait_if_needed(struct age_wait *w, struct transaction *t)
{
    const struct group_context *g = t->context;
    struct sim *sim = ((struct sim_replica *)g->env.data)->node->sim;
    const uint64_t used = g->siblings->old_copies_used;
    const bool waits = __real_age_wait_if_needed(w, t);
    sim->result->age_waits += waits;
    if (g->siblings->old_copies_used != used) {
        sim->result->old_copies_used++;
        table_calls_excuse_copies(t->request);
    }
    return waits;
}

__typeof__(copy_ages_use) __real_copy_ages_use, __wrap_copy_ages_use;
const struct copy_age *__wrap_copy_ages_use(struct group_context *g, struct bytes key)
{
    static struct copy_age young;
    const struct copy_age *age = __real_copy_ages_use(g, key);
    ((struct sim_replica *)g->env.data)->node->sim->result->early_loads += !list_empty(&g->ages.wanted);
    if (age != NULL && sim_defect_is_on(SIM_AGES_STAY)) {
        young = *age;
        young.sent.ms = g->now_ms;
        return &young;
    }
    return age;
}

__typeof__(transaction_go_by_copy) __real_transaction_go_by_copy, __wrap_transaction_go_by_copy;
void __wrap_transaction_go_by_copy(struct transaction *t, struct bytes key)
{
    if (!sim_defect_is_on(SIM_YOUNG_COPIES_TRUSTED)) {
        __real_transaction_go_by_copy(t, key);
    }
}
