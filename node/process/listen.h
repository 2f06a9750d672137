/* Checks that a node can listen on its configured addresses, and logs the addresses that it has bound. */
#ifndef WB_NODE_LISTEN_H
#define WB_NODE_LISTEN_H

#include <sys/socket.h>

#include "node/config/config.h"

/* Bind a socket to @address, whose port must be 0, and close it again. Returns 0, or the errno. */
int listen_probe_address(const struct sockaddr *address, socklen_t len);

/* Return false, with @errmsg, if this machine does not have the address that @port is to listen on. A port
 * without a *_listen setting is not checked if it announces a host name, because the name may resolve only
 * once the node runs. The check binds to port 0, so it does not disturb a running node. */
bool listen_check(const struct config *config, enum config_port port, char *errmsg, size_t len);

/* Log the address that the socket @fd of @port is bound to. Warn if that is a loopback address although other
 * machines need to reach the port. */
void listen_log(const struct config *config, enum config_port port, int fd, const struct logger *logger);
bool listen_is_loopback(int fd);
/* Whether this machine no longer has the address that @fd is bound to. If so, @bound is that address. */
bool listen_address_is_lost(int fd, char bound[ADDRESS_TEXT_BYTES]);

#endif
