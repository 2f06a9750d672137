/* Makes the delete of a row on which others may depend a barrier in its pipeline. A group keeps that order
 * among its own keys (group/requests/rounds/row_order.h), but a child may be in another group. Pure.
 *
 * Each command has a *class*. It starts only when no command of another class is unanswered.
 *
 * Rows in two groups can swap a unique value in any order, as long as each row changes once. So a second
 * change of one row in a pipeline runs alone. So does a change that ON UPDATE can pass on to other rows. */
#ifndef WB_NODE_REDIS_PORT_PIPELINE_ORDER_H
#define WB_NODE_REDIS_PORT_PIPELINE_ORDER_H

#include "node/redis_port/pending.h"

/* Other classes are deletes from one table, which commute. */
enum { ORDER_ORDINARY, ORDER_ALONE, ORDER_FIRST_TABLE };

/* The class of @d. For EXEC, @queue is the transaction; else NULL. */
unsigned redis_order_class(const struct redis_dispatch *d, const struct redis_queued *queue);

#endif
