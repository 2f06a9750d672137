#include "raft/members/configuration_step.h"

#include <stddef.h>

/* A server of the configuration, with what the target says of it. */
struct seat {
    uint64_t id;
    enum member_role role, wanted;
    enum member_wait lacks; /* why it is of no use as a voter now; MEMBER_SETTLED: it is fit */
};

struct census {
    struct seat seats[LIMIT_NODES];
    unsigned n_seats, voters, fit_voters, wanted_voters;
    uint64_t missing_id;          /* a node of the target that is absent */
    const struct seat *incoming;  /* the next to get a vote: a fit one first */
    const struct seat *outgoing;  /* the next to lose it: one that is down first, the leader last */
    const struct seat *unfit;     /* a voter that is not fit: one that stays first */
    const struct seat *successor; /* a fit voter that stays */
    bool differs;
};

enum member_role member_role_in(const struct member_view *view, uint64_t node_id)
{
    for (unsigned i = 0; i < view->n_servers; i++) {
        if (view->servers[i].id == node_id) {
            return view->servers[i].role;
        }
    }
    return MEMBER_ABSENT;
}

static struct seat seat_of(
    const struct member_view *view, const struct member_server *server, const struct member_target *target)
{
    struct seat seat = {.id = server->id, .role = server->role};
    bool no_vote = false;
    for (unsigned i = 0; i < target->n_nodes; i++) {
        if (target->nodes[i].id == server->id) {
            seat.wanted = target->nodes[i].voter ? MEMBER_VOTER : MEMBER_STANDBY;
            no_vote = target->nodes[i].no_vote;
        }
    }
    bool behind = server->match < view->index || server->match + MEMBER_LAG_MAX < view->last_index;
    seat.lacks = server->id == view->leader_id ? MEMBER_SETTLED
                 : !server->answers            ? MEMBER_WAIT_SILENT
                 : no_vote                     ? MEMBER_WAIT_NO_VOTE
                 : behind                      ? MEMBER_WAIT_BEHIND
                                               : MEMBER_SETTLED;
    return seat;
}

static bool seat_is_fit(const struct seat *seat)
{
    return seat != NULL && seat->lacks == MEMBER_SETTLED && seat->role != MEMBER_SPARE;
}

static bool seat_is_down(const struct seat *seat)
{
    return seat != NULL && (seat->lacks == MEMBER_WAIT_SILENT || seat->lacks == MEMBER_WAIT_NO_VOTE);
}

static int urge_to_leave(const struct seat *seat, uint64_t leader_id)
{
    return seat == NULL ? -1 : seat_is_down(seat) + !seat_is_fit(seat) + (seat->id != leader_id);
}

static void count_voter(struct census *c, const struct seat *seat, uint64_t leader_id)
{
    bool stays = seat->wanted == MEMBER_VOTER;
    c->voters++;
    c->fit_voters += seat_is_fit(seat);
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

static void take_census(const struct member_view *view, const struct member_target *target, struct census *c)
{
    *c = (struct census){.n_seats = view->n_servers};
    for (unsigned i = 0; i < view->n_servers; i++) {
        struct seat *seat = &c->seats[i];
        *seat = seat_of(view, &view->servers[i], target);
        c->differs = c->differs || seat->role != seat->wanted;
        if (seat->role == MEMBER_VOTER) {
            count_voter(c, seat, view->leader_id);
        } else if (seat->wanted == MEMBER_VOTER && !seat_is_fit(c->incoming)) {
            c->incoming = seat;
        }
    }
    for (unsigned i = 0; i < target->n_nodes; i++) {
        c->wanted_voters += target->nodes[i].voter;
        if (c->missing_id == 0 && member_role_in(view, target->nodes[i].id) == MEMBER_ABSENT) {
            c->missing_id = target->nodes[i].id;
            c->differs = true;
        }
    }
}

static struct member_step step_wait(enum member_wait wait, uint64_t node_id)
{
    return (struct member_step){.wait = wait, .node_id = node_id};
}

static struct member_step step_assign(uint64_t node_id, enum member_role role)
{
    return (struct member_step){MEMBER_DO_ASSIGN, MEMBER_WAIT_CHANGING, node_id, role};
}

/* May the outgoing voter go, by the number of those that would be left? */
static bool has_voter_to_spare(const struct census *c)
{
    if (c->outgoing == NULL || c->voters < MEMBER_VOTERS_MIN) {
        return false;
    }
    if (c->missing_id != 0 && c->n_seats == LIMIT_NODES && c->outgoing->wanted == MEMBER_ABSENT &&
        c->incoming == NULL) {
        return true; /* its replacement needs the place */
    }
    /* One that is gone goes before the promotion: two of two are easier to have than three of four. Not so
     * one that may return: with two voters, a single lost folder would end the quorum for good. */
    if (seat_is_down(c->outgoing)) {
        return c->voters > MEMBER_VOTERS_MIN ||
               (c->outgoing->wanted == MEMBER_ABSENT && seat_is_fit(c->incoming));
    }
    return c->voters > MEMBER_VOTERS_MIN && c->voters > c->wanted_voters && !seat_is_fit(c->incoming);
}

static struct member_step step_take_vote(const struct census *c, uint64_t leader_id)
{
    const struct seat *outgoing = c->outgoing;
    bool keeps_quorum = c->fit_voters - seat_is_fit(outgoing) > (c->voters - 1) / 2;
    if (c->unfit != NULL &&
        (!keeps_quorum || (c->unfit->wanted == MEMBER_VOTER && !seat_is_down(outgoing)))) {
        return step_wait(c->unfit->lacks, c->unfit->id);
    }
    if (outgoing->id != leader_id) {
        return step_assign(outgoing->id, outgoing->wanted == MEMBER_ABSENT ? MEMBER_ABSENT : MEMBER_SPARE);
    }
    /* A leader without a vote could be the only one that can finish the change, and is never a candidate. */
    return (struct member_step){
        .action = MEMBER_DO_TRANSFER, .wait = MEMBER_WAIT_CHANGING, .node_id = c->successor->id};
}

static struct member_step step_for_voters(const struct census *c, const struct member_view *view)
{
    if (view->just_elected && c->unfit != NULL) {
        return step_wait(c->unfit->lacks, c->unfit->id);
    }
    if (has_voter_to_spare(c)) {
        return step_take_vote(c, view->leader_id);
    }
    if (c->incoming == NULL) {
        return step_wait(MEMBER_WAIT_TOO_FEW, c->outgoing != NULL ? c->outgoing->id : 0);
    }
    if (!seat_is_fit(c->incoming)) {
        return step_wait(c->incoming->lacks, c->incoming->id);
    }
    if (c->unfit != NULL && c->fit_voters + 1 <= (c->voters + 1) / 2) {
        return step_wait(c->unfit->lacks, c->unfit->id);
    }
    return step_assign(c->incoming->id, MEMBER_VOTER);
}

/* These change no quorum. */
static struct member_step step_for_others(const struct census *c)
{
    for (const struct seat *seat = c->seats; seat < c->seats + c->n_seats; seat++) {
        if (seat->role != MEMBER_VOTER && seat->wanted == MEMBER_ABSENT) {
            return step_assign(seat->id, MEMBER_ABSENT);
        }
        if (seat->role == MEMBER_SPARE) {
            return step_assign(seat->id, MEMBER_STANDBY);
        }
    }
    bool adds = c->missing_id != 0 && c->n_seats < LIMIT_NODES;
    return adds ? step_assign(c->missing_id, MEMBER_SPARE) : step_wait(MEMBER_SETTLED, 0);
}

struct member_step member_next_step(const struct member_view *view, const struct member_target *target)
{
    struct census c;
    take_census(view, target, &c);
    if (view->version > target->version) {
        return step_wait(MEMBER_WAIT_LIST, 0);
    }
    if (target->version == 0 || (!c.differs && view->committed && !view->busy)) {
        return step_wait(MEMBER_SETTLED, 0);
    }
    if (view->leader_id == 0) {
        return step_wait(MEMBER_WAIT_LEADER, 0);
    }
    if (!view->committed || view->busy) {
        return step_wait(MEMBER_WAIT_CHANGING, 0);
    }
    struct member_step step = step_for_others(&c);
    return step.action != MEMBER_DO_NOTHING ? step : step_for_voters(&c, view);
}

const char *member_role_name(enum member_role role)
{
    static const char *const names[] = {
        [MEMBER_ABSENT] = "absent",
        [MEMBER_SPARE] = "spare",
        [MEMBER_STANDBY] = "standby",
        [MEMBER_VOTER] = "voter",
    };
    return names[role];
}

const char *member_wait_name(enum member_wait wait)
{
    static const char *const names[] = {
        [MEMBER_SETTLED] = "settled",
        [MEMBER_WAIT_LEADER] = "not-leader",
        [MEMBER_WAIT_CHANGING] = "changing",
        [MEMBER_WAIT_LIST] = "old-list",
        [MEMBER_WAIT_SILENT] = "silent",
        [MEMBER_WAIT_NO_VOTE] = "no-vote",
        [MEMBER_WAIT_BEHIND] = "behind",
        [MEMBER_WAIT_TOO_FEW] = "too-few-voters",
    };
    return names[wait];
}
