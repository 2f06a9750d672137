/* Finds the node that serves a slot, from CLUSTER SLOTS. A server without cluster mode serves all. */
#ifndef WB_CLUSTER_TESTS_REDIS_ROUTER_H
#define WB_CLUSTER_TESTS_REDIS_ROUTER_H

#include "cluster-tests/redis-conformance/wire.h"
#include "proto/limits.h"

enum { ROUTER_NODES_MAX = 9, ROUTER_NOBODY = 255 };

struct router {
    unsigned n;
    char addresses[ROUTER_NODES_MAX][WIRE_ADDRESS_BYTES];
    uint8_t node_of[SLOT_COUNT]; /* index into addresses, or ROUTER_NOBODY */
};

/* Ask the first of @addresses ("HOST:PORT,HOST:PORT") that answers. Returns false with the cause in @error if
 * none does, or if the answer does not cover all slots. */
bool router_ask(struct router *r, const char *addresses, char *error, size_t error_len);
/* Return the index of the node that serves @key. */
unsigned router_node(const struct router *r, struct bytes key);

#endif
