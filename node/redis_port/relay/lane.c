#include "node/redis_port/relay/lane.h"

#include <stdlib.h>
#include <string.h>

#include "node/redis_port/keyed.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    LANE_RETRY_MS = 10, /* after an answer from a node that does not lead, or not yet */
    LANE_SWEEP_MS = 25,
    /* The back gets this much less time than the part has. Its TIMEOUT, which says that nothing was done,
     * then arrives before the front must say UNKNOWN. */
    ANSWER_MARGIN_MS = 100,
    BODY_KEEP_BYTES = 64 * 1024,
    /* The SENT parts of one front may take this share of a leader's memory for relayed commands, so that
     * eight other nodes fit; with more nodes, see lane_is_congested. Each takes about PART_BYTES there,
     * beside its body. */
    WINDOW_SHARE = 8,
    PART_BYTES = 2560,
};

/* The upper half of all sequence numbers. Users of the client port have the tag 0 or an odd one, so none of
 * them can use a front's session. */
#define FRONT_TAG           (UINT64_C(2) << SESSION_TAG_SHIFT)
#define FRONT_SEQUENCE_LAST (FRONT_TAG + UINT32_MAX - 1)

static const char client_has_gone[] = "-ERR the client has gone\r\n"; /* only the statistics see this reply */

/* The answer to a part that has written nothing, while an earlier write of its client is in doubt. */
struct held_answer {
    struct relay_message answer;
    uint8_t bytes[]; /* its body and its versions */
};

struct redis_lane {
    struct redis_lanes *all;
    uint32_t group;
    struct list parts;
    struct list parked_flows;                 /* of redis_flow.link */
    uint64_t in_state[REDIS_PART_PARKED + 1]; /* how many parts are in each state */
    uint64_t node_id;                         /* the last known leader, which has all SENT and ASKED parts */
    enum relay_state route;                   /* to the leader; CLOSED also while no leader is known */
    uint64_t retry_ms;                        /* nothing is sent before this time */
    bool due;                                 /* an answer may have allowed the lane to go on */
    bool round_due;     /* all parts of a flow have become PARKED since the last begin_rounds */
    bool congested;     /* the UNSENT parts wait only for those that were sent */
    uint64_t served_ms; /* when the leader last served or renewed a part */
    bool doubted;       /* parts were returned, and settle_lane has not run since */

    uint64_t session;       /* 0: none */
    uint64_t opening_id;    /* of the RELAY_OPEN_SESSION that has no answer yet; 0: none */
    uint64_t last_sequence; /* of `session` */
    struct list numbered;   /* the writes of `session` whose outcome the front may still ask for, in order */
    uint64_t results_max;   /* as the leader has last told it; 0: unknown */
    size_t window_bytes;    /* its share of redis_lanes.window_bytes */
};

/* ---- Parts ---- */

static bool part_is_long(const struct redis_part *p)
{
    return p->kind == REDIS_PART_LONG_READ || p->kind == REDIS_PART_CLEAR;
}

/* The arrows of the drawing in lane.h. An answer can return a part from any state, also late or twice. */
static bool part_may_move(const struct redis_part *p, enum redis_part_state to)
{
    switch (to) {
    case REDIS_PART_UNSENT:
        return true;
    case REDIS_PART_SENT:
        return p->state == REDIS_PART_UNSENT && !p->overtaken;
    case REDIS_PART_DOUBTFUL:
        return p->state != REDIS_PART_UNSENT && p->kind == REDIS_PART_WRITE;
    case REDIS_PART_ASKED:
        return p->state == REDIS_PART_DOUBTFUL && p->session != 0;
    case REDIS_PART_PARKED:
        return p->state == REDIS_PART_UNSENT && !part_is_long(p);
    }
    return false;
}

/* Add @change to the counts that include @p in its present state. */
static void count_part(struct redis_lane *lane, const struct redis_part *p, int change)
{
    lane->in_state[p->state] += (uint64_t)change;
    if (part_is_long(p)) {
        return;
    }
    p->flow->n += (uint32_t)change;
    if (p->state == REDIS_PART_SENT) {
        p->flow->sent += (uint32_t)change;
    } else if (p->state == REDIS_PART_PARKED) {
        p->flow->parked += (uint32_t)change;
    }
    if (p->flow->parked > 0 && p->flow->parked == p->flow->n) {
        lane->round_due = true;
    }
}

static void part_move(struct redis_lane *lane, struct redis_part *p, enum redis_part_state to)
{
    CHECK(part_may_move(p, to) && lane->in_state[p->state] > 0);
    lane->all->window_bytes -= p->window_bytes;
    lane->window_bytes -= p->window_bytes;
    p->window_bytes = 0;
    count_part(lane, p, -1);
    p->state = to;
    count_part(lane, p, 1);
}

static uint64_t part_key_bits(const struct redis_part *p)
{
    uint64_t bits = 0;
    for (uint32_t i = 0; i < p->n_keys && bits != UINT64_MAX; i++) {
        bits |= UINT64_C(1) << (bytes_hash(p->keys[i].key, 0) % 64);
    }
    return bits;
}

static bool parts_share_key(const struct redis_part *a, const struct redis_part *b)
{
    if ((a->key_bits & b->key_bits) == 0) {
        return false;
    }
    const struct redis_part *fewer = a->n_keys < b->n_keys ? a : b, *more = fewer == a ? b : a;
    for (uint32_t i = 0; i < fewer->n_keys; i++) {
        if (bsearch(&fewer->keys[i], more->keys, more->n_keys, sizeof *more->keys, redis_compare_key_uses) !=
            NULL) {
            return true;
        }
    }
    return false;
}

/* @p has run, or may have. Mark the earlier parts of its client that must not run after it.
 * @scripts_share: take a script to share a key with every part. */
static void mark_overtaken(struct redis_part *p, bool scripts_share)
{
    for (struct list *it = p->flow->parts.next; it != &p->flow_link; it = it->next) {
        struct redis_part *earlier = list_entry(it, struct redis_part, flow_link);
        if (earlier->state == REDIS_PART_PARKED && p->state == REDIS_PART_SENT) {
            continue; /* they are of one round, and the back defers all that must follow a deferred command */
        }
        if (parts_share_key(earlier, p) || (scripts_share && (p->has_script || earlier->has_script))) {
            earlier->overtaken = !part_is_long(earlier);
        }
    }
}

/* Has the client of @p an earlier part that would change what @p reads, or could read something newer? */
static bool part_must_follow(const struct redis_part *p)
{
    for (const struct list *it = p->flow->parts.next; it != &p->flow_link; it = it->next) {
        const struct redis_part *earlier = list_entry(it, const struct redis_part, flow_link);
        bool may_share = p->has_script || earlier->has_script || parts_share_key(earlier, p);
        if (earlier->kind == REDIS_PART_WRITE || (may_share && !part_is_long(earlier))) {
            return true;
        }
    }
    return false;
}

/* Ignore all answers about the last try of @p. */
static void forget_try(struct redis_lane *lane, struct redis_part *p)
{
    if (p->id != 0) {
        hash_table_remove(&lane->all->by_id, &p->in_table);
        p->id = 0;
    }
    free(p->held);
    p->held = NULL;
}

static void hold_answer(struct redis_part *p, const struct relay_message *answer)
{
    struct bytes body = answer->body, versions = answer->versions;
    free(p->held);
    p->held = xmalloc(sizeof *p->held + body.len + versions.len);
    p->held->answer = *answer;
    p->held->answer.user = (struct bytes){0};
    p->held->answer.body = bytes_of(memcpy(p->held->bytes, body.data, body.len), body.len);
    if (versions.len > 0) {
        p->held->answer.versions.data = memcpy(p->held->bytes + body.len, versions.data, versions.len);
    }
}

static void unlink_part(struct redis_lane *lane, struct redis_part *p)
{
    forget_try(lane, p);
    list_remove(&p->link);
    list_remove(&p->numbered);
    list_remove(&p->flow_link);
    count_part(lane, p, -1);
    lane->all->window_bytes -= p->window_bytes;
    lane->window_bytes -= p->window_bytes;
    lane->all->parts_n--;
    lane->due = true;
}

static void finish_part(struct redis_lane *lane, struct redis_part *p, const struct relay_message *answer)
{
    unlink_part(lane, p);
    p->done(p, answer);
}

/* @reply is an error with its minus and its line end. */
static void fail_part(struct redis_lane *lane, struct redis_part *p, const char *reply)
{
    finish_part(lane, p, &(struct relay_message){.decided = false, .body = bytes_from_text(reply)});
}

static void fail_late_part(struct redis_lane *lane, struct redis_part *p)
{
    if (p->kind == REDIS_PART_WRITE && p->state != REDIS_PART_UNSENT) {
        mark_overtaken(p, true);
        fail_part(
            lane, p, "-UNKNOWN no leader has confirmed the write in time; it may still be executed\r\n");
    } else if (p->kind == REDIS_PART_CLEAR && p->was_sent) {
        fail_part(lane, p, "-UNKNOWN not all keys were deleted, because no leader has answered in time\r\n");
    } else {
        fail_part(lane, p, "-CLUSTERDOWN no leader has answered in time; nothing was done\r\n");
    }
}

/* Let the time of @p start again at @from_ms, unless it has started later. */
static void renew_part(const struct redis_lane *lane, struct redis_part *p, uint64_t from_ms)
{
    uint64_t deadline_ms = from_ms + lane->all->context->config.request_timeout_ms;
    if (deadline_ms > p->deadline_ms) {
        p->deadline_ms = deadline_ms;
    }
}

/* @p has not run. */
static void return_part(struct redis_lane *lane, struct redis_part *p)
{
    const struct redis_context *context = lane->all->context;
    if (part_is_long(p) && p->state == REDIS_PART_SENT && p->deadline_ms <= context->now_ms) {
        renew_part(lane, p, context->now_ms);
    }
    part_move(lane, p, REDIS_PART_UNSENT);
    list_remove(&p->numbered);
    lane->due = true;
}

/* ---- Rounds ---- */

static bool client_has_room(const struct redis_lane *lane, const struct redis_part *p)
{
    const struct redis_port_config *config = &lane->all->context->config;
    return config->ops->client_has_room(config->data, p->request);
}

static bool part_must_park(const struct redis_lane *lane, const struct redis_part *p)
{
    return !part_is_long(p) && (p->flow->stopped || (p->flow->sent == 0 && !client_has_room(lane, p)));
}

static void park_part(struct redis_lane *lane, struct redis_part *p)
{
    if (p->flow->parked == 0) {
        list_push_back(&lane->parked_flows, &p->flow->link);
    }
    forget_try(lane, p);
    part_move(lane, p, REDIS_PART_PARKED);
    list_remove(&p->link);
}

/* Put the first @n short parts of @flow at the end of the lane, in their order. */
static void release_parts(struct redis_lane *lane, struct redis_flow *flow, uint32_t n)
{
    for (struct list *it = flow->parts.next; it != &flow->parts && n > 0; it = it->next) {
        struct redis_part *p = list_entry(it, struct redis_part, flow_link);
        if (part_is_long(p)) {
            continue;
        }
        if (p->state == REDIS_PART_PARKED) {
            part_move(lane, p, REDIS_PART_UNSENT);
            renew_part(lane, p, flow->blocked_ms > lane->served_ms ? flow->blocked_ms : lane->served_ms);
        }
        list_remove(&p->link);
        list_push_back(&lane->parts, &p->link);
        n--;
    }
    flow->stopped = flow->deferred = false;
    if (flow->parked == 0) {
        list_remove(&flow->link);
    }
}

static const struct redis_part *first_short_part(const struct redis_flow *flow)
{
    const struct list *it = flow->parts.next;
    while (part_is_long(list_entry(it, const struct redis_part, flow_link))) {
        it = it->next;
    }
    return list_entry(it, const struct redis_part, flow_link);
}

static void begin_rounds(struct redis_lane *lane)
{
    list_for_each (it, next, &lane->parked_flows) {
        struct redis_flow *flow = list_entry(it, struct redis_flow, link);
        if (flow->parked < flow->n) {
            continue;
        }
        if (!client_has_room(lane, first_short_part(flow))) {
            flow->blocked_ms = lane->all->context->now_ms;
            continue;
        }
        uint32_t n = flow->deferred ? flow->answered : 2 * flow->released;
        n = n < flow->parked ? n : flow->parked;
        flow->released = n > 0 ? n : 1;
        release_parts(lane, flow, flow->released);
    }
    lane->round_due = false;
}

/* ---- Sending ---- */

static bool lane_has_doubts(const struct redis_lane *lane)
{
    return lane->in_state[REDIS_PART_DOUBTFUL] + lane->in_state[REDIS_PART_ASKED] > 0;
}

/* Return the time that the back gets if a part has @left_ms. */
static uint64_t time_of_back_ms(uint64_t left_ms)
{
    return left_ms - (left_ms / 10 < ANSWER_MARGIN_MS ? left_ms / 10 : ANSWER_MARGIN_MS);
}

/* Return a request of @kind about @p. */
static struct relay_message part_request(
    const struct redis_lanes *all, const struct redis_part *p, enum relay_kind kind, uint64_t now_ms)
{
    uint64_t left_ms = p->deadline_ms > now_ms ? p->deadline_ms - now_ms : 0;
    return (struct relay_message){.kind = kind,
        .id = p->id,
        .group = p->group,
        .groups = all->map.groups,
        .timeout_ms = time_of_back_ms(left_ms),
        .client = p->conn->client->id};
}

static void number_part(struct redis_lane *lane, struct redis_part *p, struct relay_message *m)
{
    CHECK(lane->session != 0 && lane->last_sequence < FRONT_SEQUENCE_LAST && list_empty(&p->numbered));
    list_push_back(&lane->numbered, &p->numbered);
    m->session = p->session = lane->session;
    m->sequence = p->sequence = ++lane->last_sequence;
    m->first_awaited = list_entry(lane->numbered.next, struct redis_part, numbered)->sequence;
}

static void send_part(struct redis_lane *lane, struct redis_part *p, uint64_t now_ms)
{
    struct redis_lanes *all = lane->all;
    CHECK(lane->route == RELAY_OPEN &&
          !lane_has_doubts(lane)); /* or @p could pass a write that must be repeated */
    forget_try(lane, p);
    p->id = ++all->last_id;
    p->was_sent = true;
    hash_table_insert(&all->by_id, &p->in_table, p->id);
    bool opens_round = !part_is_long(p) && p->flow->sent == 0;
    part_move(lane, p, REDIS_PART_SENT);

    struct relay_message m = part_request(all, p, RELAY_RUN, now_ms);
    if (opens_round) {
        m.round_bytes = all->context->config.round_bytes;
        p->flow->answered = 0;
    }
    m.protocol = p->protocol;
    m.patience_ms = time_of_back_ms(all->context->config.request_timeout_ms);
    m.waited_ms = now_ms > p->added_ms ? now_ms - p->added_ms : 0;
    const struct user *user = redis_user(all->context, p->conn->client);
    if (user != NULL && access_has_users(all->context->config.access)) {
        m.user = bytes_from_text(user->name);
        m.user_is_limited = !user_may(user, RIGHT_READ | RIGHT_WRITE | RIGHT_ALL_KEYS);
    }
    if (p->kind == REDIS_PART_WRITE) {
        number_part(lane, p, &m);
    }
    buf_clear(&all->body);
    relay_commands_encode(&p->commands, &all->body);
    m.body = buf_bytes(&all->body);
    redis_announce_work(all->context, m.body.len);
    if (!part_is_long(p)) { /* waits for a paused flush must not close the window */
        p->window_bytes = PART_BYTES + m.body.len;
        all->window_bytes += p->window_bytes;
        lane->window_bytes += p->window_bytes;
    }
    all->send(all->data, lane->node_id, &m);
    if (all->body.cap > BODY_KEEP_BYTES) {
        buf_deinit(&all->body);
    }
}

static void ask_about_part(struct redis_lane *lane, struct redis_part *p)
{
    struct relay_message m = part_request(lane->all, p, RELAY_QUESTION, lane->all->context->now_ms);
    m.session = p->session;
    m.sequence = p->sequence;
    m.first_awaited = FRONT_TAG + 1;
    part_move(lane, p, REDIS_PART_ASKED);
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
        lane->last_sequence - list_entry(lane->numbered.next, struct redis_part, numbered)->sequence;
    return lane->results_max != 0 && kept > lane->in_state[REDIS_PART_SENT] + lane->results_max;
}

/* Return whether the lane can number a write. */
static bool lane_has_session(struct redis_lane *lane)
{
    if (lane_session_is_clogged(lane) || lane->last_sequence == FRONT_SEQUENCE_LAST) {
        drop_lane_session(lane);
    }
    return lane->session != 0;
}

static void open_lane_session(struct redis_lane *lane, const struct redis_part *first_write)
{
    if (lane->opening_id == 0) {
        struct relay_message m =
            part_request(lane->all, first_write, RELAY_OPEN_SESSION, lane->all->context->now_ms);
        m.id = lane->opening_id = ++lane->all->last_id;
        lane->all->send(lane->all->data, lane->node_id, &m);
    }
}

static void on_session_answer(struct redis_lane *lane, const struct relay_message *answer)
{
    lane->opening_id = 0;
    lane->due = true;
    if (answer->kind != RELAY_DONE || (answer->session == 0 && answer->body.len == 0)) {
        lane->retry_ms = lane->all->context->now_ms + LANE_RETRY_MS;
    } else if (answer->session != 0) {
        lane->session = answer->session;
        lane->last_sequence = FRONT_TAG;
    } else { /* the leader refuses all writes, for example with a full disk: let the reads go on */
        list_for_each (it, next, &lane->parts) {
            struct redis_part *p = list_entry(it, struct redis_part, link);
            if (p->kind == REDIS_PART_WRITE && p->state == REDIS_PART_UNSENT) {
                finish_part(lane, p, answer);
            }
        }
    }
}

/* ---- Changes of the leader ---- */

/* Stop counting on the answers that the lane waits for. One that arrives all the same is still used. */
static void doubt_lane(struct redis_lane *lane)
{
    lane->opening_id = 0;
    if (lane->in_state[REDIS_PART_SENT] + lane->in_state[REDIS_PART_ASKED] == 0) {
        return;
    }
    list_for_each (it, next, &lane->parts) {
        struct redis_part *p = list_entry(it, struct redis_part, link);
        if (p->state == REDIS_PART_SENT && p->kind != REDIS_PART_WRITE) {
            return_part(lane, p);
        } else if (p->state != REDIS_PART_UNSENT) {
            part_move(lane, p, REDIS_PART_DOUBTFUL);
        }
    }
    lane->due = lane->doubted = true;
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

/* Must further parts wait here, where their memory makes the server stop reading? They must while the leaders
 * have their share of this front's parts, and while frames pile up on the connection, where they would
 * outlive their parts. */
static bool lane_is_congested(const struct redis_lane *lane)
{
    const struct redis_port_config *config = &lane->all->context->config;
    if (lane->all->window_bytes > config->client_bytes / WINDOW_SHARE) {
        return true;
    }
    /* A leader must have room for the lanes of all nodes, in each of the groups that it leads. */
    unsigned nodes = lane->all->context->n_nodes, groups = lane->all->map.groups;
    if (nodes > WINDOW_SHARE + 1 &&
        lane->window_bytes > config->client_bytes / nodes / ((groups + nodes - 1) / nodes)) {
        return true;
    }
    return lane->node_id != config->node_id &&
           config->ops->relay_unsent_bytes(config->data, lane->node_id, RELAY_FRONT) > LIMIT_FRAME_BYTES;
}

/* Has the group of @lane split, and is that the next split for the lanes to follow? */
static bool lane_must_split(const struct redis_lane *lane)
{
    struct slot_map map = lane->all->map;
    return map.groups < lane->all->context->map.groups && slot_parent(map.born, map.groups) == lane->group;
}

static void ask_about_doubtful(struct redis_lane *lane)
{
    for (struct list *it = lane->parts.next; lane->in_state[REDIS_PART_DOUBTFUL] > 0; it = it->next) {
        struct redis_part *p = list_entry(it, struct redis_part, link);
        if (p->state == REDIS_PART_DOUBTFUL) {
            ask_about_part(lane, p);
        }
    }
}

/* No write is in doubt any more, and nothing has been sent again. What a part has read counts if all earlier
 * writes of its client, and all earlier reads of its keys, have ended. Otherwise it must run again behind
 * them. */
static void settle_lane(struct redis_lane *lane)
{
    CHECK(!lane_has_doubts(lane));
    lane->doubted = false;
    list_for_each (it, next, &lane->parts) {
        struct redis_part *p = list_entry(it, struct redis_part, link);
        if (part_must_follow(p)) {
            forget_try(lane, p);
        } else if (p->held != NULL) {
            struct held_answer *held = p->held;
            p->held = NULL;
            finish_part(lane, p, &held->answer);
            free(held);
        }
    }
}

/* Is @p too large for the leader? A node of an older release would close the connection. */
static bool part_exceeds_leader(const struct redis_lane *lane, const struct redis_part *p)
{
    enum { OLD_FRAME_BYTES = 12 * 1024 * 1024 }; /* leaves room for the watched keys */
    const struct redis_port_config *config = &lane->all->context->config;
    size_t bytes = redis_queued_bytes(&p->commands.command);
    for (const struct redis_queued *q = p->commands.queue; q != NULL; q = q->next) {
        bytes += redis_queued_bytes(q);
    }
    return bytes > OLD_FRAME_BYTES && !config->ops->takes_large_writes(config->data, lane->node_id);
}

static void send_unsent(struct redis_lane *lane)
{
    list_for_each (it, next, &lane->parts) {
        struct redis_part *p = list_entry(it, struct redis_part, link);
        if (p->state != REDIS_PART_UNSENT) {
            continue;
        }
        if (lane->route == RELAY_UNSUPPORTED) {
            fail_part(lane, p,
                "-CLUSTERDOWN the leader runs an older release, which cannot serve the plain port: finish "
                "the upgrade; nothing was done\r\n");
        } else if (p->overtaken) {
            fail_part(lane, p,
                "-TRYAGAIN the leader was lost, and a later command of this connection has used the key "
                "already; nothing was done\r\n");
        } else if (p->conn->closed && p->kind == REDIS_PART_READ && p->flow->released > 0) {
            fail_part(lane, p, client_has_gone);
        } else if (part_must_park(lane, p)) {
            p->flow->stopped = true;
            park_part(lane, p);
        } else if (lane_is_congested(lane)) {
            lane->congested = true;
            return;
        } else if (part_exceeds_leader(lane, p)) {
            fail_part(lane, p,
                "-TOOBIG the leader runs an older release, which takes at most 4 MiB of commands: finish the "
                "upgrade; nothing was done\r\n");
        } else if (p->kind == REDIS_PART_WRITE && !lane_has_session(lane)) {
            open_lane_session(lane, p);
            return;
        } else {
            send_part(lane, p, lane->all->context->now_ms);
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
        if (!lane_has_doubts(lane) && !lane_must_split(lane) && lane->in_state[REDIS_PART_UNSENT] > 0) {
            send_unsent(lane);
        }
    }
    lane->due = false;
}

/* ---- Splits ---- */

/* Return whether all parts of @lane are UNSENT. Long parts may run twice, so their answers are not
 * awaited. */
static bool drain_lane(struct redis_lane *lane)
{
    list_for_each (it, next, &lane->parts) {
        struct redis_part *p = list_entry(it, struct redis_part, link);
        if (p->state == REDIS_PART_SENT && part_is_long(p)) {
            return_part(lane, p);
        } else if (p->state != REDIS_PART_UNSENT) {
            return false;
        }
    }
    settle_lane(lane);
    return true;
}

static void reroute_parts(struct redis_lane *lane)
{
    /* A write that may have run must never go to another group, which could not know of it. */
    CHECK(lane->in_state[REDIS_PART_SENT] == 0 && !lane_has_doubts(lane));
    list_for_each (it, next, &lane->parked_flows) {
        release_parts(lane, list_entry(it, struct redis_flow, link), UINT32_MAX);
    }
    struct list parts;
    list_init(&parts);
    list_for_each (it, next, &lane->parts) {
        unlink_part(lane, list_entry(it, struct redis_part, link));
        list_push_back(&parts, it);
    }
    lane->retry_ms = 0;
    while (!list_empty(&parts)) {
        struct redis_part *p = list_entry(list_pop_front(&parts), struct redis_part, link);
        p->reroute(p);
    }
}

static void lanes_follow_splits(struct redis_lanes *all)
{
    while (all->map.groups < all->context->map.groups) {
        struct redis_lane *parent = &all->lanes[slot_parent(all->map.born, all->map.groups)];
        if (!drain_lane(parent)) {
            return;
        }
        all->map.groups++;
        reroute_parts(parent);
    }
}

/* ---- Events ---- */

static void link_part(struct redis_lane *lane, struct redis_part *p)
{
    CHECK(p->group == lane->group && p->group < lane->all->map.groups);
    p->state = REDIS_PART_UNSENT;
    p->window_bytes = 0;
    p->key_bits = part_key_bits(p);
    list_init(&p->numbered);
    list_push_back(&lane->parts, &p->link);
    p->flow = redis_conn_flow(p->conn, p->group);
    list_push_back(&p->flow->parts, &p->flow_link);
    count_part(lane, p, 1);
    lane->all->parts_n++;
    if (p->flow->parked > 0 && !part_is_long(p)) {
        park_part(lane, p);
    }
}

void redis_lanes_add_again(struct redis_lanes *all, struct redis_part *p)
{
    link_part(&all->lanes[p->group], p);
    all->lanes[p->group].due = true;
}

void redis_lanes_add(struct redis_lanes *all, struct redis_part *p, uint64_t now_ms)
{
    struct redis_lane *lane = &all->lanes[p->group];
    if (list_empty(&lane->parts)) {
        follow_leader(lane); /* the turns skip an empty lane */
    }
    bool goes_at_once = lane->route == RELAY_OPEN && lane->in_state[REDIS_PART_UNSENT] == 0 &&
                        !lane->doubted && !lane_has_doubts(lane) && !lane_must_split(lane) &&
                        !lane_is_congested(lane) && (p->kind != REDIS_PART_WRITE || lane_has_session(lane));
    p->added_ms = now_ms;
    link_part(lane, p);
    if (goes_at_once && p->state == REDIS_PART_UNSENT && !part_must_park(lane, p) &&
        !part_exceeds_leader(lane, p)) {
        send_part(lane, p, now_ms);
    } else {
        lane->due = true;
    }
}

static void on_part_answer(
    struct redis_lane *lane, struct redis_part *p, uint64_t node_id, const struct relay_message *answer)
{
    if (answer->kind == RELAY_RENEWED) {
        if (p->state == REDIS_PART_SENT) {
            lane->served_ms = lane->all->context->now_ms;
            renew_part(lane, p, lane->served_ms);
        }
        return;
    }
    if (answer->kind == RELAY_DONE && answer->decided && answer->status == STATUS_OK) {
        lane->served_ms = lane->all->context->now_ms;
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
        if (wrote || p->state == REDIS_PART_SENT || !part_must_follow(p)) {
            /* A read does not fail a lost script on other keys, unless the scripts hide their keys. */
            mark_overtaken(p, wrote || answer->adds_keys != 0);
            p->flow->answered++;
            finish_part(lane, p, answer);
        } else if (lane->doubted) {
            hold_answer(p, answer);
        }
        return;
    }
    if (answer->kind == RELAY_NOT_RUN && answer->groups != 0 && answer->refused_by_split != 0) {
        /* The group has split before it began @p, and refuses the parts behind @p, too. Those before @p will
         * be answered. Until the split, the group itself has kept later parts off the keys of @p, also
         * scripts. */
        if (p->state == REDIS_PART_SENT) {
            p->overtaken = false;
        }
        return_part(lane, p);
        lane->retry_ms = lane->all->context->now_ms + LANE_RETRY_MS;
        return;
    }
    if (answer->kind == RELAY_NOT_RUN && answer->deferred != 0 && p->state == REDIS_PART_SENT &&
        !part_is_long(p)) {
        p->overtaken = false; /* as above: the group has kept the later parts that have run off its keys */
        p->flow->stopped = p->flow->deferred = true;
        return_part(lane, p);
        park_part(lane, p);
        return;
    }
    /* "Not run" is what a question is asked for. Any other answer that is not done means that the leader is
     * not what the lane took it for, and the parts behind @p must not run before @p. */
    bool unexpected =
        p->state == REDIS_PART_SENT || (p->state == REDIS_PART_ASKED && answer->kind != RELAY_NOT_RUN);
    if (unexpected && node_id == lane->node_id) {
        doubt_lane(lane);
        lane->retry_ms = lane->all->context->now_ms + LANE_RETRY_MS;
    }
    if (answer->kind == RELAY_NOT_RUN) {
        return_part(lane, p);
    }
}

void redis_lanes_on_answer(struct redis_lanes *all, uint64_t node_id, const struct relay_message *answer)
{
    struct hash_link *link = hash_table_first(&all->by_id, answer->id);
    if (link != NULL) {
        struct redis_part *p = list_entry(link, struct redis_part, in_table);
        on_part_answer(&all->lanes[p->group], p, node_id, answer);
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

static void abandon_part(struct redis_lane *lane, struct redis_part *p)
{
    if (part_is_long(p) && p->state == REDIS_PART_SENT) {
        struct relay_message m = {.kind = RELAY_CLIENT_GONE, .client = p->conn->client->id};
        lane->all->send(lane->all->data, lane->node_id, &m);
    }
    fail_part(lane, p, client_has_gone);
}

/* End the parts that are late. If a client has gone, its short parts go on, as a client may close right after
 * a write; but a stopping node does not wait for them. */
static void sweep_lane(struct redis_lane *lane)
{
    const struct redis_context *context = lane->all->context;
    list_for_each (it, next, &lane->parked_flows) {
        struct redis_flow *flow = list_entry(it, struct redis_flow, link);
        if (lanes_have_ended(lane->all) || (context->closing && first_short_part(flow)->conn->closed)) {
            release_parts(lane, flow, UINT32_MAX); /* to be ended below */
        }
    }
    list_for_each (it, next, &lane->parts) {
        struct redis_part *p = list_entry(it, struct redis_part, link);
        if (p->state == REDIS_PART_UNSENT && lane->congested) {
            renew_part(lane, p, lane->served_ms);
        }
        if (p->conn->closed && (context->closing || part_is_long(p))) {
            abandon_part(lane, p);
        } else if (lanes_have_ended(lane->all) ||
                   (p->deadline_ms <= context->now_ms && !(part_is_long(p) && p->state == REDIS_PART_SENT))) {
            fail_late_part(lane, p);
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
    for (uint32_t i = 0; all->parts_n > 0 && i < groups; i++) {
        struct redis_lane *lane = &all->lanes[(all->first_lane + i) % groups];
        if (sweeps) {
            sweep_lane(lane);
        }
        begin_rounds(lane);
        if (!list_empty(&lane->parts)) {
            advance_lane(lane);
        }
    }
}

uint64_t redis_lanes_wake_ms(const struct redis_lanes *all)
{
    uint64_t now_ms = all->context->now_ms, wake_ms = all->parts_n > 0 ? all->sweep_ms : UINT64_MAX;
    for (uint32_t i = 0; all->parts_n > 0 && i < all->map.groups; i++) {
        const struct redis_lane *lane = &all->lanes[i];
        if (lane->round_due) {
            return now_ms;
        }
        if (lane->in_state[REDIS_PART_UNSENT] + lane->in_state[REDIS_PART_DOUBTFUL] == 0) {
            continue;
        }
        if (lane->retry_ms > now_ms) {
            wake_ms = lane->retry_ms < wake_ms ? lane->retry_ms : wake_ms;
        } else if (lane->due) {
            return now_ms;
        }
    }
    return wake_ms;
}

void redis_lanes_init(struct redis_lanes *all, struct redis_context *context)
{
    *all = (struct redis_lanes){
        .context = context, .map = context->map, .lanes = xcalloc(LIMIT_GROUPS, sizeof *all->lanes)};
    all->last_id = redis_next_random(context) >> 24; /* so that no answer to an earlier process fits */
    for (uint32_t i = 0; i < LIMIT_GROUPS; i++) {
        all->lanes[i] = (struct redis_lane){.all = all, .group = i};
        list_init(&all->lanes[i].parts);
        list_init(&all->lanes[i].parked_flows);
        list_init(&all->lanes[i].numbered);
    }
}

void redis_lanes_deinit(struct redis_lanes *all)
{
    CHECK(all->parts_n == 0);
    hash_table_deinit(&all->by_id);
    buf_deinit(&all->body);
    free(all->lanes);
}
