/* What local commands can see of the node and the cluster. The node and ../../view.c fill it in.
 * Anything that is expensive to compute is offered as a function. Plain data. */
#ifndef WB_NODE_REDIS_NODE_VIEW_H
#define WB_NODE_REDIS_NODE_VIEW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "node/access/user.h"
#include "proto/address.h"
#include "proto/base/bytes.h"
#include "proto/limits.h"
#include "proto/slot.h"

struct redis_client;
struct redis_stats;
struct script_store;

enum { REDIS_NODE_ID_CHARS = 40 };

struct group_set {
    uint8_t bits[LIMIT_GROUPS / 8];
};

static inline void group_set_add(struct group_set *set, uint32_t group)
{
    set->bits[group / 8] |= (uint8_t)(1U << group % 8);
}

static inline bool group_set_has(const struct group_set *set, uint32_t group)
{
    return (set->bits[group / 8] >> group % 8 & 1) != 0;
}

struct redis_view_node {
    char id[REDIS_NODE_ID_CHARS + 1]; /* in hex; all nodes compute the same id for a node */
    char host[LIMIT_HOST_BYTES + 1];
    unsigned port;      /* the Redis port */
    unsigned peer_port; /* shown as the bus port in CLUSTER NODES */
    bool heard;         /* the node is reachable, or is this node */
    bool returning;     /* just started, at index i of `nodes`: will soon lead group i */
    bool standby;       /* the node is not a voter */
    bool in_transit;    /* the node is joining, draining or leaving: clients should not read from it */
    uint64_t behind;    /* the log entries that it has not confirmed, in the groups that this node leads */
    struct group_set holds; /* under a placement: the groups of which it is, or is becoming, a voter */
};

/* The same in all clusters, so that one configuration of a client fits development and production. */
#define REDIS_MASTER_NAME      "wbcache"
#define REDIS_ASK_ANOTHER_NODE "CLUSTERDOWN this node knows no leader: ask another node"

/* A node with a plain port. */
struct redis_plain_node {
    uint64_t id;
    struct address address; /* at which clients reach that port */
    bool is_down;
    uint64_t down_ms; /* since when */
};

/* What SENTINEL shows; see ../../discovery.h. */
struct redis_plain_nodes {
    unsigned n;                               /* 0: this node has no plain port */
    struct redis_plain_node all[LIMIT_NODES]; /* this node is the first */
    const struct redis_plain_node *master;    /* NULL: none */
    bool is_used;                             /* a client has sent SENTINEL, to this node or to another */
    bool is_cut_off; /* this node has sent its clients away, and still knows no leader */
};

/* What CLIENT LIST shows of one connection. */
struct redis_view_client {
    void *conn; /* for kill_client */
    const struct redis_client *client;
    const struct user *user; /* NULL: the client is unauthenticated */
    int fd;
    uint64_t age_s, idle_s;
    size_t input_bytes, input_free_bytes, output_bytes, output_buffer_bytes, memory_bytes;
    bool blocked; /* in WB.WAITFLUSH */
};

/* One group in the section `# WriteBehind` of INFO. */
struct redis_view_group {
    /* leads: this node is the ready leader. serves: also, the entries Genesis and Claimed have applied. */
    bool leads, serves;
    uint64_t term, applied_index, flushed_index, dirty_entries, dirty_bytes, oldest_dirty_ms, quarantined,
        lost, entries, memory_bytes, rows_flushed, expiring, hits, misses, evicted, expired, writes, loads;
    uint64_t mean_expiry_ms; /* the mean expiry time since 1970; an estimate if there are many keys */
    bool paused, recovering;
    const char *flush_state, *flush_error; /* "": none */
    int64_t fresh_as_of_us;
};

/* One database of SELECT: its keys in the memory of this node, in all groups. */
struct redis_view_database {
    uint64_t keys, expiring;
    uint64_t mean_expiry_ms; /* since 1970; an estimate from samples, and 0 if there is no sample */
};

enum redis_random_key { REDIS_KEY_FOUND, REDIS_KEY_NONE, REDIS_KEY_TOO_RARE };

struct redis_node_view {
    /* the cluster */
    const struct redis_view_node *nodes;
    unsigned n_nodes, self; /* index into nodes */
    struct slot_map map;
    bool placed; /* each node holds only the groups in its `holds`; otherwise all */
    /* For each group, an index into nodes; during an election, the last leader. */
    const unsigned *leader;
    const bool *leader_known;       /* for each group, whether this node knows a current leader */
    uint64_t epoch;                 /* rises with each change of leadership */
    unsigned replicas_acknowledged; /* the followers that have every acknowledged write: quorum - 1 */
    unsigned slot_shift;            /* the offset of this node's advance slot; see cluster_view.h */
    const char *cluster_name;
    char cluster_id[32 + 1]; /* hex; "" until the cluster has reached PostgreSQL */
    struct redis_plain_nodes *plain_nodes;
    /* the node */
    const char *version; /* of wbcache */
    uint64_t process_id, uptime_s, now_us /* since 1970 */;
    const char *run_id; /* 40 hex digits, new at each start */
    uint64_t connections, connections_total, connections_max, commands_total, memory_bytes, memory_max_bytes,
        cache_bytes, client_bytes;
    uint64_t connections_rejected, input_bytes_total, output_bytes_total, memory_peak_bytes;
    unsigned port, plain_port; /* of the two listeners; 0: closed */
    bool tls;                  /* this port uses TLS, and the other nodes are assumed to as well */
    const char *config_file;
    const char *data_dir;
    unsigned idle_timeout_s; /* of connections; 0: never */
    double cpu_user_s, cpu_system_s;
    struct redis_stats *stats; /* the port's counters, which commands may reset */
    struct script_store *scripts;

    void *data;
    void (*group)(void *data, uint32_t group, struct redis_view_group *out);
    void (*database)(void *data, unsigned database, struct redis_view_database *out);
    void (*each_client)(void *data, void (*visit)(void *visit_data, const struct redis_view_client *client),
        void *visit_data);
    /* Close a connection that each_client is visiting; the caller's own one after its reply. */
    void (*kill_client)(void *data, void *conn);
    const struct user *(*user_at)(void *data, unsigned index); /* NULL after the last user */
    /* Visit some of the keys in this node's memory, looking at about @looks entries or empty buckets, and
     * return the next cursor. A scan starts and ends with the cursor 0, and a cursor is valid on this node
     * only. With @all, the keys of all groups are visited, and otherwise those of the groups that
     * cluster_view_shows; for a plain client, those of redis_client.group, in all databases. */
    uint64_t (*scan)(void *data, uint64_t cursor, uint32_t looks, bool all,
        void (*visit)(void *visit_data, struct bytes key, uint8_t type), void *visit_data);
    /* Count the keys that `scan` visits. Without @all, a plain client counts only its database. */
    uint64_t (*key_count)(void *data, bool all);
    /* Choose one of the keys that key_count(false) counts. Its stored name is valid until the command
     * returns. Only the search for a plain client can give up, with REDIS_KEY_TOO_RARE. */
    enum redis_random_key (*random_key)(void *data, struct bytes *out);
    /* Interrupt the long scripts that are running in slices. Returns false if there is none. */
    bool (*kill_scripts)(void *data);
};

#endif
