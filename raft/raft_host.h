/* All of a node's Raft groups: the data folder with its lock, the one peer port, a replica per group on
 * libuv's raft_io (wrapped), the spreading of leaders. The shell that the node talks to. Threading: the
 * loop's thread. */
#ifndef WB_RAFT_RAFT_HOST_H
#define WB_RAFT_RAFT_HOST_H

#include <uv.h>

#include "raft/members/roster.h"

struct peer_trust;
struct raft_host;

struct raft_host_config {
    uv_loop_t *loop;
    const char *data_dir; /* created when missing; one process at a time (flock) */
    const char *cluster;  /* name: part of the peers' handshake, with group_count */
    uint64_t node_id;
    /* All nodes with ourselves; address is HOST:PORT for peers; the same order on all nodes, since it says
     * which group is at home where; copied. A list of members replaces them. */
    const struct replica_peer *peers;
    unsigned n_peers;
    const struct members_copy *copy; /* stored if it is newer than the folder's; may be NULL; copied */
    const char *listen_address;      /* NULL: our own in @peers; borrowed during the call */
    const struct peer_trust *trust;  /* NULL: no TLS, no proof; copied */
    uint32_t group_count;
    unsigned election_timeout_ms;
    unsigned heartbeat_ms;
    uint64_t snapshot_log_bytes;
    unsigned snapshot_trailing;
    uint64_t disk_free_min_bytes; /* below it groups are handed over, and replica_propose answers NO_SPACE */
    unsigned spread_stable_ms; /* a peer must have answered, and the group been led here, for so long before
                                  it is given the group; 0: no spreading */
    uint32_t level_max;        /* see roster_config, as for the next one */
    bool accept_loss;
    const struct logger *logger;
    /* For group @group: what to call, and with which data. group_data is called for each group before
     * raft_host_create returns. @ops is borrowed until closed. */
    const struct replica_ops *ops;
    void *(*group_data)(void *data, uint32_t group);
    void (*refused)(void *data, const char *why); /* see roster_ops */
    void (*removed)(void *data, const char *why); /* likewise; also from inside raft_host_create */
    void *data;
};

/* Lock the folder, check whose it is, listen, init every replica. On failure @errmsg says what is wrong and
 * what to do: a folder of another cluster, node id or group count, or one in use by another process, is
 * refused with words, and so is a damaged log (CORRUPT). After a failure some handles may still be closing:
 * run the loop once more before you close it. What a process must see to itself: SIGPIPE ignored,
 * UV_THREADPOOL_SIZE at 16 or more (in the environment, before the first use of the loop's pool), a high
 * RLIMIT_NOFILE (the library crashes when descriptors run out). */
enum status raft_host_create(
    const struct raft_host_config *config, struct raft_host **out, char *errmsg, size_t len);

/* Load and start every group. Synchronous: reads all that is on disk and
 * restores the snapshot; what follows the snapshot in the log applies once a leader says how far it is
 * committed. After a failure call raft_host_close. CORRUPT: @errmsg says how the node gets back. */
enum status raft_host_start(struct raft_host *host, char *errmsg, size_t len);

/* @trust is copied. If it differs from the last one, every connection to a peer is replaced or closed. */
void raft_host_set_trust(struct raft_host *host, const struct peer_trust *trust);

struct replica *raft_host_replica(struct raft_host *host, uint32_t group);
/* The listening socket, borrowed. */
int raft_host_listener(const struct raft_host *host);
/* Its times are those of clock_boot_ms. */
struct roster *raft_host_roster(struct raft_host *host);
/* For links_serve_status and links_request_status, until raft_host_close. */
struct links *raft_host_links(struct raft_host *host);

/* replica_poll where it is needed, and the spreading of leaders. Call it after each turn of the loop. */
void raft_host_poll(struct raft_host *host);
/* Write what waits for the peers now. Without this call it is written before the loop sleeps. */
void raft_host_flush(struct raft_host *host);
/* After a poll: in how many milliseconds the next one is due, even without an event. UINT32_MAX: never. */
uint32_t raft_host_poll_due_ms(const struct raft_host *host);

/* Hand over every group that we lead, each at most twice (they come back when the others stop as well); @cb
 * fires when there is nothing left to try or @timeout_ms passed, also when raft_host_close comes before. At
 * most one at a time. From now on this host takes no part in spreading the leaders. */
void raft_host_hand_over(struct raft_host *host, unsigned timeout_ms, void (*cb)(void *data), void *data);

/* The ids of all nodes. Returns h: the home of group g is ids[g % h], as in spread.h. */
unsigned raft_host_node_order(const struct raft_host *host, uint64_t ids[LIMIT_NODES]);

/* The node to which clients of @group are sent: the leader that the replica knows, or else one that a peer
 * hears from, as when only the link to the leader is cut. 0: none is known. */
uint64_t raft_host_leader(struct raft_host *host, uint32_t group);

/* Has any group of ours heard from @node_id within an election timeout? (Followers don't talk to each other:
 * of use on a node that leads.) */
bool raft_host_peer_answers(const struct raft_host *host, uint64_t node_id);

/* Close everything; @cb fires once, the host is freed after it. Also after a failed start. */
void raft_host_close(struct raft_host *host, void (*cb)(void *data), void *data);

#endif
