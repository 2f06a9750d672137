/* A nullable field that a whole value omits gets its DEFAULT in a new row, and NULL in an old one. Often only
 * the flush can tell which, so a command that depends on such a field waits for the flush. Pure. */
#ifndef WB_NODE_OMITTED_FIELDS_H
#define WB_NODE_OMITTED_FIELDS_H

#include "node/group/requests/rows/row_write.h"
#include "node/group/requests/transaction_internal.h"

/* Let @t wait if one of the @columns of @key may be such a field. */
void omitted_fields_await(struct transaction *t, const struct map *map, struct bytes key, uint64_t columns);
/* Likewise for the counters to which @row adds. Refuses @t if the whole value is its own. */
void omitted_fields_check_write(struct transaction *t, const struct row_write *row);

#endif
