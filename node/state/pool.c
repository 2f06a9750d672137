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

enum {
    /* A new block adds a sixteenth to the pool, so that a small pool wastes little, and is not sparse. */
    GROWTH_DIVISOR = 16,
    SPARSE_DIVISOR = 8,
    SPARSE_RECORDS_MIN = 16,
    BLOCK_RECORDS_MAX = 2048,
    BLOCK_BYTES_MAX = UINT16_MAX * POOL_ALIGN,
};

/* The start of a free record. */
struct __attribute__((may_alias)) free_record {
    struct pool_mark mark;
    uint16_t next; /* the offset of the block's next free record; 0: none */
};

/* The records follow this header. */
struct block {
    struct list link; /* in pool.open, unless the block is full or retired */
    struct pool *pool;
    uint32_t used, capacity;
    uint32_t touched; /* records from this number on were never used */
    uint16_t free;    /* the offset of the first freed record; 0: none */
    bool retired;     /* by pool_empty_block */
};

struct pool {
    /* Blocks that have room. Records are taken from the first, so that the others can become empty. */
    struct list open;
    size_t record_bytes;
    uint64_t used, bytes;
    uint64_t spare; /* the records that open blocks have room for */
    bool released;
};

struct pool *pool_create(size_t record_bytes)
{
    CHECK(record_bytes > 0 && record_bytes % POOL_ALIGN == 0 && record_bytes <= POOL_RECORD_BYTES_MAX);
    struct pool *p = xcalloc(1, sizeof *p);
    list_init(&p->open);
    p->record_bytes = record_bytes;
    return p;
}

void pool_release(struct pool *p)
{
    if (p != NULL && p->used > 0) {
        p->released = true;
    } else {
        free(p);
    }
}

static size_t block_bytes(const struct pool *p, uint64_t records)
{
    return sizeof(struct block) + records * p->record_bytes;
}

static struct free_record *block_record(struct block *b, size_t offset)
{
    return (struct free_record *)((uintptr_t)b + offset * POOL_ALIGN);
}

static struct block *block_of_record(const void *record)
{
    size_t offset = ((const struct free_record *)record)->mark.offset;
    CHECK(offset != 0 && "the record is in use");
    return (struct block *)((uintptr_t)record - offset * POOL_ALIGN);
}

static void pool_grow(struct pool *p)
{
    uint64_t records = 1 + p->used / GROWTH_DIVISOR;
    if (records > BLOCK_RECORDS_MAX) {
        records = BLOCK_RECORDS_MAX;
    }
    if (block_bytes(p, records) > BLOCK_BYTES_MAX) {
        records = (BLOCK_BYTES_MAX - sizeof(struct block)) / p->record_bytes;
    }
    struct block *b = xmalloc(block_bytes(p, records));
    *b = (struct block){.pool = p, .capacity = (uint32_t)records};
    list_push_back(&p->open, &b->link);
    p->bytes += block_bytes(p, records);
    p->spare += records;
}

void *pool_alloc(struct pool *p)
{
    if (list_empty(&p->open)) {
        pool_grow(p);
    }
    struct block *b = list_entry(p->open.next, struct block, link);
    size_t offset = b->free;
    if (offset != 0) {
        b->free = block_record(b, offset)->next;
        __builtin_prefetch(block_record(b, b->free), 1);
    } else {
        offset = block_bytes(p, b->touched++) / POOL_ALIGN;
    }
    p->used++;
    p->spare--;
    if (++b->used == b->capacity) {
        list_remove(&b->link);
    }
    struct free_record *record = block_record(b, offset);
    ASAN_UNPOISON_MEMORY_REGION(record, p->record_bytes);
    record->mark.offset = (uint16_t)offset;
    return record;
}

static void block_free_if_empty(struct pool *p, struct block *b)
{
    if (b->used > 0) {
        return;
    }
    if (!b->retired) {
        p->spare -= b->capacity;
    }
    list_remove(&b->link);
    p->bytes -= block_bytes(p, b->capacity);
    free(b);
}

void pool_free(void *record)
{
    struct block *b = block_of_record(record);
    struct pool *p = b->pool;
    struct free_record *freed = record;
    uint16_t offset = freed->mark.offset;
    *freed = (struct free_record){.next = b->free};
    b->free = offset;
    ASAN_POISON_MEMORY_REGION((char *)record + POOL_ALIGN, p->record_bytes - POOL_ALIGN);
    if (!b->retired) {
        p->spare++;
        if (b->used == b->capacity) {
            list_push_back(&p->open, &b->link);
        }
    }
    b->used--;
    block_free_if_empty(p, b);
    if (--p->used == 0 && p->released) {
        free(p);
    }
}

size_t pool_record_bytes(const void *record)
{
    return block_of_record(record)->pool->record_bytes;
}

uint64_t pool_bytes(const struct pool *p)
{
    return p->bytes;
}

uint64_t pool_spare_bytes(const struct pool *p)
{
    return p->spare * p->record_bytes;
}

/* ---- Compaction ---- */

bool pool_is_sparse(const struct pool *p)
{
    return p->spare > p->used / SPARSE_DIVISOR + SPARSE_RECORDS_MIN;
}

static struct block *emptiest_block(const struct pool *p)
{
    struct block *best = list_entry(p->open.next, struct block, link);
    list_for_each (link, tmp, &p->open) {
        struct block *b = list_entry(link, struct block, link);
        if (b->used * best->capacity < best->used * b->capacity) {
            best = b;
        }
    }
    return best;
}

uint32_t pool_empty_block(struct pool *p, void (*move)(void *data, void *record), void *data)
{
    CHECK(pool_is_sparse(p));
    struct block *b = emptiest_block(p);
    uint32_t records = b->used;
    list_remove(&b->link);
    b->retired = true;
    p->spare -= b->capacity - b->used;
    b->used++; /* keeps the block until the end of the loop */
    for (uint32_t i = 0; i < b->touched; i++) {
        struct free_record *record = block_record(b, block_bytes(p, i) / POOL_ALIGN);
        if (record->mark.offset != 0) {
            move(data, record);
        }
    }
    b->used--;
    block_free_if_empty(p, b);
    return records;
}
