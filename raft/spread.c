#include "raft/spread.h"

#include <string.h>

#include "proto/base/check.h"

enum {
    /* A failed transfer is retried after this many pauses, and each further failure doubles the wait. */
    FAILED_COOLDOWNS = 4,
    FAILED_DOUBLINGS_MAX = 6,
};

void spread_init(struct spread *s, const struct spread_config *config, const uint64_t *ids, unsigned n)
{
    CHECK(config->group_count >= 1 && config->group_count <= LIMIT_GROUPS);
    *s = (struct spread){.config = *config};
    spread_set_nodes(s, ids, n, n);
}

static int position_of(const struct spread *s, uint64_t id)
{
    for (unsigned i = 0; i < s->n_peers; i++) {
        if (s->peers[i].id == id) {
            return (int)i;
        }
    }
    return -1;
}

void spread_set_nodes(struct spread *s, const uint64_t *ids, unsigned n, unsigned n_voters)
{
    CHECK(n_voters >= 1 && n_voters <= n && n <= LIMIT_NODES);
    struct spread_peer peers[LIMIT_NODES];
    for (unsigned i = 0; i < n; i++) {
        int known = position_of(s, ids[i]);
        peers[i] = known >= 0 ? s->peers[known] : (struct spread_peer){.id = ids[i]};
    }
    memcpy(s->peers, peers, n * sizeof peers[0]);
    s->n_peers = n;
    s->n_voters = n_voters;
}

void spread_heard(struct spread *s, uint64_t id, uint64_t heard_ms)
{
    int i = position_of(s, id);
    if (i < 0 || heard_ms <= s->peers[i].heard_ms) {
        return;
    }
    struct spread_peer *peer = &s->peers[i];
    if (peer->heard_ms == 0 || heard_ms - peer->heard_ms > s->config.break_ms) {
        peer->since_ms = heard_ms;
    }
    peer->heard_ms = heard_ms;
}

void spread_set_unstable(struct spread *s, uint64_t id)
{
    int i = position_of(s, id);
    if (i >= 0) {
        s->peers[i].since_ms = s->peers[i].heard_ms;
    }
}

void spread_set_disk_low(struct spread *s, uint64_t id, bool low)
{
    int i = position_of(s, id);
    if (i >= 0 && s->peers[i].disk_low != low) {
        s->peers[i].disk_low = low;
        s->peers[i].since_ms = s->peers[i].heard_ms;
    }
}

void spread_set_database(struct spread *s, uint64_t id, enum spread_database database)
{
    int i = position_of(s, id);
    if (i < 0) {
        return;
    }
    if (s->peers[i].database == SPREAD_DATABASE_LOST) {
        s->peers[i].since_ms = s->peers[i].heard_ms;
    }
    s->peers[i].database = database;
}

void spread_led(struct spread *s, uint32_t group, uint64_t term, uint64_t now_ms)
{
    CHECK(group < s->config.group_count && term > 0);
    if (s->groups[group].led_term != term) {
        s->groups[group].led_term = term;
        s->groups[group].led_since_ms = now_ms;
    }
}

static bool led_long_enough(const struct spread *s, uint32_t group, uint64_t now_ms)
{
    return s->groups[group].led_term != 0 && now_ms >= s->groups[group].led_since_ms + s->config.stable_ms;
}

static bool answers(const struct spread *s, unsigned position, uint64_t now_ms)
{
    const struct spread_peer *peer = &s->peers[position];
    return peer->id == s->config.self_id ||
           (peer->heard_ms != 0 && now_ms <= peer->heard_ms + s->config.break_ms);
}

/* How well a node would serve as a leader, from worst to best. Without disk space all writes fail; without
 * the database only some commands do. */
enum fitness { FITNESS_DISK_LOW, FITNESS_NO_DATABASE, FITNESS_FULL, FITNESS_PROVEN };

static enum fitness fitness_of(const struct spread_peer *peer)
{
    static const enum fitness by_database[] = {
        [SPREAD_DATABASE_PRESUMED] = FITNESS_FULL,
        [SPREAD_DATABASE_PROVEN] = FITNESS_PROVEN,
        [SPREAD_DATABASE_LOST] = FITNESS_NO_DATABASE,
    };
    return peer->disk_low ? FITNESS_DISK_LOW : by_database[peer->database];
}

static bool is_fit(const struct spread *s, unsigned position, enum fitness least, uint64_t now_ms)
{
    return position < s->n_voters && answers(s, position, now_ms) && fitness_of(&s->peers[position]) >= least;
}

static bool can_lead(const struct spread *s, unsigned position, uint64_t now_ms)
{
    return is_fit(s, position, FITNESS_FULL, now_ms);
}

/* Is the node at @position a healthy peer that has answered for stable_ms without a break? */
static bool stable(const struct spread *s, unsigned position, uint64_t now_ms)
{
    const struct spread_peer *peer = &s->peers[position];
    return peer->id != s->config.self_id && can_lead(s, position, now_ms) &&
           now_ms >= peer->since_ms + s->config.stable_ms;
}

bool spread_answers(const struct spread *s, uint64_t id, uint64_t now_ms)
{
    int i = position_of(s, id);
    return i >= 0 && id != s->config.self_id && answers(s, (unsigned)i, now_ms);
}

uint64_t spread_best_follower(const struct spread *s, const struct spread_view *view, uint64_t now_ms)
{
    uint64_t best = 0;
    uint64_t best_match = 0;
    enum fitness best_fitness = FITNESS_DISK_LOW;
    for (unsigned i = 0; i < s->n_peers; i++) {
        if (s->peers[i].id == s->config.self_id || view->standby[i] || !answers(s, i, now_ms)) {
            continue;
        }
        enum fitness fitness = fitness_of(&s->peers[i]);
        uint64_t match = s->peers[i].id == view->tried_id ? 0 : view->match[i];
        if (best == 0 || fitness > best_fitness || (fitness == best_fitness && match > best_match)) {
            best_fitness = fitness;
            best = s->peers[i].id;
            best_match = match;
        }
    }
    return best;
}

static bool caught_up(const struct spread_view *view, unsigned position)
{
    return !view->standby[position] && view->match[position] + SPREAD_LAG_MAX_ENTRIES >= view->last_index;
}

/* May the group of @view be handed to the peer at @position now? */
static bool acceptable(
    const struct spread *s, const struct spread_view *view, unsigned position, uint64_t now_ms)
{
    return stable(s, position, now_ms) && caught_up(view, position);
}

/* Count how many groups each node leads. False if the leader of some group is unknown or does not answer: an
 * election is then under way, and the counts would be wrong. */
static bool count_loads(
    const struct spread *s, const struct spread_view *views, uint64_t now_ms, unsigned loads[LIMIT_NODES])
{
    for (unsigned i = 0; i < s->n_peers; i++) {
        loads[i] = 0;
    }
    for (uint32_t g = 0; g < s->config.group_count; g++) {
        int leader = position_of(s, views[g].leader_id);
        if (leader < 0 || !answers(s, (unsigned)leader, now_ms)) {
            return false;
        }
        loads[leader]++;
    }
    return true;
}

/* For a group whose home is away: the position of the peer that leads the fewest groups, if that is at least
 * two fewer than this node leads. -1: the group stays. */
static int lighter_peer(const struct spread *s, const struct spread_view *view,
    const unsigned loads[LIMIT_NODES], uint64_t now_ms)
{
    int self = position_of(s, s->config.self_id);
    CHECK(self >= 0);
    int best = -1;
    for (unsigned i = 0; i < s->n_peers; i++) {
        if (acceptable(s, view, i, now_ms) && loads[i] + 2 <= loads[self] &&
            (best < 0 || loads[i] < loads[best])) {
            best = (int)i;
        }
    }
    return best;
}

/* Has this node led @group for long enough, and is the pause after a failed transfer over? */
static bool movable(const struct spread *s, const struct spread_view *views, uint32_t group, uint64_t now_ms)
{
    return views[group].ours && now_ms >= s->groups[group].not_before_ms && led_long_enough(s, group, now_ms);
}

/* Find a group that this node leads and that its home can take over. */
static bool plan_home(
    const struct spread *s, const struct spread_view *views, uint64_t now_ms, struct spread_move *out)
{
    for (uint32_t g = 0; g < s->config.group_count; g++) {
        if (!movable(s, views, g, now_ms)) {
            continue;
        }
        int home = views[g].home_id != 0 ? position_of(s, views[g].home_id) : (int)(g % s->n_voters);
        if (home >= 0 && acceptable(s, &views[g], (unsigned)home, now_ms)) {
            *out = (struct spread_move){.group = g, .target_id = s->peers[home].id};
            return true;
        }
    }
    return false;
}

/* Find a group that this node leads, whose home is away, and that a less loaded peer can take over. A home
 * that answers but is not yet stable or up to date is not away: its groups wait for it. */
static bool plan_stand_in(
    const struct spread *s, const struct spread_view *views, uint64_t now_ms, struct spread_move *out)
{
    unsigned loads[LIMIT_NODES];
    if (views[0].home_id != 0 || !count_loads(s, views, now_ms, loads)) {
        return false;
    }
    for (uint32_t g = 0; g < s->config.group_count; g++) {
        if (!movable(s, views, g, now_ms) || can_lead(s, g % s->n_voters, now_ms)) {
            continue;
        }
        int target = lighter_peer(s, &views[g], loads, now_ms);
        if (target >= 0) {
            *out = (struct spread_move){.group = g, .target_id = s->peers[target].id};
            return true;
        }
    }
    return false;
}

/* For a node that is low on disk space or has lost the database: find any group that this node leads, and a
 * peer of at least the fitness @least. Each failed transfer of the group shifts the search by one node, so
 * that another peer is tried first. The peers balance their loads later. */
static bool plan_retreat(const struct spread *s, const struct spread_view *views, enum fitness least,
    uint64_t now_ms, struct spread_move *out)
{
    for (uint32_t g = 0; g < s->config.group_count; g++) {
        if (!views[g].ours || now_ms < s->groups[g].not_before_ms) {
            continue;
        }
        for (unsigned i = 0; i < s->n_peers; i++) {
            unsigned target = (g + s->groups[g].failures + i) % s->n_peers;
            if (is_fit(s, target, least, now_ms) && caught_up(&views[g], target)) {
                *out = (struct spread_move){.group = g, .target_id = s->peers[target].id};
                return true;
            }
        }
    }
    return false;
}

bool spread_plan(
    const struct spread *s, const struct spread_view *views, uint64_t now_ms, struct spread_move *out)
{
    int self = position_of(s, s->config.self_id);
    CHECK(self >= 0);
    if (s->peers[self].disk_low) {
        return plan_retreat(s, views, FITNESS_FULL, now_ms, out) ||
               plan_retreat(s, views, FITNESS_NO_DATABASE, now_ms, out);
    }
    if (s->peers[self].database == SPREAD_DATABASE_LOST) {
        return plan_retreat(s, views, FITNESS_PROVEN, now_ms, out);
    }
    /* Transfers to a home come first, because they change the loads on which the other transfers are
     * based. */
    return now_ms >= s->next_ms && (plan_home(s, views, now_ms, out) || plan_stand_in(s, views, now_ms, out));
}

void spread_tried(struct spread *s, uint64_t now_ms)
{
    s->next_ms = now_ms + s->config.cooldown_ms;
}

void spread_ended(struct spread *s, uint32_t group, bool succeeded, uint64_t now_ms)
{
    CHECK(group < s->config.group_count);
    s->next_ms = now_ms + s->config.cooldown_ms;
    if (succeeded) {
        s->groups[group].failures = 0;
        s->groups[group].not_before_ms = 0;
        return;
    }
    unsigned doublings = s->groups[group].failures;
    if (doublings < FAILED_DOUBLINGS_MAX) {
        s->groups[group].failures++;
    }
    s->groups[group].not_before_ms = now_ms + ((s->config.cooldown_ms * FAILED_COOLDOWNS) << doublings);
}
