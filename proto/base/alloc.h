/* Allocation that cannot fail: a node that runs out of memory aborts, and recovers from its peers after a
 * restart. The client library avoids these functions wherever it can return an error instead. */
#ifndef WB_PROTO_BASE_ALLOC_H
#define WB_PROTO_BASE_ALLOC_H

#include <stddef.h>

/* As malloc, calloc, realloc; abort with a message when there is no memory. Free with free(). */
void *xmalloc(size_t size);
void *xcalloc(size_t count, size_t size);
void *xrealloc(void *ptr, size_t size);
char *xstrdup(const char *text);

/* Write "out of memory" and @size to standard error. Any thread. */
void alloc_report_failure(size_t size);

/* From now on, abort when a struct buf cannot grow, instead of marking the buffer as failed. A program calls
 * this at the start of main. */
void alloc_abort_for_buffers(void);
/* The realloc that struct buf uses: aborts on failure only after alloc_abort_for_buffers. */
void *alloc_grow_buffer(void *ptr, size_t size);

#endif
