#include "node/redis_port/commands/sets/container.h"

#include <stdlib.h>

#include "proto/base/alloc.h"

/* The work for one member: see transaction_work. */
enum { MEMBER_WORK_BYTES = 64, CHANGE_WORK_BYTES = 256 };

bool container_afford(struct redis_call *c, uint64_t members, uint64_t bytes, const char *advice)
{
    if (members > COLLECTION_MEMBERS_MAX || bytes > COLLECTION_BYTES_MAX) {
        resp_error_of(c->out, "TOOBIG one command can read at most %d members or scores, and %d bytes: %s",
            (int)COLLECTION_MEMBERS_MAX, (int)COLLECTION_BYTES_MAX, advice);
        return false;
    }
    transaction_add_work(c->t, members * MEMBER_WORK_BYTES + bytes);
    return true;
}

bool container_afford_changes(struct redis_call *c, uint64_t members, const char *advice)
{
    if (members > COLLECTION_CHANGES_MAX) {
        resp_error_of(c->out, "TOOBIG one command can look up, combine or change at most %d members: %s",
            (int)COLLECTION_CHANGES_MAX, advice);
        return false;
    }
    transaction_add_work(c->t, members * CHANGE_WORK_BYTES);
    return true;
}

bool container_read(struct redis_call *c, struct bytes key, uint8_t type, struct container *out)
{
    struct transaction_value found;
    transaction_get(c->t, key, &found);
    if (found.value != NULL && found.type != type) {
        resp_error(c->out, redis_error_wrongtype);
        return false;
    }
    *out = (struct container){
        .key = key, .type = type, .value = found.value, .expires_at_ms = found.expires_at_ms};
    return true;
}

/* Release @value, and reply with an error, if it is too large for wb.entry. */
static bool collection_check_size(struct redis_call *c, struct bytes key, uint8_t type, struct value *value)
{
    if (value == NULL || value->len <= LIMIT_VALUE_BYTES || transaction_map(c->t, key) != NULL) {
        return true;
    }
    resp_error_of(c->out, "ERR %s exceeds maximum allowed size (%d bytes): %s", value_type_name(type),
        (int)LIMIT_VALUE_BYTES,
        type == VALUE_LIST ? "shorten it with LTRIM"
                           : "keep a larger one in a table, with wb.map and members");
    value_unref(value);
    return false;
}

static bool collection_update(struct redis_call *c, const struct container *before, struct value *value,
    const struct transaction_change *change)
{
    if (!collection_check_size(c, before->key, before->type, value)) {
        return false;
    }
    transaction_update(c->t, before->key, before->type, value, before->expires_at_ms, change);
    return true;
}

bool container_write(struct redis_call *c, const struct container *before, struct value *value)
{
    return collection_update(c, before, value, &(struct transaction_change){0});
}

bool container_change(struct redis_call *c, const struct container *before, const struct set_member *changes,
    uint32_t n, struct bytes increment)
{
    if (n == 0) {
        return true;
    }
    struct bytes one, *names = n == 1 ? &one : xmalloc(n * sizeof *names);
    for (uint32_t i = 0; i < n; i++) {
        names[i] = changes[i].name;
    }
    const struct transaction_change change = {
        .fields = names, .n_fields = n, .step = 1, .increment = increment};
    bool written = collection_update(c, before, set_change(before->value, before->type, changes, n), &change);
    if (names != &one) {
        free(names);
    }
    return written;
}

bool container_store(struct redis_call *c, struct bytes key, uint8_t type, struct value *value)
{
    if (!collection_check_size(c, key, type, value)) {
        return false;
    }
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
