/* Histograms of how long requests take, from their arrival until their answer is ready. Pure: the ports read
 * the clock. */
#ifndef WB_NODE_LATENCY_H
#define WB_NODE_LATENCY_H

#include <stdint.h>

enum { LATENCY_BUCKETS = 33 }; /* the last bucket takes everything above about half an hour */

struct latency_histogram {
    uint64_t count, sum_us;
    uint64_t buckets[LATENCY_BUCKETS]; /* [i]: above 2^(i-1), and up to 2^i microseconds */
};

static inline void latency_add(struct latency_histogram *h, uint64_t duration_us)
{
    unsigned bucket = duration_us <= 1 ? 0 : 64 - (unsigned)__builtin_clzll(duration_us - 1);
    h->count++;
    h->sum_us += duration_us;
    h->buckets[bucket < LATENCY_BUCKETS ? bucket : LATENCY_BUCKETS - 1]++;
}

/* Called for each of a port's commands that has run at least once. @command is a static name in lower
 * case. */
typedef void latency_visit(void *data, const char *command, const struct latency_histogram *histogram);

/* How long a request has waited for things outside the process. The slow log reports the rest of its duration
 * as queue_ms. */
struct latency_waits {
    uint64_t disk_us, quorum_us, database_us;
};

#endif
