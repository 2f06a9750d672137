/* Checks of groups that move and split. They look at the disks of all nodes, and fail as soon as a log that
 * lacks a committed entry could be elected. That it is elected takes more faults, which few runs have. */
#include <inttypes.h>

#include "cluster-tests/sim/workloads/sim_recover.h"
#include "raft/replica/replica_private.h"

static bool is_before(struct log_floor a, struct log_floor b)
{
    return a.term != b.term ? a.term < b.term : a.index < b.index;
}

struct log_floor sim_disk_end(const struct sim_disk *d)
{
    if (d->n > 0 && sim_disk_next_index(d) > d->snapshot_index) {
        return (struct log_floor){d->entries[d->n - 1].term, sim_disk_next_index(d) - 1};
    }
    return (struct log_floor){d->snapshot_term, d->snapshot_index};
}

static void check_one_leader(const struct sim_replica *s, struct sim_scale_group *g)
{
    uint64_t term = s->replica.raft.current_term;
    struct sim_election *e = &g->elections[term % SIM_TERMS_KEPT];
    if (e->term == term && e->node != s->node->index) {
        sim_history_fail(&s->node->sim->history,
            "group %" PRIu32 ": nodes %u and %u both lead in term %" PRIu64, s->index, e->node,
            s->node->index, term);
    }
    *e = (struct sim_election){term, s->node->index};
}

/* Returns whether @s knows of a newer committed entry. */
static bool note_commit(const struct sim_replica *s, struct sim_scale_group *g)
{
    const struct sim_disk *d = &s->disk;
    uint64_t index = s->replica.raft.commit_index;
    if (index <= g->committed.index) {
        return false;
    }
    if (s->ready_term == s->replica.raft.current_term) { /* a leader's own disk may be behind */
        g->committed = (struct log_floor){s->ready_term, index};
        return true;
    }
    if (index < d->start_index || index > s->replica.raft.last_stored) {
        return false;
    }
    g->committed = (struct log_floor){d->entries[index - d->start_index].term, index};
    return true;
}

/* Would @voter vote for a log that ends at @end? One that is down is judged when it has started again. */
static bool would_vote(const struct sim_replica *voter, struct log_floor end)
{
    const struct sim_node *n = voter->node;
    return sim_node_runs(n) && voter->held && n->identity.standing == STANDING_VOTER &&
           !is_before(end, sim_disk_end(&voter->disk)) && !is_before(end, voter->replica.p->floor);
}

/* Would @s, whose node is down, campaign after a start? The list on its disk gives it its floor. */
static bool would_campaign_after_start(const struct sim_replica *s, struct log_floor end)
{
    const struct placement *stored = &s->node->copy.members.placement;
    return s->index >= stored->n_replica_sets || !is_before(end, stored->replica_sets[s->index].floor);
}

static void check_not_electable(const struct sim_replica *s, struct log_floor committed)
{
    struct sim *sim = s->node->sim;
    struct log_floor end = sim_disk_end(&s->disk);
    if (end.index == 0 || !is_before(end, committed) || s->node->identity.standing != STANDING_VOTER) {
        return;
    }
    uint32_t votes = 0;
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        const struct sim_replica *voter = &sim->nodes[i].replicas[s->index];
        bool is_own = voter == s && !sim_node_runs(s->node) && would_campaign_after_start(s, end);
        votes |= (uint32_t)(is_own || would_vote(voter, end)) << i;
    }
    if (__builtin_popcount(votes) < 2 || (votes >> s->node->index & 1) == 0) {
        return;
    }
    uint32_t voters = sim_configuration_on_disk(&s->disk).voters;
    if (__builtin_popcount(votes & voters) > __builtin_popcount(voters) / 2) {
        sim_history_fail(&sim->history,
            "node %u group %" PRIu32 " could be elected by %#x of its voters %#x. Its log ends at %" PRIu64
            "/%" PRIu64 ", but %" PRIu64 "/%" PRIu64 " is committed",
            s->node->index, s->index, votes & voters, voters, end.term, end.index, committed.term,
            committed.index);
    }
}

void sim_scale_check_replica(struct sim_replica *s)
{
    struct sim *sim = s->node->sim;
    if (sim->scale == NULL) {
        return;
    }
    struct sim_scale_group *g = &sim->scale->of[s->index];
    if (s->replica.raft.state == RAFT_LEADER) {
        check_one_leader(s, g);
    }
    /* Only a replica that lags can help to elect a log that lags. */
    if (note_commit(s, g) || is_before(sim_disk_end(&s->disk), g->committed)) {
        for (struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
            if (!n->wiped) {
                check_not_electable(&n->replicas[s->index], g->committed);
            }
        }
    }
}

static bool has_voters_of(const struct replica *r, const struct replica_set *set)
{
    uint64_t voters[LIMIT_REPLICAS];
    bool has = replica_voters(r, voters) == set->n_voters;
    for (unsigned i = 0; i < set->n_voters; i++) {
        has = has && replica_role_of(r, set->nodes[i]) == CONFIG_VOTER;
    }
    return has;
}

/* A leader with an older list could bring a node back that is about to delete its log. A node with other
 * voters may have got them from such a leader already. */
void sim_scale_check_move(struct sim *sim, uint32_t group, const struct replica_set *set)
{
    for (unsigned i = 0; i < set->n_voters; i++) {
        const struct sim_node *n = &sim->nodes[set->nodes[i] - 1];
        if (n->identity.standing == STANDING_VOTER && n->copy.members.version < set->version) {
            sim_history_fail(&sim->history, "the move of group %" PRIu32 " ends, but node %u lacks its row",
                group, n->index);
        }
        /* A node that has started again may have lost the configuration that it had reported. */
        const struct sim_replica *s = &n->replicas[group];
        if (sim_node_runs(n) && n->process_id <= sim->scale->of[group].last_process && s->held &&
            !has_voters_of(&s->replica, set)) {
            sim_history_fail(&sim->history,
                "the move of group %" PRIu32 " ends, but node %u has other voters", group, n->index);
        }
    }
}

void sim_scale_check_drop(const struct sim_replica *s)
{
    struct sim *sim = s->node->sim;
    struct sim_scale_group *g = &sim->scale->of[s->index];
    g->left |= UINT32_C(1) << s->node->index;
    if (sim_disk_end(&s->disk).index == 0 || sim_recover_has_begun(sim)) {
        return; /* it has acknowledged nothing, or g->committed is not kept up */
    }
    for (struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
        const struct sim_disk *d = &n->replicas[s->index].disk;
        if (!n->wiped && !is_before(sim_disk_end(d), g->committed) &&
            (sim_configuration_on_disk(d).voters >> s->node->index & 1) != 0) {
            sim_history_fail(&sim->history,
                "node %u deletes its replica of group %" PRIu32 ", but is a voter in the log of node %u",
                s->node->index, s->index, n->index);
        }
    }
}

static bool follows_set(const struct replica *r, const struct replica_set *set)
{
    return has_voters_of(r, set) && r->raft.configuration.n == set->n_voters &&
           r->raft.configuration_uncommitted_index == 0;
}

const char *sim_scale_find_unsettled(struct sim *sim)
{
    const struct cluster_nodes *list = &sim->members->list;
    const struct placement *p = &list->placement;
    if (p->n_replica_sets != sim->n_groups) {
        return "the list has not counted a group";
    }
    for (uint32_t g = 0; g < p->n_replica_sets; g++) {
        if (p->replica_sets[g].moving) {
            return "a group is still moving";
        }
        for (const struct cluster_node *node = list->nodes; node < list->nodes + list->n_nodes; node++) {
            const struct sim_replica *s = &sim->nodes[node->id - 1].replicas[g];
            bool named = replica_set_names(&p->replica_sets[g], node->id);
            /* A node that crashes just after a split keeps the offshoot's folder for its vote. If the
             * offshoot moves away before the node opens that folder, only the node's next start deletes
             * it. */
            if (s->held != named || (!named && s->disk.term != 0 && !s->kept_unopened)) {
                return "a node has other replicas than the rows say";
            }
            if (named && !follows_set(&s->replica, &p->replica_sets[g])) {
                return "a configuration differs from its row";
            }
        }
    }
    return placement_in_transition(list) && !p->paused ? "the planner is not at rest" : NULL;
}

void sim_scale_trace_replicas(struct sim *sim)
{
    for (uint32_t g = 0; sim->scale != NULL && g < sim->n_groups; g++) {
        struct sim_replica *leader = sim_ready_leader(sim, g);
        for (struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
            struct sim_replica *s = &n->replicas[g];
            if (!sim_node_runs(n) || !s->held) {
                continue;
            }
            struct configuration_view view;
            struct configuration_step step = replica_nodes(&s->replica, &view);
            struct sim_configuration c = sim_configuration_on_disk(&s->disk);
            struct log_floor end = sim_disk_end(&s->disk);
            sim_trace(sim,
                "node %u group %" PRIu32 ": %s in term %llu, log %" PRIu64 "/%" PRIu64
                ", voters %#x, standbys %#x, "
                "list %" PRIu64 ", %s, match %" PRIu64 ", step %s%s",
                n->index, g, raft_state_name(s->replica.raft.state), s->replica.raft.current_term, end.term,
                end.index, c.voters, c.standbys, n->copy.members.version, standing_name(n->identity.standing),
                leader != NULL ? replica_match_index(&leader->replica, n->index + 1) : 0,
                configuration_wait_name(step.wait), replica_caught_up(&s->replica) ? ", caught up" : "");
        }
    }
}
