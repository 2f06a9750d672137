/* The host runs all Raft groups of one node, and is what the rest of the node talks to. It owns the data
 * folder and its lock, the peer port and the links, the roster, one replica for each group, and the leader
 * balancing. Threading: the loop's thread. */
#ifndef WB_RAFT_RAFT_HOST_H
#define WB_RAFT_RAFT_HOST_H

#include <uv.h>

#include "raft/roster/roster.h"

struct peer_trust;
struct raft_host;

struct raft_host_config {
    uv_loop_t *loop;
    const char *data_dir; /* created when missing; one process at a time (flock) */
    const char *cluster;  /* the cluster's name; peers must agree on it */
    uint64_t node_id;
    /* All nodes, including this one, with the HOST:PORT of their peer ports; copied. The order must be equal
     * on all nodes, because it decides each group's home: the node that should lead it (spread.h). Once the
     * cluster has a list of members, that list replaces these nodes. */
    const struct replica_peer *peers;
    unsigned n_peers;
    /* A list of members, stored if it is newer than the folder's; may be NULL; copied. */
    const struct stored_nodes *copy;
    const char *listen_address;     /* NULL: this node's address in `peers`; borrowed during the call */
    const struct peer_trust *trust; /* NULL: no TLS and no authentication; copied */
    uint32_t group_count;           /* at the cluster's birth */
    unsigned election_timeout_ms;
    unsigned heartbeat_ms;
    uint64_t snapshot_log_bytes;
    bool short_log;
    unsigned snapshot_trailing;
    /* With less free space the node hands its groups over, and replica_propose answers NO_SPACE. */
    uint64_t disk_free_min_bytes;
    /* Leader balancing moves a group only if the target has answered for this long, and this node has led the
     * group for this long. 0 switches leader balancing off. */
    unsigned spread_stable_ms;
    uint32_t level_max; /* the highest feature level that this node can run */
    /* If a majority has lost its folders, vote for a node that has kept its folder. */
    bool accept_loss;
    const struct logger *logger;
    /* The upcalls of all replicas, borrowed until the host is closed. group_data returns the `data` for the
     * upcalls of one group. It is called whenever a replica is about to open: in raft_host_create, and under
     * a placement in raft_host_poll. group_dropped, which may be NULL, says that the replica has closed and
     * is deleted; it is not called inside a poll. */
    const struct replica_ops *ops;
    void *(*group_data)(void *data, uint32_t group);
    void (*group_dropped)(void *data, uint32_t group);
    void (*refused)(void *data, const char *why); /* see roster_ops */
    void (*removed)(void *data, const char *why); /* see roster_ops; may be called inside raft_host_create */
    /* The data folder, or the part of it that @what names, is gone. The node must acknowledge no more. */
    void (*folder_lost)(void *data, const char *what);
    void *data;
};

/* Lock the data folder, check that it belongs to this node, listen for peers, and initialise every replica.
 *
 * On failure @errmsg says what is wrong and what to do. Examples are a folder of another cluster, node id or
 * group count, a folder that another process uses, and a damaged log (CORRUPT). Some handles may still be
 * closing then: run the loop once more before you close it.
 *
 * The process must do three things itself:
 * - Ignore SIGPIPE.
 * - Set UV_THREADPOOL_SIZE to 16 or more in the environment, before the first use of the loop's pool.
 * - Raise RLIMIT_NOFILE, because libraft crashes when descriptors run out. */
enum status raft_host_create(
    const struct raft_host_config *config, struct raft_host **out, char *errmsg, size_t len);

/* Load and start every group. The call blocks while it reads the logs and restores the snapshots. The entries
 * that follow a snapshot are applied later, when a leader says how far they are committed. After a failure
 * call raft_host_close. With CORRUPT, @errmsg says how to get the node back. */
enum status raft_host_start(struct raft_host *host, char *errmsg, size_t len);

/* @trust is copied. If it differs from the trust in force, every connection to a peer is replaced or
 * closed. */
void raft_host_set_trust(struct raft_host *host, const struct peer_trust *trust);

/* NULL: this node does not hold @group. */
struct replica *raft_host_replica(struct raft_host *host, uint32_t group);
/* Replace snapshot_log_bytes, also for the open replicas. */
void raft_host_set_log_bytes(struct raft_host *host, uint64_t snapshot_log_bytes);
/* The listening socket, borrowed. */
int raft_host_listener(const struct raft_host *host);
/* The times in the roster are those of clock_boot_ms. */
struct roster *raft_host_roster(struct raft_host *host);
/* For questions about the peers, such as links_request_status. Valid until raft_host_close. */
struct links *raft_host_links(struct raft_host *host);
/* See relays.h. Valid until the callback of raft_host_close, but without connections from that call on. */
struct relays *raft_host_relays(struct raft_host *host);

/* Poll the replicas and the roster, and balance the leaders. Call this after each turn of the loop. */
void raft_host_poll(struct raft_host *host);
/* Call this before work that may hold the loop for an election timeout, such as a large write. For the next
 * REPLICA_PATIENCE_MS this node and its peers are patient (replica_set_patient), but not with a leader whose
 * link has closed. May be called from any callback, and often. */
void raft_host_announce_work(struct raft_host *host);
/* Write the messages that wait for peers now. Without this call they are written before the loop sleeps. */
void raft_host_flush(struct raft_host *host);
/* After a poll: in how many milliseconds the next one is due, even without an event. UINT32_MAX: never. */
uint32_t raft_host_poll_due_ms(const struct raft_host *host);

/* Before a hand-over: let the next leaders prepare (replica_ops.prepare_transfer), while this node goes on
 * leading. @cb fires when they have, or after 10 seconds; during the call if there is nothing to prepare. It
 * does not fire after raft_host_hand_over or raft_host_close. */
void raft_host_prepare_hand_over(struct raft_host *host, void (*cb)(void *data), void *data);
/* Before a stop: transfer every group that this node leads to another node. Each group is tried at most
 * twice, because peers that are stopping too would keep handing it back. @cb fires when nothing is left to
 * try, after @timeout_ms, or in raft_host_close, whichever comes first. Only one hand-over may run at a time.
 * From this call on, the host takes no part in leader balancing. */
void raft_host_hand_over(struct raft_host *host, unsigned timeout_ms, void (*cb)(void *data), void *data);

/* Write the ids of all nodes to @ids. Returns the number h of nodes that can be homes, which come first: the
 * home of group g is ids[g % h], as in spread.h, unless there is a placement. */
unsigned raft_host_node_order(const struct raft_host *host, uint64_t ids[LIMIT_NODES]);

/* The node to which clients of @group should be sent; 0: no leader is known. This is the leader that the
 * replica knows. If the replica knows none, for example because only this node's link to the leader is cut,
 * it is the leader that a peer has recently named in a greeting. */
uint64_t raft_host_leader(struct raft_host *host, uint32_t group);

/* Has any replica of this node heard from @node_id within an election timeout? The answer is useful only on a
 * node that leads a group, because followers send nothing to each other. */
bool raft_host_peer_answers(const struct raft_host *host, uint64_t node_id);

/* Close everything, also after a failed start. @cb fires once, when the host has been freed. */
void raft_host_close(struct raft_host *host, void (*cb)(void *data), void *data);

#endif
