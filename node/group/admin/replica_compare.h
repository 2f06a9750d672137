/* Replicas compare their states through the log. When a StateCheck applies, each replica computes a digest of
 * its state. The leader then proposes its own digest as a StateDigest, with which the others compare theirs.
 * The result is local: it changes nothing that is replicated. Pure. */
#ifndef WB_NODE_REPLICA_COMPARE_H
#define WB_NODE_REPLICA_COMPARE_H

#include "node/group/group_context.h"

struct replica_compare {
    struct group_context *context;
    uint64_t due_ms;        /* of the next StateCheck; 0: not set yet */
    uint64_t index, digest; /* of the last StateCheck at which a digest was computed */
    uint64_t not_before_ms; /* no digest is computed before this time */
    bool digest_due;        /* this node proposed that StateCheck, and has not proposed its digest yet */
    struct group_comparison last;
};

void replica_compare_turn(struct replica_compare *c);
/* A StateCheck applies. @ours: this leader proposed it. @now_ms as in group_on_apply. */
void replica_compare_on_check(struct replica_compare *c, bool ours, uint64_t now_ms);
void replica_compare_on_digest(struct replica_compare *c, const Wblog__Entry *entry);

#endif
