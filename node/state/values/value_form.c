#include "node/state/values/value_form.h"

enum { NODES_RELEASED_AT_ONCE = 1024 }; /* of each tree */

struct value *value_create_empty_tree(uint8_t type)
{
    return value_create_tree(
        &(struct value_trees){.by_hash = {.short_keys = type != VALUE_LIST, .has_extras = type == VALUE_ZSET},
            .flat_bytes = FIELDS_HEADER_BYTES});
}

uint64_t value_memory(const struct value *v)
{
    if (!value_is_tree(v)) {
        return v != NULL ? value_alloc_bytes(v->len) : 0;
    }
    const struct value_trees *trees = value_trees(v);
    return sizeof *v + sizeof *trees + trees->by_hash.memory + trees->by_score.memory;
}

bool value_unref_gradually(struct value *v)
{
    if (value_is_tree(v) && v->refs == 1 &&
        !(tree_release(&value_trees(v)->by_hash, NODES_RELEASED_AT_ONCE) &&
            tree_release(&value_trees(v)->by_score, NODES_RELEASED_AT_ONCE))) {
        return false;
    }
    value_unref(v);
    return true;
}
