/* Appends to a log on tmpfs without the thread pool.
 *
 * tmpfs has no asynchronous writes, so libraft passes each write of a segment to a thread of the pool, and
 * the thread passes the result back. That costs about ten system calls, two switches of threads and a turn of
 * the loop, while the write itself only copies a block into memory that is already allocated.
 *
 * libraft's archive is linked with --wrap=UvWriterSubmit (see tools/cmake/WbRaft.cmake). During
 * memory_append(), our function writes the bytes itself. All else is left to libraft and its pool: a write
 * that has to wait for a new segment or for an earlier write, a write that has failed here in whole or in
 * part, and each write of the shared library. Threading: the loop's thread. */
#ifndef WB_RAFT_MEMORY_APPEND_H
#define WB_RAFT_MEMORY_APPEND_H

#include <raft.h>

/* Call raft_uv's function @uv->append with the other arguments, and return its result. The write
 * blocks the loop. @cb may be called before the return, so do not call this from within a call of libraft. */
int memory_append(const struct raft_io *uv, struct raft_io *io, struct raft_io_append *req,
    const struct raft_entry entries[], unsigned n, raft_io_append_cb cb);

#endif
