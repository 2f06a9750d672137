/* Variable-length integers as in protobuf: seven bits a byte, the lowest first; all bytes but the last have
 * the highest bit set. The functions are inline because every request and log entry needs them. */
#ifndef WB_PROTO_BASE_VARINT_H
#define WB_PROTO_BASE_VARINT_H

#include "proto/base/bytes.h"

enum { VARINT_BYTES_MAX = 10 }; /* of 64 bits */

static inline size_t varint_size(uint64_t value)
{
    return value < 0x80 ? 1 : (size_t)(64 - __builtin_clzll(value) + 6) / 7;
}

/* Write @value at @at, where varint_size(@value) bytes must be free. Returns the end of what was written. */
static inline uint8_t *varint_write(uint8_t *at, uint64_t value)
{
    while (value >= 0x80) {
        *at++ = (uint8_t)(value | 0x80);
        value >>= 7;
    }
    *at++ = (uint8_t)value;
    return at;
}

/* Read a value from the front of @in. Returns false, and leaves @in unchanged, if the value is truncated or
 * longer than 10 bytes. Like protobuf, this accepts padding bytes and ignores bits above the 64th. */
static inline bool varint_read(struct bytes *in, uint64_t *out)
{
    if (in->len > 0 && in->data[0] < 0x80) { /* the usual case */
        *out = in->data[0];
        *in = bytes_of(in->data + 1, in->len - 1);
        return true;
    }
    uint64_t value = 0;
    for (size_t i = 0; i < VARINT_BYTES_MAX && i < in->len; i++) {
        value |= (uint64_t)(in->data[i] & 0x7f) << (7 * i);
        if ((in->data[i] & 0x80) == 0) {
            *in = bytes_of(in->data + i + 1, in->len - i - 1);
            *out = value;
            return true;
        }
    }
    return false;
}

/* Like varint_read, but accepts only the shortest encoding, which is the one that varint_write produces. */
static inline bool varint_read_strict(struct bytes *in, uint64_t *out)
{
    struct bytes rest = *in;
    uint64_t value;
    if (!varint_read(&rest, &value)) {
        return false;
    }
    size_t len = in->len - rest.len;
    uint8_t last = in->data[len - 1];
    if ((last == 0 && len > 1) || (len == VARINT_BYTES_MAX && last > 1)) { /* padded, or above 64 bits */
        return false;
    }
    *in = rest;
    *out = value;
    return true;
}

#endif
