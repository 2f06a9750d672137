/* What nodes say about their watch of changes in SQL. */
#ifndef WB_CLUSTER_TESTS_WATCH_STATUS_H
#define WB_CLUSTER_TESTS_WATCH_STATUS_H

#include "cluster-tests/harness/cluster.h"

enum { WATCH_STATUS_PROMISE_MS = 100 };

struct watch_status {
    bool tables; /* the node hears of changes in all mapped tables */
    bool old_triggers;
    uint64_t lag_ms, late_ms;
    uint64_t old_copies_used;
};

/* All zero if @node did not answer. Any thread. */
struct watch_status watch_status_of(const struct wbcache_status *status, unsigned node);
/* Wait until the reads of every node reflect all that SQL has committed so far. A table must be mapped. Main
 * thread only. */
void watch_status_wait_heard(struct cluster *c);

#endif
