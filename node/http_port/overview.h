/* The whole cluster as one node knows it: the last status of each node, and some minutes of history. It is
 * what the page shows. Pure; times are monotonic. */
#ifndef WB_NODE_OVERVIEW_H
#define WB_NODE_OVERVIEW_H

#include "node/state/state.h"
#include "proto/client.pb-c.h"
#include "proto/cluster/cluster_nodes.h"
#include "proto/problems/problems.h"
#include "proto/traffic.h"

enum {
    OVERVIEW_TICK_MS = 1000,
    OVERVIEW_SAMPLES = 300,
    /* In a cluster of more than LIMIT_REPLICAS nodes, all nodes asking all each second would cost more than
     * all else that idle nodes do. There a node asks only every OVERVIEW_RARE_TICKS, except for
     * OVERVIEW_WATCH_TICKS after somebody has needed fresh statuses. */
    OVERVIEW_RARE_TICKS = 10,
    OVERVIEW_WATCH_TICKS = 60,
    OVERVIEW_SILENCE_MS = 2500,      /* a status is not used once its successor is this late */
    OVERVIEW_QUARANTINE_ROWS = 20,   /* the most rows of the quarantine that the page shows */
    OVERVIEW_QUARANTINE_LOOKS = 5000 /* the most rows examined to find them, in all groups together */
};

enum overview_link { OVERVIEW_UNLINKED, OVERVIEW_LINKED };

struct overview_rates {
    double writes, reads, misses, flushed; /* per second */
};

struct overview_node {
    /* Set by the owner. */
    uint64_t id;
    const char *address; /* borrowed */
    enum overview_link link;
    bool disk_low;
    bool standby;
    const char *transit; /* the node's state in the list of members; NULL: up */
    uint64_t process;    /* the id of the process that sent `status` */

    const Wbrpc__StatusReply *status; /* in `arena`; NULL: none yet */
    struct arena arena;
    uint64_t heard_ms, expires_ms;
    struct overview_rates rates; /* between the node's last two statuses */
    struct traffic traffic;      /* refusals and latencies between the last two statuses */
};

struct overview_sample {
    uint64_t at_ms;
    struct overview_rates rates;
    uint64_t behind_ms;      /* the age of the oldest write that PostgreSQL does not have */
    double refused;          /* refusals per second */
    uint64_t p50_us, p99_us; /* 0: there were no requests */
};

struct overview {
    /* Set by the owner; the rest begins zeroed. */
    const char *cluster; /* borrowed */
    uint32_t group_count;
    const struct state *states[LIMIT_GROUPS]; /* borrowed; empty if this node does not hold the group */

    struct overview_node *nodes; /* in the order of `list` */
    unsigned n_nodes, self;
    const struct cluster_nodes *list; /* borrowed */

    struct overview_sample samples[OVERVIEW_SAMPLES]; /* a ring */
    uint64_t ticks;
    uint64_t asked_tick;    /* the last tick at which the nodes were asked */
    uint64_t rounds_in_row; /* how many ticks up to asked_tick have all asked them */
    uint64_t watched_until_tick;
};

void overview_deinit(struct overview *o);
/* Show the nodes of @list, which is borrowed until the next call. Nodes that were in the previous list keep
 * their status. */
void overview_set_nodes(struct overview *o, const struct cluster_nodes *list, uint64_t self_id);

/* Begin a new sample of the history. overview_on_status fills it in as statuses arrive. Returns true if the
 * owner should ask all nodes for their status now. */
bool overview_tick(struct overview *o, uint64_t now_ms);
/* Somebody needs fresh statuses. Returns false if the nodes are not asked at each tick yet. */
bool overview_watch(struct overview *o);
/* Store a packed StatusReply of @node_id, which may be this node. A status from an unknown node is
 * ignored. */
void overview_on_status(struct overview *o, uint64_t node_id, struct bytes packed, uint64_t now_ms);

/* Is @node connected, and is its last status recent? */
bool overview_hears(const struct overview_node *node, uint64_t now_ms);
/* Find the best known status of each of the group_count groups: that of its newest leader; failing that, of a
 * node that knows a leader; failing that, of any node. NULL: no node that holds the group is heard. */
void overview_groups(const struct overview *o, uint64_t now_ms, const Wbrpc__GroupStatus *out[LIMIT_GROUPS]);
/* The newest mappings of this node's replicas, or NULL. */
const struct maps *overview_maps(const struct overview *o);

/* Add up the traffic of all nodes that are heard. */
void overview_traffic(const struct overview *o, uint64_t now_ms, struct traffic *out);
/* Find the problems of the cluster, as this node sees them. Release @out with problems_deinit. */
void overview_problems(const struct overview *o, uint64_t now_ms, struct problems *out);
/* Append the metric wbcache_problem: one series for each kind of problem that is present. */
void overview_write_problem_metrics(const struct overview *o, uint64_t now_ms, struct buf *out);

/* Which keys and messages the user of the page may see. Every user sees all numbers. */
struct overview_viewer {
    bool (*sees_key)(const void *user, struct bytes key);
    const void *user;
    bool sees_messages; /* PostgreSQL's error messages, which may quote any row; and the hottest keys */
};
/* Append the JSON that the page reads. This node's status must have been stored. */
void overview_write_json(
    const struct overview *o, const struct overview_viewer *viewer, uint64_t now_ms, struct buf *out);

#endif
