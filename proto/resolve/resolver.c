#include "proto/resolve/resolver.h"

#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

/* Shared by the caller and the thread. Atomics are used because a fork could leave a mutex locked. */
struct resolver {
    char host[NI_MAXHOST], port[NI_MAXSERV];
    int flags;
    int fd;
    pid_t pid;          /* of the process that has the thread */
    atomic_uint owners; /* the caller and the thread: the last one frees */
    atomic_bool done;   /* the thread has set `code` and `found` */
    int code;
    struct addrinfo *found;
};

static void resolver_release(struct resolver *r)
{
    if (atomic_fetch_sub(&r->owners, 1) > 1) {
        return;
    }
    if (r->found != NULL) {
        freeaddrinfo(r->found);
    }
    close(r->fd);
    free(r);
}

static void *resolver_thread(void *data)
{
    struct resolver *r = data;
    struct addrinfo *found, hints = {.ai_socktype = SOCK_STREAM, .ai_flags = r->flags | AI_NUMERICSERV};
    r->code = getaddrinfo(r->host, r->port[0] != '\0' ? r->port : NULL, &hints, &found);
    r->found = r->code == 0 ? found : NULL;
    atomic_store(&r->done, true);
    (void)eventfd_write(r->fd, 1);
    resolver_release(r);
    return NULL;
}

/* Start the thread detached, because it may outlive the caller, and with all signals blocked, so that it
 * never runs the program's signal handlers. Returns 0 or an errno. */
static int resolver_start_thread(struct resolver *r)
{
    sigset_t all, before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    pthread_t thread;
    int error = pthread_create(&thread, NULL, resolver_thread, r);
    if (error == 0) {
        pthread_detach(thread);
    }
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    return error;
}

struct resolver *resolver_start(const char *host, const char *port, int flags)
{
    struct resolver *r = calloc(1, sizeof *r);
    if (r == NULL) {
        return NULL;
    }
    snprintf(r->host, sizeof r->host, "%s", host); /* a longer name would be invalid anyway */
    snprintf(r->port, sizeof r->port, "%s", port != NULL ? port : "");
    r->flags = flags;
    r->pid = getpid();
    atomic_init(&r->owners, 2);
    r->fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    int error = r->fd < 0 ? errno : resolver_start_thread(r);
    if (error == 0) {
        return r;
    }
    if (r->fd >= 0) {
        close(r->fd);
    }
    free(r);
    errno = error;
    return NULL;
}

int resolver_fd(const struct resolver *r)
{
    return r->fd;
}

bool resolver_is_for(const struct resolver *r, const char *host, const char *port)
{
    return r->pid == getpid() && strcmp(r->host, host) == 0 && strcmp(r->port, port) == 0;
}

struct addrinfo *resolver_take(struct resolver *r, const char **error)
{
    if (!atomic_load(&r->done)) { /* we are a forked child, and the parent's thread wrote to fd */
        *error = "the process has forked";
        return NULL;
    }
    struct addrinfo *found = r->found;
    r->found = NULL;
    *error = found == NULL ? gai_strerror(r->code) : NULL;
    return found;
}

void resolver_destroy(struct resolver *r)
{
    if (r == NULL) {
        return;
    }
    /* A forked child does not have the thread, and is the only owner of its copy. */
    if (r->pid != getpid()) {
        atomic_store(&r->owners, 1);
    }
    resolver_release(r);
}
