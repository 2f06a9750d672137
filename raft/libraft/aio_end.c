#include "raft/libraft/aio_end.h"

#include <errno.h>
#include <pthread.h>
#include <signal.h>

static void *destroy_context(void *context)
{
    __real_UvOsIoDestroy((aio_context_t)context);
    return NULL;
}

/* The new thread blocks all signals, so that they are delivered to the loop's thread. */
static int destroy_in_thread(aio_context_t context)
{
    sigset_t all, before;
    pthread_attr_t attr;
    pthread_t thread;
    sigfillset(&all);
    int rv = pthread_attr_init(&attr);
    if (rv != 0) {
        return rv;
    }
    pthread_attr_setdetachstate(&attr, PTHREAD_CREATE_DETACHED);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    rv = pthread_create(&thread, &attr, destroy_context, (void *)context);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    pthread_attr_destroy(&attr);
    return rv;
}

int __wrap_UvOsIoDestroy(aio_context_t context)
{
    /* Preserve errno: libraft's probe of the file system reads an earlier call's errno after this one. */
    int error = errno;
    int rv = destroy_in_thread(context);
    errno = error;
    if (rv != 0) {
        return __real_UvOsIoDestroy(context);
    }
    return 0;
}
