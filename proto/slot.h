/* Keys hash to 16384 slots, slots map to groups by equal ranges.
 * Source: Redis Cluster specification, "Key distribution model" and "Hash tags". */
#ifndef WB_PROTO_SLOT_H
#define WB_PROTO_SLOT_H

#include "proto/base/bytes.h"

/* CRC16/XMODEM (polynomial 0x1021, initial 0). */
uint16_t crc16_xmodem(struct bytes data);
/* The hash tag of @key: the bytes between the first '{' and the next '}'. The whole key if there are none. */
struct bytes slot_hashed_part(struct bytes key);
/* The slot of @key, by its hashed part. */
uint16_t slot_of(struct bytes key);
/* The group that holds @slot when there are @group_count groups (1..SLOT_COUNT). */
uint32_t slot_group(uint16_t slot, uint32_t group_count);
/* The first slot of @group; slot_first(group_count, group_count) is SLOT_COUNT. */
uint32_t slot_first(uint32_t group, uint32_t group_count);

#endif
