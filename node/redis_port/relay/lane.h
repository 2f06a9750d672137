/* Gets each part of a plain client's command to the leader of its group, through any change of the leader,
 * and so that a write happens once. A *lane* holds the unanswered parts of one group, in the order of
 * dispatch. The leader may be this node.
 *
 *                  sent                             the leader has changed, the connection has broken,
 *   UNSENT  ------------------>  SENT  -----------> or any part of the lane was answered but not done
 *     ^  ^                                              |                     |
 *     |  +------------- a part that writes nothing -----+                     | a write
 *     |                                                                       v
 *     +------------------ not run ---------------- ASKED  <--- a question --- DOUBTFUL
 *
 * An ASKED write is DOUBTFUL again if its question gets no clear answer. "Not run" returns a part from any
 * state. A part ends in any state when its reply arrives, or at its deadline. The lane sends nothing while
 * any write is DOUBTFUL or ASKED, so that the parts that have not run are sent again in their order. A write
 * that is sent again has a new sequence number.
 *
 * A part's time does not run while the leader serves earlier commands. For a SENT part the back says so, with
 * RELAY_RENEWED. An UNSENT part in a congested lane is renewed whenever another part of the lane is served.
 *
 * A part is not sent again if it was *overtaken*: a later part of its client with a common key has run.
 * With SET k 1, GET k, SET k 2, a repeated GET would read 2. A write that has changed nothing is not in the
 * log, and so is like a read: repeated, the first of DEL k, SET k 1 would delete the value. Such a part fails
 * with TRYAGAIN.
 *
 * Replies are made only as fast as their client reads them. The parts of a client in one lane, its *flow*, go
 * in *rounds*. A part opens a round if none of its flow is SENT, and may do so only while the client has room
 * for replies. When the large replies of a round have taken `round_bytes`, the back *defers* the rest: it
 * answers "not run". Such parts, and all later ones, are PARKED outside the lane's order, where they delay no
 * other client. When all parts of the flow are PARKED and the client has room, as many as the last round has
 * served are UNSENT again; twice as many if that round had room for all.
 *
 * A group that has split refuses all parts that were routed before. Its lane stops sending until each part
 * that was sent has ended or is known not to have run, so a question always goes to the group that got the
 * write. Only then do the lanes adopt the new slot map, and the parts are routed again in their order. */
#ifndef WB_NODE_REDIS_PORT_LANE_H
#define WB_NODE_REDIS_PORT_LANE_H

#include "node/redis_port/pending.h"
#include "node/redis_port/relay/message.h"

struct redis_lane;
struct held_answer;

/* What all lanes share. */
struct redis_lanes {
    struct redis_context *context;
    /* Deliver @m to the back of @node_id. No answer may arrive inside the call. */
    void (*send)(void *data, uint64_t node_id, const struct relay_message *m);
    void *data;
    uint64_t end_ms;     /* not 0: the node is about to close its connections; all parts fail at this time */
    struct slot_map map; /* by which parts must be routed; it follows redis_context.map */

    /* private */
    struct redis_lane *lanes; /* one for each group */
    struct hash_table by_id;  /* of redis_part.in_table */
    uint64_t last_id;
    uint64_t parts_n;
    size_t window_bytes; /* what the SENT parts take at their leaders */
    uint32_t first_lane; /* of a turn; the lanes take turns at a full window */
    uint64_t sweep_ms;   /* when the deadlines are checked next */
    struct buf body;
};

enum redis_part_kind {
    REDIS_PART_READ,  /* it may run twice */
    REDIS_PART_WRITE, /* it must run once */
    /* These two may run twice, and take any time once the leader has them: a walk, or WB.WAITFLUSH. */
    REDIS_PART_LONG_READ,
    REDIS_PART_CLEAR, /* FLUSHDB */
};

enum redis_part_state {
    REDIS_PART_UNSENT,
    REDIS_PART_SENT,
    REDIS_PART_DOUBTFUL,
    REDIS_PART_ASKED,
    REDIS_PART_PARKED
};

/* Embedded in the creator's struct. What its pointers refer to must stay valid until `done`. */
struct redis_part {
    /* Set by the creator. */
    struct redis_conn *conn;
    const struct resp_request *request;
    uint32_t group;
    enum redis_part_kind kind;
    struct relay_commands commands;
    unsigned protocol;
    const struct redis_key_use *keys; /* sorted and distinct */
    uint32_t n_keys;
    bool has_script; /* it may use any other key, too */
    uint64_t deadline_ms;
    /* Called once, with a RELAY_DONE that is borrowed until return. The lane makes up that answer if the part
     * fails here. */
    void (*done)(struct redis_part *part, const struct relay_message *answer);
    /* The part has not run, and its group has split. Pass it, or copies that stand for it, to
     * redis_lanes_add_again; or call `done`. */
    void (*reroute)(struct redis_part *part);

    /* private; zero at first */
    enum redis_part_state state;
    bool overtaken, was_sent;
    struct held_answer *held; /* owned; NULL: none */
    uint64_t added_ms;
    size_t window_bytes; /* its share of redis_lanes.window_bytes */
    uint64_t id;         /* of the newest RELAY_RUN, and of the questions about it; 0: none */
    uint64_t session, sequence;
    struct hash_link in_table;
    struct list link;     /* in the lane's `parts`, unless PARKED */
    struct list numbered; /* in the lane's `numbered`, or empty */
    struct redis_flow *flow;
    struct list flow_link;
    uint64_t key_bits; /* a Bloom filter of `keys` */
};

/* `send` and `data` must be set afterwards. */
void redis_lanes_init(struct redis_lanes *all, struct redis_context *context);
void redis_lanes_deinit(struct redis_lanes *all);
/* Send @part, now or later. `done` is not called inside this call. */
void redis_lanes_add(struct redis_lanes *all, struct redis_part *part, uint64_t now_ms);
/* Send @part in the next turn. Its `group` may have changed since it left its lane. */
void redis_lanes_add_again(struct redis_lanes *all, struct redis_part *part);
/* The back of @node_id has answered. */
void redis_lanes_on_answer(struct redis_lanes *all, uint64_t node_id, const struct relay_message *answer);
/* The relay connection to @node_id has ended, so its answers are lost. */
void redis_lanes_on_broken(struct redis_lanes *all, uint64_t node_id);
/* Follow the leaders, send what waits, and fail what is late. */
void redis_lanes_turn(struct redis_lanes *all);
/* Return when the next turn is due, or UINT64_MAX. */
uint64_t redis_lanes_wake_ms(const struct redis_lanes *all);

#endif
