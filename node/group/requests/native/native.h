/* The reads and updates of the native protocol, as functions on transaction.h like the Redis commands. Both
 * fill the request's `results`. Pure. */
#ifndef WB_NODE_NATIVE_H
#define WB_NODE_NATIVE_H

#include "node/group/request.h"

/* The function of a GROUP_READ. */
enum status native_read(struct group_request *r, struct transaction *t);
/* The function of a GROUP_UPDATE: executes its operations in order, each on the result of those before it. */
enum status native_update(struct group_request *r, struct transaction *t);

#endif
