/* Compares memory with the database. One request (ADMIN_VERIFY in group_admin.h) collects some of the keys in
 * memory, loads their rows, and compares. Pure.
 *
 * Only clean keys can be compared, because the row of a dirty key is expected to differ. A key counts as
 * clean if it is clean with the same version both when the load is sent and when the rows arrive, and if this
 * node was the leader all the time. Then no flush has written the row in between: only the leader flushes,
 * and a batch begins when its command applies here. Two cases remain:
 * - The key left memory and came back meanwhile. If the flush wrote the row while it was being loaded, the
 *   row's version is above all versions that had applied when the load was sent. Such a key is loaded again.
 * - The database went back in time (Rewind). All keys are loaded again.
 *
 * The steps: collect -> load -> compare -> (load -> compare ->) answer under the lease. A key that is dirty
 * before or after the load is counted, but not compared. A key that has left memory is skipped. A key that
 * must be loaded again goes to the end of the list. The request fails if a load fails, or if the database is
 * a standby or behind this cluster. */
#ifndef WB_NODE_VERIFY_H
#define WB_NODE_VERIFY_H

#include "node/group/admin/group_admin.h"
#include "node/group/requests/queue/request_queue.h"

struct verifier {
    struct group_context *context;
    struct request_queue *queue;
    uint64_t last_token; /* of the newest load */
};

/* Evaluate @r, an ADMIN_VERIFY: for the first time, or after one of its loads. */
void verifier_evaluate(struct verifier *vf, struct group_request *r);
/* Events of the loader, for a token with VERIFY_TOKEN. The request may have finished already. */
void verifier_on_loaded(struct verifier *vf, uint64_t token, const struct load_result *result);
void verifier_on_failed(struct verifier *vf, uint64_t token, const struct flush_error *error);

void verify_free(struct verify *v); /* NULL is allowed */

#endif
