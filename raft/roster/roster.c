/* Makes and judges greetings, and keeps what they say about the peers: feature levels, the leaders that they
 * hear from, and whether they reach the database. The right to vote is in roster_vote.c, and the list of
 * members in roster_nodes.c. */
#include "raft/roster/roster.h"

#include <inttypes.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/level.h"
#include "raft/roster/roster_private.h"

enum {
    /* The intervals of greetings: while this node has no vote; while there is news to tell or to get; and
     * otherwise, when greetings only sample the peers' clocks. */
    GREET_WITHOUT_VOTE_MS = 200,
    GREET_MS = 1000,
    GREET_FOR_CLOCK_MS = 10 * 1000,
    /* A peer counts as silent when no greeting of it has arrived for this long. */
    SILENCE_MS = 3 * GREET_MS,
    /* Older hearsay is ignored. */
    HEARSAY_MS = 2 * GREET_MS,
    /* Under a placement a poll walks many peers and groups, so it does not work in each turn. */
    PLACED_POLL_MS = 10,
    UNPLACED_REPORT_MS = 100, /* without a placement, only a recovery needs reports */
    EVIDENCE_MS = 10 * 1000,  /* an older success of a probe proves nothing about the database */
};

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
    r->groups_known = config->group_count;
    for (uint32_t g = 0; g < LIMIT_GROUPS; g++) {
        if (config->replicas[g] != NULL) {
            roster_note_groups(r, g + 1);
        }
    }
    r->config.nodes = NULL;
    r->config.copy = NULL;
    if (config->copy != NULL) {
        r->copy = *config->copy;
    }
    if (!roster_has_list(r)) {
        r->copy.members.n_nodes = 0;
        for (unsigned i = 0; i < config->n_nodes; i++) {
            cluster_nodes_insert(&r->copy.members, config->nodes[i].id, config->nodes[i].address, "", NULL);
        }
    }
    CHECK(cluster_nodes_find(&r->copy.members, config->node_id) != NULL);
    roster_take_peers_from_list(r);
    roster_init_vote(r, now_ms);
}

void roster_deinit(struct roster *r)
{
    for (unsigned i = 0; i < r->n_peers; i++) {
        roster_on_link(r, r->peers[i].node_id);
    }
    for (uint32_t g = 0; g < r->groups_known; g++) {
        roster_free_seed(&r->groups[g]);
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

/* Can any node run a higher feature level than the one in force? A node without groups knows that level only
 * from reports. */
static bool higher_level_offered(const struct roster *r)
{
    uint32_t level = r->identity.level > r->reported_level ? r->identity.level : r->reported_level;
    for (unsigned i = 0; i < r->n_peers; i++) {
        if (r->peers[i].level_max > level) {
            return true;
        }
    }
    return r->config.level_max > level;
}

/* ---- Leaders that only peers hear ---- */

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
    if (roster_rules(r)->relies_on_reports) {
        uint64_t leader_id = r->groups[group].leader_id;
        return roster_find_peer(r, leader_id) != NULL ? leader_id : 0;
    }
    const struct roster_hearsay *h = &r->hearsay[group];
    if (now_ms > h->asked_ms + HEARSAY_MS || roster_find_peer(r, h->leader_id) == NULL) {
        return 0;
    }
    /* Believe the peer only if it was asked at least margin_ms after this node last heard from a leader.
     * Otherwise the leader may just have died, and the peer may not have noticed yet. */
    uint64_t silent_ms = replica_contact_age_ms(r->config.replicas[group]);
    uint64_t margin_ms = (uint64_t)ROSTER_SILENT_TIMEOUTS * r->config.election_timeout_ms;
    if (h->asked_ms + silent_ms < now_ms + margin_ms) {
        return 0;
    }
    return h->leader_id;
}

/* ---- Which nodes reach the database ----
 *
 * A node that has lost the database hands its groups only to a peer that is proven to reach the database. The
 * proof is three events in this order: a probe of this node fails, a probe of the peer succeeds, another
 * probe of this node fails. An outage that hits all nodes never looks like that, neither at its beginning nor
 * at its end. */

void roster_note_probe(struct roster *r, enum roster_probe result, uint64_t began_ms, uint64_t now_ms)
{
    struct roster_database *d = &r->database;
    bool is_news = (result == ROSTER_PROBE_FAILED) != (d->lost_ms != 0);
    for (unsigned i = 0; is_news && roster_rules(r)->relies_on_reports && i < r->n_peers; i++) {
        r->peers[i].greet_ms = 0;
    }
    d->reached_ms = result == ROSTER_PROBE_REACHED ? began_ms : 0;
    d->failed_ms = result == ROSTER_PROBE_FAILED ? began_ms : 0;
    if (result != ROSTER_PROBE_FAILED) {
        d->lost_ms = 0;
    } else if (d->lost_ms == 0) {
        d->lost_ms = now_ms;
    }
}

bool roster_wants_probe(const struct roster *r, uint64_t now_ms)
{
    for (unsigned i = 0; i < r->n_peers; i++) {
        const struct roster_peer *peer = &r->peers[i];
        if (peer->database_lost && peer->leads && roster_peer_answers(peer, now_ms)) {
            return true;
        }
    }
    return r->database.lost_ms != 0;
}

void roster_note_peer_probe(const struct roster *r, struct roster_peer *peer, const struct greeting *answer,
    uint64_t asked_ms, uint64_t now_ms)
{
    uint64_t age_ms = answer->database_age_ms; /* the peer measured this age at some time after @asked_ms */
    if (r->database.lost_ms == 0 || age_ms == 0 || age_ms > EVIDENCE_MS ||
        asked_ms < r->database.lost_ms + age_ms) {
        peer->database_shown_ms = 0;
    } else if (peer->database_shown_ms <= r->database.lost_ms) {
        peer->database_shown_ms = now_ms;
    }
}

bool roster_only_peer_reaches_database(
    const struct roster *r, const struct roster_peer *peer, uint64_t now_ms)
{
    return r->database.lost_ms < peer->database_shown_ms && peer->database_shown_ms < r->database.failed_ms &&
           !peer->database_lost && roster_peer_answers(peer, now_ms);
}

/* ---- Greetings ---- */

void roster_greeting(const struct roster *r, uint64_t node_id, struct greeting *out)
{
    memset(out, 0, offsetof(struct greeting, members));
    out->wall_ms = r->config.ops->wall_ms(r->config.data);
    out->folder_id = r->identity.folder_id;
    out->process_id = r->config.process_id;
    out->standing = r->identity.standing;
    out->level = r->identity.level;
    out->level_min = LEVEL_MIN;
    out->level_max = r->config.level_max;
    out->disk_low = r->disk_low;
    out->group_emptied = r->group_emptied;
    out->supports_link = out->supports_status = out->supports_parts = out->supports_relay = true;
    out->cluster_tag = r->copy.cluster_tag;
    out->database_lost = r->database.lost_ms != 0;
    if (r->servers != NULL) {
        out->servers = *r->servers;
    }
    out->position =
        (struct folder_position){.start_ms = r->history.starts[0].start_ms, .entries = r->entries_kept};
    const struct roster_peer *peer = roster_find_peer(r, node_id);
    if (peer != NULL) {
        out->seen_folder_id = peer->seen.folder_id;
        out->seen = peer->seen.position;
    }
    roster_copy_list(&out->members, &r->copy.members);
    if (!roster_has_list(r)) {
        out->members.n_nodes = 0;
    }
    for (uint32_t g = 0; g < r->groups_known; g++) {
        struct replica *replica = r->config.replicas[g];
        if (replica == NULL) {
            continue;
        }
        if (roster_votes(r)) {
            out->terms[g] = raft_current_term(&replica->raft);
        } else {
            out->terms[g] = replica_ignored_term(replica, node_id);
        }
        out->leaders[g] = replica_leader_in_contact(replica);
        if (replica->ops != NULL && replica->ops->prepared_index != NULL) {
            out->prepared[g] = (uint32_t)replica->ops->prepared_index(replica->data);
        }
    }
}

/* Remember that @node_id runs on @folder_id. False: a newer folder of that node has replaced this one. */
static bool accept_folder(struct roster *r, uint64_t node_id, uint64_t folder_id, bool in_use)
{
    if (identity_is_replaced(&r->identity, node_id, folder_id)) {
        return false;
    }
    /* This node may have met the peer's new folder B, but never its lost folder A. A late greeting from A
     * would then look as if A had replaced B. So a folder that was never seen in use is forgotten instead. */
    struct roster_peer *peer = &r->peers[roster_position(r, node_id)];
    if (in_use && peer->folder_unused && !identity_is_current(&r->identity, node_id, folder_id)) {
        identity_forget(&r->identity, identity_place(&r->identity, node_id));
    }
    if (in_use) {
        peer->folder_unused = false;
    }
    if (identity_remember(&r->identity, node_id, folder_id, in_use)) {
        peer->folder_unused = !in_use;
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
    struct roster *r, uint64_t node_id, const struct greeting *greeting, uint64_t now_ms)
{
    enum handshake_verdict verdict = roster_admit(r, node_id, greeting, now_ms);
    if (verdict != HANDSHAKE_ACCEPTED) {
        return verdict;
    }
    struct roster_peer *peer = &r->peers[roster_position(r, node_id)];
    if (!roster_levels_fit(r, greeting)) {
        return HANDSHAKE_LEVEL;
    }
    if (!accept_folder(r, peer->node_id, greeting->folder_id, greeting->standing == STANDING_VOTER)) {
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
    if (r->servers != NULL) {
        servers_merge(r->servers, &greeting->servers);
    }
    peer->leads = false;
    for (uint32_t g = 0; g < r->groups_known; g++) {
        peer->prepared[g] = greeting->prepared[g];
        if (greeting->leaders[g] == node_id) {
            peer->leads = true;
        }
    }
    peer->group_emptied = greeting->group_emptied;
    peer->level_max = greeting->level_max;
    return HANDSHAKE_ACCEPTED;
}

void roster_greet_soon(struct roster *r, uint64_t node_id)
{
    r->peers[roster_position(r, node_id)].greet_ms = 0;
}

/* Is it certain that the cluster has no newer list than this node? */
static bool confirm_list(const struct roster *r)
{
    return roster_rules(r)->vote_needs_confirmed_list && r->config.replicas[0] != NULL &&
           replica_lease_valid(r->config.replicas[0]);
}

/* As the leader of group 0, keep a lease while a peer waits for confirm_list. A lease that is got on the
 * peer's greeting may have ended before the next one. */
static void keep_lease_for_peers(struct roster *r, uint64_t now_ms)
{
    for (unsigned i = 0; r->config.replicas[0] != NULL && i < r->n_peers; i++) {
        if (r->peers[i].standing != STANDING_VOTER && roster_peer_answers(&r->peers[i], now_ms) &&
            !confirm_list(r)) {
            replica_renew_lease(r->config.replicas[0]);
        }
    }
}

void roster_on_hello(struct roster *r, uint64_t node_id, const struct greeting *greeting, uint64_t now_ms,
    struct handshake_ack *out)
{
    out->verdict = receive_greeting(r, node_id, greeting, now_ms);
    if (out->verdict == HANDSHAKE_ACCEPTED && roster_is_older_copy(r, greeting)) {
        out->verdict = HANDSHAKE_NOT_READY; /* refuse, and greet: only an ack can take our vote away */
        roster_greet_soon(r, node_id);
    }
    roster_greeting(r, node_id, &out->greeting);
    if (r->database.reached_ms != 0) {
        /* Plus 1, because 0 means that there was no successful probe. */
        out->greeting.database_age_ms = now_ms - r->database.reached_ms + 1;
    }
    out->greeting.met_other_folder = identity_met_other_folder(&r->identity, node_id, greeting->folder_id);
    if (out->verdict == HANDSHAKE_ACCEPTED && greeting->standing != STANDING_VOTER) {
        roster_hand_over_for_catch_up(r, &r->peers[roster_position(r, node_id)], greeting->terms);
        out->greeting.list_confirmed = confirm_list(r);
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

/* Only an ack can make this node end, or change its standing. Unlike a hello, an ack is known to come from
 * the peer's configured address, and to have been made after this process started. */
enum handshake_verdict roster_on_ack(
    struct roster *r, uint64_t node_id, const struct handshake_ack *ack, uint64_t asked_ms, uint64_t now_ms)
{
    if (roster_find_peer(r, node_id) == NULL) {
        return HANDSHAKE_SENDER; /* refuse: the peer left our list after we sent the hello */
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
    if (ack->verdict != HANDSHAKE_ACCEPTED) {
        return ack->verdict;
    }
    enum handshake_verdict verdict = receive_greeting(r, node_id, &ack->greeting, now_ms);
    if (verdict != HANDSHAKE_ACCEPTED) {
        return verdict;
    }
    roster_check_own_folder(r, node_id, &ack->greeting, now_ms);
    uint64_t wall_ms = ack->greeting.wall_ms;
    if (wall_ms == 0) {
        wall_ms = r->config.ops->wall_ms(r->config.data);
    }
    struct roster_peer *peer = &r->peers[roster_position(r, node_id)];
    if (peer->clock_id != 0) {
        cluster_clock_sample(&r->clock, peer->clock_id, wall_ms, asked_ms, now_ms);
    }
    peer->process_id = ack->greeting.process_id;
    roster_note_sighting(r, peer, &ack->greeting);
    roster_note_peer_probe(r, peer, &ack->greeting, asked_ms, now_ms);
    note_hearsay(r, node_id, &ack->greeting, asked_ms);
    if (asked_ms > r->standing_ms) {
        peer->answered = true;
    }
    if (ack->greeting.list_confirmed && asked_ms > r->started_ms &&
        r->copy.members.version >= ack->greeting.members.version) {
        r->list_confirmed = true;
    }
    roster_note_past_recoveries(r, peer, &ack->greeting, asked_ms);
    roster_learn_peer_terms(r, peer, &ack->greeting, asked_ms);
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

/* Could this node and @peer hand a group to each other? */
static bool shares_a_group(const struct roster *r, const struct roster_peer *peer)
{
    for (uint32_t i = 0; i < peer->reported.n_held; i++) {
        if (cluster_node_holds(&r->copy.members, r->config.node_id, peer->reported.held[i].group)) {
            return true;
        }
    }
    return roster_rules(r)->each_node_holds_all;
}

/* Each greeting is a connection, so a node of a large cluster greets most peers less often. The nodes of a
 * group must still notice soon enough that one of them has an older copy of its folder. */
static bool routine_greeting_is_due(const struct roster *r, const struct roster_peer *peer, uint64_t now_ms)
{
    uint64_t stretch = (r->n_peers + LIMIT_REPLICAS) / LIMIT_REPLICAS;
    return now_ms >= peer->greet_ms + GREET_FOR_CLOCK_MS * stretch ||
           (now_ms >= peer->greet_ms + GREET_FOR_CLOCK_MS && shares_a_group(r, peer));
}

/* Tell all peers at once that the cluster has left a server: some may share no group with this node. */
static void spread_servers(struct roster *r)
{
    if (r->servers == NULL || r->servers->n < 2 || r->servers->changes == r->servers_changes) {
        return;
    }
    r->servers_changes = r->servers->changes;
    for (unsigned i = 0; i < r->n_peers; i++) {
        roster_greet_soon(r, r->peers[i].node_id);
    }
}

static void greet_due_peers(struct roster *r, uint64_t now_ms)
{
    bool greet_all = !roster_votes(r) || higher_level_offered(r) || r->disk_low ||
                     (r->lacks_leader && !roster_rules(r)->relies_on_reports);
    uint64_t interval_ms = roster_votes(r) ? GREET_MS : GREET_WITHOUT_VOTE_MS;
    /* A handshake takes 300 KB, so a node with a placement begins only one of the routine ones in a poll. */
    bool may_greet_for_clock = true;
    spread_servers(r);
    for (unsigned i = 0; i < r->n_peers; i++) {
        struct roster_peer *peer = &r->peers[i];
        /* An outage of the database hits all nodes, which must not all greet each other each second. */
        bool seeks_database = (r->database.lost_ms != 0 || peer->database_lost) && shares_a_group(r, peer);
        bool wanted = greet_all || !peer->answered || peer->standing != STANDING_VOTER || peer->disk_low ||
                      seeks_database;
        bool due = wanted ? now_ms >= peer->greet_ms + interval_ms
                          : may_greet_for_clock && routine_greeting_is_due(r, peer, now_ms);
        if (!peer->greeting && (due || (peer->greet_ms == 0 && roster_rules(r)->relies_on_reports))) {
            if (!wanted && roster_rules(r)->relies_on_reports) {
                may_greet_for_clock = false;
            }
            peer->greeting = true;
            peer->greet_ms = now_ms;
            r->config.ops->greet(r->config.data, peer->node_id);
        }
    }
}

void roster_poll(struct roster *r, uint64_t now_ms)
{
    if (roster_rules(r)->relies_on_reports) {
        if (!r->poll_due && now_ms < r->polled_ms + PLACED_POLL_MS) {
            return;
        }
        r->poll_due = false;
        if (r->reports_since_ms == 0) {
            r->reports_since_ms = now_ms;
        }
        roster_poll_groups(r);
        roster_set_replica_targets(r); /* they depend on which peers report */
        roster_send_reports(r, now_ms);
        keep_lease_for_peers(r, now_ms);
    } else if (now_ms >= r->unplaced_report_ms) {
        r->unplaced_report_ms = now_ms + UNPLACED_REPORT_MS;
        roster_send_reports(r, now_ms);
    }
    r->polled_ms = now_ms;
    roster_poll_vote(r, now_ms);
    greet_due_peers(r, now_ms);
}
