/* TLS of the ports. Several servers may share one struct, which outlives them. */
#ifndef WB_RPC_PORT_TLS_H
#define WB_RPC_PORT_TLS_H

#include "proto/tls/tls_context.h"

struct port_tls {
    /* The owner may replace the policy at any time. An open connection that lacks what the new policy
     * requires (TLS, or a client certificate) then gets its pending answers and is closed. */
    struct tls_policy policy;
    /* Counted by the servers: the open connections without TLS and with TLS. A connection counts once its
     * first byte has arrived or, with TLS, once its handshake is complete. */
    unsigned plain_connections;
    unsigned tls_connections;
};

#endif
