/* Wraps libraft's writer in wbnode (the linker's --wrap): a write to the log does not begin while the file
 * $WB_DISK_HOLD exists, and takes $WB_DISK_DELAY_US longer. The loop runs on meanwhile. */
#include <linux/aio_abi.h>
#include <stdbool.h>
#include <stdlib.h>
#include <unistd.h>

int __real_UvWriterInit(void *writer, void *loop, int fd, bool direct, bool async, unsigned n, char *errmsg);
int __wrap_UvWriterInit(void *writer, void *loop, int fd, bool direct, bool async, unsigned n, char *errmsg);
int __real_UvOsIoSubmit(aio_context_t context, long n, struct iocb **requests);
int __wrap_UvOsIoSubmit(aio_context_t context, long n, struct iocb **requests);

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
