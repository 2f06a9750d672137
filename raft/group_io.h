/* The raft_io of one group: everything through which libraft reaches the disk, the network and time. A call
 * of libraft passes these layers, from the top:
 *
 *   snapshot_sender   reads a snapshot only once for each time that it is sent, and checks it
 *   guarded_io        enforces the rules that libraft leaves to its user
 *   group_io          passes disk calls to disk_io and messages to the links
 *
 * The host has one tick timer for all groups. A snapshot that the replica takes itself is filled on the
 * thread pool before it is written (see snapshot_fill in struct replica_ops). A snapshot from a leader is
 * checked there before libraft gets it, and dropped if it is damaged.
 *
 * A leader's append waits until the entry has been sent, later in the same turn of the loop. The way through
 * a follower is longer than that to the leader's own disk, so it begins first. On tmpfs, a follower's append
 * waits too, but only until libraft has handled the message. Both are then written at once (memory_append.h).
 *
 * Threading: the loop's thread. */
#ifndef WB_RAFT_GROUP_IO_H
#define WB_RAFT_GROUP_IO_H

#include "raft/libraft/disk_io.h"
#include "raft/libraft/snapshot_sender.h"
#include "raft/peer/links.h"

/* The arguments of a call of append. */
struct waiting_append {
    struct raft_io_append *req; /* NULL: there is none */
    const struct raft_entry *entries;
    unsigned n;
};

struct group_io {
    union { /* three views of one object: `sender` begins with `guard`, which begins with `io` */
        struct raft_io io;
        struct guarded_io guard;
        struct snapshot_sender sender;
    };
    raft_io_tick_cb tick; /* libraft's callback. The host calls it with &io once the replica has started */
    /* private from here on */
    raft_io_recv_cb receive;
    uint32_t group;
    uv_loop_t *loop;
    struct links *links;
    bool in_memory; /* the folder is on tmpfs */
    struct raft_uv_transport transport;
    struct raft_io uv;            /* raft_uv's original functions (disk_io.h), which the wrappers call */
    struct snapshot_fill *fill;   /* NULL: no snapshot is being filled */
    struct snapshot_check *check; /* of a leader's snapshot; NULL: there is none */
    raft_index refused_index;     /* of the last such snapshot that was damaged */
    struct waiting_append append;
};

/* Returns libraft's status, with a text in @g->io.errmsg. After success, raft_uv_close must follow. */
int group_io_init(struct group_io *g, const struct guarded_io_config *config, uv_loop_t *loop,
    const char *folder, struct links *links);
/* Pass @message, with its payload, to the replica, which has started. */
void group_io_receive(struct group_io *g, struct raft_message *message);
/* Does a leader's snapshot wait for its check? */
bool group_io_checks_snapshot(const struct group_io *g);
/* Pass the append that waits, if there is one, to the disk. Call this whenever the links were flushed,
 * and never from within a call of libraft. */
void group_io_write(struct group_io *g);

#endif
