/* One call of getaddrinfo on a thread of its own, so that a silent name server holds up nothing else: no
 * deadline, no thread of libuv's pool, which writes the Raft log, and not the end of the process. Nothing
 * here aborts or needs an event loop: the client library uses it too. A shell.
 * Threading: one thread at a time. */
#ifndef WB_PROTO_RESOLVER_H
#define WB_PROTO_RESOLVER_H

#include <netdb.h>
#include <stdbool.h>

struct resolver;

/* Begin to look for the TCP addresses of @host. @port is a number or NULL; both are copied. @flags are those
 * of getaddrinfo. Only the system's resolver limits the time. NULL: the system refuses, see errno. */
struct resolver *resolver_start(const char *host, const char *port, int flags);
/* Becomes readable when the result is there. */
int resolver_fd(const struct resolver *r);
/* Will @r find @host and @port? False in the child of a fork, which does not have the thread. */
bool resolver_is_for(const struct resolver *r, const char *host, const char *port);
/* When the descriptor is readable: take the addresses, for freeaddrinfo. NULL: *@error is a constant text. */
struct addrinfo *resolver_take(struct resolver *r, const char **error);
/* At any time: does not wait for the thread. Accepts NULL. */
void resolver_destroy(struct resolver *r);

#endif
