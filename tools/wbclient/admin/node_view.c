#include "tools/wbclient/admin/node_view.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/cluster/mode.h"
#include "proto/cluster/placement.h"
#include "proto/problems/problems.h"
#include "proto/slot.h"
#include "tools/wbclient/admin/advice.h"

bool node_ids_have(struct wbcache_node_ids set, uint64_t id)
{
    for (size_t i = 0; i < set.n; i++) {
        if (set.ids[i] == id) {
            return true;
        }
    }
    return false;
}

struct cluster_nodes *node_view_list(const struct wbcache_status *status)
{
    size_t len;
    const void *encoded = wbcache_members_encoded(status, &len);
    struct cluster_nodes *list = xmalloc(sizeof *list);
    if (!cluster_nodes_decode(bytes_of(encoded, len), list)) {
        free(list);
        return NULL;
    }
    return list;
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
    const struct wbcache_group_details *best[LIMIT_GROUPS] = {0};
    uint64_t best_index[LIMIT_GROUPS] = {0};
    for (size_t i = 0; i < status->n_nodes; i++) {
        for (uint32_t group = 0; group < status->nodes[i].n_groups; group++) {
            const struct wbcache_group_details *replica = status_replica(status, i, group);
            uint64_t commit_index = status->nodes[i].groups[group].commit_index;
            if (replica != NULL && commit_index >= best_index[group]) {
                best_index[group] = commit_index;
                best[group] = replica;
            }
        }
    }
    for (uint32_t group = 0; group < LIMIT_GROUPS; group++) {
        if (best[group] != NULL && node_ids_have(best[group]->voters, id)) {
            votes++;
        }
    }
    return votes;
}

bool node_view_holds(const struct wbcache_status *status, uint64_t id, uint32_t group)
{
    if (wbcache_placement(status) == NULL) {
        return true;
    }
    const struct wbcache_group_nodes *row = wbcache_group_nodes(status, group);
    return row != NULL && (node_ids_have(row->voters, id) || node_ids_have(row->leaving, id));
}

uint32_t node_view_held_groups(const struct wbcache_status *status, uint64_t id)
{
    uint32_t count = status_group_count(status), held = 0;
    for (uint32_t group = 0; group < count; group++) {
        if (node_view_holds(status, id, group)) {
            held++;
        }
    }
    return held;
}

const char *node_view_role(const struct wbcache_status *status, uint64_t id)
{
    return node_view_votes(status, id) > 0 ? "voter" : "standby";
}

static bool group_follows_list(
    const struct wbcache_status *status, uint32_t group, const struct wbcache_group_details *leader)
{
    if (wbcache_placement(status) != NULL) {
        const struct wbcache_group_nodes *row = wbcache_group_nodes(status, group);
        return row != NULL && !row->moving && !leader->changing;
    }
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
        if (wbcache_members_version(status) > 0 && !group_follows_list(status, group, leader)) {
            explain_change(leader, group, why);
            return false;
        }
    }
    return true;
}

/* A move ends only when all voters of its row report. Returns one that does not answer, or 0. */
static uint64_t silent_voter_of_move(const struct wbcache_status *status, uint32_t group)
{
    const struct wbcache_group_nodes *row = wbcache_group_nodes(status, group);
    for (size_t i = 0; row != NULL && row->moving && i < row->voters.n; i++) {
        if (node_view_answer(status, row->voters.ids[i]) == NULL) {
            return row->voters.ids[i];
        }
    }
    return 0;
}

/* Name the nodes that are up, but can be given no group. @why is empty. */
static void explain_unfit_nodes(const struct wbcache_status *status, char why[NODE_VIEW_TEXT_BYTES])
{
    struct arena arena;
    arena_init(&arena);
    struct buf nodes = {0}; /* each begins with ", " */
    for (size_t i = 0; i < status->n_nodes; i++) {
        uint64_t id = status->nodes[i].node_id;
        const struct wbcache_member *member = node_view_member(status, id);
        if (member == NULL || strcmp(member->state, "up") != 0) {
            continue;
        }
        const Wbrpc__StatusReply *reply = advice_reply(status, i, &arena);
        if (reply == NULL || reply->disk_low) {
            buf_printf(&nodes, ", node %" PRIu64 " (%s)", id, reply == NULL ? "no answer" : "short of disk");
        }
    }
    if (nodes.len > 0) {
        snprintf(why, NODE_VIEW_TEXT_BYTES, "repair or drain what can take no group: %.200s",
            (const char *)nodes.data + 2);
    }
    buf_deinit(&nodes);
    arena_deinit(&arena);
}

/* Write what holds up a split or a move, or "". */
static void explain_scaling_obstacle(const struct wbcache_status *status, char why[NODE_VIEW_TEXT_BYTES])
{
    const struct wbcache_placement *p = wbcache_placement(status);
    why[0] = '\0';
    for (uint32_t group = 0; group < p->groups && why[0] == '\0'; group++) {
        const struct wbcache_group_details *leader = node_view_leader(status, group);
        uint64_t silent_id = silent_voter_of_move(status, group);
        if (silent_id != 0) {
            snprintf(why, NODE_VIEW_TEXT_BYTES,
                "node %" PRIu64 " does not answer: start, drain or replace it", silent_id);
        } else if (leader == NULL) {
            snprintf(why, NODE_VIEW_TEXT_BYTES, "group %" PRIu32 " has no ready leader", group);
        } else if (problem_change_obstacle(leader->change_waits_for) != NULL) {
            explain_change(leader, group, why);
        }
    }
    if (why[0] == '\0' && p->groups < p->groups_wanted) {
        uint32_t origin = slot_origin(p->groups_at_birth, p->groups);
        const struct wbcache_group_details *leader = node_view_leader(status, origin);
        if (leader != NULL && leader->split_waits_for[0] != '\0') {
            snprintf(why, NODE_VIEW_TEXT_BYTES, "group %" PRIu32 " cannot split: %s", origin,
                leader->split_waits_for);
        }
    }
    if (why[0] == '\0') {
        explain_unfit_nodes(status, why);
    }
}

bool node_view_scaled(const struct wbcache_status *status, char why[NODE_VIEW_TEXT_BYTES])
{
    struct cluster_nodes *list = node_view_list(status);
    char progress[LIMIT_REFUSAL_BYTES], obstacle[NODE_VIEW_TEXT_BYTES];
    bool busy = list != NULL && cluster_rules(list)->runs_planner && placement_describe(list, progress);
    free(list);
    if (!busy) {
        return node_view_settled(status, why);
    }
    explain_scaling_obstacle(status, obstacle);
    snprintf(why, NODE_VIEW_TEXT_BYTES, "%s%s%.300s", progress, obstacle[0] != '\0' ? "; " : "", obstacle);
    return false;
}
