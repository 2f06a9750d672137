#include "proto/base/alloc.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Global, because running out of memory concerns the whole process. See alloc_abort_for_buffers. */
static bool buffers_abort;

void alloc_report_failure(size_t size)
{
    fprintf(stderr, "out of memory: %zu bytes could not be allocated\n", size);
}

static void *check_allocated(void *ptr, size_t size)
{
    if (ptr == NULL && size > 0) {
        alloc_report_failure(size);
        abort();
    }
    return ptr;
}

void alloc_abort_for_buffers(void)
{
    buffers_abort = true;
}

void *alloc_grow_buffer(void *ptr, size_t size)
{
    return buffers_abort ? xrealloc(ptr, size) : realloc(ptr, size);
}

void *xmalloc(size_t size)
{
    return check_allocated(malloc(size), size);
}

void *xcalloc(size_t count, size_t size)
{
    return check_allocated(calloc(count, size), count * size);
}

void *xrealloc(void *ptr, size_t size)
{
    return check_allocated(realloc(ptr, size), size);
}

char *xstrdup(const char *text)
{
    size_t size = strlen(text) + 1;
    return memcpy(xmalloc(size), text, size);
}
