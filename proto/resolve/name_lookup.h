/* A resolver (resolver.h) on a libuv loop, in place of uv_getaddrinfo. A shell.
 * Threading: the loop's thread. */
#ifndef WB_PROTO_NAME_LOOKUP_H
#define WB_PROTO_NAME_LOOKUP_H

#include <netdb.h>
#include <uv.h>

struct name_lookup;

/* Takes @found, for freeaddrinfo. NULL: the cause is in @error, which is borrowed. */
typedef void name_lookup_cb(void *data, struct addrinfo *found, const char *error);

/* See resolver_start. @cb fires once, never inside the call; then the lookup frees itself. */
struct name_lookup *name_lookup_start(
    uv_loop_t *loop, const char *host, const char *port, int flags, name_lookup_cb *cb, void *data);
/* Give up before @cb has fired: it will not. Does not wait for the thread. NULL is allowed. */
void name_lookup_cancel(struct name_lookup *l);

#endif
