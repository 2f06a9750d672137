/* Lets a request wait for a load if it has used a copy that is older than the maximum age of its mapping
 * (database/copy_ages.h). Pure.
 *
 * A write that goes by a copy (transaction_go_by_copy) needs a load that was sent after its arrival, however
 * young the copy is, and fails if the load does. Otherwise APPEND would undo a change by SQL, and DEL would
 * miss a row that SQL has inserted. A refused write counts as such a write.
 *
 * Some writes wait for such a load, too, but can do without, such as one that creates a row. An addition to a
 * row needs no load: the flush adds it to whatever the row has.
 *
 * If PostgreSQL is away or does not answer soon, the old copy is used. That is counted, for the status. */
#ifndef WB_NODE_AGE_WAIT_H
#define WB_NODE_AGE_WAIT_H

#include "node/group/requests/queue/request_order.h"

enum { AGE_WAIT_MAX_MS = 500 };

struct age_wait {
    struct request_order *order;
    uint64_t review_at_ms;  /* 0: no request waits */
    uint64_t confirmations; /* of copy_ages, at the last review */
};

/* Before the function of @t. Its request may have to wait behind another one of its pipeline, so start the
 * loads that it may need now. */
void age_wait_start_loads(const struct age_wait *w, struct transaction *t);
/* After the function. Return false if @t counts. Else its request was refused, or waits as a blocker, to
 * be evaluated anew. */
bool age_wait_if_needed(struct age_wait *w, struct transaction *t);
/* Before the requests of a turn: let those that wait try again, if that is due. */
void age_wait_review(struct age_wait *w);

#endif
