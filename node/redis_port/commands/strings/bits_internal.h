/* What the files of the commands on bits share. Bit 0 is the highest bit of a string's first byte. Pure. */
#ifndef WB_NODE_REDIS_BITS_INTERNAL_H
#define WB_NODE_REDIS_BITS_INTERNAL_H

#include "node/redis_port/commands/strings/strings_internal.h"

/* The content of a key that redis_get_string has read. A key that does not exist has no bytes. */
static inline struct bytes bits_of(const struct transaction_value *string)
{
    return string->value != NULL ? value_bytes(string->value) : bytes_of(NULL, 0);
}

/* The bit at @offset. All bits behind the end of @string are 0. */
static inline bool bits_get(struct bytes string, uint64_t offset)
{
    return offset / 8 < string.len && (string.data[offset / 8] & (0x80 >> offset % 8)) != 0;
}

#endif
