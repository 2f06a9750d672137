/* All requests of a group, each in the list of its state (node/group/request.h). Moves them between the
 * states, finishes them, ends them at their deadlines, and holds back answers until the lease is valid.
 * Pure. */
#ifndef WB_NODE_REQUEST_QUEUE_H
#define WB_NODE_REQUEST_QUEUE_H

#include "node/group/requests/queue/ready_queue.h"
#include "node/group/requests/queue/stopwatches.h"

/* A barrier is an empty log entry. When it applies, the lease is renewed, and this node is proved to have
 * been the leader at every moment before it proposed the barrier. */
struct lease_barrier {
    struct list next;    /* WAIT_LEASE: requests that came too late for the barrier in flight */
    struct list current; /* WAIT_LEASE: requests that the barrier in flight will release */
    uint64_t token;      /* of the newest barrier */
    bool in_flight;
    bool wanted; /* propose one even if no request waits */
};

/* Requests in WAIT_APPLY and WAIT_OVERLAY are in the lists of their log entry (struct proposal), those in
 * WAIT_FLUSH in struct flush_waiters. */
struct request_queue {
    struct group_context *context;
    struct list live; /* all requests, by group_request.live */
    struct ready_queue ready;
    struct list loading;        /* WAIT_LOAD: for keys */
    struct list listing;        /* WAIT_LOAD: scans that wait for a page of rows */
    struct list paused;         /* transactions, and behind each the later requests of its connection */
    struct list admin;          /* WAIT_ADMIN */
    struct list database_waits; /* WAIT_DATABASE, except those that wait for a round */
    uint64_t urgent_index;      /* the writes up to this index are due at once, for requests that wait */
    struct list over_budget;    /* WAIT_BUDGET */
    struct list held;           /* READY, but submitted during a hand-over */
    uint64_t held_from;         /* the number of the first request to be held; 0: none are */
    struct lease_barrier barrier;
    struct stopwatches stopwatches;
    uint64_t last_number;
    uint64_t deadline_check_at_ms;
    uint64_t first_served;   /* the lowest number that has succeeded since the last check; UINT64_MAX: none */
    size_t added_keys_bytes; /* see added_keys.h */
};

void request_queue_init(struct request_queue *q, struct group_context *g);
/* Fail the requests that can be waiting even on a follower: stale reads in a load, and paused scripts. No
 * other request may be left. */
void request_queue_deinit(struct request_queue *q);
void request_queue_submit(struct request_queue *q, struct group_request *r);

/* ---- One request ---- */

/* Give @r the state @next, and put it at the end of @list. */
void request_move(struct group_request *r, enum request_state next, struct list *list);
/* Give @r the state of @earlier, and put it directly behind @earlier in its list. */
void request_move_behind(struct group_request *r, struct group_request *earlier);
/* Let @r be evaluated in the next turn. */
void request_make_ready(struct group_request *r);
/* Call the `done` of @r, which may free it. Every request ends here. */
void request_finish(struct group_request *r, enum status status, const char *message);
/* Finish @r early, in any state, as leadership has ended or its deadline has passed. The request of an
 * operator gets UNKNOWN instead of @status if a part of it is in the log. */
void request_abort(struct group_request *r, enum status status, const char *message);
/* Release the values in the results of @r, and set the results to zero. */
void request_clear_results(struct group_request *r);

/* ---- The lease ---- */

/* Return false if @r may be answered now: the lease is valid, or a barrier has applied for @r. Else @r waits
 * for a barrier, and becomes ready after it. */
bool request_wait_for_lease(struct group_request *r);
/* Answer @r, which writes nothing, with @status, r->message and its results. @seen is the newest unapplied
 * log entry that @r has read from, or NULL. The answer is sent once @seen has applied, and under the
 * lease. */
void request_answer(struct group_request *r, enum status status, struct proposal *seen);
/* Ask for a barrier although no request waits for one. */
void request_queue_want_barrier(struct request_queue *q);
/* Propose a barrier if one is needed and none is in flight. */
void request_queue_propose_barrier(struct request_queue *q);
void request_queue_on_barrier(struct request_queue *q, uint64_t token);

/* ---- Loads ---- */

/* Make @requests ready, in the order of ready_queue_merge. */
void request_queue_end_loads(struct request_queue *q, struct list *requests);
/* @load has failed. Fail its requests, except those that can go on without a row (load_for_order): these
 * become ready. */
void request_queue_fail_load(
    struct request_queue *q, struct load *load, enum status status, const char *message);
/* The load of the collection @key has ended. Let its requests go on, or fail them unless @status is OK. */
void request_queue_end_collecting(
    struct request_queue *q, struct bytes key, enum status status, const char *message);
/* The load of the collection @key has made progress. Renew the deadlines of its patient requests. */
void request_queue_renew_collecting(struct request_queue *q, struct bytes key);
/* Cancel all loads, and fail the requests that wait for them. */
void request_queue_cancel_loads(struct request_queue *q);

/* ---- All requests ---- */

/* Make the requests in `database_waits` ready: what they wait for may have happened. */
void request_queue_review_database_waits(struct request_queue *q);
/* Renew deadlines, fail the requests whose deadline has passed, and schedule the next turn if requests are
 * left. */
void request_queue_end_turn(struct request_queue *q);
/* See group_finish_requests. */
bool request_queue_finish_begun(struct request_queue *q, bool give_up);
/* Fail all waiting requests. Ready ones stay, and are answered or refused in the next turn. */
void request_queue_on_leader_ended(struct request_queue *q);

#endif
