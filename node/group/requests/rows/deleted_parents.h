/* If a transaction writes a parent and then deletes it, only the delete is flushed. This file refuses the
 * rare transactions whose children would then end otherwise than in SQL. Pure. */
#ifndef WB_NODE_DELETED_PARENTS_H
#define WB_NODE_DELETED_PARENTS_H

#include "node/group/requests/transaction_internal.h"

/* True: the request of @t has ended with a refusal. Its `moves` must be set. */
bool deleted_parents_refuse(struct transaction *t);

#endif
