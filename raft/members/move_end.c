#include "raft/members/move_end.h"

static bool report_has_voter(const struct group_report *report, uint32_t node_id)
{
    for (uint32_t i = 0; i < report->n_voters; i++) {
        if (report->servers[i] == node_id) {
            return true;
        }
    }
    return false;
}

bool move_may_end(const struct placement_row *row, const struct group_report *leader,
    const struct surveyed_replica *replicas)
{
    if (leader->n_servers != row->n_voters) {
        return false;
    }
    for (unsigned i = 0; i < row->n_voters; i++) {
        const struct group_report *report = &replicas[i].report;
        if (!report_has_voter(leader, row->nodes[i]) || replicas[i].list_version < row->version ||
            report->term != leader->term || report->configuration_index != leader->configuration_index) {
            return false;
        }
    }
    return true;
}
