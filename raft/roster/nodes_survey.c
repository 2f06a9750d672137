#include "raft/roster/nodes_survey.h"

#include "proto/cluster/mode.h"
#include "raft/roster/move_end.h"

static void survey_group(struct replica *replica, struct cluster_nodes_group *out)
{
    struct configuration_view view;
    (void)replica_nodes(replica, &view);
    *out = (struct cluster_nodes_group){
        .current = view.index != 0 && view.committed && replica_keeps_up(replica)};
    struct replica_info info;
    replica_info(replica, &info);
    out->applied_index = info.applied_index;
    for (unsigned i = 0; i < view.n_servers; i++) {
        if (view.servers[i].role == CONFIG_VOTER) {
            node_ids_add(&out->voters, view.servers[i].id);
        } else if (view.servers[i].role == CONFIG_STANDBY) {
            node_ids_add(&out->standbys, view.servers[i].id);
        }
    }
}

/* ---- Under a placement ---- */

/* What @node_id, which may be this node, last said of @group. False: nothing, or the node is silent. */
static bool find_report(
    const struct roster *roster, uint64_t node_id, uint32_t group, struct surveyed_replica *out)
{
    if (node_id == roster->config.node_id) {
        struct replica *replica = roster->config.replicas[group];
        if (replica != NULL) {
            replica_report(replica, &out->report);
        }
        out->list_version = roster->copy.members.version;
        return replica != NULL;
    }
    const struct roster_peer *peer = roster_find_peer(roster, node_id);
    const struct group_report *report = roster_peer_report(roster, node_id, group);
    if (report == NULL || !roster_peer_reports(peer, roster->polled_ms)) {
        return false;
    }
    *out = (struct surveyed_replica){*report, peer->reported.list_version};
    return true;
}

static void survey_by_reports(const struct roster *roster, uint32_t group, struct cluster_nodes_group *out)
{
    const struct replica_set *set = &roster->copy.members.placement.replica_sets[group];
    struct surveyed_replica replicas[LIMIT_REPLICAS] = {0};
    const struct group_report *leader = NULL;
    for (unsigned i = 0; i < set->n_nodes; i++) {
        const struct group_report *report = &replicas[i].report;
        if (find_report(roster, set->nodes[i], group, &replicas[i]) && report->leader_id == set->nodes[i] &&
            report->term >= (leader != NULL ? leader->term : roster->groups[group].term)) {
            leader = report;
        }
    }
    *out = (struct cluster_nodes_group){0};
    if (leader == NULL) {
        return;
    }
    for (uint32_t i = 0; i < leader->n_servers; i++) {
        node_ids_add(i < leader->n_voters ? &out->voters : &out->standbys, leader->servers[i]);
    }
    out->leader_id = leader->leader_id;
    out->current = leader->applied_index >= leader->configuration_index;
    out->flush_fails = leader->split_obstacle == SPLIT_FLUSH_FAILS;
    out->may_split = leader->split_obstacle == SPLIT_POSSIBLE;
    if (set->moving && out->current && move_may_end(set, leader, replicas)) {
        out->settled = (struct log_floor){leader->term, leader->applied_index};
    }
}

static bool survey_placed_cluster(const struct roster *roster, struct nodes_survey *out)
{
    enum { FIRST_REPORTS_MS = 3000 };
    const struct cluster_nodes *list = &roster->copy.members;
    out->view.group_count = list->placement.n_replica_sets;
    out->view.cross_slot = roster_sees_cross_slot(roster);
    for (unsigned i = 0; i < list->n_nodes; i++) {
        uint64_t id = list->nodes[i].id;
        const struct roster_peer *peer = roster_find_peer(roster, id);
        if (peer != NULL && !roster_peer_reports(peer, roster->polled_ms)) {
            continue;
        }
        node_ids_add(&out->view.answering, id);
        if (roster_may_lead(roster, id)) {
            node_ids_add(&out->view.able, id);
        }
        if (peer != NULL ? peer->disk_low : roster->disk_low) {
            node_ids_add(&out->view.disk_low, id);
        }
    }
    for (uint32_t g = 0; g < out->view.group_count; g++) {
        survey_by_reports(roster, g, &out->groups[g]);
    }
    return out->groups[0].leader_id == roster->config.node_id &&
           (roster->polled_ms >= roster->reports_since_ms + FIRST_REPORTS_MS ||
               out->view.answering.n == list->n_nodes);
}

bool nodes_survey_take(const struct roster *roster, struct nodes_survey *out)
{
    const struct roster_config *config = &roster->config;
    out->view = (struct cluster_nodes_view){
        .groups = out->groups, .group_count = config->group_count, .groups_known = roster->groups_known};
    if (cluster_rules(&roster->copy.members)->relies_on_reports) {
        return survey_placed_cluster(roster, out);
    }
    struct configuration_view first;
    (void)replica_nodes(config->replicas[0], &first);
    for (unsigned i = 0; i < first.n_servers; i++) {
        uint64_t id = first.servers[i].id;
        if (id == config->node_id || first.servers[i].answers) {
            node_ids_add(&out->view.answering, id);
            if (id == config->node_id || roster_may_lead(roster, id)) {
                node_ids_add(&out->view.able, id);
            }
        }
    }
    for (uint32_t g = 0; g < config->group_count; g++) {
        survey_group(config->replicas[g], &out->groups[g]);
    }
    return first.leader_id != 0 && (!first.just_elected || out->view.answering.n == first.n_servers);
}
