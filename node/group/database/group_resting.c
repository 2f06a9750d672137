/* One fence heartbeat for all resting groups of a node: a group that has a connection takes theirs along with
 * its own. See flush_session_rest.c for what that proves. */
#include "node/group/group_internal.h"
#include "proto/base/alloc.h"

struct flush_shared *group_collect_resting(struct group *g)
{
    struct group_host *host = g->host;
    struct flush_shared *shared = &g->session.shared;
    *shared = (struct flush_shared){.rows = shared->rows};
    if (host == NULL || g->now_ms < host->heartbeat_at_ms) {
        return NULL;
    }
    host->heartbeat_at_ms = g->now_ms + g->config.flush.note_ms;
    shared->rows = xrealloc(shared->rows, host->n * sizeof *shared->rows);
    for (uint32_t i = 0; i < host->n; i++) {
        struct group *other = host->groups[i];
        if (other->leader_ready && other->session.state == FLUSH_RESTING) {
            group_wake(other);
            shared->n += flush_session_join(&other->session, &g->session, group_make_heartbeat(other),
                other->state.quarantine_changes, &shared->rows[shared->n]);
        }
    }
    return shared->n > 0 ? shared : NULL;
}

void group_answer_resting(struct group *g)
{
    struct flush_shared *shared = &g->session.shared;
    while (shared->clock_us != 0 && shared->n > 0) {
        const struct flush_resting *row = &shared->rows[--shared->n];
        struct group *other = g->host->groups[row->group];
        group_wake(other);
        flush_session_joined(&other->session, shared, row);
    }
}
