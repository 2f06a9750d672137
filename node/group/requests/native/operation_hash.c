/* What operations do to the fields of a hash. Types, conditions and expiry are left to operation.c. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/group/requests/native/operation.h"
#include "node/state/values/value_hash.h"
#include "node/state/values/value_list.h"
#include "node/state/values/value_set.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/integer.h"
#include "proto/maps/maps.h"

bool operation_next_field(const struct operation *op, size_t *at, struct bytes *name)
{
    struct field field;
    if (!operation_has_fields(op) || !fields_next(op->value, at, &field)) {
        return false;
    }
    *name = field.name;
    return true;
}

bool operation_hash_valid(const struct operation *op)
{
    size_t at = 0, n = 0;
    for (struct bytes name; operation_next_field(op, &at, &name);) {
        n++;
    }
    return at == op->value.len && n == fields_count(op->value) && (op->hash == HASH_INCR ? n == 1 : n > 0);
}

bool operation_members_valid(const struct operation *op)
{
    size_t value_bytes = op->members_type == VALUE_ZSET ? SCORE_BYTES : 0;
    struct field field;
    for (size_t at = 0; fields_next(op->value, &at, &field);) {
        if (field.value.len != value_bytes || (value_bytes > 0 && isnan(score_load(field.value.data)))) {
            return false;
        }
    }
    return value_type_has_members(op->members_type);
}

static struct value *append_listed_items(const struct operation *op, const struct value *old)
{
    if (old == NULL) {
        return value_create(op->value);
    }
    uint32_t n = fields_count(op->value);
    struct bytes *items = xmalloc(n * sizeof *items);
    for (size_t i = 0, at = 0; i < n; i++) {
        CHECK(operation_next_field(op, &at, &items[i]));
    }
    struct value_cursor end;
    value_seek(old, value_count(old), &end);
    struct value *list = list_replace(&end, 0, items, n, false);
    free(items);
    return list;
}

static struct value *add_listed_members(const struct operation *op, struct value *old)
{
    if (op->members_type == VALUE_LIST) {
        return append_listed_items(op, old);
    }
    struct set_member *members = xmalloc(fields_count(op->value) * sizeof *members);
    struct field field;
    uint32_t n = 0;
    for (size_t at = 0; fields_next(op->value, &at, &field);) {
        members[n++] = (struct set_member){
            .name = field.name, .score = op->members_type == VALUE_ZSET ? score_load(field.value.data) : 0};
    }
    struct value *set = set_change(old, (uint8_t)op->members_type, members, n);
    free(members);
    return set;
}

static uint32_t set_listed_fields(const struct operation *op, struct value *old, struct value **out)
{
    uint32_t n = fields_count(op->value);
    struct field *fields = xmalloc(n * sizeof *fields);
    for (size_t i = 0, at = 0; i < n; i++) {
        CHECK(fields_next(op->value, &at, &fields[i]));
    }
    uint32_t added;
    *out = value_hash_set(old, fields, n, &added);
    free(fields);
    return added;
}

static uint32_t remove_listed_fields(const struct operation *op, struct value *old, struct value **out)
{
    uint32_t n = fields_count(op->value);
    struct bytes *names = xmalloc(n * sizeof *names);
    for (size_t i = 0, at = 0; i < n; i++) {
        CHECK(operation_next_field(op, &at, &names[i]));
    }
    uint32_t removed;
    *out = value_hash_remove(old, names, n, &removed);
    free(names);
    return removed;
}

static enum status increment_listed_field(
    const struct operation *op, struct value *old, struct value **out, int64_t *sum)
{
    struct field field;
    size_t at = 0;
    int64_t number = 0;
    CHECK(operation_next_field(op, &at, &field.name));
    bool has_text = value_hash_find(old, field.name, &field.value);
    if (old == NULL && op->map != NULL) { /* a new row counts from the column's default */
        has_text = map_initial_text(op->map, op->key, field.name, &field.value);
    }
    const struct map_field *column = map_find_column(op->map, op->key, field.name);
    if (has_text && !map_parse_integer(column, field.value, &number)) {
        return STATUS_NOT_A_NUMBER;
    }
    if (__builtin_add_overflow(number, op->delta, sum)) {
        return STATUS_OUT_OF_RANGE;
    }
    *sum = map_bound_integer(column, *sum);
    char room[INTEGER_CHARS_MAX];
    field.value = integer_print(*sum, room);
    uint32_t added;
    *out = value_hash_set(old, &field, 1, &added);
    return STATUS_OK;
}

enum status operation_hash_apply(
    const struct operation *op, struct value *old, struct value **out, int64_t *number)
{
    enum status status = STATUS_OK;
    struct value *hash = NULL;
    switch (op->hash) {
    case HASH_SET:
        *number = set_listed_fields(op, old, &hash);
        break;
    case HASH_REPLACE:
        *number = set_listed_fields(op, NULL, &hash);
        break;
    case HASH_REPLACE_MEMBERS:
        hash = add_listed_members(op, NULL);
        *number = value_count(hash);
        break;
    case HASH_ADD_MEMBERS:
        hash = add_listed_members(op, old);
        *number = value_count(hash) - value_count(old);
        break;
    case HASH_DEL:
        *number = remove_listed_fields(op, old, &hash);
        break;
    case HASH_INCR:
        status = increment_listed_field(op, old, &hash, number);
        break;
    }
    *out = hash;
    return status;
}
