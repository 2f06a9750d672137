#include "proto/cluster/cluster_nodes_change.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "proto/cluster/list_check.h"
#include "proto/cluster/mode.h"
#include "proto/cluster/placement.h"

enum { PORTS = 3 };

/* The arguments of cluster_nodes_change, for its helpers. */
struct decision {
    const struct cluster_nodes *before;
    const struct cluster_nodes_change *change;
    const struct cluster_nodes_view *view;
    struct cluster_nodes *next;
    char *why;
};

bool node_ids_has(const struct node_ids *set, uint64_t id)
{
    for (unsigned i = 0; i < set->n; i++) {
        if (set->ids[i] == id) {
            return true;
        }
    }
    return false;
}

void node_ids_add(struct node_ids *set, uint64_t id)
{
    if (set->n < LIMIT_NODES) {
        set->ids[set->n++] = id;
    }
}

__attribute__((format(printf, 2, 3))) static enum cluster_nodes_verdict refuse(
    const struct decision *d, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(d->why, LIMIT_REFUSAL_BYTES, format, args);
    va_end(args);
    return NODES_REFUSED;
}

static struct cluster_node *edit_node(struct cluster_nodes *m, uint64_t id)
{
    return &m->nodes[cluster_nodes_find(m, id) - m->nodes];
}

void cluster_nodes_choose_voters(struct cluster_nodes *m, const struct node_ids *able)
{
    unsigned wanted = cluster_rules(m)->voters_from_set ? cluster_count_up(m) : cluster_voters_wanted(m);
    int ranks[LIMIT_NODES] = {0};
    for (unsigned i = 0; i < m->n_nodes; i++) {
        ranks[i] = 2 * node_ids_has(able, m->nodes[i].id) + m->nodes[i].voter;
        m->nodes[i].voter = false;
    }
    for (int rank = 3; rank >= 0; rank--) {
        for (unsigned i = 0; i < m->n_nodes && wanted > 0; i++) {
            if (ranks[i] == rank && m->nodes[i].state == NODE_UP) {
                m->nodes[i].voter = true;
                wanted--;
            }
        }
    }
}

/* ---- Addresses ---- */

static bool has_addresses(const struct cluster_node *node, const struct cluster_nodes_change *c)
{
    return (c->peer == NULL || strcmp(c->peer, node->peer) == 0) &&
           (c->client == NULL || strcmp(c->client, node->client) == 0) &&
           (c->redis == NULL || strcmp(c->redis, node->redis) == 0);
}

static bool has_addresses_and_zone(const struct cluster_node *node, const struct cluster_nodes_change *c)
{
    return has_addresses(node, c) && (c->zone == NULL || strcmp(c->zone, node->zone) == 0);
}

/* Return the id of a node that also uses @address, or 0. @address is one of the address fields in @m; that
 * field itself is skipped. */
static uint64_t other_user_of(const struct cluster_nodes *m, const char *address)
{
    for (unsigned i = 0; i < m->n_nodes; i++) {
        const char *used[PORTS] = {m->nodes[i].peer, m->nodes[i].client, m->nodes[i].redis};
        for (int port = 0; port < PORTS; port++) {
            if (used[port] != address && strcasecmp(used[port], address) == 0) {
                return m->nodes[i].id;
            }
        }
    }
    return 0;
}

static enum cluster_nodes_verdict set_zone(const struct decision *d, struct cluster_node *node)
{
    const char *zone = d->change->zone;
    if (zone == NULL) {
        return NODES_CHANGED;
    }
    if (zone[0] != '\0' && !node_zone_is_valid(zone)) {
        return refuse(d, "the name of a zone has 1 to %d letters, digits, dots, hyphens and underscores",
            NODE_ZONE_BYTES - 1);
    }
    snprintf(node->zone, sizeof node->zone, "%s", zone);
    return NODES_CHANGED;
}

static enum cluster_nodes_verdict set_addresses(const struct decision *d, struct cluster_node *node)
{
    static const char *const names[PORTS] = {"peer", "client", "redis"};
    const char *given[PORTS] = {d->change->peer, d->change->client, d->change->redis};
    char *fields[PORTS] = {node->peer, node->client, node->redis};
    int ports = d->before->nodes[0].redis[0] != '\0' ? PORTS : PORTS - 1;
    if (ports < PORTS && d->change->redis != NULL) {
        return refuse(d, "the other nodes have no Redis port: leave out --redis");
    }
    for (int port = 0; port < ports; port++) {
        const char *address = given[port] != NULL ? given[port] : fields[port];
        if (!node_address_is_valid(address)) {
            return refuse(d, "node %" PRIu64 " needs --%s HOST:PORT, with an IPv6 host in brackets", node->id,
                names[port]);
        }
        if (given[port] != NULL &&
            (strncmp(address, "0.0.0.0:", 8) == 0 || strncmp(address, "[::]:", 5) == 0)) {
            return refuse(d, "no other machine can connect to %s: give --%s the node's name or address",
                address, names[port]);
        }
        memmove(fields[port], address, strlen(address) + 1);
    }
    for (int port = 0; port < ports; port++) {
        uint64_t user = other_user_of(d->next, fields[port]);
        if (user != 0) {
            return refuse(d, "node %" PRIu64 " has the address %.100s already: choose another one%s", user,
                fields[port], user == node->id ? "" : ", or take it over with `wbclient node replace`");
        }
    }
    return set_zone(d, node);
}

/* ---- Changes by operators ---- */

/* Add the node @id as JOINING. Addresses and zone that the change does not give are copied from @like. */
static enum cluster_nodes_verdict admit_node(
    const struct decision *d, uint64_t id, const struct cluster_node *like)
{
    if (id == 0 || id > UINT32_MAX) {
        return refuse(d, "a node's id is a whole number from 1 to %" PRIu32, UINT32_MAX);
    }
    if (cluster_nodes_find(d->before, id) != NULL) {
        return refuse(d, "there is a node %" PRIu64 " already: give the new one another id, such as %" PRIu64,
            id, cluster_nodes_next_id(d->before));
    }
    if (cluster_nodes_is_gone(d->before, id)) {
        return refuse(d, "node %" PRIu64 " was removed, and an id is never used again: take %" PRIu64, id,
            cluster_nodes_next_id(d->before));
    }
    const struct cluster_rules *rules = cluster_rules(d->next);
    if (d->next->n_nodes == rules->nodes_max && rules->each_node_holds_all) {
        return refuse(d,
            "a cluster in which each node holds every group has at most %d nodes: run `wbclient scale` "
            "first, or remove or replace a node",
            LIMIT_REPLICAS);
    }
    if (d->next->n_nodes == rules->nodes_max) {
        return refuse(
            d, "a cluster has at most %d nodes: remove one first, or replace a dead one", LIMIT_NODES);
    }
    struct cluster_node *node = cluster_nodes_insert(d->next, id, like->peer, like->client, like->redis);
    memcpy(node->zone, like->zone, sizeof node->zone);
    node->state = NODE_JOINING;
    node->voter = false;
    return set_addresses(d, node);
}

/* Check that the cluster has enough working voters once @node is drained or removed. Otherwise the groups
 * would wait for ever to carry the change out, so the change is refused now. */
static enum cluster_nodes_verdict check_remaining_voters(
    const struct decision *d, const struct cluster_node *node)
{
    unsigned left = cluster_count_up(d->next);
    unsigned needed = cluster_up_nodes_min(d->next);
    if (left < needed) {
        return refuse(d,
            "%u replicas need %u nodes, %u would be left: add a node first, or use `wbclient node replace` "
            "if node %" PRIu64 " is dead",
            needed, needed, left, node->id);
    }
    if (cluster_rules(d->next)->runs_planner) {
        return NODES_CHANGED; /* the node keeps each vote until the planner finds a working node for it */
    }
    cluster_nodes_choose_voters(d->next, &d->view->able);
    bool loses_a_vote = node->voter && node_ids_has(&d->view->able, node->id);
    for (unsigned i = 0; i < d->next->n_nodes; i++) {
        const struct cluster_node *other = &d->next->nodes[i];
        if (other->voter && !node_ids_has(&d->view->able, other->id) &&
            (loses_a_vote || !d->before->nodes[i].voter)) {
            return refuse(d, "without node %" PRIu64 " the vote of node %" PRIu64 " is needed, which %s",
                node->id, other->id,
                node_ids_has(&d->view->answering, other->id)
                    ? "is still catching up: wait for it with `wbclient ready`"
                    : "does not answer: start, replace or remove that one first");
        }
    }
    return NODES_CHANGED;
}

static enum cluster_nodes_verdict retire_node(
    const struct decision *d, const struct cluster_node *node, enum cluster_node_state to)
{
    if (node->state == to || node->state == NODE_LEAVING) {
        return NODES_UNCHANGED;
    }
    if (node->state == NODE_JOINING && to == NODE_DRAINED) {
        return refuse(d, "node %" PRIu64 " has not joined yet: start it, or remove it", node->id);
    }
    if (node->state == NODE_JOINING) {
        cluster_nodes_erase(d->next, node->id); /* a joining node has never been a voter */
        return NODES_CHANGED;
    }
    edit_node(d->next, node->id)->state = to;
    return node->state == NODE_UP ? check_remaining_voters(d, node) : NODES_CHANGED;
}

static enum cluster_nodes_verdict undrain_node(const struct decision *d, const struct cluster_node *node)
{
    if (node->state == NODE_UP || node->state == NODE_JOINING) {
        return NODES_UNCHANGED;
    }
    if (!node_ids_has(&d->view->answering, node->id)) {
        return refuse(
            d, "node %" PRIu64 " does not answer: start it, and wait for it with `wbclient ready`", node->id);
    }
    edit_node(d->next, node->id)->state = NODE_UP;
    return NODES_CHANGED;
}

static bool any_is_gone(const struct cluster_nodes *m, const struct node_ids *set)
{
    for (unsigned i = 0; i < set->n; i++) {
        if (cluster_nodes_is_gone(m, set->ids[i])) {
            return true;
        }
    }
    return false;
}

/* Check that every group keeps a quorum without node @id, which a replace or a move disconnects at once.
 *
 * A leader may be about to promote a standby, following an earlier list, and no configuration shows that yet.
 * So if a standby is cut off too, the quorum must also hold with that standby counted as a missing voter. */
static enum cluster_nodes_verdict check_quorums_without(const struct decision *d, uint64_t id)
{
    for (uint32_t g = 0; g < d->view->group_count; g++) {
        const struct cluster_nodes_group *group = &d->view->groups[g];
        if (!cluster_node_holds(d->before, id, g)) {
            continue;
        }
        unsigned votes = 0;
        for (unsigned i = 0; i < group->voters.n; i++) {
            uint64_t voter = group->voters.ids[i];
            if (voter != id && node_ids_has(&d->view->able, voter) &&
                !cluster_nodes_is_gone(d->before, voter)) {
                votes++;
            }
        }
        if (!group->current) {
            refuse(d, "group %" PRIu32 " has no leader, or is changing its voters: see `wbclient status`", g);
            return NODES_NOT_NOW;
        }
        if (votes <= group->voters.n / 2) {
            return refuse(d,
                "without node %" PRIu64 " group %" PRIu32 " has %u of %u votes, which is no quorum: start "
                "the other nodes first; `wbclient node list` shows them",
                id, g, votes, group->voters.n);
        }
        if (votes > (group->voters.n + 1) / 2) {
            continue;
        }
        if (any_is_gone(d->before, &group->standbys)) {
            refuse(d, "group %" PRIu32 " is still removing a node: see `wbclient status`", g);
            return NODES_NOT_NOW;
        }
        if (node_ids_has(&group->standbys, id) && cluster_nodes_find(d->before, id)->state != NODE_JOINING) {
            return refuse(d,
                "group %" PRIu32 " lacks a voter, and may be giving node %" PRIu64
                " a vote: start the missing "
                "voter, or finish its replacement first",
                g, id);
        }
    }
    return NODES_CHANGED;
}

static enum cluster_nodes_verdict replace_node(const struct decision *d, const struct cluster_node *node)
{
    if (node_ids_has(&d->view->answering, node->id)) {
        return refuse(d,
            "node %" PRIu64 " is running, and only a dead node is replaced: add the new node and then remove "
            "this one, or stop it first",
            node->id);
    }
    cluster_nodes_erase(d->next, node->id);
    enum cluster_nodes_verdict verdict = admit_node(d, d->change->new_id, node);
    return verdict == NODES_CHANGED ? check_quorums_without(d, node->id) : verdict;
}

static enum cluster_nodes_verdict move_node(const struct decision *d, const struct cluster_node *node)
{
    if (has_addresses_and_zone(node, d->change)) {
        return NODES_UNCHANGED;
    }
    if (has_addresses(node, d->change)) {
        return set_zone(d, edit_node(d->next, node->id)); /* the node may go on running */
    }
    if (node_ids_has(&d->view->answering, node->id)) {
        return refuse(d, "node %" PRIu64 " is running at its present addresses: stop it first", node->id);
    }
    enum cluster_nodes_verdict verdict = set_addresses(d, edit_node(d->next, node->id));
    return verdict == NODES_CHANGED ? check_quorums_without(d, node->id) : verdict;
}

/* The change is about a node that is not listed. It may be a repeated remove or replace, which succeeds. */
static enum cluster_nodes_verdict decide_on_unlisted(const struct decision *d)
{
    const struct cluster_nodes_change *c = d->change;
    if (!cluster_nodes_is_gone(d->before, c->id)) {
        return refuse(d, "there is no node %" PRIu64 ": see `wbclient node list`", c->id);
    }
    const struct cluster_node *successor = cluster_nodes_find(d->before, c->new_id);
    if (c->action == NODES_REMOVE ||
        (c->action == NODES_REPLACE && successor != NULL && has_addresses_and_zone(successor, c))) {
        return NODES_UNCHANGED;
    }
    return refuse(d, "node %" PRIu64 " was removed: add a new one with `wbclient node add %" PRIu64 "`",
        c->id, cluster_nodes_next_id(d->before));
}

static enum cluster_nodes_verdict scale_cluster(const struct decision *d)
{
    const struct cluster_nodes_change *c = d->change;
    const struct placement *before = &d->before->placement;
    bool placed = cluster_nodes_are_placed(d->before);
    uint32_t present = placed ? before->n_replica_sets : d->view->group_count;
    unsigned replicas = placed ? before->replicas : VOTERS_FEW;
    if (c->replicas != 0) {
        replicas = c->replicas;
    }
    if (replicas != VOTERS_FEW && replicas != VOTERS_MANY) {
        return refuse(d, "a group has %d or %d replicas", VOTERS_FEW, VOTERS_MANY);
    }
    if (c->groups != 0 && (c->groups < present || c->groups > LIMIT_GROUPS)) {
        return refuse(
            d, "groups split, but never merge: ask for %" PRIu32 " to %d groups", present, LIMIT_GROUPS);
    }
    bool guarded = c->groups != 0 && present == 1 ? c->guarded : before->guarded;
    if (replicas == before->replicas && guarded == before->guarded &&
        (c->groups == 0 || c->groups == before->groups_wanted)) {
        return NODES_UNCHANGED;
    }
    if (replicas > before->replicas && cluster_count_up(d->before) < replicas) {
        return refuse(d, "%u replicas need %u nodes, and %u are up: add nodes first", replicas, replicas,
            cluster_count_up(d->before));
    }
    if (!cluster_rules(d->before)->may_scale) {
        refuse(d, "a recovery is under way: wait until all groups serve");
        return NODES_NOT_NOW;
    }
    if (!placed) {
        placement_begin(d->next, d->view, replicas, d->before->version + 1);
    }
    d->next->placement.replicas = replicas;
    d->next->placement.guarded = guarded;
    if (c->groups != 0) {
        d->next->placement.groups_wanted = c->groups;
    }
    return NODES_CHANGED;
}

static enum cluster_nodes_verdict pause_scaling(const struct decision *d, bool paused)
{
    if (!cluster_rules(d->before)->runs_planner) {
        return refuse(d, "this cluster has not begun to scale: see `wbclient scale`");
    }
    d->next->placement.paused = paused;
    return paused == d->before->placement.paused ? NODES_UNCHANGED : NODES_CHANGED;
}

/* The first list is made from one node's configuration file, which may have been edited since the cluster was
 * founded. Check that the file names exactly the voters of group 0. */
static bool file_fits_cluster(const struct cluster_nodes *m, const struct cluster_nodes_view *view)
{
    const struct node_ids *voters = &view->groups[0].voters;
    bool fits = voters->n == m->n_nodes;
    for (unsigned i = 0; i < m->n_nodes; i++) {
        fits = fits && node_ids_has(voters, m->nodes[i].id);
    }
    return fits;
}

static enum cluster_nodes_verdict decide_change(const struct decision *d)
{
    const struct cluster_nodes_change *c = d->change;
    const struct cluster_node *node = cluster_nodes_find(d->before, c->id);
    if (!cluster_rules(d->before)->nodes_from_list && !file_fits_cluster(d->before, d->view)) {
        return refuse(d,
            "the file of the leader of group 0 names other nodes than the cluster has: restore its "
            "node sections, and restart it");
    }
    if (c->action == NODES_SCALE || c->action == NODES_PAUSE || c->action == NODES_RESUME) {
        if (c->id != 0) {
            return refuse(d, "scaling concerns the whole cluster: the id must be 0");
        }
        return c->action == NODES_SCALE ? scale_cluster(d) : pause_scaling(d, c->action == NODES_PAUSE);
    }
    if (c->action == NODES_ADD) {
        bool repeated = node != NULL && node->state <= NODE_UP && has_addresses_and_zone(node, c);
        if (repeated) {
            return NODES_UNCHANGED;
        }
        return admit_node(d, c->id, &(struct cluster_node){0});
    }
    if (node == NULL) {
        return decide_on_unlisted(d);
    }
    switch (c->action) {
    case NODES_DRAIN:
        return retire_node(d, node, NODE_DRAINED);
    case NODES_UNDRAIN:
        return undrain_node(d, node);
    case NODES_REMOVE:
        return retire_node(d, node, NODE_LEAVING);
    case NODES_REPLACE:
        return replace_node(d, node);
    case NODES_MOVE:
        return move_node(d, node);
    default:
        return refuse(d, "this release does not know that change of a node");
    }
}

enum cluster_nodes_verdict cluster_nodes_change(const struct cluster_nodes *m,
    const struct cluster_nodes_change *change, const struct cluster_nodes_view *view,
    struct cluster_nodes *next, char why[LIMIT_REFUSAL_BYTES])
{
    *next = *m;
    why[0] = '\0';
    enum cluster_nodes_verdict verdict = decide_change(&(struct decision){m, change, view, next, why});
    if (verdict == NODES_CHANGED) {
        cluster_nodes_choose_voters(next, &view->able);
        next->version++;
        list_check_step(m, next, LIST_STEP_ORDINARY);
    }
    return verdict;
}

/* ---- Changes that follow by themselves ---- */

bool cluster_nodes_in_transition(const struct cluster_nodes *m)
{
    for (unsigned i = 0; i < m->n_nodes; i++) {
        if (m->nodes[i].state == NODE_JOINING || m->nodes[i].state == NODE_LEAVING) {
            return true;
        }
    }
    return cluster_nodes_are_recovering(m);
}

/* Has each group committed an entry above its floor? Then a majority of its new voters has the seed. */
static bool recovery_has_ended(const struct cluster_nodes *m, const struct cluster_nodes_view *view)
{
    for (uint32_t g = 0; g < m->placement.born; g++) {
        if (view->groups[g].applied_index <= m->placement.replica_sets[g].floor.index) {
            return false;
        }
    }
    return true;
}

bool cluster_nodes_advance(
    const struct cluster_nodes *m, const struct cluster_nodes_view *view, struct cluster_nodes *next)
{
    if (cluster_nodes_are_recovering(m) && recovery_has_ended(m, view)) {
        *next = *m;
        memset(&next->placement, 0, sizeof next->placement);
        next->version++;
        return true;
    }
    for (unsigned i = 0; i < m->n_nodes; i++) {
        const struct cluster_node *node = &m->nodes[i];
        bool joined = node->state == NODE_JOINING && node_ids_has(&view->able, node->id);
        bool left = node->state == NODE_LEAVING;
        for (uint32_t g = 0; g < view->group_count; g++) {
            const struct cluster_nodes_group *group = &view->groups[g];
            joined = joined && node_ids_has(&group->standbys, node->id);
            /* Keep a leaving node while a removed node is still a voter: a leader that follows an earlier
             * list may be about to promote the leaving node (see check_quorums_without). */
            left = left && group->current && !node_ids_has(&group->voters, node->id) &&
                   !any_is_gone(m, &group->voters);
        }
        if (joined || left) {
            *next = *m;
            if (joined) {
                next->nodes[i].state = NODE_UP;
                cluster_nodes_choose_voters(next, &view->able);
            } else {
                cluster_nodes_erase(next, node->id);
            }
            next->version++;
            return true;
        }
    }
    return false;
}
