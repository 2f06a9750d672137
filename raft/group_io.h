/* The raft_io of one group. From the top:
 *
 *   snapshot_sender
 *   guarded_io
 *   the disk: libraft's raft_uv  |  the network: links  |  the tick: the host's, for all groups at once
 *
 * A replica's own snapshot is filled on the thread pool before raft_uv gets it (struct replica_ops).
 *
 * Threading: the loop's thread. */
#ifndef WB_RAFT_GROUP_IO_H
#define WB_RAFT_GROUP_IO_H

#include "raft/group_transport.h"
#include "raft/peer/links.h"
#include "raft/libraft/snapshot_sender.h"

struct group_io {
    union { /* each layer begins with the one before it here */
        struct raft_io io;
        struct guarded_io guard;
        struct snapshot_sender sender;
    };
    struct group_transport transport;
    /* For the host to call with &io, once the replica has started. */
    raft_io_tick_cb tick;
    raft_io_recv_cb receive;
    /* private from here on */
    uint32_t group;
    uv_loop_t *loop;
    struct links *links;
    struct raft_io uv;          /* raft_uv's functions */
    struct snapshot_fill *fill; /* NULL: no snapshot is being filled */
};

/* Returns libraft's status, with a text in @g->io.errmsg. After success end it with raft_uv_close. */
int group_io_init(struct group_io *g, const struct guarded_io_config *config, uv_loop_t *loop,
    const char *folder, struct peer_port *port, struct links *links);

#endif
