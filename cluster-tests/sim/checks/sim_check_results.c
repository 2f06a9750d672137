/* Checks the results of clients against the log: each must be the result of its operation at its place in
 * the log, and none may be older than what was known when the request began. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cluster-tests/sim/checks/sim_history.h"
#include "proto/slot.h"

/* ---- What is known of a key ---- */

static void raise_floor(struct sim_history *h, struct sim_key *key, uint64_t version)
{
    struct sim_record *r = (struct sim_record *)(uintptr_t)sim_history_version(key, version);
    if (r != NULL && r->known_us == 0 && h->db != NULL) {
        r->known_us = fake_db_clock_us(h->db);
    }
    if (version > key->floor) {
        key->floor = version;
        key->gone = false;
    }
    if (version > key->acknowledged) {
        key->acknowledged = version;
    }
}

/* A client that sees that @r has expired has seen @r. */
static void raise_beyond(struct sim_history *h, struct sim_key *key, const struct sim_record *r)
{
    raise_floor(h, key, r->version);
    if (r->version + 1 > key->floor) {
        key->floor = r->version + 1;
        key->gone = true;
    }
}

/* Check the answer that @key is absent. It is true if there is a delete that is not older than what was
 * known, or a value that has expired by a stamp of the log, or if nothing was ever written. A
 * transaction's delete that another write of its entry replaced is visible only to requests that began
 * before that entry was applied. */
static void check_absent(struct sim_history *h, struct sim_key *key, const struct sim_before *before)
{
    if (before->floor == 0 || before->gone || key->lost) {
        return;
    }
    uint64_t stamp_ms = h->groups[key->group].stamp_ms;
    for (size_t i = 0; i < key->n; i++) {
        const struct sim_record *r = &key->records[i];
        if (r->version >= before->floor && r->value == NULL) {
            raise_floor(h, key, r->version);
            return;
        }
        if (r->version >= before->floor && sim_record_expired(r, stamp_ms)) {
            raise_beyond(h, key, r);
            return;
        }
    }
    uint64_t removed_version = h->groups[key->group].version_base + (key->removed << 16);
    if (key->removed != 0 && before->floor < removed_version) {
        return;
    }
    sim_history_fail(h,
        "%s: a client was answered that it is absent, though version %" PRIu64
        " was known before it asked, and had not expired by any stamp of the log",
        key->name, before->floor);
}

/* Did @r write @value? (The fields of a hash come back from the database in another order.) */
static bool record_has_value(const struct sim_record *r, struct bytes value)
{
    return r != NULL && r->value != NULL &&
           (value.data == NULL || value_same(r->type, value_bytes(r->value), value));
}

/* Check the answer that @key has @version, and @value if that is known. */
static void check_present(struct sim_history *h, struct sim_key *key, const struct sim_before *before,
    uint64_t version, struct bytes value)
{
    const struct sim_record *r = sim_history_version(key, version);
    if (!record_has_value(r, value)) {
        sim_history_fail(h,
            "%s: a client was answered with version %" PRIu64 ", but the log has another value", key->name,
            version);
        return;
    }
    if (key->lost) {
        return; /* its present value cannot be known */
    }
    if (version < before->floor) {
        sim_history_fail(h,
            "%s: a client was answered with version %" PRIu64 ", though %" PRIu64
            "%s was known before it asked",
            key->name, version, before->floor - before->gone, before->gone ? ", and that it was gone," : "");
    }
    if (sim_record_expired(r, before->stamp_ms)) {
        sim_history_fail(h,
            "%s: a client was answered with version %" PRIu64 " of %" PRIu64
            ", though the log was at %" PRIu64 " already when it asked",
            key->name, version, r->expires_at_ms, before->stamp_ms);
    }
    raise_floor(h, key, version);
}

static struct bytes result_value(const struct operation_result *result)
{
    return result->value == NULL ? bytes_of(NULL, 0) : value_bytes(result->value);
}

/* ---- Reads ---- */

void sim_history_check_read(struct sim_history *h, unsigned k, const struct sim_before *before, bool found,
    uint64_t version, struct bytes value)
{
    h->reads++;
    if (found) {
        check_present(h, &h->keys[k], before, version, value);
    } else {
        check_absent(h, &h->keys[k], before);
    }
}

void sim_history_check_exists(struct sim_history *h, unsigned k, const struct sim_before *before, bool found)
{
    struct sim_key *key = &h->keys[k];
    h->reads++;
    if (!found) {
        check_absent(h, key, before);
        return;
    }
    if (key->lost) {
        return;
    }
    for (size_t i = 0; i < key->n; i++) {
        const struct sim_record *r = &key->records[i];
        if (r->value != NULL && r->version >= before->floor && !sim_record_expired(r, before->stamp_ms)) {
            raise_floor(h, key, r->version);
            return;
        }
    }
    sim_history_fail(h, "%s: exists, though version %" PRIu64 " and what follows it are deletes", key->name,
        before->floor);
}

void sim_history_check_stale_read(
    struct sim_history *h, unsigned k, uint64_t stamp_ms, bool found, uint64_t version, struct bytes value)
{
    const struct sim_key *key = &h->keys[k];
    const struct sim_record *r = found ? sim_history_version(key, version) : NULL;
    h->reads++;
    if (found && !record_has_value(r, value)) {
        sim_history_fail(h, "%s: a stale read answered version %" PRIu64 ", but the log has another value",
            key->name, version);
    } else if (found && sim_record_expired(r, stamp_ms)) {
        sim_history_fail(h, "%s: a stale read of %" PRIu64 " answered version %" PRIu64 " of %" PRIu64,
            key->name, stamp_ms, version, r->expires_at_ms);
    }
    if (stamp_ms > h->groups[key->group].stamp_ms) {
        sim_history_fail(h, "%s: a stale read is of %" PRIu64 ", which no stamp of the log has reached",
            key->name, stamp_ms);
    }
}

/* ---- Updates: an independent model ---- */

struct claim {
    const struct operation *op;
    const struct sim_record *now;    /* the value before; NULL: absent */
    const struct sim_record *record; /* what was written */
    const struct operation_result *result;
};

static bool old_value_is_right(const struct claim *c)
{
    if (!c->op->return_old || c->now == NULL) {
        return c->result->value == NULL;
    }
    return c->result->value != NULL && bytes_equal(value_bytes(c->result->value), value_bytes(c->now->value));
}

/* Can the operation, evaluated between after_ms and stamp_ms, have given the record this expiry? An expiry
 * in the past gives a delete. */
static bool expiry_is_right(const struct claim *c)
{
    uint64_t earliest_ms = c->op->expire_ms, latest_ms = c->op->expire_ms;
    if (c->op->expire_relative) {
        earliest_ms += c->record->after_ms;
        latest_ms += c->record->stamp_ms;
    }
    if (c->record->value == NULL) {
        return c->op->expire_relative ? c->op->expire_ms == 0 : earliest_ms <= c->record->stamp_ms;
    }
    return c->record->expires_at_ms >= earliest_ms && c->record->expires_at_ms <= latest_ms;
}

static bool set_condition_holds(const struct operation *op, const struct sim_record *now)
{
    switch (op->condition) {
    case CONDITION_NONE:
        return true;
    case CONDITION_ABSENT:
        return now == NULL;
    case CONDITION_PRESENT:
        return now != NULL;
    case CONDITION_VERSION:
        return (now == NULL ? 0 : now->version) == op->if_version;
    }
    return false;
}

static bool set_is_right(const struct claim *c)
{
    const struct sim_record *r = c->record;
    if (!set_condition_holds(c->op, c->now) || !old_value_is_right(c) ||
        (r->value != NULL && !bytes_equal(value_bytes(r->value), c->op->value))) {
        return false;
    }
    if (c->op->expires) {
        return expiry_is_right(c);
    }
    uint64_t kept_ms = c->op->keep_expiry && c->now != NULL ? c->now->expires_at_ms : 0;
    return r->value != NULL && r->expires_at_ms == kept_ms;
}

static bool incr_is_right(const struct claim *c)
{
    char expected[SIM_VALUE_BYTES];
    int64_t sum = (c->now == NULL ? 0 : sim_history_number(value_bytes(c->now->value))) + c->op->delta;
    int len = snprintf(expected, sizeof expected, "%" PRId64, sum);
    return c->result->has_number && c->result->number == sum && c->record->value != NULL &&
           bytes_equal(value_bytes(c->record->value), bytes_of(expected, (size_t)len)) &&
           c->record->expires_at_ms == (c->now == NULL ? 0 : c->now->expires_at_ms);
}

static bool append_is_right(const struct claim *c)
{
    size_t kept = c->now == NULL ? 0 : c->now->value->len;
    const struct value *v = c->record->value;
    return v != NULL && v->len == kept + c->op->value.len &&
           (kept == 0 || memcmp(v->data, c->now->value->data, kept) == 0) &&
           memcmp(v->data + kept, c->op->value.data, c->op->value.len) == 0 && c->result->has_length &&
           c->result->length == v->len &&
           c->record->expires_at_ms == (c->now == NULL ? 0 : c->now->expires_at_ms);
}

static bool expire_condition_holds(const struct operation *op, const struct sim_record *now)
{
    return op->only_if == EXPIRE_ALWAYS || (op->only_if == EXPIRE_HAS_NONE) == (now->expires_at_ms == 0);
}

static bool expire_is_right(const struct claim *c)
{
    const struct sim_record *r = c->record;
    if (c->now == NULL || !expire_condition_holds(c->op, c->now) ||
        (r->value != NULL && !bytes_equal(value_bytes(r->value), value_bytes(c->now->value)))) {
        return false;
    }
    if (c->op->expires) {
        return expiry_is_right(c);
    }
    return r->value != NULL && r->expires_at_ms == 0;
}

static bool claim_is_right(const struct claim *c)
{
    switch (c->op->kind) {
    case OPERATION_SET:
        return set_is_right(c);
    case OPERATION_DEL:
        return c->now != NULL && c->record->value == NULL && c->result->found && old_value_is_right(c);
    case OPERATION_INCR:
        return incr_is_right(c);
    case OPERATION_APPEND:
        return append_is_right(c);
    case OPERATION_EXPIRE:
        return expire_is_right(c);
    case OPERATION_ADD:
    case OPERATION_APPEND_ROW:
    case OPERATION_HASH: /* the simulator writes hashes by transactions */
        break;
    }
    return false;
}

/* Is @r the result of @op at its place in the log? The value before it is in the log, too; whether that
 * had expired is not always certain. */
static bool could_have_written(const struct sim_key *key, const struct operation *op,
    const struct operation_result *result, const struct sim_record *r)
{
    const struct sim_record *last = r == key->records || r[-1].value == NULL ? NULL : r - 1;
    struct claim c = {.op = op, .record = r, .result = result};
    bool may_be_gone = last == NULL || sim_record_expired(last, r->stamp_ms);
    if (may_be_gone && claim_is_right(&c)) {
        return true;
    }
    c.now = last;
    return last != NULL && !sim_record_expired(last, r->after_ms) && claim_is_right(&c);
}

static void check_written_version(struct sim_history *h, struct sim_key *key, const struct operation *op,
    const struct operation_result *result, const struct sim_record *r)
{
    if (r == NULL) {
        sim_history_fail(h,
            "%s: a write was acknowledged as version %" PRIu64 ", which the log does not have", key->name,
            result->version);
        return;
    }
    if (!key->lost && !could_have_written(key, op, result, r)) {
        sim_history_fail(h,
            "%s: an operation of kind %d was answered with version %" PRIu64
            ", which is not its result in the log",
            key->name, (int)op->kind, result->version);
    }
    raise_floor(h, key, result->version);
    h->acknowledged++;
}

void sim_history_check_update(struct sim_history *h, unsigned k, const struct operation *op,
    const struct sim_before *before, const struct operation_result *result)
{
    struct sim_key *key = &h->keys[k];
    bool may_write_nothing = op->kind == OPERATION_DEL || op->kind == OPERATION_EXPIRE;
    const struct sim_record *r = sim_history_version(key, result->version);
    /* There was no expiry to remove. A retry that saw the write in flight has its version. */
    bool removed_none = op->kind == OPERATION_EXPIRE && !op->expires && result->found && r != NULL &&
                        r->value != NULL && r->expires_at_ms == 0 &&
                        (!result->written || !could_have_written(key, op, result, r));
    if (may_write_nothing && !result->found) {
        check_absent(h, key, before);
    } else if (removed_none) {
        check_present(h, key, before, result->version, result_value(result));
    } else if (result->written) {
        check_written_version(h, key, op, result, r);
    } else {
        sim_history_fail(
            h, "%s: an operation of kind %d is done, and wrote nothing", key->name, (int)op->kind);
    }
}

void sim_history_check_failed_condition(struct sim_history *h, unsigned k, const struct operation *op,
    const struct sim_before *before, const struct operation_result *result)
{
    struct sim_key *key = &h->keys[k];
    const struct sim_record *now = result->found ? sim_history_version(key, result->version) : NULL;
    if (result->found) {
        check_present(h, key, before, result->version, result_value(result));
    } else {
        check_absent(h, key, before);
    }
    bool holds = op->kind == OPERATION_EXPIRE ? now == NULL || expire_condition_holds(op, now)
                                              : set_condition_holds(op, now);
    if (holds) {
        sim_history_fail(
            h, "%s: a condition is said to have failed, but it holds for the returned value", key->name);
    }
}

/* ---- Transactions ---- */

void sim_history_transaction_deleted(struct sim_history *h, unsigned k, uint64_t index)
{
    struct sim_key *key = &h->keys[k];
    key->removed = index > key->removed ? index : key->removed;
}

void sim_history_check_transaction_read(struct sim_history *h, unsigned k, const struct sim_before *before,
    bool found, bool known, uint64_t version, struct bytes value)
{
    h->reads++;
    if (!known) {
        return; /* a write of an open entry may be replaced before the entry is proposed */
    }
    if (found) {
        check_present(h, &h->keys[k], before, version, value);
    } else {
        check_absent(h, &h->keys[k], before);
    }
}

const struct sim_record *sim_history_check_transaction_write(
    struct sim_history *h, unsigned k, uint64_t index, uint64_t serial, struct bytes value)
{
    struct sim_key *key = &h->keys[k];
    const struct sim_record *first = sim_history_first_at(key, index), *own = NULL;
    h->acknowledged++;
    if (first == NULL) {
        sim_history_fail(h,
            "%s: a transaction was acknowledged as entry %" PRIu64 ", which does not write it", key->name,
            index);
        return NULL;
    }
    if (serial != 0 && h->written_at[serial] != 0 && h->written_at[serial] != index) {
        sim_history_fail(h,
            "%s: a transaction was acknowledged as entry %" PRIu64 ", but its value is in that at %" PRIu64,
            key->name, index, h->written_at[serial]);
    }
    for (const struct sim_record *r = first; r < key->records + key->n && r->index == index; r++) {
        bool same = value.data == NULL ? r->value == NULL : record_has_value(r, value);
        own = same ? r : own;
    }
    if (!key->lost) {
        raise_floor(h, key, own != NULL && serial != 0 ? own->version : first->version);
    }
    return own;
}

void sim_history_check_watch(struct sim_history *h, unsigned k, uint64_t index, uint64_t noted)
{
    const struct sim_key *key = &h->keys[k];
    const struct sim_record *last = sim_history_newest_before(key, index);
    bool absent = last == NULL || last->value == NULL;
    if (!key->lost && (noted == 0 ? !absent : last == NULL || last->version != noted)) {
        sim_history_fail(h,
            "%s: a transaction that needed it to be of version %" PRIu64 " was done by entry %" PRIu64
            ", before which it was of version %" PRIu64,
            key->name, noted, index, last == NULL ? 0 : last->version);
    }
}

/* ---- Sessions, refusals ---- */

/* A session goes on in the groups that split off from its own. */
static struct sim_outcome *session_outcome(
    struct sim_history *h, uint32_t group, uint64_t session, uint64_t sequence)
{
    while (group >= h->n_born) {
        group = slot_origin(h->n_born, group);
    }
    return sim_outcome_at(&h->groups[group].once, session, sequence);
}

static void check_refused_request(
    struct sim_history *h, const struct sim_outcome *r, uint64_t session, uint64_t sequence)
{
    if (r->refused && r->index != 0 && r->status == STATUS_OK) {
        sim_history_fail(h,
            "session %" PRIu64 " was answered that its request %" PRIu64
            " was not done, but it is in the log at %" PRIu64,
            session, sequence, r->index);
    }
}

void sim_history_session_opened(struct sim_history *h, uint32_t group, uint64_t session)
{
    struct sim_outcome *opening = session_outcome(h, group, session, 0);
    if (opening->index != 0) {
        sim_history_fail(h, "two clients have the session %" PRIu64, session);
    }
    opening->index = 1;
}

void sim_history_add_outcome(struct sim_history *h, uint32_t group, uint64_t session, uint64_t sequence,
    uint64_t index, uint32_t status)
{
    struct sim_outcome *r = session_outcome(h, group, session, sequence);
    if (r->index != 0) {
        sim_history_fail(h,
            "session %" PRIu64 ", request %" PRIu64 " has two outcomes, at %" PRIu64 " and %" PRIu64, session,
            sequence, r->index, index);
    }
    r->index = index;
    r->status = status;
    check_refused_request(h, r, session, sequence);
}

void sim_history_request_refused(struct sim_history *h, uint32_t group, uint64_t session, uint64_t sequence)
{
    struct sim_outcome *r = session_outcome(h, group, session, sequence);
    r->refused = true;
    check_refused_request(h, r, session, sequence);
}

void sim_history_value_refused(struct sim_history *h, unsigned k, uint64_t serial)
{
    h->refused[serial] = true;
    if (h->written_at[serial] != 0) {
        sim_history_fail(h,
            "%s: a client was answered that value %" PRIu64
            " was not written, but it is in the log at %" PRIu64,
            h->keys[k].name, serial, h->written_at[serial]);
    }
}

/* ---- The flush ---- */

/* Is the key in quarantine, or was it at any time since @before? */
static bool in_quarantine_since(const struct sim_key *key, const struct sim_before *before)
{
    return key->quarantined || (key->quarantine_index != 0 && key->quarantine_index >= before->index);
}

/* May the database lack @version of the key, though the flush has passed it? */
static bool is_excused(const struct sim_key *key, const struct sim_before *before, uint64_t version)
{
    return key->excused >= version || in_quarantine_since(key, before);
}

void sim_history_check_flush_wait(struct sim_history *h, uint32_t group, const struct sim_before *befores)
{
    h->flush_waits++;
    for (unsigned k = 0; k < h->n_keys; k++) {
        const struct sim_key *key = &h->keys[k];
        if (key->group == group && key->db_most < befores[k].acknowledged &&
            !is_excused(key, &befores[k], befores[k].acknowledged)) {
            sim_history_fail(h,
                "%s: a wait for the flush is over, but version %" PRIu64
                ", known before it began, is not in the database, which has version %" PRIu64,
                key->name, befores[k].acknowledged, key->db_most);
        }
    }
}

void sim_history_check_flushed(
    struct sim_history *h, unsigned k, const struct sim_before *before, uint64_t version)
{
    const struct sim_key *key = &h->keys[k];
    bool excused = before == NULL ? key->excused >= version : is_excused(key, before, version);
    if (key->db_most < version && !excused) {
        sim_history_fail(h,
            "%s: a write was answered as flushed, but the database has version %" PRIu64 ", not %" PRIu64,
            key->name, key->db_most, version);
    }
}

void sim_history_check_quarantined(
    struct sim_history *h, const unsigned *keys, unsigned n, const struct sim_before *befores)
{
    for (unsigned i = 0; i < n; i++) {
        const struct sim_key *key = &h->keys[keys[i]];
        if (in_quarantine_since(key, &befores[i])) {
            return;
        }
    }
    sim_history_fail(h, "%s: a client was answered that it is in quarantine, but it never was",
        n == 0 ? "?" : h->keys[keys[0]].name);
}
