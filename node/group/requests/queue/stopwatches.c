#include "node/group/requests/queue/stopwatches.h"

#include "node/group/admin/group_admin.h"

void stopwatches_advance(struct stopwatches *s)
{
    if (s->env->log_progress == NULL) {
        return;
    }
    struct group_log_progress now = s->env->log_progress(s->env->data);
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

/* Read the stopwatches that count for @r while it is in @state. */
static struct latency_waits read_stopwatches(
    struct stopwatches *s, const struct group_request *r, enum request_state state)
{
    if (state == REQUEST_READY || state == REQUEST_PAUSED || state == REQUEST_DONE) {
        return (struct latency_waits){0};
    }
    if (!s->fresh) {
        stopwatches_advance(s);
    }
    if (state == REQUEST_WAIT_LOAD || state == REQUEST_WAIT_FLUSH || state == REQUEST_WAIT_DATABASE ||
        state == REQUEST_WAIT_BUDGET || (state == REQUEST_WAIT_ADMIN && r->admin->kind == ADMIN_VERIFY)) {
        return (struct latency_waits){.database_us = s->elapsed.database_us};
    }
    return (struct latency_waits){.disk_us = s->elapsed.disk_us, .quorum_us = s->elapsed.quorum_us};
}

void stopwatches_charge(struct stopwatches *s, struct group_request *r, enum request_state next)
{
    struct latency_waits ended = read_stopwatches(s, r, r->progress.state);
    struct latency_waits begun = read_stopwatches(s, r, next);
    r->waits.disk_us += ended.disk_us - begun.disk_us;
    r->waits.quorum_us += ended.quorum_us - begun.quorum_us;
    r->waits.database_us += ended.database_us - begun.database_us;
}
