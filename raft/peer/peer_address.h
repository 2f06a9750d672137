/* The address of a peer, and the options that are set on every socket between nodes. */
#ifndef WB_RAFT_PEER_ADDRESS_H
#define WB_RAFT_PEER_ADDRESS_H

#include <uv.h>

#include "proto/address.h"

/* Parse HOST:PORT. Unlike address_parse, this refuses an empty host and port 0, which no peer could connect
 * to. */
bool peer_address_parse(const char *text, struct address *out);

/* Send without delay, keep little unsent data in the kernel so that a heartbeat does not queue behind it, and
 * notice a vanished peer within seconds even on an idle connection. Errors are ignored. */
void peer_socket_tune(uv_tcp_t *tcp);

#endif
