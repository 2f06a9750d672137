/* Requests that a split has overtaken. A key is *foreign* if it has gone to an offshoot. A request with a
 * foreign key is answered NOT_LEADER, and its port routes it again. Pure. */
#ifndef WB_NODE_FOREIGN_H
#define WB_NODE_FOREIGN_H

#include "node/group/requests/queue/request_queue.h"

/* Has @r a foreign key, also among those that its function has found? */
bool request_is_foreign(const struct state *s, const struct group_request *r);
/* A Split has applied. Refuse the requests that have not run, in the order of their arrival, if they have a
 * foreign key or are about all keys of the group. */
void foreign_requests_refuse(struct request_queue *q);

#endif
