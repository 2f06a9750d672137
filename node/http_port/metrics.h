/* A node's figures in the text format of Prometheus. Each metric is a row of metric_rows. Pure. */
#ifndef WB_NODE_METRICS_H
#define WB_NODE_METRICS_H

#include "node/latency/outcomes.h"
#include "proto/base/buf.h"
#include "proto/client.pb-c.h"

/* The figures that the metrics need and StatusReply does not have. */
struct metric_extras {
    uint64_t ready, reload_failed, disk_low, nodes, nodes_connected;
    uint64_t groups_held, groups_wanted, groups_moving;
    uint64_t dirty_bytes_max, dirty_entries_max;
    uint64_t mappings, mappings_broken;
    uint64_t redis_connections, redis_requests, connections_max, cpu_ms, login_failures, log_lines_dropped;
    struct outcomes client, redis; /* written by write_outcomes, not through rows */
};

/* Where a row's field is: a message of the status, or struct metric_extras. */
enum metric_source {
    METRIC_NODE,
    METRIC_UPGRADE,
    METRIC_GROUP,
    METRIC_SETTINGS,
    METRIC_TABLE,
    METRIC_TABLE_WORK,
    METRIC_EXTRA
};

/* One metric. If `name` ends in _total it is a counter, otherwise a gauge. A field that ends in _ms is
 * converted to seconds. A string field, or a fixed64 (an id), becomes a label of a series with the value 1,
 * for example wbcache_standing{standing="voter"} 1. */
struct metric_row {
    enum metric_source source;
    const char *field;
    size_t extra_at;  /* for METRIC_EXTRA: the offset in struct metric_extras */
    const char *name; /* without the prefix "wbcache_"; NULL: no metric, and `help` says why */
    const char *help;
};
extern const struct metric_row metric_rows[];
extern const size_t metric_row_count;

/* Append all metrics except the commands' latencies. The text ends with the HELP and TYPE lines for those
 * latencies, which metrics_write_latency appends. */
void metrics_write(const Wbrpc__StatusReply *status, const struct metric_extras *extras, struct buf *out);

/* metrics_write_latency appends the histogram of one command; call it after metrics_write. It is a
 * latency_visit callback, and its @data is this struct. */
struct metrics_port {
    const char *name;
    struct buf *out;
};
void metrics_write_latency(void *data, const char *command, const struct latency_histogram *histogram);

#endif
