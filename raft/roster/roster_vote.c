/* Whether this node may vote: the standings drawn in roster.h, the detection of a folder that is an older
 * copy, and the sentences that tell an operator why the node has no vote. */
#include <inttypes.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/level.h"
#include "raft/roster/roster_private.h"

enum {
    /* A new folder reports its missing vote only after this time, because the nodes of a new cluster do not
     * start at the same moment. */
    FIRST_REPORT_MS = 3000,
    REPORT_MS = 30 * 1000,
    /* A joining node waits this long for all nodes to confirm that it is new. Only then does it begin to
     * catch up like an emptied node, which costs an election in each group. */
    JOIN_WAIT_MS = 3000,
};

bool roster_votes(const struct roster *r)
{
    return r->identity.standing == STANDING_VOTER;
}

enum replica_vote roster_replica_vote(const struct roster *r)
{
    if (roster_votes(r)) {
        return REPLICA_VOTE_FULL;
    }
    return r->votes_for_others ? REPLICA_VOTE_FOR_OTHERS : REPLICA_VOTE_NONE;
}

static void set_replica_votes(struct roster *r)
{
    for (uint32_t g = 0; g < r->groups_known; g++) {
        if (r->config.replicas[g] != NULL) {
            replica_set_vote(r->config.replicas[g], roster_replica_vote(r));
        }
    }
}

void roster_init_vote(struct roster *r, uint64_t now_ms)
{
    r->report_ms = now_ms;
    if (r->identity.standing == STANDING_NEW) {
        r->report_ms += FIRST_REPORT_MS;
    }
    set_replica_votes(r);
}

/* ---- Standing ---- */

/* The arrows of the drawing in roster.h. An older copy of the folder can be found in any standing. */
static bool standing_may_move(enum standing from, enum standing to)
{
    return to == STANDING_CATCHING_UP || (to == STANDING_VOTER && from != STANDING_VOTER);
}

static void change_standing(struct roster *r, enum standing standing, uint64_t now_ms)
{
    CHECK(standing_may_move(r->identity.standing, standing));
    r->identity.standing = standing;
    r->config.ops->save(r->config.data, &r->identity);
    r->standing_ms = r->report_ms = now_ms;
    for (unsigned i = 0; i < r->n_peers; i++) {
        r->peers[i].answered = false;
        r->peers[i].greet_ms = 0;
    }
}

/* Go on like a node that has just started with an emptied folder. */
static void give_up_own_vote(struct roster *r, uint64_t now_ms)
{
    change_standing(r, STANDING_CATCHING_UP, now_ms);
    r->started_ms = now_ms;
    r->votes_for_others = false;
    r->list_confirmed = false;
    for (unsigned i = 0; i < r->n_peers; i++) {
        r->peers[i].terms_known = false;
        r->peers[i].new_recovery_term = 0;
    }
    CHECK(roster_replica_vote(r) == REPLICA_VOTE_NONE);
    set_replica_votes(r);
}

/* Count this node's replicas that have caught up, and in *@held all of them. */
static uint32_t groups_caught_up(const struct roster *r, uint32_t *held)
{
    uint32_t n = 0;
    *held = 0;
    for (uint32_t g = 0; g < r->groups_known; g++) {
        const struct replica *replica = r->config.replicas[g];
        if (replica == NULL) {
            continue;
        }
        (*held)++;
        /* Entries that wait may include a split, whose offshoot must catch up too. */
        if (replica_caught_up(replica) && !(roster_rules(r)->runs_planner && replica_replaying(replica))) {
            n++;
        }
    }
    return n;
}

/* Has this node caught up in every group in which it may have voted or acknowledged entries? An old list
 * could lack such a group. The node would open that replica later, and vote there with an empty log. */
static bool has_caught_up(const struct roster *r)
{
    uint32_t held, caught_up = groups_caught_up(r, &held);
    return caught_up == held && (!roster_rules(r)->vote_needs_confirmed_list || roster_knows_its_groups(r));
}

/* Write the first configuration of each group, from the nodes of the configuration file. Call this only after
 * all peers have answered, because only then is it certain that the cluster is new. Returns whether all these
 * configurations are durable. */
static bool found_groups(struct roster *r)
{
    CHECK(r->identity.standing == STANDING_NEW && !roster_has_list(r));
    const struct cluster_nodes *file = &r->copy.members;
    struct replica_peer nodes[LIMIT_NODES];
    for (unsigned i = 0; i < file->n_nodes; i++) {
        nodes[i] = (struct replica_peer){.id = file->nodes[i].id, .address = file->nodes[i].peer};
    }
    bool stored = true;
    for (uint32_t g = 0; g < r->config.group_count; g++) {
        replica_found(r->config.replicas[g], nodes, file->n_nodes);
        struct replica_info info;
        replica_info(r->config.replicas[g], &info);
        stored = stored && info.stored_index > 0;
    }
    return stored;
}

/* Is it certain that this node has never had another folder? Then it cannot have forgotten a vote or an
 * entry. Every peer must have answered, because any of them might know an earlier folder. */
static bool has_first_folder(const struct roster *r)
{
    for (unsigned i = 0; i < r->n_peers; i++) {
        if (!r->peers[i].answered) {
            return false;
        }
    }
    if (roster_has_list(r)) {
        return roster_is_joining(r);
    }
    return r->identity.standing == STANDING_NEW && r->list_holder_id == 0;
}

static bool knows_terms_of_all_voters(const struct roster *r)
{
    for (unsigned i = 0; i < r->n_peers; i++) {
        if (!r->peers[i].terms_known && roster_should_vote(r, r->peers[i].node_id)) {
            return false;
        }
    }
    return true;
}

static void become_voter(struct roster *r, const char *reason, uint64_t now_ms)
{
    /* A node that may have forgotten a vote or an entry must have caught up. */
    CHECK((r->identity.standing == STANDING_NEW && has_first_folder(r)) || has_caught_up(r));
    change_standing(r, STANDING_VOTER, now_ms);
    set_replica_votes(r);
    log_info(r->config.logger, "voter", "folder=%016" PRIx64 " reason=%s", r->identity.folder_id, reason);
}

/* A replica that has caught up may vote in its own group, whatever the node's other replicas lack. */
static void let_caught_up_replicas_vote(struct roster *r)
{
    CHECK(!roster_votes(r)); /* or its replicas would lose the right to be elected */
    for (uint32_t g = 0; g < r->groups_known; g++) {
        if (r->config.replicas[g] != NULL && replica_caught_up(r->config.replicas[g])) {
            replica_set_vote(r->config.replicas[g], REPLICA_VOTE_FOR_OTHERS);
        }
    }
}

static void try_to_get_vote(struct roster *r, uint64_t now_ms)
{
    if (has_first_folder(r)) {
        if (roster_has_list(r)) {
            become_voter(r, "new-node", now_ms);
        } else if (found_groups(r)) {
            become_voter(r, "new-cluster", now_ms);
        }
    } else if (has_caught_up(r)) {
        become_voter(r, "caught-up", now_ms);
    } else if (r->config.accept_loss && r->majority_emptied && knows_terms_of_all_voters(r) &&
               !r->votes_for_others && roster_rules(r)->honours_accept_loss) {
        r->votes_for_others = true;
        set_replica_votes(r);
        log_warn(r->config.logger, "loss-accepted",
            "detail=\"this node votes for one that has kept its folder; writes that only the lost folders "
            "had are gone\"");
    }
}

static bool peer_is_emptied(const struct roster_peer *peer, uint64_t now_ms)
{
    return peer != NULL && peer->standing == STANDING_CATCHING_UP && roster_peer_answers(peer, now_ms);
}

/* Is @replica a candidate that cannot win, because too many of its voters have lost their folders? This uses
 * the voters in the replica's log: during a change of members they differ from the list's voters. */
static bool group_is_emptied(const struct roster *r, struct replica *replica, uint64_t now_ms)
{
    if (replica == NULL || raft_state(&replica->raft) != RAFT_CANDIDATE) {
        return false;
    }
    uint64_t ids[LIMIT_REPLICAS];
    unsigned voters = replica_voters(replica, ids);
    unsigned emptied = 0;
    for (unsigned i = 0; i < voters; i++) {
        if (peer_is_emptied(roster_find_peer(r, ids[i]), now_ms)) {
            emptied++;
        }
    }
    return emptied > 0 && voters - emptied <= voters / 2;
}

/* Have so many of the list's voters lost their folders that the rest are no majority? For a node without a
 * vote, it is also enough that a peer reports this of some group (group_emptied). */
static bool majority_is_emptied(const struct roster *r, uint64_t now_ms)
{
    unsigned voters = 0, emptied = 0;
    if (roster_should_vote(r, r->config.node_id)) {
        voters++;
        if (r->identity.standing == STANDING_CATCHING_UP) {
            emptied++;
        }
    }
    for (unsigned i = 0; i < r->n_peers; i++) {
        const struct roster_peer *peer = &r->peers[i];
        if (peer->group_emptied && !roster_votes(r) && roster_peer_answers(peer, now_ms)) {
            return true;
        }
        if (roster_should_vote(r, peer->node_id)) {
            voters++;
            if (peer_is_emptied(peer, now_ms)) {
                emptied++;
            }
        }
    }
    return voters - emptied <= voters / 2 && roster_rules(r)->honours_accept_loss;
}

/* ---- Catching up from a leader that was elected without this node ---- */

/* Allow @peer as the leader in terms above those in @answer. The elections for such terms begin after the
 * answer, and so after the loss of this node's folder. A peer that has no vote itself is in no election, so
 * all its terms are safe. */
void roster_learn_peer_terms(
    struct roster *r, struct roster_peer *peer, const struct greeting *answer, uint64_t asked_ms)
{
    /* Ignore early answers: a candidate could still count a vote that this node gave with its lost folder. */
    if (asked_ms <= r->started_ms + (uint64_t)REPLICA_VOTE_TIMEOUTS * r->config.election_timeout_ms) {
        return;
    }
    if (roster_is_joining(r) && asked_ms <= r->started_ms + JOIN_WAIT_MS) {
        return;
    }
    peer->terms_known = true;
    for (uint32_t g = 0; g < r->groups_known; g++) {
        if (r->config.replicas[g] != NULL) {
            replica_follow_after(r->config.replicas[g], peer->node_id,
                answer->standing == STANDING_VOTER ? answer->terms[g] : 0);
        }
    }
}

/* The voter in @view that has its vote and most of the log; 0: there is none. */
static uint64_t choose_next_leader(const struct roster *r, const struct configuration_view *view)
{
    uint64_t target_id = 0, target_match = 0;
    for (const struct configuration_server *s = view->servers; s < view->servers + view->n_servers; s++) {
        const struct roster_peer *peer = roster_find_peer(r, s->id);
        if (peer != NULL && peer->standing == STANDING_VOTER && s->role == CONFIG_VOTER && s->answers &&
            s->match > target_match) {
            target_id = s->id;
            target_match = s->match;
        }
    }
    return target_id;
}

/* Would the replicas that have caught up in @g elect this node again? */
static bool has_caught_up_majority(const struct roster *r, uint32_t g, const struct configuration_view *view)
{
    unsigned voters = 0, votes = 0;
    for (const struct configuration_server *s = view->servers; s < view->servers + view->n_servers; s++) {
        if (s->role != CONFIG_VOTER) {
            continue;
        }
        const struct roster_peer *peer = roster_find_peer(r, s->id);
        voters++;
        if (s->id == r->config.node_id || (peer != NULL && s->answers && s->match > 0 && !peer->lags[g] &&
                                              peer->level_max >= LEVEL_GROUP_VOTES)) {
            votes++;
        }
    }
    return votes > voters / 2;
}

void roster_hand_over_for_catch_up(struct roster *r, struct roster_peer *peer, const uint64_t *terms)
{
    for (uint32_t g = 0; g < r->groups_known; g++) {
        struct replica *replica = r->config.replicas[g];
        peer->lags[g] = terms[g] != 0;
        if (replica == NULL || raft_current_term(&replica->raft) > terms[g]) {
            continue;
        }
        struct configuration_view view;
        (void)replica_nodes(replica, &view);
        uint64_t target_id = choose_next_leader(r, &view);
        if (target_id != 0) {
            replica_transfer(replica, target_id); /* after a failure, the peer's next greeting asks again */
        } else if (has_caught_up_majority(r, g, &view)) {
            replica_resign(replica);
        }
    }
}

/* ---- Sentences for operators ---- */

static void append_node_id(char *list, size_t len, uint64_t node_id)
{
    size_t at = strlen(list);
    snprintf(list + at, len - at, "%snode %" PRIu64, at == 0 ? "" : ", ", node_id);
}

void roster_explain(const struct roster *r, char out[ROSTER_TEXT_BYTES])
{
    char emptied[256] = "", silent[256] = "";
    if (r->identity.standing == STANDING_CATCHING_UP) {
        append_node_id(emptied, sizeof emptied, r->config.node_id);
    }
    for (unsigned i = 0; i < r->n_peers; i++) {
        if (r->peers[i].standing == STANDING_CATCHING_UP) {
            append_node_id(emptied, sizeof emptied, r->peers[i].node_id);
        }
        if (r->peers[i].answers_since_ms == 0) {
            append_node_id(silent, sizeof silent, r->peers[i].node_id);
        }
    }
    const char *no_answer = silent[0] != '\0' ? "; no answer from " : "";
    if (r->majority_emptied) {
        snprintf(out, ROSTER_TEXT_BYTES,
            "no majority of the nodes has kept its data folders (emptied: %s). No leader is elected, because "
            "it could lack acknowledged writes: put the folders back, or run `wbclient recover --dry-run` "
            "(docs/operate/recovery.md)",
            emptied);
    } else if (!roster_votes(r) && !roster_has_list(r) && r->list_holder_id != 0) {
        snprintf(out, ROSTER_TEXT_BYTES,
            "node %" PRIu64 " is of a cluster with this name, so no new one is founded. Restart this node "
            "with its earlier folder, or with --join; for a new cluster, after stopping all earlier nodes",
            r->list_holder_id);
    } else if (roster_is_joining(r)) {
        snprintf(out, ROSTER_TEXT_BYTES,
            "it joins: it may vote when all other nodes have confirmed that it is new, or when it is up to "
            "date%s%s",
            no_answer, silent);
    } else if (r->identity.standing == STANDING_NEW && !roster_has_list(r)) {
        snprintf(out, ROSTER_TEXT_BYTES,
            "its data folder is empty: it votes when all other nodes have confirmed that the cluster is "
            "new%s%s",
            no_answer, silent);
    } else if (!roster_votes(r) && roster_rules(r)->vote_needs_confirmed_list && !r->list_confirmed) {
        snprintf(out, ROSTER_TEXT_BYTES,
            "its data folder was emptied or is an older copy: it waits for the leader of group 0 to confirm "
            "which groups it holds%s%s",
            no_answer, silent);
    } else if (!roster_votes(r)) {
        uint32_t held, caught_up = groups_caught_up(r, &held);
        snprintf(out, ROSTER_TEXT_BYTES,
            "its data folder was emptied or is an older copy: it votes again when leaders that were elected "
            "without it have brought it up to date (%" PRIu32 " of %" PRIu32 " groups are)%s%s",
            caught_up, held, no_answer, silent);
    } else {
        out[0] = '\0';
    }
}

static void report_missing_votes(struct roster *r, uint64_t now_ms)
{
    bool was_emptied = r->majority_emptied;
    r->group_emptied = false;
    for (uint32_t g = 0; roster_has_list(r) && g < r->groups_known && !r->group_emptied; g++) {
        r->group_emptied = group_is_emptied(r, r->config.replicas[g], now_ms);
    }
    r->majority_emptied = r->group_emptied || majority_is_emptied(r, now_ms);
    bool due = now_ms >= r->report_ms || (r->majority_emptied && !was_emptied);
    if (!due || (roster_votes(r) && !r->majority_emptied)) {
        return;
    }
    r->report_ms = now_ms + REPORT_MS;
    char text[ROSTER_TEXT_BYTES];
    roster_explain(r, text);
    if (r->majority_emptied) {
        log_error(r->config.logger, "majority-emptied", "detail=\"%s\"", text);
    } else {
        log_warn(r->config.logger, "no-vote", "standing=%s folder=%016" PRIx64 " detail=\"%s\"",
            standing_name(r->identity.standing), r->identity.folder_id, text);
    }
}

/* ---- A folder that is an older copy ----
 *
 * Each greeting says at which position (folder_history.h) its sender last saw the receiver's folder. The
 * receiver compares that position with the folder's history before a link exists, and so before the two nodes
 * can vote for each other. A node updates the position that it remembers of a peer only from an ack. The peer
 * has then just compared the old position, from our hello, with its history. */

static uint64_t sum_of_entries(const struct roster *r)
{
    uint64_t sum = r->identity.dropped_entries;
    for (uint32_t g = 0; g < r->groups_known; g++) {
        if (r->config.replicas[g] != NULL) {
            sum += raft_last_index(&r->config.replicas[g]->raft);
        }
    }
    return sum;
}

static uint64_t sum_of_terms(const struct roster *r)
{
    uint64_t sum = 0;
    for (uint32_t g = 0; g < r->groups_known; g++) {
        if (r->config.replicas[g] != NULL) {
            sum += raft_current_term(&r->config.replicas[g]->raft);
        }
    }
    return sum;
}

/* Store a new start in the folder's history. With @forget, earlier positions are no longer compared. */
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
    /* If the node is catching up, forget earlier positions: the folder is known to have lost entries. */
    add_start(r, 0, r->identity.standing == STANDING_CATCHING_UP);
}

/* Advance the position that greetings tell the peers. It never goes back, and stands still without a vote. */
static void count_kept_entries(struct roster *r)
{
    uint64_t sum = r->identity.dropped_entries;
    for (uint32_t g = 0; g < r->groups_known; g++) {
        if (r->config.replicas[g] != NULL) {
            sum += replica_kept_index(r->config.replicas[g]);
        }
    }
    if (sum > r->entries_kept && roster_votes(r)) {
        r->entries_kept = sum;
    }
}

void roster_note_sighting(struct roster *r, struct roster_peer *peer, const struct greeting *answer)
{
    const struct folder_sighting seen = {
        .node_id = peer->node_id, .folder_id = answer->folder_id, .position = answer->position};
    /* Ignore a folder that does not vote yet, because the operator may still put the earlier folder back. */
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

static void handle_older_copy(
    struct roster *r, uint64_t node_id, struct folder_position seen, uint64_t now_ms)
{
    log_error(r->config.logger, "folder-restored",
        "peer=%" PRIu64 " detail=\"the peer has seen this data folder in a later state, so the folder is an "
        "older copy. It counts as emptied: this node has no vote until it is up to date\"",
        node_id);
    /* Warn if a term or a log has changed since the node started on the copy: it may then have voted, or
     * acknowledged entries. */
    if (sum_of_terms(r) != r->terms_at_start ||
        sum_of_entries(r) != folder_history_entries_after(&r->history, seen)) {
        snprintf(r->doubt, sizeof r->doubt,
            "this node has taken part in the cluster with an older copy of its data folder before node "
            "%" PRIu64 " could tell it so: acknowledged writes may be lost. See docs/operate/data-folder.md",
            node_id);
        report_doubt(r);
    }
    /* Store the standing before the history. After a crash between these two calls, roster_start finds
     * CATCHING_UP and forgets the history itself. */
    give_up_own_vote(r, now_ms);
    add_start(r, seen.start_ms + 1, true);
}

void roster_on_committed_cut(struct roster *r, uint32_t group, uint64_t first_index, uint64_t last_index)
{
    snprintf(r->doubt, sizeof r->doubt,
        "the leader of group %" PRIu32 " lacks the committed log entries %" PRIu64 " to %" PRIu64
        ", which this node had: acknowledged writes in them are lost. Has another node run with an older "
        "copy of its data folder? See docs/operate/data-folder.md",
        group, first_index, last_index);
    report_doubt(r);
    add_start(r, 0, true); /* forget the positions that peers have seen, which included the cut entries */
}

void roster_check_own_folder(
    struct roster *r, uint64_t node_id, const struct greeting *answer, uint64_t now_ms)
{
    if (roster_is_older_copy(r, answer)) {
        handle_older_copy(r, node_id, answer->seen, now_ms);
    }
    if (r->identity.standing == STANDING_NEW && answer->met_other_folder) {
        change_standing(r, STANDING_CATCHING_UP, now_ms);
    }
}

/* ---- The poll ---- */

void roster_poll_vote(struct roster *r, uint64_t now_ms)
{
    if (!roster_votes(r)) {
        let_caught_up_replicas_vote(r);
        try_to_get_vote(r, now_ms);
    }
    report_missing_votes(r, now_ms);
    count_kept_entries(r);
}
