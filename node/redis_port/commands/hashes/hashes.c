/* Commands that set, get and remove fields of hashes. As in Redis, the arguments are checked first, then the
 * key's type, then the fields. */
#include "node/redis_port/commands/hashes/hashes.h"

#include <stdlib.h>

#include "node/redis_port/commands/sets/container.h"
#include "proto/base/alloc.h"
#include "proto/limits.h"

bool hash_read(struct redis_call *c, struct hash *out)
{
    struct transaction_value found;
    transaction_get_members(c->t, c->args[1], &found);
    *out = (struct hash){.expires_at_ms = found.expires_at_ms};
    if (found.value == NULL) {
        return true;
    }
    if (found.type != VALUE_HASH) {
        resp_error(c->out, redis_error_wrongtype);
        return false;
    }
    out->value = found.value;
    return true;
}

/* Write @value and take over its reference; NULL deletes the key. The changed fields are named by args[2],
 * args[2 + change.step], and so on. */
static void hash_write(
    struct redis_call *c, const struct hash *before, struct value *value, struct transaction_change change)
{
    if (value_is_tree(value)) {
        transaction_add_work(c->t, (uint64_t)c->n * 4 * HASH_FIELD_WORK_BYTES);
    }
    change.fields = c->args + 2;
    change.n_fields = (c->n - 2) / change.step;
    transaction_update(c->t, c->args[1], VALUE_HASH, value, before->expires_at_ms, &change);
}

void hash_write_field(
    struct redis_call *c, const struct hash *before, struct bytes text, struct bytes increment)
{
    const struct field field = {.name = c->args[2], .value = text};
    uint32_t added;
    hash_write(c, before, value_hash_set(before->value, &field, 1, &added),
        (struct transaction_change){.step = 2, .increment = increment, .if_absent = increment.data == NULL});
}

void hash_reply_too_long(struct redis_call *c)
{
    resp_error_of(c->out,
        "ERR the reply would be longer than %d bytes: ask for fewer fields at a time, or use HSCAN",
        (int)HASH_REPLY_BYTES_MAX);
}

bool hash_reply_overflows(struct redis_call *c, size_t begin)
{
    if (c->out->out->len - begin <= HASH_REPLY_BYTES_MAX) {
        return false;
    }
    c->out->out->len = begin;
    hash_reply_too_long(c);
    return true;
}

/* ---- Set ---- */

/* Set the fields of HSET or HMSET. Returns false after replying with an error. Without @counts, *@added may
 * include fields that only the table has. */
static bool set_fields(struct redis_call *c, bool counts, uint32_t *added)
{
    struct hash hash;
    if (c->n % 2 != 0) {
        redis_error_arity(c->out, c->command);
        return false;
    }
    if (!hash_read(c, &hash)) {
        return false;
    }
    uint32_t n = (c->n - 2) / 2;
    struct field *changes = xmalloc(n * sizeof *changes);
    for (uint32_t i = 0; i < n; i++) {
        changes[i] = (struct field){.name = c->args[2 + 2 * i], .value = c->args[3 + 2 * i]};
    }
    struct value *value = value_hash_set(hash.value, changes, n, added);
    free(changes);
    *added -= counts ? transaction_await_fields(c->t, c->args[1], c->args + 2, n, 2, false) : 0;
    hash_write(c, &hash, value, (struct transaction_change){.step = 2});
    return true;
}

void redis_hset(struct redis_call *c)
{
    uint32_t added;
    if (set_fields(c, true, &added)) {
        resp_integer(c->out, added);
    }
}

void redis_hmset(struct redis_call *c)
{
    uint32_t added;
    if (set_fields(c, false, &added)) {
        resp_simple(c->out, "OK");
    }
}

void redis_hsetnx(struct redis_call *c)
{
    struct hash hash;
    struct bytes there;
    if (!hash_read(c, &hash)) {
        return;
    }
    transaction_show_fields(c->t, c->args[1], c->args + 2, 1, 1);
    if (value_hash_find(hash.value, c->args[2], &there) ||
        transaction_await_fields(c->t, c->args[1], c->args + 2, 1, 1, true) > 0) {
        resp_integer(c->out, 0);
        return;
    }
    hash_write_field(c, &hash, c->args[3], bytes_of(NULL, 0));
    transaction_expect_absent(c->t, c->args[1]);
    resp_integer(c->out, 1);
}

void redis_hdel(struct redis_call *c)
{
    struct hash hash;
    if (!hash_read(c, &hash)) {
        return;
    }
    uint32_t removed;
    struct value *value = value_hash_remove(hash.value, c->args + 2, c->n - 2, &removed);
    removed += transaction_await_fields(c->t, c->args[1], c->args + 2, c->n - 2, 1, false);
    /* For a mapped row, the delete is written even if no field was removed here: the row in the database may
     * have fields that the cached copy lacks. */
    const struct map *map = transaction_map(c->t, c->args[1]);
    if (removed == 0 &&
        (hash.value == NULL || map == NULL || maps_find_collection(map->owner, c->args[1]) != NULL)) {
        value_unref(value);
    } else {
        hash_write(c, &hash, value, (struct transaction_change){.step = 1});
    }
    resp_integer(c->out, removed);
}

/* ---- Get ---- */

void redis_hget(struct redis_call *c)
{
    struct container hash;
    struct bytes value;
    if (!container_read_named(c, VALUE_HASH, &hash)) {
        return;
    }
    if (value_hash_find(hash.value, c->args[2], &value)) {
        resp_bulk(c->out, value);
    } else {
        resp_null(c->out);
    }
}

void redis_hmget(struct redis_call *c)
{
    struct container hash;
    if (!container_read_named(c, VALUE_HASH, &hash)) {
        return;
    }
    uint32_t n = c->n - 2;
    struct bytes *values = xmalloc(n * sizeof *values);
    value_hash_find_all(hash.value, c->args + 2, n, values);
    uint64_t total = 0;
    for (uint32_t i = 0; i < n; i++) {
        total += values[i].len;
    }
    bool fits = total <= HASH_REPLY_BYTES_MAX;
    if (fits) {
        resp_array(c->out, n);
    } else {
        hash_reply_too_long(c);
    }
    for (uint32_t i = 0; fits && i < n; i++) {
        if (values[i].data == NULL) {
            resp_null(c->out);
        } else {
            resp_bulk(c->out, values[i]);
        }
    }
    free(values);
}

void redis_hexists(struct redis_call *c)
{
    struct container hash;
    struct bytes value;
    if (container_read_named(c, VALUE_HASH, &hash)) {
        resp_integer(c->out, value_hash_find(hash.value, c->args[2], &value) ? 1 : 0);
    }
}

void redis_hstrlen(struct redis_call *c)
{
    struct container hash;
    struct bytes value;
    if (container_read_named(c, VALUE_HASH, &hash)) {
        resp_integer(c->out, value_hash_find(hash.value, c->args[2], &value) ? (int64_t)value.len : 0);
    }
}

void redis_hlen(struct redis_call *c)
{
    container_reply_count(c, VALUE_HASH);
}

static void reply_fields(struct redis_call *c, bool names, bool values)
{
    struct hash hash;
    if (!hash_read(c, &hash)) {
        return;
    }
    transaction_show_fields(c->t, c->args[1], NULL, 0, 0);
    const size_t begin = c->out->out->len;
    const uint32_t count = value_count(hash.value);
    uint64_t bytes = 0;
    if (value_is_tree(hash.value) && !container_afford(c, count, 0, "use HSCAN")) {
        return;
    }
    if (names && values) {
        resp_map(c->out, count);
    } else {
        resp_array(c->out, count);
    }
    struct value_cursor cursor;
    for (value_seek(hash.value, 0, &cursor); cursor.index < count;) {
        const struct field field = value_next(&cursor);
        bytes += (names ? field.name.len : 0) + (values ? field.value.len : 0);
        if (bytes > HASH_REPLY_BYTES_MAX) {
            c->out->out->len = begin;
            hash_reply_too_long(c);
            break;
        }
        if (names) {
            resp_bulk(c->out, field.name);
        }
        if (values) {
            resp_bulk(c->out, field.value);
        }
    }
    if (value_is_tree(hash.value)) {
        transaction_add_work(c->t, bytes);
    }
}

void redis_hgetall(struct redis_call *c)
{
    reply_fields(c, true, true);
}

void redis_hkeys(struct redis_call *c)
{
    reply_fields(c, true, false);
}

void redis_hvals(struct redis_call *c)
{
    reply_fields(c, false, true);
}
