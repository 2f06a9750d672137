/* The latencies and refusals of one port since the node's start. Pure. */
#ifndef WB_NODE_OUTCOMES_H
#define WB_NODE_OUTCOMES_H

#include "node/latency/latency.h"
#include "proto/base/status.h"

/* The statuses that count as refusals. Among those not counted are redirects, answers about a key's value
 * (NOT_FOUND, CONDITION_FAILED, WRONG_TYPE), and writes that have taken effect (NOT_FLUSHED, QUARANTINED). */
static const enum status refusal_causes[] = {STATUS_UNAVAILABLE, STATUS_UNKNOWN, STATUS_TIMEOUT,
    STATUS_OVERLOADED, STATUS_DATABASE_DOWN, STATUS_NO_SPACE, STATUS_HALTED, STATUS_CORRUPT,
    STATUS_SHUTTING_DOWN, STATUS_SESSION_EXPIRED, STATUS_NO_AUTH, STATUS_WRONG_PASSWORD, STATUS_NO_PERMISSION,
    STATUS_INVALID, STATUS_TOO_BIG, STATUS_CROSS_GROUP};
enum { REFUSAL_CAUSES = sizeof refusal_causes / sizeof refusal_causes[0] };

struct outcomes {
    struct latency_histogram keyed;    /* of requests that read or write keys; a transaction counts once */
    uint64_t refusals[REFUSAL_CAUSES]; /* in the order of refusal_causes */
};

/* Count @n answers with @status, if that is a refusal. */
static inline void outcomes_add_errors(struct outcomes *o, enum status status, uint64_t n)
{
    for (unsigned i = 0; i < REFUSAL_CAUSES; i++) {
        if (refusal_causes[i] == status) {
            o->refusals[i] += n;
        }
    }
}

#endif
