/* A *round* brings the database up to date for requests that depend on it (row_order.h). Pure.
 *
 * The leader flushes all that it had accepted when the round began. It also asks the leaders of all groups,
 * and each answers when it has done its part:
 *
 *   ROUND_FLUSH     asked at once: it has flushed all that it had acknowledged when the question came
 *   ROUND_REFLECT   asked after that flush: its copies reflect all commits before the question
 *   ROUND_CASCADES  asked by a new leader, without a flush: the answerer's earlier cascades have committed
 *
 * A ROUND_FLUSH gets further passes (round_work.h) while rows are refused, and each pass stores some.
 * One round of each kind runs at a time, and serves all requests that wait. Lost messages and changes of
 * leaders only make the question come again.
 *
 * An outage must not refuse writes. So a group whose flush is paused or failing counts as done, and nothing
 * waits for a round in which no group has made progress for ROUND_LATE_MS. A delete that was
 * accepted in that way could cascade to a row with an earlier write in another group. So the flush then sets
 * such deletes aside, until a later ROUND_FLUSH has ended in which no group was stopped with such writes. A
 * new leader does so, too. That round has a guard (cascade_guards.h), like the round of a new delete.
 *
 * If two groups each hold back a transaction with a move and such a delete, they wait for each other. The
 * group with the higher number then flushes its transactions without their deletes. */
#ifndef WB_NODE_FLUSH_ROUNDS_H
#define WB_NODE_FLUSH_ROUNDS_H

#include "node/group/requests/rounds/cascade_guards.h"
#include "node/group/requests/waits/flush_waiters.h"
#include "node/group/requests/queue/request_order.h"
#include "node/group/requests/rounds/round_message.h"

enum { NEW_PARENT_SLOTS = 2048 };

struct flush_round {
    uint64_t begun, ended; /* numbers of rounds; equal if none runs */
    struct list waiting;   /* of requests */
    bool wanted;           /* begin a round although no request waits */
    /* ROUND_FLUSH: the number of its guard (cascade_guards.h), or 0. ROUND_REFLECT: it lowers up to this. */
    uint64_t guard;
    bool follows_guard; /* another guard was raised when it began */
    struct round_work own;
    uint64_t last_request;                /* the number of the last request that had arrived when it began */
    bool flushed;                         /* `own` is done */
    uint64_t asked_ms;                    /* 0: not yet */
    bool heard;                           /* a group has made progress since the last turn */
    uint8_t answers[LIMIT_GROUPS];        /* enum round_answer, but never ROUND_GOES_ON */
    uint64_t refused, refused_before;     /* the sums of round_message.refused in this pass and the last */
    uint64_t ended_index, ended_stamp_ms; /* from `own` of the last round that has ended */
};

struct flush_rounds {
    struct request_order *order;
    struct flush_waiters *flush_waiters;
    struct flush_round of[ROUND_KINDS];
    struct list questions; /* the newest of each group and kind */
    struct cascade_guards guards;
    uint64_t expiry_round_ms; /* when an expiry has last asked for a round */
    /* Moves wait for this ROUND_REFLECT: an earlier leader or an outage may have left an unguarded
     * cascade. */
    uint64_t owed_reflection;
    bool knows_guards;    /* a ROUND_CASCADES has ended, so the guards of earlier leaders do not matter */
    uint64_t owed_round;  /* cascades wait for the ROUND_FLUSH with this number, or a later one; 0: no */
    bool ended_with_stop; /* the last ROUND_FLUSH got a ROUND_STOPPED */
    bool wants_thorough_round; /* the next ROUND_FLUSH; a new leader's first is, as it lacks new_parents */
    bool new_parents[NEW_PARENT_SLOTS]; /* by the hash of the key: inserted since the last thorough round */
};

void flush_rounds_init(struct flush_rounds *f, struct request_order *order, struct flush_waiters *waiters);
/* Call this after the requests have ended. */
void flush_rounds_on_leader_ended(struct flush_rounds *f);

/* Is a round of @kind worth waiting for? */
bool flush_rounds_work(const struct flush_rounds *f, enum round_kind kind);
/* The opposite, for a caller that then goes on without a round. */
bool flush_rounds_are_skipped(struct flush_rounds *f, enum round_kind kind);
/* Let @r wait as a blocker, and be evaluated anew when the next round of @kind ends. False: such rounds do
 * not work now. */
bool flush_rounds_wait(struct flush_rounds *f, enum round_kind kind, struct group_request *r);
/* Like flush_rounds_wait, but only if @r must wait before it logs a cascade or a move. */
bool flush_rounds_wait_for_guards(struct flush_rounds *f, struct group_request *r);
/* The writes of @r have applied at @index. Pass @r on to the flush's waiters after a ROUND_REFLECT. */
void flush_rounds_hold_answer(struct flush_rounds *f, struct group_request *r, uint64_t index);

/* Call after the turn's requests. @watch may be NULL. */
void flush_rounds_turn(struct flush_rounds *f, struct change_watch *watch);
/* @m is a question, or an answer for this group. @node_id has sent it. */
void flush_rounds_on_message(struct flush_rounds *f, uint64_t node_id, const struct round_message *m);

#endif
