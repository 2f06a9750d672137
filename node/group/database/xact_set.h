/* Operations on sets of PostgreSQL's transactions (struct xact_set). A set that these functions change owns
 * its `open`, and may begin as all zero. Pure. */
#ifndef WB_NODE_XACT_SET_H
#define WB_NODE_XACT_SET_H

#include "flush/changes.h"

void xact_set_deinit(struct xact_set *set);
bool xact_set_has(struct xact_set set, uint64_t xact);
/* Make @set equal to @other, which may borrow from it. */
void xact_set_assign(struct xact_set *set, struct xact_set other);
/* Add the transactions of @other that are below @limit. */
void xact_set_add_below(struct xact_set *set, struct xact_set other, uint64_t limit);
/* Would that add any? */
bool xact_set_gains_below(struct xact_set set, struct xact_set other, uint64_t limit);

#endif
