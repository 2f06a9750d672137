/* How a roster notices that its folder is an older copy, and helps its peers to notice that of theirs.
 *
 * Each greeting repeats where the sender last saw the receiver's folder. So a node has compared that with its
 * history before a link exists, and before it votes for that peer or gets its vote. A sighting is replaced
 * only by an ack, whose sender has passed this test. */
#include <inttypes.h>

#include "raft/members/roster_private.h"

static uint64_t sum_of_entries(const struct roster *r)
{
    uint64_t sum = 0;
    for (uint32_t g = 0; g < r->config.group_count; g++) {
        sum += raft_last_index(&r->config.replicas[g]->raft);
    }
    return sum;
}

static uint64_t sum_of_terms(const struct roster *r)
{
    uint64_t sum = 0;
    for (uint32_t g = 0; g < r->config.group_count; g++) {
        sum += raft_current_term(&r->config.replicas[g]->raft);
    }
    return sum;
}

static void add_start(struct roster *r, uint64_t not_before_ms, bool forget)
{
    uint64_t wall_ms = r->config.ops->wall_ms(r->config.data);
    folder_history_add(
        &r->history, wall_ms > not_before_ms ? wall_ms : not_before_ms, sum_of_entries(r), forget);
    r->config.ops->save_history(r->config.data, &r->history);
    r->entries_kept = 0;
    r->terms_at_start = sum_of_terms(r);
}

void roster_start(
    struct roster *r, const struct folder_history *history, const struct folder_sighting *sightings)
{
    r->history = *history;
    for (unsigned i = 0; i < LIMIT_NODES; i++) {
        unsigned position = roster_position(r, sightings[i].node_id);
        if (position < r->n_peers) {
            r->peers[position].seen = sightings[i];
        }
    }
    /* A folder that counts as emptied already may lack anything. */
    add_start(r, 0, r->identity.standing == STANDING_CATCHING_UP);
}

void roster_count_kept_entries(struct roster *r)
{
    uint64_t sum = 0;
    for (uint32_t g = 0; g < r->config.group_count && roster_votes(r); g++) {
        sum += replica_kept_index(r->config.replicas[g]);
    }
    if (sum > r->entries_kept) {
        r->entries_kept = sum;
    }
}

void roster_note_sighting(struct roster *r, struct roster_peer *peer, const struct greeting *answer)
{
    const struct folder_sighting seen = {
        .node_id = peer->node_id, .folder_id = answer->folder_id, .position = answer->position};
    /* A folder that does not vote yet may give way to the earlier one again. */
    if (answer->standing != STANDING_VOTER || seen.position.start_ms == 0 ||
        (seen.position.start_ms == peer->seen.position.start_ms &&
            seen.position.entries <= peer->seen.position.entries)) {
        return;
    }
    peer->seen = seen;
    struct folder_sighting all[LIMIT_NODES] = {0};
    for (unsigned i = 0; i < r->n_peers; i++) {
        all[i] = r->peers[i].seen;
    }
    r->config.ops->save_sightings(r->config.data, all);
}

bool roster_is_older_copy(const struct roster *r, const struct greeting *greeting)
{
    return greeting->seen_folder_id == r->identity.folder_id &&
           folder_history_lacks(&r->history, greeting->seen, r->entries_kept);
}

static void report_doubt(struct roster *r)
{
    log_error(r->config.logger, "writes-in-doubt", "detail=\"%s\"", r->doubt);
}

void roster_handle_older_copy(
    struct roster *r, uint64_t node_id, struct folder_position seen, uint64_t now_ms)
{
    log_error(r->config.logger, "folder-restored",
        "peer=%" PRIu64 " detail=\"the peer has seen this data folder in a later state, so the folder is an "
        "older copy. It counts as emptied: this node has no vote until it is up to date\"",
        node_id);
    if (sum_of_terms(r) != r->terms_at_start ||
        sum_of_entries(r) != folder_history_entries_after(&r->history, seen)) {
        snprintf(r->doubt, sizeof r->doubt,
            "this node has taken part in the cluster with an older copy of its data folder before node "
            "%" PRIu64 " could tell it so: acknowledged writes may be lost. See docs/recovery.md",
            node_id);
        report_doubt(r);
    }
    roster_give_up_vote(r, now_ms); /* first: after a crash in between, the start forgets the history */
    add_start(r, seen.start_ms + 1, true);
}

void roster_on_committed_cut(struct roster *r, uint32_t group, uint64_t first_index, uint64_t last_index)
{
    snprintf(r->doubt, sizeof r->doubt,
        "the leader of group %" PRIu32 " lacks the committed log entries %" PRIu64 " to %" PRIu64
        ", which this node had: acknowledged writes in them are lost. Has another node run with an older "
        "copy of its data folder? See docs/recovery.md",
        group, first_index, last_index);
    report_doubt(r);
    add_start(r, 0, true); /* peers have seen these entries here */
}
