/* Proposes a new list of nodes. proto/members_change.h decides on its content. */
#include "node/group/admin/group_admin.h"
#include "node/group/group_internal.h"
#include "proto/base/check.h"
#include "proto/pb.h"

static enum status propose_members(struct group *g, const struct members *next)
{
    struct buf encoded;
    buf_init(&encoded);
    members_encode(next, &encoded);
    CHECK(!encoded.failed);
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_MEMBERS;
    entry.members = pb_borrow(buf_bytes(&encoded));
    enum status status = group_propose_entry(g, &entry, 0, true, &g->members_index);
    if (status == STATUS_OK) {
        g->members_term = g->term;
    }
    buf_deinit(&encoded);
    return status;
}

void group_propose_members(struct group *g, const struct members *next)
{
    enum status status;
    const char *message;
    bool in_flight = g->members_term == g->term && g->members_index > g->state.applied_index;
    if (g->state.level >= LEVEL_MEMBERS && !in_flight && group_serves(g, &status, &message)) {
        group_wake(g);
        (void)propose_members(g, next); /* the caller decides again later */
    }
}

enum evaluated group_eval_members(struct group *g, struct group_request *r)
{
    struct group_admin *a = r->admin;
    if (g->state.level < LEVEL_MEMBERS) {
        group_finish(g, r,
            group_upgrade_is_urgent(g) && !g->state.level_held ? STATUS_UNAVAILABLE : STATUS_INVALID,
            "nodes can be changed from feature level 4 on: see `wbclient upgrade status`");
        return EVALUATED;
    }
    enum status status = a->members != NULL ? propose_members(g, a->members) : STATUS_OK;
    if (a->members == NULL || status != STATUS_OK) {
        group_finish(g, r, status, NULL);
        return EVALUATED;
    }
    a->first_index = a->last_index = g->members_index;
    a->logged = true;
    group_move(r, AT_WAIT_ADMIN, &g->admin_waiters);
    return EVALUATED;
}
