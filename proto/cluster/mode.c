#include "proto/cluster/mode.h"

enum {
    TO_LIST = 1 << CLUSTER_MODE_LIST,
    TO_RECOVERY = 1 << CLUSTER_MODE_RECOVERY,
    TO_PLACEMENT = 1 << CLUSTER_MODE_PLACEMENT,
};

/* A rule that a mode does not name is false. */
static const struct cluster_rules rules_of_mode[CLUSTER_MODES] = {
    [CLUSTER_MODE_FILE] =
        {
            .each_node_holds_all = true,
            .honours_accept_loss = true,
            .serves_old_clients = true,
            .may_scale = true,
            .nodes_max = LIMIT_REPLICAS,
            .next_modes = TO_LIST | TO_RECOVERY | TO_PLACEMENT,
        },
    [CLUSTER_MODE_LIST] =
        {
            .nodes_from_list = true,
            .each_node_holds_all = true,
            .honours_accept_loss = true,
            .serves_old_clients = true,
            .may_scale = true,
            .nodes_max = LIMIT_REPLICAS,
            .next_modes = TO_LIST | TO_RECOVERY | TO_PLACEMENT,
        },
    [CLUSTER_MODE_RECOVERY] =
        {
            .nodes_from_list = true,
            .each_node_holds_all = true,
            .honours_accept_loss = true,
            .serves_old_clients = true,
            .nodes_max = LIMIT_REPLICAS,
            .next_modes = TO_LIST | TO_RECOVERY,
        },
    [CLUSTER_MODE_PLACEMENT] =
        {
            .nodes_from_list = true,
            .voters_from_set = true,
            .homes_from_set = true,
            .runs_planner = true,
            .relies_on_reports = true,
            .vote_needs_confirmed_list = true,
            .may_scale = true,
            .nodes_max = LIMIT_NODES,
            .next_modes = TO_PLACEMENT,
        },
};

enum cluster_mode cluster_mode_of(const struct cluster_nodes *m)
{
    if (cluster_nodes_are_placed(m)) {
        return CLUSTER_MODE_PLACEMENT;
    }
    if (cluster_nodes_are_recovering(m)) {
        return CLUSTER_MODE_RECOVERY;
    }
    return m->version > 0 ? CLUSTER_MODE_LIST : CLUSTER_MODE_FILE;
}

const struct cluster_rules *cluster_rules(const struct cluster_nodes *m)
{
    return &rules_of_mode[cluster_mode_of(m)];
}

unsigned cluster_count_up(const struct cluster_nodes *m)
{
    unsigned n = 0;
    for (unsigned i = 0; i < m->n_nodes; i++) {
        if (m->nodes[i].state == NODE_UP) {
            n++;
        }
    }
    return n;
}

unsigned cluster_voters_wanted(const struct cluster_nodes *m)
{
    if (cluster_rules(m)->voters_from_set) {
        return m->placement.replicas;
    }
    return cluster_count_up(m) >= VOTERS_MANY ? VOTERS_MANY : VOTERS_FEW;
}

unsigned cluster_up_nodes_min(const struct cluster_nodes *m)
{
    return cluster_rules(m)->voters_from_set ? m->placement.replicas : VOTERS_FEW;
}
