#include "raft/roster/roster_recovery.h"

#include <inttypes.h>
#include <string.h>

#include "proto/level.h"
#include "raft/roster/roster_private.h"

enum { FRESH_MS = 1000 }; /* a node without a vote greets each peer five times meanwhile */

void roster_view_nodes(
    const struct roster *r, struct group_report own[LIMIT_GROUPS], struct recovery_view *view)
{
    struct recovery_node *self = &view->nodes[view->n_nodes++];
    view->self_id = r->config.node_id;
    view->born = r->config.group_count;
    view->groups = r->groups_known;
    view->level = r->identity.level;
    *self = (struct recovery_node){.id = view->self_id, .able = roster_votes(r), .held = own};
    for (uint32_t g = 0; g < r->groups_known; g++) {
        if (r->config.replicas[g] != NULL) {
            replica_report(r->config.replicas[g], &own[self->n_held++]);
        }
    }
    for (const struct roster_peer *peer = r->peers; peer < r->peers + r->n_peers; peer++) {
        if (roster_peer_answers(peer, r->polled_ms) && peer->level_max < LEVEL_UNPLACED_RECOVERY) {
            view->old_id = peer->node_id;
        }
        if (!roster_peer_reports(peer, r->polled_ms)) {
            continue;
        }
        view->nodes[view->n_nodes++] = (struct recovery_node){.id = peer->node_id,
            .able = peer->standing == STANDING_VOTER,
            .is_fresh = r->polled_ms < peer->reported.first_ms + FRESH_MS,
            .list_version = peer->reported.list_version,
            .held = peer->reported.held,
            .n_held = peer->reported.n_held};
        if (peer->reported.level > view->level) {
            view->level = peer->reported.level;
        }
    }
}

/* ---- The vote of a node that has lost its folder ----
 *
 * What such a node has forgotten is below the floor of a recovery, and no longer counts. But that holds only
 * if the recovery began after the node's start: the node may have taken part in an earlier one with the
 * folder that it has lost. Nothing exists above the floor before the seeder has stored the list. So a
 * recovery is new if its seeder has answered this process with a list that lacks it. */

/* A recovery puts its floor above those of all replica sets. */
void roster_note_past_recoveries(
    const struct roster *r, struct roster_peer *peer, const struct greeting *answer, uint64_t asked_ms)
{
    if (peer->new_recovery_term != 0 || answer->standing != STANDING_VOTER || asked_ms < r->started_ms) {
        return;
    }
    peer->new_recovery_term = 1;
    for (uint32_t g = 0; g < cluster_nodes_count_sets(&answer->members); g++) {
        uint64_t term = answer->members.placement.replica_sets[g].floor.term;
        if (term >= peer->new_recovery_term) {
            peer->new_recovery_term = term + 1;
        }
    }
}

void roster_vote_in_recovery(const struct roster *r, struct replica *replica, const struct replica_set *set)
{
    if (roster_votes(r) || set->seeder == 0) {
        return;
    }
    const struct roster_peer *seeder = roster_find_peer(r, set->seeder);
    if (seeder != NULL && seeder->new_recovery_term != 0 && set->floor.term >= seeder->new_recovery_term) {
        replica_set_vote(replica, REPLICA_VOTE_FOR_OTHERS);
    }
}

/* ---- Seeding ---- */

/* Returns whether the replica of @g has its seed. */
static bool seed_recovered_group(struct roster *r, uint32_t g, roster_seed_maker *make, void *data)
{
    const struct replica_set *set = &r->copy.members.placement.replica_sets[g];
    struct replica *replica = r->config.replicas[g];
    /* A node that has lost its folder since may have spread a seed already. A second one could differ. */
    if (replica == NULL || r->groups[g].seed != NULL || !roster_votes(r)) {
        return false;
    }
    struct group_report report;
    replica_report(replica, &report);
    if (!log_floor_is_below(report.last, set->floor)) {
        return true;
    }
    if (set->keeps_log && !replica_apply_whole_log(replica, set->floor.term)) {
        return false;
    }
    struct replica_seed seed = {.at = set->floor, .n_voters = set->n_nodes, .campaigns = true};
    memcpy(seed.voters, set->nodes, sizeof seed.voters);
    make(data, r, g, &seed.snapshot);
    bool seeded = replica_seed(replica, &seed);
    buf_deinit(&seed.snapshot);
    if (seeded) {
        log_warn(r->config.logger, "group-recovered",
            "group=%" PRIu32 " old_term=%" PRIu64 " old_index=%" PRIu64
            " detail=\"the group has a new start; writes that only the lost nodes had are gone\"",
            g, report.last.term, report.last.index);
    }
    return seeded;
}

bool roster_seed_recovered(struct roster *r, roster_seed_maker *make, void *data)
{
    const struct cluster_nodes *list = &r->copy.members;
    bool done = true;
    for (uint32_t g = 0; g < cluster_nodes_count_sets(list); g++) {
        if (list->placement.replica_sets[g].seeder == r->config.node_id &&
            !seed_recovered_group(r, g, make, data)) {
            done = false;
        }
    }
    return done;
}
