#include "proto/cluster/recovery.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/cluster/list_check.h"
#include "proto/cluster/mode.h"
#include "proto/cluster/placement.h"
#include "proto/level.h"
#include "proto/progress.h"
#include "proto/slot.h"

enum { SEED_VOTERS_MIN = 2 };

const char recovery_no_folder_text[] =
    "no node that answers has kept its data folder: start one that has, or begin again"
    " (docs/operate/recovery.md)";

__attribute__((format(printf, 3, 4))) static enum cluster_nodes_verdict deny_recovery(
    struct recovery *out, enum cluster_nodes_verdict verdict, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(out->why, sizeof out->why, format, args);
    va_end(args);
    return verdict;
}

/* ---- What the nodes report ---- */

/* NULL: the node does not answer. */
static const struct recovery_node *answering_node(const struct recovery_view *view, uint64_t id)
{
    for (unsigned i = 0; i < view->n_nodes; i++) {
        if (view->nodes[i].id == id) {
            return &view->nodes[i];
        }
    }
    return NULL;
}

/* NULL: @node is NULL, may not vote, or has no replica of @g. */
static const struct group_report *voting_replica(const struct recovery_node *node, uint32_t g)
{
    for (uint32_t i = 0; node != NULL && node->able && i < node->n_held; i++) {
        if (node->held[i].group == g) {
            return &node->held[i];
        }
    }
    return NULL;
}

/* The node that says that it leads @g, in the highest such term; 0: none. */
static uint64_t reported_leader(const struct recovery_view *view, uint32_t g)
{
    const struct group_report *best = NULL;
    for (const struct recovery_node *node = view->nodes; node < view->nodes + view->n_nodes; node++) {
        const struct group_report *r = voting_replica(node, g);
        if (r != NULL && r->leader_id == node->id && (best == NULL || r->term > best->term)) {
            best = r;
        }
    }
    return best != NULL ? best->leader_id : 0;
}

/* Would @node win an election in @g, by Raft's rules and the floor? */
static bool could_be_elected(
    const struct recovery_view *view, const struct recovery_node *node, uint32_t g, struct log_floor floor)
{
    const struct group_report *own = voting_replica(node, g);
    if (own == NULL || log_floor_is_below(own->last, floor)) {
        return false;
    }
    unsigned votes = 0;
    bool is_voter = false;
    for (uint32_t i = 0; i < own->n_voters; i++) {
        const struct group_report *other = voting_replica(answering_node(view, own->servers[i]), g);
        if (other != NULL && !log_floor_is_below(own->last, other->last)) {
            votes++;
        }
        is_voter = is_voter || other == own;
    }
    return is_voter && votes > own->n_voters / 2;
}

/* Is @set that of an offshoot, or of an earlier recovery, whose nodes only need time for their seeds? */
static bool waits_for_seed(const struct recovery_view *view, const struct replica_set *set)
{
    for (unsigned i = 0; i < set->n_nodes; i++) {
        const struct recovery_node *node = answering_node(view, set->nodes[i]);
        if (node == NULL || !node->able) {
            return false;
        }
    }
    if (set->floor.index == 0) {
        return set->n_nodes > 0;
    }
    return set->seeder != 0 && replica_set_names(set, set->seeder);
}

static bool needs_new_start(const struct recovery_view *view, uint32_t g, const struct replica_set *set)
{
    for (unsigned i = 0; i < view->n_nodes; i++) {
        if (could_be_elected(view, &view->nodes[i], g, set->floor)) {
            return false;
        }
    }
    return reported_leader(view, g) == 0 && !waits_for_seed(view, set);
}

static void raise_floor(struct log_floor *floor, uint64_t term, uint64_t index)
{
    floor->term = term > floor->term ? term : floor->term;
    floor->index = index > floor->index ? index : floor->index;
}

/* Only a damaged report is so high that the sum would overflow. */
static uint64_t add_gap(uint64_t known, uint64_t gap)
{
    return known <= UINT64_MAX - gap ? known + gap : UINT64_MAX;
}

/* One floor serves all groups: an offshoot of which nothing is known has gone on from its origin's index. */
static struct log_floor choose_floor(const struct placement *p, const struct recovery_view *view)
{
    struct log_floor floor = {0, 0};
    for (uint32_t g = 0; g < view->groups; g++) {
        raise_floor(&floor, p->replica_sets[g].floor.term, p->replica_sets[g].floor.index);
        raise_floor(&floor, view->fences[g].term, view->fences[g].last_batch);
    }
    for (const struct recovery_node *node = view->nodes; node < view->nodes + view->n_nodes; node++) {
        for (uint32_t i = 0; i < node->n_held; i++) {
            raise_floor(&floor, node->held[i].term, node->held[i].last.index);
        }
    }
    return (struct log_floor){
        add_gap(floor.term, RECOVERY_FLOOR_TERM_GAP), add_gap(floor.index, RECOVERY_FLOOR_INDEX_GAP)};
}

/* ---- A new replica set ---- */

/* Has @r yet to apply one of its group's splits? */
static bool has_unapplied_split(const struct placement *p, const struct group_report *r)
{
    for (uint32_t offshoot = p->born; offshoot < p->n_replica_sets; offshoot++) {
        if (offshoot >= r->groups_known && slot_origin(p->born, offshoot) == r->group) {
            return true;
        }
    }
    return false;
}

static struct recovered_group find_survivor(
    const struct placement *p, const struct recovery_view *view, uint32_t g)
{
    const struct recovery_fence *fence = &view->fences[g];
    struct recovered_group found = {.group = g, .fresh_as_of_ms = fence->fresh_as_of_ms};
    const struct group_report *best = NULL;
    for (const struct recovery_node *node = view->nodes; node < view->nodes + view->n_nodes; node++) {
        const struct group_report *r = voting_replica(node, g);
        if (r != NULL && r->last.index != 0 && (best == NULL || log_floor_is_below(best->last, r->last))) {
            best = r;
            found.survivor_id = node->id;
        }
    }
    if (best == NULL) {
        return found;
    }
    /* A leader of a later term may have begun another batch at an index that this log has. The record of the
     * batch settles that, unless the batch is that of a rescue or of an earlier recovery. */
    bool settles = fence->has_progress && fence->last_batch < best->last.index + PROGRESS_INDEX_DISTANCE_MAX;
    if (!settles && (fence->term > best->last.term || fence->last_batch > best->last.index)) {
        return found;
    }
    /* A node that has restarted has applied only its snapshot, so the split may well be in its log. */
    bool unapplied = has_unapplied_split(p, best);
    found.may_lack_split = unapplied && best->applied_index < best->last.index;
    found.keeps_log = !unapplied || found.may_lack_split;
    found.is_behind = found.keeps_log && fence->last_batch > best->last.index;
    return found;
}

/* How well @node suits as the next voter of @set; -1: not at all. In this order: it may vote, has the group's
 * log, is UP, is in a zone that the replica set lacks, and holds few groups. */
static int score_new_voter(const struct cluster_nodes *m, const struct recovery_node *node, uint32_t g)
{
    const struct replica_set *set = &m->placement.replica_sets[g];
    const struct cluster_node *member = cluster_nodes_find(m, node->id);
    if (member == NULL || member->state == NODE_JOINING || replica_set_names(set, node->id)) {
        return -1;
    }
    int other_zones = LIMIT_REPLICAS, free_places = LIMIT_GROUPS;
    for (unsigned i = 0; i < set->n_nodes; i++) {
        if (cluster_node_same_zone(member, cluster_nodes_find(m, set->nodes[i]))) {
            other_zones--;
        }
    }
    for (uint32_t other = 0; other < m->placement.n_replica_sets; other++) {
        if (cluster_node_holds(m, node->id, other)) {
            free_places--;
        }
    }
    int rank = 4 * node->able + 2 * (voting_replica(node, g) != NULL) + (member->state == NODE_UP);
    return (rank * (LIMIT_REPLICAS + 1) + other_zones) * (LIMIT_GROUPS + 1) + free_places;
}

/* 0: no node is left. */
static uint64_t choose_new_voter(const struct cluster_nodes *m, const struct recovery_view *view, uint32_t g)
{
    uint64_t best = 0;
    int best_score = -1;
    for (unsigned i = 0; i < view->n_nodes; i++) {
        int score = score_new_voter(m, &view->nodes[i], g);
        if (score > best_score) {
            best = view->nodes[i].id;
            best_score = score;
        }
    }
    return best;
}

static void make_new_set(struct cluster_nodes *m, const struct recovery_view *view,
    const struct recovered_group *group, struct log_floor floor)
{
    struct replica_set *set = &m->placement.replica_sets[group->group];
    *set = (struct replica_set){
        .moving = true, .version = m->version, .floor = floor, .keeps_log = group->keeps_log};
    uint64_t id = group->survivor_id != 0 ? group->survivor_id : choose_new_voter(m, view, group->group);
    set->seeder = (uint32_t)id;
    unsigned voters = cluster_voters_wanted(m);
    while (id != 0 && set->n_nodes < voters) {
        set->nodes[set->n_nodes++] = (uint32_t)id;
        id = choose_new_voter(m, view, group->group);
    }
    set->n_voters = set->n_nodes;
}

static void choose_remaining_voters(struct cluster_nodes *m, const struct recovery_view *view)
{
    struct node_ids able = {0};
    for (const struct recovery_node *node = view->nodes; node < view->nodes + view->n_nodes; node++) {
        if (node->able) {
            node_ids_add(&able, node->id);
        }
    }
    cluster_nodes_choose_voters(m, &able);
}

/* ---- The decision ---- */

/* A voter of a reported log that @m does not know; 0: none. */
static uint64_t find_unlisted_voter(const struct cluster_nodes *m, const struct recovery_view *view)
{
    for (const struct recovery_node *node = view->nodes; node < view->nodes + view->n_nodes; node++) {
        for (const struct group_report *r = node->held; r < node->held + node->n_held; r++) {
            for (uint32_t i = 0; i < r->n_voters; i++) {
                if (cluster_nodes_find(m, r->servers[i]) == NULL) {
                    return r->servers[i];
                }
            }
        }
    }
    return 0;
}

static enum cluster_nodes_verdict check_unplaced_cluster(
    const struct cluster_nodes *m, const struct recovery_view *view, struct recovery *out)
{
    static const char other_way[] = "rescue the folders, and begin again (docs/operate/recovery.md)";
    if (view->level < LEVEL_RECOVERY) {
        return deny_recovery(out, NODES_REFUSED, "the cluster has not reached feature level %d: %s",
            LEVEL_RECOVERY, other_way);
    }
    if (view->groups > view->born) {
        return deny_recovery(out, NODES_REFUSED,
            "the cluster was scaled, and no node that answers knows of that: start one that does, or %s",
            other_way);
    }
    uint64_t unlisted_id = cluster_rules(m)->nodes_from_list ? 0 : find_unlisted_voter(m, view);
    if (unlisted_id != 0) {
        return deny_recovery(out, NODES_REFUSED,
            "the file of node %" PRIu64 " lacks the section of node %" PRIu64
            ": add it, and restart the node",
            view->self_id, unlisted_id);
    }
    return NODES_CHANGED;
}

static enum cluster_nodes_verdict erase_lost_nodes(
    const struct node_ids *lost, const struct recovery_view *view, struct recovery *out)
{
    for (const uint64_t *id = lost->ids; id < lost->ids + lost->n; id++) {
        if (answering_node(view, *id) != NULL) {
            return deny_recovery(
                out, NODES_REFUSED, "node %" PRIu64 " is running, so it is not lost: leave it out", *id);
        }
        if (cluster_nodes_find(&out->next, *id) != NULL) {
            cluster_nodes_erase(&out->next, *id);
        } else if (!cluster_nodes_is_gone(&out->next, *id)) {
            return deny_recovery(
                out, NODES_REFUSED, "there is no node %" PRIu64 ": see `wbclient node list`", *id);
        }
    }
    return NODES_CHANGED;
}

/* A silent node matters if it may have a vote or a log of a group that seems to need a new start. If that is
 * group 0, any silent node may have a newer list, and may have deleted a replica by it. */
static bool silent_node_matters(const struct recovery *plan, uint64_t id)
{
    for (uint32_t i = 0; i < plan->n_groups; i++) {
        if (plan->groups[i].group == 0 || cluster_node_holds(&plan->next, id, plan->groups[i].group)) {
            return true;
        }
    }
    return false;
}

static enum cluster_nodes_verdict check_silent_nodes(const struct recovery_view *view, struct recovery *out)
{
    const struct cluster_nodes *m = &out->next;
    char ids[LIMIT_REFUSAL_BYTES / 2] = "";
    for (const struct cluster_node *node = m->nodes; node < m->nodes + m->n_nodes; node++) {
        if (node->state != NODE_JOINING && answering_node(view, node->id) == NULL &&
            silent_node_matters(out, node->id)) {
            size_t at = strlen(ids);
            if (at + sizeof ",4294967295,..." <= sizeof ids) {
                snprintf(ids + at, sizeof ids - at, "%s%" PRIu64, at > 0 ? "," : "", node->id);
            } else if (ids[at - 1] != '.') {
                snprintf(ids + at, sizeof ids - at, ",...");
            }
        }
    }
    if (ids[0] != '\0') {
        return deny_recovery(out, NODES_REFUSED,
            "no answer from node %s: start each, or add it to --lost if it is gone for good", ids);
    }
    return NODES_CHANGED;
}

static enum cluster_nodes_verdict check_remaining_nodes(
    const struct recovery_view *view, struct recovery *out)
{
    unsigned left = 0;
    for (const struct recovery_node *node = view->nodes; node < view->nodes + view->n_nodes; node++) {
        if (cluster_nodes_find(&out->next, node->id)->state != NODE_JOINING) {
            left++;
        }
    }
    if (left < SEED_VOTERS_MIN) {
        return deny_recovery(out, NODES_REFUSED,
            "only one node would be left: start a lost node with an empty folder, its old id and its old "
            "addresses, and leave it out of --lost");
    }
    return NODES_CHANGED;
}

static enum cluster_nodes_verdict check_cluster_is_quiet(
    const struct cluster_nodes *m, const struct recovery_view *view, struct recovery *out)
{
    for (unsigned i = 0; i < view->n_nodes; i++) {
        if (view->nodes[i].list_version > m->version) {
            return deny_recovery(out, NODES_NOT_NOW, "the list of nodes has just changed; try again");
        }
        /* An emptied node votes only if it has met the seeder before the recovery. */
        if (view->nodes[i].is_fresh) {
            return deny_recovery(
                out, NODES_NOT_NOW, "node %" PRIu64 " has just connected; try again", view->nodes[i].id);
        }
    }
    if (!recovery_restarts_first_group(out) && reported_leader(view, 0) == 0) {
        return deny_recovery(out, NODES_NOT_NOW, "group 0 is electing a leader; try again");
    }
    for (uint32_t i = 0; i < out->n_groups; i++) {
        uint32_t g = out->groups[i].group;
        if (view->fences[g].use == RECOVERY_FENCE_IN_USE) {
            return deny_recovery(out, NODES_REFUSED,
                "group %" PRIu32
                " still writes to PostgreSQL, so its nodes are running, and are only cut off: "
                "reconnect or stop them",
                g);
        }
        if (view->fences[g].use == RECOVERY_FENCE_WATCHED) {
            return deny_recovery(out, NODES_NOT_NOW,
                "group %" PRIu32 " must not write to PostgreSQL for %" PRIu64 " s; try again after that time",
                g, (view->silence_ms + 999) / 1000);
        }
    }
    return NODES_CHANGED;
}

/* The leader of group 0, or else the lowest of the nodes that may vote: the others have no links to each
 * other, and would take each other for silent. 0: there is none. */
static uint64_t deciding_node(const struct recovery_view *view)
{
    uint64_t leader_id = reported_leader(view, 0), lowest_id = 0;
    for (const struct recovery_node *node = view->nodes; node < view->nodes + view->n_nodes; node++) {
        if (node->able && (lowest_id == 0 || node->id < lowest_id)) {
            lowest_id = node->id;
        }
    }
    return leader_id != 0 ? leader_id : lowest_id;
}

static enum cluster_nodes_verdict check_recovery(
    const struct cluster_nodes *m, const struct recovery_view *view, struct recovery *out)
{
    if (out->n_groups == 0 && out->next.n_nodes == m->n_nodes) {
        return NODES_UNCHANGED;
    }
    if (out->n_groups == 0) {
        return deny_recovery(out, NODES_REFUSED,
            "every group has a majority, so no write is lost: use `wbclient node replace` or `node remove`");
    }
    enum cluster_nodes_verdict verdict = check_silent_nodes(view, out);
    if (verdict == NODES_CHANGED) {
        verdict = check_cluster_is_quiet(m, view, out);
    }
    if (verdict == NODES_CHANGED) {
        verdict = check_remaining_nodes(view, out);
    }
    if (verdict == NODES_CHANGED && !cluster_nodes_are_placed(m)) {
        verdict = check_unplaced_cluster(m, view, out);
    }
    return verdict;
}

/* What the new start of @group rests on. */
static void assert_new_start(
    const struct cluster_nodes *next, const struct recovery_view *view, const struct recovered_group *group)
{
    const struct replica_set *set = &next->placement.replica_sets[group->group];
    const struct recovery_fence *fence = &view->fences[group->group];
    CHECK(fence->use == RECOVERY_FENCE_SILENT && reported_leader(view, group->group) == 0);
    CHECK(set->floor.term >= fence->term && set->floor.index >= fence->last_batch);
    CHECK(set->n_voters >= SEED_VOTERS_MIN && set->seeder == set->nodes[0]);
    for (unsigned i = 0; i < set->n_nodes; i++) {
        CHECK(answering_node(view, set->nodes[i]) != NULL);
    }
    const struct group_report *seeder = voting_replica(answering_node(view, set->seeder), group->group);
    CHECK(!set->keeps_log || seeder != NULL);
    for (const struct recovery_node *node = view->nodes; node < view->nodes + view->n_nodes; node++) {
        const struct group_report *r = voting_replica(node, group->group);
        if (r != NULL && r->last.index != 0) {
            CHECK(seeder != NULL && !log_floor_is_below(seeder->last, r->last) && "the best log seeds");
            CHECK(set->floor.term >= r->term && set->floor.index >= r->last.index);
        }
    }
}

enum cluster_nodes_verdict recovery_plan(const struct cluster_nodes *m, const struct node_ids *lost,
    const struct recovery_view *view, struct recovery *out)
{
    *out = (struct recovery){.next = *m};
    if (view->old_id != 0 && !cluster_nodes_are_placed(m)) {
        return deny_recovery(out, NODES_REFUSED,
            "node %" PRIu64 " runs a release before 0.4, which recovers only scaled clusters: upgrade it",
            view->old_id);
    }
    if (deciding_node(view) == 0) {
        return deny_recovery(out, NODES_REFUSED, "%s", recovery_no_folder_text);
    }
    if (deciding_node(view) != view->self_id) {
        out->ask_id = deciding_node(view);
        return NODES_UNCHANGED;
    }
    struct placement *p = &out->next.placement;
    enum cluster_nodes_verdict verdict = erase_lost_nodes(lost, view, out);
    if (verdict != NODES_CHANGED) {
        return verdict;
    }
    out->next.version++;
    if (!cluster_nodes_are_placed(m)) {
        p->born = view->born;
        choose_remaining_voters(&out->next, view);
    }
    while (cluster_nodes_are_placed(m) && p->n_replica_sets < view->groups) {
        placement_count_offshoot(&out->next);
    }
    for (uint32_t g = 0; g < cluster_nodes_count_sets(&out->next); g++) {
        if (needs_new_start(view, g, &p->replica_sets[g])) {
            out->groups[out->n_groups++] = find_survivor(p, view, g);
        }
    }
    verdict = check_recovery(m, view, out);
    if (verdict != NODES_CHANGED) {
        out->next = *m;
        return verdict;
    }
    if (recovery_restarts_first_group(out)) {
        out->next.version += RECOVERY_LIST_VERSION_GAP;
    }
    struct log_floor floor = choose_floor(p, view);
    for (uint32_t i = 0; i < out->n_groups; i++) {
        make_new_set(&out->next, view, &out->groups[i], floor);
        assert_new_start(&out->next, view, &out->groups[i]);
    }
    p->splitting = false;
    memcpy(p->cluster_id, view->cluster_id, CLUSTER_ID_BYTES);
    p->version_base = view->version_base;
    list_check_step(m, &out->next, LIST_STEP_RECOVERY);
    return NODES_CHANGED;
}
