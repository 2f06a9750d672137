/* The cluster's list of members, as this node uses it. The list is replicated in the state of group 0. Every
 * node passes it on to its roster and its ports. The leader of group 0 also changes it, by the rules of
 * proto/cluster/cluster_nodes_change.h. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "node/process/node_internal.h"
#include "proto/base/check.h"
#include "proto/cluster/mode.h"
#include "proto/pb.h"
#include "raft/roster/nodes_survey.h"

/* ---- Following the list ---- */

static void log_nodes(const struct node *n)
{
    struct buf nodes = {0};
    for (unsigned i = 0; i < n->members.n_nodes; i++) {
        const struct cluster_node *node = &n->members.nodes[i];
        buf_printf(
            &nodes, "%s%" PRIu64 ":%s", i > 0 ? "," : "", node->id, cluster_node_state_name(node->state));
    }
    log_info(
        n->logger, "members", "version=%" PRIu64 " nodes=%s", n->members.version, (const char *)nodes.data);
    buf_deinit(&nodes);
    if (!config_node_equals(config_self(n->config), cluster_nodes_find(&n->members, n->config->node_id))) {
        log_warn(n->logger, "restart-needed",
            "keys=node.%" PRIu64 " detail=\"the list of members has other addresses for this node: it "
            "listens on them from its next start on\"",
            n->config->node_id);
    }
}

void node_follow_nodes(struct node *n, uint64_t now_ms)
{
    struct roster *roster = raft_host_roster(n->raft);
    const struct state *first = group_state(n->groups[0].group);
    if (first->claimed) {
        roster_set_cluster_tag(roster, load_be64(first->cluster_id));
    }
    if (first->members != NULL) {
        roster_set_nodes(roster, first->members, now_ms);
    }
    node_grow_groups(n, roster_slot_map(roster).groups);
    if (roster->copy.members.version == n->members.version || node_ports_are_closing(n)) {
        return;
    }
    n->members = roster->copy.members;
    log_nodes(n);
    node_share_budgets(n);
    node_note_moves(n, now_ms);
    if (n->redis.port != NULL) {
        node_redis_follow_nodes(n);
    }
    if (n->http != NULL) {
        node_http_follow_nodes(n);
    }
}

void node_drive_split(struct node *n)
{
    const struct placement *p = &n->members.placement;
    struct node_group *origin = p->splitting ? &n->groups[slot_origin(p->born, p->n_replica_sets)] : NULL;
    struct group_split split = {0};
    const struct replica_set *set =
        origin != NULL ? roster_split_is_due(raft_host_roster(n->raft), origin->index, &split.offshoot)
                       : NULL;
    if (n->splitting != NULL && (set == NULL || n->splitting != origin)) {
        group_want_split(n->splitting->group, NULL);
    }
    n->splitting = set != NULL ? origin : NULL;
    if (set != NULL) {
        split.n_voters = set->n_voters;
        memcpy(split.voters, set->nodes, set->n_voters * sizeof *split.voters);
        group_want_split(origin->group, &split);
    }
}

/* ---- Changing the list, on the leader of group 0 ---- */

/* The interval between two surveys of the groups while a node joins or leaves. That can last long, for
 * example if an added node is never started, and a survey in each turn of the loop would waste time. */
enum { SURVEY_MS = 50 };

enum cluster_nodes_verdict node_change_nodes(void *data, const struct cluster_nodes_change *change,
    struct cluster_nodes *next, char why[LIMIT_REFUSAL_BYTES])
{
    const struct node *n = data;
    const struct cluster_nodes *applied = group_state(n->groups[0].group)->members;
    struct nodes_survey survey;
    if (!nodes_survey_take(raft_host_roster(n->raft), &survey)) {
        snprintf(why, LIMIT_REFUSAL_BYTES, "group 0 has just changed its leader or its placement; try again");
        return NODES_NOT_NOW;
    }
    bool begins_placement =
        change->action == NODES_SCALE && (applied == NULL || !cluster_nodes_are_placed(applied));
    /* A group that has raised its level knows the cluster's identity, and needs no replica of group 0. */
    for (uint32_t g = 1; begins_placement && g < survey.view.group_count; g++) {
        if (group_state(n->groups[g].group)->level < group_state(n->groups[0].group)->level) {
            snprintf(why, LIMIT_REFUSAL_BYTES,
                "group %" PRIu32 " has not reached the feature level yet: see `wbclient upgrade status`", g);
            return NODES_NOT_NOW;
        }
    }
    struct cluster_nodes_change allowed = *change;
    allowed.guarded = change->guarded && group_state(n->groups[0].group)->level >= LEVEL_GUARDED_SPLIT;
    return cluster_nodes_change(applied != NULL ? applied : &n->members, &allowed, &survey.view, next, why);
}

void node_advance_nodes(struct node *n, uint64_t now_ms)
{
    struct group *first = n->groups[0].group;
    const struct cluster_nodes *applied = group_state(first)->members;
    if (applied == NULL || now_ms < n->survey_ms || !group_leads(first)) {
        return;
    }
    struct roster *roster = raft_host_roster(n->raft);
    if (n->resting_version != applied->version && !placement_in_transition(applied)) {
        n->resting_version = applied->version;
    }
    bool uncounted =
        cluster_rules(applied)->runs_planner && n->slot_map.groups > applied->placement.n_replica_sets;
    if (n->resting_version == applied->version && !uncounted) {
        return;
    }
    n->survey_ms = now_ms + SURVEY_MS;
    struct nodes_survey survey;
    struct cluster_nodes next;
    if (applied->version != roster->copy.members.version || !nodes_survey_take(roster, &survey)) {
        return;
    }
    if (placement_advance(applied, &survey.view, &n->pace, now_ms, &next)) {
        group_propose_nodes(first, &next);
    }
}

/* ---- The status ---- */

/* Report the Raft configuration of @replica. Only a leader adds which nodes are silent, and what the next
 * change of the configuration waits for. */
static void fill_configuration(struct replica *replica, struct arena *arena, Wbrpc__GroupStatus *out)
{
    struct configuration_view view;
    struct configuration_step step = replica_nodes(replica, &view);
    out->voters = arena_alloc(arena, LIMIT_REPLICAS * sizeof *out->voters);
    out->standbys = arena_alloc(arena, LIMIT_REPLICAS * sizeof *out->standbys);
    out->silent = arena_alloc(arena, LIMIT_REPLICAS * sizeof *out->silent);
    for (unsigned i = 0; i < view.n_servers; i++) {
        const struct configuration_server *server = &view.servers[i];
        if (server->role == CONFIG_VOTER) {
            out->voters[out->n_voters++] = server->id;
        } else if (server->role == CONFIG_STANDBY) {
            out->standbys[out->n_standbys++] = server->id;
        }
        if (view.leader_id != 0 && server->id != view.leader_id && !server->answers) {
            out->silent[out->n_silent++] = server->id;
        }
    }
    out->has_changing = out->changing = !view.committed;
    if (view.leader_id != 0 && step.wait != CONFIG_SETTLED) {
        out->change_waits_for = (char *)(uintptr_t)configuration_wait_name(step.wait);
        out->has_change_node = step.node_id != 0;
        out->change_node = step.node_id;
    }
}

void node_fill_nodes_status(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out)
{
    struct buf encoded;
    buf_init(&encoded);
    cluster_nodes_encode(&n->members, &encoded);
    CHECK(!encoded.failed);
    out->has_members = 1;
    out->members.len = encoded.len;
    out->members.data = memcpy(arena_alloc(arena, encoded.len), encoded.data, encoded.len);
    buf_deinit(&encoded);
    for (size_t i = 0; i < out->n_groups; i++) {
        fill_configuration(node_group_replica(&n->groups[out->groups[i]->group]), arena, out->groups[i]);
    }
}
