/* One function for each kind of operation checks the condition, makes the new value, and fills the effect. If
 * the condition or the present value does not fit, there is no effect, and the result describes the present
 * value. */
#include "node/group/requests/native/operation.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/base/integer.h"
#include "proto/limits.h"
#include "proto/maps/maps.h"

/* The arguments of operation_evaluate. */
struct evaluation {
    const struct operation *op;
    const struct transaction_value *now; /* empty if the key has expired */
    uint64_t stamp_ms;
    struct operation_effect *effect;
    struct operation_result *result;
};

void operation_result_clear(struct operation_result *result)
{
    value_unref(result->value);
    *result = (struct operation_result){0};
}

bool operation_replaces_value(const struct operation *op)
{
    return op->kind == OPERATION_SET ||
           (op->kind == OPERATION_HASH && (op->hash == HASH_REPLACE || op->hash == HASH_REPLACE_MEMBERS));
}

bool operation_needs_current(const struct operation *op)
{
    if (op->kind == OPERATION_ADD || op->kind == OPERATION_APPEND_ROW) {
        return false;
    }
    return !operation_replaces_value(op) || op->condition != CONDITION_NONE || op->return_old ||
           op->keep_expiry;
}

/* ---- Numbers ---- */

static struct value *counter_value(int64_t number)
{
    char room[INTEGER_CHARS_MAX];
    return value_create(integer_print(number, room));
}

/* ---- Expiry ---- */

/* The expiry that the operation asks for: at least 1, because 0 means never, and at most
 * OPERATION_EXPIRES_AT_MAX_MS. */
static uint64_t expiry_asked_ms(const struct evaluation *e)
{
    uint64_t at_ms = e->op->expire_ms;
    if (e->op->expire_relative) {
        at_ms = at_ms > UINT64_MAX - e->stamp_ms ? UINT64_MAX : e->stamp_ms + at_ms;
    }
    if (at_ms > OPERATION_EXPIRES_AT_MAX_MS) {
        return OPERATION_EXPIRES_AT_MAX_MS;
    }
    return at_ms > 0 ? at_ms : 1;
}

/* The expiry that a set, or a write to a hash, leaves the key with. */
static uint64_t expiry_written_ms(const struct evaluation *e)
{
    if (e->op->expires) {
        return expiry_asked_ms(e);
    }
    bool keeps = e->op->keep_expiry || !operation_replaces_value(e->op);
    return keeps && e->now->value != NULL ? e->now->expires_at_ms : 0;
}

static bool expiry_is_due(uint64_t expires_at_ms, uint64_t stamp_ms)
{
    return expires_at_ms != 0 && expires_at_ms <= stamp_ms;
}

static bool expire_condition_holds(enum operation_expire_if only_if, uint64_t old_ms, uint64_t new_ms)
{
    uint64_t before = old_ms != 0 ? old_ms : UINT64_MAX; /* `never` is later than any time */
    uint64_t after = new_ms != 0 ? new_ms : UINT64_MAX;
    switch (only_if) {
    case EXPIRE_ALWAYS:
        return true;
    case EXPIRE_HAS_NONE:
        return old_ms == 0;
    case EXPIRE_HAS_ONE:
        return old_ms != 0;
    case EXPIRE_LATER:
        return after > before;
    case EXPIRE_EARLIER:
        return after < before;
    }
    CHECK(!"a condition of an expiry");
    return false;
}

/* ---- Results and effects ---- */

/* Let the result describe the present value. This is for operations that write nothing. */
static void report_present(const struct evaluation *e)
{
    const struct transaction_value *now = e->now;
    e->result->found = now->value != NULL;
    if (now->value == NULL) {
        return;
    }
    e->result->version = now->version_known ? now->version : 0;
    if (e->op->kind == OPERATION_EXPIRE) {
        e->result->expires_at_ms = now->expires_at_ms;
    }
    if (e->op->return_old && now->type == VALUE_STRING) {
        e->result->value = value_ref(now->value);
    }
}

static enum status refuse_operation(const struct evaluation *e, enum status status)
{
    report_present(e);
    return status;
}

static void report_old_value(const struct evaluation *e)
{
    if (e->op->return_old && e->now->value != NULL) {
        e->result->value = value_ref(e->now->value);
    }
}

static void set_effect_delete(const struct evaluation *e)
{
    e->effect->kind = EFFECT_DELETE;
}

/* Takes over the reference to @value. */
static void set_effect_write(
    const struct evaluation *e, struct value *value, uint8_t type, uint64_t expires_at_ms)
{
    *e->effect = (struct operation_effect){
        .kind = EFFECT_WRITE, .value = value, .type = type, .expires_at_ms = expires_at_ms};
}

/* Check the operation's condition, and that the old value can be returned if asked for. Anything but OK
 * is the operation's status, and the result is filled. */
static enum status check_condition(const struct evaluation *e)
{
    const struct transaction_value *now = e->now;
    bool holds = false;
    if (e->op->return_old && now->value != NULL && now->type != VALUE_STRING) {
        return refuse_operation(e, STATUS_WRONG_TYPE);
    }
    switch (e->op->condition) {
    case CONDITION_NONE:
        holds = true;
        break;
    case CONDITION_ABSENT:
        holds = now->value == NULL;
        break;
    case CONDITION_PRESENT:
        holds = now->value != NULL;
        break;
    case CONDITION_VERSION:
        if (now->value == NULL || e->op->if_version == 0) {
            holds = now->value == NULL && e->op->if_version == 0;
        } else if (!now->version_known) {
            return STATUS_AGAIN;
        } else {
            holds = now->version == e->op->if_version;
        }
        break;
    }
    return holds ? STATUS_OK : refuse_operation(e, STATUS_CONDITION_FAILED);
}

/* ---- The operations ---- */

static enum status evaluate_set(const struct evaluation *e)
{
    enum status status = check_condition(e);
    if (status != STATUS_OK) {
        return status;
    }
    uint64_t expires_at_ms = expiry_written_ms(e);
    report_old_value(e);
    e->result->found = true;
    /* An expiry in the past deletes the key. That holds also if @now has no value: a blind set does not know
     * whether the database has a row. */
    if (expiry_is_due(expires_at_ms, e->stamp_ms)) {
        set_effect_delete(e);
    } else {
        set_effect_write(e, value_create(e->op->value), VALUE_STRING, expires_at_ms);
    }
    return STATUS_OK;
}

static enum status evaluate_del(const struct evaluation *e)
{
    enum status status = check_condition(e);
    if (status != STATUS_OK) {
        return status;
    }
    if (e->now->value != NULL) {
        e->result->found = true;
        report_old_value(e);
        set_effect_delete(e);
    }
    return STATUS_OK;
}

static enum status evaluate_incr(const struct evaluation *e)
{
    const struct transaction_value *now = e->now;
    int64_t number = 0;
    if (now->value != NULL && now->type != VALUE_STRING) {
        return refuse_operation(e, STATUS_WRONG_TYPE);
    }
    struct bytes text = now->value != NULL ? value_bytes(now->value) : bytes_of(NULL, 0);
    const struct map_field *field = map_find_column(e->op->map, e->op->key, (struct bytes){0});
    bool has_text = now->value != NULL ||
                    (!now->null_row && map_initial_text(e->op->map, e->op->key, (struct bytes){0}, &text));
    if (has_text && !map_parse_integer(field, text, &number)) {
        return refuse_operation(e, STATUS_NOT_A_NUMBER);
    }
    if (__builtin_add_overflow(number, e->op->delta, &number)) {
        return refuse_operation(e, STATUS_OUT_OF_RANGE);
    }
    number = map_bound_integer(field, number);
    e->result->found = true;
    e->result->has_number = true;
    e->result->number = number;
    set_effect_write(e, counter_value(number), VALUE_STRING, now->value != NULL ? now->expires_at_ms : 0);
    return STATUS_OK;
}

static enum status evaluate_append(const struct evaluation *e)
{
    const struct transaction_value *now = e->now;
    if (now->value != NULL && now->type != VALUE_STRING) {
        return refuse_operation(e, STATUS_WRONG_TYPE);
    }
    struct bytes head = now->value != NULL ? value_bytes(now->value) : bytes_of(NULL, 0);
    struct bytes tail = e->op->value;
    e->result->found = true;
    e->result->has_length = true;
    e->result->type = VALUE_STRING;
    e->result->length = (uint32_t)(head.len + tail.len);
    set_effect_write(
        e, value_create_joined(head, tail), VALUE_STRING, now->value != NULL ? now->expires_at_ms : 0);
    return STATUS_OK;
}

static enum status evaluate_expire(const struct evaluation *e)
{
    const struct transaction_value *now = e->now;
    if (now->value == NULL) {
        return STATUS_OK; /* `found` says that there was nothing to change */
    }
    uint64_t expires_at_ms = e->op->expires ? expiry_asked_ms(e) : 0;
    if (!expire_condition_holds(e->op->only_if, now->expires_at_ms, expires_at_ms)) {
        return refuse_operation(e, STATUS_CONDITION_FAILED);
    }
    if (expires_at_ms == 0 && now->expires_at_ms == 0) {
        report_present(e);
        return STATUS_OK;
    }
    e->result->found = true;
    e->result->expires_at_ms = expires_at_ms;
    if (expiry_is_due(expires_at_ms, e->stamp_ms)) {
        set_effect_delete(e);
    } else {
        set_effect_write(e, value_ref(now->value), now->type, expires_at_ms);
    }
    return STATUS_OK;
}

static enum status evaluate_hash(const struct evaluation *e)
{
    const struct transaction_value *now = e->now;
    uint8_t type = operation_is_on_members(e->op) ? (uint8_t)e->op->members_type : VALUE_HASH;
    if (now->value != NULL && now->type != type && !operation_replaces_value(e->op)) {
        return refuse_operation(e, STATUS_WRONG_TYPE);
    }
    enum status status = check_condition(e);
    if (status != STATUS_OK) {
        return status;
    }
    struct value *hash = NULL;
    int64_t number = 0;
    uint64_t expires_at_ms = expiry_written_ms(e);
    status = operation_hash_apply(e->op, now->value, &hash, &number);
    if (status == STATUS_OK) {
        *e->result = (struct operation_result){.found = true, .has_number = true, .number = number};
    }
    if (status != STATUS_OK || (e->op->hash == HASH_DEL && number == 0)) {
        report_present(e);
        if (status == STATUS_OK && e->op->map != NULL && now->value != NULL) {
            /* The copy had none of the fields to delete, but the mapped row may have them. So write the
             * unchanged copy, which makes the flush clear those columns. */
            set_effect_write(e, value_ref(now->value), VALUE_HASH, now->expires_at_ms);
        }
    } else if (hash == NULL || expiry_is_due(expires_at_ms, e->stamp_ms)) {
        set_effect_delete(e);
    } else {
        set_effect_write(e, value_ref(hash), type, expires_at_ms);
    }
    value_unref(hash);
    return status;
}

enum status operation_evaluate(const struct operation *op, const struct transaction_value *now,
    uint64_t stamp_ms, struct operation_effect *effect, struct operation_result *result)
{
    static const struct transaction_value not_there;
    bool due = now->value != NULL && expiry_is_due(now->expires_at_ms, stamp_ms);
    const struct evaluation e = {
        .op = op, .now = due ? &not_there : now, .stamp_ms = stamp_ms, .effect = effect, .result = result};
    *effect = (struct operation_effect){.kind = EFFECT_NONE};
    switch (op->kind) {
    case OPERATION_SET:
        return evaluate_set(&e);
    case OPERATION_DEL:
        return evaluate_del(&e);
    case OPERATION_INCR:
        return evaluate_incr(&e);
    case OPERATION_APPEND:
        return evaluate_append(&e);
    case OPERATION_EXPIRE:
        return evaluate_expire(&e);
    case OPERATION_HASH:
        return evaluate_hash(&e);
    case OPERATION_ADD:
    case OPERATION_APPEND_ROW:
        break;
    }
    CHECK(!"a kind of operation");
    return STATUS_INTERNAL;
}
