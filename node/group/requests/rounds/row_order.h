/* The flush coalesces and reorders the writes of mapped rows. That is right only for writes that commute. The
 * others wait for a round (flush_rounds.h), so that the tables end as with a flush after each command. Pure.
 *
 *   a command that                                 waits before it runs    is answered after its flush
 *   deletes a row on which others may depend       yes                     yes, and after its cascade
 *   changes a unique column of an existing row     yes                     only if that can cascade
 *   changes a new row's foreign key in a circle    yes
 *   moves a row to another parent                  during a cascade: see cascade_guards.h
 *   brings back a row with columns it cannot set   yes                     yes
 *   uses such a row before it was loaded again     yes, and loads the row
 *   decides on a DEFAULT that is not known yet     yes, and loads the row
 *
 * Until a delete is answered, requests for its key wait. The later requests of a connection wait for each
 * answer that is held.
 *
 * While rounds do not work, as in an outage, these commands go on without the flush. A row that has come back
 * is still loaded; if that fails, a command that needs its kept columns is refused (revived_rows.h). So is
 * a write of a key whose unflushed delete can cascade: that would remove the children of the new row. */
#ifndef WB_NODE_ROW_ORDER_H
#define WB_NODE_ROW_ORDER_H

#include "node/group/requests/rounds/flush_rounds.h"

/* These three return false if @t may go on. Else its request was refused, or waits as a blocker, to be
 * evaluated anew. They are called before the expired keys of @t are deleted, after its function has run, and
 * before its writes are logged. */
bool row_order_wait_before_expiry(struct flush_rounds *f, struct transaction *t);
bool row_order_wait_after_function(struct flush_rounds *f, struct transaction *t);
bool row_order_wait_before_log(struct flush_rounds *f, struct transaction *t);
/* The writes of @t are about to enter the open log entry. */
void row_order_note_writes(struct flush_rounds *f, struct transaction *t);
/* @r repeats a request that has run at @index, maybe under another leader. Hold its answer back if that may
 * have been a delete whose cascade is still to come. False: answer now. */
bool row_order_hold_repeated_answer(struct flush_rounds *f, struct group_request *r, uint64_t index);

/* May @e (may be NULL), which has expired, be deleted now? If not, ask again soon. @awaited: by a request. */
bool row_order_may_expire(struct flush_rounds *f, const struct state_entry *e, bool awaited);

#endif
