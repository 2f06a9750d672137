#include "raft/libraft/background_free.h"

#include <stdlib.h>
#include <sys/mman.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { SLICE_BYTES = 2 * 1024 * 1024 };

struct free_work {
    uv_work_t work; /* the first member */
    char *block;
    size_t len;
};

/* Release the pages in slices first. One munmap of the whole block would hold the lock of the address space,
 * and mmap and brk on the loop's thread would wait for it. */
static void free_work_cb(uv_work_t *work)
{
    struct free_work *w = (struct free_work *)work;
    size_t aligned = SLICE_BYTES - (uintptr_t)w->block % SLICE_BYTES;
    for (size_t at = aligned; at + SLICE_BYTES <= w->len; at += SLICE_BYTES) {
        (void)madvise(w->block + at, SLICE_BYTES, MADV_DONTNEED);
    }
    free(w->block);
}

static void free_work_done_cb(uv_work_t *work, int status)
{
    free(work);
}

void background_free(uv_loop_t *loop, void *block, size_t len)
{
    if (len / SLICE_BYTES < 4) {
        free(block);
        return;
    }
    struct free_work *w = xmalloc(sizeof *w);
    *w = (struct free_work){.block = block, .len = len};
    CHECK(uv_queue_work(loop, &w->work, free_work_cb, free_work_done_cb) == 0);
}
