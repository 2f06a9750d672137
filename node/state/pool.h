/* A pool of records of one size, allocated in blocks. It prevents fragmentation: if the short-lived pins came
 * from malloc, they would lie between long-lived entries, and leave holes that are too small to reuse or to
 * give back to the system. */
#ifndef WB_NODE_POOL_H
#define WB_NODE_POOL_H

#include <stddef.h>
#include <stdint.h>

struct pool;

/* Create an empty pool; never NULL. @record_bytes is a multiple of 8, and records are aligned to 8. */
struct pool *pool_create(size_t record_bytes);
/* All records must have been freed. */
void pool_destroy(struct pool *p);
/* An uninitialised record; never NULL. */
void *pool_alloc(struct pool *p);
/* Return @record to the pool. A block is freed with its last record. */
void pool_free(struct pool *p, void *record);
/* Memory of all blocks, with their unused records. */
uint64_t pool_bytes(const struct pool *p);

#endif
