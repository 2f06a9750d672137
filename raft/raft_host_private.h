/* The host's struct, which the files raft_host*.c share. */
#ifndef WB_RAFT_RAFT_HOST_PRIVATE_H
#define WB_RAFT_RAFT_HOST_PRIVATE_H

#include "raft/disk/folder_watch.h"
#include "raft/group_io.h"
#include "raft/libraft/log_folder.h"
#include "raft/peer/relays.h"
#include "raft/raft_host.h"
#include "raft/spread.h"

/* ABSENT --> OPEN --> DROPPED --(no snapshot is being sent)--> CLOSING --> ABSENT */
enum host_group_state { HOST_GROUP_ABSENT, HOST_GROUP_OPEN, HOST_GROUP_DROPPED, HOST_GROUP_CLOSING };

struct host_group {
    struct raft_host *host;
    uint32_t group;
    struct log_folder folder;
    struct group_io io;
    struct replica replica;
    enum host_group_state state;
    bool announces;   /* followers are about to be told of a commit: see guarded_io_announce_commit */
    uint64_t move_to; /* the target of the transfer that leader balancing has begun; 0: none */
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
    char addresses[LIMIT_NODES][CLUSTER_NODE_ADDRESS_BYTES];
    unsigned n_peers, n_homes;
    struct data_dir dir;
    bool dir_ready;
    struct folder_watch *watch;
    struct peer_port *port;
    struct links *links;
    struct relays *relays;
    uv_timer_t tick_timer;
    uint64_t announced_ms, patient_until_ms; /* see raft_host_announce_work */
    bool ticked;                             /* the tick timer has fired since the last poll */
    struct roster roster;
    struct host_group *groups; /* LIMIT_GROUPS of them; those from n_groups on have never been open */
    uint32_t n_groups;
    uint32_t poll_due_ms;
    uint32_t stepped_group; /* the last one that did a step of a snapshot */
    bool started;
    bool closing;
    unsigned open; /* while closing: the replicas that are still open; after them, the timers */

    struct spread spread;
    struct spread_view *views; /* scratch, one per group */

    uint64_t disk_checked_ms; /* when the folder and the free space were last checked; 0: never */
    /* A replica has found no room since that check, and in the period before it. */
    bool replica_waits, replica_waited;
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

/* ---- raft_host_groups.c ---- */

/* Initialise the replica of @group, on its folder. On failure it stays absent. */
enum status raft_host_init_group(struct raft_host *host, uint32_t group, char *errmsg, size_t len);
/* Must the replica of @group stay absent, because it is new and the disk has no room for it? Its first write
 * would end the process. Until then the node counts as short of disk. */
bool raft_host_awaits_room(struct raft_host *host, uint32_t group);
/* Delete the folders that a crash has left of dropped replicas. */
enum status raft_host_delete_leftovers(struct raft_host *host, char *errmsg, size_t len);
/* See roster_ops. */
struct replica *raft_host_open_replica(void *host, uint32_t group);
void raft_host_drop_replica(void *host, uint32_t group);
/* Close the replica of @g if it is dropped and idle; while the host closes, in any case. */
void raft_host_close_group(struct host_group *g);
void raft_host_save_identity(void *host, const struct identity *identity);
_Noreturn void raft_host_disk_failed(const struct raft_host *host, const char *call, const char *errmsg);

/* ---- raft_host.c and raft_host_poll.c ---- */

/* A replica has closed while the host closes. */
void raft_host_part_closed(struct raft_host *host);
/* Call the callback of raft_host_hand_over, if one waits. */
void raft_host_end_hand_over(struct raft_host *host);

#endif
