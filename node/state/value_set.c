/* Sets and sorted sets: the choice between their forms. */
#include "node/state/value_set.h"

#include "node/state/value_set_flat.h"
#include "proto/base/check.h"
#include "proto/fields.h"
#include "proto/limits.h"

uint32_t set_count(const struct value *set)
{
    return set != NULL ? fields_count(value_bytes(set)) : 0;
}

double set_find(struct value *set, struct bytes name)
{
    return flat_set_find(set, name);
}

void set_find_all(struct value *set, const struct bytes *names, uint32_t n, double *scores)
{
    flat_set_find_all(set, names, n, scores);
}

uint32_t set_rank(struct value *set, struct set_member m, bool inclusive)
{
    return flat_set_rank(set, m, inclusive);
}

void set_range(struct value *set, uint32_t first, uint32_t n, struct set_member *out)
{
    CHECK((uint64_t)first + n <= set_count(set));
    flat_set_range(set, first, n, out);
}

uint64_t set_scan(struct value *set, uint64_t cursor, uint32_t steps,
    void (*visit)(void *data, struct set_member m), void *data)
{
    if (set == NULL || cursor > UINT32_MAX) {
        return 0;
    }
    return flat_set_scan(set, (uint32_t)cursor, steps, visit, data);
}

struct value *set_change(struct value *set, uint8_t type, const struct set_member *changes, uint32_t n)
{
    return flat_set_change(set, type, changes, n);
}

struct value *set_change_owned(struct value *set, uint8_t type, const struct set_member *changes, uint32_t n)
{
    struct value *result = flat_set_change(set, type, changes, n);
    value_unref(set);
    return result;
}

bool value_is_tree(const struct value *v)
{
    (void)v;
    return false;
}

struct value *set_to_tree(struct value *set, uint8_t type)
{
    (void)type;
    return value_ref(set);
}

struct value *set_to_flat(struct value *set, uint8_t type)
{
    (void)type;
    return set->len <= LIMIT_VALUE_BYTES ? value_ref(set) : NULL;
}

uint64_t value_memory(const struct value *v)
{
    return v != NULL ? value_alloc_bytes(v->len) : 0;
}

bool value_unref_gradually(struct value *v)
{
    value_unref(v);
    return true;
}
