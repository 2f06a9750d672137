#include "raft/members/member_survey.h"

static void survey_group(struct replica *replica, struct members_group *out)
{
    struct member_view view;
    (void)replica_members(replica, &view);
    *out = (struct members_group){.current = view.index != 0 && view.committed && replica_keeps_up(replica)};
    for (unsigned i = 0; i < view.n_servers; i++) {
        if (view.servers[i].role == MEMBER_VOTER) {
            member_ids_add(&out->voters, view.servers[i].id);
        } else if (view.servers[i].role == MEMBER_STANDBY) {
            member_ids_add(&out->standbys, view.servers[i].id);
        }
    }
}

bool member_survey_take(const struct roster *roster, struct member_survey *out)
{
    const struct roster_config *config = &roster->config;
    struct member_view first;
    (void)replica_members(config->replicas[0], &first);
    out->view = (struct members_view){.groups = out->groups, .group_count = config->group_count};
    for (unsigned i = 0; i < first.n_servers; i++) {
        uint64_t id = first.servers[i].id;
        if (id == config->node_id || first.servers[i].answers) {
            member_ids_add(&out->view.answering, id);
            if (id == config->node_id || roster_may_lead(roster, id)) {
                member_ids_add(&out->view.able, id);
            }
        }
    }
    for (uint32_t g = 0; g < config->group_count; g++) {
        survey_group(config->replicas[g], &out->groups[g]);
    }
    return first.leader_id != 0 && (!first.just_elected || out->view.answering.n == first.n_servers);
}
