/* Runs one call of getaddrinfo on a thread of its own. A silent name server then delays neither a caller's
 * deadline, nor libuv's thread pool (which writes the Raft log), nor the exit of the process. Nothing here
 * aborts or needs an event loop, because the client library uses it too. A shell. Threading: one thread at a
 * time. */
#ifndef WB_PROTO_RESOLVER_H
#define WB_PROTO_RESOLVER_H

#include <netdb.h>
#include <stdbool.h>

struct resolver;

/* Start looking up the TCP addresses of @host. @port is a number or NULL; both are copied. @flags are those
 * of getaddrinfo. There is no timeout but the system resolver's. Returns NULL, with errno set, if the lookup
 * cannot start. */
struct resolver *resolver_start(const char *host, const char *port, int flags);
/* A descriptor that becomes readable when the lookup has finished. */
int resolver_fd(const struct resolver *r);
/* Is @r looking up @host and @port? Always false in a forked child, which does not have the thread. */
bool resolver_is_for(const struct resolver *r, const char *host, const char *port);
/* Take the result once the descriptor is readable; free it with freeaddrinfo. On failure, returns NULL and
 * sets *@error to a constant text. */
struct addrinfo *resolver_take(struct resolver *r, const char **error);
/* May be called at any time, and does not wait for the thread. Accepts NULL. */
void resolver_destroy(struct resolver *r);

#endif
