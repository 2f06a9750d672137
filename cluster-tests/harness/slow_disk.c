/* Wraps libraft's writer in wbnode (the linker's --wrap): a write to the log does not begin while the file
 * $WB_DISK_HOLD exists, and takes $WB_DISK_DELAY_US longer. The loop runs on meanwhile. */
#include <linux/aio_abi.h>
#include <stdbool.h>
#include <stdlib.h>
#include <unistd.h>

#include "raft/disk/data_dir.h"

__typeof__(data_dir_is_in_memory) __real_data_dir_is_in_memory, __wrap_data_dir_is_in_memory;
int __real_UvWriterInit(void *writer, void *loop, int fd, bool direct, bool async, unsigned n, char *errmsg);
int __wrap_UvWriterInit(void *writer, void *loop, int fd, bool direct, bool async, unsigned n, char *errmsg);
int __real_UvOsIoSubmit(aio_context_t context, long n, struct iocb **requests);
int __wrap_UvOsIoSubmit(aio_context_t context, long n, struct iocb **requests);

/* In a folder on tmpfs, the loop itself would write (raft/libraft/memory_append.c), and could not be held. */
bool __wrap_data_dir_is_in_memory(const char *path)
{
    return getenv("WB_DISK_HOLD") == NULL && __real_data_dir_is_in_memory(path);
}

/* Without `async`, writes are submitted by the thread pool. */
int __wrap_UvWriterInit(void *writer, void *loop, int fd, bool direct, bool async, unsigned n, char *errmsg)
{
    return __real_UvWriterInit(writer, loop, fd, direct, false, n, errmsg);
}

int __wrap_UvOsIoSubmit(aio_context_t context, long n, struct iocb **requests)
{
    const char *hold = getenv("WB_DISK_HOLD");
    while (hold != NULL && access(hold, F_OK) == 0) {
        usleep(1000);
    }
    const char *delay_us = getenv("WB_DISK_DELAY_US");
    if (delay_us != NULL) {
        usleep((unsigned)strtoul(delay_us, NULL, 10));
    }
    return __real_UvOsIoSubmit(context, n, requests);
}
