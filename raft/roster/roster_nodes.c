/* Decides which list of members the roster follows, and which senders belong to its cluster. */
#include <string.h>

#include "raft/roster/roster_private.h"

const char roster_removed_text[] =
    "this node was removed from the cluster, and its id is never used again. Its data folder is no longer "
    "needed. The machine can come back as a new node, with an empty folder: see wbclient node add";

bool roster_has_list(const struct roster *r)
{
    return roster_rules(r)->nodes_from_list;
}

void roster_copy_list(struct cluster_nodes *to, const struct cluster_nodes *from)
{
    _Static_assert(
        offsetof(struct cluster_nodes, placement.replica_sets) + sizeof to->placement.replica_sets ==
            sizeof *to,
        "no field follows the rows");
    size_t between =
        offsetof(struct cluster_nodes, placement.replica_sets) - offsetof(struct cluster_nodes, n_nodes);
    to->version = from->version;
    memcpy(to->nodes, from->nodes, from->n_nodes * sizeof *from->nodes);
    memcpy((char *)to + offsetof(struct cluster_nodes, n_nodes),
        (const char *)from + offsetof(struct cluster_nodes, n_nodes), between);
    memcpy(to->placement.replica_sets, from->placement.replica_sets,
        cluster_nodes_count_sets(from) * sizeof *from->placement.replica_sets);
}

bool roster_should_vote(const struct roster *r, uint64_t node_id)
{
    return cluster_nodes_find(&r->copy.members, node_id)->voter;
}

bool roster_is_joining(const struct roster *r)
{
    return r->identity.standing == STANDING_NEW &&
           cluster_nodes_find(&r->copy.members, r->config.node_id)->state == NODE_JOINING;
}

static void forget_unlisted(struct roster *r)
{
    for (unsigned i = 0; i < r->n_peers; i++) {
        if (cluster_nodes_find(&r->copy.members, r->peers[i].node_id) == NULL) {
            cluster_clock_forget(&r->clock, r->peers[i].node_id);
            roster_on_link(r, r->peers[i].node_id);
        }
    }
    for (unsigned i = LIMIT_NODES; roster_has_list(r) && i-- > 0;) {
        if (r->identity.peers[i].node_id != 0 &&
            cluster_nodes_find(&r->copy.members, r->identity.peers[i].node_id) == NULL) {
            identity_forget(&r->identity, i);
        }
    }
}

static void add_target_node(
    const struct roster *r, const struct cluster_node *node, struct configuration_target *target)
{
    target->nodes[target->n_nodes++] = (struct configuration_target_node){.id = node->id,
        .voter = node->voter || roster_rules(r)->voters_from_set,
        .no_vote = !roster_may_lead(r, node->id)};
}

/* A node without a vote must catch up in every group whose replica set names it, and so stays as a standby in
 * a group that it is leaving. Otherwise two such nodes could each hold up the move for whose end the other
 * waits. */
static void add_leaving_nodes(
    const struct roster *r, const struct replica_set *set, struct configuration_target *target)
{
    target->leavers_may_return = true;
    for (unsigned i = set->n_voters; i < set->n_nodes; i++) {
        const struct roster_peer *peer = roster_find_peer(r, set->nodes[i]);
        if (cluster_nodes_find(&r->copy.members, set->nodes[i]) == NULL) {
            node_ids_add(&target->gone, set->nodes[i]);
        } else if (peer != NULL && peer->standing != STANDING_VOTER &&
                   roster_peer_reports(peer, r->polled_ms)) {
            target->nodes[target->n_nodes++] =
                (struct configuration_target_node){.id = peer->node_id, .no_vote = true};
        }
    }
}

/* The configuration that the list wants for @group. An offshoot that is not counted yet keeps its first
 * one. */
static struct configuration_target target_of(const struct roster *r, uint32_t group)
{
    const struct cluster_nodes *list = &r->copy.members;
    const struct replica_set *set = roster_replica_set(r, group);
    if (roster_rules(r)->voters_from_set && set == NULL) {
        return (struct configuration_target){0};
    }
    struct configuration_target target = {.version = list->version};
    for (unsigned i = 0; set == NULL && i < list->n_nodes; i++) {
        add_target_node(r, &list->nodes[i], &target);
    }
    for (unsigned i = 0; set != NULL && i < set->n_voters; i++) {
        const struct cluster_node *node = cluster_nodes_find(list, set->nodes[i]);
        if (node != NULL) {
            add_target_node(r, node, &target);
        }
    }
    if (set != NULL) {
        add_leaving_nodes(r, set, &target);
    }
    return target;
}

void roster_set_replica_targets(struct roster *r)
{
    for (uint32_t g = 0; g < r->groups_known; g++) {
        struct replica *replica = r->config.replicas[g];
        if (replica == NULL) {
            continue;
        }
        struct configuration_target target = target_of(r, g);
        replica_set_target(replica, &target);
        if (g < cluster_nodes_count_sets(&r->copy.members)) {
            const struct replica_set *set = &r->copy.members.placement.replica_sets[g];
            replica_set_floor(replica, set->floor);
            roster_vote_in_recovery(r, replica, set);
        }
    }
}

static const struct cluster_node *first_of_zone(const struct cluster_nodes *list, uint64_t id)
{
    const struct cluster_node *node = cluster_nodes_find(list, id), *first = list->nodes;
    while (!cluster_node_same_zone(first, node)) {
        first++;
    }
    return first;
}

/* The nodes of a machine share its clock, which must not outvote the others. So each zone counts as one
 * clock. With fewer than three zones each node counts, because one zone may then have to run alone. */
static void choose_peer_clocks(struct roster *r)
{
    const struct cluster_nodes *list = &r->copy.members;
    unsigned zones = 0;
    for (const struct cluster_node *node = list->nodes; node < list->nodes + list->n_nodes; node++) {
        if (first_of_zone(list, node->id) == node) {
            zones++;
        }
    }
    uint64_t own_clock_id = first_of_zone(list, r->config.node_id)->id;
    for (struct roster_peer *peer = r->peers; peer < r->peers + r->n_peers; peer++) {
        peer->clock_id = peer->node_id;
        if (zones >= 3) {
            uint64_t first_id = first_of_zone(list, peer->node_id)->id;
            peer->clock_id = first_id != own_clock_id ? first_id : 0;
        }
        if (peer->clock_id != peer->node_id) {
            cluster_clock_forget(&r->clock, peer->node_id);
        }
    }
}

void roster_take_peers_from_list(struct roster *r)
{
    const bool knew_clock = r->clock.n_peers > 0;
    forget_unlisted(r);
    struct roster_peer peers[LIMIT_NODES];
    unsigned n = 0;
    for (unsigned i = 0; i < r->copy.members.n_nodes; i++) {
        const struct cluster_node *node = &r->copy.members.nodes[i];
        const struct roster_peer *known = roster_find_peer(r, node->id);
        if (known != NULL) {
            peers[n] = *known;
            if (!roster_rules(r)->relies_on_reports) {
                peers[n].greet_ms = 0; /* the peer may lack the new list, and gets no reports */
            }
            n++;
        } else if (node->id != r->config.node_id) {
            enum standing standing = node->state == NODE_JOINING ? STANDING_NEW : STANDING_VOTER;
            peers[n++] = (struct roster_peer){.node_id = node->id, .standing = standing};
        }
    }
    memcpy(r->peers, peers, n * sizeof peers[0]);
    r->n_peers = n;
    choose_peer_clocks(r);
    for (unsigned i = 0; knew_clock && r->clock.n_peers == 0 && i < n; i++) {
        r->peers[i].greet_ms = 0; /* a new leader waits for a peer's clock */
    }
    roster_note_groups(r, r->copy.members.placement.n_replica_sets);
    r->poll_due = true;
    roster_set_replica_targets(r);
}

/* Keeps the old list, which still names this node: the roster relies on finding this node in its list. */
void roster_leave_cluster(struct roster *r)
{
    r->copy.removed = true;
    r->config.ops->save_nodes(r->config.data, &r->copy);
    r->config.ops->removed(r->config.data, roster_removed_text);
}

void roster_set_nodes(struct roster *r, const struct cluster_nodes *list, uint64_t now_ms)
{
    if (list->version <= r->copy.members.version) {
        return;
    }
    if (cluster_nodes_find(list, r->config.node_id) == NULL) {
        if (cluster_nodes_is_gone(list, r->config.node_id) && !r->copy.removed) {
            roster_leave_cluster(r);
        }
        return; /* this node was removed, or the list is from before it joined */
    }
    if (!cluster_rules(list)->each_node_holds_all) {
        roster_note_logs(r); /* first, because a start under a placement relies on it */
    }
    roster_copy_list(&r->copy.members, list);
    r->config.ops->save_nodes(r->config.data, &r->copy);
    roster_take_peers_from_list(r);
    if (r->config.ops->nodes_changed != NULL) {
        r->config.ops->nodes_changed(r->config.data);
    }
}

void roster_set_cluster_tag(struct roster *r, uint64_t tag)
{
    if (tag == r->copy.cluster_tag) {
        return;
    }
    if (roster_has_list(r) && r->copy.cluster_tag != 0) {
        r->config.ops->refused(r->config.data,
            "its log and its list of members are of different clusters: stop all nodes of the unwanted one, "
            "then start this node with an empty folder");
        return;
    }
    r->copy.cluster_tag = tag;
    r->config.ops->save_nodes(r->config.data, &r->copy);
}

bool roster_levels_fit(const struct roster *r, const struct greeting *greeting)
{
    return greeting->level_max >= r->identity.level && greeting->level <= r->config.level_max;
}

/* Does @greeting come from another cluster that has the same name and addresses? */
static bool is_of_other_cluster(const struct roster *r, uint64_t node_id, const struct greeting *greeting)
{
    if (r->copy.cluster_tag == 0) {
        return false;
    }
    if (greeting->cluster_tag != 0 || greeting->members.version > 0) {
        return greeting->cluster_tag != 0 && greeting->cluster_tag != r->copy.cluster_tag;
    }
    /* Without a list, a second cluster is founded only if all nodes start without their folders. This node
     * then knows the sender's real folder. */
    const struct identity_peer *known = &r->identity.peers[identity_place(&r->identity, node_id)];
    if (!roster_has_list(r) && (!roster_votes(r) || known->folder_ids[0] <= FOLDER_ID_OF_FORMAT_1)) {
        return false;
    }
    /* The sender has neither a tag nor a list. It may be a member that lags behind. Or it may be one of
     * several emptied nodes whose configuration files name only each other, and that have founded a second
     * cluster. So a sender that claims to vote is accepted only if this node votes too, and knows the
     * sender's folder. For removed nodes and senders whose levels do not fit, return false: later checks
     * refuse them with a more exact reason. */
    return greeting->standing == STANDING_VOTER && roster_levels_fit(r, greeting) &&
           !cluster_nodes_is_gone(&r->copy.members, node_id) &&
           !(roster_votes(r) && identity_is_current(&r->identity, node_id, greeting->folder_id));
}

enum handshake_verdict roster_admit(
    struct roster *r, uint64_t node_id, const struct greeting *greeting, uint64_t now_ms)
{
    if (is_of_other_cluster(r, node_id, greeting)) {
        return HANDSHAKE_CLUSTER_ID;
    }
    if (cluster_nodes_is_gone(&r->copy.members, node_id)) {
        return HANDSHAKE_GONE;
    }
    const struct cluster_nodes *list = &greeting->members;
    if (list->version > 0 && cluster_nodes_find(list, node_id) != NULL) {
        r->list_holder_id = node_id;
        if (greeting->cluster_tag == r->copy.cluster_tag && roster_levels_fit(r, greeting) &&
            cluster_nodes_find(list, r->config.node_id) != NULL) {
            roster_set_nodes(r, list, now_ms);
        }
    }
    return roster_find_peer(r, node_id) != NULL ? HANDSHAKE_ACCEPTED : HANDSHAKE_SENDER;
}
