/* libraft's end of an asynchronous context is ours: at once, and all the same an end. */
#include <errno.h>
#include <linux/aio_abi.h>
#include <sched.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "proto/test/test.h"
#include "raft/libraft/aio_end.h"

/* As libraft calls it: the linker leads it to ours. */
int UvOsIoDestroy(aio_context_t context);

static int events_of(aio_context_t context)
{
    struct io_event event;
    struct timespec now = {0};
    return syscall(__NR_io_getevents, context, 0L, 1L, &event, &now) >= 0 ? 0 : errno;
}

TEST(libraft_is_led_to_ours)
{
    assert_true(UvOsIoDestroy == __wrap_UvOsIoDestroy);
    assert_true(UvOsIoDestroy != __real_UvOsIoDestroy);
}

TEST(a_context_is_gone_soon)
{
    for (int i = 0; i < 20; i++) {
        aio_context_t context = 0;
        assert_int_equal(syscall(__NR_io_setup, 1L, &context), 0);
        assert_int_equal(events_of(context), 0);
        assert_int_equal(UvOsIoDestroy(context), 0);
        while (events_of(context) != EINVAL) { /* ctest's time limit ends it otherwise */
            sched_yield();
        }
    }
}
