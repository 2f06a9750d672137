/* Tell a dead host or a cut link from a server that is only busy, by the kernel's state of a TCP socket.
 * A shell. Threading: any thread.
 *
 * The socket option TCP_USER_TIMEOUT cannot do that: it also ends a connection whose peer acknowledges
 * everything, but keeps its window closed (tcp(7)). PostgreSQL reads nothing while it runs a statement, so
 * its window closes if enough of a pipeline waits behind that statement. */
#ifndef WB_FLUSH_PG_LINK_H
#define WB_FLUSH_PG_LINK_H

#include <stdbool.h>

/* Turn TCP_USER_TIMEOUT off, and return its former value in milliseconds; 0 if @fd is no TCP socket. */
unsigned pg_link_take_timeout(int fd);

/* Whether the peer has sent nothing for @timeout_ms, although the kernel has asked it repeatedly. Never true
 * if @timeout_ms is 0. The kernel probes a closed window at doubling intervals, so a link that is cut during
 * a long statement may take longer to show. */
bool pg_link_is_dead(int fd, unsigned timeout_ms);

#endif
