/* Computes the refusal rate and the latency of requests between two statuses of a node, for the web page and
 * for `wbclient top`. Pure. */
#ifndef WB_PROTO_TRAFFIC_H
#define WB_PROTO_TRAFFIC_H

#include <stdbool.h>

#include "proto/client.pb-c.h"

enum { TRAFFIC_CAUSES_MAX = 32, TRAFFIC_CAUSE_BYTES = 32, TRAFFIC_BUCKETS = 33 };

/* All numbers are rates per second. Zero the struct before adding to it. */
struct traffic {
    double refused;
    struct traffic_cause {
        char word[TRAFFIC_CAUSE_BYTES];
        double refused;
    } causes[TRAFFIC_CAUSES_MAX]; /* further causes count only in `refused` */
    unsigned n_causes;
    double buckets[TRAFFIC_BUCKETS]; /* as in StatusReply.latency_buckets */
};

/* Add what a node has done between the statuses @before and @now. Nothing is added if @before is NULL or the
 * node has restarted in between. A counter that was reset counts as unchanged. */
void traffic_add_between(
    struct traffic *sum, const Wbrpc__StatusReply *before, const Wbrpc__StatusReply *now);
void traffic_add(struct traffic *sum, const struct traffic *part);
/* A percentile of the latency: the time within which the @share of requests, such as 0.99, was answered. The
 * result is the upper bound of a bucket, so up to twice the true time; 0 if there were no requests. */
uint64_t traffic_latency_us(const struct traffic *t, double share);

#endif
