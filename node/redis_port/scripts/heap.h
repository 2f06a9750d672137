/* The allocator of one Lua state. All its memory can be freed at once, without the help of Lua, even if the
 * state was cut off in the middle of an operation. Pure. */
#ifndef WB_NODE_SCRIPT_HEAP_H
#define WB_NODE_SCRIPT_HEAP_H

#include "proto/base/arena.h"
#include "proto/base/list.h"

enum { SCRIPT_HEAP_STEP = 16, SCRIPT_HEAP_CLASSES = 32 };

struct script_heap {
    struct arena arena;                    /* holds the small blocks */
    void *unused[SCRIPT_HEAP_CLASSES + 1]; /* a free list for each size, linked by the first word */
    struct list large;                     /* the large blocks, each from malloc */
    size_t large_bytes;
};

void script_heap_init(struct script_heap *h);
void script_heap_deinit(struct script_heap *h);
/* Like realloc, for a @block of @old_size bytes. A @size of 0 frees the block. Aborts if there is no
 * memory. */
void *script_heap_resize(struct script_heap *h, void *block, size_t old_size, size_t size);

static inline size_t script_heap_bytes(const struct script_heap *h)
{
    return h->arena.bytes + h->large_bytes;
}

#endif
