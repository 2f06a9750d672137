/* Each new list has the first of these changes that is due:
 *
 *   1. bookkeeping: count a new group; or end moves, and let nodes join and leave
 *   2. withdraw the request for a split that cannot take place
 *   3. repair a replica set: a voter is drained or removed, shares its zone, or is missing or surplus
 *   4. move a replica to a node that holds fewer slots
 *   5. ask for a split, once the replicas are balanced and the moves have ended
 *   6. give a group a home that leads fewer slots, once no split is possible
 *
 * The planner comes to rest, because 4 and 6 always lower the sum of the squares of the nodes' loads, and
 * never make a repair necessary. A node that is merely silent keeps its place. A node that is short of disk
 * gets no replica, by neither a move nor a split. */
#include "proto/cluster/placement.h"

#include <string.h>

#include "proto/cluster/list_check.h"
#include "proto/cluster/mode.h"
#include "proto/slot.h"

/* The least time between two splits, and between two changes of homes. A new leader has no clean keys, so
 * each change sends reads to the database. */
enum { SPLIT_PACE_MS = 1000, HOME_PACE_MS = 1000 };

/* As an index of a node: none, or a removed one. */
enum { NOBODY = LIMIT_NODES };

enum duty { DUTY_HOLD, DUTY_LEAD, DUTIES };

struct plan_node {
    unsigned zone; /* the index of the zone's first node */
    bool up, able, disk_low;
    bool eligible;      /* may be given a duty */
    bool receiving;     /* is being sent a replica */
    int groups[DUTIES]; /* that it holds as a voter, and that it leads */
    int load[DUTIES];   /* the sum of their weights */
};

struct plan_group {
    uint8_t voters[LIMIT_REPLICAS]; /* indexes of nodes, in the order of the replica set */
    unsigned n_voters;
    int weight;   /* 1, or 2 for a group with twice the slots of the smallest */
    bool healthy; /* it has a leader, and all its voters are UP and able */
};

/* The list and the view, summed up by node and by group. */
struct plan {
    const struct cluster_nodes *m;
    struct plan_node nodes[LIMIT_NODES + 1]; /* as in the list, and NOBODY */
    struct plan_group groups[LIMIT_GROUPS];
    unsigned n_nodes;
    uint32_t n_groups;
    int weight; /* of all groups */
    bool busy;  /* a healthy group is moving */
    bool flush_fails;
};

/* A node passes a duty for a group on to another. With NOBODY, the group gains or loses a voter. */
struct handover {
    uint32_t group;
    unsigned from, to;
};

/* Handovers that are made together. Each is to the node that the one before it is from. */
struct chain {
    struct handover links[LIMIT_NODES];
    unsigned n;
};

/* ---- Summing up ---- */

static unsigned plan_index_of(const struct plan *p, uint64_t id)
{
    const struct cluster_node *node = cluster_nodes_find(p->m, id);
    return node != NULL ? (unsigned)(node - p->m->nodes) : NOBODY;
}

static void plan_add_nodes(struct plan *p, const struct cluster_nodes_view *view)
{
    p->nodes[NOBODY].zone = NOBODY;
    for (; p->n_nodes < p->m->n_nodes; p->n_nodes++) {
        const struct cluster_node *member = &p->m->nodes[p->n_nodes];
        struct plan_node *node = &p->nodes[p->n_nodes];
        while (node->zone < p->n_nodes && (p->nodes[node->zone].zone != node->zone ||
                                              !cluster_node_same_zone(member, &p->m->nodes[node->zone]))) {
            node->zone++;
        }
        node->up = member->state == NODE_UP;
        node->able = view == NULL || node_ids_has(&view->able, member->id);
        node->disk_low = view != NULL && node_ids_has(&view->disk_low, member->id);
        node->eligible = node->up && node->able && !node->disk_low;
    }
}

static void plan_add_voter(struct plan *p, struct plan_group *group, unsigned index)
{
    struct plan_node *node = &p->nodes[index];
    if (group->n_voters == 0) {
        node->load[DUTY_LEAD] += group->weight;
        node->groups[DUTY_LEAD]++;
    }
    node->load[DUTY_HOLD] += group->weight;
    node->groups[DUTY_HOLD]++;
    group->voters[group->n_voters++] = (uint8_t)index;
}

static uint32_t slots_of_group(const struct placement *placement, uint32_t g)
{
    struct slot_range range =
        slot_map_range((struct slot_map){placement->born, placement->n_replica_sets}, g);
    return range.end - range.first;
}

static void plan_add_group(struct plan *p, const struct cluster_nodes_group *seen)
{
    const struct placement *placement = &p->m->placement;
    const struct replica_set *set = &placement->replica_sets[p->n_groups];
    struct plan_group *group = &p->groups[p->n_groups];
    /* The last group is among the smallest. Ranges of one size differ by a slot, which is worth no move. */
    bool large = 2 * slots_of_group(placement, p->n_groups) >
                 3 * slots_of_group(placement, placement->n_replica_sets - 1);
    group->weight = large ? 2 : 1;
    group->healthy = seen == NULL || seen->leader_id != 0;
    for (unsigned i = 0; i < set->n_voters; i++) {
        plan_add_voter(p, group, plan_index_of(p, set->nodes[i]));
        struct plan_node *node = &p->nodes[group->voters[i]];
        group->healthy = group->healthy && node->up && node->able;
        if (set->moving && seen != NULL && seen->leader_id != 0 &&
            !node_ids_has(&seen->voters, set->nodes[i])) {
            node->receiving = true;
        }
    }
    p->busy = p->busy || (set->moving && group->healthy);
    p->flush_fails = p->flush_fails || (seen != NULL && seen->flush_fails);
    p->weight += group->weight;
    p->n_groups++;
}

/* @view may be NULL: all is well. */
static void plan_init(struct plan *p, const struct cluster_nodes *m, const struct cluster_nodes_view *view)
{
    *p = (struct plan){.m = m};
    plan_add_nodes(p, view);
    for (uint32_t g = 0; g < m->placement.n_replica_sets; g++) {
        plan_add_group(p, view != NULL ? &view->groups[g] : NULL);
    }
}

static bool plan_has_duty(const struct plan *p, enum duty duty, uint32_t g, unsigned node)
{
    const struct plan_group *group = &p->groups[g];
    return memchr(group->voters, (int)node, duty == DUTY_LEAD ? 1 : group->n_voters) != NULL;
}

/* Would @node, as a voter of @g in the place of @instead_of, give its zone a majority? */
static bool crowds_zone(const struct plan *p, uint32_t g, unsigned node, unsigned instead_of)
{
    const struct plan_group *group = &p->groups[g];
    unsigned others = 0;
    for (unsigned i = 0; i < group->n_voters; i++) {
        const struct plan_node *voter = &p->nodes[group->voters[i]];
        if (group->voters[i] != instead_of && voter->up && voter->zone == p->nodes[node].zone) {
            others++;
        }
    }
    return others >= p->m->placement.replicas / 2;
}

/* Append a criterion to @score. Earlier criteria weigh more. @value is from 0 to 1023. */
static int64_t then_by(int64_t score, int value)
{
    return score * 1024 + value;
}

/* A criterion that prefers low loads, which are at most 2 * LIMIT_GROUPS. */
static int lightness(int load)
{
    return 2 * LIMIT_GROUPS - load;
}

/* ---- Editing a replica set ---- */

static void replica_set_take_out(struct replica_set *set, uint64_t id)
{
    for (unsigned i = 0; i < set->n_nodes; i++) {
        if (set->nodes[i] == id) {
            memmove(set->nodes + i, set->nodes + i + 1, (--set->n_nodes - i) * sizeof *set->nodes);
            set->nodes[set->n_nodes] = 0;
            if (i < set->n_voters) {
                set->n_voters--;
            }
            return;
        }
    }
}

static void replica_set_put_voter(struct replica_set *set, uint64_t id, unsigned at)
{
    replica_set_take_out(set, id);
    memmove(set->nodes + at + 1, set->nodes + at, (set->n_nodes++ - at) * sizeof *set->nodes);
    set->nodes[at] = (uint32_t)id;
    set->n_voters++;
}

/* The voter of @set that should be its home if the present one leaves. */
static uint64_t choose_home(const struct plan *p, const struct replica_set *set)
{
    uint64_t best = 0;
    int64_t best_score = -1;
    for (unsigned i = 0; i < set->n_voters; i++) {
        const struct plan_node *node = &p->nodes[plan_index_of(p, set->nodes[i])];
        int64_t score = then_by(node->eligible, lightness(node->load[DUTY_LEAD]));
        if (score > best_score) {
            best = set->nodes[i];
            best_score = score;
        }
    }
    return best;
}

/* The first voter of @set that was removed from the list, or 0. */
static uint64_t first_removed_voter(const struct cluster_nodes *m, const struct replica_set *set)
{
    for (unsigned i = 0; i < set->n_voters; i++) {
        if (cluster_nodes_find(m, set->nodes[i]) == NULL) {
            return set->nodes[i];
        }
    }
    return 0;
}

/* Make @h in @next. A handover from NOBODY drops a removed voter, if the replica set has one. */
static void hand_replica_over(const struct plan *p, struct handover h, struct cluster_nodes *next)
{
    struct replica_set *set = &next->placement.replica_sets[h.group];
    uint64_t home = set->nodes[0];
    uint64_t from = h.from != NOBODY ? p->m->nodes[h.from].id : first_removed_voter(p->m, set);
    replica_set_take_out(set, from);
    if (h.from != NOBODY) {
        set->nodes[set->n_nodes++] = (uint32_t)from;
    }
    if (h.to != NOBODY) {
        replica_set_put_voter(set, p->m->nodes[h.to].id, set->n_voters);
    }
    if (from == home) {
        replica_set_put_voter(set, choose_home(p, set), 0);
    }
    set->moving = true;
    set->version = next->version;
}

/* ---- Repairs ---- */

/* The voter that @g can do without best. */
static unsigned choose_outgoing(const struct plan *p, uint32_t g)
{
    const struct plan_group *group = &p->groups[g];
    unsigned best = NOBODY;
    int64_t best_score = -1;
    for (unsigned i = 0; i < group->n_voters; i++) {
        unsigned index = group->voters[i];
        const struct plan_node *node = &p->nodes[index];
        int64_t score = then_by(then_by(index == NOBODY, !node->up), !node->able);
        score = then_by(then_by(score, crowds_zone(p, g, index, index)), node->load[DUTY_HOLD]);
        if (score >= best_score) { /* of equals the last, which is not the home */
            best = index;
            best_score = score;
        }
    }
    return best;
}

/* The best node to vote in @g in the place of @from, or NOBODY. */
static unsigned choose_incoming(const struct plan *p, uint32_t g, unsigned from)
{
    const struct replica_set *set = &p->m->placement.replica_sets[g];
    bool has_room =
        set->n_nodes < LIMIT_REPLICAS || (from == NOBODY && plan_has_duty(p, DUTY_HOLD, g, NOBODY));
    unsigned best = NOBODY;
    int64_t best_score = -1;
    for (unsigned i = 0; i < p->n_nodes; i++) {
        const struct plan_node *node = &p->nodes[i];
        bool has_replica = replica_set_names(set, p->m->nodes[i].id);
        if (!node->eligible || plan_has_duty(p, DUTY_HOLD, g, i) || (!has_room && !has_replica)) {
            continue;
        }
        int64_t score = then_by(!crowds_zone(p, g, i, from), lightness(node->load[DUTY_HOLD]));
        score = then_by(then_by(score, has_replica), !node->receiving);
        if (score > best_score) {
            best = i;
            best_score = score;
        }
    }
    return best;
}

/* Would @h give a zone a majority only because a better node is silent or short of disk for now? */
static bool crowds_zone_for_now(const struct plan *p, struct handover h)
{
    if (!crowds_zone(p, h.group, h.to, h.from) || crowds_zone(p, h.group, h.from, h.from)) {
        return false;
    }
    for (unsigned i = 0; i < p->n_nodes; i++) {
        if (p->nodes[i].up && !p->nodes[i].eligible && !plan_has_duty(p, DUTY_HOLD, h.group, i) &&
            !crowds_zone(p, h.group, i, h.from)) {
            return true;
        }
    }
    return false;
}

static bool find_repair_of(const struct plan *p, uint32_t g, struct handover *out)
{
    const struct plan_group *group = &p->groups[g];
    unsigned replicas = p->m->placement.replicas, from = choose_outgoing(p, g);
    if (group->n_voters > replicas) {
        *out = (struct handover){g, from, NOBODY};
        return true;
    }
    bool for_zone = p->nodes[from].up && group->n_voters == replicas;
    if (for_zone && (!group->healthy || !crowds_zone(p, g, from, from))) {
        return false;
    }
    if (p->nodes[from].up && !for_zone) {
        from = NOBODY; /* a voter is missing */
    }
    unsigned to = choose_incoming(p, g, from);
    *out = (struct handover){g, from, to};
    /* Wait for the best node: a worse one would have to pass the replica on later. */
    if (to == NOBODY || p->nodes[to].receiving || (for_zone && crowds_zone(p, g, to, from))) {
        return false;
    }
    /* A voter that works is worth more than one in a crowded zone, and that is worth more than none. */
    return !p->nodes[from].able || !crowds_zone_for_now(p, *out);
}

/* Groups that lack a working voter come first. */
static bool find_repair(const struct plan *p, struct handover *out)
{
    bool found = false;
    for (uint32_t g = 0; g < p->n_groups; g++) {
        struct handover h;
        if (find_repair_of(p, g, &h) && (!found || (!p->nodes[h.from].able && p->nodes[out->from].able))) {
            *out = h;
            found = true;
        }
    }
    return found;
}

/* ---- Balance ---- */

static bool may_hand_over(const struct plan *p, enum duty duty, struct handover h)
{
    const struct placement *placement = &p->m->placement;
    if (!p->groups[h.group].healthy || !p->nodes[h.to].eligible || h.to == h.from ||
        (placement->splitting && h.group == slot_origin(placement->born, placement->n_replica_sets))) {
        return false;
    }
    bool votes = plan_has_duty(p, DUTY_HOLD, h.group, h.to);
    if (duty == DUTY_LEAD) {
        return votes;
    }
    return !votes && (!crowds_zone(p, h.group, h.to, h.from) || crowds_zone(p, h.group, h.from, h.from));
}

static bool can_begin_move(const struct plan *p, struct handover h)
{
    return !p->m->placement.replica_sets[h.group].moving && !p->nodes[h.to].receiving;
}

/* How good a move for balance is, or -1 if @h is none. */
static int64_t score_move(const struct plan *p, struct handover h)
{
    const struct plan_node *from = &p->nodes[h.from];
    const struct plan_group *group = &p->groups[h.group];
    int gap = from->load[DUTY_HOLD] - p->nodes[h.to].load[DUTY_HOLD];
    if (gap <= group->weight || !may_hand_over(p, DUTY_HOLD, h)) {
        return -1;
    }
    /* Keep large and small groups mixed. Nodes with only small groups would have to lead more than others. */
    bool has_many_small = from->groups[DUTY_HOLD] * p->weight > from->load[DUTY_HOLD] * (int)p->n_groups;
    int64_t score = then_by(then_by(gap, has_many_small == (group->weight == 1)), can_begin_move(p, h));
    return then_by(score, group->voters[0] != h.from);
}

/* Find the move between the nodes whose loads differ most. False if there is none, or if it has to wait. */
static bool find_move(const struct plan *p, struct handover *out)
{
    int64_t best_score = -1;
    for (uint32_t g = 0; g < p->n_groups; g++) {
        for (unsigned i = 0; i < p->groups[g].n_voters; i++) {
            for (unsigned to = 0; to < p->n_nodes; to++) {
                struct handover h = {g, p->groups[g].voters[i], to};
                int64_t score = score_move(p, h);
                if (score > best_score) {
                    *out = h;
                    best_score = score;
                }
            }
        }
    }
    return best_score >= 0 && can_begin_move(p, *out);
}

/* A breadth-first search for a chain, from the nodes with the highest loads. */
struct chain_search {
    const struct plan *plan;
    enum duty duty;
    int weight_max; /* of the groups in the chain */
    bool reached[LIMIT_NODES];
    struct handover via[LIMIT_NODES]; /* how a node was reached; from NOBODY if the search began there */
};

/* By how much the square of a node's load rises if the load rises by @change. */
static int square_rise(const struct chain_search *s, unsigned node, int change)
{
    return change * (2 * s->plan->nodes[node].load[s->duty] + change);
}

/* Follow the search back from @last, until the handovers together improve the balance. */
static bool trace_chain(const struct chain_search *s, struct handover last, struct chain *out)
{
    int rise = 0, given = 0;
    out->n = 0;
    for (struct handover h = last; h.from != NOBODY && h.from != last.to; h = s->via[h.from]) {
        for (unsigned i = 0; i < out->n; i++) {
            if (out->links[i].group == h.group) {
                return false;
            }
        }
        out->links[out->n++] = h;
        int weight = s->plan->groups[h.group].weight;
        rise += square_rise(s, h.to, weight - given);
        given = weight;
        if (rise + square_rise(s, h.from, -given) < 0) {
            return true;
        }
    }
    return false;
}

static bool search_chain_from(struct chain_search *s, unsigned root, struct chain *out)
{
    const struct plan *p = s->plan;
    unsigned queue[LIMIT_NODES] = {root}, n_queued = 1;
    s->reached[root] = true;
    s->via[root].from = NOBODY;
    for (unsigned at = 0; at < n_queued; at++) {
        for (uint32_t g = 0; g < p->n_groups; g++) {
            if (p->groups[g].weight > s->weight_max || !plan_has_duty(p, s->duty, g, queue[at])) {
                continue;
            }
            for (unsigned to = 0; to < p->n_nodes; to++) {
                struct handover h = {g, queue[at], to};
                bool may_end = p->nodes[to].load[s->duty] + 2 <= p->nodes[root].load[s->duty];
                if ((s->reached[to] && !may_end) || !may_hand_over(p, s->duty, h) ||
                    (s->duty == DUTY_HOLD && !can_begin_move(p, h))) {
                    continue;
                }
                if (may_end && trace_chain(s, h, out)) {
                    return true;
                }
                if (!s->reached[to]) {
                    s->reached[to] = true;
                    s->via[to] = h;
                    queue[n_queued++] = to;
                }
            }
        }
    }
    return false;
}

/* Find handovers that improve the balance of @duty together. A single one may be impossible: the node with
 * the least load may hold none of the groups that the node with the most load leads. */
static bool find_chain(const struct plan *p, enum duty duty, struct chain *out)
{
    int least = 2 * LIMIT_GROUPS, most = 0;
    for (const struct plan_node *node = p->nodes; node < p->nodes + p->n_nodes; node++) {
        if (node->eligible && node->load[duty] < least) {
            least = node->load[duty];
        }
        if (node->load[duty] > most) {
            most = node->load[duty];
        }
    }
    for (int weight_max = 1; weight_max <= 2; weight_max++) {
        struct chain_search s = {.plan = p, .duty = duty, .weight_max = weight_max};
        for (int load = most; load >= least + 2; load--) {
            for (unsigned i = 0; i < p->n_nodes; i++) {
                bool can_share = p->nodes[i].load[duty] == load && p->nodes[i].groups[duty] > 1;
                if (can_share && !s.reached[i] && search_chain_from(&s, i, out)) {
                    return true;
                }
            }
        }
    }
    return false;
}

/* ---- Bookkeeping ---- */

/* The offshoot begins on the nodes of its origin. Any node that the origin's replica set names may have
 * applied the split, because no move of the origin has ended since. If the origin has a seeder, that node has
 * found the split at the end of its log. The offshoot's voters are lost too, so it is recovered like its
 * origin. */
void placement_count_offshoot(struct cluster_nodes *next)
{
    struct placement *placement = &next->placement;
    struct replica_set *set = &placement->replica_sets[placement->n_replica_sets];
    *set = placement->replica_sets[slot_origin(placement->born, placement->n_replica_sets)];
    set->moving = true;
    if (set->seeder == 0) {
        set->floor = (struct log_floor){0, 0};
    }
    set->version = next->version;
    placement->n_replica_sets++;
    placement->splitting = false;
}

/* Until an offshoot has settled once, the log of its origin may be all that the offshoot can be made from. */
static bool has_unsettled_offshoot(const struct placement *placement, uint32_t g)
{
    for (uint32_t offshoot = placement->born; offshoot < placement->n_replica_sets; offshoot++) {
        if (placement->replica_sets[offshoot].floor.index == 0 &&
            slot_origin(placement->born, offshoot) == g) {
            return true;
        }
    }
    return false;
}

static bool end_moves(
    const struct cluster_nodes *m, const struct cluster_nodes_view *view, struct cluster_nodes *next)
{
    bool ended = false;
    for (uint32_t g = 0; g < m->placement.n_replica_sets; g++) {
        struct replica_set *set = &next->placement.replica_sets[g];
        struct log_floor settled = view->groups[g].settled;
        if (set->moving && settled.index != 0 && !has_unsettled_offshoot(&m->placement, g)) {
            set->moving = false;
            set->seeder = 0;
            set->keeps_log = false;
            while (set->n_nodes > set->n_voters) {
                set->nodes[--set->n_nodes] = 0;
            }
            if (log_floor_is_below(set->floor, settled)) {
                set->floor = settled;
            }
            ended = true;
        }
    }
    return ended;
}

static bool holds_any_group(const struct cluster_nodes *m, uint64_t id)
{
    for (uint32_t g = 0; g < m->placement.n_replica_sets; g++) {
        if (cluster_node_holds(m, id, g)) {
            return true;
        }
    }
    return false;
}

static bool join_and_leave(
    const struct cluster_nodes *m, const struct cluster_nodes_view *view, struct cluster_nodes *next)
{
    bool changed = false;
    for (unsigned i = m->n_nodes; i-- > 0;) { /* backwards, because erasing shifts the later nodes */
        const struct cluster_node *node = &m->nodes[i];
        if (node->state == NODE_JOINING && node_ids_has(&view->able, node->id)) {
            next->nodes[i].state = NODE_UP;
            next->nodes[i].voter = true;
            changed = true;
        } else if (node->state == NODE_LEAVING && !holds_any_group(m, node->id)) {
            cluster_nodes_erase(next, node->id);
            changed = true;
        }
    }
    return changed;
}

/* ---- The next list ---- */

static bool wants_more_groups(const struct placement *placement)
{
    return placement->n_replica_sets < placement->groups_wanted && !placement->paused;
}

bool placement_awaits_clients(const struct placement *placement, bool cross_slot)
{
    return placement->guarded && placement->n_replica_sets == 1 && wants_more_groups(placement) && cross_slot;
}

static bool split_is_possible(const struct plan *p, const struct cluster_nodes_view *view)
{
    const struct placement *placement = &p->m->placement;
    if (!wants_more_groups(placement) || p->flush_fails ||
        placement_awaits_clients(placement, view->cross_slot)) {
        return false;
    }
    uint32_t origin = slot_origin(placement->born, placement->n_replica_sets);
    for (unsigned i = 0; i < p->groups[origin].n_voters; i++) {
        if (p->nodes[p->groups[origin].voters[i]].disk_low) {
            return false;
        }
    }
    return !placement->replica_sets[origin].moving && view->groups[origin].leader_id != 0 &&
           view->groups[origin].may_split;
}

/* If @interval_ms have passed since *@last_ms, or that is 0, set it to @now_ms and return true. */
static bool pace_allows(uint64_t *last_ms, uint64_t interval_ms, uint64_t now_ms)
{
    if (*last_ms != 0 && now_ms - *last_ms < interval_ms) {
        return false;
    }
    *last_ms = now_ms;
    return true;
}

/* Steps 4 to 6. */
static bool balance_or_split(const struct plan *p, bool may_split, struct placement_pace *pace,
    uint64_t now_ms, struct cluster_nodes *next)
{
    /* A chain of moves is the last resort: after the next split, a single move may do as well. */
    struct chain chain = {.n = 1};
    if (find_move(p, &chain.links[0]) || (!p->busy && !may_split && find_chain(p, DUTY_HOLD, &chain))) {
        for (unsigned i = 0; i < chain.n; i++) {
            hand_replica_over(p, chain.links[i], next);
        }
        return true;
    }
    if (p->busy || p->m->placement.splitting) {
        return false;
    }
    if (may_split) {
        next->placement.splitting = true;
        return pace_allows(&pace->split_ms, SPLIT_PACE_MS, now_ms);
    }
    if (!find_chain(p, DUTY_LEAD, &chain)) {
        return false;
    }
    for (const struct handover *h = chain.links; h < chain.links + chain.n; h++) {
        replica_set_put_voter(&next->placement.replica_sets[h->group], p->m->nodes[h->to].id, 0);
    }
    return pace_allows(&pace->home_ms, HOME_PACE_MS, now_ms);
}

static bool plan_next_list(const struct cluster_nodes *m, const struct cluster_nodes_view *view,
    struct placement_pace *pace, uint64_t now_ms, struct cluster_nodes *next)
{
    const struct placement *placement = &m->placement;
    if (view->group_count != placement->n_replica_sets) {
        return false; /* the view was made for another list */
    }
    *next = *m;
    next->version++;
    if (view->groups_known > placement->n_replica_sets && placement->n_replica_sets < LIMIT_GROUPS) {
        placement_count_offshoot(next);
        return true;
    }
    if (join_and_leave(m, view, next) || end_moves(m, view, next)) {
        return true;
    }
    struct plan p;
    plan_init(&p, m, view);
    bool may_split = split_is_possible(&p, view);
    if (placement->splitting && !may_split) {
        next->placement.splitting = false;
        return true;
    }
    struct handover repair;
    if (find_repair(&p, &repair)) {
        hand_replica_over(&p, repair, next);
        return true;
    }
    return !placement->paused && !p.flush_fails && balance_or_split(&p, may_split, pace, now_ms, next);
}

bool placement_advance(const struct cluster_nodes *m, const struct cluster_nodes_view *view,
    struct placement_pace *pace, uint64_t now_ms, struct cluster_nodes *next)
{
    bool due = cluster_rules(m)->runs_planner ? plan_next_list(m, view, pace, now_ms, next)
                                              : cluster_nodes_advance(m, view, next);
    if (due) {
        list_check_step(m, next, LIST_STEP_ORDINARY);
    }
    return due;
}

bool placement_in_transition(const struct cluster_nodes *m)
{
    const struct placement *placement = &m->placement;
    if (cluster_nodes_in_transition(m) || placement->splitting || wants_more_groups(placement)) {
        return true;
    }
    if (!cluster_rules(m)->runs_planner) {
        return false;
    }
    for (uint32_t g = 0; g < placement->n_replica_sets; g++) {
        if (placement->replica_sets[g].moving) {
            return true;
        }
    }
    struct plan p;
    struct chain chain;
    plan_init(&p, m, NULL);
    return find_repair(&p, &chain.links[0]) ||
           (!placement->paused && (find_chain(&p, DUTY_HOLD, &chain) || find_chain(&p, DUTY_LEAD, &chain)));
}

/* ---- The first placement ---- */

/* The next voter for the first replica set of @g. The node @home has led the group so far, and should go
 * on. */
static unsigned choose_first_voter(const struct plan *p, uint32_t g, uint64_t home)
{
    unsigned best = NOBODY;
    int64_t best_score = -1;
    for (unsigned i = 0; i < p->n_nodes; i++) {
        const struct plan_node *node = &p->nodes[i];
        const struct cluster_node *member = &p->m->nodes[i];
        int64_t score = then_by(then_by(node->able, member->voter), member->id == home);
        score = then_by(then_by(score, !crowds_zone(p, g, i, NOBODY)), lightness(node->load[DUTY_HOLD]));
        if (node->up && !plan_has_duty(p, DUTY_HOLD, g, i) && score > best_score) {
            best = i;
            best_score = score;
        }
    }
    return best;
}

void placement_begin(
    struct cluster_nodes *m, const struct cluster_nodes_view *view, unsigned replicas, uint64_t version)
{
    struct plan p;
    plan_init(&p, m, view);
    uint64_t voters[LIMIT_NODES];
    unsigned n_voters = cluster_nodes_target_voters(m, voters);
    struct placement *placement = &m->placement;
    placement->replicas = replicas;
    placement->born = placement->n_replica_sets = placement->groups_wanted = view->group_count;
    for (uint32_t g = 0; g < placement->n_replica_sets; g++) {
        struct replica_set *set = &placement->replica_sets[g];
        *set = (struct replica_set){.moving = true, .version = version};
        for (unsigned i = 0; i < m->n_nodes; i++) {
            set->nodes[set->n_nodes++] = (uint32_t)m->nodes[i].id;
        }
        p.groups[g].weight = 1;
        while (set->n_voters < replicas) {
            unsigned voter = choose_first_voter(&p, g, n_voters > 0 ? voters[g % n_voters] : 0);
            plan_add_voter(&p, &p.groups[g], voter);
            replica_set_put_voter(set, m->nodes[voter].id, set->n_voters);
        }
    }
}
