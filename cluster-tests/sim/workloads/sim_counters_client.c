/* The clients of counters and events. Each has one request at a time, which it gives to a group directly.
 * Native writes have a session, and are repeated until their result is known; transactions are sent once.
 *
 * The checks must know each command in the log, also if its client gets no answer. So commands are noted when
 * their entry is proposed. Requests have no deadline, which would take them out of their entry's list. */
#include "cluster-tests/sim/workloads/sim_merges.h"
#include "node/group/group_private.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/fields.h"

#define AMOUNT_MAX (FOREIGN_VISITS / COUNTER_COMMANDS_MAX)
enum { RETRIES_MAX = 8, FIRST_COUNTER_CONNECTION = 300, COUNTER_CONNECTIONS = 4 };

/* ---- Commands as operations ---- */

/* The fields of a command: names, each followed by its text. */
struct command_pairs {
    struct fake_text amount, mark;
    struct bytes all[4];
    size_t n;
};

static void list_pairs(const struct sim_counters *c, uint32_t number, struct command_pairs *out)
{
    const struct counter_command *command = &c->commands[number];
    *out = (struct command_pairs){
        .amount = fake_text_of((uint64_t)command->amount), .mark = fake_text_of(number)};
    if (command->act != COUNTER_EVENT) {
        out->all[0] = bytes_from_text("visits");
        out->all[1] = bytes_from_text(out->amount.chars);
        out->n++;
    }
    if (command->marks) {
        out->all[2 * out->n] = bytes_from_text("mark");
        out->all[2 * out->n++ + 1] = bytes_from_text(out->mark.chars);
    }
}

static void prepare_operation(struct counter_client *client)
{
    static const struct operation operations[] = {
        [COUNTER_ADD] = {.kind = OPERATION_ADD},
        [COUNTER_INCREMENT] = {.kind = OPERATION_HASH, .hash = HASH_INCR},
        [COUNTER_SET] = {.kind = OPERATION_HASH, .hash = HASH_SET},
        [COUNTER_DELETE] = {.kind = OPERATION_DEL},
        [COUNTER_EVENT] = {.kind = OPERATION_APPEND_ROW},
    };
    const struct counter_command *command = &client->counters->commands[client->command];
    struct command_pairs pairs;
    list_pairs(client->counters, client->command, &pairs);
    buf_clear(&client->fields);
    fields_begin(&client->fields);
    for (size_t i = 0; i < pairs.n; i++) {
        fields_add(&client->fields, pairs.all[2 * i], pairs.all[2 * i + 1]);
    }
    fields_end(&client->fields, (uint32_t)pairs.n);
    client->operation = operations[command->act];
    client->operation.key = client->keys[0];
    client->operation.delta = command->amount;
    if (command->act != COUNTER_DELETE) {
        client->operation.value = buf_bytes(&client->fields);
    }
}

/* Do what HINCRBY does. */
static void increment_in_transaction(
    struct counter_client *client, struct transaction *t, const struct command_pairs *pairs)
{
    struct operation op = client->operation;
    struct transaction_value now;
    struct operation_effect effect;
    op.map = transaction_map(t, op.key);
    transaction_get(t, op.key, &now);
    operation_result_clear(&client->result);
    CHECK(operation_evaluate(&op, &now, transaction_now_ms(t), &effect, &client->result) == STATUS_OK);
    const struct transaction_change change = {
        .fields = pairs->all, .n_fields = 1, .step = 1, .increment = pairs->all[1]};
    transaction_update(t, op.key, VALUE_HASH, effect.value, 0, &change);
}

static enum status evaluate_commands(struct group_request *request, struct transaction *t)
{
    struct counter_client *client = list_entry(request, struct counter_client, request);
    for (uint32_t i = 0; i < request->n; i++) {
        enum counter_act act = client->counters->commands[client->command + i].act;
        struct command_pairs pairs;
        char id[MAP_EVENT_ID_BYTES];
        list_pairs(client->counters, client->command + i, &pairs);
        if (act == COUNTER_EVENT) {
            transaction_append_row(t, client->keys[i], pairs.all, pairs.n, id);
        } else if (act == COUNTER_ADD) {
            transaction_add(t, client->keys[i], pairs.all, pairs.n);
        } else {
            increment_in_transaction(client, t, &pairs);
        }
    }
    return STATUS_OK;
}

/* ---- Requests ---- */

static void on_counter_request_done(struct group_request *request)
{
    struct counter_client *client = list_entry(request, struct counter_client, request);
    client->step = CLIENT_ANSWERED;
    /* With merges, the checks decide whether a refusal is right. */
    if ((request->status == STATUS_INVALID && !client->counters->merges) ||
        request->status == STATUS_INTERNAL) {
        sim_history_fail(&client->counters->sim->history, "%s: a request is refused: %s",
            client->names[0].chars, request->message != NULL ? request->message : "");
    }
}

void sim_counters_proposed(const struct sim_replica *s, uint64_t index)
{
    struct sim_counters *c = s->node->sim->counters;
    struct proposal *open = s->group->context.overlay.open;
    if (c == NULL || open == NULL) {
        return;
    }
    list_for_each (it, next, &open->writers) {
        struct group_request *r = list_entry(it, struct group_request, link);
        /* A retry may only wait for its first try, or log its refusal. */
        if (r->done != on_counter_request_done || r->op == GROUP_OPEN_SESSION ||
            (r->op == GROUP_UPDATE && !r->results[0].written)) {
            continue;
        }
        c->proposals = xrealloc(c->proposals, (c->n_proposals + r->n) * sizeof *c->proposals);
        for (uint32_t i = 0; i < r->n; i++) {
            c->proposals[c->n_proposals++] = (struct counter_proposal){
                .command = list_entry(r, struct counter_client, request)->command + i,
                .group = s->index,
                .index = index,
                .stamp_ms = r->stamp_ms,
                .term = s->group->context.term};
        }
    }
}

static void prepare_request(struct counter_client *client, uint64_t session)
{
    struct sim_counters *c = client->counters;
    struct group_request *r = &client->request;
    operation_result_clear(&client->result);
    *r = (struct group_request){.op = client->op,
        .conn_id = FIRST_COUNTER_CONNECTION + sim_random(&c->sim->clock, COUNTER_CONNECTIONS),
        .stale = client->stale,
        .n = c->commands[client->command].partner != 0 ? 2 : 1,
        .keys = client->keys,
        .done = on_counter_request_done};
    if (client->op == GROUP_READ) {
        r->results = &client->result;
        r->read.type = VALUE_HASH;
    } else if (client->op == GROUP_TRANSACTION) {
        r->transaction = (struct group_transaction){.evaluate = evaluate_commands, .blind = client->blind};
    } else if (session == 0) {
        r->op = GROUP_OPEN_SESSION;
        r->n = 0;
    } else {
        r->results = &client->result;
        r->update = (struct group_update){.operations = &client->operation,
            .session = session,
            .sequence = client->sequence,
            .first_awaited = client->sequence,
            .retry = client->attempts++ > 0};
    }
}

static void send_counter_request(struct counter_client *client)
{
    struct sim *sim = client->counters->sim;
    uint32_t group = client->counters->logs[client->id].group;
    struct sim_replica *s = sim_client_draw_replica(sim, group, client->stale);
    if (s == NULL) {
        return;
    }
    prepare_request(client, client->sessions[group]);
    client->step = CLIENT_WAITS;
    group_submit(s->group, &client->request);
    sim_node_schedule_turn(s->node);
}

static void handle_counter_answer(struct counter_client *client)
{
    struct sim *sim = client->counters->sim;
    const struct group_request *r = &client->request;
    uint64_t *session = &client->sessions[client->counters->logs[client->id].group];
    client->step = CLIENT_IDLE;
    if (r->op == GROUP_OPEN_SESSION) {
        if (r->status == STATUS_OK) {
            *session = r->index;
            client->step = CLIENT_SENDS;
        }
        return;
    }
    if (client->counters->merges && (r->status == STATUS_OK || r->status == STATUS_INVALID)) {
        sim_merges_check_answer(client);
    } else if (r->status == STATUS_OK) {
        sim_counters_check_answer(client);
    }
    if (r->status == STATUS_SESSION_EXPIRED) {
        *session = 0;
    } else if (r->op == GROUP_UPDATE && client->attempts < RETRIES_MAX &&
               (r->status == STATUS_UNKNOWN || r->status == STATUS_NOT_LEADER ||
                   sim_chance(&sim->clock, 50))) {
        sim->result->additions_retried++;
        client->step = CLIENT_SENDS;
    }
}

/* ---- Drawing ---- */

static void name_key(struct counter_client *client, unsigned i, unsigned id, enum counter_act act)
{
    client->names[i] = counter_key(id);
    client->keys[i] = bytes_from_text(client->names[i].chars);
    client->blind[i] = act != COUNTER_INCREMENT;
}

/* A page is loaded if its blind additions do not always set the same fields. */
static bool addition_marks(struct sim_clock *clock, unsigned id)
{
    return id < PAGES_READ ? sim_chance(clock, 200) : id == PAGES_READ;
}

static uint32_t draw_counter_command(struct sim_counters *c, unsigned id, enum counter_act act)
{
    struct sim_clock *clock = &c->sim->clock;
    c->commands[c->n_commands] = (struct counter_command){.act = act,
        .id = id,
        .amount = (int64_t)sim_between(clock, 1, AMOUNT_MAX),
        .marks = act == COUNTER_EVENT || (act == COUNTER_ADD && addition_marks(clock, id))};
    return c->n_commands++;
}

static void begin_counter_request(
    struct counter_client *client, enum group_op op, unsigned id, enum counter_act act)
{
    struct sim_counters *c = client->counters;
    client->step = CLIENT_SENDS;
    client->op = op;
    client->id = id;
    client->stale = op == GROUP_READ && sim_chance(&c->sim->clock, 200);
    client->known = client->stale ? 0 : c->logs[id].known;
    client->sequence++;
    client->attempts = 0;
    client->command = 0;
    name_key(client, 0, id, act);
    if (act != COUNTER_READ && c->merges) { /* any write */
        c->commands[c->n_commands] = sim_merges_draw_command(c, id);
        c->commands[c->n_commands].id = id;
        client->command = c->n_commands++;
        sim_merges_prepare_operation(client);
    } else if (act != COUNTER_READ) {
        client->command = draw_counter_command(c, id, act);
        prepare_operation(client);
    }
}

/* Add an event to the transaction of @client, if a stream has the slot of its page. */
static void add_partner_event(struct counter_client *client)
{
    struct sim_counters *c = client->counters;
    if (client->id % PAGES_PER_STREAM == 0) {
        unsigned id = COUNTER_PAGES + client->id / PAGES_PER_STREAM;
        uint32_t event = draw_counter_command(c, id, COUNTER_EVENT);
        c->commands[event].partner = client->command;
        c->commands[client->command].partner = event;
        name_key(client, 1, id, COUNTER_EVENT);
    }
}

static void draw_counter_request(struct counter_client *client)
{
    struct sim_counters *c = client->counters;
    struct sim_clock *clock = &c->sim->clock;
    unsigned page = sim_chance(clock, 500) ? c->hot_page : (unsigned)sim_random(clock, COUNTER_PAGES);
    unsigned stream = COUNTER_PAGES + (unsigned)sim_random(clock, COUNTER_STREAMS);
    enum group_op op = sim_chance(clock, 500) ? GROUP_UPDATE : GROUP_TRANSACTION;
    uint64_t die = sim_random(clock, 100);
    if (c->merges) {
        bool reads = die < 30 && page < PAGES_READ;
        begin_counter_request(
            client, reads ? GROUP_READ : GROUP_UPDATE, page, reads ? COUNTER_READ : COUNTER_ADD);
    } else if (die < 15) {
        begin_counter_request(client, op, stream, COUNTER_EVENT);
    } else if (die < 40 && page < PAGES_READ) {
        begin_counter_request(client, GROUP_READ, page, COUNTER_READ);
    } else if (die < 48 && page < PAGES_RESET) {
        begin_counter_request(client, GROUP_UPDATE, page, die < 44 ? COUNTER_SET : COUNTER_DELETE);
    } else {
        begin_counter_request(
            client, op, page, die < 65 && page < PAGES_READ ? COUNTER_INCREMENT : COUNTER_ADD);
        if (op == GROUP_TRANSACTION && sim_chance(clock, 700)) {
            add_partner_event(client);
        }
    }
}

static bool may_begin_request(const struct counter_client *client)
{
    const struct sim_counters *c = client->counters;
    return client->step == CLIENT_IDLE && !c->sim->faults_over && c->n_commands + 2 <= COUNTER_COMMANDS_MAX;
}

void counter_client_append(struct counter_client *client, unsigned id)
{
    if (may_begin_request(client)) {
        begin_counter_request(client, GROUP_TRANSACTION, id, COUNTER_EVENT);
        send_counter_request(client);
    }
}

void counter_client_turn(struct counter_client *client)
{
    struct sim_counters *c = client->counters;
    if (client->step == CLIENT_ANSWERED) {
        handle_counter_answer(client);
    }
    if (may_begin_request(client) && client != &c->clients[0] &&
        sim_chance(&c->sim->clock, c->sim->fault_free ? 20 : 120)) {
        draw_counter_request(client);
    }
    if (client->step == CLIENT_SENDS) {
        send_counter_request(client);
    }
}
