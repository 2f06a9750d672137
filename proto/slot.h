/* Keys hash to 16384 slots. The groups of a new cluster have equal ranges of slots; a split halves a range.
 * Source: Redis Cluster specification, "Key distribution model" and "Hash tags". */
#ifndef WB_PROTO_SLOT_H
#define WB_PROTO_SLOT_H

#include "proto/base/bytes.h"

/* CRC16/XMODEM (polynomial 0x1021, initial 0). */
uint16_t crc16_xmodem(struct bytes data);
/* The hash tag of @key: the bytes between the first '{' and the next '}'. The whole key if there are none. */
struct bytes slot_hashed_part(struct bytes key);
/* The slot of @key, by its hashed part. An inner key (inner_key.h) names its slot. */
uint16_t slot_of(struct bytes key);
/* The group that holds @slot when there are @group_count groups (1..SLOT_COUNT). */
uint32_t slot_group(uint16_t slot, uint32_t group_count);
/* The first slot of @group; slot_first(group_count, group_count) is SLOT_COUNT. */
uint32_t slot_first(uint32_t group, uint32_t group_count);

/* Groups split one at a time, in a fixed order, so two numbers say which group has which slots. With 3 groups
 * at birth, groups 3, 4 and 5 are the upper halves of groups 0, 1 and 2; groups 6 to 11 are the upper halves
 * of groups 0 to 5; and so on. */
struct slot_map {
    uint32_t born;   /* the number of groups at the cluster's birth */
    uint32_t groups; /* the present number: from `born` to LIMIT_GROUPS */
};
struct slot_range {
    uint32_t first, end; /* `end` is not part of the range */
};

uint32_t slot_map_group(struct slot_map map, uint16_t slot);
struct slot_range slot_map_range(struct slot_map map, uint32_t group);
/* The group from which @offshoot splits off. @offshoot is at least @born. */
uint32_t slot_origin(uint32_t born, uint32_t offshoot);

#endif
