/* Frees a snapshot's memory without stalling the loop: the kernel takes tens of milliseconds for 500 MB. */
#ifndef WB_RAFT_BACKGROUND_FREE_H
#define WB_RAFT_BACKGROUND_FREE_H

#include <uv.h>

/* Free @block, which has at least @len bytes from malloc: a small one now, a large one in @loop's pool. */
void background_free(uv_loop_t *loop, void *block, size_t len);

#endif
