/* Lets a request that reads a row with a *young* id wait while the server may have been replaced. Pure.
 *
 * Example: a standby is promoted that lacks customer 50. The application reaches it first, inserts the next
 * customer 50, and reads that key. The cache still has the first one (proto/id_marks.h). So while the leader
 * has no contact with its server, the request waits for an attempt to connect that begins after its arrival.
 * If the attempt succeeds, the ids in doubt are gone by then. If it fails, no server could have given the id
 * out again, and the copy answers.
 *
 * An id is young unless its sequence had passed it some minutes ago. So most keys keep their speed during an
 * outage.
 *
 * A blind write does not wait. But after one with a young id, the leader tries to connect more often. It then
 * reaches a promoted standby while that still shows which ids have survived (maps/survivors.sql), and while
 * the writes for its first rows are *fresh*: see state_apply_doubt. */
#ifndef WB_NODE_YOUNG_ID_WAIT_H
#define WB_NODE_YOUNG_ID_WAIT_H

#include "node/group/requests/queue/request_order.h"

struct change_watch;

struct young_id_wait {
    struct request_order *order;
    bool lacks_contact;
    bool waiting;                 /* a request may be waiting */
    bool has_written;             /* a young id, since the contact was lost */
    uint64_t attempt;             /* flush_session.acquisitions at the end of the last turn */
    uint64_t attempt_ms;          /* when that attempt began */
    uint64_t attempt_number;      /* of the last request that had arrived by then */
    uint64_t attempt_index;       /* the applied index by then */
    uint64_t step_index, step_ms; /* the next group_context.fresh_after, and when it had applied */
    uint64_t passed_number;       /* likewise, for the last attempt that has failed */
    uint64_t epoch;               /* change_watch.epoch, which names a run of a server */
    uint64_t epoch_ms;            /* when the group first saw that epoch */
};

/* Return false if @t counts. Else its request was refused, or waits to be evaluated anew. */
bool young_id_wait_if_needed(struct young_id_wait *w, struct transaction *t);
/* @t has just read the @n members with @names of @key. */
void young_id_wait_note_names(struct transaction *t, struct bytes key, const struct bytes *names, size_t n);
/* Before the group's turn: judge the contact, and let requests go on. */
void young_id_wait_review(struct young_id_wait *w, const struct change_watch *watch);
/* After the group's turn: have the next attempt begin soon. */
void young_id_wait_hurry(struct young_id_wait *w);

#endif
