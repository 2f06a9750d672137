#include "node/redis_port/relay/front.h"

#include <string.h>

#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/keyed.h"

/* ---- Keys of several slots ---- */

/* Return the index of a key of @leg that is not in the slot of the first key, or 0 if there is none. */
static uint32_t find_other_slot(const struct redis_leg *leg)
{
    if (leg->n_keys < 2) {
        return 0;
    }
    uint16_t slot = slot_of(leg->keys[0].key);
    for (uint32_t i = 1; i < leg->n_keys; i++) {
        if (slot_of(leg->keys[i].key) != slot) {
            return i;
        }
    }
    return 0;
}

/* A command with an id stays whole: after a split of a group, its repeat would be cut in another way. */
static bool may_cut_command(const struct redis_dispatch *d)
{
    return !d->has_id && relay_splits_keys(d->command);
}

void redis_relay_note_cross_slot(const struct redis_relay *relay)
{
    redis_meter_note_cross_slot(relay->d.meter, relay->d.conn->client, redis_dispatch_ms(&relay->d));
}

/* ---- A command as one leg ---- */

static void reroute_whole_leg(struct redis_leg *leg);

/* Send the composed reply, which frees @relay. */
static void finish_relay(struct redis_relay *relay, const struct relay_message *answer)
{
    const struct redis_dispatch d = relay->d;
    struct redis_conn *c = d.conn;
    if (relay->runs_alone) {
        c->run_alone--;
    }
    bool walked = relay->runs_alone && relay->leg.kind != REDIS_LEG_READ && relay->leg.n_keys == 0;
    if (walked || (d.request->reply.len > 0 && d.request->reply.data[0] != '-')) {
        c->served_ms = d.context->now_ms;
    }
    if (relay->awaited) {
        c->relays--;
    }
    redis_conn_resume(c);
    const struct latency_waits waits = {answer->disk_us, answer->quorum_us, answer->database_us};
    struct redis_answered answered = {.request = d.request,
        .command = d.command,
        .client = c->client,
        .waits = &waits,
        .decided = answer->decided,
        .status = (enum status)answer->status,
        .too_big = answer->too_big,
        .keyed = d.command->run != NULL || (relay->leg.n_keys > 0 && strncmp(d.command->name, "wb.", 3) != 0),
        .key = relay->leg.n_keys > 0 ? &relay->leg.keys[0].key : NULL};
    redis_meter_count(d.meter, &answered);
    if (relay->end != NULL) {
        relay->end(relay, answer);
    }
    redis_send_reply(d.request, d.silent);
    redis_conn_unref(c);
}

static void whole_leg_done(struct redis_leg *leg, const struct relay_message *answer)
{
    struct redis_relay *relay = list_entry(leg, struct redis_relay, leg);
    buf_append(&relay->d.request->reply, answer->body.data, answer->body.len);
    if (answer->cross_slot != 0) {
        redis_relay_note_cross_slot(relay);
    }
    finish_relay(relay, answer);
}

static void init_relay(struct redis_relay *relay, struct redis_front *front, const struct redis_dispatch *d)
{
    const struct redis_client *client = d->conn->client;
    *relay = (struct redis_relay){.d = *d, .front = front, .awaited = true};
    relay->leg = (struct redis_leg){.conn = d->conn,
        .request = d->request,
        .kind = redis_command_may_write(d->command) ? REDIS_LEG_WRITE : REDIS_LEG_READ,
        .commands.command = {.args = d->request->args,
            .n = d->request->n,
            .database = client->database,
            .has_id = d->has_id},
        .protocol = client->protocol,
        .has_script = d->command->script != REDIS_NO_SCRIPT,
        .deadline_ms = redis_deadline_ms(d),
        .done = whole_leg_done,
        .reroute = reroute_whole_leg};
}

static void count_relay(struct redis_relay *relay)
{
    struct redis_conn *c = relay->d.conn;
    enum redis_leg_kind kind = relay->leg.kind;
    relay->d.request->read_only = kind == REDIS_LEG_READ || kind == REDIS_LEG_LONG_READ;
    c->refs++;
    if (relay->runs_alone) {
        c->run_alone++;
    }
    if (relay->awaited) {
        c->relays++;
    }
}

struct redis_relay *redis_relay_create(struct redis_front *front, const struct redis_dispatch *d,
    uint32_t group, const struct redis_key_use *keys, uint32_t n)
{
    struct redis_relay *relay = arena_alloc(&d->request->arena, sizeof *relay);
    init_relay(relay, front, d);
    relay->leg.group = group;
    relay->leg.keys = keys;
    relay->leg.n_keys = n;
    return relay;
}

void redis_relay_start(struct redis_relay *relay)
{
    const struct redis_dispatch *d = &relay->d;
    if (relay->leg.n_keys > 1 && redis_any_keys_fit(d->context, d->conn->client) && !may_cut_command(d) &&
        find_other_slot(&relay->leg) != 0) {
        redis_relay_note_cross_slot(relay);
    }
    count_relay(relay);
    redis_lanes_add(&relay->front->lanes, &relay->leg, redis_dispatch_ms(&relay->d));
}

/* ---- A command in pieces ---- */

struct split_relay {
    struct redis_relay relay; /* its `leg` is only the pattern for those of the pieces */
    struct relay_split split;
    /* NULL: the pieces make up the command. Otherwise they stand for this leg, whose group has split. */
    struct redis_leg *replaced;
    uint32_t groups;            /* by which the pieces were made */
    uint32_t started, answered; /* pieces */
    size_t bytes;               /* its share of redis_front.piece_bytes */
    struct relay_message summary;
};

struct piece_leg {
    struct redis_leg leg;
    struct split_relay *whole;
    struct relay_piece *piece;
};

static void piece_done(struct redis_leg *leg, const struct relay_message *answer);
static void reroute_piece(struct redis_leg *leg);

static void find_piece_keys(struct piece_leg *p, const struct redis_dispatch *d)
{
    uint32_t step = (uint32_t)d->command->key_step, n = (p->piece->n - 1) / step;
    struct redis_key_use *keys = arena_alloc(&d->request->arena, n * sizeof *keys);
    for (uint32_t i = 0; i < n; i++) {
        keys[i] = (struct redis_key_use){.key = p->piece->args[1 + i * step]};
    }
    p->leg.keys = keys;
    p->leg.n_keys = redis_merge_keys(keys, n);
}

static void start_next_piece(struct split_relay *s)
{
    const struct redis_dispatch *d = &s->relay.d;
    struct piece_leg *p = arena_alloc(&d->request->arena, sizeof *p);
    *p = (struct piece_leg){.leg = s->relay.leg, .whole = s, .piece = &s->split.pieces[s->started++]};
    p->leg.group = p->piece->group;
    p->leg.commands.command.args = p->piece->args;
    p->leg.commands.command.n = p->piece->n;
    p->leg.done = piece_done;
    p->leg.reroute = reroute_piece;
    if (s->split.in_turn) {
        p->leg.deadline_ms = redis_dispatch_ms(d) + d->context->config.request_timeout_ms;
    }
    if (s->split.n_keys > 0) {
        find_piece_keys(p, d);
    }
    struct redis_lanes *lanes = &s->relay.front->lanes;
    if (s->replaced != NULL) {
        redis_lanes_add_again(lanes, &p->leg);
    } else if (s->groups != lanes->map.groups) {
        p->leg.reroute(&p->leg);
    } else {
        redis_lanes_add(lanes, &p->leg, redis_dispatch_ms(d));
    }
}

static void finish_split_relay(struct split_relay *s)
{
    struct buf merged = {0};
    struct resp_writer w = {
        .out = s->replaced != NULL ? &merged : &s->relay.d.request->reply, .protocol = s->relay.leg.protocol};
    relay_merge(&s->split, redis_next_random(s->relay.d.context), &w);
    for (uint32_t i = 0; i < s->split.n; i++) {
        buf_deinit(&s->split.pieces[i].reply);
    }
    s->relay.front->piece_bytes -= s->bytes;
    if (s->replaced == NULL) {
        finish_relay(&s->relay, &s->summary);
        return;
    }
    struct relay_message answer = s->summary;
    answer.body =
        merged.failed ? bytes_from_text("-OOM the reply does not fit into memory\r\n") : buf_bytes(&merged);
    s->replaced->done(s->replaced, &answer); /* may free @s */
    buf_deinit(&merged);
}

/* Keep the reply of a piece until the other pieces have theirs, or an error if there is no room for it. */
static void keep_piece_reply(struct piece_leg *p, struct bytes reply)
{
    enum { SMALL_BYTES = 4096 }; /* always kept, like all replies of writes */
    struct split_relay *s = p->whole;
    struct redis_front *front = s->relay.front;
    if (reply.len > SMALL_BYTES && s->bytes + reply.len > REDIS_REPLY_BYTES_MAX) {
        reply = bytes_from_text(
            "-ERR the reply would be too long (more than 32 MiB): ask for fewer keys at once\r\n");
    } else if (reply.len > SMALL_BYTES && front->piece_bytes > s->relay.d.context->config.client_bytes) {
        reply = bytes_from_text("-OOM command not allowed: the replies that wait take too much memory\r\n");
    }
    buf_append(&p->piece->reply, reply.data, reply.len);
    s->bytes += reply.len;
    front->piece_bytes += reply.len;
}

static void piece_done(struct redis_leg *leg, const struct relay_message *answer)
{
    struct piece_leg *p = list_entry(leg, struct piece_leg, leg);
    struct split_relay *s = p->whole;
    keep_piece_reply(p, answer->body);
    s->answered++;
    /* The last piece is the slowest, so its waits stand for the command. An error is counted by its text. */
    s->summary = (struct relay_message){.decided = false,
        .disk_us = answer->disk_us,
        .quorum_us = answer->quorum_us,
        .database_us = answer->database_us};
    if (s->started < s->split.n && p->piece->reply.data[0] != '-') {
        start_next_piece(s);
    } else if (s->answered == s->started) {
        finish_split_relay(s);
    }
}

static struct split_relay *create_split_relay(
    struct redis_front *front, const struct redis_dispatch *d, const struct relay_split *split)
{
    struct split_relay *s = arena_alloc(&d->request->arena, sizeof *s);
    *s = (struct split_relay){.split = *split, .groups = front->lanes.map.groups};
    init_relay(&s->relay, front, d);
    s->relay.runs_alone = split->in_turn;
    return s;
}

static void start_split_relay(struct split_relay *s)
{
    count_relay(&s->relay);
    do {
        start_next_piece(s);
    } while (!s->split.in_turn && s->started < s->split.n);
}

/* ---- After a split of a group ---- */

static void replace_leg(
    const struct redis_relay *relay, struct redis_leg *leg, const struct relay_split *split)
{
    struct split_relay *s = arena_alloc(&relay->d.request->arena, sizeof *s);
    *s = (struct split_relay){
        .relay = {.d = relay->d, .front = relay->front, .leg = *leg}, .split = *split, .replaced = leg};
    while (s->started < s->split.n) {
        start_next_piece(s);
    }
}

/* End @leg, which has left its lane, with @error. */
static void refuse_leg(struct redis_leg *leg, const char *error)
{
    struct buf reply = {0};
    resp_error(&(struct resp_writer){.out = &reply, .protocol = leg->protocol}, error);
    leg->done(leg, &(struct relay_message){.decided = false, .body = buf_bytes(&reply)});
    buf_deinit(&reply);
}

/* @leg, of the command of @relay, has keys. */
static void reroute_by_keys(const struct redis_relay *relay, struct redis_leg *leg)
{
    const struct redis_dispatch *d = &relay->d;
    struct redis_lanes *lanes = &relay->front->lanes;
    uint16_t slot = slot_of(leg->keys[0].key);
    uint32_t other = find_other_slot(leg);
    if (other == 0) {
        leg->group = slot_map_group(lanes->map, slot);
        redis_lanes_add_again(lanes, leg);
        return;
    }
    if (!may_cut_command(d)) {
        refuse_leg(leg, redis_slots_error(d, slot, slot_of(leg->keys[other].key)));
        return;
    }
    const struct redis_queued *command = &leg->commands.command;
    struct relay_split split;
    const char *error =
        relay_split_keys(d->command, command->args, command->n, lanes->map, &d->request->arena, &split);
    if (error != NULL) {
        refuse_leg(leg, error);
    } else {
        replace_leg(relay, leg, &split);
    }
}

static void reroute_whole_leg(struct redis_leg *leg)
{
    struct redis_relay *relay = list_entry(leg, struct redis_relay, leg);
    if (leg->n_keys > 0) {
        reroute_by_keys(relay, leg);
    } else {
        redis_lanes_add_again(&relay->front->lanes, leg); /* a SCAN comes to the new group later */
    }
}

static void reroute_piece(struct redis_leg *leg)
{
    const struct redis_relay *relay = &list_entry(leg, struct piece_leg, leg)->whole->relay;
    if (leg->n_keys > 0) {
        reroute_by_keys(relay, leg);
        return;
    }
    /* A command for all groups needs a piece for the new one, too. */
    struct resp_request *request = relay->d.request;
    struct relay_split split;
    relay_split_groups(relay->d.command, request->args, request->n, 2, &request->arena, &split);
    split.pieces[0].group = leg->group;
    split.pieces[1].group = relay->front->lanes.map.groups - 1;
    replace_leg(relay, leg, &split);
}

/* ---- The kinds of commands ---- */

static void relay_by_keys(struct redis_front *front, struct redis_dispatch *d)
{
    struct resp_request *request = d->request;
    struct relay_split split;
    const char *error =
        relay_split_keys(d->command, request->args, request->n, front->lanes.map, &request->arena, &split);
    if (error != NULL) {
        redis_reject_command(d, error);
    } else {
        start_split_relay(create_split_relay(front, d, &split));
    }
}

/* Create a relay for the group of the command's keys; a script without keys goes to group 0. Returns NULL
 * after rejecting the command. */
static struct redis_relay *create_keyed_relay(struct redis_front *front, struct redis_dispatch *d)
{
    uint32_t n = redis_command_keys(d->command, d->request->args, d->request->n, NULL, 0);
    if (n == 0) {
        return redis_relay_create(front, d, 0, NULL, 0);
    }
    struct redis_key_use *keys =
        arena_alloc(&d->request->arena, (n < REDIS_FEW_KEYS ? n : REDIS_FEW_KEYS) * sizeof *keys);
    uint16_t slot = 0;
    n = redis_find_key_uses(d, &keys, &slot);
    if (n == 0) {
        return NULL;
    }
    return redis_relay_create(front, d, slot_map_group(front->lanes.map, slot), keys, n);
}

void redis_relay_keyed(struct redis_front *front, struct redis_dispatch *d)
{
    bool may_split = d->context->map.groups > 1 || d->command->run == redis_del;
    if (d->request->n > 2 && may_split && may_cut_command(d)) {
        relay_by_keys(front, d);
        return;
    }
    struct redis_relay *relay = create_keyed_relay(front, d);
    if (relay != NULL) {
        redis_relay_start(relay);
    }
}

void redis_relay_forget(struct redis_front *front, struct redis_dispatch *d)
{
    struct redis_relay *relay = create_keyed_relay(front, d);
    if (relay != NULL) {
        relay->runs_alone = true; /* otherwise a later read could still find the copy */
        redis_relay_start(relay);
    }
}

void redis_relay_flush_wait(struct redis_front *front, struct redis_dispatch *d)
{
    struct redis_relay *relay = create_keyed_relay(front, d);
    if (relay != NULL) {
        relay->leg.kind = REDIS_LEG_LONG_READ;
        relay->awaited = false;
        redis_relay_start(relay);
    }
}

void redis_relay_scan(struct redis_front *front, struct redis_dispatch *d, uint32_t group)
{
    struct redis_relay *relay = redis_relay_create(front, d, group, NULL, 0);
    relay->leg.kind = REDIS_LEG_LONG_READ;
    relay->runs_alone = true;
    redis_relay_start(relay);
}

void redis_relay_to_all(struct redis_front *front, struct redis_dispatch *d)
{
    struct resp_request *request = d->request;
    struct relay_split split;
    relay_split_groups(
        d->command, request->args, request->n, front->lanes.map.groups, &request->arena, &split);
    struct split_relay *s = create_split_relay(front, d, &split);
    s->relay.runs_alone = true;
    if (split.writes) {
        s->relay.leg.kind = REDIS_LEG_CLEAR;
    } else if (d->command->local == redis_local_keys) {
        s->relay.leg.kind = REDIS_LEG_LONG_READ;
    }
    start_split_relay(s);
}
