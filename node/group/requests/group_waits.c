/* Where a request's time goes. The group has one stopwatch for each kind of wait. A request subtracts its
 * reading when it begins to wait, and adds it when it ends: so requests share the readings of the clock, and
 * one that is answered from memory needs none.
 *
 * The stopwatches of the log run for whatever holds up its oldest uncommitted entry. A write that waits
 * behind that entry thus shows the cause, too. */
#include "node/group/group_internal.h"

static void advance_stopwatches(struct group *g)
{
    struct stopwatches *s = &g->stopwatches;
    if (g->env.log_progress == NULL) {
        return;
    }
    struct group_log_progress now = g->env.log_progress(g->env.data);
    uint64_t passed_us = now.now_us - s->seen.now_us;
    if (s->seen.stored_index > s->seen.commit_index) {
        s->elapsed.quorum_us += passed_us;
    } else if (s->seen.last_index > s->seen.commit_index) {
        s->elapsed.disk_us += passed_us;
    }
    s->elapsed.database_us += passed_us;
    s->seen = now;
    s->fresh = true;
}

/* Read the stopwatches that count for @r in its present state. */
static struct latency_waits read_stopwatches(const struct group_request *r)
{
    const struct stopwatches *s = &r->group->stopwatches;
    if (r->where == AT_READY || r->where == AT_PAUSED) {
        return (struct latency_waits){0};
    }
    if (!s->fresh) {
        advance_stopwatches(r->group);
    }
    if (r->where == AT_WAIT_LOAD || r->where == AT_WAIT_FLUSH ||
        (r->where == AT_WAIT_ADMIN && r->admin->kind == ADMIN_VERIFY)) {
        return (struct latency_waits){.database_us = s->elapsed.database_us};
    }
    return (struct latency_waits){.disk_us = s->elapsed.disk_us, .quorum_us = s->elapsed.quorum_us};
}

void group_set_where(struct group_request *r, enum request_where where)
{
    if (r->where == (int)where) {
        return;
    }
    struct latency_waits ended = read_stopwatches(r);
    r->where = (int)where;
    struct latency_waits begun = read_stopwatches(r);
    r->waits.disk_us += ended.disk_us - begun.disk_us;
    r->waits.quorum_us += ended.quorum_us - begun.quorum_us;
    r->waits.database_us += ended.database_us - begun.database_us;
}

void group_stopwatches_end_turn(struct group *g)
{
    if (!list_empty(&g->live)) {
        advance_stopwatches(g);
    }
    g->stopwatches.fresh = false;
}
