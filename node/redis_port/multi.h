/* MULTI, EXEC, DISCARD, WATCH and UNWATCH. EXEC is a single request to the group of its keys. Its evaluation
 * first compares the versions of the watched keys, and then runs the queued commands one after another. So
 * all their writes form one log entry, and no other command runs in between. WATCH is a request too: it reads
 * the versions. The queue and the watched keys are kept in struct redis_client. A front relays WATCH, and
 * EXEC together with its queue and the watched versions, which are the same on all replicas. */
#ifndef WB_NODE_REDIS_PORT_MULTI_H
#define WB_NODE_REDIS_PORT_MULTI_H

#include "node/redis_port/relay/front.h"
#include "node/redis_port/job.h"

void redis_dispatch_multi(struct redis_dispatch *d);
void redis_dispatch_exec(struct redis_pendings *pendings, struct redis_jobs *jobs, struct redis_front *front,
    struct redis_dispatch *d);
void redis_dispatch_discard(struct redis_dispatch *d);
/* No earlier WATCH of the connection may be pending. */
void redis_dispatch_watch(
    struct redis_pendings *pendings, struct redis_front *front, struct redis_dispatch *d);
void redis_dispatch_unwatch(struct redis_dispatch *d);

/* Queue a command inside MULTI and reply QUEUED, or reject the command. */
void redis_queue_command(struct redis_dispatch *d);
/* Reject an EXEC, and discard its transaction. */
void redis_abort_exec(struct redis_dispatch *d, const char *why);
/* Drop the queued commands and the watched keys of @c. */
void redis_discard_transaction(struct redis_conn *c);

#endif
