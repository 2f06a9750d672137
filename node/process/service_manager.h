/* Notifies systemd, if systemd started the node. */
#ifndef WB_NODE_SERVICE_MANAGER_H
#define WB_NODE_SERVICE_MANAGER_H

#include "proto/base/log.h"

/* Report that the node listens and handles signals, which ends `systemctl start`. Does nothing without the
 * environment variable NOTIFY_SOCKET. A failure is logged. */
void service_manager_ready(const struct logger *logger);

#endif
