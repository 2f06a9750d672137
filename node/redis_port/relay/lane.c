#include "node/redis_port/relay/lane.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    LANE_RETRY_MS = 10, /* after an answer from a node that does not lead, or not yet */
    LANE_SWEEP_MS = 25,
    /* The back gets this much less time than the leg has. Its TIMEOUT, which says that nothing was done,
     * then arrives before the front must say UNKNOWN. */
    ANSWER_MARGIN_MS = 100,
    BODY_KEEP_BYTES = 64 * 1024,
    /* The SENT legs of one front may take this share of a leader's memory for relayed commands, so that
     * eight other nodes fit; with more nodes, see lane_is_congested. Each takes about LEG_BYTES there,
     * beside its body. */
    WINDOW_SHARE = 8,
    LEG_BYTES = 2560,
};

/* The upper half of all sequence numbers. Users of the client port have the tag 0 or an odd one, so none of
 * them can use a front's session. */
#define FRONT_TAG           (UINT64_C(2) << SESSION_TAG_SHIFT)
#define FRONT_SEQUENCE_LAST (FRONT_TAG + UINT32_MAX - 1)

static const char client_has_gone[] = "-ERR the client has gone\r\n"; /* only the statistics see this reply */

struct redis_lane {
    struct redis_lanes *all;
    uint32_t group;
    struct leg_queue queue;
    uint64_t node_id;       /* the last known leader, which has all SENT and ASKED legs */
    enum relay_state route; /* to the leader; CLOSED also while no leader is known */
    uint64_t retry_ms;      /* nothing is sent before this time */
    bool congested;         /* the UNSENT legs wait only for those that were sent */
    bool doubted;           /* legs were returned, and settle_lane has not run since */

    uint64_t session;       /* 0: none */
    uint64_t opening_id;    /* of the RELAY_OPEN_SESSION that has no answer yet; 0: none */
    uint64_t last_sequence; /* of `session` */
    struct list numbered;   /* the writes of `session` whose outcome the front may still ask for, in order */
    uint64_t results_max;   /* as the leader has last told it; 0: unknown */
};

/* ---- Sending ---- */

static bool lane_has_doubts(const struct redis_lane *lane)
{
    return lane->queue.in_state[REDIS_LEG_DOUBTFUL] + lane->queue.in_state[REDIS_LEG_ASKED] > 0;
}

/* Return the time that the back gets if a leg has @left_ms. */
static uint64_t time_of_back_ms(uint64_t left_ms)
{
    return left_ms - (left_ms / 10 < ANSWER_MARGIN_MS ? left_ms / 10 : ANSWER_MARGIN_MS);
}

/* Return a request of @kind about @p. */
static struct relay_message leg_request(
    const struct redis_lanes *all, const struct redis_leg *p, enum relay_kind kind, uint64_t now_ms)
{
    uint64_t left_ms = p->deadline_ms > now_ms ? p->deadline_ms - now_ms : 0;
    return (struct relay_message){.kind = kind,
        .id = p->id,
        .group = p->group,
        .groups = all->map.groups,
        .timeout_ms = time_of_back_ms(left_ms),
        .client = p->conn->client->id};
}

static void number_leg(struct redis_lane *lane, struct redis_leg *p, struct relay_message *m)
{
    CHECK(lane->session != 0 && lane->last_sequence < FRONT_SEQUENCE_LAST && list_empty(&p->numbered));
    list_push_back(&lane->numbered, &p->numbered);
    m->session = p->session = lane->session;
    m->sequence = p->sequence = ++lane->last_sequence;
    m->first_awaited = list_entry(lane->numbered.next, struct redis_leg, numbered)->sequence;
}

static void send_leg(struct redis_lane *lane, struct redis_leg *p, uint64_t now_ms)
{
    struct redis_lanes *all = lane->all;
    CHECK(lane->route == RELAY_OPEN &&
          !lane_has_doubts(lane)); /* or @p could pass a write that must be repeated */
    bool opens_round = leg_begin_try(&lane->queue, p, ++all->last_id);

    struct relay_message m = leg_request(all, p, RELAY_RUN, now_ms);
    if (opens_round) {
        m.round_bytes = all->context->config.round_bytes;
    }
    m.protocol = p->protocol;
    m.patience_ms = time_of_back_ms(all->context->config.request_timeout_ms);
    m.waited_ms = now_ms > p->added_ms ? now_ms - p->added_ms : 0;
    const struct user *user = redis_user(all->context, p->conn->client);
    if (user != NULL && access_has_users(all->context->config.access)) {
        m.user = bytes_from_text(user->name);
        m.user_is_limited = !user_may(user, RIGHT_READ | RIGHT_WRITE | RIGHT_ALL_KEYS);
    }
    if (p->kind == REDIS_LEG_WRITE) {
        number_leg(lane, p, &m);
    }
    buf_clear(&all->body);
    relay_commands_encode(&p->commands, &all->body);
    m.body = buf_bytes(&all->body);
    redis_announce_work(all->context, m.body.len);
    if (!leg_is_long(p)) { /* waits for a paused flush must not close the window */
        leg_take_window(&lane->queue, p, LEG_BYTES + m.body.len);
    }
    all->send(all->data, lane->node_id, &m);
    if (all->body.cap > BODY_KEEP_BYTES) {
        buf_deinit(&all->body);
    }
}

static void ask_about_leg(struct redis_lane *lane, struct redis_leg *p)
{
    struct relay_message m = leg_request(lane->all, p, RELAY_QUESTION, lane->all->context->now_ms);
    m.session = p->session;
    m.sequence = p->sequence;
    m.first_awaited = FRONT_TAG + 1;
    leg_move(&lane->queue, p, REDIS_LEG_ASKED);
    lane->all->send(lane->all->data, lane->node_id, &m);
}

/* ---- The session ---- */

static void drop_lane_session(struct redis_lane *lane)
{
    lane->session = 0;
    while (!list_empty(&lane->numbered)) {
        list_pop_front(&lane->numbered);
    }
}

/* The group keeps the results of all writes after the oldest unanswered one. Has a slow write made them take
 * a quarter of the memory for results? When that is full, the slow write would expire. */
static bool lane_session_is_clogged(const struct redis_lane *lane)
{
    if (list_empty(&lane->numbered)) {
        return false;
    }
    uint64_t kept =
        lane->last_sequence - list_entry(lane->numbered.next, struct redis_leg, numbered)->sequence;
    return lane->results_max != 0 && kept > lane->queue.in_state[REDIS_LEG_SENT] + lane->results_max;
}

/* Return whether the lane can number a write. */
static bool lane_has_session(struct redis_lane *lane)
{
    if (lane_session_is_clogged(lane) || lane->last_sequence == FRONT_SEQUENCE_LAST) {
        drop_lane_session(lane);
    }
    return lane->session != 0;
}

static void open_lane_session(struct redis_lane *lane, const struct redis_leg *first_write)
{
    if (lane->opening_id == 0) {
        struct relay_message m =
            leg_request(lane->all, first_write, RELAY_OPEN_SESSION, lane->all->context->now_ms);
        m.id = lane->opening_id = ++lane->all->last_id;
        lane->all->send(lane->all->data, lane->node_id, &m);
    }
}

static void on_session_answer(struct redis_lane *lane, const struct relay_message *answer)
{
    lane->opening_id = 0;
    lane->queue.due = true;
    if (answer->kind != RELAY_DONE || (answer->session == 0 && answer->body.len == 0)) {
        lane->retry_ms = lane->all->context->now_ms + LANE_RETRY_MS;
    } else if (answer->session != 0) {
        lane->session = answer->session;
        lane->last_sequence = FRONT_TAG;
    } else { /* the leader refuses all writes, for example with a full disk: let the reads go on */
        list_for_each (it, next, &lane->queue.legs) {
            struct redis_leg *p = list_entry(it, struct redis_leg, link);
            if (p->kind == REDIS_LEG_WRITE && p->state == REDIS_LEG_UNSENT) {
                leg_finish(&lane->queue, p, answer);
            }
        }
    }
}

/* ---- Changes of the leader ---- */

/* Stop counting on the answers that the lane waits for. One that arrives all the same is still used. */
static void doubt_lane(struct redis_lane *lane)
{
    lane->opening_id = 0;
    if (lane->queue.in_state[REDIS_LEG_SENT] + lane->queue.in_state[REDIS_LEG_ASKED] == 0) {
        return;
    }
    list_for_each (it, next, &lane->queue.legs) {
        struct redis_leg *p = list_entry(it, struct redis_leg, link);
        if (p->state == REDIS_LEG_SENT && p->kind != REDIS_LEG_WRITE) {
            leg_return(&lane->queue, p);
        } else if (p->state != REDIS_LEG_UNSENT) {
            leg_move(&lane->queue, p, REDIS_LEG_DOUBTFUL);
        }
    }
    lane->queue.due = lane->doubted = true;
}

static bool lanes_have_ended(const struct redis_lanes *all)
{
    return all->end_ms != 0 && all->end_ms <= all->context->now_ms;
}

static void follow_leader(struct redis_lane *lane)
{
    const struct redis_port_config *config = &lane->all->context->config;
    uint64_t leader = config->ops->leader_id(config->data, lane->group);
    if (leader == 0 || lanes_have_ended(lane->all)) {
        lane->route = RELAY_CLOSED; /* the old leader may still answer */
        return;
    }
    if (leader != lane->node_id) {
        doubt_lane(lane);
        lane->node_id = leader;
        lane->retry_ms = 0;
    }
    lane->route = leader == config->node_id ? RELAY_OPEN : config->ops->relay_state(config->data, leader);
}

/* Must further legs wait here, where their memory makes the server stop reading? They must while the leaders
 * have their share of this front's legs, and while frames pile up on the connection, where they would
 * outlive their legs. */
static bool lane_is_congested(const struct redis_lane *lane)
{
    const struct redis_port_config *config = &lane->all->context->config;
    if (lane->all->totals.window_bytes > config->client_bytes / WINDOW_SHARE) {
        return true;
    }
    /* A leader must have room for the lanes of all nodes, in each of the groups that it leads. */
    unsigned nodes = lane->all->context->n_nodes, groups = lane->all->map.groups;
    if (nodes > WINDOW_SHARE + 1 &&
        lane->queue.window_bytes > config->client_bytes / nodes / ((groups + nodes - 1) / nodes)) {
        return true;
    }
    return lane->node_id != config->node_id &&
           config->ops->relay_unsent_bytes(config->data, lane->node_id, RELAY_FRONT) > LIMIT_FRAME_BYTES;
}

/* Has the group of @lane split, and is that the next split for the lanes to follow? */
static bool lane_must_split(const struct redis_lane *lane)
{
    struct slot_map map = lane->all->map;
    return map.groups < lane->all->context->map.groups && slot_origin(map.born, map.groups) == lane->group;
}

static void ask_about_doubtful(struct redis_lane *lane)
{
    for (struct list *it = lane->queue.legs.next; lane->queue.in_state[REDIS_LEG_DOUBTFUL] > 0;
        it = it->next) {
        struct redis_leg *p = list_entry(it, struct redis_leg, link);
        if (p->state == REDIS_LEG_DOUBTFUL) {
            ask_about_leg(lane, p);
        }
    }
}

/* No write is in doubt any more, and nothing has been sent again. */
static void settle_lane(struct redis_lane *lane)
{
    CHECK(!lane_has_doubts(lane));
    lane->doubted = false;
    leg_queue_settle(&lane->queue);
}

/* Is @p too large for the leader? A node of an older release would close the connection. */
static inline bool leg_exceeds_leader(const struct redis_lane *lane, const struct redis_leg *p)
{
    enum { OLD_FRAME_BYTES = 12 * 1024 * 1024 }; /* leaves room for the watched keys */
    const struct redis_port_config *config = &lane->all->context->config;
    size_t bytes = redis_queued_bytes(&p->commands.command);
    for (const struct redis_queued *q = p->commands.queue; q != NULL; q = q->next) {
        bytes += redis_queued_bytes(q);
    }
    return bytes > OLD_FRAME_BYTES &&
           !config->ops->can_run_level(config->data, lane->node_id, LEVEL_LARGE_WRITES);
}

static void send_unsent(struct redis_lane *lane)
{
    list_for_each (it, next, &lane->queue.legs) {
        struct redis_leg *p = list_entry(it, struct redis_leg, link);
        if (p->state != REDIS_LEG_UNSENT) {
            continue;
        }
        if (lane->route == RELAY_UNSUPPORTED) {
            leg_fail(&lane->queue, p,
                "-CLUSTERDOWN the leader runs an older release, which cannot serve the plain port: finish "
                "the upgrade; nothing was done\r\n");
        } else if (p->overtaken) {
            leg_fail(&lane->queue, p,
                "-TRYAGAIN the leader was lost, and a later command of this connection has used the key "
                "already; nothing was done\r\n");
        } else if (p->conn->closed &&
                   (p->conn->client->has_given_up || (p->kind == REDIS_LEG_READ && p->flow->released > 0))) {
            leg_fail(&lane->queue, p, client_has_gone);
        } else if (leg_must_park(&lane->queue, p)) {
            leg_stop_flow(&lane->queue, p);
        } else if (lane_is_congested(lane)) {
            lane->congested = true;
            return;
        } else if (leg_exceeds_leader(lane, p)) {
            leg_fail(&lane->queue, p,
                "-TOOBIG the leader runs an older release, which takes at most 4 MiB of commands: finish the "
                "upgrade; nothing was done\r\n");
        } else if (p->kind == REDIS_LEG_WRITE && !lane_has_session(lane)) {
            open_lane_session(lane, p);
            return;
        } else {
            send_leg(lane, p, lane->all->context->now_ms);
        }
    }
}

static void advance_lane(struct redis_lane *lane)
{
    follow_leader(lane);
    lane->congested = false;
    if (lane->doubted && !lane_has_doubts(lane)) {
        settle_lane(lane);
    }
    if (lane->route != RELAY_CLOSED && lane->retry_ms <= lane->all->context->now_ms) {
        if (lane->route == RELAY_OPEN) {
            ask_about_doubtful(lane);
        }
        if (!lane_has_doubts(lane) && !lane_must_split(lane) && lane->queue.in_state[REDIS_LEG_UNSENT] > 0) {
            send_unsent(lane);
        }
    }
    lane->queue.due = false;
}

/* ---- Splits ---- */

/* Return whether all legs of @lane are UNSENT. Long legs may run twice, so their answers are not
 * awaited. */
static bool drain_lane(struct redis_lane *lane)
{
    list_for_each (it, next, &lane->queue.legs) {
        struct redis_leg *p = list_entry(it, struct redis_leg, link);
        if (p->state == REDIS_LEG_SENT && leg_is_long(p)) {
            leg_return(&lane->queue, p);
        } else if (p->state != REDIS_LEG_UNSENT) {
            return false;
        }
    }
    settle_lane(lane);
    return true;
}

static void reroute_legs(struct redis_lane *lane)
{
    /* A write that may have run must never go to another group, which could not know of it. */
    CHECK(lane->queue.in_state[REDIS_LEG_SENT] == 0 && !lane_has_doubts(lane));
    leg_queue_unpark(&lane->queue, UNPARK_ALL);
    struct list legs;
    list_init(&legs);
    list_for_each (it, next, &lane->queue.legs) {
        leg_unlink(&lane->queue, list_entry(it, struct redis_leg, link));
        list_push_back(&legs, it);
    }
    lane->retry_ms = 0;
    while (!list_empty(&legs)) {
        struct redis_leg *p = list_entry(list_pop_front(&legs), struct redis_leg, link);
        p->reroute(p);
    }
}

static void lanes_follow_splits(struct redis_lanes *all)
{
    while (all->map.groups < all->context->map.groups) {
        struct redis_lane *origin = &all->lanes[slot_origin(all->map.born, all->map.groups)];
        if (!drain_lane(origin)) {
            return;
        }
        all->map.groups++;
        reroute_legs(origin);
    }
}

/* ---- Events ---- */

void redis_lanes_add_again(struct redis_lanes *all, struct redis_leg *p)
{
    CHECK(p->group < all->map.groups);
    leg_link(&all->lanes[p->group].queue, p);
    all->lanes[p->group].queue.due = true;
}

void redis_lanes_add(struct redis_lanes *all, struct redis_leg *p, uint64_t now_ms)
{
    CHECK(p->group < all->map.groups);
    struct redis_lane *lane = &all->lanes[p->group];
    if (list_empty(&lane->queue.legs)) {
        follow_leader(lane); /* the turns skip an empty lane */
    }
    bool goes_at_once = lane->route == RELAY_OPEN && lane->queue.in_state[REDIS_LEG_UNSENT] == 0 &&
                        !lane->doubted && !lane_has_doubts(lane) && !lane_must_split(lane) &&
                        !lane_is_congested(lane) && (p->kind != REDIS_LEG_WRITE || lane_has_session(lane));
    p->added_ms = now_ms;
    leg_link(&lane->queue, p);
    if (goes_at_once && p->state == REDIS_LEG_UNSENT && !leg_must_park(&lane->queue, p) &&
        !leg_exceeds_leader(lane, p)) {
        send_leg(lane, p, now_ms);
    } else {
        lane->queue.due = true;
    }
}

/* The leader has refused the UNSENT @p, because other sessions have displaced its own. That can repeat for
 * ever, as the time of each try is renewed while the leader serves others. */
static void limit_lost_sessions(struct redis_lane *lane, struct redis_leg *p)
{
    const struct redis_context *context = lane->all->context;
    if (p->session_lost_ms == 0) {
        p->session_lost_ms = context->now_ms;
    } else if (p->session_lost_ms + context->config.request_timeout_ms <= context->now_ms) {
        leg_fail(&lane->queue, p,
            "-TRYAGAIN the leader keeps too few sessions: raise limits.sessions and limits.session_bytes; "
            "nothing was done\r\n");
    }
}

static void on_leg_answer(
    struct redis_lane *lane, struct redis_leg *p, uint64_t node_id, const struct relay_message *answer)
{
    if (answer->kind == RELAY_RENEWED) {
        if (p->state == REDIS_LEG_SENT) {
            lane->queue.served_ms = lane->all->context->now_ms;
            leg_renew(&lane->queue, p, lane->queue.served_ms);
        }
        return;
    }
    if (answer->kind == RELAY_DONE && answer->decided && answer->status == STATUS_OK) {
        lane->queue.served_ms = lane->all->context->now_ms;
    }
    if (answer->status == STATUS_SESSION_EXPIRED && p->session == lane->session) {
        drop_lane_session(lane);
    }
    if (answer->results_max != 0) {
        lane->results_max = answer->results_max;
    }
    if (answer->kind == RELAY_DONE && answer->body.len > 0) {
        bool wrote = answer->wrote != 0;
        /* Once the lane is in doubt, an earlier write may have been refused. What @p has read without that
         * write must not count: see settle_lane. */
        if (wrote || p->state == REDIS_LEG_SENT || !leg_must_follow(p)) {
            /* A read does not fail a lost script on other keys, unless the scripts hide their keys. */
            leg_mark_overtaken(p, wrote || answer->adds_keys != 0);
            p->flow->answered++;
            leg_finish(&lane->queue, p, answer);
        } else if (lane->doubted) {
            leg_hold_answer(p, answer);
        }
        return;
    }
    if (answer->kind == RELAY_NOT_RUN && answer->groups != 0 && answer->refused_by_split != 0) {
        /* The group has split before it began @p, and refuses the legs behind @p, too. Those before @p will
         * be answered. Until the split, the group itself has kept later legs off the keys of @p, also
         * scripts. */
        if (p->state == REDIS_LEG_SENT) {
            p->overtaken = false;
        }
        leg_return(&lane->queue, p);
        lane->retry_ms = lane->all->context->now_ms + LANE_RETRY_MS;
        return;
    }
    if (answer->kind == RELAY_NOT_RUN && answer->deferred != 0 && p->state == REDIS_LEG_SENT &&
        !leg_is_long(p)) {
        leg_defer(&lane->queue, p);
        return;
    }
    /* "Not run" is what a question is asked for. Any other answer that is not done means that the leader is
     * not what the lane took it for, and the legs behind @p must not run before @p. */
    bool unexpected =
        p->state == REDIS_LEG_SENT || (p->state == REDIS_LEG_ASKED && answer->kind != RELAY_NOT_RUN);
    if (unexpected && node_id == lane->node_id) {
        doubt_lane(lane);
        lane->retry_ms = lane->all->context->now_ms + LANE_RETRY_MS;
    }
    if (answer->kind == RELAY_NOT_RUN) {
        leg_return(&lane->queue, p);
    }
    if (answer->kind == RELAY_NOT_RUN && answer->status == STATUS_SESSION_EXPIRED) {
        limit_lost_sessions(lane, p);
    }
}

void redis_lanes_on_answer(struct redis_lanes *all, uint64_t node_id, const struct relay_message *answer)
{
    struct hash_link *link = hash_table_first(&all->totals.by_id, answer->id);
    if (link != NULL) {
        struct redis_leg *p = list_entry(link, struct redis_leg, in_table);
        on_leg_answer(&all->lanes[p->group], p, node_id, answer);
        return;
    }
    for (uint32_t i = 0; answer->id != 0 && i < all->map.groups; i++) {
        if (all->lanes[i].opening_id == answer->id) {
            on_session_answer(&all->lanes[i], answer);
        }
    }
}

void redis_lanes_on_broken(struct redis_lanes *all, uint64_t node_id)
{
    for (uint32_t i = 0; i < all->map.groups; i++) {
        if (all->lanes[i].node_id == node_id) {
            all->lanes[i].route = RELAY_CLOSED;
            doubt_lane(&all->lanes[i]);
        }
    }
}

void redis_lanes_on_abandoned(struct redis_lanes *all, struct redis_conn *c)
{
    const struct relay_message m = {.kind = RELAY_CLIENT_GONE, .client = c->client->id, .is_abandoned = true};
    for (uint32_t group = 0; group < c->flows_n; group++) {
        if (c->flows[group] != NULL && c->flows[group]->sent > 0) {
            all->send(all->data, all->lanes[group].node_id, &m);
        }
    }
}

static void abandon_leg(struct redis_lane *lane, struct redis_leg *p)
{
    if (leg_is_long(p) && p->state == REDIS_LEG_SENT) {
        struct relay_message m = {.kind = RELAY_CLIENT_GONE, .client = p->conn->client->id};
        lane->all->send(lane->all->data, lane->node_id, &m);
    }
    leg_fail(&lane->queue, p, client_has_gone);
}

/* End the legs that are late. If a client has closed without abandoning its short legs, they go on, as a
 * client may close right after a write; but a stopping node does not wait for them. */
static void sweep_lane(struct redis_lane *lane)
{
    const struct redis_context *context = lane->all->context;
    if (lanes_have_ended(lane->all) || context->closing) { /* to be ended below */
        leg_queue_unpark(&lane->queue, lanes_have_ended(lane->all) ? UNPARK_ALL : UNPARK_CLOSED);
    }
    list_for_each (it, next, &lane->queue.legs) {
        struct redis_leg *p = list_entry(it, struct redis_leg, link);
        if (p->state == REDIS_LEG_UNSENT && lane->congested) {
            leg_renew(&lane->queue, p, lane->queue.served_ms);
        }
        if (p->conn->closed && (context->closing || leg_is_long(p))) {
            abandon_leg(lane, p);
        } else if (lanes_have_ended(lane->all) ||
                   (p->deadline_ms <= context->now_ms && !(leg_is_long(p) && p->state == REDIS_LEG_SENT))) {
            leg_fail_late(&lane->queue, p);
        }
    }
}

void redis_lanes_turn(struct redis_lanes *all)
{
    bool sweeps = all->sweep_ms <= all->context->now_ms || lanes_have_ended(all);
    if (sweeps) {
        all->sweep_ms = all->context->now_ms + LANE_SWEEP_MS;
    }
    lanes_follow_splits(all);
    uint32_t groups = all->map.groups;
    all->first_lane = (all->first_lane + 1) % groups;
    for (uint32_t i = 0; all->totals.legs_n > 0 && i < groups; i++) {
        struct redis_lane *lane = &all->lanes[(all->first_lane + i) % groups];
        if (sweeps) {
            sweep_lane(lane);
        }
        leg_queue_begin_rounds(&lane->queue);
        if (!list_empty(&lane->queue.legs)) {
            advance_lane(lane);
        }
    }
}

uint64_t redis_lanes_wake_ms(const struct redis_lanes *all)
{
    uint64_t now_ms = all->context->now_ms, wake_ms = all->totals.legs_n > 0 ? all->sweep_ms : UINT64_MAX;
    for (uint32_t i = 0; all->totals.legs_n > 0 && i < all->map.groups; i++) {
        const struct redis_lane *lane = &all->lanes[i];
        if (lane->queue.round_due) {
            return now_ms;
        }
        if (lane->queue.in_state[REDIS_LEG_UNSENT] + lane->queue.in_state[REDIS_LEG_DOUBTFUL] == 0) {
            continue;
        }
        if (lane->retry_ms > now_ms) {
            wake_ms = lane->retry_ms < wake_ms ? lane->retry_ms : wake_ms;
        } else if (lane->queue.due) {
            return now_ms;
        }
    }
    return wake_ms;
}

void redis_lanes_init(struct redis_lanes *all, struct redis_context *context)
{
    *all = (struct redis_lanes){.context = context,
        .totals.context = context,
        .map = context->map,
        .lanes = xcalloc(LIMIT_GROUPS, sizeof *all->lanes)};
    all->last_id = redis_next_random(context) >> 24; /* so that no answer to an earlier process fits */
    for (uint32_t i = 0; i < LIMIT_GROUPS; i++) {
        all->lanes[i] = (struct redis_lane){.all = all, .group = i};
        leg_queue_init(&all->lanes[i].queue, &all->totals);
        list_init(&all->lanes[i].numbered);
    }
}

void redis_lanes_deinit(struct redis_lanes *all)
{
    CHECK(all->totals.legs_n == 0);
    hash_table_deinit(&all->totals.by_id);
    buf_deinit(&all->body);
    free(all->lanes);
}
