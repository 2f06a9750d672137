/* The problems of a cluster with a placement: moves and splits that do not end, and advice on its shape. */
#include <inttypes.h>

#include "proto/cluster/placement.h"
#include "proto/problems/rules.h"
#include "proto/slot.h"

enum {
    BLOCKED_MS = 10 * 1000,  /* a move counts as stuck after this time if a node is missing, */
    SLOW_MS = 5 * 60 * 1000, /* and after this time in any case */
    ZONES_MIN = 3,
};

/* ---- Moves and splits ---- */

/* The voters of the group's replica set that do not run. A move ends only when all voters have confirmed
 * it. */
static node_set stopped_voters(const struct survey *s, const struct survey_group *g)
{
    return survey_set_nodes(s, g->set, g->set->n_voters) & ~s->running;
}

static node_set nodes_short_of_disk(const struct survey *s)
{
    node_set nodes = 0;
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const struct problems_node *node = &s->in->nodes[i];
        if (node->disk_low || (node->status != NULL && node->status->disk_low)) {
            nodes |= node_bit(i);
        }
    }
    return nodes;
}

static bool move_is_stuck(const struct survey *s, const struct survey_group *g)
{
    const char *waits_for = g->status->change_waits_for;
    bool blocked =
        stopped_voters(s, g) != 0 || word_is(waits_for, "silent") || word_is(waits_for, "too-few-voters");
    return g->leader != 0 && g->set->moving && g->status->moving_ms > (blocked ? BLOCKED_MS : SLOW_MS);
}

static void rule_moves(const struct survey *s, struct problems *out)
{
    struct problem *p = NULL;
    const struct survey_group *oldest = NULL;
    for (uint32_t group = 0; group < s->group_count; group++) {
        const struct survey_group *g = &s->groups[group];
        if (!move_is_stuck(s, g)) {
            continue;
        }
        if (p == NULL) {
            p = problem_add(out, PROBLEM_MOVE_STUCK, s, 0);
        }
        p->groups[group] = true;
        if (oldest == NULL || g->status->moving_ms > oldest->status->moving_ms) {
            oldest = g;
        }
    }
    if (oldest == NULL) {
        return;
    }
    buf_printf(&p->title, "the move of %s has not ended for %s", problem_groups(p, s).s,
        phrase_duration(oldest->status->moving_ms).s);
    const char *obstacle = problem_change_obstacle(oldest->status->change_waits_for);
    if (stopped_voters(s, oldest) != 0) {
        problem_set_nodes(p, s, stopped_voters(s, oldest));
        buf_printf(&p->text, "Group %" PRIu32 " waits for %s.", oldest->status->group,
            phrase_nodes(s, stopped_voters(s, oldest)).s);
    } else if (obstacle != NULL) {
        buf_printf(&p->text, "Node %" PRIu64 " %s.", oldest->status->change_node, obstacle);
    }
    buf_printf(
        &p->todo, "Start or remove a node that is down. Otherwise read the logs of the group's nodes.");
}

static void rule_split(const struct survey *s, struct problems *out)
{
    const struct placement *placement = s->placement;
    uint32_t origin = slot_origin(placement->born, placement->n_replica_sets);
    if (placement->paused || s->group_count >= placement->groups_wanted ||
        s->group_count != placement->n_replica_sets) {
        return;
    }
    const struct survey_group *g = &s->groups[origin];
    node_set full = survey_set_nodes(s, g->set, g->set->n_voters) & nodes_short_of_disk(s);
    if (g->leader == 0 || (g->status->split_waits_for == NULL && stopped_voters(s, g) == 0 && full == 0)) {
        return;
    }
    struct problem *p = problem_add(out, PROBLEM_SPLIT_STUCK, s, 0);
    p->groups[origin] = true;
    buf_printf(&p->title, "group %" PRIu32 " cannot split", origin);
    if (g->status->split_waits_for != NULL) {
        problem_quote(p, PROBLEM_FOR_ALL, g->status->split_waits_for);
    } else if (full != 0) {
        problem_set_nodes(p, s, full);
        buf_printf(&p->text, "It waits for disk space on %s. ", phrase_nodes(s, full).s);
    } else {
        problem_set_nodes(p, s, stopped_voters(s, g));
        buf_printf(&p->text, "It waits for %s. ", phrase_nodes(s, stopped_voters(s, g)).s);
    }
    buf_printf(&p->text, "Groups split in a fixed order, so the others wait, too.");
    buf_printf(&p->todo, "Repair the cause. The split is retried automatically.");
}

/* Returns false if the cluster does not scale at present. */
static bool rule_progress(const struct survey *s, struct problems *out)
{
    char progress[LIMIT_REFUSAL_BYTES];
    if (!placement_describe(s->in->members, progress)) {
        return false;
    }
    struct problem *p = problem_add(out, PROBLEM_SCALING, s, 0);
    buf_printf(&p->title, "%s", progress);
    for (uint32_t group = 0; group < s->group_count; group++) {
        p->groups[group] = s->groups[group].set->moving;
    }
    if (nodes_short_of_disk(s) != 0) {
        buf_printf(&p->text, "No group goes to %s, for lack of disk space.",
            phrase_nodes(s, nodes_short_of_disk(s)).s);
    }
    if (s->placement->paused) {
        buf_printf(&p->todo, "`wbclient scale resume` lets it go on.");
    }
    return true;
}

/* ---- Advice ---- */

/* Count the zones of the nodes that are UP, but no more than ZONES_MIN. */
static unsigned count_first_zones(const struct cluster_nodes *list)
{
    const struct cluster_node *zones[ZONES_MIN];
    unsigned n = 0;
    for (const struct cluster_node *m = list->nodes; m < list->nodes + list->n_nodes && n < ZONES_MIN; m++) {
        unsigned i = 0;
        while (i < n && !cluster_node_same_zone(zones[i], m)) {
            i++;
        }
        if (i == n && m->state == NODE_UP) {
            zones[n++] = m;
        }
    }
    return n;
}

static bool one_zone_has_majority(const struct cluster_nodes *list, const struct replica_set *set)
{
    for (unsigned i = 0; i < set->n_voters; i++) {
        const struct cluster_node *first = cluster_nodes_find(list, set->nodes[i]);
        unsigned votes = 0;
        for (unsigned k = i; first != NULL && k < set->n_voters; k++) {
            const struct cluster_node *other = cluster_nodes_find(list, set->nodes[k]);
            if (other != NULL && cluster_node_same_zone(first, other)) {
                votes++;
            }
        }
        if (votes > set->n_voters / 2) {
            return true;
        }
    }
    return false;
}

/* Are there enough zones, but an UP node can take no group? */
static bool planner_lacks_a_node(const struct survey *s)
{
    const struct cluster_nodes *list = s->in->members;
    node_set unfit = nodes_short_of_disk(s) | ~s->running;
    for (const struct cluster_node *m = list->nodes; m < list->nodes + list->n_nodes; m++) {
        if (m->state == NODE_UP && (survey_nodes(s, &m->id, 1) & unfit) != 0) {
            return count_first_zones(list) >= ZONES_MIN;
        }
    }
    return false;
}

static void rule_zones(const struct survey *s, struct problems *out)
{
    struct problem *p = NULL;
    for (uint32_t group = 0; group < s->group_count; group++) {
        if (one_zone_has_majority(s->in->members, s->groups[group].set)) {
            if (p == NULL) {
                p = problem_add(out, PROBLEM_FEW_ZONES, s, 0);
            }
            p->groups[group] = true;
        }
    }
    if (p == NULL) {
        return;
    }
    unsigned zones = count_first_zones(s->in->members);
    if (zones < ZONES_MIN) {
        buf_printf(&p->title, "the nodes are in only %s", phrase_count(zones, "zone").s);
    } else {
        buf_printf(&p->title, "one zone has a majority of a group's voters");
    }
    buf_printf(&p->text, "The failure of one zone can stop %s.", problem_groups(p, s).s);
    if (planner_lacks_a_node(s)) {
        buf_printf(&p->todo, "The groups spread again when all nodes run and have disk space.");
    } else {
        buf_printf(
            &p->todo, "Spread the nodes evenly over three machines or zones: see docs/operate/scaling.md.");
    }
}

static void rule_few_groups(const struct survey *s, struct problems *out)
{
    unsigned nodes = 0;
    for (unsigned i = 0; i < s->in->members->n_nodes; i++) {
        if (s->in->members->nodes[i].state == NODE_UP) {
            nodes++;
        }
    }
    if (s->placement->n_replica_sets < nodes) {
        struct problem *p = problem_add(out, PROBLEM_FEW_GROUPS, s, 0);
        buf_printf(
            &p->title, "%u nodes share %s", nodes, phrase_count(s->placement->n_replica_sets, "group").s);
        buf_printf(&p->text, "A node that leads no group takes little load from the others.");
        buf_printf(&p->todo, "If the leaders are busy, see `wbclient scale --groups %u --dry-run`.", nodes);
    }
}

void placement_rules_apply(const struct survey *s, struct problems *out)
{
    rule_moves(s, out);
    rule_split(s, out);
    /* While the cluster scales, advice would be about a shape that is not final. But the planner may wait for
     * a node for any length of time, with a crowded zone. */
    bool scales = rule_progress(s, out);
    if (!scales || planner_lacks_a_node(s)) {
        rule_zones(s, out);
    }
    if (!scales) {
        rule_few_groups(s, out);
    }
}
