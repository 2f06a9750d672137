/* The host's struct, which raft_host.c and raft_host_poll.c share. */
#ifndef WB_RAFT_RAFT_HOST_PRIVATE_H
#define WB_RAFT_RAFT_HOST_PRIVATE_H

#include "raft/disk/data_dir.h"
#include "raft/group_io.h"
#include "raft/libraft/log_folder.h"
#include "raft/peer/relays.h"
#include "raft/raft_host.h"
#include "raft/spread.h"

struct host_group {
    struct raft_host *host;
    uint32_t group;
    struct log_folder folder;
    struct group_io io;
    struct replica replica;
    bool io_ready;      /* group_io_init has succeeded */
    bool replica_ready; /* replica_init has succeeded */
    bool announces;     /* followers are about to be told of a commit: see guarded_io_announce_commit */
    uint64_t move_to;   /* the target of the transfer that leader balancing has begun; 0: none */
    unsigned hand_over_tries;
    uint64_t hand_over_target; /* of the last try */
    /* The last call of replica_ops.prepare_transfer. */
    struct {
        uint64_t node_id, term, index, since_ms;
    } preparing;
};

struct raft_host {
    struct raft_host_config config;
    /* Including this node; the first n_homes can be homes of groups. */
    struct replica_peer peers[LIMIT_NODES];
    char addresses[LIMIT_NODES][MEMBER_ADDRESS_BYTES];
    unsigned n_peers, n_homes;
    struct data_dir dir;
    bool dir_ready;
    struct peer_port *port;
    struct links *links;
    struct relays *relays;
    uv_timer_t tick_timer;
    bool ticked; /* the tick timer has fired since the last poll */
    struct roster roster;
    struct host_group *groups;
    uint32_t poll_due_ms;
    uint32_t stepped_group; /* the last one that did a step of a snapshot */
    bool started;
    bool closing;
    unsigned open; /* while closing: the replicas that are still open; after them, the timers */

    struct spread spread;
    struct spread_view *views; /* scratch, one per group */

    uint64_t disk_checked_ms; /* when the free space was last checked; 0: never */
    /* When the marks of the logs were last written: see log_folder_mark. */
    uint64_t marked_ms;

    uint64_t prepare_until_ms;
    void (*prepared_cb)(void *data); /* of raft_host_prepare_hand_over */
    void *prepared_data;

    uv_timer_t hand_over_timer;
    bool handing_over; /* stays true after the hand-over, because the host is about to close */
    void (*hand_over_cb)(void *data);
    void *hand_over_data;

    void (*close_cb)(void *data);
    void *close_data;
};

/* The clock for libraft's timers. It stands still while the machine is suspended: otherwise all followers
 * would start elections at once when the machine wakes up. */
static inline uint64_t raft_host_now_ms(void *data)
{
    return uv_hrtime() / 1000000u;
}

/* Call the callback of raft_host_hand_over, if one waits. */
void raft_host_end_hand_over(struct raft_host *host);

#endif
