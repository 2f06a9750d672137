/* Stores the trees that a transaction has written, when its function has returned. A small tree becomes a
 * flat value. Any other becomes a large value (node/state/values/large_value.h): its head, and the buckets
 * in which it differs from the tree that is stored. Pure. */
#ifndef WB_NODE_LARGE_WRITE_H
#define WB_NODE_LARGE_WRITE_H

#include "node/group/requests/transaction_internal.h"

/* Return the form in which @t keeps @value, which is no string, for @key. @map is the key's mapping, or NULL.
 * Takes over the reference. NULL: the value is too large, and @t is refused. */
struct value *large_shape(
    struct transaction *t, const struct map *map, struct bytes key, uint8_t type, struct value *value);
/* Afterwards t->writes has no tree, unless @t is refused, or lacks keys because it must wait for a tree. */
void large_writes_finish(struct transaction *t);

/* Add a write of the bucket @number, with its members in @tree, unless @t has one. Like all writes of inner
 * keys it is blind, and need not be of one of the request's keys. @is_new: no earlier head has named it. */
void large_write_bucket(struct transaction *t, const struct large_head *head, uint32_t number,
    const struct value *tree, bool is_new);
void large_write_anchor(struct transaction *t, const struct large_head *head, struct bytes owner);
/* Add a write of an inner key. Takes over the reference to @value; NULL deletes. */
struct transaction_write *large_write_inner(struct transaction *t, enum inner_kind kind, struct large_id id,
    uint32_t number, uint8_t type, struct value *value);

#endif
