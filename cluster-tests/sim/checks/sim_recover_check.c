/* What a recovery promises. No replica set goes back, and no version is used twice. An acknowledged write
 * survives if the best log that is left has it, unless the database is ahead of that log. Afterwards all
 * groups serve. */
#include <inttypes.h>
#include <stdlib.h>

#include "cluster-tests/sim/workloads/sim_recover.h"
#include "node/state/state_split.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "raft/replica/replica_private.h"

enum { WRITE_DEADLINE_MS = 2000 };

/* ---- Writes and replica sets ---- */

static void on_write_done(struct group_request *request)
{
    struct sim_recover_write *w = list_entry(request, struct sim_recover_write, request);
    struct sim_recover *r = w->sim->recover;
    if (request->status != STATUS_OK) {
        list_remove(&w->link);
        free(w);
        return;
    }
    w->at.index = request->index;
    if (w->result.version <= w->earlier_version) {
        sim_history_fail(&w->sim->history, "%s: version %" PRIu64 " is acknowledged after version %" PRIu64,
            r->names[w->key], w->result.version, w->earlier_version);
    }
    if (w->result.version > r->acknowledged[w->key]) {
        r->acknowledged[w->key] = w->result.version;
    }
}

void sim_recover_write(struct sim_replica *s, unsigned key)
{
    struct sim_recover *r = s->node->sim->recover;
    struct sim_recover_write *w = xmalloc(sizeof *w);
    *w = (struct sim_recover_write){.sim = s->node->sim,
        .key = key,
        .group = s->index,
        .at.term = s->ready_term,
        .earlier_version = r->acknowledged[key],
        .operation = {
            .kind = OPERATION_SET, .key = bytes_from_text(r->names[key]), .value = bytes_from_text("x")}};
    w->request = (struct group_request){.op = GROUP_UPDATE,
        .deadline_ms = sim_node_now_ms(s->node) + WRITE_DEADLINE_MS,
        .n = 1,
        .results = &w->result,
        .update.operations = &w->operation,
        .done = on_write_done};
    list_push_back(&r->writes, &w->link);
    group_submit(s->group, &w->request);
    sim_node_schedule_turn(s->node);
}

void sim_recover_check_commit(void *data, const struct fake_commit *commit)
{
    struct sim *sim = data;
    struct sim_recover *r = sim->recover;
    sim_trace(
        sim, "database: group %u batch %" PRIu64 " of %zu rows", commit->group, commit->batch, commit->n);
    for (const struct fake_write *w = commit->writes; w < commit->writes + commit->n; w++) {
        for (unsigned key = 0; key < SIM_RECOVER_KEYS; key++) {
            if (!bytes_equal(w->key, bytes_from_text(r->names[key]))) {
                continue;
            }
            if (w->version < r->flushed[key]) {
                sim_history_fail(&sim->history,
                    "%s goes back in the database, from version %" PRIu64 " to %" PRIu64, r->names[key],
                    r->flushed[key], w->version);
            }
            r->flushed[key] = w->version;
        }
    }
}

/* ---- What must survive ---- */

/* Has a log that ends at @end the committed entry @at? */
static bool log_has(struct log_floor end, struct log_floor at)
{
    return at.term <= end.term && at.index <= end.index;
}

void sim_recover_note_fence(struct sim *sim, uint32_t group)
{
    const struct fake_fence *fence = &sim->db.content.fences[group];
    struct sim_recover *r = sim->recover;
    for (struct sim_restart *restart = r->restarts; restart < r->restarts + r->n_restarts; restart++) {
        if (restart->group == group && fence->term < restart->floor.term &&
            !log_has(restart->kept, (struct log_floor){fence->term, fence->last_batch})) {
            restart->kept = (struct log_floor){0, 0};
        }
    }
}

void sim_recover_note_wipe(struct sim_node *n)
{
    struct sim_recover *r = n->sim->recover;
    for (uint32_t g = 0; !n->wiped && g < SIM_GROUPS_MAX; g++) {
        uint64_t index = sim_disk_end(&n->replicas[g].disk).index;
        if (index > r->forgotten[n->index][g]) {
            r->forgotten[n->index][g] = index;
        }
    }
    for (struct sim_restart *restart = r->restarts; restart < r->restarts + r->n_restarts; restart++) {
        if (restart->seeder_id == n->index + 1) {
            restart->kept = (struct log_floor){0, 0};
        }
    }
}

/* The end of the best log of @group that is left, also on a node that is down. Zero if it lacks a split. */
static struct log_floor find_best_log(const struct sim *sim, const struct cluster_nodes *list, uint32_t group)
{
    struct log_floor best = {0, 0};
    for (const struct cluster_node *node = list->nodes; node < list->nodes + list->n_nodes; node++) {
        const struct sim_node *n = &sim->nodes[node->id - 1];
        struct log_floor end = sim_disk_end(&n->replicas[group].disk);
        if (n->identity.standing == STANDING_VOTER && log_floor_is_below(best, end)) {
            best = end;
        }
    }
    for (uint32_t offshoot = sim->n_born; offshoot < sim->n_groups; offshoot++) {
        if (slot_origin(sim->n_born, offshoot) == group && !log_has(best, sim->recover->splits[offshoot])) {
            return (struct log_floor){0, 0};
        }
    }
    return best;
}

static void check_nobody_flushes(struct sim *sim, uint32_t group)
{
    const struct sim_replica *leader = sim_ready_leader(sim, group);
    if (leader != NULL && !leader->node->process.paused &&
        leader->ready_term == sim->db.content.fences[group].term) {
        sim_history_fail(&sim->history,
            "group %" PRIu32 " gets a new start while node %u leads it and flushes", group,
            leader->node->index);
    }
}

void sim_recover_check_plan(struct sim *sim, const struct recovery *plan)
{
    struct sim_recover *r = sim->recover;
    sim->result->recoveries++;
    sim->result->recoveries_unscaled += !r->was_placed;
    sim->result->recoveries_from_file += r->list_version == 0;
    if (recovery_restarts_first_group(plan) && plan->next.version <= r->list_version) {
        sim_history_fail(
            &sim->history, "the version %" PRIu64 " of the list is used twice", plan->next.version);
    }
    for (const struct recovered_group *g = plan->groups; g < plan->groups + plan->n_groups; g++) {
        const struct replica_set *set = &plan->next.placement.replica_sets[g->group];
        CHECK(r->n_restarts < SIM_RESTARTS_MAX);
        struct sim_restart *restart = &r->restarts[r->n_restarts++];
        *restart = (struct sim_restart){.group = g->group,
            .seeder_id = set->seeder,
            .floor = set->floor,
            .kept = find_best_log(sim, &plan->next, g->group)};
        sim_recover_note_fence(sim, g->group);
        check_nobody_flushes(sim, g->group);
        for (unsigned i = 0; i < sim->n_nodes; i++) {
            r->forgotten[i][g->group] = 0;
        }
        sim->result->logs_kept += set->keeps_log;
        sim->result->logs_dropped += !set->keeps_log && g->survivor_id != 0;
        sim->result->logs_gone += g->survivor_id == 0;
        sim_trace(sim,
            "group %" PRIu32 ": node %u seeds it %s its log at %" PRIu64 "/%" PRIu64 "; %" PRIu64 "/%" PRIu64
            " must survive",
            g->group, set->seeder - 1, set->keeps_log ? "with" : "without", set->floor.term, set->floor.index,
            restart->kept.term, restart->kept.index);
    }
}

static bool must_survive(const struct sim_recover *r, const struct sim_recover_write *w)
{
    for (const struct sim_restart *restart = r->restarts; restart < r->restarts + r->n_restarts; restart++) {
        if (restart->group == w->group && w->at.term < restart->floor.term &&
            !log_has(restart->kept, w->at)) {
            return false;
        }
    }
    return w->at.index != 0;
}

/* ---- Replicas ---- */

static const struct replica_set *set_of(const struct sim_replica *s)
{
    static const struct replica_set none;
    const struct cluster_nodes *list = &s->node->roster.copy.members;
    return s->index < cluster_nodes_count_sets(list) ? &list->placement.replica_sets[s->index] : &none;
}

void sim_recover_check_state(const struct sim_replica *s)
{
    struct sim *sim = s->node->sim;
    const struct state *state = group_state(s->group);
    if (state->applied_index < set_of(s)->floor.index) {
        return; /* a seeder also applies what was never committed */
    }
    struct sim_recover_point *point =
        &sim->recover->points[s->index][state->applied_index % SIM_RECOVER_POINTS];
    uint64_t hash = state_hash(state);
    if (point->index == state->applied_index && point->state_hash != hash) {
        sim_history_fail(&sim->history,
            "group %" PRIu32 ": two replicas have different states at index %" PRIu64, s->index,
            state->applied_index);
    }
    *point = (struct sim_recover_point){state->applied_index, hash};
}

static bool remains_in_list(const struct sim_node *n)
{
    return sim_node_is_member(n) && !node_ids_has(&n->sim->recover->lost, n->index + 1);
}

static bool lists_differ(const struct cluster_nodes *a, const struct cluster_nodes *b)
{
    struct buf encoded_a = {0}, encoded_b = {0};
    cluster_nodes_encode(a, &encoded_a);
    cluster_nodes_encode(b, &encoded_b);
    bool differ = !bytes_equal(buf_bytes(&encoded_a), buf_bytes(&encoded_b));
    buf_deinit(&encoded_a);
    buf_deinit(&encoded_b);
    return differ;
}

/* A version may be used again if its list was lost with the only folder that had it. */
void sim_recover_check_list(const struct sim_node *n)
{
    const struct cluster_nodes *own = &n->roster.copy.members;
    for (const struct sim_node *other = n->sim->nodes; other < n->sim->nodes + n->sim->n_nodes; other++) {
        const struct cluster_nodes *stored = &other->copy.members;
        if (remains_in_list(other) && own->version != 0 && stored->version == own->version &&
            lists_differ(own, stored)) {
            sim_history_fail(&n->sim->history, "nodes %u and %u have different lists of version %" PRIu64,
                n->index, other->index, own->version);
        }
    }
}

void sim_recover_check_node(const struct sim_node *n)
{
    for (const struct sim_replica *s = n->replicas; s < n->replicas + n->n_groups; s++) {
        if (!s->held) {
            continue;
        }
        const struct replica_set *set = set_of(s);
        if (set->seeder != 0 && s->replica.raft.state == RAFT_LEADER &&
            s->replica.raft.last_stored < RECOVERY_FLOOR_INDEX_GAP &&
            set->floor.index > RECOVERY_FLOOR_INDEX_GAP) {
            sim_history_fail(&n->sim->history,
                "node %u leads group %" PRIu32 " with a log from before the recovery", n->index, s->index);
        }
        /* sim_roster_check_early_votes checks a replica that has caught up. */
        if (set->seeder != 0 && n->identity.standing != STANDING_VOTER && !replica_caught_up(&s->replica) &&
            s->replica.p->vote != REPLICA_VOTE_NONE &&
            n->sim->recover->forgotten[n->index][s->index] >= set->floor.index) {
            sim_history_fail(&n->sim->history,
                "node %u group %" PRIu32 " votes in a recovery whose entries it has forgotten", n->index,
                s->index);
        }
    }
}

/* ---- The end ---- */

static uint32_t count_groups(const struct sim *sim)
{
    const struct cluster_nodes *list = &sim->members->list;
    return cluster_nodes_are_placed(list) ? list->placement.n_replica_sets : sim->n_born;
}

static const char *find_unsettled_in_group(struct sim *sim, uint32_t group)
{
    const struct sim_replica *leader = sim_ready_leader(sim, group);
    if (leader == NULL) {
        return "a group has no leader";
    }
    const struct state *state = group_state(leader->group);
    if (state->unproven || state_unflushed_entries(state) != 0 || state->flush.batch_count != 0) {
        return "a group does not serve or flush";
    }
    if (group_groups_known(leader->group) > count_groups(sim)) {
        return "the list has not counted a group";
    }
    for (const struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
        const struct sim_replica *s = &n->replicas[group];
        if (remains_in_list(n) && replica_role_of(&leader->replica, n->index + 1) != CONFIG_ABSENT &&
            (!s->held || group_state(s->group)->applied_index != state->applied_index)) {
            return "a replica is behind";
        }
    }
    return NULL;
}

const char *sim_recover_find_unsettled(struct sim *sim)
{
    const struct cluster_nodes *list = &sim->members->list;
    for (const struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
        if (remains_in_list(n) && (!sim_node_runs(n) || n->identity.standing != STANDING_VOTER)) {
            return "a node has no vote";
        }
    }
    for (uint32_t g = 0; g < count_groups(sim); g++) {
        const char *unsettled = find_unsettled_in_group(sim, g);
        if (unsettled != NULL) {
            return unsettled;
        }
    }
    return cluster_nodes_are_recovering(list) ? "the list still has the rows of a recovery" : NULL;
}

static void compare_key(struct sim *sim, unsigned key)
{
    struct bytes name = bytes_from_text(sim->recover->names[key]);
    uint32_t owner = slot_map_group((struct slot_map){sim->n_born, count_groups(sim)}, slot_of(name));
    const struct state_entry *e = state_find(group_state(sim_ready_leader(sim, owner)->group), name);
    if (e != NULL && e->has_value && e->version != sim->recover->flushed[key]) {
        sim_history_fail(&sim->history,
            "%s has version %" PRIu64 " in memory, and %" PRIu64 " in the database", sim->recover->names[key],
            e->version, sim->recover->flushed[key]);
    }
}

void sim_recover_compare(struct sim *sim)
{
    struct sim_recover *r = sim->recover;
    list_for_each (link, tmp, &r->writes) {
        const struct sim_recover_write *w = list_entry(link, struct sim_recover_write, link);
        if (w->at.index == 0 || w->result.version <= r->flushed[w->key]) {
            continue;
        }
        sim->result->writes_given_up++;
        if (must_survive(r, w)) {
            sim_history_fail(&sim->history,
                "%s: the write at %" PRIu64 "/%" PRIu64 " of group %" PRIu32 " is lost, although it was left",
                r->names[w->key], w->at.term, w->at.index, w->group);
        }
    }
    for (unsigned key = 0; key < SIM_RECOVER_KEYS; key++) {
        compare_key(sim, key);
    }
    for (uint32_t g = 0; g < count_groups(sim); g++) {
        if (state_next_offshoot(group_state(sim_ready_leader(sim, g)->group), g) < count_groups(sim)) {
            sim_history_fail(&sim->history, "group %" PRIu32 " still has the slots of an offshoot", g);
        }
    }
    if (cluster_nodes_are_placed(&sim->members->list) != r->was_placed) {
        sim_history_fail(&sim->history, "the recovery has scaled the cluster");
    }
}
