/* Executes the requests of operators (group_admin.h). A query is answered at once from the applied state. A
 * command is proposed a few log entries at a time, and answered when the last one has applied. Pure. */
#ifndef WB_NODE_ADMIN_H
#define WB_NODE_ADMIN_H

#include "node/group/admin/cluster_commands.h"
#include "node/group/admin/verify.h"
#include "node/group/database/quarantine_retry.h"

struct admin {
    struct group_context *context;
    struct request_queue *queue;
    struct quarantine_retries *retries;
    struct cluster_commands *cluster;
    struct verifier verifier;
    struct log_mark control; /* the newest FlushControl */
};

/* Evaluate @r, a GROUP_ADMIN. */
void admin_evaluate(struct admin *ad, struct group_request *r);
/* An entry that this leader proposed has applied as @index. @effect is true if the entry is a QuarantineDrop,
 * Forget, LossAcknowledged or Members, and has changed the state. */
void admin_on_applied(struct admin *ad, uint64_t index, bool effect);

#endif
