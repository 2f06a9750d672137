/* libwbcache: operations on hashes, sets, sorted sets, lists, counters and events, built on wbcache_op.c.
 * Fields are sent in the encoding of proto/fields.h. */
#include <stdlib.h>
#include <string.h>

#include "proto/fields.h"
#include "proto/pb.h"
#include "proto/scores.h"
#include "proto/value_type.h"
#include "rpc/client/client.h"

/* ---- Requests ---- */

static struct bytes field_value_sent(const struct wbcache_op *op, const struct wbcache_field *field)
{
    bool sets = op->kind == WBCACHE_OP_HSET || op->kind == WBCACHE_OP_HREPLACE ||
                op->kind == WBCACHE_OP_ZREPLACE || op->kind == WBCACHE_OP_ZADD ||
                client_op_is_row_write(op->kind);
    return sets ? bytes_of(field->value, field->value_len) : bytes_of(NULL, 0);
}

int client_check_fields(struct wbcache *cache, const char *what, const struct wbcache_op *op,
    const struct wbcache_field *fields, size_t n)
{
    if (!client_op_is_on_hash(op->kind) || op->kind == WBCACHE_OP_HGETALL || op->kind == WBCACHE_OP_MEMBERS ||
        op->kind == WBCACHE_OP_PAGE) {
        if (n > 0) {
            return client_fail(cache, WBCACHE_INVALID, "%s: it takes no fields", what);
        }
        return WBCACHE_OK;
    }
    bool one = op->kind == WBCACHE_OP_HGET || op->kind == WBCACHE_OP_HINCR;
    if (fields == NULL || n == 0 || (one && n > 1)) {
        return client_fail(
            cache, WBCACHE_INVALID, "%s: it takes %s one field", what, one ? "exactly" : "at least");
    }
    if (op->return_old) {
        return client_fail(cache, WBCACHE_INVALID, "%s: return_old is for strings only", what);
    }
    if (client_op_is_row_write(op->kind) &&
        (op->condition != WBCACHE_IF_ANY || op->expire_after_ms != 0 || op->expire_at_ms != 0)) {
        return client_fail(cache, WBCACHE_INVALID, "%s: it takes no condition and no expiry", what);
    }
    bool event = op->kind == WBCACHE_OP_APPEND_ROW;
    size_t bytes_max = event ? LIMIT_EVENT_BYTES : LIMIT_VALUE_BYTES;
    if (n == 1 && !client_op_is_row_write(op->kind)) {
        bytes_max = LIMIT_LARGE_VALUE_BYTES;
    }
    /* `bytes` is a lower bound of the encoded size. That suffices to keep the request within a frame; the
     * node checks the exact size. */
    size_t bytes = 0;
    for (size_t i = 0; i < n; i++) {
        const struct bytes parts[] = {
            bytes_of(fields[i].name, fields[i].name_len), field_value_sent(op, &fields[i])};
        for (size_t k = 0; k < 2; k++) {
            if (parts[k].data == NULL && parts[k].len > 0) {
                return client_fail(
                    cache, WBCACHE_INVALID, "%s: field %zu has a length, but no bytes", what, i);
            }
            if (parts[k].len >= bytes_max - bytes) {
                return client_fail(cache, WBCACHE_TOO_BIG, "%s: %s have at most %zu MiB", what,
                    event ? "the values of an event" : "the fields or members of this call", bytes_max >> 20);
            }
            bytes += parts[k].len + 1;
        }
    }
    return WBCACHE_OK;
}

static void hash_pack_write(struct buf *body, const struct wbcache_op *op, struct bytes list)
{
    static const Wbrpc__Request__OpCase cases[] = {
        [WBCACHE_OP_HSET] = WBRPC__REQUEST__OP_HSET,
        [WBCACHE_OP_HREPLACE] = WBRPC__REQUEST__OP_HREPLACE,
        [WBCACHE_OP_HDEL] = WBRPC__REQUEST__OP_HDEL,
        [WBCACHE_OP_HINCR] = WBRPC__REQUEST__OP_HINCR,
        [WBCACHE_OP_SREPLACE] = WBRPC__REQUEST__OP_REPLACE_MEMBERS,
        [WBCACHE_OP_ZREPLACE] = WBRPC__REQUEST__OP_REPLACE_MEMBERS,
        [WBCACHE_OP_LREPLACE] = WBRPC__REQUEST__OP_REPLACE_MEMBERS,
        [WBCACHE_OP_SADD] = WBRPC__REQUEST__OP_ADD_MEMBERS,
        [WBCACHE_OP_ZADD] = WBRPC__REQUEST__OP_ADD_MEMBERS,
        [WBCACHE_OP_RPUSH] = WBRPC__REQUEST__OP_ADD_MEMBERS,
    };
    static const uint8_t types[] = {[WBCACHE_OP_SREPLACE] = VALUE_SET,
        [WBCACHE_OP_ZREPLACE] = VALUE_ZSET,
        [WBCACHE_OP_LREPLACE] = VALUE_LIST,
        [WBCACHE_OP_SADD] = VALUE_SET,
        [WBCACHE_OP_ZADD] = VALUE_ZSET,
        [WBCACHE_OP_RPUSH] = VALUE_LIST};
    Wbrpc__HashWrite msg = WBRPC__HASH_WRITE__INIT;
    msg.key = pb_borrow(bytes_of(op->key, op->key_len));
    msg.fields = pb_borrow(list);
    msg.type = types[op->kind];
    msg.has_type = msg.type != 0;
    msg.has_delta = op->kind == WBCACHE_OP_HINCR;
    msg.delta = op->delta;
    msg.has_condition = op->condition != WBCACHE_IF_ANY;
    msg.condition = (Wbrpc__Condition)op->condition;
    msg.has_version = op->condition == WBCACHE_IF_VERSION;
    msg.version = op->if_version;
    msg.has_keep_expiry = msg.keep_expiry = op->keep_expiry;
    msg.has_no_default_expiry = msg.no_default_expiry = op->expire_if == WBCACHE_EXPIRE_NO_DEFAULT;
    msg.has_expire_after_ms = op->expire_after_ms != 0;
    msg.expire_after_ms = op->expire_after_ms;
    msg.has_expire_at_ms = op->expire_at_ms != 0;
    msg.expire_at_ms = op->expire_at_ms;
    request_body(body, cases[op->kind], &msg.base);
}

static void hash_pack_row_write(struct buf *body, const struct wbcache_op *op, struct bytes list)
{
    Wbrpc__RowWrite msg = WBRPC__ROW_WRITE__INIT;
    msg.key = pb_borrow(bytes_of(op->key, op->key_len));
    msg.fields = pb_borrow(list);
    request_body(
        body, op->kind == WBCACHE_OP_ADD ? WBRPC__REQUEST__OP_ADD : WBRPC__REQUEST__OP_APPEND_ROW, &msg.base);
}

void client_pack_hash_op(
    struct buf *body, const struct wbcache_op *op, const struct wbcache_field *fields, size_t n)
{
    if (op->kind == WBCACHE_OP_HGET || op->kind == WBCACHE_OP_HGETALL) {
        Wbrpc__HashRead msg = WBRPC__HASH_READ__INIT;
        msg.key = pb_borrow(bytes_of(op->key, op->key_len));
        if (n > 0) {
            msg.has_field = 1;
            msg.field = pb_borrow(bytes_of(fields->name, fields->name_len));
        }
        request_body(body, WBRPC__REQUEST__OP_HGET, &msg.base);
        return;
    }
    if (op->kind == WBCACHE_OP_MEMBERS) {
        Wbrpc__MembersRead msg = WBRPC__MEMBERS_READ__INIT;
        msg.key = pb_borrow(bytes_of(op->key, op->key_len));
        request_body(body, WBRPC__REQUEST__OP_MEMBERS, &msg.base);
        return;
    }
    if (op->kind == WBCACHE_OP_PAGE) {
        Wbrpc__PageRead msg = WBRPC__PAGE_READ__INIT;
        msg.key = pb_borrow(bytes_of(op->key, op->key_len));
        msg.has_cursor = op->delta != 0;
        msg.cursor = (uint64_t)op->delta;
        request_body(body, WBRPC__REQUEST__OP_PAGE, &msg.base);
        return;
    }
    struct buf list = {0};
    fields_begin(&list);
    for (size_t i = 0; i < n; i++) {
        fields_add(&list, bytes_of(fields[i].name, fields[i].name_len), field_value_sent(op, &fields[i]));
    }
    fields_end(&list, (uint32_t)n);
    if (client_op_is_row_write(op->kind)) {
        hash_pack_row_write(body, op, buf_bytes(&list));
    } else {
        hash_pack_write(body, op, buf_bytes(&list));
    }
    if (list.failed) {
        body->failed = true;
    }
    buf_deinit(&list);
}

/* ---- Reading all fields ---- */

bool wbcache_next_field(const struct wbcache_result *result, size_t *at, struct wbcache_field *field)
{
    struct field next;
    if (!fields_next(bytes_of(result->value, result->value_len), at, &next)) {
        return false;
    }
    *field = (struct wbcache_field){next.name.data, next.name.len, next.value.data, next.value.len};
    return true;
}

/* Copy @data and a 0 byte to *@to, and advance *@to past them. Returns the copy. */
static const char *hash_copy_text(char **to, const void *data, size_t len)
{
    char *copy = memcpy(*to, data, len);
    copy[len] = '\0';
    *to += len + 1;
    return copy;
}

int wbcache_hgetall(struct wbcache *cache, const void *key, size_t key_len, struct wbcache_field **fields,
    size_t *n, uint64_t *version)
{
    struct wbcache_result result;
    struct wbcache_op op = {.kind = WBCACHE_OP_HGETALL, .key = key, .key_len = key_len};
    if (fields == NULL || n == NULL) {
        client_enter(cache);
        return client_fail(cache, WBCACHE_INVALID, "hgetall: no place for the fields is given");
    }
    if (wbcache_do(cache, &op, &result) != WBCACHE_OK) {
        return result.code;
    }
    struct wbcache_field field;
    size_t count = 0;
    for (size_t at = 0; wbcache_next_field(&result, &at, &field);) {
        count++;
    }
    if (count == 0 || count != fields_count(bytes_of(result.value, result.value_len))) {
        return client_misfit(cache, "hgetall");
    }
    /* value_len bytes suffice for the texts and their 0 bytes: value_len includes a length prefix of at least
     * one byte for each text, and the prefixes are not copied. */
    struct wbcache_field *copy = malloc(count * sizeof *copy + result.value_len);
    if (copy == NULL) {
        return client_no_memory(cache, "hgetall");
    }
    char *texts = (char *)(copy + count);
    for (size_t i = 0, at = 0; wbcache_next_field(&result, &at, &field); i++) {
        field.name = hash_copy_text(&texts, field.name, field.name_len);
        field.value = hash_copy_text(&texts, field.value, field.value_len);
        copy[i] = field;
    }
    *fields = copy;
    *n = count;
    if (version != NULL) {
        *version = result.version;
    }
    return WBCACHE_OK;
}

/* ---- The common writes ---- */

static int hash_run_counted(struct wbcache *cache, const struct wbcache_op *op,
    const struct wbcache_field *fields, size_t n, size_t *count, uint64_t *version)
{
    struct wbcache_result result;
    if (wbcache_do_fields(cache, op, fields, n, &result) == WBCACHE_OK) {
        if (count != NULL) {
            *count = (size_t)result.number;
        }
        if (version != NULL) {
            *version = result.version;
        }
    }
    return result.code;
}

int wbcache_hset(struct wbcache *cache, const void *key, size_t key_len, const struct wbcache_field *fields,
    size_t n, size_t *added, uint64_t *version)
{
    struct wbcache_op op = {.kind = WBCACHE_OP_HSET, .key = key, .key_len = key_len};
    return hash_run_counted(cache, &op, fields, n, added, version);
}

int wbcache_hdel(struct wbcache *cache, const void *key, size_t key_len, const struct wbcache_field *fields,
    size_t n, size_t *removed)
{
    struct wbcache_op op = {.kind = WBCACHE_OP_HDEL, .key = key, .key_len = key_len};
    return hash_run_counted(cache, &op, fields, n, removed, NULL);
}

int wbcache_hincr(struct wbcache *cache, const void *key, size_t key_len, const void *name, size_t name_len,
    int64_t delta, int64_t *sum, uint64_t *version)
{
    struct wbcache_result result;
    struct wbcache_op op = {.kind = WBCACHE_OP_HINCR, .key = key, .key_len = key_len, .delta = delta};
    struct wbcache_field field = {.name = name, .name_len = name_len};
    if (wbcache_do_fields(cache, &op, &field, 1, &result) == WBCACHE_OK) {
        if (sum != NULL) {
            *sum = result.number;
        }
        if (version != NULL) {
            *version = result.version;
        }
    }
    return result.code;
}

/* ---- Scores ---- */

void wbcache_encode_score(double score, unsigned char value[WBCACHE_SCORE_BYTES])
{
    score_store(value, score);
}

double wbcache_field_score(const struct wbcache_field *member)
{
    return member->value_len == SCORE_BYTES ? score_load(member->value) : 0;
}

/* ---- Counters and events ---- */

int wbcache_add(struct wbcache *cache, const void *key, size_t key_len, const struct wbcache_field *fields,
    size_t n, uint64_t *version)
{
    struct wbcache_op op = {.kind = WBCACHE_OP_ADD, .key = key, .key_len = key_len};
    return hash_run_counted(cache, &op, fields, n, NULL, version);
}

int wbcache_append_row(struct wbcache *cache, const void *key, size_t key_len,
    const struct wbcache_field *fields, size_t n, char *id)
{
    struct wbcache_result result;
    struct wbcache_op op = {.kind = WBCACHE_OP_APPEND_ROW, .key = key, .key_len = key_len};
    if (wbcache_do_fields(cache, &op, fields, n, &result) != WBCACHE_OK || id == NULL) {
        return result.code;
    }
    if (result.value == NULL || result.value_len >= WBCACHE_EVENT_ID_BYTES) {
        return client_fail(cache, WBCACHE_UNKNOWN, "append_row: the node's answer has no valid id");
    }
    hash_copy_text(&id, result.value, result.value_len);
    return WBCACHE_OK;
}
