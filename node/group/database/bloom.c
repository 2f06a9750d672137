#include "node/group/database/bloom.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { BITS_OF_KEY = 10 };

void bloom_init(struct bloom *b, uint64_t bytes, uint64_t seed)
{
    CHECK(bytes > 0 && bytes <= BLOOM_BYTES_MAX);
    *b = (struct bloom){.bits = xcalloc(bytes, 1), .bytes = bytes, .seed = seed};
}

void bloom_deinit(struct bloom *b)
{
    free(b->bits);
    *b = (struct bloom){0};
}

/* Step *@hash on, and return the position of its key's next bit. The upper half of a product with an odd
 * number depends on all bits of the hash. */
static uint64_t bloom_next_bit(const struct bloom *b, uint64_t *hash)
{
    *hash = *hash * UINT64_C(0x9e3779b97f4a7c15) + 1;
    return (*hash >> 32) * (b->bytes * 8) >> 32;
}

void bloom_add(struct bloom *b, struct bytes key)
{
    if (b->bits == NULL) {
        return;
    }
    uint64_t hash = bytes_hash(key, b->seed);
    unsigned new_bits = 0;
    for (int i = 0; i < BITS_OF_KEY; i++) {
        uint64_t at = bloom_next_bit(b, &hash);
        unsigned bit = 1U << at % 8;
        new_bits |= bit & ~b->bits[at / 8];
        b->bits[at / 8] |= (uint8_t)bit;
    }
    if (new_bits != 0) {
        b->keys++;
    }
}

bool bloom_may_have(const struct bloom *b, struct bytes key)
{
    uint64_t hash = bytes_hash(key, b->seed);
    for (int i = 0; i < BITS_OF_KEY; i++) {
        uint64_t at = bloom_next_bit(b, &hash);
        if ((b->bits[at / 8] & 1U << at % 8) == 0) {
            return false;
        }
    }
    return true;
}
