/* When an allocation fails, the node prints "out of memory" and aborts, whether our code, libraft or libuv
 * made the allocation. libpq is the exception: it fails the statement with the same words. */
#ifndef WB_NODE_OUT_OF_MEMORY_H
#define WB_NODE_OUT_OF_MEMORY_H

/* Install the allocators for the whole process. Call it before any function of libraft or libuv. */
void out_of_memory_install(void);

#endif
