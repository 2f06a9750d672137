#include "node/group/requests/native/native.h"

#include <inttypes.h>
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/integer.h"
#include "proto/fields.h"

/* The size of a result in an answer, without its value. */
enum { RESULT_FRAMING_BYTES = 64 };
/* A page of a large value ends at either limit. */
enum { PAGE_MEMBERS = 4096, PAGE_BYTES = 256 * 1024 };

/* @key was last written in the open log entry, so its version is not known yet. @result gets the write's
 * ordinal (its position in the entry), which is turned into the version when the entry applies. */
static void report_future_version(struct transaction *t, struct bytes key, struct operation_result *result)
{
    result->written = true;
    result->version = transaction_pin_version(t, key);
}

/* ---- Reads ---- */

static bool read_takes_type(const struct group_read *read, uint8_t type)
{
    if (read->page) {
        return type != VALUE_STRING;
    }
    return read->members ? value_type_has_members(type) : type == read->type;
}

/* A page is a range of the members' hashes, so it does not depend on the value's form or on the node. */
static void read_page(const struct transaction_value *now, uint64_t cursor, struct operation_result *result)
{
    struct value *tree = value_to_tree(now->value, now->type);
    const struct tree *by_hash = &value_trees(tree)->by_hash;
    struct tree_cursor place;
    struct tree_item item;
    double last = 0, end = INFINITY;
    tree_seek(by_hash, tree_rank(by_hash, (struct tree_bound){.key = (double)cursor}), &place);
    for (size_t n = 0, bytes = 0; tree_next(&place, &item); n++) {
        bytes += item.name.len;
        if (n > 0 && item.key != last && (n >= PAGE_MEMBERS || bytes > PAGE_BYTES)) {
            end = item.key;
            result->number = (int64_t)end;
            break;
        }
        last = item.key;
    }
    result->value = value_flatten_keys(tree, now->type, (double)cursor, end);
    value_unref(tree);
}

/* Give @result the flat form of what @read wants of @now, which has no head. */
static void read_value(
    const struct group_read *read, const struct transaction_value *now, struct operation_result *result)
{
    bool is_tree = value_is_tree(now->value);
    result->has_number = read->page;
    if (read->page && now->type != VALUE_LIST && (is_tree || read->cursor != 0)) {
        read_page(now, read->cursor, result);
    } else if (read->has_field && is_tree) {
        struct field field = {.name = read->field};
        uint32_t added;
        result->found = value_hash_find(now->value, field.name, &field.value);
        result->value = result->found ? value_hash_set(NULL, &field, 1, &added) : NULL;
    } else {
        result->value = is_tree ? value_to_flat(now->value, now->type) : value_ref(now->value);
    }
}

/* A number, not 0, that changes when the large value @now is replaced. */
static uint32_t value_identity(const struct transaction_value *now)
{
    struct large_head head = {0};
    (void)large_head_decode(now->type, now->value, &head);
    return (uint32_t)bytes_hash(bytes_of(head.id.data, sizeof head.id.data), 0) | 1;
}

/* Returns like transaction_get_page. */
static uint32_t get_wanted_members(
    struct transaction *t, struct bytes key, const struct group_read *read, struct transaction_value *out)
{
    if (read->page) {
        return transaction_get_page(t, key, read->cursor, PAGE_MEMBERS, out);
    }
    if (read->has_field) {
        transaction_get_named(t, key, &read->field, 1, out);
    } else {
        transaction_get_members(t, key, out);
    }
    return 0;
}

static enum status read_key(struct group_request *r, uint32_t i, struct transaction *t)
{
    const struct group_read *read = &r->read;
    struct operation_result *result = &r->results[i];
    struct transaction_value now;
    uint32_t page_end = 0, identity = 0;
    transaction_get(t, r->keys[i], &now);
    if (now.value != NULL && !read->inspect) {
        if (!read_takes_type(read, value_type_seen(now.type))) {
            return STATUS_WRONG_TYPE;
        }
        transaction_show_fields(t, r->keys[i], read->has_field ? &read->field : NULL, read->has_field, 1);
        if (!read->page && !read->has_field &&
            large_flat_bytes(now.type, now.value) > LIMIT_LARGE_VALUE_BYTES) {
            group_explain_refusal(r,
                "the %s has too many bytes for one answer: %" PRIu64 ", and the limit is %d; read it in "
                "pages, or with `wbclient export`",
                value_type_name(now.type), large_flat_bytes(now.type, now.value), LIMIT_LARGE_VALUE_BYTES);
            r->message = r->progress.refusal;
            return STATUS_TOO_BIG;
        }
        if (value_type_is_large(now.type)) {
            identity = value_identity(&now);
            page_end = get_wanted_members(t, r->keys[i], read, &now);
        }
    }
    if (now.value == NULL) {
        return STATUS_OK;
    }
    *result = (struct operation_result){.found = true,
        .type = value_type_seen(now.type),
        .number = page_end,
        .version = now.version,
        .expires_at_ms = now.expires_at_ms};
    if (read->inspect) {
        uint64_t bytes = large_flat_bytes(now.type, now.value);
        result->has_length = true;
        result->length = bytes < UINT32_MAX ? (uint32_t)bytes : UINT32_MAX;
    } else {
        result->has_length = read->page;
        result->length = read->page ? identity : 0;
        read_value(read, &now, result);
    }
    if (read->type == VALUE_HASH && !read->has_field && transaction_row_has_defaults(t, r->keys[i])) {
        result->has_number = true;
        result->number = 1;
    }
    if (!now.version_known) {
        report_future_version(t, r->keys[i], result);
    }
    return STATUS_OK;
}

enum status native_read(struct group_request *r, struct transaction *t)
{
    size_t answer_bytes = 0;
    for (uint32_t i = 0; i < r->n; i++) {
        enum status status = read_key(r, i, t);
        if (status != STATUS_OK) {
            return status;
        }
        size_t bytes = value_flat_bytes(r->results[i].value);
        transaction_add_work(t, bytes); /* the value is copied into the answer, and sent */
        answer_bytes += bytes + RESULT_FRAMING_BYTES;
        if (answer_bytes > LIMIT_FRAME_BYTES && r->n > 1) { /* a large value is read alone */
            operation_result_clear(&r->results[i]);
            r->message = "the answer is too big for one message; ask for fewer keys";
            return STATUS_TOO_BIG;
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

/* Write @effect, the effect of @op, to @t, which takes over the reference to its value. @existed: the key had
 * a value. False: the key's mapping forbids the write. */
static bool write_effect(
    struct transaction *t, const struct operation *op, bool existed, struct operation_effect *effect)
{
    if (effect->kind == EFFECT_DELETE && op->expires) {
        effect->expires_at_ms = 1; /* pass on the past expiry, so that a mapping without expiry refuses it */
    }
    struct bytes *names = NULL;
    struct transaction_change change = describe_change(op, &names);
    if (op->no_default_expiry && op->map != NULL && op->map->def->expires_by_default &&
        (change.expiry || !existed)) {
        change.expiry = change.persists = true;
    }
    char increment[INTEGER_CHARS_MAX];
    if ((op->map != NULL || op->condition == CONDITION_NONE) &&
        (op->kind == OPERATION_INCR || (op->kind == OPERATION_HASH && op->hash == HASH_INCR))) {
        change.increment = integer_print(op->delta, increment);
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
    } else {
        transaction_rely_on_copy(t, op->key);
    }
    return STATUS_OK;
}

static void await_defaults_of(
    struct transaction *t, const struct operation *op, struct transaction_value *now)
{
    if (op->map == NULL ||
        ((op->map->computed_bits | op->map->nullable_defaults) == 0 && !map_revives_columns(op->map))) {
        return;
    }
    if (op->kind == OPERATION_EXPIRE && (!op->expires || op->only_if != 0)) {
        transaction_await_expiry(t, op->key, now);
    }
    struct bytes *names = NULL;
    const struct transaction_change change = describe_change(op, &names);
    transaction_await_fields(t, op->key, change.fields, change.n_fields, 1, true);
    free(names);
}

/* Does it depend on the key's value what @op writes? For an increment, transaction_update decides that. */
static bool operation_goes_by_value(const struct operation *op)
{
    const bool sets_or_counts = op->kind == OPERATION_SET || op->kind == OPERATION_INCR ||
                                (op->kind == OPERATION_HASH && op->hash != HASH_DEL);
    return !sets_or_counts || op->condition != CONDITION_NONE || op->return_old || op->keep_expiry;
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
    await_defaults_of(t, &op, &now);
    if (operation_goes_by_value(&op)) {
        transaction_go_by_copy(t, op.key);
    }
    if (value_type_is_large(now.type) && op.kind == OPERATION_HASH && !operation_replaces_value(&op)) {
        transaction_get_members(t, op.key, &now);
    }
    if (transaction_lacks_keys(t)) {
        return STATUS_OK; /* the request runs again when the value's tree is assembled */
    }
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
        if (!write_effect(t, &op, now.value != NULL, &effect)) {
            return STATUS_INVALID; /* the evaluator knows the cause */
        }
        report_future_version(t, op.key, result);
        return STATUS_OK;
    }
    transaction_rely_on_copy(t, op.key);
    if (result->found && !now.version_known) {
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
