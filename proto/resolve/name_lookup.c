#include "proto/resolve/name_lookup.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/resolve/resolver.h"

struct name_lookup {
    name_lookup_cb *cb;
    void *data;
    struct resolver *resolver; /* NULL if the start failed; `idle` then passes `start_errno` to `cb` */
    int start_errno;
    union {
        uv_handle_t handle;
        uv_poll_t poll;
        uv_idle_t idle;
    };
};

static void lookup_on_closed(uv_handle_t *handle)
{
    struct name_lookup *l = handle->data;
    resolver_destroy(l->resolver);
    free(l);
}

void name_lookup_cancel(struct name_lookup *l)
{
    if (l != NULL) {
        uv_close(&l->handle, lookup_on_closed);
    }
}

static void lookup_on_result(uv_poll_t *poll, int status, int events)
{
    struct name_lookup *l = poll->data;
    const char *error;
    struct addrinfo *found = resolver_take(l->resolver, &error);
    name_lookup_cancel(l);
    l->cb(l->data, found, error);
}

static void lookup_on_failed_start(uv_idle_t *idle)
{
    struct name_lookup *l = idle->data;
    name_lookup_cancel(l);
    l->cb(l->data, NULL, strerror(l->start_errno));
}

struct name_lookup *name_lookup_start(
    uv_loop_t *loop, const char *host, const char *port, int flags, name_lookup_cb *cb, void *data)
{
    struct name_lookup *l = xmalloc(sizeof *l);
    *l = (struct name_lookup){.cb = cb, .data = data, .resolver = resolver_start(host, port, flags)};
    if (l->resolver != NULL) {
        CHECK(uv_poll_init(loop, &l->poll, resolver_fd(l->resolver)) == 0);
        CHECK(uv_poll_start(&l->poll, UV_READABLE, lookup_on_result) == 0);
    } else {
        l->start_errno = errno;
        CHECK(uv_idle_init(loop, &l->idle) == 0);
        CHECK(uv_idle_start(&l->idle, lookup_on_failed_start) == 0);
    }
    l->handle.data = l;
    return l;
}
