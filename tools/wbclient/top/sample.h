/* What top knows of the cluster at one moment. */
#ifndef WB_TOOLS_WBCLIENT_TOP_SAMPLE_H
#define WB_TOOLS_WBCLIENT_TOP_SAMPLE_H

#include "proto/base/buf.h"
#include "proto/limits.h"
#include "proto/traffic.h"
#include "proto/usage.h"
#include "tools/wbclient/admin/advice.h"
#include "tools/wbclient/admin/status_view.h"

enum { TOP_REFUSED_MAX = 3 };

/* Rates per second, since the previous sample. */
struct top_rates {
    bool known;
    double writes, reads, misses, rows_flushed;
};

struct top_sample {
    uint64_t wall_ms;
    int code;                      /* of wbcache_status */
    struct wbcache_status *status; /* never NULL */
    uint32_t nodes_up, group_count, groups_ready;
    struct top_rates rates;
    struct traffic traffic;
    uint64_t behind_ms, dirty_entries, dirty_bytes, set_aside, quarantined; /* of groups with a leader */
    struct top_node {
        uint32_t leads;
        struct top_rates rates;
    } *nodes; /* indexed like status->nodes */
    struct top_group {
        struct view leader;
        struct top_rates rates;
    } groups[LIMIT_GROUPS];
    struct top_refused {
        struct buf key;
        char *sqlstate, *message;
        uint64_t since_ms;
    } refused[TOP_REFUSED_MAX]; /* some rows of the quarantine */
    unsigned refused_n;
    struct problems problems;
    struct usage usage;
    struct arena arena; /* has the texts of `usage` */
};

/* Ask all nodes for their status, within the deadline of @cache. Rates are computed against @before, which
 * may be NULL. */
struct top_sample *top_sample_take(struct wbcache *cache, const struct top_sample *before);
/* NULL is allowed. */
void top_sample_destroy(struct top_sample *s);
/* The share of reads that were answered from memory. rates->reads must not be 0. */
double top_hit_rate(const struct top_rates *rates);
json_t *top_sample_json(const struct top_sample *s);

#endif
