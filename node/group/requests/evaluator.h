/* Evaluates every request that reads or writes keys: native reads and updates, Redis commands, and scripts.
 * Each is a function on transaction.h. Pure.
 *
 *   1. A retry of a request that was executed already gets the answer of its first try (retries.h).
 *   2. The request waits until all keys that it may read are loaded (request_order.h). Keys that have expired
 *      are deleted.
 *   3. The function runs. It sees the newest proposed values, so many writes of one key can be in flight.
 *   4. Its writes are added to the open log entry, whose apply answers the request. A request that writes
 *      nothing is answered once the writes that it has read have applied, and under the lease.
 *
 * If the result cannot be used as it is (no room in the log, a version that is not known yet, a key that the
 * function has added and that must be loaded), the result is dropped, and the function runs again later. */
#ifndef WB_NODE_EVALUATOR_H
#define WB_NODE_EVALUATOR_H

#include "node/group/requests/waits/age_wait.h"
#include "node/group/requests/waits/budget_wait.h"
#include "node/group/requests/retries.h"
#include "node/group/requests/waits/type_wait.h"
#include "node/group/requests/waits/watch_wait.h"
#include "node/group/requests/waits/young_id_wait.h"

struct evaluator {
    struct group_context *context;
    struct request_order *order;
    struct open_entry *entry;
    struct age_wait age_wait;
    struct budget_wait budget_wait;
    struct watch_wait watch_wait;
    struct type_wait type_wait;
    struct young_id_wait young_id_wait;
    struct retries retries;
    uint64_t hits; /* reads that were answered without a load */
};

void evaluator_init(struct evaluator *e, struct open_entry *entry);
void evaluator_deinit(struct evaluator *e);
/* Evaluate @r, a GROUP_READ, GROUP_UPDATE or GROUP_TRANSACTION. Unless @r is stale, the group must serve. */
enum evaluated evaluator_run(struct evaluator *e, struct group_request *r);

#endif
