/* What local commands can see of the node and the cluster. The dispatcher fills it in; what takes longer to
 * compute is a function. Plain data. */
#ifndef WB_NODE_REDIS_NODE_VIEW_H
#define WB_NODE_REDIS_NODE_VIEW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "node/access/user.h"
#include "proto/base/bytes.h"
#include "proto/limits.h"

struct redis_client;
struct redis_stats;
struct script_store;

enum { REDIS_NODE_ID_CHARS = 40 };

struct redis_view_node {
    char id[REDIS_NODE_ID_CHARS + 1]; /* hex; the same on all nodes */
    char host[LIMIT_HOST_BYTES + 1];
    unsigned port;      /* the Redis port */
    unsigned peer_port; /* shown as the bus port in CLUSTER NODES */
    bool heard;         /* reachable, or this node */
    bool returning;     /* it has come up, and will be given the group that has its index */
    bool standby;       /* it counts for no majority */
    bool in_transit;    /* it joins, is drained or leaves: clients should not read from it */
    uint64_t behind;    /* log entries that it has not confirmed, in the groups that this node leads */
};

/* What CLIENT LIST shows of one connection. */
struct redis_view_client {
    const struct redis_client *client;
    const struct user *user; /* NULL: a stranger */
    int fd;
    uint64_t age_s, idle_s;
    size_t input_bytes, input_free_bytes, output_bytes, output_buffer_bytes, memory_bytes;
    bool blocked; /* in WB.WAITFLUSH */
};

/* One group in the section `# WriteBehind` of INFO. */
struct redis_view_group {
    bool leads, serves; /* this node leads it; and is ready to serve */
    uint64_t term, applied_index, flushed_index, dirty_entries, dirty_bytes, oldest_dirty_ms, quarantined,
        lost, entries, memory_bytes, rows_flushed, expiring, hits, misses, evicted, expired, writes, loads;
    uint64_t mean_expiry_ms; /* of the expiring keys, since 1970; an estimate if they are many */
    bool paused, recovering;
    const char *flush_state, *flush_error; /* "": none */
    int64_t fresh_as_of_us;
};

struct redis_node_view {
    /* the cluster */
    const struct redis_view_node *nodes;
    unsigned n_nodes, self; /* index into nodes */
    uint32_t group_count;
    const unsigned *leader;         /* of each group: index into nodes; during an election the last leader */
    const bool *leader_known;       /* of each group: it has a leader now, as far as this node knows */
    uint64_t epoch;                 /* rises with each change of leadership */
    unsigned replicas_acknowledged; /* the followers that have every acknowledged write: quorum - 1 */
    unsigned slot_shift;            /* changes this node's cluster_view_advance_slot */
    const char *cluster_name;
    /* the node */
    const char *version; /* of wbcache */
    uint64_t process_id, uptime_s, now_us /* since 1970 */;
    const char *run_id; /* 40 hex digits, new at each start */
    uint64_t connections, connections_total, connections_max, commands_total, memory_bytes, memory_max_bytes,
        cache_bytes, client_bytes;
    uint64_t connections_rejected, input_bytes_total, output_bytes_total, memory_peak_bytes;
    unsigned port;
    bool tls; /* the port speaks TLS; those of the other nodes presumably, too */
    const char *config_file;
    const char *data_dir;
    unsigned idle_timeout_s; /* of connections; 0: never */
    double cpu_user_s, cpu_system_s;
    struct redis_stats *stats; /* the port's; commands may reset them */
    struct script_store *scripts;

    void *data;
    void (*group)(void *data, uint32_t group, struct redis_view_group *out);
    void (*each_client)(void *data, void (*visit)(void *visit_data, const struct redis_view_client *client),
        void *visit_data);
    const struct user *(*user_at)(void *data, unsigned index); /* NULL behind the last */
    /* Visit keys in this node's memory, those of cluster_view_shows, or with @all of all groups: see
     * state_scan. The cursor begins and ends with 0, and is valid on this node only. */
    uint64_t (*scan)(void *data, uint64_t cursor, uint32_t looks, bool all,
        void (*visit)(void *visit_data, struct bytes key, uint8_t type), void *visit_data);
    uint64_t (*key_count)(void *data, bool all);
    /* Choose one of those keys, valid until the command returns. False: there is none. */
    bool (*random_key)(void *data, struct bytes *out);
    /* End the scripts that run in slices. False: there is none. */
    bool (*kill_scripts)(void *data);
};

#endif
