/* The attempts of an operation. It is sent to one node; with a session it is sent again until the client
 * has the result or gives up. Answers to earlier attempts are ignored by the client, but must be true all
 * the same. Some first attempts are delayed for so long that they arrive after their retries. */
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/workloads/sim_members.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    DEADLINE_MS = 1000,
    TIMEOUT_MIN_US = 50 * 1000,
    TIMEOUT_MAX_US = 1200 * 1000,
    READER_TIMEOUT_US = 20 * 1000,
    PAUSE_MAX_US = 40 * 1000,
    LATENCY_MAX_US = 1500,
    LATE_MIN_US = 20 * 1000,
    LATE_MAX_US = 3000 * 1000,
    LOST_PERMILLE = 10,
    LATE_PERMILLE = 50,
    OLD_MAP_PERMILLE = 100,
    ATTEMPTS_MAX = 12,
    LATE_CONNECTIONS = 1000, /* the first id of their connections */
};

static void on_attempt_timeout(struct sim_event *event);
static void on_retry_due(struct sim_event *event);

static void attempt_free(struct sim_attempt *t)
{
    CHECK(!t->submitted);
    sim_cancel(&t->op->sim->clock, &t->travel);
    sim_transaction_clear(t);
    for (unsigned i = 0; i < t->op->n; i++) {
        value_unref(t->results[i].value);
    }
    if (t->op->current == t) {
        t->op->current = NULL;
    }
    buf_deinit(&t->scan.keys);
    list_remove(&t->link);
    free(t);
}

static void op_free(struct sim_op *op)
{
    while (!list_empty(&op->attempts)) {
        attempt_free(list_entry(op->attempts.next, struct sim_attempt, link));
    }
    sim_cancel(&op->sim->clock, &op->timer);
    list_remove(&op->of_session);
    list_remove(&op->link);
    free(op);
}

static void op_free_if_done(struct sim_op *op)
{
    if (op->resolved && list_empty(&op->attempts)) {
        op_free(op);
    }
}

/* End @op for its client, with the arguments of sim_answer_record. */
static void op_end(struct sim_op *op, const struct sim_attempt *t, bool done)
{
    op->resolved = true;
    sim_cancel(&op->sim->clock, &op->timer);
    list_remove(&op->of_session);
    sim_answer_record(op, t, done);
    if (op->kind == SIM_SCAN) {
        sim_scan_answered(op, done ? t : NULL);
    }
    if (op->client != NULL) {
        struct sim_session *s = &op->client->sessions[op->group];
        if (op->kind == SIM_OPEN) {
            s->opening = false;
            s->sequence = 0;
            s->id = done ? t->request.index : 0;
        }
        op->client->waiting--;
        op->client = NULL;
    }
}

static void op_give_up(struct sim_op *op, const struct sim_attempt *t)
{
    op_end(op, op->uncertain ? NULL : t, false);
}

/* ---- An answer ---- */

static bool op_session_is_gone(struct sim_op *op, const struct sim_attempt *t)
{
    if (t->request.status != STATUS_SESSION_EXPIRED) {
        return false;
    }
    op->forgotten = true;
    struct sim_session *s = op->client == NULL ? NULL : &op->client->sessions[op->group];
    if (s != NULL && s->id == op->session) {
        s->id = 0;
    }
    return true;
}

/* Handle the answer to the current attempt: end the operation, or retry it. */
static void op_handle_answer(struct sim_op *op, struct sim_attempt *t)
{
    struct sim *sim = op->sim;
    op->current = NULL;
    sim_cancel(&sim->clock, &op->timer);
    switch (t->request.status) {
    case STATUS_OK:
    case STATUS_NOT_FLUSHED:
    case STATUS_QUARANTINED:
        if (op->client != NULL && !op->stale) {
            op->client->leader[op->group] = t->node;
        }
        op_end(op, t, true);
        return;
    case STATUS_CONDITION_FAILED:
    case STATUS_LOST:
        op_end(op, t, false);
        return;
    case STATUS_UNKNOWN:
        op->uncertain = true;
        break;
    default:
        if (op_session_is_gone(op, t)) {
            op_give_up(op, t);
            return;
        }
        if (sim->faults_over) {
            sim_trace(sim, "a request to node %u group %u is refused: %s", t->node, op->group,
                status_name((int)t->request.status));
        }
        if (op->client != NULL) {
            op->client->leader[op->group] = sim_draw_node(sim);
        }
    }
    if (op->attempts_left == 0) {
        op_give_up(op, t);
    } else {
        sim_schedule(
            &sim->clock, &op->timer, NULL, sim_between(&sim->clock, 500, PAUSE_MAX_US), on_retry_due);
    }
}

static void on_answer_received(struct sim_event *event)
{
    struct sim_attempt *t = list_entry(event, struct sim_attempt, travel);
    struct sim_op *op = t->op;
    sim_answer_check(t);
    if (op->current == t && !op->resolved) {
        op_handle_answer(op, t);
    }
    attempt_free(t);
    op_free_if_done(op);
}

static void on_request_done(struct group_request *request)
{
    struct sim_attempt *t = list_entry(request, struct sim_attempt, request);
    struct sim_op *op = t->op;
    struct sim *sim = op->sim;
    t->submitted = false;
    sim_script_end(t);
    if (t->deposed_term != 0 && t->deposed_term == sim->nodes[t->node].replicas[t->group].ready_term &&
        !op->stale && op->session == 0 && op->n > 0 &&
        (request->status == STATUS_OK || request->status == STATUS_CONDITION_FAILED)) {
        sim_history_fail(&sim->history,
            "node %u group %u: it answers a request that came after its successor", t->node, t->group);
    }
    if (op->kind == SIM_TRANSACTION) {
        sim_transaction_note_deletes(t);
    }
    if (op->kind == SIM_SCAN && request->status == STATUS_OK) {
        sim_scan_note_present(t);
    }
    if (sim->nodes[t->node].crashing || sim_chance(&sim->clock, sim->faults_over ? 0 : LOST_PERMILLE)) {
        attempt_free(t);
        op_free_if_done(op);
        return;
    }
    sim_schedule(
        &sim->clock, &t->travel, NULL, sim_between(&sim->clock, 50, LATENCY_MAX_US), on_answer_received);
}

/* ---- A try ---- */

/* Set t->group by the map of the node @n, as its ports do. False: they would refuse the request. */
static bool route_attempt(struct sim_attempt *t, const struct sim_node *n)
{
    const struct sim_op *op = t->op;
    struct slot_map map = {n->sim->n_born, n->n_groups};
    t->group = op->n > 0 ? slot_map_group(map, slot_of(op->names[0])) : op->group;
    for (unsigned i = 1; i < op->n; i++) {
        if (slot_map_group(map, slot_of(op->names[i])) != t->group) {
            return false;
        }
    }
    return t->group < n->n_groups;
}

static void on_request_arrived(struct sim_event *event)
{
    struct sim_attempt *t = list_entry(event, struct sim_attempt, travel);
    struct sim *sim = t->op->sim;
    struct sim_node *n = &sim->nodes[t->node];
    if (!n->alive || n->crashing || !route_attempt(t, n)) {
        t->request.status = STATUS_UNAVAILABLE;
        sim_schedule(&sim->clock, &t->travel, NULL, LATENCY_MAX_US, on_answer_received);
        return;
    }
    sim->result->late_attempts += t->late && t->op->resolved;
    t->request.deadline_ms = sim_node_now_ms(n) + DEADLINE_MS;
    t->submitted = true;
    uint64_t term = n->replicas[t->group].ready_term;
    t->deposed_term = term < n->sim->history.groups[t->group].term ? term : 0;
    t->number = ++sim->arrivals;
    group_submit(n->replicas[t->group].group, &t->request);
}

static void set_session(struct sim_op *op, struct sim_attempt *t)
{
    enum sim_defect defect = op->sim->config->node_defect;
    if (op->kind != SIM_UPDATE || op->session == 0 || defect == SIM_SESSIONS_IGNORED) {
        return;
    }
    t->request.update.session = op->session;
    t->request.update.sequence = op->sequence;
    t->request.update.first_awaited = op->sequence;
    struct sim_session *s = &op->client->sessions[op->group];
    list_for_each (it, next, &s->awaited) {
        const struct sim_op *other = list_entry(it, struct sim_op, of_session);
        if (other->session == op->session) { /* not of an earlier session */
            t->request.update.first_awaited = other->sequence;
            break;
        }
    }
    t->request.update.retry = op->uncertain && defect != SIM_REFUSALS_FORGOTTEN;
}

/* Fill the part of the request that belongs to its kind. */
static void set_kind(struct sim_op *op, struct sim_attempt *t)
{
    struct group_request *r = &t->request;
    if (r->op == GROUP_READ) {
        r->read.inspect = op->inspect;
    } else if (r->op == GROUP_UPDATE) {
        r->update.operations = op->operations;
    } else if (r->op == GROUP_SCAN) {
        r->scan = &t->scan;
    } else if (r->op == GROUP_WAIT) {
        r->wait_index = op->wait_index;
    } else if (r->op == GROUP_TRANSACTION) {
        r->transaction = (struct group_transaction){
            .evaluate = sim_transaction_evaluate, .blind = op->blind, .read_only = true};
        for (unsigned i = 0; i < op->n; i++) {
            r->transaction.read_only = r->transaction.read_only && op->acts[i] == SIM_READ;
        }
    }
}

static void send_attempt(struct sim_op *op, unsigned node)
{
    struct sim *sim = op->sim;
    static const enum group_op requests[] = {
        [SIM_GET] = GROUP_READ,
        [SIM_EXISTS] = GROUP_READ,
        [SIM_SCAN] = GROUP_SCAN,
        [SIM_UPDATE] = GROUP_UPDATE,
        [SIM_WAIT] = GROUP_WAIT,
        [SIM_OPEN] = GROUP_OPEN_SESSION,
        [SIM_TRANSACTION] = GROUP_TRANSACTION,
    };
    struct sim_attempt *t = xcalloc(1, sizeof *t);
    t->op = op;
    t->node = node;
    t->request = (struct group_request){.op = requests[op->kind],
        .conn_id = op->client == NULL ? 0 : op->client->index + 1,
        .n = op->n,
        .stale = op->stale,
        .keys = op->names,
        .durability = op->flushed ? GROUP_FLUSHED : GROUP_REPLICATED,
        .results = op->kind == SIM_TRANSACTION ? NULL : t->results,
        .done = on_request_done};
    set_kind(op, t);
    sim_script_choose(t);
    if (op->scan != NULL) {
        t->scan = (struct group_scan){.cursor = op->scan->cursor,
            .prefix = bytes_from_text(op->scan->prefix),
            .looks = op->scan->looks,
            .listing = op->scan->lists ? &t->listing : NULL,
            .without_tables = true};
        t->listing = op->scan->listing;
        t->prefix = op->scan->prefix;
    }
    buf_init(&t->scan.keys);
    list_push_back(&op->attempts, &t->link);
    set_session(op, t);
    op->current = t;
    uint64_t latency_us = sim_between(&sim->clock, 50, LATENCY_MAX_US);
    op->attempts_left--;
    if (op->client != NULL) {
        bool reader = op->client->reader;
        uint64_t timeout_us =
            reader ? READER_TIMEOUT_US : sim_between(&sim->clock, TIMEOUT_MIN_US, TIMEOUT_MAX_US);
        sim_schedule(&sim->clock, &op->timer, NULL, timeout_us, on_attempt_timeout);
        if (sim_chance(&sim->clock, LOST_PERMILLE)) {
            attempt_free(t);
            return;
        }
        if (op->session != 0 && sim_chance(&sim->clock, LATE_PERMILLE)) {
            t->late = true;
            t->request.conn_id = LATE_CONNECTIONS + sim->late_attempts++;
            latency_us = sim_between(&sim->clock, LATE_MIN_US, LATE_MAX_US);
        }
    }
    sim_schedule(&sim->clock, &t->travel, &sim->nodes[node].process, latency_us, on_request_arrived);
}

static void op_retry(struct sim_op *op)
{
    struct sim *sim = op->sim;
    bool anywhere = sim_chance(&sim->clock, 300);
    sim->result->retries++;
    send_attempt(op, anywhere ? sim_draw_node(sim) : op->client->leader[op->group]);
}

static void on_retry_due(struct sim_event *event)
{
    op_retry(list_entry(event, struct sim_op, timer));
}

static void on_attempt_timeout(struct sim_event *event)
{
    struct sim_op *op = list_entry(event, struct sim_op, timer);
    op->uncertain = true;
    op->current = NULL;
    if (op->attempts_left > 0) {
        op->client->leader[op->group] = sim_draw_node(op->sim);
        op_retry(op);
        return;
    }
    op_give_up(op, NULL);
    op_free_if_done(op);
}

/* ---- The beginning ---- */

struct sim_op *sim_op_create(struct sim *sim, enum sim_op_kind kind, const unsigned *keys, unsigned n)
{
    struct sim_op *op = xcalloc(1, sizeof *op);
    op->sim = sim;
    op->kind = kind;
    op->n = n;
    op->group = sim->history.keys[keys[0]].group;
    op->n_groups = sim->n_groups;
    op->inspect = kind == SIM_EXISTS;
    list_init(&op->attempts);
    list_init(&op->of_session);
    for (unsigned i = 0; i < n; i++) {
        op->keys[i] = keys[i];
        op->names[i] = bytes_from_text(sim->history.keys[keys[i]].name);
        op->befores[i] = sim_history_before(&sim->history, keys[i]);
    }
    if (kind == SIM_WAIT || kind == SIM_SCAN || kind == SIM_OPEN) {
        op->n = 0;
        for (unsigned k = 0; k < sim->n_keys; k++) {
            op->befores[k] = sim_history_before(&sim->history, k);
        }
    }
    list_push_back(&sim->ops, &op->link);
    return op;
}

void sim_op_start(struct sim_op *op, struct sim_client *client, unsigned node)
{
    struct sim *sim = op->sim;
    op->client = client;
    op->attempts_left = 1;
    if (op->kind == SIM_UPDATE && op->group >= sim->n_born && sim_chance(&sim->clock, OLD_MAP_PERMILLE)) {
        op->group = slot_origin(sim->n_born, op->group); /* and so it has the parent's session */
    }
    if (client != NULL) {
        struct sim_session *s = &client->sessions[op->group];
        client->waiting++;
        if (op->kind == SIM_OPEN) {
            s->opening = true;
        }
        if (op->kind == SIM_UPDATE && s->id != 0) {
            op->session = s->id;
            op->sequence = ++s->sequence;
            op->attempts_left = (unsigned)sim_between(&sim->clock, 1, ATTEMPTS_MAX);
            list_push_back(&s->awaited, &op->of_session);
        }
    }
    for (unsigned i = 0; (op->kind == SIM_UPDATE || op->kind == SIM_TRANSACTION) && i < op->n; i++) {
        sim_history_request_sent(&sim->history, op->keys[i], &op->operations[i]);
    }
    sim_answer_begin(op);
    send_attempt(op, node);
}

void sim_read(struct sim *sim, unsigned key, unsigned node)
{
    enum sim_key_kind kind = sim->history.keys[key].kind;
    unsigned keys[2] = {key, key + 1};
    if (kind == SIM_ACCOUNT && key % 2 == 0) {
        sim_op_start(sim_transaction_draw_read(sim, keys, 2), NULL, node);
    } else if (kind == SIM_HASH) {
        sim_op_start(sim_transaction_draw_read(sim, keys, 1), NULL, node);
    } else if (kind != SIM_ACCOUNT) {
        sim_op_start(sim_op_create(sim, SIM_GET, &key, 1), NULL, node);
    }
}

void sim_ops_deinit(struct sim *sim)
{
    while (!list_empty(&sim->ops)) {
        struct sim_op *op = list_entry(sim->ops.next, struct sim_op, link);
        op_free(op);
    }
}
