/* Reads a snapshot once for each time that it is sent.
 *
 * libraft starts over whenever the follower rejects a heartbeat or misses a tick, and reads the whole file
 * before it says for whom. So its read is answered at once with a placeholder. When it sends that, the file
 * is read and sent, unless a snapshot is on its way to this peer already. Threading: the loop's thread. */
#ifndef WB_RAFT_SNAPSHOT_SENDER_H
#define WB_RAFT_SNAPSHOT_SENDER_H

#include <uv.h>

#include "proto/base/list.h"
#include "raft/libraft/guarded_io.h"

struct snapshot_sender {
    struct guarded_io guard; /* must be the first member */
    /* private from here on */
    uv_loop_t *loop;
    struct raft_io inner; /* the guard's functions, which never fail */
    struct list transfers;
};

/* Wrap @s->guard in place, after guarded_io_wrap. */
void snapshot_sender_wrap(struct snapshot_sender *s, uv_loop_t *loop);

#endif
