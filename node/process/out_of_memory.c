#include "node/process/out_of_memory.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include <raft.h>
#include <uv.h>

#include "node/process/log_queue.h"
#include "proto/base/alloc.h"

/* A failed allocation above this size returns NULL instead of aborting. libraft allocates whatever length a
 * peer's message states, and an absurd length must end only that connection, not the node. */
enum { PLAUSIBLE_BYTES_MAX = 1024 * 1024 * 1024 };

static void *heap_checked(void *ptr, size_t size)
{
    if (ptr == NULL && size > 0) {
        alloc_report_failure(size);
        if (size <= PLAUSIBLE_BYTES_MAX) {
            abort();
        }
    }
    return ptr;
}

static void *heap_malloc(void *data, size_t size)
{
    return heap_checked(malloc(size), size);
}

static void *heap_calloc(void *data, size_t count, size_t size)
{
    return heap_checked(calloc(count, size), count * size);
}

static void *heap_realloc(void *data, void *ptr, size_t size)
{
    return heap_checked(realloc(ptr, size), size);
}

static void *heap_aligned_alloc(void *data, size_t alignment, size_t size)
{
    return heap_checked(aligned_alloc(alignment, size), size);
}

/* The handler of SIGABRT. Some libraries abort without a message when memory runs out, for example libuv when
 * it cannot allocate a thread's stack. */
static void explain_abort(int signum)
{
    static const char words[] = "wbnode: out of memory: lower limits.memory_max, or give the process more; "
                                "see Memory in docs/operate/sizing.md\n";
    bool lacks_memory = errno == ENOMEM;
    bool log_is_read = log_queue_drain();
    if (lacks_memory && log_is_read) {
        ssize_t written = write(STDERR_FILENO, words, sizeof words - 1);
        (void)written;
    }
    raise(signum);
}

void out_of_memory_install(void)
{
    static struct raft_heap heap;
    heap = *raft_heap_get();
    heap.malloc = heap_malloc;
    heap.calloc = heap_calloc;
    heap.realloc = heap_realloc;
    heap.aligned_alloc = heap_aligned_alloc;
    raft_heap_set(&heap);
    uv_replace_allocator(xmalloc, xrealloc, xcalloc, free);
    alloc_abort_for_buffers();
    sigaction(SIGABRT, &(struct sigaction){.sa_handler = explain_abort, .sa_flags = SA_RESETHAND}, NULL);
}
