/* How a transaction gets from the head of a large value to its tree, or to some buckets.
 * transaction_get_members and its like are here, too. Pure. */
#ifndef WB_NODE_LARGE_READ_H
#define WB_NODE_LARGE_READ_H

#include "node/group/requests/transaction_internal.h"

enum { LARGE_CONVERSION_WORK_BYTES = 256 }; /* of putting one member into a tree: see transaction_work */

/* Decode a head that @t has read. If that fails, @t is refused. */
bool large_read_head(struct transaction *t, uint8_t type, const struct value *value, struct large_head *out);
/* The collection with the tree for the id and the serial of @head. NULL: @t is refused, or it lacks keys; its
 * request then waits until the tree is assembled, and runs again. */
struct collection *large_find_tree(struct transaction *t, const struct large_head *head);
/* Must @t wait because buckets are withheld (collections/large_repair.h)? Then it lacks keys. */
bool large_await_repair(struct transaction *t);
/* Let the request of @t wait until the collection of @id is ready, and then run again. */
void large_await_tree(struct transaction *t, struct large_id id);

/* Begin the loads of the buckets from @first to @end, the last one first. */
void large_load_buckets(struct group_context *g, struct large_id id, uint32_t first, uint32_t end);
/* Get the bucket @number, or NULL if it is empty. False: it is not in memory. */
bool large_read_bucket(
    struct transaction *t, const struct large_head *head, uint32_t number, const struct value **out);

#endif
