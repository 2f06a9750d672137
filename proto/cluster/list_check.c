#include "proto/cluster/list_check.h"

#include <string.h>

#include "proto/base/check.h"
#include "proto/cluster/mode.h"
#include "proto/slot.h"

/* ---- One list ---- */

static const char *broken_in_nodes(const struct cluster_nodes *m)
{
    if (m->n_nodes > cluster_rules(m)->nodes_max) {
        return "a list has no more nodes than its mode allows";
    }
    for (unsigned i = 0; i < m->n_nodes; i++) {
        if (m->nodes[i].id <= (i > 0 ? m->nodes[i - 1].id : 0)) {
            return "the ids of the nodes ascend";
        }
        if (m->nodes[i].voter && m->nodes[i].state != NODE_UP) {
            return "only an UP node is a voter";
        }
    }
    for (unsigned i = 0; i < m->n_gone; i++) {
        if (cluster_nodes_find(m, m->gone[i]) != NULL) {
            return "a removed node is not listed";
        }
    }
    return NULL;
}

static const char *broken_in_set(const struct cluster_nodes *m, const struct replica_set *set)
{
    if (set->n_voters == 0 || set->n_voters > set->n_nodes || set->n_nodes > LIMIT_REPLICAS) {
        return "a replica set has a voter, and at most LIMIT_REPLICAS nodes";
    }
    for (unsigned i = 0; i < set->n_nodes; i++) {
        for (unsigned j = 0; j < i; j++) {
            if (set->nodes[i] == set->nodes[j]) {
                return "a replica set names a node once";
            }
        }
    }
    if (!set->moving && (set->n_nodes > set->n_voters || set->seeder != 0)) {
        return "a replica set with a leaving node or a seeder is moving";
    }
    if (set->floor.index == 0 && (set->floor.term != 0 || set->seeder != 0)) {
        return "a floor has an index, and a seeder has a floor";
    }
    return set->version > m->version ? "a replica set is not newer than its list" : NULL;
}

const char *list_broken_invariant(const struct cluster_nodes *m)
{
    const struct placement *p = &m->placement;
    bool placed = cluster_nodes_are_placed(m);
    if (placed && (p->born == 0 || p->born > p->n_replica_sets ||
                      p->n_replica_sets + (p->splitting ? 1 : 0) > LIMIT_GROUPS)) {
        return "a placement has from `born` to LIMIT_GROUPS groups, also after its split";
    }
    const char *broken = broken_in_nodes(m);
    for (uint32_t g = 0; broken == NULL && g < cluster_nodes_count_sets(m); g++) {
        if (placed || p->replica_sets[g].n_nodes > 0) {
            broken = broken_in_set(m, &p->replica_sets[g]);
        }
    }
    return broken;
}

/* ---- The nodes, from one list to the next ---- */

/* The arrows of the drawing in cluster_nodes.h. */
static bool node_may_move(enum cluster_node_state from, enum cluster_node_state to)
{
    static const bool allowed[NODE_LEAVING + 1][NODE_LEAVING + 1] = {
        [NODE_JOINING] = {[NODE_UP] = true},
        [NODE_UP] = {[NODE_DRAINED] = true, [NODE_LEAVING] = true},
        [NODE_DRAINED] = {[NODE_UP] = true, [NODE_LEAVING] = true},
        [NODE_LEAVING] = {[NODE_UP] = true},
    };
    return from == to || allowed[from][to];
}

static const char *broken_by_nodes(const struct cluster_nodes *before, const struct cluster_nodes *next)
{
    for (const struct cluster_node *node = next->nodes; node < next->nodes + next->n_nodes; node++) {
        const struct cluster_node *was = cluster_nodes_find(before, node->id);
        if (was == NULL && (node->state != NODE_JOINING || cluster_nodes_is_gone(before, node->id))) {
            return "a new node is JOINING, and has an id that was never used";
        }
        if (was != NULL && !node_may_move(was->state, node->state)) {
            return "a node changes its state along an arrow";
        }
    }
    for (const struct cluster_node *was = before->nodes; was < before->nodes + before->n_nodes; was++) {
        if (cluster_nodes_find(next, was->id) == NULL && !cluster_nodes_is_gone(next, was->id)) {
            return "a node that leaves the list is remembered as removed";
        }
    }
    return NULL;
}

/* ---- The placement, from one list to the next ---- */

static bool replica_set_has_voter(const struct replica_set *set, uint64_t id)
{
    for (unsigned i = 0; i < set->n_voters; i++) {
        if (set->nodes[i] == id) {
            return true;
        }
    }
    return false;
}

/* A node deletes its replica as soon as the replica set no longer names it. */
static const char *broken_by_set(
    const struct replica_set *was, const struct replica_set *set, const struct cluster_nodes *next)
{
    if (log_floor_is_below(set->floor, was->floor)) {
        return "a floor never falls";
    }
    bool move_ends = was->moving && !set->moving;
    if (move_ends && set->floor.index == 0) {
        return "a move ends with a floor";
    }
    for (unsigned i = 0; i < was->n_nodes; i++) {
        if (!replica_set_names(set, was->nodes[i]) && (!move_ends || i < was->n_voters) &&
            cluster_nodes_find(next, was->nodes[i]) != NULL) {
            return "a listed node loses its replica only as a leaving node, at the end of a move";
        }
    }
    bool voters_change = set->n_voters != was->n_voters;
    for (unsigned i = 0; i < set->n_voters; i++) {
        if (replica_set_has_voter(was, set->nodes[i])) {
            continue;
        }
        const struct cluster_node *node = cluster_nodes_find(next, set->nodes[i]);
        if (node == NULL || node->state != NODE_UP) {
            return "a new voter is UP";
        }
        voters_change = true;
    }
    if (voters_change && (!set->moving || set->version != next->version)) {
        return "a change of voters begins a move, of the version of its list";
    }
    return NULL;
}

/* Without a placement each node has held each group. */
static const char *broken_by_first_placement(const struct cluster_nodes *next)
{
    for (uint32_t g = 0; g < next->placement.n_replica_sets; g++) {
        for (unsigned i = 0; i < next->n_nodes; i++) {
            if (!cluster_node_holds(next, next->nodes[i].id, g)) {
                return "the first placement leaves each node its replicas";
            }
        }
    }
    return NULL;
}

static const char *broken_by_splits(const struct placement *was, const struct placement *p)
{
    for (uint32_t offshoot = p->born; offshoot < p->n_replica_sets; offshoot++) {
        const struct replica_set *set = &p->replica_sets[offshoot];
        uint32_t origin = slot_origin(p->born, offshoot);
        if (offshoot >= was->n_replica_sets) {
            if (!set->moving || memcmp(set->nodes, p->replica_sets[origin].nodes, sizeof set->nodes) != 0) {
                return "an offshoot begins on the nodes of its origin, and is moving";
            }
        } else if (was->replica_sets[offshoot].floor.index == 0 && was->replica_sets[origin].moving &&
                   !p->replica_sets[origin].moving) {
            return "the move of an origin ends only after its offshoot has settled";
        }
    }
    if (p->splitting && !was->splitting && p->replica_sets[slot_origin(p->born, p->n_replica_sets)].moving) {
        return "a moving group is not asked to split";
    }
    return NULL;
}

static const char *broken_by_placement(
    const struct cluster_nodes *before, const struct cluster_nodes *next, enum list_step step)
{
    const struct placement *was = &before->placement, *p = &next->placement;
    if (p->born != was->born || p->n_replica_sets < was->n_replica_sets) {
        return "groups never merge, and `born` never changes";
    }
    const char *broken = step == LIST_STEP_ORDINARY ? broken_by_splits(was, p) : NULL;
    for (uint32_t g = 0; broken == NULL && g < was->n_replica_sets; g++) {
        const struct replica_set *set = &p->replica_sets[g];
        bool starts_anew = step == LIST_STEP_RECOVERY && set->seeder != 0 && set->version == next->version;
        if (!starts_anew) {
            broken = broken_by_set(&was->replica_sets[g], set, next);
        } else if (log_floor_is_below(set->floor, was->replica_sets[g].floor)) {
            broken = "a floor never falls";
        }
    }
    return broken;
}

const char *list_broken_step(
    const struct cluster_nodes *before, const struct cluster_nodes *next, enum list_step step)
{
    if (next->version <= before->version ||
        (step == LIST_STEP_ORDINARY && next->version != before->version + 1)) {
        return "the version rises by one, and by more only in a recovery";
    }
    if ((cluster_rules(before)->next_modes & 1U << cluster_mode_of(next)) == 0) {
        return "the mode changes along an arrow";
    }
    const char *broken = list_broken_invariant(next);
    if (broken == NULL) {
        broken = broken_by_nodes(before, next);
    }
    if (broken != NULL || !cluster_nodes_are_placed(next)) {
        return broken;
    }
    return cluster_nodes_are_placed(before) ? broken_by_placement(before, next, step)
                                            : broken_by_first_placement(next);
}

void list_check_step(
    const struct cluster_nodes *before, const struct cluster_nodes *next, enum list_step step)
{
    /* Only a damaged list has a version that is about to overflow. */
    if (before->version > INT64_MAX || list_broken_invariant(before) != NULL) {
        return;
    }
    const char *broken = list_broken_step(before, next, step);
    if (broken != NULL) {
        check_failed(broken, __FILE__, __LINE__);
    }
}
