/* A node's figures in the text format of Prometheus. Each metric is a row of metric_rows. Pure. */
#ifndef WB_NODE_METRICS_H
#define WB_NODE_METRICS_H

#include "node/latency/outcomes.h"
#include "proto/base/buf.h"
#include "proto/client.pb-c.h"

/* What the status does not have. */
struct metric_extras {
    uint64_t ready, reload_failed, disk_low, nodes, nodes_connected;
    uint64_t dirty_bytes_max, dirty_entries_max;
    uint64_t mappings, mappings_broken;
    uint64_t redis_connections, redis_requests, connections_max, cpu_ms, login_failures;
    struct outcomes client, redis; /* of the ports; they have no rows */
};

/* Where a row's field is: a message of the status, or struct metric_extras. */
enum metric_source { METRIC_NODE, METRIC_UPGRADE, METRIC_GROUP, METRIC_SETTINGS, METRIC_EXTRA };

/* A name that ends in _total is a counter. A field that ends in _ms is given in seconds. A text, or a
 * fixed64, which is an id, becomes a label with the field's name, on the value 1. */
struct metric_row {
    enum metric_source source;
    const char *field;
    size_t extra_at;
    const char *name; /* behind "wbcache_". NULL: the field is no metric, and `help` says why */
    const char *help;
};
extern const struct metric_row metric_rows[];
extern const size_t metric_row_count;

/* Append all rows and the outcomes, and then the heading of the commands' latencies. */
void metrics_write(const Wbrpc__StatusReply *status, const struct metric_extras *extras, struct buf *out);

/* After metrics_write. A latency_visit, whose data is this struct. */
struct metrics_port {
    const char *name;
    struct buf *out;
};
void metrics_write_latency(void *data, const char *command, const struct latency_histogram *histogram);

#endif
