#include "raft/roster/move_end.h"

static bool report_has_voter(const struct group_report *report, uint32_t node_id)
{
    for (uint32_t i = 0; i < report->n_voters; i++) {
        if (report->servers[i] == node_id) {
            return true;
        }
    }
    return false;
}

bool move_may_end(
    const struct replica_set *set, const struct group_report *leader, const struct surveyed_replica *replicas)
{
    if (leader->n_servers != set->n_voters) {
        return false;
    }
    for (unsigned i = 0; i < set->n_voters; i++) {
        const struct group_report *report = &replicas[i].report;
        if (!report_has_voter(leader, set->nodes[i]) || replicas[i].list_version < set->version ||
            report->term != leader->term || report->configuration_index != leader->configuration_index) {
            return false;
        }
    }
    return true;
}
