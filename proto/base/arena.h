/* Bump allocation: many small pieces of memory that are freed together. */
#ifndef WB_PROTO_BASE_ARENA_H
#define WB_PROTO_BASE_ARENA_H

#include <stddef.h>

struct arena_block;

struct arena {
    struct arena_block *blocks; /* newest first */
    size_t bytes;               /* total size of all blocks */
};

struct arena_room {
    _Alignas(max_align_t) unsigned char bytes[160];
};

void arena_init(struct arena *a);
/* Like arena_init, but the first allocations are made in @room, to save a short-lived arena its malloc. */
void arena_init_in(struct arena *a, struct arena_room *room);
void arena_deinit(struct arena *a);
/* Free all allocations. The newest block is kept for reuse if it has at most 64 KiB. */
void arena_reset(struct arena *a);
/* Memory aligned for any type, until reset or deinit. Never NULL (aborts when out of memory). */
void *arena_alloc(struct arena *a, size_t size);
/* Prefetch the beginning of the block that a reset has kept. */
void arena_prefetch(const struct arena *a);

#endif
