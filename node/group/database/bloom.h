/* A Bloom filter: a set of keys that may claim to have a key that was never added, but never denies one that
 * was. With 15 bits for each key, about 1 in 1,300 other keys is claimed; with 11 bits, 1 in 170. Pure. */
#ifndef WB_NODE_BLOOM_H
#define WB_NODE_BLOOM_H

#include "proto/base/bytes.h"

/* All zero: there is no filter. */
struct bloom {
    uint8_t *bits;
    uint64_t bytes;
    uint64_t seed;
    uint64_t keys; /* added keys that the filter had not claimed before */
};

/* @bytes is from 1 to BLOOM_BYTES_MAX. */
enum { BLOOM_BYTES_MAX = 1 << 29 };
void bloom_init(struct bloom *b, uint64_t bytes, uint64_t seed);
/* Free the bits, and make @b all zero. */
void bloom_deinit(struct bloom *b);
/* Does nothing if there is no filter. */
void bloom_add(struct bloom *b, struct bytes key);
bool bloom_may_have(const struct bloom *b, struct bytes key);

#endif
