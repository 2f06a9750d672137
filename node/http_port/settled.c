#include "node/http_port/settled.h"

#include <inttypes.h>
#include <string.h>

#include "proto/cluster/mode.h"
#include "proto/problems/problems.h"

enum { VOTERS_MIN = 3 }; /* with fewer voters, restarting one loses the quorum */

static bool has_id(const uint64_t *ids, size_t n, uint64_t id)
{
    for (size_t i = 0; i < n; i++) {
        if (ids[i] == id) {
            return true;
        }
    }
    return false;
}

static const Wbrpc__StatusReply *fresh_status(const struct settled_view *view, unsigned node)
{
    bool fresh = view->now_ms - view->nodes[node].heard_ms < SETTLED_STATUS_AGE_MAX_MS;
    return fresh ? view->nodes[node].status : NULL;
}

/* The ready leader with the highest term, or NULL. */
static const Wbrpc__GroupStatus *heard_leader(const struct settled_view *view, uint32_t group)
{
    const Wbrpc__GroupStatus *leader = NULL;
    for (unsigned i = 0; i < view->list->n_nodes; i++) {
        const Wbrpc__GroupStatus *replica = status_reply_group(fresh_status(view, i), group);
        if (replica != NULL && replica->ready && (leader == NULL || replica->term > leader->term)) {
            leader = replica;
        }
    }
    return leader;
}

void settled_tick(struct settled *s, const struct settled_view *view)
{
    s->previous = s->newest;
    s->newest.noted_ms = view->now_ms;
    for (uint32_t group = 0; group < view->group_count; group++) {
        const Wbrpc__GroupStatus *leader = heard_leader(view, group);
        s->newest.indexes[group] = leader != NULL ? leader->commit_index : 0;
    }
}

static bool leader_follows_row(const Wbrpc__GroupStatus *leader, const struct placement *placement)
{
    if (leader->group >= placement->n_replica_sets) {
        return false;
    }
    const struct replica_set *set = &placement->replica_sets[leader->group];
    for (size_t i = 0; i < leader->n_voters; i++) {
        if (!replica_set_names(set, leader->voters[i])) {
            return false;
        }
    }
    return !leader->changing && !set->moving && leader->n_voters == set->n_voters;
}

static bool leader_follows_list(const Wbrpc__GroupStatus *leader, const struct cluster_nodes *list)
{
    if (cluster_rules(list)->voters_from_set) {
        return leader_follows_row(leader, &list->placement);
    }
    size_t voters = 0;
    for (const struct cluster_node *m = list->nodes; m < list->nodes + list->n_nodes; m++) {
        if (m->voter != has_id(leader->voters, leader->n_voters, m->id)) {
            return false;
        }
        if (m->voter) {
            voters++;
        }
    }
    return !leader->changing && voters == leader->n_voters;
}

static const Wbrpc__GroupStatus *require_leader(
    const struct settled_view *view, uint32_t group, struct buf *why)
{
    const Wbrpc__GroupStatus *leader = heard_leader(view, group);
    if (leader == NULL) {
        buf_printf(why, "this node hears no ready leader of group %" PRIu32, group);
    }
    return leader;
}

static bool check_group(const struct settled_view *view, uint32_t group, struct buf *why)
{
    const Wbrpc__GroupStatus *leader = require_leader(view, group, why);
    if (leader == NULL) {
        return false;
    }
    if (!leader_follows_list(leader, view->list)) {
        buf_printf(why, "group %" PRIu32 " is changing its voters", group);
    } else if (leader->n_voters < VOTERS_MIN) {
        buf_printf(why, "group %" PRIu32 " has only %zu voters, and needs them all", group, leader->n_voters);
    } else {
        return true;
    }
    return false;
}

/* Check that the replica of @group on @node is up to date. The caller has checked that the node has a fresh
 * status. */
static bool check_replica(
    const struct settled *s, const struct settled_view *view, unsigned node, uint32_t group, struct buf *why)
{
    uint64_t id = view->list->nodes[node].id;
    const Wbrpc__GroupStatus *replica = status_reply_group(view->nodes[node].status, group);
    const Wbrpc__GroupStatus *leader = require_leader(view, group, why);
    if (leader == NULL) {
        return false;
    }
    bool answered_newest = view->nodes[node].heard_ms >= s->newest.noted_ms;
    uint64_t goal = answered_newest ? s->newest.indexes[group] : s->previous.indexes[group];
    if (replica == NULL || replica->term != leader->term || replica->leader_id == 0 ||
        has_id(leader->silent, leader->n_silent, id)) {
        buf_printf(why, "node %" PRIu64 " has no contact with the leader of group %" PRIu32, id, group);
    } else if (goal == 0) {
        buf_printf(why, "this node has only just heard from the leader of group %" PRIu32, group);
    } else if (replica->applied_index < goal) {
        buf_printf(why, "node %" PRIu64 " is %" PRIu64 " log entries behind in group %" PRIu32, id,
            goal - replica->applied_index, group);
    } else {
        return true;
    }
    return false;
}

static bool check_node(
    const struct settled *s, const struct settled_view *view, unsigned node, struct buf *why)
{
    const struct cluster_node *member = &view->list->nodes[node];
    const Wbrpc__StatusReply *status = fresh_status(view, node);
    if (status == NULL) {
        buf_printf(why, "node %" PRIu64 " does not answer", member->id);
        return false;
    }
    for (uint32_t group = 0; group < view->group_count; group++) {
        if (cluster_node_holds(view->list, member->id, group) && !check_replica(s, view, node, group, why)) {
            return false;
        }
    }
    if (status->standing == NULL || strcmp(status->standing, "voter") != 0 || member->state == NODE_JOINING) {
        buf_printf(why, "node %" PRIu64 " began with an empty folder, and may not vote yet", member->id);
        return false;
    }
    return true;
}

static bool votes_anywhere(const struct settled_view *view, const struct cluster_node *member)
{
    if (!cluster_rules(view->list)->voters_from_set) {
        return member->voter;
    }
    for (uint32_t group = 0; group < view->group_count; group++) {
        if (cluster_node_holds(view->list, member->id, group)) {
            return true;
        }
    }
    return false;
}

bool settled_check(const struct settled *s, const struct settled_view *view, struct buf *why)
{
    for (uint32_t group = 0; group < view->group_count; group++) {
        if (!check_group(view, group, why)) {
            return false;
        }
    }
    for (unsigned i = 0; i < view->list->n_nodes; i++) {
        if ((i == view->self || votes_anywhere(view, &view->list->nodes[i])) &&
            !check_node(s, view, i, why)) {
            return false;
        }
    }
    return true;
}

bool settled_check_self(const struct settled *s, const struct settled_view *view, struct buf *why)
{
    return check_node(s, view, view->self, why);
}
