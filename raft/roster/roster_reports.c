/* Under a placement, each node tells all peers about its replicas (proto/cluster/report.h): at once after a
 * change that matters, and otherwise in the place of pings. So every node knows the leaders of all groups,
 * and the leader of group 0 can plan. A peer with an older list gets the newer one in the report.
 *
 * Without a placement, reports serve only `wbclient recover` (roster_recovery.h). */
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/level.h"
#include "raft/roster/roster_private.h"

enum { REPORT_EVERY_MS = 700, REPORT_SILENCE_MS = 3000 };

bool roster_peer_reports(const struct roster_peer *peer, uint64_t now_ms)
{
    return peer->reported.at_ms != 0 && now_ms <= peer->reported.at_ms + REPORT_SILENCE_MS;
}

const struct group_report *roster_peer_report(const struct roster *r, uint64_t node_id, uint32_t group)
{
    const struct roster_peer *peer = roster_find_peer(r, node_id);
    for (uint32_t i = 0; peer != NULL && i < peer->reported.n_held; i++) {
        if (peer->reported.held[i].group == group) {
            return &peer->reported.held[i];
        }
    }
    return NULL;
}

const struct group_report *roster_leader_report(const struct roster *r, uint32_t group)
{
    uint64_t leader_id = r->groups[group].leader_id;
    const struct group_report *report = roster_peer_report(r, leader_id, group);
    return report != NULL && report->leader_id == leader_id && report->term == r->groups[group].term ? report
                                                                                                     : NULL;
}

struct last_heard roster_last_heard(const struct roster *r, uint32_t group)
{
    return (struct last_heard){r->settled_in, r->groups[group].last_batch};
}

bool roster_sees_cross_slot(const struct roster *r)
{
    bool seen = r->cross_slot;
    for (unsigned i = 0; i < r->n_peers; i++) {
        seen = seen || r->peers[i].cross_slot;
    }
    return seen;
}

uint64_t roster_group_term(const struct roster *r, uint32_t group)
{
    struct replica *replica = r->config.replicas[group];
    uint64_t own = replica != NULL ? raft_current_term(&replica->raft) : 0;
    return own > r->groups[group].term ? own : r->groups[group].term;
}

/* ---- Receiving ---- */

void roster_on_link(struct roster *r, uint64_t node_id)
{
    unsigned position = roster_position(r, node_id);
    if (position == r->n_peers) {
        return;
    }
    struct roster_peer *peer = &r->peers[position];
    free(peer->reported.held);
    peer->reported = (struct roster_reported){0};
    peer->told_ms = 0;
    for (uint32_t g = 0; g < r->groups_known; g++) {
        if (r->groups[g].source_id == node_id) {
            r->groups[g].leader_id = 0;
        }
    }
}

/* The highest term with a leader wins. Within a term, the leader's own word counts more than that of a
 * follower. A term without a leader proves nothing: voters that hear a leader ignore a candidate's term, so
 * the leader of a lower term may go on for ever. */
static void note_reported_leader(
    struct roster_group *group, uint64_t node_id, const struct group_report *report)
{
    if (report->leader_id == 0) {
        if (group->source_id == node_id) {
            group->leader_id = 0;
        }
        return;
    }
    bool replaces = group->source_id == node_id || group->leader_id == 0 || report->leader_id == node_id;
    if (report->term > group->term || (report->term == group->term && replaces)) {
        group->term = report->term;
        group->leader_id = report->leader_id;
        group->source_id = node_id;
    }
}

/* Keep what the groups that @node_id leads say of their flushes, beyond the end of their leaders. */
static void note_flushes(struct roster *r, uint64_t node_id, const struct node_report *report)
{
    for (const struct group_report *g = report->held; g < report->held + report->n_held; g++) {
        if (g->leader_id != node_id) {
            continue;
        }
        r->groups[g->group].last_batch = g->last_batch;
        /* An origin does not answer for its offshoot, so the offshoot must be among the known groups. */
        if (g->settled_in != 0 && g->groups_known <= r->groups_known) {
            r->groups[g->group].settled_in = g->settled_in;
        }
    }
    uint64_t common = r->groups[0].settled_in;
    for (uint32_t g = 1; g < r->groups_known && common != 0; g++) {
        common = r->groups[g].settled_in == common ? common : 0;
    }
    if (common != 0) {
        r->settled_in = common;
    } else if (r->settled_in == 0) {
        r->settled_in = report->settled_in; /* a node that has restarted learns it from the others */
    }
}

static void keep_report(
    struct roster *r, struct roster_peer *peer, const struct node_report *report, uint64_t now_ms)
{
    struct roster_reported *kept = &peer->reported;
    *kept = (struct roster_reported){.at_ms = now_ms,
        .first_ms = kept->at_ms != 0 ? kept->first_ms : now_ms,
        .list_version = report->list_version,
        .level = report->level,
        .held = xrealloc(kept->held, (report->n_held + 1) * sizeof *kept->held),
        .n_held = report->n_held};
    memcpy(kept->held, report->held, report->n_held * sizeof *kept->held);
    if (!roster_rules(r)->relies_on_reports) {
        return;
    }
    peer->cross_slot = report->cross_slot;
    roster_note_groups(r, report->groups_known);
    note_flushes(r, peer->node_id, report);
    if (report->level > r->reported_level) {
        r->reported_level = report->level;
    }
    for (uint32_t i = 0; i < report->n_held; i++) {
        note_reported_leader(&r->groups[report->held[i].group], peer->node_id, &report->held[i]);
    }
}

/* False: @encoded is no list that names its sender. */
static bool adopt_reported_list(struct roster *r, uint64_t node_id, struct bytes encoded, uint64_t now_ms)
{
    struct cluster_nodes *list = xmalloc(sizeof *list);
    bool valid = cluster_nodes_decode(encoded, list) && cluster_nodes_find(list, node_id) != NULL;
    if (valid && r->copy.cluster_tag != 0) {
        roster_set_nodes(r, list, now_ms);
    }
    free(list);
    return valid;
}

bool roster_on_report(struct roster *r, uint64_t node_id, struct bytes encoded, uint64_t now_ms)
{
    struct arena arena;
    arena_init(&arena);
    struct node_report report;
    bool valid = report_decode(encoded, &arena, &report);
    if (valid && report.list.len > 0 && report.list_version > r->copy.members.version) {
        valid = adopt_reported_list(r, node_id, report.list, now_ms);
    }
    unsigned position = roster_position(r, node_id);
    if (valid && position < r->n_peers) {
        keep_report(r, &r->peers[position], &report, now_ms);
    }
    arena_deinit(&arena);
    return valid;
}

/* ---- Sending ---- */

/* A hash of what peers should learn at once. Indexes and times change all the time, and can wait. */
static uint64_t hash_news(const struct node_report *report)
{
    const uint64_t of_node[] = {report->list_version, report->groups_known, report->cross_slot};
    uint64_t hash = bytes_hash(bytes_of(of_node, sizeof of_node), 0);
    for (const struct group_report *g = report->held; g < report->held + report->n_held; g++) {
        const uint64_t news[] = {g->group, g->term, g->leader_id, g->configuration_index,
            g->applied_index >= g->configuration_index, g->groups_known, g->split_obstacle,
            g->rewrites_us == UINT64_MAX, g->redeletes_us == UINT64_MAX};
        hash = bytes_hash(bytes_of(news, sizeof news), hash);
    }
    return hash;
}

/* A report, which is encoded only if a peer is due: without the list, and with it. */
struct outgoing_report {
    struct node_report report;
    struct buf encoded[2];
};

static struct bytes encode_for_peer(const struct roster *r, struct outgoing_report *out, bool with_list)
{
    struct buf *encoded = &out->encoded[with_list];
    if (encoded->len == 0) {
        struct buf list = {0};
        if (with_list) {
            cluster_nodes_encode(&r->copy.members, &list);
        }
        out->report.list = buf_bytes(&list);
        report_encode(&out->report, encoded);
        CHECK(!list.failed && !encoded->failed);
        buf_deinit(&list);
    }
    return buf_bytes(encoded);
}

void roster_send_reports(struct roster *r, uint64_t now_ms)
{
    struct group_report held[LIMIT_GROUPS];
    struct outgoing_report out = {.report = {.list_version = r->copy.members.version,
                                      .groups_known = r->groups_known,
                                      .level = r->identity.level,
                                      .cross_slot = r->cross_slot,
                                      .held = held}};
    for (uint32_t g = 0; g < r->groups_known; g++) {
        if (r->config.replicas[g] != NULL) {
            replica_report(r->config.replicas[g], &held[out.report.n_held++]);
        }
    }
    if (roster_rules(r)->relies_on_reports) {
        note_flushes(r, r->config.node_id, &out.report);
        out.report.settled_in = r->settled_in;
    }
    uint64_t hash = hash_news(&out.report);
    bool has_news = hash != r->news_hash;
    r->news_hash = hash;
    for (struct roster_peer *peer = r->peers; peer < r->peers + r->n_peers; peer++) {
        if (!roster_rules(r)->relies_on_reports && peer->level_max < LEVEL_UNPLACED_RECOVERY) {
            continue;
        }
        if (has_news || peer->told_ms == 0 || now_ms >= peer->told_ms + REPORT_EVERY_MS) {
            peer->told_ms = now_ms;
            bool lacks_list = peer->reported.list_version < r->copy.members.version;
            r->config.ops->send_report(r->config.data, peer->node_id, encode_for_peer(r, &out, lacks_list));
        }
    }
    buf_deinit(&out.encoded[0]);
    buf_deinit(&out.encoded[1]);
}
