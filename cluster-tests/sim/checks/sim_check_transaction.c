/* Checks the results of transactions: each key as for other requests, and that all was read and written at
 * one moment. */
#include <inttypes.h>

#include "cluster-tests/sim/sim_internal.h"

enum { IN_FLIGHT_MAX = 64 }; /* at most so many entries are proposed and not applied */

static struct bytes bytes_or_none(const struct value *v)
{
    return v == NULL ? bytes_of(NULL, 0) : value_bytes(v);
}

/* ---- One key ---- */

static void check_key_read(struct sim_attempt *t, unsigned i)
{
    struct sim_op *op = t->op;
    struct sim_history *h = &op->sim->history;
    const struct sim_seen *seen = &t->seen[i];
    struct bytes value = bytes_or_none(seen->before);
    if (op->stale) {
        sim_history_check_stale_read(
            h, op->keys[i], t->request.stamp_ms, seen->before != NULL, seen->version, value);
    } else {
        sim_history_check_transaction_read(
            h, op->keys[i], &op->befores[i], seen->before != NULL, seen->known, seen->version, value);
    }
}

static void check_write(struct sim_attempt *t, unsigned i)
{
    struct sim_op *op = t->op;
    struct sim *sim = op->sim;
    const struct sim_record *own = sim_history_check_transaction_write(
        &sim->history, op->keys[i], t->request.index, op->serials[i], bytes_or_none(t->seen[i].after));
    sim->result->replaced += own == NULL;
    if (own != NULL && op->serials[i] != 0) {
        t->results[i].version = own->version;
    }
}

/* Note the versions that the next transaction of this client may watch. */
static void note_versions(struct sim_attempt *t)
{
    struct sim_client *c = t->op->client;
    for (unsigned i = 0; c != NULL && i < t->op->n; i++) {
        const struct sim_seen *seen = &t->seen[i];
        bool own = seen->wrote && t->request.status == STATUS_OK;
        c->has_noted[t->op->keys[i]] = own ? t->results[i].version != 0 : seen->was_read && seen->known;
        c->noted[t->op->keys[i]] = own ? t->results[i].version : seen->version;
    }
}

/* ---- All of them ---- */

static void check_watches(struct sim_attempt *t)
{
    struct sim_op *op = t->op;
    struct sim_history *h = &op->sim->history;
    bool changed = false;
    for (unsigned i = 0; i < op->n; i++) {
        const struct sim_seen *seen = &t->seen[i];
        changed = changed || (seen->known && seen->version != op->noted[i]);
        if (t->request.status == STATUS_OK && t->request.index != 0 && seen->wrote) {
            sim_history_check_watch(h, op->keys[i], t->request.index, op->noted[i]);
        }
    }
    if (changed != (t->request.status == STATUS_CONDITION_FAILED)) {
        sim_history_fail(h,
            "%s: a transaction that watches keys was answered with %s, and they are%s as noted",
            h->keys[op->keys[0]].name, status_name((int)t->request.status), changed ? " not" : "");
    }
}

/* Check a pair of accounts that was read: one move wrote both, and only one later move may begin from
 * them. */
static void check_pair(struct sim_attempt *t, unsigned i)
{
    struct sim_op *op = t->op;
    struct sim_history *h = &op->sim->history;
    const struct sim_key *one = &h->keys[op->keys[i]], *two = &h->keys[op->keys[i + 1]];
    struct bytes a = bytes_or_none(t->seen[i].before), b = bytes_or_none(t->seen[i + 1].before);
    uint64_t began = sim_account_read(a).serial;
    if (one->lost || two->lost) {
        return;
    }
    op->sim->result->pairs_seen++;
    if (!sim_accounts_match(a, b)) {
        sim_history_fail(h, "%s and %s: a transaction saw '%.*s' and '%.*s', which no other one has left",
            one->name, two->name, (int)a.len, (const char *)a.data, (int)b.len, (const char *)b.data);
    } else if (began != 0 && t->seen[i].wrote && t->request.status == STATUS_OK) {
        uint64_t by = op->serials[i] != 0 ? op->serials[i] : UINT64_MAX; /* deleting them has none */
        if (h->followed_by[began] != 0) {
            sim_history_fail(
                h, "%s: two transactions were done that began from its value %" PRIu64, one->name, began);
        }
        h->followed_by[began] = by;
    }
}

static void check_pairs_read(struct sim_attempt *t)
{
    struct sim_op *op = t->op;
    struct sim_history *h = &op->sim->history;
    for (unsigned i = 0; i + 1 < op->n; i++) {
        unsigned key = op->keys[i];
        if (h->keys[key].kind == SIM_ACCOUNT && key % 2 == 0 &&
            op->keys[i + 1] == sim_history_partner(h, key)) {
            check_pair(t, i);
        }
    }
}

/* ---- Order ---- */

/* The serial number of a value; 0: it does not identify its write. */
static uint64_t serial_of(const struct sim_op *op, unsigned i, const struct value *v)
{
    switch (op->sim->history.keys[op->keys[i]].kind) {
    case SIM_PLAIN:
    case SIM_EXPIRING:
        return sim_value_serial(bytes_or_none(v));
    case SIM_ACCOUNT:
        return sim_account_read(bytes_or_none(v)).serial;
    case SIM_COUNTER:
    case SIM_LIST:
    case SIM_HASH:
        break;
    }
    return 0;
}

static struct sim_done make_done(const struct sim_attempt *t)
{
    const struct sim_op *op = t->op;
    struct sim_done d = {.node = t->node,
        .group = t->group,
        .connection = t->request.conn_id,
        .number = t->number,
        .index = t->request.index,
        .n = op->n};
    for (unsigned i = 0; i < op->n; i++) {
        d.keys[i] = op->keys[i];
        d.wrote[i] = t->seen[i].wrote && t->request.status == STATUS_OK ? op->serials[i] : 0;
        d.saw[i] = serial_of(op, i, t->seen[i].before);
        d.versions[i] = t->seen[i].known ? t->seen[i].version : 0;
    }
    return d;
}

/* Check the order of two transactions of one connection: key @i of @first is key @j of @second. (Without a
 * common key they may overtake each other.) */
static void compare_key(struct sim_history *h, const struct sim_done *first, unsigned i,
    const struct sim_done *second, unsigned j)
{
    const struct sim_key *key = &h->keys[first->keys[i]];
    uint64_t written = h->groups[first->group].version_base + (first->index << 16);
    if (key->lost) {
        return;
    }
    if (first->index != 0 && second->index != 0 && first->index > second->index) {
        sim_history_fail(h,
            "%s: a transaction was done by entry %" PRIu64
            ", though a later one of its connection was done by %" PRIu64,
            key->name, first->index, second->index);
    }
    if (second->wrote[j] != 0 && first->saw[i] == second->wrote[j]) {
        sim_history_fail(h,
            "%s: a transaction saw what a later one of its connection has written (%" PRIu64 ")", key->name,
            second->wrote[j]);
    }
    if (first->wrote[i] != 0 && second->versions[j] != 0 && second->versions[j] < written) {
        sim_history_fail(h,
            "%s: a transaction saw version %" PRIu64
            ", though an earlier one of its connection has written it "
            "at %" PRIu64,
            key->name, second->versions[j], first->index);
    }
    if (second->versions[j] != 0 && second->versions[j] < first->versions[i]) {
        sim_history_fail(h,
            "%s: a transaction saw version %" PRIu64
            ", though an earlier one of its connection saw version %" PRIu64,
            key->name, second->versions[j], first->versions[i]);
    }
    const struct sim_record *last = first->index == 0 ? NULL : sim_history_last_at(key, first->index);
    if (first->index == second->index && first->wrote[i] != 0 && second->wrote[j] != 0 && last != NULL &&
        last->serial == first->wrote[i]) {
        sim_history_fail(h,
            "%s: of two transactions of one connection in entry %" PRIu64 " the earlier one was done last",
            key->name, first->index);
    }
}

static void compare_transactions(struct sim *sim, const struct sim_done *first, const struct sim_done *second)
{
    for (unsigned i = 0; i < first->n; i++) {
        for (unsigned j = 0; j < second->n; j++) {
            if (first->keys[i] == second->keys[j]) {
                sim->result->ordered++;
                compare_key(&sim->history, first, i, second, j);
            }
        }
    }
}

static void check_order(struct sim_attempt *t)
{
    struct sim *sim = t->op->sim;
    struct sim_done d = make_done(t);
    for (unsigned i = 0; i < SIM_DONE_MAX; i++) {
        const struct sim_done *other = &sim->done[i];
        if (d.connection != 0 && other->number != 0 && other->node == d.node && other->group == d.group &&
            other->connection == d.connection) {
            bool first = d.number < other->number;
            compare_transactions(sim, first ? &d : other, first ? other : &d);
        }
    }
    sim->done[sim->done_next++ % SIM_DONE_MAX] = d;
}

void sim_transaction_note_deletes(struct sim_attempt *t)
{
    struct sim_history *h = &t->op->sim->history;
    bool unknown = t->request.status == STATUS_UNKNOWN; /* its entry may be applied after the deadline */
    uint64_t index = unknown ? h->groups[t->group].newest + IN_FLIGHT_MAX : t->request.index;
    for (unsigned i = 0; i < t->op->n; i++) {
        const struct sim_seen *seen = &t->seen[i];
        if (seen->wrote && (seen->after == NULL || seen->expired) &&
            (unknown || (t->request.status == STATUS_OK && index != 0))) {
            sim_history_transaction_deleted(h, t->op->keys[i], index);
        }
    }
}

void sim_transaction_check(struct sim_attempt *t)
{
    struct sim_op *op = t->op;
    struct sim_result *result = op->sim->result;
    bool wrote = false;
    for (unsigned i = 0; i < op->n; i++) {
        wrote = wrote || (t->seen[i].wrote && t->request.status == STATUS_OK);
        if (t->seen[i].was_read) {
            check_key_read(t, i);
        }
    }
    result->stale_reads += op->stale;
    result->transactions += wrote;
    result->transactions_read += !wrote;
    result->watches_failed += t->request.status == STATUS_CONDITION_FAILED;
    if (wrote != (t->request.index != 0)) {
        sim_history_fail(&op->sim->history, "a transaction that wrote %s was done by entry %" PRIu64,
            wrote ? "something" : "nothing", t->request.index);
        return;
    }
    for (unsigned i = 0; wrote && i < op->n; i++) {
        if (t->seen[i].wrote) {
            check_write(t, i);
        }
    }
    if (op->stale) {
        return; /* the keys of a stale read need not be of one moment, if the replica loaded one of them */
    }
    if (op->watches) {
        check_watches(t);
    }
    check_pairs_read(t);
    check_order(t);
    note_versions(t);
}
