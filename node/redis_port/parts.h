/* The Redis port as the sum of its parts, from the lowest to the highest. Only redis_port.c and tests include
 * this header: a part gets pointers to the lower parts that it needs, and never sees the whole. */
#ifndef WB_NODE_REDIS_PORT_PARTS_H
#define WB_NODE_REDIS_PORT_PARTS_H

#include "node/redis_port/discovery.h"
#include "node/redis_port/relay/back.h"

struct redis_port {
    struct redis_context context;
    struct redis_conns conns;
    struct redis_meter meter;
    struct redis_view view;
    struct redis_discovery discovery;
    struct redis_pendings pendings;
    struct redis_jobs jobs;
    struct redis_walks walks;
    struct redis_share share;
    struct redis_front front;
    struct redis_dispatcher dispatcher;
    struct redis_back back;
    struct buf head; /* of the relay message that is being sent */
};

#endif
