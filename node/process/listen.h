/* Tells the operator whether a node can listen where it is configured to, and where it really does. */
#ifndef WB_NODE_LISTEN_H
#define WB_NODE_LISTEN_H

#include "node/config/config.h"

/* Return false, with @errmsg, if this machine does not have the address that @port is to listen on. A name
 * that others are told is not resolved: it may exist only once the node runs. Takes no port from anybody. */
bool listen_check(const struct config *config, enum config_port port, char *errmsg, size_t len);

/* Log the address that the socket @fd of @port is bound to; warn if other machines need it and cannot
 * reach it. */
void listen_log(const struct config *config, enum config_port port, int fd, const struct logger *logger);
bool listen_is_loopback(int fd);

#endif
