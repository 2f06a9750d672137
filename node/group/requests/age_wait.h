/* Lets a request wait for a load if it has used a copy that is older than the maximum age of its mapping
 * (database/copy_ages.h). Pure.
 *
 * A write that goes by what is *missing* from a copy needs a load that was sent after its arrival, however
 * young the copy is. Example: a read finds no row, SQL inserts the row, and a client sends DEL. Without the
 * load, DEL would write nothing. The same holds for a write that creates a row, for one that is refused,
 * and for one whose reply says that PostgreSQL has it.
 *
 * An addition to a row needs no load: the flush adds it to whatever the row has.
 *
 * If PostgreSQL is away or does not answer soon, the old copy is used. That is counted, for the status. But a
 * write could carry the old value into the table. So unless it only counts, or is blind, it treats a copy
 * that had fallen out of use as no copy: it waits, and fails if the load does. */
#ifndef WB_NODE_AGE_WAIT_H
#define WB_NODE_AGE_WAIT_H

#include "node/group/requests/request_order.h"

enum { AGE_WAIT_MAX_MS = 500 };

struct age_wait {
    struct request_order *order;
    uint64_t review_at_ms;  /* 0: no request waits */
    uint64_t confirmations; /* of copy_ages, at the last review */
};

/* Before the function of @t. Its request may have to wait behind another one of its pipeline, so start the
 * loads for its old copies now. */
void age_wait_start_loads(const struct age_wait *w, struct transaction *t);
/* After the function. Return false if @t counts. Else its request was refused, or waits as a blocker, to
 * be evaluated anew. */
bool age_wait_if_needed(struct age_wait *w, struct transaction *t);
/* Before the requests of a turn: let those that wait try again, if that is due. */
void age_wait_review(struct age_wait *w);

#endif
