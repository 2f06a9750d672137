#include "tools/bench/wbbench/histogram.h"

#include <math.h>
#include <string.h>

enum { PARTS = 1 << HISTOGRAM_PART_BITS };

/* The buckets form rows of PARTS. Row 0 holds the values 0 to 127, row 1 holds 128 to 255, row 2 holds 256 to
 * 511 in steps of 2, row 3 holds 512 to 1023 in steps of 4, and so on. */
static unsigned histogram_bucket(uint64_t value)
{
    if (value < PARTS) {
        return (unsigned)value;
    }
    unsigned shift = 63U - (unsigned)__builtin_clzll(value) - HISTOGRAM_PART_BITS;
    return ((shift + 1) << HISTOGRAM_PART_BITS) + (unsigned)(value >> shift) - PARTS;
}

/* The largest value that falls into @bucket. */
static uint64_t bucket_end(unsigned bucket)
{
    if (bucket < 2 * PARTS) {
        return bucket;
    }
    unsigned shift = (bucket >> HISTOGRAM_PART_BITS) - 1;
    uint64_t top = (uint64_t)(bucket & (PARTS - 1)) + PARTS;
    return (top << shift) + (((uint64_t)1 << shift) - 1);
}

void histogram_init(struct histogram *h)
{
    memset(h, 0, sizeof *h);
    h->min = UINT64_MAX;
}

void histogram_add(struct histogram *h, uint64_t value)
{
    h->count++;
    h->sum += (double)value;
    h->buckets[histogram_bucket(value)]++;
    if (value > h->max) {
        h->max = value;
    }
    if (value < h->min) {
        h->min = value;
    }
}

uint64_t histogram_percentile(const struct histogram *h, double percent)
{
    /* The factor (1 - 1e-12) cancels a rounding error. Without it, 99.9 % of 1,000 values could be computed
     * as slightly more than 999, and be rounded up to rank 1,000. */
    uint64_t rank = (uint64_t)ceil(percent / 100.0 * (double)h->count * (1 - 1e-12));
    uint64_t seen = 0;
    if (rank == 0) {
        rank = 1;
    }
    for (unsigned i = 0; i < HISTOGRAM_BUCKETS; i++) {
        seen += h->buckets[i];
        if (seen >= rank) {
            uint64_t end = bucket_end(i);
            return end < h->max ? end : h->max;
        }
    }
    return h->max;
}

double histogram_mean(const struct histogram *h)
{
    return h->count == 0 ? 0 : h->sum / (double)h->count;
}
