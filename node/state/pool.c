/* A pool of records: see pool.h. Free records are poisoned for AddressSanitizer, so that it finds a use after
 * pool_free. */
#include "node/state/pool.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/list.h"

#ifdef __SANITIZE_ADDRESS__
#include <sanitizer/asan_interface.h>
#else
#define ASAN_POISON_MEMORY_REGION(address, size)   ((void)0)
#define ASAN_UNPOISON_MEMORY_REGION(address, size) ((void)0)
#endif

/* A new block adds an eighth to the pool, so that a small pool wastes little. */
enum { GROWTH_DIVISOR = 8, BLOCK_RECORDS_MAX = 1024 };

/* The header in front of each record. */
union slot {
    struct block *block;   /* while the record is in use */
    union slot *next_free; /* after the record was freed */
};

struct block {
    struct list link; /* in pool.open, unless it is full */
    union slot *free; /* the list of freed slots; if NULL, the next unused slot is number `used` */
    uint32_t used, capacity;
    union slot slots[];
};

struct pool {
    /* Blocks that have room. Records are taken from the first, so that the others can become empty. */
    struct list open;
    size_t record_bytes;
    uint64_t used, bytes;
};

struct pool *pool_create(size_t record_bytes)
{
    CHECK(record_bytes % sizeof(union slot) == 0);
    struct pool *p = xcalloc(1, sizeof *p);
    list_init(&p->open);
    p->record_bytes = record_bytes;
    return p;
}

void pool_destroy(struct pool *p)
{
    CHECK(p->used == 0);
    free(p);
}

static size_t block_bytes(const struct pool *p, uint32_t capacity)
{
    return sizeof(struct block) + capacity * (sizeof(union slot) + p->record_bytes);
}

static void pool_grow(struct pool *p)
{
    uint64_t wanted = 1 + p->used / GROWTH_DIVISOR;
    uint32_t capacity = wanted < BLOCK_RECORDS_MAX ? (uint32_t)wanted : BLOCK_RECORDS_MAX;
    struct block *b = xmalloc(block_bytes(p, capacity));
    *b = (struct block){.capacity = capacity};
    list_push_back(&p->open, &b->link);
    p->bytes += block_bytes(p, capacity);
}

void *pool_alloc(struct pool *p)
{
    if (list_empty(&p->open)) {
        pool_grow(p);
    }
    struct block *b = list_entry(p->open.next, struct block, link);
    union slot *slot = b->free;
    if (slot != NULL) {
        b->free = slot->next_free;
        __builtin_prefetch(b->free, 1);
    } else {
        slot = &b->slots[b->used * (1 + p->record_bytes / sizeof *slot)];
    }
    slot->block = b;
    p->used++;
    if (++b->used == b->capacity) {
        list_remove(&b->link);
    }
    ASAN_UNPOISON_MEMORY_REGION(slot + 1, p->record_bytes);
    return slot + 1;
}

void pool_free(struct pool *p, void *record)
{
    union slot *slot = (union slot *)record - 1;
    struct block *b = slot->block;
    ASAN_POISON_MEMORY_REGION(record, p->record_bytes);
    slot->next_free = b->free;
    b->free = slot;
    p->used--;
    if (b->used-- == b->capacity) {
        list_push_back(&p->open, &b->link);
    }
    if (b->used == 0) {
        list_remove(&b->link);
        p->bytes -= block_bytes(p, b->capacity);
        free(b);
    }
}

uint64_t pool_bytes(const struct pool *p)
{
    return p->bytes;
}
