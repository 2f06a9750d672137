/* What the server of the client port, or of a Redis port, says about itself. */
#ifndef WB_RPC_SERVER_INFO_H
#define WB_RPC_SERVER_INFO_H

#include <stddef.h>
#include <stdint.h>

struct server_counts {
    /* Now: */
    unsigned connections;
    size_t client_bytes; /* the memory that client_bytes_max limits */
    /* Since the start: */
    uint64_t connections_total;   /* accepted */
    uint64_t connections_refused; /* turned away at the limit */
    uint64_t requests;            /* accepted */
    uint64_t input_bytes, output_bytes;
};

struct server_info {
    int listener; /* the socket, borrowed */
    unsigned port;
    bool full;        /* has no room now, or has refused a connection in the last 20 s */
    bool full_of_tls; /* the cause is the memory of TLS connections */
    bool few_files;   /* see struct rpc_server_config */
    struct server_counts counts;
};

#endif
