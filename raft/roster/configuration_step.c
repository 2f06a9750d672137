#include "raft/roster/configuration_step.h"

#include <stddef.h>

/* A server of the configuration, with the role that the target wants for it. A server is "fit" if it could
 * serve as a voter now: it answers, may vote, is up to date, and is no spare. It is "down" if it is silent or
 * may not vote. */
struct seat {
    uint64_t id;
    enum configuration_role role, wanted;
    enum configuration_wait lacks; /* why the server cannot serve as a voter now; CONFIG_SETTLED: it can */
    bool may_return;               /* see configuration_target.leavers_may_return */
};

/* The comparison of the configuration with the target. */
struct census {
    struct seat seats[LIMIT_REPLICAS];
    unsigned n_seats, voters, fit_voters, wanted_voters;
    uint64_t missing_id;         /* a node of the target that the configuration lacks */
    const struct seat *incoming; /* the next server to promote; a fit one is preferred */
    const struct seat *outgoing; /* the next voter to demote or remove: see urge_to_leave */
    const struct seat *unfit;    /* a voter that is not fit; one that the target keeps is preferred */
    /* A fit voter that the target keeps, and that could take over as the leader. */
    const struct seat *successor;
    bool differs;
};

enum configuration_role configuration_role_in(const struct configuration_view *view, uint64_t node_id)
{
    for (unsigned i = 0; i < view->n_servers; i++) {
        if (view->servers[i].id == node_id) {
            return view->servers[i].role;
        }
    }
    return CONFIG_ABSENT;
}

static struct seat seat_of(const struct configuration_view *view, const struct configuration_server *server,
    const struct configuration_target *target)
{
    struct seat seat = {
        .id = server->id, .role = server->role, .wanted = CONFIG_ABSENT, .lacks = CONFIG_SETTLED};
    seat.may_return = target->leavers_may_return && !node_ids_has(&target->gone, server->id);
    bool no_vote = false;
    for (unsigned i = 0; i < target->n_nodes; i++) {
        if (target->nodes[i].id == server->id) {
            seat.wanted = target->nodes[i].voter ? CONFIG_VOTER : CONFIG_STANDBY;
            no_vote = target->nodes[i].no_vote;
        }
    }
    bool behind = server->match < view->index || server->match + CONFIG_LAG_MAX < view->last_index;
    if (server->id == view->leader_id) {
        return seat;
    }
    if (!server->answers) {
        seat.lacks = CONFIG_WAIT_SILENT;
    } else if (no_vote) {
        seat.lacks = CONFIG_WAIT_NO_VOTE;
    } else if (behind) {
        seat.lacks = CONFIG_WAIT_BEHIND;
    }
    return seat;
}

static bool seat_is_fit(const struct seat *seat)
{
    return seat != NULL && seat->lacks == CONFIG_SETTLED && seat->role != CONFIG_SPARE;
}

static bool seat_is_down(const struct seat *seat)
{
    return seat != NULL && (seat->lacks == CONFIG_WAIT_SILENT || seat->lacks == CONFIG_WAIT_NO_VOTE);
}

/* Ranks the voters that the target does not keep. The highest rank loses its vote first: a voter that is
 * down, then one that is behind, then a fit one, and the leader last. */
static int urge_to_leave(const struct seat *seat, uint64_t leader_id)
{
    if (seat == NULL) {
        return -1;
    }
    if (seat->id == leader_id) {
        return 0;
    }
    if (seat_is_fit(seat)) {
        return 1;
    }
    return seat_is_down(seat) ? 3 : 2;
}

static void count_voter(struct census *c, const struct seat *seat, uint64_t leader_id)
{
    bool stays = seat->wanted == CONFIG_VOTER;
    c->voters++;
    if (seat_is_fit(seat)) {
        c->fit_voters++;
    }
    if (!seat_is_fit(seat) && (stays || c->unfit == NULL)) {
        c->unfit = seat;
    }
    if (seat_is_fit(seat) && stays && c->successor == NULL) {
        c->successor = seat;
    }
    if (!stays && urge_to_leave(seat, leader_id) > urge_to_leave(c->outgoing, leader_id)) {
        c->outgoing = seat;
    }
}

static void take_census(
    const struct configuration_view *view, const struct configuration_target *target, struct census *c)
{
    *c = (struct census){.n_seats = view->n_servers};
    for (unsigned i = 0; i < view->n_servers; i++) {
        struct seat *seat = &c->seats[i];
        *seat = seat_of(view, &view->servers[i], target);
        if (seat->role != seat->wanted) {
            c->differs = true;
        }
        if (seat->role == CONFIG_VOTER) {
            count_voter(c, seat, view->leader_id);
        } else if (seat->wanted == CONFIG_VOTER && !seat_is_fit(c->incoming)) {
            c->incoming = seat;
        }
    }
    for (unsigned i = 0; i < target->n_nodes; i++) {
        if (target->nodes[i].voter) {
            c->wanted_voters++;
        }
        if (c->missing_id == 0 && configuration_role_in(view, target->nodes[i].id) == CONFIG_ABSENT) {
            c->missing_id = target->nodes[i].id;
            c->differs = true;
        }
    }
}

static struct configuration_step step_wait(enum configuration_wait wait, uint64_t node_id)
{
    return (struct configuration_step){.wait = wait, .node_id = node_id};
}

static struct configuration_step step_assign(uint64_t node_id, enum configuration_role role)
{
    return (struct configuration_step){CONFIG_DO_ASSIGN, CONFIG_WAIT_CHANGING, node_id, role};
}

/* Would enough voters be left without the outgoing one? */
static bool has_voter_to_spare(const struct census *c)
{
    if (c->outgoing == NULL || c->voters < CONFIG_VOTERS_MIN) {
        return false;
    }
    if (c->missing_id != 0 && c->n_seats == LIMIT_REPLICAS && c->outgoing->wanted == CONFIG_ABSENT &&
        c->incoming == NULL) {
        return true; /* the configuration is full, and the replacement needs the place */
    }
    /* Of three voters, one that is down is removed before its fit replacement is promoted. The quorum is then
     * two of two, rather than three of four with one down. If the voter may come back, the promotion comes
     * first: with two voters, a single lost folder would end the quorum for good. */
    if (seat_is_down(c->outgoing)) {
        return c->voters > CONFIG_VOTERS_MIN ||
               (c->outgoing->wanted == CONFIG_ABSENT && !c->outgoing->may_return && seat_is_fit(c->incoming));
    }
    return c->voters > CONFIG_VOTERS_MIN && c->voters > c->wanted_voters && !seat_is_fit(c->incoming);
}

/* Demote or remove the outgoing voter. Wait instead if the fit voters that remain would be no quorum, or if a
 * working voter would go while a voter that stays is unfit. */
static struct configuration_step step_take_vote(const struct census *c, uint64_t leader_id)
{
    const struct seat *outgoing = c->outgoing;
    unsigned fit_voters_left = seat_is_fit(outgoing) ? c->fit_voters - 1 : c->fit_voters;
    bool keeps_quorum = fit_voters_left > (c->voters - 1) / 2;
    if (c->unfit != NULL &&
        (!keeps_quorum || (c->unfit->wanted == CONFIG_VOTER && !seat_is_down(outgoing)))) {
        return step_wait(c->unfit->lacks, c->unfit->id);
    }
    if (outgoing->id != leader_id) {
        return step_assign(outgoing->id, outgoing->wanted == CONFIG_ABSENT ? CONFIG_ABSENT : CONFIG_SPARE);
    }
    /* The leader never demotes itself, but hands its leadership over. After its own demotion it could be the
     * only server with that entry, and it would never be a candidate again. */
    return (struct configuration_step){
        .action = CONFIG_DO_TRANSFER, .wait = CONFIG_WAIT_CHANGING, .node_id = c->successor->id};
}

static struct configuration_step step_for_voters(
    const struct census *c, const struct configuration_view *view)
{
    if (view->just_elected && c->unfit != NULL) {
        return step_wait(c->unfit->lacks, c->unfit->id);
    }
    if (has_voter_to_spare(c)) {
        return step_take_vote(c, view->leader_id);
    }
    if (c->incoming == NULL) {
        return step_wait(CONFIG_WAIT_TOO_FEW, c->outgoing != NULL ? c->outgoing->id : 0);
    }
    if (!seat_is_fit(c->incoming)) {
        return step_wait(c->incoming->lacks, c->incoming->id);
    }
    if (c->unfit != NULL && c->fit_voters + 1 <= (c->voters + 1) / 2) {
        return step_wait(c->unfit->lacks, c->unfit->id);
    }
    return step_assign(c->incoming->id, CONFIG_VOTER);
}

/* Add a missing node as a spare, make a spare a standby, or remove a non-voter. None of these changes a
 * quorum. */
static struct configuration_step step_for_others(const struct census *c)
{
    for (const struct seat *seat = c->seats; seat < c->seats + c->n_seats; seat++) {
        if (seat->role != CONFIG_VOTER && seat->wanted == CONFIG_ABSENT) {
            return step_assign(seat->id, CONFIG_ABSENT);
        }
        if (seat->role == CONFIG_SPARE) {
            return step_assign(seat->id, CONFIG_STANDBY);
        }
    }
    if (c->missing_id != 0 && c->n_seats < LIMIT_REPLICAS) {
        return step_assign(c->missing_id, CONFIG_SPARE);
    }
    return step_wait(CONFIG_SETTLED, 0);
}

struct configuration_step configuration_next_step(
    const struct configuration_view *view, const struct configuration_target *target)
{
    struct census c;
    take_census(view, target, &c);
    if (view->version > target->version) {
        return step_wait(CONFIG_WAIT_LIST, 0);
    }
    if (target->version == 0 || (!c.differs && view->committed && !view->busy)) {
        return step_wait(CONFIG_SETTLED, 0);
    }
    if (view->leader_id == 0) {
        return step_wait(CONFIG_WAIT_LEADER, 0);
    }
    if (!view->committed || view->busy) {
        return step_wait(CONFIG_WAIT_CHANGING, 0);
    }
    struct configuration_step step = step_for_others(&c);
    if (step.action != CONFIG_DO_NOTHING) {
        return step;
    }
    return step_for_voters(&c, view);
}

const char *configuration_role_name(enum configuration_role role)
{
    static const char *const names[] = {
        [CONFIG_ABSENT] = "absent",
        [CONFIG_SPARE] = "spare",
        [CONFIG_STANDBY] = "standby",
        [CONFIG_VOTER] = "voter",
    };
    return names[role];
}

const char *configuration_wait_name(enum configuration_wait wait)
{
    static const char *const names[] = {
        [CONFIG_SETTLED] = "settled",
        [CONFIG_WAIT_LEADER] = "not-leader",
        [CONFIG_WAIT_CHANGING] = "changing",
        [CONFIG_WAIT_LIST] = "old-list",
        [CONFIG_WAIT_SILENT] = "silent",
        [CONFIG_WAIT_NO_VOTE] = "no-vote",
        [CONFIG_WAIT_BEHIND] = "behind",
        [CONFIG_WAIT_TOO_FEW] = "too-few-voters",
    };
    return names[wait];
}
