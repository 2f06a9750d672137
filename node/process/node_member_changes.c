/* Carries out proto/members_change.h on the leader of group 0, and reports who votes in each group. */
#include <stdio.h>
#include <string.h>

#include "node/process/node_internal.h"
#include "proto/base/check.h"
#include "proto/pb.h"
#include "raft/members/member_survey.h"

/* A node that was added and never starts must not cost a survey in each turn. */
enum { SURVEY_MS = 50 };

enum members_verdict node_change_members(
    void *data, const struct members_change *change, struct members *next, char why[LIMIT_REFUSAL_BYTES])
{
    const struct node *n = data;
    const struct members *applied = group_state(n->groups[0].group)->members;
    struct member_survey survey;
    if (!member_survey_take(raft_host_roster(n->raft), &survey)) {
        snprintf(why, LIMIT_REFUSAL_BYTES, "group 0 has just changed its leader; try again");
        return MEMBERS_NOT_NOW;
    }
    return members_change(applied != NULL ? applied : node_members(n), change, &survey.view, next, why);
}

void node_advance_members(struct node *n, uint64_t now_ms)
{
    struct group *first = n->groups[0].group;
    const struct members *applied = group_state(first)->members;
    if (applied == NULL || now_ms < n->survey_ms || !group_leads(first) || !members_in_transition(applied)) {
        return;
    }
    n->survey_ms = now_ms + SURVEY_MS;
    struct member_survey survey;
    struct members next;
    if (member_survey_take(raft_host_roster(n->raft), &survey) &&
        members_advance(applied, &survey.view, &next)) {
        group_propose_members(first, &next);
    }
}

static void fill_configuration(struct replica *replica, struct arena *arena, Wbrpc__GroupStatus *out)
{
    struct member_view view;
    struct member_step step = replica_members(replica, &view);
    out->voters = arena_alloc(arena, LIMIT_NODES * sizeof *out->voters);
    out->standbys = arena_alloc(arena, LIMIT_NODES * sizeof *out->standbys);
    out->silent = arena_alloc(arena, LIMIT_NODES * sizeof *out->silent);
    for (unsigned i = 0; i < view.n_servers; i++) {
        const struct member_server *server = &view.servers[i];
        if (server->role == MEMBER_VOTER) {
            out->voters[out->n_voters++] = server->id;
        } else if (server->role == MEMBER_STANDBY) {
            out->standbys[out->n_standbys++] = server->id;
        }
        if (view.leader_id != 0 && server->id != view.leader_id && !server->answers) {
            out->silent[out->n_silent++] = server->id;
        }
    }
    out->has_changing = out->changing = !view.committed;
    if (view.leader_id != 0 && step.wait != MEMBER_SETTLED) {
        out->change_waits_for = (char *)(uintptr_t)member_wait_name(step.wait);
        out->has_change_node = step.node_id != 0;
        out->change_node = step.node_id;
    }
}

void node_fill_members_status(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out)
{
    struct buf encoded;
    buf_init(&encoded);
    members_encode(node_members(n), &encoded);
    CHECK(!encoded.failed);
    out->has_members = 1;
    out->members.len = encoded.len;
    out->members.data = memcpy(arena_alloc(arena, encoded.len), encoded.data, encoded.len);
    buf_deinit(&encoded);
    for (size_t i = 0; i < out->n_groups; i++) {
        fill_configuration(node_group_replica(&n->groups[i]), arena, out->groups[i]);
    }
}
