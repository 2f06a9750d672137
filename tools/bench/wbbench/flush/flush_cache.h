/* The cluster's side of `wbbench flush`, through libwbcache: write all rows while the flush is paused, resume
 * the flush, and wait until PostgreSQL has all rows. All functions block. A function that returns false has
 * put the cause in `errmsg`. */
#ifndef WB_TOOLS_WBBENCH_FLUSH_CACHE_H
#define WB_TOOLS_WBBENCH_FLUSH_CACHE_H

#include <signal.h>

#include "proto/limits.h"
#include "rpc/client/wbcache.h"
#include "tools/bench/wbbench/flush/flush_rows.h"

struct flush_cache {
    struct wbcache *handle;
    struct wbcache *of_group[LIMIT_GROUPS]; /* a handle for each group, to pause or resume all in parallel */
    unsigned groups;
    uint32_t batch_rows; /* the batch size of the cluster's flush */
    bool paused;         /* this benchmark may have paused some groups */
    char errmsg[512];
};

/* Connect. Fails if an operator has paused or rate-limited the flush of any group. Call flush_cache_close
 * even after a failure. @cluster is borrowed until return. */
bool flush_cache_open(struct flush_cache *c, const char *cluster);
/* Resume the flush if this benchmark has paused it, and disconnect. */
void flush_cache_close(struct flush_cache *c);

/* Pause or resume the flush of all groups. One thread for each group sends the request, so that all groups
 * resume at the same moment. */
bool flush_cache_pause(struct flush_cache *c, bool paused);
/* Set every row to @value, in the rows' order. Fails soon after *@stop becomes true; @stop may be NULL. */
bool flush_cache_write(struct flush_cache *c, const struct flush_rows *rows, struct bytes value,
    const volatile sig_atomic_t *stop);
/* Delete every row. */
bool flush_cache_delete(struct flush_cache *c, const struct flush_rows *rows);
/* Wait until PostgreSQL has every write that has been acknowledged so far. */
bool flush_cache_await(struct flush_cache *c);

#endif
