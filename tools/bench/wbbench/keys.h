/* Chooses the number of the next key: uniformly, by a Zipf distribution, in sequence, or scattered without a
 * repeat. Pure: the same seed gives the same keys. */
#ifndef WB_TOOLS_WBBENCH_KEYS_H
#define WB_TOOLS_WBBENCH_KEYS_H

#include <stdint.h>

enum keys_distribution { KEYS_UNIFORM, KEYS_ZIPF, KEYS_SEQUENTIAL, KEYS_DISTINCT };

struct keys {
    uint64_t count;
    enum keys_distribution distribution;
    uint64_t random; /* state of splitmix64 */
    uint64_t next;   /* the counter of KEYS_SEQUENTIAL and KEYS_DISTINCT */
    /* Constants of KEYS_ZIPF, from Gray et al., "Quickly generating billion-record synthetic databases",
     * SIGMOD 1994. */
    double theta;
    double alpha;
    double zeta;
    double eta;
    double second; /* 1 + 0.5 ^ theta */
};

/* Prepare to choose among the keys 0 to @count - 1; @count is 1 to 2^31. @theta, between 0 and 1, is the skew
 * of KEYS_ZIPF: the higher it is, the more requests go to a few hot keys. The hot keys are scattered over the
 * whole range. Takes O(count) time for KEYS_ZIPF. */
void keys_init(
    struct keys *k, uint64_t count, enum keys_distribution distribution, double theta, uint64_t seed);
uint64_t keys_next(struct keys *k);
/* Like keys_next, but returns the key's rank by popularity: 0 is the hottest key. */
uint64_t keys_next_rank(struct keys *k);
/* The key of @rank in an order that scatters the ranks 0 to @count - 1 over all @count keys. */
uint64_t keys_scatter(uint64_t rank, uint64_t count);
/* A number in [0, 1) from the same generator. */
double keys_random(struct keys *k);

#endif
