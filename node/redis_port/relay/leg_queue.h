/* The unanswered legs of one lane (lane.h): their states, and the order and the pace of each client's legs.
 * It knows no leader, and sends nothing.
 *
 * A leg is not sent again if it was *overtaken*: a later leg of its client with a common key has run.
 * With SET k 1, GET k, SET k 2, a repeated GET would read 2. A write that has changed nothing is not in the
 * log, and so is like a read: repeated, the first of DEL k, SET k 1 would delete the value. Such a leg fails
 * with TRYAGAIN.
 *
 * Replies are made only as fast as their client reads them. The legs of a client in one lane, its *flow*, go
 * in *rounds*. A leg opens a round if none of its flow is SENT, and may do so only while the client has room
 * for replies. When the large replies of a round have taken `round_bytes`, the back *defers* the rest: it
 * answers "not run". Such legs, and all later ones, are PARKED outside the lane's order, where they delay no
 * other client. When all legs of the flow are PARKED and the client has room, as many as the last round has
 * served are UNSENT again; twice as many if that round had room for all. */
#ifndef WB_NODE_REDIS_PORT_LEG_QUEUE_H
#define WB_NODE_REDIS_PORT_LEG_QUEUE_H

#include "node/redis_port/pending.h"
#include "node/redis_port/relay/message.h"

struct held_answer;

enum redis_leg_kind {
    REDIS_LEG_READ,  /* it may run twice */
    REDIS_LEG_WRITE, /* it must run once */
    /* These two may run twice, and take any time once the leader has them: a walk, or WB.WAITFLUSH. */
    REDIS_LEG_LONG_READ,
    REDIS_LEG_CLEAR, /* FLUSHDB */
};

enum redis_leg_state {
    REDIS_LEG_UNSENT,
    REDIS_LEG_SENT,
    REDIS_LEG_DOUBTFUL,
    REDIS_LEG_ASKED,
    REDIS_LEG_PARKED
};

/* Embedded in the creator's struct. What its pointers refer to must stay valid until `done`. */
struct redis_leg {
    /* Set by the creator. */
    struct redis_conn *conn;
    const struct resp_request *request;
    uint32_t group;
    enum redis_leg_kind kind;
    struct relay_commands commands;
    unsigned protocol;
    const struct redis_key_use *keys; /* sorted and distinct */
    uint32_t n_keys;
    bool has_script; /* it may use any other key, too */
    uint64_t deadline_ms;
    /* Called once, with a RELAY_DONE that is borrowed until return. The lane makes up that answer if the leg
     * fails here. */
    void (*done)(struct redis_leg *leg, const struct relay_message *answer);
    /* The leg has not run, and its group has split. Pass it, or copies that stand for it, to
     * redis_lanes_add_again; or call `done`. */
    void (*reroute)(struct redis_leg *leg);

    /* private; zero at first */
    enum redis_leg_state state;
    bool overtaken, was_sent;
    struct held_answer *held; /* owned; NULL: none */
    uint64_t added_ms;
    uint64_t session_lost_ms; /* when the leader first refused it for an expired session; 0: never */
    size_t window_bytes;      /* its share of leg_totals.window_bytes */
    uint64_t id;              /* of the newest RELAY_RUN, and of the questions about it; 0: none */
    uint64_t session, sequence;
    struct hash_link in_table;
    struct list link;     /* in leg_queue.legs, unless PARKED */
    struct list numbered; /* in the lane's `numbered`, or empty */
    struct redis_flow *flow;
    struct list flow_link;
    uint64_t key_bits; /* a Bloom filter of `keys` */
};

/* What the queues of one front share. */
struct leg_totals {
    struct redis_context *context;
    struct hash_table by_id; /* of redis_leg.in_table */
    uint64_t legs_n;
    size_t window_bytes; /* what the SENT legs take at their leaders */
};

struct leg_queue {
    struct leg_totals *totals;
    struct list legs;
    struct list parked_flows;                /* of redis_flow.link */
    uint64_t in_state[REDIS_LEG_PARKED + 1]; /* how many legs are in each state */
    size_t window_bytes;                     /* its share of leg_totals.window_bytes */
    uint64_t served_ms;                      /* when the leader last served or renewed a leg */
    bool due;                                /* an answer may have allowed the lane to go on */
    bool round_due; /* all legs of a flow have become PARKED since the last leg_queue_begin_rounds */
};

void leg_queue_init(struct leg_queue *q, struct leg_totals *totals);

static inline bool leg_is_long(const struct redis_leg *p)
{
    return p->kind == REDIS_LEG_LONG_READ || p->kind == REDIS_LEG_CLEAR;
}

/* ---- States ---- */

/* Add @p at the end. It is UNSENT, or PARKED behind its flow. */
void leg_link(struct leg_queue *q, struct redis_leg *p);
void leg_unlink(struct leg_queue *q, struct redis_leg *p);
void leg_move(struct leg_queue *q, struct redis_leg *p, enum redis_leg_state to);
/* Make @p SENT under the new @id. Returns whether it opens a round. */
bool leg_begin_try(struct leg_queue *q, struct redis_leg *p, uint64_t id);
/* Count @bytes in the window while @p is SENT. */
void leg_take_window(struct leg_queue *q, struct redis_leg *p, size_t bytes);
/* @p has not run. */
void leg_return(struct leg_queue *q, struct redis_leg *p);
/* Let the time of @p start again at @from_ms, unless it has started later. */
void leg_renew(const struct leg_queue *q, struct redis_leg *p, uint64_t from_ms);
/* These three unlink @p, and call its `done`. */
void leg_finish(struct leg_queue *q, struct redis_leg *p, const struct relay_message *answer);
void leg_fail_late(struct leg_queue *q, struct redis_leg *p);
/* @reply is an error with its minus and its line end. */
void leg_fail(struct leg_queue *q, struct redis_leg *p, const char *reply);

/* ---- Order ---- */

/* @p has run, or may have. Mark the earlier legs of its client that must not run after it.
 * @scripts_share: take a script to share a key with every leg. */
void leg_mark_overtaken(struct redis_leg *p, bool scripts_share);
/* Has the client of @p an earlier leg that would change what @p reads, or could read something newer? */
bool leg_must_follow(const struct redis_leg *p);
/* Keep a copy of @answer until leg_queue_settle. */
void leg_hold_answer(struct redis_leg *p, const struct relay_message *answer);
/* Call when no write is in doubt. What a leg has read counts if all earlier writes of its client, and all
 * earlier reads of its keys, have ended. Otherwise it must run again behind them. */
void leg_queue_settle(struct leg_queue *q);

/* ---- Rounds ---- */

bool leg_must_park(const struct leg_queue *q, const struct redis_leg *p);
/* Park the UNSENT @p. The later legs of its flow must follow. */
void leg_stop_flow(struct leg_queue *q, struct redis_leg *p);
/* The back has deferred the SENT @p. */
void leg_defer(struct leg_queue *q, struct redis_leg *p);
void leg_queue_begin_rounds(struct leg_queue *q);
enum unparking { UNPARK_ALL, UNPARK_CLOSED /* the legs of clients that have gone */ };
/* Make PARKED legs UNSENT, even if their client has no room. */
void leg_queue_unpark(struct leg_queue *q, enum unparking which);

#endif
