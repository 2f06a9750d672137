/* Lets a write wait while its key has an unflushed delete that can cascade. Pure.
 *
 * Example: a client sends DEL order:7, HSET order:7, and then inserts a line of that order. If the line
 * reached the database before the delete, it would join the old order, and the cascade would remove it. The
 * line may be in a group on other nodes, may come from the application's SQL, and may reference the order by
 * a column that no mapping knows. So only the HSET can be held back: it waits until the delete is flushed,
 * and makes that flush due at once. If the flush cannot happen now, the HSET is refused. After the flush, it
 * waits until the copies of the old lines are gone (database/recent_cascades.h).
 *
 * In HSET order:7, HSET line:7:1, DEL order:7, the delete waits until the order's insert is flushed. Else the
 * database would never have the order, and the line would wait in quarantine for the next order 7. If the
 * flush cannot happen now, the delete goes on. */
#ifndef WB_NODE_CASCADE_WAIT_H
#define WB_NODE_CASCADE_WAIT_H

#include "node/group/requests/request_order.h"

/* Return false if the writes of @t may be logged now. Else its request was refused, or waits as a blocker, to
 * be evaluated anew. */
bool cascade_wait_if_needed(struct request_order *o, struct transaction *t);
/* The same before the deletes of the expired keys of @t. */
bool cascade_wait_before_expiry(struct request_order *o, struct transaction *t);
/* Must a delete of @e (may be NULL) wait for the flush of its insert? Then that flush is due at once. */
bool cascade_await_insert(struct request_order *o, const struct state_entry *e);

#endif
