/* What the files raft_host*.c share. */
#ifndef WB_RAFT_RAFT_HOST_PRIVATE_H
#define WB_RAFT_RAFT_HOST_PRIVATE_H

#include "raft/disk/data_dir.h"
#include "raft/group_io.h"
#include "raft/disk/log_folder.h"
#include "raft/raft_host.h"
#include "raft/spread.h"

struct host_group {
    struct raft_host *host;
    uint32_t group;
    struct log_folder folder;
    struct group_io io;
    struct replica replica;
    bool io_ready;      /* group_io_init done */
    bool replica_ready; /* replica_init done */
    bool announces;     /* a commit waits to be announced */
    uint64_t move_to;   /* the spreading's transfer under way, 0 for none */
    unsigned hand_over_tries;
};

struct raft_host {
    struct raft_host_config config;
    struct replica_peer peers[LIMIT_NODES]; /* with this one: see raft_host_node_order */
    char addresses[LIMIT_NODES][MEMBER_ADDRESS_BYTES];
    unsigned n_peers, n_homes;
    struct data_dir dir;
    bool dir_ready;
    struct peer_port *port;
    struct links *links;
    uv_timer_t tick_timer;
    bool ticked; /* since the last poll */
    struct roster roster;
    struct host_group *groups;
    uint32_t poll_due_ms;
    bool started;
    bool closing;
    unsigned open; /* replicas that still close; then timers */

    struct spread spread;
    struct spread_view *views; /* scratch, one per group */

    uint64_t disk_checked_ms; /* 0: never */
    uint64_t marked_ms;

    uv_timer_t hand_over_timer;
    bool handing_over; /* stays true when done: the host is about to close */
    void (*hand_over_cb)(void *data);
    void *hand_over_data;

    void (*close_cb)(void *data);
    void *close_data;
};

/* The library's timers must not run while the machine sleeps: its followers would all campaign at once on
 * waking. */
static inline uint64_t raft_host_now_ms(void *data)
{
    return uv_hrtime() / 1000000u;
}

/* These two only change `peers`. */
void raft_host_add_node(struct raft_host *host, uint64_t id, const char *address);
void raft_host_take_nodes(struct raft_host *host, const struct members *list);
/* Give all parts of the host @data the roster's nodes. */
void raft_host_follow_roster(void *data);

/* Call the callback of raft_host_hand_over, if one waits. */
void raft_host_end_hand_over(struct raft_host *host);

#endif
