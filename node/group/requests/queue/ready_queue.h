/* The requests that are ready to be evaluated, and the order in which they get their turn. Pure.
 *
 * The work of one turn is limited, because meanwhile the node neither reads from clients nor sends
 * heartbeats. So thousands of expensive requests take many turns, and cheap requests of other clients must
 * not queue behind them. A connection that has sent an expensive request is marked for some turns. In each
 * turn, the requests of marked connections are evaluated last, in their original order. */
#ifndef WB_NODE_READY_QUEUE_H
#define WB_NODE_READY_QUEUE_H

#include "node/group/group_context.h"

enum { READY_EXPENSIVE_WORDS = 64 };

struct ready_queue {
    struct list requests;
    /* Requests of expensive connections, once a turn has passed over them. They have a list of their own so
     * that the next turn need not look at all of them again. */
    struct list expensive;
    uint64_t expensive_connections[READY_EXPENSIVE_WORDS]; /* a bit for each hash of a connection's id */
    uint64_t turn_work; /* bytes read or written in this turn; an evaluation adds its own */
    /* A request came before its blocker, which was ready, too. Unless the next turn sorts the requests, each
     * turn may run only one of a long pipeline. */
    bool is_out_of_order;
    uint64_t turns; /* turns in which requests were evaluated */
};

/* The result of evaluating one request. */
enum evaluated {
    EVALUATED, /* the request was answered, or waits for something */
    NO_ROOM,   /* the log takes no entry now: the request and all behind it stay ready */
};
typedef enum evaluated ready_evaluate(void *data, struct group_request *r);

void ready_queue_init(struct ready_queue *q);
static inline bool ready_queue_is_empty(const struct ready_queue *q)
{
    return list_empty(&q->requests) && list_empty(&q->expensive);
}
/* Move @requests, which have waited for loads, into the queue. Each goes before the ready requests that were
 * submitted after it, as those may be of the same connection and use the same keys. A blocker
 * (request_order.h) goes to the end instead. */
void ready_queue_merge(struct ready_queue *q, struct list *requests);
/* Call @evaluate for the requests that are ready now, as far as the work of one turn allows. */
void ready_queue_run(struct ready_queue *q, struct group_context *g, ready_evaluate *evaluate, void *data);

#endif
