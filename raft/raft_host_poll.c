/* What a host does after each turn of the loop: it polls the replicas and the roster, watches the data folder
 * and its free space, and moves leaders, either for balance or before a stop. */
#include <inttypes.h>

#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "raft/raft_host_private.h"

enum {
    DISK_CHECK_MS = 1000,
    MARK_MS = 100,
    /* Transfers for each group before a stop. Without a limit, stopping nodes would keep passing it round. */
    HAND_OVER_TRIES = 2,
    /* How long a transfer waits for the next leader to prepare: for balance, and before a stop. */
    PREPARE_MOVE_MS = 30000,
    PREPARE_STOP_MS = 10000,
    PREPARE_ASK_MS = 100,
    PREPARE_NOTHING_MS = 500, /* if there was nothing to prepare, the group is not asked again sooner */
    PREPARED_FOR_MS = 45000,  /* after this, a preparation begins anew */
};

/* The open group after @g, or the first one if @g is NULL. NULL: there is none. */
static struct host_group *next_open_group(struct raft_host *host, struct host_group *g)
{
    for (g = g != NULL ? g + 1 : host->groups; g < host->groups + host->n_groups; g++) {
        if (g->state == HOST_GROUP_OPEN) {
            return g;
        }
    }
    return NULL;
}

/* ---- The disk ---- */

/* Note on disk how far each log is committed and durable. Uncommitted entries do not count, because a leader
 * may still truncate them. */
static void mark_logs(struct raft_host *host, uint64_t now_ms)
{
    if (now_ms < host->marked_ms + MARK_MS) {
        return;
    }
    host->marked_ms = now_ms;
    for (struct host_group *g = NULL; (g = next_open_group(host, g)) != NULL;) {
        log_folder_mark(&g->folder, replica_kept_index(&g->replica));
    }
}

/* Watch the free space, so that the node reacts before the disk is full. When libraft cannot prepare a
 * segment, it retries silently and for ever. If that happens nevertheless, guarded_io ends the process. */
static void check_free_space(struct raft_host *host)
{
    uint64_t free_bytes;
    if (data_dir_free_bytes(&host->dir, &free_bytes) != STATUS_OK) {
        return;
    }
    host->replica_waited = host->replica_waits;
    host->replica_waits = false;
    bool low = free_bytes < host->config.disk_free_min_bytes || host->replica_waited;
    if (low == host->roster.disk_low) {
        return;
    }
    host->roster.disk_low = low;
    spread_set_disk_low(&host->spread, host->config.node_id, low);
    if (low) {
        log_error(host->config.logger, "disk-low",
            "folder=%s free=%" PRIu64 " min=%" PRIu64
            " text=\"this node hands its groups to nodes with space; those that it keeps refuse writes\"",
            host->dir.path, free_bytes, host->config.disk_free_min_bytes);
    } else {
        log_info(host->config.logger, "disk-ok", "folder=%s free=%" PRIu64, host->dir.path, free_bytes);
    }
    for (struct host_group *g = NULL; (g = next_open_group(host, g)) != NULL;) {
        replica_set_disk_low(&g->replica, low);
    }
}

static void check_disk(struct raft_host *host, uint64_t now_ms)
{
    if (host->disk_checked_ms != 0 && now_ms < host->disk_checked_ms + DISK_CHECK_MS) {
        return;
    }
    host->disk_checked_ms = now_ms;
    uint64_t kept_indexes[LIMIT_GROUPS] = {0};
    for (struct host_group *g = NULL; (g = next_open_group(host, g)) != NULL;) {
        kept_indexes[g->group] = replica_kept_index(&g->replica);
    }
    folder_watch_look(host->watch, kept_indexes);
    check_free_space(host);
}

/* ---- Who leads what ---- */

/* Tell leader balancing when this group last heard from each peer. A peer without a vote counts as silent, so
 * that it is given no group. */
static void hear_peers(struct host_group *g)
{
    struct raft_host *host = g->host;
    for (unsigned i = 0; i < g->io.guard.n_peers; i++) {
        const struct guarded_peer *peer = &g->io.guard.peers[i];
        if (peer->heard_ms != 0 && roster_may_lead(&host->roster, peer->id)) {
            spread_heard(&host->spread, peer->id, peer->heard_ms);
        }
    }
}

/* The home of @group by the placement; 0: there is none. An offshoot that is not counted yet stays where it
 * is. */
static uint64_t placed_home(const struct raft_host *host, uint32_t group)
{
    const struct placement *p = &host->roster.copy.members.placement;
    if (group < p->n_replica_sets) {
        return p->replica_sets[group].nodes[0];
    }
    return p->n_replica_sets > 0 ? host->config.node_id : 0;
}

static void fill_view(struct host_group *g, uint64_t now_ms, struct spread_view *view)
{
    struct raft_host *host = g->host;
    struct replica_info info;
    replica_info(&g->replica, &info);
    *view = (struct spread_view){
        .home_id = placed_home(host, g->group),
        .leader_id = info.leader_id,
        .ours = info.leader_ready && !replica_transferring(&g->replica),
        .last_index = info.last_index,
        .tried_id = g->hand_over_target,
    };
    if (info.leader_ready) {
        spread_led(&host->spread, g->group, info.term, now_ms);
    }
    for (unsigned i = 0; i < host->n_peers && view->ours; i++) {
        view->match[i] = replica_match_index(&g->replica, host->peers[i].id);
        view->standby[i] = replica_role_of(&g->replica, host->peers[i].id) != CONFIG_VOTER;
    }
}

/* The node that was last told to prepare for leading @g, if that still holds; else 0. */
static uint64_t preparing_node(struct host_group *g, uint64_t now_ms)
{
    bool holds = g->preparing.index != 0 && g->preparing.term == raft_current_term(&g->replica.raft) &&
                 now_ms < g->preparing.since_ms + PREPARED_FOR_MS &&
                 spread_answers(&g->host->spread, g->preparing.node_id, now_ms);
    return holds ? g->preparing.node_id : 0;
}

/* Have @node_id prepare for leading @g. Returns whether it has done so, or has had its time. */
static bool prepare_next_leader(struct host_group *g, uint64_t node_id, uint64_t now_ms)
{
    struct raft_host *host = g->host;
    const struct roster_peer *peer = roster_find_peer(&host->roster, node_id);
    if (peer == NULL || host->config.ops->prepare_transfer == NULL) {
        return true;
    }
    bool found_nothing = g->preparing.index == 0 && now_ms < g->preparing.since_ms + PREPARE_NOTHING_MS;
    if (!found_nothing && preparing_node(g, now_ms) != node_id) {
        g->preparing.node_id = node_id;
        g->preparing.term = raft_current_term(&g->replica.raft);
        g->preparing.since_ms = now_ms;
        g->preparing.index = host->config.ops->prepare_transfer(g->replica.data, node_id);
        if (g->preparing.index != 0) {
            log_info(host->config.logger, "preload", "group=%" PRIu32 " node=%" PRIu64, g->group, node_id);
        }
    }
    if (g->preparing.index == 0 || peer->prepared[g->group] == (uint32_t)g->preparing.index ||
        now_ms >= g->preparing.since_ms + PREPARE_MOVE_MS) {
        return true;
    }
    if (clock_boot_ms() >= peer->greet_ms + PREPARE_ASK_MS) {
        roster_greet_soon(&host->roster, node_id);
    }
    return false;
}

/* Report the end of a transfer that leader balancing began. It succeeded if the target is now the leader. */
static void follow_move(struct host_group *g, uint64_t now_ms)
{
    if (g->move_to == 0 || replica_transferring(&g->replica)) {
        return;
    }
    struct replica_info info;
    replica_info(&g->replica, &info);
    spread_ended(&g->host->spread, g->group, info.leader_id == g->move_to, now_ms);
    g->move_to = 0;
}

static void spread_leaders(struct raft_host *host, uint64_t now_ms)
{
    for (uint32_t g = 0; g < host->n_groups; g++) {
        host->views[g].ours = false;
    }
    host->views[0].home_id = placed_home(host, 0);
    for (struct host_group *g = NULL; (g = next_open_group(host, g)) != NULL;) {
        follow_move(g, now_ms);
        fill_view(g, now_ms, &host->views[g->group]);
    }
    struct spread_move move;
    if (!spread_plan(&host->spread, host->views, now_ms, &move)) {
        return;
    }
    bool retreats = host->roster.disk_low || host->roster.database.lost_ms != 0;
    if (!retreats && !prepare_next_leader(&host->groups[move.group], move.target_id, now_ms)) {
        return;
    }
    spread_tried(&host->spread, now_ms);
    if (replica_transfer(&host->groups[move.group].replica, move.target_id) == STATUS_OK) {
        host->groups[move.group].move_to = move.target_id;
        log_info(host->config.logger, "spread", "group=%" PRIu32 " to=%" PRIu64, move.group, move.target_id);
    }
}

bool raft_host_peer_answers(const struct raft_host *host, uint64_t node_id)
{
    return spread_answers(&host->spread, node_id, raft_host_now_ms(NULL));
}

uint64_t raft_host_leader(struct raft_host *host, uint32_t group)
{
    struct replica_info info = {0};
    if (host->groups[group].state == HOST_GROUP_OPEN) {
        replica_info(&host->groups[group].replica, &info);
    }
    if (info.leader_id != 0 && info.term >= host->roster.groups[group].term) {
        return info.leader_id;
    }
    return roster_hearsay_leader(&host->roster, group, clock_boot_ms());
}

/* Has some replica been without a leader for ROSTER_SILENT_TIMEOUTS election timeouts? */
static bool lacks_leader(struct raft_host *host)
{
    uint64_t silent_ms = (uint64_t)ROSTER_SILENT_TIMEOUTS * host->config.election_timeout_ms;
    for (struct host_group *g = NULL; (g = next_open_group(host, g)) != NULL;) {
        struct replica *replica = &g->replica;
        struct replica_info info;
        replica_info(replica, &info);
        if (info.leader_id == 0 && replica_contact_age_ms(replica) > silent_ms) {
            return true;
        }
    }
    return false;
}

static void tell_spread_about_nodes(struct raft_host *host, uint64_t boot_ms)
{
    const struct roster *roster = &host->roster;
    spread_set_database(&host->spread, host->config.node_id,
        roster->database.lost_ms != 0 ? SPREAD_DATABASE_LOST : SPREAD_DATABASE_PRESUMED);
    for (const struct roster_peer *peer = roster->peers; peer < roster->peers + roster->n_peers; peer++) {
        enum spread_database database = SPREAD_DATABASE_PRESUMED;
        if (peer->database_lost) {
            database = SPREAD_DATABASE_LOST;
        } else if (roster_only_peer_reaches_database(roster, peer, boot_ms)) {
            database = SPREAD_DATABASE_PROVEN;
        }
        spread_set_database(&host->spread, peer->node_id, database);
        spread_set_disk_low(&host->spread, peer->node_id, peer->disk_low);
    }
}

/* ---- Handing over ---- */

/* The node that should get @g, whose view is filled, before a stop; 0: none. */
static uint64_t choose_heir(struct host_group *g, uint64_t now_ms)
{
    uint64_t prepared = g->hand_over_tries == 0 ? preparing_node(g, now_ms) : 0;
    return prepared != 0 ? prepared
                         : spread_best_follower(&g->host->spread, &g->host->views[g->group], now_ms);
}

static void prepare_hand_over_step(struct raft_host *host, uint64_t now_ms)
{
    bool prepared = true;
    for (struct host_group *g = NULL; (g = next_open_group(host, g)) != NULL;) {
        fill_view(g, now_ms, &host->views[g->group]);
        uint64_t heir = host->views[g->group].ours ? choose_heir(g, now_ms) : 0;
        if (heir != 0 && !prepare_next_leader(g, heir, now_ms)) {
            prepared = false;
        }
    }
    if (prepared || now_ms >= host->prepare_until_ms) {
        void (*cb)(void *) = host->prepared_cb;
        host->prepared_cb = NULL;
        cb(host->prepared_data);
    }
}

void raft_host_prepare_hand_over(struct raft_host *host, void (*cb)(void *data), void *data)
{
    uint64_t now_ms = raft_host_now_ms(NULL);
    host->prepared_cb = cb;
    host->prepared_data = data;
    host->prepare_until_ms = now_ms + PREPARE_STOP_MS;
    prepare_hand_over_step(host, now_ms);
}

void raft_host_end_hand_over(struct raft_host *host)
{
    void (*cb)(void *) = host->hand_over_cb;
    host->hand_over_cb = NULL;
    uv_timer_stop(&host->hand_over_timer);
    if (cb != NULL) {
        cb(host->hand_over_data);
    }
}

static void hand_over_timeout_cb(uv_timer_t *timer)
{
    raft_host_end_hand_over(timer->data);
}

/* Begin a transfer for each group that this node still leads. End the hand-over when none is left to try. */
static void hand_over_step(struct raft_host *host, uint64_t now_ms)
{
    bool leads = false;
    for (struct host_group *g = NULL; (g = next_open_group(host, g)) != NULL;) {
        struct replica_info info;
        replica_info(&g->replica, &info);
        bool may_try = g->hand_over_tries < HAND_OVER_TRIES;
        leads = leads || (info.leader && may_try) || replica_transferring(&g->replica);
        fill_view(g, now_ms, &host->views[g->group]);
        if (host->views[g->group].ours && may_try) {
            uint64_t target = choose_heir(g, now_ms);
            if (target != 0 && replica_transfer(&g->replica, target) == STATUS_OK) {
                g->hand_over_tries++; /* a refused transfer does not count as a try */
                g->hand_over_target = target;
            }
        }
    }
    if (!leads) {
        raft_host_end_hand_over(host);
    }
}

void raft_host_hand_over(struct raft_host *host, unsigned timeout_ms, void (*cb)(void *data), void *data)
{
    CHECK(host->hand_over_cb == NULL && !host->closing);
    host->handing_over = true;
    host->prepared_cb = NULL;
    host->hand_over_cb = cb;
    host->hand_over_data = data;
    CHECK(uv_timer_start(&host->hand_over_timer, hand_over_timeout_cb, timeout_ms, 0) == 0);
}

/* ---- The poll ---- */

/* Go on with the snapshot of only one group, so that a turn stays short with any number of groups. The groups
 * alternate. False: no group takes or restores a snapshot. */
static bool step_one_snapshot(struct raft_host *host)
{
    for (uint32_t i = 0; i < host->n_groups; i++) {
        host->stepped_group = (host->stepped_group + 1) % host->n_groups;
        struct host_group *g = &host->groups[host->stepped_group];
        if (g->state == HOST_GROUP_OPEN && replica_step_snapshot(&g->replica)) {
            return true;
        }
    }
    return false;
}

static void poll_replicas(struct raft_host *host, uint64_t now_ms)
{
    bool has_work = step_one_snapshot(host), announces = false;
    for (struct host_group *g = NULL; (g = next_open_group(host, g)) != NULL;) {
        if (!host->ticked && !g->announces && !replica_needs_poll(&g->replica)) {
            continue;
        }
        replica_poll(&g->replica);
        hear_peers(g);
        g->announces = guarded_io_announce_commit(&g->io.guard, now_ms);
        has_work = has_work || replica_replaying(&g->replica);
        announces = announces || g->announces;
    }
    if (has_work) {
        host->poll_due_ms = 0;
    } else if (announces) {
        host->poll_due_ms = GUARDED_IO_ANNOUNCE_MS;
    } else {
        host->poll_due_ms = UINT32_MAX;
    }
}

uint32_t raft_host_poll_due_ms(const struct raft_host *host)
{
    return host->poll_due_ms;
}

void raft_host_poll(struct raft_host *host)
{
    if (!host->started || host->closing) {
        return;
    }
    uint64_t now_ms = raft_host_now_ms(NULL);
    check_disk(host, now_ms);
    mark_logs(host, now_ms);
    poll_replicas(host, now_ms);
    if (host->ticked) {
        host->roster.lacks_leader = lacks_leader(host);
    }
    uint64_t boot_ms = clock_boot_ms();
    roster_poll(&host->roster, boot_ms);
    host->spread.config.group_count = host->roster.groups_known;
    if (host->ticked || host->handing_over) {
        tell_spread_about_nodes(host, boot_ms);
    }
    /* A node that has lost the database gives its groups away even if leader balancing is switched off. */
    bool plans = host->config.spread_stable_ms != 0 || host->roster.database.lost_ms != 0;
    if (host->prepared_cb != NULL) {
        prepare_hand_over_step(host, now_ms);
    } else if (host->handing_over) {
        if (host->hand_over_cb != NULL) {
            hand_over_step(host, now_ms);
        }
    } else if ((host->ticked && plans) || host->roster.disk_low) {
        spread_leaders(host, now_ms);
    }
    host->ticked = false;
}

void raft_host_flush(struct raft_host *host)
{
    if (!host->closing) {
        links_flush(host->links);
    }
}
