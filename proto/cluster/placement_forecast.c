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
static void describe_repair(const struct members *m, struct buf *out)
{
    for (uint32_t g = 0; g < m->placement.n_rows; g++) {
        const struct placement_row *row = &m->placement.rows[g];
        for (unsigned i = 0; i < row->n_voters; i++) {
            const struct member *node = members_find(m, row->nodes[i]);
            if (node == NULL || node->state != MEMBER_UP) {
                buf_printf(
                    out, "; group %" PRIu32 " needs a node in the place of node %" PRIu32, g, row->nodes[i]);
                return;
            }
        }
    }
}

static void describe_moves(const struct placement *p, struct buf *out)
{
    unsigned moving = 0;
    for (uint32_t g = 0; g < p->n_rows; g++) {
        if (p->rows[g].moving && moving++ == 0) {
            buf_printf(out, "; group %" PRIu32 " is settling on nodes", g);
            for (unsigned i = 0; i < p->rows[g].n_voters; i++) {
                buf_printf(out, "%s %" PRIu32, i > 0 ? "," : "", p->rows[g].nodes[i]);
            }
        }
    }
    if (moving > 1) {
        buf_printf(out, ", and %u more on theirs", moving - 1);
    }
}

static void describe_transitions(const struct members *m, struct buf *out)
{
    for (const struct member *node = m->nodes; node < m->nodes + m->n_nodes; node++) {
        if (node->state == MEMBER_JOINING || node->state == MEMBER_LEAVING) {
            buf_printf(out, "; node %" PRIu64 " is %s", node->id, member_state_name(node->state));
            return;
        }
    }
}

bool placement_describe(const struct members *m, char text[LIMIT_REFUSAL_BYTES])
{
    const struct placement *p = &m->placement;
    struct buf parts = {0}; /* each begins with "; " */
    if (p->n_rows < p->groups_wanted) {
        buf_printf(&parts, "; %" PRIu32 " of %" PRIu32 " groups; group %" PRIu32 " %s", p->n_rows,
            p->groups_wanted, slot_parent(p->born, p->n_rows), p->splitting ? "is splitting" : "splits next");
    }
    describe_moves(p, &parts);
    describe_repair(m, &parts);
    describe_transitions(m, &parts);
    struct members *resumed = xmalloc(sizeof *resumed);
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
    struct members m, next;
    struct members_view view;
    struct members_group groups[LIMIT_GROUPS];
};

/* Let the groups do all that the list asks of them. */
static void rehearsal_follow_list(struct rehearsal *r)
{
    const struct placement *p = &r->m.placement;
    r->view.groups_known = p->splitting ? p->n_rows + 1 : p->n_rows;
    for (uint32_t g = 0; g < p->n_rows; g++) {
        struct members_group *group = &r->groups[g];
        group->leader_id = p->rows[g].nodes[0];
        group->may_split = true;
        group->settled = (struct log_floor){1, 1};
        group->voters.n = 0;
        for (unsigned i = 0; i < p->rows[g].n_voters; i++) {
            member_ids_add(&group->voters, p->rows[g].nodes[i]);
        }
    }
}

static void rehearsal_take_next(struct rehearsal *r, struct placement_forecast *out)
{
    const struct placement *before = &r->m.placement, *after = &r->next.placement;
    out->splits += after->n_rows - before->n_rows;
    for (uint32_t g = 0; g < before->n_rows; g++) {
        for (unsigned i = 0; i < after->rows[g].n_voters; i++) {
            if (!placement_row_names(&before->rows[g], after->rows[g].nodes[i])) {
                out->moves++;
            }
        }
        r->groups[g].settled = (struct log_floor){0, 0};
    }
    r->m = r->next;
    r->view.group_count = after->n_rows;
}

static void rehearsal_run(struct rehearsal *r, struct placement_forecast *out)
{
    r->view.group_count = r->m.placement.n_rows;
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
    const struct members *m, const struct member *node, struct placement_forecast *out)
{
    const struct placement *p = &m->placement;
    unsigned holds = 0, leads = 0, slots = 0;
    for (uint32_t g = 0; g < p->n_rows; g++) {
        if (members_node_holds(m, node->id, g)) {
            struct slot_range range = slot_map_range((struct slot_map){p->born, p->n_rows}, g);
            slots += range.end - range.first;
            holds++;
        }
        if (p->rows[g].nodes[0] == node->id) {
            leads++;
        }
    }
    widen_range(holds, out->nodes == 0, &out->holds_least, &out->holds_most);
    widen_range(leads, out->nodes == 0, &out->leads_least, &out->leads_most);
    if (slots > out->slots_most) {
        out->slots_most = slots;
    }
    out->nodes++;
    const struct member *first = m->nodes;
    while (first->state != MEMBER_UP || !member_same_zone(first, node)) {
        first++;
    }
    if (first == node) {
        out->zones++;
    }
}

bool placement_forecast(const struct members *m, uint32_t born, uint32_t groups, unsigned replicas,
    struct placement_forecast *out)
{
    if (!members_are_placed(m) && (born == 0 || born > LIMIT_GROUPS || m->n_nodes > LIMIT_REPLICAS)) {
        return false;
    }
    struct rehearsal *r = xcalloc(1, sizeof *r);
    r->next = *m;
    r->next.version++; /* a list from a file would be compared with the voters of group 0 */
    r->next.placement.paused = false;
    r->view = (struct members_view){.groups = r->groups, .group_count = born};
    for (struct member *node = r->next.nodes; node < r->next.nodes + m->n_nodes; node++) {
        member_ids_add(&r->view.able, node->id);
        if (node->state == MEMBER_JOINING) {
            node->state = MEMBER_UP;
        }
    }
    char why[LIMIT_REFUSAL_BYTES];
    struct members_change change = {.action = MEMBERS_SCALE, .groups = groups, .replicas = replicas};
    bool accepted = members_change(&r->next, &change, &r->view, &r->m, why) != MEMBERS_REFUSED;
    if (accepted) {
        *out = (struct placement_forecast){0};
        rehearsal_run(r, out);
        for (const struct member *node = r->m.nodes; node < r->m.nodes + r->m.n_nodes; node++) {
            if (node->state == MEMBER_UP) {
                forecast_add_node(&r->m, node, out);
            }
        }
    }
    free(r);
    return accepted;
}
