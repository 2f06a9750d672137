/* A wrapper around a raft_io that enforces the rules which libraft leaves to its user. It wraps any
 * implementation in place: fill `io`, call guarded_io_wrap(), and pass &io to replica_init().
 *
 * - Time: the caller's clock is read at each call. libuv's cached time would back-date timers after a stall.
 * - Sending never fails: a message that cannot be sent counts as lost. An empty AppendEntries that directly
 *   follows another AppendEntries is left out, unless it is the heartbeat of a tick.
 * - Receiving: an InstallSnapshot is dropped while another snapshot is being taken or installed, because
 *   libraft would crash. Messages of an older term that libraft would falsely acknowledge are dropped too.
 * - Any failed write ends the process. libraft would go on as if it had written, and could acknowledge
 *   entries that are not on the disk. After a restart the node catches up from its peers.
 * - Each tick looks for failures that libraft hides. On a full disk libraft retries for ever to prepare a
 *   segment, and it retries a failed write with a wrong pointer. So an append that hangs or a write that has
 *   failed ends the process. A snapshot that hangs is logged.
 * - Truncation needs space for a copy of a segment, and libraft never reports its failure. Without that space
 *   the process ends before the truncation.
 * - A failed read of a snapshot yields an empty snapshot. After a reported failure, libraft would free
 *   pointers that it never set.
 * - While the replica closes, sends are cancelled.
 *
 * The wrapper also remembers when each peer was last heard from. Threading: the loop's thread. */
#ifndef WB_RAFT_GUARDED_IO_H
#define WB_RAFT_GUARDED_IO_H

#include "proto/limits.h"
#include "raft/replica/replica.h"

enum {
    /* Limits for an append and for the writing of a snapshot. They are far longer than a working disk needs,
     * and shorter than an operator would wait. Time in which the process was stopped does not count. */
    GUARDED_IO_APPEND_MS_MAX = 10 * 1000,
    GUARDED_IO_SNAPSHOT_MS_MAX = 30 * 1000,
    /* How long a commit waits before it is announced. A busy client's next write comes within this time, and
     * announces the commit without an extra message. */
    GUARDED_IO_ANNOUNCE_MS = 2,
};

struct guarded_io_config {
    uint32_t group;
    const struct logger *logger;      /* may be NULL */
    const struct replica_peer *peers; /* all nodes; borrowed until guarded_io_wrap returns */
    unsigned n_peers;                 /* at most LIMIT_NODES */
    uint64_t (*now_ms)(void *data);   /* monotonic */
    void *now_data;
    /* Is there space on the disk for the copy that a truncation writes? If this is NULL, the answer is
     * yes. */
    bool (*has_room)(void *data);
    void *room_data;
    /* Called before the entries from @index on, if there are any, are cut. @data is room_data. May be
     * NULL. */
    void (*before_cut)(void *data, uint32_t group, uint64_t index);
};

/* The pending disk calls of one kind: how many there are, and for how long they have made no progress. */
struct guarded_pending {
    unsigned count;
    uint64_t stalled_ms;
};

/* The last AppendEntries that was sent to a peer. */
struct guarded_sent {
    uint64_t ms;
    raft_term term;
    /* The index of the message's last entry, or prev_log_index if it had none; 0: nothing was sent. */
    raft_index end;
    raft_term end_term;
    raft_index commit;
    uint64_t committed_ms; /* when `end` was first seen committed; 0: not yet */
};

struct guarded_io {
    struct raft_io io; /* must be the first member */
    /* private from here on */
    struct guarded_io_config config;
    struct raft_io inner; /* the functions of the wrapped implementation */
    raft_io_recv_cb recv;
    raft_io_tick_cb tick;
    unsigned tick_ms;
    uint64_t ticked_ms; /* 0: never */
    bool ticking;       /* true during libraft's tick */
    struct guarded_pending appends;
    struct guarded_pending puts;
    bool closing;
    raft_index next_index; /* the index that follows the last append; 0: not known */
    struct guarded_peer {
        uint64_t id;
        struct guarded_sent sent;
        uint64_t heard_ms; /* when its last message arrived; 0: never */
    } peers[LIMIT_NODES];
    unsigned n_peers;
};

/* Put the guards around the implementation that @g->io already holds. */
void guarded_io_wrap(struct guarded_io *g, const struct guarded_io_config *config);
/* Replace the nodes by @peers (copied). May be called at any time. Messages to unlisted ids are dropped. */
void guarded_io_set_peers(struct guarded_io *g, const struct replica_peer *peers, unsigned n_peers);

/* On the leader: send an empty AppendEntries that tells the followers that the last entry is committed. Wait
 * GUARDED_IO_ANNOUNCE_MS first, because a new entry would tell them too. libraft alone would wait for its
 * next heartbeat. True: an announcement is waiting, so call this again within GUARDED_IO_ANNOUNCE_MS. */
bool guarded_io_announce_commit(struct guarded_io *g, uint64_t now_ms);

/* A snapshot without content, for libraft to free. */
struct raft_snapshot *guarded_io_empty_snapshot(void);

#endif
