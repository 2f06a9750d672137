/* Destroys libraft's contexts for asynchronous writes without blocking the loop.
 *
 * libraft creates a context for each segment of its log, and destroys it on the loop's thread when the
 * segment is full. io_destroy(2) waits until every processor has passed a quiescent state. That takes 30 to
 * 40 ms in which the node does nothing, and under load it happens several times a second. Waiting is
 * needless, because libraft closes a writer only after its last write has ended. So a detached thread makes
 * the call.
 *
 * libraft's archive is linked with --wrap=UvOsIoDestroy (see tools/cmake/WbRaft.cmake). */
#ifndef WB_RAFT_AIO_END_H
#define WB_RAFT_AIO_END_H

#include <linux/aio_abi.h>

/* Returns 0 at once. If no thread can be created, calls libraft's own function and returns its result. */
int __wrap_UvOsIoDestroy(aio_context_t context);
/* libraft's own function. */
int __real_UvOsIoDestroy(aio_context_t context);

#endif
