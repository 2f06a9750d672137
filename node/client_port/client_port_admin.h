/* The requests of operators, such as quarantine, flush_control and verify; client_port_is_admin_request has
 * the full list. */
#ifndef WB_NODE_CLIENT_PORT_ADMIN_H
#define WB_NODE_CLIENT_PORT_ADMIN_H

#include "node/client_port/client_port.h"

/* The most database connections that an operator can let a node's flushes share. */
enum { ADMIN_DATABASE_CONNECTIONS_MAX = 256 };

/* Return whether @op is one of these requests. */
bool client_port_is_admin_request(Wbrpc__Request__OpCase op);
/* Handle such a request: answer it at once, or submit it to its group. */
void client_port_handle_admin_request(struct client_port *port, struct rpc_request *rpc);

#endif
