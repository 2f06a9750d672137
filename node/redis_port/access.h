/* Authentication and rights on the Redis port. A password is checked outside the event loop, and the later
 * commands of the connection wait for the result. */
#ifndef WB_NODE_REDIS_PORT_ACCESS_H
#define WB_NODE_REDIS_PORT_ACCESS_H

#include "node/redis_port/reply.h"

/* Return whether the client may run the command. If not, the caller has nothing more to do: the command was
 * rejected, or is a login, which is answered here once its password has been checked. */
bool redis_admit(struct redis_dispatch *d);
/* Copy the client's login state to the server's conn_gate, which limits unauthenticated clients. Call this
 * whenever that state changes. */
void redis_update_gate(struct redis_dispatch *d);
/* Fail the login of @c if one is in progress, because the connection has closed. */
void redis_cancel_login(struct redis_conn *c);

#endif
