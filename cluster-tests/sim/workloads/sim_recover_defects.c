/* The planted defects of a recovery. They falsify what the planner sees or decides, or replace a function of
 * the product as in sim_defects.c. */
#include "cluster-tests/sim/workloads/sim_recover.h"

#include "node/state/state_recovery.h"
#include "node/state/state_split.h"
#include "raft/roster/roster_private.h"

static enum sim_defect active;
static bool seeding;

void sim_recover_set_defect(enum sim_defect defect)
{
    active = defect;
}

static const struct recovery_node *find_in_view(const struct recovery_view *view, uint64_t id)
{
    for (unsigned i = 0; i < view->n_nodes; i++) {
        if (view->nodes[i].id == id) {
            return &view->nodes[i];
        }
    }
    return NULL;
}

void sim_recover_spoil_view(
    const struct cluster_nodes *list, const struct node_ids *lost, struct recovery_view *view)
{
    for (uint32_t g = 0; active == SIM_FENCE_UNWATCHED && g < view->groups; g++) {
        view->fences[g].use = RECOVERY_FENCE_SILENT;
    }
    for (unsigned i = 0; active == SIM_FRESH_IGNORED && i < view->n_nodes; i++) {
        view->nodes[i].is_fresh = false;
    }
    for (unsigned i = 0; active == SIM_EACH_NODE_DECIDES && i < view->n_nodes; i++) {
        const struct recovery_node *other = &view->nodes[i];
        if (other->able && other->id < view->self_id && view->nodes[0].able) {
            view->self_id = other->id; /* it takes itself for the lowest node */
        }
    }
    for (unsigned i = 0; active == SIM_SILENT_IS_EMPTY && i < list->n_nodes; i++) {
        uint64_t id = list->nodes[i].id;
        if (find_in_view(view, id) == NULL && !node_ids_has(lost, id)) {
            view->nodes[view->n_nodes++] = (struct recovery_node){.id = id};
        }
    }
}

void sim_recover_spoil_plan(const struct recovery_view *view, struct recovery *plan)
{
    if (active == SIM_LIST_WITHOUT_GAP && recovery_restarts_first_group(plan)) {
        plan->next.version -= RECOVERY_LIST_VERSION_GAP;
    }
    for (const struct recovered_group *g = plan->groups; g < plan->groups + plan->n_groups; g++) {
        struct replica_set *set = &plan->next.placement.replica_sets[g->group];
        set->version = plan->next.version < set->version ? plan->next.version : set->version;
        if (active == SIM_SECOND_LOG_SEEDS && find_in_view(view, set->nodes[1])->able) {
            set->seeder = set->nodes[1];
        }
        if (active == SIM_OLD_SURVIVOR_KEPT || active == SIM_MISSED_SPLIT_KEPT) {
            set->keeps_log = g->survivor_id != 0;
        }
        if (active == SIM_FLOOR_WITHOUT_GAP) {
            set->floor.index -= RECOVERY_FLOOR_INDEX_GAP - 1;
        }
        if (active == SIM_TERM_WITHOUT_GAP) {
            set->floor.term -= RECOVERY_FLOOR_TERM_GAP - 1;
        }
    }
}

uint32_t sim_recover_spoil_groups(const struct state *state, uint32_t group, uint32_t groups)
{
    if (active == SIM_MISSED_SPLIT_KEPT && state->claimed && state_next_offshoot(state, group) < groups) {
        return state_next_offshoot(state, group);
    }
    return groups;
}

__typeof__(state_is_outrun) __real_state_is_outrun, __wrap_state_is_outrun;
bool __wrap_state_is_outrun(const struct state *s, uint64_t last_batch)
{
    return active != SIM_OLD_SURVIVOR_KEPT && active != SIM_LATE_BATCH_IGNORED &&
           __real_state_is_outrun(s, last_batch);
}

__typeof__(replica_apply_whole_log) __real_replica_apply_whole_log, __wrap_replica_apply_whole_log;
bool __wrap_replica_apply_whole_log(struct replica *r, uint64_t term)
{
    return active == SIM_LOG_NOT_APPLIED || __real_replica_apply_whole_log(r, term);
}

__typeof__(roster_note_past_recoveries) __real_roster_note_past_recoveries,
    __wrap_roster_note_past_recoveries;
void __wrap_roster_note_past_recoveries(
    const struct roster *r, struct roster_peer *peer, const struct greeting *answer, uint64_t asked_ms)
{
    __real_roster_note_past_recoveries(r, peer, answer, asked_ms);
    if (active == SIM_VOTES_IN_OLD_RECOVERY) {
        peer->new_recovery_term = 1;
    }
}

__typeof__(roster_seed_recovered) __real_roster_seed_recovered, __wrap_roster_seed_recovered;
bool __wrap_roster_seed_recovered(struct roster *r, roster_seed_maker *make, void *data)
{
    seeding = true;
    bool done = __real_roster_seed_recovered(r, make, data);
    seeding = false;
    return done;
}

__typeof__(roster_votes) __real_roster_votes, __wrap_roster_votes;
bool __wrap_roster_votes(const struct roster *r)
{
    return (active == SIM_EMPTIED_SEEDS && seeding) || __real_roster_votes(r);
}
