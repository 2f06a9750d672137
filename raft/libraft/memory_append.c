#include "raft/libraft/memory_append.h"

#include <sys/uio.h>
#include <uv.h>

/* The first members of libraft's struct UvWriter. */
struct segment_writer {
    void *data;
    uv_loop_t *loop;
    uv_file fd;
};

struct segment_write; /* libraft's struct UvWriterReq */
typedef void (*segment_write_cb)(struct segment_write *write, int status);

struct finished_write {
    struct segment_write *write; /* NULL: there is none */
    segment_write_cb cb;
};

int __wrap_UvWriterSubmit(struct segment_writer *writer, struct segment_write *write, const uv_buf_t bufs[],
    unsigned n, size_t offset, segment_write_cb cb);
/* Weak, because the shared library does not export it. Nothing calls the wrapper then. */
[[gnu::weak]] int __real_UvWriterSubmit(struct segment_writer *writer, struct segment_write *write,
    const uv_buf_t bufs[], unsigned n, size_t offset, segment_write_cb cb);

/* Set only during memory_append(). libraft's call has no argument that could carry it. */
static _Thread_local struct finished_write *finished;

int __wrap_UvWriterSubmit(struct segment_writer *writer, struct segment_write *write, const uv_buf_t bufs[],
    unsigned n, size_t offset, segment_write_cb cb)
{
    if (finished != NULL && finished->write == NULL && n == 1) {
        struct iovec bytes = {.iov_base = bufs[0].base, .iov_len = bufs[0].len};
        /* RWF_DSYNC, as in libraft: it is free on tmpfs, and keeps the write durable on any file system. */
        if (pwritev2(writer->fd, &bytes, 1, (off_t)offset, RWF_DSYNC) == (ssize_t)bytes.iov_len) {
            *finished = (struct finished_write){.write = write, .cb = cb};
            return 0;
        }
    }
    /* After a failure, libraft writes the same bytes to the same place, and handles its own result. */
    return __real_UvWriterSubmit(writer, write, bufs, n, offset, cb);
}

int memory_append(const struct raft_io *uv, struct raft_io *io, struct raft_io_append *req,
    const struct raft_entry entries[], unsigned n, raft_io_append_cb cb)
{
    struct finished_write done = {0};
    finished = &done;
    int rv = uv->append(io, req, entries, n, cb);
    finished = NULL;
    if (done.write != NULL) {
        done.cb(done.write, 0);
    }
    return rv;
}
