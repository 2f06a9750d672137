#include "node/group/requests/native.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/integer.h"
#include "proto/fields.h"

/* The size of a result in an answer, without its value. */
enum { RESULT_FRAMING_BYTES = 64 };

/* @key was last written in the open log entry, so its version is not known yet. @result gets the write's
 * ordinal (its position in the entry), which is turned into the version when the entry applies. */
static void report_future_version(struct transaction *t, struct bytes key, struct operation_result *result)
{
    result->written = true;
    result->version = transaction_pin_version(t, key);
}

/* ---- Reads ---- */

static void fill_read_result(
    struct operation_result *result, const struct transaction_value *now, bool inspect)
{
    result->found = true;
    result->type = now->type;
    result->version = now->version;
    result->expires_at_ms = now->expires_at_ms;
    if (inspect) {
        result->has_length = true;
        result->length = now->value->len;
    } else {
        result->value = value_ref(now->value);
    }
}

enum status native_read(struct group_request *r, struct transaction *t)
{
    size_t answer_bytes = 0;
    for (uint32_t i = 0; i < r->n; i++) {
        struct transaction_value now;
        transaction_get(t, r->keys[i], &now);
        if (now.value != NULL && !r->read.inspect) {
            if (r->read.members ? !value_type_has_members(now.type) : now.type != r->read.type) {
                return STATUS_WRONG_TYPE;
            }
            answer_bytes += now.value->len;
            transaction_add_work(t, now.value->len); /* the value is copied into the answer, and sent */
        }
        answer_bytes += RESULT_FRAMING_BYTES;
        if (answer_bytes > LIMIT_FRAME_BYTES && r->n > 1) { /* a large value is read alone */
            r->message = "the answer is too big for one message; ask for fewer keys";
            return STATUS_TOO_BIG;
        }
        if (now.value != NULL) {
            fill_read_result(&r->results[i], &now, r->read.inspect);
            if (!now.version_known) {
                report_future_version(t, r->keys[i], &r->results[i]);
            }
        }
    }
    return STATUS_OK;
}

/* ---- Updates ---- */

/* Describe which parts of its key @op changes. The caller frees *@names. */
static struct transaction_change describe_change(const struct operation *op, struct bytes **names)
{
    struct transaction_change change = {.step = 1};
    if (op->kind == OPERATION_DEL || operation_replaces_value(op)) {
        change.whole = true;
        change.expiry = op->expires || !op->keep_expiry;
        return change;
    }
    change.string = op->kind == OPERATION_INCR || op->kind == OPERATION_APPEND;
    change.expiry = op->kind == OPERATION_EXPIRE || op->expires;
    if (op->kind == OPERATION_HASH && op->map != NULL) {
        change.fields = *names = xmalloc((fields_count(op->value) + 1) * sizeof **names);
        for (size_t at = 0; operation_next_field(op, &at, &(*names)[change.n_fields]);) {
            change.n_fields++;
        }
    }
    return change;
}

/* Write @effect, the effect of @op, to @t, which takes over the reference to its value. False: the key's
 * mapping forbids the write. */
static bool write_effect(struct transaction *t, const struct operation *op, struct operation_effect *effect)
{
    if (effect->kind == EFFECT_DELETE && op->expires) {
        effect->expires_at_ms = 1; /* pass on the past expiry, so that a mapping without expiry refuses it */
    }
    struct bytes *names = NULL;
    struct transaction_change change = describe_change(op, &names);
    char increment[INTEGER_CHARS_MAX + 1];
    if (op->map != NULL &&
        (op->kind == OPERATION_INCR || (op->kind == OPERATION_HASH && op->hash == HASH_INCR))) {
        snprintf(increment, sizeof increment, "%" PRId64, op->delta);
        change.increment = bytes_from_text(increment);
    }
    bool accepted =
        transaction_update(t, op->key, effect->type, effect->value, effect->expires_at_ms, &change);
    free(names);
    if (accepted && op->condition != CONDITION_NONE) {
        transaction_expect_absent(t, op->key);
    }
    return accepted;
}

/* Execute @op, an OPERATION_ADD or an OPERATION_APPEND_ROW. */
static enum status execute_addition(
    const struct operation *op, struct transaction *t, struct operation_result *result)
{
    struct bytes *pairs = xmalloc(2 * (size_t)fields_count(op->value) * sizeof *pairs);
    size_t n = 0, at = 0;
    for (struct field field; fields_next(op->value, &at, &field); n++) {
        pairs[2 * n] = field.name;
        pairs[2 * n + 1] = field.value;
    }
    transaction_add_work(t, op->value.len);
    char id[MAP_EVENT_ID_BYTES];
    bool accepted = op->kind == OPERATION_ADD ? transaction_add(t, op->key, pairs, n)
                                              : transaction_append_row(t, op->key, pairs, n, id);
    free(pairs);
    if (!accepted) {
        return STATUS_INVALID;
    }
    uint8_t room[LIMIT_KEY_BYTES];
    struct bytes key = op->key;
    if (op->kind == OPERATION_APPEND_ROW) {
        result->value = value_create(bytes_from_text(id));
        key = map_join_event_key(op->key, bytes_from_text(id), room);
    }
    result->found = transaction_has_value(t, key);
    if (result->found) {
        report_future_version(t, key, result);
    }
    return STATUS_OK;
}

/* Execute the @i'th operation of @r. */
static enum status execute_operation(struct group_request *r, uint32_t i, struct transaction *t)
{
    struct operation op = r->update.operations[i];
    struct operation_result *result = &r->results[i];
    if (op.kind == OPERATION_ADD || op.kind == OPERATION_APPEND_ROW) {
        return execute_addition(&op, t, result);
    }
    op.map = transaction_map(t, op.key);
    struct transaction_value now;
    transaction_get(t, op.key, &now);
    if (op.kind == OPERATION_HASH) {
        transaction_add_work(t, op.value.len); /* its fields are searched even if nothing is written */
    }

    struct operation_effect effect;
    enum status status = operation_evaluate(&op, &now, transaction_now_ms(t), &effect, result);
    if (status != STATUS_OK && now.own) {
        /* @op has failed on a value that this request wrote. That write is dropped now, so the result must
         * not describe it: refuse the request instead. */
        group_explain_refusal(r, "a key with a condition is named twice");
        return STATUS_INVALID;
    }
    if (status == STATUS_OK && effect.kind != EFFECT_NONE) {
        if (!write_effect(t, &op, &effect)) {
            return STATUS_INVALID; /* the evaluator knows the cause */
        }
        report_future_version(t, op.key, result);
    } else if (result->found && !now.version_known) {
        report_future_version(t, op.key, result);
    }
    return status;
}

enum status native_update(struct group_request *r, struct transaction *t)
{
    for (uint32_t i = 0; i < r->n; i++) {
        enum status status = execute_operation(r, i, t);
        /* Stop early: thousands of operations could each copy a large value. */
        if (status == STATUS_OK && !transaction_check_written_bytes(t)) {
            status = STATUS_TOO_BIG;
        }
        if (status == STATUS_OK) {
            continue;
        }
        for (uint32_t earlier = 0; earlier < i; earlier++) {
            operation_result_clear(&r->results[earlier]); /* all or nothing: their writes are dropped */
        }
        return status;
    }
    return STATUS_OK;
}
