/* Lets a write wait for the watch if it leaves something undone because of what a mapped copy says. Pure.
 *
 * Example: SQL inserts a member, and a client then sends SREM. The copy still lacks the member, so nothing
 * would be written. To write the delete in any case would be wrong, too: its flush could remove a member that
 * SQL inserts after the SREM. So the request is evaluated again once the copies reflect all commits before
 * its arrival. So is a write that goes by the cached absence of a row: see transaction_rely_on_absence.
 *
 * One *round* serves all requests that arrive before its question, so a pipeline waits once. A round is
 * given up if the watch is late, and no other begins until the watch has reached it. */
#ifndef WB_NODE_WATCH_WAIT_H
#define WB_NODE_WATCH_WAIT_H

#include "node/group/requests/queue/request_order.h"

struct change_watch;

struct watch_wait {
    struct request_order *order;
    bool enabled;            /* the watch is expected to answer */
    uint64_t from_ms;        /* the round waits for a question from this time on; 0: there is no round */
    uint64_t give_up_ms;     /* when it ends at the latest */
    uint64_t awaited_number; /* of the last request that it serves */
    uint64_t ended_number;   /* likewise, for the last round that has ended */
    uint64_t missed_ms; /* from_ms of a round that was given up, until the watch has reached it; else 0 */
};

/* Return false if the evaluation of @r counts. Else @r waits as a blocker, to be evaluated anew. */
bool watch_wait_if_needed(struct watch_wait *w, struct group_request *r);
/* Before the group's turn: end the round, if that is due. */
void watch_wait_review(struct watch_wait *w, const struct change_watch *watch);
/* After the group's turn: have the round's question asked. */
void watch_wait_hurry(struct watch_wait *w, struct change_watch *watch);

#endif
