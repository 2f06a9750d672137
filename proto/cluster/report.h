/* What nodes tell each other about the groups that they hold. The encoding is in peer.proto. Pure. */
#ifndef WB_PROTO_REPORT_H
#define WB_PROTO_REPORT_H

#include "proto/cluster/cluster_nodes.h"

/* Why a leader cannot split its group now. The numbers are those of the peer protocol. */
enum split_obstacle {
    SPLIT_POSSIBLE,
    SPLIT_FLUSH_PAUSED,
    SPLIT_FLUSH_FAILS,
    SPLIT_RECOVERING, /* from a database that went back in time */
    SPLIT_ROWS_LOCKED,
    SPLIT_FLUSH_SLOW, /* the last attempt was given up, because the flush did not end in time */
};

/* One replica, as its node sees it. */
struct group_report {
    uint32_t group;

    /* From Raft. */
    uint64_t term;
    uint64_t leader_id; /* the reporter if it is the ready leader, or a leader that it hears from; else 0 */
    struct log_floor last; /* the end of the log */
    uint64_t applied_index;
    uint64_t configuration_index;     /* of the newest configuration; 0: there is none */
    uint32_t servers[LIMIT_REPLICAS]; /* of that configuration, the voters first */
    uint32_t n_voters, n_servers;

    /* From the group's state and flush: see group_report. */
    uint32_t groups_known; /* how many groups this one knows to exist */
    enum split_obstacle split_obstacle;
    uint64_t fresh_as_of_ms;
    /* For the order of writes after a rewind: see node/state/rows/state_order.h. */
    uint64_t last_batch, rewrites_us, redeletes_us;
    /* Not 0: the leader has found that this incarnation of the database (flush.h) has all that the group has
     * flushed, and no row waits to be written again. That stays true as long as the incarnation lasts. */
    uint64_t settled_in;
};

/* What a node knows of a group whose leader it does not hear. */
struct last_heard {
    uint64_t settled_in; /* the incarnation in which all groups were last known to be settled, or 0 */
    uint64_t last_batch; /* from the last report of a leader; 0: there was none */
};

struct node_report {
    uint64_t list_version;
    uint32_t groups_known;
    uint32_t level;            /* the highest feature level that a group of the sender has reached */
    struct group_report *held; /* by ascending group */
    uint32_t n_held;
    bool cross_slot;     /* see roster_sees_cross_slot */
    uint64_t settled_in; /* see struct last_heard */
    struct bytes list;   /* an encoded list, for a receiver that has an older one; else empty */
};

void report_encode(const struct node_report *report, struct buf *out);
/* False: @input is no report. Otherwise @out->held and @out->list are allocated in @arena. */
struct arena;
bool report_decode(struct bytes input, struct arena *arena, struct node_report *out);

#endif
