#include "cluster-tests/sim/workloads/sim_recover.h"

#include <inttypes.h>

#include "proto/base/alloc.h"
#include "raft/roster/nodes_survey.h"

enum {
    OPERATOR_MAX_US = 120 * 1000,
    START_MAX_US = 200 * 1000,
    DEATH_MAX_US = 2500 * 1000,
    PLANNER_HASTE = 25, /* its clock runs faster, or a run would have only a split or two */
    STRIKE_MAX_US = 20 * 1000,
    WATCH_EVERY_US = 20 * 1000,
    ELECTION_MAX_US = 20 * 1000 * 1000,
};

bool sim_node_is_member(const struct sim_node *n)
{
    return n->sim->members == NULL || cluster_nodes_find(&n->sim->members->list, n->index + 1) != NULL;
}

unsigned sim_draw_node(struct sim *sim)
{
    unsigned index;
    do {
        index = (unsigned)sim_random(&sim->clock, sim->n_nodes);
    } while (sim->nodes[index].copy.removed);
    return index;
}

/* ---- A node's start ---- */

/* Has @peer told a running node that the cluster is new? That node will not ask again. */
static bool has_confirmed_founding(const struct sim_node *peer)
{
    for (unsigned i = 0; i < peer->sim->n_founders; i++) {
        const struct sim_node *n = &peer->sim->nodes[i];
        if (n->alive && n->identity.standing == STANDING_NEW && n->copy.members.version == 0) {
            const struct roster_peer *known = roster_find_peer(&n->roster, peer->index + 1);
            if (known != NULL && known->answered && n->roster.list_holder_id == 0) {
                return true;
            }
        }
    }
    return false;
}

/* If all founders started with empty folders and their first files, they would found a new cluster. */
static bool may_start_from_file(const struct sim_node *n)
{
    bool contradicted = n->sim->members->list.version == 0 || n->identity.standing != STANDING_NEW;
    for (unsigned i = 0; i < n->sim->n_founders; i++) {
        const struct sim_node *other = &n->sim->nodes[i];
        bool knows_cluster = other->copy.removed || other->copy.members.version > 0;
        contradicted = contradicted || (knows_cluster && !has_confirmed_founding(other));
    }
    return n->index < n->sim->n_founders && contradicted;
}

bool sim_members_prepare_start(struct sim_node *n)
{
    struct sim *sim = n->sim;
    if (sim->members == NULL || n->copy.removed) {
        return !n->copy.removed;
    }
    if (n->copy.members.version == 0 && !(may_start_from_file(n) && sim_chance(&sim->clock, 700))) {
        const struct sim_node *asked = &sim->nodes[sim_draw_node(sim)];
        if (asked->alive && asked->copy.members.version > 0 &&
            cluster_nodes_find(&asked->copy.members, n->index + 1) != NULL) {
            n->copy = asked->copy;
            sim_scale_age_list(n);
        } else if (!may_start_from_file(n)) {
            if (sim_node_is_member(n)) {
                sim_faults_start_later(n, sim_random(&sim->clock, START_MAX_US));
            }
            return false;
        }
    }
    sim->result->returns += !sim_node_is_member(n);
    return true;
}

unsigned sim_members_draw_file(const struct sim_node *n, struct replica_peer out[LIMIT_REPLICAS])
{
    struct sim *sim = n->sim;
    bool edited = sim->members != NULL && sim->members->list.n_nodes <= LIMIT_REPLICAS &&
                  sim_node_is_member(n) && sim_chance(&sim->clock, 500);
    unsigned count = edited ? sim->members->list.n_nodes : sim->n_founders;
    for (unsigned i = 0; i < count; i++) {
        unsigned index = edited ? (unsigned)sim->members->list.nodes[i].id - 1 : i;
        out[i] = (struct replica_peer){.id = index + 1, .address = sim_io_address(index)};
    }
    return count;
}

/* sim_net.has_link. A node that connects to a stranger brings its list along. */
static bool has_link(void *data, unsigned node, unsigned peer, bool receives)
{
    struct sim *sim = data;
    struct sim_node *n = &sim->nodes[node];
    if (receives && roster_find_peer(&n->roster, peer + 1) == NULL) {
        roster_set_nodes(&n->roster, &sim->nodes[peer].copy.members, sim_node_now_ms(n));
    }
    return !n->exited && roster_find_peer(&n->roster, peer + 1) != NULL;
}

/* ---- The list ---- */

static void count_list_change(
    struct sim_result *r, const struct cluster_nodes *before, const struct cluster_nodes *after)
{
    for (const struct cluster_node *old = before->nodes; old < before->nodes + before->n_nodes; old++) {
        const struct cluster_node *now = cluster_nodes_find(after, old->id);
        if (now == NULL) {
            r->replacements += after->n_nodes == before->n_nodes;
            r->removals += after->n_nodes < before->n_nodes;
        } else if (now->state != old->state) {
            r->joins += old->state == NODE_JOINING;
            r->drains += now->state == NODE_DRAINED;
            r->undrains += old->state != NODE_JOINING && now->state == NODE_UP;
        }
    }
    r->full_lists += after->n_nodes == LIMIT_REPLICAS;
}

void sim_members_applied(const struct sim_replica *s)
{
    struct sim *sim = s->node->sim;
    const struct cluster_nodes *list = group_state(s->group)->members;
    if (list == NULL || list->version <= sim->members->list.version) {
        return;
    }
    char text[SIM_TRACE_BYTES] = "";
    for (size_t i = 0, at = 0; i < list->n_nodes; i++) {
        const struct cluster_node *node = &list->nodes[i];
        at += (size_t)snprintf(text + at, sizeof text - at, " %" PRIu64 ":%s", node->id - 1,
            node->voter ? "voter" : cluster_node_state_name(node->state));
    }
    sim_trace(sim, "list %" PRIu64 ":%s", list->version, text);
    count_list_change(sim->result, &sim->members->list, list);
    sim_scale_list_applied(sim, list);
    sim->members->list = *list;
    sim->members->doomed = 0;
    if (cluster_nodes_find(list, sim->n_nodes + 1) != NULL) {
        struct sim_node *added = &sim->nodes[sim->n_nodes];
        sim_node_init(sim, sim->n_nodes++);
        sim_level_note_offer(added, sim->levels[0]); /* it has no say in that level */
        sim_faults_start_later(added, sim_random(&sim->clock, START_MAX_US));
    }
}

/* ---- The operator ---- */

struct addresses {
    char peer[32], client[32];
};

static struct addresses addresses_of(uint64_t id)
{
    struct addresses a;
    snprintf(a.peer, sizeof a.peer, "n%" PRIu64 ":1", id);
    snprintf(a.client, sizeof a.client, "n%" PRIu64 ":2", id);
    return a;
}

/* Many of these are refused, as the product sees fit. */
static struct cluster_nodes_change draw_change(struct sim *sim, const struct cluster_nodes_view *view)
{
    const struct cluster_nodes *list = &sim->members->list;
    const struct cluster_node *node = &list->nodes[sim_random(&sim->clock, list->n_nodes)];
    bool has_ids = sim->n_nodes < SIM_NODES_MAX;
    struct cluster_nodes_change c = {.id = node->id, .new_id = sim->n_nodes + 1};
    if (has_ids && !node_ids_has(&view->answering, node->id) && sim_chance(&sim->clock, 600)) {
        c.action = NODES_REPLACE;
    } else if (has_ids && sim_chance(&sim->clock, list->n_nodes < sim->members->size ? 800 : 50)) {
        c.action = NODES_ADD;
        c.id = c.new_id;
    } else if (sim_chance(&sim->clock, 300)) {
        c.action = NODES_REMOVE;
    } else {
        c.action = node->state == NODE_UP ? NODES_DRAIN : NODES_UNDRAIN;
    }
    return c;
}

/* node_change_nodes begins no placement before each group has raised its level, which needs the claim. A
 * group learns of the claim from its node's replica of group 0, which a placement may remove. */
static bool all_groups_are_claimed(const struct sim_node *n)
{
    for (uint32_t g = 0; g < n->n_groups; g++) {
        if (!group_state(n->replicas[g].group)->claimed) {
            return false;
        }
    }
    return true;
}

/* Ask for @wanted, or for a random change if that is NULL. */
static void request_change(struct sim *sim, const struct cluster_nodes_change *wanted)
{
    struct sim_replica *leader = sim_ready_leader(sim, 0);
    struct nodes_survey survey;
    if (leader == NULL || leader->node->process.paused ||
        !nodes_survey_take(&leader->node->roster, &survey)) {
        return;
    }
    const struct cluster_nodes *applied = group_state(leader->group)->members;
    struct cluster_nodes_change change;
    if (wanted != NULL) {
        change = *wanted;
    } else if (!sim_scale_draw_change(sim, &change)) {
        change = draw_change(sim, &survey.view);
    }
    if (change.action == NODES_SCALE && (applied == NULL || !cluster_nodes_are_placed(applied)) &&
        !all_groups_are_claimed(leader->node)) {
        return;
    }
    bool replaces = change.action == NODES_REPLACE;
    if (replaces && !sim_members_have_quorums(sim, &sim->nodes[change.id - 1])) {
        return; /* the leader may not yet know of a wiped folder, and a majority would be lost */
    }
    struct addresses addresses = addresses_of(change.new_id);
    change.peer = addresses.peer;
    change.client = addresses.client;
    change.zone = sim_scale_zone(sim, change.new_id);
    struct cluster_nodes next;
    char why[LIMIT_REFUSAL_BYTES];
    if (cluster_nodes_change(applied != NULL ? applied : &sim->members->list, &change, &survey.view, &next,
            why) == NODES_CHANGED) {
        sim->members->doomed |= replaces ? UINT32_C(1) << (change.id - 1) : 0;
        group_propose_nodes(leader->group, &next);
        sim_node_schedule_turn(leader->node);
    }
}

void sim_members_supply_node(struct sim *sim)
{
    const struct cluster_nodes *list = &sim->members->list;
    struct cluster_nodes_change c = {.action = NODES_ADD, .id = sim->n_nodes + 1, .new_id = sim->n_nodes + 1};
    unsigned usable = 0;
    for (const struct cluster_node *node = list->nodes; node < list->nodes + list->n_nodes; node++) {
        if (node->state == NODE_UP || node->state == NODE_JOINING) {
            usable++;
        } else {
            c.action = NODES_UNDRAIN;
            c.id = node->id;
        }
    }
    if (usable < list->placement.replicas && (c.action == NODES_UNDRAIN || sim->n_nodes < SIM_NODES_MAX)) {
        sim->result->nodes_supplied++;
        request_change(sim, &c);
    }
}

static void on_member_operator(struct sim_event *event)
{
    struct sim *sim = list_entry(event, struct sim_members, operator_)->sim;
    sim_schedule(&sim->clock, event, NULL, sim_random(&sim->clock, OPERATOR_MAX_US), on_member_operator);
    if (!sim_scheduled(&sim->fault)) {
        return; /* a time without faults */
    }
    struct sim_node *n = &sim->nodes[sim_random(&sim->clock, sim->n_nodes)];
    if (n->copy.removed && !n->alive && sim_chance(&sim->clock, 200)) {
        sim_roster_wipe(n); /* so it has forgotten its removal */
        sim_faults_start_later(n, 0);
    } else if (sim_node_runs(n) && sim->levels[0] >= LEVEL_NODES && sim_chance(&sim->clock, 12)) {
        sim_node_crash(n); /* for long enough to be replaced */
        sim_faults_start_later(n, sim_random(&sim->clock, DEATH_MAX_US));
    } else {
        request_change(sim, NULL);
    }
}

/* ---- Faults in the middle of a change ---- */

static void on_watch_election(struct sim_event *event)
{
    struct sim_members *m = list_entry(event, struct sim_members, strike);
    struct sim *sim = m->sim;
    bool elected = sim_ready_leader(sim, m->struck->index) != NULL;
    if (elected || !sim_members_have_quorums(sim, m->struck->node)) {
        sim->result->deaths_borne += elected;
        sim_faults_start_later(m->struck->node, sim_random(&sim->clock, DEATH_MAX_US / 2));
        sim_faults_continue(sim);
    } else if (sim->clock.now_us > m->struck_us + ELECTION_MAX_US) {
        sim_history_fail(&sim->history, "group %" PRIu32 " elects no leader, though only node %u is down",
            m->struck->index, m->struck->node->index);
    } else {
        sim_schedule(&sim->clock, event, NULL, WATCH_EVERY_US, on_watch_election);
    }
}

/* Crash the leader. Often it stays down, as the only fault, until the others have elected the next one. */
static void on_strike(struct sim_event *event)
{
    struct sim_members *m = list_entry(event, struct sim_members, strike);
    struct sim *sim = m->sim;
    if (!sim_scheduled(&sim->fault)) {
        return;
    }
    sim_faults_crash(sim, m->struck->node);
    if (sim_chance(&sim->clock, 500)) {
        sim_faults_heal(sim);
        sim_cancel(&sim->clock, &m->struck->node->recovery);
        m->struck_us = sim->clock.now_us;
        sim_schedule(&sim->clock, event, NULL, WATCH_EVERY_US, on_watch_election);
    }
}

/* Let the new configuration of the leader @s reach only some nodes. */
static void strike_at_change(struct sim_replica *s)
{
    struct sim *sim = s->node->sim;
    struct sim_members *m = sim->members;
    if (!sim_scheduled(&sim->fault) || sim_scheduled(&m->strike) ||
        !sim_chance(&sim->clock, m->strike_permille)) {
        return;
    }
    sim_trace(sim, "network: node %u is cut off from some, in a change of group %" PRIu32, s->node->index,
        s->index);
    for (unsigned to = 0; to < sim->n_nodes; to++) {
        sim_net_cut(&sim->net, s->node->index, to, sim_chance(&sim->clock, 600));
    }
    sim->result->strikes++;
    m->struck = s;
    sim_schedule(&sim->clock, &m->strike, NULL, sim_random(&sim->clock, STRIKE_MAX_US), on_strike);
}

void sim_members_follow_list(struct sim_node *n)
{
    const struct state *first = group_state(n->replicas[0].group);
    if (first->claimed && n->sim->scale != NULL) {
        roster_set_cluster_tag(&n->roster, load_be64(first->cluster_id));
    }
    if (first->members != NULL) {
        roster_set_nodes(&n->roster, first->members, sim_node_now_ms(n));
    }
}

/* As node/process/node_list.c does. */
static void advance_list(struct sim_node *n, uint64_t now_ms)
{
    struct group *first = n->replicas[0].group;
    const struct cluster_nodes *applied = group_state(first)->members;
    if (applied == NULL || n->exited || !group_leads(first) ||
        !(cluster_nodes_are_placed(applied) ? sim_scale_plans_now(n->sim)
                                            : cluster_nodes_in_transition(applied))) {
        return;
    }
    struct nodes_survey survey;
    struct cluster_nodes next;
    if (applied->version == n->roster.copy.members.version && nodes_survey_take(&n->roster, &survey) &&
        placement_advance(applied, &survey.view, &n->pace, now_ms * PLANNER_HASTE, &next)) {
        group_propose_nodes(first, &next);
    }
}

void sim_members_turn(struct sim_node *n, uint64_t now_ms)
{
    for (uint32_t g = 0; n->sim->members != NULL && sim_node_runs(n) && g < n->n_groups; g++) {
        struct sim_replica *s = &n->replicas[g];
        if (!s->held || sim_recover_has_begun(n->sim)) {
            continue;
        }
        uint64_t change_index = s->replica.raft.configuration_uncommitted_index;
        if (s->ready_term != 0 && change_index != 0 && change_index != s->change_index) {
            strike_at_change(s);
        }
        if (s->compacts || (change_index != s->change_index && sim_chance(&n->sim->clock, 50))) {
            if (s->compacts && n->sim->scale->loses_seeds) {
                replica_renew_lease(&s->replica); /* a snapshot begins only after another entry */
            }
            s->compacts = false;
            replica_compact(&s->replica);
        }
        s->change_index = change_index;
        sim_members_check_replica(s);
        sim_scale_check_replica(s);
    }
    sim_members_follow_list(n);
    if (sim_recover_has_begun(n->sim)) {
        sim_recover_turn(n);
    }
    advance_list(n, now_ms);
}

void sim_members_start(struct sim *sim)
{
    if (!sim->config->members && !sim->config->scale) {
        return;
    }
    struct sim_members *m = sim->members = xcalloc(1, sizeof *m);
    m->sim = sim;
    m->size = sim_chance(&sim->clock, 50) ? LIMIT_REPLICAS : (unsigned)sim_between(&sim->clock, 4, 6);
    m->strike_permille = (unsigned)sim_random(&sim->clock, 300);
    for (unsigned id = 1; id <= sim->n_founders; id++) {
        struct addresses addresses = addresses_of(id);
        cluster_nodes_insert(&m->list, id, addresses.peer, addresses.client, NULL);
    }
    if (sim_chance(&sim->clock, 800)) { /* safety must not depend on the refusal of removed nodes */
        sim->net.has_link = has_link;
        sim->net.data = sim;
    }
    sim_schedule(&sim->clock, &m->operator_, NULL, OPERATOR_MAX_US, on_member_operator);
}

void sim_members_stop(struct sim *sim)
{
    if (sim->members != NULL) {
        sim_cancel(&sim->clock, &sim->members->operator_);
        sim_cancel(&sim->clock, &sim->members->strike);
    }
}
