/* What the relay connections (raft/peer/relays.h) and their user (node/redis_port) both need to know. */
#ifndef WB_PROTO_RELAY_SIDE_H
#define WB_PROTO_RELAY_SIDE_H

#include "proto/base/bytes.h"

/* This node's end of a relay connection. The front has the client, and has dialed; the back runs the
 * commands. */
enum relay_side { RELAY_FRONT, RELAY_BACK };

enum relay_state {
    RELAY_CLOSED,
    RELAY_OPEN,
    RELAY_UNSUPPORTED, /* the peer runs an older release */
};

/* The largest frames that a front sends (a transaction with its watched keys), and that a back sends (a
 * reply). A larger frame closes the connection. */
enum { RELAY_FRONT_FRAME_BYTES_MAX = 40 * 1024 * 1024, RELAY_BACK_FRAME_BYTES_MAX = 64 * 1024 * 1024 };

#endif
