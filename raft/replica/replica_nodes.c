/* On the leader: makes the changes of the Raft configuration that configuration_step.h plans. The result of a
 * change is read from libraft's configuration, not from a callback. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"
#include "raft/replica/replica_private.h"

/* The pause between two transfers, in election timeouts. Writes wait during a transfer, so a failed transfer
 * is not repeated at once. */
enum { TRANSFER_PAUSE_TIMEOUTS = 5 };

/* A server is added with a label such as "list 7 node 4" in place of its address. libraft refuses two servers
 * with one address, which a replaced node may need, and the links find peers by their ids anyway. The 7 is
 * the version of the list of members that added the server. A leader with an older list sees that number and
 * waits, instead of removing the server again. */
#define LABEL_PREFIX "list "

static uint64_t label_version(const char *address)
{
    size_t len = strlen(LABEL_PREFIX);
    return strncmp(address, LABEL_PREFIX, len) == 0 ? strtoull(address + len, NULL, 10) : 0;
}

void replica_print_label(uint64_t version, uint64_t node_id, char out[REPLICA_LABEL_BYTES])
{
    snprintf(out, REPLICA_LABEL_BYTES, LABEL_PREFIX "%" PRIu64 " node %" PRIu64, version, node_id);
}

static enum configuration_role role_of_server(const struct raft_server *server)
{
    switch (server->role) {
    case RAFT_VOTER:
        return CONFIG_VOTER;
    case RAFT_STANDBY:
        return CONFIG_STANDBY;
    default:
        return CONFIG_SPARE;
    }
}

enum configuration_role replica_role_of(const struct replica *r, uint64_t node_id)
{
    const struct raft_configuration *configuration = libraft_configuration(&r->raft);
    for (unsigned i = 0; i < configuration->n; i++) {
        if (configuration->servers[i].id == node_id) {
            return role_of_server(&configuration->servers[i]);
        }
    }
    return CONFIG_ABSENT;
}

unsigned replica_voters(const struct replica *r, uint64_t ids[LIMIT_REPLICAS])
{
    const struct raft_configuration *configuration = libraft_configuration(&r->raft);
    CHECK(configuration->n <= LIMIT_REPLICAS);
    unsigned n = 0;
    for (unsigned i = 0; i < configuration->n; i++) {
        if (configuration->servers[i].role == RAFT_VOTER) {
            ids[n++] = configuration->servers[i].id;
        }
    }
    return n;
}

/* The leader to name to other nodes: this node if it is a ready leader, or else a leader that it has heard
 * from within an election timeout. Hearsay is never passed on, because two nodes could otherwise keep naming
 * a dead leader to each other. */
uint64_t replica_leader_in_contact(struct replica *r)
{
    struct replica_info info;
    replica_info(r, &info);
    if (info.leader) {
        return info.leader_ready ? info.leader_id : 0;
    }
    if (info.leader_id != 0 && replica_contact_age_ms(r) < r->config.election_timeout_ms) {
        return info.leader_id;
    }
    return 0;
}

void replica_report(struct replica *r, struct group_report *out)
{
    *out = (struct group_report){0};
    if (r->ops->report != NULL) {
        r->ops->report(r->data, out);
    }
    out->group = r->config.group;
    out->term = raft_current_term(&r->raft);
    out->leader_id = replica_leader_in_contact(r);
    out->last = (struct log_floor){libraft_last_term(&r->raft), raft_last_index(&r->raft)};
    out->applied_index = replica_applied_index(r);
    out->configuration_index = libraft_configuration_index(&r->raft);
    uint64_t voters[LIMIT_REPLICAS];
    out->n_voters = replica_voters(r, voters);
    for (out->n_servers = 0; out->n_servers < out->n_voters; out->n_servers++) {
        out->servers[out->n_servers] = (uint32_t)voters[out->n_servers];
    }
    const struct raft_configuration *configuration = libraft_configuration(&r->raft);
    for (unsigned i = 0; i < configuration->n; i++) {
        if (configuration->servers[i].role != RAFT_VOTER) {
            out->servers[out->n_servers++] = (uint32_t)configuration->servers[i].id;
        }
    }
}

void replica_set_target(struct replica *r, const struct configuration_target *target)
{
    CHECK(target->n_nodes <= LIMIT_REPLICAS);
    r->p->changes.target = *target;
}

/* The element of c->answers for @node_id. If there is none, the oldest element, for the caller to reuse. */
static struct server_answer *find_answer(struct changes *c, uint64_t node_id)
{
    struct server_answer *oldest = c->answers;
    for (struct server_answer *answer = c->answers; answer < c->answers + LIMIT_REPLICAS; answer++) {
        if (answer->node_id == node_id) {
            return answer;
        }
        if (answer->until_ms < oldest->until_ms) {
            oldest = answer;
        }
    }
    return oldest;
}

void replica_note_answer(struct replica *r, uint64_t node_id)
{
    *find_answer(&r->p->changes, node_id) =
        (struct server_answer){node_id, libraft_last_event_ms(&r->raft) + r->config.election_timeout_ms};
}

struct configuration_step replica_nodes(struct replica *r, struct configuration_view *view)
{
    struct raft *raft = &r->raft;
    struct changes *c = &r->p->changes;
    struct replica_info info;
    replica_info(r, &info);
    raft_time now_ms = libraft_now_ms(raft);
    const struct raft_configuration *configuration = libraft_configuration(raft);
    *view = (struct configuration_view){
        .index = libraft_configuration_index(raft),
        .committed = libraft_configuration_is_committed(raft),
        .leader_id = info.leader_ready ? r->config.node_id : 0,
        .busy = libraft_change_is_pending(raft) || (info.leader_ready && replica_transferring(r)),
        .just_elected = now_ms < c->elected_ms + r->config.election_timeout_ms,
        .last_index = info.last_index,
        .n_servers = configuration->n,
    };
    CHECK(view->n_servers <= LIMIT_REPLICAS);
    for (unsigned i = 0; i < view->n_servers; i++) {
        const struct raft_server *server = &configuration->servers[i];
        const struct server_answer *answer = find_answer(c, server->id);
        view->servers[i] = (struct configuration_server){
            .id = server->id,
            .role = role_of_server(server),
            .answers = server->id == r->config.node_id ||
                       (answer->node_id == server->id && now_ms < answer->until_ms),
            .match = replica_match_index(r, server->id),
        };
        uint64_t version = label_version(server->address);
        if (version > view->version) {
            view->version = version;
        }
    }
    return configuration_next_step(view, &c->target);
}

static void assign_role(struct replica *r, uint64_t node_id, enum configuration_role role)
{
    static const int raft_roles[] = {
        [CONFIG_SPARE] = RAFT_SPARE, [CONFIG_STANDBY] = RAFT_STANDBY, [CONFIG_VOTER] = RAFT_VOTER};
    struct changes *c = &r->p->changes;
    enum configuration_role old = replica_role_of(r, node_id);
    log_info(r->config.logger, "member-change",
        "group=%" PRIu32 " peer=%" PRIu64 " from=%s to=%s list=%" PRIu64, r->config.group, node_id,
        configuration_role_name(old), configuration_role_name(role), c->target.version);
    int rv;
    if (old == CONFIG_ABSENT) {
        char label[REPLICA_LABEL_BYTES];
        replica_print_label(c->target.version, node_id, label);
        rv = raft_add(&r->raft, &c->request, node_id, label, NULL);
    } else if (role == CONFIG_ABSENT) {
        rv = raft_remove(&r->raft, &c->request, node_id, NULL);
    } else {
        rv = raft_assign(&r->raft, &c->request, node_id, raft_roles[role], NULL);
    }
    if (rv != 0) {
        replica_fatal(r, "member-change", rv);
    }
}

void replica_nodes_poll(struct replica *r)
{
    struct changes *c = &r->p->changes;
    if (!c->due || c->target.version == 0 || raft_state(&r->raft) != RAFT_LEADER) {
        return;
    }
    struct configuration_view view;
    struct configuration_step step = replica_nodes(r, &view);
    c->due = step.wait == CONFIG_WAIT_CHANGING || step.wait == CONFIG_WAIT_BEHIND;
    raft_time now_ms = libraft_last_event_ms(&r->raft);
    if (step.action == CONFIG_DO_ASSIGN) {
        assign_role(r, step.node_id, step.role);
    } else if (step.action == CONFIG_DO_TRANSFER && now_ms >= c->next_transfer_ms) {
        c->next_transfer_ms = now_ms + (raft_time)TRANSFER_PAUSE_TIMEOUTS * r->config.election_timeout_ms;
        CHECK(replica_transfer(r, step.node_id) == STATUS_OK);
    }
}
