/* A pool of records of one size, allocated in blocks. Records from malloc would lie between other allocations
 * with other lifetimes, such as the Raft log, and leave holes that are too small to reuse or to give back to
 * the system. A record also takes fewer bytes in a pool. */
#ifndef WB_NODE_POOL_H
#define WB_NODE_POOL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct pool;

/* Each record begins with a mark, by which the pool finds its block. The user must not change the mark. */
struct pool_mark {
    uint16_t offset; /* from the start of the block, in units of POOL_ALIGN; 0: the record is free */
};
enum { POOL_ALIGN = 8, POOL_RECORD_BYTES_MAX = 4096 };

/* Create an empty pool; never NULL. @record_bytes, which include the mark, are a multiple of POOL_ALIGN. */
struct pool *pool_create(size_t record_bytes);
/* Give up @p (NULL is allowed). Its records stay valid, and @p is freed with the last of them. */
void pool_release(struct pool *p);
/* A record that is uninitialised behind its mark; never NULL. */
void *pool_alloc(struct pool *p);
/* Return @record to its pool. A block is freed with its last record. */
void pool_free(void *record);
size_t pool_record_bytes(const void *record);
/* Memory of all blocks, with their unused records. */
uint64_t pool_bytes(const struct pool *p);
/* The part of that which is unused. */
uint64_t pool_spare_bytes(const struct pool *p);

/* Does @p have room for more than about an eighth of its records in addition? */
bool pool_is_sparse(const struct pool *p);
/* Take the emptiest block of @p, which is sparse, out of use, and call @move for each of its records, at most
 * 2,048. @move should replace the record by a new one of @p. Returns the number of calls. */
uint32_t pool_empty_block(struct pool *p, void (*move)(void *data, void *record), void *data);

#endif
