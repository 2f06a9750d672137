#include "raft/libraft/segment_fill.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <sys/vfs.h>
#include <unistd.h>

enum {
    /* Each chunk is synced before the next one is written. A sync of the log in the meantime then waits
     * behind one chunk, not behind a whole segment. */
    CHUNK_BYTES = 256 * 1024,
    ALIGN_BYTES = 4096,
};

void segment_fill_link(void)
{
}

static int allocate(int fd, off_t offset, off_t len)
{
    while (fallocate(fd, 0, offset, len) != 0) {
        if (errno != EINTR) {
            return errno;
        }
    }
    return 0;
}

static int write_zeros(int fd, const char *zeros, off_t offset, off_t len)
{
    while (len > 0) {
        size_t n = len < CHUNK_BYTES ? (size_t)len : CHUNK_BYTES;
        struct iovec chunk = {.iov_base = (void *)(uintptr_t)zeros, .iov_len = n};
        ssize_t written = pwritev2(fd, &chunk, 1, offset, RWF_DSYNC);
        if (written < 0 && errno != EINTR) {
            return errno;
        }
        if (written > 0) {
            offset += written;
            len -= written;
        }
    }
    return 0;
}

/* Bypass the page cache if possible. libraft writes with O_DIRECT too, and cached pages would slow it
 * down. */
static int fill_with_zeros(int fd, off_t offset, off_t len)
{
    /* Never written. It is not from posix_memalign, because glibc 2.36 does not reuse such a block: the heap
     * would grow with each segment. */
    static _Alignas(ALIGN_BYTES) char zeros[CHUNK_BYTES];
    int flags = fcntl(fd, F_GETFL);
    bool direct = flags >= 0 && (flags & O_DIRECT) == 0 && offset % ALIGN_BYTES == 0 &&
                  len % ALIGN_BYTES == 0 && fcntl(fd, F_SETFL, flags | O_DIRECT) == 0;
    int rv = write_zeros(fd, zeros, offset, len);
    if (direct && fcntl(fd, F_SETFL, flags) != 0 && rv == 0) {
        rv = errno;
    }
    if (rv == EINVAL && direct) { /* the disk needs a larger alignment: use the page cache */
        rv = write_zeros(fd, zeros, offset, len);
    }
    return rv;
}

static bool copies_on_write(int fd)
{
    const uint32_t zfs_magic = 0x2fc12fc1, bcachefs_magic = 0xca451a4e;
    struct statfs fs;
    if (fstatfs(fd, &fs) != 0) {
        return false;
    }
    uint32_t type = (uint32_t)fs.f_type;
    return type == BTRFS_SUPER_MAGIC || type == zfs_magic || type == bcachefs_magic;
}

/* Replaces the C library's function: see the header. */
int posix_fallocate(int fd, off_t offset, off_t len)
{
    if (offset < 0 || len <= 0) {
        return EINVAL;
    }
    int rv = allocate(fd, offset, len);
    /* Return the error unchanged, so that libraft can tell a full disk from a file system without fallocate.
     * For the latter, libraft has a fallback of its own. */
    if (rv != 0) {
        return rv;
    }
    struct stat st;
    if (fstat(fd, &st) != 0) {
        return errno;
    }
    if (st.st_nlink == 0 || copies_on_write(fd)) {
        return 0;
    }
    return fill_with_zeros(fd, offset, len);
}
