#include "node/group/requests/queue/foreign.h"

#include "node/group/admin/group_admin.h"

bool request_is_foreign(const struct state *s, const struct group_request *r)
{
    bool has_keys = r->op == GROUP_READ || r->op == GROUP_UPDATE || r->op == GROUP_TRANSACTION;
    for (uint32_t i = 0; has_keys && i < r->n; i++) {
        if (!state_owns_key(s, request_key(r, i))) {
            return true;
        }
    }
    for (uint32_t i = 0; r->op == GROUP_ADMIN && i < r->admin->n; i++) {
        if (!state_owns_key(s, r->admin->keys[i])) {
            return true;
        }
    }
    return false;
}

/* A wait for a log index is not about all keys: all writes up to a Split are flushed, or in quarantine. */
static bool request_is_about_all_keys(const struct group_request *r)
{
    if (r->op == GROUP_ADMIN) {
        return r->admin->n == 0 && r->admin->kind != ADMIN_UPGRADE && r->admin->kind != ADMIN_NODES;
    }
    return r->op == GROUP_SCAN || (r->op == GROUP_WAIT && r->wait_index == 0);
}

static void refuse_if_overtaken(const struct state *s, struct group_request *r)
{
    enum request_state state = r->progress.state;
    const bool awaits_round = r->progress.holds_answer && r->durability != GROUP_FLUSHED;
    if (state == REQUEST_WAIT_FLUSH && !awaits_round && request_is_foreign(s, r)) {
        request_finish(r, STATUS_NOT_FLUSHED, "the key is in quarantine, and has moved to another group");
        return;
    }
    bool has_run = r->progress.answered || state == REQUEST_WAIT_APPLY || state == REQUEST_WAIT_FLUSH;
    bool may_have_result = r->op == GROUP_UPDATE && r->update.retry && state == REQUEST_READY;
    if (has_run || may_have_result || !(request_is_foreign(s, r) || request_is_about_all_keys(r))) {
        return;
    }
    if (state == REQUEST_PAUSED) {
        group_resume(r); /* release the later requests of its connection */
    }
    request_abort(r, STATUS_NOT_LEADER, NULL);
}

void foreign_requests_refuse(struct request_queue *q)
{
    list_for_each (it, next, &q->live) {
        refuse_if_overtaken(&q->context->state, list_entry(it, struct group_request, live));
    }
}
