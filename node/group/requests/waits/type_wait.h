/* Lets a write wait for a check of the mapped tables, if a column's type rounds or refuses its value. Pure.
 *
 * Example: ALTER TABLE makes an integer counter a numeric, and a client then adds 0.4. A leader that has not
 * noticed the change would add 0. Each heartbeat checks the tables, and succeeds only under mappings that are
 * current. So the request is evaluated again after a heartbeat that was sent after its arrival.
 *
 * One *check* serves all requests that arrive before its heartbeat. Checks that find no change may take only
 * a small share of the time. Beyond that share, and without contact to the database, the known types decide
 * at once. So neither a stream of such writes nor an outage makes them wait for long. */
#ifndef WB_NODE_TYPE_WAIT_H
#define WB_NODE_TYPE_WAIT_H

#include "node/group/requests/queue/request_order.h"

struct type_wait {
    struct request_order *order;
    bool enabled;            /* a check may begin */
    uint64_t from_ms;        /* the check waits for a heartbeat from this time on; 0: there is no check */
    uint64_t give_up_ms;     /* when it ends at the latest */
    uint32_t maps_changes;   /* of the group, when it began */
    uint64_t awaited_number; /* of the last request that it serves */
    uint64_t ended_number;   /* likewise, for the last check that has ended */
    uint64_t next_ms;        /* from this time on, the checks so far are within their share */
};

/* Return false if the evaluation of @r counts. Else @r waits as a blocker, to be evaluated anew. */
bool type_wait_if_needed(struct type_wait *w, struct group_request *r);
/* Before the group's turn at @now_ms: end the check, if that is due. */
void type_wait_review(struct type_wait *w, uint64_t now_ms);
/* After the group's turn: have the check's heartbeat sent. */
void type_wait_hurry(struct type_wait *w);

#endif
