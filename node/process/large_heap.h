/* Makes a large heap cheaper to use: malloc keeps freed memory for reuse, and the heap gets huge pages, which
 * save page faults and misses of the TLB. A heap of less than 64 MiB is left alone.
 *
 * A thread of libuv's pool asks for the huge pages with MADV_COLLAPSE, which Linux has from 6.1 on.
 * MADV_HUGEPAGE would be simpler, but a page fault on the loop's thread would then wait while the kernel
 * compacts memory, and the kernel would fill in again the pages that an idle node has returned. */
#ifndef WB_NODE_LARGE_HEAP_H
#define WB_NODE_LARGE_HEAP_H

#include <stdbool.h>
#include <stdint.h>
#include <uv.h>

struct large_heap {
    uv_prepare_t prepare;
    uintptr_t start;
    uintptr_t seen_end;  /* the heap beyond this address is new */
    uintptr_t review_at; /* where the review of the older heap continues */
    uint64_t review_ms;  /* and when */
    bool large;
    bool busy; /* the thread pool has the following request */
    uv_work_t work;
    uintptr_t from, to;
    bool is_new;
};

/* Watch the heap of the process in each turn of @loop. Call this once, while the heap is small. */
void large_heap_start(struct large_heap *h, uv_loop_t *loop);
/* Stop watching. @h must stay valid until the loop has ended. */
void large_heap_close(struct large_heap *h);

#endif
