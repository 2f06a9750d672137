/* Checks each answer against the log, and records it in the clients' history, which the linearizability
 * checker checks at the end without the log. */
#include <inttypes.h>
#include <string.h>

#include "cluster-tests/sim/sim_internal.h"
#include "proto/base/check.h"

/* The linearizability checker needs a version of its own for each write. A write that was replaced within
 * its entry has none, so there is room between the versions that clients see. */
enum { VERSION_SCALE = 4096 };

/* ---- Checking one answer ---- */

static void check_read(struct sim_attempt *t)
{
    struct sim_op *op = t->op;
    struct sim_history *h = &op->sim->history;
    for (unsigned i = 0; i < op->n; i++) {
        const struct operation_result *r = &t->results[i];
        struct bytes value = r->value != NULL ? value_bytes(r->value) : bytes_of(NULL, 0);
        if (op->stale) {
            sim_history_check_stale_read(h, op->keys[i], t->request.stamp_ms, r->found, r->version, value);
        } else {
            sim_history_check_read(h, op->keys[i], &op->befores[i], r->found, r->version, value);
        }
    }
    op->sim->result->stale_reads += op->stale;
}

/* Check that all attempts of a request get the same answer. */
static void check_same_answer(struct sim_op *op, struct sim_answer *first, const struct sim_answer *now)
{
    if (first->received) {
        op->sim->result->answers_repeated++;
        if (first->status != now->status ||
            memcmp(first->versions, now->versions, sizeof now->versions) != 0) {
            sim_history_fail(&op->sim->history,
                "session %" PRIu64 ", request %" PRIu64 " got two different answers", op->session,
                op->sequence);
        }
    }
    *first = *now;
}

static void check_repeated_answer(struct sim_attempt *t)
{
    struct sim_op *op = t->op;
    struct sim_answer now = {.received = true, .status = t->request.status};
    bool wrote = false;
    if (op->session == 0) {
        return;
    }
    if (now.status == STATUS_NOT_FLUSHED || now.status == STATUS_QUARANTINED) {
        now.status = STATUS_OK;
    }
    for (unsigned i = 0; i < op->n && now.status == STATUS_OK; i++) {
        now.versions[i] = t->results[i].written ? t->results[i].version : 0;
        wrote = wrote || t->results[i].written;
    }
    /* The result of a first attempt that wrote nothing is not remembered: a retry may find another one. */
    if (wrote || (t->request.op == GROUP_UPDATE && t->request.update.retry)) {
        check_same_answer(op, &op->answer, &now);
    }
}

static void check_update(struct sim_attempt *t)
{
    struct sim_op *op = t->op;
    struct sim_history *h = &op->sim->history;
    for (unsigned i = 0; i < op->n; i++) {
        const struct operation_result *r = &t->results[i];
        sim_history_check_update(h, op->keys[i], &op->operations[i], &op->befores[i], r);
        if (r->written && op->flushed && t->request.status == STATUS_OK) {
            sim_history_check_flushed(h, op->keys[i], NULL, r->version);
        }
    }
    op->sim->result->flushed_answers += op->flushed && t->request.status == STATUS_OK;
    check_repeated_answer(t);
}

static void check_success(struct sim_attempt *t)
{
    struct sim_op *op = t->op;
    struct sim_history *h = &op->sim->history;
    switch (op->kind) {
    case SIM_GET:
    case SIM_EXISTS:
        check_read(t);
        return;
    case SIM_SCAN:
        t->given = sim_scan_check(t);
        return;
    case SIM_UPDATE:
        check_update(t);
        return;
    case SIM_WAIT:
        if (op->wait_index != 0) {
            const struct sim_before *before = &op->befores[op->keys[0]];
            sim_history_check_flushed(h, op->keys[0], before, before->acknowledged);
        } else {
            sim_history_check_flush_wait(h, op->group, op->befores);
        }
        return;
    case SIM_TRANSACTION:
        sim_transaction_check(t);
        return;
    case SIM_OPEN:
        sim_history_session_opened(h, op->group, t->request.index);
        return;
    }
}

/* Check SESSION_EXPIRED: it is allowed only if there is room for few sessions, or in another group than the
 * session's. */
static void check_expired_session(struct sim_attempt *t)
{
    struct sim_op *op = t->op;
    op->sim->result->sessions_expired++;
    if (!op->sim->sessions_are_few && !op->resolved && t->group == op->group) {
        sim_history_fail(&op->sim->history,
            "session %" PRIu64 " is not known any more, or its request %" PRIu64
            ", though there is room, and its answer is awaited",
            op->session, op->sequence);
    }
}

static void check_failure(struct sim_attempt *t)
{
    for (unsigned i = 0; t->request.status == STATUS_WRONG_TYPE && i < t->op->n; i++) {
        if (t->op->kind == SIM_GET && t->op->sim->history.keys[t->op->keys[i]].kind == SIM_HASH) {
            return;
        }
    }
    if (t->request.status == STATUS_INVALID && t->op->kind == SIM_SCAN && t->op->sim->scale != NULL) {
        return; /* a split or a move has ended the cursor */
    }
    if (t->request.status == STATUS_NO_SPACE && t->op->sim->log_full_permille != 0) {
        return;
    }
    if (t->request.status == STATUS_LOST && t->op->kind == SIM_WAIT &&
        (t->op->sim->history.groups[t->group].lost > 0 || t->op->sim->recover != NULL)) {
        return;
    }
    switch (t->request.status) {
    case STATUS_UNKNOWN:
    case STATUS_NOT_LEADER:
    case STATUS_UNAVAILABLE:
    case STATUS_TIMEOUT:
    case STATUS_OVERLOADED:
    case STATUS_DATABASE_DOWN:
        return;
    default:
        sim_history_fail(&t->op->sim->history, "a request was answered with %s without a reason",
            status_name((int)t->request.status));
    }
}

void sim_answer_check(struct sim_attempt *t)
{
    struct sim_op *op = t->op;
    struct sim_result *result = op->sim->result;
    enum status status = t->request.status;
    if (status == STATUS_OK) {
        result->rerouted += t->group != op->group;
        check_success(t);
    } else if (status == STATUS_NOT_FLUSHED && op->kind == SIM_WAIT) {
        result->not_flushed++;
    } else if (status == STATUS_NOT_FLUSHED && op->flushed) {
        result->not_flushed++;
        check_update(t);
    } else if (status == STATUS_QUARANTINED && op->flushed) {
        result->quarantine_answers++;
        check_update(t);
        sim_history_check_quarantined(&op->sim->history, op->keys, op->n, op->befores);
    } else if (status == STATUS_CONDITION_FAILED && op->kind == SIM_TRANSACTION && op->watches) {
        sim_transaction_check(t);
    } else if (status == STATUS_CONDITION_FAILED && op->kind == SIM_UPDATE) {
        result->conditions_failed++;
        for (unsigned i = 0; i < op->n; i++) {
            sim_history_check_failed_condition(
                &op->sim->history, op->keys[i], &op->operations[i], &op->befores[i], &t->results[i]);
        }
        check_repeated_answer(t);
    } else if (status == STATUS_SESSION_EXPIRED && op->session != 0) {
        check_expired_session(t);
    } else {
        check_failure(t);
    }
}

/* ---- The clients' history ---- */

static uint64_t now_ns(const struct sim *sim)
{
    return (sim->clock.now_us + 1) * 1000; /* 0 would mean none */
}

/* Translate an operation for the history; *@arg is zero before. */
static enum history_op history_op_of(const struct operation *op, struct history_arg *arg)
{
    static const enum history_condition conditions[] = {[CONDITION_ABSENT] = HISTORY_IF_ABSENT,
        [CONDITION_PRESENT] = HISTORY_IF_PRESENT,
        [CONDITION_VERSION] = HISTORY_IF_VERSION};
    switch (op->kind) {
    case OPERATION_SET:
        arg->value = op->value;
        if (op->condition == CONDITION_NONE) {
            return HISTORY_SET;
        }
        arg->condition = conditions[op->condition];
        arg->if_version = op->if_version * VERSION_SCALE;
        return HISTORY_CAS;
    case OPERATION_DEL:
        return op->return_old ? HISTORY_GETDEL : HISTORY_DEL;
    case OPERATION_INCR:
        arg->delta = op->delta;
        return HISTORY_INCR;
    case OPERATION_APPEND:
        arg->value = op->value;
        return HISTORY_APPEND;
    case OPERATION_EXPIRE:
    case OPERATION_ADD:
    case OPERATION_APPEND_ROW:
    case OPERATION_HASH:
        break;
    }
    CHECK(!"an operation that a history can have");
    return HISTORY_OPS;
}

/* Is key @i of @op part of the clients' history? Expiring keys are not: its model has no expiry. */
static bool is_recorded(const struct sim_op *op, unsigned i)
{
    if (op->sim->config->outage_minutes != 0) {
        return false; /* it would be too long */
    }
    bool asked = (op->kind == SIM_GET || op->kind == SIM_TRANSACTION) ? !op->stale : op->kind == SIM_UPDATE;
    enum sim_key_kind kind = op->sim->history.keys[op->keys[i]].kind;
    /* The history has no operations for hashes and accounts. */
    return asked && kind != SIM_EXPIRING && kind != SIM_HASH && kind != SIM_ACCOUNT;
}

static bool is_read(const struct sim_op *op, unsigned i)
{
    return op->kind == SIM_GET || (op->kind == SIM_TRANSACTION && op->acts[i] == SIM_READ);
}

void sim_answer_begin(struct sim_op *op)
{
    struct sim *sim = op->sim;
    for (unsigned i = 0; i < op->n; i++) {
        if (is_recorded(op, i)) {
            struct history_arg arg = {0};
            enum history_op what = is_read(op, i) ? HISTORY_GET : history_op_of(&op->operations[i], &arg);
            uint64_t client = op->client == NULL ? SIM_CLIENTS_MAX : op->client->index;
            CHECK(history_begin(&sim->client_history, client, what, op->names[i], &arg, now_ns(sim),
                      &op->events[i]) == STATUS_OK);
        }
    }
}

static void record_result(struct sim_op *op, unsigned i, const struct sim_attempt *t, bool done)
{
    struct sim *sim = op->sim;
    bool condition_failed = t != NULL && t->request.status == STATUS_CONDITION_FAILED;
    if (t == NULL && !is_read(op, i)) {
        history_end_unknown(&sim->client_history, op->events[i]);
        return;
    }
    if (!done && (!condition_failed || op->kind == SIM_TRANSACTION)) {
        history_end_failed(&sim->client_history, op->events[i]);
        return;
    }
    const struct operation_result *r = &t->results[i];
    struct history_result result = {.outcome = done ? HISTORY_OK : HISTORY_CONDITION_FAILED,
        .found = r->found,
        .value = r->value == NULL ? bytes_of(NULL, 0) : value_bytes(r->value),
        .number = r->number,
        .length = r->length,
        .version = r->version * VERSION_SCALE};
    history_end(&sim->client_history, op->events[i], &result, now_ns(sim));
}

static void count_result(struct sim_op *op, const struct sim_attempt *t, bool done)
{
    struct sim_result *result = op->sim->result;
    bool writes = op->kind == SIM_UPDATE ||
                  (op->kind == SIM_TRANSACTION && t != NULL && !t->request.transaction.read_only);
    result->acknowledged += writes && done;
    result->unknown += t == NULL;
    result->refused += t != NULL && !done;
    result->sessions_forgotten += t == NULL && op->forgotten;
}

void sim_answer_record(struct sim_op *op, const struct sim_attempt *t, bool done)
{
    struct sim_history *h = &op->sim->history;
    count_result(op, t, done);
    for (unsigned i = 0; i < op->n; i++) {
        if (is_recorded(op, i)) {
            record_result(op, i, t, done);
        }
        if (op->serials[i] != 0 && !done && t != NULL) {
            sim_history_value_refused(h, op->keys[i], op->serials[i]);
        }
    }
    if (op->session != 0 && !done && t != NULL) {
        sim_history_request_refused(h, op->group, op->session, op->sequence);
    }
}
