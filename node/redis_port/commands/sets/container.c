#include "node/redis_port/commands/sets/container.h"

#include <stdlib.h>

#include "proto/base/alloc.h"

/* The work for one member: see transaction_work. */
enum { MEMBER_WORK_BYTES = 64, CHANGE_WORK_BYTES = 256 };

static bool refuse_above(
    struct redis_call *c, const char *verbs, uint64_t n, uint64_t most, const char *unit, const char *advice)
{
    if (n > most) {
        resp_error_of(c->out, "TOOBIG one command can %s at most %llu %s, not %llu: %s", verbs,
            (unsigned long long)most, unit, (unsigned long long)n, advice);
    }
    return n > most;
}

bool container_afford(struct redis_call *c, uint64_t members, uint64_t bytes, const char *advice)
{
    if (refuse_above(c, "read", members, LIMIT_READ_MEMBERS, "members", advice) ||
        refuse_above(c, "read", bytes, LIMIT_READ_BYTES, "bytes", advice)) {
        return false;
    }
    transaction_add_work(c->t, members * MEMBER_WORK_BYTES + bytes);
    return true;
}

bool container_afford_lookups(struct redis_call *c, uint64_t members, const char *advice)
{
    if (!container_afford(c, members, 0, advice)) {
        return false;
    }
    transaction_add_work(c->t, members * MEMBER_WORK_BYTES);
    return true;
}

bool container_afford_changes(struct redis_call *c, uint64_t members, const char *advice)
{
    if (refuse_above(c, "name, store or remove", members, LIMIT_CHANGED_MEMBERS, "members", advice)) {
        return false;
    }
    transaction_add_work(c->t, members * CHANGE_WORK_BYTES);
    return true;
}

bool container_may_store(struct redis_call *c, uint64_t members)
{
    return members <= LIMIT_CHANGED_MEMBERS ||
           container_afford_changes(c, members, "store a smaller result, or use SQL");
}

static bool container_take(struct redis_call *c, struct bytes key, uint8_t type,
    const struct transaction_value *found, struct container *out)
{
    if (found->value != NULL && found->type != type) {
        resp_error(c->out, redis_error_wrongtype);
        return false;
    }
    *out = (struct container){
        .key = key, .type = type, .value = found->value, .expires_at_ms = found->expires_at_ms};
    return true;
}

bool container_read(struct redis_call *c, struct bytes key, uint8_t type, struct container *out)
{
    struct transaction_value found;
    transaction_get_members(c->t, key, &found);
    return container_take(c, key, type, &found, out);
}

bool container_read_named(struct redis_call *c, uint8_t type, struct container *out)
{
    struct transaction_value found;
    transaction_get_named(c->t, c->args[1], c->args + 2, c->n - 2, &found);
    return container_take(c, c->args[1], type, &found, out);
}

void container_reply_count(struct redis_call *c, uint8_t type)
{
    uint8_t found;
    const uint32_t n = transaction_count_members(c->t, c->args[1], &found);
    if (n > 0 && found != type) {
        resp_error(c->out, redis_error_wrongtype);
    } else {
        resp_integer(c->out, n);
    }
}

void container_write(struct redis_call *c, const struct container *before, struct value *value)
{
    transaction_update(
        c->t, before->key, before->type, value, before->expires_at_ms, &(struct transaction_change){0});
}

void container_change(struct redis_call *c, const struct container *before, const struct set_member *changes,
    uint32_t n, struct bytes increment)
{
    if (n == 0) {
        return;
    }
    struct bytes one, *names = n == 1 ? &one : xmalloc(n * sizeof *names);
    for (uint32_t i = 0; i < n; i++) {
        names[i] = changes[i].name;
    }
    const struct transaction_change change = {
        .fields = names, .n_fields = n, .step = 1, .increment = increment};
    transaction_update(c->t, before->key, before->type, set_change(before->value, before->type, changes, n),
        before->expires_at_ms, &change);
    if (names != &one) {
        free(names);
    }
}

bool container_store(struct redis_call *c, struct bytes key, uint8_t type, struct value *value)
{
    if (value == NULL) {
        return container_store_nothing(c, key, type);
    }
    transaction_put(c->t, key, type, value, 0);
    return true;
}

bool container_store_nothing(struct redis_call *c, struct bytes key, uint8_t type)
{
    struct transaction_value found;
    transaction_get(c->t, key, &found);
    if (found.value == NULL) {
        return true;
    }
    const struct map *map = transaction_map(c->t, key);
    if (map != NULL && !(type == VALUE_STRING && map->kind->row_type == VALUE_STRING)) {
        resp_error(
            c->out, "ERR the destination is mapped to a table, and cannot be replaced by this command");
        return false;
    }
    transaction_delete(c->t, key);
    return true;
}
