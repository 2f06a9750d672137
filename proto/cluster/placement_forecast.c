/* Tells operators what the planner has still to do, and what would come of a change. See placement.h. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/cluster/placement.h"
#include "proto/slot.h"

/* ---- The present ---- */

/* Append the first voter that has to be replaced, if there is one. */
static void describe_repair(const struct cluster_nodes *m, struct buf *out)
{
    for (uint32_t g = 0; g < m->placement.n_replica_sets; g++) {
        const struct replica_set *set = &m->placement.replica_sets[g];
        for (unsigned i = 0; i < set->n_voters; i++) {
            const struct cluster_node *node = cluster_nodes_find(m, set->nodes[i]);
            if (node == NULL || node->state != NODE_UP) {
                buf_printf(
                    out, "; group %" PRIu32 " needs a node in the place of node %" PRIu32, g, set->nodes[i]);
                return;
            }
        }
    }
}

static void describe_moves(const struct placement *p, struct buf *out)
{
    unsigned moving = 0;
    for (uint32_t g = 0; g < p->n_replica_sets; g++) {
        if (p->replica_sets[g].moving && moving++ == 0) {
            buf_printf(out, "; group %" PRIu32 " is settling on nodes", g);
            for (unsigned i = 0; i < p->replica_sets[g].n_voters; i++) {
                buf_printf(out, "%s %" PRIu32, i > 0 ? "," : "", p->replica_sets[g].nodes[i]);
            }
        }
    }
    if (moving > 1) {
        buf_printf(out, ", and %u more on theirs", moving - 1);
    }
}

static void describe_transitions(const struct cluster_nodes *m, struct buf *out)
{
    for (const struct cluster_node *node = m->nodes; node < m->nodes + m->n_nodes; node++) {
        if (node->state == NODE_JOINING || node->state == NODE_LEAVING) {
            buf_printf(out, "; node %" PRIu64 " is %s", node->id, cluster_node_state_name(node->state));
            return;
        }
    }
}

bool placement_describe(const struct cluster_nodes *m, char text[LIMIT_REFUSAL_BYTES])
{
    const struct placement *p = &m->placement;
    struct buf parts = {0}; /* each begins with "; " */
    if (p->n_replica_sets < p->groups_wanted) {
        buf_printf(&parts, "; %" PRIu32 " of %" PRIu32 " groups; group %" PRIu32 " %s", p->n_replica_sets,
            p->groups_wanted, slot_origin(p->born, p->n_replica_sets),
            p->splitting ? "is splitting" : "splits next");
    }
    describe_moves(p, &parts);
    describe_repair(m, &parts);
    describe_transitions(m, &parts);
    struct cluster_nodes *resumed = xmalloc(sizeof *resumed);
    *resumed = *m;
    resumed->placement.paused = false;
    if (parts.len == 0 && placement_in_transition(resumed)) {
        buf_printf(&parts, "; replicas or leaders are not yet spread evenly");
    }
    free(resumed);
    if (parts.len > 0 && p->paused) {
        buf_printf(&parts, "; scaling is paused");
    }
    snprintf(text, LIMIT_REFUSAL_BYTES, "%s", parts.len > 0 ? (const char *)parts.data + 2 : "");
    buf_deinit(&parts);
    return text[0] != '\0';
}

/* ---- The future ---- */

/* A cluster in which nothing fails. */
struct rehearsal {
    struct cluster_nodes m, next;
    struct cluster_nodes_view view;
    struct cluster_nodes_group groups[LIMIT_GROUPS];
};

/* Let the groups do all that the list asks of them. */
static void rehearsal_follow_list(struct rehearsal *r)
{
    const struct placement *p = &r->m.placement;
    r->view.groups_known = p->splitting ? p->n_replica_sets + 1 : p->n_replica_sets;
    for (uint32_t g = 0; g < p->n_replica_sets; g++) {
        struct cluster_nodes_group *group = &r->groups[g];
        group->leader_id = p->replica_sets[g].nodes[0];
        group->may_split = true;
        group->settled = (struct log_floor){1, 1};
        group->voters.n = 0;
        for (unsigned i = 0; i < p->replica_sets[g].n_voters; i++) {
            node_ids_add(&group->voters, p->replica_sets[g].nodes[i]);
        }
    }
}

static void rehearsal_take_next(struct rehearsal *r, struct placement_forecast *out)
{
    const struct placement *before = &r->m.placement, *after = &r->next.placement;
    out->splits += after->n_replica_sets - before->n_replica_sets;
    for (uint32_t g = 0; g < before->n_replica_sets; g++) {
        for (unsigned i = 0; i < after->replica_sets[g].n_voters; i++) {
            if (!replica_set_names(&before->replica_sets[g], after->replica_sets[g].nodes[i])) {
                out->moves++;
            }
        }
        r->groups[g].settled = (struct log_floor){0, 0};
    }
    r->m = r->next;
    r->view.group_count = after->n_replica_sets;
}

static void rehearsal_run(struct rehearsal *r, struct placement_forecast *out)
{
    r->view.group_count = r->m.placement.n_replica_sets;
    for (bool changed = true; changed;) {
        changed = false;
        rehearsal_follow_list(r);
        while (placement_advance(&r->m, &r->view, &(struct placement_pace){0}, 0, &r->next)) {
            rehearsal_take_next(r, out);
            changed = true;
        }
    }
}

static void widen_range(unsigned value, bool first, unsigned *least, unsigned *most)
{
    if (first || value < *least) {
        *least = value;
    }
    if (value > *most) {
        *most = value;
    }
}

static void forecast_add_node(
    const struct cluster_nodes *m, const struct cluster_node *node, struct placement_forecast *out)
{
    const struct placement *p = &m->placement;
    unsigned holds = 0, leads = 0, slots = 0;
    for (uint32_t g = 0; g < p->n_replica_sets; g++) {
        if (cluster_node_holds(m, node->id, g)) {
            struct slot_range range = slot_map_range((struct slot_map){p->born, p->n_replica_sets}, g);
            slots += range.end - range.first;
            holds++;
        }
        if (p->replica_sets[g].nodes[0] == node->id) {
            leads++;
        }
    }
    widen_range(holds, out->nodes == 0, &out->holds_least, &out->holds_most);
    widen_range(leads, out->nodes == 0, &out->leads_least, &out->leads_most);
    if (slots > out->slots_most) {
        out->slots_most = slots;
    }
    out->nodes++;
    const struct cluster_node *first = m->nodes;
    while (first->state != NODE_UP || !cluster_node_same_zone(first, node)) {
        first++;
    }
    if (first == node) {
        out->zones++;
    }
}

bool placement_forecast(const struct cluster_nodes *m, uint32_t born, uint32_t groups, unsigned replicas,
    struct placement_forecast *out)
{
    if (!cluster_nodes_are_placed(m) && (born == 0 || born > LIMIT_GROUPS || m->n_nodes > LIMIT_REPLICAS)) {
        return false;
    }
    struct rehearsal *r = xcalloc(1, sizeof *r);
    r->next = *m;
    r->next.version++; /* a list from a file would be compared with the voters of group 0 */
    r->next.placement.paused = false;
    r->view = (struct cluster_nodes_view){.groups = r->groups, .group_count = born};
    for (struct cluster_node *node = r->next.nodes; node < r->next.nodes + m->n_nodes; node++) {
        node_ids_add(&r->view.able, node->id);
        if (node->state == NODE_JOINING) {
            node->state = NODE_UP;
        }
    }
    char why[LIMIT_REFUSAL_BYTES];
    struct cluster_nodes_change change = {.action = NODES_SCALE, .groups = groups, .replicas = replicas};
    bool accepted = cluster_nodes_change(&r->next, &change, &r->view, &r->m, why) != NODES_REFUSED;
    if (accepted) {
        *out = (struct placement_forecast){0};
        rehearsal_run(r, out);
        for (const struct cluster_node *node = r->m.nodes; node < r->m.nodes + r->m.n_nodes; node++) {
            if (node->state == NODE_UP) {
                forecast_add_node(&r->m, node, out);
            }
        }
    }
    free(r);
    return accepted;
}
