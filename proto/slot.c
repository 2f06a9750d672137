#include "proto/slot.h"

#include <string.h>

#include "proto/inner_key.h"
#include "proto/limits.h"

/* The macros build the CRC table at compile time. CRC_1(b) is the remainder of the byte b, computed by doing
 * all eight steps of the division by x^16 + x^12 + x^5 + 1 at once. */
#define QUOTIENT(b) ((b) ^ (b) >> 4)
#define CRC_1(b)    (uint16_t)(QUOTIENT(b) << 12 ^ QUOTIENT(b) << 5 ^ QUOTIENT(b))
#define CRC_4(b)    CRC_1(b), CRC_1((b) + 1), CRC_1((b) + 2), CRC_1((b) + 3)
#define CRC_16(b)   CRC_4(b), CRC_4((b) + 4), CRC_4((b) + 8), CRC_4((b) + 12)
#define CRC_64(b)   CRC_16(b), CRC_16((b) + 16), CRC_16((b) + 32), CRC_16((b) + 48)

uint16_t crc16_xmodem(struct bytes data)
{
    static const uint16_t of_byte[256] = {CRC_64(0), CRC_64(64), CRC_64(128), CRC_64(192)};
    uint16_t crc = 0;
    for (size_t i = 0; i < data.len; i++) {
        crc = (uint16_t)(crc << 8 ^ of_byte[crc >> 8 ^ data.data[i]]);
    }
    return crc;
}

struct bytes slot_hashed_part(struct bytes key)
{
    const uint8_t *open = key.len == 0 ? NULL : memchr(key.data, '{', key.len);
    if (open != NULL) {
        const uint8_t *tag = open + 1;
        const uint8_t *close = memchr(tag, '}', key.len - (size_t)(tag - key.data));
        if (close != NULL && close > tag) {
            key = bytes_of(tag, (size_t)(close - tag));
        }
    }
    return key;
}

uint16_t slot_of(struct bytes key)
{
    if (key_is_inner(key)) {
        return large_id_slot(inner_key_id(key));
    }
    return crc16_xmodem(slot_hashed_part(key)) % SLOT_COUNT;
}

uint32_t slot_first(uint32_t group, uint32_t group_count)
{
    return (uint32_t)(((uint64_t)group * SLOT_COUNT + group_count - 1) / group_count);
}

uint32_t slot_group(uint16_t slot, uint32_t group_count)
{
    return (uint32_t)((uint64_t)slot * group_count / SLOT_COUNT);
}

uint32_t slot_map_group(struct slot_map map, uint16_t slot)
{
    uint32_t group = slot_group(slot, map.born);
    for (uint32_t width = map.born; group + width < map.groups; width *= 2) {
        if (slot_group(slot, 2 * width) % 2 == 1) {
            group += width;
        }
    }
    return group;
}

struct slot_range slot_map_range(struct slot_map map, uint32_t group)
{
    /* Follow the splits that lead to @group: its range is the part number `part` of `width` equal parts. */
    uint32_t part = group % map.born, width = map.born;
    for (; group % width + width < map.groups; width *= 2) {
        part = 2 * part + group / width % 2;
    }
    return (struct slot_range){slot_first(part, width), slot_first(part + 1, width)};
}

uint32_t slot_origin(uint32_t born, uint32_t offshoot)
{
    uint32_t width = born;
    while (2 * width <= offshoot) {
        width *= 2;
    }
    return offshoot - width;
}
