/* Which replicas a node has under a placement (cluster_nodes.h).
 *
 * A move. The node opens a replica when the group's replica set names it, and the group's leader then makes
 * it a voter. It deletes the replica when the replica set no longer names it, and so forgets its votes and
 * entries. That is safe because the replica set has a floor by then, which every later replica of the group
 * on this node obeys. For example, C is down while a group moves from ABC to ADE. B is given the group again,
 * empty. C returns, and believes in ABC: without the floor, it would win with B's vote.
 *
 * A split. Each voter that applies the entry seeds its replica of the offshoot, unless that has a log
 * already. The origin takes no snapshot until the offshoot has committed an entry of its own. So a seed that
 * a crash has kept from the disk is made again, and the other voters get the entry, rather than a snapshot
 * that is past it. A node that has missed the entry nevertheless opens the offshoot empty. No message ever
 * opens a replica. */
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "raft/roster/roster_private.h"

/* The term of every seed of a split. The offshoot's first leader has a higher one. */
enum { SEED_TERM = 1 };

const struct replica_set *roster_replica_set(const struct roster *r, uint32_t group)
{
    const struct placement *p = &r->copy.members.placement;
    return group < p->n_replica_sets ? &p->replica_sets[group] : NULL;
}

struct slot_map roster_slot_map(const struct roster *r)
{
    return (struct slot_map){r->config.group_count, r->groups_known};
}

void roster_note_groups(struct roster *r, uint32_t groups)
{
    if (groups > r->groups_known) {
        r->groups_known = groups;
        r->poll_due = true;
    }
}

bool roster_starts_with(const struct cluster_nodes *list, const struct identity *identity, uint64_t node_id,
    uint32_t group_count, uint32_t group)
{
    if (cluster_rules(list)->each_node_holds_all) {
        return group < group_count;
    }
    return identity_has_log(identity, group) || cluster_node_holds(list, node_id, group);
}

void roster_note_logs(struct roster *r)
{
    bool changed = false;
    for (uint32_t g = 0; g < r->groups_known; g++) {
        struct replica *replica = r->config.replicas[g];
        if (replica == NULL || identity_has_log(&r->identity, g)) {
            continue;
        }
        struct replica_info info;
        replica_info(replica, &info);
        if (info.stored_index > 0) {
            identity_set_log(&r->identity, g, true);
            changed = true;
        }
    }
    if (changed) {
        r->config.ops->save(r->config.data, &r->identity);
    }
}

/* ---- Splits ---- */

/* An offshoot needs an election, and a node that has lost its folder gets its vote back only from a
 * leader. */
static bool replica_set_can_elect(const struct roster *r, const struct replica_set *set)
{
    unsigned votes = 0;
    for (unsigned i = 0; i < set->n_voters; i++) {
        if (roster_may_lead(r, set->nodes[i])) {
            votes++;
        }
    }
    return 2 * votes > set->n_voters;
}

const struct replica_set *roster_split_is_due(struct roster *r, uint32_t group, uint32_t *offshoot)
{
    const struct placement *p = &r->copy.members.placement;
    struct replica *replica = r->config.replicas[group];
    if (!p->splitting || slot_origin(p->born, p->n_replica_sets) != group || p->replica_sets[group].moving ||
        replica == NULL) {
        return NULL;
    }
    struct configuration_view view;
    if (replica_nodes(replica, &view).wait != CONFIG_SETTLED || view.leader_id == 0 ||
        view.n_servers != p->replica_sets[group].n_voters ||
        !replica_set_can_elect(r, &p->replica_sets[group])) {
        return NULL;
    }
    *offshoot = p->n_replica_sets;
    return &p->replica_sets[group];
}

bool roster_wants_seed(const struct roster *r, uint32_t offshoot, const uint32_t *voters, unsigned n_voters)
{
    const struct replica_set *set = roster_replica_set(r, offshoot);
    struct replica *replica = r->config.replicas[offshoot];
    if ((set != NULL && !replica_set_names(set, r->config.node_id)) ||
        (replica != NULL && raft_last_index(&replica->raft) > 0)) {
        return false;
    }
    for (unsigned i = 0; i < n_voters; i++) {
        if (voters[i] == r->config.node_id) {
            return true;
        }
    }
    return false;
}

void roster_free_seed(struct roster_group *group)
{
    if (group->seed != NULL) {
        buf_deinit(&group->seed->snapshot);
        free(group->seed);
        group->seed = NULL;
    }
}

void roster_seed(struct roster *r, uint32_t offshoot, const struct replica_seed *seed)
{
    struct roster_group *group = &r->groups[offshoot];
    roster_free_seed(group);
    group->seed = xmalloc(sizeof *group->seed);
    *group->seed = *seed;
    group->seed->at.term = SEED_TERM;
    roster_note_groups(r, offshoot + 1);
    r->poll_due = true;
    struct replica *origin = r->config.replicas[slot_origin(r->config.group_count, offshoot)];
    if (origin != NULL) {
        replica_hold_snapshots(origin, true);
    }
}

static void plant_seed(struct roster *r, uint32_t g)
{
    struct replica *replica = r->config.replicas[g];
    if (raft_last_index(&replica->raft) > 0 || replica_seed(replica, r->groups[g].seed)) {
        roster_free_seed(&r->groups[g]);
    }
}

/* Might a majority of the offshoot @g still need seeds? */
static bool offshoot_depends_on_origin(struct roster *r, uint32_t g)
{
    struct roster_group *group = &r->groups[g];
    struct replica *replica = r->config.replicas[g];
    const struct replica_set *set = roster_replica_set(r, g);
    if (set != NULL && set->floor.index != 0) {
        return false;
    }
    if (replica == NULL) {
        return group->seed != NULL;
    }
    struct group_report report;
    replica_report(replica, &report);
    if (group->own_index == 0 && report.last.term > SEED_TERM) {
        group->own_index = report.last.index;
    }
    return group->own_index == 0 || report.applied_index < group->own_index;
}

static void hold_snapshots_of_origins(struct roster *r)
{
    bool held[LIMIT_GROUPS] = {false};
    for (uint32_t g = r->config.group_count; g < r->groups_known; g++) {
        if (offshoot_depends_on_origin(r, g)) {
            held[slot_origin(r->config.group_count, g)] = true;
        }
    }
    for (uint32_t g = 0; g < r->groups_known; g++) {
        if (r->config.replicas[g] != NULL) {
            replica_hold_snapshots(r->config.replicas[g], held[g]);
        }
    }
}

/* ---- Opening and dropping ---- */

/* Has the group's leader added a server by a newer list than this node has? That server may be this node,
 * which may then have acknowledged entries as a voter. */
static bool replica_is_ahead_of_list(const struct roster *r, uint32_t g)
{
    struct configuration_view view = {0};
    if (r->config.replicas[g] != NULL) {
        (void)replica_nodes(r->config.replicas[g], &view);
    }
    return view.version > r->copy.members.version;
}

/* An offshoot that the list has not counted yet is held by the nodes whose replicas of the origin know of
 * it. */
static bool should_hold_group(const struct roster *r, uint32_t g)
{
    const struct replica_set *set = roster_replica_set(r, g);
    if (set != NULL) {
        return replica_set_names(set, r->config.node_id) || replica_is_ahead_of_list(r, g);
    }
    if (r->config.replicas[g] != NULL || r->groups[g].seed != NULL) {
        return true;
    }
    struct replica *origin = r->config.replicas[slot_origin(r->config.group_count, g)];
    struct group_report report = {0};
    if (origin != NULL) {
        replica_report(origin, &report);
    }
    return report.groups_known > g;
}

static void open_group_replica(struct roster *r, uint32_t g)
{
    struct replica *replica = r->config.ops->open_replica(r->config.data, g);
    if (replica == NULL) {
        r->holds_all_due = false;
        return;
    }
    r->config.replicas[g] = replica;
    replica_set_vote(replica, roster_replica_vote(r));
    roster_set_replica_targets(r);
}

static void drop_group_replica(struct roster *r, uint32_t g)
{
    CHECK(roster_replica_set(r, g) != NULL && !cluster_node_holds(&r->copy.members, r->config.node_id, g));
    r->identity.dropped_entries += raft_last_index(&r->config.replicas[g]->raft);
    identity_set_log(&r->identity, g, false);
    r->config.ops->save(r->config.data, &r->identity);
    r->config.replicas[g] = NULL;
    r->groups[g].own_index = 0;
    r->config.ops->drop_replica(r->config.data, g);
}

bool roster_knows_its_groups(const struct roster *r)
{
    return r->list_confirmed && r->holds_all_due;
}

void roster_poll_groups(struct roster *r)
{
    r->holds_all_due = true;
    for (uint32_t g = 0; g < r->groups_known; g++) {
        if (!should_hold_group(r, g)) {
            roster_free_seed(&r->groups[g]);
            if (r->config.replicas[g] != NULL) {
                drop_group_replica(r, g);
            }
            continue;
        }
        if (r->config.replicas[g] == NULL) {
            open_group_replica(r, g);
        }
        if (r->config.replicas[g] != NULL && r->groups[g].seed != NULL) {
            plant_seed(r, g);
        }
    }
    roster_note_logs(r);
    hold_snapshots_of_origins(r);
}
