#include "tools/wbclient/admin/node_view.h"

#include <inttypes.h>
#include <string.h>

#include "proto/problems/problems.h"

bool node_ids_have(struct wbcache_node_ids set, uint64_t id)
{
    for (size_t i = 0; i < set.n; i++) {
        if (set.ids[i] == id) {
            return true;
        }
    }
    return false;
}

const struct wbcache_member *node_view_member(const struct wbcache_status *status, uint64_t id)
{
    const struct wbcache_member *m;
    for (size_t i = 0; (m = wbcache_member(status, i)) != NULL && m->id != id; i++) {
    }
    return m;
}

bool node_view_is_joining(const struct wbcache_status *status, uint64_t id)
{
    const struct wbcache_member *m = node_view_member(status, id);
    return m != NULL && strcmp(m->state, "joining") == 0;
}

const struct wbcache_node_status *node_view_answer(const struct wbcache_status *status, uint64_t id)
{
    for (size_t i = 0; i < status->n_nodes; i++) {
        if (status->nodes[i].node_id == id && status->nodes[i].code == WBCACHE_OK) {
            return &status->nodes[i];
        }
    }
    return NULL;
}

const struct wbcache_group_details *node_view_leader(const struct wbcache_status *status, uint32_t group)
{
    struct view leader = status_leader(status, group);
    bool ready = leader.group != NULL && leader.group->ready;
    return ready ? status_replica(status, (size_t)(leader.node - status->nodes), group) : NULL;
}

uint32_t node_view_votes(const struct wbcache_status *status, uint64_t id)
{
    uint32_t count = status_group_count(status), votes = 0;
    if (wbcache_members_version(status) == 0) {
        return count; /* nodes that are too old to have a member list all vote */
    }
    for (uint32_t group = 0; group < count; group++) {
        const struct wbcache_group_details *best = NULL;
        uint64_t best_index = 0;
        for (size_t i = 0; i < status->n_nodes; i++) {
            if (group < status->nodes[i].n_groups &&
                status->nodes[i].groups[group].commit_index >= best_index) {
                best_index = status->nodes[i].groups[group].commit_index;
                best = wbcache_group_details(status, i, group);
            }
        }
        if (best != NULL && node_ids_have(best->voters, id)) {
            votes++;
        }
    }
    return votes;
}

const char *node_view_role(const struct wbcache_status *status, uint64_t id)
{
    return node_view_votes(status, id) > 0 ? "voter" : "standby";
}

static bool group_follows_list(
    const struct wbcache_status *status, const struct wbcache_group_details *leader)
{
    size_t voters = 0;
    const struct wbcache_member *m;
    for (size_t i = 0; (m = wbcache_member(status, i)) != NULL; i++) {
        if (m->voter != node_ids_have(leader->voters, m->id)) {
            return false;
        }
        if (m->voter) {
            voters++;
        }
    }
    return !leader->changing && voters == leader->voters.n;
}

static void explain_change(const struct wbcache_group_details *leader, uint32_t group, char *why)
{
    const char *obstacle = problem_change_obstacle(leader->change_waits_for);
    if (obstacle == NULL) {
        snprintf(why, NODE_VIEW_TEXT_BYTES, "group %" PRIu32 " is changing its voters", group);
        return;
    }
    snprintf(why, NODE_VIEW_TEXT_BYTES, "group %" PRIu32 " cannot change its voters yet: node %" PRIu64 " %s",
        group, leader->change_node, obstacle);
}

bool node_view_settled(const struct wbcache_status *status, char why[NODE_VIEW_TEXT_BYTES])
{
    for (uint32_t group = 0; group < status_group_count(status); group++) {
        const struct wbcache_group_details *leader = node_view_leader(status, group);
        if (leader == NULL) {
            snprintf(why, NODE_VIEW_TEXT_BYTES, "group %" PRIu32 " has no ready leader", group);
            return false;
        }
        if (wbcache_members_version(status) > 0 && !group_follows_list(status, leader)) {
            explain_change(leader, group, why);
            return false;
        }
    }
    return true;
}
