/* Frees a large block, such as a snapshot, without stalling the loop. The kernel needs tens of milliseconds
 * to release 500 MB. */
#ifndef WB_RAFT_BACKGROUND_FREE_H
#define WB_RAFT_BACKGROUND_FREE_H

#include <uv.h>

/* Free @block, which is from malloc and has at least @len bytes. A small block is freed at once, a large one
 * in the thread pool of @loop. */
void background_free(uv_loop_t *loop, void *block, size_t len);

#endif
