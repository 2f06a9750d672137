/* Works out which nodes run, which are connected and which lead, from statuses that may be missing or
 * disagree. */
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/problems/rules.h"
#include "proto/slot.h"

enum {
    UNLED_MS = 3000,       /* longer than an election */
    BEHIND_ENTRIES = 10000 /* a smaller lag may only mean that the nodes answered at different times */
};

const Wbrpc__GroupStatus *status_reply_group(const Wbrpc__StatusReply *status, uint32_t group)
{
    /* Groups are listed in ascending order, so none comes later than at its own number. */
    size_t n = status != NULL ? status->n_groups : 0;
    for (size_t i = group < n ? group + 1 : n; i > 0 && status->groups[i - 1]->group >= group; i--) {
        if (status->groups[i - 1]->group == group) {
            return status->groups[i - 1];
        }
    }
    return NULL;
}

const Wbrpc__GroupStatus *survey_replica(const struct survey *s, unsigned i, uint32_t group)
{
    return status_reply_group(s->in->nodes[i].status, group);
}

const Wbrpc__PeerStatus *survey_peer(const struct survey *s, unsigned i, unsigned j)
{
    const Wbrpc__StatusReply *status = s->in->nodes[i].status;
    size_t usual = j > i ? j - 1 : j; /* the search begins where the peer is if both lists have one order */
    for (size_t k = 0; status != NULL && i != j && k < status->n_peers; k++) {
        const Wbrpc__PeerStatus *peer = status->peers[(usual + k) % status->n_peers];
        if (peer->node_id == s->in->nodes[j].id) {
            return peer;
        }
    }
    return NULL;
}

node_set survey_nodes(const struct survey *s, const uint64_t *ids, size_t n)
{
    node_set nodes = 0;
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        for (size_t k = 0; k < n; k++) {
            if (ids[k] != 0 && ids[k] == s->in->nodes[i].id) {
                nodes |= node_bit(i);
            }
        }
    }
    return nodes;
}

node_set survey_set_nodes(const struct survey *s, const struct replica_set *set, unsigned n)
{
    uint64_t ids[LIMIT_REPLICAS];
    for (unsigned i = 0; i < n; i++) {
        ids[i] = set->nodes[i];
    }
    return survey_nodes(s, ids, n);
}

bool survey_has_quorum(const struct survey *s, const struct survey_group *g, node_set nodes)
{
    node_set voters = nodes & g->voters;
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        if ((voters & node_bit(i)) && 1 + node_set_size(s->links[i] & voters) > g->n_voters / 2) {
            return true;
        }
    }
    return false;
}

/* ---- Nodes ---- */

static void survey_node(struct survey *s, unsigned i)
{
    const struct problems_node *node = &s->in->nodes[i];
    const struct cluster_node *member =
        s->in->members != NULL ? cluster_nodes_find(s->in->members, node->id) : NULL;
    if (member != NULL && member->state == NODE_JOINING) {
        s->joining |= node_bit(i);
    }
    if (node->status != NULL) {
        s->answering |= node_bit(i);
        if (node->status->group_count > s->group_count) {
            s->group_count = node->status->group_count;
        }
        if (node->status->standing != NULL && !word_is(node->status->standing, "voter")) {
            s->voteless |= node_bit(i);
        }
        if (word_is(node->status->standing, "catching-up")) {
            s->emptied |= node_bit(i);
        }
        if (!word_is(node->status->standing, "new")) {
            s->founding = false;
        }
    }
    for (unsigned other = 0; other < s->in->n_nodes; other++) {
        const Wbrpc__PeerStatus *said = survey_peer(s, other, i);
        if (said != NULL && said->heard) {
            s->heard |= node_bit(i);
        } else if (said != NULL && said->refused) {
            s->running |= node_bit(i);
        }
    }
    if (node->code == STATUS_NO_AUTH || node->code == STATUS_WRONG_PASSWORD ||
        node->code == STATUS_TLS_REFUSED || node->code == STATUS_INVALID) {
        s->running |= node_bit(i);
    }
}

/* Does node @i report that it has no connection to node @j, although it should have one? Nodes without a vote
 * do not dial (raft/peer/links.h), so two of them have none. A node without a status may be such a node. */
static bool misses(const struct survey *s, unsigned i, unsigned j)
{
    const Wbrpc__PeerStatus *said = survey_peer(s, i, j);
    bool undialed = (s->voteless & node_bit(i)) && ((s->voteless | ~s->answering) & node_bit(j));
    return said != NULL && !said->heard && (said->refused || !undialed);
}

static void survey_links(struct survey *s, unsigned i)
{
    node_set others = s->running & ~node_bit(i);
    for (unsigned j = 0; j < s->in->n_nodes; j++) {
        if ((others & node_bit(j)) && !misses(s, i, j) && !misses(s, j, i)) {
            s->links[i] |= node_bit(j);
        }
    }
    if (others != 0 && s->links[i] == 0) {
        s->cut_off |= node_bit(i);
    }
}

/* ---- Groups ---- */

/* The nodes that may serve clients although they gave no status: a node has asked, or their port is full. */
static node_set serving_unseen(const struct survey *s)
{
    node_set nodes = 0;
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        if (s->asker != 0 || s->in->nodes[i].code == STATUS_OVERLOADED) {
            nodes |= node_bit(i);
        }
    }
    return nodes & ~s->answering;
}

/* A deposed leader may still report itself as leader, so the highest term wins. */
static void find_newest_leader(const struct survey *s, uint32_t group, struct survey_group *g)
{
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__GroupStatus *replica = survey_replica(s, i, group);
        if (replica == NULL) {
            continue;
        }
        if (word_is(replica->role, "leader") && (g->leader == 0 || replica->term > g->status->term)) {
            g->leader = node_bit(i);
            g->status = replica;
        } else if (!(g->holders & node_bit(i))) {
            continue; /* a node that has missed the end of a move knows nothing of the group */
        } else if (g->leader == 0 && (g->status == NULL || replica->commit_index > g->status->commit_index)) {
            g->status = replica;
        }
        node_set followed = survey_nodes(s, &replica->leader_id, 1);
        if (g->leader != 0 || (followed & s->heard & serving_unseen(s))) {
            g->led = true;
        }
    }
}

static void find_stragglers(const struct survey *s, uint32_t group, struct survey_group *g)
{
    g->silent = survey_nodes(s, g->status->silent, g->status->n_silent);
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__GroupStatus *replica = survey_replica(s, i, group);
        if (replica == NULL || replica == g->status) {
            continue;
        }
        if (g->set != NULL && !(g->voters & node_bit(i))) {
            continue; /* the node receives the group, or has left it: see rule_moves */
        }
        /* A large contact age alone does not prove a lost leader: a replica that is replaying its log reports
         * the time since its start as its contact age. */
        bool stale = replica->contact_age_ms > UNLED_MS;
        uint64_t commit = g->status->commit_index;
        uint64_t lag = commit > replica->applied_index ? commit - replica->applied_index : 0;
        if (stale && (replica->leader_id != g->status->leader_id || (g->silent & node_bit(i)))) {
            g->unled |= node_bit(i);
        } else if (lag > BEHIND_ENTRIES || (stale && lag > 0)) {
            g->behind |= node_bit(i);
        }
    }
}

static void find_holders(const struct survey *s, uint32_t group, struct survey_group *g)
{
    if (s->placement == NULL) {
        g->holders = ~(node_set)0;
        return;
    }
    while (group >= s->placement->n_replica_sets) {
        group = slot_origin(s->placement->born, group);
    }
    g->set = &s->placement->replica_sets[group];
    g->holders = survey_set_nodes(s, g->set, g->set->n_nodes);
}

static void find_voters(const struct survey *s, struct survey_group *g)
{
    if (g->status->n_voters > 0) {
        g->voters = survey_nodes(s, g->status->voters, g->status->n_voters);
        g->n_voters = (unsigned)g->status->n_voters;
    } else if (g->set != NULL) {
        g->voters = survey_set_nodes(s, g->set, g->set->n_voters);
        g->n_voters = g->set->n_voters;
    } else { /* an older release or an empty log reports no voters: assume that all nodes vote */
        g->voters = s->in->n_nodes < LIMIT_NODES ? node_bit(s->in->n_nodes) - 1 : g->holders;
        g->n_voters = s->in->n_nodes;
    }
}

/* Each move and split may bring an election. A replica that has never heard a leader reports its own age as
 * its contact age. */
static bool election_is_routine(const struct survey *s, uint32_t group, const struct survey_group *g)
{
    if (g->set == NULL || (g->voters & ~s->answering) != 0) {
        return false;
    }
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        const Wbrpc__GroupStatus *replica = survey_replica(s, i, group);
        if ((g->voters & node_bit(i)) && replica != NULL && replica->contact_age_ms > UNLED_MS) {
            return false;
        }
    }
    return true;
}

static void survey_replicas(struct survey *s, uint32_t group)
{
    static const Wbrpc__GroupStatus unheard = WBRPC__GROUP_STATUS__INIT;
    struct survey_group *g = &s->groups[group];
    find_holders(s, group, g);
    find_newest_leader(s, group, g);
    if (g->status == NULL) {
        g->status = &unheard;
    }
    find_voters(s, g);
    g->electing = !g->led && election_is_routine(s, group, g);
    if (g->leader != 0) {
        find_stragglers(s, group, g);
    }
}

void survey_take(const struct problems_input *in, struct survey *s)
{
    CHECK(in->n_nodes <= LIMIT_NODES);
    *s = (struct survey){.in = in, .founding = in->members == NULL || in->members->version == 0};
    if (in->members != NULL && cluster_nodes_are_placed(in->members)) {
        s->placement = &in->members->placement;
    }
    s->asker = survey_nodes(s, &in->asker_id, 1);
    for (unsigned i = 0; i < in->n_nodes; i++) {
        survey_node(s, i);
    }
    s->founding = s->founding && s->answering != 0;
    s->running |= s->answering | s->heard;
    for (unsigned i = 0; i < in->n_nodes; i++) {
        if (s->running & node_bit(i)) {
            survey_links(s, i);
        }
    }
    s->group_count = s->group_count < LIMIT_GROUPS ? s->group_count : LIMIT_GROUPS;
    s->groups = xcalloc(s->group_count + 1, sizeof *s->groups);
    for (uint32_t group = 0; group < s->group_count; group++) {
        survey_replicas(s, group);
    }
}

void survey_deinit(struct survey *s)
{
    free(s->groups);
}
