#include "raft/members/roster.h"

#include <inttypes.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/level.h"
#include "raft/members/roster_private.h"

enum {
    GREET_WITHOUT_VOTE_MS = 200,
    GREET_MS = 1000,
    GREET_FOR_CLOCK_MS = 10 * 1000,
    SILENCE_MS = 3 * GREET_MS,
    HEARSAY_MS = 2 * GREET_MS,
    FIRST_REPORT_MS = 3000, /* the nodes of a new cluster do not start at the same moment */
    REPORT_MS = 30 * 1000,
    JOIN_WAIT_MS = 3000, /* for the answers of all nodes: to catch up without them costs elections */
};

bool roster_votes(const struct roster *r)
{
    return r->identity.standing == STANDING_VOTER;
}

static void set_replica_votes(struct roster *r, enum replica_vote vote)
{
    for (uint32_t g = 0; g < r->config.group_count; g++) {
        replica_set_vote(r->config.replicas[g], vote);
    }
}

unsigned roster_position(const struct roster *r, uint64_t node_id)
{
    unsigned i = 0;
    while (i < r->n_peers && r->peers[i].node_id != node_id) {
        i++;
    }
    return i;
}

const struct roster_peer *roster_find_peer(const struct roster *r, uint64_t node_id)
{
    unsigned i = roster_position(r, node_id);
    return i < r->n_peers ? &r->peers[i] : NULL;
}

bool roster_is_at_address(const struct roster *r, uint64_t node_id, uint64_t process_id)
{
    const struct roster_peer *peer = roster_find_peer(r, node_id);
    return process_id != 0 && peer != NULL && peer->process_id == process_id;
}

bool roster_may_lead(const struct roster *r, uint64_t node_id)
{
    unsigned i = roster_position(r, node_id);
    return i == r->n_peers || r->peers[i].standing == STANDING_VOTER;
}

bool roster_peer_answers(const struct roster_peer *peer, uint64_t now_ms)
{
    return peer->answers_since_ms != 0 && now_ms <= peer->heard_ms + SILENCE_MS;
}

void roster_init(
    struct roster *r, const struct roster_config *config, const struct identity *identity, uint64_t now_ms)
{
    *r = (struct roster){.config = *config, .identity = *identity, .started_ms = now_ms};
    r->config.nodes = NULL;
    r->config.copy = NULL;
    r->report_ms = now_ms + (identity->standing == STANDING_NEW ? FIRST_REPORT_MS : 0);
    if (config->copy != NULL) {
        r->copy = *config->copy;
    }
    if (!roster_has_list(r)) {
        r->copy.members.n_nodes = 0;
        for (unsigned i = 0; i < config->n_nodes; i++) {
            members_insert(&r->copy.members, config->nodes[i].id, config->nodes[i].address, "", NULL);
        }
    }
    CHECK(members_find(&r->copy.members, config->node_id) != NULL);
    roster_take_peers_from_list(r);
    set_replica_votes(r, roster_votes(r) ? REPLICA_VOTE_FULL : REPLICA_VOTE_NONE);
}

/* ---- Standing ---- */

static void change_standing(struct roster *r, enum standing standing, uint64_t now_ms)
{
    r->identity.standing = standing;
    r->config.ops->save(r->config.data, &r->identity);
    r->standing_ms = r->report_ms = now_ms;
    for (unsigned i = 0; i < r->n_peers; i++) {
        r->peers[i].answered = false;
        r->peers[i].greet_ms = 0;
    }
}

void roster_give_up_vote(struct roster *r, uint64_t now_ms)
{
    change_standing(r, STANDING_CATCHING_UP, now_ms);
    r->started_ms = now_ms;
    r->votes_for_others = false;
    for (unsigned i = 0; i < r->n_peers; i++) {
        r->peers[i].terms_known = false;
    }
    set_replica_votes(r, REPLICA_VOTE_NONE);
}

static uint32_t groups_caught_up(const struct roster *r)
{
    uint32_t n = 0;
    for (uint32_t g = 0; g < r->config.group_count; g++) {
        n += replica_caught_up(r->config.replicas[g]);
    }
    return n;
}

/* Only now is it certain that the file names the cluster's first nodes. Returns whether that is stored. */
static bool found_groups(struct roster *r)
{
    const struct members *file = &r->copy.members;
    struct replica_peer nodes[LIMIT_NODES];
    for (unsigned i = 0; i < file->n_nodes; i++) {
        nodes[i] = (struct replica_peer){.id = file->nodes[i].id, .address = file->nodes[i].peer};
    }
    bool stored = true;
    for (uint32_t g = 0; g < r->config.group_count; g++) {
        replica_found(r->config.replicas[g], nodes, file->n_nodes);
        stored = stored && r->config.replicas[g]->raft.last_stored > 0;
    }
    return stored;
}

static void try_to_get_vote(struct roster *r, uint64_t now_ms)
{
    bool is_first_folder = roster_has_list(r)
                               ? roster_is_joining(r)
                               : r->identity.standing == STANDING_NEW && r->list_holder_id == 0;
    bool terms_known = true;
    for (unsigned i = 0; i < r->n_peers; i++) {
        is_first_folder = is_first_folder && r->peers[i].answered;
        terms_known = terms_known && (r->peers[i].terms_known || !roster_should_vote(r, r->peers[i].node_id));
    }
    if (is_first_folder && !roster_has_list(r) && !found_groups(r)) {
        return;
    }
    if (is_first_folder || groups_caught_up(r) == r->config.group_count) {
        change_standing(r, STANDING_VOTER, now_ms);
        set_replica_votes(r, REPLICA_VOTE_FULL);
        log_info(r->config.logger, "voter", "folder=%016" PRIx64 " reason=%s", r->identity.folder_id,
            !is_first_folder     ? "caught-up"
            : roster_has_list(r) ? "new-node"
                                 : "new-cluster");
    } else if (r->config.accept_loss && r->majority_emptied && terms_known && !r->votes_for_others) {
        r->votes_for_others = true;
        set_replica_votes(r, REPLICA_VOTE_FOR_OTHERS);
        log_warn(r->config.logger, "loss-accepted",
            "detail=\"this node votes for one that has kept its folder; writes that only the lost folders "
            "had are gone\"");
    }
}

static bool peer_is_emptied(const struct roster_peer *peer, uint64_t now_ms)
{
    return peer != NULL && peer->standing == STANDING_CATCHING_UP && roster_peer_answers(peer, now_ms);
}

/* During a change a group has other voters than the list. Only a node that has kept its log knows them. */
static bool group_is_emptied(const struct roster *r, const struct raft *raft, uint64_t now_ms)
{
    unsigned voters = 0, emptied = 0;
    for (unsigned i = 0; raft->state == RAFT_CANDIDATE && i < raft->configuration.n; i++) {
        const struct raft_server *server = &raft->configuration.servers[i];
        voters += server->role == RAFT_VOTER;
        emptied += server->role == RAFT_VOTER && peer_is_emptied(roster_find_peer(r, server->id), now_ms);
    }
    return emptied > 0 && voters - emptied <= voters / 2;
}

static bool majority_is_emptied(const struct roster *r, uint64_t now_ms)
{
    unsigned voters = roster_should_vote(r, r->config.node_id);
    unsigned emptied = voters == 1 && r->identity.standing == STANDING_CATCHING_UP;
    for (unsigned i = 0; i < r->n_peers; i++) {
        const struct roster_peer *peer = &r->peers[i];
        if (peer->group_emptied && !roster_votes(r) && roster_peer_answers(peer, now_ms)) {
            return true;
        }
        if (roster_should_vote(r, peer->node_id)) {
            voters++;
            emptied += peer_is_emptied(peer, now_ms);
        }
    }
    return voters - emptied <= voters / 2;
}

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
            "it could lack acknowledged writes: put the folders back, or see docs/recovery.md "
            "(--accept-loss needs a voter's folder, not a standby's)",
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
    } else if (!roster_votes(r)) {
        snprintf(out, ROSTER_TEXT_BYTES,
            "its data folder was emptied or is an older copy: it votes again when leaders that were elected "
            "without it have brought it up to date (%" PRIu32 " of %" PRIu32 " groups are)%s%s",
            groups_caught_up(r), r->config.group_count, no_answer, silent);
    } else {
        out[0] = '\0';
    }
}

static void report_missing_votes(struct roster *r, uint64_t now_ms)
{
    bool was_emptied = r->majority_emptied;
    r->group_emptied = false;
    for (uint32_t g = 0; roster_has_list(r) && g < r->config.group_count && !r->group_emptied; g++) {
        r->group_emptied = group_is_emptied(r, &r->config.replicas[g]->raft, now_ms);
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

/* ---- Levels ---- */

static bool check_own_level(struct roster *r, uint32_t level)
{
    if (level <= r->config.level_max) {
        return true;
    }
    char why[ROSTER_TEXT_BYTES];
    snprintf(why, sizeof why,
        "the cluster runs feature level %" PRIu32 ", and this wbnode can run levels %d to %" PRIu32
        ": start a newer release; the level never goes back",
        level, LEVEL_MIN, r->config.level_max);
    r->config.ops->refused(r->config.data, why);
    return false;
}

bool roster_reach_level(struct roster *r, uint32_t level)
{
    if (!check_own_level(r, level)) {
        return false;
    }
    if (level > r->identity.level) {
        r->identity.level = level;
        r->config.ops->save(r->config.data, &r->identity);
    }
    return true;
}

static bool higher_level_offered(const struct roster *r)
{
    bool offered = r->config.level_max > r->identity.level;
    for (unsigned i = 0; i < r->n_peers; i++) {
        offered = offered || r->peers[i].level_max > r->identity.level;
    }
    return offered;
}

/* ---- Leaders that only peers hear ---- */

/* Never hearsay: two nodes could keep a dead leader alive by telling each other. */
static uint64_t leader_in_contact(const struct roster *r, struct replica *replica)
{
    struct replica_info info;
    replica_info(replica, &info);
    if (info.leader) {
        return info.leader_ready ? info.leader_id : 0;
    }
    return info.leader_id != 0 && replica_contact_age_ms(replica) < r->config.election_timeout_ms
               ? info.leader_id
               : 0;
}

static void note_hearsay(struct roster *r, uint64_t peer_id, const struct greeting *answer, uint64_t asked_ms)
{
    for (uint32_t g = 0; g < r->config.group_count; g++) {
        struct roster_hearsay *h = &r->hearsay[g];
        if (answer->leaders[g] != 0 || h->peer_id == peer_id) {
            *h = (struct roster_hearsay){
                .leader_id = answer->leaders[g], .peer_id = peer_id, .asked_ms = asked_ms};
        }
    }
}

uint64_t roster_hearsay_leader(const struct roster *r, uint32_t group, uint64_t now_ms)
{
    const struct roster_hearsay *h = &r->hearsay[group];
    if (now_ms > h->asked_ms + HEARSAY_MS || roster_find_peer(r, h->leader_id) == NULL) {
        return 0;
    }
    /* The peer must have heard from the leader later than this node: else the leader may just have died. */
    uint64_t silent_ms = replica_contact_age_ms(r->config.replicas[group]);
    return h->asked_ms + silent_ms >=
                   now_ms + (uint64_t)ROSTER_SILENT_TIMEOUTS * r->config.election_timeout_ms
               ? h->leader_id
               : 0;
}

/* ---- Greetings ---- */

void roster_greeting(const struct roster *r, uint64_t node_id, struct greeting *out)
{
    *out = (struct greeting){
        .wall_ms = r->config.ops->wall_ms(r->config.data),
        .folder_id = r->identity.folder_id,
        .process_id = r->config.process_id,
        .standing = r->identity.standing,
        .level = r->identity.level,
        .level_min = LEVEL_MIN,
        .level_max = r->config.level_max,
        .disk_low = r->disk_low,
        .group_emptied = r->group_emptied,
        .supports_link = true,
        .supports_status = true,
        .supports_parts = true,
        .cluster_tag = r->copy.cluster_tag,
        .database_lost = r->database.lost_ms != 0,
        .position = {.start_ms = r->history.starts[0].start_ms, .entries = r->entries_kept},
    };
    const struct roster_peer *peer = roster_find_peer(r, node_id);
    if (peer != NULL) {
        out->seen_folder_id = peer->seen.folder_id;
        out->seen = peer->seen.position;
    }
    if (roster_has_list(r)) {
        out->members = r->copy.members;
    }
    for (uint32_t g = 0; g < r->config.group_count; g++) {
        struct replica *replica = r->config.replicas[g];
        out->terms[g] =
            roster_votes(r) ? raft_current_term(&replica->raft) : replica_ignored_term(replica, node_id);
        out->leaders[g] = leader_in_contact(r, replica);
    }
}

/* Hand the groups that this node has led since @terms or before to the voter with most of their log. */
static void hand_over_for_catch_up(struct roster *r, const uint64_t *terms)
{
    for (uint32_t g = 0; g < r->config.group_count; g++) {
        struct replica *replica = r->config.replicas[g];
        struct member_view view;
        (void)replica_members(replica, &view);
        uint64_t target_id = 0, target_match = 0;
        for (const struct member_server *s = view.servers; s < view.servers + view.n_servers; s++) {
            const struct roster_peer *peer = roster_find_peer(r, s->id);
            if (peer != NULL && peer->standing == STANDING_VOTER && s->role == MEMBER_VOTER && s->answers &&
                s->match > target_match) {
                target_id = s->id;
                target_match = s->match;
            }
        }
        if (target_id != 0 && raft_current_term(&replica->raft) <= terms[g]) {
            replica_transfer(replica, target_id); /* if it fails, the next greeting asks again */
        }
    }
}

static bool accept_folder(struct roster *r, uint64_t node_id, uint64_t folder_id, bool in_use)
{
    if (identity_is_replaced(&r->identity, node_id, folder_id)) {
        return false;
    }
    /* A node that has joined lately may not know the peer's earlier folder. If it remembered the unused one,
     * a late greeting of the earlier one would replace that. */
    if (!in_use && roster_has_list(r) && members_find(&r->copy.members, node_id)->state != MEMBER_JOINING) {
        return true;
    }
    if (identity_remember(&r->identity, node_id, folder_id, in_use)) {
        r->config.ops->save(r->config.data, &r->identity);
    }
    return true;
}

bool roster_on_message(struct roster *r, uint64_t node_id, uint64_t folder_id)
{
    return roster_find_peer(r, node_id) != NULL && accept_folder(r, node_id, folder_id, true);
}

/* Judge the greeting of @node_id, and remember what it says. */
static enum handshake_verdict receive_greeting(
    struct roster *r, uint64_t node_id, const struct greeting *greeting, bool for_raft, uint64_t now_ms)
{
    enum handshake_verdict verdict = roster_admit(r, node_id, greeting, now_ms);
    if (verdict != HANDSHAKE_ACCEPTED) {
        return verdict;
    }
    struct roster_peer *peer = &r->peers[roster_position(r, node_id)];
    if (!roster_levels_fit(r, greeting)) {
        return HANDSHAKE_LEVEL;
    }
    if (!accept_folder(
            r, peer->node_id, greeting->folder_id, for_raft || greeting->standing == STANDING_VOTER)) {
        return HANDSHAKE_FOLDER;
    }
    if (greeting->standing == STANDING_CATCHING_UP && peer->standing != STANDING_CATCHING_UP) {
        log_warn(r->config.logger, "peer-emptied",
            "peer=%" PRIu64
            " detail=\"its data folder was emptied or is an older copy: no vote until it is up to date\"",
            peer->node_id);
    }
    if (!roster_peer_answers(peer, now_ms) || greeting->level_max != peer->level_max) {
        peer->answers_since_ms = now_ms;
    }
    peer->heard_ms = now_ms;
    if (peer->standing != greeting->standing) {
        peer->standing = greeting->standing;
        roster_set_replica_targets(r);
    }
    peer->disk_low = greeting->disk_low;
    peer->database_lost = greeting->database_lost;
    peer->leads = false;
    for (uint32_t g = 0; g < r->config.group_count; g++) {
        peer->leads = peer->leads || greeting->leaders[g] == node_id;
    }
    peer->group_emptied = greeting->group_emptied;
    peer->level_max = greeting->level_max;
    return HANDSHAKE_ACCEPTED;
}

void roster_greet_soon(struct roster *r, uint64_t node_id)
{
    r->peers[roster_position(r, node_id)].greet_ms = 0;
}

void roster_on_hello(struct roster *r, uint64_t node_id, const struct greeting *greeting, bool for_raft,
    uint64_t now_ms, struct handshake_ack *out)
{
    out->verdict = receive_greeting(r, node_id, greeting, for_raft, now_ms);
    if (out->verdict == HANDSHAKE_ACCEPTED && roster_is_older_copy(r, greeting)) {
        out->verdict = HANDSHAKE_NOT_READY; /* only an ack is believed: ask for one */
        roster_greet_soon(r, node_id);
    }
    roster_greeting(r, node_id, &out->greeting);
    if (r->database.reached_ms != 0) {
        out->greeting.database_age_ms = now_ms - r->database.reached_ms + 1;
    }
    out->greeting.met_other_folder = identity_met_other_folder(&r->identity, node_id, greeting->folder_id);
    if (out->verdict == HANDSHAKE_ACCEPTED && greeting->standing != STANDING_VOTER) {
        hand_over_for_catch_up(r, greeting->terms);
    }
}

static void refuse_replaced_folder(struct roster *r, uint64_t node_id)
{
    char why[ROSTER_TEXT_BYTES];
    snprintf(why, sizeof why,
        "node %" PRIu64 " says that this node has since run with another data folder, so this one may lack "
        "acknowledged writes: start with the newer folder, or with an empty one",
        node_id);
    r->config.ops->refused(r->config.data, why);
}

/* Any election that @peer wins in a later term begins after this answer. A node without a vote is in no
 * election at all. */
static void learn_peer_terms(struct roster *r, struct roster_peer *peer, const struct greeting *answer)
{
    peer->terms_known = true;
    for (uint32_t g = 0; g < r->config.group_count; g++) {
        replica_follow_after(
            r->config.replicas[g], peer->node_id, answer->standing == STANDING_VOTER ? answer->terms[g] : 0);
    }
}

/* Only an ack can refuse this folder or give it a vote: it comes from a configured address, and is not older
 * than this process. */
enum handshake_verdict roster_on_ack(
    struct roster *r, uint64_t node_id, const struct handshake_ack *ack, uint64_t asked_ms, uint64_t now_ms)
{
    if (roster_find_peer(r, node_id) == NULL) {
        return HANDSHAKE_SENDER; /* it was removed meanwhile, or only the log names it */
    }
    if (ack->verdict == HANDSHAKE_GONE) {
        roster_leave_cluster(r);
    } else if (ack->verdict == HANDSHAKE_LEVEL) {
        check_own_level(r, ack->greeting.level);
    } else if (ack->verdict == HANDSHAKE_FOLDER) {
        refuse_replaced_folder(r, node_id);
    } else if (ack->verdict == HANDSHAKE_ACCEPTED && r->copy.cluster_tag == 0) {
        roster_set_cluster_tag(r, ack->greeting.cluster_tag);
    }
    enum handshake_verdict verdict = ack->verdict == HANDSHAKE_ACCEPTED
                                         ? receive_greeting(r, node_id, &ack->greeting, false, now_ms)
                                         : ack->verdict;
    if (verdict != HANDSHAKE_ACCEPTED) {
        return verdict;
    }
    if (roster_is_older_copy(r, &ack->greeting)) {
        roster_handle_older_copy(r, node_id, ack->greeting.seen, now_ms);
    }
    if (r->identity.standing == STANDING_NEW && ack->greeting.met_other_folder) {
        change_standing(r, STANDING_CATCHING_UP, now_ms);
    }
    uint64_t wall_ms =
        ack->greeting.wall_ms != 0 ? ack->greeting.wall_ms : r->config.ops->wall_ms(r->config.data);
    cluster_clock_sample(&r->clock, node_id, wall_ms, asked_ms, now_ms);
    struct roster_peer *peer = &r->peers[roster_position(r, node_id)];
    peer->process_id = ack->greeting.process_id;
    roster_note_sighting(r, peer, &ack->greeting);
    roster_note_peer_probe(r, peer, &ack->greeting, asked_ms, now_ms);
    note_hearsay(r, node_id, &ack->greeting, asked_ms);
    peer->answered = peer->answered || asked_ms > r->standing_ms;
    /* By then no candidate counts a vote from the lost folder any more. */
    if (asked_ms > r->started_ms + (uint64_t)REPLICA_VOTE_TIMEOUTS * r->config.election_timeout_ms &&
        (!roster_is_joining(r) || asked_ms > r->started_ms + JOIN_WAIT_MS)) {
        learn_peer_terms(r, peer, &ack->greeting);
    }
    return HANDSHAKE_ACCEPTED;
}

void roster_greeted(struct roster *r, uint64_t node_id, bool accepted)
{
    if (roster_find_peer(r, node_id) == NULL) {
        return;
    }
    struct roster_peer *peer = &r->peers[roster_position(r, node_id)];
    peer->greeting = false;
    if (!accepted) {
        peer->answers_since_ms = 0;
    }
}

void roster_poll(struct roster *r, uint64_t now_ms)
{
    if (!roster_votes(r)) {
        try_to_get_vote(r, now_ms);
    }
    report_missing_votes(r, now_ms);
    roster_count_kept_entries(r);
    bool greet_all = !roster_votes(r) || higher_level_offered(r) || r->disk_low || r->database.lost_ms != 0 ||
                     r->lacks_leader;
    uint64_t interval_ms = roster_votes(r) ? GREET_MS : GREET_WITHOUT_VOTE_MS;
    for (unsigned i = 0; i < r->n_peers; i++) {
        struct roster_peer *peer = &r->peers[i];
        bool wanted = greet_all || !peer->answered || peer->standing != STANDING_VOTER || peer->disk_low ||
                      peer->database_lost;
        if (!peer->greeting && now_ms >= peer->greet_ms + (wanted ? interval_ms : GREET_FOR_CLOCK_MS)) {
            peer->greeting = true;
            peer->greet_ms = now_ms;
            r->config.ops->greet(r->config.data, peer->node_id);
        }
    }
}
