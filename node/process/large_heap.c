#include "node/process/large_heap.h"

#include <linux/mman.h>
#include <malloc.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "proto/base/check.h"

enum {
    MIB = 1024 * 1024,
    PAGE_BYTES = 4096,
    HUGE_BYTES = 2 * MIB,
    LARGE_BYTES = 64 * MIB,
    /* The heap grows in such steps, so that most of a step has huge pages before its first use. */
    GROWTH_BYTES = 4 * MIB,
    /* Larger blocks are mapped separately, and returned when they are freed. A batch of the flush is
     * smaller. */
    BLOCK_BYTES_MAX = 16 * MIB,
    /* The free end of the heap that is kept: the Raft log will need it again after each snapshot. */
    KEPT_BYTES_MAX = 256 * MIB,
    REQUEST_BYTES_MAX = 64 * MIB,
    REVIEW_MS = 1000,
    /* In a review, a huge page may make at most this many more pages resident. */
    MISSING_PAGES_MAX = 8,
};

static uintptr_t heap_end(void)
{
    return (uintptr_t)sbrk(0) / HUGE_BYTES * HUGE_BYTES;
}

/* MADV_COLLAPSE itself ignores this setting. */
static bool huge_pages_allowed(void)
{
    char line[64] = "";
    FILE *file = fopen("/sys/kernel/mm/transparent_hugepage/enabled", "re");
    if (file == NULL) {
        return false;
    }
    bool allowed = fgets(line, sizeof line, file) != NULL && strstr(line, "[never]") == NULL;
    fclose(file);
    return allowed;
}

static bool nearly_resident(void *range)
{
    unsigned char pages[HUGE_BYTES / PAGE_BYTES];
    if (mincore(range, HUGE_BYTES, pages) != 0) {
        return false;
    }
    size_t resident = 0;
    for (size_t i = 0; i < sizeof pages; i++) {
        resident += pages[i] & 1;
    }
    return resident + MISSING_PAGES_MAX >= sizeof pages;
}

/* Neither advice changes the content of memory, so malloc may use or return the range meanwhile. After a
 * failure, the range just keeps its small pages. */
static void collapse_ranges(uv_work_t *work)
{
    const struct large_heap *h = work->data;
    if (sysconf(_SC_PAGESIZE) != PAGE_BYTES || !huge_pages_allowed()) {
        return;
    }
    for (uintptr_t at = h->from; at < h->to; at += HUGE_BYTES) {
        if (h->is_new) {
            (void)madvise((void *)at, PAGE_BYTES, MADV_POPULATE_WRITE); /* an untouched range is skipped */
        }
        if (h->is_new || nearly_resident((void *)at)) {
            (void)madvise((void *)at, HUGE_BYTES, MADV_COLLAPSE);
        }
    }
}

static void on_ranges_collapsed(uv_work_t *work, int status)
{
    ((struct large_heap *)work->data)->busy = false;
}

/* Request huge pages for the first part of the range @from to @end. Returns the end of that part. */
static uintptr_t request_huge_pages(struct large_heap *h, uintptr_t from, uintptr_t end, bool is_new)
{
    h->from = from;
    h->to = end - from > REQUEST_BYTES_MAX ? from + REQUEST_BYTES_MAX : end;
    h->is_new = is_new;
    h->busy = true;
    CHECK(uv_queue_work(h->prepare.loop, &h->work, collapse_ranges, on_ranges_collapsed) == 0);
    return h->to;
}

static void watch_heap(uv_prepare_t *prepare)
{
    struct large_heap *h = prepare->data;
    uintptr_t end = heap_end();
    if (h->busy || end < h->start + LARGE_BYTES) {
        return;
    }
    if (!h->large) {
        h->large = true;
        mallopt(M_TOP_PAD, GROWTH_BYTES);
        mallopt(M_MMAP_THRESHOLD, BLOCK_BYTES_MAX);
        mallopt(M_TRIM_THRESHOLD, KEPT_BYTES_MAX);
    }
    if (h->seen_end < end) {
        h->seen_end = request_huge_pages(h, h->seen_end, end, true);
        return;
    }
    h->seen_end = end;
    /* Review the older heap: huge pages are split when an idle node returns memory, and a request can
     * fail. */
    if (uv_now(prepare->loop) >= h->review_ms) {
        h->review_ms = uv_now(prepare->loop) + REVIEW_MS;
        h->review_at = request_huge_pages(h, h->review_at < end ? h->review_at : h->start, end, false);
    }
}

void large_heap_start(struct large_heap *h, uv_loop_t *loop)
{
    uintptr_t start = heap_end() + HUGE_BYTES;
    *h = (struct large_heap){.start = start, .seen_end = start, .review_at = start};
    uv_prepare_init(loop, &h->prepare);
    h->prepare.data = h->work.data = h;
    uv_prepare_start(&h->prepare, watch_heap);
    uv_unref((uv_handle_t *)&h->prepare);
}

void large_heap_close(struct large_heap *h)
{
    uv_close((uv_handle_t *)&h->prepare, NULL);
}
