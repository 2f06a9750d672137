/* The unanswered parts of one lane (lane.h): their states, and the order and the pace of each client's parts.
 * It knows no leader, and sends nothing.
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
 * served are UNSENT again; twice as many if that round had room for all. */
#ifndef WB_NODE_REDIS_PORT_PART_QUEUE_H
#define WB_NODE_REDIS_PORT_PART_QUEUE_H

#include "node/redis_port/pending.h"
#include "node/redis_port/relay/message.h"

struct held_answer;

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
    uint64_t session_lost_ms; /* when the leader first refused it for an expired session; 0: never */
    size_t window_bytes;      /* its share of part_totals.window_bytes */
    uint64_t id;              /* of the newest RELAY_RUN, and of the questions about it; 0: none */
    uint64_t session, sequence;
    struct hash_link in_table;
    struct list link;     /* in part_queue.parts, unless PARKED */
    struct list numbered; /* in the lane's `numbered`, or empty */
    struct redis_flow *flow;
    struct list flow_link;
    uint64_t key_bits; /* a Bloom filter of `keys` */
};

/* What the queues of one front share. */
struct part_totals {
    struct redis_context *context;
    struct hash_table by_id; /* of redis_part.in_table */
    uint64_t parts_n;
    size_t window_bytes; /* what the SENT parts take at their leaders */
};

struct part_queue {
    struct part_totals *totals;
    struct list parts;
    struct list parked_flows;                 /* of redis_flow.link */
    uint64_t in_state[REDIS_PART_PARKED + 1]; /* how many parts are in each state */
    size_t window_bytes;                      /* its share of part_totals.window_bytes */
    uint64_t served_ms;                       /* when the leader last served or renewed a part */
    bool due;                                 /* an answer may have allowed the lane to go on */
    bool round_due; /* all parts of a flow have become PARKED since the last part_queue_begin_rounds */
};

void part_queue_init(struct part_queue *q, struct part_totals *totals);

static inline bool part_is_long(const struct redis_part *p)
{
    return p->kind == REDIS_PART_LONG_READ || p->kind == REDIS_PART_CLEAR;
}

/* ---- States ---- */

/* Add @p at the end. It is UNSENT, or PARKED behind its flow. */
void part_link(struct part_queue *q, struct redis_part *p);
void part_unlink(struct part_queue *q, struct redis_part *p);
void part_move(struct part_queue *q, struct redis_part *p, enum redis_part_state to);
/* Make @p SENT under the new @id. Returns whether it opens a round. */
bool part_begin_try(struct part_queue *q, struct redis_part *p, uint64_t id);
/* Count @bytes in the window while @p is SENT. */
void part_take_window(struct part_queue *q, struct redis_part *p, size_t bytes);
/* @p has not run. */
void part_return(struct part_queue *q, struct redis_part *p);
/* Let the time of @p start again at @from_ms, unless it has started later. */
void part_renew(const struct part_queue *q, struct redis_part *p, uint64_t from_ms);
/* These three unlink @p, and call its `done`. */
void part_finish(struct part_queue *q, struct redis_part *p, const struct relay_message *answer);
void part_fail_late(struct part_queue *q, struct redis_part *p);
/* @reply is an error with its minus and its line end. */
void part_fail(struct part_queue *q, struct redis_part *p, const char *reply);

/* ---- Order ---- */

/* @p has run, or may have. Mark the earlier parts of its client that must not run after it.
 * @scripts_share: take a script to share a key with every part. */
void part_mark_overtaken(struct redis_part *p, bool scripts_share);
/* Has the client of @p an earlier part that would change what @p reads, or could read something newer? */
bool part_must_follow(const struct redis_part *p);
/* Keep a copy of @answer until part_queue_settle. */
void part_hold_answer(struct redis_part *p, const struct relay_message *answer);
/* Call when no write is in doubt. What a part has read counts if all earlier writes of its client, and all
 * earlier reads of its keys, have ended. Otherwise it must run again behind them. */
void part_queue_settle(struct part_queue *q);

/* ---- Rounds ---- */

bool part_must_park(const struct part_queue *q, const struct redis_part *p);
/* Park the UNSENT @p. The later parts of its flow must follow. */
void part_stop_flow(struct part_queue *q, struct redis_part *p);
/* The back has deferred the SENT @p. */
void part_defer(struct part_queue *q, struct redis_part *p);
void part_queue_begin_rounds(struct part_queue *q);
enum unparking { UNPARK_ALL, UNPARK_CLOSED /* the parts of clients that have gone */ };
/* Make PARKED parts UNSENT, even if their client has no room. */
void part_queue_unpark(struct part_queue *q, enum unparking which);

#endif
