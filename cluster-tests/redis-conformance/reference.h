/* Starts a real redis-server or valkey-server to compare with: a cluster of one node with all slots, or a
 * server without cluster mode, in its own folder. It is a child that ends with the thread that started it. */
#ifndef WB_CLUSTER_TESTS_REDIS_REFERENCE_H
#define WB_CLUSTER_TESTS_REDIS_REFERENCE_H

#include <sys/types.h>

#include "cluster-tests/redis-conformance/wire.h"

struct reference {
    pid_t pid; /* 0: not running */
    bool plain;
    char dir[64];
    char address[WIRE_ADDRESS_BYTES];
};

enum reference_kind { REFERENCE_REDIS, REFERENCE_VALKEY };

/* Start a server and wait until its cluster is up. Returns false with the cause in @error (@error_len bytes).
 * The program is found in PATH: redis-server, or redis-check-rdb, which is the same program under another
 * name, and likewise for Valkey. @plain: without cluster mode. */
bool reference_start(
    struct reference *r, enum reference_kind kind, bool plain, char *error, size_t error_len);
/* Kill the server and remove its folder. Does nothing if it is not running. */
void reference_stop(struct reference *r);

#endif
