/* Checks of configurations. They go by the disks, not by what libraft believes. Wrong voters fail a run at
 * once: it takes more faults, which few runs have, until they elect a second leader. */
#include <inttypes.h>

#include "cluster-tests/sim/workloads/sim_scale.h"
#include "proto/base/check.h"

static struct sim_configuration configuration_of(const struct raft_configuration *c, uint64_t index)
{
    struct sim_configuration out = {.index = index};
    for (unsigned i = 0; i < c->n; i++) {
        out.voters |= (uint32_t)(c->servers[i].role == RAFT_VOTER) << (c->servers[i].id - 1);
        out.standbys |= (uint32_t)(c->servers[i].role == RAFT_STANDBY) << (c->servers[i].id - 1);
    }
    return out;
}

static struct sim_configuration configuration_decode(const struct buf *encoded, uint64_t index)
{
    struct raft_configuration c;
    CHECK(raft_configuration_decode(&(struct raft_buffer){encoded->data, encoded->len}, &c) == 0);
    struct sim_configuration out = configuration_of(&c, index);
    raft_configuration_close(&c);
    return out;
}

struct sim_configuration sim_configuration_on_disk(const struct sim_disk *d)
{
    for (size_t i = d->n; i-- > 0;) {
        if (d->entries[i].type == RAFT_CHANGE) {
            return configuration_decode(&d->entries[i].data, d->start_index + i);
        }
    }
    return d->snapshot_index == 0 ? (struct sim_configuration){0}
                                  : configuration_decode(&d->configuration, d->configuration_index);
}

static struct sim_configuration newest_in_memory(const struct raft *raft)
{
    raft_index index = raft->configuration_uncommitted_index;
    return configuration_of(&raft->configuration, index != 0 ? index : raft->configuration_committed_index);
}

static void note_committed(const struct sim_replica *s, struct sim_committed *c)
{
    const struct raft *raft = &s->replica.raft;
    while (c->scanned_index < raft->commit_index && c->scanned_index < raft->last_stored) {
        uint64_t index = ++c->scanned_index;
        if (index < s->disk.start_index || s->disk.entries[index - s->disk.start_index].type != RAFT_CHANGE) {
            continue;
        }
        uint32_t before = c->newest.voters;
        c->newest = configuration_decode(&s->disk.entries[index - s->disk.start_index].data, index);
        c->indexes[c->n++ % SIM_CONFIGURATIONS_MAX] = index;
        s->node->sim->result->configurations += index > 1;
        s->node->sim->result->voter_changes += index > 1 && c->newest.voters != before;
        sim_trace(s->node->sim, "group %" PRIu32 ": at %" PRIu64 " voters %#x, standbys %#x", s->index, index,
            c->newest.voters, c->newest.standbys);
    }
}

static void check_snapshot_configuration(const struct sim_replica *s, const struct sim_committed *c)
{
    const struct sim_disk *d = &s->disk;
    bool wrong = d->configuration_index > d->snapshot_index;
    for (unsigned i = 0; i < c->n && i < SIM_CONFIGURATIONS_MAX; i++) {
        wrong = wrong || (c->indexes[i] > d->configuration_index && c->indexes[i] <= d->snapshot_index);
    }
    if (wrong) {
        sim_history_fail(&s->node->sim->history,
            "node %u group %" PRIu32 ": its snapshot at %" PRIu64 " has the wrong configuration, of %" PRIu64,
            s->node->index, s->index, d->snapshot_index, d->configuration_index);
    }
}

static void check_voters(const struct sim_replica *s)
{
    struct sim *sim = s->node->sim;
    struct sim_configuration logged = sim_configuration_on_disk(&s->disk),
                             used = newest_in_memory(&s->replica.raft);
    const char *flaw = NULL;
    if (used.voters != logged.voters || used.standbys != logged.standbys) {
        flaw = "uses the wrong configuration";
    } else if (logged.index == 1 && logged.voters != (1u << sim->n_founders) - 1) {
        flaw = "has founded another cluster";
    } else if (s->ready_term != 0 && (logged.voters >> s->node->index & 1) == 0) {
        flaw = "leads without a vote";
    }
    if (flaw != NULL) {
        sim_history_fail(&sim->history,
            "node %u group %" PRIu32 " %s: voters %#x of %" PRIu64 "; its log has %#x at %" PRIu64,
            s->node->index, s->index, flaw, used.voters, used.index, logged.voters, logged.index);
    }
}

void sim_members_check_replica(struct sim_replica *s)
{
    struct sim_committed *committed = &s->node->sim->members->committed[s->index];
    note_committed(s, committed);
    if (list_empty(&s->io.operations) && s->checked_us != s->io.stored_us) {
        s->checked_us = s->io.stored_us;
        check_snapshot_configuration(s, committed);
        check_voters(s);
    }
}

bool sim_members_is_voter(const struct sim_replica *s)
{
    return (s->node->sim->members->committed[s->index].newest.voters >> s->node->index & 1) != 0;
}

static bool has_majority(uint32_t voters, uint32_t able)
{
    return __builtin_popcount(voters & able) > __builtin_popcount(voters) / 2;
}

bool sim_members_have_quorums(const struct sim *sim, const struct sim_node *without)
{
    uint32_t able = 0;
    for (const struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
        bool votes = n != without && sim_node_is_member(n) && n->identity.standing == STANDING_VOTER;
        able |= (uint32_t)votes << n->index;
    }
    if (sim->members == NULL) {
        return has_majority((1u << sim->n_nodes) - 1, able);
    }
    able &= ~sim->members->doomed;
    bool have = true;
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        const struct sim_configuration *committed = &sim->members->committed[g].newest;
        have = have && has_majority(committed->voters, able);
        for (const struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
            const struct sim_replica *s = &n->replicas[g];
            struct sim_configuration c = sim_node_runs(n) && s->held ? newest_in_memory(&s->replica.raft)
                                                                     : sim_configuration_on_disk(&s->disk);
            have = have &&
                   (!sim_node_is_member(n) || c.index <= committed->index || has_majority(c.voters, able));
        }
    }
    return have;
}

bool sim_members_majority_is_lost(const struct sim *sim)
{
    unsigned lost = 0;
    for (const struct sim_node *n = sim->nodes; sim->members != NULL && n < sim->nodes + sim->n_nodes; n++) {
        bool is_voter = false;
        for (uint32_t g = 0; g < sim->n_groups; g++) {
            is_voter = is_voter || (sim->members->committed[g].newest.voters >> n->index & 1) != 0;
        }
        lost += sim_node_is_member(n) ? n->identity.standing == STANDING_CATCHING_UP : is_voter;
    }
    return lost >= 2 && !sim_members_have_quorums(sim, NULL);
}

static bool knows_a_member(const struct sim_node *n)
{
    bool knows = false;
    for (unsigned i = 0; i < n->roster.n_peers; i++) {
        knows = knows || sim_node_is_member(&n->sim->nodes[n->roster.peers[i].node_id - 1]);
    }
    return knows;
}

static bool follows_list(const struct replica *r, const struct cluster_nodes *list)
{
    bool follows = r->raft.configuration.n == list->n_nodes && r->raft.configuration_uncommitted_index == 0;
    for (const struct cluster_node *node = list->nodes; node < list->nodes + list->n_nodes; node++) {
        follows = follows && replica_role_of(r, node->id) == (node->voter ? CONFIG_VOTER : CONFIG_STANDBY);
    }
    return follows;
}

const char *sim_members_find_unsettled(struct sim *sim)
{
    if (sim->members == NULL) {
        return NULL;
    }
    const struct cluster_nodes *list = &sim->members->list;
    /* The operator may have removed a replacement while it joined. Then an old voter keeps its place. */
    uint64_t ids[LIMIT_NODES];
    bool reachable = cluster_nodes_target_voters(list, ids) >= CONFIG_VOTERS_MIN;
    for (const struct sim_node *n = sim->nodes; n < sim->nodes + sim->n_nodes; n++) {
        if (!sim_node_is_member(n)) {
            /* Here it learns of that only by its next greeting, for which a lean run does not wait. */
            if (sim_node_runs(n) && knows_a_member(n) && !sim->config->lean) {
                return "a removed node still runs";
            }
            continue;
        }
        if (!sim_node_runs(n) || n->copy.members.version != list->version) {
            return "a member lacks the list";
        }
        enum cluster_node_state state = cluster_nodes_find(list, n->index + 1)->state;
        if (state == NODE_JOINING || (state == NODE_LEAVING && reachable)) {
            return "a node is still joining or leaving";
        }
        for (uint32_t g = 0; reachable && !cluster_nodes_are_placed(list) && g < sim->n_groups; g++) {
            if (!follows_list(&n->replicas[g].replica, list)) {
                return "a configuration differs from the list";
            }
        }
    }
    return reachable && cluster_nodes_are_placed(list) ? sim_scale_find_unsettled(sim) : NULL;
}
