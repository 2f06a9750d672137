/* For tests and the simulator: mappings from a message. The product gets mappings only as bytes. */
#ifndef WB_PROTO_TEST_MAPS_CREATE_H
#define WB_PROTO_TEST_MAPS_CREATE_H

#include "proto/base/check.h"
#include "proto/maps/maps.h"
#include "proto/pb.h"

/* Like maps_decode. */
static inline struct maps *maps_create(const Wbmap__Maps *message)
{
    struct buf encoded = {0};
    pb_pack(&message->base, &encoded);
    CHECK(!encoded.failed);
    struct maps *maps = maps_decode(buf_bytes(&encoded));
    buf_deinit(&encoded);
    return maps;
}

#endif
