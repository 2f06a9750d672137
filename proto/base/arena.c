#include "proto/base/arena.h"

#include <stdalign.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/prefetch.h"

enum { ARENA_BLOCK_BYTES = 1024 };

struct __attribute__((may_alias)) arena_block {
    struct arena_block *older;
    size_t size;
    size_t used;
    bool borrowed;
    alignas(max_align_t) uint8_t data[];
};

void arena_init(struct arena *a)
{
    *a = (struct arena){0};
}

void arena_init_in(struct arena *a, struct arena_room *room)
{
    struct arena_block *block = (void *)room->bytes;
    *block = (struct arena_block){.size = sizeof *room - sizeof *block, .borrowed = true};
    *a = (struct arena){.blocks = block};
}

void arena_deinit(struct arena *a)
{
    while (a->blocks != NULL) {
        struct arena_block *block = a->blocks;
        a->blocks = block->older;
        if (!block->borrowed) {
            free(block);
        }
    }
    a->bytes = 0;
}

void arena_reset(struct arena *a)
{
    struct arena_block *keep = a->blocks;
    if (keep == NULL) {
        return;
    }
    a->blocks = keep->older;
    arena_deinit(a);
    /* One big request must not make the arena hold much memory for ever. */
    if (keep->size > 64 * ARENA_BLOCK_BYTES) {
        free(keep);
        return;
    }
    keep->older = NULL;
    keep->used = 0;
    a->blocks = keep;
    a->bytes = keep->size;
}

void *arena_alloc(struct arena *a, size_t size)
{
    size_t align = alignof(max_align_t);
    size = (size + align - 1) / align * align;
    struct arena_block *block = a->blocks;
    if (block == NULL || block->size - block->used < size) {
        /* Each new block doubles the arena, but by at most 256 KiB, unless @size needs more. */
        size_t room = a->bytes < ARENA_BLOCK_BYTES ? ARENA_BLOCK_BYTES : a->bytes;
        if (room > 256 * ARENA_BLOCK_BYTES) {
            room = 256 * ARENA_BLOCK_BYTES;
        }
        if (room < size) {
            room = size;
        }
        block = xmalloc(sizeof *block + room);
        *block = (struct arena_block){.older = a->blocks, .size = room};
        a->blocks = block;
        a->bytes += room;
    }
    void *ptr = block->data + block->used;
    block->used += size;
    return ptr;
}

void arena_prefetch(const struct arena *a)
{
    prefetch_bytes(a->blocks, ARENA_BLOCK_BYTES);
}
