/* Huge pages for the heap of this process. */
#include "node/process/large_heap.h"

#include <linux/mman.h>
#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "proto/base/alloc.h"
#include "proto/test/test.h"

enum { MIB = 1024 * 1024, BLOCK_BYTES = 64 * 1024, BLOCKS = 96 * MIB / BLOCK_BYTES };

/* The number behind @name in /proc/self/smaps_rollup, in MiB. */
static long own_mib(const char *name)
{
    char text[4096] = "";
    FILE *file = fopen("/proc/self/smaps_rollup", "r");
    assert_non_null(file);
    assert_true(fread(text, 1, sizeof text - 1, file) > 0);
    fclose(file);
    assert_non_null(strstr(text, name));
    return strtol(strstr(text, name) + strlen(name), NULL, 10) / 1024;
}

/* Does malloc use the heap, which a sanitizer's malloc does not, and does the kernel give huge pages on
 * request only? */
static bool machine_fits(void)
{
    char line[64] = "";
    FILE *file = fopen("/sys/kernel/mm/transparent_hugepage/enabled", "r");
    if (file == NULL) {
        return false;
    }
    bool on_request = fgets(line, sizeof line, file) != NULL && strstr(line, "[madvise]") != NULL;
    fclose(file);
    return on_request && mallinfo2().arena > 0 && madvise(NULL, 0, MADV_COLLAPSE) == 0;
}

/* Run the loop until the new part of the heap is done, and the older heap is reviewed once. */
static void settle(struct large_heap *h, uv_loop_t *loop)
{
    uv_ref((uv_handle_t *)&h->prepare);
    h->review_at = h->start;
    h->review_ms = 0;
    do {
        uv_run(loop, UV_RUN_NOWAIT);
    } while (h->large && (h->busy || h->review_ms == 0));
}

static void fill_blocks(char **blocks, size_t from, size_t to)
{
    for (size_t i = from; i < to; i++) {
        if (blocks[i] == NULL) {
            blocks[i] = memset(xmalloc(BLOCK_BYTES), (char)i, BLOCK_BYTES);
        }
    }
}

TEST(only_a_large_heap_that_is_in_use_has_huge_pages)
{
    static char *blocks[BLOCKS];
    if (!machine_fits()) {
        skip();
    }
    uv_loop_t loop;
    uv_loop_init(&loop);
    struct large_heap h;
    large_heap_start(&h, &loop);
    fill_blocks(blocks, 0, BLOCKS / 2);
    settle(&h, &loop);
    assert_int_equal(own_mib("AnonHugePages:"), 0);

    fill_blocks(blocks, BLOCKS / 2, BLOCKS);
    settle(&h, &loop);
    assert_true(own_mib("AnonHugePages:") > 48);

    for (size_t i = 0; i < BLOCKS; i += 2) {
        free(blocks[i]);
        blocks[i] = NULL;
    }
    malloc_trim(0);
    settle(&h, &loop);
    assert_true(own_mib("Anonymous:") < 60);

    fill_blocks(blocks, 0, BLOCKS);
    settle(&h, &loop);
    assert_true(own_mib("AnonHugePages:") > 48);

    for (size_t i = 0; i < BLOCKS; i++) {
        assert_true(blocks[i][0] == (char)i && memcmp(blocks[i], blocks[i] + 1, BLOCK_BYTES - 1) == 0);
        free(blocks[i]);
    }
    large_heap_close(&h);
    uv_run(&loop, UV_RUN_DEFAULT);
    assert_int_equal(uv_loop_close(&loop), 0);
}
