/* Runs a resolver (resolver.h) on a libuv loop. Use this instead of uv_getaddrinfo, which blocks a thread of
 * the pool that also writes the Raft log. A shell. Threading: the loop's thread. */
#ifndef WB_PROTO_NAME_LOOKUP_H
#define WB_PROTO_NAME_LOOKUP_H

#include <netdb.h>
#include <uv.h>

struct name_lookup;

/* The callback owns @found, and frees it with freeaddrinfo. If @found is NULL, the borrowed @error says
 * why. */
typedef void name_lookup_cb(void *data, struct addrinfo *found, const char *error);

/* See resolver_start. @cb fires once, but never before this function has returned; then the lookup frees
 * itself. */
struct name_lookup *name_lookup_start(
    uv_loop_t *loop, const char *host, const char *port, int flags, name_lookup_cb *cb, void *data);
/* Cancel a lookup whose callback has not fired yet; the callback then never fires. Does not wait for the
 * thread. Accepts NULL. */
void name_lookup_cancel(struct name_lookup *l);

#endif
