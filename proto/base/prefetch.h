/* Prefetching of structs that span several cache lines. Hundreds of pipelined requests do not fit into the
 * processor's cache, so a loop over requests asks for the next one while it works on the present one. */
#ifndef WB_PROTO_BASE_PREFETCH_H
#define WB_PROTO_BASE_PREFETCH_H

#include <stddef.h>
#include <stdint.h>

/* Begin to fetch @len bytes at @at, for writing. Nothing is read, so the address need not be valid. */
static inline void prefetch_bytes(const void *at, size_t len)
{
    enum { CACHE_LINE_BYTES = 64 };
    for (size_t i = 0; i < len; i += CACHE_LINE_BYTES) {
        __builtin_prefetch((const void *)((uintptr_t)at + i), 1);
    }
}

#endif
