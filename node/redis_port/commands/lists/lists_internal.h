/* What the files of list commands share. In a flat list, finding an item takes a walk from the first one, and
 * each change makes a copy. A long list is a tree (value_list.h). Pure. */
#ifndef WB_NODE_REDIS_LISTS_INTERNAL_H
#define WB_NODE_REDIS_LISTS_INTERNAL_H

#include "node/redis_port/commands/sets/container.h"

/* Count the work of adding or returning @n items, or of only walking over them. See transaction_work. */
static inline void items_charge_handling(struct redis_call *c, uint32_t n)
{
    enum { ITEM_WORK_BYTES = 64 };
    transaction_add_work(c->t, (uint64_t)n * ITEM_WORK_BYTES);
}

static inline void items_charge_walk(struct redis_call *c, uint32_t n)
{
    enum { STEP_WORK_BYTES = 16 };
    transaction_add_work(c->t, (uint64_t)n * STEP_WORK_BYTES);
}

/* value_seek, which counts its work. */
static inline void items_seek(
    struct redis_call *c, const struct value *list, uint32_t index, struct value_cursor *out)
{
    value_seek(list, index, out);
    if (!value_is_tree(list) && index < value_count(list)) {
        items_charge_walk(c, index);
    }
}

/* Call this before removing @n items of @list one by one. Returns false after replying with an error. */
static inline bool items_afford_removal(struct redis_call *c, const struct value *list, uint32_t n)
{
    return !value_is_tree(list) || container_afford(c, n, 0, "remove the items in steps");
}

#endif
