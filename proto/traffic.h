/* The refusals and the latency of requests between two statuses of a node, for the page and for top. Pure. */
#ifndef WB_PROTO_TRAFFIC_H
#define WB_PROTO_TRAFFIC_H

#include <stdbool.h>

#include "proto/client.pb-c.h"

enum { TRAFFIC_CAUSES_MAX = 32, TRAFFIC_CAUSE_BYTES = 32, TRAFFIC_BUCKETS = 33 };

/* All numbers are a second. Begins zeroed. */
struct traffic {
    double refused;
    struct traffic_cause {
        char word[TRAFFIC_CAUSE_BYTES];
        double refused;
    } causes[TRAFFIC_CAUSES_MAX]; /* further ones count only in the sum */
    unsigned n_causes;
    double buckets[TRAFFIC_BUCKETS]; /* as in StatusReply.latency_buckets */
};

/* Add what a node has done between the statuses @before, which may be NULL, and @now. Nothing is added if the
 * node was restarted. A counter that was reset counts as unchanged. */
void traffic_add_between(
    struct traffic *sum, const Wbrpc__StatusReply *before, const Wbrpc__StatusReply *now);
void traffic_add(struct traffic *sum, const struct traffic *part);
/* The time within which this @share of the requests, such as 0.99, was answered: the upper end of a bucket,
 * so up to twice the true time. 0: there were no requests. */
uint64_t traffic_latency_us(const struct traffic *t, double share);

#endif
