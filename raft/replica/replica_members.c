/* Runs the member step (configuration_step.h) on the leader. What came of a change is read from libraft's
 * configuration, not from callbacks. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"
#include "raft/replica/replica_private.h"

/* Writes wait during a transfer, so one that failed is not repeated at once. In election timeouts. */
enum { TRANSFER_PAUSE_TIMEOUTS = 5 };

/* An added server's address is a label, "list 7 node 4": libraft refuses two servers with one address, and
 * guarded_io knows the real one. The version keeps a leader with an older list from removing the server. */
#define LABEL_PREFIX "list "

static uint64_t label_version(const char *address)
{
    size_t len = strlen(LABEL_PREFIX);
    return strncmp(address, LABEL_PREFIX, len) == 0 ? strtoull(address + len, NULL, 10) : 0;
}

static enum member_role role_of_server(const struct raft_server *server)
{
    return server->role == RAFT_VOTER     ? MEMBER_VOTER
           : server->role == RAFT_STANDBY ? MEMBER_STANDBY
                                          : MEMBER_SPARE;
}

enum member_role replica_role_of(const struct replica *r, uint64_t node_id)
{
    for (unsigned i = 0; i < r->raft.configuration.n; i++) {
        if (r->raft.configuration.servers[i].id == node_id) {
            return role_of_server(&r->raft.configuration.servers[i]);
        }
    }
    return MEMBER_ABSENT;
}

void replica_set_target(struct replica *r, const struct member_target *target)
{
    CHECK(target->n_nodes <= LIMIT_NODES);
    r->p->changes.target = *target;
}

/* The record of @node_id, or else the oldest. */
static struct server_answer *find_answer(struct changes *c, uint64_t node_id)
{
    struct server_answer *oldest = c->answers;
    for (struct server_answer *answer = c->answers; answer < c->answers + LIMIT_NODES; answer++) {
        if (answer->node_id == node_id) {
            return answer;
        }
        oldest = answer->until_ms < oldest->until_ms ? answer : oldest;
    }
    return oldest;
}

void replica_note_answer(struct replica *r, uint64_t node_id)
{
    *find_answer(&r->p->changes, node_id) =
        (struct server_answer){node_id, r->raft.now + r->config.election_timeout_ms};
}

struct member_step replica_members(struct replica *r, struct member_view *view)
{
    struct raft *raft = &r->raft;
    struct changes *c = &r->p->changes;
    struct replica_info info;
    replica_info(r, &info);
    raft_time now_ms = raft->io->time(raft->io);
    bool committed = raft->configuration_uncommitted_index == 0;
    *view = (struct member_view){
        .index = committed ? raft->configuration_committed_index : raft->configuration_uncommitted_index,
        .committed = committed,
        .leader_id = info.leader_ready ? raft->id : 0,
        .busy = raft->legacy.change != NULL || (info.leader_ready && replica_transferring(r)),
        .just_elected = now_ms < c->elected_ms + r->config.election_timeout_ms,
        .last_index = info.last_index,
        .n_servers = raft->configuration.n,
    };
    CHECK(view->n_servers <= LIMIT_NODES);
    for (unsigned i = 0; i < view->n_servers; i++) {
        const struct raft_server *server = &raft->configuration.servers[i];
        const struct server_answer *answer = find_answer(c, server->id);
        view->servers[i] = (struct member_server){
            .id = server->id,
            .role = role_of_server(server),
            .answers = server->id == raft->id || (answer->node_id == server->id && now_ms < answer->until_ms),
            .match = replica_match_index(r, server->id),
        };
        uint64_t version = label_version(server->address);
        view->version = version > view->version ? version : view->version;
    }
    return member_next_step(view, &c->target);
}

static void assign_role(struct replica *r, uint64_t node_id, enum member_role role)
{
    static const int raft_roles[] = {
        [MEMBER_SPARE] = RAFT_SPARE, [MEMBER_STANDBY] = RAFT_STANDBY, [MEMBER_VOTER] = RAFT_VOTER};
    struct changes *c = &r->p->changes;
    enum member_role old = replica_role_of(r, node_id);
    log_info(r->config.logger, "member-change",
        "group=%" PRIu32 " peer=%" PRIu64 " from=%s to=%s list=%" PRIu64, r->config.group, node_id,
        member_role_name(old), member_role_name(role), c->target.version);
    int rv;
    if (old == MEMBER_ABSENT) {
        char label[64];
        snprintf(label, sizeof label, LABEL_PREFIX "%" PRIu64 " node %" PRIu64, c->target.version, node_id);
        rv = raft_add(&r->raft, &c->request, node_id, label, NULL);
    } else if (role == MEMBER_ABSENT) {
        rv = raft_remove(&r->raft, &c->request, node_id, NULL);
    } else {
        rv = raft_assign(&r->raft, &c->request, node_id, raft_roles[role], NULL);
    }
    if (rv != 0) {
        replica_fatal(r, "member-change", rv);
    }
}

void replica_members_poll(struct replica *r)
{
    struct changes *c = &r->p->changes;
    if (!c->due || c->target.version == 0 || r->raft.state != RAFT_LEADER) {
        return;
    }
    struct member_view view;
    struct member_step step = replica_members(r, &view);
    c->due = step.wait == MEMBER_WAIT_CHANGING || step.wait == MEMBER_WAIT_BEHIND;
    if (step.action == MEMBER_DO_ASSIGN) {
        assign_role(r, step.node_id, step.role);
    } else if (step.action == MEMBER_DO_TRANSFER && r->raft.now >= c->next_transfer_ms) {
        c->next_transfer_ms =
            r->raft.now + (raft_time)TRANSFER_PAUSE_TIMEOUTS * r->config.election_timeout_ms;
        CHECK(replica_transfer(r, step.node_id) == STATUS_OK);
    }
}
