/* What a transaction has written so far, for a listing of keys in the middle of it: the group's listing
 * (scan.h) has only writes that have applied. Pure. */
#ifndef WB_NODE_OWN_WRITES_H
#define WB_NODE_OWN_WRITES_H

#include "node/group/request.h"

/* Add the keys to @scan that @t has given a value, as far as a listing with the options of @scan would. */
void own_writes_list(const struct transaction *t, struct group_scan *scan);
bool own_writes_delete(const struct transaction *t, struct bytes key);

#endif
