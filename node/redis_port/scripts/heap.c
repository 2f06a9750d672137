#include "node/redis_port/scripts/heap.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"

#if defined(__SANITIZE_ADDRESS__) || defined(FUZZING_BUILD_MODE_UNSAFE_FOR_PRODUCTION)
enum { SMALL_BYTES_MAX = 0 }; /* so that AddressSanitizer sees the end of each block */
#else
enum { SMALL_BYTES_MAX = SCRIPT_HEAP_STEP * SCRIPT_HEAP_CLASSES };
#endif

void script_heap_init(struct script_heap *h)
{
    *h = (struct script_heap){0};
    arena_init(&h->arena);
    list_init(&h->large);
}

void script_heap_deinit(struct script_heap *h)
{
    list_for_each (it, next, &h->large) {
        free(it);
    }
    arena_deinit(&h->arena);
}

static size_t heap_class(size_t size)
{
    return (size + SCRIPT_HEAP_STEP - 1) / SCRIPT_HEAP_STEP;
}

/* Allocate (@block is NULL), resize or free (@size is 0) a large block. Its list link is stored in front of
 * it. */
static void *heap_resize_large(struct script_heap *h, void *block, size_t old_size, size_t size)
{
    struct list *link = block != NULL ? (struct list *)block - 1 : NULL;
    if (link != NULL) {
        list_remove(link);
    }
    h->large_bytes += size - old_size;
    if (size == 0) {
        free(link);
        return NULL;
    }
    link = xrealloc(link, sizeof *link + size);
    list_push_back(&h->large, link);
    return link + 1;
}

static void *heap_take(struct script_heap *h, size_t size)
{
    if (size > SMALL_BYTES_MAX) {
        return heap_resize_large(h, NULL, 0, size);
    }
    void **block = h->unused[heap_class(size)];
    if (block == NULL) {
        return arena_alloc(&h->arena, heap_class(size) * SCRIPT_HEAP_STEP);
    }
    h->unused[heap_class(size)] = *block;
    return block;
}

static void heap_give_back(struct script_heap *h, void *block, size_t size)
{
    if (size > SMALL_BYTES_MAX) {
        heap_resize_large(h, block, size, 0);
    } else {
        *(void **)block = h->unused[heap_class(size)];
        h->unused[heap_class(size)] = block;
    }
}

void *script_heap_resize(struct script_heap *h, void *block, size_t old_size, size_t size)
{
    if (old_size > SMALL_BYTES_MAX && size > SMALL_BYTES_MAX) {
        return heap_resize_large(h, block, old_size, size);
    }
    void *moved = size > 0 ? heap_take(h, size) : NULL;
    if (block != NULL) {
        if (moved != NULL) {
            memcpy(moved, block, old_size < size ? old_size : size);
        }
        heap_give_back(h, block, old_size);
    }
    return moved;
}
