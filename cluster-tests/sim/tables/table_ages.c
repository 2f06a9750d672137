#include "cluster-tests/sim/tables/table_ages.h"

#include "cluster-tests/sim/tables/table_watch.h"
#include "node/group/database/database_reads.h"
#include "node/group/group_private.h"
#include "node/group/requests/transaction_internal.h"

/* See wb.map_set_max_age and wb.map_unseen_cascades. */
static bool table_may_have_max_age(const struct fake_schema *schema, const struct fake_table *t)
{
    const bool parent_deletes = !schema->tables[0].forbids_deletes && !schema->tables[0].hides;
    return (t->kind == KIND_HASH || t->kind == KIND_STRING) &&
           (t->link == LINK_NONE || t->on_delete == ON_DELETE_RESTRICT || !parent_deletes);
}

/* What the last load of each replica has found, and in which term. */
static struct found_mappings {
    uint64_t term, generation;
} found_mappings[SIM_NODES_MAX][SIM_GROUPS_MAX];

void table_ages_start(struct sim *sim, struct fake_schema *schema)
{
    memset(found_mappings, 0, sizeof found_mappings);
    for (struct fake_table *t = schema->tables; t < schema->tables + FAKE_TABLES; t++) {
        table_ages_redraw(sim, schema, t);
    }
}

bool table_ages_redraw(struct sim *sim, const struct fake_schema *schema, struct fake_table *t)
{
    const uint32_t before = t->max_age_ms;
    t->max_age_ms = 0;
    if (sim->config->max_age && table_may_have_max_age(schema, t) &&
        sim_chance(&sim->clock, before != 0 ? 300 : 800)) {
        t->max_age_ms = 100 * (uint32_t)sim_between(&sim->clock, 1, sim_chance(&sim->clock, 700) ? 3 : 20);
    }
    return t->max_age_ms != before;
}

/* By the @maps of a node, which may be behind the database. */
static uint64_t find_max_age_us(const struct maps *maps, unsigned row)
{
    const struct map *map = maps_find(maps, fake_row_owner_key(row));
    return map != NULL ? map->def->max_age_ms * UINT64_C(1000) : 0;
}

uint64_t table_ages_known_us(const struct sim_replica *s, unsigned row, uint64_t sent_us)
{
    const uint64_t max_age_us = find_max_age_us(group_state(s->group)->maps, row);
    if (max_age_us == 0) {
        return table_watch_known_us(s->node);
    }
    return sent_us > max_age_us ? sent_us - max_age_us : 0;
}

/* @c is a command of @call, which writes. */
static bool command_depends_on_row(
    const struct fake_table *t, const struct table_call *call, const struct table_command *c, bool exists)
{
    const bool is_plain_set = c->verb == VERB_SET && (t->kind == KIND_STRING || c->is_whole);
    const bool counts =
        c->verb == VERB_INCREMENT && (c->columns & fake_table_columns(t, ROLE_FIELDS, ROLE_FIELDS)) == 0;
    if (exists && (c->columns & fake_table_columns(t, ROLE_ONCE, ROLE_ONCE)) != 0) {
        return true;
    }
    if (t->expires) {
        return !is_plain_set;
    }
    return !is_plain_set && c->verb != VERB_ADD && (call->is_script || (c->verb != VERB_SET && !counts));
}

static bool call_depends_on_row(
    const struct fake_table *t, const struct table_call *call, unsigned row, bool exists)
{
    bool writes = call->is_script, depends = false;
    for (const struct table_command *c = call->commands; c < call->commands + call->n; c++) {
        writes = writes || c->verb >= VERB_SET;
        depends = depends || (c->row == row && command_depends_on_row(t, call, c, exists));
    }
    return writes && depends && (t->kind == KIND_HASH || t->kind == KIND_STRING);
}

uint64_t table_ages_firm_us(const struct sim_replica *s, const struct fake_schema *schema,
    const struct table_call *call, unsigned row, bool exists)
{
    const struct group_context *g = &s->group->context;
    const struct found_mappings *found = &found_mappings[s->node->index][s->index];
    const bool may_lack_triggers = s->node->sim->config->watch && found->term == g->term &&
                                   found->generation > maps_generation(g->state.maps);
    const bool has_ages = find_max_age_us(g->state.maps, row) != 0 || may_lack_triggers;
    return has_ages && call_depends_on_row(fake_table_of(schema, row), call, row, exists) ? call->sent_us : 0;
}

bool table_ages_copy_is_old(const struct group_context *g, unsigned row)
{
    if (find_max_age_us(g->state.maps, row) == 0) {
        return false;
    }
    const struct copy_age *age = copy_ages_find(g, fake_row_owner_key(row));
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

__typeof__(database_check_maps) __real_database_check_maps, __wrap_database_check_maps;
bool __wrap_database_check_maps(
    struct group_context *g, const struct load_result *result, uint32_t maps_changes)
{
    const bool fits = __real_database_check_maps(g, result, maps_changes);
    const struct sim_replica *s = g->env.data;
    found_mappings[s->node->index][s->index] =
        (struct found_mappings){g->leader_ready ? g->term : 0, result->maps_generation};
    if (sim_defect_is_on(SIM_GONE_TRIGGERS_TRUSTED)) {
        g->ages.database_generation = 0;
    }
    return fits;
}
