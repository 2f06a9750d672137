/* A histogram of durations with a bounded relative error. The buckets are log-linear, as in HdrHistogram:
 * values below 256 are exact, and each higher power of two is divided into 128 equal buckets. A reported
 * value is therefore at most 1/128 (0.8 %) above the true value. Pure; allocates nothing. */
#ifndef WB_TOOLS_WBBENCH_HISTOGRAM_H
#define WB_TOOLS_WBBENCH_HISTOGRAM_H

#include <stdint.h>

enum { HISTOGRAM_PART_BITS = 7, HISTOGRAM_BUCKETS = (64 - HISTOGRAM_PART_BITS + 1) << HISTOGRAM_PART_BITS };

struct histogram {
    uint64_t count;
    uint64_t max; /* exact */
    uint64_t min; /* exact; UINT64_MAX when empty */
    double sum;
    uint64_t buckets[HISTOGRAM_BUCKETS];
};

void histogram_init(struct histogram *h);
void histogram_add(struct histogram *h, uint64_t value);
/* The smallest value that at least @percent percent (0 to 100) of all values do not exceed. The result is
 * rounded up to the end of its bucket, but is never above `max`. Returns 0 if the histogram is empty. */
uint64_t histogram_percentile(const struct histogram *h, double percent);
double histogram_mean(const struct histogram *h);

#endif
