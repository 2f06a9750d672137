#include "cluster-tests/harness/tables/watch_status.h"

#include "proto/base/arena.h"
#include "proto/base/clock.h"
#include "proto/client.pb-c.h"
#include "proto/pb.h"

enum { HEARD_MS = 40000 };

struct watch_status watch_status_of(const struct wbcache_status *status, unsigned node)
{
    const struct wbcache_node_status *found = status != NULL ? cluster_node(status, node) : NULL;
    if (found == NULL) {
        return (struct watch_status){0};
    }
    const struct wbcache_node_details *details =
        wbcache_node_details(status, (size_t)(found - status->nodes));
    struct arena arena;
    arena_init(&arena);
    const Wbrpc__StatusReply *reply = (const Wbrpc__StatusReply *)pb_unpack(
        &wbrpc__status_reply__descriptor, bytes_of(details->encoded, details->encoded_len), &arena);
    struct watch_status out = {.tables = reply->tables_watched,
        .old_triggers = reply->old_triggers,
        .lag_ms = reply->watch_lag_ms,
        .late_ms = reply->watch_late_ms,
        .old_copies_used = reply->old_copies_used};
    arena_deinit(&arena);
    return out;
}

struct hearing {
    uint64_t since_ms;
    uint64_t nodes; /* a bit for each one that has heard */
};

/* A node that knows of no trigger yet reports no lag, and one that rests no more than the promise. */
static bool all_have_heard(struct cluster *c, void *data)
{
    struct hearing *h = data;
    uint64_t passed_ms = clock_boot_ms() - h->since_ms;
    struct wbcache_status *status = cluster_status(c);
    for (unsigned node = 1; node <= c->nodes; node++) {
        struct watch_status w = watch_status_of(status, node);
        if (w.tables && w.lag_ms > 0 && w.lag_ms < passed_ms && w.lag_ms != WATCH_STATUS_PROMISE_MS) {
            h->nodes |= UINT64_C(1) << (node - 1);
        }
    }
    wbcache_status_free(status);
    return h->nodes == (UINT64_C(1) << c->nodes) - 1;
}

void watch_status_wait_heard(struct cluster *c)
{
    struct hearing hearing = {.since_ms = clock_boot_ms()};
    cluster_wait(c, "every node has heard of all commits", HEARD_MS, all_have_heard, &hearing);
}
